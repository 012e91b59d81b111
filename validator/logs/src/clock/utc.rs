//! Tells how far the clock of a timeline is ahead of UTC, for measurements that share no event with any log.

use super::seasons::may_change_season;
use super::{LogTimeZone, MINUTE_MS, Period, Timeline};
use crate::head::StatedOffset;
use crate::history::Step;
use crate::observation::Observation;
use crate::servers::Server;

/// The distance within which a known offset holds, even in the weeks in which clocks are changed.
const NEAR_MS: i64 = 30 * MINUTE_MS;

pub(crate) struct UtcOffsets {
    /// The times at which the offset is known, oldest first, each with that offset.
    known: Vec<(i64, i64)>,
    constant: Option<i64>,
}

impl UtcOffsets {
    pub(crate) fn new(timeline: &Timeline, servers: &[Server]) -> UtcOffsets {
        let offset = |one: &Observation| Some((one.millis(), one.millis() - utc_time(one, servers)?));
        UtcOffsets {
            known: timeline.observations.iter().filter_map(offset).collect(),
            constant: timeline.utc_offset_minutes.map(|minutes| minutes * MINUTE_MS),
        }
    }

    /// Returns the offset at a time in milliseconds; `None` if daylight saving time leaves it open.
    pub(crate) fn at(&self, time: i64) -> Option<i64> {
        let (earlier, later) = self.known.split_at(self.known.partition_point(|(known, _)| *known < time));
        let neighbors = earlier.last().into_iter().chain(later.first());
        let valid = neighbors.filter(|(known, _)| {
            let period = Period::at(*known).join(Period::at(time));
            period.length() <= NEAR_MS || !may_change_season(period)
        });
        self.constant.or(valid.min_by_key(|(known, _)| known.abs_diff(time)).map(|(_, offset)| *offset))
    }
}

/// Returns the time of a record in UTC, if it is written so or begins an error log that states its offset.
fn utc_time(record: &Observation, servers: &[Server]) -> Option<i64> {
    if record.time_zone == LogTimeZone::Utc {
        return Some(record.time?.to_millis() - i64::from(record.utc_offset_minutes) * MINUTE_MS);
    }
    let logged =
        record.time.filter(|_| matches!(record.step, Some(Step::Head | Step::HeadAfterGap)))?.to_millis();
    let bound = |time| StatedOffset { time_ms: Some(time), minutes: i64::MIN };
    let stated =
        servers[record.server?].utc_offsets.range(bound(logged)..bound(logged + MINUTE_MS)).next()?;
    Some(logged - stated.minutes * MINUTE_MS)
}
