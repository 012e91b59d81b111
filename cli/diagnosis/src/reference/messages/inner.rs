//! Reads the error that a message quotes inside itself. Its place says which list its number is from.

use super::candidate::Candidate;
use super::codes::{WIN32_HRESULT_PREFIX, parse_number};
use super::traits::Numbering;
use super::words::{MessageWord, phrase_ends};
use super::{Code, Entry, cluster_codes, entries, find_by_status_code, texts};

/// Words between the announcement of an inner error and the error itself.
const FILLERS: [&str; 6] = ["occurred", "error", "code", "was", "is", "message"];
/// The number of words in which the text of an inner error is looked for.
const MAX_INNER_WORDS: usize = 60;
/// The number of words, such as a label, by which that text may begin late.
const MAX_LEADING_WORDS: usize = 3;
/// The length of `provider: Named Pipes Provider, error: 40`, which is part of some known texts.
const PROVIDER_WORDS: usize = 6;
const MAX_QUOTED_WORDS: usize = 18;

#[derive(Debug, Clone)]
pub struct InnerError {
    pub code: Option<Code>,
    /// `None` if the table does not have the error.
    pub entry: Option<&'static Entry>,
    /// Its first sentence as it was pasted; for a bare number, the meaning of a cluster code or nothing.
    pub text: String,
    /// The index of its first word in the query.
    pub(super) position: usize,
}

impl InnerError {
    /// Whether a list of ids and numbers has this error.
    pub(super) fn is_among(&self, names: &[&str]) -> bool {
        let number = self.code.and_then(Code::number);
        names.iter().any(|name| match name.parse::<u32>() {
            Ok(named) => number == Some(named),
            Err(_) => self.entry.is_some_and(|entry| entry.id == *name),
        })
    }
}

