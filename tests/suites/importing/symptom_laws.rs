//! On a collected cluster, a true cause holds, no other does, and one whose fact was read is not left open.

use callboard_tests::changes::TestFolder;
use callboard_tests::collecting::{collector_script, query_output};
use callboard_tests::faults::Fault;
use callboard_tests::fresh;
use callboard_tests::layouts::Layout;
use callboard_tests::served::run_script;
use callboard_validator::import::EXPORT_SCRIPT_TEXT;
use serde_json::Value as Json;
use toml::{Table, Value};

/// A faulty cluster is asked about its own symptoms, and about one in so many of the others.
const OTHER_SYMPTOMS: usize = 4;

/// The keys of `causes.toml` that give a cause a fact.
const FACT_KEYS: [&str; 5] = ["label", "faults", "sign", "log-waits", "import-warning"];

fn read(path: &str) -> Table {
    fresh::read(path).parse().unwrap()
}

fn text<'a>(table: &'a Value, key: &str) -> &'a str {
    table.get(key).and_then(Value::as_str).unwrap_or_default()
}

fn lists(table: &Value, key: &str, id: &str) -> bool {
    text(table, key).split_whitespace().any(|one| one == id)
}

fn is_true_in(row: &Value, id: &str) -> bool {
    lists(row, "holds", id) || lists(row, "possible", id)
}

/// Writes the cluster of a row as `current.toml`, and keeps a copy under its position.
fn write_cluster(files: &TestFolder, at: usize, row: &Value, common: &Value) {
    let layout = if text(row, "layout") == "group" { Layout::Group } else { Layout::Instance };
    let faults = Fault::of(&[layout]);
    let setup = layout.setup();
    let fault = row.get("fault").map(|_| faults.iter().find(|one| one.name == text(row, "fault")).unwrap());
    let mut patches = vec![setup.as_str(), text(common, "setup"), text(row, "patch")];
    patches.extend(fault.into_iter().flat_map(|one| [one.setup.as_str(), one.patch.as_str()]));
    let estate = layout.with(&patches).replace("shared.xml", &format!("{at}.xml"));
    files.write("current.toml", &estate);
    files.write(&format!("{at}.toml"), &estate);
    let mut configuration = fresh::read("scenarios/estates/k2/MsDtsSrvr.ini.xml");
    if let Some(pair) = row.get("configuration") {
        configuration = configuration.replace(pair[0].as_str().unwrap(), pair[1].as_str().unwrap());
    }
    files.write(&format!("{at}.xml"), &configuration);
}

