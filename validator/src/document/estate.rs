//! The keys of an estate file, which describes a cluster. The doc comments become the descriptions in the
//! JSON Schema, and `redact` leaves words unchanged that they have in double quotes.

use schemars::JsonSchema;
use serde::Deserialize;

use super::call::{CallDocument, CalledServiceDocument};
use super::replica::ReplicaDocument;
use super::values::{Dependencies, Flag, Quantity, Share, Side, Spread};
use crate::source::Located;
use crate::syntax::field::{Entries, Field};

/// A Windows failover cluster with its nodes, roles and resources, and the files on its nodes and disks.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct EstateDocument {
    /// A name for the estate, shown in output. Default: `estate`.
    pub name: Field<String>,
    /// The release of Windows Server on every node: "2008", "2008 R2", "2012", "2012 R2", "2016", "2019",
    /// "2022" or "2025". Failure detection, quorum, draining and defaults follow it. Required.
    pub windows_server: Field<String>,
    /// The SQL Server release of the SSIS service: "2005" to "2025". It decides the service name, registry
    /// key and paths. A resource may run the service of another release only if both are installed. Default:
    /// unknown.
    pub sql_server: Field<String>,
    /// The service name and registry key that rules expect: "sql2005" to "sql2025", or "seed-strict". The
    /// latter expects `MsDtsServer` and the number 100, as in Microsoft's original procedure, whatever is
    /// installed. Default: the profile of `sql-server`.
    pub profile: Field<String>,
    /// Cluster-wide properties.
    pub cluster: ClusterDocument,
    /// The quorum configuration and the witness.
    pub quorum: QuorumDocument,
    /// Defaults for all nodes.
    pub nodes: NodesDocument,
    /// The nodes (servers) of the cluster.
    pub node: Vec<Located<NodeDocument>>,
    /// The cluster networks. Default: one network that connects all nodes.
    pub network: Vec<Located<NetworkDocument>>,
    /// The roles (resource groups).
    pub group: Vec<Located<GroupDocument>>,
    /// Health check intervals and timeouts per resource type.
    pub resource_type: Vec<Located<ResourceTypeDocument>>,
    /// Group sets, 2016 and later: which roles start before which.
    pub group_set: Vec<Located<GroupSetDocument>>,
    /// Affinity rules, 2022 and later: which roles run together or apart.
    pub affinity_rule: Vec<Located<AffinityRuleDocument>>,
    /// The cluster resources, such as disks, addresses and services.
    pub resource: Vec<Located<ResourceDocument>>,
    /// Registry checkpoints: keys that the cluster restores on the next owner node.
    pub checkpoint: Vec<Located<CheckpointDocument>>,
    /// Shared folders outside the cluster.
    pub share: Vec<Located<ShareDocument>>,
    /// The intended placement and configuration of the SSIS (Integration Services) service.
    pub ssis: SsisDocument,
    /// The Active Directory accounts that matter for delegation.
    pub directory: DirectoryDocument,
    /// The users and their computers: those who make calls, and those who run Management Studio.
    pub client: Vec<Located<ClientDocument>>,
    /// The times that resources need to start and stop, and nodes to boot.
    pub timings: TimingsDocument,
    /// Failure rates and repair times, for `sample`.
    pub rates: RatesDocument,
    /// The cost of sending a package between the SSIS service and msdb.
    pub transfer: TransferDocument,
    /// Overrides for values that Microsoft does not document, by the names that a run reports.
    pub assumptions: Entries<Quantity>,
    /// Warnings that you know and accept.
    pub acknowledge: Vec<Located<AcknowledgeDocument>>,
    /// Availability requirements that must hold after faults.
    pub promise: Vec<Located<PromiseDocument>>,
    /// Keys of this table that were not read from the real cluster. Answers that need one of them say so.
    pub unknown: Vec<Located<String>>,
    /// The replicas of availability groups.
    pub replica: Vec<Located<ReplicaDocument>>,
    /// The services that clients reach through calls: web sites, SQL Servers, shares and others.
    pub service: Vec<Located<CalledServiceDocument>>,
    /// The calls from clients to services, and between services.
    pub call: Vec<Located<CallDocument>>,
}

