//! Caches the outcomes of the last fault of a sequence. In two states that differ only in history that is
//! never consulted, the same fault has the same outcome.
//!
//! Nothing is simulated after the last fault, so the cache needs no resulting state, only whether the cluster
//! settled and which assumptions were used. A fault is not cached if it broke a promise, made a random
//! choice, found history when it consulted it, or depended on the phase of a health check.

use std::collections::BTreeMap;

use super::fault_injection::visited_state_tag;
use super::path::SearchNode;
use super::visited::PairInterner;
use crate::model::assumptions::AssumptionSet;

/// The interned id of a simulation state without its history of failovers and membership losses.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct HistoryFreeStateId(pub(super) u32);

/// The result of simulating one fault, reduced to what a sweep needs in order to skip the same simulation
/// later.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct FaultOutcome {
    /// Whether the fault was refused because it cannot happen in that state.
    pub(super) is_refused: bool,
    /// Whether the run was aborted because the cluster did not settle.
    pub(super) is_aborted: bool,
    /// The assumptions that affected the run.
    pub(super) assumptions: AssumptionSet,
    /// The computing effort that simulating the fault took. A cache hit is charged the same, because hits
    /// depend on the number of threads and must not change where a search stops.
    pub(super) work_units: u64,
}

/// A cache of the results of simulated faults. Its key is the fault and the simulation state before it,
/// ignoring past failovers and membership losses.
#[derive(Debug, Clone, Default)]
pub(super) struct OutcomeCache {
    keys: PairInterner,
    /// For each cache key, the index of its outcome in `distinct_outcomes`. Many keys share an outcome, so
    /// this saves memory.
    outcome_indexes: Vec<u16>,
    distinct_outcomes: Vec<FaultOutcome>,
    /// The indexes of the distinct cached outcomes, grouped by the computing effort that each took, for fast
    /// lookup.
    outcome_indexes_by_cost: BTreeMap<u64, Vec<usize>>,
}

impl OutcomeCache {
    /// Returns the cached outcome of injecting a fault at a node of the search tree, or at one whose state
    /// differs only in past failovers and membership losses.
    pub(super) fn get(&self, at: &SearchNode, fault: u16) -> Option<FaultOutcome> {
        let number = self.keys.find(at.history_free_state?.0, cache_key(at, fault)).ok()?;
        Some(self.distinct_outcomes[usize::from(self.outcome_indexes[number as usize])])
    }

    /// Caches the outcome of injecting a fault at a node of the search tree.
    pub(super) fn insert(&mut self, at: &SearchNode, fault: u16, outcome: FaultOutcome) {
        let Some(present) = at.history_free_state else { return };
        let alike = self.outcome_indexes_by_cost.entry(outcome.work_units).or_default();
        let known = alike.iter().copied().find(|known| self.distinct_outcomes[*known] == outcome);
        let which = known.unwrap_or(self.distinct_outcomes.len());
        let Ok(number) = u16::try_from(which) else { return };
        if known.is_none() {
            self.distinct_outcomes.push(outcome);
            alike.push(which);
        }
        if self.keys.intern(present.0, cache_key(at, fault)).1 {
            self.outcome_indexes.push(number);
        }
    }

    /// Returns the memory used by the cache, in bytes.
    pub(super) fn memory_bytes(&self) -> usize {
        self.keys.memory_bytes() + self.outcome_indexes.capacity() * size_of::<u16>()
    }
}

/// Packs into one number the part of the cache key besides the simulation state: the fault's index, its
/// timing, and whether all earlier faults were node losses.
fn cache_key(at: &SearchNode, fault: u16) -> u32 {
    u32::from(fault) << 3 | visited_state_tag(at.link.stage, at.only_losses)
}
