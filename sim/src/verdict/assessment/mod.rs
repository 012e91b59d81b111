//! Computes the verdict of a what-if, by comparing its run with all other possible outcomes.

mod end_state;
mod unknown_settings;
pub(super) mod waits;

use std::borrow::BorrowMut;
use std::collections::{BTreeMap, BTreeSet};

use super::completed_run::CompletedRun;
use super::effects::{HarmedObject, RunEffects};
use super::evaluated::{EvaluatedOutcome, with_temporary_script};
use super::missing_evidence::MissingEvidence;
use super::trial::{Budget, Coverage, Outcome, Trial, outcomes};
use super::unread::{self, SettingInfluence, UnknownSetting};
use crate::chain::{self, WhatIfSequence, WhatIfSequenceOutcome};
use crate::impact::readiness::MetObjection;
use crate::impact::{Overload, Risk};
use crate::model::assumptions::{AllowedValues, Assumption, AssumptionSet};
use crate::model::decision::ChoicePoint;
use crate::model::fault_class::FaultClass;
use crate::model::ids::GroupId;
use crate::model::network::LinkSelection;
use crate::model::scenario::Scenario;
use crate::model::unknown::UnknownFact;
use crate::model::verb::Action;
use crate::run::Run;
use crate::working::Defect;
use crate::world::choices::{Choices, Nominal};

/// The work budget for simulating the other random outcomes of a run, counted in trace records and resources
/// of all runs together.
const RANDOM_OUTCOMES_WORK_BUDGET: usize = 1_000_000;
/// The work budget for simulating one more failure after each random outcome, counted in trace records and
/// resources of all runs together.
const FURTHER_FAILURES_WORK_BUDGET: usize = 200_000;
const MAX_RANDOM_OUTCOMES: usize = 1_024;
/// The most nodes whose unknown settings are varied one by one. In a larger cluster, only the nodes that a
/// run touches are varied.
const MAX_NODES_WITH_VARIED_SETTINGS: usize = 8;
/// The most identical nodes on which each role is tried during their maintenance. Up to here it costs little.
const MAX_IDENTICAL_NODES_TRIED: usize = 8;

/// Whether the cluster survives a simulated fault or command, ordered from best to worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// Everything works after the simulated fault or command, however the simulation's random choices turn
    /// out.
    Yes,
    /// Everything works afterwards, provided that nothing in
    /// [`risks`](crate::impact::RunConsequences::risks) fails too. It is also the best verdict on a run that
    /// had two clusters for a while.
    YesUnlessAnotherFailure,
    /// The result depends on a random choice or missing information, or something that matters is not
    /// simulated.
    Unknown,
    /// However the simulation's random choices turn out, clients lose a service, a wrong configuration comes
    /// online, committed data can be lost, a command fails, or two clusters remain.
    No,
}

/// The options for computing the verdict of a run.
#[derive(Debug, Clone, Copy, Default)]
pub struct AssessmentOptions<'a> {
    /// The roles that may not work on another node, although the simulation shows them Online there.
    pub roles_with_doubtful_failover: &'a [GroupId],
    /// Whether the search for further failures that would cause harm is skipped. The verdict is then
    /// [`Verdict::YesUnlessAnotherFailure`] only after two clusters.
    pub skips_further_failures: bool,
}

/// The verdict of a run across all random outcomes and unknown settings, with its reasons.
#[derive(Debug, Clone)]
pub struct Assessment {
    /// The verdict on all random outcomes and all values of unknown settings together.
    pub verdict: Verdict,
    /// The effects of the run that is shown to the user, with the further failures that would cause harm in
    /// any of its random outcomes.
    pub effects: RunEffects,
    /// The random choice that decides how the run ends; `None` if chance does not matter.
    pub deciding_random_choice: Option<DecidingRandomChoice>,
    /// The settings that were not imported and affect the result, the strongest influence first.
    pub unknown_settings: Vec<UnknownSetting>,
    /// Whether the run's harm depends on unknown settings, so that it may not happen on the real cluster.
    pub is_harm_uncertain: bool,
    /// The indexes of the estate's promises that the run shown to the user keeps, but another random outcome
    /// breaks.
    pub promises_at_risk: BTreeSet<usize>,
    /// The node overloads that occur in some random outcome, but not in the run that is shown to the user.
    pub possible_overloads: Vec<Overload>,
    /// The assumptions about undocumented behavior that affected the reported run. Those that affected only
    /// the runs it was compared with are included too, unless they are durations.
    pub assumptions: BTreeSet<Assumption>,
    /// The worst wait for the end of a fault. Only `judge_waits` looks for one.
    #[doc(hidden)]
    pub wait: Option<Box<waits::Wait>>,
    /// What keeps clients from the roles that the run touches, although it is not to blame. Only `judge_as_answer`
    /// looks for that.
    #[doc(hidden)]
    pub remaining_defects: Vec<Defect>,
}

