//! Derives the settings of availability groups from the result rows of `query.sql` or of `Get-DbaAgReplica`.
//!
//! A row is one database of one replica. The primary sees the state of every replica, a secondary only its
//! own.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::availability_group::{AvailabilityMode, FailoverMode, SynchronizationState};
use jiff::civil::DateTime;

use super::inventory::{Fact, FactValue, Inventory};
use super::keys::parse_number;
use super::notes::Notes;
use super::record::{ExportRecord, ObjectKind, ParsedExport, PropertyValue, lowercase_alphanumerics};
use crate::words::names::folded;

/// The names of the imported properties that hold a replica's availability mode and failover mode, as spelled
/// in the export.
pub(super) const REPLICA_MODE_PROPERTIES: [&str; 2] = ["Availability", "Failover"];
/// The name of the imported property that holds the primary replica of an availability group.
pub(super) const PRIMARY_REPLICA_PROPERTY: &str = "Primary";

/// The largest number of replicas that any release allows in one group (`ag:AG-02`).
const MAX_REPLICAS: usize = 9;

/// The estate keys that are copied from the columns of the same name in `sys.availability_groups`.
const AVAILABILITY_GROUP_KEYS: [&str; 4] = [
    "db-failover",
    "required-synchronized-secondaries-to-commit",
    "health-check-timeout",
    "failure-condition-level",
];

/// One result row of the T-SQL query for availability replicas, which describes one database on one replica.
struct ReplicaRow<'a> {
    record: &'a ExportRecord,
    file_and_line: String,
    replica: &'a str,
}

/// The rows that one SQL Server instance returned for one availability group.
struct InstanceQueryResult<'a> {
    availability_group: &'a str,
    /// The query rows of each replica, by its lowercase name.
    rows_by_replica: BTreeMap<String, Vec<ReplicaRow<'a>>>,
    /// The lowercase replica and database names of the rows so far, to detect where the next result begins.
    seen_replica_databases: BTreeSet<(String, String)>,
}

/// Parses a keyword in its T-SQL or PowerShell spelling.
pub(super) fn parse_keyword<T: Copy>(text: &str, named: &[(&'static str, T)]) -> Option<(&'static str, T)> {
    named.iter().copied().find(|(name, _)| lowercase_alphanumerics(name) == lowercase_alphanumerics(text))
}

/// Returns the value of the first of these columns that a record has, unless it is NULL.
fn value_of_first_present_column<'a>(record: &'a ExportRecord, columns: &[&str]) -> Option<&'a str> {
    columns.iter().find_map(|column| record.get_text(column)).map(str::trim).filter(|text| *text != "NULL")
}

impl<'a> ReplicaRow<'a> {
    fn availability_and_failover_mode(&self) -> [Option<&'a str>; 2] {
        [["availabilitymodedesc", "availabilitymode"], ["failovermodedesc", "failovermode"]]
            .map(|columns| value_of_first_present_column(self.record, &columns))
    }

    fn is_primary(&self) -> bool {
        value_of_first_present_column(self.record, &["roledesc", "role"])
            .is_some_and(|role| lowercase_alphanumerics(role) == "primary")
    }

