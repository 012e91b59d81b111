//! Decides whether a text is sure to mean one symptom, may mean a few, or is about something else.

use std::collections::BTreeMap;

use super::pattern::Pattern;
use super::similarity::{Class, INDEX};
use super::vocabulary::{UNKNOWN, VOCABULARY};
use super::{Complaint, owner, pasted};

/// A longer text is a document, in which almost any pattern occurs.
const MAX_DESCRIPTION_BYTES: usize = 4_000;
const MAX_OFFERED: usize = 3;
/// The share of a score from which another one is about as good.
const NEARLY: f64 = 0.8;
/// The share of a score below which another one is clearly worse.
const CLEARLY_LESS: f64 = 0.65;
/// A phrase this short has no room for another meaning than that of its pattern.
const MAX_WORDS_OF_PHRASE: usize = 4;
const MIN_WORDS_PER_STRANGE_WORD: usize = 4;

pub enum Recognition {
    Sure(&'static Complaint),
    /// The likeliest first.
    Choice(Vec<&'static Complaint>),
}

/// Returns `None` for a text on another subject, and for the message of a program.
/// Beside the user's files, an unknown word is rather one of their names than another product.
pub fn recognize(text: &str, has_files: bool) -> Option<Recognition> {
    let as_written = recognize_as_written(text, has_files)?;
    if matches!(as_written, Recognition::Sure(_)) {
        return Some(as_written);
    }

    let shorter = without_objects_of_failover(text).and_then(|text| recognize_as_written(&text, has_files));
    shorter
        .filter(|found| matches!(found, Recognition::Sure(complaint) if complaint.is_failed_failover()))
        .or(Some(as_written))
}

/// Makes "the failover fails" of "the failover of Sales to N2 fails", whose names keep its terms apart. `None` if
/// the text has no such names.
fn without_objects_of_failover(text: &str) -> Option<String> {
    let text = text.to_lowercase();
    let words = Vec::from_iter(text.split_whitespace());
    let end =
        1 + words.iter().position(|word| ["failover", "failback", "switchover", "over"].contains(word))?;

    let mut rest = &words[end..];
    while let ["of" | "from" | "to", "the" | "our" | "node", _, after @ ..]
    | ["of" | "from" | "to", _, after @ ..]
    | ["replica" | "node" | "site" | "server", after @ ..] = rest
    {
        rest = after;
    }
    (end + rest.len() < words.len()).then(|| [&words[..end], rest].concat().join(" "))
}

fn recognize_as_written(text: &str, has_files: bool) -> Option<Recognition> {
    let mut description = Description::read(text, None)?;
    description.may_be_foreign &= !has_files;
    Some(description.decide(None))
}

/// Returns a second symptom that fits a text nearly as well as the recognized one.
pub fn find_close_rival(text: &str, recognized: &Complaint) -> Option<&'static Complaint> {
    if Complaint::named(text).is_some() {
        return None;
    }
    let description = Description::read(text, None)?;
    let scored = || {
        Complaint::all().iter().enumerate().map(|(at, one)| (one, description.scores[&Class::Symptom(at)]))
    };
    let (_, own) = scored().find(|(one, _)| one.name == recognized.name)?;

    let close = scored().filter(|(one, score)| {
        let has_phrase = one.patterns.iter().any(|pattern| pattern.matches(&description.terms));
        one.name != recognized.name && *score >= own * if has_phrase { CLEARLY_LESS } else { NEARLY }
    });
    close.max_by(|one, other| one.1.total_cmp(&other.1)).map(|(one, _)| one)
}

/// A text about clusters.
pub(super) struct Description {
    pub(super) terms: Vec<&'static str>,
    word_count: usize,
    strange_words: usize,
    may_be_foreign: bool,
    asks_for_instructions: bool,
    scores: BTreeMap<Class, f64>,
}

impl Description {
    /// `left_out` is the position of an example that must not be used.
    pub(super) fn read(text: &str, left_out: Option<usize>) -> Option<Description> {
        if text.len() > MAX_DESCRIPTION_BYTES || pasted::is_message(text) {
            return None;
        }
        let terms = VOCABULARY.read(text);
        if VOCABULARY.other_subject.iter().any(|pattern| pattern.matches(&terms)) {
            return None;
        }
        let scores = INDEX.score(text, &terms, left_out);
        let description = Description {
            asks_for_instructions: pasted::count_phrases(text, &VOCABULARY.question_phrases) > 0
                && !VOCABULARY.trouble.matches(&terms),
            terms,
            word_count: VOCABULARY.split(text).len(),
            strange_words: count_strange_words(text, left_out),
            may_be_foreign: owner::may_be_foreign(text, left_out),
            scores,
        };
        description.is_about_clusters().then_some(description)
    }

