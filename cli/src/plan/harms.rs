//! Says what is now known to be wrong with the commands of a stored plan that this version would not run.

use callboard_validator::change::{Key, ReplicaOperation, Setting};

use super::commands::has_availability_group;
use super::planner::Plan;
use super::stored::StoredPlan;
use crate::json::plan::PlanV1;
use crate::text::phrases::join_list;

/// Returns each harm as a clause. `plan` and its `document` are built again from the stored estates.
pub(crate) fn known_harms(stored: &StoredPlan, plan: &Plan, document: &PlanV1) -> Vec<String> {
    let mut harms = Vec::from_iter(unsafe_cmdlets(stored, plan, document));
    let Some(mismatch) = stored.first_mismatch(document) else { return harms };
    let Some(command) = mismatch.replanned_command else { return harms };
    let step = &plan.steps[command.step_number - 1].step;
    match &step.last_change().setting {
        Setting::CloudTaskDone(task) => harms.push(format!(
            "the plan leaves out what clients and nodes need at the load balancer or in the cloud network ({task})"
        )),
        Setting::ReplicaTaskDone(task) if step.cluster_before().is_basic_group(&task.availability_group)
            && matches!(task.operation, ReplicaOperation::Remove(_)) => harms.push(format!(
            "the plan gives the basic AG {} a third replica, which SQL Server refuses",
            task.availability_group
        )),
        Setting::ReplicaTaskDone(task) if matches!(task.operation, ReplicaOperation::SetEstateKey { key: Key::ReplicaAccount, .. }) => {
            harms.push(format!(
                "the plan restarts another instance before {}; a new account must be tried on a secondary first",
                task.replica
            ));
        }
        _ => {}
    }
    harms
}

/// Explains the refusal of a plan that makes or drops an availability group or a listener in the cluster.
fn unsafe_cmdlets(stored: &StoredPlan, plan: &Plan, document: &PlanV1) -> Option<String> {
    let clusters = [&plan.initial_cluster, &plan.final_cluster];
    let still_by_cmdlet = |name: &str| {
        let changes = document.steps.iter().flat_map(|step| &step.changes);
        changes
            .flat_map(|one| one.make.iter().chain(&one.undo))
            .any(|call| call.added_resource() == Some(name))
    };
    let is_part_of_group =
        |name: &str| clusters.iter().any(|one| has_availability_group(one, one.description().role_of(name)));
    let names =
        stored.resources_made_by_cmdlets().filter(|name| is_part_of_group(name) && !still_by_cmdlet(name));
    let names: Vec<String> = names.map(str::to_owned).collect();
    (!names.is_empty()).then(|| {
        format!(
            "the plan makes or drops an availability group or listener with cluster cmdlets ({}); Microsoft \
             warns against that: SQL Server does not know such a group, and such a listener has no port",
            join_list(names, "and")
        )
    })
}
