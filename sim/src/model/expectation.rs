//! The expectations that a scenario file has of its run.

use super::availability_group::{ReplicaRole, SynchronizationState};
use super::estate::Estate;
use super::ids::NodeSet;
use super::ids::{ClientId, GroupId, NodeId, ReplicaId, ResourceId};
use super::time::{Millis, SimTime};
use super::verb::{RequestAction, StoreName};

/// An expectation that a node logs a Windows event.
#[derive(Debug, Clone)]
pub struct EventExpectation {
    /// The id of the expected Windows event.
    pub id: u16,
    /// The node that must log the event.
    pub node: NodeId,
    /// The period in which the event must be logged.
    pub window: std::ops::RangeInclusive<SimTime>,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}

/// An expectation about the quorum votes at the end of a run.
#[derive(Debug, Clone)]
pub struct VotesExpectation {
    /// The nodes that are expected to have a quorum vote.
    pub nodes: NodeSet,
    /// Whether the witness is expected to have a quorum vote.
    pub witness: bool,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}

/// The `[expect]` table of a scenario file.
#[derive(Debug, Clone, Default)]
pub struct Expectations {
    /// The expected validator findings. They are checked before the run, and count toward its verdict.
    pub findings: Vec<JudgedFinding>,
    /// The states that nodes, groups and resources are expected to have at the end of the run.
    pub last: Vec<StateExpectation>,
    /// The states that nodes, groups and resources are expected to have at given times.
    pub by: Vec<TimedExpectation>,
    /// The states that nodes, groups and resources must never have during the run.
    pub never: Vec<StateExpectation>,
    /// The expected results of clients' requests to the SSIS service.
    pub clients: Vec<ClientExpectation>,
    /// The expected outages of resources.
    pub outages: Vec<OutageExpectation>,
    /// Whether the estate's promises are expected to hold.
    pub promises: Option<PromisesExpectation>,
    /// The Windows events that nodes are expected to log.
    pub events: Vec<EventExpectation>,
    /// The quorum votes that are expected at the end of the run.
    pub votes: Option<VotesExpectation>,
    /// The expected states of availability group replicas.
    pub replicas: Vec<ReplicaExpectation>,
    /// The expected data loss of the run's worst availability group failover.
    pub data_loss: Option<DataLossExpectation>,
    /// The expectations that must hold in every random outcome. Their results follow those of `findings`.
    pub impact: Vec<ImpactExpectation>,
}

/// An expectation about what users notice, which is judged as `what-if` judges the same steps.
#[doc(hidden)]
#[derive(Debug, Clone)]
pub struct ImpactExpectation {
    pub check: ImpactCheck,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}

#[doc(hidden)]
#[derive(Debug, Clone)]
pub enum ImpactCheck {
    /// The workload works at the end, after no more downtime than the limit, if there is one.
    Downtime {
        of: Workload,
        at_most: Option<Millis>,
    },
    Access(AccessExpectation),
    Verdict {
        is_yes: bool,
    },
}

/// A role or a resource.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Workload {
    Role(GroupId),
    Resource(ResourceId),
}

impl Workload {
    pub fn name(self, estate: &Estate) -> &str {
        match self {
            Workload::Role(role) => &estate.groups[role].name,
            Workload::Resource(resource) => &estate.resources[resource].name,
        }
    }

    pub fn role(self, estate: &Estate) -> GroupId {
        match self {
            Workload::Role(role) => role,
            Workload::Resource(resource) => estate.resources[resource].group,
        }
    }
}

/// The expected answer to a client's last request in the script or, if there is none, to one at the end.
#[doc(hidden)]
#[derive(Debug, Clone)]
pub struct AccessExpectation {
    pub client: ClientId,
    pub store: StoreName,
    /// `None` matches any request of the script, and lists the packages at the end.
    pub action: Option<RequestAction>,
    /// The name of the expected result, such as `allowed`.
    pub verdict: String,
}

/// An expectation about the state of an availability group replica.
#[derive(Debug, Clone)]
pub struct ReplicaExpectation {
    /// The replica whose state is checked.
    pub replica: ReplicaId,
    /// The role that the replica is expected to have, if it is checked.
    pub role: Option<ReplicaRole>,
    /// The synchronization state that the replica is expected to have, if it is checked.
    pub synchronization_state: Option<SynchronizationState>,
    /// The time at which the replica's state is checked; `None` is the end of the run.
    pub at: Option<SimTime>,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}

/// An expectation about the data that the failovers of a run can lose.
#[derive(Debug, Clone)]
pub struct DataLossExpectation {
    /// The expected category of data loss, as returned by
    /// [`DataLoss::name`](super::availability_group::DataLoss::name).
    pub loss_category: &'static str,
    /// The expected estimate of the data loss, as a span of time, if it is checked.
    pub estimated_loss: Option<Millis>,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}

