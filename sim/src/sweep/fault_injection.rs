//! Injects one fault at one state, and simulates every random outcome of the recovery.

use super::encoding::Encoded;
use super::enumeration::Enumeration;
use super::exhaustive::Exhaustive;
use super::limits::{JobBudget, round_work};
use super::outcome_cache::FaultOutcome;
use super::path::{Link, Stage};
use super::promise_checker::{Breach, PromiseChecker};
use super::sweep_run::{Ended, FaultTiming, SweepRun};
use super::timing::Timeline;
use super::visited::Visited;
use super::weak_points::keep_worst;
use super::weak_points::{OutageWatch, WeakPoint};
use super::{Mode, Sweep};
use crate::model::assumptions::AssumptionSet;
use crate::model::fault_class::FaultClass;
use crate::model::ids::GroupId;
use crate::model::scenario::Action;
use crate::model::time::SimTime;
use crate::world::World;

/// The results of one job of a sweep.
#[derive(Debug, Clone, Default)]
pub(super) struct JobResult {
    /// The new states at which another fault may be injected.
    pub states: Vec<ReachedState>,
    /// The broken promises, each with the step that broke it.
    pub breaches: Vec<(Breach, Link)>,
    /// The outages that each fault caused.
    pub weak_points: Vec<WeakPoint>,
    /// The assumptions that affected any run.
    pub knobs: AssumptionSet,
    /// The number of faults injected.
    pub strikes: u64,
    /// The number of runs simulated.
    pub courses: u64,
    /// The number of runs aborted because the cluster did not settle.
    pub restless: u64,
    /// The number of faults for which not every outcome was simulated.
    pub cut: u64,
    /// The coupled roles whose combinations were too many for those faults.
    pub coupled: Vec<GroupId>,
    /// The number of states that had been visited before.
    pub merged: u64,
    /// The number of faults skipped because an interchangeable one represents them.
    pub folded: u64,
    /// The number of states and faults skipped at a limit.
    pub unvisited: u64,
    /// The work units used.
    pub work: u64,
    /// The memory used by `states`, in bytes.
    memory: usize,
    /// How often a promise was broken; `breaches` has the earliest of each.
    times_broken: u64,
    /// The outcomes that may be cached, by fault.
    pub(super) outcomes: Vec<(u16, FaultOutcome)>,
}

/// A newly reached state at which another fault may be injected.
#[derive(Debug, Clone)]
pub(super) struct ReachedState {
    /// The fault and choices that led to it.
    pub link: Link,
    /// Whether all faults were losses of nodes.
    pub only_losses: bool,
    /// The encoded state, for deduplication.
    pub state: Encoded,
    /// The encoded state without history, if the outcome cache needs it.
    pub present: Option<Encoded>,
}

impl JobResult {
    /// Counts the outcome of a fault, whether it was simulated or cached.
    pub(super) fn take(&mut self, outcome: FaultOutcome) {
        self.knobs.extend(outcome.assumptions);
        self.work += outcome.work;
        self.strikes += u64::from(!outcome.is_refused);
        self.courses += u64::from(!outcome.is_refused);
        self.restless += u64::from(outcome.is_aborted);
    }
}

/// The state and the limits for injecting faults at one point of the search.
pub(super) struct InjectionPoint<'a> {
    /// The state before the fault.
    pub world: &'a World,
    /// When the fault is injected.
    pub strikes: FaultTiming,
    /// The number of earlier faults in the sequence.
    pub faults: usize,
    /// Whether all earlier faults were losses of nodes.
    pub only_losses: bool,
    /// The number of interchangeable faults that this one represents.
    pub alike: usize,
    /// The job's budget of work and memory.
    pub budget: JobBudget,
}

