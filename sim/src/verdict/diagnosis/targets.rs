//! Finds the nodes and replicas that could not take over a role which they are there for.
//!
//! The loss of a node shows only the target that the cluster picks first. The others are needed when that
//! one is away too, or when a person moves the role.

use super::losses::{assess, without_helpers};
use crate::decisions::availability::fitness::Unfitness;
use crate::decisions::placement::possible_owners;
use crate::impact::readiness::{Objection, Readiness};
use crate::model::estate::Estate;
use crate::model::flaw::Flaw;
use crate::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};
use crate::model::resource::ResourceKind;
use crate::model::scenario::Scenario;
use crate::model::verb::Action;
use crate::verdict::trial::Trial;
use crate::verdict::{CommandFailureCause, ResourceFailure, Verdict};
use crate::world::World;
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
}

/// Lists the unfit targets of an estate in which nothing is broken.
pub(super) fn find(estate: &Estate) -> Vec<UnfitTarget> {
    let world = World::new(&Scenario::without_script(estate.clone()));
    let mut all = Vec::new();
    let mut trial = None;
    for Readiness { role, node, objections, .. } in Readiness::all(estate, &world) {
        let is_replica = estate.availability_group_in_role(role).is_some();
        if !is_replica && !possible_owners(estate, role).contains(node) {
            continue;
        }
        let mut obstacle = objections.into_iter().find_map(|objection| to_obstacle(estate, objection));
        if obstacle.is_none() && !is_replica && may_differ_from_owner(estate, role, node) {
            obstacle = try_move(trial.get_or_insert_with(|| Trial::new(without_helpers(estate))), role, node);
        }
        all.extend(obstacle.map(|obstacle| UnfitTarget { role, node, obstacle }));
    }
    all
}

fn to_obstacle(estate: &Estate, objection: Objection) -> Option<Obstacle> {
    match objection {
        Objection::Unfit(replica, why) => Some(Obstacle::Replica(replica, why)),
        Objection::Flaw(resource, Flaw { node, .. }) if !estate.is_helper(resource) => {
            let reason = Reason::CannotStart { flaw: estate.resources[resource].start_blocker(node)?.kind };
            Some(Obstacle::ResourceFails(ResourceFailure { resource, node, reason, is_start_failure: true }))
        }
        _ => None,
    }
}

/// Returns whether a node has something that the role needs in another form than its owner node has. Trying
/// every role on every node would take longer than all the rest of a diagnosis.
fn may_differ_from_owner(estate: &Estate, role: GroupId, node: NodeId) -> bool {
    let owner = estate.groups[role].owner_node;
    let differs = |id: &ResourceId| match &estate.resources[*id].kind {
        ResourceKind::GenericService { installed, .. } => {
            let start_type = |node: NodeId| installed[node].map(|one| estate.services[one].start_type);
            start_type(node) != start_type(owner) || estate.intended.iter().any(|ssis| ssis.resource == *id)
        }
        _ => false,
    };
    node != owner && estate.groups[role].resources.iter().any(differs)
}

/// Moves a role to a node. A move that the cluster refuses does no harm, and one that an unread fact decides
/// proves none.
fn try_move(trial: &mut Trial, role: GroupId, node: NodeId) -> Option<Obstacle> {
    let assessment = assess(trial, &[Action::Move { group: role, to: Some(node) }], &[]);
    if assessment.verdict != Verdict::No {
        return None;
    }
    let effects = &assessment.effects;
    let failure = effects.failed_commands.iter().find_map(|command| match &command.cause {
        Some(CommandFailureCause::ResourceFailed(failure)) if failure.node == node => Some(*failure),
        _ => None,
    });
    let mut wrong_starts = effects.lasting_consequences.wrong_starts.iter();
    let wrong = wrong_starts.find(|(_, (on, _))| *on == node).map(|(service, _)| *service);
    failure.map(Obstacle::ResourceFails).or(wrong.map(Obstacle::WrongConfiguration))
}
