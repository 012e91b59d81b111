//! Finds the state of each database of a replica, and the worst of them. Where views or instances disagree, the worse answer counts.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::words::names::folded;
use callboard_sim::model::availability_group::{AvailabilityMode, SynchronizationState};
use callboard_sim::model::replica_health::UnusableState;

use super::inventory::{Fact, FactValue};
use super::numbers::parse_number;
use super::record::{ExportRecord, PropertyValue, lowercase_alphanumerics};
use super::replicas::parse_keyword;

/// The most databases that a finding names.
const MAX_NAMED: usize = 5;

/// The imported properties of a replica with a warning: one for each [`Trouble`], then that on its connection.
pub(super) const WARNING_PROPERTIES: [&str; 5] =
    ["NotJoined", "Missing", "Suspended", "Stalled", "Disconnected"];

/// The reason why a database gets no data on a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Trouble {
    NotJoined,
    /// The primary has no row or no state for it.
    Missing,
    Suspended,
    /// The primary's own copy is NOT SYNCHRONIZING without being suspended.
    Stalled,
}

/// The rows of one result about one replica.
pub(super) struct ReplicaRows<'a> {
    /// Each row with its place and its database.
    pub(super) rows: Vec<(&'a ExportRecord, &'a str, Option<&'a str>)>,
    /// The databases of the group that have no row for this replica.
    pub(super) absent: Vec<&'a str>,
    /// Whether rows can be missing from the result, as they are if the file is damaged.
    pub(super) is_partial: bool,
    pub(super) is_primary: bool,
    /// Whether the primary has answered, which knows the state of every database that has joined.
    pub(super) is_from_primary: bool,
}

/// All that the files say about the databases of one replica.
#[derive(Clone, Default)]
pub(super) struct ReplicaHealth<'a> {
    /// The worst state; `None` if a database may be worse than all that are known.
    pub(super) state: Option<SynchronizationState>,
    /// The state of each database by its lowercase name, with its name.
    states: BTreeMap<String, (SynchronizationState, &'a str)>,
    /// The troubled databases by their lowercase name, with name and place.
    troubles: BTreeMap<String, (Trouble, &'a str, &'a str)>,
    /// The place that says that the replica is not connected.
    disconnected_at: Option<&'a str>,
    /// The databases that would not start.
    unusable: BTreeSet<(UnusableState, &'a str)>,
}

/// The databases that a stopped one must not hide. All is empty unless the replica is NOT SYNCHRONIZING.
#[derive(Default)]
pub(super) struct OtherDatabases<'a> {
    /// The databases that get no data, for no known reason.
    pub(super) stalled: Vec<String>,
    pub(super) moving: BTreeSet<&'a str>,
    /// The worst state among the moving databases.
    pub(super) moving_state: Option<SynchronizationState>,
}

fn flag(record: &ExportRecord, columns: &[&str]) -> Option<bool> {
    record.sql_value(columns).and_then(parse_number).map(|value| value != 0)
}

fn reported_state(record: &ExportRecord) -> Option<SynchronizationState> {
    let columns = ["synchronizationstatedesc", "rollupsynchronizationstate", "synchronizationstate"];
    match lowercase_alphanumerics(record.sql_value(&columns)?).as_str() {
        "reverting" | "initializing" => Some(SynchronizationState::NotSynchronizing),
        state => parse_keyword(state, SynchronizationState::NAMED).map(|(_, state)| state),
    }
}

/// Returns the state that the failover readiness of a synchronous replica shows. Every instance reports it.
fn state_by_readiness(record: &ExportRecord) -> Option<SynchronizationState> {
    let mode = record.sql_value(&["availabilitymodedesc", "availabilitymode"]);
    match (
        mode.and_then(|mode| parse_keyword(mode, AvailabilityMode::NAMED)),
        flag(record, &["isfailoverready"])?,
    ) {
        (Some((_, AvailabilityMode::AsynchronousCommit)), _) | (None, true) => None,
        (_, true) => Some(SynchronizationState::Synchronized),
        (_, false) => Some(SynchronizationState::Synchronizing),
    }
}

