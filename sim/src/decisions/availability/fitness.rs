//! The conditions without which not even a forced failover brings a group to a replica.

use super::AvailabilityGroupView;
use crate::model::ids::ReplicaId;

/// A reason why a replica cannot be the primary, even after a forced failover.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Unfitness {
    /// The listener has no address in the replica's subnet (`ag:AG-80`).
    NoListenerAddress,
    /// `NT AUTHORITY\SYSTEM` lacks permissions on the instance (`ag:AG-90`).
    NoPermissions,
    /// The resource with this name may not run on the replica's node.
    NotPossibleOwner(String),
}

impl AvailabilityGroupView<'_> {
    /// Lists the running secondaries that have every commit and still cannot take over, each with the reason.
    #[doc(hidden)]
    pub fn unfit_partners(self) -> Vec<(ReplicaId, Unfitness)> {
        let complete =
            self.secondaries().filter(|one| self.is_instance_responding(*one) && self.has_all_commits(*one));
        complete.filter_map(|one| Some((one, self.unfitness(one)?))).collect()
    }

    /// Returns the reason why a replica cannot run its group, if there is one.
    pub fn unfitness(self, replica: ReplicaId) -> Option<Unfitness> {
        self.all_unfitness(replica).next()
    }

    /// Iterates over all reasons why a replica cannot run its group.
    pub(crate) fn all_unfitness(self, replica: ReplicaId) -> impl Iterator<Item = Unfitness> {
        let estate = self.estate;
        let address = (!self.has_listener_address(replica)).then_some(Unfitness::NoListenerAddress);
        let is_admitted = estate.replicas[replica].grants_cluster_permissions(&estate.assumptions);
        let node = self.replica_node(replica);
        let members = estate.groups[estate.resources[self.group.resource].group].resources.iter();
        let barred = members
            .filter(move |id| estate.bars_role(**id, node))
            .map(move |id| Unfitness::NotPossibleOwner(estate.resources[*id].name.clone()));
        address.into_iter().chain((!is_admitted).then_some(Unfitness::NoPermissions)).chain(barred)
    }
}

impl std::fmt::Display for Unfitness {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Unfitness::NoListenerAddress => {
                f.write_str("the listener has no address in its subnet (error 19456)")
            }
            Unfitness::NoPermissions => f.write_str(
                "NT AUTHORITY\\SYSTEM lacks permissions there, \
                 so the cluster cannot bring the group online (`granted-to-system`)",
            ),
            Unfitness::NotPossibleOwner(resource) => write!(f, "its node is no possible owner of {resource}"),
        }
    }
}
