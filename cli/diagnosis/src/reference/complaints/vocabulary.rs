//! Reduces a description to the terms of `messages/vocabulary.toml`, whatever its tenses and typing errors.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use serde::Deserialize;

use super::pattern::{CLAUSE_END, Pattern};

/// The term of a word that has none.
pub(super) const UNKNOWN: &str = "unknown";
/// The term of a phrase that only looks like one of another term.
const PLAIN: &str = "plain";

const MAX_PHRASE_WORDS: usize = 5;
/// A shorter word is one letter away from too many others.
const MIN_LETTERS_TO_CORRECT: usize = 6;
/// The most terms from "after" to the failover that it makes a mere point in time.
const MAX_TERMS_OF_TIME: usize = 3;
/// The term of a text which says that a failover took place.
const HAPPENED: &str = "happened";

#[expect(clippy::expect_used, reason = "the file is built in, and tests read it")]
pub(super) static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(|| {
    let text = include_str!("../../../messages/vocabulary.toml");
    toml::from_str::<Vocabulary>(text).expect("the vocabulary is valid").indexed()
});

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) struct Vocabulary {
    pub(super) own_subject: Vec<Pattern>,
    pub(super) sure_subject: Pattern,
    pub(super) other_subject: Vec<Pattern>,
    pub(super) unmistakable: Vec<Pattern>,
    pub(super) foreign_owner: Vec<Pattern>,
    pub(super) shared_nouns: Pattern,
    ordinary_words: String,
    pub(super) technical_terms: String,
    pub(super) everyday_terms: String,
    pub(super) no_complaint: Pattern,
    pub(super) question_phrases: String,
    pub(super) trouble: Pattern,
    pub(super) all_clear_phrases: String,
    pub(super) fault_words: String,
    pub(super) message_phrases: String,
    pub(super) personal_words: String,
    failover_context: Pattern,
    unstemmed: BTreeSet<String>,
    fillers: String,
    terms: BTreeMap<String, String>,
    #[serde(skip)]
    filler_words: BTreeSet<String>,
    #[serde(skip)]
    term_by_stems: BTreeMap<Vec<String>, String>,
    #[serde(skip)]
    spellings: BTreeSet<String>,
    #[serde(skip)]
    stems: BTreeSet<String>,
}

impl Vocabulary {
    fn indexed(mut self) -> Vocabulary {
        self.filler_words = self.fillers.split_whitespace().map(str::to_owned).collect();
        self.term_by_stems = self.phrases().into_iter().collect();
        self.spellings = self.terms.values().flat_map(|phrases| self.split(phrases)).collect();
        self.stems = self.term_by_stems.keys().flatten().cloned().collect();
        self
    }

    /// Lists the stems of each phrase, with its term.
    fn phrases(&self) -> Vec<(Vec<String>, String)> {
        let mut all = Vec::new();
        for (term, phrases) in &self.terms {
            for phrase in phrases.split(',') {
                all.push((self.split(phrase).iter().map(|word| self.stem(word)).collect(), term.clone()));
            }
        }
        all
    }

    /// Describes each phrase that another term has taken.
    pub(super) fn shared_stems(&self) -> Vec<String> {
        let lost = self.phrases().into_iter().filter(|(stems, term)| self.term_by_stems[stems] != *term);
        lost.map(|(stems, term)| format!("{term} and {} share {stems:?}", self.term_by_stems[&stems]))
            .collect()
    }

    pub(super) fn has_term(&self, term: &str) -> bool {
        [UNKNOWN, HAPPENED].contains(&term) || self.terms.contains_key(term)
    }

    pub(super) fn is_ordinary(&self, word: &str) -> bool {
        self.ordinary_words.split_whitespace().any(|ordinary| ordinary.eq_ignore_ascii_case(word))
    }

    pub(super) fn has_word(&self, word: &str) -> bool {
        self.stems.contains(&self.stem(word))
    }

    /// Returns the stems of the words that are in no phrase, other than numbers and names with digits.
    pub(super) fn unlisted_stems(&self, text: &str) -> Vec<String> {
        let words = self.split(text).into_iter().filter(|word| word.chars().all(char::is_alphabetic));
        words.map(|word| self.corrected_stem(&word)).filter(|stem| !self.stems.contains(stem)).collect()
    }