/// Simulates every random outcome of one fault. Returns the outcome if it can be cached: it is the only one,
/// breaks no promise, and does not depend on history.
pub(super) fn inject_fault(
    sweep: &Sweep<'_>,
    point: &InjectionPoint<'_>,
    fault: u16,
    visited: &Visited,
    run: &mut SweepRun<'_>,
    found: &mut JobResult,
) -> Option<FaultOutcome> {
    let injection =
        FaultInjection { sweep, point, fault, visited, only_losses: only_losses(sweep, point, fault) };
    if injection.is_site_loss() && point.faults > 0 {
        return None;
    }
    let is_last = injection.is_site_loss() || point.faults + 1 == sweep.settings.faults;
    // A further fault can meet any combination of outcomes, so only the last one is tried side by side.
    let side_by_side = sweep.settings.side_by_side;
    let mut courses = 0;
    let mut tried = injection.try_outcomes(side_by_side && is_last, run, found, &mut courses);
    match tried {
        OutcomesTried::One(outcome) => {
            found.take(outcome);
            return (!run.depends_on_history).then_some(outcome);
        }
        OutcomesTried::Some(_) if side_by_side && !is_last && point.faults == 0 && !sweep.is_stopped() => {
            // Some states are missing, but the outages of the single fault can still be determined.
            injection.try_outcomes(true, run, found, &mut courses);
            tried = OutcomesTried::Some(Vec::new());
        }
        OutcomesTried::Some(_) | OutcomesTried::All => {}
    }
    if let OutcomesTried::Some(coupled) = tried {
        found.cut += 1;
        found.coupled.extend(coupled.into_iter().filter(|_| is_last));
    }
    found.strikes += u64::from(courses > 0);
    found.courses += courses;
    None
}

/// The outcomes of a fault that were simulated.
enum OutcomesTried {
    /// There is only one outcome, and it broke no promise.
    One(FaultOutcome),
    All,
    /// Only some outcomes were simulated, perhaps because these roles are coupled.
    Some(Vec<GroupId>),
}

/// Encoding a state costs about one run per this many resources. Until a fault has had that many runs, their
/// states are not merged.
const RESOURCES_PER_RUN: usize = 32;

fn only_losses(sweep: &Sweep<'_>, point: &InjectionPoint<'_>, fault: u16) -> bool {
    let action = &sweep.scenario.script[usize::from(fault)].action;
    point.only_losses && FaultClass::of(action) == Some(FaultClass::Nodes)
}

struct FaultInjection<'a> {
    sweep: &'a Sweep<'a>,
    point: &'a InjectionPoint<'a>,
    fault: u16,
    visited: &'a Visited,
    only_losses: bool,
}

impl<'a> FaultInjection<'a> {
    /// Simulates one outcome after the other, up to the limits, and adds their number to `total`.
    fn try_outcomes(
        &self,
        side_by_side: bool,
        run: &mut SweepRun<'_>,
        found: &mut JobResult,
        total: &mut u64,
    ) -> OutcomesTried {
        let (sweep, point) = (self.sweep, self.point);
        let action = &sweep.scenario.script[usize::from(self.fault)].action;
        let coupling = side_by_side.then_some(&sweep.coupling);
        let mut outcomes = Enumeration::new(&sweep.scenario.estate, coupling, point.world, action);
        let mut next = Some(Exhaustive::given(sweep.settings.textbook, &[]));
        let mut courses = 0;
        // Leave budget for the random outcomes of the later faults.
        let most_work = found.work + point.budget.chance.saturating_sub(found.work) / 3;
        // Independent roles need a run for each node. However many faults there are, each single one gets those.
        let least_runs = if side_by_side && point.faults == 0 { 2 * point.world.nodes.len() } else { 1 };
        let mut distinct_points = found.weak_points.len();
        while let Some(choices) = next.take() {
            if sweep.is_stopped() {
                return OutcomesTried::Some(Vec::new());
            }
            let is_spent = courses >= least_runs
                && (found.work > most_work || outcomes.seen.bytes() > sweep.limits.chance);
            if courses == sweep.settings.most_states || is_spent {
                return OutcomesTried::Some(outcomes.coupled_roles(&run.choices));
            }
            if found.weak_points.len() > 2 * distinct_points + sweep.watched.len() {
                keep_worst(&mut found.weak_points);
                distinct_points = found.weak_points.len();
            }
            run.begin_again(point.world, choices);
            run.timeline = outcomes.is_side_by_side().then(Timeline::default);
            let merges = sweep.settings.merge
                && !outcomes.is_side_by_side()
                && courses >= point.world.resources.len() / RESOURCES_PER_RUN;
            let breaches = found.times_broken;
            let result = self.simulate_run(run, merges.then_some(&mut outcomes.seen), found);
            let is_alone = courses == 0 && run.choices.several() == 0;
            let is_refused = result == Err(Ended::Refused) && is_alone;
            let is_aborted = result == Err(Ended::Restless);
            if is_alone && found.times_broken == breaches {
                let assumptions = if is_refused { AssumptionSet::default() } else { run.knobs };
                return OutcomesTried::One(FaultOutcome {
                    is_refused,
                    is_aborted,
                    assumptions,
                    work: round_work(run.work),
                });
            }
            found.restless += u64::from(is_aborted);
            found.knobs.extend(run.knobs);
            found.work += run.work;
            next = outcomes.next(run);
            courses += 1;
            *total += 1;
        }
        OutcomesTried::All
    }

