//! Determines the network and subnet mask of an IP Address resource, whether stated or derived.

use callboard_sim::model::resource::ResourceKind;
use callboard_validator::change::{Key, Kind, LiveCluster, Property, Setting, Value};
use callboard_validator::words::names::same_name;

/// Returns the setting for the resource property with this key.
pub(crate) fn property_setting(resource: &str, key: Key) -> Setting {
    let found = Property::from_key(key).expect("the key is that of a property");
    Setting::Property(resource.to_owned(), found)
}

/// Returns the cluster network of an IP Address resource: the stated one, the only one, or the one whose
/// subnet contains it.
pub(crate) fn network_of_address(cluster: &LiveCluster, address: &str) -> Option<String> {
    let estate = cluster.estate();
    let ResourceKind::IpAddress { network } = estate.resources[cluster.resource(address).ok()?].kind else {
        return None;
    };
    let stated = network.map(|network| estate.cluster.networks[network].name.clone());
    stated.or_else(|| {
        cluster.network_containing(&cluster.read(&property_setting(address, Key::Address)).to_string())
    })
}

pub(super) fn nodes_of_network(cluster: &LiveCluster, network: &str) -> Vec<String> {
    let all = &cluster.estate().cluster;
    let nodes = all
        .networks
        .iter()
        .filter(|one| same_name(&one.name, network))
        .flat_map(|network| network.nodes.iter());
    nodes.map(|node| all.nodes[node].name.clone()).collect()
}

/// Returns the stated subnet mask of an IP Address resource, or else the mask of its network.
pub(crate) fn subnet_mask(cluster: &LiveCluster, address: &str) -> Option<String> {
    non_empty_text(cluster.read(&property_setting(address, Key::SubnetMask)))
        .or_else(|| network_subnet_mask(cluster, address))
}

pub(super) fn network_subnet_mask(cluster: &LiveCluster, address: &str) -> Option<String> {
    let name = network_of_address(cluster, address)?;
    non_empty_text(cluster.read(&Setting::Other { kind: Kind::Network, name, key: Key::NetworkMask.name() }))
}

pub(crate) fn non_empty_text(value: Value) -> Option<String> {
    Some(value).filter(|value| !value.is_equivalent_to(&Value::None)).map(|value| value.to_string())
}

/// Returns the network and mask that must be set together with a new address. Empty if neither changes.
pub(crate) fn subnet_changes(before: &LiveCluster, after: &LiveCluster, address: &str) -> Vec<(Key, String)> {
    let [old, new] =
        [before, after].map(|cluster| (network_of_address(cluster, address), subnet_mask(cluster, address)));
    if old == new || before.read(&property_setting(address, Key::Address)) == Value::None {
        return Vec::new();
    }
    [(Key::Network, new.0), (Key::SubnetMask, new.1)]
        .into_iter()
        .filter_map(|(key, to)| Some((key, to?)))
        .collect()
}
