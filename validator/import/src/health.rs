//! Reports the states that were unhealthy at export time. One that has no key in an estate becomes an import warning.

use std::collections::BTreeSet;

use callboard_check::words::names::{DEFAULT_INSTANCE, folded};
use callboard_sim::model::service::is_agent_service;
use callboard_sim::model::service::{CLUSTER_SERVICE, agent_service_name, engine_service_name};
use callboard_sim::model::unknown::{WarnedState, WarningKind};

use super::hosts::host_of_server_name;
use super::implied::has_lost_its_vote;
use super::inventory::{Inventory, InventoryObject};
use super::notes::{Bearing, Note, Notes};
use super::record::ObjectKind;
use super::states::NODE_DOWN_REASON_PROPERTY;

/// The states that an import checks, as (object kind, its noun in messages, property, healthy values).
const HEALTHY_STATES: [(ObjectKind, &str, &str, &[&str]); 6] = [
    (ObjectKind::Node, "node", "State", &["Up"]),
    (ObjectKind::Node, "node", "StatusInformation", &["Normal"]),
    (ObjectKind::Network, "network", "State", &["Up"]),
    (ObjectKind::Interface, "the adapter of", "State", &["Up"]),
    (ObjectKind::Resource, "resource", "State", &["Online", "Offline"]),
    (ObjectKind::Group, "role", "State", &["Online", "Offline", "PartialOnline"]),
];

/// Returns the lowercase names of the roles that have a failed resource.
fn roles_with_failed_resource(inventory: &Inventory) -> BTreeSet<String> {
    inventory
        .objects_of_kind(ObjectKind::Resource)
        .into_iter()
        .filter(|resource| resource.text_fact("State") == Some("Failed"))
        .filter_map(|resource| resource.text_fact("group"))
        .map(folded)
        .collect()
}

/// Whether the generated estate records an object's unhealthy state, or a failed resource that explains it.
fn estate_records_unhealthy_state(
    inventory: &Inventory,
    explained_roles: &BTreeSet<String>,
    object: &InventoryObject,
    key: &str,
    state: &str,
) -> bool {
    match (object.kind, key, state) {
        (ObjectKind::Node, "State", "Down" | "Paused") => true,
        (ObjectKind::Interface, ..) => {
            is_node_down(inventory, object.parent_name())
                || has_adapter_failed(inventory, object.parent_name(), object.name())
        }
        (ObjectKind::Network, ..) => inventory
            .objects_of_kind(ObjectKind::Node)
            .iter()
            .any(|node| has_adapter_failed(inventory, node.name(), object.name())),
        (ObjectKind::Resource, _, "Failed") => object.has_fact("group") || object.is_shared_volume(),
        (ObjectKind::Group, _, "Failed") => explained_roles.contains(&folded(object.name())),
        _ => false,
    }
}

/// Adds a finding for each unhealthy state, ahead of all other findings.
pub(super) fn report_unhealthy_states(inventory: &Inventory, notes: &mut Notes) {
    let others = std::mem::take(&mut notes.findings);
    let explained_roles = roles_with_failed_resource(inventory);
    for (kind, noun, key, healthy) in HEALTHY_STATES {
        for object in inventory.objects_of_kind(kind) {
            if let Some(state) = object.text_fact(key).filter(|state| !healthy.contains(state)) {
                let reason = object.text_fact(NODE_DOWN_REASON_PROPERTY).filter(|_| state == "Down");
                let state_text = reason
                    .map_or_else(|| state.to_owned(), |reason| format!("{reason} (Down in the estate)"));
                let text = format!("{noun} `{}` is {state_text}", object.names.join("` in `"));
                let warned = [WarningKind::Quarantined, WarningKind::Isolated]
                    .into_iter()
                    .find(|one| one.name().eq_ignore_ascii_case(reason.unwrap_or(state)));
                let is_recorded = reason.is_none()
                    && estate_records_unhealthy_state(inventory, &explained_roles, object, key, state);
                notes.findings.push(Note {
                    state: warned.map(|one| WarnedState::of_node(one, object.name())),
                    bearing: if is_recorded { Bearing::InEstate } else { Bearing::Open },
                    ..Note::new(&object.facts[key].at, text)
                });
            }
        }
    }
    for node in inventory.objects_of_kind(ObjectKind::Node) {
        if awaits_restart(node) {
            notes.nodes_awaiting_restart.push(node.name().to_owned());
            notes.push_stated_fault(
                &node.facts["RestartPending"].at,
                format!("node `{}` waits for a restart", node.name()),
            );
        }
        if has_lost_its_vote(node) {
            notes.remarks.push(format!(
                "dynamic quorum had taken the vote of `{}`; answers start from that, but the vote can move",
                node.name()
            ));
        }
    }
    for agent in inventory
        .objects_of_kind(ObjectKind::Service)
        .into_iter()
        .filter(|one| is_stopped_agent(inventory, one))
    {
        notes.push_stated_fault(
            &agent.facts["State"].at,
            format!(
                "SQL Server Agent is stopped on `{}`, so no job runs there, not even a backup",
                agent.names[0]
            ),
        );
    }
    report_lost_networks(inventory, notes);
    notes.findings.extend(others);
}

