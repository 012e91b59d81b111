//! Searches for a few typed words, and corrects typing errors.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::LazyLock;

use callboard_validator::syntax::nearest::nearest;

use super::index::INDEX;
use super::words::{Word, words};
use super::{Code, Entry, entries};

/// A longer query is a message, and must match as one.
const MAX_KEYWORDS: usize = 6;
/// Words that more entries have are too common to search for.
const MAX_RESULTS: usize = 12;
/// Shorter words are near to too many others to be corrected.
const MIN_CORRECTED_LENGTH: usize = 4;

/// A title is guessed although the query has this many other words, such as names, between its words.
const MAX_INSERTED_WORDS: usize = 2;

/// Words that people leave out of a title, or add to it.
const FILLERS: [&str; 11] = ["a", "an", "the", "is", "are", "was", "were", "has", "have", "been", "got"];

/// The words of all known texts and symbolic names, in lower case.
static VOCABULARY: LazyLock<BTreeSet<String>> = LazyLock::new(|| {
    let in_texts = INDEX.texts.iter().flat_map(|text| &text.words).map(|known| known.word.text);
    let names = entries().flat_map(|entry| entry.codes).filter_map(|code| match code {
        Code::Name(name) => Some(*name),
        _ => None,
    });
    in_texts.chain(names).collect::<BTreeSet<_>>().into_iter().map(str::to_ascii_lowercase).collect()
});

/// Finds the entries whose title has all words of the query, or else those whose text has them.
pub(super) fn search(query: &[Word<'_>]) -> Vec<&'static Entry> {
    if query.len() > MAX_KEYWORDS || query.iter().all(Word::is_number) {
        return Vec::new();
    }
    let has_query = |known: &[u64]| match query {
        [first, second] => known.windows(2).any(|pair| pair == [first.key, second.key]),
        _ => query.iter().all(|word| known.contains(&word.key)),
    };
    let keys = |text: &str| words(text).iter().map(|word| word.key).collect::<Vec<_>>();
    let mut found: Vec<&Entry> = entries().filter(|entry| has_query(&keys(entry.title))).collect();
    if found.is_empty() && query.len() > 1 {
        let openings = INDEX.texts.iter().filter(|text| {
            has_query(&text.words[..text.opening].iter().map(|known| known.word.key).collect::<Vec<_>>())
        });
        found.extend(openings.map(|text| text.entry));
    }
    if found.is_empty() {
        let wanted = significant(query);
        found.extend(entries().filter(|entry| is_in_title(&wanted, &significant(&words(entry.title)))));
    }
    let mut titles = BTreeSet::new();
    found.retain(|entry| titles.insert(entry.title));
    found.sort_by_key(|entry| (!entry.refines.is_empty(), entry.refinements().next().is_none()));
    if found.len() > MAX_RESULTS { Vec::new() } else { found }
}

/// The keys of the words that are not fillers.
fn significant(words: &[Word<'_>]) -> Vec<u64> {
    words.iter().filter(|word| !word.is_one_of(&FILLERS)).map(|word| word.key).collect()
}

/// Whether a title has several words side by side, in any order.
fn is_in_title(wanted: &[u64], title: &[u64]) -> bool {
    wanted.len() > 1 && title.windows(wanted.len()).any(|part| has_all(part, wanted) && has_all(wanted, part))
}

fn has_all(keys: &[u64], wanted: &[u64]) -> bool {
    wanted.iter().all(|key| keys.contains(key))
}

/// Finds the entries whose whole title a message has, nearly side by side. The longest title comes first.
pub(super) fn guesses(query: &[Word<'_>]) -> Vec<&'static Entry> {
    let query = significant(query);
    let length_if_found = |entry: &'static Entry| {
        let title = significant(&words(entry.title));
        let window = (title.len() + MAX_INSERTED_WORDS).min(query.len()).max(1);
        let is_found = title.len() > 1 && query.windows(window).any(|part| has_all(part, &title));
        is_found.then_some((title.len(), entry))
    };
    let mut found: Vec<(usize, &Entry)> = entries().filter_map(length_if_found).collect();
    found.sort_by_key(|(length, _)| Reverse(*length));
    let mut titles = BTreeSet::new();
    found.into_iter().map(|(_, entry)| entry).filter(|entry| titles.insert(entry.title)).collect()
}

/// Replaces unknown words by the nearest known ones. Returns `None` if nothing changes.
pub(super) fn corrected<'a>(query: &[Word<'a>]) -> Option<Vec<Word<'a>>> {
    let correct = |word: &Word<'a>| {
        let typed = word.text.to_ascii_lowercase();
        if typed.len() < MIN_CORRECTED_LENGTH
            || typed.contains(|c: char| c.is_ascii_digit())
            || VOCABULARY.contains(&typed)
        {
            return *word;
        }
        let same_initial =
            VOCABULARY.range(typed[..1].to_owned()..).take_while(|known| known[..1] == typed[..1]);
        let candidates =
            same_initial.filter(|known| known.len().abs_diff(typed.len()) <= 1).map(String::as_str);
        nearest(&typed, candidates).map_or(*word, |known| word.respelled(known))
    };
    let corrected: Vec<Word<'a>> = query.iter().map(correct).collect();
    corrected.iter().zip(query).any(|(new, old)| new.key != old.key).then_some(corrected)
}
