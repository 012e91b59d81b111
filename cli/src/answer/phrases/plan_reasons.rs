//! The reasons in a plan file as statements, for `plan`, `apply` and `what-if patch`.

use crate::answer::Statement;
use crate::json::parts::LabelV1;
use crate::json::plan::SafetyCheckProblemV1;

impl SafetyCheckProblemV1 {
    /// Returns the reason against a plan as a problem, with its cause on a line of its own if it has one.
    pub(crate) fn to_problem(&self) -> Vec<Statement> {
        let [problem, causes @ ..] = &self.clauses[..] else {
            return vec![self.to_statement(LabelV1::Problem)];
        };
        let causes = causes.iter().map(|cause| Statement::new(LabelV1::Cause, cause));
        [Statement::new(LabelV1::Problem, problem)].into_iter().chain(causes).collect()
    }

    /// Returns the text of the plan file, with its command as data.
    pub(crate) fn to_statement(&self, label: LabelV1) -> Statement {
        match &self.instruction {
            Some((text, command)) => Statement::verbatim(label, text).with_commands([command.clone()]),
            None => Statement::verbatim(label, &self.text),
        }
    }
}
