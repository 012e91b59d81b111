//! Decides whether a new error log means that SQL Server started, and whether it had crashed.

use jiff::SignedDuration;

use super::{Step, between};
use crate::logs::cause::Cause;
use crate::logs::observation::Observation;
use crate::logs::read::{LogKind, LogRecord};
use crate::logs::servers::Server;
use crate::logs::signs::CauseEvidence::{ProvenCause, TimelineContext};
use crate::logs::timestamp::{DateFormat, Timestamp};

/// The time after the head of a log within which a start shows itself.
pub(super) const MAX_START_MS: i64 = 300_000;
/// The time after the head of a log within which it says that it was cycled.
const MAX_CYCLE_MS: i64 = 10_000;

/// Returns the time between a line `last reported using a process ID of 9016 at DATE (local)` and its date.
pub(in crate::logs) fn parse_silence(record: &LogRecord) -> Option<i64> {
    let (stated, _) = Timestamp::parse(record.text.split_once("process ID of")?.1.split_once(" at ")?.1)?;
    let now = record.time?.to_millis();
    // The date has the format of the server's region. The latest reading that is in the past is meant.
    let silence = |format| {
        let mut time = stated;
        time.resolve_ambiguous_date(format);
        Some(now - time.to_millis()).filter(|silence| *silence >= 0 && time.has_full_date())
    };
    [DateFormat::MonthFirst, DateFormat::DayFirst].into_iter().filter_map(silence).min()
}

/// Returns the time that a record of [`Step::LastAlive`] states.
fn stated_time(record: &Observation) -> Option<i64> {
    let Some(Step::LastAlive { silence_ms }) = record.step else { return None };
    Some(record.millis() - silence_ms?)
}

/// Returns the last activity before a start, dated at its time, if the record is a start that tells.
pub(super) fn last_sign_of_life(records: &[Observation], start: usize) -> Option<Observation> {
    let Some(Step::Starts { last_alive, .. }) = records[start].step else { return None };
    let record = &records[last_alive?];
    let (stated, mut time) = (stated_time(record), record.time?);
    let sort_time_ms = stated.unwrap_or(record.millis());
    time.date_time =
        time.date_time.checked_sub(SignedDuration::from_millis(record.millis() - sort_time_ms)).ok()?;
    Some(Observation {
        time: Some(time),
        sort_time_ms: Some(sort_time_ms),
        evidence: TimelineContext,
        step: None,
        summary_template: if stated.is_some() {
            record.summary_template
        } else {
            "the last activity of SQL Server{on}"
        },
        ..record.clone()
    })
}

/// The knowledge about a server's process before the next record.
#[derive(Clone, Default)]
struct Process {
    /// Whether the logs reach up to now, and have not shown an orderly end.
    is_running: bool,
    has_ended: bool,
    /// The time at which its current log began.
    head_ms: Option<i64>,
    /// The index of its latest record.
    latest: Option<usize>,
    /// The node of a failover cluster instance.
    node: Option<String>,
}

/// Turns each head of an error log that is a start into [`Step::Starts`].
pub(super) fn interpret(records: &mut [Observation], servers: &[Server]) {
    let mut processes = vec![Process::default(); servers.len()];
    for index in 0..records.len() {
        let record = &records[index];
        let Some(server) = record.server.filter(|_| record.log_kind == LogKind::SqlErrorLog) else {
            continue;
        };
        let process = &mut processes[server];
        match record.step {
            Some(Step::Head | Step::HeadAfterGap) => {
                let is_clustered = servers[server].clustered_name(record.logging_node.as_deref()).is_some();
                let node = record.logging_node.clone().filter(|_| is_clustered);
                let has_moved =
                    node.as_ref().zip(process.node.as_ref()).is_some_and(|(a, b)| !a.eq_ignore_ascii_case(b));
                let (after_crash, head_ms) =
                    (process.is_running && record.step == Some(Step::Head), record.sort_time_ms);
                if has_moved || process.has_ended || shows_start(records, index) {
                    mark_start(records, index, after_crash, process.latest);
                }
                *process = Process {
                    is_running: true,
                    head_ms,
                    node: node.or(process.node.take()),
                    ..Process::default()
                };
            }
            Some(Step::Stops | Step::Exits) => (process.is_running, process.has_ended) = (false, true),
            // The last line of the old log and the first of the new one can have the same time.
            Some(Step::Cycles)
                if process.head_ms.is_none_or(|head| record.millis() - head > MAX_CYCLE_MS) =>
            {
                process.is_running = false;
            }
            Some(Step::TakesOver | Step::Follows) if !process.has_ended => process.is_running = true,
            _ => {}
        }
        process.latest = Some(index);
    }
}

/// Returns the records that follow a head in the same log, as far as a start takes.
fn after_head(records: &[Observation], head: usize) -> impl Iterator<Item = (usize, &Observation)> + Clone {
    let first = &records[head];
    let near = between(records, first.millis(), first.millis() + MAX_START_MS);
    let own = near.filter(move |(index, one)| *index != head && one.server == first.server);
    own.take_while(|(_, one)| !matches!(one.step, Some(Step::Head | Step::HeadAfterGap | Step::Stops)))
}

fn shows_start(records: &[Observation], head: usize) -> bool {
    let mut following = after_head(records, head).map(|(_, one)| one);
    let is_cycled = |one: &Observation| {
        one.step == Some(Step::Cycled) && one.millis() - records[head].millis() <= MAX_CYCLE_MS
    };
    // A replica that was running has to leave a role before it takes one.
    let first_role = following.clone().find_map(|one| one.step.filter(|step| step.is_seen_by_partners()));
    let is_boot =
        |one: &Observation| matches!(one.step, Some(Step::Boots | Step::LastAlive { .. } | Step::Loads));
    !following.clone().any(is_cycled)
        && (following.any(is_boot) || matches!(first_role, Some(Step::TakesOver | Step::Follows)))
}

fn mark_start(records: &mut [Observation], head: usize, after_crash: bool, latest: Option<usize>) {
    let stated = after_head(records, head).find_map(|(index, one)| Some((index, stated_time(one)?)));
    // SQL Server reports only now and then, so it may have logged something later.
    let last_alive =
        stated.map(|(index, time)| latest.filter(|latest| records[*latest].millis() > time).unwrap_or(index));
    let record = &mut records[head];
    record.step = Some(Step::Starts { after_crash, last_alive });
    (record.evidence, record.summary_template) = match after_crash {
        true => (ProvenCause(Cause::Crashed), "SQL Server starts{on}, and the log before it has no stop"),
        false => (TimelineContext, "SQL Server starts{on}"),
    };
}
