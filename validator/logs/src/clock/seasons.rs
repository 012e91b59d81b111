//! Follows a source across the start or the end of daylight saving time, which no log announces.

use jiff::civil::Weekday;

use super::frame::Frame;
use super::landmark::{Agreement, Landmark};
use super::{DAY_MS, MINUTE_MS, Period};
use crate::timestamp;

pub(super) const SUMMER_MINUTES: i64 = 60;
/// The months in which countries change their clocks, nearly all on a Sunday.
const CHANGING_MONTHS: [i8; 5] = [3, 4, 9, 10, 11];
/// The time before a change of a role in which the records that lead to it are written.
const LEAD_MS: i64 = 1_800_000;

/// Whether clocks may have been changed in a period.
pub(super) fn may_change_season(period: Period) -> bool {
    let days = period.start.div_euclid(DAY_MS)..=period.end.div_euclid(DAY_MS);
    let mut dates = days.map(|day| timestamp::from_millis(day * DAY_MS));
    dates.any(|date| date.weekday() == Weekday::Sunday && CHANGING_MONTHS.contains(&date.month()))
}

/// The shift of a source over time.
pub(super) struct Shifts {
    usual: i64,
    /// The times from which another shift holds, in order.
    changes: Vec<(i64, i64)>,
}

impl Shifts {
    pub(super) fn constant(usual: i64) -> Shifts {
        Shifts { usual, changes: Vec::new() }
    }

    /// Finds the stretches in which the changes of roles meet the frame's an hour off the usual shift. A stretch
    /// lasts from one possible change of the clocks to the next.
    pub(super) fn find(landmarks: &[Landmark], usual: i64, frame: &Frame) -> Shifts {
        let is_same_stretch = |one: &Landmark, next: &Landmark| {
            next.time - one.time <= 2 * LEAD_MS
                || !may_change_season(Period { start: one.time, end: next.time })
        };
        let mut changes = Vec::new();
        let mut current = usual;
        for stretch in landmarks.chunk_by(is_same_stretch).filter(|stretch| stretch.len() < landmarks.len()) {
            let meetings = |shift: i64| stretch.iter().filter_map(move |one| frame.agreement(one, shift));
            let shared_changes = |shift: i64| {
                meetings(shift).filter(|one| matches!(one, Agreement::Change | Agreement::LateReport)).count()
            };
            for other in [usual, usual - SUMMER_MINUTES, usual + SUMMER_MINUTES] {
                if shared_changes(other) > shared_changes(current)
                    && meetings(other).count() > meetings(current).count()
                {
                    current = other;
                    changes.push((stretch[0].time - LEAD_MS, other));
                }
            }
        }
        Shifts { usual, changes }
    }

    /// Converts a time of the source to the frame's clock.
    pub(super) fn convert(&self, time: i64) -> i64 {
        let earlier = &self.changes[..self.changes.partition_point(|(start, _)| *start <= time)];
        time - earlier.last().map_or(self.usual, |(_, shift)| *shift) * MINUTE_MS
    }
}
