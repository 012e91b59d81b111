//! What shows that a group needs a login or a job.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::words::names::{folded, same_name};
use callboard_sim::model::server_object::ServerObjectKind;

use super::Group;
use super::fact::{InstanceFact, Subject};
use super::merge::Instance;
use super::part::Part;
use super::permissions::SYSADMIN_SID;
use super::side::is_windows_name;

/// The user of a database's owner, who is often an administrator that once created it.
const OWNER: &str = "dbo";

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Need {
    /// All that could show a use was read, and shows none.
    Unused,
    Unknown,
    Needed,
}

/// How much it matters that a login has the same SID on all replicas.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum SidUse {
    /// No database user and no database owner has any of the SIDs.
    Unused,
    /// A user that was not read may have one, but the login is a sysadmin, and enters each database as dbo.
    NotNeededForAccess,
    /// Access may depend on the SID.
    Relevant,
}

pub(super) struct Evidence<'a> {
    /// The folded SIDs of the users and owners of the group's databases.
    mapped_sids: BTreeSet<String>,
    /// The folded SIDs of the connected members of sysadmin.
    admin_sids: BTreeSet<String>,
    /// The folded SIDs that have a session on a replica other than a reporting replica.
    production_sessions: BTreeSet<String>,
    /// The folded SIDs that have a user or a session in a database of the group.
    sids: BTreeSet<String>,
    /// The same rows by their folded names, for logins whose SID was not read.
    users: BTreeMap<String, &'a InstanceFact>,
    /// The users of SQL logins whose SID no replica knows, by their folded names.
    orphaned_users: BTreeMap<String, &'a InstanceFact>,
    /// The folded names of the jobs with a step in such a database.
    jobs: BTreeSet<String>,
    /// Whether the users of every database were read, with their SIDs.
    has_all_users: bool,
    /// Whether every instance could tell the group of a job's database.
    has_steps: bool,
    /// Whether a connected database user has no login, and so gets in through a Windows group that is not known.
    has_indirect_access: bool,
    /// The folded SIDs of the Windows groups in sysadmin, if a session has come in through some group.
    admin_groups: BTreeSet<String>,
}

/// Without these two rights the query sees no database of a group, and gives no error.
fn sees_databases(instance: &Instance) -> bool {
    [Part::Routing, Part::DATABASES].into_iter().all(|part| instance.complete(part).is_some())
}

fn admin_groups(instance: &Instance) -> BTreeSet<String> {
    let admins = instance.rows(Subject::RoleMember).filter(|row| row.state == SYSADMIN_SID);
    let admins: BTreeSet<String> = admins.map(|row| folded(&row.detail)).collect();
    instance
        .rows(Subject::WindowsGroup)
        .map(|row| folded(&row.detail))
        .filter(|sid| admins.contains(sid))
        .collect()
}

fn sids_of<'a>(rows: impl Iterator<Item = &'a InstanceFact>) -> BTreeSet<String> {
    rows.map(|row| folded(&row.detail)).collect()
}

fn database_owners<'a>(group: &Group<'a>) -> impl Iterator<Item = &'a InstanceFact> {
    let owners = group.instances().flat_map(|instance| instance.rows(Subject::Owner));
    owners.filter(|owner| group.databases.iter().any(|database| same_name(database, &owner.name)))
}

fn production_sessions<'a>(group: &Group<'a>) -> impl Iterator<Item = &'a InstanceFact> {
    let replicas = group.replicas.iter().filter(|replica| !replica.is_for_reporting);
    replicas
        .filter_map(|replica| replica.instance)
        .flat_map(|instance| instance.rows(Subject::Session).chain(instance.rows(Subject::AdminSession)))
        .filter(|session| group.has_id(&session.state))
}

