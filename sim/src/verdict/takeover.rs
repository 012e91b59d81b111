//! Simulates handing a role to another node, because the placement rules alone don't say whether it will run
//! there.

use super::Verdict;
use super::assessment::{Assessment, AssessmentOptions};
use super::effects::{ClusterStop, Effects};
use super::orders::{CommandFailure, FailedCommand};
use super::trial::Trial;
use crate::chain::{self, Chain, ChainOutcome, Ends, InitialState, Start, Turn};
use crate::decisions::placement;
use crate::model::ids::{GroupId, NodeId};
use crate::model::scenario::ScriptStep;
use crate::model::time::{Millis, SimTime};
use crate::model::verb::{Action, Verb};
use crate::world::MoveCause;
use crate::world::choices::Choices;

/// The simulated time that the cluster gets to become stable after the step that moves the role.
const SETTLE_TIMEOUT: Millis = Millis::hours(24);

/// The simulated results of a role leaving its owner node at the end of a run.
#[derive(Debug, Clone)]
pub struct Takeover {
    /// The verdict of the run with one more step that makes the role leave its node, and the role's final
    /// owner; `None` if no single step can cause that move.
    pub result: Option<(Assessment, NodeId)>,
    /// The effects of moving the role to each node that could take it.
    pub candidates: Vec<(NodeId, Effects)>,
}

impl Takeover {
    /// Simulates the event that makes a role leave its node, and a move to each candidate node. `choices`
    /// must equal those that the run was simulated with.
    pub fn simulate(
        chain: &Chain,
        simulated: &ChainOutcome,
        (role, cause): (GroupId, MoveCause),
        choices: &(impl Choices + Clone),
        suspects: &[GroupId],
    ) -> Takeover {
        let world = &simulated.run.last;
        let owner = world.groups[role].owner;
        let step = match cause {
            MoveCause::NodeDown if world.is_alive(owner) => Some(Action::NodePowerOff(owner)),
            MoveCause::Operator => Some(Action::Move { group: role, to: None }),
            MoveCause::Drain => Some(Action::Drain { node: owner, to: None, force: false }),
            _ => None,
        };
        let result = step.and_then(|step| {
            let mut chain = with_extra_step(chain, step)?;
            let simulated = chain::simulate(&chain, &mut choices.clone()).ok()?;
            let options = AssessmentOptions { suspect_roles: suspects, skips_further_failures: true };
            let assessment = Assessment::from_chain(&mut chain, &simulated, &mut choices.clone(), options);
            Some((assessment, simulated.run.last.groups[role].owner))
        });
        let estate = chain.scenario.estate_version(world.estate);
        let initial = InitialState::new(&chain.scenario);
        let move_to = |node: NodeId| {
            let mut chain = with_extra_step(chain, Action::Move { group: role, to: Some(node) })?;
            let ran_before = !simulated.before.working_members().is_empty();
            let effects =
                Trial::simulate(&initial, &mut chain, &mut choices.clone(), suspects, ran_before)?.effects;
            // A refused move says nothing about the node: a failover is never refused.
            let is_refused =
                |order: &FailedCommand| matches!(order.failure, CommandFailure::Refused(Verb::Move, _));
            (!effects.failed_commands.iter().any(is_refused)).then_some((node, effects))
        };
        let candidates = placement::choose(estate, world, role, cause).candidates;
        Takeover { result, candidates: candidates.into_iter().filter_map(move_to).collect() }
    }

    /// Returns whether the event that displaces the role stops the whole cluster in every outcome, so that no
    /// node takes over.
    pub fn stops_cluster(&self) -> bool {
        self.result.as_ref().is_some_and(|(assessment, _)| {
            assessment.verdict == Verdict::No && assessment.effects.cluster_stop == Some(ClusterStop::Lasting)
        })
    }
}

/// Returns a copy of a what-if with one more step at its end; `None` if its script is full.
fn with_extra_step(chain: &Chain, action: Action) -> Option<Chain> {
    let mut chain = chain.clone();
    let (start, at) = match chain.ends {
        Ends::AtHorizon => (Start::At(chain.scenario.horizon), chain.scenario.horizon),
        Ends::AtRest if chain.turns.is_empty() => (Start::At(SimTime::START), SimTime::START),
        Ends::AtRest => (Start::Settled, SimTime::START),
    };
    chain.turns.push(Turn { start, lines: vec![u16::try_from(chain.scenario.script.len()).ok()?] });
    chain.scenario.script.push(ScriptStep { at, action });
    chain.scenario.horizon = chain.scenario.horizon + SETTLE_TIMEOUT;
    chain.ends = Ends::AtRest;
    Some(chain)
}
