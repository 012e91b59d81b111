//! The roles and resources that SQL Server makes for availability groups and failover cluster instances.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use callboard_check::words::names::{DEFAULT_INSTANCE, folded, parse_instance_name, same_name};
use callboard_check::words::resource_types::{IPV6_ADDRESS_TYPE, ResourceType};
use callboard_check::words::subnets::Subnet;

use super::Draft;
use crate::estate::is_built_in;
use crate::hosts::{host_of_server_name, stand_alone_node};
use crate::inventory::{Fact, FactValue, Inventory, InventoryObject};
use crate::notes::Notes;
use crate::record::ObjectKind;
use crate::replica_states::has_no_primary;
use crate::replicas::PRIMARY_REPLICA_PROPERTY;
use crate::views::{ALL_LISTENERS_KNOWN_PROPERTY, IPV6_SUBNETS_PROPERTY, SUBNET_PROPERTIES};

/// The imported property that marks a cluster whose roles are known only as far as SQL Server shows them.
pub(crate) const ONLY_GROUPS_PROPERTY: &str = "OnlyGroups";
/// The imported property that marks an address which only SQL Server has shown, without its probe port.
pub(crate) const IMPLIED_ADDRESS_PROPERTY: &str = "ImpliedAddress";

/// Adds a role for each availability group that no listing of resources has.
pub(super) fn add_availability_groups(stated: &Inventory, inventory: &mut Inventory, notes: &mut Notes) {
    let knows_roles = stated.listed_object_kinds.contains(&ObjectKind::Group);
    let resources = stated.objects_of_kind(ObjectKind::Resource);
    let mut groups = stated.objects_of_kind(ObjectKind::AvailabilityGroup);
    groups.retain(|group| {
        let is_in_it = |resource: &&InventoryObject| {
            resource.text_fact("group").is_some_and(|role| same_name(role, group.name()))
        };
        !servers_of(stated, group).is_empty()
            && (!knows_roles || stated.get(ObjectKind::Group, &[group.name()]).is_some())
            && !resources.iter().any(is_in_it)
    });
    let Some(first) = groups.first() else { return };
    let mut has_all_resources = true;
    for group in &groups {
        servers_of(stated, group).iter().for_each(|server| add_server(stated, server, &group.at, inventory));
        has_all_resources &= add_role(stated, group, inventory, notes);
    }
    let has_other_roles = stated.objects_of_kind(ObjectKind::Group).iter().any(|role| {
        !is_built_in(role) && stated.get(ObjectKind::AvailabilityGroup, &[role.name()]).is_none()
    });
    if has_all_resources && !has_other_roles {
        inventory.listed_object_kinds.insert(ObjectKind::Resource);
    }
    if !knows_roles {
        let fact = Fact { value: FactValue::Number(1), at: first.at.clone() };
        inventory.fill(ObjectKind::Cluster, &[], ONLY_GROUPS_PROPERTY, fact);
        notes.remarks.push(
            "SQL Server shows only its availability groups, so the estate has no other roles".to_owned(),
        );
    }
}

/// Gives the network name of each listener its port, which only SQL Server knows.
pub(super) fn add_listener_ports(stated: &Inventory, inventory: &mut Inventory) {
    const DEFAULT_PORT: i64 = 1433;
    let by_dns_name: BTreeMap<String, String> = (inventory.objects_of_kind(ObjectKind::Resource).iter())
        .filter(|resource| resource.text_fact("type") == Some(ResourceType::NetworkName.name()))
        .filter_map(|resource| Some((folded(resource.text_fact("dns-name")?), resource.name().to_owned())))
        .collect();
    for listener in stated.objects_of_kind(ObjectKind::Listener) {
        let port = listener.facts.get("Port").filter(|port| port.value != FactValue::Number(DEFAULT_PORT));
        if let Some((resource, port)) = by_dns_name.get(&folded(listener.name())).zip(port) {
            if port.value == FactValue::LeftOut {
                inventory.fill(
                    ObjectKind::Resource,
                    &[resource],
                    "lacks-port",
                    Fact { value: FactValue::Flag(true), at: port.at.clone() },
                );
            } else {
                inventory.fill(ObjectKind::Resource, &[resource], "port", port.clone());
            }
        }
    }
}

fn servers_of<'a>(stated: &'a Inventory, group: &'a InventoryObject) -> Vec<&'a str> {
    let replicas =
        stated.children_of(ObjectKind::Replica, &[group.name()]).into_iter().map(InventoryObject::name);
    replicas.chain(group.list_fact("Servers").unwrap_or_default().iter().map(String::as_str)).collect()
}

/// Returns the description of a server that is a failover cluster instance.
fn clustered_instance<'a>(stated: &'a Inventory, server: &str) -> Option<&'a InventoryObject> {
    stated
        .get(ObjectKind::Instance, &[server])
        .filter(|instance| instance.has_fact("Nodes") && stand_alone_node(stated, server).is_none())
}

