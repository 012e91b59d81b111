//! The reasons why a simulation cannot tell whether something works.

use crate::decisions::ssis::MissingInformation;
use crate::model::estate::Estate;
use crate::model::flaw::FlawKind;
use crate::model::ids::{ClientId, GroupId, NodeId, ReplicaId, ResourceId};
use crate::model::object::Object;

/// The reason why the simulation cannot tell whether some part of the cluster works after a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MissingEvidence {
    /// The cluster is still changing when the simulation stops.
    RunUnfinished,
    /// The simulation's random choices have more possible outcomes than were tried, so an untried one may end
    /// worse.
    TooManyRandomOutcomes,
    /// The estate does not say in which site the witness share is, and the run ends worse if it is in the
    /// lost site.
    UnknownWitnessShareSite,
    /// The estate does not show which configuration an SSIS service reads.
    UnknownSsisConfiguration(ResourceId, MissingInformation),
    /// The estate does not show whether this client's request succeeds.
    UnknownRequestResult(ClientId),
    /// The estate does not show who has DCOM access on this node.
    UnknownDcomAccess(NodeId),
    /// This role must start again, and its resources were not imported.
    RoleResourcesNotImported(GroupId),
    /// The new address of this network name was not registered in DNS.
    AddressNotRegisteredInDns(ResourceId),
    /// The role comes online on this node, and a validation rule says that it may not work there.
    RoleMayFailOnNode(GroupId, NodeId),
    /// A setting of this object changes, and any interruption that the change causes is not simulated.
    SettingChangeNotSimulated(Object),
    /// A changed setting leaves the cluster with an error that a validation rule finds, whether or not this
    /// run shows its harm.
    NewValidationError,
    /// This availability group moves to another node, and the estate lists neither its replicas nor its
    /// possible owners.
    UnknownReplicaNodes(ResourceId),
    /// It is unknown whether a chain of calls through this role works on its new node.
    UnknownCallChainResult(GroupId),
    /// This replica, a failover cluster instance, moves to this node, which has another replica of its group.
    /// SQL Server may then drop it (`ag:AG-93`).
    ReplicasShareNode(ReplicaId, NodeId),
    /// A listener goes to a primary that runs under another account, so its SPN may not fit (`ag:AG-80`).
    ListenerAccountChanges {
        /// The primary before the run.
        from: ReplicaId,
        /// The new primary.
        to: ReplicaId,
        /// The node of the new primary.
        node: NodeId,
    },
    /// The role comes online on a node on which it has a flaw whose effect is not known.
    #[doc(hidden)]
    DoubtfulFlaw(GroupId, NodeId, FlawKind),
    /// The SSIS service of this node takes over packages, and it or its configuration was not read.
    #[doc(hidden)]
    UnknownUnclusteredSsis(NodeId),
    /// This instance gets new database folders, of which only the restart is simulated.
    #[doc(hidden)]
    FileMoveNotSimulated(Object),
    /// A patch takes the role to the replica on this node in place of its partner, and the logins or jobs of that
    /// replica were not compared.
    #[doc(hidden)]
    UncomparedSubstitute(GroupId, NodeId),
    /// A resource of the role had failed for an unknown reason, and the simulation has started it without any repair.
    #[doc(hidden)]
    UnexplainedFailure(GroupId),
}

impl MissingEvidence {
    /// Returns the role and the node, if a validation rule says that the role may not work there.
    pub fn doubted_role(self, estate: &Estate) -> Option<(GroupId, NodeId)> {
        match self {
            MissingEvidence::RoleMayFailOnNode(role, node) | MissingEvidence::DoubtfulFlaw(role, node, _) => {
                Some((role, node))
            }
            MissingEvidence::ReplicasShareNode(replica, node)
            | MissingEvidence::ListenerAccountChanges { to: replica, node, .. } => {
                Some((estate.resources[estate.replicas[replica].availability_group].group, node))
            }
            _ => None,
        }
    }
}

/// Returns the roles whose resources were not imported. They show no outage in a simulation, although they
/// have one on the real cluster.
pub fn roles_without_resources(estate: &Estate) -> impl Iterator<Item = GroupId> {
    let lacks_resources = estate.is_unknown(Object::Cluster, "resource");
    estate.groups.ids().filter(move |id| {
        lacks_resources && estate.groups[*id].resources.is_empty() && is_client_role(estate, *id)
    })
}

pub(super) fn is_client_role(estate: &Estate, role: GroupId) -> bool {
    !estate.groups[role].core && estate.groups[role].name != "Available Storage"
}
