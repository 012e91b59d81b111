//! Plans a change in phases. A move to another subnet and an upgrade take the nodes one by one in a fixed
//! order, and are planned first. The other tasks then lead from the state that they leave to the desired
//! estate, so they also bring the roles and the modes of the replicas back.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::decisions::availability::upgrade::{UpgradeStep, rolling_upgrade};
use callboard_sim::model::ids::NodeId;
use callboard_validator::change::{
    AVAILABLE_STORAGE, ClusterDescription, Key, Kind, LiveCluster, Refusal, Setting, Value,
};
use callboard_validator::words::names::same_name;

use super::Milestone::PhaseDone;
use super::{Task, build_tasks, cloud, groups, order_sequentially, releases, repairs, spns, subnets};
use crate::planner::differences::Differences;
use crate::planner::differences::replicas::{availability_groups, group_role_name};
use crate::planner::step::{Lifecycle, PlanStep, SettingChange};

/// The next stage, which puts the tasks of a phase in order; `None` if one of them cannot be done.
pub(super) type OrderTasks = fn(Vec<Task>, &Differences) -> Option<Vec<PlanStep>>;

/// Tasks in a fixed order, with the cluster that they leave.
pub(super) struct Sequence {
    pub(super) cluster: LiveCluster,
    tasks: Vec<Task>,
    order: OrderTasks,
}

fn offline_count(cluster: &LiveCluster) -> usize {
    cluster.simulation().availability().offline().count()
}

/// Returns the task that makes the changes of a step again.
pub(super) fn repeat(step: &PlanStep) -> Task {
    let empty = Task { point_of_no_return: step.point_of_no_return.clone(), ..Task::new(step.title.clone()) };
    step.changes.iter().fold(empty, |task, change| {
        task.with_writes(vec![(change.setting.clone(), change.to.clone())], change.lifecycle)
            .with_implied_settings(change.implied_writes())
    })
}

impl Sequence {
    /// Appends a task. If the cluster refuses it, the next stage finds and reports that.
    pub(super) fn push(&mut self, task: Task) {
        for (setting, to, lifecycle) in &task.writes {
            if let Ok(change) = SettingChange::simulate(&self.cluster, setting, to, *lifecycle, &[]) {
                self.cluster = change.cluster_after;
            }
        }
        self.tasks.push(task);
    }

    pub(super) fn task_count(&self) -> usize {
        self.tasks.len()
    }

    /// Makes one step of the tasks from a position on, if they concern several groups.
    pub(super) fn join_from(&mut self, first: usize, title: String) {
        let writes = Vec::from_iter(self.tasks[first..].iter().flat_map(|task| &task.writes));
        if writes.iter().filter(|(setting, ..)| matches!(setting, Setting::GroupTaskDone(_))).count() < 2 {
            return;
        }
        let joined = self.tasks.drain(first..).reduce(Task::followed_by);
        self.tasks.extend(joined.map(|task| Task { title, ..task }));
    }

    /// Returns the steps that lead to an estate on the way; none if one of them cannot be done.
    pub(super) fn steps_to(&self, goal: ClusterDescription) -> Vec<PlanStep> {
        LiveCluster::new(goal, ClusterDescription::default())
            .and_then(|goal| Differences::between(&self.cluster, &goal, &[]))
            .ok()
            .and_then(|differences| (self.order)(build_tasks(&differences), &differences))
            .unwrap_or_default()
    }

    pub(super) fn append(&mut self, steps: &[PlanStep]) {
        if let Some(last) = steps.last() {
            self.cluster = last.cluster_after().clone();
        }
        self.tasks.extend(steps.iter().map(repeat));
    }

    /// Appends the steps that lead to an estate with a role on another node, unless they fail or leave
    /// something offline. Returns whether it did.
    pub(super) fn reach(&mut self, estate: &ClusterDescription, role: &str, node: &str) -> bool {
        let mut moving = self.roles_following(role);
        moving.push(role);
        let goal = moving
            .into_iter()
            .try_fold(estate.clone(), |goal, role| goal.with_value(role, Key::OwnerNode, node.into()));
        let steps = goal.map_or_default(|goal| self.steps_to(goal));
        let works = steps
            .last()
            .is_some_and(|last| offline_count(last.cluster_after()) <= offline_count(&self.cluster));
        if works {
            self.append(&steps);
        }
        works
    }

