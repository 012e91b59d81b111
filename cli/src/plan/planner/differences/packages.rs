//! Finds the SSIS packages that must be copied off a disk before it leaves its role.

use callboard_validator::change::{AVAILABLE_STORAGE, ClusterDescription, Kind, Setting, Volume};
use callboard_validator::words::names::same_name;

use super::Differences;

/// A folder with packages on a retired disk, and a folder that has one of them in the desired estate.
pub(in crate::plan::planner) struct PackageCopy {
    pub(in crate::plan::planner) disk: String,
    pub(in crate::plan::planner) from: String,
    pub(in crate::plan::planner) volume: Volume,
    pub(in crate::plan::planner) to: String,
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

impl Differences {
    /// Returns true if a disk is removed from the cluster, or goes back to Available Storage.
    pub(in crate::plan::planner) fn is_disk_retired(&self, disk: &str) -> bool {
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
