//! What belongs to an instance of SQL Server, and so does not move with an availability group (`ag:AG-130`).

use super::ids::ReplicaId;

/// A kind of [`ServerObject`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs, reason = "`KINDS` has a row for each")]
pub enum ServerObjectKind {
    Login,
    Job,
    LinkedServer,
    Credential,
    Database,
}

/// The words, the harm and the cure of one [`ServerObjectKind`].
#[derive(Debug, Clone, Copy)]
pub struct KindInfo {
    /// The kind that the row describes.
    pub kind: ServerObjectKind,
    /// The keyword in estates and in the results of the query.
    pub name: &'static str,
    /// The noun before the name of one object.
    pub noun: &'static str,
    /// The noun for all objects of the kind.
    pub plural: &'static str,
    /// Whether a contained group has its own, which move with it (`ag:AG-122`).
    pub is_contained: bool,
    /// Whether an object can be disabled.
    pub can_be_disabled: bool,
    /// The predicate for an object that is not the same as on the other replicas.
    pub(crate) differs: &'static str,
    /// The clause for what a primary without the object costs.
    pub harm: &'static str,
    /// The dbatools command that copies one object; `None` if a copy would not stay the same.
    pub copy: Option<CopyCommand>,
    /// What a person must know before copying an object, as a sentence.
    pub caution: &'static str,
    /// The same before replacing one that differs.
    pub caution_to_replace: &'static str,
}

/// A dbatools command that takes `-Source` and `-Destination`.
#[derive(Debug, Clone, Copy)]
pub struct CopyCommand {
    /// The name of the command.
    pub name: &'static str,
    /// The parameter that names the object. Without it the command copies all.
    pub parameter: &'static str,
    /// The switches that make the copy safe.
    pub switches: &'static [&'static str],
}

/// One row for each [`ServerObjectKind`], in its order.
pub const KINDS: [KindInfo; 5] = [
    KindInfo {
        kind: ServerObjectKind::Login,
        name: "login",
        noun: "login",
        plural: "logins",
        is_contained: true,
        can_be_disabled: true,
        differs: "has a different SID",
        harm: "it can't use the databases",
        copy: Some(CopyCommand { name: "Copy-DbaLogin", parameter: "Login", switches: &[] }),
        caution: "The copy must keep the SID.",
        caution_to_replace: "That gives its databases and jobs there to sa, and orphans its users in databases of no group.",
    },
    KindInfo {
        kind: ServerObjectKind::Job,
        name: "job",
        noun: "job",
        plural: "jobs",
        is_contained: true,
        can_be_disabled: true,
        differs: "differs",
        harm: "its work is not done",
        copy: Some(CopyCommand {
            name: "Copy-DbaAgentJob",
            parameter: "Job",
            switches: &["DisableOnDestination"],
        }),
        caution: "The copy starts disabled, so that it does not run on a secondary. dbatools skips a job of a \
                  maintenance plan, and one whose owner, proxy, operator or database is missing there.",
        caution_to_replace: "The copy starts disabled, so that it does not run on a secondary.",
    },
    KindInfo {
        kind: ServerObjectKind::LinkedServer,
        name: "linked-server",
        noun: "linked server",
        plural: "linked servers",
        is_contained: false,
        can_be_disabled: false,
        differs: "has a different target",
        harm: "queries through it go wrong",
        copy: Some(CopyCommand {
            name: "Copy-DbaLinkedServer",
            parameter: "LinkedServer",
            switches: &["ExcludePassword"],
        }),
        caution: "Then enter its passwords there.",
        caution_to_replace: "Then enter its passwords there.",
    },
    KindInfo {
        kind: ServerObjectKind::Credential,
        name: "credential",
        noun: "credential",
        plural: "credentials",
        is_contained: false,
        can_be_disabled: false,
        differs: "has a different identity",
        harm: "what uses it fails",
        copy: Some(CopyCommand {
            name: "Copy-DbaCredential",
            parameter: "Name",
            switches: &["ExcludePassword"],
        }),
        caution: "Then enter its secret there.",
        caution_to_replace: "Then enter its secret there.",
    },
    KindInfo {
        kind: ServerObjectKind::Database,
        name: "database",
        noun: "database",
        plural: "databases in no group",
        is_contained: false,
        can_be_disabled: false,
        differs: "differs",
        harm: "queries that name it fail",
        copy: None,
        caution: "Only a database in a group stays the same on all replicas.",
        caution_to_replace: "Only a database in a group stays the same on all replicas.",
    },
];

