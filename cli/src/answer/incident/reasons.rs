//! The words and the advice for the reason behind an incident, and for what its logs rule out.

use callboard_sim::model::time::Millis;
use callboard_text::phrases::{display_duration, display_host, join_list};
use callboard_validator::logs::reasons::{
    Clue, Component, Load, MAX_GAP_MS, MAX_LEAD_MS, Reason, SLOW_DISK_SECONDS, reach_ms,
};
use callboard_validator::logs::{Cause, Incident, LogSource, Observation};

use super::position::Position;
use super::{LogFiles, advice, next_step};
use crate::json::incident::{RangeV1, ReasonV1};

/// The share of a busy CPU from which SQL Server counts as its main user.
const MAIN_SHARE_PERCENT: f32 = 50.0;

struct Words {
    /// It follows "probably because".
    because: &'static str,
    /// It follows "The logs can't tell".
    question: &'static str,
    advice: &'static str,
}

const CORRUPTION: &str = "install the latest cumulative update, and keep the SQLDump files of the LOG folder for Microsoft support";
const MEMORY: &str = "check that max server memory leaves room for Windows and other programs, and that the host does not take memory from a virtual machine";
const MEMORY_REPORT: &str = "find the largest memory clerk in the report that follows error 701 in the error log, and check max server memory";
const STORAGE: &str = "ask for the latency and the throttling of its storage in that minute, and check whether a backup or DBCC CHECKDB ran";
const WORKERS: &str = "find the blocking or the parallel queries that held the worker threads, in Query Store or your monitoring";

#[rustfmt::skip]
fn words(reason: &Reason) -> Words {
    let (because, question, advice) = match reason.clue {
        Clue::Dump => ("a memory dump froze SQL Server", "which query or module led to the dump",
            "open the SQLDump*.txt of that time in the LOG folder, and keep the .mdmp file beside it for Microsoft support"),
        Clue::OrphanedSpinlock => ("an access violation left a spinlock orphaned", "what caused the access violation", CORRUPTION),
        Clue::TooManyDumps => ("SQL Server had written too many memory dumps", "what caused the dumps", CORRUPTION),
        Clue::AccessViolation => ("SQL Server had a write access violation", "what caused the access violation", CORRUPTION),
        Clue::OutOfMemory | Clue::FailedAllocation => ("SQL Server ran out of memory", "what used the memory", MEMORY_REPORT),
        Clue::UnresolvedDeadlock => ("SQL Server had a deadlock that it could not resolve", "which queries were in the deadlock", CORRUPTION),
        Clue::DeadlockedSchedulers => ("the schedulers of SQL Server were deadlocked", "what held the worker threads", WORKERS),
        Clue::SystemError => ("the system component of SQL Server was in error", "whether dumps, an access violation or a spinlock caused the error", CORRUPTION),
        Clue::ResourceError => ("the resource component of SQL Server was in error", "what used the memory", MEMORY_REPORT),
        Clue::QueryProcessingError => ("the query_processing component of SQL Server was in error", "what held the worker threads", WORKERS),
        Clue::StuckScheduler => ("a scheduler of SQL Server was stuck", "what the scheduler was waiting for", CORRUPTION),
        Clue::NoFreeWorker => ("SQL Server had no free worker thread", "what held the worker threads", WORKERS),
        Clue::BusyCpu => match reason.sql_cpu_percent {
            Some(MAIN_SHARE_PERCENT..) => ("SQL Server used up its CPU", "which queries used the CPU",
                "find the queries and jobs of that minute, in Query Store or the job history"),
            Some(_) => ("other processes used up its CPU", "which process used the CPU",
                "find what ran beside SQL Server, such as a virus scan, a backup agent or an update"),
            None => ("its CPU was fully used", "which process used the CPU", "find what ran, such as a job, a backup or a virus scan"),
        },
        Clue::LittleMemory => ("it had almost no free memory", "which process used the memory", MEMORY),
        Clue::PagedOut => ("Windows paged out the memory of SQL Server", "which process used the memory", MEMORY),
        Clue::SlowDisks => ("its storage was slow", "why the storage was slow", STORAGE),
        Clue::LongIo => ("its storage took over 15 s for a request", "why the storage was slow", STORAGE),
        Clue::StorageReset => ("its storage did not answer in time", "why the storage was slow", STORAGE),
        Clue::Snapshot => ("a snapshot backup froze it", "which backup job took the snapshot",
            "find the backup job that took a snapshot, and check how long it pauses the virtual machine"),
        Clue::Gap => ("the machine was paused", "what paused the machine",
            "check the host for a snapshot, a live migration or throttling of the virtual machine"),
    };
    Words { because, question, advice }
}

