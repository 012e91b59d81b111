//! Makes a record of named values, whether they come as a list, as a row of a table or as XML.

use super::{EventProvider, LogKind, LogRecord, event_id_from_instance_id, prefix};
use crate::clock::LogTimeZone;
use crate::pattern::clean_name;
use crate::timestamp::{Timestamp, parse_utc_offset};

/// A property of a Windows event, of a record of the error log, or of an extended event.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Field {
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
    /// The message of a record of the error log.
    Text,
    SqlInstance,
    EventName,
    /// The time of an extended event. It is in UTC, unless the tool or the query has converted it.
    Timestamp,
    UtcTimestamp,
    Group,
    Replica,
    Node,
    PreviousState,
    CurrentState,
    TargetState,
    ErrorNumber,
    /// The other properties of an extended event, as `Read-SqlXEvent` prints them.
    Pairs,
}

/// The labels of each field. Letter case, blanks and underscores do not count.
#[rustfmt::skip]
const LABELS: &[(Field, &[&str])] = &[
    (Field::Id, &["Event ID", "Id", "Event", "EventCode", "Ereignis-ID", "ID de l’événement", "ID de l'événement", "Id. del evento", "ID evento", "イベント ID", "事件 ID"]),
    (Field::InstanceId, &["InstanceId"]),
    (Field::Date, &["Date", "Date and Time", "TimeCreated", "TimeGenerated", "Logged", "LogDate", "Datum", "Datum und Uhrzeit", "Fecha", "日付", "日期"]),
    (Field::TimeOfDay, &["Time"]),
    (Field::Provider, &["Source", "ProviderName", "Event Source", "SourceName", "ProcessInfo", "Quelle", "Origen", "Origine", "ソース", "来源"]),
    (Field::Computer, &["Computer", "MachineName", "ComputerName", "Ordinateur", "Equipo", "コンピューター", "计算机"]),
    (Field::Message, &["Message", "Description", "Beschreibung", "Descripción", "Descrizione", "説明", "描述"]),
    (Field::LogName, &["Log Name", "Protokollname"]),
    (Field::Level, &["Level", "LevelDisplayName", "EntryType", "Event Type", "Ebene"]),
    (Field::RecordIndex, &["Index"]),
    (Field::Text, &["Text", "LogText"]),
    (Field::SqlInstance, &["SqlInstance", "ServerInstance", "ServerName", "server_instance_name"]),
    (Field::EventName, &["name", "event_name", "object_name"]),
    (Field::Timestamp, &["timestamp", "event_time", "event_timestamp"]),
    (Field::UtcTimestamp, &["timestamp (UTC)", "timestamp_utc", "utc_timestamp", "event_time_utc", "utc_time", "time_utc"]),
    (Field::Group, &["availability_group_name", "availability_group", "ag_name", "group_name"]),
    (Field::Replica, &["availability_replica_name", "replica_server_name", "replica_name", "replica"]),
    (Field::Node, &["node_name"]),
    (Field::PreviousState, &["previous_state", "previous_state_desc"]),
    (Field::CurrentState, &["current_state", "current_state_desc"]),
    (Field::TargetState, &["target_state"]),
    (Field::ErrorNumber, &["error_number"]),
    (Field::Pairs, &["Fields"]),
];

/// The beginnings of the names of the extended events in AlwaysOn_health and SQLDIAG.
const EVENT_NAME_STARTS: [&str; 6] =
    ["availability_", "alwayson_", "hadr_", "error_reported", "component_health_result", "info_message"];

impl Field {
    pub(super) fn from_label(label: &str) -> Option<Field> {
        fn letters(label: &str) -> impl Iterator<Item = u8> {
            label.bytes().filter(|byte| !matches!(byte, b' ' | b'_')).map(|byte| byte.to_ascii_lowercase())
        }
        let label = label.trim();
        let has_label = |labels: &[&str]| labels.iter().any(|known| letters(known).eq(letters(label)));
        LABELS.iter().find(|(_, labels)| has_label(labels)).map(|(field, _)| *field)
    }

    pub(super) fn is_time(self) -> bool {
        matches!(self, Field::Date | Field::TimeOfDay | Field::Timestamp | Field::UtcTimestamp)
    }

    fn is_of_windows_event(self) -> bool {
        use Field::*;
        matches!(
            self,
            Id | InstanceId
                | Date
                | TimeOfDay
                | Provider
                | Computer
                | Message
                | LogName
                | Level
                | RecordIndex
        )
    }
}

/// The values of one record, at most one for each field.
#[derive(Default)]
pub(super) struct Fields(Vec<(Field, String)>);

impl Fields {
    fn has(&self, field: Field) -> bool {
        self.0.iter().any(|(known, _)| *known == field)
    }

    /// Sets a field, or adds a wrapped line to it.
    pub(super) fn append(&mut self, field: Field, text: &str) {
        if !self.has(field) {
            self.0.push((field, String::new()));
        }
        if let Some((_, value)) = self.0.iter_mut().find(|(known, _)| *known == field) {
            super::append_line(value, text.trim());
        }
    }

    /// Sets a field, unless it has a value.
    pub(super) fn set(&mut self, field: Field, text: &str) {
        if self.get(field).is_none() && text.trim() != "NULL" {
            self.append(field, text);
        }
    }

