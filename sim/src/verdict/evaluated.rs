//! One simulation run of a fault or command, reduced to the data needed to compare it with runs that made
//! other random choices.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use super::completed_run::CompletedRun;
use super::effects::{HarmedObject, RunEffects};
use super::next_failure::{self, FailureSearchStats};
use super::trial::Outcome;
use crate::chain::{InitialState, WhatIfSequence, WhatIfSequenceOutcome};
use crate::impact::{Risk, RunConsequences};
use crate::model::assumptions::AssumptionSet;
use crate::model::decision::{ChoicePoint, Decision};
use crate::model::ids::{GroupId, IdVec, NodeId, ResourceId};
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::Millis;
use crate::world::World;
use crate::world::choices::{Choices, Recording};

/// One simulation run of a fault or command under one set of random choices, with its effects on the cluster.
#[derive(Debug, Clone)]
pub(super) struct EvaluatedOutcome {
    pub(super) effects: RunEffects,
    /// The roles, clients and other things that the run leaves broken; empty if it ends well.
    pub(super) harmed_objects: BTreeSet<HarmedObject>,
    /// The owner node of each role at the end of the run.
    pub(super) final_owners: IdVec<GroupId, NodeId>,
    pub(super) random_decisions: Vec<Decision>,
    pub(super) assumptions: AssumptionSet,
    /// The script, with the actual time of each step.
    script: Vec<ScriptStep>,
    /// The cluster's state before each script step, and its final state.
    states_between_steps: Vec<World>,
}

impl EvaluatedOutcome {
    /// Evaluates an outcome of a trial; `None` if the cluster is down before the first action although
    /// `ran_before` says that it was up.
    pub(super) fn of(
        outcome: &mut Outcome<'_, impl Choices>,
        suspects: &[GroupId],
        ran_before: bool,
    ) -> Option<EvaluatedOutcome> {
        let Outcome { what_if, simulated, initial, choices, .. } = outcome;
        (!ran_before || !simulated.before.working_members().is_empty())
            .then(|| EvaluatedOutcome::from_run(initial, what_if, simulated, choices, suspects, false))
    }

    /// Like [`Self::of`], but may leave out the random decisions. That spares most runs of one fault their replay.
    pub(super) fn without_decisions(
        outcome: &mut Outcome<'_, impl Choices>,
        suspects: &[GroupId],
        ran_before: bool,
    ) -> Option<EvaluatedOutcome> {
        let Outcome { what_if, simulated, turning_points, .. } = outcome;
        if what_if.scenario.script.len() != 1
            || *turning_points != 1
            || simulated.before.working_members().is_empty()
            || RunConsequences::needs_replay(&what_if.scenario, &simulated.run)
        {
            return EvaluatedOutcome::of(outcome, suspects, ran_before);
        }
        let simulated = &*simulated;
        Some(EvaluatedOutcome::new(what_if, simulated, suspects, |scenario| {
            scenario.horizon = simulated.run.last.now;
            let states = vec![simulated.before.clone(), simulated.run.last.clone()];
            (RunConsequences::from_trace(scenario, &simulated.run), states)
        }))
    }

    /// Evaluates the effects of a run. `choices` must repeat the random choices of that run. With `waits`,
    /// the simulation continues afterwards to find what the cluster brings back by itself.
    pub(super) fn from_run(
        initial: &InitialState,
        what_if: &mut WhatIfSequence,
        simulated: &WhatIfSequenceOutcome,
        choices: &mut impl Choices,
        suspects: &[GroupId],
        waits: bool,
    ) -> EvaluatedOutcome {
        let mut choices = Recording::new(BorrowedChoices(choices));
        let evaluated = EvaluatedOutcome::new(what_if, simulated, suspects, |scenario| {
            let (mut aftermath, states) =
                RunConsequences::from_replay(initial.clone(), scenario, &simulated.run, &mut choices);
            if waits {
                aftermath.observe_later_recovery(scenario, &simulated.run);
            }
            (aftermath, states)
        });
        EvaluatedOutcome { random_decisions: choices.decisions, ..evaluated }
    }

