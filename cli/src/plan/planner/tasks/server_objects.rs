//! Plan tasks for the logins, jobs and other objects that a replica lacks.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::impact::Gap;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::server_object::{Cost, Difference, ServerObjectKind};
use callboard_validator::change::ReplicaOperation;

use super::Task;
use super::replicas::replica_task;
use crate::plan::planner::differences::Differences;
use crate::plan::planner::differences::replicas::{availability_group_name, matching_replica};

fn all_gaps(estate: &Estate, replica: ReplicaId) -> Vec<(Cost, Gap)> {
    let costs = [Cost::NotWorking, Cost::ManualStep, Cost::NoneKnown];
    costs
        .into_iter()
        .flat_map(|cost| Gap::find(estate, replica, cost).into_iter().map(move |gap| (cost, gap)))
        .collect()
}

/// Builds a task for each gap that the desired estate says is closed. It says nothing about a kind that it has
/// not compared, unless it lists the object.
pub(super) fn supply_tasks(differences: &Differences, group: AvailabilityGroupView<'_>) -> Vec<Task> {
    let desired = &differences.desired;
    let mut tasks: Vec<Task> = Vec::new();
    for old in group.group.replicas.iter().copied() {
        let Some(new) = matching_replica(group, old, desired) else { continue };
        let remaining = all_gaps(desired.estate(), new);
        let mut last_login_cost = None;
        for (cost, gap) in all_gaps(group.estate, old) {
            let is_stated = desired.estate().replicas[new].compared.contains(&gap.kind)
                || desired.description().lists_server_object(availability_group_name(group), &gap);
            let wanted =
                remaining.iter().map(|(_, one)| one).find(|one| one.kind == gap.kind && one.name == gap.name);
            if !is_stated || wanted.is_some_and(|one| one.difference != Difference::Disabled) {
                continue;
            }
            let is_copied = gap.difference != Difference::Disabled;
            let login_cost = (is_copied && gap.kind == ServerObjectKind::Login).then_some(cost);
            if let Some(previous) = tasks.last_mut() {
                previous.precedes_like_login = login_cost.is_some() && login_cost == last_login_cost;
            }
            last_login_cost = login_cost;
            if is_copied {
                tasks.push(replica_task(group, old, ReplicaOperation::Supply(gap.clone())));
            }
            if wanted.is_none() && (!is_copied || gap.kind == ServerObjectKind::Job) {
                let disabled = Gap { difference: Difference::Disabled, ..gap };
                tasks.push(replica_task(group, old, ReplicaOperation::Supply(disabled)));
            }
        }
    }
    tasks
}