/// Cluster-wide properties, with Microsoft's names and units.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ClusterDocument {
    /// The name of the cluster. Default: empty.
    pub name: Field<String>,
    /// SameSubnetDelay, 250 to 2000 ms: the time between heartbeats within a subnet. Default 1000.
    pub same_subnet_delay: Field<Quantity>,
    /// SameSubnetThreshold, 3 to 120 (at most 10 on 2008 and 2008 R2): the missed heartbeats after which a
    /// node in the same subnet is unreachable. Default by release: 5, 10 (2016, and 2012 R2 with the
    /// assumption `kb3153887`) or 20 (2019 and later).
    pub same_subnet_threshold: Field<u32>,
    /// CrossSubnetDelay, 250 to 4000 ms: the time between heartbeats across subnets. Default 1000.
    pub cross_subnet_delay: Field<Quantity>,
    /// CrossSubnetThreshold, 3 to 120 (at most 10 on 2008, and 20 on 2008 R2): the missed heartbeats after
    /// which a node in another subnet is unreachable. Default by release: 5 or 20 (updated 2012 R2 and
    /// later).
    pub cross_subnet_threshold: Field<u32>,
    /// CrossSiteDelay, 250 to 4000 ms, 2016 and later: the time between heartbeats across sites. Default 1000.
    pub cross_site_delay: Field<Quantity>,
    /// CrossSiteThreshold, 3 to 120, 2016 and later: the missed heartbeats after which a node in another site
    /// is unreachable. Default 20.
    pub cross_site_threshold: Field<u32>,
    /// ClusSvcRegroupTickInMilliseconds, 50 to 1000: the time unit of a regroup, in which the nodes agree on
    /// cluster membership. A regroup in which every node answers takes two ticks, and a join three. Default 300.
    pub clus_svc_regroup_tick_in_milliseconds: Field<Quantity>,
    /// ClusSvcRegroupOpeningTimeout, 1 to 20 s: a regroup waits this long, plus
    /// `clus-svc-regroup-stage-timeout`, for a node that does not answer. Default 5.
    pub clus_svc_regroup_opening_timeout: Field<Quantity>,
    /// Another spelling of `clus-svc-regroup-opening-timeout`.
    pub clus_svc_regroup_opening_timeout_in_seconds: Field<Quantity>,
    /// ClusSvcRegroupStageTimeout, 2 to 30 s: a regroup waits this long, plus
    /// `clus-svc-regroup-opening-timeout`, for a node that does not answer. Default 5.
    pub clus_svc_regroup_stage_timeout: Field<Quantity>,
    /// Another spelling of `clus-svc-regroup-stage-timeout`.
    pub clus_svc_regroup_stage_timeout_in_seconds: Field<Quantity>,
    /// ClusSvcRegroupPruningTimeout, 1 to 30 s: the extra time for a regroup when some nodes cannot reach
    /// each other. Default 5.
    pub clus_svc_regroup_pruning_timeout: Field<Quantity>,
    /// Another spelling of `clus-svc-regroup-pruning-timeout`.
    pub clus_svc_regroup_pruning_timeout_in_seconds: Field<Quantity>,
    /// WitnessRestartInterval, 5 to 1440 min: the time between retries of a failed file share witness. For a
    /// disk or cloud witness see the assumption `witness-retry`. Default 15.
    pub witness_restart_interval: Field<Quantity>,
    /// ClusSvcHangTimeout in s, 6 or more: how long the Cluster service may be unresponsive. Default 60.
    pub clus_svc_hang_timeout: Field<Quantity>,
    /// HangRecoveryAction, taken when the Cluster service hangs: 0 (nothing), 1 (log), 2 (end the process), 3
    /// and 4 (stop the machine), 5 (break into a debugger, simulated as 1), 6 (dump and end the process). 4
    /// and 5 need 2012, and 6 needs 2019. Default 3; 2019 and later 6.
    pub hang_recovery_action: Field<u32>,
    /// RequestReplyTimeout, 2012 and later, 5 to 1440 min: a node that does not answer cluster database
    /// updates for this long is removed. Default 60.
    pub request_reply_timeout: Field<Quantity>,
    /// ResiliencyLevel, 2016 and later: 1 isolates only a node that still runs but is disconnected, 2 every
    /// node that loses membership. Only virtual machines stay on an isolated node. Default 2.
    pub resiliency_level: Field<u32>,
    /// ResiliencyDefaultPeriod in s, 2016 and later: how long virtual machines stay on an isolated node.
    /// Default 240.
    pub resiliency_default_period: Field<Quantity>,
    /// QuarantineThreshold, from 1, 2016 and later: a node that loses membership this often within an hour is
    /// quarantined. Default 3.
    pub quarantine_threshold: Field<u32>,
    /// QuarantineDuration in s, 2016 and later: how long a quarantined node cannot rejoin. Default 7200.
    pub quarantine_duration: Field<Quantity>,
    /// QuorumArbitrationTimeMax, 1 to 3600 s: arbitration for the witness fails if it takes longer. Default
    /// 20 (2008: 60).
    pub quorum_arbitration_time_max: Field<Quantity>,
    /// DiskArbInterval in s, from 1: how often the owner node renews the reservation of a disk. The
    /// assumption `disk-challenge-wait` defaults to twice this value. Default 3.
    pub disk_arb_interval: Field<Quantity>,
    /// DynamicQuorum, 2012 and later: whether the cluster adjusts the votes as nodes leave and join. Default
    /// 1; always 0 on earlier releases.
    pub dynamic_quorum: Field<Flag>,
    /// DrainOnShutdown, 2012 R2 and later: whether a node that is stopped moves its roles away first. Default
    /// 1; always 0 on earlier releases.
    pub drain_on_shutdown: Field<Flag>,
    /// ShutdownTimeoutInMinutes, 0 to 1440: after this a stopping node leaves the cluster, even if resources
    /// are still online. Default 20. With the Hyper-V role the default of Windows grows with the memory, so
    /// state it.
    pub shutdown_timeout_in_minutes: Field<Quantity>,
    /// DisableGroupPreferredOwnerRandomization, 2008 and 2008 R2 only: a role without preferred owners goes
    /// to the next node in order, not to a random one. Default 0.
    pub disable_group_preferred_owner_randomization: Field<Flag>,
    /// LowerQuorumPriorityNodeID: the node that loses its vote when the number of votes must be odd. One
    /// source calls it deprecated from 2016 on, in favor of `preferred-site`. Default: none.
    pub lower_quorum_priority_node_id: Field<u16>,
    /// ClusterEnforcedAntiAffinity: roles that share an anti-affinity class, or that a rule keeps apart,
    /// never come online on one node. Roles that are already online together stay until they restart. Default 0.
    pub cluster_enforced_anti_affinity: Field<Flag>,
    /// PreferredSite, 2016 and later: the site in which roles without a preferred site of their own start
    /// with the cluster. Default: none.
    pub preferred_site: Field<String>,
    /// IgnorePersistentStateOnStartup: no role but the core group starts with the cluster. Default 0.
    pub ignore_persistent_state_on_startup: Field<Flag>,
    /// ClusterGroupWaitDelay, 2012 and later, 0 to 3600 s: how long a role waits at cluster start for its default or preferred owner. Default 120.
    pub cluster_group_wait_delay: Field<Quantity>,
    /// GroupDependencyTimeout in s, 2016 and later: how long a role waits for the sets that its group set
    /// depends on. Default 600.
    pub group_dependency_timeout: Field<Quantity>,
    /// Keys of this table that were not read from the real cluster. Answers that need one of them say so.
    pub unknown: Vec<Located<String>>,
    /// The Id of the cluster, which distinguishes it from another cluster of the same name. Default: unknown.
    pub id: Field<String>,
}

