//! Finds out whose a file is that names no server, such as system_health, by its path and its neighbors.

use std::collections::{BTreeMap, BTreeSet};

use super::file::LogFile;
use super::observation::Observation;
use super::read::LogKind;
use super::servers::{ServerId, computer_of};

/// The limit on the names that are looked for in a path. Windows allows 64 nodes.
const MAX_NAMES: usize = 256;

/// The node and the instance of SQL Server that wrote something, as far as they are known.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Writer {
    pub(super) node: Option<String>,
    pub(super) server: Option<ServerId>,
}

impl Writer {
    /// `None` unless both nodes are known.
    pub(super) fn is_on_node_of(&self, other: &Writer) -> Option<bool> {
        self.is_on(other.node.as_ref()?)
    }

    pub(super) fn is_on(&self, node: &str) -> Option<bool> {
        Some(computer_of(self.node.as_ref()?).eq_ignore_ascii_case(computer_of(node)))
    }

    /// Returns what all of some writers agree on. A clustered instance has several nodes.
    fn common<'a>(writers: &(impl Iterator<Item = &'a Writer> + Clone)) -> Writer {
        Writer {
            node: only(writers.clone().filter_map(|one| one.node.clone())),
            server: only(writers.clone().filter_map(|one| one.server)),
        }
    }
}

/// The writer of each file.
pub(super) struct Writers(Vec<Writer>);

impl Writers {
    pub(super) fn new(files: &[LogFile]) -> Writers {
        let stated = Vec::from_iter(files.iter().map(stated_writers));
        let mut by_folder: BTreeMap<&str, BTreeSet<&Writer>> = BTreeMap::new();
        for (file, writers) in files.iter().zip(&stated).filter(|(file, _)| is_of_log_folder(file)) {
            by_folder.entry(folder_of(&file.path)).or_default().extend(writers);
        }
        let records = files.iter().flat_map(|file| &file.observations);
        let mentioned =
            records.flat_map(|one| [&one.mentioned_names.node, &one.mentioned_names.target_node_or_address]);
        let nodes =
            BTreeSet::from_iter(stated.iter().flatten().map(|one| &one.node).chain(mentioned).flatten());
        let identify = |(file, own): (&LogFile, &BTreeSet<Writer>)| {
            let own = Writer::common(&own.iter());
            let node = own.node.or_else(|| named_in_path(&file.path, nodes.iter().copied()).cloned());
            // People put the logs of Windows anywhere, but SQL Server's come with their folder.
            let neighbors = by_folder.get(folder_of(&file.path)).filter(|_| file.summary.xel.is_some());
            let fits = |one: &&Writer| node.as_ref().and_then(|node| one.is_on(node)) != Some(false);
            let neighbor = Writer::common(&neighbors.into_iter().flatten().copied().filter(fits));
            Writer { node: node.or(neighbor.node), server: own.server.or(neighbor.server) }
        };
        Writers(files.iter().zip(&stated).map(identify).collect())
    }

    pub(super) fn of_file(&self, file_index: usize) -> &Writer {
        &self.0[file_index]
    }

    pub(super) fn is_unknown(&self, file_index: usize) -> bool {
        *self.of_file(file_index) == Writer::default()
    }

    pub(super) fn of_record(&self, record: &Observation) -> Writer {
        let node = record.logging_node.as_ref().or(self.of_file(record.file_index).node.as_ref());
        Writer { node: node.cloned(), server: record.server }
    }
}

fn stated_writers(file: &LogFile) -> BTreeSet<Writer> {
    let stated =
        file.observations.iter().map(|one| (&one.logging_node, one.server)).chain([(&file.node, None)]);
    stated
        .map(|(node, server)| Writer { node: node.as_ref().map(|name| name.to_uppercase()), server })
        .collect()
}

pub(super) fn is_of_log_folder(file: &LogFile) -> bool {
    file.summary.xel.is_some() || file.observations.iter().any(|one| one.log_kind == LogKind::SqlErrorLog)
}

pub(super) fn folder_of(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(folder, _)| folder)
}

/// Returns the value of a list that has no other.
pub(super) fn only<T: PartialEq>(mut values: impl Iterator<Item = T>) -> Option<T> {
    values.next().filter(|first| values.all(|other| other == *first))
}

/// Finds the server that a path names last, as `DB1/LOG/x` or `DB1_20260512_DB2_cluster.log` do. A folder counts
/// only if it has just that name: `DB1 outage` can hold the logs of all nodes.
pub(super) fn named_in_path<'a>(path: &str, servers: impl Iterator<Item = &'a String>) -> Option<&'a String> {
    let (folder, file) = path.rsplit_once('/').unwrap_or(("", path));
    let as_parts = |name: &str| name.replace(['_', '.', ' ', '\\'], "/");
    let parts = format!("/{folder}/{}/", as_parts(file)).to_uppercase();
    let find = |name: &str| Some((parts.rfind(&format!("/{}/", name.to_uppercase()))?, name.len()));
    let places =
        servers.take(MAX_NAMES).filter_map(|name| Some((find(name).max(find(&as_parts(name)))?, name)));
    places.max().map(|(_, name)| name)
}
