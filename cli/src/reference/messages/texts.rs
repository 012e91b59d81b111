//! Finds known texts in a query, with names filled in, cut short, or worded a little differently.
//!
//! Each text that shares a trigram with the query is aligned with it, outward from their longest common sequence. The
//! best alignments then claim their words of the query, so that a text is not reported for being part of a longer one.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::Entry;
use super::index::{INDEX, KnownText};
use super::words::Word;

/// The most words that may stand in the place of a placeholder.
const MAX_NAME_WORDS: usize = 48;
/// The most words that another release of Windows may have inserted.
const MAX_INSERTED_WORDS: usize = 3;
/// An alignment ends after this many words of the text were not found in a row.
const MAX_MISSED_WORDS: usize = 6;

/// With this many rare trigrams, a text is recognized without its opening.
const MIN_RARE_FOR_MATCH: usize = 10;
const MIN_RARE_FOR_GUESS: usize = 3;

/// The bonus for a text whose number is in the query too. It decides between events with the same text.
const CODE_BONUS: usize = 8;

/// The known texts in a query.
pub(super) struct TextMatches {
    /// The entries with their scores. An entry appears once for each of its texts.
    pub(super) found: Vec<TextMatch>,
    /// Entries that share a part of the query, the best first.
    pub(super) guesses: Vec<&'static Entry>,
    /// For each word of the query, whether a found text has it.
    pub(super) is_claimed: Vec<bool>,
}

pub(super) struct TextMatch {
    pub(super) entry: &'static Entry,
    pub(super) score: usize,
    /// The words of the query that the text has.
    pub(super) positions: Vec<usize>,
}

/// A word that the text and the query have in common.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Pair {
    text: usize,
    query: usize,
}

struct Alignment {
    text: &'static KnownText,
    /// In ascending order, and never empty.
    pairs: Vec<Pair>,
}

