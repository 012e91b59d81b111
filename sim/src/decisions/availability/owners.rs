//! The possible and preferred owners that SQL Server gives an availability group (`ag:AG-40` to `AG-42`).

use std::borrow::Cow;

use super::AvailabilityGroupView;
use crate::model::availability_group::ReplicaInstance;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, NodeSet, ReplicaId, ResourceId};
use crate::world::World;

impl AvailabilityGroupView<'_> {
    /// Returns the owner nodes that SQL Server sets for an availability group, in order: those of the
    /// primary, of the target of a manual failover, and of the automatic failover partners.
    fn owners_set_by_sql_server(self) -> Vec<NodeId> {
        let target = self
            .world
            .availability_group(self.group.resource)
            .failover_request
            .map(|request| request.target_replica);
        let is_partner = |replica: &ReplicaId| {
            self.is_automatic_failover_partner(*replica)
                && !self.world.replica(*replica).is_excluded_from_owners
        };
        // A failover cluster instance has no active node while it moves (`ag:AG-91`).
        let has_node = |replica: &ReplicaId| {
            matches!(self.estate.replicas[*replica].instance, ReplicaInstance::StandAlone(_))
                || self.is_instance_running(*replica)
        };
        let replicas =
            [self.primary()].into_iter().chain(target).chain(self.secondaries().filter(is_partner));
        let mut seen = NodeSet::EMPTY;
        let is_new = |node: &NodeId| {
            let is_new = !seen.contains(*node);
            seen.insert(*node);
            is_new
        };
        replicas.filter(has_node).map(|replica| self.replica_node(replica)).filter(is_new).collect()
    }

    /// Returns the current possible owner nodes of the availability group's resource.
    pub fn possible_owners(self) -> NodeSet {
        let state = self.state();
        match self.group.initial_possible_owners {
            Some(stated) if state.keeps_stated_possible_owners && state.failover_request.is_none() => stated,
            _ => self.owners_set_by_sql_server().into_iter().collect(),
        }
    }
}

fn availability_group_of_role<'a>(
    estate: &'a Estate,
    world: &'a World,
    role: GroupId,
) -> Option<AvailabilityGroupView<'a>> {
    estate.availability_group_in_role(role).map(|group| AvailabilityGroupView { estate, world, group })
}

/// Returns the resource of the availability group in a role and its current possible owners, if the estate
/// lists its replicas.
#[inline]
pub(crate) fn possible_owners_in_role(
    estate: &Estate,
    world: &World,
    role: GroupId,
) -> Option<(ResourceId, NodeSet)> {
    availability_group_of_role(estate, world, role).map(|view| (view.group.resource, view.possible_owners()))
}

/// Returns the current preferred owner nodes of a role, best first. For an availability group, SQL Server may
/// have overwritten those of the estate.
#[inline]
pub(crate) fn current_preferred_owners<'a>(
    estate: &'a Estate,
    world: &World,
    role: GroupId,
) -> Cow<'a, [NodeId]> {
    match availability_group_of_role(estate, world, role)
        .filter(|_| !keeps_configured_preferred_owners(estate, world, role))
    {
        Some(view) => Cow::Owned(view.owners_set_by_sql_server()),
        None => Cow::Borrowed(&estate.groups[role].preferred_owners),
    }
}

/// Returns whether a role still has the preferred owners from the estate, because SQL Server has not
/// overwritten them.
#[inline]
pub(crate) fn keeps_configured_preferred_owners(estate: &Estate, world: &World, role: GroupId) -> bool {
    estate.availability_group_in_role(role).is_none_or(|group| {
        let state = world.availability_group(group.resource);
        state.keeps_stated_preferred_owners && state.failover_request.is_none()
    })
}

/// Returns the node of the primary replica, on which the role of an availability group starts with the
/// cluster (`ag:AG-61`).
pub(crate) fn primary_node(estate: &Estate, world: &World, role: GroupId) -> Option<NodeId> {
    availability_group_of_role(estate, world, role).map(|view| view.replica_node(view.primary()))
}
