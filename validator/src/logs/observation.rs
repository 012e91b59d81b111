//! Reads one log, and keeps the records that match a known message of Windows or SQL Server.

use std::io::{self, BufRead};

use super::LogSummary;
use super::clock::{LogTimeZone, TimeZoneHints};
use super::lines::for_each_line;
use super::pattern::{MentionedNames, clean_name, leading_quoted_text};
use super::read::{LogKind, LogRecord, RecordReader};
use super::signs::{self, CauseEvidence, resource_error};
use super::timestamp::{DateFormat, Timestamp};

/// The limit on the records that are kept from one log. It applies separately to those that can begin an
/// incident and to the rest, so that noise cannot crowd out an incident.
const MAX_OBSERVATIONS: usize = 50_000;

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
    /// names in it.
    pub summary_template: &'static str,
    /// The node, role and resource that the log record mentions.
    pub mentioned_names: MentionedNames,
    /// The node that wrote the record.
    pub logging_node: Option<String>,
    pub(super) evidence: CauseEvidence,
    /// The time by which the record is sorted, in milliseconds. A record without a timestamp has that of its
    /// neighbor.
    pub(super) sort_time_ms: Option<i64>,
}

impl Observation {
    /// Whether the record shows a cause or a failure, rather than an early warning or context.
    pub fn shows_cause_or_failure(&self) -> bool {
        self.evidence.begins_incident()
            || matches!(self.evidence, CauseEvidence::PossibleCause(_) | CauseEvidence::ErrorCode(_))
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
    file_index: usize,
    local_node: Option<String>,
    /// The order of day and month in this log's dates, once an unambiguous date has shown it.
    date_format: Option<DateFormat>,
    last_log_kind: Option<LogKind>,
    /// The number of records kept from this log that can begin an incident, because they point to a cause or
    /// a failure.
    incident_starts: usize,
}

impl LogFile {
    pub(super) fn read(text: &mut dyn BufRead, index: usize) -> io::Result<LogFile> {
        let mut file = LogFile { file_index: index, ..LogFile::default() };
        let (mut lines, mut has_sections) = (0, false);
        let mut add = |record| file.add_record(&record);
        let mut reader = RecordReader::new(&mut add);
        for_each_line(text, &mut |line| {
            lines = line.number;
            has_sections |= line.text.starts_with("[=== ");
            reader.push_line(line);
        })?;
        reader.finish();
        file.summary = LogSummary { line_count: lines, has_section_headings: has_sections, ..file.summary };
        file.fill_in_time_and_node();
        Ok(file)
    }

    fn add_record(&mut self, record: &LogRecord) {
        // SQL Server writes the number of an error as a record of its own, before the text.
        let is_error_number = record.text.starts_with("Error: ") && record.text.contains("Severity: ");
        self.summary.record_count += usize::from(record.kind.is_some() && !is_error_number);
        self.last_log_kind = record.kind.or(self.last_log_kind);
        if let Some(format @ (DateFormat::DayFirst | DateFormat::MonthFirst)) =
            record.time.map(|time| time.date_format)
        {
            self.date_format = Some(format);
        }
        if matches!(record.kind, None | Some(LogKind::SqlErrorLog)) {
            self.time_zone_hints.scan_text(&record.text);
            self.local_node = self.local_node.take().or_else(|| parse_logging_node_name(&record.text));
        }
        let by_table =
            signs::find_signature(record).map(|(sign, names)| (sign.evidence, sign.summary_template, names));
        let Some((evidence, description, names)) =
            by_table.or_else(|| resource_error::recognize_resource_error(record))
        else {
            return;
        };
        let begins_incident = evidence.begins_incident();
        let others = self.observations.len() - self.incident_starts;
        if begins_incident && self.incident_starts == MAX_OBSERVATIONS {
            self.summary.truncated_at_line.get_or_insert(record.line);
        } else if begins_incident || others < MAX_OBSERVATIONS {
            self.incident_starts += usize::from(begins_incident);
            self.observations.push(Observation {
                file_index: self.file_index,
                line: record.line,
                time: record.time,
                time_zone: LogTimeZone::Unknown,
                log_kind: self.last_log_kind.unwrap_or(LogKind::Events),
                summary_template: description,
                mentioned_names: names,
                logging_node: record.computer.clone(),
                evidence,
                sort_time_ms: None,
            });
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

/// Extracts the name of the node that wrote a log from the heading of cluster.log or of SQL Server's error
/// log.
fn parse_logging_node_name(text: &str) -> Option<String> {
    let in_cluster_log = || text.split_once("Current node: name (")?.1.split(')').next();
    let in_error_log =
        || leading_quoted_text(text.split_once("name of the local node that is running the server is")?.1);
    in_cluster_log().or_else(in_error_log).and_then(clean_name)
}
