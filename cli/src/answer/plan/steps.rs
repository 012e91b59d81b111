//! The steps of a plan in its answer: their table and their waits.

use std::collections::BTreeSet;

use callboard_plan::document::folds::ShownStep;
use callboard_plan::model::{PlanDocument, ScriptStep};
use callboard_plan::planner::Plan;
use callboard_plan::planner::health::HealthyState;
use callboard_plan::planner::rehearsal::conditions::StepCondition;
use callboard_plan::planner::step::PlanStep;
use callboard_sim::model::time::Millis;
use callboard_text::count_with_noun;
use callboard_text::like_groups::MIN_FOLDED_GROUPS;
use callboard_text::phrases::truncate_chars;
use callboard_validator::change::{Repair, Setting};

use crate::answer::{Answer, Table};

const MAX_LISTED_STEPS: usize = 50;

/// Adds the table that is shown, and the one in JSON, whose columns programs rely on.
pub(super) fn add_tables(answer: &mut Answer, plan: &Plan, document: &PlanDocument) {
    let to_json = |step: &ScriptStep| {
        vec![
            format!("{} {}", step.id, truncate_chars(&step.title, 70)),
            step.who.to_owned(),
            describe_interruption(step),
            truncate_chars(&step.undo, 38),
        ]
    };
    let in_json = document.steps.iter().map(to_json).collect();
    let mut shown = Vec::new();
    let mut awaited = BTreeSet::new();
    let steps = document.shown_steps();
    let runs = steps.chunk_by(|one, next| {
        resumed_server(*one, plan).is_some_and(|server| resumed_server(*next, plan) == Some(server))
    });
    for alike in runs.flat_map(|run| run.chunks(if run.len() < MIN_FOLDED_GROUPS { 1 } else { run.len() })) {
        let conditions =
            || alike.iter().flat_map(|step| step.steps).map(|one| &plan.steps[one.id - 1].conditions);
        // What an earlier wait has brought about is only checked again.
        let before = &awaited_secondaries(conditions().flat_map(|one| &one.preconditions)) - &awaited;
        let after = awaited_secondaries(conditions().flat_map(|one| &one.postconditions));
        shown.extend(wait_row(&before).into_iter().chain([joint_row(alike, plan)]).chain(wait_row(&after)));
        awaited.extend(before.into_iter().chain(after));
    }
    answer.step_titles = document.steps.iter().map(|step| step.title.clone()).collect();
    answer.table = Table::of(&["STEP", "WHO", "INTERRUPTS", "UNDO"], in_json, MAX_LISTED_STEPS);
    let shown = Table::of(&["#", "STEP", "HOW", "INTERRUPTS", "ROLLBACK"], shown, MAX_LISTED_STEPS);
    // Nobody may run the steps of a blocked plan, so they are left to `-v`.
    answer.tables = Some(Vec::from_iter(document.gate.open.then_some(shown)));
}

/// Returns the instance on which a step resumes the databases of a group, and interrupts nothing.
fn resumed_server<'a>(step: ShownStep<'_>, plan: &'a Plan) -> Option<&'a str> {
    let step = step.first();
    let Setting::Repair(repair) = &plan.steps[step.id - 1].step.last_change().setting else { return None };
    let is_plain = step.interrupts.is_empty() && step.no_way_back.is_none();
    (is_plain && matches!(**repair, Repair::ResumeDatabases { .. })).then(|| repair.place())
}

/// Steps that resume many groups share a row. The checklist keeps each, because it has databases of its own.
fn joint_row(alike: &[ShownStep<'_>], plan: &Plan) -> Vec<String> {
    let mut row = step_row(alike[0], plan);
    if let [first, .., last] = alike
        && let Some(server) = resumed_server(*first, plan)
    {
        row[0] = format!("{}-{}", first.number(), last.number());
        row[1] = format!("Resume data movement of {} groups on {server}", alike.len());
    }
    row
}

fn step_row(step: ShownStep<'_>, plan: &Plan) -> Vec<String> {
    let first = step.first();
    let is_each = step.fold.is_some() && !first.interrupts.is_empty();
    let mut interrupts = if is_each { step.interruption() } else { describe_interruption(first) };
    if step.steps.iter().any(|one| is_followed_by_redo(&plan.steps[one.id - 1].step)) {
        interrupts += ", plus redo";
    }
    // HOW already says that the step is manual.
    let undo = if step.fold.is_some() || first.is_manual() { step.undo_summary() } else { &first.undo };
    vec![
        step.number(),
        truncate_chars(step.title(), 70),
        step.execution(),
        interrupts,
        truncate_chars(undo, 38),
    ]
}

fn is_followed_by_redo(step: &PlanStep) -> bool {
    let change = step.last_change();
    let Setting::Owner(role) = &change.setting else { return false };
    let Some(group) = change.cluster_before.availability_group_in_role(role) else { return false };
    let target =
        change.cluster_before.node(&change.to.to_string()).ok().and_then(|node| group.replica_on_node(node));
    target.is_some_and(|replica| group.estate.replicas[replica].redo_time > Some(Millis::ZERO))
}

fn describe_interruption(step: &ScriptStep) -> String {
    match &step.interrupts[..] {
        _ if !step.simulated => "not simulated".to_owned(),
        [] => "-".to_owned(),
        [_] => truncate_chars(&step.interruption, 40),
        several => count_with_noun(several.len(), "service"),
    }
}

fn awaited_secondaries<'a>(
    conditions: impl Iterator<Item = &'a StepCondition>,
) -> BTreeSet<(&'a str, &'a str)> {
    conditions.filter_map(awaited_secondary).collect()
}

/// Returns the row for a wait between two steps. `--show steps` has every check in full.
fn wait_row(awaited: &BTreeSet<(&str, &str)>) -> Option<Vec<String>> {
    let (server, state) = awaited.first()?;
    let others =
        String::from_iter(awaited.iter().skip(1).flat_map(|(server, state)| [", ", server, " ", state]));
    let mut row = vec![String::new(); 5];
    row[1] = truncate_chars(&format!("wait until {server} is {state}{others}"), 70);
    Some(row)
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
