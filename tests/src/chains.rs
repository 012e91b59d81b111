//! Estates with chains of calls for tests, as JSON values that are written out as TOML.

use serde_json::{Value, json};

use crate::{Overlay, Said, callboard_on};

/// The name under which [`ask`] offers an estate.
pub const ESTATE: &str = "chains.toml";

/// Builds an estate with one chain from a short description.
///
/// `case.chain` lists the services. The n-th is named `Sn` and runs on `Cn` unless it says otherwise, and its
/// `call` holds the keys of the call to it. `case.client` and `case.directory` add keys to the client Anna
/// and to the directory, `case.accounts` maps account names to their keys, and `case.estate` adds tables at
/// the top.
pub fn estate(case: &Value) -> Value {
    let with = |mut table: Value, keys: &Value| {
        for (key, value) in keys.as_object().into_iter().flatten().filter(|(key, _)| *key != "call") {
            table[key] = value.clone();
        }
        table
    };
    let (mut services, mut calls) = (Vec::new(), Vec::new());
    for (number, service) in (1..).zip(case["chain"].as_array().expect("a case has a chain")) {
        let mut defaults = json!({ "name": format!("S{number}") });
        if service["resource"].is_null() {
            defaults["computer"] = json!(format!("C{number}"));
        }
        let from = if number == 1 { "Anna".to_owned() } else { format!("S{}", number - 1) };
        calls.push(with(json!({ "from": from, "to": format!("S{number}") }), &service["call"]));
        services.push(with(defaults, service));
    }
    let accounts = case["accounts"].as_object().into_iter().flatten();
    let accounts: Vec<Value> = accounts.map(|(name, keys)| with(json!({ "name": name }), keys)).collect();
    let client = json!({ "name": "Anna", "computer": "WS1", "user": r"CONTOSO\anna" });
    let estate = json!({
        "client": [with(client, &case["client"])],
        "service": services,
        "call": calls,
        "directory": with(json!({ "domain": "contoso.example", "account": accounts }), &case["directory"]),
    });
    with(estate, &case["estate"])
}

/// The text of an estate.
pub fn text(estate: &Value) -> String {
    toml::to_string(estate).expect("an estate has no null")
}

/// Runs a command on an estate. `arguments` follow the name of the file.
pub fn ask(command: &str, estate: &Value, arguments: &[&str]) -> Said {
    let files = Overlay([(ESTATE.to_owned(), text(estate).into_bytes())].into());
    callboard_on(files, &[&[command, ESTATE], arguments].concat())
}

/// The `chains` of `hop --format json`.
pub fn chains(estate: &Value) -> Vec<Value> {
    let said = ask("hop", estate, &["--format", "json"]);
    assert_eq!(said.code, 0, "{}\n{}", said.err, text(estate));
    let mut result: Value = serde_json::from_str(&said.out).expect("the output is JSON");
    serde_json::from_value(result["chains"].take()).expect("`chains` is a list")
}

/// The estate after the `edits` of a fix.
pub fn edited(estate: &Value, fix: &Value) -> Value {
    let mut estate = estate.clone();
    for edit in fix["edits"].as_array().expect("a fix has edits") {
        let pointer = format!("/{}", edit["table"].as_str().expect("an edit has a table").replace('.', "/"));
        if pointer == "/directory/trust" && estate["directory"]["trust"].is_null() {
            estate["directory"]["trust"] = json!([]);
        }
        let tables = estate.pointer_mut(&pointer).and_then(Value::as_array_mut).expect("the list exists");
        let by_number = edit["number"].as_u64().and_then(|number| usize::try_from(number - 1).ok());
        let at = by_number.or_else(|| tables.iter().position(|table| table["name"] == edit["name"]));
        let at = at.filter(|at| *at < tables.len()).unwrap_or_else(|| {
            tables.push(if by_number.is_some() { json!({}) } else { json!({ "name": edit["name"] }) });
            tables.len() - 1
        });
        let table = tables[at].as_object_mut().expect("it is a table");
        let key = edit["key"].as_str().expect("an edit has a key");
        match &edit["value"] {
            Value::Null => table.remove(key),
            value => table.insert(key.to_owned(), value.clone()),
        };
    }
    estate
}

/// The cases of `chain_rules.toml`, each with its `rule` and what it `expects`.
pub fn rule_cases() -> Vec<Value> {
    let text = include_str!("../suites/double_hop/chain_rules.toml");
    let file: Value = toml::from_str(text).expect("the cases are TOML");
    let with_cluster = |case: &Value| {
        let mut case = case.clone();
        if let Some(name) = case["cluster"].as_str() {
            case["estate"] = file["clusters"][name].clone();
        }
        case
    };
    file["case"].as_array().expect("the file has cases").iter().map(with_cluster).collect()
}
