//! Plan tasks for SQL Server Setup when a node joins or leaves a failover cluster instance.
//!
//! Setup can add or remove a node only while it is a member of the cluster.

use callboard_validator::change::{Kind, LiveCluster, Setting, Value};

use super::Milestone::*;
use super::Task;
use crate::planner::differences::Differences;
use crate::planner::services::is_sql_instance;

/// Returns the instances that exist in both estates and have `node` as a possible owner in `cluster`.
fn instances_on_node(differences: &Differences, cluster: &LiveCluster, node: &str) -> Vec<String> {
    let resources = cluster.estate().resources.iter().filter(|resource| is_sql_instance(resource));
    resources
        .filter(|resource| cluster.node(node).is_ok_and(|node| resource.possible_owners.contains(node)))
        .map(|resource| resource.name.clone())
        .filter(|name| differences.exists_in_both(Kind::Resource, name))
        .collect()
}

pub(super) fn sql_setup_tasks(differences: &Differences) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &differences.changes {
        let Setting::Node(node) = setting else { continue };
        let from = differences.current.read(setting);
        let instance = |resource: &str| Setting::InstanceSetupOnNode {
            node: node.clone(),
            resource: resource.to_owned(),
        };
        if from == Value::None {
            tasks.extend(instances_on_node(differences, &differences.desired, node).iter().map(|resource| {
                Task::new(format!("Add {node} to {resource} with SQL Server Setup"))
                    .with_write(instance(resource), Value::PRESENT)
                    .requires(NodeJoined, node)
                    .provides(NodesAdded, "")
            }));
        } else if *to == Value::None && from != Value::DOWN {
            tasks.extend(instances_on_node(differences, &differences.current, node).iter().map(|resource| {
                Task::new(format!("Remove {node} from {resource} with SQL Server Setup"))
                    .with_write(instance(resource), Value::None)
                    .requires(NodesAdded, "")
                    .requires(NodesReadyForDrainOrEviction, "")
                    .requires(WitnessSet, "")
                    .provides(InstancesRemoved, node)
            }));
        }
    }
    tasks
}