/// A scenario's expectation about a finding (an error, warning or note) of the validator, with its result.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JudgedFinding {
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
    /// Whether the expectation about the validator finding was met.
    pub held: bool,
    /// A description of the findings that the validator actually reported.
    pub detail: String,
    /// The position in the report of a finding that the scenario neither expects nor tolerates.
    #[doc(hidden)]
    pub unexpected: Option<usize>,
}

/// The expected result of the estate's promises that cover a scenario's faults.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PromisesExpectation {
    /// Every promise of the estate is expected to hold.
    Kept,
    /// At least one promise of the estate is expected to be broken.
    Broken,
}

impl PromisesExpectation {
    /// The two results that a scenario can expect of the estate's promises, `kept` and `broken`, each with
    /// its keyword.
    pub const NAMED: [(&'static str, PromisesExpectation); 2] =
        [("kept", PromisesExpectation::Kept), ("broken", PromisesExpectation::Broken)];
}

/// A node, group or resource whose state can be checked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// A node whose state is checked.
    Node(NodeId),
    /// A group whose state is checked.
    Group(GroupId),
    /// A resource whose state is checked.
    Resource(ResourceId),
}

impl Subject {
    /// Returns the name of the node, group or resource.
    pub fn name(self, estate: &Estate) -> &str {
        match self {
            Subject::Node(node) => &estate.cluster.nodes[node].name,
            Subject::Group(group) => &estate.groups[group].name,
            Subject::Resource(resource) => &estate.resources[resource].name,
        }
    }
}

/// An expected state, such as `Online@N2`, `Online (wrong-file)` or `Failed`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StatePattern {
    /// The name that Windows gives the expected state, such as `Online`.
    pub state: String,
    /// The expected owner node, if it is checked.
    pub node: Option<NodeId>,
    /// The expected configuration of a clustered SSIS service that is Online.
    pub configuration: ConfigurationPattern,
    /// The expected `StatusInformation` of a node, if it is checked.
    pub status: Option<&'static str>,
}

/// The configuration that an SSIS service is expected to run with.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ConfigurationPattern {
    /// `Online`: the SSIS service must run with the intended configuration.
    AsIntended,
    /// `Online (wrong configuration)`: the SSIS service must run with any configuration but the intended one.
    Wrong,
    /// `Online (wrong-file)` and similar: the SSIS service must differ from its intended configuration in
    /// exactly this way.
    Exactly(&'static str),
    /// `Online (any configuration)`: the configuration of the SSIS service is not checked.
    Any,
}

/// An expectation that a node, group or resource is in a state.
#[derive(Debug, Clone)]
pub struct StateExpectation {
    /// The node, group or resource whose state is checked.
    pub subject: Subject,
    /// The state that the node, group or resource is expected to have.
    pub pattern: StatePattern,
    /// That state as the file writes it, such as `Online@N1`.
    #[doc(hidden)]
    pub written_state: String,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}

/// An expectation that a node, group or resource is in a state at a given time.
#[derive(Debug, Clone)]
pub struct TimedExpectation {
    /// The node, group or resource, and its expected state.
    pub what: StateExpectation,
    /// The time at which the expected state must begin or hold.
    pub when: TimeConstraint,
}

/// The time at which the state of a [`TimedExpectation`] must begin or hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TimeConstraint {
    /// The expected state must begin at exactly this time.
    At(SimTime),
    /// The expected state must hold at this time.
    Within(SimTime),
    /// The expected state must begin between these two times, inclusive.
    Between(SimTime, SimTime),
}

/// An expectation about the result of a client's request.
#[derive(Debug, Clone)]
pub struct ClientExpectation {
    /// The time of the client's request.
    pub at: SimTime,
    /// The client that makes the request.
    pub client: ClientId,
    /// The SSIS package store that the client's request addresses, to tell apart several requests at the same
    /// time.
    pub store: Option<StoreName>,
    /// The name of the request's expected result, such as `allowed`.
    pub verdict: String,
    /// The expected result of connecting to the SSIS service, if it is checked.
    pub connect: Option<String>,
    /// The expected answer of the Kerberos KDC, if any; `refused` matches every refusal.
    pub kdc: Option<String>,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}

/// An expectation about the outage of a resource.
#[derive(Debug, Clone)]
pub struct OutageExpectation {
    /// The resource whose outage is checked.
    pub resource: ResourceId,
    /// The expected start and end of the outage; `None` expects no outage.
    pub interval: Option<(SimTime, Option<SimTime>)>,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}
