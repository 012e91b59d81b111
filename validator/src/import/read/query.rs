//! Reads the result of the T-SQL query for availability replicas from sqlcmd or Management Studio, with or
//! without its heading.

use super::console::ConsoleLine;
use super::table::is_underline;
use crate::import::record::{
    ExportRecord, ObjectKind, ParsedExport, PropertyValue, is_guid, lowercase_alphanumerics,
};

/// The result columns of `query.sql`, the T-SQL query for availability replicas. Later releases of SQL Server
/// add more columns of `sys.availability_groups` at the end.
const QUERY_COLUMNS: [&str; 25] = [
    "replica_server_name",
    "availability_mode_desc",
    "failover_mode_desc",
    "session_timeout",
    "role_desc",
    "database_name",
    "is_failover_ready",
    "synchronization_state_desc",
    "last_commit",
    "group_id",
    "name",
    "resource_id",
    "resource_group_id",
    "failure_condition_level",
    "health_check_timeout",
    "automated_backup_preference",
    "automated_backup_preference_desc",
    "version",
    "basic_features",
    "dtc_support",
    "db_failover",
    "is_distributed",
    "cluster_type",
    "cluster_type_desc",
    "required_synchronized_secondaries_to_commit",
];
const DATABASE_COLUMN: usize = 5;
const GROUP_ID_COLUMN: usize = 9;
/// The four columns of the shorter T-SQL query for availability replicas that callboard 0.1.0 told users to
/// run.
const LEGACY_QUERY_COLUMNS: [&str; 4] =
    ["name", "replica_server_name", "availability_mode_desc", "failover_mode_desc"];
/// The characters that can separate the cells of a pasted T-SQL result. A blank stands for any number of
/// blanks.
const CELL_SEPARATORS: [u8; 5] = [b'\t', b',', b';', b'|', b' '];
const FORMAT_NAME: &str = "the query for replicas";

/// Reads one result of the T-SQL query for availability replicas, and returns the number of lines consumed.
/// Returns `None` if another reader must handle the layout.
pub(super) fn read_query_result(lines: &[ConsoleLine<'_>], export: &mut ParsedExport) -> Option<usize> {
    let first = lines.first()?.text;
    let has_heading = CELL_SEPARATORS.iter().any(|separator| {
        first.contains(QUERY_COLUMNS[0]) && is_query_heading(&split_cells(first, *separator))
    });
    let is_dashes = |line: &ConsoleLine<'_>| is_underline(&line.text.replace([',', ';', '|'], " "));
    let skipped = if has_heading { 1 + usize::from(lines.get(1).is_some_and(is_dashes)) } else { 0 };
    let rows: Vec<ExportRecord> = lines[skipped..].iter().map_while(parse_replica_row).collect();
    // PowerShell leaves the cells of NULL blank, so its tables must be read by position.
    let is_whole = lines.get(skipped + rows.len()).is_none_or(|next| !contains_availability_mode(next.text));
    if rows.is_empty() || has_heading && !is_whole {
        return None;
    }
    let length = skipped + rows.len();
    export.records.extend(rows);
    export.format = FORMAT_NAME;
    let is_closing = |line: &&ConsoleLine<'_>| {
        let text = line.text.trim();
        text.is_empty()
            || text.starts_with('(') && text.ends_with(')')
            || text.starts_with("Completion time:")
    };
    Some(length + lines[length..].iter().take_while(is_closing).count())
}

fn is_query_heading(cells: &[String]) -> bool {
    let begins_with = |columns: &[&str]| {
        cells.iter().zip(columns).all(|(cell, name)| cell.trim().eq_ignore_ascii_case(name))
    };
    cells.len() > GROUP_ID_COLUMN + 1 && begins_with(&QUERY_COLUMNS)
        || cells.len() == LEGACY_QUERY_COLUMNS.len() && begins_with(&LEGACY_QUERY_COLUMNS)
}

/// Whether a line contains an availability mode, as every row of the replica query does.
pub(super) fn contains_availability_mode(text: &str) -> bool {
    text.contains("SYNCHRONOUS_COMMIT") || text.contains("CONFIGURATION_ONLY")
}

fn is_availability_mode(cell: &str) -> bool {
    ["SYNCHRONOUS_COMMIT", "ASYNCHRONOUS_COMMIT", "CONFIGURATION_ONLY"].contains(&cell)
}

fn split_cells(text: &str, separator: u8) -> Vec<String> {
    if separator == b' ' {
        return text.split_whitespace().map(str::to_owned).collect();
    }
    let mut reader =
        csv::ReaderBuilder::new().delimiter(separator).has_headers(false).from_reader(text.trim().as_bytes());
    let row = reader.records().next().and_then(Result::ok).unwrap_or_default();
    // A name can end with a blank before its next part, so cells are trimmed only once they are joined.
    row.iter().map(str::to_owned).collect()
}

fn parse_replica_row(line: &ConsoleLine<'_>) -> Option<ExportRecord> {
    if !contains_availability_mode(line.text) {
        return None;
    }
    let (names, values) = CELL_SEPARATORS.into_iter().find_map(|separator| {
        let (cells, separator_text) = (split_cells(line.text, separator), char::from(separator).to_string());
        let long =
            parse_current_format_row(&cells, &separator_text).map(|values| (&QUERY_COLUMNS[..], values));
        long.or_else(|| Some((&LEGACY_QUERY_COLUMNS[..], parse_legacy_format_row(&cells, &separator_text)?)))
    })?;
    let mut record = ExportRecord::new(ObjectKind::Replica, line.number);
    for (name, value) in names.iter().zip(values) {
        record.push_property(name, PropertyValue::Text(value.trim().to_owned()), line.number);
    }
    Some(record)
}

/// Splits a result row of `query.sql` into its values. Database and availability group names may contain the
/// separator, so their ends are found from the neighboring cells.
fn parse_current_format_row(cells: &[String], separator: &str) -> Option<Vec<String>> {
    let id = GROUP_ID_COLUMN + cells.get(GROUP_ID_COLUMN..)?.iter().position(|cell| is_guid(cell.trim()))?;
    let is_flag = |cell: &String| {
        ["0", "1", "", "null", "true", "false", "wahr", "falsch"]
            .contains(&lowercase_alphanumerics(cell).as_str())
    };
    let state = id - 2 - usize::from(cells[id - 3] == "NOT");
    let ready = state - 1;
    if !is_availability_mode(cells[1].trim())
        || ready <= DATABASE_COLUMN
        || separator == " " && !is_flag(&cells[ready])
    {
        return None;
    }
    let ends_name = |cell: &String| is_guid(cell.trim()) || ["NULL", ""].contains(&cell.trim());
    let rest = id + 2 + cells.get(id + 2..)?.iter().take_while(|cell| !ends_name(cell)).count();
    let joined = [DATABASE_COLUMN..ready, ready..state, state..id - 1, id - 1..id, id..id + 1, id + 1..rest];
    let middle = joined.into_iter().map(|span| cells[span].join(separator));
    Some(
        cells[..DATABASE_COLUMN].iter().cloned().chain(middle).chain(cells[rest..].iter().cloned()).collect(),
    )
}

fn parse_legacy_format_row(cells: &[String], separator: &str) -> Option<Vec<String>> {
    let [name @ .., replica, availability, failover] = cells else { return None };
    let is_failover_mode = ["AUTOMATIC", "MANUAL", "EXTERNAL"].contains(&failover.trim());
    (!name.is_empty() && is_availability_mode(availability.trim()) && is_failover_mode)
        .then(|| vec![name.join(separator), replica.clone(), availability.clone(), failover.clone()])
}
