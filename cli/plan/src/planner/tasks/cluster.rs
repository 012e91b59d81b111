//! Plan tasks for nodes, networks, roles and the witness.

use callboard_validator::change::{Key, Kind, LiveCluster, Setting, Value, Witness};
use callboard_validator::words::names::same_name;

use super::Milestone::*;
use super::disks::DiskChanges;
use super::machines::schedule_while_services_stopped;
use super::regrouping::temporary_owner_nodes;
use super::{Task, is_plain_stored_setting, setting_task};
use crate::planner::differences::Differences;
use crate::planner::step::Lifecycle;

pub(super) fn object_addition_tasks(differences: &Differences, disks: &DiskChanges) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &differences.changes {
        let is_new = differences.current.read(setting) == Value::None;
        tasks.push(match setting {
            Setting::Node(node) if is_new => Task::new(format!("Add the node {node}"))
                .with_write(setting.clone(), Value::UP)
                .with_implied_settings(network_changes_of_node(differences, node))
                .with_writes(
                    differences.changes_of_object(Kind::Node, node, &is_plain_stored_setting),
                    Lifecycle::Created,
                )
                .requires(NetworksConnected, "")
                .provides(NodeJoined, node)
                .provides(NodesAdded, ""),
            Setting::Node(node) if *to == Value::UP => Task::new(format!("Bring {node} back"))
                .with_write(setting.clone(), Value::UP)
                .provides(NodesAdded, ""),
            Setting::Role(role) if is_new => {
                // Windows chooses the first owner, so the plan sets it at once.
                let node = temporary_owner_nodes(differences, role)
                    .first()
                    .copied()
                    .or(differences.desired.owner(role))
                    .unwrap_or_default();
                Task::new(format!("Create the role {role} on {node}"))
                    .with_write(setting.clone(), to.clone())
                    .with_writes(
                        vec![(Setting::Owner(role.clone()), Value::Text(node.to_owned()))],
                        Lifecycle::Created,
                    )
                    .with_writes(
                        differences.changes_of_object(Kind::Role, role, &is_plain_stored_setting),
                        Lifecycle::Created,
                    )
                    .requires(NodesAdded, "")
                    .provides(RoleCreated, role)
            }
            Setting::Other { name, .. }
                if setting.is_existence() && node_adding_or_removing_network(differences, name).is_some() =>
            {
                continue;
            }
            Setting::Other { name, .. } if setting.is_existence() && is_new => {
                Task::new(format!("Connect the network {name}"))
                    .with_write(setting.clone(), to.clone())
                    .provides(NetworksConnected, "")
            }
            Setting::Other { name, .. } if setting.is_existence() => {
                Task::new(format!("Disconnect the network {name}"))
                    .with_write(setting.clone(), to.clone())
                    .requires(NodesRemoved, "")
            }
            Setting::Other { kind: Kind::Resource, .. } if setting.when_effective().needs_restart() => {
                continue;
            }
            Setting::Other { name, .. }
                if setting.key() == Some(Key::Volumes) && disks.changes_drive_letter(name) =>
            {
                continue;
            }
            Setting::Other { .. }
                if share_of_witness(differences)
                    .is_some_and(|(shares, _)| shares.identity() == setting.identity()) =>
            {
                continue;
            }
            Setting::Other { .. } if setting.key() == Some(Key::Shares) => {
                let task = super::manual_task(differences, setting, to);
                schedule_while_services_stopped(task, differences, setting)
            }
            Setting::Other { name, .. } => {
                let task = super::manual_task(differences, setting, to);
                let cuts_a_node_off = setting.key() == Some(Key::NetworkNodes)
                    && differences
                        .current
                        .nodes_of_network(name)
                        .iter()
                        .any(|node| !differences.exists_in_both(Kind::Node, node));
                if cuts_a_node_off { task.requires(NodesRemoved, "") } else { task }
            }
            Setting::Witness => witness_task(differences, to),
            _ => continue,
        });
    }
    tasks
}

/// Returns the node whose addition or removal also adds or removes a network. The cluster detects a network
/// by its adapters, and drops it with the last one.
fn node_adding_or_removing_network(differences: &Differences, network: &str) -> Option<String> {
    let changing = |cluster: &LiveCluster| {
        let nodes = cluster.nodes_of_network(network);
        let mut in_order = cluster.description().names(Kind::Node);
        in_order.retain(|node| nodes.contains(node) && !differences.exists_in_both(Kind::Node, node));
        (nodes.len(), in_order)
    };
    if differences.desired.description().has(Kind::Network, network) {
        let listed =
            Setting::Other { kind: Kind::Network, name: network.to_owned(), key: Key::NetworkNodes.name() };
        changing(&differences.desired)
            .1
            .pop()
            .filter(|_| !differences.desired.read(&listed).is_equivalent_to(&Value::None))
    } else {
        let (count, mut leaving) = changing(&differences.current);
        (leaving.len() == count).then(|| leaving.pop()).flatten()
    }
}

fn network_changes_of_node(differences: &Differences, node: &str) -> Vec<(Setting, Value)> {
    let is_carried = |setting: &Setting| {
        matches!(
            setting,
            Setting::Other { name, .. } if setting.is_existence() && node_adding_or_removing_network(differences, name).is_some_and(|one| same_name(&one, node))
        )
    };
    differences.changes.iter().filter(|(setting, _)| is_carried(setting)).cloned().collect()
}

