//! Decides whether a simulation ends as a log does. Only another result, or a time far outside, is a difference.

use callboard_sim::model::ids::NodeId;
use callboard_sim::model::time::Millis;
use callboard_validator::logs::{Cause, Change, Downtime, Incident, Outcome};

use super::stage::Stage;

/// A time is far outside if it exceeds the other by this factor and this margin. Most simulated times are assumed.
const TIME_FACTOR: u64 = 3;
const TIME_MARGIN_MS: u64 = 60_000;

/// The end of a simulation for one role.
#[derive(Debug, Clone, Copy)]
pub(super) struct Ending {
    /// `None` if the role stays offline.
    pub(super) node: Option<NodeId>,
    pub(super) downtime: Millis,
}

/// The best comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Agreement {
    Agrees,
    /// The logs do not show how it ended.
    Open,
    OtherTime,
    OtherTarget,
    OtherOutcome,
}

impl Agreement {
    pub fn differs(self) -> bool {
        self > Agreement::Open
    }
}

pub(super) fn compare(ending: Ending, stage: &Stage<'_>, incident: &Incident, change: &Change) -> Agreement {
    let agrees_if = |holds| if holds { Agreement::Agrees } else { Agreement::OtherOutcome };
    let Some(node) = ending.node else {
        // A simulated fault lasts, while a real one is repaired, or somebody fails the role over by hand.
        return agrees_if(change.outcome != Outcome::Moved || incident.has_waited_for(change));
    };
    let has_moved = node != stage.from;
    match change.outcome {
        // A restart in place tries no takeover, so it says nothing about one. A requested move does.
        Outcome::Failed => agrees_if(Some(node) != stage.to && (has_moved || is_tried_as_move(incident))),
        Outcome::NotBack if has_log_of(incident, stage.name(node)) => Agreement::OtherOutcome,
        Outcome::NotBack => Agreement::Open,
        Outcome::Restarted if has_moved => Agreement::OtherOutcome,
        // How long the fault lasted decides the time.
        Outcome::Restarted => Agreement::Agrees,
        Outcome::Moved if !has_moved || is_recovered_by_hand(incident, change) => Agreement::OtherOutcome,
        Outcome::Moved if stage.to.is_some_and(|to| to != node) => Agreement::OtherTarget,
        Outcome::Moved if change.downtime.is_some_and(|logged| is_far_outside(logged, ending.downtime)) => {
            Agreement::OtherTime
        }
        Outcome::Moved => Agreement::Agrees,
    }
}

fn is_tried_as_move(incident: &Incident) -> bool {
    incident.cause.is_planned() || incident.cause.prevents_failover() || incident.cause == Cause::Unknown
}

fn is_recovered_by_hand(incident: &Incident, change: &Change) -> bool {
    incident.has_waited_for(change) && incident.recovery_order().is_some()
}

fn has_log_of(incident: &Incident, node: &str) -> bool {
    incident.timeline.iter().flat_map(|one| &one.logging_node).any(|writer| writer.eq_ignore_ascii_case(node))
}

/// A log counts from when a server notices, and the simulation from the fault. So "at least" is only a lower bound.
fn is_far_outside(logged: Downtime, Millis(simulated): Millis) -> bool {
    let exceeds =
        |long: u64, short: u64| long > short.saturating_mul(TIME_FACTOR).saturating_add(TIME_MARGIN_MS);
    match logged {
        Downtime::AtLeast(logged) => exceeds(logged, simulated),
        Downtime::AtMost(logged) => exceeds(simulated, logged),
        Downtime::Exactly(logged) => exceeds(logged, simulated) || exceeds(simulated, logged),
    }
}

/// Returns how far a simulation is from the logged downtime, to choose among those that agree.
pub(super) fn distance(ending: Ending, change: &Change) -> u64 {
    match (ending.node, change.downtime) {
        (None, _) => u64::MAX,
        (Some(_), None) => 0,
        (Some(_), Some(logged)) => logged.millis().abs_diff(ending.downtime.0),
    }
}
