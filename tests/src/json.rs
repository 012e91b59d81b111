//! Reads the JSON that the program prints.

use serde_json::Value;

use crate::{Said, callboard};

/// Parses standard output, and fails with all that was printed if it is not JSON.
pub fn parse_output(said: &Said) -> Value {
    said.out.parse().unwrap_or_else(|error| panic!("{error}: {said:?}"))
}

/// Runs the program with `--format json`, and parses its output.
pub fn run_json(arguments: &[&str]) -> Value {
    parse_output(&callboard(&[arguments, &["--format", "json"]].concat()))
}

/// Returns the items of a list. A list that the output leaves out has none.
pub fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// Returns the titles of a plan's steps.
pub fn step_titles(plan: &Value) -> Vec<&str> {
    plan["steps"].as_array().unwrap().iter().map(|step| step["title"].as_str().unwrap()).collect()
}
