//! Plan tasks for moving the files off a replaced disk, and for changing drive letters.
//!
//! An estate does not list all files on a disk, so any disk that has dependents is assumed to hold some. A
//! person moves them while the dependents are offline. A new disk gets a letter only after the old disk has
//! released it.

use std::collections::BTreeSet;

use callboard_sim::impact::services;
use callboard_validator::change::{AVAILABLE_STORAGE, Key, Kind, LiveCluster, Setting, Value, Volume};
use callboard_validator::words::names::same_name;

use super::Milestone::*;
use super::resources::{contains_name, transitive_dependencies};
use super::{Task, setting_task};
use crate::planner::differences::folders::keeps_files_in_place;
use crate::planner::differences::{Differences, read_setting_even_offline};
use crate::planner::services::is_sql_instance;

/// The file migrations and drive letter changes that a plan needs.
pub(super) struct DiskChanges {
    migrations: Vec<FileMigration>,
    /// The disks, including new ones, that get different drive letters or mount points.
    letter_changes: Vec<DriveLetterChange>,
}

/// A disk whose files must move to other disks.
struct FileMigration {
    disk: String,
    target_disks: Vec<String>,
    dependents: Vec<String>,
}

struct DriveLetterChange {
    disk: String,
    dependents: Vec<String>,
}

pub(super) fn volumes_setting(disk: &str) -> Setting {
    Setting::Other { kind: Kind::Resource, name: disk.to_owned(), key: Key::Volumes.name() }
}

fn disk_names(cluster: &LiveCluster) -> impl Iterator<Item = &String> {
    cluster.estate().resources.iter().filter(|resource| resource.is_disk()).map(|resource| &resource.name)
}

fn required_disks(cluster: &LiveCluster, resource: &str) -> Vec<String> {
    transitive_dependencies(cluster, resource)
        .filter(|one| one.is_disk())
        .map(|disk| disk.name.clone())
        .collect()
}

/// Returns the non-disk resources that depend on a disk, directly or indirectly.
fn disk_dependents(cluster: &LiveCluster, disk: &str) -> Vec<String> {
    let resources = &cluster.estate().resources;
    let (mut waiting, mut seen) = (Vec::from_iter(cluster.resource(disk)), BTreeSet::new());
    while let Some(next) = waiting.pop() {
        waiting.extend(
            resources[next].dependents.iter().copied().filter(|dependent_id| seen.insert(*dependent_id)),
        );
    }
    seen.into_iter()
        .map(|one| &resources[one])
        .filter(|one| !one.is_disk())
        .map(|one| one.name.clone())
        .collect()
}

/// Returns true if the desired disk `new` takes over a drive letter or mount point from the current disk
/// `old`.
pub(crate) fn takes_over_drive_letter(differences: &Differences, new: &str, old: &str) -> bool {
    let held = differences.current.description().mount_points(old);
    !same_name(new, old)
        && !differences.desired.description().mount_points(old).iter().any(|kept| held.contains(kept))
        && differences.desired.description().mount_points(new).iter().any(|wanted| held.contains(wanted))
}

/// Returns true if a disk that an instance uses exchanges its drive letter for one that the instance does not have yet.
fn gets_new_letter(now: &LiveCluster, desired: &LiveCluster, sql: &str) -> bool {
    let disks = required_disks(now, sql);
    let known = Vec::from_iter(disks.iter().flat_map(|disk| now.description().mount_points(disk)));
    let mut lettered = disks.iter().filter(|disk| !now.description().mount_points(disk).is_empty());
    lettered.any(|disk| desired.description().mount_points(disk).iter().any(|root| !known.contains(root)))
}

fn is_sql_server_resource(cluster: &LiveCluster, name: &str) -> bool {
    cluster.resource(name).is_ok_and(|id| is_sql_instance(&cluster.estate().resources[id]))
}

