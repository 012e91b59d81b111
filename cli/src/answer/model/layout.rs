//! Puts the statements of an answer in order, chooses its one next step, and draws its lines.

use callboard_sim::verdict::SettingInfluence;
use callboard_text::count_with_noun;
use callboard_text::prose::{Span, spans};

use super::Table;
use super::fetch::{self, Errand};
use super::headline::{Headline, Joint};
use super::{Priority, Prominence, Statement, Unknown, repeated_causes, repeated_fixes};
use crate::json::advice::{AdviceKindV1, AdviceV1};
use crate::json::parts::{BlockV1, LabelV1, LineV1, PartsV1, StepV1, ToneV1};

/// Statements that stay together, such as a problem with its cause and its fix. It is never empty.
pub(super) type Group = Vec<Statement>;

/// The parts of an answer, before they are drawn.
#[derive(Clone)]
pub(super) struct Layout<'a> {
    pub(super) headline: Headline,
    pub(super) overview: Option<Table>,
    pub(super) groups: Vec<Group>,
    pub(super) tables: Vec<Table>,
    pub(super) closing: String,
    /// The missing facts, the weightiest first.
    pub(super) unknown: &'a [Unknown],
}

impl Layout<'_> {
    pub(super) fn draw(mut self) -> PartsV1 {
        self.keep(|statement| statement.weight.has_line());
        let omitted = repeated_causes::remove(&mut self.groups);
        repeated_fixes::share(&mut self.groups);
        repeated_causes::cite(&mut self.groups, &omitted);

        let (deciding, minor) = self.unknown.split_at(self.count_deciding_facts());
        if !minor.is_empty() {
            self.closing += &format!(" Unknown: {}.", count_with_noun(minor.len(), "detail"));
        }

        self.add_errands(fetch::errands(deciding.to_vec()));
        let next = self.take_next_step(
            &Statement::new(LabelV1::Next, "read the details with -v").on_page("read the details below"),
        );
        self.into_parts(next)
    }

    /// Draws the answer for `-v`: every statement once, with its details, and every row.
    pub(super) fn draw_in_detail(mut self) -> PartsV1 {
        self.keep(|statement| !matches!(statement.weight, Prominence::Count | Prominence::SentenceOnly));
        repeated_causes::move_reason_to_cause(&mut self.groups);
        self.add_errands(fetch::detailed_errands(self.unknown.to_vec()));
        let mut next = self.take_next_step(&Statement::new(LabelV1::Next, "read the details"));

        for statement in self.groups.iter_mut().flatten() {
            if statement.label == LabelV1::Next && statement.to_line() == next {
                next.text.extend(statement.details.iter().flat_map(|detail| ["; ", detail]));
            } else if statement.label == LabelV1::Next && statement.advice.is_some() {
                statement.label = LabelV1::ToDo;
            }
            statement.remarks.append(&mut statement.details);
        }
        self.overview.iter_mut().chain(&mut self.tables).for_each(Table::expand);
        self.into_parts(next)
    }

    fn keep(&mut self, is_shown: fn(&Statement) -> bool) {
        self.groups.iter_mut().for_each(|group| group.retain(is_shown));
        self.groups.retain(|group| !group.is_empty());
    }

    fn count_deciding_facts(&self) -> usize {
        self.unknown.partition_point(|fact| fact.influence == SettingInfluence::DecidesVerdict)
    }

    fn into_parts(self, next: LineV1) -> PartsV1 {
        let shown = self.groups.iter().flatten().filter(|statement| statement.label != LabelV1::Next);
        let lines: Vec<LineV1> = shown.flat_map(Statement::to_lines).collect();

        let mut blocks = Vec::from_iter(self.overview.and_then(to_block));
        if !lines.is_empty() {
            blocks.push(BlockV1::Lines { lines });
        }
        blocks.extend(self.tables.into_iter().filter_map(to_block));
        let Headline { tone, word, clause, joint } = self.headline;
        let clause = if joint == Joint::Verbatim { clause } else { unquote(&clause) };
        PartsV1 { word, tone, clause, blocks, next, closing: self.closing }
    }

    /// Adds the things to fetch. If the verdict waits for them, fetching the first is the next step.
    fn add_errands(&mut self, errands: Vec<Errand>) {
        let strongest = self
            .groups
            .iter()
            .flatten()
            .filter(|one| one.weight.has_line())
            .filter_map(|one| one.claim)
            .min();
        let mut is_next_free =
            self.headline.tone == ToneV1::Unknown && strongest.is_none_or(|claim| claim > Priority::Fetch);
        let purpose = if errands.len() > 1 { "to collect the first of these" } else { "to collect it" };
        for Errand { what: mut group, source } in errands {
            if let Some((how, commands)) = source.instruction() {
                let step = if std::mem::take(&mut is_next_free) {
                    Statement::next(Priority::Fetch, format!("{purpose}, {how}"))
                } else {
                    Statement::new(LabelV1::Unknown, format!("to collect it, {how}"))
                };
                group.push(step.with_commands(commands));
            }
            self.groups.push(group);
        }
        sort(&mut self.groups, self.headline.tone);
    }

    /// Chooses the next step. Advice that becomes the next step loses its own line. `last_resort` is the step
    /// after bad news for which none is known.
    fn take_next_step(&mut self, last_resort: &Statement) -> LineV1 {
        let has_unknown = self.groups.iter().any(|group| group[0].label == LabelV1::Unknown);
        let shows =
            |label| self.groups.iter().flatten().any(|one| one.label == label && one.weight.has_line());
        let has_problem = shows(LabelV1::Problem) || shows(LabelV1::Error);
        let has_warning = shows(LabelV1::Warning);

        let candidates = self.groups.iter_mut().flat_map(|group| {
            let is_alone = group.iter().filter(|one| one.weight.has_line()).count() == 1;
            group.iter_mut().filter(|one| one.weight.has_line()).filter_map(move |statement| {
                let is_task = |advice: &AdviceV1| {
                    statement.label == LabelV1::ToDo
                        || statement.label == LabelV1::Try && advice.kind == AdviceKindV1::Other
                };
                let is_advice = is_alone && statement.advice.as_ref().is_some_and(is_task);
                let claim = statement.claim.into_iter().chain(is_advice.then_some(Priority::Advice)).min()?;
                Some(((claim, statement.claim != Some(claim)), statement))
            })
        });
        if let Some((_, best)) = candidates.min_by_key(|(claim, _)| *claim) {
            return make_next_step(best);
        }

        // That callboard knows no step must not read as if all were well.
        if self.headline.tone >= ToneV1::Unknown {
            return last_resort.to_line();
        }

        let clause = if has_unknown {
            "check what is unknown above"
        } else if has_problem {
            "review the problems above"
        } else if has_warning {
            "review the warnings above"
        } else {
            "nothing to do"
        };
        Statement::new(LabelV1::Next, clause).to_line()
    }
}

