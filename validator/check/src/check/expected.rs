//! Compares the results and findings of a scenario with those that it expects.

use std::collections::BTreeSet;

use callboard_sim::choices::{FixedChoices, Nominal, Seeded};
use callboard_sim::model::expectation::{ImpactCheck, JudgedFinding};
use callboard_sim::run::{self, Run};
use callboard_sim::verdict::MissingEvidence;
use callboard_sim::verdict::expectations::AssessedWhatIf;

use super::{ExpectedFinding, LoadedScenario};
use crate::document::scenario::ScenarioDocument;
use crate::finding::{Finding, Report, Severity};
use crate::reader::Reader;
use crate::rules;
use crate::words::names::same_name;

impl LoadedScenario {
    /// Simulates the scenario. Random choices, such as start times, take typical values unless the scenario
    /// fixes them. As with `callboard run`, the verdict also covers the expected validation findings.
    pub fn simulate(&self) -> Run {
        let assessed = self.expects_impact().then(|| self.assess(None)).flatten();
        self.simulate_with(None, assessed.as_ref())
    }

    /// Whether an expectation needs [`LoadedScenario::assess`].
    #[doc(hidden)]
    pub fn expects_impact(&self) -> bool {
        !self.scenario.expect.impact.is_empty() || self.scenario.expect.data_loss.is_some()
    }

    /// Assesses the script as `what-if` does; `None` if a step misses its stated time.
    #[doc(hidden)]
    pub fn assess(&self, seed: Option<u64>) -> Option<AssessedWhatIf> {
        let what_if = self.to_what_if();
        let mut assessed = match seed {
            None => {
                AssessedWhatIf::new(what_if, || FixedChoices::new(&self.scenario.choices), &self.suspects)
                    .ok()?
            }
            Some(seed) => AssessedWhatIf::new(what_if, || Seeded::new(seed), &self.suspects).ok()?,
        };
        if self.causes_error {
            assessed.assessment.add_missing_evidence(MissingEvidence::NewValidationError);
        }
        Some(assessed)
    }

    /// Simulates the scenario, and judges by `assessed` what must hold in every outcome.
    #[doc(hidden)]
    pub fn simulate_with(&self, seed: Option<u64>, assessed: Option<&AssessedWhatIf>) -> Run {
        let mut run = match seed {
            None => run::run(&self.scenario, &mut Nominal),
            Some(seed) => run::run(&self.scenario, &mut Seeded::new(seed)),
        };
        let expect = &self.scenario.expect;
        if let Some(assessed) = assessed {
            for (result, expected) in run.judgements[expect.findings.len()..].iter_mut().zip(&expect.impact) {
                *result = assessed.judge(expected).judgement;
            }
            if self.failed_steps(assessed).iter().any(|step| step.was_skipped) {
                self.void_results(&mut run);
            }
        }
        run
    }

    /// Fails `downtime`, `works` and `data-loss`, which a step that does nothing would meet.
    fn void_results(&self, run: &mut Run) {
        let expect = &self.scenario.expect;
        let downtimes = expect.impact.iter().filter(|one| matches!(one.check, ImpactCheck::Downtime { .. }));
        let mut voided = BTreeSet::from_iter(downtimes.map(|one| &one.text));
        voided.extend(expect.data_loss.iter().map(|one| &one.text));
        for result in run.judgements.iter_mut().filter(|one| one.held && voided.contains(&one.text)) {
            result.held = false;
            "a step is not carried out".clone_into(&mut result.detail);
        }
    }
}

/// An entry of `[expect] tolerate`.
#[derive(Debug, Clone)]
pub struct ToleratedFinding {
    code: &'static str,
    /// `None` stands for every object.
    object: Option<String>,
}

impl ToleratedFinding {
    pub(super) fn covers(&self, finding: &Finding) -> bool {
        self.covers_object(finding.code, &finding.object)
    }

