//! The result of the query on a simulated instance, in each way in which people save it.

use crate::changes::TestFolder;
use crate::served::serve_requests;
use callboard_validator::import::REPLICA_QUERY;
use serde_json::{Value, json};

#[derive(Clone)]
/// One result set of a query.
pub struct Grid {
    /// The names of the columns.
    pub columns: Vec<String>,
    /// The cells of each row.
    pub rows: Vec<Vec<String>>,
}

/// Runs the query on a day after 1970.
pub fn run_query(change: &TestFolder, server: &str, faults: &str, day: i64) -> Vec<Grid> {
    let request = json!({
        "do": "sql", "name": server, "text": REPLICA_QUERY, "how": "batch", "on": server, "faults": faults,
        "began": day * 86_400_000,
    });
    let said = serve_requests(&change.path("current.toml"), &[request]).remove(0);
    assert!(said["error"].is_null() && (!faults.is_empty() || said["result"]["error"].is_null()), "{said}");
    let cell = |value: &Value| match value.get("id").unwrap_or(value) {
        Value::Null => "NULL".to_owned(),
        Value::Bool(flag) => u8::from(*flag).to_string(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    };
    let cells = |row: &Value| row.as_array().unwrap().iter().map(cell).collect();
    let grid = |table: &Value| Grid {
        columns: cells(&table["columns"]),
        rows: table["rows"].as_array().unwrap().iter().map(cells).collect(),
    };
    said["result"]["tables"].as_array().unwrap().iter().map(grid).collect()
}

/// The ways to save one result, each of which gives the texts of its files.
pub type Format = fn(&[Grid]) -> Vec<String>;

/// The ways to save a result, by name.
pub const FORMATS: [(&str, Format); 9] = [
    ("sqlcmd -W", |grids| vec![unpadded(grids)]),
    ("sqlcmd", |grids| vec![grids.iter().map(padded).collect()]),
    ("copied grids", |grids| vec![grids.iter().map(|grid| with_heading(grid, "\t") + "\n").collect()]),
    ("a file for each grid", |grids| grids.iter().map(|grid| with_heading(grid, ";")).collect()),
    ("grids without headers", |grids| grids.iter().map(|grid| lines(&grid.rows, ",")).collect()),
    ("Format-List", |grids| vec![objects(grids, ["", "\n"], |name, cell| format!("{name:45} : {cell}\n"))]),
    ("JSON", |grids| vec![format!("{:#}", json_rows(grids))]),
    ("collect.ps1", |grids| {
        vec![format!("{{\"schema\": \"collected/1\", \"sql_server\": {:#}}}", json_rows(grids))]
    }),
    ("CLIXML", |grids| {
        let rows = objects(grids, ["<Obj><MS>", "</MS></Obj>\n"], |name, cell| {
            format!("<S N=\"{name}\">{cell}</S>")
        });
        vec![format!("<Objs Version=\"1.1.0.1\">\n{rows}</Objs>")]
    }),
];

fn lines(rows: &[Vec<String>], separator: &str) -> String {
    rows.iter().map(|row| row.join(separator) + "\n").collect()
}

/// Writes a result set with its column names, and `separator` between cells.
pub fn with_heading(grid: &Grid, separator: &str) -> String {
    grid.columns.join(separator) + "\n" + &lines(&grid.rows, separator)
}

/// Writes result sets as text without padding.
pub fn unpadded(grids: &[Grid]) -> String {
    let table = |grid: &Grid| {
        let heading = grid.columns.join(" ");
        format!("{heading}\n{}\n{}", heading.replace(|c| c != ' ', "-"), lines(&grid.rows, " "))
    };
    grids.iter().map(table).collect()
}

fn padded(grid: &Grid) -> String {
    let dashes = vec!["-".repeat(64); grid.columns.len()];
    let rows = [&grid.columns, &dashes].into_iter().chain(&grid.rows);
    let rows: Vec<Vec<String>> =
        rows.map(|row| row.iter().map(|cell| format!("{cell:64}")).collect()).collect();
    format!("{}\n({} rows affected)\n", lines(&rows, " "), grid.rows.len())
}

fn objects(grids: &[Grid], [start, end]: [&str; 2], property: fn(&str, &str) -> String) -> String {
    let mut text = String::new();
    for grid in grids {
        for row in &grid.rows {
            text += start;
            text.extend(
                grid.columns
                    .iter()
                    .zip(row)
                    .map(|(name, cell)| property(name, if cell == "NULL" { "" } else { cell })),
            );
            text += end;
        }
    }
    text
}

/// Returns each row as a JSON object.
pub fn json_rows(grids: &[Grid]) -> Value {
    let value = |cell: &String| if cell == "NULL" { Value::Null } else { json!(cell) };
    let object = |grid: &Grid, row: &[String]| {
        Value::from_iter(grid.columns.iter().cloned().zip(row.iter().map(value)))
    };
    grids.iter().flat_map(|grid| grid.rows.iter().map(move |row| object(grid, row))).collect()
}

/// Merges the results of registered servers as Management Studio does.
pub fn merged(results: &[Vec<Grid>]) -> Vec<Grid> {
    let with = |first: String, rest: &[String]| [&[first], rest].concat();
    let grid = |at: usize| Grid {
        columns: with("Server Name".to_owned(), &results[0][at].columns),
        rows: (results.iter().enumerate())
            .flat_map(|(server, grids)| {
                grids[at].rows.iter().map(move |row| with(format!("server{server}"), row))
            })
            .collect(),
    };
    (0..results[0].len()).map(grid).collect()
}
