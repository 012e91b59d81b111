//! Takes a pasted text apart: lists the known messages in it, each with its inner error.

use super::codes::{CodeMatchConfidence, ErrorCodeQuery};
use super::inner::{self, InnerError};
use super::words::{MessageWord, WordSet};
use super::{Entry, entries, texts};

/// The reason why a known message matches a query, from weakest to strongest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum MatchRank {
    Code(CodeMatchConfidence),
    /// Holds the number of words in the phrase.
    Phrase(usize),
    /// Holds the score of the match.
    Text(usize),
}

/// A known message in a query.
#[derive(Debug, Clone)]
pub(super) struct Candidate {
    pub(super) entry: &'static Entry,
    pub(super) rank: MatchRank,
    /// Whether the query has its number, or all the words that identify it.
    pub(super) is_full: bool,
    /// The indexes of the query's words that it matched, in order.
    pub(super) words: Vec<usize>,
    pub(super) inner: Option<InnerError>,
}

pub(super) struct Candidates {
    pub(super) found: Vec<Candidate>,
    /// The entries that only resemble the query, the closest first.
    pub(super) guesses: Vec<&'static Entry>,
    /// Whether the query is one number, so that the candidates are its meanings.
    pub(super) is_single_code: bool,
}

impl Candidates {
    pub(super) fn of(query: &[MessageWord<'_>]) -> Candidates {
        let mut codes = ErrorCodeQuery::new(query);
        let texts = texts::find_message_texts(query, &|entry| codes.has_code_number(entry));
        let mut all =
            Candidates { found: Vec::new(), guesses: texts.with_other_reason.clone(), is_single_code: false };
        for hit in texts.matches {
            let entry = hit.known_message;
            let is_full = hit.is_whole || codes.has_code_number(entry);
            if !is_full && codes.states_number_like(entry) {
                all.guesses.push(entry);
            } else {
                all.add(entry, MatchRank::Text(hit.score), is_full, hit.matched_query_word_indexes);
            }
        }
        let by_text = Vec::from_iter(
            all.found.iter().map(|one| one.entry).chain(texts.with_other_reason.iter().copied()),
        );
        all.add_phrases(query, &texts.is_query_word_matched, &codes);
        all.guesses.extend(texts.partial_matches);

        // The place of an inner error has settled what its number means.
        let mut is_claimed = texts.is_query_word_matched;
        all.read_inner_errors(0, query);
        for inner in all.found.iter().filter_map(|one| one.inner.as_ref()) {
            is_claimed[inner.position] = true;
        }
        codes.drop_matched_numbers(&is_claimed, &by_text);
        let first_by_code = all.found.len();
        for entry in entries() {
            // A number stands for the first entry that has it. The others need their own text.
            let shares_code = |known: &Candidate| known.entry.codes == entry.codes;
            match codes.best_confidence(entry) {
                Some(_) if !codes.is_single_code() && all.found.iter().any(shares_code) => {}
                Some(CodeMatchConfidence::ProbablyUnrelated) => all.guesses.push(entry),
                Some(confidence) => all.add(entry, MatchRank::Code(confidence), true, Vec::new()),
                None => {}
            }
        }
        all.is_single_code = codes.is_single_code() && first_by_code == 0;
        if !all.is_single_code {
            all.read_inner_errors(first_by_code, query);
        }
        all
    }

    fn add(&mut self, entry: &'static Entry, rank: MatchRank, is_full: bool, words: Vec<usize>) {
        match self.found.iter_mut().find(|known| known.entry.id == entry.id) {
            Some(known) => {
                known.is_full |= is_full;
                known.words.extend(words);
                known.words.sort_unstable();
            }
            None => self.found.push(Candidate { entry, rank, is_full, words, inner: None }),
        }
    }

    fn add_phrases(&mut self, query: &[MessageWord<'_>], is_claimed: &[bool], codes: &ErrorCodeQuery) {
        let words = WordSet::new(query);
        for entry in entries() {
            let mut found = entry.traits.phrases.iter().filter_map(|phrase| words.find(phrase));
            if let Some(indexes) = found.find(|indexes| indexes.iter().any(|at| !is_claimed[*at]))
                && !self.guesses.iter().any(|refused| refused.id == entry.id)
            {
                self.add(entry, MatchRank::Phrase(indexes.len()), codes.has_code_number(entry), indexes);
            }
        }
    }

    fn read_inner_errors(&mut self, first: usize, query: &[MessageWord<'_>]) {
        for candidate in &mut self.found[first..] {
            let is_by_text = matches!(candidate.rank, MatchRank::Text(_));
            // Without the text around it, a word such as "error" may announce anything.
            candidate.inner = inner::read(candidate, query)
                .filter(|inner| is_by_text || inner.code.is_some() || inner.entry.is_some());
        }
    }
}
