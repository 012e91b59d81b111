//! Events as CSV or tab-separated text, from `Export-Csv` or Event Viewer.
//!
//! Rows arrive line by line between other text, so a reader that owns the whole stream does not fit.

use super::fields::Column;
use super::{LogKind, Record};
use crate::logs::lines::MAX_LINE_BYTES;

/// A row is ended after this many lines, so that one stray quote cannot hide the rest of a file.
const MAX_ROW_LINES: usize = 200;

/// The result of reading one line.
pub(super) enum Row {
    Complete(Record),
    /// A quoted cell continues in the next line.
    Incomplete,
    /// The line is not a row of this table.
    Other,
}

/// The columns of an export, and the row that is being read.
pub(super) struct Table {
    separator: char,
    columns: Vec<Option<Column>>,
    row: String,
    first_line: usize,
}

impl Table {
    /// Recognizes a header by its columns for the id and the time or message.
    pub(super) fn from_header(line: &str) -> Option<Table> {
        [',', ';', '\t'].into_iter().filter(|separator| line.contains(*separator)).find_map(|separator| {
            let mut columns: Vec<_> =
                cells(line, separator).0.iter().map(|name| Column::named(name)).collect();
            let has = |column| columns.contains(&Some(column));
            let is_header =
                (has(Column::Id) || has(Column::InstanceId)) && (has(Column::Date) || has(Column::Message));
            if !has(Column::Message) {
                // Event Viewer writes the message in a last column without a name.
                columns.push(Some(Column::Message));
            }
            is_header.then_some(Table { separator, columns, row: String::new(), first_line: 0 })
        })
    }

    pub(super) fn push(&mut self, text: &str, line: usize) -> Row {
        if self.row.is_empty() {
            self.first_line = line;
        } else {
            self.row.push(' ');
        }
        self.row.push_str(text);
        let (cells, is_in_quotes) = cells(&self.row, self.separator);
        if is_in_quotes && line - self.first_line < MAX_ROW_LINES && self.row.len() < MAX_LINE_BYTES {
            return Row::Incomplete;
        }
        self.row.clear();
        self.record(&cells).map_or(Row::Other, Row::Complete)
    }

    /// Returns the last row if the file ends inside it.
    pub(super) fn finish(self) -> Option<Record> {
        self.record(&cells(&self.row, self.separator).0)
    }

    fn record(&self, cells: &[String]) -> Option<Record> {
        let mut record = Record { kind: Some(LogKind::Events), line: self.first_line, ..Record::default() };
        for (column, cell) in self.columns.iter().zip(cells) {
            match column {
                Some(Column::Id | Column::InstanceId) if cell.trim().parse::<u32>().is_err() => return None,
                Some(column) => column.store(cell.trim(), &mut record),
                None => {}
            }
        }
        record.event_id.is_some().then_some(record)
    }
}

/// Splits a row into cells. The flag says whether the row ends inside quotes.
fn cells(row: &str, separator: char) -> (Vec<String>, bool) {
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
