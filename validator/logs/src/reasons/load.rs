//! Judges the CPU, the memory and the disks of a node by its last samples before a failure.

use super::{Clue, Reason};
use crate::observation::Observation;
use crate::timestamp::Timestamp;

/// The limits for CPU and memory are those of Microsoft's AGDiag. The others are assumed.
pub const BUSY_CPU_PERCENT: f32 = 90.0;
const LITTLE_MEMORY_MB: f32 = 200.0;
pub const SLOW_DISK_SECONDS: f32 = 1.0;
/// The counters come every 10 s.
pub const MAX_GAP_MS: i64 = 25_000;

/// Values between these and the limits above neither give a reason nor rule it out.
const CALM_CPU_PERCENT: f32 = 80.0;
const CALM_MEMORY_MB: f32 = 500.0;
const CALM_DISK_SECONDS: f32 = 0.1;
/// The age at which a calm sample no longer rules anything out. system_health takes one a minute.
const MAX_CALM_AGE_MS: i64 = 65_000;

/// A source of samples, the finest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Meter {
    /// The performance counters that the cluster logs after a timeout.
    Counters,
    SchedulerMonitor,
    Diagnostics,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Load {
    pub(crate) meter: Meter,
    pub cpu_percent: f32,
    pub sql_cpu_percent: Option<f32>,
    pub free_mb: Option<f32>,
    /// The time of a read or of a write, whichever is longer.
    pub disk_seconds: Option<f32>,
}

/// The load of a node at one moment before its failure.
#[derive(Debug, Clone)]
pub(crate) struct Sample {
    pub(crate) load: Load,
    pub(crate) lead_ms: i64,
    /// It has the time of the sample, not that of its line.
    pub(crate) observation: Observation,
}

impl Load {
    pub(crate) fn of_cpu(meter: Meter, cpu_percent: f32, sql_cpu_percent: Option<f32>) -> Load {
        Load { meter, cpu_percent, sql_cpu_percent, free_mb: None, disk_seconds: None }
    }

    /// Parses `[hadrag] 5/12/2026 9:29:3.0, 97.2, 8400000000.0, 0.0011, 0.0014`.
    pub(crate) fn parse_counters(text: &str) -> Option<(Timestamp, Load)> {
        let row = text.split_once("[hadrag]")?.1.trim();
        if !row.starts_with(|c: char| c.is_ascii_digit()) {
            return None;
        }
        let mut cells = row.split(if row.contains(", ") { ", " } else { "," });
        let (day, time) = cells.next()?.split_once(' ')?;
        let padded = Vec::from_iter(time.split([':', '.']).take(3).map(|part| format!("{part:0>2}")));
        let (time, _) = Timestamp::parse(&format!("{day} {}", padded.join(":")))?;
        let mut number = || {
            let value: f32 = cells.next()?.trim().replace(',', ".").parse().ok()?;
            (value.is_finite() && value >= 0.0).then_some(value)
        };
        let load = Load {
            meter: Meter::Counters,
            cpu_percent: number()?.min(100.0),
            sql_cpu_percent: None,
            // No running machine has 0 bytes: that row was not measured.
            free_mb: Some(number().filter(|bytes| *bytes > 0.0)? / 1e6),
            disk_seconds: Some(number()?.max(number()?)),
        };
        Some((time, load))
    }

    fn shows(&self, clue: Clue) -> bool {
        clue == Clue::BusyCpu && self.cpu_percent > BUSY_CPU_PERCENT
            || clue == Clue::LittleMemory && self.free_mb.is_some_and(|free| free < LITTLE_MEMORY_MB)
            || clue == Clue::SlowDisks && self.disk_seconds.is_some_and(|time| time > SLOW_DISK_SECONDS)
    }

