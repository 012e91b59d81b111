//! Compares the package stores that the configuration files list before and after a change.

use callboard_check::survey::paths::is_same_setup_path;
use callboard_check::words::names::same_name;
use callboard_sim::model::ids::NodeId;
use callboard_sim::model::storage::{self, Store, StoreKind};
use callboard_sim::model::version::{SSIS_RELEASE_NAMES, SqlVersion};
use callboard_sim::second_hop::target::StoreTarget;

use super::stores::{PackageFolder, ServedFolder, is_made_by_setup};
use crate::{Key, Kind, LiveCluster, Volume};

/// An entry of the model's list of stores, by the names that stay the same during a change.
pub struct ListedStore {
    /// The name for users, such as `D:\Packages on N1` or `msdb of SQLV1`.
    pub name: String,
    /// Whether the store may hold packages that somebody would miss.
    pub can_be_lost: bool,
    /// Whether a checkpoint keeps SSIS from reading the file that lists the store.
    pub is_overridden: bool,
    /// The server of an msdb, if it is outside the estate and looks like a typo.
    pub doubtful_server: Option<String>,
    /// `None` for an msdb.
    pub(super) folder: Option<ServedFolder>,
    /// The resource of a clustered instance, which keeps its msdb under another network name.
    instance: Option<String>,
}

impl ListedStore {
    pub fn folder(&self) -> Option<&PackageFolder> {
        self.folder.as_ref().map(|served| &served.folder)
    }

    /// Whether SSIS serves the store, or would. A folder inside the cluster must be known to exist.
    pub fn is_working(&self) -> bool {
        !self.is_overridden
            && self.folder.as_ref().is_none_or(|own| own.exists || own.folder.volume.is_none())
    }

    pub fn is_same(&self, other: &ListedStore) -> bool {
        match self.folder().zip(other.folder()) {
            Some((own, other)) => own.is_same(other),
            None => {
                same_name(&self.name, &other.name)
                    || self.instance.is_some() && self.instance == other.instance
            }
        }
    }
}

#[doc(hidden)]
impl LiveCluster {
    pub fn listed_stores(&self) -> Vec<ListedStore> {
        let estate = self.estate();
        let mut all = Vec::new();
        for (id, store) in estate.stores.pairs() {
            let Some(listing) = &store.listing else { continue };
            let folder = self.locate_folder(store, &listing.title, installation_with(store));
            let place = folder.as_ref().map(|served| &served.folder);
            let instance = if let StoreKind::ClusteredMsdb(sql) = store.kind { Some(sql) } else { None };

            all.push(ListedStore {
                name: place
                    .map_or_else(|| StoreTarget::of_store(estate, id).name(estate), ToString::to_string),
                can_be_lost: store.matters()
                    && (!store.is_missing() || place.is_some_and(|own| self.was_never_looked_for(own)))
                    && place.is_none_or(|own| self.may_be_used(own)),
                is_overridden: listing.is_overridden,
                doubtful_server: doubtful_server_of(store),
                folder,
                instance: instance.map(|sql| estate.resources[sql].name.clone()),
            });
        }
        all
    }

    /// Lists the stores that no file lists after a change, or only a file that a new checkpoint overrides.
    pub fn stores_dropped_in(&self, changed: &LiveCluster) -> Vec<ListedStore> {
        let after = changed.listed_stores();
        let mut dropped = self.listed_stores();
        dropped.retain(|old| {
            !after.iter().any(|new| new.is_same(old) && (old.is_overridden || !new.is_overridden))
        });
        dropped
    }

    /// An estate that says nothing about the folders of a node does not show that one of them is absent.
    fn was_never_looked_for(&self, folder: &PackageFolder) -> bool {
        let Some(Volume::Local(node)) = &folder.volume else { return false };
        let table = self.description.get(Kind::Node, node);
        table[Key::NodeFolders].is_null() && table[Key::NodeLookedFor].is_null()
    }

    /// Setup's folder counts as used only if it is known to hold packages, and any other unless it is known to be empty.
    fn may_be_used(&self, PackageFolder { volume, path }: &PackageFolder) -> bool {
        let Some(volume) = volume else { return true };
        let table = self.description.folder_table(volume, path);
        let is_unread = table[Key::FolderPackages].is_null() && table[Key::PackageCount].is_null();
        !self.description.package_files(volume, path).is_empty() || is_unread && !is_made_by_setup(path)
    }
}

fn doubtful_server_of(store: &Store) -> Option<String> {
    let StoreKind::UnlistedMsdb(instance) = &store.kind else { return None };
    instance.similar.is_some().then(|| instance.to_string())
}

/// Returns the node and the version whose Setup has made a folder.
fn installation_with(store: &Store) -> Option<(NodeId, SqlVersion)> {
    let StoreKind::Folder { volume: storage::Volume::Local(node), path, .. } = &store.kind else {
        return None;
    };
    let mut versions = SSIS_RELEASE_NAMES.iter().map(|release| release.version);
    Some((*node, versions.find(|version| is_same_setup_path(path, &version.default_packages_folder()))?))
}
