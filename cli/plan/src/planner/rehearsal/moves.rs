//! Assesses the steps that move roles, as `what-if` would.
//!
//! The plan's own simulation simulates only one outcome. This assessment also covers the other nodes that
//! Windows may pick, facts missing from the estate, and further failures in the meantime.

use callboard_diagnosis::findings::roles_with_unsimulated_problems;
use callboard_diagnosis::shortcuts;
use callboard_sim::model::scenario::{Action, ResumeFailback, StopKind};
use callboard_sim::verdict::trial::{Pace, Trial, can_placement_matter};
use callboard_sim::verdict::{Assessment, AssessmentOptions, Verdict};
use callboard_validator::asked::RequestedAction;
use callboard_validator::change::{ESTATE_FILE, LiveCluster, Setting, Software, Value};
use callboard_validator::what_if::{self, ValidatedWhatIf};
use callboard_validator::words::names::same_name;

use super::checks::Checker;
use crate::planner::order::Blocked;
use crate::planner::step::{Lifecycle, PlanStep, planned_failover};

/// The risk assessment for consecutive plan steps that move roles, or for the period in which one node is
/// drained.
pub struct RoleMoveAssessment {
    /// The number of the first plan step that the assessment covers.
    pub(crate) first_step: usize,
    /// The cluster before that step. The ids in the assessment are those of its estate.
    pub cluster: LiveCluster,
    pub assessment: Assessment,
}

/// Splits steps into the periods that are assessed together, each with the number of its first step.
pub(super) fn periods(steps: &[PlanStep]) -> impl Iterator<Item = (usize, &[PlanStep])> {
    let numbered = |next: &mut usize, steps: &[_]| std::mem::replace(next, *next + steps.len());
    steps.chunk_by(are_assessed_together).scan(1, move |next, steps| Some((numbered(next, steps), steps)))
}

fn are_assessed_together(one: &PlanStep, next: &PlanStep) -> bool {
    match (&one.last_change().setting, &next.last_change().setting) {
        (Setting::Owner(_), Setting::Owner(_)) => {
            one.last_change().lifecycle == Lifecycle::Kept && next.last_change().lifecycle == Lifecycle::Kept
        }
        (Setting::Node(node), other) | (other, Setting::Node(node)) => {
            restarted_node(other).is_some_and(|other| same_name(node, other))
        }
        _ => false,
    }
}

fn restarted_node(setting: &Setting) -> Option<&str> {
    match setting {
        Setting::Update(node) | Setting::Release(Software::Windows { node }) => Some(node),
        _ => None,
    }
}

/// Converts a step to a simulator action; `None` if the step cannot move a role.
fn step_to_move_action(cluster: &LiveCluster, step: &PlanStep) -> Option<Action> {
    let change = step.last_change();
    match to_move_action(cluster, &change.setting, &change.to)? {
        Action::Move { .. } if change.lifecycle != Lifecycle::Kept => None,
        Action::Resume { .. } if change.from != Value::PAUSED => None,
        action => Some(action),
    }
}

fn to_move_action(cluster: &LiveCluster, setting: &Setting, to: &Value) -> Option<Action> {
    if let Some(failover) = planned_failover(cluster, setting, to) {
        return Some(failover);
    }
    Some(match setting {
        Setting::Owner(role) => {
            Action::Move { group: cluster.role(role).ok()?, to: Some(cluster.node(&to.to_string()).ok()?) }
        }
        Setting::Node(node) => match (cluster.node(node).ok()?, to) {
            (node, to) if *to == Value::PAUSED => Action::Drain { node, to: None, force: false },
            (node, to) if *to == Value::DOWN => Action::NodeStop { node, how: StopKind::ClusterService },
            (node, to) if *to == Value::UP => Action::Resume { node, failback: Some(ResumeFailback::No) },
            _ => return None,
        },
        other => Action::NodeReboot(cluster.node(restarted_node(other)?).ok()?),
    })
}

