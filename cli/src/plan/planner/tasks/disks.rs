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
use super::resources::{all_providers, contains_name};
use super::{Task, setting_task};
use crate::plan::planner::differences::{Differences, stored_value};
use crate::plan::planner::services::is_instance;

/// The file migrations and drive letter changes that a plan needs.
pub(super) struct DiskWork {
    migrations: Vec<Migration>,
    /// The disks, including new ones, that get different drive letters or mount points.
    letter_changes: Vec<LetterChange>,
}

/// A disk whose files must move to other disks.
struct Migration {
    disk: String,
    targets: Vec<String>,
    users: Vec<String>,
}

struct LetterChange {
    disk: String,
    users: Vec<String>,
}

pub(super) fn volumes_setting(disk: &str) -> Setting {
    Setting::Other { kind: Kind::Resource, name: disk.to_owned(), key: Key::Volumes.name() }
}

fn disks(cluster: &LiveCluster) -> impl Iterator<Item = &String> {
    cluster.estate().resources.iter().filter(|one| one.is_disk()).map(|one| &one.name)
}

fn disks_below(cluster: &LiveCluster, resource: &str) -> Vec<String> {
    all_providers(cluster, resource).filter(|one| one.is_disk()).map(|disk| disk.name.clone()).collect()
}

/// Returns the non-disk resources that depend on a disk, directly or indirectly.
fn users_of(cluster: &LiveCluster, disk: &str) -> Vec<String> {
    let resources = &cluster.estate().resources;
    let (mut waiting, mut seen) = (Vec::from_iter(cluster.resource(disk)), BTreeSet::new());
    while let Some(next) = waiting.pop() {
        waiting.extend(resources[next].dependents.iter().copied().filter(|one| seen.insert(*one)));
    }
    seen.into_iter()
        .map(|one| &resources[one])
        .filter(|one| !one.is_disk())
        .map(|one| one.name.clone())
        .collect()
}

/// Returns true if the desired disk `new` takes over a drive letter or mount point from the current disk
/// `old`.
pub(in crate::plan::planner) fn takes_over_letter(all: &Differences<'_>, new: &str, old: &str) -> bool {
    let held = all.current.description().mount_points(old);
    !same_name(new, old)
        && !all.desired.description().mount_points(old).iter().any(|kept| held.contains(kept))
        && all.desired.description().mount_points(new).iter().any(|wanted| held.contains(wanted))
}

fn is_database(cluster: &LiveCluster, name: &str) -> bool {
    cluster.resource(name).is_ok_and(|id| is_instance(&cluster.estate().resources[id]))
}

fn migration(all: &Differences<'_>, disk: &str) -> Option<Migration> {
    let (old, new) = (all.current.description(), all.desired.description());
    let role = old.role_of(disk);
    let group = all.current.role(role).ok().filter(|id| !all.current.estate().groups[*id].core)?;
    if same_name(role, AVAILABLE_STORAGE) {
        return None;
    }
    let stays_in_role =
        |name: &str| all.is_in_both(Kind::Resource, name) && same_name(new.role_of(name), role);
    let is_retired = !all.is_in_both(Kind::Resource, disk) || same_name(new.role_of(disk), AVAILABLE_STORAGE);
    let mut added: Vec<String> =
        disks(&all.desired).filter(|one| same_name(new.role_of(one), role)).cloned().collect();
    added.retain(|one| !same_name(old.role_of(one), role));

    let mut users = users_of(all.current, disk);
    let is_undeclared = users.is_empty() && is_retired && !added.is_empty();
    if is_undeclared {
        let estate = all.current.estate();
        let used = services(estate, group).into_iter().map(|id| &estate.resources[id]);
        users.extend(used.filter(|one| !one.is_disk()).map(|one| one.name.clone()));
    }
    users.retain(|user| stays_in_role(user) && !contains_name(&disks_below(&all.desired, user), disk));
    if !is_undeclared && !users.iter().any(|user| is_retired || is_database(all.current, user)) {
        return None;
    }

    let mut targets: Vec<String> =
        added.iter().filter(|one| takes_over_letter(all, one, disk)).cloned().collect();
    if targets.is_empty() {
        targets = added;
        targets.retain(|one| !disks(all.current).any(|other| takes_over_letter(all, one, other)));
    }
    if targets.is_empty() {
        targets = users.first().map(|user| disks_below(&all.desired, user)).unwrap_or_default();
    }
    Some(Migration { disk: disk.to_owned(), targets, users })
}

impl DiskWork {
    pub(super) fn of(all: &Differences<'_>) -> DiskWork {
        let rearranges = |(setting, _): &(Setting, Value)| {
            matches!(setting, Setting::Resource(_) | Setting::Dependencies(_))
                || setting.key() == Some(Key::Volumes)
        };
        if !all.wanted.iter().any(rearranges) {
            return DiskWork { migrations: Vec::new(), letter_changes: Vec::new() };
        }
        let migrations: Vec<Migration> = disks(all.current).filter_map(|disk| migration(all, disk)).collect();
        let is_relettered = |disk: &&String| match all.is_in_both(Kind::Resource, disk) {
            true => {
                all.target(&volumes_setting(disk)).is_some()
                    && !all.current.description().mount_points(disk).is_empty()
            }
            false => disks(all.current).any(|old| takes_over_letter(all, disk, old)),
        };
        let with_users = |disk: &String| {
            let mut users = users_of(all.current, disk);
            let replaced = migrations.iter().filter(|one| takes_over_letter(all, disk, &one.disk));
            users.extend(replaced.flat_map(|one| one.users.clone()));
            LetterChange { disk: disk.clone(), users }
        };
        DiskWork {
            letter_changes: disks(&all.desired).filter(is_relettered).map(with_users).collect(),
            migrations,
        }
    }

