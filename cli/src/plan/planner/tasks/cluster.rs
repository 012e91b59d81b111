//! Plan tasks for nodes, networks, roles and the witness.

use callboard_validator::change::{Key, Kind, LiveCluster, Setting, Value, Witness};
use callboard_validator::words::names::same_name;

use super::PlanMilestone::*;
use super::disks::DiskChanges;
use super::regrouping::temporary_owner_nodes;
use super::{PlanTask, is_plain_stored_setting, setting_task};
use crate::plan::planner::addresses::nodes_of_network;
use crate::plan::planner::differences::Differences;
use crate::plan::planner::step::ObjectLifecycleEffect;

pub(super) fn object_addition_tasks(differences: &Differences, disks: &DiskChanges) -> Vec<PlanTask> {
    let mut tasks = Vec::new();
    for (setting, to) in &differences.pending_changes {
        let is_new = differences.current.read(setting) == Value::None;
        tasks.push(match setting {
            Setting::Node(node) if is_new => PlanTask::new(format!("Add the node {node}"))
                .with_setting_write(setting.clone(), Value::UP)
                .with_implied_settings(network_changes_of_node(differences, node))
                .with_setting_writes(
                    differences.changes_of_object(Kind::Node, node, &is_plain_stored_setting),
                    ObjectLifecycleEffect::Created,
                )
                .requires_milestone(NetworksConnected, "")
                .provides_milestone(NodeJoined, node)
                .provides_milestone(NodesAdded, ""),
            Setting::Node(node) if *to == Value::UP => PlanTask::new(format!("Bring {node} back"))
                .with_setting_write(setting.clone(), Value::UP)
                .provides_milestone(NodesAdded, ""),
            Setting::Role(role) if is_new => {
                // Windows chooses the first owner, so the plan sets it at once.
                let node = temporary_owner_nodes(differences, role)
                    .first()
                    .copied()
                    .or(differences.desired.owner(role))
                    .unwrap_or_default();
                PlanTask::new(format!("Create the role {role} on {node}"))
                    .with_setting_write(setting.clone(), to.clone())
                    .with_setting_writes(
                        vec![(Setting::Owner(role.clone()), Value::Text(node.to_owned()))],
                        ObjectLifecycleEffect::Created,
                    )
                    .with_setting_writes(
                        differences.changes_of_object(Kind::Role, role, &is_plain_stored_setting),
                        ObjectLifecycleEffect::Created,
                    )
                    .requires_milestone(NodesAdded, "")
                    .provides_milestone(RoleCreated, role)
            }
            Setting::Other { name, key: "", .. }
                if node_adding_or_removing_network(differences, name).is_some() =>
            {
                continue;
            }
            Setting::Other { name, key: "", .. } if is_new => {
                PlanTask::new(format!("Connect the network {name}"))
                    .with_setting_write(setting.clone(), to.clone())
                    .provides_milestone(NetworksConnected, "")
            }
            Setting::Other { name, key: "", .. } => PlanTask::new(format!("Disconnect the network {name}"))
                .with_setting_write(setting.clone(), to.clone())
                .requires_milestone(NodesRemoved, ""),
            Setting::Other { kind: Kind::Resource, .. } if setting.when_effective().needs_restart() => {
                continue;
            }
            Setting::Other { name, .. }
                if setting.key() == Some(Key::Volumes) && disks.changes_drive_letter(name) =>
            {
                continue;
            }
            Setting::Other { name, .. } => {
                let task = PlanTask::new(setting.to_string().replacen("The", "Change the", 1))
                    .with_setting_write(setting.clone(), to.clone());
                let cuts_a_node_off = setting.key() == Some(Key::NetworkNodes)
                    && nodes_of_network(&differences.current, name)
                        .iter()
                        .any(|node| !differences.exists_in_both(Kind::Node, node));
                if cuts_a_node_off { task.requires_milestone(NodesRemoved, "") } else { task }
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
        let nodes = nodes_of_network(cluster, network);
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
            Setting::Other { name, key: "", .. }
                if node_adding_or_removing_network(differences, name).is_some_and(|one| same_name(&one, node))
        )
    };
    differences.pending_changes.iter().filter(|(setting, _)| is_carried(setting)).cloned().collect()
}

/// Builds the task that sets the witness. Setting a share or cloud witness also creates its resource, and
/// replacing it removes that.
fn witness_task(differences: &Differences, to: &Value) -> PlanTask {
    let title =
        if *to == Value::None { "Remove the witness".to_owned() } else { format!("Make {to} the witness") };
    let mut task = PlanTask::new(title).requires_milestone(NodesAdded, "").provides_milestone(WitnessSet, "");
    if let Value::Witness(Witness::Share(_) | Witness::Cloud, old) =
        differences.current.read(&Setting::Witness)
        && !differences.exists_in_both(Kind::Resource, &old)
    {
        task = task
            .with_setting_writes(
                differences.settings_lost_on_removal(Kind::Resource, &old),
                ObjectLifecycleEffect::Removed,
            )
            .provides_milestone(ResourceRemoved, &old);
    }
    task = task.with_setting_write(Setting::Witness, to.clone());
    match to {
        Value::Witness(Witness::Disk | Witness::DiskOnly, disk) => {
            task.requires_milestone(ResourceStarted, disk)
        }
        Value::Witness(_, new) if !differences.exists_in_both(Kind::Resource, new) => task
            .with_setting_writes(
                differences.changes_of_object(Kind::Resource, new, &is_plain_stored_setting),
                ObjectLifecycleEffect::Created,
            ),
        _ => task,
    }
}

pub(super) fn cluster_setting_tasks(differences: &Differences) -> Vec<PlanTask> {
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
                    .requires_milestone(NodesAdded, "")
                    .provides_milestone(NodesReadyForDrainOrEviction, ""),
            );
        }
    }
    // Votes are added before others are removed, to protect quorum.
    tasks.sort_by_key(|task| {
        matches!(
            task.setting_writes[..],
            [(Setting::Property(_, property), Value::Number(0), _)]
                if property.of == Kind::Node
        )
    });
    tasks
}

