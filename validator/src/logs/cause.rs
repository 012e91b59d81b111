//! The causes of incidents, and which of them lead to which.

/// A reason why a role failed over, or did not. A cause can only follow those declared before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    /// A person or a tool moved a role, or drained a node.
    AdminMove,
    /// The Cluster service of a node was stopped in an orderly way.
    NodeStopped,
    /// A network interface failed.
    NetworkLost,
    /// A node stopped answering heartbeats.
    HeartbeatsLost,
    /// A clustered disk failed.
    StorageLost,
    /// The witness failed.
    WitnessLost,
    /// The Cluster service stopped for lack of votes.
    QuorumLost,
    /// A call to a resource timed out in the Resource Hosting Subsystem.
    RhsDeadlock,
    /// The SQL Server service stopped or crashed.
    SqlStopped,
    /// SQL Server sent no health data within HealthCheckTimeout.
    HealthCheckTimeout,
    /// SQL Server reported an error in one of its components.
    SqlUnhealthy,
    /// The lease of an availability group expired.
    LeaseExpired,
    /// Another computer has a clustered IP address.
    AddressConflict,
    /// A network name failed.
    NameFailed,
    /// `NT AUTHORITY\SYSTEM` lacks a login or permissions in SQL Server.
    SystemRightsMissing,
    /// The target replica was not synchronized.
    NotSynchronized,
    /// The role reached its failover threshold.
    ThresholdUsedUp,
    /// The logs show a failure or a failover, but not why.
    Unknown,
}

impl Cause {
    /// Every cause.
    pub const ALL: &[Cause] = &[
        Cause::AdminMove,
        Cause::NodeStopped,
        Cause::NetworkLost,
        Cause::HeartbeatsLost,
        Cause::StorageLost,
        Cause::WitnessLost,
        Cause::QuorumLost,
        Cause::RhsDeadlock,
        Cause::SqlStopped,
        Cause::HealthCheckTimeout,
        Cause::SqlUnhealthy,
        Cause::LeaseExpired,
        Cause::AddressConflict,
        Cause::NameFailed,
        Cause::SystemRightsMissing,
        Cause::NotSynchronized,
        Cause::ThresholdUsedUp,
        Cause::Unknown,
    ];

    /// The name in text and JSON output.
    pub fn name(self) -> &'static str {
        match self {
            Cause::AdminMove => "admin-move",
            Cause::NodeStopped => "node-stopped",
            Cause::NetworkLost => "network-lost",
            Cause::HeartbeatsLost => "heartbeats-lost",
            Cause::StorageLost => "storage-lost",
            Cause::WitnessLost => "witness-lost",
            Cause::QuorumLost => "quorum-lost",
            Cause::RhsDeadlock => "rhs-deadlock",
            Cause::SqlStopped => "sql-stopped",
            Cause::HealthCheckTimeout => "health-check-timeout",
            Cause::SqlUnhealthy => "sql-unhealthy",
            Cause::LeaseExpired => "lease-expired",
            Cause::AddressConflict => "address-conflict",
            Cause::NameFailed => "name-failed",
            Cause::SystemRightsMissing => "system-rights-missing",
            Cause::NotSynchronized => "not-synchronized",
            Cause::ThresholdUsedUp => "threshold-used-up",
            Cause::Unknown => "unknown",
        }
    }

    /// Whether somebody ordered it.
    pub fn is_planned(self) -> bool {
        matches!(self, Cause::AdminMove | Cause::NodeStopped)
    }

    /// Whether it explains why a role did not fail over, rather than why it failed.
    pub fn prevents_failover(self) -> bool {
        matches!(self, Cause::SystemRightsMissing | Cause::NotSynchronized | Cause::ThresholdUsedUp)
    }

    /// Whether it is a usual consequence of `earlier`, directly or through other causes.
    pub(super) fn follows(self, earlier: Cause) -> bool {
        use Cause::*;
        let direct: &[Cause] = match self {
            AdminMove | NodeStopped | NetworkLost | StorageLost | AddressConflict | Unknown => &[],
            HeartbeatsLost => &[NetworkLost, NodeStopped],
            WitnessLost => &[HeartbeatsLost, StorageLost],
            QuorumLost | RhsDeadlock => &[WitnessLost],
            HealthCheckTimeout | SqlUnhealthy => &[StorageLost],
            NameFailed => &[NetworkLost, AddressConflict],
            SqlStopped | LeaseExpired | SystemRightsMissing | NotSynchronized | ThresholdUsedUp => {
                return earlier < self;
            }
        };
        direct.iter().any(|cause| *cause == earlier || cause.follows(earlier))
    }
}
