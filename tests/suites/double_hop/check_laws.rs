//! Each check that `hop` prints can be answered. `checks.toml` has a good and a bad output for each.

use std::collections::BTreeSet;

use callboard_tests::chains::estate;
use callboard_tests::hop_answers::{causes, imported, run_with_answers};
use callboard_tests::json::items;
use callboard_validator::import::site_of_check;
use serde_json::Value;

fn sheet() -> Value {
    toml::from_str(include_str!("checks.toml")).unwrap()
}

fn word(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn is_same(one: &Value, other: &Value) -> bool {
    ["id", "hop", "name", "number"].iter().all(|key| one[key] == other[key])
}

/// Lists what is wrong with the answers to one check.
fn faults_of(file: &Value, check: &Value) -> Vec<String> {
    let message = word(&check["message"]);
    let before = causes(file, message, &[]);
    let is_meant = |cause: &&Value| {
        cause["id"] == check["cause"] && word(&cause["command"]).contains(word(&check["command"]))
    };
    let Some(cause) = before.iter().find(is_meant) else { return vec!["it is not listed".to_owned()] };
    let command = word(&cause["command"]);
    let mut faults = Vec::new();
    let [good, bad] = ["good", "bad"].map(|result| {
        let output = word(&check[result]);
        let after = causes(
            file,
            message,
            &[format!("PS C:\\> {command}\n{output}\nPS C:\\> ").replace('\n', "\r\n")],
        );
        let kept = imported(file, &format!("{command}\n{output}\n"));
        if causes(&kept, message, &[]) != after || kept.to_string().contains("SECRET") {
            faults.push(format!("the import of the {result} output differs"));
        }
        after
    });
    let is_first = match check["shows"].as_str() {
        Some(words) => word(&bad[0]["text"]).contains(words),
        None => bad[0]["id"] == *check.get("becomes").unwrap_or(&check["cause"]) && bad[0]["stated"] == true,
    };
    faults.extend(
        (!is_first).then(|| format!("the bad output gives {} first: {}", bad[0]["id"], bad[0]["text"])),
    );
    let can_clear = check["cannot-clear"] != true;
    faults.extend((!can_clear && good != before).then(|| "an empty result decides".to_owned()));
    let again = good.iter().filter(|one| can_clear && (is_same(one, cause) || one["command"] == command));
    faults.extend(again.map(|one| format!("the good output leaves {}", one["text"])));
    let unmeasured =
        before.iter().filter(|one| one["command"] != command && !items(&check["also"]).contains(&one["id"]));
    let lost = unmeasured.filter(|one| !good.iter().any(|other| is_same(one, other)));
    faults.extend(lost.map(|one| format!("the good output rules out {}", one["id"])));
    for output in items(&check["blind"]).iter().map(word) {
        let saved = if output.starts_with("PS ") {
            output.to_owned()
        } else {
            format!("PS C:\\> {command}\n{output}\n")
        };
        if causes(file, message, &[saved]) != before {
            faults.push(format!("an output about something else decides: {output}"));
        }
    }
    let error = format!("PS C:\\> {command}\nAccess is denied.\n    + CategoryInfo : PermissionDenied\n");
    if run_with_answers(file, message, std::slice::from_ref(&error), "json").code == 0
        && causes(file, message, &[error]) != before
    {
        faults.push("an error counts as a result".to_owned());
    }
    faults
}

fn check_every(step: usize) {
    let sheet = sheet();
    let mut faults = Vec::new();
    for check in items(&sheet["check"]).iter().step_by(step) {
        let file = estate(&sheet["chains"][word(&check["chain"])]);
        faults.extend(faults_of(&file, check).iter().map(|fault| format!("{}: {fault}", check["cause"])));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_bad_result_is_the_first_cause_and_a_good_one_rules_out_what_it_measures() {
    check_every(10);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_that_holds_for_every_check() {
    check_every(1);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_each_printed_check_has_outputs_or_is_listed_as_unreadable() {
    let sheet = sheet();
    let checks = items(&sheet["check"]);
    let others = ["Access is denied.", "SEC_E_INTERNAL_ERROR", "The network name cannot be found."];
    let messages: BTreeSet<&str> = checks.iter().map(|check| word(&check["message"])).chain(others).collect();
    let mut faults = BTreeSet::new();
    for file in sheet["chains"].as_object().unwrap().values().map(estate) {
        for listed in messages.iter().map(|message| causes(&file, message, &[])) {
            for (at, cause) in listed.iter().enumerate().filter(|(_, cause)| cause["command"] != "") {
                let command = word(&cause["command"]);
                let is_unreadable =
                    items(&sheet["unreadable"]).iter().any(|part| command.contains(word(part)));
                let is_covered = checks.iter().any(|check| check["cause"] == cause["id"])
                    || items(&sheet["undecided"]).contains(&cause["id"]);
                if is_unreadable == site_of_check(command).is_some() || !is_unreadable && !is_covered {
                    faults.insert(format!("{}: {command}", cause["id"]));
                }
                if listed[..at].iter().any(|other| is_same(other, cause) || other["text"] == cause["text"]) {
                    faults.insert(format!("twice: {}", cause["text"]));
                }
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}
