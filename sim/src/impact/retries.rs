//! Notices when the retries of failed resources only repeat themselves, so that nobody needs to wait for more.

use crate::engine::canonical::{self, NOW};
use crate::history::record::{Record, RecordKind};
use crate::model::estate::Estate;
use crate::model::time::SimTime;
use crate::world::event::Event;
use crate::world::{ResourceState, World};

/// A round begins and ends with nothing but retries scheduled, and has each of them at least once.
#[derive(Default)]
pub(super) struct RetryRounds {
    /// The state in which this round began; `None` if the next round may go differently even from the same state.
    start: Option<World>,
    last_retry: Option<SimTime>,
}

impl RetryRounds {
    /// Returns whether a whole round has changed nothing. It must see each state, with the records that led to it.
    pub(super) fn are_futile(&mut self, estate: &Estate, world: &World, records: &[Record]) -> bool {
        if records.iter().any(depends_on_timing) {
            self.start = None;
        }
        if world.queue.next_due() <= self.last_retry
            || world.queue.has(|event| !matches!(event, Event::RetryDue(_)))
        {
            return false;
        }
        self.last_retry = world.queue.find(|_| true).last().map(|(due, _)| *due);
        self.start.replace(without_times_of_attempts(estate, world)) == self.start
    }
}

/// A spent failover threshold recovers with time, and a resource that is online for a moment may let another start.
fn depends_on_timing(record: &Record) -> bool {
    matches!(
        record.what,
        RecordKind::FailoverRefused { .. }
            | RecordKind::ResourceStateChanged { to: ResourceState::Online, .. }
    )
}

/// Past restarts decide only how often a start is tried on the same node. Past failovers stay, so a move is a change.
fn without_times_of_attempts(estate: &Estate, world: &World) -> World {
    let mut state = world.clone();
    for id in world.resources.positions(|one| one.state != ResourceState::Online) {
        state.resources[id] = canonical::normalized_resource(estate, world, id, |_| None);
    }
    canonical::invalidate_timers(&mut state);
    state.now = NOW;
    state.queue = Default::default();
    state.restarts = Default::default();
    state
}
