//! Whether a scenario's validation found what it expects, and the run that counts it.

use callboard_sim::choices::Nominal;
use callboard_sim::model::expectation::JudgedFinding;
use callboard_sim::run::{self, Run};

use super::{ExpectedFinding, Rehearsal};
use crate::finding::{Finding, Report, Severity};

impl Rehearsal {
    /// Simulates it with typical values, except for the choices that the file states. The run's verdict is that of
    /// `callboard run`: what was expected of the validation counts too.
    pub fn play(&self) -> Run {
        run::run(&self.scenario, &mut Nominal)
    }
}

/// Errors that a scenario need not list, because its run shows them as resources that fail. Stored scenarios simulate such
/// estates on purpose.
const SHOWN_BY_THE_RUN: [&str; 5] = ["CLU028", "CLU031", "CLU032", "CLU033", "CLU034"];

/// Every expected finding is there, and nothing else at or above `fail_on`.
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
    for finding in report.findings.iter().filter(|finding| finding.severity >= fail_on) {
        let is_excused = fail_on == Severity::Error && SHOWN_BY_THE_RUN.contains(&finding.code);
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
