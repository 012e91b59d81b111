//! SQL Server availability groups: their replicas, health check and listeners.

use super::assumptions::{Assumption, Assumptions};
use super::estate::Estate;
use super::ids::{GroupId, NodeId, NodeSet, ReplicaId, ResourceId, ServiceId};
use super::resource::{Resource, ResourceKind};
use super::service::ServiceKind;
use super::time::Millis;
use super::version::SqlVersion;

/// The name of the SSIS catalog database.
pub const SSISDB: &str = "SSISDB";

/// A SQL Server availability group whose replicas are listed in the estate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AvailabilityGroup {
    /// Its cluster resource.
    pub resource: ResourceId,
    /// Its replicas, in the order in which they were added (`ag:AG-14`). Never empty.
    pub replicas: Vec<ReplicaId>,
    /// The primary replica when a scenario starts.
    pub primary: ReplicaId,
    /// `DB_FAILOVER`: whether a database that goes offline triggers a failover (`ag:AG-17`).
    pub db_failover: bool,
    /// `REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT`: how many secondaries must confirm each commit
    /// (`ag:AG-09`).
    pub required_synchronized_secondaries: u8,
    /// The names of its databases, sorted; `None` where the estate does not state them.
    pub databases: Option<Vec<String>>,
    /// The possible owners of its resource, if the estate lists them. They apply only until SQL Server
    /// overwrites them (`ag:AG-40`), so the resource itself lists every node that can ever be an owner.
    pub stated_possible_owners: Option<NodeSet>,
}

impl AvailabilityGroup {
    /// Whether the SSIS catalog is one of its databases (`ag:AG-110`).
    pub fn has_ssisdb(&self) -> bool {
        self.databases.iter().flatten().any(|name| name.eq_ignore_ascii_case(SSISDB))
    }
}

/// The network name of an availability group (`ag:AG-80`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Listener {
    /// Its cluster resource.
    pub resource: ResourceId,
    /// The resource of its availability group.
    pub availability_group: ResourceId,
    /// `RegisterAllProvidersIP`: whether offline addresses are registered in DNS too (`ag:AG-81`).
    pub register_all_providers_ip: bool,
    /// `HostRecordTTL`: how long clients may cache an address (`ag:AG-82`).
    pub host_record_ttl: Millis,
}

/// An instance of SQL Server with its own copy of the databases (`ag:AG-01`).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Replica {
    /// The resource of its availability group.
    pub availability_group: ResourceId,
    /// `replica_server_name`, as the estate writes it.
    pub server_name: String,
    /// The SQL Server instance that hosts the replica.
    pub instance: Instance,
    /// The availability and failover modes when a scenario starts.
    pub modes: ReplicaModes,
    /// `SESSION_TIMEOUT`: how long the primary waits for this replica before it continues without it
    /// (`ag:AG-06`).
    pub session_timeout: Millis,
    /// The synchronization state when a scenario starts.
    pub synchronization_state: SynchronizationState,
    /// Whether the synchronization state was not imported, so that the default for the replica's mode is
    /// used.
    pub state_is_unknown: bool,
    /// The time that the replica needs to catch up with the primary; `None` is assumed to be zero
    /// (`ag:AG-08`).
    pub catch_up_time: Option<Millis>,
    /// The measured lag behind the primary, if known.
    pub estimated_data_loss: Option<Millis>,
    /// The service account of its instance, where it is known.
    pub account: Option<String>,
    /// The permissions that `NT AUTHORITY\SYSTEM` lacks on the instance. If `None`, it is assumed to have
    /// them all (`ag:AG-90`).
    pub missing_permissions: Option<Vec<SystemPermission>>,
}

impl Replica {
    /// Whether the cluster can log on to its instance and bring the availability group online (`ag:AG-90`).
    pub fn admits_cluster(&self, assumptions: &Assumptions) -> bool {
        let by_default = || assumptions.is(Assumption::SystemPermissions, "granted");
        self.missing_permissions.as_ref().map_or_else(by_default, Vec::is_empty)
    }
}

/// The instance of SQL Server that hosts a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Instance {
    /// A service of one node. The cluster neither starts nor stops it.
    StandAlone(ServiceId),
    /// A failover cluster instance, by its `SQL Server` resource (`ag:AG-91`).
    Clustered(ResourceId),
}

/// The availability mode and the failover mode of a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct ReplicaModes {
    /// `AVAILABILITY_MODE`: whether commits wait for the replica.
    pub availability: AvailabilityMode,
    /// `FAILOVER_MODE`: whether the cluster may fail over to the replica by itself.
    pub failover: FailoverMode,
}

impl ReplicaModes {
    /// Whether the availability mode is `SYNCHRONOUS_COMMIT`.
    pub fn is_synchronous(self) -> bool {
        self.availability == AvailabilityMode::SynchronousCommit
    }

    /// Whether the failover mode is `AUTOMATIC`.
    pub fn is_automatic(self) -> bool {
        self.failover == FailoverMode::Automatic
    }

    /// Whether SQL Server accepts this combination of modes (`ag:AG-04`).
    pub fn is_valid(self) -> bool {
        self.is_synchronous() || !self.is_automatic()
    }
}

/// A change of one mode of a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ModeChange {
    /// A new `AVAILABILITY_MODE`.
    Availability(AvailabilityMode),
    /// A new `FAILOVER_MODE`.
    Failover(FailoverMode),
}