/// The quorum configuration, which decides who votes.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct QuorumDocument {
    /// QuorumType: "NodeMajority", "NodeAndDiskMajority", "NodeAndFileShareMajority", "NodeAndCloudMajority",
    /// "Majority" or "DiskOnly" (only the disk votes). Every type but "NodeMajority" and "Majority" needs a
    /// `quorum-resource`. Default: derived from the witness.
    pub quorum_type: Field<String>,
    /// QuorumResource: the witness, which is a `Physical Disk`, `File Share Witness` or `Cloud Witness`
    /// resource of `Cluster Group`. Default: no witness.
    pub quorum_resource: Field<String>,
    /// ArbitrationDelay of a file share or cloud witness, 0 to 60 s: how long a node that does not hold the
    /// witness waits before it may take it. A disk witness uses the assumption `disk-challenge-wait`. Default 6.
    pub arbitration_delay: Field<Quantity>,
    /// Keys of this table that were not read from the real cluster. Answers that need one of them say so.
    pub unknown: Vec<Located<String>>,
}

/// A cluster network, over which its nodes reach each other.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct NetworkDocument {
    /// The name of the network. Required.
    pub name: Field<String>,
    /// Role: 0 (not used by the cluster), 1 (heartbeats only) or 3 (heartbeats and clients). Default 3.
    pub role: Field<Quantity>,
    /// The nodes that have an adapter in this network. Default: every node.
    pub nodes: Field<Vec<Located<String>>>,
    /// Keys of this table that were not read from the real cluster. Answers that need one of them say so.
    pub unknown: Vec<Located<String>>,
    /// Address: the address of the subnet. Rules and `serve` use it; routing is not simulated.
    pub address: Field<String>,
    /// AddressMask: the mask of the subnet. Rules and `serve` use it; routing is not simulated.
    pub address_mask: Field<String>,
}

/// Defaults for all nodes.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct NodesDocument {
    /// The default capacity of a node. CLU008 compares it with the load of the resources that are online
    /// there. Default: not checked.
    pub capacity: UnitsDocument,
}

/// The capacity of a node, or the load of an online resource, in units of your choice, such as cores and GB.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct UnitsDocument {
    /// Processing power, as a whole number such as the number of cores.
    pub cpu: Field<u32>,
    /// Memory, as a whole number such as GB.
    pub memory: Field<u32>,
}

