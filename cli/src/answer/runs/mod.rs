//! The answer of `run`: whether the scenarios meet their expectations, and what happens in them.

pub(crate) mod causes;
pub(crate) mod caveats;

use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::checkup::attribution::RunHarms;
use callboard_diagnosis::recovery::WaysOut;
use callboard_plan::advice::with_proofs;
use callboard_sim::verdict::Verdict;
use callboard_sim::verdict::diagnosis::{Defect, find_defects};
use callboard_text::count_with_noun;
use callboard_text::phrases::{quote_argument, singular_or_plural, truncate_chars};
use callboard_validator::finding::{Finding, Report, Severity};

use self::causes::{
    Failure, describe_event, describe_failures, describe_finding, describe_load_error, first_failure,
};
use super::model::unquote;
use super::phrases::origin;
use super::phrases::validation::finding_clause;
use super::phrases::wording::simulation_disclaimer;
use super::simulation::AssessedRun;
use super::{Answer, Citation, Headline, Mention, Priority, Prominence, Statement, Subject, Table, checkup};
use crate::answer::simulation::harms::PLAN_WORDING;
use crate::json::parts::{CommandV1, LabelV1, ToneV1};
use crate::scenarios::outcome::{Outcome, Relocation, ScenarioImpact, TestDoubt};

const MAX_FAILED_EXPECTATIONS: usize = 5;
const MAX_LISTED_FINDINGS: usize = 10;
const MAX_WARNINGS: usize = 3;
const MAX_LISTED_SCENARIOS: usize = 18;

/// Builds the answer of `callboard run` for a single scenario.
pub(crate) fn scenario_answer(outcome: &Outcome, impact: Option<(&ScenarioImpact, WaysOut)>) -> Answer {
    let is_harmless = impact.as_ref().is_none_or(|(impact, _)| impact.assessment.verdict < Verdict::Unknown);
    let mut answer = match impact {
        Some((impact, ways_out)) => describe_run_with_fixes(outcome, impact, &ways_out),
        None => {
            let mut answer = Answer::default();
            answer.add(Statement::new(LabelV1::Result, "not simulated: Windows would reject this cluster"));
            answer
        }
    };
    let failures = describe_failures(outcome);
    let count = count_expectations(outcome);
    let (verdict, title) = (outcome.result_word().to_uppercase(), truncate_chars(outcome.title(), 160));
    let tone = match outcome.verdict() {
        "pass" if outcome.has_warning() => ToneV1::Caution,
        "pass" => ToneV1::Good,
        "unknown" => ToneV1::Unknown,
        _ => ToneV1::Bad,
    };
    // A title claims that all is well, so it must not be the first thing to read after FAIL.
    let harm = answer
        .headline()
        .filter(|what_if| what_if.tone == ToneV1::Bad)
        .map(|what_if| unquote(what_if.clause()));
    let clause = match describe_event(outcome, harm).filter(|_| tone == ToneV1::Bad) {
        Some(event) => {
            let count = count.map_or_default(|count| format!("; {count}"));
            format!("{}{count} in `{title}`", truncate_chars(&event, 160))
        }
        None => format!("{title}: {}", count.as_deref().unwrap_or("the file expects nothing")),
    };
    answer.head(Headline::new(tone, verdict).quoting(clause));
    add_failures(&mut answer, failures);
    let word: fn(&TestDoubt) -> String =
        if answer.has_label(LabelV1::Cause) { |doubt| doubt.clause.clone() } else { TestDoubt::with_causes };
    add_warnings(&mut answer, std::slice::from_ref(outcome), word);
    answer.state(LabelV1::Note, describe_relocation(outcome));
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
    if outcome.verdict() == "fail" {
        answer.add_all(advise(outcome, is_harmless));
    }
    answer
}

/// Counts the expectations that the file states, if it has any.
fn count_expectations(outcome: &Outcome) -> Option<String> {
    let mut stated = outcome.results();
    stated.retain(|(expected, _)| expected.unexpected_finding().is_none());

    let total = count_with_noun(stated.len(), "expectation");
    match stated.iter().filter(|(_, judgement)| !judgement.held).count() {
        0 if stated.is_empty() => None,
        0 => Some(format!("{} of {total} met", stated.len())),
        failed => Some(format!("{failed} of {total} not met")),
    }
}

impl Outcome {
    /// The verdict, with a word of its own for a scenario without expectations.
    pub(crate) fn result_word(&self) -> &'static str {
        if self.is_untested() { "untested" } else { self.verdict() }
    }

    fn has_warning(&self) -> bool {
        self.is_untested() || self.warnings().next().is_some() || !self.context.doubts.is_empty()
    }
}

