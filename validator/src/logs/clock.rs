//! Sorts the records of several logs by time, as far as the offsets between their time zones are known.

use std::collections::{BTreeMap, BTreeSet};

use super::history::Step;
use super::observation::{LogFile, Observation};
use super::read::LogKind;
use super::servers::Server;
use super::timestamp::Timestamp;

/// The largest number of records with which a log counts as a hand-picked excerpt, in which every line is
/// taken to matter.
const MAX_EXCERPT_RECORDS: usize = 100;

/// The time within which the replicas of a group log the same change, with the usual drift of their clocks.
const MAX_SKEW_MS: i64 = 60_000;
const DAYLIGHT_SAVING_MINUTES: i64 = 60;
const LIKELY_OFFSET_WEIGHT: usize = 3;
/// The limit on the time zones that are tried for a log that states none.
const MAX_ZONES: usize = 8;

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
    /// Records the time zone if a text is a heading of cluster.log.
    pub(super) fn scan_text(&mut self, text: &str) {
        let after = |words: &str| Some(text.split_once(words)?.1.trim_start());
        if let Some(zone) = after("logs were generated using") {
            self.cluster_log_zone =
                Some(if zone.starts_with("Coordinated") { LogTimeZone::Utc } else { LogTimeZone::Local });
        }
        // cluster.log gives UTC minus local time, SQL Server the reverse.
        let stated =
            || Some(-number(after("time zone offset of this machine is")?.split_once("minutes")?.0)?);
        self.utc_offset_minutes = self.utc_offset_minutes.or_else(stated);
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

/// The difference between the local times in the error logs of two servers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClockShift {
    /// The index of a log of the server.
    pub file_index: usize,
    /// The index of a log of the server that it is compared with.
    pub reference_file_index: usize,
    /// The minutes by which the server's clock is ahead.
    pub minutes: i64,
}

fn number(text: &str) -> Option<i64> {
    text.trim().parse::<i16>().ok().map(i64::from)
}

/// Parses SQL Server's line `UTC adjustment: -7:00`, and returns local time minus UTC in minutes.
pub(super) fn parse_utc_adjustment(text: &str) -> Option<i64> {
    let (hours, minutes) = text.split_once("UTC adjustment:")?.1.trim_start().split_once(':')?;
    let sign = if hours.starts_with('-') { -1 } else { 1 };
    Some(number(hours)? * 60 + sign * number(minutes.get(..2)?)?)
}

fn unanimous(mut offsets: impl Iterator<Item = i64>) -> Option<i64> {
    offsets.next().filter(|first| offsets.all(|other| other == *first))
}

