//! The state of a node, a role or the witness over the time of a run.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, ResourceId};
use callboard_sim::model::time::SimTime;
use callboard_sim::ssis;
use callboard_sim::world::{Machine, NodeState, ResourceState, World};
use schemars::JsonSchema;
use serde::Serialize;

use crate::text::phrases::cut;

/// Maximum state changes in a lane. A role that keeps failing can have thousands.
const MAX_CHANGES: usize = 60;
/// Maximum characters of a resource name in a label.
const MAX_NAME: usize = 40;

/// The state as users notice it, which can differ from the state that the cluster shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(super) enum State {
    Online,
    /// Shown as Online or Up, and does not answer.
    Unresponsive,
    Starting,
    Offline,
    /// Online with a wrong configuration.
    Wrong,
    Unknown,
}

/// A state with a few words for it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub(super) struct Status {
    pub(super) state: State,
    pub(super) label: String,
    /// The owner node of a role.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) node: Option<String>,
}

impl Status {
    pub(super) fn new(state: State, label: &str) -> Status {
        Status { state, label: label.to_owned(), node: None }
    }

    pub(super) fn of_node(world: &World, node: NodeId) -> Status {
        let answers = world.is_alive(node) && !world.nodes[node].cut_off;
        let (state, label) = match (world.node_state(node), world.nodes[node].machine) {
            (NodeState::Up, _) if answers => (State::Online, "up"),
            (NodeState::Paused, _) if answers => (State::Online, "paused"),
            (NodeState::Up | NodeState::Paused, _) if !world.working_members().is_empty() => {
                (State::Unresponsive, "no answer")
            }
            (NodeState::Joining, _) => (State::Starting, "joining"),
            (_, Machine::Booting) => (State::Starting, "starting"),
            (_, Machine::On) => (State::Offline, "not in the cluster"),
            (_, Machine::Off) => (State::Offline, "down"),
        };
        Status::new(state, label)
    }

    pub(super) fn of_witness(world: &World) -> Status {
        if world.witness_is_lost() {
            Status::new(State::Offline, "lost")
        } else {
            Status::new(State::Online, "reachable")
        }
    }

    /// The status of a role, judged by the resources that clients use.
    pub(super) fn of_role(estate: &Estate, world: &World, role: GroupId, used: &[ResourceId]) -> Status {
        let shown_as = |resource: &ResourceId, state| world.resources[*resource].state == state;
        let is_wrong =
            |one: &ResourceId| ssis::effective(estate, world, *one).is_some_and(|it| it.is_wrong());
        let missing: Vec<ResourceId> =
            used.iter().copied().filter(|one| !world.serving(estate, *one)).collect();
        let (state, label) = if missing.is_empty() {
            if used.iter().any(is_wrong) {
                (State::Wrong, "wrong configuration")
            } else {
                (State::Online, "online")
            }
        } else if missing.iter().all(|one| shown_as(one, ResourceState::Online))
            && !world.working_members().is_empty()
        {
            (State::Unresponsive, "no answer")
        } else if estate.groups[role].resources.iter().any(|one| shown_as(one, ResourceState::OnlinePending))
        {
            (State::Starting, "starting")
        } else {
            (State::Offline, "offline")
        };
        let label = match missing[..] {
            [one] if used.len() > 1 => format!("{}: {label}", cut(&estate.resources[one].name, MAX_NAME)),
            _ => label.to_owned(),
        };
        Status { state, label, node: Some(estate.cluster.nodes[world.groups[role].owner].name.clone()) }
    }
}

/// The thing that a lane follows.
pub(super) enum Subject {
    Node(NodeId),
    Witness,
    /// A role, with the resources that clients use.
    Role(GroupId, Vec<ResourceId>),
}

/// The changes of one subject's status.
pub(super) struct Lane {
    pub(super) subject: Subject,
    /// The status before the first step.
    pub(super) initial: Status,
    /// Each later status with its start, at most one for a moment.
    pub(super) changes: Vec<(SimTime, Status)>,
}

impl Subject {
    fn status(&self, estate: &Estate, world: &World) -> Status {
        match self {
            Subject::Node(node) => Status::of_node(world, *node),
            Subject::Witness => Status::of_witness(world),
            Subject::Role(role, used) => Status::of_role(estate, world, *role, used),
        }
    }
}

impl Lane {
    pub(super) fn new(subject: Subject, estate: &Estate, world: &World) -> Lane {
        Lane { initial: subject.status(estate, world), subject, changes: Vec::new() }
    }

    /// Records the status after one step of the simulation.
    pub(super) fn observe(&mut self, estate: &Estate, world: &World) {
        if self.changes.len() > MAX_CHANGES {
            return;
        }
        self.changes.pop_if(|(at, _)| *at == world.now);
        let status = self.subject.status(estate, world);
        if status != *self.last() {
            let is_full = self.changes.len() == MAX_CHANGES;
            let status =
                if is_full { Status::new(State::Unknown, "further changes are not shown") } else { status };
            self.changes.push((world.now, status));
        }
    }

    pub(super) fn last(&self) -> &Status {
        self.changes.last().map_or(&self.initial, |(_, status)| status)
    }
}
