//! Finds the additional failures that would take a role offline after a simulated run, but would have been
//! harmless before it.

use std::collections::{BTreeMap, BTreeSet};

use super::availability::groups_with_data_at_risk;
use super::trial::outcomes::{self, OutcomeEnumerator};
use super::trial::{Budget, Harm};
use super::{doubts, locations};
use crate::call_chain::regressions_after_failover;
use crate::decisions::quiescence::{self, Quiescence};
use crate::engine::step::{simulate_script_step_at, step_into};
use crate::history::record::{RecordKind, StepOutput, TraceDetailLevel};
use crate::impact::{Risk, is_needed_by_clients, wrong_configurations};
use crate::model::assumptions::AssumptionSet;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeSet, ResourceId};
use crate::model::network::LinkSelection;
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::{Millis, SimTime};
use crate::model::verb::Action;
use crate::run::{AvailabilitySnapshot, possibly_changed_resources, step_limit};
use crate::sweep::coupling::RoleCoupling;
use crate::sweep::interchangeable::like_faults::LikeFaults;
use crate::world::World;
use crate::world::choices::{Choices, Nominal};
use crate::world::event::Event;

/// The random outcomes that are simulated for one further failure. The run before it has varied the votes.
const BUDGET: Budget = Budget { varies_votes: false, ..Budget::of(16) };

/// Statistics of a search for harmful additional failures: the number of simulation runs, and the assumed
/// values that they relied on.
#[derive(Default)]
pub(super) struct FailureSearchStats {
    pub(super) run_count: usize,
    /// The assumed values for undocumented Windows behavior that affected the search's simulation runs.
    pub(super) assumptions: AssumptionSet,
}

/// The resources that one failure takes offline or harms, each with the number of runs (one per combination
/// of random choices) in which that happens.
#[derive(Default)]
struct FailureDamage {
    outcome_count: usize,
    harmed: BTreeMap<(Harm, ResourceId), usize>,
    /// The roles whose failover breaks a chain of calls, counted in the same way.
    broken_chains: BTreeMap<GroupId, usize>,
    stops_cluster: bool,
    assumptions: AssumptionSet,
}

impl FailureDamage {
    /// Returns the resources for which `harm` has become possible, or has become certain, since `earlier`.
    fn worse_than<'a>(
        &'a self,
        earlier: &'a FailureDamage,
        harm: Harm,
    ) -> impl Iterator<Item = ResourceId> + 'a {
        self.harmed.iter().filter_map(move |(key, count)| {
            (key.0 == harm && self.is_worse(*count, earlier, earlier.harmed.get(key))).then_some(key.1)
        })
    }

    /// Like [`FailureDamage::worse_than`], for the roles whose failover breaks a chain of calls.
    fn worse_chains_than(&self, earlier: &FailureDamage) -> BTreeSet<GroupId> {
        (self.broken_chains.iter())
            .filter(|(role, count)| self.is_worse(**count, earlier, earlier.broken_chains.get(role)))
            .map(|(role, _)| *role)
            .collect()
    }

    fn is_worse(&self, count: usize, earlier: &FailureDamage, earlier_count: Option<&usize>) -> bool {
        earlier_count.is_none_or(|before| *before < earlier.outcome_count && count == self.outcome_count)
    }

    fn add(&mut self, harm: Harm, resources: impl Iterator<Item = ResourceId>) {
        resources.for_each(|one| *self.harmed.entry((harm, one)).or_default() += 1);
    }
}

/// A settled state in which many failures are tried. They share its snapshot and one working copy.
struct StartingPoint {
    world: World,
    availability: AvailabilitySnapshot,
    working_copy: World,
}

impl StartingPoint {
    fn new(scenario: &Scenario, world: &World) -> StartingPoint {
        let world = settled_state(scenario, world);
        StartingPoint { availability: AvailabilitySnapshot::new(&world), working_copy: world.clone(), world }
    }
}

