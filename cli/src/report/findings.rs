//! The findings of `validate`, grouped by rule, with the one to fix first at the top.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use callboard_sim::model::estate::Estate;
use callboard_validator::finding::{Finding, Report, Severity};
use callboard_validator::rules::by_code;
use schemars::JsonSchema;
use serde::Serialize;

use super::survival::{Case, Component};
use crate::analysis::findings::{finding_concerns_roles, role_of_finding};
use crate::answer::actions;
use crate::answer::findings::{severity_label, sorted_findings};
use crate::text::phrases::{quoted_name, to_sentence};

/// The code of the validation rule that reports a resource type as not simulated, which is no defect of the
/// cluster.
pub(super) const TYPE_NOT_SIMULATED_RULE: &str = "CLU010";
const QUORUM_LOST_RULE: &str = "CLU007";
/// The codes of the validation rules that warn that a role has no node, address or replica to fail over to.
const NO_FAILOVER_TARGET_RULES: [&str; 7] =
    ["CLU003", "CLU018", "CLU021", "CLU028", "CLU042", "CLU043", "CLU044"];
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
    pub(super) severity: &'static str,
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
            let key = (Reverse(finding.severity), finding.code, finding.acknowledged.is_some());
            by_rule.entry(key).or_default().push((place, finding));
        }
        by_rule.retain(|(_, code, _), _| *code != TYPE_NOT_SIMULATED_RULE);
        let mut groups: Vec<_> = by_rule
            .into_iter()
            .map(|((severity, ..), found)| (severity, FindingGroupV1::from_findings(estate, &found, parts)))
            .collect();
        groups.sort_by_key(|(severity, group)| (*severity, group.related_failure.is_none()));
        FindingGroupsV1 {
            errors: report.count(Severity::Error),
            warnings: report.count(Severity::Warning),
            notes: report.count(Severity::Info),
            groups: groups.into_iter().map(|(_, group)| group).collect(),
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
        let mut cases =
            parts.iter().filter(|part| part.kind.is_server_or_site()).flat_map(|part| &part.cases);
        FindingGroupV1 {
            rule: first.code,
            severity: severity_label(first.severity),
            is_urgent: first.severity > Severity::Info,
            findings: found.iter().take(MAX_LISTED_FINDINGS_PER_RULE).map(placed).collect(),
            more: found.len().saturating_sub(MAX_LISTED_FINDINGS_PER_RULE),
            fix: first
                .help
                .as_deref()
                .filter(|_| first.acknowledged.is_none() || first.severity > Severity::Info)
                .map(to_sentence),
            meaning: by_code(first.code).and_then(|rule| extract_rule_explanation(rule.page)),
            acknowledged: first.acknowledged.clone(),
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
    let effects = &replayed.assessment.effects;
    let is_error = finding.severity == Severity::Error;
    let victim = if effects.cluster_stop.is_some() {
        (finding.code == QUORUM_LOST_RULE).then(|| "the cluster".to_owned())
    } else {
        let mut lost = effects.roles_left_offline.iter().map(|lost| lost.impact.role);
        let lost = lost.find(|role| {
            (is_error || NO_FAILOVER_TARGET_RULES.contains(&finding.code))
                && role_of_finding(estate, finding) == Some(*role)
        });
        let mut wrong = effects.lasting_consequences.wrong_starts.keys().map(|one| &estate.resources[*one]);
        let wrong = wrong.find(|service| {
            is_error && finding_concerns_roles(estate, finding, &|role| role == service.group)
        });
        lost.map(|role| quoted_name(&estate.groups[role].name))
            .or_else(|| wrong.map(|service| quoted_name(&service.name)))
    };
    Some(FailureForFindingV1 {
        victim: victim?,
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