    /// Simulates one run to its end, or to a state in `seen`, whose future has been simulated already.
    fn simulate_run(
        &self,
        run: &mut SweepRun<'_>,
        mut seen: Option<&mut Visited>,
        found: &mut JobResult,
    ) -> Result<(), Ended> {
        let estate = &self.sweep.scenario.estate;
        let watch =
            (self.point.faults == 0).then(|| OutageWatch::new(estate, &self.sweep.watched, &run.world));
        let given = run.choices.given_count();
        let at = run.inject(self.fault, self.point.strikes)?;
        let promise_checker = PromiseChecker::after(estate, self.promises(), at);
        let last_limit = promise_checker.last_limit();
        self.report_state(run, Stage::Struck, found);
        let mut observed = RunObserver { promise_checker, watch, given, moments: 0, settled: None };
        run.finish_moment()?;
        while !self.observe(run, &mut observed, seen.as_deref_mut(), found) && !self.sweep.is_stopped() {
            run.next_moment()?;
        }
        if let (Some(timeline), Some(settled)) = (&mut run.timeline, observed.settled) {
            timeline.finish(&run.world, settled, last_limit);
        }
        Ok(())
    }

    /// Checks the state after all events of one time. Returns whether the run can end.
    fn observe(
        &self,
        run: &SweepRun<'_>,
        observed: &mut RunObserver<'_>,
        seen: Option<&mut Visited>,
        found: &mut JobResult,
    ) -> bool {
        let estate = &self.sweep.scenario.estate;
        (self.sweep.look)(&run.world);
        observed.moments += 1;
        let (at_rest, stage) = (run.is_at_rest(), Stage::Moments(observed.moments));
        for breach in observed.promise_checker.observe(estate, run, at_rest) {
            found.times_broken += 1;
            keep_earliest(&mut found.breaches, breach, || self.link(run, stage));
        }
        if let Some(watch) = observed.watch.as_mut().filter(|_| observed.settled.is_none()) {
            watch.observe(estate, &run.world);
            found.work += watch.work();
        }
        if seen.is_some_and(|seen| self.is_known(run, observed, seen, &mut found.work)) {
            found.weak_points.extend(
                observed.watch.iter().flat_map(|watch| watch.ended_outages(self.fault, self.point.alike)),
            );
            return true;
        }
        match (at_rest, observed.settled.is_some()) {
            (_, true) => {}
            (false, false) => self.report_state(run, stage, found),
            (true, false) => {
                self.report_state(run, Stage::Rest, found);
                let watch = observed.watch.as_ref();
                let points = watch.map(|watch| watch.conclude(estate, self.fault, self.point.alike, run));
                found.weak_points.extend(points.into_iter().flatten());
                observed.settled = Some(run.world.now);
            }
        }
        at_rest && observed.promise_checker.is_over(run.world.queue.next_due())
    }

    /// The promises that cover the faults so far, this one included.
    fn promises(&self) -> impl Iterator<Item = usize> {
        let covers = |promise: &usize| {
            let stated = &self.sweep.scenario.estate.promises[*promise];
            self.sweep.open[*promise]
                && match self.is_site_loss() {
                    true => stated.after.site_loss,
                    false => stated.after.covers(self.point.faults + 1, self.only_losses),
                }
        };
        (0..self.sweep.open.len()).filter(covers)
    }

