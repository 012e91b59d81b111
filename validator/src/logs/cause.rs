//! The causes of incidents, and which of them lead to which.

/// A reason why a role failed over, or did not. The variants are ordered so that a cause can only result from
/// earlier ones.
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
    /// The quorum witness failed.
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
    /// A Network Name resource failed.
    NetworkNameFailed,
    /// `NT AUTHORITY\SYSTEM` lacks a login or permissions in SQL Server.
    SystemPermissionsMissing,
    /// The replica that should have become the primary was not synchronized.
    ReplicaNotSynchronized,
    /// The role reached its failover threshold.
    FailoverThresholdReached,
    /// The logs show a failure or a failover, but not why.
    Unknown,
}

impl Cause {
    /// All causes of incidents, in the order of their declaration.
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
        Cause::NetworkNameFailed,
        Cause::SystemPermissionsMissing,
        Cause::ReplicaNotSynchronized,
        Cause::FailoverThresholdReached,
        Cause::Unknown,
    ];

    /// Returns the identifier of this cause in text and JSON output, such as `quorum-lost`.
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
            Cause::NetworkNameFailed => "name-failed",
            Cause::SystemPermissionsMissing => "system-rights-missing",
            Cause::ReplicaNotSynchronized => "not-synchronized",
            Cause::FailoverThresholdReached => "threshold-used-up",
            Cause::Unknown => "unknown",
        }
    }

    /// Whether this cause is a deliberate action: a requested move, or an orderly stop of a node.
    pub fn is_planned(self) -> bool {
        matches!(self, Cause::AdminMove | Cause::NodeStopped)
    }

    /// Whether this cause explains why a role did not fail over, rather than why it failed.
    pub fn prevents_failover(self) -> bool {
        matches!(
            self,
            Cause::SystemPermissionsMissing | Cause::ReplicaNotSynchronized | Cause::FailoverThresholdReached
        )
    }

    /// Whether this cause is a usual consequence of `earlier`, directly or through other causes.
    pub(super) fn is_consequence_of(self, earlier: Cause) -> bool {
        use Cause::*;
        let direct: &[Cause] = match self {
            AdminMove | NodeStopped | NetworkLost | StorageLost | AddressConflict | Unknown => &[],
            HeartbeatsLost => &[NetworkLost, NodeStopped],
            WitnessLost => &[HeartbeatsLost, StorageLost],
            QuorumLost | RhsDeadlock => &[WitnessLost],
            HealthCheckTimeout | SqlUnhealthy => &[StorageLost],
            NetworkNameFailed => &[NetworkLost, AddressConflict],
            SqlStopped
            | LeaseExpired
            | SystemPermissionsMissing
            | ReplicaNotSynchronized
            | FailoverThresholdReached => {
                return earlier < self;
            }
        };
        direct.iter().any(|cause| *cause == earlier || cause.is_consequence_of(earlier))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Otherwise two causes could each be the other's consequence, and an incident would have no root.
    #[test]
    fn a_cause_results_only_from_earlier_ones() {
        for later in Cause::ALL {
            assert!(
                Cause::ALL.iter().all(|other| other < later || !later.is_consequence_of(*other)),
                "{later:?}"
            );
        }
        assert!(Cause::QuorumLost.is_consequence_of(Cause::NetworkLost));
        assert!(!Cause::StorageLost.is_consequence_of(Cause::NetworkLost));
    }
}