/// Returns the advice that `what-if` cannot give. `is_harmless` tells that it would answer yes.
fn advise(outcome: &Outcome, is_harmless: bool) -> Option<Statement> {
    if let Some(advice) = causes::advise_on_placement(outcome) {
        return Some(Statement::to_do(advice).claiming_next(Priority::Objection));
    }
    let unmet = outcome.results().into_iter().filter(|(_, one)| !one.held);
    let Some(findings) = unmet.map(|(expected, _)| expected.unexpected_finding()).collect::<Option<Vec<_>>>()
    else {
        let timeline = CommandV1::callboard(format!("{} --show timeline", arguments_to_repeat(outcome)));
        let priority = if is_harmless { Priority::Proceed } else { Priority::Look };
        return Some(Statement::next(priority, "see what happens, and when").with_commands([timeline]));
    };
    // A warning about the test has advice of its own.
    let codes =
        BTreeSet::from_iter(findings.iter().filter(|one| !one.is_about_scenario()).map(|one| one.code));
    let codes = Some(Vec::from_iter(codes)).filter(|codes| !codes.is_empty())?;
    let advice =
        format!("correct what `validate` finds, or accept it with `tolerate = {codes:?}` under `[expect]`");
    let brief = r#"correct the cluster, or list the codes above in `tolerate = ["CODE"]` under `[expect]`"#;
    Some(Statement::to_do(advice).briefly(brief.to_owned()).claiming_next(Priority::Objection))
}

fn arguments_to_repeat(outcome: &Outcome) -> String {
    let estate = outcome.context.estate.as_ref().map(|name| format!(" --estate {}", quote_argument(name)));
    format!("run {}{}", quote_argument(&outcome.path), estate.unwrap_or_default())
}

/// Adds the unmet expectations, with the causes that the account of the run does not have.
fn add_failures(answer: &mut Answer, mut failures: Vec<Failure<'_>>) {
    let unexpected = failures.extract_if(.., |failure| failure.finding.is_some());
    let findings = Vec::from_iter(unexpected.filter_map(|failure| failure.finding));

    // What only `-v` shows must not take the place of another failure.
    failures.sort_by_key(|failure| failure.repeats_role);

    let labels = [LabelV1::Problem, LabelV1::Cause, LabelV1::Outage, LabelV1::Data];
    let is_explained = answer.has_label(LabelV1::Problem);
    let mut said = BTreeSet::from_iter(labels.iter().flat_map(|label| answer.clauses(*label)).cloned());

    // The harm is the reason for the other verdict, so one line says both.
    let expected = failures.iter().find_map(|failure| failure.expected_verdict.as_ref());
    let is_joined = expected
        .is_some_and(|expected| answer.extend_first_line(LabelV1::Problem, &format!(", but {expected}")));
    let state = |Failure { text, cause, is_undecided, expected_verdict, repeats_role, .. }: &Failure<'_>| {
        let is_said = *repeats_role || is_joined && expected_verdict.is_some();
        let weight = if is_said { Prominence::Verbose } else { Prominence::First };
        let cause =
            cause.iter().filter(|cause| !is_explained && !is_undecided && said.insert((*cause).clone()));
        let problem = Statement::verbatim(LabelV1::Problem, text).weighing(weight);
        [problem].into_iter().chain(cause.map(|cause| Statement::new(LabelV1::Cause, cause))).collect()
    };
    answer.add_first(MAX_FAILED_EXPECTATIONS, failures.iter().map(state).collect());
    add_unexpected_findings(answer, &findings, !failures.is_empty());
}

/// Adds the findings that fail the test whatever it expects. Those about the test itself are among its warnings.
fn add_unexpected_findings(answer: &mut Answer, findings: &[&Finding], has_other_failure: bool) {
    let findings = Vec::from_iter(findings.iter().copied().filter(|finding| !finding.is_about_scenario()));
    let Some(worst) = findings.iter().map(|finding| finding.severity).max() else { return };
    let clause = match has_other_failure {
        true => format!("the cluster also has configuration {}s, which fail every test", worst.name()),
        false => format!("a configuration {} fails every test, whatever its steps are", worst.name()),
    };
    answer.add(Statement::new(LabelV1::Problem, clause));
    answer.demote(&Subject::UnrelatedError);

    let state = |finding: &&Finding| {
        let label = if finding.severity == Severity::Error { LabelV1::Error } else { LabelV1::Warning };
        let statement = Statement::new(label, finding_clause(finding)).citing(Citation::of_rule(finding));
        vec![statement.mentioning(Mention::of_findings(&[finding]))]
    };
    answer.add_first(MAX_LISTED_FINDINGS, findings.iter().map(state).collect());
    answer.add_all(checkup::ssis::note_outdated_page(findings));
}

