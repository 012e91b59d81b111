//! Symptoms as people describe them, such as "the AG did not fail over", with their usual causes. The data is in
//! `messages/symptoms.toml`. The code says "complaint", because a checkup and a chain have symptoms of their own.
//!
//! `recognize` decides what a text means, from its `vocabulary`, the `pattern`s of plain phrases and its `similarity`
//! to the examples. `pasted` keeps messages out, `owner` other products, and `audit` tests the data.
//! `clues` puts the causes in order, and `normal` has the states that only look like a symptom.

mod audit;
mod cause;
mod clues;
mod normal;
mod owner;
mod pasted;
mod pattern;
mod recognize;
mod similarity;
mod vocabulary;

use std::sync::LazyLock;

use serde::Deserialize;

pub use self::audit::audit_symptoms;
use self::cause::CAUSES;
pub(crate) use self::cause::{Need, Sign, all_causes};
pub use self::cause::{RoleKind, UsualCause, causes_of_message};
pub use self::clues::OrderedCause;
pub use self::normal::NormalState;
use self::pattern::Pattern;
pub use self::recognize::{Recognition, find_close_rival, recognize};

#[expect(clippy::expect_used, reason = "the file is built in, and tests read it")]
static TABLE: LazyLock<Table> = LazyLock::new(|| {
    toml::from_str(include_str!("../../../messages/symptoms.toml")).expect("the symptoms are valid")
});

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Table {
    symptom: Vec<Complaint>,
    normal: Vec<NormalState>,
    unlisted: Vec<String>,
    other_subjects: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Complaint {
    pub name: String,
    pub title: String,
    pub collect: Collection,
    pub(crate) concerns: Option<RoleKind>,
    /// Whether its cause is on the node that shows it.
    #[serde(default)]
    pub(crate) is_local: bool,
    /// Whether it may still last, so that the way back comes before its causes.
    #[serde(default)]
    pub is_outage: bool,
    confirmed_by: Option<String>,
    causes: Vec<String>,
    /// The ids of the messages that state the symptom itself, so that each of its causes can give them.
    #[serde(default)]
    messages: Vec<String>,
    patterns: Vec<Pattern>,
    /// The examples that get their answer at once.
    plain: Vec<String>,
    /// The examples for which it must at least be offered.
    vague: Vec<String>,
}

/// The way to get the facts that tell the causes of a complaint apart.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Collection {
    Query,
    Collector,
    Logs,
    /// A description of the chain of calls, for `hop`.
    Chain,
}

impl Complaint {
    pub(crate) fn is_failed_failover(&self) -> bool {
        self.name == "no-failover"
    }

    pub fn all() -> &'static [Complaint] {
        &TABLE.symptom
    }

    /// Looks up a complaint by its name or its title.
    pub fn named(text: &str) -> Option<&'static Complaint> {
        let is_text = |name: &str| name.eq_ignore_ascii_case(text.trim());
        Complaint::all().iter().find(|one| is_text(&one.name) || is_text(&one.title))
    }

    /// Returns the symptom that a known message states.
    pub fn of_message(id: &str) -> Option<&'static Complaint> {
        Complaint::all().iter().find(|one| one.messages.iter().any(|own| own == id))
    }

    /// Whether its causes keep a log from being truncated.
    pub fn is_about_log_space(&self) -> bool {
        self.causes().any(|cause| !cause.log_waits.is_empty())
    }

    /// Returns the causes, the most usual first.
    pub fn causes(&self) -> impl Iterator<Item = &'static UsualCause> {
        self.causes.iter().map(|id| &CAUSES[id])
    }

    /// Whether a known message is a sign of one of its causes.
    pub(crate) fn is_shown_by(&self, id: &str) -> bool {
        self.causes().any(|cause| cause.messages.iter().any(|own| own == id))
    }

    /// Returns the fact that shows the symptom itself, and so explains nothing.
    pub fn confirmation(&self) -> Option<&'static UsualCause> {
        self.confirmed_by.as_ref().map(|id| &CAUSES[id])
    }
}

/// Returns the terms of `messages/vocabulary.toml` that a description has.
pub fn terms_of(text: &str) -> Vec<&'static str> {
    vocabulary::VOCABULARY.read(text)
}

/// Whether a text in lower case has a name as a whole word.
pub(crate) fn mentions(text: &str, name: &str) -> bool {
    let is_of_name = |letter: char| letter.is_alphanumeric() || letter == '_';
    !name.is_empty()
        && text.match_indices(&name.to_lowercase()).any(|(at, found)| {
            !text[..at].ends_with(is_of_name) && !text[at + found.len()..].starts_with(is_of_name)
        })
}

/// Whether a word is neither a term nor a filler, so that it may be a name.
pub(crate) fn is_unknown_word(word: &str) -> bool {
    terms_of(word).contains(&vocabulary::UNKNOWN) && !vocabulary::VOCABULARY.has_word(&word.to_lowercase())
}
