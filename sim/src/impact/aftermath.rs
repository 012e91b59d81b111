//! The consequences of a run that are found by replaying it step by step: broken promises, wrong SSIS
//! configurations, overloads, and later recovery.

use std::collections::{BTreeMap, BTreeSet};

use super::overload::{self, Overload};
use super::retries::RetryRounds;
use super::risk::Risk;
use super::{is_needed_by_clients, wrong_configurations};
use crate::decisions::ssis::{self, EffectiveConfig, MissingInformation};
use crate::engine::start::InitialState;
use crate::engine::step::step_into;
use crate::history::record::{RecordKind, StepOutput, TraceDetailLevel};
use crate::judge::Judgement;
use crate::judge::promise::ScenarioPromiseChecker;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use crate::model::scenario::Scenario;
use crate::model::time::{Millis, SimTime};
use crate::run::{Run, step_limit};
use crate::world::choices::{Choices, Nominal};
use crate::world::event::Event;
use crate::world::{ResourceState, World};

/// The time for which the simulation continues after a run, to see whether the cluster's own retries succeed.
const LATE_RECOVERY_WINDOW: Millis = Millis::hours(6);
/// The retry periods for which one resource is followed. At one a second, the window would have 21,600.
const MAX_RETRY_PERIODS: u64 = 1_000;

/// The consequences of a run: broken promises, wrong configurations, overloads and later recovery.
#[derive(Debug, Clone, Default)]
pub struct RunConsequences {
    /// The results of the promises that the run broke.
    pub broken_promises: Vec<Judgement>,
    /// The indexes, in the estate's list, of the promises that the run broke.
    pub broken_promise_indexes: BTreeSet<usize>,
    /// The SSIS services that started with a wrong configuration at any time in the run, each with its node
    /// and the way in which the configuration is wrong.
    pub wrong_starts: BTreeMap<ResourceId, (NodeId, EffectiveConfig)>,
    /// The SSIS services that start with a configuration that is unknown, each with the information that the
    /// estate lacks.
    pub unknown_starts: BTreeMap<ResourceId, MissingInformation>,
    /// The highest overload of each node in CPU and in memory, with its time.
    pub overloads: Vec<(SimTime, Overload)>,
    /// The time at which each resource that is offline at the end comes back without help, if it does.
    pub back_later: BTreeMap<ResourceId, SimTime>,
    /// The nodes on which resources of each role come online.
    pub owners: BTreeMap<GroupId, NodeSet>,
    /// The additional failures that would take a role offline if they happened during or after the run.
    pub risks: Vec<Risk>,
    /// Whether the cluster keeps quorum only by chance: it depends on which node's vote dynamic quorum
    /// removes at random.
    pub by_coin_toss: bool,
}

impl RunConsequences {
    /// Replays a run step by step to find its consequences. `scenario` and `choices` must have the script and
    /// the random outcomes of that run. It overwrites the scenario's time limit.
    ///
    /// Also returns the state before each script step and each node boot, and the final state.
    pub(crate) fn from_replay(
        initial: InitialState,
        scenario: &mut Scenario,
        run: &Run,
        choices: &mut impl Choices,
    ) -> (RunConsequences, Vec<World>) {
        if run.given_up {
            return (RunConsequences::default(), Vec::new());
        }
        let mut aftermath = RunConsequences::from_trace(scenario, run);
        scenario.horizon = run.last.now;
        let states =
            aftermath.observe_every_step(initial.into_world_with_script(scenario), scenario, choices);
        (aftermath, states)
    }

    /// Returns whether [`Self::from_replay`] can find more than [`Self::from_trace`], or end in another state.
    pub(crate) fn needs_replay(scenario: &Scenario, run: &Run) -> bool {
        let estate = &scenario.estate;
        run.given_up
            || run.last.queue.next_due() == Some(run.last.now)
            || !scenario.later.is_empty()
            || !estate.promises.is_empty()
            || !estate.intended.is_empty()
            || overload::has_capacities(estate)
            || !estate.allows_shortcuts
    }

    /// Returns the time of the next event if it is a script step or a node boot, before which a replay keeps the state.
    pub(crate) fn next_turning_point(world: &World) -> Option<SimTime> {
        let (at, event) = world.queue.peek()?;
        matches!(event, Event::ScriptStepDue(_) | Event::NodeBooted(_)).then_some(at)
    }

