//! What only a second look at a run shows: its promises, its weak moments, and what comes back later.

use std::collections::BTreeMap;

use super::coin_toss::{self, Tosses};
use super::next_failure::{self, Risk};
use super::overload::{self, Overload};
use super::roles::{is_used, wrong_configurations};
use crate::chain::{Chain, ChainOutcome};
use crate::decisions::ssis::{self, Effective, Gap};
use crate::engine::step::step_into;
use crate::history::record::{Detail, RecordKind, Step};
use crate::judge::Judgement;
use crate::judge::promise::PromiseWatch;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use crate::model::scenario::Scenario;
use crate::model::time::{Millis, SimTime};
use crate::model::verb::Verb;
use crate::run::{Run, step_limit};
use crate::world::choices::Stated;
use crate::world::choices::{Choices, Nominal};
use crate::world::event::Event;
use crate::world::{ResourceState, World};

/// How long the cluster's own retries are waited for.
const PATIENCE: Millis = Millis::hours(6);

/// A run, looked at again.
#[derive(Debug, Clone, Default)]
pub struct Aftermath {
    /// The promises of the estate that cover its faults and are broken.
    pub broken_promises: Vec<Judgement>,
    /// Each SSIS service that starts with a wrong configuration, at any time: where, and with which.
    pub wrong_starts: BTreeMap<ResourceId, (NodeId, Effective)>,
    /// Each SSIS service that starts with a configuration that the estate doesn't show.
    pub unknown_starts: BTreeMap<ResourceId, Gap>,
    /// The highest overload of each node and unit, with its moment.
    pub overloads: Vec<(SimTime, Overload)>,
    /// When resources that are offline at the end come back without anybody's help.
    pub back_later: BTreeMap<ResourceId, SimTime>,
    /// The nodes on which resources of each role come online.
    pub owners: BTreeMap<GroupId, NodeSet>,
    /// What must not fail meanwhile.
    pub risks: Vec<Risk>,
    /// Whether it depends on a coin toss for a vote that the cluster runs at the end.
    pub by_coin_toss: bool,
    /// The nodes that stop being members at some time.
    lost: NodeSet,
}

impl Aftermath {
    /// Of a what-if, given choices like those that it was simulated with. The chain is as it was afterwards: it is lent so that
    /// a large estate need not be copied.
    pub fn of_chain(chain: &mut Chain, played: &ChainOutcome, choices: &mut impl Choices) -> Aftermath {
        let script = chain.script(&played.starts);
        let lent = (std::mem::replace(&mut chain.scenario.script, script), chain.scenario.horizon);
        let (mut aftermath, outcomes) = Aftermath::of(&mut chain.scenario, &played.run, choices);
        for (before, later) in outcomes.iter().filter_map(|states| states.split_first()) {
            next_failure::add_risks(&mut aftermath.risks, &mut chain.scenario, before, later);
        }
        (chain.scenario.script, chain.scenario.horizon) = lent;
        aftermath
    }

    /// Of the run of a scenario, given choices like those that it was simulated with. It has no risks: a scenario says
    /// itself what fails next.
    pub fn of_run(scenario: &Scenario, run: &Run, choices: &mut impl Choices) -> Aftermath {
        Aftermath::of(&mut scenario.clone(), run, choices).0
    }

    /// With the states of the run, and those of the other outcomes of its coin tosses.
    fn of(scenario: &mut Scenario, run: &Run, choices: &mut impl Choices) -> (Aftermath, Vec<Vec<World>>) {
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
        let mut tosses = Tosses::of(choices);
        let mut states = vec![aftermath.replay(scenario, &mut tosses)];
        let any_returns = scenario.script.iter().any(|step| step.action.verb() == Verb::NodeStart)
            || !run.last.working_members().is_empty();
        let deciding = tosses
            .otherwise
            .iter()
            .filter(|(voters, _)| coin_toss::may_decide(*voters, aftermath.lost.len() as usize, any_returns));
        states.extend(
            deciding.map(|(_, decisions)| Aftermath::default().replay(scenario, &mut Stated::new(decisions))),
        );
        scenario.horizon = SimTime(u64::MAX);
        let stops = |states: &Vec<World>| {
            states
                .last()
                .is_some_and(|last| next_failure::at_rest(scenario, last).working_members().is_empty())
        };
        aftermath.by_coin_toss = states[1..].iter().any(|other| stops(other) != stops(&states[0]));
        scenario.horizon = run.last.now + PATIENCE;
        aftermath.wait(scenario, run);
        (aftermath, states)
    }

    /// Simulates the run again. Gives the state before each moment at which a line is due or a node is back, and the last.
    fn replay(&mut self, scenario: &Scenario, choices: &mut impl Choices) -> Vec<World> {
        let (mut world, mut told) = (World::new(scenario), Step::telling(Detail::Nothing));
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
            let members = world.alive();
            if !step_into(scenario, &mut world, choices, &mut told) {
                break;
            }
            self.lost = self.lost.union(members.difference(world.alive()));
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
        self.broken_promises = promises
            .into_iter()
            .map(|watch| watch.conclude(world.now))
            .filter(|promise| promise.at.is_some())
            .collect();
        states.push(world);
        states
    }

    /// Lets the cluster go on by itself.
    fn wait(&mut self, scenario: &Scenario, run: &Run) {
        let (mut world, mut told) = (run.last.clone(), Step::telling(Detail::Nothing));
        world.queue.cancel_all(|event| matches!(event, Event::ScriptStepDue(_)));
        let estate = scenario.in_force(world.estate);
        let offline: Vec<ResourceId> = run
            .outages
            .iter()
            .filter(|outage| outage.to.is_none() && is_used(estate, outage.resource))
            .map(|outage| outage.resource)
            .collect();
        for _ in 0..step_limit(world.resources.len()) {
            if offline.is_empty() || !step_into(scenario, &mut world, &mut Nominal, &mut told) {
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
