//! Records the outages and downtime of one sampled run.

use crate::model::time::{Millis, SimTime};
use crate::sample::failure_schedule::FailureOrRepair;
use crate::sample::tally::RunTally;
use crate::sample::watch::Level;

/// Accumulates the outages and downtime of one run from changes of the availability level.
#[derive(Clone)]
pub(crate) struct OutageRecorder {
    level: Level,
    level_since: SimTime,
    /// The start of the current outage, and the last failure before it.
    current_outage: Option<(SimTime, Option<u32>)>,
    last_failure: Option<u32>,
    pub(crate) tally: RunTally,
}

impl OutageRecorder {
    /// Starts recording with the initial availability level.
    pub(crate) fn new(level: Level) -> OutageRecorder {
        let outage = (level.lacking > 0).then_some((SimTime::START, None));
        OutageRecorder {
            level,
            level_since: SimTime::START,
            current_outage: outage,
            last_failure: None,
            tally: RunTally::default(),
        }
    }

    /// Remembers the latest failure as the cause of the next outage. Repairs are ignored.
    pub(crate) fn record_failure(&mut self, change: Option<FailureOrRepair>) {
        if let Some(change) = change.filter(|change| change.is_failure) {
            self.last_failure = Some(change.failure);
        }
    }

    /// Sets the availability level from `now` on. Returns whether it changed.
    pub(crate) fn record_level(&mut self, now: SimTime, level: Level) -> bool {
        if level == self.level {
            return false;
        }
        self.add_downtime_until(now);
        self.level = level;
        match (self.current_outage, level.lacking > 0) {
            (None, true) => self.current_outage = Some((now, self.last_failure)),
            (Some(outage), false) => self.close_outage(outage, now),
            _ => {}
        }
        true
    }

    fn add_downtime_until(&mut self, now: SimTime) {
        let lasted = now.since(self.level_since).0;
        self.tally.down += lasted * u64::from(self.level.lacking);
        self.tally.looked_well += if self.level.looks_well { lasted } else { 0 };
        self.level_since = now;
    }

    /// Ends the current outage, and counts it unless its length is zero.
    fn close_outage(&mut self, (from, cause): (SimTime, Option<u32>), now: SimTime) {
        self.current_outage = None;
        let length: Millis = now.since(from);
        if length > Millis::ZERO {
            self.tally.outages.push((length, cause));
        }
    }

    /// Returns the downtime up to `at`, in milliseconds multiplied by the number of unavailable parts.
    pub(crate) fn downtime_until(&self, at: SimTime) -> u64 {
        self.tally.down + at.since(self.level_since).0 * u64::from(self.level.lacking)
    }

    /// Returns whether any part of the watched service is unavailable now.
    pub(crate) fn is_down(&self) -> bool {
        self.level.lacking > 0
    }

    /// Finishes the run at `at`, closing any open outage.
    pub(crate) fn finish(&mut self, at: SimTime) {
        self.add_downtime_until(at);
        if let Some(outage) = self.current_outage {
            self.close_outage(outage, at);
        }
    }
}
