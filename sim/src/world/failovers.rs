//! Counts a group's failovers within FailoverPeriod. Microsoft's documentation can mean a sliding window or a
//! series of consecutive failovers, so both are counted (`wsfc:W-FO-05`, `W-FO-09`).

use std::collections::VecDeque;

use crate::model::time::{Millis, SimTime};

/// Why a group changes its owner (`wsfc:W-FO-01`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum MoveCause {
    /// The owner node left the cluster.
    NodeDown,
    /// A resource reached its restart threshold.
    ResourceFailure,
    /// An administrator moved the group.
    Operator,
    /// The owner is drained, or shutting down cleanly.
    Drain,
    /// A more preferred owner is up again.
    Failback,
    /// The cluster has just formed.
    ColdStart,
    /// The witness failed on the owner of the core group (`wsfc:W-Q-20`).
    WitnessFailure,
}

/// The recent owner changes of one group. Queries take amortized constant time.
#[derive(Debug, PartialEq, Eq, Hash, Default)]
pub struct Failovers {
    recent_owner_changes: VecDeque<(SimTime, MoveCause)>,
    counts_by_cause: [u32; 7],
    last_failure: Option<SimTime>,
    consecutive_failures: u32,
}

impl Clone for Failovers {
    fn clone(&self) -> Failovers {
        Failovers { recent_owner_changes: self.recent_owner_changes.clone(), ..*self }
    }

    /// Copies `other` into `self`, reusing the existing allocation.
    fn clone_from(&mut self, other: &Failovers) {
        let mut recent_owner_changes = std::mem::take(&mut self.recent_owner_changes);
        recent_owner_changes.clear();
        recent_owner_changes.extend(&other.recent_owner_changes);
        *self = Failovers { recent_owner_changes, ..*other };
    }
}

impl Failovers {
    /// Records that the group changed its owner node at `now`.
    pub fn record(&mut self, now: SimTime, cause: MoveCause, period: Millis) {
        self.drop_expired(now, period);
        if cause == MoveCause::ResourceFailure {
            self.consecutive_failures = self.count_consecutive(now, period).saturating_add(1);
            self.last_failure = Some(now);
        }
        self.counts_by_cause[cause as usize] += 1;
        self.recent_owner_changes.push_back((now, cause));
    }

    fn drop_expired(&mut self, now: SimTime, period: Millis) {
        while let Some((at, cause)) = self.recent_owner_changes.front().copied()
            && now.since(at) >= period
        {
            self.counts_by_cause[cause as usize] -= 1;
            self.recent_owner_changes.pop_front();
        }
    }

    /// Drops the entries that have expired by `now`, and maps the remaining times through `rebase_time`.
    pub(crate) fn drop_expired_and_map_times(
        &mut self,
        now: SimTime,
        period: Millis,
        rebase_time: impl Fn(SimTime) -> SimTime,
    ) {
        self.drop_expired(now, period);
        if self.count_consecutive(now, period) == 0 {
            self.consecutive_failures = 0;
            self.last_failure = None;
        }
        self.recent_owner_changes.iter_mut().for_each(|(at, _)| *at = rebase_time(*at));
        self.last_failure = self.last_failure.map(rebase_time);
    }

    /// The owner changes that may still count toward the failover threshold, oldest first.
    pub(crate) fn recent(&self) -> impl Iterator<Item = (SimTime, MoveCause)> + '_ {
        self.recent_owner_changes.iter().copied()
    }

    /// Counts the owner changes with this cause in the last `period`. One exactly `period` ago no longer
    /// counts.
    pub(crate) fn count_in_period(&mut self, now: SimTime, period: Millis, cause: MoveCause) -> u32 {
        self.drop_expired(now, period);
        self.counts_by_cause[cause as usize]
    }

    /// Counts the consecutive failovers after resource failures, up to `now`, that were each less than
    /// `period` apart.
    pub(crate) fn count_consecutive(&self, now: SimTime, period: Millis) -> u32 {
        match self.last_failure {
            Some(last) if now.since(last) < period => self.consecutive_failures,
            _ => 0,
        }
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn the_two_readings_differ_once_a_chain_is_longer_than_the_period() {
        let at = |hours: u64| SimTime(hours * 3_600_000);
        let period = Millis::hours(6);
        let mut failovers = Failovers::default();
        failovers.record(at(0), MoveCause::ResourceFailure, period);
        failovers.record(at(1), MoveCause::NodeDown, period);
        failovers.record(at(4), MoveCause::ResourceFailure, period);
        let mut count = |now| {
            (
                failovers.count_in_period(now, period, MoveCause::ResourceFailure),
                failovers.count_consecutive(now, period),
            )
        };
        assert_eq!(count(at(5)), (2, 2));
        assert_eq!(count(at(6)), (1, 2), "exactly at the period the first no longer counts in the window");
        assert_eq!(count(at(10)), (0, 0));
    }

    #[test]
    fn expired_entries_are_dropped() {
        let (at, period) = (SimTime, Millis(600));
        let mut failovers = Failovers::default();
        failovers.record(at(0), MoveCause::ResourceFailure, period);
        failovers.record(at(400), MoveCause::ResourceFailure, period);
        let mut past = failovers.clone();
        past.drop_expired_and_map_times(at(1_000), period, |time| time);
        assert_eq!(past, Failovers::default());
        failovers.drop_expired_and_map_times(at(599), period, |time| SimTime(time.0 + 10));
        let counted = failovers.count_in_period(at(609), period, MoveCause::ResourceFailure);
        assert_eq!((counted, failovers.count_consecutive(at(609), period)), (2, 2));
    }
}
