//! The timestamps of a run, which are kept apart from its cached state.

use crate::engine::membership::quarantine::QUARANTINE_WINDOW;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::time::{Millis, SimTime};
use crate::sample::memo::tree::CachedOutcome;
use crate::world::{MoveCause, World};

/// The times of resource state changes, failovers and membership losses in a run.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(in crate::sample) struct RunTimestamps {
    state_change_times: Vec<SimTime>,
    failovers: Vec<(GroupId, SimTime, MoveCause)>,
    membership_losses: Vec<(NodeId, SimTime)>,
    /// The time from which no recorded failover or membership loss counts toward a threshold.
    history_expires_at: SimTime,
}

impl RunTimestamps {
    /// Copies the timestamps from a world.
    pub(in crate::sample) fn copy_from_world(&mut self, estate: &Estate, world: &World) {
        *self = RunTimestamps {
            state_change_times: std::mem::take(&mut self.state_change_times),
            ..RunTimestamps::default()
        };
        self.state_change_times.clear();
        self.state_change_times.extend(world.resources.iter().map(|resource| resource.since));
        for group in world.failovers.ids() {
            let failovers = world.failovers.get(group).expect("it is one of those that have some");
            for (at, cause) in failovers.recent() {
                self.add_failover(estate, group, at, cause);
            }
        }
        for (node, state) in world.nodes.pairs() {
            state.losses.iter().for_each(|at| self.add_membership_loss(node, *at));
        }
    }

    /// Writes the timestamps into a world.
    pub(in crate::sample) fn write_to_world(&self, estate: &Estate, world: &mut World) {
        for (resource, since) in world.resources.ids().zip(&self.state_change_times) {
            let watched = estate.resources[resource].sql_health().is_some();
            let state = &world.resources[resource];
            if state.since != *since {
                let state = &mut world.resources[resource];
                state.since = *since;
                if watched {
                    state.diagnostics.map_times(|_| *since);
                }
            }
        }
        for (group, at, cause) in &self.failovers {
            let period = estate.groups[*group].failover_period;
            world.failovers.entry(*group).record(*at, *cause, period);
        }
        for (node, at) in &self.membership_losses {
            world.nodes[*node].losses.push(*at);
        }
    }

    /// Records the state changes, failovers and membership losses of a cached outcome that begins at `at`.
    pub(in crate::sample) fn apply_outcome(&mut self, estate: &Estate, at: SimTime, outcome: &CachedOutcome) {
        if at >= self.history_expires_at {
            self.failovers.clear();
            self.membership_losses.clear();
        }
        for (resource, offset) in &outcome.resource_state_changes {
            self.state_change_times[resource.index()] = at + *offset;
        }
        for (group, offset, cause) in &outcome.failovers {
            self.add_failover(estate, *group, at + *offset, *cause);
        }
        for (node, offset) in &outcome.membership_losses {
            self.add_membership_loss(*node, at + *offset);
        }
    }

    /// Returns whether all recorded failovers and membership losses have expired by `at`.
    pub(in crate::sample) fn has_history_expired(&self, at: SimTime) -> bool {
        at >= self.history_expires_at
    }

    fn add_failover(&mut self, estate: &Estate, group: GroupId, at: SimTime, cause: MoveCause) {
        self.failovers.push((group, at, cause));
        self.extend_history_expiry(at + estate.groups[group].failover_period);
    }

    fn add_membership_loss(&mut self, node: NodeId, at: SimTime) {
        self.membership_losses.push((node, at));
        self.extend_history_expiry(at + QUARANTINE_WINDOW);
    }

    fn extend_history_expiry(&mut self, at: SimTime) {
        self.history_expires_at = self.history_expires_at.max(at);
    }
}

/// Extracts the timestamps of a world that are at or after `origin`, as offsets from that time.
pub(in crate::sample) struct TimestampOffsets<'a> {
    pub(in crate::sample) world: &'a World,
    pub(in crate::sample) origin_time: SimTime,
}

impl TimestampOffsets<'_> {
    fn offset_of(&self, at: SimTime) -> Option<Millis> {
        (at >= self.origin_time).then(|| at.since(self.origin_time))
    }

    /// Returns the time offset at which each changed resource entered its state.
    pub(in crate::sample) fn resource_state_changes(&self) -> Box<[(ResourceId, Millis)]> {
        let each = self.world.resources.pairs();
        each.filter_map(|(resource, state)| Some((resource, self.offset_of(state.since)?))).collect()
    }

    /// Returns the time offset and cause of each change of a role's owner node.
    pub(in crate::sample) fn failovers(&self) -> Box<[(GroupId, Millis, MoveCause)]> {
        let failovers_of =
            |group| self.world.failovers.get(group).into_iter().flat_map(|failovers| failovers.recent());
        let each = self
            .world
            .failovers
            .ids()
            .flat_map(|group| failovers_of(group).map(move |(at, cause)| (group, at, cause)));
        each.filter_map(|(group, at, cause)| Some((group, self.offset_of(at)?, cause))).collect()
    }

    /// Returns the time offset at which each node lost its cluster membership.
    pub(in crate::sample) fn membership_losses(&self) -> Box<[(NodeId, Millis)]> {
        let each =
            self.world.nodes.pairs().flat_map(|(node, state)| state.losses.iter().map(move |at| (node, *at)));
        each.filter_map(|(node, at)| Some((node, self.offset_of(at)?))).collect()
    }
}
