//! Finds the availability groups that the engine treats alike. They share their instances, so a sweep cannot
//! swap them, but what happens to one in some situation would happen to each.

use super::groups::{anonymized_group, anonymized_resource};
use crate::model::availability_group::{AvailabilityGroup, Replica, ReplicaInstance};
use crate::model::estate::Estate;
use crate::model::flaw::FlawEffect;
use crate::model::ids::{GroupId, Id, IdVec};
use crate::working::defects_of_primary;
use crate::world::World;
use crate::world::replicas::AvailabilityGroupWorld;

/// Returns, for each role, the first one whose availability group has the same settings and states.
pub fn like_availability_groups(estate: &Estate, world: &World) -> IdVec<GroupId, GroupId> {
    let mut classes = Vec::new();
    let first_like = |role| {
        let Some(own) = describe(estate, world, role).filter(|_| estate.allows_shortcuts) else {
            return role;
        };
        if let Some((_, first)) = classes.iter().find(|(known, _)| *known == own) {
            return *first;
        }
        classes.push((own, role));
        role
    };
    estate.groups.ids().map(first_like).collect()
}

/// Returns whether a role is an availability group that no setting and no clustered instance ties to other roles.
pub fn is_independent_availability_group(estate: &Estate, role: GroupId) -> bool {
    let info = &estate.groups[role];
    info.set.is_none()
        && info.anti_affinity_class_names.is_empty()
        && !estate.affinity_rules.iter().any(|rule| rule.groups.contains(&role))
        && estate.availability_group_in_role(role).is_some_and(|group| {
            group
                .replicas
                .iter()
                .all(|id| matches!(estate.replicas[*id].instance, ReplicaInstance::StandAlone(_)))
        })
}

/// Returns all about a role but its names and what the engine never reads; `None` if it is tied to other roles.
fn describe(estate: &Estate, world: &World, role: GroupId) -> Option<impl PartialEq + use<>> {
    let info = &estate.groups[role];
    let group = estate.availability_group_in_role(role)?;
    if info.failback.is_some() || !is_independent_availability_group(estate, role) {
        return None;
    }
    let resources = Vec::from_iter(info.resources.iter().map(|id| {
        let state = &world.resources[*id];
        let mut resource = anonymized_resource(&estate.resources[*id], info);
        resource.flaws.retain(|flaw| flaw.kind.info().effect != FlawEffect::Warning);
        (resource, state.state, state.wanted, state.broken)
    }));
    let state = *world.availability_group(group.resource);
    let replicas = Vec::from_iter(group.replicas.iter().map(|id| {
        let mut replica = Replica {
            availability_group: Id::from_index(0),
            estimated_data_loss: None,
            redo_time: None,
            log_backups: None,
            routing_list: Vec::new(),
            readers: Vec::new(),
            ..estate.replicas[*id].clone()
        };
        replica.missing_databases.iter_mut().chain(&mut replica.suspended_databases).for_each(String::clear);
        replica.health.disk_space.clear();
        replica.health.lacks_disabled_jobs.clear();
        replica.health.moving_lag = None;
        // The engine does not read logins and logs, but a promise does.
        let breaks_promise =
            !estate.promises.is_empty() && !defects_of_primary(estate, group, *id).is_empty();
        (replica, *world.replica(*id), *id == state.primary, breaks_promise)
    }));
    let settings = AvailabilityGroup {
        resource: Id::from_index(0),
        replicas: Vec::new(),
        initial_primary: Id::from_index(0),
        databases: group.databases.as_ref().filter(|names| names.is_empty()).cloned(),
        server_objects: Default::default(),
        direct_clients: Default::default(),
        links: Vec::new(),
        logs: Default::default(),
        ..group.clone()
    };
    let state = AvailabilityGroupWorld { primary: Id::from_index(0), ..state };
    // The stated owner is out of date once a role has moved.
    let mut info = anonymized_group(info);
    info.owner_node = world.groups[role].owner;
    Some((info, resources, replicas, settings, state))
}
