//! No answer asks for a log that it was given for that node and time, and the System log decides what it can.

use callboard_tests::logs::folder::Entry::{self, *};
use callboard_tests::logs::folder::{Folder, LEASE, N1_REMOVED, OFFLINE, SHUTDOWN, STOP};

/// A routine record of each kind of log, and the words that ask for that kind.
#[rustfmt::skip]
const KINDS: [(Entry<'_>, &[&str]); 3] = [
    (SystemLog("Service Control Manager", 7036, "The Print Spooler service entered the running state."), &["System log"]),
    (ClusterLog("[GUM] Node 1: executing request locally"), &["cluster.log", "Get-ClusterLog"]),
    (Xel("system_health", "scheduler_monitor_system_health_ring_buffer_recorded", "system_idle:90"), &[".xel"]),
];

#[rustfmt::skip]
const SIGNS: [Entry<'_>; 14] = [
    STOP,
    ErrorLog("The local WSFC node has lost quorum."),
    ErrorLog("Error: 19407, Severity: 16, State: 1."),
    SHUTDOWN,
    N1_REMOVED,
    ErrorLog("Nothing tells why."),
    ErrorLog("* BEGIN STACK DUMP:"),
    ErrorLog("SQL Server is terminating."),
    ErrorLog("SQL Server is terminating because of fatal exception c0000005."),
    ErrorLog("LogWriter: Operating system error 21 encountered."),
    ErrorLog("Error: 41653, Severity: 21, State: 1."),
    ClusterLog("[hadrag] Failure detected, diagnostics heartbeat is lost"),
    ClusterLog("[RES] IP Address <Sales IP>: NetInterface 1 has failed"),
    ClusterLog("[CS] Service Stopping"),
];

fn requests(folder: &Folder) -> String {
    let answer = folder.explain(&[]);
    let incidents = answer["incidents"].as_array().unwrap().iter();
    let texts = incidents.map(|one| format!("{} {}", one["to_do"], one["cannot_tell"]));
    Vec::from_iter(texts.chain([answer["parts"]["next"].to_string()])).join(" ")
}

fn assert_nothing_is_asked_again(signs: &[Entry<'_>], subsets: &[usize]) {
    let mut wrong = Vec::new();
    for sign in signs {
        for subset in subsets {
            let mut failed = Folder::of_pair("N1", "N2");
            failed.leaves("N1", 0, OFFLINE).waits("N2", 1).add(
                "N2",
                5,
                ErrorLog("Failed to bring availability group 'Sales' online."),
            );
            for mut folder in [Folder::of_failover(OFFLINE), crash(), failed] {
                let mut words = vec!["ERRORLOG", "error log"];
                for (_, (entry, own)) in KINDS.iter().enumerate().filter(|(at, _)| (subset >> at) & 1 == 1) {
                    for node in ["N1", "N2"] {
                        folder.add(node, -900, *entry).add(node, 900, *entry);
                    }
                    words.extend(own.iter().copied());
                }
                let asked = requests(folder.add("N1", 0, *sign));
                wrong.extend(
                    words
                        .iter()
                        .filter(|word| asked.contains(**word))
                        .map(|word| format!("{word} after {sign:?}: {asked}")),
                );
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn crash() -> Folder {
    let mut folder = Folder::of_pair("N1", "N2");
    folder.waits("N2", 3).takes_over("N2", 8).starts("N1", 400).follows("N1", 420);
    folder
}

#[test]
fn no_log_is_asked_for_if_all_are_given() {
    assert_nothing_is_asked_again(&SIGNS[..3], &[7]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_given_log_is_asked_for_after_any_cause() {
    assert_nothing_is_asked_again(&SIGNS, &[0, 1, 2, 3, 4, 5, 6, 7]);
}

#[test(thorough)]
fn a_log_of_another_node_or_time_is_still_asked_for() {
    for (node, second) in [("N2", 0), ("N1", -15_000)] {
        assert!(requests(crash().add(node, second, KINDS[0].0)).contains("System log"), "{node}");
    }
    assert!(requests(Folder::of_failover(LEASE).add("N2", 0, KINDS[1].0)).contains("cluster.log"));
}

#[test]
fn the_system_log_of_the_failed_node_decides_how_it_went_down() {
    const OPEN: &str = "SQL Server ended on N1 without a clean shutdown";
    let power = SystemLog("Microsoft-Windows-Kernel-Power", 41, "Das System wurde neu gestartet.");
    let service = |text| SystemLog("Service Control Manager", 7034, text);
    let request = SystemLog(
        "User32",
        1074,
        "The process C:\\Windows\\CcmExec.exe (N1) has initiated the restart of computer N1 on behalf of user CORP\\patch for the following reason: None",
    );
    for (node, second, event, expected) in [
        ("N1", 200, power, "Windows went down on N1"),
        ("N2", 200, power, OPEN),
        ("N1", 9_000, power, OPEN),
        (
            "N1",
            0,
            service("The SQL Server (MSSQLSERVER) service terminated unexpectedly."),
            "only the SQL Server process",
        ),
        ("N1", 0, service("The SQL Server (TEST) service terminated unexpectedly."), OPEN),
        ("N1", -20, request, "CORP\\patch"),
        ("N1", -900, request, OPEN),
    ] {
        let told = crash().add(node, second, event).told(&[]);
        assert!(told.lines().next().unwrap().contains(expected), "{told}");
    }
}

#[test]
fn a_crash_of_windows_alone_is_an_incident() {
    let told = Folder::default().add("N1", 0, SystemLog("EventLog", 6008, "It was unexpected.")).told(&[]);
    assert!(told.starts_with("1 INCIDENT  Windows went down"), "{told}");
}

#[test]
fn a_question_does_not_bring_back_the_request_for_logs() {
    let mut folder = Folder::of_failover(LEASE);
    folder.add("N1", 0, KINDS[1].0);
    for question in ["19407", "unexpected-failover"] {
        let told = folder.told(&[question]);
        assert!(told.starts_with("1 FAILOVER") && !told.contains("cluster.log"), "{told}");
    }
}
