//! An outage is one incident, and the important one comes first.

use callboard_tests::callboard;
use callboard_tests::logs::folder::Entry::*;
use callboard_tests::logs::folder::{Folder, LEASE, OFFLINE, STOP, column};
use callboard_tests::simulated_logs::{path_of, replica_pair_file};

fn stopped() -> Folder {
    let mut folder = Folder::of_pair("N1", "N2");
    folder.add("N1", 0, STOP).waits("N2", 3);
    folder
}

#[track_caller]
fn assert_outage(folder: &Folder, intent: &str, recovery: &str) {
    let answer = folder.explain(&[]);
    assert_eq!(column(&answer["incidents"], "intent"), [intent], "{}", folder.told(&[]));
    assert_eq!(answer["incidents"][0]["outage"]["recovery"], recovery, "{}", folder.told(&[]));
}

#[test(thorough)]
fn a_request_is_planned_unless_the_role_waited_for_a_person() {
    assert_outage(stopped().takes_over("N2", 8), "planned", "automatic");
    assert_outage(stopped().starts("N1", 20).takes_over("N1", 30), "planned", "restart");
    assert_outage(stopped().starts("N1", 1_300).takes_over("N1", 1_320), "fault", "restart");
    assert_outage(stopped().is_recovered("N2", 30), "fault", "manual");
    assert_outage(stopped().takes_over("N2", 1_320), "fault", "delayed");
    assert_outage(&stopped(), "fault", "pending");
    let mut slow = Folder::of_pair("N1", "N2");
    slow.state("N2", 0, ["SECONDARY_NORMAL", "RESOLVING_PENDING_FAILOVER"], "of a user initiated failover");
    assert_outage(slow.leaves("N1", 1, OFFLINE).takes_over("N2", 500), "planned", "automatic");
}

#[test]
fn a_primary_that_falls_silent_has_one_outage_however_it_ends() {
    let silent = || {
        let mut folder = Folder::of_pair("N1", "N2");
        folder.waits("N2", 3);
        folder
    };
    let crash = SystemLog(
        "Service Control Manager",
        7034,
        "The SQL Server (MSSQLSERVER) service terminated unexpectedly.",
    );
    let no_quorum = ErrorLog("The local WSFC node has lost quorum.");
    assert_outage(&silent(), "fault", "pending");
    assert_outage(silent().starts("N1", 5_000).takes_over("N1", 5_020), "fault", "restart");
    assert_outage(
        silent().add("N1", 0, crash).starts("N1", 1_000).takes_over("N1", 1_020),
        "fault",
        "restart",
    );
    assert_outage(silent().add("N2", 0, no_quorum).is_recovered("N2", 2_000), "fault", "manual");
    // A secondary that is cut off, or comes back, shows no outage.
    for folder in [silent().add("N2", 0, no_quorum), silent().follows("N2", 900)] {
        let incident = &folder.explain(&[])["incidents"][0];
        assert!(incident.is_object() && incident["outage"].is_null(), "{incident}");
    }
}

#[test]
fn cluster_log_alone_shows_the_outage_of_any_role() {
    for order in [
        "[RCM] move of group Files from N1(1) to N2(2) of type MoveType::Manual",
        "[RCM] rcm::RcmApi::OnlineGroup: (Files, 0)",
    ] {
        let mut folder = Folder::default();
        for second in [0, 3_600] {
            folder.add("N1", second, ClusterLog("[RHS] Resource Disk F IsAlive has indicated failure."));
            folder.add("N1", second + 1, ClusterLog("[RCM] Not failing over group Files, failoverCount 2"));
        }
        folder.add("N1", 5_000, ClusterLog(order));
        folder.add("N1", 5_009, ClusterLog("[RCM] UpdateStateIfChanged: (Files, Pending --> Online)"));
        assert_outage(&folder, "fault", "manual");
        assert!(folder.told(&[]).contains("the outage lasted 1 h 23 min"));
    }
}

#[test]
fn a_fix_never_displaces_the_warning_about_data_loss() {
    let manual = replica_pair_file("MANUAL", "N1");
    let refusal = ErrorLog(
        "The availability replica for availability group 'Sales' on this instance of SQL Server cannot become the primary replica.",
    );
    for second in [5, 700] {
        let mut folder = stopped();
        let open = folder.add("N2", second, refusal).explain(&[path_of(&manual)]);
        for answer in [open, folder.is_recovered("N2", 1_320).explain(&[path_of(&manual)])] {
            assert_eq!(column(&answer["incidents"], "cause"), ["sql-stopped"]);
            for text in [&answer["incidents"][0]["to_do"], &answer["parts"]].map(|part| part.to_string()) {
                assert!(text.contains("can lose data") && text.contains("--change fix"), "{text}");
            }
        }
    }
}

