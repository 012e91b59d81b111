//! Derives the facts about availability groups from the rows of the replica query or of `Get-DbaAgReplica`.
//!
//! A row is one database of one replica. The primary sees the state of every replica, a secondary only its own.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::availability_group::{AvailabilityMode, FailoverMode, SynchronizationState};
use jiff::civil::DateTime;

use super::inventory::{Fact, Inventory, Setting};
use super::keys::number;
use super::notes::Notes;
use super::record::{Export, Kind, Record, Value, plain};
use crate::words::names::folded;

/// A replica's facts: its availability mode and failover mode, as spelled in the export.
pub(super) const MODES: [&str; 2] = ["Availability", "Failover"];
/// An availability group's fact: the name of its primary replica.
pub(super) const PRIMARY: &str = "Primary";

/// The largest number of replicas that any release allows in one group (`ag:AG-02`).
const MAX_REPLICAS: usize = 9;

/// The columns of `sys.availability_groups` that map to an estate key.
const GROUP_KEYS: [&str; 4] = [
    "db-failover",
    "required-synchronized-secondaries-to-commit",
    "health-check-timeout",
    "failure-condition-level",
];

/// One row, normalized to the columns of the query.
struct Row<'a> {
    record: &'a Record,
    at: String,
    replica: &'a str,
}

/// The rows that one instance gave for one availability group.
struct View<'a> {
    group: &'a str,
    /// The rows of each replica, by its folded name.
    replicas: BTreeMap<String, Vec<Row<'a>>>,
    /// The folded names of replica and database of each row.
    seen: BTreeSet<(String, String)>,
}

/// Parses a keyword in its T-SQL or PowerShell spelling.
pub(super) fn keyword<T: Copy>(text: &str, named: &[(&'static str, T)]) -> Option<(&'static str, T)> {
    named.iter().copied().find(|(name, _)| plain(name) == plain(text))
}

/// Returns the value of the first of these columns that is not NULL.
fn cell<'a>(record: &'a Record, columns: &[&str]) -> Option<&'a str> {
    columns.iter().find_map(|column| record.text(column)).map(str::trim).filter(|text| *text != "NULL")
}

impl<'a> Row<'a> {
    fn modes(&self) -> [Option<&'a str>; 2] {
        [["availabilitymodedesc", "availabilitymode"], ["failovermodedesc", "failovermode"]]
            .map(|columns| cell(self.record, &columns))
    }

    fn is_primary(&self) -> bool {
        cell(self.record, &["roledesc", "role"]).is_some_and(|role| plain(role) == "primary")
    }

    fn database(&self) -> Option<&'a str> {
        cell(self.record, &["databasename"])
    }

    fn last_commit(&self) -> Option<DateTime> {
        // A spreadsheet rewrites the time, and drops its seconds.
        cell(self.record, &["lastcommit"])
            .filter(|text| text.len() >= "2000-01-01T00:00:00".len())?
            .parse()
            .ok()
    }

    fn reported_state(&self) -> Option<SynchronizationState> {
        match plain(cell(self.record, &["synchronizationstatedesc", "rollupsynchronizationstate"])?).as_str()
        {
            "reverting" | "initializing" => Some(SynchronizationState::NotSynchronizing),
            state => keyword(state, SynchronizationState::NAMED).map(|(_, state)| state),
        }
    }

    /// Returns the database's synchronization state. Any instance can report the failover readiness of a synchronous replica.
    fn state(&self) -> Option<SynchronizationState> {
        self.reported_state().or_else(|| {
            let (_, mode) = keyword(self.modes()[0]?, AvailabilityMode::NAMED)?;
            let is_ready = number(cell(self.record, &["isfailoverready"])?)? != 0;
            let state = if is_ready {
                SynchronizationState::Synchronized
            } else {
                SynchronizationState::Synchronizing
            };
            (mode == AvailabilityMode::SynchronousCommit).then_some(state)
        })
    }
}

