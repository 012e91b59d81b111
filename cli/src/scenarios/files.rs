//! Finds scenario files, and the estates that they run on.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use callboard_validator::check::{self, ScenarioReferences};
use callboard_validator::files::{BUILT_IN_FILE_PREFIX, FileNameOrigin, Files, MemoryFiles, OpenFile};
use callboard_validator::source::today::Today;

use super::relocation::{OwnEstate, read_start};
use super::skipped::warn_of_skipped;
use crate::cluster_exports;
use crate::disk::{STANDARD_INPUT, path_from_portable_name, portable_file_name, read_to_end, wildcards};
use crate::error::Error;
use crate::inputs::{self, FolderScanReader, ResolvedPath};
use crate::io::Io;
use crate::notices::{NoticeKind, PendingNotices};

/// Returns the scenario files that the paths stand for. Those in a folder count as [`FileNameOrigin::Named`].
pub(crate) fn find_scenarios(
    paths: &[PathBuf],
    io: &mut Io<'_>,
) -> Result<Vec<(String, FileNameOrigin)>, Error> {
    let mut found = Vec::new();
    for path in &inputs::expand_path_arguments(paths) {
        let mut files = match ResolvedPath::from_path(path, io)? {
            ResolvedPath::File(name) => {
                found.push((name, FileNameOrigin::Typed));
                continue;
            }
            ResolvedPath::Folder(files) => files,
        };
        files.retain(|name| inputs::has_extension(name, &["toml"]));
        let is_scenario = |name: &String| {
            inputs::read_text(name, FileNameOrigin::Named, io)
                .map_or(true, |text| check::is_scenario_text(&text))
        };
        let scenarios = BTreeSet::from_iter(files.iter().filter(|name| is_scenario(name)).cloned());
        let skipped = warn_of_skipped(path, &scenarios, io)?;
        files.retain(|name| !skipped.contains(name));
        let before = found.len();
        let supported = inputs::keep_supported_files(files, io)?.into_iter();
        found.extend(
            supported.filter(|name| scenarios.contains(name)).map(|name| (name, FileNameOrigin::Named)),
        );
        if found.len() == before {
            return Err(Error::NothingFound { name: portable_file_name(path), what: "scenario" });
        }
    }
    Ok(found)
}

/// Resolves the `estate` of scenarios as `what-if` resolves its argument. Each export is imported once.
#[derive(Default)]
pub(crate) struct EstateResolver(BTreeMap<String, Option<String>>);

impl EstateResolver {
    /// Returns the estate file for a scenario that names an export or a folder. For any other file, the loader of
    /// scenarios reads the estate or says why it cannot.
    pub(crate) fn resolve(&mut self, scenario: &str, io: &mut Io<'_>) -> Result<Option<String>, Error> {
        let named = named_estate(scenario, io);
        let Some(named) = named.filter(|name| !inputs::has_extension(name, &["toml"])) else {
            return Ok(None);
        };
        if !self.0.contains_key(&named) {
            let estate = match open_export_or_folder(&named, io) {
                Ok(estate) => estate,
                Err(refusal @ Error::Refused { .. }) if io.is_check => return Err(refusal),
                // One such scenario must not stop the others of a suite.
                Err(error) => writeln!(io.err, "error: {error}").map(|()| None)?,
            };
            self.0.insert(named.clone(), estate);
        }
        Ok(self.0[&named].clone())
    }

