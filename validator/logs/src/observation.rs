//! A record that matches a known message of Windows or SQL Server.

use std::ops::RangeInclusive;
use std::sync::Arc;

use super::cause::Cause;
use super::clock::LogTimeZone;
use super::history::{Step, parse_silence};
use super::pattern::MentionedNames;
use super::read::{LogKind, LogRecord, first_bytes};
use super::reasons::Measurement;
use super::servers::ServerId;
use super::signs::{CauseEvidence, Mark, STOP_REQUEST, Sighting};
use super::timestamp::{self, Timestamp};

/// The limit on the records that are searched around one moment. It bounds the work for any input.
pub(super) const MAX_NEARBY_RECORDS: usize = 1_000;

/// The length of the text that is kept as proof. It reaches the reason of a change of state.
const MAX_QUOTED_BYTES: usize = 260;

/// A log record that matches a known message of Windows or SQL Server.
#[derive(Debug, Clone)]
pub struct Observation {
    /// The index of the log file that contains the record, in the order of reading.
    pub file_index: usize,
    /// The line at which the record begins, counted from 1.
    pub line: usize,
    /// The timestamp of the record as written in the log, if it has one.
    pub time: Option<Timestamp>,
    /// The time zone of the record's timestamp.
    pub time_zone: LogTimeZone,
    /// The kind of log that the record comes from.
    pub log_kind: LogKind,
    /// A template that summarizes the record. `{node}`, `{role}`, `{resource}` and `{peer}` stand for the
    /// names in it, `{local}` for the node that wrote it, and `{on}` for " on " and that node if it is known.
    pub summary_template: &'static str,
    /// The node, role and resource that the log record mentions.
    pub mentioned_names: MentionedNames,
    /// The node that wrote the record.
    pub logging_node: Option<String>,
    /// The beginning of the record's message.
    pub text: Arc<str>,
    /// The time zone of [`Observation::time_on_clock`].
    pub clock: LogTimeZone,
    /// The minutes by which the timestamp says that it is ahead of its time zone.
    pub(super) utc_offset_minutes: i16,
    pub(super) evidence: CauseEvidence,
    /// The time by which the record is sorted, in milliseconds. A record without a timestamp has that of its
    /// neighbor.
    pub(super) sort_time_ms: Option<i64>,
    /// The part that the record has in the history of a role.
    pub(super) step: Option<Step>,
    pub(super) mark: Option<Mark>,
    pub(super) is_from_sql_server: bool,
    /// The index of the head in its file that the record follows.
    pub(super) head: usize,
    /// The instance of SQL Server that wrote the record.
    pub(super) server: Option<ServerId>,
    /// Whether that instance was last seen as a secondary.
    pub(super) is_on_secondary: bool,
    /// The errors of a failed start, of which this record is the first, or the whole text if its mark needs it.
    pub(super) start_errors: Option<Arc<str>>,
}

impl Observation {
    pub(super) fn new(sighting: Sighting, record: &LogRecord, log_kind: LogKind) -> Observation {
        let step = match sighting.step {
            Some(Step::LastAlive { .. }) => Some(Step::LastAlive { silence_ms: parse_silence(record) }),
            step => step,
        };
        Observation {
            file_index: 0,
            line: record.line,
            time: record.time,
            time_zone: LogTimeZone::Unknown,
            text: quote(&record.text),
            clock: LogTimeZone::Unknown,
            utc_offset_minutes: record.utc_offset_minutes,
            log_kind,
            summary_template: sighting.summary_template,
            mentioned_names: sighting.names,
            logging_node: record.computer.clone(),
            evidence: sighting.evidence,
            sort_time_ms: None,
            step,
            is_from_sql_server: sighting.is_from_sql_server,
            head: 0,
            server: None,
            is_on_secondary: false,
            start_errors: sighting
                .mark
                .is_some_and(Mark::needs_whole_text)
                .then(|| record.text.as_str().into()),
            mark: sighting.mark,
        }
    }

