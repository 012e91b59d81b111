//! Sorts the exports in a folder, or in one merged file, by cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use callboard_validator::files::Files;
use callboard_validator::import::{ClusterNames, ExportPart, Imported, Options, PartCondition};
use callboard_validator::words::names::{folded, same_name};

use super::{IMPORTED_ESTATE_SUFFIX, failures, list_possible_export_files};
use crate::disk::{files_below, path_from_portable_name, portable_file_name};
use crate::error::Error;
use crate::io::Io;
use crate::progress::ProgressLine;
use crate::workers;

/// The exports of one cluster.
pub(crate) struct ClusterExports {
    /// The folder or file in which the first of them lies.
    pub(crate) path: PathBuf,
    /// The name of the cluster below the searched folder, if `path` has more or less than its exports.
    pub(crate) virtual_path: Option<PathBuf>,
    pub(crate) parts: Vec<ExportPart>,
    /// Whether these are what is left beside the clusters, and so may be no cluster at all.
    pub(crate) is_remainder: bool,
}

impl ClusterExports {
    pub(crate) fn import(&self, io: &Io<'_>) -> Result<Imported, Error> {
        let options = Options { windows: io.windows, ..Options::default() };
        Ok(failures::explain(ExportPart::import(io.files.as_ref(), &Vec::from_iter(&self.parts), &options)?))
    }

    /// Says for each part why it has lost a result, or `None` if nothing is missed. `lacks_comparison` says that the
    /// server objects of some replica were not read.
    pub(crate) fn reasons_for_lost_results(
        &self,
        nodes: &[String],
        lacks_comparison: bool,
    ) -> Vec<Option<&str>> {
        let silent = if self.parts.iter().all(|part| part.names.replicas.is_empty()) {
            BTreeSet::from_iter(nodes)
        } else {
            silent_replicas(&Vec::from_iter(&self.parts))
        };

        let reasons = self.parts.iter().map(|part| {
            let is_missed = silent.iter().any(|server| is_named_after(&part.file, server));
            match &part.condition {
                PartCondition::Unreadable(why)
                    if part.is_export
                        || is_missed
                        || !part.errors().is_empty()
                        || lacks_comparison && !is_clutter(part, self.export_files()) =>
                {
                    Some(why.as_str())
                }
                PartCondition::Damaged => Some("rows are damaged or cut off"),
                // Notes about a server may lie beside its result.
                PartCondition::Foreign if lacks_comparison && is_missed => Some("it is no known export"),
                PartCondition::Foreign | PartCondition::Unreadable(_) | PartCondition::Read => None,
            }
        });
        reasons.collect()
    }

    /// Iterates over the names of the files that describe the cluster by themselves.
    pub(crate) fn export_files(&self) -> impl Iterator<Item = &str> {
        self.parts.iter().filter(|part| part.is_export).map(|part| part.file.as_str())
    }

    /// Returns the path after which the imported estate is named.
    pub(crate) fn name(&self) -> String {
        portable_file_name(self.virtual_path.as_ref().unwrap_or(&self.path))
    }

    /// Returns the argument by which any command finds these exports.
    pub(crate) fn argument(&self) -> String {
        match self.virtual_path {
            Some(_) => format!("{}/{IMPORTED_ESTATE_SUFFIX}", self.name()),
            None => self.name(),
        }
    }
}

#[derive(Default)]
pub(crate) struct SortedExports {
    pub(crate) clusters: Vec<ClusterExports>,
    /// The files that are no export, and belong to no cluster.
    pub(crate) others: Vec<ExportPart>,
}

