//! An answer while it is being built: parts with a weight each, which [`Answer::finish`] puts in order.

use callboard_sim::verdict::SettingInfluence;

use crate::json::advice::{AdviceKindV1, AdviceV1};
use crate::json::answer::{AnswerV1, InterruptedRoleV1, RiskV1, TableV1, Verdict};
use crate::json::availability::{DataLossV1, ListenerV1};
use crate::json::checkup::ProblemsV1;
use crate::json::reasons::VerdictReasonV1;

/// The weight of a sentence, heaviest first. Sentences of one weight keep the order in which they came.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Weight {
    /// A reason not to use the rest, such as a cluster that is down from the start.
    Alarm,
    /// A result that outranks the simulated one, such as a failed expectation.
    Lead,
    Headline,
    /// A reason to doubt the headline.
    Caveat,
    /// A further consequence of what was asked.
    Effect,
    /// The cost of one more failure.
    Risk,
    Note,
}

/// The weight of advice, heaviest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Urgency {
    /// Something is wrong with the question or the change itself.
    Objection,
    /// It must be done before the other steps.
    Preparation,
    /// It brings roles back, which is more pressing than their causes.
    Recovery,
    Step,
}

/// A fact that an answer lacks, with the way to find it out.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Unknown {
    pub(crate) text: String,
    /// The fact and its objects, if it has more than one wording.
    about: Option<(Topic, Vec<String>)>,
    /// The weight of the fact. Only the first few are printed.
    influence: SettingInfluence,
}

/// The facts whose wording depends on the command or on the run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Topic {
    Configuration,
    DnsAddress,
    FailoverTargets,
    DataLoss,
    DataAtRisk,
}

impl Unknown {
    pub(super) fn about(topic: Topic, objects: impl IntoIterator<Item = String>, text: String) -> Unknown {
        Unknown { about: Some((topic, objects.into_iter().collect())), ..text.into() }
    }

    pub(super) fn weighing(influence: SettingInfluence, text: String) -> Unknown {
        Unknown { text, about: None, influence }
    }

    /// Returns true if a reader who has seen `other` does not need this one.
    pub(crate) fn repeats(&self, other: &Unknown) -> bool {
        let (Some((topic, these)), Some((other_topic, those))) = (&self.about, &other.about) else {
            return self.text == other.text;
        };
        // Each fault hits other roles, so long lists that begin alike count as one.
        let begin_alike = these.len().min(those.len()) > 2 && these[0] == those[0];
        topic == other_topic && (these == those || begin_alike)
    }
}

impl From<String> for Unknown {
    fn from(text: String) -> Unknown {
        Unknown::weighing(SettingInfluence::DecidesVerdict, text)
    }
}

/// The parts of a short answer. Sentences and advice can only be added; [`AnswerV1`] describes the rest.
#[derive(Default)]
pub(crate) struct Answer {
    sentences: Vec<(Weight, String)>,
    advice: Vec<(Urgency, AdviceV1)>,
    pub(crate) unknown: Vec<Unknown>,
    pub(crate) assumed: Vec<String>,
    pub(crate) table: TableV1,
    pub(crate) basis: String,
    pub(super) verdict: Option<Verdict>,
    pub(super) reasons: Vec<VerdictReasonV1>,
    pub(super) roles: Vec<InterruptedRoleV1>,
    pub(super) data_loss: Vec<DataLossV1>,
    pub(super) listeners: Vec<ListenerV1>,
    pub(super) risks: Vec<RiskV1>,
    pub(super) by_coin_toss: bool,
    pub(crate) problems: Option<ProblemsV1>,
}

impl Answer {
    pub(crate) fn new(headline: impl Into<String>) -> Answer {
        Answer { sentences: vec![(Weight::Headline, headline.into())], ..Answer::default() }
    }

    pub(crate) fn say(&mut self, weight: Weight, sentences: impl IntoIterator<Item = String>) {
        self.sentences.extend(sentences.into_iter().map(|sentence| (weight, sentence)));
    }

    pub(crate) fn note(&mut self, sentence: impl Into<String>) {
        self.notes([sentence.into()]);
    }

    pub(crate) fn notes(&mut self, sentences: impl IntoIterator<Item = String>) {
        self.say(Weight::Note, sentences);
    }

    /// Adds advice of any kind. The methods that take text add advice of the kind `other`.
    pub(crate) fn offer(&mut self, urgency: Urgency, advice: impl IntoIterator<Item = AdviceV1>) {
        self.advice.extend(advice.into_iter().map(|advice| (urgency, advice)));
    }

