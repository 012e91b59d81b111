//! The keys of `[[replica]]`, `[[server-object]]` and `[[direct-client]]` in an estate file. The doc comments
//! become the descriptions in the JSON Schema.

use callboard_sim::model::replica_health::UnusableState;
use schemars::JsonSchema;
use serde::Deserialize;

use super::values::{Flag, Quantity, Side};
use crate::source::Located;
use crate::syntax::field::Field;

/// A replica of an availability group. List replicas in the order in which they were added. The one on the
/// owner node of the role is the primary.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ReplicaDocument {
    /// The name of the cluster resource of the replica's availability group. Required.
    pub availability_group: Field<String>,
    /// The SQL Server instance of the replica: `NODE`, `NODE\INSTANCE`, or the virtual name of a failover
    /// cluster instance. Required.
    pub replica_server_name: Field<String>,
    /// AVAILABILITY_MODE, whether a commit waits for this replica: "SYNCHRONOUS_COMMIT" or
    /// "ASYNCHRONOUS_COMMIT". Required.
    pub availability_mode: Field<String>,
    /// FAILOVER_MODE: "AUTOMATIC" or "MANUAL". Automatic failover needs synchronous commit and a stand-alone
    /// instance. Required.
    pub failover_mode: Field<String>,
    /// SESSION_TIMEOUT in s, from 5: if the replica is silent for this long, the primary goes on without it.
    /// Default 10.
    pub session_timeout: Field<Quantity>,
    /// The initial state of the replica: "SYNCHRONIZED", "SYNCHRONIZING" (a synchronous replica then stays
    /// behind) or "NOT SYNCHRONIZING" (suspended until it is resumed). Default "SYNCHRONIZED"; if
    /// asynchronous, "SYNCHRONIZING".
    pub synchronization_state: Field<String>,
    /// The databases of the group that this replica has not joined. With any, it is "NOT SYNCHRONIZING".
    /// Default: none.
    pub missing_databases: Vec<Located<String>>,
    /// How long the replica needs to catch up after its instance has started or data movement was resumed, in
    /// s. Default 0 (assumed).
    pub catch_up_time: Field<Quantity>,
    /// The measured lag of the replica behind the primary, in s. Default: unknown.
    pub estimated_data_loss: Field<Quantity>,
    /// The service account of the replica's instance. Default: the one that its service or its failover
    /// cluster instance states. If both are stated, they must agree.
    pub account: Field<String>,
    /// The permissions of `NT AUTHORITY\SYSTEM` on the instance: any of "ALTER ANY AVAILABILITY GROUP",
    /// "CONNECT SQL" and "VIEW SERVER STATE". The cluster needs all three. Default: all three (assumed).
    pub granted_to_system: Field<Vec<Located<String>>>,
    /// The release of the replica's stand-alone instance, such as "2022". A secondary that is older than the
    /// primary receives nothing. Default: that of its node. If a group has builds of different major
    /// versions, they decide.
    pub sql_server: Field<String>,
    /// ENDPOINT_URL, such as `TCP://n1.example.com:5022`. Only `plan` uses it. Default: unknown; a plan then
    /// assumes the name of the host and port 5022.
    pub endpoint_url: Field<String>,
    /// SEEDING_MODE, how the replica gets a copy of a database: "AUTOMATIC", or "MANUAL" by backup and
    /// restore. Default "MANUAL", but a plan seeds automatically unless this is stated.
    pub seeding_mode: Field<String>,
    /// BACKUP_PRIORITY, 0 to 100: the highest is preferred for backups, and 0 never. Default 50.
    pub backup_priority: Field<u32>,
    /// ALLOW_CONNECTIONS as a secondary, whether clients can read there: "NO", "READ_ONLY" or "ALL". Default
    /// "NO".
    pub allow_connections: Field<String>,
    /// The keys of this table whose values were not read from the real cluster: only "synchronization-state".
    /// A result that depends on it says so.
    pub unknown: Vec<Located<String>>,
    /// The kinds of server object that were read on this instance: any of "login", "job", "linked-server",
    /// "credential" and "database". Default: none.
    pub compared: Vec<Located<String>>,
    /// ALLOW_CONNECTIONS as the primary: "ALL", or "READ_WRITE", which refuses read-only clients. Default
    /// "ALL".
    pub primary_allow_connections: Field<String>,
    /// READ_ONLY_ROUTING_URL, such as `TCP://n2.example.com:1433`; empty if it has none. Default: not read.
    pub read_only_routing_url: Field<String>,
    /// READ_ONLY_ROUTING_LIST: the replicas to which it sends read-only clients while it is the primary, in
    /// order. Those of a nested list share the load. An empty list means none. Default: not read.
    pub read_only_routing_list: Field<Vec<Located<Side>>>,
    /// How long the replica needs for its redo queue after a failover, in s. Default: unknown.
    pub redo_time: Field<Quantity>,
    /// The build of the replica's instance, such as `16.0.4135.4`. Default: not read.
    pub product_version: Field<String>,
    /// The databases whose log this instance backed up in the 24 hours before it was read. An empty list means
    /// none. Default: not read.
    pub log_backups: Field<Vec<Located<String>>>,
    /// The databases whose data movement is suspended on this replica. With any here or on the primary, a
    /// secondary is "NOT SYNCHRONIZING" unless it states its `synchronization-state`. Default: not read.
    pub suspended_databases: Vec<Located<String>>,
    /// The computers that were reading from this secondary, by its name or through read-only routing.
    /// Default: not read.
    pub readers: Vec<Located<String>>,
    /// When the replica query ran on this instance, such as `2026-05-04T10:00:05Z`. Default: unknown.
    pub read_at: Field<String>,
    /// The enabled Agent jobs of this instance that take log backups. An empty list means none. Default: not
    /// read.
    pub log_backup_jobs: Field<Vec<Located<String>>>,
    /// The databases that are TRUSTWORTHY on the primary, and not here. Default: none.
    pub lacks_trustworthy: Vec<Located<String>>,
    /// The databases whose owner has no login here, or that are TRUSTWORTHY and have another owner here.
    /// Default: none.
    pub lacks_owner: Vec<Located<String>>,
    /// The databases with a master key for which this instance has no password. Default: none.
    pub lacks_master_key: Vec<Located<String>>,
    /// The databases with assemblies, if `clr enabled` is on for the primary and off here. Default: none.
    pub lacks_clr: Vec<Located<String>>,
    /// Whether trace flag 1448 is on, so that replication does not wait for asynchronous secondaries. Default
    /// 0.
    pub trace_flag_1448: Field<Flag>,
    /// The server collation. `import` states it only where the replicas differ. Default: the same on all.
    pub collation: Field<String>,
    /// The facts that were read on this instance, so that the lack of a fault is a measurement: any of
    /// "setting", "redo", "permission", "endpoint", "connect", "health", "transaction" and "space". Default: none.
    pub checked: Vec<Located<String>>,
    /// Whether the login of SYSTEM is "missing" or "disabled". It explains an empty `granted-to-system`, which
    /// is then the default. Default: neither.
    pub system_login: Field<String>,
    /// The databases that are REVERTING here. With any, a secondary is "NOT SYNCHRONIZING", and no target even
    /// of a forced failover. Default: none.
    pub reverting_databases: Vec<Located<String>>,
    /// The databases that are INITIALIZING here, with the effect of `reverting-databases`. Default: none.
    pub initializing_databases: Vec<Located<String>>,
    /// The databases that are SUSPECT, RECOVERY_PENDING or in EMERGENCY mode here, with the effect of
    /// `reverting-databases`. Default: none.
    pub suspect_databases: Vec<Located<String>>,
    /// The databases of this instance that are in no group. A plan cannot seed one of the same name. Default:
    /// none.
    pub other_databases: Vec<Located<String>>,
    /// Why data movement is suspended: "SUSPEND_FROM_USER", "SUSPEND_FROM_PARTNER", "SUSPEND_FROM_REDO" or
    /// another value of `suspend_reason_desc`. Default: not read.
    pub suspend_reason: Field<String>,
    /// The last connection error of a disconnected replica. Default: not read.
    pub connect_error: Field<String>,
    /// The log that has not been sent to this replica, in KB. Default: not read.
    pub send_queue: Field<u32>,
    /// Why the primary keeps the log of its databases: "LOG_BACKUP", "AVAILABILITY_REPLICA",
    /// "ACTIVE_TRANSACTION", "REPLICATION" or other values of `log_reuse_wait_desc`. Alone it is no fault.
    /// Default: not read.
    pub log_reuse_waits: Vec<Located<String>>,
    /// The databases whose log waits for something else than a log backup, in a group of several. Default: not read.
    pub held_logs: Vec<Located<String>>,
    /// The databases of the primary in which a transaction had been open for 10 minutes or more (assumed
    /// limit). Default: none.
    pub long_transactions: Vec<Located<String>>,
    /// 1 if the database mirroring endpoint is not started. Default 0.
    pub endpoint_stopped: Field<Flag>,
    /// The certificate of the endpoint when it was read: "valid", "expiring" within 30 days (assumed limit), or
    /// "expired". Default: it uses none.
    pub endpoint_certificate: Field<String>,
    /// The replicas whose service accounts lack CONNECT on the endpoint of this one. Default: none.
    pub lacks_connect: Vec<Located<String>>,
    /// The volumes with the files of the group. Default: not read.
    pub disk_space: Vec<Located<super::space::DiskSpaceDocument>>,
    /// The role that the replica itself reports, if that is "RESOLVING", or "PRIMARY" beside another primary. It explains
    /// its `synchronization-state`. Default: neither.
    pub reported_role: Field<String>,
    /// Why its endpoint takes no connection: it is "missing", or its "authentication" does not fit that of the primary. It
    /// explains a `synchronization-state`. Default: neither.
    pub endpoint_fault: Field<String>,
    /// The states of `suspect-databases`: "SUSPECT", "RECOVERY_PENDING", "EMERGENCY", "RECOVERING", "RESTORING" or
    /// "OFFLINE". Default: the first.
    pub suspect_states: Vec<Located<String>>,
    /// How far the redo of a SYNCHRONIZED replica is behind the primary, in s. No commit is at risk. Default: not read.
    pub redo_lag: Field<Quantity>,
    /// The logins that the group needs, and that are denied CONNECT SQL here but not on the primary. Default: none.
    pub denied_logins: Vec<Located<String>>,
    /// The logins that the group needs, and that have fewer server roles or permissions here than on the primary.
    /// Default: none.
    pub lacks_rights: Vec<Located<String>>,
    /// The folders of the primary's databases, if this replica keeps its copies in others. Default: none.
    pub lacks_data_folders: Vec<Located<String>>,
    /// The databases that are NOT SYNCHRONIZING on a connected secondary, although joined and not suspended. They explain
    /// its `synchronization-state`. Default: none.
    pub stalled_databases: Vec<Located<String>>,
    /// The worst state of the databases that still get data on a replica that is NOT SYNCHRONIZING: "SYNCHRONIZED" or
    /// "SYNCHRONIZING". Default: not read.
    pub moving_state: Field<String>,
    /// The lag of those databases by their last commits, in s. If they are SYNCHRONIZED, use `redo-lag`. Default: not read.
    pub moving_lag: Field<Quantity>,
    /// The jobs of the group that are missing here, and disabled wherever they exist. Only `diff` and `report --since` use
    /// them. Default: none.
    pub lacks_disabled_jobs: Vec<Located<String>>,
}

