//! The further failures that would cost a role, and that the cluster would have survived before.

use std::collections::{BTreeMap, BTreeSet};

use super::availability::with_data_at_risk;
use super::outcomes::{self, Outcomes};
use crate::decisions::quiescence::{self, Quiescence};
use crate::engine::step::{play_line_at, step_into};
use crate::history::record::{Detail, RecordKind, Step};
use crate::impact::{Risk, is_used, wrong_configurations};
use crate::model::assumptions::AssumptionSet;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeSet, ResourceId};
use crate::model::network::Reach;
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::{Millis, SimTime};
use crate::model::verb::Action;
use crate::run::step_limit;
use crate::world::World;
use crate::world::choices::{Choices, Nominal};
use crate::world::event::Event;

/// The most outcomes of one further failure that are enumerated.
const MAX_OUTCOMES: usize = 16;

/// The work that a search for risks has done.
#[derive(Default)]
pub(super) struct Search {
    pub(super) runs: usize,
    /// The assumptions that decided something in those runs.
    pub(super) assumptions: AssumptionSet,
}

/// The losses that one failure causes in one state, each with the number of outcomes that have it.
#[derive(Default)]
struct Cost {
    outcomes: usize,
    offline: BTreeMap<ResourceId, usize>,
    wrong: BTreeMap<ResourceId, usize>,
    /// The availability groups that could go on only with a loss of data.
    data: BTreeMap<ResourceId, usize>,
    stops_cluster: bool,
    assumptions: AssumptionSet,
}

impl Cost {
    /// The resources whose loss is possible and was not, or is certain and was not.
    fn beyond<'a>(
        &'a self,
        earlier: &'a Cost,
        losses: fn(&Cost) -> &BTreeMap<ResourceId, usize>,
    ) -> impl Iterator<Item = ResourceId> + 'a {
        losses(self).iter().filter_map(move |(resource, count)| {
            let is_worse = losses(earlier)
                .get(resource)
                .is_none_or(|before| *before < earlier.outcomes && *count == self.outcomes);
            is_worse.then_some(*resource)
        })
    }
}

/// Tries the failures in each state. The first state is the one before the run, the last is its end. The script and the
/// horizon of the scenario are replaced.
pub(super) fn add_risks(risks: &mut Vec<Risk>, scenario: &mut Scenario, states: &[World]) -> Search {
    let mut search = Search::default();
    let Some((before, states)) = states.split_first() else { return search };
    scenario.horizon = SimTime(u64::MAX);
    let before = at_rest(scenario, before);
    let usual = available(&before).union(states.last().map(available).unwrap_or_default());
    let picks = outcomes::nodes_differ(&scenario.estate).then(|| Outcomes::of(scenario, false));
    for (from_end, state) in states.iter().rev().enumerate() {
        let state = at_rest(scenario, state);
        let away = usual.difference(available(&state));
        for fault in faults(scenario.in_force(state.estate), &state) {
            scenario.script = vec![ScriptStep { at: SimTime::START, action: fault.clone() }];
            let now = cost(scenario, &state, picks.as_ref(), &mut search);
            if now.offline.is_empty() && now.wrong.is_empty() {
                continue;
            }
            let earlier = cost(scenario, &before, picks.as_ref(), &mut search);
            // A resource that was offline before is no loss that the run has brought.
            let lost = now
                .beyond(&earlier, |cost| &cost.offline)
                .filter(|one| before.serving(&scenario.estate, *one));
            let offline: BTreeSet<GroupId> = lost.map(|one| scenario.estate.resources[one].group).collect();
            let wrong = now.beyond(&earlier, |cost| &cost.wrong).collect();
            let at_risk = now.beyond(&earlier, |cost| &cost.data);
            let data_loss = at_risk.map(|one| scenario.estate.resources[one].group).collect();
            add(
                risks,
                Risk {
                    fault,
                    away,
                    offline,
                    wrong,
                    data_loss,
                    stops_cluster: now.stops_cluster,
                    lasts: from_end == 0,
                },
            );
        }
    }
    search
}

