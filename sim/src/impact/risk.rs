//! A further failure and the damage that it would do.

use std::collections::BTreeSet;

use crate::model::ids::{GroupId, NodeSet, ResourceId};
use crate::model::verb::Action;

/// A further failure that would take a role offline now, but would not have before the run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Risk {
    /// The fault that would do the damage.
    pub fault: Action,
    /// The nodes that are down or paused when the risk exists, but neither before nor after the run.
    pub away: NodeSet,
    /// The roles that would stay offline.
    pub offline: BTreeSet<GroupId>,
    /// The SSIS services that would come back with a wrong configuration.
    pub wrong: BTreeSet<ResourceId>,
    /// The roles whose availability groups could continue only with a possible loss of committed data.
    pub data_loss: BTreeSet<GroupId>,
    /// Whether the whole cluster would stop.
    pub stops_cluster: bool,
    /// Whether the risk still exists at the end of the run.
    pub lasts: bool,
}
