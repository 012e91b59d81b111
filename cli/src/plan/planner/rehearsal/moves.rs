//! Assesses the steps that move roles, as `what-if` would.
//!
//! The plan's own simulation simulates only one outcome. This assessment also covers the other nodes that
//! Windows may pick, facts missing from the estate, and further failures in the meantime.

use callboard_sim::chain::{BatchStartTime, ScriptStepBatch, StopCondition, WhatIfSequence};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::scenario::{Action, ResumeFailback, Scenario, ScriptStep, StopKind};
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::verdict::{Assessment, AssessmentOptions};
use callboard_validator::change::{LiveCluster, Setting, Value};
use callboard_validator::words::names::same_name;

use crate::analysis::findings::roles_with_unsimulated_problems;
use crate::plan::planner::step::{ObjectLifecycleEffect, PlanStep, planned_failover};

const SETTLE_TIMEOUT: Millis = Millis::hours(24);

/// The risk assessment for consecutive plan steps that move roles, or for the period in which one node is
/// drained.
pub(crate) struct RoleMoveAssessment {
    /// The number of the first plan step that the assessment covers.
    pub(crate) first_step: usize,
    /// The cluster model before the first plan step that this risk assessment covers. The node, role and
    /// resource ids in the assessment refer to this model.
    pub(crate) estate: Estate,
    pub(crate) assessment: Assessment,
}

pub(super) fn assess_moves(steps: &[PlanStep]) -> Vec<RoleMoveAssessment> {
    let (mut moves, mut number) = (Vec::new(), 1);
    for related_steps in steps.chunk_by(steps_share_move_assessment) {
        moves.extend(assess_steps(number, related_steps));
        number += related_steps.len();
    }
    moves
}

fn steps_share_move_assessment(one: &PlanStep, next: &PlanStep) -> bool {
    match (&one.last_change().setting, &next.last_change().setting) {
        (Setting::Owner(_), Setting::Owner(_)) => {
            one.last_change().effect_on_object == ObjectLifecycleEffect::Kept
                && next.last_change().effect_on_object == ObjectLifecycleEffect::Kept
        }
        (Setting::Node(node), Setting::Update(other)) | (Setting::Update(node), Setting::Node(other)) => {
            same_name(node, other)
        }
        _ => false,
    }
}

/// Converts a step to a simulator action; `None` if the step cannot move a role.
fn step_to_move_action(cluster: &LiveCluster, step: &PlanStep) -> Option<Action> {
    let change = step.last_change();
    if let Some(failover) = planned_failover(cluster, &change.setting, &change.to) {
        return Some(failover);
    }
    Some(match &change.setting {
        Setting::Owner(role) if change.effect_on_object == ObjectLifecycleEffect::Kept => Action::Move {
            group: cluster.role(role).ok()?,
            to: Some(cluster.node(&change.to.to_string()).ok()?),
        },
        Setting::Update(node) => Action::NodeReboot(cluster.node(node).ok()?),
        Setting::Node(node) => match (cluster.node(node).ok()?, &change.to) {
            (node, to) if *to == Value::PAUSED => Action::Drain { node, to: None, force: false },
            (node, to) if *to == Value::DOWN => Action::NodeStop { node, how: StopKind::ClusterService },
            (node, _) if change.from == Value::PAUSED && change.to == Value::UP => {
                Action::Resume { node, failback: Some(ResumeFailback::No) }
            }
            _ => return None,
        },
        _ => return None,
    })
}

fn assess_steps(step: usize, steps: &[PlanStep]) -> Option<RoleMoveAssessment> {
    let before = steps[0].cluster_before();
    let actions: Vec<Action> =
        steps.iter().map(|step| step_to_move_action(before, step)).collect::<Option<_>>()?;
    let report = before.snapshot().report();
    let estate = *report.estate?;
    // A move can only worsen the loss of a node, which the gate already tests at the end.
    let skips_risks = matches!(actions[0], Action::Move { .. } | Action::Failover { .. });
    let options = AssessmentOptions {
        roles_with_doubtful_failover: &roles_with_unsimulated_problems(&estate, &report.findings),
        skips_further_failures: skips_risks,
    };
    let mut chain = WhatIfSequence {
        turns: (0..=u16::MAX)
            .take(actions.len())
            .map(|line| ScriptStepBatch { start: BatchStartTime::Settled, lines: vec![line] })
            .collect(),
        scenario: Scenario {
            script: actions.into_iter().map(|action| ScriptStep { at: SimTime::START, action }).collect(),
            horizon: SimTime::START + SETTLE_TIMEOUT,
            ..Scenario::without_script(estate)
        },
        ends: StopCondition::AtRest,
    };
    let (_, assessment) = Assessment::simulate(&mut chain, options).ok()?;
    Some(RoleMoveAssessment { first_step: step, estate: chain.scenario.estate, assessment })
}
