//! `Export-Csv`, also as a spreadsheet saves it again, and the rows of a query.

use super::console::Line;
use super::table::is_underlined;
use crate::import::record::{Export, Record, Value, column, is_heading, is_state};

/// A longer heading is none.
const LONGEST_NAME: usize = 128;

fn separator(line: &str) -> Option<u8> {
    [b',', b';', b'\t', b'|'].into_iter().find(|separator| {
        let cells: Vec<&str> = line.split(char::from(*separator)).collect();
        !line.contains(" : ") && cells.iter().all(|cell| cell.len() <= LONGEST_NAME) && is_heading(&cells)
    })
}

/// One heading with its rows. Gives the number of their lines.
pub(super) fn read(lines: &[Line<'_>], export: &mut Export) -> Option<usize> {
    let delimiter = separator(lines.first()?.text)?;
    let is_row = |at: &usize| separator(lines[*at].text).is_none() && !is_underlined(&lines[*at..]);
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
    for row in reader.records().map_while(Result::ok) {
        let line =
            row.position().and_then(|at| lines.get(at.line() as usize - 1)).unwrap_or(&lines[0]).number;
        if row.iter().all(|cell| cell.trim_matches([' ', '-', ':']).is_empty()) {
            continue;
        }
        if row.len() < named || row.iter().skip(names.len()).any(|cell| !cell.trim().is_empty()) {
            let is_row = row.iter().any(is_state) || !has_states && row.len() > 1;
            export.skip_row(line, is_row, "a row with another number of cells than its heading");
            continue;
        }
        let mut record = Record { line, ..Record::default() };
        for (name, cell) in names.iter().zip(&row).filter(|(name, _)| !name.trim().is_empty()) {
            // After a blank, quotes are left in the cell.
            let cell = if cell.starts_with(" \"") { cell.trim().trim_matches('"') } else { cell };
            record.put(name.trim(), Value::printed(cell), line);
        }
        export.records.push(record);
    }
    export.format = "CSV";
    Some(length)
}
