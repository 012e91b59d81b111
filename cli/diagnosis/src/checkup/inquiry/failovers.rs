//! Simulates the failovers that a question is about, so that `explain` names the cause that `what-if` names.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::availability_group::{AvailabilityMode, FailoverMode, ModeChange};
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ReplicaId};
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::verb::Action;
use callboard_sim::placement::possible_owners;
use callboard_sim::verdict::availability::{FailoverObstacle, GroupOutageCause, IneligibleReplica};
use callboard_sim::verdict::trial::{Pace, Trial};
use callboard_sim::verdict::{
    AssessmentOptions, CommandFailureCause, FailedCommand, OfflineCause, RunEffects,
};
use callboard_sim::world::World;
use callboard_sim::world::reason::Reason;

use super::question::Attempt;
use super::{Fact, Inquiry, Proof, Standing};
use crate::reference::complaints::UsualCause;

/// The errors that a planned failover can give. No other message is worth a simulation.
const ERRORS_OF_FAILOVERS: [u16; 5] = [19456, 41005, 41125, 41131, 41142];
/// The error of a move with the cluster's tools, to a replica that is not ready for it.
const ERROR_OF_MOVE: u16 = 41134;

impl Inquiry<'_> {
    /// Judges each cause, and adds what only a simulated failover shows. `sql_error` is that of a message.
    pub fn judge_all<'c>(
        &self,
        causes: impl IntoIterator<Item = &'c UsualCause>,
        sql_error: Option<u16>,
    ) -> Vec<(&'c UsualCause, Standing<'_>)> {
        let mut judged = Vec::from_iter(causes.into_iter().map(|cause| (cause, self.judge(cause))));
        let proofs = match sql_error {
            Some(number) => self.simulate_error(number),
            None => self.simulate_complaint(),
        };

        let news = Vec::from_iter(proofs.into_iter().filter(|proof| !is_known(proof, &judged)));
        for proof in news {
            let other = UsualCause::of_simulated_failover();
            match judged
                .iter_mut()
                .filter(|(cause, _)| self.question.admits(cause))
                .find(|(cause, _)| stands_for(cause, &proof) || cause.id == other.id)
            {
                Some((_, Standing::Holds(proofs))) => proofs.push(proof),
                Some((_, standing)) => *standing = Standing::Holds(vec![proof]),
                None => judged.push((other, Standing::Holds(vec![proof]))),
            }
        }
        judged
    }

    fn simulate_error(&self, number: u16) -> Vec<Proof<'_>> {
        let is_move = number == ERROR_OF_MOVE;
        if !is_move && !ERRORS_OF_FAILOVERS.contains(&number) {
            return Vec::new();
        }

        let mut roles = self.roles();
        roles.retain(|role| self.estate.availability_group_in_role(*role).is_some());
        let mut refusals = self.try_planned_failovers(&roles, is_move);
        refusals.retain(|(_, _, failed)| {
            let obstacle = first_obstacle(failed).map(|unfit| unfit.obstacle);
            if is_move {
                obstacle.is_some_and(|obstacle| {
                    !obstacle.is_replica_unavailable() && obstacle >= FailoverObstacle::ManualFailoverMode
                })
            } else {
                failed.sql_error().or(obstacle.and_then(FailoverObstacle::sql_error)) == Some(number)
            }
        });
        refusals.into_iter().map(|refusal| self.prove_by_refusal(refusal)).collect()
    }

    fn simulate_complaint(&self) -> Vec<Proof<'_>> {
        let Some(attempt) = self.question.attempt() else { return Vec::new() };
        let mut roles = self.roles();
        roles.retain(|role| {
            !self.estate.groups[*role].core && !self.estate.groups[*role].is_available_storage
        });

        let mut proofs = Vec::new();
        if attempt != Attempt::Automatic {
            let refusals = self.try_planned_failovers(&roles, false);
            for refusal @ (role, ..) in &refusals {
                // An asynchronous DR replica explains nothing while another node could have been the target.
                let count = refusals.iter().filter(|(other, ..)| other == role).count();
                if attempt == Attempt::Planned || count == self.targets(*role).iter().count() {
                    proofs.push(self.prove_by_refusal(refusal.clone()));
                }
            }
        }
        if attempt != Attempt::Planned {
            roles.retain(|role| proofs.iter().all(|proof| proof.role != Some(*role)));
            proofs.extend(self.try_losses_of_owners(&roles));
        }
        proofs
    }

    /// Returns the nodes that the user named, or else all that are meant to take a role over.
    fn targets(&self, role: GroupId) -> NodeSet {
        let estate = self.estate;
        let all: NodeSet = match estate.availability_group_in_role(role) {
            Some(group) => {
                let view = AvailabilityGroupView { estate, world: self.world(), group };
                view.secondaries().map(|replica| view.replica_node(replica)).collect()
            }
            None => possible_owners(estate, role),
        };
        let owner = NodeSet::of(estate.groups[role].owner_node);
        let named = self.question.nodes.difference(owner);
        if named.is_empty() { all.difference(owner) } else { all.intersection(named) }
    }

    /// Tries all roles of a target at once. One refusal hides the later failures, so the others are tried again.
    fn try_planned_failovers(
        &self,
        roles: &[GroupId],
        is_move: bool,
    ) -> Vec<(GroupId, NodeId, FailedCommand)> {
        let estate = self.estate;
        let mut trial = Trial::new(estate.clone());
        let mut refusals = Vec::new();
        for node in estate.cluster.nodes.ids() {
            let mut open =
                Vec::from_iter(roles.iter().copied().filter(|role| self.targets(*role).contains(node)));
            while !open.is_empty() {
                let commands = Vec::from_iter(open.iter().map(|&role| {
                    match estate.availability_group_in_role(role).filter(|_| !is_move) {
                        Some(group) => Action::Failover {
                            availability_group: group.resource,
                            to: Some(node),
                            allow_data_loss: false,
                        },
                        None => Action::Move { group: role, to: Some(node) },
                    }
                }));
                let effects = certain_effects(&mut trial, &commands);
                let failed = Vec::from_iter(open.iter().filter_map(|&role| {
                    Some((role, node, effects.for_role(estate, role).failed_commands.pop()?))
                }));
                open.retain(|role| !failed.is_empty() && failed.iter().all(|(other, ..)| other != role));
                refusals.extend(failed);
            }
        }
        refusals
    }

    fn try_losses_of_owners(&self, roles: &[GroupId]) -> Vec<Proof<'_>> {
        let estate = self.estate;
        let owners: NodeSet = roles.iter().map(|role| estate.groups[*role].owner_node).collect();
        let mut trial = Trial::new(estate.clone());
        let mut proofs = Vec::new();
        for owner in owners.iter() {
            for lost in certain_effects(&mut trial, &[Action::NodePowerOff(owner)]).roles_left_offline {
                let role = lost.impact.role;
                if roles.contains(&role) && estate.groups[role].owner_node == owner {
                    proofs.extend(lost.cause.and_then(|cause| self.prove_by_outage(role, cause)));
                }
            }
        }
        proofs
    }

    fn prove_by_outage(&self, role: GroupId, cause: OfflineCause) -> Option<Proof<'_>> {
        if let OfflineCause::AvailabilityGroupDown(outage) = &cause
            && let GroupOutageCause::NoFailoverTarget(unfit) = &outage.cause
            && !unfit.is_empty()
        {
            // The manual mode of a third replica explains nothing while another is meant to take over by itself.
            let targets = unfit.iter().filter(|replica| self.targets(role).contains(replica.node));
            let nearest =
                targets.min_by_key(|one| !self.estate.replicas[one.replica].modes.is_automatic())?;
            return Some(self.prove_by_obstacle(*nearest));
        }
        Some(Proof::of_role(Fact::StaysOffline(role, cause), role))
    }

    fn prove_by_refusal(&self, (role, node, failed): (GroupId, NodeId, FailedCommand)) -> Proof<'_> {
        match first_obstacle(&failed) {
            Some(unfit) => self.prove_by_obstacle(unfit),
            None => Proof::of_role(Fact::Refused(role, node, failed), role),
        }
    }

    fn prove_by_obstacle(&self, unfit: IneligibleReplica) -> Proof<'_> {
        let is_asynchronous = matches!(
            unfit.obstacle,
            FailoverObstacle::AsynchronousCommit | FailoverObstacle::AsynchronousCommitOnPrimary
        );
        let limit = self.mode_limit(unfit.replica, false).filter(|_| is_asynchronous);
        Proof::of_replica(Fact::Obstacle(unfit, limit), self.estate, unfit.replica)
    }

    /// Returns why SQL Server would not let a replica and the primary be synchronous, or automatic too. For the
    /// primary itself, any secondary would do as the partner.
    pub(super) fn mode_limit(&self, replica: ReplicaId, is_automatic: bool) -> Option<Reason> {
        let estate = self.estate;
        let group = estate.availability_group(estate.replicas[replica].availability_group)?;
        let view = AvailabilityGroupView { estate, world: self.world(), group };
        let mut changes = vec![ModeChange::Availability(AvailabilityMode::SynchronousCommit)];
        changes.extend(is_automatic.then_some(ModeChange::Failover(FailoverMode::Automatic)));

        let partners = view.secondaries().filter(|partner| replica == view.primary() || *partner == replica);
        let limits =
            partners.map(|partner| view.check_mode_changes(&[view.primary(), partner], &changes).err());
        limits.collect::<Option<Vec<Reason>>>()?.pop()
    }

    fn world(&self) -> &World {
        self.world.get_or_init(|| World::unscripted(&Scenario::without_script(self.estate.clone())))
    }
}

