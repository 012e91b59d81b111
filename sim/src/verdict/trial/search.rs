//! Many trials on one estate, within a common budget.

use std::sync::atomic::{AtomicBool, Ordering};

use super::{Budget, Coverage, Outcome, Pace, Trial};
use crate::model::estate::Estate;
use crate::model::verb::Action;
use crate::sweep::Settings;

/// The limit on runs times resources, for one search.
const MAX_WORK: usize = 500_000;
/// The most random outcomes that are simulated for one sequence of faults.
pub(in crate::verdict) const MAX_OUTCOMES: usize = 16;

pub(in crate::verdict) struct Search<'a> {
    trial: Trial,
    pub(in crate::verdict) budget: Budget,
    runs_left: usize,
    stop: &'a AtomicBool,
}

impl<'a> Search<'a> {
    pub(in crate::verdict) fn new(estate: &Estate, settings: &Settings, stop: &'a AtomicBool) -> Self {
        Search {
            trial: Trial::new(estate.clone()),
            budget: Budget::of(if settings.textbook { 1 } else { MAX_OUTCOMES }),
            runs_left: MAX_WORK / estate.resources.len().max(1),
            stop,
        }
    }

    /// Simulates the outcomes of some faults; `None` if the budget is used up or the search was stopped.
    pub(in crate::verdict) fn try_faults(
        &mut self,
        faults: &[&Action],
        pace: Pace,
        mut visit: impl FnMut(Outcome<'_>),
    ) -> Option<Coverage> {
        if self.runs_left == 0 || self.stop.load(Ordering::Relaxed) {
            return None;
        }
        self.trial.set_up(faults.iter().copied(), pace);
        Some(self.trial.each_outcome(self.budget, |outcome| {
            self.runs_left = self.runs_left.saturating_sub(1);
            visit(outcome);
        }))
    }
}