/// Reads the exports at a path, and groups them by cluster. Each ends up in exactly one group.
pub(crate) fn find_clusters(root: &Path, threads: usize, io: &Io<'_>) -> SortedExports {
    let _progress = ProgressLine::start("reading the files", &io.progress);
    let files = io.files.as_ref();
    let names = list_possible_export_files(root);
    let parts =
        workers::map(&names, threads, files, |(name, origin), files| ExportPart::read(files, name, *origin));
    let parts: Vec<ExportPart> = parts.into_iter().flatten().map(failures::explain_part).collect();
    let estates = if root.is_dir() { files_below(root, &["toml"]) } else { Vec::new() };
    let is_alone = estates.is_empty() && parts.iter().filter(|part| part.is_export).count() < 2;
    let identities = workers::map(&parts, threads, files, |part, files| {
        // A log is large and can only supplement a cluster, so it is not imported alone.
        let is_log = part.results.is_empty() && part.file.to_lowercase().ends_with(".log");
        if is_alone || !part.is_export || is_log {
            None
        } else if part.names.nodes.is_empty() || part.names.replicas.is_empty() {
            identify(&[part], files)
        } else {
            Some(part.names.clone())
        }
    });
    let sorter = Sorter { parts: &parts, identities: &identities, estates: &estates, files };
    let groups = sorter.group(root, (0..parts.len()).collect());
    let virtual_paths = name_virtual_paths(root, &groups);

    let mut parts: Vec<Option<ExportPart>> = parts.into_iter().map(Some).collect();
    let mut clusters = Vec::new();
    for (mut group, virtual_path) in groups.into_iter().zip(virtual_paths) {
        group.members.sort_unstable();
        clusters.push(ClusterExports {
            path: group.path,
            virtual_path,
            parts: group.members.iter().filter_map(|at| parts[*at].take()).collect(),
            is_remainder: group.names.is_none() && !group.is_whole_path,
        });
    }
    SortedExports { clusters, others: parts.into_iter().flatten().collect() }
}

/// Returns the names of a complete cluster, that is, of exports that list nodes and roles.
fn identify(parts: &[&ExportPart], files: &dyn Files) -> Option<ClusterNames> {
    let imported = ExportPart::import(files, parts, &Options::default()).ok()?;
    let is_complete = imported.counts[0] > 0 && imported.counts[1] > 0 && !imported.unknown.contains("node");
    is_complete.then(|| ClusterNames {
        nodes: imported.node_names.iter().map(|node| folded(node)).collect(),
        cluster: imported.cluster,
        replicas: parts.iter().flat_map(|part| part.names.replicas.iter().cloned()).collect(),
        instances: parts.iter().flat_map(|part| part.names.instances.iter().cloned()).collect(),
    })
}

fn name_virtual_paths(root: &Path, groups: &[Group]) -> Vec<Option<PathBuf>> {
    let mut taken = BTreeSet::new();
    let name = |group: &Group| {
        let names = group.names.as_ref().filter(|_| !group.is_whole_path)?;
        let name = names.cluster.as_ref().or(names.nodes.first())?;
        let name = name.replace(|letter: char| !letter.is_alphanumeric() && letter != '-', "_");
        let mut candidates =
            std::iter::once(name.clone()).chain((2..).map(|number| format!("{name}-{number}")));
        candidates
            .find(|name| !root.join(name).exists() && taken.insert(folded(name)))
            .map(|name| root.join(name))
    };
    groups.iter().map(name).collect()
}

/// Returns whether a file or its folder has the name of a server or cluster, as `SQL1.corp.txt` and
/// `SQL1_SALES.txt` have that of `SQL1\SALES`.
pub(crate) fn is_named_after(file: &str, name: &str) -> bool {
    let host = folded(name.split('\\').next().unwrap_or(name));
    let has_name = |text: &str| {
        text.match_indices(&host).any(|(at, _)| {
            !text[..at].ends_with(char::is_alphanumeric)
                && !text[at + host.len()..].starts_with(char::is_alphanumeric)
        })
    };
    let mut parts = file.rsplit('/').map(folded);
    !host.is_empty()
        && (parts.next().is_some_and(|file| has_name(&file)) || parts.next().as_ref() == Some(&host))
}

/// Returns the folded names of the replicas that the parts list, and have no result of.
pub(crate) fn silent_replicas<'a>(parts: &[&'a ExportPart]) -> BTreeSet<&'a String> {
    let answered: BTreeSet<String> =
        parts.iter().flat_map(|part| &part.results).map(|(server, _)| folded(server)).collect();
    parts
        .iter()
        .flat_map(|part| part.names.replicas.union(&part.names.instances))
        .filter(|name| !answered.contains(*name))
        .collect()
}

/// Returns whether a file is blank, and is not named like the `results` beside it. An empty `SQL03A.txt` beside
/// `SQL01A.txt` may be all that is left of a cluster.
pub(crate) fn is_clutter<'a>(part: &ExportPart, mut results: impl Iterator<Item = &'a str>) -> bool {
    part.is_blank() && !results.any(|file| name_before_number(file) == name_before_number(&part.file))
}

