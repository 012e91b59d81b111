//! The timestamps of a run, which are kept apart from its cached state.

use crate::engine::membership::quarantine::QUARANTINE_WINDOW;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::time::{Millis, SimTime};
use crate::sample::memo::tree::CachedOutcome;
use crate::world::{MoveCause, World};

/// The times of resource state changes, failovers and membership losses in a run.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(in crate::sample) struct Timestamps {
    since: Vec<SimTime>,
    failovers: Vec<(GroupId, SimTime, MoveCause)>,
    losses: Vec<(NodeId, SimTime)>,
    /// The time from which none of these failovers and losses counts toward a threshold.
    expires_at: SimTime,
}

impl Timestamps {
    /// Copies the timestamps from a world.
    pub(in crate::sample) fn read(&mut self, estate: &Estate, world: &World) {
        *self = Timestamps { since: std::mem::take(&mut self.since), ..Timestamps::default() };
        self.since.clear();
        self.since.extend(world.resources.iter().map(|resource| resource.since));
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
    pub(in crate::sample) fn write(&self, estate: &Estate, world: &mut World) {
        for (resource, since) in world.resources.ids().zip(&self.since) {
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
        for (node, at) in &self.losses {
            world.nodes[*node].losses.push(*at);
        }
    }

    /// Applies the timestamps of a cached outcome whose trigger happened at `at`.
    pub(in crate::sample) fn apply_outcome(&mut self, estate: &Estate, at: SimTime, end: &CachedOutcome) {
        if at >= self.expires_at {
            self.failovers.clear();
            self.losses.clear();
        }
        for (resource, after) in &end.since {
            self.since[resource.index()] = at + *after;
        }
        for (group, after, cause) in &end.failovers {
            self.add_failover(estate, *group, at + *after, *cause);
        }
        for (node, after) in &end.losses {
            self.add_membership_loss(*node, at + *after);
        }
    }

    /// Whether all recorded failovers and membership losses have expired by `at`.
    pub(in crate::sample) fn has_expired(&self, at: SimTime) -> bool {
        at >= self.expires_at
    }

    fn add_failover(&mut self, estate: &Estate, group: GroupId, at: SimTime, cause: MoveCause) {
        self.failovers.push((group, at, cause));
        self.extend_expiry(at + estate.groups[group].failover_period);
    }

    fn add_membership_loss(&mut self, node: NodeId, at: SimTime) {
        self.losses.push((node, at));
        self.extend_expiry(at + QUARANTINE_WINDOW);
    }

    fn extend_expiry(&mut self, at: SimTime) {
        self.expires_at = self.expires_at.max(at);
    }
}

/// Extracts the timestamps of a world from `from` on, as offsets from that time.
pub(in crate::sample) struct TimestampOffsets<'a> {
    pub(in crate::sample) world: &'a World,
    pub(in crate::sample) from: SimTime,
}

impl TimestampOffsets<'_> {
    fn after(&self, at: SimTime) -> Option<Millis> {
        (at >= self.from).then(|| at.since(self.from))
    }

    /// The offset at which each changed resource entered its state.
    pub(in crate::sample) fn resources(&self) -> Box<[(ResourceId, Millis)]> {
        let each = self.world.resources.pairs();
        each.filter_map(|(resource, state)| Some((resource, self.after(state.since)?))).collect()
    }

    /// The offset and cause of each owner change.
    pub(in crate::sample) fn failovers(&self) -> Box<[(GroupId, Millis, MoveCause)]> {
        let of = |group| self.world.failovers.get(group).into_iter().flat_map(|failovers| failovers.recent());
        let each =
            self.world.failovers.ids().flat_map(|group| of(group).map(move |(at, cause)| (group, at, cause)));
        each.filter_map(|(group, at, cause)| Some((group, self.after(at)?, cause))).collect()
    }

    /// The offset of each membership loss.
    pub(in crate::sample) fn losses(&self) -> Box<[(NodeId, Millis)]> {
        let each =
            self.world.nodes.pairs().flat_map(|(node, state)| state.losses.iter().map(move |at| (node, *at)));
        each.filter_map(|(node, at)| Some((node, self.after(at)?))).collect()
    }
}