impl ModeChange {
    /// The estate file keys of the two modes, in variant order.
    pub const KEYS: [&'static str; 2] = ["availability-mode", "failover-mode"];

    /// The change as an estate file key and value.
    pub fn key_and_value(self) -> (&'static str, &'static str) {
        match self {
            ModeChange::Availability(mode) => (Self::KEYS[0], mode.name()),
            ModeChange::Failover(mode) => (Self::KEYS[1], mode.name()),
        }
    }

    /// Returns `modes` with this change applied.
    pub fn apply_to(self, modes: ReplicaModes) -> ReplicaModes {
        match self {
            ModeChange::Availability(availability) => ReplicaModes { availability, ..modes },
            ModeChange::Failover(failover) => ReplicaModes { failover, ..modes },
        }
    }
}

/// The maximum numbers of replicas in one availability group, including the primary (`ag:AG-02`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReplicaLimits {
    /// Maximum replicas in total.
    pub replicas: usize,
    /// Maximum replicas with `SYNCHRONOUS_COMMIT`.
    pub synchronous: usize,
    /// Maximum replicas with `AUTOMATIC` failover.
    pub automatic: usize,
}

impl ReplicaLimits {
    /// The limits of a SQL Server release, or of the latest release if it is unknown.
    pub fn of(release: Option<SqlVersion>) -> ReplicaLimits {
        let (replicas, synchronous, automatic) = match release {
            Some(release) if release <= SqlVersion::Sql2012 => (5, 3, 2),
            Some(SqlVersion::Sql2014) => (9, 3, 2),
            Some(SqlVersion::Sql2016 | SqlVersion::Sql2017) => (9, 3, 3),
            _ => (9, 5, 5),
        };
        ReplicaLimits { replicas, synchronous, automatic }
    }
}

/// The three kinds of failover (`ag:AG-10`, `AG-50`, `AG-51`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FailoverKind {
    /// The cluster moves the role to an automatic partner.
    Automatic,
    /// A person fails over to a synchronized replica.
    Planned,
    /// A person forces the failover and accepts data loss.
    Forced,
}

impl FailoverKind {
    /// The name used in output.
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
    /// No transaction is lost.
    None,
    /// The estate does not say whether the new primary has every transaction.
    Unknown,
    /// The transactions that the new primary had not received are lost.
    Possible {
        /// The replica's measured lag plus the simulated time that the primary ran without it; `None` if
        /// unknown.
        estimate: Option<Millis>,
    },
}

impl DataLoss {
    /// The name used in files and output.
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
            /// Every value, with its name in SQL Server.
            pub const NAMED: &'static [(&'static str, $type)] = &[$(($name, $type::$variant)),*];

            /// Its name in SQL Server.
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
    /// The role of a replica (`ag:AG-70` to `AG-72`).
    ReplicaRole { Primary "PRIMARY", Secondary "SECONDARY", Resolving "RESOLVING" }
    /// A permission that the cluster needs on an instance (`ag:AG-90`).
    SystemPermission {
        AlterAnyAvailabilityGroup "ALTER ANY AVAILABILITY GROUP", ConnectSql "CONNECT SQL",
        ViewServerState "VIEW SERVER STATE"
    }
}

impl Estate {
    /// The availability group of a resource, if the estate states its replicas.
    #[inline]
    pub fn availability_group(&self, resource: ResourceId) -> Option<&AvailabilityGroup> {
        let found = self.availability_groups.binary_search_by_key(&resource, |group| group.resource);
        found.ok().map(|position| &self.availability_groups[position])
    }

    /// The availability group in a role, if the estate states its replicas.
    #[inline]
    pub fn availability_group_in(&self, role: GroupId) -> Option<&AvailabilityGroup> {
        if self.availability_groups.is_empty() {
            return None;
        }
        self.groups[role].resources.iter().find_map(|resource| self.availability_group(*resource))
    }

    /// The stand-alone SQL Server instances on a node: database engine services that no cluster resource
    /// controls.
    pub fn instances_on(&self, node: NodeId) -> impl Iterator<Item = ServiceId> {
        self.services_on(node).filter(move |service| {
            let ServiceKind::SqlServer { instance } = &self.services[*service].kind else { return false };
            let runs_it = |resource: &Resource| match &resource.kind {
                ResourceKind::SqlServer { instance_name, .. } => {
                    instance_name.eq_ignore_ascii_case(instance) && resource.possible_owners.contains(node)
                }
                ResourceKind::GenericService { installed, .. } => installed[node] == Some(*service),
                _ => false,
            };
            !self.resources.iter().any(runs_it)
        })
    }

    /// The nodes on which the instance of a replica can run.
    pub fn replica_nodes(&self, replica: ReplicaId) -> NodeSet {
        match self.replicas[replica].instance {
            Instance::StandAlone(service) => NodeSet::of(self.services[service].node),
            Instance::Clustered(instance) => {
                let members = self.groups[self.resources[instance].group].resources.iter();
                members.fold(self.cluster.all_nodes(), |nodes, member| {
                    nodes.intersection(self.resources[*member].possible_owners)
                })
            }
        }
    }

    /// The replica of an availability group that can run on a node, preferring a stand-alone one.
    pub fn replica_on(&self, group: &AvailabilityGroup, node: NodeId) -> Option<ReplicaId> {
        let there =
            group.replicas.iter().copied().filter(|replica| self.replica_nodes(*replica).contains(node));
        there.min_by_key(|replica| matches!(self.replicas[*replica].instance, Instance::Clustered(_)))
    }
}
