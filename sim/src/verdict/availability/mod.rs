//! The effects of a run on availability groups: data loss, the reasons why a group stays down, and how to
//! recover it.

mod obstacles;
mod orders;
mod outage;
mod sweep;
mod upgrade;

use std::collections::{BTreeMap, BTreeSet};

pub use obstacles::{Obstacle, UnfitReplica};
pub use orders::ReplicaRefusal;
pub(super) use orders::{cause_of_order, missed_target};
pub use outage::{GroupCause, GroupOutage};
pub use sweep::{Downtime, FaultSequence, GroupSweep};
pub use upgrade::{Upgrade, UpgradeFailover};

use super::effects::CompletedRun;
use crate::decisions::availability::GroupView;
use crate::decisions::availability::catalog::{self, CatalogDuty};
use crate::decisions::quiescence::{self, Quiescence};
use crate::history::record::RecordKind;
use crate::model::availability_group::{DataLoss, Instance};
use crate::model::estate::Estate;
use crate::model::ids::{NodeSet, ResourceId};
use crate::model::object::Object;
use crate::model::unknown::UnknownFact;
use crate::run::{Failover, ListenerChange, MissingFact, Run};
use crate::world::World;

/// The estate file key for a replica's synchronization state, which can be unknown.
pub const SYNCHRONIZATION_STATE: &str = "synchronization-state";

/// The effects of one run on the availability groups. Each group is named by its resource.
#[derive(Debug, Clone, Default)]
pub struct AvailabilityEffects {
    /// The [`worst_failovers`] of the run.
    pub failovers: Vec<Failover>,
    /// The groups that change their node although the estate states neither replicas nor possible owners.
    pub unplaced: BTreeSet<ResourceId>,
    /// The groups that are Online for some time without being able to commit (`ag:AG-09`).
    pub blocked: BTreeSet<ResourceId>,
    /// The secondaries of online groups whose instances stopped or hung during the run, on nodes that are up.
    pub stopped: Vec<UnfitReplica>,
    /// The replicas that a forced failover leaves suspended.
    pub suspended: Vec<Suspended>,
    /// The listeners that end online with other addresses, or with other addresses in DNS.
    pub listeners: Vec<ListenerChange>,
    /// The manual SSISDB tasks that the failovers and updates require, by availability group.
    pub catalog_duties: Vec<(ResourceId, CatalogDuty)>,
    /// The rolling upgrade, if the steps patch a cluster that has replicas.
    pub upgrade: Option<Upgrade>,
}

/// The replicas of one group to which data movement is suspended at the end of a run, and was not before (`ag:AG-51`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Suspended {
    /// The resource of the availability group.
    pub availability_group: ResourceId,
    /// The nodes of the suspended replicas.
    pub nodes: NodeSet,
    /// The nodes whose replicas can have transactions that the primary lacks (`ag:AG-64`).
    pub diverged: NodeSet,
}

impl AvailabilityEffects {
    pub(super) fn of(run: &CompletedRun<'_>) -> AvailabilityEffects {
        let (estate, world, all) = (run.estate(), run.last(), &run.simulated.run.failovers);
        let upgrade = Upgrade::of(estate, run.steps());
        let is_changed = |change: &&ListenerChange| {
            let (first, last) = (&change.first, &change.last);
            world.serving(estate, last.listener.resource)
                && !first.online.is_empty()
                && (first.online != last.online || first.registered != last.registered)
        };
        let blocked = run.trace().iter().filter_map(|record| match record.what {
            RecordKind::CommitsBlocked { resource, blocked: true } => Some(resource),
            _ => None,
        });
        let unplaced = all.iter().filter(|failover| failover.rests_on == Some(MissingFact::Replicas));
        AvailabilityEffects {
            failovers: worst_failovers(&run.simulated.run),
            unplaced: unplaced.map(|failover| failover.availability_group).collect(),
            blocked: blocked.collect(),
            stopped: GroupView::all(estate, world).flat_map(|view| stopped(view, run.before())).collect(),
            suspended: GroupView::all(estate, world)
                .filter_map(|view| suspended(view, run.before()))
                .collect(),
            listeners: run.simulated.run.listeners.iter().filter(is_changed).cloned().collect(),
            catalog_duties: catalog_duties(run, upgrade.as_ref()),
            upgrade,
        }
    }

    /// The failovers that have happened and can have lost committed data.
    pub fn losses(&self) -> impl Iterator<Item = &Failover> {
        self.failovers.iter().filter(|failover| has_lost_data(failover))
    }
}

fn has_lost_data(failover: &Failover) -> bool {
    failover.at.is_some() && matches!(failover.loss, DataLoss::Possible { .. })
}