/// A random choice of the cluster that decides whether a run ends well.
#[derive(Debug, Clone)]
pub struct DecidingRandomChoice {
    /// The kind of random choice that decides: [`ChoicePoint::TieBreakerVote`] or [`ChoicePoint::Placement`].
    pub choice_point: ChoicePoint,
    /// The roles that some random outcomes harm and others do not.
    pub affected_roles: BTreeSet<GroupId>,
    /// The effects of a random outcome that ends in harm; `None` if the run shown to the user ends in harm
    /// itself.
    pub harmful_outcome_effects: Option<Box<RunEffects>>,
}

/// The conditions in a verdict that can make a CI pipeline fail.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CiFailureConditions {
    /// Whether clients can't use something at the end of the run, or a command was not carried out.
    pub is_anything_offline: bool,
    /// Whether an SSIS service comes online with a wrong configuration.
    pub has_wrong_configuration: bool,
    /// Whether a failover has happened that can have lost committed data.
    pub may_lose_data: bool,
    /// Whether something is offline, wrongly configured or loses data, or would after one more failure or in
    /// another random outcome.
    pub is_anything_at_risk: bool,
    /// Whether the result depends on missing information or a random choice.
    pub is_result_uncertain: bool,
}

impl Assessment {
    /// Computes the verdict of a simulated chain of steps (a what-if). `choices` must repeat the random
    /// choices of that simulation. The chain is modified temporarily and restored.
    pub fn from_step_chain(
        what_if: &mut WhatIfSequence,
        simulated: &WhatIfSequenceOutcome,
        choices: &mut impl Choices,
        options: AssessmentOptions<'_>,
    ) -> Assessment {
        Assessment::from_trial(&mut Trial::of(what_if), simulated, choices, options)
    }

    pub(super) fn from_trial(
        trial: &mut Trial<impl BorrowMut<WhatIfSequence>>,
        simulated: &WhatIfSequenceOutcome,
        choices: &mut impl Choices,
        options: AssessmentOptions<'_>,
    ) -> Assessment {
        Assessment::with_alternatives(trial, simulated, choices, options, None)
    }

    /// Computes the verdict, and keeps in `alternatives` what the run was compared with.
    pub(super) fn with_alternatives(
        trial: &mut Trial<impl BorrowMut<WhatIfSequence>>,
        simulated: &WhatIfSequenceOutcome,
        choices: &mut impl Choices,
        options: AssessmentOptions<'_>,
        alternatives: Option<&mut Alternatives>,
    ) -> Assessment {
        let (initial, what_if) = trial.parts();
        let reported = EvaluatedOutcome::from_run(
            initial,
            what_if,
            simulated,
            choices,
            options.roles_with_doubtful_failover,
            true,
        );
        let mut comparison = OutcomeComparison::new(&reported, simulated, options);
        comparison.alternatives = alternatives;
        if comparison.should_try_further_failures() {
            let search = reported
                .add_further_failure_risks(&mut comparison.further_failure_risks, &mut what_if.scenario);
            comparison.assumptions.extend(search.assumptions);
        }
        if !simulated.run.given_up {
            comparison.try_random_outcomes(trial);
            comparison.try_unknown_settings(trial.what_if());
            comparison.try_witness_in_each_site(trial.what_if());
        }
        let script = trial.what_if().script(&simulated.starts);
        let listed = with_temporary_script(trial.scenario_mut(), script, |scenario| {
            unread::find_unsimulated_unknown_settings(
                &CompletedRun { scenario, simulation_result: simulated },
                &reported.effects,
            )
        });
        listed
            .into_iter()
            .for_each(|one| comparison.record_setting_influence([one.object_and_key], one.influence));
        comparison.into_assessment(&trial.what_if().scenario)
    }

