//! Reads what a known message says about a logon. Its entry states the symptom.

use callboard_sim::call_chain::{ReportedError, Symptom};

use super::Entry;
use super::find::{MatchQuality, MessageSearchResult, find_by_hint, search_messages};
use super::traits::LogonSymptom;
use super::words::{WordSet, split_words};

/// Reads a message that somebody gives as a logon error. For any other text, the symptom is [`Symptom::Unknown`].
pub fn recognize(message: &str) -> ReportedError {
    let found = search_messages(message);
    let matches = if found.quality == MatchQuality::Topic { &[] } else { found.matches.as_slice() };
    let hinted = find_by_hint(&split_words(message)).map(|(entry, _)| entry);
    report(message, matches.iter().copied().filter(|entry| found.advice_applies(entry)).chain(hinted))
}

/// Returns what `explain` says about a text with a known message, about a logon or not.
pub fn explanation(message: &str) -> Option<Entry> {
    let found = search_messages(message);
    found.explanations().first().filter(|_| found.quality != MatchQuality::Topic).map(|best| best.entry)
}

/// A message that somebody got from the SSIS service.
#[derive(Clone, Copy)]
pub enum SsisError {
    DoubleHop,
    Other(&'static Entry),
}

/// Reads a message as one from the SSIS service, where "Access is denied" has causes of its own.
pub fn recognize_for_ssis(message: &str) -> Option<SsisError> {
    if recognize(message).symptom == Symptom::Anonymous {
        return Some(SsisError::DoubleHop);
    }
    let found = search_messages(&format!("Integration Services: {message}"));
    found.matches.first().copied().filter(|_| found.quality != MatchQuality::Topic).map(SsisError::Other)
}

impl MessageSearchResult {
    /// Whether an event quotes the error, which is then about the logon of a service and not of a user.
    pub fn is_inside_event(&self) -> bool {
        self.outer.is_some_and(|outer| outer.codes.iter().any(|code| code.event_source().is_some()))
    }

    /// Returns the logon error that the best match is.
    pub fn logon_error(&self, message: &str) -> ReportedError {
        report(message, self.matches.iter().copied().take(1).filter(|entry| self.advice_applies(entry)))
    }
}

/// Returns the entry that has the reason which a message states.
pub(crate) fn entry_of_reason(error: &ReportedError) -> Option<&'static Entry> {
    let id = error.reason?;
    super::entries().find(|entry| entry.id == id)
}

fn report(message: &str, entries: impl Iterator<Item = &'static Entry>) -> ReportedError {
    let words = split_words(message);
    let words = WordSet::new(&words);
    let fits = |one: &&LogonSymptom| one.conditions.is_empty() || words.has_any(one.conditions);
    let mut entries = entries.peekable();
    let with_reason = entries.peek().copied().filter(|entry| entry.traits.reason.is_some());
    let with_general = entries.flat_map(|entry| [entry].into_iter().chain(entry.more_general_messages()));
    let mut fitting = with_general.flat_map(|entry| entry.traits.symptoms).filter(fits).copied();
    let of_text = fitting.next();
    let second = of_text.filter(|first| !first.conditions.is_empty()).and_then(|first| {
        fitting.next().filter(|next| next.conditions == first.conditions && next.symptom != first.symptom)
    });

    let stated = match (with_reason.and_then(|entry| entry.traits.reason), of_text) {
        (Some(reason), None) => Some(reason.family),
        (Some(reason), Some(outer)) if reason.family.symptom != Symptom::Stated => {
            Some(LogonSymptom { symptom: reason.family.symptom, ..outer })
        }
        _ => of_text,
    };
    let symptom = stated.map_or(Symptom::Unknown, |one| one.symptom);
    ReportedError {
        symptom,
        targets: stated.map_or(&[], |one| one.targets),
        account: read_account(message, symptom),
        is_over_tcp: words.has_any(&["tcp"]),
        reason: with_reason.map(|entry| entry.id),
        database: read_database(message),
        other_symptom: second.map(|one| one.symptom),
    }
}

/// Consoles wrap a message, editors curl its quotes, and JSON doubles its backslashes.
fn as_written(message: &str) -> String {
    let words: Vec<&str> = message.split_whitespace().collect();
    words.join(" ").replace(['‘', '’', '"', '“', '”', '„'], "'").replace(r"\\", r"\")
}

fn read_database(message: &str) -> Option<String> {
    const LABEL: &str = "database '";
    let written = as_written(message);
    let start = written.to_ascii_lowercase().find(LABEL)? + LABEL.len();
    Some(written[start..].split_once('\'')?.0.to_owned())
}

fn read_account(message: &str, symptom: Symptom) -> Option<String> {
    let written = as_written(message);
    let text = written.to_ascii_lowercase();
    let after = |start: &str, end: char| written[text.find(start)? + start.len()..].split(end).next();
    let account = match symptom {
        Symptom::WrongKey => after("from the server ", ' '),
        _ => ["user '", "benutzer '", "utilisateur '", "usuario '"]
            .iter()
            .find_map(|start| after(start, '\''))
            .or_else(|| after("for user ", ' ')),
    };
    account.map(|name| name.trim_end_matches('.').to_owned()).filter(|name| !name.is_empty())
}
