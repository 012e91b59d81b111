//! What one instance can say about its whole group: routing, redo queues, clients, accounts and log backups.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::syntax::nearest::join_names;
use callboard_check::words::names::{folded, same_computer, same_name};

use super::fact::{InstanceFact, NO_VALUE, Subject};
use super::listing::Listing;
use super::part::Part;
use super::{Group, Replica};
use crate::inventory::{Fact, FactValue, Inventory};
use crate::notes::Notes;
use crate::numbers::parse_whole;
use crate::record::ObjectKind;
use crate::replica_states::{COMMIT_LAG_PROPERTY, MOVING_LAG};

/// The shortest redo time that is kept, in seconds. A busy secondary always has a small queue.
const MIN_REDO_SECONDS: i64 = 10;
/// The age from which a log backup is not recent, in minutes.
const MAX_BACKUP_AGE: i64 = 24 * 60;

/// Iterates over the facts that name a replica of a group.
fn about<'a>(
    listing: &'a Listing,
    subject: Subject,
    group: &str,
    replica: &str,
) -> impl Iterator<Item = &'a InstanceFact> {
    listing.rows(subject).filter(move |fact| same_name(&fact.name, group) && same_name(&fact.state, replica))
}

fn routing_list<'a>(routes: impl Iterator<Item = &'a InstanceFact>) -> Vec<Vec<String>> {
    let mut by_priority: BTreeMap<i64, BTreeSet<&str>> = BTreeMap::new();
    for (priority, target) in routes.filter_map(|route| route.detail.split_once(':')) {
        by_priority.entry(parse_whole(priority).unwrap_or_default()).or_default().insert(target);
    }
    by_priority.into_values().map(|balanced| balanced.into_iter().map(str::to_owned).collect()).collect()
}

pub(super) fn add_routing(group: &Group<'_>, inventory: &mut Inventory) {
    let listings = group.instances().filter_map(|instance| instance.complete(Part::Routing));
    let newest = listings.reduce(|best, other| {
        if group.ages.seconds_after(&other.origin, &best.origin) > Some(0) { other } else { best }
    });
    let Some(listing) = newest else { return };
    let is_routed = listing.rows(Subject::Route).any(|route| same_name(&route.name, &group.name));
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
            let fact = Fact { value, at: listing.place() };
            inventory.set(ObjectKind::Replica, &[&group.name, &replica.name], key, fact);
        }
    }
}

pub(super) fn add_redo_times(group: &Group<'_>, inventory: &mut Inventory) {
    let primary = group.replicas.iter().find(|replica| replica.is_primary).and_then(|one| one.instance);
    for replica in &group.replicas {
        // The primary's copy of the figures can be stale.
        let mut listings =
            replica.instance.into_iter().chain(primary).filter_map(|one| one.complete(Part::Sessions));
        let Some(listing) = listings.next() else { continue };
        let times = about(listing, Subject::Redo, &group.name, &replica.name)
            .filter_map(|fact| parse_whole(&fact.detail));
        let value = match times.max() {
            Some(seconds) if seconds >= MIN_REDO_SECONDS && !replica.is_primary => FactValue::Number(seconds),
            _ => FactValue::LeftOut,
        };
        let fact = Fact { value, at: listing.place() };
        inventory.set(ObjectKind::Replica, &[&group.name, &replica.name], "redo-time", fact);
    }
}

/// The first commit after idle hours looks like a lag of hours for a moment. So the primary's figure counts only with a
/// second sign: the replica's own result, a redo queue, or a log that waits for a replica.
pub(super) fn add_redo_lags(group: &Group<'_>, inventory: &mut Inventory) {
    let rows = |subject| group.instances().flat_map(move |one| one.rows(subject));
    let is_log_held = rows(Subject::LogWait)
        .any(|row| row.state == "AVAILABILITY_REPLICA" && group.databases.contains(&row.name));
    for replica in &group.replicas {
        let stated = inventory.get(ObjectKind::Replica, &[&group.name, &replica.name]);
        let Some(mut lag) = stated.and_then(|one| one.facts.get(COMMIT_LAG_PROPERTY)).cloned() else {
            continue;
        };
        let has_queue = rows(Subject::Redo)
            .any(|row| same_name(&row.name, &group.name) && same_name(&row.state, &replica.name));
        if replica.instance.is_none() && !has_queue && !is_log_held {
            lag.value = FactValue::LeftOut;
        }
        set(group, replica, "redo-lag", lag, inventory);
    }
}

