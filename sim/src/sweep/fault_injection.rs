//! All that can follow when one fault happens at one state: every outcome of every decision.

use super::course::{Course, Ended, FaultTiming};
use super::encoding::Encoded;
use super::enumeration::Enumeration;
use super::exhaustive::Exhaustive;
use super::judging::{Breach, Judging};
use super::limits::{Allowance, rounded};
use super::outcome_cache::Outcome;
use super::path::{Link, Stage};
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

/// What was found out.
#[derive(Debug, Clone, Default)]
pub(super) struct Found {
    /// States at which another fault may happen.
    pub states: Vec<ReachedState>,
    /// Promises that were broken.
    pub breaches: Vec<(Breach, Link)>,
    /// What each fault cost.
    pub weak_points: Vec<WeakPoint>,
    /// The assumptions that decided something.
    pub knobs: AssumptionSet,
    /// Faults that happened.
    pub strikes: u64,
    /// Runs that were simulated to their end.
    pub courses: u64,
    /// Runs that were given up because they did not come to rest.
    pub restless: u64,
    /// Faults of which not every outcome was simulated.
    pub cut: u64,
    /// The coupled roles whose combinations were too many for those faults.
    pub coupled: Vec<GroupId>,
    /// States that had been visited before.
    pub merged: u64,
    /// Faults that an interchangeable one stands for.
    pub folded: u64,
    /// States and faults that were left out at a limit.
    pub unvisited: u64,
    /// The work that it took.
    pub work: u64,
    /// What `states` take of memory.
    memory: usize,
    /// How often a promise was broken; `breaches` has the earliest of each.
    times_broken: u64,
    /// What faults came to that may stand for others.
    pub(super) outcomes: Vec<(u16, Outcome)>,
}

/// A state at which another fault may happen.
#[derive(Debug, Clone)]
pub(super) struct ReachedState {
    /// How it was reached.
    pub link: Link,
    /// Whether all faults were losses of nodes.
    pub only_losses: bool,
    /// By what it is told apart.
    pub state: Encoded,
    /// The same without its past, where that is asked for.
    pub present: Option<Encoded>,
}

impl Found {
    /// A fault came to this, here or at a state that differs only in its past.
    pub(super) fn take(&mut self, outcome: Outcome) {
        self.knobs.extend(outcome.knobs);
        self.work += outcome.work;
        self.strikes += u64::from(!outcome.is_refused);
        self.courses += u64::from(!outcome.is_refused);
        self.restless += u64::from(outcome.is_restless);
    }
}

/// Where and how the faults happen.
pub(super) struct FaultSetting<'a> {
    /// The state.
    pub world: &'a World,
    /// When.
    pub strikes: FaultTiming,
    /// Faults before.
    pub faults: usize,
    /// Whether all of those were losses of nodes.
    pub only_losses: bool,
    /// How many interchangeable faults the one that happens stands for.
    pub alike: usize,
    /// What the job may take.
    pub allowance: Allowance,
}

/// Simulates every outcome of one fault. Where there is only one and nothing about it is special, what it was.
pub(super) fn inject_fault(
    sweep: &Sweep<'_>,
    place: &FaultSetting<'_>,
    fault: u16,
    visited: &Visited,
    course: &mut Course<'_>,
    found: &mut Found,
) -> Option<Outcome> {
    let striking =
        FaultInjection { sweep, place, fault, visited, only_losses: only_losses(sweep, place, fault) };
    if striking.is_site_loss() && place.faults > 0 {
        return None;
    }
    let is_last = striking.is_site_loss() || place.faults + 1 == sweep.settings.faults;
    // A further fault can meet any combination of outcomes, so only the last one is tried side by side.
    let side_by_side = sweep.settings.side_by_side;
    let mut courses = 0;
    let mut tried = striking.try_outcomes(side_by_side && is_last, course, found, &mut courses);
    match tried {
        Tried::One(outcome) => {
            found.take(outcome);
            return (!course.has_a_past).then_some(outcome);
        }
        Tried::Some(_) if side_by_side && !is_last && place.faults == 0 && !sweep.is_stopped() => {
            // States are missing, but the cost of the single fault can still be known.
            striking.try_outcomes(true, course, found, &mut courses);
            tried = Tried::Some(Vec::new());
        }
        Tried::Some(_) | Tried::All => {}
    }
    if let Tried::Some(coupled) = tried {
        found.cut += 1;
        found.coupled.extend(coupled.into_iter().filter(|_| is_last));
    }
    found.strikes += u64::from(courses > 0);
    found.courses += courses;
    None
}

/// The outcomes of a fault that were simulated.
enum Tried {
    /// The only one, which broke no promise.
    One(Outcome),
    All,
    /// Not all, perhaps because these roles are coupled.
    Some(Vec<GroupId>),
}

/// Encoding a state takes about as long as a run for each so many resources. Until a fault has had that many runs, their
/// states are not merged.
const RESOURCES_PER_RUN: usize = 32;