fn range(loads: &[Load], value: impl Fn(&Load) -> Option<f32>) -> Option<RangeV1> {
    let values = || loads.iter().filter_map(&value);
    Some(RangeV1 { min: values().reduce(f32::min)?, max: values().reduce(f32::max)? })
}

fn display_percent(RangeV1 { min, max }: RangeV1) -> String {
    if max.round() > min.round() {
        format!("{} to {} %", min.round(), max.round())
    } else {
        format!("{} %", max.round())
    }
}

fn display_memory(megabytes: f32) -> String {
    if megabytes < 1_000.0 { format!("{megabytes:.0} MB") } else { format!("{:.1} GB", megabytes / 1_000.0) }
}

fn display_latency(seconds: f32) -> String {
    if seconds < 1.0 { format!("{} ms", (seconds * 1_000.0).ceil()) } else { format!("{seconds:.1} s") }
}

fn display_seconds(ms: i64) -> String {
    display_duration(Millis(((ms.unsigned_abs() + 500) / 1_000).max(1) * 1_000))
}

fn figures(reason: &Reason, files: &LogFiles) -> ReasonV1 {
    let loads_for = |clue| if reason.clue == clue { reason.loads.as_slice() } else { &[] };
    ReasonV1 {
        kind: reason.clue.kind(),
        certain: false,
        place: Position::of(&reason.observation).to_json(files),
        text: String::new(),
        lead_ms: reason.lead_ms,
        cpu_percent: range(loads_for(Clue::BusyCpu), |load| Some(load.cpu_percent)),
        sql_cpu_percent: reason.sql_cpu_percent,
        free_mb: range(loads_for(Clue::LittleMemory), |load| load.free_mb),
        disk_seconds: range(loads_for(Clue::SlowDisks), |load| load.disk_seconds),
        gap_ms: reason.gap_ms,
        component: reason.clue.component().map(Component::name),
    }
}

fn node_of(incident: &Incident) -> String {
    incident.node.as_deref().map_or("the node".to_owned(), display_host)
}

/// Says when the evidence was seen. Nothing is known about the time between samples.
fn describe_time(reason: &Reason) -> String {
    let first = display_seconds(reason.lead_ms);
    match (reason.loads.len(), reason.end_lead_ms.filter(|_| reason.gap_ms.is_none())) {
        _ if reason.is_logged_late => "just after the failure".to_owned(),
        (1, _) => format!("in one sample, {first} before the failure"),
        (count @ 2.., Some(last)) => {
            format!("in {count} samples, from {first} to {} before the failure", display_seconds(last))
        }
        _ => format!("{first} before the failure"),
    }
}

fn describe_length(reason: &Reason) -> String {
    reason
        .end_lead_ms
        .map_or_default(|end| format!("; that lasted {}", display_seconds(reason.lead_ms - end)))
}

pub(super) fn describe(reason: &Reason, incident: &Incident, files: &LogFiles) -> ReasonV1 {
    let figures = figures(reason, files);
    let node = node_of(incident);
    let when = describe_time(reason);
    let because = words(reason).because;
    let text = if let Some(cpu) = figures.cpu_percent {
        let share = reason
            .sql_cpu_percent
            .map(|own| format!("; SQL Server used {own:.0} %, and other processes the rest"));
        let later = reason.later_cpu_percent.map(|next| format!("; the next sample had {next:.0} %"));
        format!(
            "the CPU of {node} was at {} {when}{}{}",
            display_percent(cpu),
            share.unwrap_or_default(),
            later.unwrap_or_default()
        )
    } else if let Some(free) = figures.free_mb {
        format!("{node} had only {} of free memory {when}", display_memory(free.min))
    } else if let Some(time) = figures.disk_seconds {
        format!("the disks of {node} took up to {} for a request {when}", display_latency(time.max))
    } else if let Some(gap) = reason.gap_ms {
        format!(
            "the counters of {node}, which come every 10 s, have a gap of {} from {when}",
            display_seconds(gap)
        )
    } else if reason.clue == Clue::Dump {
        let title = reason.dump_title.as_ref().map_or_default(|title| format!(", for \"{title}\""));
        format!("SQL Server on {node} began a memory dump {when}{title}{}", describe_length(reason))
    } else if let Some(component) = figures.component {
        let detail = if reason.clue.is_bare_error() { String::new() } else { format!(": {because}") };
        format!("sp_server_diagnostics on {node} reported an error in the {component} component{detail}")
    } else {
        format!("{node} logged {when} that {because}{}", describe_length(reason))
    };
    ReasonV1 { text, ..figures }
}

