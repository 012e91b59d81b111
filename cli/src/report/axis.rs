//! The time axis of a replay. It is linear, except that long waits are drawn shorter.

use std::collections::BTreeSet;

use callboard_sim::model::time::SimTime;
use schemars::JsonSchema;
use serde::Serialize;

/// A wait of more milliseconds than this is shortened.
const LONG_WAIT: u64 = 45_000;
/// Drawn length of a shortened wait, in milliseconds.
const SHORTENED_WAIT: u64 = 15_000;
/// Positions of the first and the last moment. The margins show the state before and after the run.
const FIRST: u64 = 60;
const LAST: u64 = 730;
/// The position of the right edge.
pub(super) const WIDTH: u64 = 1_000;
/// Minimum distance between two labels.
const LABEL_GAP: u64 = 150;

/// The position of each moment at which something happens.
#[derive(Serialize, JsonSchema)]
pub(super) struct AxisV1 {
    points: Vec<AxisPointV1>,
    /// Whether a long wait is drawn shorter.
    is_shortened: bool,
}

#[derive(Serialize, JsonSchema)]
struct AxisPointV1 {
    at_ms: u64,
    /// The distance from the left edge, in thousandths of the width.
    position: u64,
    /// Whether there is room to write the time.
    has_label: bool,
}

impl AxisV1 {
    pub(super) fn of(moments: &BTreeSet<SimTime>) -> AxisV1 {
        let times: Vec<u64> = moments.iter().map(|at| at.0).collect();
        let waits = || times.windows(2).map(|pair| pair[1] - pair[0]);
        let drawn = |wait: u64| if wait > LONG_WAIT { SHORTENED_WAIT } else { wait };
        let total = waits().map(drawn).sum::<u64>().max(1);
        let (mut offset, mut next_label, mut points) = (0, 0, Vec::new());
        for (at_ms, wait) in times.iter().copied().zip([0].into_iter().chain(waits())) {
            offset += drawn(wait);
            let position = FIRST + (LAST - FIRST) * offset / total;
            let has_label = position == LAST || (next_label..=LAST - LABEL_GAP).contains(&position);
            if has_label {
                next_label = position + LABEL_GAP;
            }
            points.push(AxisPointV1 { at_ms, position, has_label });
        }
        AxisV1 { points, is_shortened: waits().any(|wait| wait > LONG_WAIT) }
    }

    /// The position of one of the moments that the axis was made of.
    pub(super) fn position(&self, at: SimTime) -> u64 {
        self.points[self.points.partition_point(|point| point.at_ms < at.0)].position
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_hour_of_waiting_takes_no_more_room_than_15_seconds() {
        let moments = [0, 15_000, 3_615_000].map(SimTime);
        let axis = AxisV1::of(&moments.into());
        assert_eq!(moments.map(|at| axis.position(at)), [FIRST, (FIRST + LAST) / 2, LAST]);
        assert!(axis.is_shortened);
    }
}
