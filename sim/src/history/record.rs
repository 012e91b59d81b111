//! Facts: what happened, past tense, each with a reason.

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
use crate::world::links::NetworkState;
use crate::world::reason::Reason;
use crate::world::{GroupState, Loaded, MoveCause, NodeState, ResourceState, StartStage, Votes};

/// One fact.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Record {
    /// When.
    pub at: SimTime,
    /// The node it happened on, when it happened on one.
    pub node: Option<NodeId>,
    /// What.
    pub what: RecordKind,
    /// Why, with the rules that decided it.
    pub reason: Reason,
    /// What Windows would log, and where.
    pub events: Vec<WindowsEvent>,
}

impl Record {
    /// The rules that decided it; of an answer to a client, those of the answer.
    pub fn rules(&self) -> &'static [&'static str] {
        match &self.what {
            RecordKind::ClientAnswered { answer, .. } => answer.rules,
            _ => self.reason.rules(),
        }
    }
}

/// How much a step tells. What happens is the same.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum Detail {
    /// Only which assumptions decided something.
    Nothing,
    /// The facts, without what Windows would log.
    Facts,
    /// All of it.
    #[default]
    Everything,
}

/// What one step did.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Step {
    /// The facts, in order.
    pub records: Vec<Record>,
    /// The assumptions that decided something.
    pub assumptions: AssumptionSet,
    /// Whether it looked at what had happened before, to decide what follows.
    pub(crate) looked_back: bool,
    /// Whether there was anything to see.
    pub(crate) found_past: bool,
    /// How much is recorded.
    pub(crate) detail: Detail,
    /// Groups whose resources changed, with the state they had before.
    pub(crate) touched: Vec<(GroupId, GroupState)>,
    /// Services that ended, whether or not that is recorded.
    pub(crate) services_ended: Vec<(ServiceId, Reason)>,
}

impl Step {
    /// A step that tells so much.
    pub fn telling(detail: Detail) -> Step {
        Step { detail, ..Step::default() }
    }

    /// Nothing has been recorded yet.
    pub(crate) fn clear(&mut self) {
        self.records.clear();
        self.services_ended.clear();
        self.assumptions = AssumptionSet::default();
        (self.looked_back, self.found_past) = (false, false);
    }
}

/// An entry of a Windows event log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WindowsEvent {
    /// The event source.
    pub source: &'static str,
    /// The event id.
    pub id: u16,
    /// The node that logs it.
    pub node: NodeId,
}

