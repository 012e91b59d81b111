//! Chooses the SSIS service that answers a client. A node can run several versions, each with its own stores.

use crate::decisions::served::{listed_stores, server_for};
use crate::decisions::ssis::config_if_started_now;
use crate::model::client::{ConnectName, NameTarget};
use crate::model::estate::Estate;
use crate::model::ids::{ClientId, ContentId, GroupId, NodeId, ResourceId, ServiceId, StoreId};
use crate::model::service::ServiceKind;
use crate::model::ssis::SqlTarget;
use crate::world::{ResourceState, RunningService, World};

type Answering = (ServiceId, RunningService);

/// Returns the SSIS service that a client reaches on a node.
///
/// A request for a store goes to the version that is meant to serve it, and to no other if that one is down. Any other
/// request prefers the service in the role whose network name the client connects to.
pub(crate) fn ssis_service_for_client(
    estate: &Estate,
    world: &World,
    client: ClientId,
    node: NodeId,
    store: Option<StoreId>,
) -> Option<Answering> {
    let server = store.map_or_else(
        || estate.clients[client].connects_to.clone(),
        |store| server_for(estate, client, store),
    );
    let role = server.and_then(|name| role_of_name(estate, &name));
    let is_in_role = |resource: ResourceId| Some(estate.resources[resource].group) == role;

    let mut answering = answering_services(estate, world, node);
    answering.sort_by_key(|(_, running)| !running.by.is_some_and(is_in_role));
    let Some(store) = store.filter(|_| has_several_versions(estate)) else {
        return answering.first().copied();
    };

    let mut resources = Vec::from_iter(resources_meant_for(estate, store));
    resources.retain(|resource| world.owner_of(estate, *resource) == node);
    if resources.iter().copied().any(is_in_role) {
        resources.retain(|resource| is_in_role(*resource));
    }
    if resources.is_empty() {
        choose_outside_cluster(estate, world, &answering, node, store)
    } else {
        choose_clustered(estate, world, answering, &resources, store)
    }
}

/// Returns the SSIS service that runs on a node. If several do, prefers the one of the SQL Server version
/// that the estate states.
pub fn ssis_service_on_node(
    estate: &Estate,
    world: &World,
    node: NodeId,
) -> Option<(ServiceId, RunningService)> {
    answering_services(estate, world, node).first().copied()
}

/// Iterates over the SSIS resources whose intended configuration has a store.
pub(crate) fn resources_meant_for(estate: &Estate, store: StoreId) -> impl Iterator<Item = ResourceId> {
    let meant = estate.intended.iter().filter(move |intended| {
        let owner = estate.groups[estate.resources[intended.resource].group].owner_node;
        let content = intended.configuration_file.and_then(|file| estate.file_contents[file]);
        [intended.store, intended.sql.and_then(SqlTarget::store)].contains(&Some(store))
            || content.is_some_and(|content| lists(estate, content, Some(intended.resource), owner, store))
    });
    meant.map(|intended| intended.resource)
}

/// Two versions can serve one msdb. The one that has failed or lacks it answers, so that the other does not hide that.
fn choose_clustered(
    estate: &Estate,
    world: &World,
    answering: Vec<Answering>,
    resources: &[ResourceId],
    store: StoreId,
) -> Option<Answering> {
    if resources.iter().any(|resource| world.resources[*resource].state == ResourceState::Failed) {
        return None;
    }
    let meant =
        answering.into_iter().filter(|(_, running)| running.by.is_some_and(|by| resources.contains(&by)));
    meant.min_by_key(|service| has_loaded(estate, *service, store))
}

/// Outside the cluster nothing says what a service is meant to serve, so the one whose file lists the store answers.
fn choose_outside_cluster(
    estate: &Estate,
    world: &World,
    answering: &[Answering],
    node: NodeId,
    store: StoreId,
) -> Option<Answering> {
    if let Some(serving) = answering.iter().find(|service| has_loaded(estate, **service, store)) {
        return Some(*serving);
    }

    let mut stopped = estate.services_on(node).filter(|id| {
        estate.is_ssis(*id) && !estate.services[*id].is_idle && answering.iter().all(|(own, _)| own != id)
    });
    let is_down = stopped
        .any(|id| lists(estate, config_if_started_now(estate, world, id).0.content, None, node, store));
    answering.first().copied().filter(|_| !is_down)
}

fn has_loaded(estate: &Estate, (service, running): Answering, store: StoreId) -> bool {
    let node = estate.services[service].node;
    running.loaded.is_some_and(|loaded| lists(estate, loaded.content, running.by, node, store))
}

fn lists(estate: &Estate, content: ContentId, by: Option<ResourceId>, node: NodeId, store: StoreId) -> bool {
    listed_stores(estate, content, by, node).any(|listed| listed == Some(store))
}

fn role_of_name(estate: &Estate, name: &ConnectName) -> Option<GroupId> {
    if let NameTarget::NetworkName(name) = name.target { Some(estate.resources[name].group) } else { None }
}

/// Whether more than one version of SSIS is in use.
#[doc(hidden)]
pub fn has_several_versions(estate: &Estate) -> bool {
    let mut in_use = estate
        .services
        .iter()
        .filter(|service| matches!(service.kind, ServiceKind::Ssis(_)) && !service.is_idle);
    in_use.next().is_some_and(|first| in_use.any(|other| other.kind != first.kind))
}

/// Lists the SSIS services that answer on a node, beginning with that of the SQL Server version that the estate states.
fn answering_services(estate: &Estate, world: &World, node: NodeId) -> Vec<Answering> {
    let is_other_release = |service: &ServiceId| match (&estate.services[*service].kind, estate.sql_server) {
        (ServiceKind::Ssis(version), Some(wanted)) => {
            version.ssis_names().number != wanted.ssis_names().number
        }
        _ => true,
    };
    let mut all: Vec<Answering> = estate
        .services_on(node)
        .filter(|service| estate.is_ssis(*service))
        .filter_map(|service| world.services[service].map(|running| (service, running)))
        .filter(|(service, running)| running.by.is_some() || !estate.services[*service].is_idle)
        .filter(|(_, running)| {
            !running.hung && running.by.is_none_or(|by| world.resources[by].state == ResourceState::Online)
        })
        .collect();
    all.sort_by_key(|(service, _)| is_other_release(service));
    all
}
