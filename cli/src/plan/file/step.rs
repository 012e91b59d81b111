//! The JSON types for the steps of `plan/1`.

use callboard_sim::model::time::Millis;
use schemars::JsonSchema;
use serde::Serialize;

use super::{PowerShellCall, ScriptConditionV1, SqlActionV1};
use crate::text::line::Line;

/// One step of a change plan: a group of changes that must be made together.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "StepV1")]
pub(crate) struct SimulatedPlanStepV1 {
    pub(crate) id: usize,
    pub(crate) title: String,
    /// The task, in Microsoft's procedure for clustering SSIS, that the plan step belongs to.
    pub(crate) phase: Option<&'static str>,
    /// The numbered steps of Microsoft's procedure for clustering SSIS that this plan step carries out, such
    /// as `B9`.
    pub(crate) documented: Vec<&'static str>,
    /// Who performs the step: `script` or `person`.
    pub(crate) who: &'static str,
    /// Whether the plan step's effect was simulated. If not, a person performs the step, and more may go
    /// offline than the field `interrupts` lists.
    #[schemars(default)]
    pub(crate) simulated: bool,
    /// Microsoft's documentation pages for the step.
    #[schemars(default)]
    pub(crate) sources: Vec<DocumentationLinkV1>,
    /// Where the step takes effect: `any-node`, `node:NAME` or `owner-of:ROLE`. The script gets there by
    /// PowerShell remoting.
    pub(crate) run_on: String,
    pub(crate) seconds: u64,
    /// Whether the step lasts as long as an update or a person's work, so that `seconds` is no prediction.
    #[schemars(default)]
    pub(crate) open_ended: bool,
    /// Whether the script copies packages, whose size is not known.
    #[serde(skip)]
    pub(crate) copies_packages: bool,
    /// The resources and services that are offline during or after the step.
    pub(crate) interrupts: Vec<String>,
    /// The interrupted resources and services with their outage times, as display text.
    pub(crate) interruption: String,
    /// The longest of those times; `None` if there is none, or it is not fixed.
    #[serde(skip)]
    pub(crate) downtime: Option<Millis>,
    /// A short description of how to undo the step.
    pub(crate) undo: String,
    /// The same, without who does it.
    #[serde(skip)]
    pub(crate) undo_summary: String,
    /// Whether the simulated rollback takes anything offline.
    #[serde(skip)]
    pub(crate) undo_interrupts: bool,
    /// The reason why the step cannot be undone, if it cannot.
    pub(crate) no_way_back: Option<String>,
    /// What the step removes and its undo does not bring back, because the estate does not have it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) not_restored: Vec<String>,
    /// Whether the step is the point of no return: once it is made, the script takes nothing back.
    #[schemars(default)]
    pub(crate) point_of_no_return: bool,
    /// Whether the script leaves the step as it is although it has an undo: that would only lead to an update
    /// that cannot be removed, or the step is itself part of the failback of a DR test.
    #[schemars(default)]
    pub(crate) stays_done: bool,
    /// Whether the step is part of the failback of a DR test.
    #[serde(skip)]
    pub(crate) is_on_way_back: bool,
    /// A description of the cluster's state after the step.
    pub(crate) now: String,
    /// The usual cause if the step fails.
    pub(crate) risk: &'static str,
    /// The problems after this step that did not exist before the plan: validation errors, broken promises
    /// and lost client access.
    pub(crate) checks: Vec<String>,
    /// The result of each failure that was simulated during the step, and the result of undoing the step.
    pub(crate) failures: Vec<String>,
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

/// One setting, with the commands that read it, change it and change it back.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "ChangeV1")]
pub(crate) struct PlanChangeV1 {
    /// The name of the setting that changes.
    pub(crate) what: String,
    /// Its name where the changes of many groups are shown as one.
    #[serde(skip)]
    pub(crate) label: Line,
    /// The change in a reader's words. Work that is only done or not done has no values.
    #[serde(skip)]
    pub(crate) values: Vec<SettingChangeV1>,
    /// The setting's old value. If the step has just created the object, this is missing, and so is the
    /// `undo` command.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) from: Option<String>,
    /// The setting's new value. If the step removes the object, this is missing, and so is the `do` command.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) to: Option<String>,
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
    #[serde(skip)]
    pub(crate) leeway: Option<Leeway>,
    /// Whether the script writes the value although the setting reads the same.
    #[serde(skip)]
    pub(crate) pins_default: bool,
    /// The command that reverses the change, if its rollback leaves it in place.
    #[serde(skip)]
    pub(crate) removal: Option<String>,
    pub(crate) by_hand: Option<ManualInstructionsV1>,
    pub(crate) undo_by_hand: Option<ManualInstructionsV1>,
}

/// The change of one setting. Values that may hold a password are left out.
#[derive(Clone, Serialize, JsonSchema)]
pub(crate) struct SettingChangeV1 {
    pub(crate) what: String,
    pub(crate) from: Option<String>,
    pub(crate) to: Option<String>,
}

/// A setting that changes as a side effect of changing another one.
#[derive(Serialize, JsonSchema)]
pub(crate) struct SideEffectV1 {
    pub(crate) what: String,
    pub(crate) from: String,
    pub(crate) to: String,
}

/// The title and URL of a Microsoft documentation page.
#[derive(PartialEq, Serialize, JsonSchema)]
#[schemars(rename = "SourceV1")]
pub(crate) struct DocumentationLinkV1 {
    pub(crate) title: &'static str,
    pub(crate) url: String,
}

/// Instructions for making a change without the script.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "ByHandV1")]
pub(crate) struct ManualInstructionsV1 {
    pub(crate) menu: Option<String>,
    /// The instruction, if only a person can make the change.
    pub(crate) task: Option<String>,
    /// The part of `task` that is not about running `statements`. Missing if there are none, or no such part.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) notes: Option<String>,
    /// The Windows PowerShell command, if the change can be scripted.
    pub(crate) command: Option<String>,
    /// The T-SQL of the task, in order, including statements in which a person must fill in a path.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schemars(default)]
    pub(crate) statements: Vec<SqlActionV1>,
}

impl SimulatedPlanStepV1 {
    /// Returns whether `seconds` predicts how long the step takes.
    pub(crate) fn is_timed(&self) -> bool {
        self.simulated && !self.open_ended && !self.copies_packages
    }

