//! The results that need every state of a run: promises, wrong configurations, overloads, and later recovery.

use std::collections::{BTreeMap, BTreeSet};

use super::overload::{self, Overload};
use super::risk::Risk;
use super::roles::{is_used, wrong_configurations};
use crate::decisions::ssis::{self, Effective, Gap};
use crate::engine::start::InitialState;
use crate::engine::step::step_into;
use crate::history::record::{Detail, RecordKind, Step};
use crate::judge::Judgement;
use crate::judge::promise::PromiseWatch;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use crate::model::scenario::Scenario;
use crate::model::time::{Millis, SimTime};
use crate::run::{Run, step_limit};
use crate::world::choices::{Choices, Nominal};
use crate::world::event::Event;
use crate::world::{ResourceState, World};

/// How long after a run to wait for the cluster's own retries.
const RETRY_TIMEOUT: Millis = Millis::hours(6);

/// The results of observing every state of a run.
#[derive(Debug, Clone, Default)]
pub struct Aftermath {
    /// The results of the promises that cover the run's faults and are broken.
    pub broken_promises: Vec<Judgement>,
    /// The indexes of the broken promises in the estate.
    pub broken: BTreeSet<usize>,
    /// Each SSIS service that starts with a wrong configuration at any time, with the node and the kind of
    /// error.
    pub wrong_starts: BTreeMap<ResourceId, (NodeId, Effective)>,
    /// Each SSIS service that starts with a configuration that the estate doesn't show.
    pub unknown_starts: BTreeMap<ResourceId, Gap>,
    /// The highest overload of each node and unit, with its moment.
    pub overloads: Vec<(SimTime, Overload)>,
    /// The time at which each resource that is offline at the end comes back without help, if it does.
    pub back_later: BTreeMap<ResourceId, SimTime>,
    /// The nodes on which resources of each role come online.
    pub owners: BTreeMap<GroupId, NodeSet>,
    /// The further failures that would take a role offline during or after the run.
    pub risks: Vec<Risk>,
    /// Whether the cluster's survival depends on which node randomly loses its vote.
    pub by_coin_toss: bool,
}

impl Aftermath {
    /// Replays a run, given its script and choices equal to its own. It overwrites the scenario's time limit.
    ///
    /// Also returns the state before each script step and each node boot, and the final state.
    pub(crate) fn observe(
        initial: InitialState,
        scenario: &mut Scenario,
        run: &Run,
        choices: &mut impl Choices,
    ) -> (Aftermath, Vec<World>) {
        let mut aftermath = Aftermath::default();
        if run.given_up {
            return (aftermath, Vec::new());
        }
        for record in &run.trace {
            if let (
                RecordKind::ResourceStateChanged { resource, to: ResourceState::Online, .. },
                Some(node),
            ) = (&record.what, record.node)
            {
                aftermath.owners.entry(scenario.estate.resources[*resource].group).or_default().insert(node);
            }
        }
        scenario.horizon = run.last.now;
        let states = aftermath.replay(initial.start(scenario), scenario, choices);
        (aftermath, states)
    }

    fn replay(&mut self, mut world: World, scenario: &Scenario, choices: &mut impl Choices) -> Vec<World> {
        let mut output = Step::with_detail(Detail::Nothing);
        let mut promises = PromiseWatch::of(scenario);
        let mut wrong = wrong_configurations(&scenario.estate, &world);
        let mut unknown = gaps(&scenario.estate, &world);
        let (mut states, mut kept_at) = (Vec::new(), None);
        loop {
            if let Some((at, Event::ScriptStepDue(_) | Event::NodeBooted(_))) = world.queue.peek()
                && kept_at.replace(at) != Some(at)
            {
                states.push(world.clone());
            }
            if !step_into(scenario, &mut world, choices, &mut output) {
                break;
            }
            let estate = scenario.in_force(world.estate);
            promises.iter_mut().for_each(|watch| watch.observe(estate, &world));
            overload::note_peaks(&mut self.overloads, estate, &world);
            let earlier = std::mem::replace(&mut unknown, gaps(estate, &world));
            self.unknown_starts.extend(unknown.iter().copied().filter(|one| !earlier.contains(one)));
            let earlier = std::mem::replace(&mut wrong, wrong_configurations(estate, &world));
            for (resource, effective) in wrong.iter().filter(|one| !earlier.contains(one)) {
                self.wrong_starts.insert(*resource, (world.owner_of(estate, *resource), *effective));
            }
        }
        for watch in promises {
            let (position, judgement) = (watch.position, watch.conclude(world.now));
            if judgement.at.is_some() {
                self.broken.insert(position);
                self.broken_promises.push(judgement);
            }
        }
        states.push(world);
        states
    }

    /// Continues a run to find which resources the cluster brings back by itself. It overwrites the
    /// scenario's time limit.
    pub(crate) fn wait(&mut self, scenario: &mut Scenario, run: &Run) {
        if run.given_up {
            return;
        }
        scenario.horizon = run.last.now + RETRY_TIMEOUT;
        let (mut world, mut output) = (run.last.clone(), Step::with_detail(Detail::Nothing));
        world.queue.cancel_all(|event| matches!(event, Event::ScriptStepDue(_)));
        let estate = scenario.in_force(world.estate);
        let offline: Vec<ResourceId> = run
            .outages
            .iter()
            .filter(|outage| outage.to.is_none() && is_used(estate, outage.resource))
            .map(|outage| outage.resource)
            .collect();
        for _ in 0..step_limit(world.resources.len()) {
            if offline.is_empty() || !step_into(scenario, &mut world, &mut Nominal, &mut output) {
                break;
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

fn gaps(estate: &Estate, world: &World) -> Vec<(ResourceId, Gap)> {
    estate
        .intended
        .iter()
        .filter_map(|one| Some((one.resource, ssis::gap(estate, world, one.resource)?)))
        .collect()
}
