//! The answer of `run`: whether the scenarios meet their expectations, and what happens in them.

pub(crate) mod causes;

use std::collections::BTreeSet;

use callboard_sim::judge::Judgement;
use callboard_validator::finding::{Report, Severity};

use self::causes::{Failure, describe_failures, describe_finding, describe_load_error, first_failure};
use super::phrases::wording::simulation_disclaimer;
use super::simulation::AssessedRun;
use super::{Answer, Headline, Priority, Statement, Weight};
use crate::analysis::outcome::{Outcome, Relocation, ScenarioImpact};
use crate::analysis::recovery::WaysOut;
use crate::json::answer::TableV1;
use crate::json::parts::{LabelV1, ToneV1};
use crate::text::count_with_noun;
use crate::text::phrases::{singular_or_plural, truncate_chars};

const MAX_FAILED_EXPECTATIONS: usize = 5;
const MAX_WARNINGS: usize = 3;
const MAX_LISTED_SCENARIOS: usize = 18;

/// Builds the answer of `callboard run` for a single scenario.
pub(crate) fn scenario_answer(outcome: &Outcome, impact: Option<(&ScenarioImpact, WaysOut)>) -> Answer {
    let mut answer = match impact {
        Some((impact, ways_out)) => describe_run(outcome, impact, &ways_out),
        None => {
            let mut answer = Answer::default();
            answer.add(Statement::new(LabelV1::Result, "not simulated: Windows would reject this cluster"));
            answer
        }
    };
    let (total, failures) = (outcome.judgements().len(), describe_failures(outcome));
    let count = match failures.len() {
        0 if total == 0 => "the file expects nothing".to_owned(),
        0 => format!("{total} of {} met", count_with_noun(total, "expectation")),
        failed => format!("{failed} of {} not met", count_with_noun(total, "expectation")),
    };
    let (verdict, title) = (outcome.verdict().to_uppercase(), truncate_chars(outcome.title(), 160));
    let tone = match outcome.verdict() {
        "pass" if outcome.warnings().next().is_some() => ToneV1::Caution,
        "pass" => ToneV1::Good,
        "unknown" => ToneV1::Unknown,
        _ => ToneV1::Bad,
    };
    answer.head(Headline::new(tone, verdict).quoting(format!("{title}: {count}")));
    add_failures(&mut answer, &failures);
    add_warnings(&mut answer, std::slice::from_ref(outcome));
    answer.state(LabelV1::Note, outcome.context.relocation.as_ref().and_then(describe_relocation));
    let said = Vec::from_iter(answer.clauses(LabelV1::NotChecked).cloned());
    answer.state(
        LabelV1::NotChecked,
        outcome.context.not_checked.iter().filter(|phrase| !said.contains(phrase)).cloned(),
    );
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
    let advice = advise(outcome).filter(|_| outcome.verdict() == "fail");
    answer.add_all(advice.map(|advice| Statement::to_do(advice).claiming_next(Priority::Objection)));
    answer
}

fn advise(outcome: &Outcome) -> Option<String> {
    if let Some(Relocation::Impossible { .. }) = outcome.context.relocation {
        return Some("let the role run on that node again, or update the step and `hit-roles`".to_owned());
    }
    if let Some(advice) = causes::advise_on_reached_target(outcome) {
        return Some(advice.to_owned());
    }
    let unmet = Vec::from_iter(outcome.judgements().into_iter().filter(|one| !one.held));
    let finding_of =
        |one: &Judgement| outcome.report.findings.iter().find(|finding| one.detail.starts_with(finding.code));
    let Some(findings) = unmet.iter().map(finding_of).collect::<Option<Vec<_>>>() else {
        return Some(
            "the file and the simulation disagree: correct the expectation, or the cluster's settings"
                .to_owned(),
        );
    };
    // A warning about the test has advice of its own.
    let codes =
        BTreeSet::from_iter(findings.iter().filter(|one| !one.is_about_scenario()).map(|one| one.code));
    let codes = Some(Vec::from_iter(codes)).filter(|codes| !codes.is_empty())?;
    Some(format!("correct what `validate` finds, or accept it with `tolerate = {codes:?}` under `[expect]`"))
}

