//! The actions of `ALTER AVAILABILITY GROUP` on a listener.

use callboard_sim::live::SETTLE_TIMEOUT;
use callboard_sim::model::version::SqlVersion;
use callboard_validator::change::{AddressSpec, GroupOperation, Key, Kind, ListenerSpec};
use callboard_validator::tsql::{GroupAction, ListenerAddress, ListenerDefinition, ServerError, errors};
use callboard_validator::words::names::same_name;

use super::instance::DEFAULT_PORT;
use super::subnets::may_host;
use super::{Answer, Session, refuse};

impl Session<'_> {
    fn listener(&self, group: &str, name: &str) -> Answer<ListenerSpec> {
        let mut all = self.cluster.listeners(group).into_iter().map(|listener| listener.spec);
        let missing =
            || ServerError::new(errors::NO_SUCH_LISTENER, format!("{group} has no listener {name}"));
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
        self.require_unused(Key::Address, &address.address, errors::LISTENER_NOT_CREATED)?;
        let spec =
            AddressSpec { address: address.address.clone(), mask: address.mask.clone(), network: None };
        // An estate has no IPv6 subnets to check an address against.
        if spec.is_ipv6() {
            return Ok(spec);
        }
        // The nodes of a spare estate may bring further subnets.
        let knows_all = self.cluster.addable_objects().names(Kind::Node).is_empty();
        let mut nodes = self.cluster.estate().cluster.nodes.ids();
        if knows_all && !nodes.any(|node| may_host(self.cluster, node, &address.address)) {
            return refuse(
                errors::ADDRESS_IN_NO_NETWORK,
                format!("no network of the cluster has the address {}", address.address),
            );
        }
        Ok(spec)
    }

    pub(super) fn add_listener(&mut self, group: &str, listener: &ListenerDefinition) -> Answer {
        if let Some(other) = self.cluster.listeners(group).first() {
            return refuse(
                errors::LISTENER_EXISTS,
                format!("{group} already has the listener {}", other.spec.name),
            );
        }
        if listener.addresses.is_empty() {
            return Err(ServerError::not_simulated("listeners with DHCP"));
        }
        self.require_unused(Key::DnsName, &listener.name, errors::LISTENER_NAME_IN_USE)?;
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
            return refuse(
                errors::NO_ADDRESS_IN_SUBNET,
                format!("{} has no address in the subnet of the primary", spec.name),
            );
        }
        self.change_group(group, &GroupOperation::AddListener(spec), errors::LISTENER_NOT_CREATED)?;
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
        self.change_group(group, &operation, errors::LISTENER_NOT_CREATED)
    }
}