/// Searches a query. `has_code` tells whether the query has a number of an entry.
pub(super) fn search(query: &[Word<'_>], has_code: &dyn Fn(&Entry) -> bool) -> TextMatches {
    let alignments =
        anchors(query).into_iter().map(|(text, anchor)| Alignment::new(&INDEX.texts[text], query, anchor));
    let (mut accepted, mut rejected): (Vec<_>, Vec<_>) = alignments.partition(|one| one.is_match(query));
    let score = |one: &Alignment| one.score() + if has_code(one.text.entry) { CODE_BONUS } else { 0 };
    // Some events differ only in a last sentence. Without it, the query is the shorter event.
    let is_whole =
        |one: &Alignment| one.pairs.len() == one.text.words.len() && one.pairs.len() > one.text.opening;
    accepted.sort_by_cached_key(|one| Reverse((score(one), is_whole(one))));
    let (mut found, mut is_claimed) = (Vec::new(), vec![false; query.len()]);
    for one in accepted {
        if 2 * one.weight(|pair| !is_claimed[pair.query]) > one.weight(|_| true) {
            let positions: Vec<usize> = one.pairs.iter().map(|pair| pair.query).collect();
            positions.iter().for_each(|position| is_claimed[*position] = true);
            found.push(TextMatch { entry: one.text.entry, score: score(&one), positions });
        }
    }
    rejected.retain(|one| one.rare_trigrams() >= MIN_RARE_FOR_GUESS);
    rejected.sort_by_cached_key(|one| Reverse(one.rare_trigrams()));
    TextMatches { found, guesses: rejected.iter().map(|one| one.text.entry).collect(), is_claimed }
}

/// For each text, the start of its longest sequence in common with the query. One in its opening is preferred, because
/// several messages of a paste may end with the same advice.
fn anchors(query: &[Word<'_>]) -> BTreeMap<usize, Pair> {
    let mut best: BTreeMap<usize, ((bool, usize), Pair)> = BTreeMap::new();
    for (at, sequence) in [3, 2].into_iter().flat_map(|length| query.windows(length).enumerate()) {
        for posting in INDEX.places(sequence) {
            let (text, start) = (&INDEX.texts[posting.text], posting.position);
            let word = &text.words[start].word;
            if at > 0
                && start > 0
                && !word.follows_placeholder
                && text.words[start - 1].word.key == query[at - 1].key
            {
                continue;
            }
            let end = if start < text.opening { text.opening } else { text.words.len() };
            let common =
                text.words[start..end].iter().zip(&query[at..]).take_while(|(a, b)| a.word.key == b.key);
            let rank = (start < text.opening, common.count());
            if best.get(&posting.text).is_none_or(|(other, _)| rank > *other) {
                best.insert(posting.text, (rank, Pair { text: start, query: at }));
            }
        }
    }
    best.into_iter().map(|(text, (_, anchor))| (text, anchor)).collect()
}

impl Alignment {
    fn new(text: &'static KnownText, query: &[Word<'_>], anchor: Pair) -> Alignment {
        let mut alignment = Alignment { text, pairs: vec![anchor] };
        alignment.extend(query, anchor, -1);
        alignment.pairs.reverse();
        alignment.extend(query, anchor, 1);
        alignment
    }

    /// Adds the common words on one side of the anchor.
    fn extend(&mut self, query: &[Word<'_>], mut last: Pair, step: isize) {
        let words = &self.text.words;
        let next = |at: usize, length: usize| at.checked_add_signed(step).filter(|next| *next < length);
        let has_placeholder = |a: usize, b: usize| words[a.max(b)].word.follows_placeholder;
        let (mut at, mut window) = (last.text, MAX_INSERTED_WORDS);
        while let Some(wanted) = next(at, words.len()).filter(|_| at.abs_diff(last.text) < MAX_MISSED_WORDS) {
            window = if has_placeholder(at, wanted) { MAX_NAME_WORDS } else { window } + 1;
            at = wanted;
            // After a gap, one equal word could be chance: the word behind it must be equal too.
            let neighbor = next(at, words.len()).filter(|neighbor| !has_placeholder(at, *neighbor));
            let is_confirmed = |position: usize| {
                neighbor.is_none_or(|neighbor| {
                    next(position, query.len())
                        .is_none_or(|other| query[other].key == words[neighbor].word.key)
                })
            };
            let mut candidates =
                std::iter::successors(next(last.query, query.len()), |at| next(*at, query.len()))
                    .take(window);
            let found = candidates.find(|position| {
                query[*position].key == words[at].word.key
                    && (position.abs_diff(last.query) <= at.abs_diff(last.text) || is_confirmed(*position))
            });
            if let Some(position) = found {
                last = Pair { text: at, query: position };
                self.pairs.push(last);
                window = MAX_INSERTED_WORDS;
            }
        }
    }

    fn weight(&self, counts: impl Fn(&Pair) -> bool) -> usize {
        self.pairs.iter().filter(|pair| counts(pair)).map(|pair| self.text.words[pair.text].weight).sum()
    }

    /// The positions in the opening that the query lacks.
    fn missing(&self) -> impl Iterator<Item = usize> {
        (0..self.text.opening).filter(|at| self.pairs.binary_search_by_key(at, |pair| pair.text).is_err())
    }

    fn missing_weight(&self) -> usize {
        self.missing().map(|at| self.text.words[at].weight).sum()
    }

    fn score(&self) -> usize {
        (2 * self.weight(|_| true)).saturating_sub(self.missing_weight())
    }

    fn rare_trigrams(&self) -> usize {
        let is_rare = |three: &&[Pair]| {
            three[2].text == three[0].text + 2
                && three[2].query == three[0].query + 2
                && self.text.words[three[0].text].begins_rare_trigram
        };
        self.pairs.windows(3).filter(is_rare).count()
    }

    fn is_match(&self, query: &[Word<'_>]) -> bool {
        self.has_opening() || self.is_fragment(query) || self.rare_trigrams() >= MIN_RARE_FOR_MATCH
    }

    /// Whether the query has the opening. A long one may lack a fifth of its weight, but neither a number nor its end,
    /// which is where similar messages differ.
    fn has_opening(&self) -> bool {
        const MAX_EXACT_WORDS: usize = 7;
        let opening = self.text.opening;
        if 2 * self.pairs.len() < opening {
            return false;
        }
        let missing: Vec<usize> = self.missing().collect();
        missing.is_empty()
            || opening > MAX_EXACT_WORDS
                && 4 * self.missing_weight() <= self.weight(|pair| pair.text < opening)
                && !missing.ends_with(&[opening - 2, opening - 1])
                && !missing.iter().any(|at| self.text.words[*at].word.is_number())
    }

    /// Whether the query is a piece of the text, or ends with a beginning of the text that was cut short.
    fn is_fragment(&self, query: &[Word<'_>]) -> bool {
        const MIN_WORDS: usize = 4;
        const MIN_WORDS_AFTER_OTHER_TEXT: usize = 6;
        let (first, last, count) = (self.pairs[0], self.pairs[self.pairs.len() - 1], self.pairs.len());
        let is_unbroken = last.text - first.text + 1 == count;
        let fills_query = count >= MIN_WORDS && 4 * (last.query - first.query + 1) >= 3 * query.len();
        let is_cut_short =
            count >= MIN_WORDS_AFTER_OTHER_TEXT && first.text == 0 && last.query + 2 >= query.len();
        let ends_in_next_word =
            query.get(last.query + 1).zip(self.text.words.get(last.text + 1)).is_some_and(|(cut, next)| {
                next.word.text.get(..cut.text.len()).is_some_and(|start| start.eq_ignore_ascii_case(cut.text))
            });
        is_unbroken && (fills_query || is_cut_short) && (self.rare_trigrams() > 0 || ends_in_next_word)
    }
}
