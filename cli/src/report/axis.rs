//! The time axis of a replay, the timeline of one simulated failure. It is linear, except that long waits are
//! drawn shorter.

use std::collections::BTreeSet;

use callboard_sim::model::time::SimTime;
use schemars::JsonSchema;
use serde::Serialize;

/// The longest gap between two events that the time axis draws to scale, in milliseconds.
const MAX_UNCOMPRESSED_GAP_MS: u64 = 45_000;
/// The length to which the time axis shortens a long gap between two events, in milliseconds.
const COMPRESSED_GAP_MS: u64 = 15_000;
/// The axis position of the first event. The margin before it shows the state before the run.
const FIRST_EVENT_POSITION: u64 = 60;
/// The axis position of the last event. The margin after it shows the state after the run.
const LAST_EVENT_POSITION: u64 = 730;
/// The width of the time axis, in the units of its positions.
pub(super) const AXIS_WIDTH: u64 = 1_000;
/// Minimum distance between two time labels on the axis.
const MIN_LABEL_GAP: u64 = 150;

/// The time axis of a simulated failure's timeline, with a position for each moment at which something
/// happens.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "AxisV1")]
pub(super) struct TimeAxisV1 {
    points: Vec<TimeAxisPointV1>,
    /// Whether the axis draws a long gap between two events shorter than to scale.
    is_shortened: bool,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "AxisPointV1")]
struct TimeAxisPointV1 {
    at_ms: u64,
    /// The distance from the left edge of the axis, in thousandths of its width.
    position: u64,
    /// Whether the axis has room for a time label at this point.
    has_label: bool,
}

impl TimeAxisV1 {
    pub(super) fn from_times(moments: &BTreeSet<SimTime>) -> TimeAxisV1 {
        let times: Vec<u64> = moments.iter().map(|at| at.0).collect();
        let waits = || times.windows(2).map(|pair| pair[1] - pair[0]);
        let drawn = |wait: u64| if wait > MAX_UNCOMPRESSED_GAP_MS { COMPRESSED_GAP_MS } else { wait };
        let total = waits().map(drawn).sum::<u64>().max(1);
        let (mut offset, mut next_label, mut points) = (0, 0, Vec::new());
        for (at_ms, wait) in times.iter().copied().zip([0].into_iter().chain(waits())) {
            offset += drawn(wait);
            let position =
                FIRST_EVENT_POSITION + (LAST_EVENT_POSITION - FIRST_EVENT_POSITION) * offset / total;
            let has_label = position == LAST_EVENT_POSITION
                || (next_label..=LAST_EVENT_POSITION - MIN_LABEL_GAP).contains(&position);
            if has_label {
                next_label = position + MIN_LABEL_GAP;
            }
            points.push(TimeAxisPointV1 { at_ms, position, has_label });
        }
        TimeAxisV1 { points, is_shortened: waits().any(|wait| wait > MAX_UNCOMPRESSED_GAP_MS) }
    }

    /// Returns the axis position of a time, which must be one of those that the axis was built from.
    pub(super) fn position_at(&self, at: SimTime) -> u64 {
        self.points[self.points.partition_point(|point| point.at_ms < at.0)].position
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn an_hour_of_waiting_takes_no_more_room_than_15_seconds() {
        let moments = [0, 15_000, 3_615_000].map(SimTime);
        let axis = TimeAxisV1::from_times(&moments.into());
        assert_eq!(
            moments.map(|at| axis.position_at(at)),
            [FIRST_EVENT_POSITION, (FIRST_EVENT_POSITION + LAST_EVENT_POSITION) / 2, LAST_EVENT_POSITION]
        );
        assert!(axis.is_shortened);
    }
}
