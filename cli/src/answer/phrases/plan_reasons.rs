//! The reasons of a plan as statements, for `plan`, `apply` and `what-if patch`.

use std::collections::BTreeSet;

use callboard_plan::model::{PlanDocument, PlanReason, ReasonParts};
use callboard_plan::planner::scenarios::{ScenarioResult, ScenarioRun};
use callboard_sim::impact::cause::CauseId;
use callboard_text::count_with_noun;
use callboard_text::line::{GROUP, Line};
use callboard_text::phrases::{quote_argument, rough_duration, singular_or_plural};

use crate::answer::{Halves, Statement, Subject};
use crate::json::parts::{CommandV1, LabelV1};

/// States a reason against a plan. A cause gets a line of its own, unless the answer has `listed` it as a problem.
pub(crate) fn state_blocker(reason: &PlanReason, listed: &BTreeSet<CauseId>) -> Vec<Statement> {
    let statement = match &reason.parts {
        ReasonParts::Clauses { clauses, .. } if let [problem, causes @ ..] = &clauses[..] => {
            let causes = causes.iter().map(|cause| Statement::new(LabelV1::Cause, cause));
            return [Statement::new(LabelV1::Problem, problem)].into_iter().chain(causes).collect();
        }
        ReasonParts::Unready { effect, causes }
            if !causes.is_empty() && causes.iter().all(|one| listed.contains(one)) =>
        {
            Statement::verbatim(LabelV1::Problem, reason.text()).briefly(effect.to_string())
        }
        ReasonParts::Gaps { effect, server, why, causes } => {
            let subject = Subject::Gaps(server.clone());
            let halves = Halves {
                effect: effect.to_string(),
                reason: why.clone(),
                subject,
                causes: causes.iter().cloned().collect(),
            };
            state_reason(LabelV1::Problem, reason).with_halves(Some(halves))
        }
        _ => state_reason(LabelV1::Problem, reason),
    };
    vec![statement]
}

/// States a reason in the words of the plan file, with its command as data.
pub(crate) fn state_reason(label: LabelV1, reason: &PlanReason) -> Statement {
    match &reason.parts {
        ReasonParts::Instruction { lead, command, is_callboard } => {
            let command = CommandV1 { text: command.clone(), is_callboard: *is_callboard };
            Statement::verbatim(label, lead).with_commands([command])
        }
        // The title, the expectation and its cause are too long for one line.
        ReasonParts::Clauses { clauses, .. } if reason.is_about_scenario() && clauses.len() > 1 => {
            Statement::new(label, &clauses[0]).with_remarks(clauses[1..].iter().cloned())
        }
        _ => Statement::verbatim(label, reason.text()),
    }
}

/// Returns the command that writes the script of the plan in `file`, beside it or into `folder`.
pub(crate) fn script_command(file: &str, folder: Option<&str>) -> CommandV1 {
    let output = folder.map_or_default(|folder| format!(" -o {}", quote_argument(folder)));
    CommandV1::callboard(format!("apply {} --backend script{output}", quote_argument(file)))
}

/// Says who is offline during a plan, and for how long.
pub(crate) fn describe_outages(plan: &PlanDocument) -> Vec<String> {
    let outages = plan.interruptions.iter();
    plan.groups.fold(
        outages.map(|one| {
            Line::clause(&one.of, format!("{GROUP} is {}", one.describe_duration(rough_duration)))
        }),
    )
}

/// Counts the scenarios of a plan that pass, and repeats what they did not check.
pub(crate) fn summarize_scenarios(all: &[ScenarioRun]) -> Vec<Statement> {
    let Some(first) = all.first() else { return Vec::new() };
    let passed = Vec::from_iter(all.iter().filter(|one| one.result == ScenarioResult::Pass));
    let total = count_with_noun(all.len(), "scenario");
    let cured = passed.iter().filter(|one| one.today != ScenarioResult::Pass).count();
    let mut clause = if first.result == ScenarioResult::NotRun {
        format!("{total} not run, because the plan cannot be carried out")
    } else if passed.is_empty() {
        "no scenario passes after the change".to_owned()
    } else if all.len() == 1 && first.today == ScenarioResult::Fail {
        "your scenario fails today, and passes after the change".to_owned()
    } else {
        let pass = singular_or_plural(passed.len(), "passes", "pass");
        let today = match cured {
            0 => String::new(),
            _ => format!("; {cured} of them {} not today", singular_or_plural(cured, "does", "do")),
        };
        format!("{} of {total} {pass} after the change{today}", passed.len())
    };
    if let untested @ 1.. = all.iter().filter(|one| one.result == ScenarioResult::Untested).count() {
        clause += &format!("; {untested} {} nothing", singular_or_plural(untested, "expects", "expect"));
    }
    let not_checked = BTreeSet::from_iter(all.iter().flat_map(|one| &one.not_checked));
    let not_checked = not_checked.into_iter().map(|phrase| Statement::new(LabelV1::NotChecked, phrase));
    [Statement::new(LabelV1::Result, clause)].into_iter().chain(not_checked).collect()
}
