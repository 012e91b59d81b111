//! Alternative values for several unknown settings at once.
//!
//! Two settings can each be harmless and still do harm together: an offline witness keeps its vote only
//! without dynamic quorum, and a role with two other nodes survives a restriction on either one. Votes and the
//! choice of an owner node can help or harm, so each of their values is combined with all others. Restrictions
//! on restarts and failover add up, so they are tried all at once.

use std::collections::{BTreeMap, VecDeque};

use super::{UnknownSettingValue, UnknownSettingVariant, VariedKey, alternative_values_by_key};
use crate::model::estate::Estate;
use crate::model::ids::NodeSet;
use crate::model::object::Object;
use crate::model::unknown::UnknownFact;

/// The most combinations of unknown settings that are simulated for one question.
pub(in crate::verdict) const MAX_COMBINATIONS: usize = 256;

/// Lists combinations of values for unknown keys, the simplest first. If there are more than
/// [`MAX_COMBINATIONS`], the list ends with the first one that is too many.
pub(in crate::verdict) fn list_setting_combinations(
    estate: &Estate,
    varied_nodes: NodeSet,
    fixed_nodes: NodeSet,
    varies_votes: bool,
) -> Vec<UnknownSettingVariant> {
    // With no node to vary by itself, each value is listed once, for all objects.
    let restrictions = alternative_values_by_key(estate, NodeSet::EMPTY, fixed_nodes).into_iter().flatten();
    let restrictions: Vec<VariedKey> = restrictions.filter(|one| one.value.restricts_failover()).collect();
    let is_combined =
        |one: &VariedKey| one.value.selects_owner() || varies_votes && one.value.affects_quorum();
    let mut keys = alternative_values_by_key(estate, varied_nodes, fixed_nodes);
    keys.iter_mut().for_each(|alternatives| alternatives.retain(is_combined));
    let single_roles: Vec<_> =
        keys.iter_mut().flat_map(|key| split_off_competing_roles(estate, key)).collect();
    // A single key was tried before, unless it is now varied role by role.
    let min_keys = if single_roles.is_empty() { 2 } else { 1 };
    keys.extend(single_roles);

    // A breadth-first search. Each entry is a combination, and the index of the first key that may extend it.
    let mut queue: VecDeque<(Vec<&VariedKey>, usize)> = VecDeque::from([(Vec::new(), 0)]);
    let mut all = Vec::new();
    while all.len() <= MAX_COMBINATIONS
        && let Some((chosen, first_key)) = queue.pop_front()
    {
        let unrestricted: Vec<VariedKey> = chosen.iter().copied().cloned().collect();
        let restricted = (!restrictions.is_empty()).then(|| [&unrestricted[..], &restrictions].concat());
        let combinations = [unrestricted].into_iter().chain(restricted).filter(|keys| keys.len() >= min_keys);
        all.extend(combinations.map(|varied_keys| UnknownSettingVariant { varied_keys }));

        let has_witness = chosen.iter().any(|one| one.value.adds_witness());
        for (index, alternatives) in keys.iter().enumerate().skip(first_key) {
            let fitting = alternatives.iter().filter(|one| !(has_witness && one.value.adds_witness()));
            queue.extend(fitting.map(|one| ([&chosen[..], &[one]].concat(), index + 1)));
        }
    }
    all.truncate(MAX_COMBINATIONS + 1);
    all
}

/// Moves each role that competes with others for nodes out of the alternatives of a key, into alternatives of
/// its own. Such roles may suffer only if their owners differ.
fn split_off_competing_roles(estate: &Estate, alternatives: &mut Vec<VariedKey>) -> Vec<Vec<VariedKey>> {
    let competes = |fact: &UnknownFact| {
        let Object::Group(role) = fact.of else { return false };
        let has_classes = !estate.groups[role].anti_affinity_class_names.is_empty();
        match estate.cluster.enforced_anti_affinity {
            true => has_classes || estate.is_unknown(fact.of, "anti-affinity-class-names"),
            false => has_classes && estate.is_unknown(Object::Cluster, "cluster-enforced-anti-affinity"),
        }
    };
    let mut by_role: BTreeMap<UnknownFact, Vec<VariedKey>> = BTreeMap::new();
    for VariedKey { settings, value } in alternatives.iter_mut() {
        for fact in settings.extract_if(.., |fact| competes(fact)) {
            by_role.entry(fact).or_default().push(VariedKey { settings: vec![fact], value: *value });
        }
    }
    alternatives.retain(|one| !one.settings.is_empty());
    by_role.into_values().collect()
}

impl UnknownSettingVariant {
    /// Returns these trial values without those for one estate key, or `None` if no others remain.
    pub(in crate::verdict) fn without_key(mut self, key: &str) -> Option<UnknownSettingVariant> {
        self.varied_keys.retain(|one| one.settings[0].key != key);
        (!self.varied_keys.is_empty()).then_some(self)
    }

    /// Removes every key that is not needed for `changes_result` to hold, so that the user is asked only for
    /// the settings that matter.
    pub(in crate::verdict) fn minimize(
        mut self,
        mut changes_result: impl FnMut(&UnknownSettingVariant) -> bool,
    ) -> UnknownSettingVariant {
        for index in (0..self.varied_keys.len()).rev() {
            let mut smaller = self.clone();
            smaller.varied_keys.remove(index);
            if !smaller.varied_keys.is_empty() && changes_result(&smaller) {
                self = smaller;
            }
        }
        self
    }
}

impl UnknownSettingValue {
    fn adds_witness(self) -> bool {
        matches!(self, Self::ClusterHasWitness | Self::ClusterHasOfflineWitness)
    }

    fn affects_quorum(self) -> bool {
        self.adds_witness()
            || matches!(
                self,
                Self::WitnessOffline
                    | Self::DiskOnlyQuorum
                    | Self::DynamicQuorumOff
                    | Self::NodeWithoutVote
                    | Self::NodeDown
            )
    }

    fn selects_owner(self) -> bool {
        matches!(self, Self::OwnerNode(_) | Self::PreferredOwner(_))
    }

    fn restricts_failover(self) -> bool {
        matches!(
            self,
            Self::PossibleOwnersLimitedTo(_)
                | Self::AddressesStayOnOwner
                | Self::ZeroRestartThreshold
                | Self::ReplicasSynchronizedOnlyOn(_)
                | Self::ZeroFailoverThreshold
                | Self::InAllAntiAffinityClasses
                | Self::NodePaused
                | Self::ServicesNotInstalled
                | Self::NoDrainOnShutdown
                | Self::EnforcedAntiAffinity
        )
    }
}
