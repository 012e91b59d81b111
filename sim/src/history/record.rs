//! Trace records: each change in a run, with its reason.

use crate::decisions::clients::Answer;
use crate::model::assumptions::AssumptionSet;
use crate::model::availability_group::FailoverKind;
use crate::model::cluster::HangRecoveryAction;
use crate::model::ids::*;
pub use crate::model::object::Object;
use crate::model::states::NodeStatus;
use crate::model::time::{Millis, SimTime};
use crate::model::verb::Verb;
use crate::second_hop::follow::CredentialPath;
use crate::world::idle_groups::IdleGroups;
use crate::world::links::NetworkState;
use crate::world::reason::Reason;
use crate::world::{GroupState, LoadedSsisConfig, MoveCause, NodeState, ResourceState, StartStage, Votes};

/// One entry in the trace of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Record {
    /// The simulated time of the change.
    pub at: SimTime,
    /// The node on which the change happened; `None` if it concerns no single node.
    pub node: Option<NodeId>,
    /// The change in the cluster that this trace record describes.
    pub what: RecordKind,
    /// The reason for the recorded change. It also gives the ids of the documented Windows rules behind the
    /// change.
    pub reason: Reason,
    /// The events that Windows would log for the change.
    pub events: Vec<WindowsEvent>,
}

impl Record {
    /// The ids of the Windows behaviors that explain this trace record, such as `wsfc:W-HB-01`. For a client
    /// request, they come from its result.
    pub fn rules(&self) -> &'static [&'static str] {
        match &self.what {
            RecordKind::ClientAnswered { answer, .. } => answer.rules,
            _ => self.reason.rules(),
        }
    }
}

/// The level of detail that a simulation step records. It does not affect the simulation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum TraceDetailLevel {
    /// Records no trace, only which assumptions about undocumented behavior were used.
    Nothing,
    /// Records the trace without Windows events.
    Facts,
    /// Records the trace with Windows events.
    #[default]
    Everything,
}

/// The output of one simulation step.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct StepOutput {
    /// The trace records of the step, in order.
    pub records: Vec<Record>,
    /// The assumptions about undocumented Windows behavior that affected the simulation step.
    pub assumptions: AssumptionSet,
    /// Whether the simulation step looked at the history of failovers or of nodes losing cluster membership.
    pub(crate) depends_on_failure_history: bool,
    /// Whether the simulation step found any earlier failover, or any earlier loss of a node's cluster
    /// membership.
    pub(crate) found_past_failures: bool,
    /// The level of detail at which the simulation step records its trace.
    pub(crate) trace_detail: TraceDetailLevel,
    /// The groups whose resources changed during the simulation step, each with its earlier state.
    pub(crate) changed_groups: Vec<(GroupId, GroupState)>,
    /// The Windows services that stopped during the simulation step. They are listed even if no trace is
    /// recorded.
    pub(crate) stopped_services: Vec<(ServiceId, Reason)>,
    /// The availability groups that the next step need not look at.
    pub(crate) idle_groups: IdleGroups,
}

impl StepOutput {
    /// Creates an empty step output that records the trace at the given level of detail.
    pub fn with_detail(detail: TraceDetailLevel) -> StepOutput {
        StepOutput { trace_detail: detail, ..StepOutput::default() }
    }

    /// Empties the output, so that it can be reused for the next simulation step.
    pub(crate) fn clear(&mut self) {
        self.records.clear();
        self.stopped_services.clear();
        self.assumptions = AssumptionSet::default();
        (self.depends_on_failure_history, self.found_past_failures) = (false, false);
    }
}

/// An entry of a Windows event log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WindowsEvent {
    /// The source of the Windows event, as the event log shows it.
    pub source: &'static str,
    /// The id of the Windows event.
    pub id: u16,
    /// The node that logs the event.
    pub node: NodeId,
}

