//! The answer model: one headline and one list of [`Statement`]s.
//!
//! [`Answer::finish`] draws the labelled lines (`layout`), the whole sentences (`sentence`) and the advice in
//! JSON from that list, so they cannot disagree. Only the lines of the short answer leave out what repeats
//! (`repeated_causes`). They go by causes and subjects: a clause may repeat, but a cause may not.

pub(crate) mod fetch;
mod fix_id;
mod headline;
mod layout;
mod repeated_causes;
mod repeated_fixes;
mod sentence;
mod statement;
mod table;
#[cfg(test)]
mod thorough_tests;
mod unknown;

use std::collections::BTreeSet;
use std::ops::Deref;

use callboard_sim::impact::cause::CauseId;
use callboard_sim::run::SplitBrainPeriod;
use callboard_sim::verdict::SettingInfluence;
use callboard_text::count_with_noun;
use serde::{Serialize, Serializer};

use self::fetch::Source;
pub(crate) use self::fix_id::FixId;
pub(crate) use self::headline::Headline;
pub(crate) use self::layout::unquote;
use self::layout::{Group, Layout};
pub(crate) use self::statement::{
    Citation, Halves, Mention, Priority, Prominence, SIDE_EFFECT, Statement, Subject,
};
pub(crate) use self::table::Table;
pub(crate) use self::unknown::{Topic, Unknown};
use crate::json::advice::{AdviceKindV1, AdviceV1};
use crate::json::answer::{AnswerV1, InterruptedRoleV1, RiskV1, Verdict};
use crate::json::availability::{DataLossV1, ListenerV1};
use crate::json::checkup::ProblemsV1;
use crate::json::parts::{CommandV1, LabelV1, PartsV1, ToneV1};
use crate::json::reasons::VerdictReasonV1;

/// A short answer while it is being built. [`AnswerV1`] describes the fields that it passes on.
#[derive(Clone, Default)]
pub(crate) struct Answer {
    headline: Option<Headline>,
    groups: Vec<Group>,
    /// The table that is shown before the lines.
    pub(crate) overview: Option<Table>,
    /// The tables that are shown after the lines. `None` stands for `table`.
    pub(crate) tables: Option<Vec<Table>>,
    pub(crate) table: Table,
    pub(crate) unknown: Vec<Unknown>,
    pub(crate) assumed: Vec<String>,
    pub(crate) basis: String,
    /// A sentence for the closing line about what the facts cannot show.
    pub(crate) scope: Option<&'static str>,
    pub(crate) problems: Option<ProblemsV1>,
    /// The periods in which both sides of a network split run a role.
    pub(crate) overlaps: Vec<SplitBrainPeriod>,
    pub(super) verdict: Option<Verdict>,
    pub(super) reasons: Vec<VerdictReasonV1>,
    pub(super) roles: Vec<InterruptedRoleV1>,
    pub(super) data_loss: Vec<DataLossV1>,
    pub(super) listeners: Vec<ListenerV1>,
    pub(super) risks: Vec<RiskV1>,
    pub(super) by_coin_toss: bool,
    pub(super) step_titles: Vec<String>,
}

/// An answer in all its forms.
#[derive(Debug, Clone, Default)]
pub(crate) struct FinishedAnswer {
    pub(crate) json: AnswerV1,
    /// The parts with their details and with every list in full, for `-v`.
    pub(crate) detailed: PartsV1,
    /// The titles of a plan's steps, for `CALLBOARD_SENTENCES`.
    pub(crate) step_titles: Vec<String>,
}

impl Deref for FinishedAnswer {
    type Target = AnswerV1;

    fn deref(&self) -> &AnswerV1 {
        &self.json
    }
}

/// JSON has only that form.
impl Serialize for FinishedAnswer {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.json.serialize(serializer)
    }
}

impl Answer {
    pub(crate) fn new(headline: Headline) -> Answer {
        Answer { headline: Some(headline), ..Answer::default() }
    }

    /// Sets line 1.
    pub(crate) fn head(&mut self, headline: Headline) {
        self.headline = Some(headline);
    }

