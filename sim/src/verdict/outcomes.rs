//! The outcomes of the random choices that can change how a run ends: the node for a role, and the toss for a vote.

use std::ops::RangeInclusive;

use crate::model::decision::{Decision, Site};
use crate::model::estate::Estate;
use crate::model::resource::ResourceKind;
use crate::model::scenario::Scenario;
use crate::model::time::Millis;
use crate::sweep::exhaustive::Exhaustive;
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
            Outcome::Enumerated(choices) if decides(site) => choices.pick(site, weights),
            Outcome::Uniform(option) if decides(site) => *option % weights.len(),
            _ => 0,
        }
    }

    fn duration(&mut self, _: Site, nominal: Millis, _: RangeInclusive<Millis>) -> Millis {
        nominal
    }
}

fn decides(site: Site) -> bool {
    matches!(site, Site::Placement | Site::TieBreakerVote)
}

/// Whether a run made a pick at a site.
pub(super) fn has_pick(decisions: &[Decision], at: Site) -> bool {
    decisions.iter().any(|decision| matches!(decision, Decision::Picked(site, _) if *site == at))
}

/// Calls `run` for each outcome, the typical one first, and tells whether `max_runs` were enough for all. If they are
/// not, each role is still tried on each node.
pub(super) fn for_each(scenario: &Scenario, max_runs: usize, mut run: impl FnMut(&mut Outcome)) -> bool {
    let mut next = Some(Exhaustive::default());
    for _ in 0..max_runs {
        let Some(choices) = next else { return true };
        let mut outcome = Outcome::Enumerated(choices);
        run(&mut outcome);
        let Outcome::Enumerated(choices) = outcome else {
            unreachable!("a run keeps the kind of its choices")
        };
        next = choices.next();
    }
    if next.is_some() {
        (1..scenario.estate.cluster.nodes.len()).for_each(|option| run(&mut Outcome::Uniform(option)));
    }
    next.is_none()
}

/// Whether a role may work on one of its possible owners and not on another. If not, a random pick among them only
/// decides where it ends.
pub(super) fn nodes_differ(estate: &Estate) -> bool {
    let nodes = estate.cluster.all_nodes();
    let differs = |resource: &crate::model::resource::Resource| match &resource.kind {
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
