//! A takeover has failed if the log of its target says so, and its reason is the first real error there.

use callboard_tests::logs::folder::Entry::*;
use callboard_tests::logs::folder::{Folder, LEASE, column};

const FAILS: &str = "[RHS] Online for resource Sales failed.";
const ONLINE: &str = "[RCM] TransitionToState(Sales) OnlinePending-->Online.";
const NO_DRIVER: &str =
    "[IM002] [Microsoft][ODBC Driver Manager] Data source name not found and no default driver specified (0)";

fn moves(from: &str, to: &str, kind: &str) -> String {
    format!(
        "[RCM] move of group Sales from {from}(1) to {to}(2) of type MoveType::{kind} is about to succeed"
    )
}

fn odbc(error: &str) -> String {
    format!("[RES] SQL Server Availability Group <Sales>: [hadrag] ODBC Error: {error}")
}

#[test(thorough)]
fn line_1_has_the_first_real_error() {
    #[rustfmt::skip]
    let errors = [
        ("[08001] [Microsoft][ODBC Driver 17 for SQL Server]Unable to complete login process due to delay in opening server connection (0)", "could not log in", "worker threads"),
        ("[08001] [Microsoft][SQL Server Native Client 11.0]SSL Provider: The certificate chain was issued by an authority that is not trusted. (-2146893019)", "does not trust", "Force Protocol Encryption"),
        ("[08001] [Microsoft][SQL Server Native Client 11.0]SQL Server Network Interfaces: No client protocols are enabled and no protocol was specified in the connection string [xFFFFFFFF]. (268435455)", "no protocol in common", "enable TCP/IP"),
        ("[42000] [Microsoft][SQL Server Native Client 11.0][SQL Server]The user does not have permission to perform this action. (297)", "lacks permissions", "VIEW SERVER STATE"),
        ("[HYT00] [Microsoft][SQL Server Native Client 11.0]Login timeout expired (0)", "could not log in", "worker threads"),
        (NO_DRIVER, "driver", "install the missing"),
        ("[ZZ001] The moon is not full", "The moon is not full", "fix that on N2"),
    ];
    for (error, reason, fix) in errors {
        for (kind, resource) in [("Manual", "hadrag"), ("Failover", "sqsrvres")] {
            let mut folder = Folder::default();
            folder.add("N2", 0, ClusterLog(&moves("N1", "N2", kind)));
            for error in [
                "[HY008] Operation canceled",
                "[HYT00] Query timeout expired",
                error,
                "[08003] Connection not open",
            ] {
                folder.add("N2", 5, ClusterLog(&odbc(error).replace("hadrag", resource)));
            }
            let told = folder.add("N2", 5, ClusterLog(FAILS)).told(&[]);
            let line = told.lines().next().unwrap();
            assert!(line.starts_with("1 FAILED FAILOVER  role Sales did not come online on N2: "), "{told}");
            assert!(line.contains(reason) && told.contains(fix), "{told}");
        }
    }
}

#[test]
fn only_a_lasting_failure_of_the_role_on_its_target_counts() {
    let back = moves("N2", "N1", "Failover");
    let of_other_group = odbc(NO_DRIVER).replace("Sales", "Web");
    let other_fails = FAILS.replace("Sales", "Web");
    for (lines, outcomes) in [
        (&[][..], &["moved"][..]),
        (&[("N2", 5, FAILS)], &["failed"]),
        (&[("N2", 190, FAILS)], &["failed"]),
        (&[("N1", 5, FAILS)], &["moved"]),
        (&[("N2", 5, FAILS), ("N2", 9, ONLINE)], &["moved"]),
        (&[("N2", 5, ONLINE), ("N2", 60, FAILS)], &["moved"]),
        (&[("N2", 5, "[RHS] Online for resource Spooler failed.")], &["failed"]),
        (&[("N2", 5, of_other_group.as_str()), ("N2", 5, other_fails.as_str())], &["moved"]),
        (&[("N2", 50, FAILS), ("N2", 51, back.as_str()), ("N1", 55, ONLINE)], &["failed", "moved"]),
    ] {
        let mut folder = Folder::default();
        folder.add("N2", 0, ClusterLog(&moves("N1", "N2", "Manual")));
        for (node, second, line) in lines {
            folder.add(node, *second, ClusterLog(line));
        }
        let answer = folder.explain(&[]);
        assert_eq!(column(&answer["history"], "outcome"), outcomes, "{lines:?}");
        if outcomes[0] == "failed" {
            assert_eq!(column(&answer["incidents"], "intent"), ["fault"], "{lines:?}");
        }
    }
}

#[test]
fn the_log_folders_show_it_with_or_without_cluster_log() {
    let mut folder = Folder::of_pair("N1", "N2");
    folder.leaves("N1", 0, LEASE).waits("N2", 1);
    folder.add(
        "N2",
        5,
        Xel("SQLDIAG", "info_message", &format!("node_name:N2|data:[hadrag] ODBC Error: {NO_DRIVER}")),
    );
    folder.add(
        "N2",
        5,
        Xel(
            "SQLDIAG",
            "availability_group_state_change",
            "availability_group_name:Sales|target_state:Failed",
        ),
    );
    let assert_outcomes = |folder: &Folder, outcomes: &[&str]| {
        let told = folder.told(&[]);
        assert_eq!(column(&folder.explain(&[])["history"], "outcome"), outcomes, "{told}");
        assert!(
            told.starts_with("1 FAILED FAILOVER") && told.contains("ODBC driver") && told.contains("lease"),
            "{told}"
        );
    };
    assert_outcomes(&folder, &["failed"]);
    assert_outcomes(
        folder.add("N2", 2, ClusterLog(&moves("N1", "N2", "Failover"))).add("N2", 5, ClusterLog(FAILS)),
        &["failed"],
    );
    assert_outcomes(folder.takes_over("N1", 30), &["failed", "restarted"]);
}
