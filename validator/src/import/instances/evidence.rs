//! What shows that a group needs a login or a job.

use std::collections::BTreeSet;

use callboard_sim::model::server_object::ServerObjectKind;

use super::Group;
use super::fact::{InstanceFact, Subject, part};
use super::listing::Instance;
use crate::words::names::folded;

/// The user of a database's owner, who is often an administrator that once created it.
const OWNER: &str = "dbo";

pub(super) struct Evidence {
    /// The folded SIDs that have a user or a session in a database of the group.
    sids: BTreeSet<String>,
    /// The folded names of the jobs with a step in such a database.
    jobs: BTreeSet<String>,
    /// Whether the users of every database were read.
    pub(super) has_all_users: bool,
    has_sessions: bool,
    /// Whether every instance could tell the group of a job's database.
    has_steps: bool,
}

impl Evidence {
    pub(super) fn of(group: &Group<'_>) -> Evidence {
        let own =
            |instance: &Instance<'_>, subject| instance.all(subject).any(|fact| group.has_id(&fact.state));
        let facts = |subject| -> Vec<&InstanceFact> {
            group
                .instances()
                .flat_map(|one| one.all(subject))
                .filter(|fact| group.has_id(&fact.state))
                .collect()
        };
        // Without these two rights the query sees no database of a group, and gives no error.
        let sees_databases = |instance: &Instance<'_>| {
            [part::ROUTING, ServerObjectKind::Database.info().name]
                .iter()
                .all(|part| instance.whole(part).is_some())
        };
        let has_all_users = group.instances().any(|instance| {
            sees_databases(instance)
                && own(instance, Subject::User)
                && !own(instance, Subject::ClosedDatabase)
                && instance.refusal(part::USER).is_none()
        });
        let primary = group.replicas.iter().find(|replica| replica.is_primary).and_then(|one| one.instance);
        let (owners, users): (Vec<_>, Vec<_>) =
            facts(Subject::User).into_iter().partition(|user| user.name == OWNER);
        let sessions = facts(Subject::Session).into_iter().filter(|session| {
            !has_all_users || owners.iter().any(|owner| owner.detail.eq_ignore_ascii_case(&session.detail))
        });
        let jobs = group.instances().flat_map(|one| one.all(Subject::Object(ServerObjectKind::Job)));
        Evidence {
            sids: users.into_iter().chain(sessions).map(|fact| folded(&fact.detail)).collect(),
            jobs: jobs.filter(|job| group.has_id(&job.detail)).map(|job| folded(&job.name)).collect(),
            has_all_users,
            has_sessions: primary
                .is_some_and(|one| sees_databases(one) && one.whole(part::SESSION).is_some()),
            has_steps: group.id.is_some() && group.instances().all(sees_databases),
        }
    }

    /// Returns whether the group uses this very object.
    pub(super) fn shows_use_of(&self, kind: ServerObjectKind, object: &InstanceFact) -> bool {
        match kind {
            ServerObjectKind::Login => self.sids.contains(&folded(&object.detail)),
            ServerObjectKind::Job => self.jobs.contains(&folded(&object.name)),
            ServerObjectKind::LinkedServer | ServerObjectKind::Credential | ServerObjectKind::Database => {
                false
            }
        }
    }

    /// Returns whether the evidence was read that the query can give for a kind.
    pub(super) fn was_read(&self, kind: ServerObjectKind) -> bool {
        match kind {
            ServerObjectKind::Login => self.has_all_users || self.has_sessions,
            ServerObjectKind::Job => self.has_steps,
            ServerObjectKind::LinkedServer | ServerObjectKind::Credential | ServerObjectKind::Database => {
                true
            }
        }
    }
}
