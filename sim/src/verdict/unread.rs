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
pub struct UnreadSetting {
    /// The object and the key of the setting that was not imported.
    pub fact: UnknownFact,
    /// The part of the result that depends on the unknown setting.
    pub influence: SettingInfluence,
}

/// The part of a result that depends on an unknown setting. The strongest comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum SettingInfluence {
    /// The unknown setting decides whether the run ends well.
    Verdict,
    /// The unknown setting decides whether one more failure would take a role offline.
    Risk,
    /// The unknown setting affects only a time or a node in the result, or is a policy whose default is used.
    Detail,
}

/// The keys that matter only to SSIS and its clients, for which [`MissingEvidence`](super::MissingEvidence)
/// has reasons.
const SSIS_ONLY_KEYS: [&str; 9] =
    ["directory", "share", "checkpoint", "registry", "file", "folder", "volumes", "packages", "dcom-access"];

impl UnknownFact {
    /// Returns whether the setting matters to the cluster itself, not only to the configuration of SSIS or to
    /// its clients.
    pub fn concerns_clustering(&self) -> bool {
        !SSIS_ONLY_KEYS.contains(&self.key)
    }

    /// Returns whether the setting affects the quorum votes.
    pub fn is_about_votes(&self) -> bool {
        matches!(
            self.key,
            "quorum" | "quorum-type" | "quorum-resource" | "dynamic-quorum" | "node-weight" | "node"
        )
    }
}

/// Returns the roles whose resources were not imported. They show no outage in a simulation, although they
/// have one on the real cluster.
pub fn roles_without_resources(estate: &Estate) -> impl Iterator<Item = GroupId> {
    let lacks_resources = is_unread(estate, Object::Cluster, "resource");
    estate.groups.ids().filter(move |id| {
        lacks_resources && estate.groups[*id].resources.is_empty() && is_client_role(estate, *id)
    })
}

/// Returns the unknown settings that the state of a node, role or resource depends on.
pub fn unread_settings_for_state(estate: &Estate, subject: Subject) -> Vec<UnreadSetting> {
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
        .map(|fact| UnreadSetting { fact: *fact, influence: SettingInfluence::Verdict })
        .collect()
}

fn is_client_role(estate: &Estate, role: GroupId) -> bool {
    !estate.groups[role].core && estate.groups[role].name != "Available Storage"
}

/// The parts of the cluster that a run touches.
struct TouchedParts {
    has_membership: bool,
    has_networks: bool,
    roles: Vec<GroupId>,
}

impl TouchedParts {
    fn from_run(run: &CompletedRun<'_>, effects: &Effects) -> TouchedParts {
        let estate = run.estate();
        let mut touched = TouchedParts {
            has_membership: false,
            has_networks: false,
            roles: effects.interrupted_roles.iter().map(|hit| hit.role).collect(),
        };
        for step in run.steps() {
            touched.has_networks |= step.action.verb() == Verb::NetworkCut;
            match step.action.target().0 {
                Object::Cluster | Object::Node(_) | Object::Network(_) | Object::Between(..) => {
                    touched.has_membership = true;
                }
                Object::Group(role) => touched.roles.push(role),
                Object::Resource(one) => {
                    touched.has_membership |=
                        estate.cluster.witness.is_some_and(|witness| witness.resource == one);
                    touched.roles.push(estate.resources[one].group);
                }
                _ => {}
            }
        }
        touched.roles.sort_unstable();
        touched
    }
}

/// Returns the unknown settings that matter to a run, but whose other values are not simulated: whole lists
/// that were not imported, times, and policies.
pub(super) fn find_unvaried_settings(run: &CompletedRun<'_>, effects: &Effects) -> Vec<UnreadSetting> {
    let estate = run.estate();
    if estate.unknown.is_empty() {
        return Vec::new();
    }
    let touched = TouchedParts::from_run(run, effects);
    let any_role_moves =
        || estate.groups.ids().any(|role| is_client_role(estate, role) && is_displaced(run, role));
    let influence = |fact: &UnknownFact| match (fact.of, fact.key) {
        (Object::Cluster, "node" | "group") => touched.has_membership.then_some(SettingInfluence::Verdict),
        (Object::Cluster, "resource") => any_role_moves().then_some(SettingInfluence::Verdict),
        (Object::Cluster, "network") if touched.has_networks => Some(SettingInfluence::Verdict),
        _ if lacks_witness_variant(estate, fact) => {
            touched.has_membership.then_some(SettingInfluence::Verdict)
        }
        _ => match fact.role(estate) {
            Some(role) => touched.roles.binary_search(&role).is_ok(),
            None => touched.has_membership,
        }
        .then_some(SettingInfluence::Detail)
        .filter(|_| !is_varied(estate, fact)),
    };
    let facts = estate.unknown.iter().filter(|fact| fact.concerns_clustering());
    facts.filter_map(|fact| Some(UnreadSetting { fact: *fact, influence: influence(fact)? })).collect()
}

/// Returns whether nodes or a witness that the simulation can't add might prevent the harm of a run.
pub(super) fn may_prevent_harm(estate: &Estate, effects: &Effects) -> bool {
    let lacks_nodes = is_unread(estate, Object::Cluster, "node");
    let lacks_votes = lacks_nodes || estate.unknown.iter().any(|fact| lacks_witness_variant(estate, fact));
    let is_preventable = |cause: &Option<OfflineCause>| {
        lacks_nodes
            && matches!(cause, Some(OfflineCause::NoPossibleOwner(_) | OfflineCause::CandidatesPaused(_)))
    };
    lacks_votes && effects.cluster_stop.is_some()
        || !effects.lost_roles.is_empty() && effects.lost_roles.iter().all(|lost| is_preventable(&lost.cause))
}

fn lacks_witness_variant(estate: &Estate, fact: &UnknownFact) -> bool {
    matches!(fact.key, "quorum" | "quorum-resource" | "quorum-type")
        && estate.cluster.witness.is_none()
        && !can_add_witness(estate)
}