    pub(super) fn covers_object(&self, code: &str, object: &str) -> bool {
        self.code == code && self.object.as_ref().is_none_or(|name| same_name(name, object))
    }
}

pub(super) fn parse_tolerated_findings(
    document: &ScenarioDocument,
    reader: &mut Reader<'_>,
) -> Vec<ToleratedFinding> {
    let mut tolerated = Vec::new();
    for written in &document.expect.tolerate {
        let (code, object) = written.value.split_once(':').unwrap_or((&written.value, ""));
        // An entry that was moved here from `validate` may still have its severity.
        let object = Some(object.trim()).filter(|name| !name.is_empty() && Severity::named(name).is_none());
        if let Some(rule) = rules::by_code(code.trim()) {
            tolerated.push(ToleratedFinding { code: rule.code, object: object.map(str::to_owned) });
        } else {
            let help = "for example \"CLU003\", or \"CLU003: Sales\" for one object";
            reader.report("SYN003", code, written.place, format!("`{code}` is not a rule code")).help(help);
        }
    }
    tolerated
}

pub(super) fn parse_expected_findings(
    document: &ScenarioDocument,
    reader: &mut Reader<'_>,
) -> Vec<ExpectedFinding> {
    let mut expected = Vec::new();
    for written in &document.expect.validate {
        let (code, severity) = match written.value.split_once(':') {
            Some((code, severity)) => (code.trim(), Some(severity.trim())),
            None => (written.value.trim(), None),
        };
        let known = rules::by_code(code);
        let severity_known = severity.map(Severity::named);
        match (known, severity_known) {
            (Some(rule), None) => {
                expected.push(ExpectedFinding { code: rule.code.to_owned(), severity: None });
            }
            (Some(rule), Some(Some(severity))) => {
                expected.push(ExpectedFinding { code: rule.code.to_owned(), severity: Some(severity) });
            }
            _ => {
                let message = format!("`{}` is not a rule code with a severity", written.value);
                reader
                    .report("SYN003", &written.value, written.place, message)
                    .help("for example \"SSIS006:error\"");
            }
        }
    }
    expected
}

/// The codes of the validation errors that a scenario need not list as expected, because its simulation shows
/// their effect: a resource fails. Existing scenarios simulate such faulty clusters on purpose.
const ERRORS_VISIBLE_IN_SIMULATION: [&str; 5] = ["CLU028", "CLU031", "CLU032", "CLU033", "CLU034"];

/// Checks that every expected finding occurred, and that no other finding is at or above `fail_on`.
/// The `tolerated` findings may be present or not.
pub fn judge_untolerated_findings(
    report: &Report,
    expected: &[ExpectedFinding],
    tolerated: &[ToleratedFinding],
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
                unexpected: None,
            }
        })
        .collect();
    for (at, finding) in report.findings.iter().enumerate().filter(|(_, one)| one.fails_at(fail_on)) {
        let is_excused = fail_on == Severity::Error && ERRORS_VISIBLE_IN_SIMULATION.contains(&finding.code)
            || tolerated.iter().any(|one| one.covers(finding));
        if !is_excused && !expected.iter().any(|expected| matches(expected, finding)) {
            judgements.push(JudgedFinding {
                text: format!("validate: no {} that is not expected", finding.severity.name()),
                held: false,
                detail: format!("{}: {}", finding.code, finding.message),
                unexpected: Some(at),
            });
        }
    }
    judgements
}

impl Finding {
    /// Whether it is about the test itself, and not about the cluster.
    #[doc(hidden)]
    pub fn is_about_scenario(&self) -> bool {
        self.code.starts_with("EXP")
    }

    /// Whether it says that a step of the scenario is not carried out.
    #[doc(hidden)]
    pub fn is_refused_step(&self) -> bool {
        self.code == "EXP003"
    }

    /// Whether it is about a key that the simulation ignores, because its resource has another type.
    #[doc(hidden)]
    pub fn is_misplaced_key(&self) -> bool {
        self.code == crate::finding::codes::SYN013.rule_code
    }
}
