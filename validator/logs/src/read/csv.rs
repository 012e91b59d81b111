//! Reads tables of records, from `Export-Csv`, Event Viewer or the result of a query.
//!
//! Rows arrive line by line between other text, so a reader that owns the whole stream does not fit.

use super::LogRecord;
use super::fields::{Field, Fields};
use crate::lines::MAX_LINE_BYTES;
use crate::timestamp::Timestamp;

/// The limit on the lines of one CSV row, so that a stray quote cannot hide the rest of a file.
const MAX_ROW_LINES: usize = 200;

const SEPARATORS: [char; 4] = [',', ';', '\t', '|'];
/// The separator of a table whose cells have any number of blanks between them.
const BLANKS: char = ' ';

/// The columns that Event Viewer saves, in every language.
const EVENT_VIEWER_COLUMNS: [Option<Field>; 6] = [
    Some(Field::Level),
    Some(Field::Date),
    Some(Field::Provider),
    Some(Field::Id),
    None,
    Some(Field::Message),
];

/// The result of passing one line to the CSV reader for events.
pub(super) enum CsvLineResult {
    CompleteRow(LogRecord),
    /// A quoted cell continues in the next line.
    RowContinues,
    /// The line is not a row of the CSV table that is being read.
    NotARow,
}

/// Reads the rows of a table, one line at a time.
pub(super) struct CsvEventReader {
    separator: char,
    columns: Vec<Option<Field>>,
    pending_row: String,
    first_line: usize,
}

impl CsvEventReader {
    fn new(separator: char, columns: Vec<Option<Field>>) -> CsvEventReader {
        CsvEventReader { separator, columns, pending_row: String::new(), first_line: 0 }
    }

    /// Creates a reader if a line is the header of a table of events, of the error log or of extended events.
    pub(super) fn from_header(line: &str) -> Option<CsvEventReader> {
        let by_separator =
            SEPARATORS.into_iter().filter(|separator| line.contains(*separator)).find_map(|separator| {
                let (labels, _) = split_csv_row(line, separator);
                let mut columns = Vec::from_iter(labels.iter().map(|label| Field::from_label(label)));
                let has = |field| columns.contains(&Some(field));
                let has_events =
                    (has(Field::Id) || has(Field::InstanceId)) && (has(Field::Date) || has(Field::Message));
                let has_error_log = has(Field::Date) && has(Field::Text);
                let has_extended_events = has(Field::CurrentState) || has(Field::TargetState);
                if has_events && !has(Field::Message) {
                    // Event Viewer writes the message in a last column without a name.
                    columns.push(Some(Field::Message));
                }
                (has_events || has_error_log || has_extended_events)
                    .then(|| CsvEventReader::new(separator, columns))
            });
        if by_separator.is_some() || !line.contains("current_state") {
            return by_separator;
        }
        let columns = Vec::from_iter(line.split_whitespace().map(Field::from_label));
        columns.contains(&Some(Field::PreviousState)).then(|| CsvEventReader::new(BLANKS, columns))
    }

    /// Creates a reader if a line is a row that Event Viewer has saved. Its header may be in any language.
    pub(super) fn from_event_viewer_row(line: &str) -> Option<CsvEventReader> {
        let separator = line.chars().take_while(|c| !c.is_ascii_digit()).find(|c| SEPARATORS.contains(c))?;
        let (cells, _) = split_csv_row(line, separator);
        let [_, time, _, id, _, _, ..] = cells.as_slice() else { return None };
        let is_row = Timestamp::parse(time).is_some() && id.parse::<u32>().is_ok();
        is_row.then(|| CsvEventReader::new(separator, EVENT_VIEWER_COLUMNS.into()))
    }

