//! Finds the disk paths that are unused unless another fault moves the disk. Large clusters have far more of
//! them than of all other faults together.

use super::coupling::Coupling;
use super::path::starts_up_to;
use super::timing::role_of;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::scenario::{Action, Fault, Scenario};
use crate::model::time::SimTime;

/// If an estate has more initial states than this, no path counts as idle.
const MAX_STARTS: usize = 128;

/// The disk paths of nodes that don't own the disk and don't get it without a fault. Losing one changes
/// nothing by itself, so one path per disk represents the others.
#[derive(Debug, Clone)]
pub struct IdlePaths {
    /// For each disk, the nodes with an idle path, except the first.
    redundant: IdVec<ResourceId, NodeSet>,
}

impl IdlePaths {
    /// Finds the idle disk paths of an estate.
    pub fn of(estate: &Estate) -> IdlePaths {
        let hosts = hosts(estate);
        let redundant = estate
            .resources
            .iter()
            .map(|disk| disk.possible_owners.difference(hosts[disk.group]).iter().skip(1).collect());
        IdlePaths { redundant: redundant.collect() }
    }

    /// Whether a fault is the loss of an idle path that another one represents.
    pub fn is_redundant(&self, fault: &Action) -> bool {
        match fault {
            Action::Fault(Fault::DiskPathLoss { disk, node: Some(node) }) => {
                self.redundant[*disk].contains(*node)
            }
            Action::Interruption { fault, .. } => self.is_redundant(fault),
            _ => false,
        }
    }
}

/// The nodes on which each role can be without a fault.
fn hosts(estate: &Estate) -> IdVec<GroupId, NodeSet> {
    let scenario = Scenario { horizon: SimTime(u64::MAX), ..Scenario::of_nothing(estate.clone()) };
    let (starts, restless, are_more) = starts_up_to(&scenario, false, MAX_STARTS);
    let coupling = Coupling::of(estate);
    // A retry or a failback may move a role, and with it those that are coupled with it.
    let mut may_move: Vec<Option<GroupId>> = starts
        .iter()
        .flat_map(|start| start.world.queue.events())
        .map(|event| role_of(estate, event))
        .collect();
    may_move.sort_unstable();
    may_move.dedup();
    let stays = |role: GroupId| {
        restless == 0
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
