//! SQL Server availability groups: their replicas, health check and listeners.

use std::sync::Arc;

use super::assumptions::{Assumptions, assumed};
use super::estate::Estate;
use super::flaw::FlawKind;
use super::ids::{GroupId, NodeId, NodeSet, ReplicaId, ResourceId, ServiceId};
use super::resource::{Resource, ResourceKind};
use super::server_object::{DirectClient, ServerObject, ServerObjectKind};
use super::service::ServiceKind;
use super::time::Millis;
use super::version::SqlVersion;

/// The name of the SSIS catalog database.
pub const SSISDB: &str = "SSISDB";

/// A SQL Server availability group whose replicas are listed in the estate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AvailabilityGroup {
    /// The cluster resource of the availability group.
    pub resource: ResourceId,
    /// The replicas of the availability group, in the order in which they were added (`ag:AG-14`). Never
    /// empty.
    pub replicas: Vec<ReplicaId>,
    /// The primary replica when a scenario starts.
    pub initial_primary: ReplicaId,
    /// The replicas whose instance does not run when a scenario starts. One that has not answered during an outage
    /// of its group is among them.
    pub stopped_instances: Vec<ReplicaId>,
    /// `DB_FAILOVER`: whether a database that goes offline triggers a failover (`ag:AG-17`).
    pub db_failover: bool,
    /// `REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT`: how many secondaries must confirm each commit
    /// (`ag:AG-09`).
    pub required_synchronized_secondaries: u8,
    /// The sorted names of the availability group's databases; `None` if the estate does not list them.
    pub databases: Option<Vec<String>>,
    /// The possible owner nodes of the availability group's resource, if the estate lists them. They apply
    /// only until SQL Server overwrites them (`ag:AG-40`), so the resource itself lists every node that can
    /// ever be an owner.
    pub initial_possible_owners: Option<NodeSet>,
    /// `AUTOMATED_BACKUP_PREFERENCE`: where backup jobs are told to run (`ag:AG-133`).
    pub backup_preference: BackupPreference,
    /// Whether the group has logins and jobs of its own (`ag:AG-122`).
    pub is_contained: bool,
    /// Whether the group is known to have no listener.
    pub lacks_listener: bool,
    /// The objects of the instances that are not the same on all replicas, by kind and name.
    pub server_objects: Arc<[ServerObject]>,
    /// The clients that bypass the listener, by name.
    pub direct_clients: Arc<[DirectClient]>,
    /// The databases whose log is read by transactional replication or change data capture.
    pub replicated_databases: Vec<String>,
    /// Its links to other clusters, by the name of the other side.
    pub links: Vec<super::distributed::Link>,
    /// The sizes and rates of the logs of its databases.
    pub logs: Arc<super::space::GroupLogs>,
}

impl AvailabilityGroup {
    /// Returns whether the instance of the first primary is stopped, so that the group is not online whatever its
    /// stated state.
    pub fn is_primary_stopped(&self) -> bool {
        self.stopped_instances.contains(&self.initial_primary)
    }

    /// Iterates over the kinds of object that stay on their instance when the group fails over.
    pub fn kinds_left_behind(&self) -> impl Iterator<Item = ServerObjectKind> {
        // A contained group can have linked servers and credentials in its own master database too.
        ServerObjectKind::all().filter(|kind| !self.is_contained || *kind == ServerObjectKind::Database)
    }

    /// Returns whether the availability group contains SSISDB, the SSIS catalog database (`ag:AG-110`).
    pub(crate) fn has_ssisdb(&self) -> bool {
        self.databases.iter().flatten().any(|name| name.eq_ignore_ascii_case(SSISDB))
    }
}

/// An availability group listener: the network name that clients connect to (`ag:AG-80`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Listener {
    /// The listener's `Network Name` resource.
    pub resource: ResourceId,
    /// The resource of the availability group that the listener belongs to.
    pub availability_group: ResourceId,
    /// `RegisterAllProvidersIP`: whether offline addresses are registered in DNS too (`ag:AG-81`).
    pub register_all_providers_ip: bool,
    /// `HostRecordTTL`: how long clients may cache an address (`ag:AG-82`).
    pub host_record_ttl: Millis,
}