    /// Computes the verdict of a scenario's run. `choices` must repeat the random choices of that run. No
    /// further failures are tried, because a scenario scripts its own.
    pub fn from_run(
        scenario: &Scenario,
        run: &Run,
        choices: &mut impl Choices,
        suspects: &[GroupId],
    ) -> Assessment {
        let (mut what_if, simulated) = WhatIfSequence::of_run(scenario, run);
        Assessment::from_step_chain(
            &mut what_if,
            &simulated,
            choices,
            AssessmentOptions { roles_with_doubtful_failover: suspects, skips_further_failures: true },
        )
    }

    /// Simulates the steps of a what-if with typical random choices, and computes its verdict.
    pub fn simulate(
        what_if: &mut WhatIfSequence,
        options: AssessmentOptions<'_>,
    ) -> Result<(WhatIfSequenceOutcome, Assessment), chain::MissedStartError> {
        let simulated = chain::simulate(what_if, &mut Nominal)?;
        let assessment = Assessment::from_step_chain(what_if, &simulated, &mut Nominal, options);
        Ok((simulated, assessment))
    }

    /// Adds what matters to the answer on one run, but not to the search for the mistakes of a cluster: long waits, and
    /// older outages. The owner has accepted the present outages of the `accepted` roles.
    #[doc(hidden)]
    pub fn judge_as_answer(
        &mut self,
        what_if: &WhatIfSequence,
        simulated: &WhatIfSequenceOutcome,
        accepted: &[GroupId],
    ) {
        self.judge_waits(what_if, simulated);
        self.judge_end_state(&what_if.scenario, simulated, accepted);
    }

    /// Records that evidence is missing for a reason that the simulation itself can't see. The verdict can
    /// then no longer be `yes`.
    pub fn add_missing_evidence(&mut self, missing: MissingEvidence) {
        self.effects.missing_evidence.push(missing);
        self.verdict = self.verdict.max(Verdict::Unknown);
    }

    /// Returns the unknown settings that decide whether the run ends well.
    pub fn decisive_unknown_settings(&self) -> impl Iterator<Item = UnknownFact> {
        self.unknown_settings
            .iter()
            .filter(|one| one.influence == SettingInfluence::DecidesVerdict)
            .map(|one| one.object_and_key)
    }

    /// Evaluates the conditions that can make a CI pipeline fail.
    pub fn ci_failure_conditions(&self) -> CiFailureConditions {
        let is_wrong = |defect: &Defect| matches!(defect, Defect::WrongConfiguration(..));
        let offline = self.effects.is_anything_offline() || !self.remaining_defects.iter().all(is_wrong);
        let wrong = self.effects.has_wrong_configuration() || self.remaining_defects.iter().any(is_wrong);
        let missing = &self.effects.missing_evidence;
        CiFailureConditions {
            is_anything_offline: offline,
            has_wrong_configuration: wrong,
            may_lose_data: self.effects.loses_data(),
            is_anything_at_risk: self.verdict == Verdict::No
                || offline
                || wrong
                || self.effects.loses_data()
                || self.effects.split.is_some()
                || self.deciding_random_choice.is_some()
                || !self.effects.lasting_consequences.risks.is_empty()
                || missing.iter().any(|one| {
                    matches!(
                        one,
                        MissingEvidence::RoleMayFailOnNode(..)
                            | MissingEvidence::DoubtfulFlaw(..)
                            | MissingEvidence::ReplicasShareNode(..)
                            | MissingEvidence::ListenerAccountChanges { .. }
                            | MissingEvidence::NewValidationError
                            | MissingEvidence::UnknownReplicaNodes(_)
                            | MissingEvidence::UncomparedSubstitute(..)
                    )
                }),
            is_result_uncertain: self.verdict == Verdict::Unknown || !missing.is_empty(),
        }
    }
}

