//! Derives the settings of availability groups from the result rows of `query.sql` or of `Get-DbaAgReplica`.
//!
//! A row is one database of one replica. The primary sees the state of every replica, a secondary only its
//! own.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use callboard_check::document::keys::{TableKind, ValueType};
use callboard_check::words::keywords::canonical_keyword;
use callboard_check::words::names::folded;
use callboard_sim::model::availability_group::{AvailabilityMode, FailoverMode, SynchronizationState};

use super::databases::{OtherDatabases, ReplicaHealth, ReplicaRows};
use super::group_kinds::{GroupKind, ListedKinds, rejection};
use super::instances::Links;
use super::inventory::{Fact, FactValue, Inventory};
use super::listed_databases::ListedDatabases;
use super::notes::Notes;
use super::numbers::parse_number;
use super::outage::WAS_READY_PROPERTY;
use super::record::{ExportRecord, ObjectKind, ParsedExport, PropertyValue, lowercase_alphanumerics};
use super::replica_states;
use super::views::{ADDED_BY_SCRIPT, CREATOR_COLUMN, SCRIPT_MARKER, View};

/// The names of the imported properties that hold a replica's availability mode and failover mode, as spelled
/// in the export.
pub(super) const REPLICA_MODE_PROPERTIES: [&str; 2] = ["Availability", "Failover"];
/// The name of the imported property that holds the primary replica of an availability group.
pub(super) const PRIMARY_REPLICA_PROPERTY: &str = "Primary";
/// The name of the imported property that holds the `group_id` of an availability group.
pub(super) const GROUP_ID_PROPERTY: &str = "GroupId";
/// The name of the imported property that holds the replica on which a script creates an availability group.
pub(super) const CREATOR_PROPERTY: &str = "Creator";

/// The name of the imported property that marks a group of which only instances without quorum have answered. Each
/// lists no replica but its own.
pub(super) const ONLY_ITSELF_PROPERTY: &str = "OnlyItself";

/// The largest number of replicas that any release allows in one group (`ag:AG-02`).
const MAX_REPLICAS: usize = 9;

/// The lag from which it may be only the pause between two commits, in seconds.
const DOUBTFUL_LAG: i64 = 60;

/// A key of the estate that is copied from a column of the query or of dbatools.
struct Setting {
    key: &'static str,
    columns: &'static [&'static str],
    /// The value that the estate leaves out.
    default: Option<&'static str>,
}

#[rustfmt::skip]
const GROUP_SETTINGS: [Setting; 8] = [
    Setting { key: "db-failover", columns: &["dbfailover"], default: None },
    Setting { key: "required-synchronized-secondaries-to-commit", columns: &["requiredsynchronizedsecondariestocommit"], default: None },
    Setting { key: "health-check-timeout", columns: &["healthchecktimeout"], default: None },
    Setting { key: "failure-condition-level", columns: &["failureconditionlevel"], default: None },
    Setting { key: "automated-backup-preference", columns: &["automatedbackuppreferencedesc"], default: Some("SECONDARY") },
    Setting { key: "basic", columns: &["basicfeatures"], default: Some("0") },
    Setting { key: "contained", columns: &["iscontained"], default: Some("0") },
    Setting { key: "dtc-support", columns: &["dtcsupport"], default: Some("NONE") },
];

#[rustfmt::skip]
const REPLICA_SETTINGS: [Setting; 7] = [
    Setting { key: "session-timeout", columns: &["sessiontimeout"], default: None },
    Setting { key: "endpoint-url", columns: &["endpointurl"], default: None },
    Setting { key: "seeding-mode", columns: &["seedingmodedesc", "seedingmode"], default: None },
    Setting { key: "backup-priority", columns: &["backuppriority"], default: Some("50") },
    Setting { key: "allow-connections", columns: &["secondaryroleallowconnectionsdesc"], default: Some("NO") },
    Setting { key: "primary-allow-connections", columns: &["primaryroleallowconnectionsdesc"], default: Some("ALL") },
    Setting { key: "read-only-routing-url", columns: &["readonlyroutingurl"], default: None },
];

impl Setting {
    fn read(&self, table: TableKind, record: &ExportRecord) -> Option<(&'static str, FactValue)> {
        let text = record.sql_value(self.columns)?;
        let value = match table.key(self.key)?.row().value_type {
            ValueType::Text(_) => FactValue::from_text(text),
            ValueType::NamedEnum(keywords) => FactValue::from_text(canonical_keyword(text, keywords)?),
            _ => FactValue::Number(parse_number(text)?),
        };
        let is_default = self.default == Some(value.to_string().trim_matches('"'));
        Some((self.key, if is_default { FactValue::LeftOut } else { value }))
    }
}

