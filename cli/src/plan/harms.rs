//! Says what is now known to be wrong with the commands of a stored plan that this version would not run.

use callboard_sim::impact::Gap;
use callboard_sim::model::availability_group::Replica;
use callboard_sim::model::server_object::Cost;
use callboard_validator::change::{GroupOperation, Key, LiveCluster, ReplicaOperation, ReplicaTask, Setting};
use callboard_validator::tsql::OptionName;

use super::commands::has_availability_group;
use super::planner::Plan;
use super::planner::step::PlanStep;
use super::stored::StoredPlan;
use crate::json::plan::PlanV1;
use crate::text::phrases::join_list;
use crate::text::tsql::quote_identifier;

/// Returns each harm as a clause. `plan` and its `document` are built again from the stored estates. A step that
/// Windows or SQL Server refuses is not among them, because the safety checks of `plan` name it.
pub(crate) fn known_harms(stored: &StoredPlan, plan: &Plan, document: &PlanV1) -> Vec<String> {
    let mut harms = Vec::from_iter(unsafe_cmdlets(stored, plan, document));
    let Some(mismatch) = stored.first_mismatch(document) else { return harms };
    let steps = plan.steps.iter().map(|one| &one.step);
    harms.extend(
        steps.filter_map(|step| missing_copy(stored, step).or_else(|| empty_contained_group(stored, step))),
    );
    harms.extend(copied_cdc_jobs(stored, &plan.initial_cluster));
    harms.extend(
        mismatch.replanned_command.and_then(|one| misplaced_step(&plan.steps[one.step_number - 1].step)),
    );
    harms
}

/// Explains why a step must come where the stored plan has another.
fn misplaced_step(step: &PlanStep) -> Option<String> {
    match &step.last_change().setting {
        Setting::CloudTaskDone(task) => Some(format!(
            "the plan leaves out what clients and nodes need at the load balancer or in the cloud network \
             ({task})"
        )),
        Setting::ReplicaTaskDone(task) => match task.operation {
            ReplicaOperation::Remove(_) if step.cluster_before().is_basic_group(&task.availability_group) => {
                let group = &task.availability_group;
                Some(format!("the plan gives the basic AG {group} a third replica, which SQL Server refuses"))
            }
            ReplicaOperation::SetEstateKey { key: Key::ReplicaAccount, .. } => Some(format!(
                "the plan restarts another instance before {}; a new account must be tried on a secondary \
                 first",
                task.replica
            )),
            _ => None,
        },
        _ => None,
    }
}

fn missing_copy(stored: &StoredPlan, step: &PlanStep) -> Option<String> {
    let setting @ Setting::DiskFilesMoved { from, packages, .. } = &step.last_change().setting else {
        return None;
    };
    let what = if packages.is_empty() { "files" } else { "packages" };
    (!stored.changes(setting))
        .then(|| format!("the plan removes {from} from its role before its {what} are copied"))
}

/// Explains what is wrong with a stored statement that creates a contained group.
fn empty_contained_group(stored: &StoredPlan, step: &PlanStep) -> Option<String> {
    step.changes.iter().find_map(|change| {
        let Setting::GroupTaskDone(task) = &change.setting else { return None };
        let group = &task.availability_group;
        let (cluster, is_undo) = match task.operation {
            GroupOperation::Create(_) => (&change.cluster_after, false),
            GroupOperation::Drop(_) => (&change.cluster_before, true),
            _ => return None,
        };
        let system_database = cluster.system_databases(group).pop()?;
        let has = |text: &str| stored.statements_of(&change.setting, is_undo).any(|one| one.contains(text));
        let reuse = OptionName::ReuseSystemDatabases.keyword();
        if is_undo && !has(reuse) {
            Some(format!(
                "the rollback creates the contained AG {group} without {reuse}, so it would lose its logins \
                 and jobs"
            ))
        } else {
            has(&quote_identifier(&system_database)).then(|| {
                format!(
                    "the plan lists the system databases of the contained AG {group}, which SQL Server \
                     refuses"
                )
            })
        }
    })
}

fn copied_cdc_jobs(stored: &StoredPlan, start: &LiveCluster) -> Option<String> {
    let estate = start.estate();
    let is_copied = |(replica, gap): &(&Replica, Gap)| {
        let task = ReplicaTask {
            availability_group: estate.resources[replica.availability_group].name.clone(),
            replica: gap.replica.clone(),
            operation: ReplicaOperation::Supply(gap.clone()),
        };
        gap.cdc_job().is_some() && stored.changes(&Setting::ReplicaTaskDone(Box::new(task)))
    };
    let gaps = estate.replicas.pairs().flat_map(|(id, replica)| {
        let own =
            [Cost::NotWorking, Cost::NoneKnown].into_iter().flat_map(move |cost| Gap::find(estate, id, cost));
        own.map(move |gap| (replica, gap))
    });
    let names: Vec<String> = gaps.filter(is_copied).map(|(_, gap)| gap.name).collect();
    (!names.is_empty()).then(|| {
        format!(
            "the plan copies {}, but change data capture resumes only after sp_cdc_add_job",
            join_list(names, "and")
        )
    })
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
