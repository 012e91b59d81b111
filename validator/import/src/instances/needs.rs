//! What the databases of a group need from each instance: their settings, and a job for their log backups.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::words::names::{folded, same_name};
use callboard_sim::model::availability_group::SSISDB;
use callboard_sim::model::server_object::ServerObjectKind;

use super::fact::{InstanceFact, NO_VALUE, Subject};
use super::listing::Listing;
use super::part::Part;
use super::settings::set;
use super::{Group, Replica};
use crate::health::engine_of_replica;
use crate::inventory::{Fact, FactValue, Inventory};
use crate::record::ObjectKind;

/// The database settings of one instance.
struct Settings<'a> {
    listing: &'a Listing,
    logins: Option<&'a Listing>,
    by_name: BTreeMap<(Subject, String), &'a InstanceFact>,
}

impl<'a> Settings<'a> {
    fn of(replica: &Replica<'a>) -> Option<Settings<'a>> {
        let listing = replica.instance?.complete(Part::DatabaseSettings)?;
        let by_name = listing.rows.iter().map(|row| ((row.subject, folded(&row.name)), row)).collect();
        Some(Settings { listing, logins: replica.instance?.complete(Part::LOGINS), by_name })
    }

    fn row(&self, subject: Subject, name: &str) -> Option<&'a InstanceFact> {
        self.by_name.get(&(subject, folded(name))).copied()
    }

    fn has(&self, subject: Subject, name: &str) -> bool {
        self.row(subject, name).is_some()
    }

    fn is_trustworthy(&self, database: &str) -> Option<bool> {
        Some(self.row(Subject::Owner, database)?.state != NO_VALUE)
    }

    fn has_login_of(&self, owner: &InstanceFact) -> Option<bool> {
        Some(
            self.logins?
                .rows(Subject::Object(ServerObjectKind::Login))
                .any(|login| !login.has_other_detail(owner)),
        )
    }

    fn lacks_trustworthy(&self, primary: &Self, database: &str) -> bool {
        primary.is_trustworthy(database) == Some(true) && self.is_trustworthy(database) == Some(false)
    }

    /// A copy belongs to whoever added it, so another owner alone is common and harmless.
    fn lacks_owner(&self, primary: &Self, database: &str) -> bool {
        let Some(owner) = primary.row(Subject::Owner, database) else { return false };
        let differs = self.row(Subject::Owner, database).is_some_and(|own| own.has_other_detail(owner));
        differs && primary.is_trustworthy(database) == Some(true)
            || self.has_login_of(owner) == Some(false) && primary.has_login_of(owner) == Some(true)
    }

    fn lacks_master_key(&self, primary: &Self, database: &str) -> bool {
        let key = primary.row(Subject::MasterKey, database).filter(|key| key.detail != NO_VALUE);
        key.is_some_and(|key| {
            self.listing.rows(Subject::KeyFamily).all(|family| family.has_other_detail(key))
        })
    }

    fn lacks_clr(&self, primary: &Self, database: &str) -> bool {
        let has_assemblies = primary.has(Subject::Assembly, database) || same_name(database, SSISDB);
        has_assemblies && primary.has(Subject::Option, "clr") && !self.has(Subject::Option, "clr")
    }
}

pub(super) fn add_database_settings(group: &Group<'_>, inventory: &mut Inventory) {
    let Some(primary) = group.replicas.iter().find(|one| one.is_primary).and_then(Settings::of) else {
        return;
    };
    let databases = |holds: &dyn Fn(&str) -> bool| {
        FactValue::List(group.databases.iter().filter(|name| holds(name)).cloned().collect())
    };
    let replicated =
        Fact { value: databases(&|name| primary.has(Subject::LogReader, name)), at: primary.listing.place() };
    inventory.set(ObjectKind::AvailabilityGroup, &[&group.name], "replicated-databases", replicated);
    for replica in &group.replicas {
        let Some(own) = Settings::of(replica) else { continue };
        let flag = if own.has(Subject::Option, "T1448") { FactValue::Flag(true) } else { FactValue::LeftOut };
        for (key, value) in [
            ("lacks-trustworthy", databases(&|name| own.lacks_trustworthy(&primary, name))),
            ("lacks-owner", databases(&|name| own.lacks_owner(&primary, name))),
            (
                "lacks-master-key",
                databases(&|name| !replica.is_primary && own.lacks_master_key(&primary, name)),
            ),
            ("lacks-clr", databases(&|name| own.lacks_clr(&primary, name))),
            ("trace-flag-1448", flag),
        ] {
            set(group, replica, key, Fact { value, at: own.listing.place() }, inventory);
        }
    }
}

