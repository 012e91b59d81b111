//! Writes findings as SARIF 2.1.0. A skipped rule is a notification and not a result, because code scanning
//! raises an alert for every result.

mod log;
mod text;

use std::collections::{BTreeMap, BTreeSet};

use callboard_text::fingerprint;
use callboard_validator::finding::{Finding, NotChecked, Report, Severity};
use callboard_validator::rule::Rule;
use callboard_validator::source::Place;

use self::log::*;
use self::text::{escape_message, path_to_uri};
use super::repository_path;
use super::{SourcePosition, ValidationResults, rule_heading};

const SARIF_SCHEMA_URL: &str =
    "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

/// Builds the SARIF log for all checked files.
pub(super) fn build_sarif_log(checked: ValidationResults<'_>) -> SarifLog {
    let rules = reported_or_skipped_rules(checked);
    let mut results = Vec::new();
    let mut seen = BTreeMap::new();
    let mut notifications = Vec::new();
    for (name, report) in checked.reports_by_file() {
        for finding in &report.findings {
            push_or_count_duplicate(
                finding_to_result(finding, name, report, &rules),
                &mut results,
                &mut seen,
            );
        }
        notifications.extend(
            report.not_checked.iter().map(|skipped| skipped_rule_notification(skipped, name, &rules)),
        );
    }
    make_fingerprints_unique(&mut results);
    let driver = ToolDriver {
        name: "callboard",
        version: env!("CARGO_PKG_VERSION"),
        semantic_version: env!("CARGO_PKG_VERSION"),
        rules: rules.iter().map(|rule| rule_descriptor(rule)).collect(),
    };
    let targets: BTreeSet<&str> = checked.names.iter().map(String::as_str).collect();
    let artifacts = targets
        .into_iter()
        .map(|name| SarifArtifact { location: artifact_location(name), roles: ["analysisTarget"] })
        .collect();
    let invocation =
        Invocation { execution_successful: checked.is_complete, tool_execution_notifications: notifications };
    let run = SarifRun {
        tool: SarifTool { driver },
        invocations: [invocation],
        artifacts,
        results,
        column_kind: "unicodeCodePoints",
    };
    SarifLog { schema: SARIF_SCHEMA_URL, version: "2.1.0", runs: [run] }
}

/// Returns the rules that have a finding or were skipped, sorted by code.
fn reported_or_skipped_rules(checked: ValidationResults<'_>) -> Vec<&'static Rule> {
    let rule_codes = |report: &Report| {
        let findings = report.findings.iter().map(|finding| finding.code);
        findings.chain(report.not_checked.iter().map(|skipped| skipped.code)).collect::<Vec<_>>()
    };
    let codes: BTreeSet<&str> = checked.reports.iter().flat_map(rule_codes).collect();
    super::problems::all_rules().filter(|rule| codes.contains(rule.code)).collect()
}

fn rule_index(code: &str, rules: &[&Rule]) -> usize {
    rules.iter().position(|rule| rule.code == code).expect("every rule that is mentioned is in the table")
}

fn rule_descriptor(rule: &'static Rule) -> RuleDescriptor {
    RuleDescriptor {
        id: rule.code,
        name: rule.name,
        short_description: SarifMessage { text: rule.summary.to_owned() },
        full_description: SarifMessage { text: full_description(rule) },
        help: RuleHelp {
            text: format!("{}: {}", rule_heading(rule.code), rule.summary),
            markdown: rule.page,
        },
        default_configuration: RuleConfiguration { level: sarif_level(rule.severity) },
        properties: RuleProperties { grade: rule.grade.name(), sources: rule.sources },
    }
}

/// Returns the first paragraph of a rule's documentation on one line, because GitHub requires SARIF's
/// `fullDescription`.
fn full_description(rule: &Rule) -> String {
    let paragraph = rule.page.split("\n\n").find_map(|part| part.strip_prefix("**What it checks.**"));
    paragraph.unwrap_or(rule.summary).split_whitespace().collect::<Vec<_>>().join(" ")
}

fn sarif_level(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info => "note",
    }
}

