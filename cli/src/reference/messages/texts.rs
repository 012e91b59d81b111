//! Finds known message texts in a query, even with names filled in, cut short, or worded a little
//! differently.
//!
//! Each text that shares a sequence of three words (a trigram) with the query is aligned with it, outward
//! from their longest common sequence. The best alignments then claim their words of the query, so that a
//! text is not reported for being part of a longer one.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::Entry;
use super::index::{IndexedText, TEXT_INDEX};
use super::words::Word;

/// Maximum words of a query that may fill one placeholder of a message text.
const MAX_PLACEHOLDER_WORDS: usize = 48;
/// Maximum words that another release of Windows may have inserted at one point of a message text.
const MAX_INSERTED_WORDS: usize = 3;
/// Maximum consecutive words of a message text that may be missing from the query before matching stops.
const MAX_MISSED_WORDS: usize = 6;

/// Minimum rare three-word sequences that a query must share with a message text to match it without its
/// first sentence.
const MIN_RARE_TRIGRAMS_FOR_MATCH: usize = 10;
const MIN_RARE_TRIGRAMS_FOR_GUESS: usize = 3;

/// Score bonus for a message text whose error code is in the query too. It decides between events with the
/// same text.
const CODE_MATCH_BONUS: usize = 8;

/// The known message texts that were found in a query.
pub(super) struct TextMatches {
    /// The matching entries with their scores. An entry appears once for each of its texts that matches.
    pub(super) matches: Vec<TextMatch>,
    /// Entries whose text only partly matches the query, the best first.
    pub(super) guesses: Vec<&'static Entry>,
    /// For each word of the query, whether it is part of a matched message text.
    pub(super) is_word_matched: Vec<bool>,
}

pub(super) struct TextMatch {
    pub(super) entry: &'static Entry,
    pub(super) score: usize,
    /// The indexes of the query's words that the message text matched.
    pub(super) query_positions: Vec<usize>,
}

/// The positions of one word that a known message text and the query have in common.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct WordMatch {
    text_position: usize,
    query_position: usize,
}

struct Alignment {
    text: &'static IndexedText,
    /// The words that the text and the query have in common, in ascending order. Never empty.
    word_matches: Vec<WordMatch>,
}

