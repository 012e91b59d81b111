//! Compares the database folders of a clustered instance with the disks that they lie on.

use callboard_validator::change::{ClusterDescription, Key, Kind, LiveCluster, Setting};
use callboard_validator::words::names::same_name;

pub(crate) const FOLDER_KEYS: [Key; 3] = [Key::SystemFolders, Key::DataFolders, Key::TempdbFolders];

/// Returns the folders of one key in lower case, each with a final backslash.
fn folders(estate: &ClusterDescription, sql: &str, key: Key) -> Vec<String> {
    let normalize = |path: &String| format!("{}\\", path.trim_end_matches('\\').to_lowercase());
    estate.text_values(sql, key).iter().map(normalize).collect()
}

/// Returns the disk of a folder, and the path below its drive letter or mount point.
fn locate<'a>(estate: &ClusterDescription, sql: &str, folder: &'a str) -> Option<(String, &'a str)> {
    let disks = estate.names(Kind::Resource).into_iter();
    let places = disks.filter(|disk| same_name(estate.role_of(disk), estate.role_of(sql))).flat_map(|disk| {
        let below = |root: String| folder.strip_prefix(&root).filter(|rest| rest.starts_with('\\'));
        let rests = Vec::from_iter(estate.mount_points(&disk).into_iter().filter_map(below));
        rests.into_iter().map(move |rest| (disk.clone(), rest))
    });
    places.min_by_key(|(_, rest)| rest.len())
}

/// Returns whether the estates show that no database of an instance leaves a disk which stays in its role.
pub(crate) fn keeps_files_in_place([old, new]: [&ClusterDescription; 2], sql: &str, disk: &str) -> bool {
    let are_known =
        [Key::SystemFolders, Key::DataFolders].iter().all(|key| old.has_explicit_value(sql, *key));
    let stays =
        same_name(new.role_of(disk), new.role_of(sql)) && old.mount_points(disk) == new.mount_points(disk);
    let loses_folder = |key: &Key| {
        let mut gone = folders(old, sql, *key);
        gone.retain(|folder| new.has_explicit_value(sql, *key) && !folders(new, sql, *key).contains(folder));
        gone.iter().any(|folder| locate(old, sql, folder).is_some_and(|(own, _)| own == disk))
    };

    old.has_user_edits() && are_known && stays && !FOLDER_KEYS.iter().any(loses_folder)
}

/// Returns whether the estates show that the system folders of an instance keep their paths.
pub(crate) fn keeps_system_folders([old, new]: [&ClusterDescription; 2], sql: &str) -> bool {
    let [before, after] = [old, new].map(|estate| folders(estate, sql, Key::SystemFolders));
    let keeps_drive =
        |folder: &String| locate(old, sql, folder).is_some() == locate(new, sql, folder).is_some();
    !before.is_empty() && (after.is_empty() || after == before) && before.iter().all(keeps_drive)
}

/// Returns whether the steps that make the `changed` settings also make all changes to one list of folders. Files that
/// leave a disk can go anywhere, but a new drive letter renames no folder.
pub(crate) fn moves_folders(clusters: [&LiveCluster; 2], changed: &[Setting], sql: &str, key: Key) -> bool {
    if !changed.iter().any(|one| matches!(one, Setting::SqlFilePathsUpdated(own) if same_name(own, sql))) {
        return false;
    }
    let is_emptied = |disk: &str| {
        changed.iter().any(|one| matches!(one, Setting::DiskFilesMoved { from, .. } if same_name(from, disk)))
    };

    let [old, new] = clusters.map(LiveCluster::description);
    let mut unexplained = folders(new, sql, key);
    let mut has_free_choice = false;

    for folder in folders(old, sql, key) {
        let place = locate(old, sql, &folder);
        if place.as_ref().is_some_and(|(disk, _)| is_emptied(disk)) {
            has_free_choice = true;
            continue;
        }

        let is_same =
            |other: &String| *other == folder || place.is_some() && locate(new, sql, other) == place;
        if !folders(new, sql, key).iter().any(is_same) {
            return false;
        }
        unexplained.retain(|other| !is_same(other));
    }
    has_free_choice || unexplained.is_empty()
}
