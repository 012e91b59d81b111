//! The steps of `plan/1`.

use schemars::JsonSchema;
use serde::Serialize;

use super::{Call, FactV1};

/// Changes between which the cluster should not be left.
#[derive(Serialize, JsonSchema)]
pub(crate) struct StepV1 {
    pub(crate) id: usize,
    pub(crate) title: String,
    /// The task of Microsoft's procedure that it belongs to.
    pub(crate) phase: Option<&'static str>,
    /// The steps of that procedure that it carries out.
    pub(crate) documented: Vec<&'static str>,
    /// `script` or `person`.
    pub(crate) who: &'static str,
    /// Whether its effect is known. If not, a person does it, and it may interrupt more than `interrupts` lists.
    #[schemars(default)]
    pub(crate) simulated: bool,
    /// Microsoft's pages for its procedure.
    #[schemars(default)]
    pub(crate) sources: Vec<SourceV1>,
    /// Where it takes effect: `any-node`, `node:NAME` or `owner-of:ROLE`. The script gets there by PowerShell remoting.
    pub(crate) run_on: String,
    pub(crate) seconds: u64,
    /// What is offline during the step, or after it.
    pub(crate) interrupts: Vec<String>,
    /// The same with the time of each.
    pub(crate) interruption: String,
    /// The way back, in short.
    pub(crate) undo: String,
    /// Why the undo does not lead back, if it doesn't.
    pub(crate) no_way_back: Option<String>,
    /// Where the cluster stands after it.
    pub(crate) now: String,
    /// The usual cause of its failure.
    pub(crate) risk: &'static str,
    /// What is worse after it than before the plan: errors, promises, client access.
    pub(crate) checks: Vec<String>,
    /// What came of each failure that was simulated, and of the undo.
    pub(crate) failures: Vec<String>,
    /// What must be true right before it. Otherwise the script stops with exit code 3.
    #[schemars(default)]
    pub(crate) requires: Vec<FactV1>,
    /// The same for its undo.
    #[schemars(default)]
    pub(crate) undo_requires: Vec<FactV1>,
    /// What Windows must show after it, beside the new values of its changes.
    #[schemars(default)]
    pub(crate) results: Vec<FactV1>,
    pub(crate) changes: Vec<ChangeV1>,
}

/// One setting, with the commands that read it, change it and change it back.
#[derive(Serialize, JsonSchema)]
pub(crate) struct ChangeV1 {
    pub(crate) what: String,
    /// Missing, with `undo`, where the step has just made the object.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) from: Option<String>,
    /// Missing, with `do`, where the step removes the object.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) to: Option<String>,
    pub(crate) read: Call,
    #[serde(rename = "do", skip_serializing_if = "Option::is_none")]
    pub(crate) make: Option<Call>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) undo: Option<Call>,
    /// Other settings of the plan that change with it.
    pub(crate) also: Vec<SideEffectV1>,
    /// The value may hold a password, and is kept from the screen.
    pub(crate) sensitive: bool,
    pub(crate) by_hand: Option<ByHandV1>,
    pub(crate) undo_by_hand: Option<ByHandV1>,
}

#[derive(Serialize, JsonSchema)]
pub(crate) struct SideEffectV1 {
    pub(crate) what: String,
    pub(crate) from: String,
    pub(crate) to: String,
}

#[derive(PartialEq, Serialize, JsonSchema)]
pub(crate) struct SourceV1 {
    pub(crate) title: &'static str,
    pub(crate) url: String,
}

/// A change without the script.
#[derive(Serialize, JsonSchema)]
pub(crate) struct ByHandV1 {
    pub(crate) menu: Option<String>,
    /// What only a person can do.
    pub(crate) task: Option<String>,
    /// Otherwise, for Windows PowerShell.
    pub(crate) command: Option<String>,
}

impl StepV1 {
    pub(crate) fn needs_person(&self) -> bool {
        self.who == "person"
    }
}
