//! Plan tasks that move a cluster network to another subnet, one node after the other. Each role goes ahead to
//! a node that is there already, and gets its new addresses on the way.

use callboard_validator::change::{
    AVAILABLE_STORAGE, Adapter, AdapterSubnet, GroupOperation, Key, Kind, LiveCluster, Refusal, Setting,
    Value,
};
use callboard_validator::words::names::same_name;

use super::Task;
use super::phases::Sequence;
use crate::planner::differences::Differences;
use crate::planner::differences::replicas::availability_group_name;
use crate::planner::differences::subnets::SubnetMove;
use crate::planner::step::{Lifecycle, SettingChange};

/// Refuses to replace a listener again after the move to another subnet. A script does each piece of work only once.
pub(super) fn require_one_replacement(first: &[Task], rest: &[Task]) -> Result<(), Refusal> {
    fn removed_listeners(tasks: &[Task]) -> impl Iterator<Item = &str> {
        tasks.iter().flat_map(|task| &task.writes).filter_map(|(setting, ..)| match setting {
            Setting::GroupTaskDone(work)
                if let GroupOperation::RemoveListener(listener) = &work.operation =>
            {
                Some(&*listener.name)
            }
            _ => None,
        })
    }
    let earlier = Vec::from_iter(removed_listeners(first));
    removed_listeners(rest).find(|name| earlier.iter().any(|other| same_name(name, other))).map_or(Ok(()), |name| {
        Err(Refusal(format!(
            "the listener {name} would be replaced twice; make two plans: one for the other changes, and then one for the subnet"
        )))
    })
}

pub(super) fn move_nodes(sequence: &mut Sequence, differences: &Differences) {
    for change in &differences.subnet_moves {
        let (mut nodes, mut outdated) = (sequence.nodes_in_order(), Vec::new());
        nodes.retain(|node| sequence.cluster.nodes_of_network(&change.old_network).contains(node));
        for node in &nodes {
            let start = sequence.cluster.clone();
            let must_leave = |role: &String| {
                start.owner(role) == Some(node)
                    && start.is_client_network(&change.old_network)
                    && !same_name(role, AVAILABLE_STORAGE)
            };
            // A group whose primary is a failover cluster instance goes where that goes (`ag:AG-92`).
            let follows_instance = |role: &String| {
                start
                    .availability_group_in_role(role)
                    .is_some_and(|group| group.clustered_primary().is_some())
            };
            let roles = start.description().names(Kind::Role).into_iter();
            for role in roles.filter(|role| must_leave(role) && !follows_instance(role)) {
                move_role_away(sequence, &differences.desired, change, &role, node);
            }
            outdated = replaced_addresses(&sequence.cluster, change);
            sequence.push(adapter_task(differences, change, node));
            extend_listeners(sequence, &differences.desired, change, node);
        }
        if !outdated.is_empty() {
            remove_addresses(sequence, change, &outdated);
        }
    }
}

/// Removes the addresses of a subnet that the last node has left. SQL Server would not take them back.
fn remove_addresses(sequence: &mut Sequence, change: &SubnetMove, outdated: &[String]) {
    let mut steps = sequence.steps_to(sequence.cluster.snapshot().without_resources(outdated));
    let is_statement = |one: &SettingChange| matches!(one.setting, Setting::GroupTaskDone(_));
    if let Some(step) = steps.iter_mut().find(|step| step.changes.iter().any(is_statement)) {
        step.point_of_no_return = Some(format!(
            "SQL Server gives a listener no address in {}, where no node is",
            change.old_prefix
        ));
    }
    sequence.append(&steps);
}