    /// Returns the roles of the groups whose primary is the failover cluster instance in `role` (`ag:AG-92`).
    fn roles_following(&self, role: &str) -> Vec<&str> {
        let follows = |group: &AvailabilityGroupView<'_>| {
            let instance = group.clustered_primary().map(|sql| &group.estate.resources[sql].name);
            instance.is_some_and(|name| same_name(self.cluster.description().role_of(name), role))
        };
        availability_groups(&self.cluster).filter(follows).map(group_role_name).collect()
    }

    /// Appends the move of a role from `node` to the first other node on which it works, if there is one.
    pub(super) fn move_role_off(&mut self, role: &str, node: &str) {
        let owner = Setting::Owner(role.to_owned());
        let works_on = |node: &Value| {
            SettingChange::simulate(&self.cluster, &owner, node, Lifecycle::Kept, &[])
                .is_ok_and(|change| offline_count(&change.cluster_after) <= offline_count(&self.cluster))
        };
        if let Some(node) = self.other_nodes(role, node).into_iter().map(Value::Text).find(works_on) {
            self.push(Task::new(format!("Move the role {role} to {node}")).with_write(owner, node));
        }
    }

    /// Lists the nodes other than `node`, those with the newest Windows first, and then in the role's order of
    /// preference.
    pub(super) fn other_nodes(&self, role: &str, node: &str) -> Vec<String> {
        let preferred = self.cluster.read(&Setting::PreferredOwners(role.to_owned())).names();
        let mut others: Vec<_> =
            self.cluster.estate().cluster.nodes.iter().filter(|other| other.name != node).collect();
        others.sort_by_key(|other| {
            let preference = preferred.iter().position(|one| same_name(one, &other.name));
            (std::cmp::Reverse(other.windows), preference.unwrap_or(preferred.len()))
        });
        others.into_iter().map(|other| other.name.clone()).collect()
    }

    /// Lists the nodes in the order of their turns: primaries last, synchronous secondaries before them, and
    /// otherwise the least busy first, so that most roles move only once.
    pub(super) fn nodes_in_order(&self) -> Vec<String> {
        let (cluster, estate, world) =
            (&self.cluster, self.cluster.estate(), self.cluster.simulation().world());
        let recommended = rolling_upgrade(estate, world, &[]).into_iter().filter_map(|step| match step {
            UpgradeStep::PatchNode(node) => Some(node),
            _ => None,
        });
        let mut nodes: Vec<NodeId> = recommended.collect();
        // A node that is down has no turn in a patch night. Here its turn comes, and is refused.
        let skipped: Vec<NodeId> = estate.cluster.nodes.ids().filter(|node| !nodes.contains(node)).collect();
        nodes.extend(skipped);
        nodes.sort_by_key(|node| {
            let rank = |group: AvailabilityGroupView<'_>| {
                // The passive nodes of a primary that is a failover cluster instance count as the primary's.
                let clustered = group.clustered_primary().map(|sql| estate.resources[sql].group);
                let may_be_primary = group.owner_node() == *node
                    || clustered.is_some_and(|role| cluster.clustered_instances_on(*node).contains(&role));
                (may_be_primary, group.replica_on_node(*node).is_some_and(|one| group.is_synchronous(one)))
            };
            let roles =
                estate.groups.pairs().filter(|(id, role)| !role.core && world.groups[*id].owner == *node);
            (
                availability_groups(cluster).map(rank).max(),
                roles.map(|(_, role)| role.resources.len()).sum::<usize>(),
            )
        });
        nodes.into_iter().map(|node| estate.cluster.nodes[node].name.clone()).collect()
    }
}

/// Builds the tasks of all phases. The repairs of a fix plan come before all else.
pub(crate) fn tasks_in_phases(
    differences: &Differences,
    order: OrderTasks,
    is_fix: bool,
) -> Result<Vec<Task>, Refusal> {
    let mut first = Sequence { cluster: differences.current.clone(), tasks: Vec::new(), order };
    if is_fix {
        differences.repairs().into_iter().for_each(|repair| first.push(repairs::repair_task(repair)));
    }
    groups::tasks_before_node_work(differences).into_iter().for_each(|task| first.push(task));
    subnets::move_nodes(&mut first, differences);
    releases::upgrade_nodes(&mut first, differences);
    let mut rest = match first.tasks.is_empty() {
        true => build_tasks(differences),
        false => {
            let left = Differences::between(&first.cluster, &destination(differences)?, &[])?;
            let mut left = Differences { group_order: differences.group_order, ..left };
            left.database_turns.adopt(&differences.database_turns);
            first.append(&left.renames);
            build_tasks(&left)
        }
    };
    subnets::require_one_replacement(&first.tasks, &rest)?;
    if is_fix {
        repairs::supply_once(&mut rest);
    }
    let first =
        order_sequentially("nodes", first.tasks).into_iter().map(|task| task.provides(PhaseDone, "nodes"));
    let rest = releases::with_functional_level(rest, differences)
        .into_iter()
        .map(|task| task.requires(PhaseDone, "nodes"));
    let all = super::directory::with_directory_tasks(first.chain(rest).collect(), differences);
    let all = spns::with_timed_spns(all, differences, order);
    Ok(cloud::with_cloud_tasks(all, differences, order))
}

/// Returns true if the plan must leave a role on a certain node. Any other role stays where a drain has put
/// it, which saves an outage.
pub(super) fn has_fixed_owner(differences: &Differences, role: &str) -> bool {
    let desired = differences.desired.description();
    desired.has(Kind::Role, role)
        && !same_name(role, AVAILABLE_STORAGE)
        && (!desired.has_assumed_owner(role)
            || differences.desired.availability_group_in_role(role).is_some())
}

/// Returns the desired cluster without the owner nodes that were only taken from the current one.
fn destination(differences: &Differences) -> Result<LiveCluster, Refusal> {
    let mut desired = differences.desired.description().clone();
    for role in desired.names(Kind::Role).iter().filter(|role| !has_fixed_owner(differences, role)) {
        desired = desired.with_value(role, Key::OwnerNode, serde_json::Value::Null).unwrap_or(desired);
    }
    LiveCluster::new(desired, ClusterDescription::default())
}
