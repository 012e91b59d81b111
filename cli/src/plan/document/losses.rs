//! Names what goes away with an object that a step removes, and what neither its undo nor a later step that makes
//! it anew brings back. Those can only write what the estate has.

use callboard_validator::change::{GroupOperation, Key, LiveCluster, ReplicaOperation, Setting, SqlOption};

use super::join_with_and;
use crate::json::plan::SimulatedPlanStepV1;
use crate::plan::commands::sql::replica_servers;
use crate::plan::planner::Plan;
use crate::plan::planner::step::SettingChange;

/// Returns what a change loses, as noun phrases.
pub(super) fn not_restored(change: &SettingChange, plan: &Plan) -> Vec<String> {
    let before = &change.cluster_before;
    match &change.setting {
        Setting::ReplicaTaskDone(task) if matches!(task.operation, ReplicaOperation::Remove(_)) => {
            of_replicas(before, &task.availability_group, std::slice::from_ref(&task.replica))
        }
        Setting::GroupTaskDone(task) => match &task.operation {
            GroupOperation::Drop(_) => of_group(before, &task.availability_group),
            GroupOperation::RemoveListener(spec) => {
                of_listener(plan, before, &task.availability_group, &spec.name)
            }
            _ => Vec::new(),
        },
        _ => Vec::new(),
    }
}

/// Returns the advice to save what the steps lose; `None` if they lose nothing.
pub(super) fn preparation(steps: &[SimulatedPlanStepV1]) -> Option<String> {
    let lost: Vec<&str> = steps.iter().flat_map(|step| &step.not_restored).map(String::as_str).collect();
    (!lost.is_empty()).then(|| {
        format!(
            "Before you start, save what neither the plan nor its rollback restores: {}. In Management Studio, Script \
             Availability Group as CREATE shows most of it.",
            lost.join("; ")
        )
    })
}

fn of_replicas(cluster: &LiveCluster, group: &str, replicas: &[String]) -> Vec<String> {
    let mut lost = Vec::new();
    let mut name = |what: &str, is_lost: &dyn Fn(&serde_json::Value) -> bool| {
        let concerned: Vec<&String> =
            replicas.iter().filter(|one| is_lost(cluster.description().replica_table(group, one))).collect();
        if !concerned.is_empty() {
            lost.push(format!("{what} of {} in {group}", join_with_and(concerned)));
        }
    };
    // An estate without these keys does not say that SQL Server has none of them.
    name("any read-only routing", &|table| {
        table[Key::RoutingUrl].is_null() && table[Key::RoutingList].is_null()
    });
    name("any limit on connections to the primary", &|table| table[Key::PrimaryAllowConnections].is_null());
    name("the GRANT CREATE ANY DATABASE", &|table| {
        table[Key::SeedingMode].as_str().is_some_and(|mode| mode.eq_ignore_ascii_case("AUTOMATIC"))
    });
    lost
}

fn of_group(cluster: &LiveCluster, group: &str) -> Vec<String> {
    let described = cluster.description();
    let is_unread = |key: Key| {
        described.is_marked_unknown(group, key)
            || key == Key::DtcSupport && !described.has_explicit_value(group, key)
    };
    let unread = SqlOption::of_group().filter(|one| is_unread(one.key));
    let mut parts: Vec<&str> = unread.map(|one| one.name.keyword()).collect();
    parts.extend(["the owner", "the permissions"]);
    let mut lost = vec![format!("{} of {group}", join_with_and(parts))];
    lost.extend(of_replicas(cluster, group, &replica_servers(cluster, group)));
    lost
}

fn of_listener(plan: &Plan, cluster: &LiveCluster, group: &str, name: &str) -> Vec<String> {
    let Some(listener) = cluster.listeners(group).into_iter().find(|one| one.spec.name == name) else {
        return Vec::new();
    };
    let described = plan.initial_cluster.description();
    // SQL Server shows none of these, so an estate from its query has only their defaults.
    let is_unread = |key: &Key| {
        described.is_marked_unknown(&listener.resource, *key)
            || described.is_from_sql_server() && !described.has_explicit_value(&listener.resource, *key)
    };
    let mut unread: Vec<Key> =
        [Key::HostRecordTtl, Key::RegisterAllProvidersIp].into_iter().filter(is_unread).collect();
    if described.is_marked_unknown(&listener.resource, Key::ListenerPort) {
        unread.push(Key::ListenerPort);
    }
    let mut parts: Vec<String> = unread.iter().map(|key| format!("`{key}`")).collect();
    parts.push("any use of DHCP".to_owned());
    vec![format!("{} of the listener {name}", join_with_and(parts))]
}
