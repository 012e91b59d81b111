//! The lanes (rows) of a simulated failure's timeline. Each follows the state of a node, a role or the
//! witness through a simulation run.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, ResourceId};
use callboard_sim::model::time::SimTime;
use callboard_sim::ssis;
use callboard_sim::world::{Machine, NodeState, ResourceState, World};
use callboard_text::phrases::truncate_chars;
use schemars::JsonSchema;
use serde::Serialize;

use crate::answer::simulation::timeline::lacks_needed_object;

/// Maximum state changes that a timeline lane records. A role that keeps failing can have thousands.
const MAX_STATE_CHANGES_PER_LANE: usize = 60;
/// Maximum characters of a resource name in a label.
const MAX_RESOURCE_NAME_LENGTH: usize = 40;

/// The state of a node, role or witness as users notice it, which can differ from the state that the cluster
/// shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "State")]
pub(super) enum UserVisibleState {
    Online,
    /// The cluster shows the role as Online or the node as Up, but it does not answer.
    Unresponsive,
    Starting,
    Offline,
    /// The role is online with a wrong configuration.
    Wrong,
    Unknown,
    /// The role is online, but lacks a login, a job or a database that its users need.
    NotWorking,
}

/// The state of a node, role or witness, with a short label for it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[schemars(rename = "Status")]
pub(super) struct LabeledState {
    pub(super) state: UserVisibleState,
    pub(super) label: String,
    /// The owner node of a role; absent for a node or the witness.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) node: Option<String>,
}

impl LabeledState {
    pub(super) fn new(state: UserVisibleState, label: &str) -> LabeledState {
        LabeledState { state, label: label.to_owned(), node: None }
    }

    pub(super) fn from_node(world: &World, node: NodeId) -> LabeledState {
        let answers = world.is_alive(node) && !world.nodes[node].cut_off;
        let (state, label) = match (world.node_state(node), world.nodes[node].machine) {
            (NodeState::Up, _) if answers => (UserVisibleState::Online, "up"),
            (NodeState::Paused, _) if answers => (UserVisibleState::Online, "paused"),
            (NodeState::Up | NodeState::Paused, _) if !world.working_members().is_empty() => {
                (UserVisibleState::Unresponsive, "no answer")
            }
            (NodeState::Joining, _) => (UserVisibleState::Starting, "joining"),
            (_, Machine::Booting) => (UserVisibleState::Starting, "starting"),
            (_, Machine::On) => (UserVisibleState::Offline, "not in the cluster"),
            (_, Machine::Off) => (UserVisibleState::Offline, "down"),
        };
        LabeledState::new(state, label)
    }

    pub(super) fn from_witness(world: &World) -> LabeledState {
        if world.witness_is_lost() {
            LabeledState::new(UserVisibleState::Offline, "lost")
        } else {
            LabeledState::new(UserVisibleState::Online, "reachable")
        }
    }

    /// Returns the state of a role, judged by the resources that its clients use.
    pub(super) fn from_role(
        estate: &Estate,
        world: &World,
        role: GroupId,
        used: &[ResourceId],
    ) -> LabeledState {
        let shown_as = |resource: &ResourceId, state| world.resources[*resource].state == state;
        let is_wrong =
            |one: &ResourceId| ssis::effective_config(estate, world, *one).is_some_and(|it| it.is_wrong());
        let missing: Vec<ResourceId> =
            used.iter().copied().filter(|one| !world.serving(estate, *one)).collect();
        let (state, label) = if missing.is_empty() {
            if used.iter().any(is_wrong) {
                (UserVisibleState::Wrong, "wrong configuration")
            } else if is_not_working(estate, world, role) {
                (UserVisibleState::NotWorking, "not working")
            } else {
                (UserVisibleState::Online, "online")
            }
        } else if missing.iter().all(|one| shown_as(one, ResourceState::Online))
            && !world.working_members().is_empty()
        {
            (UserVisibleState::Unresponsive, "no answer")
        } else if estate.groups[role].resources.iter().any(|one| shown_as(one, ResourceState::OnlinePending))
        {
            (UserVisibleState::Starting, "starting")
        } else {
            (UserVisibleState::Offline, "offline")
        };
        let label = match missing[..] {
            [one] if used.len() > 1 => {
                format!("{}: {label}", truncate_chars(&estate.resources[one].name, MAX_RESOURCE_NAME_LENGTH))
            }
            _ => label.to_owned(),
        };
        LabeledState { state, label, node: Some(estate.cluster.nodes[world.groups[role].owner].name.clone()) }
    }
}

fn is_not_working(estate: &Estate, world: &World, role: GroupId) -> bool {
    estate.availability_group_in_role(role).is_some_and(|group| {
        world.replica(world.availability_group(group.resource).primary).has_lost_database
            || lacks_needed_object(estate, group.resource, world.groups[role].owner)
    })
}

/// The node, witness or role whose state a timeline lane shows.
pub(super) enum TimelineLaneObject {
    Node(NodeId),
    Witness,
    /// A role, with the resources that clients use.
    Role(GroupId, Vec<ResourceId>),
}

/// The state changes of one node, role or witness during a simulation run.
pub(super) struct TimelineLane {
    pub(super) tracked_object: TimelineLaneObject,
    /// The state of the timeline lane's node, role or witness before the first simulation step.
    pub(super) initial_status: LabeledState,
    /// Each later state with the time at which it begins, at most one per point in time.
    pub(super) state_changes: Vec<(SimTime, LabeledState)>,
}

impl TimelineLaneObject {
    fn current_status(&self, estate: &Estate, world: &World) -> LabeledState {
        match self {
            TimelineLaneObject::Node(node) => LabeledState::from_node(world, *node),
            TimelineLaneObject::Witness => LabeledState::from_witness(world),
            TimelineLaneObject::Role(role, used) => LabeledState::from_role(estate, world, *role, used),
        }
    }
}

impl TimelineLane {
    pub(super) fn new(subject: TimelineLaneObject, estate: &Estate, world: &World) -> TimelineLane {
        TimelineLane {
            initial_status: subject.current_status(estate, world),
            tracked_object: subject,
            state_changes: Vec::new(),
        }
    }

    /// Records the state of the timeline lane's node, role or witness after one simulation step, if it has
    /// changed.
    pub(super) fn record_status(&mut self, estate: &Estate, world: &World) {
        if self.state_changes.len() > MAX_STATE_CHANGES_PER_LANE {
            return;
        }
        self.state_changes.pop_if(|(at, _)| *at == world.now);
        let status = self.tracked_object.current_status(estate, world);
        if status != *self.last_status() {
            let is_full = self.state_changes.len() == MAX_STATE_CHANGES_PER_LANE;
            let status = if is_full {
                LabeledState::new(UserVisibleState::Unknown, "further changes are not shown")
            } else {
                status
            };
            self.state_changes.push((world.now, status));
        }
    }

    pub(super) fn last_status(&self) -> &LabeledState {
        self.state_changes.last().map_or(&self.initial_status, |(_, status)| status)
    }
}
