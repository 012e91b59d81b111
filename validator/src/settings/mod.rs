//! The settings in which two estates differ, whether or not a simulation shows an effect.

mod meaning;
mod stated;

use std::collections::BTreeSet;

use crate::source::files::Files;
use stated::Thing;

/// A setting that two estates state differently.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangedSetting {
    /// What has it, such as `cluster` or `node N1, service ClusSvc`; `estate` for the top of the file.
    pub object: String,
    /// Its key; nothing where only one estate has the object.
    pub key: Option<String>,
    /// Its value in the first estate, if that states one.
    pub a: Option<String>,
    /// Its value in the second.
    pub b: Option<String>,
}

/// Compares what two estates and their files state. Spelling, units and the order of tables make no difference.
/// What can't be read states nothing: [`crate::check::estate`] reports it.
pub fn differences(files: &dyn Files, a: &str, b: &str) -> Vec<ChangedSetting> {
    let mut changed = Vec::new();
    compare("", &stated::read(files, a), &stated::read(files, b), &mut changed);
    changed
}

fn compare(object: &str, a: &Thing, b: &Thing, changed: &mut Vec<ChangedSetting>) {
    for key in a.settings.keys().chain(b.settings.keys()).collect::<BTreeSet<_>>() {
        let (a, b) = (a.settings.get(key), b.settings.get(key));
        if a.map(|value| &value.meaning) != b.map(|value| &value.meaning) {
            let [a, b] = [a, b].map(|value| value.map(|value| value.written.clone()));
            let object = if object.is_empty() { "estate" } else { object };
            changed.push(ChangedSetting { object: object.to_owned(), key: Some(key.clone()), a, b });
        }
    }
    let empty = Thing::default();
    for identity in a.parts.keys().chain(b.parts.keys()).collect::<BTreeSet<_>>() {
        let (a, b) = (a.parts.get(identity), b.parts.get(identity));
        let part = a.or(b).expect("the identity is from one of them");
        let object = if object.is_empty() { part.label.clone() } else { format!("{object}, {}", part.label) };
        if part.is_listed && a.is_some() != b.is_some() {
            let [a, b] = [a, b].map(|part| part.map(|_| "present".to_owned()));
            changed.push(ChangedSetting { object, key: None, a, b });
        } else {
            compare(&object, a.unwrap_or(&empty), b.unwrap_or(&empty), changed);
        }
    }
}