    /// Reads the scenario's own estate, for a run on another; nothing if it names none.
    pub(crate) fn own_estate(
        &mut self,
        scenario: &str,
        origin: FileNameOrigin,
        io: &mut Io<'_>,
    ) -> Result<OwnEstate, Error> {
        let Some(named) = named_estate(scenario, io) else { return Ok(OwnEstate::default()) };
        if !inputs::has_extension(&named, &["toml"]) && !self.0.contains_key(&named) {
            // The faults of an old export are no news about the cluster that is tested.
            let pending = io.notices.replace(PendingNotices::default());
            let is_check = std::mem::take(&mut io.is_check);
            self.0.insert(named.clone(), open_export_or_folder(&named, io).ok().flatten());
            (io.notices, io.is_check) = (pending, is_check);
        }
        let estate = self.0.get(&named).and_then(Option::as_ref).unwrap_or(&named);
        let typed = [(origin == FileNameOrigin::Typed).then_some(scenario), None];
        let own = read_start(&TypedOnly { files: io.files.as_ref(), typed }, scenario, estate);
        if own.owners.is_empty() {
            io.notify(NoticeKind::Note, format!("`{named}` cannot be read, so it does not show where the roles ran when its tests were written"))?;
        }
        Ok(own)
    }
}

fn named_estate(scenario: &str, io: &Io<'_>) -> Option<String> {
    // A pipe can be read only once, unless it is the standard input.
    let regular_files = FolderScanReader(io.files.as_ref());
    let is_rereadable =
        scenario == STANDARD_INPUT || io.confined_to.is_none() && Path::new(scenario).is_file();
    let files: &dyn Files = if is_rereadable { io.files.as_ref() } else { &regular_files };
    ScenarioReferences::read(files, scenario).estate
}

fn open_export_or_folder(name: &str, io: &mut Io<'_>) -> Result<Option<String>, Error> {
    if name.starts_with(BUILT_IN_FILE_PREFIX) {
        return cluster_exports::import_as_virtual_estate(Path::new(name), io);
    }
    let path = path_from_portable_name(if name.is_empty() { "." } else { name });
    let [path] = &wildcards::expand_argument(&path)[..] else { return Ok(None) };
    // The importer trusts a path as if the user had typed it. A cluster within a shared file has no path on disk.
    let on_disk = path.ancestors().find_map(|part| part.canonicalize().ok());
    let is_allowed = on_disk.is_some_and(|real| {
        (real.is_file() || real.is_dir())
            && io.confined_to.as_ref().is_none_or(|folder| real.starts_with(folder))
    });
    if !is_allowed {
        Ok(None)
    } else if let Some(estate) = cluster_exports::find_virtual_estate(path, io) {
        Ok(Some(estate))
    } else if path.is_dir() {
        // The folder's estate file may be a link that leads elsewhere.
        Ok(Some(inputs::resolve_estate(path, io)?)
            .filter(|file| io.files.open(file, FileNameOrigin::Named).is_ok()))
    } else {
        cluster_exports::import_as_virtual_estate(path, io)
    }
}

/// A file reader that also serves the files of an estate in memory.
pub(super) struct WithEstate<'a> {
    others: &'a dyn Files,
    own: MemoryFiles,
    /// The name of the estate file.
    pub(super) estate: String,
}

impl<'a> WithEstate<'a> {
    /// Puts the files into a folder called `label`, which keeps their names apart from those of the user.
    pub(super) fn new(others: &'a dyn Files, label: &str, estate: &MemoryFiles) -> WithEstate<'a> {
        let place = |name: &str| format!("({label})/{name}");
        let own = MemoryFiles(estate.0.iter().map(|(name, bytes)| (place(name), bytes.clone())).collect());
        WithEstate { others, own, estate: place(callboard_validator::change::ESTATE_FILE) }
    }
}

impl Files for WithEstate<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Typed)
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Named)
    }

    fn open(&self, name: &str, origin: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        self.own.open(name, origin).or_else(|_| self.others.open(name, origin))
    }

    fn today(&self) -> Option<Today> {
        self.others.today()
    }
}

/// A file reader that opens only the `typed` names as such, so that `--confine-to` holds for all others.
pub(crate) struct TypedOnly<'a> {
    pub(crate) files: &'a dyn Files,
    pub(crate) typed: [Option<&'a str>; 2],
}

impl Files for TypedOnly<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Typed)
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Named)
    }

    fn open(&self, name: &str, origin: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        self.files.open(name, if self.typed.contains(&Some(name)) { origin } else { FileNameOrigin::Named })
    }

    fn today(&self) -> Option<Today> {
        self.files.today()
    }
}
