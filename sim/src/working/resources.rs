//! The resources without which a role does not work.

use super::Defect;
use crate::decisions::ssis::{self, EffectiveConfig};
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, ResourceId};
use crate::model::resource::ResourceKind;
use crate::world::World;

/// Whether clients depend on a resource. They don't depend on the witness, the cluster's own name, or one of
/// several resources in an OR dependency.
pub fn is_needed_by_clients(estate: &Estate, resource: ResourceId) -> bool {
    let info = &estate.resources[resource];
    match estate.groups[info.group].core {
        true => matches!(info.kind, ResourceKind::SqlServer { .. } | ResourceKind::GenericService { .. }),
        false => {
            !estate.is_alternative(resource)
                && !estate.database_disks.unneeded.contains(&resource)
                && estate.cluster.witness.is_none_or(|witness| witness.resource != resource)
        }
    }
}

/// Returns the resources that provide a role's service, such as SQL Server, without its supporting disks,
/// names, agents and helpers. A role with only supporting resources returns those.
pub fn services(estate: &Estate, role: GroupId) -> Vec<ResourceId> {
    let used = estate.groups[role]
        .resources
        .iter()
        .copied()
        .filter(|resource| is_needed_by_clients(estate, *resource) && !estate.is_helper(*resource));
    let (services, others): (Vec<_>, Vec<_>) =
        used.partition(|resource| estate.resources[*resource].is_service());
    if services.is_empty() { others } else { services }
}

/// The SSIS services that run with another configuration than the intended one.
pub fn wrong_configurations(estate: &Estate, world: &World) -> Vec<(ResourceId, EffectiveConfig)> {
    let running = estate.intended.iter().filter_map(|intended| {
        Some((intended.resource, ssis::effective_config(estate, world, intended.resource)?))
    });
    running.filter(|(_, effective)| effective.is_wrong()).collect()
}

pub(super) fn offline_resources(estate: &Estate, world: &World, role: GroupId) -> Option<Defect> {
    let group = &estate.groups[role];
    let is_down = |one: &ResourceId| !world.serving(estate, *one) && !estate.is_helper(*one);
    let mut down: Vec<ResourceId> = services(estate, role).into_iter().filter(is_down).collect();
    if down.is_empty() {
        let is_wanted = |one: &ResourceId| {
            let resource = &estate.resources[*one];
            (resource.starts_failed || resource.persistent_state)
                && !estate.is_alternative(*one)
                && estate.cluster.witness.is_none_or(|witness| witness.resource != *one)
        };
        down.extend(group.resources.iter().copied().filter(is_wanted).filter(is_down));
    }
    for agent in idle_agents(estate, world, role) {
        if !down.contains(&agent) {
            down.push(agent);
        }
    }
    (!down.is_empty() && !group.is_available_storage).then_some(Defect::Offline(role, down))
}

/// Without its Agent, a running instance takes no backups, also if somebody has stopped that on purpose.
fn idle_agents(estate: &Estate, world: &World, role: GroupId) -> impl Iterator<Item = ResourceId> {
    let members = estate.groups[role].resources.iter().copied();
    let has_running_instance = members.clone().any(|one| {
        matches!(estate.resources[one].kind, ResourceKind::SqlServer { .. }) && world.serving(estate, one)
    });
    members.filter(move |one| {
        let agent = &estate.resources[*one];
        has_running_instance
            && agent.kind == ResourceKind::SqlServerAgent
            && !agent.starts_online
            && !agent.starts_failed
    })
}
