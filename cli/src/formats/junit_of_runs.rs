//! Writes the result of `run` as JUnit XML: one test suite per scenario, and one test case per expectation or
//! unexpected finding.

use std::collections::BTreeMap;
use std::io::{self, Write};

use crate::answer::runs::{list_run_warnings, list_test_warnings};
use crate::scenarios::outcome::{Outcome, SimulationResult, TestDoubt};
use callboard_sim::judge::Judgement;
use callboard_sim::run::step_limit;
use callboard_text::printable;
use callboard_validator::finding::{Finding, Report, Severity};
use quick_junit::{NonSuccessKind, TestCase, TestCaseStatus, TestSuite};

use super::junit::{describe_findings, escape_multiline_xml, failure_status, new_test_case, write_report};
use super::strip_dot_slash;

/// Writes the results of scenarios as JUnit XML. A scenario that could not be simulated is a JUnit error, not
/// a failure.
pub(crate) fn write_with_seed(
    outcomes: &[Outcome],
    unreadable: &[(String, Report)],
    seed: Option<u64>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut junit = quick_junit::Report::new("callboard run");
    junit.add_test_suites(outcomes.iter().map(|outcome| scenario_test_suite(outcome, seed)));
    junit.add_test_suites(unreadable.iter().map(|(path, report)| unreadable_file_suite(path, report)));
    write_report(&junit, out)
}

fn scenario_test_suite(outcome: &Outcome, seed: Option<u64>) -> TestSuite {
    let mut suite = TestSuite::new(printable(outcome.title()));
    let mut name_counts: BTreeMap<String, usize> = BTreeMap::new();
    for (number, judgement) in outcome.judgements().into_iter().enumerate() {
        let count = name_counts.entry(judgement.text.clone()).or_default();
        *count += 1;
        // Build servers merge test cases that have the same name.
        let suffix = if *count > 1 { format!(" ({count})") } else { String::new() };
        suite.add_test_case(test_case_in_file(
            &format!("{}{suffix}", judgement.text),
            &outcome.path,
            expectation_status(&judgement, outcome.context.causes.get(&number)),
        ));
    }
    let given_up = match &outcome.course {
        SimulationResult::Played(simulated) if simulated.run.given_up => {
            Some(step_limit(simulated.run.last.resources.len()))
        }
        _ => None,
    };
    if let Some(limit) = given_up {
        let why = format!("stopped after {limit} steps: the cluster keeps changing state");
        suite.add_test_case(test_case_in_file("the rehearsal ends", &outcome.path, error_status(&why, &why)));
    } else if suite.test_cases.is_empty() {
        suite.add_test_case(test_case_in_file(
            "the rehearsal ends",
            &outcome.path,
            // Build servers must not count a scenario without expectations as a passed test.
            TestCaseStatus::skipped(),
        ));
    }

    // Build servers show the output of a test case, and few show that of a suite.
    let warnings = list_test_warnings(outcome, TestDoubt::with_causes)
        .chain(list_run_warnings(outcome, seed))
        .map(|text| format!("warning: {text}"));
    let lines = Vec::from_iter(
        warnings.chain(outcome.context.not_checked.iter().map(|text| format!("not checked: {text}"))),
    );
    if !lines.is_empty() {
        suite.test_cases[0].set_system_out(escape_multiline_xml(&lines.join("\n")));
    }

    suite
}

fn expectation_status(judgement: &Judgement, cause: Option<&String>) -> TestCaseStatus {
    if judgement.held {
        return TestCaseStatus::success();
    }
    let at = judgement.at.map_or(String::new(), |at| format!("\ndecided at {} ms", at.0));
    let cause = cause.map_or(String::new(), |cause| format!("\ncause: {cause}"));
    failure_status(
        "EXP001",
        &judgement.detail,
        &format!("{}: {}{at}{cause}", judgement.text, judgement.detail),
    )
}

fn unreadable_file_suite(path: &str, report: &Report) -> TestSuite {
    let errors: Vec<&Finding> =
        report.findings.iter().filter(|finding| finding.severity == Severity::Error).collect();
    let first = errors.first().map_or("cannot be simulated", |finding| &finding.message);
    let mut suite = TestSuite::new(printable(path));
    suite.add_test_case(test_case_in_file(
        "the scenario can be simulated",
        path,
        error_status(first, &describe_findings(&errors, report)),
    ));
    suite
}

fn error_status(message: &str, description: &str) -> TestCaseStatus {
    let mut status = TestCaseStatus::non_success(NonSuccessKind::Error);
    status.set_message(printable(message));
    status.set_description(escape_multiline_xml(description));
    status
}

fn test_case_in_file(title: &str, path: &str, status: TestCaseStatus) -> TestCase {
    let mut case = new_test_case(title, path, status);
    case.extra.insert("file".into(), printable(strip_dot_slash(path)).into());
    case
}
