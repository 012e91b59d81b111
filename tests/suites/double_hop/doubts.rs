//! A doubt counts only if it changes the result, and what the file shows comes first. The cases are in `doubts.toml`.

use callboard_tests::answers::plain_words;
use callboard_tests::chains::{ask, chains, edited, estate};
use callboard_tests::json::items;
use callboard_tests::{callboard, workspace};
use serde_json::Value;

fn cases(kind: &str) -> Vec<Value> {
    let text = std::fs::read_to_string(workspace().join("tests/suites/double_hop/doubts.toml")).unwrap();
    let file: Value = toml::from_str(&text).unwrap();
    items(&file[kind]).to_vec()
}

fn mentions(texts: &Value, words: &Value) -> bool {
    texts.to_string().contains(words.as_str().unwrap())
}

/// Adds the keys of `more` to a case, at any depth.
fn extend(case: &mut Value, more: &Value) {
    match more.as_object() {
        Some(keys) => keys.iter().for_each(|(key, value)| extend(&mut case[key], value)),
        None => *case = more.clone(),
    }
}

#[test(thorough)]
fn no_doubt_hides_a_certain_failure() {
    let mut wrong = Vec::new();
    for mut case in cases("doubt") {
        let open = chains(&estate(&case)).remove(0);
        if open["verdict"] != "unknown" || !mentions(&open["causes"][0], &case["doubt"]) {
            wrong.push(format!("{} alone: {} {}", case["doubt"], open["verdict"], open["causes"]));
        }

        let fault = case["fault"].take();
        extend(&mut case, &fault);
        let faulty = estate(&case);
        let broken = chains(&faulty).remove(0);
        if broken["failing_hop"].is_null() || !mentions(&broken["causes"][0], &case["cause"]) {
            wrong.push(format!("{} with a fault: {} {}", case["doubt"], broken["verdict"], broken["causes"]));
        }
        for fix in items(&broken["fixes"]).iter().filter(|_| fault["estate"].is_null()) {
            assert_eq!(chains(&edited(&faulty, fix))[0]["verdict"], fix["verdict"], "{}", fix["change"]);
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test(thorough)]
fn the_fault_or_doubt_in_the_file_that_can_give_a_message_is_its_first_cause() {
    for case in cases("message") {
        let said =
            ask("hop", &estate(&case), &["--error", case["text"].as_str().unwrap(), "--format", "json"]);
        let result: Value = serde_json::from_str(&said.out).unwrap();
        let error = &result["chains"][0]["error"];

        assert!(mentions(&error["causes"][0]["text"], &case["first"]), "{case}\n{}", error["causes"][0]);
        let others = &error["other_faults"];
        let is_right =
            if case["other"].is_null() { others[0].is_null() } else { mentions(others, &case["other"]) };
        assert!(is_right, "{case}\n{others}");
    }
}

#[test(thorough)]
fn explain_and_hop_give_both_meanings_of_a_null_user() {
    let message = "Login failed for user '(null)'";
    for said in
        [callboard(&["explain", message]), callboard(&["hop", "shipped:linked-server", "--error", message])]
    {
        let words = plain_words(&said.out);
        for meaning in ["credentials", "can also mean that the SPN is on the wrong account"] {
            assert!(words.contains(&plain_words(meaning)), "{}", said.out);
        }
    }
}
