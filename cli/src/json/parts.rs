//! The parts of a short answer, which the terminal and the pages draw without reading prose.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::answer::TableV1;

/// An answer as it is shown: a verdict, labelled lines and tables, and one next step. All of it is display
/// text, whose wording may change.
#[derive(Debug, Clone, Default, Serialize, JsonSchema)]
pub(crate) struct PartsV1 {
    /// The verdict in capitals, such as `NO` or `READY`.
    pub word: String,
    /// Whether the verdict is a reason to worry.
    pub tone: ToneV1,
    /// The clause that follows the word.
    pub clause: String,
    /// The lines and tables, in the order in which they are shown.
    pub blocks: Vec<BlockV1>,
    /// The best next step. Its label is `next`.
    pub next: LineV1,
    /// The closing line, which says what the answer is based on.
    pub closing: String,
}

/// How good a verdict is, from the best to the worst.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum ToneV1 {
    /// Nothing is wrong.
    Good,
    /// The answer informs, and judges nothing.
    #[default]
    Neutral,
    /// It works, with a condition or a warning.
    Caution,
    /// A fact is missing for a verdict.
    Unknown,
    /// Something is wrong.
    Bad,
}

/// A part of an answer that is set off from its neighbors.
#[derive(Debug, Clone, Serialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub(crate) enum BlockV1 {
    /// Labelled lines.
    Lines {
        /// The lines. A label is shown once for neighbors that share it.
        lines: Vec<LineV1>,
    },
    /// A table of like things.
    Table {
        /// The table.
        table: TableV1,
    },
}

/// One idea, with its label.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[schemars(rename = "AnswerLineV1")]
pub(crate) struct LineV1 {
    /// The kind of idea.
    pub label: LabelV1,
    /// The idea in words; empty if the commands or the steps say it all.
    pub text: String,
    /// The text for a page, if `text` names an option of the terminal; empty if a page leaves the line out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub page_text: Option<String>,
    /// Whether its commands or steps end an outage that exists now, so that a page does not fold them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_urgent: bool,
    /// The commands that follow the text, in order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub commands: Vec<CommandV1>,
    /// The numbered steps that follow the text.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub steps: Vec<StepV1>,
    /// Whether the line only adds to the one above it; as the next step, whether it only points to a line above.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_remark: bool,
    /// Whether the line is one of the numbered steps of a fix.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_step: bool,
}

/// One of the numbered steps of a line.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[schemars(rename = "AnswerStepV1")]
pub(crate) struct StepV1 {
    /// What to do, and where.
    pub text: String,
    /// The text for a page, if `text` names an option of the terminal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub page_text: Option<String>,
    /// The commands that do it, in order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub commands: Vec<CommandV1>,
}

/// A command to copy. It is shown whole, on a line of its own.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[schemars(rename = "AnswerCommandV1")]
pub(crate) struct CommandV1 {
    /// The command line, quoted for PowerShell, or the statement.
    pub text: String,
    /// Whether it runs callboard. Any other command is PowerShell or T-SQL, for a server.
    pub is_callboard: bool,
}

/// The label of a line. The title that is shown for it can differ, as "Impact" does for `effect`. More labels
/// may be added.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum LabelV1 {
    /// What goes wrong.
    Problem,
    /// Why it goes wrong.
    Cause,
    /// A finding that is an error.
    Error,
    /// A finding or a remark that is a warning.
    Warning,
    /// A reason to doubt the rest.
    Caution,
    /// A result that is neither good nor bad.
    Result,
    /// What happens to committed data.
    Data,
    /// Who is offline, and for how long.
    Outage,
    /// A further consequence.
    Effect,
    /// The way of a chain of calls.
    Path,
    /// The text that a user or a log shows.
    Message,
    /// What a plan or a difference changes.
    Change,
    /// The problem that a plan ends.
    Cures,
    /// The change that prevents the problem. It was simulated.
    Fix,
    /// What a person does after the failure. It was simulated.
    Recover,
    /// A fix or a recovery that was not simulated.
    Try,
    /// An alternative to the line before.
    Or,
    /// What a person does to carry out what was asked.
    Steps,
    /// Other advice.
    ToDo,
    /// What one more failure would cost.
    Risk,
    /// A fact to fetch.
    Unknown,
    /// A value that stands in for a fact.
    Assumed,
    /// A remark.
    Note,
    /// The reason for which a finding was acknowledged.
    Accepted,
    /// Input that was not used.
    Skipped,
    /// How long a plan takes.
    Time,
    /// How far a plan can be taken back.
    Undo,
    /// The hash of a plan.
    Approve,
    /// The files that were written.
    Wrote,
    /// The best next step.
    #[default]
    Next,
    /// Something that the input did not cover. It changes no verdict.
    NotChecked,
}

impl LabelV1 {
    /// Returns whether its line says how to end a problem, proved or not.
    pub(crate) fn is_fix(self) -> bool {
        matches!(self, LabelV1::Fix | LabelV1::Try)
    }

    /// Returns the label as it is shown.
    pub(crate) fn title(self) -> String {
        match self {
            LabelV1::Effect => "Impact".to_owned(),
            LabelV1::Cures => "Fixes".to_owned(),
            LabelV1::ToDo => "To do".to_owned(),
            LabelV1::Undo => "Rollback".to_owned(),
            LabelV1::NotChecked => "Not checked".to_owned(),
            _ => format!("{self:?}"),
        }
    }
}

impl PartsV1 {
    /// Returns false if `next` only points at a line above. JSON has it then, and the terminal leaves it out.
    pub(crate) fn has_next_step(&self) -> bool {
        !self.next.is_remark
    }

    /// Returns true for the parts of an answer that has only sentences.
    pub(crate) fn is_empty(&self) -> bool {
        self.word.is_empty()
    }

    /// Iterates over the labelled lines, without the next step.
    pub(crate) fn lines(&self) -> impl Iterator<Item = &LineV1> {
        self.blocks.iter().flat_map(|block| match block {
            BlockV1::Lines { lines } => lines.as_slice(),
            BlockV1::Table { .. } => &[],
        })
    }
}
