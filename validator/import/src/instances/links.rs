//! The links of distributed availability groups. Only the primary replica of each side sees their state.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::document::keys::Key;
use callboard_check::words::names::{folded, same_name};
use callboard_sim::model::assumptions::Assumptions;
use callboard_sim::model::distributed::LinkState;
use callboard_sim::model::stall::Backlog;
use callboard_sim::model::time::Millis;
use serde::{Deserialize, Serialize};

use super::Group;
use super::fact::{InstanceFact, Subject};
use crate::group_kinds::GroupKind;
use crate::inventory::{Fact, FactValue, Inventory};
use crate::notes::Notes;
use crate::numbers::parse_whole;
use crate::record::{ExportRecord, ObjectKind, ParsedExport};
use crate::results::{self, is_primary, replica_name};

/// Each state with its key, and with the words in which an import names it.
const STATES: [(LinkState, Key, Option<&str>); 4] = [
    (LinkState::Disconnected, Key::DisconnectedLinks, Some("is disconnected")),
    (LinkState::Unhealthy, Key::UnhealthyLinks, Some("is not healthy")),
    (LinkState::Unread, Key::UnreadLinks, Some("has no known state; run the current query on the primary")),
    (LinkState::Healthy, Key::HealthyLinks, None),
];

/// The links of each availability group, by its folded name.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Links(BTreeMap<String, Vec<LinkRows>>);

/// What the two rows of a distributed group say.
#[derive(Serialize, Deserialize)]
struct LinkRows {
    name: String,
    id: String,
    partner: String,
    is_connected: Option<bool>,
    place: String,
}

fn is_distributed(row: &ExportRecord) -> bool {
    replica_name(row).is_some() && GroupKind::of(row) == Some(GroupKind::Distributed)
}

fn group_name(row: &ExportRecord) -> Option<&str> {
    row.sql_value(&[row.group_column()])
}

impl LinkRows {
    fn read(rows: &[&ExportRecord], member: &str, is_from_primary: bool, file: &str) -> Option<LinkRows> {
        let other = rows.iter().find(|row| replica_name(row).is_some_and(|name| !same_name(name, member)))?;
        let has = |row: &ExportRecord, state| {
            is_from_primary && row.sql_value(&["connectedstatedesc"]) == Some(state)
        };
        let is_connected = if rows.iter().any(|row| has(row, "DISCONNECTED")) {
            Some(false)
        } else {
            // The side that sends is always connected to itself.
            rows.iter().any(|row| !is_primary(row) && has(row, "CONNECTED")).then_some(true)
        };
        Some(LinkRows {
            name: group_name(other)?.to_owned(),
            id: other.sql_value(&["groupid"]).unwrap_or_default().to_owned(),
            partner: replica_name(other)?.to_owned(),
            is_connected,
            place: format!("{file}:{}", other.line),
        })
    }

    /// The rows are about the side that receives, which on a forwarder is its own.
    fn backlog(&self, group: &Group<'_>) -> Backlog {
        let rows = |subject| {
            let primary = group.replicas.iter().filter(|one| one.is_primary).filter_map(|one| one.instance);
            primary.flat_map(move |instance| instance.rows(subject))
        };
        let unsent = rows(Subject::SendQueue).filter(|row| super::is_same_id(&self.id, &row.detail));
        // A primary has a redo queue in its own group only as a forwarder.
        let is_forwarded = |row: &InstanceFact| {
            same_name(&row.name, &group.name)
                && group.replicas.iter().any(|one| one.is_primary && same_name(&one.name, &row.state))
        };
        let receives = rows(Subject::LinkHealth)
            .any(|row| super::is_same_id(&self.id, &row.detail) && same_name(&row.name, &group.name));
        let redo = rows(Subject::Redo)
            .filter(|row| same_name(&row.name, &self.name) || receives && is_forwarded(row));
        Backlog {
            send_queue: unsent
                .filter_map(|row| u64::try_from(parse_whole(&row.name)?).ok())
                .max()
                .map(|size| u32::try_from(size).unwrap_or(u32::MAX)),
            redo_time: redo
                .filter_map(|row| u32::try_from(parse_whole(&row.detail)?).ok())
                .max()
                .map(|time| Millis::seconds(time.into())),
            ..Backlog::default()
        }
    }

    fn state(&self, group: &Group<'_>) -> LinkState {
        let primary = group.replicas.iter().filter(|one| one.is_primary).filter_map(|one| one.instance);
        let rows = primary.flat_map(|instance| instance.rows(Subject::LinkHealth));
        let health =
            rows.filter(|row| super::is_same_id(&self.id, &row.detail)).map(|row| match row.state.as_str() {
                "HEALTHY" => LinkState::Healthy,
                "NOT_HEALTHY" | "PARTIALLY_HEALTHY" => LinkState::Unhealthy,
                _ => LinkState::Unread,
            });
        let connection = match self.is_connected {
            Some(true) => LinkState::Healthy,
            Some(false) => LinkState::Disconnected,
            None => LinkState::Unread,
        };
        connection.min(health.min().unwrap_or(LinkState::Unread))
    }
}

