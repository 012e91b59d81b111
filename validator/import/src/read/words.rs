//! Splits a row of a console table into cells by their content, for when pasting has destroyed the alignment.

use std::cmp::Reverse;

use super::known::KnownNames;
use super::prose::is_lowercase_word;
use super::schema::{CellSpacing, ColumnType, TableSchema};
use super::wrap::has_balanced_brackets;
use crate::record::ObjectKind;
use crate::states::is_state_name;

const MAX_WORDS_PER_ROW: usize = 48;
/// The limit on candidate cells that are tried when splitting one row. Real rows need fewer than a hundred.
const MAX_SEARCH_STEPS: usize = 600;
/// The plausibility score for a table cell that is a known resource type. It is higher than that of a known
/// object name, which may be only the start of a longer name.
const RESOURCE_TYPE_MATCH_SCORE: usize = 100;

/// Splits a line at tabs and at runs of blanks.
pub(super) fn split_at_gaps(text: &str) -> Vec<&str> {
    text.split('\t')
        .flat_map(|part| part.split("  "))
        .map(str::trim)
        .filter(|cell| !cell.is_empty())
        .collect()
}

/// One way to divide a table row into cells, with its plausibility.
pub(super) struct RowSplit {
    pub(super) cells: Vec<String>,
    /// The plausibility of this division into cells. It grows with the number of words that belong to names
    /// of known cluster objects.
    pub(super) plausibility_score: usize,
}

/// Splits a line into the cells of a row, preferring the division with the most known names. `None` if none
/// fits or the best two tie.
pub(super) fn split_row_by_content(text: &str, schema: &TableSchema, known: &KnownNames) -> Option<RowSplit> {
    let parts = split_at_gaps(text);
    let words = parts.iter().flat_map(|part| part.split(' ').enumerate().map(|(at, word)| (word, at == 0)));
    let words: Vec<(&str, bool)> = words.take(MAX_WORDS_PER_ROW + 1).collect();
    if words.is_empty() || words.len() > MAX_WORDS_PER_ROW {
        return None;
    }
    let mut search = RowSplitSearch {
        words,
        schema,
        known_names: known,
        cells: Vec::new(),
        candidate_splits: Vec::new(),
        step_count: 0,
    };
    search.fill_next_column(0, 0);
    search.candidate_splits.sort_by_key(|split| Reverse(split.plausibility_score));
    let is_tied = matches!(&search.candidate_splits[..], [best, second, ..] if best.plausibility_score == second.plausibility_score);
    search.candidate_splits.into_iter().next().filter(|_| !is_tied && search.step_count <= MAX_SEARCH_STEPS)
}

/// Splits a line that holds several table rows, because pasting lost the line breaks. The table must have a
/// state column, and only its first column may hold names with blanks.
pub(super) fn split_joined_rows(
    text: &str,
    schema: &TableSchema,
    known: &KnownNames,
) -> Option<Vec<Vec<String>>> {
    let state = schema.columns.iter().position(|column| *column == ColumnType::State)?;
    if !schema.columns[1..].iter().all(|column| column.is_single_word() || *column == ColumnType::State) {
        return None;
    }
    let words: Vec<&str> = text.split_whitespace().collect();
    let (mut rest, mut rows) = (&words[..], Vec::new());
    while !rest.is_empty() {
        let end = rest.iter().position(|word| is_state_name(word))? + schema.columns.len() - state;
        let (row, others) = rest.split_at_checked(end)?;
        rows.push(split_row_by_content(&row.join(" "), schema, known)?.cells);
        rest = others;
    }
    (rows.len() > 1).then_some(rows)
}

/// A depth-first search for all ways to distribute a row's words over the table's columns.
struct RowSplitSearch<'a> {
    /// Each word of the row, and whether a wide gap precedes it.
    words: Vec<(&'a str, bool)>,
    schema: &'a TableSchema,
    known_names: &'a KnownNames,
    cells: Vec<String>,
    candidate_splits: Vec<RowSplit>,
    step_count: usize,
}