/// Returns true if an instance waits for a disk only because it depends on SSIS, which is the wrong way round.
fn is_only_behind_ssis(cluster: &LiveCluster, sql: &str, disk: &str) -> bool {
    let resources = &cluster.estate().resources;
    let providers = cluster.resource(sql).into_iter().flat_map(|id| resources[id].depends_on.providers());
    let leads_to_disk =
        |name: &str| same_name(name, disk) || contains_name(&required_disks(cluster, name), disk);
    providers
        .filter(|id| leads_to_disk(&resources[*id].name))
        .all(|id| cluster.estate().intended_config(id).is_some())
}

fn plan_file_migration(differences: &Differences, disk: &str) -> Option<FileMigration> {
    let (old, new) = (differences.current.description(), differences.desired.description());
    let role = old.role_of(disk);
    let group = differences.current.role(role).ok()?;
    let copies = Vec::from_iter(differences.package_copies.iter().filter(|copy| same_name(&copy.disk, disk)));
    if copies.is_empty()
        && (differences.current.estate().groups[group].core || same_name(role, AVAILABLE_STORAGE))
    {
        return None;
    }
    let stays_in_role = |name: &str| same_name(new.role_of(name), role);
    let is_retired = differences.is_disk_retired(disk);
    let mut added: Vec<String> =
        disk_names(&differences.desired).filter(|one| same_name(new.role_of(one), role)).cloned().collect();
    added.retain(|one| !same_name(old.role_of(one), role));

    let mut users = disk_dependents(&differences.current, disk);
    let is_undeclared = users.is_empty() && is_retired && !added.is_empty();
    if is_undeclared {
        let estate = differences.current.estate();
        let used = services(estate, group).into_iter().map(|id| &estate.resources[id]);
        users.extend(used.filter(|one| !one.is_disk()).map(|one| one.name.clone()));
    }
    users.retain(|user| {
        differences.exists_in_both(Kind::Resource, user)
            && (is_retired || stays_in_role(user))
            && !contains_name(&required_disks(&differences.desired, user), disk)
    });
    let has_databases = |user: &String| {
        is_sql_server_resource(&differences.current, user)
            && !keeps_files_in_place([old, new], user, disk)
            && !is_only_behind_ssis(&differences.current, user, disk)
    };
    if !is_undeclared && copies.is_empty() && !users.iter().any(|user| is_retired || has_databases(user)) {
        return None;
    }

    let mut targets: Vec<String> =
        added.iter().filter(|one| takes_over_drive_letter(differences, one, disk)).cloned().collect();
    if targets.is_empty() && !users.iter().any(|user| stays_in_role(user)) {
        let disks = copies.iter().filter(|copy| copy.volume.kind() == Kind::Resource);
        targets = Vec::from_iter(BTreeSet::from_iter(disks.map(|copy| copy.volume.name().to_owned())));
    }
    if targets.is_empty() {
        targets = added;
        targets.retain(|one| {
            !disk_names(&differences.current).any(|other| takes_over_drive_letter(differences, one, other))
        });
    }
    if targets.is_empty() {
        targets = users.first().map_or_default(|user| required_disks(&differences.desired, user));
    }
    Some(FileMigration { disk: disk.to_owned(), target_disks: targets, dependents: users })
}

impl DiskChanges {
    pub(super) fn from_differences(differences: &Differences) -> DiskChanges {
        let rearranges = |(setting, _): &(Setting, Value)| {
            matches!(setting, Setting::Resource(_) | Setting::Dependencies(_))
                || setting.key() == Some(Key::Volumes)
        };
        if !differences.changes.iter().any(rearranges) {
            return DiskChanges { migrations: Vec::new(), letter_changes: Vec::new() };
        }
        let migrations: Vec<FileMigration> = disk_names(&differences.current)
            .filter_map(|disk| plan_file_migration(differences, disk))
            .collect();
        let is_relettered = |disk: &&String| match differences.exists_in_both(Kind::Resource, disk) {
            true => {
                differences.desired_value(&volumes_setting(disk)).is_some()
                    && !differences.current.description().mount_points(disk).is_empty()
            }
            false => {
                disk_names(&differences.current).any(|old| takes_over_drive_letter(differences, disk, old))
            }
        };
        let with_users = |disk: &String| {
            let mut users = disk_dependents(&differences.current, disk);
            let replaced = migrations
                .iter()
                .filter(|migration| takes_over_drive_letter(differences, disk, &migration.disk));
            users.extend(replaced.flat_map(|one| one.dependents.clone()));
            DriveLetterChange { disk: disk.clone(), dependents: users }
        };
        DiskChanges {
            letter_changes: disk_names(&differences.desired).filter(is_relettered).map(with_users).collect(),
            migrations,
        }
    }

