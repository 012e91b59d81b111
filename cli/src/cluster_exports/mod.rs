//! Lets commands take exports of a real cluster instead of an estate. They are imported in memory, and
//! nothing is written.

pub(crate) mod access;
pub(crate) mod failures;
pub(crate) mod grouping;
pub(crate) mod unimported;

use std::path::Path;

use callboard_text::phrases::quote_argument;
use callboard_text::printable;
use callboard_validator::check;
use callboard_validator::files::{
    BUILT_IN_FILE_PREFIX, FileNameOrigin, Files, MemoryFiles, OpenFile, resolve,
};
use callboard_validator::import::{
    self, ESTATE_FILE_NAME, ExportPart, ImportError, Imported, Options, PartCondition,
};
use callboard_validator::source::today::Today;

use crate::disk::{DiskFiles, files_below, path_from_portable_name, portable_file_name, read_to_end};
use crate::error::Error;
use crate::io::Io;
use crate::library::{self, BuiltInFileOrFolder};
use crate::notices::{Notice, NoticeKind};
use crate::workers;

/// The suffix of the virtual file name of an estate that was imported in memory. It tells the estate apart
/// from the cluster export that it came from, whose line numbers differ.
const IMPORTED_ESTATE_SUFFIX: &str = "as-imported";
const MAX_PRINTED_IMPORT_WARNINGS: usize = 5;

impl From<ImportError> for Error {
    fn from(error: ImportError) -> Self {
        match error {
            ImportError::Unreadable(name, why) => Error::Unreadable { name, why },
            ImportError::Refused(why) => Error::NotImported { why },
        }
    }
}

/// Returns the file at a path, or the files below a folder whose extension a cluster export can have.
pub(crate) fn list_possible_export_files(path: &Path) -> Vec<(String, FileNameOrigin)> {
    list_files_with_extensions(path, &import::FileCommand::Import.extensions())
}

fn list_files_with_extensions(path: &Path, extensions: &[&str]) -> Vec<(String, FileNameOrigin)> {
    let path = path_from_portable_name(&portable_file_name(path));
    if path.is_dir() {
        files_below(&path, extensions)
            .iter()
            .map(|file| (portable_file_name(file), FileNameOrigin::Named))
            .collect()
    } else {
        vec![(portable_file_name(&path), FileNameOrigin::Typed)]
    }
}

/// Lists the SSIS configuration files and node registry exports in a folder of cluster exports. The imported
/// estate does not always include them.
pub(crate) fn list_ssis_and_registry_files(path: &Path, io: &Io<'_>) -> Vec<String> {
    let is_artefact = |(name, origin): &(String, FileNameOrigin)| {
        *origin == FileNameOrigin::Named
            && !import::is_export(io.files.as_ref(), name, *origin)
            && io.files.read_named(name).is_ok_and(|bytes| check::is_input_file(name, bytes))
    };
    list_files_with_extensions(path, &["xml", "reg"])
        .into_iter()
        .filter(is_artefact)
        .map(|(name, _)| name)
        .collect()
}

/// Imports a path in memory if it is a cluster export or a folder of them. Returns the path's name and the
/// imported estate.
pub(crate) fn import_if_export(path: &Path, io: &mut Io<'_>) -> Result<Option<(String, Imported)>, Error> {
    let typed = portable_file_name(path);
    // Answers print commands with the estate's name, so that name must be accepted as input too.
    let name = typed
        .strip_suffix(&format!("/{IMPORTED_ESTATE_SUFFIX}"))
        .filter(|_| !path.exists())
        .unwrap_or(&typed)
        .to_owned();
    let is_estate_input = name.to_lowercase().ends_with(".toml")
        || path_from_portable_name(&name).is_dir()
            && !files_below(&path_from_portable_name(&name), &["toml"]).is_empty();
    if is_estate_input {
        return Ok(None);
    }
    io.cache_standard_input();
    if name != typed
        && let Some(cluster) = find_by_virtual_path(&path_from_portable_name(&name), io)
    {
        return Ok(Some((name, cluster.import(io)?)));
    }
    let files = match name.strip_prefix(BUILT_IN_FILE_PREFIX) {
        Some(shipped) => list_shipped_exports(shipped),
        None => list_possible_export_files(Path::new(&name)),
    };
    if !files.iter().any(|(file, origin)| import::is_export(io.files.as_ref(), file, *origin)) {
        if path.is_dir() {
            refuse_failed_queries(&files, io)?;
        }
        return Ok(None);
    }
    Ok(Some((name, import_in_memory(&files, io)?)))
}

