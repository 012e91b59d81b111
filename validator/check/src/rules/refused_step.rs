//! EXP003: the cluster should carry out each step of a scenario.

use std::collections::BTreeSet;

use callboard_sim::model::expectation::ImpactCheck;
use callboard_sim::model::object::Object;
use callboard_sim::record::RecordKind;
use callboard_sim::record_text::{object_name, sentence};
use callboard_sim::world::MoveCause;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule, ScenarioWithRun};

pub(super) static RULE: Rule = rule! {
    code: "EXP003",
    name: "refused-step",
    severity: Severity::Warning,
    subject: Other,
    summary: "the cluster should carry out each step of a scenario",
    grade: Grade::Documented,
    sources: &["format"],
    page: include_str!("refused_step.md"),
    harm: HarmDemonstration::None("the problem is in the test, not in the cluster"),
    checks: &[Check::Rehearsal(check_steps)],
    effect: None,
};

fn check_steps(rehearsed: &ScenarioWithRun<'_>, findings: &mut Findings<'_>) {
    let ScenarioWithRun { scenario, script, run, .. } = rehearsed;
    // A refusal makes the verdict a no, so that expectation notices it either way.
    if scenario.expect.impact.iter().any(|one| matches!(one.check, ImpactCheck::Verdict { .. })) {
        return;
    }
    // The roles that a step has moved, each with the number of steps until then.
    let mut moved = BTreeSet::new();
    for record in &run.trace {
        let started = &script.lines[..script.lines.partition_point(|line| line.at <= record.at)];
        let object = match record.what {
            RecordKind::Refused { object, .. } => object,
            RecordKind::DrainMoveFailed { group } | RecordKind::MoveNotCompleted { group, .. } => {
                Object::Group(group)
            }
            RecordKind::GroupMoved { group, cause: MoveCause::Operator, .. } => {
                moved.insert((group, started.len()));
                continue;
            }
            // The role fails on its target, although no later step has done anything to it.
            RecordKind::GroupMoved { group, cause: MoveCause::ResourceFailure, .. } => {
                if !moved.remove(&(group, started.len())) {
                    continue;
                }
                Object::Group(group)
            }
            _ => continue,
        };
        let is_expected = |id| scenario.expect.events.iter().any(|event| event.id == id);
        let Some(step) = started.last().filter(|_| !record.reason.sql_error().is_some_and(is_expected))
        else {
            continue;
        };
        let message = format!(
            "the step at {} is not carried out: {}",
            step.at.human_readable(),
            sentence(&scenario.estate, record)
        );
        findings
            .report(object_name(&scenario.estate, object), step.place, message)
            .help("correct the step; if you test this refusal on purpose, add `validate = [\"EXP003\"]`");
    }
}