/// The kinds of change that the trace records.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RecordKind {
    /// A command or fault from the scenario's script was executed.
    Injected {
        /// The kind of command or fault that the script step executed.
        verb: Verb,
        /// The object that the script step applies to.
        object: Object,
    },
    /// A script step was refused; the record's reason says why.
    Refused {
        /// The kind of command or fault that was refused.
        verb: Verb,
        /// The object that the refused script step applies to.
        object: Object,
    },
    /// A lasting fault that the scenario's script had started has ended.
    FaultEnded {
        /// The kind of script step that started the fault.
        verb: Verb,
        /// The object that had the fault.
        object: Object,
    },
    /// Quorum votes were counted or reassigned.
    VotesCounted {
        /// The votes of the nodes and the witness.
        votes: Votes,
        /// The number of votes that the current members hold.
        held: u32,
    },
    /// A node's state changed, as the cluster reports it.
    NodeStateChanged {
        /// The node whose state changed.
        node: NodeId,
        /// The node's previous state.
        from: NodeState,
        /// The node's new state.
        to: NodeState,
    },
    /// All other nodes have missed a node's heartbeats.
    NodeUnreachable {
        /// The node whose heartbeats the others have missed.
        node: NodeId,
    },
    /// A cluster network's state changed.
    NetworkStateChanged {
        /// The cluster network whose state changed.
        network: NetworkId,
        /// The network's previous state.
        from: NetworkState,
        /// The network's new state.
        to: NetworkState,
    },
    /// A node has no working network adapter.
    NoNetwork {
        /// The node that has no working network adapter.
        node: NodeId,
        /// Whether the lack of adapters was found when the Cluster service started, rather than while it ran.
        at_start: bool,
    },
    /// A member was removed and stopped, because it cannot reach all other members.
    NodePruned {
        /// The node that was removed from cluster membership.
        node: NodeId,
    },
    /// An IP address was left offline, because its node is not in its network and no resource needs it.
    AddressLeftOffline {
        /// The IP address resource that was left offline.
        resource: ResourceId,
    },
    /// The kernel detected that a node's Cluster service hangs.
    ClusterServiceHung {
        /// The node whose Cluster service hangs.
        node: NodeId,
        /// The recovery action that Windows takes.
        action: HangRecoveryAction,
    },
    /// The virtual machines of a removed node keep running, if they can, without monitoring.
    Unmonitored {
        /// The group whose virtual machines the cluster no longer monitors.
        group: GroupId,
    },
    /// The cluster monitors a group's virtual machines again, because their isolated node has rejoined.
    MonitoredAgain {
        /// The group whose virtual machines the cluster monitors again.
        group: GroupId,
    },
    /// A node lost its membership too often and may not join for a while.
    NodeQuarantined {
        /// The quarantined node.
        node: NodeId,
        /// The time at which the node's quarantine ends.
        until: SimTime,
    },
    /// A quarantined node was not allowed to join.
    JoinRefused {
        /// The quarantined node that tried to join the cluster.
        node: NodeId,
        /// The time at which the node's quarantine ends.
        until: SimTime,
    },
    /// A node's quarantine has ended.
    QuarantineEnded {
        /// The node whose quarantine has ended.
        node: NodeId,
    },
    /// A node has too few votes to form the cluster.
    FormingRefused {
        /// The node that has too few votes to form the cluster.
        node: NodeId,
        /// The number of quorum votes that are present.
        held: u32,
        /// The votes of the nodes and the witness.
        votes: Votes,
    },
    /// The cluster no longer runs with forced quorum, because a majority of the votes is present again.
    ForcedQuorumEnded,
    /// A node with quorum reconnected to a partition with forced quorum, and stops.
    ForcedPartitionMet {
        /// The node that stops after reconnecting to a partition with forced quorum.
        node: NodeId,
    },
    /// A cluster member has missed several heartbeats of another, but fewer than the threshold.
    HeartbeatsLate {
        /// The node whose heartbeats are missing.
        node: NodeId,
    },
    /// A node could not form the cluster: its core group does not come online.
    FormingFailed {
        /// The node that could not form the cluster.
        node: NodeId,
    },
    /// A registry checkpoint could not be restored on a node.
    CheckpointNotRestored {
        /// The registry checkpoint that could not be restored.
        checkpoint: CheckpointId,
    },
    /// Members without a majority started arbitration for the witness.
    ArbitrationStarted {
        /// The time that arbitration for the witness takes.
        wait: Millis,
    },
    /// Arbitration for the witness was won.
    WitnessTaken,
    /// The cluster members hold no majority of the quorum votes, so their Cluster services stop.
    QuorumLost {
        /// The number of votes that the remaining members hold.
        held: u32,
        /// Whether the whole cluster stops, rather than only one partition.
        cluster_stops: bool,
        /// The votes of the nodes and the witness.
        votes: Votes,
    },
    /// A node's Cluster service stopped cleanly.
    ClusterServiceStopped {
        /// The node whose Cluster service stopped.
        node: NodeId,
    },
    /// A node may not form the cluster, because other nodes have a newer cluster database.
    StaleDatabase {
        /// The node whose cluster database is out of date.
        node: NodeId,
    },
    /// Nodes formed the cluster.
    ClusterFormed,
    /// A resource's state changed.
    ResourceStateChanged {
        /// The resource whose state changed.
        resource: ResourceId,
        /// The resource's previous state.
        from: ResourceState,
        /// The resource's new state.
        to: ResourceState,
    },
    /// A group settled in a new state.
    GroupStateChanged {
        /// The group whose state changed.
        group: GroupId,
        /// The group's previous state.
        from: GroupState,
        /// The group's new state.
        to: GroupState,
    },
    /// A move began: the group's resources go offline first.
    MoveStarted {
        /// The group that begins to move.
        group: GroupId,
        /// The destination node.
        to: NodeId,
        /// The reason why the group moves, such as a failover or a drain.
        cause: MoveCause,
    },
    /// A group's owner changed.
    GroupMoved {
        /// The group whose owner node changed.
        group: GroupId,
        /// The previous owner node.
        from: NodeId,
        /// The new owner node.
        to: NodeId,
        /// The reason why the group moved, such as a failover or a drain.
        cause: MoveCause,
    },
    /// A group cannot fail over, because no node can own it.
    NowhereToGo {
        /// The group that no node can own.
        group: GroupId,
    },
    /// A group did not fail over, because it reached its failover threshold.
    FailoverRefused {
        /// The group that reached its failover threshold.
        group: GroupId,
        /// The number of the group's failovers within its failover period, including the refused one.
        count: u32,
        /// The failover threshold.
        limit: u32,
    },
    /// A resource has reached its restart threshold.
    RestartsExhausted {
        /// The resource that reached its restart threshold.
        resource: ResourceId,
        /// The time of the next attempt to restart the failed resource, if any.
        retry_at: Option<SimTime>,
    },
    /// A call into a resource DLL has not returned in time.
    CallDeadlocked {
        /// The resource whose DLL hangs.
        resource: ResourceId,
    },
    /// A node's Resource Hosting Subsystem (RHS) process was terminated and restarted.
    MonitorRestarted {
        /// The node whose Resource Hosting Subsystem restarted.
        node: NodeId,
    },
    /// A network name came online, although it could not be registered in DNS.
    NameNotRegistered {
        /// The network name resource that could not be registered in DNS.
        resource: ResourceId,
    },
    /// A resource's maintenance mode changed.
    MaintenanceChanged {
        /// The resource that entered or left maintenance mode.
        resource: ResourceId,
        /// Whether the resource is now in maintenance mode.
        on: bool,
    },
    /// A registry checkpoint overwrote a value on a node.
    CheckpointRestored {
        /// The registry checkpoint that was restored.
        checkpoint: CheckpointId,
        /// The registry value that changed.
        entry: EntryId,
        /// The previous registry data; `None` if the value did not exist.
        from: Option<DataId>,
        /// The new registry data; `None` if the value no longer exists.
        to: Option<DataId>,
    },
    /// A node's registry values were saved to a checkpoint.
    CheckpointSaved {
        /// The registry checkpoint to which the values were saved.
        checkpoint: CheckpointId,
    },
    /// A registry checkpoint was added or removed.
    CheckpointChanged {
        /// The registry checkpoint that was added or removed.
        checkpoint: CheckpointId,
        /// Whether the checkpoint was added, rather than removed.
        added: bool,
    },
    /// A registry value was changed on a node.
    RegistryEdited {
        /// The registry value that was changed.
        entry: EntryId,
        /// The previous registry data; `None` if the value did not exist.
        from: Option<DataId>,
        /// The new registry data; `None` if the value no longer exists.
        to: Option<DataId>,
    },
    /// A file was replaced, created or deleted.
    FileEdited {
        /// The file that was replaced, created or deleted.
        file: FileId,
    },
    /// The Service Control Manager started a service.
    ServiceStarted {
        /// The Windows service that started.
        service: ServiceId,
    },
    /// A service process ended.
    ServiceStopped {
        /// The Windows service whose process ended.
        service: ServiceId,
    },
    /// An SSIS service read its configuration.
    ConfigurationRead {
        /// The SSIS service that read its configuration.
        service: ServiceId,
        /// The configuration that the service read.
        loaded: LoadedSsisConfig,
    },
    /// An SSIS package started to run.
    PackageStarted {
        /// The SSIS package that started.
        package: PackageId,
        /// The SSIS service that runs the package.
        service: ServiceId,
    },
    /// An SSIS package finished normally.
    PackageFinished {
        /// The SSIS package that finished.
        package: PackageId,
    },
    /// A running SSIS package was interrupted, and nothing restarts it.
    PackageLost {
        /// The SSIS package that was interrupted.
        package: PackageId,
        /// The time at which the package had started.
        since: SimTime,
    },
    /// The witness became unreachable, or reachable again.
    WitnessReachable {
        /// Whether the witness is reachable now.
        reachable: bool,
    },
    /// A property of a cluster object was changed.
    PropertySet {
        /// The object that has the property.
        object: Object,
        /// The property's key in estate files.
        property: String,
        /// The property's new value, in the syntax of estate files.
        value: String,
    },
    /// A client's request to the SSIS service was answered.
    ClientAnswered {
        /// The result of the client's request according to Microsoft's documentation of SSIS.
        answer: Box<Answer>,
        /// The simulated Kerberos or NTLM exchange; `None` if the request failed before authentication.
        way: Option<Box<CredentialPath>>,
    },
    /// The Cluster service begins to bring a group online.
    OnlineAttempted {
        /// The group that is being brought online.
        group: GroupId,
    },
    /// The Cluster service begins to take a group offline.
    OfflineAttempted {
        /// The group that is being taken offline.
        group: GroupId,
    },
    /// A group is waiting for its turn to come online.
    StartWaits {
        /// The group that waits to come online.
        group: GroupId,
        /// The condition that the group waits for.
        stage: StartStage,
    },
    /// Groups of lower priority are waiting for those of higher priority.
    LowerPrioritiesWait,
    /// A group was left offline when the cluster started its groups automatically.
    GroupHeld {
        /// The group that was left offline.
        group: GroupId,
    },
    /// Anti-affinity keeps a group offline.
    OnlineBlocked {
        /// The group that anti-affinity keeps offline.
        group: GroupId,
    },
    /// A move has failed: the group stays with its owner.
    MoveNotCompleted {
        /// The group whose move failed.
        group: GroupId,
        /// The node to which the group should have moved.
        to: NodeId,
    },
    /// A group cannot leave a node that is drained.
    DrainMoveFailed {
        /// The group that cannot leave the drained node.
        group: GroupId,
    },
    /// A node's `StatusInformation` changed.
    NodeStatusChanged {
        /// The node whose `StatusInformation` changed.
        node: NodeId,
        /// The node's previous `StatusInformation`.
        from: NodeStatus,
        /// The node's new `StatusInformation`.
        to: NodeStatus,
    },
    /// The cluster's local time of day was set.
    ClockSet {
        /// The new local time of day, as the time since midnight.
        time_of_day: Millis,
    },
    /// Cluster members that have no quorum, or none yet, removed other nodes from membership although those
    /// still run.
    PeersDropped {
        /// The removed nodes.
        nodes: NodeSet,
        /// The cluster members that removed the other nodes.
        by: NodeSet,
    },
    /// A node has booted, and Windows has not started its Cluster service.
    ClusterServiceNotStarted {
        /// The node whose Cluster service was not started.
        node: NodeId,
    },
    /// An availability group has come online by a failover.
    PrimaryChanged {
        /// The previous primary replica.
        from: ReplicaId,
        /// The new primary replica. It equals the previous one if that replica was forced online.
        to: ReplicaId,
        /// The kind of failover. Anything that the cluster or its tools do counts as automatic.
        kind: FailoverKind,
        /// Whether the new primary lacks committed transactions.
        can_lose_data: bool,
        /// Whether the new primary's readiness for failover depends on a synchronization state that was not
        /// read from the real cluster.
        state_is_unknown: bool,
    },
    /// A secondary replica has lost its session with the primary, or has a new one.
    ReplicaConnected {
        /// The secondary replica that lost or regained its session with the primary.
        replica: ReplicaId,
        /// Whether the replica is connected to the primary now.
        connected: bool,
    },
    /// The primary has updated whether a secondary can take over without data loss.
    ReadinessChanged {
        /// The secondary replica whose readiness for failover changed.
        replica: ReplicaId,
        /// Whether the secondary is now ready for failover.
        ready: bool,
    },
    /// Data movement to a replica was suspended or resumed.
    DataMovementSuspended {
        /// The replica whose data movement was suspended or resumed.
        replica: ReplicaId,
        /// Whether data movement is suspended now.
        suspended: bool,
    },
    /// An online availability group became unable to commit, or able again.
    CommitsBlocked {
        /// The resource of the availability group.
        resource: ResourceId,
        /// Whether commits are blocked now.
        blocked: bool,
    },
    /// A resource fails again and again, and no threshold ends that. The further rounds are not simulated.
    LoopCutOff {
        /// The resource that keeps failing.
        resource: ResourceId,
    },
}
