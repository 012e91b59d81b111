//! When both sides of a split had a role.

use callboard_sim::model::estate::Estate;
use callboard_sim::run::Overlap;
use schemars::JsonSchema;
use serde::Serialize;

/// A node went on running a role that the cluster had on another node.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct OverlapV1 {
    /// The role.
    pub role: String,
    /// The node outside the running cluster.
    pub node: String,
    /// Since when both took it for their own.
    pub from_ms: u64,
    /// Since when it was online on both sides; null if it did not get that far.
    pub online_from_ms: Option<u64>,
    /// When it ended; null if it had not at the end.
    pub to_ms: Option<u64>,
}

impl OverlapV1 {
    pub(super) fn of(estate: &Estate, overlap: &Overlap) -> Self {
        OverlapV1 {
            role: estate.groups[overlap.role].name.clone(),
            node: estate.cluster.nodes[overlap.node].name.clone(),
            from_ms: overlap.from.0,
            online_from_ms: overlap.online_from.map(|at| at.0),
            to_ms: overlap.to.map(|at| at.0),
        }
    }
}
