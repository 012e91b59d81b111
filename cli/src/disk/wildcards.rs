//! Expands wildcards, comma-separated lists and `~`, because Windows shells leave that to the program.

use std::fs;
use std::path::{Path, PathBuf};

use globset::{Glob, GlobBuilder, GlobSet, GlobSetBuilder};

use super::{path_from_portable_name, portable_file_name};

/// Expands an argument to paths. Returns it unchanged if a file has that exact name or nothing matches.
pub(crate) fn expand_argument(typed: &Path) -> Vec<PathBuf> {
    let name = portable_file_name(typed);
    if path_from_portable_name(&name).exists() {
        return vec![typed.to_owned()];
    }
    // Windows PowerShell passes `'.\my folder\'` with a quote in place of the last backslash.
    let name = name.trim_matches(['"', '\'']);
    let listed =
        || name.split(',').map(matching_paths).collect::<Option<Vec<_>>>().map(|lists| lists.concat());
    matching_paths(name).or_else(listed).unwrap_or_else(|| vec![typed.to_owned()])
}

fn matching_paths(pattern: &str) -> Option<Vec<PathBuf>> {
    let (start, pattern) = match pattern.strip_prefix("~/") {
        Some(rest) => (std::env::home_dir()?, rest),
        None => (PathBuf::new(), pattern),
    };
    let mut found = vec![start];
    for part in Path::new(pattern).iter().filter_map(|part| part.to_str()) {
        if !part.contains(['*', '?']) {
            found.iter_mut().for_each(|path| path.push(part));
            continue;
        }
        let only_wildcards = globset::escape(part).replace("[*]", "*").replace("[?]", "?");
        let wanted =
            compile_glob(GlobBuilder::new(&only_wildcards).case_insensitive(true).build().ok()?).ok()?;
        let within = |folder: &PathBuf| {
            let names = fs::read_dir(Path::new(".").join(folder))
                .into_iter()
                .flatten()
                .flatten()
                .map(|entry| entry.file_name());
            let shown = names.filter(|name| !name.as_encoded_bytes().starts_with(b"."));
            shown.filter(|name| wanted.is_match(name)).map(|name| folder.join(name)).collect::<Vec<_>>()
        };
        found = found.iter().flat_map(within).collect();
    }
    found.retain(|path| path.exists());
    found.sort();
    (!found.is_empty()).then_some(found)
}

/// Compiles one glob as a set. Unlike a single matcher, a set returns an error instead of panicking if the
/// pattern is too complex.
pub(crate) fn compile_glob(glob: Glob) -> Result<GlobSet, globset::Error> {
    GlobSetBuilder::new().add(glob).build()
}
