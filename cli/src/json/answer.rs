//! `answer/1`: what a command found, in short. Text, `--format brief` and JSON all show this one object.

use callboard_sim::verdict;
use schemars::JsonSchema;
use serde::Serialize;

use super::availability::{DataLossV1, ListenerV1};
use super::reasons::ReasonV1;

/// The answer to a question.
#[derive(Debug, Clone, Default, Serialize, JsonSchema)]
pub struct AnswerV1 {
    /// `answer/1`.
    pub schema: &'static str,
    /// Whether the cluster gets through it. Only `what-if` and `plan` have one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub verdict: Option<Verdict>,
    /// The answer, then what else matters, the worst first.
    pub sentences: Vec<String>,
    /// The reasons for the verdict, the worst first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reasons: Vec<ReasonV1>,
    /// The roles that are interrupted, the worst first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub roles: Vec<RoleV1>,
    /// The availability groups that fail over or wait for a failover, with the data that each can lose.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub data_loss: Vec<DataLossV1>,
    /// The listeners whose addresses change, with what their clients notice.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub listeners: Vec<ListenerV1>,
    /// The failures that would cost a role meanwhile, and would not have before.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub risks: Vec<RiskV1>,
    /// Whether a coin toss for a vote decides that the cluster runs at the end.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_coin_toss: bool,
    /// A table or a timeline.
    pub table: TableV1,
    /// What to do, the most important first.
    pub to_do: Vec<String>,
    /// Facts that matter here and that nobody stated.
    pub unknown: Vec<String>,
    /// The values that callboard assumed.
    pub assumed: Vec<String>,
    /// What the answer rests on.
    pub basis: String,
}

/// Whether the cluster gets through what was asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// Everything works afterwards.
    Yes,
    /// Everything works afterwards, provided that nothing in `risks` fails too.
    YesIf,
    /// The result depends on a missing fact or a random choice, or the simulation ended before the cluster was stable.
    Unknown,
    /// Clients can't use what they could use before, a wrong configuration comes online, committed data can be lost, or
    /// the cluster refuses.
    No,
}

impl From<verdict::Verdict> for Verdict {
    fn from(verdict: verdict::Verdict) -> Verdict {
        match verdict {
            verdict::Verdict::Yes => Verdict::Yes,
            verdict::Verdict::YesIf => Verdict::YesIf,
            verdict::Verdict::Unknown => Verdict::Unknown,
            verdict::Verdict::No => Verdict::No,
        }
    }
}

impl Verdict {
    /// As JSON has it.
    pub fn name(self) -> &'static str {
        match self {
            Verdict::Yes => "yes",
            Verdict::YesIf => "yes-if",
            Verdict::Unknown => "unknown",
            Verdict::No => "no",
        }
    }
}

/// A role that is interrupted.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct RoleV1 {
    /// Its name.
    pub role: String,
    /// The resources that clients miss.
    pub resources: Vec<String>,
    /// For how long at least one of them is offline; null when they stay offline.
    pub offline_ms: Option<u64>,
    /// Whether they stay offline until somebody acts.
    pub needs_person: bool,
    /// Its owner node afterwards.
    pub node: String,
}

/// What must not fail meanwhile.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct RiskV1 {
    /// The failure, as a line of a script.
    pub fault: String,
    /// The nodes that are down or paused at that time.
    pub while_away: Vec<String>,
    /// The roles that would stay offline.
    pub offline: Vec<String>,
    /// The services that would come back with a wrong configuration.
    pub wrong: Vec<String>,
    /// The roles whose availability groups could go on only with a possible loss of committed data.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub data_loss: Vec<String>,
}

/// Rows of words for people.
#[derive(Debug, Clone, Default, Serialize, JsonSchema)]
pub struct TableV1 {
    /// The headings; a timeline has none.
    pub columns: Vec<String>,
    /// The rows, the most important first.
    pub rows: Vec<Vec<String>>,
    /// How many further rows the full result has.
    pub more: usize,
}

impl TableV1 {
    /// The first of some rows.
    pub fn of(columns: &[&str], mut rows: Vec<Vec<String>>, most: usize) -> TableV1 {
        let more = rows.len().saturating_sub(most);
        rows.truncate(most);
        TableV1 { columns: columns.iter().map(|&column| column.to_owned()).collect(), rows, more }
    }
}

impl AnswerV1 {
    /// An answer of one sentence.
    pub fn new(sentence: String) -> AnswerV1 {
        AnswerV1 { schema: "answer/1", sentences: vec![sentence], ..AnswerV1::default() }
    }

    /// With further sentences.
    pub(crate) fn and(mut self, sentences: &[String]) -> AnswerV1 {
        self.sentences.extend_from_slice(sentences);
        self
    }
}

/// A result with its answer in front.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "{T}")]
pub struct Answered<'a, T> {
    /// The answer in short. Stored results may lack it.
    pub answer: Option<&'a AnswerV1>,
    /// The result in full.
    #[serde(flatten)]
    pub result: T,
}
