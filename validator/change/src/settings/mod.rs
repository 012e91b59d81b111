//! Compares the settings of two estates, whether or not a difference affects a simulation.

#[doc(hidden)]
pub mod edits;
mod meaning;
mod stated;

use std::collections::BTreeSet;

use callboard_check::document::keys::Key;
use callboard_check::source::files::Files;

use edits::StatedSettings;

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
    pub holder: Option<(String, String)>,
    /// The top-level key under which `object` lies.
    #[doc(hidden)]
    pub section: Option<Key>,
}

/// Compares two estates and the files that they refer to, ignoring spelling, units and table order. An
/// unreadable file counts as empty; [`callboard_check::check::estate`] reports it.
pub fn differences(files: &dyn Files, a: &str, b: &str) -> Vec<ChangedSetting> {
    let edits = StatedSettings::read(files, a).edits_to(&StatedSettings::read(files, b));
    edits.into_iter().map(|edit| edit.setting).collect()
}

/// Returns the registry exports and configuration files that an estate refers to.
pub fn named_files(files: &dyn Files, estate: &str) -> BTreeSet<String> {
    stated::read_settings(files, estate).named_files
}
