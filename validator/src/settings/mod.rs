//! Compares the settings of two estates, whether or not a difference affects a simulation.

mod meaning;
mod stated;

use std::collections::BTreeSet;

use crate::source::files::Files;
use stated::SettingsTable;

/// A setting that two estates state differently.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangedSetting {
    /// The object that has the setting, such as `cluster` or `node N1, service ClusSvc`. `estate` for
    /// top-level keys.
    pub object: String,
    /// The key of the setting that differs between two estates. `None` if only one of them has the whole
    /// object, such as a node.
    pub key: Option<String>,
    /// The setting's value in the first of the two compared estates, if it is set there.
    pub a: Option<String>,
    /// The setting's value in the second of the two compared estates, if it is set there.
    pub b: Option<String>,
    /// The availability group, role or resource that `object` names, and the rest of `object`.
    #[doc(hidden)]
    pub holder: Option<(String, String)>,
}

/// Compares two estates and the files that they refer to, ignoring spelling, units and table order. An
/// unreadable file counts as empty; [`crate::check::estate`] reports it.
pub fn differences(files: &dyn Files, a: &str, b: &str) -> Vec<ChangedSetting> {
    let mut changed = Vec::new();
    push_differences("", &stated::read_settings(files, a), &stated::read_settings(files, b), &mut changed);
    changed
}

/// Returns the registry exports and configuration files that an estate refers to.
#[doc(hidden)]
pub fn named_files(files: &dyn Files, estate: &str) -> BTreeSet<String> {
    stated::read_settings(files, estate).named_files
}

fn push_differences(object: &str, a: &SettingsTable, b: &SettingsTable, changed: &mut Vec<ChangedSetting>) {
    let holder = &a.holder;
    for key in a.settings.keys().chain(b.settings.keys()).collect::<BTreeSet<_>>() {
        let (a, b) = (a.settings.get(key), b.settings.get(key));
        if a.map(|value| &value.comparison_form) != b.map(|value| &value.comparison_form) {
            let [a, b] = [a, b].map(|value| value.map(|value| value.display_form.clone()));
            let object = if object.is_empty() { "estate" } else { object };
            changed.push(ChangedSetting {
                object: object.to_owned(),
                key: Some(key.clone()),
                a,
                b,
                holder: holder.clone(),
            });
        }
    }
    let empty = SettingsTable::default();
    for identity in a.subtables.keys().chain(b.subtables.keys()).collect::<BTreeSet<_>>() {
        let (a, b) = (a.subtables.get(identity), b.subtables.get(identity));
        let part = a.or(b).expect("the identity is from one of them");
        let object = if object.is_empty() { part.label.clone() } else { format!("{object}, {}", part.label) };
        if part.is_array_entry && a.is_some() != b.is_some() {
            let [a, b] = [a, b].map(|part| part.map(|_| "present".to_owned()));
            changed.push(ChangedSetting { object, key: None, a, b, holder: part.holder.clone() });
        } else {
            push_differences(&object, a.unwrap_or(&empty), b.unwrap_or(&empty), changed);
        }
    }
}
