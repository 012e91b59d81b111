//! `findings/1`: the JSON output of `validate`.

use callboard_validator::finding::{Finding, NotChecked, Report, Severity};
use callboard_validator::source::{Place, Sources};
use schemars::JsonSchema;
use serde::Serialize;

use super::accepted::AcceptanceV1;

/// The result of `validate`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct FindingsV1 {
    /// The format identifier, always `findings/1`.
    pub(crate) schema: &'static str,
    /// The findings, sorted by file and position.
    pub(crate) findings: Vec<FindingV1>,
    /// Rules that were not checked, and why.
    pub(crate) not_checked: Vec<SkippedRuleV1>,
    /// The number of findings of each severity.
    pub(crate) summary: SummaryV1,
}

/// A problem or note that a rule reports.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct FindingV1 {
    /// The code of the rule, such as `SSIS001`.
    pub(crate) rule: &'static str,
    /// The severity: `error`, `warning` or `info`.
    pub(crate) severity: &'static str,
    /// A description of the problem.
    pub(crate) message: String,
    /// The name of the affected object, such as a resource or a file.
    pub(crate) object: String,
    /// The path of the file that contains the problem.
    pub(crate) path: Option<String>,
    /// The line number, from 1.
    pub(crate) line: Option<usize>,
    /// The column in characters, from 1.
    pub(crate) column: Option<usize>,
    /// Advice on how to fix the problem.
    pub(crate) help: Option<String>,
    /// The strength of the evidence: `documented`, `observed`, `derived`, `secondary` or `assumed`.
    pub(crate) grade: &'static str,
    /// The ids of the sources that the finding is based on.
    pub(crate) sources: Vec<&'static str>,
    /// Other source locations that are relevant to the finding.
    pub(crate) related: Vec<RelatedLocationV1>,
    /// The reason from the estate's `[[acknowledge]]` entry, if that downgraded this warning to `info`.
    pub(crate) acknowledged: Option<String>,
    /// The decision in `callboard-accepted.toml` that downgraded this warning to `info`; missing if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) accepted: Option<AcceptanceV1>,
    /// Whether `validate --suggest` has an automatic fix.
    pub(crate) has_suggestion: bool,
}

/// A further place in a file that is relevant to a finding.
#[derive(Debug, Clone, Serialize, JsonSchema)]
#[schemars(rename = "RelatedV1")]
pub(crate) struct RelatedLocationV1 {
    /// The path of the file.
    pub(crate) path: String,
    /// The line number, from 1.
    pub(crate) line: usize,
    /// The column in characters, from 1.
    pub(crate) column: usize,
    /// A note on how this location relates to the finding.
    pub(crate) label: String,
}

/// A rule that was not checked.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "NotCheckedV1")]
pub(crate) struct SkippedRuleV1 {
    /// The code of the rule, such as `SSIS001`.
    pub(crate) rule: &'static str,
    /// The object that the rule would have checked.
    pub(crate) object: String,
    /// Why the rule was not checked: `not-applicable`, `unknown` or `needs-an-estate`.
    pub(crate) why: &'static str,
    /// Why the rule was not checked, in words, such as the fact that is missing.
    pub(crate) detail: String,
}

/// The number of findings of each severity.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct SummaryV1 {
    /// The number of errors.
    pub(crate) error: usize,
    /// The number of warnings.
    pub(crate) warning: usize,
    /// The number of notes.
    pub(crate) info: usize,
}

impl FindingsV1 {
    /// Combines the reports of all checked files.
    pub fn of(reports: &[Report]) -> Self {
        let count = |severity| reports.iter().map(|report| report.count(severity)).sum();
        FindingsV1 {
            schema: "findings/1",
            findings: reports.iter().flat_map(findings).collect(),
            not_checked: reports
                .iter()
                .flat_map(|report| report.not_checked.iter().map(skipped_rule_to_json))
                .collect(),
            summary: SummaryV1 {
                error: count(Severity::Error),
                warning: count(Severity::Warning),
                info: count(Severity::Info),
            },
        }
    }
}

/// Converts the findings of one report to JSON.
pub(crate) fn findings(report: &Report) -> Vec<FindingV1> {
    report.findings.iter().map(|one| finding_to_json(one, &report.sources)).collect()
}

fn finding_to_json(finding: &Finding, sources: &Sources) -> FindingV1 {
    let position = finding.place.map(|place| sources.position(place));
    FindingV1 {
        rule: finding.code,
        severity: finding.severity.name(),
        message: finding.message.clone(),
        object: finding.object.clone(),
        path: finding.place.map(|place| sources.get(place.source).name.clone()),
        line: position.map(|position| position.line),
        column: position.map(|position| position.column),
        help: finding.help.clone(),
        grade: finding.grade.name(),
        sources: finding.sources.clone(),
        related: finding
            .related
            .iter()
            .map(|(place, label)| related_location_to_json(*place, label, sources))
            .collect(),
        acknowledged: finding.acknowledged.clone(),
        accepted: finding.accepted.as_ref().map(Into::into),
        has_suggestion: !finding.suggestion.is_empty(),
    }
}

fn related_location_to_json(place: Place, label: &str, sources: &Sources) -> RelatedLocationV1 {
    let position = sources.position(place);
    RelatedLocationV1 {
        path: sources.get(place.source).name.clone(),
        line: position.line,
        column: position.column,
        label: label.to_owned(),
    }
}

fn skipped_rule_to_json(not_checked: &NotChecked) -> SkippedRuleV1 {
    SkippedRuleV1 {
        rule: not_checked.code,
        object: not_checked.object.clone(),
        why: not_checked.why.name(),
        detail: not_checked.detail.clone(),
    }
}
