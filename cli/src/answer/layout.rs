//! Arranges the lines and tables of an answer, and chooses its one next step.

use std::collections::BTreeSet;

use super::fetch::Errand;
use super::line::{restyle, unquote};
use crate::json::answer::{TableV1, Verdict};
use crate::json::parts::{BlockV1, CommandV1, LabelV1, LineV1, PartsV1, ToneV1};

/// The claim of a step to be the next one, the strongest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Priority {
    /// Something is wrong with the question or the change itself.
    Objection,
    /// It reads the facts without which there is no verdict.
    Fetch,
    /// It ends the problem for good.
    Fix,
    /// It brings roles back.
    Recover,
    /// It carries on with what was asked.
    Proceed,
    /// It is the first advice of the answer.
    Advice,
    /// It shows more.
    Look,
}

/// Line 1 of an answer.
#[derive(Debug, Clone)]
pub(crate) struct Headline {
    pub(crate) tone: ToneV1,
    pub(crate) word: String,
    /// `None` stands for the heaviest sentence.
    pub(crate) clause: Option<String>,
}

impl Headline {
    pub(crate) fn new(tone: ToneV1, word: impl Into<String>) -> Headline {
        Headline { tone, word: word.into(), clause: None }
    }

    pub(crate) fn of_verdict(verdict: Verdict) -> Headline {
        match verdict {
            Verdict::Yes => Headline::new(ToneV1::Good, "YES"),
            Verdict::YesIf => Headline::new(ToneV1::Caution, "YES, IF"),
            Verdict::Unknown => Headline::new(ToneV1::Unknown, "UNKNOWN"),
            Verdict::No => Headline::new(ToneV1::Bad, "NO"),
        }
    }

    pub(crate) fn saying(self, clause: impl AsRef<str>) -> Headline {
        Headline { clause: Some(restyle(clause.as_ref())), ..self }
    }
}

/// Lines that stay together, such as a problem with its cause and its fix.
#[derive(Clone)]
struct Group {
    /// The place among the groups of one section, the lowest first.
    rank: u8,
    lines: Vec<LineV1>,
}

/// The shown parts of an answer while it is being built.
#[derive(Clone, Default)]
pub(crate) struct Layout {
    pub(crate) headline: Option<Headline>,
    /// The table that comes before the lines.
    pub(crate) overview: Option<TableV1>,
    /// The tables after the lines. `None` stands for the answer's main table.
    pub(crate) tables: Option<Vec<TableV1>>,
    /// The closing line, if it is not the answer's basis.
    pub(crate) closing: Option<String>,
    groups: Vec<Group>,
    proposals: Vec<(Priority, LineV1)>,
    known_commands: Vec<CommandV1>,
}

impl Layout {
    pub(crate) fn show(&mut self, line: LineV1) {
        self.show_together([line]);
    }

    /// Shows lines one after the other, at the place of the first one's label.
    pub(crate) fn show_together(&mut self, lines: impl IntoIterator<Item = LineV1>) {
        self.show_ranked(u8::MAX / 2, lines.into_iter().collect());
    }

    pub(super) fn show_ranked(&mut self, rank: u8, lines: Vec<LineV1>) {
        if !lines.is_empty() {
            self.groups.push(Group { rank, lines });
        }
    }

    /// Replaces an identifier in the lines so far by words for people.
    pub(super) fn reword(&mut self, identifier: &str, words: &str) {
        for line in self.groups.iter_mut().flat_map(|group| &mut group.lines) {
            line.text = line.text.replace(identifier, words);
        }
    }

    /// Takes back single lines, for which there are better ones.
    pub(super) fn hide(&mut self, is_outdated: impl Fn(&LineV1) -> bool) {
        self.groups.retain(|group| !matches!(&group.lines[..], [only] if is_outdated(only)));
    }

    /// Offers a next step. It is dropped if another one has a stronger claim.
    pub(crate) fn propose(&mut self, priority: Priority, step: LineV1) {
        self.proposals.push((priority, LineV1 { label: LabelV1::Next, ..step }));
    }

    /// Names commands that may end a sentence after a colon. Its line then has them as commands.
    pub(crate) fn expect_commands(&mut self, commands: impl IntoIterator<Item = CommandV1>) {
        self.known_commands.extend(commands);
    }

    /// Makes the heaviest sentence the clause of the headline, unless that has one.
    pub(super) fn settle_headline(&mut self, verdict: Option<Verdict>, sentence: &str) -> Headline {
        let neutral = || Headline::new(ToneV1::Neutral, "RESULT");
        let mut headline =
            self.headline.take().unwrap_or_else(|| verdict.map_or_else(neutral, Headline::of_verdict));
        if headline.clause.is_none() {
            let clause = restyle(sentence);
            self.hide(|line| line.text == clause);
            headline.clause = Some(clause);
        }
        headline
    }

    /// Adds the parts of a second answer. The worse headline stays, and the other becomes a line.
    pub(super) fn append(&mut self, [own, others]: [Headline; 2], other: Layout) {
        let (worse, milder) = if others.tone > own.tone { (others, own) } else { (own, others) };
        let label = if milder.tone == ToneV1::Bad { LabelV1::Problem } else { LabelV1::Result };
        self.show(LineV1::verbatim(label, milder.clause.unwrap_or_default()));
        self.headline = Some(worse);
        self.groups.extend(other.groups);
        self.proposals.extend(other.proposals);
        self.known_commands.extend(other.known_commands);
        self.tables.get_or_insert_default().extend(other.tables.into_iter().flatten());
    }

