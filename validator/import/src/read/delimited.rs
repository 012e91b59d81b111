//! Reads delimited text: `Export-Csv`, the same saved by a spreadsheet, and tables from wikis.

use super::command::ConsoleCommand;
use super::console::{ConsoleLine, begins_listing};
use super::prose::is_sentence;
use super::schema::{CellSpacing, TableSchema};
use crate::record::{ExportRecord, ParsedExport, PropertyValue, is_table_heading, normalize_property_name};
use crate::states::is_state_name;

/// The length limit for a column name; a line with a longer cell is not a heading.
const MAX_COLUMN_NAME_LENGTH: usize = 128;

fn detect_separator(line: &str) -> Option<u8> {
    (*b",;\t|").into_iter().find(|separator| {
        let cells: Vec<&str> = line.split(char::from(*separator)).collect();
        !line.contains(" : ")
            && cells.iter().all(|cell| cell.len() <= MAX_COLUMN_NAME_LENGTH)
            && is_table_heading(&cells)
    })
}

/// Reads one CSV-like table with its heading, and returns the number of lines consumed.
pub(super) fn read_delimited_table(lines: &[ConsoleLine<'_>], export: &mut ParsedExport) -> Option<usize> {
    let delimiter = detect_separator(lines.first()?.text)?;
    let mut is_inside_quotes = false;
    let is_row = |at: &usize| {
        let text = lines[*at].text;
        let has_cells = text.contains(char::from(delimiter)) && !text.contains(" : ");
        let is_row = detect_separator(text).is_none()
            && (is_inside_quotes || has_cells || !begins_listing(&lines[*at..]));
        is_inside_quotes ^= text.matches('"').count() % 2 == 1;
        is_row
    };
    let length = 1 + (1..lines.len()).take_while(is_row).count();
    let lines: Vec<&ConsoleLine<'_>> = lines[..length].iter().filter(|line| !line.text.is_empty()).collect();
    let text = lines.iter().map(|line| line.text.trim_start_matches(' ')).collect::<Vec<_>>().join("\n");
    let mut reader =
        csv::ReaderBuilder::new().delimiter(delimiter).flexible(true).from_reader(text.as_bytes());
    let names = reader.headers().ok()?.clone();
    let named = names
        .iter()
        .enumerate()
        .filter(|(_, name)| !name.trim().is_empty())
        .last()
        .map_or(0, |(at, _)| at + 1);
    let has_states = names.iter().any(|name| normalize_property_name(name) == "state");
    let schema = TableSchema::new(
        names.iter().map(|name| name.trim().to_owned()).collect(),
        &ConsoleCommand::default(),
    );
    // A quote that is never closed shows that the file is cut off.
    let has_open_quote = text.matches('"').count() % 2 == 1 && lines[0].text.contains('"');
    let mut rows = reader.records().map_while(Result::ok).peekable();
    while let Some(row) = rows.next() {
        let ConsoleLine { number: line, text } =
            **row.position().and_then(|at| lines.get(at.line() as usize - 1)).unwrap_or(&lines[0]);
        if row.iter().all(|cell| cell.trim_matches([' ', '-', ':']).is_empty()) {
            continue;
        }
        // The CSV parser keeps the quotes of a cell that starts with a blank.
        let cells: Vec<&str> = row
            .iter()
            .map(|cell| if cell.starts_with(" \"") { cell.trim().trim_matches('"') } else { cell.trim() })
            .collect();
        let could_be_sentence = (text.contains(", ") || text.contains("; ")) && !text.contains('"');
        let layout = if could_be_sentence && is_sentence(text) {
            CellSpacing::SingleBlanks
        } else {
            CellSpacing::WideGapsTabsOrQuotes
        };
        let is_cut_off = has_open_quote && rows.peek().is_none();
        let problem = if is_cut_off
            || cells.len() < named
            || cells.iter().skip(names.len()).any(|cell| !cell.is_empty())
        {
            Some("a row with another number of cells than its heading")
        } else {
            (!schema.allows_row(&cells, layout) || schema.is_footer(&cells))
                .then_some("a row that does not fit the columns of its table")
        };
        if let Some(problem) = problem {
            let is_row = is_cut_off
                || (cells.iter().any(|cell| is_state_name(cell))
                    || cells.len() > 1 && (!has_states || schema.object_kind.is_some()))
                    && !is_sentence(text);
            export.push_skipped_row(line, is_row, problem);
            continue;
        }
        let mut record = ExportRecord { line, ..ExportRecord::default() };
        for (name, cell) in names.iter().zip(cells).filter(|(name, _)| !name.trim().is_empty()) {
            record.push_property(name.trim(), PropertyValue::from_printed_text(cell), line);
        }
        export.records.push(record);
    }
    export.format = "CSV";
    Some(length)
}
