//! The steps of a plan and their changes, as the script makes them.

use std::ops::Deref;

use callboard_sim::model::time::Millis;
use callboard_text::line::Line;

use super::ScriptCondition;
use crate::file::{PlanChangeV1, SettingChangeV1, StepOutlineV1};
use crate::planner::repaired::Leeway;

/// A group of changes that must be made together, with the conditions around them.
pub struct ScriptStep {
    pub(crate) stored: StepOutlineV1,
    pub requires: Vec<ScriptCondition>,
    pub(crate) undo_requires: Vec<ScriptCondition>,
    pub results: Vec<ScriptCondition>,
    pub changes: Vec<ScriptChange>,
    /// What is wrong after the step, and was not before the plan.
    pub(crate) problems: Vec<StepProblem>,
    /// Whether the script copies packages, whose size is not known.
    pub copies_packages: bool,
    /// The longest outage; `None` if there is none, or it is not fixed.
    pub(crate) downtime: Option<Millis>,
    /// A short description of the rollback, without who does it.
    pub(crate) undo_summary: String,
    /// Whether the simulated rollback takes anything offline.
    pub(crate) undo_interrupts: bool,
    /// Whether the step is part of the failback of a DR test.
    pub(crate) is_on_way_back: bool,
}

pub(crate) struct StepProblem {
    pub(crate) sentence: String,
    /// Whether no earlier step has it.
    pub(crate) is_new: bool,
    /// Whether it is still there at the end of the plan.
    pub(crate) lasts: bool,
}

impl Deref for ScriptStep {
    type Target = StepOutlineV1;

    fn deref(&self) -> &StepOutlineV1 {
        &self.stored
    }
}

impl ScriptStep {
    /// Returns whether `seconds` predicts how long the step takes.
    pub fn is_timed(&self) -> bool {
        self.simulated && !self.open_ended && !self.copies_packages
    }

    pub fn is_manual(&self) -> bool {
        self.who == "person"
    }

    /// Lists the problems after the step that are still there at the end of the plan.
    pub fn lasting_problems(&self) -> impl Iterator<Item = &String> {
        self.problems.iter().filter(|problem| problem.lasts).map(|problem| &problem.sentence)
    }

    /// Returns true if `-RunSql` does all that the step otherwise leaves to a person.
    pub(crate) fn is_sql(&self) -> bool {
        let mut tasks =
            self.changes.iter().filter(|one| one.by_hand.as_ref().is_some_and(|way| way.task.is_some()));
        self.is_manual()
            && tasks.all(|one| !one.sql.is_empty() && one.sql.iter().all(|one| one.statement.is_some()))
    }

    /// Says how the step is run and, unless any node will do, on which servers.
    pub fn describe_execution(&self) -> String {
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
    pub fn waits_before(&self) -> Vec<String> {
        self.requires.iter().filter_map(|condition| condition.ask.as_ref().map(Line::to_string)).collect()
    }

    /// Returns the waits and checks in SQL Server that complete the step, as sentences.
    pub fn waits_after(&self) -> Vec<String> {
        self.results.iter().filter_map(|condition| condition.ask.as_ref().map(Line::to_string)).collect()
    }

    /// Returns why the script does not take the step back, as a clause.
    pub fn undo_obstacle(&self) -> Option<&str> {
        let useless = if self.is_on_way_back {
            "it is part of the failback, so finishing the plan restores the cluster"
        } else {
            "the rollback would stop at an update that cannot be uninstalled (checklist.md lists the commands)"
        };
        self.no_way_back.as_deref().or(self.stays_done.then_some(useless))
    }
}

/// One setting, with the commands that read it, change it and change it back.
pub struct ScriptChange {
    pub(crate) stored: PlanChangeV1,
    /// Its name where the changes of many groups are shown as one.
    pub(crate) label: Line,
    /// The change in a reader's words. Work that is only done or not done has no values.
    pub values: Vec<SettingChangeV1>,
    pub(crate) leeway: Option<Leeway>,
    /// Whether the script writes the value although the setting reads the same.
    pub(crate) pins_default: bool,
    /// The command that reverses the change, if its rollback leaves it in place.
    pub(crate) removal: Option<String>,
    /// Whether neither its values nor its commands belong in a summary or a log.
    pub is_secret: bool,
}

impl Deref for ScriptChange {
    type Target = PlanChangeV1;

    fn deref(&self) -> &PlanChangeV1 {
        &self.stored
    }
}
