//! The place of SPNs in the stored plans of 0.2.6, which must keep their steps. It is frozen, and is wrong for new
//! servers and for several instances. New plans ask `spns`.

use callboard_sim::model::call::short_host_name;
use callboard_validator::change::directory::{DirectoryOperation, DirectoryTask};
use callboard_validator::change::{Key, ReplicaOperation, Setting};
use callboard_validator::words::accounts::Account;
use callboard_validator::words::names::same_name;

use super::Task;
use crate::plan::planner::differences::Differences;
use crate::plan::planner::services::resources_of_service;

/// Returns the position of the task after which the host of some SPNs answers under their new account.
pub(super) fn find_switch(work: &DirectoryTask, tasks: &[Task], differences: &Differences) -> Option<usize> {
    let DirectoryOperation::MoveSpns { host, .. } = &work.operation else { return None };
    let desired = differences.desired.description();
    let role = desired.dns_names().find(|(_, name)| same_name(name, host)).map(|(role, _)| role);
    let is_in_role = |resource: &str| role.is_some_and(|role| same_name(desired.role_of(resource), role));
    let is_account = |name: &str| same_name(Account::of(name).name, Account::of(&work.account).name);
    let group = role.and_then(|role| differences.desired.availability_group_in_role(role));
    let is_replica = |server: &str| {
        group.is_some_and(|one| {
            one.group.replicas.iter().any(|id| same_name(&one.estate.replicas[*id].server_name, server))
        })
    };

    let switches = |task: &Task| {
        task.writes.iter().any(|(setting, to, _)| match setting {
            Setting::Other { name, .. } => setting.key() == Some(Key::SqlServiceAccount) && is_account(&to.to_string()) && is_in_role(name),
            Setting::ServiceAccount { node, service } => {
                is_account(&to.to_string())
                    && (same_name(node, host) || resources_of_service(&differences.desired, service).iter().any(|one| is_in_role(one)))
            }
            Setting::ReplicaTaskDone(change) => {
                let server = short_host_name(change.replica.split('\\').next().unwrap_or_default());
                matches!(&change.operation, ReplicaOperation::SetEstateKey { key: Key::ReplicaAccount, to, .. } if to.as_str().is_some_and(is_account))
                    && (same_name(server, host) || is_replica(&change.replica))
            }
            _ => false,
        })
    };
    // The engine comes before its Agent, and each node of another service has a task of its own.
    let is_engine = |task: &Task| {
        task.writes.iter().all(|(setting, ..)| !matches!(setting, Setting::ServiceAccount { .. }))
    };
    let last = tasks
        .iter()
        .rposition(|task| switches(task) && is_engine(task))
        .or_else(|| tasks.iter().rposition(switches))?;

    // A listener changes its account when its group first fails over to a restarted replica.
    let fails_over = |task: &Task| matches!(&task.writes[..], [(Setting::Owner(moved), ..)] if role.is_some_and(|role| same_name(role, moved)));
    let first = tasks.iter().position(switches)?;
    Some((first..last).find(|at| group.is_some() && fails_over(&tasks[*at])).unwrap_or(last))
}
