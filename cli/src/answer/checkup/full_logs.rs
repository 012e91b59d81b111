//! Words what holds a full or nearly full log, and how to release it.

use callboard_sim::impact::headroom::{FullLog, GrowingLogs, Headroom, NearlyFullLog, describe_size};
use callboard_sim::model::assumptions::Assumption;
use callboard_sim::model::availability_group::Replica;
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_text::phrases::{display_host, join_list, quoted_name};
use callboard_text::printable;

const CATCH_UP: &str = "let the secondaries catch up, and take a log backup";

/// The step that ends each value of `log_reuse_wait_desc`.
const RELEASES: [(&str, &str); 5] = [
    ("LOG_BACKUP", "take a log backup"),
    (
        "REPLICATION",
        "start the Log Reader Agent or the CDC capture job, or remove leftover replication; then take a log backup",
    ),
    ("AVAILABILITY_REPLICA", CATCH_UP),
    ("ACTIVE_TRANSACTION", "end the transaction that DBCC OPENTRAN shows, and take a log backup"),
    ("ACTIVE_BACKUP_OR_RESTORE", "let the running backup finish, and take a log backup"),
];

pub(super) fn describe_waits(waits: &[&String]) -> Option<String> {
    (!waits.is_empty())
        .then(|| format!("the log waits for {}", join_list(waits.iter().copied().cloned(), "or")))
}

fn release(waits: &[&String]) -> &'static str {
    let known = RELEASES.iter().find(|(wait, _)| matches!(waits, [only] if only.eq_ignore_ascii_case(wait)));
    known.map_or("end the wait that log_reuse_wait_desc shows in sys.databases", |(_, step)| step)
}

pub(super) fn advise(primary: &Replica, log: &FullLog) -> String {
    let step = release(&log.waits(&primary.health));
    format!("{step}; to allow writes at once, {}", log.limit.describe_fix(quoted_name))
}

pub(super) fn summarize_held(primary: &Replica, held: &NearlyFullLog) -> String {
    let start = primary.read_at.as_ref().map_or_default(|time| format!(", counted from {}", printable(time)));
    let time = held.describe_time_left().map(|time| format!(", or {time} of writes{start}"));
    format!(
        "the log of {} on {} is nearly full and cannot be truncated ({} left{})",
        display_host(&held.log.database),
        display_host(&primary.server_name),
        describe_size(held.room),
        time.unwrap_or_default()
    )
}

pub(super) fn describe_holder(primary: &Replica, held: &NearlyFullLog) -> String {
    describe_waits(&held.lasting_waits(&primary.health))
        .unwrap_or_else(|| "the log waits for a secondary that gets no data".to_owned())
}

pub(super) fn advise_on_held(primary: &Replica, held: &NearlyFullLog) -> String {
    let waits = held.lasting_waits(&primary.health);
    let step = if waits.is_empty() { CATCH_UP } else { release(&waits) };
    format!("{step}; to gain time, {}", held.log.limit.describe_fix(quoted_name))
}

/// Describes the logs that are held now and will fill within hours, but have too much room to be a defect yet.
pub(super) fn describe_filling(estate: &Estate, defects: &[Defect]) -> Vec<String> {
    let tolerable = estate.assumptions.time(Assumption::TolerableAbsence);
    let mut clauses = Vec::new();
    for group in &estate.availability_groups {
        let primary = &estate.replicas[group.initial_primary];
        if primary.health.log_reuse_waits.is_empty() {
            continue;
        }

        let is_listed = |name: &str| defects.iter().any(|one| one.database() == Some(name));
        for database in group.logs.read.iter().map(|log| &log.database).filter(|name| !is_listed(name)) {
            let only = Some([database.to_lowercase()].into());
            let logs = GrowingLogs { logs: &group.logs, disks: &primary.health.disk_space, only };
            let Some(headroom) = Headroom::estimate(&[logs]) else { continue };
            let Some(deadline) = headroom.shorter_than(tolerable).next() else { continue };

            let log = FullLog { database: database.clone(), limit: deadline.limit.clone() };
            let held = NearlyFullLog { log, room: headroom.room, time_left: Some(deadline.time) };
            clauses.extend(describe_waits(&held.lasting_waits(&primary.health)).map(|waits| {
                format!(
                    "in {}, {waits} now; if that lasts, writes stop after {}",
                    display_host(database),
                    headroom.describe_time(deadline.time)
                )
            }));
        }
    }
    clauses
}
