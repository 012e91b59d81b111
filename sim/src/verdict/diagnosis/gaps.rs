//! Finds the replicas that a group counts on, and on which it would be Online but not working.

use crate::impact::Gap;
use crate::model::availability_group::AvailabilityGroup;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, ReplicaId};
use crate::model::server_object::Cost;

/// A replica that lacks objects which its group needs (`ag:AG-130`).
#[derive(Debug, Clone)]
pub struct IncompleteReplica {
    /// The role of the group.
    pub role: GroupId,
    /// The replica.
    pub replica: ReplicaId,
    /// What it lacks. Never empty.
    pub gaps: Vec<Gap>,
}

impl IncompleteReplica {
    /// Lists the primary of each group, its failover partners, and its way back after a lost site, if they have gaps.
    /// Any further replica gets the group only from a person, who can see to it first.
    pub fn find(estate: &Estate) -> Vec<IncompleteReplica> {
        let mut all = Vec::new();
        for group in estate.availability_groups.iter().filter(|group| !group.server_objects.is_empty()) {
            let role = estate.resources[group.resource].group;
            for replica in counted_on(estate, group) {
                let gaps = Gap::find(estate, replica, Cost::NotWorking);
                if !gaps.is_empty() {
                    all.push(IncompleteReplica { role, replica, gaps });
                }
            }
        }
        all
    }
}

fn counted_on(estate: &Estate, group: &AvailabilityGroup) -> Vec<ReplicaId> {
    let modes = |replica: ReplicaId| estate.replicas[replica].modes;
    let partner = intended_partner(estate, group);
    let mut targets = group.replicas.clone();
    targets.retain(|id| *id == group.initial_primary || modes(*id).is_automatic() || Some(*id) == partner);
    let is_remote = |replica: &ReplicaId| is_elsewhere(estate, group.initial_primary, *replica);
    if !targets.iter().any(is_remote) {
        let remote = group.replicas.iter().copied().filter(is_remote);
        targets.extend(remote.min_by_key(|id| (!modes(*id).is_synchronous(), has_gaps(estate, *id))));
    }
    targets
}

/// Returns the secondary to which a group would go first, by itself or by hand.
pub fn intended_partner(estate: &Estate, group: &AvailabilityGroup) -> Option<ReplicaId> {
    group.replicas.iter().copied().filter(|id| *id != group.initial_primary).min_by_key(|id| {
        let modes = estate.replicas[*id].modes;
        let is_remote = is_elsewhere(estate, group.initial_primary, *id);
        (!modes.is_automatic(), is_remote, !modes.is_synchronous(), has_gaps(estate, *id))
    })
}

fn has_gaps(estate: &Estate, replica: ReplicaId) -> bool {
    !Gap::find(estate, replica, Cost::NotWorking).is_empty()
}

/// Returns whether two replicas are in different sites. Where sites are not stated, subnets stand for them.
fn is_elsewhere(estate: &Estate, one: ReplicaId, other: ReplicaId) -> bool {
    let nodes =
        |replica: ReplicaId| estate.replica_nodes(replica).iter().map(|node| &estate.cluster.nodes[node]);
    nodes(one).all(|here| {
        nodes(other).all(|there| match (&here.site, &there.site) {
            (Some(site), Some(other_site)) => site != other_site,
            _ => here.subnet != there.subnet,
        })
    })
}
