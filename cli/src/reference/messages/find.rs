//! Finds the known messages that explain a pasted text or an error code, the best match first.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::codes::{CodeMatchConfidence, ErrorCodeQuery};
use super::words::{MessageWord, split_words};
use super::{Entry, contexts, entries, keywords, texts};

/// Maximum entries that a search returns, unless it lists all meanings of one ambiguous message, such as
/// "Access is denied".
pub const MAX_MATCHES: usize = 5;

const MAX_SIMILAR_MESSAGES: usize = 3;

/// Maximum words of a query in which typing errors are corrected.
const MAX_WORDS_TO_SPELLCHECK: usize = 64;

/// The result of searching the known messages for a query.
#[derive(Debug, Default)]
pub(crate) struct MessageSearchResult {
    /// The known messages that explain the query, the best match first.
    pub(crate) matches: Vec<&'static Entry>,
    /// Known messages that resemble the query and may be unrelated; empty if there are matches.
    pub(crate) similar_messages: Vec<&'static Entry>,
    /// Whether the query is only an ambiguous message, such as "Access is denied", so that the matches list
    /// all its specific meanings.
    pub(crate) is_ambiguous_message: bool,
}

/// The reason why a known message matches a query, ordered from weakest to strongest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum MatchRank {
    ByErrorCode(CodeMatchConfidence),
    /// The query contains a known message text. Holds the score of the match.
    ByMessageText(usize),
}

/// Returns the known messages that explain a query, the best match first. The list is empty if none matches.
pub fn find(query: &str) -> Vec<&'static Entry> {
    search_messages(query).matches
}

/// Searches the known messages until something matches: by id, by text and code, with typing errors
/// corrected, and then by keywords.
pub(crate) fn search_messages(query: &str) -> MessageSearchResult {
    let words = split_words(query);
    let named = find_by_id(query.trim());
    if !named.is_empty() {
        return MessageSearchResult::from_matches(named, &words, &(0..words.len()).collect::<Vec<_>>());
    }
    let mut exact = find_by_text_and_code(&words);
    if exact.matches.iter().any(|entry| !entry.wraps) || words.len() > MAX_WORDS_TO_SPELLCHECK {
        return exact;
    }
    let corrected = keywords::correct_spelling(&words);
    let by_correction = corrected.as_deref().map(find_by_text_and_code).unwrap_or_default();
    if by_correction.matches.len() > exact.matches.len() {
        return by_correction;
    }
    // One or two keywords must be spelled right, because almost anything resembles some known word.
    let typed = corrected.filter(|corrected| corrected.len() > 2).unwrap_or(words);
    let by_keywords =
        if exact.matches.is_empty() { keywords::search_by_keywords(&typed) } else { Vec::new() };
    if by_keywords.is_empty() {
        if exact.matches.is_empty() {
            exact.similar_messages.extend(keywords::find_titles_in_query(&typed));
            dedup_and_truncate(&mut exact.similar_messages, MAX_SIMILAR_MESSAGES);
        }
        exact
    } else {
        MessageSearchResult::from_matches(by_keywords, &typed, &(0..typed.len()).collect::<Vec<_>>())
    }
}

impl MessageSearchResult {
    /// Builds a search result: replaces ambiguous messages by the meanings that the query points to, and
    /// limits the number of matches. `matched_words` holds the indexes of the query's words that the first
    /// entry matched.
    fn from_matches(
        mut matches: Vec<&'static Entry>,
        query: &[MessageWord<'_>],
        matched_words: &[usize],
    ) -> MessageSearchResult {
        let lacks_context = contexts::narrow_messages_by_context(&mut matches, query, matched_words);
        dedup_and_truncate(&mut matches, if lacks_context { usize::MAX } else { MAX_MATCHES });
        MessageSearchResult { matches, similar_messages: Vec::new(), is_ambiguous_message: lacks_context }
    }
}

fn dedup_and_truncate(entries: &mut Vec<&'static Entry>, limit: usize) {
    let mut seen = BTreeSet::new();
    entries.retain(|entry| seen.insert(entry.id));
    entries.truncate(limit);
}

/// Finds known messages by their id or by a source id, with or without its prefix: `M-3`, `ssis:D-10`,
/// `D-41`.
fn find_by_id(query: &str) -> Vec<&'static Entry> {
    let is_query = |name: &str| {
        let short = name.split_once(':').map(|(_, id)| id).filter(|id| id.contains('-'));
        name.eq_ignore_ascii_case(query) || short.is_some_and(|id| id.eq_ignore_ascii_case(query))
    };
    let is_source =
        |entry: &&Entry| !query.contains(' ') && entry.sources.iter().any(|source| is_query(source));
    entries().filter(|entry| is_query(entry.id)).chain(entries().filter(is_source)).collect()
}

fn find_by_text_and_code(query: &[MessageWord<'_>]) -> MessageSearchResult {
    let mut codes = ErrorCodeQuery::new(query);
    let texts = texts::find_message_texts(query, &|entry| codes.has_code_number(entry));
    let by_text: Vec<&Entry> = texts.matches.iter().map(|hit| hit.known_message).collect();
    codes.drop_matched_numbers(
        &texts.is_query_word_matched,
        &[&by_text[..], &texts.with_other_reason].concat(),
    );
    let mut ranked: Vec<(&Entry, MatchRank)> =
        texts.matches.iter().map(|hit| (hit.known_message, MatchRank::ByMessageText(hit.score))).collect();
    let mut guesses = [texts.with_other_reason, texts.partial_matches].concat();
    for entry in entries() {
        match codes.best_confidence(entry) {
            Some(CodeMatchConfidence::ProbablyUnrelated) => guesses.push(entry),
            Some(confidence) => ranked.push((entry, MatchRank::ByErrorCode(confidence))),
            None => {}
        }
    }
    // A message that only wraps another comes after it. The meanings of a single number do not wrap each
    // other.
    let is_wrapper = |entry: &Entry| entry.wraps && !codes.is_single_code();
    ranked.sort_by_key(|(entry, rank)| (is_wrapper(entry), Reverse(*rank)));
    let Some((best, _)) = ranked.first() else {
        dedup_and_truncate(&mut guesses, MAX_SIMILAR_MESSAGES);
        return MessageSearchResult { similar_messages: guesses, ..MessageSearchResult::default() };
    };
    let best_hits = texts.matches.iter().filter(|hit| hit.known_message.id == best.id);
    let matched_words: Vec<usize> =
        best_hits.flat_map(|hit| hit.matched_query_word_indexes.iter().copied()).collect();
    MessageSearchResult::from_matches(
        ranked.into_iter().map(|(entry, _)| entry).collect(),
        query,
        &matched_words,
    )
}

renamed! { MOST => MAX_MATCHES }
