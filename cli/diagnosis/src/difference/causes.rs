//! Sorts the changed causes of two estates by the one that shows them.

use std::collections::BTreeSet;

use callboard_sim::impact::cause::CauseId;
use callboard_sim::impact::readiness::Objection;
use callboard_sim::impact::{Gap, LostCoordinator, lost_coordinators};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::server_object::Cost;
use callboard_sim::verdict::HarmedObject;
use callboard_sim::world::World;
use callboard_validator::rule::Implication;
use callboard_validator::words::names::folded;

use super::knowledge::Knowledge;
use crate::checkup::causes::{
    Change, ClusterObject, IdleJob, Inventory, Observation, PlacedObjection, Presence, Selection, State,
    Weight, compare, find_twin, jobs_stopped_on_primaries,
};
use crate::checkup::is_primary;
use crate::findings::role_of_finding;

/// One of two estates, with what only it shows.
pub struct Side {
    pub observation: Observation,
    /// The faults that the other estate is known not to have.
    pub own: Selection,
    /// The faults that the other estate could not have shown.
    pub unread_in_other: Selection,
    pub knowledge: Knowledge,
}

pub struct CauseChanges {
    pub before: Side,
    pub after: Side,
    /// The folded names of the roles that have no new fault, and of their resources, if a repair or a fuller export lets
    /// a failover meet a fault that was there before.
    pub uncovered: BTreeSet<String>,
    /// Each clustered MSDTC that SQL Server may use in the first estate, and can't in the second.
    pub lost_coordinators: Vec<LostCoordinator>,
    /// The objects that the second estate is known to lack. Their faults are not among the fixed ones.
    pub gone: Vec<ClusterObject>,
    /// Whether the second estate lacks objects that it may not have read.
    pub(crate) has_unread_objects: bool,
    /// The jobs that the first estate needs, and that run nowhere in the second.
    pub lost_jobs: Vec<IdleJob>,
    /// All new causes, including those of mere warnings.
    pub new: BTreeSet<CauseId>,
}

impl CauseChanges {
    pub fn between(earlier: Observation, mut later: Observation) -> CauseChanges {
        let lost_jobs = IdleJob::lost_between(earlier.estate(), later.estate());
        for job in &lost_jobs {
            later.add_gap(job.replica, job.gap.clone(), Weight::Problem);
        }

        let inventory = Inventory::of(later.estate());
        let missing = inventory.missing(&Inventory::of(earlier.estate()).objects);
        let [gone, unread] = [Presence::Gone, Presence::NotRead].map(|wanted| {
            Vec::from_iter(
                missing.iter().filter(|(_, presence)| *presence == wanted).map(|(one, _)| one.clone()),
            )
        });
        let has_unread_objects = !unread.is_empty();

        let mut changes = compare(&earlier.faults, &later.faults);
        changes.retain(|change| {
            change.state != State::Fixed
                || !gone.iter().any(|one| inventory.may_have_gone_with(one, &change.id))
        });
        for change in changes.iter_mut().filter(|change| change.state == State::Fixed) {
            if unread.iter().any(|one| inventory.may_have_gone_with(one, &change.id)) {
                change.state = State::NotRead;
            }
        }

        let ended = |selects: fn(&Change) -> bool| {
            earlier
                .select(&changes.iter().filter(|one| selects(one)).map(|one| (&one.id, one.later)).collect())
        };
        let begun = |selects: fn(&Change) -> bool| {
            later.select(
                &changes.iter().filter(|one| selects(one)).map(|one| (&one.id, one.earlier)).collect(),
            )
        };
        let uncovered = find_uncovered(&earlier, &later, &changes);
        let lost_coordinators = find_lost_coordinators(earlier.estate(), later.estate());
        let known_later = Knowledge::beyond(&later, &earlier);
        let mut fixed = ended(|one| one.state == State::Fixed);
        fixed.objections.retain(|placed| !is_job_on_new_primary(placed, earlier.estate(), later.estate()));
        let before = Side {
            own: fixed,
            unread_in_other: ended(|one| one.state == State::NotRead && !one.is_first_read()),
            knowledge: Knowledge::beyond(&earlier, &later),
            observation: earlier,
        };
        let after = Side {
            own: begun(|one| one.state == State::New),
            unread_in_other: begun(Change::is_first_read),
            knowledge: known_later,
            observation: later,
        };
        let new =
            changes.into_iter().filter(|change| change.state == State::New).map(|change| change.id).collect();
        CauseChanges { new, before, after, uncovered, lost_coordinators, gone, has_unread_objects, lost_jobs }
    }

