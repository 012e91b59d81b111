//! Compares the findings of a scenario with those that it expects.

use callboard_sim::choices::Nominal;
use callboard_sim::model::expectation::JudgedFinding;
use callboard_sim::run::{self, Run};

use super::{ExpectedFinding, LoadedScenario};
use crate::finding::{Finding, Report, Severity};

impl LoadedScenario {
    /// Simulates the scenario. Random choices, such as start times, take typical values unless the scenario
    /// fixes them. As with `callboard run`, the verdict also covers the expected validation findings.
    pub fn simulate(&self) -> Run {
        run::run(&self.scenario, &mut Nominal)
    }
}

/// The codes of the validation errors that a scenario need not list as expected, because its simulation shows
/// their effect: a resource fails. Existing scenarios simulate such faulty clusters on purpose.
const ERRORS_VISIBLE_IN_SIMULATION: [&str; 5] = ["CLU028", "CLU031", "CLU032", "CLU033", "CLU034"];

/// Checks that every expected finding occurred, and that no other finding is at or above `fail_on`.
pub fn judge_findings(
    report: &Report,
    expected: &[ExpectedFinding],
    fail_on: Severity,
) -> Vec<JudgedFinding> {
    let matches = |expected: &ExpectedFinding, finding: &Finding| {
        finding.code == expected.code && expected.severity.is_none_or(|severity| severity == finding.severity)
    };
    let mut judgements: Vec<JudgedFinding> = expected
        .iter()
        .map(|expected| {
            let found = report.findings.iter().find(|finding| matches(expected, finding));
            let severity =
                expected.severity.map_or(String::new(), |severity| format!(":{}", severity.name()));
            JudgedFinding {
                text: format!("validate: {}{severity}", expected.code),
                held: found.is_some(),
                detail: found.map_or("not found".to_owned(), |finding| finding.message.clone()),
            }
        })
        .collect();
    for finding in report.findings.iter().filter(|finding| finding.fails_at(fail_on)) {
        let is_excused = fail_on == Severity::Error && ERRORS_VISIBLE_IN_SIMULATION.contains(&finding.code);
        if !is_excused && !expected.iter().any(|expected| matches(expected, finding)) {
            judgements.push(JudgedFinding {
                text: format!("validate: no {} that is not expected", finding.severity.name()),
                held: false,
                detail: format!("{}: {}", finding.code, finding.message),
            });
        }
    }
    judgements
}
