//! Renders the detailed sections of `plan`.

use crate::answer::FinishedAnswer;

use std::io::{self, Write};

use callboard_plan::model::{PlanDocument, PlanReason, ScriptChange, ScriptStep};
use callboard_text::printable;

pub(crate) const SECTION_NAMES: &[&str] = &["steps", "failures", "order", "gate", "limits"];

/// A supplement to the detailed answer leaves out the reasons, warnings, tasks and unknown facts, which that has.
pub(crate) fn print_section(
    plan: &PlanDocument,
    answer: &FinishedAnswer,
    is_supplement: bool,
    name: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    let by_step = |lines: fn(&ScriptStep) -> Vec<String>| -> Vec<String> {
        plan.steps
            .iter()
            .flat_map(|step| {
                [format!("{}. {} ({}, {} s)", step.id, step.title, step.describe_execution(), step.seconds)]
                    .into_iter()
                    .chain(lines(step).into_iter().map(|line| format!("   {line}")))
            })
            .collect()
    };
    let lines = match name {
        "steps" => by_step(describe_step_changes),
        "failures" => by_step(describe_step_failures),
        "order" => plan
            .other_orders
            .iter()
            .cloned()
            .chain(plan.phases.iter().map(|phase| format!("{}: {}.", phase.name, phase.state)))
            .collect(),
        "gate" => describe_gate(plan, is_supplement),
        _ => answer
            .assumed
            .iter()
            .map(|one| format!("Assumed: {one}"))
            .chain(answer.unknown.iter().filter(|_| !is_supplement).map(|one| format!("Unknown: {one}")))
            .collect(),
    };
    if !lines.is_empty() {
        writeln!(out, "{name}")?;
    }
    lines.iter().try_for_each(|line| writeln!(out, "  {}", printable(line)))
}

fn describe_gate(plan: &PlanDocument, is_supplement: bool) -> Vec<String> {
    let mut lines = Vec::new();
    if !is_supplement {
        lines.extend(plan.gate.reasons().map(PlanReason::text));
        lines.extend(plan.warnings.iter().map(|one| format!("Warning: {}", one.to_line())));
    }
    lines.extend(plan.older_errors.iter().map(|one| format!("Existing error {}", one.to_line())));
    // The answer about a blocked plan has no tasks.
    if !is_supplement || !plan.gate.open {
        lines.extend(plan.preparations.iter().chain(&plan.follow_ups).cloned());
    }
    lines
}

fn describe_step_changes(step: &ScriptStep) -> Vec<String> {
    let tasks = step.changes.iter().filter_map(|change| change.by_hand.as_ref()?.task.clone());
    step.waits_before()
        .into_iter()
        .chain(step.changes.iter().map(ScriptChange::to_line))
        .chain(tasks)
        .chain(step.waits_after())
        .chain([format!(
            "Interrupts{} {}. Rollback: {}.",
            if step.simulated { "" } else { ":" },
            step.interruption,
            step.undo
        )])
        .collect()
}

fn describe_step_failures(step: &ScriptStep) -> Vec<String> {
    [format!("Usual cause of a failure: {}", step.risk)]
        .into_iter()
        .chain(step.failures.iter().cloned())
        .chain(step.no_way_back.iter().map(|reason| format!("There is no rollback: {reason}.")))
        .chain([format!("If you stop here: {}", step.now)])
        .chain(step.checks.iter().map(|check| format!("  {check}")))
        .collect()
}
