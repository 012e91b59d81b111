//! An additional failure that could follow the simulated ones, and the damage that it would do.

use std::collections::BTreeSet;

use crate::model::ids::{GroupId, NodeSet, ResourceId};
use crate::model::verb::Action;

/// An additional failure that would take a role offline after the simulated events, but would not have before
/// them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Risk {
    /// The fault that would do the damage.
    pub fault: Action,
    /// The nodes that are temporarily down or paused at the time when the additional failure would do its
    /// damage. They are up before and after the simulated run.
    pub away: NodeSet,
    /// The roles that would stay offline after the additional failure.
    pub offline: BTreeSet<GroupId>,
    /// The SSIS services that would restart with a wrong configuration after the additional failure.
    pub wrong: BTreeSet<ResourceId>,
    /// The roles whose availability groups could continue only with a possible loss of committed data.
    pub roles_losing_data: BTreeSet<GroupId>,
    /// The roles that would fail over to a node on which a chain of calls through them breaks.
    pub roles_breaking_chains: BTreeSet<GroupId>,
    /// Whether the whole cluster would stop.
    pub stops_cluster: bool,
    /// Whether the cluster is still vulnerable to this failure at the end of the run.
    pub lasts: bool,
}

impl Risk {
    /// Returns whether the failure would harm a role in any way.
    pub fn harms_roles(&self) -> bool {
        !(self.offline.is_empty()
            && self.wrong.is_empty()
            && self.roles_losing_data.is_empty()
            && self.roles_breaking_chains.is_empty())
    }
}
