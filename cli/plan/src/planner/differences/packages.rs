//! Finds the SSIS packages that must be copied: off a disk before it leaves its role, and to a new store.

use callboard_sim::second_hop::target::StoreTarget;
use callboard_text::phrases::join_list;
use callboard_validator::change::ssis::listed::ListedStore;
use callboard_validator::change::ssis::stores::{PackageFolder, StoreMove};
use callboard_validator::change::{
    AVAILABLE_STORAGE, ClusterDescription, Key, Kind, LiveCluster, Setting, Volume,
};
use callboard_validator::words::names::same_name;

use super::Differences;
use crate::planner::addresses::property_setting;

/// A folder with packages on a retired disk, and a folder that has one of them in the desired estate.
pub(in crate::planner) struct PackageCopy {
    pub(in crate::planner) disk: String,
    pub(in crate::planner) from: String,
    pub(in crate::planner) volume: Volume,
    pub(in crate::planner) to: String,
}

/// Iterates over the folders that have packages.
fn package_folders(estate: &ClusterDescription) -> impl Iterator<Item = (Volume, String)> {
    let disks = estate.names(Kind::Resource).into_iter().map(Volume::Disk);
    let volumes = disks.chain(estate.names(Kind::Node).into_iter().map(Volume::Local));
    volumes.flat_map(|volume| estate.file_and_folder_settings(&volume)).filter_map(|setting| match setting {
        Setting::Folder(volume, path) if !estate.packages(&volume, &path).is_empty() => Some((volume, path)),
        _ => None,
    })
}

/// Names the folders that packages come from. A path that several nodes have stands once.
pub fn describe_sources(moved: &StoreMove) -> String {
    let describe = |folders: &[PackageFolder]| {
        let nodes = folders[1..].iter().filter_map(|folder| Some(folder.volume.as_ref()?.name().to_owned()));
        join_list(std::iter::once(folders[0].to_string()).chain(nodes), "and")
    };
    join_list(moved.from.chunk_by(|one, next| one.path == next.path).map(describe), "and")
}

fn describe_manual_copy(store: &ListedStore, heir: &str) -> String {
    format!("Before you start, copy the packages in {} to {heir}, with dtutil /COPY.", store.name)
}

/// Asks a person to save the packages of a store that no step copies, in one that SSIS serves at the `end`.
pub(in crate::planner) fn describe_rescue(lost: &ListedStore, end: &LiveCluster) -> String {
    let mut heirs = end.listed_stores();
    heirs.retain(|store| {
        store.is_working()
            && store.folder().map_or(store.can_be_lost, |own| !matches!(own.volume, Some(Volume::Local(_))))
    });
    let heir = heirs.iter().min_by_key(|store| store.folder().is_some() != lost.folder().is_some());
    let heir = heir.map_or("a store that fails over", |store| &store.name);
    let condition = lost
        .doubtful_server
        .as_ref()
        .map_or(String::new(), |server| format!("if a server {server} exists, "));
    format!(
        "{condition}copy the packages in {} to {heir}, with dtutil /COPY, because SSIS will no longer show them",
        lost.name
    )
}

impl Differences {
    /// A folder on a file share stays with a person, because a remote session cannot open it (double hop).
    pub(in crate::planner) fn leave_copies_to_script(&mut self) {
        for moved in &mut self.store_moves {
            moved.is_scripted = moved.from.iter().chain([&moved.to]).all(|folder| folder.volume.is_some());
        }
    }

    /// Windows may refuse a network for a resource that has no address yet. The script sets both with the address.
    pub(in crate::planner) fn put_ssis_addresses_first(&mut self) {
        let estate = self.desired.estate();
        let members = estate
            .intended
            .iter()
            .flat_map(|ssis| &estate.groups[estate.resources[ssis.resource].group].resources);
        for name in
            members.map(|id| &estate.resources[*id].name).filter(|name| self.current.resource(name).is_err())
        {
            let position = |key| {
                let wanted = property_setting(name, key).identity();
                self.changes.iter().position(|(setting, _)| setting.identity() == wanted)
            };
            if let Some((network, address)) = position(Key::Network).zip(position(Key::Address))
                && network < address
            {
                self.changes[network..=address].rotate_left(1);
            }
        }
    }

    pub(super) fn is_copied_from(&self, volume: &Volume, path: &str) -> bool {
        let is_moved = self.package_copies.iter().any(|copy| copy.disk == volume.name() && copy.from == path);
        is_moved || self.store_moves.iter().flat_map(|moved| &moved.from).any(|from| from.is_at(volume, path))
    }

    pub(super) fn is_copied_to(&self, volume: &Volume, path: &str) -> bool {
        self.package_copies.iter().any(|copy| copy.volume == *volume && copy.to == path)
            || self.store_moves.iter().any(|moved| moved.to.is_at(volume, path))
    }

