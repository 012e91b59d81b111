//! The expectations that a scenario file has of its run.

use super::availability_group::{ReplicaRole, SynchronizationState};
use super::estate::Estate;
use super::ids::NodeSet;
use super::ids::{ClientId, GroupId, NodeId, ReplicaId, ResourceId};
use super::time::{Millis, SimTime};

/// An expectation that a node logs a Windows event.
#[derive(Debug, Clone)]
pub struct EventExpectation {
    /// The event id.
    pub id: u16,
    /// The node that must log it.
    pub node: NodeId,
    /// The period in which it must be logged.
    pub window: std::ops::RangeInclusive<SimTime>,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}

/// An expectation about the quorum votes at the end of a run.
#[derive(Debug, Clone)]
pub struct VotesExpectation {
    /// The nodes that have a vote.
    pub nodes: NodeSet,
    /// Whether the witness has a vote.
    pub witness: bool,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}

/// The `[expect]` table of a scenario file.
#[derive(Debug, Clone, Default)]
pub struct Expectations {
    /// Expected validator findings. They are checked before the run, and count toward its verdict.
    pub findings: Vec<JudgedFinding>,
    /// Expected states at the end of the run.
    pub last: Vec<StateExpectation>,
    /// Expected states at given times.
    pub by: Vec<TimedExpectation>,
    /// States that must never occur.
    pub never: Vec<StateExpectation>,
    /// Expected results of client requests.
    pub clients: Vec<ClientExpectation>,
    /// Expected outages.
    pub outages: Vec<OutageExpectation>,
    /// Whether the estate's promises are expected to be kept.
    pub promises: Option<PromisesExpectation>,
    /// Expected Windows events.
    pub events: Vec<EventExpectation>,
    /// Expected quorum votes at the end of the run.
    pub votes: Option<VotesExpectation>,
    /// Expected states of replicas.
    pub replicas: Vec<ReplicaExpectation>,
    /// The expected worst data loss of any failover.
    pub data_loss: Option<DataLossExpectation>,
}

/// An expectation about the state of a replica.
#[derive(Debug, Clone)]
pub struct ReplicaExpectation {
    /// The replica to check.
    pub replica: ReplicaId,
    /// The expected role, if any.
    pub role: Option<ReplicaRole>,
    /// The expected synchronization state, if any.
    pub synchronization_state: Option<SynchronizationState>,
    /// The time to check at; `None` is the end of the run.
    pub at: Option<SimTime>,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}

/// An expectation about the data that the failovers of a run can lose.
#[derive(Debug, Clone)]
pub struct DataLossExpectation {
    /// The expected [`DataLoss::name`](super::availability_group::DataLoss::name).
    pub loss: &'static str,
    /// The expected estimate of the loss, if any.
    pub estimate: Option<Millis>,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}

/// An expectation about a validator finding, with its result.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JudgedFinding {
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
    /// Whether the expectation was met.
    pub held: bool,
    /// A description of the actual findings.
    pub detail: String,
}

/// The expected result of the promises that cover a scenario's faults.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PromisesExpectation {
    /// All promises are kept.
    Kept,
    /// At least one promise is broken.
    Broken,
}

impl PromisesExpectation {
    /// Each value, with its keyword in scenario files.
    pub const NAMED: [(&'static str, PromisesExpectation); 2] =
        [("kept", PromisesExpectation::Kept), ("broken", PromisesExpectation::Broken)];
}

/// A node, group or resource whose state can be checked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// A node.
    Node(NodeId),
    /// A group.
    Group(GroupId),
    /// A resource.
    Resource(ResourceId),
}

impl Subject {
    /// The name of the node, group or resource.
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
    /// Microsoft's state name.
    pub state: String,
    /// The expected owner node, if any.
    pub node: Option<NodeId>,
    /// The expected configuration of a clustered SSIS service that is Online.
    pub configuration: ConfigurationPattern,
    /// The expected status of a node, if any.
    pub status: Option<&'static str>,
}

/// The configuration that an SSIS service is expected to run with.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ConfigurationPattern {
    /// `Online`: the intended configuration.
    AsIntended,
    /// `Online (wrong configuration)`: any but the intended one.
    Wrong,
    /// `Online (wrong-file)` and similar: exactly this kind of configuration.
    Exactly(&'static str),
    /// `Online (any configuration)`: the configuration is not checked.
    Any,
}

/// An expectation that a node, group or resource is in a state.
#[derive(Debug, Clone)]
pub struct StateExpectation {
    /// The object to check.
    pub subject: Subject,
    /// The expected state.
    pub pattern: StatePattern,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}

/// An expectation that an object is in a state at a given time.
#[derive(Debug, Clone)]
pub struct TimedExpectation {
    /// The object and its expected state.
    pub what: StateExpectation,
    /// The time constraint.
    pub when: When,
}

/// The time constraint of a [`TimedExpectation`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum When {
    /// The state begins at exactly this moment.
    At(SimTime),
    /// The state holds at this moment.
    Within(SimTime),
    /// The state begins between these moments, both included.
    Between(SimTime, SimTime),
}

/// An expectation about the result of a client's request.
#[derive(Debug, Clone)]
pub struct ClientExpectation {
    /// The time of the request.
    pub at: SimTime,
    /// The client that makes the request.
    pub client: ClientId,
    /// The package store, to tell apart several requests at the same time.
    pub store: Option<super::scenario::StoreName>,
    /// The name of the expected result.
    pub verdict: String,
    /// The expected result of connecting, if any.
    pub connect: Option<String>,
    /// The expected answer of the Kerberos KDC, if any; `refused` matches every refusal.
    pub kdc: Option<String>,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}

/// An expectation about the outage of a resource.
#[derive(Debug, Clone)]
pub struct OutageExpectation {
    /// The resource to check.
    pub resource: ResourceId,
    /// The expected start and end; `None` expects no outage.
    pub interval: Option<(SimTime, Option<SimTime>)>,
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
}