/// Whether a column of the query names a setting by a keyword, and this text is none of them.
pub(super) fn is_unknown_keyword(column: &str, text: &str) -> bool {
    let tables = [(TableKind::Resource, &GROUP_SETTINGS[..]), (TableKind::Replica, &REPLICA_SETTINGS[..])];
    let value_type = tables.into_iter().find_map(|(table, settings)| {
        let setting =
            settings.iter().find(|one| column.ends_with("desc") && one.columns.contains(&column))?;
        Some(table.key(setting.key)?.row().value_type)
    });
    matches!(value_type, Some(ValueType::NamedEnum(keywords)) if canonical_keyword(text, keywords).is_none())
}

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
    /// Whether the file has lost rows.
    is_partial: bool,
    export_time: Option<jiff::Timestamp>,
}

/// Parses a keyword in its T-SQL or PowerShell spelling.
pub(super) fn parse_keyword<T: Copy>(text: &str, named: &[(&'static str, T)]) -> Option<(&'static str, T)> {
    named.iter().copied().find(|(name, _)| lowercase_alphanumerics(name) == lowercase_alphanumerics(text))
}

impl<'a> ReplicaRow<'a> {
    fn availability_and_failover_mode(&self) -> [Option<&'a str>; 2] {
        [["availabilitymodedesc", "availabilitymode"], ["failovermodedesc", "failovermode"]]
            .map(|columns| self.record.sql_value(&columns))
    }

    fn has_role(&self, wanted: &str) -> bool {
        self.record
            .sql_value(&["roledesc", "role"])
            .is_some_and(|role| lowercase_alphanumerics(role) == wanted)
    }

    fn is_primary(&self) -> bool {
        self.has_role("primary")
    }

    fn is_failover_ready(&self) -> Option<bool> {
        self.record.sql_value(&["isfailoverready"]).and_then(parse_number).map(|value| value != 0)
    }

    fn read_at(&self) -> Option<i64> {
        Some(self.record.read_at?.as_second())
    }

    fn database(&self) -> Option<&'a str> {
        self.record.sql_value(&["databasename"])
    }

    fn last_commit(&self) -> Option<i64> {
        Some(self.record.last_commit?.time.as_second())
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
    fn rejection_reason(&self, listed: &ListedKinds) -> Option<&'static str> {
        let first = self.first_row().record;
        let has_roles = ["roledesc", "role"].iter().any(|column| first.get(column).is_some());
        let has_known_modes = |row: &ReplicaRow<'_>| {
            let [availability, failover] = row.availability_and_failover_mode();
            availability.and_then(|mode| parse_keyword(mode, AvailabilityMode::NAMED)).is_some()
                && failover.and_then(|mode| parse_keyword(mode, FailoverMode::NAMED)).is_some()
        };
        if let Some(reason) = self.kind(listed).and_then(GroupKind::rejection_reason) {
            Some(reason)
        } else if self.rows_by_replica.len() > MAX_REPLICAS {
            Some("they are more than SQL Server allows")
        } else if has_roles
            && self.rows_by_replica.len() == 1
            && self.primary_rows().is_none()
            && !self.lists_only_itself()
        {
            Some("the result has only the rows of one secondary; run the query of `callboard import --query`")
        } else if !self.rows().all(has_known_modes) {
            Some("a mode of one of them is missing or not known; run the query of `callboard import --query`")
        } else {
            None
        }
    }

    /// An instance without quorum does so.
    fn lists_only_itself(&self) -> bool {
        self.rows_by_replica.len() == 1 && self.first_row().has_role("resolving")
    }

    fn kind(&self, listed: &ListedKinds) -> Option<GroupKind> {
        self.rows().filter_map(|row| GroupKind::of(row.record)).max().max(listed.get(self.availability_group))
    }

    fn is_scripted(&self) -> bool {
        self.first_row().record.get(SCRIPT_MARKER).is_some()
    }

    /// Returns whether this result says anything about the state of the replica with these rows. An instance
    /// that is not the primary has the role and states of no replica but its own. Of the others it has at most
    /// their failover readiness, from the cluster.
    fn knows_state_of(&self, rows: &[ReplicaRow<'_>]) -> bool {
        let lacks_role = |row: &ReplicaRow<'_>| {
            row.record.get("roledesc").is_some() && row.record.sql_value(&["roledesc"]).is_none()
        };
        self.primary_rows().is_some()
            || rows.iter().any(|row| !lacks_role(row) || row.record.sql_value(&["isfailoverready"]).is_some())
    }

    /// Returns the databases of the group by their lowercase names.
    fn databases(&self) -> BTreeMap<String, &'a str> {
        self.rows().filter_map(ReplicaRow::database).map(|name| (folded(name), name)).collect()
    }

    /// Returns the databases of the group that these rows of one replica lack.
    fn absent_databases(&self, rows: &[ReplicaRow<'a>]) -> Vec<&'a str> {
        let mut all = self.databases();
        for name in rows.iter().filter_map(ReplicaRow::database) {
            all.remove(&folded(name));
        }
        all.into_values().collect()
    }

    fn rows_of<'v>(&'v self, rows: &'v [ReplicaRow<'a>]) -> ReplicaRows<'v> {
        let primary = self.primary_rows();
        ReplicaRows {
            rows: rows.iter().map(|row| (row.record, row.file_and_line.as_str(), row.database())).collect(),
            absent: self.absent_databases(rows),
            // The primary has every database, so a file in which it lacks one is incomplete.
            is_partial: self.is_partial
                || primary.is_some_and(|rows| !self.absent_databases(rows).is_empty()),
            is_primary: rows[0].is_primary(),
            is_from_primary: primary.is_some(),
        }
    }

    /// Returns how many seconds a replica's slowest database is behind the primary, if all commit times are
    /// known. `own` are its rows in its own result. If they have the primary's last commit, that took at most the time
    /// between the two results. `only` limits the databases.
    fn max_lag_seconds(
        &self,
        rows: &[ReplicaRow<'_>],
        own: &[ReplicaRow<'_>],
        only: Option<&BTreeSet<&str>>,
    ) -> Option<i64> {
        let seen: BTreeMap<&str, i64> =
            rows.iter().filter_map(|row| row.database().zip(row.last_commit())).collect();
        let confirmed: BTreeMap<&str, i64> =
            own.iter().filter_map(|row| row.database().zip(row.last_commit())).collect();
        let primary = self.primary_rows()?;
        let delay = own.first().and_then(|row| Some((row.read_at()? - primary[0].read_at()?).max(1)));
        let commits = primary.iter().filter_map(|row| row.database().zip(row.last_commit()));
        let lags: Option<Vec<i64>> = commits
            .filter(|(database, _)| only.is_none_or(|names| names.contains(database)))
            .map(|(database, time)| {
                let lag = (time - seen.get(database)?).max(0);
                let has_arrived =
                    lag >= DOUBTFUL_LAG && confirmed.get(database).is_some_and(|own| *own >= time);
                Some(delay.filter(|_| has_arrived).map_or(lag, |delay| lag.min(delay)))
            })
            .collect();

        // Without their seconds, two commits in neighboring minutes may be a moment or two minutes apart.
        let is_exact =
            primary.iter().chain(rows).filter_map(|row| row.record.last_commit).all(|time| time.has_seconds);
        lags?.into_iter().max().filter(|lag| is_exact || *lag > 60)
    }

    /// Returns whether two results come from two primaries that do not see each other. Results from before and after a
    /// failover differ too, but the earlier one shows a connection.
    fn is_rival_of(&self, other: &InstanceQueryResult<'_>) -> bool {
        let misses = |one: &InstanceQueryResult<'_>, other: &InstanceQueryResult<'_>| {
            let seen =
                other.primary_rows().and_then(|rows| one.rows_by_replica.get(&folded(rows[0].replica)));
            seen.is_some_and(|rows| {
                !rows[0].is_primary()
                    && rows[0].record.sql_value(&["connectedstatedesc"]) == Some("DISCONNECTED")
            })
        };
        misses(self, other) && misses(other, self)
    }
}

/// Adds the availability groups and replicas of all files.
pub(super) fn add_availability_groups(
    exports: &[ParsedExport],
    inventory: &mut Inventory,
    notes: &mut Notes,
) {
    let (databases, mut distributed) = (ListedDatabases::new(exports), Vec::new());
    let kinds = ListedKinds::new(exports);
    let linked = Links::described_in(exports);
    let mut records = exports.iter().flat_map(|export| &export.records);
    let has_cluster = !inventory.objects_of_kind(ObjectKind::Group).is_empty()
        || !inventory.objects_of_kind(ObjectKind::Resource).is_empty()
        || records.any(|record| View::of(record) == Some(View::Member));
    for mut views in results_by_availability_group(exports, notes).into_values() {
        inventory.has_query_result |= !views.iter().all(InstanceQueryResult::is_scripted);
        if views.iter().all(|view| view.first_row().record.get_text(SCRIPT_MARKER) == Some(ADDED_BY_SCRIPT)) {
            let text = format!(
                "the script adds replicas to `{}`, and no file has the others; add its CREATE AVAILABILITY GROUP",
                views[0].availability_group
            );
            notes.push_finding(&views[0].first_row().file_and_line, text);
            continue;
        }
        for view in views.iter().filter(|view| view.kind(&kinds) == Some(GroupKind::Distributed)) {
            let members = view.rows_by_replica.values().map(|rows| &rows[0]);
            distributed
                .extend(members.map(|row| (view.availability_group, row.replica, row.file_and_line.clone())));
        }
        views.retain(|view| !linked.contains(&folded(view.availability_group)));
        views.retain(|view| {
            view.rejection_reason(&kinds)
                .inspect(|why| {
                    notes.push_finding(
                        &view.first_row().file_and_line,
                        rejection(view.availability_group, why),
                    );
                })
                .is_none()
        });
        // A script says how the group was made, and a result how it is.
        if !views.iter().all(InstanceQueryResult::is_scripted) {
            views.retain(|view| !view.is_scripted());
        }
        // The content breaks a tie, so that the names of the files decide nothing.
        views.sort_by_cached_key(|view| {
            let modes: Vec<_> = view
                .rows_by_replica
                .values()
                .map(|rows| (!rows[0].is_primary(), rows[0].availability_and_failover_mode()))
                .collect();
            (
                view.primary_rows().is_none(),
                view.lists_only_itself(),
                Reverse(view.export_time),
                (!view.is_scripted()).then_some((Reverse(modes.len()), modes)),
            )
        });
        if !views.is_empty() {
            let name = views[0].availability_group;
            if !has_cluster
                && !views[0].lists_only_itself()
                && views.iter().all(|view| !view.is_scripted() && view.kind(&kinds).is_none())
            {
                notes.push_assumption(format!(
                    "a Windows failover cluster manages `{name}`; the result of `callboard import --query` tells"
                ));
            }
            add_availability_group(&views, inventory);
            add_states(&views, &databases, inventory);
            report_conflicting_results(&views, notes);
        }
    }
    // The replicas of a distributed group are availability groups.
    for (name, member, at) in distributed {
        if inventory.get(ObjectKind::AvailabilityGroup, &[member]).is_some() {
            let fact = Fact { value: FactValue::from_text(name), at };
            inventory.fill(ObjectKind::AvailabilityGroup, &[member], "distributed-group", fact);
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
        let mut records: Vec<_> =
            export.records.iter().filter(|record| record.infer_kind() == Some(ObjectKind::Replica)).collect();
        records.sort_by_key(|record| &record.registered_server);
        for record in records {
            let at = format!("{}:{}", export.name, record.line);
            let columns = match record.get("replicaservername") {
                Some(_) => [record.group_column(), "replicaservername"],
                None => ["availabilitygroup", "name"],
            };
            let [Some(group), Some(replica)] = columns.map(|column| record.sql_value(&[column])) else {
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
            let key = (folded(replica), row.database().map_or_default(folded));
            let views = all.entry(folded(group)).or_default();
            // A row that comes again begins the result of another instance.
            if in_this_file.insert(folded(group))
                || views.last().is_some_and(|view| view.seen_replica_databases.contains(&key))
            {
                views.push(InstanceQueryResult {
                    availability_group: group,
                    rows_by_replica: BTreeMap::new(),
                    seen_replica_databases: BTreeSet::new(),
                    is_partial: export.has_lost_rows(),
                    export_time: export.export_time,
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
        inventory.fill(kind, names, key, Fact { value, at: at.to_owned() });
    };
    for view in views {
        let ReplicaRow { record, file_and_line: at, .. } = view.first_row();
        let mut set_group_fact =
            |key: &str, value| put(ObjectKind::AvailabilityGroup, &[group], key, value, at);
        for (key, value) in
            GROUP_SETTINGS.iter().filter_map(|setting| setting.read(TableKind::Resource, record))
        {
            set_group_fact(key, value);
        }
        let only_itself = if view.lists_only_itself() { FactValue::Number(1) } else { FactValue::LeftOut };
        set_group_fact(ONLY_ITSELF_PROPERTY, only_itself);
        if record.get("databasename").is_some() && !(view.lists_only_itself() && view.databases().is_empty())
        {
            set_group_fact(
                "databases",
                FactValue::List(view.databases().into_values().map(str::to_owned).collect()),
            );
        }
        if view.primary_rows().is_some() && !view.is_partial && record.get("isdatabasejoined").is_some() {
            let is_empty = view.databases().is_empty()
                && record.get("databasename").is_some_and(|cell| *cell != PropertyValue::Unreadable);
            set_group_fact(
                "lacks-databases",
                if is_empty { FactValue::Flag(true) } else { FactValue::LeftOut },
            );
        }
        if let Some(id) = record.sql_value(&["groupid"]) {
            set_group_fact(GROUP_ID_PROPERTY, FactValue::from_text(id));
        }
        if record.get("lastcommit").is_some() {
            set_group_fact(replica_states::QUERIED_PROPERTY, FactValue::Flag(true));
        }
        if let Some(creator) = record.sql_value(&[CREATOR_COLUMN]) {
            set_group_fact(CREATOR_PROPERTY, FactValue::from_text(creator));
        }
        set_group_fact(
            PRIMARY_REPLICA_PROPERTY,
            view.primary_rows().map_or(FactValue::LeftOut, |rows| FactValue::from_text(rows[0].replica)),
        );
    }
    let replicas: BTreeSet<&String> = views.iter().flat_map(|view| view.rows_by_replica.keys()).collect();
    for replica in replicas {
        let results_with_replica: Vec<(&InstanceQueryResult<'_>, &[ReplicaRow<'_>])> = views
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
            for (key, value) in
                REPLICA_SETTINGS.iter().filter_map(|setting| setting.read(TableKind::Replica, row.record))
            {
                set_replica_fact(key, value, row);
            }
        }
    }
}

/// Adds the state of each replica, which is the worst that any result gives for one of its databases.
fn add_states(views: &[InstanceQueryResult<'_>], listed: &ListedDatabases<'_>, inventory: &mut Inventory) {
    let group = views[0].availability_group;
    let primary = views[0].primary_rows().map(|rows| &rows[0]);
    let replicas: BTreeSet<&String> = views.iter().flat_map(|view| view.rows_by_replica.keys()).collect();
    let mut replicas = Vec::from_iter(replicas);
    // The primary comes first: what is suspended there reaches no secondary (`SC-14`).
    replicas.sort_by_key(|replica| primary.is_none_or(|row| folded(row.replica) != **replica));
    let mut of_primary = ReplicaHealth::default();
    for replica in replicas {
        let mut results: Vec<_> =
            views.iter().filter_map(|view| Some((view, view.rows_by_replica.get(replica)?))).collect();
        let first = &results[0].1[0];
        // A secondary can't judge the primary.
        results.truncate(if first.is_primary() { 1 } else { usize::MAX });
        results.retain(|(view, rows)| view.knows_state_of(rows));
        // Nor can a second primary judge the replicas that it does not reach.
        results.retain(|(view, rows)| rows[0].is_primary() || !view.is_rival_of(&views[0]));
        let mut health = ReplicaHealth::default();
        results.iter().for_each(|(view, rows)| health.add(&view.rows_of(rows)));
        if let Some(rows) = listed.rows_of(group, first.replica, primary.map(|row| row.replica)) {
            health.add(&rows);
        }
        if first.is_primary() {
            of_primary = health.clone();
        } else if of_primary.has_suspended_database() {
            health.state = Some(SynchronizationState::NotSynchronizing);
        }
        let others =
            if first.is_primary() { OtherDatabases::default() } else { health.other_databases(&of_primary) };
        let mut fill =
            |key: &str, fact| inventory.fill(ObjectKind::Replica, &[group, first.replica], key, fact);
        let here = |value| Fact { value, at: first.file_and_line.clone() };
        let is_synchronized = health.state == Some(SynchronizationState::Synchronized);
        // A secondary knows only whether another is ready. That must not erase what an earlier import knew.
        let has_details = |row: &ReplicaRow<'_>| {
            row.record.get("roledesc").is_none() || row.record.sql_value(&["roledesc"]).is_some()
        };
        let is_first_hand = primary.is_some() || results.iter().any(|(_, rows)| has_details(&rows[0]));
        let own = results.iter().find(|(view, rows)| view.primary_rows().is_none() && has_details(&rows[0]));
        let own = own.map_or(&[][..], |(_, rows)| rows.as_slice());
        if results.iter().any(|(view, rows)| rows[0].is_primary() && view.is_rival_of(&views[0])) {
            fill(replica_states::ROLE, here(FactValue::from_text("PRIMARY")));
        } else if own.iter().any(|row| row.has_role("resolving")) {
            fill(replica_states::ROLE, here(FactValue::from_text("RESOLVING")));
        } else if is_first_hand {
            fill(replica_states::ROLE, here(FactValue::LeftOut));
        }
        for (key, fact) in health.facts(group, first.replica, &first.file_and_line) {
            if fact.value != FactValue::LeftOut || is_first_hand && health.state.is_some() {
                fill(key, fact);
            }
        }
        if primary.is_none() {
            let ready = results.iter().flat_map(|(_, rows)| rows.iter()).map(ReplicaRow::is_failover_ready);
            let all = ready.collect::<Option<Vec<bool>>>().and_then(|all| all.into_iter().min());
            fill(
                WAS_READY_PROPERTY,
                here(all.map_or(FactValue::LeftOut, |all| FactValue::Number(all.into()))),
            );
        }
        let Some(state) = health.state else {
            if primary.is_some() {
                fill("estimated-data-loss", here(FactValue::LeftOut));
            }
            continue;
        };
        fill(
            if is_first_hand { "synchronization-state" } else { replica_states::READINESS_PROPERTY },
            here(FactValue::from_text(state.name())),
        );
        if is_first_hand {
            // Only the primary's result shows whether a database is stopped there.
            let has_stalled = primary.is_some() && !others.stalled.is_empty();
            fill(
                "stalled-databases",
                here(if has_stalled { FactValue::List(others.stalled) } else { FactValue::LeftOut }),
            );
            fill(
                "moving-state",
                here(
                    others
                        .moving_state
                        .map_or(FactValue::LeftOut, |state| FactValue::from_text(state.name())),
                ),
            );
        }

        let commit =
            results.iter().find_map(|(_, rows)| rows.iter().filter_map(ReplicaRow::last_commit).max());
        let commit = commit.map_or(FactValue::LeftOut, FactValue::Number);
        if primary.is_some() || is_synchronized {
            let is_behind = !is_synchronized && !first.is_primary();
            let lag_of = |only| results.iter().find_map(|(view, rows)| view.max_lag_seconds(rows, own, only));
            let lag = lag_of(None);
            if primary.is_some() {
                let (of_redo, moving_lag) = match others.moving_state {
                    None => (lag.filter(|_| is_synchronized), None),
                    Some(SynchronizationState::Synchronized) => (lag_of(Some(&others.moving)), None),
                    Some(_) => (None, lag_of(Some(&others.moving))),
                };
                let of_redo = of_redo.filter(|lag| *lag >= DOUBTFUL_LAG);
                fill(
                    replica_states::MOVING_LAG,
                    here(moving_lag.map_or(FactValue::LeftOut, FactValue::Number)),
                );
                fill(
                    replica_states::COMMIT_LAG_PROPERTY,
                    here(of_redo.map_or(FactValue::LeftOut, FactValue::Number)),
                );
            }
            fill(
                "estimated-data-loss",
                here(lag.filter(|_| is_behind).map_or(FactValue::LeftOut, FactValue::Number)),
            );
            fill(replica_states::MEASURED_COMMIT_PROPERTY, here(commit));
        } else {
            fill(replica_states::OWN_COMMIT_PROPERTY, here(commit));
        }
    }
}

fn report_conflicting_results(views: &[InstanceQueryResult<'_>], notes: &mut Notes) {
    let (best, group) = (&views[0], views[0].availability_group);
    let modes = |row: &ReplicaRow<'_>| {
        row.availability_and_failover_mode().map(|mode| mode.map(lowercase_alphanumerics))
    };
    for view in views[1..].iter().filter(|view| !view.is_scripted()) {
        for (replica, rows) in &view.rows_by_replica {
            let (row, other) = (&rows[0], best.rows_by_replica.get(replica).map(|rows| &rows[0]));
            let difference = match other {
                None if best.lists_only_itself() => continue,
                None => "is missing",
                Some(other) if modes(other) != modes(row) => "has other modes, which the estate has,",
                Some(_) if row.is_primary() && view.is_rival_of(best) => {
                    "is one of two primaries; the other one has answered"
                }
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
