//! Reads one log, and keeps the records that match a sign.

use std::io::{self, BufRead};

use super::LogSummary;
use super::clock::{Clock, ClockFacts};
use super::lines::for_each_line;
use super::pattern::{Names, clean_name, quoted};
use super::read::{LogKind, Record, RecordReader};
use super::signs::{self, Evidence, resource_error};
use super::timestamp::{DateFormat, Timestamp};

/// The most observations that are kept of one file, counted separately for those that can begin an incident and for
/// the rest, so that noise cannot crowd out an incident.
const MAX_OBSERVATIONS: usize = 50_000;

/// A record that matches a sign.
#[derive(Debug, Clone)]
pub struct Observation {
    /// The index of its log.
    pub file: usize,
    /// The line at which the record begins, counted from 1.
    pub line: usize,
    /// The time as the log has it.
    pub time: Option<Timestamp>,
    /// The time zone of that time.
    pub clock: Clock,
    /// The kind of its log.
    pub kind: LogKind,
    /// The meaning of the record. `{node}`, `{role}`, `{resource}` and `{peer}` stand for its names.
    pub description: &'static str,
    /// The names in the record.
    pub names: Names,
    /// The node that wrote the record.
    pub logged_by: Option<String>,
    pub(super) evidence: Evidence,
    /// Milliseconds on the clock of its timeline. A record without a time has that of its neighbor.
    pub(super) sort_key: Option<i64>,
}

impl Observation {
    /// Whether it shows a cause or a failure, rather than a warning or the circumstances.
    pub fn is_sign(&self) -> bool {
        self.evidence.begins_incident()
            || matches!(self.evidence, Evidence::Suspicion(_) | Evidence::ErrorCode(_))
    }

    /// The error code that a resource reported before it failed, unless the record shows a cause.
    pub fn error_code(&self) -> Option<u32> {
        match self.evidence {
            Evidence::ErrorCode(code) => Some(code),
            _ => None,
        }
    }
}

/// Everything that is kept of one log.
#[derive(Debug, Default)]
pub(super) struct LogFile {
    pub(super) summary: LogSummary,
    pub(super) observations: Vec<Observation>,
    pub(super) clock: ClockFacts,
    index: usize,
    node: Option<String>,
    /// The order of day and month, once a date has shown it.
    date_format: Option<DateFormat>,
    last_kind: Option<LogKind>,
    /// The number of observations that can begin an incident.
    incident_signs: usize,
}

impl LogFile {
    pub(super) fn read(text: &mut dyn BufRead, index: usize) -> io::Result<LogFile> {
        let mut file = LogFile { index, ..LogFile::default() };
        let (mut lines, mut has_sections) = (0, false);
        let mut add = |record| file.add(&record);
        let mut reader = RecordReader::new(&mut add);
        for_each_line(text, &mut |line| {
            lines = line.number;
            has_sections |= line.text.starts_with("[=== ");
            reader.push(line);
        })?;
        reader.finish();
        file.summary = LogSummary { lines, has_sections, ..file.summary };
        file.complete_observations();
        Ok(file)
    }

    fn add(&mut self, record: &Record) {
        // SQL Server writes the number of an error as a record of its own, before the text.
        let is_error_number = record.text.starts_with("Error: ") && record.text.contains("Severity: ");
        self.summary.records += usize::from(record.kind.is_some() && !is_error_number);
        self.last_kind = record.kind.or(self.last_kind);
        if let Some(format @ (DateFormat::DayFirst | DateFormat::MonthFirst)) =
            record.time.map(|time| time.format)
        {
            self.date_format = Some(format);
        }
        if matches!(record.kind, None | Some(LogKind::ErrorLog)) {
            self.clock.read(&record.text);
            self.node = self.node.take().or_else(|| own_node(&record.text));
        }
        let by_table = signs::recognize(record).map(|(sign, names)| (sign.evidence, sign.description, names));
        let Some((evidence, description, names)) = by_table.or_else(|| resource_error::recognize(record))
        else {
            return;
        };
        let begins_incident = evidence.begins_incident();
        let others = self.observations.len() - self.incident_signs;
        if begins_incident && self.incident_signs == MAX_OBSERVATIONS {
            self.summary.truncated_at.get_or_insert(record.line);
        } else if begins_incident || others < MAX_OBSERVATIONS {
            self.incident_signs += usize::from(begins_incident);
            self.observations.push(Observation {
                file: self.index,
                line: record.line,
                time: record.time,
                clock: Clock::Unstated,
                kind: self.last_kind.unwrap_or(LogKind::Events),
                description,
                names,
                logged_by: record.computer.clone(),
                evidence,
                sort_key: None,
            });
        }
    }

    /// Fills in what only the whole file tells: the order of day and month, the time zone and the node.
    fn complete_observations(&mut self) {
        for observation in &mut self.observations {
            if let Some((time, format)) = observation.time.as_mut().zip(self.date_format) {
                time.resolve(format);
            }
            observation.clock = self.clock.of(observation.kind);
            observation.logged_by = observation.logged_by.take().or_else(|| self.node.clone());
        }
    }
}

/// The name of the node in the heading of cluster.log or of SQL Server's error log.
fn own_node(text: &str) -> Option<String> {
    let in_cluster_log = || text.split_once("Current node: name (")?.1.split(')').next();
    let in_error_log = || quoted(text.split_once("name of the local node that is running the server is")?.1);
    in_cluster_log().or_else(in_error_log).and_then(clean_name)
}
