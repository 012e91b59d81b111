//! Expands `patch` into a rolling upgrade: the order of the nodes, and the steps for replicas.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::decisions::availability::upgrade::{UpgradeStep, rolling_upgrade};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, ReplicaId};
use callboard_sim::world::World;

use crate::survey::Survey;

/// Returns the steps of a rolling upgrade, each as the words of a command-line action. `patch_node` gives the
/// steps for one node. `None` if one of `names` is not a node.
pub(super) fn rolling_upgrade_actions(
    names: &[&String],
    survey: &Survey,
    (estate, world): (&Estate, &World),
    patch_node: impl Fn(&str) -> Vec<Vec<String>>,
) -> Option<Vec<Vec<String>>> {
    let id_of = |name: &&String| {
        let known = &survey.nodes[survey.node(name)?].name.value;
        estate.cluster.nodes.find(|node| node.name == *known)
    };
    let nodes: Vec<NodeId> = names.iter().map(id_of).collect::<Option<_>>()?;
    let name = |node: NodeId| estate.cluster.nodes[node].name.as_str();
    let group_and_node = |replica: ReplicaId| {
        let resource = estate.replicas[replica].availability_group;
        let group = estate.availability_group(resource).expect("a replica belongs to an availability group");
        (
            estate.resources[resource].name.clone(),
            name(AvailabilityGroupView { estate, world, group }.replica_node(replica)),
        )
    };
    let to_words = |step| match step {
        UpgradeStep::SetReplicaMode(replica, change) => {
            let ((group, node), (key, value)) = (group_and_node(replica), change.key_and_value());
            vec![vec![
                "set".to_owned(),
                group,
                format!("node={node}"),
                format!("property={key}"),
                format!("value={value}"),
            ]]
        }
        UpgradeStep::FailOver(replica) => {
            let (group, node) = group_and_node(replica);
            vec![vec!["failover".to_owned(), group, format!("to={node}")]]
        }
        UpgradeStep::MoveClusteredInstance(role, to) => {
            vec![vec!["move".to_owned(), estate.groups[role].name.clone(), format!("to={}", name(to))]]
        }
        UpgradeStep::PatchNode(node) => patch_node(name(node)),
    };
    Some(rolling_upgrade(estate, world, &nodes).into_iter().flat_map(to_words).collect())
}
