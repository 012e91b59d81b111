//! `explain FILE` names the first cause of each incident, in whichever form the log arrives.

use std::collections::{BTreeMap, BTreeSet};

use callboard_tests::cases::thinned;
use callboard_tests::fresh::read;
use callboard_tests::fuzzing::Target;
use callboard_tests::{Overlay, Said, callboard, callboard_on};
use callboard_validator::logs::{Cause, LogSet};
use callboard_validator::source::text::{Encoding, encode};
use serde_json::{Value, json};

/// An excerpt of `sheets/logs.txt`.
struct Excerpt {
    title: String,
    /// The incidents, separated by `;`: the cause, `?` if it is not certain, and the consequences.
    expected: String,
    text: String,
}

fn excerpts() -> Vec<Excerpt> {
    let excerpt = |part: &str| {
        let (heading, text) = part.split_once('\n').unwrap();
        let (title, expected) = heading.split_once(" =>").unwrap();
        Excerpt { title: title.to_owned(), expected: expected.trim().to_owned(), text: text.to_owned() }
    };
    read("tests/fixtures/sheets/logs.txt").split("## ").skip(1).map(excerpt).collect()
}

fn excerpt(title: &str) -> String {
    excerpts().into_iter().find(|excerpt| excerpt.title.starts_with(title)).unwrap().text
}

/// The incidents of a text, in the form of [`Excerpt::expected`].
fn incidents(text: &str) -> String {
    let mut logs = LogSet::default();
    logs.read(&mut text.as_bytes()).unwrap();
    let described = logs.diagnose().incidents.into_iter().map(|incident| {
        let doubt = if incident.is_cause_certain || incident.cause == Cause::Unknown { "" } else { "?" };
        let consequences: String =
            incident.consequences.iter().flat_map(|cause| [" ", cause.name()]).collect();
        format!("{}{doubt}{consequences}", incident.cause.name())
    });
    described.collect::<Vec<_>>().join("; ")
}

fn explain(input: Vec<u8>, options: &[&str]) -> Said {
    callboard_on(Overlay(BTreeMap::from([("-".to_owned(), input)])), &[&["explain", "-"], options].concat())
}

fn json_of(input: Vec<u8>) -> Value {
    let said = explain(input, &["--format", "json"]);
    assert_eq!(said.code, 0, "{}", said.err);
    serde_json::from_str(&said.out).unwrap()
}

#[test]
fn each_excerpt_has_its_cause_with_any_line_end() {
    for Excerpt { title, expected, text } in excerpts() {
        for line_end in ["\n", "\r\n", "\r", " \n\n"] {
            assert_eq!(incidents(&text.replace('\n', line_end)), expected, "{title}, {line_end:?}");
        }
    }
}

#[test]
fn a_paste_of_cluster_log_may_be_wrapped_or_lack_its_threads() {
    let is_trace = |excerpt: &Excerpt| {
        excerpt.text.lines().all(|line| line.starts_with("0000") && line.matches("::2026").count() == 1)
    };
    for Excerpt { title, expected, text } in excerpts().into_iter().filter(is_trace) {
        let without_threads: String = text.split_inclusive('\n').map(|line| &line[19..]).collect();
        for variant in [without_threads, text.replace(": ", ":\n   "), text.replace(" is ", "\nis ")] {
            assert_eq!(incidents(&variant), expected, "{title}:\n{variant}");
        }
    }
}

#[test]
fn without_times_the_usual_order_of_causes_decides() {
    let text = excerpt("Heartbeats, then");
    let reversed: String = text.split_inclusive('\n').rev().map(|line| &line[43..]).collect();
    assert!(incidents(&reversed).starts_with("heartbeats-lost "), "{}", incidents(&reversed));
}

#[test]
fn in_a_whole_log_an_error_without_a_failure_is_only_a_warning() {
    let quiet =
        "00000a10.00001b20::2026/03/10-05:59:00.000 INFO  [NM] Received request from client address N1.\n";
    let log = quiet.repeat(200) + &excerpt("A disk error alone");
    let answer = json_of(log.into_bytes());
    assert_eq!((&answer["incidents"], &answer["warnings"][0]["line"]), (&json!([]), &json!(201)));
}

#[test]
fn json_has_the_time_line_and_names_of_the_first_sign() {
    let first = |title: &str, encoding| {
        let answer = json_of(encode(&excerpt(title), encoding));
        assert_eq!(answer["query"], "-");
        json!(["time", "line", "node", "role"].map(|field| &answer["incidents"][0][field]))
    };
    assert_eq!(
        first("Heartbeats, then", Encoding::Utf16Le),
        json!(["2026-03-10T05:00:01.000", 1, null, null])
    );
    assert_eq!(first("Export-Csv", Encoding::Utf8Bom), json!(["2026-03-14T12:59:58.000", 5, "N2", null]));
    assert_eq!(
        first("A move on Windows Server 2012", Encoding::Utf8),
        json!(["2026-03-10T22:00:01.120", 1, "N1", "Sales"])
    );
    assert_eq!(first("The table of Get-EventLog", Encoding::Utf16Be), json!([null, 4, null, null]));
}

#[test]
fn a_date_with_the_day_first_decides_the_other_dates_of_its_file() {
    let log = "Error\t03/04/2026 10:00:00\tFailoverClustering\t1135\tNone\tx\nError\t25/03/2026 10:00:00\tDisk\t7\tNone\tx\n";
    assert_eq!(json_of(log.into())["incidents"][0]["time"], "2026-04-03T10:00:00.000");
}

