//! Finds known message texts in a query, even with names filled in, cut short, or worded a little
//! differently.
//!
//! Each text that shares a sequence of three words (a trigram) with the query is aligned with it, outward
//! from their longest common sequence. The best alignments then claim their words of the query, so that a
//! text is not reported for being part of a longer one.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::Entry;
use super::index::{IndexedMessageText, IndexedWord, MESSAGE_TEXT_INDEX};
use super::words::MessageWord;

/// Maximum words of a query that may fill one placeholder of a message text.
const MAX_WORDS_PER_PLACEHOLDER: usize = 48;
/// Maximum words that another release of Windows may have inserted at one point of a message text.
const MAX_WORDS_INSERTED_IN_MESSAGE: usize = 3;
/// Maximum consecutive words of a message text that may be missing from the query before matching stops.
const MAX_CONSECUTIVE_MISSING_WORDS: usize = 6;

/// Minimum number of rare three-word sequences that a search query must share with a known error message, if
/// the query lacks the message's first sentence.
const MIN_RARE_TRIGRAMS_FOR_MATCH: usize = 10;
const MIN_RARE_TRIGRAMS_FOR_SUGGESTION: usize = 3;

/// Score bonus for a message text whose error code is in the query too. It decides between events with the
/// same text.
const ERROR_CODE_SCORE_BONUS: usize = 8;

/// Words that change the meaning of a message if they are added or missing.
const DECIDING_WORDS: [&str; 10] =
    ["not", "no", "successfully", "succeeded", "ssl", "tcp", "pipes", "online", "offline", "terminated"];
/// The weight from which a word is too rare to be replaced by chance.
const MIN_WEIGHT_OF_RARE_WORD: usize = 3;

/// The known message texts that were found in a query.
pub(super) struct TextMatches {
    /// The known messages that match the search query, with their scores. A message appears once for each of
    /// its texts that matches.
    pub(super) matches: Vec<TextMatch>,
    /// The known messages whose text only partly matches the search query, the best first.
    pub(super) partial_matches: Vec<&'static Entry>,
    /// The general messages that the query continues with a reason that no text has. Their advice may be wrong.
    pub(super) with_other_reason: Vec<&'static Entry>,
    /// For each word of the query, whether it is part of a matched message text.
    pub(super) is_query_word_matched: Vec<bool>,
}

pub(super) struct TextMatch {
    pub(super) known_message: &'static Entry,
    pub(super) score: usize,
    /// Whether the query has all the words that identify the message.
    pub(super) is_whole: bool,
    /// The indexes of the query's words that the message text matched.
    pub(super) matched_query_word_indexes: Vec<usize>,
}

/// The positions of one word that a known message text and the query have in common.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct WordMatch {
    index_in_message: usize,
    index_in_query: usize,
}

struct QueryToMessageAlignment {
    message_text: &'static IndexedMessageText,
    /// The words that the text and the query have in common, in ascending order. Never empty.
    word_matches: Vec<WordMatch>,
}

