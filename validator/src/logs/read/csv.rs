//! Reads Windows events as CSV or tab-separated text, from `Export-Csv` or Event Viewer.
//!
//! Rows arrive line by line between other text, so a reader that owns the whole stream does not fit.

use super::fields::EventField;
use super::{LogKind, LogRecord};
use crate::logs::lines::MAX_LINE_BYTES;

/// The limit on the lines of one CSV row, so that a stray quote cannot hide the rest of a file.
const MAX_ROW_LINES: usize = 200;

/// The result of passing one line to the CSV reader for events.
pub(super) enum CsvLineResult {
    CompleteRow(LogRecord),
    /// A quoted cell continues in the next line.
    RowContinues,
    /// The line is not a row of the CSV table that is being read.
    NotARow,
}

/// Reads the rows of a CSV export of Windows events, one line at a time.
pub(super) struct CsvEventReader {
    separator: char,
    columns: Vec<Option<EventField>>,
    pending_row: String,
    first_line: usize,
}

impl CsvEventReader {
    /// Creates a reader if a line is the header of an event export: it has a column for the event id, and one
    /// for the time or message.
    pub(super) fn from_header(line: &str) -> Option<CsvEventReader> {
        [',', ';', '\t'].into_iter().filter(|separator| line.contains(*separator)).find_map(|separator| {
            let mut columns: Vec<_> =
                split_csv_row(line, separator).0.iter().map(|name| EventField::from_label(name)).collect();
            let has = |column| columns.contains(&Some(column));
            let is_header = (has(EventField::Id) || has(EventField::InstanceId))
                && (has(EventField::Date) || has(EventField::Message));
            if !has(EventField::Message) {
                // Event Viewer writes the message in a last column without a name.
                columns.push(Some(EventField::Message));
            }
            is_header.then_some(CsvEventReader {
                separator,
                columns,
                pending_row: String::new(),
                first_line: 0,
            })
        })
    }

    pub(super) fn push_line(&mut self, text: &str, line: usize) -> CsvLineResult {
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

    fn record_from_cells(&self, cells: &[String]) -> Option<LogRecord> {
        let mut record =
            LogRecord { kind: Some(LogKind::Events), line: self.first_line, ..LogRecord::default() };
        for (column, cell) in self.columns.iter().zip(cells) {
            match column {
                Some(EventField::Id | EventField::InstanceId) if cell.trim().parse::<u32>().is_err() => {
                    return None;
                }
                Some(column) => column.store_in_record(cell.trim(), &mut record),
                None => {}
            }
        }
        record.event_id.is_some().then_some(record)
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
