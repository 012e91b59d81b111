//! Finds the settings that were not imported from the real cluster and that could change the result of a
//! sweep (a simulation of every fault).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, Ordering};

use super::variants::combinations::{MAX_COMBINATIONS, list_setting_combinations};
use super::variants::idle::without_idle_values;
use super::variants::{UnknownSettingVariant, has_alternative_values, list_setting_variants};
use super::{SettingInfluence, UnknownSetting, unknown_settings_with_replica_states};
use crate::impact::is_needed_by_clients;
use crate::judge::promise::depends_on_unknown_config;
use crate::model::estate::Estate;
use crate::model::expectation::Subject;
use crate::model::ids::{GroupId, NodeSet};
use crate::model::object::Object;
use crate::model::promise::{Condition, Promise};
use crate::model::scenario::Scenario;
use crate::model::unknown::UnknownFact;
use crate::run::run;
use crate::sweep::{Exploration, Settings, explore_lasting_harm};
use crate::world::choices::Nominal;

/// The limit on simulation runs times cluster resources, for repeating the search over all faults with other
/// values of unknown settings.
const MAX_RUNS_TIMES_RESOURCES: u64 = 4_000_000;
/// The sweeps that an estate gets for its availability groups, however many. The query leaves fewer variants open.
const MIN_SWEEPS_WITH_REPLICAS: u64 = 24;
/// The maximum number of nodes for which other values of unknown settings are tried one node at a time.
const MAX_NODES_VARIED: usize = 4;

/// The parts of the result of a sweep (a simulation of every fault) that are uncertain, because some settings
/// were not imported.
#[derive(Debug, Clone, Default)]
pub struct SweepUncertainty {
    /// The unknown settings, the strongest influence first. A setting is decisive if another value changes
    /// which faults leave a role offline or breaks a promise, or if there was no budget left to try that.
    pub unknown_settings: Vec<UnknownSetting>,
    /// The indexes of the promises that no simulated fault broke, but that could still break because of an
    /// unknown setting or a role that may not work on another node.
    pub uncertain_promises: BTreeSet<usize>,
}

impl SweepUncertainty {
    /// Repeats a sweep (a simulation of every fault) with other values of the unknown settings. `suspects`
    /// are the roles that may not work on another node, whatever the simulation shows.
    pub fn from_sweep(
        fault_list: &Scenario,
        settings: &Settings,
        found: &Exploration,
        suspects: &[GroupId],
        stop: &AtomicBool,
    ) -> SweepUncertainty {
        let estate = &fault_list.estate;
        let lacks_objects =
            ["node", "resource"].into_iter().any(|key| estate.is_unknown(Object::Cluster, key));
        let is_uncertain = |promise: &Promise| {
            lacks_objects
                || promise_concerns_roles(estate, promise, suspects)
                || found.starts.iter().any(|start| depends_on_unknown_config(estate, &start.world, promise))
        };
        let is_list = |fact: &&UnknownFact| {
            fact.of == Object::Cluster && ["node", "group", "resource"].contains(&fact.key)
        };
        let kept_promises: Vec<usize> =
            (0..estate.promises.len()).filter(|promise| found.breach_of(*promise).is_none()).collect();
        let mut comparison = SweepComparison {
            scenario_with_faults: fault_list,
            settings,
            cancel_flag: stop,
            remaining_sweep_budget: (MAX_RUNS_TIMES_RESOURCES
                / (found.courses * estate.resources.len() as u64).max(1))
            .max(if estate.replicas.is_empty() { 0 } else { MIN_SWEEPS_WITH_REPLICAS }),
            outages_by_role: count_permanent_outages(estate, found),
            result_changing_settings: estate.unknown.iter().filter(is_list).copied().collect(),
            uncertain_promises: (kept_promises.iter().copied())
                .filter(|one| is_uncertain(&estate.promises[*one]))
                .collect(),
            kept_promises,
        };
        let singles = list_setting_variants(estate, comparison.varied_nodes(), NodeSet::EMPTY);
        let singles = without_idle_values(fault_list, singles, &[]);
        comparison.vary_each_setting(&singles);
        comparison.vary_setting_combinations(&singles);
        let SweepComparison { result_changing_settings: decisive_settings, uncertain_promises, .. } =
            comparison;
        let listed =
            unknown_settings_with_replica_states(estate).into_iter().filter(UnknownFact::concerns_clustering);
        let mut unread: Vec<UnknownSetting> = listed
            .map(|fact| UnknownSetting {
                object_and_key: fact,
                influence: if decisive_settings.contains(&fact) {
                    SettingInfluence::DecidesVerdict
                } else {
                    SettingInfluence::AffectsOnlyDetails
                },
            })
            .collect();
        unread.sort_by_key(|one| one.influence);
        SweepUncertainty { unknown_settings: unread, uncertain_promises }
    }