    /// Appends some words to the clause of line 1.
    pub(crate) fn extend_headline(&mut self, words: &str) {
        if let Some(headline) = &mut self.headline {
            headline.clause += words;
        }
    }

    pub(crate) fn add(&mut self, statement: Statement) {
        self.add_group(vec![statement]);
    }

    pub(crate) fn add_all(&mut self, statements: impl IntoIterator<Item = Statement>) {
        statements.into_iter().for_each(|statement| self.add(statement));
    }

    /// Adds statements that stay together, at the place of the first one's label.
    pub(crate) fn add_group(&mut self, group: Vec<Statement>) {
        let Some(first) = group.first() else { return };
        if !self.groups.iter().any(|known| first.repeats(&known[0]) || *known == group) {
            self.groups.push(group);
        }
    }

    /// Adds groups of one kind. The first `limit` get lines, and one more line counts the rest.
    pub(crate) fn add_first(&mut self, limit: usize, mut groups: Vec<Vec<Statement>>) {
        groups.retain(|group| !group.is_empty());
        groups.dedup();
        // A count would take as much room as the one line that it hides.
        let hidden = Vec::from_iter(groups.iter().skip(limit).flatten());
        let hides_one_line =
            matches!(hidden[..], [only] if only.to_lines().len() == 1 && only.commands.is_empty());
        let rest = groups.split_off(if hides_one_line { groups.len() } else { limit.min(groups.len()) });
        groups.into_iter().for_each(|group| self.add_group(group));
        let Some(label) = rest.first().map(|group| group[0].label) else { return };
        let count = Statement::new(label, format!("{} more", rest.len())).with_option("-v");
        let mut group = vec![count.weighing(Prominence::Count).without_advice()];
        group.extend(rest.into_iter().flatten().map(|statement| statement.weighing(Prominence::Verbose)));
        self.groups.push(group);
    }

    /// Adds a statement for each clause, with lines as [`Answer::add_first`] gives them.
    pub(crate) fn state_first(
        &mut self,
        limit: usize,
        label: LabelV1,
        clauses: impl IntoIterator<Item = String>,
    ) {
        self.add_first(
            limit,
            clauses.into_iter().map(|clause| vec![Statement::new(label, clause)]).collect(),
        );
    }

    /// Adds a statement for each clause.
    pub(crate) fn state(&mut self, label: LabelV1, clauses: impl IntoIterator<Item = String>) {
        self.add_all(clauses.into_iter().map(|clause| Statement::new(label, clause)));
    }

    /// Offers a call of callboard as the next step. The arguments must be quoted already.
    pub(crate) fn suggest(&mut self, priority: Priority, clause: &str, arguments: impl AsRef<str>) {
        self.add(Statement::next(priority, clause).with_commands([CommandV1::callboard(arguments)]));
    }

    /// Takes back what was said about a subject under a label, because something better is known.
    pub(crate) fn withdraw(&mut self, label: LabelV1, subject: &Subject) {
        let count = self.groups.len();
        let has_label = |one: &Statement| one.label == label || one.label.is_fix() && label.is_fix();
        self.groups.retain(|group| !has_label(&group[0]) || group[0].subject != *subject);
        let freed = count - self.groups.len();
        // The statements that were only counted move up, so that no count is left without its list.
        let is_rest = |group: &Group| {
            group[0].weight == Prominence::Count
                && group[1..].iter().all(|one| has_label(one) && one.subject != Subject::Question)
        };
        if let Some(at) = self.groups.iter().position(is_rest) {
            let rest = self.groups.remove(at).into_iter().skip(1).filter(|one| one.subject != *subject);
            self.add_first(freed, rest.map(|one| vec![one.weighing(Prominence::Normal)]).collect());
        }
    }

    /// Leaves what was said about a subject to `-v`, because another line says more.
    pub(crate) fn demote(&mut self, subject: &Subject) {
        let own = self.groups.iter_mut().flatten().filter(|statement| statement.subject == *subject);
        own.for_each(|statement| statement.weight = Prominence::Verbose);
    }

