//! The configuration file that Setup puts on each node, which a typed estate need not list.

use callboard_sim::model::version::ssis_versions_of_service;

use super::configuration::of_setup;
use crate::object::{list_items, text_or_empty};
use crate::{ClusterDescription, Key, Kind, Setting, TextFile, Volume};

#[doc(hidden)]
impl ClusterDescription {
    /// Lists the paths of Setup's files that a typed node leaves out. An export says itself what it has found.
    pub fn assumed_setup_files(&self, node: &str) -> Vec<String> {
        let volume = Volume::Local(node.to_owned());
        let services = list_items(self.value(node, Key::Services)).iter();
        let versions = services.filter_map(|service| {
            ssis_versions_of_service(text_or_empty(&service[Key::InstalledService])).next()
        });

        let mut paths = Vec::from_iter(versions.map(|version| self.file_of_setup(node, version)));
        paths.retain(|path| !self.lists_file(&volume, path) && self.was_looked_for(&volume, path).is_none());
        paths
    }

    /// Adds the assumed files that `other` lists, so that a plan edits them and its rollback restores them.
    pub fn with_setup_files_of(mut self, other: &ClusterDescription) -> ClusterDescription {
        for node in self.names(Kind::Node) {
            let volume = Volume::Local(node.clone());
            for path in self.assumed_setup_files(&node).iter().filter(|path| other.lists_file(&volume, path))
            {
                self.put_file(&volume, path, TextFile { text: of_setup(), is_utf16: false });
            }
        }
        self
    }

    fn lists_file(&self, volume: &Volume, path: &str) -> bool {
        self.file_or_folder_value(&Setting::File(volume.clone(), path.to_owned())).is_some()
    }
}
