//! Names of files as git and code scanning know them.

use std::env;
use std::path::{Path, PathBuf};

use super::{name_of, path_of};

/// The name of a file from the top of the repository in which the program runs. Nothing for a file elsewhere.
pub(crate) fn name_from_top(name: &str) -> Option<String> {
    let here = env::current_dir().ok()?;
    let top = here.ancestors().find(|folder| folder.join(".git").exists()).map(Path::to_owned);
    // Without git, GitHub Actions unpacks an archive.
    name_from(&top.or_else(|| env::var_os("GITHUB_WORKSPACE").map(PathBuf::from))?, name)
}

/// The name of a file below a folder, with links followed.
pub(crate) fn name_from(folder: &Path, name: &str) -> Option<String> {
    let file = path_of(name).canonicalize().ok()?;
    file.strip_prefix(folder.canonicalize().ok()?).ok().map(name_of)
}
