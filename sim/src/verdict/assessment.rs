//! Computes the verdict of a what-if, by comparing its run with all other possible outcomes.

use std::collections::{BTreeMap, BTreeSet};

use super::Verdict;
use super::availability::{SYNCHRONIZATION_STATE, unknown_facts};
use super::effects::{CompletedRun, Effects, HarmedObject, MissingEvidence};
use super::outcomes::{self, OutcomeEnumerator};
use super::trial::{Trial, with_script};
use super::unread::{self, SettingInfluence, UnreadSetting};
use super::variants::{SettingVariant, list_variants};
use crate::chain::{self, Chain, ChainOutcome, Ends, InitialState, Start, Turn};
use crate::impact::{Aftermath, Overload, Risk};
use crate::model::assumptions::{AllowedValues, Assumption, AssumptionSet};
use crate::model::decision::ChoicePoint;
use crate::model::fault_class::FaultClass;
use crate::model::ids::{GroupId, NodeSet};
use crate::model::object::Object;
use crate::model::scenario::Scenario;
use crate::model::time::SimTime;
use crate::model::unknown::UnknownFact;
use crate::model::verb::Action;
use crate::run::Run;
use crate::world::World;
use crate::world::choices::{Choices, Nominal};

/// The work budget for simulating the other random outcomes of a run, counted in trace records and resources
/// of all runs together.
const OUTCOME_WORK_BUDGET: usize = 1_000_000;
/// The work budget for simulating one more failure after each random outcome, counted in trace records and
/// resources of all runs together.
const RISK_WORK_BUDGET: usize = 200_000;
const MAX_OUTCOMES: usize = 1_024;
/// The most nodes whose unknown settings are varied one by one. In a larger cluster, only the nodes that a
/// run touches are varied.
const MAX_NODES_VARIED: usize = 8;

/// The options for computing the verdict of a run.
#[derive(Debug, Clone, Copy, Default)]
pub struct AssessmentOptions<'a> {
    /// The roles that may not work on another node, although the simulation shows them Online there.
    pub suspect_roles: &'a [GroupId],
    /// Whether the search for further failures that would cause harm is skipped. The verdict is then never
    /// [`Verdict::YesIf`].
    pub skips_further_failures: bool,
}

/// The verdict of a run across all random outcomes and unknown settings, with its reasons.
#[derive(Debug, Clone)]
pub struct Assessment {
    /// The verdict on all random outcomes and all values of unknown settings together.
    pub verdict: Verdict,
    /// The effects of the reported run, with the risks from further failures in all its outcomes.
    pub effects: Effects,
    /// The random choice that decides how the run ends; `None` if chance does not matter.
    pub deciding_choice: Option<DecidingChoice>,
    /// The settings that were not imported and affect the result, the strongest influence first.
    pub unread_settings: Vec<UnreadSetting>,
    /// Whether the run's harm depends on unknown settings, so that it may not happen on the real cluster.
    pub is_harm_uncertain: bool,
    /// The indexes of the estate's promises that the reported run keeps, but another random outcome breaks.
    pub promises_at_risk: BTreeSet<usize>,
    /// The node overloads that occur only in other random outcomes than the reported one.
    pub possible_overloads: Vec<Overload>,
    /// The assumptions that affected the run, plus the assumed behaviors (not durations) that affected the
    /// other runs.
    pub assumptions: BTreeSet<Assumption>,
}

/// A random choice of the cluster that decides whether a run ends well.
#[derive(Debug, Clone)]
pub struct DecidingChoice {
    /// The kind of random choice that decides: [`ChoicePoint::TieBreakerVote`] or [`ChoicePoint::Placement`].
    pub choice_point: ChoicePoint,
    /// The roles that are harmed in some outcomes and not in others.
    pub roles: BTreeSet<GroupId>,
    /// The effects of a random outcome that ends badly; `None` if the reported run ends badly itself.
    pub worse_effects: Option<Box<Effects>>,
}

/// The conditions in a verdict that can make a CI pipeline fail.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FailureConditions {
    /// Whether clients can't use something at the end of the run, or a command was not carried out.
    pub is_offline: bool,
    /// Whether an SSIS service comes online with a wrong configuration.
    pub has_wrong_configuration: bool,
    /// Whether a failover has happened that can have lost committed data.
    pub may_lose_data: bool,
    /// Whether something is offline, wrongly configured or loses data, or would after one more failure or in
    /// another random outcome.
    pub is_at_risk: bool,
    /// Whether the result depends on missing information or a random choice.
    pub is_unknown: bool,
}

