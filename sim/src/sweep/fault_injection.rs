//! Injects one fault at one state, and simulates every random outcome of the recovery.

use std::cell::Cell;

use super::encoding::Encoded;
use super::enumeration::OutcomeEnumeration;
use super::exhaustive::Exhaustive;
use super::limits::{JobBudget, round_down_work_units};
use super::outcome_cache::FaultOutcome;
use super::path::{FaultSequenceStep, RecoveryStage};
use super::promise_checker::{PromiseChecker, PromiseViolation};
use super::sweep_run::{EarlyEnd, FaultTiming, SweepRun};
use super::timing::Timeline;
use super::visited::Visited;
use super::weak_points::keep_worst_weak_points;
use super::weak_points::{OutageWatch, WeakPoint};
use super::{Mode, RequestedResults, Sweep};
use crate::model::assumptions::AssumptionSet;
use crate::model::fault_class::FaultClass;
use crate::model::ids::GroupId;
use crate::model::scenario::Action;
use crate::model::time::SimTime;
use crate::world::World;

/// The results of one job of a sweep: a few faults that one thread tried at one state.
#[derive(Debug, Clone, Default)]
pub(super) struct FaultInjectionResults {
    /// The new states at which another fault may be injected.
    pub new_states: Vec<ReachedState>,
    /// The violated promises, each with the fault and random choices that violated it.
    pub promise_violations: Vec<(PromiseViolation, FaultSequenceStep)>,
    /// The outages and wrong configurations that each injected fault caused, per resource.
    pub weak_points: Vec<WeakPoint>,
    /// The assumptions about undocumented behavior that affected any run of the injected faults.
    pub assumptions: AssumptionSet,
    /// The number of faults that the job injected.
    pub faults_injected: u64,
    /// The number of runs that the job simulated.
    pub run_count: u64,
    /// The number of runs aborted because the cluster did not settle.
    pub unsettled_run_count: u64,
    /// The number of faults whose random outcomes were only partly simulated, because a limit was reached or
    /// the search was stopped.
    pub partly_simulated_fault_count: u64,
    /// The roles that affect each other, and had too many combinations of random outcomes to simulate all.
    pub coupled_roles: Vec<GroupId>,
    /// The number of times that the job reached a simulation state that the search had visited before.
    pub duplicate_state_count: u64,
    /// The number of faults that were skipped because the same fault was tried on an interchangeable node or
    /// group.
    pub faults_skipped_by_symmetry: u64,
    /// The number of states and faults that the job left unexplored because it reached its limit on computing
    /// effort or memory, or was stopped.
    pub skipped_at_limit_count: u64,
    /// The computing effort that the job has used, in work units (about one per resource or event looked at).
    pub work_units_used: u64,
    /// The memory used by the job's newly found states, in bytes.
    new_states_bytes: usize,
    /// The number of times that any promise was violated, including repeats that are not kept.
    promise_violation_count: u64,
    /// The results of simulated faults that can be reused from the cache, each with the index of its fault.
    pub(super) cacheable_outcomes: Vec<(u16, FaultOutcome)>,
}

/// A simulation state that the search has newly reached, and at which it may inject another fault.
#[derive(Debug, Clone)]
pub(super) struct ReachedState {
    /// The fault and random choices that led to the state.
    pub step_from_parent: FaultSequenceStep,
    /// Whether all faults that led to the state were losses of nodes.
    pub are_all_faults_node_losses: bool,
    /// The encoded state, for deduplication.
    pub state: Encoded,
    /// The serialized simulation state without past failovers and membership losses, if the outcome cache
    /// needs it as a key.
    pub history_free_state: Option<Encoded>,
}

impl FaultInjectionResults {
    /// Returns the counts that a last fault adds to.
    pub(super) fn counts(&mut self) -> [&mut u64; 4] {
        [
            &mut self.faults_injected,
            &mut self.run_count,
            &mut self.unsettled_run_count,
            &mut self.partly_simulated_fault_count,
        ]
    }

