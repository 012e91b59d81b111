//! The JSON types for the steps of `plan/1`.

use schemars::JsonSchema;
use serde::Serialize;

use super::{PowerShellCall, ScriptConditionV1, SqlActionV1};

/// One step of a change plan: a group of changes that must be made together.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "StepV1")]
pub(crate) struct SimulatedPlanStepV1 {
    #[serde(flatten)]
    pub(crate) outline: StepOutlineV1,
    /// The preconditions of the step. If one is not met, the script stops with exit code 3. A step that resumes a
    /// node, restores a mode or fails back only warns about a replica that takes no part.
    #[schemars(default)]
    pub(crate) requires: Vec<ScriptConditionV1>,
    /// The preconditions of the step's undo.
    #[schemars(default)]
    pub(crate) undo_requires: Vec<ScriptConditionV1>,
    /// The postconditions of the step, in addition to the new values of its changes.
    #[schemars(default)]
    pub(crate) results: Vec<ScriptConditionV1>,
    pub(crate) changes: Vec<PlanChangeV1>,
}

/// A step without its conditions and changes.
#[derive(Clone, Serialize, JsonSchema)]
pub struct StepOutlineV1 {
    pub id: usize,
    pub title: String,
    /// The task, in Microsoft's procedure for clustering SSIS, that the plan step belongs to.
    pub(crate) phase: Option<&'static str>,
    /// The numbered steps of Microsoft's procedure for clustering SSIS that this plan step carries out, such
    /// as `B9`.
    pub(crate) documented: Vec<&'static str>,
    /// Who performs the step: `script` or `person`.
    pub who: &'static str,
    /// Whether the plan step's effect was simulated. If not, a person performs the step, and more may go
    /// offline than the field `interrupts` lists.
    #[schemars(default)]
    pub simulated: bool,
    /// Microsoft's documentation pages for the step.
    #[schemars(default)]
    pub(crate) sources: Vec<DocumentationLinkV1>,
    /// Where the step takes effect: `any-node`, `node:NAME` or `owner-of:ROLE`. The script gets there by
    /// PowerShell remoting.
    pub(crate) run_on: String,
    pub seconds: u64,
    /// Whether the step lasts as long as an update or a person's work, so that `seconds` is no prediction.
    #[schemars(default)]
    pub(crate) open_ended: bool,
    /// The resources and services that are offline during or after the step.
    pub interrupts: Vec<String>,
    /// The interrupted resources and services with their outage times, as display text.
    pub interruption: String,
    /// A short description of how to undo the step.
    pub undo: String,
    /// The reason why the step cannot be undone, if it cannot.
    pub no_way_back: Option<String>,
    /// What the step removes and its undo does not bring back, because the estate does not have it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub not_restored: Vec<String>,
    /// Whether the step is the point of no return: once it is made, the script takes nothing back.
    #[schemars(default)]
    pub point_of_no_return: bool,
    /// Whether the script leaves the step as it is although it has an undo: that would only lead to an update
    /// that cannot be removed, or the step is itself part of the failback of a DR test.
    #[schemars(default)]
    pub(crate) stays_done: bool,
    /// A description of the cluster's state after the step.
    pub now: String,
    /// The usual cause if the step fails.
    pub risk: &'static str,
    /// The problems after this step that did not exist before the plan: validation errors, broken promises
    /// and lost client access.
    pub checks: Vec<String>,
    /// The result of each failure that was simulated during the step, and the result of undoing the step.
    pub failures: Vec<String>,
}

/// One setting, with the commands that read it, change it and change it back.
#[derive(Clone, Serialize, JsonSchema)]
#[schemars(rename = "ChangeV1")]
pub struct PlanChangeV1 {
    /// The name of the setting that changes.
    pub what: String,
    /// The setting's old value. If the step has just created the object, this is missing, and so is the
    /// `undo` command.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The setting's new value. If the step removes the object, this is missing, and so is the `do` command.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    pub(crate) read: PowerShellCall,
    #[serde(rename = "do", skip_serializing_if = "Option::is_none")]
    pub(crate) make: Option<PowerShellCall>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) undo: Option<PowerShellCall>,
    /// The work in SQL Server that makes the change. The script runs its statements only with `-RunSql`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) sql: Vec<SqlActionV1>,
    /// The work in SQL Server that takes the change back.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) undo_sql: Vec<SqlActionV1>,
    /// Other settings of the plan that change as a side effect.
    pub(crate) also: Vec<SideEffectV1>,
    /// Whether the value may contain a password, and so is never displayed.
    pub(crate) sensitive: bool,
    pub by_hand: Option<ManualInstructionsV1>,
    pub(crate) undo_by_hand: Option<ManualInstructionsV1>,
}

/// The change of one setting. Values that may hold a password are left out.
#[derive(Clone, Serialize, JsonSchema)]
pub struct SettingChangeV1 {
    pub(crate) what: String,
    pub(crate) from: Option<String>,
    pub(crate) to: Option<String>,
}

/// A setting that changes as a side effect of changing another one.
#[derive(Clone, Serialize, JsonSchema)]
pub(crate) struct SideEffectV1 {
    pub(crate) what: String,
    pub(crate) from: String,
    pub(crate) to: String,
}

/// The title and URL of a Microsoft documentation page.
#[derive(Clone, PartialEq, Serialize, JsonSchema)]
#[schemars(rename = "SourceV1")]
pub(crate) struct DocumentationLinkV1 {
    pub(crate) title: &'static str,
    pub(crate) url: String,
}

/// Instructions for making a change without the script.
#[derive(Clone, Serialize, JsonSchema)]
#[schemars(rename = "ByHandV1")]
pub struct ManualInstructionsV1 {
    pub(crate) menu: Option<String>,
    /// The instruction, if only a person can make the change.
    pub task: Option<String>,
    /// The part of `task` that is not about running `statements`. Missing if there are none, or no such part.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) notes: Option<String>,
    /// The Windows PowerShell command, if the change can be scripted.
    pub command: Option<String>,
    /// The T-SQL of the task, in order, including statements in which a person must fill in a path.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schemars(default)]
    pub statements: Vec<SqlActionV1>,
}
