//! Splits the text of a log into records. The format is recognized line by line, because pastes mix formats.

mod csv;
mod fields;
mod prefix;
mod xml;

use super::lines::LogLine;
use super::timestamp::Timestamp;
use fields::FieldList;

/// Text beyond this length is dropped from a record. Every sign stands near the start.
const MAX_RECORD_BYTES: usize = 2_048;

/// The program that wrote a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LogKind {
    /// cluster.log.
    Cluster,
    /// SQL Server's error log.
    ErrorLog,
    /// An event log as text or CSV, with local times.
    Events,
    /// An event log as XML, with times in UTC.
    EventsXml,
}

/// The provider of an event.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Provider {
    Cluster,
    Other,
    #[default]
    Unstated,
}

impl Provider {
    fn named(name: &str) -> Provider {
        let name = name.trim().to_lowercase();
        let shortened = name.trim_end_matches(['.', '\u{2026}']);
        if ["failoverclu", "failover clu", "clussvc"].iter().any(|part| name.contains(part)) {
            Provider::Cluster
        } else if "microsoft-windows-failoverclustering".starts_with(shortened) {
            Provider::Unstated
        } else {
            Provider::Other
        }
    }
}

/// Drops the upper half of an instance id, which holds the severity.
fn event_id(instance_id: u32) -> u32 {
    instance_id & 0xffff
}

/// One entry of a log, with its wrapped lines joined.
#[derive(Debug, Default)]
pub(super) struct Record {
    /// `None` for text without the prefix of any log: a message pasted alone, or somebody's remark.
    pub(super) kind: Option<LogKind>,
    pub(super) line: usize,
    pub(super) time: Option<Timestamp>,
    /// Whether the level in cluster.log is `ERR`; `None` if the record has no level.
    pub(super) is_error: Option<bool>,
    pub(super) event_id: Option<u32>,
    pub(super) provider: Provider,
    pub(super) computer: Option<String>,
    pub(super) text: String,
}

impl Record {
    fn append(&mut self, text: &str) {
        let room = MAX_RECORD_BYTES.saturating_sub(self.text.len() + 1);
        let end = (0..=room.min(text.len())).rev().find(|end| text.is_char_boundary(*end)).unwrap_or(0);
        if end > 0 && !self.text.is_empty() {
            self.text.push(' ');
        }
        self.text.push_str(&text[..end]);
    }
}

/// The record that further lines may extend.
enum Pending {
    Line(Record),
    Fields(FieldList),
}

/// Turns lines into records, and hands each to a callback.
pub(super) struct RecordReader<'a> {
    emit: &'a mut dyn FnMut(Record),
    pending: Option<Pending>,
    csv: Option<csv::Table>,
    xml: xml::Events,
    /// The provider that `Get-WinEvent` printed above the current table.
    table_provider: Provider,
}

impl<'a> RecordReader<'a> {
    pub(super) fn new(emit: &'a mut dyn FnMut(Record)) -> Self {
        let xml = xml::Events::default();
        RecordReader { emit, pending: None, csv: None, xml, table_provider: Provider::Unstated }
    }

    pub(super) fn push(&mut self, line: LogLine<'_>) {
        if self.xml.is_open() && !line.is_continuation && begins_other_record(line.text.trim()) {
            self.xml.finish(self.emit);
        }
        if self.xml.accepts(line.text) {
            self.flush();
            return self.xml.push(line, self.emit);
        }
        let text = line.text.trim().trim_start_matches(['>', ' ']);
        if line.is_continuation {
            return;
        }
        if text.eq_ignore_ascii_case("Event Xml:") {
            // Event Viewer repeats the event that it has just printed.
            return self.xml.skip_next();
        }
        match self.csv.as_mut().map(|table| table.push(text, line.number)) {
            Some(csv::Row::Complete(record)) => {
                self.flush();
                return (self.emit)(record);
            }
            Some(csv::Row::Incomplete) => return,
            Some(csv::Row::Other) | None => {}
        }
        for part in prefix::split_joined(text) {
            self.push_text(part, line.number);
        }
    }

    /// Emits what the end of the file cut short.
    pub(super) fn finish(mut self) {
        self.flush();
        self.xml.finish(self.emit);
        self.csv.and_then(csv::Table::finish).into_iter().for_each(self.emit);
    }

    fn push_text(&mut self, text: &str, line: usize) {
        if let Some(field) = fields::parse(text) {
            match &mut self.pending {
                Some(Pending::Fields(list)) if list.accepts(&field) => list.add(&field),
                _ => self.start(Pending::Fields(FieldList::new(&field, line))),
            }
        } else if let Some(record) = prefix::parse(text, line) {
            self.push_record(record);
        } else if let Some(table) = csv::Table::from_header(text) {
            self.flush();
            self.csv = Some(table);
        } else {
            match &mut self.pending {
                Some(Pending::Fields(list)) => list.append(text),
                _ if text.is_empty() => self.flush(),
                Some(Pending::Line(record)) if !record.text.ends_with('.') => record.append(text),
                _ => {
                    let mut record = Record { line, ..Record::default() };
                    record.append(text);
                    self.start(Pending::Line(record));
                }
            }
        }
    }

    fn push_record(&mut self, mut record: Record) {
        match &mut self.pending {
            // The line was wrapped before a second component, such as `[hadrag]`.
            Some(Pending::Line(start))
                if start.text.ends_with(':') && record.text.starts_with('[') && record.is_error.is_none() =>
            {
                return start.append(&record.text);
            }
            // The line was wrapped directly after its time or level.
            Some(Pending::Line(start)) if start.text.is_empty() && record.time.is_none() => {
                (record.line, record.time) = (start.line, start.time);
                record.is_error = record.is_error.or(start.is_error);
                self.pending = None;
            }
            Some(Pending::Fields(list)) => self.table_provider = list.provider(),
            _ => {}
        }
        if record.kind == Some(LogKind::Cluster) {
            self.csv = None;
        }
        if record.provider == Provider::Unstated {
            record.provider = self.table_provider;
        }
        self.start(Pending::Line(record));
    }

    fn start(&mut self, next: Pending) {
        self.flush();
        self.pending = Some(next);
    }

    fn flush(&mut self) {
        match self.pending.take() {
            Some(Pending::Line(record)) => (self.emit)(record),
            Some(Pending::Fields(list)) => (self.emit)(list.into_record()),
            None => {}
        }
    }
}

/// Whether a line can't be part of an event in XML, so that the XML before it was cut short.
fn begins_other_record(line: &str) -> bool {
    line.starts_with("Log Name:")
        || !line.contains('<') && prefix::parse(line, 0).is_some_and(|record| record.kind.is_some())
}
