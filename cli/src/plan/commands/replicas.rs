//! Instructions, with T-SQL, for manual changes to an availability group.

use callboard_sim::model::availability_group::SynchronizationState;
use callboard_validator::change::{Key, LiveCluster, ReplicaOperation, ReplicaTask, Value};
use callboard_validator::words::keywords::same_word;
use serde_json::Value as Json;

use super::SettingTransition;
use crate::text::tsql;

/// Returns the instruction for a planned failover; `None` if the estate does not list the role's replicas.
pub(super) fn failover_instruction(
    role: &str,
    &SettingTransition { to, cluster_before: before, .. }: &SettingTransition<'_>,
) -> Option<String> {
    let view = before.availability_group_in_role(role)?;
    let replica = view.estate.replica_able_to_run_on(view.group, before.node(&to.to_string()).ok()?)?;
    Some(format!(
        "Connect to {}. Never force the failover: if SQL Server refuses it, wait until the replica is \
         SYNCHRONIZED. Run: {};",
        view.estate.replicas[replica].server_name,
        tsql::failover_statement(&view.estate.resources[view.group.resource].name)
    ))
}

/// Returns the instruction for an operation on an availability group replica, or for its undo.
pub(super) fn replica_instruction(
    work: &ReplicaTask,
    &SettingTransition { cluster_before: before, is_undo, .. }: &SettingTransition<'_>,
) -> String {
    let ReplicaTask { availability_group: group, replica, .. } = work;
    let connect = format!("Connect to {}", describe_primary(before, group));
    match if is_undo { work.operation.inverse() } else { Some(work.operation.clone()) } {
        None => "A wait leaves nothing to take back.".to_owned(),
        Some(ReplicaOperation::SetMode { to, .. }) => {
            let (key, value) = to.key_and_value();
            format!("{connect}, and run: {};", tsql::modify_replica_statement(group, replica, key, value))
        }
        Some(ReplicaOperation::Synchronize(_)) => format!(
            "{connect}, and repeat this query until it shows every database as SYNCHRONIZED: {};",
            tsql::synchronization_states_query(group, replica)
        ),
        Some(ReplicaOperation::SetEstateKey { key, to, .. }) => {
            replica_setting_instruction(work, key, to, &connect)
        }
        Some(ReplicaOperation::Add(table)) => format!(
            "Add {replica} to {group} with {} and {} (ALTER AVAILABILITY GROUP ... ADD REPLICA), join it, \
             and seed its databases.",
            Value::Other(table[Key::AvailabilityMode].clone()),
            Value::Other(table[Key::FailoverMode].clone())
        ),
        Some(ReplicaOperation::Remove(_)) if is_primary(before, work) => {
            format!("Check that {replica} is the only replica left. It goes with {group}, in a later step.")
        }
        Some(ReplicaOperation::Remove(_)) => {
            format!("{connect}, and run: {};", tsql::remove_replica_statement(group, replica))
        }
    }
}

fn is_primary(cluster: &LiveCluster, work: &ReplicaTask) -> bool {
    cluster.find_replica(&work.availability_group, &work.replica).is_ok_and(|(view, id)| view.primary() == id)
}

fn describe_primary(cluster: &LiveCluster, group: &str) -> String {
    cluster.availability_group(group).map_or_else(
        || "the primary".to_owned(),
        |view| format!("the primary, {}", view.estate.replicas[view.primary()].server_name),
    )
}

fn replica_setting_instruction(
    ReplicaTask { availability_group: group, replica, .. }: &ReplicaTask,
    key: Key,
    to: Json,
    connect: &str,
) -> String {
    let (is_stated, to) = (!to.is_null(), Value::Other(to).to_string());
    match key {
        Key::SessionTimeout => format!(
            "{connect}, and set SESSION_TIMEOUT of {replica} to {} (ALTER AVAILABILITY GROUP ... MODIFY \
             REPLICA).",
            if is_stated { &to } else { "its default" }
        ),
        Key::SynchronizationState => format!(
            "Connect to {replica}, and run ALTER DATABASE ... SET HADR {} for each database of {group}.",
            if same_word(&to, SynchronizationState::NotSynchronizing.name()) { "SUSPEND" } else { "RESUME" }
        ),
        Key::GrantedToSystem => format!(
            "Connect to {replica}, and let NT AUTHORITY\\SYSTEM have these permissions: {}.",
            if is_stated { &to } else { "all that the cluster needs" }
        ),
        _ => format!(
            "Change {} of the instance {replica} to {}, in SQL Server Configuration Manager.",
            key.name(),
            if is_stated { &to } else { "what it was" }
        ),
    }
}
