//! Reads records that are lists of `name: value`, as from PowerShell, Event Viewer, SQL Server's log viewer and
//! `wevtutil`.

use super::fields::{Field, Fields};
use super::{EventProvider, LogRecord};

const MAX_LABEL_BYTES: usize = 64;

/// One `name: value` line.
pub(super) struct FieldLine<'a> {
    field: Field,
    value: &'a str,
    /// The offset of the colon, if it stands apart as PowerShell prints it.
    colon: Option<usize>,
}

/// Parses one property: `Source: Disk`, the same with tabs in place of the colon, or `Event ID 1135` as people
/// type it.
pub(super) fn parse_field_line(line: &str) -> Option<FieldLine<'_>> {
    let end =
        line.bytes().take(MAX_LABEL_BYTES).position(|byte| matches!(byte, b':' | b'\t' | b'0'..=b'9'))?;
    let (label, rest) = line.split_at(end);
    if label.is_empty() {
        return None;
    }
    let field = Field::from_label(label)?;
    let value = rest.trim_start_matches(':').trim();
    let is_table_header = rest.split('\t').skip(1).any(|cell| Field::from_label(cell).is_some());
    let is_valid = match field {
        Field::Id => value.starts_with(|c: char| c.is_ascii_digit()),
        _ => !rest.starts_with(|c: char| c.is_ascii_digit()),
    };
    let colon = (label.ends_with(' ') && rest.starts_with(':')).then_some(end);
    (is_valid && !is_table_header).then_some(FieldLine { field, value, colon })
}

/// Collects the lines of one record.
pub(super) struct ListReader {
    line: usize,
    fields: Fields,
    /// The fields that had a line of their own. A message may come without one.
    labels: Vec<Field>,
    colon: Option<usize>,
    /// The field that a wrapped line continues; `None` after a property that is of no use.
    current: Option<Field>,
}

impl ListReader {
    pub(super) fn new(first: &FieldLine<'_>, line: usize) -> ListReader {
        let mut list = ListReader {
            line,
            fields: Fields::default(),
            labels: Vec::new(),
            colon: first.colon,
            current: None,
        };
        list.add_field(first);
        list
    }

    /// Whether a field belongs to this record. A repeated field begins the next one.
    pub(super) fn accepts_field(&self, line: &FieldLine<'_>) -> bool {
        !self.labels.contains(&line.field)
    }

    pub(super) fn add_field(&mut self, line: &FieldLine<'_>) {
        self.labels.push(line.field);
        self.fields.append(line.field, line.value);
        self.current = Some(line.field);
    }

    /// Takes a line that PowerShell has wrapped, or a property that is of no use. Either may look like the
    /// start of another record. Returns false for any other line.
    pub(super) fn take_aligned_line(&mut self, line: &str) -> bool {
        let Some((label, rest)) = self.colon.and_then(|colon| line.split_at_checked(colon)) else {
            return false;
        };
        if label.trim().is_empty()
            && parse_field_line(line.trim()).is_none_or(|other| other.colon != self.colon)
        {
            if let Some(field) = self.current {
                self.fields.append(field, rest);
            }
            return true;
        }
        let is_useless = label.ends_with(' ') && rest.starts_with(':') && Field::from_label(label).is_none();
        if is_useless {
            self.current = None;
        }
        is_useless
    }

    pub(super) fn append_message(&mut self, text: &str) {
        if !text.is_empty() {
            self.fields.append(Field::Message, text);
        }
    }

    pub(super) fn provider(&self) -> EventProvider {
        self.fields.provider()
    }

    pub(super) fn into_record(self) -> LogRecord {
        self.fields.into_record(self.line)
    }
}