impl<W: BorrowMut<WhatIfSequence>> Trial<W> {
    /// Simulates the typical outcome, and computes the verdict on all outcomes as `what-if` does.
    ///
    /// # Panics
    ///
    /// If an action misses its stated time, which none does that [`Trial::set_up`] has set up.
    pub fn assess(&mut self, options: AssessmentOptions<'_>) -> (WhatIfSequenceOutcome, Assessment) {
        let simulated = self.simulate(&mut Nominal).expect("no action has a stated time").simulated;
        let assessment = Assessment::from_trial(self, &simulated, &mut Nominal, options);
        (simulated, assessment)
    }
}

/// The other ways in which a what-if can end.
#[derive(Default)]
pub(super) struct Alternatives {
    pub(super) random_outcomes: Vec<(WhatIfSequenceOutcome, RunEffects)>,
    /// The objects that are harmed with some value of an unread fact.
    pub(super) harmed_by_unread_facts: BTreeSet<HarmedObject>,
}

/// Accumulates how the run shown to the user differs from runs with other random outcomes or other values of
/// unknown settings.
struct OutcomeComparison<'a> {
    reported_outcome: &'a EvaluatedOutcome,
    reported_run: &'a WhatIfSequenceOutcome,
    options: AssessmentOptions<'a>,
    /// The cost of one run, counted in trace records and resources.
    cost_per_run: usize,
    further_failures_budget: usize,
    further_failure_risks: Vec<Risk>,
    /// The assumptions that affected the runs with other random outcomes, other settings or further failures.
    assumptions: AssumptionSet,
    /// The objects that the run shown to the user harms, and that another random outcome spares without
    /// harming others.
    harms_avoided_by_chance: BTreeSet<HarmedObject>,
    /// The objects that the run shown to the user harms, and that another value of an unknown setting spares
    /// without harming others.
    harms_avoided_by_settings: BTreeSet<HarmedObject>,
    harm_avoiding_settings: Vec<UnknownFact>,
    /// Whether some random outcome, or some value of an unknown setting, ends without harm.
    can_end_without_harm: bool,
    deciding_random_choice: Option<DecidingRandomChoice>,
    unknown_settings: BTreeMap<UnknownFact, SettingInfluence>,
    missing_evidence: Vec<MissingEvidence>,
    promises_at_risk: BTreeSet<usize>,
    possible_overloads: Vec<Overload>,
    /// The objections that any random outcome meets.
    objections: Vec<MetObjection>,
    alternatives: Option<&'a mut Alternatives>,
}

impl<'a> OutcomeComparison<'a> {
    fn new(
        reported: &'a EvaluatedOutcome,
        simulated: &'a WhatIfSequenceOutcome,
        options: AssessmentOptions<'a>,
    ) -> Self {
        OutcomeComparison {
            reported_outcome: reported,
            reported_run: simulated,
            options,
            cost_per_run: simulated.run.trace.len() + simulated.run.last.resources.len() + 1,
            further_failures_budget: FURTHER_FAILURES_WORK_BUDGET,
            further_failure_risks: Vec::new(),
            assumptions: AssumptionSet::default(),
            harms_avoided_by_chance: BTreeSet::new(),
            harms_avoided_by_settings: BTreeSet::new(),
            harm_avoiding_settings: Vec::new(),
            can_end_without_harm: reported.ends_without_harm(),
            deciding_random_choice: None,
            unknown_settings: BTreeMap::new(),
            missing_evidence: reported.effects.missing_evidence.clone(),
            promises_at_risk: BTreeSet::new(),
            possible_overloads: Vec::new(),
            objections: reported.effects.objections.clone(),
            alternatives: None,
        }
    }

    fn should_try_further_failures(&self) -> bool {
        !self.options.skips_further_failures && !self.reported_run.run.given_up
    }

    fn evaluate(&self, outcome: &mut Outcome<'_>) -> Option<EvaluatedOutcome> {
        let ran_before = !self.reported_run.before.working_members().is_empty();
        EvaluatedOutcome::of(outcome, self.options.roles_with_doubtful_failover, ran_before)
    }

