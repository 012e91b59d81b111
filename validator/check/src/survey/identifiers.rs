//! Finds invalid and duplicate IP addresses, DNS names and volumes, for both the rules and the simulation.

use std::collections::BTreeMap;
use std::fmt;
use std::net::{IpAddr, Ipv4Addr};

use super::unknown::EstateTableRef;
use super::{ResourceType, Survey, folded, paths};
use crate::source::{Located, Place};
use crate::words::names::short_computer_name;
use crate::words::subnets::{Subnet, parse_prefix_length};

/// The invalid and duplicate IP addresses, DNS names and volumes of an estate. Values that the estate marks
/// as unknown are ignored.
#[derive(Debug, Clone, Default)]
pub(crate) struct IdentifierProblems {
    /// The IP Address resources that can never come online, each with the reason.
    pub(crate) invalid_addresses: Vec<(usize, AddressError)>,
    /// The duplicate IP addresses, DNS names and volumes, regardless of the states and owners of their
    /// resources.
    pub(crate) duplicate_identifiers: Vec<DuplicateIdentifier>,
}

/// The reason why an IP Address resource cannot come online.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AddressError {
    Malformed,
    MalformedMask,
    /// A loopback, multicast or broadcast address.
    ReservedAddress,
    /// The address is outside the subnet of its network, or is the subnet's first or last address.
    NotAHostInSubnet {
        network: usize,
        subnet: Subnet,
    },
    /// The IP Address resource names no network, and its address is in no network that clients use.
    OutsideClientNetworks,
}

/// A kind of identifier that must be unique: IP address, DNS name or volume.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum UniqueIdentifierKind {
    /// An IP address, which must be unique in the network.
    Address,
    /// A DNS name, which must be unique in the domain.
    DnsName,
    /// A drive letter or mount point, which must be unique on each node.
    Volume,
}

/// An IP address, DNS name or volume that is used more than once.
#[derive(Debug, Clone)]
pub(crate) struct DuplicateIdentifier {
    pub(crate) kind: UniqueIdentifierKind,
    /// The duplicate address, name or volume, as the first resource spells it.
    pub(crate) value: String,
    /// The indexes of the resources that share the address, name or volume, in file order.
    pub(crate) resources: Vec<usize>,
    /// The source location where each resource uses the duplicate identifier.
    pub(crate) source_locations: Vec<Place>,
    /// The node or cluster that already has this DNS name or address, so that no resource can register it.
    pub(crate) existing_name_owner: Option<ComputerNameOwner>,
}

/// A node or the cluster itself, whose computer name no role can use.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ComputerNameOwner {
    Node(usize),
    Cluster,
}

impl fmt::Display for UniqueIdentifierKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            UniqueIdentifierKind::Address => "address",
            UniqueIdentifierKind::DnsName => "DNS name",
            UniqueIdentifierKind::Volume => "volume",
        })
    }
}

impl IdentifierProblems {
    pub(crate) fn duplicates_of_kind(
        &self,
        kind: UniqueIdentifierKind,
    ) -> impl Iterator<Item = &DuplicateIdentifier> {
        self.duplicate_identifiers.iter().filter(move |clash| clash.kind == kind)
    }
}

impl Survey {
    /// Returns the invalid and the duplicate IP addresses, DNS names and volumes of the estate.
    pub(crate) fn identifier_problems(&self) -> &IdentifierProblems {
        self.identifier_problems.get_or_init(|| {
            let client_subnets = self.client_subnets();
            let flaw =
                |address| Some((address, self.find_address_error(address, client_subnets.as_deref())?));
            IdentifierProblems {
                invalid_addresses: self.resources_of_type(ResourceType::IpAddress).filter_map(flaw).collect(),
                duplicate_identifiers: self.find_duplicate_identifiers(),
            }
        })
    }

