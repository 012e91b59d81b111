//! Decides which nodes may own a group, and why the others may not (`wsfc:W-PLC-02`).

use super::availability::owners;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::states::NodeStatus;
use crate::world::{ClusterService, NodeWorld, World};

/// A check of which nodes may own one group, based on what the cluster knows. A crashed node stays eligible
/// until the crash is detected.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Eligibility<'a> {
    estate: &'a Estate,
    world: &'a World,
    current_owner: NodeId,
    /// The cluster members whose heartbeats the group's owner node no longer receives.
    nodes_missing_heartbeats: NodeSet,
    is_owner_running: bool,
    possible_owners: NodeSet,
}

/// The reason why a node may not own a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Exclusion {
    /// The node is not a member of the cluster.
    NotAMember,
    /// The node is quarantined (`wsfc:W-NODE-10`).
    InQuarantine,
    /// The group's owner no longer receives the node's heartbeats.
    NotHeard,
    /// The node's Cluster service is stopping (`wsfc:W-NODE-07`).
    Stopping,
    /// The node is paused (`wsfc:W-NODE-06`).
    Paused,
    /// The node's status is Isolated or Quarantined (`wsfc:W-NODE-02`).
    SetAside(NodeStatus),
    /// The node has no network route to the group's owner.
    CutOff,
    /// The node is not a possible owner of this resource of the group.
    NotAPossibleOwner(ResourceId),
}

impl<'a> Eligibility<'a> {
    /// Prepares the eligibility check for a group in the current state.
    pub(crate) fn new(estate: &'a Estate, world: &'a World, group: GroupId) -> Self {
        Self::with_possible_owners(estate, world, group, possible_owners_now(estate, world, group))
    }

    /// Prepares the check of which nodes may own a group in a failover that SQL Server requests. SQL Server
    /// then sets the possible owners as it needs them.
    pub(crate) fn for_sql_server_failover(estate: &'a Estate, world: &'a World, group: GroupId) -> Self {
        Self::with_possible_owners(estate, world, group, possible_owners(estate, group))
    }

    fn with_possible_owners(estate: &'a Estate, world: &'a World, group: GroupId, possible: NodeSet) -> Self {
        let owner = world.groups[group].owner;
        Eligibility {
            estate,
            world,
            current_owner: owner,
            nodes_missing_heartbeats: if world.view.contains(owner) {
                world.peers_with_missed_heartbeats(owner)
            } else {
                NodeSet::EMPTY
            },
            is_owner_running: world.working_members().contains(owner),
            possible_owners: possible,
        }
    }

    /// Returns the nodes that may become the group's owner.
    pub(crate) fn nodes(&self) -> NodeSet {
        let members =
            self.world.view.intersection(self.possible_owners).difference(self.nodes_missing_heartbeats);
        let connected = match self.is_owner_running && !self.world.links.is_intact() {
            true => self.world.links.reachable_nodes(&self.estate.cluster, self.current_owner, members),
            false => members,
        };
        let add_if_excluded =
            |set: NodeSet, (node, state): (NodeId, &NodeWorld)| match exclusion_from_all_groups(state) {
                Some(_) => set.union(NodeSet::of(node)),
                None => set,
            };
        connected.difference(self.world.nodes.pairs().fold(NodeSet::EMPTY, add_if_excluded))
    }

    /// Returns the reason why a node may not own the group, ignoring possible owners.
    fn exclusion_by_node_state(&self, node: NodeId) -> Option<Exclusion> {
        let state = &self.world.nodes[node];
        if !self.world.view.contains(node) {
            let in_quarantine = state.quarantined_until.is_some_and(|until| until > self.world.now);
            return Some(if in_quarantine { Exclusion::InQuarantine } else { Exclusion::NotAMember });
        }
        if self.nodes_missing_heartbeats.contains(node) {
            return Some(Exclusion::NotHeard);
        }
        let is_connected = !self.is_owner_running
            || self.world.links.can_communicate(&self.estate.cluster, self.current_owner, node);
        exclusion_from_all_groups(state).or((!is_connected).then_some(Exclusion::CutOff))
    }

    /// Returns the reason why a node may not own a group; `None` if it may.
    pub(crate) fn exclusion(&self, group: GroupId, node: NodeId) -> Option<Exclusion> {
        let excludes_node = |resource: &&ResourceId| self.estate.bars_role(**resource, node);
        let resource = self.estate.groups[group].resources.iter().find(excludes_node);
        let by_sql_server = owners::possible_owners_in_role(self.estate, self.world, group)
            .filter(|(_, nodes)| !nodes.contains(node));
        let resource = resource.copied().or(by_sql_server.map(|(resource, _)| resource));
        self.exclusion_by_node_state(node).or(resource.map(Exclusion::NotAPossibleOwner))
    }
}

/// Returns the reason why a cluster member may not own any group.
fn exclusion_from_all_groups(node: &NodeWorld) -> Option<Exclusion> {
    if matches!(node.cluster, ClusterService::Stopping(_)) {
        return Some(Exclusion::Stopping);
    }
    if node.paused {
        return Some(Exclusion::Paused);
    }
    (!node.status.can_own_groups()).then_some(Exclusion::SetAside(node.status))
}

/// Returns the nodes that are possible owners of every resource of a group, except of an address that another one
/// replaces there.
pub fn possible_owners(estate: &Estate, group: GroupId) -> NodeSet {
    estate.unbarred_nodes(group)
}

/// Returns the nodes that are possible owners of every resource of a group, including the changes that SQL
/// Server makes at runtime for an availability group (`ag:AG-40`).
#[inline]
pub fn possible_owners_now(estate: &Estate, world: &World, group: GroupId) -> NodeSet {
    let stated = possible_owners(estate, group);
    owners::possible_owners_in_role(estate, world, group)
        .map_or(stated, |(_, nodes)| nodes.intersection(stated))
}

impl Exclusion {
    /// Returns the ids of the documented rules that exclude a node from owning a group for this reason.
    pub fn rules(self) -> &'static [&'static str] {
        match self {
            Exclusion::NotAMember | Exclusion::CutOff | Exclusion::NotAPossibleOwner(_) => &["wsfc:W-PLC-02"],
            Exclusion::InQuarantine => &["wsfc:W-PLC-02", "wsfc:W-NODE-10"],
            Exclusion::NotHeard => &["wsfc:W-PLC-02", "wsfc:W-HB-01"],
            Exclusion::Stopping => &["wsfc:W-PLC-02", "wsfc:W-NODE-07"],
            Exclusion::Paused => &["wsfc:W-PLC-02", "wsfc:W-NODE-06"],
            Exclusion::SetAside(_) => &["wsfc:W-PLC-02", "wsfc:W-NODE-02"],
        }
    }
}
