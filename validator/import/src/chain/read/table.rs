//! Cuts the rows of a text table at the dashes below its heading, because a cell can be empty or have spaces.

/// The most columns of a table. `sys.dm_exec_connections` has about 20.
pub(super) const MAX_COLUMNS: usize = 200;

pub(super) const SEPARATORS: [char; 4] = ['\t', ',', ';', '|'];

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

    /// Finds the result of a query that has a column, as text, as a grid or as CSV.
    pub(super) fn with_column(lines: &[&str], column: &str) -> Option<Table> {
        let lines = &lines[lines.iter().position(|line| line.to_lowercase().contains(column))?..];
        let end = lines.iter().position(|line| line.starts_with('(')).unwrap_or(lines.len());
        let lines = &lines[..end];
        let table =
            match SEPARATORS.into_iter().find(|one| lines.first().is_some_and(|line| line.contains(*one))) {
                Some(separator) => Table::parse_separated(lines, separator)?,
                None => Table::parse(lines)?,
            };
        table.headings.iter().any(|heading| heading == column).then_some(table)
    }

    fn parse_separated(lines: &[&str], separator: char) -> Option<Table> {
        let text = lines.join("\n");
        let mut reader = csv::ReaderBuilder::new()
            .delimiter(separator.try_into().ok()?)
            .trim(csv::Trim::All)
            .flexible(true)
            .from_reader(text.as_bytes());
        let headings = reader.headers().ok()?.iter().map(str::to_lowercase).collect();
        let rows = reader.records().flatten().filter(|row| !row.iter().all(is_dashes));
        Some(Table { headings, rows: rows.map(|row| row.iter().map(str::to_owned).collect()).collect() })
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