impl Assessment {
    /// Assesses a what-if, given choices equal to those that it was simulated with. The chain is modified
    /// temporarily and restored.
    pub fn from_chain(
        chain: &mut Chain,
        simulated: &ChainOutcome,
        choices: &mut impl Choices,
        options: AssessmentOptions<'_>,
    ) -> Assessment {
        let initial = InitialState::new(&chain.scenario);
        let reported = Trial::from_run(&initial, chain, simulated, choices, options.suspect_roles, true);
        let mut comparison = RunComparison::new(&reported, simulated, options);
        if comparison.should_search_risks() {
            let search = reported.add_risks(&mut comparison.risks, &mut chain.scenario);
            comparison.assumptions.extend(search.assumptions);
        }
        if !simulated.run.given_up {
            comparison.try_random_outcomes(&initial, chain);
            comparison.try_unknown_settings(chain);
            comparison.try_witness_in_lost_site(chain);
        }
        let script = chain.script(&simulated.starts);
        let listed = with_script(&mut chain.scenario, script, |scenario| {
            unread::find_unvaried_settings(&CompletedRun { scenario, simulated }, &reported.effects)
        });
        listed.into_iter().for_each(|one| comparison.record_influence([one.fact], one.influence));
        comparison.into_assessment(&chain.scenario)
    }

    /// Assesses the run of a scenario, given choices equal to those that it was simulated with. No further
    /// failures are tried, because a scenario scripts its own.
    pub fn from_run(
        scenario: &Scenario,
        run: &Run,
        choices: &mut impl Choices,
        suspects: &[GroupId],
    ) -> Assessment {
        let lines = (0..=u16::MAX).take(scenario.script.len()).collect();
        let turns = vec![Turn { start: Start::At(SimTime::START), lines }];
        let mut chain = Chain { scenario: scenario.clone(), turns, ends: Ends::AtHorizon };
        let simulated = ChainOutcome {
            before: World::new(scenario),
            starts: vec![SimTime::START],
            rest: crate::decisions::quiescence::of(&run.last),
            run: run.clone(),
        };
        Assessment::from_chain(
            &mut chain,
            &simulated,
            choices,
            AssessmentOptions { suspect_roles: suspects, skips_further_failures: true },
        )
    }

    /// Simulates the steps of a what-if with typical random choices, and computes its verdict.
    pub fn simulate(
        chain: &mut Chain,
        options: AssessmentOptions<'_>,
    ) -> Result<(ChainOutcome, Assessment), chain::Overtaken> {
        let simulated = chain::simulate(chain, &mut Nominal)?;
        let assessment = Assessment::from_chain(chain, &simulated, &mut Nominal, options);
        Ok((simulated, assessment))
    }

    /// Adds an uncertainty that the caller knows of and the run does not show. The verdict can then no longer
    /// be `yes`.
    pub fn add_missing_evidence(&mut self, missing: MissingEvidence) {
        self.effects.missing_evidence.push(missing);
        self.verdict = self.verdict.max(Verdict::Unknown);
    }

    /// Returns the unknown settings that decide whether the run ends well.
    pub fn deciding_facts(&self) -> impl Iterator<Item = UnknownFact> {
        self.unread_settings
            .iter()
            .filter(|one| one.influence == SettingInfluence::Verdict)
            .map(|one| one.fact)
    }

    /// Evaluates the conditions that can make a CI pipeline fail.
    pub fn failure_conditions(&self) -> FailureConditions {
        let (offline, wrong) = (self.effects.is_offline(), self.effects.has_wrong_configuration());
        let missing = &self.effects.missing_evidence;
        FailureConditions {
            is_offline: offline,
            has_wrong_configuration: wrong,
            may_lose_data: self.effects.loses_data(),
            is_at_risk: offline
                || wrong
                || self.effects.loses_data()
                || self.deciding_choice.is_some()
                || !self.effects.aftermath.risks.is_empty()
                || missing.iter().any(|one| {
                    matches!(
                        one,
                        MissingEvidence::Suspect(..)
                            | MissingEvidence::NewError
                            | MissingEvidence::Replicas(_)
                    )
                }),
            is_unknown: self.verdict == Verdict::Unknown || !missing.is_empty(),
        }
    }
}

