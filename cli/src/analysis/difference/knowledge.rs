//! What one of two estates shows and the other does not. A problem that was not read is neither new nor fixed.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::Gap;
use callboard_sim::model::availability_group::Replica;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::object::Object;
use callboard_sim::model::replica_health::ReplicaCheck;
use callboard_sim::model::server_object::{Cost, ServerObjectKind};
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::verdict::{SettingInfluence, list_unknown_settings};
use callboard_validator::words::names::{folded, same_name};

use super::takeover::{self, ExclusiveObjection};

/// A fact about a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ReplicaFact {
    Modes,
    State,
    Objects(ServerObjectKind),
    LogBackups,
    Account,
    Lag,
    Check(ReplicaCheck),
}

/// The needed objects that one replica lacks.
pub(crate) struct ReplicaGaps {
    pub(crate) group: String,
    pub(crate) gaps: Vec<Gap>,
}

/// All that only one of two estates shows.
#[derive(Default)]
pub(crate) struct Exclusive {
    pub(crate) objections: Vec<ExclusiveObjection>,
    /// The gaps that the other estate is known not to have.
    pub(crate) gaps: Vec<ReplicaGaps>,
    /// The gaps that the other estate could not have shown.
    pub(crate) unchecked_gaps: Vec<ReplicaGaps>,
    /// The facts that the other has not read, by server.
    pub(crate) facts: BTreeMap<String, BTreeSet<ReplicaFact>>,
    /// Whether the other lacks a setting of the cluster that can decide a verdict.
    has_more_settings: bool,
    pub(crate) import_warnings: Vec<String>,
}

fn identify(estate: &Estate, fact: UnknownFact) -> (String, &'static str) {
    let name = match fact.of {
        Object::Node(node) => &estate.cluster.nodes[node].name,
        Object::Group(role) => &estate.groups[role].name,
        Object::Resource(resource) => &estate.resources[resource].name,
        _ => "",
    };
    (folded(name), fact.key)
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
fn lost_facts(replica: &Replica, twin: &Replica) -> BTreeSet<ReplicaFact> {
    let mut lost = &known_facts(replica) - &known_facts(twin);
    let unchecked = replica.health.checked.iter().copied().filter(|check| twin.is_unchecked(*check));
    lost.extend(unchecked.map(ReplicaFact::Check));
    if replica.estimated_data_loss.is_some_and(|lag| lag.0 > 0) && !twin.has_measured_lag() {
        lost.insert(ReplicaFact::Lag);
    }
    lost
}

impl Exclusive {
    pub(crate) fn to(estate: &Estate, other: &Estate) -> Exclusive {
        let unknown: BTreeSet<_> = estate.unknown.iter().map(|fact| identify(estate, *fact)).collect();
        let mut exclusive = Exclusive {
            objections: takeover::only_in(estate, other),
            has_more_settings: has_more_checked_starts(estate, other)
                || list_unknown_settings(other).iter().any(|one| {
                    one.influence == SettingInfluence::DecidesVerdict
                        && !unknown.contains(&identify(other, one.object_and_key))
                }),
            import_warnings: estate.import_warnings_since(other).map(|one| one.text.clone()).collect(),
            ..Exclusive::default()
        };
        // These decide no simulated fault, but they show whether a service can start.
        let mut of_start = other.unknown.iter().filter(|fact| ["service", "directory"].contains(&fact.key));
        exclusive.has_more_settings |= of_start.any(|fact| !unknown.contains(&identify(other, *fact)));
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
                    Some(twin) => lost_facts(replica, &other.replicas[twin]),
                    None if lacks_replicas => known_facts(replica),
                    None => continue,
                };
                if !lost.is_empty() {
                    exclusive.facts.entry(replica.server_name.clone()).or_default().extend(lost);
                }
            }
            let objects = twin_group.into_iter().flat_map(|twin| twin.server_objects.iter());
            let objects: BTreeMap<_, _> = objects.map(|one| ((one.kind, folded(&one.name)), one)).collect();
            for id in &group.replicas {
                let twin = twin_of(&estate.replicas[*id]);
                let in_other = |gap: &Gap| {
                    let object = objects.get(&(gap.kind, folded(&gap.name)))?;
                    Some((*object, object.difference_on(twin?)?.cost(gap.kind, object.is_needed)))
                };
                let mut gaps = Gap::find(estate, *id, Cost::NotWorking);
                gaps.retain(|gap| in_other(gap).is_none_or(|(_, cost)| cost != Cost::NotWorking));
                let (unchecked, gaps): (Vec<_>, Vec<_>) = gaps.into_iter().partition(|gap| {
                    lacks_replicas
                        || exclusive.hides(gap)
                        || in_other(gap).is_some_and(|(object, _)| object.is_need_unknown)
                });
                for (list, gaps) in [(&mut exclusive.gaps, gaps), (&mut exclusive.unchecked_gaps, unchecked)]
                {
                    if !gaps.is_empty() {
                        list.push(ReplicaGaps { group: name.clone(), gaps });
                    }
                }
            }
        }
        exclusive
    }

    /// Returns whether the other estate has not read the replica of a gap, or the one that has the object.
    fn hides(&self, gap: &Gap) -> bool {
        let mut unread = gap.source.iter().chain([&gap.replica]).filter_map(|server| self.facts.get(server));
        unread.any(|facts| facts.contains(&ReplicaFact::Objects(gap.kind)))
    }

    pub(crate) fn knows_more(&self) -> bool {
        self.objections.iter().any(|one| one.is_unknown_in_other)
            || self.has_more_settings
            || !self.facts.is_empty()
            || !self.unchecked_gaps.is_empty()
    }
}
