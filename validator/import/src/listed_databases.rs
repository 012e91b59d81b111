//! The databases that `Get-DbaAgDatabase` lists. Each instance lists only its own copies.

use std::collections::BTreeMap;

use callboard_check::words::names::{folded, same_name};

use super::databases::ReplicaRows;
use super::record::{ExportRecord, ParsedExport};
use super::views::View;

/// The listings by the lowercase names of group and replica.
pub(super) struct ListedDatabases<'a>(BTreeMap<String, BTreeMap<String, Listing<'a>>>);

#[derive(Default)]
struct Listing<'a> {
    /// Each row with its place.
    rows: Vec<(&'a ExportRecord, String)>,
    /// Whether one of its files has lost rows.
    is_partial: bool,
}

fn database_of(record: &ExportRecord) -> Option<&str> {
    record.sql_value(&["name"])
}

impl<'a> Listing<'a> {
    fn databases(&self) -> impl Iterator<Item = (String, &'a str)> {
        self.rows.iter().filter_map(|&(record, _)| database_of(record)).map(|name| (folded(name), name))
    }
}

impl<'a> ListedDatabases<'a> {
    pub(super) fn new(exports: &'a [ParsedExport]) -> ListedDatabases<'a> {
        let mut all: BTreeMap<String, BTreeMap<String, Listing<'a>>> = BTreeMap::new();
        for export in exports {
            for record in export.records.iter().filter(|record| View::of(record) == Some(View::DbaDatabase)) {
                if let [Some(group), Some(server)] =
                    ["availabilitygroup", "sqlinstance"].map(|column| record.sql_value(&[column]))
                {
                    let listing = all.entry(folded(group)).or_default().entry(folded(server)).or_default();
                    listing.rows.push((record, format!("{}:{}", export.name, record.line)));
                    listing.is_partial |= export.has_lost_rows();
                }
            }
        }
        ListedDatabases(all)
    }

    /// Returns the listing of a replica; `None` if its instance was not asked. It lacks what the primary lists,
    /// or else what any other replica does.
    pub(super) fn rows_of(
        &self,
        group: &str,
        replica: &str,
        primary: Option<&str>,
    ) -> Option<ReplicaRows<'_>> {
        let listings = self.0.get(&folded(group))?;
        let own = listings.get(&folded(replica))?;
        let mut absent: BTreeMap<String, &str> = match primary.and_then(|name| listings.get(&folded(name))) {
            Some(listing) => listing.databases().collect(),
            None => listings.values().flat_map(Listing::databases).collect(),
        };
        for (name, _) in own.databases() {
            absent.remove(&name);
        }
        Some(ReplicaRows {
            rows: own.rows.iter().map(|(record, at)| (*record, at.as_str(), database_of(record))).collect(),
            absent: absent.into_values().collect(),
            is_partial: own.is_partial,
            is_primary: primary.is_some_and(|primary| same_name(primary, replica)),
            is_from_primary: false,
        })
    }
}