    pub(crate) fn from_trace(scenario: &Scenario, run: &Run) -> RunConsequences {
        let mut aftermath = RunConsequences::default();
        for record in &run.trace {
            if let (
                RecordKind::ResourceStateChanged { resource, to: ResourceState::Online, .. },
                Some(node),
            ) = (&record.what, record.node)
            {
                aftermath.owners.entry(scenario.estate.resources[*resource].group).or_default().insert(node);
            }
        }
        aftermath
    }

    fn observe_every_step(
        &mut self,
        mut world: World,
        scenario: &Scenario,
        choices: &mut impl Choices,
    ) -> Vec<World> {
        let mut output = StepOutput::with_detail(TraceDetailLevel::Nothing);
        let mut promises = ScenarioPromiseChecker::all_for_scenario(scenario);
        let mut wrong = wrong_configurations(&scenario.estate, &world);
        let mut unknown = unknown_ssis_configurations(&scenario.estate, &world);
        let (mut states, mut kept_at) = (Vec::new(), None);
        loop {
            if let Some(at) = RunConsequences::next_turning_point(&world)
                && kept_at.replace(at) != Some(at)
            {
                states.push(world.clone());
            }
            if !step_into(scenario, &mut world, choices, &mut output) {
                break;
            }
            let estate = scenario.estate_version(world.estate);
            promises.iter_mut().for_each(|watch| watch.observe(estate, &world));
            overload::update_peak_overloads(&mut self.overloads, estate, &world);
            let earlier = std::mem::replace(&mut unknown, unknown_ssis_configurations(estate, &world));
            self.unknown_starts.extend(unknown.iter().copied().filter(|one| !earlier.contains(one)));
            let earlier = std::mem::replace(&mut wrong, wrong_configurations(estate, &world));
            for (resource, effective) in wrong.iter().filter(|one| !earlier.contains(one)) {
                self.wrong_starts.insert(*resource, (world.owner_of(estate, *resource), *effective));
            }
        }
        for watch in promises {
            let (position, judgement) = (watch.promise_index, watch.into_judgement(world.now));
            if judgement.at.is_some() {
                self.broken_promise_indexes.insert(position);
                self.broken_promises.push(judgement);
            }
        }
        states.push(world);
        states
    }

    /// Continues a run to find which resources the cluster brings back by itself. It overwrites the
    /// scenario's time limit.
    pub(crate) fn observe_later_recovery(&mut self, scenario: &mut Scenario, run: &Run) {
        if run.given_up {
            return;
        }
        scenario.horizon = run.last.now + LATE_RECOVERY_WINDOW;
        let (mut world, mut output) = (run.last.clone(), StepOutput::with_detail(TraceDetailLevel::Facts));
        world.queue.cancel_all(|event| matches!(event, Event::ScriptStepDue(_)));
        let estate = scenario.estate_version(world.estate);
        let offline: Vec<ResourceId> = run
            .outages
            .iter()
            .filter(|outage| outage.to.is_none() && is_needed_by_clients(estate, outage.resource))
            .map(|outage| outage.resource)
            .collect();
        if offline.is_empty() {
            return;
        }
        let cutoffs = retry_cutoffs(estate, run.last.now);
        let mut rounds = RetryRounds::default();
        for _ in 0..step_limit(world.resources.len()) {
            if estate.allows_shortcuts && rounds.are_futile(estate, &world, &output.records) {
                break;
            }
            if !step_into(scenario, &mut world, &mut Nominal, &mut output) {
                break;
            }
            for &(resource, cutoff) in &cutoffs {
                if world.now > cutoff {
                    world.queue.cancel_all(|event| event == Event::RetryDue(resource));
                }
            }
            for resource in &offline {
                if world.serving(estate, *resource) {
                    self.back_later.entry(*resource).or_insert(world.now);
                } else {
                    self.back_later.remove(resource);
                }
            }
        }
    }
}

/// Lists the resources that retry too often to be followed through the whole window, each with its last moment.
fn retry_cutoffs(estate: &Estate, start: SimTime) -> Vec<(ResourceId, SimTime)> {
    let cutoff = |resource: ResourceId| {
        let period = estate.resources[resource].retry_period_on_failure?;
        let span = Millis(period.0.saturating_mul(MAX_RETRY_PERIODS));
        (span < LATE_RECOVERY_WINDOW).then(|| (resource, start + span))
    };
    estate.resources.ids().filter_map(cutoff).collect()
}

fn unknown_ssis_configurations(estate: &Estate, world: &World) -> Vec<(ResourceId, MissingInformation)> {
    estate
        .intended
        .iter()
        .filter_map(|one| {
            Some((one.resource, ssis::missing_config_information(estate, world, one.resource)?))
        })
        .collect()
}
