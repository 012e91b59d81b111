//! Keeps the output of different clusters apart: by their names, and by their nodes where no output names them.

use std::collections::{BTreeMap, BTreeSet};

use petgraph::unionfind::UnionFind;

use super::record::{Export, Kind, Record};
use crate::words::names::{computer, folded, same_name};

/// Removes the records of all clusters but the wanted one, which may be given by one of its nodes.
/// The error names the clusters, if there are several or the wanted one is not among them.
pub(super) fn keep_one(exports: &mut Vec<Export>, wanted: Option<&str>) -> Result<(), String> {
    let nodes: BTreeSet<String> = records(exports).filter_map(node_of).map(folded).collect();
    for record in exports.iter_mut().flat_map(|export| &mut export.records) {
        // `-Cluster` also takes the name of a node.
        record.asked_of.take_if(|name| nodes.contains(&folded(computer(name))));
    }
    let wanted = wanted.map(|name| folded(computer(name)));
    let named: BTreeMap<String, String> =
        records(exports).filter_map(Record::cluster).map(|name| (folded(name), name.to_owned())).collect();
    match &wanted {
        Some(wanted) if named.contains_key(wanted) => {
            retain(exports, wanted, |listing| listing.iter().find_map(Record::cluster).map(folded));
        }
        None if named.len() <= 1 => {}
        Some(wanted) if named.len() <= 1 && nodes.contains(wanted) => {}
        _ if named.is_empty() => return Err("no file names that cluster, or a node of that name".to_owned()),
        _ => return Err(choose(named.values(), "one cluster with `callboard import --cluster NAME`")),
    }
    let sets = NodeSets::new(exports);
    if sets.clusters.len() > 1 {
        let chosen = wanted.and_then(|name| sets.cluster_with(&name)).ok_or_else(|| {
            choose(sets.clusters.values(), "one by a node, with `callboard import --cluster NODE`")
        })?;
        retain(exports, &chosen, |listing| members(listing).find_map(|name| sets.cluster_with(&name)));
    }
    Ok(())
}

fn choose<'a>(clusters: impl Iterator<Item = &'a String>, how: &str) -> String {
    format!(
        "the files describe {}; choose {how}",
        clusters.map(String::as_str).collect::<Vec<_>>().join(" and ")
    )
}

fn records(exports: &[Export]) -> impl Iterator<Item = &Record> {
    exports.iter().flat_map(|export| &export.records)
}

/// Splits the records of a file into tables or lists. A new cluster name also begins a new one.
fn listings(export: &Export) -> impl Iterator<Item = &[Record]> {
    let mut rest = &export.records[..];
    std::iter::from_fn(move || {
        let (number, mut cluster) = (rest.first()?.listing, None);
        let belongs = |record: &&Record| {
            record.listing == number
                && record.cluster().is_none_or(|name| same_name(cluster.get_or_insert(name.to_owned()), name))
        };
        let (listing, others) = rest.split_at(rest.iter().take_while(belongs).count());
        rest = others;
        Some(listing)
    })
}

/// Keeps the listings of one cluster. A listing that shows no cluster belongs to the one above it, and a file that shows
/// none is kept whole.
fn retain<T: PartialEq + Clone>(
    exports: &mut Vec<Export>,
    wanted: &T,
    cluster_of: impl Fn(&[Record]) -> Option<T>,
) {
    exports.retain_mut(|export| {
        let Some(mut current) = listings(export).find_map(&cluster_of) else { return true };
        let mut kept = Vec::new();
        for listing in listings(export) {
            current = cluster_of(listing).unwrap_or(current);
            kept.extend(std::iter::repeat_n(current == *wanted, listing.len()));
        }
        let mut kept = kept.into_iter();
        export.records.retain(|_| kept.next() == Some(true));
        !export.records.is_empty()
    });
}

/// Returns the node that a record describes or is owned by.
fn node_of(record: &Record) -> Option<&str> {
    match record.recognized()? {
        Kind::Node => record.text("name"),
        Kind::Group | Kind::Resource | Kind::SharedVolume => record.text("ownernode").or(record.text("node")),
        _ => None,
    }
    .map(computer)
}

/// Returns the folded names of a listing's nodes and of its cluster.
fn members(listing: &[Record]) -> impl Iterator<Item = String> {
    listing.iter().flat_map(|record| [node_of(record), record.cluster()]).flatten().map(folded)
}

/// The nodes, grouped so that two listings with a common node or cluster name are in the same set.
struct NodeSets {
    index: BTreeMap<String, usize>,
    sets: UnionFind<usize>,
    /// The sets that are clusters beyond doubt, each described by up to two of its nodes.
    clusters: BTreeMap<usize, String>,
}

impl NodeSets {
    fn new(exports: &[Export]) -> NodeSets {
        let all: Vec<&[Record]> = exports.iter().flat_map(listings).collect();
        let names: BTreeSet<String> = all.iter().flat_map(|listing| members(listing)).collect();
        let index: BTreeMap<String, usize> = names.into_iter().zip(0..).collect();
        let mut sets = UnionFind::new(index.len());
        for listing in &all {
            members(listing).map(|name| index[&name]).reduce(|first, other| {
                sets.union(first, other);
                first
            });
        }
        let mut clusters = BTreeMap::new();
        let mut has_node_listing = false;
        for listing in all {
            let whole = || listing.iter().filter(|record| !record.is_partial);
            let nodes: BTreeMap<String, &str> =
                whole().filter_map(node_of).map(|name| (folded(name), name)).collect();
            // A single node may have been picked out, or added since, unless it owns the core group among others.
            let has_core_group = listing.len() > 1
                && whole().any(|record| {
                    ["name", "ownergroup"].iter().any(|column| record.text(column) == Some("Cluster Group"))
                });
            if let Some(key) = nodes.keys().next().filter(|_| nodes.len() > 1 || has_core_group) {
                has_node_listing |= whole().any(|record| record.recognized() == Some(Kind::Node));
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
        NodeSets { index, sets, clusters }
    }

    fn cluster_with(&self, name: &str) -> Option<usize> {
        Some(self.sets.find(*self.index.get(name)?)).filter(|set| self.clusters.contains_key(set))
    }
}
