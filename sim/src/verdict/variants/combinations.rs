//! Alternative values for several unknown settings at once.
//!
//! Two settings can each be harmless and still do harm together: an offline witness keeps its vote only
//! without dynamic quorum, and a role with two other nodes survives a restriction on either one. Trying every
//! combination would cost too much, so two kinds are listed. More or fewer votes can each help or harm, so all
//! combinations of them are tried. A restriction on failover can only harm, so all restrictions are tried in
//! one run.

use super::{UnknownSettingValue, UnknownSettingVariant, VariedKey, alternative_values_by_key};
use crate::model::estate::Estate;
use crate::model::ids::NodeSet;

/// Lists the combinations of two or more unknown settings that affect quorum, those of fewer keys first.
pub(in crate::verdict) fn list_vote_combinations(
    estate: &Estate,
    varied_nodes: NodeSet,
    fixed_nodes: NodeSet,
) -> Vec<UnknownSettingVariant> {
    let mut all: Vec<Vec<VariedKey>> = vec![Vec::new()];
    for alternatives in alternative_values_by_key(estate, varied_nodes, fixed_nodes) {
        let without_this_key = all.len();
        for one in alternatives.iter().filter(|one| one.value.affects_quorum()) {
            for index in 0..without_this_key {
                if !(one.value.adds_witness() && all[index].iter().any(|other| other.value.adds_witness())) {
                    all.push([all[index].as_slice(), std::slice::from_ref(one)].concat());
                }
            }
        }
    }
    all.retain(|keys| keys.len() > 1);
    all.sort_by_key(Vec::len);
    all.into_iter().map(|varied_keys| UnknownSettingVariant { varied_keys }).collect()
}

/// Returns values for all unknown settings that restrict restarts and failover as far as possible, or `None`
/// if fewer than two estate keys can restrict them.
pub(in crate::verdict) fn combine_failover_restrictions(
    estate: &Estate,
    fixed_nodes: NodeSet,
) -> Option<UnknownSettingVariant> {
    // With no node to vary by itself, each value is listed once, for all objects.
    let all = alternative_values_by_key(estate, NodeSet::EMPTY, fixed_nodes).into_iter().flatten();
    let varied_keys: Vec<VariedKey> = all.filter(|one| one.value.restricts_failover()).collect();
    (varied_keys.len() > 1).then_some(UnknownSettingVariant { varied_keys })
}

impl UnknownSettingVariant {
    /// Returns these trial values without those for one estate key, or `None` if no others remain.
    pub(in crate::verdict) fn without_key(mut self, key: &str) -> Option<UnknownSettingVariant> {
        self.varied_keys.retain(|one| one.settings[0].key != key);
        (!self.varied_keys.is_empty()).then_some(self)
    }

    /// Reduces a harmful set of trial values to those that are needed to cause the harm, so that the user is
    /// asked only for the settings that matter.
    pub(in crate::verdict) fn minimize(
        mut self,
        mut is_harmful: impl FnMut(&UnknownSettingVariant) -> bool,
    ) -> UnknownSettingVariant {
        for index in (0..self.varied_keys.len()).rev() {
            let mut smaller = self.clone();
            smaller.varied_keys.remove(index);
            if !smaller.varied_keys.is_empty() && is_harmful(&smaller) {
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