/// Simulates one more failure in each of `states`, and adds to `risks` those failures that would cause harm
/// that they would not have caused before the run. The first state is the one before the run, and the last is
/// its end. It overwrites the scenario's script and time limit.
pub(super) fn add_further_failure_risks(
    risks: &mut Vec<Risk>,
    scenario: &mut Scenario,
    states: &[World],
) -> FailureSearchStats {
    let mut search = FailureSearchStats::default();
    let Some((before, states)) = states.split_first() else { return search };
    scenario.horizon = SimTime(u64::MAX);
    let mut before = StartingPoint::new(scenario, before);
    let usual = available_nodes(&before.world).union(states.last().map_or_default(available_nodes));
    let picks = outcomes::can_placement_matter(&scenario.estate)
        .then(|| OutcomeEnumerator::new(RoleCoupling::from_scenario(scenario), &scenario.estate));
    // Without roles, as under an Exchange database availability group, quorum is all that there is to lose.
    let judges_quorum =
        !scenario.estate.resources.ids().any(|one| is_needed_by_clients(&scenario.estate, one));
    let mut own = Vec::new();
    for (from_end, state) in states.iter().rev().enumerate() {
        let mut state = StartingPoint::new(scenario, state);
        let away = usual.difference(available_nodes(&state.world));
        let estate = scenario.estate_version(state.world.estate);
        let faults = further_failures(estate, &state.world);
        let like = find_like_faults(estate, &state.world, &faults);
        // The faults whose model did no harm, each with the number of its runs.
        let mut harmless = BTreeMap::new();
        for (position, fault) in faults.into_iter().enumerate() {
            if let Some(run_count) = harmless.get(&position) {
                search.run_count += run_count;
                continue;
            }
            scenario.script = vec![ScriptStep { at: SimTime::START, action: fault.clone() }];
            let now = simulate_damage(scenario, &mut state, picks.as_ref(), &mut search);
            if now.harmed.is_empty() && now.broken_chains.is_empty() && !now.stops_cluster {
                let estate = scenario.estate_version(state.world.estate);
                let copies = like
                    .copies_of(position)
                    .iter()
                    .filter(|copy| copy.has_same_history(estate, &state.world));
                harmless.extend(copies.map(|copy| (copy.position, now.outcome_count)));
                continue;
            }
            let earlier = simulate_damage(scenario, &mut before, picks.as_ref(), &mut search);
            // A resource that was already offline before the run is not a new risk.
            let lost = now
                .worse_than(&earlier, Harm::Offline)
                .filter(|one| before.world.serving(&scenario.estate, *one));
            let offline: BTreeSet<GroupId> = lost.map(|one| scenario.estate.resources[one].group).collect();
            let wrong = now.worse_than(&earlier, Harm::WrongConfiguration).collect();
            let at_risk = now.worse_than(&earlier, Harm::DataLoss);
            let data_loss = at_risk.map(|one| scenario.estate.resources[one].group).collect();
            let risk = Risk {
                // A failure that stops the cluster today as well is not news for that reason.
                stops_cluster: now.stops_cluster && !(earlier.stops_cluster && offline.is_empty()),
                fault,
                away,
                offline,
                wrong,
                roles_losing_data: data_loss,
                roles_breaking_chains: now.worse_chains_than(&earlier),
                lasts: from_end == 0,
            };
            if risk.harms_roles() || judges_quorum && risk.stops_cluster {
                // A node that is paused at first and then down costs quorum only in the second state.
                let (stops_cluster, lasts) = (risk.stops_cluster, risk.lasts);
                let merged = merge_risk(&mut own, risk);
                merged.stops_cluster |= stops_cluster && merged.lasts == lasts;
            }
        }
    }

    for risk in own {
        merge_risk(risks, risk);
    }
    search
}

/// Only restarted resources are failed again, and a chain of calls tells its role from the like ones.
fn find_like_faults(estate: &Estate, world: &World, faults: &[Action]) -> LikeFaults {
    if world.restarts.is_empty() || estate.call_graph.service_roles().next().is_some() {
        return LikeFaults::default();
    }
    LikeFaults::find(estate, world, faults)
}

/// Adds a further failure and its harm to `risks`, or merges it with the entry for the same failure.
fn merge_risk(risks: &mut Vec<Risk>, risk: Risk) -> &mut Risk {
    // A role that was at risk only on the way must not join those that still are.
    let position = risks.iter().position(|known| {
        known.fault == risk.fault
            && known.away == risk.away
            && (known.lasts == risk.lasts || known.lasts && risk.offline.is_subset(&known.offline))
    });
    let Some(position) = position else {
        risks.push(risk);
        return risks.last_mut().expect("one was just added");
    };

    let known = &mut risks[position];
    known.offline.extend(risk.offline);
    known.wrong.extend(risk.wrong);
    known.roles_losing_data.extend(risk.roles_losing_data);
    known.roles_breaking_chains.extend(risk.roles_breaking_chains);
    known
}

fn available_nodes(world: &World) -> NodeSet {
    world.working_members().iter().filter(|node| !world.nodes[*node].paused).collect()
}

/// Returns the further failures to try: each node, the witness, sites and their links, the networks once one
/// is cut, and each resource that was recently restarted.
fn further_failures(estate: &Estate, world: &World) -> Vec<Action> {
    let nodes = world.working_members().iter().map(Action::NodePowerOff);
    let witness = estate.cluster.witness.map(|_| Action::WitnessLoss);
    let networks = estate
        .cluster
        .networks
        .ids()
        .filter(|_| !world.links.is_intact())
        .map(|network| Action::NetworkCut(LinkSelection::Network(network)));
    let sites = locations::faults(&estate.cluster, world.working_members());
    nodes.chain(witness).chain(sites).chain(networks).chain(world.restarts.ids().map(Action::Fail)).collect()
}

