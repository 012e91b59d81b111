//! Reports the states that were unhealthy at export time. An estate can't record most of them, so simulations start healthier.

use super::inventory::{Inventory, Thing};
use super::notes::Notes;
use super::record::Kind;
use super::states::DOWN_REASON;
use crate::words::names::same_name;

/// For each checked state: the kind, its name in messages, the fact, and the healthy values.
const HEALTHY: [(Kind, &str, &str, &[&str]); 6] = [
    (Kind::Node, "node", "State", &["Up"]),
    (Kind::Node, "node", "StatusInformation", &["Normal"]),
    (Kind::Network, "network", "State", &["Up"]),
    (Kind::Interface, "the adapter of", "State", &["Up"]),
    (Kind::Resource, "resource", "State", &["Online", "Offline"]),
    (Kind::Group, "role", "State", &["Online", "Offline", "PartialOnline"]),
];

/// Whether the estate records this state, or a failed resource that explains it.
fn is_stated(inventory: &Inventory, thing: &Thing, key: &str, state: &str) -> bool {
    let explains = |resource: &&Thing| {
        resource.text("State") == Some("Failed")
            && resource.text("group").is_some_and(|role| same_name(role, thing.name()))
    };
    match (thing.kind, key, state) {
        (Kind::Node, "State", "Down" | "Paused") => true,
        (Kind::Resource, _, "Failed") => thing.has("group") || thing.is_shared_volume(),
        (Kind::Group, _, "Failed") => inventory.all(Kind::Resource).iter().any(explains),
        _ => false,
    }
}

/// Adds a finding for each unhealthy state, ahead of all other findings.
pub(super) fn report(inventory: &Inventory, notes: &mut Notes) {
    let others = std::mem::take(&mut notes.findings);
    for (kind, word, key, healthy) in HEALTHY {
        for thing in inventory.all(kind) {
            if let Some(state) = thing.text(key).filter(|state| !healthy.contains(state)) {
                let reason = thing.text(DOWN_REASON).filter(|_| state == "Down");
                let said = reason
                    .map_or_else(|| state.to_owned(), |reason| format!("{reason} (Down in the estate)"));
                notes
                    .find(&thing.facts[key].at, format!("{word} `{}` is {said}", thing.names.join("` in `")));
                if reason.is_none() && is_stated(inventory, thing, key, state) {
                    notes.stated.extend(notes.findings.last().cloned());
                }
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
