//! Writes findings as CSV, with the columns that database administrators filter on.

use std::io::{self, Write};

use ::csv::{QuoteStyle, Terminator, WriterBuilder};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::service::ServiceKind;
use callboard_text::printable_lines;
use callboard_validator::finding::{Finding, NotChecked, Report, Severity};

use super::{SourcePosition, ValidationResults, rule_heading};

const CSV_COLUMN_HEADERS: [&str; 7] =
    ["ComputerName", "InstanceName", "Check", "Category", "Status", "Details", "Remediation"];

/// Writes one row for each finding, and for each rule that was not checked.
pub(super) fn write_csv(checked: ValidationResults<'_>, out: &mut dyn Write) -> io::Result<()> {
    // The library would not quote a semicolon, which separates cells in Excel in many countries.
    let mut table =
        WriterBuilder::new().quote_style(QuoteStyle::Never).terminator(Terminator::CRLF).from_writer(out);
    table.write_record(CSV_COLUMN_HEADERS)?;
    for (_, report) in checked.reports_by_file() {
        for finding in &report.findings {
            table.write_record(finding_row(finding, report).each_ref().map(|text| escape_cell(text)))?;
        }
        for skipped in &report.not_checked {
            table.write_record(skipped_rule_row(skipped, report).each_ref().map(|text| escape_cell(text)))?;
        }
    }
    table.flush()
}

fn finding_row(finding: &Finding, report: &Report) -> [String; 7] {
    let (computer, instance) = computer_and_instance_names(&finding.object, report);
    let status = match finding.severity {
        Severity::Error => "Fail",
        Severity::Warning => "Warning",
        Severity::Info => "Info",
    };
    let details = match SourcePosition::from_finding(finding, report) {
        Some(position) => format!("{} ({position})", finding.message),
        None => finding.message.clone(),
    };
    let remediation = finding.help.clone().unwrap_or_default();
    [
        computer,
        instance,
        rule_heading(finding.code),
        rule_category(finding.code).to_owned(),
        status.to_owned(),
        details,
        remediation,
    ]
}

fn skipped_rule_row(skipped: &NotChecked, report: &Report) -> [String; 7] {
    let (computer, instance) = computer_and_instance_names(&skipped.object, report);
    let details = format!("{}: {} ({})", skipped.object, skipped.detail, skipped.why.name());
    [
        computer,
        instance,
        rule_heading(skipped.code),
        rule_category(skipped.code).to_owned(),
        "NotChecked".to_owned(),
        details,
        String::new(),
    ]
}

/// Returns the category name for a rule code's prefix.
fn rule_category(code: &str) -> &'static str {
    match code.trim_end_matches(|c: char| c.is_ascii_digit()) {
        "SSIS" => "SSIS",
        "DEL" => "Delegation",
        "CLU" | "PROBLEM" => "Cluster",
        "EXP" => "Expectation",
        _ => "Syntax",
    }
}

/// Returns the computer name and the instance name for a finding's object. Both are empty without an estate.
fn computer_and_instance_names(object: &str, report: &Report) -> (String, String) {
    let Some(estate) = report.estate.as_deref() else { return (String::new(), String::new()) };
    let is_node = estate.cluster.nodes.find(|node| node.name == object).is_some();
    let computer = if is_node { object } else { &estate.cluster.name };
    let instance = if is_sql_or_ssis(object, estate) { object } else { "" };
    (computer.to_owned(), instance.to_owned())
}

/// Returns true if the named resource or service is SQL Server, its agent or the SSIS service.
fn is_sql_or_ssis(object: &str, estate: &Estate) -> bool {
    let Some(id) = estate.resources.find(|resource| resource.name == object) else {
        let is_it = |kind: &ServiceKind| !matches!(kind, ServiceKind::Other);
        return estate.services.find(|service| service.name == object && is_it(&service.kind)).is_some();
    };
    match &estate.resources[id].kind {
        ResourceKind::SqlServer { .. } | ResourceKind::SqlServerAgent => true,
        ResourceKind::GenericService { service_name, .. } => {
            let is_service_of_ssis =
                service_name.get(..5).is_some_and(|start| start.eq_ignore_ascii_case("MsDts"));
            is_service_of_ssis || estate.intended_config(id).is_some()
        }
        _ => false,
    }
}

/// Prevents formula injection by prefixing an apostrophe. Text that already has apostrophes before a formula
/// gets one more, so that the escaping is reversible.
fn escape_cell(text: &str) -> String {
    let text = printable_lines(text);
    let is_formula = text.trim_start_matches('\'').starts_with(['=', '+', '-', '@', '\t', '\n']);
    let text = if is_formula { format!("'{text}") } else { text };
    if text.contains([',', ';', '\t', '"', '\r', '\n']) {
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        text
    }
}