    /// Gives the copies of a fault its results. `before` holds the counts from before it was injected.
    pub(super) fn repeat_for_like_groups(&mut self, sweep: &Sweep<'_>, fault: u16, before: [u64; 4]) {
        let copies = sweep.like_faults.copies_of(usize::from(fault));
        if copies.is_empty() {
            return;
        }
        for (count, before) in self.counts().into_iter().zip(before) {
            *count += (*count - before) * copies.len() as u64;
        }
        let mut own = Vec::from_iter(self.weak_points.iter().filter(|point| point.fault == fault).copied());
        own.retain(|point| point.is_lasting() || sweep.requested_results != RequestedResults::LastingHarm);
        for copy in copies {
            let fault = u16::try_from(copy.position).expect("a script has as many lines");
            self.weak_points.extend(own.iter().map(|point| WeakPoint {
                fault,
                resource: copy.swap(&sweep.scenario.estate, point.resource),
                ..*point
            }));
        }
    }

    /// Counts the outcome of a fault, whether it was simulated or cached.
    pub(super) fn count_outcome(&mut self, outcome: FaultOutcome) {
        self.assumptions.extend(outcome.assumptions);
        self.work_units_used += outcome.work_units;
        self.faults_injected += u64::from(!outcome.is_refused);
        self.run_count += u64::from(!outcome.is_refused);
        self.unsettled_run_count += u64::from(outcome.is_aborted);
    }
}

/// The situation in which the search injects a fault: the simulation state, facts about the earlier faults,
/// and the remaining budget.
pub(super) struct FaultInjectionContext<'a> {
    /// The state before the fault.
    pub world: &'a World,
    /// The outages in that state; `None` if they are not measured.
    pub watch: Option<&'a OutageWatch<'a>>,
    /// The watch of the last run. Resetting it costs far less than a new copy.
    pub spare_watch: &'a Cell<Option<OutageWatch<'a>>>,
    /// The timing of the fault, relative to the recovery from the previous one.
    pub fault_timing: FaultTiming,
    /// The number of earlier faults in the sequence.
    pub earlier_fault_count: usize,
    /// Whether every earlier fault in the sequence was the loss of a node. Some promises cover only those.
    pub are_all_faults_node_losses: bool,
    /// The number of interchangeable faults that the injected fault represents, itself included.
    pub equivalent_fault_count: usize,
    /// The limits on computing effort and memory for trying faults at this state.
    pub budget: JobBudget,
}

/// Injects one fault and simulates every random outcome of the recovery. Returns the outcome if it can be
/// cached: it is the only one, violates no promise, and does not depend on past events.
pub(super) fn inject_fault(
    sweep: &Sweep<'_>,
    point: &FaultInjectionContext<'_>,
    fault: u16,
    visited: &Visited,
    run: &mut SweepRun<'_>,
    found: &mut FaultInjectionResults,
) -> Option<FaultOutcome> {
    let injection = FaultInjection {
        sweep,
        context: point,
        fault,
        visited_states: visited,
        are_all_faults_node_losses: are_all_node_losses(sweep, point, fault),
    };
    if injection.is_site_loss() && point.earlier_fault_count > 0 {
        return None;
    }
    let is_last = injection.is_last();
    // A further fault can meet any combination of outcomes, so only the last one is tried side by side.
    let side_by_side = sweep.settings.varies_independent_roles_together;
    let mut runs = 0;
    let mut tried = injection.simulate_random_outcomes(side_by_side && is_last, run, found, &mut runs);
    match tried {
        OutcomeCoverage::SingleOutcome(outcome) => {
            found.count_outcome(outcome);
            return (!run.depends_on_past_events).then_some(outcome);
        }
        OutcomeCoverage::Partial(_)
            if side_by_side && !is_last && point.earlier_fault_count == 0 && !sweep.is_cancelled() =>
        {
            // Some states are missing, but the outages of the single fault can still be determined.
            injection.simulate_random_outcomes(true, run, found, &mut runs);
            tried = OutcomeCoverage::Partial(Vec::new());
        }
        OutcomeCoverage::Partial(_) | OutcomeCoverage::Complete => {}
    }
    if let OutcomeCoverage::Partial(coupled) = tried {
        found.partly_simulated_fault_count += 1;
        found.coupled_roles.extend(coupled.into_iter().filter(|_| is_last));
    }
    found.faults_injected += u64::from(runs > 0);
    found.run_count += runs;
    None
}

