//! Reduces a description to the terms of `messages/vocabulary.toml`, whatever its tenses and typing errors.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use serde::Deserialize;

use super::pattern::{CLAUSE_END, Pattern};

const MAX_PHRASE_WORDS: usize = 5;
/// A shorter word is one letter away from too many others.
const MIN_LETTERS_TO_CORRECT: usize = 6;
/// The most terms from "after" to the failover that it makes a mere point in time.
const MAX_TERMS_OF_TIME: usize = 3;

#[expect(clippy::expect_used, reason = "the file is built in, and tests read it")]
pub(super) static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(|| {
    let text = include_str!("../../../messages/vocabulary.toml");
    toml::from_str::<Vocabulary>(text).expect("the vocabulary is valid").indexed()
});

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) struct Vocabulary {
    pub(super) own_subject: Pattern,
    pub(super) other_subject: Vec<Pattern>,
    failover_context: Pattern,
    fillers: String,
    terms: BTreeMap<String, String>,
    #[serde(skip)]
    term_by_stems: BTreeMap<Vec<String>, String>,
    #[serde(skip)]
    spellings: BTreeSet<String>,
    #[serde(skip)]
    stems: BTreeSet<String>,
}

impl Vocabulary {
    fn indexed(mut self) -> Vocabulary {
        for (term, phrases) in &self.terms {
            for phrase in phrases.split(',') {
                let words = self.split(phrase);
                self.term_by_stems.insert(words.iter().map(|word| stem(word)).collect(), term.clone());
                self.spellings.extend(words);
            }
        }
        self.stems = self.spellings.iter().map(|word| stem(word)).collect();
        self
    }

    /// Returns the terms of a text. The longest phrase wins, and any other word is `unknown`.
    pub(super) fn read(&self, text: &str) -> Vec<&str> {
        let mut terms = Vec::new();
        for clause in text.replace(". ", ";").split([';', ',', '?', '!']) {
            let stems = Vec::from_iter(self.split(clause).iter().map(|word| self.corrected_stem(word)));
            let mut rest = stems.as_slice();
            while !rest.is_empty() {
                let (length, term) = (1..=rest.len().min(MAX_PHRASE_WORDS))
                    .rev()
                    .find_map(|length| Some((length, self.term_by_stems.get(&rest[..length])?.as_str())))
                    .unwrap_or((1, "unknown"));
                terms.push(term);
                rest = &rest[length..];
            }
            terms.push(CLAUSE_END);
        }
        let is_move_a_failover = self.failover_context.matches(&terms);
        for at in 0..terms.len() {
            if terms[at] == "failover" || terms[at] == "move" && is_move_a_failover {
                terms[at] = if announces_time(&terms[..at]) { "moved" } else { "failover" };
            }
        }
        terms
    }

    fn split(&self, text: &str) -> Vec<String> {
        let text = text.to_lowercase().replace(['\'', '’'], "");
        let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
        let telling = words.filter(|word| !self.fillers.split_whitespace().any(|filler| filler == *word));
        telling.map(|word| without_number(word).to_owned()).collect()
    }

    fn corrected_stem(&self, word: &str) -> String {
        let own = stem(word);
        if word.len() < MIN_LETTERS_TO_CORRECT || self.stems.contains(&own) {
            return own;
        }
        let meant = self.spellings.iter().find(|known| is_typo(word, known));
        let by_stem = || self.stems.iter().find(|known| is_typo(&own, known)).cloned();
        meant.map(|known| stem(known)).or_else(by_stem).unwrap_or(own)
    }
}

/// People number their objects: `node2` is a node, and `AG1` a group.
fn without_number(word: &str) -> &str {
    let name = word.trim_end_matches(|c: char| c.is_ascii_digit());
    if ["node", "ag", "replica"].contains(&name) { name } else { word }
}

fn is_typo(word: &str, known: &str) -> bool {
    known.len() >= MIN_LETTERS_TO_CORRECT
        && word.chars().next() == known.chars().next()
        && strsim::osa_distance(word, known) == 1
}

/// In "after the failover, logins fail", the failover is only the time.
fn announces_time(before: &[&str]) -> bool {
    let near = before.iter().rev().take(MAX_TERMS_OF_TIME);
    near.take_while(|term| ![CLAUSE_END, "not", "fail", "try", "down", "patch"].contains(term))
        .any(|term| *term == "after")
}

fn stem(word: &str) -> String {
    const MIN_STEM_BYTES: usize = 3;
    // These only look like forms of "red" and "not".
    if ["redis", "note", "notes", "noted"].contains(&word) {
        return word.to_owned();
    }
    let mut stem = word;
    for ending in ["s", "ing", "ed", "e", "i", "y"] {
        stem = stem.strip_suffix(ending).filter(|rest| rest.len() >= MIN_STEM_BYTES).unwrap_or(stem);
    }
    let mut letters = Vec::from_iter(stem.chars());
    if letters.len() > MIN_STEM_BYTES {
        letters.dedup();
    }
    String::from_iter(letters)
}
