//! Moves the adapter of a node to another subnet. A cluster network appears with its first adapter, and
//! vanishes with its last.

use std::fmt;
use std::sync::Arc;

use callboard_check::document::keys::Key;
use callboard_check::words::names::same_name;
use callboard_check::words::resource_types::ResourceType;
use callboard_check::words::subnets::Subnet;
use callboard_sim::live::SETTLE_TIMEOUT;
use callboard_sim::model::network::NetworkRole;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::scenario::{Action, StartKind, StopKind};
use serde_json::{Value as Json, json};

use super::cluster::{LiveCluster, Refusal};
use super::description::{ClusterDescription, Kind};
use super::listeners::listener_resource_name;
use super::object::{ClusterObject, json_table};
use super::setting::Value;
use super::structure::remove_resource;

/// An adapter of a node that moves between two subnets.
#[derive(Debug, Clone)]
pub struct Adapter {
    /// The name of the node.
    pub node: String,
    /// The subnet that the adapter leaves, and the one that it goes to.
    pub subnets: [AdapterSubnet; 2],
}

/// One of the two subnets of an [`Adapter`].
#[derive(Debug, Clone)]
pub struct AdapterSubnet {
    /// The subnet, such as `192.0.2.0/24`.
    pub prefix: String,
    /// The name of its cluster network.
    pub network: String,
    /// The key `subnet` of the node while the adapter is there.
    pub of_node: Json,
}

impl fmt::Display for Adapter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Subnet of {} in {}", self.node, self.subnets[1].network)
    }
}

impl ClusterDescription {
    /// Returns a copy in which a role has the IP Address resources that it has in `other`, and its network
    /// names depend on them as they do there.
    pub fn with_addresses_of(&self, role: &str, other: &LiveCluster) -> ClusterDescription {
        let (mut next, wanted) = (self.clone(), other.description());
        for address in self.resources_of(role, ResourceType::IpAddress) {
            if !wanted.has(Kind::Resource, &address) {
                remove_resource(&mut next, &address);
            }
        }
        for address in wanted.resources_of(role, ResourceType::IpAddress) {
            if let Some(object) = wanted.object(Kind::Resource, &address) {
                next.insert_object(Kind::Resource, object.clone());
            }
            let network = other.network_of_address(&address);
            // Only a new address brings the mask of its network along.
            if self.value(&address, Key::Address) == wanted.value(&address, Key::Address)
                && !wanted.has_explicit_value(&address, Key::SubnetMask)
            {
                let mask = network.as_ref().map(|network| wanted.value(network, Key::NetworkMask));
                next.set_value(&address, Key::SubnetMask, json!(mask));
            }
            next.set_value(&address, Key::Network, json!(network));
        }
        for name in self
            .resources_of(role, ResourceType::NetworkName)
            .iter()
            .filter(|name| wanted.has(Kind::Resource, name))
        {
            next.set_value(name, Key::DependsOn, wanted.value(name, Key::DependsOn).clone());
        }
        next
    }

    /// Returns a copy in which each listener of an availability group also has its addresses in `other`.
    pub fn with_listener_addresses_added(&self, group: &str, other: &LiveCluster) -> ClusterDescription {
        let mut next = self.clone();
        for listener in other.listeners(group).iter().filter(|one| self.has(Kind::Resource, &one.resource)) {
            let mut providers = self.dependencies(&listener.resource).concat();
            for (resource, spec) in listener.address_resources.iter().zip(&listener.spec.addresses) {
                let is_known =
                    providers.iter().any(|one| self.text_value(one, Key::Address) == Some(&spec.address));
                let Some(mut address) =
                    other.description().object(Kind::Resource, resource).filter(|_| !is_known).cloned()
                else {
                    continue;
                };
                let name = match self.has(Kind::Resource, resource) {
                    true => listener_resource_name(group, &spec.address),
                    false => resource.clone(),
                };
                (address.estate_table[Key::ResourceName], address.estate_table[Key::Network]) =
                    (json!(name), json!(spec.network));
                next.insert_object(Kind::Resource, address);
                providers.push(name);
            }
            next.set_value(&listener.resource, Key::DependsOn, json!([providers]));
        }
        next
    }

    /// Returns a copy without some resources, and without the dependencies on them.
    pub fn without_resources(mut self, names: &[String]) -> ClusterDescription {
        for name in names {
            remove_resource(&mut self, name);
        }
        self
    }

    fn resources_of(&self, role: &str, kind: ResourceType) -> Vec<String> {
        let mut names = self.names(Kind::Resource);
        names.retain(|name| {
            same_name(self.role_of(name), role) && ResourceType::named(self.type_of(name)) == kind
        });
        names
    }
}

impl LiveCluster {
    /// Lists the IP Address resources in a cluster network.
    pub fn addresses_in(&self, network: &str) -> Vec<String> {
        let addresses =
            self.estate().resources.iter().filter(|one| matches!(one.kind, ResourceKind::IpAddress { .. }));
        let is_inside =
            |name: &String| self.network_of_address(name).is_some_and(|own| same_name(&own, network));
        addresses.map(|one| one.name.clone()).filter(is_inside).collect()
    }

    /// Returns whether clients use a cluster network, so that a node is of no use without it.
    pub fn is_client_network(&self, name: &str) -> bool {
        let mut networks = self.estate().cluster.networks.iter();
        networks.any(|one| same_name(&one.name, name) && one.role == NetworkRole::ClusterAndClient)
    }

