//! Decides which problems of an estate caused the harm of one run.
//!
//! That a problem concerns a harmed role is not enough: a missing job does not stop a cluster. Each harm is
//! reduced to its mechanism, and a problem is a cause only if it was seen to do harm by the same one.

use std::collections::BTreeSet;
use std::mem::{Discriminant, discriminant};

use callboard_sim::decisions::availability::fitness::Unfitness;
use callboard_sim::impact::readiness::Objection;
use callboard_sim::impact::{Gap, SideEffect};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeSet, ReplicaId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::verdict::availability::{FailoverObstacle, GroupOutageCause, IneligibleReplica};
use callboard_sim::verdict::diagnosis::{Consequence, UnfitTarget, lost_nodes};
use callboard_sim::verdict::{
    Assessment, ClusterStop, CommandFailure, CommandFailureCause, FailedCommand, HarmKind, HarmedObject,
    OfflineCause, ResourceFailure, RunEffects,
};
use callboard_sim::world::reason::Reason;
use callboard_sim::world::{Machine, World};
use callboard_validator::rule::{Implication, RuleEffect};

use super::{Problem, Symptom, WrongSetting, is_primary};
use crate::findings::role_of_finding;

/// The part that a problem has in a run.
#[derive(Debug, PartialEq, Eq)]
pub enum Involvement {
    /// It causes these harms.
    Cause(Vec<HarmKey>),
    /// It causes nothing here, but concerns what is harmed, so it can get in the way of the recovery.
    Complication,
    /// It is broken before the run.
    AlreadyBroken,
    Unrelated,
}

/// A harm with its mechanism. Objects go by name, because the model of a checkup can number them differently.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum HarmKey {
    /// The cluster stops once these nodes are off.
    QuorumLoss(BTreeSet<String>),
    /// A role stays offline, or cannot move.
    Outage(String, Mechanism),
    /// A service loads the wrong configuration.
    WrongConfiguration(String),
    /// A role is Online on a replica that lacks what it needs.
    NotWorking {
        role: String,
        server: String,
    },
    BrokenChain(String),
    RefusedClient,
}

/// The way in which a role is kept from running.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Mechanism {
    NoPossibleOwner,
    AntiAffinity,
    FailoverThreshold,
    ResourceFails(String, Discriminant<Reason>),
    Replica(String, FailoverObstacle),
    OfGroup(Discriminant<GroupOutageCause>),
    Other(Discriminant<OfflineCause>),
}

/// The harms of a run, in any random outcome.
#[derive(Default)]
pub struct RunHarms {
    keys: Vec<HarmKey>,
    /// The roles that are harmed, or whose recovery needs another replica.
    roles: BTreeSet<String>,
    /// The roles that the run acts on or interrupts; `None` if it concerns the whole cluster.
    scope: Option<BTreeSet<String>>,
    interrupted: BTreeSet<String>,
    /// The roles that the run touches, and leaves as broken as they were.
    still_broken: BTreeSet<String>,
}

impl RunHarms {
    /// `end` is the state after the run.
    pub fn new(estate: &Estate, assessment: &Assessment, end: &World) -> RunHarms {
        let names = Names(estate);
        let chance = assessment.deciding_random_choice.as_ref();
        let mut outcomes = vec![(&assessment.effects, end)];
        outcomes.extend(assessment.wait.iter().map(|wait| (&wait.unrepaired.effects, &wait.state)));
        if let Some(worse) = chance.and_then(|chance| chance.harmful_outcome_effects.as_ref()) {
            outcomes.push((worse, end));
        }
        let remaining = assessment.remaining_defects.iter().filter_map(|defect| defect.role(estate));
        let mut harms = RunHarms {
            still_broken: remaining.map(|role| names.role(role)).collect(),
            ..RunHarms::default()
        };
        for (effects, end) in outcomes {
            let objects = effects.harmed_objects(estate);
            let stops = effects.cluster_stop == Some(ClusterStop::StillDownAtEnd);
            for object in objects {
                match object {
                    // No setting is to blame for two clusters.
                    HarmedObject::Cluster if !stops => {}
                    HarmedObject::Cluster => {
                        let nodes = estate.cluster.nodes.pairs();
                        let lost = nodes
                            .filter(|(id, node)| node.starts_up && end.nodes[*id].machine == Machine::Off);
                        harms.keys.push(names.quorum_loss(lost.map(|(id, _)| id).collect()));
                    }
                    // Without quorum every role is offline, but only a group has a replica to go on with.
                    HarmedObject::Role(role)
                        if stops && estate.availability_group_in_role(role).is_none() => {}
                    HarmedObject::Role(role) | HarmedObject::CommittedData(role) => {
                        harms.roles.insert(names.role(role));
                    }
                    HarmedObject::Client(_) => harms.keys.push(HarmKey::RefusedClient),
                    HarmedObject::FailedCommand => {}
                }
            }
            harms.keys.extend(names.of_run(effects));
        }
        harms
    }