/// A server that is a member of the cluster.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct NodeDocument {
    /// The computer name. Required.
    pub name: Field<String>,
    /// NodeID, 0 to 65535 and unique, given in join order. It sets the order of nodes, for example in a
    /// failover. Default: the position in the file, from 1.
    pub node_id: Field<u16>,
    /// NodeWeight: 1 when the node has a vote. Default 1.
    pub node_weight: Field<Flag>,
    /// The subnet of its cluster network address; nodes of different subnets use the CrossSubnet settings.
    pub subnet: Field<String>,
    /// The site of the node, 2016 and later. Nodes of different sites use the CrossSite settings, and roles
    /// stay in their site where they can. Default: none.
    pub site: Field<String>,
    /// The initial state: "Up", "Paused" or "Down". A node that is down has no power and cannot own a role;
    /// the votes are those after it left. A paused node keeps its vote and its roles, accepts no others, and
    /// stays paused after a reboot. Default "Up".
    pub state: Field<String>,
    /// A registry export of the node
    /// (`reg export "HKLM\SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS" n2.reg`), relative to this file.
    /// Default: its registry is unknown.
    pub registry: Field<String>,
    /// Registry keys, relative to HKEY_LOCAL_MACHINE, that a process on the node keeps open. The cluster
    /// cannot restore a checkpoint over them, so the resource comes online with the node's own values (event
    /// 1024).
    pub open_keys: Vec<Located<String>>,
    /// Users and groups that have remote DCOM access to SSIS. On Windows this needs both membership in
    /// Distributed COM Users and launch, activation and access permissions in dcomcnfg. `Everyone` and
    /// `Authenticated Users` match all users. Default: not checked.
    pub dcom_access: Field<Vec<Located<String>>>,
    /// The node's capacity. Default: that of `nodes`; without either it is not checked.
    pub capacity: UnitsDocument,
    /// Services installed on the node.
    pub service: Vec<Located<ServiceDocument>>,
    /// Files on the node's own disks.
    pub file: Vec<Located<FileDocument>>,
    /// Folders on the node's own disks.
    pub folder: Vec<Located<FolderDocument>>,
    /// Keys of this table that were not read from the real cluster. Answers that need one of them say so.
    pub unknown: Vec<Located<String>>,
}

/// A Windows service on a node.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ServiceDocument {
    /// The short name, as `sc.exe query state= all` shows it: `MsDtsServer130`, `MSSQLSERVER`,
    /// `MSSQL$INSTANCE`. The last two are stand-alone instances of SQL Server. Required.
    pub name: Field<String>,
    /// The startup type: "Automatic", "Manual" or "Disabled". An Automatic service starts at boot, before the
    /// cluster brings its disks online. Default "Automatic", as setup leaves it.
    pub start_type: Field<String>,
    /// The account that the service runs under, in any spelling: `NetworkService`, `NT AUTHORITY\SYSTEM`,
    /// `DOMAIN\user` or `user@domain.example`. From SQL Server 2012 on, setup uses an account such as
    /// `NT SERVICE\MsDtsServer130`. Default `NT AUTHORITY\NETWORK SERVICE`.
    pub account: Field<String>,
    /// The delay of the recovery action "Restart the Service", in ms. It is simulated only if the assumption
    /// `scm-recovery` is `on`. Default: no such action.
    pub restart_service_after: Field<Quantity>,
}

/// An SSIS configuration file on a node, a clustered disk or a share.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct FileDocument {
    /// The full path of the file: on the node's own drives, on a volume of the disk, or in the share.
    /// Required.
    pub path: Field<String>,
    /// Your copy of the file, relative to this file. It is read as `MsDtsSrvr.ini.xml`, whatever its name.
    /// Required.
    pub from: Field<String>,
}

/// A folder that holds SSIS packages.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct FolderDocument {
    /// The full path of the folder on the node, disk or share. Required.
    pub path: Field<String>,
    /// The SSIS packages in the folder when a scenario starts.
    pub packages: Vec<Located<String>>,
    /// The permissions on the folder. Default: permissions are not checked.
    pub grant: Vec<Located<GrantDocument>>,
}

/// A permission on a folder.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct GrantDocument {
    /// The user or group that has the rights.
    pub to: Field<String>,
    /// The granted rights: any of "List Folders", "Read", "Write", "Modify", "Full Control". The last two
    /// contain the first three.
    pub rights: Vec<Located<String>>,
}