/// An availability group replica: a SQL Server instance with its own copy of the databases (`ag:AG-01`).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Replica {
    /// The resource of the availability group that the replica belongs to.
    pub availability_group: ResourceId,
    /// `replica_server_name`: the name of the replica's SQL Server instance, as written in the estate.
    pub server_name: String,
    /// The SQL Server instance that hosts the replica.
    pub instance: ReplicaInstance,
    /// The replica's availability and failover modes when a scenario starts.
    pub modes: ReplicaModes,
    /// `SESSION_TIMEOUT`: how long the primary waits for this replica before it continues without it
    /// (`ag:AG-06`).
    pub session_timeout: Millis,
    /// The replica's synchronization state when a scenario starts.
    pub synchronization_state: SynchronizationState,
    /// Whether the synchronization state was not imported, so that the default for the replica's mode is
    /// used.
    pub synchronization_state_is_unknown: bool,
    /// The databases of the group that the replica has not joined when a scenario starts.
    pub missing_databases: Vec<String>,
    /// The time that the replica needs to catch up with the primary; `None` is assumed to be zero
    /// (`ag:AG-08`).
    pub catch_up_time: Option<Millis>,
    /// The replica's measured lag behind the primary, if known.
    pub estimated_data_loss: Option<Millis>,
    /// The service account of the replica's SQL Server instance, if known.
    pub account: Option<String>,
    /// An index for that account, if the group has a listener. Replicas of a group with the same index share
    /// an account, however it is spelled.
    pub listener_account: Option<usize>,
    /// The permissions that `NT AUTHORITY\SYSTEM` lacks on the replica's SQL Server instance. If `None`, the
    /// assumption `system-permissions` decides (`ag:AG-90`).
    pub missing_permissions: Option<Vec<SystemPermission>>,
    /// The release of a stand-alone instance, if one of its replicas states it. Else it has that of its node.
    pub release: Option<SqlVersion>,
    /// The kinds of object that were read on the instance.
    pub compared: Vec<ServerObjectKind>,
    /// `BACKUP_PRIORITY`: the highest is preferred for backups, and 0 never.
    pub backup_priority: u32,
    /// The clients that the replica accepts as a secondary.
    pub secondary_connections: SecondaryConnections,
    /// The clients that the replica accepts as the primary.
    pub primary_connections: PrimaryConnections,
    /// `READ_ONLY_ROUTING_LIST`: where it sends readers as the primary. Each item is a set of replicas that
    /// share the load (`ag:AG-134`).
    pub routing_list: Vec<Vec<ReplicaId>>,
    /// The measured time that it needs for its redo queue (`ag:AG-135`).
    pub redo_time: Option<Millis>,
    /// The build of its instance, such as `16.0.4135.4`; `None` if it was not read.
    pub product_version: Option<String>,
    /// The databases whose log its instance has backed up within a day; `None` if that was not read.
    pub log_backups: Option<Vec<String>>,
    /// The databases whose data movement was suspended when it was read.
    pub suspended_databases: Vec<String>,
    /// The computers that were reading from it as a secondary.
    pub readers: Vec<String>,
    /// When the replica query ran on its instance, as the estate states it.
    pub read_at: Option<String>,
    /// Whether its instance is known to have an enabled job for log backups.
    pub has_backup_job: bool,
    /// Whether trace flag 1448 lets replication go on without asynchronous secondaries while it is the primary.
    pub has_trace_flag_1448: bool,
    /// What else was measured on its instance.
    pub health: super::replica_health::ReplicaHealth,
}

impl Replica {
    /// Returns whether the cluster can log on to the replica's SQL Server instance and bring the availability
    /// group online (`ag:AG-90`).
    pub(crate) fn grants_cluster_permissions(&self, assumptions: &Assumptions) -> bool {
        let by_default = || assumptions.has(assumed::SystemPermissions::Granted);
        self.missing_permissions.as_ref().map_or_else(by_default, Vec::is_empty)
    }
}

/// The instance of SQL Server that hosts a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReplicaInstance {
    /// A stand-alone SQL Server service on one node. The cluster neither starts nor stops it.
    StandAlone(ServiceId),
    /// A failover cluster instance, identified by its `SQL Server` resource (`ag:AG-91`).
    Clustered(ResourceId),
}

