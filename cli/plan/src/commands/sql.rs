//! Maps each kind of setting to its work in SQL Server: the statements, their servers, and the reads that
//! show their effect.

use callboard_validator::change::{LiveCluster, Setting};

use super::repairs::Commands;
use super::work::SqlWork;
use super::{SettingTransition, groups, replicas};
use crate::file::{PowerShellArgument, PowerShellCall, SqlActionV1, SqlFactV1};

/// Returns what a change, or its undo, does in SQL Server, in order. Most changes do nothing there.
pub(crate) fn sql_actions(transition: &SettingTransition<'_>) -> Vec<SqlActionV1> {
    work_of(transition).unwrap_or_default().actions
}

pub(crate) fn work_of(transition: &SettingTransition<'_>) -> Option<SqlWork> {
    match transition.setting {
        Setting::Owner(role) => replicas::failover_work(role, transition),
        Setting::ReplicaTaskDone(task) => Some(replicas::replica_work(task, transition)),
        Setting::GroupTaskDone(task) => Some(groups::group_work(task, transition)),
        Setting::Repair(repair) => match Commands::of(repair, transition.is_undo) {
            Commands::Sql(work) => Some(work),
            Commands::Windows { .. } => None,
        },
        _ => None,
    }
}

/// Returns the call with which the change script reads a fact.
pub(crate) fn read_call(fact: &SqlFactV1) -> PowerShellCall {
    PowerShellCall::new("Read-Sql")
        .with_argument("Servers", PowerShellArgument::from_texts(fact.servers.clone()))
        .with_text("Query", &fact.query)
}

fn wait_sentence(fact: &SqlFactV1) -> String {
    format!("Wait for this: {} is {}.", fact.what, fact.is)
}

/// Words the statements as a task for a person.
pub(crate) fn instruction(actions: &[SqlActionV1]) -> String {
    let runs = actions.chunk_by(SqlActionV1::is_run_with);
    let sentences = runs.filter_map(|run| {
        let statements: Vec<&str> = run.iter().filter_map(|one| one.statement.as_deref()).collect();
        let wait = run[0].awaits.as_ref().map_or_default(|fact| format!("{} ", wait_sentence(fact)));
        (!statements.is_empty()).then(|| {
            format!("{wait}Connect to {}, and run in master: {};", run[0].server, statements.join("; "))
        })
    });
    sentences.collect::<Vec<_>>().join(" ")
}

/// Returns the instances that have a replica of the group, the primary first.
pub(crate) fn replica_servers(cluster: &LiveCluster, group: &str) -> Vec<String> {
    let Some(view) = cluster.availability_group(group) else { return Vec::new() };
    let replicas = [view.primary()].into_iter().chain(view.secondaries());
    replicas.map(|id| view.estate.replicas[id].server_name.clone()).collect()
}
