//! A recovery by hand ends an outage, and changes neither its cause nor its fix.

use callboard_tests::logs::folder::Entry::*;
use callboard_tests::logs::folder::{Folder, LEASE, N1_REMOVED, SHUTDOWN, STOP};
use callboard_tests::simulated_logs::{FAULTS, logs_of, path_of, replica_pair_file};
use serde_json::{Value, json};

/// Returns the cause, the fix and the intent of each incident.
fn verdicts(answer: &Value) -> Vec<Value> {
    let incidents = answer["incidents"].as_array().unwrap().iter();
    incidents.map(|one| json!([one["cause"], one["problem"]["advice"], one["intent"]])).collect()
}

fn is_down_for(answer: &Value, seconds: i32) -> bool {
    let last = answer["history"].as_array().unwrap().last();
    last.and_then(|change| change["away_ms"].as_i64())
        .is_some_and(|ms| (ms - i64::from(seconds) * 1_000).abs() <= 2_000)
}

/// Holds the logs of a failure at second 0 against the same logs with each kind of recovery.
fn mismatches(failure: impl Fn() -> Folder, estate: &str, delays: &[i32]) -> Vec<String> {
    let open = verdicts(&failure().explain(&[estate]));
    if open.len() != 1 || open[0][1].is_null() || open[0][2] != "fault" {
        return vec![failure().told(&[estate])];
    }
    let order = ClusterLog("[RCM] move of group Sales from N1(1) to N2(2) of type MoveType::Manual");
    let mut wrong = Vec::new();
    for &delay in delays {
        let mut logs = [failure(), failure(), failure()];
        logs[0].is_recovered("N2", delay);
        logs[1].add("N2", delay, order).takes_over("N2", delay + 2);
        logs[2].add("N2", delay + 1, order).is_recovered("N2", delay);
        for folder in logs {
            let answer = folder.explain(&[estate]);
            let is_manual = answer["incidents"][0]["outage"]["recovery"] == "manual";
            if verdicts(&answer) != open || !is_manual || !is_down_for(&answer, delay + 2) {
                wrong.push(format!("{open:?}, and after {delay} s:\n{}", folder.told(&[estate])));
            }
        }
    }
    wrong
}

#[test]
fn a_recovery_changes_neither_the_cause_nor_the_fix_of_a_stop() {
    let manual = replica_pair_file("MANUAL", "N1");
    let failure = || logs_of(path_of(&manual), ["N1", "N2"], ["service-kill", "Sales AG"], STOP);
    assert_eq!(mismatches(failure, path_of(&manual), &[1_320]).join("\n"), "");
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_recovery_changes_neither_the_cause_nor_the_fix_of_any_failure() {
    const DELAYS: [i32; 3] = [70, 1_320, 18_000];
    let manual = replica_pair_file("MANUAL", "N1");
    let others = [
        (["service-kill", "Sales AG"], STOP),
        (["node-power-off", "NODE"], SHUTDOWN),
        (["node-hang", "NODE"], ErrorLog("Nothing tells why.")),
    ];
    let silent = || {
        let mut folder = Folder::of_pair("N1", "N2");
        folder.add("N2", 0, N1_REMOVED).waits("N2", 6);
        folder
    };
    let mut wrong = Vec::new();
    for export in [replica_pair_file("MANUAL", "N1"), replica_pair_file("MANUAL", "N2")] {
        wrong.extend(mismatches(silent, path_of(&export), &DELAYS));
        for (fault, entry) in FAULTS.into_iter().chain(others) {
            wrong.extend(mismatches(
                || logs_of(path_of(&manual), ["N1", "N2"], fault, entry),
                path_of(&export),
                &DELAYS,
            ));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test(thorough)]
fn the_downtime_counts_from_the_first_sign_in_any_log() {
    let signs = [
        (
            "N1",
            ClusterLog("[RES] SQL Server Availability Group <Sales>: [hadrag] lease is no longer valid"),
            360,
        ),
        ("N1", ClusterLog("[hadrag] Failure detected, diagnostics heartbeat is lost"), 40),
        (
            "N1",
            Xel(
                "SQLDIAG",
                "availability_group_is_alive_failure",
                "availability_group_name:Sales|reason:LEASEEXPIRED",
            ),
            200,
        ),
        (
            "N2",
            ErrorLog(
                "The availability group 'Sales' has changed from 'SECONDARY_NORMAL' to 'RESOLVING_NORMAL'.",
            ),
            360,
        ),
        ("N2", N1_REMOVED, 40),
    ];
    let mut wrong = Vec::new();
    for (node, sign, longest) in signs {
        for (delay, next) in [(14, "N1"), (14, "N2"), (longest, "N1")] {
            let mut folder = Folder::of_pair("N1", "N2");
            let answer =
                folder.add(node, 0, sign).leaves("N1", delay, LEASE).takes_over(next, delay + 1).explain(&[]);
            if verdicts(&answer).len() != 1
                || !is_down_for(&answer, delay + 1)
                || answer["incidents"][0]["outage"]["recovery"] != "automatic"
            {
                wrong.push(folder.told(&[]));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