/// A network that only an address names has been removed or renamed since.
fn report_lost_networks(inventory: &Inventory, notes: &mut Notes) {
    let is_listed = |network: &InventoryObject| network.has_fact("State");
    if !inventory.fully_listed_kinds.contains(&ObjectKind::Network)
        || !inventory.objects_of_kind(ObjectKind::Network).into_iter().any(is_listed)
    {
        return;
    }
    for address in inventory.objects_of_kind(ObjectKind::Resource) {
        if let Some(name) = address.text_fact("network")
            && address.text_fact("State") != Some("Online")
            && inventory.get(ObjectKind::Network, &[name]).is_some_and(|network| !is_listed(network))
        {
            let text = format!(
                "`{}` names the network `{name}`, which the cluster does not list, so it may not come online",
                address.name()
            );
            notes.push_finding(&address.facts["network"].at, text);
        }
    }
}

/// Whether an Agent is stopped that should run: it starts automatically, or its replica has a job for log backups.
/// The cluster starts the Agent of a clustered instance, so that of a passive node never counts.
pub(super) fn is_stopped_agent(inventory: &Inventory, service: &InventoryObject) -> bool {
    let takes_log_backups = |replica: &&InventoryObject| {
        let instance = replica.name().split_once('\\').map_or(DEFAULT_INSTANCE, |(_, name)| name);
        let agent = inventory
            .get(ObjectKind::Service, &[host_of_server_name(replica.name()), &agent_service_name(instance)]);
        agent.is_some_and(|agent| agent.names == service.names)
            && replica.list_fact("log-backup-jobs").is_some_and(|jobs| !jobs.is_empty())
    };

    is_agent_service(service.name())
        && is_stopped(service)
        && match service.text_fact("start-type") {
            Some("Automatic") => true,
            // The start type already shows this fault.
            Some("Disabled") => false,
            Some(_) | None => inventory.objects_of_kind(ObjectKind::Replica).iter().any(takes_log_backups),
        }
}

pub(super) fn awaits_restart(node: &InventoryObject) -> bool {
    node.list_fact("RestartPending").is_some_and(|reasons| !reasons.is_empty())
}

/// Returns whether a node that runs cannot use a network. An Unreachable adapter may still reach clients, so it counts
/// only in a network without any.
pub(super) fn has_adapter_failed(inventory: &Inventory, node: &str, network: &str) -> bool {
    let state_of = |kind, names: &[&str]| inventory.get(kind, names)?.text_fact("State");
    let Some(state) = state_of(ObjectKind::Interface, &[node, network]) else { return false };
    let role = inventory.get(ObjectKind::Network, &[network]).and_then(|one| one.number_fact("role"));
    let is_cut = state == "Failed"
        || state == "Unreachable" && matches!(role, Some(0 | 1))
        || state_of(ObjectKind::Network, &[network]) == Some("Down");
    is_cut && !is_node_down(inventory, node)
}

pub(super) fn is_node_down(inventory: &Inventory, node: &str) -> bool {
    inventory.get(ObjectKind::Node, &[node]).and_then(|one| one.text_fact("State")) == Some("Down")
}

/// Returns the service of a stand-alone replica.
pub(super) fn engine_of_replica<'a>(inventory: &'a Inventory, server: &str) -> Option<&'a InventoryObject> {
    let instance = server.split_once('\\').map_or(DEFAULT_INSTANCE, |(_, name)| name);
    inventory.get(ObjectKind::Service, &[host_of_server_name(server), &engine_service_name(instance)])
}

/// Any other instance may be stopped on purpose, or by the cluster.
pub(super) fn is_stopped_replica(inventory: &Inventory, service: &InventoryObject) -> bool {
    let hosts = |replica: &&InventoryObject| {
        engine_of_replica(inventory, replica.name()).is_some_and(|engine| engine.names == service.names)
    };
    is_stopped(service) && inventory.objects_of_kind(ObjectKind::Replica).iter().any(hosts)
}

/// Returns whether a service is why the cluster lists a running server as Down.
pub(super) fn is_stopped_cluster_service(inventory: &Inventory, service: &InventoryObject) -> bool {
    service.name().eq_ignore_ascii_case(CLUSTER_SERVICE)
        && is_stopped(service)
        && is_node_down(inventory, &service.names[0])
}

pub(super) fn is_stopped(service: &InventoryObject) -> bool {
    service.text_fact("State").is_some_and(|state| state.eq_ignore_ascii_case("Stopped"))
}
