//! The queries with which the change script sees whether a statement about a group has had its effect.

use callboard_sim::model::availability_group::SystemPermission;
use callboard_text::tsql::{self, LOCAL_SYSTEM_LOGIN, LOCAL_SYSTEM_SID, quote_literal};
use callboard_validator::change::{
    Key, LiveCluster, NO_ROUTING, RoutingList, SUSPENDED_BY_USER, SqlOption, Value,
};
use serde_json::Value as Json;

use super::SettingTransition;
use super::sql::replica_servers;
use crate::file::SqlFactV1;

/// The name that Management Studio gives an endpoint.
pub(super) const USUAL_ENDPOINT: &str = "Hadr_endpoint";

/// The facts about one group, around one change.
pub(super) struct Reads<'a> {
    group: &'a str,
    after: &'a LiveCluster,
    /// The instances that have a replica both before and after the change, the primary first.
    servers: Vec<String>,
}

fn name_if(is_there: bool, name: &str) -> &str {
    if is_there { name } else { SqlFactV1::NONE }
}

/// Returns the value of an option as its column has it.
fn column_value(option: SqlOption, stated: &Json) -> String {
    let value = option.value(stated).unwrap_or_default();
    match option.key {
        Key::DtcSupport => u8::from(!option.is_same(stated, &Json::Null)).to_string(),
        Key::RoutingUrl if value == NO_ROUTING => SqlFactV1::NONE.to_owned(),
        _ => value,
    }
}

/// Returns that an instance can take a replica: Always On is enabled, and its endpoint is started.
pub(super) fn instance_is_prepared(server: &str) -> SqlFactV1 {
    let query =
        "SELECT state_desc FROM sys.database_mirroring_endpoints WHERE SERVERPROPERTY('IsHadrEnabled') = 1";
    SqlFactV1::new(
        format!("Always On endpoint of {server}"),
        vec![server.to_owned()],
        query.to_owned(),
        "STARTED",
    )
}

/// Returns that an instance has a copy of a database that can join a group, or has joined one.
pub(super) fn has_copy(server: &str, database: &str) -> SqlFactV1 {
    let query = format!(
        "SELECT name FROM sys.databases WHERE name = {} AND (state_desc = N'RESTORING' OR replica_id IS NOT NULL)",
        quote_literal(database)
    );
    SqlFactV1::new(format!("Copy of {database} on {server}"), vec![server.to_owned()], query, database)
}

/// Returns that an instance has no copy of a database outside a group.
pub(super) fn has_no_loose_copy(server: &str, database: &str) -> SqlFactV1 {
    let query = format!(
        "SELECT name FROM sys.databases WHERE name = {} AND replica_id IS NULL",
        quote_literal(database)
    );
    SqlFactV1::new(
        format!("Old copy of {database} on {server}"),
        vec![server.to_owned()],
        query,
        SqlFactV1::NONE,
    )
}

/// Returns the name of the cluster's login, which is in the language of Windows.
pub(super) fn system_login(server: &str) -> SqlFactV1 {
    let query = format!("SELECT name FROM sys.server_principals WHERE sid = {LOCAL_SYSTEM_SID}");
    SqlFactV1::new(format!("Login of SYSTEM on {server}"), vec![server.to_owned()], query, LOCAL_SYSTEM_LOGIN)
}

/// Returns the name that Windows has for SYSTEM, which needs no login.
pub(super) fn system_account(server: &str) -> SqlFactV1 {
    let query = format!("SELECT SUSER_SNAME({LOCAL_SYSTEM_SID}) AS name");
    SqlFactV1::new(format!("Name of SYSTEM on {server}"), vec![server.to_owned()], query, LOCAL_SYSTEM_LOGIN)
}