/// What happened.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RecordKind {
    /// A line of the script was simulated.
    Injected {
        /// Its verb.
        verb: Verb,
        /// Its target.
        object: Object,
    },
    /// An operator's verb was refused; the reason says why.
    Refused {
        /// The verb.
        verb: Verb,
        /// Its target.
        object: Object,
    },
    /// A fault that lasted is over.
    FaultEnded {
        /// Its verb.
        verb: Verb,
        /// Its target.
        object: Object,
    },
    /// Votes were counted or reassigned.
    VotesCounted {
        /// The weights.
        votes: Votes,
        /// The votes the members hold.
        held: u32,
    },
    /// A node's state as the cluster sees it.
    NodeStateChanged {
        /// Which.
        node: NodeId,
        /// Before.
        from: NodeState,
        /// After.
        to: NodeState,
    },
    /// Every remaining node missed the node's heartbeats.
    NodeUnreachable {
        /// Which.
        node: NodeId,
    },
    /// A cluster network has another state.
    NetworkStateChanged {
        /// Which.
        network: NetworkId,
        /// Before.
        from: NetworkState,
        /// After.
        to: NetworkState,
    },
    /// A node has no working adapter.
    NoNetwork {
        /// Which.
        node: NodeId,
        /// When its Cluster service started, or while it ran.
        at_start: bool,
    },
    /// A member does not hear every other, and stops.
    NodePruned {
        /// Which.
        node: NodeId,
    },
    /// An address whose network its node is not in, and that nothing needs, was not brought online.
    AddressLeftOffline {
        /// Which.
        resource: ResourceId,
    },
    /// The kernel saw that a node's Cluster service hangs.
    ClusterServiceHung {
        /// Which node.
        node: NodeId,
        /// What it does about it.
        action: HangRecoveryAction,
    },
    /// The virtual machines of a node that dropped out run on, if they do, and nobody watches them.
    Unmonitored {
        /// Their group.
        group: GroupId,
    },
    /// They are watched again.
    MonitoredAgain {
        /// Their group.
        group: GroupId,
    },
    /// A node lost its membership too often and may not join for a while.
    NodeQuarantined {
        /// Which.
        node: NodeId,
        /// Until when.
        until: SimTime,
    },
    /// A node in quarantine was refused.
    JoinRefused {
        /// Which.
        node: NodeId,
        /// Until when it will be.
        until: SimTime,
    },
    /// A node may join again.
    QuarantineEnded {
        /// Which.
        node: NodeId,
    },
    /// A node has too few votes to form the cluster.
    FormingRefused {
        /// Which.
        node: NodeId,
        /// The votes there are.
        held: u32,
        /// The weights.
        votes: Votes,
    },
    /// Enough votes are back: the forced state is over.
    ForcedQuorumEnded,
    /// A node of a cluster with quorum met the partition that was started by force, and stops.
    ForcedPartitionMet {
        /// Which.
        node: NodeId,
    },
    /// A member has not heard another one for a while.
    HeartbeatsLate {
        /// The other one.
        node: NodeId,
    },
    /// A node could not form the cluster: its core group does not come online.
    FormingFailed {
        /// Which.
        node: NodeId,
    },
    /// The checkpoint could not be written to a node.
    CheckpointNotRestored {
        /// Which.
        checkpoint: CheckpointId,
    },
    /// A view without a majority tries to win the witness.
    ArbitrationStarted {
        /// How long arbitration takes.
        wait: Millis,
    },
    /// Arbitration for the witness was won.
    WitnessTaken,
    /// The members hold no majority; their Cluster services stop.
    QuorumLost {
        /// The votes they hold.
        held: u32,
        /// Whether they were the last that ran the cluster.
        cluster_stops: bool,
        /// The weights.
        votes: Votes,
    },
    /// A node's Cluster service stopped cleanly.
    ClusterServiceStopped {
        /// Which node.
        node: NodeId,
    },
    /// A node may not form: others have a newer database.
    StaleDatabase {
        /// Which node.
        node: NodeId,
    },
    /// Nodes formed the cluster.
    ClusterFormed,
    /// A resource's state.
    ResourceStateChanged {
        /// Which.
        resource: ResourceId,
        /// Before.
        from: ResourceState,
        /// After.
        to: ResourceState,
    },
    /// A group's derived state, once it is no longer pending.
    GroupStateChanged {
        /// Which.
        group: GroupId,
        /// Before.
        from: GroupState,
        /// After.
        to: GroupState,
    },
    /// A move began: the group's resources go offline first.
    MoveStarted {
        /// Which group.
        group: GroupId,
        /// To which node.
        to: NodeId,
        /// Why.
        cause: MoveCause,
    },
    /// A group has another owner.
    GroupMoved {
        /// Which.
        group: GroupId,
        /// Before.
        from: NodeId,
        /// After.
        to: NodeId,
        /// Why.
        cause: MoveCause,
    },
    /// No node may take the group.
    NowhereToGo {
        /// Which group.
        group: GroupId,
    },
    /// The failover threshold is reached.
    FailoverRefused {
        /// Which group.
        group: GroupId,
        /// The failovers there would have been.
        count: u32,
        /// The limit.
        limit: u32,
    },
    /// A resource has reached its restart threshold.
    RestartsExhausted {
        /// Which.
        resource: ResourceId,
        /// When it is tried again, if ever.
        retry_at: Option<SimTime>,
    },
    /// A call into a resource DLL has not returned in time.
    CallDeadlocked {
        /// Whose DLL.
        resource: ResourceId,
    },
    /// A monitor process was ended and started again.
    MonitorRestarted {
        /// On which node.
        node: NodeId,
    },
    /// A name came online although nothing could be registered in DNS.
    NameNotRegistered {
        /// Which.
        resource: ResourceId,
    },
    /// A resource's maintenance mode was turned on or off, or is another one.
    MaintenanceChanged {
        /// Which.
        resource: ResourceId,
        /// Whether it is on now.
        on: bool,
    },
    /// The checkpoint was written over a node's values.
    CheckpointRestored {
        /// Which.
        checkpoint: CheckpointId,
        /// The value that changed.
        entry: EntryId,
        /// Before.
        from: Option<DataId>,
        /// After.
        to: Option<DataId>,
    },
    /// A node's values were saved to the cluster's copy.
    CheckpointSaved {
        /// Which.
        checkpoint: CheckpointId,
    },
    /// A checkpoint was registered or removed.
    CheckpointChanged {
        /// Which.
        checkpoint: CheckpointId,
        /// Registered, or removed.
        added: bool,
    },
    /// A registry value was changed on a node.
    RegistryEdited {
        /// Which.
        entry: EntryId,
        /// Before.
        from: Option<DataId>,
        /// After.
        to: Option<DataId>,
    },
    /// A file was replaced, created or deleted.
    FileEdited {
        /// Which.
        file: FileId,
    },
    /// The SCM started a service.
    ServiceStarted {
        /// Which.
        service: ServiceId,
    },
    /// A service process ended.
    ServiceStopped {
        /// Which.
        service: ServiceId,
    },
    /// An SSIS service read its configuration.
    ConfigurationRead {
        /// Which service.
        service: ServiceId,
        /// What it read.
        loaded: Loaded,
    },
    /// A package began to run.
    PackageStarted {
        /// Which.
        package: PackageId,
        /// Through which service.
        service: ServiceId,
    },
    /// A package ran to its end.
    PackageFinished {
        /// Which.
        package: PackageId,
    },
    /// A running package was lost; nothing restarts it.
    PackageLost {
        /// Which.
        package: PackageId,
        /// When it had started.
        since: SimTime,
    },
    /// The witness cannot be reached any more, or again.
    WitnessReachable {
        /// Whether it can be.
        reachable: bool,
    },
    /// A property has another value.
    PropertySet {
        /// Of what.
        object: Object,
        /// Which.
        property: String,
        /// Its new value, as the file writes it.
        value: String,
    },
    /// A client got an answer.
    ClientAnswered {
        /// The answer of the documented rules.
        answer: Box<Answer>,
        /// The way of the credentials, as a Windows domain would have it; none where the client did not get that far.
        way: Option<Box<CredentialPath>>,
    },
    /// The Cluster service begins to bring a group online.
    OnlineAttempted {
        /// Which.
        group: GroupId,
    },
    /// The Cluster service begins to take a group offline.
    OfflineAttempted {
        /// Which.
        group: GroupId,
    },
    /// A group that is to come online waits.
    StartWaits {
        /// Which.
        group: GroupId,
        /// For what.
        stage: StartStage,
    },
    /// Groups of lower priorities wait.
    LowerPrioritiesWait,
    /// A group does not start by itself.
    GroupHeld {
        /// Which.
        group: GroupId,
    },
    /// Anti-affinity keeps a group offline.
    OnlineBlocked {
        /// Which.
        group: GroupId,
    },
    /// A move has failed: the group stays with its owner.
    MoveNotCompleted {
        /// Which.
        group: GroupId,
        /// Where it was to go.
        to: NodeId,
    },
    /// A group cannot leave a node that is drained.
    DrainMoveFailed {
        /// Which.
        group: GroupId,
    },
    /// A node's status.
    NodeStatusChanged {
        /// Which.
        node: NodeId,
        /// Before.
        from: NodeStatus,
        /// After.
        to: NodeStatus,
    },
    /// The cluster's local time of day was set.
    ClockSet {
        /// Since midnight.
        time_of_day: Millis,
    },
    /// Members that have no majority, or none yet, dropped others that still run.
    PeersDropped {
        /// Who was dropped.
        nodes: NodeSet,
        /// By whom.
        by: NodeSet,
    },
    /// A node has booted, and Windows has not started its Cluster service.
    ClusterServiceNotStarted {
        /// Which node.
        node: NodeId,
    },
    /// An availability group has come online by a failover.
    PrimaryChanged {
        /// The primary before.
        from: ReplicaId,
        /// The primary now; the same one where it was forced online.
        to: ReplicaId,
        /// How; whatever the cluster does by itself or by its own tools is automatic.
        kind: FailoverKind,
        /// Whether the new primary lacks committed transactions.
        can_lose_data: bool,
        /// Whether its readiness rests on a state that was not read.
        state_is_unknown: bool,
    },
    /// A secondary replica has lost its session with the primary, or has a new one.
    ReplicaConnected {
        /// Which.
        replica: ReplicaId,
        /// Whether it has one now.
        connected: bool,
    },
    /// The primary has stored in the cluster whether a secondary can take over without loss.
    ReadinessChanged {
        /// Which.
        replica: ReplicaId,
        /// Whether it can.
        ready: bool,
    },
    /// Data movement to a replica was suspended or resumed.
    DataMovementSuspended {
        /// Which.
        replica: ReplicaId,
        /// Whether it is suspended now.
        suspended: bool,
    },
    /// An availability group that is online cannot commit, or can again.
    CommitsBlocked {
        /// Its resource.
        resource: ResourceId,
        /// Whether it cannot.
        blocked: bool,
    },
}

/// The same as [`RecordKind`], for programs that know it by this name.
pub use self::RecordKind as What;
