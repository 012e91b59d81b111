//! The statements that callboard reads, as types. Names are without their quotes.

use callboard_check::words::group_options::OptionName;
use callboard_sim::model::availability_group::{AvailabilityMode, FailoverMode};
use callboard_sim::model::time::Millis;

use super::query::Query;

/// A statement of T-SQL.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
#[allow(missing_docs, reason = "the fields are names")]
pub enum Statement {
    /// `CREATE AVAILABILITY GROUP`.
    CreateGroup(GroupDefinition),
    /// `ALTER AVAILABILITY GROUP`.
    AlterGroup { group: String, action: GroupAction },
    /// `DROP AVAILABILITY GROUP`.
    DropGroup(String),
    /// `ALTER DATABASE ... SET HADR`.
    SetHadr { database: String, action: HadrAction },
    /// `ALTER DATABASE ... SET RECOVERY`.
    SetRecovery { database: String, is_full: bool },
    /// `CREATE DATABASE`, also of a snapshot.
    CreateDatabase(String),
    /// `DROP DATABASE`.
    DropDatabase { database: String, if_exists: bool },
    /// `BACKUP DATABASE` or `BACKUP LOG`.
    Backup { database: String, is_log: bool },
    /// `RESTORE DATABASE` or `RESTORE LOG`. It recovers the database unless it says `NORECOVERY`.
    Restore { database: String, is_log: bool, recovers: bool },
    /// `CREATE ENDPOINT ... FOR DATABASE_MIRRORING`.
    CreateEndpoint { name: String, port: Option<u16>, is_started: bool },
    /// `ALTER ENDPOINT ... STATE`.
    AlterEndpoint { name: String, is_started: bool },
    /// `CREATE LOGIN ... FROM WINDOWS`.
    CreateLogin(String),
    /// `GRANT` or `REVOKE`, on the server or on an endpoint. Permissions are in capitals.
    Permit { permissions: Vec<String>, endpoint: Option<String>, login: String, is_granted: bool },
    /// `USE`.
    Use(String),
    /// `SET NOCOUNT ON` and other options of a session that change no result.
    SetSessionOption,
    /// `WAITFOR DELAY`.
    Wait(Millis),
    /// `SELECT`.
    Select(Box<Query>),
    /// Any other statement, by its first words in capitals, such as `ALTER EVENT` or `IF`.
    Other(String),
    /// A statement that steers a batch. In a saved script it counts as [`Statement::Other`].
    Control(Control),
    /// `ALTER LOGIN ... ENABLE` or `DISABLE`.
    AlterLogin { login: String, is_enabled: bool },
    /// `IF` with one statement, which runs if the query has a row. In a saved script it counts as [`Statement::Other`].
    If(Box<Query>, Box<Statement>),
}

/// A statement that steers a batch. Variables are named in capitals, with their `@`.
#[derive(Debug, Clone, PartialEq)]
pub enum Control {
    /// `BEGIN TRY`.
    BeginTry,
    /// `END TRY`.
    EndTry,
    /// `BEGIN CATCH`.
    BeginCatch,
    /// `END CATCH`.
    EndCatch,
    /// `DECLARE @name type = value`.
    Declare(String, Box<Query>),
    /// `SELECT @name += value FROM ...`, which appends the text of each row.
    Append(String, Box<Query>),
    /// `EXEC sp_executesql text`.
    Execute(Box<Query>),
    /// `DECLARE @name type = (SELECT value FROM ... FOR XML PATH(''))`, which joins the text of all rows.
    DeclareJoined(String, Box<Query>),
}

impl Control {
    /// The name in a [`Control::Declare`] that stands for `[IF condition] THROW`.
    /// Its query has a row if the condition holds: the number and the text, or nothing to throw again.
    pub const THROW: &str = "THROW";
}

/// The content of `CREATE AVAILABILITY GROUP`.
#[derive(Debug, Clone, PartialEq)]
pub struct GroupDefinition {
    /// The name of the group.
    pub name: String,
    /// The options after `WITH`.
    pub options: Vec<Setting>,
    /// The databases after `FOR DATABASE`.
    pub databases: Vec<String>,
    /// The replicas; of a distributed group, its two availability groups.
    pub replicas: Vec<ReplicaDefinition>,
    /// The listener, if the same statement creates it.
    pub listener: Option<ListenerDefinition>,
}

