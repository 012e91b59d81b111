//! The conditions that a change plan's PowerShell script checks: before the plan, around each step, and at
//! the end.

use std::collections::{BTreeMap, BTreeSet};

use callboard_text::line::Line;
use callboard_validator::change::{Kind, Setting, Value};

use super::folds::name_setting;
use super::{join_with_and, procedure, setting_changes, sql};
use crate::commands;
use crate::file::{PlanInputsV1, PowerShellArgument, PowerShellCall};
use crate::model::ScriptCondition;
use crate::planner::Plan;
use crate::planner::health::healthy_replicas;
use crate::planner::rehearsal::conditions::{StepCondition, roles_owned_by};
use crate::planner::rehearsal::versions::{FailoverTarget, TargetVersion};
use crate::planner::step::PlanStep;

/// Gives a condition a label, the expected value, and the call that reads the actual value.
pub(super) fn script_condition(
    condition: &StepCondition,
    plan: &Plan,
    origin: &PlanInputsV1,
) -> ScriptCondition {
    let (what, is, read) = match condition {
        StepCondition::SettingHasValue(setting, value) => {
            let read = commands::read_setting_call(setting, plan, origin);
            let mut condition = ScriptCondition::new(name_setting(setting), value.to_string(), read, None);
            if let Setting::State(name) = setting
                && *value == Value::ONLINE
            {
                condition.online_resource = Some(name.clone());
            }
            return condition;
        }
        StepCondition::NodeOwnsOnlyRoles { node, roles } => {
            let (read, roles) =
                (PowerShellCall::new("Read-NodeRole").with_text("Node", node), Vec::from_iter(roles.clone()));
            if roles.is_empty() {
                (format!("Roles on {node}"), Value::None.to_string(), read)
            } else {
                let what = format!("Roles on {node} other than {}", join_with_and(&roles));
                (
                    what,
                    Value::None.to_string(),
                    read.with_argument("Except", PowerShellArgument::from_texts(roles)),
                )
            }
        }
        StepCondition::DiskHasDriveLetters { disk, letters } => (
            format!("Drive letter of {disk}"),
            letters.to_string(),
            PowerShellCall::new("Read-DriveLetter").with_text("Name", disk),
        ),
        StepCondition::ReplicaHealthy(replica) => return sql::health_condition(replica),
        StepCondition::RedoQueueShort { group, replica, limit } => {
            return sql::redo_condition(group, replica, *limit);
        }
        StepCondition::CommitsWithout { node, primary, limits } => {
            return sql::commit_condition(node, primary, limits);
        }
        StepCondition::TargetHasVersion(version) => return version_condition(version),
        StepCondition::UnlistedTargetReady { group, node } => {
            return sql::unlisted_target_condition(group, node);
        }
        StepCondition::UnlistedReplicasHealthy { group, node } => {
            return sql::unlisted_health_condition(group, node);
        }
        StepCondition::NoReplicaOnNode { group, node } => return sql::no_replica_condition(group, node),
        StepCondition::NoPendingRestart(node) => (
            format!("Pending restart of {node}"),
            Value::None.to_string(),
            PowerShellCall::new("Read-PendingRestart").with_text("Node", node),
        ),
    };
    ScriptCondition::new(what, is, read, None)
}

/// Like [`script_condition`], for what must hold after a step.
pub(super) fn script_result(
    condition: &StepCondition,
    plan: &Plan,
    origin: &PlanInputsV1,
) -> ScriptCondition {
    if let StepCondition::ReplicaHealthy(replica) = condition
        && plan.is_fix
    {
        return sql::health_after_any_failover(plan, replica);
    }
    script_condition(condition, plan, origin)
}

fn version_condition(TargetVersion { target, planned }: &TargetVersion) -> ScriptCondition {
    let expected =
        |source: &str| planned.map_or_else(|| format!("the same as on {source}"), |one| one.to_string());
    let (what, is, read, ask) = match target {
        FailoverTarget::Replica { name, primary } => (
            format!("SQL Server version of {name}"),
            expected(primary),
            PowerShellCall::new("Read-TargetVersion")
                .with_text("Replica", name)
                .with_text("Primary", primary),
            Some(match planned {
                Some(version) => format!("Check that {name} runs SQL Server {version}."),
                None => format!("Check that {name} runs the same major version of SQL Server as {primary}."),
            }),
        ),
        FailoverTarget::Node { name, resource, service } => (
            format!("Version of {resource} on {name}"),
            expected("its owner node"),
            (PowerShellCall::new("Read-TargetRelease").with_text("Resource", resource))
                .with_text("Node", name)
                .with_text("Service", service),
            None,
        ),
    };
    let read = read.with_text("Expected", &is);
    ScriptCondition::new(what, is, read, ask.map(Line::from))
}

