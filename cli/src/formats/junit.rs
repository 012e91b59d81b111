//! Writes findings as JUnit XML: one test suite per file, and one test case per checked rule.

use std::io::{self, Write};

use callboard_text::{printable, printable_lines};
use callboard_validator::finding::{Finding, NotChecked, Report, Severity};
use callboard_validator::rule::{Check, Rule};
use quick_junit::{NonSuccessKind, TestCase, TestCaseStatus, TestSuite};

use super::problems::{PROBLEM, all_rules};
use super::{SourcePosition, ValidationResults, rule_heading, strip_dot_slash};

/// Writes the JUnit report for all checked files.
pub(super) fn write_junit(checked: ValidationResults<'_>, out: &mut dyn Write) -> io::Result<()> {
    let mut junit = quick_junit::Report::new("callboard validate");
    junit.add_test_suites(
        checked.reports_by_file().map(|(name, report)| file_test_suite(name, report, checked)),
    );
    write_report(&junit, out)
}

/// Serializes a report. XML forbids most control characters, so its texts must have passed through
/// [`printable`].
pub(super) fn write_report(report: &quick_junit::Report, out: &mut dyn Write) -> io::Result<()> {
    let text = report.to_string().map_err(io::Error::other)?;
    out.write_all(text.as_bytes())
}

fn file_test_suite(name: &str, report: &Report, checked: ValidationResults<'_>) -> TestSuite {
    let mut suite = TestSuite::new(printable(name));
    suite.add_test_cases(all_rules().filter_map(|rule| rule_test_case(rule, name, report, checked)));
    if suite.test_cases.is_empty() {
        // Build servers treat a suite without test cases as an error.
        suite.add_test_case(new_test_case("nothing to report", name, TestCaseStatus::success()));
    }
    suite
}

/// Builds the test case for a rule: failed if a finding reaches `--fail-on`, skipped if the rule was not
/// checked or all its findings are accepted, otherwise passed. Returns `None` if it is unknown whether the rule ran.
fn rule_test_case(
    rule: &Rule,
    name: &str,
    report: &Report,
    checked: ValidationResults<'_>,
) -> Option<TestCase> {
    let found: Vec<&Finding> = report.findings.iter().filter(|finding| finding.code == rule.code).collect();
    let skipped: Vec<&NotChecked> = report.not_checked.iter().filter(|one| one.code == rule.code).collect();
    let (accepted, open): (Vec<&Finding>, Vec<&Finding>) =
        found.iter().partition(|one| one.accepted.is_some());
    // `--fail-on warning` does not fail for a problem.
    let threshold = if rule.code == PROBLEM.code { Severity::Error } else { checked.fail_on };
    let failing = open.iter().copied().find(|finding| finding.fails_at(threshold));

    let status = match failing {
        Some(finding) => {
            failure_status(finding.severity.name(), &finding.message, &describe_findings(&found, report))
        }
        None if open.is_empty() && !accepted.is_empty() => {
            let mut status = TestCaseStatus::skipped();
            status.set_message(printable(accepted[0].help.as_deref().unwrap_or_default()));
            status
        }
        None if found.is_empty() && !skipped.is_empty() => {
            let mut status = TestCaseStatus::skipped();
            status.set_message(printable(&join_skip_reasons(&skipped, "; ")));
            status
        }
        None if found.is_empty() && !rule_was_checked(rule, report, checked) => return None,
        None => TestCaseStatus::success(),
    };
    let mut case = new_test_case(&rule_heading(rule.code), name, status);
    let position =
        failing.or(found.first().copied()).and_then(|finding| SourcePosition::from_finding(finding, report));
    case.extra.insert(
        "file".into(),
        printable(strip_dot_slash(position.map_or(name, |position| position.path))).into(),
    );
    if let Some(position) = position {
        case.extra.insert("line".into(), position.start.line.to_string().into());
    }
    let system_out = if failing.is_some() { String::new() } else { describe_findings(&found, report) };
    let system_out = if found.is_empty() {
        system_out
    } else {
        format!("{system_out}\n{}", join_skip_reasons(&skipped, "\n"))
    };
    if !system_out.trim().is_empty() {
        case.set_system_out(escape_multiline_xml(system_out.trim()));
    }
    Some(case)
}

/// Creates a test case with an XML-safe title and class name.
pub(super) fn new_test_case(title: &str, class: &str, status: TestCaseStatus) -> TestCase {
    let mut case = TestCase::new(printable(title), status);
    case.set_classname(printable(class));
    case
}

/// Creates the status of a failed test case.
pub(super) fn failure_status(kind: &str, message: &str, description: &str) -> TestCaseStatus {
    let mut status = TestCaseStatus::non_success(NonSuccessKind::Failure);
    status.set_message(printable(message));
    status.set_type(kind);
    status.set_description(escape_multiline_xml(description));
    status
}

/// Escapes multi-line text for XML, including tabs, which the XML writer would drop.
pub(super) fn escape_multiline_xml(text: &str) -> String {
    printable_lines(text).replace('\t', "\\u{9}")
}

fn join_skip_reasons(skipped: &[&NotChecked], between: &str) -> String {
    let reason =
        |one: &&NotChecked| format!("not checked ({}): {}: {}", one.why.name(), one.object, one.detail);
    skipped.iter().map(reason).collect::<Vec<_>>().join(between)
}

/// Formats findings like compiler diagnostics: message, locations and help.
pub(super) fn describe_findings(findings: &[&Finding], report: &Report) -> String {
    let describe = |finding: &&Finding| {
        let mut text = format!("{}[{}]: {}", finding.severity.name(), finding.code, finding.message);
        if let Some(position) = SourcePosition::from_finding(finding, report) {
            text.push_str(&format!("\n  --> {position}"));
        }
        for (place, label) in &finding.related {
            text.push_str(&format!("\n  --> {}: {label}", SourcePosition::from_byte_span(*place, report)));
        }
        if let Some(help) = &finding.help {
            text.push_str(&format!("\n  help: {help}"));
        }
        text
    };
    findings.iter().map(describe).collect::<Vec<_>>().join("\n\n")
}

/// Returns true if a rule without findings is known to have run. That is certain only for the rules that
/// check an estate, and only if the estate could be built from the file.
fn rule_was_checked(rule: &Rule, report: &Report, checked: ValidationResults<'_>) -> bool {
    let is_estate_check = |check: &Check| {
        matches!(
            check,
            Check::Reading
                | Check::Configuration(_)
                | Check::Estate(_)
                | Check::Steps(_)
                | Check::Rehearsal(_)
                | Check::State(_)
        )
    };
    report.model_for_call_analysis().is_some()
        && !rule.code.starts_with("EXP")
        && checked.rules.iter().any(|one| one.code == rule.code)
        && rule.checks.iter().any(is_estate_check)
}
