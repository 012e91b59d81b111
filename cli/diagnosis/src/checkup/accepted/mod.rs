//! The causes that the owner of a cluster has accepted, one by one, in `callboard-accepted.toml`.
//!
//! An acceptance takes a cause off the to-do list, and never changes a simulation, so it is applied to a finished
//! checkup. `file` parses the file. `listing` lists the causes that an entry can name, and
//! `review` is the one place that decides which are accepted. `to_do` derives the problems and fixes that remain.

mod file;
mod listing;
mod review;
mod to_do;

use std::collections::BTreeMap;
use std::sync::Arc;

use callboard_sim::model::estate::Estate;
use callboard_validator::source::today::Today;
use callboard_validator::words::names::{folded, same_name};
use jiff::civil::Date;

pub use self::file::{AcceptedFile, Entry, Level, Location};

pub use self::listing::ListedCause;
pub use self::review::{Rejection, Review};

/// The name of an estate that states none.
pub const DEFAULT_ESTATE_NAME: &str = "estate";

/// The names by which an entry can refer to a cluster.
#[derive(Clone, Default)]
pub struct ClusterName {
    /// The names of the estate and of its cluster. Reports show the first.
    names: Vec<String>,
    /// Sorted by name.
    nodes: Vec<String>,
    /// Whether another cluster has the same name, so that an entry must add a node, as in `CLU1 (SQL1)`.
    pub is_ambiguous: bool,
}

impl ClusterName {
    fn of(estate: &Estate) -> ClusterName {
        let mut nodes = Vec::from_iter(estate.cluster.nodes.iter().map(|node| node.name.clone()));
        nodes.sort();

        let mut names = vec![estate.name.clone(), estate.cluster.name.clone()];
        names.retain(|name| !name.is_empty() && name != DEFAULT_ESTATE_NAME);
        if names.is_empty() {
            names.extend(nodes.first().map(|node| format!("cluster of {node}")));
        }
        ClusterName { names, nodes, is_ambiguous: false }
    }

    /// Returns the value of `cluster` for a new entry.
    pub fn for_entry(&self) -> String {
        let name = self.names.first().cloned().unwrap_or_default();
        match self.nodes.first() {
            Some(node) if self.is_ambiguous => format!("{name} ({node})"),
            Some(_) | None => name,
        }
    }

    fn has_name(&self, written: &str) -> bool {
        self.names.iter().any(|name| same_name(name, written))
    }

    fn has_name_and_node(&self, written: &str) -> bool {
        let parts = written.strip_suffix(')').and_then(|rest| rest.rsplit_once('('));
        parts.is_some_and(|(name, node)| self.has_name(name.trim()) && self.has_node(node.trim()))
    }

    fn has_node(&self, name: &str) -> bool {
        self.nodes.iter().any(|node| same_name(node, name))
    }
}

/// The file of accepted causes that applies to one cluster.
#[derive(Clone, Default)]
pub struct Acceptances {
    /// `None` if no such file was found.
    pub file: Option<Arc<AcceptedFile>>,
    pub cluster: ClusterName,
    /// The date with which `until` is compared; `None` for the entries that a plan holds.
    pub today: Option<Date>,
}

impl Acceptances {
    pub fn new(file: Option<Arc<AcceptedFile>>, estate: &Estate, today: Option<Today>) -> Acceptances {
        Acceptances {
            file,
            cluster: ClusterName::of(estate),
            today: today.map(|today| day_of(estate, today)),
        }
    }

    /// Lists the entries that name the cluster.
    pub fn entries(&self) -> impl Iterator<Item = &Entry> {
        let all = self.file.iter().flat_map(|file| &file.entries);
        all.filter(|entry| {
            self.cluster.has_name(&entry.cluster) || self.cluster.has_name_and_node(&entry.cluster)
        })
    }
}

/// Returns the day with which the end of an acceptance is compared.
pub fn day_of(estate: &Estate, today: Today) -> Date {
    let of_nodes = estate.cluster.nodes.iter().map(|node| &node.read_at);
    let times = of_nodes.chain(estate.replicas.iter().map(|replica| &replica.read_at));
    today.for_estate(times.filter_map(Option::as_deref))
}

/// Returns the positions of the clusters that share their name and their file with a cluster of other nodes.
pub fn find_namesakes<'a>(all: impl IntoIterator<Item = (usize, &'a Acceptances)>) -> Vec<usize> {
    let mut by_name: BTreeMap<_, Vec<(usize, &ClusterName)>> = BTreeMap::new();
    for (at, Acceptances { file, cluster, .. }) in all {
        for name in &cluster.names {
            let key = (file.as_ref().map(|file| &file.name), folded(name));
            by_name.entry(key).or_default().push((at, cluster));
        }
    }

    let mut positions = Vec::new();
    for alike in by_name.values() {
        let (_, first) = alike[0];
        if alike.iter().any(|(_, other)| !other.nodes.iter().any(|node| first.has_node(node))) {
            positions.extend(alike.iter().map(|(at, _)| *at));
        }
    }
    positions.sort_unstable();
    positions.dedup();
    positions
}