    /// The loss of a site is tried only by itself, not in a sequence.
    fn is_site_loss(&self) -> bool {
        matches!(self.sweep.scenario.script[usize::from(self.fault)].action, Action::SiteLoss(_))
    }

    fn link(&self, run: &SweepRun<'_>, stage: Stage) -> Link {
        Link { fault: self.fault, options: run.choices.options().into(), stage }
    }

    /// Reports the current state as a point for the next fault, if the settings allow one here.
    fn report_state(&self, run: &SweepRun<'_>, stage: Stage, found: &mut JobResult) {
        let wanted = match stage {
            Stage::Rest => self.sweep.settings.mode != Mode::Stormy,
            Stage::Struck | Stage::Moments(_) => self.sweep.settings.mode != Mode::Settled,
        };
        if !wanted || self.is_site_loss() || self.point.faults + 1 >= self.sweep.settings.faults {
            return;
        }
        if found.memory > self.point.budget.memory {
            found.unvisited += 1;
            return;
        }
        let is_last = self.point.faults + 2 == self.sweep.settings.faults && self.sweep.settings.remember;
        let (state, present) = if is_last {
            let (state, present) = self.sweep.encoding.encode_both(&run.world);
            (state, Some(present))
        } else {
            (self.sweep.encoding.encode(&run.world), None)
        };
        found.work += state.size() as u64;
        if self.sweep.settings.merge && is_visited(self.visited, &state, stage, self.only_losses) {
            found.merged += 1;
            return;
        }
        let (link, only_losses) = (self.link(run, stage), self.only_losses);
        // Charge the same with or without `present`, so that caching changes no result.
        found.memory += 2 * state.size();
        found.states.push(ReachedState { link, only_losses, state, present });
    }

    /// Whether an earlier run has reached this state, so that its future is already simulated. If not, the
    /// state is added to `seen`.
    fn is_known(
        &self,
        run: &SweepRun<'_>,
        observed: &RunObserver<'_>,
        seen: &mut Visited,
        work: &mut u64,
    ) -> bool {
        let several = run.choices.several();
        if several == 0 || several < observed.given {
            return false;
        }
        let now = run.world.now;
        let mut state = self.sweep.encoding.encode(&run.world);
        let watched = observed.watch.as_ref().map(|watch| watch.open(now));
        state.add(&(observed.promise_checker.remaining(now), watched, observed.settled.is_some()));
        *work += state.size() as u64;
        // A single run that never settles could fill the memory.
        seen.bytes() <= self.sweep.limits.chance && !seen.insert(&state, 0)
    }
}

/// The promise checks and outage tracking of one run.
struct RunObserver<'a> {
    promise_checker: PromiseChecker,
    watch: Option<OutageWatch<'a>>,
    /// The number of choices that this run shares with an earlier one.
    given: usize,
    moments: u32,
    /// The time at which the cluster first settled.
    settled: Option<SimTime>,
}

/// The tag stored with a visited state. It encodes when the next fault is injected, and which promises still
/// apply.
pub(super) fn tag(stage: Stage, only_losses: bool) -> u32 {
    stage.strikes() as u32 * 2 + u32::from(only_losses)
}

/// Whether a state was already visited with at least the same promises applying.
pub(super) fn is_visited(visited: &Visited, state: &Encoded, stage: Stage, only_losses: bool) -> bool {
    visited.contains(state, &[tag(stage, true), tag(stage, only_losses)])
}

/// Keeps the earliest breach of each promise, with how it came about. Ties go to the first found.
pub(super) fn keep_earliest<T>(kept: &mut Vec<(Breach, T)>, breach: Breach, how: impl FnOnce() -> T) {
    match kept.iter_mut().find(|(known, _)| known.promise == breach.promise) {
        Some(known) if breach.at < known.0.at => *known = (breach, how()),
        Some(_) => {}
        None => kept.push((breach, how())),
    }
}
