//! An index of the known texts by their sequences of three words (trigrams). It is built at the first search.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::words::{Word, words};
use super::{Entry, entries};

/// The opening of a text ends with the first sentence that brings it to at least this many words.
const MIN_OPENING_WORDS: usize = 8;
const MAX_OPENING_WORDS: usize = 24;

/// A trigram is rare if at most this many entries have it.
const MAX_RARE_ENTRIES: usize = 3;

/// The weight of a word that occurs only once or twice. Each fourfold frequency takes one off.
pub(super) const MAX_WEIGHT: usize = 6;

pub(super) static INDEX: LazyLock<Index> = LazyLock::new(Index::new);

/// A word of a known text.
pub(super) struct KnownWord {
    pub(super) word: Word<'static>,
    pub(super) weight: usize,
    /// Whether a rare trigram begins here. Sentences that many messages share have none.
    pub(super) begins_rare_trigram: bool,
}

/// One text of an entry.
pub(super) struct KnownText {
    pub(super) entry: &'static Entry,
    pub(super) words: Vec<KnownWord>,
    /// The number of words that identify the message. The rest is usually advice.
    pub(super) opening: usize,
}

/// A place in the known texts.
#[derive(Clone, Copy)]
pub(super) struct Posting {
    key: u64,
    pub(super) text: usize,
    pub(super) position: usize,
}

pub(super) struct Index {
    pub(super) texts: Vec<KnownText>,
    /// Sorted by key.
    postings: Vec<Posting>,
}

impl Index {
    fn new() -> Index {
        let own_texts = |entry: &'static Entry| {
            let is_shared = |text: &[Word<'_>]| {
                entry
                    .refined()
                    .flat_map(|general| general.texts)
                    .any(|other| has_same_words(text, &words(other)))
            };
            let own: Vec<_> =
                entry.texts.iter().map(|text| words(text)).filter(|text| !is_shared(text)).collect();
            own.into_iter().map(move |text| (entry, text))
        };
        let all: Vec<(&Entry, Vec<Word<'_>>)> = entries().flat_map(own_texts).collect();
        let mut counts: BTreeMap<u64, usize> = BTreeMap::new();
        let mut postings = Vec::new();
        for (text, (_, words)) in all.iter().enumerate() {
            words.iter().for_each(|word| *counts.entry(word.key).or_default() += 1);
            // A text without three words in a row is indexed by its pairs.
            let length = if sequences(words, 3).next().is_some() { 3 } else { 2 };
            postings.extend(sequences(words, length).map(|(position, key)| Posting { key, text, position }));
        }
        postings.sort_by_key(|posting| posting.key);
        let known = |word: Word<'static>| {
            let weight = MAX_WEIGHT.saturating_sub(counts[&word.key].ilog2() as usize / 2).max(1);
            KnownWord { word, weight, begins_rare_trigram: false }
        };
        let text = |(entry, words): (&'static Entry, Vec<Word<'static>>)| KnownText {
            entry,
            opening: opening(&words),
            words: words.into_iter().map(known).collect(),
        };
        let mut texts: Vec<KnownText> = all.into_iter().map(text).collect();
        for same in postings.chunk_by(|a, b| a.key == b.key) {
            let entries = same.chunk_by(|a, b| texts[a.text].entry.id == texts[b.text].entry.id).count();
            for posting in same {
                texts[posting.text].words[posting.position].begins_rare_trigram = entries <= MAX_RARE_ENTRIES;
            }
        }
        Index { texts, postings }
    }

    /// The places at which a sequence of words stands in the known texts.
    pub(super) fn places(&self, sequence: &[Word<'_>]) -> impl Iterator<Item = &Posting> {
        let key = sequence_key(sequence);
        let first = self.postings.partition_point(|posting| posting.key < key);
        self.postings[first..].iter().take_while(move |posting| posting.key == key)
    }
}

pub(super) fn has_same_words(a: &[Word<'_>], b: &[Word<'_>]) -> bool {
    a.len() == b.len() && a.iter().zip(b).all(|(a, b)| a.key == b.key)
}

fn sequence_key(words: &[Word<'_>]) -> u64 {
    words.iter().fold(0, |key: u64, word| key.rotate_left(21) ^ word.key)
}

/// The position and key of each sequence of words that no placeholder interrupts.
fn sequences<'a>(words: &'a [Word<'a>], length: usize) -> impl Iterator<Item = (usize, u64)> {
    let windows = words.windows(length).enumerate();
    let whole = windows.filter(|(_, window)| !window[1..].iter().any(|word| word.follows_placeholder));
    whole.map(|(position, window)| (position, sequence_key(window)))
}

fn opening(words: &[Word<'_>]) -> usize {
    let next_sentence = (MIN_OPENING_WORDS..words.len()).find(|at| words[*at].separator.contains(". "));
    next_sentence.unwrap_or(words.len()).min(MAX_OPENING_WORDS)
}
