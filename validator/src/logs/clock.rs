//! Sorts the records of several logs by time, as far as the offsets between their time zones are known.

use std::collections::BTreeMap;

use super::observation::{LogFile, Observation};
use super::read::LogKind;
use super::timestamp::Timestamp;

/// The largest number of records with which a log counts as a hand-picked excerpt, in which every line is
/// taken to matter.
const MAX_EXCERPT_RECORDS: usize = 100;

/// The time zone of a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogTimeZone {
    /// An unknown time zone, as in a cluster.log without its heading: UTC, unless it was made with
    /// `-UseLocalTime`.
    Unknown,
    /// Coordinated Universal Time.
    Utc,
    /// The local time of the node.
    Local,
}

/// The information that a log file gives about its time zone.
#[derive(Debug, Default)]
pub(super) struct TimeZoneHints {
    cluster_log_zone: Option<LogTimeZone>,
    /// Local time minus UTC, in minutes.
    utc_offset_minutes: Option<i64>,
}

impl TimeZoneHints {
    /// Records the time zone if a text is a heading of cluster.log, or SQL Server's line `UTC adjustment:
    /// -7:00`.
    pub(super) fn scan_text(&mut self, text: &str) {
        let after = |words: &str| Some(text.split_once(words)?.1.trim_start());
        let number = |text: &str| text.trim().parse::<i16>().ok().map(i64::from);
        if let Some(zone) = after("logs were generated using") {
            self.cluster_log_zone =
                Some(if zone.starts_with("Coordinated") { LogTimeZone::Utc } else { LogTimeZone::Local });
        }
        // cluster.log gives UTC minus local time, SQL Server the reverse.
        let in_cluster_log =
            || Some(-number(after("time zone offset of this machine is")?.split_once("minutes")?.0)?);
        let in_error_log = || {
            let (hours, minutes) = after("UTC adjustment:")?.split_once(':')?;
            let sign = if hours.starts_with('-') { -1 } else { 1 };
            Some(number(hours)? * 60 + sign * number(minutes.get(..2)?)?)
        };
        self.utc_offset_minutes = self.utc_offset_minutes.or_else(in_cluster_log).or_else(in_error_log);
    }

    pub(super) fn time_zone_for(&self, kind: LogKind) -> LogTimeZone {
        match kind {
            LogKind::ClusterLog => self.cluster_log_zone.unwrap_or(LogTimeZone::Unknown),
            LogKind::EventsXml => LogTimeZone::Utc,
            LogKind::SqlErrorLog | LogKind::Events => LogTimeZone::Local,
        }
    }
}

/// Log records whose times can be compared with each other, oldest first.
#[derive(Default)]
pub(super) struct Timeline {
    pub(super) observations: Vec<Observation>,
    /// Whether all analyzed logs are short excerpts, whose lines somebody chose because they matter.
    pub(super) is_short_excerpt: bool,
}

/// Merges the records of several logs into time order. Logs whose clocks can't be compared go into separate
/// timelines.
pub(super) fn build_timelines(files: Vec<LogFile>) -> Vec<Timeline> {
    let mut offsets = files.iter().filter_map(|file| file.time_zone_hints.utc_offset_minutes);
    // One log can tell the offset for all, unless another contradicts it.
    let offset = offsets.next().filter(|first| offsets.all(|other| other == *first));
    let is_excerpt = files.iter().all(|file| file.summary.record_count <= MAX_EXCERPT_RECORDS);
    let mut by_clock: BTreeMap<(LogTimeZone, bool), Vec<Observation>> = BTreeMap::new();
    for mut file in files {
        let has_dates = assign_sort_keys(&mut file.observations);
        for mut observation in file.observations {
            let clock = match (observation.time_zone, offset) {
                (LogTimeZone::Local, Some(minutes)) => {
                    observation.sort_time_ms = observation.sort_time_ms.map(|local| local - minutes * 60_000);
                    LogTimeZone::Utc
                }
                // Where local time is UTC, it does not matter which of them the log has.
                (LogTimeZone::Unknown, Some(0)) => LogTimeZone::Utc,
                (clock, _) => clock,
            };
            // A paste without any time has no clock that could differ.
            let clock = if observation.sort_time_ms.is_some() { clock } else { LogTimeZone::Unknown };
            by_clock.entry((clock, has_dates)).or_default().push(observation);
        }
    }
    let sorted = |mut observations: Vec<Observation>| {
        observations.sort_by_key(|observation| observation.sort_time_ms);
        Timeline { observations, is_short_excerpt: is_excerpt }
    };
    by_clock.into_values().map(sorted).collect()
}

/// Gives each record of a log its time for sorting, and returns whether the log has full dates.
fn assign_sort_keys(observations: &mut [Observation]) -> bool {
    let has_dates = observations.iter().any(|candidate| candidate.time.is_some_and(Timestamp::has_full_date));
    let own_key = |candidate: &Observation| {
        candidate
            .time
            .filter(|time| time.has_full_date() == has_dates)
            .map(|time| (time.to_millis(), candidate.time_zone))
    };
    // A record without a time stays beside the one before it.
    let first = observations.iter().find_map(own_key);
    let mut previous = first;
    for observation in observations.iter_mut() {
        previous = own_key(observation).or(previous);
        if let Some((key, clock)) = previous {
            (observation.sort_time_ms, observation.time_zone) = (Some(key), clock);
        }
    }
    // Event exports run newest first, also within one second.
    if previous < first && observations.iter().all(|candidate| candidate.log_kind != LogKind::ClusterLog) {
        observations.reverse();
    }
    has_dates
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_logs_tell_the_same_offset() {
        for (text, minutes) in [
            ("The time zone offset of this machine is 420 minutes", -420),
            ("UTC adjustment: -7:00", -420),
            ("UTC adjustment: -3:30", -210),
            ("UTC adjustment: 5:30", 330),
        ] {
            let mut hints = TimeZoneHints::default();
            hints.scan_text(text);
            assert_eq!(hints.utc_offset_minutes, Some(minutes), "{text}");
        }
    }
}
