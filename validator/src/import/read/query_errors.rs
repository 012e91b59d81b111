//! Explains what sqlcmd, Management Studio and `Invoke-Sqlcmd` leave in place of a result.

use super::console::ConsoleLine;
use crate::import::record::ParsedExport;
use crate::import::views::View;

const FORMAT_NAME: &str = "a query that failed";

/// The known causes: words or numbers of the message in lower case, and the cause with its remedy.
const CAUSES: [(&[&str], &str); 7] = [
    (
        &["view server", "view any definition", "permission", " 300,", " 297,", " 229,"],
        "the login lacks a permission; it needs VIEW SERVER STATE and VIEW ANY DEFINITION",
    ),
    (
        &["certificate", "zertifikat", "certificat", "principal name is incorrect"],
        "the server's certificate is not trusted; if you trust the server, add -C to sqlcmd, or \
         -TrustServerCertificate to Invoke-Sqlcmd",
    ),
    (&["login failed", " 18456,", " 18452,", "sspi"], "SQL Server refused the login"),
    (
        &["network-related", "timeout expired", "named pipes provider", "tcp provider", "locating server"],
        "the instance was not reached; check its name, and that it runs",
    ),
    (
        &["invalid object name", " 208,"],
        "the instance lacks the views of availability groups; it must be SQL Server 2012 or later",
    ),
    (
        &["incorrect syntax", " 102,", " 156,"],
        "its text is damaged; write it again with `callboard import --query -o replicas.sql`",
    ),
    (&["invalid filename", "opening or operating on file"], "sqlcmd could not open the file with the query"),
];

/// Whether a line begins an error message. SQL Server numbers those in every language: `Msg 300, Level 14,`.
pub(super) fn begins_message(text: &str) -> bool {
    let text = text.trim_start();
    let is_numbered = |part: &str| {
        let words: Vec<&str> = part.split_whitespace().take(3).collect();
        matches!(words[..], [label, number] if label.starts_with(char::is_alphabetic) && number.parse::<u32>().is_ok())
    };
    ["Sqlcmd:", "Invoke-Sqlcmd :", "Invoke-Sqlcmd:"].iter().any(|start| text.starts_with(start))
        || text.split(", ").take(3).filter(|part| is_numbered(part)).count() == 3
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
    let text = lines[..length].iter().map(|line| line.text).collect::<Vec<_>>().join(" ").to_lowercase();
    let cause = CAUSES.iter().find(|(marks, _)| marks.iter().any(|mark| text.contains(mark)));
    let cause = cause.map_or("`callboard explain` with its message may tell why", |(_, cause)| cause);
    report(first.number, format!("the query failed: {cause}"), export);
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