    fn add_further_failure_risks(&mut self, trial: &EvaluatedOutcome, scenario: &mut Scenario) {
        if self.should_try_further_failures() && trial.ends_without_harm() && self.further_failures_budget > 0
        {
            let search = trial.add_further_failure_risks(&mut self.further_failure_risks, scenario);
            self.further_failures_budget =
                self.further_failures_budget.saturating_sub(search.run_count * self.cost_per_run);
            self.assumptions.extend(search.assumptions);
        }
    }

    fn max_runs(&self) -> usize {
        (RANDOM_OUTCOMES_WORK_BUDGET / self.cost_per_run)
            .clamp(self.reported_run.before.nodes.len(), MAX_RANDOM_OUTCOMES)
    }

    fn try_random_outcomes(&mut self, trial: &mut Trial<impl BorrowMut<WhatIfSequence>>) {
        let decisions = &self.reported_outcome.random_decisions;
        let varies_votes = outcomes::includes_random_choice(decisions, ChoicePoint::TieBreakerVote)
            && outcomes::can_quorum_tie_break_matter(trial.estate(), self.reported_run);
        if !varies_votes && !outcomes::includes_random_choice(decisions, ChoicePoint::Placement) {
            return;
        }
        let nodes_differ = outcomes::can_placement_matter(trial.estate());
        let cluster = &trial.estate().cluster;
        let maintained = (self.reported_outcome.ends_without_harm())
            .then(|| outcomes::maintained_equal_nodes(&trial.what_if().scenario))
            .flatten();
        // A role that comes online on one of these nodes does so on each.
        if maintained.is_some()
            && !varies_votes
            && cluster.nodes.len() > MAX_IDENTICAL_NODES_TRIED
            && trial.estate().allows_shortcuts
            && outcomes::are_nodes_identical(trial.estate())
        {
            return;
        }
        // An enumeration that cannot end would only vary the last two drains, among nodes that are all alike.
        // Each role is still tried on each node.
        let is_endless = self.max_runs() < cluster.nodes.len().saturating_sub(1).pow(2);
        let is_futile = is_endless && maintained == Some(cluster.all_nodes());
        let runs = if is_futile { 1 } else { self.max_runs() };
        let coverage = trial.each_outcome(Budget { varies_votes, ..Budget::of(runs) }, |mut outcome| {
            let Some(other) = self.evaluate(&mut outcome) else { return };
            if other.random_decisions != *decisions && (varies_votes || nodes_differ) {
                self.add_further_failure_risks(&other, &mut outcome.what_if.scenario);
            }
            if let Some(alternatives) = &mut self.alternatives {
                alternatives.random_outcomes.push((outcome.simulated, other.effects.clone()));
            }
            self.compare_outcome(other);
        });
        // After one fault among equal nodes, an untried placement ends like a tried one.
        let script = &trial.what_if().scenario.script;
        let faults = script.iter().filter(|step| FaultClass::of(&step.action).is_some()).count();
        if coverage == Coverage::Partial
            && self.deciding_random_choice.is_none()
            && (nodes_differ || faults > 1)
        {
            self.missing_evidence.push(MissingEvidence::TooManyRandomOutcomes);
        }
    }

    fn compare_outcome(&mut self, other: EvaluatedOutcome) {
        let reported = self.reported_outcome;
        self.collect_secondary_findings(&other.effects);
        self.assumptions.extend(other.assumptions);
        self.can_end_without_harm |= other.ends_without_harm();
        if other.harmed_objects.is_subset(&reported.harmed_objects) {
            self.harms_avoided_by_chance.extend(reported.harmed_objects.difference(&other.harmed_objects));
        }
        let is_tie_break = other.stops_cluster() != reported.stops_cluster();
        if other.harmed_objects == reported.harmed_objects && !is_tie_break {
            return;
        }
        let is_placement = !is_tie_break
            && outcomes::includes_random_choice(&reported.random_decisions, ChoicePoint::Placement);
        let site = if is_placement { ChoicePoint::Placement } else { ChoicePoint::TieBreakerVote };
        let chance = self.deciding_random_choice.get_or_insert(DecidingRandomChoice {
            choice_point: site,
            affected_roles: BTreeSet::new(),
            harmful_outcome_effects: None,
        });
        chance.choice_point = chance.choice_point.min(site);
        chance.affected_roles.extend(roles_harmed_in_one_outcome(reported, &other));
        if reported.ends_without_harm()
            && chance.harmful_outcome_effects.is_none()
            && (other.stops_cluster() || !other.ends_without_harm())
        {
            chance.harmful_outcome_effects = Some(Box::new(other.effects));
        }
    }