/// Builds the tasks that move each role to its desired node, or back after a temporary move. Availability
/// groups are handled in `replicas`.
pub(super) fn role_move_tasks(differences: &Differences) -> Vec<PlanTask> {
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
                PlanTask::new(format!("Move the role {role} to {node}"))
                    .with_setting_write(owner, node)
                    .requires_milestone(RoleCreated, &role)
                    .requires_milestone(RoleResourcesMoved, &role)
                    .provides_milestone(RoleOnFinalNode, &role)
                    .provides_milestone(NodesReadyForDrainOrEviction, ""),
            );
        }
    }
    tasks
}

pub(super) fn object_removal_tasks(differences: &Differences) -> Vec<PlanTask> {
    let mut tasks = Vec::new();
    for (setting, to) in &differences.pending_changes {
        let task = match (setting, to) {
            (Setting::Role(role), Value::None) => PlanTask::new(format!("Remove the role {role}"))
                .with_setting_writes(
                    differences.settings_lost_on_removal(Kind::Role, role),
                    ObjectLifecycleEffect::Removed,
                )
                .requires_milestone(RoleEmptied, role)
                .provides_milestone(NodesReadyForDrainOrEviction, ""),
            (Setting::Node(node), _) if *to != Value::UP => match to {
                Value::None => PlanTask::new(format!("Evict the node {node}"))
                    .with_setting_writes(
                        differences.settings_lost_on_removal(Kind::Node, node),
                        ObjectLifecycleEffect::Removed,
                    )
                    .requires_milestone(InstancesRemoved, node)
                    .provides_milestone(NodesRemoved, ""),
                _ if *to == Value::PAUSED => PlanTask::new(format!("Drain {node}")),
                _ => PlanTask::new(format!("Stop the Cluster service on {node}")),
            }
            .requires_milestone(NodesAdded, "")
            .requires_milestone(NodesReadyForDrainOrEviction, "")
            .requires_milestone(WitnessSet, ""),
            _ => continue,
        };
        let networks = if let Setting::Node(node) = setting {
            network_changes_of_node(differences, node)
        } else {
            Vec::new()
        };
        tasks.push(task.with_setting_write(setting.clone(), to.clone()).with_implied_settings(networks));
    }
    tasks
}
