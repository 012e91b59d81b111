//! The part of `explain/1` that describes the incidents in logs.

use callboard_validator::logs::{Intent, Recovery};
use schemars::JsonSchema;
use serde::Serialize;

use super::checkup::ProblemV1;

/// The incidents and warnings that `explain` found in one or more logs.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "LogsV1")]
pub(crate) struct LogAnalysisV1 {
    /// The incidents, oldest first. An empty list means "nothing in these lines", not that the cluster is
    /// healthy.
    pub(crate) incidents: Vec<IncidentV1>,
    /// Every change of a primary or an owner that the logs show, oldest first.
    pub(crate) history: Vec<ChangeV1>,
    /// Records that report trouble but belong to no incident, one of each kind.
    pub(crate) warnings: Vec<LogRecordV1>,
    /// Each known error once: what was asked about, what is unresolved, and then the latest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) errors: Vec<LoggedErrorV1>,
    /// The faults that have not ended when the logs do.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) unresolved: Vec<UnresolvedV1>,
    /// Caveats of the log analysis, such as logs whose clocks could not be compared.
    pub(crate) notes: Vec<String>,
    /// The number of lines that were read.
    pub(crate) lines: usize,
    /// The clock of each `time`; null if no record was recognized.
    pub(crate) clock: Option<ClockV1>,
    /// Whether all logs were read and understood. If not, an empty `incidents` says nothing.
    pub(crate) understood: bool,
    /// The questions about whole logs that stay open, such as their time zone. `notes` has them too.
    pub(crate) unsettled: Vec<String>,
}

/// A known error in the logs.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct LoggedErrorV1 {
    /// The id of the known message.
    pub(crate) id: &'static str,
    /// Its number and its meaning.
    pub(crate) text: String,
    /// How often it was logged.
    pub(crate) count: usize,
    /// Its last record, with the time as its log has it.
    pub(crate) last: LogPositionV1,
    /// `unresolved`, `logged` if the logs do not say whether it lasts, `in-incident`, `routine` or `resolved`.
    pub(crate) state: &'static str,
}

/// A fault whose beginning the logs show, but not its end.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct UnresolvedV1 {
    /// The fault in words.
    pub(crate) text: String,
    /// The databases or replicas that it is about.
    pub(crate) subjects: Vec<String>,
    /// Its last record, with the time as its log has it.
    pub(crate) last: LogPositionV1,
    /// The id of the known error just before it, if there is one.
    pub(crate) reason: Option<&'static str>,
    /// Whether the log is not in English, so that the end of the fault may have been missed.
    pub(crate) may_have_ended: bool,
}

/// The clock on which an answer has its times.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "LogClockV1")]
pub(crate) struct ClockV1 {
    /// The clock in words, such as `local time of N1, UTC+01:00`.
    pub(crate) name: String,
    /// `utc`, `local`, or null if the logs do not say.
    pub(crate) zone: Option<&'static str>,
    /// The minutes by which it is ahead of UTC; null if that is unknown, or may have changed during the logs.
    pub(crate) utc_offset_minutes: Option<i64>,
}

/// A group of log records that belong to one failure, with its first cause.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct IncidentV1 {
    /// The keyword for the incident's first cause, such as `heartbeats-lost`, or `unknown`.
    pub(crate) cause: &'static str,
    /// Whether the incident's first cause is certain, because the log records fit no other.
    pub(crate) certain: bool,
    /// The keywords for the later failures that the log records show, in order.
    pub(crate) consequences: Vec<&'static str>,
    /// The file, line and time of the first log record that shows the incident.
    #[serde(flatten)]
    pub(crate) first: LogPositionV1,
    /// The time zone of `time`: `utc`, `local`, or null if the log does not say.
    pub(crate) clock: Option<&'static str>,
    /// The node that the incident's first cause affected.
    pub(crate) node: Option<String>,
    /// The role that the incident affected.
    pub(crate) role: Option<String>,
    /// The changes of a primary or an owner that belong to the incident.
    pub(crate) changes: Vec<ChangeV1>,
    /// The time for which its roles were down; null if the logs show none.
    pub(crate) outage: Option<OutageV1>,
    /// What probably led to the cause, the one that explains most first. Empty if the logs do not tell.
    pub(crate) reasons: Vec<ReasonV1>,
    /// The reasons that the node's samples speak against.
    pub(crate) ruled_out: Vec<ReasonV1>,
    /// The problem of the given estate that keeps the role from failing over.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) problem: Option<Box<ProblemV1>>,
    /// The incident in a sentence or two.
    pub(crate) summary: String,
    /// The incident's log records, oldest first, without repetitions.
    pub(crate) timeline: Vec<LogRecordV1>,
    /// The questions that these logs leave open.
    pub(crate) cannot_tell: Vec<String>,
    /// Advice on the next step of the investigation.
    pub(crate) to_do: String,
    /// A command that simulates the same fault on the given estate, or else on a built-in example.
    pub(crate) rehearse: Option<String>,
    /// `planned`, `probably-planned`, `fault` or `unknown`.
    #[schemars(with = "String")]
    pub(crate) intent: Intent,
}

