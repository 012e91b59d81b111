//! Plan tasks that update and restart one node after the other.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::decisions::availability::upgrade::{UpgradeStep, rolling_upgrade};
use callboard_sim::model::availability_group::ModeChange;
use callboard_sim::model::ids::ReplicaId;
use callboard_validator::change::{LiveCluster, Setting, Value};

use super::phases::{OrderTasks, repeat};
use super::replicas::{failover_task, set_mode_task};
use super::{Task, order_sequentially};
use crate::planner::differences::Differences;
use crate::planner::differences::replicas::availability_groups;
use crate::planner::series::GroupOrder;
use crate::planner::step::PlanStep;

/// Builds the tasks that patch one node after the other.
pub(crate) fn rolling_patch_tasks(cluster: &LiveCluster, order: GroupOrder) -> Vec<Task> {
    let estate = cluster.estate();
    let mut steps = rolling_upgrade(estate, cluster.simulation().world(), &[]);

    // The failover modes of a group are set in the order of the nodes.
    let place = |step: &UpgradeStep| match *step {
        UpgradeStep::SetReplicaMode(replica, ModeChange::Failover(_)) => {
            Some((estate.replicas[replica].availability_group, estate.replica_nodes(replica).iter().next()))
        }
        _ => None,
    };
    for run in steps.chunk_by_mut(|a, b| place(a).is_some() && place(b).is_some()) {
        run.sort_by_key(place);
    }

    order_sequentially("patch", order.arrange(cluster, rolling_upgrade_tasks(cluster, steps)))
}

/// Adds to the tasks of a patch the moves that return each role to the node on which it began. The moves of each drain
/// become steps too, so that a rollback takes them back.
pub(crate) fn with_failback(tasks: Vec<Task>, differences: &Differences, order: OrderTasks) -> Vec<Task> {
    let steps = order(tasks.clone(), differences).unwrap_or_default();
    let Some(end) = steps.last().map(PlanStep::cluster_after) else { return tasks };

    let mut all = Vec::new();
    for step in &steps {
        if step.last_change().to == Value::PAUSED {
            all.extend(moves_between(step.cluster_before(), step.cluster_after()));
        }
        all.push(repeat(step));
    }
    all.extend(moves_between(end, &differences.current));
    order_sequentially("patch", all)
}

/// Builds the tasks that give the roles of `from` the owners that they have in `to`.
fn moves_between(from: &LiveCluster, to: &LiveCluster) -> Vec<Task> {
    let roles = from.estate().groups.iter().filter(|role| !role.core && !role.is_available_storage);
    let moves = roles.filter_map(|role| {
        let node = to.owner(&role.name).filter(|node| from.owner(&role.name) != Some(node))?;
        match from.availability_group_in_role(&role.name) {
            // It goes where its instance goes (`ag:AG-92`).
            Some(group) if group.clustered_primary().is_some() => None,
            Some(group) => Some(failover_task(group, node)),
            None => Some(move_task(&role.name, node)),
        }
    });
    moves.collect()
}

fn move_task(role: &str, node: &str) -> Task {
    Task::new(format!("Move the role {role} to {node}"))
        .with_write(Setting::Owner(role.to_owned()), Value::Text(node.to_owned()))
}

/// Builds the drain, update and resume tasks for one node; none if the node is down.
fn node_patch_tasks(cluster: &LiveCluster, node: &str) -> Vec<Task> {
    let state = Setting::Node(node.to_owned());
    match cluster.read(&state) {
        was if was == Value::DOWN => Vec::new(),
        was => vec![
            Task::new(format!("Drain {node}")).with_write(state.clone(), Value::PAUSED),
            Task::new(format!("Update and restart {node}"))
                .with_write(Setting::Update(node.to_owned()), Value::DONE),
            Task::new(format!("Resume {node}")).with_write(state, was),
        ],
    }
}

fn replica_node_name(group: AvailabilityGroupView<'_>, replica: ReplicaId) -> &str {
    &group.estate.cluster.nodes[group.replica_node(replica)].name
}

/// Builds the tasks of a rolling upgrade, with the same steps as `what-if patch` (`ag:AG-100`).
fn rolling_upgrade_tasks(cluster: &LiveCluster, steps: Vec<UpgradeStep>) -> Vec<Task> {
    let estate = cluster.estate();
    let group_of = |replica: ReplicaId| {
        availability_groups(cluster)
            .find(|one| one.group.replicas.contains(&replica))
            .expect("a replica has a group")
    };
    let mut tasks = Vec::new();
    for step in steps {
        match step {
            UpgradeStep::SetReplicaMode(replica, to) => {
                tasks.push(set_mode_task(group_of(replica), replica, to));
            }
            UpgradeStep::FailOver(replica) => {
                let group = group_of(replica);
                tasks.push(failover_task(group, replica_node_name(group, replica)));
            }
            UpgradeStep::MoveClusteredInstance(role, node) => {
                tasks.push(move_task(&estate.groups[role].name, &estate.cluster.nodes[node].name));
            }
            UpgradeStep::PatchNode(node) => {
                tasks.extend(node_patch_tasks(cluster, &estate.cluster.nodes[node].name));
            }
        }
    }
    tasks
}
