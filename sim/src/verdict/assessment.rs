//! Computes the verdict of a what-if, by comparing its run with all other possible outcomes.

use std::collections::{BTreeMap, BTreeSet};

use super::Verdict;
use super::availability::{SYNCHRONIZATION_STATE, unknown_facts};
use super::effects::{CompletedRun, Effects, Harm, MissingEvidence};
use super::outcomes::{self, Outcomes};
use super::trial::{Trial, with_script};
use super::unread::{self, Influence, Unread};
use super::variants::{Variant, variants};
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

/// Work budget for the other outcomes of a run, in records and resources of all runs together.
const OUTCOME_BUDGET: usize = 1_000_000;
/// Work budget for the further failures tried after those outcomes, in the unit of [`OUTCOME_BUDGET`].
const RISK_BUDGET: usize = 200_000;
const MAX_OUTCOMES: usize = 1_024;
/// Maximum nodes that are varied one by one. In a larger cluster, only the nodes that a run touches are
/// varied.
const MAX_NODES_VARIED: usize = 8;

/// Settings of an assessment.
#[derive(Debug, Clone, Copy, Default)]
pub struct Options<'a> {
    /// The roles that may not work on another node, although the simulation shows them Online there.
    pub suspects: &'a [GroupId],
    /// Whether further failures are left out. The verdict is then never [`Verdict::YesIf`].
    pub skips_risks: bool,
}

/// The verdict of a run across all random outcomes and unknown settings, with its reasons.
#[derive(Debug, Clone)]
pub struct Assessment {
    /// The verdict on all outcomes together.
    pub verdict: Verdict,
    /// The effects of the run itself, with the risks of all outcomes.
    pub effects: Effects,
    /// The random choices that decide how the run ends, if any.
    pub chance: Option<DecidingChoice>,
    /// The unknown settings that matter, the strongest influence first.
    pub unread: Vec<Unread>,
    /// Whether the run's harm depends on unknown settings, so that it may not happen on the real cluster.
    pub harm_is_uncertain: bool,
    /// The promises that only other outcomes break, by their position in the estate.
    pub promises_at_risk: BTreeSet<usize>,
    /// The overloads that only other outcomes have.
    pub possible_overloads: Vec<Overload>,
    /// The assumptions that affected the run, plus the assumed behaviors (not durations) that affected the
    /// other runs.
    pub assumptions: BTreeSet<Assumption>,
}

/// Random choices that decide how a run ends.
#[derive(Debug, Clone)]
pub struct DecidingChoice {
    /// The deciding choice: [`ChoicePoint::TieBreakerVote`] or [`ChoicePoint::Placement`].
    pub site: ChoicePoint,
    /// The roles that are harmed in some outcomes and not in others.
    pub roles: BTreeSet<GroupId>,
    /// The effects of a bad outcome; `None` if the run itself is one.
    pub worse: Option<Box<Effects>>,
}

/// The conditions that a pipeline can fail on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Concerns {
    /// Clients can't use something at the end of the run, or a command was not carried out.
    pub offline: bool,
    /// An SSIS service comes online with a wrong configuration.
    pub wrong: bool,
    /// A failover has happened that can have lost committed data.
    pub data_loss: bool,
    /// One of the three conditions above holds, or would after one more failure or another random outcome.
    pub at_risk: bool,
    /// The result depends on missing information or a random choice.
    pub unknown: bool,
}

impl Assessment {
    /// Assesses a what-if, given choices equal to those that it was simulated with. The chain is modified
    /// temporarily and restored.
    pub fn of_chain(
        chain: &mut Chain,
        simulated: &ChainOutcome,
        choices: &mut impl Choices,
        options: Options<'_>,
    ) -> Assessment {
        let initial = InitialState::of(&chain.scenario);
        let reported = Trial::of(&initial, chain, simulated, choices, options.suspects, true);
        let mut comparison = Comparison::new(&reported, simulated, options);
        if comparison.wants_risks() {
            let search = reported.add_risks(&mut comparison.risks, &mut chain.scenario);
            comparison.assumptions.extend(search.assumptions);
        }
        if !simulated.run.given_up {
            comparison.try_outcomes(&initial, chain);
            comparison.try_variants(chain);
            comparison.try_share_site(chain);
        }
        let script = chain.script(&simulated.starts);
        let listed = with_script(&mut chain.scenario, script, |scenario| {
            unread::not_varied(&CompletedRun { scenario, simulated }, &reported.effects)
        });
        listed.into_iter().for_each(|one| comparison.note([one.fact], one.influence));
        comparison.conclude(&chain.scenario)
    }

