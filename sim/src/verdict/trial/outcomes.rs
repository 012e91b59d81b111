//! Enumerates the random choices that can change how a run ends: the node that a role moves to, and the node
//! that loses its vote.

use std::ops::RangeInclusive;

use crate::chain::WhatIfSequenceOutcome;
use crate::history::record::RecordKind;
use crate::judge::promise::ScenarioPromiseChecker;
use crate::model::cluster::Node;
use crate::model::decision::{ChoicePoint, Decision};
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeSet};
use crate::model::resource::{Resource, ResourceKind};
use crate::model::scenario::Scenario;
use crate::model::time::Millis;
use crate::model::verb::Action;
use crate::sweep::coupling::RoleCoupling;
use crate::sweep::exhaustive::Exhaustive;
use crate::sweep::side_by_side::for_each_outcome;
use crate::verdict::doubts;
use crate::verdict::locations;
use crate::world::choices::Choices;

/// The source of the random choices for one simulated outcome. A clone made before the run replays it.
#[derive(Debug, Clone)]
pub enum OutcomeChoices {
    /// One combination of an enumeration of all.
    Enumerated(Exhaustive),
    /// Every random choice among nodes, such as where a role moves, takes the option with this index.
    FixedOptionIndex(usize),
}

impl Choices for OutcomeChoices {
    fn pick(&mut self, site: ChoicePoint, weights: &[u32]) -> usize {
        match self {
            OutcomeChoices::Enumerated(choices) => choices.pick(site, weights),
            OutcomeChoices::FixedOptionIndex(option)
                if matches!(site, ChoicePoint::Placement | ChoicePoint::TieBreakerVote) =>
            {
                *option % weights.len()
            }
            OutcomeChoices::FixedOptionIndex(_) => 0,
        }
    }

    fn duration(&mut self, site: ChoicePoint, nominal: Millis, range: RangeInclusive<Millis>) -> Millis {
        match self {
            OutcomeChoices::Enumerated(choices) => choices.duration(site, nominal, range),
            OutcomeChoices::FixedOptionIndex(_) => nominal,
        }
    }

    fn limit_next_choice_to_role(&mut self, role: GroupId) {
        if let OutcomeChoices::Enumerated(choices) = self {
            choices.limit_next_choice_to_role(role);
        }
    }
}

/// Returns whether the decisions of a run include a random choice of the given kind.
pub(in crate::verdict) fn includes_random_choice(decisions: &[Decision], at: ChoicePoint) -> bool {
    decisions.iter().any(|decision| matches!(decision, Decision::Picked(site, _) if *site == at))
}

/// The limits on the random outcomes of one trial.
#[derive(Debug, Clone, Copy)]
pub struct Budget {
    /// The most outcomes that are enumerated.
    pub outcomes: usize,
    /// Whether the node that dynamic quorum takes a vote from is varied, besides the new owners of roles.
    pub varies_votes: bool,
    /// Whether each role is still tried on each node if there are too many outcomes.
    pub tries_each_node: bool,
}

impl Budget {
    /// Returns the budget that varies everything, in at most this many enumerated outcomes.
    pub const fn of(outcomes: usize) -> Budget {
        Budget { outcomes, varies_votes: true, tries_each_node: true }
    }
}

/// Whether a trial simulated every random outcome.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[must_use = "an outcome that was not tried may end worse"]
pub enum Coverage {
    /// Every outcome was simulated.
    Complete,
    /// The budget ended first.
    Partial,
}

/// An enumerator of the random outcomes that can change how a scenario ends.
pub(in crate::verdict) struct OutcomeEnumerator {
    coupling: RoleCoupling,
    node_count: usize,
}

impl OutcomeEnumerator {
    pub(in crate::verdict) fn new(coupling: RoleCoupling, estate: &Estate) -> OutcomeEnumerator {
        OutcomeEnumerator { coupling, node_count: estate.cluster.nodes.len() }
    }

    /// Calls `run` once for each combination of random choices, the default one first.
    pub(in crate::verdict) fn for_each(
        &self,
        budget: Budget,
        mut run: impl FnMut(&mut OutcomeChoices),
    ) -> Coverage {
        let sites: fn(ChoicePoint) -> bool = match budget.varies_votes {
            true => |site| matches!(site, ChoicePoint::Placement | ChoicePoint::TieBreakerVote),
            false => |site| site == ChoicePoint::Placement,
        };
        let enumerated = for_each_outcome(&self.coupling, sites, budget.outcomes, |choices| {
            let mut outcome = OutcomeChoices::Enumerated(std::mem::take(choices));
            run(&mut outcome);
            if let OutcomeChoices::Enumerated(taken) = outcome {
                *choices = taken;
            }
        });
        if enumerated.is_ok() {
            return Coverage::Complete;
        }
        if budget.tries_each_node {
            (1..self.node_count).for_each(|option| run(&mut OutcomeChoices::FixedOptionIndex(option)));
        }
        Coverage::Partial
    }
}