    /// Returns the resources that must be offline while files move to other disks or drive letters change.
    pub(super) fn resources_to_stop(&self) -> impl Iterator<Item = &String> {
        self.migrations
            .iter()
            .flat_map(|migration| &migration.dependents)
            .chain(self.letter_changes.iter().flat_map(|letter_change| &letter_change.dependents))
    }

    pub(super) fn changes_drive_letter(&self, disk: &str) -> bool {
        self.letter_changes.iter().any(|letter_change| same_name(&letter_change.disk, disk))
    }

    pub(super) fn migrates_disk(&self, disk: &str) -> bool {
        self.migrations.iter().any(|migration| same_name(&migration.disk, disk))
    }

    pub(super) fn build_tasks(&self, differences: &Differences) -> Vec<Task> {
        let databases: BTreeSet<&String> = self
            .resources_to_stop()
            .filter(|user| is_sql_server_resource(&differences.current, user))
            .collect();
        let mut tasks: Vec<Task> =
            databases.into_iter().flat_map(|sql| self.database_path_tasks(differences, sql)).collect();
        for FileMigration { disk, target_disks: targets, dependents: users } in &self.migrations {
            let place = if targets.is_empty() { "another place".to_owned() } else { targets.join(" and ") };
            let prepared = users.iter().flat_map(|user| {
                disk_dependents(&differences.current, user).into_iter().chain([user.clone()])
            });
            // The dependents stop only after the target disks are ready, to keep the outage short.
            tasks.push(
                Task::ordering_barrier()
                    .requires_each(ResourceStarted, targets)
                    .requires_each(ResourceInFinalRole, targets)
                    .provides_each(ResourceReadyToStop, &Vec::from_iter(prepared)),
            );
            let copies = differences.package_copies.iter().filter(|copy| same_name(&copy.disk, disk));
            let packages: Vec<[String; 2]> = copies
                .clone()
                .map(|copy| match &copy.volume {
                    Volume::Disk(_) => [copy.from.clone(), copy.to.clone()],
                    Volume::Local(node) => [copy.from.clone(), format!("{} on {node}", copy.to)],
                })
                .collect();
            // A folder on a disk that takes over the old drive letter exists only after the move.
            let folders = copies.filter(|copy| !self.changes_drive_letter(copy.volume.name()));
            let what = if packages.is_empty() { "files" } else { "files and packages" };
            let task = Task::new(format!("Move the {what} from {disk} to {place}"));
            let task = if packages.is_empty() {
                task
            } else {
                super::machines::before_ssis_starts(task, differences)
            };
            let moved = Setting::DiskFilesMoved { from: disk.clone(), to: targets.clone(), packages };
            tasks.push(
                task.with_write(moved, Value::DONE)
                    .requires_each(ResourceStopped, users)
                    .requires_each(ResourceStarted, targets)
                    .requires_each(ResourceInFinalRole, targets)
                    .requires_each(FolderCreated, &Vec::from_iter(folders.map(|copy| copy.to.clone())))
                    .provides(FilesMoved, disk)
                    .provides_each(ResourceConfigured, users),
            );
        }
        tasks.extend(
            self.letter_changes
                .iter()
                .map(|letter_change| self.drive_letter_task(differences, letter_change)),
        );
        tasks
    }

