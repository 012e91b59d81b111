//! The steps of a plan in its answer: their table and their waits.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::time::Millis;
use callboard_validator::change::Setting;

use crate::answer::Answer;
use crate::json::answer::TableV1;
use crate::json::plan::{PlanV1, SimulatedPlanStepV1};
use crate::plan::document::describe_steps;
use crate::plan::planner::Plan;
use crate::plan::planner::health::HealthyState;
use crate::plan::planner::rehearsal::conditions::StepCondition;
use crate::plan::planner::step::PlanStep;
use crate::text::count_with_noun;
use crate::text::phrases::truncate_chars;

const MAX_LISTED_STEPS: usize = 50;

/// Adds the table that is shown, and the one in JSON, whose columns programs rely on.
pub(super) fn add_tables(answer: &mut Answer, plan: &Plan, document: &PlanV1) {
    let mut shown = Vec::new();
    let mut in_json = Vec::new();
    for step in &document.steps {
        let title = truncate_chars(&step.title, 70);
        let interrupts = describe_interruption(step);
        let undo = truncate_chars(&step.undo, 38);
        in_json.push(vec![
            format!("{} {title}", step.id),
            step.who.to_owned(),
            interrupts.clone(),
            undo.clone(),
        ]);
        let interrupts = if is_followed_by_redo(&plan.steps[step.id - 1].step) {
            interrupts + ", plus redo"
        } else {
            interrupts
        };
        shown.push(vec![step.id.to_string(), title, step.describe_execution(), interrupts, undo]);
    }
    answer.table = TableV1::of(&["STEP", "WHO", "INTERRUPTS", "UNDO"], in_json, MAX_LISTED_STEPS);
    answer.tables =
        Some(vec![TableV1::of(&["#", "STEP", "HOW", "INTERRUPTS", "ROLLBACK"], shown, MAX_LISTED_STEPS)]);
}

fn is_followed_by_redo(step: &PlanStep) -> bool {
    let change = step.last_change();
    let Setting::Owner(role) = &change.setting else { return false };
    let Some(group) = change.cluster_before.availability_group_in_role(role) else { return false };
    let target =
        change.cluster_before.node(&change.to.to_string()).ok().and_then(|node| group.replica_on_node(node));
    target.is_some_and(|replica| group.estate.replicas[replica].redo_time > Some(Millis::ZERO))
}

fn describe_interruption(step: &SimulatedPlanStepV1) -> String {
    match &step.interrupts[..] {
        _ if !step.simulated => "not simulated".to_owned(),
        [] => "-".to_owned(),
        [_] => truncate_chars(&step.interruption, 40),
        several => count_with_noun(several.len(), "resource"),
    }
}

/// Returns a clause for each secondary that some steps wait for. `--show steps` has every check in full.
pub(super) fn describe_waits(plan: &Plan) -> Vec<String> {
    // A wait after a step is one before the next.
    let mut delayed_steps: BTreeMap<(&str, &str), BTreeSet<usize>> = BTreeMap::new();
    for (id, step) in (1..).zip(&plan.steps) {
        let conditions = &step.conditions;
        for (delayed, conditions) in [(id, &conditions.preconditions), (id + 1, &conditions.postconditions)] {
            for awaited in conditions.iter().filter_map(awaited_secondary) {
                delayed_steps.entry(awaited).or_default().insert(delayed);
            }
        }
    }
    let mut waits = Vec::from_iter(delayed_steps);
    waits.sort_by_key(|(_, steps)| steps.first().copied());
    let describe = |((server, state), mut steps): ((&str, &str), BTreeSet<usize>)| {
        let at_end = steps.remove(&(plan.steps.len() + 1)).then(|| "at the end".to_owned());
        let before =
            (!steps.is_empty()).then(|| format!("before {}", describe_steps(&Vec::from_iter(steps))));
        let times = Vec::from_iter(before.into_iter().chain(at_end)).join(", and ");
        format!("{times}, wait until {server} is {state}")
    };
    waits.into_iter().map(describe).collect()
}

/// Returns the server and the state that a condition waits for.
fn awaited_secondary(condition: &StepCondition) -> Option<(&str, &str)> {
    match condition {
        StepCondition::ReplicaHealthy(replica) if !matches!(replica.state, HealthyState::Primary) => {
            Some((&replica.name, replica.state.name()))
        }
        StepCondition::UnlistedReplicasHealthy { node, .. } => Some((node, "in sync, if it hosts a replica")),
        _ => None,
    }
}
