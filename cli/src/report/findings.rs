//! The findings of `validate`, grouped by rule, with the one to fix first at the top.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use callboard_diagnosis::findings::{Victim, victim_of_finding};
use callboard_sim::model::estate::Estate;
use callboard_text::phrases::{quoted_name, to_sentence};
use callboard_validator::finding::{Finding, Report, Severity};
use callboard_validator::rule::Implication;
use callboard_validator::rules::by_code;
use schemars::JsonSchema;
use serde::Serialize;

use super::survival::{Case, Component};
use crate::answer::findings::{severity_label, sorted_findings};
use crate::answer::phrases::actions;
use crate::json::accepted::AcceptanceV1;

/// Maximum findings of one rule that are listed.
const MAX_LISTED_FINDINGS_PER_RULE: usize = 3;

/// The validation findings of an estate, grouped by rule.
#[derive(Serialize, JsonSchema)]
pub(super) struct FindingGroupsV1 {
    /// The number of errors that `validate` reports.
    errors: usize,
    warnings: usize,
    notes: usize,
    /// The groups of findings, the most urgent first. Limits of the simulation are listed in `basis` instead.
    pub(super) groups: Vec<FindingGroupV1>,
}

/// The findings of one validation rule that have the same severity.
#[derive(Serialize, JsonSchema)]
pub(super) struct FindingGroupV1 {
    rule: &'static str,
    /// The severity of the findings: `error`, `warning` or `note`.
    severity: &'static str,
    /// The typed form of `severity`.
    #[serde(skip)]
    pub(super) level: Severity,
    /// Whether the findings are errors or warnings, not notes.
    pub(super) is_urgent: bool,
    /// The first few findings of the group.
    pub(super) findings: Vec<LocatedFindingV1>,
    /// The number of the group's findings that are not listed.
    more: usize,
    /// The fix for the first finding of the group.
    pub(super) fix: Option<String>,
    /// The explanation of the validation rule, from the first paragraph of its page.
    meaning: Option<String>,
    /// The reason that the estate gives for accepting the finding.
    acknowledged: Option<String>,
    /// The decision in `callboard-accepted.toml`; missing if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    accepted: Option<AcceptanceV1>,
    /// The loss of a server or site after which the role or service in the finding does not work.
    pub(super) related_failure: Option<FailureForFindingV1>,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "PlacedFindingV1")]
pub(super) struct LocatedFindingV1 {
    pub(super) message: String,
    /// The file and line of the finding.
    place: String,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "RelatedFailureV1")]
pub(super) struct FailureForFindingV1 {
    /// The role, service or cluster that does not work after the failure, as a noun phrase.
    pub(super) victim: String,
    /// The fault as a clause that can follow "if", such as `N1 loses power`.
    pub(super) fault: String,
    /// The number that identifies the replay (simulated timeline) of the failure in the report.
    replay: usize,
}

impl FindingGroupsV1 {
    pub(super) fn from_validation(
        estate: &Estate,
        report: &Report,
        parts: &[Component<'_>],
    ) -> FindingGroupsV1 {
        let mut by_rule: BTreeMap<_, Vec<(String, &Finding)>> = BTreeMap::new();
        for (place, finding, _) in sorted_findings(std::slice::from_ref(report)) {
            // The page lists these with the limits of the simulation.
            if finding.implies(Implication::SimulationLimit) {
                continue;
            }
            // An accepted finding must not hide an open one of the same rule behind its reason.
            let key = (
                Reverse(finding.severity),
                finding.code,
                finding.acknowledged.is_some(),
                finding.accepted.as_ref().map(ToString::to_string),
            );
            by_rule.entry(key).or_default().push((place, finding));
        }
        let mut groups: Vec<_> =
            by_rule.values().map(|found| FindingGroupV1::from_findings(estate, found, parts)).collect();
        // Of one severity, the findings whose harm a replay shows are the ones to fix first.
        groups.sort_by_key(|group| (Reverse(group.level), group.related_failure.is_none()));
        FindingGroupsV1 {
            errors: report.count(Severity::Error),
            warnings: report.count(Severity::Warning),
            notes: report.count(Severity::Info),
            groups,
        }
    }
}

impl FindingGroupV1 {
    fn from_findings(
        estate: &Estate,
        found: &[(String, &Finding)],
        parts: &[Component<'_>],
    ) -> FindingGroupV1 {
        let first = found[0].1;
        let placed = |(place, finding): &(String, &Finding)| LocatedFindingV1 {
            message: to_sentence(&finding.message),
            place: place.clone(),
        };
        // Any role stops with its own disk or address, so only a lost server or site shows a mistake.
        let mut cases =
            parts.iter().filter(|part| part.kind.is_server_or_site()).flat_map(|part| &part.cases);
        FindingGroupV1 {
            rule: first.code,
            severity: severity_label(first.severity),
            level: first.severity,
            is_urgent: first.severity > Severity::Info,
            findings: found.iter().take(MAX_LISTED_FINDINGS_PER_RULE).map(placed).collect(),
            more: found.len().saturating_sub(MAX_LISTED_FINDINGS_PER_RULE),
            // Nobody needs to be told how to fix what they have accepted.
            fix: first
                .help
                .as_deref()
                .filter(|_| first.acknowledged.is_none() && first.accepted.is_none())
                .map(to_sentence),
            meaning: by_code(first.code).and_then(|rule| extract_rule_explanation(rule.page)),
            acknowledged: first.acknowledged.clone(),
            accepted: first.accepted.as_ref().map(Into::into),
            related_failure: cases.find_map(|case| find_failure_for_finding(estate, first, case)),
        }
    }
}

fn find_failure_for_finding(
    estate: &Estate,
    finding: &Finding,
    case: &Case<'_>,
) -> Option<FailureForFindingV1> {
    let replayed = case.replay.as_ref()?;
    Some(FailureForFindingV1 {
        victim: match victim_of_finding(estate, finding, &replayed.assessment.effects)? {
            Victim::Cluster => "the cluster".to_owned(),
            Victim::Role(role) => quoted_name(&estate.groups[role].name),
            Victim::Service(service) => quoted_name(&estate.resources[service].name),
        },
        fault: actions::describe_action(estate, case.fault),
        replay: replayed.number,
    })
}

/// Extracts the paragraph "What it means" from the Markdown page of a rule, as one line.
fn extract_rule_explanation(page: &str) -> Option<String> {
    let (_, rest) = page.split_once("**What it means.**")?;
    let lines: Vec<&str> = rest.trim_start().lines().take_while(|line| !line.is_empty()).collect();
    Some(lines.join(" ").replace("**", ""))
}
