//! Normalizes the names of registry keys and values.

use super::keywords::find_keyword;
use super::names::same_name;

/// Makes a registry key relative to `HKEY_LOCAL_MACHINE`. Accepts the notations of `reg`, PowerShell and the
/// address bar of the registry editor.
pub(crate) fn key_relative_to_hklm(written: &str) -> String {
    let written = written.trim();
    let path = written.split_once("::").map_or(written, |(_provider, path)| path);
    // A slash may be part of a key's name.
    let separator = if path.contains('\\') { '\\' } else { '/' };
    let path = path.strip_prefix('[').and_then(|path| path.strip_suffix(']')).unwrap_or(path);
    let path = super::names::strip_prefix_ignore_case(path, "HKLM:").unwrap_or(path);
    let parts: Vec<&str> = path.split(separator).filter(|part| !part.is_empty()).collect();
    // In the address bar the hive comes second, after the local word for "Computer".
    let hive =
        parts.iter().take(2).position(|part| find_keyword(part, &["HKLM", "HKEY_LOCAL_MACHINE"]).is_some());
    parts[hive.map_or(0, |hive| hive + 1)..].join("\\")
}

/// Normalizes the name of a registry value: `@`, `(Default)` and its translations become the empty name.
pub(crate) fn value_name(written: &str) -> &str {
    const DEFAULT_VALUE_NAMES: [&str; 7] =
        ["@", "(Default)", "(Standard)", "(par défaut)", "(Predeterminado)", "(Predefinito)", "(Standaard)"];
    if DEFAULT_VALUE_NAMES.iter().any(|name| same_name(name, written)) { "" } else { written }
}
