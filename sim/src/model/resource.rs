//! Cluster resources, with their types and policies.

use std::sync::Arc;

use super::capacity::Units;
use super::dependency::DependencyExpression;
use super::flaw::{CheckedNodes, Flaw};
use super::ids::{CheckpointId, GroupId, IdVec, NetworkId, NodeId, NodeSet, ResourceId, ServiceId};
use super::service::NetworkIdentity;
use super::time::{Millis, Timing};

/// A cluster resource with its restart, health check and timeout policies.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Resource {
    /// The name of the resource.
    pub name: String,
    /// The resource's type and private properties.
    pub kind: ResourceKind,
    /// The display name of the resource's type, as written in the estate.
    pub type_name: String,
    /// The group that the resource belongs to.
    pub group: GroupId,
    /// The nodes that the resource may run on; every node when no list is set (`wsfc:W-PLC-02`).
    pub possible_owners: NodeSet,
    /// The resources that must be online before this one can start.
    pub depends_on: DependencyExpression,
    /// The resources that depend on this one.
    pub dependents: Vec<ResourceId>,
    /// `RestartAction`: whether a failure leads to a restart and to a failover (`wsfc:W-RST-01`, `W-RST-02`).
    pub restart_action: RestartAction,
    /// `RestartThreshold`: the maximum restarts on one node per restart period (`wsfc:W-RST-03`).
    pub restart_threshold: u32,
    /// `RestartPeriod`: the period in which a resource's restarts count toward the threshold.
    pub restart_period: Millis,
    /// `RestartDelay`: the wait between a failure and the restart.
    pub restart_delay: Millis,
    /// `RetryPeriodOnFailure`: the wait until a resource that was left Failed is tried again; `None` is never
    /// (`wsfc:W-RST-09`).
    pub retry_period_on_failure: Option<Millis>,
    /// `PendingTimeout`, at least 10 ms: the longest time that a pending online or offline call may go
    /// without reporting progress (`wsfc:W-RES-04`).
    pub pending_timeout: Millis,
    /// `DeadlockTimeout`, at least 1 s: a call to the resource DLL that has not returned after this time is a
    /// deadlock (`wsfc:W-HP-06`).
    pub deadlock_timeout: Millis,
    /// The interval at which the resource DLL reports progress while a call is pending; `None` if it never
    /// does (`wsfc:W-RES-04`).
    pub reports_progress_every: Option<Millis>,
    /// `LooksAlivePollInterval`: the time between basic health checks (`wsfc:W-HP-01`); `None` if the DLL
    /// detects failures by itself (`wsfc:W-HP-03`).
    pub looks_alive_poll_interval: Option<Millis>,
    /// `IsAlivePollInterval`: the time between thorough health checks (`wsfc:W-HP-01`).
    pub is_alive_poll_interval: Millis,
    /// `SeparateMonitor`: whether the resource's DLL runs in a monitor process of its own (`wsfc:W-HP-07`).
    pub separate_monitor: bool,
    /// `MaintenanceMode`: whether and how health checks are suspended (`wsfc:W-RES-14`).
    pub maintenance_mode: MaintenanceMode,
    /// Whether the resource is locked, so that an administrator cannot bring it online, take it offline or
    /// move it (`wsfc:W-RES-13`).
    pub locked: bool,
    /// `EmbeddedFailureAction`, 0 to 2: the response to a failure inside a virtual machine. It is stored but
    /// not simulated (`wsfc:W-HP-10`).
    pub embedded_failure_action: u8,
    /// The CPU and memory that the resource uses on its node while online.
    pub load: Units,
    /// The time that the resource takes to come online.
    pub online_time: Timing,
    /// The time that the resource takes to go offline.
    pub offline_time: Timing,
    /// Whether the online or offline time is a built-in default, not stated for the resource or its type.
    pub times_are_assumed: bool,
    /// Whether the resource is online when the scenario starts.
    pub starts_online: bool,
    /// Whether the resource is Failed when the scenario starts.
    pub starts_failed: bool,
    /// Whether the resource is a forgotten attempt at clustering SSIS, beside the one in use.
    pub is_leftover: bool,
    /// A configuration error that makes every attempt to bring the resource online fail.
    pub configuration_defect: Option<ConfigurationDefect>,
    /// The IP addresses, DNS names and volumes that the resource shares with other resources.
    pub shared_identifiers: Vec<SharedIdentifier>,
    /// `PersistentState`: whether the resource is meant to be online (`wsfc:W-RES-11`).
    pub persistent_state: bool,
    /// Whether the resource refuses planned moves while it is online (`wsfc:W-MOVE-03`).
    pub vetoes_moves: bool,
    /// The resource's registry checkpoints when the scenario starts.
    pub checkpoints: Vec<CheckpointId>,
    /// Whether the resource's restart policy is the assumed default that setup gives a SQL Server Agent
    /// (`wsfc:W-SQL-06`).
    pub restart_action_is_assumed: bool,
    /// `LeaseTimeout`: the timeout of the lease between SQL Server and the cluster. Only an availability
    /// group has one.
    pub lease_timeout: Option<Millis>,
    /// The health check settings for the primary's SQL Server instance, if the resource is an availability
    /// group with listed replicas (`ag:AG-20`).
    pub primary_replica_health_check: Option<SqlHealth>,
    /// Whether the resource is a clustered MSDTC.
    pub is_transaction_coordinator: bool,
    /// `ProbePort`: the port on which an IP address answers the health probe of a load balancer; 0 if none.
    pub probe_port: u16,
    /// The nodes on which the resource is Online, but out of reach of its clients, because a cloud network does
    /// not follow its address there (`cloud:SC-60`).
    pub unreachable_on: NodeSet,
    /// The nodes whose own subnet does not have this IP address (`ag:AG-80`).
    pub nodes_in_other_subnets: NodeSet,
    /// The things that it lacks on some nodes, in the order of their kinds.
    pub flaws: Vec<Flaw>,
    #[doc(hidden)]
    pub checked_on: CheckedNodes,
}

