//! Reads delimited text: `Export-Csv`, the same saved by a spreadsheet, and tables from wikis.

use super::command::Command;
use super::console::{Line, begins_block};
use super::prose::is_sentence;
use super::schema::{Layout, Schema};
use crate::import::record::{Export, Record, Value, column, is_heading};
use crate::import::states::is_state;

/// The length limit for a column name; a line with a longer cell is not a heading.
const MAX_NAME_LENGTH: usize = 128;

fn separator(line: &str) -> Option<u8> {
    [b',', b';', b'\t', b'|'].into_iter().find(|separator| {
        let cells: Vec<&str> = line.split(char::from(*separator)).collect();
        !line.contains(" : ") && cells.iter().all(|cell| cell.len() <= MAX_NAME_LENGTH) && is_heading(&cells)
    })
}

/// Reads one heading with its rows, and returns the number of their lines.
pub(super) fn read(lines: &[Line<'_>], export: &mut Export) -> Option<usize> {
    let delimiter = separator(lines.first()?.text)?;
    let mut is_inside_quotes = false;
    let is_row = |at: &usize| {
        let text = lines[*at].text;
        let has_cells = text.contains(char::from(delimiter)) && !text.contains(" : ");
        let is_row =
            separator(text).is_none() && (is_inside_quotes || has_cells || !begins_block(&lines[*at..]));
        is_inside_quotes ^= text.matches('"').count() % 2 == 1;
        is_row
    };
    let length = 1 + (1..lines.len()).take_while(is_row).count();
    let lines: Vec<&Line<'_>> = lines[..length].iter().filter(|line| !line.text.is_empty()).collect();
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
    let has_states = names.iter().any(|name| column(name) == "state");
    let schema = Schema::new(names.iter().map(|name| name.trim().to_owned()).collect(), &Command::default());
    // A quote that is never closed shows that the file is cut off.
    let has_open_quote = text.matches('"').count() % 2 == 1 && lines[0].text.contains('"');
    let mut rows = reader.records().map_while(Result::ok).peekable();
    while let Some(row) = rows.next() {
        let Line { number: line, text } =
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
        let layout = if could_be_sentence && is_sentence(text) { Layout::Running } else { Layout::Separated };
        let is_cut_off = has_open_quote && rows.peek().is_none();
        let problem = if is_cut_off
            || cells.len() < named
            || cells.iter().skip(names.len()).any(|cell| !cell.is_empty())
        {
            Some("a row with another number of cells than its heading")
        } else {
            (!schema.allows(&cells, layout) || schema.is_footer(&cells))
                .then_some("a row that does not fit the columns of its table")
        };
        if let Some(problem) = problem {
            let is_row = is_cut_off
                || (cells.iter().any(|cell| is_state(cell))
                    || cells.len() > 1 && (!has_states || schema.kind.is_some()))
                    && !is_sentence(text);
            export.skip_row(line, is_row, problem);
            continue;
        }
        let mut record = Record { line, ..Record::default() };
        for (name, cell) in names.iter().zip(cells).filter(|(name, _)| !name.trim().is_empty()) {
            record.put(name.trim(), Value::printed(cell), line);
        }
        export.records.push(record);
    }
    export.format = "CSV";
    Some(length)
}