fn finding_to_result(finding: &Finding, name: &str, report: &Report, rules: &[&Rule]) -> SarifResult {
    let path = SourcePosition::from_finding(finding, report).map_or(name, |position| position.path);
    SarifResult {
        rule_id: finding.code,
        rule_index: rule_index(finding.code, rules),
        kind: "fail",
        level: sarif_level(finding.severity),
        message: escape_message(&finding.message),
        locations: [SarifLocation {
            id: None,
            physical_location: physical_location(finding.place, name, report),
            logical_locations: vec![LogicalLocation { name: finding.object.clone() }],
            message: None,
        }],
        related_locations: related_locations(finding, report),
        partial_fingerprints: Fingerprints {
            finding: fingerprint(&[finding.code, &repository_path(path), &finding.object]),
            line: String::new(),
        },
        occurrence_count: 1,
        suppressions: suppressions(finding),
        properties: ResultProperties {
            object: finding.object.clone(),
            help: finding.help.clone(),
            grade: finding.grade.name(),
            sources: finding.sources.clone(),
        },
    }
}

/// Adds a result, or increments the count of an identical one. Duplicates arise because each scenario reads
/// its estate again.
fn push_or_count_duplicate(
    result: SarifResult,
    results: &mut Vec<SarifResult>,
    seen: &mut BTreeMap<String, usize>,
) {
    let serialized = serde_json::to_string(&result).expect("strings and numbers can be written");
    if let Some(known) = seen.get(&serialized) {
        results[*known].occurrence_count += 1;
    } else {
        seen.insert(serialized, results.len());
        results.push(result);
    }
}

/// Makes fingerprints unique by appending a sequence number. Line numbers would change with every edit.
fn make_fingerprints_unique(results: &mut [SarifResult]) {
    let mut known: BTreeMap<String, usize> = BTreeMap::new();
    for result in results {
        let key = &mut result.partial_fingerprints.finding;
        let count = known.entry(key.clone()).or_default();
        *count += 1;
        key.push_str(&format!(":{count}"));
        result.partial_fingerprints.line = key.clone();
    }
}

/// Converts an `[[acknowledge]]` entry into an in-source suppression, and an accepted cause into an external one.
fn suppressions(finding: &Finding) -> Vec<Suppression> {
    let in_source = finding.acknowledged.clone().map(|reason| ("inSource", reason));
    let external = finding.accepted.as_ref().map(|terms| ("external", terms.to_string()));
    let all = in_source.into_iter().chain(external);
    all.map(|(kind, justification)| Suppression { kind, status: "accepted", justification }).collect()
}

fn related_locations(finding: &Finding, report: &Report) -> Vec<SarifLocation> {
    let places = finding.related.iter().enumerate();
    places
        .map(|(number, (place, label))| SarifLocation {
            id: Some(number + 1),
            physical_location: physical_location(Some(*place), "", report),
            logical_locations: Vec::new(),
            message: Some(escape_message(label)),
        })
        .collect()
}

fn physical_location(place: Option<Place>, name: &str, report: &Report) -> PhysicalLocation {
    let Some(position) = place.map(|place| SourcePosition::from_byte_span(place, report)) else {
        // GitHub requires a region in every result.
        let region = SourceRegion { start_line: 1, start_column: 1, end_line: 1, end_column: 1 };
        return PhysicalLocation { artifact_location: artifact_location(name), region: Some(region) };
    };
    let region = SourceRegion {
        start_line: position.start.line,
        start_column: position.start.column,
        end_line: position.end.line,
        end_column: position.end.column,
    };
    PhysicalLocation { artifact_location: artifact_location(position.path), region: Some(region) }
}

fn artifact_location(name: &str) -> ArtifactLocation {
    ArtifactLocation { uri: path_to_uri(&repository_path(name)) }
}

fn skipped_rule_notification(skipped: &NotChecked, name: &str, rules: &[&Rule]) -> Notification {
    let NotChecked { code, object, why, detail } = skipped;
    Notification {
        associated_rule: RuleReference { id: code, index: rule_index(code, rules) },
        level: "note",
        message: escape_message(&format!(
            "{} was not checked: {object}: {detail} ({})",
            rule_heading(code),
            why.name()
        )),
        locations: [SarifLocation {
            id: None,
            physical_location: PhysicalLocation { artifact_location: artifact_location(name), region: None },
            logical_locations: vec![LogicalLocation { name: object.clone() }],
            message: None,
        }],
        properties: NotificationProperties { why: why.name() },
    }
}