/// A replica with its options.
#[derive(Debug, Clone, PartialEq)]
pub struct ReplicaDefinition {
    /// `HOST` or `HOST\INSTANCE`.
    pub server: String,
    /// The options after `WITH`. Those in `PRIMARY_ROLE (...)` and `SECONDARY_ROLE (...)` are listed too.
    pub options: Vec<Setting>,
}

impl ReplicaDefinition {
    /// Returns `AVAILABILITY_MODE`; `None` if it is absent or `CONFIGURATION_ONLY`.
    pub fn availability_mode(&self) -> Option<AvailabilityMode> {
        Setting::value_of(OptionName::AvailabilityMode, &self.options)?.one_of(AvailabilityMode::NAMED)
    }

    /// Returns `FAILOVER_MODE`; `None` if it is absent or `EXTERNAL`.
    pub fn failover_mode(&self) -> Option<FailoverMode> {
        Setting::value_of(OptionName::FailoverMode, &self.options)?.one_of(FailoverMode::NAMED)
    }
}

/// A listener with its addresses.
#[derive(Debug, Clone, PartialEq)]
pub struct ListenerDefinition {
    /// The DNS name.
    pub name: String,
    /// The static addresses. Empty for `WITH DHCP`.
    pub addresses: Vec<ListenerAddress>,
    /// `PORT`, if it is given.
    pub port: Option<u16>,
}

/// An address of a listener, as it is written.
#[derive(Debug, Clone, PartialEq)]
pub struct ListenerAddress {
    /// The IPv4 or IPv6 address.
    pub address: String,
    /// The subnet mask of an IPv4 address.
    pub mask: Option<String>,
}

/// The action of `ALTER AVAILABILITY GROUP`. Each is named as in T-SQL.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
#[allow(missing_docs, reason = "the names are those of T-SQL")]
pub enum GroupAction {
    Set(Vec<Setting>),
    AddDatabase(Vec<String>),
    RemoveDatabase(Vec<String>),
    AddReplica(Vec<ReplicaDefinition>),
    ModifyReplica(ReplicaDefinition),
    RemoveReplica(Vec<String>),
    Join,
    GrantCreateAnyDatabase,
    DenyCreateAnyDatabase,
    Failover,
    ForceFailover,
    Offline,
    AddListener(ListenerDefinition),
    AddListenerAddress { listener: String, address: ListenerAddress },
    RemoveListenerAddress { listener: String, address: ListenerAddress },
    SetListenerPort { listener: String, port: u16 },
    RestartListener(String),
    RemoveListener(String),
}

/// The action of `ALTER DATABASE ... SET HADR`.
#[derive(Debug, Clone, PartialEq)]
pub enum HadrAction {
    /// `AVAILABILITY GROUP = name`.
    Join(String),
    /// `OFF`.
    Off,
    /// `SUSPEND`.
    Suspend,
    /// `RESUME`.
    Resume,
}

/// An option of a group or a replica, with a value that the option takes.
#[derive(Debug, Clone, PartialEq)]
pub struct Setting {
    /// The option.
    pub name: OptionName,
    /// Its value.
    pub value: OptionValue,
}

/// The value of an option.
#[derive(Debug, Clone, PartialEq)]
pub enum OptionValue {
    /// A keyword in capitals. An option that has no value, such as `BASIC`, is `ON`.
    Word(&'static str),
    /// A number, in the unit of T-SQL.
    Number(i64),
    /// An address.
    Text(String),
    /// A routing list. The replicas of an inner list share the load. Empty for `NONE`.
    Routes(Vec<Vec<String>>),
}

impl OptionValue {
    /// Returns the item of `named` that has this keyword.
    pub(crate) fn one_of<T: Copy>(&self, named: &[(&'static str, T)]) -> Option<T> {
        named.iter().find(|(word, _)| *self == OptionValue::Word(word)).map(|(_, item)| *item)
    }
}

impl Setting {
    /// Returns the value of an option in a list of settings.
    pub fn value_of(option: OptionName, settings: &[Setting]) -> Option<&OptionValue> {
        settings.iter().find(|setting| setting.name == option).map(|setting| &setting.value)
    }
}
