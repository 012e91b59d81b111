//! Puts the observations of several logs in order, as far as the offsets between their clocks are known.

use std::collections::BTreeMap;

use super::observation::{LogFile, Observation};
use super::read::LogKind;
use super::timestamp::Timestamp;

/// A file with at most this many records is an excerpt: somebody chose its lines because they matter.
const MAX_EXCERPT_RECORDS: usize = 100;

/// The time zone of a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Clock {
    /// A cluster.log without its heading: UTC, unless it was made with `-UseLocalTime`.
    Unstated,
    /// Coordinated Universal Time.
    Utc,
    /// The local time of the node.
    Local,
}

/// The statements of a file about its time zone.
#[derive(Debug, Default)]
pub(super) struct ClockFacts {
    cluster_log: Option<Clock>,
    /// Local time minus UTC, in minutes.
    offset: Option<i64>,
}

impl ClockFacts {
    /// Looks for the headings of cluster.log and the line `UTC adjustment: -7:00` of SQL Server.
    pub(super) fn read(&mut self, text: &str) {
        let after = |words: &str| Some(text.split_once(words)?.1.trim_start());
        let number = |text: &str| text.trim().parse::<i16>().ok().map(i64::from);
        if let Some(zone) = after("logs were generated using") {
            self.cluster_log = Some(if zone.starts_with("Coordinated") { Clock::Utc } else { Clock::Local });
        }
        let in_cluster_log =
            || Some(-number(after("time zone offset of this machine is")?.split_once("minutes")?.0)?);
        let in_error_log = || {
            let (hours, minutes) = after("UTC adjustment:")?.split_once(':')?;
            let sign = if hours.starts_with('-') { -1 } else { 1 };
            Some(number(hours)? * 60 + sign * number(minutes.get(..2)?)?)
        };
        self.offset = self.offset.or_else(in_cluster_log).or_else(in_error_log);
    }

    pub(super) fn of(&self, kind: LogKind) -> Clock {
        match kind {
            LogKind::Cluster => self.cluster_log.unwrap_or(Clock::Unstated),
            LogKind::EventsXml => Clock::Utc,
            LogKind::ErrorLog | LogKind::Events => Clock::Local,
        }
    }
}

/// Observations whose times can be compared, oldest first.
#[derive(Default)]
pub(super) struct Timeline {
    pub(super) observations: Vec<Observation>,
    /// Whether all of them come from excerpts.
    pub(super) is_excerpt: bool,
}

/// Makes one timeline for each group of logs that share a clock.
pub(super) fn timelines(files: Vec<LogFile>) -> Vec<Timeline> {
    let mut offsets = files.iter().filter_map(|file| file.clock.offset);
    let offset = offsets.next().filter(|first| offsets.all(|other| other == *first));
    let is_excerpt = files.iter().all(|file| file.summary.records <= MAX_EXCERPT_RECORDS);
    let mut by_clock: BTreeMap<(Clock, bool), Vec<Observation>> = BTreeMap::new();
    for mut file in files {
        let has_dates = assign_sort_keys(&mut file.observations);
        for mut observation in file.observations {
            let clock = match (observation.clock, offset) {
                (Clock::Local, Some(minutes)) => {
                    observation.sort_key = observation.sort_key.map(|local| local - minutes * 60_000);
                    Clock::Utc
                }
                (Clock::Unstated, Some(0)) => Clock::Utc,
                (clock, _) => clock,
            };
            // A paste without any time has no clock that could differ.
            let clock = if observation.sort_key.is_some() { clock } else { Clock::Unstated };
            by_clock.entry((clock, has_dates)).or_default().push(observation);
        }
    }
    let sorted = |mut observations: Vec<Observation>| {
        observations.sort_by_key(|observation| observation.sort_key);
        Timeline { observations, is_excerpt }
    };
    by_clock.into_values().map(sorted).collect()
}

/// Gives each observation of a file its sort key, and returns whether the file has full dates.
fn assign_sort_keys(observations: &mut [Observation]) -> bool {
    let has_dates = observations.iter().any(|one| one.time.is_some_and(Timestamp::has_full_date));
    let own_key = |one: &Observation| {
        one.time.filter(|time| time.has_full_date() == has_dates).map(|time| (time.millis(), one.clock))
    };
    let first = observations.iter().find_map(own_key);
    let mut previous = first;
    for observation in observations.iter_mut() {
        previous = own_key(observation).or(previous);
        if let Some((key, clock)) = previous {
            (observation.sort_key, observation.clock) = (Some(key), clock);
        }
    }
    // Event exports run newest first, also within one second.
    if previous < first && observations.iter().all(|one| one.kind != LogKind::Cluster) {
        observations.reverse();
    }
    has_dates
}
