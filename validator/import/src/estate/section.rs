//! One TOML table of the generated estate.

use std::collections::{BTreeMap, BTreeSet};

use crate::inventory::{Fact, FactValue, InventoryObject};

/// The keys that are written first in a TOML table, in this order. The others follow alphabetically.
const KEYS_WRITTEN_FIRST: [&str; 15] = [
    "name",
    "kind",
    "windows-server",
    "resource",
    "path",
    "to",
    "type",
    "group",
    "owner-node",
    "depends-on",
    "availability-group",
    "replica-server-name",
    "host",
    "availability-mode",
    "failover-mode",
];

#[derive(Debug, Default)]
pub(super) struct EstateSection {
    /// The table header, such as `[[node]]`; empty for the top of the file.
    pub(super) header: &'static str,
    /// The place in the exports that this TOML table comes from, as `file:line`.
    pub(super) source_file_and_line: String,
    pub(super) keys: BTreeMap<String, Fact>,
    pub(super) unknown_keys: BTreeSet<String>,
    /// The further keys that are written even if their list is empty.
    pub(super) stated_if_empty: &'static [&'static str],
}

impl EstateSection {
    pub(super) fn new(heading: &'static str, at: &str) -> EstateSection {
        EstateSection { header: heading, source_file_and_line: at.to_owned(), ..EstateSection::default() }
    }

    /// Creates a TOML table with a cluster object's name and those of its imported properties that are estate
    /// keys.
    pub(super) fn from_object(heading: &'static str, object: &InventoryObject) -> EstateSection {
        let mut section =
            EstateSection { keys: object.facts.clone(), ..EstateSection::new(heading, &object.at) };
        section.keys.retain(|key, _| key.starts_with(char::is_lowercase));
        section.set_text("name", object.names.last().map(String::as_str));
        section
    }

    pub(super) fn set_value(&mut self, key: &str, value: FactValue) {
        self.keys.insert(key.to_owned(), Fact { value, at: self.source_file_and_line.clone() });
    }

    pub(super) fn set_text(&mut self, key: &str, text: Option<&str>) {
        if let Some(text) = text {
            self.set_value(key, FactValue::from_text(text));
        }
    }

    /// Adds each of these keys to the table's `unknown` list, unless it has a value.
    pub(super) fn mark_unknown_if_missing(&mut self, keys: &[&str]) {
        self.unknown_keys
            .extend(keys.iter().filter(|key| !self.keys.contains_key(**key)).map(|key| (*key).to_owned()));
    }

    /// Whether the estate format allows the key `unknown` in this TOML table.
    pub(super) fn can_mark_keys_unknown(&self) -> bool {
        ["", "[cluster]", "[quorum]", "[[network]]", "[[node]]", "[[group]]", "[[resource]]"]
            .contains(&self.header)
    }

    /// Renders the TOML table as lines, each paired with its key so that a validation error can be traced to
    /// the key.
    pub(super) fn to_toml_lines(&self) -> Vec<(&str, String)> {
        let is_omitted = |key: &str, value: &FactValue| match value {
            FactValue::List(items) => {
                items.is_empty()
                    && !self.stated_if_empty.contains(&key)
                    && !["looked-for", "dcom-access", "service-principal-name", "nodes"].contains(&key)
            }
            value => *value == FactValue::LeftOut,
        };
        let mut lines: Vec<(&str, String)> = self
            .keys
            .iter()
            .filter(|(key, fact)| !is_omitted(key, &fact.value))
            .flat_map(|(key, fact)| to_lines(key, fact).into_iter().map(|line| (key.as_str(), line)))
            .collect();
        lines.sort_by_key(|(key, _)| {
            KEYS_WRITTEN_FIRST.iter().position(|first| first == key).unwrap_or(KEYS_WRITTEN_FIRST.len())
        });
        if !self.unknown_keys.is_empty() {
            lines.push((
                "unknown",
                format!("unknown = {}", FactValue::List(self.unknown_keys.iter().cloned().collect())),
            ));
        }
        if !self.header.is_empty() && !lines.is_empty() {
            lines.splice(..0, [("", String::new()), ("", self.header.to_owned())]);
        }
        lines
    }
}

fn to_lines(key: &str, Fact { value, at }: &Fact) -> Vec<String> {
    match value {
        FactValue::Times(..) => {
            vec![format!("{key} = {value} # measured: {}", at.replace(char::is_control, " "))]
        }
        FactValue::Tables(tables) => {
            let items = tables.iter().map(|table| format!("  {table},"));
            [format!("{key} = [")].into_iter().chain(items).chain(["]".to_owned()]).collect()
        }
        _ => vec![format!("{key} = {value}")],
    }
}
