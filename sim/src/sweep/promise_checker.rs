//! Checks promises during a run of a sweep: each from its time limit until the cluster has settled.

use super::sweep_run::SweepRun;
use crate::judge::promise::{describe_violation, holds};
use crate::model::estate::Estate;
use crate::model::time::SimTime;

/// A violation of a promise.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Breach {
    /// The index of the promise in the estate.
    pub promise: usize,
    /// The time of the violation.
    pub at: SimTime,
    /// A description of the state that violates the promise.
    pub instead: String,
}

/// Checks the promises that cover the faults of one run.
#[derive(Debug, Clone)]
pub struct PromiseChecker {
    unbroken_promises: Vec<(usize, Option<SimTime>)>,
    has_settled: bool,
}

impl PromiseChecker {
    /// Starts checking the promises with these indexes, after a fault at the given time.
    pub fn after(estate: &Estate, promises: impl Iterator<Item = usize>, fault: SimTime) -> Self {
        let limit = |promise: usize| estate.promises[promise].within.map(|within| fault + within);
        PromiseChecker {
            unbroken_promises: promises.map(|promise| (promise, limit(promise))).collect(),
            has_settled: false,
        }
    }

    /// Returns whether a settled cluster needs no further checks, given the time of its next event.
    pub fn is_over(&self, next: Option<SimTime>) -> bool {
        self.latest_deadline().is_none_or(|limit| next.is_none_or(|next| next > limit))
    }

    /// Returns the latest time limit of a promise that is not broken yet.
    pub(super) fn latest_deadline(&self) -> Option<SimTime> {
        self.unbroken_promises.iter().filter_map(|(_, limit)| *limit).max()
    }

    /// Checks the current state, which lasts until the next event, and returns the new violations.
    pub fn observe(&mut self, estate: &Estate, run: &SweepRun<'_>, at_rest: bool) -> Vec<Breach> {
        let (world, next) = (&run.world, run.world.queue.next_due());
        let has_just_settled = at_rest && !self.has_settled;
        self.has_settled |= at_rest;
        let is_due = |limit: Option<SimTime>| match limit {
            Some(limit) => next.is_none_or(|next| next > limit),
            None => has_just_settled,
        };
        let mut breaches = Vec::new();
        self.unbroken_promises.retain(|(promise, limit)| {
            let stated = &estate.promises[*promise];
            let broken = is_due(*limit) && !holds(estate, world, stated);
            if broken {
                let at = limit.map_or(world.now, |limit| limit.max(world.now));
                breaches.push(Breach {
                    promise: *promise,
                    at,
                    instead: describe_violation(estate, world, stated),
                });
            }
            !broken
        });
        breaches
    }

    /// Returns the time left until the limit of each unbroken promise. It is part of the state when runs are
    /// merged.
    pub fn remaining(&self, now: SimTime) -> Vec<(usize, Option<u64>)> {
        self.unbroken_promises
            .iter()
            .map(|(promise, limit)| (*promise, limit.map(|limit| limit.since(now).0)))
            .collect()
    }
}

/// Former name of [`PromiseChecker`].
#[deprecated(note = "renamed: `PromiseChecker`")]
#[doc(hidden)]
pub use self::PromiseChecker as Judging;
