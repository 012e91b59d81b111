//! Unread facts: the settings that were not imported from the real cluster, and how much each one matters.
//!
//! [`variants`] has the other values to simulate, and [`sweep`] tries them on a sweep. This file finds the facts
//! that matter to a run although no other value of theirs is simulated.

pub(super) mod sweep;
pub(super) mod variants;

use self::variants::{can_add_witness, has_alternative_values};
use super::availability::SYNCHRONIZATION_STATE_KEY;
use super::causes::OfflineCause;
use super::completed_run::{CompletedRun, leaves_owner_node};
use super::effects::RunEffects;
use super::missing_evidence::is_client_role;
use crate::model::estate::Estate;
use crate::model::expectation::Subject;
use crate::model::ids::GroupId;
use crate::model::object::Object;
use crate::model::unknown::UnknownFact;
use crate::model::verb::{Action, Verb};

/// A setting that was not imported and that affects the result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UnknownSetting {
    /// The object and the key of the setting that was not imported.
    pub object_and_key: UnknownFact,
    /// How much the unknown setting matters: to the verdict, to the risk from one more failure, or only to
    /// details.
    pub influence: SettingInfluence,
}

/// How much a setting that was not imported matters to the result of a simulation. The strongest influence
/// comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum SettingInfluence {
    /// The unknown setting decides whether the run ends well.
    DecidesVerdict,
    /// The unknown setting decides whether one more failure would take a role offline.
    DecidesFurtherFailureRisk,
    /// The unknown setting affects only a time or a node in the result, or is a policy whose default is used.
    AffectsOnlyDetails,
}

/// The estate file keys that matter only to SSIS and its clients. If one is unknown,
/// [`MissingEvidence`](super::MissingEvidence) reports that instead.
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

/// Returns the unknown settings of an estate, plus one for each availability group that has a synchronous
/// secondary of unknown state.
pub(super) fn unknown_settings_with_replica_states(estate: &Estate) -> Vec<UnknownFact> {
    let groups = estate.availability_groups.iter().filter(|group| {
        let mut secondaries = group
            .replicas
            .iter()
            .filter(|one| **one != group.initial_primary)
            .map(|one| &estate.replicas[*one]);
        secondaries.any(|replica| replica.synchronization_state_is_unknown && replica.modes.is_synchronous())
    });
    let states = groups
        .map(|group| UnknownFact { of: Object::Resource(group.resource), key: SYNCHRONIZATION_STATE_KEY });
    estate.unknown.iter().copied().chain(states).collect()
}

/// Returns the unknown settings that the state of a node, role or resource depends on.
pub fn unknown_settings_for_state(estate: &Estate, subject: Subject) -> Vec<UnknownSetting> {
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
        .map(|fact| UnknownSetting { object_and_key: *fact, influence: SettingInfluence::DecidesVerdict })
        .collect()
}

/// The parts of the cluster that the steps of a run act on or interrupt: membership, networks and roles.
struct PartsAffectedByRun {
    affects_membership: bool,
    affects_networks: bool,
    roles: Vec<GroupId>,
}

impl PartsAffectedByRun {
    fn from_run(run: &CompletedRun<'_>, effects: &RunEffects) -> PartsAffectedByRun {
        let estate = run.estate();
        let mut touched = PartsAffectedByRun {
            affects_membership: false,
            affects_networks: false,
            roles: effects.interrupted_roles.iter().map(|hit| hit.role).collect(),
        };
        for step in run.steps() {
            touched.affects_networks |= step.action.verb() == Verb::NetworkCut;
            touched.affects_membership |= affects_membership(estate, &step.action);
            match step.action.target().0 {
                Object::Group(role) => touched.roles.push(role),
                Object::Resource(one) => touched.roles.push(estate.resources[one].group),
                _ => {}
            }
        }
        touched.roles.sort_unstable();
        touched
    }
}

/// Returns whether an action can change which nodes are members of the cluster, or which votes they have.
pub(super) fn affects_membership(estate: &Estate, action: &Action) -> bool {
    match action.target().0 {
        Object::Cluster | Object::Node(_) | Object::Network(_) | Object::Between(..) => true,
        Object::Resource(one) => estate.cluster.witness.is_some_and(|witness| witness.resource == one),
        _ => false,
    }
}

/// Returns the unknown settings that matter to a run, but whose other values are not simulated: whole lists
/// that were not imported, times, and policies.
pub(super) fn find_unsimulated_unknown_settings(
    run: &CompletedRun<'_>,
    effects: &RunEffects,
) -> Vec<UnknownSetting> {
    let estate = run.estate();
    if estate.unknown.is_empty() {
        return Vec::new();
    }
    let touched = PartsAffectedByRun::from_run(run, effects);
    let any_role_moves =
        || estate.groups.ids().any(|role| is_client_role(estate, role) && leaves_owner_node(run, role));
    let influence = |fact: &UnknownFact| match (fact.of, fact.key) {
        (Object::Cluster, "node" | "group") => {
            touched.affects_membership.then_some(SettingInfluence::DecidesVerdict)
        }
        (Object::Cluster, "resource") => any_role_moves().then_some(SettingInfluence::DecidesVerdict),
        (Object::Cluster, "network") if touched.affects_networks => Some(SettingInfluence::DecidesVerdict),
        _ if cannot_simulate_unknown_witness(estate, fact) => {
            touched.affects_membership.then_some(SettingInfluence::DecidesVerdict)
        }
        _ => match fact.role(estate) {
            Some(role) => touched.roles.binary_search(&role).is_ok(),
            None => touched.affects_membership,
        }
        .then_some(SettingInfluence::AffectsOnlyDetails)
        .filter(|_| !has_alternative_values(estate, fact)),
    };
    let facts = estate.unknown.iter().filter(|fact| fact.concerns_clustering());
    facts
        .filter_map(|fact| Some(UnknownSetting { object_and_key: *fact, influence: influence(fact)? }))
        .collect()
}

/// Returns whether nodes or a witness that were not imported, and that the simulation can't add, might
/// prevent the harm of a run.
pub(super) fn could_unimported_voters_prevent_harm(estate: &Estate, effects: &RunEffects) -> bool {
    let lacks_nodes = estate.is_unknown(Object::Cluster, "node");
    let lacks_votes =
        lacks_nodes || estate.unknown.iter().any(|fact| cannot_simulate_unknown_witness(estate, fact));
    let is_preventable = |cause: &Option<OfflineCause>| {
        lacks_nodes
            && matches!(cause, Some(OfflineCause::NoPossibleOwner(_) | OfflineCause::CandidateNodesPaused(_)))
    };
    lacks_votes && effects.cluster_stop.is_some()
        || !effects.roles_left_offline.is_empty()
            && effects.roles_left_offline.iter().all(|lost| is_preventable(&lost.cause))
}

fn cannot_simulate_unknown_witness(estate: &Estate, fact: &UnknownFact) -> bool {
    matches!(fact.key, "quorum" | "quorum-resource" | "quorum-type")
        && estate.cluster.witness.is_none()
        && !can_add_witness(estate)
}
