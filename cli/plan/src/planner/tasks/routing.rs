//! Plan tasks for the routing lists of a group. SQL Server takes a list only once each of its replicas is in
//! the group and has an address (`ag:AG-134`).

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_validator::change::{Key, LiveCluster, ReplicaOperation, RoutingList};
use serde_json::Value as Json;

use super::Task;
use super::replicas::replica_task;
use crate::planner::differences::Differences;
use crate::planner::differences::replicas::availability_group_name;

/// The changes of routing lists, by their place among the other tasks of the group.
#[derive(Default)]
pub(super) struct RoutingTasks {
    /// The lists of today's replicas. They come before any removal, so that an undo can restore them.
    pub(super) before_removals: Vec<Task>,
    /// The lists of new replicas, and those that name one.
    pub(super) after_additions: Vec<Task>,
}

impl RoutingTasks {
    pub(super) fn of(differences: &Differences, old: AvailabilityGroupView<'_>) -> RoutingTasks {
        let Differences { current, desired, .. } = differences;
        let group = availability_group_name(old);
        let mut tasks = RoutingTasks::default();
        let Some(new) = desired.availability_group(group) else { return tasks };
        let has = |cluster: &LiveCluster, replica: &str| cluster.find_replica(group, replica).is_ok();
        for id in new.group.replicas.iter().copied() {
            let name = new.estate.replicas[id].server_name.as_str();
            let [from, to] =
                [current, desired].map(|one| &one.description().replica_table(group, name)[Key::RoutingList]);
            let list =
                RoutingList::read(if to.is_null() { from } else { to }).filtered(|one| has(desired, one));
            if list.0.is_empty() && from.is_null() || is_same(from, &list) {
                continue;
            }
            let operation = ReplicaOperation::SetEstateKey {
                key: Key::RoutingList,
                from: from.clone(),
                to: list.to_json(),
            };
            let task = replica_task(new, id, operation);
            if list.names().chain([name]).all(|one| has(current, one)) {
                tasks.before_removals.push(task);
            } else {
                tasks.after_additions.push(task);
            }
        }
        tasks
    }
}

fn is_same(stated: &Json, list: &RoutingList) -> bool {
    RoutingList::read(stated).to_string().eq_ignore_ascii_case(&list.to_string())
}