/// Returns the mismatches of one row, whose position selects the other symptoms.
fn judge(files: &TestFolder, at: usize, row: &Value, fixture: &Table) -> Vec<String> {
    let causes = read("cli/diagnosis/messages/causes.toml");
    let symptoms = read("cli/diagnosis/messages/symptoms.toml");
    let mut limits = vec![row, &fixture[text(row, "layout")]];
    limits.extend(row.get("is-queried").map(|_| &fixture["query"]));
    let is_sound = text(row, "holds").is_empty() && text(row, "possible").is_empty();
    let mut wrong = Vec::new();
    for (position, symptom) in symptoms["symptom"].as_array().unwrap().iter().enumerate() {
        let is_own =
            symptom["causes"].as_array().unwrap().iter().any(|id| is_true_in(row, id.as_str().unwrap()));
        if !is_own && !is_sound && !(at + position).is_multiple_of(OTHER_SYMPTOMS) {
            continue;
        }
        let name = text(symptom, "name");
        let question = row.get("question").and_then(Value::as_str).filter(|_| is_own).unwrap_or(name);
        let said = files.run(&format!("explain {question} @export{at} --format json"));
        if said.err.contains("does not use your cluster") {
            return vec![format!("row {at}: {}", said.err)];
        }
        let answer: Json = said.out.parse().unwrap();
        assert_eq!(answer["symptom"]["name"], name, "{question}");
        let is_of_other_role = said.out.contains("no role of the kind");
        let all = answer["causes"].as_array().unwrap();
        assert_eq!(answer["parts"]["word"] == "FOUND", all.iter().any(|one| one["state"] == "holds"));
        let (judged, simulated): (Vec<_>, Vec<_>) =
            all.iter().partition(|one| causes.contains_key(one["id"].as_str().unwrap()));
        for facts in simulated.iter().map(|one| one["facts"].to_string()) {
            if row.get("simulated").is_none() || !facts.contains(text(row, "simulated")) {
                wrong.push(format!("row {at} ({}), {name}: no cause stands for {facts}", text(row, "holds")));
            }
        }

        let found = judged.iter().filter(|one| one["state"] == "holds" && question == name);
        for id in found.map(|one| one["id"].as_str().unwrap()) {
            let missed = messages_that_miss(files, at, symptom, (id, &causes[id]));
            wrong.extend(
                missed.iter().map(|message| format!("row {at}: {name} finds {id}, and {message} does not")),
            );
        }
        for cause in judged {
            let id = cause["id"].as_str().unwrap();
            let is_true = lists(row, "holds", id) && !is_of_other_role && !lists(row, "not-for", name);
            let is_read = causes[id].get("label").is_some()
                && causes[id].get("is-precondition").is_none()
                && row.get("is-partial").is_none()
                && !(is_of_other_role || limits.iter().any(|one| lists(one, "unread", id)));
            let is_open = cause["state"] == "not-checked";
            let is_dismissed = lists(row, "possible", id) && !is_open;
            if (cause["state"] == "holds") != is_true || is_open && is_read || is_dismissed {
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

/// Lists the messages that a cause can give, but that do not find it in the export of a row.
fn messages_that_miss<'a>(
    files: &TestFolder,
    at: usize,
    symptom: &'a Value,
    (id, cause): (&str, &'a Value),
) -> Vec<&'a str> {
    let listed = |table: &'a Value| {
        table.get("messages").and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str)
    };
    // A message that gives a reason for a full log belongs only to the causes that list it.
    let messages = listed(symptom).filter(|message| !message.contains("9002,")).chain(listed(cause));
    let misses = |message: &&str| {
        let said = callboard_tests::callboard(&[
            "explain",
            message,
            &files.path(&format!("export{at}")),
            "--format",
            "json",
        ]);
        let answer: Json = said.out.parse().unwrap();
        !answer["causes"]
            .as_array()
            .into_iter()
            .flatten()
            .any(|one| one["id"] == id && one["state"] == "holds")
    };
    messages.filter(misses).collect()
}

fn assert_rows(is_wanted: impl Fn(&Value) -> bool) {
    let fixture = read("tests/fixtures/true-causes.toml");
    let rows = Vec::from_iter(
        fixture["row"].as_array().unwrap().iter().enumerate().filter(|(_, row)| is_wanted(row)),
    );
    let files = TestFolder::between("", "");
    files.write("collect.ps1", EXPORT_SCRIPT_TEXT);
    let mut script = String::new();
    for &(at, row) in &rows {
        write_cluster(&files, at, row, &fixture[text(row, "layout")]);
        let validated = files.run("validate @current.toml").out;
        assert!(!validated.contains("SYN00"), "row {at}: {validated}");
        let folder = format!("export{at}");
        if row.get("is-queried").is_none() {
            let before = format!("{}; {}", fixture["before"].as_str().unwrap(), text(row, "before"));
            script +=
                &format!("Copy-Item {at}.toml current.toml; {}", collector_script(&files, &folder, &before));
            continue;
        }
        std::fs::create_dir(files.path(&folder)).unwrap();
        for node in ["N1", "N2", "N3"] {
            files.write(&format!("{folder}/{node}.txt"), &query_output(&files, node, ""));
        }
    }
    if !script.is_empty() {
        run_script(&files, &script);
    }
    let wrong = Vec::from_iter(rows.into_iter().flat_map(|(at, row)| judge(&files, at, row, &fixture)));
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn each_cause_with_a_fact_has_a_row_or_a_reason() {
    let fixture = read("tests/fixtures/true-causes.toml");
    let causes = read("cli/diagnosis/messages/causes.toml");
    let (rows, unseen) = (fixture["row"].as_array().unwrap(), &fixture["unseen"]);
    let mut wrong = Vec::new();
    for (id, cause) in &causes {
        let has_fact = FACT_KEYS.iter().any(|key| cause.get(*key).is_some());
        let is_precondition = cause.get("is-precondition").is_some();
        let has_row =
            rows.iter().any(|row| lists(row, if is_precondition { "possible" } else { "holds" }, id));
        match (has_fact && !has_row, text(unseen, id).trim().is_empty()) {
            (true, true) => wrong.push(format!("{id} needs a row, or a reason under [unseen]")),
            (false, false) => wrong.push(format!("{id} needs no reason under [unseen]")),
            (true, false) | (false, true) => {}
        }
    }
    let listed = rows.iter().flat_map(|row| ["holds", "possible", "unread"].map(|key| text(row, key)));
    let ids =
        listed.flat_map(str::split_whitespace).chain(unseen.as_table().unwrap().keys().map(String::as_str));
    wrong.extend(ids.filter(|id| !causes.contains_key(*id)).map(|id| format!("{id} is no cause")));
    assert!(wrong.is_empty(), "true-causes.toml:\n{}", wrong.join("\n"));
}

#[test]
fn a_suspended_database_confirms_its_causes_and_no_other() {
    assert_rows(|row| row.get("is-queried").is_some() && text(row, "fault") == "suspended database");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_collected_fact_that_is_no_fault_is_found() {
    assert_rows(|row| lists(row, "holds", "log-reader"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_cause_is_judged_by_its_own_fact_from_the_query() {
    assert_rows(|row| row.get("is-queried").is_some());
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_cause_is_judged_by_its_own_fact_from_the_collector() {
    assert_rows(|row| row.get("is-queried").is_none());
}
