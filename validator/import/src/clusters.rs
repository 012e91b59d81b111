//! Separates the exports of different clusters, by cluster name or else by their nodes.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::words::names::{folded, same_name, short_computer_name};
use petgraph::unionfind::UnionFind;

use super::record::{ExportRecord, ObjectKind, ParsedExport};
use super::results;
use super::views::member_node;

/// Removes the records of all clusters except `wanted`, which is the name of a cluster or of one of its
/// nodes. Fails with a list of the clusters if the choice is ambiguous or matches none.
pub(super) fn select_cluster(exports: &mut Vec<ParsedExport>, wanted: Option<&str>) -> Result<(), String> {
    results::assign_clusters(exports);
    let all = results::replica_names(exports);
    select_records(exports, wanted)?;
    let others = &all - &results::replica_names(exports);
    for export in exports {
        export.instance_facts.retain(|fact| others.is_empty() || !others.contains(&folded(&fact.server)));
    }
    Ok(())
}

fn select_records(exports: &mut Vec<ParsedExport>, wanted: Option<&str>) -> Result<(), String> {
    let nodes: BTreeSet<String> = all_records(exports).filter_map(node_name_of).map(folded).collect();
    for record in exports.iter_mut().flat_map(|export| &mut export.records) {
        // `-Cluster` also takes the name of a node.
        record.cluster_argument.take_if(|name| nodes.contains(&folded(short_computer_name(name))));
    }
    let wanted = wanted.map(|name| folded(short_computer_name(name)));
    let named: BTreeMap<String, String> = all_records(exports)
        .filter_map(ExportRecord::cluster_name)
        .map(|name| (folded(name), name.to_owned()))
        .collect();
    match &wanted {
        Some(wanted) if named.contains_key(wanted) => {
            retain_cluster_listings(exports, wanted, |listing| {
                listing.iter().find_map(ExportRecord::cluster_name).map(folded)
            });
        }
        None if named.len() <= 1 => {}
        Some(wanted) if named.len() <= 1 && nodes.contains(wanted) => {}
        _ if named.is_empty() => return Err("no file names that cluster, or a node of that name".to_owned()),
        _ => {
            return Err(ambiguous_cluster_message(
                named.values(),
                "one cluster with `callboard import --cluster NAME`",
            ));
        }
    }
    let sets = NodesByCluster::new(exports);
    if sets.cluster_descriptions.len() > 1 {
        let chosen = wanted.and_then(|name| sets.find_cluster_of_node(&name)).ok_or_else(|| {
            ambiguous_cluster_message(
                sets.cluster_descriptions.values(),
                "one by a node, with `callboard import --cluster NODE`",
            )
        })?;
        retain_cluster_listings(exports, &chosen, |listing| {
            node_and_cluster_names(listing).find_map(|name| sets.find_cluster_of_node(&name))
        });
    }
    Ok(())
}

fn ambiguous_cluster_message<'a>(clusters: impl Iterator<Item = &'a String>, how: &str) -> String {
    format!(
        "the files describe {}; choose {how}",
        clusters.map(String::as_str).collect::<Vec<_>>().join(" and ")
    )
}

fn all_records(exports: &[ParsedExport]) -> impl Iterator<Item = &ExportRecord> {
    exports.iter().flat_map(|export| &export.records)
}

/// Splits the records of a file into listings, one for each printed table or list. A change of cluster name
/// also begins a new listing.
fn split_into_listings(export: &ParsedExport) -> impl Iterator<Item = &[ExportRecord]> {
    let mut rest = &export.records[..];
    std::iter::from_fn(move || {
        let (number, mut cluster) = (rest.first()?.listing_start_line, None);
        let belongs = |record: &&ExportRecord| {
            record.listing_start_line == number
                && record
                    .cluster_name()
                    .is_none_or(|name| same_name(cluster.get_or_insert(name.to_owned()), name))
        };
        let (listing, others) = rest.split_at(rest.iter().take_while(belongs).count());
        rest = others;
        Some(listing)
    })
}