/// The availability mode and the failover mode of a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct ReplicaModes {
    /// `AVAILABILITY_MODE`: whether commits wait for the replica.
    pub availability_mode: AvailabilityMode,
    /// `FAILOVER_MODE`: whether the cluster may fail over to the replica by itself.
    pub failover_mode: FailoverMode,
}

impl ReplicaModes {
    /// Returns whether the availability mode is `SYNCHRONOUS_COMMIT`.
    pub fn is_synchronous(self) -> bool {
        self.availability_mode == AvailabilityMode::SynchronousCommit
    }

    /// Returns whether the failover mode is `AUTOMATIC`.
    pub fn is_automatic(self) -> bool {
        self.failover_mode == FailoverMode::Automatic
    }

    /// Returns whether SQL Server accepts this combination of modes (`ag:AG-04`).
    pub fn is_valid(self) -> bool {
        self.is_synchronous() || !self.is_automatic()
    }
}

/// A change of a replica's availability mode or failover mode.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ModeChange {
    /// A change of a replica's `AVAILABILITY_MODE` to this value.
    Availability(AvailabilityMode),
    /// A change of a replica's `FAILOVER_MODE` to this value.
    Failover(FailoverMode),
}

impl ModeChange {
    /// The estate file keys for a replica's availability mode and failover mode, in variant order.
    pub const KEYS: [&'static str; 2] = ["availability-mode", "failover-mode"];

    /// Returns the mode change as an estate file key and its value.
    pub fn key_and_value(self) -> (&'static str, &'static str) {
        match self {
            ModeChange::Availability(mode) => (Self::KEYS[0], mode.name()),
            ModeChange::Failover(mode) => (Self::KEYS[1], mode.name()),
        }
    }

    /// Returns `modes` with this change applied.
    pub fn apply_to(self, modes: ReplicaModes) -> ReplicaModes {
        match self {
            ModeChange::Availability(availability) => {
                ReplicaModes { availability_mode: availability, ..modes }
            }
            ModeChange::Failover(failover) => ReplicaModes { failover_mode: failover, ..modes },
        }
    }
}

/// The maximum numbers of replicas in one availability group, including the primary (`ag:AG-02`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReplicaLimits {
    /// The maximum number of replicas in an availability group.
    pub max_replicas: usize,
    /// The maximum number of replicas with `SYNCHRONOUS_COMMIT`.
    pub max_synchronous_replicas: usize,
    /// The maximum number of replicas with `AUTOMATIC` failover.
    pub max_automatic_failover_replicas: usize,
}

impl ReplicaLimits {
    /// Returns the replica limits of a SQL Server release, or of the latest release if it is unknown.
    pub fn for_release(release: Option<SqlVersion>) -> ReplicaLimits {
        let (replicas, synchronous, automatic) = match release {
            Some(release) if release <= SqlVersion::Sql2012 => (5, 3, 2),
            Some(SqlVersion::Sql2014) => (9, 3, 2),
            Some(SqlVersion::Sql2016 | SqlVersion::Sql2017) => (9, 3, 3),
            _ => (9, 5, 5),
        };
        ReplicaLimits {
            max_replicas: replicas,
            max_synchronous_replicas: synchronous,
            max_automatic_failover_replicas: automatic,
        }
    }
}

/// The kind of an availability group failover (`ag:AG-10`, `AG-50`, `AG-51`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FailoverKind {
    /// The cluster fails over by itself, to a replica whose failover mode is `AUTOMATIC`.
    Automatic,
    /// An administrator fails over to a synchronized replica.
    Planned,
    /// An administrator forces the failover and accepts data loss.
    Forced,
}

impl FailoverKind {
    /// Returns the name of the failover kind in output.
    pub fn name(self) -> &'static str {
        match self {
            FailoverKind::Automatic => "automatic",
            FailoverKind::Planned => "planned",
            FailoverKind::Forced => "forced",
        }
    }
}

