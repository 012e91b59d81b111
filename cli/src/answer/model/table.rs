//! A table of an answer, which keeps for `-v` the rows that the short answer leaves out.

use crate::json::answer::TableV1;

#[derive(Debug, Clone, Default)]
pub(crate) struct Table {
    pub(crate) shown: TableV1,
    /// Empty if no row was left out, or if they were not kept.
    all_rows: Vec<Vec<String>>,
}

impl Table {
    /// Shows the first `most` rows, and counts the rest.
    pub(crate) fn of(columns: &[&str], rows: Vec<Vec<String>>, most: usize) -> Table {
        let all_rows = if rows.len() > most { rows.clone() } else { Vec::new() };
        Table { shown: TableV1::of(columns, rows, most), all_rows }
    }

    /// Sets the number of rows that were left out.
    pub(crate) fn with_more(mut self, more: usize) -> Table {
        self.shown.more = more;
        self
    }

    /// Puts back the rows that were left out.
    pub(super) fn expand(&mut self) {
        if !self.all_rows.is_empty() {
            self.shown.rows = std::mem::take(&mut self.all_rows);
            self.shown.more = 0;
        }
    }
}