/// Adds a risk that costs something, or merges it with the one for the same failure.
fn add(risks: &mut Vec<Risk>, risk: Risk) {
    match risks.iter_mut().find(|known| known.fault == risk.fault && known.away == risk.away) {
        Some(known) => {
            known.offline.extend(risk.offline);
            known.wrong.extend(risk.wrong);
            known.data_loss.extend(risk.data_loss);
        }
        None if risk.offline.is_empty() && risk.wrong.is_empty() && risk.data_loss.is_empty() => {}
        None => risks.push(risk),
    }
}

fn available(world: &World) -> NodeSet {
    world.working_members().iter().filter(|node| !world.nodes[*node].paused).collect()
}

/// Each node and the witness; the networks once one is cut; a resource that has used some of its restarts.
fn faults(estate: &Estate, world: &World) -> Vec<Action> {
    let nodes = world.working_members().iter().map(Action::NodePowerOff);
    let witness = estate.cluster.witness.map(|_| Action::WitnessLoss);
    let networks = estate
        .cluster
        .networks
        .ids()
        .filter(|_| !world.links.whole())
        .map(|network| Action::NetworkCut(Reach::Network(network)));
    nodes.chain(witness).chain(networks).chain(world.restarts.ids().map(Action::Fail)).collect()
}

/// The state once it is stable, if nobody does anything more and no node comes back.
fn at_rest(scenario: &Scenario, world: &World) -> World {
    let mut world = world.clone();
    world.queue.cancel_all(|event| {
        matches!(event, Event::ScriptStepDue(_) | Event::NodeBooted(_) | Event::ClusterServiceRestartDue(_))
    });
    settle(scenario, &mut world, &mut Nominal);
    world
}

/// Simulates until nothing is under way. A cluster that keeps changing is taken as it is at the step limit.
fn settle(scenario: &Scenario, world: &mut World, choices: &mut impl Choices) -> AssumptionSet {
    let (mut step, mut assumptions) = (Step::telling(Detail::Nothing), AssumptionSet::default());
    for _ in 0..step_limit(world.resources.len()) {
        let is_stable =
            world.queue.next_due() != Some(world.now) && quiescence::of(world) < Quiescence::UnderWay;
        if is_stable || !step_into(scenario, world, choices, &mut step) {
            break;
        }
        assumptions.extend(step.assumptions);
    }
    assumptions
}

/// The cost of the scripted fault, in the typical outcome or for each of some picks.
fn cost(scenario: &Scenario, state: &World, picks: Option<&Outcomes>, search: &mut Search) -> Cost {
    let mut cost = Cost::default();
    if let Some(picks) = picks {
        picks.for_each(MAX_OUTCOMES, |choices| {
            add_outcome(&mut cost, scenario, state, choices);
        });
    } else {
        add_outcome(&mut cost, scenario, state, &mut Nominal);
    }
    search.runs += cost.outcomes;
    search.assumptions.extend(cost.assumptions);
    cost
}

fn add_outcome(cost: &mut Cost, scenario: &Scenario, state: &World, choices: &mut impl Choices) {
    cost.outcomes += 1;
    let (mut after, mut step) = (state.clone(), Step::telling(Detail::Facts));
    play_line_at(scenario, &mut after, (0, state.now + Millis(1)), choices, &mut step);
    if step.records.iter().any(|record| matches!(record.what, RecordKind::Refused { .. })) {
        return;
    }
    cost.assumptions.extend(step.assumptions);
    cost.assumptions.extend(settle(scenario, &mut after, choices));
    let estate = scenario.in_force(state.estate);
    let is_lost = |one: &ResourceId| {
        !after.serving(estate, *one) && state.serving(estate, *one) && is_used(estate, *one)
    };
    let wrong = |world| -> BTreeSet<ResourceId> {
        wrong_configurations(estate, world).into_iter().map(|(resource, _)| resource).collect()
    };
    estate.resources.ids().filter(is_lost).for_each(|one| *cost.offline.entry(one).or_default() += 1);
    wrong(&after).difference(&wrong(state)).for_each(|one| *cost.wrong.entry(*one).or_default() += 1);
    with_data_at_risk(estate, &after).filter(is_lost).for_each(|one| *cost.data.entry(one).or_default() += 1);
    cost.stops_cluster |= after.working_members().is_empty();
}
