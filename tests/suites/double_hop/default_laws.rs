//! A default is never stated as a fact: the answer names each one that would change it, and no other.

use callboard_tests::answers::plain_words;
use callboard_tests::chains::{ask, chains, estate, text};
use callboard_tests::drawn_chains::random_estates;
use serde_json::{Value, json};

/// The keys that make a table what it is. They are no facts about it.
const IDENTIFYING_KEYS: [&str; 10] =
    ["name", "kind", "from", "to", "service-class", "trusted", "trusting", "domain", "account", "trust"];

/// Lists the facts of an estate, each as its table, the pointer to that table, and its key.
fn facts(estate: &Value) -> Vec<(&'static str, String, String)> {
    let mut tables = vec![("directory", "/directory".to_owned())];
    for table in ["client", "service", "call", "directory.account", "directory.trust"] {
        let pointer = format!("/{}", table.replace('.', "/"));
        let count = estate.pointer(&pointer).and_then(Value::as_array).map_or(0, Vec::len);
        tables.extend((0..count).map(|at| (table, format!("{pointer}/{at}"))));
    }
    let mut facts = Vec::new();
    for (table, pointer) in tables {
        for key in estate.pointer(&pointer).unwrap().as_object().unwrap().keys() {
            let is_fact = match (table, key.as_str()) {
                ("service", "computer") => false,
                ("service", "account") => true,
                _ => !IDENTIFYING_KEYS.contains(&key.as_str()),
            };
            facts.extend(is_fact.then(|| (table, pointer.clone(), key.clone())));
        }
    }
    facts
}

/// Whether a default stands for a key of a table. Two keys can state one fact.
fn stands_for(default: &Value, table: &str, holder: &Value, key: &str) -> bool {
    match (key, default["key"].as_str().unwrap()) {
        ("service-principal-name", "searched-spns") => true,
        ("authentication", "authentication") if table == "client" => default["number"] == 1,
        (_, named) => named == key && default["table"] == table && default["name"] == holder["name"],
    }
}

/// Hides each fact of every `step`-th random chain in turn, and returns how many of them decided.
fn hide_each_fact(step: usize) -> usize {
    let (mut decided, mut unnamed) = (0, Vec::new());
    for whole in random_estates().step_by(step) {
        let verdict = chains(&whole)[0]["verdict"].take();
        for (table, pointer, key) in facts(&whole) {
            let mut hidden = whole.clone();
            hidden.pointer_mut(&pointer).unwrap().as_object_mut().unwrap().remove(&key);
            let (chain, holder) = (chains(&hidden).remove(0), hidden.pointer(&pointer).unwrap());
            if chain["verdict"] == verdict || chain["verdict"] == "unknown" {
                continue;
            }
            decided += 1;
            let mut defaults = chain["defaults"].as_array().unwrap().iter();
            if !defaults.any(|one| one["changes_verdict"] == true && stands_for(one, table, holder, &key)) {
                unnamed.push(format!("{pointer}/{key}\n{}", text(&whole)));
            }
        }
    }
    assert!(unnamed.is_empty(), "{} of {decided}:\n{}", unnamed.len(), unnamed.join("\n"));
    decided
}

