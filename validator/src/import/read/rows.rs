//! Reads the lines below the heading of a table. A line is a row only if its cells fit their columns.

use super::console::{Context, Line};
use super::grid::ScreenLine;
use super::prose::{is_prose, is_sentence};
use super::query::has_mode;
use super::schema::{Column, Layout, Schema};
use super::table::has_gap;
use super::words::{self, split_at_gaps};
use super::wrap::{Pieces, Widths, is_balanced};
use crate::import::record::{Export, Kind};
use crate::import::states::{has_state, is_state};

const DOES_NOT_FIT: &str = "a row that does not fit the columns of its table";
/// The marks with which people add a remark to a row.
const REMARKS: [&str; 7] = [" <-", " <=", " <<", " \u{2190}", " <\u{2014}", " <\u{2013}", "  # "];

/// Cuts off a remark at the end of a row.
pub(super) fn without_remark(row: &str) -> &str {
    REMARKS.iter().filter_map(|mark| row.find(mark)).min().map_or(row, |end| row[..end].trim_end())
}

/// Whether a line that was not read is more likely a damaged row than a remark.
pub(super) fn is_damaged_row(line: &Line<'_>, context: &Context<'_>) -> bool {
    let is_cut_off = context.is_unterminated(line.number) && !is_prose(line.text.trim());
    let has_printed_state =
        line.text.split_whitespace().any(|word| !word.starts_with(char::is_lowercase) && is_state(word));
    let is_elision = line.text.trim().trim_matches(['.', '\u{2026}', '[', ']', '(', ')']).is_empty();
    is_cut_off || is_elision || (has_gap(line.text) || has_printed_state) && !is_sentence(line.text)
}

/// The layout of a table, by which its rows are read.
pub(super) struct Rows<'a> {
    pub(super) schema: &'a Schema,
    /// The blank positions between the columns.
    pub(super) borders: Vec<usize>,
    pub(super) widths: Widths,
    /// Whether the table still has the blanks that align its columns.
    pub(super) is_aligned: bool,
    pub(super) context: &'a Context<'a>,
}

struct Row {
    line: usize,
    cells: Vec<Pieces>,
}

impl Row {
    fn new(line: &Line<'_>, cells: Vec<String>) -> Row {
        Row { line: line.number, cells: cells.into_iter().map(|cell| vec![cell]).collect() }
    }
}

