//! Events as lists of `name: value`: copies from Event Viewer and SQL Server's log viewer, `Format-List`, `wevtutil`.

use super::{LogKind, Provider, Record, event_id};
use crate::logs::pattern::clean_name;
use crate::logs::timestamp::Timestamp;

/// The meaning of a field or of a CSV column.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Column {
    Id,
    InstanceId,
    Date,
    TimeOfDay,
    Provider,
    Computer,
    Message,
    Log,
    Level,
    Index,
}

/// The names of fields in English and German Windows.
const COLUMNS: [(Column, &[&str]); 10] = [
    (Column::Id, &["Event ID", "EventID", "Id", "Event", "EventCode", "Ereignis-ID"]),
    (Column::InstanceId, &["InstanceId"]),
    (
        Column::Date,
        &["Date", "Date and Time", "TimeCreated", "TimeGenerated", "Logged", "Datum", "Datum und Uhrzeit"],
    ),
    (Column::TimeOfDay, &["Time"]),
    (Column::Provider, &["Source", "ProviderName", "Event Source", "SourceName", "Quelle"]),
    (Column::Computer, &["Computer", "MachineName", "ComputerName"]),
    (Column::Message, &["Message", "Description", "Beschreibung"]),
    (Column::Log, &["Log Name", "LogName", "Protokollname"]),
    (Column::Level, &["Level", "LevelDisplayName", "EntryType", "Event Type", "Ebene"]),
    (Column::Index, &["Index"]),
];

impl Column {
    pub(super) fn named(name: &str) -> Option<Column> {
        let has_name = |names: &[&str]| names.iter().any(|known| known.eq_ignore_ascii_case(name.trim()));
        COLUMNS.iter().find(|(_, names)| has_name(names)).map(|(column, _)| *column)
    }

    /// Stores the value of this field in a record.
    pub(super) fn store(self, value: &str, record: &mut Record) {
        match self {
            Column::Id | Column::InstanceId => {
                let (digits, rest) = value.split_at(value.bytes().take_while(u8::is_ascii_digit).count());
                record.event_id = digits.parse::<u32>().ok().map(event_id).or(record.event_id);
                record.append(rest);
            }
            Column::Date | Column::TimeOfDay => {
                record.time = record.time.or_else(|| Timestamp::parse(value).map(|(time, _)| time));
            }
            Column::Provider => record.provider = Provider::named(value),
            Column::Computer => record.computer = value.split('.').next().and_then(clean_name),
            Column::Message => record.append(value),
            Column::Log | Column::Level | Column::Index => {}
        }
    }
}

/// One line of a list.
pub(super) struct Field<'a> {
    column: Column,
    value: &'a str,
}

/// Parses `Source: Disk`, the same with tabs in place of the colon, and `Event ID 1135` as people type it.
pub(super) fn parse(line: &str) -> Option<Field<'_>> {
    const MAX_NAME_BYTES: usize = 32;
    let end =
        line.bytes().take(MAX_NAME_BYTES).position(|byte| matches!(byte, b':' | b'\t' | b'0'..=b'9'))?;
    let column = Column::named(&line[..end])?;
    let value = line[end..].trim_start_matches(':').trim();
    let is_table_header = value.split('\t').skip(1).any(|cell| Column::named(cell).is_some());
    let is_valid = match column {
        Column::Id => value.starts_with(|c: char| c.is_ascii_digit()),
        _ => !line[end..].starts_with(|c: char| c.is_ascii_digit()),
    };
    (is_valid && !is_table_header).then_some(Field { column, value })
}

/// The fields of one event.
pub(super) struct FieldList {
    record: Record,
    seen: Vec<Column>,
    /// A date whose time of day follows in a field of its own.
    date: String,
}

impl FieldList {
    pub(super) fn new(first: &Field<'_>, line: usize) -> FieldList {
        let record = Record { line, ..Record::default() };
        let mut list = FieldList { record, seen: Vec::new(), date: String::new() };
        list.add(first);
        list
    }

    /// Whether a field belongs to this event. A repeated field begins the next one.
    pub(super) fn accepts(&self, field: &Field<'_>) -> bool {
        !self.seen.contains(&field.column)
    }

    pub(super) fn add(&mut self, field: &Field<'_>) {
        self.seen.push(field.column);
        match field.column {
            Column::Date => field.value.clone_into(&mut self.date),
            Column::TimeOfDay => {
                Column::Date.store(&format!("{} {}", self.date, field.value), &mut self.record);
            }
            _ => {}
        }
        field.column.store(field.value, &mut self.record);
    }

    pub(super) fn append(&mut self, text: &str) {
        self.record.append(text);
    }

    pub(super) fn provider(&self) -> Provider {
        self.record.provider
    }

    pub(super) fn into_record(self) -> Record {
        let is_event = self.record.event_id.is_some() || self.record.time.is_some() && self.seen.len() > 1;
        Record { kind: is_event.then_some(LogKind::Events), ..self.record }
    }
}