/// Advances a copy of the state until it settles, with no further script steps and no node returning.
fn settled_state(scenario: &Scenario, world: &World) -> World {
    let mut world = world.clone();
    world.queue.cancel_all(|event| {
        matches!(event, Event::ScriptStepDue(_) | Event::NodeBooted(_) | Event::ClusterServiceRestartDue(_))
    });
    run_until_settled(scenario, &mut world, &mut Nominal);
    world
}

/// Simulates until the cluster settles or the step limit is reached. Returns the assumptions that were used.
fn run_until_settled(scenario: &Scenario, world: &mut World, choices: &mut impl Choices) -> AssumptionSet {
    let (mut step, mut assumptions) =
        (StepOutput::with_detail(TraceDetailLevel::Nothing), AssumptionSet::default());
    for _ in 0..step_limit(world.resources.len()) {
        let is_stable = world.queue.next_due() != Some(world.now)
            && quiescence::remaining_activity(world) < Quiescence::UnderWay;
        if is_stable || !step_into(scenario, world, choices, &mut step) {
            break;
        }
        assumptions.extend(step.assumptions);
    }
    assumptions
}

/// Simulates the scenario's fault and returns its damage, with the default random choices or with each
/// combination of them in `picks`.
fn simulate_damage(
    scenario: &Scenario,
    start: &mut StartingPoint,
    picks: Option<&OutcomeEnumerator>,
    search: &mut FailureSearchStats,
) -> FailureDamage {
    let mut damage = FailureDamage::default();
    if let Some(picks) = picks {
        // Past the budget each role is still tried on each node, and only that makes a difference here.
        let _ = picks.for_each(BUDGET, |choices| {
            add_outcome_damage(&mut damage, scenario, start, choices);
        });
    } else {
        add_outcome_damage(&mut damage, scenario, start, &mut Nominal);
    }
    search.run_count += damage.outcome_count;
    search.assumptions.extend(damage.assumptions);
    damage
}

fn add_outcome_damage(
    damage: &mut FailureDamage,
    scenario: &Scenario,
    start: &mut StartingPoint,
    choices: &mut impl Choices,
) {
    damage.outcome_count += 1;
    let state = &start.world;
    let after = &mut start.working_copy;
    after.clone_from(state);
    let mut step = StepOutput::with_detail(TraceDetailLevel::Facts);
    simulate_script_step_at(scenario, after, (0, state.now + Millis(1)), choices, &mut step);
    if step.records.iter().any(|record| matches!(record.what, RecordKind::Refused { .. })) {
        return;
    }
    damage.assumptions.extend(step.assumptions);
    damage.assumptions.extend(run_until_settled(scenario, after, choices));
    let estate = scenario.estate_version(state.estate);
    let is_lost = |one: &ResourceId| {
        !after.serving(estate, *one) && state.serving(estate, *one) && is_needed_by_clients(estate, *one)
    };
    let wrong = |world| -> BTreeSet<ResourceId> {
        wrong_configurations(estate, world).into_iter().map(|(resource, _)| resource).collect()
    };
    let changed = possibly_changed_resources(estate, after, &start.availability);
    let crowded = doubts::crowded_primaries(estate, state, after).filter(|one| !is_lost(one));
    damage.add(Harm::Offline, changed.into_iter().filter(is_lost).chain(crowded));
    let chains = regressions_after_failover(estate, state, after).into_iter();
    let broken = chains.filter(|chain| chain.outcome_after_failover.verdict.is_broken());
    for role in broken.flat_map(|chain| chain.moved_roles).collect::<BTreeSet<_>>() {
        *damage.broken_chains.entry(role).or_default() += 1;
    }
    damage.add(Harm::WrongConfiguration, wrong(after).difference(&wrong(state)).copied());
    damage.add(Harm::DataLoss, groups_with_data_at_risk(estate, after).filter(is_lost));
    damage.stops_cluster |= after.members_of_any_cluster().is_empty();
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::model::ids::Id;

    /// Returns whether a resource that is lost in `now` of two outcomes is worse off than in `earlier` of two.
    fn is_worse(earlier: usize, now: usize) -> bool {
        let [earlier, now] = [earlier, now].map(|count| {
            let mut damage = FailureDamage { outcome_count: 2, ..FailureDamage::default() };
            damage.add(Harm::Offline, std::iter::repeat_n(ResourceId::from_index(0), count));
            damage
        });
        assert_eq!(now.worse_than(&earlier, Harm::DataLoss).count(), 0);
        now.worse_than(&earlier, Harm::Offline).count() == 1
    }

    #[test]
    fn a_loss_is_a_new_risk_when_it_becomes_possible_or_certain() {
        assert!(is_worse(0, 1) && is_worse(0, 2) && is_worse(1, 2));
        assert!(!is_worse(0, 0) && !is_worse(1, 1) && !is_worse(2, 2) && !is_worse(2, 1));
    }
}
