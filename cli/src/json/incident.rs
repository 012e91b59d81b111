//! The part of `explain/1` about logs.

use schemars::JsonSchema;
use serde::Serialize;

/// The result for one or more logs.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct LogsV1 {
    /// The incidents, oldest first. An empty list means "nothing in these lines", not that the cluster is healthy.
    pub(crate) incidents: Vec<IncidentV1>,
    /// Records that report trouble but belong to no incident, one of each kind.
    pub(crate) warnings: Vec<RecordV1>,
    /// Limits of this answer, such as logs whose clocks could not be compared.
    pub(crate) notes: Vec<String>,
    /// The number of lines that were read.
    pub(crate) lines: usize,
}

/// Records that belong together, and their first cause.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct IncidentV1 {
    /// The first cause, such as `heartbeats-lost`, or `unknown`.
    pub(crate) cause: &'static str,
    /// False if the records also allow another first cause.
    pub(crate) certain: bool,
    /// The other causes that the records show, in order.
    pub(crate) consequences: Vec<&'static str>,
    /// The place and time of the first sign.
    #[serde(flatten)]
    pub(crate) first: PlaceV1,
    /// The time zone of `time`: `utc`, `local`, or null if the log does not say.
    pub(crate) clock: Option<&'static str>,
    /// The node that the cause affected.
    pub(crate) node: Option<String>,
    /// The role that was affected.
    pub(crate) role: Option<String>,
    /// The incident in one sentence.
    pub(crate) summary: String,
    /// The records, oldest first, without repetitions.
    pub(crate) timeline: Vec<RecordV1>,
    /// The questions that these logs leave open.
    pub(crate) cannot_tell: Vec<&'static str>,
    /// The next step.
    pub(crate) to_do: String,
    /// A command that simulates the same fault on a shipped estate.
    pub(crate) rehearse: Option<String>,
    /// The date and time zone, for people.
    #[serde(skip)]
    pub(crate) date: String,
    /// Whether the cause is known and was not ordered by anybody.
    #[serde(skip)]
    pub(crate) is_fault: bool,
}

/// A record of a log.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct RecordV1 {
    /// Its place and time.
    #[serde(flatten)]
    pub(crate) place: PlaceV1,
    /// Its meaning.
    pub(crate) text: String,
    /// Whether it shows a cause or a failure, rather than the circumstances.
    #[serde(skip)]
    pub(crate) is_sign: bool,
}

/// The place and time of a record.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct PlaceV1 {
    /// The time as the log has it, without a zone; null if the log gives no full date.
    pub(crate) time: Option<String>,
    /// The file; null for text on the command line.
    pub(crate) file: Option<String>,
    /// The line, counted from 1.
    pub(crate) line: usize,
    /// The time of day, also where the date is missing.
    #[serde(skip)]
    pub(crate) time_of_day: String,
}
