//! Cuts the rows of a text table at the dashes below its heading, because a cell can be empty or have spaces.

/// The most columns of a table. `sys.dm_exec_connections` has about 20.
pub(super) const MAX_COLUMNS: usize = 200;

/// A table whose headings are in lower case.
pub(super) struct Table {
    pub(super) headings: Vec<String>,
    pub(super) rows: Vec<Vec<String>>,
}

impl Table {
    /// Reads the table whose heading is the first line. An empty line ends it.
    pub(super) fn parse(lines: &[&str]) -> Option<Table> {
        let [heading, dashes, body @ ..] = lines else { return None };
        if !is_dashes(dashes) {
            return None;
        }
        let bytes = dashes.as_bytes();
        let is_start = |at: &usize| bytes[*at] == b'-' && (*at == 0 || bytes[at - 1] != b'-');
        let starts: Vec<usize> = (0..bytes.len()).filter(is_start).take(MAX_COLUMNS).collect();
        let cut = |line: &str| -> Vec<String> {
            let characters: Vec<char> = line.chars().collect();
            let ends = starts.iter().skip(1).copied().chain([usize::MAX]);
            let cell = |(start, end): (&usize, usize)| {
                let text = characters.get(*start..end.min(characters.len())).unwrap_or_default();
                String::from_iter(text).trim().to_owned()
            };
            starts.iter().zip(ends).map(cell).collect()
        };
        let rows = body.iter().take_while(|line| !line.trim().is_empty()).map(|line| cut(line)).collect();
        Some(Table { headings: cut(&heading.to_lowercase()), rows })
    }

    /// Returns the cell of a row below a heading; empty if there is no such column.
    pub(super) fn cell<'a>(&self, row: &'a [String], heading: &str) -> &'a str {
        self.headings
            .iter()
            .position(|known| known == heading)
            .and_then(|at| row.get(at))
            .map_or("", String::as_str)
    }
}

pub(super) fn is_dashes(line: &str) -> bool {
    line.contains("--") && line.chars().all(|character| "- ".contains(character))
}
