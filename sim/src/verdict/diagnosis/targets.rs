//! Finds the nodes and replicas that could not take over a role which they are there for.
//!
//! The loss of a node shows only the target that the cluster picks first. The others are needed when that
//! one is away too, or when a person moves the role.

use super::grid::{Grid, is_meant_for};
use crate::impact::readiness::{Listing, Objection, Readiness};
use crate::impact::services;
use crate::model::estate::Estate;
use crate::model::flaw::FlawKind;
use crate::model::ids::{GroupId, NodeId};
use crate::verdict::ResourceFailure;
use crate::world::reason::Reason;

/// A node that could not run a role, although it is a possible owner or has a replica.
#[derive(Debug, Clone)]
pub struct UnfitTarget {
    /// The role.
    pub role: GroupId,
    /// The node.
    pub node: NodeId,
    /// The reason; `None` if only a move has shown that the node is unfit.
    pub objection: Option<Objection>,
    /// The resource that fails there, if that is how the reason shows.
    pub failure: Option<ResourceFailure>,
}

/// Lists the unfit targets of an estate in which nothing is broken, once for each reason.
pub(super) fn find(estate: &Estate) -> Vec<UnfitTarget> {
    let mut grid = Grid::new(estate);
    let mut all = Vec::new();
    for mut row in Readiness::all(estate, grid.world()) {
        let Readiness { role, node, .. } = row;
        if is_meant_for(estate, role, node) {
            let failure = grid.complete(&mut row).failure;
            let first = all.len();
            let objections = row.objections.into_iter().filter(makes_target_unfit);
            all.extend(objections.filter_map(|one| to_target(estate, role, node, one, failure)));
            if all.len() == first && failure.is_some() {
                all.push(UnfitTarget { role, node, objection: None, failure });
            }
        }
    }
    // A failed adapter drives a role from its owner at once, which then is a target like the others.
    for role in estate.groups.ids().filter(|role| !services(estate, *role).is_empty()) {
        let node = grid.world().groups[role].owner;
        let own = estate
            .flaws_of(role)
            .filter(|(_, flaw)| flaw.node == node && flaw.kind == FlawKind::AdapterFailed);
        for (resource, flaw) in own {
            all.extend(to_target(estate, role, node, Objection::Flaw(resource, flaw.clone()), None));
        }
    }
    all
}

fn makes_target_unfit(objection: &Objection) -> bool {
    match objection.meaning().report {
        Listing::UnfitTarget => true,
        Listing::Defect | Listing::Problem | Listing::Warning | Listing::WhereFailureLeads => false,
    }
}

/// Returns `None` if the objection does not keep the role from running. `moved` is what a move to the node has shown.
fn to_target(
    estate: &Estate,
    role: GroupId,
    node: NodeId,
    objection: Objection,
    moved: Option<ResourceFailure>,
) -> Option<UnfitTarget> {
    let failure = match &objection {
        // A helper does not decide whether its role runs.
        Objection::Flaw(resource, _) if estate.is_helper(*resource) => return None,
        Objection::Flaw(resource, flaw) if flaw.kind.stops_start() => Some(ResourceFailure {
            resource: *resource,
            node: flaw.node,
            reason: Reason::CannotStart { flaw: flaw.kind },
            is_start_failure: true,
        }),
        // A service that is not meant to start does not fail.
        Objection::NoService(service) => Some(moved.filter(|one| one.resource == *service)?),
        _ => None,
    };
    Some(UnfitTarget { role, node, objection: Some(objection), failure })
}