/// A role (resource group): resources that always move together.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct GroupDocument {
    /// The name of the role. `Cluster Group` is the core group. Required.
    pub name: Field<String>,
    /// OwnerNode: the node that runs the role when a scenario starts. It must be up. Default: the first node
    /// that is up.
    pub owner_node: Field<String>,
    /// PreferredOwners: the nodes on which the role should run, best first. Default: none.
    pub preferred_owners: Field<Vec<Located<String>>>,
    /// FailoverThreshold: how often the role may fail over after resource failures within FailoverPeriod.
    /// Default 4294967295, which means nodes - 1.
    pub failover_threshold: Field<u32>,
    /// FailoverPeriod, 0 to 1193 h: the time within which failovers count toward FailoverThreshold. Default 6.
    pub failover_period: Field<Quantity>,
    /// Priority, 2012 and later: 3000 ("High"), 2000 ("Medium"), 1000 ("Low") or 0 ("NoAutoStart"). After a
    /// cluster start, after a node loss and in a drain, lower priorities wait until no role of a higher one
    /// is pending. With 0 the cluster moves the role, and an administrator must bring it online. Default 2000.
    pub priority: Field<Quantity>,
    /// PersistentState: whether the role starts with the cluster. An administrator sets it by bringing the
    /// role or one of its resources online, and clears it by taking the role offline. Default: whether it has
    /// a resource that is "Online".
    pub persistent_state: Field<Flag>,
    /// ColdStartSetting, 2016 and later: 0 ("Always"), 1 ("DoNotStart") or 2 ("Allowed"). With 1 the role
    /// does not start with the cluster. Default 0.
    pub cold_start_setting: Field<Quantity>,
    /// DefaultOwner, 2012 and later: the node on which an administrator last placed the role, by NodeID or
    /// name. When the cluster starts the role goes there, else to its first preferred owner, else to the
    /// first node. Moving it or bringing it online by hand changes the value. Default: none.
    pub default_owner: Field<Quantity>,
    /// GroupStartDelay, 2012 R2 and later, 0 to 1800000 ms: an extra wait before the role comes online after
    /// a cluster start or a node loss. A move, or a failover after a failed resource, is not delayed. Default 0.
    pub group_start_delay: Field<Quantity>,
    /// AutoFailbackType: 0 (`Prevent`) or 1 (`Allow`). With 1 and preferred owners, the role fails back as
    /// soon as a more preferred owner is up. Default 0.
    pub auto_failback_type: Field<Quantity>,
    /// FailbackWindowStart: the hour from which the role may fail back, 0 to 23, or -1 for no window. A
    /// window needs both hours, and runs past midnight if the start is later than the end. Default -1.
    pub failback_window_start: Field<i64>,
    /// FailbackWindowEnd: the hour until which the role may fail back, 0 to 23, or -1 for no window. A window
    /// needs both hours. Default -1.
    pub failback_window_end: Field<i64>,
    /// AntiAffinityClassNames: roles that share a class are kept on different nodes where that is possible.
    /// Default: none.
    pub anti_affinity_class_names: Field<Vec<Located<String>>>,
    /// ResiliencyPeriod in s, 2016 and later: how long the role's virtual machines (resources of the type
    /// `Virtual Machine`) stay on an isolated node before they fail over. Default: that of the cluster, as
    /// with 0.
    pub resiliency_period: Field<Quantity>,
    /// PreferredSite, 2016 and later: the site in which the role starts with the cluster. Default: that of
    /// the cluster.
    pub preferred_site: Field<String>,
    /// Keys of this table that were not read from the real cluster. Answers that need one of them say so.
    pub unknown: Vec<Located<String>>,
    /// The name of the core group on a server of another language, such as Clustergruppe. An estate always
    /// calls it `Cluster Group`. Default: its `name`.
    pub real_name: Field<String>,
}

/// A group set: its roles start after the sets it depends on.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct GroupSetDocument {
    /// The name of the group set. Required.
    pub name: Field<String>,
    /// The roles in this set. A role is in one set at most.
    pub groups: Vec<Located<String>>,
    /// The sets that must be ready before this one starts.
    pub depends_on: Vec<Located<String>>,
    /// StartupSetting: whether a role counts as started once it begins to come online ("Delay") or once it is
    /// "Online". Default "Delay".
    pub startup_setting: Field<String>,
    /// StartupCount: how many of the set's roles must have started: 4294967295 (all), 0 (a majority) or a
    /// number. Default all.
    pub startup_count: Field<u32>,
    /// StartupDelay in s: the further delay before the set is ready. Default 20.
    pub startup_delay: Field<Quantity>,
}

/// An affinity rule, which keeps roles together or apart.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct AffinityRuleDocument {
    /// The name of the rule. Required.
    pub name: Field<String>,
    /// RuleType: "SameNode", "DifferentNode", "SameFaultDomain" or "DifferentFaultDomain". A fault domain is
    /// a site, and a node without a site is one by itself. Required.
    #[serde(rename = "type")]
    pub kind: Field<String>,
    /// The roles that the rule applies to.
    pub groups: Vec<Located<String>>,
    /// Whether the rule is enabled. Default 1.
    pub enabled: Field<Flag>,
}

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
    /// The initial state: "Online", "Offline" or "Failed". A Failed resource starts again at its next retry
    /// or when its role moves. A witness that is not Online has no vote, and a Failed one stays lost until
    /// `witness-return`. A resource starts Offline if its dependencies are offline or its node is not a
    /// possible owner, and Failed if its service is not installed. Default "Online".
    pub state: Field<String>,
    /// RestartAction after a failure: 0 or `DontRestart`; 1 or `RestartNoNotify` (restart, never fail over);
    /// 2 or `RestartNotify` (restart, then fail the role over). Default 2; for SQL Server Agent the
    /// assumption `sql-agent-restart-action`.
    pub restart_action: Field<Quantity>,
    /// RestartThreshold: restarts allowed within RestartPeriod on one node. Default 1.
    pub restart_threshold: Field<u32>,
    /// RestartPeriod in ms: the time within which restarts count toward RestartThreshold. Default 900000;
    /// 2025: 600000.
    pub restart_period: Field<Quantity>,
    /// RestartDelay in ms: the time from a failure to the restart. Default 500.
    pub restart_delay: Field<Quantity>,
    /// RetryPeriodOnFailure in ms: after this a failed resource that reached its restart threshold is tried
    /// again. 4294967295 means never. Default 3600000.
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
    pub load: UnitsDocument,
    /// The time that the resource needs to come online. Default: that of its type, see `timings`.
    pub online_time: Field<Spread>,
    /// The time that the resource needs to go offline. Default: that of its type, see `timings`.
    pub offline_time: Field<Spread>,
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
    /// SQL Server: InstanceName, the name of the instance. Default "MSSQLSERVER".
    pub instance_name: Field<String>,
    /// SQL Server: the account it runs under. Default: the one that a node states for the instance's service, else an account of its own (assumed).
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
    /// Keys of this table that were not read from the real cluster. Answers that need one of them say so.
    pub unknown: Vec<Located<String>>,
    /// IP Address: SubnetMask, for `plan` and `serve`. An invalid mask keeps the address from coming online;
    /// routing is not simulated. Default: that of its network.
    pub subnet_mask: Field<String>,
    /// IP Address: ProbePort of a load balancer, 0 to 65535, for `plan` and `serve`. Not simulated. Default 0.
    pub probe_port: Field<u16>,
    /// Network Name: HostRecordTTL in seconds: how long clients of a listener can keep an address. Default 1200.
    pub host_record_ttl: Field<u32>,
    /// Network Name: RegisterAllProvidersIP: whether DNS has the addresses of a listener that are offline, too. Default 1 if an availability group depends on it, else 0.
    pub register_all_providers_ip: Field<Flag>,
    /// SQL Server Availability Group: DB_FAILOVER, whether a damaged database causes a failover. Not
    /// simulated, because no verb damages a database. Default 0.
    pub db_failover: Field<Flag>,
    /// SQL Server Availability Group: REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT, 0 to 8. With fewer
    /// synchronized secondaries the role stays online, but nothing can be committed. Default 0.
    pub required_synchronized_secondaries_to_commit: Field<u32>,
    /// SQL Server Availability Group: the names of its databases, so that answers can name them. Default:
    /// unknown.
    pub databases: Field<Vec<Located<String>>>,
}

