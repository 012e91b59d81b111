//! Maps each kind of setting to its work in SQL Server: the statements, their servers, and the reads that
//! show their effect.

use callboard_validator::change::{LiveCluster, ReplicaOperation, ReplicaTask, Setting};

use super::SettingTransition;
use crate::json::plan::{PowerShellArgument, PowerShellCall, SqlActionV1, SqlFactV1};
use crate::text::tsql;

/// Returns what a change, or its undo, does in SQL Server, in order. Most changes do nothing there.
pub(in crate::plan) fn sql_actions(transition: &SettingTransition<'_>) -> Vec<SqlActionV1> {
    match transition.setting {
        Setting::Owner(role) => failover(role, transition).into_iter().collect(),
        Setting::ReplicaTaskDone(work) => replica_action(work, transition).into_iter().collect(),
        _ => Vec::new(),
    }
}

/// Returns the call with which the change script reads a fact.
pub(in crate::plan) fn read_call(fact: &SqlFactV1) -> PowerShellCall {
    PowerShellCall::new("Read-Sql")
        .with_argument("Servers", PowerShellArgument::from_texts(fact.servers.clone()))
        .with_text("Query", &fact.query)
}

/// Words the statements as a task for a person.
pub(super) fn instruction(actions: &[SqlActionV1]) -> String {
    let sentences = actions.chunk_by(|one, next| one.server == next.server).filter_map(|on_server| {
        let statements: Vec<&str> = on_server.iter().filter_map(|one| one.statement.as_deref()).collect();
        (!statements.is_empty()).then(|| {
            format!("Connect to {}, and run in master: {};", on_server[0].server, statements.join("; "))
        })
    });
    sentences.collect::<Vec<_>>().join(" ")
}

fn failover(role: &str, transition: &SettingTransition<'_>) -> Option<SqlActionV1> {
    let before = transition.cluster_before;
    let view = before.availability_group_in_role(role)?;
    let target =
        view.estate.replica_able_to_run_on(view.group, before.node(&transition.to.to_string()).ok()?)?;
    let statement = tsql::failover_statement(&view.estate.resources[view.group.resource].name);
    Some(SqlActionV1::run(&view.estate.replicas[target].server_name, statement))
}

fn replica_action(work: &ReplicaTask, transition: &SettingTransition<'_>) -> Option<SqlActionV1> {
    let ReplicaTask { availability_group: group, replica, operation } = work;
    let servers = replica_servers(transition.cluster_before, group);
    let primary = servers.first()?.clone();
    match if transition.is_undo { operation.inverse()? } else { operation.clone() } {
        ReplicaOperation::SetMode { to, .. } => {
            let (key, value) = to.key_and_value();
            let option = key.replace('-', "_");
            let what = format!("{} of the replica {replica} of {group}", option.to_uppercase());
            let query = tsql::replica_column_query(group, replica, &format!("{option}_desc"));
            let statement = tsql::modify_replica_statement(group, replica, key, value);
            Some(SqlActionV1::run(&primary, statement).until(SqlFactV1::new(what, servers, query, value)))
        }
        _ => None,
    }
}

/// Returns the instances that have a replica of the group, the primary first.
pub(in crate::plan) fn replica_servers(cluster: &LiveCluster, group: &str) -> Vec<String> {
    let Some(view) = cluster.availability_group(group) else { return Vec::new() };
    let replicas = [view.primary()].into_iter().chain(view.secondaries());
    replicas.map(|id| view.estate.replicas[id].server_name.clone()).collect()
}
