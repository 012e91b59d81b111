//! The rights that each statement needs, by the "Permissions" of its page.

use callboard_validator::tsql::{GroupAction, HadrAction, Statement};

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Privilege {
    Sysadmin,
    AlterGroups,
    AlterDatabases,
    CreateDatabases,
    OwnDatabase,
}

impl Privilege {
    pub(super) fn name(self) -> &'static str {
        match self {
            Privilege::Sysadmin => "the role sysadmin",
            Privilege::AlterGroups => "ALTER ANY AVAILABILITY GROUP",
            Privilege::AlterDatabases => "ALTER ANY DATABASE",
            Privilege::CreateDatabases => "CREATE ANY DATABASE",
            Privilege::OwnDatabase => "the role db_owner",
        }
    }

    /// Returns the right that `HAS_PERMS_BY_NAME` asks about; `None` if no single fault takes it away.
    pub(super) fn of_permission(class: &str, permission: &str) -> Option<Privilege> {
        match (class.to_uppercase().as_str(), permission.to_uppercase().as_str()) {
            (_, "CONTROL SERVER") => Some(Privilege::Sysadmin),
            ("DATABASE", "CONTROL") => Some(Privilege::OwnDatabase),
            ("DATABASE", "ALTER") => Some(Privilege::AlterDatabases),
            (_, name) => [Privilege::AlterGroups, Privilege::AlterDatabases, Privilege::CreateDatabases]
                .into_iter()
                .find(|right| right.name() == name),
        }
    }

    pub(super) fn needed_for(statement: &Statement) -> &'static [Privilege] {
        use Privilege::*;
        match statement {
            Statement::AlterGroup { action: GroupAction::AddListener(_), .. } => &[Sysadmin],
            Statement::AlterGroup { action: GroupAction::GrantCreateAnyDatabase, .. } => {
                &[AlterGroups, AlterDatabases, CreateDatabases]
            }
            Statement::AlterGroup { .. } => &[AlterGroups, AlterDatabases],
            Statement::DropGroup(_) => &[AlterGroups],
            Statement::SetHadr { action: HadrAction::Join(_), .. } => {
                &[AlterGroups, AlterDatabases, OwnDatabase]
            }
            Statement::SetHadr { action: HadrAction::Suspend | HadrAction::Resume, .. } => {
                &[AlterGroups, AlterDatabases]
            }
            Statement::SetHadr { .. } | Statement::SetRecovery { .. } | Statement::DropDatabase { .. } => {
                &[AlterDatabases]
            }
            Statement::CreateDatabase(_) | Statement::Restore { .. } => &[CreateDatabases],
            Statement::Backup { .. } => &[OwnDatabase],
            _ => &[Sysadmin],
        }
    }
}
