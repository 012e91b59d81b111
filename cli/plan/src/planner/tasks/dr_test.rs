//! Plan tasks that fail roles over for a DR test, pause, and put everything back.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::availability_group::ModeChange;
use callboard_sim::model::ids::{NodeId, ReplicaId};
use callboard_validator::change::{LiveCluster, Setting, Value};

use super::replicas::{
    TO_ASYNCHRONOUS_COMMIT, TO_MANUAL_FAILOVER, TO_SYNCHRONOUS_COMMIT, failover_task, opposite_mode,
    set_mode_task,
};
use super::{Task, order_sequentially};
use crate::planner::differences::replicas::availability_group_name;
use crate::planner::dr_test::{DrTest, TestMove};
use crate::planner::series::GroupOrder;

/// Builds the tasks of a test. The failback reverses the earlier steps, last one first.
pub(crate) fn dr_test_tasks(cluster: &LiveCluster, test: &DrTest, order: GroupOrder) -> Vec<Task> {
    if test.moves.is_empty() {
        return Vec::new();
    }
    let estate = cluster.estate();
    let group_of = |one: &TestMove| cluster.availability_group_in_role(&estate.groups[one.role].name);
    let mut modes = Vec::new();
    for one in &test.moves {
        if let Some(group) = group_of(one) {
            modes.extend(
                mode_changes(cluster, group, one.target)
                    .into_iter()
                    .map(|(replica, to)| (group, replica, to)),
            );
        }
    }
    // A group leaves a failover cluster instance before that moves, or it would be interrupted twice.
    let mut moves: Vec<&TestMove> = test.moves.iter().collect();
    moves.sort_by_key(|one| group_of(one).is_none());
    let move_task = |one: &TestMove, node: NodeId, is_return: bool| {
        let (role, node) = (&estate.groups[one.role].name, &estate.cluster.nodes[node].name);
        let move_role =
            |title| Task::new(title).with_write(Setting::Owner(role.clone()), Value::Text(node.clone()));
        match (group_of(one), is_return) {
            (Some(group), false) => failover_task(group, node),
            (Some(group), true) => {
                move_role(format!("Fail {} back to {node}", availability_group_name(group)))
            }
            (None, false) => move_role(format!("Move the role {role} to {node}")),
            (None, true) => move_role(format!("Move the role {role} back to {node}")),
        }
    };

    let arranged = |is_return: bool| {
        let modes = modes.iter().map(|&(group, replica, to)| {
            set_mode_task(group, replica, if is_return { opposite_mode(to) } else { to })
        });
        let moves =
            moves.iter().map(|one| move_task(one, if is_return { one.home } else { one.target }, is_return));
        order.arrange(cluster, modes.chain(moves).collect())
    };
    let mut tasks = arranged(false);
    tasks.push(
        Task::new("Test the applications".to_owned()).with_write(Setting::ApplicationTest, Value::DONE),
    );
    tasks.extend(arranged(true).into_iter().rev());
    order_sequentially("DR test", tasks)
}

/// Returns the changes that make the primary and the replica on `target` synchronous. If the version allows no
/// more synchronous replicas, others make room for that time (`ag:AG-02`).
fn mode_changes(
    cluster: &LiveCluster,
    group: AvailabilityGroupView<'_>,
    target: NodeId,
) -> Vec<(ReplicaId, ModeChange)> {
    let Some(target) = group.estate.replica_able_to_run_on(group.group, target) else { return Vec::new() };
    let mut promoted = vec![group.primary(), target];
    promoted.retain(|replica| !group.is_synchronous(*replica));
    let is_automatic = |replica: ReplicaId| group.world.replica(replica).modes.is_automatic();
    let mut others: Vec<ReplicaId> =
        group.secondaries().filter(|replica| *replica != target && group.is_synchronous(*replica)).collect();
    others.sort_by_cached_key(|one| {
        (is_automatic(*one), group.estate.replicas[*one].server_name.to_lowercase())
    });
    let limit = cluster.replica_limits(availability_group_name(group)).max_synchronous_replicas;
    let excess = if promoted.is_empty() { 0 } else { (others.len() + 2).saturating_sub(limit) };

    let mut changes = Vec::new();
    for replica in others.into_iter().take(excess) {
        changes.extend(is_automatic(replica).then_some((replica, TO_MANUAL_FAILOVER)));
        changes.push((replica, TO_ASYNCHRONOUS_COMMIT));
    }
    changes.extend(promoted.into_iter().map(|replica| (replica, TO_SYNCHRONOUS_COMMIT)));
    changes
}
