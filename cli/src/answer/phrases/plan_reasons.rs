//! The reasons in a plan file as statements, for `plan`, `apply` and `what-if patch`.

use crate::answer::Statement;
use crate::json::parts::LabelV1;
use crate::json::plan::SafetyCheckProblemV1;

impl SafetyCheckProblemV1 {
    /// Returns the text of the plan file, with its command as data.
    pub(crate) fn to_statement(&self, label: LabelV1) -> Statement {
        match &self.instruction {
            Some((text, command)) => Statement::verbatim(label, text).with_commands([command.clone()]),
            None => Statement::verbatim(label, &self.text),
        }
    }
}
