//! Explains the errors of the query and the collector, and sorts them into the user's and ours.

use std::collections::BTreeMap;

use callboard_validator::import::{ErrorSource, ExportPart, Imported, Note, PartCondition, ScriptError};

use crate::reference::messages::Entry;
use crate::reference::messages::find::{MatchQuality, search_messages};

/// A cluster has fewer different errors than this, and each costs a search.
const MAX_EXPLAINED: usize = 200;

const LACKS_RIGHT: &str = "the login lacks a permission; it needs VIEW SERVER STATE and VIEW ANY DEFINITION";

/// What the query adds to a known message, by the id of that.
const ADVICE: [(&str, &str); 2] = [
    (
        "SEC_E_UNTRUSTED_ROOT",
        "if you trust the server, add -C to sqlcmd, or -TrustServerCertificate to Invoke-Sqlcmd",
    ),
    ("SQL error 300", "it needs VIEW SERVER STATE and VIEW ANY DEFINITION"),
];

/// The exceptions for rights, the network and missing features, and that of the collector's own messages.
const EXCEPTIONS_OF_SURROUNDINGS: [&str; 11] = [
    "ActiveDirectoryServerDownException",
    "CimException",
    "ClusterCmdletException",
    "COMException",
    "CommandNotFoundException",
    "IOException",
    "PSRemotingTransportException",
    "SecurityException",
    "UnauthorizedAccessException",
    "Win32Exception",
    "WriteErrorException",
];

enum Diagnosis {
    MissingRight,
    Known(&'static Entry),
    /// Its own text is all that there is to say.
    Surroundings,
    ProbablyOurs,
}

fn diagnose(error: &ScriptError) -> Diagnosis {
    if error.source.is_refusal() {
        return Diagnosis::MissingRight;
    }
    let found = match error.source {
        ErrorSource::Query { statement: Some(_), number } => {
            search_messages(&format!("Msg {number}, {}", error.message))
        }
        _ => search_messages(&error.message),
    };
    match (found.matches.first().filter(|_| found.quality != MatchQuality::Topic), &error.source) {
        (Some(entry), _) => Diagnosis::Known(entry),
        (None, ErrorSource::Client) => Diagnosis::Surroundings,
        (None, ErrorSource::Collector { exception, .. })
            if EXCEPTIONS_OF_SURROUNDINGS.contains(&exception.as_str()) =>
        {
            Diagnosis::Surroundings
        }
        (None, ErrorSource::Collector { .. } | ErrorSource::Query { .. }) => Diagnosis::ProbablyOurs,
    }
}

/// Returns the meaning of a message that a file has in place of the whole result.
fn describe(error: &ScriptError, diagnosis: &Diagnosis) -> Option<String> {
    if !matches!(error.source, ErrorSource::Client | ErrorSource::Query { statement: None, .. }) {
        return None;
    }
    match diagnosis {
        Diagnosis::MissingRight => Some(LACKS_RIGHT.to_owned()),
        Diagnosis::Known(entry) => {
            let advice = ADVICE.iter().find(|(id, _)| *id == entry.id).map(|(_, advice)| *advice);
            Some(format!(
                "{}; {}",
                entry.title,
                advice.unwrap_or("`callboard explain` with its message has the fix")
            ))
        }
        Diagnosis::Surroundings | Diagnosis::ProbablyOurs => None,
    }
}

/// Leaves the message out, because that may have names.
fn describe_bug(error: &ScriptError) -> String {
    let place = match &error.source {
        ErrorSource::Client => "query".to_owned(),
        ErrorSource::Query { statement: None, number } => format!("query, error {number}"),
        ErrorSource::Query { statement: Some(name), number } => {
            format!("query, statement {name}, error {number}")
        }
        ErrorSource::Collector { part, exception } => format!("collector, part {part}, {exception}"),
    };
    format!(
        "this is probably a bug of ours; please send in these words, which have no names: \"callboard {}, {place}{}\"",
        env!("CARGO_PKG_VERSION"),
        error.line.map(|line| format!(", line {line}")).unwrap_or_default()
    )
}

/// Replaces the messages in the findings of an import by their meaning, and adds a finding for each bug.
pub(crate) fn explain(mut imported: Imported) -> Imported {
    let notes = &mut imported.notes;
    let mut bugs = BTreeMap::new();
    for (file, error) in notes.script_errors.iter().take(MAX_EXPLAINED) {
        let diagnosis = diagnose(error);
        if let Some(meaning) = describe(error, &diagnosis) {
            for note in notes.findings.iter_mut().chain(&mut notes.doubts) {
                if let Some(lead) = note.text.strip_suffix(&error.message) {
                    note.text = format!("{lead}{meaning}");
                }
            }
        }
        if matches!(diagnosis, Diagnosis::ProbablyOurs) {
            bugs.entry(describe_bug(error)).or_insert(file);
        }
    }
    // Only the first few findings are printed.
    let at = notes.findings.len().min(1);
    notes.findings.splice(at..at, bugs.into_iter().map(|(text, file)| Note { place: file.clone(), text }));
    imported
}

/// Does the same for a file that has nothing but an error.
pub(super) fn explain_part(mut part: ExportPart) -> ExportPart {
    if let (Some(error), PartCondition::Unreadable(why)) =
        (part.errors().first().cloned(), &mut part.condition)
    {
        let diagnosis = diagnose(&error);
        if let Some(meaning) = describe(&error, &diagnosis) {
            *why = why.replace(&error.message, &meaning);
        } else if matches!(diagnosis, Diagnosis::ProbablyOurs) {
            *why = format!("{}; {}", why.trim_end_matches('.'), describe_bug(&error));
        }
    }
    part
}