pub(super) fn describe_ruled_out(reason: &Reason, files: &LogFiles) -> ReasonV1 {
    let figures = figures(reason, files);
    let basis = if reason.loads.len() == 1 { " in one sample" } else { "" };
    let cpu = figures.cpu_percent.map(|cpu| format!("CPU ({}{basis})", display_percent(cpu)));
    let memory = figures.free_mb.map(|free| format!("memory ({} free)", display_memory(free.min)));
    let disks = figures.disk_seconds.map(|time| format!("disks (up to {})", display_latency(time.max)));
    ReasonV1 { text: cpu.or(memory).or(disks).unwrap_or_default(), ..figures }
}

pub(super) fn calm_clause(ruled_out: &[ReasonV1]) -> Option<String> {
    let parts = join_list(ruled_out.iter().map(|one| one.text.clone()), "and");
    (!ruled_out.is_empty()).then(|| format!("normal before the failure, so ruled out: {parts}"))
}

/// Returns the clause that follows the cause in line 1.
pub(super) fn because(incident: &Incident) -> Option<String> {
    let reason = incident.health.reasons.first()?;
    Some(format!(
        "{} because {}",
        if reason.clue.is_weak() { "possibly" } else { "probably" },
        words(reason).because
    ))
}

pub(super) fn open_question(incident: &Incident) -> Option<&'static str> {
    incident.health.reasons.first().map(|reason| words(reason).question)
}

/// Returns the next step after a timeout or a failed check. It never sends the user to what was read.
pub(super) fn next_step(incident: &Incident) -> Option<String> {
    let health = &incident.health;
    let node = node_of(incident);
    if let Some(reason) = health.reasons.first() {
        let time = reason
            .observation
            .time_on_clock()
            .map(|time| format!(" at {}", time.date_time.strftime("%H:%M")));
        return Some(format!("for {node}{}, {}", time.unwrap_or_default(), words(reason).advice));
    }
    if !matches!(incident.cause, Cause::LeaseExpired | Cause::HealthCheckTimeout) {
        return None;
    }
    let lacks_counters = !health.has_counters
        && incident.cause == Cause::LeaseExpired
        && super::is_in_error_logs_only(incident);
    let wanted = [
        Some(LogSource::ErrorLog),
        health.trend.is_empty().then_some(LogSource::HealthSessions),
        lacks_counters.then_some(LogSource::ClusterLog),
    ];
    Some(match next_step::name_missing(wanted.into_iter().flatten(), incident) {
        Some(missing) => format!("for the reason, also give {missing} of {node} to `callboard explain`"),
        None => format!("these logs show no reason inside {node}; {}", advice::CHECK_HOST),
    })
}

/// Names the limits that a reason rests on, and that Microsoft does not document.
pub(super) fn assumption(incident: &Incident) -> Option<String> {
    let reasons = &incident.health.reasons;
    let mut clause = if reasons.iter().all(|one| one.loads.is_empty() && one.end_lead_ms.is_some()) {
        format!(
            "evidence counts if it lasted into the {} before the failure",
            display_seconds(reach_ms(incident.cause))
        )
    } else {
        format!("evidence counts from {} before the failure", display_seconds(MAX_LEAD_MS))
    };
    if reasons.iter().any(|one| one.clue == Clue::SlowDisks) {
        clause += &format!("; a disk is slow above {SLOW_DISK_SECONDS} s");
    }
    if reasons.iter().any(|one| one.clue == Clue::Gap) {
        clause += &format!("; a gap above {} is a pause", display_seconds(MAX_GAP_MS));
    }
    (!reasons.is_empty()).then_some(clause)
}

/// Finds the reason, shown or ruled out, that rests on a record.
pub(super) fn resting_on<'a>(record: &Observation, incident: &'a Incident) -> Option<&'a Reason> {
    incident
        .health
        .reasons
        .iter()
        .chain(&incident.health.ruled_out)
        .find(|one| one.observation.place() == record.place())
}

/// Words the first record of a reason, if that is a sample or an event without a message.
pub(super) fn timeline_text(reason: &Reason) -> Option<String> {
    let Some(load) = reason.loads.first() else {
        return reason.observation.text.is_empty().then(|| words(reason).because.to_owned());
    };
    let parts = [
        Some(format!("CPU {} %", load.cpu_percent.round())),
        load.sql_cpu_percent.map(|own| format!("SQL Server {own:.0} %")),
        load.free_mb.map(|free| format!("{} free", display_memory(free))),
        load.disk_seconds.map(|time| format!("disks {}", display_latency(time))),
    ];
    Some(Vec::from_iter(parts.into_iter().flatten()).join(", "))
}
