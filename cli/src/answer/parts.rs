//! An answer while it is being built: parts with a weight each, which [`Answer::finish`] puts in order.
//!
//! An answer has two forms: whole sentences, and the labelled lines that are shown by default. A sentence or
//! a piece of advice is in both, unless it is added as a detail beside a shorter line that says the same.

use std::collections::BTreeSet;

use callboard_sim::verdict::SettingInfluence;

use super::fetch::{self, Fact, Source};
use super::layout::{Headline, Layout, Priority};
use crate::json::advice::{AdviceKindV1, AdviceV1};
use crate::json::answer::{AnswerV1, InterruptedRoleV1, RiskV1, TableV1, Verdict};
use crate::json::availability::{DataLossV1, ListenerV1};
use crate::json::checkup::ProblemsV1;
use crate::json::parts::{CommandV1, LabelV1, LineV1};
use crate::json::reasons::VerdictReasonV1;
use crate::text::count_with_noun;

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

impl Weight {
    fn label(self) -> LabelV1 {
        match self {
            Weight::Alarm | Weight::Lead => LabelV1::Problem,
            Weight::Headline => LabelV1::Result,
            Weight::Caveat => LabelV1::Caution,
            Weight::Effect => LabelV1::Effect,
            Weight::Risk => LabelV1::Risk,
            Weight::Note => LabelV1::Note,
        }
    }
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
    /// The fact for the labelled lines, if it has a source or a shorter wording.
    short: Option<Fact>,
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
        Unknown::from(text).on(topic, objects)
    }

    pub(super) fn on(self, topic: Topic, objects: impl IntoIterator<Item = String>) -> Unknown {
        Unknown { about: Some((topic, objects.into_iter().collect())), ..self }
    }

    pub(super) fn weighing(influence: SettingInfluence, text: String) -> Unknown {
        Unknown { text, about: None, influence, short: None }
    }

    /// Names the fact in the user's words, apart from the way to read it.
    pub(super) fn read_by(self, source: Source, subject: impl Into<String>) -> Unknown {
        Unknown { short: Some(Fact { subject: subject.into(), source }), ..self }
    }

    /// Puts `label` in front, which tells its estate from others.
    pub(crate) fn labelled(&self, label: &str) -> Unknown {
        let Fact { subject, source } = self.to_fact();
        Unknown { text: format!("{label}{}", self.text), ..self.clone() }
            .read_by(source, format!("{label}{subject}"))
    }

    fn to_fact(&self) -> Fact {
        self.short.clone().unwrap_or_else(|| Fact { subject: self.text.clone(), source: Source::None })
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
#[derive(Clone, Default)]
pub(crate) struct Answer {
    sentences: Vec<(Weight, String)>,
    advice: Vec<(Urgency, AdviceV1)>,
    pub(crate) unknown: Vec<Unknown>,
    pub(crate) assumed: Vec<String>,
    pub(crate) table: TableV1,
    pub(crate) basis: String,
    pub(crate) layout: Layout,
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
        let mut answer = Answer::default();
        answer.say(Weight::Headline, [headline.into()]);
        answer
    }

    /// Sets line 1. Without it, that has the verdict and the heaviest sentence.
    pub(crate) fn head(&mut self, headline: Headline) {
        self.layout.headline = Some(headline);
    }

    /// Adds sentences, under the label that goes with their weight.
    pub(crate) fn say(&mut self, weight: Weight, sentences: impl IntoIterator<Item = String>) {
        self.say_as(weight.label(), weight, sentences);
    }

    pub(crate) fn say_as(
        &mut self,
        label: LabelV1,
        weight: Weight,
        sentences: impl IntoIterator<Item = String>,
    ) {
        for sentence in sentences {
            self.show(LineV1::new(label, &sentence));
            self.sentences.push((weight, sentence));
        }
    }

    /// Adds sentences that have no line of their own: `-v` and JSON have them.
    pub(crate) fn detail(&mut self, weight: Weight, sentences: impl IntoIterator<Item = String>) {
        self.sentences.extend(sentences.into_iter().map(|sentence| (weight, sentence)));
    }

    /// Adds a line that has no sentence of its own.
    pub(crate) fn show(&mut self, line: LineV1) {
        self.layout.show(line);
    }

    pub(crate) fn note(&mut self, sentence: impl Into<String>) {
        self.notes([sentence.into()]);
    }

    pub(crate) fn notes(&mut self, sentences: impl IntoIterator<Item = String>) {
        self.say(Weight::Note, sentences);
    }

    /// Adds advice of any kind. The methods that take text add advice of the kind `other`.
    pub(crate) fn offer(&mut self, urgency: Urgency, advice: impl IntoIterator<Item = AdviceV1>) {
        for advice in advice {
            let label = match advice.kind {
                AdviceKindV1::Recovery => LabelV1::Recover,
                AdviceKindV1::Change => LabelV1::Fix,
                AdviceKindV1::Other => LabelV1::ToDo,
            };
            let line = LineV1::of_advice(label, &advice);
            if urgency == Urgency::Objection {
                self.layout.propose(Priority::Objection, line.clone());
            }
            self.layout.show_ranked(urgency as u8, vec![line]);
            self.advice.push((urgency, advice));
        }
    }

    /// Adds advice that has no line of its own: `-v` and JSON have it.
    pub(crate) fn offer_in_detail(&mut self, urgency: Urgency, advice: impl IntoIterator<Item = AdviceV1>) {
        self.advice.extend(advice.into_iter().map(|advice| (urgency, advice)));
    }

    pub(crate) fn advise_in_detail(&mut self, step: impl Into<String>) {
        self.offer_in_detail(Urgency::Step, [AdviceV1::other(step)]);
    }

    /// Adds the advice "TEXT: COMMAND". It is the next step, unless another has a stronger claim.
    pub(crate) fn advise_command(&mut self, priority: Priority, text: &str, command: CommandV1) {
        self.advise_in_detail(format!("{text}: {}", command.text));
        let line = LineV1::new(LabelV1::ToDo, text).with_commands([command]);
        self.layout.propose(priority, line.clone());
        self.show(line);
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
        let is_untried = |advice: &AdviceV1| advice.kind == AdviceKindV1::Change && !advice.simulated;
        for (_, advice) in self.advice.iter().filter(|(_, advice)| is_untried(advice)) {
            self.layout.hide(|line| *line == LineV1::new(LabelV1::Fix, &advice.text));
        }
        self.advice.retain(|(_, advice)| !is_untried(advice));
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
    pub(crate) fn append(&mut self, mut other: Answer) {
        let headlines = [self.settle_headline(), other.settle_headline()];
        self.layout.append(headlines, std::mem::take(&mut other.layout));
        other.advice.sort_by_key(|(urgency, _)| *urgency);
        self.detail(Weight::Note, other.sentences.into_iter().map(|(_, sentence)| sentence));
        self.offer_in_detail(Urgency::Step, other.advice.into_iter().map(|(_, advice)| advice));
        self.unknown.extend(other.unknown);
        self.assumed.extend(other.assumed);
    }

    /// Puts the sentences in order, and decides on line 1 and the tables.
    fn settle_headline(&mut self) -> Headline {
        self.sentences.sort_by_key(|(weight, _)| *weight);
        self.layout.tables.get_or_insert_with(|| vec![self.table.clone()]);
        let heaviest = self.sentences.first().map_or("", |(_, sentence)| sentence);
        self.layout.settle_headline(self.verdict, heaviest)
    }

    /// Flattens the parts, the heaviest first.
    pub(crate) fn finish(mut self) -> AnswerV1 {
        let headline = self.settle_headline();
        self.unknown.sort_by_key(|fact| fact.influence);
        // One fact can matter in several ways, and is named once, for the weightiest.
        let mut named = BTreeSet::new();
        self.unknown.retain(|fact| named.insert(fact.text.clone()));
        let deciding =
            self.unknown.iter().filter(|fact| fact.influence < SettingInfluence::AffectsOnlyDetails);
        let errands = fetch::errands(deciding.map(Unknown::to_fact).collect());
        let mut closing = self.layout.closing.take().unwrap_or_else(|| self.basis.clone());
        if !self.assumed.is_empty() {
            closing += &format!(" Assumed: {}.", count_with_noun(self.assumed.len(), "value"));
        }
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
            parts: self.layout.finish(headline, errands, closing),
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
    fn a_sentence_without_a_line_of_its_own_is_shown_under_a_label() {
        let mut answer = Answer::new("It holds.");
        answer.note("The note.");
        answer.lacks("the fact");
        answer.say(Weight::Risk, ["The risk.".to_owned()]);
        answer.advise_all(["Do this.".to_owned(), "Do that.".to_owned()]);
        let parts = answer.finish().parts;
        let lines: Vec<_> = parts.lines().map(|line| (line.label, line.text.as_str())).collect();
        assert_eq!([&parts.clause, &parts.next.text], ["it holds", "do this"]);
        assert_eq!(
            lines,
            [
                (LabelV1::Risk, "the risk"),
                (LabelV1::ToDo, "do that"),
                (LabelV1::Unknown, "the fact"),
                (LabelV1::Note, "the note")
            ]
        );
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
