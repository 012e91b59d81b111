//! The former interface of an answer, while the commands move to statements one by one.
#![allow(dead_code)]

use super::model::fetch::Source;
use super::{Answer, Headline, Priority, Statement, Unknown, Weight};
use crate::json::advice::AdviceV1;
use crate::json::parts::{CommandV1, LabelV1, LineV1, ToneV1};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum OldWeight {
    Alarm,
    Lead,
    Headline,
    Caveat,
    Effect,
    Risk,
    Note,
}
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Urgency {
    Objection,
    Preparation,
    Recovery,
    Step,
}

fn of_line(line: LineV1) -> Statement {
    Statement::new(line.label, line.text).with_commands(line.commands).with_steps(line.steps)
}
pub(crate) fn restyle(text: &str) -> String {
    text.trim_end_matches('.').to_owned()
}

impl LineV1 {
    pub(crate) fn new(label: LabelV1, text: impl AsRef<str>) -> LineV1 {
        LineV1::verbatim(label, restyle(text.as_ref()))
    }
    pub(crate) fn verbatim(label: LabelV1, text: impl Into<String>) -> LineV1 {
        LineV1 { label, text: text.into(), ..LineV1::default() }
    }
    pub(crate) fn next(text: impl AsRef<str>) -> LineV1 {
        LineV1::new(LabelV1::Next, text)
    }
    pub(crate) fn with_commands(mut self, commands: impl IntoIterator<Item = CommandV1>) -> LineV1 {
        self.commands.extend(commands);
        self
    }
    pub(crate) fn with_steps(
        mut self,
        steps: impl IntoIterator<Item = crate::json::parts::StepV1>,
    ) -> LineV1 {
        self.steps.extend(steps);
        self
    }
}
impl From<String> for Unknown {
    fn from(text: String) -> Unknown {
        Unknown::new(text, Source::None)
    }
}
impl Unknown {
    pub(crate) fn read_by(self, source: Source, subject: impl Into<String>) -> Unknown {
        Unknown::new(subject, source)
    }
}
impl Answer {
    pub(crate) fn of_sentence(text: impl Into<String>) -> Answer {
        Answer::new(Headline::new(ToneV1::Neutral, "RESULT").saying(text))
    }
    pub(crate) fn say(&mut self, _: OldWeight, texts: impl IntoIterator<Item = String>) {
        self.notes(texts);
    }
    pub(crate) fn say_as(&mut self, label: LabelV1, _: OldWeight, texts: impl IntoIterator<Item = String>) {
        self.state(label, texts);
    }
    pub(crate) fn detail(&mut self, _: OldWeight, texts: impl IntoIterator<Item = String>) {
        self.add_all(
            texts.into_iter().map(|text| Statement::new(LabelV1::Note, text).weighing(Weight::Verbose)),
        );
    }
    pub(crate) fn show(&mut self, line: LineV1) {
        self.add(of_line(line));
    }
    pub(crate) fn show_together(&mut self, lines: impl IntoIterator<Item = LineV1>) {
        self.add_group(lines.into_iter().map(of_line).collect());
    }
    pub(crate) fn propose(&mut self, priority: Priority, line: LineV1) {
        self.add(of_line(LineV1 { label: LabelV1::Next, ..line }).claiming_next(priority));
    }
    pub(crate) fn expect_commands(&mut self, _: impl IntoIterator<Item = CommandV1>) {}
    pub(crate) fn reword(&mut self, _: &str, _: &str) {}
    pub(crate) fn note(&mut self, text: impl Into<String>) {
        self.notes([text.into()]);
    }
    pub(crate) fn notes(&mut self, texts: impl IntoIterator<Item = String>) {
        self.state(LabelV1::Note, texts);
    }
    pub(crate) fn offer(&mut self, _: Urgency, advice: impl IntoIterator<Item = AdviceV1>) {
        self.advise_all(advice.into_iter().map(|one| one.text));
    }
    pub(crate) fn offer_in_detail(&mut self, _: Urgency, _: impl IntoIterator<Item = AdviceV1>) {}
    pub(crate) fn advise_in_detail(&mut self, _: impl Into<String>) {}
    pub(crate) fn advise_command(&mut self, priority: Priority, text: &str, command: CommandV1) {
        self.add(Statement::to_do(text).with_commands([command]).claiming_next(priority));
    }
    pub(crate) fn urge(&mut self, _: Urgency, texts: impl IntoIterator<Item = String>) {
        self.advise_all(texts);
    }
    pub(crate) fn advise(&mut self, text: impl Into<String>) {
        self.advise_all([text.into()]);
    }
    pub(crate) fn advise_all(&mut self, texts: impl IntoIterator<Item = String>) {
        self.state(LabelV1::ToDo, texts);
    }
    pub(crate) fn suggest_change(&mut self, text: &str) {
        self.add(Statement::new(LabelV1::Fix, text).not_simulated());
    }
}