/// Returns the state of a replica whose group has no database yet, so that nothing can be behind.
fn state_without_databases(replica: &ReplicaRows<'_>, record: &ExportRecord) -> Option<SynchronizationState> {
    let is_empty = record.get("databasename").is_some_and(|cell| *cell != PropertyValue::Unreadable)
        && record.sql_value(&["databasename"]).is_none();
    if !is_empty || !replica.is_from_primary || replica.is_partial {
        return None;
    }
    Some(match parse_keyword(record.sql_value(&["availabilitymodedesc"])?, AvailabilityMode::NAMED)?.1 {
        AvailabilityMode::SynchronousCommit => SynchronizationState::Synchronized,
        AvailabilityMode::AsynchronousCommit => SynchronizationState::Synchronizing,
    })
}

impl<'a> ReplicaHealth<'a> {
    pub(super) fn add(&mut self, replica: &ReplicaRows<'a>) {
        let mut states: Vec<_> = replica
            .rows
            .iter()
            .map(|(record, at, database)| self.add_row(replica, record, at, *database))
            .collect();
        for (state, name) in states.iter().zip(&replica.rows).filter_map(|(state, row)| state.zip(row.2)) {
            let known = self.states.entry(folded(name)).or_insert((state, name));
            *known = (*known).max((state, name));
        }

        if let (false, Some((_, at, _))) = (replica.is_partial || replica.is_primary, replica.rows.first()) {
            for database in &replica.absent {
                self.note(Trouble::Missing, database, at);
                states.push(Some(SynchronizationState::NotSynchronizing));
            }
        }
        let is_whole = replica.absent.is_empty() && states.iter().all(Option::is_some);
        let worst = states.into_iter().flatten().max();
        self.state =
            self.state.max(worst.filter(|state| is_whole || *state != SynchronizationState::Synchronized));
    }

    fn add_row(
        &mut self,
        replica: &ReplicaRows<'a>,
        record: &ExportRecord,
        at: &'a str,
        database: Option<&'a str>,
    ) -> Option<SynchronizationState> {
        let reported = reported_state(record);
        let words = ["databasestatedesc", "synchronizationstatedesc", "synchronizationstate"]
            .map(|column| record.sql_value(&[column]));
        self.unusable.extend(words.into_iter().flatten().find_map(UnusableState::named).zip(database));
        let is_joined = flag(record, &["isdatabasejoined", "isjoined"]);
        let has_no_state = replica.is_from_primary
            && database.is_some()
            && reported.is_none()
            && record.get("synchronizationstatedesc").is_some()
            && record.sql_value(&["synchronizationstatedesc"]).is_none();
        let trouble = match () {
            () if flag(record, &["issuspended"]) == Some(true) => Some(Trouble::Suspended),
            () if replica.is_primary => {
                (reported == Some(SynchronizationState::NotSynchronizing)).then_some(Trouble::Stalled)
            }
            () if is_joined == Some(false) => Some(Trouble::NotJoined),
            () => (has_no_state && is_joined.is_none()).then_some(Trouble::Missing),
        };
        let trouble = trouble.zip(database).map(|(trouble, database)| self.note(trouble, database, at));
        if replica.is_primary {
            return reported
                .or_else(|| state_by_readiness(record))
                .or_else(|| state_without_databases(replica, record));
        }
        let connection = record.sql_value(&["connectedstatedesc", "connectionstate"]);
        let is_disconnected = connection.is_some_and(|state| state.eq_ignore_ascii_case("disconnected"));
        self.disconnected_at = self.disconnected_at.or(is_disconnected.then_some(at));
        if trouble.is_some() || is_disconnected || has_no_state {
            return Some(SynchronizationState::NotSynchronizing);
        }
        reported.max(state_by_readiness(record)).or_else(|| state_without_databases(replica, record))
    }

    fn note(&mut self, trouble: Trouble, database: &'a str, at: &'a str) {
        let known = self.troubles.entry(folded(database)).or_insert((trouble, database, at));
        *known = (*known).min((trouble, database, at));
    }