pub(super) fn system_login_is_enabled(server: &str, is_enabled: bool) -> SqlFactV1 {
    let query = format!(
        "SELECT type_desc FROM sys.server_principals WHERE sid = {LOCAL_SYSTEM_SID} AND is_disabled = 0"
    );
    SqlFactV1::new(
        format!("Enabled login of SYSTEM on {server}"),
        vec![server.to_owned()],
        query,
        name_if(is_enabled, "WINDOWS_LOGIN"),
    )
}

/// Returns whether `NT AUTHORITY\SYSTEM` has a permission on an instance.
pub(super) fn system_permission(server: &str, permission: SystemPermission, is_granted: bool) -> SqlFactV1 {
    let name = permission.name();
    let query = format!(
        "SELECT N'GRANT' FROM sys.server_permissions p JOIN sys.server_principals l ON l.principal_id = \
         p.grantee_principal_id WHERE l.sid = {LOCAL_SYSTEM_SID} AND p.permission_name = N'{name}' AND p.state <> 'D'"
    );
    let what = format!("{name} for NT AUTHORITY\\SYSTEM on {server}");
    SqlFactV1::new(what, vec![server.to_owned()], query, name_if(is_granted, "GRANT"))
}

fn instance_fact(what: &str, server: &str, query: &str, is: &str) -> SqlFactV1 {
    SqlFactV1::new(format!("{what} on {server}"), vec![server.to_owned()], query.to_owned(), is)
}

pub(super) fn login_exists(server: &str, login: &str) -> SqlFactV1 {
    let query = format!("SELECT name FROM sys.server_principals WHERE name = {}", quote_literal(login));
    instance_fact(&format!("Login of the service account {login}"), server, &query, login)
}

pub(super) fn login_is_disabled(server: &str, login: &str, is_disabled: bool) -> SqlFactV1 {
    let query =
        format!("SELECT is_disabled FROM sys.server_principals WHERE name = {}", quote_literal(login));
    instance_fact(
        &format!("is_disabled of the login {login}"),
        server,
        &query,
        if is_disabled { "1" } else { "0" },
    )
}

pub(super) fn endpoint_name(server: &str) -> SqlFactV1 {
    instance_fact(
        "Name of the endpoint",
        server,
        "SELECT name FROM sys.database_mirroring_endpoints",
        USUAL_ENDPOINT,
    )
}

pub(super) fn endpoint_is_started(server: &str, is_started: bool) -> SqlFactV1 {
    let query = "SELECT REPLACE(state_desc, N'DISABLED', N'STOPPED') FROM sys.database_mirroring_endpoints";
    instance_fact("State of the endpoint", server, query, if is_started { "STARTED" } else { "STOPPED" })
}

pub(super) fn may_connect(server: &str, login: &str, is_granted: bool) -> SqlFactV1 {
    let query = format!(
        "SELECT N'GRANT' FROM sys.server_permissions p JOIN sys.server_principals l ON l.principal_id = \
         p.grantee_principal_id JOIN sys.database_mirroring_endpoints e ON e.endpoint_id = p.major_id WHERE \
         p.class = 105 AND p.permission_name = N'CONNECT' AND p.state <> 'D' AND l.name = {}",
        quote_literal(login)
    );
    instance_fact(&format!("CONNECT for {login}"), server, &query, name_if(is_granted, "GRANT"))
}

/// Reads the reason, so that the script never resumes a database that SQL Server has suspended since.
pub(super) fn suspension_by_user(server: &str, database: &str, is_suspended: bool) -> SqlFactV1 {
    let query = format!(
        "SELECT d.suspend_reason_desc FROM sys.availability_databases_cluster a JOIN \
         sys.dm_hadr_database_replica_states d ON d.group_database_id = a.group_database_id WHERE d.is_local = 1 \
         AND d.is_suspended = 1 AND a.database_name = {}",
        quote_literal(database)
    );
    instance_fact(
        &format!("Suspension of {database}"),
        server,
        &query,
        name_if(is_suspended, SUSPENDED_BY_USER),
    )
}