    pub(super) fn push_line(&mut self, text: &str, line: usize) -> CsvLineResult {
        if self.separator == BLANKS {
            self.first_line = line;
            return self
                .record_from_cells(&self.split_at_blanks(text))
                .map_or(CsvLineResult::NotARow, CsvLineResult::CompleteRow);
        }
        if self.pending_row.is_empty() {
            self.first_line = line;
        } else {
            self.pending_row.push(' ');
        }
        self.pending_row.push_str(text);
        let (cells, is_in_quotes) = split_csv_row(&self.pending_row, self.separator);
        if is_in_quotes && line - self.first_line < MAX_ROW_LINES && self.pending_row.len() < MAX_LINE_BYTES {
            return CsvLineResult::RowContinues;
        }
        self.pending_row.clear();
        self.record_from_cells(&cells).map_or(CsvLineResult::NotARow, CsvLineResult::CompleteRow)
    }

    /// Returns the event in the last CSV row, if the file ends inside that row.
    pub(super) fn finish(self) -> Option<LogRecord> {
        self.record_from_cells(&split_csv_row(&self.pending_row, self.separator).0)
    }

    /// Splits a row of `sqlcmd` or `Format-Table`. Only a time and the name of a group have blanks in them.
    fn split_at_blanks(&self, mut row: &str) -> Vec<String> {
        let mut cells: Vec<String> = Vec::new();
        while !row.is_empty() {
            let time_length = Timestamp::parse(row).map_or(0, |(_, rest)| row.len() - rest.len());
            let has_offset = row[time_length..].starts_with(" +") || row[time_length..].starts_with(" -");
            let start = time_length + usize::from(has_offset);
            let end = row[start..].find(BLANKS).map_or(row.len(), |length| start + length);
            cells.push(row[..end].to_owned());
            row = row[end..].trim_start();
        }
        let group = self.columns.iter().position(|column| *column == Some(Field::Group));
        if let (Some(group), Some(surplus)) = (group, cells.len().checked_sub(self.columns.len())) {
            let name = cells[group..=group + surplus].join(" ");
            cells.splice(group..=group + surplus, [name]);
        }
        cells
    }

    fn record_from_cells(&self, cells: &[String]) -> Option<LogRecord> {
        let has_time_column = self.columns.iter().flatten().any(|field| field.is_time());
        let mut fields = Fields::default();
        for (position, (column, cell)) in self.columns.iter().zip(cells).enumerate() {
            match column {
                Some(Field::Id | Field::InstanceId) if cell.trim().parse::<u32>().is_err() => return None,
                // Management Studio and `sqlcmd` do not quote a text that has the separator in it.
                Some(field @ (Field::Text | Field::Message)) if position + 1 == self.columns.len() => {
                    fields.set(
                        *field,
                        cells[position..].join(&self.separator.to_string()).trim_end_matches(self.separator),
                    );
                }
                Some(field) => fields.set(*field, cell),
                // Whoever writes a query names its columns.
                None if !has_time_column && Timestamp::parse(cell.trim()).is_some() => {
                    fields.set(Field::Timestamp, cell);
                }
                None => {}
            }
        }
        let record = fields.into_record(self.first_line);
        let is_row = record.event_id.is_some() || (record.kind.is_some() && record.time.is_some());
        is_row.then_some(record)
    }
}

/// Splits a CSV row into cells, and also returns whether it ends inside quotes.
fn split_csv_row(row: &str, separator: char) -> (Vec<String>, bool) {
    let (mut cells, mut cell, mut is_in_quotes) = (Vec::new(), String::new(), false);
    let mut characters = row.chars().peekable();
    while let Some(character) = characters.next() {
        match character {
            '"' if is_in_quotes && characters.next_if_eq(&'"').is_some() => cell.push('"'),
            '"' if is_in_quotes || cell.is_empty() => is_in_quotes = !is_in_quotes,
            _ if character == separator && !is_in_quotes => cells.push(std::mem::take(&mut cell)),
            _ => cell.push(character),
        }
    }
    cells.push(cell);
    (cells, is_in_quotes)
}