/// The extent to which the random outcomes of a fault were simulated.
enum OutcomeCoverage {
    /// The fault led to no random choice and violated no promise, so one run covers it.
    SingleOutcome(FaultOutcome),
    Complete,
    /// Only some random outcomes were simulated. The field lists the roles, if any, that affect each other
    /// and so had too many combinations.
    Partial(Vec<GroupId>),
}

/// The number of resources at which serializing a state costs about as much as simulating one run. Duplicate
/// states are looked for only once the runs of a fault have cost as much as one serialization.
const RESOURCES_ENCODED_PER_RUN_COST: usize = 32;

fn are_all_node_losses(sweep: &Sweep<'_>, point: &FaultInjectionContext<'_>, fault: u16) -> bool {
    let action = &sweep.scenario.script[usize::from(fault)].action;
    point.are_all_faults_node_losses && FaultClass::of(action) == Some(FaultClass::Nodes)
}

struct FaultInjection<'a, 'b> {
    sweep: &'b Sweep<'b>,
    context: &'b FaultInjectionContext<'a>,
    fault: u16,
    visited_states: &'b Visited,
    are_all_faults_node_losses: bool,
}

impl<'a> FaultInjection<'a, '_> {
    /// Simulates the random outcomes of the fault one after the other, up to the limits, and adds their
    /// number to `total`.
    fn simulate_random_outcomes<'s>(
        &self,
        side_by_side: bool,
        run: &mut SweepRun<'s>,
        found: &mut FaultInjectionResults,
        total: &mut u64,
    ) -> OutcomeCoverage {
        let (sweep, point) = (self.sweep, self.context);
        let action = &sweep.scenario.script[usize::from(self.fault)].action;
        let coupling = side_by_side.then_some(&sweep.role_coupling);
        let mut outcomes = OutcomeEnumeration::new(&sweep.scenario.estate, coupling, point.world, action);
        let mut next = Some(Exhaustive::with_prefix(sweep.settings.textbook, &[]));
        let mut runs = 0;
        // Leave budget for the random outcomes of the later faults.
        let max_work = found.work_units_used
            + point.budget.max_random_outcome_work.saturating_sub(found.work_units_used) / 3;
        // Independent roles need a run for each node. Every single fault gets those runs, however many
        // faults there are.
        let min_runs =
            if side_by_side && point.earlier_fault_count == 0 { 2 * point.world.nodes.len() } else { 1 };
        let mut distinct_points = found.weak_points.len();
        let mut common = CommonStart::default();
        while let Some(choices) = next.take() {
            if sweep.is_cancelled() {
                return OutcomeCoverage::Partial(Vec::new());
            }
            let is_over_budget = runs >= min_runs
                && (found.work_units_used > max_work
                    || outcomes.reached_states.bytes() > sweep.limits.max_state_bytes_per_fault);
            if runs == sweep.settings.most_states || is_over_budget {
                return OutcomeCoverage::Partial(outcomes.coupled_roles(&run.choices));
            }
            if found.weak_points.len() > 2 * distinct_points + sweep.watched_resources.len() {
                keep_worst_weak_points(&mut found.weak_points);
                distinct_points = found.weak_points.len();
            }
            run.begin_again(point.world, choices);
            run.timeline = outcomes.varies_roles_concurrently().then(Timeline::default);
            let merges = sweep.settings.merge
                && !outcomes.varies_roles_concurrently()
                && runs >= point.world.resources.len() / RESOURCES_ENCODED_PER_RUN_COST;
            let breaches = found.promise_violation_count;
            let result =
                self.simulate_run(run, merges.then_some(&mut outcomes.reached_states), &mut common, found);
            let is_only_outcome = runs == 0 && run.choices.branching_count() == 0;
            let is_refused = result == Err(EarlyEnd::Refused) && is_only_outcome;
            let is_aborted = result == Err(EarlyEnd::Restless);
            if is_only_outcome && found.promise_violation_count == breaches {
                let assumptions = if is_refused { AssumptionSet::default() } else { run.knobs };
                return OutcomeCoverage::SingleOutcome(FaultOutcome {
                    is_refused,
                    is_aborted,
                    assumptions,
                    work_units: round_down_work_units(run.work_units_used),
                });
            }
            found.unsettled_run_count += u64::from(is_aborted);
            found.assumptions.extend(run.knobs);
            found.work_units_used += run.work_units_used;
            next = outcomes.next_choices(run);
            runs += 1;
            *total += 1;
        }
        OutcomeCoverage::Complete
    }

    /// Injects the fault and simulates the recovery, until it ends or reaches a state in `seen`, from which
    /// an earlier run has already continued.
    fn simulate_run<'s>(
        &self,
        run: &mut SweepRun<'s>,
        mut seen: Option<&mut Visited>,
        common: &mut CommonStart<'a, 's>,
        found: &mut FaultInjectionResults,
    ) -> Result<(), EarlyEnd> {
        // Other runs look for duplicates or collect states at every instant, so they can't skip any.
        let can_skip = run.timeline.is_some() && self.is_last();
        let work_before = found.work_units_used;
        let mut observed = match common.checkpoint.as_ref().filter(|_| can_skip) {
            Some((earlier, observed, work)) => {
                run.resume(earlier);
                found.work_units_used += work;
                let outage_tracker = self.copy_watch(observed.outage_tracker.as_ref());
                RunObserver { outage_tracker, promise_checker: observed.promise_checker.clone(), ..*observed }
            }
            None => self.inject(run, found)?,
        };
        loop {
            if run.choices.branching_count() == 0 {
                let instant = observed.observed_instant_count;
                if can_skip && common.checkpoint.is_none() && instant == common.instants {
                    common.checkpoint =
                        Some((run.clone(), observed.clone(), found.work_units_used - work_before));
                }
                common.instants = common.instants.max(instant);
            }
            if self.observe_state(run, &mut observed, seen.as_deref_mut(), found) || self.sweep.is_cancelled()
            {
                break;
            }
            run.run_next_due_events()?;
        }
        if let (Some(timeline), Some(settled)) = (&mut run.timeline, observed.settled_at) {
            timeline.finish(&run.world, settled, observed.last_deadline);
        }
        self.context.spare_watch.set(observed.outage_tracker);
        Ok(())
    }

    fn copy_watch(&self, watch: Option<&OutageWatch<'a>>) -> Option<OutageWatch<'a>> {
        let Some(mut spare) = self.context.spare_watch.take() else { return watch.cloned() };
        spare.reset_to(watch?);
        Some(spare)
    }

    /// Injects the fault, and simulates the rest of that instant.
    fn inject(
        &self,
        run: &mut SweepRun<'_>,
        found: &mut FaultInjectionResults,
    ) -> Result<RunObserver<'a>, EarlyEnd> {
        let replayed_choice_count = run.choices.prefix_len();
        let at = run.inject(self.fault, self.context.fault_timing)?;
        let promise_checker =
            PromiseChecker::after(&self.sweep.scenario.estate, self.applicable_promises(), at);
        self.queue_state_for_next_fault(run, RecoveryStage::Struck, found);
        run.run_events_due_now()?;
        Ok(RunObserver {
            last_deadline: promise_checker.latest_deadline(),
            promise_checker,
            outage_tracker: self.copy_watch(self.context.watch),
            replayed_choice_count,
            observed_instant_count: 0,
            settled_at: None,
        })
    }

    /// Checks promises and tracks outages, after all events of one point in time were simulated. Returns
    /// whether the run can end.
    fn observe_state(
        &self,
        run: &SweepRun<'_>,
        observed: &mut RunObserver<'_>,
        seen: Option<&mut Visited>,
        found: &mut FaultInjectionResults,
    ) -> bool {
        let estate = &self.sweep.scenario.estate;
        (self.sweep.state_observer)(&run.world);
        observed.observed_instant_count += 1;
        let (at_rest, stage) =
            (run.has_cluster_settled(), RecoveryStage::Moments(observed.observed_instant_count));
        for breach in observed.promise_checker.observe(estate, run, at_rest) {
            found.promise_violation_count += 1;
            keep_earliest_violation(&mut found.promise_violations, breach, || {
                self.to_sequence_step(run, stage)
            });
        }
        if let Some(watch) = observed.outage_tracker.as_mut().filter(|_| observed.settled_at.is_none()) {
            watch.observe(estate, &run.world);
            found.work_units_used += watch.observation_cost();
        }
        if seen.is_some_and(|seen| self.is_duplicate_state(run, observed, seen, &mut found.work_units_used)) {
            found.weak_points.extend(
                observed
                    .outage_tracker
                    .iter()
                    .flat_map(|watch| watch.ended_outages(self.fault, self.context.equivalent_fault_count)),
            );
            return true;
        }
        match (at_rest, observed.settled_at.is_some()) {
            (_, true) => {}
            (false, false) => self.queue_state_for_next_fault(run, stage, found),
            (true, false) => {
                self.queue_state_for_next_fault(run, RecoveryStage::Rest, found);
                let watch = observed.outage_tracker.as_ref();
                let points = watch.map(|watch| {
                    watch.weak_points(estate, self.fault, self.context.equivalent_fault_count, run)
                });
                found.weak_points.extend(points.into_iter().flatten());
                observed.settled_at = Some(run.world.now);
            }
        }
        at_rest && observed.promise_checker.is_checking_finished(run.world.queue.next_due())
    }

    /// Returns the indexes of the promises to check: those not violated yet that apply after the faults so
    /// far, this one included.
    fn applicable_promises(&self) -> impl Iterator<Item = usize> {
        let covers = |promise: &usize| {
            let stated = &self.sweep.scenario.estate.promises[*promise];
            self.sweep.unbroken_promise_flags[*promise]
                && match self.is_site_loss() {
                    true => stated.after.is_site_loss,
                    false => stated
                        .after
                        .covers(self.context.earlier_fault_count + 1, self.are_all_faults_node_losses),
                }
        };
        (0..self.sweep.unbroken_promise_flags.len()).filter(covers)
    }

    /// Returns whether no further fault follows this one.
    fn is_last(&self) -> bool {
        self.is_site_loss() || self.context.earlier_fault_count + 1 >= self.sweep.settings.faults
    }

    /// Returns whether the fault is the loss of a site, which is tried only by itself and not in a sequence.
    fn is_site_loss(&self) -> bool {
        matches!(self.sweep.scenario.script[usize::from(self.fault)].action, Action::SiteLoss(_))
    }

    fn to_sequence_step(&self, run: &SweepRun<'_>, stage: RecoveryStage) -> FaultSequenceStep {
        FaultSequenceStep { fault: self.fault, options: run.choices.options().into(), stage }
    }

    /// Adds the current simulation state to those at which the next fault is injected, if the sweep's
    /// settings allow a fault at this stage of the recovery.
    fn queue_state_for_next_fault(
        &self,
        run: &SweepRun<'_>,
        stage: RecoveryStage,
        found: &mut FaultInjectionResults,
    ) {
        let wanted = match stage {
            RecoveryStage::Rest => self.sweep.settings.mode != Mode::Stormy,
            RecoveryStage::Struck | RecoveryStage::Moments(_) => self.sweep.settings.mode != Mode::Settled,
        };
        if !wanted || self.is_last() {
            return;
        }
        if found.new_states_bytes > self.context.budget.max_bytes {
            found.skipped_at_limit_count += 1;
            return;
        }
        let is_last = self.context.earlier_fault_count + 2 == self.sweep.settings.faults
            && self.sweep.settings.remember;
        let (state, present) = if is_last {
            let (state, present) = self.sweep.state_encoder.encode_with_and_without_history(&run.world);
            (state, Some(present))
        } else {
            (self.sweep.state_encoder.encode(&run.world), None)
        };
        found.work_units_used += state.memory_bytes() as u64;
        if self.sweep.settings.merge
            && is_visited(self.visited_states, &state, stage, self.are_all_faults_node_losses)
        {
            found.duplicate_state_count += 1;
            return;
        }
        let (link, only_losses) = (self.to_sequence_step(run, stage), self.are_all_faults_node_losses);
        // Charge the same with or without the history-free state, so that caching changes no result.
        found.new_states_bytes += 2 * state.memory_bytes();
        found.new_states.push(ReachedState {
            step_from_parent: link,
            are_all_faults_node_losses: only_losses,
            state,
            history_free_state: present,
        });
    }

    /// Returns whether an earlier run has reached this state, so that its future is already simulated. If
    /// not, the state is added to `seen`.
    fn is_duplicate_state(
        &self,
        run: &SweepRun<'_>,
        observed: &RunObserver<'_>,
        seen: &mut Visited,
        work: &mut u64,
    ) -> bool {
        let branching_count = run.choices.branching_count();
        if branching_count == 0 || branching_count < observed.replayed_choice_count {
            return false;
        }
        let now = run.world.now;
        let mut state = self.sweep.state_encoder.encode(&run.world);
        let watched = observed.outage_tracker.as_ref().map(|watch| watch.ongoing_outages(now));
        state.add(&(
            observed.promise_checker.time_left_per_promise(now),
            watched,
            observed.settled_at.is_some(),
        ));
        if let Some(roles) =
            observed.outage_tracker.as_ref().and_then(|watch| watch.ongoing_role_outages(now))
        {
            state.add(&roles);
        }
        // A run in a loop comes to its own states again, and must go on until the loop is found.
        let rounds = run.world.loops.endless_rounds();
        if !rounds.is_empty() {
            state.add(&rounds);
        }
        *work += state.memory_bytes() as u64;
        // A single run that never settles could fill the memory.
        seen.bytes() <= self.sweep.limits.max_state_bytes_per_fault && !seen.insert(&state, 0)
    }
}

