//! The part of SQL Server Setup when a node of a failover cluster instance comes or goes.
//!
//! Setup adds only a machine that is a member already, and removes one only while it still is.

use callboard_validator::change::{Kind, LiveCluster, Setting, Value};

use super::Milestone::*;
use super::Task;
use crate::plan::planner::differences::Differences;
use crate::plan::planner::services::is_instance;

/// The instances of both estates that may run on a node in one of them.
fn instances_on(all: &Differences<'_>, cluster: &LiveCluster, node: &str) -> Vec<String> {
    let resources = cluster.estate().resources.iter().filter(|one| is_instance(one));
    resources
        .filter(|one| cluster.node(node).is_ok_and(|node| one.possible_owners.contains(node)))
        .map(|one| one.name.clone())
        .filter(|name| all.stays(Kind::Resource, name))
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
                    .gives(NodesAdded, "")
            }));
        } else if *to == Value::None && from != Value::DOWN {
            tasks.extend(instances_on(all, all.current, node).iter().map(|resource| {
                Task::new(format!("Remove {node} from {resource} with SQL Server Setup"))
                    .set(instance(resource), Value::None)
                    .after(NodesAdded, "")
                    .after(NodesFree, "")
                    .after(WitnessSet, "")
                    .gives(InstancesRemoved, node)
            }));
        }
    }
    tasks
}