/// For each group that fails over in a run or needs to, the failover with the worst data loss. Ties go to the
/// last.
pub fn worst_failovers(run: &Run) -> Vec<Failover> {
    let rank = |failover: &Failover| (has_lost_data(failover), failover.loss);
    // A group that is still changing may not need the failover that it seems to wait for.
    let is_stable = !run.given_up && quiescence::of(&run.last) != Quiescence::UnderWay;
    let all = run.failovers.iter().filter(|failover| failover.at.is_some() || is_stable);
    let mut worst: BTreeMap<ResourceId, Failover> = BTreeMap::new();
    for failover in all {
        let known = worst.entry(failover.availability_group).or_insert(*failover);
        if rank(failover) >= rank(known) {
            *known = *failover;
        }
    }
    worst.into_values().collect()
}

fn stopped(view: GroupView<'_>, before: &World) -> Vec<UnfitReplica> {
    let is_new = |replica: &_| {
        view.world.serving(view.estate, view.group.resource)
            && GroupView { world: before, ..view }.responds(*replica)
    };
    let unfit = view
        .secondaries()
        .filter(is_new)
        .filter_map(|one| obstacles::of(view, one, obstacles::FailoverInitiator::SqlServer));
    let is_stand_alone =
        |one: &UnfitReplica| matches!(view.estate.replicas[one.replica].instance, Instance::StandAlone(_));
    unfit
        .filter(|one| {
            matches!(one.obstacle, Obstacle::InstanceStopped | Obstacle::InstanceHangs) && is_stand_alone(one)
        })
        .collect()
}

/// The worst data loss of each group that failed over in a run, or that is down at its end and would have to
/// continue without its primary.
pub fn data_loss(estate: &Estate, run: &Run) -> BTreeMap<ResourceId, DataLoss> {
    let at_risk =
        with_data_at_risk(estate, &run.last).map(|group| (group, DataLoss::Possible { estimate: None }));
    let mut losses: BTreeMap<ResourceId, DataLoss> = at_risk.collect();
    for failover in worst_failovers(run) {
        let loss = losses.entry(failover.availability_group).or_insert(failover.loss);
        *loss = failover.loss.max(*loss);
    }
    losses
}

fn suspended(view: GroupView<'_>, before: &World) -> Option<Suspended> {
    let new = view
        .secondaries()
        .filter(|one| view.world.replica(*one).is_suspended && !before.replica(*one).is_suspended);
    let new: Vec<_> = new.collect();
    let diverged = new.iter().filter(|one| view.world.replica(**one).has_diverged);
    (!new.is_empty()).then(|| Suspended {
        availability_group: view.group.resource,
        nodes: new.iter().map(|one| view.node_of(*one)).collect(),
        diverged: diverged.map(|one| view.node_of(*one)).collect(),
    })
}

fn catalog_duties(run: &CompletedRun<'_>, upgrade: Option<&Upgrade>) -> Vec<(ResourceId, CatalogDuty)> {
    let (estate, mut duties) = (run.estate(), Vec::new());
    let patched = upgrade.map_or(NodeSet::EMPTY, |upgrade| upgrade.nodes);
    for group in &estate.availability_groups {
        let is_patched =
            group.replicas.iter().any(|one| !estate.replica_nodes(*one).intersection(patched).is_empty());
        let fails_over =
            run.simulated.run.failovers.iter().any(|one| one.availability_group == group.resource);
        let at_update = catalog::at_update(group).filter(|_| is_patched);
        let at_failover = catalog::at_failover(estate, group).into_iter().filter(|_| fails_over);
        duties.extend(at_update.into_iter().chain(at_failover).map(|duty| (group.resource, duty)));
    }
    duties
}

/// The groups whose primary has stopped while no secondary has every committed transaction.
pub(super) fn with_data_at_risk<'a>(
    estate: &'a Estate,
    world: &'a World,
) -> impl Iterator<Item = ResourceId> + 'a {
    let is_at_risk = |view: &GroupView<'_>| {
        !view.runs(view.primary()) && !view.secondaries().any(|one| view.has_all_commits(one))
    };
    GroupView::all(estate, world).filter(is_at_risk).map(|view| view.group.resource)
}

/// The unknown settings of an estate, plus one for each group that has a synchronous secondary of unknown
/// state.
pub(super) fn unknown_facts(estate: &Estate) -> Vec<UnknownFact> {
    let groups = estate.availability_groups.iter().filter(|group| {
        let mut secondaries =
            group.replicas.iter().filter(|one| **one != group.primary).map(|one| &estate.replicas[*one]);
        secondaries.any(|replica| replica.state_is_unknown && replica.modes.is_synchronous())
    });
    let states =
        groups.map(|group| UnknownFact { of: Object::Resource(group.resource), key: SYNCHRONIZATION_STATE });
    estate.unknown.iter().copied().chain(states).collect()
}
