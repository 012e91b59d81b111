//! On a collected cluster, a true cause holds, no other does, and one whose fact was read is not left open.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

use callboard_tests::changes::Change;
use callboard_tests::fresh;
use callboard_tests::three_nodes::Layout;
use callboard_validator::import::EXPORT_SCRIPT_TEXT;
use serde_json::Value as Json;
use toml::{Table, Value};

use super::collect_all::collect;
use crate::changes::serve::holds;
use crate::verdicts::faults::Fault;

/// A faulty cluster is asked about its own symptoms, and about one in so many of the others.
const OTHER_SYMPTOMS: usize = 7;

fn read(path: &str) -> Table {
    fresh::read(path).parse().unwrap()
}

fn text<'a>(table: &'a Value, key: &str) -> &'a str {
    table.get(key).and_then(Value::as_str).unwrap_or_default()
}

fn lists(table: &Value, key: &str, id: &str) -> bool {
    text(table, key).split(' ').any(|one| one == id)
}

/// Writes the cluster of a row as `current.toml`.
fn write_cluster(files: &Change, row: &Value, common: &Value) {
    let layout = if text(row, "layout") == "group" { Layout::Group } else { Layout::Instance };
    let faults = Vec::from_iter(Fault::all().into_iter().filter(|one| one.layout == layout));
    let fault = row.get("fault").map(|_| faults.iter().find(|one| one.name == text(row, "fault")).unwrap());
    let mut patches = vec![faults[0].setup[0].as_str(), text(common, "setup"), text(row, "patch")];
    patches.extend(fault.into_iter().flat_map(|one| [one.setup[1].as_str(), one.patch.as_str()]));
    files.write("current.toml", &layout.with(&patches));
    let mut configuration = fresh::read("scenarios/estates/k2/MsDtsSrvr.ini.xml");
    if let Some(pair) = row.get("configuration") {
        configuration = configuration.replace(pair[0].as_str().unwrap(), pair[1].as_str().unwrap());
    }
    files.write("shared.xml", &configuration);
}

/// Returns the mismatches of one row, whose position selects the other symptoms.
fn judge(files: &Change, at: usize, row: &Value, common: &Value) -> Vec<String> {
    let causes = read("cli/messages/causes.toml");
    let symptoms = read("cli/messages/symptoms.toml");
    let mut wrong = Vec::new();
    for (position, symptom) in symptoms["symptom"].as_array().unwrap().iter().enumerate() {
        let is_own =
            symptom["causes"].as_array().unwrap().iter().any(|id| lists(row, "holds", id.as_str().unwrap()));
        if !is_own && !text(row, "holds").is_empty() && !(at + position).is_multiple_of(OTHER_SYMPTOMS) {
            continue;
        }
        let name = text(symptom, "name");
        let said = files.run(&format!("explain {name} @export --format json"));
        let answer: Json = said.out.parse().unwrap();
        let is_of_other_role = said.out.contains("no role of the kind");
        let judged = answer["causes"].as_array().unwrap();
        assert_eq!(answer["parts"]["word"] == "FOUND", judged.iter().any(|one| one["state"] == "holds"));
        for cause in judged {
            let id = cause["id"].as_str().unwrap();
            let is_true = lists(row, "holds", id) && !is_of_other_role && !lists(row, "not-for", name);
            let is_read = causes[id].get("label").is_some()
                && causes[id].get("is-precondition").is_none()
                && row.get("is-partial").is_none()
                && !(is_of_other_role || lists(common, "unread", id) || lists(row, "unread", id));
            if (cause["state"] == "holds") != is_true || cause["state"] == "not-checked" && is_read {
                wrong.push(format!(
                    "row {at} ({}), {name}: {id} is {} {}",
                    text(row, "holds"),
                    cause["state"],
                    cause["facts"]
                ));
            }
        }
    }
    wrong
}

fn assert_rows(is_wanted: impl Fn(&Value) -> bool) {
    let fixture = read("tests/tests/fixtures/true-causes.toml");
    let mut wrong = Vec::new();
    for (at, row) in fixture["row"].as_array().unwrap().iter().enumerate().filter(|(_, row)| is_wanted(row)) {
        let common = &fixture[text(row, "layout")];
        let files = Change::between("", "");
        write_cluster(&files, row, common);
        let validated = files.run("validate @current.toml").out;
        if validated.contains("SYN00") {
            wrong.push(format!("row {at}: {validated}"));
            continue;
        }
        files.write("collect.ps1", EXPORT_SCRIPT_TEXT);
        if holds(&files, &collect(&files, "export", "")) {
            wrong.extend(judge(&files, at, row, common));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "in .ci/run"]
fn slow_a_collected_fact_that_is_no_fault_is_found() {
    assert_rows(|row| lists(row, "holds", "log-reader"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_cause_is_judged_by_its_own_collected_fact() {
    assert_rows(|_| true);
}
