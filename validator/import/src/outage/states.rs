//! Writes an outage as the states of nodes, roles and replicas.

use callboard_check::document::keys::Key;
use callboard_check::words::names::same_name;
use callboard_sim::model::availability_group::SynchronizationState;
use callboard_sim::model::unknown::{WarnedState, WarningKind};

use super::earlier::SYNCHRONIZATION_FACTS;
use super::{NO_PRIMARY_PROPERTY, NO_QUORUM_PROPERTY, WAS_READY_PROPERTY};
use crate::estate::{is_built_in, node_of_replica};
use crate::health::is_node_down;
use crate::instances::is_asynchronous;
use crate::inventory::{Fact, FactValue, Inventory, InventoryObject};
use crate::notes::{Note, Notes};
use crate::record::ObjectKind;
use crate::replica_states::is_resolving;
use crate::states::NODE_DOWN_REASON_PROPERTY;

/// Completes an inventory that has all its roles and resources.
pub(crate) fn complete(inventory: &mut Inventory, notes: &mut Notes) {
    if inventory.objects_of_kind(ObjectKind::Node).iter().any(|node| node.has_fact(NO_QUORUM_PROPERTY)) {
        return stop_cluster(inventory, notes);
    }

    let groups = inventory.objects_of_kind(ObjectKind::AvailabilityGroup).into_iter();
    for name in Vec::from_iter(
        groups.filter(|one| one.has_fact(NO_PRIMARY_PROPERTY)).map(|one| one.name().to_owned()),
    ) {
        stop_group(inventory, &name);
    }
}

/// No node is a member, and nothing is online. The warnings keep an unseen node from passing for one that is down.
fn stop_cluster(inventory: &mut Inventory, notes: &mut Notes) {
    for node in inventory.objects_of_kind_mut(ObjectKind::Node) {
        let name = node.name().to_owned();
        let (kind, place, text) = match node.facts.get(NO_QUORUM_PROPERTY) {
            Some(fact) => {
                (WarningKind::NoQuorum, fact.at.clone(), format!("`{name}` runs, but has no quorum"))
            }
            None => (
                WarningKind::Unseen,
                node.at.clone(),
                format!("`{name}` was not reached, and may be running"),
            ),
        };
        if kind == WarningKind::NoQuorum {
            notes.push_stated_fault(&place, text.clone());
        }
        notes.exclusions.push(Note::of_state(&place, text, WarnedState::of_node(kind, &name)));
        node.facts.remove(NODE_DOWN_REASON_PROPERTY);
        set(node, "State", FactValue::from_text("Down"));
    }
    inventory.objects_of_kind_mut(ObjectKind::Resource).for_each(take_offline);
    // The query implies the role of a clustered instance, without a state.
    for role in inventory.objects_of_kind_mut(ObjectKind::Group) {
        if !role.has_fact("persistent-state") && !role.has_fact("State") && !is_built_in(role) {
            set(role, "persistent-state", FactValue::Number(1));
        }
    }
    for replica in inventory.objects_of_kind_mut(ObjectKind::Replica) {
        replica.facts.retain(|key, _| !SYNCHRONIZATION_FACTS.contains(&key.as_str()));
    }
}

