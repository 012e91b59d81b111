//! Reads the lines below the heading of a table. A line is a row only if its cells fit their columns.

use super::console::{ConsoleLine, ConsoleParseContext};
use super::grid::ScreenLine;
use super::prose::{is_prose, is_sentence};
use super::query::looks_like_row;
use super::schema::{CellSpacing, ColumnType, TableSchema};
use super::table::has_wide_gap;
use super::words::{self, split_at_gaps};
use super::wrap::{ColumnWidths, WrappedCellLines, has_balanced_brackets};
use crate::record::{ObjectKind, ParsedExport};
use crate::states::{contains_state_name, is_state_name};

const ROW_MISMATCH_MESSAGE: &str = "a row that does not fit the columns of its table";
/// The arrows and comment marks with which people add a remark to a pasted table row.
const TRAILING_COMMENT_MARKERS: [&str; 7] =
    [" <-", " <=", " <<", " \u{2190}", " <\u{2014}", " <\u{2013}", "  # "];

/// Removes a remark such as `<- this one` from the end of a pasted table row.
pub(super) fn strip_row_remark(row: &str) -> &str {
    TRAILING_COMMENT_MARKERS
        .iter()
        .filter_map(|mark| row.find(mark))
        .min()
        .map_or(row, |end| row[..end].trim_end())
}

/// Whether an unreadable line in a table is more likely a damaged row than somebody's remark.
pub(super) fn is_damaged_row(line: &ConsoleLine<'_>, context: &ConsoleParseContext<'_>) -> bool {
    let is_cut_off = context.is_unterminated_last_line(line.number) && !is_prose(line.text.trim());
    let has_printed_state =
        line.text.split_whitespace().any(|word| !word.starts_with(char::is_lowercase) && is_state_name(word));
    let is_elision = line.text.trim().trim_matches(['.', '\u{2026}', '[', ']', '(', ')']).is_empty();
    is_cut_off || is_elision || (has_wide_gap(line.text) || has_printed_state) && !is_sentence(line.text)
}

/// Parses the rows of one `Format-Table` table, given its columns and their positions.
pub(super) struct RowReader<'a> {
    pub(super) schema: &'a TableSchema,
    /// The screen positions of the blanks between the table's columns.
    pub(super) column_borders: Vec<usize>,
    pub(super) column_widths: ColumnWidths,
    /// Whether the table still has the blanks that align its columns.
    pub(super) has_aligned_columns: bool,
    pub(super) parse_context: &'a ConsoleParseContext<'a>,
}

struct TableRow {
    line: usize,
    cells: Vec<WrappedCellLines>,
}

impl TableRow {
    fn new(line: &ConsoleLine<'_>, cells: Vec<String>) -> TableRow {
        TableRow { line: line.number, cells: cells.into_iter().map(|cell| vec![cell]).collect() }
    }
}

