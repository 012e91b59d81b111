//! Plan tasks for the logins, jobs and other objects that a replica lacks.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::impact::Gap;
use callboard_sim::model::server_object::{Difference, ServerObjectKind};
use callboard_validator::change::ReplicaOperation;

use super::Task;
use super::replicas::replica_task;
use crate::planner::differences::Differences;
use crate::planner::differences::server_objects::{ClosedGap, closed_gaps};

/// Builds a task for each gap that the desired estate says is closed.
pub(super) fn supply_tasks(differences: &Differences, group: AvailabilityGroupView<'_>) -> Vec<Task> {
    let mut tasks: Vec<Task> = Vec::new();
    for old in group.group.replicas.iter().copied() {
        let mut last_login_cost = None;
        for ClosedGap { gap, cost, stays_disabled } in closed_gaps(group, old, &differences.desired) {
            let is_cdc_job = gap.cdc_job().is_some();
            if is_cdc_job && old != group.primary() {
                continue;
            }
            let is_created = gap.difference != Difference::Disabled;
            let login_cost = (is_created && gap.kind == ServerObjectKind::Login).then_some(cost);
            if let Some(previous) = tasks.last_mut() {
                previous.precedes_like_login = login_cost.is_some() && login_cost == last_login_cost;
            }
            last_login_cost = login_cost;
            if is_created {
                tasks.push(replica_task(group, old, ReplicaOperation::Supply(gap.clone())));
            }
            if !stays_disabled && (!is_created || gap.kind == ServerObjectKind::Job && !is_cdc_job) {
                let disabled = Gap { difference: Difference::Disabled, ..gap };
                tasks.push(replica_task(group, old, ReplicaOperation::Supply(disabled)));
            }
        }
    }
    tasks
}
