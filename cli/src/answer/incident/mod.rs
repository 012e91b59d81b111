//! Describes the incidents that were found in cluster, event and SQL Server logs.

mod advice;
pub(crate) mod caveats;
mod clock;
pub(crate) mod described;
pub(crate) mod errors;
pub(crate) mod focus;
mod headline;
mod history;
pub(crate) mod lines;
mod next_step;
mod outage;
pub(crate) mod position;
mod questions;
pub(crate) mod ranking;
mod reasons;
mod rehearsal;
mod replay;
mod resource_error;
pub(crate) mod rows;
pub(crate) mod tables;
mod takeover;
mod to_json;

use std::collections::BTreeSet;

use callboard_diagnosis::reference::messages::find::{LoggedMessage, search_start_error};
use callboard_diagnosis::replay::{Obstacle, Replays};
use callboard_text::phrases::{display_host, quoted_name, to_sentence};
use callboard_validator::logs::{
    Cause, Incident, LogDiagnosis, LogKind, LogSummary, MentionedNames, Observation, SystemEvent,
};

use super::Statement;
use crate::json::incident::ClockV1;
use crate::json::parts::StepV1;
use advice::IncidentAdvice;
use caveats::{Caveats, SkippedFile};
use described::{DescribedIncident, DescribedLogs, DescribedRecord};
use position::Position;
use resource_error::ResourceError;
use takeover::TakeoverFailure;

/// The file name and summary of each log that was read.
type LogFiles = [(String, LogSummary)];

/// Describes each incident in the diagnosis of some log files.
pub(crate) fn describe_diagnosis(
    diagnosis: LogDiagnosis,
    files: &LogFiles,
    skipped: &[SkippedFile],
    replays: Option<&Replays>,
) -> DescribedLogs {
    let clock = diagnosis.clock.as_ref().map(|one| clock::describe(one, files));
    let Caveats { unread, open_times, mut remarks } = Caveats::of(&diagnosis, files, skipped);
    if let Some(replays) = replays {
        remarks.splice(..0, replay::remarks(&diagnosis.incidents, replays));
    } else if diagnosis.incidents.iter().any(|one| one.has_waited() && !outage::is_wait_explained(one)) {
        remarks.insert(
            0,
            "to learn why nothing took over, add your export or estate file to this command".to_owned(),
        );
    }

    let mut incidents = Vec::new();
    for (position, incident) in diagnosis.incidents.into_iter().enumerate() {
        let obstacle = replays.and_then(|replays| replays.obstacles.get(position));
        incidents.push(describe_incident(incident, position, obstacle, clock.as_ref(), files));
    }
    if let Some(replays) = replays {
        replay::add(&mut incidents, replays);
    }

    let mut seen = BTreeSet::new();
    let warnings = diagnosis.warnings.iter().filter(|warning| seen.insert(warning.summary_template));
    DescribedLogs {
        lead: ranking::choose_lead(&incidents, ""),
        incidents,
        warnings: warnings.map(describe_observation).collect(),
        clock,
        is_understood: unread.is_empty(),
        open_questions: [unread, open_times].concat(),
        remarks,
        line_count: files.iter().map(|(_, summary)| summary.line_count).sum(),
    }
}

fn to_sentences<'a>(clauses: impl IntoIterator<Item = &'a String>) -> Vec<String> {
    clauses.into_iter().map(|clause| to_sentence(clause)).collect()
}

