//! Puts the incidents of logs into words.

mod advice;
mod resource_error;

use std::collections::BTreeSet;

use callboard_validator::logs::{
    Cause, Clock, DateFormat, Diagnosis, Incident, LogKind, LogSummary, Names, Observation,
};

use crate::json::incident::{IncidentV1, LogsV1, PlaceV1, RecordV1};
use crate::text::phrases::{host, name, sentence};
use advice::Advice;
use resource_error::ResourceError;

/// The name and size of each log.
type Files = [(String, LogSummary)];

/// Describes a diagnosis of these files.
pub(crate) fn describe(diagnosis: &Diagnosis, files: &Files) -> LogsV1 {
    let mut seen = BTreeSet::new();
    let warnings = diagnosis.warnings.iter().filter(|warning| seen.insert(warning.description));
    LogsV1 {
        incidents: diagnosis.incidents.iter().map(|one| incident(one, files)).collect(),
        warnings: warnings.map(|warning| record(warning, files)).collect(),
        notes: notes(diagnosis, files),
        lines: files.iter().map(|(_, summary)| summary.lines).sum(),
    }
}

fn incident(incident: &Incident, files: &Files) -> IncidentV1 {
    let advice = Advice::of(incident.cause);
    let error = ResourceError::behind(incident);
    IncidentV1 {
        cause: incident.cause.name(),
        certain: incident.is_certain,
        consequences: incident.consequences.iter().map(|cause| cause.name()).collect(),
        first: place(&incident.first, files),
        clock: match incident.first.clock {
            Clock::Unstated => None,
            Clock::Utc => Some("utc"),
            Clock::Local => Some("local"),
        },
        node: incident.node.clone(),
        role: incident.role.clone(),
        summary: match (&error, incident.cause) {
            (None, _) => summary(incident),
            (Some(error), Cause::Unknown) => error.summary(),
            (Some(error), _) => format!("{} {}", summary(incident), error.summary()),
        },
        timeline: incident.timeline.iter().map(|one| record(one, files)).collect(),
        cannot_tell: open_questions(incident, error.is_some()),
        to_do: error.as_ref().map_or_else(|| advice.to_do.to_owned(), ResourceError::to_do),
        rehearse: advice.rehearsal.map(|arguments| format!("callboard {arguments}")),
        date: date(&incident.first),
        is_fault: !incident.cause.is_planned() && incident.cause != Cause::Unknown,
    }
}

/// Names the cause, and the consequence that decided the outcome.
fn summary(incident: &Incident) -> String {
    let Incident { cause, consequences, node, role, resource, .. } = incident;
    let names = Names { node: node.clone(), role: role.clone(), resource: resource.clone(), peer: None };
    let happened = fill(Advice::of(*cause).happened, &names);
    let is_decisive = |later: &&Cause| later.prevents_failover() || **later == Cause::QuorumLost;
    let then = consequences.iter().rfind(is_decisive).or(consequences.first()).map(|later| {
        format!(
            ", and then {}",
            fill(Advice::of(*later).happened, &Names { role: role.clone(), ..Names::default() })
        )
    });
    let doubt =
        if incident.is_certain || *cause == Cause::Unknown { "" } else { "Probable cause, not certain: " };
    let text = format!("{doubt}{happened}{}", then.unwrap_or_default());
    // A name keeps its letter case at the start of the sentence.
    if node.as_ref().is_some_and(|node| text.starts_with(node)) { text + "." } else { sentence(&text) }
}

fn open_questions(incident: &Incident, has_error_code: bool) -> Vec<&'static str> {
    let is_error_log_only = incident.timeline.iter().all(|one| one.kind == LogKind::ErrorLog);
    let by_error_log = match incident.cause {
        Cause::Unknown => Some("whether this was a planned move or a failed health check; cluster.log can"),
        Cause::QuorumLost => Some("whether the Cluster service lost quorum or was stopped; cluster.log can"),
        Cause::SqlStopped => Some("whether a person stopped it, or the cluster did so to move the role"),
        _ => None,
    };
    if let Some(question) = by_error_log.filter(|_| is_error_log_only) {
        return vec![question];
    }
    let cause = incident.cause;
    let mut questions =
        vec![if has_error_code { ResourceError::cannot_tell(cause) } else { Advice::of(cause).cannot_tell }];
    if !incident.is_certain && incident.cause != Cause::Unknown {
        questions.push("whether this came first or only came with the failure; read the minutes before it");
    }
    questions
}

/// Replaces the placeholders of a description with names, or with general words where the log has none.
fn fill(template: &str, names: &Names) -> String {
    let part = |part: &str| {
        let (text, placeholder) = part.split_once('{').unwrap_or((part, ""));
        let named = |value: &Option<String>, kind: &str| {
            value.as_ref().map_or_else(|| format!("a {kind}"), |value| format!("{kind} {}", name(value)))
        };
        let value = match placeholder {
            "node" => names.node.as_deref().map_or_else(|| "a node".to_owned(), host),
            "local" => names.node.as_deref().map_or_else(|| "this node".to_owned(), host),
            "peer" => names.peer.as_deref().map_or_else(|| "another node".to_owned(), host),
            "role" => named(&names.role, "role"),
            "resource" => named(&names.resource, "resource"),
            _ => String::new(),
        };
        format!("{text}{value}")
    };
    template.split('}').map(part).collect()
}

fn record(observation: &Observation, files: &Files) -> RecordV1 {
    let text = ResourceError::of(observation)
        .map_or_else(|| fill(observation.description, &observation.names), |error| error.row());
    RecordV1 { place: place(observation, files), text, is_sign: observation.is_sign() }
}

fn place(observation: &Observation, files: &Files) -> PlaceV1 {
    let time = observation.time;
    PlaceV1 {
        time: time.filter(|time| time.has_full_date()).map(|time| format!("{:.3}", time.at)),
        file: Some(files[observation.file].0.clone()).filter(|name| !name.is_empty()),
        line: observation.line,
        time_of_day: time.map(|time| format!("{:.0}", time.at.time())).unwrap_or_default(),
    }
}

/// The heading of a timeline.
fn date(first: &Observation) -> String {
    let Some(time) = first.time else {
        return "The lines have no times, so their order is not certain".to_owned();
    };
    let day = match time.format {
        DateFormat::NoDate => "Without a date".to_owned(),
        DateFormat::NoYear => time.at.strftime("%B %-d").to_string(),
        DateFormat::Ambiguous if time.at.day() != time.at.month() => {
            format!("{} (if the log writes the month first)", time.at.date())
        }
        _ => time.at.date().to_string(),
    };
    let zone = match first.clock {
        Clock::Unstated => "UTC unless made with -UseLocalTime",
        Clock::Utc => "UTC",
        Clock::Local => "local time",
    };
    format!("{day}, as the log has it ({zone})")
}

fn notes(diagnosis: &Diagnosis, files: &Files) -> Vec<String> {
    let mut notes = Vec::new();
    if diagnosis.has_separate_clocks && !diagnosis.incidents.is_empty() {
        notes.push(
            "The offset between the clocks of these logs is unknown, so each kind of log is answered alone. \
             Two incidents may be the same one."
                .to_owned(),
        );
    }
    for (file, summary) in files {
        if let Some(line) = summary.truncated_at {
            notes.push(format!(
                "{} has too many failures; those from line {line} on are left out.",
                name(file)
            ));
        } else if !summary.is_log() && files.len() > 1 {
            notes.push(format!("{} has no log records.", name(file)));
        }
    }
    notes
}
