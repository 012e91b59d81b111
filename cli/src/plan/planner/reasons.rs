//! The reasons for which a gate closes or warns, as data. `document/reasons.rs` words them.

use std::collections::BTreeSet;

use callboard_sim::model::version::WindowsVersion;
use callboard_validator::change::{Property, Refusal, Setting, Value};
use callboard_validator::finding::Finding;

use super::failures::Mishap;

/// Why the script would not lead to the desired estate. No override opens the gate.
pub(crate) enum Obstacle {
    StepRefused {
        title: String,
        why: Refusal,
    },
    WitnessPathMissing,
    WitnessPathNotUnc(String),
    PropertyMissing {
        resource: String,
        property: &'static Property,
    },
    NotReached {
        setting: Setting,
        found: Value,
        wanted: Value,
    },
    /// The cluster looks after this step as it did earlier.
    AmbiguousPoint {
        step: usize,
    },
    NoCmdlets(WindowsVersion),
}

/// Harm that closes the gate, unless somebody accepts it.
pub(crate) enum Objection {
    CannotBeOnline {
        role: String,
        node: String,
        resource: String,
    },
    LeftOffline(BTreeSet<String>),
    PromiseBroken(String),
    /// A finding of the end state.
    Finding(Finding),
    /// Two resources have one address, name or drive letter between two steps.
    Collision {
        step: usize,
        finding: Finding,
    },
    MaskDiffers {
        resource: String,
        mask: String,
        of_network: String,
    },
    /// The Cluster service, or a service of a clustered instance, could not start again.
    ServiceDisabled {
        node: String,
        service: String,
        start_type: Value,
    },
    FlawOnNode {
        role: String,
        node: String,
        resource: String,
        flaw: Flaw,
    },
    WrongConfiguration {
        step: usize,
        resource: String,
        node: String,
    },
    QuorumLost {
        step: usize,
    },
    NoRecovery {
        step: usize,
        mishap: Mishap,
        offline: BTreeSet<String>,
    },
}

/// A fault of a resource after its role has moved.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Flaw {
    Offline,
    WrongConfiguration,
}

/// A risk that does not close the gate.
#[derive(PartialEq)]
pub(crate) enum Caution {
    PromiseNotKept(String),
    ClientRefused(String),
    /// The loss of a node costs something after the plan, and does not today.
    Fragile {
        node: String,
        offline: Vec<String>,
    },
    Overload {
        step: usize,
        node: String,
        unit: &'static str,
        load: u64,
        capacity: u64,
        lasts: bool,
    },
    /// The new disk may be the old one under another name.
    DiskTakenAsNew {
        old: String,
        new: String,
    },
    CheckpointCmdlets(WindowsVersion),
    /// SSISDB is in this availability group while nodes are updated.
    CatalogInGroup(String),
    /// An availability group has no automatic partner between two steps.
    NoAutomaticFailover {
        step: usize,
        until: usize,
        group: String,
    },
    /// The failures that the cluster survives today, and does not while nodes are away.
    MustNotFail {
        step: usize,
        away: Vec<String>,
        nodes: Vec<String>,
        witness: bool,
        stops_cluster: bool,
        roles: Vec<String>,
        /// Whether an availability group could go on only with a possible loss of data.
        can_lose_data: bool,
    },
    /// An overload that depends on the node that Windows picks.
    PossibleOverload {
        step: usize,
        node: String,
    },
    FailedStart {
        step: usize,
        resource: String,
        node: String,
    },
    /// A network name gets an address in another subnet.
    NewAddress(String),
    /// A role moves again in its next failback window.
    Failback(String),
    AccessLost {
        step: usize,
        client: String,
    },
}

/// A reason for which the plan may end worse than it was rehearsed. The gate stays open, and the verdict is unknown.
#[derive(PartialEq)]
pub(crate) enum Doubt {
    CoinToss {
        step: usize,
    },
    /// The node that Windows picks decides whether these roles work.
    Placement {
        step: usize,
        roles: Vec<String>,
    },
    /// The estate does not show which configuration this SSIS service reads.
    Configuration(String),
    /// The resources of this role were not read.
    Resources(String),
    /// This availability group changes its node, and its replicas were not read.
    Replicas(String),
    /// The new address of this name is not registered in DNS.
    Registration(String),
    /// A rule says that the role may not work on the node, although it comes Online there.
    Suspect {
        role: String,
        node: String,
    },
    Incomplete {
        step: usize,
    },
}