impl<'a> View<'a> {
    fn rows(&self) -> impl Iterator<Item = &Row<'a>> {
        self.replicas.values().flatten()
    }

    fn first(&self) -> &Row<'a> {
        self.rows().next().expect("a view begins with a row")
    }

    fn primary(&self) -> Option<&[Row<'a>]> {
        self.replicas.values().find(|rows| rows[0].is_primary()).map(Vec::as_slice)
    }

    /// The reason why these rows do not describe the replicas of a group of this cluster.
    fn defect(&self) -> Option<&'static str> {
        let first = self.first().record;
        let has_roles = ["roledesc", "role"].iter().any(|column| first.get(column).is_some());
        let has_known_modes = |row: &Row<'_>| {
            let [availability, failover] = row.modes();
            availability.and_then(|mode| keyword(mode, AvailabilityMode::NAMED)).is_some()
                && failover.and_then(|mode| keyword(mode, FailoverMode::NAMED)).is_some()
        };
        if cell(first, &["isdistributed"]).and_then(number) == Some(1) {
            Some("it is a distributed availability group, which callboard does not simulate")
        } else if cell(first, &["clustertypedesc"]).is_some_and(|kind| plain(kind) != "wsfc") {
            Some("it is not managed by a Windows failover cluster")
        } else if self.replicas.len() > MAX_REPLICAS {
            Some("they are more than SQL Server allows")
        } else if has_roles && self.replicas.len() == 1 && self.primary().is_none() {
            Some(
                "the instance lists only itself, as it does without quorum; run the query again on the primary",
            )
        } else if !self.rows().all(has_known_modes) {
            Some("a mode of one of them is missing or not known; run the query of `callboard import --query`")
        } else {
            None
        }
    }

    /// The state of a replica's worst database. One without a state or without a row may be worse than SYNCHRONIZED.
    fn worst_state(&self, rows: &[Row<'_>]) -> Option<SynchronizationState> {
        let is_in = |state: &SynchronizationState| rows.iter().any(|row| row.state() == Some(*state));
        let is_whole = || {
            self.replicas.values().all(|other| other.len() <= rows.len())
                && rows.iter().all(|row| row.state().is_some())
        };
        let behind = [SynchronizationState::NotSynchronizing, SynchronizationState::Synchronizing];
        behind.into_iter().find(is_in).or_else(|| is_whole().then_some(SynchronizationState::Synchronized))
    }

    /// The lag of the worst database in seconds, if the times of all are known.
    fn lag(&self, rows: &[Row<'_>]) -> Option<i64> {
        let own: BTreeMap<&str, DateTime> =
            rows.iter().filter_map(|row| row.database().zip(row.last_commit())).collect();
        let commits = self.primary()?.iter().filter_map(|row| row.database().zip(row.last_commit()));
        let lags: Option<Vec<i64>> = commits
            .map(|(database, time)| Some(time.duration_since(*own.get(database)?).as_secs().max(0)))
            .collect();
        lags?.into_iter().max()
    }
}

/// Adds the availability groups and replicas of all files.
pub(super) fn add(exports: &[Export], inventory: &mut Inventory, notes: &mut Notes) {
    for mut views in views_by_group(exports, notes).into_values() {
        views.retain(|view| {
            let finding =
                |why: &str| format!("the replicas of `{}` are not imported from here: {why}", view.group);
            view.defect().inspect(|why| notes.find(&view.first().at, finding(why))).is_none()
        });
        views.sort_by_key(|view| view.primary().is_none());
        if !views.is_empty() {
            add_group(&views, inventory);
            report_disagreements(&views, notes);
        }
    }
}

fn views_by_group<'a>(exports: &'a [Export], notes: &mut Notes) -> BTreeMap<String, Vec<View<'a>>> {
    let mut all: BTreeMap<String, Vec<View<'a>>> = BTreeMap::new();
    for export in exports {
        let mut in_this_file = BTreeSet::new();
        for record in export.records.iter().filter(|record| record.recognized() == Some(Kind::Replica)) {
            let at = format!("{}:{}", export.name, record.line);
            let columns = match record.get("replicaservername") {
                Some(_) => ["name", "replicaservername"],
                None => ["availabilitygroup", "name"],
            };
            let [Some(group), Some(replica)] = columns.map(|column| cell(record, &[column])) else {
                let is_cut = columns.iter().any(|column| record.get(column) == Some(&Value::Lost));
                let why = if is_cut { "is cut" } else { "is missing" };
                if in_this_file.insert(String::new()) {
                    notes.doubt(
                        &at,
                        format!(
                            "the name of a replica or of its availability group {why}; save the result as CSV"
                        ),
                    );
                }
                continue;
            };
            let row = Row { record, at, replica };
            let key = (folded(replica), row.database().map(folded).unwrap_or_default());
            let views = all.entry(folded(group)).or_default();
            // A row that comes again begins the result of another instance.
            if in_this_file.insert(folded(group)) || views.last().is_some_and(|view| view.seen.contains(&key))
            {
                views.push(View { group, replicas: BTreeMap::new(), seen: BTreeSet::new() });
            }
            let view = views.last_mut().expect("the first row of a file begins a view");
            view.replicas.entry(key.0.clone()).or_default().push(row);
            view.seen.insert(key);
        }
    }
    all
}

