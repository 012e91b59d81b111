//! What the script of a plan reads in SQL Server: the instances, and the conditions on replicas.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_sim::model::time::Millis;
use callboard_text::line::{GROUP, Line};
use callboard_text::tsql;
use callboard_validator::change::{LiveCluster, Repair, Setting};
use callboard_validator::words::names::{folded, same_name};

use super::seconds_rounded_up;
use crate::commands::rights::SqlRight;
use crate::file::{
    PlanSqlV1, PowerShellArgument, PowerShellCall, SqlFactV1, SqlGroupV1, SqlInstanceV1, SqlRightV1,
};
use crate::model::{ScriptChange, ScriptCondition, ScriptStep};
use crate::planner::Plan;
use crate::planner::health::{HealthyReplica, HealthyState, InstanceHost, healthy_replicas};
use crate::planner::rehearsal::conditions::StepCondition;

/// Returns the instances and groups of a plan; `None` if it neither reads nor changes SQL Server.
pub(super) fn sql_to_json(plan: &Plan, steps: &[ScriptStep]) -> Option<PlanSqlV1> {
    let changes = || steps.iter().flat_map(|step| &step.changes);
    let actions = || changes().flat_map(|change| change.sql.iter().chain(&change.undo_sql));
    let seeded: BTreeSet<&str> = actions().filter_map(|one| one.starts_seeding.as_deref()).collect();
    let mut rights = rights_by_instance(changes());
    let clusters = clusters(plan);
    let groups: Vec<SqlGroupV1> = (watched_groups(plan).into_iter())
        .map(|name| SqlGroupV1 {
            servers: distinct(clusters.iter().flat_map(|cluster| replica_names(cluster, name))),
            query: tsql::replica_health_query(name),
            seeding_query: seeded.contains(name).then(|| tsql::failed_seeding_query(name)),
            name: name.to_owned(),
        })
        .collect();
    let names =
        distinct(groups.iter().flat_map(|group| &group.servers).chain(actions().map(|one| &one.server)));
    let asks = steps.iter().flat_map(|step| [&step.requires, &step.undo_requires, &step.results]).flatten();
    let is_needed =
        !names.is_empty() || asks.into_iter().any(|fact| fact.ask.is_some() && !fact.read.is_confirmation());
    let instances = names
        .into_iter()
        .map(|name| {
            let needed = rights.remove(&folded(&name)).unwrap_or_default().into_iter();
            let needed = needed.map(|(right, for_undo)| SqlRightV1 {
                name: right.name(),
                query: right.query(),
                for_undo,
            });
            instance_to_json(plan, name, needed.collect())
        })
        .collect();
    is_needed.then_some(PlanSqlV1 { instances, groups })
}

/// Returns the rights that the statements need, by folded instance name, each with whether an undo needs it.
fn rights_by_instance<'a>(
    changes: impl Iterator<Item = &'a ScriptChange>,
) -> BTreeMap<String, BTreeMap<SqlRight, bool>> {
    let mut all: BTreeMap<String, BTreeMap<SqlRight, bool>> = BTreeMap::new();
    for change in changes {
        for (actions, is_undo) in [(&change.sql, false), (&change.undo_sql, true)] {
            for action in actions {
                for right in action.statement.iter().flat_map(|text| SqlRight::needed_for(text)) {
                    *all.entry(folded(&action.server)).or_default().entry(right).or_default() |= is_undo;
                }
            }
        }
    }
    all
}

/// Returns the first state of the cluster with each of its configurations.
fn clusters(plan: &Plan) -> Vec<&LiveCluster> {
    let mut all = vec![&plan.initial_cluster];
    all.extend(plan.steps.iter().map(|one| one.step.cluster_after()));
    all.dedup_by(|later, kept| std::ptr::eq(later.estate(), kept.estate()));
    all
}

fn distinct<'a>(names: impl Iterator<Item = &'a String>) -> Vec<String> {
    let (mut spellings, mut seen) = (BTreeSet::new(), BTreeSet::new());
    names.filter(|name| spellings.insert(*name) && seen.insert(folded(name))).cloned().collect()
}

fn replica_names<'a>(cluster: &'a LiveCluster, group: &str) -> Vec<&'a String> {
    let Some(view) = cluster.availability_group(group) else { return Vec::new() };
    [view.primary()]
        .into_iter()
        .chain(view.secondaries())
        .map(|id| &view.estate.replicas[id].server_name)
        .collect()
}

fn instance_to_json(plan: &Plan, name: String, rights: Vec<SqlRightV1>) -> SqlInstanceV1 {
    let is_clustered = |cluster: &LiveCluster| {
        (cluster.estate().replicas.iter()).any(|one| {
            same_name(&one.server_name, &name) && matches!(one.instance, ReplicaInstance::Clustered(_))
        })
    };
    let (estate, world) = (plan.initial_cluster.estate(), plan.initial_cluster.simulation().world());
    let runs_at_start = AvailabilityGroupView::all(estate, world).any(|view| {
        let mut replicas = view.group.replicas.iter().copied();
        replicas.any(|id| same_name(&estate.replicas[id].server_name, &name) && view.is_replica_up(id))
    });
    SqlInstanceV1 { clustered: clusters(plan).into_iter().any(is_clustered), runs_at_start, rights, name }
}

/// Returns the groups for whose replicas some step waits.
fn watched_groups(plan: &Plan) -> BTreeSet<&str> {
    let conditions = plan.steps.iter().map(|step| &step.conditions);
    let all = conditions
        .flat_map(|one| [&one.preconditions, &one.undo_preconditions, &one.postconditions])
        .flatten();
    all.filter_map(|one| {
        if let StepCondition::ReplicaHealthy(replica) = one { Some(&*replica.group) } else { None }
    })
    .collect()
}

