//! Finds the clusters whose exports lie in a folder: one for the whole folder, or one for each subfolder or file.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use callboard_validator::files::Origin;
use callboard_validator::import::{self, Imported};
use callboard_validator::words::names::same_name;

use crate::cluster_exports;
use crate::disk::{files_below, path_of};
use crate::error::Error;
use crate::io::Io;

type Files = Vec<(String, Origin)>;

/// Exports that are imported together.
pub(super) struct Exports {
    /// The folder or file after which their estate is named.
    pub(super) path: PathBuf,
    pub(super) imported: Result<Imported, Error>,
    files: Files,
}

impl Exports {
    fn of(path: &Path, files: Files, io: &Io<'_>) -> Exports {
        Exports { path: path.to_owned(), imported: cluster_exports::import_in_memory(&files, io), files }
    }

    /// The import, if it lists nodes and roles and so is a cluster without any other file.
    fn whole(&self) -> Option<&Imported> {
        self.imported
            .as_ref()
            .ok()
            .filter(|one| one.counts[0] > 0 && one.counts[1] > 0 && !one.unknown.contains("node"))
    }

    fn is_same_cluster(&self, other: &Exports) -> bool {
        let Some((one, another)) = self.whole().zip(other.whole()) else { return false };
        match (&one.cluster, &another.cluster) {
            (Some(name), Some(other_name)) => same_name(name, other_name),
            (None, None) if self.path.is_dir() && other.path.is_dir() => false,
            _ => one.nodes.iter().any(|node| another.nodes.iter().any(|other| same_name(node, other))),
        }
    }
}

/// Every export below a folder is in exactly one of the results.
pub(super) fn below(folder: &Path, io: &Io<'_>) -> Vec<Exports> {
    let files = cluster_exports::files_of(folder);
    let is_export = |(name, origin): &(String, Origin)| import::is_export(io.files.as_ref(), name, *origin);
    let files: Vec<_> = files.into_iter().map(|file| (is_export(&file), file)).collect();
    split(folder, files, &files_below(folder, &["toml"]), io)
}

/// Each file comes with whether it is an export by itself. The others, such as the registry export of a node, add to one.
fn split(
    folder: &Path,
    files: Vec<(bool, (String, Origin))>,
    estates: &[PathBuf],
    io: &Io<'_>,
) -> Vec<Exports> {
    let has_estate = |folder: &Path| estates.iter().any(|estate| estate.starts_with(folder));
    let all: Files = files.iter().map(|(_, file)| file.clone()).collect();
    match files.iter().filter(|(is_export, _)| *is_export).count() {
        0 => return Vec::new(),
        1 if !has_estate(folder) => return vec![Exports::of(folder, all, io)],
        _ => {}
    }
    let mut entries: BTreeMap<PathBuf, Vec<_>> = BTreeMap::new();
    for file in files {
        let path = path_of(&file.1.0);
        let entry = path
            .strip_prefix(folder)
            .ok()
            .and_then(|below| below.iter().next())
            .map(|first| folder.join(first));
        entries.entry(entry.unwrap_or(path)).or_default().push(file);
    }
    let (mut clusters, mut rest, mut rest_has_export) = (Vec::<Exports>::new(), Files::new(), false);
    for (entry, files) in entries {
        let has_export = files.iter().any(|(is_export, _)| *is_export);
        let plain: Files = files.iter().map(|(_, file)| file.clone()).collect();
        let found = match &plain[..] {
            _ if entry.is_dir() && entry != folder => split(&entry, files, estates, io),
            // A log is large, and only adds to a cluster.
            [(name, _)] if has_export && !name.to_lowercase().ends_with(".log") => {
                vec![Exports::of(&entry, plain.clone(), io)]
            }
            _ => Vec::new(),
        };
        if has_estate(&entry) || found.len() > 1 || found.iter().any(|one| one.whole().is_some()) {
            found.into_iter().for_each(|one| add(&mut clusters, one, io));
        } else {
            rest_has_export |= has_export;
            rest.extend(plain);
        }
    }
    match clusters.len() {
        0 | 1 if !has_estate(folder) => return vec![Exports::of(folder, all, io)],
        1 if rest_has_export && clusters[0].path.is_file() => {
            rest.append(&mut clusters.remove(0).files);
            clusters.push(Exports::of(folder, rest, io));
        }
        _ if rest_has_export => clusters.push(Exports::of(folder, rest, io)),
        _ => {}
    }
    clusters
}

fn add(clusters: &mut Vec<Exports>, new: Exports, io: &Io<'_>) {
    match clusters.iter_mut().find(|known| known.is_same_cluster(&new)) {
        Some(known) => {
            *known = Exports::of(&known.path, [std::mem::take(&mut known.files), new.files].concat(), io);
        }
        None => clusters.push(new),
    }
}