    /// Narrows a run to the roles that it acts on or interrupts, if all of its `targets` are roles.
    pub fn acting_on(self, estate: &Estate, targets: &[Object], interrupted: &BTreeSet<GroupId>) -> RunHarms {
        let names = Names(estate);
        let asked = targets.iter().map(|one| if let Object::Group(role) = one { Some(role) } else { None });
        let scope: Option<BTreeSet<String>> =
            asked.chain(interrupted.iter().map(Some)).map(|role| Some(names.role(*role?))).collect();
        let interrupted = interrupted.iter().map(|role| names.role(*role)).collect();
        RunHarms { scope: scope.filter(|_| !targets.is_empty()), interrupted, ..self }
    }

    pub fn interrupts(&self, role: &str) -> bool {
        self.interrupted.contains(role)
    }

    /// Returns whether a problem is an older outage for which the run gets its no.
    pub fn is_decided_by(&self, estate: &Estate, problem: &Problem) -> bool {
        let noticed = problem.lead().defect(estate).filter(|defect| defect.is_noticed_by_clients(estate));
        noticed
            .and(problem.lead().role(estate))
            .is_some_and(|role| self.still_broken.contains(&estate.groups[role].name))
    }

    /// Returns true if the run does no harm, and the problem shows only in roles that the run leaves alone.
    pub fn is_beside(&self, estate: &Estate, problem: &Problem) -> bool {
        let Some(scope) = self.scope.as_ref().filter(|_| self.keys.is_empty()) else { return false };
        let mut roles = problem.symptoms.iter().map(|one| one.role(estate).map(|role| &estate.groups[role]));
        roles.all(|role| role.is_some_and(|role| !role.core && !scope.contains(&role.name)))
    }

    /// `estate` is the model of the checkup that found the problem.
    pub fn involvement(&self, estate: &Estate, problem: &Problem) -> Involvement {
        if matches!(problem.lead(), Symptom::Defect(_)) {
            return Involvement::AlreadyBroken;
        }
        let known: Vec<HarmKey> =
            problem.symptoms.iter().flat_map(|one| Names(estate).of_symptom(one)).collect();
        let is_harmed = match problem.lead().victim(estate) {
            Some(HarmedObject::Cluster) => self.keys.iter().any(|key| matches!(key, HarmKey::QuorumLoss(_))),
            Some(HarmedObject::Role(role) | HarmedObject::CommittedData(role)) => {
                self.roles.contains(&estate.groups[role].name)
            }
            _ => false,
        };
        let involvement = judge(&self.keys, &known, is_harmed);
        if problem.is_broken_now() && !matches!(involvement, Involvement::Cause(_)) {
            Involvement::AlreadyBroken
        } else {
            involvement
        }
    }
}

/// Compares the harms of a run with those that a problem is known to do.
fn judge(of_run: &[HarmKey], of_problem: &[HarmKey], has_harmed_victim: bool) -> Involvement {
    let explains = |known: &HarmKey, seen: &HarmKey| match (known, seen) {
        // A fix for the loss of one node says nothing about the loss of two.
        (HarmKey::QuorumLoss(known), HarmKey::QuorumLoss(seen)) => seen.is_subset(known),
        _ => known == seen,
    };
    let caused = of_run.iter().filter(|seen| of_problem.iter().any(|known| explains(known, seen)));
    let caused: Vec<HarmKey> = caused.cloned().collect();
    if !caused.is_empty() {
        Involvement::Cause(caused)
    } else if has_harmed_victim {
        Involvement::Complication
    } else {
        Involvement::Unrelated
    }
}

