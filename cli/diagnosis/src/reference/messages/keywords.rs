//! Searches the known messages for a few keywords, and corrects typing errors in a query.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::LazyLock;

use callboard_validator::syntax::nearest::nearest;

use super::index::MESSAGE_TEXT_INDEX;
use super::words::{MessageWord, split_words};
use super::{Code, Entry, entries};

/// Maximum words in a keyword search. A longer query is treated as the pasted text of an error message.
const MAX_KEYWORDS: usize = 6;
/// Minimum length of a word whose spelling is corrected. Shorter words resemble too many others.
const MIN_SPELLCHECK_WORD_LENGTH: usize = 4;

/// Maximum extra words, such as names, that a query may have between the words of a message title.
const MAX_WORDS_INSERTED_IN_TITLE: usize = 2;

/// Articles and auxiliary verbs, which are ignored when a query is compared with a message title.
const STOP_WORDS: [&str; 11] = ["a", "an", "the", "is", "are", "was", "were", "has", "have", "been", "got"];

/// Words that make no topic by themselves.
const GENERAL_WORDS: [&str; 14] =
    ["failed", "error", "event", "not", "no", "of", "to", "in", "on", "or", "and", "it", "this", "for"];

/// The words of the title of each entry, in the order of the entries.
static TITLES: LazyLock<Vec<Vec<u64>>> =
    LazyLock::new(|| entries().map(|entry| hash_non_stop_words(&split_words(entry.title))).collect());

/// The dictionary for spelling correction: all words of known message texts and symbolic names, in lower
/// case.
static SPELLING_DICTIONARY: LazyLock<BTreeSet<String>> = LazyLock::new(|| {
    let in_texts = MESSAGE_TEXT_INDEX.texts.iter().flat_map(|text| &text.words).map(|known| known.word.text);
    let names = entries().flat_map(|entry| entry.codes).filter_map(|code| match code {
        Code::Name(name) => Some(*name),
        _ => None,
    });
    in_texts.chain(names).collect::<BTreeSet<_>>().into_iter().map(str::to_ascii_lowercase).collect()
});

/// Lists the known messages about a topic: those whose title has all words of the query, or else those whose text
/// begins with a passage that has them. The words in a row come first.
pub(super) fn search_by_keywords(query: &[MessageWord<'_>]) -> Vec<&'static Entry> {
    let is_empty = |word: &MessageWord<'_>| {
        word.is_number() || word.is_one_of(&STOP_WORDS) || word.is_one_of(&GENERAL_WORDS)
    };
    if query.len() > MAX_KEYWORDS || query.iter().all(is_empty) {
        return Vec::new();
    }
    let wanted = hash_non_stop_words(query);
    let titles = entries().zip(TITLES.iter()).filter(|(_, title)| contains_all_words(title, &wanted));
    let mut found =
        Vec::from_iter(titles.map(|(entry, title)| (entry, are_adjacent_in_title(&wanted, title))));
    if found.is_empty() && wanted.len() > 1 {
        for text in &MESSAGE_TEXT_INDEX.texts {
            let opening = &text.words[..text.identifying_word_count];
            if wanted.iter().all(|hash| opening.iter().any(|known| known.word.hash == *hash)) {
                found.push((text.known_message, false));
            }
        }
    }
    let mut titles = BTreeSet::new();
    found.retain(|(entry, _)| titles.insert(entry.title));
    found.sort_by_key(|(entry, is_adjacent)| {
        (!is_adjacent, !entry.refines.is_empty() || !entry.traits.outer.is_empty())
    });
    found.into_iter().map(|(entry, _)| entry).collect()
}

/// Returns the hashes of the given words, without articles and auxiliary verbs.
fn hash_non_stop_words(words: &[MessageWord<'_>]) -> Vec<u64> {
    words.iter().filter(|word| !word.is_one_of(&STOP_WORDS)).map(|word| word.hash).collect()
}

/// Returns true if two or more of the searched keywords are next to each other in a message's title, in any
/// order.
fn are_adjacent_in_title(wanted: &[u64], title: &[u64]) -> bool {
    wanted.len() > 1
        && title
            .windows(wanted.len())
            .any(|part| contains_all_words(part, wanted) && contains_all_words(wanted, part))
}

fn contains_all_words(keys: &[u64], wanted: &[u64]) -> bool {
    wanted.iter().all(|key| keys.contains(key))
}

/// Finds the known messages whose whole title occurs in the query, with few other words in between. The
/// longest title comes first.
pub(super) fn find_titles_in_query(query: &[MessageWord<'_>]) -> Vec<&'static Entry> {
    let query = hash_non_stop_words(query);
    let length_if_found = |(entry, title): (&'static Entry, &Vec<u64>)| {
        let window = (title.len() + MAX_WORDS_INSERTED_IN_TITLE).min(query.len()).max(1);
        let is_found = title.len() > 1 && query.windows(window).any(|part| contains_all_words(part, title));
        is_found.then_some((title.len(), entry))
    };
    let mut found: Vec<(usize, &Entry)> = entries().zip(TITLES.iter()).filter_map(length_if_found).collect();
    found.sort_by_key(|(length, _)| Reverse(*length));
    let mut titles = BTreeSet::new();
    found.into_iter().map(|(_, entry)| entry).filter(|entry| titles.insert(entry.title)).collect()
}

/// Replaces the unknown words of a query by the most similar known words. Returns `None` if nothing changes.
pub(super) fn correct_spelling<'a>(query: &[MessageWord<'a>]) -> Option<Vec<MessageWord<'a>>> {
    let correct = |word: &MessageWord<'a>| {
        let typed = word.text.to_ascii_lowercase();
        if typed.len() < MIN_SPELLCHECK_WORD_LENGTH
            || typed.contains(|c: char| c.is_ascii_digit())
            || SPELLING_DICTIONARY.contains(&typed)
        {
            return *word;
        }
        let same_initial =
            SPELLING_DICTIONARY.range(typed[..1].to_owned()..).take_while(|known| known[..1] == typed[..1]);
        let candidates =
            same_initial.filter(|known| known.len().abs_diff(typed.len()) <= 1).map(String::as_str);
        nearest(&typed, candidates).map_or(*word, |known| word.with_text(known))
    };
    let corrected: Vec<MessageWord<'a>> = query.iter().map(correct).collect();
    corrected.iter().zip(query).any(|(new, old)| new.hash != old.hash).then_some(corrected)
}