#[test(thorough)]
fn the_worst_of_many_incidents_comes_first_and_their_node_is_named() {
    let mut folder = Folder::of_pair("N1", "N2");
    for number in 0..18 {
        let start = number * 1_800;
        folder.leaves("N1", start, LEASE).takes_over("N1", start + if number == 2 { 200 } else { 5 });
    }
    let told = folder.told(&[]);
    assert!(
        told.lines().next().unwrap().ends_with("10:30:00") && told.contains("\n2026-05-12 10:33:20 "),
        "{told}"
    );
    assert!(told.contains("18 of the 18 incidents that were not planned began on N1"), "{told}");
    let page = folder.told(&["--format", "html"]);
    assert!(page.split_once("id=\"incident-").unwrap().1.starts_with("3\""));
    assert!(column(&folder.explain(&[])["incidents"], "time").is_sorted());
}

#[test(thorough)]
fn one_event_for_many_groups_is_one_row() {
    let mut folder = Folder::of_pair("N1", "N2");
    for group in 0..30 {
        let change = |from, to| {
            format!("The availability group 'G{group}' has changed from '{from}' to '{to}' because {LEASE}.")
        };
        folder.add("N1", 0, ErrorLog(&change("PRIMARY_NORMAL", "RESOLVING_NORMAL")));
        folder.add("N2", 5, ErrorLog(&change("PRIMARY_PENDING", "PRIMARY_NORMAL")));
    }
    let told = folder.told(&[]);
    assert!(told.contains("G0 and 29 more") && !told.contains("more rows"), "{told}");
    assert_eq!(folder.told(&["--format", "html"]).matches("<caption>Primary of").count(), 1);
    assert_eq!(column(&folder.explain(&[])["history"], "role").len(), 30);
}

#[test]
#[ignore = "long: in .ci/full"]
fn past_the_limit_the_oldest_records_go() {
    let mut folder = Folder::of_pair("N1", "N2");
    for second in (-13_000..0).step_by(2) {
        folder.follows("N2", second).follows("N2", second + 1);
    }
    let told = folder.leaves("N1", 600, LEASE).waits("N2", 601).takes_over("N2", 609).told(&[]);
    assert!(
        told.contains("from N1 to N2 and was down for at least 9 s")
            && told.contains("the oldest were left out"),
        "{told}"
    );
}

#[test]
fn a_question_logs_and_an_estate_go_together_in_any_order() {
    let words = ["why did the group fail over last night", "shipped:logs", "shipped:replica-pair"];
    let expected = callboard(&["explain", words[1], words[2]]).out;
    for [a, b, c] in [[0, 1, 2], [2, 0, 1], [1, 2, 0]] {
        assert_eq!(callboard(&["explain", words[a], words[b], words[c]]).out, expected);
    }
}

#[test]
fn only_a_login_that_took_time_is_a_known_error() {
    for (ms, word) in [(1, "NO INCIDENT"), (15_000, "KNOWN ERROR")] {
        let text = format!(
            "Network error code 0x2746 occurred while establishing a connection; the connection has been closed. This may have been caused by client or server login timeout expiration. Time spent during login: total {ms} ms, enqueued 0 ms, network writes 0 ms, network reads {ms} ms, establishing SSL 0 ms"
        );
        let mut logs = [Folder::default(), Folder::default()];
        logs[0].add(
            "N1",
            0,
            Xel("system_health", "error_reported", &format!("error_number:17830|message:{text}")),
        );
        logs[1].add("N1", 0, ErrorLog("Error: 17830, Severity: 20, State: 11.")).add(
            "N1",
            0,
            ErrorLog(&text),
        );
        for told in logs.map(|folder| folder.told(&[])) {
            assert!(told.starts_with(word), "{told}");
        }
    }
}

#[test]
fn a_file_without_records_is_named_and_proves_nothing() {
    for folder in ["N1", "a folder with a name that is too long to be quoted in an answer"] {
        let told = Folder::default().add(folder, 0, Xel("queries", "rpc_completed", "duration:1")).told(&[]);
        assert!(told.starts_with("UNKNOWN") && told.contains("queries_0_1.xel"), "{told}");
    }
}
