//! Finds the stopped instances of a group that no instance has described.
//!
//! SQL Server lists the nodes of the automatic failover partners as owners of the group's resource (`ag:AG-40`). No
//! other part of the cluster says where a group has its replicas.

use callboard_check::words::names::{DEFAULT_INSTANCE, same_name};
use callboard_check::words::resource_types::ResourceType;
use callboard_sim::model::service::instance_of_engine_service;
use callboard_sim::model::unknown::{WarnedState, WarningKind};

use super::listing::Listing;
use crate::estate::resource_type_of;
use crate::health::is_stopped;
use crate::inventory::{Inventory, InventoryObject};
use crate::notes::{Note, Notes};
use crate::record::ObjectKind;

pub(crate) fn report_stopped_partners(inventory: &Inventory, listings: &[Listing], notes: &mut Notes) {
    for resource in inventory.objects_of_kind(ObjectKind::Resource) {
        let group = resource.name();
        if resource_type_of(resource) != Some(ResourceType::AvailabilityGroup)
            || inventory.get(ObjectKind::AvailabilityGroup, &[group]).is_some()
        {
            continue;
        }

        for node in partner_nodes(inventory, resource) {
            if let [(server, engine)] = &silent_instances(inventory, listings, node)[..]
                && is_stopped(engine)
                && engine.text_fact("start-type") == Some("Automatic")
            {
                let text = format!("SQL Server is stopped on `{server}`, the failover partner of `{group}`");
                let state = WarnedState::of_replica(WarningKind::Stopped, server, group);
                notes.findings.push(Note::of_state(&engine.facts["State"].at, text, state));
            }
        }
    }
}

/// Lists the preferred owners of a group other than its present one. The possible owners may lack a partner that is not
/// ready (`ag:AG-42`).
fn partner_nodes<'a>(inventory: &'a Inventory, resource: &InventoryObject) -> Vec<&'a String> {
    let role = resource.text_fact("group").and_then(|name| inventory.get(ObjectKind::Group, &[name]));
    let Some((role, owner)) = role.and_then(|role| Some((role, role.text_fact("owner-node")?))) else {
        return Vec::new();
    };
    let owners = role.list_fact("preferred-owners").unwrap_or_default();
    owners.iter().filter(|node| !same_name(node, owner)).collect()
}

/// Lists the instances on a node that may have the replica, each with its service. One that has answered would have
/// shown the group.
fn silent_instances<'a>(
    inventory: &'a Inventory,
    listings: &[Listing],
    node: &str,
) -> Vec<(String, &'a InventoryObject)> {
    let mut all = Vec::new();
    for service in inventory.children_of(ObjectKind::Service, &[node]) {
        let Some(instance) = instance_of_engine_service(service.name()) else { continue };
        let server = if same_name(instance, DEFAULT_INSTANCE) {
            node.to_owned()
        } else {
            format!("{node}\\{instance}")
        };
        if service.text_fact("start-type") != Some("Disabled")
            && listings.iter().all(|listing| !same_name(&listing.server, &server))
        {
            all.push((server, service));
        }
    }
    all
}