    pub(super) fn add_store_moves(&mut self) {
        for StoreMove { mut from, to, is_scripted } in self.current.store_moves(&self.desired) {
            from.retain(|source| !self.move_with_disk(source, &to));
            self.store_moves.extend((!from.is_empty()).then_some(StoreMove { from, to, is_scripted }));
        }
        for (store, heir) in self.replaced_msdbs() {
            self.manual_preparations.push(describe_manual_copy(&store, &heir));
        }
    }

    /// Pairs each msdb that stays in the cluster, but not in the configuration, with the name of the one in its place.
    fn replaced_msdbs(&self) -> Vec<(ListedStore, String)> {
        let added = self.desired.stores_dropped_in(&self.current);
        let Some(heir) = added.iter().find(|store| store.folder().is_none() && store.is_working()) else {
            return Vec::new();
        };

        let desired = self.desired.estate();
        let remaining =
            Vec::from_iter(desired.stores.ids().map(|id| StoreTarget::of_store(desired, id).name(desired)));
        let mut dropped = self.current.stores_dropped_in(&self.desired);
        dropped.retain(|store| {
            store.folder().is_none() && store.is_working() && remaining.contains(&store.name)
        });
        dropped.into_iter().map(|store| (store, heir.name.clone())).collect()
    }

    /// Lists the stores that matter today, that SSIS has lost at the `end` of the steps, and that nothing copies.
    pub(in crate::planner) fn lost_stores(&self, end: &LiveCluster) -> Vec<ListedStore> {
        let mut lost = self.current.stores_dropped_in(end);
        lost.retain(|store| store.can_be_lost);
        if lost.is_empty() {
            return lost;
        }

        let msdbs = self.replaced_msdbs();
        lost.retain(|store| match store.folder() {
            Some(folder) => {
                !self.store_moves.iter().any(|moved| moved.from.contains(folder))
                    && !self.arrives_with_disk(folder, end)
                    && !self
                        .package_copies
                        .iter()
                        .any(|copy| folder.is_at(&Volume::Disk(copy.disk.clone()), &copy.from))
            }
            None => !msdbs.iter().any(|(copied, _)| copied.is_same(store)),
        });
        lost
    }

    /// Whether the step that moves all files off a disk takes a folder to a path that SSIS lists at the `end`.
    fn arrives_with_disk(&self, folder: &PackageFolder, end: &LiveCluster) -> bool {
        let below_drive = |folder: &PackageFolder| folder.path.get(1..).map(str::to_lowercase);
        matches!(&folder.volume, Some(Volume::Disk(disk)) if self.moves_all_files_of(disk))
            && end
                .listed_stores()
                .iter()
                .filter_map(ListedStore::folder)
                .any(|new| below_drive(new) == below_drive(folder))
    }

    fn moves_all_files_of(&self, disk: &str) -> bool {
        let stays_clustered =
            [&self.current, &self.desired].iter().all(|cluster| !cluster.estate().intended.is_empty());
        stays_clustered && self.is_disk_retired(disk)
    }

    /// Leaves a folder to the step that moves all files off its disk, and returns whether there is such a step.
    fn move_with_disk(&mut self, from: &PackageFolder, to: &PackageFolder) -> bool {
        let (Some(source @ Volume::Disk(disk)), Some(volume)) = (&from.volume, &to.volume) else {
            return false;
        };
        if self
            .package_copies
            .iter()
            .any(|copy| from.is_at(source, &copy.from) && to.is_at(&copy.volume, &copy.to))
        {
            return true;
        }
        let is_moved = self.moves_all_files_of(disk);
        if is_moved {
            self.package_copies.push(PackageCopy {
                disk: disk.clone(),
                from: from.path.clone(),
                volume: volume.clone(),
                to: to.path.clone(),
            });
        }
        is_moved
    }

    /// Returns true if a disk is removed from the cluster, or goes back to Available Storage.
    pub(in crate::planner) fn is_disk_retired(&self, disk: &str) -> bool {
        let is_available = |estate: &ClusterDescription| same_name(estate.role_of(disk), AVAILABLE_STORAGE);
        !self.exists_in_both(Kind::Resource, disk)
            || is_available(self.desired.description()) && !is_available(self.current.description())
    }

    pub(super) fn find_package_copies(&self) -> Vec<PackageCopy> {
        let (old, new) = (self.current.description(), self.desired.description());
        let mut copies = Vec::new();
        for (source, from) in package_folders(old) {
            if !matches!(&source, Volume::Disk(disk) if self.is_disk_retired(disk)) {
                continue;
            }
            let held = old.packages(&source, &from);
            for (volume, to) in package_folders(new) {
                let had = old.packages(&volume, &to);
                if new.packages(&volume, &to).iter().any(|one| held.contains(one) && !had.contains(one)) {
                    copies.push(PackageCopy {
                        disk: source.name().to_owned(),
                        from: from.clone(),
                        volume,
                        to,
                    });
                }
            }
        }
        copies
    }
}
