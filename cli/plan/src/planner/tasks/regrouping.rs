//! Plan tasks that move resources to another role. Both roles must be on the same node for that
//! (`wsfc:W-GRP-06`), so one may have to move there temporarily.

use callboard_sim::model::resource::{Resource, ResourceKind};
use callboard_validator::change::{AVAILABLE_STORAGE, Kind, Setting, Value};
use callboard_validator::words::names::same_name;

use super::Milestone::*;
use super::disks::DiskChanges;
use super::resources::{transitive_dependencies, witness_kind};
use super::{Task, order_sequentially};
use crate::planner::differences::Differences;

/// The move of a resource from one role to another.
struct ResourceTransfer<'a> {
    resource: &'a str,
    from_role: &'a str,
    to_role: &'a str,
    temporary_move: Option<TemporaryMove<'a>>,
}

/// The temporary move of one role to the node of another, so that they can exchange a resource.
#[derive(Clone, Copy)]
struct TemporaryMove<'a> {
    moving_role: &'a str,
    stationary_role: &'a str,
    node: &'a str,
}

/// Returns the resources that change their role, in the order of their moves.
fn resource_transfers<'a>(differences: &'a Differences) -> Vec<ResourceTransfer<'a>> {
    let estate = differences.current.estate();
    let weight = |role: &str| {
        differences.current.role(role).ok().map(|id| &estate.groups[id].resources).map(|own| {
            (own.iter().any(|one| estate.resources[*one].is_sql_instance_or_availability_group()), own.len())
        })
    };
    let mut found: Vec<ResourceTransfer<'_>> = Vec::new();
    for wanted in &differences.changes {
        let (Setting::Resource(resource), Value::Resource { role: to, .. }) = wanted else { continue };
        // Set-ClusterQuorum takes its disk from Available Storage, and puts it back there.
        if !differences.exists_in_both(Kind::Resource, resource)
            || witness_kind(&differences.desired, resource).is_some()
        {
            continue;
        }
        let from = witness_kind(&differences.current, resource)
            .map_or(differences.current.description().role_of(resource), |_| AVAILABLE_STORAGE);
        let mut roles = [to.as_str(), from];
        roles.sort_by_key(|role| (weight(role), role.to_lowercase()));
        let [guest, host] = roles;
        let node = found
            .iter()
            .filter_map(|one| one.temporary_move)
            .rfind(|earlier| same_name(earlier.moving_role, host))
            .map(|earlier| earlier.node)
            .or(differences.current.owner(host));
        let visit = node
            .filter(|_| !roles.iter().any(|role| same_name(role, AVAILABLE_STORAGE)))
            .map(|node| TemporaryMove { moving_role: guest, stationary_role: host, node });
        found.push(ResourceTransfer { resource, from_role: from, to_role: to, temporary_move: visit });
    }
    found
}

/// Returns the nodes that a role temporarily moves to, in order to exchange resources with another role.
pub(super) fn temporary_owner_nodes<'a>(differences: &'a Differences, role: &str) -> Vec<&'a str> {
    resource_transfers(differences)
        .iter()
        .filter_map(|one| one.temporary_move)
        .filter(|visit| same_name(visit.moving_role, role))
        .map(|visit| visit.node)
        .collect()
}

/// Returns every node that a resource's old or new role is on during the plan. Empty if there is only one.
pub(super) fn owner_nodes_during_plan(differences: &Differences, resource: &str) -> Vec<String> {
    let roles =
        [&differences.current, &differences.desired].map(|cluster| cluster.description().role_of(resource));
    let mut nodes: Vec<String> = roles
        .iter()
        .filter(|role| !same_name(role, AVAILABLE_STORAGE))
        .flat_map(|role| {
            temporary_owner_nodes(differences, role).into_iter().chain(differences.current.owner(role))
        })
        .map(str::to_owned)
        .collect();
    nodes.extend(differences.desired_value(&Setting::Owner(roles[1].to_owned())).map(Value::to_string));
    nodes.sort();
    nodes.dedup_by(|one, other| same_name(one, other));
    if nodes.len() > 1 { nodes } else { Vec::new() }
}

/// Returns the network names that a role gets together with their addresses. They come online before anything
/// moves into the role, because the first start of a name often fails, and takes the role along.
fn new_network_names(differences: &Differences, role: &str) -> Vec<String> {
    let (desired, is_new) =
        (&differences.desired, |one: &Resource| differences.current.resource(&one.name).is_err());
    let names = desired.estate().resources.iter().filter(|one| {
        matches!(one.kind, ResourceKind::NetworkName { .. })
            && same_name(desired.description().role_of(&one.name), role)
            && is_new(one)
            && transitive_dependencies(desired, &one.name).all(is_new)
    });
    names.map(|one| one.name.clone()).collect()
}

pub(super) fn transfer_tasks(differences: &Differences, disks: &DiskChanges) -> Vec<Task> {
    let mut tasks = Vec::new();
    let mut regroupings = resource_transfers(differences);
    // An old disk leaves the role only after the disk that gets its files has arrived.
    regroupings.sort_by_key(|one| disks.migrates_disk(one.resource));
    for ResourceTransfer { resource, from_role: from, to_role: to, temporary_move: visit } in regroupings {
        let (setting, wanted) = (
            Setting::Resource(resource.to_owned()),
            differences.desired.read(&Setting::Resource(resource.to_owned())),
        );
        // The resource may already have moved along with one of its dependencies.
        let ready = |title| {
            Task { skip_if_already_set: Some((setting.clone(), wanted.clone())), ..Task::new(title) }
                .requires(RoleCreated, to)
                .requires(ResourceStopped, resource)
                .requires(FilesMoved, resource)
                .requires(CrossRoleDependenciesRemoved, from)
                .requires(WitnessSet, "")
                .requires(PossibleOwnersExtended, "")
        };
        if let Some(TemporaryMove { moving_role: guest, stationary_role: host, node }) = visit {
            tasks.push(
                ready(format!("Move the role {host} to {node}"))
                    .with_write(Setting::Owner(host.to_owned()), Value::Text(node.to_owned())),
            );
            tasks.push(
                ready(format!("Move the role {guest} to {node}, where {host} is"))
                    .with_write(Setting::Owner(guest.to_owned()), Value::Text(node.to_owned())),
            );
        }
        tasks.push(
            ready(format!("Move {resource} into the role {to}"))
                .with_write(setting.clone(), wanted.clone())
                .requires_each(ResourceStarted, &new_network_names(differences, to))
                .provides(ResourceInFinalRole, resource)
                .provides(ResourceConfigured, resource)
                .provides(RoleEmptied, from)
                .provides(RoleResourcesMoved, from)
                .provides(RoleResourcesMoved, to),
        );
    }
    order_sequentially("regrouping", tasks)
}
