//! One row for each way in which `judge` finds a cause.

use crate::LogSet;

/// Writes an error log from `SECOND WORD` pairs. The second 0 is at noon.
fn error_log(server: &str, script: &str) -> String {
    let state = |from: &str, to: &str, why: &str| {
        format!(
            "The state of the local availability replica in availability group 'G' has changed from '{from}' to '{to}' because {why}."
        )
    };
    let leaves = |why| state("PRIMARY_NORMAL", "RESOLVING_NORMAL", why);
    let mut log = String::new();
    for entry in format!("-9000 head, -9000 name, {script}").split(", ") {
        let (second, word) = entry.split_once(' ').expect("an entry has two words");
        let text = match word {
            "head" => "Microsoft SQL Server 2019 (RTM)".to_owned(),
            "name" => format!("Server name is '{server}'."),
            "on-A" | "on-B" => {
                format!("The NETBIOS name of the local node that is running the server is '{}'.", &word[3..])
            }
            "primary" => state("PRIMARY_PENDING", "PRIMARY_NORMAL", ""),
            "secondary" => state("RESOLVING_NORMAL", "SECONDARY_NORMAL", ""),
            "waits" => state("SECONDARY_NORMAL", "RESOLVING_NORMAL", ""),
            "ordered" => {
                state("SECONDARY_NORMAL", "RESOLVING_PENDING_FAILOVER", "of a user initiated failover")
            }
            "leaves" => leaves(""),
            "offline" => leaves("the availability group is going offline"),
            "lease" => leaves("the lease has expired"),
            "closes" => leaves("the local instance of SQL Server is shutting down"),
            "quorum" => "The (WSFC) node has lost quorum.".to_owned(),
            "shutdown" => "SQL Server is terminating because of a system shutdown.".to_owned(),
            "stopping" => "It is going offline because SQL Server is shutting down.".to_owned(),
            "stop" => "SQL Server is terminating in response to a 'stop' request.".to_owned(),
            "fatal" => "SQL Server is terminating because of fatal exception c0000005.".to_owned(),
            "disk" => "LogWriter: Operating system error 21 encountered.".to_owned(),
            "dump" => "BEGIN STACK DUMP:".to_owned(),
            "database" => {
                "Database 'D' encountered an error causing failure of the availability group 'G'.".to_owned()
            }
            _ => panic!("no line is called {word}"),
        };
        let time = 43_200 + second.parse::<i32>().expect("it is a number");
        log += &format!(
            "2026-01-20 {:02}:{:02}:{:02}.00 spid9s      {text}\n",
            time / 3_600,
            time / 60 % 60,
            time % 60
        );
    }
    log
}

/// Lists the incidents: the cause, `?` if it is not certain, the consequences and the doubts.
fn incidents(logs: &[String]) -> String {
    let mut set = LogSet::default();
    for log in logs {
        set.read(&mut log.as_bytes()).expect("memory can be read");
    }
    let described = set.diagnose().incidents.into_iter().map(|incident| {
        let mut text = incident.cause.name().to_owned() + if incident.is_cause_certain { "" } else { "?" };
        text.extend(incident.consequences.iter().map(|cause| format!(" {}", cause.name())));
        text.extend(incident.doubts.iter().map(|doubt| format!(" {doubt:?}")));
        text
    });
    Vec::from_iter(described).join("; ")
}