fn name_before_number(file: &str) -> String {
    let name = file.rsplit('/').next().unwrap_or(file);
    folded(name.split(|letter: char| letter.is_ascii_digit()).next().unwrap_or(name))
}

struct Group {
    path: PathBuf,
    /// The positions of its parts.
    members: Vec<usize>,
    /// `None` if the parts are not known to be a complete cluster.
    names: Option<ClusterNames>,
    /// Whether the members are exactly the exports at `path`.
    is_whole_path: bool,
}

impl Group {
    fn is_same_cluster(&self, other: &Group) -> bool {
        let Some((own, others)) = self.names.as_ref().zip(other.names.as_ref()) else { return false };
        let may_be = match (&own.cluster, &others.cluster) {
            (Some(name), Some(other_name)) => same_name(name, other_name),
            (None, None) => !(self.path.is_dir() && other.path.is_dir()),
            _ => true,
        };
        may_be && !(own.nodes.is_disjoint(&others.nodes) && own.replicas.is_disjoint(&others.replicas))
    }

    /// Returns whether a part is from an instance on one of its nodes, which need not have a replica.
    fn hosts_server_of(&self, part: &ExportPart) -> bool {
        let mut hosts = part.results.iter().filter_map(|(server, _)| server.split('\\').next());
        self.names.as_ref().is_some_and(|names| hosts.any(|host| names.nodes.contains(&folded(host))))
    }

    /// Returns whether a part that is no cluster by itself is about this one, by its rows or else by its name.
    fn claims(&self, part: &ExportPart) -> bool {
        let Some(ClusterNames { cluster, nodes, replicas, instances }) = &self.names else { return false };
        if part.results.is_empty() && part.names.replicas.is_empty() && part.names.nodes.is_empty() {
            return cluster
                .iter()
                .chain(nodes)
                .chain(replicas)
                .chain(instances)
                .any(|name| is_named_after(&part.file, name));
        }
        !replicas.is_disjoint(&part.names.replicas)
            || !instances.is_disjoint(&part.names.replicas)
            || !nodes.is_disjoint(&part.names.nodes)
            || part
                .results
                .iter()
                .map(|(server, _)| folded(server))
                .any(|server| replicas.contains(&server) || instances.contains(&server))
    }
}

struct Sorter<'a> {
    parts: &'a [ExportPart],
    /// For each part, the cluster that it describes completely by itself.
    identities: &'a [Option<ClusterNames>],
    estates: &'a [PathBuf],
    files: &'a dyn Files,
}

