//! Groups the export files in a folder by cluster: one cluster for the whole folder, or one per subfolder or
//! file.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use callboard_validator::files::FileNameOrigin;
use callboard_validator::import::{self, Imported};
use callboard_validator::words::names::{folded, same_name};

use crate::cluster_exports;
use crate::disk::{files_below, path_from_portable_name};
use crate::error::Error;
use crate::io::Io;

type ExportFiles = Vec<(String, FileNameOrigin)>;

/// The export files of one cluster, and the result of importing them together.
pub(super) struct ClusterExports {
    /// The folder or file after which the imported estate is named.
    pub(super) path: PathBuf,
    pub(super) import_result: Result<Imported, Error>,
    files: ExportFiles,
}

impl ClusterExports {
    fn import_files(path: &Path, files: ExportFiles, io: &Io<'_>) -> ClusterExports {
        ClusterExports {
            path: path.to_owned(),
            import_result: cluster_exports::import_in_memory(&files, io),
            files,
        }
    }

    /// Returns the import if it is a complete cluster, that is, if it lists nodes and roles.
    fn import_if_complete(&self) -> Option<&Imported> {
        self.import_result
            .as_ref()
            .ok()
            .filter(|one| one.counts[0] > 0 && one.counts[1] > 0 && !one.unknown.contains("node"))
    }
}

/// The exports of one cluster that were found so far. They are imported together only once, at the end.
struct ClusterExportGroup {
    first_exports: ClusterExports,
    additional_files: ExportFiles,
    cluster_name: Option<String>,
    /// The case-folded names of the nodes in all exports of this cluster.
    node_names: BTreeSet<String>,
}

impl ClusterExportGroup {
    fn new(first: ClusterExports) -> ClusterExportGroup {
        let import = first.import_if_complete();
        let name = import.and_then(|import| import.cluster.clone());
        let nodes = import.iter().flat_map(|import| &import.node_names).map(|node| folded(node)).collect();
        ClusterExportGroup {
            first_exports: first,
            additional_files: Vec::new(),
            cluster_name: name,
            node_names: nodes,
        }
    }

    fn is_same_cluster(&self, other: &ClusterExportGroup) -> bool {
        match (&self.cluster_name, &other.cluster_name) {
            (Some(name), Some(other_name)) => same_name(name, other_name),
            (None, None) if self.first_exports.path.is_dir() && other.first_exports.path.is_dir() => false,
            _ => !self.node_names.is_disjoint(&other.node_names),
        }
    }

    fn import(self, io: &Io<'_>) -> ClusterExports {
        if self.additional_files.is_empty() {
            return self.first_exports;
        }
        ClusterExports::import_files(
            &self.first_exports.path,
            [self.first_exports.files, self.additional_files].concat(),
            io,
        )
    }
}

/// Groups the exports below a folder by cluster. Each export ends up in exactly one group.
pub(super) fn find_clusters_in_folder(folder: &Path, io: &Io<'_>) -> Vec<ClusterExports> {
    let files = cluster_exports::list_possible_export_files(folder);
    let is_export =
        |(name, origin): &(String, FileNameOrigin)| import::is_export(io.files.as_ref(), name, *origin);
    let files: Vec<_> = files.into_iter().map(|file| (is_export(&file), file)).collect();
    group_by_cluster(folder, files, &files_below(folder, &["toml"]), io)
}

/// Recursively groups files by cluster. Each file is flagged with whether it is a cluster export by itself;
/// the others, such as registry exports, only supplement one.
fn group_by_cluster(
    folder: &Path,
    files: Vec<(bool, (String, FileNameOrigin))>,
    estates: &[PathBuf],
    io: &Io<'_>,
) -> Vec<ClusterExports> {
    let has_estate = |folder: &Path| estates.iter().any(|estate| estate.starts_with(folder));
    let all: ExportFiles = files.iter().map(|(_, file)| file.clone()).collect();
    match files.iter().filter(|(is_export, _)| *is_export).count() {
        0 => return Vec::new(),
        1 if !has_estate(folder) => return vec![ClusterExports::import_files(folder, all, io)],
        _ => {}
    }
    let mut entries: BTreeMap<PathBuf, Vec<_>> = BTreeMap::new();
    for file in files {
        let path = path_from_portable_name(&file.1.0);
        let entry = path
            .strip_prefix(folder)
            .ok()
            .and_then(|below| below.iter().next())
            .map(|first| folder.join(first));
        entries.entry(entry.unwrap_or(path)).or_default().push(file);
    }
    let (mut groups, mut rest, mut rest_has_export) = (Vec::new(), ExportFiles::new(), false);
    for (entry, files) in entries {
        let has_export = files.iter().any(|(is_export, _)| *is_export);
        let plain: ExportFiles = files.iter().map(|(_, file)| file.clone()).collect();
        let found = match &plain[..] {
            _ if entry.is_dir() && entry != folder => group_by_cluster(&entry, files, estates, io),
            // A log is large and can only supplement a cluster, so it is not imported alone.
            [(name, _)] if has_export && !name.to_lowercase().ends_with(".log") => {
                vec![ClusterExports::import_files(&entry, plain.clone(), io)]
            }
            _ => Vec::new(),
        };
        if has_estate(&entry) || found.len() > 1 || found.iter().any(|one| one.import_if_complete().is_some())
        {
            found.into_iter().for_each(|one| add_or_merge_cluster(&mut groups, one));
        } else {
            rest_has_export |= has_export;
            rest.extend(plain);
        }
    }
    if groups.len() <= 1 && !has_estate(folder) {
        return vec![ClusterExports::import_files(folder, all, io)];
    }
    let mut clusters: Vec<_> = groups.into_iter().map(|group| group.import(io)).collect();
    match clusters.len() {
        1 if rest_has_export && clusters[0].path.is_file() => {
            rest.append(&mut clusters.remove(0).files);
            clusters.push(ClusterExports::import_files(folder, rest, io));
        }
        _ if rest_has_export => clusters.push(ClusterExports::import_files(folder, rest, io)),
        _ => {}
    }
    clusters
}

fn add_or_merge_cluster(groups: &mut Vec<ClusterExportGroup>, exports: ClusterExports) {
    let new = ClusterExportGroup::new(exports);
    match groups.iter_mut().find(|known| known.is_same_cluster(&new)) {
        Some(known) => {
            known.cluster_name = known.cluster_name.take().or(new.cluster_name);
            known.node_names.extend(new.node_names);
            known.additional_files.extend(new.first_exports.files);
        }
        None => groups.push(new),
    }
}