/// The committed transactions that a failover loses. The order is from best to worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum DataLoss {
    /// The failover loses no committed transaction.
    None,
    /// The estate does not say whether the new primary has every transaction.
    Unknown,
    /// The transactions that the new primary had not received are lost.
    Possible {
        /// The time span of the transactions that the failover loses: the replica's measured lag, plus the
        /// simulated time that the primary ran without that replica; `None` if unknown.
        estimate: Option<Millis>,
    },
}

impl DataLoss {
    /// Returns the greater of two losses. A possible loss without an estimate can be of any size.
    pub(crate) fn worse(self, other: DataLoss) -> DataLoss {
        let unmeasured = DataLoss::Possible { estimate: None };
        if self == unmeasured || other == unmeasured { unmeasured } else { self.max(other) }
    }

    /// Returns the name of the data loss category in files and output.
    pub fn name(self) -> &'static str {
        match self {
            DataLoss::None => "none",
            DataLoss::Unknown => "unknown",
            DataLoss::Possible { .. } => "possible",
        }
    }
}

/// Defines enums of T-SQL keywords: `Type { Variant "KEYWORD", ... }`.
macro_rules! keywords {
    ($($(#[$doc:meta])* $type:ident { $($variant:ident $name:literal),* })*) => {$(
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $type {
            $(#[doc = concat!("`", $name, "`.")] $variant,)*
        }

        impl $type {
            /// Every value of this availability group setting or state, paired with its T-SQL keyword.
            pub const NAMED: &'static [(&'static str, $type)] = &[$(($name, $type::$variant)),*];

            /// Returns the T-SQL keyword for this value of an availability group setting or state.
            pub fn name(self) -> &'static str {
                Self::NAMED[self as usize].0
            }
        }
    )*};
}

keywords! {
    /// Whether a commit waits for a replica (`ag:AG-03`).
    AvailabilityMode { SynchronousCommit "SYNCHRONOUS_COMMIT", AsynchronousCommit "ASYNCHRONOUS_COMMIT" }
    /// Whether the cluster can fail over to a replica, and from it (`ag:AG-04`).
    FailoverMode { Automatic "AUTOMATIC", Manual "MANUAL" }
    /// The synchronization state of a replica's least synchronized database (`ag:AG-05`).
    SynchronizationState {
        Synchronized "SYNCHRONIZED", Synchronizing "SYNCHRONIZING", NotSynchronizing "NOT SYNCHRONIZING"
    }
    /// The role of a replica in its availability group (`ag:AG-70` to `AG-72`).
    ReplicaRole { Primary "PRIMARY", Secondary "SECONDARY", Resolving "RESOLVING" }
    /// A permission that the cluster needs on the SQL Server instance of a replica (`ag:AG-90`).
    SystemPermission {
        AlterAnyAvailabilityGroup "ALTER ANY AVAILABILITY GROUP", ConnectSql "CONNECT SQL",
        ViewServerState "VIEW SERVER STATE"
    }
    /// Where the backups of a group should run (`ag:AG-133`).
    BackupPreference { Primary "PRIMARY", SecondaryOnly "SECONDARY_ONLY", Secondary "SECONDARY", Any "NONE" }
    /// The clients that a secondary accepts (`ag:AG-134`).
    SecondaryConnections { No "NO", ReadOnly "READ_ONLY", All "ALL" }
    /// The clients that a primary accepts (`ag:AG-134`).
    PrimaryConnections { All "ALL", ReadWrite "READ_WRITE" }
}

impl BackupPreference {
    /// Returns whether a replica in this role and with this priority can be the preferred one.
    pub fn admits(self, is_primary: bool, priority: u32) -> bool {
        match self {
            BackupPreference::Primary => is_primary,
            BackupPreference::SecondaryOnly => !is_primary && priority > 0,
            BackupPreference::Secondary | BackupPreference::Any => priority > 0,
        }
    }
}

impl Estate {
    /// Returns the availability group that a resource stands for, if the estate lists its replicas.
    #[inline]
    pub fn availability_group(&self, resource: ResourceId) -> Option<&AvailabilityGroup> {
        let found = self.availability_groups.binary_search_by_key(&resource, |group| group.resource);
        found.ok().map(|position| &self.availability_groups[position])
    }

