//! The typed reasons why the gate closes or warns. `document/reasons.rs` turns them into sentences.

use std::collections::BTreeSet;

use callboard_sim::model::version::WindowsVersion;
use callboard_validator::change::{Property, Refusal, Setting, Value};
use callboard_validator::finding::Finding;

use super::failures::FailureEvent;

/// A reason why the script would not reach the desired estate. An override cannot accept it.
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
    /// The cluster's state after this step equals an earlier one, so the script could not tell its progress.
    AmbiguousPoint {
        step: usize,
    },
    NoCmdlets(WindowsVersion),
}

/// A harmful effect that closes the gate, unless `--override` accepts it.
pub(crate) enum Objection {
    CannotBeOnline {
        role: String,
        node: String,
        resource: String,
    },
    LeftOffline(BTreeSet<String>),
    PromiseBroken(String),
    /// A blocking validation finding in the final state.
    Finding(Finding),
    /// Two resources share an address, name or drive letter between two steps.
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
        flaw: NodeProblem,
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
        event: FailureEvent,
        offline: BTreeSet<String>,
    },
}

/// A problem that a resource has after its role moves to another node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NodeProblem {
    Offline,
    WrongConfiguration,
}

/// A risk that does not close the gate.
#[derive(PartialEq)]
pub(crate) enum Caution {
    PromiseNotKept(String),
    ClientRefused(String),
    /// After the plan, the loss of this node leaves workloads offline that survive it today.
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
    /// A disk is treated as new, but may be the old one under another name.
    DiskTakenAsNew {
        old: String,
        new: String,
    },
    CheckpointCmdlets(WindowsVersion),
    /// SSISDB is in this availability group while nodes are updated.
    CatalogInGroup(String),
    /// An availability group has no automatic failover partner from `step` to `until`.
    NoAutomaticFailover {
        step: usize,
        until: usize,
        group: String,
    },
    /// The failures that the cluster survives today, but not while the `away` nodes are paused or down.
    MustNotFail {
        step: usize,
        away: Vec<String>,
        nodes: Vec<String>,
        witness: bool,
        stops_cluster: bool,
        roles: Vec<String>,
        /// Whether an availability group could fail over only with a possible loss of data.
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

/// A reason why the real result may be worse than the rehearsal. The gate stays open, and the verdict is
/// unknown.
#[derive(PartialEq)]
pub(crate) enum Uncertainty {
    CoinToss {
        step: usize,
    },
    /// Whether these roles work depends on the node that Windows picks.
    Placement {
        step: usize,
        roles: Vec<String>,
    },
    /// The estate does not show which configuration this SSIS service reads.
    Configuration(String),
    /// The resources of this role are missing from the estate.
    Resources(String),
    /// This availability group moves to another node, and its replicas are missing from the estate.
    Replicas(String),
    /// The new address of this network name is not registered in DNS.
    Registration(String),
    /// A validation rule says that the role may not work on the node, although it comes online in the
    /// simulation.
    Suspect {
        role: String,
        node: String,
    },
    Incomplete {
        step: usize,
    },
}
