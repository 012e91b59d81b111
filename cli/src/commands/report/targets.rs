//! Resolves the paths on the `report` command line to clusters.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use callboard_validator::check;
use callboard_validator::files::FileNameOrigin;
use callboard_validator::import::{self, Denial, ESTATE_FILE_NAME, ExportPart, PartCondition};
use callboard_validator::words::names::folded;

use crate::cluster_exports::grouping::{ClusterExports, SortedExports, find_clusters, is_clutter};
use crate::cluster_exports::unimported;
use crate::disk::{
    files_below, files_below_where, is_accepted_file, path_from_portable_name, portable_file_name,
};
use crate::inputs::{has_extension, read_text};
use crate::io::Io;

/// The extensions of archives that callboard cannot open. One of them may hold the results of a whole cluster.
const OTHER_ARCHIVES: [&str; 8] = ["7z", "bz2", "cab", "gz", "rar", "tar", "tgz", "xz"];

/// The input for one row of the report.
pub(super) enum Target {
    /// An estate, or any other argument that every command can resolve.
    Argument(PathBuf),
    Exports(ClusterExports),
    /// A file or a folder that belongs to no cluster, with the reason for each of its files.
    Unreadable(String, Vec<(String, String)>),
}

#[derive(Default)]
pub(in crate::commands) struct Targets {
    pub(super) all: Vec<Target>,
    /// The files that are no export and no estate, or have an extension that is not read.
    pub(super) skipped: Vec<String>,
    /// Whether one of the paths has several clusters.
    pub(super) has_fleet: bool,
    pub(super) denials: Vec<Denial>,
}

impl Targets {
    pub(in crate::commands) fn find(paths: &[PathBuf], threads: usize, io: &Io<'_>) -> Targets {
        let mut targets = Targets::default();
        for path in paths {
            let before = targets.all.len();
            let on_disk = path_from_portable_name(&portable_file_name(path));
            let mut is_folder_without_exports = false;
            if may_hold_several(&on_disk, io) {
                let found = find_clusters(&on_disk, threads, io);
                is_folder_without_exports = on_disk.is_dir() && found.clusters.is_empty();
                targets.add_estates(&on_disk, io);
                targets.add_exports(&on_disk, found, io);
                targets.add_other_types(&on_disk, io);
            }
            let added = &targets.all[before..];
            // If every query has failed, only its files know why.
            let knows_cause = is_folder_without_exports && !added.is_empty();
            if !knows_cause && added.iter().all(|target| matches!(target, Target::Unreadable(..))) {
                targets.all.truncate(before);
                targets.all.push(Target::Argument(path.clone()));
            }
            targets.has_fleet |= targets.all.len() > before + 1;
        }
        targets.join_outages();
        targets
    }

    /// An export of an outage needs the configuration from an earlier one, even if that was named separately.
    fn join_outages(&mut self) {
        let [Target::Exports(one), Target::Exports(other)] = &mut self.all[..] else { return };
        let nodes = |cluster: &ClusterExports| {
            BTreeSet::from_iter(cluster.parts.iter().flat_map(|part| part.names.nodes.clone()))
        };
        let shows_outage = |cluster: &ClusterExports| cluster.parts.iter().any(|part| part.shows_outage);
        if shows_outage(one) != shows_outage(other) && !nodes(one).is_disjoint(&nodes(other)) {
            if shows_outage(other) {
                std::mem::swap(one, other);
            }
            one.parts.append(&mut other.parts);
            self.all.pop();
        }
    }

    /// Returns whether there is more than one cluster would have: an estate, beside its export or its edited copy.
    pub(in crate::commands) fn has_several_clusters(&self) -> bool {
        let exports = self.all.iter().filter(|target| matches!(target, Target::Exports(_))).count();
        let estates = self.all.iter().filter(|target| matches!(target, Target::Argument(_))).count();
        exports > 1 || exports + estates > 2
    }

    fn add_estates(&mut self, folder: &Path, io: &Io<'_>) {
        if !folder.is_dir() {
            return;
        }
        for path in files_below(folder, &["toml"]) {
            let name = portable_file_name(&path);
            match io.files.read_named(&name).map(|bytes| check::is_input_file(&name, bytes)) {
                Err(why) => self.all.push(Target::Unreadable(name.clone(), vec![(name, why)])),
                Ok(false) => self.skipped.push(name),
                Ok(true) if is_scenario(&name, io) => {}
                Ok(true) => self.all.push(Target::Argument(path)),
            }
        }
    }

    /// Names the files that may have results, and that no command reads because of their extension.
    fn add_other_types(&mut self, folder: &Path, io: &Io<'_>) {
        let known = import::FileCommand::Import.extensions();
        let is_other = |path: &Path| !has_extension(&portable_file_name(path), &known);
        let files = if folder.is_dir() { files_below_where(folder, &is_other) } else { Vec::new() };
        for name in files.iter().map(|path| portable_file_name(path)) {
            if has_extension(&name, &OTHER_ARCHIVES) {
                let why = "only ZIP archives are read; unpack it".to_owned();
                self.all.push(Target::Unreadable(name.clone(), vec![(name, why)]));
            } else if has_extension(&name, &["xls", "xlsx"])
                || import::is_export(io.files.as_ref(), &name, FileNameOrigin::Named)
            {
                self.skipped.push(name);
            }
        }
    }

