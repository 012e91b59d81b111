//! Finds the entries that explain a pasted text or a code, the best first.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::codes::{CodeQuery, Confidence};
use super::words::{Word, words};
use super::{Entry, contexts, entries, keywords, texts};

/// The most entries in an answer, unless they are the possible contexts of one message.
pub const MOST: usize = 5;

const MAX_GUESSES: usize = 3;

/// Typing errors are corrected only in a query of at most this many words.
const MAX_CORRECTED_WORDS: usize = 64;

/// The result of a search.
#[derive(Debug, Default)]
pub(crate) struct Lookup {
    /// The entries that explain the query, the best first.
    pub(crate) matches: Vec<&'static Entry>,
    /// If nothing matches, entries that resemble the query and may be unrelated.
    pub(crate) guesses: Vec<&'static Entry>,
    /// Whether `matches` are a general message and each of its possible contexts.
    pub(crate) lacks_context: bool,
}

/// The reason for a match, from weakest to strongest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Code(Confidence),
    /// A known text, with its score.
    Text(usize),
}

/// Returns the entries that explain a query, the best first. The list is empty if nothing is known.
pub fn find(query: &str) -> Vec<&'static Entry> {
    look_up(query).matches
}

/// Searches by id, by text and code, with typing errors corrected, and by keywords, until something matches.
pub(crate) fn look_up(query: &str) -> Lookup {
    let words = words(query);
    let named = by_id(query.trim());
    if !named.is_empty() {
        return Lookup::of(named, &words, &(0..words.len()).collect::<Vec<_>>());
    }
    let mut exact = by_text_and_code(&words);
    if exact.matches.iter().any(|entry| !entry.wraps) || words.len() > MAX_CORRECTED_WORDS {
        return exact;
    }
    let corrected = keywords::corrected(&words);
    let by_correction = corrected.as_deref().map(by_text_and_code).unwrap_or_default();
    if by_correction.matches.len() > exact.matches.len() {
        return by_correction;
    }
    // One or two keywords must be spelled right, because almost anything is near to some known word.
    let typed = corrected.filter(|corrected| corrected.len() > 2).unwrap_or(words);
    let by_keywords = if exact.matches.is_empty() { keywords::search(&typed) } else { Vec::new() };
    if by_keywords.is_empty() {
        if exact.matches.is_empty() {
            exact.guesses.extend(keywords::guesses(&typed));
            remove_repeated(&mut exact.guesses, MAX_GUESSES);
        }
        exact
    } else {
        Lookup::of(by_keywords, &typed, &(0..typed.len()).collect::<Vec<_>>())
    }
}

impl Lookup {
    /// Applies contexts and limits. `explained` lists the words of the query that the first entry has.
    fn of(mut matches: Vec<&'static Entry>, query: &[Word<'_>], explained: &[usize]) -> Lookup {
        let lacks_context = contexts::refine(&mut matches, query, explained);
        remove_repeated(&mut matches, if lacks_context { usize::MAX } else { MOST });
        Lookup { matches, guesses: Vec::new(), lacks_context }
    }
}

fn remove_repeated(entries: &mut Vec<&'static Entry>, limit: usize) {
    let mut seen = BTreeSet::new();
    entries.retain(|entry| seen.insert(entry.id));
    entries.truncate(limit);
}

/// Finds entries by their id or by one of their sources, with or without its prefix: `M-3`, `ssis:D-10`, `D-41`.
fn by_id(query: &str) -> Vec<&'static Entry> {
    let is_query = |name: &str| {
        let short = name.split_once(':').map(|(_, id)| id).filter(|id| id.contains('-'));
        name.eq_ignore_ascii_case(query) || short.is_some_and(|id| id.eq_ignore_ascii_case(query))
    };
    let is_source =
        |entry: &&Entry| !query.contains(' ') && entry.sources.iter().any(|source| is_query(source));
    entries().filter(|entry| is_query(entry.id)).chain(entries().filter(is_source)).collect()
}

fn by_text_and_code(query: &[Word<'_>]) -> Lookup {
    let mut codes = CodeQuery::new(query);
    let texts = texts::search(query, &|entry| codes.has_number_of(entry));
    let by_text: Vec<&Entry> = texts.found.iter().map(|one| one.entry).collect();
    codes.drop_explained(&texts.is_claimed, &by_text);
    let mut ranked: Vec<(&Entry, Rank)> =
        texts.found.iter().map(|one| (one.entry, Rank::Text(one.score))).collect();
    let mut guesses = texts.guesses;
    for entry in entries() {
        match codes.confidence(entry) {
            Some(Confidence::Guess) => guesses.push(entry),
            Some(confidence) => ranked.push((entry, Rank::Code(confidence))),
            None => {}
        }
    }
    // A message that only wraps another comes after it. The meanings of a single number do not wrap each other.
    let is_wrapper = |entry: &Entry| entry.wraps && !codes.is_single_code();
    ranked.sort_by_key(|(entry, rank)| (is_wrapper(entry), Reverse(*rank)));
    let Some((best, _)) = ranked.first() else {
        remove_repeated(&mut guesses, MAX_GUESSES);
        return Lookup { guesses, ..Lookup::default() };
    };
    let of_best = texts.found.iter().filter(|one| one.entry.id == best.id);
    let explained: Vec<usize> = of_best.flat_map(|one| one.positions.iter().copied()).collect();
    Lookup::of(ranked.into_iter().map(|(entry, _)| entry).collect(), query, &explained)
}
