//! The logs of a simulated failure agree with its replay on the same estate, and not with that on another.

use callboard_tests::callboard;
use callboard_tests::fresh::read;
use callboard_tests::logs::folder::Entry::{self, *};
use callboard_tests::logs::folder::{Folder, LEASE, OFFLINE};
use tempfile::NamedTempFile;

/// Each fault of the primary NODE, and what that logs.
pub(super) const FAULTS: [([&str; 2], Entry<'_>); 5] = [
    (["node-hang", "NODE"], ErrorLog("Error: 19407, Severity: 16, State: 1.")),
    (["service-hang", "Sales AG"], ClusterLog("[hadrag] Failure detected, diagnostics heartbeat is lost")),
    (
        ["service-kill", "Sales AG"],
        ErrorLog("SQL Server is terminating because of fatal exception c0000005."),
    ),
    (["network-cut", "NODE"], ErrorLog("The local WSFC node has lost quorum.")),
    (
        ["node-power-off", "NODE"],
        ClusterLog("[IM] Remote endpoint 192.0.2.1:~3343~ unreachable from 192.0.2.2:~3343~"),
    ),
];

pub(super) fn estate(mode: &str, primary: &str) -> NamedTempFile {
    let file = tempfile::Builder::new().suffix(".toml").tempfile().unwrap();
    let text = read("scenarios/estates/replica-pair.toml")
        .replace("owner-node = \"N1\"", &format!("owner-node = \"{primary}\""));
    let (before, after) = text.rsplit_once("AUTOMATIC").unwrap();
    std::fs::write(&file, [before, mode, after].concat()).unwrap();
    file
}

pub(super) fn path(file: &NamedTempFile) -> &str {
    file.path().to_str().unwrap()
}

pub(super) fn logs_of(
    estate: &str,
    [old, new]: [&str; 2],
    [verb, target]: [&str; 2],
    entry: Entry<'_>,
) -> Folder {
    let trace = callboard(&["what-if", estate, verb, &target.replace("NODE", old), "--format", "lines"]);
    assert_eq!(trace.code, 0, "{}", trace.err);
    let mut folder = Folder::of_pair(old, new);
    folder.add(old, 0, entry).leaves(old, 0, OFFLINE).waits(new, 0);
    if let Some(line) = trace.out.lines().find(|line| line.contains("action=primary-changed")) {
        let ms: i32 = line["t=".len()..].split(' ').next().unwrap().parse().unwrap();
        folder.takes_over(new, ms / 1_000);
    }
    folder
}

#[test]
fn a_replay_differs_exactly_if_the_failover_mode_does() {
    const MODES: [&str; 2] = ["AUTOMATIC", "MANUAL"];
    for (fault, entry) in FAULTS {
        for nodes in [["N1", "N2"], ["N2", "N1"]] {
            for then in MODES {
                let logs = logs_of(path(&estate(then, nodes[0])), nodes, fault, entry);
                for now in MODES {
                    let told = logs.told(&[path(&estate(now, "N1"))]);
                    let verdicts = [told.contains("agrees with the logs"), told.contains("(!)")];
                    assert_eq!(verdicts, [then == now, then != now], "{fault:?}, {then}, {now}:\n{told}");
                }
            }
        }
    }
}

#[test]
fn only_a_time_far_outside_is_marked_and_the_command_repeats_the_replay() {
    for (seconds, agreement) in [(2, "agrees"), (90, "agrees"), (2_460, "other-time")] {
        let mut logs = Folder::of_pair("N2", "N1");
        let answer = logs
            .leaves("N2", 0, LEASE)
            .waits("N1", 1)
            .takes_over("N1", seconds)
            .explain(&["shipped:replica-pair"]);
        let simulated = &answer["history"][0]["simulated"];
        assert_eq!(simulated["agreement"], agreement);
        let command = simulated["command"].as_str().unwrap().replace('\'', "\"");
        assert_eq!(callboard(&super::arguments(&command)[1..]).code, 0);
    }
}

#[test]
fn a_problem_of_the_estate_explains_why_nobody_took_over() {
    let manual = estate("MANUAL", "N1");
    for (fault, entry) in FAULTS {
        let told = logs_of(path(&manual), ["N1", "N2"], fault, entry).told(&[path(&manual)]);
        assert!(told.contains("\nProblem ") && told.contains("--change fix"), "{told}");
    }
}

#[test]
fn another_cluster_is_not_compared() {
    let told = Folder::of_failover(LEASE).told(&["shipped:ag2"]);
    assert!(told.contains("has no such role") && !told.contains("agrees"), "{told}");
}

#[test]
fn a_failed_takeover_agrees_only_with_an_estate_that_has_its_problem() {
    let mut logs = Folder::default();
    logs.add("N2", 0, ClusterLog("[RCM] move of group Sales from N1(1) to N2(2) of type MoveType::Manual"));
    logs.add("N2", 5, ClusterLog("[RHS] Online for resource Sales failed."));
    assert!(logs.told(&["shipped:replica-pair"]).contains("(!) marks a difference"));
    let file = estate("AUTOMATIC", "N1");
    std::fs::write(&file, std::fs::read_to_string(&file).unwrap() + "granted-to-system = []\n").unwrap();
    let told = logs.told(&[path(&file)]);
    assert!(told.contains("agrees with the logs") && told.contains("GRANT ALTER ANY"), "{told}");
}
