//! Resolves the paths on the `validate` command line to files and clusters.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use callboard_validator::import::{Imported, Note};

use super::lost_results;
use crate::cluster_exports;
use crate::cluster_exports::grouping::{self, ClusterExports};
use crate::disk::{canonical_path, files_below, path_from_portable_name, portable_file_name};
use crate::error::Error;
use crate::inputs::{self, ResolvedPath};
use crate::io::Io;
use crate::notices::NoticeKind;
use crate::scenarios::files::EstateResolver;
use crate::workers;

/// The files and imported clusters that `validate` checks.
#[derive(Default)]
pub(super) struct ValidationTargets {
    /// The files that were found by scanning a folder. If one is unreadable, the others are still checked.
    pub(super) files_found_in_folders: BTreeSet<String>,
    /// The files named on the command line, the estates and scenarios in folders, and the estates imported
    /// from exports.
    pub(super) always_checked_files: Vec<String>,
    /// The configuration files and registry exports in folders. Each is checked alone unless an estate refers
    /// to it.
    pub(super) config_and_registry_files: Vec<String>,
    /// The notes from importing exports, keyed by the resulting estate's name, or by the exports' path if the
    /// import failed.
    pub(super) import_notes: Vec<(String, Vec<Note>)>,
    /// The estate file of each scenario that names an export or a folder.
    pub(super) estates_of_scenarios: BTreeMap<String, String>,
    /// The files of each imported cluster, with the name of the checked file that stands for it.
    pub(super) exports: Vec<(String, ClusterExports)>,
    /// Whether an export that belongs to no cluster is empty or damaged.
    pub(super) has_lost_export: bool,
}

impl ValidationTargets {
    pub(super) fn from_paths(paths: &[PathBuf], io: &mut Io<'_>) -> Result<ValidationTargets, Error> {
        let mut targets = ValidationTargets::default();
        for path in paths {
            let on_disk = path_from_portable_name(&portable_file_name(path));
            if on_disk.is_dir() {
                targets.add_folder(path, &on_disk, io)?;
            } else if let Some((name, imported)) = cluster_exports::import_if_export(path, io)? {
                let estate = targets.add_cluster(&name, imported, io)?;
                targets.add_exports_at(&on_disk, &estate, io);
            } else {
                targets.add_files(path, true, io)?;
            }
        }
        let mut resolver = EstateResolver::default();
        for name in targets.always_checked_files.iter().filter(|name| inputs::has_extension(name, &["toml"]))
        {
            targets
                .estates_of_scenarios
                .extend(resolver.resolve(name, io)?.map(|estate| (name.clone(), estate)));
        }

        let mut known =
            BTreeSet::from_iter(targets.always_checked_files.iter().map(|name| identity_of(name)));
        for (scenario, estate) in targets.estates_of_scenarios.clone() {
            let path = path_from_portable_name(&estate);
            if let Some(export) = path.parent().filter(|_| !path.exists())
                && known.insert(identity_of(&estate))
            {
                targets.add_exports_at(export, &scenario, io);
            }
        }
        Ok(targets)
    }

    /// Notes the files of a folder or archive that was imported as a whole for the file `checked`.
    fn add_exports_at(&mut self, path: &Path, checked: &str, io: &Io<'_>) {
        if path.is_dir() || inputs::has_extension(&portable_file_name(path), &["zip"]) {
            let found = self.find_clusters(path, io);
            self.exports.extend(found.into_iter().map(|cluster| (checked.to_owned(), cluster)));
        }
    }

    /// Sorts the exports at a path by cluster, and notes the lost results that belong to none.
    fn find_clusters(&mut self, path: &Path, io: &Io<'_>) -> Vec<ClusterExports> {
        let found = grouping::find_clusters(path, workers::core_count(), io);
        let lost = lost_results::beside_clusters(&found);
        self.has_lost_export |= !lost.is_empty();
        self.import_notes.extend(lost.into_iter().map(|note| (note.place.clone(), vec![note])));
        found.clusters
    }

    fn add_folder(&mut self, path: &Path, folder: &Path, io: &mut Io<'_>) -> Result<(), Error> {
        let found = self.find_clusters(folder, io);
        let before = self.always_checked_files.len() + self.config_and_registry_files.len();
        if found.is_empty() || !files_below(folder, &["toml"]).is_empty() {
            self.add_files(path, found.is_empty(), io)?;
        } else {
            let artefacts = cluster_exports::list_ssis_and_registry_files(path, io);
            self.files_found_in_folders.extend(artefacts.iter().cloned());
            self.config_and_registry_files.extend(artefacts);
        }
        let mut skipped = Vec::new();
        for cluster in found {
            let imported = cluster.import(io);
            let shares_file = cluster.parts.iter().any(|part| part.is_split);
            let name = if shares_file { cluster.name() } else { portable_file_name(&cluster.path) };
            let is_cluster = imported.as_ref().map_or(true, |one| one.counts[0] > 0);
            match imported.and_then(|imported| self.add_cluster(&name, imported, io)) {
                Ok(estate) => self.exports.push((estate, cluster)),
                Err(error) => skipped.push((name, is_cluster, error)),
            }
        }
        for (name, is_cluster, error) in skipped {
            let has_others = self.always_checked_files.len() + self.config_and_registry_files.len() > before;
            let why = match error {
                Error::NotImported { why } | Error::Unreadable { why, .. } if has_others => why,
                error => return Err(error),
            };
            let text = format!("`{name}` is not checked as a cluster: {why}");
            match is_cluster {
                true => self.import_notes.push((name.clone(), vec![Note::new(&name, text)])),
                false => io.notify(NoticeKind::Note, text)?,
            }
        }
        Ok(())
    }

    /// Returns the name of the imported estate.
    fn add_cluster(&mut self, name: &str, imported: Imported, io: &mut Io<'_>) -> Result<String, Error> {
        let (estate, notes) = cluster_exports::add_estate_to_file_reader(name, imported, io)?;
        if !self.always_checked_files.contains(&estate) {
            self.import_notes.push((estate.clone(), notes.findings_not_in_estate()));
            self.always_checked_files.push(estate.clone());
        }
        Ok(estate)
    }

    fn add_files(&mut self, path: &Path, must_find_file: bool, io: &mut Io<'_>) -> Result<(), Error> {
        let files = match ResolvedPath::of_any_format(path, io)? {
            ResolvedPath::File(name) => {
                self.always_checked_files.push(name);
                return Ok(());
            }
            ResolvedPath::Folder(files) => inputs::keep_supported_files(files, io)?,
        };
        if files.is_empty() && must_find_file {
            let what = "estate, scenario, configuration file or registry export";
            return Err(Error::NothingFound { name: portable_file_name(path), what });
        }
        self.files_found_in_folders.extend(files.iter().cloned());
        let (toml_files, artefacts): (Vec<String>, Vec<String>) =
            files.into_iter().partition(|name| inputs::has_extension(name, &["toml"]));
        self.always_checked_files.extend(toml_files);
        self.config_and_registry_files.extend(artefacts);
        Ok(())
    }
}

/// Returns the same path for each name of one estate. An imported estate is no file, but its export is.
pub(super) fn identity_of(estate: &str) -> PathBuf {
    match estate.rsplit_once('/') {
        Some((export, name)) if !path_from_portable_name(estate).exists() => {
            canonical_path(export).join(name)
        }
        _ => canonical_path(estate),
    }
}