/// A registry checkpoint: a key that the cluster saves with a resource and restores on its next owner node.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct CheckpointDocument {
    /// The resource that the checkpoint belongs to. Required.
    pub resource: Field<String>,
    /// The registry key, relative to HKEY_LOCAL_MACHINE, without a leading backslash. Required.
    pub key: Field<String>,
    /// A registry export of the values in the checkpoint, relative to this file. Default: the values on the
    /// owner node.
    pub copy: Field<String>,
}

/// A shared folder outside the cluster.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ShareDocument {
    /// The UNC path of the share, such as `\\FS1\ssis`.
    pub path: Field<String>,
    /// The site of the file server. A witness there is lost in a `site-loss`, and CLU017 compares it with the
    /// sites of the nodes.
    pub site: Field<String>,
    /// The SSIS configuration files in the share, with their full UNC paths.
    pub file: Vec<Located<FileDocument>>,
    /// The package folders in the share, with their full UNC paths.
    pub folder: Vec<Located<FolderDocument>>,
}

/// The intended placement and configuration of the SSIS (Integration Services) service.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct SsisDocument {
    /// The resource that runs the SSIS service. Needed only if its service name is unusual.
    pub resource: Field<String>,
    /// Whether SSIS should be in the role of SQL Server ("same-group") or in another ("different-group").
    /// SSIS003 checks it. Default: not stated.
    pub placement: Field<String>,
    /// The role that should hold the SSIS resource. SSIS024 checks it. Default: not stated.
    pub group: Field<String>,
    /// The intended configuration. Missing parts are derived from the SQL Server instance and the disk in the role.
    pub intended: IntendedDocument,
}

/// The configuration that the SSIS service should run with. Simulations report when it runs with another.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct IntendedDocument {
    /// The configuration file that the service should read, on a clustered disk or a share. Default: the file
    /// that a node's registry entry or the checkpoint names, preferably on a disk of the SSIS role; else a
    /// file `*.ini.xml` on a disk of the role.
    pub configuration_file: Field<String>,
    /// The failover cluster instance whose msdb the service should serve, `NAME` or `NAME\INSTANCE`. Default:
    /// the SQL Server of the SSIS role, else the only one of the estate.
    pub server_name: Field<String>,
    /// The folder whose packages the service should serve. Default: the folder `Packages` on a disk of the
    /// SSIS role, else the only folder there, else the first `StorePath` of the configuration file.
    pub store_path: Field<String>,
}

/// A user on a client computer. A client with calls and no `connects-to` does not use SSIS.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ClientDocument {
    /// A name for the client. Required.
    pub name: Field<String>,
    /// The computer that the user works on: a node's name, or any other. Default: the client's name.
    pub computer: Field<String>,
    /// The account of the user. Default: the client's name.
    pub user: Field<String>,
    /// The groups that the user is in. `dcom-access` and `grant` look at the user and these.
    pub groups: Vec<Located<String>>,
    /// The server name typed in Management Studio: a node, the DnsName of a network name, or `localhost`, `.`
    /// and `(local)` for the client's own computer. A full DNS name and the `address` of an IP Address
    /// resource work too. Default: the network name that the SSIS resource depends on, else one of its role.
    pub connects_to: Field<String>,
    /// How the client logs on to the service: "negotiate" (Kerberos, else NTLM), "kerberos" or "ntlm". Default "negotiate".
    pub authentication: Field<String>,
    /// Whether the client asks for forwardable tickets, as Windows does. Default 1.
    pub forwardable: Field<Flag>,
    /// Whether Credential Guard is on. Default 0. Windows turns it on by default from Windows 11 22H2 and Windows Server 2025 on.
    pub credential_guard: Field<Flag>,
    /// The impersonation level that the client allows: "anonymous", "identify", "impersonate" or "delegate". Default "delegate" (assumed): what Management Studio asks for is not documented.
    pub impersonation_level: Field<String>,
    /// To which services the client program sends the user's TGT: "if-trusted" (as Windows), "never" (Edge without a policy, some libraries) or "always" (MIT Kerberos with delegation on). Default "if-trusted".
    pub forwards_ticket: Field<String>,
}

