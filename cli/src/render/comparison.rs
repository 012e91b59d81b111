//! Renders the detailed measurements behind each cell of the table that `callboard compare` prints.

use std::io::{self, Write};

use callboard_sim::model::time::Millis;
use callboard_text::phrases::display_duration;
use callboard_text::printable;

use crate::answer::compare::table::{CellInWords, Column};
use crate::json::comparison::{
    CellV1, ComparisonV1, MeasurementDetailV1, MeasurementInputV1, ValuePerEstateV1, ValueV1,
};

/// Maximum measurements that `callboard compare` prints for one simulated situation in a table cell. The rest
/// are only in the JSON.
const MAX_PRINTED_MEASUREMENTS: usize = 16;

/// The section names that `--show` accepts.
pub(crate) const SECTION_NAMES: &[&str] = &["measurements", "limits"];

pub(crate) fn print_section(
    table: &ComparisonV1,
    columns: &ValuePerEstateV1<Column>,
    name: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    if name == "limits" {
        return super::print_not_simulated(&table.not_modelled, out);
    }
    for (column, estate) in table.estates.named() {
        let (name, path) = (printable(&estate.name), printable(&estate.path));
        writeln!(
            out,
            "{column:<10}  {name} ({path}), {}: {}",
            estate.placement,
            printable(&estate.measured)
        )?;
    }
    for note in &table.notes {
        writeln!(out, "note: {}", printable(note))?;
    }

    for row in &table.rows {
        writeln!(out, "\n{} {}", row.row, row.title)?;
        for ((name, cell), (_, column)) in row.cells.named().zip(columns.named()) {
            match column.in_words(row) {
                Some(words) => print_words(name, &words, out)?,
                None => print_cell(name, cell, out)?,
            }
        }
    }
    Ok(())
}

fn print_words(column: &str, words: &CellInWords, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "  {column:<10}  {}", printable(&words.detail))?;
    words.conditions.iter().try_for_each(|condition| writeln!(out, "    - {}", printable(condition)))
}

fn print_cell(column: &str, cell: &CellV1, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "  {column:<10}  {}: {}", format_cell_value(cell), printable(&cell.detail))?;
    let mut printed = vec![cell.detail.as_str()];
    for parts in cell.parts.chunk_by(|one, next| one.when == next.when) {
        let when = &parts[0].when;
        let parts: Vec<String> = parts
            .chunk_by(|one, next| one.what == next.what)
            .take(MAX_PRINTED_MEASUREMENTS)
            .map(|parts| format_measurement(parts, &mut printed))
            .chain((parts.len() > MAX_PRINTED_MEASUREMENTS).then(|| "more with `--format json`".to_owned()))
            .collect();
        writeln!(out, "              {}: {}", printable(when), printable(&parts.join("; ")))?;
    }
    for condition in &cell.conditions {
        writeln!(out, "    - {}", printable(condition))?;
    }
    let inputs: Vec<String> = cell.inputs.iter().map(format_input_parameter).collect();
    if !inputs.is_empty() {
        writeln!(out, "    made with {}", printable(&inputs.join("; ")))?;
    }
    Ok(())
}

/// Formats the values that `callboard compare` measured for one object, followed by their explanation unless
/// that is already in `printed`.
fn format_measurement<'a>(parts: &'a [MeasurementDetailV1], printed: &mut Vec<&'a str>) -> String {
    let values: Vec<String> =
        parts.iter().map(|part| format_value(&part.value, part.of, part.unit)).collect();
    let detail = parts[0].detail.as_str();
    let is_new = !detail.is_empty() && !printed.contains(&detail);
    printed.push(detail);
    let detail = if is_new { format!(" ({detail})") } else { String::new() };
    format!("{} {}{detail}", parts[0].what, values.join(", "))
}

fn format_input_parameter(input: &MeasurementInputV1) -> String {
    let assumed = if input.assumed { " (assumed)" } else { "" };
    format!("{} = {}{assumed}", input.name, input.value)
}

/// Formats the value of a cell in the table of `callboard compare`, and marks it if it depends on assumed
/// parameters.
fn format_cell_value(cell: &CellV1) -> String {
    let assumed = if cell.assumed { " (assumed)" } else { "" };
    format!("{}{assumed}", format_value(&cell.value, None, cell.unit))
}

/// Formats a measured value: a time as a duration, another number with its unit, and a keyword unchanged.
fn format_value(value: &ValueV1, total: Option<u64>, unit: &str) -> String {
    match value {
        ValueV1::Number(number) if unit == "ms" => display_duration(Millis(*number)),
        ValueV1::Number(number) => {
            let total = total.map_or(String::new(), |total| format!("of {total} "));
            format!("{number} {total}{unit}")
        }
        ValueV1::Word(word) => word.clone(),
    }
}
