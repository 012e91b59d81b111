//! Records the outages and downtime of one sampled run.

use crate::model::time::{Millis, SimTime};
use crate::sample::failure_schedule::FailureOrRepair;
use crate::sample::tally::RunTally;
use crate::sample::watch::Level;

/// Accumulates the outages and downtime of one run from changes of the availability level.
#[derive(Clone)]
pub(crate) struct OutageRecorder {
    level: Level,
    since: SimTime,
    /// The start of the current outage, and the last failure before it.
    outage: Option<(SimTime, Option<u32>)>,
    last_failure: Option<u32>,
    pub(crate) tally: RunTally,
}

impl OutageRecorder {
    /// Starts recording with the initial availability level.
    pub(crate) fn begin(level: Level) -> OutageRecorder {
        let outage = (level.lacking > 0).then_some((SimTime::START, None));
        OutageRecorder {
            level,
            since: SimTime::START,
            outage,
            last_failure: None,
            tally: RunTally::default(),
        }
    }

    /// Remembers the latest failure as the cause of the next outage. Repairs are ignored.
    pub(crate) fn note(&mut self, change: Option<FailureOrRepair>) {
        if let Some(change) = change.filter(|change| change.strikes) {
            self.last_failure = Some(change.failure);
        }
    }

    /// Sets the availability level from `now` on. Returns whether it changed.
    pub(crate) fn record_level(&mut self, now: SimTime, level: Level) -> bool {
        if level == self.level {
            return false;
        }
        self.count_until(now);
        self.level = level;
        match (self.outage, level.lacking > 0) {
            (None, true) => self.outage = Some((now, self.last_failure)),
            (Some(outage), false) => self.close(outage, now),
            _ => {}
        }
        true
    }

    fn count_until(&mut self, now: SimTime) {
        let lasted = now.since(self.since).0;
        self.tally.down += lasted * u64::from(self.level.lacking);
        self.tally.looked_well += if self.level.looks_well { lasted } else { 0 };
        self.since = now;
    }

    /// Ends the current outage. One of zero length is not counted.
    fn close(&mut self, (from, cause): (SimTime, Option<u32>), now: SimTime) {
        self.outage = None;
        let length: Millis = now.since(from);
        if length > Millis::ZERO {
            self.tally.outages.push((length, cause));
        }
    }

    /// The downtime up to `at`, in milliseconds times unavailable parts.
    pub(crate) fn down(&self, at: SimTime) -> u64 {
        self.tally.down + at.since(self.since).0 * u64::from(self.level.lacking)
    }

    /// Whether any watched part is unavailable now.
    pub(crate) fn is_down(&self) -> bool {
        self.level.lacking > 0
    }

    /// Finishes the run at `at`, closing any open outage.
    pub(crate) fn end(&mut self, at: SimTime) {
        self.count_until(at);
        if let Some(outage) = self.outage {
            self.close(outage, at);
        }
    }
}
