//! Lets the System log of a node decide how it went down. Windows logs a crash only when it is back.

use std::ops::RangeInclusive;

use super::cause::Cause;
use super::history::{Doubt, Host, MAX_STALL_MS, RoleKind, Step};
use super::incident::{Incident, MAX_CAUSE_DELAY_MS, MAX_RECORD_GAP_MS};
use super::observation::{Observation, between};
use super::signs::{CauseEvidence, Mark};
use super::writers::Writers;

/// The longest time from a start of Windows to that of SQL Server, and from a request to a shutdown.
const MAX_BOOT_MS: i64 = 600_000;

/// The way in which a node or its SQL Server went down.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SystemEvent {
    /// Event 41 or 6008.
    WindowsCrash,
    /// Event 7031 or 7034.
    ServiceCrash,
    /// Event 1074.
    ShutdownRequest { user: Option<String>, program: Option<String> },
}

/// Settles the incidents, which are sorted by time. `marked` has the records with a [`Mark`].
pub(super) fn decide(incidents: &mut Vec<Incident>, marked: &[Observation], writers: &Writers) {
    let mut events = Vec::from_iter(marked.iter().filter(|one| one.time.is_some() && one.is_system_event()));
    // Beside other incidents, an unrelated crash stays a warning. Alone, it must not pass for "no incident".
    if incidents.is_empty()
        && let Some(crash) = events.iter().rfind(|one| one.mark == Some(Mark::WindowsCrash))
    {
        let proof = Observation { evidence: CauseEvidence::ProvenCause(Cause::Crashed), ..(**crash).clone() };
        incidents.extend(Incident::of(&[&proof]));
    }
    // An event explains only the latest incident that it fits.
    for incident in incidents.iter_mut().rev() {
        let Some((event, record)) = find(incident, &events, writers) else { continue };
        let period = record.millis() - MAX_RECORD_GAP_MS..=record.millis() + MAX_RECORD_GAP_MS;
        events.retain(|one| {
            one.mark != record.mark || one.file_index != record.file_index || !period.contains(&one.millis())
        });
        let cause = match (&event, incident.cause) {
            (SystemEvent::WindowsCrash, Cause::Unknown) => Cause::Crashed,
            (SystemEvent::ShutdownRequest { .. }, cause) if cause != Cause::SqlStopped => Cause::NodeStopped,
            (_, cause) => cause,
        };
        incident.node = incident.failed_node().map(str::to_owned);
        incident.is_cause_certain |= matches!(cause, Cause::Crashed | Cause::NodeStopped);
        incident.cause = cause;
        incident.consequences.retain(|later| *later != cause);
        incident.doubts.retain(|doubt| *doubt == Doubt::NewLogMissing);
        incident.add_to_timeline(record);
        incident.system_event = Some(event);
    }
}

fn find<'a>(
    incident: &Incident,
    events: &[&'a Observation],
    writers: &Writers,
) -> Option<(SystemEvent, &'a Observation)> {
    let cause = incident.cause;
    let has_ended = matches!(cause, Cause::Crashed | Cause::SqlStopped | Cause::NodeStopped);
    let is_of_node =
        |record: &Observation| incident.failed_node().and_then(|node| writers.of_record(record).is_on(node));
    let first = |mark: Mark, period: RangeInclusive<i64>| -> Option<&'a Observation> {
        let mut near = between(events, period, |one| one.millis()).iter().copied();
        near.find(|one| {
            one.mark == Some(mark)
                && is_of_node(one).unwrap_or(has_ended)
                && (mark != Mark::ServiceCrash || is_of_instance(one, incident))
        })
    };
    let signs = || incident.timeline.iter().filter(|one| one.evidence.begins_incident());
    let failed_ms = signs().next()?.millis();
    let restart = signs().find(|one| matches!(one.step, Some(Step::Starts { .. }))).map(Observation::millis);
    let is_silent =
        incident.doubts.iter().any(|doubt| matches!(doubt, Doubt::OldLogSilent | Doubt::OldLogMissing));
    let has_vanished = cause == Cause::Crashed
        || cause == Cause::Unknown && is_silent
        || cause == Cause::HeartbeatsLost && !incident.has_lost_node_survived();

    let earliest = failed_ms.min(incident.first_cause_observation.millis()) - MAX_RECORD_GAP_MS;
    if matches!(cause, Cause::Crashed | Cause::SqlStopped)
        && let Some(record) = first(Mark::ServiceCrash, earliest..=failed_ms + MAX_RECORD_GAP_MS)
    {
        return Some((SystemEvent::ServiceCrash, record));
    }
    let boot = match restart {
        Some(time) if time == failed_ms => time - MAX_BOOT_MS..=time + MAX_RECORD_GAP_MS,
        Some(time) => failed_ms..=time + MAX_RECORD_GAP_MS,
        None => failed_ms..=failed_ms + MAX_STALL_MS,
    };
    if has_vanished && let Some(record) = first(Mark::WindowsCrash, boot) {
        return Some((SystemEvent::WindowsCrash, record));
    }
    let is_guess = !incident.is_cause_certain && matches!(cause, Cause::AdminMove | Cause::QuorumLost);
    let request = match cause {
        Cause::NodeStopped => {
            failed_ms - MAX_BOOT_MS
                ..=incident.first_cause_observation.millis().max(failed_ms) + MAX_CAUSE_DELAY_MS
        }
        _ if has_ended || has_vanished || is_guess => failed_ms - MAX_RECORD_GAP_MS..=failed_ms,
        _ => return None,
    };
    first(Mark::ShutdownRequest, request).map(|record| (read_request(record.error_text()), record))
}

/// Whether the service in an event can be that of the old primary. A node can have several instances.
fn is_of_instance(event: &Observation, incident: &Incident) -> bool {
    let group = incident.changes.iter().find(|change| change.kind == RoleKind::AvailabilityGroup);
    let Some(Host::Named(server)) = group.and_then(|change| change.from.as_ref()) else { return true };
    let instance = server.split_once('\\').map_or("MSSQLSERVER", |(_, name)| name);
    event.text.to_uppercase().contains(&format!("({})", instance.to_uppercase()))
}

fn read_request(text: &str) -> SystemEvent {
    let part = |before: &str, after: &str| {
        let rest = text.split_once(before)?.1;
        Some(rest.split(after).next()?.trim().trim_end_matches('.').to_owned())
    };
    let path = part("The process ", " has initiated");
    let program = path.and_then(|path| Some(path.rsplit('\\').next()?.split(" (").next()?.to_owned()));
    SystemEvent::ShutdownRequest { user: part("on behalf of user ", " for the following"), program }
}
