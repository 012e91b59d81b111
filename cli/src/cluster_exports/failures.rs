//! Explains the errors of the query and the collector, and sorts them into the user's and ours.

use std::collections::BTreeMap;
use std::fmt;

use callboard_diagnosis::reference::messages::Entry;
use callboard_diagnosis::reference::messages::find::{MatchQuality, search_messages};
use callboard_validator::import::{
    ErrorSource, ExportPart, Imported, Note, PartCondition, Right, ScriptError,
};

/// A cluster has fewer different errors than this, and each costs a search.
pub(super) const MAX_EXPLAINED: usize = 200;

pub(super) const LACKS_RIGHT: &str =
    "the login lacks a permission; it needs VIEW SERVER STATE and VIEW ANY DEFINITION";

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

/// The error of a statement that has waited too long for a lock.
const LOCK_TIMEOUT: u32 = 1222;

/// The numbers of SqlClient for a server that it cannot reach. They are the same in every language.
const NETWORK_ERRORS: [i32; 9] = [-1, 2, 53, 67, 258, 1225, 10060, 10061, 11001];

/// A reason why the query had no connection, for which the advice is its own.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ConnectionFailure {
    /// SQL Server has refused this Windows account.
    NoLogin(String),
    Anonymous,
    UntrustedDomain,
    Handshake,
    Network,
}

/// Whether a name is that of ANONYMOUS LOGON, in any language of Windows.
pub(super) fn is_anonymous(account: &str) -> bool {
    let account = account.to_uppercase();
    let Some((domain, name)) = account.split_once('\\') else { return false };
    domain.split([' ', '-']).any(|word| word == "NT")
        && ["ANON", "ANÓN", "ANÔN", "АНОН", "NÉVTELEN"].iter().any(|stem| name.contains(stem))
}

/// Returns the Windows account that a message quotes. Its name may have an apostrophe.
fn quoted_account(message: &str) -> Option<&str> {
    const QUOTES: [char; 2] = ['\'', '"'];
    message.match_indices('\\').find_map(|(at, _)| {
        let start = message[..at].rfind(QUOTES)? + 1;
        let mut ends = message[at..].match_indices(QUOTES).map(|(length, _)| at + length);
        let end = ends.find(|end| !message[end + 1..].starts_with(|c: char| c.is_ascii_alphanumeric()))?;
        Some(&message[start..end]).filter(|name| name.starts_with(char::is_alphanumeric))
    })
}

impl ConnectionFailure {
    /// `number` is that of SqlClient, if the file has it.
    pub(super) fn of(error: &ScriptError, number: Option<i32>) -> Option<ConnectionFailure> {
        Self::of_diagnosis(error, &diagnose(error)).or_else(|| match number? {
            18452 => Some(Self::UntrustedDomain),
            18456 => Self::of_refused_login(error),
            number => NETWORK_ERRORS.contains(&number).then_some(Self::Network),
        })
    }

    fn of_refused_login(error: &ScriptError) -> Option<ConnectionFailure> {
        let account = quoted_account(&error.message)?;
        Some(if is_anonymous(account) { Self::Anonymous } else { Self::NoLogin(account.to_owned()) })
    }

    fn of_diagnosis(error: &ScriptError, diagnosis: &Diagnosis) -> Option<ConnectionFailure> {
        let Diagnosis::Known(entry) = diagnosis else { return None };
        match entry.id {
            "delegation:D-43"
            | "computer account login"
            | "SQL error 18456, state 1"
            | "SQL error 18456, state 5"
            | "SQL error 18456, state 11" => Self::of_refused_login(error),
            id if id.starts_with("anonymous logon") => Some(Self::Anonymous),
            "delegation:D-61" | "empty login name" => Some(Self::UntrustedDomain),
            "handshake failed" | "handshake reset" => Some(Self::Handshake),
            "connection failed" | "server not found" | "login timeout" | "provider error 0"
            | "provider error 26" | "provider error 40" => Some(Self::Network),
            _ => None,
        }
    }
}

impl fmt::Display for ConnectionFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoLogin(account) => write!(
                f,
                "SQL Server refused the login of {account}; create one for it, with {}",
                Right::REQUIRED.map(Right::name).join(" and ")
            ),
            Self::Anonymous => f.write_str(
                "the account arrived as ANONYMOUS LOGON, which must get no login; to find the cause, run \
                 `callboard new chain`, then `callboard hop chain.toml --error \"ANONYMOUS LOGON\"`",
            ),
            Self::UntrustedDomain => f.write_str(
                "Windows could not verify the account, so a login would not help; to find the cause, run \
                 `callboard new chain`, then `callboard hop chain.toml --error \"untrusted domain\"`",
            ),
            Self::Handshake => f.write_str(
                "the TLS handshake failed; if the instance forces strict encryption, run the query of \
                 `callboard import --query` with `sqlcmd -Ns`",
            ),
            Self::Network => f.write_str(
                "no answer over the network; check the name, the service and the firewall, and list an \
                 instance with another port as NAME,PORT",
            ),
        }
    }
}

/// Whether a server has withheld a right without which it gives no result.
pub(crate) fn is_refused(imported: &Imported) -> bool {
    imported
        .notes
        .denials
        .iter()
        .flat_map(|denial| &denial.lacking)
        .any(|right| Right::REQUIRED.contains(right))
}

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
        (None, ErrorSource::Client | ErrorSource::Query { number: LOCK_TIMEOUT, .. }) => {
            Diagnosis::Surroundings
        }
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
    match ConnectionFailure::of_diagnosis(error, diagnosis) {
        // The entries of these messages say more about the cause.
        Some(ConnectionFailure::Handshake | ConnectionFailure::Network) | None => {}
        Some(failure) => return Some(failure.to_string()),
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
        error.line.map_or_default(|line| format!(", line {line}"))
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
    notes.bugs = bugs.into_iter().map(|(text, file)| Note::new(file, text)).collect();
    // Only the first few findings are printed.
    let at = notes.findings.len().min(1);
    notes.findings.splice(at..at, notes.bugs.clone());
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