/// Lists the reasons why a test may prove less than it seems to.
pub(crate) fn list_test_warnings(
    outcome: &Outcome,
    word: fn(&TestDoubt) -> String,
) -> impl Iterator<Item = String> {
    let findings = outcome.warnings().map(|finding| describe_finding(&outcome.report, finding));
    findings.chain(outcome.context.doubts.iter().map(word))
}

/// Lists the warnings about the cluster that a scenario gives when it runs alone.
pub(crate) fn list_run_warnings(outcome: &Outcome, seed: Option<u64>) -> Vec<String> {
    let Some(impact) = outcome.impact(seed) else { return Vec::new() };
    let answer = describe_run(outcome, &impact, &WaysOut { recovery: None, proven_workarounds: Vec::new() });
    answer.clauses(LabelV1::Warning).cloned().collect()
}

fn add_warnings(answer: &mut Answer, outcomes: &[Outcome], word: fn(&TestDoubt) -> String) {
    let all = || outcomes.iter().flat_map(|one| one.warnings().map(|finding| (&one.report, finding)));
    let texts = outcomes.iter().flat_map(|outcome| list_test_warnings(outcome, word));
    answer.add_first(
        MAX_WARNINGS,
        texts.map(|text| vec![Statement::verbatim(LabelV1::Warning, text)]).collect(),
    );
    // After a failure, the fix of the cluster comes before advice on the test.
    let priority = if outcomes.iter().all(Outcome::passed) { Priority::Objection } else { Priority::Look };
    let mut codes = BTreeSet::new();
    let helps = all().filter(|(_, one)| codes.insert(one.code)).filter_map(|(_, one)| one.help.as_ref());
    answer.add_all(helps.map(|help| Statement::verbatim(LabelV1::ToDo, help).claiming_next(priority)));
    if let Some(untested) = outcomes.iter().find(|one| one.is_untested()) {
        let advice = format!(
            "to make {} a test, add `verdict = \"yes\"` or a `downtime` under `[expect]`",
            untested.path
        );
        answer.add(Statement::next(Priority::Look, advice));
    } else if outcomes.iter().any(|one| !one.context.doubts.is_empty()) {
        answer.add(Statement::next(Priority::Look, "check that the test does what you mean"));
    }
}

fn describe_relocation(outcome: &Outcome) -> Option<String> {
    match outcome.context.relocation.as_ref()? {
        Relocation::MovedBack(placement) => {
            let second =
                if outcome.passed() { "; with today's owner nodes, its roles survive too" } else { "" };
            Some(format!("this is the run with {placement}, as when the test was written{second}"))
        }
        Relocation::Present(placement) => Some(format!(
            "it passes with {placement}, as when it was written; this is the run with today's owner nodes"
        )),
        Relocation::Impossible { .. } => None,
    }
}

/// Describes the run and, if that does harm and fails the test, the problems of the cluster as `what-if` does.
fn describe_run_with_fixes(outcome: &Outcome, impact: &ScenarioImpact, ways_out: &WaysOut) -> Answer {
    let estate = &impact.what_if.scenario.estate;
    let Some(faulty) = &outcome.context.faulty else { return describe_run(outcome, impact, ways_out) };
    let defects = find_defects(estate);
    if Checkup::is_warranted(&defects, &outcome.report.findings, impact.assessment.verdict)
        && let Some(problems) =
            faulty.check_up().map(|found| with_proofs(found, PLAN_WORDING, &AtomicBool::new(false)))
    {
        let mut answer = describe_steps(outcome, impact, ways_out, &defects);
        let harms = RunHarms::new(estate, &impact.assessment, &impact.outcome.run.last);
        let rerun = problems.rerun(&impact.what_if, &impact.outcome.run.last, &impact.assessment);
        checkup::add_to_run(&mut answer, &faulty.path, &problems, None, rerun.as_ref(), &harms);
        answer
    } else {
        describe_run(outcome, impact, ways_out)
    }
}

/// Describes the run, and what its clients lack from the start.
fn describe_run(outcome: &Outcome, impact: &ScenarioImpact, ways_out: &WaysOut) -> Answer {
    let estate = &impact.what_if.scenario.estate;
    let defects = find_defects(estate);
    let mut answer = describe_steps(outcome, impact, ways_out, &defects);
    checkup::existing_problems::warn_of_defects(&mut answer, estate, &defects);
    answer
}

