//! Records the outages and downtime of one sampled run.

use crate::model::time::{Millis, SimTime};
use crate::sample::failure_schedule::FailureOrRepair;
use crate::sample::tally::RunTally;
use crate::sample::watch::AvailabilityLevel;

/// Accumulates the outages and downtime of one run from changes of the availability level.
#[derive(Clone)]
pub(crate) struct OutageRecorder {
    current_availability: AvailabilityLevel,
    availability_changed_at: SimTime,
    /// The start of the current outage, and the last failure before it.
    current_outage: Option<(SimTime, Option<u32>)>,
    last_failure: Option<u32>,
    pub(crate) tally: RunTally,
}

impl OutageRecorder {
    /// Starts recording outages, given how much of the service is available at the start.
    pub(crate) fn new(level: AvailabilityLevel) -> OutageRecorder {
        let outage = (level.lacking > 0).then_some((SimTime::START, None));
        OutageRecorder {
            current_availability: level,
            availability_changed_at: SimTime::START,
            current_outage: outage,
            last_failure: None,
            tally: RunTally::default(),
        }
    }

    /// Remembers the latest failure as the cause of the next outage. Repairs are ignored.
    pub(crate) fn record_failure(&mut self, change: Option<FailureOrRepair>) {
        if let Some(change) = change.filter(|change| change.is_failure) {
            self.last_failure = Some(change.failure_index);
        }
    }

    /// Records how much of the service is available from `now` on. Returns whether that changed.
    pub(crate) fn record_availability(&mut self, now: SimTime, level: AvailabilityLevel) -> bool {
        if level == self.current_availability {
            return false;
        }
        self.add_downtime_until(now);
        self.current_availability = level;
        match (self.current_outage, level.lacking > 0) {
            (None, true) => self.current_outage = Some((now, self.last_failure)),
            (Some(outage), false) => self.close_outage(outage, now),
            _ => {}
        }
        true
    }

    fn add_downtime_until(&mut self, now: SimTime) {
        let lasted = now.since(self.availability_changed_at).0;
        self.tally.down += lasted * u64::from(self.current_availability.lacking);
        self.tally.looked_well += if self.current_availability.looks_well { lasted } else { 0 };
        self.availability_changed_at = now;
    }

    /// Ends the current outage, and counts it unless its length is zero.
    fn close_outage(&mut self, (from, cause): (SimTime, Option<u32>), now: SimTime) {
        self.current_outage = None;
        let length: Millis = now.since(from);
        if length > Millis::ZERO {
            self.tally.outages.push((length, cause));
        }
    }

    /// Returns the downtime up to `at`, in milliseconds. If availability is measured per node, each node that
    /// is down counts.
    pub(crate) fn downtime_until(&self, at: SimTime) -> u64 {
        self.tally.down
            + at.since(self.availability_changed_at).0 * u64::from(self.current_availability.lacking)
    }

    /// Returns whether any part of the watched service is unavailable now.
    pub(crate) fn is_service_down(&self) -> bool {
        self.current_availability.lacking > 0
    }

    /// Finishes the run at `at`, closing any open outage.
    pub(crate) fn finish(&mut self, at: SimTime) {
        self.add_downtime_until(at);
        if let Some(outage) = self.current_outage {
            self.close_outage(outage, at);
        }
    }
}