/// Returns the conditions that the groups which a plan disturbs are as healthy as in `cluster`.
pub(super) fn health_conditions(plan: &Plan, cluster: &LiveCluster) -> Vec<ScriptCondition> {
    let condition =
        |one| if plan.is_fix { health_after_any_failover(plan, &one) } else { health_condition(&one) };
    watched_replicas(plan, cluster).map(condition).collect()
}

fn watched_replicas(plan: &Plan, cluster: &LiveCluster) -> impl Iterator<Item = HealthyReplica> {
    let groups = watched_groups(plan);
    healthy_replicas(cluster).into_iter().filter(move |one| groups.contains(&*one.group))
}

/// Like [`health_condition`], but any replica may be the primary of a group that the plan does not move.
pub(super) fn health_after_any_failover(plan: &Plan, replica: &HealthyReplica) -> ScriptCondition {
    let role = plan.initial_cluster.description().role_of(&replica.group);
    let mut condition = health_condition(replica);
    if !plan.changed_settings.iter().any(|one| matches!(one, Setting::Owner(moved) if same_name(moved, role)))
    {
        condition.read = condition.read.with_switch("AnyPrimary");
    }
    condition
}

/// Returns what must hold after a rollback. An endpoint that stops again ends the connections that it still had.
pub(super) fn undo_proofs(plan: &Plan) -> Vec<ScriptCondition> {
    let starts_endpoint = |setting: &Setting| matches!(setting, Setting::Repair(repair) if matches!(**repair, Repair::StartEndpoint { .. }));
    if plan.changed_settings.iter().any(starts_endpoint) {
        Vec::new()
    } else {
        watched_replicas(plan, &plan.initial_cluster)
            .map(|one| health_after_any_failover(plan, &one))
            .collect()
    }
}

pub(super) fn health_condition(replica: &HealthyReplica) -> ScriptCondition {
    let HealthyReplica { group, name, state, node, host } = replica;
    let read = PowerShellCall::new("Read-Replica")
        .with_text("Group", group)
        .with_text("Replica", name)
        .with_text("Expected", state.name());
    let ask = match state {
        HealthyState::Primary => format!(
            "Check that {name} is the primary of {GROUP}, and wait until every database is ONLINE there."
        ),
        _ => format!("Wait until {name} is CONNECTED, and has every database of {GROUP} {}.", state.name()),
    };
    let read = match host {
        InstanceHost::Service(service) => read.with_text("Node", node).with_text("Service", service),
        InstanceHost::Resource { name, .. } => read.with_text("Resource", name),
    };
    let what = Line::sentence(group, format!("State of the replica {name} of {GROUP}"));
    ScriptCondition::new(what, state.name().to_owned(), read, Some(Line::sentence(group, ask)))
}

/// Returns the condition that the target of a failover has little log left to redo. Clients wait for that.
pub(super) fn redo_condition(group: &str, replica: &str, limit: Millis) -> ScriptCondition {
    let seconds = seconds_rounded_up(limit);
    let what = Line::sentence(group, format!("Redo queue of the replica {replica} of {GROUP}"));
    let read =
        (PowerShellCall::new("Read-RedoQueue").with_text("Group", group).with_text("Replica", replica))
            .with_argument("MaxSeconds", PowerShellArgument::Number(seconds.try_into().unwrap_or(i64::MAX)));
    let ask = format!(
        "Wait until redo_queue_size / redo_rate on {replica} is at most {seconds} s for each database of {GROUP}: \
         after the failover, clients wait that long."
    );
    ScriptCondition::new(what, "short".to_owned(), read, Some(Line::sentence(group, ask)))
}

pub(super) fn commit_condition(node: &str, primary: &str, limits: &[(String, u8)]) -> ScriptCondition {
    let groups = limits.iter().map(|(group, _)| group.clone()).collect();
    let numbers = limits.iter().map(|(_, limit)| PowerShellArgument::Number((*limit).into())).collect();
    let read = PowerShellCall::new("Read-CommitBlock")
        .with_text("Server", primary)
        .with_argument("Groups", PowerShellArgument::from_texts(groups))
        .with_argument("Limits", PowerShellArgument::List(numbers));
    let what = format!("AGs on {primary} that cannot commit without {node}");
    ScriptCondition::new(what, SqlFactV1::NONE.to_owned(), read, None)
}

pub(super) fn unlisted_health_condition(group: &str, node: &str) -> ScriptCondition {
    let ask = format!(
        "Check that SQL Server runs on {node}, if it has a replica of {group}. Wait until every database is \
         SYNCHRONIZED there, or SYNCHRONIZING if the replica is asynchronous."
    );
    unreadable_condition(format!("State of the replicas of {group}"), "healthy", ask)
}

pub(super) fn unlisted_target_condition(group: &str, node: &str) -> ScriptCondition {
    let ask = format!(
        "Check that the replica of {group} on {node} is SYNCHRONIZED, has a short redo queue, and runs the same \
         major version of SQL Server as the primary."
    );
    unreadable_condition(format!("State of the replica of {group} on {node}"), "ready for a failover", ask)
}

pub(super) fn no_replica_condition(group: &str, node: &str) -> ScriptCondition {
    let ask = format!(
        "If {group} has a replica on {node}, remove it. Run on the primary, in master, with the name of its \
         instance: {};",
        tsql::remove_replica_statement(group, node)
    );
    unreadable_condition(format!("Replica of {group} on {node}"), SqlFactV1::NONE, ask)
}

/// Returns a condition that only a person can check, because the estate names no instance to ask.
fn unreadable_condition(what: String, is: &str, ask: String) -> ScriptCondition {
    let read = PowerShellCall::new("Read-Sql");
    ScriptCondition::new(what, is.to_owned(), read, Some(ask.into()))
}
