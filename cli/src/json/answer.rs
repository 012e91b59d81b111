//! `answer/1`: the short answer of a command. Text, `--format brief` and JSON all render this one object.

use callboard_sim::verdict;
use schemars::JsonSchema;
use serde::Serialize;

use super::advice::AdviceV1;
use super::availability::{DataLossV1, ListenerV1};
use super::checkup::ProblemsV1;
use super::parts::PartsV1;
use super::reasons::VerdictReasonV1;

/// The short answer of a command: verdict, explanation and advice.
#[derive(Debug, Clone, Default, Serialize, JsonSchema)]
pub(crate) struct AnswerV1 {
    /// The format identifier, always `answer/1`.
    pub schema: &'static str,
    /// Whether the cluster survives the fault or change. Only `what-if` and `plan` have a verdict.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub verdict: Option<Verdict>,
    /// The headline, followed by further explanations, the worst first.
    pub sentences: Vec<String>,
    /// The reasons for the verdict, the worst first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reasons: Vec<VerdictReasonV1>,
    /// The roles that are interrupted, the worst first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub roles: Vec<InterruptedRoleV1>,
    /// The availability groups that fail over or wait for a failover, with the data that each can lose.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub data_loss: Vec<DataLossV1>,
    /// The listeners whose addresses change, with what their clients notice.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub listeners: Vec<ListenerV1>,
    /// The further failures that would now take a role offline, but would not have before.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub risks: Vec<RiskV1>,
    /// Whether the cluster keeps quorum only by chance: Windows removes one node's vote to avoid a tie, and
    /// must happen to pick the right node.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_coin_toss: bool,
    /// The problems of the estate, as `report` lists them; of a plan with a desired estate, those that it
    /// leaves. Missing if they were not sought.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub problems: Option<ProblemsV1>,
    /// The main table or timeline of the answer.
    pub table: TableV1,
    /// The recommended actions, the most important first.
    pub to_do: Vec<String>,
    /// The recommended actions as data: one entry for each of `to_do`, in the same order.
    #[serde(default)]
    pub advice: Vec<AdviceV1>,
    /// The facts that affect the answer and are missing from the estate.
    pub unknown: Vec<String>,
    /// The values that callboard assumed.
    pub assumed: Vec<String>,
    /// The closing line, which says which files the answer is based on.
    pub basis: String,
    /// The answer as the terminal and the pages show it. The file of `plan -o` does not have it.
    #[serde(default, skip_serializing_if = "PartsV1::is_empty")]
    pub parts: PartsV1,
}

/// Whether the cluster survives a fault or a change.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Verdict {
    /// Everything works after the fault or change.
    Yes,
    /// Everything works after the fault or change, unless one of the further failures in the answer's `risks`
    /// happens too.
    YesIf,
    /// The result depends on a missing fact or a random choice, or the simulation ended before the cluster
    /// was stable.
    Unknown,
    /// Clients lose access, a service starts with a wrong configuration, committed data can be lost, or the
    /// cluster refuses the action.
    No,
}

impl From<verdict::Verdict> for Verdict {
    fn from(verdict: verdict::Verdict) -> Verdict {
        match verdict {
            verdict::Verdict::Yes => Verdict::Yes,
            verdict::Verdict::YesUnlessAnotherFailure => Verdict::YesIf,
            verdict::Verdict::Unknown => Verdict::Unknown,
            verdict::Verdict::No => Verdict::No,
        }
    }
}

impl Verdict {
    /// Returns the verdict as it is spelled in JSON.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Verdict::Yes => "yes",
            Verdict::YesIf => "yes-if",
            Verdict::Unknown => "unknown",
            Verdict::No => "no",
        }
    }
}

/// A role (resource group) whose service to clients is interrupted.
#[derive(Debug, Clone, Serialize, JsonSchema)]
#[schemars(rename = "RoleV1")]
pub(crate) struct InterruptedRoleV1 {
    /// The name of the role.
    pub role: String,
    /// The interrupted resources that clients use.
    pub resources: Vec<String>,
    /// The time in which at least one of the role's interrupted resources is offline; null if they stay
    /// offline.
    pub offline_ms: Option<u64>,
    /// The further time in which the databases stay closed for redo. Left out if none was measured.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub redo_ms: Option<u64>,
    /// Whether the resources stay offline until somebody acts.
    pub needs_person: bool,
    /// The node that owns the role at the end.
    pub node: String,
}

/// A further failure that the cluster would not survive unharmed.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct RiskV1 {
    /// The failure, written as a line of a scenario script.
    pub fault: String,
    /// The nodes that are down or paused when the further failure happens.
    pub while_away: Vec<String>,
    /// The roles that would stay offline after the further failure.
    pub offline: Vec<String>,
    /// The services that would come back with a wrong configuration after the further failure.
    pub wrong: Vec<String>,
    /// The roles whose availability groups could fail over only with a possible loss of committed data.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub data_loss: Vec<String>,
    /// The roles that would fail over to a node on which a chain of calls through them breaks.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub broken_chains: Vec<String>,
}

/// A table of display text.
#[derive(Debug, Clone, Default, Serialize, JsonSchema)]
pub(crate) struct TableV1 {
    /// The column headings; empty for a timeline.
    pub columns: Vec<String>,
    /// The rows, the most important first.
    pub rows: Vec<Vec<String>>,
    /// The number of rows that were left out of this table; the full result has them.
    pub more: usize,
    /// The positions of the rows that go first if the table must be cut, in ascending order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub harmless_rows: Vec<usize>,
}

impl TableV1 {
    /// Creates a table from the first `most` rows, and counts the rest.
    pub(crate) fn of(columns: &[&str], mut rows: Vec<Vec<String>>, most: usize) -> TableV1 {
        let more = rows.len().saturating_sub(most);
        rows.truncate(most);
        let columns = columns.iter().map(|&column| column.to_owned()).collect();
        TableV1 { columns, rows, more, harmless_rows: Vec::new() }
    }
}

impl AnswerV1 {
    /// Returns the first sentence, which weighs most.
    pub(crate) fn headline(&self) -> Option<&String> {
        self.sentences.first()
    }
}

/// The full result of a command, together with its short answer.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "{T}")]
pub(crate) struct WithAnswer<'a, T> {
    /// The short answer of the command. Stored results may lack it.
    pub answer: Option<&'a AnswerV1>,
    /// The full result, whose fields are serialized at the top level.
    #[serde(flatten)]
    pub result: T,
}