/// Keeps only the printed tables and lists that describe the wanted cluster. A table or list that names no
/// cluster belongs to the same cluster as the one above it, and a file that names none is kept whole.
fn retain_cluster_listings<T: PartialEq + Clone>(
    exports: &mut Vec<ParsedExport>,
    wanted: &T,
    cluster_of: impl Fn(&[ExportRecord]) -> Option<T>,
) {
    exports.retain_mut(|export| {
        let Some(mut current) = split_into_listings(export).find_map(&cluster_of) else { return true };
        let mut kept = Vec::new();
        for listing in split_into_listings(export) {
            current = cluster_of(listing).unwrap_or(current);
            kept.extend(std::iter::repeat_n(current == *wanted, listing.len()));
        }
        let lines = |is_kept: bool| -> BTreeSet<usize> {
            export
                .records
                .iter()
                .zip(&kept)
                .filter(|(_, kept)| **kept == is_kept)
                .map(|(row, _)| row.line)
                .collect()
        };
        let foreign_lines = &lines(false) - &lines(true);
        export.findings.retain(|(line, _)| !foreign_lines.contains(line));
        let mut kept = kept.into_iter();
        export.records.retain(|_| kept.next() == Some(true));
        !export.records.is_empty()
    });
}

/// Returns the name of the node that a record describes, or of the owner node of its role or resource.
fn node_name_of(record: &ExportRecord) -> Option<&str> {
    match record.infer_kind()? {
        ObjectKind::Node => record.get_text("name"),
        ObjectKind::Group | ObjectKind::Resource | ObjectKind::SharedVolume => {
            record.get_text("ownernode").or(record.get_text("node"))
        }
        ObjectKind::SqlRow => member_node(record),
        _ => None,
    }
    .map(short_computer_name)
}

/// Returns the lowercase names of the nodes and of the cluster that one table or list mentions.
fn node_and_cluster_names(listing: &[ExportRecord]) -> impl Iterator<Item = String> {
    listing.iter().flat_map(|record| [node_name_of(record), record.cluster_name()]).flatten().map(folded)
}

/// A partition of node names into clusters: nodes that appear in the same table or list are in the same set.
struct NodesByCluster {
    index_by_name: BTreeMap<String, usize>,
    same_cluster_sets: UnionFind<usize>,
    /// A description, naming up to two nodes, of each set of nodes that is known to be a cluster. The key
    /// identifies the set.
    cluster_descriptions: BTreeMap<usize, String>,
}

impl NodesByCluster {
    fn new(exports: &[ParsedExport]) -> NodesByCluster {
        let all_listings: Vec<&[ExportRecord]> = exports.iter().flat_map(split_into_listings).collect();
        let names: BTreeSet<String> =
            all_listings.iter().flat_map(|listing| node_and_cluster_names(listing)).collect();
        let index: BTreeMap<String, usize> = names.into_iter().zip(0..).collect();
        let mut sets = UnionFind::new(index.len());
        for listing in &all_listings {
            node_and_cluster_names(listing).map(|name| index[&name]).reduce(|first, other| {
                sets.union(first, other);
                first
            });
        }
        let mut clusters = BTreeMap::new();
        let mut has_node_listing = false;
        for listing in all_listings {
            let unfiltered = || listing.iter().filter(|record| !record.is_from_partial_listing);
            let nodes: BTreeMap<String, &str> =
                unfiltered().filter_map(node_name_of).map(|name| (folded(name), name)).collect();
            // A single node may have been picked out, or added since, unless it owns the core group among
            // others.
            let has_core_group = listing.len() > 1
                && unfiltered().any(|record| {
                    ["name", "ownergroup"]
                        .iter()
                        .any(|column| record.get_text(column) == Some("Cluster Group"))
                });
            if let Some(key) = nodes.keys().next().filter(|_| nodes.len() > 1 || has_core_group) {
                has_node_listing |= unfiltered().any(|record| {
                    record.infer_kind() == Some(ObjectKind::Node) || member_node(record).is_some()
                });
                let names: Vec<&str> = nodes.values().take(2).copied().collect();
                clusters
                    .entry(sets.find(index[key]))
                    .or_insert(format!("a cluster with {}", names.join(", ")));
            }
        }
        // Without any list of nodes, roles on other nodes may simply have moved.
        if !has_node_listing {
            clusters.clear();
        }
        NodesByCluster { index_by_name: index, same_cluster_sets: sets, cluster_descriptions: clusters }
    }

    fn find_cluster_of_node(&self, name: &str) -> Option<usize> {
        Some(self.same_cluster_sets.find(*self.index_by_name.get(name)?))
            .filter(|set| self.cluster_descriptions.contains_key(set))
    }
}
