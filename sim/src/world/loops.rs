//! The failures since the last fault or command, which show whether the cluster only repeats itself.

use crate::containers::sparse::SparseIdMap;
use crate::model::ids::{GroupId, ResourceId};
use crate::model::time::{Millis, SimTime};

/// The streaks of restarts and failovers since the last fault or command.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct LoopWatch {
    /// Whether every round of a loop is simulated. In a sample each restart succeeds by chance, so a streak
    /// says nothing about the next one.
    pub(crate) is_off: bool,
    pub(crate) restarts: SparseIdMap<ResourceId, Streak>,
    pub(crate) failovers: SparseIdMap<GroupId, Streak>,
    /// Whether a resource may be marked as looping, so that most commands need not look for one.
    pub(crate) has_found_loop: bool,
}

impl LoopWatch {
    pub(crate) fn forget_streaks(&mut self) {
        self.restarts.retain(|_, _| false);
        self.failovers.retain(|_, _| false);
    }

    /// Returns the length of each streak that no threshold is about to end.
    pub(crate) fn endless_rounds(&self) -> Vec<u32> {
        let streaks = self.restarts.values().chain(self.failovers.values());
        streaks.filter(|streak| streak.is_endless).map(|streak| streak.rounds).collect()
    }
}

/// Failures in a row, each of which led to the next.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Streak {
    first: SimTime,
    last: SimTime,
    /// The failures after the first.
    pub(crate) rounds: u32,
    /// Whether its threshold is never reached at the pace so far.
    pub(crate) is_endless: bool,
}

impl Streak {
    /// Returns a streak with one more failure. It begins anew unless the cluster `is_quiet`, because whatever
    /// else is under way may end it. A loop that takes no time would never let that happen.
    pub(crate) fn extend(streak: Option<Streak>, now: SimTime, is_quiet: impl FnOnce() -> bool) -> Streak {
        match streak {
            Some(known) if known.last == now || is_quiet() => {
                Streak { last: now, rounds: known.rounds + 1, ..known }
            }
            Some(_) | None => Streak { first: now, last: now, rounds: 0, is_endless: false },
        }
    }

    /// Returns whether, at the pace of this streak, failures expire from `period` before `threshold` are counted.
    pub(crate) fn stays_below(self, threshold: u32, period: Millis) -> bool {
        let length = u128::from(self.last.since(self.first).0);
        self.rounds > 0 && u128::from(threshold) * length >= u128::from(period.0) * u128::from(self.rounds)
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_threshold_is_never_reached_if_as_many_rounds_fill_the_period() {
        let failures = [0, 500, 1_000, 1_500].map(SimTime);
        let streak = failures.iter().fold(None, |streak, at| Some(Streak::extend(streak, *at, || true)));
        let stays_below = |threshold| streak.is_some_and(|one| one.stays_below(threshold, Millis(900_000)));
        assert_eq!([1, 1_799, 1_800].map(stays_below), [false, false, true]);
    }
}