    /// Assesses the run of a scenario, given choices equal to those that it was simulated with. No further
    /// failures are tried, because a scenario scripts its own.
    pub fn of_run(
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
        Assessment::of_chain(&mut chain, &simulated, choices, Options { suspects, skips_risks: true })
    }

    /// Simulates a chain with typical choices, and assesses it.
    pub fn simulate(
        chain: &mut Chain,
        options: Options<'_>,
    ) -> Result<(ChainOutcome, Assessment), chain::Overtaken> {
        let simulated = chain::simulate(chain, &mut Nominal)?;
        let assessment = Assessment::of_chain(chain, &simulated, &mut Nominal, options);
        Ok((simulated, assessment))
    }

    /// Adds an uncertainty that the caller knows of and the run does not show. The verdict can then no longer
    /// be `yes`.
    pub fn add_missing_evidence(&mut self, missing: MissingEvidence) {
        self.effects.missing_evidence.push(missing);
        self.verdict = self.verdict.max(Verdict::Unknown);
    }

    /// The unknown settings that decide whether the run ends well.
    pub fn deciding_facts(&self) -> impl Iterator<Item = UnknownFact> {
        self.unread.iter().filter(|one| one.influence == Influence::Verdict).map(|one| one.fact)
    }

    /// The conditions that a pipeline can fail on, evaluated for this assessment.
    pub fn concerns(&self) -> Concerns {
        let (offline, wrong) = (self.effects.is_offline(), self.effects.is_wrong());
        let missing = &self.effects.missing_evidence;
        Concerns {
            offline,
            wrong,
            data_loss: self.effects.loses_data(),
            at_risk: offline
                || wrong
                || self.effects.loses_data()
                || self.chance.is_some()
                || !self.effects.aftermath.risks.is_empty()
                || missing.iter().any(|one| {
                    matches!(
                        one,
                        MissingEvidence::Suspect(..)
                            | MissingEvidence::NewError
                            | MissingEvidence::Replicas(_)
                    )
                }),
            unknown: self.verdict == Verdict::Unknown || !missing.is_empty(),
        }
    }
}

impl Aftermath {
    /// The aftermath of a what-if; see [`Assessment::of_chain`].
    pub fn of_chain(chain: &mut Chain, simulated: &ChainOutcome, choices: &mut impl Choices) -> Aftermath {
        Assessment::of_chain(chain, simulated, choices, Options::default()).effects.aftermath
    }

    /// The aftermath of the run of a scenario; see [`Assessment::of_run`].
    pub fn of_run(scenario: &Scenario, run: &Run, choices: &mut impl Choices) -> Aftermath {
        Assessment::of_run(scenario, run, choices, &[]).effects.aftermath
    }
}

/// Accumulates the differences between the reported run and the alternative runs.
struct Comparison<'a> {
    reported: &'a Trial,
    simulated: &'a ChainOutcome,
    options: Options<'a>,
    /// The cost of one run, in the unit of [`OUTCOME_BUDGET`].
    work: usize,
    risk_budget: usize,
    risks: Vec<Risk>,
    /// The assumptions that affected the alternative runs.
    assumptions: AssumptionSet,
    /// The harms of the reported run that another random outcome avoids without adding others.
    avoided_by_chance: BTreeSet<Harm>,
    /// The harms of the reported run that another value of an unknown setting avoids without adding others.
    avoided_by_facts: BTreeSet<Harm>,
    helpful_facts: Vec<UnknownFact>,
    /// Whether some outcome ends well.
    can_end_well: bool,
    chance: Option<DecidingChoice>,
    unread: BTreeMap<UnknownFact, Influence>,
    missing_evidence: Vec<MissingEvidence>,
    promises_at_risk: BTreeSet<usize>,
    possible_overloads: Vec<Overload>,
}

