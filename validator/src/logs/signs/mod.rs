//! The records that matter, as three tables. The first row that matches a record decides.
//!
//! The patterns quote messages of Windows and SQL Server, (c) Microsoft.

mod cluster_log;
mod error_log;
mod events;
pub(super) mod resource_error;

use std::sync::LazyLock;

use super::cause::Cause;
use super::pattern::{Names, Pattern, Text, clean_name, quoted};
use super::read::{LogKind, Provider, Record};

/// A shorter pattern could match somebody's remark, so it needs the prefix of a log line.
const MIN_DISTINCTIVE_LENGTH: usize = 20;

/// Events from this id on are not the Cluster service's. Their ids are unique enough without a provider.
const FIRST_FOREIGN_EVENT: u32 = 7000;

/// The weight of a record in the search for a cause.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Evidence {
    /// It shows the cause.
    Proof(Cause),
    /// It shows the cause, or an orderly stop.
    Likely(Cause),
    /// Healthy clusters write it too. It counts in an excerpt, and beside a failure that fits it.
    Suspicion(Cause),
    /// It dates an incident with this cause. It counts only if its own resource fails.
    Forewarning(Cause),
    /// Something failed or changed its node, and the record does not say why.
    Failure,
    /// A resource reports this error code. It is shown only if that resource then fails.
    ErrorCode(u32),
    /// It is only shown in the timeline.
    Context,
    /// It is harmless, although a later row would match it.
    Noise,
}

impl Evidence {
    pub(super) fn begins_incident(self) -> bool {
        matches!(self, Evidence::Proof(_) | Evidence::Likely(_) | Evidence::Failure)
    }

    pub(super) fn cause(self) -> Option<Cause> {
        match self {
            Evidence::Proof(cause)
            | Evidence::Likely(cause)
            | Evidence::Suspicion(cause)
            | Evidence::Forewarning(cause) => Some(cause),
            Evidence::Failure | Evidence::ErrorCode(_) | Evidence::Context | Evidence::Noise => None,
        }
    }
}

/// A row of the tables.
#[derive(Debug)]
pub(super) struct Sign {
    pub(super) evidence: Evidence,
    /// The text for the timeline, with the placeholders of the patterns.
    pub(super) description: &'static str,
    /// One of these must match, unless the record has one of `events`.
    patterns: &'static [&'static str],
    events: &'static [u32],
    /// A pattern that must match as well.
    subject: &'static str,
    needs_error_level: bool,
}

const fn sign(evidence: Evidence, description: &'static str, patterns: &'static [&'static str]) -> Sign {
    Sign { evidence, description, patterns, events: &[], subject: "", needs_error_level: false }
}

impl Sign {
    const fn events(self, events: &'static [u32]) -> Sign {
        Sign { events, ..self }
    }

    const fn about(self, subject: &'static str) -> Sign {
        Sign { subject, ..self }
    }

    const fn at_error_level(self) -> Sign {
        Sign { needs_error_level: true, ..self }
    }
}

struct CompiledSign {
    sign: &'static Sign,
    patterns: Vec<Pattern>,
    subject: Option<Pattern>,
}

static SIGNS: LazyLock<Vec<CompiledSign>> = LazyLock::new(|| {
    let compile = |sign: &'static Sign| CompiledSign {
        sign,
        patterns: sign.patterns.iter().map(|pattern| Pattern::new(pattern)).collect(),
        subject: (!sign.subject.is_empty()).then(|| Pattern::new(sign.subject)),
    };
    [events::SIGNS, error_log::SIGNS, cluster_log::SIGNS].into_iter().flatten().map(compile).collect()
});

/// Finds the sign that a record matches, and the names in the record.
pub(super) fn recognize(record: &Record) -> Option<(&'static Sign, Names)> {
    let text = Text::new(&record.text);
    let event_id = record.event_id.filter(|id| *id >= FIRST_FOREIGN_EVENT || is_cluster_event(record));
    let has_prefix = matches!(record.kind, Some(LogKind::Cluster | LogKind::ErrorLog));
    let is_error = record.is_error.unwrap_or_else(|| mentions(record, &["fail", "error", "unable"]));
    // Nearly all of a cluster.log is the trace of its components, which quotes other messages only as errors.
    let is_trace = record.is_error == Some(false) && record.text.starts_with('[');
    let skipped = if is_trace { events::SIGNS.len() + error_log::SIGNS.len() } else { 0 };
    let (sign, mut names) =
        SIGNS[skipped..].iter().find_map(|CompiledSign { sign, patterns, subject }| {
            if sign.needs_error_level && !is_error
                || subject.as_ref().is_some_and(|one| one.find(&text).is_none())
            {
                return None;
            }
            let is_allowed = |pattern: &&Pattern| {
                has_prefix || subject.is_some() || pattern.literal_length() >= MIN_DISTINCTIVE_LENGTH
            };
            let by_text = patterns.iter().filter(is_allowed).find_map(|pattern| pattern.find(&text));
            let by_id = || {
                Some(
                    patterns
                        .first()
                        .filter(|_| event_id.is_some_and(|id| sign.events.contains(&id)))?
                        .first_name(&text),
                )
            };
            Some((*sign, by_text.or_else(by_id)?))
        })?;
    names.resource = names.resource.or_else(|| logging_resource(&record.text));
    (sign.evidence != Evidence::Noise).then_some((sign, names))
}

fn mentions(record: &Record, words: &[&str]) -> bool {
    let text = record.text.to_lowercase();
    words.iter().any(|word| text.contains(word))
}

/// Other providers use the same ids, so an event without a provider must not speak of something else.
fn is_cluster_event(record: &Record) -> bool {
    match record.provider {
        Provider::Cluster => true,
        Provider::Other => false,
        Provider::Unstated => !record.text.contains(' ') || mentions(record, &["clust", "witness"]),
    }
}

/// The name in `[RES] Physical Disk <Cluster Disk 1>: ...`.
fn logging_resource(text: &str) -> Option<String> {
    let rest = text.strip_prefix("[RES]")?;
    quoted(&rest[rest.find(['<', ':'])?..]).and_then(clean_name)
}