/// Reads the inner error of a message; `None` if it has none, or was pasted without it.
pub(super) fn read(outer: &Candidate, query: &[MessageWord<'_>]) -> Option<InnerError> {
    const MAX_PLACES: usize = 8;
    let mut places = Vec::new();
    for place in outer.entry.traits.carries {
        let mut ends = Vec::from_iter(place.after.iter().flat_map(|phrase| phrase_ends(query, phrase)));
        ends.sort_unstable();
        places.extend(ends.into_iter().map(|end| (end, place.numbering)));
    }
    // An earlier place belongs to another message, except that drivers print their lines in any order.
    let start = outer.words.first().copied().unwrap_or_default();
    places.retain(|(end, numbering)| *end > start || *numbering == Numbering::Provider);
    places.into_iter().take(MAX_PLACES).find_map(|(end, numbering)| read_at(end, numbering, outer, query))
}

fn read_at(
    mut position: usize,
    numbering: Numbering,
    outer: &Candidate,
    query: &[MessageWord<'_>],
) -> Option<InnerError> {
    // "Error Locating Server" is a text, and no label.
    while query.get(position)?.is_one_of(&FILLERS) && !query.get(position + 1)?.is_one_of(&["locating"]) {
        position += 1;
    }
    let is_number_of_provider =
        numbering == Numbering::Provider && query[position].text.parse::<u8>().is_ok();
    if is_number_of_provider {
        position += 1;
    }
    let is_of_outer = |at: usize| outer.words.binary_search(&at).is_ok();
    let numbering = settle_service(numbering, query.get(position)?, query);
    let code = read_code(&query[position], numbering);
    if (is_of_outer(position) && is_of_outer(position + 1)) || code.and_then(Code::number) == Some(0) {
        return None;
    }
    let by_code = code.and_then(|code| match code {
        Code::Sql(_) => entries().find(|entry| entry.codes.contains(&code)),
        _ => find_by_status_code(code.number()?),
    });
    let is_repeated_code = |at: &usize| code.is_some() && read_code(&query[*at], numbering) == code;
    let text_start = (position..query.len()).find(|at| !is_repeated_code(at)).unwrap_or(query.len());
    // Windows puts the text of a number in parentheses. Anything else after a number is the next message.
    let has_text =
        code.is_none() || query.get(text_start).is_some_and(|word| word.preceding_separator.contains('('));
    let text_end =
        (text_start..query.len()).find(|at| is_of_outer(*at) && is_of_outer(at + 1)).unwrap_or(query.len());
    let by_text = || if has_text { find_text(text_start, numbering, outer, query) } else { None };
    let entry = by_code.or_else(by_text);
    let text = if has_text { first_sentence(&query[text_start..text_end]) } else { decode(code) };
    entry.is_none_or(|entry| entry.id != outer.entry.id).then_some(InnerError { code, entry, text, position })
}

/// Returns the meaning of a code of the cluster; empty for any other.
fn decode(code: Option<Code>) -> String {
    let known = code.and_then(|code| cluster_codes::all().find(|entry| entry.codes.contains(&code)));
    known.map_or_default(|entry| entry.title.to_owned())
}

/// Decides which list the exit code of a service is from.
fn settle_service(numbering: Numbering, word: &MessageWord<'_>, query: &[MessageWord<'_>]) -> Numbering {
    const FIRST_SQL_ERROR: u32 = 100;
    let is_of_sql_server = numbering == Numbering::Service
        && word
            .text
            .parse()
            .is_ok_and(|number| number >= FIRST_SQL_ERROR && find_by_status_code(number).is_none())
        && !phrase_ends(query, "SQL Server").is_empty();
    if is_of_sql_server { Numbering::Sql } else { numbering }
}

fn read_code(word: &MessageWord<'_>, numbering: Numbering) -> Option<Code> {
    let bare_hex = u32::from_str_radix(word.text, 16).ok().filter(|_| numbering == Numbering::Hex);
    let value = bare_hex.or_else(|| Some(parse_number(word)?.0))?;
    Some(match value & 0xFFFF_0000 {
        WIN32_HRESULT_PREFIX => Code::Win32(value & 0xFFFF),
        0x8000_0000.. => Code::Hresult(value),
        _ if numbering == Numbering::Sql => Code::Sql(value),
        _ => Code::Win32(value),
    })
}

/// Finds the known text that begins at a position.
fn find_text(
    position: usize,
    numbering: Numbering,
    outer: &Candidate,
    query: &[MessageWord<'_>],
) -> Option<&'static Entry> {
    let before = if numbering == Numbering::Provider { position.min(PROVIDER_WORDS) } else { 0 };
    let words = &query[position - before..query.len().min(position + MAX_INNER_WORDS)];
    let begins_there = |hit: &&texts::TextMatch| {
        // The rest of the outer message is no inner error, although similar messages end with the same words.
        let matched = &hit.matched_query_word_indexes;
        let shared =
            matched.iter().filter(|at| outer.words.binary_search(&(position - before + **at)).is_ok());
        hit.known_message.id != outer.entry.id
            && 2 * shared.count() <= matched.len()
            && hit
                .matched_query_word_indexes
                .iter()
                .any(|at| (before..=before + MAX_LEADING_WORDS).contains(at))
    };
    texts::find_message_texts(words, &|_| false)
        .matches
        .iter()
        .find(begins_there)
        .map(|hit| hit.known_message)
}

fn first_sentence(words: &[MessageWord<'_>]) -> String {
    let mut sentence = String::new();
    for word in words.iter().take(MAX_QUOTED_WORDS) {
        let separator = word.preceding_separator;
        if !sentence.is_empty() {
            if separator.starts_with(['.', ')']) && separator.len() > 1 {
                break;
            }
            let is_plain = separator.len() <= 4 && !separator.contains(char::is_control);
            sentence.push_str(if is_plain { separator } else { " " });
        }
        sentence.extend(word.text.chars().take(MAX_INNER_WORDS));
    }
    sentence
}
