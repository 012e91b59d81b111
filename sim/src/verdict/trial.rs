//! One simulation of a question, reduced to what its outcomes are compared by.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use super::effects::{Effects, Harm, Observed};
use super::next_failure::{self, Search};
use crate::chain::{self, Chain, ChainOutcome};
use crate::impact::{Aftermath, Risk};
use crate::model::assumptions::AssumptionSet;
use crate::model::decision::{Decision, Site};
use crate::model::ids::{GroupId, IdVec, NodeId, ResourceId};
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::Millis;
use crate::world::World;
use crate::world::choices::{Choices, Recording};

/// A run and its effects.
#[derive(Debug, Clone)]
pub(super) struct Trial {
    pub(super) effects: Effects,
    /// Empty if the run ends well.
    pub(super) harms: BTreeSet<Harm>,
    /// The owner of each role at the end.
    pub(super) owners: IdVec<GroupId, NodeId>,
    pub(super) decisions: Vec<Decision>,
    pub(super) assumptions: AssumptionSet,
    /// The steps, with the moments at which they happened.
    script: Vec<ScriptStep>,
    /// The state before each step, and the last.
    states: Vec<World>,
}

impl Trial {
    /// Simulates a chain; `None` if its steps don't fit into this outcome, or if the cluster would not have run before them.
    pub(super) fn simulate(
        chain: &mut Chain,
        choices: &mut (impl Choices + Clone),
        suspects: &[GroupId],
        ran_before: bool,
    ) -> Option<Trial> {
        let mut again = choices.clone();
        let played = chain::play(chain, choices).ok()?;
        (played.before.working_members().is_empty() != ran_before)
            .then(|| Trial::of(chain, &played, &mut again, suspects, false))
    }

    /// Evaluates a run, given choices like those that it was simulated with. `waits` lets the cluster go on afterwards, to
    /// see what it brings back by itself.
    pub(super) fn of(
        chain: &mut Chain,
        played: &ChainOutcome,
        choices: &mut impl Choices,
        suspects: &[GroupId],
        waits: bool,
    ) -> Trial {
        let script = chain.script(&played.starts);
        let mut choices = Recording::new(Borrowed(choices));
        let (effects, states) = with_script(&mut chain.scenario, script.clone(), |scenario| {
            let (mut aftermath, states) = Aftermath::observe(scenario, &played.run, &mut choices);
            if waits {
                aftermath.wait(scenario, &played.run);
            }
            (Effects::of(&Observed { scenario, played }, aftermath, &states, suspects), states)
        });
        let mut assumptions = AssumptionSet::default();
        played.run.assumptions.iter().for_each(|one| assumptions.insert(*one));
        Trial {
            harms: effects.harms(&chain.scenario.estate),
            owners: played.run.last.groups.iter().map(|role| role.owner).collect(),
            decisions: choices.decisions,
            assumptions,
            effects,
            script,
            states,
        }
    }

    pub(super) fn ends_well(&self) -> bool {
        self.harms.is_empty()
    }

    pub(super) fn stops_cluster(&self) -> bool {
        self.effects.cluster_stop.is_some()
    }

    /// The services that clients miss at any time.
    pub(super) fn interrupted(&self) -> BTreeSet<ResourceId> {
        self.effects.roles.iter().flat_map(|impact| impact.resources.iter().copied()).collect()
    }

    /// Adds the risks of this run.
    pub(super) fn add_risks(&self, risks: &mut Vec<Risk>, scenario: &mut Scenario) -> Search {
        let search = with_script(scenario, Vec::new(), |scenario| {
            next_failure::add_risks(risks, scenario, &self.states)
        });
        // A failure that was asked about is no further one.
        risks.retain(|risk| risk.lasts || self.script.iter().all(|step| step.action != risk.fault));
        search
    }
}

/// Lends a scenario with another script, so that a large estate need not be copied. Script and horizon are restored.
pub(super) fn with_script<T>(
    scenario: &mut Scenario,
    script: Vec<ScriptStep>,
    body: impl FnOnce(&mut Scenario) -> T,
) -> T {
    let original = (std::mem::replace(&mut scenario.script, script), scenario.horizon);
    let result = body(scenario);
    (scenario.script, scenario.horizon) = original;
    result
}

/// Choices that belong to the caller.
struct Borrowed<'a, C>(&'a mut C);

impl<C: Choices> Choices for Borrowed<'_, C> {
    fn pick(&mut self, site: Site, weights: &[u32]) -> usize {
        self.0.pick(site, weights)
    }

    fn duration(&mut self, site: Site, nominal: Millis, range: RangeInclusive<Millis>) -> Millis {
        self.0.duration(site, nominal, range)
    }
}