    /// Returns the trimmed text of a resource's key, unless it is empty or listed as unknown.
    pub(super) fn resource_key_text_if_known(
        &self,
        resource: usize,
        key: &'static str,
    ) -> Option<Located<&str>> {
        let document = &self.document.resource[resource].value;
        let field = match key {
            "address" => &document.address,
            "subnet-mask" => &document.subnet_mask,
            _ => &document.dns_name,
        };
        let text = field.located().filter(|_| !self.is_unknown(EstateTableRef::Resource(resource), key))?;
        Some(text.map(|text| text.trim())).filter(|text| !text.value.is_empty())
    }

    fn find_address_error(
        &self,
        resource: usize,
        client_subnets: Option<&[(usize, Subnet)]>,
    ) -> Option<AddressError> {
        let Some(address) = parse_address(self.resource_key_text_if_known(resource, "address")?.value) else {
            return Some(AddressError::Malformed);
        };
        if address.is_loopback() || address.is_multicast() || address == Ipv4Addr::BROADCAST {
            return Some(AddressError::ReservedAddress);
        }
        // A DHCP address is 0.0.0.0 until the resource is online.
        let IpAddr::V4(address) = address else { return None };
        if address.is_unspecified() {
            return None;
        }
        let prefix = self
            .resource_key_text_if_known(resource, "subnet-mask")
            .map(|mask| parse_prefix_length(mask.value));
        if prefix == Some(None) {
            return Some(AddressError::MalformedMask);
        }
        if self.may_lie_outside_subnet(resource, address) {
            return None;
        }
        let document = &self.document.resource[resource].value;
        let is_unread = |key| self.is_unknown(EstateTableRef::Resource(resource), key);
        let excludes = |&(network, subnet): &(usize, Subnet)| {
            (!subnet.is_host_address(address)).then_some(AddressError::NotAHostInSubnet { network, subnet })
        };
        if let Some(name) = document.network.text().filter(|_| !is_unread("network")) {
            let network = self.network(name)?;
            return excludes(&(network, self.network_subnet(network)?));
        }
        match client_subnets? {
            [] => None,
            [only] => excludes(only),
            several => several
                .iter()
                .all(|subnet| excludes(subnet).is_some())
                .then_some(AddressError::OutsideClientNetworks),
        }
    }

    /// Cloud clusters set OverrideAddressMatch for /32, probed and link-local addresses, which may then lie
    /// outside the subnet.
    pub(super) fn may_lie_outside_subnet(&self, resource: usize, address: Ipv4Addr) -> bool {
        let mask = self.resource_key_text_if_known(resource, "subnet-mask");
        mask.and_then(|mask| parse_prefix_length(mask.value)) == Some(32)
            || self.document.resource[resource].value.probe_port.value().is_some_and(|port| *port != 0)
            || address.is_link_local()
            || self.is_unknown(EstateTableRef::Resource(resource), "subnet-mask")
    }

    pub(super) fn network_subnet(&self, network: usize) -> Option<Subnet> {
        let document = &self.document.network.get(network)?.value;
        let is_read = |key| !self.is_unknown(EstateTableRef::Network(network), key);
        Subnet::parse(document.address.text()?, document.address_mask.text())
            .filter(|_| is_read("address") && is_read("address-mask"))
    }

    /// Returns the subnets of the client networks, if all of them are known.
    fn client_subnets(&self) -> Option<Vec<(usize, Subnet)>> {
        if self.is_unknown(EstateTableRef::TopLevel, "network") {
            return None;
        }
        (0..self.document.network.len())
            .filter(|network| self.is_client_network(*network))
            .map(|network| Some((network, self.network_subnet(network)?)))
            .collect()
    }

