//! Simulates handing a role to another node, because the placement rules alone don't say whether it will run
//! there.

use super::assessment::{Assessment, AssessmentOptions, Verdict};
use super::effects::{ClusterStop, RunEffects};
use super::evaluated::EvaluatedOutcome;
use super::failures::CommandFailure;
use super::orders::FailedCommand;
use super::trial::Trial;
use crate::chain::{
    self, BatchStartTime, SETTLE_TIMEOUT, ScriptStepBatch, StopCondition, WhatIfSequence,
    WhatIfSequenceOutcome,
};
use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::placement;
use crate::model::ids::{GroupId, NodeId, ResourceId};
use crate::model::scenario::ScriptStep;
use crate::model::time::SimTime;
use crate::model::verb::{Action, Verb};
use crate::world::MoveCause;
use crate::world::choices::Choices;

/// The simulated results of a role leaving its owner node at the end of a run.
#[derive(Debug, Clone)]
pub struct RoleTakeover {
    /// The verdict and the role's final owner node, if one more step forces the role off its node; `None` if
    /// no single step can cause that move.
    pub assessment_and_new_owner: Option<(Assessment, NodeId)>,
    /// The effects of moving the role to each node that could take it.
    pub effects_by_candidate_node: Vec<(NodeId, RunEffects)>,
    /// The failover cluster instance that the role follows, as the primary of its availability group.
    pub carrying_instance: Option<ResourceId>,
}

impl RoleTakeover {
    /// Simulates the event that makes a role leave its node, and a move to each candidate node. `choices`
    /// must equal those that the run was simulated with.
    pub fn simulate(
        what_if: &WhatIfSequence,
        simulated: &WhatIfSequenceOutcome,
        (role, cause): (GroupId, MoveCause),
        choices: &(impl Choices + Clone),
        suspects: &[GroupId],
    ) -> RoleTakeover {
        let world = &simulated.run.last;
        let owner = world.groups[role].owner;
        let step = match cause {
            MoveCause::NodeDown if world.is_alive(owner) => Some(Action::NodePowerOff(owner)),
            MoveCause::Operator => Some(Action::Move { group: role, to: None }),
            MoveCause::Drain => Some(Action::Drain { node: owner, to: None, force: false }),
            _ => None,
        };
        let result = step.and_then(|step| {
            let mut what_if = with_action_appended(what_if, step)?;
            let simulated = chain::simulate(&what_if, &mut choices.clone()).ok()?;
            let options =
                AssessmentOptions { roles_with_doubtful_failover: suspects, skips_further_failures: true };
            let assessment =
                Assessment::from_step_chain(&mut what_if, &simulated, &mut choices.clone(), options);
            Some((assessment, simulated.run.last.groups[role].owner))
        });
        let estate = what_if.scenario.estate_version(world.estate);
        let move_to = |node: NodeId| {
            let mut trial =
                Trial::of(with_action_appended(what_if, Action::Move { group: role, to: Some(node) })?);
            let ran_before = !simulated.before.working_members().is_empty();
            let effects =
                EvaluatedOutcome::of(&mut trial.simulate(&mut choices.clone())?, suspects, ran_before)?
                    .effects;
            // A refused move says nothing about the node: a failover is never refused.
            let is_refused =
                |order: &FailedCommand| matches!(order.failure, CommandFailure::Refused(Verb::Move, _));
            (!effects.failed_commands.iter().any(is_refused)).then_some((node, effects))
        };
        let candidates = placement::choose(estate, world, role, cause).candidates;
        let group = estate.availability_group_in_role(role);
        RoleTakeover {
            carrying_instance: group
                .and_then(|group| AvailabilityGroupView { estate, world, group }.clustered_primary()),
            assessment_and_new_owner: result,
            effects_by_candidate_node: candidates.into_iter().filter_map(move_to).collect(),
        }
    }

    /// Returns whether the event that displaces the role stops the whole cluster in every outcome, so that no
    /// node takes over.
    pub fn stops_cluster(&self) -> bool {
        self.assessment_and_new_owner.as_ref().is_some_and(|(assessment, _)| {
            assessment.verdict == Verdict::No
                && assessment.effects.cluster_stop == Some(ClusterStop::StillDownAtEnd)
        })
    }
}

/// Returns a copy of a sequence of simulated steps with one more action at its end; `None` if it already has
/// the maximum number of steps.
fn with_action_appended(what_if: &WhatIfSequence, action: Action) -> Option<WhatIfSequence> {
    let mut what_if = what_if.clone();
    let (start, at) = match what_if.ends {
        StopCondition::AtHorizon => (BatchStartTime::At(what_if.scenario.horizon), what_if.scenario.horizon),
        StopCondition::AtRest if what_if.turns.is_empty() => {
            (BatchStartTime::At(SimTime::START), SimTime::START)
        }
        StopCondition::AtRest => (BatchStartTime::Settled, SimTime::START),
    };
    what_if
        .turns
        .push(ScriptStepBatch { start, lines: vec![u16::try_from(what_if.scenario.script.len()).ok()?] });
    what_if.scenario.script.push(ScriptStep { at, action });
    what_if.scenario.horizon = what_if.scenario.horizon + SETTLE_TIMEOUT;
    what_if.ends = StopCondition::AtRest;
    Some(what_if)
}
