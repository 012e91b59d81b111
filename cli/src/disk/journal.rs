//! Writes the files of an import folder so that the next import can finish what a killed one began.
//!
//! A journal with all new contents exists for as long as files are replaced. The first file decides: once that is
//! replaced, the others must follow. Until then, nothing has changed.

use std::fs;
use std::path::{Component, Path, PathBuf};

use base64::prelude::{BASE64_STANDARD, Engine};
use serde::{Deserialize, Serialize};

use super::portable_file_name;
use super::write::{self, InterruptedWrite, PendingWrite};
use crate::error::Error;

const FILE_NAME: &str = "unfinished-import.state";

/// One file of the journal.
#[derive(Serialize, Deserialize)]
struct Entry {
    /// The path within the folder.
    name: String,
    /// The checksum of the content that is replaced; `None` for a new file.
    old: Option<String>,
    /// The new content, in Base64.
    new: String,
}

/// The result of recovering from an interrupted import.
pub(crate) enum Recovery {
    Finished,
    /// The import had replaced no file.
    Dropped,
}

/// Returns a checksum that stays when git converts line ends.
fn checksum(bytes: &[u8]) -> String {
    let bytes = Vec::from_iter(bytes.iter().copied().filter(|byte| *byte != b'\r'));
    BASE64_STANDARD.encode(hmac_sha256::Hash::hash(&bytes))
}

fn unwritable(path: &Path, why: String) -> Error {
    Error::Unwritable { name: portable_file_name(path), why }
}

fn remove(journal: &Path) -> Result<(), Error> {
    fs::remove_file(journal).map_err(|why| unwritable(journal, why.to_string()))
}

/// Whether an import into a folder was interrupted, or is running.
pub(crate) fn is_unfinished(folder: &Path) -> bool {
    folder.join(FILE_NAME).is_file()
}

/// Writes files that lie in `folder`, in their order. Changes none if any write fails.
pub(crate) fn write(folder: &Path, files: &[PendingWrite]) -> Result<(), Error> {
    if files.is_empty() {
        return Ok(());
    }

    let entries = Vec::from_iter(files.iter().map(|file| Entry {
        name: portable_file_name(file.path.strip_prefix(folder).unwrap_or(&file.path)),
        old: file.expected_old_content.as_deref().map(checksum),
        new: BASE64_STANDARD.encode(&file.bytes),
    }));
    let journal = folder.join(FILE_NAME);
    write::write_with_private_file(
        files,
        &journal,
        &serde_json::to_vec(&entries).expect("it has only text"),
    )?;
    remove(&journal)
}

/// Finishes or drops the import that the journal of a folder records; `None` if there is no journal. `locate` gives the
/// path of a file of the folder. A file that was edited since the interruption stays.
pub(crate) fn recover(
    folder: &Path,
    locate: &dyn Fn(&str) -> Result<PathBuf, Error>,
) -> Result<Option<Recovery>, Error> {
    let journal = locate(FILE_NAME)?;
    write::remove_stale_temp_files(&journal);
    if !is_unfinished(folder) {
        return Ok(None);
    }

    let damaged = || Error::Unreadable {
        name: portable_file_name(&journal),
        why: "it is damaged; delete it, and import into a new folder to be sure of every value".to_owned(),
    };
    let bytes = fs::read(&journal).map_err(|why| unwritable(&journal, why.to_string()))?;
    let entries: Vec<Entry> = serde_json::from_slice(&bytes).map_err(|_| damaged())?;

    let mut has_begun = false;
    let mut pending = Vec::new();
    for entry in entries {
        if !Path::new(&entry.name).components().all(|part| matches!(part, Component::Normal(_))) {
            return Err(damaged());
        }
        let path = locate(&entry.name)?;
        let bytes = BASE64_STANDARD.decode(&entry.new).map_err(|_| damaged())?;
        let present = write::read_file_to_replace(&path, false).map_err(|why| unwritable(&path, why))?;
        let left = write::remove_stale_temp_files(&path);

        let found = present.as_deref().map(checksum);
        if found == entry.old {
            pending.push(PendingWrite {
                path,
                bytes,
                expected_old_content: present,
                is_named_by_user: false,
                is_private: false,
            });
        } else {
            // Of an edited file, only the temporary files tell whether it was replaced before the edit.
            has_begun |= found == Some(checksum(&bytes))
                || left == Some(InterruptedWrite::AfterReplace)
                || entry.old.is_none() && left.is_none();
        }
    }

    if has_begun {
        write::write_atomically(&pending)?;
    }
    remove(&journal)?;
    Ok(Some(if has_begun { Recovery::Finished } else { Recovery::Dropped }))
}
