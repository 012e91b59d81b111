//! Carries the package stores of one configuration file over to the file that takes its place.

use callboard_check::artefact::service_configuration::{Folder, FolderKind};
use callboard_check::survey::paths::{canonical, is_in_cluster_storage, unc_host};
use callboard_check::words::names::same_name;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::storage::{StoreKind, Volume};

use super::configuration::{add_folder, folders, location_of, name_of, set_location, swap_names};
use super::servers::{mistaken_namesake, unlisted_servers};

/// Adds the stores of `other` that work or may work, except for local folders, whose packages a plan copies.
///
/// A display name identifies nothing: the folder "MSDB" can name another instance in each file.
pub(super) fn add_shared_stores(text: &mut String, other: &str, estate: &Estate) {
    for folder in unlisted_servers(text, other, estate) {
        match mistaken_namesake(text, &folder, estate) {
            Some(mistaken) => set_location(text, &mistaken, location_of(&folder)),
            None => add_folder(text, folder.kind, name_of(&folder), location_of(&folder)),
        }
    }

    for folder in file_folders(other).filter(|folder| is_shared(folder, estate)) {
        if lists_path(text, &folder) {
            continue;
        }
        // The packages of a local folder move to a shared disk anyway, and users know this one by the same name.
        let is_on_disk = unc_host(location_of(&folder).trim()).is_none();
        match find_namesake(text, &folder).filter(|own| is_on_disk && !is_shared(own, estate)) {
            Some(local) => set_location(text, &local, location_of(&folder)),
            None => add_folder(text, folder.kind, name_of(&folder), location_of(&folder)),
        }
    }
}

/// Adds the local folders of `other`, unless a folder with the same name or path gets their packages.
pub(super) fn add_local_folders(text: &mut String, other: &str, estate: &Estate) {
    for folder in file_folders(other).filter(|folder| !is_shared(folder, estate)) {
        if !lists_path(text, &folder) && find_namesake(text, &folder).is_none() {
            add_folder(text, folder.kind, name_of(&folder), location_of(&folder));
        }
    }
}

/// Gives each store of the file in use its name back, because jobs find their packages by that name.
///
/// Users know `S:\Packages` as "Main", and an old file has "Main" for `S:\Old`. The old entry becomes "Main 2".
pub(super) fn keep_names_in_use(text: &mut String, in_use: &str) {
    for used in folders(in_use).iter().filter(|folder| !name_of(folder).is_empty()) {
        let all = folders(text);
        let has_store = |folder: &&Folder| location_of(folder) == location_of(used);
        let numbered = format!("{} ", name_of(used));

        let holder =
            all.iter().find(|folder| same_name(name_of(folder), name_of(used))).filter(|own| !has_store(own));
        let renamed = all.iter().filter(has_store).find(|folder| {
            name_of(folder).strip_prefix(&numbered).is_some_and(|number| number.parse::<u32>().is_ok())
        });
        if let Some((holder, renamed)) = holder.zip(renamed) {
            swap_names(text, holder, renamed);
        }
    }
}

pub(super) fn file_folders(text: &str) -> impl Iterator<Item = Folder> + use<> {
    folders(text).into_iter().filter(|folder| folder.kind == FolderKind::FileSystem)
}

fn lists_path(text: &str, folder: &Folder) -> bool {
    file_folders(text).any(|own| canonical(location_of(&own)) == canonical(location_of(folder)))
}

fn find_namesake(text: &str, folder: &Folder) -> Option<Folder> {
    file_folders(text).find(|own| same_name(name_of(own), name_of(folder)))
}

/// Whether a `StorePath` leads to the same packages from every node.
fn is_shared(folder: &Folder, estate: &Estate) -> bool {
    let written = location_of(folder).trim();
    let is_on_disk = estate.stores.iter().any(|store| {
        matches!(&store.kind, StoreKind::Folder { volume: Volume::Disk(_), path, .. }
            if canonical(path) == canonical(written))
    });
    is_on_disk || unc_host(written).is_some() || is_in_cluster_storage(written)
}
