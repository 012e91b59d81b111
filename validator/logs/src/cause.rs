//! The causes of incidents, and which of them lead to which.

macro_rules! causes {
    ($($(#[$doc:meta])* $cause:ident $name:literal,)*) => {
        /// A reason why a role failed over, or did not.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Cause { $($(#[$doc])* $cause),* }

        impl Cause {
            /// All causes of incidents, in the order of their declaration.
            pub const ALL: &[Cause] = &[$(Cause::$cause),*];

            /// Returns the identifier of this cause in text and JSON output, such as `quorum-lost`.
            pub fn name(self) -> &'static str {
                [$($name),*][self as usize]
            }
        }
    };
}

causes! {
    /// A person or a tool moved a role, or drained a node.
    AdminMove "admin-move",
    /// Windows or the Cluster service of a node was stopped in an orderly way.
    NodeStopped "node-stopped",
    /// A network interface failed.
    NetworkLost "network-lost",
    /// A node stopped answering heartbeats.
    HeartbeatsLost "heartbeats-lost",
    /// A clustered disk failed.
    StorageLost "storage-lost",
    /// The quorum witness failed.
    WitnessLost "witness-lost",
    /// The Cluster service stopped for lack of votes.
    QuorumLost "quorum-lost",
    /// A call to a resource timed out in the Resource Hosting Subsystem.
    RhsDeadlock "rhs-deadlock",
    /// The SQL Server service stopped or crashed.
    SqlStopped "sql-stopped",
    /// SQL Server sent no health data within HealthCheckTimeout.
    HealthCheckTimeout "health-check-timeout",
    /// SQL Server reported an error in one of its components.
    SqlUnhealthy "sql-unhealthy",
    /// The lease of an availability group expired.
    LeaseExpired "lease-expired",
    /// Another computer has a clustered IP address.
    AddressConflict "address-conflict",
    /// A Network Name resource failed.
    NetworkNameFailed "name-failed",
    /// `NT AUTHORITY\SYSTEM` lacks a login or permissions in SQL Server.
    SystemPermissionsMissing "system-rights-missing",
    /// The replica that should have become the primary was not synchronized.
    ReplicaNotSynchronized "not-synchronized",
    /// The role reached its failover threshold.
    FailoverThresholdReached "threshold-used-up",
    /// The logs show a failure or a failover, but not why.
    Unknown "unknown",
    /// SQL Server or its whole node ended without an orderly stop.
    Crashed "crashed",
    /// The cluster keeps a node out because it left too often.
    Quarantined "quarantined",
    /// SQL Server began to start, and ended with an error.
    StartFailed "start-failed",
}

impl Cause {
    /// The causes that come before a failed start, and so are not its consequences.
    pub(super) const OCCASIONS_OF_START: [Cause; 3] =
        [Cause::AdminMove, Cause::NodeStopped, Cause::SqlStopped];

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

    /// Whether a role is down as soon as this fault hits it or its node.
    pub(super) fn takes_role_down(self) -> bool {
        use Cause::*;
        match self {
            NetworkLost | HeartbeatsLost | StorageLost | QuorumLost | RhsDeadlock | SqlStopped
            | HealthCheckTimeout | SqlUnhealthy | LeaseExpired | Crashed => true,
            AdminMove
            | NodeStopped
            | WitnessLost
            | AddressConflict
            | NetworkNameFailed
            | SystemPermissionsMissing
            | ReplicaNotSynchronized
            | FailoverThresholdReached
            | Unknown
            | Quarantined
            | StartFailed => false,
        }
    }

    /// Whether this cause is about nodes and their votes, which no move of a role can take away.
    pub(super) fn is_of_membership(self) -> bool {
        matches!(self, Cause::HeartbeatsLost | Cause::QuorumLost | Cause::NetworkLost | Cause::Quarantined)
    }

    /// Whether this cause is a usual consequence of `earlier`, directly or through other causes.
    pub(super) fn is_consequence_of(self, earlier: Cause) -> bool {
        use Cause::*;
        let direct: &[Cause] = match self {
            AdminMove | NodeStopped | NetworkLost | StorageLost | AddressConflict | Unknown | Crashed => &[],
            HeartbeatsLost => &[NetworkLost, NodeStopped, Crashed],
            Quarantined => &[QuorumLost],
            WitnessLost => &[HeartbeatsLost, StorageLost],
            QuorumLost | RhsDeadlock => &[WitnessLost],
            HealthCheckTimeout | SqlUnhealthy | StartFailed => &[StorageLost],
            NetworkNameFailed => &[NetworkLost, AddressConflict],
            SqlStopped
            | LeaseExpired
            | SystemPermissionsMissing
            | ReplicaNotSynchronized
            | FailoverThresholdReached => {
                return earlier < self || matches!(earlier, Crashed | StartFailed);
            }
        };
        direct.iter().any(|cause| *cause == earlier || cause.is_consequence_of(earlier))
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    /// Otherwise two causes could each be the other's consequence, and an incident would have no root.
    #[test]
    fn no_two_causes_result_from_each_other() {
        for one in Cause::ALL {
            let is_mutual = |other: &Cause| one.is_consequence_of(*other) && other.is_consequence_of(*one);
            assert!(!Cause::ALL.iter().any(is_mutual), "{one:?}");
        }
        assert!(Cause::QuorumLost.is_consequence_of(Cause::NetworkLost));
        assert!(!Cause::StorageLost.is_consequence_of(Cause::NetworkLost));
    }
}