impl<'a> Evidence<'a> {
    pub(super) fn of(group: &Group<'a>) -> Evidence<'a> {
        let rows = |subject| {
            group.instances().flat_map(move |one| one.rows(subject)).filter(|row| group.has_id(&row.state))
        };
        let mut user_lists =
            group.instances().filter(|one| sees_databases(one)).filter_map(|one| one.complete(Part::Users));
        let has_all_users = user_lists.any(|listing| {
            let has = |subject| listing.rows(subject).any(|row| group.has_id(&row.state));
            has(Subject::User) && !has(Subject::ClosedDatabase) && !listing.has_partial_details()
        });
        let (owners, users): (Vec<_>, Vec<_>) = rows(Subject::User).partition(|user| user.name == OWNER);
        let sessions = rows(Subject::Session).filter(|session| {
            !has_all_users || owners.iter().any(|owner| owner.detail.eq_ignore_ascii_case(&session.detail))
        });
        let logins = group.instances().flat_map(|one| one.rows(Subject::Object(ServerObjectKind::Login)));
        let with_login: BTreeSet<_> = logins.map(|login| folded(&login.detail)).collect();
        let connected: BTreeSet<_> = rows(Subject::Session).map(|session| folded(&session.detail)).collect();
        let has_indirect_access = users
            .iter()
            .filter(|user| is_windows_name(&user.name) && !user.is_detail_partial)
            .map(|user| folded(&user.detail))
            .any(|sid| connected.contains(&sid) && !with_login.contains(&sid));
        // IS_SRVROLEMEMBER is NULL for a session that enters through a Windows group. Without any user that could be that
        // group, it must be a member of sysadmin.
        let enters_by_group = rows(Subject::Session).any(|session| {
            is_windows_name(&session.name)
                && !session.is_detail_partial
                && !with_login.contains(&folded(&session.detail))
        });
        let has_indirect_access =
            has_indirect_access || enters_by_group && !users.iter().any(|user| is_windows_name(&user.name));
        let admin_groups = group.instances().filter(|_| enters_by_group).flat_map(admin_groups).collect();
        let orphaned_users = users
            .iter()
            .filter(|user| !is_windows_name(&user.name) && !user.is_detail_partial)
            .filter(|user| !with_login.contains(&folded(&user.detail)))
            .map(|user| (folded(&user.name), *user))
            .collect();
        let used: Vec<_> = users.into_iter().chain(sessions).chain(rows(Subject::AdminSession)).collect();
        let jobs = group.instances().flat_map(|one| one.rows(Subject::Object(ServerObjectKind::Job)));
        let mut with_jobs = group.instances().filter(|one| one.complete(Part::JOBS).is_some());
        Evidence {
            mapped_sids: sids_of(rows(Subject::User).chain(database_owners(group))),
            admin_sids: sids_of(rows(Subject::AdminSession)),
            production_sessions: sids_of(production_sessions(group)),
            sids: used.iter().filter(|row| !row.is_detail_partial).map(|row| folded(&row.detail)).collect(),
            users: used.into_iter().map(|row| (folded(&row.name), row)).collect(),
            jobs: jobs.filter(|job| group.has_id(&job.detail)).map(|job| folded(&job.name)).collect(),
            has_all_users: has_all_users || group.id.is_some() && group.databases.is_empty(),
            has_steps: group.id.is_some() && with_jobs.all(sees_databases),
            orphaned_users,
            has_indirect_access,
            admin_groups,
        }
    }

    /// Returns whether a database has a user with the name of this login, and a SID that no login has.
    pub(super) fn has_orphaned_user(&self, login: &InstanceFact) -> bool {
        !login.is_detail_partial
            && self.orphaned_users.get(&folded(&login.name)).is_some_and(|user| user.has_other_detail(login))
    }

    /// Returns whether a user or the owner of a database has the SID of a login.
    pub(super) fn is_mapped(&self, login: &InstanceFact) -> bool {
        self.mapped_sids.contains(&folded(&login.detail))
    }

    /// Returns whether a login is connected to a replica other than a reporting replica.
    pub(super) fn is_connected_to_production(&self, login: &InstanceFact) -> bool {
        self.production_sessions.contains(&folded(&login.detail))
    }

    /// Decides whether the copies of one login on several replicas need the same SID.
    pub(super) fn use_of_sids(&self, copies: &[&InstanceFact]) -> SidUse {
        // Windows accounts log on by SID, and SQL logins by name.
        let logs_on_by_sid = |login: &InstanceFact| {
            is_windows_name(&login.name) && self.need_of(ServerObjectKind::Login, login) != Need::Unused
        };

        if copies
            .iter()
            .any(|login| login.is_detail_partial || self.is_mapped(login) || logs_on_by_sid(login))
        {
            SidUse::Relevant
        } else if self.has_all_users {
            SidUse::Unused
        } else if copies.iter().any(|login| self.admin_sids.contains(&folded(&login.detail))) {
            SidUse::NotNeededForAccess
        } else {
            SidUse::Relevant
        }
    }

    /// Returns whether the group uses this very object.
    pub(super) fn need_of(&self, kind: ServerObjectKind, object: &InstanceFact) -> Need {
        let is_used = match kind {
            ServerObjectKind::Login => {
                let may_be_own = |user: &&InstanceFact| !user.has_other_detail(object);
                self.sids.contains(&folded(&object.detail))
                    || self.users.get(&folded(&object.name)).is_some_and(may_be_own)
            }
            ServerObjectKind::Job => self.jobs.contains(&folded(&object.name)),
            ServerObjectKind::LinkedServer | ServerObjectKind::Credential | ServerObjectKind::Database => {
                return Need::Unused;
            }
        };
        let may_be_group = (self.has_indirect_access || self.admin_groups.contains(&folded(&object.detail)))
            && kind == ServerObjectKind::Login
            && is_windows_name(&object.name);
        if is_used {
            Need::Needed
        } else if self.was_read(kind) && !object.is_detail_partial && !may_be_group {
            Need::Unused
        } else {
            Need::Unknown
        }
    }

    /// Returns whether the evidence was read that the query can give for a kind. Sessions cannot stand in for
    /// users: they show only who is connected, and not the Windows group that lets them in.
    pub(super) fn was_read(&self, kind: ServerObjectKind) -> bool {
        match kind {
            ServerObjectKind::Login => self.has_all_users,
            ServerObjectKind::Job => self.has_steps,
            ServerObjectKind::LinkedServer | ServerObjectKind::Credential | ServerObjectKind::Database => {
                true
            }
        }
    }
}