pub(super) fn assess(
    step: usize,
    steps: &[PlanStep],
    checker: &mut Checker<'_>,
) -> Option<RoleMoveAssessment> {
    let before = steps[0].cluster_before();
    let actions: Vec<Action> =
        steps.iter().map(|step| step_to_move_action(before, step)).collect::<Option<_>>()?;
    let (mut estate, suspects) = checker.before(&steps[0])?;
    // No file states to which node an earlier step has given an address in the cloud network.
    for (role, node) in before.routed_roles() {
        estate.route_role_to(role, node);
    }

    let mut trial = Trial::new(estate);
    trial.set_up(&actions, Pace::WhenSettled);
    // A move can only worsen the loss of a node, which `end_state` already tests.
    let skips_risks = matches!(actions[0], Action::Move { .. } | Action::Failover { .. });
    let options =
        AssessmentOptions { roles_with_doubtful_failover: &suspects, skips_further_failures: skips_risks };
    let (_, assessment) = trial.assess(options);
    Some(RoleMoveAssessment { first_step: step, cluster: before.clone(), assessment })
}

/// Assesses the step that follows `steps` and was refused, if it moves roles.
pub(super) fn assess_refused(
    start: &LiveCluster,
    steps: &[PlanStep],
    blocked: &Blocked,
) -> Option<RoleMoveAssessment> {
    let before = steps.last().map_or(start, PlanStep::cluster_after);
    let (setting, to) = blocked.write.as_deref()?;
    let action = to_move_action(before, setting, to).filter(|one| !matches!(one, Action::Resume { .. }))?;
    let mut trial = Trial::new(*before.snapshot().report().estate?);
    trial.set_up([&action], Pace::WhenSettled);
    let (_, assessment) =
        trial.assess(AssessmentOptions { skips_further_failures: true, ..AssessmentOptions::default() });
    Some(RoleMoveAssessment { first_step: steps.len() + 1, cluster: before.clone(), assessment })
}

/// Assesses the patching of all nodes in one run, as `what-if patch` does, and returns that if it ends worse
/// than every period. A period begins where the typical outcome of the one before has ended, so it does not
/// see what two unlucky choices do together.
pub(super) fn assess_patch_night(
    start: &LiveCluster,
    periods: &[RoleMoveAssessment],
) -> Option<RoleMoveAssessment> {
    let worst = worst_verdict(periods);
    let estate = start.estate();
    // Among equal nodes, a period that has a node to spare has one wherever the roles are.
    let are_nodes_equal =
        estate.unknown.is_empty() && estate.replicas.is_empty() && !can_placement_matter(estate);
    if worst == Verdict::Yes && are_nodes_equal {
        return None;
    }
    let patch = RequestedAction { words: vec!["patch".to_owned()], at: None };
    let ValidatedWhatIf { mut chain, report, .. } =
        what_if::read_and_validate(&start.description().files(), ESTATE_FILE, &[patch], None).ok()?;
    shortcuts::pass_to(&mut chain.scenario);
    if start.description().ignores_stopped_primaries() {
        chain.scenario.estate.ignore_stopped_primaries();
    }
    let suspects = roles_with_unsimulated_problems(&chain.scenario.estate, &report.findings);
    let options = AssessmentOptions {
        roles_with_doubtful_failover: &suspects,
        skips_further_failures: worst >= Verdict::YesUnlessAnotherFailure,
    };
    let (_, assessment) = Assessment::simulate(&mut chain, options).ok()?;
    (assessment.verdict > worst).then(|| RoleMoveAssessment {
        first_step: 1,
        cluster: start.clone(),
        assessment,
    })
}

/// Returns the worst verdict of some assessments.
fn worst_verdict(moves: &[RoleMoveAssessment]) -> Verdict {
    moves.iter().map(|one| one.assessment.verdict).max().unwrap_or(Verdict::Yes)
}
