//! Chooses the error number or id that heads the explanation of a message.

use super::find::find;
use super::words::split_words;
use super::{Code, Entry};

/// Smallest error code that is used as the heading of a message's explanation. Smaller numbers in a message
/// are usually states, severities or times.
const MIN_ERROR_CODE_IN_HEADING: u32 = 100;

/// Returns the heading for a known message: its id, or another of its codes if the query contains only that
/// one.
///
/// A code that the message shares with a more general message counts only if it is of the same kind as the
/// id.
pub fn choose_heading(entry: &Entry, query: &str) -> String {
    // The id of a pair names only the first of its outer messages.
    if let Some((named, detail)) = entry.id.split_once(", ")
        && entry.traits.outer.contains(&named)
        && let Some(outer) = find(query).into_iter().find(|found| entry.traits.outer.contains(&found.id))
    {
        return format!("{}, {detail}", choose_heading(outer, query));
    }
    let query = split_words(query);
    let is_pasted = |code: &Code| {
        let value = code.value();
        query.iter().any(|word| word.text == value)
    };
    let own = entry
        .codes
        .iter()
        .copied()
        .find(|code| format_code_as_message_id(*code).as_deref() == Some(entry.id));
    let other = own.filter(|own| !is_pasted(own)).and_then(|own| {
        let inherited = entry
            .more_general_messages()
            .flat_map(|general| general.codes)
            .filter(|code| code.kind() == own.kind());
        let all = entry.codes.iter().chain(inherited).copied();
        all.filter(|code| code.number() >= Some(MIN_ERROR_CODE_IN_HEADING) && is_pasted(code))
            .find_map(format_code_as_message_id)
    });
    other.unwrap_or_else(|| entry.id.to_owned())
}

/// Returns the name of a known message in a list, by which `explain` finds it again. An id that only cites a source
/// gives way to the general message with its product, or to the number of the error.
pub fn list_name(entry: &Entry, query: &str) -> String {
    if let Some(name) = name_by_product(entry) {
        return name;
    }

    let number = entry.codes.iter().find_map(|code| format_code_as_message_id(*code));
    match number {
        Some(number) if entry.sources.contains(&entry.id) => number,
        _ if entry.traits.outer.is_empty() => choose_heading(entry, query),
        _ => entry.id.to_owned(),
    }
}

/// Returns a name such as `anonymous logon: SSIS`, for a special case whose id only cites a source.
pub(super) fn name_by_product(entry: &Entry) -> Option<String> {
    let ([general], [product, ..]) = (entry.refines, entry.context) else { return None };
    let cites_source =
        entry.sources.iter().any(|source| source.split_once(':').is_some_and(|(_, id)| id == entry.id));
    cites_source.then(|| format!("{general}: {product}"))
}

/// Formats an event id or error number in the style of a known message's id, such as `event 1069`.
fn format_code_as_message_id(code: Code) -> Option<String> {
    match code {
        Code::Event(_, value) => Some(format!("event {value}")),
        Code::Win32(value) => Some(format!("error {value}")),
        Code::Sql(value) => Some(format!("SQL error {value}")),
        _ => None,
    }
}
