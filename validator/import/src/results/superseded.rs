//! Removes the rows about groups and the cluster that a newer result replaces.

use std::collections::BTreeSet;

use callboard_check::words::names::{folded, same_name};

use super::{QueryResult, is_primary, replica_name, split, table_number};
use crate::instances::Listing;
use crate::notes::Notes;
use crate::origin::Origin;
use crate::record::{ExportRecord, ParsedExport};
use crate::views::View;

/// The subjects on which one result can replace another.
struct Coverage<'a> {
    server: Option<&'a str>,
    origin: &'a Origin,
    tables: BTreeSet<usize>,
    /// The groups of which the server is the primary.
    groups: BTreeSet<String>,
}

fn group_name(row: &ExportRecord) -> Option<String> {
    row.sql_value(&[if replica_name(row).is_some() { row.group_column() } else { "groupname" }]).map(folded)
}

impl<'a> Coverage<'a> {
    fn new(result: &'a QueryResult, export: &ParsedExport) -> Coverage<'a> {
        Coverage {
            server: result.server.as_deref(),
            origin: &result.origin,
            tables: result.rows(export).filter_map(table_number).collect(),
            groups: result.rows(export).filter(|row| is_primary(row)).filter_map(group_name).collect(),
        }
    }

    fn is_same_server(&self, old: &QueryResult) -> bool {
        self.server.zip(old.server.as_deref()).is_some_and(|(own, other)| same_name(own, other))
    }

    fn follows(&self, old: &QueryResult) -> bool {
        self.origin.outdates(&old.origin)
            || self.is_same_server(old) && self.origin.is_newer_than(&old.origin)
    }

    fn replaces(&self, old: &QueryResult, row: &ExportRecord) -> bool {
        let is_shared = match group_name(row) {
            Some(group) => self.groups.contains(&group),
            None => matches!(View::of(row), Some(View::Cluster | View::Member | View::Subnet)),
        };
        (is_shared || self.is_same_server(old))
            && table_number(row).is_some_and(|table| self.tables.contains(&table))
    }
}

/// `earlier` has the listings of the imports before this one.
pub(crate) fn drop_superseded(exports: &mut [ParsedExport], earlier: &[Listing], notes: &mut Notes) {
    let mut results: Vec<Vec<QueryResult>> = exports.iter().map(split).collect();
    for own in &mut results {
        own.retain(|result| {
            result.has_tables() && (result.origin.time.is_some() || !result.origin.commits.is_empty())
        });
    }
    let all: Vec<Coverage<'_>> = (results.iter().zip(exports.iter()))
        .flat_map(|(own, export)| own.iter().map(|result| Coverage::new(result, export)))
        .collect();
    for (own, export) in results.iter().zip(exports) {
        let mut is_kept = vec![true; export.records.len()];
        for result in own {
            let server = result.server.as_deref().unwrap_or_default();
            let newer: Vec<_> = all.iter().filter(|other| other.follows(result)).collect();
            let imported = earlier.iter().find(|listing| {
                same_name(&listing.server, server) && listing.origin.seconds_after(&result.origin) > Some(0)
            });
            for at in &result.records {
                is_kept[*at] = imported.is_none()
                    && !newer.iter().any(|other| other.replaces(result, &export.records[*at]));
            }
            let successor = newer.iter().find(|other| other.is_same_server(result)).map(|other| other.origin);
            if let Some(successor) = successor.or(imported.map(|listing| &listing.origin)) {
                notes.push_remark(format!(
                    "the result of `{server}` in {} is replaced by the newer one in {}",
                    export.name, successor.file
                ));
            }
        }
        let mut is_kept = is_kept.into_iter();
        export.records.retain(|_| is_kept.next() == Some(true));
    }
}
