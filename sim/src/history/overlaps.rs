//! Tracks the periods in which both sides of a network split ran the same role (`observed:O-017`).

use std::collections::BTreeMap;

use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId};
use crate::model::time::SimTime;
use crate::world::{GroupState, World};

/// A period in which a removed node keeps running a role that the cluster has given to another node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct SplitBrainPeriod {
    /// The time since which both nodes believe that they own the role.
    pub from: SimTime,
    /// The role that runs on both sides of the network split.
    pub role: GroupId,
    /// The node that still runs the role, although the cluster has removed it.
    pub node: NodeId,
    /// The time at which the role also came online in the running cluster, if it did.
    pub online_from: Option<SimTime>,
    /// The end of the period; `None` if it lasts to the end of the run.
    pub to: Option<SimTime>,
}

/// Collects the periods of a run in which two nodes both ran the same role.
#[derive(Default)]
pub(crate) struct SplitBrainLog {
    ongoing_periods: BTreeMap<(NodeId, GroupId), SplitBrainPeriod>,
    ended_periods: Vec<SplitBrainPeriod>,
}

impl SplitBrainLog {
    pub(crate) fn observe(&mut self, estate: &Estate, world: &World) {
        // A frozen machine runs nothing.
        let outside = world.alive().difference(world.view).difference(world.links.frozen_nodes);
        let is_shared =
            |node, role: GroupId| outside.contains(node) && world.view.contains(world.groups[role].owner);
        self.ongoing_periods.retain(|&(node, role), overlap| {
            let goes_on = is_shared(node, role);
            if !goes_on && overlap.from < world.now {
                self.ended_periods.push(SplitBrainPeriod { to: Some(world.now), ..*overlap });
            }
            goes_on
        });
        for node in outside.iter() {
            for &role in world.nodes[node]
                .stale_roles
                .iter()
                .filter(|role| !estate.groups[**role].core && is_shared(node, **role))
            {
                let overlap = self.ongoing_periods.entry((node, role)).or_insert(SplitBrainPeriod {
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

    pub(crate) fn into_periods(mut self) -> Vec<SplitBrainPeriod> {
        self.ended_periods.extend(self.ongoing_periods.into_values());
        self.ended_periods.sort();
        self.ended_periods
    }
}