/// Puts the role on the replica that was most likely its primary. The cluster leaves a role that can run nowhere on
/// any node, which the estate would take for the primary.
fn stop_group(inventory: &mut Inventory, name: &str) {
    let Some(resource) = inventory.get(ObjectKind::Resource, &[name]) else { return };
    let Some(role) = resource.text_fact("group").map(str::to_owned) else { return };
    let was_taken_offline = resource.number_fact("persistent-state") == Some(0);
    let owner =
        find_last_primary(inventory, resource, &role).filter(|_| !was_taken_offline).map(str::to_owned);

    take_offline(inventory.get_or_insert(ObjectKind::Resource, &[name], ""));
    // A secondary that has not answered may have stopped before its primary did.
    let replicas = inventory.children_of(ObjectKind::Replica, &[name]);
    let is_silent = |replica: &&InventoryObject| {
        let node = node_of_replica(inventory, replica).zip(owner.as_deref());
        !replica.has_fact("synchronization-state")
            && node.is_some_and(|(own, last)| !same_name(own, last) && !is_node_down(inventory, own))
    };
    for silent in Vec::from_iter(replicas.into_iter().filter(is_silent).map(|one| one.name().to_owned())) {
        let state = FactValue::from_text(SynchronizationState::NotSynchronizing.name());
        set(
            inventory.get_or_insert(ObjectKind::Replica, &[name, &silent], ""),
            "synchronization-state",
            state,
        );
    }
    if let Some(owner) = owner {
        set(inventory.get_or_insert(ObjectKind::Group, &[&role], ""), "owner-node", FactValue::Text(owner));
    }
    // Without a primary every replica is NOT SYNCHRONIZING, but the cluster knows which have all commits. After forced
    // quorum it may not: the forced node can have missed that the primary went on without a replica.
    if inventory.cluster().and_then(|cluster| cluster.number_fact(Key::FixQuorum.name())) == Some(1) {
        return;
    }
    for replica in
        inventory.objects_of_kind_mut(ObjectKind::Replica).filter(|one| same_name(one.parent_name(), name))
    {
        let has_own_fault = ["missing-databases", "suspended-databases", "suspect-databases"]
            .iter()
            .any(|key| replica.list_fact(key).is_some_and(|names| !names.is_empty()));
        if was_ready(replica) == Some(true) && !has_own_fault {
            set(
                replica,
                "synchronization-state",
                FactValue::from_text(SynchronizationState::Synchronized.name()),
            );
        }
    }
}

fn was_ready(replica: &InventoryObject) -> Option<bool> {
    replica.number_fact(WAS_READY_PROPERTY).map(|value| value != 0).filter(|_| !is_asynchronous(replica))
}

/// Returns the node of the last primary. SQL Server keeps that among the possible owners, and a synchronous primary
/// counts as ready. Of the rest, a replica that has not answered is the one to fear, above all if its node is down.
fn find_last_primary<'a>(
    inventory: &'a Inventory,
    resource: &InventoryObject,
    role: &str,
) -> Option<&'a str> {
    let replicas = inventory.children_of(ObjectKind::Replica, &[resource.name()]);
    let owner = inventory.get(ObjectKind::Group, &[role]).and_then(|role| role.text_fact("owner-node"));
    // An earlier export has the possible owners of another moment, and has lost the owner.
    let possible_owners =
        resource.list_fact("possible-owners").filter(|nodes| owner.is_some() && !nodes.is_empty());
    let has_ready = replicas.iter().any(|replica| was_ready(replica) == Some(true));

    let placed = replicas.iter().filter_map(|replica| Some((replica, node_of_replica(inventory, replica)?)));
    let best = placed.min_by_key(|(replica, node)| {
        (
            possible_owners.is_some_and(|nodes| nodes.iter().all(|own| !same_name(own, node))),
            was_ready(replica) == Some(false) || has_ready && is_asynchronous(replica),
            is_resolving(replica),
            !is_node_down(inventory, node),
            owner.is_none_or(|owner| !same_name(owner, node)),
        )
    });
    best.map(|(_, node)| node)
}

/// A resource that is not known to be offline was meant to be online.
fn take_offline(resource: &mut InventoryObject) {
    if !matches!(resource.text_fact("State"), Some("Offline" | "Failed")) {
        set(resource, "State", FactValue::from_text("Offline"));
        if resource.number_fact("persistent-state").is_none() {
            set(resource, "persistent-state", FactValue::Number(1));
        }
    }
}

fn set(object: &mut InventoryObject, key: &str, value: FactValue) {
    object.facts.insert(key.to_owned(), Fact { value, at: object.at.clone() });
}