/// The part that all runs of a fault have in common: everything before the first random choice. The loss of a
/// node takes a run for each other node, and is noticed in the same way in all of them.
#[derive(Default)]
struct CommonStart<'a, 's> {
    /// The number of instants after which the last one without a choice comes. The first run finds it out.
    instants: u32,
    /// The run at that instant, with the work that observing it has cost. Limits count that work for every
    /// run, so that the shortcut changes no result.
    checkpoint: Option<(SweepRun<'s>, RunObserver<'a>, u64)>,
}

/// The observers of one simulated run, which check promises and track outages.
#[derive(Clone)]
struct RunObserver<'a> {
    promise_checker: PromiseChecker,
    /// The latest deadline of a promise, counted from the fault.
    last_deadline: Option<SimTime>,
    outage_tracker: Option<OutageWatch<'a>>,
    /// The number of random choices at the start of this run that repeat those of an earlier run.
    replayed_choice_count: usize,
    observed_instant_count: u32,
    /// The time at which the cluster first settled.
    settled_at: Option<SimTime>,
}

/// Packs into one number what distinguishes two visits of the same simulation state: when the next fault is
/// injected, and whether all faults so far were node losses.
pub(super) fn visited_state_tag(stage: RecoveryStage, only_losses: bool) -> u32 {
    stage.fault_timing() as u32 * 2 + u32::from(only_losses)
}

/// Returns whether the search has already reached this simulation state, with the same timing of the next
/// fault and with at least the same promises left to check.
pub(super) fn is_visited(
    visited: &Visited,
    state: &Encoded,
    stage: RecoveryStage,
    only_losses: bool,
) -> bool {
    visited.contains(state, &[visited_state_tag(stage, true), visited_state_tag(stage, only_losses)])
}

/// Adds a violation of a promise to `kept`, together with its cause from `how`, unless that promise already
/// has one that is at least as early.
pub(super) fn keep_earliest_violation<T>(
    kept: &mut Vec<(PromiseViolation, T)>,
    breach: PromiseViolation,
    how: impl FnOnce() -> T,
) {
    match kept.iter_mut().find(|(known, _)| known.promise == breach.promise) {
        Some(known) if breach.at < known.0.at => *known = (breach, how()),
        Some(_) => {}
        None => kept.push((breach, how())),
    }
}
