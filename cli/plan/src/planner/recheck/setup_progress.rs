//! Follows the upgrade of a failover cluster instance in an export that does not show the new version of a node.
//!
//! Setup takes an upgraded node off the possible owners. If that is the only sign, the import leaves out the services
//! of the instance on that node. For example, the plan upgrades N2 first, and the export lists only N1 as a possible
//! owner. The plan is then after its first step, and the version and services of N2 count as not shown.

use callboard_validator::change::{ClusterDescription, LiveCluster, Setting, Software, Value};

/// Returns whether the export has no clustered instance on a node on which the plan has one.
fn lacks_instance(planned: &LiveCluster, export: &LiveCluster, node: &str) -> bool {
    let has_instance = |cluster: &LiveCluster| {
        cluster.node(node).ok().map(|id| !cluster.clustered_instances_on(id).is_empty())
    };
    has_instance(planned) == Some(true) && has_instance(export) == Some(false)
}

/// Returns whether a setting is the version of the clustered instances on a node that the export shows without any.
pub(crate) fn is_hidden_release(export: &LiveCluster, setting: &Setting) -> bool {
    let Setting::Release(Software::SqlServer { node, instance: None }) = setting else { return false };
    export.node(node).is_ok_and(|id| export.clustered_instances_on(id).is_empty())
}

/// Returns whether a setting belongs to a service that the import has left out, because its node is no possible owner.
pub(crate) fn is_hidden_service(planned: &LiveCluster, export: &LiveCluster, setting: &Setting) -> bool {
    let (Setting::StartType { node, .. } | Setting::ServiceAccount { node, .. }) = setting else {
        return false;
    };
    export.read(setting) == Value::None && lacks_instance(planned, export, node)
}

/// Completes an export with the plan's facts about the nodes that Setup has taken off the possible owners.
pub(super) fn complete(planned: &LiveCluster, export: &LiveCluster) -> ClusterDescription {
    let estate = planned.estate();
    let mut completed = export.description().clone();
    for (id, node) in estate.cluster.nodes.pairs() {
        for role in planned.clustered_instances_on(id) {
            let owner = planned.simulation().world().groups[role].owner;
            let is_barred = estate.sql_release_on(id) != estate.sql_release_on(owner);
            if is_barred && lacks_instance(planned, export, &node.name) {
                completed.copy_installation(planned, role, id);
            }
        }
    }
    completed
}
