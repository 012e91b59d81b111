//! The listener of an availability group, as SQL Server makes, changes and removes it in the cluster.

use std::net::{Ipv4Addr, Ipv6Addr};

use callboard_check::document::keys::Key;
use callboard_check::words::names::same_name;
use callboard_check::words::resource_types::{IPV6_ADDRESS_TYPE, ResourceType};
use callboard_check::words::subnets::Subnet;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::scenario::Action;
use serde_json::{Value as Json, json};

use super::cluster::{LiveCluster, Refusal};
use super::description::{ClusterDescription, Kind};
use super::object::{ClusterObject, json_table};
use super::setting::{Setting, Value};
use super::structure::remove_resource;
use super::write::value_to_json;

/// A listener, as `ADD LISTENER` states it.
#[derive(Debug, Clone, PartialEq)]
pub struct ListenerSpec {
    /// The DNS name.
    pub name: String,
    /// The TCP port.
    pub port: u16,
    /// One address for each subnet.
    pub addresses: Vec<AddressSpec>,
}

/// An address of a listener.
#[derive(Debug, Clone, PartialEq)]
pub struct AddressSpec {
    /// The address. Empty if the estate does not state it.
    pub address: String,
    /// The subnet mask, if the estate shows it. An IPv6 address has none.
    pub mask: Option<String>,
    /// The cluster network. `None` stands for the one whose subnet contains the address.
    pub network: Option<String>,
}

impl AddressSpec {
    /// Returns true for an IPv6 address.
    pub fn is_ipv6(&self) -> bool {
        self.address.parse::<Ipv6Addr>().is_ok()
    }
}

/// A listener with its cluster resources.
#[derive(Debug, Clone)]
pub struct ListenerResources {
    /// The name of the Network Name resource.
    pub resource: String,
    /// The names of the IP Address resources, in the order of the addresses in `spec`.
    pub address_resources: Vec<String>,
    /// The listener as SQL Server shows it.
    pub spec: ListenerSpec,
}

/// Returns the name that SQL Server gives to the resource of a listener's DNS name or address.
pub fn listener_resource_name(group: &str, name_or_address: &str) -> String {
    format!("{group}_{name_or_address}")
}

impl LiveCluster {
    /// Returns the listeners of an availability group: the network names that it depends on.
    pub fn listeners(&self, group: &str) -> Vec<ListenerResources> {
        let providers = |name: &str, kind: ResourceType| -> Vec<String> {
            let all = self.description.dependencies(name).concat().into_iter();
            all.filter(|one| ResourceType::named(self.description.type_of(one)) == kind).collect()
        };
        let listener = |resource: String| {
            let address_resources = providers(&resource, ResourceType::IpAddress);
            let port =
                Key::ListenerPort.to_windows_number(self.description.value(&resource, Key::ListenerPort));
            let spec = ListenerSpec {
                name: self.read(&Setting::from_key(&resource, Key::DnsName)).to_string(),
                port: port.and_then(|port| port.try_into().ok()).unwrap_or_default(),
                addresses: address_resources.iter().map(|name| self.address_spec(name)).collect(),
            };
            ListenerResources { resource, address_resources, spec }
        };
        providers(group, ResourceType::NetworkName).into_iter().map(listener).collect()
    }

    fn address_spec(&self, resource: &str) -> AddressSpec {
        let (estate, text) = (self.estate(), |key| self.description.text_value(resource, key));
        let address = text(Key::Address).unwrap_or_default().trim().to_owned();
        let network = match self.resource(resource).map(|id| &estate.resources[id].kind) {
            Ok(ResourceKind::IpAddress { network: Some(id) }) => {
                Some(estate.cluster.networks[*id].name.clone())
            }
            _ => self.network_for(&address),
        };
        let of_network = || self.description.text_value(network.as_ref()?, Key::NetworkMask);
        let derived = || Some(self.subnet_containing(&address)?.1.mask().to_string());
        let mask = text(Key::SubnetMask).or_else(of_network).map(str::to_owned).or_else(derived);
        let mut spec = AddressSpec { address, mask: None, network };
        if !spec.is_ipv6() {
            spec.mask = mask;
        }
        spec
    }

