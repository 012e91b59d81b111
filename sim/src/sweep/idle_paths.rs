//! Finds the disk paths that are unused unless another fault moves the disk. Large clusters have far more of
//! them than of all other faults together.

use super::coupling::RoleCoupling;
use super::path::initial_states_up_to;
use super::timing::role_of_event;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::scenario::{Action, Fault, Scenario};
use crate::model::time::SimTime;

/// The most initial states that are searched for unused disk paths. With more, no path counts as unused.
const MAX_INITIAL_STATES: usize = 128;

/// The connections between a shared disk and the nodes that own it only after a fault. Losing such a path
/// changes nothing by itself, so a search over single faults needs to try only one per disk.
#[derive(Debug, Clone)]
pub struct UnusedDiskPaths {
    /// For each disk, the nodes whose loss of the disk need not be simulated: all that own it only after a
    /// fault, except the first, which stands in for them.
    skipped_nodes_by_disk: IdVec<ResourceId, NodeSet>,
}

impl UnusedDiskPaths {
    /// Finds the disk paths of an estate that are unused unless a fault moves the disk.
    pub fn from_estate(estate: &Estate) -> UnusedDiskPaths {
        let hosts = fault_free_owners(estate);
        let redundant = estate
            .resources
            .iter()
            .map(|disk| disk.possible_owners.difference(hosts[disk.group]).iter().skip(1).collect());
        UnusedDiskPaths { skipped_nodes_by_disk: redundant.collect() }
    }

    /// Returns whether a fault can be skipped: it cuts a node off from a disk that it doesn't use, and the
    /// same fault is tried on another such node.
    pub fn is_redundant_path_loss(&self, fault: &Action) -> bool {
        match fault {
            Action::Fault(Fault::DiskPathLoss { disk, node: Some(node) }) => {
                self.skipped_nodes_by_disk[*disk].contains(*node)
            }
            Action::Interruption { fault, .. } => self.is_redundant_path_loss(fault),
            _ => false,
        }
    }
}

/// Returns the nodes that can own each role as long as no fault occurs.
fn fault_free_owners(estate: &Estate) -> IdVec<GroupId, NodeSet> {
    let scenario = Scenario { horizon: SimTime(u64::MAX), ..Scenario::without_script(estate.clone()) };
    let (starts, unsettled, are_more) = initial_states_up_to(&scenario, false, MAX_INITIAL_STATES);
    let coupling = RoleCoupling::from_estate(estate);
    // A retry or a failback may move a role, and with it those that are coupled with it.
    let mut may_move: Vec<Option<GroupId>> = starts
        .iter()
        .flat_map(|start| start.world.queue.events())
        .map(|event| role_of_event(estate, event))
        .collect();
    may_move.sort_unstable();
    may_move.dedup();
    let stays = |role: GroupId| {
        unsettled == 0
            && !are_more
            && may_move.iter().all(|moving| moving.is_some_and(|moving| !coupling.are_coupled(moving, role)))
    };
    let of_role = |role: GroupId| match stays(role) {
        true => starts
            .iter()
            .map(|start| start.world.groups[role].owner)
            .chain([estate.groups[role].owner_node])
            .collect(),
        false => estate.cluster.all_nodes(),
    };
    estate.groups.ids().map(of_role).collect()
}