fn only_losses(sweep: &Sweep<'_>, place: &FaultSetting<'_>, fault: u16) -> bool {
    let action = &sweep.scenario.script[usize::from(fault)].action;
    place.only_losses && FaultClass::of(action) == Some(FaultClass::Nodes)
}

struct FaultInjection<'a> {
    sweep: &'a Sweep<'a>,
    place: &'a FaultSetting<'a>,
    fault: u16,
    visited: &'a Visited,
    only_losses: bool,
}

impl<'a> FaultInjection<'a> {
    /// Simulates one outcome after the other, up to the limits, and adds their number to `total`.
    fn try_outcomes(
        &self,
        side_by_side: bool,
        course: &mut Course<'_>,
        found: &mut Found,
        total: &mut u64,
    ) -> Tried {
        let (sweep, place) = (self.sweep, self.place);
        let action = &sweep.scenario.script[usize::from(self.fault)].action;
        let coupling = side_by_side.then_some(&sweep.coupling);
        let mut outcomes = Enumeration::new(&sweep.scenario.estate, coupling, place.world, action);
        let mut next = Some(Exhaustive::given(sweep.settings.textbook, &[]));
        let mut courses = 0;
        // The faults after this one have chances too.
        let most_work = found.work + place.allowance.chance.saturating_sub(found.work) / 3;
        // Independent roles need a run for each node. However many faults there are, each single one gets those.
        let least_runs = if side_by_side && place.faults == 0 { 2 * place.world.nodes.len() } else { 1 };
        let mut distinct_points = found.weak_points.len();
        while let Some(choices) = next.take() {
            if sweep.is_stopped() {
                return Tried::Some(Vec::new());
            }
            let is_spent = courses >= least_runs
                && (found.work > most_work || outcomes.seen.bytes() > sweep.limits.chance);
            if courses == sweep.settings.most_states || is_spent {
                return Tried::Some(outcomes.coupled_roles(&course.choices));
            }
            if found.weak_points.len() > 2 * distinct_points + sweep.watched.len() {
                keep_worst(&mut found.weak_points);
                distinct_points = found.weak_points.len();
            }
            course.begin_again(place.world, choices);
            course.timeline = outcomes.is_side_by_side().then(Timeline::default);
            let merges = sweep.settings.merge
                && !outcomes.is_side_by_side()
                && courses >= place.world.resources.len() / RESOURCES_PER_RUN;
            let breaches = found.times_broken;
            let played = self.play(course, merges.then_some(&mut outcomes.seen), found);
            let is_alone = courses == 0 && course.choices.several() == 0;
            let is_refused = played == Err(Ended::Refused) && is_alone;
            let is_restless = played == Err(Ended::Restless);
            if is_alone && found.times_broken == breaches {
                let knobs = if is_refused { AssumptionSet::default() } else { course.knobs };
                return Tried::One(Outcome { is_refused, is_restless, knobs, work: rounded(course.work) });
            }
            found.restless += u64::from(is_restless);
            found.knobs.extend(course.knobs);
            found.work += course.work;
            next = outcomes.next(course);
            courses += 1;
            *total += 1;
        }
        Tried::All
    }

    /// One run, to its end or to a state in `seen`, from which everything has been simulated already.
    fn play(
        &self,
        course: &mut Course<'_>,
        mut seen: Option<&mut Visited>,
        found: &mut Found,
    ) -> Result<(), Ended> {
        let estate = &self.sweep.scenario.estate;
        let watch =
            (self.place.faults == 0).then(|| OutageWatch::new(estate, &self.sweep.watched, &course.world));
        let given = course.choices.given_count();
        let at = course.strike(self.fault, self.place.strikes)?;
        let judging = Judging::after(estate, self.promises(), at);
        let last_limit = judging.last_limit();
        self.offer(course, Stage::Struck, found);
        let mut observed = Observed { judging, watch, given, moments: 0, rested: None };
        course.finish_moment()?;
        while !self.observe(course, &mut observed, seen.as_deref_mut(), found) && !self.sweep.is_stopped() {
            course.next_moment()?;
        }
        if let (Some(timeline), Some(rested)) = (&mut course.timeline, observed.rested) {
            timeline.finish(&course.world, rested, last_limit);
        }
        Ok(())
    }

