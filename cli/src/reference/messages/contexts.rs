//! Chooses among the meanings of a general message, such as "Access is denied", by the words around it.

use super::Entry;
use super::index::has_same_words;
use super::words::{Word, words};

/// With more words than this around it, a message with several meanings has a context, even if it is none of the known
/// ones. A message with only one special meaning must stand alone, because that one is for a single product.
const MAX_UNEXPLAINED_WORDS: usize = 2;

/// Words that drivers and logs put around any message. They are no context.
const FRAME_WORDS: &str = "\
    error exception from hresult e_accessdenied code msg level state severity line logon client microsoft sql server \
    net sqlclient system data provider has occurred message the following";

/// Replaces each general entry by the refinements that the query points to.
///
/// `explained` lists the words of the query that the first entry has. Returns true if the query is that message without
/// any context, in which case all its refinements are appended.
pub(super) fn refine(found: &mut Vec<&'static Entry>, query: &[Word<'_>], explained: &[usize]) -> bool {
    let has_phrase = |phrase: &&str| {
        let phrase = words(phrase);
        query.windows(phrase.len()).any(|window| has_same_words(window, &phrase))
    };
    let is_found = |entry: &Entry| found.iter().any(|other| other.id == entry.id);
    let meanings = |general: &&'static Entry| {
        let by_text: Vec<&Entry> = general.refinements().filter(|entry| is_found(entry)).collect();
        let by_context =
            || general.refinements().filter(|entry| entry.context.iter().any(has_phrase)).collect();
        let chosen = if by_text.is_empty() { by_context() } else { by_text };
        if chosen.is_empty() { vec![*general] } else { chosen }
    };
    *found = found.iter().flat_map(meanings).collect();
    let Some(general) = found.first().copied().filter(|first| first.refinements().next().is_some()) else {
        return false;
    };
    let frame = words(FRAME_WORDS);
    let is_context = |(position, word): &(usize, &Word<'_>)| {
        !word.is_number() && !explained.contains(position) && frame.iter().all(|other| other.key != word.key)
    };
    let allowed = if general.refinements().count() > 1 { MAX_UNEXPLAINED_WORDS } else { 0 };
    let has_no_context = query.iter().enumerate().filter(is_context).nth(allowed).is_none();
    if has_no_context {
        found.splice(1..1, general.refinements());
    }
    has_no_context
}
