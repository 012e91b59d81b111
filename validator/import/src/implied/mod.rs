//! Adds the objects that the files imply and do not list: the witness that `Get-ClusterQuorum` names, and the
//! networks, roles and resources behind SQL Server's views.
//!
//! Their names follow the conventions of Windows and may differ from the real ones. So they are added to a copy
//! of the inventory, and give way as soon as a later import brings the cluster's own lists.

mod roles;
mod votes;

use callboard_check::words::subnets::Subnet;

use super::inventory::{Fact, FactValue, Inventory};
use super::notes::Notes;
use super::record::ObjectKind;
use super::views::{MEMBER_STATE_PROPERTY, SUBNET_PROPERTIES};

pub(super) use roles::{IMPLIED_ADDRESS_PROPERTY, ONLY_GROUPS_PROPERTY};
pub(super) use votes::has_lost_its_vote;

/// Returns the inventory with all that follows from it.
pub(super) fn complete(stated: &Inventory, notes: &mut Notes) -> Inventory {
    let mut inventory = stated.clone();
    if stated.objects_of_kind(ObjectKind::Network).is_empty() {
        add_networks(stated, &mut inventory);
    }
    if !stated.listed_object_kinds.contains(&ObjectKind::Resource) {
        roles::add_availability_groups(stated, &mut inventory, notes);
    }
    roles::add_listener_ports(stated, &mut inventory);
    votes::place_witness(&mut inventory, notes);
    super::outage::complete(&mut inventory, notes);
    votes::settle_dynamic_quorum(&mut inventory, notes);
    let nodes = stated.objects_of_kind(ObjectKind::Node);
    if nodes.iter().any(|node| node.has_same_source("State", MEMBER_STATE_PROPERTY)) {
        // Each answer about such an estate says so in its closing line.
        notes.push_remark( "assumed: no node is paused, and the cluster's policies are the defaults; SQL Server shows neither"
                .to_owned(),
        );
    }
    inventory
}

/// An object that is being implied, with the place that implies it.
struct Draft<'a> {
    inventory: &'a mut Inventory,
    kind: ObjectKind,
    name: &'a str,
    at: &'a str,
}

impl<'a> Draft<'a> {
    fn new(inventory: &'a mut Inventory, kind: ObjectKind, name: &'a str, at: &'a str) -> Draft<'a> {
        inventory.get_or_insert(kind, &[name], at);
        Draft { inventory, kind, name, at }
    }

    /// Sets a value, unless a file states one.
    fn value(self, key: &str, value: impl Into<Option<FactValue>>) -> Draft<'a> {
        if let Some(value) = value.into() {
            self.inventory.fill(self.kind, &[self.name], key, Fact { value, at: self.at.to_owned() });
        }
        self
    }

    fn text<'t>(self, key: &str, text: impl Into<Option<&'t str>>) -> Draft<'a> {
        self.value(key, text.into().map(FactValue::from_text))
    }

    /// Notes that these keys have their defaults.
    fn defaults(self, keys: &[&str]) -> Draft<'a> {
        keys.iter().fold(self, |draft, key| draft.value(key, FactValue::LeftOut))
    }
}

/// Adds a network for each subnet of the nodes, and names it after the subnet.
fn add_networks(stated: &Inventory, inventory: &mut Inventory) {
    const NETWORK_ROLES: [i64; 2] = [3, 1];
    let nodes = stated.objects_of_kind(ObjectKind::Node);
    for (key, role) in SUBNET_PROPERTIES.into_iter().zip(NETWORK_ROLES) {
        for node in &nodes {
            for name in node.list_fact(key).unwrap_or_default() {
                let (at, subnet) = (&node.facts[key].at, Subnet::parse(name, None));
                Draft::new(inventory, ObjectKind::Network, name, at)
                    .value("role", FactValue::Number(role))
                    .text("address", subnet.map(|subnet| subnet.network_address.to_string()).as_deref())
                    .text("address-mask", subnet.map(|subnet| subnet.mask().to_string()).as_deref());
                inventory.get_or_insert(ObjectKind::Interface, &[node.name(), name], at);
                inventory.listed_object_kinds.insert(ObjectKind::Network);
            }
        }
    }
}
