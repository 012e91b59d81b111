//! What an availability group can lose: which secondaries can take over, and with how much of the data.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::ids::ReplicaId;

/// The secondaries of a group that can take over, by name, once all have caught up that do.
#[derive(PartialEq)]
pub struct Protection {
    /// Those that have every committed transaction.
    pub lossless: Vec<String>,
    /// Those of them to which the cluster fails over by itself.
    pub automatic: Vec<String>,
    /// Those in another site than the primary, or in another subnet if the estate has no sites.
    pub remote: Vec<String>,
    /// The secondaries to which no data moves. They are in none of the lists above.
    pub(crate) suspended: Vec<String>,
}

impl Protection {
    pub fn of(group: AvailabilityGroupView<'_>) -> Protection {
        let name = |id: ReplicaId| group.estate.replicas[id].server_name.clone();
        let is_suspended = |id: ReplicaId| group.world.replica(id).is_suspended;
        let fit = || group.secondaries().filter(|id| group.unfitness(*id).is_none() && !is_suspended(*id));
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
    pub fn is_lossless_remotely(&self) -> bool {
        self.lossless_remote().next().is_some()
    }

    pub(crate) fn lossless_remote(&self) -> impl Iterator<Item = &String> {
        self.remote.iter().filter(|one| self.lossless.contains(one))
    }
}
