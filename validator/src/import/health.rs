//! States that were not healthy when the files were made. Most have no key: the simulation starts from a better cluster.

use super::inventory::Inventory;
use super::notes::Notes;
use super::record::Kind;

/// What it is called, its fact, and the values that are nothing to speak of.
const HEALTHY: [(Kind, &str, &str, &[&str]); 6] = [
    (Kind::Node, "node", "State", &["Up"]),
    (Kind::Node, "node", "StatusInformation", &["Normal"]),
    (Kind::Network, "network", "State", &["Up"]),
    (Kind::Interface, "the adapter of", "State", &["Up"]),
    (Kind::Resource, "resource", "State", &["Online", "Offline"]),
    (Kind::Group, "role", "State", &["Online", "Offline", "PartialOnline"]),
];

/// Puts them before all other findings.
pub(super) fn report(inventory: &Inventory, notes: &mut Notes) {
    let others = std::mem::take(&mut notes.findings);
    for (kind, word, key, healthy) in HEALTHY {
        for thing in inventory.all(kind) {
            if let Some(state) = thing.text(key).filter(|state| !healthy.contains(state)) {
                notes.find(
                    &thing.facts[key].at,
                    format!("{word} `{}` is {state}", thing.names.join("` in `")),
                );
            }
        }
    }
    for node in inventory.all(Kind::Node) {
        if node.list("RestartPending").is_some_and(|reasons| !reasons.is_empty()) {
            notes.pending_restarts.push(node.name().to_owned());
            notes.find(
                &node.facts["RestartPending"].at,
                format!("node `{}` waits for a restart", node.name()),
            );
        }
        if (node.number("node-weight"), node.number("DynamicWeight"), node.text("State"))
            == (Some(1), Some(0), Some("Up"))
        {
            notes.remarks.push(format!(
                "dynamic quorum had taken the vote of `{}`; the simulation assigns the votes itself",
                node.name()
            ));
        }
    }
    notes.findings.extend(others);
}
