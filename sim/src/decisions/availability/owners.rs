//! The possible and preferred owners that SQL Server gives an availability group (`ag:AG-40` to `AG-42`).

use std::borrow::Cow;

use super::GroupView;
use crate::model::availability_group::Instance;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, NodeSet, ReplicaId, ResourceId};
use crate::world::World;

impl GroupView<'_> {
    /// The nodes of the primary, of the target of a manual failover, and of the automatic partners, in this order.
    fn owners_by_sql_server(self) -> Vec<NodeId> {
        let target = self.world.availability_group(self.group.resource).request.map(|request| request.to);
        let is_partner = |replica: &ReplicaId| {
            self.is_automatic_partner(*replica) && !self.world.replica(*replica).is_withdrawn
        };
        // A failover cluster instance has no active node while it moves (`ag:AG-91`).
        let has_node = |replica: &ReplicaId| {
            matches!(self.estate.replicas[*replica].instance, Instance::StandAlone(_)) || self.runs(*replica)
        };
        let replicas =
            [self.primary()].into_iter().chain(target).chain(self.secondaries().filter(is_partner));
        let mut seen = NodeSet::EMPTY;
        let is_new = |node: &NodeId| {
            let is_new = !seen.contains(*node);
            seen.insert(*node);
            is_new
        };
        replicas.filter(has_node).map(|replica| self.node_of(replica)).filter(is_new).collect()
    }

    /// The possible owners of its resource now.
    pub fn possible_owners(self) -> NodeSet {
        let state = self.world.availability_group(self.group.resource);
        match self.group.stated_possible_owners {
            Some(stated) if state.keeps_stated_possible_owners && state.request.is_none() => stated,
            _ => self.owners_by_sql_server().into_iter().collect(),
        }
    }
}

fn in_role<'a>(estate: &'a Estate, world: &'a World, role: GroupId) -> Option<GroupView<'a>> {
    estate.availability_group_in(role).map(|group| GroupView { estate, world, group })
}

/// The availability group of a role with its possible owners now, if it has replicas.
#[inline]
pub(crate) fn possible_in_role(
    estate: &Estate,
    world: &World,
    role: GroupId,
) -> Option<(ResourceId, NodeSet)> {
    in_role(estate, world, role).map(|view| (view.group.resource, view.possible_owners()))
}

/// The preferred owners of a role now, in order.
#[inline]
pub fn preferred<'a>(estate: &'a Estate, world: &World, role: GroupId) -> Cow<'a, [NodeId]> {
    match in_role(estate, world, role).filter(|_| !keeps_stated_preferred(estate, world, role)) {
        Some(view) => Cow::Owned(view.owners_by_sql_server()),
        None => Cow::Borrowed(&estate.groups[role].preferred_owners),
    }
}

/// Whether the preferred owners of a role are those that the estate states.
#[inline]
pub(crate) fn keeps_stated_preferred(estate: &Estate, world: &World, role: GroupId) -> bool {
    estate.availability_group_in(role).is_none_or(|group| {
        let state = world.availability_group(group.resource);
        state.keeps_stated_preferred_owners && state.request.is_none()
    })
}

/// The node of the primary, on which the role of an availability group starts with the cluster (`ag:AG-61`).
pub(crate) fn primary_node(estate: &Estate, world: &World, role: GroupId) -> Option<NodeId> {
    in_role(estate, world, role).map(|view| view.node_of(view.primary()))
}
