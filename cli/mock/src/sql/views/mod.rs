//! The catalog views and dynamic management views, as one instance shows them.
//!
//! Only the primary knows the state of the other replicas. Without quorum an instance knows only itself.

/// Makes a view of some rows: `table!(rows, |row| { column: value, ... })`.
macro_rules! table {
    ($rows:expr, |$row:pat_param| { $($column:ident: $value:expr),* $(,)? }) => {
        callboard_validator::tsql::Table {
            columns: vec![$(stringify!($column).trim_start_matches("r#").to_owned()),*],
            rows: $rows.into_iter().map(|$row| vec![$(callboard_validator::tsql::Value::from($value)),*]).collect(),
        }
    };
}

mod cluster;
mod databases;
mod distributed;
mod groups;
mod needs;
pub(super) mod objects;
mod server;
mod space;

use callboard_sim::model::version::SqlVersion;
use callboard_validator::change::LiveCluster;
use callboard_validator::tsql::{Catalog, ServerError, Table, Value, errors};
use callboard_validator::words::names::folded;

use super::control::{Caught, OBJECT_DENIED, STATE_DENIED, Variables};
use super::instance::Instance;
use super::rights::Right;
use super::settings::{Fault, Settings};
use super::state::{Member, SqlState};
use super::{Answer, refuse};
use crate::objects::guid_from_text;
use crate::requests::CmdletRequest;

/// An instance, as a login sees it.
#[derive(Clone, Copy)]
pub(super) struct Viewer<'a> {
    pub(super) cluster: &'a LiveCluster,
    pub(super) state: &'a SqlState,
    pub(super) instance: &'a Instance,
    pub(super) database: &'a str,
    /// The `Data Source` of the connection.
    pub(super) address: &'a str,
    pub(super) has_rights: bool,
    pub(super) request: CmdletRequest<'a>,
    pub(super) settings: &'a Settings,
    pub(super) variables: &'a Variables,
    pub(super) caught: Option<&'a Caught>,
}

/// The time that a slow instance needs for the states of its databases.
const SLOW_QUERY_SECONDS: u64 = 90;

