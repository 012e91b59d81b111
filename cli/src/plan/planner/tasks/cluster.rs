//! Tasks for nodes, networks, roles and the witness.

use callboard_validator::change::{Key, Kind, LiveCluster, Setting, Value, Witness};
use callboard_validator::words::names::same_name;

use super::Milestone::*;
use super::disks::DiskWork;
use super::regrouping::visits;
use super::{Task, is_plain, setting_task};
use crate::plan::planner::addresses::nodes_of_network;
use crate::plan::planner::differences::Differences;
use crate::plan::planner::step::Tie;

pub(super) fn additions(all: &Differences<'_>, disks: &DiskWork) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &all.wanted {
        let is_new = all.current.read(setting) == Value::None;
        tasks.push(match setting {
            Setting::Node(node) if is_new => Task::new(format!("Add the node {node}"))
                .set(setting.clone(), Value::UP)
                .implying(networks_with(all, node))
                .set_all(all.wanted_of(Kind::Node, node, &is_plain), Tie::Creation)
                .after(NetworksConnected, "")
                .gives(NodeJoined, node)
                .gives(NodesAdded, ""),
            Setting::Node(node) if *to == Value::UP => {
                Task::new(format!("Bring {node} back")).set(setting.clone(), Value::UP).gives(NodesAdded, "")
            }
            Setting::Role(role) if is_new => {
                // Windows chooses the first owner, so the plan sets it at once.
                let node = visits(all, role).first().copied().or(all.desired.owner(role)).unwrap_or_default();
                Task::new(format!("Create the role {role} on {node}"))
                    .set(setting.clone(), to.clone())
                    .set_all(
                        vec![(Setting::Owner(role.clone()), Value::Text(node.to_owned()))],
                        Tie::Creation,
                    )
                    .set_all(all.wanted_of(Kind::Role, role, &is_plain), Tie::Creation)
                    .after(NodesAdded, "")
                    .gives(RoleCreated, role)
            }
            Setting::Other { name, key: "", .. } if carrier(all, name).is_some() => continue,
            Setting::Other { name, key: "", .. } if is_new => {
                Task::new(format!("Connect the network {name}"))
                    .set(setting.clone(), to.clone())
                    .gives(NetworksConnected, "")
            }
            Setting::Other { name, key: "", .. } => Task::new(format!("Disconnect the network {name}"))
                .set(setting.clone(), to.clone())
                .after(NodesRemoved, ""),
            Setting::Other { kind: Kind::Resource, .. } if setting.effect().needs_restart() => continue,
            Setting::Other { name, .. } if setting.key() == Some(Key::Volumes) && disks.reletters(name) => {
                continue;
            }
            Setting::Other { name, .. } => {
                let task = Task::new(setting.to_string().replacen("The", "Change the", 1))
                    .set(setting.clone(), to.clone());
                let cuts_a_node_off = setting.key() == Some(Key::NetworkNodes)
                    && nodes_of_network(all.current, name).iter().any(|node| !all.stays(Kind::Node, node));
                if cuts_a_node_off { task.after(NodesRemoved, "") } else { task }
            }
            Setting::Witness => witness(all, to),
            _ => continue,
        });
    }
    tasks
}

/// The node with which a network comes or goes. The cluster finds a network by its adapters, and drops it with the last one.
fn carrier(all: &Differences<'_>, network: &str) -> Option<String> {
    let changing = |cluster: &LiveCluster| {
        let nodes = nodes_of_network(cluster, network);
        let mut in_order = cluster.description().names(Kind::Node);
        in_order.retain(|node| nodes.contains(node) && !all.stays(Kind::Node, node));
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

fn networks_with(all: &Differences<'_>, node: &str) -> Vec<(Setting, Value)> {
    let is_carried = |setting: &Setting| matches!(setting, Setting::Other { name, key: "", .. } if carrier(all, name).is_some_and(|one| same_name(&one, node)));
    all.wanted.iter().filter(|(setting, _)| is_carried(setting)).cloned().collect()
}

/// The resource of a share or a cloud witness comes and goes with the setting.
fn witness(all: &Differences<'_>, to: &Value) -> Task {
    let title =
        if *to == Value::None { "Remove the witness".to_owned() } else { format!("Make {to} the witness") };
    let mut task = Task::new(title).after(NodesAdded, "").gives(WitnessSet, "");
    if let Value::Witness(Witness::Share(_) | Witness::Cloud, old) = all.current.read(&Setting::Witness)
        && !all.stays(Kind::Resource, &old)
    {
        task = task.set_all(all.lost_with(Kind::Resource, &old), Tie::Removal).gives(Removed, &old);
    }
    task = task.set(Setting::Witness, to.clone());
    match to {
        Value::Witness(Witness::Disk | Witness::DiskOnly, disk) => task.after(Started, disk),
        Value::Witness(_, new) if !all.stays(Kind::Resource, new) => {
            task.set_all(all.wanted_of(Kind::Resource, new, &is_plain), Tie::Creation)
        }
        _ => task,
    }
}

pub(super) fn settings(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for kind in [Kind::Cluster, Kind::Network, Kind::Node, Kind::Role] {
        for name in all.desired.description().names(kind).iter().filter(|name| all.stays(kind, name)) {
            tasks.push(
                setting_task(name, all.wanted_of(kind, name, &is_plain))
                    .after(NodesAdded, "")
                    .gives(NodesFree, ""),
            );
        }
    }
    // One node gets its vote before another loses it.
    tasks.sort_by_key(|task| matches!(task.writes[..], [(Setting::Property(_, property), Value::Number(0), _)] if property.of == Kind::Node));
    tasks
}

/// Each role to where it is wanted, or back to where it was before it met another. Availability groups fail over in `replicas`.
pub(super) fn moves(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for role in all.desired.description().names(Kind::Role) {
        if all.current.availability_group_in(&role).is_some() {
            continue;
        }
        let owner = Setting::Owner(role.clone());
        let back = || {
            visits(all, &role).first().and(all.current.owner(&role)).map(|node| Value::Text(node.to_owned()))
        };
        if let Some(node) = all.target(&owner).cloned().or_else(back) {
            tasks.push(
                Task::new(format!("Move the role {role} to {node}"))
                    .set(owner, node)
                    .after(RoleCreated, &role)
                    .after(RoleRegrouped, &role)
                    .gives(RolePlaced, &role)
                    .gives(NodesFree, ""),
            );
        }
    }
    tasks
}

pub(super) fn removals(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &all.wanted {
        let task = match (setting, to) {
            (Setting::Role(role), Value::None) => Task::new(format!("Remove the role {role}"))
                .set_all(all.lost_with(Kind::Role, role), Tie::Removal)
                .after(RoleEmptied, role)
                .gives(NodesFree, ""),
            (Setting::Node(node), _) if *to != Value::UP => match to {
                Value::None => Task::new(format!("Evict the node {node}"))
                    .set_all(all.lost_with(Kind::Node, node), Tie::Removal)
                    .after(InstancesRemoved, node)
                    .gives(NodesRemoved, ""),
                _ if *to == Value::PAUSED => Task::new(format!("Drain {node}")),
                _ => Task::new(format!("Stop the Cluster service on {node}")),
            }
            .after(NodesAdded, "")
            .after(NodesFree, "")
            .after(WitnessSet, ""),
            _ => continue,
        };
        let networks = if let Setting::Node(node) = setting { networks_with(all, node) } else { Vec::new() };
        tasks.push(task.set(setting.clone(), to.clone()).implying(networks));
    }
    tasks
}
