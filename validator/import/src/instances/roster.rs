//! Accounts for each instance that has a replica in the cluster. An instance shows only its own groups, but lists
//! the instances of all.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::words::names::{folded, short_computer_name};
use serde::{Deserialize, Serialize};

use super::listing::Listing;
use crate::inventory::Inventory;
use crate::notes::{Note, Notes};
use crate::record::{ObjectKind, ParsedExport};
use crate::views::View;

/// The instances that the newest results list, by their folded names.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Roster(BTreeMap<String, Entry>);

#[derive(Serialize, Deserialize)]
struct Entry {
    name: String,
    place: String,
    is_excluded: bool,
}

/// The instances of a cluster, as SQL Server lists them.
#[derive(Debug, Clone, Default)]
pub struct ClusterInstances {
    /// The folded names of all; empty if no file lists them.
    pub all: BTreeSet<String>,
    /// Those of which no group is known.
    pub unread: Vec<String>,
    /// The folded names of those that are left out on purpose.
    pub excluded: BTreeSet<String>,
}

impl Roster {
    /// Takes the list of the new files, if they have one.
    pub(crate) fn update(&mut self, exports: &[ParsedExport], inventory: &Inventory) {
        let visits = exports.iter().filter_map(|export| export.visit.as_ref());
        let excluded: BTreeSet<String> =
            visits.flat_map(|visit| &visit.excluded).map(|name| folded(name)).collect();
        let mut listed = BTreeMap::new();
        for export in exports {
            for row in export.records.iter().filter(|row| View::of(row) == Some(View::Instance)) {
                // The members of a distributed group are no instances, and run on no node.
                if let Some(name) = row.sql_value(&["instancename"])
                    && let Some(node) = row.sql_value(&["possiblenode"])
                    && inventory.get(ObjectKind::Node, &[short_computer_name(node)]).is_some()
                {
                    listed.entry(folded(name)).or_insert_with_key(|key| Entry {
                        name: name.to_owned(),
                        place: format!("{}:{}", export.name, row.line),
                        is_excluded: excluded.contains(key),
                    });
                }
            }
        }
        if !listed.is_empty() {
            self.0 = listed;
        }
    }

    /// Names the instances without a result. For a replica of a known group, the estate shows that gap by itself.
    pub(crate) fn report(&self, inventory: &Inventory, listings: &[Listing], notes: &mut Notes) {
        let answered: BTreeSet<String> = listings.iter().map(|listing| folded(&listing.server)).collect();
        let replicas = inventory.objects_of_kind(ObjectKind::Replica);
        let replicas: BTreeSet<String> = replicas.iter().map(|replica| folded(replica.name())).collect();
        notes.instances.all = self.0.keys().cloned().collect();
        for (key, Entry { name, place, is_excluded }) in &self.0 {
            if answered.contains(key) {
                continue;
            }
            if *is_excluded {
                let text = format!("instance `{name}`, which servers.txt excludes");
                notes.exclusions.push(Note::new(place, text));
                notes.instances.excluded.insert(key.clone());
            } else if !replicas.contains(key) {
                let text = format!(
                    "instance `{name}` has a replica in this cluster, and its availability groups were not read; run the query there too"
                );
                notes.push_gap_of_server(name, place, text);
                notes.instances.unread.push(name.clone());
            }
        }
    }
}
