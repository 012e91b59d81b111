//! Decides whether a new error log means that SQL Server started, and whether it had crashed.

use jiff::SignedDuration;

use super::Step;
use super::records::{RecordId, Records};
use crate::cause::Cause;
use crate::observation::Observation;
use crate::read::{LogKind, LogRecord};
use crate::servers::{PerServer, Server};
use crate::signs::CauseEvidence::{ProvenCause, TimelineContext};
use crate::timestamp::{DateFormat, Timestamp};

/// The time after the head of a log within which a start shows itself.
pub(super) const MAX_START_MS: i64 = 300_000;
/// The time for which upgrade scripts may run before one of them ends a start.
const MAX_FAILING_START_MS: i64 = 3_600_000;
/// The time after the head of a log within which it says that it was cycled.
const MAX_CYCLE_MS: i64 = 10_000;

/// Returns the time between a line `last reported using a process ID of 9016 at DATE (local)` and its date.
pub(crate) fn parse_silence(record: &LogRecord) -> Option<i64> {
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
pub(super) fn last_sign_of_life(records: &Records, start: RecordId) -> Option<Observation> {
    let Some(Step::Starts { last_alive, .. }) = records[start].step else { return None };
    let record = &records[last_alive?];
    let stated = stated_time(record);
    let mut time = record.time?;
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
    /// Its latest record.
    latest: Option<RecordId>,
    /// The node of a failover cluster instance.
    node: Option<String>,
}

/// A head of an error log that is a start of SQL Server.
pub(super) struct Start {
    pub(super) head: RecordId,
    after_crash: bool,
    last_alive: Option<RecordId>,
}

impl Start {
    /// Gives the head its meaning.
    pub(super) fn mark(&self, head: &mut Observation) {
        head.step = Some(Step::Starts { after_crash: self.after_crash, last_alive: self.last_alive });
        if self.after_crash {
            head.evidence = ProvenCause(Cause::Crashed);
            head.summary_template = "SQL Server starts{on}, and the log before it has no stop";
        } else {
            head.evidence = TimelineContext;
            head.summary_template = "SQL Server starts{on}";
        }
    }
}

/// Lists the starts of all servers.
pub(super) fn find(records: &Records, servers: &[Server]) -> Vec<Start> {
    let mut starts = Vec::new();
    let mut processes = PerServer::<Process>::new(servers);
    for (id, record) in records.iter().filter(|(_, record)| record.log_kind == LogKind::SqlErrorLog) {
        let Some(server) = record.server else { continue };
        let process = &mut processes[server];
        match record.step {
            Some(Step::Head | Step::HeadAfterGap) => {
                let is_clustered = servers[server].clustered_name(record.logging_node.as_deref()).is_some();
                let node = if is_clustered { record.logging_node.clone() } else { None };
                let has_moved =
                    node.as_ref().zip(process.node.as_ref()).is_some_and(|(a, b)| !a.eq_ignore_ascii_case(b));
                if has_moved || process.has_ended || shows_start(records, id) || fails(records, id) {
                    let would_show_stop = record.step == Some(Step::Head) && !servers[server].is_translated;
                    starts.push(Start {
                        head: id,
                        after_crash: process.is_running && would_show_stop,
                        last_alive: last_activity(records, id, process.latest),
                    });
                }
                *process = Process {
                    is_running: true,
                    head_ms: record.sort_time_ms,
                    node: node.or(process.node.take()),
                    ..Process::default()
                };
            }
            Some(Step::Stops | Step::Exits) => {
                process.is_running = false;
                process.has_ended = true;
            }
            // The last line of the old log and the first of the new one can have the same time.
            Some(Step::Cycles)
                if process.head_ms.is_none_or(|head| record.millis() - head > MAX_CYCLE_MS) =>
            {
                process.is_running = false;
            }
            Some(Step::TakesOver | Step::Follows) if !process.has_ended => process.is_running = true,
            _ => {}
        }
        process.latest = Some(id);
    }
    starts
}

/// Returns the records that follow a head in the same log, as far as a start takes.
fn after_head(records: &Records, head: RecordId) -> impl Iterator<Item = (RecordId, &Observation)> + Clone {
    let first = &records[head];
    let near = records.between(first.millis(), first.millis() + MAX_START_MS);
    // The last lines of the previous file can have the time of the head.
    let follows =
        move |id: RecordId, one: &Observation| id > head || (id < head && one.file_index == first.file_index);
    let own = near.filter(move |(id, one)| follows(*id, one) && one.server == first.server);
    own.take_while(|(_, one)| !matches!(one.step, Some(Step::Head | Step::HeadAfterGap | Step::Stops)))
}

/// Whether the log that begins with a head ends with a failed start.
pub(super) fn fails(records: &Records, head: RecordId) -> bool {
    let first = &records[head];
    let mut near = records.between(first.millis(), first.millis() + MAX_FAILING_START_MS);
    near.any(|(_, one)| one.is_failed_start() && one.file_index == first.file_index && one.head == first.head)
}

fn shows_start(records: &Records, head: RecordId) -> bool {
    let mut following = after_head(records, head).map(|(_, one)| one);
    let is_cycled = |one: &Observation| {
        one.step == Some(Step::Cycled) && one.millis() - records.time(head) <= MAX_CYCLE_MS
    };
    // A replica that was running has to leave a role before it takes one.
    let first_role = following.clone().find_map(|one| one.step.filter(|step| step.is_seen_by_partners()));
    let is_boot =
        |one: &Observation| matches!(one.step, Some(Step::Boots | Step::LastAlive { .. } | Step::Loads));
    !following.clone().any(is_cycled)
        && (following.any(is_boot) || matches!(first_role, Some(Step::TakesOver | Step::Follows)))
}

/// Returns the record that dates the end of the previous process, whose last record is `latest`.
fn last_activity(records: &Records, head: RecordId, latest: Option<RecordId>) -> Option<RecordId> {
    let (statement, time) = after_head(records, head).find_map(|(id, one)| Some((id, stated_time(one)?)))?;
    // SQL Server reports only now and then, so it may have logged something later.
    Some(latest.filter(|latest| records.time(*latest) > time).unwrap_or(statement))
}
