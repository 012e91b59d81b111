//! Chooses the simulation that repeats an incident: the same fault in the same place, with the same result.

use callboard_validator::logs::Cause::{self, *};
use callboard_validator::logs::{Incident, Observation, Outcome, RoleKind, SystemEvent};

use super::advice::IncidentAdvice;

/// Returns the command that repeats an incident on a shipped estate. There is none if no simulation would end
/// as the logs do.
pub(super) fn command(incident: &Incident) -> Option<String> {
    let general = |cause| IncidentAdvice::for_cause(cause).simulation_arguments.map(str::to_owned);
    let on = |estate: &str, verbs: Option<&str>| Some(format!("what-if shipped:{estate} {}", verbs?));
    let change = incident.changes.first().map(|change| (change.kind, change.outcome));
    let has_moved = change.is_some_and(|(_, outcome)| outcome == Outcome::Moved) && !incident.has_waited();
    let is_decisive = |later: &&Cause| **later == Quarantined || later.prevents_failover() && !has_moved;
    let arguments = match (incident.consequences.iter().rfind(is_decisive), change) {
        (Some(decisive), _) => general(*decisive),
        _ if (incident.failed_takeover.is_some() || incident.has_waited())
            && !incident.cause.prevents_failover() =>
        {
            None
        }
        (_, None) if incident.is_on_secondary => on("replica-pair", on_secondary(incident)),
        (_, Some((RoleKind::Instance, outcome))) => on("ssis-own-role", on_instance(incident.cause, outcome)),
        // The general rehearsals of these causes are on a shared disk, which a replica does not have.
        (_, Some((RoleKind::AvailabilityGroup, outcome)))
            if matches!(incident.cause, StorageLost | SqlUnhealthy) =>
        {
            on("replica-pair", failure_of_group(outcome))
        }
        (_, Some((_, Outcome::Restarted))) => on("replica-pair", restart_in_place(incident.cause)),
        _ => on("replica-pair", on_primary(incident, has_moved)).or_else(|| general(incident.cause)),
    };
    arguments.map(|arguments| format!("callboard {arguments}"))
}

/// Says where the rehearsal of an incident on a replica differs from it, because no verb has its fault.
pub(super) fn caveat(incident: &Incident) -> Option<&'static str> {
    let kind = incident.changes.first().map(|change| change.kind);
    match (incident.cause, kind) {
        _ if incident.consequences.iter().any(|later| *later == Quarantined || later.prevents_failover()) => {
            None
        }
        (SqlStopped, None | Some(RoleKind::AvailabilityGroup)) => Some(
            "the rehearsal uses a crash instead of a clean stop; the result is the same, but the times differ",
        ),
        (StorageLost, Some(RoleKind::AvailabilityGroup)) => Some(
            "the rehearsal fails the AG instead of its disk, as the loss of a database does with DB_FAILOVER",
        ),
        _ => None,
    }
}

/// Returns the verbs for a group that fails. The cluster restarts it in place once, and then moves it.
fn failure_of_group(outcome: Outcome) -> Option<&'static str> {
    match outcome {
        Outcome::Moved => Some("fail \"Sales AG\" --then fail \"Sales AG\""),
        Outcome::Restarted => Some("fail \"Sales AG\""),
        Outcome::NotBack | Outcome::Failed => None,
    }
}

fn has_windows_shutdown(incident: &Incident) -> bool {
    incident.timeline.iter().any(Observation::shows_windows_shutdown)
}

/// Returns the verbs for a fault of the primary N1, where they differ from the general ones of its cause.
fn on_primary(incident: &Incident, has_moved: bool) -> Option<&'static str> {
    let led_to = |cause| incident.consequences.contains(&cause);
    Some(match incident.cause {
        AdminMove if has_windows_shutdown(incident) => "drain N1 --then node-reboot N1",
        NodeStopped if has_windows_shutdown(incident) => "node-reboot N1",
        _ if incident.system_event == Some(SystemEvent::WindowsCrash) => "node-power-off N1",
        Crashed if led_to(HeartbeatsLost) => "node-power-off N1",
        QuorumLost if has_moved => "network-cut N1",
        LeaseExpired if has_moved && led_to(QuorumLost) => "node-hang N1 lasts=2min",
        LeaseExpired if has_moved => "service-hang \"Sales AG\"",
        SqlUnhealthy if has_moved => failure_of_group(Outcome::Moved)?,
        _ => return None,
    })
}

fn restart_in_place(cause: Cause) -> Option<&'static str> {
    Some(match cause {
        LeaseExpired => "node-hang N1 lasts=15s",
        QuorumLost | HeartbeatsLost | NetworkLost => "network-cut N1 N2 lasts=60s",
        SqlUnhealthy | HealthCheckTimeout => failure_of_group(Outcome::Restarted)?,
        _ => return None,
    })
}

fn on_secondary(incident: &Incident) -> Option<&'static str> {
    Some(match incident.cause {
        NodeStopped if has_windows_shutdown(incident) => "node-reboot N2",
        SqlStopped | Crashed => "service-kill MSSQLSERVER node=N2",
        QuorumLost => "network-cut N2",
        _ => return None,
    })
}

fn on_instance(cause: Cause, outcome: Outcome) -> Option<&'static str> {
    Some(match (cause, outcome) {
        (AdminMove, Outcome::Moved) => "move SQLG",
        (NodeStopped, Outcome::Moved) => "node-reboot N1",
        (Crashed, Outcome::Moved) => "node-power-off N1",
        (StorageLost, Outcome::Moved) => "disk-path-loss \"Disk S\" node=N1",
        (Crashed, Outcome::Restarted) => "service-kill \"SQL Server\"",
        (SqlStopped, Outcome::Restarted) => "restart \"SQL Server\"",
        (SqlStopped, Outcome::NotBack) => "offline \"SQL Server\"",
        _ => return None,
    })
}
