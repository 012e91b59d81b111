//! Determines the network and subnet mask of an IP Address resource, whether stated or derived.

use callboard_validator::change::{Key, Kind, LiveCluster, Property, Setting, Value};

/// The subnet mask of a load balancer's address, which is valid in any network.
pub(crate) const LOAD_BALANCER_SUBNET_MASK: &str = "255.255.255.255";

/// Returns the setting for the resource property with this key.
pub(crate) fn property_setting(resource: &str, key: Key) -> Setting {
    let found = Property::from_key(key).expect("the key is that of a property");
    Setting::Property(resource.to_owned(), found)
}

/// Returns the stated subnet mask of an IP Address resource, or else the mask of its network.
pub(crate) fn subnet_mask(cluster: &LiveCluster, address: &str) -> Option<String> {
    non_empty_text(cluster.read(&property_setting(address, Key::SubnetMask)))
        .or_else(|| network_subnet_mask(cluster, address))
}

pub(super) fn network_subnet_mask(cluster: &LiveCluster, address: &str) -> Option<String> {
    let name = cluster.network_of_address(address)?;
    non_empty_text(cluster.read(&Setting::Other { kind: Kind::Network, name, key: Key::NetworkMask.name() }))
}

pub(crate) fn non_empty_text(value: Value) -> Option<String> {
    Some(value).filter(|value| !value.is_equivalent_to(&Value::None)).map(|value| value.to_string())
}

/// Returns the network and mask that must be set together with a new address. Empty if neither changes.
pub(crate) fn subnet_changes(before: &LiveCluster, after: &LiveCluster, address: &str) -> Vec<(Key, String)> {
    let [old, new] =
        [before, after].map(|cluster| (cluster.network_of_address(address), subnet_mask(cluster, address)));
    if old == new || before.read(&property_setting(address, Key::Address)) == Value::None {
        return Vec::new();
    }
    [(Key::Network, new.0), (Key::SubnetMask, new.1)]
        .into_iter()
        .filter_map(|(key, to)| Some((key, to?)))
        .collect()
}
