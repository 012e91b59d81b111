//! Chooses among the meanings of a general message, such as "Access is denied", by the words around it.

use super::Entry;
use super::index::has_same_words;
use super::words::{MessageWord, WordSet, split_words};

/// Maximum words around an ambiguous message, such as "Access is denied", for the query to count as giving no
/// context. The limit is zero for a message with only one specific meaning, because that meaning applies to a
/// single product.
const MAX_WORDS_AROUND_MESSAGE: usize = 2;

/// Words that drivers and logs put around any message, and that say nothing about its context.
const BOILERPLATE_WORDS: &str = "\
    error exception from hresult e_accessdenied code msg level state severity line logon client microsoft sql server \
    net sqlclient system data provider has occurred message the following";

/// Replaces each ambiguous message in `found`, such as "Access is denied", by the specific meanings that the
/// other words of the query point to.
///
/// `matched_words` holds the indexes of the query's words that the first entry matched. Returns true if the
/// query is that message without any context, in which case all its specific entries are inserted after it.
pub(super) fn narrow_messages_by_context(
    found: &mut Vec<&'static Entry>,
    query: &[MessageWord<'_>],
    matched_words: &[usize],
    void_advice: &[&str],
) -> bool {
    let words = WordSet::new(query);
    let is_found = |entry: &Entry| found.iter().any(|other| other.id == entry.id);
    let meanings = |general: &&'static Entry| {
        let special = || general.more_specific_messages().filter(|entry| !void_advice.contains(&entry.id));
        let by_text: Vec<&Entry> = special().filter(|entry| is_found(entry)).collect();
        let by_context = || special().filter(|entry| words.has_any(entry.context)).collect();
        let chosen = if by_text.is_empty() { by_context() } else { by_text };
        if chosen.is_empty() { vec![*general] } else { chosen }
    };
    *found = found.iter().flat_map(meanings).collect();
    let Some(general) =
        found.first().copied().filter(|first| first.more_specific_messages().next().is_some())
    else {
        return false;
    };
    let has_several = general.more_specific_messages().count() > 1;
    let allowed = if has_several { MAX_WORDS_AROUND_MESSAGE } else { 0 };
    let has_no_context = count_context_words(query, matched_words) <= allowed
        && (has_several
            || general.more_specific_messages().any(|entry| may_appear_as(entry, general, query)));
    if has_no_context {
        found.splice(1..1, general.more_specific_messages());
    }
    has_no_context
}

/// Counts the words of a query that are not part of its message, and may tell where it comes from.
pub(super) fn count_context_words(query: &[MessageWord<'_>], matched_words: &[usize]) -> usize {
    let boilerplate = split_words(BOILERPLATE_WORDS);
    let is_context = |(position, word): &(usize, &MessageWord<'_>)| {
        !word.is_number()
            && matched_words.binary_search(position).is_err()
            && boilerplate.iter().all(|other| other.hash != word.hash)
    };
    query.iter().enumerate().filter(is_context).count()
}

/// Whether a special case can look like the query: it shares a code with its general message, or one of its
/// texts contains the query.
fn may_appear_as(special: &Entry, general: &Entry, query: &[MessageWord<'_>]) -> bool {
    let contains_query = |text: &&str| {
        split_words(text).windows(query.len().max(1)).any(|window| has_same_words(window, query))
    };
    special.codes.iter().any(|code| general.codes.contains(code)) || special.texts.iter().any(contains_query)
}