    /// Builds the tasks that add the new disks as dependencies and then change the database file paths. SQL
    /// Server accepts a path only on a disk that it depends on, and uses it from its next start.
    fn database_path_tasks(&self, differences: &Differences, sql: &str) -> Vec<Task> {
        let (before, after) =
            (required_disks(&differences.current, sql), required_disks(&differences.desired, sql));
        let kept: Vec<String> =
            after.iter().flat_map(|disk| differences.desired.description().mount_points(disk)).collect();
        let estates = [&differences.current, &differences.desired].map(LiveCluster::description);
        let loses_paths = |disk: &String| match &estates[0].mount_points(disk)[..] {
            _ if keeps_files_in_place(estates, sql, disk) => false,
            [] => !contains_name(&after, disk),
            roots => roots.iter().any(|root| !kept.contains(root)),
        };
        if !differences.exists_in_both(Kind::Resource, sql) || !before.iter().any(loses_paths) {
            return Vec::new();
        }
        let added: Vec<String> = after.into_iter().filter(|disk| !contains_name(&before, disk)).collect();
        let mut parts = differences.current.description().dependencies(sql);
        parts.extend(added.iter().map(|disk| vec![disk.clone()]));
        let stopping: Vec<String> =
            disk_dependents(&differences.current, sql).into_iter().chain([sql.to_owned()]).collect();

        let dependencies =
            setting_task(sql, vec![(Setting::Dependencies(sql.to_owned()), Value::Dependencies(parts))])
                .requires_each(ResourceStarted, &added)
                .requires_each(ResourceInFinalRole, &added)
                .provides(DisksAdded, sql);
        let paths = Task::new(format!("Give {sql} the new paths of its database files"))
            .with_write(Setting::SqlFilePathsUpdated(sql.to_owned()), Value::DONE)
            .requires(DisksAdded, sql);

        // A path must exist before a file gets it, and a letter changes only while the instance is offline.
        let Differences { current, desired, .. } = differences;
        if current.description().has_user_edits() && gets_new_letter(current, desired, sql) {
            return vec![
                dependencies.provides_each(ResourceReadyToStop, &stopping),
                paths
                    .requires_each(DriveLetterSet, &before)
                    .requires_each(FilesMoved, &before)
                    .provides(ResourceConfigured, sql),
            ];
        }
        vec![dependencies, paths.provides_each(ResourceReadyToStop, &stopping)]
    }

    fn drive_letter_task(
        &self,
        differences: &Differences,
        DriveLetterChange { disk, dependents: users }: &DriveLetterChange,
    ) -> Task {
        let to = differences.desired.read(&volumes_setting(disk));
        let holders: Vec<String> = disk_names(&differences.current)
            .filter(|old| takes_over_drive_letter(differences, disk, old))
            .cloned()
            .collect();
        let replaced: Vec<String> = holders.iter().filter(|old| self.migrates_disk(old)).cloned().collect();
        // The files that the estate lists have been moved along with all others.
        let contents = replaced.iter().flat_map(|old| {
            differences.current.description().file_and_folder_settings(&Volume::Disk(old.clone()))
        });
        let moved = contents.map(|content| {
            let value = read_setting_even_offline(&differences.current, &content);
            (with_path_on_disk(content, disk), value)
        });
        Task::new(format!("Give {disk} the drive letter {to}"))
            .with_write(volumes_setting(disk), to)
            .with_implied_settings(moved.collect())
            .requires_each(ResourceStopped, users)
            .requires(ResourceStarted, disk)
            .requires(FilesMoved, disk)
            .requires_each(ResourceRemoved, &holders)
            .requires_each(DriveLetterSet, &replaced)
            .provides(DriveLetterSet, disk)
            .provides_each(ResourceConfigured, users)
    }
}

fn with_path_on_disk(mut content: Setting, disk: &str) -> Setting {
    if let Setting::Folder(volume, _) | Setting::File(volume, _) | Setting::Rights { volume, .. } =
        &mut content
    {
        *volume = Volume::Disk(disk.to_owned());
    }
    content
}