/// If every query has failed, only its files know why.
fn refuse_failed_queries(files: &[(String, FileNameOrigin)], io: &mut Io<'_>) -> Result<(), Error> {
    let parts = files.iter().flat_map(|(name, origin)| ExportPart::read(io.files.as_ref(), name, *origin));
    let failed: Vec<ExportPart> = parts.filter(|part| !part.errors().is_empty()).collect();
    access::print_advice(&Vec::from_iter(failed.iter().flat_map(ExportPart::denials)), io)?;
    let error = failed.into_iter().map(failures::explain_part).find_map(|part| {
        let PartCondition::Unreadable(why) = part.condition else { return None };
        Some(Error::Unreadable { name: part.file, why })
    });
    error.map_or(Ok(()), Err)
}

/// Lists the files that a shipped name stands for, unless an estate is among them.
fn list_shipped_exports(name: &str) -> Vec<(String, FileNameOrigin)> {
    let paths = match library::find_built_in_entry(name) {
        Ok(BuiltInFileOrFolder::File(path)) => vec![path],
        Ok(BuiltInFileOrFolder::Folder(paths)) => paths,
        Err(_) => Vec::new(),
    };
    if paths.iter().any(|path| path.ends_with(".toml")) {
        return Vec::new();
    }
    paths.iter().map(|path| (format!("{BUILT_IN_FILE_PREFIX}{path}"), FileNameOrigin::Named)).collect()
}

/// Removes the suffix from the names of imported estates in a text. It stays before a line number, and for a cluster
/// that has no folder of its own.
pub(crate) fn without_needless_suffix(text: &str) -> String {
    let suffix = format!("/{IMPORTED_ESTATE_SUFFIX}");
    let mut pieces = text.split(&suffix);
    let mut result = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let starts = result.match_indices([' ', '\'', '"', '`']).map(|(at, _)| at + 1).chain([0]);
        let mut names = starts.map(|at| &result[at..]);
        let exists = names.any(|name| {
            name.starts_with(BUILT_IN_FILE_PREFIX) && !name.contains(' ')
                || path_from_portable_name(name).exists()
        });
        if !exists || piece.strip_prefix(':').is_some_and(|rest| rest.starts_with(char::is_numeric)) {
            result += &suffix;
        }
        result += piece;
    }
    result
}

/// Returns the name of the export, if an estate of this name was imported in memory.
pub(crate) fn export_behind(estate: &str) -> Option<&str> {
    estate.strip_suffix(IMPORTED_ESTATE_SUFFIX)?.strip_suffix('/')
}

/// Finds a cluster that has no folder of its own, by the path that `report` has printed for it.
fn find_by_virtual_path(path: &Path, io: &Io<'_>) -> Option<grouping::ClusterExports> {
    let root = path.parent().filter(|root| !path.exists() && root.exists())?;
    let found = grouping::find_clusters(root, workers::core_count(), io);
    found.clusters.into_iter().find(|cluster| cluster.virtual_path.as_deref() == Some(path))
}

/// Imports cluster exports into an in-memory estate, without merging an earlier import.
pub(crate) fn import_in_memory(files: &[(String, FileNameOrigin)], io: &Io<'_>) -> Result<Imported, Error> {
    let options = Options { windows: io.windows, ..Options::default() };
    Ok(failures::explain(import::import(io.files.as_ref(), files, &options, &|_| Ok(None))?))
}

/// Returns true if the bytes are in a format that `import` recognizes.
pub(crate) fn is_recognized_export(bytes: &[u8]) -> bool {
    let file = MemoryFiles([(String::new(), bytes.to_vec())].into());
    match import::import(&file, &[(String::new(), FileNameOrigin::Named)], &Options::default(), &|_| Ok(None))
    {
        Ok(imported) => imported.is_recognized,
        Err(why) => matches!(why, ImportError::Refused(_)),
    }
}

