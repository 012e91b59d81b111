//! Makes file names relative to the repository root, as git and code scanning expect.

use std::env;
use std::path::{Path, PathBuf};

use super::{path_from_portable_name, portable_file_name};

/// Returns a file's path relative to the root of the current repository; `None` if the file is outside it.
pub(crate) fn path_in_repository(name: &str) -> Option<String> {
    let here = env::current_dir().ok()?;
    let top = here.ancestors().find(|folder| folder.join(".git").exists()).map(Path::to_owned);
    // Without git, GitHub Actions unpacks an archive, so there is no `.git` folder.
    path_relative_to(&top.or_else(|| env::var_os("GITHUB_WORKSPACE").map(PathBuf::from))?, name)
}

/// Returns a file's path relative to `folder`, after resolving links; `None` if the file is outside it.
pub(crate) fn path_relative_to(folder: &Path, name: &str) -> Option<String> {
    let file = path_from_portable_name(name).canonicalize().ok()?;
    file.strip_prefix(folder.canonicalize().ok()?).ok().map(portable_file_name)
}
