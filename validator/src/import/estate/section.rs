//! One TOML table of the generated estate.

use std::collections::{BTreeMap, BTreeSet};

use crate::import::inventory::{Fact, Setting, Thing};

/// The keys that are written first, in this order; the others follow alphabetically.
const FIRST: [&str; 13] = [
    "name",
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
    "availability-mode",
    "failover-mode",
];

#[derive(Debug, Default)]
pub(super) struct Section {
    /// The table header, such as `[[node]]`; empty for the top of the file.
    pub(super) heading: &'static str,
    /// The source of the table's object, as `file:line`.
    pub(super) at: String,
    pub(super) keys: BTreeMap<String, Fact>,
    pub(super) unknown: BTreeSet<String>,
}

impl Section {
    pub(super) fn new(heading: &'static str, at: &str) -> Section {
        Section { heading, at: at.to_owned(), ..Section::default() }
    }

    /// Creates a table with an object's name and those of its facts that are estate keys.
    pub(super) fn of(heading: &'static str, thing: &Thing) -> Section {
        let mut section = Section { keys: thing.facts.clone(), ..Section::new(heading, &thing.at) };
        section.keys.retain(|key, _| key.starts_with(char::is_lowercase));
        section.put_text("name", thing.names.last().map(String::as_str));
        section
    }

    pub(super) fn put(&mut self, key: &str, value: Setting) {
        self.keys.insert(key.to_owned(), Fact { value, at: self.at.clone() });
    }

    pub(super) fn put_text(&mut self, key: &str, text: Option<&str>) {
        if let Some(text) = text {
            self.put(key, Setting::text(text));
        }
    }

    /// Marks each of these keys as unknown unless a file states it.
    pub(super) fn needs(&mut self, keys: &[&str]) {
        self.unknown
            .extend(keys.iter().filter(|key| !self.keys.contains_key(**key)).map(|key| (*key).to_owned()));
    }

    /// Whether the estate format allows `unknown` in this table.
    pub(super) fn can_say_unknown(&self) -> bool {
        ["", "[cluster]", "[quorum]", "[[network]]", "[[node]]", "[[group]]", "[[resource]]"]
            .contains(&self.heading)
    }

    /// Renders the table as lines, each paired with its key so that a finding can be traced back.
    pub(super) fn lines(&self) -> Vec<(&str, String)> {
        let says_nothing = |key: &str, value: &Setting| match value {
            Setting::List(items) => {
                items.is_empty() && !["file", "dcom-access", "service-principal-name", "nodes"].contains(&key)
            }
            value => *value == Setting::LeftOut,
        };
        let mut lines: Vec<(&str, String)> = self
            .keys
            .iter()
            .filter(|(key, fact)| !says_nothing(key, &fact.value))
            .map(|(key, Fact { value, at })| {
                let source = if matches!(value, Setting::Times(..)) {
                    format!(" # measured: {}", at.replace(char::is_control, " "))
                } else {
                    String::new()
                };
                (key.as_str(), format!("{key} = {value}{source}"))
            })
            .collect();
        lines.sort_by_key(|(key, _)| FIRST.iter().position(|first| first == key).unwrap_or(FIRST.len()));
        if !self.unknown.is_empty() {
            lines.push((
                "unknown",
                format!("unknown = {}", Setting::List(self.unknown.iter().cloned().collect())),
            ));
        }
        if !self.heading.is_empty() && !lines.is_empty() {
            lines.splice(..0, [("", String::new()), ("", self.heading.to_owned())]);
        }
        lines
    }
}