impl Aftermath {
    /// Computes the wrong configurations, overloads, broken promises and risks that a what-if leaves behind;
    /// see [`Assessment::from_chain`].
    pub fn of_chain(chain: &mut Chain, simulated: &ChainOutcome, choices: &mut impl Choices) -> Aftermath {
        Assessment::from_chain(chain, simulated, choices, AssessmentOptions::default()).effects.aftermath
    }

    /// Computes the wrong configurations, overloads, broken promises and risks that the run of a scenario
    /// leaves behind; see [`Assessment::from_run`].
    pub fn of_run(scenario: &Scenario, run: &Run, choices: &mut impl Choices) -> Aftermath {
        Assessment::from_run(scenario, run, choices, &[]).effects.aftermath
    }
}

/// Accumulates the differences between the reported run and the alternative runs.
struct RunComparison<'a> {
    reported: &'a Trial,
    simulated: &'a ChainOutcome,
    options: AssessmentOptions<'a>,
    /// The cost of one run, counted in trace records and resources.
    cost_per_run: usize,
    risk_budget: usize,
    risks: Vec<Risk>,
    /// The assumptions that affected the alternative runs.
    assumptions: AssumptionSet,
    /// The harms of the reported run that another random outcome avoids without adding others.
    avoided_by_chance: BTreeSet<HarmedObject>,
    /// The harms of the reported run that another value of an unknown setting avoids without adding others.
    avoided_by_facts: BTreeSet<HarmedObject>,
    harm_avoiding_facts: Vec<UnknownFact>,
    /// Whether some random outcome, or some value of an unknown setting, ends without harm.
    can_end_well: bool,
    deciding_choice: Option<DecidingChoice>,
    unread_settings: BTreeMap<UnknownFact, SettingInfluence>,
    missing_evidence: Vec<MissingEvidence>,
    promises_at_risk: BTreeSet<usize>,
    possible_overloads: Vec<Overload>,
}

impl<'a> RunComparison<'a> {
    fn new(reported: &'a Trial, simulated: &'a ChainOutcome, options: AssessmentOptions<'a>) -> Self {
        RunComparison {
            reported,
            simulated,
            options,
            cost_per_run: simulated.run.trace.len() + simulated.run.last.resources.len() + 1,
            risk_budget: RISK_WORK_BUDGET,
            risks: Vec::new(),
            assumptions: AssumptionSet::default(),
            avoided_by_chance: BTreeSet::new(),
            avoided_by_facts: BTreeSet::new(),
            harm_avoiding_facts: Vec::new(),
            can_end_well: reported.ends_well(),
            deciding_choice: None,
            unread_settings: BTreeMap::new(),
            missing_evidence: reported.effects.missing_evidence.clone(),
            promises_at_risk: BTreeSet::new(),
            possible_overloads: Vec::new(),
        }
    }

    fn should_search_risks(&self) -> bool {
        !self.options.skips_further_failures && !self.simulated.run.given_up
    }

    fn simulate_trial(
        &self,
        initial: &InitialState,
        chain: &mut Chain,
        choices: &mut outcomes::OutcomeChoices,
    ) -> Option<Trial> {
        Trial::simulate(
            initial,
            chain,
            choices,
            self.options.suspect_roles,
            !self.simulated.before.working_members().is_empty(),
        )
    }

    fn add_risks(&mut self, trial: &Trial, scenario: &mut Scenario) {
        if self.should_search_risks() && trial.ends_well() && self.risk_budget > 0 {
            let search = trial.add_risks(&mut self.risks, scenario);
            self.risk_budget = self.risk_budget.saturating_sub(search.runs * self.cost_per_run);
            self.assumptions.extend(search.assumptions);
        }
    }

    fn max_runs(&self) -> usize {
        (OUTCOME_WORK_BUDGET / self.cost_per_run).clamp(self.simulated.before.nodes.len(), MAX_OUTCOMES)
    }

