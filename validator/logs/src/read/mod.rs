//! Splits the text of a log into records. The format is recognized line by line, because pastes mix formats.

mod csv;
mod fields;
mod list;
mod prefix;
pub(super) mod xel;
mod xml;

use super::clock::LogTimeZone;
use super::lines::LogLine;
use super::timestamp::Timestamp;
use list::ListReader;

/// The length at which the text of a log record is truncated. Every known message is recognizable by its
/// start.
const MAX_RECORD_BYTES: usize = 2_048;

/// The kind of log that a record comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LogKind {
    /// The debug log of the Cluster service, cluster.log.
    ClusterLog,
    /// SQL Server's error log.
    SqlErrorLog,
    /// An event log as text or CSV, with local times.
    Events,
    /// An event log as XML, with times in UTC.
    EventsXml,
    /// Extended events, such as those from AlwaysOn_health or SQLDIAG.
    ExtendedEvents,
}

/// The source of a Windows event. Each has its own ids.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum EventProvider {
    Cluster,
    SqlServer,
    /// The parts of Windows that start and stop the computer and its services.
    System,
    Other,
    #[default]
    Unknown,
}

impl EventProvider {
    fn from_name(name: &str) -> EventProvider {
        let name = name.trim().to_lowercase();
        let shortened = name.trim_end_matches(['.', '\u{2026}']);
        if ["failoverclu", "failover clu", "clussvc"].iter().any(|part| name.contains(part)) {
            EventProvider::Cluster
        } else if name == "mssqlserver" || name.starts_with("mssql$") {
            EventProvider::SqlServer
        } else if ["user32", "eventlog", "kernel-power", "servicecontrolmanager"]
            .iter()
            .any(|end| name.replace(' ', "").ends_with(end))
        {
            EventProvider::System
        } else if "microsoft-windows-failoverclustering".starts_with(shortened) {
            EventProvider::Unknown
        } else {
            EventProvider::Other
        }
    }
}

/// Extracts the event id from an instance id, whose upper half holds the severity.
fn event_id_from_instance_id(instance_id: u32) -> u32 {
    instance_id & 0xffff
}

/// The part of SQL Server that wrote a record of its error log.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum RecordSource {
    Session(u32),
    Logon,
    #[default]
    Other,
}

impl RecordSource {
    fn from_name(name: &str) -> RecordSource {
        match name.strip_prefix("spid").and_then(|id| id.trim_end_matches('s').parse().ok()) {
            Some(id) => RecordSource::Session(id),
            None if name == "Logon" => RecordSource::Logon,
            None => RecordSource::Other,
        }
    }
}

/// One entry of a log, with its wrapped lines joined.
#[derive(Debug, Clone, Default)]
pub(super) struct LogRecord {
    /// The kind of log, as recognized from the start of the record's first line. `None` for a message pasted
    /// alone, or somebody's remark.
    pub(super) kind: Option<LogKind>,
    pub(super) line: usize,
    pub(super) time: Option<Timestamp>,
    /// The time zone, if the record itself tells it.
    pub(super) time_zone: Option<LogTimeZone>,
    /// The minutes by which `time` says that it is ahead of that zone.
    pub(super) utc_offset_minutes: i16,
    /// Whether the record's level in cluster.log is `ERR`. `None` if the record has no level.
    pub(super) is_error: Option<bool>,
    pub(super) event_id: Option<u32>,
    pub(super) provider: EventProvider,
    pub(super) source: RecordSource,
    pub(super) computer: Option<String>,
    /// The instance of SQL Server that wrote the record, if the record names it.
    pub(super) instance: Option<String>,
    pub(super) text: String,
}

impl LogRecord {
    fn append_text(&mut self, text: &str) {
        append_line(&mut self.text, text);
    }

    /// Returns the number in `Error: 19407, Severity: 16, State: 1.`, whatever the three words are. SQL Server
    /// writes that as a record of its own, before the text.
    pub(super) fn error_number(&self) -> Option<u32> {
        const MAX_BYTES: usize = 120;
        const MAX_SEVERITY: u32 = 25;
        if self.text.len() > MAX_BYTES || !matches!(self.kind, Some(LogKind::SqlErrorLog) | None) {
            return None;
        }
        let mut numbers =
            self.text.split([':', '：']).skip(1).map(|part| {
                part.trim_start().split(|c: char| !c.is_ascii_digit()).next()?.parse::<u32>().ok()
            });
        let [number, severity, _state] = [numbers.next()??, numbers.next()??, numbers.next()??];
        // Times and log sequence numbers have colons too, but no words between them.
        let has_labels = self
            .text
            .split([':', '：'])
            .take(3)
            .all(|part| part.trim_end().ends_with(|c: char| !c.is_ascii_digit()));
        (has_labels && severity <= MAX_SEVERITY && numbers.next().is_none()).then_some(number)
    }
}

/// Adds a line to the text of a record, as far as there is room.
fn append_line(text: &mut String, line: &str) {
    let start = first_bytes(line, MAX_RECORD_BYTES.saturating_sub(text.len() + 1));
    if !start.is_empty() && !text.is_empty() {
        text.push(' ');
    }
    text.push_str(start);
}

/// Returns the whole characters among the first bytes of a text.
pub(super) fn first_bytes(text: &str, count: usize) -> &str {
    (0..=count.min(text.len())).rev().find_map(|end| text.get(..end)).unwrap_or_default()
}

