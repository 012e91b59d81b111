//! Knows which kinds of log were read for which node and time, so that none of them is asked for again.

use jiff::civil::DateTime;

use super::cause::Cause;
use super::file::LogFile;
use super::history::Doubt;
use super::incident::Incident;
use super::observation::Observation;
use super::read::{EventProvider, LogKind, LogRecord};
use super::timestamp::{DateFormat, Timestamp};
use super::writers::{Writer, Writers};

/// The time for which a log may have nothing to say, before its first record and after its last.
const MAX_QUIET_MS: i64 = 3_600_000;
/// The largest difference between a clock and UTC.
const MAX_ZONE_MS: i64 = 14 * 3_600_000;
/// The limit on the kinds and nodes in one file.
const MAX_SPANS: usize = 128;

/// A kind of log that an answer can ask for.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogSource {
    ErrorLog,
    /// The `.xel` files that have samples: system_health and SQLDIAG.
    HealthSessions,
    ClusterLog,
    SystemLog,
}

/// The records of one kind and one node in a file.
#[derive(Debug, Clone)]
struct Span {
    source: LogSource,
    node: Option<String>,
    is_local: bool,
    /// The first and the last time, with the month first and with the day first.
    periods: [Option<(DateTime, DateTime)>; 2],
}

/// The contents of one file, whether or not any record in it is a known message.
#[derive(Debug, Clone, Default)]
pub(super) struct Contents {
    spans: Vec<Span>,
    has_sql_events: bool,
    has_system_events: bool,
}

impl Contents {
    pub(super) fn add_record(&mut self, record: &LogRecord) {
        let source = match record.kind {
            Some(LogKind::SqlErrorLog) => LogSource::ErrorLog,
            // SQLDIAG has some lines of cluster.log, and only they state their own time zone.
            Some(LogKind::ClusterLog) if record.time_zone.is_none() => LogSource::ClusterLog,
            Some(LogKind::Events | LogKind::EventsXml) => {
                self.has_sql_events |= record.provider == EventProvider::SqlServer;
                self.has_system_events |=
                    matches!(record.provider, EventProvider::System | EventProvider::Cluster);
                LogSource::SystemLog
            }
            Some(LogKind::ClusterLog | LogKind::ExtendedEvents) | None => return,
        };
        let is_local = source != LogSource::ClusterLog && record.time_zone.is_none();
        self.add(source, record.computer.as_ref(), record.time, is_local);
    }

    pub(super) fn add_sample(&mut self, utc_ms: i64) {
        self.add(LogSource::HealthSessions, None, Some(Timestamp::at(utc_ms)), false);
    }

    fn add(&mut self, source: LogSource, node: Option<&String>, time: Option<Timestamp>, is_local: bool) {
        let known = self.spans.iter().position(|span| span.source == source && span.node.as_ref() == node);
        let position = known.unwrap_or(self.spans.len());
        if known.is_none() && position < MAX_SPANS {
            self.spans.push(Span { source, node: node.cloned(), is_local, periods: [None; 2] });
        }
        let Some((span, time)) = self.spans.get_mut(position).zip(time.filter(|time| time.has_full_date()))
        else {
            return;
        };
        for (period, format) in span.periods.iter_mut().zip([DateFormat::MonthFirst, DateFormat::DayFirst]) {
            let mut read = time;
            read.resolve_ambiguous_date(format);
            let (first, last) = period.unwrap_or((read.date_time, read.date_time));
            *period = Some((first.min(read.date_time), last.max(read.date_time)));
        }
    }

    /// Lists the spans, without those of an Application log.
    fn spans(&self) -> impl Iterator<Item = &Span> {
        let is_application_log = self.has_sql_events && !self.has_system_events;
        self.spans.iter().filter(move |span| span.source != LogSource::SystemLog || !is_application_log)
    }
}

struct Cover {
    source: LogSource,
    file_index: usize,
    writer: Writer,
    is_local: bool,
    /// Empty if the log has no dates.
    periods: Vec<(i64, i64)>,
}

/// The contents of all files.
pub(super) struct Coverage {
    covers: Vec<Cover>,
    /// The milliseconds that put the times of each file on the clock of its incidents.
    shifts: Vec<Option<i64>>,
}

impl Coverage {
    pub(super) fn new(files: &[LogFile], writers: &Writers) -> Coverage {
        let millis = |date_time| Timestamp { date_time, date_format: DateFormat::YearFirst }.to_millis();
        let mut covers = Vec::new();
        for (file_index, file) in files.iter().enumerate() {
            for span in file.contents.spans() {
                // The current error log can be silent for days, and is so after a crash.
                let is_open = span.source == LogSource::ErrorLog && file.series.is_current();
                let periods = span.periods.iter().flatten();
                let node = span.node.as_ref().or(writers.of_file(file_index).node.as_ref());
                covers.push(Cover {
                    source: span.source,
                    file_index,
                    writer: Writer { node: node.cloned(), server: None },
                    is_local: span.is_local,
                    periods: periods
                        .map(|(first, last)| (millis(*first), if is_open { i64::MAX } else { millis(*last) }))
                        .collect(),
                });
            }
        }
        Coverage { covers, shifts: vec![None; files.len()] }
    }

    pub(super) fn learn_clocks(&mut self, records: &[Observation]) {
        for record in records {
            if let Some(time) = record.time {
                self.shifts[record.file_index] = Some(record.millis() - time.to_millis());
            }
        }
    }

    /// Lists the logs of the node that the next step after an incident is about.
    pub(super) fn given_for(&self, incident: &Incident) -> Vec<LogSource> {
        let node =
            incident.failed_takeover.as_ref().map(|failed| failed.target.as_str()).or(incident.failed_node());
        let first =
            incident.outage.as_ref().map_or(&incident.first_cause_observation, |outage| &outage.first_sign);
        let is_of_node = |cover: &&Cover| {
            // A nameless log that tells of a lost node is that of a survivor.
            let is_of_other = incident.cause == Cause::HeartbeatsLost
                || cover.source == LogSource::ErrorLog && incident.doubts.contains(&Doubt::OldLogMissing);
            node.and_then(|node| cover.writer.is_on(node)).unwrap_or(!is_of_other)
        };
        let is_of_time = |cover: &&Cover| {
            let shift = self.shifts[cover.file_index];
            let slack = if shift.is_some() || cover.is_local { MAX_QUIET_MS } else { MAX_ZONE_MS };
            let time = first.millis() - shift.unwrap_or_default();
            cover.periods.is_empty()
                || cover.periods.iter().any(|(start, end)| *start <= time + slack && time - slack <= *end)
        };
        let mut given = Vec::from_iter(
            self.covers.iter().filter(is_of_time).filter(is_of_node).map(|cover| cover.source),
        );
        given.extend(
            incident
                .system_event
                .as_ref()
                .filter(|_| incident.failed_takeover.is_none())
                .map(|_| LogSource::SystemLog),
        );
        given.sort_unstable();
        given.dedup();
        given
    }
}