/// The Active Directory settings for delegation. Anything left out is assumed to be as after setup, and the result says so.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct DirectoryDocument {
    /// The DNS name of the domain. Without it hosts have short names only.
    pub domain: Field<String>,
    /// The newest Windows update on any domain controller, as year and month: "2025-12". Default: the newest that callboard knows.
    pub kdc_update: Field<String>,
    /// DefaultDomainSupportedEncTypes in the registry of the domain controllers. Default: not set.
    pub default_domain_supported_enc_types: Field<u32>,
    /// The policy "Configure encryption types allowed for Kerberos" of the domain controllers, as a number: 24 is AES only. Default: all types.
    pub kdc_supported_enc_types: Field<u32>,
    /// Whether the domain accepts NTLM: "allowed" or "blocked". Default: "allowed".
    pub ntlm: Field<String>,
    /// Accounts.
    pub account: Vec<Located<AccountDocument>>,
}

/// An account, with the names of its attributes in the directory.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct AccountDocument {
    /// sAMAccountName; those of computers, network names and managed service accounts end in `$`.
    pub name: Field<String>,
    /// "user", "computer", "virtual-computer-object" (of a network name) or "managed-service-account". Default: derived from the name.
    pub kind: Field<String>,
    /// userAccountControl: the names of the bits that are set beside those of the kind, such as "TRUSTED_FOR_DELEGATION" or "NOT_DELEGATED".
    pub user_account_control: Field<Vec<Located<String>>>,
    /// servicePrincipalName. Default: `HOST/` of a computer's or network name's names; for SQL Server's account the instance's names (assumed).
    pub service_principal_name: Field<Vec<Located<String>>>,
    /// msDS-AllowedToDelegateTo: SPNs.
    pub ms_ds_allowed_to_delegate_to: Field<Vec<Located<String>>>,
    /// msDS-AllowedToActOnBehalfOfOtherIdentity: accounts and groups.
    pub ms_ds_allowed_to_act_on_behalf_of_other_identity: Field<Vec<Located<String>>>,
    /// memberOf: groups, such as "Protected Users".
    pub member_of: Field<Vec<Located<String>>>,
    /// msDS-SupportedEncryptionTypes: 4 is RC4, 24 is AES, 28 is both, 0 is not set. Default: 28 for computers and managed service accounts, not set for users.
    pub ms_ds_supported_encryption_types: Field<u32>,
    /// Whether it has AES keys. It has none if its password was last set before the domain supported AES. Default: true.
    pub has_aes_keys: Field<Flag>,
    /// Whether any service may read this user's tokenGroupsGlobalAndUniversal. If not, protocol transition needs membership in the Windows Authorization Access Group. Default: true.
    pub token_groups_readable: Field<Flag>,
}

/// The times that resources need to start and stop, and nodes to boot. A bare number is milliseconds; a
/// distribution is `{ uniform = [low, high] }` or `{ exponential = mean }`.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct TimingsDocument {
    /// The time that a resource needs to come online, by resource type. Assumed defaults: Network Name 5 s;
    /// Physical Disk, Generic Service and SQL Server Agent 3 s; SQL Server 15 s; Generic Application on 2025
    /// 0.2 s; others 1 s.
    pub online: Entries<Spread>,
    /// The time that a resource needs to go offline, by resource type. Assumed defaults: Generic Service 2 s;
    /// others 1 s.
    pub offline: Entries<Spread>,
    /// The time from power-on to a running Cluster service. Default 60 s (assumed).
    pub node_boot: Field<Spread>,
}

/// Failure rates and repair times, for `sample`. A bare number is hours; a plain duration is the mean of an exponential distribution.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct RatesDocument {
    /// Mean time to failure: how long a node runs before it loses power. Default: nodes do not fail.
    pub mttf: Field<Spread>,
    /// Mean time to repair: how long it takes until a failed node starts again. Required with `mttf`.
    pub mttr: Field<Spread>,
    /// How many repairs can run at the same time, from 1. Default: as many as are needed.
    pub crews: Field<u32>,
    /// The probability that a role fails over without help when its owner node is lost: 0 to 1, or such as
    /// "99%". The core group always does. Default 1.
    pub coverage: Field<Share>,
    /// How long it takes until somebody brings a role online that did not fail over by itself. Default 30
    /// min.
    pub manual_restart: Field<Spread>,
    /// The probability that a restart on the same node brings a failed resource online: 0 to 1, or such as
    /// "99%". Default 1.
    pub restart_success: Field<Share>,
    /// Recurring failures other than the loss of a node.
    pub failure: Vec<Located<FailureDocument>>,
    /// Recurring packages, which are interrupted when the service stops.
    pub package_run: Vec<Located<PackageRunDocument>>,
}