/// Moves advice to the place of the next step. A recovery, a fix or a long task stays, and the next step points to it.
fn make_next_step(best: &mut Statement) -> LineV1 {
    let is_recovery = best.advice.as_ref().is_some_and(|one| one.kind == AdviceKindV1::Recovery);
    let pointer = if is_recovery && best.label != LabelV1::Or {
        "if this happens, follow the recovery above"
    } else if best.label.is_fix() {
        "start with the first fix above, then check again"
    } else if !best.remarks.is_empty() {
        "start with the first task above"
    } else {
        best.label = LabelV1::Next;
        return best.to_line();
    };
    LineV1 { is_remark: true, ..Statement::new(LabelV1::Next, pointer).to_line() }
}

/// Sorts groups by their first statements. Equal ones keep the order in which they came.
pub(super) fn sort(groups: &mut [Group], tone: ToneV1) {
    groups.sort_by_key(|group| {
        let Statement { label, weight, .. } = group[0];
        (weight != Prominence::Alarm, section(label, tone), weight != Prominence::First)
    });
}

/// Returns the place of a label in an answer. Where the verdict waits for facts, they are its reason.
fn section(label: LabelV1, tone: ToneV1) -> u8 {
    use LabelV1::*;
    match label {
        Unknown if tone == ToneV1::Unknown => 0,
        Caution => 1,
        Path => 2,
        Problem | Error => 3,
        Cause => 4,
        Cures | Result | Message => 5,
        Change | Data => 6,
        Outage => 7,
        Effect => 8,
        Recover | Fix | Try | Or => 9,
        Warning | Risk => 10,
        Steps | ToDo => 11,
        Unknown => 12,
        Assumed => 13,
        Note | Accepted | Skipped => 14,
        NotChecked => 15,
        Time | Undo | Approve | Wrote | Next => 16,
    }
}

impl Statement {
    /// Returns the line of the clause, and one for each remark.
    pub(crate) fn to_lines(&self) -> Vec<LineV1> {
        let remark = |clause: &String| LineV1 {
            label: self.label,
            text: self.shown(clause),
            is_remark: true,
            ..LineV1::default()
        };
        let sequence = self.numbered_sequence().map(|step| LineV1 { is_step: true, ..remark(&step) });
        let remarks = self.remarks.iter().enumerate().map(|(at, clause)| LineV1 {
            page_text: self.page_remarks.get(&at).map(|text| self.shown(text)),
            ..remark(clause)
        });
        [self.to_line()].into_iter().chain(sequence).chain(remarks).collect()
    }

    fn to_line(&self) -> LineV1 {
        let step = |step: &StepV1| StepV1 {
            page_text: step.page_text.as_ref().map(|text| self.shown(text)),
            ..StepV1::new(self.shown(&step.text), step.commands.clone())
        };
        let is_recovery = self.advice.as_ref().is_some_and(|advice| advice.kind == AdviceKindV1::Recovery);
        let is_present =
            self.weight == Prominence::Alarm || is_recovery && self.claim == Some(Priority::Objection);
        LineV1 {
            label: self.label,
            text: self.shown(&self.cited_clause()),
            page_text: self.page_clause.as_ref().map(|text| self.shown(text)),
            is_urgent: is_present && !(self.commands.is_empty() && self.steps.is_empty()),
            is_remark: false,
            is_step: false,
            commands: self.commands.clone(),
            steps: self.steps.iter().map(step).collect(),
        }
    }

    fn shown(&self, text: &str) -> String {
        if self.is_verbatim { text.to_owned() } else { unquote(text) }
    }
}

fn to_block(table: Table) -> Option<BlockV1> {
    let mut table = table.shown;
    if table.rows.is_empty() {
        return None;
    }
    table.rows.iter_mut().flatten().for_each(|cell| *cell = unquote(cell));
    Some(BlockV1::Table { table })
}

pub(crate) fn unquote(text: &str) -> String {
    spans(text).map(without_needless_quotes).collect()
}

/// One capitalized word stands out as a name by itself.
fn without_needless_quotes(span: Span<'_>) -> &str {
    match span {
        Span::Quoted(quoted) => {
            let name = &quoted[1..quoted.len() - 1];
            let is_word = name.chars().all(|c| c.is_alphanumeric() || "-_".contains(c));
            if is_word && name.starts_with(char::is_uppercase) { name } else { quoted }
        }
        Span::Plain(text) | Span::Code(text) => text,
    }
}
