//! Counts a resource's restarts within RestartPeriod. Microsoft's documentation can mean a sliding or a fixed
//! window, so both are counted (`wsfc:W-RST-07`).

use std::collections::VecDeque;

use crate::model::time::{Millis, SimTime};

/// The recent restarts of one resource on one node. Queries take amortized constant time.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Restarts {
    recent_restart_times: VecDeque<SimTime>,
    window_start: Option<SimTime>,
    count_in_window: u32,
}

impl Restarts {
    /// Records that the resource restarted at `now`.
    pub fn record(&mut self, now: SimTime, period: Millis) {
        if self.count_in_fixed_window(now, period) == 0 {
            self.window_start = Some(now);
            self.count_in_window = 0;
        }
        self.count_in_window = self.count_in_window.saturating_add(1);
        self.recent_restart_times.push_back(now);
    }

    /// Drops the restarts that are at least `period` old.
    pub(crate) fn drop_expired(&mut self, now: SimTime, period: Millis) {
        while self.recent_restart_times.front().is_some_and(|at| now.since(*at) >= period) {
            self.recent_restart_times.pop_front();
        }
    }

    /// Counts the restarts in a sliding window of the last `period`. One exactly `period` ago no longer
    /// counts.
    pub(crate) fn count_in_sliding_window(&mut self, now: SimTime, period: Millis) -> u32 {
        self.drop_expired(now, period);
        u32::try_from(self.recent_restart_times.len()).unwrap_or(u32::MAX)
    }

    /// Counts the restarts in a fixed window of length `period` that began with the first restart.
    pub(crate) fn count_in_fixed_window(&self, now: SimTime, period: Millis) -> u32 {
        match self.window_start {
            Some(first) if now.since(first) < period => self.count_in_window,
            _ => 0,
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
        if self.count_in_fixed_window(now, period) == 0 {
            self.window_start = None;
            self.count_in_window = 0;
        }
        self.recent_restart_times.iter_mut().for_each(|at| *at = rebase_time(*at));
        self.window_start = self.window_start.map(rebase_time);
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn the_two_readings_differ_only_across_the_end_of_the_first_period() {
        let at = |seconds: u64| SimTime(seconds * 1000);
        let period = Millis::seconds(900);
        let mut restarts = Restarts::default();
        restarts.record(at(0), period);
        restarts.record(at(800), period);
        assert_eq!(
            (
                restarts.clone().count_in_sliding_window(at(899), period),
                restarts.count_in_fixed_window(at(899), period)
            ),
            (2, 2)
        );
        assert_eq!(
            (
                restarts.clone().count_in_sliding_window(at(900), period),
                restarts.count_in_fixed_window(at(900), period)
            ),
            (1, 0)
        );
        restarts.record(at(950), period);
        assert_eq!(
            (
                restarts.clone().count_in_sliding_window(at(1000), period),
                restarts.count_in_fixed_window(at(1000), period)
            ),
            (2, 1)
        );
    }

    /// Two states must compare equal if they differ only in expired restarts.
    #[test]
    fn expired_entries_are_dropped() {
        let (at, period) = (SimTime, Millis(900));
        let mut restarts = Restarts::default();
        restarts.record(at(0), period);
        restarts.record(at(800), period);
        let mut past = restarts.clone();
        past.drop_expired_and_map_times(at(1_700), period, |time| time);
        assert_eq!(past, Restarts::default());
        restarts.drop_expired_and_map_times(at(899), period, |time| SimTime(time.0 + 10));
        assert_eq!(
            (
                restarts.count_in_sliding_window(at(909), period),
                restarts.count_in_fixed_window(at(909), period)
            ),
            (2, 2)
        );
    }
}