type View = fn(Viewer<'_>) -> Table;

/// The views of the schema `sys`, each with its first release.
const VIEWS: &[(&str, View, SqlVersion)] = {
    use SqlVersion::{Sql2005, Sql2012, Sql2016};
    &[
        ("availability_groups", groups::groups, Sql2012),
        ("availability_groups_cluster", groups::groups_in_cluster, Sql2012),
        ("availability_replicas", groups::replicas, Sql2012),
        ("availability_read_only_routing_lists", groups::routing_lists, Sql2012),
        ("dm_hadr_availability_group_states", groups::group_states, Sql2012),
        ("dm_hadr_availability_replica_states", groups::replica_states, Sql2012),
        ("dm_hadr_availability_replica_cluster_states", groups::join_states, Sql2012),
        ("availability_databases_cluster", databases::of_groups, Sql2012),
        ("dm_hadr_database_replica_states", databases::states, Sql2012),
        ("dm_hadr_database_replica_cluster_states", databases::states_in_cluster, Sql2012),
        ("dm_hadr_automatic_seeding", databases::seeding, Sql2016),
        ("databases", databases::of_instance, Sql2005),
        ("availability_group_listeners", cluster::listeners, Sql2012),
        ("availability_group_listener_ip_addresses", cluster::listener_addresses, Sql2012),
        ("dm_hadr_availability_replica_cluster_nodes", cluster::replica_nodes, Sql2012),
        ("dm_hadr_instance_node_map", cluster::instance_nodes, Sql2012),
        ("dm_hadr_cluster", cluster::quorum, Sql2012),
        ("dm_hadr_cluster_members", cluster::members, Sql2012),
        ("dm_hadr_cluster_networks", cluster::networks, Sql2012),
        ("dm_os_cluster_nodes", cluster::owner_nodes, Sql2005),
        ("database_mirroring_endpoints", server::endpoints, Sql2005),
        ("tcp_endpoints", server::endpoints, Sql2005),
        ("endpoints", server::endpoints, Sql2005),
        ("server_principals", server::principals, Sql2005),
        ("server_permissions", server::permissions, Sql2005),
        ("server_role_members", server::role_members, Sql2005),
        ("certificates", server::certificates, Sql2005),
        ("dm_tran_active_transactions", databases::transactions, Sql2005),
        ("dm_tran_database_transactions", databases::transactions_by_database, Sql2005),
        ("servers", objects::linked_servers, Sql2005),
        ("credentials", objects::credentials, Sql2005),
        ("dm_exec_sessions", objects::sessions, Sql2005),
        ("dm_exec_connections", objects::connections, Sql2005),
        ("dm_server_services", objects::services, Sql2012),
        ("database_recovery_status", needs::families, Sql2005),
        ("master_key_passwords", needs::master_key_passwords, Sql2005),
        ("dm_clr_appdomains", needs::app_domains, Sql2005),
        ("configurations", needs::configurations, Sql2005),
        ("dm_server_registry", needs::startup_parameters, Sql2012),
        ("master_files", space::files, Sql2005),
        ("dm_os_volume_stats()", space::volumes, Sql2012),
        ("dm_os_performance_counters", space::counters, Sql2005),
        ("dm_os_sys_info", space::start_time, Sql2012),
    ]
};

/// The tables of msdb.
const MSDB_TABLES: [(&str, View); 3] = [
    ("msdb.dbo.sysjobs", objects::jobs),
    ("msdb.dbo.sysjobsteps", objects::job_steps),
    ("msdb.dbo.backupset", objects::backups),
];

const DATABASE_DENIED: i32 = 916;

/// The columns that came later than their views.
const LATER_COLUMNS: [(SqlVersion, &[&str]); 4] = [
    (
        SqlVersion::Sql2016,
        &[
            "basic_features",
            "dtc_support",
            "db_failover",
            "is_distributed",
            "seeding_mode",
            "seeding_mode_desc",
            "secondary_lag_seconds",
        ],
    ),
    (SqlVersion::Sql2014, &["is_primary_replica"]),
    (
        SqlVersion::Sql2017,
        &["cluster_type", "cluster_type_desc", "required_synchronized_secondaries_to_commit"],
    ),
    (SqlVersion::Sql2022, &["is_contained", "contained_availability_group_id"]),
];

/// The columns that the simulation has no value for, by view. They are NULL, so that common queries run.
const EMPTY_COLUMNS: [(&str, &str); 6] = [
    ("sys.availability_replicas", "replica_metadata_id owner_sid create_date modify_date"),
    ("sys.dm_hadr_availability_replica_states", "last_connect_error_number last_connect_error_timestamp"),
    (
        "sys.dm_hadr_database_replica_states",
        "recovery_lsn truncation_lsn last_sent_lsn last_sent_time last_received_lsn last_received_time \
         last_hardened_lsn last_hardened_time last_redone_lsn last_redone_time log_send_rate \
         filestream_send_rate end_of_log_lsn last_commit_lsn low_water_mark_for_ghosts",
    ),
    ("sys.dm_hadr_database_replica_cluster_states", "recovery_lsn truncation_lsn"),
    ("sys.dm_hadr_automatic_seeding", "completion_time operation_id failure_state error_code"),
    ("sys.databases", "source_database_id create_date log_reuse_wait"),
];

impl Catalog for Viewer<'_> {
    fn view(&self, name: &str) -> Answer<Table> {
        if let Some(table) = self.view_outside_master(name) {
            return table;
        }
        let Some((_, view, since)) = VIEWS.iter().find(|row| name.strip_prefix("sys.") == Some(row.0)) else {
            return Err(ServerError::not_simulated(&format!("the table or view {name}")));
        };
        let release = self.instance.release(self.cluster);
        if release < *since {
            return refuse(
                errors::INVALID_OBJECT,
                format!("SQL Server {release} has no {name}, which came with {since}"),
            );
        }
        if !self.has(Right::ViewServerState) && name.starts_with("sys.dm_") && name != "sys.dm_exec_sessions"
        {
            return refuse(STATE_DENIED, format!("{name} needs the permission VIEW SERVER STATE"));
        }
        let timeout = self.request.0["timeout"].as_u64().unwrap_or_default();
        if name.starts_with("sys.dm_hadr_database_replica")
            && self.settings.has(&self.instance.name, Fault::Slow)
            && (1..=SLOW_QUERY_SECONDS).contains(&timeout)
        {
            return refuse(
                errors::TIMEOUT,
                format!("the query did not end within its timeout of {timeout} s"),
            );
        }
        let mut table = view(*self);
        distributed::add_rows(*self, name, &mut table);
        for (_, columns) in EMPTY_COLUMNS.iter().filter(|(of, _)| *of == name) {
            table.columns.extend(columns.split(' ').map(str::to_owned));
            table.rows.iter_mut().for_each(|row| row.resize(table.columns.len(), Value::Null));
        }
        table.rows.truncate(self.visible_rows(name));
        for column in LATER_COLUMNS.iter().filter(|(since, _)| release < *since).flat_map(|(_, names)| *names)
        {
            if let Some(at) = table.columns.iter().position(|known| known == column) {
                table.columns.remove(at);
                table.rows.iter_mut().for_each(|row| drop(row.remove(at)));
            }
        }
        Ok(table)
    }

    fn call(&self, name: &str, arguments: &[Value]) -> Answer<Value> {
        self.function(name, arguments)
    }
}