/// A recurring package that runs through the SSIS service. A bare number is hours; a plain duration is
/// exactly that long.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct PackageRunDocument {
    /// The service that runs the package, or its resource, as in a script. A clustered service moves with its
    /// resource.
    pub target: Field<String>,
    /// The node that runs the service, if `target` names a service and not a resource.
    pub node: Field<String>,
    /// The name of the SSIS package.
    pub package: Field<String>,
    /// The time between starts, from 1 s: fixed, uniform or exponential. A fixed schedule starts at a random
    /// point of the interval.
    pub every: Field<Spread>,
    /// How long one run of the package takes, at most 30 days.
    pub lasts: Field<Spread>,
}

/// A recurring failure: one fault, on one target or on several at once.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct FailureDocument {
    /// The name of the failure in the list of causes. Default: the verb and its targets.
    pub name: Field<String>,
    /// The fault: "node-power-off", "network-cut", "witness-loss", "service-kill", "service-hang",
    /// "dll-hang", "disk-path-loss", "disk-corrupt", "ip-conflict", "dns-loss", "ad-loss" or "fail".
    #[serde(rename = "do")]
    pub verb: Field<String>,
    /// The node, network, resource or service that fails, as in a script.
    pub target: Field<String>,
    /// Several targets that fail together, such as a rack or a site.
    pub targets: Vec<Located<String>>,
    /// The node on which the target fails, as in a script.
    pub node: Field<String>,
    /// The two sides that a `network-cut` separates, as in a script.
    pub between: Field<Vec<Located<Side>>>,
    /// The network that a `network-cut` is limited to, as in a script.
    pub on: Field<String>,
    /// The time from one repair to the next failure.
    pub mttf: Field<Spread>,
    /// The time to repair. "service-kill" and "fail" end immediately and have none, except for the SQL Server
    /// of an availability group: somebody starts it after `mttr`, by default `manual-restart`.
    pub mttr: Field<Spread>,
    /// Whether all targets are repaired "together", or "each" separately while the failure can recur. Default
    /// "together".
    pub repair: Field<String>,
}

/// The cost of sending a package between the SSIS service and msdb, for `compare`.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct TransferDocument {
    /// The size of a package, up to 1024 GB: bytes, or text in B, KB, MB or GB such as "5MB". A KB has 1024
    /// bytes. Default 5 MB (assumed).
    pub package_size: Field<Quantity>,
    /// The speed between two nodes, 1 Kbps to 10000 Gbps: bits per second, or text in bps, Kbps, Mbps or Gbps
    /// such as "1Gbps". A Kbps is 1000 bps. Default 1 Gbps (assumed).
    pub link_speed: Field<Quantity>,
    /// Network round trips per load or save, 0 to 1000000. Default 10 (assumed).
    pub round_trips: Field<u32>,
    /// The time of one round trip, 0 to 3600000 ms. Default 1 (assumed).
    pub round_trip_time: Field<Quantity>,
}

/// A warning that you know and accept.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct AcknowledgeDocument {
    /// The code of the rule, such as `SSIS001`. All its warnings are acknowledged.
    pub rule: Field<String>,
    /// Why you accept the warning, printed with the finding. A missing reason gets a warning (SYN012).
    pub reason: Field<String>,
    /// The expiry date as `YYYY-MM-DD`, printed with the reason and checked only with
    /// `validate --today DATE`. An expired acknowledgment no longer applies, and gets a warning (SYN012).
    pub until: Field<String>,
}

/// An availability requirement: what a client can do, or the state of a role or resource, or both. `sweep`
/// looks for faults that break it, and `run` checks it if the scenario has `promises` in `[expect]`.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct PromiseDocument {
    /// The client that the promise is about.
    pub client: Field<String>,
    /// The request of the client that must be allowed: "list-msdb", "load-msdb", "save-msdb",
    /// "list-file-system", "load-file-system" or "save-file-system".
    pub can: Field<String>,
    /// The package that the client loads, saves or looks for in a list.
    pub package: Field<String>,
    /// The resource that must be in the state `is`. Use this or `group`.
    pub resource: Field<String>,
    /// The role that must be in the state `is`. Use this or `resource`.
    pub group: Field<String>,
    /// The required state, as `[expect]` writes it, or "as-intended": SSIS is Online with the intended
    /// configuration.
    pub is: Field<String>,
    /// How soon after the last fault the promise must hold. Default: once the cluster is stable.
    pub within: Field<Quantity>,
    /// The faults that the promise covers: "any-one-loss", "any-two-losses" or "any-losses" of nodes, or
    /// "any-one-fault", "any-two-faults" or "any-faults" of any kind. Without a number, as many as `sweep`
    /// simulates. Only "site-loss" covers the loss of a site, and it covers nothing else. Required.
    pub after: Field<String>,
}
