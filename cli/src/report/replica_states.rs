//! Follows the drawn replicas through a simulation run, so that a replay labels each as it is at the moment.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::availability_group::{ReplicaModes, ReplicaRole};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{Id, NodeId, ReplicaId};
use callboard_sim::model::time::SimTime;
use callboard_sim::world::World;
use schemars::JsonSchema;
use serde::Serialize;

/// Maximum changes that are recorded for one replica. One that keeps failing can have thousands.
const MAX_CHANGES: usize = 60;

/// The role, modes and node of a replica at one moment.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct ReplicaState {
    /// `None` while its instance is not running.
    role: Option<ReplicaRole>,
    modes: ReplicaModes,
    node: NodeId,
}

impl ReplicaState {
    pub(super) fn of(estate: &Estate, world: &World, replica: ReplicaId) -> Option<ReplicaState> {
        let group = estate.availability_group(estate.replicas[replica].availability_group)?;
        let view = AvailabilityGroupView { estate, world, group };
        Some(ReplicaState {
            role: view.replica_role(replica),
            modes: world.replica(replica).modes,
            node: view.replica_node(replica),
        })
    }

    pub(super) fn label(self) -> String {
        let role = match self.role {
            Some(ReplicaRole::Primary) => "primary",
            Some(ReplicaRole::Secondary) => "secondary",
            Some(ReplicaRole::Resolving) => "resolving",
            None => "not running",
        };
        let commit = if self.modes.is_synchronous() { "synchronous" } else { "asynchronous" };
        let failover = if self.modes.is_automatic() { "automatic" } else { "manual" };
        format!("{role}, {commit}, {failover} failover")
    }
}

/// The states of one replica during a run.
pub(super) struct ReplicaTrack {
    replica: ReplicaId,
    initial: ReplicaState,
    /// Each later state with the time at which it begins, at most one per point in time.
    changes: Vec<(SimTime, ReplicaState)>,
}

/// The state of a drawn replica from one moment on.
#[derive(Serialize, JsonSchema)]
pub(super) struct ReplicaChangeV1 {
    /// The `number` of the replica in the drawing.
    replica: usize,
    /// The moment in milliseconds; null for the state before the first step.
    from_ms: Option<u64>,
    label: String,
    node: String,
}

impl ReplicaTrack {
    pub(super) fn new(estate: &Estate, world: &World, replica: ReplicaId) -> Option<ReplicaTrack> {
        Some(ReplicaTrack {
            replica,
            initial: ReplicaState::of(estate, world, replica)?,
            changes: Vec::new(),
        })
    }

    /// Records the state after one simulation step, if it has changed.
    pub(super) fn record(&mut self, estate: &Estate, world: &World) {
        if self.changes.len() > MAX_CHANGES {
            return;
        }

        self.changes.pop_if(|(at, _)| *at == world.now);
        let last = self.changes.last().map_or(self.initial, |(_, state)| *state);
        let state = ReplicaState::of(estate, world, self.replica).filter(|state| *state != last);
        self.changes.extend(state.map(|state| (world.now, state)));
    }

    pub(super) fn last_change(&self) -> Option<SimTime> {
        self.changes.last().map(|(at, _)| *at)
    }

    /// Lists its states in order; none if it never changes.
    pub(super) fn to_json(&self, estate: &Estate) -> Vec<ReplicaChangeV1> {
        let initial = self.last_change().map(|_| (None, self.initial));
        let states = initial.into_iter().chain(self.changes.iter().map(|(at, state)| (Some(at.0), *state)));
        let changes = states.enumerate().map(|(count, (from_ms, state))| ReplicaChangeV1 {
            replica: self.replica.index(),
            from_ms,
            label: if count > MAX_CHANGES {
                "further changes are not shown".to_owned()
            } else {
                state.label()
            },
            node: estate.cluster.nodes[state.node].name.clone(),
        });
        changes.collect()
    }
}
