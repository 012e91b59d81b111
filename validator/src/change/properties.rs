//! The properties that a command changes: their names in Windows, their keys in an estate, and what holds without the key.

use callboard_sim::model::cluster::Cluster;
use callboard_sim::model::resource::Resource;

use self::Fallback::*;
use super::description::Kind;
use crate::words::resource_types::ResourceType::{self, *};

/// A common or private property.
#[derive(Debug)]
pub struct Property {
    /// What has it.
    pub of: Kind,
    /// As PowerShell calls it.
    pub name: &'static str,
    /// As an estate calls it.
    pub key: &'static str,
    /// The types that have it as a private property; none if it is a common one.
    pub types: &'static [ResourceType],
    pub(super) fallback: Fallback,
}

/// What holds where the estate does not have the key.
#[derive(Debug)]
pub(super) enum Fallback {
    Number(u64),
    OfCluster(fn(&Cluster) -> u64),
    OfResource(fn(&Resource) -> u64),
    NoNames,
    Empty,
    /// Some text, or none.
    Unstated,
    /// Some text, without which the resource does not start.
    Needed,
}

const NOT_SET: Fallback = Number(u32::MAX as u64);

const fn common(of: Kind, name: &'static str, key: &'static str, fallback: Fallback) -> Property {
    Property { of, name, key, types: &[], fallback }
}

const fn private(
    types: &'static [ResourceType],
    name: &'static str,
    key: &'static str,
    fallback: Fallback,
) -> Property {
    Property { of: Kind::Resource, name, key, types, fallback }
}