    /// Collects the violated promises, node overloads and missing evidence of a run with other random
    /// choices. They are reported, but do not decide the verdict by themselves.
    fn collect_secondary_findings(&mut self, other: &RunEffects) {
        let reported = &self.reported_outcome.effects.lasting_consequences;
        self.promises_at_risk.extend(
            other.lasting_consequences.broken_promise_indexes.difference(&reported.broken_promise_indexes),
        );
        for (_, overload) in &other.lasting_consequences.overloads {
            let mut known = reported.overloads.iter().map(|(_, known)| known).chain(&self.possible_overloads);
            if !known.any(|known| known.node == overload.node) {
                self.possible_overloads.push(overload.clone());
            }
        }
        if other.objections != self.objections {
            let new = other.objections.iter().filter(|one| !self.objections.contains(one));
            self.objections.extend(Vec::from_iter(new.cloned()));
        }
        for missing in &other.missing_evidence {
            let is_alike =
                |known: &MissingEvidence| std::mem::discriminant(known) == std::mem::discriminant(missing);
            if !self.missing_evidence.iter().any(is_alike) {
                self.missing_evidence.push(*missing);
            }
        }
    }

    /// Repeats a run that loses a site or a link, with a witness share of unknown location in each site in turn.
    fn try_witness_in_each_site(&mut self, what_if: &WhatIfSequence) {
        let reported = self.reported_outcome;
        let mut decides = false;
        for (id, site) in what_if.scenario.estate.cluster.sites.pairs() {
            let is_hit = |action: &Action| match action {
                Action::SiteLoss(lost) => *lost == id,
                Action::NetworkCut(LinkSelection::Between { .. }) | Action::OneWayCut(_) => true,
                _ => false,
            };
            if site.hosts_witness_share.is_some()
                || !what_if.scenario.script.iter().any(|step| is_hit(&step.action))
            {
                continue;
            }
            let mut varied = what_if.clone();
            for estate in std::iter::once(&mut varied.scenario.estate).chain(&mut varied.scenario.later) {
                estate
                    .cluster
                    .sites
                    .iter_mut()
                    .for_each(|one| one.hosts_witness_share = Some(one.name == site.name));
            }
            // `try_random_outcomes` has already said whether there are too many outcomes.
            let _ = Trial::of(varied).each_outcome(Budget::of(self.max_runs()), |mut outcome| {
                let Some(other) = self.evaluate(&mut outcome) else { return };
                let is_better = other.ends_without_harm() && !self.can_end_without_harm;
                decides |= is_better || !other.harmed_objects.is_subset(&reported.harmed_objects);
                self.can_end_without_harm |= is_better;
                self.keep_harms_of_unread_fact(&other);
            });
        }
        self.missing_evidence.extend(decides.then_some(MissingEvidence::UnknownWitnessShareSite));
    }

    fn keep_harms_of_unread_fact(&mut self, other: &EvaluatedOutcome) {
        if let Some(alternatives) = &mut self.alternatives {
            alternatives
                .harmed_by_unread_facts
                .extend(&other.harmed_objects - &self.reported_outcome.harmed_objects);
        }
    }

    fn record_setting_influence(
        &mut self,
        facts: impl IntoIterator<Item = UnknownFact>,
        influence: SettingInfluence,
    ) {
        for fact in facts {
            self.unknown_settings
                .entry(fact)
                .and_modify(|known| *known = influence.min(*known))
                .or_insert(influence);
        }
    }

