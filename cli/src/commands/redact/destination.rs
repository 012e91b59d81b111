//! Chooses and checks the paths for a redacted copy and its private name list. The whole folder gets shared,
//! so it must contain only the copy.

use std::fs;
use std::path::{Path, PathBuf};

use callboard_validator::redact::Redaction;

use crate::disk::write::{self, PendingWrite};
use crate::disk::{STANDARD_INPUT, portable_file_name};
use crate::error::Error;
use crate::inputs;
use crate::json::write_json;

/// The output paths of `redact`: the folder for the redacted copy, and the file for the private name list.
pub(super) struct RedactionPaths {
    pub(super) copy_folder: PathBuf,
    pub(super) name_mapping_file: PathBuf,
}

impl RedactionPaths {
    pub(super) fn new(folder: &Path, private_list: Option<&Path>) -> Result<RedactionPaths, Error> {
        inputs::ensure_not_built_in(&portable_file_name(folder))?;
        let Some(name) = folder.file_name().filter(|_| folder != Path::new(STANDARD_INPUT)) else {
            return Err(unwritable_error(
                folder,
                "the copy needs a folder of its own: name a new one with -o",
            ));
        };
        if folder.exists() && !fs::read_dir(folder).is_ok_and(|mut entries| entries.next().is_none()) {
            return Err(unwritable_error(folder, "it is there already: name a new or empty folder with -o"));
        }
        let default_list = folder.with_file_name(format!("{}.private.json", name.display()));
        let private_list = private_list.map_or(default_list, Path::to_owned);
        inputs::ensure_not_built_in(&portable_file_name(&private_list))?;
        if fs::symlink_metadata(&private_list).is_ok() {
            let why =
                "it is there already, and an earlier copy may need it: name another file with --private-list";
            return Err(unwritable_error(&private_list, why));
        }
        Ok(RedactionPaths { copy_folder: folder.to_owned(), name_mapping_file: private_list })
    }

    /// Writes the redacted copy, and the private list that maps its names back: all files or none.
    pub(super) fn write_redaction(&self, redaction: Redaction) -> Result<(), Error> {
        fs::create_dir_all(&self.copy_folder)
            .map_err(|error| unwritable_error(&self.copy_folder, &error.to_string()))?;
        // The folder is created first, because only existing paths can be canonicalized.
        let folder_of_list = Path::new(".").join(&self.name_mapping_file).with_file_name("").canonicalize();
        if folder_of_list
            .is_ok_and(|found| self.copy_folder.canonicalize().is_ok_and(|folder| found == folder))
        {
            return Err(unwritable_error(
                &self.name_mapping_file,
                "it would be handed on with the copy: name a file outside that folder",
            ));
        }
        let mut list = Vec::new();
        write_json(&redaction.private_list, &mut list)?;
        let new = |(name, bytes)| PendingWrite {
            path: self.copy_folder.join(name),
            bytes,
            expected_old_content: None,
            is_named_by_user: false,
            is_private: false,
        };
        let copy: Vec<PendingWrite> = redaction.files.0.into_iter().map(new).collect();
        Ok(write::write_with_private_file(&copy, &self.name_mapping_file, &list)?)
    }
}

fn unwritable_error(path: &Path, why: &str) -> Error {
    Error::Unwritable { name: portable_file_name(path), why: why.to_owned() }
}