    /// Returns the network or node whose stated subnet contains an address, with that subnet.
    fn subnet_containing(&self, address: &str) -> Option<(String, Subnet)> {
        let address: Ipv4Addr = address.parse().ok()?;
        let stated = [Key::NetworkAddress, Key::Subnet].into_iter().flat_map(|key| {
            self.description.names(Kind::from_key(key)).into_iter().map(move |name| (key, name))
        });
        stated
            .filter_map(|(key, name)| {
                let subnet = Subnet::parse(self.description.text_value(&name, key)?, None)?;
                Some((name, subnet))
            })
            .find(|(_, subnet)| subnet.contains(address))
    }

    /// Returns the network of an address: the one with its subnet, or else that of the nodes in its subnet.
    fn network_for(&self, address: &str) -> Option<String> {
        self.network_containing(address).or_else(|| {
            let node = self.node(&self.subnet_containing(address)?.0).ok()?;
            let mut networks = self.estate().cluster.networks.iter().filter(|one| one.nodes.contains(node));
            networks.next().filter(|_| networks.next().is_none()).map(|one| one.name.clone())
        })
    }

    /// Says why an address does not fit the subnet that its network, or else the nodes of that network, state.
    pub fn address_mismatch(&self, spec: &AddressSpec) -> Option<String> {
        let (cluster, network) = (&self.estate().cluster, spec.network.as_ref()?);
        let text = |name: &str, key| self.description.text_value(name, key);
        let own = text(network, Key::NetworkAddress).and_then(|first| {
            Subnet::parse(first, text(network, Key::NetworkMask)).or_else(|| Subnet::parse(first, None))
        });
        // A node with several networks does not say to which of them its subnet belongs.
        let members = cluster.nodes.pairs().filter(|(id, _)| {
            cluster.networks.iter().all(|one| one.nodes.contains(*id) == same_name(&one.name, network))
        });
        let subnets: Vec<Subnet> = match own {
            Some(own) => vec![own],
            None => {
                members.filter_map(|(_, node)| Subnet::parse(text(&node.name, Key::Subnet)?, None)).collect()
            }
        };
        let address: Ipv4Addr = spec.address.parse().ok()?;
        let mask: Option<Ipv4Addr> = spec.mask.as_deref().and_then(|mask| mask.parse().ok());
        match subnets.iter().find(|subnet| subnet.contains(address)) {
            None => Some(format!("{address} is not in {}, the subnet of {network}", subnets.first()?)),
            // The address of a load balancer has the mask of a single host.
            Some(subnet) => mask
                .filter(|mask| ![subnet.mask(), Ipv4Addr::BROADCAST].contains(mask))
                .map(|mask| format!("{address} has the mask {mask}, but its subnet is {subnet}")),
        }
    }

    fn find_listener(&self, group: &str, name: &str) -> Result<ListenerResources, Refusal> {
        let found = self.listeners(group).into_iter().find(|one| same_name(&one.spec.name, name));
        found.ok_or_else(|| Refusal(format!("{group} has no listener {name}")))
    }

    pub(super) fn add_listener(&mut self, group: &str, spec: &ListenerSpec) -> Result<(), Refusal> {
        if let Some(other) = self.listeners(group).first() {
            return Err(Refusal(format!(
                "{group} already has the listener {} (error 19477)",
                other.spec.name
            )));
        }
        let mut next = self.snapshot();
        let addresses = spec.addresses.iter().map(|one| self.insert_address(&mut next, group, one));
        let addresses = addresses.collect::<Result<Vec<_>, _>>()?;
        let name = insert_resource(&mut next, group, &spec.name, ResourceType::NetworkName.name())?;
        next.set_value(&name, Key::DnsName, json!(spec.name));
        next.set_value(&name, Key::DependsOn, json!([addresses]));
        next.set_value(&name, Key::ListenerPort, stated_port(Some(spec.port)));
        next.metadata_mut(Kind::Resource, &name).default_values.insert(Key::RegisterAllProvidersIp, json!(1));
        let providers = [next.dependencies(group), vec![vec![name]]].concat();
        next.set_value(group, Key::DependsOn, json!(providers));
        self.commit_description(next)?;
        match self.availability_group(group) {
            Some(view) if !view.has_listener_address(view.primary()) => Err(Refusal(format!(
                "{} has no address in the subnet of the primary (error 19456)",
                spec.name
            ))),
            _ => Ok(()),
        }
    }