    pub(crate) fn is_manual(&self) -> bool {
        self.who == "person"
    }

    /// Returns true if `-RunSql` does all that the step otherwise leaves to a person.
    pub(crate) fn is_sql(&self) -> bool {
        let mut tasks =
            self.changes.iter().filter(|one| one.by_hand.as_ref().is_some_and(|way| way.task.is_some()));
        self.is_manual()
            && tasks.all(|one| !one.sql.is_empty() && one.sql.iter().all(|one| one.statement.is_some()))
    }

    /// Says how the step is run and, unless any node will do, on which servers.
    pub(crate) fn describe_execution(&self) -> String {
        let mut servers: Vec<&str> = Vec::new();
        for action in self.changes.iter().flat_map(|change| &change.sql) {
            if !servers.contains(&action.server.as_str()) {
                servers.push(&action.server);
            }
        }
        let how = if self.is_sql() {
            "T-SQL"
        } else if self.is_manual() {
            "manual"
        } else {
            "script"
        };
        match self.run_on.split_once(':') {
            _ if !servers.is_empty() => format!("{how} on {}", servers.join(", ")),
            Some(("node", node)) => format!("{how} on {node}"),
            Some((_, role)) => format!("{how} on the owner of {role}"),
            None => how.to_owned(),
        }
    }

    /// Returns the waits and checks in SQL Server that precede the step, as sentences.
    pub(crate) fn waits_before(&self) -> Vec<String> {
        self.requires.iter().filter_map(|condition| condition.ask.clone()).collect()
    }

    /// Returns the waits and checks in SQL Server that complete the step, as sentences.
    pub(crate) fn waits_after(&self) -> Vec<String> {
        self.results.iter().filter_map(|condition| condition.ask.clone()).collect()
    }

    /// Returns why the script does not take the step back, as a clause.
    pub(crate) fn undo_obstacle(&self) -> Option<&str> {
        let useless = if self.is_on_way_back {
            "it is part of the failback, so finishing the plan restores the cluster"
        } else {
            "the rollback would stop at an update that cannot be uninstalled (checklist.md lists the commands)"
        };
        self.no_way_back.as_deref().or(self.stays_done.then_some(useless))
    }
}

/// The values that repair a fault as well as the planned one does.
#[derive(Clone, Copy)]
pub(crate) enum Leeway {
    AtLeast(i64),
    /// Any list that has the planned names.
    MoreNames,
}
