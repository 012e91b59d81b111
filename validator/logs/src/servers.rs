//! Finds out which instance of SQL Server wrote each record. The files have the same names on every server.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Index, IndexMut};

use super::file::LogFile;
use super::head::{Head, StatedOffset};
use super::history::{Host, Step};
use super::read::LogKind;
use super::writers::{folder_of, is_of_log_folder, named_in_path, only};

/// Returns the innermost folder of a path that may be named after a server.
pub(super) fn folder_of_server(path: &str) -> Option<String> {
    const MAX_COMPUTER_NAME_BYTES: usize = 15;
    let is_general = |name: &&str| {
        ["log", "logs", "errorlog", "errorlogs", "mssql"].iter().any(|word| name.eq_ignore_ascii_case(word))
    };
    let name = path.rsplit('/').skip(1).find(|name| !is_general(name))?;
    let is_name = name.chars().all(|c| c.is_alphanumeric() || "-_".contains(c));
    (is_name && (1..=MAX_COMPUTER_NAME_BYTES).contains(&name.len())).then(|| name.to_owned())
}

/// The place of a file among the error logs of one server: `a/ERRORLOG.2` is number 2 of `a/errorlog`.
#[derive(Debug, Default, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Series {
    stem: String,
    number: u32,
}

impl Series {
    pub(super) fn is_current(&self) -> bool {
        self.number == 0
    }

    pub(super) fn has_same_stem(&self, other: &Series) -> bool {
        self.stem == other.stem
    }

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
pub(super) struct ServerId(usize);

pub(super) fn ids(servers: &[Server]) -> impl Iterator<Item = ServerId> + use<> {
    (0..servers.len()).map(ServerId)
}

impl IndexMut<ServerId> for [Server] {
    fn index_mut(&mut self, id: ServerId) -> &mut Server {
        &mut self[id.0]
    }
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
#[derive(Debug, Default)]
pub(super) struct Server {
    /// The name that a log states.
    pub(super) name: Option<String>,
    /// The name of its computer in an SPN, for lack of a stated one.
    spn_host: Option<String>,
    /// The name of its folder, for lack of any other in a translated log.
    pub(super) folder_name: Option<String>,
    pub(super) has_error_log: bool,
    /// Whether its error log is translated, so that a stop or a loss of quorum can't be seen in it.
    pub(super) is_translated: bool,
    /// The first file that it wrote.
    pub(super) file_index: usize,
    /// Each statement of its offset from UTC, oldest first.
    pub(super) utc_offsets: BTreeSet<StatedOffset>,
    /// The other replicas that it connected to, by availability group in lower case.
    partners: BTreeMap<String, BTreeSet<String>>,
}

impl Server {
    pub(super) fn host(&self) -> Host {
        self.best_name().cloned().map_or(Host::WriterOf(self.file_index), Host::Named)
    }

    fn best_name(&self) -> Option<&String> {
        self.name.as_ref().or(self.spn_host.as_ref()).or(self.folder_name.as_ref())
    }

    /// Returns the node that it runs on, by the best name that is known.
    pub(super) fn node(&self) -> Option<&str> {
        self.best_name().map(|name| computer_of(name))
    }

    /// Returns the name without the instance.
    pub(super) fn computer(&self) -> Option<&str> {
        self.name.as_deref().or(self.spn_host.as_deref()).map(computer_of)
    }

    /// Returns the name of the instance if it is clustered, which shows in a node with another name.
    pub(super) fn clustered_name(&self, node: Option<&str>) -> Option<&str> {
        if node?.eq_ignore_ascii_case(self.computer()?) { None } else { self.best_name().map(String::as_str) }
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
            self.list.push(Server { name: name.cloned(), file_index, ..Server::default() });
            self.list.len() - 1
        })
    }
}

/// Gives each record of SQL Server its server and its node, and returns the servers.
pub(super) fn identify(files: &mut [LogFile]) -> Vec<Server> {
    let mut names = names_by_series(files);
    name_xel_files(files, &mut names);
    let folders = unshared_folders(files);
    let mut servers = Servers::default();
    for (file_index, file) in files.iter_mut().enumerate() {
        let name_of_series = names.get(&file.series.stem).and_then(Option::as_ref);
        for record in file.observations.iter_mut().filter(|record| record.is_from_sql_server) {
            let head = &file.heads[record.head];
            let name = match record.log_kind {
                LogKind::Events | LogKind::EventsXml => {
                    head.instance.as_ref().or(record.logging_node.as_ref())
                }
                _ => head.stated_name().or(name_of_series).or(record.logging_node.as_ref()),
            };
            // Few extended events name their replica. Among those of several servers, the others are nobody's.
            if name.is_none()
                && record.log_kind == LogKind::ExtendedEvents
                && names.contains_key(&file.series.stem)
            {
                continue;
            }
            let index = servers.index(name, &file.series, file_index);
            let server = &mut servers.list[index];
            if record.log_kind == LogKind::SqlErrorLog {
                server.has_error_log = true;
                server.is_translated |= file.summary.is_translated;
                server.utc_offsets.extend(head.utc_offset);
                server.spn_host = server.spn_host.take().or_else(|| head.spn_host.clone());
            }
            record.server = Some(ServerId(index));
            record.logging_node = head.node.as_deref().or(server.computer()).map(str::to_owned);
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
    for server in servers.list.iter_mut().filter(|server| server.is_translated && server.computer().is_none())
    {
        server.folder_name =
            files[server.file_index].folder.clone().filter(|folder| folders.contains(folder));
    }
    servers.list
}

/// Returns the folders that tell one server's error logs from those of the others.
fn unshared_folders(files: &[LogFile]) -> BTreeSet<String> {
    let mut series: BTreeMap<&String, BTreeSet<&String>> = BTreeMap::new();
    for file in
        files.iter().filter(|file| file.observations.iter().any(|one| one.log_kind == LogKind::SqlErrorLog))
    {
        if let Some(folder) = &file.folder {
            series.entry(folder).or_default().insert(&file.series.stem);
        }
    }
    if series.len() == 1 {
        return BTreeSet::new();
    }
    series.into_iter().filter(|(_, stems)| stems.len() == 1).map(|(folder, _)| folder.clone()).collect()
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

/// Gives each `.xel` file that names no server the one of the logs beside it.
fn name_xel_files(files: &[LogFile], names: &mut BTreeMap<String, Option<String>>) {
    let mut by_folder: BTreeMap<&str, BTreeSet<&String>> = BTreeMap::new();
    for file in files.iter().filter(|file| is_of_log_folder(file)) {
        by_folder
            .entry(folder_of(&file.path))
            .or_default()
            .extend(file.heads.iter().filter_map(Head::stated_name));
    }
    for file in files.iter().filter(|file| file.summary.xel.is_some()) {
        let neighbors = || by_folder[folder_of(&file.path)].iter().copied();
        let is_alone = only(neighbors().map(|name| name.to_uppercase())).is_some();
        let name = if is_alone { neighbors().next() } else { named_in_path(&file.path, neighbors()) };
        if let Some(name) = name {
            names.entry(file.series.stem.clone()).or_insert_with(|| Some(name.clone()));
        }
    }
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
