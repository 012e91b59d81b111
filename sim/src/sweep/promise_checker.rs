//! Checks an estate's promises after a simulated fault: each from its time limit until the cluster has
//! settled.

use super::sweep_run::SweepRun;
use crate::judge::promise::find_violation;
use crate::model::estate::Estate;
use crate::model::time::SimTime;

/// A violation of one of the estate's promises.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PromiseViolation {
    /// The index of the violated promise in the estate's list of promises.
    pub promise: usize,
    /// The time at which the promise was violated.
    pub at: SimTime,
    /// A description of the cluster state that violates the promise.
    pub instead: String,
}

/// Checks, during one simulated run, the estate's promises that apply after its faults.
#[derive(Debug, Clone)]
pub(crate) struct PromiseChecker {
    unbroken_promises: Vec<(usize, Option<SimTime>)>,
    has_cluster_settled: bool,
}

impl PromiseChecker {
    /// Starts checking the estate's promises with these indexes. Their time limits count from `fault`, the
    /// time of the last fault.
    pub(crate) fn after(estate: &Estate, promises: impl Iterator<Item = usize>, fault: SimTime) -> Self {
        let limit = |promise: usize| estate.promises[promise].within.map(|within| fault + within);
        PromiseChecker {
            unbroken_promises: promises.map(|promise| (promise, limit(promise))).collect(),
            has_cluster_settled: false,
        }
    }

    /// Returns whether checking can stop in a settled cluster: no promise still has a time limit at or after
    /// `next`, the time of the next scheduled event.
    pub(crate) fn is_checking_finished(&self, next: Option<SimTime>) -> bool {
        self.latest_deadline().is_none_or(|limit| next.is_none_or(|next| next > limit))
    }

    /// Returns the latest deadline among the promises that are not violated yet.
    pub(super) fn latest_deadline(&self) -> Option<SimTime> {
        self.unbroken_promises.iter().filter_map(|(_, limit)| *limit).max()
    }

    /// Checks the promises that are due against the current simulation state, which lasts until the next
    /// event. Returns the new violations.
    pub(crate) fn observe(
        &mut self,
        estate: &Estate,
        run: &SweepRun<'_>,
        at_rest: bool,
    ) -> Vec<PromiseViolation> {
        let (world, next) = (&run.world, run.world.queue.next_due());
        let has_just_settled = at_rest && !self.has_cluster_settled;
        self.has_cluster_settled |= at_rest;
        let is_due = |limit: Option<SimTime>| match limit {
            Some(limit) => next.is_none_or(|next| next > limit),
            None => has_just_settled,
        };
        let mut breaches = Vec::new();
        self.unbroken_promises.retain(|(promise, limit)| {
            if !is_due(*limit) {
                return true;
            }
            let Some(instead) = find_violation(estate, world, &estate.promises[*promise], *limit) else {
                return true;
            };
            let at = limit.map_or(world.now, |limit| limit.max(world.now));
            breaches.push(PromiseViolation { promise: *promise, at, instead });
            false
        });
        breaches
    }

    /// Returns the index of each promise that is not violated yet, with the milliseconds until its deadline.
    /// Two runs count as duplicates only if they agree in this too.
    pub(crate) fn time_left_per_promise(&self, now: SimTime) -> Vec<(usize, Option<u64>)> {
        self.unbroken_promises
            .iter()
            .map(|(promise, limit)| (*promise, limit.map(|limit| limit.since(now).0)))
            .collect()
    }
}
