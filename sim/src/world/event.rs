//! The events in the simulation's queue, each named for what is true when it fires.

use crate::model::ids::{
    CheckpointId, GroupId, GroupSetId, NetworkId, NodeId, ReplicaId, ResourceId, ServiceId,
};

/// A scheduled event of the simulation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event {
    /// The scenario begins, and the quorum votes are counted.
    ScenarioStarted,
    /// The script step with this index is due.
    ScriptStepDue(u16),
    /// A cluster member has missed the threshold number of another member's heartbeats on every route between
    /// them.
    HeartbeatsMissed(NodeId, NodeId),
    /// A cluster member has missed enough heartbeats from another to reach 40 % of the threshold for removing
    /// it.
    HeartbeatsLate(NodeId, NodeId),
    /// A set of connected nodes agrees on the new cluster membership. The field is the lowest id among those
    /// nodes.
    RegroupSettled(NodeId),
    /// Arbitration for the quorum witness has ended. The field is the lowest id among the nodes that started
    /// it.
    WitnessArbitrated(NodeId),
    /// The cluster detects a change in a cluster network.
    NetworkNoticed(NetworkId),
    /// The cluster network driver (NetFT) has waited ClusSvcHangTimeout for a node's Cluster service.
    ClusterServiceHangSeen(NodeId),
    /// A member has answered no update of the cluster database for RequestReplyTimeout.
    RepliesTimedOut(NodeId),
    /// The virtual machines of an isolated node have been unmonitored for their ResiliencyPeriod.
    ResiliencyPeriodEnded(GroupId),
    /// A node's quarantine is over.
    QuarantineEnded(NodeId),
    /// The other members have detected that a node left cleanly.
    NodeLeft(NodeId),
    /// A stopping node has waited `ShutdownTimeoutInMinutes` for its resources.
    ShutdownTimeoutExpired(NodeId),
    /// A node's operating system is up.
    NodeBooted(NodeId),
    /// A node's attempt to join the cluster ends, whether or not an active node answered.
    JoinSettled(NodeId),
    /// The cluster tries its failed witness again.
    WitnessRetryDue,
    /// An administrator brings a group online that did not fail over automatically.
    HelpArrived(GroupId),
    /// A group has a new owner, which now brings it online.
    GroupArrived(GroupId),
    /// A resource group has waited the maximum time for a precondition of its start, such as its preferred
    /// owner being up.
    GroupWaitOver(GroupId),
    /// StartupDelay has passed since a group set reached its StartupSetting.
    GroupSetReady(GroupSetId),
    /// A group's failback window opens.
    FailbackWindowOpened(GroupId),
    /// A resource's DLL reports that it is online.
    OnlineCompleted(ResourceId),
    /// A resource's DLL reports that it is offline.
    OfflineCompleted(ResourceId),
    /// A pending online or offline call has timed out.
    PendingExpired(ResourceId),
    /// A pending call has not returned for DeadlockTimeout.
    CallDeadlocked(ResourceId),
    /// A health check is due: the first that can detect a problem, or the next one if every check is
    /// simulated.
    HealthCheckDue(ResourceId),
    /// A failed resource is due to restart, because its RestartDelay has passed.
    RestartDue(ResourceId),
    /// A failed resource is due for another attempt, because its RetryPeriodOnFailure has passed.
    RetryDue(ResourceId),
    /// The Service Control Manager's recovery action for a service is due.
    ServiceRecoveryDue(ServiceId),
    /// A registry change is saved to the checkpoint that covers its key.
    CheckpointSaveDue(CheckpointId),
    /// A running package ends. The field is its index in `World::running`.
    PackageFinished(u16),
    /// A cluster member has missed the threshold number of another member's heartbeats, but that member still
    /// receives its heartbeats.
    HeartbeatsMissedOneWay(NodeId, NodeId),
    /// The Service Control Manager restarts a Cluster service that crashed.
    ClusterServiceRestartDue(NodeId),
    /// The members adjust their votes after the witness has failed.
    VotesDue,
    /// The lease of an availability group has not been renewed in time.
    LeaseExpired(ResourceId),
    /// The cluster stops waiting for a failed resource that does not respond.
    TerminateEnded(ResourceId),
    /// The temporary fault started by the script step with this index ends.
    InterruptionEnded(u16),
    /// A secondary replica has been silent for its session timeout.
    ReplicaSessionTimedOut(ReplicaId),
    /// A secondary replica has received the log that it missed.
    ReplicaCaughtUp(ReplicaId),
}

impl Event {
    /// The resource whose timer this event is, if any. A resource has at most one timer.
    pub(crate) fn timed_resource(self) -> Option<ResourceId> {
        match self {
            Event::OnlineCompleted(resource)
            | Event::OfflineCompleted(resource)
            | Event::PendingExpired(resource)
            | Event::CallDeadlocked(resource)
            | Event::HealthCheckDue(resource)
            | Event::RestartDue(resource)
            | Event::TerminateEnded(resource)
            | Event::RetryDue(resource) => Some(resource),
            _ => None,
        }
    }
}