/// An outage, from its first sign to its end.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "LoggedOutageV1")]
pub(crate) struct OutageV1 {
    /// The first record of any log that shows the failure.
    pub(crate) first_sign: LogPositionV1,
    /// The record in which the last role is back; null if the logs do not have it.
    pub(crate) end: Option<LogPositionV1>,
    /// The longest downtime of any of its roles, in milliseconds.
    pub(crate) away_ms: Option<u64>,
    /// How it ended: `automatic`, `manual`, by a `restart` of SQL Server, `delayed` without a logged order,
    /// `pending` at the end of the logs, or `unknown`.
    #[schemars(with = "String")]
    pub(crate) recovery: Recovery,
    /// Whether a role stayed down until somebody acted.
    pub(crate) waited: bool,
}

/// A reason behind the cause of an incident, with its figures.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "IncidentReasonV1")]
pub(crate) struct ReasonV1 {
    /// `high-cpu`, `low-memory`, `slow-storage`, `memory-dump`, `stuck-scheduler`, `paused`, `out-of-memory`,
    /// `unresolved-deadlock`, `too-many-dumps`, `access-violation`, `orphaned-spinlock` or `component-error`.
    pub(crate) kind: &'static str,
    /// Always false: a log shows what came before a failure, not that it caused it.
    pub(crate) certain: bool,
    /// Its first record.
    #[serde(flatten)]
    pub(crate) place: LogPositionV1,
    /// The evidence in words.
    pub(crate) text: String,
    /// The milliseconds from that record to the failure.
    pub(crate) lead_ms: i64,
    /// The use of the node's CPU.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) cpu_percent: Option<RangeV1>,
    /// SQL Server's part of it, in percent of the whole CPU.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) sql_cpu_percent: Option<f32>,
    /// The node's free memory.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) free_mb: Option<RangeV1>,
    /// The time of a read or a write.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) disk_seconds: Option<RangeV1>,
    /// The time for which the counters stopped.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) gap_ms: Option<i64>,
    /// The component of sp_server_diagnostics that was in error.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) component: Option<&'static str>,
}

/// The range of some samples.
#[derive(Debug, Clone, Copy, Serialize, JsonSchema)]
#[schemars(rename = "SampleRangeV1")]
pub(crate) struct RangeV1 {
    /// The lowest.
    pub(crate) min: f32,
    /// The highest.
    pub(crate) max: f32,
}

/// The replay of a change on the given estate.
#[derive(Debug, Clone, Default, Serialize, JsonSchema)]
pub(crate) struct SimulatedChangeV1 {
    /// `agrees`, `other-outcome`, `other-target`, `other-time`, `open` if the logs end too early, or `not-simulated`.
    pub(crate) agreement: &'static str,
    /// Whether the simulation contradicts the logs.
    pub(crate) differs: bool,
    /// `moved`, `restarted`, `stayed` or `not-back`; null if it was not simulated.
    pub(crate) outcome: Option<&'static str>,
    /// The node that has the role at the end.
    pub(crate) to: Option<String>,
    /// The simulated downtime in milliseconds.
    pub(crate) away_ms: Option<u64>,
    /// The result in words, or why there is none.
    pub(crate) text: String,
    /// The command that repeats the simulation.
    pub(crate) command: Option<String>,
}

/// A change of the primary of an availability group, or of the owner of another role.
#[derive(Debug, Clone, Serialize, JsonSchema)]
#[schemars(rename = "RoleChangeV1")]
pub(crate) struct ChangeV1 {
    /// The record in which the role arrives, or else the one in which it leaves.
    #[serde(flatten)]
    pub(crate) place: LogPositionV1,
    /// The time zone of `time`: `utc`, `local`, or null if the logs do not say.
    pub(crate) clock: Option<&'static str>,
    /// The role, availability group or failover cluster instance.
    pub(crate) role: String,
    /// The server or node that had the role; null if the logs do not name it.
    pub(crate) from: Option<String>,
    /// The server or node that got the role, or failed to start it; null if the logs do not name it.
    pub(crate) to: Option<String>,
    /// `moved`, `restarted` in the same place, `failed` on its target, or `not-back` in these logs.
    pub(crate) outcome: &'static str,
    /// Its replay, if an estate or an export was given.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) simulated: Option<Box<SimulatedChangeV1>>,
    /// The milliseconds for which nobody had the role; null if the logs do not tell.
    pub(crate) away_ms: Option<u64>,
    /// How `away_ms` relates to the true time: `exact`, `at-least` or `at-most`.
    pub(crate) away_is: Option<&'static str>,
    /// The keyword for the first cause of the incident that the change belongs to.
    pub(crate) cause: &'static str,
    /// Whether that cause is certain.
    pub(crate) certain: bool,
}

/// One log record, with its location and meaning.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "RecordV1")]
pub(crate) struct LogRecordV1 {
    /// The file, line and time of the log record.
    #[serde(flatten)]
    pub(crate) place: LogPositionV1,
    /// The meaning of the log record, in words.
    pub(crate) text: String,
}

/// The file, line and time of a log record.
#[derive(Debug, Clone, Serialize, JsonSchema)]
#[schemars(rename = "PlaceV1")]
pub(crate) struct LogPositionV1 {
    /// The time on the clock of the answer, without a zone; null if the log gives no full date.
    pub(crate) time: Option<String>,
    /// The time as the log has it, if that differs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) logged_time: Option<String>,
    /// The name of the log file; null for text on the command line.
    pub(crate) file: Option<String>,
    /// The line number in the log, from 1. In an `.xel` file, the number of the event.
    pub(crate) line: usize,
}