/// Returns no effects if they rest on chance or on a fact that was not read.
fn certain_effects(trial: &mut Trial, actions: &[Action]) -> RunEffects {
    trial.set_up(actions, Pace::Together);
    let options = AssessmentOptions { skips_further_failures: true, ..AssessmentOptions::default() };
    let (_, assessment) = trial.assess(options);
    let is_certain = !assessment.is_harm_uncertain && assessment.deciding_random_choice.is_none();
    if is_certain { assessment.effects } else { RunEffects::default() }
}

fn first_obstacle(failed: &FailedCommand) -> Option<IneligibleReplica> {
    let Some(CommandFailureCause::ReplicaState(refusal)) = &failed.cause else { return None };
    refusal
        .ineligible_replicas
        .first()
        .copied()
        .filter(|_| refusal.sql_server_reason != Some(Reason::QuorumWasForced))
}

fn stands_for(cause: &UsualCause, proof: &Proof<'_>) -> bool {
    matches!(&proof.fact, Fact::Obstacle(unfit, _) if cause.obstacles.iter().any(|name| name == unfit.obstacle.name()))
}

/// Whether the checkup has found the same, and so has the deeper cause and a tried fix. An obstacle must be found
/// under its own cause. Any other failure is explained by whatever holds for its role.
fn is_known(simulated: &Proof<'_>, judged: &[(&UsualCause, Standing<'_>)]) -> bool {
    let mut found =
        judged.iter().flat_map(|(cause, standing)| standing.proofs().iter().map(move |proof| (cause, proof)));
    found.any(|(cause, proof)| {
        let is_same = if let Fact::Obstacle(unfit, _) = simulated.fact {
            let is_of_primary = matches!(
                unfit.obstacle,
                FailoverObstacle::ManualFailoverModeOnPrimary | FailoverObstacle::AsynchronousCommitOnPrimary
            );
            stands_for(cause, simulated)
                && (is_of_primary || proof.nodes.is_empty() || proof.nodes.contains(unfit.node))
        } else {
            true
        };
        is_same && proof.role.is_none_or(|role| simulated.role == Some(role))
    })
}
