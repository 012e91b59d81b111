//! Memoizes the engine for sampling: the same fault in the same state has the same result.
//!
//! A run spends nearly all of its time settled, in a few states, and only the times differ. So a settled
//! state is stored without its timestamps ([`state_key`]), and the results of each failure or repair are
//! stored as a tree over the random draws ([`tree`]). A run that finds its draws in the tree takes the cached
//! outcome. Otherwise it runs the engine and adds the result ([`recorder`]). Both draw the same numbers in
//! the same order, so the cache does not change any result.

pub(super) mod recorder;
pub(super) mod state_key;
pub(super) mod timestamps;
pub(super) mod tree;

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

use crate::world::World;
use crate::world::event::Event;
use tree::OutcomeTree;

/// The memory limit of the outcome cache in bytes. Beyond it, results are simulated and not stored.
const MAX_CACHE_BYTES: usize = 64 << 20;

/// The index of a settled state in the cache.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct StateId(u32);

/// The event that takes the cluster out of a settled state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum OutcomeTrigger {
    /// The script step with this index: a failure or a repair.
    ScriptStep(u16),
    /// A pending event whose time was drawn at random.
    PendingEvent(Event),
}

/// A settled cluster state, with the cached outcomes of each failure, repair or timed event in that state.
struct CachedState {
    state_key: World,
    outcomes_by_trigger: BTreeMap<OutcomeTrigger, OutcomeTree>,
}

/// A cache of settled cluster states, and of the outcome of each failure or repair in them.
#[derive(Default)]
pub(super) struct OutcomeMemo {
    states: Vec<CachedState>,
    states_by_hash: BTreeMap<u64, Vec<StateId>>,
    /// The memory used by the cache in bytes, ignoring data shared between states.
    used_bytes: usize,
    /// The cache hits and misses since the cache first became full.
    hits_and_misses: (u64, u64),
}

impl OutcomeMemo {
    /// Returns the id for a state key, inserting the key if it is new; `None` if it is new and the cache is
    /// full.
    pub(super) fn intern_state(&mut self, state_key: World) -> Option<StateId> {
        let mut hasher = DefaultHasher::new();
        state_key.hash(&mut hasher);
        let hash = hasher.finish();
        if let Some(known) = self
            .states_by_hash
            .get(&hash)
            .into_iter()
            .flatten()
            .find(|id| self.states[id.0 as usize].state_key == state_key)
        {
            self.hits_and_misses.0 += u64::from(self.hits_and_misses.1 > 0);
            return Some(*known);
        }
        let size = state_key.size();
        if self.used_bytes + size > MAX_CACHE_BYTES {
            self.hits_and_misses.1 += 1;
            return None;
        }
        self.used_bytes += size;
        let id = StateId(u32::try_from(self.states.len()).expect("states are few"));
        self.states_by_hash.entry(hash).or_default().push(id);
        self.states.push(CachedState { state_key, outcomes_by_trigger: BTreeMap::new() });
        Some(id)
    }

    /// Returns whether the cache is full and mostly misses. That happens in large clusters, where randomly
    /// placed roles never lead to the same state again.
    pub(super) fn is_thrashing(&self) -> bool {
        const MIN_MISSES: u64 = 64;
        let (hits, misses) = self.hits_and_misses;
        misses > hits.max(MIN_MISSES)
    }

    /// Returns the cached world, without timestamps, that a state id stands for.
    pub(super) fn state_key(&self, state: StateId) -> &World {
        &self.states[state.0 as usize].state_key
    }

    /// Returns the cached outcomes of a failure, repair or timed event in a settled cluster state, if any.
    pub(super) fn outcomes(&self, state: StateId, trigger: OutcomeTrigger) -> Option<&OutcomeTree> {
        self.states[state.0 as usize].outcomes_by_trigger.get(&trigger)
    }

    /// Caches the outcome of a failure, repair or timed event for one sequence of random draws, unless the
    /// cache is full.
    pub(super) fn insert_outcome(
        &mut self,
        state: StateId,
        trigger: OutcomeTrigger,
        draws: &[tree::RecordedDraw],
        outcome: tree::CachedOutcome,
    ) {
        if self.used_bytes < MAX_CACHE_BYTES {
            self.used_bytes += self.states[state.0 as usize]
                .outcomes_by_trigger
                .entry(trigger)
                .or_default()
                .insert(draws, outcome);
        }
    }

    /// Returns an upper bound on the memory used by the cache, in bytes.
    pub(super) fn memory_bytes(&self) -> usize {
        self.used_bytes
    }
}
