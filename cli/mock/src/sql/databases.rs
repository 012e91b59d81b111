//! The statements about a database: its place in a group, and the backups with which a copy is made.
//!
//! An estate lists only the databases of groups. So one that a backup or `ADD DATABASE` names is taken to
//! exist, unless a statement has shown otherwise.

use callboard_sim::model::availability_group::ReplicaRole;
use callboard_validator::change::{GroupOperation, Key, Repair};
use callboard_validator::tsql::{GroupDefinition, HadrAction, OptionName, ServerError, Setting, errors};
use callboard_validator::words::names::contained_database_names;
use callboard_validator::words::names::{folded, same_name};

use super::state::{CopyState, Database, Member};
use super::{Answer, Session, numbered, refuse};

/// The system databases, in the order of their ids.
pub(super) const SYSTEM_DATABASES: [&str; 4] = ["master", "tempdb", "model", "msdb"];

fn is_system(database: &str) -> bool {
    SYSTEM_DATABASES.iter().any(|name| same_name(name, database))
}

impl Member<'_> {
    fn has_database(self, database: &str) -> bool {
        self.databases().iter().any(|name| same_name(name, database))
    }
}

impl Session<'_> {
    /// Returns the replica on this instance that has joined a database.
    fn holder(&self, database: &str) -> Option<Member<'_>> {
        self.viewer().locals().find(|local| local.has_database(database) && local.copy(database).is_joined())
    }

    fn loose(&self, database: &str) -> Option<&Database> {
        self.state.database(&self.instance, database)
    }

    fn loose_mut(&mut self, database: &str) -> &mut Database {
        let databases = &mut self.state.instance_mut(&self.instance).databases;
        databases.entry(folded(database)).or_insert_with(|| Database::new(database, false))
    }

    fn forget(&mut self, database: &str) {
        self.state.instance_mut(&self.instance).databases.remove(&folded(database));
    }

    fn require_not_restoring(&self, database: &str) -> Answer {
        match self.loose(database) {
            Some(known) if known.is_restoring => {
                refuse(errors::DATABASE_RESTORING, format!("the database {database} is being restored"))
            }
            _ => Ok(()),
        }
    }

    fn require_in_no_group(&self, database: &str, number: i32) -> Answer {
        self.holder(database).map_or(Ok(()), |local| {
            refuse(number, format!("the database {database} is in the availability group {}", local.group()))
        })
    }

    /// Opens a database. `missing` is the error if there is none of this name.
    pub(super) fn use_database(&mut self, database: &str, missing: i32) -> Answer {
        self.require_not_restoring(database)?;
        if let Some(local) = self.holder(database) {
            let is_readable = match local.stated(Key::AllowConnections).as_str() {
                Some(mode) if same_name(mode, "READ_ONLY") => self.request.0["read_only"] == true,
                mode => mode.is_some_and(|mode| same_name(mode, "ALL")),
            };
            match local.view.replica_role(local.id) {
                Some(ReplicaRole::Primary) if local.is_recovering(self.settings.delay) => {
                    return refuse(
                        errors::DATABASE_RECOVERING,
                        format!("the database {database} is being recovered"),
                    );
                }
                Some(ReplicaRole::Primary) => {}
                Some(ReplicaRole::Secondary) if is_readable && local.copy(database) == CopyState::Joined => {}
                Some(ReplicaRole::Secondary) => {
                    return refuse(
                        errors::SECONDARY_NOT_READABLE,
                        format!("the secondary {} does not allow reading {database}", local.server()),
                    );
                }
                _ => {
                    return refuse(
                        errors::REPLICA_RESOLVING,
                        format!("the replica of {database} is neither primary nor secondary"),
                    );
                }
            }
        } else if !is_system(database) && self.loose(database).is_none() {
            return refuse(missing, format!("{} has no database {database}", self.instance.name));
        }
        database.clone_into(&mut self.database);
        Ok(())
    }

    /// Checks that a database of this instance is fit for a group, which then has it.
    pub(super) fn take_for_group(&mut self, database: &str) -> Answer {
        self.require_in_no_group(database, errors::DATABASE_ALREADY_IN_GROUP)?;
        self.require_not_restoring(database)?;
        match self.loose(database) {
            _ if is_system(database) => {
                refuse(errors::SYSTEM_DATABASE, format!("{database} is a system database"))
            }
            Some(known) if !known.has_full_recovery => {
                refuse(errors::NEEDS_FULL_RECOVERY, format!("{database} needs FULL recovery"))
            }
            Some(known) if !known.has_backup => {
                refuse(errors::NEEDS_FULL_BACKUP, format!("{database} needs a full backup first"))
            }
            _ => Ok(()),
        }?;
        self.forget(database);
        Ok(())
    }

    /// Returns the master and msdb that a new contained group takes over from a dropped one of its name.
    pub(super) fn reused_system_databases(&self, group: &GroupDefinition) -> Answer<Vec<String>> {
        let has = |option: OptionName| Setting::value_of(option, &group.options).is_some();
        if !has(OptionName::Contained) {
            return match has(OptionName::ReuseSystemDatabases) {
                true => refuse(errors::CREATE_FAILED, "only a contained group takes REUSE_SYSTEM_DATABASES"),
                false => Ok(Vec::new()),
            };
        }
        let mut own = Vec::from(contained_database_names(&group.name));
        if let Some(listed) = group.databases.iter().find(|one| own.iter().any(|name| same_name(name, one))) {
            let why = format!("{listed} is a system database of the contained group, and must not be listed");
            return refuse(errors::SYSTEM_DATABASE, why);
        }
        own.retain(|name| self.loose(name).is_some());
        match own.first() {
            Some(left) if !has(OptionName::ReuseSystemDatabases) => refuse(
                errors::CREATE_FAILED,
                format!("{left} exists: drop it, or add REUSE_SYSTEM_DATABASES"),
            ),
            _ => Ok(own),
        }
    }

    pub(super) fn add_database(&mut self, group: &str, database: &str) -> Answer {
        self.take_for_group(database)?;
        self.change_group(
            group,
            &GroupOperation::AddDatabase(database.to_owned()),
            errors::DATABASE_ALREADY_IN_GROUP,
        )?;
        let servers: Vec<String> =
            self.state.members_of(self.cluster, group).map(|it| it.server().to_owned()).collect();
        servers
            .iter()
            .for_each(|server| self.state.replica_mut(group, server).set_copy(database, CopyState::Missing));
        Ok(())
    }

    pub(super) fn remove_database(&mut self, group: &str, database: &str) -> Answer {
        self.release_copies(group, |member, name| same_name(name, database).then_some(!member.is_primary()));
        self.state.group_mut(group).suspended.remove(&folded(database));
        self.state.group_mut(group).is_empty = true;
        self.change_group(
            group,
            &GroupOperation::RemoveDatabase(database.to_owned()),
            errors::DATABASE_NOT_IN_GROUP,
        )
    }

    /// Leaves copies on their instances, outside the group. `is_restoring` is `None` for those that stay in it.
    pub(super) fn release_copies(
        &mut self,
        group: &str,
        is_restoring: impl Fn(Member<'_>, &str) -> Option<bool>,
    ) {
        let mut released = Vec::new();
        for member in self.state.members_of(self.cluster, group) {
            let joined =
                member.view.group.databases.iter().flatten().filter(|name| member.copy(name).is_joined());
            let left = joined.filter_map(|name| Some(Database::new(name, is_restoring(member, name)?)));
            released.extend(left.map(|database| (member.instance(), database)));
        }
        for (instance, database) in released {
            self.state.instance_mut(&instance).databases.insert(folded(&database.name), database);
        }
    }

    pub(super) fn set_hadr(&mut self, database: &str, action: &HadrAction) -> Answer {
        let local = match action {
            HadrAction::Join(group) => return self.join_database(group, database),
            _ => self.holder(database),
        };
        let Some(local) = local else {
            return refuse(
                errors::DATABASE_NOT_JOINED,
                format!("{database} has not joined an availability group on {}", self.instance.name),
            );
        };
        let (group, server, is_primary) =
            (local.group().to_owned(), local.server().to_owned(), local.is_primary());
        match action {
            HadrAction::Off if is_primary => {
                return refuse(errors::ONLY_ON_SECONDARY, "SET HADR OFF runs only on a secondary");
            }
            HadrAction::Off => {
                self.state.replica_mut(&group, &server).set_copy(database, CopyState::Left);
                self.loose_mut(database).is_restoring = true;
            }
            _ if !self.instance.has_quorum(self.cluster) => {
                return refuse(errors::NO_QUORUM, format!("the node of {server} has no quorum"));
            }
            HadrAction::Suspend if is_primary => {
                self.state.group_mut(&group).suspended.insert(folded(database));
            }
            HadrAction::Suspend => {
                self.state.replica_mut(&group, &server).set_copy(database, CopyState::Suspended);
            }
            _ if is_primary => {
                self.state.group_mut(&group).suspended.remove(&folded(database));
            }
            _ => {
                self.state.replica_mut(&group, &server).set_copy(database, CopyState::Joined);
                let resume = Repair::ResumeDatabases { group, server, databases: vec![database.to_owned()] };
                self.cluster.set_repaired(&resume, true).map_err(numbered(errors::NO_QUORUM))?;
            }
        }
        Ok(())
    }

    fn join_database(&mut self, group: &str, database: &str) -> Answer {
        let (local, name) = (self.local(group)?, &self.instance.name);
        match (local.copy(database), self.loose(database)) {
            _ if local.is_primary() => {
                refuse(errors::ONLY_ON_SECONDARY, "a database joins only on a secondary")
            }
            _ if !local.has_database(database) => refuse(
                errors::DATABASE_NOT_IN_GROUP,
                format!("{group} has no database {database}: run ADD DATABASE on the primary first"),
            ),
            (copy, _) if copy.is_joined() => refuse(
                errors::DATABASE_ALREADY_JOINED,
                format!("{database} has already joined {group} on {name}"),
            ),
            _ if !local.is_connected() => refuse(
                errors::NOT_CONNECTED_TO_PRIMARY,
                format!("{name} is not connected to the primary of {group}"),
            ),
            (CopyState::Seeding, _) => Ok(()),
            (_, None) => refuse(
                errors::NO_SUCH_DATABASE,
                format!("{name} has no database {database}: restore it WITH NORECOVERY first"),
            ),
            (_, Some(copy)) if !copy.is_restoring => {
                refuse(errors::COPY_IS_RECOVERED, format!("{database} was not restored WITH NORECOVERY"))
            }
            (_, Some(_)) => {
                let server = local.server().to_owned();
                self.state.replica_mut(group, &server).set_copy(database, CopyState::Joined);
                self.forget(database);
                Ok(())
            }
        }
    }

    pub(super) fn set_recovery(&mut self, database: &str, is_full: bool) -> Answer {
        self.require_not_restoring(database)?;
        if is_full && self.holder(database).is_some() {
            return Ok(());
        }
        self.require_in_no_group(database, errors::NOT_WHILE_IN_GROUP)?;
        let known = self.loose_mut(database);
        // The log chain begins anew with the next full backup.
        (known.has_full_recovery, known.has_backup) = (is_full, known.has_backup && is_full);
        Ok(())
    }

    pub(super) fn create_database(&mut self, database: &str) -> Answer {
        if is_system(database) || self.holder(database).is_some() || self.loose(database).is_some() {
            return refuse(errors::DATABASE_EXISTS, format!("the database {database} already exists"));
        }
        self.loose_mut(database).has_backup = false;
        Ok(())
    }

    pub(super) fn drop_database(&mut self, database: &str, if_exists: bool) -> Answer {
        self.require_in_no_group(database, errors::CANNOT_DROP_IN_GROUP)?;
        if is_system(database) || !if_exists && self.loose(database).is_none() {
            return refuse(
                errors::CANNOT_DROP,
                format!("{} has no user database {database}", self.instance.name),
            );
        }
        self.forget(database);
        Ok(())
    }

    pub(super) fn back_up(&mut self, database: &str, is_log: bool) -> Answer {
        self.require_not_restoring(database)?;
        if is_system(database) || self.holder(database).is_some() {
            return Ok(());
        }
        let known = self.loose_mut(database);
        known.has_backup |= !is_log && known.has_full_recovery;
        match is_log && !known.has_backup {
            true if known.has_full_recovery => refuse(
                errors::LOG_BACKUP_WITHOUT_FULL_BACKUP,
                format!("{database} needs a full backup first"),
            ),
            true => refuse(
                errors::LOG_BACKUP_IN_SIMPLE_RECOVERY,
                format!("{database} needs FULL recovery for a log backup"),
            ),
            false => Ok(()),
        }
    }

    pub(super) fn restore(&mut self, database: &str, is_log: bool, recovers: bool) -> Answer {
        self.require_in_no_group(database, errors::CANNOT_RESTORE_IN_GROUP)?;
        if is_system(database) {
            return Err(ServerError::not_simulated("the restore of a system database"));
        }
        if is_log && !self.loose(database).is_some_and(|known| known.is_restoring) {
            return refuse(
                errors::NOTHING_TO_ROLL_FORWARD,
                format!("restore the database {database} WITH NORECOVERY before its log"),
            );
        }
        *self.loose_mut(database) = Database::new(database, !recovers);
        Ok(())
    }
}
