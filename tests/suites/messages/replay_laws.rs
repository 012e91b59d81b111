//! The logs of a simulated failure agree with its replay on the same estate, and not with that on another.

use callboard_tests::callboard;
use callboard_tests::logs::folder::Entry::*;
use callboard_tests::logs::folder::{Folder, LEASE};
use callboard_tests::simulated_logs::{FAULTS, logs_of, path_of, replica_pair_file};

#[test]
fn a_replay_differs_exactly_if_the_failover_mode_does() {
    const MODES: [&str; 2] = ["AUTOMATIC", "MANUAL"];
    for (fault, entry) in FAULTS {
        for nodes in [["N1", "N2"], ["N2", "N1"]] {
            for then in MODES {
                let logs = logs_of(path_of(&replica_pair_file(then, nodes[0])), nodes, fault, entry);
                for now in MODES {
                    let told = logs.told(&[path_of(&replica_pair_file(now, "N1"))]);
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
    let manual = replica_pair_file("MANUAL", "N1");
    for (fault, entry) in FAULTS {
        let told = logs_of(path_of(&manual), ["N1", "N2"], fault, entry).told(&[path_of(&manual)]);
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
    let file = replica_pair_file("AUTOMATIC", "N1");
    std::fs::write(&file, std::fs::read_to_string(&file).unwrap() + "granted-to-system = []\n").unwrap();
    let told = logs.told(&[path_of(&file)]);
    assert!(told.contains("agrees with the logs") && told.contains("GRANT ALTER ANY"), "{told}");
}