    fn database(&self) -> Option<&'a str> {
        value_of_first_present_column(self.record, &["databasename"])
    }

    fn last_commit(&self) -> Option<DateTime> {
        // A spreadsheet rewrites the time, and drops its seconds.
        value_of_first_present_column(self.record, &["lastcommit"])
            .filter(|text| text.len() >= "2000-01-01T00:00:00".len())?
            .parse()
            .ok()
    }

    fn reported_synchronization_state(&self) -> Option<SynchronizationState> {
        match lowercase_alphanumerics(value_of_first_present_column(
            self.record,
            &["synchronizationstatedesc", "rollupsynchronizationstate"],
        )?)
        .as_str()
        {
            "reverting" | "initializing" => Some(SynchronizationState::NotSynchronizing),
            state => parse_keyword(state, SynchronizationState::NAMED).map(|(_, state)| state),
        }
    }

    /// Returns a database's synchronization state. If the row has none, derives it from the failover
    /// readiness of a synchronous replica, which any instance reports.
    fn synchronization_state(&self) -> Option<SynchronizationState> {
        self.reported_synchronization_state().or_else(|| {
            let (_, mode) =
                parse_keyword(self.availability_and_failover_mode()[0]?, AvailabilityMode::NAMED)?;
            let is_ready =
                parse_number(value_of_first_present_column(self.record, &["isfailoverready"])?)? != 0;
            let state = if is_ready {
                SynchronizationState::Synchronized
            } else {
                SynchronizationState::Synchronizing
            };
            (mode == AvailabilityMode::SynchronousCommit).then_some(state)
        })
    }
}