pub(super) fn add_collations(group: &Group<'_>, inventory: &mut Inventory) {
    let read = group.replicas.iter().filter_map(|replica| {
        let listing = replica.instance?.complete(Part::LOGINS)?;
        Some((replica, listing.place(), &listing.rows(Subject::Collation).next()?.name))
    });
    let read: Vec<_> = read.collect();
    let differ = read.windows(2).any(|pair| !same_name(pair[0].2, pair[1].2));
    for (replica, at, name) in read {
        let value = if differ { FactValue::Text(name.clone()) } else { FactValue::LeftOut };
        set(group, replica, "collation", Fact { value, at }, inventory);
    }
}

/// The collector does not say which database a folder has. So one that only the primary uses may be that of a database
/// outside the group, unless the secondary has another in its place.
pub(super) fn add_data_folders(group: &Group<'_>, inventory: &mut Inventory) {
    let folders = |replica: &Replica<'_>, inventory: &Inventory| {
        let service = engine_of_replica(inventory, &replica.name)?;
        let paths = service.list_fact("DataFolders")?.iter().map(|path| (folded(path), path.clone()));
        Some((BTreeMap::from_iter(paths), service.at.clone()))
    };
    let Some(primary) = group.replicas.iter().find(|one| one.is_primary) else { return };
    let Some((wanted, _)) = folders(primary, inventory) else { return };
    let has_other_databases = primary
        .instance
        .is_none_or(|one| one.rows(Subject::Object(ServerObjectKind::Database)).next().is_some());
    for replica in &group.replicas {
        let Some((own, at)) = folders(replica, inventory) else { continue };
        let lacking = Vec::from_iter(
            wanted.iter().filter(|(key, _)| !own.contains_key(*key)).map(|(_, path)| path.clone()),
        );
        let is_elsewhere = own.keys().any(|key| !wanted.contains_key(key))
            && (!has_other_databases || lacking.len() == wanted.len());
        let value = if is_elsewhere { FactValue::List(lacking) } else { FactValue::LeftOut };
        set(group, replica, "lacks-data-folders", Fact { value, at }, inventory);
    }
}

/// The steps of a job can hold secrets and are not read, so only its name can tell.
fn may_back_up_logs(job: &str) -> bool {
    const BACKUP: [&str; 7] = ["backup", "back up", "bkp", "bkup", "tlog", "sicherung", "sauvegarde"];
    const OTHER_BACKUPS: [&str; 3] = ["full", "diff", "system"];
    const HOUSEKEEPING: [&str; 7] = ["history", "clean", "purge", "delete", "verify", "report", "check"];
    let name = folded(job);
    let has = |words: &[&str]| words.iter().any(|word| name.contains(word));
    has(&BACKUP) && !has(&HOUSEKEEPING) && (has(&["log"]) || !has(&OTHER_BACKUPS))
}

pub(super) fn add_backup_jobs(group: &Group<'_>, inventory: &mut Inventory) {
    let read = group.replicas.iter().filter_map(|replica| {
        let listing = replica.instance?.complete(Part::JOBS)?;
        let enabled = listing.rows(Subject::Object(ServerObjectKind::Job)).filter(|job| !job.is_disabled());
        let jobs: BTreeSet<&String> =
            enabled.map(|job| &job.name).filter(|name| may_back_up_logs(name)).collect();
        Some((replica, listing.place(), jobs))
    });
    let read: Vec<_> = read.collect();
    // If no replica has such a job, the names tell nothing. A contained group has jobs of its own.
    let is_telling = !group.is_contained && read.iter().any(|(.., jobs)| !jobs.is_empty());
    for (replica, at, jobs) in read {
        let value = if is_telling {
            FactValue::List(jobs.into_iter().cloned().collect())
        } else {
            FactValue::LeftOut
        };
        set(group, replica, "log-backup-jobs", Fact { value, at }, inventory);
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_job_for_other_backups_or_for_housekeeping_does_not_count() {
        for name in ["DatabaseBackup - USER_DATABASES - LOG", "LSBackup_Sales", "Backups.Subplan_1"] {
            assert!(may_back_up_logs(name), "{name}");
        }
        for name in ["DatabaseBackup - USER_DATABASES - FULL", "sp_delete_backuphistory", "Cycle error log"] {
            assert!(!may_back_up_logs(name), "{name}");
        }
    }
}
