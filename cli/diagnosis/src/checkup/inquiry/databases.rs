//! Decides whether a fact is about a database that the user has named.

use callboard_sim::impact::cause::CauseId;
use callboard_sim::model::availability_group::Replica;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::verdict::diagnosis::Defect;

use super::names::all_databases;
use super::{Fact, Inquiry};
use crate::checkup::Symptom;
use crate::reference::complaints::{Sign, mentions};

impl Inquiry<'_> {
    pub(super) fn is_about_other_database(&self, fact: &Fact<'_>, sign: Option<Sign>) -> bool {
        let named = &self.question.databases;
        if named.is_empty() {
            return false;
        }
        let own = self.databases_of(fact, sign);
        !own.is_empty() && !own.iter().any(|name| named.contains(&name.to_lowercase()))
    }

    /// Whether the estate leaves open which of several databases has a wait or a queue.
    pub(super) fn may_be_about_other_database(&self, fact: &Fact<'_>) -> bool {
        if let Some(id) = replica_with_queue(fact) {
            let named = &self.question.databases;
            let own = self.databases_on(id);
            return !named.is_empty()
                && (own.is_empty() || own.iter().any(|name| !named.contains(&name.to_lowercase())));
        }
        let Fact::LogWait(id, _) = fact else { return false };
        let health = &self.estate.replicas[*id].health;
        let waits = health.log_reuse_waits.iter().filter(|wait| !wait.eq_ignore_ascii_case("LOG_BACKUP"));
        !self.question.databases.is_empty() && health.held_logs.len() > 1 && waits.count() > 1
    }

    fn databases_on(&self, id: ReplicaId) -> Vec<&String> {
        let resource = self.estate.replicas[id].availability_group;
        let groups = self.estate.availability_groups.iter().filter(|group| group.resource == resource);
        groups.flat_map(|group| group.databases.iter().flatten()).collect()
    }

    /// Returns nothing for a fact that holds for all databases of its group.
    fn databases_of(&self, fact: &Fact<'_>, sign: Option<Sign>) -> Vec<&String> {
        if let Some(id) = replica_with_queue(fact) {
            return self.databases_on(id);
        }
        let estate = self.estate;
        let among = |ids: &[CauseId]| {
            Vec::from_iter(
                all_databases(estate).filter(|name| ids.iter().any(|id| id.item == name.to_lowercase())),
            )
        };
        match fact {
            Fact::Finding(finding) => among(&finding.causes()),
            Fact::Fault(fault) => among(std::slice::from_ref(&fault.id)),
            Fact::LogWait(id, _) => estate.replicas[*id].health.held_logs.iter().collect(),
            Fact::Problem(problem) => {
                if let Symptom::Defect(defect) = problem.lead()
                    && let Some(database) = defect.database()
                {
                    return all_databases(estate).filter(|name| *name == database).collect();
                }

                let Symptom::Defect(Defect::ReplicaWithoutData(id)) = problem.lead() else {
                    return Vec::new();
                };
                stopped_databases(&estate.replicas[*id], sign)
            }
            Fact::ImportWarning(text) => {
                let text = text.to_lowercase();
                all_databases(estate).filter(|name| mentions(&text, &format!("`{name}`"))).collect()
            }
            Fact::Gap(_)
            | Fact::OrphanedUser(_)
            | Fact::ManualFailover(..)
            | Fact::Obstacle(..)
            | Fact::Refused(..)
            | Fact::StaysOffline(..)
            | Fact::Redo(_)
            | Fact::SendQueue(_)
            | Fact::Barred(..)
            | Fact::Setup(_) => Vec::new(),
        }
    }
}

/// Queues and lag are read for a whole replica, although each database has its own.
fn replica_with_queue(fact: &Fact<'_>) -> Option<ReplicaId> {
    if let Fact::Problem(problem) = fact
        && let Symptom::Defect(Defect::ReplicaBehind(id) | Defect::ReplicaFarBehind(id)) = problem.lead()
    {
        return Some(*id);
    }
    if let Fact::Redo(id) | Fact::SendQueue(id) = fact { Some(*id) } else { None }
}

/// One stopped database keeps its whole group from failing over, so the other signs hold for all.
fn stopped_databases(replica: &Replica, sign: Option<Sign>) -> Vec<&String> {
    let health = &replica.health;
    let unusable = health.unusable_databases.iter().map(|(name, _)| name);
    let is_connected = !health.is_endpoint_stopped && health.connect_error.is_none();
    match sign {
        Some(Sign::Suspended) => replica.suspended_databases.iter().collect(),
        Some(Sign::NotJoined) => replica.missing_databases.iter().collect(),
        Some(Sign::Reverting | Sign::Unusable) => unusable.collect(),
        Some(Sign::NoData) if is_connected => {
            replica.stopped_databases().chain(&health.stalled_databases).collect()
        }
        Some(_) | None => Vec::new(),
    }
}
