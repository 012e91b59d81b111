//! Handles `[[acknowledge]]` entries, by which users accept a warning with a reason and an optional expiry
//! date.

use crate::document::estate::AcknowledgeDocument;
use crate::finding::codes::SYN012;
use crate::finding::{Finding, Severity};
use crate::reader::Reader;
use crate::reader::names::report_unknown_name;
use crate::rules::{RULES, by_code};
use crate::source::Located;
use crate::survey::Survey;

/// Reports `[[acknowledge]]` entries that name an unknown rule. Like any unknown name, this prevents a
/// simulation.
pub(crate) fn check_acknowledged_codes(survey: &Survey, reader: &mut Reader<'_>) {
    for acknowledge in survey.document.acknowledge.iter().chain(&survey.expired_acknowledgments) {
        let rule = acknowledge.value.rule.located();
        if let Some(rule) = rule.filter(|rule| by_code(rule.value).is_none()) {
            report_unknown_name(reader, "rule", rule, RULES.iter().map(|rule| rule.code));
        }
    }
}

/// Checks that acknowledgments have a rule, a reason and a valid date, and reports those that have expired.
pub(crate) fn check_acknowledgments(survey: &Survey, reader: &mut Reader<'_>) {
    let in_force = survey.document.acknowledge.iter().map(|entry| (entry, false));
    let expired = survey.expired_acknowledgments.iter().map(|entry| (entry, true));
    for (acknowledge, is_expired) in in_force.chain(expired) {
        let Some(rule) = acknowledge.value.rule.text() else {
            let help = "name the rule: `rule = \"SSIS001\"`";
            reader.report_missing(
                &["rule"],
                "acknowledge",
                acknowledge.place,
                "an acknowledgment has no `rule`",
                help,
            );
            continue;
        };
        if acknowledge.value.reason.text().is_none_or(|reason| reason.trim().is_empty()) {
            let message = format!("the acknowledgment of {rule} has no `reason`");
            reader
                .report("SYN012", rule, acknowledge.place, message)
                .help("add `reason = \"...\"` to tell the next reader why");
        }
        check_expiry_date(acknowledge, rule, is_expired, reader);
    }
}

fn check_expiry_date(
    acknowledge: &Located<AcknowledgeDocument>,
    rule: &str,
    is_expired: bool,
    reader: &mut Reader<'_>,
) {
    let Some(written) = acknowledge.value.until.located() else { return };
    match acknowledge.value.last_day() {
        None => {
            let message = format!("`{}` is not a date", written.value);
            let help = "write year, month and day: `until = \"2027-01-31\"`";
            reader.report("SYN003", rule, written.place, message).help(help);
        }
        Some(until) if is_expired => {
            let message = format!("the acknowledgment of {rule} expired on {until}");
            let help = "fix the finding, or set a later date";
            reader.report("SYN012", rule, written.place, message).help(help);
        }
        Some(_) => {}
    }
}

/// Gives an acknowledged finding its reason, and downgrades a warning to information. Errors cannot be acknowledged.
pub(crate) fn apply_acknowledgment(survey: &Survey, finding: &mut Finding) {
    let applies = |acknowledge: &&Located<AcknowledgeDocument>| {
        acknowledge.value.rule.text().is_some_and(|rule| rule.trim().eq_ignore_ascii_case(finding.code))
    };
    let Some(acknowledge) = survey.document.acknowledge.iter().find(applies) else { return };
    if finding.severity == Severity::Error {
        return;
    }
    let reason = acknowledge.value.reason.text().unwrap_or("no reason given");
    let until = acknowledge.value.until.text().map_or(String::new(), |until| format!(" (until {until})"));
    finding.is_acknowledged_warning = finding.severity == Severity::Warning;
    finding.severity = Severity::Info;
    finding.acknowledged = Some(format!("{reason}{until}"));
    finding.help = Some(format!("acknowledged: {reason}{until}"));
}

/// Adds a note for each acknowledgment that matches no finding, or matches an error.
pub(crate) fn report_unused_acknowledgments(survey: &Survey, reader_findings: &mut Vec<Finding>) {
    let mut unused = Vec::new();
    for acknowledge in &survey.document.acknowledge {
        let Some(code) = acknowledge.value.rule.located() else { continue };
        let mut of_rule =
            reader_findings.iter().filter(|finding| finding.code.eq_ignore_ascii_case(code.value.trim()));
        let known = by_code(code.value.trim()).is_some();
        let (message, help) = match of_rule.next() {
            _ if !known => continue,
            None => (
                format!("the acknowledgment of {} matches no finding", code.value),
                "remove it if you no longer need it",
            ),
            Some(_)
                if reader_findings.iter().any(|finding| {
                    finding.code.eq_ignore_ascii_case(code.value.trim())
                        && finding.severity == Severity::Error
                }) =>
            {
                (
                    format!("the acknowledgment of {} does not apply to an error", code.value),
                    "you can acknowledge only warnings; fix the error, or skip the rule with --ignore",
                )
            }
            Some(_) => continue,
        };
        let mut finding = Finding::with_defaults(SYN012, code.value.clone(), Some(code.place), message);
        finding.severity(Severity::Info).help(help);
        unused.push(finding);
    }
    reader_findings.extend(unused);
}
