//! Reads and edits the configuration files that an estate lists under `[[share]]`.

use serde_json::Value as Json;

use super::object::{list_items, list_items_mut};
use super::storage::{entry_has_path, path_of_entry};
use super::{ClusterDescription, Key, Kind, TextFile};

#[doc(hidden)]
impl ClusterDescription {
    pub fn file_on_share(&self, path: &str) -> Option<&TextFile> {
        self.stored_file(self.share_entry(path)?)
    }

    /// Whether `other` has the file at a path with the same content and readers, or lacks it too.
    pub fn has_same_file_on_share(&self, other: &ClusterDescription, path: &str) -> bool {
        let [own, others] = [self, other]
            .map(|side| side.share_entry(path).map(|file| (&file[Key::FileFrom], &file[Key::FileReaders])));
        own == others
    }

    /// Lists the paths of the files that `other` has changed, if the shares differ in nothing else.
    pub fn files_edited_on_shares<'a>(&'a self, other: &ClusterDescription) -> Option<Vec<&'a str>> {
        let paths = self.share_entries().map(path_of_entry);
        let edited = Vec::from_iter(paths.filter(|path| !self.has_same_file_on_share(other, path)));
        (self.shares_without_contents() == other.shares_without_contents()).then_some(edited)
    }

    /// Replaces the content of a file that a share lists.
    pub(super) fn edit_file_on_share(&mut self, path: &str, file: TextFile) {
        let content = self.store_file(file);
        let shares = list_items_mut(&mut self.table_mut(Kind::Estate, "")[Key::Shares]);
        if let Some(entry) = entries_mut(shares).find(|entry| entry_has_path(entry, path)) {
            entry[Key::FileFrom] = content;
        }
    }

    fn share_entries(&self) -> impl Iterator<Item = &Json> {
        list_items(self.value("", Key::Shares)).iter().flat_map(|share| list_items(&share[Key::ShareFiles]))
    }

    fn share_entry(&self, path: &str) -> Option<&Json> {
        self.share_entries().find(|entry| entry_has_path(entry, path))
    }

    fn shares_without_contents(&self) -> Vec<Json> {
        let mut shares = list_items(self.value("", Key::Shares)).to_vec();
        entries_mut(&mut shares).for_each(|entry| entry[Key::FileFrom] = Json::Null);
        shares
    }
}

fn entries_mut(shares: &mut [Json]) -> impl Iterator<Item = &mut Json> {
    shares.iter_mut().filter_map(|share| share.get_mut(Key::ShareFiles.name())?.as_array_mut()).flatten()
}