    /// Returns the settings that were not imported and that can change which faults cause an outage.
    pub fn decisive_unknown_settings(&self) -> impl Iterator<Item = UnknownFact> {
        self.unknown_settings
            .iter()
            .filter(|one| one.influence == SettingInfluence::DecidesVerdict)
            .map(|one| one.object_and_key)
    }
}

/// Accumulates how the result of simulating every fault changes when unknown settings get other values.
struct SweepComparison<'a> {
    scenario_with_faults: &'a Scenario,
    settings: &'a Settings,
    cancel_flag: &'a AtomicBool,
    remaining_sweep_budget: u64,
    /// The number of permanent outages of each role, found by simulating every fault with the settings as
    /// written.
    outages_by_role: BTreeMap<GroupId, usize>,
    /// The indexes of the promises that no fault broke with the settings as written.
    kept_promises: Vec<usize>,
    result_changing_settings: BTreeSet<UnknownFact>,
    uncertain_promises: BTreeSet<usize>,
}

/// The broken promises and changed outages that appear only when unknown settings get other values.
#[derive(Default, PartialEq)]
struct SweepDifference {
    broken_promises: Vec<usize>,
    affected_roles: BTreeSet<GroupId>,
}

impl SweepComparison<'_> {
    fn varied_nodes(&self) -> NodeSet {
        self.scenario_with_faults.estate.cluster.nodes.ids().take(MAX_NODES_VARIED).collect()
    }

    fn is_every_promise_uncertain(&self) -> bool {
        self.uncertain_promises.len() == self.kept_promises.len()
    }

    fn vary_each_setting(&mut self, variants: &[UnknownSettingVariant]) {
        for variant in variants {
            let is_redundant = self.is_every_promise_uncertain()
                && variant.varied_settings().any(|fact| self.result_changing_settings.contains(&fact));
            if !is_redundant {
                let difference = self.sweep_with_other_values(variant);
                self.record_difference(variant, difference);
            }
        }
    }

    /// Tries other values for several unknown settings at once, for as long as the overall result or some
    /// promise still looks certain.
    fn vary_setting_combinations(&mut self, tried: &[UnknownSettingVariant]) {
        let estate = &self.scenario_with_faults.estate;
        let combinations = list_setting_combinations(estate, self.varied_nodes(), NodeSet::EMPTY, true);
        let combinations = without_idle_values(self.scenario_with_faults, combinations, tried);
        for (number, combination) in combinations.into_iter().enumerate() {
            if !self.result_changing_settings.is_empty() && self.is_every_promise_uncertain() {
                return;
            }
            match (number < MAX_COMBINATIONS).then(|| self.sweep_with_other_values(&combination)).flatten() {
                Some(difference) if !self.adds_uncertainty(&difference) => {}
                Some(difference) => {
                    let needed = combination.minimize(|smaller| {
                        self.sweep_with_other_values(smaller).is_some_and(|other| other == difference)
                    });
                    self.record_difference(&needed, Some(difference));
                }
                None => self.record_difference(&combination, None),
            }
        }
    }

    fn adds_uncertainty(&self, difference: &SweepDifference) -> bool {
        difference.broken_promises.iter().any(|one| !self.uncertain_promises.contains(one))
            || self.result_changing_settings.is_empty() && *difference != SweepDifference::default()
    }

    /// Simulates every fault again with other values of unknown settings; `None` if the work budget is used
    /// up or the search was stopped.
    fn sweep_with_other_values(&mut self, variant: &UnknownSettingVariant) -> Option<SweepDifference> {
        if self.cancel_flag.load(Ordering::Relaxed) {
            return None;
        }
        self.remaining_sweep_budget = self.remaining_sweep_budget.checked_sub(1)?;
        let mut varied = self.scenario_with_faults.clone();
        variant.apply(&mut varied.estate);
        let other = explore_lasting_harm(&varied, self.settings, self.cancel_flag);
        if other.starts.iter().all(|start| start.world.working_members().is_empty()) {
            return Some(SweepDifference::default());
        }
        let outages = count_permanent_outages(&varied.estate, &other);
        Some(SweepDifference {
            broken_promises: (self.kept_promises.iter().copied())
                .filter(|one| other.breach_of(*one).is_some())
                .collect(),
            affected_roles: roles_affected_by_variant(variant, &self.outages_by_role, &outages),
        })
    }

    /// Records which unknown settings and promises `difference` makes uncertain. `None` means that the values
    /// in `variant` were not simulated, so they may change anything.
    fn record_difference(&mut self, variant: &UnknownSettingVariant, difference: Option<SweepDifference>) {
        match difference {
            None => {
                self.result_changing_settings.extend(variant.varied_settings());
                self.uncertain_promises.extend(&self.kept_promises);
            }
            Some(difference) if difference == SweepDifference::default() => {}
            Some(difference) => {
                self.result_changing_settings.extend(
                    variant.settings_of_roles(&self.scenario_with_faults.estate, &difference.affected_roles),
                );
                self.uncertain_promises.extend(difference.broken_promises);
            }
        }
    }
}