/// Returns the version checks of all failovers, so that the script can refuse to start instead of stopping
/// halfway. There are none if the plan installs or renames something first.
fn initial_version_conditions(plan: &Plan) -> Vec<ScriptCondition> {
    let changes_targets = setting_changes(plan).any(|change| {
        matches!(
            change.setting,
            Setting::Release(_)
                | Setting::InstanceSetupOnNode { .. }
                | Setting::ObjectName { .. }
                | Setting::Resource(_)
        )
    });
    let mut versions = Vec::new();
    for condition in
        plan.steps.iter().filter(|_| !changes_targets).flat_map(|step| &step.conditions.preconditions)
    {
        if let StepCondition::TargetHasVersion(version) = condition
            && !versions.contains(&version)
        {
            versions.push(version);
        }
    }
    versions
        .into_iter()
        .map(|one| ScriptCondition { only_at_start: true, ..version_condition(one) })
        .collect()
}

/// Returns the confirmation that ends the update of a node if the plan names no update to look for.
pub(super) fn update_confirmation(step: &PlanStep, origin: &PlanInputsV1) -> Option<ScriptCondition> {
    let Setting::Update(node) = &step.last_change().setting else { return None };
    let read = commands::operator_confirmation_call("Read-Confirmation", &step.last_change().setting);
    let ask = format!("Check that the updates are installed on {node}: a restart alone does not show that.");
    origin.update.is_none().then(|| {
        ScriptCondition::new(format!("Updates on {node}"), Value::DONE.to_string(), read, Some(ask.into()))
    })
}

/// Returns the preconditions of the whole plan: the states of the nodes, the witness and the affected roles
/// are those that the simulation started from.
pub(super) fn preconditions(plan: &Plan, origin: &PlanInputsV1) -> Vec<ScriptCondition> {
    let estate = plan.initial_cluster.estate();
    let affected_roles: BTreeSet<_> =
        setting_changes(plan).filter_map(|change| plan.initial_cluster.role(change.role()?).ok()).collect();
    let is_relevant = |id| {
        estate.cluster.witness.is_some_and(|witness| witness.resource == id)
            || affected_roles.contains(&estate.resources[id].group) && !estate.is_alternative(id)
    };
    let states = estate
        .resources
        .pairs()
        .filter(|(id, _)| is_relevant(*id))
        .map(|(_, one)| Setting::State(one.name.clone()))
        .filter(|state| plan.initial_cluster.read(state) == Value::ONLINE);
    let planned = BTreeSet::from_iter(plan.changed_settings.iter().map(Setting::identity));
    let is_unchanged = |setting: &Setting| {
        plan.initial_cluster.read(setting) == plan.final_cluster.read(setting)
            && !planned.contains(&setting.identity())
    };
    let nodes = plan.initial_cluster.description().names(Kind::Node).into_iter().map(Setting::Node);
    let unchanged = Vec::from_iter(nodes.chain(states).filter(is_unchanged).map(|setting| {
        let value = plan.final_cluster.read(&setting);
        StepCondition::SettingHasValue(setting, value)
    }));
    let placement = Vec::from_iter(initial_placement_conditions(plan));
    let of_later_steps = placement.iter().chain(unaltered_conditions(plan));

    let mut seen = BTreeSet::new();
    let replicas = sql::health_conditions(plan, &plan.initial_cluster).into_iter();
    (unchanged.iter().map(|one| (one, !plan.is_patch_night())))
        .chain(of_later_steps.map(|one| (one, true)))
        .filter(|(one, _)| Subject::of(one).is_none_or(|subject| seen.insert(subject)))
        .map(|(one, only_at_start)| ScriptCondition { only_at_start, ..script_condition(one, plan, origin) })
        .chain(initial_version_conditions(plan))
        .chain(replicas.map(|one| ScriptCondition { only_at_start: true, ..one }))
        .collect()
}

/// The subject of a precondition that several steps can have. The start of a plan checks each once.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Subject<'a> {
    Setting(String),
    PendingRestart(&'a str),
    Commits { node: &'a str, primary: &'a str },
}

impl Subject<'_> {
    fn of(condition: &StepCondition) -> Option<Subject<'_>> {
        match condition {
            StepCondition::SettingHasValue(setting, _) => Some(Subject::Setting(setting.identity())),
            StepCondition::NoPendingRestart(node) => Some(Subject::PendingRestart(node)),
            StepCondition::CommitsWithout { node, primary, .. } => Some(Subject::Commits { node, primary }),
            _ => None,
        }
    }
}