impl RowSplitSearch<'_> {
    /// One step of the search that splits a table row into cells: tries each sequence of words from index
    /// `start` as the next cell, and recurses.
    fn fill_next_column(&mut self, start: usize, score: usize) {
        let Some(&column) = self.schema.columns.get(self.cells.len()) else {
            if start == self.words.len() && self.schema.allows_row(&self.cells, CellSpacing::SingleBlanks) {
                self.candidate_splits.push(RowSplit { cells: self.cells.clone(), plausibility_score: score });
            }
            return;
        };
        let unbroken =
            self.words[start..].iter().enumerate().take_while(|(at, (_, gap))| *at == 0 || !gap).count();
        let longest = if column.is_single_word() { unbroken.min(1) } else { unbroken };
        let is_witness = self.schema.object_kind == Some(ObjectKind::Cluster)
            && column == ColumnType::ObjectName(ObjectKind::Resource);
        let may_be_empty = !self.cells.is_empty()
            && (matches!(column, ColumnType::AnyText | ColumnType::DependencyOrList) || is_witness);
        let is_last = self.cells.len() + 1 == self.schema.columns.len();
        for end in start + usize::from(!may_be_empty)..=start + longest {
            if is_last && end < self.words.len() {
                continue;
            }
            self.step_count += 1;
            if self.step_count > MAX_SEARCH_STEPS {
                return;
            }
            let cell = self.words[start..end].iter().map(|(word, _)| *word).collect::<Vec<_>>().join(" ");
            if let Some(more) = self.score_cell(column, &cell, start) {
                self.cells.push(cell);
                self.fill_next_column(end, score + more);
                self.cells.pop();
            }
        }
    }

    /// Rates how well a text fits a table column. Returns `None` if the column can't hold it.
    fn score_cell(&self, column: ColumnType, cell: &str, start: usize) -> Option<usize> {
        if cell.is_empty() {
            return Some(0);
        }
        if !self.schema.allows_cell(column, cell, CellSpacing::SingleBlanks) {
            return None;
        }
        let length = cell.split(' ').count();
        // Otherwise the only word of a witness's name could be taken for the type of quorum.
        if self.schema.column_heading(self.cells.len()) == "QuorumType"
            && !cell.contains("Majority")
            && cell != "DiskOnly"
        {
            return None;
        }
        match column {
            ColumnType::ObjectName(ObjectKind::ResourceType)
                if self.known_names.contains(ObjectKind::ResourceType, cell) =>
            {
                Some(RESOURCE_TYPE_MATCH_SCORE + length)
            }
            ColumnType::ObjectName(kind) if self.is_known_name(kind, cell) => Some(length),
            // Without this, the last word of a role would become the type in a row that is cut off.
            ColumnType::ObjectName(ObjectKind::ResourceType)
                if !self.words[start].1 && self.is_previous_cell_unknown_name() =>
            {
                None
            }
            ColumnType::ObjectName(_) => {
                let has_state =
                    cell.split(' ').any(is_state_name) && self.schema.columns.contains(&ColumnType::State);
                (!has_state && has_balanced_brackets(cell) && !cell.contains("([") && !cell.contains('{'))
                    .then_some(0)
            }
            ColumnType::HostName if self.known_names.contains(ObjectKind::Node, cell) => Some(1),
            ColumnType::HostName if is_lowercase_word(cell) && !self.cells.is_empty() => {
                (!self.known_names.has_name_with_prefix(ObjectKind::Node, "")).then_some(0)
            }
            // `Partially Online` is a state, and not the node `Partially`.
            ColumnType::State => Some((length - 1) * RESOURCE_TYPE_MATCH_SCORE),
            _ => Some(0),
        }
    }

    fn is_known_name(&self, kind: ObjectKind, name: &str) -> bool {
        let has_owners = self.schema.object_kind == Some(ObjectKind::Owners);
        self.known_names.contains(kind, name)
            || has_owners && self.known_names.contains(ObjectKind::Group, name)
    }

    fn is_previous_cell_unknown_name(&self) -> bool {
        let previous = self.schema.columns.iter().zip(&self.cells).next_back();
        matches!(previous, Some((ColumnType::ObjectName(kind), name)) if !self.is_known_name(*kind, name))
    }
}
