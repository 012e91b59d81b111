//! States that look like a symptom, and are normal.

use serde::Deserialize;

use super::pattern::Pattern;
use super::{Complaint, RoleKind, TABLE, mentions, terms_of};

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct NormalState {
    pub text: String,
    /// What would make it a fault, as a clause that can follow "if".
    pub unless: String,
    pub concerns: Option<RoleKind>,
    /// The name of the symptom that it is then.
    symptom: String,
    patterns: Vec<Pattern>,
    /// Words that the terms do not tell apart. A description has one of each list, and none of `other_words`.
    #[serde(default)]
    words: Vec<Vec<String>>,
    #[serde(default)]
    other_words: Vec<String>,
}

impl NormalState {
    pub fn described_by(text: &str) -> Option<&'static NormalState> {
        let (terms, lowercase) = (terms_of(text), text.to_lowercase());
        let has_any = |words: &[String]| words.iter().any(|word| mentions(&lowercase, word));
        TABLE.normal.iter().find(|state| {
            state.patterns.iter().any(|pattern| pattern.matches(&terms))
                && state.words.iter().all(|words| has_any(words))
                && !has_any(&state.other_words)
        })
    }

    pub fn symptom(&self) -> Option<&'static Complaint> {
        Complaint::named(&self.symptom)
    }
}

impl Complaint {
    pub fn normal_states(&self) -> impl Iterator<Item = &'static NormalState> {
        TABLE.normal.iter().filter(|state| state.symptom == self.name)
    }
}