    fn insert_address(
        &self,
        next: &mut ClusterDescription,
        group: &str,
        spec: &AddressSpec,
    ) -> Result<String, Refusal> {
        if let Some(why) = Key::Address.row().value_type.address_syntax_error(&spec.address) {
            return Err(Refusal(why));
        }
        let kind = if spec.is_ipv6() { IPV6_ADDRESS_TYPE } else { ResourceType::IpAddress.name() };
        let name = insert_resource(next, group, &spec.address, kind)?;
        let network = spec.network.clone().or_else(|| self.network_for(&spec.address));
        next.set_value(&name, Key::Address, json!(spec.address));
        next.set_value(&name, Key::SubnetMask, json!(spec.mask));
        next.set_value(&name, Key::Network, json!(network));
        Ok(name)
    }

    pub(super) fn remove_listener(&mut self, group: &str, name: &str) -> Result<(), Refusal> {
        let ListenerResources { resource, address_resources, .. } = self.find_listener(group, name)?;
        // The group lets go of its listener first, and so stays online.
        let (mut next, mut providers) = (self.snapshot(), self.description.dependencies(group));
        providers.iter_mut().for_each(|any| any.retain(|one| !same_name(one, &resource)));
        providers.retain(|any| !any.is_empty());
        next.set_value(group, Key::DependsOn, value_to_json(&Value::Dependencies(providers)));
        self.commit_description(next)?;
        [resource].iter().chain(&address_resources).try_for_each(|name| self.stop_and_remove(name))
    }

    pub(super) fn stop_and_remove(&mut self, resource: &str) -> Result<(), Refusal> {
        self.run_action_until_stable(&Action::OfflineResource(self.resource(resource)?))?;
        let mut next = self.snapshot();
        remove_resource(&mut next, resource);
        self.commit_description(next)
    }

    pub(super) fn add_address(
        &mut self,
        group: &str,
        listener: &str,
        spec: &AddressSpec,
    ) -> Result<(), Refusal> {
        let (mut found, mut next) = (self.find_listener(group, listener)?, self.snapshot());
        found.address_resources.push(self.insert_address(&mut next, group, spec)?);
        next.set_value(&found.resource, Key::DependsOn, json!([found.address_resources]));
        self.commit_description(next)
    }

    pub(super) fn remove_address(
        &mut self,
        group: &str,
        listener: &str,
        address: &str,
    ) -> Result<(), Refusal> {
        let found = self.find_listener(group, listener)?;
        let at = found.spec.addresses.iter().position(|one| one.address == address);
        let at = at.ok_or_else(|| Refusal(format!("the listener {listener} has no address {address}")))?;
        if found.address_resources.len() == 1 {
            return Err(Refusal(format!("{address} is the only address of the listener {listener}")));
        }
        self.stop_and_remove(&found.address_resources[at])
    }

    pub(super) fn set_port(&mut self, group: &str, listener: &str, port: Option<u16>) -> Result<(), Refusal> {
        let (found, mut next) = (self.find_listener(group, listener)?, self.snapshot());
        next.set_and_mark_known(&found.resource, Key::ListenerPort, stated_port(port));
        self.commit_description(next)
    }
}

/// Returns the value of the key `port`, which is left out if it is the default.
fn stated_port(port: Option<u16>) -> Json {
    json!(port.filter(|port| Some(u32::from(*port)) != Key::ListenerPort.row().default_number()))
}

/// Adds a resource of a listener to the role of its group, and returns its name.
fn insert_resource(
    next: &mut ClusterDescription,
    group: &str,
    name_or_address: &str,
    kind: &str,
) -> Result<String, Refusal> {
    let name = listener_resource_name(group, name_or_address);
    if next.has(Kind::Resource, &name) {
        return Err(Refusal(format!("the resource {name} already exists")));
    }
    let table = json_table([
        (Key::ResourceName, json!(name)),
        (Key::Type, json!(kind)),
        (Key::OwnerGroup, json!(next.role_of(group))),
    ]);
    next.insert_object(Kind::Resource, ClusterObject::new(table));
    Ok(name)
}