    pub(crate) fn urge(&mut self, urgency: Urgency, advice: impl IntoIterator<Item = String>) {
        self.offer(urgency, advice.into_iter().map(AdviceV1::other));
    }

    pub(crate) fn advise(&mut self, step: impl Into<String>) {
        self.advise_all([step.into()]);
    }

    pub(crate) fn advise_all(&mut self, steps: impl IntoIterator<Item = String>) {
        self.urge(Urgency::Step, steps);
    }

    /// Adds an edit of the estate that was not simulated, and says so.
    pub(crate) fn suggest_change(&mut self, text: &str) {
        self.offer(Urgency::Step, [AdviceV1::untried(AdviceKindV1::Change, text)]);
    }

    /// Drops the edits of the estate that were not simulated, for when one is known that was.
    pub(super) fn drop_untried_changes(&mut self) {
        self.advice.retain(|(_, advice)| advice.kind != AdviceKindV1::Change || advice.simulated);
    }

    pub(crate) fn lacks(&mut self, fact: impl Into<String>) {
        self.unknown.push(fact.into().into());
    }

    /// Adds a missing fact that changes no verdict.
    pub(super) fn lacks_detail(&mut self, fact: impl Into<String>) {
        self.unknown.push(Unknown::weighing(SettingInfluence::AffectsOnlyDetails, fact.into()));
    }

    pub(super) fn has_advice(&self) -> bool {
        !self.advice.is_empty()
    }

    /// Drops advice and unknown facts that repeat the one before, as those of two roles with one cause do.
    pub(super) fn dedup(&mut self) {
        self.advice.sort_by_key(|(urgency, _)| *urgency);
        self.advice.dedup_by(|(_, later), (_, earlier)| later.text == earlier.text);
        self.unknown.dedup();
    }

    /// Adds the answer to a second question, all of which weighs less than this one.
    pub(crate) fn append(&mut self, other: Answer) {
        let AnswerV1 { sentences, advice, unknown, assumed, .. } = other.finish();
        self.notes(sentences);
        self.offer(Urgency::Step, advice);
        self.unknown.extend(unknown.into_iter().map(Unknown::from));
        self.assumed.extend(assumed);
    }

    /// Flattens the parts, the heaviest first.
    pub(crate) fn finish(mut self) -> AnswerV1 {
        self.unknown.sort_by_key(|fact| fact.influence);
        self.sentences.sort_by_key(|(weight, _)| *weight);
        self.advice.sort_by_key(|(urgency, _)| *urgency);
        AnswerV1 {
            schema: "answer/1",
            verdict: self.verdict,
            sentences: self.sentences.into_iter().map(|(_, sentence)| sentence).collect(),
            reasons: self.reasons,
            roles: self.roles,
            data_loss: self.data_loss,
            listeners: self.listeners,
            risks: self.risks,
            by_coin_toss: self.by_coin_toss,
            problems: self.problems,
            table: self.table,
            to_do: self.advice.iter().map(|(_, advice)| advice.text.clone()).collect(),
            advice: self.advice.into_iter().map(|(_, advice)| advice).collect(),
            unknown: self.unknown.into_iter().map(|fact| fact.text).collect(),
            assumed: self.assumed,
            basis: self.basis,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_are_ordered_by_weight_and_then_as_they_came() {
        let mut answer = Answer::new("headline");
        answer.note("first note");
        answer.say(Weight::Caveat, ["caveat".to_owned()]);
        answer.note("second note");
        answer.say(Weight::Alarm, ["alarm".to_owned()]);
        answer.advise("step");
        answer.urge(Urgency::Objection, ["objection".to_owned()]);
        let mut other = Answer::new("other headline");
        other.say(Weight::Alarm, ["other alarm".to_owned()]);
        answer.append(other);
        let AnswerV1 { sentences, to_do, .. } = answer.finish();
        assert_eq!(
            sentences,
            ["alarm", "headline", "caveat", "first note", "second note", "other alarm", "other headline"]
        );
        assert_eq!(to_do, ["objection", "step"]);
    }

    #[test]
    fn an_unknown_fact_is_recognized_in_other_words() {
        let fact = |topic, role: &str, text: &str| Unknown::about(topic, [role.to_owned()], text.to_owned());
        let known = fact(Topic::FailoverTargets, "Sales", "as `sweep` says it");
        assert!(fact(Topic::FailoverTargets, "Sales", "as `what-if` says it").repeats(&known));
        assert!(!fact(Topic::FailoverTargets, "Orders", "as `sweep` says it").repeats(&known));
        assert!(!fact(Topic::DataLoss, "Sales", "as `sweep` says it").repeats(&known));
    }
}
