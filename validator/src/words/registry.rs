//! Keys and values of the registry.

use super::keywords::one_of;
use super::names::same_name;

/// A key relative to `HKEY_LOCAL_MACHINE`, from the way that `reg`, PowerShell or the address bar of the registry editor
/// write it.
pub fn key(written: &str) -> String {
    let written = written.trim();
    let path = written.split_once("::").map_or(written, |(_provider, path)| path);
    // A slash may be part of a key's name.
    let separator = if path.contains('\\') { '\\' } else { '/' };
    let path = path.strip_prefix('[').and_then(|path| path.strip_suffix(']')).unwrap_or(path);
    let path = super::names::after(path, "HKLM:").unwrap_or(path);
    let parts: Vec<&str> = path.split(separator).filter(|part| !part.is_empty()).collect();
    // In the address bar the hive comes second, after the local word for "Computer".
    let hive = parts.iter().take(2).position(|part| one_of(part, &["HKLM", "HKEY_LOCAL_MACHINE"]).is_some());
    parts[hive.map_or(0, |hive| hive + 1)..].join("\\")
}

/// The name of a value; empty for the default value, which tools show under a name.
pub fn value_name(written: &str) -> &str {
    const DEFAULT: [&str; 7] =
        ["@", "(Default)", "(Standard)", "(par défaut)", "(Predeterminado)", "(Predefinito)", "(Standaard)"];
    if DEFAULT.iter().any(|name| same_name(name, written)) { "" } else { written }
}
