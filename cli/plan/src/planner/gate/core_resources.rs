//! Finds what the desired estate asks of the cluster's name or witness, and Windows refuses. The step that fails
//! would only be a symptom of that.

use callboard_validator::change::{Kind, LiveCluster, Setting, Value};

use super::reasons::HardPlanBlocker;
use crate::planner::differences::Differences;

pub(super) fn refused_change(differences: &Differences) -> Option<HardPlanBlocker> {
    removed_cluster_name(differences).or_else(|| new_witness_dependency(differences))
}

fn removed_cluster_name(differences: &Differences) -> Option<HardPlanBlocker> {
    let name = &differences.current.estate().resources[differences.current.cluster_name_resource()?].name;
    let is_changed = differences.desired_value(&Setting::Resource(name.clone())).is_some();
    (is_changed && !differences.exists_in_both(Kind::Resource, name))
        .then(|| HardPlanBlocker::ClusterNameRemoved(name.clone()))
}

fn new_witness_dependency(differences: &Differences) -> Option<HardPlanBlocker> {
    let Value::Witness(_, witness) = differences.desired.read(&Setting::Witness) else { return None };
    let is_new = differences.desired_value(&Setting::Witness).is_some();
    let known = linked_resources(&differences.current, &witness);
    let mut wanted = linked_resources(&differences.desired, &witness).into_iter();
    let other = wanted.find(|name| is_new || !known.contains(name))?;
    Some(HardPlanBlocker::WitnessDependency { witness, other })
}

/// Returns the dependencies and the dependents of a resource.
fn linked_resources(cluster: &LiveCluster, name: &str) -> Vec<String> {
    let Ok(id) = cluster.resource(name) else { return Vec::new() };
    let all = &cluster.estate().resources;
    let linked = all[id].depends_on.providers().chain(all[id].dependents.iter().copied());
    linked.map(|other| all[other].name.clone()).collect()
}