    /// Lists the needed jobs that a secondary lacked or had disabled, and that have stopped because it is now the primary.
    pub fn jobs_stopped_by_failover(&self) -> Vec<Gap> {
        let [earlier, later] = [&self.before, &self.after].map(|side| side.observation.estate());
        let mut stopped = Vec::new();
        for cost in [Cost::NotWorking, Cost::ManualStep] {
            let secondaries = earlier.replicas.ids().filter(|id| !is_primary(earlier, *id));
            let predicted = secondaries.flat_map(|id| Gap::find(earlier, id, cost));
            let predicted = BTreeSet::from_iter(predicted.map(|gap| CauseId::from_gap(&gap)));
            let jobs = jobs_stopped_on_primaries(later, cost);
            stopped.extend(jobs.filter(|job| predicted.contains(&CauseId::from_gap(job))));
        }
        stopped
    }

    /// Returns whether a resource is in Available Storage in both estates.
    pub fn is_spare_disk(&self, name: &str) -> bool {
        [&self.before, &self.after].map(|side| side.observation.estate()).iter().all(|estate| {
            let spare = estate.groups.iter().filter(|role| role.is_available_storage);
            spare.flat_map(|role| &role.resources).any(|disk| estate.resources[*disk].name == name)
        })
    }

    /// Lists the resources of each SQL Server role that lacks a dependency on its disks in one estate. It would wrongly
    /// appear to survive their loss.
    pub fn incomparable_resources(&self) -> Vec<String> {
        let mut names = Vec::new();
        for (side, other) in [(&self.before, &self.after), (&self.after, &self.before)] {
            let estate = other.observation.estate();
            let findings = side.own.findings.iter().chain(&side.unread_in_other.findings);
            let lacking = findings.filter(|one| one.implies(Implication::HiddenDiskDependency));
            for role in lacking.filter_map(|one| role_of_finding(estate, one)) {
                names.extend(
                    estate.groups[role].resources.iter().map(|one| estate.resources[*one].name.clone()),
                );
            }
        }
        names
    }
}

/// Returns whether jobs were disabled on a node to which their group has moved since. The end of that warning proves no
/// repair, because a job that is now disabled everywhere has none either.
fn is_job_on_new_primary(placed: &PlacedObjection, earlier: &Estate, later: &Estate) -> bool {
    matches!(placed.objection, Objection::JobsDisabled(_))
        && earlier.groups[placed.role].owner_node != placed.node
        && find_twin(earlier, later, placed.role, placed.node)
            .is_some_and(|(role, node)| later.groups[role].owner_node == node)
}

fn find_uncovered(earlier: &Observation, later: &Observation, changes: &[Change]) -> BTreeSet<String> {
    let roles = |side: &Observation, state: State| {
        let own = changes
            .iter()
            .filter(|one| one.state == state && one.earlier.max(one.later) >= Some(Weight::Problem));
        harmed_roles(side, &own.map(|one| &one.id).collect())
    };
    let partly_repaired = &roles(earlier, State::Fixed) & &roles(later, State::Same);
    let mut uncovered = &(&partly_repaired | &roles(later, State::NotRead)) - &roles(later, State::New);
    let estate = later.estate();
    let resources =
        estate.resources.iter().filter(|one| uncovered.contains(&folded(&estate.groups[one.group].name)));
    uncovered.extend(Vec::from_iter(resources.map(|one| folded(&one.name))));
    uncovered
}

/// Returns the folded names of the roles whose failovers some problems can spoil.
fn harmed_roles(side: &Observation, ids: &BTreeSet<&CauseId>) -> BTreeSet<String> {
    if ids.is_empty() {
        return BTreeSet::new();
    }
    let estate = side.estate();
    let causes = side.checkup.causes().all;
    let own = causes.iter().filter(|cause| ids.contains(&cause.id) && cause.symptom.affects_runs(estate));
    let victims =
        BTreeSet::from_iter(own.map(|cause| cause.symptom.victim(estate).unwrap_or(HarmedObject::Cluster)));
    let harmed = estate.groups.pairs().filter(|(role, _)| {
        victims.contains(&HarmedObject::Cluster) || victims.contains(&HarmedObject::Role(*role))
    });
    harmed.map(|(_, group)| folded(&group.name)).collect()
}

fn find_lost_coordinators(a: &Estate, b: &Estate) -> Vec<LostCoordinator> {
    if !a.resources.iter().any(|one| one.is_transaction_coordinator) {
        return Vec::new();
    }
    let [first, second] = [a, b].map(|one| World::new(&Scenario::without_script(one.clone())));
    lost_coordinators((a, &first), (b, &second))
}
