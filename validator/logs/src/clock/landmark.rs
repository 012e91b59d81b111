//! The moments that several logs tell of, by which their clocks are compared.

use std::hash::{DefaultHasher, Hash, Hasher};

use crate::cause::Cause;
use crate::history::{Reason, Step};
use crate::observation::Observation;
use crate::read::LogKind;

/// The time within which the logs of a cluster tell of one event, with the usual drift of their clocks.
const MAX_SKEW_MS: i64 = 60_000;

/// The hash of a name, without regard to letter case.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Name(u32);

impl Name {
    fn of(name: Option<&String>) -> Option<Name> {
        let mut hasher = DefaultHasher::new();
        name?.to_lowercase().hash(&mut hasher);
        Some(Name(hasher.finish() as u32))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Happening {
    /// A role goes to the node.
    Arrival,
    /// The node gives up a role, stops or is lost.
    Departure,
    Other,
}

/// A moment at which the other logs should show something too.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Landmark {
    pub(super) time: i64,
    happening: Happening,
    pub(super) role: Option<Name>,
    node: Option<Name>,
    is_of_error_log: bool,
    /// Whether its writer may have stood still, and have logged it minutes late.
    may_be_late: bool,
    /// Whether the other logs may well be silent then, as when a secondary comes back.
    pub(super) may_be_alone: bool,
}

/// The strength with which two landmarks show that they are the same event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Agreement {
    /// Both show that something happened.
    Moment,
    /// One may be the late report of the change that the other shows.
    LateReport,
    /// Both show that the same node left.
    Node,
    /// Both show the same change of a role.
    Change,
}

impl Landmark {
    /// `is_at_start` says that the replica has only just been loaded.
    pub(super) fn of(record: &Observation, mut time: i64, is_at_start: bool) -> Option<Landmark> {
        let names = &record.mentioned_names;
        let (happening, node) = match record.step {
            // It takes the role from nobody, so no other log has that change.
            Some(Step::TakesOver) if is_at_start => (Happening::Other, &record.logging_node),
            Some(Step::TakesOver | Step::Online) => (Happening::Arrival, &record.logging_node),
            Some(Step::Moves) => (Happening::Arrival, &names.target_node_or_address),
            Some(Step::Leaves(_) | Step::Stops) => (Happening::Departure, &record.logging_node),
            Some(Step::LastAlive { silence_ms }) => {
                time -= silence_ms?;
                (Happening::Other, &None)
            }
            Some(Step::Follows) => (Happening::Other, &None),
            _ if !record.evidence.begins_incident() => return None,
            _ if matches!(record.cause(), Some(Cause::HeartbeatsLost | Cause::NodeStopped)) => {
                (Happening::Departure, &names.node)
            }
            _ => (Happening::Other, &None),
        };
        Some(Landmark {
            time,
            happening,
            role: Name::of(names.role.as_ref()),
            node: Name::of(node.as_ref()),
            is_of_error_log: record.log_kind == LogKind::SqlErrorLog,
            may_be_late: matches!(record.step, Some(Step::Leaves(Reason::Lease | Reason::Unstated))),
            may_be_alone: is_at_start || matches!(record.step, Some(Step::Follows | Step::LastAlive { .. })),
        })
    }

    /// Returns a landmark that sorts before all others of its time.
    pub(super) fn first_at(time: i64) -> Landmark {
        Landmark {
            time,
            happening: Happening::Arrival,
            role: None,
            node: None,
            is_of_error_log: false,
            may_be_late: false,
            may_be_alone: false,
        }
    }

    pub(super) fn is_change(&self) -> bool {
        self.role.is_some() && self.happening != Happening::Other
    }

    pub(super) fn is_nameless_change(&self) -> bool {
        self.is_change() && self.node.is_none()
    }

    /// Whether two changes of a role at one moment go in the same direction; `None` unless both name their node.
    pub(super) fn has_direction_of(&self, other: &Landmark) -> Option<bool> {
        let are_comparable = self.is_change() && other.is_change() && self.role == other.role;
        let is_same_node = self.node? == other.node?;
        (are_comparable && (self.time - other.time).abs() <= MAX_SKEW_MS)
            .then_some(is_same_node == (self.happening == other.happening))
    }

    /// Compares two landmarks on one clock.
    pub(super) fn agreement(&self, other: &Landmark) -> Option<Agreement> {
        let agreement = self.agreement_at_once(other);
        let (earlier, later) = if self.time < other.time { (self, other) } else { (other, self) };
        if later.time - earlier.time <= MAX_SKEW_MS {
            return Some(agreement);
        }
        let is_late =
            agreement == Agreement::Change && earlier.happening == Happening::Arrival && later.may_be_late;
        is_late.then_some(Agreement::LateReport)
    }

    fn agreement_at_once(&self, other: &Landmark) -> Agreement {
        let is_same_node = self.node.zip(other.node).map(|(own, other)| own == other);
        let are_alike = self.happening == other.happening;
        if self.is_change() && other.is_change() && self.role == other.role {
            // A role leaves one node and arrives on another. Two nameless error logs are of two servers.
            let is_possible = match is_same_node {
                Some(is_same) => is_same == are_alike,
                None => !(are_alike && self.is_of_error_log && other.is_of_error_log),
            };
            if is_possible {
                return Agreement::Change;
            }
        }
        if are_alike && is_same_node == Some(true) { Agreement::Node } else { Agreement::Moment }
    }
}