/// An unfinished log record, which further lines may extend.
enum PendingRecord {
    FromLogLine(LogRecord),
    FromEventFields(ListReader),
}

/// Assembles the lines of a log into records, and passes each to a callback.
pub(super) struct RecordReader<'a> {
    on_record: &'a mut dyn FnMut(LogRecord),
    pending_record: Option<PendingRecord>,
    csv_reader: Option<csv::CsvEventReader>,
    xml_reader: xml::XmlEventReader,
    /// The provider that `Get-WinEvent` printed above the current table.
    provider_of_current_table: EventProvider,
}

impl<'a> RecordReader<'a> {
    pub(super) fn new(emit: &'a mut dyn FnMut(LogRecord)) -> Self {
        let xml = xml::XmlEventReader::default();
        RecordReader {
            on_record: emit,
            pending_record: None,
            csv_reader: None,
            xml_reader: xml,
            provider_of_current_table: EventProvider::Unknown,
        }
    }

    pub(super) fn push_line(&mut self, line: LogLine<'_>) {
        if self.xml_reader.has_unfinished_event_or_line()
            && !line.is_continuation
            && begins_non_xml_record(line.text.trim())
        {
            self.xml_reader.finish(self.on_record);
        }
        if self.xml_reader.accepts_line(line.text) {
            self.flush();
            return self.xml_reader.push_line(line, self.on_record);
        }
        let text = line.text.trim().trim_start_matches(['>', ' ']);
        if line.is_continuation {
            return;
        }
        if text.eq_ignore_ascii_case("Event Xml:") {
            // Event Viewer repeats the event that it has just printed.
            return self.xml_reader.skip_next_event();
        }
        if let Some(PendingRecord::FromEventFields(list)) = &mut self.pending_record
            && list.take_aligned_line(line.text)
        {
            return;
        }
        if self.csv_reader.is_none() {
            self.csv_reader = csv::CsvEventReader::from_event_viewer_row(text);
        }
        match self.csv_reader.as_mut().map(|table| table.push_line(text, line.number)) {
            Some(csv::CsvLineResult::CompleteRow(record)) => {
                self.flush();
                return (self.on_record)(record);
            }
            Some(csv::CsvLineResult::RowContinues) => return,
            Some(csv::CsvLineResult::NotARow) | None => {}
        }
        for part in prefix::split_joined_records(text) {
            self.push_text(part, line.number);
        }
    }

    /// Emits the records that are still unfinished at the end of the log.
    pub(super) fn finish(mut self) {
        self.flush();
        self.xml_reader.finish(self.on_record);
        self.csv_reader.and_then(csv::CsvEventReader::finish).into_iter().for_each(self.on_record);
    }

    fn push_text(&mut self, text: &str, line: usize) {
        if let Some(field) = list::parse_field_line(text) {
            match &mut self.pending_record {
                Some(PendingRecord::FromEventFields(list)) if list.accepts_field(&field) => {
                    list.add_field(&field);
                }
                _ => self.start_record(PendingRecord::FromEventFields(ListReader::new(&field, line))),
            }
        } else if let Some(record) = prefix::parse_record_start(text, line) {
            self.push_record(record);
        } else if let Some(table) = csv::CsvEventReader::from_header(text) {
            self.flush();
            self.csv_reader = Some(table);
        } else {
            match &mut self.pending_record {
                Some(PendingRecord::FromEventFields(list)) => list.append_message(text),
                _ if text.is_empty() => self.flush(),
                Some(PendingRecord::FromLogLine(record)) if !record.text.ends_with('.') => {
                    record.append_text(text);
                }
                _ => {
                    let mut record = LogRecord { line, ..LogRecord::default() };
                    record.append_text(text);
                    self.start_record(PendingRecord::FromLogLine(record));
                }
            }
        }
    }

    fn push_record(&mut self, mut record: LogRecord) {
        match &mut self.pending_record {
            // The line was wrapped before a second component, such as `[hadrag]`.
            Some(PendingRecord::FromLogLine(start))
                if start.text.ends_with(':') && record.text.starts_with('[') && record.is_error.is_none() =>
            {
                return start.append_text(&record.text);
            }
            // The line was wrapped directly after its time or level.
            Some(PendingRecord::FromLogLine(start)) if start.text.is_empty() && record.time.is_none() => {
                (record.line, record.time) = (start.line, start.time);
                record.is_error = record.is_error.or(start.is_error);
                self.pending_record = None;
            }
            Some(PendingRecord::FromEventFields(list)) => self.provider_of_current_table = list.provider(),
            _ => {}
        }
        if record.kind == Some(LogKind::ClusterLog) {
            self.csv_reader = None;
        }
        if record.provider == EventProvider::Unknown {
            record.provider = self.provider_of_current_table;
        }
        self.start_record(PendingRecord::FromLogLine(record));
    }

    fn start_record(&mut self, next: PendingRecord) {
        self.flush();
        self.pending_record = Some(next);
    }

    fn flush(&mut self) {
        match self.pending_record.take() {
            Some(PendingRecord::FromLogLine(record)) => (self.on_record)(record),
            Some(PendingRecord::FromEventFields(list)) => (self.on_record)(list.into_record()),
            None => {}
        }
    }
}

/// Whether a line begins a plain-text log record, which means that an unfinished XML event before it was cut
/// short.
fn begins_non_xml_record(line: &str) -> bool {
    line.starts_with("Log Name:")
        || !line.contains('<')
            && prefix::parse_record_start(line, 0).is_some_and(|record| record.kind.is_some())
}
