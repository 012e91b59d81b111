//! Describes the incidents that were found in cluster, event and SQL Server logs.

mod advice;
mod resource_error;

use std::collections::BTreeSet;

use callboard_validator::logs::{
    Cause, DateFormat, Incident, LogDiagnosis, LogKind, LogSummary, LogTimeZone, MentionedNames, Observation,
};

use crate::json::incident::{IncidentV1, LogAnalysisV1, LogPositionV1, LogRecordV1};
use crate::text::phrases::{display_host, quoted_name, to_sentence};
use advice::IncidentAdvice;
use resource_error::ResourceError;

/// The file name and summary of each log that was read.
type LogFiles = [(String, LogSummary)];

/// Converts the diagnosis of some log files to its JSON form, with a description of each incident.
pub(crate) fn describe_diagnosis(diagnosis: &LogDiagnosis, files: &LogFiles) -> LogAnalysisV1 {
    let mut seen = BTreeSet::new();
    let warnings = diagnosis.warnings.iter().filter(|warning| seen.insert(warning.summary_template));
    LogAnalysisV1 {
        incidents: diagnosis.incidents.iter().map(|one| describe_incident(one, files)).collect(),
        warnings: warnings.map(|warning| describe_observation(warning, files)).collect(),
        notes: diagnosis_notes(diagnosis, files),
        lines: files.iter().map(|(_, summary)| summary.line_count).sum(),
    }
}

fn describe_incident(incident: &Incident, files: &LogFiles) -> IncidentV1 {
    let advice = IncidentAdvice::for_cause(incident.cause);
    let error = ResourceError::find_in_incident(incident);
    IncidentV1 {
        cause: incident.cause.name(),
        certain: incident.is_cause_certain,
        consequences: incident.consequences.iter().map(|cause| cause.name()).collect(),
        first: log_location(&incident.first_cause_observation, files),
        clock: match incident.first_cause_observation.time_zone {
            LogTimeZone::Unknown => None,
            LogTimeZone::Utc => Some("utc"),
            LogTimeZone::Local => Some("local"),
        },
        node: incident.node.clone(),
        role: incident.role.clone(),
        summary: match (&error, incident.cause) {
            (None, _) => incident_summary(incident),
            (Some(error), Cause::Unknown) => error.summary_sentence(),
            (Some(error), _) => format!("{} {}", incident_summary(incident), error.summary_sentence()),
        },
        timeline: incident.timeline.iter().map(|entry| describe_observation(entry, files)).collect(),
        cannot_tell: open_questions(incident, error.is_some()),
        to_do: error
            .as_ref()
            .map_or_else(|| advice.recommended_action.to_owned(), ResourceError::repair_advice),
        rehearse: advice.simulation_arguments.map(|arguments| format!("callboard {arguments}")),
        date: timeline_heading(&incident.first_cause_observation),
        is_fault: !incident.cause.is_planned() && incident.cause != Cause::Unknown,
    }
}

/// Returns a sentence that names an incident's cause and its most important consequence.
fn incident_summary(incident: &Incident) -> String {
    let Incident { cause, consequences, node, role, resource, .. } = incident;
    let names = MentionedNames {
        node: node.clone(),
        role: role.clone(),
        resource: resource.clone(),
        target_node_or_address: None,
    };
    let happened = fill_placeholders(IncidentAdvice::for_cause(*cause).description, &names);
    let is_decisive = |later: &&Cause| later.prevents_failover() || **later == Cause::QuorumLost;
    let then = consequences.iter().rfind(is_decisive).or(consequences.first()).map(|later| {
        format!(
            ", and then {}",
            fill_placeholders(
                IncidentAdvice::for_cause(*later).description,
                &MentionedNames { role: role.clone(), ..MentionedNames::default() }
            )
        )
    });
    let qualifier = if incident.is_cause_certain || *cause == Cause::Unknown {
        ""
    } else {
        "Probable cause, not certain: "
    };
    let text = format!("{qualifier}{happened}{}", then.unwrap_or_default());
    // A name keeps its letter case at the start of the sentence.
    if node.as_ref().is_some_and(|node| text.starts_with(node)) { text + "." } else { to_sentence(&text) }
}

