//! The chart of a node's CPU before its failure: one bar for each sample, placed by its time.

use callboard_validator::logs::reasons::{BUSY_CPU_PERCENT, Load};
use serde::Serialize;

const MINUTE_MS: i64 = 60_000;
/// The width of a bar, in percent of the chart.
const BAR_WIDTH: f32 = 2.0;

#[derive(Serialize)]
pub(super) struct CpuChart {
    minutes: i64,
    bar_width: f32,
    busy_percent: u8,
    has_sql_share: bool,
    bars: Vec<Bar>,
}

#[derive(Serialize)]
struct Bar {
    /// In percent of the chart.
    left: f32,
    seconds_before: i64,
    percent: u8,
    sql_percent: Option<u8>,
    is_busy: bool,
}

/// Draws samples, oldest first, each with the milliseconds until the failure. One alone makes no chart.
pub(super) fn draw(trend: &[(i64, Load)]) -> Option<CpuChart> {
    let [(longest_lead, _), _, ..] = trend else { return None };
    let minutes = longest_lead / MINUTE_MS + 1;
    let mut bars: Vec<Bar> = Vec::new();
    for (lead_ms, load) in trend.iter().rev() {
        let left = (100.0 - BAR_WIDTH) * (1.0 - *lead_ms as f32 / (minutes * MINUTE_MS) as f32);
        let bar = Bar {
            left: (left * 4.0).round() / 4.0,
            seconds_before: lead_ms / 1_000,
            percent: load.cpu_percent.round() as u8,
            sql_percent: load.sql_cpu_percent.map(|share| share.min(load.cpu_percent).round() as u8),
            is_busy: load.cpu_percent > BUSY_CPU_PERCENT,
        };
        // Of bars that would overlap, the one that says more is kept.
        match bars.last_mut().filter(|later| later.left - bar.left < BAR_WIDTH) {
            Some(later)
                if (bar.is_busy, bar.sql_percent.is_some())
                    > (later.is_busy, later.sql_percent.is_some()) =>
            {
                *later = bar;
            }
            Some(_) => {}
            None => bars.push(bar),
        }
    }
    bars.reverse();
    let has_sql_share = bars.iter().any(|bar| bar.sql_percent.is_some());
    Some(CpuChart {
        minutes,
        bar_width: BAR_WIDTH,
        busy_percent: BUSY_CPU_PERCENT as u8,
        has_sql_share,
        bars,
    })
}
