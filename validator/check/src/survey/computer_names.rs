//! The computer names of a cluster, of which NetBIOS knows only the first 15 characters (`ag:AG-89`).

use std::collections::{BTreeMap, BTreeSet};

use super::unknown::EstateTableRef;
use super::{ResourceType, Survey, folded};
use crate::finding::Subject;
use crate::source::Place;
use crate::words::names::short_computer_name;

/// The length of a NetBIOS name.
pub(crate) const NETBIOS_LENGTH: usize = 15;

/// The name of the cluster, of a node or of a network name, without its domain.
pub(crate) struct ComputerName<'a> {
    pub(crate) name: &'a str,
    pub(crate) place: Place,
    pub(crate) bearer: NameBearer,
}

/// What has a [`ComputerName`].
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum NameBearer {
    Node,
    Cluster,
    Resource(usize),
}

impl NameBearer {
    pub(crate) fn subject(self) -> Subject {
        match self {
            NameBearer::Node => Subject::Node,
            NameBearer::Cluster => Subject::Cluster,
            NameBearer::Resource(_) => Subject::Resource,
        }
    }
}

impl ComputerName<'_> {
    pub(crate) fn netbios_name(&self) -> String {
        self.name.chars().take(NETBIOS_LENGTH).flat_map(char::to_uppercase).collect()
    }
}

impl Survey {
    /// Groups the names that fill a NetBIOS name. A shorter one is not cut, so it cannot collide with another.
    pub(crate) fn computer_names_by_netbios_name(&self) -> BTreeMap<String, Vec<ComputerName<'_>>> {
        let mut namesakes: BTreeMap<String, Vec<_>> = BTreeMap::new();
        for one in self.long_computer_names() {
            namesakes.entry(one.netbios_name()).or_default().push(one);
        }
        namesakes
    }

    /// Lists each long name once: those of the nodes, of the cluster, and of the other network names.
    fn long_computer_names(&self) -> Vec<ComputerName<'_>> {
        let nodes =
            self.nodes.iter().map(|node| (node.name.value.as_str(), node.name.place, NameBearer::Node));
        let cluster = self.document.cluster.name.located();
        let cluster = cluster.map(|name| (name.value.as_str(), name.place, NameBearer::Cluster));
        let resources = (0..self.resources.len()).filter_map(|resource| {
            let (name, place) = self.dns_name_with_place(resource)?;
            Some((name, place, NameBearer::Resource(resource)))
        });
        let mut seen = BTreeSet::new();
        let all = nodes.chain(cluster).chain(resources).filter(|(name, ..)| name.len() >= NETBIOS_LENGTH);
        all.map(|(name, place, bearer)| ComputerName {
            name: short_computer_name(name.trim()),
            place,
            bearer,
        })
        .filter(|one| !is_label(one.name) && seen.insert(folded(one.name)))
        .collect()
    }

    /// Returns the DNS name of a network name resource; `None` if the estate does not show it.
    pub(super) fn dns_name_with_place(&self, resource: usize) -> Option<(&str, Place)> {
        let facts = &self.resources[resource];
        let is_name = matches!(facts.kind, ResourceType::NetworkName | ResourceType::DistributedNetworkName);
        if !is_name || self.is_unknown(EstateTableRef::Resource(resource), "dns-name") {
            return None;
        }
        match self.document.resource[resource].value.dns_name.located() {
            Some(stated) => Some((stated.value.as_str(), stated.place)),
            // SQL Server calls the resource of a listener GROUP_LISTENER, which is not its name in DNS.
            None if facts.name.value.contains('_') => None,
            None => Some((facts.name.value.as_str(), facts.name.place)),
        }
    }
}

/// Whether a name is only the label of a resource, such as `SQL Network Name (SALES)`. No computer name has a blank.
pub(super) fn is_label(name: &str) -> bool {
    name.contains(' ')
}