    /// Returns the resources that must be offline during the disk work.
    pub(super) fn users(&self) -> impl Iterator<Item = &String> {
        self.migrations
            .iter()
            .flat_map(|one| &one.users)
            .chain(self.letter_changes.iter().flat_map(|one| &one.users))
    }

    pub(super) fn changes_letter(&self, disk: &str) -> bool {
        self.letter_changes.iter().any(|one| same_name(&one.disk, disk))
    }

    pub(super) fn moves_files_of(&self, disk: &str) -> bool {
        self.migrations.iter().any(|one| same_name(&one.disk, disk))
    }

    pub(super) fn tasks(&self, all: &Differences<'_>) -> Vec<Task> {
        let databases: BTreeSet<&String> =
            self.users().filter(|user| is_database(all.current, user)).collect();
        let mut tasks: Vec<Task> = databases.into_iter().flat_map(|sql| self.new_paths(all, sql)).collect();
        for Migration { disk, targets, users } in &self.migrations {
            let place = if targets.is_empty() { "another place".to_owned() } else { targets.join(" and ") };
            let prepared =
                users.iter().flat_map(|user| users_of(all.current, user).into_iter().chain([user.clone()]));
            // The dependents stop only after the target disks are ready, to keep the outage short.
            tasks.push(
                Task::barrier()
                    .after_all(Started, targets)
                    .after_all(Regrouped, targets)
                    .provides_all(Prepared, &Vec::from_iter(prepared)),
            );
            tasks.push(
                Task::new(format!("Move the files from {disk} to {place}"))
                    .set(Setting::Files { from: disk.clone(), to: targets.clone() }, Value::DONE)
                    .after_all(Stopped, users)
                    .after_all(Started, targets)
                    .after_all(Regrouped, targets)
                    .provides(FilesMoved, disk)
                    .provides_all(Configured, users),
            );
        }
        tasks.extend(self.letter_changes.iter().map(|one| self.new_letter(all, one)));
        tasks
    }

    /// Builds the tasks that add the new disks as dependencies and then change the database file paths. SQL
    /// Server accepts a path only on a disk that it depends on, and uses it from its next start.
    fn new_paths(&self, all: &Differences<'_>, sql: &str) -> Vec<Task> {
        let (before, after) = (disks_below(all.current, sql), disks_below(&all.desired, sql));
        let kept: Vec<String> =
            after.iter().flat_map(|disk| all.desired.description().mount_points(disk)).collect();
        let loses_paths = |disk: &String| match &all.current.description().mount_points(disk)[..] {
            [] => !contains_name(&after, disk),
            roots => roots.iter().any(|root| !kept.contains(root)),
        };
        if !all.is_in_both(Kind::Resource, sql) || !before.iter().any(loses_paths) {
            return Vec::new();
        }
        let added: Vec<String> = after.into_iter().filter(|disk| !contains_name(&before, disk)).collect();
        let mut parts = all.current.description().dependencies(sql);
        parts.extend(added.iter().map(|disk| vec![disk.clone()]));
        let stopping: Vec<String> = users_of(all.current, sql).into_iter().chain([sql.to_owned()]).collect();
        vec![
            setting_task(sql, vec![(Setting::Dependencies(sql.to_owned()), Value::Dependencies(parts))])
                .after_all(Started, &added)
                .after_all(Regrouped, &added)
                .provides(DisksAdded, sql),
            Task::new(format!("Give {sql} the new paths of its database files"))
                .set(Setting::FilePaths(sql.to_owned()), Value::DONE)
                .after(DisksAdded, sql)
                .provides_all(Prepared, &stopping),
        ]
    }

    fn new_letter(&self, all: &Differences<'_>, LetterChange { disk, users }: &LetterChange) -> Task {
        let to = all.desired.read(&volumes_setting(disk));
        let holders: Vec<String> =
            disks(all.current).filter(|old| takes_over_letter(all, disk, old)).cloned().collect();
        let replaced: Vec<String> = holders.iter().filter(|old| self.moves_files_of(old)).cloned().collect();
        // The files that the estate lists have been moved along with all others.
        let contents =
            replaced.iter().flat_map(|old| all.current.description().contents(&Volume::Disk(old.clone())));
        let moved = contents.map(|content| {
            let value = stored_value(all.current, &content);
            (on_disk(content, disk), value)
        });
        Task::new(format!("Give {disk} the drive letter {to}"))
            .set(volumes_setting(disk), to)
            .implying(moved.collect())
            .after_all(Stopped, users)
            .after(Started, disk)
            .after(FilesMoved, disk)
            .after_all(Removed, &holders)
            .after_all(LetterSet, &replaced)
            .provides(LetterSet, disk)
            .provides_all(Configured, users)
    }
}

fn on_disk(mut content: Setting, disk: &str) -> Setting {
    if let Setting::Folder(volume, _) | Setting::File(volume, _) | Setting::Rights { volume, .. } =
        &mut content
    {
        *volume = Volume::Disk(disk.to_owned());
    }
    content
}