/// Returns the preconditions of later plan steps on which node owns which role, so that the script can check
/// them before the first change instead of failing halfway.
fn initial_placement_conditions(plan: &Plan) -> impl Iterator<Item = StepCondition> {
    let (mut first, mut of_first_step) = (BTreeMap::new(), Vec::new());
    for (at, step) in plan.steps.iter().enumerate() {
        for condition in &step.conditions.preconditions {
            if let StepCondition::NodeOwnsOnlyRoles { node, roles } = condition {
                first.entry(node).or_insert(roles);
                of_first_step.extend((at == 0).then_some(node));
            }
        }
    }
    first.into_iter().filter(move |(node, _)| !of_first_step.contains(node)).map(|(node, roles)| {
        StepCondition::NodeOwnsOnlyRoles {
            node: node.clone(),
            roles: roles | &roles_owned_by(&plan.initial_cluster, node),
        }
    })
}

/// Returns the preconditions of later steps that no step before them can alter.
fn unaltered_conditions(plan: &Plan) -> Vec<&StepCondition> {
    let start = &plan.initial_cluster;
    let planned: BTreeSet<String> = plan.changed_settings.iter().map(Setting::identity).collect();
    let healthy = healthy_replicas(start);
    let (mut restarted, mut moved, mut conditions) = (BTreeSet::new(), BTreeSet::new(), Vec::new());
    for (at, step) in plan.steps.iter().enumerate() {
        for condition in &step.conditions.preconditions {
            let is_unaltered = match condition {
                // The script reads each setting of the plan anyway, to find its position.
                StepCondition::SettingHasValue(setting, value) => {
                    !planned.contains(&setting.identity()) && start.read(setting) == *value
                }
                StepCondition::NoPendingRestart(node) => !restarted.contains(node.as_str()),
                // A restart does not shorten a queue, but a failover empties it.
                StepCondition::RedoQueueShort { group, replica, .. } => {
                    moved.insert(group)
                        && healthy.iter().any(|one| one.group == *group && one.name == *replica)
                }
                // Any other plan may lower the number first.
                StepCondition::CommitsWithout { .. } => plan.is_patch_night(),
                // These have another value at the start, and functions of their own.
                StepCondition::NodeOwnsOnlyRoles { .. }
                | StepCondition::ReplicaHealthy(_)
                | StepCondition::TargetHasVersion(_) => false,
                // These are results of a step, or tasks of a person.
                StepCondition::DiskHasDriveLetters { .. }
                | StepCondition::UnlistedTargetReady { .. }
                | StepCondition::UnlistedReplicasHealthy { .. }
                | StepCondition::NoReplicaOnNode { .. } => false,
            };
            if is_unaltered && at > 0 {
                conditions.push(condition);
            }
        }
        restarted.extend(step.step.changes.iter().filter_map(|change| match &change.setting {
            Setting::Node(node) if change.from != Value::PAUSED && change.to != Value::PAUSED => {
                Some(node.as_str())
            }
            Setting::InstanceSetupOnNode { node, .. } => Some(node.as_str()),
            other => other.serviced_node(),
        }));
    }
    conditions
}

/// Returns the final checks: interrupted resources are online, SSIS has loaded its configuration, new
/// nodes have their services, and replicas are healthy.
pub(super) fn postconditions(plan: &Plan, origin: &PlanInputsV1) -> Vec<ScriptCondition> {
    let mut settings: Vec<Setting> = plan
        .workloads
        .reported_outage_times(&plan.initial_cluster, &plan.final_cluster)
        .into_keys()
        .map(Setting::State)
        .filter(|state| plan.final_cluster.read(state) == Value::ONLINE)
        .collect();
    let mut ssis_checks = Vec::new();
    for change in setting_changes(plan) {
        match &change.setting {
            Setting::Node(node) if change.from == Value::None => settings.extend(
                plan.final_cluster
                    .settings_of(Kind::Node, node)
                    .into_iter()
                    .filter(|one| matches!(one, Setting::StartType { .. })),
            ),
            Setting::State(name)
                if change.to == Value::ONLINE && procedure::is_ssis(&plan.final_cluster, name) =>
            {
                ssis_checks.push(ScriptCondition::new(
                    format!("Warnings of {name} about its configuration file"),
                    Value::None.to_string(),
                    PowerShellCall::new("Read-SsisWarning").with_text("Name", name),
                    None,
                ));
            }
            _ => {}
        }
    }
    let at_end = |setting: Setting| {
        let value = plan.final_cluster.read(&setting);
        script_condition(&StepCondition::SettingHasValue(setting, value), plan, origin)
    };
    settings
        .into_iter()
        .map(at_end)
        .chain(ssis_checks)
        .chain(sql::health_conditions(plan, &plan.final_cluster))
        .collect()
}
