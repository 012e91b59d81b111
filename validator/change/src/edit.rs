//! Edits a description without simulating the change, to make a desired estate.

use callboard_check::check;
use callboard_check::document::keys::Key;
use callboard_check::finding::Finding;
use callboard_check::finding::suggestion::corrected;
use callboard_check::source::text::encode;
use serde_json::Value as Json;

use super::description::{ClusterDescription, Kind};
use super::estate_files::{ESTATE_FILE, FileSharing, WrittenEstate};
use super::object::find_or_insert_table;
use crate::settings::edits::StatedSettings;

impl ClusterDescription {
    /// Returns a copy with another value of a key on the named object. Null removes the key. `None` if the
    /// present value was not read.
    pub fn with_value(&self, name: &str, key: Key, value: Json) -> Option<ClusterDescription> {
        let mut next = self.clone();
        next.set_value(name, key, value);
        (!self.is_marked_unknown(name, key)).then_some(next)
    }

    /// Returns a copy with another value of a key of a service, which is installed on the node if necessary.
    /// `None` if the services of the node were not read.
    pub fn with_service_value(
        &self,
        node: &str,
        service: &str,
        key: Key,
        value: Json,
    ) -> Option<ClusterDescription> {
        let mut next = self.clone();
        let services = &mut next.table_mut(Kind::Node, node)[Key::Services];
        find_or_insert_table(services, Key::InstalledService, service)[key] = value;
        (!self.is_marked_unknown(node, Key::Services)).then_some(next)
    }

    /// Returns a copy with the automatic fixes of the findings that `is_wanted` selects.
    pub fn with_suggestions(&self, is_wanted: impl Fn(&Finding) -> bool) -> Option<ClusterDescription> {
        let (WrittenEstate { mut files, .. }, report) = self
            .write_and_validate_with(FileSharing::SameContentAndPath, |files, name| {
                check::estate(files, name)
            });
        for file in corrected(&report, is_wanted) {
            files.0.insert(file.name, encode(&file.after, file.encoding));
        }
        Some(ClusterDescription::read(&files, ESTATE_FILE)?.with_shortcuts(!self.forbids_shortcuts))
    }
}

#[doc(hidden)]
impl ClusterDescription {
    /// Marks an estate of a plan whose desired estate a user wrote. Such a plan changes Active Directory account by
    /// account, and gives an edit only the steps that can make it.
    pub fn with_user_edits(self, has_user_edits: bool) -> ClusterDescription {
        ClusterDescription { has_user_edits, ..self }
    }

    pub fn has_user_edits(&self) -> bool {
        self.has_user_edits
    }

    pub fn stated_settings(&self) -> StatedSettings {
        StatedSettings::read(&self.files(), ESTATE_FILE)
    }
}