/// A configuration error with which a resource cannot come online on any node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ConfigurationDefect {
    /// The resource depends on no resource of this type, which its own type requires (`wsfc:W-DEP-08`).
    MissingDependency(&'static str),
    /// The resource's IP address is malformed or reserved.
    InvalidAddress,
    /// The resource's subnet mask is malformed.
    InvalidSubnetMask,
    /// The resource's IP address is not a host address of its network (`wsfc:W-IP-01`).
    AddressOutsideNetwork,
    /// The resource's DNS name is already the name of a node.
    NameOfNode,
    /// The resource's DNS name is already the name of the cluster.
    NameOfCluster,
    /// The resource's IP address is that of a node.
    AddressOfNode,
}

/// An address, DNS name or volume that several resources are configured with, but only one can hold at a
/// time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SharedIdentifier {
    /// Whether the shared identifier is an IP address, a DNS name or a volume.
    pub kind: IdentifierKind,
    /// The resources that are configured with the same identifier, in ascending id order.
    pub resources: Arc<[ResourceId]>,
}

/// The kind of an identifier that only one resource can hold at a time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IdentifierKind {
    /// An IP address, which must be unique in the network.
    Address,
    /// A DNS name, which must be unique in the network.
    DnsName,
    /// A drive letter or mount point, which must be unique on each node.
    Volume,
}

/// `RestartAction`: the cluster's response when a resource fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RestartAction {
    /// Action 0: leave the failed resource in the state Failed.
    DontRestart,
    /// Action 1: restart the failed resource on the same node, and never fail its group over.
    RestartNoNotify,
    /// Action 2: restart the failed resource on the same node, then fail its group over.
    RestartNotify,
}