/// Gives their new addresses to the listeners that can follow to a moved node, before any role relies on it.
fn extend_listeners(sequence: &mut Sequence, desired: &LiveCluster, change: &SubnetMove, node: &str) {
    let (start, first) = (sequence.cluster.clone(), sequence.task_count());
    for address in start.addresses_in(&change.old_network) {
        let role = start.description().role_of(&address);
        let Some(group) = start.availability_group_in_role(role) else { continue };
        let has_replica =
            start.node(node).is_ok_and(|id| group.estate.replica_able_to_run_on(group.group, id).is_some());
        if has_replica && !start.nodes_of_network(&change.old_network).is_empty() {
            let now = sequence.cluster.snapshot();
            let goal = now.with_listener_addresses_added(availability_group_name(group), desired);
            sequence.append(&sequence.steps_to(goal));
        }
    }
    // Until its listener has the address, no group can fail over to that node.
    sequence.join_from(first, format!("Give the listeners their addresses in {}", change.new_prefix));
}

/// Lists the addresses in the old network whose role has one in the new network too.
fn replaced_addresses(cluster: &LiveCluster, change: &SubnetMove) -> Vec<String> {
    let role = |address: &str| cluster.description().role_of(address);
    let (mut old, new) =
        (cluster.addresses_in(&change.old_network), cluster.addresses_in(&change.new_network));
    old.retain(|address| new.iter().any(|other| role(other) == role(address)));
    old
}

fn move_role_away(
    sequence: &mut Sequence,
    desired: &LiveCluster,
    change: &SubnetMove,
    role: &str,
    node: &str,
) {
    let cluster = sequence.cluster.clone();
    let mut addresses = cluster.addresses_in(&change.old_network);
    addresses.retain(|address| same_name(cluster.description().role_of(address), role));
    let moved = cluster.nodes_of_network(&change.new_network);
    let mut targets = sequence.other_nodes(role, node);
    // A synchronous replica takes over without a change of modes, and a moved node saves a second move.
    let is_asynchronous = |target: &String| {
        let (group, id) = cluster.availability_group_in_role(role).zip(cluster.node(target).ok())?;
        Some(!group.is_synchronous(group.replica_on_node(id)?))
    };
    targets.sort_by_key(|target| (is_asynchronous(target), !moved.contains(target)));
    let now = cluster.snapshot();
    // SQL Server wants an address for the subnet of each replica, so a listener keeps its old one for now.
    let readdressed = match cluster.availability_group_in_role(role) {
        _ if addresses.is_empty() => now.clone(),
        Some(group) => now.with_listener_addresses_added(availability_group_name(group), desired),
        None => now.with_addresses_of(role, desired),
    };
    if !targets
        .iter()
        .any(|target| sequence.reach(if moved.contains(target) { &readdressed } else { &now }, role, target))
    {
        take_offline(sequence, &addresses);
    }
}

/// Stops the addresses of a role that can run nowhere else. The last phase changes and starts them.
fn take_offline(sequence: &mut Sequence, addresses: &[String]) {
    let stop = |cluster: LiveCluster, address: &String| {
        SettingChange::simulate(
            &cluster,
            &Setting::State(address.clone()),
            &Value::OFFLINE,
            Lifecycle::Kept,
            &[],
        )
        .map_or(cluster, |change| change.cluster_after)
    };
    let stopped = addresses.iter().fold(sequence.cluster.clone(), stop);
    sequence.append(&sequence.steps_to(stopped.snapshot()));
}

fn adapter_task(differences: &Differences, change: &SubnetMove, node: &str) -> Task {
    let of_node = |cluster: &LiveCluster| cluster.description().value(node, Key::Subnet).clone();
    // The key describes the address for clients, and keeps its value if the desired estate leaves it out.
    let wanted = Some(of_node(&differences.desired))
        .filter(|wanted| !wanted.is_null() && differences.current.is_client_network(&change.old_network));
    let subnets = [
        AdapterSubnet {
            prefix: change.old_prefix.clone(),
            network: change.old_network.clone(),
            of_node: of_node(&differences.current),
        },
        AdapterSubnet {
            prefix: change.new_prefix.clone(),
            network: change.new_network.clone(),
            of_node: wanted.unwrap_or_else(|| of_node(&differences.current)),
        },
    ];
    Task::new(format!("Give {node} an address in {}", change.new_prefix)).with_write(
        Setting::Adapter(Box::new(Adapter { node: node.to_owned(), subnets })),
        Value::Text(change.new_prefix.clone()),
    )
}
