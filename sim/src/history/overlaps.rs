//! The times in which both sides of a split had a role (`observed:O-017`).

use std::collections::BTreeMap;

use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId};
use crate::model::time::SimTime;
use crate::world::{GroupState, World};

/// A node goes on running a role that the cluster has on another node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Overlap {
    /// Since when both take it for their own.
    pub from: SimTime,
    /// The role.
    pub role: GroupId,
    /// The node outside the running cluster.
    pub node: NodeId,
    /// Since when the role is online in the cluster too, if it gets that far.
    pub online_from: Option<SimTime>,
    /// When it ends; `None` when it has not at the end of the run.
    pub to: Option<SimTime>,
}

/// Finds them in the states of a run.
#[derive(Default)]
pub(crate) struct OverlapLog {
    open: BTreeMap<(NodeId, GroupId), Overlap>,
    ended: Vec<Overlap>,
}

impl OverlapLog {
    pub(crate) fn observe(&mut self, estate: &Estate, world: &World) {
        // A machine that stands still runs nothing.
        let outside = world.alive().difference(world.view).difference(world.links.frozen);
        let is_shared =
            |node, role: GroupId| outside.contains(node) && world.view.contains(world.groups[role].owner);
        self.open.retain(|&(node, role), overlap| {
            let goes_on = is_shared(node, role);
            if !goes_on && overlap.from < world.now {
                self.ended.push(Overlap { to: Some(world.now), ..*overlap });
            }
            goes_on
        });
        for node in outside.iter() {
            for &role in world.nodes[node]
                .stale_roles
                .iter()
                .filter(|role| !estate.groups[**role].core && is_shared(node, **role))
            {
                let overlap = self.open.entry((node, role)).or_insert(Overlap {
                    from: world.now,
                    role,
                    node,
                    online_from: None,
                    to: None,
                });
                if matches!(world.group_state(estate, role), GroupState::Online | GroupState::PartialOnline) {
                    overlap.online_from.get_or_insert(world.now);
                }
            }
        }
    }

    pub(crate) fn conclude(mut self) -> Vec<Overlap> {
        self.ended.extend(self.open.into_values());
        self.ended.sort();
        self.ended
    }
}
