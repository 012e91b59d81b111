//! Whether a file is of a kind at all, however damaged. An estate from outside may name any file of this computer, and no line
//! of a file that is something else may reach a log.

use crate::syntax::tree::Tree;
use crate::words::names::after;

/// Keys of which every estate has one, and other programs' settings none.
const ESTATE_KEYS: [&str; 12] = [
    "cluster",
    "node",
    "nodes",
    "group",
    "resource",
    "network",
    "quorum",
    "ssis",
    "client",
    "windows-server",
    "sql-server",
    "directory",
];

/// Whether what lies in a folder could be meant as an estate.
pub(crate) fn has_key_of_estate(tree: &Tree) -> bool {
    ESTATE_KEYS.iter().any(|key| tree.get(key).is_some())
}

/// A stricter question, for a file that another one names: `[client]` also heads the file with a database's password.
pub(super) fn is_estate(tree: &Tree) -> bool {
    ["windows-server", "sql-server", "node", "resource", "quorum", "ssis"]
        .iter()
        .any(|key| tree.get(key).is_some())
}

/// By its elements: a report may well mention them, but not as tags.
pub(crate) fn is_configuration(text: &str) -> bool {
    let is_ours = |tag: &str| {
        ["DtsService", "TopLevelFolders", "StopExecutingPackages"]
            .iter()
            .any(|name| after(tag, name).is_some())
    };
    text.split('<').skip(1).any(is_ours)
}

/// By its header, or by a key.
pub(crate) fn is_export(text: &str) -> bool {
    let is_ours = |line: &str| {
        ["Windows Registry Editor", "REGEDIT", "[HK", "[-HK"]
            .iter()
            .any(|start| after(line.trim_start(), start).is_some())
    };
    text.lines().any(is_ours)
}
