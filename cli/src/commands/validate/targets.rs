//! The files and clusters that the paths of a command line stand for.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use callboard_validator::import::{Imported, Note};

use super::clusters::{self, Exports};
use crate::cluster_exports;
use crate::disk::{files_below, name_of, path_of};
use crate::error::Error;
use crate::inputs::{self, Input};
use crate::io::Io;
use crate::text::printable;

/// Everything that is to be checked.
#[derive(Default)]
pub(super) struct Targets {
    /// Those that a folder holds. One of them that can't be read does not stop the others.
    pub(super) in_folders: BTreeSet<String>,
    /// Files that were asked for, every estate and scenario of a folder, and the estates of exports.
    pub(super) asked: Vec<String>,
    /// Configuration files and exports that lie in a folder: checked alone, unless an estate names them.
    pub(super) beside: Vec<String>,
    /// Findings about exports, by the name of their estate, or of the exports if they make none.
    pub(super) notes: Vec<(String, Vec<Note>)>,
}

impl Targets {
    pub(super) fn of(paths: &[PathBuf], io: &mut Io<'_>) -> Result<Targets, Error> {
        let mut targets = Targets::default();
        for path in paths {
            let on_disk = path_of(&name_of(path));
            if on_disk.is_dir() {
                targets.add_folder(path, &on_disk, io)?;
            } else if let Some((name, imported)) = cluster_exports::imported(path, io)? {
                targets.add_cluster(&name, imported, io)?;
            } else {
                targets.add_files(path, true, io)?;
            }
        }
        Ok(targets)
    }

    fn add_folder(&mut self, path: &Path, folder: &Path, io: &mut Io<'_>) -> Result<(), Error> {
        let (found, before) = (clusters::below(folder, io), self.asked.len() + self.beside.len());
        if found.is_empty() || !files_below(folder, &["toml"]).is_empty() {
            self.add_files(path, found.is_empty(), io)?;
        } else {
            let artefacts = cluster_exports::artefacts_beside(path, io);
            self.in_folders.extend(artefacts.iter().cloned());
            self.beside.extend(artefacts);
        }
        let mut skipped = Vec::new();
        for Exports { path, imported, .. } in found {
            let (name, is_cluster) =
                (name_of(&path), imported.as_ref().map_or(true, |one| one.counts[0] > 0));
            if let Err(error) = imported.and_then(|imported| self.add_cluster(&name, imported, io)) {
                skipped.push((name, is_cluster, error));
            }
        }
        for (name, is_cluster, error) in skipped {
            let has_others = self.asked.len() + self.beside.len() > before;
            let why = match error {
                Error::NotImported { why } | Error::Unreadable { why, .. } if has_others => why,
                error => return Err(error),
            };
            let text = format!("`{name}` is not checked as a cluster: {why}");
            match is_cluster {
                true => self.notes.push((name.clone(), vec![Note { place: name, text }])),
                false => writeln!(io.err, "callboard: {}", printable(&text))?,
            }
        }
        Ok(())
    }

    fn add_cluster(&mut self, name: &str, imported: Imported, io: &mut Io<'_>) -> Result<(), Error> {
        let (estate, notes) = cluster_exports::mount(name, imported, io)?;
        if !self.asked.contains(&estate) {
            self.notes.push((estate.clone(), notes.beyond_estate()));
            self.asked.push(estate);
        }
        Ok(())
    }

    fn add_files(&mut self, path: &Path, needs_one: bool, io: &mut Io<'_>) -> Result<(), Error> {
        let files = match Input::of(path, io)? {
            Input::File(name) => {
                self.asked.push(name);
                return Ok(());
            }
            Input::Folder(files) => inputs::ours(files, io)?,
        };
        if files.is_empty() && needs_one {
            let what = "estate, scenario, configuration file or registry export";
            return Err(Error::NothingFound { name: name_of(path), what });
        }
        self.in_folders.extend(files.iter().cloned());
        let (described, artefacts): (Vec<String>, Vec<String>) =
            files.into_iter().partition(|name| inputs::ends_with(name, &["toml"]));
        self.asked.extend(described);
        self.beside.extend(artefacts);
        Ok(())
    }
}
