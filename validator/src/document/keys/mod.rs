//! The keys of an estate. [`Key`] names one, and its [`Row`] holds all that is known of it.
//!
//! Reading, import, `diff`, `redact`, `set`, `plan` and `serve` ask the row. `docs/keys.md` is generated from the table.

mod fields;
mod form;
mod listing;
mod row;
mod table;

pub use callboard_sim::model::effect::Effect;
pub(crate) use fields::of;
pub use form::{Codes, Form, Meaning, NOT_SET};
pub use listing::{Listing, reading_command};
pub use row::{ChangedBy, DefaultValue, Row};
pub use table::{Key, TableKind};

impl Key {
    /// The key as an estate writes it.
    pub const fn name(self) -> &'static str {
        self.row().name
    }

    /// The first key of this name in any table.
    pub(crate) fn in_any_table(name: &str) -> Option<Key> {
        TableKind::ALL.iter().find_map(|table| table.key(name))
    }
}

impl std::fmt::Display for Key {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.name())
    }
}

impl TableKind {
    /// Its keys, in the order of the table.
    pub fn keys(self) -> impl Iterator<Item = Key> {
        Key::ALL.iter().copied().filter(move |key| key.row().table == self)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use serde_json::Value;

    use super::*;
    use crate::document::estate::EstateDocument;

    /// Compares the fields of a document type with the rows of its table, and goes on with the tables in it.
    fn compare(schema: &Value, document: &Value, table: TableKind, seen: &mut BTreeSet<TableKind>) {
        seen.insert(table);
        let fields = document["properties"].as_object().expect("a document has fields");
        for (name, field) in fields.iter().filter(|(name, _)| *name != "unknown") {
            let key = table.key(name);
            let key = key.unwrap_or_else(|| panic!("add a row for `{name}` to {table:?} in keys/table.rs"));
            if let Form::Table(inner) = key.row().form {
                assert_eq!(TableKind::of_header(name), Some(inner), "the header of {inner:?}");
                let reference = field["$ref"].as_str().or(field["items"]["$ref"].as_str());
                let document = reference.and_then(|path| schema.pointer(path.trim_start_matches('#')));
                compare(schema, document.expect("the field holds a document"), inner, seen);
            }
        }
        for key in table.keys() {
            assert!(fields.contains_key(key.name()), "add a field for `{key}` to the document of {table:?}");
        }
    }

    #[test]
    fn each_field_of_an_estate_has_a_row_and_each_row_a_field() {
        let (schema, mut seen) = (schemars::schema_for!(EstateDocument), BTreeSet::new());
        compare(schema.as_value(), schema.as_value(), TableKind::Estate, &mut seen);
        assert_eq!(seen.into_iter().collect::<Vec<_>>(), TableKind::ALL);
    }

    #[test]
    fn a_default_is_a_value_that_the_key_accepts() {
        for row in Key::ALL.iter().map(|key| key.row()) {
            if let DefaultValue::Number(number) = row.default {
                let is_special = number == NOT_SET && row.not_set.is_some();
                assert!(row.form.accepts(number) || is_special, "{}", row.name);
            }
        }
    }
}
