//! The routine steps of maintenance, as the change script needs to know them to finish or leave a disturbed run.
//! Like the other safeguards, they are no part of the stored plan or of its hash.

use std::collections::BTreeMap;

/// A step that only pauses, updates or resumes a node, sets the mode of a replica, or moves a role.
pub(crate) enum Routine {
    Drain {
        node: String,
    },
    /// An update, or an upgrade of Windows or SQL Server.
    Update {
        node: String,
    },
    Resume {
        node: String,
    },
    Mode(ReplicaMode),
    Move {
        role: String,
        group: Option<String>,
    },
}

/// The replica whose failover or commit mode a step sets.
pub(crate) struct ReplicaMode {
    pub(crate) role: String,
    pub(crate) group: String,
    pub(crate) server: String,
    pub(crate) node: String,
    /// Whether the group already had an automatic secondary with a newer version when the plan was approved.
    pub(crate) accepts_newer_version: bool,
}

/// The conditions that only cause a warning, by their label, each with the node that the condition is about.
pub(crate) type WarningConditions = BTreeMap<String, String>;

/// The nodes and the witness that work throughout a plan, or for as long as they are in the cluster.
pub(crate) struct Voters {
    pub(crate) nodes: Vec<String>,
    pub(crate) witness: Option<String>,
}

/// The two nodes that run the script of a plan which replaces every node.
pub(crate) struct Handover {
    pub(crate) first: String,
    pub(crate) second: String,
    /// The first step that must run on a new node.
    pub(crate) step: usize,
}

/// A step that can run, and be rolled back, on another primary than the planned one.
pub(crate) struct PrimaryWork {
    pub(crate) role: String,
    pub(crate) group: String,
    pub(crate) primary: String,
    /// The replica that must be a secondary for the step.
    pub(crate) secondary: Option<String>,
    /// Whether the step adds that replica.
    pub(crate) is_new: bool,
    /// Whether the step only sets an option of a replica, which no commit depends on.
    pub(crate) is_option: bool,
    /// The database that the step adds. Only the rollback of such a step can run elsewhere.
    pub(crate) database: Option<String>,
}
