//! The outcomes of the random choices that can change how a run ends: the node for a role, and the toss for a vote.

use std::ops::RangeInclusive;

use crate::chain::ChainOutcome;
use crate::history::record::RecordKind;
use crate::model::decision::{Decision, Site};
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeSet};
use crate::model::resource::{Resource, ResourceKind};
use crate::model::scenario::Scenario;
use crate::model::time::Millis;
use crate::sweep::coupling::Coupling;
use crate::sweep::exhaustive::Exhaustive;
use crate::sweep::side_by_side::each_outcome;
use crate::world::choices::Choices;

/// The choices of one outcome. A copy that is made before the run repeats it.
#[derive(Debug, Clone)]
pub(super) enum Outcome {
    Enumerated(Exhaustive),
    /// Every pick takes the option with this number.
    Uniform(usize),
}

impl Choices for Outcome {
    fn pick(&mut self, site: Site, weights: &[u32]) -> usize {
        match self {
            Outcome::Enumerated(choices) => choices.pick(site, weights),
            Outcome::Uniform(option) if matches!(site, Site::Placement | Site::TieBreakerVote) => {
                *option % weights.len()
            }
            Outcome::Uniform(_) => 0,
        }
    }

    fn duration(&mut self, site: Site, nominal: Millis, range: RangeInclusive<Millis>) -> Millis {
        match self {
            Outcome::Enumerated(choices) => choices.duration(site, nominal, range),
            Outcome::Uniform(_) => nominal,
        }
    }

    fn next_concerns(&mut self, role: GroupId) {
        if let Outcome::Enumerated(choices) = self {
            choices.next_concerns(role);
        }
    }
}

/// Whether a run made a pick at a site.
pub(super) fn has_pick(decisions: &[Decision], at: Site) -> bool {
    decisions.iter().any(|decision| matches!(decision, Decision::Picked(site, _) if *site == at))
}

/// The outcomes of a scenario that are tried.
pub(super) struct Outcomes {
    coupling: Coupling,
    nodes: usize,
    /// Whether the toss for a vote is varied too.
    tosses: bool,
}

impl Outcomes {
    pub(super) fn of(scenario: &Scenario, tosses: bool) -> Outcomes {
        Outcomes {
            coupling: Coupling::of_scenario(scenario),
            nodes: scenario.estate.cluster.nodes.len(),
            tosses,
        }
    }

    /// Calls `run` for each outcome, the typical one first, and tells whether `max_runs` were enough for all. If they are
    /// not, each role is still tried on each node.
    pub(super) fn for_each(&self, max_runs: usize, mut run: impl FnMut(&mut Outcome)) -> bool {
        let sites: fn(Site) -> bool = match self.tosses {
            true => |site| matches!(site, Site::Placement | Site::TieBreakerVote),
            false => |site| site == Site::Placement,
        };
        let enumerated = each_outcome(&self.coupling, sites, max_runs, |choices| {
            let mut outcome = Outcome::Enumerated(std::mem::take(choices));
            run(&mut outcome);
            if let Outcome::Enumerated(taken) = outcome {
                *choices = taken;
            }
        });
        if enumerated.is_err() {
            (1..self.nodes).for_each(|option| run(&mut Outcome::Uniform(option)));
        }
        enumerated.is_ok()
    }
}

/// Whether one vote can decide in a run: only if half of the voters are lost, one further failure included.
pub(super) fn toss_may_decide(played: &ChainOutcome) -> bool {
    let changed = played.run.trace.iter().filter_map(|record| match record.what {
        RecordKind::NodeStateChanged { node, .. } => Some(node),
        _ => None,
    });
    played.before.votes.nodes.len() <= 2 * (changed.collect::<NodeSet>().len() + 1)
}

/// Whether a role may work on one of its possible owners and not on another. If not, a random pick among them only
/// decides where it ends.
pub(super) fn nodes_differ(estate: &Estate) -> bool {
    let nodes = estate.cluster.all_nodes();
    let differs = |resource: &Resource| match &resource.kind {
        ResourceKind::GenericService { installed, .. } => {
            let mut start_types = resource
                .possible_owners
                .iter()
                .map(|node| installed[node].map(|one| estate.services[one].start_type));
            start_types.next().is_some_and(|first| start_types.any(|other| other != first))
        }
        ResourceKind::IpAddress { network: Some(network) } => {
            estate.cluster.networks[*network].nodes != nodes
        }
        _ => false,
    };
    estate.cluster.enforced_anti_affinity
        || !estate.intended.is_empty()
        || estate.resources.iter().any(differs)
}