impl<'a> Comparison<'a> {
    fn new(reported: &'a Trial, simulated: &'a ChainOutcome, options: Options<'a>) -> Self {
        Comparison {
            reported,
            simulated,
            options,
            work: simulated.run.trace.len() + simulated.run.last.resources.len() + 1,
            risk_budget: RISK_BUDGET,
            risks: Vec::new(),
            assumptions: AssumptionSet::default(),
            avoided_by_chance: BTreeSet::new(),
            avoided_by_facts: BTreeSet::new(),
            helpful_facts: Vec::new(),
            can_end_well: reported.ends_well(),
            chance: None,
            unread: BTreeMap::new(),
            missing_evidence: reported.effects.missing_evidence.clone(),
            promises_at_risk: BTreeSet::new(),
            possible_overloads: Vec::new(),
        }
    }

    fn wants_risks(&self) -> bool {
        !self.options.skips_risks && !self.simulated.run.given_up
    }

    fn simulate(
        &self,
        initial: &InitialState,
        chain: &mut Chain,
        choices: &mut outcomes::OutcomeChoices,
    ) -> Option<Trial> {
        Trial::simulate(
            initial,
            chain,
            choices,
            self.options.suspects,
            !self.simulated.before.working_members().is_empty(),
        )
    }

    fn add_risks(&mut self, trial: &Trial, scenario: &mut Scenario) {
        if self.wants_risks() && trial.ends_well() && self.risk_budget > 0 {
            let search = trial.add_risks(&mut self.risks, scenario);
            self.risk_budget = self.risk_budget.saturating_sub(search.runs * self.work);
            self.assumptions.extend(search.assumptions);
        }
    }

    fn max_runs(&self) -> usize {
        (OUTCOME_BUDGET / self.work).clamp(self.simulated.before.nodes.len(), MAX_OUTCOMES)
    }

    fn try_outcomes(&mut self, initial: &InitialState, chain: &mut Chain) {
        let varies_tie_break = outcomes::has_pick(&self.reported.decisions, ChoicePoint::TieBreakerVote)
            && outcomes::tie_break_may_decide(self.simulated);
        if !varies_tie_break && !outcomes::has_pick(&self.reported.decisions, ChoicePoint::Placement) {
            return;
        }
        let nodes_differ = outcomes::nodes_differ(&chain.scenario.estate);
        let is_complete =
            Outcomes::of(&chain.scenario, varies_tie_break).for_each(self.max_runs(), |choices| {
                let Some(other) = self.simulate(initial, chain, choices) else { return };
                if other.decisions != self.reported.decisions && (varies_tie_break || nodes_differ) {
                    self.add_risks(&other, &mut chain.scenario);
                }
                self.compare_outcome(other);
            });
        let faults =
            chain.scenario.script.iter().filter(|step| FaultClass::of(&step.action).is_some()).count();
        if !is_complete && self.chance.is_none() && (nodes_differ || faults > 1) {
            self.missing_evidence.push(MissingEvidence::TooManyOutcomes);
        }
    }

