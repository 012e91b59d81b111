//! A cause is found only by a fact that concerns the question. `symptom_laws` tries the causes on collected clusters.

use callboard_tests::pages::{as_estate, examples};
use callboard_tests::symptoms::{SOUND, ask_with, explain_with};
use callboard_tests::{callboard_on, fresh};
use callboard_validator::rules::by_code;
use serde_json::Value as Json;
use toml::{Table, Value};

const NO_LOGIN: &str =
    "Login failed for user 'shop_app'. Reason: Could not find a login matching the name provided.";

fn state_of<'a>(answer: &'a Json, id: &str) -> &'a str {
    let cause = answer["causes"].as_array().into_iter().flatten().find(|one| one["id"] == id);
    cause.map_or("not listed", |one| one["state"].as_str().unwrap())
}

fn strings<'a>(table: &'a Value, key: &str) -> Vec<&'a str> {
    table.get(key).and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str).collect()
}

#[test]
fn the_state_of_a_cause_follows_its_fact_and_the_question() {
    let with = |keys: &str| format!("{SOUND}{keys}\n");
    let stopped = |keys: &str| with(&format!("synchronization-state = 'NOT SYNCHRONIZING'\n{keys}"));
    let missing = |kind: &str| {
        with(&format!(
            "[[server-object]]\nkind = '{kind}'\nname = 'x1'\navailability-group = 'Depot AG'\nmissing-on = ['DB2']"
        ))
    };
    let warning = |text: &str| format!("[[import-warning]]\nsource = 'a.txt:4'\ntext = '{text}'");
    let no_witness = SOUND.replace("share-path", "state = 'Failed', share-path");
    let down = SOUND.replace("\"DB2\" }", "\"DB2\", state = 'Down' }");
    let quarantined = format!("{down}{}", warning("node `DB2` is Quarantined (Down in the estate)"));
    let no_quorum = no_witness
        .replace("\"DB2\" }", "\"DB2\", state = 'Down' }")
        .replace("\"DB1\" }, { name = \"DB2", "\"DB1\", node-weight = 0 }, { name = \"DB2");
    let mut wrong = Vec::new();
    for (estate, text, id, state) in [
        (with(""), "no-sync", "suspended", "ruled-out"),
        (with(""), "no-sync", "endpoint", "not-checked"),
        (with(""), "no-failover", "target-cannot-start", "not-applicable"),
        (with(""), "listener-unreachable", "multi-subnet", "ruled-out"),
        (with(""), "slow-commits", "network", "not-checked"),
        (with(""), "ssis-packages-gone", "ssis-checkpoint", "not-checked"),
        (with(""), NO_LOGIN, "login-nowhere", "not-checked"),
        (stopped(""), "no-sync", "suspended", "not-checked"),
        (stopped("suspended-databases = ['Stock']"), "no-sync", "suspended", "holds"),
        (
            stopped(&warning("replica `DB2` of `Depot AG` is DISCONNECTED")),
            "no-sync",
            "disconnected",
            "holds",
        ),
        (with("redo-time = 45"), "the secondary is stale", "redo", "holds"),
        (with("redo-time = 45"), "the redo queue keeps growing", "redo", "symptom"),
        (missing("job"), "jobs fail following the failover", "job", "holds"),
        (missing("job"), "linked server fails after the failover", "job", "not-applicable"),
        (missing("login"), "login shop_app fails after the failover", "login", "not-checked"),
        (SOUND.replace("quorum = {", "# {"), "event 1135", "CLU007", "not listed"),
        (missing("job"), "Msg 18470", "login", "not-checked"),
        (missing("database"), "a cross-database query fails on the new primary", "other-database", "holds"),
        (with("[[directory.account]]\nname = 'DB1$'"), "name-offline", "computer-object", "not-checked"),
        (no_witness.clone(), "the whole cluster went down", "witness", "holds"),
        (no_witness, "the witness is offline", "witness", "symptom"),
        (no_quorum.clone(), "cluster-down", "voters", "holds"),
        (no_quorum, "no-failover", "no-quorum", "holds"),
        (quarantined.clone(), "node DB2 won't rejoin", "quarantine", "holds"),
        (quarantined, "node DB1 won't rejoin", "quarantine", "not-checked"),
    ] {
        let answer = ask_with(text, &estate);
        if state_of(&answer, id) != state || (answer["parts"]["word"] == "FOUND") != (state == "holds") {
            wrong.push(format!("{text}: {id} is {}\n{}", state_of(&answer, id), answer["parts"]));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_symptom_itself_is_confirmed_and_is_no_cause() {
    let answer = explain_with("no-sync", &format!("{SOUND}synchronization-state = 'NOT SYNCHRONIZING'"));
    assert!(
        answer.contains("NO CAUSE FOUND") && answer.contains("confirm the symptom: replica DB2"),
        "{answer}"
    );
    assert_eq!(explain_with("no-sync", SOUND).matches("ruled out").count(), 1);
}

#[test]
fn a_contained_group_gets_its_own_fix_for_a_missing_login() {
    let contained = explain_with(NO_LOGIN, &SOUND.replace("databases =", "contained = 1, databases ="));
    assert!(contained.contains("through its listener") && !contained.contains("same SID"), "{contained}");
    let plain = explain_with(NO_LOGIN, SOUND);
    assert!(!plain.contains("through its listener") && plain.contains("same SID"), "{plain}");
}

#[test]
fn each_mistake_of_the_ssis_procedure_is_a_cause() {
    let causes = fresh::read("cli/diagnosis/messages/causes.toml");
    for code in (2..=26).map(|number| format!("\"SSIS{number:03}\"")) {
        assert!(causes.contains(&code), "{code}");
    }
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_bad_example_of_a_rule_confirms_the_cause_that_names_it() {
    let symptoms: Table = fresh::read("cli/diagnosis/messages/symptoms.toml").parse().unwrap();
    let causes: Table = fresh::read("cli/diagnosis/messages/causes.toml").parse().unwrap();
    let mut wrong = Vec::new();
    for (id, cause) in &causes {
        let mut all = symptoms["symptom"].as_array().unwrap().iter();
        let Some(symptom) = all.rfind(|one| strings(one, "causes").contains(&id.as_str())) else { continue };
        let expected = if cause.get("is-precondition").is_some() { "not-checked" } else { "holds" };
        for rule in strings(cause, "faults").into_iter().filter_map(by_code) {
            let examples = examples(rule.page);
            // Some rules have only a scenario or a configuration file as their example.
            let Some((name, files)) =
                examples.iter().filter(|one| one[0].has("bad")).find_map(|one| as_estate(one))
            else {
                continue;
            };
            let said = callboard_on(
                files,
                &["explain", symptom["name"].as_str().unwrap(), &name, "--format", "json"],
            );
            let answer: Json = said.out.parse().unwrap();
            // The example may be a warning that does no harm.
            let is_excused = cause.get("errors-only").is_some() && state_of(&answer, id) == "not-applicable";
            if state_of(&answer, id) != expected && !is_excused {
                wrong.push(format!("{}: {id} is {} {}", rule.code, state_of(&answer, id), said.err));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
