//! The bad states that share one cause. Going from one to another fixes nothing, but can be for the worse.

use callboard_sim::impact::Gap;
use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::availability_group::Replica;
use callboard_sim::model::distributed::LinkState;
use callboard_sim::model::down_state::DownState;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::ids::{ReplicaId, ResourceId};
use callboard_sim::model::replica_health::UnusableState;
use callboard_sim::model::server_object::{Cost, Difference};
use callboard_sim::model::stall::{Backlog, Excess, Stall};
use callboard_sim::verdict::diagnosis::Defect;
use callboard_validator::finding::{Finding, Subject};

use super::states::suspender_of;
use super::{Cause, Part};
use crate::checkup::{Symptom, is_primary};

/// The state of an object. Among those that one cause can have, a later one takes more to repair.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    RedoBehind,
    Unsent,
    UnsentAndRedoBehind,
    Stopped,
    /// SQL Server has suspended a database, after an error or a forced failover.
    SuspendedBySystem,
    Disabled,
    DisabledOnPrimary,
    Missing,
    Damaged,
    Disconnected,
    Down,
    Failed,
    SplitBrain,
}

/// The words that reports and entries store, which must not change. They are in the order of the stages.
const KEYWORDS: [(Stage, &str); 13] = [
    (Stage::RedoBehind, "redo-behind"),
    (Stage::Unsent, "unsent"),
    (Stage::UnsentAndRedoBehind, "unsent-and-redo-behind"),
    (Stage::Stopped, "stopped"),
    (Stage::SuspendedBySystem, "suspended-by-system"),
    (Stage::Disabled, "disabled"),
    (Stage::DisabledOnPrimary, "disabled-on-primary"),
    (Stage::Missing, "missing"),
    (Stage::Damaged, "damaged"),
    (Stage::Disconnected, "disconnected"),
    (Stage::Down, "down"),
    (Stage::Failed, "failed"),
    (Stage::SplitBrain, "split-brain"),
];

/// An Agent is no worse off disabled than stopped: one step of a fix plan repairs either.
const OF_FLAWS: [(FlawKind, Stage); 2] =
    [(FlawKind::ServiceDisabled, Stage::Disabled), (FlawKind::ServiceMissing, Stage::Missing)];

impl Stage {
    pub fn keyword(self) -> &'static str {
        KEYWORDS[self as usize].1
    }

    pub fn named(keyword: &str) -> Option<Stage> {
        KEYWORDS.iter().find(|(_, own)| *own == keyword).map(|(stage, _)| *stage)
    }

    /// Returns whether accepting this stage accepts another one too. Slow sending does not explain slow redo.
    pub(crate) fn covers(self, other: Stage) -> bool {
        self >= other && (self, other) != (Stage::Unsent, Stage::RedoBehind)
    }

    /// Returns whether an entry must state the stage of a cause. For the others, one without a stage accepts all.
    pub(crate) fn is_required_for(id: &CauseId) -> bool {
        matches!(id.kind, CauseKind::Gap(_) | CauseKind::Flaw(_))
            || id.kind == CauseKind::NotSynchronizing && !id.item.is_empty()
    }

    pub(crate) fn of_flaw(flaw: FlawKind) -> Option<Stage> {
        OF_FLAWS.iter().find(|(kind, _)| *kind == flaw).map(|(_, stage)| *stage)
    }

    /// A job that is switched after each failover is one cause on whichever replica, but must run on the primary.
    pub fn of_disabled_job(estate: &Estate, finding: &Finding) -> Option<Stage> {
        let name = finding.name_of(Subject::ServerObject).filter(|_| finding.stated_causes.is_empty())?;
        let disabled_on = estate
            .replicas
            .ids()
            .filter(|id| Gap::find(estate, *id, Cost::ManualStep).iter().any(|gap| gap.name == *name));
        disabled_on
            .map(|id| if is_primary(estate, id) { Stage::DisabledOnPrimary } else { Stage::Disabled })
            .max()
    }

    pub fn of_gap(gap: &Gap) -> Stage {
        match gap.difference {
            Difference::Disabled => Stage::Disabled,
            Difference::Missing | Difference::Differs => Stage::Missing,
        }
    }
}