    fn get(&self, field: Field) -> Option<&str> {
        self.0
            .iter()
            .find(|(known, value)| *known == field && !value.is_empty())
            .map(|(_, value)| value.as_str())
    }

    pub(super) fn provider(&self) -> EventProvider {
        self.get(Field::Provider).map_or_default(EventProvider::from_name)
    }

    /// Makes the record. It has no kind if the fields are not those of any log.
    pub(super) fn into_record(mut self, line: usize) -> LogRecord {
        self.unpack_pairs();
        let mut record = LogRecord { line, provider: self.provider(), ..LogRecord::default() };
        self.read_time(&mut record);
        let computer = self.get(Field::Computer).or(self.get(Field::Node));
        record.computer = computer.and_then(|name| clean_name(name.split('.').next()?));
        record.instance = self.get(Field::Replica).or(self.get(Field::SqlInstance)).and_then(clean_name);
        if self.is_extended_event() {
            self.read_extended_event(&mut record);
        } else {
            self.read_message(&mut record);
        }
        record
    }

    /// Reads `{[previous_state, PRIMARY_NORMAL], [current_state, RESOLVING_NORMAL]...}`.
    fn unpack_pairs(&mut self) {
        let pairs = self.get(Field::Pairs).unwrap_or_default().to_owned();
        for (label, rest) in pairs.split('[').filter_map(|pair| pair.split_once(',')) {
            if let (Some(field), Some((value, _))) = (Field::from_label(label), rest.split_once(']')) {
                self.set(field, value);
            }
        }
    }

    fn read_time(&self, record: &mut LogRecord) {
        let in_two_fields =
            self.get(Field::Date).zip(self.get(Field::TimeOfDay)).map(|(day, time)| format!("{day} {time}"));
        let texts = [
            self.get(Field::UtcTimestamp),
            self.get(Field::Timestamp),
            self.get(Field::Date),
            in_two_fields.as_deref(),
            self.get(Field::TimeOfDay),
        ];
        let Some((text, (time, rest))) =
            texts.into_iter().flatten().find_map(|text| Some((text, Timestamp::parse(text)?)))
        else {
            return;
        };
        record.time = Some(time);
        // wevtutil writes a Z after local times, so that letter counts only in an extended event.
        let is_utc =
            self.get(Field::UtcTimestamp).is_some() || (text.ends_with('Z') && self.has(Field::Timestamp));
        let stated = if rest.trim_start().starts_with(['+', '-']) { parse_utc_offset(rest) } else { None };
        if stated.is_some() || is_utc {
            record.time_zone = Some(LogTimeZone::Utc);
            record.utc_offset_minutes = stated.unwrap_or(0);
        } else if text.ends_with('Z') {
            record.time_zone = Some(LogTimeZone::Unknown);
        }
    }

    fn is_extended_event(&self) -> bool {
        let name = self.get(Field::EventName).unwrap_or_default();
        let has_time = self.0.iter().any(|(field, _)| field.is_time());
        let has_states = self.has(Field::PreviousState) && self.has(Field::CurrentState);
        has_states || (has_time && EVENT_NAME_STARTS.iter().any(|start| name.starts_with(start)))
    }

    /// Writes the values in one order, so that the signatures need not know the form in which they came.
    fn read_extended_event(&self, record: &mut LogRecord) {
        record.kind = Some(LogKind::ExtendedEvents);
        record.provider = EventProvider::SqlServer;
        record.event_id = self.get(Field::ErrorNumber).and_then(|number| number.parse().ok());
        record.append_text(self.get(Field::EventName).unwrap_or_default());
        let shown = [Field::Group, Field::PreviousState, Field::CurrentState, Field::TargetState];
        for (field, labels) in LABELS.iter().filter(|(field, _)| shown.contains(field)) {
            if let Some(value) = self.get(*field) {
                record.append_text(&format!("{}='{value}'", labels[0]));
            }
        }
        record.append_text(self.get(Field::Message).unwrap_or_default());
    }

    fn read_message(&self, record: &mut LogRecord) {
        if let Some(id) = self.get(Field::Id).or(self.get(Field::InstanceId)) {
            // People type the message right after the id.
            let (digits, rest) = id.split_at(id.bytes().take_while(u8::is_ascii_digit).count());
            record.event_id = digits.parse().ok().map(event_id_from_instance_id);
            record.append_text(rest);
        }
        for text in [Field::Text, Field::Message].into_iter().filter_map(|field| self.get(field)) {
            record.append_text(text);
        }
        let source = self.get(Field::Provider).unwrap_or_default();
        if let (Some(computer), Some(instance)) = (&record.computer, source.strip_prefix("MSSQL$")) {
            record.instance = clean_name(&format!("{computer}\\{instance}"));
        }
        let event_fields = self.0.iter().filter(|(field, _)| field.is_of_windows_event()).count();
        record.kind = match (record.event_id, record.time) {
            (Some(_), _) => Some(LogKind::Events),
            (None, Some(_)) if self.has(Field::Text) || prefix::is_sql_source(source) => {
                Some(LogKind::SqlErrorLog)
            }
            (None, Some(_)) if event_fields > 1 => Some(LogKind::Events),
            (None, _) => None,
        };
    }
}
