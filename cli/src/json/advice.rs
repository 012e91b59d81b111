//! The advice of a short answer, as data.

use schemars::JsonSchema;
use serde::Serialize;

/// One thing to do.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, JsonSchema)]
pub(crate) struct AdviceV1 {
    /// The sentence, as it stands in `to_do`.
    pub text: String,
    /// The kind of advice.
    pub kind: AdviceKindV1,
    /// Whether a simulation has shown that the advice does what its text says.
    pub simulated: bool,
    /// The actions of a recovery, each as the words that follow `--then`. Appended to the question, they
    /// replay the recovery.
    pub actions: Vec<Vec<String>>,
    /// The roles that a recovery brings online.
    pub restores: Vec<String>,
    /// Whether committed data can be lost on this way.
    pub loses_data: bool,
    /// What a person does to carry out a recovery, in order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub commands: Vec<AdviceCommandV1>,
    /// The return to the state before the failure, after a forced start or a forced failover.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub way_back: Option<WayBackV1>,
}

/// The kind of a piece of advice.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum AdviceKindV1 {
    /// What a person does after the failure.
    Recovery,
    /// An edit of the estate.
    Change,
    /// Anything else, such as reading a fact, looking for a cause, or asking somebody.
    #[default]
    Other,
}

/// One step of a recovery, for a person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub(crate) struct AdviceCommandV1 {
    /// The step in words.
    pub text: String,
    /// The server on which to run the command: a node, or an instance of SQL Server. Null without a command.
    pub server: Option<String>,
    /// The command, in PowerShell or T-SQL. Null for work such as the repair of a network.
    pub command: Option<String>,
    /// Whether the step is part of the simulation.
    pub simulated: bool,
}

/// The steps after a forced recovery, for when the lost servers can return.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub(crate) struct WayBackV1 {
    /// The actions, which follow those of the recovery.
    pub actions: Vec<Vec<String>>,
    /// What a person does, in order.
    pub commands: Vec<AdviceCommandV1>,
}

impl AdviceV1 {
    /// Creates advice that is neither a recovery nor a change.
    pub(crate) fn other(text: impl Into<String>) -> AdviceV1 {
        AdviceV1 { text: text.into(), ..AdviceV1::default() }
    }
}