/// Counts the lag of a secondary as redo, not as data loss, if its log has arrived. The lag is measured by the last
/// commit that was redone, and a failover also redoes the rest.
pub(super) fn separate_redo_from_loss(group: &Group<'_>, inventory: &mut Inventory) {
    /// The log that is always on its way to a busy secondary, in KB (assumed).
    const USUAL_SEND_QUEUE: u64 = 1024;
    const MIN_LAG_SECONDS: u64 = 60;
    if !group.replicas.iter().any(|one| one.is_primary && one.exact(Part::Health).is_some()) {
        return;
    }

    for replica in &group.replicas {
        let Some(stated) = inventory.get(ObjectKind::Replica, &[&group.name, &replica.name]) else {
            continue;
        };
        let number = |key| stated.number_fact(key).map_or(0, i64::unsigned_abs);
        let (state_key, lag_key) = if stated.number_fact(MOVING_LAG).is_some() {
            ("moving-state", MOVING_LAG)
        } else {
            ("synchronization-state", "estimated-data-loss")
        };
        let has_arrived = stated.text_fact(state_key) == Some("SYNCHRONIZING")
            && number("send-queue") <= USUAL_SEND_QUEUE
            && number("redo-time") > 0;
        if has_arrived && number(lag_key) >= MIN_LAG_SECONDS {
            let lag = stated.facts[lag_key].clone();
            set(group, replica, lag_key, Fact { value: FactValue::Number(0), ..lag.clone() }, inventory);
            set(group, replica, "redo-lag", lag, inventory);
        }
    }
}

/// Adds the direct clients of the primary. On a secondary they look like routed readers.
pub(super) fn add_direct_clients(group: &Group<'_>, inventory: &mut Inventory) {
    let Some(primary) = group.replicas.iter().find(|replica| replica.is_primary) else { return };
    let Some(listing) = primary.instance.and_then(|one| one.complete(Part::Sessions)) else { return };
    inventory.take_children(ObjectKind::DirectClient, &[&group.name]);
    let own_host = crate::hosts::host_of_server_name(&primary.name);
    let clients = listing.rows(Subject::DirectClient);
    for client in
        clients.filter(|client| group.has_id(&client.state) && !same_computer(&client.name, own_host))
    {
        let fact = Fact { value: FactValue::from_text(&primary.name), at: listing.origin.place(client.line) };
        inventory.set(ObjectKind::DirectClient, &[&group.name, &client.name], "connects-to", fact);
    }
}

pub(super) fn set(
    group: &Group<'_>,
    replica: &Replica<'_>,
    key: &str,
    fact: Fact,
    inventory: &mut Inventory,
) {
    inventory.set(ObjectKind::Replica, &[&group.name, &replica.name], key, fact);
}

/// Adds the clients of the secondaries.
pub(super) fn add_readers(group: &Group<'_>, inventory: &mut Inventory) {
    for replica in &group.replicas {
        let Some(listing) = replica.instance.and_then(|one| one.complete(Part::Sessions)) else { continue };
        let clients = listing
            .rows(Subject::DirectClient)
            .filter(|client| !replica.is_primary && group.has_id(&client.state));
        let hosts: BTreeSet<String> = clients.map(|client| client.name.clone()).collect();
        set(
            group,
            replica,
            "readers",
            Fact { value: FactValue::List(Vec::from_iter(hosts)), at: listing.place() },
            inventory,
        );
    }
}

/// Returns the accounts under which the database engine may run. That includes each account whose kind of service
/// was not collected.
pub(super) fn engine_accounts(listing: &Listing) -> Vec<&str> {
    let rows = listing
        .rows(Subject::ServiceAccount)
        .filter(|row| [NO_VALUE, "engine"].contains(&row.state.as_str()));
    let mut accounts = Vec::new();
    for row in rows {
        match folded(&row.name).strip_prefix(r"nt service\") {
            Some(service) if service == "mssqlserver" || service.starts_with("mssql$") => {
                return vec![&row.name];
            }
            Some(_) => {}
            None => accounts.push(row.name.as_str()),
        }
    }
    accounts
}