    fn compare_outcome(&mut self, other: Trial) {
        let reported = self.reported;
        self.add_side_effects(&other.effects);
        self.assumptions.extend(other.assumptions);
        self.can_end_well |= other.ends_well();
        if other.harms.is_subset(&reported.harms) {
            self.avoided_by_chance.extend(reported.harms.difference(&other.harms));
        }
        let is_tie_break = other.stops_cluster() != reported.stops_cluster();
        if other.harms == reported.harms && !is_tie_break {
            return;
        }
        let is_placement = !is_tie_break && outcomes::has_pick(&reported.decisions, ChoicePoint::Placement);
        let site = if is_placement { ChoicePoint::Placement } else { ChoicePoint::TieBreakerVote };
        let chance = self.chance.get_or_insert(DecidingChoice { site, roles: BTreeSet::new(), worse: None });
        chance.site = chance.site.min(site);
        chance.roles.extend(differing_roles(reported, &other));
        if reported.ends_well() && chance.worse.is_none() && (other.stops_cluster() || !other.ends_well()) {
            chance.worse = Some(Box::new(other.effects));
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

    fn try_variants(&mut self, chain: &Chain) {
        let estate = &chain.scenario.estate;
        if unknown_facts(estate).is_empty() {
            return;
        }
        let targets = chain.scenario.script.iter().filter_map(|step| match step.action.target().0 {
            Object::Node(node) => Some(node),
            _ => None,
        });
        let targets: NodeSet = targets.collect();
        let singled_out = match estate.cluster.nodes.len() {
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
        for variant in variants(estate, singled_out, targets) {
            if waits && variant.facts[0].key == SYNCHRONIZATION_STATE {
                continue;
            }
            // A variant of several nodes adds nothing if one of those nodes already decides the verdict.
            let is_of_nodes = matches!(variant.facts[0].of, Object::Node(_));
            if is_of_nodes
                && variant.facts.len() > 1
                && variant.facts.iter().any(|fact| self.unread.get(fact) == Some(&Influence::Verdict))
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
    fn try_share_site(&mut self, chain: &Chain) {
        let sites = &chain.scenario.estate.cluster.sites;
        let may_have_share =
            |action: &Action| matches!(action, Action::SiteLoss(site) if sites[*site].has_witness.is_none());
        if !chain.scenario.script.iter().any(|step| may_have_share(&step.action)) {
            return;
        }
        let mut varied = chain.clone();
        for estate in std::iter::once(&mut varied.scenario.estate).chain(&mut varied.scenario.later) {
            estate.cluster.sites.iter_mut().for_each(|site| site.has_witness = Some(true));
        }
        let (reported, mut is_worse) = (self.reported, false);
        let initial = InitialState::of(&varied.scenario);
        Outcomes::of(&varied.scenario, true).for_each(self.max_runs(), |choices| {
            is_worse |= self
                .simulate(&initial, &mut varied, choices)
                .is_some_and(|other| !other.harms.is_subset(&reported.harms));
        });
        self.missing_evidence.extend(is_worse.then_some(MissingEvidence::ShareSite));
    }

    fn try_variant(&mut self, variant: &Variant, mut chain: Chain) {
        let mut trials = Vec::new();
        // The random choices of the varied estate count too, but the budget allows only one run per node.
        let max_runs = chain.scenario.estate.cluster.nodes.len().min(MAX_NODES_VARIED);
        let initial = InitialState::of(&chain.scenario);
        Outcomes::of(&chain.scenario, true)
            .for_each(max_runs, |choices| trials.extend(self.simulate(&initial, &mut chain, choices)));
        let reported = self.reported;
        for (number, other) in trials.iter().enumerate() {
            let is_possible_anyway =
                |role: &GroupId| self.chance.as_ref().is_some_and(|one| one.roles.contains(role));
            let mut roles: BTreeSet<GroupId> = differing_roles(reported, other).collect();
            let is_new = roles.iter().any(|role| !is_possible_anyway(role)) || self.chance.is_none();
            let mut is_worse = is_new
                && (!other.harms.is_subset(&reported.harms)
                    || other.stops_cluster() && !reported.stops_cluster());
            if variant.changes_who_is_hit() {
                let more = &other.interrupted() - &reported.interrupted();
                is_worse |= !more.is_empty();
                roles.extend(more.iter().map(|one| chain.scenario.estate.resources[*one].group));
            }
            let facts = variant.facts_of(&chain.scenario.estate, &roles);
            let avoided = &reported.harms - &other.harms;
            self.can_end_well |= other.ends_well();
            if is_worse && reported.ends_well() {
                self.note(facts, Influence::Verdict);
            } else if other.harms.is_subset(&reported.harms) && !avoided.is_subset(&self.avoided_by_chance) {
                self.avoided_by_facts.extend(avoided);
                self.helpful_facts.extend(facts);
            } else if number == 0 && (other.harms != reported.harms || other.owners != reported.owners) {
                let moved = reported.effects.roles.iter().map(|hit| hit.role);
                roles.extend(moved.filter(|role| other.owners[*role] != reported.owners[*role]));
                if !roles.is_empty() {
                    self.note(variant.facts_of(&chain.scenario.estate, &roles), Influence::Detail);
                }
            }
        }
        let may_be_yes = reported.ends_well() && self.chance.is_none() && self.risks.is_empty();
        if may_be_yes && !self.unread.values().any(|influence| *influence == Influence::Verdict) {
            trials.iter().for_each(|other| self.add_risks(other, &mut chain.scenario));
            let roles =
                self.risks.iter().flat_map(|risk| risk.offline.union(&risk.data_loss).copied()).collect();
            if !self.risks.is_empty() {
                self.note(variant.facts_of(&chain.scenario.estate, &roles), Influence::Risk);
            }
        }
    }

    fn note(&mut self, facts: impl IntoIterator<Item = UnknownFact>, influence: Influence) {
        for fact in facts {
            self.unread.entry(fact).and_modify(|known| *known = influence.min(*known)).or_insert(influence);
        }
    }

    fn conclude(mut self, scenario: &Scenario) -> Assessment {
        let reported = self.reported;
        let is_avoidable =
            |harm: &Harm| self.avoided_by_chance.contains(harm) || self.avoided_by_facts.contains(harm);
        let lacks_nodes =
            !reported.ends_well() && unread::may_prevent_harm(&scenario.estate, &reported.effects);
        let is_certain = !self.can_end_well && !lacks_nodes && !reported.harms.iter().all(is_avoidable);
        let mut harm_is_uncertain =
            !is_certain && (lacks_nodes || !self.avoided_by_facts.is_subset(&self.avoided_by_chance));
        let votes: Vec<UnknownFact> =
            scenario.estate.unknown.iter().copied().filter(UnknownFact::is_about_votes).collect();
        // The random tie break may not exist on the real cluster, which can have a witness or other votes.
        if !votes.is_empty()
            && self.chance.take_if(|chance| chance.site == ChoicePoint::TieBreakerVote).is_some()
        {
            harm_is_uncertain = !is_certain && !reported.ends_well();
            self.note(votes, Influence::Verdict);
        } else if self.risks.iter().any(|risk| risk.stops_cluster) {
            self.note(votes, Influence::Risk);
        }
        let helpful = std::mem::take(&mut self.helpful_facts);
        self.note(helpful, if is_certain { Influence::Detail } else { Influence::Verdict });
        if is_certain {
            // Every outcome is bad, so nothing decides the verdict.
            self.chance = None;
            self.unread.values_mut().for_each(|influence| *influence = Influence::Detail);
        }
        let mut unread: Vec<Unread> =
            self.unread.into_iter().map(|(fact, influence)| Unread { fact, influence }).collect();
        unread.sort_by_key(|one| one.influence);
        let is_open = !reported.ends_well()
            || self.chance.is_some()
            || !self.missing_evidence.is_empty()
            || unread.first().is_some_and(|one| one.influence == Influence::Verdict);
        let verdict = match (is_certain, is_open, self.risks.is_empty()) {
            (true, ..) => Verdict::No,
            (_, true, _) => Verdict::Unknown,
            (.., false) => Verdict::YesIf,
            (.., true) => Verdict::Yes,
        };
        let mut effects = reported.effects.clone();
        effects.missing_evidence = self.missing_evidence;
        effects.aftermath.risks = self.risks;
        effects.aftermath.by_coin_toss =
            self.chance.as_ref().is_some_and(|one| one.site == ChoicePoint::TieBreakerVote);
        Assessment {
            verdict,
            effects,
            chance: self.chance,
            unread,
            harm_is_uncertain,
            promises_at_risk: self.promises_at_risk,
            possible_overloads: self.possible_overloads,
            assumptions: (self.assumptions.iter())
                .filter(|one| matches!(one.info().domain, AllowedValues::Words(_)))
                .chain(self.simulated.run.assumptions.iter().copied())
                .collect(),
        }
    }
}

/// The roles that are harmed in only one of two runs.
fn differing_roles<'a>(one: &'a Trial, other: &'a Trial) -> impl Iterator<Item = GroupId> + 'a {
    one.harms.symmetric_difference(&other.harms).filter_map(|harm| match harm {
        Harm::Role(role) | Harm::Data(role) => Some(*role),
        _ => None,
    })
}