/// Finds the known error message texts in a search query. `has_code` returns whether the query contains an
/// error code of the given message.
pub(super) fn find_message_texts(
    query: &[MessageWord<'_>],
    has_code: &dyn Fn(&Entry) -> bool,
) -> TextMatches {
    let alignments = find_alignment_starts(query)
        .into_iter()
        .map(|(text, anchor)| QueryToMessageAlignment::new(&MESSAGE_TEXT_INDEX.texts[text], query, anchor));
    let (mut accepted, mut rejected): (Vec<_>, Vec<_>) = alignments.partition(|alignment| {
        alignment.is_match(query)
            && !alignment.has_other_value(query)
            && (has_code(alignment.message_text.known_message) || !alignment.says_otherwise(query))
    });
    let score = |alignment: &QueryToMessageAlignment| {
        alignment.score()
            + if has_code(alignment.message_text.known_message) { ERROR_CODE_SCORE_BONUS } else { 0 }
    };
    // Some events differ only in a last sentence. Without it, the query is the shorter event.
    let is_whole = |alignment: &QueryToMessageAlignment| {
        alignment.word_matches.len() == alignment.message_text.words.len()
            && alignment.word_matches.len() > alignment.message_text.identifying_word_count
    };
    accepted.sort_by_cached_key(|alignment| Reverse((score(alignment), is_whole(alignment))));
    let mut found = Vec::new();
    let mut is_claimed = vec![false; query.len()];
    let mut with_other_reason = Vec::new();
    for alignment in accepted {
        if alignment.reason_in(query).is_some_and(|reason| !is_claimed[reason]) {
            with_other_reason.push(alignment.message_text.known_message);
        } else if 2 * alignment.weight_of_matched_words(|pair| !is_claimed[pair.index_in_query])
            > alignment.weight_of_matched_words(|_| true)
        {
            let positions: Vec<usize> =
                alignment.word_matches.iter().map(|pair| pair.index_in_query).collect();
            positions.iter().for_each(|position| is_claimed[*position] = true);
            found.push(TextMatch {
                known_message: alignment.message_text.known_message,
                score: score(&alignment),
                is_whole: alignment.missing_leading_words().next().is_none(),
                matched_query_word_indexes: positions,
            });
        }
    }
    rejected.retain(|alignment| alignment.count_rare_trigrams() >= MIN_RARE_TRIGRAMS_FOR_SUGGESTION);
    rejected.sort_by_cached_key(|alignment| Reverse(alignment.count_rare_trigrams()));
    TextMatches {
        matches: found,
        with_other_reason,
        partial_matches: rejected.iter().map(|alignment| alignment.message_text.known_message).collect(),
        is_query_word_matched: is_claimed,
    }
}

/// Finds, for each known message text, the start of its longest word sequence in common with the query. A
/// sequence in the text's opening is preferred, because several pasted messages may end with the same advice.
fn find_alignment_starts(query: &[MessageWord<'_>]) -> BTreeMap<usize, WordMatch> {
    let mut best: BTreeMap<usize, ((bool, usize), WordMatch)> = BTreeMap::new();
    for (at, sequence) in [3, 2].into_iter().flat_map(|length| query.windows(length).enumerate()) {
        for posting in MESSAGE_TEXT_INDEX.find_occurrences(sequence) {
            let (text, start) = (&MESSAGE_TEXT_INDEX.texts[posting.text_index], posting.word_index);
            let word = &text.words[start].word;
            if at > 0
                && start > 0
                && !word.follows_placeholder
                && text.words[start - 1].word.hash == query[at - 1].hash
            {
                continue;
            }
            let end = if start < text.identifying_word_count {
                text.identifying_word_count
            } else {
                text.words.len()
            };
            // Words that run on where the text has a name are those of another message, such as its inner error.
            let end = (start + 1..end).find(|at| text.words[*at].word.follows_placeholder).unwrap_or(end);
            let common =
                text.words[start..end].iter().zip(&query[at..]).take_while(|(a, b)| a.word.hash == b.hash);
            let rank = (start < text.identifying_word_count, common.count());
            if best.get(&posting.text_index).is_none_or(|(other, _)| rank > *other) {
                best.insert(
                    posting.text_index,
                    (rank, WordMatch { index_in_message: start, index_in_query: at }),
                );
            }
        }
    }
    best.into_iter().map(|(text, (_, anchor))| (text, anchor)).collect()
}

impl QueryToMessageAlignment {
    fn new(
        text: &'static IndexedMessageText,
        query: &[MessageWord<'_>],
        anchor: WordMatch,
    ) -> QueryToMessageAlignment {
        let mut alignment = QueryToMessageAlignment { message_text: text, word_matches: vec![anchor] };
        alignment.extend_in_direction(query, anchor, -1);
        alignment.word_matches.reverse();
        alignment.extend_in_direction(query, anchor, 1);
        alignment
    }

    /// Extends the match between a search query and a known message text by the words that they share before
    /// (`step` is -1) or after (`step` is 1) the shared word `last`.
    fn extend_in_direction(&mut self, query: &[MessageWord<'_>], mut last: WordMatch, step: isize) {
        let words = &self.message_text.words;
        let next = |at: usize, length: usize| at.checked_add_signed(step).filter(|next| *next < length);
        let has_placeholder = |a: usize, b: usize| words[a.max(b)].word.follows_placeholder;
        let (mut at, mut window) = (last.index_in_message, MAX_WORDS_INSERTED_IN_MESSAGE);
        while let Some(wanted) = next(at, words.len())
            .filter(|_| at.abs_diff(last.index_in_message) < MAX_CONSECUTIVE_MISSING_WORDS)
        {
            window = if has_placeholder(at, wanted) { MAX_WORDS_PER_PLACEHOLDER } else { window } + 1;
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
                std::iter::successors(next(last.index_in_query, query.len()), |at| next(*at, query.len()))
                    .take(window);
            let found = candidates.find(|position| {
                query[*position].hash == words[at].word.hash
                    && (position.abs_diff(last.index_in_query) <= at.abs_diff(last.index_in_message)
                        || is_confirmed(*position))
            });
            if let Some(position) = found {
                last = WordMatch { index_in_message: at, index_in_query: position };
                self.word_matches.push(last);
                window = MAX_WORDS_INSERTED_IN_MESSAGE;
            }
        }
    }

    fn weight_of_matched_words(&self, include: impl Fn(&WordMatch) -> bool) -> usize {
        self.word_matches
            .iter()
            .filter(|pair| include(pair))
            .map(|pair| self.message_text.words[pair.index_in_message].rarity_weight)
            .sum()
    }

    /// Returns the indexes of the leading words of a known message text, which identify the message, that the
    /// search query lacks.
    fn missing_leading_words(&self) -> impl Iterator<Item = usize> {
        (0..self.message_text.identifying_word_count)
            .filter(|at| self.word_matches.binary_search_by_key(at, |pair| pair.index_in_message).is_err())
    }

    fn weight_of_missing_words(&self) -> usize {
        self.missing_leading_words().map(|at| self.message_text.words[at].rarity_weight).sum()
    }

    fn score(&self) -> usize {
        (2 * self.weight_of_matched_words(|_| true)).saturating_sub(self.weight_of_missing_words())
    }

    fn count_rare_trigrams(&self) -> usize {
        let is_rare = |three: &&[WordMatch]| {
            three[2].index_in_message == three[0].index_in_message + 2
                && three[2].index_in_query == three[0].index_in_query + 2
                && self.message_text.words[three[0].index_in_message].begins_rare_trigram
        };
        self.word_matches.windows(3).filter(is_rare).count()
    }

    /// Whether the query has another value where the text spells one out: `NT AUTHORITY\SYSTEM` is not
    /// `NT AUTHORITY\ANONYMOUS LOGON`, however alike the rest is.
    fn has_other_value(&self, query: &[MessageWord<'_>]) -> bool {
        let words = &self.message_text.words;
        self.missing_leading_words().filter(|at| words[*at].ends_value).any(|at| {
            let before = self.word_matches.iter().rfind(|pair| pair.index_in_message < at);
            before.is_some_and(|pair| match &query[pair.index_in_query + 1..] {
                [] => false,
                [cut] => !words[pair.index_in_message + 1]
                    .word
                    .text
                    .to_lowercase()
                    .starts_with(&cut.text.to_lowercase()),
                _ => true,
            })
        })
    }

    /// Whether the query differs from the opening of the text in a way that makes it another message: by a negation,
    /// a protocol, a reason, or a rare word that it replaces in an otherwise short agreement.
    fn says_otherwise(&self, query: &[MessageWord<'_>]) -> bool {
        let words = &self.message_text.words;
        let is_deciding = |word: &MessageWord<'_>| word.is_one_of(&DECIDING_WORDS);
        let is_rare = |word: &IndexedWord| word.rarity_weight >= MIN_WEIGHT_OF_RARE_WORD;
        let is_short = self.count_rare_trigrams() < MIN_RARE_TRIGRAMS_FOR_MATCH;
        let differs = |pair: &[WordMatch]| {
            let missing = &words[pair[0].index_in_message + 1..pair[1].index_in_message];
            let added = &query[pair[0].index_in_query + 1..pair[1].index_in_query];
            let has_name = missing
                .iter()
                .chain([&words[pair[1].index_in_message]])
                .any(|one| one.word.follows_placeholder);
            let lacks_deciding = missing.iter().any(|one| is_deciding(&one.word));
            let adds_deciding = !has_name && added.iter().any(is_deciding);
            // "Can not" is spelled in several ways.
            let is_respelled = added
                .iter()
                .chain(missing.iter().map(|one| &one.word))
                .any(|word| word.is_one_of(&["cannot", "t", "unable"]));
            let is_replaced = is_short && !has_name && !added.is_empty() && missing.iter().any(is_rare);
            (lacks_deciding || adds_deciding || is_replaced) && !is_respelled
        };
        let first = self.word_matches[0];
        let has_other_start = first.index_in_query > 0
            && words[..first.index_in_message].last().is_some_and(|word| is_deciding(&word.word));
        let in_opening =
            |pair: &&[WordMatch]| pair[1].index_in_message < self.message_text.identifying_word_count;
        let opening = self.message_text.identifying_word_count;
        let end = self.word_matches.iter().find(|pair| pair.index_in_message + 1 == opening);
        let next_words = end.and_then(|end| query.get(end.index_in_query + 1)).zip(words.get(opening));
        let has_other_reason = next_words.is_some_and(|(pasted, known)| {
            pasted.is_one_of(&["because", "since"])
                && pasted.hash != known.word.hash
                && !known.word.follows_placeholder
        });
        self.has_other_ending(query)
            || has_other_start
            || has_other_reason
            || self.word_matches.windows(2).take_while(in_opening).any(differs)
    }

    /// Whether the query leaves the text inside its opening, and finishes the sentence with words of its own.
    fn has_other_ending(&self, query: &[MessageWord<'_>]) -> bool {
        const MIN_OWN_WORDS: usize = 3;
        let last = self.word_matches[self.word_matches.len() - 1];
        let opening = &self.message_text.words[..self.message_text.identifying_word_count];
        let Some([next, _, ..]) = opening.get(last.index_in_message + 1..) else { return false };
        let own = query[last.index_in_query + 1..].iter().take(MIN_OWN_WORDS);
        !next.word.follows_placeholder
            && own.filter(|word| word.preceding_separator == " ").count() == MIN_OWN_WORDS
    }

    /// Whether the query has a sentence of its own where the text has its opening. Related messages end with the
    /// same advice.
    fn has_other_opening(&self) -> bool {
        const MIN_WORDS_OF_SENTENCE: usize = 6;
        let opening = self.message_text.identifying_word_count;
        let advice = self.word_matches.iter().find(|pair| pair.index_in_message >= opening);
        2 * self.missing_leading_words().count() > opening
            && advice.is_some_and(|pair| pair.index_in_query >= MIN_WORDS_OF_SENTENCE)
    }

    /// Returns the position of the word `Reason`, if the query has one after a text that ends with a name.
    fn reason_in(&self, query: &[MessageWord<'_>]) -> Option<usize> {
        const MAX_WORDS_OF_NAME: usize = 6;
        if !self.message_text.ends_with_name {
            return None;
        }
        let after = self.word_matches.last()?.index_in_query + 1;
        let is_reason = |at: &usize| {
            query[*at].is_one_of(&["reason"]) && query[at + 1].preceding_separator.starts_with(':')
        };
        (after..query.len() - 1).take(MAX_WORDS_OF_NAME + 1).find(is_reason)
    }

    fn is_match(&self, query: &[MessageWord<'_>]) -> bool {
        let shares_much =
            self.is_message_fragment(query) || self.count_rare_trigrams() >= MIN_RARE_TRIGRAMS_FOR_MATCH;
        self.matches_start_of_message() || (shares_much && !self.has_other_opening())
    }

    /// Returns true if the query contains the opening words of the message text. Of a long opening, the query
    /// may lack a fifth of the words (weighted by rarity), but neither a number nor the end, which is where
    /// similar messages differ.
    fn matches_start_of_message(&self) -> bool {
        const MAX_WORDS_NEEDING_EXACT_MATCH: usize = 7;
        let opening = self.message_text.identifying_word_count;
        if 2 * self.word_matches.len() < opening {
            return false;
        }
        let missing: Vec<usize> = self.missing_leading_words().collect();
        missing.is_empty()
            || opening > MAX_WORDS_NEEDING_EXACT_MATCH
                && 4 * self.weight_of_missing_words()
                    <= self.weight_of_matched_words(|pair| pair.index_in_message < opening)
                && !missing.ends_with(&[opening - 2, opening - 1])
                && !missing.iter().any(|at| self.message_text.words[*at].word.is_number())
    }

    /// Returns true if the query is a piece of the message text, or ends with a truncated beginning of it.
    fn is_message_fragment(&self, query: &[MessageWord<'_>]) -> bool {
        const MIN_FRAGMENT_WORDS: usize = 4;
        const MIN_TRUNCATED_MESSAGE_WORDS: usize = 6;
        let (first, last, count) =
            (self.word_matches[0], self.word_matches[self.word_matches.len() - 1], self.word_matches.len());
        let is_unbroken = last.index_in_message - first.index_in_message + 1 == count;
        let fills_query = count >= MIN_FRAGMENT_WORDS
            && 4 * (last.index_in_query - first.index_in_query + 1) >= 3 * query.len();
        let is_cut_short = count >= MIN_TRUNCATED_MESSAGE_WORDS
            && first.index_in_message == 0
            && last.index_in_query + 2 >= query.len();
        let ends_in_next_word = query
            .get(last.index_in_query + 1)
            .zip(self.message_text.words.get(last.index_in_message + 1))
            .is_some_and(|(cut, next)| {
                next.word.text.get(..cut.text.len()).is_some_and(|start| start.eq_ignore_ascii_case(cut.text))
            });
        is_unbroken && (fills_query || is_cut_short) && (self.count_rare_trigrams() > 0 || ends_in_next_word)
    }
}
