//! Reads one log, and keeps the records that match a known message of Windows or SQL Server.

use std::collections::BTreeSet;
use std::io::{self, BufRead};

use super::LogSummary;
use super::cause::Cause;
use super::clock::{LogTimeZone, TimeZoneHints};
use super::history::{Step, parse_silence};
use super::lines::for_each_line;
use super::pattern::{MentionedNames, clean_name};
use super::read::{LogKind, LogRecord, RecordReader};
use super::room::Room;
use super::servers::{Head, Series, ServerId};
use super::signs::{self, CauseEvidence, Sighting};
use super::timestamp::{DateFormat, Timestamp};

/// The limit on the pairs of replicas that are remembered from one log.
const MAX_CONNECTIONS: usize = 256;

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
    pub(super) evidence: CauseEvidence,
    /// The time by which the record is sorted, in milliseconds. A record without a timestamp has that of its
    /// neighbor.
    pub(super) sort_time_ms: Option<i64>,
    /// The part that the record has in the history of a role.
    pub(super) step: Option<Step>,
    pub(super) is_from_sql_server: bool,
    /// The index of the head in its file that the record follows.
    pub(super) head: usize,
    /// The instance of SQL Server that wrote the record.
    pub(super) server: Option<ServerId>,
    /// Whether that instance was last seen as a secondary.
    pub(super) is_on_secondary: bool,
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
        }
    }

    /// Returns the time for sorting and subtracting, which is 0 in a log without times.
    pub(super) fn millis(&self) -> i64 {
        self.sort_time_ms.unwrap_or_default()
    }

    /// Returns the cause that the record points to, however weakly.
    pub fn cause(&self) -> Option<Cause> {
        self.evidence.cause()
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

/// The recognized records of one log file, with its statistics and time zone.
#[derive(Debug, Default)]
pub(super) struct LogFile {
    pub(super) summary: LogSummary,
    pub(super) observations: Vec<Observation>,
    pub(super) time_zone_hints: TimeZoneHints,
    pub(super) series: Series,
    /// The heads of error logs in the file. The first stands for the lines before any head.
    pub(super) heads: Vec<Head>,
    /// The connections between replicas, each with its group, the local replica and the other one.
    pub(super) connections: BTreeSet<(String, String, String)>,
    file_index: usize,
    local_node: Option<String>,
    /// The order of day and month in this log's dates, once an unambiguous date has shown it.
    date_format: Option<DateFormat>,
    last_log_kind: Option<LogKind>,
}

impl LogFile {
    pub(super) fn read(text: &mut dyn BufRead, index: usize, room: &mut Room) -> io::Result<LogFile> {
        let mut file = LogFile { file_index: index, heads: vec![Head::default()], ..LogFile::default() };
        let (mut lines, mut has_sections) = (0, false);
        let mut add = |record| file.add_record(&record, room);
        let mut reader = RecordReader::new(&mut add);
        for_each_line(text, &mut |line| {
            lines = line.number;
            has_sections |= line.text.starts_with("[=== ");
            reader.push_line(line);
        })?;
        reader.finish();
        file.summary = LogSummary { line_count: lines, has_section_headings: has_sections, ..file.summary };
        room.finish_file(&mut file.observations);
        file.fill_in_time_and_node();
        Ok(file)
    }

    fn add_record(&mut self, record: &LogRecord, room: &mut Room) {
        // SQL Server writes the number of an error as a record of its own, before the text.
        let is_error_number = record.text.starts_with("Error: ") && record.text.contains("Severity: ");
        self.summary.record_count += usize::from(record.kind.is_some() && !is_error_number);
        self.last_log_kind = record.kind.or(self.last_log_kind);
        if let Some(format @ (DateFormat::DayFirst | DateFormat::MonthFirst)) =
            record.time.map(|time| time.date_format)
        {
            self.date_format = Some(format);
        }
        if let Some(sighting) = signs::recognize(record) {
            self.keep(
                Observation::new(sighting, record, self.last_log_kind.unwrap_or(LogKind::Events)),
                room,
            );
        }
        if record.kind.is_none() || record.kind == Some(LogKind::SqlErrorLog) {
            self.time_zone_hints.scan_text(&record.text);
            self.local_node = self.local_node.take().or_else(|| parse_logging_node_name(&record.text));
            self.heads.last_mut().into_iter().for_each(|head| head.scan(record));
        }
    }

    fn keep(&mut self, mut observation: Observation, room: &mut Room) {
        if observation.step == Some(Step::Connects) {
            return self.add_connection(observation.mentioned_names);
        }
        let (line, is_head) = (observation.line, observation.step == Some(Step::Head));
        (observation.file_index, observation.head) =
            (self.file_index, self.heads.len() - usize::from(!is_head));
        if !room.admit(observation, &mut self.observations) {
            self.summary.truncated_at_line.get_or_insert(line);
        } else if is_head {
            self.heads.push(Head::default());
        }
    }

    fn add_connection(&mut self, names: MentionedNames) {
        let MentionedNames {
            role: Some(group), node: Some(local), target_node_or_address: Some(other), ..
        } = names
        else {
            return;
        };
        if let Some(head) = self.heads.last_mut() {
            head.replica.get_or_insert_with(|| local.clone());
        }
        if self.connections.len() < MAX_CONNECTIONS {
            self.connections.insert((group, local, other));
        }
    }

    /// Fills in the details of each record that only the whole log reveals: the order of day and month, the
    /// time zone and the node.
    fn fill_in_time_and_node(&mut self) {
        for observation in &mut self.observations {
            if let Some((time, format)) = observation.time.as_mut().zip(self.date_format) {
                time.resolve_ambiguous_date(format);
            }
            observation.time_zone = self.time_zone_hints.time_zone_for(observation.log_kind);
            observation.logging_node = observation.logging_node.take().or_else(|| self.local_node.clone());
        }
    }
}

/// Extracts the name of the node that wrote cluster.log from its heading.
fn parse_logging_node_name(text: &str) -> Option<String> {
    text.split_once("Current node: name (")?.1.split(')').next().and_then(clean_name)
}
