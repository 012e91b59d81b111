//! Tells the results of the query apart: one for each server and run, however they are spread over files.

mod renamed;
mod rounds;
mod superseded;

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::words::names::{folded, same_name};

pub(super) use self::renamed::correct_server_names;
pub(super) use self::rounds::Rounds;
pub(super) use self::superseded::drop_superseded;
use super::origin::Origin;
use super::record::{ExportRecord, ParsedExport, PropertyValue};
use super::views::{SCRIPT_MARKER, View};

/// The tables that the query returns after that of the replicas, in its order.
const VIEWS: [View; 6] =
    [View::Cluster, View::Member, View::Subnet, View::Listener, View::Instance, View::Server];

/// The output of one run of the query on one server, as far as one file has it.
#[derive(Default)]
pub(super) struct QueryResult {
    /// `None` if the rows do not show it.
    pub(super) server: Option<String>,
    pub(super) origin: Origin,
    /// The positions of its rows in [`ParsedExport::records`].
    pub(super) records: Vec<usize>,
    /// The positions of its rows in [`ParsedExport::instance_facts`].
    pub(super) facts: Vec<usize>,
}

impl QueryResult {
    pub(super) fn rows<'a>(&self, export: &'a ParsedExport) -> impl Iterator<Item = &'a ExportRecord> {
        self.records.iter().map(|at| &export.records[*at])
    }

    /// Returns whether the file was meant to hold the whole output, and not one grid of it.
    pub(super) fn has_tables(&self) -> bool {
        !self.records.is_empty()
    }

    fn new(records: Vec<usize>, export: &ParsedExport) -> QueryResult {
        let rows = || records.iter().map(|at| &export.records[*at]);
        let stated = rows().find_map(|row| row.read_at);
        let mut origin = Origin {
            file: export.name.clone(),
            time: stated.or(export.export_time).map(|time| time.as_second()),
            ..Origin::default()
        };
        for row in rows() {
            if let (Some(group), Some(replica), Some(commit)) =
                (row.sql_value(&["name"]), replica_name(row), row.last_commit)
            {
                let time = commit.time.as_second();
                let known = origin.commits.entry(folded(&format!("{replica} {group}"))).or_insert(time);
                *known = time.max(*known);
            }
        }
        // Only the primary sees the role of another replica.
        let server = only(rows().filter_map(server_name))
            .or_else(|| only(rows().filter(|row| is_primary(row)).filter_map(replica_name)))
            .or_else(|| {
                only(rows().filter(|row| row.sql_value(&["roledesc"]).is_some()).filter_map(replica_name))
            });
        QueryResult { server: server.map(str::to_owned), origin, records, facts: Vec::new() }
    }
}

pub(super) fn replica_name(row: &ExportRecord) -> Option<&str> {
    row.sql_value(&["replicaservername"])
}

pub(super) fn is_primary(row: &ExportRecord) -> bool {
    row.sql_value(&["roledesc"]) == Some("PRIMARY")
}

/// Returns the @@SERVERNAME in the row about the server that answered.
fn server_name(row: &ExportRecord) -> Option<&str> {
    if View::of(row) == Some(View::Server) {
        Some(row.sql_value(&["servername"]).unwrap_or("NULL"))
    } else {
        None
    }
}

/// Returns the name if all are the same.
fn only<'a>(mut names: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let first = names.next()?;
    if names.all(|name| same_name(name, first)) { Some(first) } else { None }
}

/// Returns the position of a row's table in the output of the query; `None` for any other record.
fn table_number(record: &ExportRecord) -> Option<usize> {
    if record.kind.is_some() || record.get(SCRIPT_MARKER).is_some() {
        return None;
    }
    if record.get("replicaservername").is_some() {
        return Some(0);
    }
    let view = View::of(record)?;
    Some(1 + VIEWS.iter().position(|known| *known == view)?)
}

/// Groups the rows by their registered server. Another run begins where the tables start over.
fn split_tables(export: &ParsedExport) -> Vec<Vec<usize>> {
    let mut runs: Vec<Vec<usize>> = Vec::new();
    let mut current: BTreeMap<Option<&str>, (usize, usize)> = BTreeMap::new();
    for (at, record) in export.records.iter().enumerate() {
        let Some(table) = table_number(record) else { continue };
        let server = record.registered_server.as_deref();
        let run = match current.get(&server) {
            Some((run, last_table)) if *last_table <= table && *last_table < VIEWS.len() => *run,
            _ => {
                runs.push(Vec::new());
                runs.len() - 1
            }
        };
        runs[run].push(at);
        current.insert(server, (run, table));
    }
    runs
}

pub(super) fn split(export: &ParsedExport) -> Vec<QueryResult> {
    let mut results: Vec<_> =
        split_tables(export).into_iter().map(|run| QueryResult::new(run, export)).collect();
    // The first line and the position of each run, by server.
    let mut runs: BTreeMap<String, Vec<(usize, usize)>> = BTreeMap::new();
    for (at, result) in results.iter().enumerate() {
        if let Some(server) = &result.server {
            runs.entry(folded(server)).or_default().push((export.records[result.records[0]].line, at));
        }
    }
    for (at, fact) in export.instance_facts.iter().enumerate() {
        let own = runs.entry(folded(&fact.server)).or_insert_with(|| {
            results.push(QueryResult {
                server: Some(fact.server.clone()),
                ..QueryResult::new(Vec::new(), export)
            });
            vec![(0, results.len() - 1)]
        });
        let above = own.partition_point(|(line, _)| *line <= fact.line).saturating_sub(1);
        let result = &mut results[own[above].1];
        result.facts.push(at);
        result.origin.time = fact.time().or(result.origin.time);
    }
    results
}

/// Gives each row the cluster that its own server has named, wherever the rows of other servers stand.
pub(super) fn assign_clusters(exports: &mut [ParsedExport]) {
    let records = exports.iter().flat_map(|export| &export.records);
    let by_server: BTreeMap<String, String> = records
        .filter_map(|row| Some((row.registered_server.clone()?, row.cluster_name()?.to_owned())))
        .collect();
    for export in exports {
        export.records.iter_mut().for_each(|row| detach_server(row, &by_server));
        for run in split_tables(export) {
            let named =
                only(run.iter().filter_map(|at| export.records[*at].cluster_name())).map(str::to_owned);
            let registered = export.records[run[0]].registered_server.as_ref();
            let Some(cluster) = named.or_else(|| by_server.get(registered?).cloned()) else { continue };
            for at in run {
                export.records[at].cluster_argument = Some(cluster.clone());
            }
        }
    }
}

/// Without headers, the registered server before a listener's row looks like the beginning of its group's name.
fn detach_server(row: &mut ExportRecord, known: &BTreeMap<String, String>) {
    if let (None, Some(first)) = (&row.registered_server, row.properties.first_mut())
        && let ("groupname", PropertyValue::Text(cell)) = (first.normalized_name.as_str(), &mut first.value)
        && let Some((server, group)) = cell.split_once([',', ';', '\t', '|'])
        && known.contains_key(server)
    {
        row.registered_server = Some(server.to_owned());
        *cell = group.to_owned();
    }
}

/// Returns the folded names of the replicas that the rows mention.
pub(super) fn replica_names(exports: &[ParsedExport]) -> BTreeSet<String> {
    exports.iter().flat_map(|export| &export.records).filter_map(replica_name).map(folded).collect()
}
