//! Split-brain periods, in which two nodes ran the same role.

use callboard_sim::model::estate::Estate;
use callboard_sim::run::SplitBrainPeriod;
use schemars::JsonSchema;
use serde::Serialize;

/// A period in which an isolated node kept running a role that the cluster had moved to another node.
#[derive(Debug, Clone, Serialize, JsonSchema)]
#[schemars(rename = "OverlapV1")]
pub(crate) struct OwnershipOverlapV1 {
    /// The name of the role.
    pub(crate) role: String,
    /// The isolated node that kept running the role outside the cluster.
    pub(crate) node: String,
    /// The time from which both nodes considered themselves the role's owner.
    pub(crate) from_ms: u64,
    /// The time from which the role was online on both nodes; null if that never happened.
    pub(crate) online_from_ms: Option<u64>,
    /// The time at which the two nodes stopped running the same role; null if that lasts to the end of the
    /// run.
    pub(crate) to_ms: Option<u64>,
}

impl OwnershipOverlapV1 {
    pub(super) fn from_overlap(estate: &Estate, overlap: &SplitBrainPeriod) -> Self {
        OwnershipOverlapV1 {
            role: estate.groups[overlap.role].name.clone(),
            node: estate.cluster.nodes[overlap.node].name.clone(),
            from_ms: overlap.from.0,
            online_from_ms: overlap.online_from.map(|at| at.0),
            to_ms: overlap.to.map(|at| at.0),
        }
    }
}
