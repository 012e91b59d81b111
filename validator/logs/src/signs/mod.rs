//! Recognizes the log messages that help to explain an incident, by three tables of signatures. The first
//! signature that matches a record decides.
//!
//! The patterns quote messages of Windows and SQL Server, (c) Microsoft.

mod cluster_log;
mod error_log;
mod events;
mod replica_state;
mod resource_error;

use std::sync::LazyLock;

use super::cause::Cause;
use super::history::Step;
use super::pattern::{MentionedNames, MessagePattern, NormalizedText, clean_name};
use super::quotes::{leading_quoted_text, quoted_names};
use super::read::{EventProvider, LogKind, LogRecord};
use super::reasons::{Clue, Load};
pub(super) use error_log::STOP_REQUEST;
pub(super) use replica_state::{StateChange, is_cut_state_change};

/// The length that a message pattern needs to match text that has no log line prefix, such as a timestamp. A
/// shorter pattern could match somebody's remark.
const MIN_PATTERN_LENGTH_WITHOUT_PREFIX: usize = 20;

/// The lowest Windows event id that is not the Cluster service's. Ids from here on identify an event even if
/// the log does not name its provider.
const FIRST_NON_CLUSTER_EVENT_ID: u32 = 7000;

/// The strength with which a log record points to the cause of an incident.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CauseEvidence {
    /// The log record proves this cause of an incident.
    ProvenCause(Cause),
    /// The log record shows this cause of an incident, unless the node or SQL Server was stopped in an
    /// orderly way.
    LikelyCause(Cause),
    /// The log record suggests this cause, but healthy clusters write it too. It counts only in a short,
    /// hand-picked log excerpt, or beside a failure that fits the cause.
    PossibleCause(Cause),
    /// The log record is an early warning, which may precede an incident with this cause. It counts as
    /// evidence only if the resource that it names fails.
    EarlyWarning(Cause),
    /// The log record shows that something failed or moved to another node, but not why.
    UnexplainedFailure,
    /// The record has an error code from a resource. It is shown only if that resource then fails.
    ErrorCode(u32),
    /// The record points to no cause, and is only shown in the timeline of an incident.
    TimelineContext,
    /// The record only helps to put the history together, and is not shown.
    Bookkeeping,
    /// The log record is harmless and is ignored, although a pattern further down in the table of known
    /// messages would match it.
    HarmlessMessage,
}

impl CauseEvidence {
    pub(super) fn begins_incident(self) -> bool {
        matches!(
            self,
            CauseEvidence::ProvenCause(_) | CauseEvidence::LikelyCause(_) | CauseEvidence::UnexplainedFailure
        )
    }

    pub(super) fn cause(self) -> Option<Cause> {
        match self {
            CauseEvidence::ProvenCause(cause)
            | CauseEvidence::LikelyCause(cause)
            | CauseEvidence::PossibleCause(cause)
            | CauseEvidence::EarlyWarning(cause) => Some(cause),
            CauseEvidence::UnexplainedFailure
            | CauseEvidence::ErrorCode(_)
            | CauseEvidence::TimelineContext
            | CauseEvidence::Bookkeeping
            | CauseEvidence::HarmlessMessage => None,
        }
    }
}

/// The part that a record has in the reason for a failure, or for a failed takeover.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Mark {
    Clue(Clue),
    /// The end of what a clue has begun, such as a dump.
    End(Clue),
    /// A sample of the load, such as a row of performance counters.
    Sample,
    /// The line of a dump that says why it is written.
    DumpTitle,
    /// A role or a resource did not come online.
    OnlineFailure,
    /// The cluster could not connect to SQL Server.
    ConnectionError,
    /// The error with which any failed connection can end.
    LoginTimeout,
    /// Somebody asks for a role or a resource to be brought online.
    OnlineRequest,
    /// An order that was given while its role was down.
    Recovery,
    WindowsCrash,
    ServiceCrash,
    ShutdownRequest,
}

impl Mark {
    /// Whether the end of the message matters, because it has an error, a user or a duration.
    pub(super) fn needs_whole_text(self) -> bool {
        matches!(self, Mark::ConnectionError | Mark::ShutdownRequest | Mark::Clue(Clue::StuckScheduler))
    }
}

/// A known log message: the patterns and event ids that identify it, and what it indicates.
#[derive(Debug)]
pub(super) struct LogSignature {
    evidence: CauseEvidence,
    step: Option<Step>,
    mark: Option<Mark>,
    /// The summary of the message in an incident's timeline, with the same placeholders as the patterns.
    summary_template: &'static str,
    /// The text patterns of the message. One must match, unless the record has one of the event ids.
    patterns: &'static [&'static str],
    event_ids: &'static [u32],
    /// The ids under which Windows itself logs the message. The Cluster service gives them other meanings.
    system_event_ids: &'static [u32],
    /// A text pattern that a log record must always match, in addition to one of `patterns` or `event_ids`.
    /// Empty if there is none.
    required_pattern: &'static str,
    needs_error_level: bool,
}

