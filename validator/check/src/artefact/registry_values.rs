//! Computes the registry values that result from importing a `.reg` file.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Deref, DerefMut};
use std::sync::Arc;

use super::registry_export::{ExportedData, RegistryExport};
use crate::source::Place;

/// A registry value of one node, relative to `HKEY_LOCAL_MACHINE`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RegistryValue {
    /// The path of the registry key.
    pub key: Arc<str>,
    /// The value's name; empty for the default value.
    pub name: String,
    /// The data of the value, formatted as text.
    pub data: String,
    /// Whether the value has a string type (REG_SZ or REG_EXPAND_SZ).
    pub is_text: bool,
    /// The source location of the data.
    pub place: Place,
}

impl RegistryValue {
    /// Whether this is the value `name` of `key`, ignoring case.
    pub(crate) fn has_key_and_name(&self, key: &str, name: &str) -> bool {
        self.key.eq_ignore_ascii_case(key) && self.name.eq_ignore_ascii_case(name)
    }
}

const HKLM_PREFIXES: [&str; 2] = [r"HKEY_LOCAL_MACHINE\", r"HKLM\"];

/// Strips the hive from a key below `HKEY_LOCAL_MACHINE`. Returns `None` for other keys.
pub fn relative_to_hklm(key: &str) -> Option<&str> {
    HKLM_PREFIXES.iter().find_map(|hive| {
        let start = key.get(..hive.len())?;
        start.eq_ignore_ascii_case(hive).then(|| &key[hive.len()..])
    })
}

/// The registry values from one `.reg` file, shared by every node and checkpoint that refers to that file.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RegistryValues {
    values: Arc<Vec<RegistryValue>>,
    /// The lowercase paths of all keys, including those without values.
    keys: Arc<BTreeSet<String>>,
}

impl RegistryValues {
    /// Whether a registry key exists. `None` if that is unknown, because the export includes no parent of the
    /// key.
    pub(crate) fn has_key(&self, key: &str) -> Option<bool> {
        let key = key.to_ascii_lowercase();
        if self.keys.contains(&key) || self.keys.range(format!("{key}\\")..format!("{key}]")).next().is_some()
        {
            return Some(true);
        }
        key.match_indices('\\').any(|(end, _)| self.keys.contains(&key[..end])).then_some(false)
    }
}

impl Deref for RegistryValues {
    type Target = Vec<RegistryValue>;

    fn deref(&self) -> &Self::Target {
        &self.values
    }
}

impl DerefMut for RegistryValues {
    fn deref_mut(&mut self) -> &mut Self::Target {
        Arc::make_mut(&mut self.values)
    }
}

impl<'a> IntoIterator for &'a RegistryValues {
    type Item = &'a RegistryValue;
    type IntoIter = std::slice::Iter<'a, RegistryValue>;

    fn into_iter(self) -> Self::IntoIter {
        self.values.iter()
    }
}

/// Collects the values below `HKEY_LOCAL_MACHINE` from an export. Later lines override earlier ones, as on
/// import.
pub(crate) fn values(export: &RegistryExport) -> RegistryValues {
    let mut values: BTreeMap<String, BTreeMap<String, (usize, RegistryValue)>> = BTreeMap::new();
    let mut line = 0;
    for key in &export.keys {
        let Some(path) = relative_to_hklm(&key.path.value) else { continue };
        let folded = path.to_ascii_lowercase();
        if key.deleted {
            delete_subtree(&mut values, &folded);
            continue;
        }
        let path: Arc<str> = path.into();
        let key_values = values.entry(folded).or_default();
        for exported in &key.values {
            let name = exported.name.as_ref().map_or("", |name| &name.value);
            let folded = name.to_ascii_lowercase();
            line += 1;
            match data_as_text(&exported.data.value) {
                None => {
                    key_values.remove(&folded);
                }
                Some(data) => {
                    let place = exported.data.place;
                    let is_text =
                        matches!(exported.data.value, ExportedData::Sz(_) | ExportedData::ExpandSz(_));
                    let (key, name) = (Arc::clone(&path), name.to_owned());
                    key_values.insert(folded, (line, RegistryValue { key, name, data, is_text, place }));
                }
            }
        }
    }
    let keys = Arc::new(values.keys().cloned().collect());
    let mut values: Vec<(usize, RegistryValue)> =
        values.into_values().flat_map(BTreeMap::into_values).collect();
    values.sort_by_key(|(line, _)| *line);
    RegistryValues { values: Arc::new(values.into_iter().map(|(_, value)| value).collect()), keys }
}

/// Deletes a registry key and all its subkeys.
fn delete_subtree<T>(values: &mut BTreeMap<String, T>, key: &str) {
    let (below, after) = (format!("{key}\\"), format!("{key}]"));
    values.remove(key);
    let gone: Vec<String> = values.range(below..after).map(|(key, _)| key.clone()).collect();
    for key in gone {
        values.remove(&key);
    }
}

#[doc(hidden)]
pub fn data_as_text(data: &ExportedData) -> Option<String> {
    match data {
        ExportedData::Sz(text) | ExportedData::ExpandSz(text) => Some(text.clone()),
        ExportedData::Dword(number) => Some(number.to_string()),
        ExportedData::MultiSz(texts) => Some(texts.join("\n")),
        ExportedData::Binary { bytes, .. } => Some(bytes.iter().map(|byte| format!("{byte:02x}")).collect()),
        ExportedData::Deleted => None,
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::artefact::registry_export::read;
    use crate::source::Sources;

    fn formatted_values(text: &str) -> Vec<String> {
        let text = format!("Windows Registry Editor Version 5.00\n{text}");
        let source = Sources::default().add("x.reg", text.as_str());
        let values = values(&read(source, &text).0);
        values.iter().map(|value| format!("{} {}={}", value.key, value.name, value.data)).collect()
    }

    #[test]
    fn later_lines_win_and_deleting_a_key_deletes_its_subkeys() {
        let set = "[HKLM\\A]\n\"x\"=\"1\"\n\"y\"=\"2\"\n[hklm\\a\\B]\n@=\"3\"\n[HKLM\\A-C]\n@=\"4\"\n[HKLM\\AB]\n@=\"5\"\n";
        assert_eq!(
            formatted_values(&format!("{set}[HKLM\\a]\n\"X\"=\"6\"\n\"Y\"=-\n")),
            [r"a\B =3", "A-C =4", "AB =5", "a X=6"]
        );
        assert_eq!(formatted_values(&format!("{set}[-HKLM\\a]\n")), ["A-C =4", "AB =5"]);
    }
}