impl Cause<'_> {
    pub fn stage(&self, estate: &Estate) -> Option<Stage> {
        match self.part {
            Part::Gap(gap) => Some(Stage::of_gap(gap)),
            Part::Flaw(flaw) => Stage::of_flaw(flaw.kind),
            Part::Database(name) => {
                let Symptom::Defect(Defect::ReplicaWithoutData(id)) = self.symptom else { return None };
                let replica = &estate.replicas[*id];
                Some(match replica.health.unusable_databases.iter().find(|(own, _)| own == name) {
                    Some((_, UnusableState::Suspect)) => Stage::Damaged,
                    None if replica.missing_databases.iter().any(|own| own == name) => Stage::Missing,
                    // A database that was resumed passes through these two.
                    Some((_, UnusableState::Reverting | UnusableState::Initializing)) => Stage::Stopped,
                    None => suspender_of(estate, *id, name)
                        .map(|host| &estate.replicas[host])
                        .filter(|host| !has_suspended_unusable_database(host))
                        .map_or(Stage::Stopped, of_suspension),
                })
            }
            Part::Resource(resource) => Some(of_resource(estate, resource)),
            Part::Whole => of_defect(estate, &self.symptom.defect(estate)?),
            Part::Call(_) => None,
        }
    }
}

fn of_defect(estate: &Estate, defect: &Defect) -> Option<Stage> {
    Some(match *defect {
        Defect::ReplicaWithoutData(id) => of_replica_without_data(estate, id),
        Defect::PartnerStopped(..) => Stage::Down,
        Defect::ReplicaBehind(_) => Stage::Unsent,
        Defect::ReplicaFarBehind(id) => of_lag(estate.excess_backlog(id), excess_redo(estate, id)),
        Defect::BrokenLink(_, ref link) => match link.state {
            LinkState::Disconnected => Stage::Disconnected,
            LinkState::Unhealthy => Stage::Stopped,
            LinkState::Unread | LinkState::Healthy => {
                let backlog = link.backlog?;
                let redo = Backlog { lag: None, send_queue: None, ..backlog };
                of_lag(backlog.excess(&estate.assumptions), redo.excess(&estate.assumptions))
            }
        },
        Defect::NodeDown(node) if DownState::of(estate, node) == DownState::ServerDown => Stage::Down,
        Defect::NodeDown(_) => Stage::Disconnected,
        Defect::WitnessOffline(witness) => of_resource(estate, witness),
        Defect::NoQuorum
        | Defect::ForcedQuorum
        | Defect::Offline(..)
        | Defect::WrongConfiguration(..)
        | Defect::PackagesUnserved(_)
        | Defect::BrokenChains(_)
        | Defect::NodePaused(_)
        | Defect::LongRedo(_)
        | Defect::LogFull(..)
        | Defect::LogNearlyFull(..)
        | Defect::LockedOut(..)
        | Defect::DatabaseUnusable(..) => return None,
    })
}

fn of_resource(estate: &Estate, resource: ResourceId) -> Stage {
    if estate.resources[resource].starts_failed { Stage::Failed } else { Stage::Stopped }
}

/// The reason for a suspension is read for the whole replica, and an unusable database accounts for it.
fn has_suspended_unusable_database(replica: &Replica) -> bool {
    replica.health.unusable_databases.iter().any(|(name, _)| replica.suspended_databases.contains(name))
}

fn of_suspension(replica: &Replica) -> Stage {
    match replica.health.suspend_reason.as_deref() {
        None | Some("SUSPEND_FROM_USER") => Stage::Stopped,
        Some(_) => Stage::SuspendedBySystem,
    }
}

fn of_replica_without_data(estate: &Estate, id: ReplicaId) -> Stage {
    let stages = estate.stalls(id).into_iter().map(|stall| match stall {
        Stall::SecondPrimary => Stage::SplitBrain,
        Stall::ServerDown | Stall::InstanceStopped => Stage::Down,
        Stall::UnfitEndpoint(..)
        | Stall::Endpoint(_)
        | Stall::Disconnected(_)
        | Stall::NoPrimary
        | Stall::Resolving => Stage::Disconnected,
        Stall::SuspendedOnPrimary(primary) => of_suspension(&estate.replicas[primary]),
        Stall::Suspended => of_suspension(&estate.replicas[id]),
        Stall::Unexplained => Stage::Stopped,
        // Each of these databases is a cause with a stage of its own.
        Stall::NotJoined(_) | Stall::UnusableOnPrimary(_) | Stall::Unusable(_) => Stage::Stopped,
    });
    let unexplained = estate.is_disconnected_without_reason(id).then_some(Stage::Disconnected);
    stages.chain(unexplained).max().unwrap_or(Stage::Stopped)
}

/// `first` is what puts a replica or a link too far behind, and `redo` the same for its redo alone.
fn of_lag(first: Option<Excess>, redo: Option<Excess>) -> Stage {
    match redo {
        None => Stage::Unsent,
        Some(_) if first == redo => Stage::RedoBehind,
        Some(_) => Stage::UnsentAndRedoBehind,
    }
}

/// Returns what puts the redo of a secondary too far behind, whether or not it has all the log.
pub fn excess_redo(estate: &Estate, id: ReplicaId) -> Option<Excess> {
    Backlog { lag: None, send_queue: None, is_synchronous: false, ..estate.backlog(id)? }
        .excess(&estate.assumptions)
}
