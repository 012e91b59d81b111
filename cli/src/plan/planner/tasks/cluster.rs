//! Plan tasks for nodes, networks, roles and the witness.

use callboard_validator::change::{Key, Kind, LiveCluster, Setting, Value, Witness};
use callboard_validator::words::names::same_name;

use super::Milestone::*;
use super::disks::DiskWork;
use super::regrouping::temporary_nodes;
use super::{Task, is_simple_setting, setting_task};
use crate::plan::planner::addresses::nodes_of_network;
use crate::plan::planner::differences::Differences;
use crate::plan::planner::step::Lifecycle;

pub(super) fn addition_tasks(all: &Differences<'_>, disks: &DiskWork) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &all.wanted {
        let is_new = all.current.read(setting) == Value::None;
        tasks.push(match setting {
            Setting::Node(node) if is_new => Task::new(format!("Add the node {node}"))
                .set(setting.clone(), Value::UP)
                .implying(networks_of_node(all, node))
                .set_all(all.changes_of(Kind::Node, node, &is_simple_setting), Lifecycle::Created)
                .after(NetworksConnected, "")
                .provides(NodeJoined, node)
                .provides(NodesAdded, ""),
            Setting::Node(node) if *to == Value::UP => Task::new(format!("Bring {node} back"))
                .set(setting.clone(), Value::UP)
                .provides(NodesAdded, ""),
            Setting::Role(role) if is_new => {
                // Windows chooses the first owner, so the plan sets it at once.
                let node = temporary_nodes(all, role)
                    .first()
                    .copied()
                    .or(all.desired.owner(role))
                    .unwrap_or_default();
                Task::new(format!("Create the role {role} on {node}"))
                    .set(setting.clone(), to.clone())
                    .set_all(
                        vec![(Setting::Owner(role.clone()), Value::Text(node.to_owned()))],
                        Lifecycle::Created,
                    )
                    .set_all(all.changes_of(Kind::Role, role, &is_simple_setting), Lifecycle::Created)
                    .after(NodesAdded, "")
                    .provides(RoleCreated, role)
            }
            Setting::Other { name, key: "", .. } if node_bringing_network(all, name).is_some() => continue,
            Setting::Other { name, key: "", .. } if is_new => {
                Task::new(format!("Connect the network {name}"))
                    .set(setting.clone(), to.clone())
                    .provides(NetworksConnected, "")
            }
            Setting::Other { name, key: "", .. } => Task::new(format!("Disconnect the network {name}"))
                .set(setting.clone(), to.clone())
                .after(NodesRemoved, ""),
            Setting::Other { kind: Kind::Resource, .. } if setting.effect().needs_restart() => continue,
            Setting::Other { name, .. }
                if setting.key() == Some(Key::Volumes) && disks.changes_letter(name) =>
            {
                continue;
            }
            Setting::Other { name, .. } => {
                let task = Task::new(setting.to_string().replacen("The", "Change the", 1))
                    .set(setting.clone(), to.clone());
                let cuts_a_node_off = setting.key() == Some(Key::NetworkNodes)
                    && nodes_of_network(all.current, name)
                        .iter()
                        .any(|node| !all.is_in_both(Kind::Node, node));
                if cuts_a_node_off { task.after(NodesRemoved, "") } else { task }
            }
            Setting::Witness => witness_task(all, to),
            _ => continue,
        });
    }
    tasks
}

/// Returns the node whose addition or removal also adds or removes a network. The cluster detects a network
/// by its adapters, and drops it with the last one.
fn node_bringing_network(all: &Differences<'_>, network: &str) -> Option<String> {
    let changing = |cluster: &LiveCluster| {
        let nodes = nodes_of_network(cluster, network);
        let mut in_order = cluster.description().names(Kind::Node);
        in_order.retain(|node| nodes.contains(node) && !all.is_in_both(Kind::Node, node));
        (nodes.len(), in_order)
    };
    if all.desired.description().has(Kind::Network, network) {
        let listed =
            Setting::Other { kind: Kind::Network, name: network.to_owned(), key: Key::NetworkNodes.name() };
        changing(&all.desired).1.pop().filter(|_| !all.desired.read(&listed).means(&Value::None))
    } else {
        let (count, mut leaving) = changing(all.current);
        (leaving.len() == count).then(|| leaving.pop()).flatten()
    }
}

