//! Words what holds a full log, and how to release it.

use callboard_sim::impact::headroom::FullLog;
use callboard_sim::model::availability_group::Replica;

use crate::text::phrases::{join_list, quoted_name};

/// The step that ends each value of `log_reuse_wait_desc`.
const RELEASES: [(&str, &str); 5] = [
    ("LOG_BACKUP", "take a log backup"),
    ("REPLICATION", "start the Log Reader Agent or the CDC capture job, and take a log backup"),
    ("AVAILABILITY_REPLICA", "let the secondaries catch up, and take a log backup"),
    ("ACTIVE_TRANSACTION", "end the transaction that DBCC OPENTRAN shows, and take a log backup"),
    ("ACTIVE_BACKUP_OR_RESTORE", "let the running backup finish, and take a log backup"),
];

pub(super) fn describe_cause(primary: &Replica, log: &FullLog) -> Option<String> {
    let waits = log.waits(&primary.health);
    (!waits.is_empty()).then(|| format!("the log waits for {}", join_list(waits.into_iter().cloned(), "or")))
}

pub(super) fn advise(primary: &Replica, log: &FullLog) -> String {
    let waits = log.waits(&primary.health);
    let known =
        RELEASES.iter().find(|(wait, _)| matches!(waits[..], [only] if only.eq_ignore_ascii_case(wait)));
    let release =
        known.map_or("end the wait that log_reuse_wait_desc shows in sys.databases", |(_, step)| step);
    format!("{release}; to allow writes at once, {}", log.limit.describe_fix(quoted_name))
}
