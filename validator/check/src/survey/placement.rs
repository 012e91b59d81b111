//! Queries about the role that a resource is in, and whether SSIS shares a role with SQL Server.

use super::Survey;
use crate::document::keys::Key;
use crate::source::{Located, Place};

/// Whether SSIS is in the same role as SQL Server (`seed:011`, `seed:012`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Placement {
    /// SSIS is in the role of SQL Server.
    SameGroup,
    /// SSIS is in a role without SQL Server.
    DifferentGroup,
}

impl Placement {
    /// Each SSIS placement with its keyword in estate files.
    pub(crate) const NAMED: [(&'static str, Placement); 2] =
        [("same-group", Placement::SameGroup), ("different-group", Placement::DifferentGroup)];

    /// Parses the keyword `same-group` or `different-group`.
    pub(crate) fn named(word: &str) -> Option<Placement> {
        Placement::NAMED.iter().find(|(known, _)| *known == word.trim()).map(|(_, placement)| *placement)
    }

    /// Returns the keyword for this SSIS placement in estate files.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Placement::SameGroup => "same-group",
            Placement::DifferentGroup => "different-group",
        }
    }
}

impl Survey {
    /// Whether two resources are in the same role.
    pub(crate) fn shares_group(&self, a: usize, b: usize) -> bool {
        self.resources[a].group.is_some() && self.resources[a].group == self.resources[b].group
    }

    /// Returns a phrase that says why failures of a resource make its role fail over. `None` if they do not.
    pub(crate) fn why_failure_causes_failover(&self, resource: usize) -> Option<&'static str> {
        match self.restart_action(resource) {
            None => Some("by default"),
            Some(action) => (action.value == 2).then_some("with RestartAction 2"),
        }
    }

    /// Returns the stated RestartAction of a resource as a number.
    pub(crate) fn restart_action(&self, resource: usize) -> Option<Located<u32>> {
        let stated = self.document.resource[resource].value.restart_action.located()?;
        let text = stated.value.to_string();
        let code = text.parse().ok().or_else(|| Key::RestartAction.row().value_type.enum_code(&text))?;
        Some(Located::new(code, stated.place))
    }

    /// Returns the name of a resource's role, or "no role".
    pub fn group_name(&self, resource: usize) -> &str {
        self.resources[resource].group.map_or("no role", |group| &self.groups[group].name.value)
    }

    /// Returns the source location of a resource's `group` key, or else of its name.
    pub(crate) fn place_of_group(&self, resource: usize) -> Place {
        let written = self.document.resource[resource].value.group.place();
        written.unwrap_or(self.resources[resource].name.place)
    }
}
