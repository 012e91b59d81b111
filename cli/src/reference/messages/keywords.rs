//! Searches for a few typed words, and corrects typing errors.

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
    let mut titles = BTreeSet::new();
    found.retain(|entry| titles.insert(entry.title));
    found.sort_by_key(|entry| (!entry.refines.is_empty(), entry.refinements().next().is_none()));
    if found.len() > MAX_RESULTS { Vec::new() } else { found }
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
