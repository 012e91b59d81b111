//! Reads what sqlcmd, Management Studio, `Invoke-Sqlcmd` and the weekly script leave in place of a result.

use super::console::ConsoleLine;
use crate::record::ParsedExport;
use crate::script_errors::{ErrorSource, ScriptError};
use crate::views::View;

const FORMAT_NAME: &str = "a query that failed";

/// Whether a line begins an error message. SQL Server numbers those in every language: `Msg 300, Level 14,`.
pub(super) fn begins_message(text: &str) -> bool {
    let text = text.trim_start();
    let is_numbered = |part: &str| {
        let words: Vec<&str> = part.split_whitespace().take(3).collect();
        matches!(words[..], [label, number] if label.starts_with(char::is_alphabetic) && number.parse::<u32>().is_ok())
    };
    ["weekly.ps1:", "Sqlcmd:", "Invoke-Sqlcmd :", "Invoke-Sqlcmd:"]
        .iter()
        .any(|start| text.starts_with(start))
        || text.contains(',')
            && text.split(", ").take(3).filter(|part| is_numbered(part)).count() == 3
            && text.matches(", ").count() > 2
}

/// Reads the messages of a failed query, and returns the number of lines consumed.
pub(super) fn read_messages(lines: &[ConsoleLine<'_>], export: &mut ParsedExport) -> Option<usize> {
    /// The most lines that one message takes, as PowerShell wraps it.
    const MESSAGE_LINES: usize = 8;
    let first = lines.first().filter(|line| begins_message(line.text))?;
    let continues = |at: &usize| {
        let text = lines[*at].text;
        !text.is_empty() && !text.contains("_name") && !super::query::looks_like_row(text)
    };
    let length = 1 + (1..lines.len()).take(MESSAGE_LINES).take_while(continues).count();
    let message = lines[..length].iter().map(|line| line.text.trim()).collect::<Vec<_>>().join(" ");
    let numbers: Vec<Option<u32>> =
        first.text.split(", ").map(|part| part.split_whitespace().nth(1)?.parse().ok()).collect();
    let source =
        numbers[0].map_or(ErrorSource::Client, |number| ErrorSource::Query { statement: None, number });
    report(first.number, format!("the query failed: {message}"), export);
    export.errors.push(ScriptError { source, line: numbers.last().copied().flatten(), message });
    Some(length)
}

/// Says why a result has no rows. `view` is `None` for the replicas.
pub(super) fn report_empty_result(
    view: Option<View>,
    heading: &ConsoleLine<'_>,
    below: &[ConsoleLine<'_>],
    export: &mut ParsedExport,
) {
    // The message that follows has the cause.
    if below.iter().find(|line| !line.text.is_empty()).is_some_and(|line| begins_message(line.text)) {
        return;
    }
    let text = match view {
        None => {
            "the query returned no rows for replicas: this instance has no availability group, or the login \
             lacks VIEW ANY DEFINITION"
        }
        Some(View::Cluster | View::Member) => {
            "the query returned no rows for the cluster: the node has no quorum or is in no cluster, or Always \
             On is not enabled; run it on the primary"
        }
        Some(_) => return,
    };
    report(heading.number, text.to_owned(), export);
}

fn report(line: usize, text: String, export: &mut ParsedExport) {
    if export.findings.last().is_none_or(|(_, last)| *last != text) {
        export.findings.push((line, text));
    }
    export.has_failed_query = true;
    if export.records.is_empty() {
        export.format = FORMAT_NAME;
    }
}
