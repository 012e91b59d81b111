//! Finds the differences between the settings of two estates, each with its key and kind.

use std::collections::BTreeSet;

use callboard_check::document::keys::{Key, KeyKind};
use callboard_check::source::files::Files;

use super::ChangedSetting;
use super::meaning::ComparableValue;
use super::stated::{SettingsTable, read_settings};

/// The settings that one estate states.
pub struct StatedSettings(SettingsTable);

/// A difference between two estates.
#[derive(Debug, Clone)]
pub struct Edit {
    pub setting: ChangedSetting,
    /// The key that differs, or the one that lists an added or removed table. `None` for what the table of keys
    /// does not hold, such as a registry value.
    pub key: Option<Key>,
    pub kind: KeyKind,
    /// The top-level key under which the difference lies.
    pub section: Option<Key>,
    /// The labels of the tables that lead to the object, the outermost first.
    pub path: Vec<String>,
    /// The name of the object, without its kind.
    pub name: String,
    /// The other settings of an added or removed table, each as its key and value.
    pub values: Vec<String>,
    /// Whether one estate states the default, and the other omits the key.
    pub is_default: bool,
    /// Whether the first and the second estate list the key as not read.
    pub is_unread: [bool; 2],
}

impl StatedSettings {
    pub(crate) fn read(files: &dyn Files, estate: &str) -> StatedSettings {
        StatedSettings(read_settings(files, estate))
    }

    /// Returns all differences except those of readings.
    pub fn edits_to(&self, other: &StatedSettings) -> Vec<Edit> {
        let mut edits = Vec::new();
        Pair { path: Vec::new(), section: None, kind: KeyKind::Setting, tables: [&self.0, &other.0] }
            .compare(&mut edits);
        edits
    }
}

/// The tables that two estates have for one object.
struct Pair<'a> {
    path: Vec<String>,
    section: Option<Key>,
    /// The kind of the table itself, and of those of its entries that are no keys.
    kind: KeyKind,
    tables: [&'a SettingsTable; 2],
}

impl Pair<'_> {
    fn compare(&self, edits: &mut Vec<Edit>) {
        let [a, b] = self.tables;
        let names = BTreeSet::from_iter(a.settings.keys().chain(b.settings.keys()));
        edits.extend(
            names.into_iter().filter(|name| self.differs(name)).filter_map(|name| self.edit_of_value(name)),
        );

        let empty = SettingsTable::default();
        for identity in BTreeSet::from_iter(a.subtables.keys().chain(b.subtables.keys())) {
            let found = self.tables.map(|table| table.subtables.get(identity));
            let part = found[0].or(found[1]).expect("the identity is from one of them");
            let inner = Pair {
                path: self.path.iter().chain([&part.label]).cloned().collect(),
                section: self.section.or(part.key),
                kind: part.key.map_or(self.kind, Key::kind),
                tables: found.map(|table| table.unwrap_or(&empty)),
            };

            let is_present = found.map(|table| table.is_some());
            if !part.is_array_entry || is_present == [true, true] {
                inner.compare(edits);
            } else if inner.kind != KeyKind::Reading {
                edits.push(inner.edit_of_table(part, is_present));
            }
        }
    }

    fn differs(&self, name: &str) -> bool {
        let [a, b] = self.tables.map(|table| table.settings.get(name).map(|value| &value.comparison_form));
        a != b
    }

    /// A growth in percent is stated in MB, rounded up, so it follows the size of the log file.
    fn grows_by_same_percentage(&self) -> bool {
        let grows_by = |table: &SettingsTable, percent: u64| {
            let number = |key: Key| table.settings.get(key.name())?.comparison_form.parse::<u64>().ok();
            let sizes = number(Key::LogSizeMb).zip(number(Key::LogGrowthMb));
            sizes.is_some_and(|(size, growth)| {
                size.saturating_mul(percent).div_ceil(100).abs_diff(growth) <= 1
            })
        };
        self.differs(Key::LogSizeMb.name())
            && (1..=100).any(|percent| self.tables.iter().all(|table| grows_by(table, percent)))
    }

    fn edit_of_value(&self, name: &str) -> Option<Edit> {
        let values = self.tables.map(|table| table.settings.get(name));
        let key = self.tables.iter().find_map(|table| table.kind?.key(name));
        let kind = match key {
            Some(Key::LogGrowthMb) if self.grows_by_same_percentage() => KeyKind::Reading,
            Some(key) => key.kind(),
            None if self.section == Some(Key::Checkpoints) => Key::CheckpointCopy.kind(),
            None => self.kind,
        };

        let [a, b] = values.map(|value| value.map(|value| value.display_form.clone()));
        let object = if self.path.is_empty() { "estate".to_owned() } else { self.path.join(", ") };
        (kind != KeyKind::Reading).then(|| Edit {
            setting: ChangedSetting {
                object,
                key: Some(name.to_owned()),
                a,
                b,
                holder: self.tables[0].holder.clone(),
                section: self.section,
            },
            key,
            kind,
            section: self.section.or(key),
            path: self.path.clone(),
            name: self.tables[0].name.clone(),
            values: Vec::new(),
            is_default: values.iter().flatten().all(|value| value.is_default_of(key)),
            is_unread: values.map(|value| value.is_some_and(ComparableValue::is_unknown)),
        })
    }

    fn edit_of_table(self, table: &SettingsTable, is_present: [bool; 2]) -> Edit {
        let [a, b] = is_present.map(|is_present| is_present.then(|| "present".to_owned()));
        Edit {
            setting: ChangedSetting {
                object: self.path.join(", "),
                key: None,
                a,
                b,
                holder: table.holder.clone(),
                section: self.section,
            },
            key: table.key,
            kind: self.kind,
            section: self.section,
            path: self.path,
            name: table.name.clone(),
            values: list_values(table),
            is_default: false,
            is_unread: [false; 2],
        }
    }
}

fn list_values(table: &SettingsTable) -> Vec<String> {
    let mut values = Vec::new();
    for (key, value) in &table.settings {
        if !value.is_unknown() && !value.comparison_form.is_empty() && value.display_form != table.name {
            values.push(format!("{key} = {}", value.display_form));
        }
    }
    for inner in table.subtables.values() {
        values.push(inner.label.clone());
        values.extend(list_values(inner));
    }
    values
}