const fn log_signature(
    evidence: CauseEvidence,
    description: &'static str,
    patterns: &'static [&'static str],
) -> LogSignature {
    LogSignature {
        evidence,
        step: None,
        mark: None,
        summary_template: description,
        patterns,
        event_ids: &[],
        system_event_ids: &[],
        required_pattern: "",
        needs_error_level: false,
    }
}

impl LogSignature {
    const fn with_step(self, step: Step) -> LogSignature {
        LogSignature { step: Some(step), ..self }
    }

    const fn with_mark(self, mark: Mark) -> LogSignature {
        LogSignature { mark: Some(mark), ..self }
    }

    const fn with_clue(self, clue: Clue) -> LogSignature {
        self.with_mark(Mark::Clue(clue))
    }

    const fn with_event_ids(self, events: &'static [u32]) -> LogSignature {
        LogSignature { event_ids: events, ..self }
    }

    const fn with_system_event_ids(self, events: &'static [u32]) -> LogSignature {
        LogSignature { system_event_ids: events, ..self }
    }

    const fn with_required_pattern(self, subject: &'static str) -> LogSignature {
        LogSignature { required_pattern: subject, ..self }
    }

    const fn requiring_error_level(self) -> LogSignature {
        LogSignature { needs_error_level: true, ..self }
    }

    fn has_id(&self, id: u32, record: &LogRecord, is_of_sql_server: bool) -> bool {
        match record.provider {
            EventProvider::SqlServer => is_of_sql_server && self.event_ids.contains(&id),
            EventProvider::System if id < FIRST_NON_CLUSTER_EVENT_ID => self.system_event_ids.contains(&id),
            _ if !self.event_ids.contains(&id) => false,
            _ => id >= FIRST_NON_CLUSTER_EVENT_ID || (!is_of_sql_server && is_cluster_event(record)),
        }
    }
}

struct CompiledSignature {
    sign: &'static LogSignature,
    patterns: Vec<MessagePattern>,
    required: Option<MessagePattern>,
}

impl CompiledSignature {
    /// Takes the names of a message whose words do not match. Only the first has the same place in every form
    /// of an event, but a move goes from one node to the other in any language.
    fn names_in_any_language(&self, text: &str) -> MentionedNames {
        let count = quoted_names(text).count();
        let whole = self.patterns.iter().find(|pattern| pattern.placeholder_count() == count);
        match whole {
            Some(pattern) if self.sign.step == Some(Step::Moves) => pattern.extract_quoted_names(text, count),
            _ => self.patterns[0].extract_quoted_names(text, 1),
        }
    }
}

static COMPILED_SIGNATURES: LazyLock<Vec<CompiledSignature>> = LazyLock::new(|| {
    let compile = |sign: &'static LogSignature| CompiledSignature {
        sign,
        patterns: sign.patterns.iter().map(|pattern| MessagePattern::new(pattern)).collect(),
        required: (!sign.required_pattern.is_empty()).then(|| MessagePattern::new(sign.required_pattern)),
    };
    [events::EVENT_SIGNATURES, error_log::ERROR_LOG_SIGNATURES, cluster_log::CLUSTER_LOG_SIGNATURES]
        .into_iter()
        .flatten()
        .map(compile)
        .collect()
});

/// The meaning of one log record.
pub(super) struct Sighting {
    pub(super) evidence: CauseEvidence,
    pub(super) step: Option<Step>,
    pub(super) summary_template: &'static str,
    pub(super) names: MentionedNames,
    pub(super) is_from_sql_server: bool,
    pub(super) mark: Option<Mark>,
}

impl Sighting {
    pub(super) fn of_sample() -> Sighting {
        Sighting {
            evidence: CauseEvidence::Bookkeeping,
            step: None,
            summary_template: "a sample of the server's health",
            names: MentionedNames::default(),
            is_from_sql_server: false,
            mark: Some(Mark::Sample),
        }
    }
}

/// Returns the meaning of a record, if it is a known message or the error of a resource.
pub(super) fn recognize(record: &LogRecord) -> Option<Sighting> {
    if record.kind != Some(LogKind::ClusterLog)
        && let Some(change) = StateChange::parse(&record.text)
    {
        return change.to_sighting();
    }
    if Load::parse_counters(&record.text).is_some() {
        return Some(Sighting::of_sample());
    }
    find_signature(record).or_else(|| resource_error::recognize_resource_error(record))
}

/// Returns the meaning of the first error of a failed start, whatever its text is.
pub(super) fn failed_start() -> Sighting {
    Sighting {
        evidence: CauseEvidence::ProvenCause(Cause::StartFailed),
        step: Some(Step::Stops),
        mark: None,
        summary_template: error_log::FAILED_START,
        names: MentionedNames::default(),
        is_from_sql_server: true,
    }
}

/// Reads the role and the two nodes of a move in cluster.log.
pub fn read_move(message: &str) -> Option<MentionedNames> {
    static PATTERN: LazyLock<MessagePattern> = LazyLock::new(|| MessagePattern::new(cluster_log::MOVE));
    PATTERN.match_and_extract(&NormalizedText::new(message))
}

