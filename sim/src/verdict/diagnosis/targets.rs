//! Finds the nodes and replicas that could not take over a role which they are there for.
//!
//! The loss of a node shows only the target that the cluster picks first. The others are needed when that
//! one is away too, or when a person moves the role.

use super::grid::{Grid, is_meant_for};
use crate::decisions::availability::fitness::Unfitness;
use crate::impact::readiness::{Listing, Objection, Readiness};
use crate::impact::services;
use crate::model::estate::Estate;
use crate::model::flaw::FlawKind;
use crate::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};
use crate::verdict::ResourceFailure;
use crate::world::reason::Reason;

/// A node that could not run a role, although it is a possible owner or has a replica.
#[derive(Debug, Clone)]
pub struct UnfitTarget {
    /// The role.
    pub role: GroupId,
    /// The node.
    pub node: NodeId,
    /// The reason.
    pub obstacle: Obstacle,
    /// The objection behind the reason; `None` if only a move has shown it.
    pub objection: Option<Objection>,
}

/// The reason why a node could not run a role.
#[derive(Debug, Clone)]
pub enum Obstacle {
    /// Not even a forced failover makes this replica the primary.
    Replica(ReplicaId, Unfitness),
    /// A resource fails there.
    ResourceFails(ResourceFailure),
    /// The service of this name, which a clustered instance needs, is disabled there. No longer reported: such
    /// an instance fails in the simulation, which is [`Obstacle::ResourceFails`].
    InstanceDisabled(String),
    /// This service comes online there with a wrong configuration.
    WrongConfiguration(ResourceId),
    /// Any other objection that makes a target unfit.
    Objection(Objection),
}

/// Lists the unfit targets of an estate in which nothing is broken, once for each reason.
pub(super) fn find(estate: &Estate) -> Vec<UnfitTarget> {
    let mut grid = Grid::new(estate);
    let mut all = Vec::new();
    for mut row in Readiness::all(estate, grid.world()) {
        let Readiness { role, node, .. } = row;
        if is_meant_for(estate, role, node) {
            let failure = grid.complete(&mut row).failure.map(Obstacle::ResourceFails);
            let first = all.len();
            for objection in row.objections.into_iter().filter(makes_target_unfit) {
                if let Some(obstacle) = to_obstacle(estate, objection.clone(), failure.as_ref()) {
                    all.push(UnfitTarget { role, node, obstacle, objection: Some(objection) });
                }
            }
            if all.len() == first {
                all.extend(failure.map(|obstacle| UnfitTarget { role, node, obstacle, objection: None }));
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
            let objection = Objection::Flaw(resource, flaw.clone());
            let obstacle = to_obstacle(estate, objection.clone(), None);
            all.extend(obstacle.map(|obstacle| UnfitTarget {
                role,
                node,
                obstacle,
                objection: Some(objection),
            }));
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

/// Gives an objection its released form, if it has one. `failure` is what a move to the node has shown.
fn to_obstacle(estate: &Estate, objection: Objection, failure: Option<&Obstacle>) -> Option<Obstacle> {
    match objection {
        // A helper does not decide whether its role runs.
        Objection::Flaw(resource, _) if estate.is_helper(resource) => None,
        Objection::Flaw(resource, flaw) if flaw.kind.stops_start() => {
            let reason = Reason::CannotStart { flaw: flaw.kind };
            Some(Obstacle::ResourceFails(ResourceFailure {
                resource,
                node: flaw.node,
                reason,
                is_start_failure: true,
            }))
        }
        // A service that is not meant to start does not fail.
        Objection::NoService(service) => failure
            .filter(|one| matches!(one, Obstacle::ResourceFails(it) if it.resource == service))
            .cloned(),
        Objection::Unfit(replica, why) => Some(Obstacle::Replica(replica, why)),
        Objection::WrongConfiguration(service) => Some(Obstacle::WrongConfiguration(service)),
        other => Some(Obstacle::Objection(other)),
    }
}
