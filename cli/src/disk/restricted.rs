//! Files that a command must not read.

use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};

use callboard_validator::files::{Files, OpenFile, Origin};

use super::{path_of, whole};

/// Files within the bounds that the command line sets. Both paths are canonical.
pub(crate) struct Restricted<'a> {
    pub(crate) files: &'a dyn Files,
    /// What nobody typed must lie in this folder.
    pub(crate) folder: Option<PathBuf>,
    /// The file that the result will replace.
    pub(crate) output: Option<PathBuf>,
    /// Set when that file is opened as part of a folder.
    pub(crate) output_was_read: &'a AtomicBool,
}

impl Files for Restricted<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        whole(self, name, Origin::Typed)
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        whole(self, name, Origin::Named)
    }

    fn open(&self, name: &str, origin: Origin) -> Result<OpenFile<'_>, String> {
        let real = || path_of(name).canonicalize().ok();
        let is_output = self.output.is_some() && real() == self.output;
        self.output_was_read.fetch_or(is_output, Ordering::Relaxed);
        match (origin, &self.folder) {
            // One answer for both, so that nobody finds out which files there are outside.
            (Origin::Named, Some(folder)) if !real().is_some_and(|path| path.starts_with(folder)) => {
                Err("there is no such file within the folder of `--confine-to`".to_owned())
            }
            (Origin::Typed, _) if is_output => {
                Err("`--output` would overwrite it: name another file for the result".to_owned())
            }
            _ => self.files.open(name, origin),
        }
    }
}
