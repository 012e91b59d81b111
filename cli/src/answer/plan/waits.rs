//! Announces the waits that the export already shows, so that none of them surprises the operator.

use std::collections::BTreeSet;

use callboard_plan::model::PlanDocument;
use callboard_plan::planner::Plan;
use callboard_plan::planner::rehearsal::conditions::StepCondition;
use callboard_plan::planner::rehearsal::versions::{FailoverTarget, TargetVersion};
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::time::Millis;
use callboard_text::line::{GROUP, Line};
use callboard_text::phrases::display_duration;
use callboard_validator::change::{LiveCluster, Setting};

/// Returns a clause for each condition that the cluster does not meet yet, and that no earlier step brings about.
pub(super) fn describe(plan: &Plan, document: &PlanDocument) -> Vec<String> {
    let cluster = &plan.initial_cluster;
    let upgrades = plan.changed_settings.iter().any(|setting| matches!(setting, Setting::Release(_)));

    let mut waits = Vec::new();
    let mut restarted = BTreeSet::new();
    for step in &plan.steps {
        for condition in step.conditions.preconditions.iter().chain(&step.conditions.postconditions) {
            if let StepCondition::RedoQueueShort { group, replica, limit } = condition {
                waits.extend(describe_redo(cluster, group, replica, *limit));
            } else if let StepCondition::ReplicaHealthy(replica) = condition {
                waits.extend(describe_suspect_database(cluster, &replica.group));
            } else if let StepCondition::TargetHasVersion(version) = condition {
                waits.extend(describe_other_version(cluster, version).filter(|_| !upgrades));
            } else if let StepCondition::NoPendingRestart(node) = condition
                && !restarted.contains(node.as_str())
                && cluster.description().has_restart_pending(node)
            {
                waits.push(format!("the script does not start while {node} has a restart pending").into());
            }
        }
        restarted.extend(step.step.changes.iter().filter_map(|change| change.setting.serviced_node()));
    }

    let mut seen = BTreeSet::new();
    document.groups.fold(waits.into_iter().filter(|wait| seen.insert(wait.to_string())))
}

fn describe_redo(cluster: &LiveCluster, group: &str, replica: &str, limit: Millis) -> Option<Line> {
    let (view, id) = cluster.find_replica(group, replica).ok()?;
    let redo = view.estate.replicas[id].redo_time.filter(|time| *time > limit)?;

    let [redo, limit] = [redo, limit].map(display_duration);
    let queue = format!("the redo queue of {GROUP} on {replica}");
    Some(Line::clause(group, format!("the script waits until {queue} has shrunk from {redo} to {limit}")))
}

fn describe_suspect_database(cluster: &LiveCluster, group: &str) -> Option<Line> {
    let view = cluster.availability_group(group)?;
    let flaws = &view.estate.resources[view.group.resource].flaws;
    let suspect = flaws.iter().find(|flaw| flaw.kind == FlawKind::DatabaseSuspect)?;
    Some(format!("the script does not start while the database {} is suspect", suspect.subject).into())
}

/// No override lets a clustered instance move to another major version, unless the plan has rehearsed that upgrade.
fn describe_other_version(cluster: &LiveCluster, version: &TargetVersion) -> Option<Line> {
    let FailoverTarget::Node { name, resource, .. } = &version.target else { return None };
    let node = cluster.node(name).ok().filter(|_| version.planned.is_none())?;
    let flaws = &cluster.estate().resources[cluster.resource(resource).ok()?].flaws;

    let kinds = [FlawKind::NewerVersion, FlawKind::OlderVersion];
    let differs = flaws.iter().any(|flaw| flaw.node == node && kinds.contains(&flaw.kind));
    differs
        .then(|| format!("the script does not start while {name} has another version of SQL Server").into())
}
