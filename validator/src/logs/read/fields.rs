//! Reads Windows events that are lists of `name: value`, as from Event Viewer, SQL Server's log viewer,
//! `Format-List` and `wevtutil`.

use super::{EventProvider, LogKind, LogRecord, event_id_from_instance_id};
use crate::logs::pattern::clean_name;
use crate::logs::timestamp::Timestamp;

/// A property of a Windows event, as a `name: value` line or a CSV column holds it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum EventField {
    Id,
    InstanceId,
    Date,
    TimeOfDay,
    Provider,
    Computer,
    Message,
    LogName,
    Level,
    RecordIndex,
}

/// The labels of each event property in English and German Windows.
const EVENT_FIELD_NAMES: [(EventField, &[&str]); 10] = [
    (EventField::Id, &["Event ID", "EventID", "Id", "Event", "EventCode", "Ereignis-ID"]),
    (EventField::InstanceId, &["InstanceId"]),
    (
        EventField::Date,
        &["Date", "Date and Time", "TimeCreated", "TimeGenerated", "Logged", "Datum", "Datum und Uhrzeit"],
    ),
    (EventField::TimeOfDay, &["Time"]),
    (EventField::Provider, &["Source", "ProviderName", "Event Source", "SourceName", "Quelle"]),
    (EventField::Computer, &["Computer", "MachineName", "ComputerName"]),
    (EventField::Message, &["Message", "Description", "Beschreibung"]),
    (EventField::LogName, &["Log Name", "LogName", "Protokollname"]),
    (EventField::Level, &["Level", "LevelDisplayName", "EntryType", "Event Type", "Ebene"]),
    (EventField::RecordIndex, &["Index"]),
];

impl EventField {
    pub(super) fn from_label(name: &str) -> Option<EventField> {
        let has_name = |names: &[&str]| names.iter().any(|known| known.eq_ignore_ascii_case(name.trim()));
        EVENT_FIELD_NAMES.iter().find(|(_, names)| has_name(names)).map(|(column, _)| *column)
    }

    /// Parses the value of this event property, and stores it in a log record.
    pub(super) fn store_in_record(self, value: &str, record: &mut LogRecord) {
        match self {
            EventField::Id | EventField::InstanceId => {
                let (digits, rest) = value.split_at(value.bytes().take_while(u8::is_ascii_digit).count());
                record.event_id =
                    digits.parse::<u32>().ok().map(event_id_from_instance_id).or(record.event_id);
                record.append_text(rest);
            }
            EventField::Date | EventField::TimeOfDay => {
                record.time = record.time.or_else(|| Timestamp::parse(value).map(|(time, _)| time));
            }
            EventField::Provider => record.provider = EventProvider::from_name(value),
            EventField::Computer => record.computer = value.split('.').next().and_then(clean_name),
            EventField::Message => record.append_text(value),
            EventField::LogName | EventField::Level | EventField::RecordIndex => {}
        }
    }
}

/// One `name: value` line of a Windows event.
pub(super) struct FieldLine<'a> {
    field: EventField,
    value: &'a str,
}

/// Parses one property of an event: `Source: Disk`, the same with tabs in place of the colon, or `Event ID
/// 1135` as people type it.
pub(super) fn parse_field_line(line: &str) -> Option<FieldLine<'_>> {
    const MAX_NAME_BYTES: usize = 32;
    let end =
        line.bytes().take(MAX_NAME_BYTES).position(|byte| matches!(byte, b':' | b'\t' | b'0'..=b'9'))?;
    let column = EventField::from_label(&line[..end])?;
    let value = line[end..].trim_start_matches(':').trim();
    let is_table_header = value.split('\t').skip(1).any(|cell| EventField::from_label(cell).is_some());
    let is_valid = match column {
        EventField::Id => value.starts_with(|c: char| c.is_ascii_digit()),
        _ => !line[end..].starts_with(|c: char| c.is_ascii_digit()),
    };
    (is_valid && !is_table_header).then_some(FieldLine { field: column, value })
}

/// Collects the `name: value` lines of one Windows event into a log record.
pub(super) struct EventBuilder {
    record: LogRecord,
    seen_fields: Vec<EventField>,
    /// The event's date, kept in case its time of day follows in a separate field.
    date: String,
}

impl EventBuilder {
    pub(super) fn new(first: &FieldLine<'_>, line: usize) -> EventBuilder {
        let record = LogRecord { line, ..LogRecord::default() };
        let mut list = EventBuilder { record, seen_fields: Vec::new(), date: String::new() };
        list.add_field(first);
        list
    }

    /// Whether a field belongs to this event. A repeated field begins the next one.
    pub(super) fn accepts_field(&self, field: &FieldLine<'_>) -> bool {
        !self.seen_fields.contains(&field.field)
    }

    pub(super) fn add_field(&mut self, field: &FieldLine<'_>) {
        self.seen_fields.push(field.field);
        match field.field {
            EventField::Date => field.value.clone_into(&mut self.date),
            EventField::TimeOfDay => {
                EventField::Date.store_in_record(&format!("{} {}", self.date, field.value), &mut self.record);
            }
            _ => {}
        }
        field.field.store_in_record(field.value, &mut self.record);
    }

    pub(super) fn append_message(&mut self, text: &str) {
        self.record.append_text(text);
    }

    pub(super) fn provider(&self) -> EventProvider {
        self.record.provider
    }

    pub(super) fn into_record(self) -> LogRecord {
        let is_event =
            self.record.event_id.is_some() || self.record.time.is_some() && self.seen_fields.len() > 1;
        LogRecord { kind: is_event.then_some(LogKind::Events), ..self.record }
    }
}
