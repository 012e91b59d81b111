//! Finds out which instance of SQL Server wrote each record. The files have the same names on every server.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Index, IndexMut};

use super::clock::parse_utc_adjustment;
use super::history::{Host, Step};
use super::observation::LogFile;
use super::pattern::{clean_name, leading_quoted_text};
use super::read::{LogKind, LogRecord};
use super::timestamp::Timestamp;

/// The facts that an error log states about its writer. A file has several heads if logs were joined.
#[derive(Debug, Default)]
pub(super) struct Head {
    name: Option<String>,
    /// The name of the local replica, which stands in for the name that a cycled log lacks.
    pub(super) replica: Option<String>,
    /// The node that runs a failover cluster instance.
    node: Option<String>,
    /// The time of the statement, and local time minus UTC in minutes.
    utc_offset: Option<(Option<i64>, i64)>,
}

impl Head {
    pub(super) fn scan(&mut self, record: &LogRecord) {
        let name_after = |words| leading_quoted_text(record.text.split_once(words)?.1).and_then(clean_name);
        self.name = self.name.take().or_else(|| name_after("Server name is"));
        self.node = self.node.take().or_else(|| name_after("local node that is running the server is"));
        let offset = || Some((record.time.map(Timestamp::to_millis), parse_utc_adjustment(&record.text)?));
        self.utc_offset = self.utc_offset.or_else(offset);
    }

    fn stated_name(&self) -> Option<&String> {
        self.name.as_ref().or(self.replica.as_ref())
    }
}

/// The place of a file among the error logs of one server: `a/ERRORLOG.2` is number 2 of `a/errorlog`.
#[derive(Debug, Default, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Series {
    stem: String,
    number: u32,
}

impl Series {
    pub(super) fn of(name: &str, file_index: usize) -> Series {
        let name = name.to_lowercase();
        let name = [".txt", ".log"].iter().find_map(|end| name.strip_suffix(end)).unwrap_or(&name);
        let numbered = name.rsplit_once('.').and_then(|(stem, number)| Some((stem, number.parse().ok()?)));
        let (stem, number) = numbered.unwrap_or((name, 0));
        match stem.rsplit('/').next().is_some_and(|file| file.contains("errorlog")) {
            true => Series { stem: stem.to_owned(), number },
            false => Series { stem: file_index.to_string(), number: 0 },
        }
    }
}

/// The place of a [`Server`] in the list of all servers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ServerId(pub(super) usize);

pub(super) fn ids(servers: &[Server]) -> impl Iterator<Item = ServerId> + use<> {
    (0..servers.len()).map(ServerId)
}

impl Index<ServerId> for [Server] {
    type Output = Server;

    fn index(&self, id: ServerId) -> &Server {
        &self[id.0]
    }
}

/// One value for each server.
pub(super) struct PerServer<T>(Vec<T>);

impl<T: Default> PerServer<T> {
    pub(super) fn new(servers: &[Server]) -> PerServer<T> {
        PerServer(servers.iter().map(|_| T::default()).collect())
    }
}

impl<T> Index<ServerId> for PerServer<T> {
    type Output = T;

    fn index(&self, id: ServerId) -> &T {
        &self.0[id.0]
    }
}

impl<T> IndexMut<ServerId> for PerServer<T> {
    fn index_mut(&mut self, id: ServerId) -> &mut T {
        &mut self.0[id.0]
    }
}

/// Returns the name of a server without its instance, domain and port.
pub(super) fn computer_of(name: &str) -> &str {
    name.split(['\\', '.', ',']).next().unwrap_or(name)
}

/// An instance of SQL Server whose log was read.
#[derive(Debug)]
pub(super) struct Server {
    name: Option<String>,
    /// The first file that it wrote.
    pub(super) file_index: usize,
    /// Each statement of its offset from UTC, oldest first.
    pub(super) utc_offsets: BTreeSet<(Option<i64>, i64)>,
    /// The other replicas that it connected to, by availability group in lower case.
    partners: BTreeMap<String, BTreeSet<String>>,
}

impl Server {
    pub(super) fn host(&self) -> Host {
        self.name.clone().map_or(Host::WriterOf(self.file_index), Host::Named)
    }

    /// Returns the name without the instance.
    fn computer(&self) -> Option<&str> {
        self.name.as_deref()?.split('\\').next()
    }