#[test(thorough)]
fn a_hidden_fact_that_changes_the_verdict_is_named() {
    assert!(hide_each_fact(4) > 15);
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_hidden_fact_that_changes_the_verdict_is_named_in_every_chain() {
    assert!(hide_each_fact(1) > 60);
}

fn named_keys(case: &Value) -> Vec<String> {
    let chain = chains(&estate(case)).remove(0);
    let line =
        |one: &Value| format!("{} {}", one["name"].as_str().unwrap_or("-"), one["key"].as_str().unwrap());
    chain["defaults"].as_array().unwrap().iter().map(line).collect()
}

fn shop(front: &Value) -> Value {
    let sql = json!({ "kind": "sql-server", "account": r"CONTOSO\sql" });
    json!({ "chain": [{ "kind": "iis" }, sql], "accounts": { "C1$": front } })
}

#[test(thorough)]
fn a_default_that_changes_nothing_is_not_named_and_neither_is_a_fact() {
    let by_list =
        named_keys(&shop(&json!({ "ms-ds-allowed-to-delegate-to": ["MSSQLSvc/C2.contoso.example:1433"] })));
    let by_tgt = named_keys(&shop(&json!({ "user-account-control": ["TRUSTED_FOR_DELEGATION"] })));
    for (key, with_list, with_tgt) in [
        ("Anna credential-guard", false, true),
        ("Anna forwards-ticket", false, true),
        ("anna member-of", true, true),
        ("anna token-groups-readable", false, false),
        ("sql ms-ds-allowed-to-act-on-behalf-of-other-identity", false, false),
        ("C1$ ms-ds-allowed-to-delegate-to", false, false),
        ("C1$ user-account-control", true, false),
        ("- ntlm", false, false),
    ] {
        let key = key.to_owned();
        assert_eq!((by_list.contains(&key), by_tgt.contains(&key)), (with_list, with_tgt), "{key}");
    }
}

#[test(thorough)]
fn the_short_answer_has_the_first_defaults_with_their_commands_and_the_long_one_all() {
    // With a step that asks for the account, the fix would leave no room for a default.
    let mut known = shop(&json!({}));
    known["chain"][0]["account"] = json!("NetworkService");
    let estate = estate(&known);
    let chain = chains(&estate).remove(0);
    let defaults = chain["defaults"].as_array().unwrap();
    let shown = |options: &[&str]| -> Vec<bool> {
        let said = ask("hop", &estate, options).out;
        // The key of the file, which ends the text in JSON, is not part of the line.
        let has = |one: &Value, field: &str| {
            plain_words(&said)
                .contains(&plain_words(one[field].as_str().unwrap().split(" (`").next().unwrap()))
        };
        defaults.iter().map(|one| has(one, "assumed") && has(one, "command")).collect()
    };
    let short = shown(&[]);
    assert!(short[0] && !short[3] && short.iter().rev().is_sorted(), "{short:?}");
    assert!(defaults.len() > 3 && !shown(&["-v"]).contains(&false));
    assert_eq!(chain["causes"][0], "The computer account C1$ is not trusted for delegation (assumed).");

    known["accounts"] = json!({
        "C1$": { "ms-ds-allowed-to-delegate-to": [], "user-account-control": [] },
        "sql": { "ms-ds-allowed-to-act-on-behalf-of-other-identity": [] },
    });
    let stated = chains(&callboard_tests::chains::estate(&known));
    assert_eq!(stated[0]["causes"][0], "The computer account C1$ is not trusted for delegation.");
}

#[test(thorough)]
fn a_list_that_was_read_in_part_proves_what_it_has_and_not_what_it_lacks() {
    let key = "ms-ds-allowed-to-delegate-to";
    for (entry, verdict) in [("MSSQLSvc/C2.contoso.example:1433", "as-user"), ("cifs/other", "unknown")] {
        let front = json!({ key: [entry], "unknown": [key] });
        assert_eq!(chains(&estate(&shop(&front)))[0]["verdict"], verdict);
    }
}

#[test]
fn an_spn_that_was_searched_for_is_neither_assumed_nor_suspected() {
    let spn = "MSSQLSvc/C1.contoso.example:1433";
    let mut case = json!({ "chain": [{ "kind": "sql-server", "account": r"CONTOSO\sql" }] });
    let suspect = format!("{spn} searched-spns");
    assert!(named_keys(&case)[..3].contains(&suspect));
    case["directory"] = json!({ "searched-spns": [spn] });
    assert!(!named_keys(&case).contains(&suspect));
    assert_eq!(chains(&estate(&case))[0]["hops"][0]["protocol"], "ntlm");
}
