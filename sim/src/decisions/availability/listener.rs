//! The DNS registration of availability group listeners, and the delays that it causes for clients
//! (`ag:AG-80` to `AG-85`).

use crate::model::availability_group::Listener;
use crate::model::estate::Estate;
use crate::model::ids::{NodeId, ResourceId};
use crate::model::resource::ResourceKind;
use crate::model::time::Millis;
use crate::world::{ResourceState, World};

/// How long a client without `MultiSubnetFailover` waits for an address that is offline (`ag:AG-84`).
pub const OFFLINE_ADDRESS_TIMEOUT: Millis = Millis::seconds(21);

/// The addresses that a listener depends on.
pub fn addresses(estate: &Estate, listener: ResourceId) -> impl Iterator<Item = ResourceId> {
    let providers = estate.resources[listener].depends_on.providers();
    providers.filter(|provider| matches!(estate.resources[*provider].kind, ResourceKind::IpAddress { .. }))
}

/// The addresses of a listener that are online.
pub fn online_addresses(estate: &Estate, world: &World, listener: ResourceId) -> Vec<ResourceId> {
    addresses(estate, listener)
        .filter(|address| world.resources[*address].state == ResourceState::Online)
        .collect()
}

/// Whether each listener of an availability group has an address for the subnet of a node (`ag:AG-80`).
pub fn has_address_on(estate: &Estate, availability_group: ResourceId, node: NodeId) -> bool {
    let fits = |resource: ResourceId| match estate.resources[resource].kind {
        ResourceKind::IpAddress { network: Some(network) } => {
            estate.cluster.networks[network].nodes.contains(node)
        }
        _ => true,
    };
    let mut listeners =
        estate.listeners.iter().filter(|listener| listener.availability_group == availability_group);
    listeners.all(|listener| estate.resources[listener.resource].depends_on.satisfied(fits))
}

/// The DNS registration that a listener made when it last came online.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Registration {
    /// The listener, with the settings that it had then (`ag:AG-86`).
    pub listener: Listener,
    /// The addresses that are registered in DNS (`ag:AG-81`).
    pub registered: Vec<ResourceId>,
    /// The addresses that are online.
    pub online: Vec<ResourceId>,
}

impl Registration {
    /// The registration of a listener that comes online now.
    pub fn of(estate: &Estate, world: &World, listener: Listener) -> Registration {
        let online = online_addresses(estate, world, listener.resource);
        let registered = match listener.register_all_providers_ip {
            true => addresses(estate, listener.resource).collect(),
            false => online.clone(),
        };
        Registration { listener, registered, online }
    }

    /// The delay for a client that cached the addresses of `earlier`, which may be this same registration.
    pub fn delay(&self, earlier: &Registration, multi_subnet_failover: bool) -> ClientDelay {
        if !self.online.is_empty() && !earlier.registered.iter().any(|address| self.online.contains(address))
        {
            ClientDelay::KeepsOldAddress { up_to: earlier.listener.host_record_ttl }
        } else if !multi_subnet_failover && self.registered != self.online {
            ClientDelay::TriesOfflineAddress
        } else {
            ClientDelay::None
        }
    }
}

/// A delay that a client has when it connects to an online listener.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClientDelay {
    /// No delay (`ag:AG-83`).
    None,
    /// The client tries the addresses in turn, and waits [`OFFLINE_ADDRESS_TIMEOUT`] whenever an offline one
    /// comes first. This happens at any time, not only after a failover (`ag:AG-84`).
    TriesOfflineAddress,
    /// The client has cached only addresses that are now offline (`ag:AG-85`).
    KeepsOldAddress {
        /// `HostRecordTTL`. Replication between DNS servers adds to it.
        up_to: Millis,
    },
}
