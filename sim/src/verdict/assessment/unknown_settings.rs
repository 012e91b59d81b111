//! Repeats a what-if with other values of the settings that were not imported.

use std::collections::BTreeSet;

use super::{MAX_NODES_WITH_VARIED_SETTINGS, OutcomeComparison, roles_harmed_in_one_outcome};
use crate::chain::WhatIfSequence;
use crate::model::ids::{GroupId, NodeSet};
use crate::model::object::Object;
use crate::verdict::availability::SYNCHRONIZATION_STATE_KEY;
use crate::verdict::evaluated::EvaluatedOutcome;
use crate::verdict::trial::{Budget, Trial};
use crate::verdict::unread::variants::combinations::{MAX_COMBINATIONS, list_setting_combinations};
use crate::verdict::unread::variants::idle::{
    concerns_only_quorum, is_quorum_untouched, without_idle_values,
};
use crate::verdict::unread::variants::{UnknownSettingVariant, list_setting_variants};
use crate::verdict::unread::{SettingInfluence, affects_membership, unknown_settings_with_replica_states};

impl OutcomeComparison<'_> {
    pub(super) fn try_unknown_settings(&mut self, what_if: &WhatIfSequence) {
        let estate = &what_if.scenario.estate;
        if unknown_settings_with_replica_states(estate).is_empty() {
            return;
        }
        let targets = what_if.scenario.script.iter().filter_map(|step| match step.action.target().0 {
            Object::Node(node) => Some(node),
            _ => None,
        });
        let targets: NodeSet = targets.collect();
        let varied_nodes = match estate.cluster.nodes.len() {
            ..=MAX_NODES_WITH_VARIED_SETTINGS => estate.cluster.all_nodes(),
            _ => {
                let used = self
                    .reported_outcome
                    .effects
                    .lasting_consequences
                    .owners
                    .values()
                    .flat_map(|nodes| nodes.iter());
                targets.iter().chain(used).take(MAX_NODES_WITH_VARIED_SETTINGS).collect()
            }
        };
        let waits = self
            .reported_outcome
            .effects
            .availability_group_effects
            .rolling_upgrade
            .as_ref()
            .is_some_and(|one| one.waits_for_synchronization);
        // A further failure can put quorum at stake, even if this one does not.
        let skips_quorum = !(self.should_try_further_failures() && self.can_verdict_be_yes())
            && is_quorum_untouched(&what_if.scenario, self.reported_run);
        let relevant = |variant: UnknownSettingVariant| {
            if skips_quorum && concerns_only_quorum(estate, &variant) {
                None
            } else if waits {
                // A rolling upgrade that waits for the replicas does not depend on their present state.
                variant.without_key(SYNCHRONIZATION_STATE_KEY)
            } else {
                Some(variant)
            }
        };
        let singles =
            without_idle_values(&what_if.scenario, list_setting_variants(estate, varied_nodes, targets), &[]);
        for variant in singles.iter().cloned().filter_map(relevant) {
            // A variant of several nodes adds nothing if one of those nodes already decides the verdict.
            let is_redundant = variant.varied_settings().count() > 1
                && variant.varied_settings().any(|fact| {
                    matches!(fact.of, Object::Node(_))
                        && self.unknown_settings.get(&fact) == Some(&SettingInfluence::DecidesVerdict)
                });
            if !is_redundant {
                self.try_setting_variant(&variant, what_if);
            }
        }
        let changes_votes =
            what_if.scenario.script.iter().any(|step| affects_membership(estate, &step.action));
        let varies_votes = changes_votes || self.can_verdict_be_yes();
        if self.looks_definite() {
            let combinations = list_setting_combinations(estate, varied_nodes, targets, varies_votes);
            let combinations = without_idle_values(&what_if.scenario, combinations, &singles);
            self.try_setting_combinations(combinations, what_if, relevant);
        }
    }

    /// Returns whether the reported run does no harm, and no unknown setting is yet known to change that.
    fn may_run_be_harmless(&self) -> bool {
        self.reported_outcome.ends_without_harm()
            && !self.unknown_settings.values().any(|influence| *influence == SettingInfluence::DecidesVerdict)
    }

    /// Returns whether the verdict can still be an unconditional yes: so far, no harm, random choice, unknown
    /// setting or further failure speaks against it.
    fn can_verdict_be_yes(&self) -> bool {
        self.may_run_be_harmless()
            && self.deciding_random_choice.is_none()
            && self.further_failure_risks.is_empty()
    }

    /// Returns whether no value of an unknown setting is yet known to turn a harmless run into a harmful one,
    /// or the reverse.
    fn looks_definite(&self) -> bool {
        self.may_run_be_harmless() || !self.can_end_without_harm
    }

    /// Tries values for several unknown keys at once, until one combination puts the verdict in doubt.
    fn try_setting_combinations(
        &mut self,
        combinations: Vec<UnknownSettingVariant>,
        what_if: &WhatIfSequence,
        relevant_part: impl Fn(UnknownSettingVariant) -> Option<UnknownSettingVariant>,
    ) {
        let is_harmless = self.reported_outcome.ends_without_harm();
        for (number, combination) in combinations.into_iter().enumerate() {
            if !self.looks_definite() {
                return;
            }
            if number == self.max_runs().min(MAX_COMBINATIONS) {
                // What the budget leaves untried is not known to be harmless.
                let untried = combination.varied_settings().filter(|_| is_harmless);
                self.record_setting_influence(untried, SettingInfluence::DecidesVerdict);
                return;
            }
            let Some(combination) = relevant_part(combination) else { continue };
            let changes_result = |variant: &UnknownSettingVariant| {
                let (_, trials) = self.simulate_setting_variant(variant, what_if);
                trials.iter().any(|other| other.ends_without_harm() != is_harmless)
            };
            let (varied, trials) = self.simulate_setting_variant(&combination, what_if);
            if trials.iter().any(|other| other.ends_without_harm() != is_harmless) {
                self.try_setting_variant(&combination.minimize(changes_result), what_if);
            } else if self.can_verdict_be_yes() {
                // One more failure may do harm only under this combination.
                self.compare_setting_variant(&combination, varied, &trials);
            }
        }
    }

    /// Repeats a what-if simulation with other values for settings that were not imported. Returns the
    /// changed what-if and its random outcomes.
    fn simulate_setting_variant(
        &self,
        variant: &UnknownSettingVariant,
        what_if: &WhatIfSequence,
    ) -> (WhatIfSequence, Vec<EvaluatedOutcome>) {
        let mut what_if = what_if.clone();
        let scenario = &mut what_if.scenario;
        std::iter::once(&mut scenario.estate).chain(&mut scenario.later).for_each(|one| variant.apply(one));
        let mut trials = Vec::new();
        // The random choices of the varied estate count too, but the budget allows only one run per node.
        let max_runs = what_if.scenario.estate.cluster.nodes.len().min(MAX_NODES_WITH_VARIED_SETTINGS);
        let suspects = self.options.roles_with_doubtful_failover;
        let ran_before = !self.reported_run.before.working_members().is_empty();
        let _ = Trial::of(&mut what_if).each_outcome(Budget::of(max_runs), |mut outcome| {
            trials.extend(EvaluatedOutcome::without_decisions(&mut outcome, suspects, ran_before));
        });
        (what_if, trials)
    }

    fn try_setting_variant(&mut self, variant: &UnknownSettingVariant, what_if: &WhatIfSequence) {
        let (varied, trials) = self.simulate_setting_variant(variant, what_if);
        self.compare_setting_variant(variant, varied, &trials);
    }

    fn compare_setting_variant(
        &mut self,
        variant: &UnknownSettingVariant,
        mut what_if: WhatIfSequence,
        trials: &[EvaluatedOutcome],
    ) {
        let reported = self.reported_outcome;
        for (number, other) in trials.iter().enumerate() {
            self.keep_harms_of_unread_fact(other);
            let is_possible_anyway = |role: &GroupId| {
                self.deciding_random_choice.as_ref().is_some_and(|one| one.affected_roles.contains(role))
            };
            let mut roles: BTreeSet<GroupId> = roles_harmed_in_one_outcome(reported, other).collect();
            // The first outcome has the typical choices, so chance does not explain what differs in it. That
            // does not hold for a variant of the votes, which changes what is typical.
            let is_new = roles.iter().any(|role| !is_possible_anyway(role))
                || self.deciding_random_choice.is_none()
                || number == 0 && variant.varied_settings().all(|fact| fact.key == SYNCHRONIZATION_STATE_KEY);
            let mut is_worse = is_new
                && (!other.harmed_objects.is_subset(&reported.harmed_objects)
                    || other.stops_cluster() && !reported.stops_cluster());
            if variant.varies_owner_or_dependencies() {
                let more = &other.interrupted_services() - &reported.interrupted_services();
                is_worse |= !more.is_empty();
                roles.extend(more.iter().map(|one| what_if.scenario.estate.resources[*one].group));
            }
            let facts = variant.settings_of_roles(&what_if.scenario.estate, &roles);
            let avoided = &reported.harmed_objects - &other.harmed_objects;
            self.can_end_without_harm |= other.ends_without_harm();
            if is_worse && reported.ends_without_harm() {
                self.record_setting_influence(facts, SettingInfluence::DecidesVerdict);
            } else if other.harmed_objects.is_subset(&reported.harmed_objects)
                && !avoided.is_subset(&self.harms_avoided_by_chance)
            {
                self.harms_avoided_by_settings.extend(avoided);
                self.harm_avoiding_settings.extend(facts);
            } else if number == 0
                && (other.harmed_objects != reported.harmed_objects
                    || other.final_owners != reported.final_owners)
            {
                let moved = reported.effects.interrupted_roles.iter().map(|hit| hit.role);
                roles.extend(moved.filter(|role| other.final_owners[*role] != reported.final_owners[*role]));
                if !roles.is_empty() {
                    self.record_setting_influence(
                        variant.settings_of_roles(&what_if.scenario.estate, &roles),
                        SettingInfluence::AffectsOnlyDetails,
                    );
                }
            }
        }
        if self.can_verdict_be_yes() {
            trials.iter().for_each(|other| self.add_further_failure_risks(other, &mut what_if.scenario));
            let roles = self
                .further_failure_risks
                .iter()
                .flat_map(|risk| risk.offline.union(&risk.roles_losing_data).copied())
                .collect();
            if !self.further_failure_risks.is_empty() {
                self.record_setting_influence(
                    variant.settings_of_roles(&what_if.scenario.estate, &roles),
                    SettingInfluence::DecidesFurtherFailureRisk,
                );
            }
        }
    }
}