    /// `observe` gets the scenario with the actual times, and returns the consequences and the states between steps.
    fn new(
        what_if: &mut WhatIfSequence,
        simulated: &WhatIfSequenceOutcome,
        suspects: &[GroupId],
        observe: impl FnOnce(&mut Scenario) -> (RunConsequences, Vec<World>),
    ) -> EvaluatedOutcome {
        let script = what_if.script(&simulated.starts);
        let (effects, states) = with_temporary_script(&mut what_if.scenario, script.clone(), |scenario| {
            let (aftermath, states) = observe(scenario);
            (
                RunEffects::from_run(
                    &CompletedRun { scenario, simulation_result: simulated },
                    aftermath,
                    &states,
                    suspects,
                ),
                states,
            )
        });
        let mut assumptions = AssumptionSet::default();
        simulated.run.assumptions.iter().for_each(|one| assumptions.insert(*one));
        EvaluatedOutcome {
            harmed_objects: effects.harmed_objects(&what_if.scenario.estate),
            final_owners: simulated.run.last.groups.iter().map(|role| role.owner).collect(),
            random_decisions: Vec::new(),
            assumptions,
            effects,
            script,
            states_between_steps: states,
        }
    }

    pub(super) fn ends_without_harm(&self) -> bool {
        self.harmed_objects.is_empty()
    }

    pub(super) fn stops_cluster(&self) -> bool {
        self.effects.cluster_stop.is_some()
    }

    /// Returns the services that are unavailable to clients at any time of the run.
    pub(super) fn interrupted_services(&self) -> BTreeSet<ResourceId> {
        self.effects.interrupted_roles.iter().flat_map(|impact| impact.resources.iter().copied()).collect()
    }

    /// Adds to `risks` each additional failure that would cause harm if it happened during or after this run.
    pub(super) fn add_further_failure_risks(
        &self,
        risks: &mut Vec<Risk>,
        scenario: &mut Scenario,
    ) -> FailureSearchStats {
        let search = with_temporary_script(scenario, Vec::new(), |scenario| {
            next_failure::add_further_failure_risks(risks, scenario, &self.states_between_steps)
        });
        // A fault that is part of the what-if itself is not a further failure.
        risks.retain(|risk| risk.lasts || self.script.iter().all(|step| step.action != risk.fault));
        search
    }
}

/// Calls `body` with the scenario's script temporarily replaced, to avoid copying a large estate. The script
/// and the time limit are restored afterwards.
pub(super) fn with_temporary_script<T>(
    scenario: &mut Scenario,
    script: Vec<ScriptStep>,
    body: impl FnOnce(&mut Scenario) -> T,
) -> T {
    let original = (std::mem::replace(&mut scenario.script, script), scenario.horizon);
    let result = body(scenario);
    (scenario.script, scenario.horizon) = original;
    result
}

/// A [`Choices`] that forwards to a borrowed one.
struct BorrowedChoices<'a, C>(&'a mut C);

#[deny(clippy::missing_trait_methods, reason = "a method that is not forwarded changes the outcome")]
impl<C: Choices> Choices for BorrowedChoices<'_, C> {
    fn pick(&mut self, site: ChoicePoint, weights: &[u32]) -> usize {
        self.0.pick(site, weights)
    }

    fn duration(&mut self, site: ChoicePoint, nominal: Millis, range: RangeInclusive<Millis>) -> Millis {
        self.0.duration(site, nominal, range)
    }

    fn limit_next_choice_to_role(&mut self, role: GroupId) {
        self.0.limit_next_choice_to_role(role);
    }

    fn is_textbook(&self) -> bool {
        self.0.is_textbook()
    }

    fn exponential(&mut self, site: ChoicePoint, mean: Millis) -> Millis {
        self.0.exponential(site, mean)
    }
}
