//! The answer of `run`: whether the scenarios meet their expectations, and what happens in them.

use callboard_sim::judge::Judgement;
use callboard_sim::world::World;
use callboard_validator::finding::Finding;
use callboard_validator::finding::{Report, Severity};

use super::phrases::wording::{simulation_disclaimer, spell_out_states};
use super::simulation::AssessedRun;
use super::{Answer, Headline, Priority, Statement, Weight};
use crate::analysis::outcome::{Outcome, ScenarioImpact, SimulatedScenario, SimulationResult};
use crate::json::answer::TableV1;
use crate::json::parts::{LabelV1, ToneV1};
use crate::text::count_with_noun;
use crate::text::phrases::{singular_or_plural, truncate_chars};

const MAX_FAILED_EXPECTATIONS: usize = 5;
const MAX_LISTED_SCENARIOS: usize = 18;

/// Builds the answer of `callboard run` for a single scenario.
pub(crate) fn scenario_answer(outcome: &Outcome, impact: Option<&ScenarioImpact>) -> Answer {
    let mut answer = match (&outcome.course, impact) {
        (SimulationResult::Played(simulated), Some(impact)) => {
            describe_run(&outcome.path, simulated, impact, &outcome.report.findings)
        }
        (SimulationResult::Refused(_), _) | (_, None) => {
            let mut answer = Answer::default();
            answer.add(Statement::new(LabelV1::Result, "not simulated: Windows would reject this cluster"));
            answer
        }
    };
    let (total, failures) = (outcome.judgements().len(), failed_expectations(outcome));
    let count = match failures.len() {
        0 if total == 0 => "the file expects nothing".to_owned(),
        0 => format!("{total} of {} met", count_with_noun(total, "expectation")),
        failed => format!("{failed} of {} not met", count_with_noun(total, "expectation")),
    };
    let (verdict, title) = (outcome.verdict().to_uppercase(), truncate_chars(outcome.title(), 160));
    let tone = if outcome.passed() { ToneV1::Good } else { ToneV1::Bad };
    answer.head(Headline::new(tone, verdict).quoting(format!("{title}: {count}")));
    let unmet = |text| vec![Statement::verbatim(LabelV1::Problem, text).weighing(Weight::First)];
    answer.add_first(MAX_FAILED_EXPECTATIONS, failures.iter().map(unmet).collect());
    let errors = outcome
        .report
        .findings
        .iter()
        .filter(|finding| finding.severity == Severity::Error && outcome.expects(finding.code));
    answer.state(
        LabelV1::Note,
        errors.take(2).map(|error| format!("expected error {}: {}", error.code, error.message)),
    );
    let lesson = outcome.lesson().map(|lesson| lesson.split_whitespace().collect::<Vec<_>>().join(" "));
    answer.state(LabelV1::Note, lesson.map(|lesson| format!("lesson: {lesson}")));
    if !failures.is_empty() {
        let advice =
            "the file and the simulation disagree: correct the expectation, or the cluster's settings";
        answer.add(Statement::to_do(advice).claiming_next(Priority::Objection));
    }
    answer
}

fn describe_run(
    path: &str,
    simulated: &SimulatedScenario,
    impact: &ScenarioImpact,
    findings: &[Finding],
) -> Answer {
    let (scenario, run) = (&simulated.rehearsal.scenario, &simulated.run);
    let steps = scenario.script.iter().map(|step| (step.at, &step.action)).collect();
    let mut answer = AssessedRun {
        path,
        scenario,
        injected_actions: steps,
        initial_state: &World::new(scenario),
        run,
        assessment: &impact.assessment,
        ways_out: &impact.ways_out,
        findings,
    }
    .build_answer();
    // A scenario is judged by its expectations, and has its timeline in a section.
    (answer.verdict, answer.reasons) = (None, Vec::new());
    if answer.table.columns.is_empty() {
        answer.table = TableV1::default();
    }
    answer
}

/// Describes each failed expectation, with its file and line.
fn failed_expectations(outcome: &Outcome) -> Vec<String> {
    let failure = |(number, judgement): (usize, &Judgement)| {
        let line = outcome.line_of_expectation(number).map_or(String::new(), |line| format!(":{line}"));
        let expected = match judgement.key_and_expectation() {
            Some(("final", state)) => format!("that {state} at the end"),
            Some(("by", state)) => format!("that {state}"),
            Some(("never", state)) => format!("that at no time {state}"),
            Some(("validate", "no error that is not expected")) => {
                "that `validate` finds no errors beyond those it lists".to_owned()
            }
            _ => format!("`{}`", judgement.text),
        };
        spell_out_states(&format!(
            "{}{line} expects {expected}; found: {}",
            outcome.path,
            judgement.observed_state()
        ))
    };
    outcome.judgements().iter().enumerate().filter(|(_, judgement)| !judgement.held).map(failure).collect()
}

pub(crate) fn scenario_suite_answer(outcomes: &[Outcome], unreadable: &[(String, Report)]) -> Answer {
    let (passed, failed): (Vec<&Outcome>, Vec<&Outcome>) = outcomes.iter().partition(|one| one.passed());
    let total = outcomes.len() + unreadable.len();
    let verdict = if passed.len() == total { "PASS" } else { "FAIL" };
    let errors =
        if unreadable.is_empty() { String::new() } else { format!(", {} not simulated", unreadable.len()) };
    let counts = format!(
        "{}: {} passed, {} failed{errors}",
        count_with_noun(total, "scenario"),
        passed.len(),
        failed.len()
    );
    let mut answer = Answer::default();
    let tone = if passed.len() == total { ToneV1::Good } else { ToneV1::Bad };
    answer.head(Headline::new(tone, verdict).quoting(counts));
    let broken =
        unreadable.iter().map(|(path, _)| ("error", format!("{path} has errors and can't be simulated")));
    let wrong = failed.iter().map(|one| {
        (
            one.verdict(),
            failed_expectations(one)
                .into_iter()
                .next()
                .unwrap_or_else(|| format!("{}: the cluster keeps changing state", one.path)),
        )
    });
    let fine =
        passed.iter().filter(|_| total <= MAX_LISTED_SCENARIOS).map(|one| ("pass", one.title().to_owned()));
    answer.table = TableV1::of(
        &["RESULT", "SCENARIO"],
        broken.chain(wrong).chain(fine).map(|(result, text)| vec![result.to_owned(), text]).collect(),
        MAX_LISTED_SCENARIOS,
    );
    if !failed.is_empty() {
        let which = singular_or_plural(failed.len(), "the failed scenario", "a failed scenario");
        answer.add(Statement::to_do(format!("run {which} alone to see what happens")));
    }
    answer.basis = simulation_disclaimer(&count_with_noun(total, "file"));
    answer
}
