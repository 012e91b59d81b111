//! Cluster resources, with their types and policies.

use std::sync::Arc;

use super::capacity::Units;
use super::dependency::DependencyExpression;
use super::ids::{CheckpointId, GroupId, IdVec, NetworkId, NodeId, NodeSet, ResourceId, ServiceId};
use super::service::NetworkIdentity;
use super::time::{Millis, Timing};

/// A cluster resource with its restart, health check and timeout policies.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Resource {
    /// The name of the resource.
    pub name: String,
    /// Its type and private properties.
    pub kind: ResourceKind,
    /// The type's display name, as written.
    pub type_name: String,
    /// The group it belongs to.
    pub group: GroupId,
    /// The nodes it may run on; every node when no list is set (`wsfc:W-PLC-02`).
    pub possible_owners: NodeSet,
    /// The resources that must be online first.
    pub depends_on: DependencyExpression,
    /// The resources that depend on this one.
    pub dependents: Vec<ResourceId>,
    /// `RestartAction`: whether a failure leads to a restart and to a failover (`wsfc:W-RST-01`, `W-RST-02`).
    pub restart_action: RestartAction,
    /// `RestartThreshold`: the maximum restarts on one node per restart period (`wsfc:W-RST-03`).
    pub restart_threshold: u32,
    /// `RestartPeriod`: the period in which restarts count toward the threshold.
    pub restart_period: Millis,
    /// `RestartDelay`: the wait between a failure and the restart.
    pub restart_delay: Millis,
    /// `RetryPeriodOnFailure`: the wait until a resource that was left Failed is tried again; `None` is never
    /// (`wsfc:W-RST-09`).
    pub retry_period_on_failure: Option<Millis>,
    /// `PendingTimeout`, at least 10 ms: the longest time that a pending call may go without reporting
    /// progress (`wsfc:W-RES-04`).
    pub pending_timeout: Millis,
    /// `DeadlockTimeout`, at least 1 s: a call that has not returned after this time is a deadlock
    /// (`wsfc:W-HP-06`).
    pub deadlock_timeout: Millis,
    /// How often the DLL reports progress while a call is pending; `None`: not at all (`wsfc:W-RES-04`).
    pub reports_progress_every: Option<Millis>,
    /// `LooksAlivePollInterval`: the time between basic health checks (`wsfc:W-HP-01`); `None` if the DLL
    /// detects failures by itself (`wsfc:W-HP-03`).
    pub looks_alive_poll_interval: Option<Millis>,
    /// `IsAlivePollInterval`: the time between thorough health checks (`wsfc:W-HP-01`).
    pub is_alive_poll_interval: Millis,
    /// `SeparateMonitor`: whether its DLL runs in a monitor process of its own (`wsfc:W-HP-07`).
    pub separate_monitor: bool,
    /// `MaintenanceMode`: whether and how health checks are suspended (`wsfc:W-RES-14`).
    pub maintenance_mode: MaintenanceMode,
    /// Whether it is locked, so that an administrator cannot bring it online, take it offline or move it
    /// (`wsfc:W-RES-13`).
    pub locked: bool,
    /// `EmbeddedFailureAction`, 0 to 2. It is stored only, because it applies only to virtual machines
    /// (`wsfc:W-HP-10`).
    pub embedded_failure_action: u8,
    /// The CPU and memory that it uses on its node while online.
    pub load: Units,
    /// The time that it takes to come online.
    pub online_time: Timing,
    /// The time that it takes to go offline.
    pub offline_time: Timing,
    /// Whether the online or offline time is a built-in default, not stated for the resource or its type.
    pub times_are_assumed: bool,
    /// Whether it is online when the scenario starts.
    pub starts_online: bool,
    /// Whether it is Failed when the scenario starts.
    pub starts_failed: bool,
    /// A configuration error that makes every Online call fail.
    pub defect: Option<Defect>,
    /// The IP addresses, DNS names and volumes that it shares with other resources.
    pub shared_identifiers: Vec<SharedIdentifier>,
    /// `PersistentState`: whether it is meant to be online (`wsfc:W-RES-11`).
    pub persistent_state: bool,
    /// Whether it refuses planned moves while it is online (`wsfc:W-MOVE-03`).
    pub vetoes_moves: bool,
    /// Its registry checkpoints when the scenario starts.
    pub checkpoints: Vec<CheckpointId>,
    /// Whether its restart policy is the assumed default that setup gives a SQL Server Agent
    /// (`wsfc:W-SQL-06`).
    pub restart_action_is_assumed: bool,
    /// `LeaseTimeout`: the timeout of the lease between SQL Server and the cluster. Only an availability
    /// group has one.
    pub lease_timeout: Option<Millis>,
    /// The health check of an availability group with replicas, which watches the instance of the primary (`ag:AG-20`).
    pub primary_health: Option<SqlHealth>,
}