fn open_questions(incident: &Incident, has_error_code: bool) -> Vec<&'static str> {
    let is_error_log_only = incident.timeline.iter().all(|entry| entry.log_kind == LogKind::SqlErrorLog);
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
    let mut questions = vec![if has_error_code {
        ResourceError::open_question(cause)
    } else {
        IncidentAdvice::for_cause(cause).open_question
    }];
    if !incident.is_cause_certain && incident.cause != Cause::Unknown {
        questions.push("whether this came first or only came with the failure; read the minutes before it");
    }
    questions
}

/// Replaces the placeholders of a description with names, or with general words where the log has none.
fn fill_placeholders(template: &str, names: &MentionedNames) -> String {
    let part = |part: &str| {
        let (text, placeholder) = part.split_once('{').unwrap_or((part, ""));
        let named = |value: &Option<String>, kind: &str| {
            value
                .as_ref()
                .map_or_else(|| format!("a {kind}"), |value| format!("{kind} {}", quoted_name(value)))
        };
        let value = match placeholder {
            "node" => names.node.as_deref().map_or_else(|| "a node".to_owned(), display_host),
            "local" => names.node.as_deref().map_or_else(|| "this node".to_owned(), display_host),
            "peer" => names
                .target_node_or_address
                .as_deref()
                .map_or_else(|| "another node".to_owned(), display_host),
            "role" => named(&names.role, "role"),
            "resource" => named(&names.resource, "resource"),
            _ => String::new(),
        };
        format!("{text}{value}")
    };
    template.split('}').map(part).collect()
}

fn describe_observation(observation: &Observation, files: &LogFiles) -> LogRecordV1 {
    let text = ResourceError::from_observation(observation).map_or_else(
        || fill_placeholders(observation.summary_template, &observation.mentioned_names),
        |error| error.timeline_text(),
    );
    LogRecordV1 {
        place: log_location(observation, files),
        text,
        is_sign: observation.shows_cause_or_failure(),
    }
}

fn log_location(observation: &Observation, files: &LogFiles) -> LogPositionV1 {
    let time = observation.time;
    LogPositionV1 {
        time: time.filter(|time| time.has_full_date()).map(|time| format!("{:.3}", time.date_time)),
        file: Some(files[observation.file_index].0.clone()).filter(|name| !name.is_empty()),
        line: observation.line,
        time_of_day: time.map(|time| format!("{:.0}", time.date_time.time())).unwrap_or_default(),
    }
}

/// Returns the heading of an incident's timeline: the date and time zone of its first log entry.
fn timeline_heading(first: &Observation) -> String {
    let Some(time) = first.time else {
        return "The lines have no times, so their order is not certain".to_owned();
    };
    let day = match time.date_format {
        DateFormat::NoDate => "Without a date".to_owned(),
        DateFormat::NoYear => time.date_time.strftime("%B %-d").to_string(),
        DateFormat::Ambiguous if time.date_time.day() != time.date_time.month() => {
            format!("{} (if the log writes the month first)", time.date_time.date())
        }
        _ => time.date_time.date().to_string(),
    };
    let zone = match first.time_zone {
        LogTimeZone::Unknown => "UTC unless made with -UseLocalTime",
        LogTimeZone::Utc => "UTC",
        LogTimeZone::Local => "local time",
    };
    format!("{day}, as the log has it ({zone})")
}

fn diagnosis_notes(diagnosis: &LogDiagnosis, files: &LogFiles) -> Vec<String> {
    let mut notes = Vec::new();
    if diagnosis.has_unknown_clock_offsets && !diagnosis.incidents.is_empty() {
        notes.push(
            "The offset between the clocks of these logs is unknown, so each kind of log is answered alone. \
             Two incidents may be the same one."
                .to_owned(),
        );
    }
    for (file, summary) in files {
        if let Some(line) = summary.truncated_at_line {
            notes.push(format!(
                "{} has too many failures; those from line {line} on are left out.",
                quoted_name(file)
            ));
        } else if !summary.is_log() && files.len() > 1 {
            notes.push(format!("{} has no log records.", quoted_name(file)));
        }
    }
    notes
}