    /// Returns the terms of a text. The longest phrase wins, and any other word is `unknown`.
    pub(super) fn read(&self, text: &str) -> Vec<&str> {
        let mut terms = Vec::new();
        let mut has_happened = false;
        for clause in text.replace(". ", ";").split([';', ',', '?', '!']) {
            let start = terms.len();
            let stems = Vec::from_iter(self.split(clause).iter().map(|word| self.corrected_stem(word)));
            let mut rest = stems.as_slice();
            while !rest.is_empty() {
                let (length, term) = (1..=rest.len().min(MAX_PHRASE_WORDS))
                    .rev()
                    .find_map(|length| Some((length, self.term_by_stems.get(&rest[..length])?.as_str())))
                    .unwrap_or((1, UNKNOWN));
                terms.push(term);
                rest = &rest[length..];
            }
            let mut before = terms[start..].iter().take_while(|term| **term != "failover");
            has_happened |= has_past_failover(clause) && before.all(|term| *term != "not");
            terms.push(CLAUSE_END);
        }
        if has_happened {
            terms.extend([HAPPENED, CLAUSE_END]);
        }
        let is_move_a_failover = self.failover_context.matches(&terms);
        for at in 0..terms.len() {
            if terms[at] == "failover" || terms[at] == "move" && is_move_a_failover {
                terms[at] = if announces_time(&terms[..at]) { "moved" } else { "failover" };
            }
        }
        terms
    }

    /// Returns the words of a text without the fillers.
    pub(super) fn split(&self, text: &str) -> Vec<String> {
        let words = lowercase_words(text).into_iter().filter(|word| !self.filler_words.contains(word));
        words.map(|word| without_number(&word).to_owned()).collect()
    }

    fn corrected_stem(&self, word: &str) -> String {
        let own = self.stem(word);
        if word.len() < MIN_LETTERS_TO_CORRECT || self.stems.contains(&own) {
            return own;
        }
        let meant = find_meant(word, &self.spellings).map(|known| self.stem(known));
        meant.or_else(|| find_meant(&own, &self.stems).cloned()).unwrap_or(own)
    }

    pub(super) fn stem(&self, word: &str) -> String {
        const MIN_STEM_BYTES: usize = 3;
        if self.unstemmed.contains(word) {
            return word.to_owned();
        }
        let mut stem = word;
        for ending in ["s", "ing", "ed", "e", "i", "y"] {
            stem = stem.strip_suffix(ending).filter(|rest| rest.len() >= MIN_STEM_BYTES).unwrap_or(stem);
        }
        // These endings double the last letter, as in "stopped". "Filled" must not become a form of "file".
        let may_double = ["ing", "ings", "ed"].into_iter().any(|ending| word.ends_with(ending));
        let is_doubled = matches!(stem.as_bytes(), [_, _, .., one, last] if one == last && last.is_ascii() && *last != b'l');
        stem[..stem.len() - usize::from(may_double && is_doubled)].to_owned()
    }
}

pub(super) fn lowercase_words(text: &str) -> Vec<String> {
    let text = text.to_lowercase().replace(['\'', '’'], "");
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

pub(super) fn is_telling(term: &str) -> bool {
    ![UNKNOWN, PLAIN, CLAUSE_END, HAPPENED].contains(&term)
}

/// Stems have no tense, but "failed over" says that a failover took place.
fn has_past_failover(clause: &str) -> bool {
    let words = lowercase_words(clause);
    words.windows(2).any(|pair| ["failed", "switched"].contains(&&*pair[0]) && pair[1] == "over")
}

/// People number their objects: `node2` is a node, and `AG1` a group.
fn without_number(word: &str) -> &str {
    let name = word.trim_end_matches(|c: char| c.is_ascii_digit());
    if ["node", "ag", "replica", "msdtsserver"].contains(&name) { name } else { word }
}

/// Finds the word with the same first letter that is one typing error away.
fn find_meant<'a>(word: &str, known: &'a BTreeSet<String>) -> Option<&'a String> {
    let first = word.chars().next()?;
    known.range(first.to_string()..).take_while(|one| one.starts_with(first)).find(|one| {
        one.len() >= MIN_LETTERS_TO_CORRECT
            && one.len().abs_diff(word.len()) <= 1
            && strsim::osa_distance(word, one) == 1
    })
}

/// In "after the failover, logins fail", the failover is only the time.
fn announces_time(before: &[&str]) -> bool {
    let near = before.iter().rev().take(MAX_TERMS_OF_TIME);
    near.take_while(|term| ![CLAUSE_END, "not", "fail", "try", "down", "patch"].contains(term))
        .any(|term| *term == "after")
}
