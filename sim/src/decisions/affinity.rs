//! Affinity and anti-affinity: which nodes a group should avoid (`wsfc:W-PLC-09` to `W-PLC-11`).

use crate::model::estate::Estate;
use crate::model::group_set::AffinityRule;
use crate::model::ids::*;
use crate::world::{GroupState, StartStage, World};

/// Returns the nodes that a group should avoid because they have a group with which it has anti-affinity.
pub(crate) fn anti_affinity_conflicts(estate: &Estate, world: &World, group: GroupId) -> NodeSet {
    let by_class = match estate.groups[group].anti_affinity_class_names.is_empty() {
        true => NodeSet::EMPTY,
        false => {
            let others = estate.groups.ids().filter(|other| *other != group);
            let kept_apart = others.filter(|other| share_anti_affinity_class(estate, group, *other));
            kept_apart.fold(NodeSet::EMPTY, |nodes, other| {
                nodes.union(current_and_target_nodes(estate, world, other))
            })
        }
    };
    affinity_rule_partners(estate, group, true).fold(by_class, |nodes, (rule, other)| {
        nodes.union(expand_nodes_to_sites(estate, rule, current_and_target_nodes(estate, world, other)))
    })
}

/// Returns the nodes that a group should avoid because an affinity rule ties it to a group on another node.
pub(crate) fn affinity_conflicts(estate: &Estate, world: &World, group: GroupId) -> NodeSet {
    affinity_rule_partners(estate, group, false).fold(NodeSet::EMPTY, |nodes, (rule, other)| {
        let nodes_apart_from = |host: NodeId| {
            estate.cluster.all_nodes().difference(expand_nodes_to_sites(
                estate,
                rule,
                [host].into_iter().collect(),
            ))
        };
        current_and_target_nodes(estate, world, other)
            .iter()
            .fold(nodes, |nodes, host| nodes.union(nodes_apart_from(host)))
    })
}

/// Lists the other groups that share a rule with a group, each with that rule: anti-affinity rules if
/// `separates` is true, else affinity rules.
fn affinity_rule_partners(
    estate: &Estate,
    group: GroupId,
    separates: bool,
) -> impl Iterator<Item = (&AffinityRule, GroupId)> {
    let applies =
        move |rule: &&AffinityRule| rule.kind.separates() == separates && rule.groups.contains(&group);
    estate.affinity_rules.iter().filter(applies).flat_map(move |rule| {
        rule.groups.iter().filter(move |other| **other != group).map(move |other| (rule, *other))
    })
}

pub(crate) fn share_anti_affinity_class(estate: &Estate, a: GroupId, b: GroupId) -> bool {
    let classes = &estate.groups[b].anti_affinity_class_names;
    estate.groups[a].anti_affinity_class_names.iter().any(|class| classes.contains(class))
}

/// Widens `nodes` to their whole sites if the affinity rule is about fault domains. A node without a site
/// counts as its own site.
fn expand_nodes_to_sites(estate: &Estate, rule: &AffinityRule, nodes: NodeSet) -> NodeSet {
    if !rule.kind.is_about_fault_domains() {
        return nodes;
    }
    let site = |node: NodeId| estate.cluster.nodes[node].site.as_ref();
    let shares_a_site =
        |node: &NodeId| nodes.iter().any(|given| site(given).is_some() && site(given) == site(*node));
    estate.cluster.nodes.ids().filter(shares_a_site).collect::<NodeSet>().union(nodes)
}

/// Returns the node that runs a group, and the node that it is moving to.
fn current_and_target_nodes(estate: &Estate, world: &World, group: GroupId) -> NodeSet {
    let state = &world.groups[group];
    let runs =
        world.group_state(estate, group) != GroupState::Offline || is_group_awaiting_start(world, group);
    runs.then_some(state.owner).into_iter().chain(state.moving.map(|moving| moving.to)).collect()
}

/// Returns whether a group has been placed on a node and only waits for its turn to come online.
fn is_group_awaiting_start(world: &World, group: GroupId) -> bool {
    world.groups[group].arriving
        || world.waiting.get(group).is_some_and(|wait| wait.stage >= StartStage::Sets)
}
