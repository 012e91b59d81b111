//! The estate keys for resources, resource types and registry checkpoints.

use schemars::JsonSchema;
use serde::Deserialize;

use super::{CpuAndMemoryDocument, FileDocument, FolderDocument};
use crate::document::values::{Dependencies, Flag, Quantity, TimeDistribution};
use crate::source::Located;
use crate::syntax::field::Field;

/// Properties of a resource type, for resources that do not state their own.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ResourceTypeDocument {
    /// The display name of the resource type, such as `Generic Service`.
    pub name: Field<String>,
    /// LooksAlivePollInterval in ms, from 1: the time between basic health checks. Default 5000.
    pub looks_alive_poll_interval: Field<Quantity>,
    /// IsAlivePollInterval in ms, from 1: the time between thorough health checks. Default 60000.
    pub is_alive_poll_interval: Field<Quantity>,
    /// DeadlockTimeout in ms, from 30000: a call into the resource DLL that takes longer is a deadlock.
    /// Default 300000.
    pub deadlock_timeout: Field<Quantity>,
}

/// A cluster resource, with the common properties and the private properties of its type.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ResourceDocument {
    /// The name of the resource. Required.
    pub name: Field<String>,
    /// The type's display name: "Physical Disk", "IP Address", "Network Name", "SQL Server",
    /// "SQL Server Agent", "Generic Service", "File Share Witness" or "Cloud Witness". Any other type only
    /// comes online, goes offline and fails, except for a `SQL Server Availability Group`. A likely
    /// misspelling gets a warning. Required.
    #[serde(rename = "type")]
    pub kind: Field<String>,
    /// The role that the resource belongs to. Required.
    pub group: Field<String>,
    /// The nodes on which the resource may be online. Default: every node, as with an empty list.
    pub possible_owners: Field<Vec<Located<String>>>,
    /// The resources that must be online first: an expression such as `([a] or [b]) and [c]`, or a list of
    /// names that must all be online. Default: none.
    pub depends_on: Field<Dependencies>,
    /// The initial state of the resource: "Online", "Offline" or "Failed". A Failed resource starts again at
    /// its next retry or when its role moves. A witness that is not Online has no vote, and a Failed one
    /// stays lost until `witness-return`. A resource starts Offline if its dependencies are offline or its
    /// node is not a possible owner, and Failed if its service is not installed. Default "Online".
    pub state: Field<String>,
    /// RestartAction after a failure: 0 or `DontRestart`; 1 or `RestartNoNotify` (restart, never fail over);
    /// 2 or `RestartNotify` (restart, then fail the role over). Default 2; for SQL Server Agent the
    /// assumption `sql-agent-restart-action`.
    pub restart_action: Field<Quantity>,
    /// RestartThreshold: restarts allowed within RestartPeriod on one node. Default 1.
    pub restart_threshold: Field<u32>,
    /// RestartPeriod in ms: the time within which restarts count toward RestartThreshold. Default 900000;
    /// from 2022 on: 600000.
    pub restart_period: Field<Quantity>,
    /// RestartDelay in ms: the time from a failure to the restart. Default 500.
    pub restart_delay: Field<Quantity>,
    /// RetryPeriodOnFailure in ms: after this a failed resource that reached its restart threshold is tried
    /// again. 4294967295 means never. Default 3600000; from 2022 on: 600000.
    pub retry_period_on_failure: Field<Quantity>,
    /// LooksAlivePollInterval in ms, from 10: the time between basic health checks, counted from when the
    /// resource came online. Default: that of its type (usually 5000), as with 4294967295.
    pub looks_alive_poll_interval: Field<Quantity>,
    /// IsAlivePollInterval in ms, from 10: the time between thorough health checks, counted from when the
    /// resource came online. Default: that of its type (usually 60000), as with 4294967295.
    pub is_alive_poll_interval: Field<Quantity>,
    /// Whether the resource DLL is notified of a failure. The resource then fails immediately, and LooksAlive
    /// is not used. Microsoft does not document which types do this. Default 1 for Generic Application and IP
    /// Address (observed), else 0.
    pub asynchronous_failure_detection: Field<Flag>,
    /// PendingTimeout in ms, from 10: how long a pending resource may go without reporting progress. It does
    /// not limit the total time. Default 180000.
    pub pending_timeout: Field<Quantity>,
    /// DeadlockTimeout in ms, from 1000: a call into the resource DLL that takes longer is a deadlock. It
    /// also caps PendingTimeout. Default: that of its type (usually 300000).
    pub deadlock_timeout: Field<Quantity>,
    /// How often the resource DLL reports progress while a call is pending, in ms, from 1. Default: never.
    pub reports_progress_every: Field<Quantity>,
    /// SeparateMonitor: the resource gets its own Resource Hosting Subsystem (RHS) process the next time it
    /// comes online. Default 0.
    pub separate_monitor: Field<Flag>,
    /// MaintenanceMode: 0 (none), 1 (health checks are ignored), 2 (offline internally, but shown unchanged),
    /// 3 (released). In 2 and 3 the resource does not work and is not checked, and its dependents stay
    /// online. Default 0.
    pub maintenance_mode: Field<u32>,
    /// Whether the resource is locked: the cluster refuses `online`, `offline`, `restart` and `move` for it
    /// and its role (event 1071). Default 0.
    pub locked: Field<Flag>,
    /// PersistentState: whether the resource should be online. If it should be but is not, it starts when its
    /// role moves or the Cluster service starts. Default: 0 if `state` is Offline, else 1; also 1 for the
    /// address of another subnet of a name that is online.
    pub persistent_state: Field<Flag>,
    /// EmbeddedFailureAction, 0 to 2: the reaction to a failure inside a virtual machine. Not simulated.
    /// Default 2.
    pub embedded_failure_action: Field<u32>,
    /// The load that the resource puts on its node while it is online, in the units of `capacity`. Default:
    /// none.
    pub load: CpuAndMemoryDocument,
    /// The time that the resource needs to come online. Default: that of its type, see `timings`.
    pub online_time: Field<TimeDistribution>,
    /// The time that the resource needs to go offline. Default: that of its type, see `timings`.
    pub offline_time: Field<TimeDistribution>,
    /// Whether the resource refuses planned moves while it is online (event 1252, or 1253 without a
    /// destination), so that a drain fails. Failovers still work. Default 0.
    pub vetoes_moves: Field<Flag>,
    /// Generic Service: ServiceName, the service's short name.
    pub service_name: Field<String>,
    /// Generic Service: StartupParameters, the arguments with which the service is started. Not simulated.
    pub startup_parameters: Field<String>,
    /// Generic Service: UseNetworkName, whether the service sees the network name that it depends on as its
    /// computer name. `.` and `(local)` in its configuration then mean that name, and SSIS015 is only a
    /// warning. Default 0: it sees the node's name.
    pub use_network_name: Field<Flag>,
    /// Generic Application: CommandLine, the program and its arguments. It is read only to see whether it
    /// runs SSIS (SSIS004).
    pub command_line: Field<String>,
    /// Network Name: DnsName, the name clients use. Default: the resource's name.
    pub dns_name: Field<String>,
    /// IP Address: Network, the cluster network of the address. The address fails on a node without a working
    /// adapter in that network; without the key, on a node with no network for clients left. Default: the
    /// only network for clients, if there is one.
    pub network: Field<String>,
    /// IP Address: Address, the IPv4 or IPv6 address. Clients can connect to it.
    pub address: Field<String>,
    /// SQL Server: VirtualServerName, the name that clients connect to. Default: the DnsName of the network
    /// name it depends on, else of one in its role.
    pub virtual_server_name: Field<String>,
    /// SQL Server: InstanceName, the name of the instance. Default: NAME of a resource `SQL Server (NAME)`, unless that
    /// is its network name or the nodes list only other engine services; else "MSSQLSERVER".
    pub instance_name: Field<String>,
    /// SQL Server: the service account of the instance. Default: the account that a node states for the
    /// instance's service, else an account of its own (assumed).
    pub service_account: Field<String>,
    /// SQL Server: the TCP port in the instance's SPN. Default: 1433 for the default instance; a named one is
    /// found by its name.
    pub tcp_port: Field<u16>,
    /// SQL Server, 2012 and later: HealthCheckTimeout in ms, from 15000, is how long sp_server_diagnostics
    /// may be silent. It reports when the resource comes online, and then three times per timeout. Default
    /// 30000; up to SQL Server 2014: 60000. How the cluster finds a hang of an older release is unknown. An
    /// availability group with replicas has the property too, default 30000.
    pub health_check_timeout: Field<Quantity>,
    /// SQL Server, 2012 and later: FailureConditionLevel selects what counts as a failure. 0 nothing, 1 the
    /// service is down, 2 also silence, 3 also an error of `system`, 4 of `resource`, 5 of
    /// `query_processing`. An availability group with replicas takes 1 to 5. Default 3.
    pub failure_condition_level: Field<u32>,
    /// SQL Server: the state that sp_server_diagnostics reports for `system`: "clean", "warning" or "error".
    /// A warning never causes a failure. Default "clean".
    pub system_state: Field<String>,
    /// SQL Server: the state that sp_server_diagnostics reports for `resource`. Values as for `system-state`.
    pub resource_state: Field<String>,
    /// SQL Server: the state that sp_server_diagnostics reports for `query_processing`. Values as for
    /// `system-state`.
    pub query_processing_state: Field<String>,
    /// SQL Server: the state that sp_server_diagnostics reports for `io_subsystem`. It never causes a
    /// failure.
    pub io_subsystem_state: Field<String>,
    /// SQL Server: the state that sp_server_diagnostics reports for `events`. It never causes a failure.
    pub events_state: Field<String>,
    /// SQL Server: the SSIS packages in msdb when a scenario starts.
    pub packages: Vec<Located<String>>,
    /// SQL Server Availability Group: LeaseTimeout in ms. The resource fails when SQL Server or its machine
    /// stands still for half of it. CLU024 compares it with the heartbeats. Default 20000.
    pub lease_timeout: Field<Quantity>,
    /// File Share Witness: SharePath, such as `\\FS1\witness`. A share on a node or role of this cluster is
    /// lost with it (CLU017). Default: not checked.
    pub share_path: Field<String>,
    /// Physical Disk: TotalSize of its partition in MB. CLU017 checks it for a witness. Default: not checked.
    pub total_size: Field<u32>,
    /// Physical Disk: FileSystem of its partition, such as "NTFS". CLU017 checks it for a witness. Default:
    /// not checked.
    pub file_system: Field<String>,
    /// Physical Disk: its drive letters and mount points, such as "S:" or `S:\Mount`. A Cluster Shared
    /// Volume, which every node reaches, is written as `C:\ClusterStorage\Volume1`.
    pub volumes: Vec<Located<String>>,
    /// Physical Disk: the SSIS configuration files on the disk.
    pub file: Vec<Located<FileDocument>>,
    /// Physical Disk: the package folders on the disk.
    pub folder: Vec<Located<FolderDocument>>,
    /// The keys of this table whose values were not read from the real cluster. A result that depends on one
    /// of them says so.
    pub unknown: Vec<Located<String>>,
    /// IP Address: SubnetMask, for `plan` and `serve`. An invalid mask keeps the address from coming online;
    /// routing is not simulated. Default: that of its network.
    pub subnet_mask: Field<String>,
    /// IP Address: ProbePort of a load balancer, 0 to 65535, as in Azure. With a port, the load balancer is
    /// taken to work. Default 0.
    pub probe_port: Field<u16>,
    /// Network Name: HostRecordTTL in seconds: how long clients of a listener can keep an address. Default
    /// 1200.
    pub host_record_ttl: Field<u32>,
    /// Network Name: RegisterAllProvidersIP: whether DNS has the addresses of a listener that are offline,
    /// too. Default 1 if an availability group depends on it, else 0.
    pub register_all_providers_ip: Field<Flag>,
    /// SQL Server Availability Group: DB_FAILOVER, whether a damaged database causes a failover. Default
    /// 0.
    pub db_failover: Field<Flag>,
    /// SQL Server Availability Group: REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT, 0 to 8. With fewer
    /// synchronized secondaries the role stays online, but nothing can be committed. Default 0.
    pub required_synchronized_secondaries_to_commit: Field<u32>,
    /// SQL Server Availability Group: the names of its databases, so that answers can name them. Default:
    /// unknown.
    pub databases: Field<Vec<Located<String>>>,
    /// SQL Server Availability Group: AUTOMATED_BACKUP_PREFERENCE, where backup jobs should run: "PRIMARY",
    /// "SECONDARY_ONLY", "SECONDARY" or "NONE". Default "SECONDARY".
    pub automated_backup_preference: Field<String>,
    /// SQL Server Availability Group: whether it is a basic group of Standard Edition, with at most two
    /// replicas and one database. Default 0.
    pub basic: Field<Flag>,
    /// SQL Server Availability Group: whether it is a contained group, with system databases of its own.
    /// Default 0.
    pub contained: Field<Flag>,
    /// SQL Server Availability Group: the distributed availability group that it is a member of. The other
    /// member is not simulated. Default: none.
    pub distributed_group: Field<String>,
    /// Network Name: the TCP port of a listener. Only `plan` uses it. Default 1433.
    pub port: Field<u32>,
    /// SQL Server Availability Group: DTC_SUPPORT for distributed transactions: "NONE" or "PER_DB". Only `plan`
    /// uses it. Default "NONE".
    pub dtc_support: Field<String>,
    /// SQL Server: the folders of master, model and msdb. Default: not checked.
    pub system_folders: Field<Vec<Located<String>>>,
    /// SQL Server: the folders of tempdb. A node that lacks a local one lists it in `missing-folders` of its
    /// service. Default: not checked.
    pub tempdb_folders: Field<Vec<Located<String>>>,
    /// SQL Server: the folders of the user databases. Default: not checked.
    pub data_folders: Field<Vec<Located<String>>>,
    /// SQL Server Availability Group: the databases with transactional replication or change data capture,
    /// which wait for a lost replica. Default: none.
    pub replicated_databases: Vec<Located<String>>,
    /// StatusDNS of a network name: the error of its last registration in DNS. Default 0.
    pub status_dns: Field<u32>,
    /// StatusKerberos of a network name: the error of the last update of its computer object. Default 0.
    pub status_kerberos: Field<u32>,
    /// SQL Server Availability Group: the other sides of its distributed groups whose link is healthy. Default: none.
    pub healthy_links: Vec<Located<String>>,
    /// SQL Server Availability Group: the other sides that are disconnected. Default: none.
    pub disconnected_links: Vec<Located<String>>,
    /// SQL Server Availability Group: the other sides that are not synchronizing. Default: none.
    pub unhealthy_links: Vec<Located<String>>,
    /// SQL Server Availability Group: the other sides whose state is unknown. Default: none.
    pub unread_links: Vec<Located<String>>,
    /// The log files of an availability group, from which the time until a log is full is estimated. Default: not
    /// read.
    pub log_file: Vec<Located<crate::document::space::LogFileDocument>>,
    /// The other sides of distributed groups whose link has 10 GB of unsent log or 15 minutes of redo (assumed limits).
    /// Default: none.
    pub lagging_links: Vec<Located<String>>,
    /// The longest send queue of `lagging-links`, in KB. Default: not read.
    pub link_send_queue: Field<u32>,
    /// The longest time that one of `lagging-links` needs for its redo queue, in s. Default: not read.
    pub link_redo_time: Field<Quantity>,
    /// 1 if the primary shows no database in this availability group. Default 0.
    pub lacks_databases: Field<Flag>,
    /// 1 if SQL Server has no port for this listener, as for one that was created in the cluster. Default 0.
    pub lacks_port: Field<Flag>,
    /// The files and folders that the collector looked for on a disk. Those that are not listed do not exist, and all
    /// other paths are unknown. `import` writes it, and `diff` ignores it. Default: not stated.
    pub looked_for: Field<Vec<Located<String>>>,
}

/// A registry checkpoint: a key that the cluster saves with a resource and restores on its next owner node.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct CheckpointDocument {
    /// The resource that the registry checkpoint belongs to. Required.
    pub resource: Field<String>,
    /// The registry key, relative to HKEY_LOCAL_MACHINE, without a leading backslash. Required.
    pub key: Field<String>,
    /// A registry export of the values in the checkpoint, relative to this file. Default: the values on the
    /// owner node.
    pub copy: Field<String>,
}