/// Adds one availability group. The first view takes precedence, and is the primary's if there is one.
fn add_group(views: &[View<'_>], inventory: &mut Inventory) {
    let group = views[0].group;
    let mut put = |kind, names: &[&str], key: &str, value, at: &str| {
        let fact = Fact { value, at: at.to_owned() };
        inventory.entry(kind, names, at).facts.entry(key.to_owned()).or_insert(fact);
    };
    for view in views {
        let Row { record, at, .. } = view.first();
        let mut of_group = |key: &str, value| put(Kind::AvailabilityGroup, &[group], key, value, at);
        for key in GROUP_KEYS {
            cell(record, &[&plain(key)])
                .and_then(number)
                .into_iter()
                .for_each(|value| of_group(key, Setting::Number(value)));
        }
        if record.get("databasename").is_some() {
            let databases: BTreeMap<String, &str> =
                view.rows().filter_map(Row::database).map(|name| (folded(name), name)).collect();
            of_group("databases", Setting::List(databases.into_values().map(str::to_owned).collect()));
        }
        of_group(PRIMARY, view.primary().map_or(Setting::LeftOut, |rows| Setting::text(rows[0].replica)));
    }
    let replicas: BTreeSet<&String> = views.iter().flat_map(|view| view.replicas.keys()).collect();
    for replica in replicas {
        let mut sightings: Vec<(&View<'_>, &[Row<'_>])> =
            views.iter().filter_map(|view| Some((view, view.replicas.get(replica)?.as_slice()))).collect();
        let name = sightings[0].1[0].replica;
        let mut of_replica =
            |key: &str, value, row: &Row<'_>| put(Kind::Replica, &[group, name], key, value, &row.at);
        for row in sightings.iter().map(|(_, rows)| &rows[0]) {
            MODES
                .into_iter()
                .zip(row.modes())
                .for_each(|(key, mode)| of_replica(key, Setting::text(mode.unwrap_or_default()), row));
            if let Some(timeout) = cell(row.record, &["sessiontimeout"]).and_then(number) {
                of_replica("session-timeout", Setting::Number(timeout), row);
            }
        }
        sightings.sort_by_key(|(_, rows)| rows.iter().all(|row| row.reported_state().is_none()));
        let Some((state, row)) =
            sightings.iter().find_map(|(view, rows)| Some((view.worst_state(rows)?, &rows[0])))
        else {
            continue;
        };
        let word = SynchronizationState::NAMED
            .iter()
            .find(|(_, known)| *known == state)
            .map_or("", |(word, _)| word);
        of_replica("synchronization-state", Setting::text(word), row);
        let is_behind = state != SynchronizationState::Synchronized && !row.is_primary();
        let lag = sightings.iter().find_map(|(view, rows)| view.lag(rows)).filter(|_| is_behind);
        of_replica("estimated-data-loss", lag.map_or(Setting::LeftOut, Setting::Number), row);
    }
}

fn report_disagreements(views: &[View<'_>], notes: &mut Notes) {
    let (best, group) = (&views[0], views[0].group);
    let modes = |row: &Row<'_>| row.modes().map(|mode| mode.map(plain));
    for view in &views[1..] {
        for (replica, rows) in &view.replicas {
            let (row, other) = (&rows[0], best.replicas.get(replica).map(|rows| &rows[0]));
            let difference = match other {
                None => "is missing",
                Some(other) if modes(other) != modes(row) => "has other modes, which the estate has,",
                Some(other) if row.is_primary() && !other.is_primary() => "is not the primary",
                Some(_) => continue,
            };
            let at = &other.unwrap_or(best.first()).at;
            notes.doubt(&row.at, format!("replica `{}` of `{group}` {difference} at {at}", row.replica));
        }
    }
}
