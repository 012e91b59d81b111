//! Chooses the next step after an incident. It never asks for a log that was given for that node and time.

use callboard_text::phrases::join_list;
use callboard_validator::logs::{Cause, Doubt, Incident, LogSource, MentionedNames, RoleKind, SystemEvent};

use super::advice::{self, IncidentAdvice};
use super::{fill_placeholders, outage, reasons};
use crate::answer::model::fetch::Source;
use crate::answer::phrases::known_message::GET_CLUSTER_LOGS;
use crate::json::parts::{CommandV1, StepV1};

pub(super) fn after_incident(incident: &Incident) -> StepV1 {
    let given = incident.given_logs.as_slice();
    if incident.failed_start().is_some() {
        return after_cause(Cause::StartFailed, given);
    }
    let mut step = about_failure(incident)
        .map_or_else(|| after_cause(incident.cause, given), |clause| StepV1::new(clause, []));
    if !incident.has_waited() {
        return step;
    }
    if let Some(obstacle) = outage::obstacle(incident) {
        return after_cause(obstacle, given);
    }
    if !outage::is_wait_explained(incident) {
        step.text = format!("{}; {}", advice::FIND_OBSTACLE, step.text);
    }
    step
}

/// Returns the step that follows from more than the cause alone.
fn about_failure(incident: &Incident) -> Option<String> {
    let given = incident.given_logs.as_slice();
    let clause = match &incident.system_event {
        _ if incident.fatal_exception().is_some() => advice::READ_DUMP,
        Some(SystemEvent::WindowsCrash) => advice::FIND_WINDOWS_CRASH,
        Some(SystemEvent::ServiceCrash) => advice::FIND_PROCESS_CRASH,
        Some(SystemEvent::ShutdownRequest { .. }) => advice::CHECK_SHUTDOWN,
        None if incident.doubts.contains(&Doubt::OldLogMissing) && !given.contains(&LogSource::ErrorLog) => {
            advice::BRING_ERROR_LOGS
        }
        None if incident.is_requested_stop() => {
            let is_clustered = incident.changes.iter().any(|change| change.kind == RoleKind::Instance);
            let lookups =
                [advice::FIND_UPDATE].into_iter().chain(is_clustered.then_some(advice::FIND_HEALTH_CHECK));
            return Some(ask_for(lookups, given).unwrap_or_else(|| advice::FIND_REQUESTER.to_owned()));
        }
        None if incident.consequences.contains(&Cause::Quarantined) => {
            return Some(
                [incident.cause, Cause::Quarantined].map(|cause| after_cause(cause, given).text).join("; "),
            );
        }
        None if incident.has_lost_node_survived() && incident.health.reasons.is_empty() => {
            advice::CHECK_NETWORK
        }
        None => return reasons::next_step(incident),
    };
    Some(fill_placeholders(
        clause,
        &MentionedNames { node: incident.node.clone(), ..MentionedNames::default() },
        None,
    ))
}

/// Joins the requests for the logs that are missing.
fn ask_for(lookups: impl Iterator<Item = advice::Lookup>, given: &[LogSource]) -> Option<String> {
    let open =
        Vec::from_iter(lookups.filter(|(source, _)| !given.contains(source)).map(|(_, clause)| clause));
    (!open.is_empty()).then(|| open.join("; "))
}

/// Returns the next step after a cause, whatever else the logs show.
pub(super) fn after_cause(cause: Cause, given: &[LogSource]) -> StepV1 {
    let commands = match cause {
        Cause::Unknown if !given.contains(&LogSource::ClusterLog) => {
            vec![CommandV1::on_server(GET_CLUSTER_LOGS)]
        }
        Cause::StartFailed => {
            let collect = Source::Collector.instruction().into_iter().flat_map(|(_, commands)| commands);
            collect.chain([CommandV1::callboard("report callboard-NODE-TIME.json")]).collect()
        }
        _ => Vec::new(),
    };
    let advice = IncidentAdvice::for_cause(cause);
    let clause = ask_for(advice.lookups.iter().copied(), given)
        .unwrap_or_else(|| advice.recommended_action.to_owned());
    StepV1::new(clause, commands)
}

/// Names those of some logs that were not given for an incident.
pub(super) fn name_missing(
    wanted: impl IntoIterator<Item = LogSource>,
    incident: &Incident,
) -> Option<String> {
    let name = |source| match source {
        LogSource::ErrorLog => "the ERRORLOG",
        LogSource::HealthSessions => "the .xel files",
        LogSource::ClusterLog => "cluster.log",
        LogSource::SystemLog => "the System log",
    };
    let missing = wanted.into_iter().filter(|source| !incident.given_logs.contains(source));
    let names = Vec::from_iter(missing.map(name).map(str::to_owned));
    (!names.is_empty()).then(|| join_list(names, "and"))
}
