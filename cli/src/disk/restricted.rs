//! Enforces `--confine-to`, and keeps a command from reading its own output file.

use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};

use callboard_validator::files::{FileNameOrigin, Files, OpenFile};
use callboard_validator::source::today::Today;

use super::{path_from_portable_name, read_to_end};

/// A file reader that enforces `--confine-to` and refuses the `--output` file as an input. Its paths are
/// canonical.
pub(crate) struct RestrictedFiles<'a> {
    pub(crate) inner_reader: &'a dyn Files,
    /// The folder that must contain every file not named on the command line.
    pub(crate) allowed_folder: Option<PathBuf>,
    /// The `--output` file, which the command's result will replace.
    pub(crate) output_file: Option<PathBuf>,
    /// Whether the output file was opened for reading, which happens if it lies in an input folder.
    pub(crate) output_was_read: &'a AtomicBool,
    pub(crate) today: Today,
}

impl Files for RestrictedFiles<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Typed)
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Named)
    }

    fn open(&self, name: &str, origin: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        let real = || path_from_portable_name(name).canonicalize().ok();
        let is_output = self.output_file.is_some() && real() == self.output_file;
        self.output_was_read.fetch_or(is_output, Ordering::Relaxed);
        match (origin, &self.allowed_folder) {
            // Missing and forbidden files get the same error, so that it does not reveal which files exist
            // outside.
            (FileNameOrigin::Named, Some(folder)) if !real().is_some_and(|path| path.starts_with(folder)) => {
                Err("there is no such file within the folder of `--confine-to`".to_owned())
            }
            (FileNameOrigin::Typed, _) if is_output => {
                Err("`--output` would overwrite it: name another file for the result".to_owned())
            }
            _ => self.inner_reader.open(name, origin),
        }
    }

    fn today(&self) -> Option<Today> {
        Some(self.today)
    }
}