/// The `MaintenanceMode` of a resource, which suspends its health checks. The variants are in Microsoft's
/// order (`wsfc:W-RES-14`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub enum MaintenanceMode {
    /// Mode 0: the resource is not in maintenance.
    #[default]
    Off,
    /// Maintenance mode 1: the resource's failed health checks are ignored.
    HealthIgnored,
    /// Maintenance mode 2: the resource is offline internally, but its reported state does not change.
    OfflineInside,
    /// Maintenance mode 3: the resource is released, and the node no longer uses it.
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
        /// The `Network Name` resource that the service sees as its computer name, if `UseNetworkName` is 1
        /// and the resource depends on one (`wsfc:W-GS-06`).
        network_name: Option<ResourceId>,
    },
    /// `Physical Disk`: a clustered disk.
    PhysicalDisk,
    /// `IP Address`: an address that moves with its group.
    IpAddress {
        /// `Network`: the cluster network that the IP address is in; `None` if the estate does not say
        /// (`wsfc:W-IP-01`).
        network: Option<NetworkId>,
    },
    /// `Network Name`: a DNS name that moves with its group.
    NetworkName {
        /// The DNS name that clients connect to.
        dns_name: String,
    },
    /// `SQL Server`: a failover cluster instance.
    SqlServer {
        /// `VirtualServerName`: the server name that clients connect to.
        virtual_server_name: String,
        /// `InstanceName`: the name of the SQL Server instance; `MSSQLSERVER` is the default instance.
        instance_name: String,
        /// The health check settings of the SQL Server instance.
        health: SqlHealth,
        /// The account that the SQL Server instance has on the network.
        identity: NetworkIdentity,
        /// The TCP port that clients use. Without one, they connect by instance name.
        tcp_port: Option<u16>,
        /// Whether the estate states `VirtualServerName`. Otherwise it is taken from the network name.
        is_name_stated: bool,
    },
    /// `SQL Server Agent`: the job scheduler of a failover cluster instance.
    SqlServerAgent,
    /// A witness, or any other resource type without simulated behavior of its own.
    Other,
    /// `SQL Server Availability Group`: an availability group, with or without listed replicas.
    AvailabilityGroup,
}

/// The health check settings of a SQL Server failover cluster instance or availability group
/// (`wsfc:W-SQL-01`, `W-SQL-02`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SqlHealth {
    /// `HealthCheckTimeout`, at least 15 s: how long SQL Server may be unresponsive. `sp_server_diagnostics`
    /// reports at a third of this interval.
    pub health_check_timeout: Millis,
    /// `FailureConditionLevel`, 0 to 5. A higher level treats more kinds of SQL Server problems as failures.
    pub failure_condition_level: u8,
    /// The component errors that `sp_server_diagnostics` reports.
    pub components: DiagnosticsComponentErrors,
}

/// The `sp_server_diagnostics` components whose errors can fail the resource; `true` is an error. Warnings,
/// `io_subsystem` and `events` never do (`wsfc:W-SQL-02`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct DiagnosticsComponentErrors {
    /// Whether the `sp_server_diagnostics` component `system` reports an error, which counts from failure
    /// condition level 3.
    pub system: bool,
    /// Whether the `sp_server_diagnostics` component `resource` reports an error, which counts from failure
    /// condition level 4.
    pub resource: bool,
    /// Whether the `sp_server_diagnostics` component `query_processing` reports an error, which counts at
    /// failure condition level 5.
    pub query_processing: bool,
}

impl DiagnosticsComponentErrors {
    /// Returns the first `sp_server_diagnostics` component whose error fails the resource at this failure
    /// condition level, with the lowest level at which it does.
    pub(crate) fn error_at(self, level: u8) -> Option<(&'static str, u8)> {
        let errors = [
            (self.system, "system", 3),
            (self.resource, "resource", 4),
            (self.query_processing, "query_processing", 5),
        ];
        errors
            .into_iter()
            .find(|(error, _, min_level)| *error && *min_level <= level)
            .map(|(_, name, min_level)| (name, min_level))
    }
}