impl ServerObjectKind {
    /// Returns the row of this kind.
    pub fn info(self) -> &'static KindInfo {
        &KINDS[self as usize]
    }

    /// Returns whether these differences of an object mean an orphaned user: a login that fits on no replica.
    pub fn is_orphaned<R>(self, differences: &[(R, Difference)], replicas: usize) -> bool {
        self == ServerObjectKind::Login
            && differences.len() == replicas
            && differences.iter().any(|(_, one)| *one == Difference::Differs)
            && differences.iter().all(|(_, one)| *one != Difference::Disabled)
    }

    /// Iterates over all kinds.
    pub fn all() -> impl Iterator<Item = ServerObjectKind> + Clone {
        KINDS.iter().map(|info| info.kind)
    }
}

/// The way in which an object on one replica is not as the group needs it, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Difference {
    /// The instance does not have it.
    Missing,
    /// The instance has another object of that name.
    Differs,
    /// The instance has it, but switched off.
    Disabled,
}

impl Difference {
    /// Every difference, the worst first.
    pub const ALL: [Difference; 3] = [Difference::Missing, Difference::Differs, Difference::Disabled];

    /// Returns the keyword in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Difference::Missing => "missing",
            Difference::Differs => "differs",
            Difference::Disabled => "disabled",
        }
    }

    /// Returns the predicate for an object of a kind, such as "has a different SID".
    pub fn predicate(self, kind: ServerObjectKind) -> &'static str {
        match self {
            Difference::Missing => "is missing",
            Difference::Differs => kind.info().differs,
            Difference::Disabled => "is disabled",
        }
    }

    /// Returns what this difference costs on a primary.
    pub fn cost(self, kind: ServerObjectKind, is_needed: bool) -> Cost {
        if !is_needed {
            Cost::NoneKnown
        } else if (kind, self) == (ServerObjectKind::Job, Difference::Disabled) {
            Cost::ManualStep
        } else {
            Cost::NotWorking
        }
    }
}

/// What a difference costs once its replica is the primary.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cost {
    /// The group is Online, but not working.
    NotWorking,
    /// A person must enable a job. Many shops do that after each failover on purpose.
    ManualStep,
    /// Nothing shows that the group uses the object.
    NoneKnown,
}

/// A login, job or other object that is not the same on all replicas of a group.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ServerObject {
    /// The kind of object.
    pub kind: ServerObjectKind,
    /// Its name in SQL Server.
    pub name: String,
    /// Whether the group is known to use it.
    pub is_needed: bool,
    /// Whether the facts that decide if the difference matters were refused, truncated or contradicted.
    /// `is_needed` is false then.
    pub is_need_unknown: bool,
    /// The worst difference on each replica that has one.
    pub differences: Vec<(ReplicaId, Difference)>,
}

impl ServerObject {
    /// Returns whether this is a login that has the SID of its database user on none of so many replicas.
    pub fn has_orphaned_user(&self, replicas: usize) -> bool {
        self.kind.is_orphaned(&self.differences, replicas)
    }

    /// Returns how the object differs on a replica; `None` if it is in order there.
    pub fn difference_on(&self, replica: ReplicaId) -> Option<Difference> {
        self.differences.iter().find(|(on, _)| *on == replica).map(|(_, difference)| *difference)
    }
}

/// An Agent job of change data capture.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CdcJob<'a> {
    /// The database whose changes are captured.
    pub database: &'a str,
    /// The `@job_type` of `sp_cdc_add_job`.
    pub job_type: &'static str,
}

impl<'a> CdcJob<'a> {
    /// Reads `cdc.DATABASE_capture` or `cdc.DATABASE_cleanup`. If that name was taken, SQL Server has appended
    /// a period and a GUID.
    pub fn named(name: &'a str) -> Option<CdcJob<'a>> {
        let is_guid =
            |text: &str| text.len() == 36 && text.chars().all(|one| one == '-' || one.is_ascii_hexdigit());
        let name = name.rsplit_once('.').filter(|(_, last)| is_guid(last)).map_or(name, |(first, _)| first);
        let (_, rest) = name.split_once('.').filter(|(prefix, _)| prefix.eq_ignore_ascii_case("cdc"))?;
        let (database, suffix) = rest.rsplit_once('_').filter(|(database, _)| !database.is_empty())?;
        let job_type = ["capture", "cleanup"].into_iter().find(|one| one.eq_ignore_ascii_case(suffix))?;
        Some(CdcJob { database, job_type })
    }
}

/// A computer that uses the databases of a group through the name of one replica, not through the listener.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DirectClient {
    /// The name of the computer.
    pub host: String,
    /// The replica that it names.
    pub connects_to: ReplicaId,
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn the_table_is_in_the_order_of_the_enumeration() {
        for (index, info) in KINDS.iter().enumerate() {
            assert_eq!(info.kind as usize, index, "{}", info.name);
        }
    }
}
