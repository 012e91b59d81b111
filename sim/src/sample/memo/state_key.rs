//! Converts between a settled world and its cache key, which has no timestamps.

use crate::engine::canonical::{self, NOW, canonical};
use crate::model::estate::Estate;
use crate::model::states::ResourceState;
use crate::model::time::SimTime;
use crate::sample::memo::timestamps::Timestamps;
use crate::world::World;
use crate::world::event::Event;
use crate::world::queue::Queue;

/// A scheduled event whose time was drawn at random. It may stay pending while the cluster is settled.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::sample) struct PendingEvent {
    pub(in crate::sample) event: Event,
    pub(in crate::sample) due: SimTime,
}

/// Whether a world can be cached: only the `open` events are scheduled, and its future depends on no times
/// other than those in [`Timestamps`].
pub(in crate::sample) fn is_at_rest(estate: &Estate, world: &World, open: &[PendingEvent]) -> bool {
    let is_open = |event: Event| open.iter().any(|open| open.event == event);
    world.queue.events().all(is_open)
        && world.missed.is_empty()
        && world.drains.is_empty()
        && world.waiting.is_empty()
        && world.blocked.is_empty()
        && world.failbacks.is_empty()
        && world.restarts.is_empty()
        && world.witness_lost_at.is_none()
        && !world.forming
        && world.running.iter().all(Option::is_none)
        && world.nodes.iter().all(|node| node.quarantined_until.is_none())
        && world.resources.ids().all(|resource| {
            world.resources[resource].state != ResourceState::Online
                || canonical::is_on_schedule(estate, world, resource)
        })
}

/// The cache key of a settled world: its canonical form without timestamps, with the `open` events scheduled
/// but not timed.
pub(in crate::sample) fn of(estate: &Estate, world: &World, open: &[PendingEvent]) -> World {
    let mut state_key = canonical(estate, world);
    for resource in world.resources.ids() {
        let is_watched = estate.resources[resource].sql_health().is_some();
        let is_online = world.resources[resource].state == ResourceState::Online;
        let state = &mut state_key.resources[resource];
        state.since = NOW;
        if is_watched && is_online {
            state.diagnostics.map_times(|_| NOW);
        }
    }
    for node in world.nodes.ids().filter(|node| !world.nodes[*node].losses.is_empty()) {
        state_key.nodes[node].losses.clear();
    }
    state_key.failovers = Default::default();
    state_key.queue = Queue::default();
    canonical::forget_timers(&mut state_key);
    for open in open {
        state_key.queue.schedule(NOW, open.event);
    }
    state_key
}

/// Rebuilds a world from its cache key, timestamps and pending events.
pub(in crate::sample) fn world(
    estate: &Estate,
    state_key: &World,
    history: &Timestamps,
    open: &[PendingEvent],
    now: SimTime,
) -> World {
    let mut world = state_key.clone();
    world.now = now;
    world.queue = Queue::default();
    history.write(estate, &mut world);
    for open in open {
        let timer = world.queue.schedule(open.due, open.event);
        if let Some(owned) = canonical::timer_field(&mut world, open.event) {
            *owned = Some(timer);
        }
    }
    world
}
