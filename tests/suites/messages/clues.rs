//! The user's words put the causes in order, and stated numbers decide between messages.

use callboard_tests::callboard;
use callboard_tests::changes::TestFolder;
use callboard_tests::layouts::Layout::Group;
use serde_json::Value;

fn explain(words: &[&str]) -> Value {
    callboard(&[&["explain", "--format", "json"], words].concat()).out.parse().unwrap()
}

fn position_of(cause: &str, text: &str) -> usize {
    let answer = explain(&[text]);
    assert_eq!(answer["parts"]["word"], "LIKELY", "{text}");
    answer["causes"].as_array().unwrap().iter().position(|one| one["id"] == cause).unwrap()
}

#[test(thorough)]
fn a_clue_puts_its_cause_first() {
    for (cause, text) in [
        ("duplicate-address", "the cluster name is offline, duplicate IP detected"),
        ("database-only", "the data disk was lost but the availability group did not fail over"),
        ("dns", "the cluster name is offline, and its DNS record is not correct"),
    ] {
        assert_eq!(position_of(cause, text), 0, "{text}");
    }
}

#[test(thorough)]
fn a_cause_that_the_user_rules_out_does_not_rise() {
    for (cause, words) in [
        ("dns", "although DNS is fine"),
        ("dns", "and DNS is not the problem"),
        ("duplicate-address", "but there is no duplicate IP"),
    ] {
        assert!(
            position_of(cause, &format!("the cluster name is offline {words}"))
                >= position_of(cause, "name-offline"),
            "{words}"
        );
    }
}

#[test]
fn a_request_for_instructions_is_no_symptom() {
    for text in [
        "how do I add a subscriber to transactional replication",
        "how can I see what fills the transaction log of tempdb",
    ] {
        assert_ne!(explain(&[text])["parts"]["word"], "LIKELY", "{text}");
    }
}

#[test]
fn an_error_number_without_a_source_gets_both_meanings() {
    let answer = explain(&["Error 9002"]);
    assert_eq!([&answer["matches"][0]["id"], &answer["matches"][1]["id"]], ["SQL error 9002", "error 9002"]);
}

#[test(thorough)]
fn a_missing_job_is_not_blamed_for_the_failure_of_another_job() {
    let job = "server-object = [{ name = 'Purge carts', kind = 'job', availability-group = 'Orders AG', missing-on = ['N2'] }]";
    let folder = TestFolder::between(&Group.with(&[job]), "");
    for (which, is_found) in [("purge", true), ("nightly", true), ("maintenance", false)] {
        let answer =
            explain(&[&format!("the {which} job fails on the secondary"), &folder.path("current.toml")]);
        assert_eq!(answer["parts"]["word"] == "FOUND", is_found, "{which}");
    }
}

#[test]
fn a_full_log_finds_only_the_causes_of_its_stated_reason_and_keeps_the_general_advice() {
    let folder = TestFolder::between(&Group.with(&["replica = [{ name = 'N2', redo-time = '4h' }]"]), "");
    let ask = |reason: &str| {
        let message = format!("The transaction log is full due to '{reason}'. Msg 9002");
        callboard(&["explain", &message, &folder.path("current.toml")]).out
    };

    let found = ask("AVAILABILITY_REPLICA");
    assert!(
        found.starts_with("FOUND") && found.contains("redo") && found.contains("let the log grow"),
        "{found}"
    );
    assert!(!ask("LOG_BACKUP").starts_with("FOUND"));
}
