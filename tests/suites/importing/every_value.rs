//! Every value that a real server can have gets the answer that a DBA expects. The rows are in `tests/tables/every-value`.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use callboard_tests::changes::TestFolder;
use callboard_tests::collector_fields::collector_fields;
use callboard_tests::replica_results::cluster_with_replicas;
use callboard_tests::saved_results::run_query;
use callboard_tests::tables::assert_holds;
use callboard_tests::workspace;
use callboard_validator::import::REPLICA_QUERY;
use serde_json::Value;

/// The parts of a row that stand for the results of the query.
const QUERY_PARTS: [&str; 8] =
    ["replica", "sql_cluster", "member", "subnet", "listener", "instance", "server", "fact"];

fn assert_rows_hold(step: usize) {
    assert_holds("every-value/check.py", &["--every", &step.to_string()]);
}

#[test(thorough)]
fn a_sample_of_the_rows_holds() {
    assert_rows_hold(if cfg!(thorough) { 15 } else { 90 });
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_row_holds() {
    assert_rows_hold(1);
}

fn read(path: &Path) -> Value {
    toml::from_str(&fs::read_to_string(path).unwrap()).unwrap()
}

fn collected() -> BTreeSet<String> {
    let change = TestFolder::between(&cluster_with_replicas(3, "kind = 'job', missing-on = ['N2']", ""), "");
    let columns = run_query(&change, "N1", "", 20_000).into_iter().flat_map(|grid| grid.columns);
    let is_kind =
        |text: &&str| text.starts_with("HAS_") && text.chars().all(|c| c.is_ascii_uppercase() || c == '_');
    let kinds = REPLICA_QUERY.split('\'').filter(is_kind).map(str::to_owned);
    let of_collector = collector_fields().into_iter().map(|(part, field)| format!("{part}.{field}"));
    columns.chain(kinds).map(|name| format!("query.{name}")).chain(of_collector).collect()
}

fn name_field(part: &str, field: &str) -> String {
    format!("{}.{field}", if QUERY_PARTS.contains(&part) { "query" } else { part })
}

/// Lists the fields and the kinds of fact to which some edits give a value.
fn edited_fields(edits: &Value, states: &Value) -> Vec<String> {
    let mut fields = Vec::new();
    for edit in edits.as_array().unwrap() {
        if let Some(state) = edit.as_str() {
            fields.extend(edited_fields(&states[state], states));
        } else if let Some(part) = edit["part"].as_str() {
            let keys = ["set", "add"]
                .into_iter()
                .filter_map(|verb| edit[verb].as_object())
                .flat_map(|values| values.keys());
            fields.extend(
                keys.map(String::as_str).chain(edit["add"]["fact"].as_str()).map(|key| name_field(part, key)),
            );
        }
    }
    fields
}

#[test]
fn each_collected_field_has_a_row_or_a_reason() {
    let folder = workspace().join("tests/tables/every-value");
    let states = read(&folder.join("states.toml"));
    let mut open = collected();
    for file in fs::read_dir(folder.join("rows")).unwrap() {
        let rows = read(&file.unwrap().path());
        for row in rows["value"].as_array().unwrap().iter().filter(|row| row["expect"] != "missing") {
            let subject = row["name"].as_str().unwrap().split(':').next().unwrap();
            let named = subject.split_once('.').map(|(part, field)| name_field(part, field));
            for field in edited_fields(&row["edits"], &states["states"]).into_iter().chain(named) {
                open.remove(&field);
            }
        }
    }
    let reasons = read(&folder.join("without-row.toml"));
    let listed = reasons.as_object().unwrap().values().flat_map(|fields| fields.as_array().unwrap());
    let listed: BTreeSet<String> = listed.map(|field| field.as_str().unwrap().to_owned()).collect();
    let wrong = Vec::from_iter(open.symmetric_difference(&listed));
    assert!(
        wrong.is_empty(),
        "give these a row in tests/tables/every-value/rows, or correct without-row.toml: {wrong:?}"
    );
}