impl RowReader<'_> {
    pub(super) fn read_rows(&self, lines: &[ConsoleLine<'_>], export: &mut ParsedExport) {
        let (mut rows, mut unread): (Vec<TableRow>, Vec<&ConsoleLine<'_>>) = (Vec::new(), Vec::new());
        let (mut at, mut follows_row) = (0, false);
        let mut wraps = self.parse_context.command.text.to_lowercase().contains(" -wrap");
        while let Some(line) = lines.get(at) {
            let text = strip_row_remark(line.text);
            let next = lines.get(at + 1).map_or("", |next| next.text.trim_start());
            let begins_next_row =
                !contains_state_name(text) && next.starts_with('(') && contains_state_name(next);
            let above = rows.last_mut().filter(|_| follows_row && !begins_next_row);
            (at, follows_row) = (at + 1, true);
            // Remarks stand below a table, and not between its rows.
            let is_wrap_likely = wraps || has_wide_gap(next) && contains_state_name(next);
            if above.is_some_and(|above| {
                self.append_wrapped_line(above, ConsoleLine { text, ..*line }, is_wrap_likely)
            }) {
                wraps = true;
                continue;
            }
            if let Some(cells) = self.split_row(text, at == 1) {
                rows.push(TableRow::new(line, cells));
            } else if let Some(several) =
                words::split_joined_rows(text, self.schema, self.parse_context.known_names)
            {
                rows.extend(several.into_iter().map(|cells| TableRow::new(line, cells)));
            } else if let Some(cells) =
                lines.get(at).and_then(|next| self.split_two_line_row(text, next.text))
            {
                rows.push(TableRow::new(line, cells));
                at += 1;
            } else {
                // The rest of a wrapped name shows that the name above is incomplete.
                if let Some(above) =
                    rows.pop_if(|above| above.line + 1 == line.number && self.is_wrapped_name_end(text))
                {
                    export.push_skipped_row(above.line, true, ROW_MISMATCH_MESSAGE);
                }
                unread.push(line);
                follows_row = false;
            }
        }
        let is_listing = self.schema.object_kind.is_some_and(|kind| kind != ObjectKind::Parameter)
            && (!rows.is_empty()
                || lines.iter().any(|line| {
                    contains_state_name(line.text)
                        || self.parse_context.is_unterminated_last_line(line.number)
                }));
        for line in unread {
            let is_row = is_listing && is_damaged_row(line, self.parse_context) || looks_like_row(line.text);
            export.push_skipped_row(line.number, is_row, ROW_MISMATCH_MESSAGE);
        }
        self.add_records(&rows, export);
    }

    fn add_records(&self, rows: &[TableRow], export: &mut ParsedExport) {
        let wrapping = self.column_widths.infer_wrap_style(rows.iter().map(|row| &row.cells[..]));
        // Every resource has a type, so a row without one is cut off, and its last cell may be too.
        let types = self
            .schema
            .columns
            .iter()
            .position(|column| *column == ColumnType::ObjectName(ObjectKind::ResourceType));
        let lacks_type = |row: &TableRow| types.is_some_and(|at| row.cells[at][0].is_empty());
        let has_types = !rows.iter().all(lacks_type);
        for row in rows {
            if lacks_type(row) && (has_types || self.parse_context.is_unterminated_last_line(row.line)) {
                export.push_skipped_row(row.line, true, ROW_MISMATCH_MESSAGE);
                continue;
            }
            let columns = self.schema.columns.iter().copied().enumerate();
            let values = columns.zip(&row.cells).map(|(column, pieces)| {
                self.column_widths.join_wrapped_cell(column, pieces, wrapping, self.parse_context.known_names)
            });
            export.records.push(self.schema.build_record(values, row.line));
        }
    }

    /// Splits a table row into cells: at its wide gaps, else by column position, else by content.
    fn split_row(&self, text: &str, is_first: bool) -> Option<Vec<String>> {
        let columns = &self.schema.columns;
        let layout =
            if has_wide_gap(text) { CellSpacing::WideGapsTabsOrQuotes } else { CellSpacing::SingleBlanks };
        // The cmdlets for the cluster's own settings print one row.
        if self.schema.object_kind == Some(ObjectKind::Cluster)
            && columns.len() > 1
            && !is_first
            && layout == CellSpacing::SingleBlanks
        {
            return None;
        }
        let fits = |cells: &Vec<String>| {
            self.is_complete_row(cells, is_first)
                && self.schema.allows_row(cells, layout)
                && !(is_sentence(text) && self.has_only_name_columns())
        };
        let by_gaps: Vec<String> = split_at_gaps(text).into_iter().map(str::to_owned).collect();
        let by_content = || {
            let split = words::split_row_by_content(text, self.schema, self.parse_context.known_names)
                .filter(|_| self.has_typed_column())?;
            (layout == CellSpacing::WideGapsTabsOrQuotes
                || !self.has_aligned_columns
                || is_first
                || split.plausibility_score > 0)
                .then_some(split.cells)
        };
        Some(by_gaps)
            .filter(|cells| cells.len() == columns.len() && fits(cells))
            .or_else(|| self.split_by_position(text).filter(fits))
            .or_else(by_content)
    }

    /// Whether any column of the table restricts its values, for example to states or node names.
    fn has_typed_column(&self) -> bool {
        self.schema.columns.iter().any(|column| *column != ColumnType::AnyText)
    }

    /// Whether all columns of the table hold names, so that a sentence could be mistaken for a row.
    fn has_only_name_columns(&self) -> bool {
        self.schema
            .columns
            .iter()
            .all(|column| matches!(column, ColumnType::ObjectName(_) | ColumnType::HostName))
    }

    fn split_by_position(&self, text: &str) -> Option<Vec<String>> {
        // Collapsed blanks can fall on the borders by chance.
        let mut cells = ScreenLine::new(text)
            .split_at_borders(&self.column_borders)
            .filter(|_| self.has_aligned_columns || !self.has_typed_column())?;
        if self.schema.columns.last() != Some(&ColumnType::AnyText) {
            // A wide gap after the last cell begins a remark.
            let last = cells.last_mut()?;
            last.truncate(last.find("  ").unwrap_or(last.len()));
        }
        Some(cells)
    }

    /// Whether cells form a whole table row: they have an object's name, a state if the table requires one,
    /// and more than a short remark in the first column.
    fn is_complete_row(&self, cells: &[String], is_first: bool) -> bool {
        let others = || self.schema.columns.iter().zip(cells).skip(1);
        let expects_more = others().any(|(column, _)| {
            matches!(column, ColumnType::HostName | ColumnType::Id | ColumnType::ObjectName(_))
        });
        // The end of a key that the console has wrapped ends with `=`.
        !cells[0].is_empty()
            && !cells[0].ends_with('=')
            && others().all(|(column, cell)| *column != ColumnType::State || !cell.is_empty())
            && (is_first && self.schema.object_kind == Some(ObjectKind::Cluster)
                || !expects_more
                || others().any(|(_, cell)| !cell.is_empty()))
    }

    /// Adds a line to the row above it if it holds the rest of wrapped cells, and returns whether it did.
    fn append_wrapped_line(
        &self,
        above: &mut TableRow,
        ConsoleLine { number, text }: ConsoleLine<'_>,
        is_wrap_likely: bool,
    ) -> bool {
        // Mail programs wrap a long row as a whole.
        if let (Some(ColumnType::ObjectName(ObjectKind::ResourceType)), Some([start])) =
            (self.schema.columns.last(), above.cells.last_mut().map(Vec::as_mut_slice))
            && !contains_state_name(text)
            && self
                .parse_context
                .known_names
                .contains(ObjectKind::ResourceType, &format!("{start} {}", text.trim()))
        {
            *start = format!("{start} {}", text.trim()).trim().to_owned();
            return true;
        }
        let Some(cells) = self.split_by_position(text) else { return false };
        // A remark, or a row that is cut off, also fills only the first cell.
        let is_alone = cells[1..].iter().all(String::is_empty);
        let looks_like_name = cells[0].ends_with(')')
            && (cells[0].starts_with('(') || !has_balanced_brackets(&cells[0]))
            || !self.parse_context.is_unterminated_last_line(number)
                && (cells[0].contains(char::is_numeric) || self.column_widths.are_all_equal());
        if is_alone && (is_prose(&cells[0]) || !is_wrap_likely && !looks_like_name) {
            return false;
        }
        let continues = !self.is_complete_row(&cells, false)
            && !cells[0].ends_with('=')
            && self.column_widths.is_continuation(&above.cells, &cells);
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
    fn split_two_line_row(&self, first: &str, second: &str) -> Option<Vec<String>> {
        let (first, second) = (first.trim(), second.trim());
        let joined = match second.starts_with('(') {
            true => format!("{first} {second}"),
            false
                if has_wide_gap(first)
                    && contains_state_name(first) != contains_state_name(second)
                    && self.split_row(second, false).is_none() =>
            {
                format!("{first}  {second}")
            }
            false => return None,
        };
        Some(
            words::split_row_by_content(&joined, self.schema, self.parse_context.known_names)
                .filter(|_| self.has_typed_column())?
                .cells,
        )
    }

    fn is_wrapped_name_end(&self, text: &str) -> bool {
        let text = text.trim();
        self.schema.object_kind.is_some_and(|kind| matches!(kind, ObjectKind::Group | ObjectKind::Resource))
            && !contains_state_name(text)
            && !is_prose(text)
            && text.split(' ').next().is_some_and(|word| {
                word.ends_with(')') && (word.starts_with('(') || !has_balanced_brackets(word))
            })
    }
}