fn describe_steps(
    outcome: &Outcome,
    impact: &ScenarioImpact,
    ways_out: &WaysOut,
    defects: &[Defect],
) -> Answer {
    let script = impact.what_if.script(&impact.outcome.starts);
    let source = outcome.context.estate.as_ref().unwrap_or(&outcome.path);
    let mut answer = AssessedRun {
        // The commands that correct a cluster take its estate, and not a scenario.
        path: outcome.context.faulty.as_ref().map_or(source, |faulty| &faulty.path),
        scenario: &impact.what_if.scenario,
        injected_actions: script.iter().map(|step| (step.at, &step.action)).collect(),
        initial_state: &impact.outcome.before,
        run: &impact.outcome.run,
        assessment: &impact.assessment,
        ways_out,
        findings: &outcome.report.findings,
        defects,
    }
    .build_answer();
    answer.basis = origin::describe_basis(&impact.what_if.scenario.estate, source);

    // A scenario is judged by its expectations, and has its timeline in a section.
    (answer.verdict, answer.reasons) = (None, Vec::new());
    if answer.table.shown.columns.is_empty() {
        answer.table = Table::default();
    }
    answer
}

/// Says how the scenarios of a suite have ended. Each is counted once.
pub(crate) fn count_results(outcomes: &[Outcome], unreadable: usize) -> String {
    let failed = outcomes.iter().filter(|one| !one.passed()).count();
    let untested = outcomes.iter().filter(|one| one.passed() && one.is_untested()).count();
    let total = count_with_noun(outcomes.len() + unreadable, "scenario");
    let mut counts = format!("{total}: {} passed, {failed} failed", outcomes.len() - failed - untested);
    for (count, state) in [(untested, "without expectations"), (unreadable, "not simulated")] {
        counts.extend((count > 0).then(|| format!(", {count} {state}")));
    }
    counts
}

pub(crate) fn scenario_suite_answer(
    outcomes: &[Outcome],
    unreadable: &[(String, Report)],
    seed: Option<u64>,
) -> Answer {
    let (passed, failed): (Vec<&Outcome>, Vec<&Outcome>) = outcomes.iter().partition(|one| one.passed());
    let total = outcomes.len() + unreadable.len();
    let untested = passed.iter().filter(|one| one.is_untested()).count();
    let counts = count_results(outcomes, unreadable.len());
    let headline = if passed.len() < total {
        Headline::new(ToneV1::Bad, "FAIL")
    } else if untested == total {
        Headline::new(ToneV1::Caution, "UNTESTED")
    } else {
        Headline::new(
            if outcomes.iter().any(Outcome::has_warning) { ToneV1::Caution } else { ToneV1::Good },
            "PASS",
        )
    };
    let mut answer = Answer::new(headline.quoting(counts));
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
    let fine = passed
        .iter()
        .filter(|_| total <= MAX_LISTED_SCENARIOS)
        .map(|one| (one.result_word(), one.title().to_owned()));
    answer.table = Table::of(
        &["RESULT", "SCENARIO"],
        broken.chain(wrong).chain(fine).map(|(result, text)| vec![result.to_owned(), text]).collect(),
        MAX_LISTED_SCENARIOS,
    );
    if let Some(first) = failed.first() {
        // Looking for fixes takes longer than a test, so only the first failure gets them.
        if let Some(impact) = first.impact(seed) {
            answer.add_all(describe_run_with_fixes(first, &impact, &impact.with_ways_out().1).fixes());
        }
        let which = singular_or_plural(failed.len(), "the failed scenario", "a failed scenario");
        answer.suggest(
            Priority::Proceed,
            &format!("run {which} alone to see what happens"),
            arguments_to_repeat(first),
        );
    } else if !unreadable.is_empty() {
        answer
            .add(Statement::to_do("correct the errors, and run it again").claiming_next(Priority::Objection));
    }
    add_warnings(&mut answer, outcomes, TestDoubt::with_causes);
    let mut said = BTreeSet::new();
    let mut of_runs = Vec::new();
    for outcome in outcomes {
        let new = list_run_warnings(outcome, seed).into_iter().filter(|text| said.insert(text.clone()));
        of_runs.extend(new.map(|text| format!("in {}, {text}", outcome.path)));
    }
    answer.state_first(MAX_WARNINGS, LabelV1::Warning, of_runs);

    answer.basis = simulation_disclaimer(&count_with_noun(total, "file"));
    answer
}