    /// A moment has passed. Whether nothing more is to be found out.
    fn observe(
        &self,
        course: &Course<'_>,
        observed: &mut Observed<'_>,
        seen: Option<&mut Visited>,
        found: &mut Found,
    ) -> bool {
        let estate = &self.sweep.scenario.estate;
        (self.sweep.look)(&course.world);
        observed.moments += 1;
        let (at_rest, stage) = (course.is_at_rest(), Stage::Moments(observed.moments));
        for breach in observed.judging.observe(estate, course, at_rest) {
            found.times_broken += 1;
            keep_earliest(&mut found.breaches, breach, || self.link(course, stage));
        }
        if let Some(watch) = observed.watch.as_mut().filter(|_| observed.rested.is_none()) {
            watch.observe(estate, &course.world);
            found.work += watch.work();
        }
        if seen.is_some_and(|seen| self.is_known(course, observed, seen, &mut found.work)) {
            found
                .weak_points
                .extend(observed.watch.iter().flat_map(|watch| watch.so_far(self.fault, self.place.alike)));
            return true;
        }
        match (at_rest, observed.rested.is_some()) {
            (_, true) => {}
            (false, false) => self.offer(course, stage, found),
            (true, false) => {
                self.offer(course, Stage::Rest, found);
                let watch = observed.watch.as_ref();
                let points = watch.map(|watch| watch.conclude(estate, self.fault, self.place.alike, course));
                found.weak_points.extend(points.into_iter().flatten());
                observed.rested = Some(course.world.now);
            }
        }
        at_rest && observed.judging.is_over(course.world.queue.next_due())
    }

    /// The promises that cover the faults so far, this one included.
    fn promises(&self) -> impl Iterator<Item = usize> {
        let covers = |promise: &usize| {
            let stated = &self.sweep.scenario.estate.promises[*promise];
            self.sweep.open[*promise]
                && match self.is_site_loss() {
                    true => stated.after.site_loss,
                    false => stated.after.covers(self.place.faults + 1, self.only_losses),
                }
        };
        (0..self.sweep.open.len()).filter(covers)
    }

    /// The loss of a site is tried only by itself, not in a sequence.
    fn is_site_loss(&self) -> bool {
        matches!(self.sweep.scenario.script[usize::from(self.fault)].action, Action::SiteLoss(_))
    }

    fn link(&self, course: &Course<'_>, stage: Stage) -> Link {
        Link { fault: self.fault, options: course.choices.options().into(), stage }
    }

    /// Another fault may happen here, when there is to be one.
    fn offer(&self, course: &Course<'_>, stage: Stage, found: &mut Found) {
        let wanted = match stage {
            Stage::Rest => self.sweep.settings.mode != Mode::Stormy,
            Stage::Struck | Stage::Moments(_) => self.sweep.settings.mode != Mode::Settled,
        };
        if !wanted || self.is_site_loss() || self.place.faults + 1 >= self.sweep.settings.faults {
            return;
        }
        if found.memory > self.place.allowance.memory {
            found.unvisited += 1;
            return;
        }
        let is_last = self.place.faults + 2 == self.sweep.settings.faults && self.sweep.settings.remember;
        let (state, present) = if is_last {
            let (state, present) = self.sweep.encoding.encode_both(&course.world);
            (state, Some(present))
        } else {
            (self.sweep.encoding.encode(&course.world), None)
        };
        found.work += state.size() as u64;
        if self.sweep.settings.merge && is_visited(self.visited, &state, stage, self.only_losses) {
            found.merged += 1;
            return;
        }
        let (link, only_losses) = (self.link(course, stage), self.only_losses);
        // With or without `present`, so that remembering changes nothing.
        found.memory += 2 * state.size();
        found.states.push(ReachedState { link, only_losses, state, present });
    }

    /// Whether an earlier run has been in this state: what follows from here is then simulated already.
    fn is_known(
        &self,
        course: &Course<'_>,
        observed: &Observed<'_>,
        seen: &mut Visited,
        work: &mut u64,
    ) -> bool {
        let several = course.choices.several();
        if several == 0 || several < observed.given {
            return false;
        }
        let now = course.world.now;
        let mut state = self.sweep.encoding.encode(&course.world);
        let watched = observed.watch.as_ref().map(|watch| watch.open(now));
        state.add(&(observed.judging.remaining(now), watched, observed.rested.is_some()));
        *work += state.size() as u64;
        // A single run that never rests may fill the memory.
        seen.bytes() <= self.sweep.limits.chance && !seen.insert(&state, 0)
    }
}

/// What is seen along a run.
struct Observed<'a> {
    judging: Judging,
    watch: Option<OutageWatch<'a>>,
    /// How many decisions this run has in common with an earlier one.
    given: usize,
    moments: u32,
    /// When everything first came to rest.
    rested: Option<SimTime>,
}

/// The number beside a state: when the next fault happens, and which promises are still about it.
pub(super) fn beside(stage: Stage, only_losses: bool) -> u32 {
    stage.strikes() as u32 * 2 + u32::from(only_losses)
}

/// Whether a state is known, and about at least as many promises.
pub(super) fn is_visited(visited: &Visited, state: &Encoded, stage: Stage, only_losses: bool) -> bool {
    visited.contains(state, &[beside(stage, true), beside(stage, only_losses)])
}

/// Of each promise the earliest breach is kept, with how it came about; of several as early, the first that was found.
pub(super) fn keep_earliest<T>(kept: &mut Vec<(Breach, T)>, breach: Breach, how: impl FnOnce() -> T) {
    match kept.iter_mut().find(|(known, _)| known.promise == breach.promise) {
        Some(known) if breach.at < known.0.at => *known = (breach, how()),
        Some(_) => {}
        None => kept.push((breach, how())),
    }
}
