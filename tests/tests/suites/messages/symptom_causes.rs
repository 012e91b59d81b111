//! Each cause of a symptom that the facts can confirm holds with its fault, and with no other.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

use std::collections::BTreeSet;

use callboard_tests::pages::{as_estate, examples};
use callboard_tests::{callboard_on, fresh};
use callboard_validator::rules::RULES;
use serde_json::json;
use toml::{Table, Value};

use super::symptoms::{DESCRIPTIONS, SOUND, explain_with};

/// Returns a description of each symptom, with its causes.
fn symptoms() -> Vec<(&'static str, Vec<Value>)> {
    let table: Table = fresh::read("cli/messages/symptoms.toml").parse().unwrap();
    let causes = table["symptom"].as_array().unwrap().iter().map(|symptom| {
        let names = symptom["causes"].as_array().unwrap().iter();
        names.map(|name| table["cause"][name.as_str().unwrap()].clone()).collect()
    });
    DESCRIPTIONS.iter().map(|(text, _)| *text).zip(causes).collect()
}

/// An answer lists each cause that does not hold as ruled out or as not checked.
fn holds(cause: &Value, answer: &str) -> bool {
    let text = json!(cause["text"].as_str()).to_string();
    let text = text.trim_matches('"');
    answer.contains("\"FOUND\"")
        && ["ruled out that", "whether"].iter().all(|lead| !answer.contains(&format!("{lead} {text}")))
}

fn sign(cause: &Value) -> Option<&str> {
    cause.get("sign")?.as_str()
}

/// Estates with one fault, and all the signs that follow from it.
fn faults() -> Vec<(String, String)> {
    let stopped = |keys: &str, sign: &str| {
        let estate = format!("{SOUND}synchronization-state = 'NOT SYNCHRONIZING'\n{keys}");
        (estate, format!("{sign} no-data partner-not-synchronized"))
    };
    let changed = |old: &str, new: &str, signs: &str| (SOUND.replace(old, new), signs.to_owned());
    let missing = |kind: &str| {
        let keys = "name = 'x1'\navailability-group = 'Depot AG'\nmissing-on = ['DB2']";
        (format!("{SOUND}[[server-object]]\nkind = '{kind}'\n{keys}"), kind.to_owned())
    };
    vec![
        stopped("suspended-databases = ['Stock']", "suspended"),
        stopped("connect-error = 'timeout'", "disconnected"),
        stopped("missing-databases = ['Stock']", "not-joined"),
        stopped("reverting-databases = ['Stock']", "reverting"),
        (
            format!("{SOUND}synchronization-state = 'SYNCHRONIZING'"),
            "behind partner-not-synchronized".to_owned(),
        ),
        (format!("{SOUND}redo-time = 7200"), "long-redo".to_owned()),
        changed("AUTOMATIC", "MANUAL", "manual-failover"),
        changed(", \"VIEW SERVER STATE\"", "", "system-permissions"),
        changed("quorum = {", "# {", "quorum"),
        changed("share-path", "state = 'Failed', share-path", "witness-offline"),
        changed(
            "\"DB2\" }",
            "\"DB2\", state = 'Down' }",
            "node-down replica-down no-data partner-not-synchronized",
        ),
        changed("depends-on", "state = 'Offline', depends-on", "name-offline"),
        missing("login"),
        missing("job"),
        missing("linked-server"),
    ]
}

#[test]
fn a_fault_confirms_its_own_causes_and_no_others() {
    let (faults, mut wrong) = (faults(), Vec::new());
    let tried = BTreeSet::from_iter(faults.iter().flat_map(|(_, signs)| signs.split(' ')));
    for (text, causes) in symptoms() {
        assert!(causes.iter().filter_map(sign).all(|one| tried.contains(one)), "{text}");
        for (estate, signs) in &faults {
            let is_own = |cause: &Value| signs.split(' ').any(|one| sign(cause) == Some(one));
            if !cfg!(feature = "thorough") && !causes.iter().any(is_own) {
                continue;
            }
            let answer = explain_with(text, estate);
            let differing = causes.iter().filter(|cause| holds(cause, &answer) != is_own(cause));
            wrong.extend(differing.map(|cause| format!("{text}, with {signs}: {}", cause["text"])));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn the_first_bad_example_of_a_rule_confirms_the_cause_that_names_it() {
    let mut wrong = Vec::new();
    for (text, causes) in symptoms() {
        for cause in causes.iter().filter(|cause| sign(cause).is_none()) {
            for code in cause.get("rules").and_then(Value::as_array).into_iter().flatten() {
                let rule = RULES.iter().find(|rule| code.as_str() == Some(rule.code)).unwrap();
                let examples = examples(rule.page);
                let example = examples.iter().filter(|one| one[0].has("bad")).find_map(|one| as_estate(one));
                let said = example
                    .map(|(name, files)| callboard_on(files, &["explain", text, &name, "--format", "json"]));
                if !said.as_ref().is_some_and(|said| holds(cause, &said.out)) {
                    wrong.push(format!("{text}: {code} {:?}", said.map(|said| said.err)));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