fn networks_of_node(all: &Differences<'_>, node: &str) -> Vec<(Setting, Value)> {
    let is_carried = |setting: &Setting| {
        matches!(
            setting,
            Setting::Other { name, key: "", .. }
                if node_bringing_network(all, name).is_some_and(|one| same_name(&one, node))
        )
    };
    all.wanted.iter().filter(|(setting, _)| is_carried(setting)).cloned().collect()
}

/// Builds the task that sets the witness. Setting a share or cloud witness also creates its resource, and
/// replacing it removes that.
fn witness_task(all: &Differences<'_>, to: &Value) -> Task {
    let title =
        if *to == Value::None { "Remove the witness".to_owned() } else { format!("Make {to} the witness") };
    let mut task = Task::new(title).after(NodesAdded, "").provides(WitnessSet, "");
    if let Value::Witness(Witness::Share(_) | Witness::Cloud, old) = all.current.read(&Setting::Witness)
        && !all.is_in_both(Kind::Resource, &old)
    {
        task = task
            .set_all(all.settings_lost_with(Kind::Resource, &old), Lifecycle::Removed)
            .provides(Removed, &old);
    }
    task = task.set(Setting::Witness, to.clone());
    match to {
        Value::Witness(Witness::Disk | Witness::DiskOnly, disk) => task.after(Started, disk),
        Value::Witness(_, new) if !all.is_in_both(Kind::Resource, new) => {
            task.set_all(all.changes_of(Kind::Resource, new, &is_simple_setting), Lifecycle::Created)
        }
        _ => task,
    }
}

pub(super) fn setting_tasks(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for kind in [Kind::Cluster, Kind::Network, Kind::Node, Kind::Role] {
        for name in all.desired.description().names(kind).iter().filter(|name| all.is_in_both(kind, name)) {
            tasks.push(
                setting_task(name, all.changes_of(kind, name, &is_simple_setting))
                    .after(NodesAdded, "")
                    .provides(NodesFree, ""),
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
pub(super) fn move_tasks(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for role in all.desired.description().names(Kind::Role) {
        if all.current.availability_group_in(&role).is_some() {
            continue;
        }
        let owner = Setting::Owner(role.clone());
        let back = || {
            temporary_nodes(all, &role)
                .first()
                .and(all.current.owner(&role))
                .map(|node| Value::Text(node.to_owned()))
        };
        if let Some(node) = all.target(&owner).cloned().or_else(back) {
            tasks.push(
                Task::new(format!("Move the role {role} to {node}"))
                    .set(owner, node)
                    .after(RoleCreated, &role)
                    .after(RoleRegrouped, &role)
                    .provides(RolePlaced, &role)
                    .provides(NodesFree, ""),
            );
        }
    }
    tasks
}

pub(super) fn removal_tasks(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &all.wanted {
        let task = match (setting, to) {
            (Setting::Role(role), Value::None) => Task::new(format!("Remove the role {role}"))
                .set_all(all.settings_lost_with(Kind::Role, role), Lifecycle::Removed)
                .after(RoleEmptied, role)
                .provides(NodesFree, ""),
            (Setting::Node(node), _) if *to != Value::UP => match to {
                Value::None => Task::new(format!("Evict the node {node}"))
                    .set_all(all.settings_lost_with(Kind::Node, node), Lifecycle::Removed)
                    .after(InstancesRemoved, node)
                    .provides(NodesRemoved, ""),
                _ if *to == Value::PAUSED => Task::new(format!("Drain {node}")),
                _ => Task::new(format!("Stop the Cluster service on {node}")),
            }
            .after(NodesAdded, "")
            .after(NodesFree, "")
            .after(WitnessSet, ""),
            _ => continue,
        };
        let networks =
            if let Setting::Node(node) = setting { networks_of_node(all, node) } else { Vec::new() };
        tasks.push(task.set(setting.clone(), to.clone()).implying(networks));
    }
    tasks
}
