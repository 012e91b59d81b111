//! What the script of a plan with new servers must know: where it runs, and which steps it can roll back on any primary.

use callboard_validator::change::directory::DirectoryOperation;
use callboard_validator::change::{GroupOperation, Kind, ReplicaOperation, Setting, SqlOption, Value};

use super::setting_changes;
use crate::json::routine::{Handover, PrimaryWork};
use crate::plan::planner::Plan;
use crate::plan::planner::databases::DatabaseUpgrade;
use crate::plan::planner::rehearsal::conditions::roles_owned_by;
use crate::plan::planner::step::{Lifecycle, PlanStep, SettingChange};

/// Returns the node that a change evicts or stops.
pub(super) fn leaving_node(change: &SettingChange) -> Option<&String> {
    let Setting::Node(node) = &change.setting else { return None };
    [Value::None, Value::DOWN].contains(&change.to).then_some(node)
}

/// Returns `None` if one node can run the whole script.
pub(super) fn find_handover(plan: &Plan) -> Option<Handover> {
    let leaving = Vec::from_iter(setting_changes(plan).filter_map(leaving_node));
    let [old, new] = [&plan.initial_cluster, &plan.final_cluster].map(|cluster| {
        let nodes = cluster.description().names(Kind::Node).into_iter();
        Vec::from_iter(nodes.filter(|node| cluster.read(&Setting::Node(node.clone())) != Value::DOWN))
    });
    if !old.iter().all(|node| leaving.contains(&node)) {
        return None;
    }

    Some(Handover {
        // The progress file should survive the loss of the primary.
        first: old.into_iter().min_by_key(|node| roles_owned_by(&plan.initial_cluster, node).len())?,
        second: new.into_iter().next()?,
        step: 1 + plan
            .steps
            .iter()
            .position(|step| step.step.changes.iter().any(|change| leaving_node(change).is_some()))?,
    })
}

pub(super) fn describe_handover(Handover { first, second, step }: Handover) -> String {
    format!(
        "Start the script on {first}. That node leaves the cluster, so the script stops before step {step}: copy its \
         whole folder to {second}, and continue there. You may switch as soon as {second} has joined."
    )
}

/// Names what must be ready at the failover to a new server: a last backup, and somebody to move the SPNs.
pub(super) fn preparations(plan: &Plan) -> Vec<String> {
    if new_replicas(plan).is_empty() {
        return Vec::new();
    }

    let mut all = Vec::new();
    for (number, step) in (1..).zip(plan.steps.iter().map(|rehearsed| &rehearsed.step)) {
        for DatabaseUpgrade { resource, from, .. } in step.database_upgrades() {
            all.push(format!(
                "Right before step {number}, back up the databases of {resource}. Afterwards only these backups lead \
                 back to SQL Server {from}, without the later commits."
            ));
        }
        for host in step.changes.iter().filter_map(host_awaiting_spns) {
            all.push(format!(
                "Have somebody ready to do step {number} at once: Windows logons to {host} fail until its SPNs have moved."
            ));
        }
    }
    all
}

fn host_awaiting_spns(change: &SettingChange) -> Option<&String> {
    let Setting::DirectoryTaskDone(task) = &change.setting else { return None };
    let DirectoryOperation::MoveSpns { from, host, spns } = &task.operation else { return None };
    let mut servers = spns.iter().filter_map(|spn| change.cluster_before.server_of_spn(spn));
    servers.any(|server| server.refuses_tickets_of(from)).then_some(host)
}

/// Lists the replicas that a plan adds, each as its group and its server.
pub(super) fn new_replicas(plan: &Plan) -> Vec<[&String; 2]> {
    setting_changes(plan).filter_map(added_replica).collect()
}

fn added_replica(change: &SettingChange) -> Option<[&String; 2]> {
    let Setting::ReplicaTaskDone(task) = &change.setting else { return None };
    matches!(task.operation, ReplicaOperation::Add(_)).then_some([&task.availability_group, &task.replica])
}

/// Describes a step whose rollback is right on any old replica that has become the primary. It does so only for a group
/// that gets a replica, because seeding and testing leave days for a failover.
pub(super) fn primary_work(step: &PlanStep, new_replicas: &[[&String; 2]]) -> Option<PrimaryWork> {
    let change = step.changes.iter().find(|change| change.lifecycle == Lifecycle::Kept)?;
    let group = group_of_portable_work(&change.setting)
        .filter(|group| new_replicas.iter().any(|[own, _]| own == group))?;
    let view =
        change.cluster_after.availability_group(group).filter(|view| view.clustered_primary().is_none())?;

    Some(PrimaryWork {
        role: change.role()?.to_owned(),
        group: group.clone(),
        primary: view.estate.replicas[view.primary()].server_name.clone(),
        new_replica: added_replica(change).map(|[_, server]| server.clone()),
    })
}

/// Leaves out the work on one instance, and a rollback that needs the writable copy or the backups of one.
fn group_of_portable_work(setting: &Setting) -> Option<&String> {
    if let Setting::GroupTaskDone(task) = setting {
        use GroupOperation::*;
        return match task.operation {
            Create(_) | Drop(_) | RemoveDatabase(_) => None,
            AddDatabase(_)
            | SetOption { .. }
            | AddListener(_)
            | RemoveListener(_)
            | AddAddress { .. }
            | RemoveAddress { .. }
            | SetPort { .. } => Some(&task.availability_group),
        };
    }

    let Setting::ReplicaTaskDone(task) = setting else { return None };
    match task.operation {
        ReplicaOperation::Add(_) | ReplicaOperation::SetMode { .. } => Some(&task.availability_group),
        ReplicaOperation::SetEstateKey { key, .. } => SqlOption::of(key).map(|_| &task.availability_group),
        ReplicaOperation::Remove(_) | ReplicaOperation::Synchronize(_) | ReplicaOperation::Supply(_) => None,
    }
}
