//! Finds the node of a stand-alone instance of SQL Server, whose name need not be that of the node.

use callboard_check::words::names::{same_computer, same_name, short_computer_name, split_endpoint_url};
use callboard_sim::model::availability_group::FailoverMode;

use super::inventory::{Inventory, InventoryObject};
use super::record::ObjectKind;
use super::replicas::{REPLICA_MODE_PROPERTIES, parse_keyword};

pub(super) fn host_of_server_name(server_name: &str) -> &str {
    short_computer_name(server_name.split('\\').next().unwrap_or(server_name))
}

/// Returns the node of a server; `None` if it is a failover cluster instance, or no file has its node.
pub(super) fn stand_alone_node<'a>(inventory: &'a Inventory, server: &'a str) -> Option<&'a str> {
    let host = host_of_server_name(server);
    if inventory.get(ObjectKind::Node, &[host]).is_some() {
        return Some(host);
    }
    let instance = inventory.get(ObjectKind::Instance, &[server]);
    let possible = instance.and_then(|instance| instance.list_fact("Nodes")).unwrap_or_default();
    let listed = inventory.objects_of_kind(ObjectKind::Node).into_iter().map(InventoryObject::name);
    let by_name = listed.chain(possible.iter().map(String::as_str)).find(|node| same_computer(node, host));
    by_name.or_else(|| match possible {
        [only] if is_renamed(inventory, server, only) => Some(only.as_str()),
        _ => None,
    })
}

/// Whether a server with one possible node has kept an earlier name of that node. A failover cluster instance
/// can have one node too, but no automatic failover (`ag:AG-91`), and its endpoint has its own name.
fn is_renamed(inventory: &Inventory, server: &str, node: &str) -> bool {
    let [_, failover] = REPLICA_MODE_PROPERTIES;
    let replicas = inventory.objects_of_kind(ObjectKind::Replica);
    replicas.iter().filter(|replica| same_name(replica.name(), server)).any(|replica| {
        let mode = replica.text_fact(failover).and_then(|mode| parse_keyword(mode, FailoverMode::NAMED));
        let endpoint = replica.text_fact("endpoint-url").and_then(split_endpoint_url);
        matches!(mode, Some((_, FailoverMode::Automatic)))
            || endpoint.is_some_and(|(host, _)| same_computer(host, node))
    })
}
