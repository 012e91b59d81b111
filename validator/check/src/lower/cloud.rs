//! Marks the resources that clients cannot reach on some nodes of a cluster in a cloud.

use std::collections::BTreeMap;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;

use super::Lowering;
use crate::survey::ResourceType;

impl Lowering<'_, '_> {
    /// A resource is out of reach on the nodes where none of the network names that it depends on is reached.
    pub(super) fn mark_unreachable_resources(&self, estate: &mut Estate) {
        let survey = self.survey;
        let certain = survey.unrouted_names().into_iter().filter(|one| !one.may_be_probed);
        let nodes_by_name: BTreeMap<usize, NodeSet> = certain
            .map(|one| (one.name, one.nodes.iter().map(|node| self.ids.nodes[*node]).collect()))
            .collect();
        let roles = nodes_by_name.keys().filter_map(|name| survey.resources[*name].group);
        for resource in roles.flat_map(|role| survey.resources_in(role)) {
            let names = survey.transitive_dependencies(resource).into_iter().chain([resource]);
            estate.resources[self.ids.resources[resource]].unreachable_on = names
                .filter(|one| survey.resources[*one].kind == ResourceType::NetworkName)
                .map(|name| nodes_by_name.get(&name).copied().unwrap_or_default())
                .reduce(NodeSet::intersection)
                .unwrap_or_default();
        }
    }
}