    /// Leaves the untried advice on some causes to `-v`, because simulated steps say more.
    pub(crate) fn demote_untried(&mut self, causes: &BTreeSet<CauseId>) {
        for statement in self.groups.iter_mut().flatten().filter(|one| one.label == LabelV1::Try) {
            if matches!(&statement.mention, Mention::Fix(own) if !own.is_empty() && own.is_subset(causes)) {
                statement.weight = Prominence::Verbose;
            }
        }
    }

    /// Adds words to the first line with a label, in the short answer only. Returns false if there is no such line.
    pub(crate) fn extend_first_line(&mut self, label: LabelV1, words: &str) -> bool {
        let mut lines = self.groups.iter_mut().flatten().filter(|statement| statement.weight.has_line());
        let Some(first) = lines.find(|statement| statement.label == label) else { return false };

        first.brief = Some(format!("{}{words}", first.brief.as_ref().unwrap_or(&first.clause)));
        true
    }

    /// Adds a missing fact that no command collects.
    pub(crate) fn lacks(&mut self, fact: impl Into<String>) {
        self.unknown.push(Unknown::new(fact, Source::None));
    }

    pub(crate) fn has_advice(&self) -> bool {
        self.statements().any(|statement| statement.advice.is_some())
    }

    pub(crate) fn says(&self, sentence: &str) -> bool {
        self.statements().any(|statement| statement.to_sentence() == sentence)
    }

    pub(crate) fn has_label(&self, label: LabelV1) -> bool {
        self.statements().any(|statement| statement.label == label)
    }

    pub(crate) fn is_about(&self, subject: &Subject) -> bool {
        self.statements().any(|statement| statement.subject == *subject)
    }

    /// Returns the clauses under a label, for another answer that repeats them.
    pub(crate) fn clauses(&self, label: LabelV1) -> impl Iterator<Item = &String> {
        self.statements()
            .filter(move |one| one.label == label && one.weight.has_sentence())
            .map(|one| &one.clause)
    }

    /// Returns the fixes and the step that carries them out, for another answer that repeats them.
    pub(crate) fn fixes(&self) -> impl Iterator<Item = Statement> {
        let is_fix = |one: &&Statement| one.label.is_fix() || one.claim == Some(Priority::Fix);
        self.statements().filter(is_fix).cloned()
    }

    /// Returns the first missing fact that decides the verdict.
    pub(crate) fn deciding_fact(&self) -> Option<&Unknown> {
        self.unknown.iter().find(|fact| fact.influence == SettingInfluence::DecidesVerdict)
    }

    pub(crate) fn headline(&self) -> Option<&Headline> {
        self.headline.as_ref()
    }

    pub(crate) fn tone(&self) -> ToneV1 {
        self.headline.as_ref().map_or(ToneV1::Neutral, |headline| headline.tone)
    }

    /// Returns the first statement under one of `labels` as a sentence, for a page that quotes the answer.
    pub(crate) fn first_sentence(&self, labels: &[LabelV1]) -> Option<String> {
        let first_under = |label: &LabelV1| self.statements().find(|statement| statement.label == *label);
        labels.iter().find_map(first_under).map(Statement::to_sentence)
    }

    fn statements(&self) -> impl Iterator<Item = &Statement> {
        self.groups.iter().flatten()
    }

    /// Adds the answer to a second question. The worse headline stays, and the other becomes a statement.
    pub(crate) fn append(&mut self, mut other: Answer) {
        if other.headline.is_some() && (self.headline.is_none() || other.tone() > self.tone()) {
            std::mem::swap(&mut self.headline, &mut other.headline);
        }
        if let Some(milder) = &other.headline {
            let label = if milder.tone == ToneV1::Bad { LabelV1::Problem } else { LabelV1::Result };
            let stands_alone = milder.joint != headline::Joint::Space;
            self.state(label, [if stands_alone { milder.clause.clone() } else { milder.to_clause() }]);
        }
        self.tables = Some([self.shown_tables(), other.shown_tables()].concat());
        other.groups.into_iter().for_each(|group| self.add_group(group));
        self.unknown.extend(other.unknown);
        self.assumed.extend(other.assumed);
        self.scope = self.scope.or(other.scope);
    }

