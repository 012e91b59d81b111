//! Reads the results of T-SQL queries as sqlcmd, Management Studio and PowerShell print or save them.
//!
//! Names can contain the separator, and `sqlcmd -W` does not put cells under their headings. So a row is split
//! by the forms of its columns.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::LazyLock;

use callboard_check::words::names::same_name;

use super::columns::{Column, Form, INSTANCE_COLUMNS, LAYOUTS};
use super::console::ConsoleLine;
use super::grid::{self, ScreenLine};
use super::missing_result;
use super::prose::is_sentence;
use super::table::is_underline;
use crate::hosts::host_of_server_name;
use crate::record::{ExportRecord, ObjectKind, ParsedExport, PropertyValue, RecordProperty};
use crate::views::View;

/// The characters that can separate cells. A blank stands for any number of blanks.
const SEPARATORS: [u8; 5] = *b"\t,;| ";
/// The limit on the cells of a line, far above the columns of any view.
const MAX_CELLS: usize = 128;
pub(super) const FORMAT_NAME: &str = "the query for replicas";

/// Reads one result, with or without its heading, and returns the number of lines consumed. Returns `None` if
/// another reader must handle the layout.
pub(super) fn read_query_result(lines: &[ConsoleLine<'_>], export: &mut ParsedExport) -> Option<usize> {
    let length = match Table::from_heading(lines) {
        Some(table) => table.read_below_heading(lines, export)?,
        None => read_bare_rows(lines, export)?,
    };
    export.format = FORMAT_NAME;
    Some(length + lines[length..].iter().take_while(|line| is_closing(line.text)).count())
}

/// Whether a line has a word that only the rows of a result have.
pub(super) fn looks_like_row(text: &str) -> bool {
    ["SYNCHRONOUS_COMMIT", "CONFIGURATION_ONLY", "CLUSTER_NODE", "_WITNESS"]
        .iter()
        .any(|word| text.contains(word))
}

/// Reads rows that were saved without their heading, which only the results of callboard's own query can be.
fn read_bare_rows(lines: &[ConsoleLine<'_>], export: &mut ParsedExport) -> Option<usize> {
    let first = lines.first()?;
    let layouts = LAYOUTS.iter().filter(|layout| layout.marks.iter().any(|mark| first.text.contains(mark)));
    let tables = layouts.flat_map(|layout| {
        SEPARATORS.map(|separator| Table {
            columns: layout.columns.split(' ').map(Column::named).collect(),
            required: layout.required,
            has_heading: false,
            separator,
            borders: Vec::new(),
        })
    });
    let fits = |table: &Table| table.parse_row(first).is_some();
    let mut merged =
        tables.clone().filter(|table| table.separator != b' ').map(Table::with_registered_server);
    let table = match tables.clone().find(fits) {
        // A name can contain the separator, but that of a node can't.
        Some(table) if table.columns[0].name == "member_name" => merged
            .find(|other| other.columns.len() == table.columns.len() + 1 && fits(other))
            .unwrap_or(table),
        Some(table) => table,
        None => merged.find(fits).or_else(|| find_instance_table(lines))?,
    };
    let count = export.records.len();
    export.records.extend(lines.iter().map_while(|line| table.parse_row(line)));
    Some(export.records.len() - count)
}

/// Recognizes the rows of the instances by their repeated names: a stand-alone one has that of its node three times.
fn find_instance_table(lines: &[ConsoleLine<'_>]) -> Option<Table> {
    /// The rows of failover cluster instances can come first.
    const SEARCHED_ROWS: usize = 64;
    let words = lines.first()?.text.as_bytes().split(|byte| SEPARATORS.contains(byte));
    if !matches!(words.filter(|word| !word.is_empty()).take(5).count(), 3 | 4) {
        return None;
    }
    let tables = SEPARATORS.into_iter().filter(|separator| lines[0].text.as_bytes().contains(separator));
    let tables = tables.map(|separator| Table {
        columns: INSTANCE_COLUMNS.split(' ').map(Column::named).collect(),
        required: 3,
        has_heading: false,
        separator,
        borders: Vec::new(),
    });
    let runs_there = |row: &ExportRecord| {
        let nodes = row.sql_value(&["possiblenode"]).zip(row.sql_value(&["currentnode"]));
        nodes.is_some_and(|(possible, current)| same_name(possible, current))
    };
    let is_stand_alone = |row: &ExportRecord| {
        let names = row.sql_value(&["instancename"]).zip(row.sql_value(&["possiblenode"]));
        names.is_some_and(|(instance, node)| same_name(host_of_server_name(instance), node))
    };
    tables.flat_map(|table| [table.clone(), table.with_registered_server()]).find(|table| {
        let rows = || lines.iter().take(SEARCHED_ROWS).map_while(|line| table.parse_row(line));
        let Some(first) = rows().next() else { return false };
        let mut of_first = rows().take_while(|row| row.get("instancename") == first.get("instancename"));
        of_first.any(|row| runs_there(&row)) && rows().any(|row| runs_there(&row) && is_stand_alone(&row))
    })
}

/// The layout of one result in a file.
#[derive(Clone)]
struct Table {
    columns: Vec<Column>,
    /// The number of columns that every row has. Without a heading, it is open how many more the release of
    /// SQL Server adds.
    required: usize,
    has_heading: bool,
    separator: u8,
    /// The screen positions between the columns, if dashes show them.
    borders: Vec<usize>,
}

impl Table {
    fn from_heading(lines: &[ConsoleLine<'_>]) -> Option<Table> {
        let text = Some(lines.first()?.text).filter(|text| text.contains('_') && !looks_like_row(text))?;
        let is_name = |name: &String| name.trim().chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
        let mut tables = SEPARATORS.into_iter().filter_map(|separator| {
            let names = split_cells(text, separator)?;
            let (added, names) = names.split_at(count_added_headings(&names));
            if !names.iter().all(is_name) {
                return None;
            }
            // Between blanks, the words of the added headings cannot be told from each other.
            let added_columns = if separator == b' ' { added.len().min(1) } else { added.len() };
            let columns: Vec<Column> = (0..added_columns)
                .map(|_| Column::unnamed(Form::Name))
                .chain(names.iter().map(|name| Column::named(name.trim())))
                .collect();
            Some(Table {
                required: columns.len(),
                columns,
                has_heading: true,
                separator,
                borders: Vec::new(),
            })
        });
        tables.find(|table| table.lists_replicas() || table.view().is_some())
    }

    fn with_registered_server(mut self) -> Table {
        self.columns.insert(0, Column::unnamed(Form::Word));
        self.required += 1;
        self
    }

    fn sample(&self) -> ExportRecord {
        let record = ExportRecord::default();
        self.columns.iter().fold(record, |record, column| record.with_text_property(&column.name, ""))
    }

    fn view(&self) -> Option<View> {
        View::of(&self.sample())
    }

    fn lists_replicas(&self) -> bool {
        self.sample().infer_kind() == Some(ObjectKind::Replica)
    }

    fn read_below_heading(mut self, lines: &[ConsoleLine<'_>], export: &mut ParsedExport) -> Option<usize> {
        let start = 1 + usize::from(lines.get(1).is_some_and(|line| is_dashes(line.text)));
        if start == 2 && self.separator == b' ' {
            let rows = (start..lines.len()).take_while(|at| !ends_result(&lines[*at..]));
            let rows = rows.map(|at| ScreenLine::new(lines[at].text));
            let mut headings = ScreenLine::new(lines[0].text).word_spans();
            headings.drain(..headings.len().saturating_sub(self.columns.len()));
            self.borders = grid::find_column_borders(&headings, rows);
        }
        let (mut rows, mut damaged, mut length) = (Vec::new(), Vec::new(), start);
        while let Some(gap) = lines[length..].iter().position(|line| !is_empty_row(line.text)) {
            let rest = &lines[length + gap..];
            if ends_result(rest) {
                break;
            }
            match self.parse_row(&rest[0]) {
                Some(row) if gap == 0 || self.tells_rows_from_text() => rows.push(row),
                None if gap == 0 && self.is_damaged_row(rest[0].text) => damaged.push(rest[0].number),
                _ => break,
            }
            length += gap + 1;
        }
        // The readers of tables know more of what mail and forums do to them.
        if self.lists_replicas() && rows.is_empty() && !damaged.is_empty() {
            return None;
        }
        if rows.is_empty() && damaged.is_empty() {
            missing_result::report_empty_result(self.view(), &lines[0], &lines[length..], export);
        }
        for line in damaged {
            export.push_skipped_row(line, true, "a row that does not fit the columns of its result");
        }
        export.records.extend(rows);
        Some(length)
    }

    /// Whether no remark below the result could pass for one of its rows.
    fn tells_rows_from_text(&self) -> bool {
        self.separator != b' ' || self.columns.iter().any(|column| column.form.is_distinctive())
    }

    fn is_damaged_row(&self, text: &str) -> bool {
        looks_like_row(text) || text.trim().contains(char::from(self.separator)) && !is_sentence(text)
    }

    fn parse_row(&self, line: &ConsoleLine<'_>) -> Option<ExportRecord> {
        let cells = split_cells(line.text, self.separator)?;
        let by_form = || {
            let spans = Splitter { table: self, cells: &cells, dead_ends: BTreeSet::new() }.split(0, 0)?;
            let values = spans.into_iter().rev().map(|span| self.join(&cells[span]));
            Some(values.map(PropertyValue::Text).collect::<Vec<_>>())
        };
        // PowerShell leaves the cells of NULL blank, so its tables must be read by position.
        let by_position = || {
            let cells = ScreenLine::new(line.text).split_at_borders(&self.borders)?;
            let values: Vec<_> = cells.iter().map(|cell| PropertyValue::from_printed_text(cell)).collect();
            let fits = |((column, cell), value): ((&Column, &String), &PropertyValue)| {
                *value == PropertyValue::Unreadable || column.form.allows(cell)
            };
            (cells.len() == self.columns.len() && self.columns.iter().zip(&cells).zip(&values).all(fits))
                .then_some(values)
        };
        let values = by_position().or_else(by_form)?;
        let mut record = ExportRecord { line: line.number, ..ExportRecord::default() };
        if let Some(PropertyValue::Text(server)) = values.first().filter(|_| self.columns[0].name.is_empty())
        {
            record.registered_server = Some(server.clone());
        }
        for (column, value) in self.columns.iter().zip(values).filter(|(column, _)| !column.name.is_empty()) {
            record.properties.push(RecordProperty {
                name: column.name.clone(),
                normalized_name: column.normalized_name.clone(),
                value,
                line: line.number,
            });
        }
        Some(record)
    }

    /// A name can end with a blank before its next part, so cells are trimmed only once they are joined.
    fn join(&self, cells: &[String]) -> String {
        cells.join(&char::from(self.separator).to_string()).trim().to_owned()
    }
}

/// The search for the cells that make up each column of a row.
struct Splitter<'a> {
    table: &'a Table,
    cells: &'a [String],
    /// The pairs of column and cell from which the rest of the row is known not to fit.
    dead_ends: BTreeSet<(usize, usize)>,
}

impl Splitter<'_> {
    /// Returns the cells of this column and of all later ones, the last column first.
    fn split(&mut self, column: usize, cell: usize) -> Option<Vec<Range<usize>>> {
        let (table, rest) = (self.table, &self.cells[cell..]);
        let Some(form) = table.columns.get(column).map(|column| column.form) else {
            let is_open = table.required < table.columns.len();
            return (is_open || rest.iter().all(|cell| cell.trim().is_empty())).then(Vec::new);
        };
        if rest.is_empty() {
            return (column >= table.required).then(Vec::new);
        }
        if !self.dead_ends.insert((column, cell)) {
            return None;
        }
        // Where the heading and the row have as many cells, only a keyword can show that it is no row.
        let is_exact =
            table.separator != b' ' && table.has_heading && self.cells.len() == table.columns.len();
        let most = if form == Form::Name || table.separator == b' ' { form.most_cells() } else { 1 };
        let most = most.min(rest.len());
        (1..=most).find_map(|count| {
            // A time is one without its `PM` too, so the longest counts.
            let count = if form == Form::Time { most + 1 - count } else { count };
            let text = table.join(&rest[..count]);
            let fits = form.allows(&text);
            if !(fits || is_exact && count == 1 && (!form.is_distinctive() || text.is_empty())) {
                return None;
            }
            let mut spans = self.split(column + 1, cell + count)?;
            spans.push(cell..cell + count);
            Some(spans)
        })
    }
}

/// Counts the headings that Management Studio puts before those of the query when it merges the results of
/// several servers: the registered name and perhaps the login, in the language of the user.
fn count_added_headings(names: &[String]) -> usize {
    let first = names.iter().position(|name| name.contains('_')).unwrap_or_default();
    let (added, own) = names.split_at(first);
    let begins_with = |columns: &str| {
        columns
            .split(' ')
            .take(5)
            .enumerate()
            .all(|(at, name)| own.get(at).is_some_and(|own| own.trim() == name))
    };
    let is_of_query = LAYOUTS.iter().map(|layout| layout.columns).chain([INSTANCE_COLUMNS]).any(begins_with);
    // People's own queries begin with the name of the group.
    if is_of_query && added.iter().all(|name| name.trim() != "name") { first } else { 0 }
}

fn split_cells(text: &str, separator: u8) -> Option<Vec<String>> {
    let cells: Vec<String> = if separator == b' ' {
        text.split_whitespace().take(MAX_CELLS + 1).map(str::to_owned).collect()
    } else {
        let text = Some(text.trim_matches(' ')).filter(|text| text.contains(char::from(separator)))?;
        let mut builder = csv::ReaderBuilder::new();
        let mut reader = builder.delimiter(separator).has_headers(false).from_reader(text.as_bytes());
        reader.records().next()?.ok()?.iter().take(MAX_CELLS + 1).map(str::to_owned).collect()
    };
    (2..=MAX_CELLS).contains(&cells.len()).then_some(cells)
}

fn is_dashes(text: &str) -> bool {
    !text.contains(char::is_alphanumeric)
        && text.contains('-')
        && is_underline(&text.replace([',', ';', '|', ':'], " "))
}

fn is_empty_row(text: &str) -> bool {
    text.trim_matches([' ', '\t', ',', ';']).is_empty()
}

/// Whether a line is one that the tools print below a result, such as `(6 rows affected)` in any language.
fn is_closing(text: &str) -> bool {
    let text = text.trim();
    text.is_empty() || text.starts_with('(') && text.ends_with(')') || text.starts_with("Completion time:")
}

/// Whether something other than a row begins here. No empty line needs to part two results.
fn ends_result(lines: &[ConsoleLine<'_>]) -> bool {
    let text = lines[0].text;
    is_closing(text)
        || missing_result::begins_message(text)
        || lines.get(1).is_some_and(|next| is_dashes(next.text)) && !looks_like_row(text)
        || Table::from_heading(lines).is_some()
}

/// Whether a line is from the text of the query, whose lists of columns look like the header of a CSV file.
pub(super) fn is_line_of_query(text: &str) -> bool {
    static LINES: LazyLock<BTreeSet<&str>> =
        LazyLock::new(|| crate::REPLICA_QUERY.lines().map(str::trim).collect());
    LINES.contains(text.trim())
}