#[test]
fn each_end_of_a_primary_has_its_cause() {
    const TAKEOVER: &str = "0 waits, 3 primary";
    #[rustfmt::skip]
    let rows = [
        // The old primary                            The new one                 The incidents
        ("0 offline",                                 TAKEOVER,                   "admin-move?"),
        ("0 offline",                                 "0 ordered, 3 primary",     "admin-move"),
        ("0 leaves",                                  "0 ordered, 3 primary",     "admin-move"),
        ("9 lease",                                   "0 ordered, 12 primary",    "admin-move"),
        ("0 offline, 5 secondary, 300 shutdown",      TAKEOVER,                   "admin-move? node-stopped"),
        ("0 offline, 5 secondary, 40 quorum",         TAKEOVER,                   "admin-move?; quorum-lost?"),
        ("0 offline, 1 quorum, 9 shutdown",           TAKEOVER,                   "node-stopped"),
        ("0 offline, 9 shutdown, 11 quorum",          TAKEOVER,                   "node-stopped"),
        ("0 offline, 1 quorum",                       TAKEOVER,                   "node-stopped?"),
        ("0 lease",                                   TAKEOVER,                   "lease-expired"),
        ("360 lease, 362 quorum",                     TAKEOVER,                   "lease-expired quorum-lost"),
        ("0 lease, 2 quorum",                         TAKEOVER,                   "quorum-lost? lease-expired"),
        ("0 quorum, 2 closes",                        TAKEOVER,                   "quorum-lost?"),
        ("0 closes",                                  TAKEOVER,                   "quorum-lost?"),
        ("0 stop",                                    TAKEOVER,                   "sql-stopped"),
        ("0 stop, 2 quorum, 200 quorum",              TAKEOVER,                   "sql-stopped"),
        ("0 closes, 1 stop",                          TAKEOVER,                   "sql-stopped"),
        ("-1 stopping, 0 offline, 1 stop",            TAKEOVER,                   "sql-stopped"),
        ("0 stop",                                    "100 ordered, 103 primary", "sql-stopped"),
        ("0 fatal",                                   TAKEOVER,                   "crashed"),
        ("70 head, 75 secondary",                     TAKEOVER,                   "crashed"),
        ("0 database, 0 offline",                     TAKEOVER,                   "sql-unhealthy"),
        ("-9 disk, 0 offline",                        TAKEOVER,                   "storage-lost?"),
        ("-9 disk, 0 lease",                          TAKEOVER,                   "storage-lost? lease-expired"),
        ("-9 disk, 0 stop",                           TAKEOVER,                   "sql-stopped"),
        ("0 leaves",                                  TAKEOVER,                   "unknown?"),
        ("-30 dump, 0 offline",                       TAKEOVER,                   "unknown?"),
        ("360 offline",                               TAKEOVER,                   "unknown?"),
        ("-400 offline, -395 primary, 0 offline",     TAKEOVER,                   "unknown?; unknown?"),
        ("-5000 name",                                TAKEOVER,                   "unknown? OldLogSilent"),
        ("0 offline, 5 secondary",                    "-5000 name",               "admin-move? NewLogMissing"),
    ];
    for (old, new, expected) in rows {
        let logs = [
            error_log("A", &format!("-8990 primary, {old}")),
            error_log("B", &format!("-8990 secondary, {new}")),
        ];
        assert_eq!(incidents(&logs), expected, "{old} | {new}");
    }
    assert_eq!(incidents(&[error_log("B", TAKEOVER)]), "unknown? OldLogMissing");
}

#[test]
fn each_end_of_a_clustered_instance_has_its_cause() {
    for (script, expected) in [
        ("0 stop, 20 head, 20 on-B", "admin-move?"),
        ("0 stop, 20 head, 20 on-A", "sql-stopped"),
        ("0 shutdown, 20 head, 20 on-B", "node-stopped"),
        ("20 head, 20 on-B", "crashed"),
    ] {
        assert_eq!(incidents(&[error_log("V", &format!("-9000 on-A, {script}"))]), expected, "{script}");
    }
}

#[test]
fn a_failure_that_the_cluster_handles_is_an_incident_of_that_resource() {
    let names = ["Orders", "Cluster Disk 1", "SQL Server (SALES)"];
    for (name, rest) in
        names.into_iter().flat_map(|name| ["", ".", " again", " (2)"].map(|rest| (name, rest)))
    {
        let line = format!(
            "00000a1c.00000b2c::2026/02/10-08:17:45.000 ERR   [RCM] rcm::RcmResource::HandleFailure: ({name}){rest}"
        );
        let mut set = LogSet::default();
        set.read(&mut line.as_bytes()).expect("memory can be read");
        let failed = Vec::from_iter(set.diagnose().incidents.into_iter().map(|one| one.resource));
        assert_eq!(failed, [Some(name.to_owned())], "{line}");
    }
}