/// Merges the records of several logs into time order. Logs whose clocks can't be compared go into separate
/// timelines.
pub(super) fn build_timelines(
    mut files: Vec<LogFile>,
    servers: &[Server],
) -> (Vec<Timeline>, Vec<ClockShift>) {
    let has_dates: Vec<bool> =
        files.iter_mut().map(|file| assign_sort_keys(&mut file.observations)).collect();
    let stated = || files.iter().filter_map(|file| file.time_zone_hints.utc_offset_minutes);
    let by_server = choose_offsets(&files, servers, unanimous(stated()));
    // One log can tell the offset for all, unless another contradicts it.
    let common = unanimous(stated().chain(by_server.iter().flatten().copied()));
    let is_excerpt = files.iter().all(|file| file.summary.record_count <= MAX_EXCERPT_RECORDS);
    let mut by_clock: BTreeMap<(LogTimeZone, bool), Vec<Observation>> = BTreeMap::new();
    for (file, has_dates) in files.into_iter().zip(has_dates) {
        for mut observation in file.observations {
            let own = observation.server.and_then(|server| by_server[server.0]);
            let clock =
                match (observation.time_zone, own.or(file.time_zone_hints.utc_offset_minutes).or(common)) {
                    (LogTimeZone::Local, Some(minutes)) => {
                        observation.sort_time_ms =
                            observation.sort_time_ms.map(|local| local - minutes * 60_000);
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
        observations.sort_by_cached_key(|observation| observation.sort_time_ms);
        Timeline { observations, is_short_excerpt: is_excerpt }
    };
    (by_clock.into_values().map(sorted).collect(), clock_shifts(servers, &by_server))
}

fn clock_shifts(servers: &[Server], offsets: &[Option<i64>]) -> Vec<ClockShift> {
    let mut known =
        servers.iter().zip(offsets).filter_map(|(server, offset)| Some((server.file_index, (*offset)?)));
    let Some((reference_file_index, reference)) = known.next() else { return Vec::new() };
    let shift =
        |(file_index, offset)| ClockShift { file_index, reference_file_index, minutes: offset - reference };
    known.map(shift).filter(|shift| shift.minutes != 0).collect()
}

/// Chooses one offset from UTC for each server, so that its own records keep their order.
///
/// An error log states the offset only at its start, and daylight saving time may have begun or ended since.
/// Of the offsets that are possible, the one counts at which most changes of roles meet those of other
/// servers. `current` is the offset in the heading of cluster.log, which is never out of date.
fn choose_offsets(files: &[LogFile], servers: &[Server], current: Option<i64>) -> Vec<Option<i64>> {
    let mut changes = vec![Vec::new(); servers.len()];
    for record in files.iter().flat_map(|file| &file.observations) {
        let earlier_by = match record.step {
            Some(Step::LastAlive { silence_ms }) => silence_ms,
            step => step.is_some_and(Step::is_seen_by_partners).then_some(0),
        };
        if let Some((server, earlier_by)) = record.server.zip(earlier_by) {
            changes[server.0].extend(record.sort_time_ms.map(|time| time - earlier_by));
        }
    }
    let mut order: Vec<usize> = (0..servers.len()).collect();
    order.sort_by_key(|server| servers[*server].utc_offsets.is_empty());
    let (mut chosen, mut placed) = (vec![None; servers.len()], BTreeSet::new());
    let mut zones: Vec<i64> = current.into_iter().collect();
    for server in order {
        let in_utc = |offset: i64| changes[server].iter().map(move |local| local - offset * 60_000);
        let meets = |time: &i64| placed.range(time - MAX_SKEW_MS..time + MAX_SKEW_MS).next().is_some();
        let possible = possible_offsets(&servers[server], &zones, current);
        // Changes can be an hour apart by chance, so a less likely offset has to fit much better.
        let fit = |(rank, offset): &(usize, i64)| {
            in_utc(*offset).filter(meets).count() * if *rank == 0 { LIKELY_OFFSET_WEIGHT } else { 1 }
        };
        let best = possible.into_iter().enumerate().rev().max_by_key(fit).map(|(_, offset)| offset);
        placed.extend(best.into_iter().flat_map(in_utc));
        let is_new = |offset: &i64| !zones.contains(offset) && zones.len() < MAX_ZONES;
        zones.extend(best.filter(is_new));
        chosen[server] = best;
    }
    chosen
}

/// Lists the offsets that a server may have, the most likely first. `zones` has those of the other logs.
fn possible_offsets(server: &Server, zones: &[i64], current: Option<i64>) -> Vec<i64> {
    let stated = || server.utc_offsets.iter().map(|(_, offset)| *offset);
    let Some(latest) = stated().next_back() else { return zones.to_vec() };
    let seasons = [latest, latest + DAYLIGHT_SAVING_MINUTES, latest - DAYLIGHT_SAVING_MINUTES];
    let is_likely =
        |zone: &i64| stated().any(|own| own == *zone) || current == Some(*zone) && seasons.contains(zone);
    let likely = zones.iter().copied().filter(is_likely);
    match stated().all(|own| own == latest) && zones == [latest] {
        true => vec![latest],
        false => likely.chain(seasons).collect(),
    }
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
            assert_eq!(hints.utc_offset_minutes.or(parse_utc_adjustment(text)), Some(minutes), "{text}");
        }
    }
}
