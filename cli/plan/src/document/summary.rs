//! Sentences about a whole plan that its answer, its page and its checklist share: the time and the rollback.

use std::collections::BTreeMap;

use callboard_sim::model::time::Millis;
use callboard_text::phrases::{display_duration, singular_or_plural, to_sentence};

use super::join_with_and;
use crate::model::{PlanDocument, ScriptStep};

const UNDO: &str = r".\apply.ps1 -Undo";

/// Names steps by their ascending numbers: `step 3`, `steps 1 to 8`, `steps 1, 2 and 5 to 7`.
pub(crate) fn describe_steps(ids: &[usize]) -> String {
    let runs = ids.chunk_by(|one, next| one + 1 == *next).flat_map(|run| match run {
        [first, _, .., last] => vec![format!("{first} to {last}")],
        _ => run.iter().map(usize::to_string).collect(),
    });
    format!("{} {}", singular_or_plural(ids.len(), "step", "steps"), join_with_and(runs))
}

impl PlanDocument {
    /// Names the steps that `filter` accepts; `None` if there are none.
    pub fn steps_where(&self, filter: impl Fn(&ScriptStep) -> bool) -> Option<String> {
        let ids: Vec<usize> = self.steps.iter().filter(|step| filter(step)).map(|step| step.id).collect();
        (!ids.is_empty()).then(|| describe_steps(&ids))
    }

    /// Says how long the plan takes, as a clause. Updates, copies and a person's work are named, not guessed.
    pub fn describe_total_time(&self) -> String {
        let updates = self.steps.iter().flat_map(|step| &step.changes).filter(|one| one.read.reads_update());
        if let count @ 1.. = updates.count() {
            let work = singular_or_plural(count, "installation and restart", "installations and restarts");
            let replicas = if self.sql.is_some() { ", plus resynchronization" } else { "" };
            return format!("allow for {count} {work}{replicas} (not estimated)");
        }
        let is_timed = ScriptStep::is_timed;
        let seconds: u64 = self.steps.iter().filter(|step| is_timed(step)).map(|step| step.seconds).sum();
        let untimed = self.steps_where(|step| !is_timed(step) || step.is_manual());
        let time = format!("about {}", display_duration(Millis::seconds(seconds)));
        match untimed {
            None => time,
            Some(_) if self.steps.iter().all(|step| is_timed(step) && step.is_sql()) => {
                format!("{time} with -RunSql, plus any wait for a replica")
            }
            Some(steps) if self.steps.iter().all(|step| !is_timed(step) || step.is_manual()) => {
                format!("not estimated; it depends on your work in {steps}")
            }
            Some(_) if !self.folds.is_empty() => format!("{time}, not counting manual work and waits"),
            Some(steps) if !self.steps.iter().all(is_timed) => {
                format!("{time}, plus the work and waits in {steps}, which can take far longer")
            }
            Some(steps) => format!("{time}, not counting manual work and waits in {steps}"),
        }
    }

    /// Says from which step on nothing can be taken back, if there is such a step.
    pub fn point_of_no_return_notice(&self) -> Option<String> {
        let step = self.steps.iter().find(|step| step.point_of_no_return)?;
        Some(format!("step {} is the point of no return: {}", step.id, step.no_way_back.as_ref()?))
    }

    /// Returns true if a step comes before any point of no return.
    pub fn is_before_point_of_no_return(&self, step: &ScriptStep) -> bool {
        self.steps[..step.id].iter().all(|one| !one.point_of_no_return)
    }

    /// Says which steps cannot be undone and why, and how the others are.
    pub(crate) fn way_back_lines(&self) -> Vec<String> {
        if let Some(first) = self.steps.iter().find(|step| step.is_on_way_back) {
            let rest = describe_steps(&Vec::from_iter(first.id..=self.steps.len()));
            return vec![
                format!(
                    r"To abort the test before step {}, run .\apply.ps1 -Undo -RunSql: it fails back, and restores the modes.",
                    first.id
                ),
                format!("From then on, finish the plan. It ends where it began, after {rest}."),
            ];
        }
        let mut by_cause: BTreeMap<&String, Vec<usize>> = BTreeMap::new();
        for step in self.steps.iter().filter(|step| self.is_before_point_of_no_return(step)) {
            step.no_way_back.iter().for_each(|why| by_cause.entry(why).or_default().push(step.id));
        }
        let mut lines = Vec::from_iter(self.point_of_no_return_notice().as_deref().map(to_sentence));
        lines.extend(
            by_cause
                .iter()
                .map(|(why, ids)| format!("There is no rollback for {}: {why}.", describe_steps(ids))),
        );
        let is_undone =
            |step: &ScriptStep| step.undo_obstacle().is_none() && self.is_before_point_of_no_return(step);
        let loses_something = self.steps.iter().any(|step| is_undone(step) && !step.not_restored.is_empty());
        if self.steps.iter().any(is_undone) {
            let extent = if loses_something {
                "the plan can be rolled back in part"
            } else {
                "every step can be rolled back"
            };
            match self.steps.iter().find(|step| step.undo_obstacle().is_some()).map(|step| step.id) {
None => lines.push(to_sentence(&format!("{extent}: {UNDO}"))),
Some(_) if by_cause.is_empty() => lines.push(format!("Until then, {extent}: {UNDO}.")),
Some(1) => lines.push(format!("{UNDO} goes back only to the last step without a rollback.")),
Some(first) => lines.insert(0, format!("Before step {first}, {extent}: {UNDO}. After that, finish the plan, or follow the checklist.")),
}
        }
        for step in self.steps.iter().filter(|step| is_undone(step) && !step.not_restored.is_empty()) {
            lines.push(format!(
                "The rollback of step {} does not restore {}.",
                step.id,
                step.not_restored.join("; ")
            ));
        }
        let asks = |step: &ScriptStep, only_sql: bool| {
            let tasks = step
                .changes
                .iter()
                .filter(|one| one.undo.as_ref().is_some_and(|call| call.manual_instruction().is_some()));
            let is_sql = tasks.map(|one| {
                !one.undo_sql.is_empty() && one.undo_sql.iter().all(|one| one.statement.is_some())
            });
            is_undone(step) && is_sql.min() == Some(only_sql)
        };
        lines.extend(
            self.steps_where(|step| asks(step, true))
                .map(|steps| format!("The rollback of {steps} is T-SQL: run it yourself, or add -RunSql.")),
        );
        lines.extend(
            self.steps_where(|step| asks(step, false))
                .map(|steps| format!("The rollback of {steps} is manual.")),
        );
        lines.extend(
            self.steps_where(|step| is_undone(step) && step.undo_interrupts)
                .map(|steps| format!("The rollback of {steps} causes downtime of its own.")),
        );
        lines
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::describe_steps;

    #[test]
    fn three_or_more_steps_in_a_row_are_a_range() {
        let all = [&[3][..], &[1, 2], &[1, 2, 3], &[1, 2, 5, 6, 7, 9]].map(describe_steps);
        assert_eq!(all, ["step 3", "steps 1 and 2", "steps 1 to 3", "steps 1, 2, 5 to 7 and 9"]);
    }
}