/// `obstacle` has what keeps the roles of the incident from failing over in the user's own cluster.
fn describe_incident(
    found: Incident,
    position: usize,
    obstacle: Option<&Obstacle>,
    clock: Option<&ClockV1>,
    files: &LogFiles,
) -> DescribedIncident {
    let incident = &found;
    let knows_obstacle = obstacle.is_some_and(replay::is_found);
    let error = ResourceError::find_in_incident(incident);
    let start_error = incident.failed_start().and_then(|first| search_start_error(first.error_text()));
    let takeover = TakeoverFailure::of(incident, error.as_ref());
    let mut clauses = summary(incident, error.as_ref().filter(|_| takeover.is_none()), files);
    if let Some(first) = incident.failed_start() {
        let reason = start_error.as_ref().map_or(&*first.text, |known| known.found.matches[0].title);
        clauses[0] += &format!(": {reason}");
    }
    let mut known_error = start_error.or_else(|| error.as_ref()?.known_message());
    let mut next =
        error.as_ref().map_or_else(|| next_step::after_incident(incident), ResourceError::next_step);
    let mut cannot_tell = questions::open_questions(incident, error.is_some(), knows_obstacle, files);
    let mut title = title(incident);
    let mut occasion = None;
    // A start of SQL Server that failed says best why the takeover did.
    if let Some(takeover) = takeover.filter(|_| incident.failed_start().is_none()) {
        let is_occasion = incident.cause != Cause::Unknown && !incident.cause.prevents_failover();
        occasion = is_occasion.then(|| format!("before that: {}", first_cause_clause(incident)));
        clauses =
            [takeover.clause()].into_iter().chain(history::change_clause(&incident.changes, files)).collect();
        cannot_tell =
            history::questions_after_failed_takeover(incident, takeover.why.is_some() || knows_obstacle);
        TakeoverFailure { title, known: known_error, next, .. } = takeover;
    }
    clauses[0].extend(outage::wait_clause(incident).map(|wait| format!("; {wait}")));

    let risk = outage::risk(incident);
    let health = &incident.health;
    let changes = incident.changes.iter();
    DescribedIncident {
        title,
        cause_text: clauses.remove(0),
        occasion,
        effects: clauses,
        outage_text: outage::describe(incident),
        date: clock::timeline_heading(&incident.first_cause_observation, clock),
        timeline: incident.timeline.iter().map(|entry| describe_evidence(entry, incident)).collect(),
        changes: changes.map(|change| history::describe_change(change, incident, position, files)).collect(),
        reasons: health.reasons.iter().map(|one| reasons::describe(one, incident, files)).collect(),
        ruled_out: health.ruled_out.iter().map(|one| reasons::describe_ruled_out(one, files)).collect(),
        problem: None,
        limit: None,
        late_report: history::late_report_clause(incident, files),
        cannot_tell,
        to_do: advice_in_sentences(risk.as_ref(), known_error.as_ref().and_then(fix_of_error), &next),
        error: known_error,
        risk,
        next,
        rehearse: rehearsal::command(incident),
        rehearsal_caveat: rehearsal::caveat(incident),
        found,
    }
}

fn title(incident: &Incident) -> String {
    let names = MentionedNames { node: incident.node.clone(), ..MentionedNames::default() };
    fill_placeholders(IncidentAdvice::for_cause(incident.cause).title, &names, incident.node.as_ref())
}

fn fix_of_error(error: &LoggedMessage) -> Option<String> {
    let entry = error.found.explanations()[0].entry;
    (!entry.fix.is_empty()).then(|| format!("{} {}", entry.cause, entry.fix))
}

/// A warning about data loss comes before any fix.
fn advice_in_sentences(risk: Option<&String>, fix: Option<String>, next: &StepV1) -> String {
    let step = Statement::to_do(&next.text).with_commands(next.commands.clone()).to_sentence();
    Vec::from_iter(to_sentences(risk).into_iter().chain(fix).chain([step])).join(" ")
}

fn is_in_error_logs_only(incident: &Incident) -> bool {
    incident
        .timeline
        .iter()
        .all(|entry| matches!(entry.log_kind, LogKind::SqlErrorLog | LogKind::ExtendedEvents))
}

/// Returns the cause of an incident, and what it did to the roles.
fn summary(incident: &Incident, error: Option<&ResourceError<'_>>, files: &LogFiles) -> Vec<String> {
    let on_secondary = || incident.is_on_secondary.then(|| history::secondary_clause(incident, files));
    let change = history::change_clause(&incident.changes, files);
    let error = error.map(ResourceError::summary_clause);
    let sentences = match (incident.cause, change) {
        (Cause::Unknown, change) if error.is_some() => [error, change, None],
        (Cause::Unknown, change) if incident.has_waited() => [Some(cause_clause(incident)), change, None],
        (Cause::Unknown, Some(change)) => [Some(format!("{change}; these lines do not say why")), None, None],
        (Cause::Unknown, None) => [Some(cause_clause(incident)), None, None],
        (_, change) => [Some(cause_clause(incident)), error, change.or_else(on_secondary)],
    };
    sentences.into_iter().flatten().collect()
}

/// Describes a cause of an incident as a clause.
fn describe_cause(incident: &Incident, cause: Cause) -> String {
    let shutdown = incident.timeline.iter().find(|one| one.shows_windows_shutdown());
    let shutdown = shutdown.filter(|_| cause == Cause::NodeStopped);
    let event = incident.system_event.as_ref().filter(|_| cause == incident.cause);
    let template = match cause {
        _ if event == Some(&SystemEvent::WindowsCrash) => advice::WINDOWS_CRASH,
        _ if event == Some(&SystemEvent::ServiceCrash) => advice::SERVICE_CRASH,
        Cause::NodeStopped if shutdown.is_some() || event.is_some() => advice::WINDOWS_SHUTDOWN,
        Cause::Unknown if incident.has_waited() => advice::UNEXPLAINED_OUTAGE,
        Cause::SqlStopped if incident.is_requested_stop() => advice::REQUESTED_STOP,
        Cause::Crashed if incident.fatal_exception().is_some() => advice::PROCESS_CRASH,
        Cause::AdminMove if !incident.changes.is_empty() => advice::ORDERED_MOVE,
        _ => IncidentAdvice::for_cause(cause).description,
    };
    let is_first = cause == incident.cause;
    let node = match shutdown.or_else(|| incident.timeline.iter().find(|one| one.cause() == Some(cause))) {
        _ if is_first && shutdown.is_none() => incident.node.as_ref(),
        // Lost heartbeats are logged by another node than the one they are about.
        Some(sign) => sign
            .mentioned_names
            .node
            .as_ref()
            .or(sign.logging_node.as_ref().filter(|_| cause != Cause::HeartbeatsLost)),
        None => None,
    };
    let names = MentionedNames {
        node: node.cloned(),
        role: incident.role.clone(),
        resource: incident.resource.clone().filter(|_| is_first),
        target_node_or_address: None,
    };
    fill_placeholders(template, &names, node)
}

