//! Queries about the sites (data centers) of the nodes and the witness.

use super::Survey;
use crate::words::names::{folded, same_name};

/// Nodes that can be lost together.
pub(crate) struct FaultDomainFacts<'a> {
    pub(crate) name: &'a str,
    pub(crate) nodes: Vec<usize>,
    pub(crate) is_subnet: bool,
}

/// Sorts names, and drops those that are empty or repeat another.
fn distinct<'a>(names: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut names: Vec<&str> = names.map(str::trim).filter(|name| !name.is_empty()).collect();
    names.sort_by_key(|name| (folded(name), *name));
    names.dedup_by_key(|name| folded(name));
    names
}

impl Survey {
    /// Returns the distinct site names of the nodes, sorted.
    pub(crate) fn site_names(&self) -> Vec<&str> {
        distinct(self.document.node.iter().filter_map(|node| node.value.site.text()))
    }

    /// Returns the names of the subnets that are lost in place of sites, sorted; none if a node has a site.
    /// The loss of a subnet with one node is that of the node, and nobody expects to survive that of all.
    fn subnets_in_place_of_sites(&self) -> Vec<&str> {
        if !self.site_names().is_empty() {
            return Vec::new();
        }
        let mut subnets = distinct(self.document.node.iter().filter_map(|node| node.value.subnet.text()));
        subnets.retain(|subnet| (2..self.nodes.len()).contains(&self.nodes_of_subnet(subnet).len()));
        subnets
    }

    fn nodes_of_subnet(&self, subnet: &str) -> Vec<usize> {
        let stated = |node: &usize| self.document.node[*node].value.subnet.text();
        (0..self.nodes.len()).filter(|node| stated(node).is_some_and(|own| same_name(own, subnet))).collect()
    }

    /// Returns the sites, or the subnets in their place. The index of one in this list is its id.
    pub(crate) fn fault_domains(&self) -> Vec<FaultDomainFacts<'_>> {
        let site = |name| FaultDomainFacts { name, nodes: self.nodes_of_site(name), is_subnet: false };
        let subnet = |name| FaultDomainFacts { name, nodes: self.nodes_of_subnet(name), is_subnet: true };
        let subnets = self.subnets_in_place_of_sites().into_iter().map(subnet);
        self.site_names().into_iter().map(site).chain(subnets).collect()
    }

    /// Returns the index of a site or subnet in [`Survey::fault_domains`].
    pub(crate) fn find_site(&self, name: &str) -> Option<usize> {
        self.fault_domains().iter().position(|site| folded(site.name) == folded(name))
    }

    /// Returns whether a name means a site or subnet. A network comes before a subnet of the same name.
    pub(crate) fn is_site_name(&self, name: &str) -> bool {
        self.find_site(name).is_some() && (self.network(name).is_none() || !self.site_names().is_empty())
    }

    /// Returns the site of the file share that holds the witness, if the estate states it.
    pub(crate) fn witness_site(&self) -> Option<&str> {
        let witness = self.resource(self.document.quorum.quorum_resource.text()?)?;
        let path = self.document.resource[witness].value.share_path.text()?;
        self.share_containing(path)?.site.text()
    }
}
