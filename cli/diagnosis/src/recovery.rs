//! The simulated ways out of a run that ends badly: for the roles that stay offline, and the commands that fail.

use callboard_sim::chain::{WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::availability_group::{DataLoss, FailoverKind};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::verb::{Action, ResumeFailback, Verb};
use callboard_sim::run::{Failover, Run};
use callboard_sim::verdict::recovery::{Recovery, Way, commands_succeed};
use callboard_sim::verdict::{Assessment, CommandFailure, CommandFailureCause, FailedCommand, RunEffects};
use callboard_sim::working::Defect;
use callboard_sim::world::World;

use super::checkup::Exam;
use super::outages;

/// The simulated remedies for the harm of one run.
pub struct WaysOut {
    /// `None` if one cluster runs all roles, or the cluster is still changing.
    pub recovery: Option<Recovery>,
    /// The workarounds that together get the only command of the run done; empty if they do not.
    pub proven_workarounds: Vec<Workaround>,
}

impl WaysOut {
    pub fn of_what_if(
        what_if: &WhatIfSequence,
        outcome: &WhatIfSequenceOutcome,
        assessment: &Assessment,
    ) -> WaysOut {
        WaysOut::find(&what_if.scenario, &outcome.before, &outcome.run, assessment)
    }

    /// Like [`WaysOut::of_what_if`]. If an outage among the `defects` concerns the question, the recovery ends all that
    /// are not `excused`, as that of `report` does.
    pub fn with_outages(
        what_if: &WhatIfSequence,
        outcome: &WhatIfSequenceOutcome,
        assessment: &Assessment,
        defects: &[Defect],
        excused: &[GroupId],
    ) -> WaysOut {
        let Scenario { estate, script, .. } = &what_if.scenario;
        let concerned = outages::select_for_run(
            estate,
            defects,
            script.iter().map(|step| &step.action),
            &assessment.effects,
        );
        let mut all = outages::select_to_end(estate, defects, excused);
        if all.iter().all(|one| !concerned.contains(one)) {
            all.clear();
        }
        WaysOut::search(&what_if.scenario, &outcome.before, &outcome.run, assessment, &all)
    }

    /// Returns the failovers of a run, and those that are still needed. The simulated recovery decides which of
    /// the latter can lose data.
    pub fn relevant_failovers(&self, estate: &Estate, effects: &RunEffects) -> Vec<Failover> {
        let is_avoided = |one: &Failover| {
            let role = estate.resources[one.availability_group].group;
            one.at.is_none()
                && one.data_loss != DataLoss::None
                && self.recovery.as_ref().is_some_and(|recovery| recovery.keeps_data_of(role))
        };
        let mut all = effects.availability_group_effects.all_failovers.clone();
        all.retain(|failover| !is_avoided(failover));

        let ways = self.recovery.iter().flat_map(|recovery| &recovery.ways);
        for advised in ways.flat_map(|way| failovers_with_loss(estate, way)) {
            let is_listed = all.iter().any(|known| {
                known.replica == advised.replica
                    && known.data_loss != DataLoss::None
                    && (known.at.is_none() || effects.lasting_split().is_some())
            });
            if !is_listed {
                all.retain(|known| {
                    known.at.is_some() || known.availability_group != advised.availability_group
                });
                all.push(advised);
            }
        }
        all
    }

    /// Searches after `run`, which began in the state `before`.
    pub(crate) fn find(scenario: &Scenario, before: &World, run: &Run, assessment: &Assessment) -> WaysOut {
        WaysOut::search(scenario, before, run, assessment, &[])
    }

    fn search(
        scenario: &Scenario,
        before: &World,
        run: &Run,
        assessment: &Assessment,
        outages: &[&Defect],
    ) -> WaysOut {
        let effects = &assessment.effects;
        let estate = scenario.estate_version(run.last.estate);
        let roles: Vec<GroupId> = effects.roles_left_offline.iter().map(|lost| lost.impact.role).collect();
        let mut workarounds: Vec<Workaround> =
            effects.failed_commands.iter().filter_map(|failed| Workaround::of(estate, failed)).collect();
        workarounds.dedup();
        if !get_command_done(&workarounds, scenario, before) {
            workarounds.clear();
        }
        WaysOut {
            recovery: Recovery::find_with_outages(scenario, run, &roles, outages),
            proven_workarounds: workarounds,
        }
    }
}

/// Searches for the way back from the outages of an examined cluster, other than those of the `excused` roles.
pub fn find_way_back(Exam { estate, diagnosis, .. }: &Exam, excused: &[GroupId]) -> Option<Recovery> {
    Recovery::of_stated(estate, &outages::select_to_end(estate, &diagnosis.defects, excused))
}

/// Lists the failovers of a way that can lose data. A recovery measures no lag, so they have no estimate.
fn failovers_with_loss(estate: &Estate, way: &Way) -> impl Iterator<Item = Failover> {
    way.path.incomplete_primaries().filter_map(|replica| {
        let group = estate.availability_group(estate.replicas[replica].availability_group)?;
        Some(Failover {
            availability_group: group.resource,
            new_primary_node: AvailabilityGroupView { estate, world: &way.path.end, group }
                .replica_node(replica),
            replica: Some(replica),
            kind: FailoverKind::Forced,
            at: None,
            data_loss: DataLoss::Possible { estimate: None },
            missing_fact: None,
            rival: None,
        })
    })
}

fn get_command_done(workarounds: &[Workaround], scenario: &Scenario, before: &World) -> bool {
    let [asked] = &scenario.script[..] else { return false };
    let mut commands: Vec<Action> = workarounds.iter().flat_map(|one| one.detour.actions()).collect();
    if workarounds.iter().any(|one| one.is_preparation) {
        commands.push(asked.action.clone());
    }
    !commands.is_empty() && commands_succeed(scenario, before, &commands)
}

/// Other commands that may achieve what a failed command was to do.
#[derive(Clone, Copy, PartialEq)]
pub struct Workaround {
    pub detour: Detour,
    /// Whether the failed command is to follow. If not, the detour replaces it.
    pub is_preparation: bool,
}

/// The commands of a [`Workaround`].
#[derive(Clone, Copy, PartialEq)]
pub enum Detour {
    /// Resume the paused nodes that could take the role.
    Resume(NodeSet),
    /// Move the failover cluster instance that an availability group follows.
    MoveInstance { role: GroupId, to: Option<NodeId> },
    /// Fail an availability group over in SQL Server, because the cluster's own tools can't move it.
    FailOver { availability_group: ResourceId, to: NodeId },
}

impl Workaround {
    pub fn of(estate: &Estate, failed: &FailedCommand) -> Option<Workaround> {
        let refusal = match failed.cause.as_ref()? {
            CommandFailureCause::CandidateNodesPaused(paused) => {
                return Some(Workaround { detour: Detour::Resume(*paused), is_preparation: true });
            }
            CommandFailureCause::ReplicaState(refusal) => refusal,
            _ => return None,
        };
        let detour = match (refusal.carrying_instance, refusal.working_failover_target) {
            (Some(instance), _) => {
                Detour::MoveInstance { role: estate.resources[instance].group, to: refusal.target_node }
            }
            (None, Some(to))
                if is_by_cluster(failed.failure) && refusal.target_node.is_none_or(|asked| asked == to) =>
            {
                Detour::FailOver { availability_group: refusal.availability_group, to }
            }
            (None, _) => return None,
        };
        Some(Workaround { detour, is_preparation: matches!(failed.failure, CommandFailure::DrainFailed(_)) })
    }
}

impl Detour {
    fn actions(self) -> Vec<Action> {
        match self {
            Detour::Resume(nodes) => {
                nodes.iter().map(|node| Action::Resume { node, failback: Some(ResumeFailback::No) }).collect()
            }
            Detour::MoveInstance { role, to } => vec![Action::Move { group: role, to }],
            Detour::FailOver { availability_group, to } => {
                vec![Action::Failover { availability_group, to: Some(to), allow_data_loss: false }]
            }
        }
    }
}

/// Returns whether the command that failed was one of the cluster's, rather than one of SQL Server's.
pub fn is_by_cluster(failure: CommandFailure) -> bool {
    matches!(failure, CommandFailure::DrainFailed(_) | CommandFailure::Refused(Verb::Move, _))
}