impl<'a> InstanceQueryResult<'a> {
    fn rows(&self) -> impl Iterator<Item = &ReplicaRow<'a>> {
        self.rows_by_replica.values().flatten()
    }

    fn first_row(&self) -> &ReplicaRow<'a> {
        self.rows().next().expect("a view begins with a row")
    }

    fn primary_rows(&self) -> Option<&[ReplicaRow<'a>]> {
        self.rows_by_replica.values().find(|rows| rows[0].is_primary()).map(Vec::as_slice)
    }

    /// Returns the reason why a query result can't be imported as the replicas of an availability group, if
    /// any.
    fn rejection_reason(&self) -> Option<&'static str> {
        let first = self.first_row().record;
        let has_roles = ["roledesc", "role"].iter().any(|column| first.get(column).is_some());
        let has_known_modes = |row: &ReplicaRow<'_>| {
            let [availability, failover] = row.availability_and_failover_mode();
            availability.and_then(|mode| parse_keyword(mode, AvailabilityMode::NAMED)).is_some()
                && failover.and_then(|mode| parse_keyword(mode, FailoverMode::NAMED)).is_some()
        };
        if value_of_first_present_column(first, &["isdistributed"]).and_then(parse_number) == Some(1) {
            Some("it is a distributed availability group, which callboard does not simulate")
        } else if value_of_first_present_column(first, &["clustertypedesc"])
            .is_some_and(|kind| lowercase_alphanumerics(kind) != "wsfc")
        {
            Some("it is not managed by a Windows failover cluster")
        } else if self.rows_by_replica.len() > MAX_REPLICAS {
            Some("they are more than SQL Server allows")
        } else if has_roles && self.rows_by_replica.len() == 1 && self.primary_rows().is_none() {
            Some(
                "the instance lists only itself, as it does without quorum; run the query again on the primary",
            )
        } else if !self.rows().all(has_known_modes) {
            Some("a mode of one of them is missing or not known; run the query of `callboard import --query`")
        } else {
            None
        }
    }

    /// Returns the synchronization state of a replica's least synchronized database. `None` if a missing row
    /// or state could hide one that is not SYNCHRONIZED.
    fn worst_synchronization_state(&self, rows: &[ReplicaRow<'_>]) -> Option<SynchronizationState> {
        let is_in =
            |state: &SynchronizationState| rows.iter().any(|row| row.synchronization_state() == Some(*state));
        let is_whole = || {
            self.rows_by_replica.values().all(|other| other.len() <= rows.len())
                && rows.iter().all(|row| row.synchronization_state().is_some())
        };
        let behind = [SynchronizationState::NotSynchronizing, SynchronizationState::Synchronizing];
        behind.into_iter().find(is_in).or_else(|| is_whole().then_some(SynchronizationState::Synchronized))
    }

    /// Returns how many seconds a replica's slowest database is behind the primary, if all commit times are
    /// known.
    fn max_lag_seconds(&self, rows: &[ReplicaRow<'_>]) -> Option<i64> {
        let own: BTreeMap<&str, DateTime> =
            rows.iter().filter_map(|row| row.database().zip(row.last_commit())).collect();
        let commits = self.primary_rows()?.iter().filter_map(|row| row.database().zip(row.last_commit()));
        let lags: Option<Vec<i64>> = commits
            .map(|(database, time)| Some(time.duration_since(*own.get(database)?).as_secs().max(0)))
            .collect();
        lags?.into_iter().max()
    }
}

/// Adds the availability groups and replicas of all files.
pub(super) fn add_availability_groups(
    exports: &[ParsedExport],
    inventory: &mut Inventory,
    notes: &mut Notes,
) {
    for mut views in results_by_availability_group(exports, notes).into_values() {
        views.retain(|view| {
            let finding = |why: &str| {
                format!("the replicas of `{}` are not imported from here: {why}", view.availability_group)
            };
            view.rejection_reason()
                .inspect(|why| notes.push_finding(&view.first_row().file_and_line, finding(why)))
                .is_none()
        });
        views.sort_by_key(|view| view.primary_rows().is_none());
        if !views.is_empty() {
            add_availability_group(&views, inventory);
            report_conflicting_results(&views, notes);
        }
    }
}

fn results_by_availability_group<'a>(
    exports: &'a [ParsedExport],
    notes: &mut Notes,
) -> BTreeMap<String, Vec<InstanceQueryResult<'a>>> {
    let mut all: BTreeMap<String, Vec<InstanceQueryResult<'a>>> = BTreeMap::new();
    for export in exports {
        let mut in_this_file = BTreeSet::new();
        for record in export.records.iter().filter(|record| record.infer_kind() == Some(ObjectKind::Replica))
        {
            let at = format!("{}:{}", export.name, record.line);
            let columns = match record.get("replicaservername") {
                Some(_) => ["name", "replicaservername"],
                None => ["availabilitygroup", "name"],
            };
            let [Some(group), Some(replica)] =
                columns.map(|column| value_of_first_present_column(record, &[column]))
            else {
                let is_cut =
                    columns.iter().any(|column| record.get(column) == Some(&PropertyValue::Unreadable));
                let why = if is_cut { "is cut" } else { "is missing" };
                if in_this_file.insert(String::new()) {
                    notes.push_unreliable_data_finding(
                        &at,
                        format!(
                            "the name of a replica or of its availability group {why}; save the result as CSV"
                        ),
                    );
                }
                continue;
            };
            let row = ReplicaRow { record, file_and_line: at, replica };
            let key = (folded(replica), row.database().map(folded).unwrap_or_default());
            let views = all.entry(folded(group)).or_default();
            // A row that comes again begins the result of another instance.
            if in_this_file.insert(folded(group))
                || views.last().is_some_and(|view| view.seen_replica_databases.contains(&key))
            {
                views.push(InstanceQueryResult {
                    availability_group: group,
                    rows_by_replica: BTreeMap::new(),
                    seen_replica_databases: BTreeSet::new(),
                });
            }
            let view = views.last_mut().expect("the first row of a file begins a view");
            view.rows_by_replica.entry(key.0.clone()).or_default().push(row);
            view.seen_replica_databases.insert(key);
        }
    }
    all
}

