//! The findings of `validate`, grouped by rule, with the one to fix first at the top.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use callboard_sim::model::estate::Estate;
use callboard_validator::finding::{Finding, Report, Severity};
use callboard_validator::rules::by_code;
use schemars::JsonSchema;
use serde::Serialize;

use super::failures::{Case, Part};
use crate::analysis::findings::{concerns_roles, role_of};
use crate::answer::actions;
use crate::answer::findings::{label, sorted_findings};
use crate::text::phrases::{name, sentence};

/// The rule that reports a limit of the simulation, not a defect of the cluster.
pub(super) const TYPE_NOT_SIMULATED: &str = "CLU010";
const QUORUM_LOST: &str = "CLU007";
/// The warnings that a role has no node, address or replica to fail over to.
const NO_FAILOVER_TARGET: [&str; 7] = ["CLU003", "CLU018", "CLU021", "CLU028", "CLU042", "CLU043", "CLU044"];
/// Maximum findings of one rule that are listed.
const MAX_LISTED: usize = 3;

/// The findings of an estate.
#[derive(Serialize, JsonSchema)]
pub(super) struct FindingGroupsV1 {
    /// The counts of `validate`.
    errors: usize,
    warnings: usize,
    notes: usize,
    /// The most urgent first. Limits of the simulation are in `basis`.
    pub(super) groups: Vec<FindingGroupV1>,
}

/// The findings of one rule and severity.
#[derive(Serialize, JsonSchema)]
pub(super) struct FindingGroupV1 {
    rule: &'static str,
    /// `error`, `warning` or `note`.
    pub(super) severity: &'static str,
    /// Whether it is an error or a warning.
    pub(super) is_urgent: bool,
    /// The first few findings.
    pub(super) findings: Vec<PlacedFindingV1>,
    /// The number of the others.
    more: usize,
    /// The fix for the first finding.
    pub(super) fix: Option<String>,
    /// The first paragraph of the rule's page.
    meaning: Option<String>,
    /// The owner's reason for accepting it.
    acknowledged: Option<String>,
    /// The loss of a server or site after which the subject of the finding does not work.
    pub(super) related_failure: Option<RelatedFailureV1>,
}

#[derive(Serialize, JsonSchema)]
pub(super) struct PlacedFindingV1 {
    pub(super) message: String,
    /// File and line.
    place: String,
}

#[derive(Serialize, JsonSchema)]
pub(super) struct RelatedFailureV1 {
    /// The thing that does not work afterwards, as a noun phrase.
    pub(super) victim: String,
    /// The fault, as it follows an "if".
    pub(super) fault: String,
    /// The number of its replay.
    replay: usize,
}

impl FindingGroupsV1 {
    pub(super) fn of(estate: &Estate, report: &Report, parts: &[Part<'_>]) -> FindingGroupsV1 {
        let mut by_rule: BTreeMap<_, Vec<(String, &Finding)>> = BTreeMap::new();
        for (place, finding, _) in sorted_findings(std::slice::from_ref(report)) {
            let key = (Reverse(finding.severity), finding.code, finding.acknowledged.is_some());
            by_rule.entry(key).or_default().push((place, finding));
        }
        by_rule.retain(|(_, code, _), _| *code != TYPE_NOT_SIMULATED);
        let mut groups: Vec<_> = by_rule
            .into_iter()
            .map(|((severity, ..), found)| (severity, FindingGroupV1::of(estate, &found, parts)))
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
    fn of(estate: &Estate, found: &[(String, &Finding)], parts: &[Part<'_>]) -> FindingGroupV1 {
        let first = found[0].1;
        let placed = |(place, finding): &(String, &Finding)| PlacedFindingV1 {
            message: sentence(&finding.message),
            place: place.clone(),
        };
        let mut cases = parts.iter().filter(|part| part.kind.has_nodes()).flat_map(|part| &part.cases);
        FindingGroupV1 {
            rule: first.code,
            severity: label(first.severity),
            is_urgent: first.severity > Severity::Info,
            findings: found.iter().take(MAX_LISTED).map(placed).collect(),
            more: found.len().saturating_sub(MAX_LISTED),
            fix: first
                .help
                .as_deref()
                .filter(|_| first.acknowledged.is_none() || first.severity > Severity::Info)
                .map(sentence),
            meaning: by_code(first.code).and_then(|rule| meaning(rule.page)),
            acknowledged: first.acknowledged.clone(),
            related_failure: cases.find_map(|case| related_failure(estate, first, case)),
        }
    }
}

fn related_failure(estate: &Estate, finding: &Finding, case: &Case<'_>) -> Option<RelatedFailureV1> {
    let replayed = case.replay.as_ref()?;
    let effects = &replayed.assessment.effects;
    let is_error = finding.severity == Severity::Error;
    let victim = if effects.cluster_stop.is_some() {
        (finding.code == QUORUM_LOST).then(|| "the cluster".to_owned())
    } else {
        let mut lost = effects.lost.iter().map(|lost| lost.impact.role);
        let lost = lost.find(|role| {
            (is_error || NO_FAILOVER_TARGET.contains(&finding.code))
                && role_of(estate, finding) == Some(*role)
        });
        let mut wrong = effects.aftermath.wrong_starts.keys().map(|one| &estate.resources[*one]);
        let wrong =
            wrong.find(|service| is_error && concerns_roles(estate, finding, &|role| role == service.group));
        lost.map(|role| name(&estate.groups[role].name)).or_else(|| wrong.map(|service| name(&service.name)))
    };
    Some(RelatedFailureV1 {
        victim: victim?,
        fault: actions::describe_action(estate, case.fault),
        replay: replayed.number,
    })
}

/// Extracts the paragraph "What it means" from the Markdown page of a rule, as one line.
fn meaning(page: &str) -> Option<String> {
    let (_, rest) = page.split_once("**What it means.**")?;
    let lines: Vec<&str> = rest.trim_start().lines().take_while(|line| !line.is_empty()).collect();
    Some(lines.join(" ").replace("**", ""))
}
