//! What must not fail next: the failures that would cost a role, and that the cluster would have survived before.

use std::collections::BTreeSet;

use super::roles::{is_used, wrong_configurations};
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeSet, ResourceId};
use crate::model::network::Reach;
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::SimTime;
use crate::model::verb::Action;
use crate::sweep::course::{Course, FaultTiming};
use crate::sweep::exhaustive::Exhaustive;
use crate::world::World;
use crate::world::event::Event;

/// One more failure, and what it would cost.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Risk {
    /// The failure.
    pub fault: Action,
    /// The nodes that are down or paused at that time, and are not before or after the run.
    pub away: NodeSet,
    /// The roles that would stay offline.
    pub offline: BTreeSet<GroupId>,
    /// The SSIS services that would come back with a wrong configuration.
    pub wrong: BTreeSet<ResourceId>,
    /// Whether the whole cluster would stop.
    pub stops_cluster: bool,
    /// Whether it is still so at the end of the run.
    pub lasts: bool,
}

/// What one failure costs in one state.
#[derive(Default)]
struct Cost {
    offline: BTreeSet<ResourceId>,
    wrong: BTreeSet<ResourceId>,
    stops_cluster: bool,
}

/// Tries the failures in each of the states, of which the last is the end of the run. The script of the scenario is replaced.
pub(super) fn add_risks(risks: &mut Vec<Risk>, scenario: &mut Scenario, before: &World, states: &[World]) {
    scenario.horizon = SimTime(u64::MAX);
    let before = at_rest(scenario, before);
    let usual = available(&before).union(states.last().map(available).unwrap_or_default());

    for (from_end, state) in states.iter().rev().enumerate() {
        let state = at_rest(scenario, state);
        let away = usual.difference(available(&state));
        for fault in faults(scenario.in_force(state.estate), &state) {
            scenario.script = vec![ScriptStep { at: SimTime::START, action: fault.clone() }];
            let now = cost(scenario, &state);
            if now.offline.is_empty() && now.wrong.is_empty() {
                continue;
            }
            let earlier = cost(scenario, &before);
            // What was offline before is no loss that the run has brought.
            let lost = now
                .offline
                .difference(&earlier.offline)
                .filter(|resource| before.serving(&scenario.estate, **resource));
            let offline: BTreeSet<GroupId> =
                lost.map(|resource| scenario.estate.resources[*resource].group).collect();
            let wrong = &now.wrong - &earlier.wrong;
            match risks.iter_mut().find(|known| known.fault == fault && known.away == away) {
                Some(known) => {
                    known.offline.extend(offline);
                    known.wrong.extend(wrong);
                }
                None if offline.is_empty() && wrong.is_empty() => {}
                None => risks.push(Risk {
                    fault,
                    away,
                    offline,
                    wrong,
                    stops_cluster: now.stops_cluster,
                    lasts: from_end == 0,
                }),
            }
        }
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
pub(super) fn at_rest(scenario: &Scenario, world: &World) -> World {
    let mut course = Course::new(scenario, world.clone(), Exhaustive::given(true, &[]));
    course.world.queue.cancel_all(|event| {
        matches!(event, Event::ScriptStepDue(_) | Event::NodeBooted(_) | Event::ClusterServiceRestartDue(_))
    });
    // A cluster that keeps changing is taken as it is by then.
    let _ = course.come_to_rest();
    course.world
}

/// Of the one line of the script.
fn cost(scenario: &Scenario, state: &World) -> Cost {
    let mut course = Course::new(scenario, state.clone(), Exhaustive::given(true, &[]));
    if course.strike(0, FaultTiming::AtRest).is_err() {
        return Cost::default();
    }
    let _ = course.come_to_rest();
    let (estate, after) = (scenario.in_force(state.estate), &course.world);
    let is_lost = |resource: &ResourceId| {
        !after.serving(estate, *resource) && state.serving(estate, *resource) && is_used(estate, *resource)
    };
    let wrong = |world| -> BTreeSet<ResourceId> {
        wrong_configurations(estate, world).into_iter().map(|(resource, _)| resource).collect()
    };
    Cost {
        offline: estate.resources.ids().filter(is_lost).collect(),
        wrong: &wrong(after) - &wrong(state),
        stops_cluster: after.working_members().is_empty(),
    }
}
