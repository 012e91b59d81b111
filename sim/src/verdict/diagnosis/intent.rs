//! Decides which harm is by design.

use crate::decisions::placement::possible_owners;
use crate::impact;
use crate::impact::readiness::has_address_on;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeSet};
use crate::model::verb::Action;
use crate::verdict::availability::GroupOutageCause;
use crate::verdict::{HarmedObject, OfflineCause};

/// What validation says about a cluster, and what its owner has acknowledged.
#[derive(Debug, Clone, Default)]
pub struct Intent {
    /// The roles that may not work on another node, whatever the simulation shows.
    pub suspects: Vec<GroupId>,
    /// The roles that need not fail over by themselves.
    pub pinned_roles: Vec<GroupId>,
    /// Whether a single failure may cost quorum.
    pub accepts_quorum_loss: bool,
    /// Whether clients may be refused, now or after a failover.
    pub accepts_refusals: bool,
}

impl Intent {
    /// Returns whether the cluster is not meant to keep `victim` online after `fault`.
    pub(super) fn allows_outage(
        &self,
        estate: &Estate,
        fault: &Action,
        victim: HarmedObject,
        cause: Option<&OfflineCause>,
    ) -> bool {
        let site = match fault {
            Action::SiteLoss(site) => Some(estate.cluster.sites[*site].nodes),
            _ => None,
        };
        match victim {
            HarmedObject::Cluster => {
                self.accepts_quorum_loss || site.is_some_and(|site| !is_built_to_survive(estate, site))
            }
            HarmedObject::Role(role) => {
                self.pinned_roles.contains(&role) && !cause.is_some_and(stops_running_primary)
                    || is_meant_for_one_node(estate, role)
                    || site.is_some_and(|site| !can_run_outside(estate, role, site))
            }
            _ => false,
        }
    }
}

/// Returns whether a group goes down although it has a primary. Doing without failover does not excuse that.
fn stops_running_primary(cause: &OfflineCause) -> bool {
    matches!(cause, OfflineCause::AvailabilityGroupDown(outage)
        if matches!(outage.cause, GroupOutageCause::TooFewSynchronizedSecondaries { .. }))
}

/// Returns whether a cluster is built to survive the loss of a site or subnet with these nodes: a role can
/// fail over from there by itself, or all roles run elsewhere.
pub fn is_built_to_survive(estate: &Estate, site: NodeSet) -> bool {
    let is_for_clients = |role: &GroupId| {
        !estate.groups[*role].is_available_storage && !impact::services(estate, *role).is_empty()
    };
    let (inside, outside): (Vec<GroupId>, Vec<GroupId>) = (estate.groups.ids().filter(is_for_clients))
        .partition(|role| site.contains(estate.groups[*role].owner_node));
    match (inside.is_empty(), outside.is_empty()) {
        // Without roles, only the votes show which site is the main one.
        (true, true) => {
            let voters = estate.cluster.weighted_nodes();
            voters.intersection(site).len() <= voters.difference(site).len()
        }
        (true, false) => true,
        (false, _) => inside.into_iter().any(|role| can_run_outside(estate, role, site)),
    }
}

/// Returns whether every resource of a role has the same single possible owner.
pub fn is_meant_for_one_node(estate: &Estate, role: GroupId) -> bool {
    let owner = NodeSet::of(estate.groups[role].owner_node);
    let mut resources = estate.groups[role].resources.iter().map(|one| &estate.resources[*one]);
    resources.all(|resource| resource.possible_owners == owner && !resource.is_availability_group())
}

/// Returns whether a role is set up to run on a node outside `site` without a person.
fn can_run_outside(estate: &Estate, role: GroupId, site: NodeSet) -> bool {
    let Some(group) = estate.availability_group_in_role(role) else {
        // Every node is a possible owner by default, so that alone shows no intent.
        let others = possible_owners(estate, role).difference(site);
        return !site.contains(estate.groups[role].owner_node)
            || !estate.cluster.weighted_nodes().difference(site).is_empty()
                && others.iter().any(|node| has_address_on(estate, role, node));
    };
    let is_automatic = |replica| estate.replicas[replica].modes.is_automatic();
    group.replicas.iter().copied().any(|replica| {
        (replica == group.initial_primary || is_automatic(replica) && is_automatic(group.initial_primary))
            && !estate.replica_nodes(replica).difference(site).is_empty()
    })
}
