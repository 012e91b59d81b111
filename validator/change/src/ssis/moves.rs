//! Decides which new package folder gets the packages of each old one.

use callboard_check::words::names::same_name;
use callboard_sim::impact::wrong_configurations;

use super::stores::{PackageFolder, ServedFolder, StoreMove, is_made_by_setup};
use crate::{LiveCluster, Volume};

#[doc(hidden)]
impl LiveCluster {
    /// Pairs each folder that SSIS no longer serves in `desired` with those that take its place.
    pub fn store_moves(&self, desired: &LiveCluster) -> Vec<StoreMove> {
        let mut moves = self.moves_of_served_folders(desired);
        self.add_moves_of_listed_folders(desired, &mut moves);
        moves
    }

    /// Adds the folders of the files that no service has loaded, such as the shared file of an SSIS that started at boot.
    fn add_moves_of_listed_folders(&self, desired: &LiveCluster, moves: &mut Vec<StoreMove>) {
        let [old, mut new] = [self, desired].map(|cluster| {
            let in_effect = cluster.listed_stores().into_iter().filter(|store| !store.is_overridden);
            Vec::from_iter(in_effect.filter_map(|store| store.folder))
        });
        new.retain(|target| target.exists && !is_made_by_setup(&target.folder.path));
        let folders = FolderChange { old, new };

        let dropped = self.stores_dropped_in(desired).into_iter().filter(|store| store.can_be_lost);
        for old in dropped.filter_map(|store| store.folder) {
            if !moves.iter().any(|moved| moved.from.contains(&old.folder)) {
                folders
                    .successors(&old, folders.new_name_of(&old))
                    .for_each(|to| add_source(moves, &old.folder, to));
            }
        }
    }

    fn moves_of_served_folders(&self, desired: &LiveCluster) -> Vec<StoreMove> {
        let mut folders = FolderChange { old: self.served_folders(), new: desired.served_folders() };
        let mut moves = Vec::new();
        for old in &folders.old {
            let successors = folders.successors(old, folders.new_name_of(old));
            successors.for_each(|to| add_source(&mut moves, &old.folder, to));
        }

        // A desired owner with a stale registry seems to serve its local folder, which nobody means as a target.
        if !wrong_configurations(desired.estate(), desired.simulation().world()).is_empty() {
            let is_local = |folder: &PackageFolder| matches!(folder.volume, Some(Volume::Local(_)));
            moves.retain(|one| !is_local(&one.to) || one.from.iter().any(is_local));
        }

        let active_count = folders.old.len();
        folders.old.extend(self.folders_of_passive_nodes());
        folders.new.extend(desired.folders_of_passive_nodes());
        for old in &folders.old[active_count..] {
            let PackageFolder { volume, path } = &old.folder;
            let has_packages = volume.iter().any(|on| !self.description.package_files(on, path).is_empty());
            // If the shared configuration has no place for a folder, its packages go to the first one.
            let mut names =
                std::iter::once(folders.new_name_of(old)).chain(folders.new.first().map(|one| &*one.name));
            let Some(name) = names.find(|name| folders.successors(old, name).next().is_some()) else {
                continue;
            };
            for to in folders.successors(old, name) {
                // Setup leaves an empty folder on every node, which is no reason for a step of its own.
                if has_packages || moves.iter().any(|known| known.to == *to) {
                    add_source(&mut moves, &old.folder, to);
                }
            }
        }
        moves
    }
}

/// The package folders of SSIS before and after a change.
struct FolderChange {
    old: Vec<ServedFolder>,
    new: Vec<ServedFolder>,
}

impl FolderChange {
    /// Returns the display name under which users find an old folder after the change.
    ///
    /// N1 shows `D:\Fin` as "Finance", and N2 shows its own `D:\Fin` as "Fin". The shared configuration keeps
    /// only "Finance", so that is the new name of both.
    fn new_name_of<'a>(&'a self, old: &'a ServedFolder) -> &'a str {
        let with_same_path = self.old.iter().filter(|other| other.folder.has_path_of(&old.folder));
        let mut names = std::iter::once(old).chain(with_same_path).map(|one| &one.name);
        names.find(|name| self.new.iter().any(|new| same_name(&new.name, name))).unwrap_or(&old.name)
    }

    /// Iterates over the folders that replace an old one: those called `name`, or else the first new one.
    fn successors(&self, old: &ServedFolder, name: &str) -> impl Iterator<Item = &PackageFolder> {
        let is_replaced = old.exists && !old.is_among(&self.new);
        let is_added = |one: &&ServedFolder| !one.is_among(&self.old);
        let mut found = Vec::from_iter(
            self.new.iter().filter(|one| is_replaced && !one.folder.is_on_another_node_than(&old.folder)),
        );

        // The packages stay with their SSIS resource, whatever the folders of another one are called.
        let is_own = |one: &&ServedFolder| old.resource.is_some() && one.resource == old.resource;
        if found.iter().any(is_own) {
            found.retain(is_own);
        }

        let namesake = found.iter().copied().find(|one| same_name(&one.name, name));
        let chosen = namesake.or_else(|| found.iter().copied().find(is_added));
        found.retain(|one| chosen.is_some_and(|chosen| one.name == chosen.name));

        // Another SSIS service may have a folder of the same name.
        if found.iter().any(is_added) {
            found.retain(is_added);
        }
        found.into_iter().map(|one| &one.folder)
    }
}

fn add_source(moves: &mut Vec<StoreMove>, from: &PackageFolder, to: &PackageFolder) {
    match moves.iter_mut().find(|known| known.to == *to) {
        Some(known) if known.from.contains(from) => {}
        Some(known) => known.from.push(from.clone()),
        None => moves.push(StoreMove { from: vec![from.clone()], to: to.clone(), is_scripted: false }),
    }
}
