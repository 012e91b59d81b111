//! Converts between a settled world and its cache key, which has no timestamps.

use crate::engine::canonical::{self, NOW, canonical};
use crate::model::estate::Estate;
use crate::model::states::ResourceState;
use crate::model::time::SimTime;
use crate::sample::memo::timestamps::RunTimestamps;
use crate::world::World;
use crate::world::event::Event;
use crate::world::queue::Queue;

/// A scheduled event whose time was drawn at random. It may stay pending while the cluster is settled.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::sample) struct PendingEvent {
    pub(in crate::sample) event: Event,
    pub(in crate::sample) due_at: SimTime,
}

/// Returns whether a world can be cached: only the `pending` events are scheduled, and its future depends on
/// no times other than those in [`RunTimestamps`].
pub(in crate::sample) fn is_cacheable(estate: &Estate, world: &World, pending: &[PendingEvent]) -> bool {
    let is_pending = |event: Event| pending.iter().any(|pending| pending.event == event);
    world.queue.events().all(is_pending)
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
                || canonical::are_health_checks_on_schedule(estate, world, resource)
        })
}

/// Returns the cache key of a settled world: its canonical form without timestamps, with the `pending` events
/// scheduled but not timed.
pub(in crate::sample) fn cache_key_of_world(
    estate: &Estate,
    world: &World,
    pending: &[PendingEvent],
) -> World {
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
    canonical::invalidate_timers(&mut state_key);
    for pending in pending {
        state_key.queue.schedule(NOW, pending.event);
    }
    state_key
}

/// Rebuilds a world from its cache key, timestamps and pending events.
pub(in crate::sample) fn restore_world(
    estate: &Estate,
    state_key: &World,
    history: &RunTimestamps,
    pending: &[PendingEvent],
    now: SimTime,
) -> World {
    let mut world = state_key.clone();
    world.now = now;
    world.queue = Queue::default();
    history.write_to_world(estate, &mut world);
    for pending in pending {
        let timer = world.queue.schedule(pending.due_at, pending.event);
        if let Some(owned) = canonical::timer_field_for_event(&mut world, pending.event) {
            *owned = Some(timer);
        }
    }
    world
}
