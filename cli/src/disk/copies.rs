//! Keeps the content of a file that is about to be replaced, as `NAME.old`, `NAME.2.old` and so on.

use std::path::{Path, PathBuf};

use super::write::{self, WriteError};

/// Lists the suffixes of copies, in the order in which they are used.
pub(crate) fn suffixes() -> impl Iterator<Item = String> {
    ["old".to_owned()].into_iter().chain((2_u64..).map(|number| format!("{number}.old")))
}

/// Returns the name of the copy, which has the owner and permissions of the file. An equal copy is not made twice.
pub(crate) fn keep(path: &Path, content: &[u8]) -> Result<PathBuf, WriteError> {
    let mut names = suffixes().map(|suffix| {
        let mut name = path.as_os_str().to_owned();
        name.push(format!(".{suffix}"));
        PathBuf::from(name)
    });
    let is_equal = |copy: &Path| copy.is_file() && std::fs::read(copy).is_ok_and(|kept| kept == content);
    let copy = names.find(|copy| copy.symlink_metadata().is_err() || is_equal(copy)).unwrap_or_default();

    if !copy.exists() {
        write::create_like(&copy, content, path)?;
    }
    Ok(copy)
}