impl Rows<'_> {
    pub(super) fn read(&self, lines: &[Line<'_>], export: &mut Export) {
        let (mut rows, mut unread): (Vec<Row>, Vec<&Line<'_>>) = (Vec::new(), Vec::new());
        let (mut at, mut follows_row) = (0, false);
        let mut wraps = self.context.command.text.to_lowercase().contains(" -wrap");
        while let Some(line) = lines.get(at) {
            let text = without_remark(line.text);
            let next = lines.get(at + 1).map_or("", |next| next.text.trim_start());
            let begins_next_row = !has_state(text) && next.starts_with('(') && has_state(next);
            let above = rows.last_mut().filter(|_| follows_row && !begins_next_row);
            (at, follows_row) = (at + 1, true);
            // Remarks stand below a table, and not between its rows.
            let is_wrap_likely = wraps || has_gap(next) && has_state(next);
            if above.is_some_and(|above| self.append(above, Line { text, ..*line }, is_wrap_likely)) {
                wraps = true;
                continue;
            }
            if let Some(cells) = self.cells(text, at == 1) {
                rows.push(Row::new(line, cells));
            } else if let Some(several) = words::split_run_together(text, self.schema, self.context.known) {
                rows.extend(several.into_iter().map(|cells| Row::new(line, cells)));
            } else if let Some(cells) =
                lines.get(at).and_then(|next| self.cells_of_two_lines(text, next.text))
            {
                rows.push(Row::new(line, cells));
                at += 1;
            } else {
                // The rest of a wrapped name shows that the name above is incomplete.
                if let Some(above) =
                    rows.pop_if(|above| above.line + 1 == line.number && self.is_rest_of_name(text))
                {
                    export.skip_row(above.line, true, DOES_NOT_FIT);
                }
                unread.push(line);
                follows_row = false;
            }
        }
        let is_listing = self.schema.kind.is_some_and(|kind| kind != Kind::Parameter)
            && (!rows.is_empty()
                || lines
                    .iter()
                    .any(|line| has_state(line.text) || self.context.is_unterminated(line.number)));
        for line in unread {
            let is_row = is_listing && is_damaged_row(line, self.context) || has_mode(line.text);
            export.skip_row(line.number, is_row, DOES_NOT_FIT);
        }
        self.add_records(&rows, export);
    }

    fn add_records(&self, rows: &[Row], export: &mut Export) {
        let wrapping = self.widths.wrapping(rows.iter().map(|row| &row.cells[..]));
        // Every resource has a type, so a row without one is cut off, and its last cell may be too.
        let types = self.schema.columns.iter().position(|column| *column == Column::Name(Kind::ResourceType));
        let lacks_type = |row: &Row| types.is_some_and(|at| row.cells[at][0].is_empty());
        let has_types = !rows.iter().all(lacks_type);
        for row in rows {
            if lacks_type(row) && (has_types || self.context.is_unterminated(row.line)) {
                export.skip_row(row.line, true, DOES_NOT_FIT);
                continue;
            }
            let columns = self.schema.columns.iter().copied().enumerate();
            let values = columns
                .zip(&row.cells)
                .map(|(column, pieces)| self.widths.join(column, pieces, wrapping, self.context.known));
            export.records.push(self.schema.record(values, row.line));
        }
    }

    /// Splits a row by its wide gaps, else by position, else by content.
    fn cells(&self, text: &str, is_first: bool) -> Option<Vec<String>> {
        let columns = &self.schema.columns;
        let layout = if has_gap(text) { Layout::Separated } else { Layout::Running };
        // The cmdlets for the cluster's own settings print one row.
        if self.schema.kind == Some(Kind::Cluster)
            && columns.len() > 1
            && !is_first
            && layout == Layout::Running
        {
            return None;
        }
        let fits = |cells: &Vec<String>| {
            self.is_complete(cells, is_first)
                && self.schema.allows(cells, layout)
                && !(is_sentence(text) && self.is_unchecked())
        };
        let by_gaps: Vec<String> = split_at_gaps(text).into_iter().map(str::to_owned).collect();
        let by_content = || {
            let split =
                words::split(text, self.schema, self.context.known).filter(|_| self.has_vocabulary())?;
            (layout == Layout::Separated || !self.is_aligned || is_first || split.score > 0)
                .then_some(split.cells)
        };
        Some(by_gaps)
            .filter(|cells| cells.len() == columns.len() && fits(cells))
            .or_else(|| self.by_position(text).filter(fits))
            .or_else(by_content)
    }

    /// Whether the kind of any column is known.
    fn has_vocabulary(&self) -> bool {
        self.schema.columns.iter().any(|column| *column != Column::Any)
    }

    /// Whether its columns are of a cluster object but allow any names, so that a sentence could fit them.
    fn is_unchecked(&self) -> bool {
        self.schema.columns.iter().all(|column| matches!(column, Column::Name(_) | Column::Host))
    }

    fn by_position(&self, text: &str) -> Option<Vec<String>> {
        // Collapsed blanks can fall on the borders by chance.
        let mut cells = ScreenLine::new(text)
            .cells(&self.borders)
            .filter(|_| self.is_aligned || !self.has_vocabulary())?;
        if self.schema.columns.last() != Some(&Column::Any) {
            // A wide gap after the last cell begins a remark.
            let last = cells.last_mut()?;
            last.truncate(last.find("  ").unwrap_or(last.len()));
        }
        Some(cells)
    }

    /// Whether cells have a name and a state, and are more than a short remark in the first column.
    fn is_complete(&self, cells: &[String], is_first: bool) -> bool {
        let others = || self.schema.columns.iter().zip(cells).skip(1);
        let expects_more =
            others().any(|(column, _)| matches!(column, Column::Host | Column::Id | Column::Name(_)));
        // The end of a key that the console has wrapped ends with `=`.
        !cells[0].is_empty()
            && !cells[0].ends_with('=')
            && others().all(|(column, cell)| *column != Column::State || !cell.is_empty())
            && (is_first && self.schema.kind == Some(Kind::Cluster)
                || !expects_more
                || others().any(|(_, cell)| !cell.is_empty()))
    }

    /// Adds a line to the row above it, if it holds the rest of wrapped cells.
    fn append(&self, above: &mut Row, Line { number, text }: Line<'_>, is_wrap_likely: bool) -> bool {
        // Mail programs wrap a long row as a whole.
        if let (Some(Column::Name(Kind::ResourceType)), Some([start])) =
            (self.schema.columns.last(), above.cells.last_mut().map(Vec::as_mut_slice))
            && !has_state(text)
            && self.context.known.contains(Kind::ResourceType, &format!("{start} {}", text.trim()))
        {
            *start = format!("{start} {}", text.trim()).trim().to_owned();
            return true;
        }
        let Some(cells) = self.by_position(text) else { return false };
        // A remark, or a row that is cut off, also fills only the first cell.
        let is_alone = cells[1..].iter().all(String::is_empty);
        let looks_like_name = cells[0].ends_with(')')
            && (cells[0].starts_with('(') || !is_balanced(&cells[0]))
            || !self.context.is_unterminated(number)
                && (cells[0].contains(char::is_numeric) || self.widths.are_equal());
        if is_alone && (is_prose(&cells[0]) || !is_wrap_likely && !looks_like_name) {
            return false;
        }
        let continues = !self.is_complete(&cells, false)
            && !cells[0].ends_with('=')
            && self.widths.is_continuation(&above.cells, &cells);
        if continues {
            above
                .cells
                .iter_mut()
                .zip(cells)
                .filter(|(_, cell)| !cell.is_empty())
                .for_each(|(pieces, cell)| pieces.push(cell));
        }
        continues
    }

    /// Reads a row that was broken in two by hand or by a mail program.
    fn cells_of_two_lines(&self, first: &str, second: &str) -> Option<Vec<String>> {
        let (first, second) = (first.trim(), second.trim());
        let joined = match second.starts_with('(') {
            true => format!("{first} {second}"),
            false
                if has_gap(first)
                    && has_state(first) != has_state(second)
                    && self.cells(second, false).is_none() =>
            {
                format!("{first}  {second}")
            }
            false => return None,
        };
        Some(words::split(&joined, self.schema, self.context.known).filter(|_| self.has_vocabulary())?.cells)
    }

    fn is_rest_of_name(&self, text: &str) -> bool {
        let text = text.trim();
        self.schema.kind.is_some_and(|kind| matches!(kind, Kind::Group | Kind::Resource))
            && !has_state(text)
            && !is_prose(text)
            && text
                .split(' ')
                .next()
                .is_some_and(|word| word.ends_with(')') && (word.starts_with('(') || !is_balanced(word)))
    }
}
