//! The DNS registration of availability group listeners, and the delays that it causes for clients
//! (`ag:AG-80` to `AG-85`).

use crate::model::availability_group::Listener;
use crate::model::estate::Estate;
use crate::model::ids::{NodeId, ResourceId};
use crate::model::resource::ResourceKind;
use crate::model::time::Millis;
use crate::world::{ResourceState, World};

/// How long a client without `MultiSubnetFailover` waits for a listener's IP address that is offline
/// (`ag:AG-84`).
pub const OFFLINE_ADDRESS_TIMEOUT: Millis = Millis::seconds(21);

/// Returns the IP address resources that an availability group listener depends on.
pub(crate) fn listener_addresses(estate: &Estate, listener: ResourceId) -> impl Iterator<Item = ResourceId> {
    let providers = estate.resources[listener].depends_on.providers();
    providers.filter(|provider| matches!(estate.resources[*provider].kind, ResourceKind::IpAddress { .. }))
}

/// Returns the IP address resources of an availability group listener that are online.
fn online_addresses(estate: &Estate, world: &World, listener: ResourceId) -> Vec<ResourceId> {
    listener_addresses(estate, listener)
        .filter(|address| world.resources[*address].state == ResourceState::Online)
        .collect()
}

/// Returns whether each listener of an availability group has an address for the subnet of a node
/// (`ag:AG-80`).
pub(crate) fn has_listener_address_on(estate: &Estate, availability_group: ResourceId, node: NodeId) -> bool {
    let fits = |resource: ResourceId| !estate.is_outside_subnet(resource, node);
    // The estate lists them in the order of their groups.
    let first = estate.listeners.partition_point(|listener| listener.availability_group < availability_group);
    let mut listeners = estate.listeners[first..]
        .iter()
        .take_while(|listener| listener.availability_group == availability_group);
    listeners.all(|listener| estate.resources[listener.resource].depends_on.satisfied(fits))
}

/// The DNS registration that an availability group listener made when it last came online.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DnsRegistration {
    /// The listener, with the settings that it had when it registered in DNS (`ag:AG-86`).
    pub listener: Listener,
    /// The listener's IP addresses that are registered in DNS (`ag:AG-81`).
    pub registered_addresses: Vec<ResourceId>,
    /// The listener's IP addresses that were online when it registered in DNS.
    pub online_addresses: Vec<ResourceId>,
}

impl DnsRegistration {
    /// Creates the DNS registration of a listener that comes online now.
    pub fn new(estate: &Estate, world: &World, listener: Listener) -> DnsRegistration {
        let online = online_addresses(estate, world, listener.resource);
        let registered = match listener.register_all_providers_ip {
            true => listener_addresses(estate, listener.resource).collect(),
            false => online.clone(),
        };
        DnsRegistration { listener, registered_addresses: registered, online_addresses: online }
    }

    /// Returns the delay that a client has when it connects to the listener, if it has cached the addresses
    /// of the DNS registration `earlier`. That may be the current registration.
    pub(crate) fn client_delay(
        &self,
        earlier: &DnsRegistration,
        multi_subnet_failover: bool,
    ) -> ListenerConnectionDelay {
        if !self.online_addresses.is_empty()
            && !earlier.registered_addresses.iter().any(|address| self.online_addresses.contains(address))
        {
            ListenerConnectionDelay::CachesOldAddress { max_cache_time: earlier.listener.host_record_ttl }
        } else if !multi_subnet_failover && self.registered_addresses != self.online_addresses {
            ListenerConnectionDelay::TriesOfflineAddress
        } else {
            ListenerConnectionDelay::None
        }
    }
}

/// A delay that a client has when it connects to an online listener.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ListenerConnectionDelay {
    /// The client connects to the listener without delay (`ag:AG-83`).
    None,
    /// The client tries the listener's addresses in turn, and waits [`OFFLINE_ADDRESS_TIMEOUT`] whenever an
    /// offline one comes first. This happens at any time, not only after a failover (`ag:AG-84`).
    TriesOfflineAddress,
    /// The client has cached only listener addresses that are now offline (`ag:AG-85`).
    CachesOldAddress {
        /// The longest time that the client keeps the old address: `HostRecordTTL`. Replication between DNS
        /// servers adds to it.
        max_cache_time: Millis,
    },
}