impl SqlHealth {
    /// Returns the time between two results of `sp_server_diagnostics`, rounded down to milliseconds.
    pub(crate) fn repeat_interval(self) -> Millis {
        Millis(self.health_check_timeout.0 / 3)
    }
}

impl Resource {
    /// Returns how long a pending online or offline call may go without progress before the cluster
    /// terminates it (`wsfc:W-RES-05`).
    pub(crate) fn pending_limit(&self) -> Millis {
        self.pending_timeout.min(self.deadlock_timeout)
    }

    /// Returns whether a pending online or offline call that takes `time` completes before it times out. A
    /// call that ends exactly at the limit completes (`wsfc:W-RES-04`).
    pub(crate) fn completes_in_time(&self, time: Millis) -> bool {
        let limit = self.pending_limit();
        time <= limit || self.reports_progress_every.is_some_and(|every| every <= limit)
    }

    /// Returns the health check settings of a failover cluster instance, or of an availability group with
    /// listed replicas.
    pub fn sql_health(&self) -> Option<SqlHealth> {
        match self.kind {
            ResourceKind::SqlServer { health, .. } => Some(health),
            _ => self.primary_replica_health_check,
        }
    }

    /// Returns whether the resource is a SQL Server failover cluster instance or an availability group.
    pub fn is_sql_instance_or_availability_group(&self) -> bool {
        matches!(self.kind, ResourceKind::SqlServer { .. }) || self.is_availability_group()
    }

    /// Returns whether the resource is an availability group.
    pub fn is_availability_group(&self) -> bool {
        self.kind == ResourceKind::AvailabilityGroup
    }

    /// Returns whether Windows itself adds such a resource to the core group.
    pub fn is_part_of_windows(&self) -> bool {
        is_part_of_windows(&self.name, &self.type_name)
    }

    /// Returns whether the resource has a process that can crash or hang while its node keeps running.
    pub(crate) fn has_process(&self) -> bool {
        matches!(self.kind, ResourceKind::GenericService { .. } | ResourceKind::SqlServerAgent)
            || self.is_sql_instance_or_availability_group()
    }

    /// Returns whether the resource can be what its role is for, unlike a disk, address, name or agent.
    pub(crate) fn is_service(&self) -> bool {
        matches!(self.kind, ResourceKind::GenericService { .. } | ResourceKind::Other)
            || self.is_sql_instance_or_availability_group()
    }

    /// Returns whether the resource is a Physical Disk, which its owner node holds by a reservation
    /// (`wsfc:W-DISK-01`).
    pub fn is_disk(&self) -> bool {
        matches!(self.kind, ResourceKind::PhysicalDisk)
    }
}

/// Returns whether Windows itself adds a resource of this name and type to the core group.
///
/// Sources: Microsoft, "Storage Quality of Service", and KB 4525647.
pub fn is_part_of_windows(name: &str, type_name: &str) -> bool {
    const TYPES: [&str; 4] =
        ["Health Service", "SDDC Management", "Storage QoS Policy Manager", "Virtual Machine Cluster WMI"];
    TYPES.iter().any(|known| known.eq_ignore_ascii_case(type_name))
        || name.trim_end_matches(')').ends_with("ClusterPerformanceHistory")
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn each_level_adds_one_component() {
        let one = |number: u8| DiagnosticsComponentErrors {
            system: number == 0,
            resource: number == 1,
            query_processing: number == 2,
        };
        for level in 0..=5 {
            let counts = [0, 1, 2].map(|number| one(number).error_at(level).is_some());
            assert_eq!(counts, [level >= 3, level >= 4, level >= 5], "level {level}");
        }
        assert_eq!(DiagnosticsComponentErrors::default().error_at(5), None);
    }
}