    pub(super) fn finish(mut self, headline: Headline, errands: Vec<Errand>, closing: String) -> PartsV1 {
        let needs_facts = headline.tone == ToneV1::Unknown;
        self.add_errands(errands, needs_facts);
        self.groups.sort_by_key(|group| (section(group.lines[0].label, needs_facts), group.rank));
        let proposed = self.proposals.iter_mut().map(|(_, step)| step);
        for line in self.groups.iter_mut().flat_map(|group| &mut group.lines).chain(proposed) {
            detach_command(line, &self.known_commands);
        }
        let next = self.take_next_step(headline.tone);
        self.hide_repeated_fixes();
        let mut groups: Vec<Vec<LineV1>> = self.groups.into_iter().map(|group| group.lines).collect();
        // Two roles with one cause say the same.
        let mut seen = BTreeSet::new();
        groups.retain(|lines| seen.insert(lines.clone()));
        let mut lines = groups.concat();
        lines.dedup_by(|cause, problem| repeats_problem(cause, problem));

        let mut blocks = Vec::from_iter(self.overview.and_then(to_block));
        if !lines.is_empty() {
            blocks.push(BlockV1::Lines { lines });
        }
        blocks.extend(self.tables.into_iter().flatten().filter_map(to_block));
        let Headline { tone, word, clause } = headline;
        PartsV1 { word, tone, clause: clause.unwrap_or_default(), blocks, next, closing }
    }

    /// Adds the things to fetch. If the verdict waits for them, fetching the first is the next step.
    fn add_errands(&mut self, errands: Vec<Errand>, needs_facts: bool) {
        let mut is_next_free =
            needs_facts && self.proposals.iter().all(|(priority, _)| *priority > Priority::Fetch);
        let purpose = if errands.len() > 1 { "the first unknown fact" } else { "what is unknown" };
        let to_read = |it: &str, how: LineV1| LineV1 { text: format!("to read {it}, {}", how.text), ..how };
        for Errand { what, how } in errands {
            match how {
                Some(how) if is_next_free => {
                    is_next_free = false;
                    self.show(what);
                    self.propose(Priority::Fetch, to_read(purpose, how));
                }
                how => self.show_together([what].into_iter().chain(how.map(|how| to_read("it", how)))),
            }
        }
    }

    /// Removes the advice whose commands a fix shows already.
    fn hide_repeated_fixes(&mut self) {
        let lines = self.groups.iter().flat_map(|group| &group.lines);
        let fixes = lines.filter(|line| line.label == LabelV1::Fix && !line.commands.is_empty());
        let shown: Vec<Vec<CommandV1>> = fixes.map(|fix| fix.commands.clone()).collect();
        self.hide(|line| line.label == LabelV1::ToDo && shown.contains(&line.commands));
    }

    /// Chooses the next step, and removes the advice that only repeats it.
    fn take_next_step(&mut self, tone: ToneV1) -> LineV1 {
        let advice = self.groups.iter().find_map(Group::advice).cloned();
        if let Some(advice) = advice {
            self.propose(Priority::Advice, advice);
        }
        let best = self.proposals.iter().min_by_key(|(priority, _)| *priority);
        // That callboard knows no step must not read as if all were well.
        let otherwise = if tone >= ToneV1::Unknown { "read the details, with -v" } else { "nothing to do" };
        let next = best.map_or_else(|| LineV1::next(otherwise), |(_, step)| step.clone());
        let repeats = |advice: &LineV1| {
            if advice.commands.is_empty() {
                advice.text == next.text
            } else {
                advice.commands == next.commands
            }
        };
        self.groups.retain(|group| !group.advice().is_some_and(repeats));
        next
    }
}

impl Group {
    fn advice(&self) -> Option<&LineV1> {
        match &self.lines[..] {
            [only] if only.label == LabelV1::ToDo => Some(only),
            _ => None,
        }
    }
}

fn repeats_problem(cause: &LineV1, problem: &LineV1) -> bool {
    (cause.label, problem.label) == (LabelV1::Cause, LabelV1::Problem)
        && cause.commands.is_empty()
        && cause.steps.is_empty()
        && problem.text.contains(&cause.text)
}

/// Returns the place of a label in an answer. Where the verdict waits for facts, they are its reason.
fn section(label: LabelV1, needs_facts: bool) -> u8 {
    use LabelV1::*;
    match label {
        Unknown if needs_facts => 0,
        Caution => 1,
        Path | Change => 2,
        Problem | Error => 3,
        Cause => 4,
        Cures | Result | Message => 5,
        Data => 6,
        Outage => 7,
        Effect => 8,
        Recover | Fix | Or => 9,
        Warning | Risk => 10,
        Steps | ToDo => 11,
        Unknown => 12,
        Assumed => 13,
        Note | Accepted | Skipped => 14,
        Time | Undo | Approve | Wrote | Next => 15,
    }
}

fn to_block(mut table: TableV1) -> Option<BlockV1> {
    if table.rows.is_empty() {
        return None;
    }
    table.rows.iter_mut().flatten().for_each(|cell| *cell = unquote(cell));
    Some(BlockV1::Table { table })
}

fn detach_command(line: &mut LineV1, known: &[CommandV1]) {
    for command in known {
        if let Some(text) = line.text.strip_suffix(&command.text).and_then(|text| text.strip_suffix(": ")) {
            line.text = text.to_owned();
            line.commands.insert(0, command.clone());
            return;
        }
    }
}