    /// Returns whether a resource is an availability group whose replicas the estate does not list.
    #[doc(hidden)]
    pub fn is_group_without_replicas(&self, resource: ResourceId) -> bool {
        self.resources[resource].is_availability_group() && self.availability_group(resource).is_none()
    }

    /// Returns the availability group in a clustered role, if the estate lists its replicas.
    #[inline]
    pub fn availability_group_in_role(&self, role: GroupId) -> Option<&AvailabilityGroup> {
        if self.availability_groups.is_empty() {
            return None;
        }
        self.groups[role].resources.iter().find_map(|resource| self.availability_group(*resource))
    }

    /// Returns the stand-alone SQL Server instances on a node: database engine services that no cluster
    /// resource controls.
    pub fn stand_alone_instances_on(&self, node: NodeId) -> impl Iterator<Item = ServiceId> {
        self.services_on(node).filter(move |service| {
            let ServiceKind::SqlServer { instance } = &self.services[*service].kind else { return false };
            let controls_service = |resource: &Resource| match &resource.kind {
                ResourceKind::SqlServer { instance_name, .. } => {
                    instance_name.eq_ignore_ascii_case(instance) && resource.possible_owners.contains(node)
                }
                ResourceKind::GenericService { installed, .. } => installed[node] == Some(*service),
                _ => false,
            };
            !self.resources.iter().any(controls_service)
        })
    }

    /// Returns whether a node has a newer major version than one that has databases open at the start. A failover to
    /// it upgrades them, which cannot be reversed (`ag:AG-101`).
    pub(crate) fn would_upgrade_databases(&self, node: NodeId) -> bool {
        self.groups.ids().any(|role| self.newer_nodes(role).contains(node))
    }

    /// Returns the nodes on which a newer major version of SQL Server would open the databases of a role.
    pub(crate) fn newer_nodes(&self, role: GroupId) -> NodeSet {
        let flaws = self.groups[role].resources.iter().flat_map(|id| &self.resources[*id].flaws);
        let of_instance: NodeSet =
            flaws.filter(|flaw| flaw.kind == FlawKind::NewerVersion).map(|flaw| flaw.node).collect();
        let Some(group) = self.availability_group_in_role(role) else { return of_instance };

        let current = self.release_of_replica(group.initial_primary, self.groups[role].owner_node);
        let is_newer = |node: &NodeId| {
            let replica = self.replica_able_to_run_on(group, *node);
            current.is_some() && replica.and_then(|id| self.release_of_replica(id, *node)) > current
        };
        of_instance.union(self.cluster.nodes.ids().filter(is_newer).collect())
    }

    /// Returns whether a replica starts with an older major version than its primary, and so receives nothing.
    #[doc(hidden)]
    pub fn is_older_than_primary(&self, replica: ReplicaId) -> bool {
        let release = |id| self.release_of_replica(id, self.replica_nodes(id).iter().next()?);
        let group = self.availability_group(self.replicas[replica].availability_group);
        release(replica).is_some()
            && release(replica) < group.and_then(|group| release(group.initial_primary))
    }

    pub(crate) fn release_of_replica(&self, replica: ReplicaId, node: NodeId) -> Option<SqlVersion> {
        self.replicas[replica].release.or_else(|| self.sql_release_on(node))
    }

    /// Returns the nodes on which a replica's SQL Server instance can run.
    pub fn replica_nodes(&self, replica: ReplicaId) -> NodeSet {
        match self.replicas[replica].instance {
            ReplicaInstance::StandAlone(service) => NodeSet::of(self.services[service].node),
            ReplicaInstance::Clustered(instance) => self.unbarred_nodes(self.resources[instance].group),
        }
    }

    /// Returns the replica of an availability group that can run on a node, preferring a stand-alone one.
    pub fn replica_able_to_run_on(&self, group: &AvailabilityGroup, node: NodeId) -> Option<ReplicaId> {
        let candidates =
            group.replicas.iter().copied().filter(|replica| self.replica_nodes(*replica).contains(node));
        candidates
            .min_by_key(|replica| matches!(self.replicas[*replica].instance, ReplicaInstance::Clustered(_)))
    }
}
