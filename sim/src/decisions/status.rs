//! The `StatusInformation` of nodes and groups, which supplements their state.

use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId};
use crate::model::service::{CLUSTER_SERVICE, Service, StartType};
use crate::model::states::NodeStatus;
use crate::world::World;

/// A bit of a group's `StatusInformation` (`wsfc:W-GRP-03`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum GroupStatus {
    /// Status bit 0x1: one of the group's resources is locked.
    Locked,
    /// Status bit 0x4: the group's node is being drained, and the group waits for its turn to move.
    QueuedForMove,
    /// Status bit 0x10: the group is queued to come online.
    WaitingToStart,
    /// Status bit 0x40: the group stays offline because of anti-affinity.
    AntiAffinityConflict,
}

impl GroupStatus {
    /// Returns the name of the group status flag for users.
    pub fn name(self) -> &'static str {
        match self {
            GroupStatus::Locked => "locked",
            GroupStatus::QueuedForMove => "queued for move",
            GroupStatus::WaitingToStart => "waiting to start",
            GroupStatus::AntiAffinityConflict => "anti-affinity conflict",
        }
    }

    /// Returns the `StatusInformation` flags that are set for a group.
    pub fn of(estate: &Estate, world: &World, group: GroupId) -> Vec<GroupStatus> {
        let locked = estate.groups[group].resources.iter().any(|resource| estate.resources[*resource].locked);
        let bits = [
            (locked, GroupStatus::Locked),
            (world.groups[group].queued, GroupStatus::QueuedForMove),
            (world.waiting.has(group), GroupStatus::WaitingToStart),
            (world.blocked.has(group), GroupStatus::AntiAffinityConflict),
        ];
        bits.into_iter().filter(|(set, _)| *set).map(|(_, bit)| bit).collect()
    }
}

/// Returns the Cluster service of a node, if the estate lists it.
pub(crate) fn find_cluster_service(estate: &Estate, node: NodeId) -> Option<&Service> {
    estate
        .services_on(node)
        .map(|service| &estate.services[service])
        .find(|service| service.name.eq_ignore_ascii_case(CLUSTER_SERVICE))
}

/// Returns whether the Cluster service of a node has the startup type Manual.
pub(crate) fn has_manual_cluster_service(estate: &Estate, node: NodeId) -> bool {
    find_cluster_service(estate, node).is_some_and(|service| service.start_type == StartType::Manual)
}

/// Formats a node's state, and its status unless that is `Normal`.
pub(crate) fn node_text(world: &World, node: NodeId) -> String {
    let state = world.node_state(node).name();
    match world.nodes[node].status {
        NodeStatus::Normal => state.to_owned(),
        status => format!("{state} ({})", status.name()),
    }
}

/// Formats a group's state, owner and status flags. `on` stands before the owner.
pub(crate) fn group_text(estate: &Estate, world: &World, group: GroupId, on: &str) -> String {
    let owner = &estate.cluster.nodes[world.groups[group].owner].name;
    let state = world.group_state(estate, group).name();
    let bits: Vec<&str> = GroupStatus::of(estate, world, group).into_iter().map(GroupStatus::name).collect();
    match bits.is_empty() {
        true => format!("{state}{on}{owner}"),
        false => format!("{state}{on}{owner} ({})", bits.join(", ")),
    }
}