/// Imports an export or a folder of exports, and returns the name under which [`Io::files`] serves the
/// estate.
pub(crate) fn import_as_virtual_estate(path: &Path, io: &mut Io<'_>) -> Result<Option<String>, Error> {
    if io.is_check {
        unimported::refuse(path, io)?;
    } else {
        unimported::warn(path, io)?;
    }
    let Some((name, imported)) = import_if_export(path, io)? else { return Ok(None) };
    if let Some(file) = imported.notes.unread_files.first().filter(|_| io.is_check) {
        let why =
            format!("{} was not read: {}; export it again, or take it out of {name}", file.place, file.text);
        return Err(Error::Refused { why: printable(&why).into_owned() });
    }
    mount_with_warnings(&name, imported, io).map(Some)
}

/// Returns the estate of an export that this command has imported already.
pub(crate) fn find_virtual_estate(path: &Path, io: &Io<'_>) -> Option<String> {
    let name = virtual_estate_name(&portable_file_name(path));
    let is_on_disk = path_from_portable_name(&name).exists();
    (!is_on_disk && io.files.open(&name, FileNameOrigin::Named).is_ok()).then_some(name)
}

fn virtual_estate_name(export: &str) -> String {
    format!("{}/{IMPORTED_ESTATE_SUFFIX}", export.trim_end_matches('/'))
}

/// Like [`add_estate_to_file_reader`], but passes on the first warnings of the import.
pub(crate) fn mount_with_warnings(name: &str, imported: Imported, io: &mut Io<'_>) -> Result<String, Error> {
    let (estate, notes) = add_estate_to_file_reader(name, imported, io)?;
    for finding in notes.findings.iter().take(MAX_PRINTED_IMPORT_WARNINGS) {
        let kind = if notes.bugs.contains(finding) {
            NoticeKind::Warning
        } else if !finding.could_decide() {
            NoticeKind::Condition
        } else {
            NoticeKind::ImportWarning
        };
        io.add_notice(Notice { kind, place: Some(finding.place.clone()), text: finding.text.clone() })?;
    }
    if let more @ 1.. = notes.findings.len().saturating_sub(MAX_PRINTED_IMPORT_WARNINGS) {
        io.notify(NoticeKind::Condition, format!("{more} more: callboard import {}", quote_argument(name)))?;
    }
    Ok(estate)
}

/// Makes an imported estate readable through [`Io::files`], and returns the file name to read it by, with the
/// importer's notes.
pub(crate) fn add_estate_to_file_reader(
    name: &str,
    imported: Imported,
    io: &mut Io<'_>,
) -> Result<(String, import::Notes), Error> {
    let incomplete = |why: &str| Err(Error::Unreadable { name: name.to_owned(), why: why.to_owned() });
    if imported.counts[0] == 0 || imported.files.0.is_empty() {
        if let Some(file) = imported.notes.unread_files.first() {
            return Err(Error::Unreadable { name: file.place.clone(), why: file.text.clone() });
        }
        return incomplete(if failures::is_refused(&imported) {
            failures::LACKS_RIGHT
        } else {
            "it lists no nodes; put it into a folder with the output of Get-ClusterNode, and name the folder"
        });
    }
    if imported.unknown.contains("windows-server") {
        return incomplete(
            "it does not name the release of Windows Server; add it, as in --windows-server 2019",
        );
    }
    for assumption in &imported.notes.assumptions {
        io.notify(NoticeKind::Assumption, assumption)?;
    }
    let name = virtual_estate_name(name);
    let mounted_name =
        |file: String| if file == ESTATE_FILE_NAME { name.clone() } else { resolve(&name, &file) };
    let files =
        MemoryFiles(imported.files.0.into_iter().map(|(file, bytes)| (mounted_name(file), bytes)).collect());
    let others = std::mem::replace(&mut io.files, Box::new(DiskFiles));
    io.files = Box::new(ImportOverlayFiles { imported_files: files, fallback_reader: others });
    Ok((name, imported.notes))
}

/// A file reader that serves the files of an in-memory import, and all others from a fallback reader.
struct ImportOverlayFiles<'a> {
    imported_files: MemoryFiles,
    fallback_reader: Box<dyn Files + 'a>,
}

impl Files for ImportOverlayFiles<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Typed)
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Named)
    }

    fn open(&self, name: &str, origin: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        self.imported_files.open(name, origin).or_else(|_| self.fallback_reader.open(name, origin))
    }

    fn today(&self) -> Option<Today> {
        self.fallback_reader.today()
    }
}