/// Returns the new list of shares if it differs only by the old and the new witness. Such an entry says where
/// the share is, and is nothing that a person changes.
fn share_of_witness(differences: &Differences) -> Option<(Setting, Value)> {
    let (shares, both) = (Setting::from_key("", Key::Shares), [&differences.current, &differences.desired]);
    let to = differences.desired_value(&Setting::Witness).and(differences.desired_value(&shares))?.clone();
    let is_witness = |share: &serde_json::Value| {
        share[Key::ShareFiles].is_null()
            && share[Key::ShareFolders].is_null()
            && both.iter().any(|one| match (one.read(&Setting::Witness), share[Key::UncPath].as_str()) {
                (Value::Witness(Witness::Share(Some(witness)), _), Some(path)) => same_name(&witness, path),
                _ => false,
            })
    };
    let [old, new] = both.map(|one| {
        let all = one.description().value("", Key::Shares).as_array().into_iter().flatten();
        Value::Other(all.filter(|share| !is_witness(share)).cloned().collect())
    });
    old.is_equivalent_to(&new).then_some((shares, to))
}

/// Builds the task that sets the witness. Setting a share or cloud witness also creates its resource, and
/// replacing it removes that.
fn witness_task(differences: &Differences, to: &Value) -> Task {
    let title =
        if *to == Value::None { "Remove the witness".to_owned() } else { format!("Make {to} the witness") };
    let mut task = Task::new(title).requires(NodesAdded, "").provides(WitnessSet, "");
    if let Value::Witness(Witness::Share(_) | Witness::Cloud, old) =
        differences.current.read(&Setting::Witness)
        && !differences.exists_in_both(Kind::Resource, &old)
    {
        task = task
            .with_writes(differences.settings_lost_on_removal(Kind::Resource, &old), Lifecycle::Removed)
            .provides(ResourceRemoved, &old);
    }
    task = task
        .with_write(Setting::Witness, to.clone())
        .with_implied_settings(Vec::from_iter(share_of_witness(differences)));
    match to {
        Value::Witness(Witness::Disk | Witness::DiskOnly, disk) => task.requires(ResourceStarted, disk),
        Value::Witness(_, new) if !differences.exists_in_both(Kind::Resource, new) => task.with_writes(
            differences.changes_of_object(Kind::Resource, new, &is_plain_stored_setting),
            Lifecycle::Created,
        ),
        _ => task,
    }
}

pub(super) fn cluster_setting_tasks(differences: &Differences) -> Vec<Task> {
    let mut tasks = Vec::new();
    for kind in [Kind::Cluster, Kind::Network, Kind::Node, Kind::Role] {
        for name in differences
            .desired
            .description()
            .names(kind)
            .iter()
            .filter(|name| differences.exists_in_both(kind, name))
        {
            tasks.push(
                setting_task(name, differences.changes_of_object(kind, name, &is_plain_stored_setting))
                    .requires(NodesAdded, "")
                    .provides(NodesReadyForDrainOrEviction, ""),
            );
        }
    }
    // Votes are added before others are removed, to protect quorum.
    tasks.sort_by_key(|task| {
        matches!(
            task.writes[..],
            [(Setting::Property(_, property), Value::Number(0), _)]
                if property.of == Kind::Node
        )
    });
    tasks
}

/// Builds the tasks that move each role to its desired node, or back after a temporary move. Availability
/// groups are handled in `replicas`.
pub(super) fn role_move_tasks(differences: &Differences) -> Vec<Task> {
    let mut tasks = Vec::new();
    for role in differences.desired.description().names(Kind::Role) {
        if differences.current.availability_group_in_role(&role).is_some() {
            continue;
        }
        let owner = Setting::Owner(role.clone());
        let original_owner = || {
            temporary_owner_nodes(differences, &role)
                .first()
                .and(differences.current.owner(&role))
                .map(|node| Value::Text(node.to_owned()))
        };
        if let Some(node) = differences.desired_value(&owner).cloned().or_else(original_owner) {
            tasks.push(
                Task::new(format!("Move the role {role} to {node}"))
                    .with_write(owner, node)
                    .requires(RoleCreated, &role)
                    .requires(RoleResourcesMoved, &role)
                    .provides(RoleOnFinalNode, &role)
                    .provides(NodesReadyForDrainOrEviction, ""),
            );
        }
    }
    tasks
}

pub(super) fn object_removal_tasks(differences: &Differences) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &differences.changes {
        let task = match (setting, to) {
            (Setting::Role(role), Value::None) => Task::new(format!("Remove the role {role}"))
                .with_writes(differences.settings_lost_on_removal(Kind::Role, role), Lifecycle::Removed)
                .requires(RoleEmptied, role)
                .provides(NodesReadyForDrainOrEviction, ""),
            (Setting::Node(node), _) if *to != Value::UP => match to {
                Value::None => Task::new(format!("Evict the node {node}"))
                    .with_writes(differences.settings_lost_on_removal(Kind::Node, node), Lifecycle::Removed)
                    .requires(InstancesRemoved, node)
                    .provides(NodesRemoved, ""),
                _ if *to == Value::PAUSED => Task::new(format!("Drain {node}")),
                _ => Task::new(format!("Stop the Cluster service on {node}")),
            }
            .requires(NodesAdded, "")
            .requires(NodesReadyForDrainOrEviction, "")
            .requires(WitnessSet, ""),
            _ => continue,
        };
        let networks = if let Setting::Node(node) = setting {
            network_changes_of_node(differences, node)
        } else {
            Vec::new()
        };
        tasks.push(task.with_write(setting.clone(), to.clone()).with_implied_settings(networks));
    }
    tasks
}
