//! Decides which nodes may own a group, and why the others may not (`wsfc:W-PLC-02`).

use super::availability::owners;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::states::NodeStatus;
use crate::world::{ClusterService, NodeWorld, World};

/// Decides which nodes may own one group, from what the cluster knows. A crashed node stays eligible until
/// the crash is detected.
#[derive(Debug, Clone, Copy)]
pub struct Eligibility<'a> {
    estate: &'a Estate,
    world: &'a World,
    owner: NodeId,
    /// The members whose heartbeats the owner no longer receives.
    missed: NodeSet,
    owner_works: bool,
    possible: NodeSet,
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
    pub fn new(estate: &'a Estate, world: &'a World, group: GroupId) -> Self {
        Self::among(estate, world, group, possible_owners_now(estate, world, group))
    }

    /// Like [`Eligibility::new`], but for a failover that SQL Server requests, which sets the possible owners
    /// as it needs them.
    pub(crate) fn for_sql_server_failover(estate: &'a Estate, world: &'a World, group: GroupId) -> Self {
        Self::among(estate, world, group, possible_owners(estate, group))
    }

    fn among(estate: &'a Estate, world: &'a World, group: GroupId, possible: NodeSet) -> Self {
        let owner = world.groups[group].owner;
        Eligibility {
            estate,
            world,
            owner,
            missed: if world.view.contains(owner) { world.missed(owner) } else { NodeSet::EMPTY },
            owner_works: world.working_members().contains(owner),
            possible,
        }
    }

    /// The nodes that may take the group.
    pub fn nodes(&self) -> NodeSet {
        let members = self.world.view.intersection(self.possible).difference(self.missed);
        let connected = match self.owner_works && !self.world.links.is_intact() {
            true => self.world.links.reached(&self.estate.cluster, self.owner, members),
            false => members,
        };
        let refuses =
            |set: NodeSet, (node, state): (NodeId, &NodeWorld)| match exclusion_from_all_groups(state) {
                Some(_) => set.union(NodeSet::of(node)),
                None => set,
            };
        connected.difference(self.world.nodes.pairs().fold(NodeSet::EMPTY, refuses))
    }

    /// The reason why a node may not own the group, ignoring possible owners.
    fn obstacle(&self, node: NodeId) -> Option<Exclusion> {
        let state = &self.world.nodes[node];
        if !self.world.view.contains(node) {
            let in_quarantine = state.quarantined_until.is_some_and(|until| until > self.world.now);
            return Some(if in_quarantine { Exclusion::InQuarantine } else { Exclusion::NotAMember });
        }
        if self.missed.contains(node) {
            return Some(Exclusion::NotHeard);
        }
        let hears = !self.owner_works || self.world.links.connect(&self.estate.cluster, self.owner, node);
        exclusion_from_all_groups(state).or((!hears).then_some(Exclusion::CutOff))
    }

    /// Why a node may not take a group; `None` when it may.
    pub fn exclusion(&self, group: GroupId, node: NodeId) -> Option<Exclusion> {
        let narrow =
            |resource: &&ResourceId| !self.estate.resources[**resource].possible_owners.contains(node);
        let resource = self.estate.groups[group].resources.iter().find(narrow);
        let by_sql_server = owners::possible_in_role(self.estate, self.world, group)
            .filter(|(_, nodes)| !nodes.contains(node));
        let resource = resource.copied().or(by_sql_server.map(|(resource, _)| resource));
        self.obstacle(node).or(resource.map(Exclusion::NotAPossibleOwner))
    }
}

/// The reason why a member may not own any group.
fn exclusion_from_all_groups(node: &NodeWorld) -> Option<Exclusion> {
    if matches!(node.cluster, ClusterService::Stopping(_)) {
        return Some(Exclusion::Stopping);
    }
    if node.paused {
        return Some(Exclusion::Paused);
    }
    (!node.status.takes_groups()).then_some(Exclusion::SetAside(node.status))
}

/// The nodes that are possible owners of every resource of a group.
pub fn possible_owners(estate: &Estate, group: GroupId) -> NodeSet {
    estate.groups[group].resources.iter().fold(estate.cluster.all_nodes(), |owners, resource| {
        owners.intersection(estate.resources[*resource].possible_owners)
    })
}

/// Like [`possible_owners`], but includes the changes that SQL Server makes at runtime for an availability
/// group (`ag:AG-40`).
#[inline]
pub fn possible_owners_now(estate: &Estate, world: &World, group: GroupId) -> NodeSet {
    let stated = possible_owners(estate, group);
    owners::possible_in_role(estate, world, group).map_or(stated, |(_, nodes)| nodes.intersection(stated))
}

impl Exclusion {
    /// The ids of the rules behind this exclusion.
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