    /// Adds the answer about one of several files to the sentences and the advice. It gets no lines.
    pub(crate) fn append_digest(&mut self, file: &str, mut other: Answer) {
        let Some(Headline { word, clause, tone, .. }) = other.headline.clone() else { return };
        layout::sort(&mut other.groups, tone);
        let verdict = Statement::verbatim(LabelV1::Result, format!("{file}: {word}  {}", unquote(&clause)));
        let mut group = vec![verdict.weighing(Prominence::Verbose)];
        for mut statement in other.groups.into_iter().flatten().filter(|one| one.weight.has_sentence()) {
            statement.weight = Prominence::Verbose;
            if statement.advice.is_some() {
                statement = statement.introduced_by(&format!("for {file}, "));
            }
            group.push(statement);
        }
        self.groups.push(group);
        for mut fact in other.unknown {
            fact.phrase = format!("{file}: {}", fact.phrase);
            fact.summary = fact.summary.map(|summary| format!("{file}: {summary}"));
            self.unknown.push(fact);
        }
    }

    fn shown_tables(&self) -> Vec<Table> {
        self.tables.clone().unwrap_or_else(|| vec![self.table.clone()])
    }

    /// Returns the headline and the statements of fact as sentences, in the order of their lines.
    fn sentences(&self) -> Vec<String> {
        let facts = self
            .statements()
            .filter(|one| one.advice.is_none() && one.label != LabelV1::Next && one.weight.has_sentence());
        self.headline.iter().map(Headline::to_sentence).chain(facts.map(Statement::to_sentence)).collect()
    }

    /// Returns the advice: objections, preparations, recoveries, and then the rest in the order of the lines.
    fn advice(&self) -> Vec<AdviceV1> {
        let mut statements: Vec<&Statement> = self.statements().collect();
        statements.sort_by_key(|one| {
            let is_recovery = one.advice.as_ref().is_some_and(|data| data.kind == AdviceKindV1::Recovery);
            (
                one.claim != Some(Priority::Objection),
                one.weight > Prominence::First && !is_recovery,
                is_recovery,
            )
        });
        statements.into_iter().filter_map(Statement::to_advice).collect()
    }

    /// Draws all forms of the answer.
    pub(crate) fn finish(mut self) -> FinishedAnswer {
        let tone = self.tone();
        repeated_fixes::remove(&mut self.groups);
        layout::sort(&mut self.groups, tone);
        self.unknown.sort_by_key(|fact| fact.influence);
        // One fact can matter in several ways, and is named once, for the weightiest.
        let mut named = BTreeSet::new();
        self.unknown.retain(|fact| named.insert(fact.identity()));
        let mut closing = self.basis.clone();
        closing.extend(self.scope.into_iter().flat_map(|scope| [" ", scope]));
        if !self.assumed.is_empty() {
            closing += &format!(" Assumed: {}.", count_with_noun(self.assumed.len(), "default value"));
        }
        let sentences = self.sentences();
        let advice = self.advice();
        let layout = Layout {
            tables: self.shown_tables(),
            headline: self.headline.unwrap_or_else(|| Headline::new(tone, "RESULT")),
            overview: self.overview,
            groups: self.groups,
            closing,
            unknown: &self.unknown,
        };
        let detailed = layout.clone().draw_in_detail();
        let json = AnswerV1 {
            schema: "answer/1",
            verdict: self.verdict,
            sentences,
            reasons: self.reasons,
            roles: self.roles,
            data_loss: self.data_loss,
            listeners: self.listeners,
            risks: self.risks,
            by_coin_toss: self.by_coin_toss,
            problems: self.problems,
            table: self.table.shown,
            to_do: advice.iter().map(|advice| advice.text.clone()).collect(),
            advice,
            unknown: self.unknown.iter().map(Unknown::to_text).collect(),
            assumed: self.assumed,
            basis: self.basis,
            parts: layout.draw(),
        };
        FinishedAnswer { json, detailed, step_titles: self.step_titles }
    }
}
