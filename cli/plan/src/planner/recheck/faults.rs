//! Finds the faults that an approver has not seen. The rehearsal meets one only if a step relies on it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicBool;

use callboard_diagnosis::checkup::causes::{Change, Observation, Selection, State, Weight, compare};
use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_validator::change::{ClusterDescription, LiveCluster};

use crate::planner::Plan;
use crate::planner::health::healthy_replicas;
use crate::planner::position::Position;

/// The faults of an export that the plan's estate did not show, and that the finished steps do not explain.
pub struct UnapprovedFaults {
    pub today: Observation,
    /// Each is new, or was read for the first time.
    pub(super) changes: BTreeMap<CauseId, Change>,
}

impl UnapprovedFaults {
    /// `cluster` is the export, with what only the plan's estate knows.
    pub(super) fn find(plan: &Plan, position: &Position<'_>, cluster: &LiveCluster) -> UnapprovedFaults {
        let start = &plan.initial_cluster;
        let today = observe_with_grid(cluster, cluster.description(), start);
        if today.faults.shown.values().all(|fault| fault.weight < Weight::Remark) {
            return UnapprovedFaults { today, changes: BTreeMap::new() };
        }
        let since = |planned: &LiveCluster, description: &ClusterDescription| {
            let all =
                compare(&observe_with_grid(planned, description, cluster).faults, &today.faults).into_iter();
            BTreeMap::from_iter(
                all.filter(|one| one.state == State::New || one.is_first_read())
                    .map(|one| (one.id.clone(), one)),
            )
        };
        let mut changes = since(start, start.description());
        let is_at_start = plan
            .steps
            .first()
            .is_none_or(|first| std::ptr::eq(first.step.cluster_before(), position.cluster));
        if !changes.is_empty() && !is_at_start {
            let unforeseen = since(position.cluster, &position.cluster.snapshot());
            let out_of_service = &working_replicas(start) - &working_replicas(position.cluster);
            let is_halfway = position.done < plan.steps.len();
            changes.retain(|id, _| {
                unforeseen.contains_key(id) && !is_passing_state(id, &out_of_service, is_halfway)
            });
        }
        UnapprovedFaults { today, changes }
    }

    pub fn select(&self, selects: impl Fn(&Change) -> bool) -> Selection {
        let own = self.changes.values().filter(|one| selects(one));
        let mut selection = self.today.select(&own.map(|one| (&one.id, one.earlier)).collect());
        // Any other objection is a setting, which is compared with the plan, or shows a problem that is selected itself.
        selection.objections.retain(|one| one.objection.flaw().is_some());
        selection
    }

    pub(super) fn state_of(&self, id: &CauseId) -> Option<State> {
        self.changes.get(id).map(|one| one.state)
    }
}

/// Examines a description of a cluster, for a comparison with `other`.
pub(in crate::planner) fn observe(
    cluster: &LiveCluster,
    description: &ClusterDescription,
    other: &LiveCluster,
) -> Observation {
    let report = description.report();
    let estate = report.estate.as_deref().unwrap_or(cluster.estate());
    Observation::new(estate, &report.findings, other.estate(), &AtomicBool::new(false))
}

fn observe_with_grid(
    cluster: &LiveCluster,
    description: &ClusterDescription,
    other: &LiveCluster,
) -> Observation {
    let observation = observe(cluster, description, other);
    let estate = observation.estate().clone();
    observation.with_grid(&estate, other.estate())
}

/// Identifies each replica by the cause that it would have without data.
fn working_replicas(cluster: &LiveCluster) -> BTreeSet<CauseId> {
    healthy_replicas(cluster)
        .iter()
        .map(|one| CauseId::new(CauseKind::NotSynchronizing).of(&one.group).on(&one.name))
        .collect()
}

/// A description of the planned cluster holds neither the sessions of its replicas, nor what its services have loaded.
fn is_passing_state(id: &CauseId, out_of_service: &BTreeSet<CauseId>, is_halfway: bool) -> bool {
    use CauseKind::{Configuration, Lag, NotSynchronizing, Redo};
    let replica = CauseId::new(NotSynchronizing).of(&id.object).on(&id.server);
    matches!(id.kind, NotSynchronizing | Lag | Redo) && out_of_service.contains(&replica)
        || id.kind == Configuration && is_halfway
}