/// A configuration error with which a resource cannot come online on any node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Defect {
    /// It depends on no resource of this type, which its own type requires (`wsfc:W-DEP-08`).
    MissingDependency(&'static str),
    /// Its address is malformed or reserved.
    InvalidAddress,
    /// Its subnet mask is malformed.
    InvalidSubnetMask,
    /// Its address is no host address of its network (`wsfc:W-IP-01`).
    AddressOutsideNetwork,
    /// Its DNS name is that of a node.
    NameOfNode,
    /// Its DNS name is that of the cluster.
    NameOfCluster,
}

/// An address, DNS name or volume that several resources are configured with, but only one can hold at a
/// time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SharedIdentifier {
    /// The kind of identifier.
    pub kind: IdentifierKind,
    /// The resources that are configured with it, in ascending order.
    pub users: Arc<[ResourceId]>,
}

/// Kinds of identifiers that must be unique.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IdentifierKind {
    /// An IP address: unique in the network.
    Address,
    /// A DNS name: unique in the network.
    DnsName,
    /// A drive letter or mount point: unique on each node.
    Volume,
}

/// `RestartAction`: the cluster's response when a resource fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RestartAction {
    /// 0: leave it Failed.
    DontRestart,
    /// 1: restart it on the same node, and never fail the group over.
    RestartNoNotify,
    /// 2: restart it on the same node, then fail the group over.
    RestartNotify,
}

/// `MaintenanceMode` of a resource, in Microsoft's order (`wsfc:W-RES-14`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub enum MaintenanceMode {
    /// 0: not in maintenance.
    #[default]
    Off,
    /// 1: health check failures are ignored.
    HealthIgnored,
    /// 2: the resource is offline internally, but its reported state does not change.
    OfflineInside,
    /// 3: the resource is released, and the node no longer uses it.
    Released,
}

/// The type of a resource, with its private properties.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ResourceKind {
    /// `Generic Service`: a Windows service that the cluster starts and stops.
    GenericService {
        /// `ServiceName`: the name of the Windows service.
        service_name: String,
        /// The service on each node; `None` where it is not installed.
        installed: IdVec<NodeId, Option<ServiceId>>,
        /// The network name whose identity the service sees, when `UseNetworkName` is 1 and the
        /// resource depends on one (`wsfc:W-GS-06`).
        network_name: Option<ResourceId>,
    },
    /// `Physical Disk`: a clustered disk.
    PhysicalDisk,
    /// `IP Address`: an address that moves with its group.
    IpAddress {
        /// `Network`: the cluster network its address is in; `None` where the estate does not tell (`wsfc:W-IP-01`).
        network: Option<NetworkId>,
    },
    /// `Network Name`: a DNS name that moves with its group.
    NetworkName {
        /// The name clients use.
        dns_name: String,
    },
    /// `SQL Server`: a failover cluster instance.
    SqlServer {
        /// `VirtualServerName`: the server name that clients connect to.
        virtual_server_name: String,
        /// `InstanceName`; `MSSQLSERVER` is the default instance.
        instance_name: String,
        /// The settings of its health check.
        health: SqlHealth,
        /// The identity that it has on the network.
        identity: NetworkIdentity,
        /// The TCP port that clients use. Without one, they connect by instance name.
        tcp_port: Option<u16>,
    },
    /// `SQL Server Agent`: the job scheduler of a failover cluster instance.
    SqlServerAgent,
    /// A witness, or a type without simulated behavior of its own.
    Other,
}