/// Adds one availability group and its replicas to the imported objects. The first query result takes
/// precedence, and is that of the primary replica if there is one.
fn add_availability_group(views: &[InstanceQueryResult<'_>], inventory: &mut Inventory) {
    let group = views[0].availability_group;
    let mut put = |kind, names: &[&str], key: &str, value, at: &str| {
        let fact = Fact { value, at: at.to_owned() };
        inventory.get_or_insert(kind, names, at).facts.entry(key.to_owned()).or_insert(fact);
    };
    for view in views {
        let ReplicaRow { record, file_and_line: at, .. } = view.first_row();
        let mut set_group_fact =
            |key: &str, value| put(ObjectKind::AvailabilityGroup, &[group], key, value, at);
        for key in AVAILABILITY_GROUP_KEYS {
            value_of_first_present_column(record, &[&lowercase_alphanumerics(key)])
                .and_then(parse_number)
                .into_iter()
                .for_each(|value| set_group_fact(key, FactValue::Number(value)));
        }
        if record.get("databasename").is_some() {
            let databases: BTreeMap<String, &str> =
                view.rows().filter_map(ReplicaRow::database).map(|name| (folded(name), name)).collect();
            set_group_fact(
                "databases",
                FactValue::List(databases.into_values().map(str::to_owned).collect()),
            );
        }
        set_group_fact(
            PRIMARY_REPLICA_PROPERTY,
            view.primary_rows().map_or(FactValue::LeftOut, |rows| FactValue::from_text(rows[0].replica)),
        );
    }
    let replicas: BTreeSet<&String> = views.iter().flat_map(|view| view.rows_by_replica.keys()).collect();
    for replica in replicas {
        let mut results_with_replica: Vec<(&InstanceQueryResult<'_>, &[ReplicaRow<'_>])> = views
            .iter()
            .filter_map(|view| Some((view, view.rows_by_replica.get(replica)?.as_slice())))
            .collect();
        let name = results_with_replica[0].1[0].replica;
        let mut set_replica_fact = |key: &str, value, row: &ReplicaRow<'_>| {
            put(ObjectKind::Replica, &[group, name], key, value, &row.file_and_line);
        };
        for row in results_with_replica.iter().map(|(_, rows)| &rows[0]) {
            REPLICA_MODE_PROPERTIES.into_iter().zip(row.availability_and_failover_mode()).for_each(
                |(key, mode)| {
                    set_replica_fact(key, FactValue::from_text(mode.unwrap_or_default()), row);
                },
            );
            if let Some(timeout) =
                value_of_first_present_column(row.record, &["sessiontimeout"]).and_then(parse_number)
            {
                set_replica_fact("session-timeout", FactValue::Number(timeout), row);
            }
        }
        results_with_replica
            .sort_by_key(|(_, rows)| rows.iter().all(|row| row.reported_synchronization_state().is_none()));
        let Some((state, row)) = results_with_replica
            .iter()
            .find_map(|(view, rows)| Some((view.worst_synchronization_state(rows)?, &rows[0])))
        else {
            continue;
        };
        let word = SynchronizationState::NAMED
            .iter()
            .find(|(_, known)| *known == state)
            .map_or("", |(word, _)| word);
        set_replica_fact("synchronization-state", FactValue::from_text(word), row);
        let is_behind = state != SynchronizationState::Synchronized && !row.is_primary();
        let lag = results_with_replica
            .iter()
            .find_map(|(view, rows)| view.max_lag_seconds(rows))
            .filter(|_| is_behind);
        set_replica_fact("estimated-data-loss", lag.map_or(FactValue::LeftOut, FactValue::Number), row);
    }
}

fn report_conflicting_results(views: &[InstanceQueryResult<'_>], notes: &mut Notes) {
    let (best, group) = (&views[0], views[0].availability_group);
    let modes = |row: &ReplicaRow<'_>| {
        row.availability_and_failover_mode().map(|mode| mode.map(lowercase_alphanumerics))
    };
    for view in &views[1..] {
        for (replica, rows) in &view.rows_by_replica {
            let (row, other) = (&rows[0], best.rows_by_replica.get(replica).map(|rows| &rows[0]));
            let difference = match other {
                None => "is missing",
                Some(other) if modes(other) != modes(row) => "has other modes, which the estate has,",
                Some(other) if row.is_primary() && !other.is_primary() => "is not the primary",
                Some(_) => continue,
            };
            let at = &other.unwrap_or(best.first_row()).file_and_line;
            notes.push_unreliable_data_finding(
                &row.file_and_line,
                format!("replica `{}` of `{group}` {difference} at {at}", row.replica),
            );
        }
    }
}
