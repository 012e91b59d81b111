//! An editable registry, for a node or for the saved values of a checkpoint.

use std::collections::BTreeMap;

use callboard_check::artefact::registry_export::{ExportedData, RegistryExport};
use callboard_check::artefact::registry_values::{data_as_text, relative_to_hklm};
use callboard_sim::model::registry::is_at_or_below;

/// The type and data of a registry value.
#[derive(Debug, Clone, PartialEq)]
pub struct RegistryData {
    /// The number of the registry type, such as [`RegistryData::STRING`].
    pub kind: u32,
    /// The data as text: a DWORD in decimal, several strings as lines, and bytes in hexadecimal.
    pub text: String,
}

impl RegistryData {
    /// The registry type `REG_SZ`, a string.
    pub const STRING: u32 = 1;
    /// The registry type `REG_EXPAND_SZ`, a string with environment variables.
    pub const EXPAND_STRING: u32 = 2;
    /// The registry type `REG_BINARY`, raw bytes.
    const BINARY: u32 = 3;
    /// The registry type `REG_DWORD`, a 32-bit number.
    pub const DWORD: u32 = 4;
    /// The registry type `REG_MULTI_SZ`, a list of strings.
    pub const MULTI_STRING: u32 = 7;
    /// The registry type `REG_QWORD`, a 64-bit number.
    pub const QWORD: u32 = 11;

    /// Returns the name of the registry type in PowerShell.
    pub fn type_name(&self) -> &'static str {
        match self.kind {
            Self::STRING => "String",
            Self::EXPAND_STRING => "ExpandString",
            Self::DWORD => "DWord",
            Self::MULTI_STRING => "MultiString",
            Self::QWORD => "QWord",
            _ => "Binary",
        }
    }

    fn from_exported(data: &ExportedData) -> Option<RegistryData> {
        let kind = match data {
            ExportedData::Sz(_) | ExportedData::Deleted => Self::STRING,
            ExportedData::ExpandSz(_) => Self::EXPAND_STRING,
            ExportedData::Dword(_) => Self::DWORD,
            ExportedData::MultiSz(_) => Self::MULTI_STRING,
            // A DWORD that does not have four bytes is no number, and its digits must not be read as decimal.
            ExportedData::Binary { kind: Self::DWORD, .. } => Self::BINARY,
            ExportedData::Binary { kind, .. } => *kind,
        };
        Some(RegistryData { kind, text: data_as_text(data)? })
    }

    fn to_reg_syntax(&self) -> String {
        let wide = |text: String| {
            text.encode_utf16().flat_map(u16::to_le_bytes).map(|byte| format!("{byte:02x}")).collect()
        };
        let bytes: Vec<String> = match (self.kind, self.text.parse::<u32>()) {
            (Self::STRING, _) if !self.text.contains(char::is_control) => {
                return quote_reg_string(&self.text);
            }
            (Self::DWORD, Ok(number)) => return format!("dword:{number:08x}"),
            (Self::STRING | Self::EXPAND_STRING, _) => wide(format!("{}\0", self.text)),
            (Self::MULTI_STRING, _) => wide(format!("{}\0\0", self.text.replace('\n', "\0"))),
            _ => self
                .text
                .as_bytes()
                .chunks(2)
                .map(|digits| String::from_utf8_lossy(digits).into_owned())
                .collect(),
        };
        format!("hex({:x}):{}", self.kind, bytes.join(","))
    }
}

fn quote_reg_string(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', r"\\").replace('"', "\\\""))
}

#[derive(Debug, Clone, PartialEq)]
struct StoredRegistryKey {
    path: String,
    values: BTreeMap<String, (String, RegistryData)>,
}

/// A set of registry keys below `HKEY_LOCAL_MACHINE`, with their values.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Registry(BTreeMap<String, StoredRegistryKey>);

