//! Lists the facts that only one of two estates has read, whether or not they show a fault.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::availability_group::Replica;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::replica_health::ReplicaCheck;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::verdict::{SettingInfluence, list_unknown_settings};
use callboard_validator::words::names::same_name;

use crate::checkup::causes::{Check, Evidence, Observation};

/// A fact about a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReplicaFact {
    Modes,
    State,
    Objects(ServerObjectKind),
    LogBackups,
    Account,
    Lag,
    Check(ReplicaCheck),
}

/// What only one of two estates has read, or has failed to read.
pub struct Knowledge {
    /// The facts that the other has not read, by server.
    pub facts: BTreeMap<String, BTreeSet<ReplicaFact>>,
    /// Whether the other lacks a setting of the cluster that can decide a verdict.
    has_more_settings: bool,
    pub import_warnings: Vec<String>,
}

/// Returns whether only `estate` shows if some instance would start on some node that both estates have.
fn has_more_checked_starts(estate: &Estate, other: &Estate) -> bool {
    estate.resources.iter().filter(|one| !one.checked_on.start.is_empty()).any(|resource| {
        let Some(twin) = other.resources.iter().find(|one| same_name(&one.name, &resource.name)) else {
            return false;
        };
        let names = resource.checked_on.start.iter().map(|node| &estate.cluster.nodes[node].name);
        names
            .filter_map(|name| other.cluster.nodes.find(|one| same_name(&one.name, name)))
            .any(|node| twin.possible_owners.contains(node) && !twin.checked_on.start.contains(node))
    })
}

fn known_facts(replica: &Replica) -> BTreeSet<ReplicaFact> {
    let mut facts: BTreeSet<_> = replica.compared.iter().copied().map(ReplicaFact::Objects).collect();
    facts.insert(ReplicaFact::Modes);
    facts.extend((!replica.synchronization_state_is_unknown).then_some(ReplicaFact::State));
    facts.extend(replica.log_backups.as_ref().map(|_| ReplicaFact::LogBackups));
    facts.extend(replica.account.as_ref().map(|_| ReplicaFact::Account));
    facts
}

/// Returns the facts of a replica that its twin in the other estate lacks.
fn lost_facts(replica: &Replica, twin: &Replica, evidence: &Evidence) -> BTreeSet<ReplicaFact> {
    let mut lost = &known_facts(replica) - &known_facts(twin);
    let unchecked =
        replica.health.checked.iter().copied().filter(|check| {
            !check.is_optional() && !evidence.has_checked_instance(&twin.server_name, *check)
        });
    lost.extend(unchecked.map(ReplicaFact::Check));
    if replica.estimated_data_loss.is_some_and(|lag| lag.0 > 0) && !twin.has_measured_lag() {
        lost.insert(ReplicaFact::Lag);
    }
    lost
}

impl Knowledge {
    pub(super) fn beyond(own: &Observation, others: &Observation) -> Knowledge {
        let [estate, other] = [own, others].map(Observation::estate);
        let is_read = |fact: UnknownFact| own.faults.evidence.has_made(&Check::of_unknown(other, fact));
        // These decide no simulated fault, but they show whether a service can start.
        let mut of_start =
            other.unknown.iter().copied().filter(|fact| ["service", "directory"].contains(&fact.key));
        let mut knowledge = Knowledge {
            facts: BTreeMap::new(),
            has_more_settings: has_more_checked_starts(estate, other)
                || of_start.any(is_read)
                || list_unknown_settings(other).iter().any(|one| {
                    one.influence == SettingInfluence::DecidesVerdict && is_read(one.object_and_key)
                }),
            import_warnings: estate.import_warnings_since(other).map(|one| one.text.clone()).collect(),
        };
        for group in &estate.availability_groups {
            let name = &estate.resources[group.resource].name;
            let resource = other.resources.find(|one| same_name(&one.name, name));
            let twin_group = resource.and_then(|resource| other.availability_group(resource));
            let lacks_replicas = twin_group.is_none()
                && (resource.is_some() || other.unknown.iter().any(|fact| fact.key == "resource"));
            let twin_of = |replica: &Replica| {
                twin_group?
                    .replicas
                    .iter()
                    .copied()
                    .find(|id| same_name(&other.replicas[*id].server_name, &replica.server_name))
            };
            for replica in group.replicas.iter().map(|id| &estate.replicas[*id]) {
                let lost = match twin_of(replica) {
                    Some(twin) => lost_facts(replica, &other.replicas[twin], &others.faults.evidence),
                    None if lacks_replicas => known_facts(replica),
                    None => continue,
                };
                if !lost.is_empty() {
                    knowledge.facts.entry(replica.server_name.clone()).or_default().extend(lost);
                }
            }
        }
        knowledge
    }

    pub fn has_more_facts(&self) -> bool {
        self.has_more_settings || !self.facts.is_empty()
    }
}
