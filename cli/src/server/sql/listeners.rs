//! The actions of `ALTER AVAILABILITY GROUP` on a listener.

use callboard_sim::live::SETTLE_TIMEOUT;
use callboard_sim::model::version::SqlVersion;
use callboard_validator::change::{AddressSpec, GroupOperation, Key, Kind, ListenerSpec};
use callboard_validator::tsql::{GroupAction, ListenerAddress, ListenerDefinition, ServerError};
use callboard_validator::words::names::same_name;

use super::instance::DEFAULT_PORT;
use super::subnets::may_host;
use super::{Answer, Session, refuse};

/// The error for a name or an address that the cluster does not take.
const NOT_CREATED: i32 = 19476;

impl Session<'_> {
    fn listener(&self, group: &str, name: &str) -> Answer<ListenerSpec> {
        let mut all = self.cluster.listeners(group).into_iter().map(|listener| listener.spec);
        let missing = || ServerError::new(19479, format!("{group} has no listener {name}"));
        all.find(|listener| same_name(&listener.name, name)).ok_or_else(missing)
    }

    /// Refuses an address or a name that a resource of the cluster has.
    fn require_unused(&self, key: Key, text: &str, number: i32) -> Answer {
        let mut resources = self.cluster.estate().resources.iter().map(|resource| &resource.name);
        let has_it = |name: &&String| {
            self.cluster.description().text_value(name, key).is_some_and(|own| same_name(own, text))
        };
        resources
            .find(has_it)
            .map_or(Ok(()), |name| refuse(number, format!("the resource {name} already has {text}")))
    }

    fn new_address(&self, address: &ListenerAddress) -> Answer<AddressSpec> {
        if address.mask.is_none() {
            return Err(ServerError::not_simulated("listeners with IPv6"));
        }
        self.require_unused(Key::Address, &address.address, NOT_CREATED)?;
        // The nodes of a spare estate may bring further subnets.
        let knows_all = self.cluster.addable_objects().names(Kind::Node).is_empty();
        let mut nodes = self.cluster.estate().cluster.nodes.ids();
        if knows_all && !nodes.any(|node| may_host(self.cluster, node, &address.address)) {
            return refuse(19457, format!("no network of the cluster has the address {}", address.address));
        }
        Ok(AddressSpec { address: address.address.clone(), mask: address.mask.clone(), network: None })
    }

    pub(super) fn add_listener(&mut self, group: &str, listener: &ListenerDefinition) -> Answer {
        if let Some(other) = self.cluster.listeners(group).first() {
            return refuse(19477, format!("{group} already has the listener {}", other.spec.name));
        }
        if listener.addresses.is_empty() {
            return Err(ServerError::not_simulated("listeners with DHCP"));
        }
        self.require_unused(Key::DnsName, &listener.name, 19471)?;
        let spec = ListenerSpec {
            name: listener.name.clone(),
            port: listener.port.unwrap_or(DEFAULT_PORT),
            addresses: listener
                .addresses
                .iter()
                .map(|address| self.new_address(address))
                .collect::<Answer<_>>()?,
        };
        let primary = self.instance.node(self.cluster);
        if primary
            .is_some_and(|node| !spec.addresses.iter().any(|one| may_host(self.cluster, node, &one.address)))
        {
            return refuse(19456, format!("{} has no address in the subnet of the primary", spec.name));
        }
        self.change_group(group, &GroupOperation::AddListener(spec), NOT_CREATED)?;
        self.cluster.simulate(|simulation| simulation.settle(SETTLE_TIMEOUT));
        Ok(())
    }

    pub(super) fn alter_listener(&mut self, group: &str, action: &GroupAction) -> Answer {
        let operation = match action {
            GroupAction::AddListener(listener) => return self.add_listener(group, listener),
            // SQL Server only listens anew. The cluster's resources stay online.
            GroupAction::RestartListener(name) => return self.listener(group, name).map(drop),
            GroupAction::RemoveListener(name) => GroupOperation::RemoveListener(self.listener(group, name)?),
            GroupAction::AddListenerAddress { listener, address } => GroupOperation::AddAddress {
                listener: self.listener(group, listener)?.name,
                address: self.new_address(address)?,
            },
            GroupAction::RemoveListenerAddress { listener, address } => {
                self.require_release(SqlVersion::Sql2025, "REMOVE IP")?;
                let address = AddressSpec { address: address.address.clone(), mask: None, network: None };
                GroupOperation::RemoveAddress { listener: self.listener(group, listener)?.name, address }
            }
            GroupAction::SetListenerPort { listener, port } => GroupOperation::SetPort {
                listener: self.listener(group, listener)?.name,
                from: None,
                to: Some(*port),
            },
            _ => return Err(ServerError::not_simulated("this action on an availability group")),
        };
        self.change_group(group, &operation, NOT_CREATED)
    }
}