    /// Makes the record of a measurement. It has no words of its own: the reason that rests on it has them.
    pub(super) fn of_measurement(measurement: &Measurement) -> Observation {
        let record = LogRecord {
            line: measurement.event_number,
            time: Some(Timestamp::at(measurement.utc_ms)),
            ..LogRecord::default()
        };
        Observation {
            file_index: measurement.file_index,
            time_zone: LogTimeZone::Utc,
            ..Observation::new(Sighting::of_sample(), &record, LogKind::ExtendedEvents)
        }
    }

    /// Returns what tells the record from all others. An export can have many events in one line.
    pub fn place(&self) -> (usize, usize, Option<i64>) {
        (self.file_index, self.line, self.sort_time_ms)
    }

    /// Returns the time of the record on the clock of its diagnosis.
    pub fn time_on_clock(&self) -> Option<Timestamp> {
        let logged = self.time?;
        match self.sort_time_ms {
            Some(millis) if logged.has_full_date() => {
                Some(Timestamp { date_time: timestamp::from_millis(millis), ..logged })
            }
            _ => Some(logged),
        }
    }

    /// Returns the time for sorting and subtracting, which is 0 in a log without times.
    pub fn millis(&self) -> i64 {
        self.sort_time_ms.unwrap_or_default()
    }

    /// Returns the cause that the record points to, however weakly.
    pub fn cause(&self) -> Option<Cause> {
        self.evidence.cause()
    }

    /// Returns the text of the record, and for a failed start also the errors that follow it.
    pub fn error_text(&self) -> &str {
        self.start_errors.as_ref().unwrap_or(&self.text)
    }

    pub(super) fn is_failed_start(&self) -> bool {
        self.cause() == Some(Cause::StartFailed)
    }

    /// Whether the record is an event of Windows that tells how a node or its SQL Server went down.
    pub fn is_system_event(&self) -> bool {
        matches!(self.mark, Some(Mark::WindowsCrash | Mark::ServiceCrash | Mark::ShutdownRequest))
    }

    /// Whether the record is an order that was given while its role was down.
    pub fn is_recovery(&self) -> bool {
        self.mark == Some(Mark::Recovery)
    }

    pub(super) fn is_stop_request(&self) -> bool {
        self.summary_template == STOP_REQUEST
    }

    /// Whether the record says that Windows shuts down, rather than only a service.
    pub fn shows_windows_shutdown(&self) -> bool {
        self.step == Some(Step::Stops) && self.cause() == Some(Cause::NodeStopped)
    }

    /// Whether the record shows a cause or a failure, rather than an early warning or context.
    pub fn shows_cause_or_failure(&self) -> bool {
        self.evidence.begins_incident()
            || matches!(self.evidence, CauseEvidence::PossibleCause(_) | CauseEvidence::ErrorCode(_))
            || matches!(self.step, Some(Step::TakesOver | Step::Moves))
    }

    /// Whether the record shows a failure, or points to a cause that nobody ordered.
    pub(super) fn shows_trouble(&self) -> bool {
        self.evidence == CauseEvidence::UnexplainedFailure
            || self.cause().is_some_and(|cause| !cause.is_planned())
    }

    /// Returns the role that the cluster has brought online in this record.
    pub(super) fn online_role(&self) -> Option<&String> {
        match self.step? {
            Step::Online => self.mentioned_names.role.as_ref(),
            Step::Settles => self.mentioned_names.resource.as_ref(),
            _ => None,
        }
    }

    /// Returns the Windows error code that a resource reported in this record, unless the record already
    /// shows a cause.
    pub fn error_code(&self) -> Option<u32> {
        match self.evidence {
            CauseEvidence::ErrorCode(code) => Some(code),
            _ => None,
        }
    }
}

fn quote(text: &str) -> Arc<str> {
    let start = first_bytes(text, MAX_QUOTED_BYTES);
    if start.len() < text.len() { format!("{start}...").into() } else { text.into() }
}

/// Returns the part of a list, which is sorted by time, that lies in a period.
pub(super) fn between<T>(all: &[T], period: RangeInclusive<i64>, time: impl Fn(&T) -> i64) -> &[T] {
    let later = &all[all.partition_point(|one| time(one) < *period.start())..];
    &later[..later.partition_point(|one| time(one) <= *period.end()).min(MAX_NEARBY_RECORDS)]
}
