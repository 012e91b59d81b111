//! Finds the unknown settings that matter to a run, other than those that `variants` simulates.

use super::causes::OfflineCause;
use super::effects::{CompletedRun, Effects, is_displaced};
use super::variants::{can_add_witness, is_unread, is_varied};
use crate::model::estate::Estate;
use crate::model::expectation::Subject;
use crate::model::ids::GroupId;
use crate::model::object::Object;
use crate::model::unknown::UnknownFact;
use crate::model::verb::Verb;

/// A setting that was not imported and that affects the result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Unread {
    /// The object and its key.
    pub fact: UnknownFact,
    /// The part of the result that depends on it.
    pub influence: Influence,
}

/// The part of a result that depends on an unknown setting. The strongest comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Influence {
    /// Whether the run ends well.
    Verdict,
    /// Whether one more failure would take a role offline.
    Risk,
    /// Only a time or a node in the result, or a policy whose default is used.
    Detail,
}

/// The keys that matter only to SSIS and its clients, for which [`MissingEvidence`](super::MissingEvidence) has reasons.
const SSIS_ONLY_KEYS: [&str; 9] =
    ["directory", "share", "checkpoint", "registry", "file", "folder", "volumes", "packages", "dcom-access"];

impl UnknownFact {
    /// Whether the setting matters to the cluster itself, not only to the configuration of SSIS or to its
    /// clients.
    pub fn concerns_clustering(&self) -> bool {
        !SSIS_ONLY_KEYS.contains(&self.key)
    }

    /// Whether the setting affects the quorum votes.
    pub fn is_about_votes(&self) -> bool {
        matches!(
            self.key,
            "quorum" | "quorum-type" | "quorum-resource" | "dynamic-quorum" | "node-weight" | "node"
        )
    }
}

/// The roles whose resources were not imported. They show no outage in a simulation, although they have one
/// on the real cluster.
pub fn roles_without_resources(estate: &Estate) -> impl Iterator<Item = GroupId> {
    let lacks_resources = is_unread(estate, Object::Cluster, "resource");
    estate.groups.ids().filter(move |id| {
        lacks_resources && estate.groups[*id].resources.is_empty() && is_for_clients(estate, *id)
    })
}

/// The unknown settings that the state of a node, role or resource depends on.
pub fn unread_state(estate: &Estate, subject: Subject) -> Vec<Unread> {
    let decides = |fact: &&UnknownFact| match (subject, fact.of, fact.key) {
        (Subject::Node(node), Object::Node(of), "state") => of == node,
        (Subject::Resource(one), Object::Resource(of), "state") => of == one,
        (Subject::Resource(one), Object::Group(of), "owner-node") => of == estate.resources[one].group,
        (Subject::Group(role), _, "state" | "owner-node") => fact.role(estate) == Some(role),
        (Subject::Group(role), Object::Cluster, "resource") => estate.groups[role].resources.is_empty(),
        _ => false,
    };
    estate
        .unknown
        .iter()
        .filter(decides)
        .map(|fact| Unread { fact: *fact, influence: Influence::Verdict })
        .collect()
}

fn is_for_clients(estate: &Estate, role: GroupId) -> bool {
    !estate.groups[role].core && estate.groups[role].name != "Available Storage"
}

/// The parts of the cluster that a run touches.
struct TouchedParts {
    members: bool,
    networks: bool,
    roles: Vec<GroupId>,
}

impl TouchedParts {
    fn of(run: &CompletedRun<'_>, effects: &Effects) -> TouchedParts {
        let estate = run.estate();
        let mut subjects = TouchedParts {
            members: false,
            networks: false,
            roles: effects.roles.iter().map(|hit| hit.role).collect(),
        };
        for step in run.steps() {
            subjects.networks |= step.action.verb() == Verb::NetworkCut;
            match step.action.target().0 {
                Object::Cluster | Object::Node(_) | Object::Network(_) | Object::Between(..) => {
                    subjects.members = true;
                }
                Object::Group(role) => subjects.roles.push(role),
                Object::Resource(one) => {
                    subjects.members |= estate.cluster.witness.is_some_and(|witness| witness.resource == one);
                    subjects.roles.push(estate.resources[one].group);
                }
                _ => {}
            }
        }
        subjects.roles.sort_unstable();
        subjects
    }
}

/// The relevant unknown settings that no variant covers: whole lists that were not imported, times, and
/// policies.
pub(super) fn not_varied(run: &CompletedRun<'_>, effects: &Effects) -> Vec<Unread> {
    let estate = run.estate();
    if estate.unknown.is_empty() {
        return Vec::new();
    }
    let about = TouchedParts::of(run, effects);
    let any_role_moves =
        || estate.groups.ids().any(|role| is_for_clients(estate, role) && is_displaced(run, role));
    let influence = |fact: &UnknownFact| match (fact.of, fact.key) {
        (Object::Cluster, "node" | "group") => about.members.then_some(Influence::Verdict),
        (Object::Cluster, "resource") => any_role_moves().then_some(Influence::Verdict),
        (Object::Cluster, "network") if about.networks => Some(Influence::Verdict),
        _ if lacks_witness_variant(estate, fact) => about.members.then_some(Influence::Verdict),
        _ => match fact.role(estate) {
            Some(role) => about.roles.binary_search(&role).is_ok(),
            None => about.members,
        }
        .then_some(Influence::Detail)
        .filter(|_| !is_varied(estate, fact)),
    };
    let facts = estate.unknown.iter().filter(|fact| fact.concerns_clustering());
    facts.filter_map(|fact| Some(Unread { fact: *fact, influence: influence(fact)? })).collect()
}

/// Whether nodes or a witness that the simulation can't add might prevent the harm of a run.
pub(super) fn may_prevent_harm(estate: &Estate, effects: &Effects) -> bool {
    let lacks_nodes = is_unread(estate, Object::Cluster, "node");
    let lacks_votes = lacks_nodes || estate.unknown.iter().any(|fact| lacks_witness_variant(estate, fact));
    let is_preventable = |cause: &Option<OfflineCause>| {
        lacks_nodes
            && matches!(cause, Some(OfflineCause::NoPossibleOwner(_) | OfflineCause::CandidatesPaused(_)))
    };
    lacks_votes && effects.cluster_stop.is_some()
        || !effects.lost.is_empty() && effects.lost.iter().all(|lost| is_preventable(&lost.cause))
}

fn lacks_witness_variant(estate: &Estate, fact: &UnknownFact) -> bool {
    matches!(fact.key, "quorum" | "quorum-resource" | "quorum-type")
        && estate.cluster.witness.is_none()
        && !can_add_witness(estate)
}
