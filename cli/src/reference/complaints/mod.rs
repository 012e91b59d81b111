//! Symptoms as people describe them, such as "the AG did not fail over", with their usual causes. The data is in
//! `messages/symptoms.toml`. The code says "complaint", because a checkup and a chain have symptoms of their own.

mod pattern;
mod vocabulary;

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde::Deserialize;

use self::pattern::Pattern;
use self::vocabulary::VOCABULARY;

/// A longer text is a document, in which almost any pattern occurs.
const MAX_DESCRIPTION_BYTES: usize = 4_000;
const MAX_COMPLAINTS: usize = 2;

#[expect(clippy::expect_used, reason = "the file is built in, and tests read it")]
static TABLE: LazyLock<Table> = LazyLock::new(|| {
    toml::from_str(include_str!("../../../messages/symptoms.toml")).expect("the symptoms are valid")
});

#[derive(Deserialize)]
struct Table {
    symptom: Vec<Complaint>,
    cause: BTreeMap<String, Cause>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Complaint {
    pub(crate) title: String,
    pub(crate) collect: Collection,
    /// The one value that tells its causes apart, if there is one.
    pub(crate) decided_by: Option<String>,
    causes: Vec<String>,
    patterns: Vec<Pattern>,
}

/// The way to get the facts that tell the causes of a complaint apart.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Collection {
    Query,
    Collector,
    Logs,
}

#[derive(Clone, Default, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Cause {
    /// A clause that can follow "whether".
    pub(crate) text: String,
    /// The place where a person can see it.
    pub(crate) see: Option<String>,
    /// The rules that report it. Without a `sign`, each of their findings confirms it.
    pub(crate) rules: Vec<String>,
    pub(crate) sign: Option<Sign>,
    /// The ids of the messages that it can cause.
    pub(crate) messages: Vec<String>,
}

/// The part of a diagnosis that confirms a cause, and rules it out if it was read.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Sign {
    ManualFailover,
    PartnerNotSynchronized,
    Quorum,
    WitnessOffline,
    NodeDown,
    ReplicaDown,
    NoData,
    Suspended,
    Disconnected,
    NotJoined,
    Reverting,
    Behind,
    LongRedo,
    NameOffline,
    SystemPermissions,
    Login,
    Job,
    LinkedServer,
}

impl Complaint {
    /// Returns the causes, the most usual first.
    pub(crate) fn causes(&self) -> impl Iterator<Item = &'static Cause> {
        self.causes.iter().map(|id| &TABLE.cause[id])
    }
}

pub(crate) fn causes_of_message(id: &str) -> impl Iterator<Item = &'static Cause> {
    TABLE.cause.values().filter(move |cause| cause.messages.iter().any(|known| known == id))
}

/// Returns the complaint that a text describes, and a second one if that fits nearly as well.
pub(crate) fn recognize(text: &str) -> Vec<&'static Complaint> {
    if text.len() > MAX_DESCRIPTION_BYTES {
        return Vec::new();
    }
    let terms = VOCABULARY.read(text);
    if VOCABULARY.other_subject.iter().any(|pattern| pattern.matches(&terms)) {
        return Vec::new();
    }
    let is_on_subject = VOCABULARY.own_subject.matches(&terms);
    let mut scored = Vec::new();
    for complaint in &TABLE.symptom {
        let usable = complaint.patterns.iter().filter(|one| is_on_subject || one.stands_alone);
        let weights = Vec::from_iter(usable.filter(|one| one.matches(&terms)).map(|one| one.weight));
        scored.extend(weights.iter().max().map(|best| (*best, weights.len(), complaint)));
    }
    scored.sort_by_key(|(weight, count, _)| Reverse((*weight, *count)));
    let best = scored.first().map_or(0, |(weight, ..)| *weight);
    let close = scored.into_iter().filter(|(weight, ..)| best - weight <= 1);
    close.take(MAX_COMPLAINTS).map(|(.., complaint)| complaint).collect()
}