    fn speaks_against(&self, clue: Clue) -> bool {
        clue == Clue::BusyCpu && self.cpu_percent < CALM_CPU_PERCENT
            || clue == Clue::LittleMemory && self.free_mb.is_some_and(|free| free > CALM_MEMORY_MB)
            || clue == Clue::SlowDisks && self.disk_seconds.is_some_and(|time| time < CALM_DISK_SECONDS)
    }
}

fn by_meter(samples: &[Sample]) -> impl Iterator<Item = &[Sample]> {
    samples.chunk_by(|one, other| one.load.meter == other.load.meter)
}

fn reason(clue: Clue, samples: &[Sample]) -> Option<Reason> {
    let first = samples.first()?;
    let loads = samples.iter().map(|one| one.load).collect();
    Some(Reason {
        loads,
        end_lead_ms: samples.last().map(|last| last.lead_ms),
        ..Reason::new(clue, first.observation.clone(), first.lead_ms)
    })
}

/// Lists the reasons that some samples show. They are sorted by meter, and then by time.
pub(super) fn find_reasons(samples: &[Sample], reach_ms: i64) -> impl Iterator<Item = Reason> {
    let of_counters = [Clue::LittleMemory, Clue::SlowDisks].map(|clue| {
        let last = samples.iter().rposition(|one| one.load.shows(clue))?;
        let is_over = samples
            .get(last + 1)
            .is_some_and(|next| next.load.meter == Meter::Counters && next.lead_ms > reach_ms);
        reason(clue, &Vec::from_iter(samples.iter().filter(|one| one.load.shows(clue)).cloned()))
            .filter(|_| !is_over)
    });
    let pause = gap(samples).filter(|pause| pause.end_lead_ms <= Some(reach_ms));
    [busy_cpu(samples), pause].into_iter().chain(of_counters).flatten()
}

/// A peak that was over two samples before the failure does not count.
fn busy_cpu(samples: &[Sample]) -> Option<Reason> {
    let is_busy = |one: &Sample| one.load.shows(Clue::BusyCpu);
    // sp_server_diagnostics samples seldom, so it decides only where nothing else has measured.
    let finest = samples.first()?.load.meter;
    let mut deciding = by_meter(samples)
        .filter(|own| own[0].load.meter != Meter::Diagnostics || finest == Meter::Diagnostics);
    let series = deciding.find(|own| own.iter().rev().take(2).any(is_busy))?;
    let peak = series.rsplit(|one| !is_busy(one)).find(|run| !run.is_empty())?;
    let with_share = samples.iter().filter(|one| is_busy(one) && one.load.sql_cpu_percent.is_some());
    let sql_cpu_percent = with_share.min_by_key(|one| one.lead_ms).and_then(|one| one.load.sql_cpu_percent);
    let later_cpu_percent = series.last().filter(|last| !is_busy(last)).map(|last| last.load.cpu_percent);
    Some(Reason { sql_cpu_percent, later_cpu_percent, ..reason(Clue::BusyCpu, peak)? })
}

fn gap(samples: &[Sample]) -> Option<Reason> {
    let counters = by_meter(samples).find(|own| own[0].load.meter == Meter::Counters)?;
    let length = |pair: &[Sample]| pair[0].lead_ms - pair[1].lead_ms;
    let pair = counters.windows(2).rfind(|pair| length(pair) > MAX_GAP_MS)?;
    Some(Reason { gap_ms: Some(length(pair)), ..reason(Clue::Gap, pair)? })
}

/// Lists the reasons that all samples of the finest meter speak against.
pub(super) fn rule_out(samples: &[Sample]) -> impl Iterator<Item = Reason> {
    let is_recent = |own: &&[Sample]| own.iter().any(|one| one.lead_ms <= MAX_CALM_AGE_MS);
    let series = by_meter(samples).find(is_recent).unwrap_or_default();
    [Clue::BusyCpu, Clue::LittleMemory, Clue::SlowDisks]
        .into_iter()
        .filter(|clue| series.iter().all(|one| one.load.speaks_against(*clue)))
        .filter_map(|clue| reason(clue, series))
}