pub(super) fn add_accounts_and_times(group: &Group<'_>, inventory: &mut Inventory, notes: &mut Notes) {
    for replica in &group.replicas {
        let Some(instance) = replica.instance else { continue };
        let oldest = instance.all_listings().filter_map(|listing| listing.origin.time).min();
        let time = oldest.and_then(|time| jiff::Timestamp::from_second(time).ok());
        let value = time.map_or(FactValue::LeftOut, |time| FactValue::Text(time.to_string()));
        set(group, replica, "read-at", Fact { value, at: String::new() }, inventory);
        let Some(listing) = instance.complete(Part::Sessions) else { continue };
        let value = match engine_accounts(listing)[..] {
            [] => continue,
            [account] => FactValue::from_text(account),
            _ => {
                notes.push_remark(format!(
                    "the result of `{}` does not say which of its service accounts runs SQL Server; the current query does",
                    replica.name
                ));
                FactValue::LeftOut
            }
        };
        set(group, replica, "account", Fact { value, at: listing.place() }, inventory);
    }
}

/// Adds the recent log backups of each replica, and warns of the databases that have none.
pub(super) fn add_log_backups(group: &Group<'_>, inventory: &mut Inventory, notes: &mut Notes) {
    let mut stale: Vec<&str> = group.databases.iter().map(String::as_str).collect();
    let mut unread = Vec::new();
    let mut place = None;
    for replica in &group.replicas {
        let Some(listing) = replica.instance.and_then(|one| one.complete(Part::LogBackups)) else {
            unread.push(replica.name.as_str());
            continue;
        };
        // An old history says nothing about the last 24 hours.
        let mut histories = group.instances().filter_map(|one| one.complete(Part::LogBackups));
        if histories.any(|other| group.ages.outdates(&other.origin, &listing.origin)) {
            set(
                group,
                replica,
                "log-backups",
                Fact { value: FactValue::LeftOut, at: listing.place() },
                inventory,
            );
            unread.push(replica.name.as_str());
            continue;
        }
        // Of two results in unknown order, the worse counts.
        let rivals = replica.instance.into_iter().flat_map(|one| one.listings(Part::LogBackups));
        let rivals = rivals.filter(|other| other.completeness == listing.completeness);
        let recent = rivals.map(recent_backups).reduce(|one, other| &one & &other).unwrap_or_default();
        stale.retain(|name| !recent.contains(&folded(name)));
        let own: Vec<String> =
            group.databases.iter().filter(|name| recent.contains(&folded(name))).cloned().collect();
        let value =
            if group.is_contained && own.is_empty() { FactValue::LeftOut } else { FactValue::List(own) };
        set(group, replica, "log-backups", Fact { value, at: listing.place() }, inventory);
        place.get_or_insert(listing.place());
    }
    let Some(place) = place.filter(|_| !stale.is_empty()) else { return };
    let name = &group.name;
    let stale = join_names(stale.into_iter());
    if group.is_contained {
        notes.push_remark(format!(
            "the log backups of `{name}` were not checked: a contained group has its own msdb"
        ));
    } else if unread.is_empty() {
        let text = format!(
            "no replica of `{name}` has backed up the log of {stale} in the last 24 hours; a job that honors the backup preference must run on the preferred replica"
        );
        notes.push_stated_fault(&place, text);
    } else {
        let unread = join_names(unread.into_iter());
        notes.push_remark(format!(
            "the log backups of {stale} were not checked on {unread}, and no other replica takes them"
        ));
    }
}

fn recent_backups(listing: &Listing) -> BTreeSet<String> {
    // The age is negative for an hour after the clocks went back.
    let is_recent =
        |backup: &&InstanceFact| parse_whole(&backup.detail).is_some_and(|age| age <= MAX_BACKUP_AGE);
    listing.rows(Subject::LogBackup).filter(is_recent).map(|backup| folded(&backup.name)).collect()
}
