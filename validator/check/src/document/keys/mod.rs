//! The table of all keys of an estate file. [`Key`] identifies a key, and its [`KeyInfo`] holds its metadata.
//!
//! Validation, `import`, `diff`, `redact`, `set`, `plan` and `serve` all use the table, and `docs/keys.md` is
//! generated from it.

mod fields;
mod form;
mod json;
mod listing;
mod row;
mod table;

pub use callboard_sim::model::effect::SettingEffect;
use callboard_sim::model::effect::{RuntimeProperty, SettingSideEffects};
pub(crate) use fields::field_names;
pub use form::{EnumCodes, NOT_SET_SENTINEL, StringKind, ValueType};
pub use listing::{ExportSource, source_of_unknown_fact};
pub use row::{ChangedBy, DefaultValue, KeyInfo, KeyKind};
pub use table::{Key, TableKind};

use crate::words::resource_types::ResourceType;

/// The key under which a table lists the keys that were not read from the real cluster. It has no [`KeyInfo`].
pub const UNREAD_KEYS_LIST_KEY: &str = "unknown";

/// Returns the name by which `TableKind` identifies the TOML table `key` nested in the table `parent`. That
/// is `key` itself, except for a top-level `[[service]]`, which must not be confused with `[[node.service]]`.
pub fn table_header<'a>(parent: &str, key: &'a str) -> &'a str {
    if parent.is_empty() && key == "service" { "called-service" } else { key }
}

impl Key {
    /// Returns the key's name in an estate file.
    pub const fn name(self) -> &'static str {
        self.row().name
    }

    /// Converts a value of this estate key to the number that Windows stores. A JSON null gives the key's
    /// default, if that is a fixed number.
    pub fn to_windows_number(self, stated: &serde_json::Value) -> Option<i64> {
        match stated {
            serde_json::Value::Null => self.row().default_number().map(i64::from),
            serde_json::Value::String(text) => self.row().value_type.to_windows_number(text),
            other => self.row().value_type.to_windows_number(&other.to_string()),
        }
    }

    /// Returns the side effects of changing this key on a running cluster. A misplaced key has none.
    pub fn side_effects_of_change(self, resource_type: ResourceType) -> SettingSideEffects {
        let row = self.row();
        let replaces = match self {
            Key::RolePersistentState | Key::ResourcePersistentState => Some(RuntimeProperty::PersistentState),
            Key::DefaultOwner => Some(RuntimeProperty::DefaultOwner),
            Key::PreferredOwners => Some(RuntimeProperty::PreferredOwners),
            Key::PossibleOwners => Some(RuntimeProperty::PossibleOwners),
            _ => None,
        };
        let applies = !self.is_misplaced_on(resource_type);
        SettingSideEffects {
            when_applied: if applies { row.takes_effect } else { SettingEffect::AppliesImmediately },
            overwritten_property: replaces,
            moves_files: applies
                && matches!(self, Key::SystemFolders | Key::DataFolders | Key::TempdbFolders),
        }
    }

    /// Returns whether the value can differ between two imports of a cluster that has not changed.
    #[doc(hidden)]
    pub fn is_volatile(self) -> bool {
        self.kind() == KeyKind::Reading
    }

    /// Returns whether it is certain that a resource of this type does not have the key.
    #[doc(hidden)]
    pub fn is_misplaced_on(self, resource_type: ResourceType) -> bool {
        let types = self.row().resource_types;
        let is_shared = match resource_type {
            ResourceType::Other => true,
            // callboard reads these keys on a related type too.
            ResourceType::GenericApplication => self == Key::ServiceName,
            ResourceType::GenericService => self == Key::CommandLine,
            ResourceType::FileServer => types.contains(&ResourceType::PhysicalDisk),
            ResourceType::SqlServerAgent => matches!(self, Key::InstanceName | Key::VirtualServerName),
            ResourceType::DistributedNetworkName => types.contains(&ResourceType::NetworkName),
            _ => false,
        };
        !types.is_empty() && !types.contains(&resource_type) && !is_shared
    }

    /// Finds the first estate key with this name in any table.
    pub fn find_in_any_table(name: &str) -> Option<Key> {
        TableKind::ALL.iter().find_map(|table| table.key(name))
    }
}

impl std::fmt::Display for Key {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.name())
    }
}

impl TableKind {
    /// Iterates over the keys of this table, in declaration order.
    pub fn keys(self) -> impl Iterator<Item = Key> {
        Key::ALL.iter().copied().filter(move |key| key.row().table == self)
    }
}

#[cfg(test)]
mod thorough_tests {
    use std::collections::BTreeSet;

    use serde_json::Value;

    use super::*;
    use crate::document::estate::EstateDocument;

    /// Recursively compares the fields of a document type with the rows of its table.
    fn assert_fields_match_rows(
        schema: &Value,
        document: &Value,
        table: TableKind,
        seen: &mut BTreeSet<TableKind>,
    ) {
        seen.insert(table);
        let fields = document["properties"].as_object().expect("a document has fields");
        for (name, field) in fields.iter().filter(|(name, _)| *name != "unknown") {
            let key = table.key(name);
            let key = key.unwrap_or_else(|| panic!("add a row for `{name}` to {table:?} in keys/table.rs"));
            if let ValueType::Table(inner) = key.row().value_type {
                let parent = if table == TableKind::Estate { "" } else { "other" };
                assert_eq!(
                    TableKind::from_header(table_header(parent, name)),
                    Some(inner),
                    "the header of {inner:?}"
                );
                let reference = field["$ref"].as_str().or(field["items"]["$ref"].as_str());
                let document = reference.and_then(|path| schema.pointer(path.trim_start_matches('#')));
                assert_fields_match_rows(schema, document.expect("the field holds a document"), inner, seen);
            }
        }
        for key in table.keys() {
            assert!(fields.contains_key(key.name()), "add a field for `{key}` to the document of {table:?}");
        }
    }

    #[test]
    fn each_field_of_an_estate_has_a_row_and_each_row_a_field() {
        let (schema, mut seen) = (schemars::schema_for!(EstateDocument), BTreeSet::new());
        assert_fields_match_rows(schema.as_value(), schema.as_value(), TableKind::Estate, &mut seen);
        assert_eq!(seen.into_iter().collect::<Vec<_>>(), TableKind::ALL);
    }

    #[test]
    fn a_default_is_a_value_that_the_key_accepts() {
        for row in Key::ALL.iter().map(|key| key.row()) {
            if let DefaultValue::Number(number) = row.default {
                let is_special = number == NOT_SET_SENTINEL && row.sentinel_meaning.is_some();
                assert!(row.value_type.accepts_number(number) || is_special, "{}", row.name);
            }
        }
    }
}
