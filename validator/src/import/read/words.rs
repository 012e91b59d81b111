//! Splits a row into cells by their content, where pasting has destroyed the alignment.

use std::cmp::Reverse;

use super::known::KnownNames;
use super::prose::is_plain_word;
use super::schema::{Column, Layout, Schema};
use super::wrap::is_balanced;
use crate::import::record::Kind;
use crate::import::states::is_state;

const MAX_WORDS: usize = 48;
/// The number of cells tried for one row. Real rows need fewer than a hundred.
const MAX_STEPS: usize = 600;
/// A known type is better evidence than a known name, which may be the start of a longer one.
const TYPE_SCORE: usize = 100;

/// Splits a line at tabs and at runs of blanks.
pub(super) fn split_at_gaps(text: &str) -> Vec<&str> {
    text.split('\t')
        .flat_map(|part| part.split("  "))
        .map(str::trim)
        .filter(|cell| !cell.is_empty())
        .collect()
}

/// The cells of a row.
pub(super) struct Split {
    pub(super) cells: Vec<String>,
    /// Grows with the number of words that belong to known names.
    pub(super) score: usize,
}

/// Returns the only way to read a line as a row, or the one with the most known names.
pub(super) fn split(text: &str, schema: &Schema, known: &KnownNames) -> Option<Split> {
    let parts = split_at_gaps(text);
    let words = parts.iter().flat_map(|part| part.split(' ').enumerate().map(|(at, word)| (word, at == 0)));
    let words: Vec<(&str, bool)> = words.take(MAX_WORDS + 1).collect();
    if words.is_empty() || words.len() > MAX_WORDS {
        return None;
    }
    let mut search = Search { words, schema, known, cells: Vec::new(), found: Vec::new(), steps: 0 };
    search.extend(0, 0);
    search.found.sort_by_key(|split| Reverse(split.score));
    let is_tied = matches!(&search.found[..], [best, second, ..] if best.score == second.score);
    search.found.into_iter().next().filter(|_| !is_tied && search.steps <= MAX_STEPS)
}

/// Splits several rows that stand on one line. Only the first column may have blanks, and the rows must have states.
pub(super) fn split_run_together(
    text: &str,
    schema: &Schema,
    known: &KnownNames,
) -> Option<Vec<Vec<String>>> {
    let state = schema.columns.iter().position(|column| *column == Column::State)?;
    if !schema.columns[1..].iter().all(|column| column.is_one_word() || *column == Column::State) {
        return None;
    }
    let words: Vec<&str> = text.split_whitespace().collect();
    let (mut rest, mut rows) = (&words[..], Vec::new());
    while !rest.is_empty() {
        let end = rest.iter().position(|word| is_state(word))? + schema.columns.len() - state;
        let (row, others) = rest.split_at_checked(end)?;
        rows.push(split(&row.join(" "), schema, known)?.cells);
        rest = others;
    }
    (rows.len() > 1).then_some(rows)
}

/// A depth-first search for all ways to fill the columns.
struct Search<'a> {
    /// Each word, and whether a wide gap precedes it.
    words: Vec<(&'a str, bool)>,
    schema: &'a Schema,
    known: &'a KnownNames,
    cells: Vec<String>,
    found: Vec<Split>,
    steps: usize,
}

impl Search<'_> {
    /// Tries every cell for the next column that begins at the word `start`.
    fn extend(&mut self, start: usize, score: usize) {
        let Some(&column) = self.schema.columns.get(self.cells.len()) else {
            if start == self.words.len() && self.schema.allows(&self.cells, Layout::Running) {
                self.found.push(Split { cells: self.cells.clone(), score });
            }
            return;
        };
        let unbroken =
            self.words[start..].iter().enumerate().take_while(|(at, (_, gap))| *at == 0 || !gap).count();
        let longest = if column.is_one_word() { unbroken.min(1) } else { unbroken };
        let is_witness = self.schema.kind == Some(Kind::Cluster) && column == Column::Name(Kind::Resource);
        let may_be_empty =
            !self.cells.is_empty() && (matches!(column, Column::Any | Column::Bracketed) || is_witness);
        let is_last = self.cells.len() + 1 == self.schema.columns.len();
        for end in start + usize::from(!may_be_empty)..=start + longest {
            if is_last && end < self.words.len() {
                continue;
            }
            self.steps += 1;
            if self.steps > MAX_STEPS {
                return;
            }
            let cell = self.words[start..end].iter().map(|(word, _)| *word).collect::<Vec<_>>().join(" ");
            if let Some(more) = self.score(column, &cell, start) {
                self.cells.push(cell);
                self.extend(end, score + more);
                self.cells.pop();
            }
        }
    }

    /// Rates a cell, or returns `None` if it can't stand in the column.
    fn score(&self, column: Column, cell: &str, start: usize) -> Option<usize> {
        if cell.is_empty() {
            return Some(0);
        }
        if !self.schema.allows_cell(column, cell, Layout::Running) {
            return None;
        }
        let length = cell.split(' ').count();
        // Otherwise the only word of a witness's name could be taken for the type of quorum.
        if self.schema.name(self.cells.len()) == "QuorumType"
            && !cell.contains("Majority")
            && cell != "DiskOnly"
        {
            return None;
        }
        match column {
            Column::Name(Kind::ResourceType) if self.known.contains(Kind::ResourceType, cell) => {
                Some(TYPE_SCORE + length)
            }
            Column::Name(kind) if self.is_known(kind, cell) => Some(length),
            // Without this, the last word of a role would become the type in a row that is cut off.
            Column::Name(Kind::ResourceType) if !self.words[start].1 && self.follows_unknown_name() => None,
            Column::Name(_) => {
                let has_state = cell.split(' ').any(is_state) && self.schema.columns.contains(&Column::State);
                (!has_state && is_balanced(cell) && !cell.contains("([") && !cell.contains('{')).then_some(0)
            }
            Column::Host if self.known.contains(Kind::Node, cell) => Some(1),
            Column::Host if is_plain_word(cell) && !self.cells.is_empty() => {
                (!self.known.has_prefix(Kind::Node, "")).then_some(0)
            }
            // `Partially Online` is a state, and not the node `Partially`.
            Column::State => Some((length - 1) * TYPE_SCORE),
            _ => Some(0),
        }
    }

    fn is_known(&self, kind: Kind, name: &str) -> bool {
        let has_owners = self.schema.kind == Some(Kind::Owners);
        self.known.contains(kind, name) || has_owners && self.known.contains(Kind::Group, name)
    }

    fn follows_unknown_name(&self) -> bool {
        let previous = self.schema.columns.iter().zip(&self.cells).next_back();
        matches!(previous, Some((Column::Name(kind), name)) if !self.is_known(*kind, name))
    }
}
