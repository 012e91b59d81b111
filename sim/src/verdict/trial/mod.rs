//! The one way to try a fault: set it up, simulate its random outcomes within a [`Budget`], and rank the
//! [`Harm`].

mod harm;
pub(super) mod outcomes;
mod search;
mod sequel;

use std::borrow::BorrowMut;

pub use self::harm::Harm;
pub use self::outcomes::{Budget, Coverage, are_nodes_identical, can_placement_matter};
use self::outcomes::{OutcomeChoices, OutcomeEnumerator};
pub(super) use self::search::{MAX_OUTCOMES, Search};
pub(super) use self::sequel::{Costs, Sequel, Settled};
use crate::chain::{
    self, BatchStartTime, InitialState, SETTLE_TIMEOUT, ScriptStepBatch, WhatIfSequence,
    WhatIfSequenceOutcome,
};
use crate::impact::RunConsequences;
use crate::model::estate::Estate;
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::{Millis, SimTime};
use crate::model::verb::Action;
use crate::sweep::coupling::RoleCoupling;
use crate::world::choices::Choices;

/// A what-if that is ready to be simulated many times. What depends only on the estate is computed once.
///
/// ```
/// use callboard_sim::model::{estate::Estate, ids::NodeId, verb::Action};
/// use callboard_sim::verdict::trial::{Budget, Pace, Trial};
///
/// /// Counts the outages in the worst of up to 16 outcomes of a power loss.
/// fn most_outages(estate: Estate, node: NodeId) -> usize {
///     let mut trial = Trial::new(estate);
///     trial.set_up([&Action::NodePowerOff(node)], Pace::Together);
///     let mut most = 0;
///     trial.each_outcome(Budget::of(16), |outcome| most = most.max(outcome.simulated.run.outages.len()));
///     most
/// }
/// ```
pub struct Trial<W = WhatIfSequence> {
    what_if: W,
    initial: InitialState,
    coupling: RoleCoupling,
}

/// The timing of a trial's actions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Pace {
    /// All at the start.
    Together,
    /// The first at the start, and each other once the cluster has settled.
    InTurn,
    /// Each once the cluster has settled, the first too.
    WhenSettled,
}

/// One simulated outcome of a trial.
pub struct Outcome<'a, C = OutcomeChoices> {
    /// The estate and the actions. Whoever changes them must restore them.
    pub what_if: &'a mut WhatIfSequence,
    /// The run, with the state before it.
    pub simulated: WhatIfSequenceOutcome,
    pub(super) initial: &'a InitialState,
    /// The random choices, as they were before the run, to repeat it.
    pub(super) choices: C,
    /// The number of script steps and node boots in the run.
    pub(super) turning_points: usize,
}

impl Trial {
    /// Prepares the trials of an estate. Nothing happens in them until [`Trial::set_up`] is called.
    pub fn new(estate: Estate) -> Trial {
        Trial::of(WhatIfSequence::idle(estate))
    }
}

impl<W: BorrowMut<WhatIfSequence>> Trial<W> {
    /// Prepares the trial of a what-if that is already set up.
    pub fn of(what_if: W) -> Trial<W> {
        let scenario = &what_if.borrow().scenario;
        let (initial, coupling) = (InitialState::new(scenario), RoleCoupling::from_scenario(scenario));
        Trial { what_if, initial, coupling }
    }

    /// Returns the estate and the actions that are set up.
    pub fn what_if(&self) -> &WhatIfSequence {
        self.what_if.borrow()
    }

    /// Returns the estate before the first action.
    pub fn estate(&self) -> &Estate {
        &self.what_if().scenario.estate
    }

    /// Replaces the actions. None of them may change a setting.
    pub fn set_up<'a>(&mut self, actions: impl IntoIterator<Item = &'a Action>, pace: Pace) {
        let WhatIfSequence { scenario, turns, .. } = self.what_if.borrow_mut();
        (scenario.script, *turns) = (Vec::new(), Vec::new());
        scenario.horizon = SimTime::START + SETTLE_TIMEOUT;
        for action in actions {
            match (pace, turns.is_empty()) {
                (Pace::Together, false) => {}
                (Pace::Together | Pace::InTurn, true) => {
                    turns.push(ScriptStepBatch { start: BatchStartTime::At(SimTime::START), lines: vec![] });
                }
                _ => turns.push(ScriptStepBatch { start: BatchStartTime::Settled, lines: vec![] }),
            }
            for (after, action) in start_and_end(action) {
                let line = u16::try_from(scenario.script.len()).expect("a trial has a few actions");
                turns.last_mut().expect("the first action begins a turn").lines.push(line);
                scenario.script.push(ScriptStep { at: SimTime::START + after, action });
                scenario.horizon = scenario.horizon + after;
            }
        }
    }

    /// Simulates one outcome; `None` if an action misses its stated time.
    pub fn simulate<C: Choices + Clone>(&mut self, choices: &mut C) -> Option<Outcome<'_, C>> {
        let (what_if, unused) = (self.what_if.borrow_mut(), choices.clone());
        let mut turning_points = 0;
        let simulated = chain::observe_from_state(self.initial.clone(), what_if, choices, |world| {
            turning_points += usize::from(RunConsequences::next_turning_point(world).is_some());
        })
        .ok()?;
        Some(Outcome { what_if, simulated, initial: &self.initial, choices: unused, turning_points })
    }

    /// Simulates the random outcomes that `budget` allows, the typical one first.
    pub fn each_outcome(&mut self, budget: Budget, mut visit: impl FnMut(Outcome<'_>)) -> Coverage {
        let scenario = &self.what_if().scenario;
        let coupling = (scenario.script.iter()).fold(self.coupling.clone(), |coupling, step| {
            coupling.after_action(&scenario.estate, &step.action)
        });
        OutcomeEnumerator::new(coupling, &scenario.estate)
            .for_each(budget, |choices| self.simulate(choices).into_iter().for_each(&mut visit))
    }

    pub(super) fn parts(&mut self) -> (&InitialState, &mut WhatIfSequence) {
        (&self.initial, self.what_if.borrow_mut())
    }

    pub(super) fn scenario_mut(&mut self) -> &mut Scenario {
        &mut self.what_if.borrow_mut().scenario
    }
}

/// Returns the steps of an action with their delays. A temporary fault gets its end as a step of its own, so
/// that the run waits for it and the answer can name it.
fn start_and_end(action: &Action) -> impl Iterator<Item = (Millis, Action)> {
    let (start, end) = match action {
        Action::Interruption { fault, lasts } => {
            (&**fault, fault.action_ending_fault().map(|end| (*lasts, end)))
        }
        _ => (action, None),
    };
    [(Millis::ZERO, start.clone())].into_iter().chain(end)
}
