//! The permissions that each statement of a plan needs,
//! by Microsoft's pages on ALTER AVAILABILITY GROUP and SET HADR.

use callboard_text::tsql::{quote_identifier, quote_literal};
use callboard_validator::tsql::{self, GroupAction, HadrAction, Origin, Statement};

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SqlRight {
    Sysadmin,
    /// A permission on the server, by its name.
    Server(&'static str),
    /// The role db_owner in a database.
    OwnerOf(String),
}

const ALTER_GROUPS: SqlRight = SqlRight::Server("ALTER ANY AVAILABILITY GROUP");
const ALTER_DATABASES: SqlRight = SqlRight::Server("ALTER ANY DATABASE");
const CREATE_DATABASES: SqlRight = SqlRight::Server("CREATE ANY DATABASE");

impl SqlRight {
    /// Returns what a statement needs. One that is not listed here is left to a member of sysadmin.
    pub(crate) fn needed_for(statement: &str) -> Vec<SqlRight> {
        let items = tsql::read_from(statement, Origin::Batch).unwrap_or_default();
        match items.into_iter().next().and_then(|item| item.statement.ok()) {
            Some(Statement::AlterGroup { action: GroupAction::AddListener(_), .. }) => {
                vec![SqlRight::Sysadmin]
            }
            Some(Statement::AlterGroup { action: GroupAction::GrantCreateAnyDatabase, .. }) => {
                vec![ALTER_GROUPS, ALTER_DATABASES, CREATE_DATABASES]
            }
            Some(Statement::AlterGroup { .. }) => vec![ALTER_GROUPS, ALTER_DATABASES],
            Some(Statement::DropGroup(_)) => vec![ALTER_GROUPS],
            Some(Statement::SetHadr { database, action: HadrAction::Join(_) }) => {
                vec![ALTER_GROUPS, ALTER_DATABASES, SqlRight::OwnerOf(database)]
            }
            Some(Statement::SetHadr { action: HadrAction::Off, .. }) => vec![ALTER_DATABASES],
            Some(Statement::SetHadr { .. }) => vec![ALTER_GROUPS, ALTER_DATABASES],
            _ => vec![SqlRight::Sysadmin],
        }
    }

    pub(crate) fn name(&self) -> String {
        match self {
            SqlRight::Sysadmin => "the role sysadmin".to_owned(),
            SqlRight::Server(permission) => (*permission).to_owned(),
            SqlRight::OwnerOf(database) => format!("the role db_owner in {database}"),
        }
    }

    /// Returns the query, in master, that gives 1 if the login has the right, and NULL if that cannot be known yet.
    pub(crate) fn query(&self) -> String {
        match self {
            SqlRight::Sysadmin => "SELECT IS_SRVROLEMEMBER('sysadmin')".to_owned(),
            SqlRight::Server(permission) => format!("SELECT HAS_PERMS_BY_NAME(NULL, NULL, '{permission}')"),
            // db_owner means CONTROL. The function gives 0 for a copy that is missing or cannot be opened.
            SqlRight::OwnerOf(database) => format!(
                "SELECT CASE WHEN HAS_DBACCESS({}) = 1 THEN HAS_PERMS_BY_NAME({}, 'DATABASE', 'CONTROL') END",
                quote_literal(database),
                quote_literal(&quote_identifier(database))
            ),
        }
    }
}