/// Finds the known message texts in a query. `has_code` returns whether the query contains an error code of
/// an entry.
pub(super) fn search(query: &[Word<'_>], has_code: &dyn Fn(&Entry) -> bool) -> TextMatches {
    let alignments = find_anchors(query)
        .into_iter()
        .map(|(text, anchor)| Alignment::new(&TEXT_INDEX.texts[text], query, anchor));
    let (mut accepted, mut rejected): (Vec<_>, Vec<_>) =
        alignments.partition(|alignment| alignment.is_match(query));
    let score = |alignment: &Alignment| {
        alignment.score() + if has_code(alignment.text.entry) { CODE_MATCH_BONUS } else { 0 }
    };
    // Some events differ only in a last sentence. Without it, the query is the shorter event.
    let is_whole = |alignment: &Alignment| {
        alignment.word_matches.len() == alignment.text.words.len()
            && alignment.word_matches.len() > alignment.text.opening_len
    };
    accepted.sort_by_cached_key(|alignment| Reverse((score(alignment), is_whole(alignment))));
    let (mut found, mut is_claimed) = (Vec::new(), vec![false; query.len()]);
    for alignment in accepted {
        if 2 * alignment.matched_weight(|pair| !is_claimed[pair.query_position])
            > alignment.matched_weight(|_| true)
        {
            let positions: Vec<usize> =
                alignment.word_matches.iter().map(|pair| pair.query_position).collect();
            positions.iter().for_each(|position| is_claimed[*position] = true);
            found.push(TextMatch {
                entry: alignment.text.entry,
                score: score(&alignment),
                query_positions: positions,
            });
        }
    }
    rejected.retain(|alignment| alignment.count_rare_trigrams() >= MIN_RARE_TRIGRAMS_FOR_GUESS);
    rejected.sort_by_cached_key(|alignment| Reverse(alignment.count_rare_trigrams()));
    TextMatches {
        matches: found,
        guesses: rejected.iter().map(|alignment| alignment.text.entry).collect(),
        is_word_matched: is_claimed,
    }
}

/// Finds, for each known message text, the start of its longest word sequence in common with the query. A
/// sequence in the text's opening is preferred, because several pasted messages may end with the same advice.
fn find_anchors(query: &[Word<'_>]) -> BTreeMap<usize, WordMatch> {
    let mut best: BTreeMap<usize, ((bool, usize), WordMatch)> = BTreeMap::new();
    for (at, sequence) in [3, 2].into_iter().flat_map(|length| query.windows(length).enumerate()) {
        for posting in TEXT_INDEX.find_postings(sequence) {
            let (text, start) = (&TEXT_INDEX.texts[posting.text_index], posting.word_index);
            let word = &text.words[start].word;
            if at > 0
                && start > 0
                && !word.follows_placeholder
                && text.words[start - 1].word.hash == query[at - 1].hash
            {
                continue;
            }
            let end = if start < text.opening_len { text.opening_len } else { text.words.len() };
            let common =
                text.words[start..end].iter().zip(&query[at..]).take_while(|(a, b)| a.word.hash == b.hash);
            let rank = (start < text.opening_len, common.count());
            if best.get(&posting.text_index).is_none_or(|(other, _)| rank > *other) {
                best.insert(
                    posting.text_index,
                    (rank, WordMatch { text_position: start, query_position: at }),
                );
            }
        }
    }
    best.into_iter().map(|(text, (_, anchor))| (text, anchor)).collect()
}

impl Alignment {
    fn new(text: &'static IndexedText, query: &[Word<'_>], anchor: WordMatch) -> Alignment {
        let mut alignment = Alignment { text, word_matches: vec![anchor] };
        alignment.extend_from_anchor(query, anchor, -1);
        alignment.word_matches.reverse();
        alignment.extend_from_anchor(query, anchor, 1);
        alignment
    }

    /// Extends the alignment with the words that text and query share on one side of the anchor: `step` is -1
    /// or 1.
    fn extend_from_anchor(&mut self, query: &[Word<'_>], mut last: WordMatch, step: isize) {
        let words = &self.text.words;
        let next = |at: usize, length: usize| at.checked_add_signed(step).filter(|next| *next < length);
        let has_placeholder = |a: usize, b: usize| words[a.max(b)].word.follows_placeholder;
        let (mut at, mut window) = (last.text_position, MAX_INSERTED_WORDS);
        while let Some(wanted) =
            next(at, words.len()).filter(|_| at.abs_diff(last.text_position) < MAX_MISSED_WORDS)
        {
            window = if has_placeholder(at, wanted) { MAX_PLACEHOLDER_WORDS } else { window } + 1;
            at = wanted;
            // After a gap, one equal word could be chance: the word behind it must be equal too.
            let neighbor = next(at, words.len()).filter(|neighbor| !has_placeholder(at, *neighbor));
            let is_confirmed = |position: usize| {
                neighbor.is_none_or(|neighbor| {
                    next(position, query.len())
                        .is_none_or(|other| query[other].hash == words[neighbor].word.hash)
                })
            };
            let mut candidates =
                std::iter::successors(next(last.query_position, query.len()), |at| next(*at, query.len()))
                    .take(window);
            let found = candidates.find(|position| {
                query[*position].hash == words[at].word.hash
                    && (position.abs_diff(last.query_position) <= at.abs_diff(last.text_position)
                        || is_confirmed(*position))
            });
            if let Some(position) = found {
                last = WordMatch { text_position: at, query_position: position };
                self.word_matches.push(last);
                window = MAX_INSERTED_WORDS;
            }
        }
    }

    fn matched_weight(&self, include: impl Fn(&WordMatch) -> bool) -> usize {
        self.word_matches
            .iter()
            .filter(|pair| include(pair))
            .map(|pair| self.text.words[pair.text_position].weight)
            .sum()
    }

    /// Returns the indexes of the words in the message text's opening that the query lacks.
    fn missing_opening_words(&self) -> impl Iterator<Item = usize> {
        (0..self.text.opening_len)
            .filter(|at| self.word_matches.binary_search_by_key(at, |pair| pair.text_position).is_err())
    }

    fn missing_weight(&self) -> usize {
        self.missing_opening_words().map(|at| self.text.words[at].weight).sum()
    }

    fn score(&self) -> usize {
        (2 * self.matched_weight(|_| true)).saturating_sub(self.missing_weight())
    }

    fn count_rare_trigrams(&self) -> usize {
        let is_rare = |three: &&[WordMatch]| {
            three[2].text_position == three[0].text_position + 2
                && three[2].query_position == three[0].query_position + 2
                && self.text.words[three[0].text_position].begins_rare_trigram
        };
        self.word_matches.windows(3).filter(is_rare).count()
    }

    fn is_match(&self, query: &[Word<'_>]) -> bool {
        self.matches_opening()
            || self.is_fragment(query)
            || self.count_rare_trigrams() >= MIN_RARE_TRIGRAMS_FOR_MATCH
    }

    /// Returns true if the query contains the opening words of the message text. A long opening may lack a
    /// fifth of its weight, but neither a number nor its end, which is where similar messages differ.
    fn matches_opening(&self) -> bool {
        const MAX_EXACT_WORDS: usize = 7;
        let opening = self.text.opening_len;
        if 2 * self.word_matches.len() < opening {
            return false;
        }
        let missing: Vec<usize> = self.missing_opening_words().collect();
        missing.is_empty()
            || opening > MAX_EXACT_WORDS
                && 4 * self.missing_weight() <= self.matched_weight(|pair| pair.text_position < opening)
                && !missing.ends_with(&[opening - 2, opening - 1])
                && !missing.iter().any(|at| self.text.words[*at].word.is_number())
    }

    /// Returns true if the query is a piece of the message text, or ends with a truncated beginning of it.
    fn is_fragment(&self, query: &[Word<'_>]) -> bool {
        const MIN_WORDS: usize = 4;
        const MIN_WORDS_AFTER_OTHER_TEXT: usize = 6;
        let (first, last, count) =
            (self.word_matches[0], self.word_matches[self.word_matches.len() - 1], self.word_matches.len());
        let is_unbroken = last.text_position - first.text_position + 1 == count;
        let fills_query =
            count >= MIN_WORDS && 4 * (last.query_position - first.query_position + 1) >= 3 * query.len();
        let is_cut_short = count >= MIN_WORDS_AFTER_OTHER_TEXT
            && first.text_position == 0
            && last.query_position + 2 >= query.len();
        let ends_in_next_word = query
            .get(last.query_position + 1)
            .zip(self.text.words.get(last.text_position + 1))
            .is_some_and(|(cut, next)| {
                next.word.text.get(..cut.text.len()).is_some_and(|start| start.eq_ignore_ascii_case(cut.text))
            });
        is_unbroken && (fills_query || is_cut_short) && (self.count_rare_trigrams() > 0 || ends_in_next_word)
    }
}