/// Returns whether the random choice of the node that loses its vote can affect a run. That needs half of the
/// voters to be lost, counting one further failure.
pub(in crate::verdict) fn can_quorum_tie_break_matter(
    estate: &Estate,
    simulated: &WhatIfSequenceOutcome,
) -> bool {
    let changed = simulated.run.trace.iter().filter_map(|record| match record.what {
        RecordKind::NodeStateChanged { node, .. } => Some(node),
        _ => None,
    });
    simulated.before.votes.nodes.len()
        <= 2 * (changed.collect::<NodeSet>().len() + locations::largest_loss(&estate.cluster))
}

/// Returns whether a role may work on one of its possible owner nodes and not on another. If not, the random
/// choice of a failover target cannot change whether the role comes online.
pub fn can_placement_matter(estate: &Estate) -> bool {
    let nodes = estate.cluster.all_nodes();
    let differs = |resource: &Resource| match &resource.kind {
        ResourceKind::GenericService { installed, .. } => {
            let mut start_types = resource
                .possible_owners
                .iter()
                .map(|node| installed[node].map(|one| estate.services[one].start_type));
            start_types.next().is_some_and(|first| start_types.any(|other| other != first))
        }
        ResourceKind::IpAddress { network } => {
            !resource.nodes_in_other_subnets.is_empty()
                || network.is_some_and(|network| estate.cluster.networks[network].nodes != nodes)
        }
        _ => false,
    };
    estate.cluster.enforced_anti_affinity
        || !estate.intended.is_empty()
        || estate.call_graph.service_roles().next().is_some()
        || doubts::roles(estate).next().is_some()
        || estate.resources.iter().any(|resource| !resource.flaws.is_empty() || differs(resource))
}

/// Returns the nodes that a script drains, restarts and resumes in turn, if it does nothing else, and no role,
/// load or promise can tell one node from another.
pub(in crate::verdict) fn maintained_equal_nodes(scenario: &Scenario) -> Option<NodeSet> {
    let estate = &scenario.estate;
    let nodes = estate.cluster.all_nodes();
    let mut drained = NodeSet::EMPTY;
    for turn in scenario.script.chunks(3) {
        let [drain, restart, resume] = turn else { return None };
        match (&drain.action, &restart.action, &resume.action) {
            (
                Action::Drain { node, .. },
                Action::NodeReboot(restarted),
                Action::Resume { node: resumed, .. },
            ) if node == restarted && node == resumed => {
                drained.insert(*node);
            }
            _ => return None,
        }
    }
    let coupling = RoleCoupling::from_scenario(scenario);
    let runs_anywhere = |resource: &Resource| {
        resource.possible_owners == nodes
            && resource.unreachable_on.is_empty()
            && resource.load == Default::default()
    };
    let are_equal = estate.unknown.is_empty()
        && estate.replicas.is_empty()
        && estate.clients.is_empty()
        && estate.cluster.nodes.iter().all(|node| node.node_weight && node.starts_up && !node.starts_paused)
        && estate.groups.pairs().all(|(id, role)| role.core || coupling.is_independent(id))
        && estate.resources.iter().all(runs_anywhere)
        && !can_placement_matter(estate)
        && ScenarioPromiseChecker::all_for_scenario(scenario).is_empty();
    are_equal.then_some(drained)
}

/// Returns whether the nodes differ in nothing but their names, and hold nothing that a role could need.
pub fn are_nodes_identical(estate: &Estate) -> bool {
    // Without `..`, so that a new fact about a node cannot be forgotten here.
    fn facts(node: &Node) -> impl PartialEq {
        let Node {
            name: _,
            number: _,
            read_at: _,
            node_weight,
            starts_without_vote,
            subnet,
            site,
            capacity,
            starts_up,
            starts_paused,
            has_restart_pending: _,
            registry_known,
            registry,
            open_keys,
            dcom,
            windows,
            sql_server,
        } = node;
        let state = (node_weight, starts_without_vote, starts_up, starts_paused);
        (state, subnet, site, capacity, registry_known, registry, open_keys, dcom, windows, sql_server)
    }
    let cluster = &estate.cluster;
    cluster.nodes.iter().zip(cluster.nodes.iter().skip(1)).all(|(one, next)| facts(one) == facts(next))
        && cluster.networks.iter().all(|network| network.nodes == cluster.all_nodes())
        && cluster.witness_share.as_ref().is_none_or(|share| share.host.is_none())
        && estate.services.is_empty()
        && estate.files.is_empty()
        && estate.checkpoints.is_empty()
        && !estate.resources.iter().any(Resource::is_sql_instance_or_availability_group)
}