    fn find_duplicate_identifiers(&self) -> Vec<DuplicateIdentifier> {
        let mut users: BTreeMap<(UniqueIdentifierKind, String), DuplicateIdentifier> = BTreeMap::new();
        for resource in 0..self.resources.len() {
            for (kind, key, written) in self.resource_identifiers(resource) {
                let clash = users.entry((kind, key)).or_insert_with(|| DuplicateIdentifier {
                    kind,
                    value: written.value.to_owned(),
                    resources: Vec::new(),
                    source_locations: Vec::new(),
                    existing_name_owner: None,
                });
                if clash.resources.last() != Some(&resource) {
                    clash.resources.push(resource);
                    clash.source_locations.push(written.place);
                }
            }
        }
        let cluster = self.document.cluster.name.text().map(|name| (name, ComputerNameOwner::Cluster));
        let nodes = self
            .nodes
            .iter()
            .zip(0..)
            .map(|(node, at)| (node.name.value.as_str(), ComputerNameOwner::Node(at)));
        for (name, owner) in cluster.into_iter().chain(nodes) {
            let Some(clash) =
                users.get_mut(&(UniqueIdentifierKind::DnsName, folded(short_computer_name(name))))
            else {
                continue;
            };
            clash.existing_name_owner = Some(owner);
            // One network name in the core group is expected to have the cluster's name.
            let is_core =
                |name: &usize| self.resources[*name].group.is_some_and(|role| self.groups[role].is_core());
            if let (ComputerNameOwner::Cluster, Some(own)) = (owner, clash.resources.iter().position(is_core))
            {
                clash.resources.remove(own);
                clash.source_locations.remove(own);
            }
        }
        for (node, address) in self.node_addresses() {
            if let Some(clash) = users.get_mut(&(UniqueIdentifierKind::Address, address.to_string())) {
                clash.existing_name_owner = Some(ComputerNameOwner::Node(node));
            }
        }
        let count = |clash: &DuplicateIdentifier| {
            clash.resources.len() + usize::from(clash.existing_name_owner.is_some())
        };
        users.into_values().filter(|clash| count(clash) > 1).collect()
    }

    /// Iterates over the stated addresses of adapters, each with its node.
    pub(super) fn node_addresses(&self) -> impl Iterator<Item = (usize, IpAddr)> {
        self.document.node.iter().take(self.nodes.len()).enumerate().flat_map(|(index, node)| {
            node.value
                .addresses
                .iter()
                .filter_map(move |address| Some((index, parse_address(address.value.trim())?)))
        })
    }

    /// Returns the identifiers of a resource as (kind, normalized form, written form).
    fn resource_identifiers(&self, resource: usize) -> Vec<(UniqueIdentifierKind, String, Located<&str>)> {
        let facts = &self.resources[resource];
        let is_read = |key| !self.is_unknown(EstateTableRef::Resource(resource), key);
        let dns_name = |name: Located<&str>| folded(short_computer_name(name.value));
        match facts.kind {
            ResourceType::IpAddress => {
                Vec::from_iter(self.resource_key_text_if_known(resource, "address").and_then(|written| {
                    let address = parse_address(written.value).filter(|address| !address.is_unspecified())?;
                    Some((UniqueIdentifierKind::Address, address.to_string(), written))
                }))
            }
            ResourceType::NetworkName | ResourceType::DistributedNetworkName if is_read("dns-name") => {
                let by_default = (facts.kind == ResourceType::NetworkName)
                    .then(|| Located::new(facts.name.value.as_str(), facts.name.place));
                let name = self.resource_key_text_if_known(resource, "dns-name").or(by_default);
                Vec::from_iter(name.map(|name| (UniqueIdentifierKind::DnsName, dns_name(name), name)))
            }
            ResourceType::PhysicalDisk if is_read("volumes") => {
                let volumes = self.document.resource[resource].value.volumes.iter();
                volumes
                    .map(|volume| Located::new(volume.value.as_str(), volume.place))
                    .map(|volume| {
                        (UniqueIdentifierKind::Volume, paths::normalize_volume_path(volume.value), volume)
                    })
                    // The root stands for any Cluster Shared Volume whose folder is not known.
                    .filter(|(_, path, _)| paths::has_drive(path) && path != paths::CLUSTER_STORAGE)
                    .collect()
            }
            _ => Vec::new(),
        }
    }
}

/// Parses an IP address, ignoring an IPv6 zone as in `fe80::1%12`.
fn parse_address(text: &str) -> Option<IpAddr> {
    text.split_once('%')
        .filter(|(address, _)| address.contains(':'))
        .map_or(text, |(address, _)| address)
        .parse()
        .ok()
}