impl<'a> Viewer<'a> {
    fn view_outside_master(self, name: &str) -> Option<Answer<Table>> {
        if let Some((_, view)) = MSDB_TABLES.iter().find(|(known, _)| *known == name) {
            if !self.has(Right::ReadMsdb) {
                return Some(refuse(OBJECT_DENIED, format!("{name} needs the permission SELECT")));
            }
            return Some(Ok(view(self)));
        }
        let database = name.strip_suffix(".sys.database_principals")?;
        if self.can_open(database) != Some(true) {
            return Some(refuse(DATABASE_DENIED, format!("the login cannot open the database {database}")));
        }
        let listed = self.databases().into_iter().find(|one| folded(&one.name) == folded(database))?;
        let mut users = objects::users(listed.replica);
        if !self.has(Right::ViewAnyDefinition) {
            users.rows.truncate(1);
        }
        Some(Ok(users))
    }

    /// Returns how many of the first rows of a view the login sees.
    fn visible_rows(self, view: &str) -> usize {
        let (right, without_it) = match view {
            // These are master and tempdb.
            "sys.databases" => (Right::ViewAnyDatabase, 2),
            "sys.dm_exec_sessions" => (Right::ViewServerState, 1),
            "sys.servers" => (Right::AlterAnyLinkedServer, 0),
            _ if view.starts_with("sys.dm_") => (Right::ViewServerState, 0),
            _ => (Right::ViewAnyDefinition, 0),
        };
        if self.has(right) { usize::MAX } else { without_it }
    }

    pub(super) fn has_quorum(self) -> bool {
        self.instance.has_quorum(self.cluster)
    }

    /// Returns the date of the cluster's clock, in milliseconds since 1970.
    pub(super) fn now(self) -> i64 {
        let began = self.request.0["began"].as_i64().unwrap_or_default().clamp(0, 1 << 46);
        began.saturating_add_unsigned(self.cluster.simulation().world().now.0)
    }

    /// Returns this instance's replica of each group that it has joined.
    pub(super) fn locals(self) -> impl Iterator<Item = Member<'a>> {
        self.state
            .members(self.cluster)
            .filter(move |member| !member.state.awaits_join && member.is_on(self.instance))
    }

    /// Returns those of [`Self::locals`] about which the cluster can be asked.
    fn locals_with_quorum(self) -> impl Iterator<Item = Member<'a>> {
        let has_quorum = self.has_quorum();
        self.locals().filter(move |_| has_quorum)
    }

    /// Returns all replicas of the groups on this instance, as the cluster has them.
    fn replicas_in_cluster(self) -> impl Iterator<Item = Member<'a>> {
        self.locals_with_quorum().flat_map(move |local| self.state.members_of(self.cluster, local.group()))
    }

    /// Returns the replicas of every group in the cluster, also of those that this instance has no part in.
    fn replicas_of_all_groups(self) -> impl Iterator<Item = Member<'a>> {
        let has_quorum = self.has_quorum();
        self.state.members(self.cluster).filter(move |_| has_quorum)
    }

    /// Returns the replicas whose state this instance knows, each with whether it is local.
    fn replicas_in_sight(self) -> impl Iterator<Item = (Member<'a>, bool)> {
        self.locals().flat_map(move |local| {
            let sees_all = local.is_primary() && local.view.has_active_primary();
            let all =
                self.state.members_of(self.cluster, local.group()).map(move |one| (one, one.id == local.id));
            all.filter(move |(_, is_local)| sees_all || *is_local)
        })
    }
}

fn id(parts: &[&str]) -> Value {
    Value::Id(guid_from_text(&folded(&parts.join("\n"))))
}

/// Returns the number of a word: its position in a list.
fn code<'a>(word: impl Into<Option<&'a str>>, words: &[&str]) -> Value {
    word.into().and_then(|word| words.iter().position(|known| known.eq_ignore_ascii_case(word))).into()
}

impl Member<'_> {
    fn group_id(self) -> Value {
        id(&["group", self.group()])
    }

    fn replica_id(self) -> Value {
        id(&["replica", self.group(), self.server()])
    }

    fn database_id(self, database: &str) -> Value {
        id(&["database", self.group(), database])
    }
}
