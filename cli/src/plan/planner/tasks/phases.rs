//! Plans a change in phases. An upgrade takes the nodes one by one in a fixed order, and is planned first. The
//! other tasks then lead from the state that it leaves to the desired estate, so they also bring the roles and
//! the modes of the replicas back.

use callboard_validator::change::{
    AVAILABLE_STORAGE, ClusterDescription, Key, Kind, LiveCluster, Refusal, Setting, Value,
};
use callboard_validator::words::names::same_name;

use super::Milestone::PhaseDone;
use super::{Task, build_tasks, order_sequentially, releases};
use crate::plan::planner::differences::Differences;
use crate::plan::planner::step::{Lifecycle, SettingChange};

/// Tasks in a fixed order, with the cluster that they leave.
pub(super) struct Sequence {
    pub(super) cluster: LiveCluster,
    tasks: Vec<Task>,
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

    /// Appends the move of a role to the first of `nodes` on which it works, if there is one.
    pub(super) fn move_role(&mut self, role: &str, nodes: impl IntoIterator<Item = String>) {
        let (owner, offline) = (Setting::Owner(role.to_owned()), |one: &LiveCluster| {
            one.simulation().availability().offline().count()
        });
        let works_on = |node: &Value| {
            SettingChange::simulate(&self.cluster, &owner, node, Lifecycle::Kept, &[])
                .is_ok_and(|change| offline(&change.cluster_after) <= offline(&self.cluster))
        };
        if let Some(node) = nodes.into_iter().map(Value::Text).find(works_on) {
            self.push(Task::new(format!("Move the role {role} to {node}")).with_write(owner, node));
        }
    }
}

/// Builds the tasks of all phases.
pub(in crate::plan::planner) fn tasks_in_phases(differences: &Differences) -> Result<Vec<Task>, Refusal> {
    let mut upgrade = Sequence { cluster: differences.current.clone(), tasks: Vec::new() };
    releases::upgrade_nodes(&mut upgrade, differences);
    let rest = match upgrade.tasks.is_empty() {
        true => build_tasks(differences),
        false => build_tasks(&Differences::between(&upgrade.cluster, &destination(differences)?, &[])?),
    };
    let first = order_sequentially("upgrade", upgrade.tasks)
        .into_iter()
        .map(|task| task.provides(PhaseDone, "upgrade"));
    let rest = releases::with_functional_level(rest, differences)
        .into_iter()
        .map(|task| task.requires(PhaseDone, "upgrade"));
    Ok(first.chain(rest).collect())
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