    /// Gives the adapter that a node has in a cluster network another address. If no network has its subnet
    /// yet, one appears, which the cluster numbers.
    pub fn readdress(&mut self, node: &str, network: &str, address: &str, mask: &str) -> Result<(), Refusal> {
        let subnet = Subnet::parse(address, Some(mask))
            .ok_or_else(|| format!("{address} with the mask {mask} is no address"))?;
        let has_adapter = self.nodes_of_network(network).iter().any(|one| same_name(one, node));
        let old = self.subnet_of(network).filter(|_| has_adapter);
        let (old, new) = (
            old.ok_or_else(|| format!("{node} has no adapter {network} with a known subnet"))?,
            subnet.to_string(),
        );
        let known = self
            .description
            .names(Kind::Network)
            .into_iter()
            .find(|one| self.subnet_of(one).as_ref() == Some(&new));
        let mut numbered = (1..=self.description.names(Kind::Network).len() + 1)
            .map(|number| format!("Cluster Network {number}"));
        let name = known
            .or_else(|| numbered.find(|name| !self.description.has(Kind::Network, name)))
            .unwrap_or_default();
        if old == new {
            return Ok(());
        }
        let table = json_table([
            (Key::NetworkName, json!(name)),
            (Key::NetworkAddress, json!(subnet.network_address.to_string())),
            (Key::NetworkMask, json!(subnet.mask().to_string())),
            (Key::NetworkRole, self.description.value(network, Key::NetworkRole).clone()),
        ]);
        Arc::make_mut(&mut self.spare).insert_object(Kind::Network, ClusterObject::new(table));
        let stated = self.description.value(node, Key::Subnet).clone();
        let of_node =
            if stated.is_null() || !self.is_client_network(network) { stated.clone() } else { json!(new) };
        let subnets = [
            AdapterSubnet { prefix: old, network: network.to_owned(), of_node: stated },
            AdapterSubnet { prefix: new.clone(), network: name, of_node },
        ];
        self.move_adapter(&Adapter { node: node.to_owned(), subnets }, &Value::Text(new))
    }

    pub(super) fn read_adapter(&self, adapter: &Adapter) -> Option<Value> {
        let node = self.node(&adapter.node).ok()?;
        let networks = self.estate().cluster.networks.iter().filter(|network| network.nodes.contains(node));
        let mut prefixes = networks.filter_map(|network| self.subnet_of(&network.name));
        prefixes.find(|prefix| adapter.subnets.iter().any(|one| one.prefix == *prefix)).map(Value::Text)
    }

    /// A node leaves the cluster while its address for clients changes, so the simulation stops it meanwhile.
    pub(super) fn move_adapter(&mut self, adapter: &Adapter, to: &Value) -> Result<(), Refusal> {
        let [one, other] = &adapter.subnets;
        let (from, to) = if other.prefix == to.to_string() { (one, other) } else { (other, one) };
        let node = self.require_powered_on(&adapter.node)?;
        let leaves = self.is_client_network(&from.network) && self.simulation.world().is_alive(node);
        self.change_atomically(|cluster| {
            if leaves {
                cluster.start_action(&Action::NodeStop { node, how: StopKind::ClusterService })?;
                cluster.simulate(|simulation| simulation.settle(SETTLE_TIMEOUT));
            }
            let next = cluster.with_adapter_moved(&adapter.node, from, to);
            cluster.commit_description(next)?;
            if leaves {
                cluster.start_action(&Action::NodeStart { node, how: StartKind::Normal })
            } else {
                Ok(())
            }
        })
    }

    fn with_adapter_moved(
        &mut self,
        node: &str,
        from: &AdapterSubnet,
        to: &AdapterSubnet,
    ) -> ClusterDescription {
        let (mut next, mut left, mut joined) =
            (self.snapshot(), self.nodes_of_network(&from.network), self.nodes_of_network(&to.network));
        left.retain(|other| !same_name(other, node));
        joined.push(node.to_owned());
        if !next.has(Kind::Network, &to.network) {
            match self.spare.object(Kind::Network, &to.network) {
                Some(network) => next.insert_object(Kind::Network, network.clone()),
                None => next.add_empty_object(Kind::Network, &to.network),
            }
        }
        next.set_and_mark_known(&to.network, Key::NetworkNodes, json!(joined));
        next.set_value(node, Key::Subnet, to.of_node.clone());
        // An address that outlasts its network is outside the new one. It fails until it is changed, or
        // until its subnet is back.
        let subnet = Subnet::parse(&to.prefix, None);
        for address in self.addresses_in(&from.network) {
            let stated = self.description.text_value(&address, Key::Address).and_then(|one| one.parse().ok());
            let is_back = subnet.zip(stated).is_some_and(|(subnet, stated)| subnet.contains(stated));
            let network = if left.is_empty() || is_back { &to.network } else { &from.network };
            next.set_value(&address, Key::Network, json!(network));
        }
        if left.is_empty() {
            Arc::make_mut(&mut self.spare)
                .insert_object(Kind::Network, next.remove_object(Kind::Network, &from.network));
        } else {
            next.set_and_mark_known(&from.network, Key::NetworkNodes, json!(left));
        }
        next
    }
}