    fn try_random_outcomes(&mut self, initial: &InitialState, chain: &mut Chain) {
        let varies_tie_break =
            outcomes::has_random_pick(&self.reported.decisions, ChoicePoint::TieBreakerVote)
                && outcomes::can_tie_break_decide(self.simulated);
        if !varies_tie_break && !outcomes::has_random_pick(&self.reported.decisions, ChoicePoint::Placement) {
            return;
        }
        let nodes_differ = outcomes::can_placement_matter(&chain.scenario.estate);
        let is_complete =
            OutcomeEnumerator::new(&chain.scenario, varies_tie_break).for_each(self.max_runs(), |choices| {
                let Some(other) = self.simulate_trial(initial, chain, choices) else { return };
                if other.decisions != self.reported.decisions && (varies_tie_break || nodes_differ) {
                    self.add_risks(&other, &mut chain.scenario);
                }
                self.compare_outcome(other);
            });
        let faults =
            chain.scenario.script.iter().filter(|step| FaultClass::of(&step.action).is_some()).count();
        if !is_complete && self.deciding_choice.is_none() && (nodes_differ || faults > 1) {
            self.missing_evidence.push(MissingEvidence::TooManyOutcomes);
        }
    }

    fn compare_outcome(&mut self, other: Trial) {
        let reported = self.reported;
        self.add_side_effects(&other.effects);
        self.assumptions.extend(other.assumptions);
        self.can_end_well |= other.ends_well();
        if other.harmed_objects.is_subset(&reported.harmed_objects) {
            self.avoided_by_chance.extend(reported.harmed_objects.difference(&other.harmed_objects));
        }
        let is_tie_break = other.stops_cluster() != reported.stops_cluster();
        if other.harmed_objects == reported.harmed_objects && !is_tie_break {
            return;
        }
        let is_placement =
            !is_tie_break && outcomes::has_random_pick(&reported.decisions, ChoicePoint::Placement);
        let site = if is_placement { ChoicePoint::Placement } else { ChoicePoint::TieBreakerVote };
        let chance = self.deciding_choice.get_or_insert(DecidingChoice {
            choice_point: site,
            roles: BTreeSet::new(),
            worse_effects: None,
        });
        chance.choice_point = chance.choice_point.min(site);
        chance.roles.extend(differing_roles(reported, &other));
        if reported.ends_well()
            && chance.worse_effects.is_none()
            && (other.stops_cluster() || !other.ends_well())
        {
            chance.worse_effects = Some(Box::new(other.effects));
        }
    }

    /// Collects another outcome's broken promises, overloads and missing evidence, which do not decide the
    /// verdict by themselves.
    fn add_side_effects(&mut self, other: &Effects) {
        let reported = &self.reported.effects.aftermath;
        self.promises_at_risk.extend(other.aftermath.broken.difference(&reported.broken));
        for (_, overload) in &other.aftermath.overloads {
            let mut known = reported.overloads.iter().map(|(_, known)| known).chain(&self.possible_overloads);
            if !known.any(|known| known.node == overload.node) {
                self.possible_overloads.push(overload.clone());
            }
        }
        for missing in &other.missing_evidence {
            let is_alike =
                |known: &MissingEvidence| std::mem::discriminant(known) == std::mem::discriminant(missing);
            if !self.missing_evidence.iter().any(is_alike) {
                self.missing_evidence.push(*missing);
            }
        }
    }

    fn try_unknown_settings(&mut self, chain: &Chain) {
        let estate = &chain.scenario.estate;
        if unknown_facts(estate).is_empty() {
            return;
        }
        let targets = chain.scenario.script.iter().filter_map(|step| match step.action.target().0 {
            Object::Node(node) => Some(node),
            _ => None,
        });
        let targets: NodeSet = targets.collect();
        let varied_nodes = match estate.cluster.nodes.len() {
            ..=MAX_NODES_VARIED => estate.cluster.all_nodes(),
            _ => {
                let used = self.reported.effects.aftermath.owners.values().flat_map(|nodes| nodes.iter());
                targets.iter().chain(used).take(MAX_NODES_VARIED).collect()
            }
        };
        let waits = self
            .reported
            .effects
            .availability
            .upgrade
            .as_ref()
            .is_some_and(|one| one.waits_for_synchronization);
        for variant in list_variants(estate, varied_nodes, targets) {
            if waits && variant.facts[0].key == SYNCHRONIZATION_STATE {
                continue;
            }
            // A variant of several nodes adds nothing if one of those nodes already decides the verdict.
            let is_of_nodes = matches!(variant.facts[0].of, Object::Node(_));
            if is_of_nodes
                && variant.facts.len() > 1
                && variant
                    .facts
                    .iter()
                    .any(|fact| self.unread_settings.get(fact) == Some(&SettingInfluence::Verdict))
            {
                continue;
            }
            let mut varied = chain.clone();
            let scenario = &mut varied.scenario;
            std::iter::once(&mut scenario.estate)
                .chain(&mut scenario.later)
                .for_each(|one| variant.apply(one));
            self.try_variant(&variant, varied);
        }
    }

