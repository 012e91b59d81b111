//! Finds nodes that differ only in their names.

use crate::model::client::NameTarget;
use crate::model::cluster::WitnessShareHost;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::promise::Condition;
use crate::model::service::ServiceKind;
use crate::model::ssis::{FolderStore, ServiceConfig};
use crate::model::storage::{StoreHost, StoreKind, Volume};
use crate::world::World;
use crate::world::event::Event;

/// Returns, for each node, the first node that is interchangeable with it.
pub(super) fn node_representatives(estate: &Estate) -> Vec<NodeId> {
    let mut firsts: Vec<NodeId> = Vec::new();
    for node in estate.cluster.nodes.ids() {
        let before = firsts.last().copied();
        let first =
            before.filter(|first| is_node_unreferenced(estate, node) && is_node_unreferenced(estate, *first));
        firsts.push(first.filter(|first| have_equal_settings(estate, *first, node)).unwrap_or(node));
    }
    firsts
}

/// Returns whether a node can be interchangeable: no setting refers to it, and it holds nothing that others
/// lack.
fn is_node_unreferenced(estate: &Estate, node: NodeId) -> bool {
    let named_by_group = estate.groups.iter().any(|group| {
        group.owner_node == node
            || group.preferred_owners.contains(&node)
            || group.default_owner == Some(node)
    });
    let named_by_client = estate.clients.iter().any(|client| {
        let connects_to = client.connects_to.as_ref().map(|name| name.target);
        client.node == Some(node) || connects_to == Some(NameTarget::Node(node))
    });
    let named_by_promise =
        estate.promises.iter().flat_map(|promise| &promise.conditions).any(
            |condition| matches!(condition, Condition::Is(expected) if expected.pattern.node == Some(node)),
        );
    !named_by_group
        && !named_by_client
        && !named_by_promise
        && estate.cluster.lower_quorum_priority_node != Some(node)
        && estate.cluster.witness_share_host() != Some(WitnessShareHost::Node(node))
        && !has_local_data(estate, node)
        && estate.resources.iter().all(|resource| resource.start_blocker(node).is_none())
        && estate.cluster.networks.iter().all(|network| !network.failed_adapters.contains(node))
}

/// Returns whether a node has local files, package folders or a SQL Server instance.
fn has_local_data(estate: &Estate, node: NodeId) -> bool {
    let local = Volume::Local(node);
    let files =
        estate.files.pairs().any(|(id, file)| file.volume == local && estate.file_contents[id].is_some());
    let folders = estate
        .stores
        .iter()
        .any(|store| matches!(store.kind, StoreKind::Folder { volume, exists: true, .. } if volume == local));
    let engines = estate
        .services
        .iter()
        .any(|service| service.node == node && matches!(service.kind, ServiceKind::SqlServer { .. }));
    let shares = estate.stores.iter().any(|store| store.host == Some(StoreHost::Node(node)));
    files || folders || engines || shares
}

fn have_equal_settings(estate: &Estate, one: NodeId, other: NodeId) -> bool {
    let (a, b) = (&estate.cluster.nodes[one], &estate.cluster.nodes[other]);
    let both = |set: NodeSet| set.contains(one) == set.contains(other);
    (a.node_weight, &a.subnet, &a.site) == (b.node_weight, &b.subnet, &b.site)
        && (a.starts_up, a.starts_paused, a.starts_without_vote)
            == (b.starts_up, b.starts_paused, b.starts_without_vote)
        && (&a.registry, &a.open_keys, &a.dcom) == (&b.registry, &b.open_keys, &b.dcom)
        && estate.resources.iter().all(|resource| both(resource.possible_owners))
        && estate.cluster.networks.iter().all(|network| both(network.nodes))
        && describe_services(estate, one) == describe_services(estate, other)
        && estate.contents.iter().all(|content| resolves_to_same_instances(content, one, other))
}

/// Describes the services of a node without the node's name, for comparison.
fn describe_services(estate: &Estate, node: NodeId) -> Vec<String> {
    let of_node = estate.services.pairs().filter(|(_, service)| service.node == node);
    of_node
        .map(|(id, service)| {
            let entries = &estate.configuration_entries[id];
            let default = estate.default_files[id].is_some();
            let (name, kind, start) = (service.name.to_lowercase(), &service.kind, service.start_type);
            format!(
                "{name} {kind:?} {start:?} {:?} {} {entries:?} {default}",
                service.recovery, service.account
            )
        })
        .collect()
}

/// Returns whether an SSIS configuration resolves to the same instances on both nodes.
fn resolves_to_same_instances(content: &ServiceConfig, one: NodeId, other: NodeId) -> bool {
    let ServiceConfig::Valid(configuration) = content else { return true };
    configuration.folders.iter().all(|folder| match &folder.store {
        FolderStore::SqlServer { on_node, .. } => on_node[one] == on_node[other],
        FolderStore::FileSystem { .. } => true,
    })
}

/// Returns, for each node, the first node that is interchangeable with it and has the same runtime state. No
/// node in another state may lie between the two in node order.
pub(super) fn node_representatives_in_state(representatives: &[NodeId], world: &World) -> Vec<NodeId> {
    let mut firsts: Vec<NodeId> = Vec::new();
    for (index, representative) in representatives.iter().enumerate() {
        let node = NodeId::from_index(index);
        let before = index.checked_sub(1).filter(|before| representatives[*before] == *representative);
        let before = before.filter(|before| have_equal_state(world, NodeId::from_index(*before), node));
        firsts.push(before.map_or(node, |before| firsts[before]));
    }
    firsts
}

fn have_equal_state(world: &World, one: NodeId, other: NodeId) -> bool {
    let both = |set: NodeSet| set.contains(one) == set.contains(other);
    let sets = [world.view, world.leaving, world.waited_for, world.database, world.votes.nodes];
    let missed = world.missed.values().copied();
    let failed = world.networks.iter().map(|network| network.failed);
    let paths = world.resources.iter().map(|resource| resource.faults.no_path);
    let parts = world.others.iter().flat_map(|part| [part.nodes, part.view, part.votes.nodes]);
    let mentions = |event| match event {
        Event::QuarantineEnded(node) => node == one || node == other,
        _ => false,
    };
    let is_idle = |node: NodeId| {
        let is_drained = world.drains.has(node) || world.missed.has(node);
        let owns = world.groups.iter().any(|group| {
            let named = [Some(group.owner), group.default_owner, group.drained_from];
            named.contains(&Some(node)) || group.moving.is_some_and(|moving| moving.to == node)
        });
        !owns && !is_drained
    };
    world.nodes[one] == world.nodes[other]
        && world.links.is_intact()
        && world.replication.stopped_instances.values().all(|stopped| both(*stopped))
        && is_idle(one)
        && is_idle(other)
        && sets.into_iter().chain(missed).chain(failed).chain(paths).chain(parts).all(both)
        && !world.queue.has(mentions)
}
