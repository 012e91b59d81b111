//! What the last faults came to, remembered: where two states differ only in a past that nothing asked for, the same
//! fault does the same.
//!
//! Nothing is simulated after the last faults, so that no state need be known after them, only whether everything came
//! to rest and what decided it. A fault that broke a promise, left something to chance, found something when it looked
//! at the past, or had a health check look at its own time is not cached.

use std::collections::BTreeMap;

use super::fault_injection::beside;
use super::path::Point;
use super::visited::Pairs;
use crate::model::assumptions::AssumptionSet;

/// A state without its past, by its number among everything that is written down.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Present(pub(super) u32);

/// The outcome of a fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Outcome {
    /// Whether it was refused.
    pub(super) is_refused: bool,
    /// Whether it was given up because it does not come to rest.
    pub(super) is_restless: bool,
    /// The assumptions that decided something.
    pub(super) knobs: AssumptionSet,
    /// The work that it took. It counts each time, since who finds it remembered depends on the threads.
    pub(super) work: u64,
}

/// Outcomes of faults, by state without its history.
#[derive(Debug, Clone, Default)]
pub(super) struct OutcomeCache {
    strikes: Pairs,
    /// What each came to, by its number among the different outcomes: they are few.
    outcomes: Vec<u16>,
    different: Vec<Outcome>,
    /// The numbers of the different outcomes, by their work.
    by_work: BTreeMap<u64, Vec<usize>>,
}

impl OutcomeCache {
    /// What a fault came to at a point, or at one that differs only in its past, where that is known.
    pub(super) fn outcome(&self, at: &Point, fault: u16) -> Option<Outcome> {
        let number = self.strikes.find(at.present?.0, key(at, fault)).ok()?;
        Some(self.different[usize::from(self.outcomes[number as usize])])
    }

    /// Remembers it.
    pub(super) fn add(&mut self, at: &Point, fault: u16, outcome: Outcome) {
        let Some(present) = at.present else { return };
        let alike = self.by_work.entry(outcome.work).or_default();
        let known = alike.iter().copied().find(|known| self.different[*known] == outcome);
        let which = known.unwrap_or(self.different.len());
        let Ok(number) = u16::try_from(which) else { return };
        if known.is_none() {
            self.different.push(outcome);
            alike.push(which);
        }
        if self.strikes.number(present.0, key(at, fault)).1 {
            self.outcomes.push(number);
        }
    }

    /// What they take of memory, in bytes.
    pub(super) fn bytes(&self) -> usize {
        self.strikes.size() + self.outcomes.capacity() * size_of::<u16>()
    }
}

/// The fault, when it happens, and by which promises it is judged: that depends on the faults before it.
fn key(at: &Point, fault: u16) -> u32 {
    u32::from(fault) << 3 | beside(at.link.stage, at.only_losses)
}