impl Registry {
    pub(super) fn from_export(export: &RegistryExport) -> Registry {
        let mut registry = Registry::default();
        for key in &export.keys {
            match relative_to_hklm(&key.path.value) {
                Some(path) if key.deleted => registry.retain_keys(&|other| !is_at_or_below(other, path)),
                Some(path) => {
                    registry.create_key(path);
                    for value in &key.values {
                        registry.set_value(
                            path,
                            value.name.as_ref().map_or("", |name| &name.value),
                            RegistryData::from_exported(&value.data.value),
                        );
                    }
                }
                None => {}
            }
        }
        registry
    }

    /// Iterates over the paths of all keys.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.0.values().map(|key| key.path.as_str())
    }

    /// Iterates over all values as (key path, value name, data).
    pub fn values(&self) -> impl Iterator<Item = (&str, &str, &RegistryData)> {
        self.0
            .values()
            .flat_map(|key| key.values.values().map(|(name, data)| (key.path.as_str(), name.as_str(), data)))
    }

    /// Looks up a value by key path and value name, ignoring case.
    pub(crate) fn get(&self, key: &str, name: &str) -> Option<&RegistryData> {
        Some(&self.0.get(&key.to_lowercase())?.values.get(&name.to_lowercase())?.1)
    }

    /// Whether both registries have the same values, ignoring case.
    pub(crate) fn has_same_values(&self, other: &Registry) -> bool {
        self.values().count() == other.values().count()
            && other.values().all(|(key, name, data)| {
                self.get(key, name).is_some_and(|own| own.text.eq_ignore_ascii_case(&data.text))
            })
    }

    pub(super) fn create_key(&mut self, key: &str) {
        self.0
            .entry(key.to_lowercase())
            .or_insert_with(|| StoredRegistryKey { path: key.to_owned(), values: BTreeMap::new() });
    }

    pub(super) fn set_value(&mut self, key: &str, name: &str, data: Option<RegistryData>) {
        if data.is_some() {
            self.create_key(key);
        }
        let Some(key) = self.0.get_mut(&key.to_lowercase()) else { return };
        match data {
            Some(data) => key.values.insert(name.to_lowercase(), (name.to_owned(), data)),
            None => key.values.remove(&name.to_lowercase()),
        };
    }

    pub(super) fn retain_keys(&mut self, keeps: &dyn Fn(&str) -> bool) {
        self.0.retain(|_, key| keeps(&key.path));
    }

    /// Returns a copy with only the keys that `keeps` selects.
    pub(super) fn filtered(&self, keeps: &dyn Fn(&str) -> bool) -> Registry {
        let kept = self.0.iter().filter(|(_, key)| keeps(&key.path));
        Registry(kept.map(|(id, key)| (id.clone(), key.clone())).collect())
    }

    /// Returns a copy of the registry with only the key `root` and its subkeys.
    pub(super) fn subtree(&self, root: &str) -> Registry {
        self.filtered(&|key| is_at_or_below(key, root))
    }

    /// Renders the registry in the format of `reg export`.
    pub(super) fn to_reg_syntax(&self) -> String {
        let mut text = "Windows Registry Editor Version 5.00\r\n".to_owned();
        for key in self.0.values() {
            text += &format!("\r\n[HKEY_LOCAL_MACHINE\\{}]\r\n", key.path);
            for (name, data) in key.values.values() {
                text += &format!(
                    "{}={}\r\n",
                    if name.is_empty() { "@".to_owned() } else { quote_reg_string(name) },
                    data.to_reg_syntax()
                );
            }
        }
        text
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_dword_of_the_wrong_length_keeps_its_bytes() {
        let written = |data: ExportedData| RegistryData::from_exported(&data).unwrap().to_reg_syntax();
        let binary = |kind, bytes: &[u8]| ExportedData::Binary { kind, bytes: bytes.to_vec() };
        assert_eq!(written(binary(4, &[0x01, 0x02])), "hex(3):01,02");
        assert_eq!(written(binary(4, &[0x12, 0x34])), "hex(3):12,34");
        assert_eq!(written(binary(11, &[0x01, 0x02])), "hex(b):01,02");
        assert_eq!(written(ExportedData::Dword(102)), "dword:00000066");
    }
}