#[test(thorough)]
fn xml_in_one_line_may_be_longer_than_the_limit_for_lines() {
    let other = "<Event xmlns='e'><System><Provider Name='Disk'/><EventID>7</EventID></System></Event>";
    let log = excerpt("XML in one line").replace("<Events>", &format!("<Events>{}", other.repeat(2_000)));
    assert_eq!(incidents(&log), "network-lost heartbeats-lost");
}

#[test]
fn every_cause_has_a_next_step_and_its_rehearsal_runs() {
    let mut seen = BTreeSet::new();
    let alone = "ERR [RCM] Not failing over group Sales, failoverCount 3\nINFO [RCM] done\n".to_owned();
    for text in excerpts().into_iter().map(|excerpt| excerpt.text).chain([alone]) {
        let cause = incidents(&text).split([' ', '?', ';']).next().unwrap().to_owned();
        if cause.is_empty() || !seen.insert(cause.clone()) {
            continue;
        }
        assert_eq!(json_of(text.clone().into_bytes())["incidents"][0]["cause"], cause);
        let said = explain(text.into_bytes(), &[]);
        assert!(said.out.starts_with(char::is_numeric) && said.out.contains("\nNext "), "{}", said.out);
        let rehearsal = said.out.lines().skip_while(|line| !line.contains("to simulate it")).nth(1);
        let command = rehearsal.and_then(|line| line.trim().strip_prefix("callboard "));
        assert_eq!(command.is_none(), ["unknown", "start-failed"].contains(&cause.as_str()), "{}", said.out);
        let words = super::arguments(command.unwrap_or("--version"));
        assert_eq!(callboard(&words).code, 0, "{words:?}");
    }
    assert_eq!(seen, Cause::ALL.iter().map(|cause| cause.name().to_owned()).collect());
}

#[test]
fn a_log_without_an_incident_does_not_say_that_all_is_well() {
    let said = explain(excerpt("The noise").into_bytes(), &[]);
    assert!(
        said.code == 0
            && said.out.starts_with("NO INCIDENT")
            && said.out.contains("says nothing about other times"),
        "{}",
        said.out
    );
}

#[test]
fn a_missing_log_is_named() {
    let said = callboard(&["explain", "cluster.log"]);
    assert_eq!(
        (said.code, said.err.as_str()),
        (4, "error: cannot read `cluster.log`: there is no such file\n")
    );
}

#[test]
fn a_log_may_be_cut_anywhere() {
    for Excerpt { text, .. } in thinned(excerpts().into_iter()) {
        Target::ExportLog.hold(&text.as_bytes()[text.len() / 5..text.len() * 4 / 5]);
    }
}

const FAILED_START: &str = "\
00000a10.00001b20::2026/03/10-03:10:08.000 ERR   [RES] Generic Service <Other>: Failed to open the service, error 5.
00000a10.00001b20::2026/03/10-03:10:09.310 ERR   [RES] SQL Server <SQL Server>: [sqsrvres] Failed to start service with error 1069. Please try again
00000a10.00001b20::2026/03/10-03:10:09.311 ERR   [RHS] Online for resource SQL Server failed.
";

#[test]
fn the_error_code_of_the_failed_resource_is_explained() {
    let threshold = "00000a10.00001b20::2026/03/10-03:10:09.400 WARN  [RCM] Not failing over group SQL, failoverCount 2\n";
    let logon = ": a service could not log on with its account";
    for (end, cause, code, said, advice) in [
        (threshold, "threshold-used-up", "1069", format!("1069{logon}"), "enter it again"),
        ("", "unknown", "0x8007042d", format!("0x8007042D{logon}"), "enter it again"),
        ("", "unknown", "1060", "1060: the computer has no service with this name".to_owned(), "service"),
        ("", "unknown", "4321", "4321".to_owned(), "certutil -error 4321"),
    ] {
        let answer = json_of((FAILED_START.replace("1069", code) + end).into_bytes());
        let incident = &answer["incidents"][0];
        let text = |field: &str| incident[field].as_str().unwrap();
        assert_eq!(text("cause"), cause);
        assert_eq!(incident["timeline"][0]["text"], format!("resource \"SQL Server\" reports error {said}"));
        assert!(text("summary").ends_with(&format!("failed after error {said}.")), "{incident}");
        assert!(text("to_do").contains(advice), "{incident}");
    }
}

#[test]
fn an_error_code_without_a_failure_is_a_message_and_no_incident() {
    let answer = json_of(FAILED_START.lines().nth(1).unwrap().into());
    assert_eq!((&answer["matches"][0]["id"], &answer["incidents"]), (&json!("event 7038"), &json!([])));
}

#[test]
fn a_refused_login_with_an_unknown_reason_gets_no_advice() {
    let message =
        "Error: 18456. Login failed for user 'app'. Reason: The moon is not full. [CLIENT: 192.0.2.9]";
    let said = callboard(&["explain", message, "--format", "json"]);
    let answer: Value = serde_json::from_str(&said.out).unwrap();
    assert_eq!(
        (said.code, &answer["matches"], &answer["guesses"][0]["id"]),
        (4, &json!([]), &json!("delegation:D-43"))
    );
}
