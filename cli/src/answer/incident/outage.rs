//! Says when an outage began, who or what ended it, and whether that can have lost data.

use callboard_sim::model::time::Millis;
use callboard_text::phrases::{display_duration, display_host, quoted_name};
use callboard_validator::logs::{
    Cause, Incident, Intent, Observation, Outage, Outcome, Recovery, SystemEvent,
};

use super::position::Position;

/// Puts the start and the end of an outage into one clause, unless it was planned.
pub(super) fn describe(incident: &Incident) -> Option<String> {
    let outage = incident.outage.as_deref()?;
    // Without an earlier sign, a crash shows only in the start that ends it.
    if !matches!(incident.intent(), Intent::Fault | Intent::Unknown) || outage.length_ms() == Some(0) {
        return None;
    }

    let first_sign = Position::of(&outage.first_sign);
    let until = outage.end.as_ref().map(Position::of).map_or_default(|end| {
        let time = if end.date() == first_sign.date() { end.time_of_day() } else { end.date_and_time() };
        format!(" at {time}")
    });
    Some(format!("first logged at {}; {}", first_sign.time_of_day(), ending(incident, outage, &until)?))
}

fn ending(incident: &Incident, outage: &Outage, until: &str) -> Option<String> {
    let means = match outage.recovery {
        Recovery::Unknown => return None,
        Recovery::Pending => return Some("there is still no primary where these logs end".to_owned()),
        Recovery::Delayed => {
            return Some(format!("ended{until}, too late for an automatic failover; no log says who acted"));
        }
        Recovery::Manual => describe_order(incident.recovery_order()?, incident),
        Recovery::Restart => "SQL Server was started again".to_owned(),
        Recovery::Automatic if has_moved(incident) => "the cluster completed the failover".to_owned(),
        Recovery::Automatic => "the cluster brought the role online again".to_owned(),
    };
    Some(format!("ended{until}, when {means}"))
}

fn has_moved(incident: &Incident) -> bool {
    incident.changes.iter().any(|change| change.outcome == Outcome::Moved)
}

fn describe_order(order: &Observation, incident: &Incident) -> String {
    let target = order.mentioned_names.target_node_or_address.as_ref().or(order.logging_node.as_ref());
    let to = target.map_or_default(|node| format!(" to {}", display_host(node)));
    if has_moved(incident) {
        format!("a user failed the role over{to} manually")
    } else {
        "a user brought the role online manually".to_owned()
    }
}

/// Returns the clause that follows the cause in line 1, if the role waited for a person.
pub(super) fn wait_clause(incident: &Incident) -> Option<String> {
    let outage = incident.outage.as_ref().filter(|_| incident.has_waited())?;
    let length = outage.length_ms().map(|ms| format!("the outage lasted {}", display_duration(Millis(ms))));
    let wait = match successor_without_quorum(incident) {
        Some(node) => format!("{} could not take over without quorum", display_host(node)),
        None if is_wait_explained(incident) => return length,
        None => "no automatic failover followed".to_owned(),
    };
    Some(Vec::from_iter([wait].into_iter().chain(length)).join(", and "))
}

/// Finds the node that got the role in the end, if it had lost quorum itself.
fn successor_without_quorum(incident: &Incident) -> Option<&String> {
    let successor = incident.changes.iter().rfind(|change| change.outcome == Outcome::Moved)?.to.as_ref()?;
    let losses = incident.timeline.iter().filter(|one| one.cause() == Some(Cause::QuorumLost));
    losses.filter_map(|one| one.logging_node.as_ref()).find(|node| successor.is_on(node))
}

fn causes(incident: &Incident) -> impl Iterator<Item = Cause> {
    [incident.cause].into_iter().chain(incident.consequences.iter().copied())
}

/// Returns the logged reason why the role did not fail over.
pub(super) fn obstacle(incident: &Incident) -> Option<Cause> {
    causes(incident).find(|cause| cause.prevents_failover())
}

pub(super) fn is_wait_explained(incident: &Incident) -> bool {
    obstacle(incident).is_some()
        || incident.failed_takeover.is_some()
        || incident.failed_start().is_some()
        || successor_without_quorum(incident).is_some()
}

/// Warns of data loss if a log says that a replica was not synchronized, unless the role is safely back.
pub(super) fn risk(incident: &Incident) -> Option<String> {
    causes(incident).find(|cause| *cause == Cause::ReplicaNotSynchronized)?;
    let clause = match incident.outage.as_ref().map_or(Recovery::Unknown, |outage| outage.recovery) {
        Recovery::Manual | Recovery::Delayed if has_moved(incident) => {
            "a forced failover can lose data, and a replica was not synchronized; check the old primary for data loss before you resume its databases"
        }
        Recovery::Pending | Recovery::Unknown => {
            "a forced failover can lose data, because the replica is not synchronized; bring the old primary back if you can"
        }
        Recovery::Manual | Recovery::Delayed | Recovery::Restart | Recovery::Automatic => return None,
    };
    Some(clause.to_owned())
}

/// Names who shut Windows down.
pub(super) fn requester(incident: &Incident) -> Option<String> {
    let Some(SystemEvent::ShutdownRequest { user, program }) = &incident.system_event else { return None };
    let through = program.as_ref().map_or_default(|name| format!(" through {}", quoted_name(name)));
    Some(format!("{}{through}", quoted_name(user.as_ref()?)))
}
