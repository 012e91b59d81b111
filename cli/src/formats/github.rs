//! Writes findings as GitHub Actions workflow commands, which annotate the source lines.

use std::collections::BTreeSet;
use std::io::{self, Write};

use callboard_text::printable_lines;
use callboard_validator::finding::{Finding, NotChecked, Report, Severity};

use super::{SourcePosition, ValidationResults, repository_path, rule_heading};

/// Writes one command per distinct finding. Rules that were not checked become debug messages.
pub(super) fn write_annotations(checked: ValidationResults<'_>, out: &mut dyn Write) -> io::Result<()> {
    let mut written = BTreeSet::new();
    for (name, report) in checked.reports_by_file() {
        let findings = report.findings.iter().map(|finding| finding_annotation(finding, name, report));
        let skipped = report.not_checked.iter().map(|skipped| skipped_rule_debug_message(skipped, name));
        for line in findings.chain(skipped) {
            if !written.contains(&line) {
                writeln!(out, "{line}")?;
                written.insert(line);
            }
        }
    }
    Ok(())
}

fn finding_annotation(finding: &Finding, name: &str, report: &Report) -> String {
    let command = match finding.severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info => "notice",
    };
    let position = SourcePosition::from_finding(finding, report);
    let mut properties = format!(
        "file={}",
        escape_workflow_property(&repository_path(position.map_or(name, |position| position.path)))
    );
    if let Some(SourcePosition { start, .. }) = position {
        properties.push_str(&format!(",line={},col={}", start.line, start.column));
    }
    let help = finding.help.as_deref().map_or(String::new(), |help| format!("\nhelp: {help}"));
    format!(
        "::{command} {properties},title={}::{}",
        escape_workflow_property(&rule_heading(finding.code)),
        escape_workflow_message(&format!("{}{help}", finding.message))
    )
}

fn skipped_rule_debug_message(skipped: &NotChecked, name: &str) -> String {
    let NotChecked { object, detail, why, .. } = skipped;
    let text =
        format!("{name}: not checked: {}: {object}: {detail} ({})", rule_heading(skipped.code), why.name());
    format!("::debug::{}", escape_workflow_message(&text))
}

/// Escapes the message of a workflow command. The runner decodes only these three escapes.
fn escape_workflow_message(text: &str) -> String {
    printable_lines(text).replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A")
}

fn escape_workflow_property(text: &str) -> String {
    escape_workflow_message(text).replace(':', "%3A").replace(',', "%2C")
}