    /// Returns the name of the instance if it is clustered, which shows in a node with another name.
    pub(super) fn clustered_name(&self, node: Option<&str>) -> Option<&str> {
        self.name
            .as_deref()
            .filter(|_| node.zip(self.computer()).is_some_and(|(a, b)| !a.eq_ignore_ascii_case(b)))
    }

    pub(super) fn has_name(&self, name: &str) -> bool {
        self.name.as_ref().is_some_and(|own| own.eq_ignore_ascii_case(name))
    }

    /// Returns the other replicas of a group that the logs of this server know.
    pub(super) fn partners(&self, group: &str) -> impl Iterator<Item = &String> {
        self.partners.get(&group.to_lowercase()).into_iter().flatten()
    }
}

#[derive(Default)]
struct Servers {
    list: Vec<Server>,
    /// The index by name in upper case, or for a server without a name by the stem of its files.
    indexes: BTreeMap<Result<String, String>, usize>,
}

impl Servers {
    fn index(&mut self, name: Option<&String>, series: &Series, file_index: usize) -> usize {
        let key = name.map(|name| name.to_uppercase()).ok_or_else(|| series.stem.clone());
        *self.indexes.entry(key).or_insert_with(|| {
            let (utc_offsets, partners) = Default::default();
            self.list.push(Server { name: name.cloned(), file_index, utc_offsets, partners });
            self.list.len() - 1
        })
    }
}

/// Gives each record of SQL Server its server and its node, and returns the servers.
pub(super) fn identify(files: &mut [LogFile]) -> Vec<Server> {
    let names = names_by_series(files);
    let is_error_log = |kind| kind == LogKind::SqlErrorLog;
    let has_error_log =
        files.iter().flat_map(|file| &file.observations).any(|one| is_error_log(one.log_kind));
    let mut servers = Servers::default();
    for (file_index, file) in files.iter_mut().enumerate() {
        let name_of_series = names.get(&file.series.stem).and_then(Option::as_ref);
        for record in file.observations.iter_mut().filter(|record| record.is_from_sql_server) {
            let head = &file.heads[record.head];
            if is_error_log(record.log_kind) {
                let index = servers.index(head.stated_name().or(name_of_series), &file.series, file_index);
                let server = &mut servers.list[index];
                server.utc_offsets.extend(head.utc_offset);
                let node = head.node.as_deref().or(server.computer()).map(str::to_owned);
                (record.server, record.logging_node) =
                    (Some(ServerId(index)), node.or(record.logging_node.take()));
            } else if !has_error_log {
                // The Application log repeats the error log, so it counts only in its place.
                record.server =
                    Some(ServerId(servers.index(record.logging_node.as_ref(), &file.series, file_index)));
            }
        }
        for (group, local, partner) in &file.connections {
            if let Some(index) = servers.indexes.get(&Ok(local.to_uppercase())) {
                servers.list[*index]
                    .partners
                    .entry(group.to_lowercase())
                    .or_default()
                    .insert(partner.clone());
            }
        }
    }
    servers.list
}

/// Returns the server of each series of files; `None` if its files name several.
fn names_by_series(files: &[LogFile]) -> BTreeMap<String, Option<String>> {
    let mut names: BTreeMap<String, Option<String>> = BTreeMap::new();
    for file in files {
        for name in file.heads.iter().filter_map(Head::stated_name) {
            let known = names.entry(file.series.stem.clone()).or_insert_with(|| Some(name.clone()));
            known.take_if(|known| !known.eq_ignore_ascii_case(name));
        }
    }
    names
}

/// Marks the error logs whose predecessor is missing although an older one was read, and returns their
/// indexes.
pub(super) fn mark_gaps(files: &mut [LogFile]) -> Vec<usize> {
    let read: BTreeSet<Series> = files.iter().map(|file| file.series.clone()).collect();
    let mut after_gaps = Vec::new();
    for (index, file) in files.iter_mut().enumerate() {
        let older = read.range(&file.series..).nth(1).filter(|older| older.stem == file.series.stem);
        if older.is_some_and(|older| older.number - file.series.number > 1) {
            after_gaps.push(index);
            if let Some(first) = file.observations.iter_mut().find(|one| one.step == Some(Step::Head)) {
                first.step = Some(Step::HeadAfterGap);
            }
        }
    }
    after_gaps
}
