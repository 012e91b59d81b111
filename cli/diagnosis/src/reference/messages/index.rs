//! An index of the known message texts by their sequences of three words (trigrams). It is built at the first
//! search.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::words::{MessageWord, split_words};
use super::{Entry, entries};

/// Minimum number of leading words that identify a known error message. The identifying part extends to the
/// end of the sentence in which this count is reached, up to [`MAX_MESSAGE_OPENING_WORDS`].
const MIN_MESSAGE_OPENING_WORDS: usize = 8;
const MAX_MESSAGE_OPENING_WORDS: usize = 24;

/// Maximum known messages that may share a sequence of three words for it to count as rare.
const MAX_MESSAGES_PER_RARE_TRIGRAM: usize = 3;

/// The search weight of the rarest words. A word's weight drops by one each time its frequency quadruples.
pub(super) const MAX_WORD_WEIGHT: usize = 6;

pub(super) static MESSAGE_TEXT_INDEX: LazyLock<TrigramIndex> = LazyLock::new(TrigramIndex::new);

/// A word of a known message text, with its search weight.
pub(super) struct IndexedWord {
    pub(super) word: MessageWord<'static>,
    pub(super) rarity_weight: usize,
    /// Whether this word begins a sequence of three words that few known messages share.
    pub(super) begins_rare_trigram: bool,
    /// Whether this word ends a quoted value that the text spells out, as in `user '(null)'`.
    pub(super) ends_value: bool,
}

/// One known message text, split into words, with the entry that it belongs to.
pub(super) struct IndexedMessageText {
    pub(super) known_message: &'static Entry,
    pub(super) words: Vec<IndexedWord>,
    /// The number of leading words that identify the message. The rest of the text is usually advice.
    pub(super) identifying_word_count: usize,
    /// Whether the text ends with a quoted name, so that it has no reason of its own.
    pub(super) ends_with_name: bool,
}

/// One occurrence of a word sequence in the known message texts.
#[derive(Clone, Copy)]
pub(super) struct WordSequenceOccurrence {
    sequence_hash: u64,
    pub(super) text_index: usize,
    pub(super) word_index: usize,
}

pub(super) struct TrigramIndex {
    pub(super) texts: Vec<IndexedMessageText>,
    /// All occurrences of word sequences in the texts, sorted by the hash of the sequence.
    sequence_occurrences: Vec<WordSequenceOccurrence>,
}

impl TrigramIndex {
    fn new() -> TrigramIndex {
        let own_texts = |entry: &'static Entry| {
            let is_shared = |text: &[MessageWord<'_>]| {
                entry
                    .more_general_messages()
                    .flat_map(|general| general.texts)
                    .any(|other| has_same_words(text, &split_words(other)))
            };
            Vec::from_iter(
                entry
                    .texts
                    .iter()
                    .map(|text| (entry, *text, split_words(text)))
                    .filter(|(_, _, words)| !is_shared(words)),
            )
        };
        let all: Vec<(&Entry, &str, Vec<MessageWord<'_>>)> = entries().flat_map(own_texts).collect();
        let mut counts: BTreeMap<u64, usize> = BTreeMap::new();
        let mut postings = Vec::new();
        for (text, (_, _, words)) in all.iter().enumerate() {
            words.iter().for_each(|word| *counts.entry(word.hash).or_default() += 1);
            // A text without three words in a row is indexed by its pairs.
            let length = if word_sequence_hashes(words, 3).next().is_some() { 3 } else { 2 };
            postings.extend(word_sequence_hashes(words, length).map(|(position, key)| {
                WordSequenceOccurrence { sequence_hash: key, text_index: text, word_index: position }
            }));
        }
        postings.sort_by_key(|posting| posting.sequence_hash);
        let known = |word: MessageWord<'static>, text: &str| {
            let weight = MAX_WORD_WEIGHT.saturating_sub(counts[&word.hash].ilog2() as usize / 2).max(1);
            IndexedWord {
                word,
                rarity_weight: weight,
                begins_rare_trigram: false,
                ends_value: word.ends_quoted_value(text),
            }
        };
        let text =
            |(entry, text, words): (&'static Entry, &str, Vec<MessageWord<'static>>)| IndexedMessageText {
                known_message: entry,
                identifying_word_count: count_identifying_words(&words),
                ends_with_name: text.ends_with("'%1'"),
                words: words.into_iter().map(|word| known(word, text)).collect(),
            };
        let mut texts: Vec<IndexedMessageText> = all.into_iter().map(text).collect();
        for same in postings.chunk_by(|a, b| a.sequence_hash == b.sequence_hash) {
            let entries = same
                .chunk_by(|a, b| texts[a.text_index].known_message.id == texts[b.text_index].known_message.id)
                .count();
            for posting in same {
                texts[posting.text_index].words[posting.word_index].begins_rare_trigram =
                    entries <= MAX_MESSAGES_PER_RARE_TRIGRAM;
            }
        }
        TrigramIndex { texts, sequence_occurrences: postings }
    }

    /// Returns the occurrences of a word sequence in the known message texts.
    pub(super) fn find_occurrences(
        &self,
        sequence: &[MessageWord<'_>],
    ) -> impl Iterator<Item = &WordSequenceOccurrence> {
        let key = hash_word_sequence(sequence);
        let first = self.sequence_occurrences.partition_point(|posting| posting.sequence_hash < key);
        self.sequence_occurrences[first..].iter().take_while(move |posting| posting.sequence_hash == key)
    }
}

pub(super) fn has_same_words(a: &[MessageWord<'_>], b: &[MessageWord<'_>]) -> bool {
    a.len() == b.len() && a.iter().zip(b).all(|(a, b)| a.hash == b.hash)
}

fn hash_word_sequence(words: &[MessageWord<'_>]) -> u64 {
    words.iter().fold(0, |key: u64, word| key.rotate_left(21) ^ word.hash)
}

/// Returns the start index and hash of each run of `length` words in a message text that no placeholder (such
/// as `%1`) interrupts.
fn word_sequence_hashes<'a>(
    words: &'a [MessageWord<'a>],
    length: usize,
) -> impl Iterator<Item = (usize, u64)> {
    let windows = words.windows(length).enumerate();
    let whole = windows.filter(|(_, window)| !window[1..].iter().any(|word| word.follows_placeholder));
    whole.map(|(position, window)| (position, hash_word_sequence(window)))
}

fn count_identifying_words(words: &[MessageWord<'_>]) -> usize {
    // A quoted error brings its own period.
    let follows_inner_error = |at: usize| {
        words[at].follows_placeholder
            && words[at - 1].is_one_of(&["error", "following"])
            && words[at].text.starts_with(char::is_uppercase)
    };
    let next_sentence = (MIN_MESSAGE_OPENING_WORDS..words.len())
        .find(|at| words[*at].preceding_separator.contains(". ") || follows_inner_error(*at));
    next_sentence.unwrap_or(words.len()).min(MAX_MESSAGE_OPENING_WORDS)
}
