//! Settings that could not be imported from the real cluster. The simulation uses their defaults, and the
//! output says so.

use super::estate::Estate;
use super::ids::GroupId;
use super::object::Object;

/// A warning of the import that wrote an estate. The simulation does not account for it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[doc(hidden)]
pub struct ImportWarning {
    /// The file and line that it is about.
    pub source: String,
    pub text: String,
    /// Whether what it leaves open could change a verdict on this cluster.
    pub could_decide: bool,
    pub state: Option<WarnedState>,
    /// The node or instance that it is about.
    pub server: Option<String>,
}

/// A state of a node or replica that an import warning reports.
#[derive(Debug, Clone, PartialEq, Eq)]
#[doc(hidden)]
pub struct WarnedState {
    pub kind: WarningKind,
    /// The node, or the instance of the replica.
    pub object: String,
    pub availability_group: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[doc(hidden)]
pub enum WarningKind {
    /// The node is down, and so was not read.
    Down,
    Quarantined,
    Disconnected,
    Suspended,
    Isolated,
    /// The replica is disconnected, and the account that it shares with the primary has no CONNECT permission.
    NoConnectGrant,
    /// A database has no state on the replica, or is NOT SYNCHRONIZING on the primary.
    Stalled,
    /// The instance is stopped, and the replicas of its group were not read.
    Stopped,
    /// No instance has answered, so the estate's release of SQL Server is only that of SSIS.
    Unasked,
    /// The node runs, and has no quorum. So the export shows nothing of the rest of the cluster.
    NoQuorum,
    /// No node with quorum has answered, so nobody knows whether this one runs.
    Unseen,
}

impl WarningKind {
    pub const NAMED: &[(&str, WarningKind)] = &[
        ("down", Self::Down),
        ("quarantined", Self::Quarantined),
        ("disconnected", Self::Disconnected),
        ("suspended", Self::Suspended),
        ("isolated", Self::Isolated),
        ("no-connect-grant", Self::NoConnectGrant),
        ("stalled", Self::Stalled),
        ("stopped", Self::Stopped),
        ("unasked", Self::Unasked),
        ("no-quorum", Self::NoQuorum),
        ("unseen", Self::Unseen),
    ];

    pub fn name(self) -> &'static str {
        Self::NAMED[self as usize].0
    }
}

impl WarnedState {
    pub fn of_node(kind: WarningKind, node: &str) -> WarnedState {
        WarnedState { kind, object: node.to_owned(), availability_group: None }
    }

    pub fn of_replica(kind: WarningKind, server: &str, group: &str) -> WarnedState {
        WarnedState { kind, object: server.to_owned(), availability_group: Some(group.to_owned()) }
    }
}

/// A setting whose real value is unknown because it was not imported.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct UnknownFact {
    /// The object, such as a node or resource, whose setting is unknown.
    pub of: Object,
    /// The key of the unknown setting in estate files.
    pub key: &'static str,
}

impl UnknownFact {
    /// Returns the role that the setting belongs to, if any.
    pub fn role(&self, estate: &Estate) -> Option<GroupId> {
        match self.of {
            Object::Group(role) => Some(role),
            Object::Resource(resource) => Some(estate.resources[resource].group),
            _ => None,
        }
    }
}

impl Estate {
    /// Returns whether the estate lists this key of an object as unknown.
    pub(crate) fn is_unknown(&self, of: Object, key: &'static str) -> bool {
        self.unknown.contains(&UnknownFact { of, key })
    }
}
