//! Finds the cluster network that contains an IP address.

use super::cluster::LiveCluster;
use super::description::Kind;
use super::setting::Setting;
use crate::document::keys::Key;
use crate::words::subnets::Subnet;

impl LiveCluster {
    /// Returns the name of the first cluster network whose stated subnet contains an IPv4 address.
    pub fn network_containing(&self, address: &str) -> Option<String> {
        let address = address.trim().parse().ok()?;
        self.description.names(Kind::Network).into_iter().find(|name| {
            let [first, mask] = [Key::NetworkAddress, Key::NetworkMask].map(|key| {
                self.read(&Setting::Other { kind: Kind::Network, name: name.clone(), key: key.name() })
            });
            let subnet = [Some(mask.to_string()), None]
                .iter()
                .find_map(|mask| Subnet::parse(&first.to_string(), mask.as_deref()));
            subnet.is_some_and(|subnet| subnet.contains(address))
        })
    }
}