/// Finds the known message that a log record matches, and extracts the names in the record.
fn find_signature(record: &LogRecord) -> Option<Sighting> {
    let text = NormalizedText::new(&record.text);
    let has_prefix = matches!(record.kind, Some(LogKind::ClusterLog | LogKind::SqlErrorLog));
    let is_error = record.is_error.unwrap_or_else(|| contains_any_word(record, &["fail", "error", "unable"]));
    // Nearly all of a cluster.log is the trace of its components, which quotes other messages only as errors.
    let is_trace = record.is_error == Some(false) && record.text.starts_with('[');
    let events = events::EVENT_SIGNATURES.len();
    let of_sql_server = events..events + error_log::ERROR_LOG_SIGNATURES.len();
    let skipped = if is_trace { of_sql_server.end } else { 0 };
    let (index, sign, mut names) =
        COMPILED_SIGNATURES.iter().enumerate().skip(skipped).find_map(|(index, compiled)| {
            let CompiledSignature { sign, patterns, required } = compiled;
            let lacks = |required: &MessagePattern| required.match_and_extract(&text).is_none();
            if sign.needs_error_level && !is_error || required.as_ref().is_some_and(lacks) {
                return None;
            }
            let shortest =
                if has_prefix || required.is_some() { 0 } else { MIN_PATTERN_LENGTH_WITHOUT_PREFIX };
            let mut allowed = patterns.iter().filter(|pattern| pattern.literal_length() >= shortest);
            let by_text = allowed.find_map(|pattern| pattern.match_and_extract(&text));
            // The id also identifies an event whose text is translated or cut off.

            let by_id = || {
                let has_id = sign.has_id(record.event_id?, record, of_sql_server.contains(&index));
                has_id.then(|| compiled.names_in_any_language(&record.text))
            };
            Some((index, *sign, by_text.or_else(by_id)?))
        })?;
    names.resource = names.resource.or_else(|| parse_reporting_resource_name(&record.text));
    (sign.evidence != CauseEvidence::HarmlessMessage).then_some(Sighting {
        evidence: sign.evidence,
        step: sign.step,
        mark: sign.mark,
        summary_template: sign.summary_template,
        names,
        is_from_sql_server: of_sql_server.contains(&index) && record.kind != Some(LogKind::ClusterLog),
    })
}

fn contains_any_word(record: &LogRecord, words: &[&str]) -> bool {
    let text = record.text.to_lowercase();
    words.iter().any(|word| text.contains(word))
}

/// Whether an event comes from the Cluster service. Other providers use the same ids, so an event without a
/// provider must mention a cluster or witness, or have no message.
fn is_cluster_event(record: &LogRecord) -> bool {
    match record.provider {
        EventProvider::Cluster => true,
        EventProvider::SqlServer | EventProvider::System | EventProvider::Other => false,
        EventProvider::Unknown => {
            !record.text.contains(' ') || contains_any_word(record, &["clust", "witness"])
        }
    }
}

/// Extracts the resource name from a message such as `[RES] Physical Disk <Cluster Disk 1>: ...`.
fn parse_reporting_resource_name(text: &str) -> Option<String> {
    let rest = text.strip_prefix("[RES]")?;
    leading_quoted_text(&rest[rest.find(['<', ':'])?..]).and_then(clean_name)
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    fn assert_name_is_returned(pattern: &str, name: &str, quote: &str) {
        let mut text = pattern.replace("{}", "1");
        let mut fill = |placeholder: &str| {
            text = text.replace(placeholder, &format!("{quote}{name}{quote}"));
            pattern.contains(placeholder).then(|| name.to_owned())
        };
        let names = MentionedNames {
            node: fill("{node}"),
            role: fill("{role}"),
            resource: fill("{resource}"),
            target_node_or_address: fill("{peer}"),
        };
        assert_eq!(
            MessagePattern::new(pattern).match_and_extract(&NormalizedText::new(&text)),
            Some(names),
            "{text}"
        );
    }

    #[test]
    fn each_pattern_gives_back_names_that_contain_its_own_words() {
        for pattern in COMPILED_SIGNATURES.iter().flat_map(|compiled| compiled.sign.patterns) {
            for literal in pattern.split(['{', '}']).step_by(2) {
                let words = Vec::from_iter(
                    literal.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()),
                );
                let joined = ["", "-", "_"].map(|separator| words.join(separator));
                for part in joined.iter().map(String::as_str).chain(words.iter().copied()) {
                    for name in [
                        format!("CON{part}SO"),
                        format!("A-{part}-1"),
                        format!("{part}1"),
                        format!("Ä{part}"),
                    ] {
                        assert_name_is_returned(pattern, &name, "");
                    }
                }
                assert_name_is_returned(pattern, &format!("A {} B", words.join(" ")), "'");
            }
        }
    }

    #[test]
    fn a_role_without_quotes_can_have_the_words_of_a_move() {
        for role in ["Copy from Web to Shop", "from", "SQL Server (TO)"] {
            let names =
                read_move(&format!("move of group {role} from TO(1) to FROM(2) of type MoveType::Manual"))
                    .unwrap();
            let read = [names.role, names.node, names.target_node_or_address].map(Option::unwrap);
            assert_eq!(read, [role, "TO", "FROM"]);
        }
    }
}