/// Returns whether the nodes that an estate states as running have no quorum, so that the cluster is down
/// before anything fails.
pub fn lacks_quorum(estate: &Estate) -> bool {
    let run = run(&Scenario::without_script(estate.clone()), &mut Nominal);
    run.last.working_members().is_empty()
}

/// Lists the unknown settings of an estate without simulating other values. Those that can decide a verdict
/// come first.
pub fn list_unknown_settings(estate: &Estate) -> Vec<UnknownSetting> {
    let influence = |fact: &UnknownFact| {
        let is_list = fact.of == Object::Cluster && ["group", "resource"].contains(&fact.key);
        if is_list || fact.is_about_votes() || has_alternative_values(estate, fact) {
            SettingInfluence::DecidesVerdict
        } else {
            SettingInfluence::AffectsOnlyDetails
        }
    };
    let facts =
        unknown_settings_with_replica_states(estate).into_iter().filter(UnknownFact::concerns_clustering);
    let mut all: Vec<UnknownSetting> =
        facts.map(|fact| UnknownSetting { object_and_key: fact, influence: influence(&fact) }).collect();
    all.sort_by_key(|one| one.influence);
    all
}

fn promise_concerns_roles(estate: &Estate, promise: &Promise, roles: &[GroupId]) -> bool {
    promise.conditions.iter().any(|condition| match condition {
        Condition::Is(expected) => match expected.subject {
            Subject::Group(role) => roles.contains(&role),
            Subject::Resource(one) => roles.contains(&estate.resources[one].group),
            Subject::Node(_) => false,
        },
        Condition::Can { .. } => false,
    })
}

/// Counts, for each role, the pairs of a fault and a resource that ends offline or with a wrong
/// configuration.
fn count_permanent_outages(estate: &Estate, found: &Exploration) -> BTreeMap<GroupId, usize> {
    let mut by_role = BTreeMap::new();
    for point in &found.weak_points {
        if is_needed_by_clients(estate, point.resource) && point.is_lasting() {
            *by_role.entry(estate.resources[point.resource].group).or_default() += point.alike;
        }
    }
    by_role
}

/// Returns the roles that have more permanent outages under other values of unknown settings. If a quorum
/// setting is varied, roles with fewer outages are returned too. For other settings, fewer outages only mean
/// that some faults became impossible, such as the loss of a node that is down.
fn roles_affected_by_variant(
    variant: &UnknownSettingVariant,
    stated: &BTreeMap<GroupId, usize>,
    varied: &BTreeMap<GroupId, usize>,
) -> BTreeSet<GroupId> {
    let differs = |role: &GroupId| match varied.get(role).cmp(&stated.get(role)) {
        std::cmp::Ordering::Greater => true,
        std::cmp::Ordering::Less => variant.varied_settings().any(|fact| fact.is_about_votes()),
        std::cmp::Ordering::Equal => false,
    };
    stated.keys().chain(varied.keys()).copied().filter(differs).collect()
}