    /// Simulates the loss of a site again, assuming that a witness share of unknown location is in it.
    fn try_witness_in_lost_site(&mut self, chain: &Chain) {
        let sites = &chain.scenario.estate.cluster.sites;
        let may_have_share = |action: &Action| matches!(action, Action::SiteLoss(site) if sites[*site].hosts_witness_share.is_none());
        if !chain.scenario.script.iter().any(|step| may_have_share(&step.action)) {
            return;
        }
        let mut varied = chain.clone();
        for estate in std::iter::once(&mut varied.scenario.estate).chain(&mut varied.scenario.later) {
            estate.cluster.sites.iter_mut().for_each(|site| site.hosts_witness_share = Some(true));
        }
        let (reported, mut is_worse) = (self.reported, false);
        let initial = InitialState::new(&varied.scenario);
        OutcomeEnumerator::new(&varied.scenario, true).for_each(self.max_runs(), |choices| {
            is_worse |= self
                .simulate_trial(&initial, &mut varied, choices)
                .is_some_and(|other| !other.harmed_objects.is_subset(&reported.harmed_objects));
        });
        self.missing_evidence.extend(is_worse.then_some(MissingEvidence::WitnessShareSite));
    }

    fn try_variant(&mut self, variant: &SettingVariant, mut chain: Chain) {
        let mut trials = Vec::new();
        // The random choices of the varied estate count too, but the budget allows only one run per node.
        let max_runs = chain.scenario.estate.cluster.nodes.len().min(MAX_NODES_VARIED);
        let initial = InitialState::new(&chain.scenario);
        OutcomeEnumerator::new(&chain.scenario, true)
            .for_each(max_runs, |choices| trials.extend(self.simulate_trial(&initial, &mut chain, choices)));
        let reported = self.reported;
        for (number, other) in trials.iter().enumerate() {
            let is_possible_anyway =
                |role: &GroupId| self.deciding_choice.as_ref().is_some_and(|one| one.roles.contains(role));
            let mut roles: BTreeSet<GroupId> = differing_roles(reported, other).collect();
            let is_new = roles.iter().any(|role| !is_possible_anyway(role)) || self.deciding_choice.is_none();
            let mut is_worse = is_new
                && (!other.harmed_objects.is_subset(&reported.harmed_objects)
                    || other.stops_cluster() && !reported.stops_cluster());
            if variant.changes_affected_services() {
                let more = &other.interrupted_services() - &reported.interrupted_services();
                is_worse |= !more.is_empty();
                roles.extend(more.iter().map(|one| chain.scenario.estate.resources[*one].group));
            }
            let facts = variant.facts_for_roles(&chain.scenario.estate, &roles);
            let avoided = &reported.harmed_objects - &other.harmed_objects;
            self.can_end_well |= other.ends_well();
            if is_worse && reported.ends_well() {
                self.record_influence(facts, SettingInfluence::Verdict);
            } else if other.harmed_objects.is_subset(&reported.harmed_objects)
                && !avoided.is_subset(&self.avoided_by_chance)
            {
                self.avoided_by_facts.extend(avoided);
                self.harm_avoiding_facts.extend(facts);
            } else if number == 0
                && (other.harmed_objects != reported.harmed_objects
                    || other.final_owners != reported.final_owners)
            {
                let moved = reported.effects.interrupted_roles.iter().map(|hit| hit.role);
                roles.extend(moved.filter(|role| other.final_owners[*role] != reported.final_owners[*role]));
                if !roles.is_empty() {
                    self.record_influence(
                        variant.facts_for_roles(&chain.scenario.estate, &roles),
                        SettingInfluence::Detail,
                    );
                }
            }
        }
        let may_be_yes = reported.ends_well() && self.deciding_choice.is_none() && self.risks.is_empty();
        if may_be_yes
            && !self.unread_settings.values().any(|influence| *influence == SettingInfluence::Verdict)
        {
            trials.iter().for_each(|other| self.add_risks(other, &mut chain.scenario));
            let roles =
                self.risks.iter().flat_map(|risk| risk.offline.union(&risk.data_loss).copied()).collect();
            if !self.risks.is_empty() {
                self.record_influence(
                    variant.facts_for_roles(&chain.scenario.estate, &roles),
                    SettingInfluence::Risk,
                );
            }
        }
    }

