//! Finds the files of accepted causes that are not read: those with nearly the right name, and those in archives.

use std::path::{Path, PathBuf};

use callboard_validator::files::FileNameOrigin;
use callboard_validator::import::{ArchiveSource, stream_archived_files};

use super::lookup::searched_folders;
use crate::disk::{
    ACCEPTED_FILE_NAMES, files_below_where, is_accepted_file, path_from_portable_name, portable_file_name,
    resembles_accepted_file,
};
use crate::inputs::{has_extension, read_text};
use crate::io::Io;

/// The reason why a file of accepted causes is not read.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Misplacement {
    WrongName,
    InArchive,
}

/// Lists such files in and below an input, and above it as far as the file that applies.
pub(crate) fn find(input: &str, io: &Io<'_>) -> Vec<(String, Misplacement)> {
    let folders = searched_folders(input, io);
    if folders.is_empty() {
        return Vec::new();
    }
    let path = path_from_portable_name(input);
    let is_archive = |path: &Path| has_extension(&portable_file_name(path), &["zip"]);
    let own = if path.is_dir() {
        files_below_where(&path, &|file| is_archive(file) || has_similar_name(file))
    } else {
        vec![path]
    };
    let (archives, mut files): (Vec<PathBuf>, Vec<PathBuf>) =
        own.into_iter().partition(|file| is_archive(file));

    for folder in folders {
        let entries = folder.join(".").read_dir().into_iter().flatten().flatten();
        files.extend(entries.map(|entry| folder.join(entry.file_name())));
        if has_accepted_file(&folder) {
            break;
        }
    }

    let misnamed = files.iter().filter(|file| is_misnamed(file, io));
    let mut found = Vec::from_iter(misnamed.map(|file| (portable_file_name(file), Misplacement::WrongName)));
    for archive in archives.iter().map(|archive| portable_file_name(archive)) {
        // The import reports an archive that cannot be read.
        let Ok(file) = io.files.open(&archive, FileNameOrigin::Named) else { continue };
        let is_wanted = |name: &str| resembles_accepted_file(Path::new(name));
        stream_archived_files(ArchiveSource::Stream(file), &archive, &is_wanted, &mut |name, _| {
            if is_wanted(name) {
                found.push((name.to_owned(), Misplacement::InArchive));
            }
        })
        .ok();
    }
    found
}

fn has_accepted_file(folder: &Path) -> bool {
    ACCEPTED_FILE_NAMES.iter().any(|name| folder.join(name).exists())
}

fn has_similar_name(file: &Path) -> bool {
    resembles_accepted_file(file)
        || file.file_name().is_some_and(|name| name.to_string_lossy().to_lowercase().contains("accept"))
}

fn is_misnamed(file: &Path, io: &Io<'_>) -> bool {
    if !has_similar_name(file) {
        return false;
    }
    let name = portable_file_name(file);
    // Beside the file that is read, one with another extension is its backup.
    let is_used_or_backup = file.parent().is_some_and(has_accepted_file)
        && (is_accepted_file(file) || !has_extension(&name, &["toml", "txt"]));
    !is_used_or_backup
        && read_text(&name, FileNameOrigin::Named, io).is_ok_and(|text| text.contains("[accept]"))
}
