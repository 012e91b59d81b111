//! Reads the result of a query of `sys.dm_exec_connections` that has the column `auth_scheme`.

use callboard_sim::model::spelling::contains_ignore_case;

use super::table::{MAX_COLUMNS, SEPARATORS, Table, is_dashes};
use crate::chain::facts::Connection;

const COLUMN: &str = "auth_scheme";
const SCHEMES: [&str; 3] = ["KERBEROS", "NTLM", "SQL"];

/// Reads a grid of Management Studio or a CSV file, the text of `sqlcmd`, or a table or list of PowerShell.
pub(super) fn parse(text: &str) -> Vec<Connection> {
    if !contains_ignore_case(text, COLUMN) {
        return Vec::new();
    }

    // The query itself and remarks can stand above the result.
    let lines: Vec<&str> = text.lines().collect();
    let candidates = (0..lines.len()).filter(|at| contains_ignore_case(lines[*at], COLUMN)).take(8);
    let mut tables = candidates
        .flat_map(|at| [parse_list(&lines, at), parse_separated(&lines[at..]), Table::parse(&lines[at..])]);
    tables.find_map(|table| Some(connections(&table?)).filter(|rows| !rows.is_empty())).unwrap_or_default()
}

/// Removes the result from a grid or CSV file. With its column `server_name`, it looks like one about replicas.
pub(crate) fn without_connections(text: &str) -> String {
    let has_cell = |line: &str, values: &[&str]| {
        let mut cells = line.split(SEPARATORS).map(|cell| cell.trim().trim_matches('"'));
        cells.any(|cell| values.iter().any(|value| cell.eq_ignore_ascii_case(value)))
    };
    let mut is_in_result = false;
    let others = text.split_inclusive(['\r', '\n']).filter(|line| {
        is_in_result =
            has_cell(line, &[COLUMN]) || is_in_result && (line.trim().is_empty() || has_cell(line, &SCHEMES));
        !is_in_result
    });
    others.collect()
}

fn connections(table: &Table) -> Vec<Connection> {
    let connection = |row: &Vec<String>| {
        let cell = |heading| table.cell(row, heading).to_uppercase();
        let (scheme, address) = (cell(COLUMN), cell("client_net_address"));
        let is_local = cell("net_transport").starts_with("SHARED")
            || ["<LOCAL MACHINE>", "127.0.0.1", "::1"].contains(&address.as_str())
            || !["", "NULL"].contains(&address.as_str()) && address == cell("local_net_address");
        let server = Some(cell("server_name")).filter(|name| !name.is_empty());
        let is_over_pipe =
            Some(cell("net_transport")).filter(|name| !name.is_empty()).map(|name| name.contains("PIPE"));
        SCHEMES.contains(&scheme.as_str()).then_some(Connection { scheme, is_local, is_over_pipe, server })
    };
    table.rows.iter().filter_map(connection).collect()
}

fn parse_separated(lines: &[&str]) -> Option<Table> {
    let separator = SEPARATORS.into_iter().find(|separator| lines[0].contains(*separator));
    let cut = |line: &str| -> Vec<String> {
        // The only values with a space that matter here must stay one cell.
        let line = line.to_lowercase().replace("shared memory", "shared").replace("named pipe", "pipe");
        let clean = |cell: &str| cell.trim().trim_matches('"').replace('\0', " ");
        match separator {
            Some(separator) => line.split(separator).take(MAX_COLUMNS).map(clean).collect(),
            None => line
                .replace("<local machine>", "<local\0machine>")
                .split_whitespace()
                .take(MAX_COLUMNS)
                .map(clean)
                .collect(),
        }
    };
    let headings = cut(lines[0]);
    let body = lines[1..].iter().filter(|line| !line.trim().is_empty() && !is_dashes(line));
    let rows = body.map(|line| cut(line)).filter(|row| row.len() == headings.len()).collect();
    Some(Table { headings, rows })
}

/// Reads the objects of `Format-List`, if the line `at` is one of their properties.
fn parse_list(lines: &[&str], at: usize) -> Option<Table> {
    let property = |line: &&str| {
        line.split_once(':').map(|(name, value)| (name.trim().to_lowercase(), value.trim().to_owned()))
    };
    property(&lines[at]).filter(|(name, _)| name == COLUMN)?;
    let objects = lines.split(|line| line.trim().is_empty());
    let objects = objects.map(|object| object.iter().filter_map(property).unzip::<_, _, Vec<_>, Vec<_>>());
    let objects: Vec<_> = objects.filter(|(names, _)| names.iter().any(|name| name == COLUMN)).collect();
    Some(Table {
        headings: objects.first()?.0.clone(),
        rows: objects.into_iter().map(|(_, row)| row).collect(),
    })
}