impl Links {
    /// Returns the folded names of the distributed groups whose link the files describe.
    pub(crate) fn described_in(exports: &[ParsedExport]) -> BTreeSet<String> {
        let mut links = Links::default();
        links.update(exports);
        links.0.values().flatten().map(|link| folded(&link.name)).collect()
    }

    /// The result of a primary replaces what was known of its group. Any other only adds links.
    pub(crate) fn update(&mut self, exports: &[ParsedExport]) {
        if self.0.is_empty() && !exports.iter().flat_map(|export| &export.records).any(is_distributed) {
            return;
        }
        let mut renewed = BTreeSet::new();
        let mut found = Vec::new();
        for export in exports {
            for result in results::split(export) {
                let mut distributed: BTreeMap<String, Vec<&ExportRecord>> = BTreeMap::new();
                let mut is_primary_of: BTreeMap<String, bool> = BTreeMap::new();
                for row in result.rows(export).filter(|row| row.get("isdistributed").is_some()) {
                    let Some(name) = group_name(row).map(folded) else { continue };
                    if is_distributed(row) {
                        distributed.entry(name).or_default().push(row);
                    } else {
                        *is_primary_of.entry(name).or_default() |= is_primary(row);
                    }
                }
                for rows in distributed.values() {
                    for member in
                        BTreeSet::from_iter(rows.iter().filter_map(|row| replica_name(row)).map(folded))
                    {
                        let Some(is_from_primary) = is_primary_of.get(&member) else { continue };
                        let link = LinkRows::read(rows, &member, *is_from_primary, &export.name);
                        found.extend(link.map(|link| (member, link)));
                    }
                }
                is_primary_of.retain(|_, is_primary| *is_primary && !export.has_lost_rows());
                renewed.extend(is_primary_of.into_keys());
            }
        }
        self.0.iter_mut().filter(|(group, _)| renewed.contains(*group)).for_each(|(_, links)| links.clear());
        for (member, link) in found {
            self.0.entry(member).or_default().push(link);
        }
        for links in self.0.values_mut() {
            links.sort_by_cached_key(|link| {
                (folded(&link.name), link.is_connected.is_none(), link.is_connected)
            });
            links.dedup_by(|a, b| same_name(&a.name, &b.name));
        }
    }

    pub(super) fn add(&self, group: &Group<'_>, inventory: &mut Inventory, notes: &mut Notes) {
        let Some(links) = self.0.get(&folded(&group.name)) else { return };
        let mut set = |key: Key, source: Option<&LinkRows>, value| {
            let fact = match source {
                Some(link) => Fact { value, at: link.place.clone() },
                None => Fact { value: FactValue::LeftOut, at: String::new() },
            };
            inventory.set(ObjectKind::AvailabilityGroup, &[&group.name], key.name(), fact);
        };
        if links.is_empty() {
            set(Key::DistributedGroup, None, FactValue::LeftOut);
        }
        let limits = Assumptions::default();
        let lagging =
            Vec::from_iter(links.iter().filter(|link| link.backlog(group).excess(&limits).is_some()));
        let backlogs = || lagging.iter().map(|link| link.backlog(group));
        let send_queue = backlogs().filter_map(|one| one.send_queue).max().map(i64::from);
        let redo_time = backlogs().filter_map(|one| i64::try_from(one.redo_time?.0 / 1000).ok()).max();
        for (key, value) in [
            (Key::LaggingLinks, FactValue::List(lagging.iter().map(|link| link.partner.clone()).collect())),
            (Key::LinkSendQueue, send_queue.map_or(FactValue::LeftOut, FactValue::Number)),
            (Key::LinkRedoTime, redo_time.map_or(FactValue::LeftOut, FactValue::Number)),
        ] {
            set(key, lagging.first().copied(), value);
        }
        for (state, key, words) in STATES {
            let own: Vec<&LinkRows> = links.iter().filter(|link| link.state(group) == state).collect();
            set(
                key,
                own.first().copied(),
                FactValue::List(own.iter().map(|link| link.partner.clone()).collect()),
            );
            let Some(words) = words else { continue };
            for LinkRows { name, partner, place, .. } in own {
                notes.push_stated_fault(
                    place,
                    format!("the link to `{partner}` in the distributed AG `{name}` {words}"),
                );
            }
        }
    }
}
