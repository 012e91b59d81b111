//! What an availability group can lose: which secondaries can take over, and with how much of the data.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::ids::ReplicaId;

/// A reason why a secondary cannot become the primary, even by a forced failover.
#[derive(Clone, PartialEq)]
pub(crate) enum Unfitness {
    /// The listener has no address in the replica's subnet (`ag:AG-80`).
    NoListenerAddress,
    /// `NT AUTHORITY\SYSTEM` lacks permissions on the instance (`ag:AG-90`).
    NoPermissions,
    /// This resource of the role may not run on the replica's node.
    NotPossibleOwner(String),
}

/// The secondaries of a group that can take over, by name, once all have caught up that do.
#[derive(PartialEq)]
pub(crate) struct Protection {
    /// Those that have every committed transaction.
    pub(crate) lossless: Vec<String>,
    /// Those of them to which the cluster fails over by itself.
    pub(crate) automatic: Vec<String>,
    /// Those in another site than the primary, or in another subnet if the estate has no sites.
    pub(crate) remote: Vec<String>,
    /// The secondaries to which no data moves. They are in none of the lists above.
    pub(crate) suspended: Vec<String>,
}

/// Returns the reason why a replica cannot run its group, if there is one.
pub(crate) fn unfitness(group: AvailabilityGroupView<'_>, replica: ReplicaId) -> Option<Unfitness> {
    let (estate, node) = (group.estate, group.replica_node(replica));
    if !group.has_listener_address(replica) {
        return Some(Unfitness::NoListenerAddress);
    }
    if !estate.replicas[replica].grants_cluster_permissions(&estate.assumptions) {
        return Some(Unfitness::NoPermissions);
    }
    // An address is often limited to the nodes of its subnet, which is no obstacle.
    let members = estate.groups[estate.resources[group.group.resource].group].resources.iter();
    let mut needed = members.filter(|id| !estate.is_alternative(**id)).map(|id| &estate.resources[*id]);
    needed
        .find(|one| !one.possible_owners.contains(node))
        .map(|one| Unfitness::NotPossibleOwner(one.name.clone()))
}

impl Protection {
    pub(crate) fn of(group: AvailabilityGroupView<'_>) -> Protection {
        let name = |id: ReplicaId| group.estate.replicas[id].server_name.clone();
        let is_suspended = |id: ReplicaId| group.world.replica(id).is_suspended;
        let fit = || group.secondaries().filter(|id| unfitness(group, *id).is_none() && !is_suspended(*id));
        let lossless =
            || fit().filter(|id| group.is_synchronous(*id) && !group.world.replica(*id).never_synchronizes);
        let cluster = &group.estate.cluster;
        let place = |id: ReplicaId| {
            let node = group.replica_node(id);
            let site = cluster.sites.iter().position(|site| site.nodes.contains(node));
            site.ok_or(&cluster.nodes[node].subnet)
        };
        Protection {
            lossless: lossless().map(name).collect(),
            automatic: lossless().filter(|id| group.is_automatic_failover_partner(*id)).map(name).collect(),
            remote: fit().filter(|id| place(*id) != place(group.primary())).map(name).collect(),
            suspended: group.secondaries().filter(|id| is_suspended(*id)).map(name).collect(),
        }
    }

    /// Returns true if the loss of the primary's site costs no committed transaction.
    pub(crate) fn is_lossless_remotely(&self) -> bool {
        self.lossless_remote().next().is_some()
    }

    pub(crate) fn lossless_remote(&self) -> impl Iterator<Item = &String> {
        self.remote.iter().filter(|one| self.lossless.contains(one))
    }
}

impl std::fmt::Display for Unfitness {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Unfitness::NoListenerAddress => {
                f.write_str("the listener has no address in its subnet (error 19456)")
            }
            Unfitness::NoPermissions => f.write_str(
                r"NT AUTHORITY\SYSTEM lacks permissions there, so the cluster cannot bring the group online (`granted-to-system`)",
            ),
            Unfitness::NotPossibleOwner(resource) => write!(f, "its node is no possible owner of {resource}"),
        }
    }
}
