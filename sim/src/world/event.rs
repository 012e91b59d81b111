//! Something that is due to happen, named for what will be true when it fires.

use crate::model::ids::{
    CheckpointId, GroupId, GroupSetId, NetworkId, NodeId, ReplicaId, ResourceId, ServiceId,
};

/// A due event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event {
    /// The scenario begins: votes are counted.
    ScenarioStarted,
    /// A line of the script is due.
    ScriptStepDue(u16),
    /// A member has missed `Threshold` heartbeats of another on every route between them.
    HeartbeatsMissed(NodeId, NodeId),
    /// A member has missed 40 % of those heartbeats.
    HeartbeatsLate(NodeId, NodeId),
    /// The nodes that reach each other agree on a new view; named by the lowest of them.
    RegroupSettled(NodeId),
    /// Arbitration for the witness has ended; identified like a regroup.
    WitnessArbitrated(NodeId),
    /// A change of a cluster network is noticed.
    NetworkNoticed(NetworkId),
    /// NetFT has waited ClusSvcHangTimeout for a node's Cluster service.
    ClusterServiceHangSeen(NodeId),
    /// A member has answered no update of the cluster database for RequestReplyTimeout.
    RepliesTimedOut(NodeId),
    /// The virtual machines of an isolated node have been unmonitored for their ResiliencyPeriod.
    ResiliencyPeriodEnded(GroupId),
    /// A node's quarantine is over.
    QuarantineEnded(NodeId),
    /// The others have seen a node leave cleanly.
    NodeLeft(NodeId),
    /// A stopping node has waited `ShutdownTimeoutInMinutes` for its resources.
    ShutdownTimeoutExpired(NodeId),
    /// A node's operating system is up.
    NodeBooted(NodeId),
    /// A node's Cluster service has been answered, or not, by an active node.
    JoinSettled(NodeId),
    /// The cluster tries its failed witness again.
    WitnessRetryDue,
    /// Somebody brings a group online that nothing brought online.
    HelpArrived(GroupId),
    /// A group has a new owner, which now brings it online.
    GroupArrived(GroupId),
    /// What a group waits for before it starts has taken its longest time.
    GroupWaitOver(GroupId),
    /// StartupDelay has passed since a group set reached its StartupSetting.
    GroupSetReady(GroupSetId),
    /// A group's failback window opens.
    FailbackWindowOpened(GroupId),
    /// The resource DLL reports online.
    OnlineCompleted(ResourceId),
    /// The resource DLL reports offline.
    OfflineCompleted(ResourceId),
    /// The watchdog's patience with a pending call ends.
    PendingExpired(ResourceId),
    /// A pending call has not returned for DeadlockTimeout.
    CallDeadlocked(ResourceId),
    /// The first health check that can find what is wrong; with every health check simulated, the next one.
    HealthCheckDue(ResourceId),
    /// RestartDelay has passed.
    RestartDue(ResourceId),
    /// RetryPeriodOnFailure has passed.
    RetryDue(ResourceId),
    /// The SCM's recovery action is due.
    ServiceRecoveryDue(ServiceId),
    /// A change below a checkpointed key reaches the checkpoint.
    CheckpointSaveDue(CheckpointId),
    /// A running package ends; the number is the run's.
    PackageFinished(u16),
    /// As [`Event::HeartbeatsMissed`], where the second member still hears the first.
    HeartbeatsMissedOneWay(NodeId, NodeId),
    /// The SCM restarts a Cluster service that crashed.
    ClusterServiceRestartDue(NodeId),
    /// The members adjust their votes to a witness that failed.
    VotesDue,
    /// The lease of an availability group has not been renewed in time.
    LeaseExpired(ResourceId),
    /// The cluster stops waiting for a failed resource that does not respond.
    TerminateEnded(ResourceId),
    /// The interruption that a line of the script began is over.
    InterruptionEnded(u16),
    /// A secondary replica has been silent for its session timeout.
    SessionTimedOut(ReplicaId),
    /// A secondary replica has received the log that it missed.
    CaughtUp(ReplicaId),
}

impl Event {
    /// The resource for which it is the one thing that is due.
    pub fn timed_resource(self) -> Option<ResourceId> {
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