/// The health check of a failover cluster instance (`wsfc:W-SQL-01`, `W-SQL-02`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SqlHealth {
    /// `HealthCheckTimeout`, at least 15 s. `sp_server_diagnostics` reports at a third of this interval.
    pub health_check_timeout: Millis,
    /// `FailureConditionLevel`, 0 to 5. A higher level treats more kinds of problems as failures.
    pub failure_condition_level: u8,
    /// The component errors that `sp_server_diagnostics` reports.
    pub components: Components,
}

/// The `sp_server_diagnostics` components whose errors can fail the resource; `true` is an error. Warnings,
/// `io_subsystem` and `events` never do (`wsfc:W-SQL-02`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Components {
    /// An error in `system`, which counts from failure condition level 3.
    pub system: bool,
    /// An error in `resource`, which counts from failure condition level 4.
    pub resource: bool,
    /// An error in `query_processing`, which counts at failure condition level 5.
    pub query_processing: bool,
}

impl Components {
    /// The first component whose error fails the resource at this failure condition level, with the lowest
    /// level at which it does.
    pub fn error_at(self, level: u8) -> Option<(&'static str, u8)> {
        let errors = [
            (self.system, "system", 3),
            (self.resource, "resource", 4),
            (self.query_processing, "query_processing", 5),
        ];
        errors
            .into_iter()
            .find(|(error, _, from)| *error && *from <= level)
            .map(|(_, name, from)| (name, from))
    }
}

impl SqlHealth {
    /// The time between two results of `sp_server_diagnostics`, rounded down to milliseconds.
    pub fn repeat_interval(self) -> Millis {
        Millis(self.health_check_timeout.0 / 3)
    }
}

impl Resource {
    /// How long a pending call may go without progress before the cluster terminates it (`wsfc:W-RES-05`).
    pub fn pending_limit(&self) -> Millis {
        self.pending_timeout.min(self.deadlock_timeout)
    }

    /// Whether a pending call that takes `time` completes before it times out. A call that ends exactly at
    /// the limit completes (`wsfc:W-RES-04`).
    pub fn completes_in_time(&self, time: Millis) -> bool {
        let limit = self.pending_limit();
        time <= limit || self.reports_progress_every.is_some_and(|every| every <= limit)
    }

    /// Former name of [`Self::completes_in_time`].
    #[deprecated(note = "renamed: `completes_in_time`")]
    #[doc(hidden)]
    pub fn is_patient(&self, time: Millis) -> bool {
        self.completes_in_time(time)
    }

    /// The health check of a failover cluster instance, or of an availability group with replicas.
    pub fn sql_health(&self) -> Option<SqlHealth> {
        match self.kind {
            ResourceKind::SqlServer { health, .. } => Some(health),
            _ => self.primary_health,
        }
    }

    /// Whether it is a failover cluster instance or an availability group.
    pub fn is_database(&self) -> bool {
        matches!(self.kind, ResourceKind::SqlServer { .. }) || self.is_availability_group()
    }

    /// Whether it is an availability group, the only type with a lease.
    pub fn is_availability_group(&self) -> bool {
        self.lease_timeout.is_some()
    }

    /// Whether the resource takes or loses a disk reservation (`wsfc:W-DISK-01`).
    pub fn is_disk(&self) -> bool {
        matches!(self.kind, ResourceKind::PhysicalDisk)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_level_adds_one_component() {
        let one = |number: u8| Components {
            system: number == 0,
            resource: number == 1,
            query_processing: number == 2,
        };
        for level in 0..=5 {
            let counts = [0, 1, 2].map(|number| one(number).error_at(level).is_some());
            assert_eq!(counts, [level >= 3, level >= 4, level >= 5], "level {level}");
        }
        assert_eq!(Components::default().error_at(5), None);
    }
}