/// Adds the unmet expectations, with the causes that the account of the run does not have.
fn add_failures(answer: &mut Answer, failures: &[Failure]) {
    let labels = [LabelV1::Problem, LabelV1::Cause, LabelV1::Outage, LabelV1::Data];
    let is_explained = answer.has_label(LabelV1::Problem);
    let mut said = BTreeSet::from_iter(labels.iter().flat_map(|label| answer.clauses(*label)).cloned());
    let state = |Failure { text, cause, is_undecided }: &Failure| {
        let cause =
            cause.iter().filter(|cause| !is_explained && !is_undecided && said.insert((*cause).clone()));
        let problem = Statement::verbatim(LabelV1::Problem, text).weighing(Weight::First);
        [problem].into_iter().chain(cause.map(|cause| Statement::new(LabelV1::Cause, cause))).collect()
    };
    answer.add_first(MAX_FAILED_EXPECTATIONS, failures.iter().map(state).collect());
}

fn add_warnings(answer: &mut Answer, outcomes: &[Outcome]) {
    let all = || outcomes.iter().flat_map(|one| one.warnings().map(|finding| (&one.report, finding)));
    let state =
        |(report, finding)| vec![Statement::verbatim(LabelV1::Warning, describe_finding(report, finding))];
    answer.add_first(MAX_WARNINGS, all().map(state).collect());
    let mut codes = BTreeSet::new();
    let helps = all().filter(|(_, one)| codes.insert(one.code)).filter_map(|(_, one)| one.help.as_ref());
    answer.add_all(
        helps.map(|help| Statement::verbatim(LabelV1::ToDo, help).claiming_next(Priority::Objection)),
    );
}

fn describe_relocation(relocation: &Relocation) -> Option<String> {
    match relocation {
        Relocation::Passed(placement) => Some(format!("it also passes with {placement} (`hit-roles`)")),
        Relocation::Failed(placement) => Some(format!(
            "it passes with today's owner nodes; this is the run with {placement} (`hit-roles`)"
        )),
        Relocation::Impossible { .. } => None,
    }
}

fn describe_run(outcome: &Outcome, impact: &ScenarioImpact, ways_out: &WaysOut) -> Answer {
    let script = impact.what_if.script(&impact.outcome.starts);
    let mut answer = AssessedRun {
        path: outcome.context.estate.as_ref().unwrap_or(&outcome.path),
        scenario: &impact.what_if.scenario,
        injected_actions: script.iter().map(|step| (step.at, &step.action)).collect(),
        initial_state: &impact.outcome.before,
        run: &impact.outcome.run,
        assessment: &impact.assessment,
        ways_out,
        findings: &outcome.report.findings,
    }
    .build_answer();
    // A scenario is judged by its expectations, and has its timeline in a section.
    (answer.verdict, answer.reasons) = (None, Vec::new());
    if answer.table.columns.is_empty() {
        answer.table = TableV1::default();
    }
    answer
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
    let broken = unreadable.iter().map(|(path, report)| ("error", describe_load_error(path, report)));
    let wrong = failed.iter().map(|one| (one.verdict(), one.title().to_owned()));
    let state = |one: &&Outcome| {
        let Failure { text, cause, .. } = first_failure(one);
        let cause = cause.map(|cause| Statement::new(LabelV1::Cause, cause));
        [Statement::verbatim(LabelV1::Problem, text)].into_iter().chain(cause).collect()
    };
    answer.add_first(MAX_FAILED_EXPECTATIONS, failed.iter().map(state).collect());
    let not_checked = BTreeSet::from_iter(outcomes.iter().flat_map(|one| &one.context.not_checked));
    answer.state_first(MAX_WARNINGS, LabelV1::NotChecked, not_checked.into_iter().cloned());
    let fine =
        passed.iter().filter(|_| total <= MAX_LISTED_SCENARIOS).map(|one| ("pass", one.title().to_owned()));
    answer.table = TableV1::of(
        &["RESULT", "SCENARIO"],
        broken.chain(wrong).chain(fine).map(|(result, text)| vec![result.to_owned(), text]).collect(),
        MAX_LISTED_SCENARIOS,
    );
    if !failed.is_empty() {
        let which = singular_or_plural(failed.len(), "the failed scenario", "a failed scenario");
        answer.add(
            Statement::to_do(format!("run {which} alone to see what happens"))
                .claiming_next(Priority::Objection),
        );
    } else if !unreadable.is_empty() {
        answer
            .add(Statement::to_do("correct the errors, and run it again").claiming_next(Priority::Objection));
    }
    add_warnings(&mut answer, outcomes);
    answer.basis = simulation_disclaimer(&count_with_noun(total, "file"));
    answer
}