    fn is_about_clusters(&self) -> bool {
        let strange_words = self.strange_words;
        let count = |list: &str| {
            list.split_whitespace().filter(|term| self.terms.iter().any(|own| own == term)).count()
        };
        let other = self.scores[&Class::OtherSubject];
        let has_enough_terms = match (count(&VOCABULARY.technical_terms), count(&VOCABULARY.everyday_terms)) {
            (0, 0) => false,
            (0, 1) => strange_words == 0 && other < CLEARLY_LESS * self.best_score(),
            (1, 0) | (0, _) => strange_words * MIN_WORDS_PER_STRANGE_WORD <= self.word_count,
            (_, _) => true,
        };
        VOCABULARY.own_subject.iter().any(|pattern| pattern.matches(&self.terms))
            || has_enough_terms && other < self.best_score()
    }

    fn best_score(&self) -> f64 {
        let own = self.scores.iter().filter(|(class, _)| **class != Class::OtherSubject);
        own.map(|(_, score)| *score).fold(0.0, f64::max)
    }

    /// It is sure only where a pattern and the examples agree. `left_out` is a pattern that must not be used.
    pub(super) fn decide(&self, left_out: Option<&Pattern>) -> Recognition {
        let mut ranked =
            Vec::from_iter(Complaint::all().iter().enumerate().map(|(at, complaint)| Candidate {
                complaint,
                has_phrase:
                    complaint.patterns.iter().any(|one| Some(one) != left_out && one.matches(&self.terms)),
                score: self.scores[&Class::Symptom(at)],
            }));
        ranked.sort_by(|one, other| {
            other.has_phrase.cmp(&one.has_phrase).then(other.score.total_cmp(&one.score))
        });
        let best = &ranked[0];
        let has_rival = ranked[1].has_phrase && ranked[1].score >= NEARLY * best.score;
        let is_only_phrase = self.word_count <= MAX_WORDS_OF_PHRASE && !self.terms.contains(&UNKNOWN);
        let is_like_examples =
            best.score >= NEARLY * self.best_score() && best.score > self.scores[&Class::Unlisted];
        let is_complaint = !self.asks_for_instructions && !VOCABULARY.no_complaint.matches(&self.terms);
        // Many products fail over, have logs and take backups.
        let is_ours = VOCABULARY.sure_subject.matches(&self.terms)
            || self.strange_words * MIN_WORDS_PER_STRANGE_WORD <= self.word_count
                && self.scores[&Class::OtherSubject] < best.score;
        if best.has_phrase
            && is_ours
            && !self.may_be_foreign
            && !has_rival
            && is_complaint
            && (is_only_phrase || is_like_examples)
        {
            return Recognition::Sure(best.complaint);
        }
        Recognition::Choice(ranked.iter().take(MAX_OFFERED).map(|one| one.complaint).collect())
    }
}

struct Candidate {
    complaint: &'static Complaint,
    has_phrase: bool,
    score: f64,
}

/// Counts the words that neither the vocabulary nor an example has. One with a capital letter may be a name.
fn count_strange_words(text: &str, left_out: Option<usize>) -> usize {
    let words = text
        .split_whitespace()
        .enumerate()
        .filter(|(at, word)| *at == 0 || !word.starts_with(char::is_uppercase));
    words
        .filter(|(_, word)| !VOCABULARY.is_ordinary(word))
        .flat_map(|(_, word)| VOCABULARY.unlisted_stems(word))
        .filter(|stem| !INDEX.has_stem(stem, left_out))
        .count()
}