    fn into_assessment(mut self, scenario: &Scenario) -> Assessment {
        let reported = self.reported_outcome;
        let is_avoidable = |harm: &HarmedObject| {
            self.harms_avoided_by_chance.contains(harm) || self.harms_avoided_by_settings.contains(harm)
        };
        let lacks_nodes = !reported.ends_without_harm()
            && unread::could_unimported_voters_prevent_harm(&scenario.estate, &reported.effects);
        let is_certain =
            !self.can_end_without_harm && !lacks_nodes && !reported.harmed_objects.iter().all(is_avoidable);
        let mut harm_is_uncertain = !is_certain
            && (lacks_nodes || !self.harms_avoided_by_settings.is_subset(&self.harms_avoided_by_chance));
        let votes: Vec<UnknownFact> =
            scenario.estate.unknown.iter().copied().filter(UnknownFact::is_about_votes).collect();
        // The random tie break may not exist on the real cluster, which can have a witness or other votes.
        if !votes.is_empty()
            && self
                .deciding_random_choice
                .take_if(|chance| chance.choice_point == ChoicePoint::TieBreakerVote)
                .is_some()
        {
            harm_is_uncertain = !is_certain && !reported.ends_without_harm();
            self.record_setting_influence(votes, SettingInfluence::DecidesVerdict);
        } else if self.further_failure_risks.iter().any(|risk| risk.stops_cluster) {
            self.record_setting_influence(votes, SettingInfluence::DecidesFurtherFailureRisk);
        }
        let helpful = std::mem::take(&mut self.harm_avoiding_settings);
        self.record_setting_influence(
            helpful,
            if is_certain { SettingInfluence::AffectsOnlyDetails } else { SettingInfluence::DecidesVerdict },
        );
        if is_certain {
            // Every outcome is bad, so nothing decides the verdict.
            self.deciding_random_choice = None;
            self.unknown_settings
                .values_mut()
                .for_each(|influence| *influence = SettingInfluence::AffectsOnlyDetails);
        }
        let mut unread: Vec<UnknownSetting> = self
            .unknown_settings
            .into_iter()
            .map(|(fact, influence)| UnknownSetting { object_and_key: fact, influence })
            .collect();
        unread.sort_by_key(|one| one.influence);
        let is_uncertain = !reported.ends_without_harm()
            || self.deciding_random_choice.is_some()
            || !self.missing_evidence.is_empty()
            || unread.first().is_some_and(|one| one.influence == SettingInfluence::DecidesVerdict);
        let is_safe = self.further_failure_risks.is_empty() && reported.effects.split.is_none();
        let verdict = match (is_certain, is_uncertain, is_safe) {
            (true, ..) => Verdict::No,
            (_, true, _) => Verdict::Unknown,
            (.., false) => Verdict::YesUnlessAnotherFailure,
            (.., true) => Verdict::Yes,
        };
        let mut effects = reported.effects.clone();
        effects.missing_evidence = self.missing_evidence;
        effects.objections = self.objections;
        effects.lasting_consequences.risks = self.further_failure_risks;
        effects.lasting_consequences.by_coin_toss = self
            .deciding_random_choice
            .as_ref()
            .is_some_and(|one| one.choice_point == ChoicePoint::TieBreakerVote);
        Assessment {
            verdict,
            effects,
            wait: None,
            remaining_defects: Vec::new(),
            deciding_random_choice: self.deciding_random_choice,
            unknown_settings: unread,
            is_harm_uncertain: harm_is_uncertain,
            promises_at_risk: self.promises_at_risk,
            possible_overloads: self.possible_overloads,
            assumptions: (self.assumptions.iter())
                .filter(|one| matches!(one.info().domain, AllowedValues::Words(_)))
                .chain(self.reported_run.run.assumptions.iter().copied())
                .collect(),
        }
    }
}

/// Returns the roles that are harmed in only one of two runs.
fn roles_harmed_in_one_outcome<'a>(
    one: &'a EvaluatedOutcome,
    other: &'a EvaluatedOutcome,
) -> impl Iterator<Item = GroupId> + 'a {
    one.harmed_objects.symmetric_difference(&other.harmed_objects).filter_map(|harm| match harm {
        HarmedObject::Role(role) | HarmedObject::CommittedData(role) => Some(*role),
        _ => None,
    })
}
