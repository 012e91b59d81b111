//! Finds the nodes and replicas that could not take over a role which they are there for.
//!
//! The loss of a node shows only the target that the cluster picks first. The others are needed when that
//! one is away too, or when a person moves the role.

use super::losses::{assess, without_helpers};
use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::availability::fitness::Unfitness;
use crate::decisions::placement::possible_owners;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};
use crate::model::resource::ResourceKind;
use crate::model::scenario::Scenario;
use crate::model::service::{ServiceKind, StartType};
use crate::model::verb::Action;
use crate::verdict::trial::Trial;
use crate::verdict::{CommandFailureCause, ResourceFailure, Verdict};
use crate::world::World;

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
    /// The service of this name, which a clustered instance needs, is disabled there.
    InstanceDisabled(String),
    /// This service comes online there with a wrong configuration.
    WrongConfiguration(ResourceId),
}

/// Lists the unfit targets of an estate in which nothing is broken.
pub(super) fn find(estate: &Estate) -> Vec<UnfitTarget> {
    let mut all = unfit_replicas(estate);
    let mut trial = None;
    for role in estate.groups.ids().filter(|role| estate.availability_group_in_role(*role).is_none()) {
        for node in possible_owners(estate, role).iter() {
            let obstacle = match disabled_instance(estate, role, node) {
                Some(service) => Some(Obstacle::InstanceDisabled(service)),
                None if may_differ_from_owner(estate, role, node) => {
                    try_move(trial.get_or_insert_with(|| Trial::new(without_helpers(estate))), role, node)
                }
                None => None,
            };
            all.extend(obstacle.map(|obstacle| UnfitTarget { role, node, obstacle }));
        }
    }
    all
}

fn unfit_replicas(estate: &Estate) -> Vec<UnfitTarget> {
    if estate.availability_groups.is_empty() {
        return Vec::new();
    }
    let world = World::new(&Scenario::without_script(estate.clone()));
    let mut all = Vec::new();
    for view in AvailabilityGroupView::all(estate, &world) {
        let role = estate.resources[view.group.resource].group;
        all.extend(view.secondaries().filter_map(|replica| {
            let obstacle = Obstacle::Replica(replica, view.unfitness(replica)?);
            Some(UnfitTarget { role, node: view.replica_node(replica), obstacle })
        }));
    }
    all
}

/// Returns the name of the service of a role's clustered instance, if it is disabled on a node.
fn disabled_instance(estate: &Estate, role: GroupId, node: NodeId) -> Option<String> {
    let instance =
        estate.groups[role].resources.iter().find_map(|one| match &estate.resources[*one].kind {
            ResourceKind::SqlServer { instance_name, .. } => Some(instance_name),
            _ => None,
        })?;
    let mut services = estate.services_on(node).map(|one| &estate.services[one]);
    let service = services.find(|service| {
        matches!(&service.kind, ServiceKind::SqlServer { instance: own } if own.eq_ignore_ascii_case(instance))
    })?;
    (service.start_type == StartType::Disabled).then(|| service.name.clone())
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