impl Sorter<'_> {
    fn has_estate(&self, folder: &Path) -> bool {
        self.estates.iter().any(|estate| estate.starts_with(folder))
    }

    fn count_exports(&self, members: &[usize]) -> usize {
        members.iter().filter(|at| self.parts[**at].is_export).count()
    }

    fn group(&self, folder: &Path, members: Vec<usize>) -> Vec<Group> {
        let whole =
            |members, names| vec![Group { path: folder.to_owned(), members, names, is_whole_path: true }];
        match self.count_exports(&members) {
            0 => return Vec::new(),
            1 if !self.has_estate(folder) => {
                let names = members.iter().find_map(|at| self.identities[*at].clone());
                return whole(members, names);
            }
            _ => {}
        }
        let (mut groups, mut rest) = self.group_entries(folder, &members);
        let is_one_cluster = match &groups[..] {
            [] => true,
            [only] => !rest.iter().any(|at| self.is_of_other_cluster(*at, only, folder)),
            _ => false,
        };
        if is_one_cluster && !self.has_estate(folder) {
            return whole(members, groups.pop().and_then(|only| only.names));
        }
        rest.retain(|at| {
            let mut owners = groups.iter_mut().filter(|group| group.claims(&self.parts[*at]));
            let (Some(owner), None) = (owners.next(), owners.next()) else { return true };
            owner.members.push(*at);
            owner.is_whole_path = false;
            false
        });
        if let [only] = &groups[..] {
            rest.retain(|at| !self.is_of_other_cluster(*at, only, folder));
        }
        if self.count_exports(&rest) > 0 {
            match &mut groups[..] {
                [only] if only.path.is_file() => {
                    only.members.extend(rest);
                    folder.clone_into(&mut only.path);
                    only.is_whole_path = false;
                }
                _ => groups.push(Group {
                    path: folder.to_owned(),
                    members: rest,
                    names: None,
                    is_whole_path: false,
                }),
            }
        }
        groups
    }

    /// Returns whether a part is the unreadable or partial result of another cluster. It is of none of this one's
    /// servers. Also, those have all answered, or it has other replicas, or it is unreadable and in another subfolder.
    fn is_of_other_cluster(&self, at: usize, cluster: &Group, folder: &Path) -> bool {
        let part = &self.parts[at];
        let is_unreadable = matches!(part.condition, PartCondition::Unreadable(_));
        if !is_unreadable && part.results.is_empty() || cluster.claims(part) {
            return false;
        }

        let own = Vec::from_iter(cluster.members.iter().map(|at| &self.parts[*at]));
        let has_results = own.iter().any(|part| !part.results.is_empty());
        let is_complete = has_results && silent_replicas(&own).is_empty();
        if !is_unreadable {
            return !cluster.hosts_server_of(part)
                && (is_complete || has_results && !part.names.replicas.is_empty());
        }

        let is_apart = part.is_export
            && cluster.path.is_dir()
            && path_from_portable_name(&part.file).parent() != Some(folder);
        is_apart || is_complete && !is_clutter(part, own.iter().map(|part| part.file.as_str()))
    }

    /// Returns the clusters in the files and subfolders of a folder, and the parts that are in none.
    fn group_entries(&self, folder: &Path, members: &[usize]) -> (Vec<Group>, Vec<usize>) {
        let mut entries: BTreeMap<PathBuf, Vec<usize>> = BTreeMap::new();
        for at in members {
            let path = path_from_portable_name(&self.parts[*at].file);
            let first = path.strip_prefix(folder).ok().and_then(|below| below.iter().next());
            let entry = first.map(|first| folder.join(first));
            entries.entry(entry.unwrap_or(path)).or_default().push(*at);
        }
        let mut groups = Vec::new();
        let mut rest = Vec::new();
        for (entry, members) in entries {
            if !entry.is_dir() || entry == folder {
                for at in members {
                    let names = self.identities[at].clone();
                    let is_whole_path = !self.parts[at].is_split;
                    match names {
                        Some(_) => merge(
                            &mut groups,
                            Group { path: entry.clone(), members: vec![at], names, is_whole_path },
                        ),
                        None => rest.push(at),
                    }
                }
                continue;
            }
            let mut found = self.group(&entry, members.clone());
            for group in found.iter_mut().filter(|group| group.names.is_none()) {
                group.names =
                    identify(&Vec::from_iter(group.members.iter().map(|at| &self.parts[*at])), self.files);
            }
            if self.has_estate(&entry) || found.iter().any(|group| group.names.is_some()) {
                found.into_iter().for_each(|group| merge(&mut groups, group));
            } else {
                rest.extend(members);
            }
        }
        (groups, rest)
    }
}

fn merge(groups: &mut Vec<Group>, new: Group) {
    // The files of a cluster mostly follow each other, so the search begins at the end.
    let Some(known) = groups.iter_mut().rfind(|known| known.is_same_cluster(&new)) else {
        return groups.push(new);
    };
    known.members.extend(new.members);
    known.is_whole_path = false;
    if let Some((known, new)) = known.names.as_mut().zip(new.names) {
        known.cluster = known.cluster.take().or(new.cluster);
        known.nodes.extend(new.nodes);
        known.replicas.extend(new.replicas);
        known.instances.extend(new.instances);
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::is_named_after;

    #[test]
    fn a_name_counts_only_as_a_whole_word() {
        for file in ["w/sql1.txt", "w/SQL1_SALES.txt", "w/ag-SQL1.corp.txt", "w/SQL1/result.txt"] {
            assert!(is_named_after(file, r"SQL1\SALES"), "{file}");
        }
        for file in ["w/SQL10.txt", "w/MYSQL1.txt", "SQL1/w/result.txt"] {
            assert!(!is_named_after(file, "SQL1"), "{file}");
        }
    }
}