/// All of them, in an order in which they can be set.
#[rustfmt::skip]
pub static PROPERTIES: &[Property] = &[
    common(Kind::Cluster, "SameSubnetDelay", "same-subnet-delay", OfCluster(|it| it.same_subnet.delay.0)),
    common(Kind::Cluster, "SameSubnetThreshold", "same-subnet-threshold", OfCluster(|it| it.same_subnet.threshold)),
    common(Kind::Cluster, "CrossSubnetDelay", "cross-subnet-delay", OfCluster(|it| it.cross_subnet.delay.0)),
    common(Kind::Cluster, "CrossSubnetThreshold", "cross-subnet-threshold", OfCluster(|it| it.cross_subnet.threshold)),
    common(Kind::Cluster, "CrossSiteDelay", "cross-site-delay", OfCluster(|it| it.cross_site.delay.0)),
    common(Kind::Cluster, "CrossSiteThreshold", "cross-site-threshold", OfCluster(|it| it.cross_site.threshold)),
    common(Kind::Cluster, "ClusSvcRegroupTickInMilliseconds", "clus-svc-regroup-tick-in-milliseconds", OfCluster(|it| it.regroup_tick.0)),
    common(Kind::Cluster, "WitnessRestartInterval", "witness-restart-interval", OfCluster(|it| it.witness_restart_interval.0 / 60_000)),
    common(Kind::Cluster, "ClusSvcHangTimeout", "clus-svc-hang-timeout", OfCluster(|it| it.clus_svc_hang_timeout.0 / 1000)),
    common(Kind::Cluster, "RequestReplyTimeout", "request-reply-timeout", OfCluster(|it| it.request_reply_timeout.0 / 60_000)),
    common(Kind::Cluster, "ResiliencyDefaultPeriod", "resiliency-default-period", OfCluster(|it| it.resiliency_default_period.0 / 1000)),
    common(Kind::Cluster, "QuarantineThreshold", "quarantine-threshold", OfCluster(|it| it.quarantine_threshold.map_or(0, u64::from))),
    common(Kind::Cluster, "QuarantineDuration", "quarantine-duration", OfCluster(|it| it.quarantine_duration.0 / 1000)),
    common(Kind::Cluster, "QuorumArbitrationTimeMax", "quorum-arbitration-time-max", OfCluster(|it| it.quorum_arbitration_time_max.0 / 1000)),
    common(Kind::Cluster, "DynamicQuorum", "dynamic-quorum", OfCluster(|it| it.dynamic_quorum.into())),
    common(Kind::Cluster, "DrainOnShutdown", "drain-on-shutdown", OfCluster(|it| it.drain_on_shutdown.into())),
    common(Kind::Cluster, "ShutdownTimeoutInMinutes", "shutdown-timeout-in-minutes", OfCluster(|it| it.shutdown_timeout.0 / 60_000)),
    common(Kind::Cluster, "ClusterGroupWaitDelay", "cluster-group-wait-delay", OfCluster(|it| it.group_wait_delay.0 / 1000)),
    common(Kind::Cluster, "GroupDependencyTimeout", "group-dependency-timeout", OfCluster(|it| it.group_dependency_timeout.0 / 1000)),
    common(Kind::Cluster, "HangRecoveryAction", "hang-recovery-action", OfCluster(|it| if it.windows.ends_hung_service() { 6 } else { 3 })),
    common(Kind::Cluster, "ResiliencyLevel", "resiliency-level", Number(2)),
    common(Kind::Cluster, "LowerQuorumPriorityNodeId", "lower-quorum-priority-node-id", Number(0)),
    common(Kind::Cluster, "ClusterEnforcedAntiAffinity", "cluster-enforced-anti-affinity", Number(0)),
    common(Kind::Cluster, "IgnorePersistentStateOnStartup", "ignore-persistent-state-on-startup", Number(0)),
    common(Kind::Cluster, "PreferredSite", "preferred-site", Empty),
    common(Kind::Node, "NodeWeight", "node-weight", Number(1)),
    common(Kind::Network, "Role", "role", Number(3)),
    common(Kind::Role, "FailoverThreshold", "failover-threshold", NOT_SET),
    common(Kind::Role, "FailoverPeriod", "failover-period", Number(6)),
    common(Kind::Role, "Priority", "priority", Number(2000)),
    common(Kind::Role, "ColdStartSetting", "cold-start-setting", Number(0)),
    common(Kind::Role, "FailbackWindowStart", "failback-window-start", NOT_SET),
    common(Kind::Role, "FailbackWindowEnd", "failback-window-end", NOT_SET),
    common(Kind::Role, "AutoFailbackType", "auto-failback-type", Number(0)),
    common(Kind::Role, "ResiliencyPeriod", "resiliency-period", NOT_SET),
    common(Kind::Role, "AntiAffinityClassNames", "anti-affinity-class-names", NoNames),
    common(Kind::Role, "PreferredSite", "preferred-site", Empty),
    common(Kind::Resource, "RestartAction", "restart-action", OfResource(|it| it.restart_action as u64)),
    common(Kind::Resource, "RestartThreshold", "restart-threshold", OfResource(|it| it.restart_threshold.into())),
    common(Kind::Resource, "RestartPeriod", "restart-period", OfResource(|it| it.restart_period.0)),
    common(Kind::Resource, "RestartDelay", "restart-delay", OfResource(|it| it.restart_delay.0)),
    common(Kind::Resource, "RetryPeriodOnFailure", "retry-period-on-failure", OfResource(|it| it.retry_period_on_failure.unwrap_or_default().0)),
    common(Kind::Resource, "PendingTimeout", "pending-timeout", OfResource(|it| it.pending_timeout.0)),
    common(Kind::Resource, "DeadlockTimeout", "deadlock-timeout", OfResource(|it| it.deadlock_timeout.0)),
    common(Kind::Resource, "EmbeddedFailureAction", "embedded-failure-action", OfResource(|it| it.embedded_failure_action.into())),
    common(Kind::Resource, "LooksAlivePollInterval", "looks-alive-poll-interval", NOT_SET),
    common(Kind::Resource, "IsAlivePollInterval", "is-alive-poll-interval", NOT_SET),
    common(Kind::Resource, "SeparateMonitor", "separate-monitor", Number(0)),
    private(&[GenericService], "ServiceName", "service-name", Needed),
    private(&[GenericService], "StartupParameters", "startup-parameters", Unstated),
    private(&[GenericService, GenericApplication], "UseNetworkName", "use-network-name", Number(0)),
    private(&[GenericApplication], "CommandLine", "command-line", Needed),
    private(&[IpAddress], "Network", "network", Unstated),
    private(&[IpAddress], "Address", "address", Needed),
    private(&[IpAddress], "SubnetMask", "subnet-mask", Unstated),
    private(&[IpAddress], "ProbePort", "probe-port", Number(0)),
    private(&[NetworkName, DistributedNetworkName], "DnsName", "dns-name", Needed),
    private(&[NetworkName], "HostRecordTTL", "host-record-ttl", Number(1200)),
    private(&[NetworkName], "RegisterAllProvidersIP", "register-all-providers-ip", Number(0)),
    private(&[SqlServer, AvailabilityGroup], "HealthCheckTimeout", "health-check-timeout", OfResource(|it| it.sql_health().map_or(30_000, |health| health.health_check_timeout.0))),
    private(&[SqlServer, AvailabilityGroup], "FailureConditionLevel", "failure-condition-level", Number(3)),
    private(&[AvailabilityGroup], "LeaseTimeout", "lease-timeout", OfResource(|it| it.lease_timeout.unwrap_or_default().0)),
];

impl Property {
    /// Whether `Set-ClusterParameter` sets it.
    pub fn is_private(&self) -> bool {
        !self.types.is_empty()
    }

    /// Whether a resource does not start without it.
    pub fn is_needed(&self) -> bool {
        matches!(self.fallback, Needed)
    }

    /// Whether an estate that leaves it out says what it is.
    pub fn has_default(&self) -> bool {
        !matches!(self.fallback, Needed | Unstated)
    }

    /// Whether it holds a number.
    pub fn is_number(&self) -> bool {
        matches!(self.fallback, Number(_) | OfCluster(_) | OfResource(_))
    }

    /// Whether it holds a list.
    pub fn is_list(&self) -> bool {
        matches!(self.fallback, NoNames)
    }

    /// Whether a new value counts only from the next start of the resource. SQL Server reads its health settings at once.
    pub fn needs_restart(&self) -> bool {
        self.is_private() && !self.types.contains(&SqlServer) || self.key == "separate-monitor"
    }

    /// Whether its value is kept from the screen.
    pub fn may_hold_password(&self) -> bool {
        matches!(self.key, "command-line" | "startup-parameters")
    }
}
