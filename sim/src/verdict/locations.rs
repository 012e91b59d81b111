//! Failures that hit several nodes at once: the loss of a site, and of the link to a site or subnet.

use std::collections::BTreeMap;

use crate::model::cluster::Cluster;
use crate::model::ids::NodeSet;
use crate::model::network::LinkSelection;
use crate::model::verb::Action;

/// Lists such failures for a cluster with these `members`, except those that amount to the loss of one node.
pub(super) fn faults(cluster: &Cluster, members: NodeSet) -> Vec<Action> {
    let count = |nodes: NodeSet| nodes.intersection(members).len();
    let sites = cluster.stated_sites().filter(|(_, site)| {
        site.nodes != cluster.all_nodes()
            && count(site.nodes) + u32::from(site.hosts_witness_share == Some(true)) > 1
    });
    let mut faults: Vec<Action> = sites.map(|(site, _)| Action::SiteLoss(site)).collect();
    let mut isolated = Vec::new();
    for those in locations(cluster) {
        let these = cluster.all_nodes().difference(those);
        if count(these).min(count(those)) > 1 && !isolated.contains(&these) && !isolated.contains(&those) {
            isolated.push(those);
            faults.push(Action::NetworkCut(LinkSelection::Between { these, those, on: None }));
        }
    }
    faults
}

/// Returns the most nodes that one failure takes from the others.
pub(super) fn largest_loss(cluster: &Cluster) -> u32 {
    locations(cluster).into_iter().map(NodeSet::len).max().unwrap_or(1)
}

/// Returns the nodes of each site and then of each subnet, the smaller first. None has all nodes.
fn locations(cluster: &Cluster) -> Vec<NodeSet> {
    let mut subnets: BTreeMap<u16, NodeSet> = BTreeMap::new();
    cluster.nodes.pairs().for_each(|(id, node)| subnets.entry(node.subnet).or_default().insert(id));
    let mut all: Vec<NodeSet> =
        cluster.sites.iter().map(|site| site.nodes).chain(subnets.into_values()).collect();
    let (sites, subnets) = all.split_at_mut(cluster.sites.len());
    sites.sort_by_key(|nodes| nodes.len());
    subnets.sort_by_key(|nodes| nodes.len());
    all.retain(|nodes| *nodes != cluster.all_nodes());
    all
}
