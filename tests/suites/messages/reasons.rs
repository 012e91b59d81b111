//! An incident gets the reason that its own node shows just before it, and no other.

use callboard_tests::logs::folder::Entry::{self, *};
use callboard_tests::logs::folder::{FAILURE, Folder, LEASE, OFFLINE, column};

const CALM: Entry<'_> = Counters("12.0, 8400000000.0, 0.001, 0.001");
const BUSY: Entry<'_> = Counters("99.5, 8400000000.0, 0.001, 0.001");
const BUSY_MINUTE: Entry<'_> = minute("process_utilization:3|system_idle:2");
const DUMP: Entry<'_> = ErrorLog("* BEGIN STACK DUMP:");

const fn minute(fields: &str) -> Entry<'_> {
    Xel("system_health", "scheduler_monitor_system_health_ring_buffer_recorded", fields)
}

const fn result(fields: &str) -> Entry<'_> {
    Xel("SQLDIAG", "component_health_result", fields)
}

/// Each kind of evidence, with its reason and some words of line 1.
#[rustfmt::skip]
const EVIDENCE: &[(Entry<'_>, &str, &str)] = &[
    (BUSY, "high-cpu", "CPU was fully used"),
    (BUSY_MINUTE, "high-cpu", "other processes"),
    (minute("process_utilization:95|system_idle:2"), "high-cpu", "SQL Server used up"),
    (Counters("12.0, 90000000.0, 0.001, 0.001"), "low-memory", "no free memory"),
    (ErrorLog("A significant part of sql server process memory has been paged out."), "low-memory", "paged out"),
    (ErrorLog("Error: 701, Severity: 17, State: 123."), "low-memory", "ran out of memory"),
    (Xel("system_health", "memory_node_oom_ring_buffer_recorded", ""), "low-memory", "ran out of memory"),
    (Counters("12,0, 8400000000,0, 0,001, 4,5"), "slow-storage", "storage was slow"),
    (ErrorLog("SQL Server has encountered 3 occurrence(s) of I/O requests taking longer than 15 seconds."), "slow-storage", "15 s"),
    (SystemLog("storport", 129, "Reset to device, \\Device\\RaidPort0, was issued."), "slow-storage", "did not answer"),
    (SystemLog("disk", 153, "The IO operation at logical block address 0x1 for Disk 2 was retried."), "slow-storage", "did not answer"),
    (DUMP, "memory-dump", "dump froze"),
    (ErrorLog("Process 0:0:0 Worker 0x1 appears to be non-yielding on Scheduler 2."), "stuck-scheduler", "was stuck"),
    (ErrorLog("Error: 17884, Severity: 10, State: 1."), "stuck-scheduler", "no free worker"),
    (Xel("system_health", "scheduler_monitor_non_yielding_ring_buffer_recorded", "opcode:Begin"), "stuck-scheduler", "was stuck"),
    (ErrorLog("I/O is frozen on database Sales."), "paused", "snapshot"),
    (result("component:system|state_desc:error|data:<system sickSpinlockTypeAfterAv='LOCK_HASH' writeAccessViolationCount='1'/>"), "orphaned-spinlock", "spinlock"),
    (result("component:system|state_desc:error|data:<system totalDumpRequests='101' intervalDumpRequests='1'/>"), "too-many-dumps", "too many"),
    (result("component:system|state_desc:error|data:<system sickSpinlockTypeAfterAv='none' writeAccessViolationCount='4'/>"), "access-violation", "access violation"),
    (result("component:resource|state_desc:error|data:<resource processOutOfMemoryPeriod='130'/>"), "out-of-memory", "out of memory"),
    (result("component:query_processing|state_desc:error|data:<queryProcessing hasUnresolvableDeadlockOccurred='1'/>"), "unresolved-deadlock", "deadlock"),
    (Xel("system_health", "sp_server_diagnostics_component_result", "component:RESOURCE|state:ERROR"), "component-error", "resource component"),
];

/// Returns the reasons of the only incident, and what it rules out.
fn reasons(folder: &Folder) -> [String; 2] {
    let answer = folder.explain(&[]);
    assert_eq!(answer["incidents"].as_array().unwrap().len(), 1, "{}", folder.told(&["-v"]));
    ["reasons", "ruled_out"].map(|list| column(&answer["incidents"][0][list], "kind").join(" "))
}

#[test(thorough)]
fn each_kind_of_evidence_gives_its_reason() {
    for (entry, kind, words) in EVIDENCE {
        let mut folder = Folder::of_failover(LEASE);
        assert_eq!(reasons(folder.add("N1", -7, *entry))[0], *kind, "{entry:?}");
        let told = folder.told(&[]);
        let line = told.lines().next().unwrap();
        assert!(line.contains("on N1, probably because") && line.contains(words), "{told}");
    }
}

#[test(thorough)]
fn evidence_elsewhere_earlier_later_or_before_a_request_gives_no_reason() {
    for (entry, ..) in EVIDENCE {
        let mut timeout = Folder::of_failover(LEASE);
        // A message that states a duration tells of the time before it.
        let soon = if matches!(entry, ErrorLog(text) if text.contains("15 seconds")) { 16 } else { 3 };
        for (node, second) in
            [("N2", -7), ("N1", -10_807), ("N1", -3_607), ("N1", -125), ("N1", soon), ("N1", 60)]
        {
            timeout.add(node, second, *entry);
        }
        let mut moved = Folder::of_failover(OFFLINE);
        moved.state(
            "N2",
            -1,
            ["SECONDARY_NORMAL", "RESOLVING_PENDING_FAILOVER"],
            "of a user initiated failover",
        );
        let mut stopped = Folder::of_failover(OFFLINE);
        stopped.add("N1", -1, ErrorLog("SQL Server is terminating because of a system shutdown."));
        for folder in [&mut timeout, moved.add("N1", -7, *entry), stopped.add("N1", -7, *entry)] {
            assert_eq!(reasons(folder), ["", ""], "{entry:?}\n{}", folder.told(&["-v"]));
        }
    }
}

#[test]
fn samples_are_weighed_together() {
    let long_io = ErrorLog("Error: 833, Severity: 10, State: 1.");
    let all = "high-cpu low-memory slow-storage";
    for (entries, expected) in [
        (&[(-17, CALM), (-7, CALM)][..], ["", all]),
        (&[(-27, BUSY), (-17, CALM), (-7, CALM)], ["", "low-memory slow-storage"]),
        (&[(-17, BUSY), (-7, CALM)], ["high-cpu", "low-memory slow-storage"]),
        (&[(-7, Counters("88.0, 300000000.0, 0.4, 0.001"))], ["", ""]),
        (&[(-47, CALM), (-7, CALM)], ["paused", all]),
        (&[(-9, long_io), (-7, CALM)], ["slow-storage", "high-cpu low-memory"]),
        (&[(-30, BUSY_MINUTE), (-20, DUMP)], ["memory-dump high-cpu", ""]),
        (&[(-7, result("component:query_processing|state_desc:warning"))], ["", ""]),
    ] {
        let mut folder = Folder::of_failover(LEASE);
        for (second, entry) in entries {
            folder.add("N1", *second, *entry);
        }
        assert_eq!(reasons(&folder), expected, "{entries:?}");
    }
}

#[test]
fn a_failed_health_check_names_its_component_and_not_the_load() {
    let mut folder = Folder::of_failover(OFFLINE);
    folder.add("N1", -9, BUSY_MINUTE).add(
        "N1",
        0,
        ClusterLog("[hadrag] Failure detected, the state of system component is error"),
    );
    assert_eq!(reasons(&folder)[0], "component-error");
    folder.add(
        "N1",
        0,
        result("component:system|state_desc:error|data:<system writeAccessViolationCount='4'/>"),
    );
    assert_eq!(reasons(&folder)[0], "access-violation");
}

#[test]
fn a_frozen_server_that_writes_late_keeps_its_evidence_and_counts_once() {
    let mut folder = Folder::of_pair("N1", "N2");
    let lease = format!("availability_group_name:Sales|new_timeout:{}", FAILURE * 1_000);
    folder.add("N1", -40, BUSY_MINUTE).add("N1", 300, DUMP).leaves("N1", 360, LEASE);
    folder.add("N1", 360, Xel("AlwaysOn_health", "availability_group_lease_expired", &lease));
    assert_eq!(reasons(&folder)[0], "high-cpu");
    folder.waits("N2", 5).takes_over("N2", 12);
    folder.add(
        "N1",
        180,
        Xel("SQLDIAG", "info_message", "node_name:N1|data:[hadrag] Resource Alive result 0."),
    );
    assert_eq!(reasons(&folder)[0], "high-cpu");
}

#[test]
fn lost_heartbeats_take_the_load_of_the_lost_node() {
    for (busy, expected) in [("N1", "high-cpu"), ("N2", "")] {
        let mut folder = Folder::of_pair("N1", "N2");
        folder.add(
            "N2",
            0,
            SystemLog(
                "FailoverClustering",
                1135,
                "Cluster node 'N1' was removed from the active membership.",
            ),
        );
        folder.waits("N2", 1).takes_over("N2", 9).add(busy, -30, BUSY_MINUTE);
        assert_eq!(reasons(&folder)[0], expected);
    }
}

#[test(thorough)]
fn sqldiag_makes_no_move_of_a_shutdown_and_no_fault_of_a_stop() {
    for (stop, event, fields) in [
        ("because of a system shutdown.", "availability_group_state_change", "target_state:OfflinePending"),
        ("in response to a 'stop' request.", "availability_group_is_alive_failure", "reason:SERVERDIED"),
    ] {
        let mut folder = Folder::of_failover(OFFLINE);
        let before =
            folder.add("N1", -1, ErrorLog(&format!("SQL Server is terminating {stop}"))).explain(&[]);
        folder.add("N1", 0, Xel("SQLDIAG", event, &format!("availability_group_name:Sales|{fields}")));
        assert_eq!(
            column(&folder.explain(&[])["incidents"], "summary"),
            column(&before["incidents"], "summary")
        );
    }
}

#[test]
fn evidence_with_an_end_counts_if_it_lasted_into_the_timeout() {
    let frozen = ErrorLog("I/O is frozen on database Sales.");
    let resumed = ErrorLog("I/O was resumed on database Sales.");
    let dumped = ErrorLog("External dump process return code 0x20000001.");
    let stuck = |fields| Xel("system_health", "scheduler_monitor_non_yielding_ring_buffer_recorded", fields);
    let interval = ErrorLog("Worker 0x1 appears to be non-yielding on Scheduler 2. Interval: 70077 ms.");
    let short = Counters("12.0, 90000000.0, 0.001, 0.001");
    for (entries, expected) in [
        (&[(-110, frozen), (-109, resumed)][..], ""),
        (&[(-110, frozen), (-109, resumed), (-105, frozen), (-104, resumed)], ""),
        (&[(-110, frozen), (-109, resumed), (-105, frozen), (4, resumed)], "paused"),
        (&[(-900, frozen), (-15, resumed)], "paused"),
        (&[(-150, DUMP), (-1, dumped)], "memory-dump"),
        (&[(-100, DUMP), (-90, dumped)], ""),
        (&[(-900, DUMP), (50, DUMP), (60, dumped)], ""),
        (&[(-100, stuck("opcode:Begin")), (-80, stuck("opcode:End"))], ""),
        (&[(40, interval)], "stuck-scheduler"),
        (&[(80, interval)], ""),
        (&[(-47, short), (-37, CALM), (-17, CALM)], ""),
    ] {
        let mut folder = Folder::of_failover(LEASE);
        for (second, entry) in entries {
            folder.add("N1", *second, *entry);
        }
        assert_eq!(reasons(&folder)[0], expected, "{entries:?}");
    }
}

#[test]
fn one_sample_is_told_as_one() {
    let mut folder = Folder::of_failover(LEASE);
    let told = folder.add("N1", -110, BUSY_MINUTE).add("N1", -50, minute("system_idle:28")).told(&[]);
    assert!(
        told.contains("98 % in one sample, 110 s before") && told.contains("next sample had 72 %"),
        "{told}"
    );
}
