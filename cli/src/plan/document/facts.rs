//! The conditions that the script checks: before the plan, around each step, and at the end.

use std::collections::BTreeMap;

use callboard_validator::change::{Kind, Setting, Value};

use super::{changes, join_all, procedure};
use crate::json::plan::{Argument, Call, FactV1, OriginV1};
use crate::plan::commands;
use crate::plan::planner::Plan;
use crate::plan::planner::conditions::{Condition, roles_on};

pub(super) fn of(condition: &Condition, plan: &Plan, origin: &OriginV1) -> FactV1 {
    let (what, is, read) = match condition {
        Condition::Is(setting, value) => {
            (setting.to_string(), value.to_string(), commands::command_to_read(setting, plan, origin))
        }
        Condition::OnlyRoles { node, roles } => {
            let (read, roles) = (Call::of("Read-NodeRole").text("Node", node), Vec::from_iter(roles.clone()));
            if roles.is_empty() {
                (format!("Roles on {node}"), Value::None.to_string(), read)
            } else {
                let what = format!("Roles on {node} other than {}", join_all(&roles));
                (what, Value::None.to_string(), read.with("Except", Argument::list(roles)))
            }
        }
        Condition::DriveLetters { disk, letters } => (
            format!("Drive letter of {disk}"),
            letters.to_string(),
            Call::of("Read-DriveLetter").text("Name", disk),
        ),
        Condition::NoPendingRestart(node) => (
            format!("Pending restart of {node}"),
            Value::None.to_string(),
            Call::of("Read-PendingRestart").text("Node", node),
        ),
    };
    FactV1 { what, is, read, only_at_start: false }
}

/// Returns the preconditions of the whole plan: the states of the nodes, the witness and the affected roles
/// are as rehearsed.
pub(super) fn preconditions(plan: &Plan, origin: &OriginV1) -> Vec<FactV1> {
    let estate = plan.start.estate();
    let touched: Vec<_> = changes(plan).filter_map(|change| plan.start.role(change.role()?).ok()).collect();
    let counts = |id| {
        estate.cluster.witness.is_some_and(|witness| witness.resource == id)
            || touched.contains(&estate.resources[id].group) && !estate.is_alternative(id)
    };
    let states = estate
        .resources
        .pairs()
        .filter(|(id, _)| counts(*id))
        .map(|(_, one)| Setting::State(one.name.clone()))
        .filter(|state| plan.start.read(state) == Value::ONLINE);
    let stays = |setting: &Setting| {
        plan.start.read(setting) == plan.end.read(setting)
            && plan.settings.iter().all(|planned| planned.identity() != setting.identity())
    };
    let nodes = plan.start.description().names(Kind::Node).into_iter().map(Setting::Node);
    let unchanged = nodes.chain(states).filter(stays).map(|setting| {
        let fact = of(&Condition::Is(setting.clone(), plan.end.read(&setting)), plan, origin);
        FactV1 { only_at_start: origin.desired.is_some(), ..fact }
    });
    let roles = roles_at_start(plan).map(|one| FactV1 { only_at_start: true, ..of(&one, plan, origin) });
    unchanged.chain(roles).collect()
}

/// Returns later steps' conditions on role placement, to check them before the first change instead of
/// failing halfway.
fn roles_at_start(plan: &Plan) -> impl Iterator<Item = Condition> {
    let (mut first, mut of_first_step) = (BTreeMap::new(), Vec::new());
    for (at, step) in plan.steps.iter().enumerate() {
        for condition in &step.conditions.before {
            if let Condition::OnlyRoles { node, roles } = condition {
                first.entry(node).or_insert(roles);
                of_first_step.extend((at == 0).then_some(node));
            }
        }
    }
    first.into_iter().filter(move |(node, _)| !of_first_step.contains(node)).map(|(node, roles)| {
        Condition::OnlyRoles { node: node.clone(), roles: roles | &roles_on(&plan.start, node) }
    })
}

/// Returns the final checks: interrupted resources are online, SSIS has loaded its configuration, and new
/// nodes have their services.
pub(super) fn postconditions(plan: &Plan, origin: &OriginV1) -> Vec<FactV1> {
    let mut settings: Vec<Setting> = plan
        .workloads
        .interruptions(&plan.start, &plan.end)
        .into_keys()
        .map(Setting::State)
        .filter(|state| plan.end.read(state) == Value::ONLINE)
        .collect();
    let mut of_ssis = Vec::new();
    for change in changes(plan) {
        match &change.setting {
            Setting::Node(node) if change.from == Value::None => settings.extend(
                plan.end
                    .settings_of(Kind::Node, node)
                    .into_iter()
                    .filter(|one| matches!(one, Setting::StartType { .. })),
            ),
            Setting::State(name) if change.to == Value::ONLINE && procedure::is_ssis(&plan.end, name) => {
                of_ssis.push(FactV1 {
                    what: format!("Warnings of {name} about its configuration file"),
                    is: Value::None.to_string(),
                    read: Call::of("Read-SsisWarning").text("Name", name),
                    only_at_start: false,
                });
            }
            _ => {}
        }
    }
    let at_end = |setting: Setting| {
        let value = plan.end.read(&setting);
        of(&Condition::Is(setting, value), plan, origin)
    };
    settings.into_iter().map(at_end).chain(of_ssis).collect()
}