/// Returns a clause that names an incident's cause and its most important consequence.
fn cause_clause(incident: &Incident) -> String {
    let Incident { cause, consequences, .. } = incident;
    let is_decisive =
        |later: &&Cause| later.prevents_failover() || matches!(later, Cause::QuorumLost | Cause::Quarantined);
    // The error of a failed start follows this clause, so the start must come last in it.
    let then = if incident.failed_start().is_some() {
        (*cause != Cause::StartFailed).then_some(&Cause::StartFailed)
    } else {
        let is_told = |later: &Cause| *later == Cause::SqlStopped && incident.system_event.is_some();
        consequences.iter().rfind(is_decisive).or(consequences.iter().find(|later| !is_told(later)))
    };
    let then = then.map_or_default(|later| format!(", and then {}", describe_cause(incident, *later)));
    first_cause_clause(incident) + &then
}

/// Returns a clause that names an incident's cause, with the reason behind it if the logs have one.
fn first_cause_clause(incident: &Incident) -> String {
    if let Some(because) = reasons::because(incident) {
        return format!("{}, {because}", title(incident));
    }
    let is_plain = incident.is_cause_certain || incident.cause == Cause::Unknown;
    let qualifier = if is_plain { "" } else { "probable cause: " };
    let by = outage::requester(incident).map_or_default(|who| format!(", by {who}"));
    format!("{qualifier}{}{by}", describe_cause(incident, incident.cause))
}

/// Replaces the placeholders of a description with names, or with general words where the log has none.
/// `local` is the node that wrote the record.
fn fill_placeholders(template: &str, names: &MentionedNames, local: Option<&String>) -> String {
    let host = |name: Option<&String>, general: &str| {
        name.map_or_else(|| general.to_owned(), |name| display_host(name))
    };
    let named = |value: &Option<String>, kind: &str| {
        value.as_ref().map_or_else(|| format!("a {kind}"), |value| format!("{kind} {}", quoted_name(value)))
    };
    let part = |part: &str| {
        let (text, placeholder) = part.split_once('{').unwrap_or((part, ""));
        let value = match placeholder {
            "node" => host(names.node.as_ref(), "a node"),
            "local" => host(local, "this node"),
            "on" => local.map_or_default(|node| format!(" on {}", display_host(node))),
            "peer" => host(names.target_node_or_address.as_ref(), "another node"),
            "role" => named(&names.role, "role"),
            "resource" => named(&names.resource, "resource"),
            _ => String::new(),
        };
        format!("{text}{value}")
    };
    template.split('}').map(part).collect()
}

/// Describes a record of an incident. One that a reason rests on stays when the timeline is shortened.
fn describe_evidence(record: &Observation, incident: &Incident) -> DescribedRecord {
    let described = describe_observation(record);
    let reason = reasons::resting_on(record, incident);
    let mut of_takeover =
        incident.failed_takeover.iter().flat_map(|one| one.error.iter().chain([&one.failure]));
    let is_recovery = incident.has_waited() && record.is_recovery();
    DescribedRecord {
        is_decisive: reason.is_some()
            || is_recovery
            || incident.system_event.is_some() && record.is_system_event()
            || of_takeover.any(|one| one.place() == record.place()),
        text: reason.and_then(reasons::timeline_text).unwrap_or(described.text),
        ..described
    }
}

fn describe_observation(observation: &Observation) -> DescribedRecord {
    let text = ResourceError::from_observation(observation).map_or_else(
        || {
            fill_placeholders(
                observation.summary_template,
                &observation.mentioned_names,
                observation.logging_node.as_ref(),
            )
        },
        |error| error.timeline_text(),
    );
    DescribedRecord {
        position: Position::of(observation),
        text,
        is_sign: observation.shows_cause_or_failure(),
        is_decisive: false,
        quote: observation.text.clone(),
        event: observation.mentioned_names.role.is_some().then(|| {
            let names = MentionedNames { role: None, resource: None, ..observation.mentioned_names.clone() };
            fill_placeholders(observation.summary_template, &names, observation.logging_node.as_ref())
        }),
    }
}
