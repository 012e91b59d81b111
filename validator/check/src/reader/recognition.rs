//! Checks whether a file looks like the expected type, even if it is damaged. An untrusted estate can refer
//! to any local file, so the content of unrelated files must never appear in a message.

use crate::syntax::tree::Tree;
use crate::words::names::strip_prefix_ignore_case;

/// Top-level keys that identify an estate file. Every estate has at least one.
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

/// Whether a TOML file found in a folder looks like an estate.
pub fn has_estate_key(tree: &Tree) -> bool {
    ESTATE_KEYS.iter().any(|key| tree.get(key).is_some())
}

/// Whether a referenced TOML file looks like an estate. This is stricter than [`has_estate_key`], which
/// accepts `[client]`, a table that database password files have too.
pub(super) fn looks_like_estate(tree: &Tree) -> bool {
    ["windows-server", "sql-server", "node", "resource", "quorum", "ssis", "call"]
        .iter()
        .any(|key| tree.get(key).is_some())
}

/// Whether a text has the XML tags of an SSIS configuration file. Merely mentioning their names is not
/// enough.
pub fn looks_like_ssis_configuration(text: &str) -> bool {
    let is_ssis_tag = |tag: &str| {
        ["DtsService", "TopLevelFolders", "StopExecutingPackages"]
            .iter()
            .any(|name| strip_prefix_ignore_case(tag, name).is_some())
    };
    text.split('<').skip(1).any(is_ssis_tag)
}

/// Whether a text has the header or a key line of a registry export.
pub fn looks_like_registry_export(text: &str) -> bool {
    let is_export_line = |line: &str| {
        ["Windows Registry Editor", "REGEDIT", "[HK", "[-HK"]
            .iter()
            .any(|start| strip_prefix_ignore_case(line.trim_start(), start).is_some())
    };
    text.lines().any(is_export_line)
}
