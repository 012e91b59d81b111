//! The network and the mask of an IP Address resource, whether its estate states them or not.

use callboard_sim::model::resource::ResourceKind;
use callboard_validator::change::{Key, Kind, LiveCluster, Property, Setting, Value};
use callboard_validator::words::names::same_name;

/// A property of a resource, by its key.
pub(crate) fn property(resource: &str, key: Key) -> Setting {
    let found = Property::of_key(key).expect("the key is that of a property");
    Setting::Property(resource.to_owned(), found)
}

/// The cluster network of an address: the one that it names, the only one, or the one whose subnet contains it.
pub(crate) fn network_of(cluster: &LiveCluster, address: &str) -> Option<String> {
    let estate = cluster.estate();
    let ResourceKind::IpAddress { network } = estate.resources[cluster.resource(address).ok()?].kind else {
        return None;
    };
    let stated = network.map(|network| estate.cluster.networks[network].name.clone());
    stated.or_else(|| cluster.network_containing(&cluster.read(&property(address, Key::Address)).to_string()))
}

pub(super) fn nodes_of_network(cluster: &LiveCluster, network: &str) -> Vec<String> {
    let all = &cluster.estate().cluster;
    let nodes =
        all.networks.iter().filter(|one| same_name(&one.name, network)).flat_map(|one| one.nodes.iter());
    nodes.map(|node| all.nodes[node].name.clone()).collect()
}

/// The mask that an address states, or else that of its network.
pub(crate) fn mask_of(cluster: &LiveCluster, address: &str) -> Option<String> {
    text(cluster.read(&property(address, Key::SubnetMask))).or_else(|| mask_of_network(cluster, address))
}

pub(super) fn mask_of_network(cluster: &LiveCluster, address: &str) -> Option<String> {
    let name = network_of(cluster, address)?;
    text(cluster.read(&Setting::Other { kind: Kind::Network, name, key: Key::NetworkMask.name() }))
}

pub(crate) fn text(value: Value) -> Option<String> {
    Some(value).filter(|value| !value.means(&Value::None)).map(|value| value.to_string())
}

/// The network and the mask that are set together with a new address; none for what stays as it is.
pub(crate) fn companions(before: &LiveCluster, after: &LiveCluster, address: &str) -> Vec<(Key, String)> {
    let [old, new] = [before, after].map(|cluster| (network_of(cluster, address), mask_of(cluster, address)));
    if old == new || before.read(&property(address, Key::Address)) == Value::None {
        return Vec::new();
    }
    [(Key::Network, new.0), (Key::SubnetMask, new.1)]
        .into_iter()
        .filter_map(|(key, to)| Some((key, to?)))
        .collect()
}