impl ReplicaDocument {
    /// Iterates over the databases that would not start here.
    pub(crate) fn unusable_databases(&self) -> impl Iterator<Item = (&Located<String>, UnusableState)> {
        let lists = [
            (&self.suspect_databases, UnusableState::Suspect),
            (&self.reverting_databases, UnusableState::Reverting),
            (&self.initializing_databases, UnusableState::Initializing),
        ];
        lists.into_iter().flat_map(|(names, state)| names.iter().map(move |name| (name, state)))
    }
}

/// An object of a SQL Server instance that is not the same on all replicas of an availability group.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ServerObjectDocument {
    /// "login", "job", "linked-server", "credential", or "database" for one that is in no group. Required.
    pub kind: Field<String>,
    /// The name of the object in SQL Server. Required.
    pub name: Field<String>,
    /// The availability group whose replicas differ. Required.
    pub availability_group: Field<String>,
    /// Whether the group uses the object. With false, the difference changes no verdict. Default true.
    pub needed: Field<Flag>,
    /// The replicas that do not have it. Default: none.
    pub missing_on: Vec<Located<String>>,
    /// The replicas on which it is another: a login with another SID, a linked server with another target.
    /// Default: none.
    pub differs_on: Vec<Located<String>>,
    /// The replicas on which the login or job is disabled. Default: none.
    pub disabled_on: Vec<Located<String>>,
    /// The keys of this table whose values were not read from the real cluster: only "needed". A stated
    /// `needed` takes precedence.
    pub unknown: Vec<Located<String>>,
}

/// A computer that uses the databases of an availability group without its listener.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct DirectClientDocument {
    /// The availability group. Required.
    pub availability_group: Field<String>,
    /// The name of the computer. Required.
    pub host: Field<String>,
    /// The replica that its connection string names. Required.
    pub connects_to: Field<String>,
}
