//! What one instance can say about its whole group: routing, redo queues, clients and log backups.

use std::collections::{BTreeMap, BTreeSet};

use super::Group;
use super::fact::{InstanceFact, Subject, part};
use super::listing::Listing;
use crate::import::inventory::{Fact, FactValue, Inventory};
use crate::import::keys::parse_number;
use crate::import::notes::Notes;
use crate::import::record::ObjectKind;
use crate::syntax::nearest::join_names;
use crate::words::names::{folded, same_computer, same_name};

/// The shortest redo time that is kept, in seconds. A busy secondary always has a small queue.
const MIN_REDO_SECONDS: i64 = 10;
/// The age from which a log backup is not recent, in minutes.
const MAX_BACKUP_AGE: i64 = 24 * 60;

/// Iterates over the facts that name a replica of a group.
fn about<'a>(
    listing: &Listing<'a>,
    subject: Subject,
    group: &str,
    replica: &str,
) -> impl Iterator<Item = &'a InstanceFact> {
    listing.facts(subject).filter(move |fact| same_name(&fact.name, group) && same_name(&fact.state, replica))
}

fn routing_list<'a>(routes: impl Iterator<Item = &'a InstanceFact>) -> Vec<Vec<String>> {
    let mut by_priority: BTreeMap<i64, BTreeSet<&str>> = BTreeMap::new();
    for (priority, target) in routes.filter_map(|route| route.detail.split_once(':')) {
        by_priority.entry(parse_number(priority).unwrap_or_default()).or_default().insert(target);
    }
    by_priority.into_values().map(|balanced| balanced.into_iter().map(str::to_owned).collect()).collect()
}

pub(super) fn add_routing(group: &Group<'_>, inventory: &mut Inventory) {
    let Some(listing) = group.instances().find_map(|instance| instance.whole(part::ROUTING)) else { return };
    let is_routed = listing.facts(Subject::Route).any(|route| same_name(&route.name, &group.name));
    for replica in &group.replicas {
        let facts = |subject| about(listing, subject, &group.name, &replica.name);
        let detail = |fact: &InstanceFact| FactValue::from_text(&fact.detail);
        let connections = facts(Subject::PrimaryRole).find(|fact| !same_name(&fact.detail, "ALL"));
        let list = if is_routed {
            FactValue::Routes(routing_list(facts(Subject::Route)))
        } else {
            FactValue::LeftOut
        };
        for (key, value) in [
            ("read-only-routing-url", facts(Subject::RoutingUrl).next().map_or(FactValue::LeftOut, detail)),
            ("primary-allow-connections", connections.map_or(FactValue::LeftOut, detail)),
            ("read-only-routing-list", list),
        ] {
            let fact = Fact { value, at: listing.place_of_part(part::ROUTING) };
            inventory.set(ObjectKind::Replica, &[&group.name, &replica.name], key, fact);
        }
    }
}

pub(super) fn add_redo_times(group: &Group<'_>, inventory: &mut Inventory) {
    let primary = group.replicas.iter().find(|replica| replica.is_primary).and_then(|one| one.instance);
    for replica in &group.replicas {
        // The primary's copy of the figures can be stale.
        let mut listings =
            replica.instance.into_iter().chain(primary).filter_map(|one| one.whole(part::SESSION));
        let Some(listing) = listings.next() else { continue };
        let times = about(listing, Subject::Redo, &group.name, &replica.name)
            .filter_map(|fact| parse_number(&fact.detail));
        let value = match times.max() {
            Some(seconds) if seconds >= MIN_REDO_SECONDS && !replica.is_primary => FactValue::Number(seconds),
            _ => FactValue::LeftOut,
        };
        let fact = Fact { value, at: listing.place_of_part(part::SESSION) };
        inventory.set(ObjectKind::Replica, &[&group.name, &replica.name], "redo-time", fact);
    }
}

/// Adds the direct clients of the primary. On a secondary they look like routed readers.
pub(super) fn add_direct_clients(group: &Group<'_>, inventory: &mut Inventory) {
    let Some(primary) = group.replicas.iter().find(|replica| replica.is_primary) else { return };
    let Some(listing) = primary.instance.and_then(|one| one.whole(part::SESSION)) else { return };
    inventory.take_children(ObjectKind::DirectClient, &[&group.name]);
    let own_host = crate::import::hosts::host_of_server_name(&primary.name);
    let clients = listing.facts(Subject::DirectClient);
    for client in
        clients.filter(|client| group.has_id(&client.state) && !same_computer(&client.name, own_host))
    {
        let fact = Fact { value: FactValue::from_text(&primary.name), at: listing.place(client) };
        inventory.set(ObjectKind::DirectClient, &[&group.name, &client.name], "connects-to", fact);
    }
}

/// Warns of the databases whose log no replica has backed up lately. Any replica can take the backups, so
/// all must have answered.
pub(super) fn check_log_backups(group: &Group<'_>, notes: &mut Notes) {
    let listings: Option<Vec<&Listing<'_>>> =
        group.replicas.iter().map(|replica| replica.instance?.whole(part::LOG_BACKUP)).collect();
    let Some(listings) = listings else { return };
    let backups = listings.iter().flat_map(|listing| listing.facts(Subject::LogBackup));
    let recent =
        backups.filter(|backup| parse_number(&backup.detail).is_some_and(|age| age <= MAX_BACKUP_AGE));
    let recent: BTreeSet<String> = recent.map(|backup| folded(&backup.name)).collect();
    let stale: Vec<&str> =
        group.databases.iter().filter(|name| !recent.contains(&folded(name))).map(String::as_str).collect();
    if let Some(first) = listings.first()
        && !stale.is_empty()
    {
        let text = format!(
            "no replica of `{}` has backed up the log of {} in the last 24 hours; a job that honors the backup preference must run on the preferred replica",
            group.name,
            join_names(stale.into_iter())
        );
        notes.push_finding(&first.place_of_part(part::LOG_BACKUP), text);
    }
}
