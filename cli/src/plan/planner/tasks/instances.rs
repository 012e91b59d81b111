//! Plan tasks for SQL Server Setup when a node joins or leaves a failover cluster instance.
//!
//! Setup can add or remove a node only while it is a member of the cluster.

use callboard_validator::change::{Kind, LiveCluster, Setting, Value};

use super::Milestone::*;
use super::Task;
use crate::plan::planner::differences::Differences;
use crate::plan::planner::services::is_instance;

/// Returns the instances that exist in both estates and have `node` as a possible owner in `cluster`.
fn instances_on(all: &Differences<'_>, cluster: &LiveCluster, node: &str) -> Vec<String> {
    let resources = cluster.estate().resources.iter().filter(|one| is_instance(one));
    resources
        .filter(|one| cluster.node(node).is_ok_and(|node| one.possible_owners.contains(node)))
        .map(|one| one.name.clone())
        .filter(|name| all.is_in_both(Kind::Resource, name))
        .collect()
}

pub(super) fn tasks(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &all.wanted {
        let Setting::Node(node) = setting else { continue };
        let from = all.current.read(setting);
        let instance =
            |resource: &str| Setting::Instance { node: node.clone(), resource: resource.to_owned() };
        if from == Value::None {
            tasks.extend(instances_on(all, &all.desired, node).iter().map(|resource| {
                Task::new(format!("Add {node} to {resource} with SQL Server Setup"))
                    .set(instance(resource), Value::PRESENT)
                    .after(NodeJoined, node)
                    .provides(NodesAdded, "")
            }));
        } else if *to == Value::None && from != Value::DOWN {
            tasks.extend(instances_on(all, all.current, node).iter().map(|resource| {
                Task::new(format!("Remove {node} from {resource} with SQL Server Setup"))
                    .set(instance(resource), Value::None)
                    .after(NodesAdded, "")
                    .after(NodesFree, "")
                    .after(WitnessSet, "")
                    .provides(InstancesRemoved, node)
            }));
        }
    }
    tasks
}
