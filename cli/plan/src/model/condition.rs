//! The conditions that the script and the checklist check on the real cluster.

use callboard_text::line::Line;

use crate::file::PowerShellCall;

/// A precondition or postcondition of a step, or of the whole plan.
pub struct ScriptCondition {
    /// The name of the setting or state.
    pub(crate) what: Line,
    /// The value that it must have.
    pub(crate) is: String,
    pub(crate) read: PowerShellCall,
    /// Whether only the first step needs it, because a started plan should be finished regardless.
    pub(crate) only_at_start: bool,
    /// How a person checks a condition in SQL Server.
    pub ask: Option<Line>,
    /// The words for a box to tick, where the condition's name and value would not read as a task.
    pub(crate) task: Option<Line>,
    /// The resource that must be online, if that is the condition.
    pub(crate) online_resource: Option<String>,
}

impl ScriptCondition {
    pub(crate) fn new(
        what: impl Into<Line>,
        is: String,
        read: PowerShellCall,
        ask: Option<Line>,
    ) -> ScriptCondition {
        ScriptCondition {
            what: what.into(),
            is,
            read,
            only_at_start: false,
            ask,
            task: None,
            online_resource: None,
        }
    }
}
