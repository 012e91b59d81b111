//! The JSON types for what a change of `plan/1` does and reads in SQL Server.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The instances and availability groups that the script of a plan reads or changes.
#[derive(Clone, Serialize, JsonSchema)]
pub(crate) struct PlanSqlV1 {
    /// The instances whose connections the script tries before its first change.
    pub(crate) instances: Vec<SqlInstanceV1>,
    /// The availability groups whose replicas the script waits for.
    pub(crate) groups: Vec<SqlGroupV1>,
}

/// An instance of SQL Server that the script connects to.
#[derive(Clone, Serialize, JsonSchema)]
pub(crate) struct SqlInstanceV1 {
    pub(crate) name: String,
    /// Whether it is a failover cluster instance, whose name may have an address in each subnet.
    pub(crate) clustered: bool,
    /// Whether it is expected to answer before the first step. If not, the plan may first have to start it.
    pub(crate) runs_at_start: bool,
    /// What the statements of all steps and of their undo need there. `-RunSql` checks it before any change.
    #[schemars(default)]
    pub(crate) rights: Vec<SqlRightV1>,
}

/// A permission or a role that a statement needs. A member of sysadmin has all of them.
#[derive(Clone, Serialize, JsonSchema)]
pub(crate) struct SqlRightV1 {
    pub(crate) name: String,
    /// Gives 1 if the login has it, and NULL if it is a right in a database that cannot be opened yet.
    pub(crate) query: String,
    /// Whether an undo needs it too.
    pub(crate) for_undo: bool,
}

/// An availability group, with the query that shows the health of its replicas.
#[derive(Clone, Serialize, JsonSchema)]
pub(crate) struct SqlGroupV1 {
    pub(crate) name: String,
    /// The instances that have a replica at any point of the plan.
    pub(crate) servers: Vec<String>,
    /// Gives a row for each replica and database, if it is run on the primary.
    pub(crate) query: String,
    /// Gives a row for each copy that has not joined and whose last automatic seeding has failed. Missing if the plan seeds none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) seeding_query: Option<String>,
}

/// One piece of work on an instance of SQL Server.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct SqlActionV1 {
    /// The instance to connect to, as `replica_server_name` has it.
    pub(crate) server: String,
    /// One T-SQL statement, to be run alone and in master. Missing for work that only a person can do, such
    /// as running Setup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) statement: Option<String>,
    /// What is true once the work has had its effect. Missing if the cluster shows the effect, or if the
    /// statement is harmless to repeat.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) effect: Option<SqlFactV1>,
    /// What must be true before the statement is run. It comes about by itself, soon after the one before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) awaits: Option<SqlFactV1>,
    /// The group whose automatic seeding to `server` the statement allows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) starts_seeding: Option<String>,
    /// The built-in login or the endpoint that the statement calls by its usual name (`is`), with the query for its
    /// name on `server`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) login: Option<SqlFactV1>,
}

/// A value that the script reads from SQL Server.
#[derive(Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
pub(crate) struct SqlFactV1 {
    /// The name of the setting, which is the same in every change of it.
    pub(crate) what: String,
    /// The instances that can answer the query. The first that has a row is believed.
    pub(crate) servers: Vec<String>,
    /// A query with one column.
    pub(crate) query: String,
    /// The distinct values that the query must return, sorted and separated by commas, or `none`.
    pub(crate) is: String,
}

impl SqlActionV1 {
    pub(crate) fn run(server: &str, statement: String) -> SqlActionV1 {
        SqlActionV1 { server: server.to_owned(), statement: Some(statement), ..SqlActionV1::default() }
    }

    /// Returns true if `next` follows on the same connection, with no further wait.
    pub(crate) fn is_run_with(&self, next: &SqlActionV1) -> bool {
        self.server == next.server && self.awaits == next.awaits
    }

    /// Returns work without a statement, whose effect the script can still read.
    pub(crate) fn by_person(server: &str, effect: SqlFactV1) -> SqlActionV1 {
        SqlActionV1 { server: server.to_owned(), effect: Some(effect), ..SqlActionV1::default() }
    }
}

impl SqlFactV1 {
    /// The value of a query that returns no row, or only NULL.
    pub(crate) const NONE: &str = "none";

    pub(crate) fn new(what: String, servers: Vec<String>, query: String, is: &str) -> SqlFactV1 {
        SqlFactV1 { what, servers, query, is: is.to_owned() }
    }
}
