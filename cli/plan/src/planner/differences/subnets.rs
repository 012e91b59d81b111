//! Finds the cluster networks that keep their name and get another subnet. Windows has no such change: a new
//! network appears beside the old one, which must therefore give up its name first.

use callboard_validator::change::{Kind, LiveCluster};
use callboard_validator::words::names::same_name;

/// The move of a cluster network to another subnet.
#[derive(Clone)]
pub(crate) struct SubnetMove {
    /// The name that the old network has until it vanishes.
    pub(crate) old_network: String,
    pub(crate) new_network: String,
    pub(crate) old_prefix: String,
    pub(crate) new_prefix: String,
}

/// Lists the moves of the networks that have the same nodes in both estates.
pub(super) fn subnet_moves(current: &LiveCluster, desired: &LiveCluster) -> Vec<SubnetMove> {
    let has_same_nodes = |name: &str| {
        let [old, new] = [current, desired].map(|cluster| cluster.nodes_of_network(name));
        old.len() == new.len() && old.iter().all(|node| new.iter().any(|other| same_name(node, other)))
    };
    let find_move = |name: String| {
        let (old_prefix, new_prefix) = (current.subnet_of(&name)?, desired.subnet_of(&name)?);
        let old_network = format!("{name} (old)");
        let is_free =
            [current, desired].iter().all(|one| !one.description().has(Kind::Network, &old_network));
        (old_prefix != new_prefix && is_free && has_same_nodes(&name)).then_some(SubnetMove {
            old_network,
            new_network: name,
            old_prefix,
            new_prefix,
        })
    };
    current.description().names(Kind::Network).into_iter().filter_map(find_move).collect()
}

impl SubnetMove {
    pub(super) fn preparation(&self) -> String {
        format!(
            "Before you start, have {} routed to {}, with a domain controller and the witness in reach of both. \
             Look for the old addresses in firewalls and endpoint URLs. If clients must follow quickly, lower \
             HostRecordTTL, export again, and make a new plan.",
            self.new_prefix, self.old_prefix
        )
    }
}
