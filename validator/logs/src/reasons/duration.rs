//! Pairs the start of a dump, a snapshot or a stall with its end, and decides whether it reached the timeout.

use super::{Clue, MAX_LEAD_MS, Reason};
use crate::incident::SIMULTANEITY_WINDOW_MS;
use crate::observation::Observation;

/// The time within which several lines tell of one start, as for each database of a snapshot.
const MAX_START_MS: i64 = 60_000;

/// The words before a duration in errors 833, 17883, 17884 and 17890, each with the milliseconds of its unit.
const STATED_DURATIONS: [(&str, i64); 4] =
    [("taking longer than ", 1_000), ("Interval: ", 1), ("in the last ", 1_000), ("Duration: ", 1_000)];

/// A record in which a clue begins or ends.
pub(super) struct Edge {
    pub(super) clue: Clue,
    pub(super) is_end: bool,
    pub(super) record: Observation,
}

/// Lists the reasons for a failure at `onset_ms`. What ended more than `reach_ms` before it is none.
pub(super) fn find_reasons(mut edges: Vec<Edge>, onset_ms: i64, reach_ms: i64) -> Vec<Reason> {
    edges.sort_by_key(|edge| (edge.clue, edge.record.millis()));
    let continues = |one: &Edge, next: &Edge| {
        let is_same_start = !one.is_end && next.record.millis() - one.record.millis() <= MAX_START_MS;
        one.clue == next.clue && (next.is_end || is_same_start)
    };
    let to_reason = |run: &[Edge]| {
        let end_lead_ms = run.last().filter(|last| last.is_end).map(|end| onset_ms - end.record.millis());
        let start = run.iter().filter(|edge| !edge.is_end).find(|edge| {
            let lead_ms = onset_ms - edge.record.millis();
            lead_ms + edge.max_delay_ms() >= 0
                && end_lead_ms.map_or(lead_ms <= MAX_LEAD_MS, |end| end <= reach_ms)
        })?;
        let lead_ms = onset_ms - start.record.millis();
        Some(Reason {
            end_lead_ms,
            is_logged_late: lead_ms < 0,
            ..Reason::new(start.clue, start.record.clone(), lead_ms.max(0))
        })
    };
    edges.chunk_by(continues).filter_map(to_reason).collect()
}

impl Edge {
    /// Returns the time after a failure within which this record still tells of the time before it.
    fn max_delay_ms(&self) -> i64 {
        // The result that fails a health check can be written just after the failure.
        if self.clue.component().is_some() {
            return SIMULTANEITY_WINDOW_MS;
        }
        let stated = STATED_DURATIONS.iter().find_map(|(words, unit_ms)| {
            let (_, rest) = self.record.error_text().split_once(*words)?;
            Some(i64::from(rest.split(' ').next()?.parse::<u32>().ok()?) * unit_ms)
        });
        stated.unwrap_or_default()
    }
}