pub(super) fn have_same_mechanism(estate: &Estate, one: &Symptom, other: &Symptom) -> bool {
    let known = Names(estate).of_symptom(one);
    Names(estate).of_symptom(other).iter().any(|key| known.contains(key))
}

pub fn is_quorum_loss(cause: &OfflineCause) -> bool {
    match cause {
        OfflineCause::AvailabilityGroupDown(outage) => outage.cause == GroupOutageCause::NoQuorum,
        other => matches!(other, OfflineCause::NoQuorum),
    }
}

/// Translates the results about one model into keys.
#[derive(Clone, Copy)]
struct Names<'a>(&'a Estate);

impl Names<'_> {
    fn of_run(self, effects: &RunEffects) -> Vec<HarmKey> {
        let mut keys = Vec::new();
        for lost in &effects.roles_left_offline {
            keys.extend(lost.cause.iter().flat_map(|cause| self.of_offline_cause(lost.impact.role, cause)));
        }
        keys.extend(effects.failed_commands.iter().flat_map(|failed| self.of_failed_command(failed)));
        keys.extend(effects.failed_starts.iter().map(|failure| self.resource_failure(failure)));
        keys.extend(
            effects.lasting_consequences.wrong_starts.keys().map(|one| self.wrong_configuration(*one)),
        );
        let groups = &effects.availability_group_effects;
        for one in groups.side_effects.iter().chain(&groups.passing_side_effects) {
            if let SideEffect::NotWorking(gaps) = &one.effect {
                keys.extend(self.not_working(self.0.resources[one.availability_group].group, gaps));
            }
        }
        let moved = effects.broken_call_chains().flat_map(|change| &change.moved_roles);
        keys.extend(moved.map(|role| HarmKey::BrokenChain(self.role(*role))));
        keys
    }

    fn of_symptom(self, symptom: &Symptom) -> Vec<HarmKey> {
        match symptom {
            Symptom::Harm(fault, harm) => self.of_consequence(lost_nodes(self.0, fault), harm),
            Symptom::BrokenPromise(breach) => {
                let lost = breach.faults.iter().flat_map(|fault| lost_nodes(self.0, fault).iter()).collect();
                breach.consequences.iter().flat_map(|harm| self.of_consequence(lost, harm)).collect()
            }
            Symptom::UnfitTarget(target) => Vec::from_iter(self.of_unfit_target(target)),
            Symptom::Incomplete(replica) => Vec::from_iter(self.not_working(replica.role, &replica.gaps)),
            // A role that no node can own is offline from the start, so no fault shows it.
            Symptom::Finding(finding) if finding.implies(Implication::NoPossibleOwner) => Vec::from_iter(
                role_of_finding(self.0, finding).map(|role| self.outage(role, Mechanism::NoPossibleOwner)),
            ),
            // SSIS can be misconfigured on every node, or only after a failback, which no single fault shows.
            Symptom::Finding(finding) if finding.effect() == RuleEffect::WrongConfiguration => {
                self.0.intended.iter().map(|ssis| self.wrong_configuration(ssis.resource)).collect()
            }
            Symptom::Setting(setting) => self.of_setting(*setting),
            Symptom::Finding(_) | Symptom::Defect(_) | Symptom::Unsupported(..) => Vec::new(),
        }
    }

    fn of_setting(self, setting: WrongSetting) -> Vec<HarmKey> {
        use FailoverObstacle::*;
        let estate = self.0;
        let HarmedObject::Role(role) = setting.victim(estate) else { return Vec::new() };
        let replicas = estate.availability_group_in_role(role).map_or(&[][..], |group| &group.replicas);
        // The mode of the primary is an obstacle to each secondary.
        let of_mode = |id, own, of_primary| {
            if is_primary(estate, id) {
                replicas.iter().map(|other| self.replica(*other, of_primary)).collect()
            } else {
                vec![self.replica(id, own)]
            }
        };
        match setting {
            WrongSetting::ManualFailover(id) => of_mode(id, ManualFailoverMode, ManualFailoverModeOnPrimary),
            WrongSetting::Asynchronous(id) => of_mode(id, AsynchronousCommit, AsynchronousCommitOnPrimary),
            WrongSetting::NotPossibleOwner(_, node) => {
                let barred = replicas.iter().find(|id| estate.replica_nodes(**id).contains(node));
                vec![barred.map_or_else(
                    || self.outage(role, Mechanism::NoPossibleOwner),
                    |id| self.replica(*id, NotAPossibleOwner),
                )]
            }
            WrongSetting::AntiAffinity(_) => vec![self.outage(role, Mechanism::AntiAffinity)],
            WrongSetting::RequiredSecondaries(..)
            | WrongSetting::NoAutoStart(_)
            | WrongSetting::DiskOnly
            | WrongSetting::NoVote(_)
            | WrongSetting::NoWitness
            | WrongSetting::WitnessOnNode => Vec::new(),
        }
    }

    fn of_consequence(self, lost: NodeSet, harm: &Consequence) -> Vec<HarmKey> {
        match (harm.victim, harm) {
            (HarmedObject::Cluster, _) => vec![self.quorum_loss(lost)],
            (HarmedObject::Client(_), _) => vec![HarmKey::RefusedClient],
            (_, Consequence { wrong_start: Some((service, _)), .. }) => {
                vec![self.wrong_configuration(*service)]
            }
            // Of the replicas that don't take over, the first is the one that was meant to.
            (HarmedObject::Role(role), Consequence { cause: Some(cause), .. }) => {
                self.of_offline_cause(role, cause).into_iter().take(1).collect()
            }
            (HarmedObject::Role(role), Consequence { kind: HarmKind::NotWorking, gaps, .. }) => {
                Vec::from_iter(self.not_working(role, gaps))
            }
            (HarmedObject::Role(role), Consequence { chain: Some(_), .. }) => {
                vec![HarmKey::BrokenChain(self.role(role))]
            }
            _ => Vec::new(),
        }
    }

    fn of_unfit_target(self, target: &UnfitTarget) -> Option<HarmKey> {
        match &target.objection {
            Some(Objection::Unfit(replica, why)) => {
                let obstacle = match why {
                    Unfitness::NoListenerAddress => FailoverObstacle::NoListenerAddress,
                    Unfitness::NoPermissions => FailoverObstacle::SystemAccountLacksPermissions,
                    Unfitness::NotPossibleOwner(_) => FailoverObstacle::NotAPossibleOwner,
                };
                Some(self.replica(*replica, obstacle))
            }
            Some(Objection::WrongConfiguration(service)) => Some(self.wrong_configuration(*service)),
            _ => target.failure.as_ref().map(|failure| self.resource_failure(failure)),
        }
    }

    fn of_offline_cause(self, role: GroupId, cause: &OfflineCause) -> Vec<HarmKey> {
        let mechanism = match cause {
            _ if is_quorum_loss(cause) => return Vec::new(),
            OfflineCause::NoPossibleOwner(_) => Mechanism::NoPossibleOwner,
            OfflineCause::BlockedByAntiAffinity => Mechanism::AntiAffinity,
            OfflineCause::FailoverThresholdReached { failure, .. } => {
                return vec![self.resource_failure(failure), self.outage(role, Mechanism::FailoverThreshold)];
            }
            OfflineCause::ResourcesFailed { failure, .. } | OfflineCause::KeepsFailing { failure, .. } => {
                return vec![self.resource_failure(failure)];
            }
            OfflineCause::AvailabilityGroupDown(outage) => match &outage.cause {
                GroupOutageCause::NoFailoverTarget(unfit) if !unfit.is_empty() => {
                    return self.replicas(unfit);
                }
                GroupOutageCause::FailoverThresholdReached { .. } => Mechanism::FailoverThreshold,
                other => Mechanism::OfGroup(discriminant(other)),
            },
            other => Mechanism::Other(discriminant(other)),
        };
        vec![self.outage(role, mechanism)]
    }

    fn of_failed_command(self, failed: &FailedCommand) -> Vec<HarmKey> {
        let mechanism = match &failed.cause {
            Some(CommandFailureCause::ResourceFailed(failure)) => {
                return vec![self.resource_failure(failure)];
            }
            Some(CommandFailureCause::ReplicaState(refusal)) => {
                return self.replicas(&refusal.ineligible_replicas);
            }
            Some(CommandFailureCause::BlockedByAntiAffinity) => Mechanism::AntiAffinity,
            Some(
                CommandFailureCause::NotAPossibleOwner(..)
                | CommandFailureCause::RecordedInTrace(Reason::NoEligibleNode | Reason::TargetNotEligible),
            ) => Mechanism::NoPossibleOwner,
            _ => return Vec::new(),
        };
        match failed.failure {
            CommandFailure::Refused(_, Object::Group(role)) | CommandFailure::DrainFailed(role) => {
                vec![self.outage(role, mechanism)]
            }
            _ => Vec::new(),
        }
    }

    fn role(self, role: GroupId) -> String {
        self.0.groups[role].name.clone()
    }

    fn outage(self, role: GroupId, mechanism: Mechanism) -> HarmKey {
        HarmKey::Outage(self.role(role), mechanism)
    }

    fn quorum_loss(self, lost: NodeSet) -> HarmKey {
        HarmKey::QuorumLoss(lost.iter().map(|node| self.0.cluster.nodes[node].name.clone()).collect())
    }

    fn wrong_configuration(self, service: ResourceId) -> HarmKey {
        HarmKey::WrongConfiguration(self.0.resources[service].name.clone())
    }

    fn not_working(self, role: GroupId, gaps: &[Gap]) -> Option<HarmKey> {
        gaps.first().map(|gap| HarmKey::NotWorking { role: self.role(role), server: gap.replica.clone() })
    }

    fn resource_failure(self, failure: &ResourceFailure) -> HarmKey {
        let resource = &self.0.resources[failure.resource];
        self.outage(
            resource.group,
            Mechanism::ResourceFails(resource.name.clone(), discriminant(&failure.reason)),
        )
    }

    fn replicas(self, unfit: &[IneligibleReplica]) -> Vec<HarmKey> {
        unfit.iter().map(|one| self.replica(one.replica, one.obstacle)).collect()
    }

    fn replica(self, replica: ReplicaId, obstacle: FailoverObstacle) -> HarmKey {
        let replica = &self.0.replicas[replica];
        let role = self.0.resources[replica.availability_group].group;
        self.outage(role, Mechanism::Replica(replica.server_name.clone(), obstacle))
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_problem_is_a_cause_only_of_harm_with_its_own_mechanism() {
        use FailoverObstacle::{AsynchronousCommit, ManualFailoverMode, NodeDown};
        let quorum =
            |nodes: &[&str]| HarmKey::QuorumLoss(nodes.iter().map(|&node| node.to_owned()).collect());
        let outage = |role: &str, mechanism| HarmKey::Outage(role.to_owned(), mechanism);
        let replica =
            |server: &str, obstacle| outage("Shop", Mechanism::Replica(server.to_owned(), obstacle));
        let gap = |server: &str| HarmKey::NotWorking { role: "Shop".to_owned(), server: server.to_owned() };
        for (of_run, of_problem, is_cause) in [
            (quorum(&["N1"]), quorum(&["N1"]), true),
            (quorum(&["N1", "N2"]), quorum(&["N1"]), false),
            (quorum(&["N1", "N2"]), gap("DR1"), false),
            (gap("DR1"), gap("DR1"), true),
            (gap("N2"), gap("DR1"), false),
            (replica("DR1", AsynchronousCommit), gap("DR1"), false),
            (replica("N2", ManualFailoverMode), replica("N2", ManualFailoverMode), true),
            (replica("N2", NodeDown), replica("N2", ManualFailoverMode), false),
            (outage("Files", Mechanism::NoPossibleOwner), outage("Shop", Mechanism::NoPossibleOwner), false),
        ] {
            let seen = [of_run];
            let known = [of_problem];
            for (is_harmed, otherwise) in [(true, Involvement::Complication), (false, Involvement::Unrelated)]
            {
                let expected = if is_cause { Involvement::Cause(seen.to_vec()) } else { otherwise };
                assert_eq!(judge(&seen, &known, is_harmed), expected, "{seen:?} by {known:?}");
            }
        }
    }
}
