//! Plan tasks outside the cluster: at a load balancer, and in the network of Azure or AWS.
//!
//! They follow from what the cluster needs there before and after its own steps, so no kind of change is
//! overlooked. What is new comes before the first step, and what is old goes after the last. Only what exists
//! once must change in between.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::platform::Platform;
use callboard_validator::change::{CloudNeed, CloudTask, LiveCluster, Setting, Value};
use callboard_validator::words::names::same_name;

use super::phases::{OrderTasks, repeat};
use super::{Task, order_sequentially};
use crate::planner::cloud::{self, ClusterAddress};
use crate::planner::differences::Differences;
use crate::planner::step::PlanStep;

/// Returns the tasks with those outside the cluster among them. Their places depend on the order of the steps.
pub(super) fn with_cloud_tasks(tasks: Vec<Task>, differences: &Differences, order: OrderTasks) -> Vec<Task> {
    let platform = match differences.desired.estate().cluster.platform {
        Platform::OnPremises => differences.current.estate().cluster.platform,
        cloud => cloud,
    };
    let old = cloud::needs(&differences.current, platform);
    if old == cloud::needs(&differences.desired, platform) {
        return tasks;
    }
    let Some(steps) = order(tasks.clone(), differences) else { return tasks };
    let steps = &steps[differences.renames.len()..];
    let Some(last) = steps.last() else { return tasks };
    let mut outside = place_changes(&old, &cloud::needs(last.cluster_after(), platform), steps, platform);
    if outside.is_empty() {
        return tasks;
    }
    let mut all = Vec::new();
    for at in 0..=steps.len() {
        all.extend(outside.remove(&at).into_iter().flatten().map(cloud_task));
        all.extend(steps.get(at).map(repeat));
    }
    order_sequentially("cloud", all)
}

/// Returns the work outside the cluster, by the number of steps that come before it.
fn place_changes(
    old: &BTreeSet<CloudNeed>,
    new: &BTreeSet<CloudNeed>,
    steps: &[PlanStep],
    platform: Platform,
) -> BTreeMap<usize, Vec<CloudTask>> {
    let mut placed: BTreeMap<usize, Vec<CloudTask>> = BTreeMap::new();
    let mut removed: Vec<CloudNeed> = old.difference(new).cloned().collect();
    // Other programs may use a port, so no rule for one is taken away.
    removed.retain(|need| !matches!(need, CloudNeed::Port(_)));
    let mut additions: BTreeMap<usize, Vec<CloudNeed>> = BTreeMap::new();
    for need in new.difference(old).cloned() {
        let Some(rival) = removed.iter().position(|other| excludes(&need, other)) else {
            additions.entry(earliest_place(&need, steps)).or_default().push(need);
            continue;
        };
        let rival = removed.remove(rival);
        // An address that several nodes may use stays with the one that has it.
        if [&need, &rival].iter().any(|one| matches!(one, CloudNeed::Address { node: None, .. })) {
            continue;
        }
        let at = switch_place(&rival, &need, steps, platform);
        placed.entry(at).or_default().push(CloudTask { platform, removed: vec![rival], added: vec![need] });
    }
    for (at, added) in additions {
        placed.entry(at).or_default().insert(0, CloudTask { platform, removed: Vec::new(), added });
    }
    if !removed.is_empty() {
        // What refers to another part goes first.
        removed.reverse();
        placed.entry(steps.len()).or_default().push(CloudTask { platform, removed, added: Vec::new() });
    }
    placed
}

/// Returns true if two needs cannot be met at once: an address has one probe, and one network interface.
fn excludes(one: &CloudNeed, other: &CloudNeed) -> bool {
    match (one, other) {
        (CloudNeed::Probe { address, .. }, CloudNeed::Probe { address: same, .. })
        | (CloudNeed::Address { address, .. }, CloudNeed::Address { address: same, .. }) => address == same,
        _ => false,
    }
}

/// Returns the number of steps before an addition. A node takes an address only once it is in its subnet.
fn earliest_place(need: &CloudNeed, steps: &[PlanStep]) -> usize {
    let CloudNeed::Address { node: owner, .. } = need else { return 0 };
    let moves_owner = |step: &PlanStep| match &step.last_change().setting {
        Setting::Adapter(adapter) => owner.as_ref().is_none_or(|owner| same_name(owner, &adapter.node)),
        _ => false,
    };
    steps.iter().position(moves_owner).map_or(0, |at| at + 1)
}

/// Returns the number of steps before a switch: it comes right before the step that ends the use of `old`.
fn switch_place(old: &CloudNeed, new: &CloudNeed, steps: &[PlanStep], platform: Platform) -> usize {
    let has_switched = |cluster: &LiveCluster| match (old, new) {
        (CloudNeed::Address { address, node: Some(from) }, CloudNeed::Address { node: Some(to), .. }) => {
            ClusterAddress::all(cluster)
                .filter(|one| one.address == address)
                .any(|one| !one.nodes.contains(&from.as_str()) || cluster.owner(one.role()) == Some(to))
        }
        _ => cloud::needs(cluster, platform).contains(new),
    };
    steps.iter().position(|step| has_switched(step.cluster_after())).unwrap_or(steps.len())
}

fn cloud_task(task: CloudTask) -> Task {
    let parts = || task.removed.iter().chain(&task.added);
    let network = format!("the network in {}", task.platform.title());
    let place = if parts().all(CloudNeed::is_of_load_balancer) {
        "the load balancer".to_owned()
    } else if parts().any(CloudNeed::is_of_load_balancer) {
        format!("the load balancer and {network}")
    } else {
        network
    };
    let title = match (&task.removed[..], &task.added[..]) {
        ([], _) => format!("Prepare {place}"),
        (_, []) => format!("Clean up {place}"),
        (_, [new, ..]) => format!("Switch {place} to {new}"),
    };
    Task::new(title).with_write(Setting::CloudTaskDone(Box::new(task)), Value::DONE)
}