impl<'a> Reads<'a> {
    pub(super) fn new(group: &'a str, transition: &SettingTransition<'a>) -> Reads<'a> {
        let [old, new] =
            [transition.cluster_before, transition.cluster_after].map(|one| replica_servers(one, group));
        let servers = match (old.is_empty(), new.is_empty()) {
            // Only the primary knows of a group that is being created.
            (true, _) => new.into_iter().take(1).collect(),
            (_, true) => old.into_iter().take(1).collect(),
            _ => old.into_iter().filter(|one| new.contains(one)).collect(),
        };
        Reads { group, after: transition.cluster_after, servers }
    }

    /// Returns a fact of the group, whose row is `g`. `joins` adds views, and `filter` conditions.
    fn fact(&self, what: String, column: &str, joins: &str, filter: &str, is: &str) -> SqlFactV1 {
        let name = quote_literal(self.group);
        let query =
            format!("SELECT {column} FROM sys.availability_groups g{joins} WHERE g.name = {name}{filter}");
        SqlFactV1::new(what, self.servers.clone(), query, is)
    }

    /// Like [`Self::fact`] for a replica, whose row is `r`.
    fn replica_fact(
        &self,
        replica: &str,
        what: String,
        column: &str,
        [joins, filter]: [&str; 2],
        is: &str,
    ) -> SqlFactV1 {
        let joins = format!(" JOIN sys.availability_replicas r ON r.group_id = g.group_id{joins}");
        let filter = format!(" AND r.replica_server_name = {}{filter}", quote_literal(replica));
        self.fact(what, column, &joins, &filter, is)
    }

    pub(super) fn group_exists(&self, exists: bool) -> SqlFactV1 {
        self.fact(format!("Availability group {}", self.group), "g.name", "", "", name_if(exists, self.group))
    }

    pub(super) fn option(&self, option: SqlOption, value: &Json) -> SqlFactV1 {
        let (what, column) =
            (format!("{} of {}", option.name.keyword(), self.group), format!("g.{}", option.column));
        self.fact(what, &column, "", "", &column_value(option, value))
    }

    pub(super) fn has_database(&self, database: &str, is_there: bool) -> SqlFactV1 {
        self.fact(
            format!("Database {database} in {}", self.group),
            "a.database_name",
            " JOIN sys.availability_databases_cluster a ON a.group_id = g.group_id",
            &format!(" AND a.database_name = {}", quote_literal(database)),
            name_if(is_there, database),
        )
    }

    /// Returns the name and the addresses of the listener, as they are after the change.
    pub(super) fn listener(&self) -> SqlFactV1 {
        let listeners = self.after.listeners(self.group);
        let rows = listeners.iter().flat_map(|one| {
            one.spec.addresses.iter().map(|address| format!("{} at {}", one.spec.name, address.address))
        });
        self.fact(
            format!("Listener of {}", self.group),
            "l.dns_name + N' at ' + i.ip_address",
            " JOIN sys.availability_group_listeners l ON l.group_id = g.group_id JOIN \
             sys.availability_group_listener_ip_addresses i ON i.listener_id = l.listener_id",
            "",
            &Value::Set(rows.collect()).to_string(),
        )
    }

    pub(super) fn port(&self, listener: &str, port: u16) -> SqlFactV1 {
        self.fact(
            format!("Port of the listener {listener}"),
            "l.port",
            " JOIN sys.availability_group_listeners l ON l.group_id = g.group_id",
            &format!(" AND l.dns_name = {}", quote_literal(listener)),
            &port.to_string(),
        )
    }

    pub(super) fn has_replica(&self, replica: &str, is_there: bool) -> SqlFactV1 {
        let what = format!("Replica {replica} of {}", self.group);
        self.replica_fact(replica, what, "r.replica_server_name", ["", ""], name_if(is_there, replica))
    }

    pub(super) fn replica_option(&self, replica: &str, option: SqlOption, value: &Json) -> SqlFactV1 {
        let what = format!("{} of the replica {replica} of {}", option.name.keyword(), self.group);
        if option.key == Key::RoutingList {
            return self.routing_list(replica, what, &RoutingList::read(value));
        }
        let query = tsql::replica_column_query(self.group, replica, option.column);
        SqlFactV1::new(what, self.servers.clone(), query, &column_value(option, value))
    }

    fn routing_list(&self, replica: &str, what: String, list: &RoutingList) -> SqlFactV1 {
        let rows = (1..)
            .zip(&list.0)
            .flat_map(|(priority, names)| names.iter().map(move |name| format!("{priority} {name}")));
        self.replica_fact(
            replica,
            what,
            "CONVERT(nvarchar(10), l.routing_priority) + N' ' + t.replica_server_name",
            [
                " JOIN sys.availability_read_only_routing_lists l ON l.replica_id = r.replica_id JOIN \
                 sys.availability_replicas t ON t.replica_id = l.read_only_replica_id",
                "",
            ],
            &Value::Set(rows.collect()).to_string(),
        )
    }

    pub(super) fn has_joined(&self, replica: &str) -> SqlFactV1 {
        let states = " JOIN sys.dm_hadr_availability_replica_cluster_states s ON s.replica_id = r.replica_id";
        let what = format!("Joining of {replica} to {}", self.group);
        self.replica_fact(replica, what, "N'joined'", [states, " AND s.join_state > 0"], "joined")
    }

    /// Returns that a secondary has a session with the primary, as it sees that itself.
    pub(super) fn is_connected(&self, replica: &str) -> SqlFactV1 {
        let states = " JOIN sys.dm_hadr_availability_replica_states s ON s.replica_id = r.replica_id";
        let what = format!("Connection of {replica} to the primary of {}", self.group);
        let fact = self.replica_fact(replica, what, "s.connected_state_desc", [states, ""], "CONNECTED");
        SqlFactV1 { servers: vec![replica.to_owned()], ..fact }
    }

    /// Returns that a replica has joined one database, or else all of them.
    pub(super) fn databases_have_joined(&self, replica: &str, database: Option<&str>) -> SqlFactV1 {
        let states = " JOIN sys.dm_hadr_database_replica_cluster_states c ON c.replica_id = r.replica_id";
        let filter = database.map(|name| format!(" AND c.database_name = {}", quote_literal(name)));
        let which = database.map_or_else(|| format!("the databases of {}", self.group), str::to_owned);
        let what = format!("is_database_joined of {which} on {replica}");
        self.replica_fact(replica, what, "c.is_database_joined", [states, &filter.unwrap_or_default()], "1")
    }

    /// Returns whether data movement to a replica is suspended for one database, or else for any.
    pub(super) fn suspension(&self, replica: &str, database: Option<&str>, is_suspended: bool) -> SqlFactV1 {
        let which = database.map(|name| format!(" AND a.database_name = {}", quote_literal(name)));
        let fact = self.fact(
            format!("Suspension of {} on {replica}", database.unwrap_or(self.group)),
            "N'suspended'",
            " JOIN sys.availability_databases_cluster a ON a.group_id = g.group_id JOIN \
             sys.dm_hadr_database_replica_states d ON d.group_database_id = a.group_database_id",
            &format!(" AND d.is_local = 1 AND d.is_suspended = 1{}", which.unwrap_or_default()),
            name_if(is_suspended, "suspended"),
        );
        SqlFactV1 { servers: vec![replica.to_owned()], ..fact }
    }

    /// Returns the databases of the group after the change; `None` if the estate does not list them.
    pub(super) fn databases(&self) -> Option<Vec<String>> {
        let described = self.after.description();
        described
            .has_explicit_value(self.group, Key::Databases)
            .then(|| described.text_values(self.group, Key::Databases))
    }
}
