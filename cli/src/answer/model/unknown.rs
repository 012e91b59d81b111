//! A fact that an answer lacks, with the way to collect it.

use callboard_sim::verdict::SettingInfluence;

use super::fetch::Source;
use super::sentence::with_commands;

/// A missing fact. Facts with one source share a line, and each has an entry of its own in JSON.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Unknown {
    /// The fact in the user's words, as a phrase that can follow "Unknown".
    pub(super) phrase: String,
    /// The keys of the estate file, or what was assumed instead.
    detail: Option<String>,
    /// The words that stand for this fact and others like it in their shared line.
    pub(super) summary: Option<String>,
    pub(super) source: Source,
    pub(super) influence: SettingInfluence,
    /// The fact and its objects, if two commands come upon it in different ways.
    subject: Option<(Topic, Vec<String>)>,
}

/// The facts whose wording depends on the command or on the run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Topic {
    Configuration,
    DnsAddress,
    FailoverTargets,
    DataLoss,
    DataAtRisk,
}

impl Unknown {
    /// Creates a fact that decides the verdict.
    pub(crate) fn new(phrase: impl Into<String>, source: Source) -> Unknown {
        let influence = SettingInfluence::DecidesVerdict;
        Unknown { phrase: phrase.into(), detail: None, summary: None, source, influence, subject: None }
    }

    pub(crate) fn about(self, topic: Topic, objects: impl IntoIterator<Item = String>) -> Unknown {
        Unknown { subject: Some((topic, objects.into_iter().collect())), ..self }
    }

    /// Sets how much depends on the fact. Only one that decides the verdict has a line.
    pub(crate) fn weighing(self, influence: SettingInfluence) -> Unknown {
        Unknown { influence, ..self }
    }

    pub(crate) fn summarized_as(self, summary: impl Into<String>) -> Unknown {
        Unknown { summary: Some(summary.into()), ..self }
    }

    /// Adds a phrase that only `-v` and JSON show.
    pub(crate) fn with_detail(self, detail: impl Into<String>) -> Unknown {
        Unknown { detail: Some(detail.into()), ..self }
    }

    /// Returns the fact with its detail and the way to collect it.
    pub(crate) fn to_text(&self) -> String {
        match self.source.instruction() {
            Some((how, commands)) => with_commands(&format!("{}; {how}", self.to_phrase()), &commands),
            None => self.to_phrase(),
        }
    }

    /// Returns the fact with its detail.
    pub(crate) fn to_phrase(&self) -> String {
        let detail = self.detail.as_ref().map_or_default(|detail| format!(" ({detail})"));
        format!("{}{detail}", self.phrase)
    }

    /// Returns true if a reader who has seen `other` does not need this one.
    pub(crate) fn repeats(&self, other: &Unknown) -> bool {
        let (Some((topic, these)), Some((other_topic, those))) = (&self.subject, &other.subject) else {
            return self.identity() == other.identity();
        };
        // Each fault hits other roles, so long lists that begin alike count as one.
        let begin_alike = these.len().min(those.len()) > 2 && these[0] == those[0];
        topic == other_topic && (these == those || begin_alike)
    }

    /// Returns the fact without its weight, which differs from one fault to the next.
    pub(super) fn identity(&self) -> (String, Option<String>) {
        (self.phrase.clone(), self.detail.clone())
    }
}