    pub(super) fn has_suspended_database(&self) -> bool {
        self.troubles.values().any(|(trouble, ..)| *trouble == Trouble::Suspended)
    }

    /// Sorts the databases of a connected secondary that have no trouble there or on the primary.
    pub(super) fn other_databases(&self, primary: &ReplicaHealth<'_>) -> OtherDatabases<'a> {
        let mut others = OtherDatabases::default();
        let is_stopped = self.state == Some(SynchronizationState::NotSynchronizing);
        if !is_stopped || self.disconnected_at.is_some() || self.states.len() + self.troubles.len() < 2 {
            return others;
        }

        for (key, &(state, name)) in &self.states {
            let is_unusable = UnusableState::ALL.iter().any(|kind| self.unusable.contains(&(*kind, name)));
            if is_unusable || self.troubles.contains_key(key) || primary.troubles.contains_key(key) {
                continue;
            }
            if state == SynchronizationState::NotSynchronizing {
                others.stalled.push(name.to_owned());
            } else {
                others.moving.insert(name);
                others.moving_state = others.moving_state.max(Some(state));
            }
        }
        others
    }

    fn databases_with(&self, troubles: &[Trouble]) -> FactValue {
        let found = self.troubles.values().filter(|(trouble, ..)| troubles.contains(trouble));
        let names: Vec<String> = found.map(|(_, database, _)| (*database).to_owned()).collect();
        if names.is_empty() { FactValue::LeftOut } else { FactValue::List(names) }
    }

    /// Returns the troubled databases and the warnings, as properties of the replica at `place`.
    pub(super) fn facts(&self, group: &str, replica: &str, place: &str) -> BTreeMap<&'static str, Fact> {
        let fact = |value, at: &str| Fact { value, at: at.to_owned() };
        let mut facts = BTreeMap::from(WARNING_PROPERTIES.map(|key| (key, fact(FactValue::LeftOut, place))));
        facts.insert(
            "missing-databases",
            fact(self.databases_with(&[Trouble::NotJoined, Trouble::Missing]), place),
        );
        facts.insert("suspended-databases", fact(self.databases_with(&[Trouble::Suspended]), place));
        for state in UnusableState::ALL {
            let names: Vec<String> = self
                .unusable
                .iter()
                .filter(|(own, _)| *own == state)
                .map(|(_, name)| (*name).to_owned())
                .collect();
            facts.insert(
                state.key(),
                fact(if names.is_empty() { FactValue::LeftOut } else { FactValue::List(names) }, place),
            );
        }
        let replica = format!("replica `{replica}` of `{group}`");
        if let Some(at) = self.disconnected_at {
            let [.., key] = WARNING_PROPERTIES;
            facts.insert(key, fact(FactValue::Text(format!("{replica} is DISCONNECTED")), at));
        }
        let kinds: BTreeSet<Trouble> = self.troubles.values().map(|(trouble, ..)| *trouble).collect();
        for kind in kinds {
            let found: Vec<_> = self.troubles.values().filter(|(trouble, ..)| *trouble == kind).collect();
            let mut names: Vec<String> =
                found.iter().take(MAX_NAMED).map(|(_, name, _)| format!("`{name}`")).collect();
            names.extend((found.len() > MAX_NAMED).then(|| format!("and {} more", found.len() - MAX_NAMED)));
            let names =
                format!("{} {}", if found.len() == 1 { "database" } else { "databases" }, names.join(", "));
            let text = match kind {
                Trouble::NotJoined => format!("{replica} has not joined {names}"),
                Trouble::Missing => {
                    format!("{replica} has no state for {names}, which it has probably not joined")
                }
                Trouble::Suspended => format!("on {replica}, data movement is suspended for {names}"),
                Trouble::Stalled => format!("the primary {replica} shows {names} as NOT SYNCHRONIZING"),
            };
            facts.insert(WARNING_PROPERTIES[kind as usize], fact(FactValue::Text(text), found[0].2));
        }
        facts
    }
}