/// Adds the nodes of a replica if no file lists them, and the role of a failover cluster instance.
fn add_server(stated: &Inventory, server: &str, at: &str, inventory: &mut Inventory) {
    let (host, instance) = (host_of_server_name(server), clustered_instance(stated, server));
    let nodes = instance.and_then(|instance| instance.list_fact("Nodes")).map_or_else(
        || vec![stand_alone_node(stated, server).unwrap_or(host).to_owned()],
        <[String]>::to_vec,
    );
    if !stated.listed_object_kinds.contains(&ObjectKind::Node) {
        for node in &nodes {
            inventory.get_or_insert(ObjectKind::Node, &[node], at);
        }
    }
    let Some(instance) = instance else { return };
    let name = parse_instance_name(server.split_once('\\').map_or("", |(_, name)| name));
    let (role, owner) = (format!("SQL Server ({name})"), instance.text_fact("OwnerNode"));
    let resource = if same_name(name, DEFAULT_INSTANCE) { "SQL Server" } else { &role };
    let (network_name, state) = (format!("SQL Network Name ({host})"), owner.map(|_| "Online"));
    Draft::new(inventory, ObjectKind::Group, &role, &instance.at).text("owner-node", owner);
    Draft::new(inventory, ObjectKind::Resource, &network_name, &instance.at)
        .text("type", ResourceType::NetworkName.name())
        .text("group", role.as_str())
        .text("dns-name", host)
        .text("State", state)
        .value("possible-owners", FactValue::List(nodes.clone()));
    Draft::new(inventory, ObjectKind::Resource, resource, &instance.at)
        .text("type", ResourceType::SqlServer.name())
        .text("group", role.as_str())
        .text("virtual-server-name", host)
        .text("instance-name", name)
        .text("State", state)
        .value("possible-owners", FactValue::List(nodes));
}

/// Adds the role of a group, and returns whether all its resources are known.
fn add_role(
    stated: &Inventory,
    group: &InventoryObject,
    inventory: &mut Inventory,
    notes: &mut Notes,
) -> bool {
    let (name, primary) = (group.name(), group.text_fact(PRIMARY_REPLICA_PROPERTY));
    let owner = primary.and_then(|server| match clustered_instance(stated, server) {
        Some(instance) => instance.text_fact("OwnerNode"),
        None => stand_alone_node(stated, server).or(Some(host_of_server_name(server))),
    });
    let owner =
        owner.and_then(|node| inventory.get(ObjectKind::Node, &[node])).map(|node| node.name().to_owned());
    Draft::new(inventory, ObjectKind::Group, name, &group.at).text("owner-node", owner.as_deref());
    let mut is_whole = group.has_fact(ALL_LISTENERS_KNOWN_PROPERTY);
    let is_down = has_no_primary(group, stated);
    let mut providers = Vec::new();
    for listener in stated.children_of(ObjectKind::Listener, &[name]) {
        let listener = Listener::new(stated, group, listener);
        if listener.has_only_ipv6 {
            is_whole = false;
            notes.remarks.push(format!(
                "the listener of `{name}` has only addresses of IPv6, which are not simulated"
            ));
        }
        let resource = listener.add_to(inventory);
        if primary.is_some() && !is_down && listener.state() == Some("Offline") {
            // The group would have gone down with it (`ag:AG-87`), so its resources are not the usual ones.
            is_whole = false;
            listener.report_offline(&resource, inventory, notes);
        } else {
            providers.push(format!("[{resource}]"));
        }
    }
    let depends_on =
        if providers.is_empty() { FactValue::LeftOut } else { FactValue::Text(providers.join(" and ")) };
    Draft::new(inventory, ObjectKind::Resource, name, &group.at)
        .text("type", ResourceType::AvailabilityGroup.name())
        .text("group", name)
        .text("State", if is_down { Some("Offline") } else { primary.map(|_| "Online") })
        .value("persistent-state", is_down.then_some(FactValue::Number(1)))
        .value("depends-on", (is_whole || !providers.is_empty()).then_some(depends_on));
    is_whole
}

/// A listener with its addresses. Its resources are named as SQL Server names them (`ag:AG-80`).
struct Listener<'a> {
    group: &'a InventoryObject,
    object: &'a InventoryObject,
    addresses: Vec<(IpAddr, &'a InventoryObject)>,
    has_only_ipv6: bool,
}

