//! Puts the records of several logs on one clock.
//!
//! A `source` is a set of records whose times are written in one way. The best known one gives the `frame` its
//! clock. Each other source has some possible `reading`s: an order of day and month, and a shift against that
//! clock. The reading counts in which its `landmark`s meet those that are placed already. `seasons` follows a
//! source across the start or the end of daylight saving time.

mod frame;
mod landmark;
mod reading;
mod seasons;
mod source;
mod utc;

use std::collections::VecDeque;

use super::LogDiagnosis;
use super::file::LogFile;
use super::history::Host;
use super::observation::Observation;
use super::read::LogKind;
use super::servers::Server;
use super::timestamp::DateFormat;
use frame::Frame;
use reading::Choice;
pub(super) use utc::UtcOffsets;

/// The largest number of records with which a log counts as a hand-picked excerpt, in which every line is
/// taken to matter.
const MAX_EXCERPT_RECORDS: usize = 100;

const MINUTE_MS: i64 = 60_000;
const DAY_MS: i64 = 86_400_000;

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

/// The clock on which a diagnosis has its times.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Clock {
    /// Its time zone.
    pub zone: LogTimeZone,
    /// The index of the log that has this clock.
    pub file_index: usize,
    /// The server that wrote that log, if it is an error log.
    pub host: Option<Host>,
    /// The minutes by which it is ahead of UTC, if that is known for the whole time of the logs.
    pub utc_offset_minutes: Option<i64>,
}

/// A user's statement about the times in one log.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ClockSetting {
    /// The minutes by which its times are ahead of UTC, whatever the log says.
    pub utc_offset_minutes: Option<i64>,
    /// The minutes by which local time is ahead of UTC, where the log does not say.
    pub local_offset_minutes: Option<i64>,
    /// The format of the dates that can be read in two ways.
    pub date_format: Option<DateFormat>,
}

/// The difference between the times in a log and the clock of the diagnosis.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClockShift {
    /// The index of the log, or of one of the error logs of a server.
    pub file_index: usize,
    /// The index of the log that has the clock of the diagnosis.
    pub reference_file_index: usize,
    /// The minutes by which the times of the log are ahead.
    pub minutes: i64,
    /// Whether no log states the difference, so that it rests on the events that the logs share.
    pub is_inferred: bool,
}

/// An open question about the times in a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClockDoubt {
    /// Its dates can be read in two ways, and were read in this one.
    DateOrder(DateFormat),
    /// It can be in several time zones, and was read in this one.
    Zone(LogTimeZone),
    /// Its offset rests on one event that it seems to share with the other logs.
    OneSharedEvent,
    /// Its offset from the other logs is unknown, so it has its own clock.
    Apart,
    /// It fits the other logs on two dates, and was left out so that nothing counts twice.
    FitsTwoDates,
    /// It fits the other logs at two offsets, and was left out so that nothing counts twice.
    FitsTwoOffsets,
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
        let stated = || {
            let (minutes, _) = after("time zone offset of this machine is")?.split_once("minutes")?;
            Some(-i64::from(minutes.trim().parse::<i16>().ok()?))
        };
        self.utc_offset_minutes = self.utc_offset_minutes.or_else(stated);
    }

    pub(super) fn time_zone_for(&self, kind: LogKind) -> LogTimeZone {
        match kind {
            LogKind::ClusterLog => self.cluster_log_zone.unwrap_or(LogTimeZone::Unknown),
            LogKind::ExtendedEvents => LogTimeZone::Unknown,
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
    /// The minutes by which its clock is ahead of UTC, if that is known for the whole time.
    pub(super) utc_offset_minutes: Option<i64>,
}

/// Merges the records of several logs into time order, and notes in `diagnosis` how their times were read. Logs
/// whose clocks can't be compared go into separate timelines.
pub(super) fn build_timelines(
    files: Vec<LogFile>,
    servers: &[Server],
    diagnosis: &mut LogDiagnosis,
) -> Vec<Timeline> {
    let is_short_excerpt = files.iter().all(|file| file.summary.record_count <= MAX_EXCERPT_RECORDS);
    let local_offset = source::common_local_offset(&files);
    let mut waiting = VecDeque::from(source::split(files, servers, local_offset));
    let mut frames: Vec<Frame> = Vec::new();
    // A source that is in doubt goes to the end of the queue once: the others may settle it.
    let mut first_tries = waiting.len();
    while let Some(source) = waiting.pop_front() {
        let may_wait = first_tries > 0 && !frames.is_empty();
        first_tries = first_tries.saturating_sub(1);
        let choice = frames.iter_mut().find_map(|frame| Some((reading::choose(&source, frame)?, frame)));
        let file_index = source.file_index;
        let doubts = match choice {
            Some((Choice::Met(reading), frame)) => {
                diagnosis.clock_shifts.extend(frame.add(source, reading));
                continue;
            }
            _ if may_wait => {
                waiting.push_back(source);
                continue;
            }
            Some((Choice::Assumed(reading, doubts), frame)) => {
                diagnosis.clock_shifts.extend(frame.add(source, reading));
                doubts
            }
            Some((Choice::Tied(doubt), _)) => vec![doubt],
            None => {
                let mut doubts = Vec::from_iter(source.date_doubt());
                if !frames.is_empty() {
                    doubts.push(ClockDoubt::Apart);
                }
                frames.push(Frame::new(source, local_offset));
                doubts
            }
        };
        diagnosis.clock_doubts.extend(doubts.into_iter().map(|doubt| (file_index, doubt)));
    }
    diagnosis.clock = frames.first().map(Frame::clock);
    diagnosis.has_unknown_clock_offsets = frames.len() > 1;
    frames
        .into_iter()
        .map(|frame| Timeline {
            utc_offset_minutes: frame.clock().utc_offset_minutes,
            observations: frame.into_records(),
            is_short_excerpt,
        })
        .collect()
}

/// The time from the first of some records to the last, in milliseconds.
#[derive(Debug, Clone, Copy)]
struct Period {
    start: i64,
    end: i64,
}

impl Period {
    fn at(time: i64) -> Period {
        Period { start: time, end: time }
    }

    fn join(self, other: Period) -> Period {
        Period { start: self.start.min(other.start), end: self.end.max(other.end) }
    }

    fn length(self) -> i64 {
        self.end - self.start
    }

    /// Returns the time between two periods; 0 if they overlap.
    fn distance(self, other: Period) -> i64 {
        (self.start.max(other.start) - self.end.min(other.end)).max(0)
    }
}