    fn add_exports(
        &mut self,
        root: &Path,
        SortedExports { clusters, mut others }: SortedExports,
        io: &Io<'_>,
    ) {
        let parts = clusters.iter().flat_map(|cluster| &cluster.parts).chain(&others);
        self.denials.extend(parts.flat_map(ExportPart::denials));
        let exports = clusters.iter().flat_map(|cluster| &cluster.parts).filter(|part| part.is_export);
        let results: Vec<String> = exports.map(|part| part.file.clone()).collect();
        let mut used_folders = BTreeSet::from([root.to_owned()]);
        for cluster in clusters {
            // Pieces of query results must not be joined into a cluster that does not exist.
            let is_piece =
                |part: &ExportPart| part.condition != PartCondition::Read || !part.names.replicas.is_empty();
            let is_cluster = !cluster.is_remainder
                || !cluster.parts.iter().any(|part| part.is_export && is_piece(part))
                    && cluster.import(io).is_ok_and(|imported| imported.counts[0] > 0);
            if is_cluster {
                used_folders.extend(cluster.parts.iter().map(|part| folder_of(&part.file)));
                self.all.push(Target::Exports(cluster));
            } else {
                others.extend(cluster.parts);
            }
        }
        let mut unreadable: BTreeMap<String, Vec<(String, String)>> = BTreeMap::new();
        for part in others {
            if !self.all.is_empty() && is_clutter(&part, results.iter().map(String::as_str)) {
                self.skipped.push(part.file);
                continue;
            }
            let why = match part.condition {
                PartCondition::Unreadable(why) => why,
                PartCondition::Foreign => {
                    self.skipped.push(part.file);
                    continue;
                }
                _ if part.is_export && !import::has_only_accounts(io.files.as_ref(), &part.file) => {
                    "it has only a part of a cluster's facts".to_owned()
                }
                // An estate may name it.
                _ => continue,
            };
            let folder = folder_of(&part.file);
            let place =
                if used_folders.contains(&folder) { part.file.clone() } else { portable_file_name(&folder) };
            unreadable.entry(place).or_default().push((part.file, why));
        }
        self.all.extend(unreadable.into_iter().map(|(place, files)| Target::Unreadable(place, files)));
    }
}

/// Replaces the files of a folder by that folder, if a wildcard has listed the results of all its replicas. A
/// report for each of them would compare no logins.
pub(super) fn join_replica_results(mut paths: Vec<PathBuf>, io: &Io<'_>) -> Vec<PathBuf> {
    let mut by_folder: BTreeMap<PathBuf, BTreeSet<PathBuf>> = BTreeMap::new();
    for path in
        paths.iter().filter(|path| path.is_file() && !has_extension(&portable_file_name(path), &["toml"]))
    {
        by_folder.entry(folder_of(&portable_file_name(path))).or_default().insert(path.clone());
    }
    for (parent, files) in by_folder.into_iter().filter(|(_, files)| files.len() > 1) {
        let folder = if parent.as_os_str().is_empty() { PathBuf::from(".") } else { parent.clone() };
        let Ok(entries) = folder.read_dir() else { continue };
        let mut others = entries
            .flatten()
            .map(|entry| parent.join(entry.file_name()))
            .filter(|path| !files.contains(path) && !is_accepted_file(path));
        let is_input = |path: PathBuf| {
            let name = portable_file_name(&path);
            path.is_dir()
                || has_extension(&name, &["toml"])
                || has_extension(&name, &import::FileCommand::Import.extensions())
                    && ExportPart::read(io.files.as_ref(), &name, FileNameOrigin::Named)
                        .iter()
                        .any(|part| part.is_export)
        };
        if are_results_of_partners(&files, io) && !others.any(is_input) {
            paths.retain(|path| !files.contains(path));
            paths.push(folder);
        }
    }
    paths
}

/// Returns whether two files are from replicas of one group, and no two from the same server.
fn are_results_of_partners(files: &BTreeSet<PathBuf>, io: &Io<'_>) -> bool {
    let mut servers = BTreeSet::new();
    let mut has_partners = false;
    for name in files.iter().map(|file| portable_file_name(file)) {
        for part in ExportPart::read(io.files.as_ref(), &name, FileNameOrigin::Typed) {
            has_partners |= !part.names.replicas.is_disjoint(&servers);
            if !part.results.iter().all(|(server, _)| servers.insert(folded(server))) {
                return false;
            }
        }
    }
    has_partners
}

fn folder_of(file: &str) -> PathBuf {
    path_from_portable_name(file).parent().map_or_default(Path::to_owned)
}

/// A folder that `import` made stands for its estate, unless exports beside it say something else.
fn may_hold_several(path: &Path, io: &Io<'_>) -> bool {
    if path.is_dir() {
        return !path.join(ESTATE_FILE_NAME).exists() || !unimported::list(path, io).is_empty();
    }
    let name = portable_file_name(path);
    path.is_file()
        && !has_extension(&name, &["toml"])
        && import::is_export(io.files.as_ref(), &name, FileNameOrigin::Typed)
}

/// A file with a syntax error counts as an estate, so that it gets a row.
fn is_scenario(name: &str, io: &Io<'_>) -> bool {
    read_text(name, FileNameOrigin::Named, io)
        .is_ok_and(|text| check::is_scenario_text(&text) && text.parse::<toml::Table>().is_ok())
}