    fn record_influence(
        &mut self,
        facts: impl IntoIterator<Item = UnknownFact>,
        influence: SettingInfluence,
    ) {
        for fact in facts {
            self.unread_settings
                .entry(fact)
                .and_modify(|known| *known = influence.min(*known))
                .or_insert(influence);
        }
    }

    fn into_assessment(mut self, scenario: &Scenario) -> Assessment {
        let reported = self.reported;
        let is_avoidable = |harm: &HarmedObject| {
            self.avoided_by_chance.contains(harm) || self.avoided_by_facts.contains(harm)
        };
        let lacks_nodes =
            !reported.ends_well() && unread::may_prevent_harm(&scenario.estate, &reported.effects);
        let is_certain =
            !self.can_end_well && !lacks_nodes && !reported.harmed_objects.iter().all(is_avoidable);
        let mut harm_is_uncertain =
            !is_certain && (lacks_nodes || !self.avoided_by_facts.is_subset(&self.avoided_by_chance));
        let votes: Vec<UnknownFact> =
            scenario.estate.unknown.iter().copied().filter(UnknownFact::is_about_votes).collect();
        // The random tie break may not exist on the real cluster, which can have a witness or other votes.
        if !votes.is_empty()
            && self
                .deciding_choice
                .take_if(|chance| chance.choice_point == ChoicePoint::TieBreakerVote)
                .is_some()
        {
            harm_is_uncertain = !is_certain && !reported.ends_well();
            self.record_influence(votes, SettingInfluence::Verdict);
        } else if self.risks.iter().any(|risk| risk.stops_cluster) {
            self.record_influence(votes, SettingInfluence::Risk);
        }
        let helpful = std::mem::take(&mut self.harm_avoiding_facts);
        self.record_influence(
            helpful,
            if is_certain { SettingInfluence::Detail } else { SettingInfluence::Verdict },
        );
        if is_certain {
            // Every outcome is bad, so nothing decides the verdict.
            self.deciding_choice = None;
            self.unread_settings.values_mut().for_each(|influence| *influence = SettingInfluence::Detail);
        }
        let mut unread: Vec<UnreadSetting> = self
            .unread_settings
            .into_iter()
            .map(|(fact, influence)| UnreadSetting { fact, influence })
            .collect();
        unread.sort_by_key(|one| one.influence);
        let is_uncertain = !reported.ends_well()
            || self.deciding_choice.is_some()
            || !self.missing_evidence.is_empty()
            || unread.first().is_some_and(|one| one.influence == SettingInfluence::Verdict);
        let verdict = match (is_certain, is_uncertain, self.risks.is_empty()) {
            (true, ..) => Verdict::No,
            (_, true, _) => Verdict::Unknown,
            (.., false) => Verdict::YesIf,
            (.., true) => Verdict::Yes,
        };
        let mut effects = reported.effects.clone();
        effects.missing_evidence = self.missing_evidence;
        effects.aftermath.risks = self.risks;
        effects.aftermath.by_coin_toss =
            self.deciding_choice.as_ref().is_some_and(|one| one.choice_point == ChoicePoint::TieBreakerVote);
        Assessment {
            verdict,
            effects,
            deciding_choice: self.deciding_choice,
            unread_settings: unread,
            is_harm_uncertain: harm_is_uncertain,
            promises_at_risk: self.promises_at_risk,
            possible_overloads: self.possible_overloads,
            assumptions: (self.assumptions.iter())
                .filter(|one| matches!(one.info().domain, AllowedValues::Words(_)))
                .chain(self.simulated.run.assumptions.iter().copied())
                .collect(),
        }
    }
}

/// Returns the roles that are harmed in only one of two runs.
fn differing_roles<'a>(one: &'a Trial, other: &'a Trial) -> impl Iterator<Item = GroupId> + 'a {
    one.harmed_objects.symmetric_difference(&other.harmed_objects).filter_map(|harm| match harm {
        HarmedObject::Role(role) | HarmedObject::Data(role) => Some(*role),
        _ => None,
    })
}
