//! Chooses the number by which an answer is headed.

use super::words::words;
use super::{Code, Entry};

/// Smaller numbers in a message are usually states, severities or times.
const MIN_NUMBER: u32 = 100;

/// Returns the id of an entry, or another of its numbers if the query has only that one.
///
/// A number of a general entry counts if it is of the same kind as the id.
pub(crate) fn heading(entry: &Entry, query: &str) -> String {
    let query = words(query);
    let is_pasted = |code: &Code| {
        let value = code.value();
        query.iter().any(|word| word.text == value)
    };
    let own = entry.codes.iter().copied().find(|code| label(*code).as_deref() == Some(entry.id));
    let other = own.filter(|own| !is_pasted(own)).and_then(|own| {
        let inherited =
            entry.refined().flat_map(|general| general.codes).filter(|code| code.kind() == own.kind());
        let all = entry.codes.iter().chain(inherited).copied();
        all.filter(|code| code.number() >= Some(MIN_NUMBER) && is_pasted(code)).find_map(label)
    });
    other.unwrap_or_else(|| entry.id.to_owned())
}

/// A number in the form that ids have.
fn label(code: Code) -> Option<String> {
    match code {
        Code::Event(_, value) => Some(format!("event {value}")),
        Code::Win32(value) => Some(format!("error {value}")),
        Code::Sql(value) => Some(format!("SQL error {value}")),
        _ => None,
    }
}