impl<'a> Listener<'a> {
    fn new(stated: &'a Inventory, group: &'a InventoryObject, object: &'a InventoryObject) -> Listener<'a> {
        let all = stated.children_of(ObjectKind::ListenerAddress, &[group.name(), object.name()]);
        let mut addresses: Vec<(IpAddr, _)> =
            all.iter().filter_map(|one| Some((one.name().parse().ok()?, *one))).collect();
        // Networks are known by their IPv4 subnets, so without such an address nothing says where it works.
        if addresses.iter().all(|(address, _)| address.is_ipv6()) {
            addresses.clear();
        }
        Listener { group, object, has_only_ipv6: addresses.is_empty() && !all.is_empty(), addresses }
    }

    /// Adds the resources, and returns the name of the one that the group depends on.
    fn add_to(&self, inventory: &mut Inventory) -> String {
        let (role, at) = (self.group.name(), &self.object.at);
        let names: Vec<String> = self
            .addresses
            .iter()
            .map(|(address, object)| format!("[{}]", add_address(role, *address, object, inventory)))
            .collect();
        let is_distributed =
            names.is_empty() && !self.has_only_ipv6 && self.group.has_fact(ALL_LISTENERS_KNOWN_PROPERTY);
        let kind =
            if is_distributed { ResourceType::DistributedNetworkName } else { ResourceType::NetworkName };
        let depends_on = match names[..] {
            [] => is_distributed.then_some(FactValue::LeftOut),
            _ => Some(FactValue::Text(names.join(" or "))),
        };
        // A distributed name is named as its port (`cloud:SC-61`).
        let port = self.object.number_fact("Port").filter(|_| is_distributed).map(|port| port.to_string());
        let name = (port.filter(|port| {
            inventory.get(ObjectKind::Resource, &[port]).is_none_or(|other| !other.has_fact("group"))
        }))
        .unwrap_or_else(|| format!("{role}_{}", self.object.name()));
        Draft::new(inventory, ObjectKind::Resource, &name, at)
            .text("type", kind.name())
            .text("group", role)
            .text("dns-name", self.object.name())
            .text("State", self.state())
            .value("depends-on", depends_on)
            .defaults(&["possible-owners"]);
        name
    }

    /// Records that the listener should be online, as its group is.
    fn report_offline(&self, resource: &str, inventory: &mut Inventory, notes: &mut Notes) {
        let (name, group, at) = (self.object.name(), self.group.name(), &self.object.at);
        Draft::new(inventory, ObjectKind::Resource, resource, at)
            .value("persistent-state", FactValue::Number(1));
        notes.push_stated_fault(
            at,
            format!("no address of the listener `{name}` of `{group}` is online, so clients cannot use it"),
        );
    }

    /// Returns the state of the network name: that of its best address, or else that of the group.
    fn state(&self) -> Option<&'static str> {
        let states: Option<Vec<&str>> =
            self.addresses.iter().map(|(_, address)| address.text_fact("State")).collect();
        match states.filter(|states| !states.is_empty()) {
            Some(states) => Some(if states.contains(&"Online") { "Online" } else { "Offline" }),
            None => self.group.text_fact(PRIMARY_REPLICA_PROPERTY).map(|_| "Online"),
        }
    }
}

fn network_of_ipv4(address: Ipv4Addr, inventory: &Inventory) -> Option<String> {
    let contains = |network: &&InventoryObject| {
        let subnet = network
            .text_fact("address")
            .and_then(|first| Subnet::parse(first, network.text_fact("address-mask")));
        subnet.is_some_and(|subnet| subnet.contains(address))
    };
    let networks = inventory.objects_of_kind(ObjectKind::Network);
    networks.into_iter().find(contains).map(|network| network.name().to_owned())
}

/// Returns the client network of the nodes that have the subnet of an address, if there is just one.
fn network_of_ipv6(address: Ipv6Addr, inventory: &Inventory) -> Option<String> {
    let contains = |subnet: &String| {
        let Some((first, length)) = subnet.split_once('/') else { return false };
        let (Ok(first), Ok(length)) = (first.parse::<Ipv6Addr>(), length.parse()) else { return false };
        (first.to_bits() ^ address.to_bits()).leading_zeros() >= length
    };
    let [client_subnets, _] = SUBNET_PROPERTIES;
    let nodes = inventory.objects_of_kind(ObjectKind::Node);
    let subnets: BTreeSet<&String> = (nodes.iter())
        .filter(|node| node.list_fact(IPV6_SUBNETS_PROPERTY).unwrap_or_default().iter().any(contains))
        .flat_map(|node| node.list_fact(client_subnets).unwrap_or_default())
        .collect();
    let [only] = Vec::from_iter(subnets)[..] else { return None };
    network_of_ipv4(Subnet::parse(only, None)?.network_address, inventory)
}

fn add_address(role: &str, address: IpAddr, object: &InventoryObject, inventory: &mut Inventory) -> String {
    let (kind, network) = match address {
        IpAddr::V4(address) => (ResourceType::IpAddress.name(), network_of_ipv4(address, inventory)),
        IpAddr::V6(address) => (IPV6_ADDRESS_TYPE, network_of_ipv6(address, inventory)),
    };
    let name = format!("{role}_{address}");
    Draft::new(inventory, ObjectKind::Resource, &name, &object.at)
        .text("type", kind)
        .text("group", role)
        .text("address", object.name())
        .text("subnet-mask", object.text_fact("subnet-mask"))
        .text("network", network.as_deref())
        .text("State", object.text_fact("State"))
        .value(IMPLIED_ADDRESS_PROPERTY, FactValue::Number(1))
        .defaults(&["depends-on", "possible-owners"]);
    name
}
