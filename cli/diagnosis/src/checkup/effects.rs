//! Decides which wrong facts explain an effect, such as an outage.

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{ClientId, GroupId, ResourceId};
use callboard_sim::verdict::availability::{FailoverObstacle, GroupOutageCause};
use callboard_sim::verdict::diagnosis::Consequence;
use callboard_sim::verdict::diagnosis::grid::Grid;
use callboard_sim::verdict::{HarmKind, HarmedObject, OfflineCause, ResourceFailure};
use callboard_sim::world::reason::Reason;
use callboard_validator::finding::{Finding, Severity, Subject};
use callboard_validator::rule::{Implication, RuleEffect};
use callboard_validator::words::names::same_name;

use super::attribution::have_same_mechanism;
use super::{Symptom, WrongSetting};
use crate::findings::{is_problem, role_of_finding};

/// Returns whether a finding says that something stops or has nowhere to go, for any of several reasons.
pub(super) fn reports_effect(finding: &Finding) -> bool {
    finding.effect() == RuleEffect::Offline
        || finding.implies(Implication::QuorumLoss)
        || finding.implies(Implication::NoFailoverTarget) && !is_problem(finding)
}

/// How well a fact explains an effect.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fit {
    Unrelated,
    /// It would have that effect too.
    Possible,
    /// It is what the simulation ran into.
    Exact,
}

impl Fit {
    fn possible_if(holds: bool) -> Fit {
        if holds { Fit::Possible } else { Fit::Unrelated }
    }
}

/// Returns the identity that an effect has while no fact explains it.
pub(super) fn identify(estate: &Estate, effect: &Symptom) -> Option<CauseId> {
    let role = |kind, role| CauseId::new(kind).of(&estate.groups[role].name);
    Some(match effect {
        Symptom::Harm(_, Consequence { wrong_start: Some((service, _)), .. }) => {
            wrong_configuration(estate, *service)
        }
        Symptom::Harm(_, harm) => match (harm.kind, harm.victim) {
            (HarmKind::NotWorking, _) => return None,
            (HarmKind::ChainBreaks, _) => CauseId::new(CauseKind::Authentication),
            (_, HarmedObject::Role(id)) => role(CauseKind::Outage, id),
            (_, HarmedObject::CommittedData(id)) => role(CauseKind::DataLoss, id),
            (_, HarmedObject::Client(client)) => {
                CauseId::new(CauseKind::Refusal).of(&estate.clients[client].name)
            }
            (_, HarmedObject::Cluster | HarmedObject::FailedCommand) => CauseId::new(CauseKind::Quorum),
        },
        Symptom::BrokenPromise(breach) => {
            CauseId::new(CauseKind::Promise).of(&estate.promises[breach.promise].text)
        }
        Symptom::UnfitTarget(target) => match target.objection {
            Some(Objection::WrongConfiguration(service)) => wrong_configuration(estate, service),
            Some(Objection::ClientsRefused) => CauseId::new(CauseKind::Authentication),
            _ => role(CauseKind::Takeover, target.role).on(&estate.cluster.nodes[target.node].name),
        },
        Symptom::Finding(finding) if finding.effect() == RuleEffect::Offline => {
            CauseId::new(CauseKind::Offline).of(&finding.object)
        }
        Symptom::Finding(finding) if finding.implies(Implication::QuorumLoss) => {
            CauseId::new(CauseKind::Quorum)
        }
        Symptom::Finding(finding) => role(CauseKind::Outage, role_of_finding(estate, finding)?),
        Symptom::Defect(_) | Symptom::Incomplete(_) | Symptom::Setting(_) | Symptom::Unsupported(..) => {
            return None;
        }
    })
}

pub(super) fn wrong_configuration(estate: &Estate, service: ResourceId) -> CauseId {
    CauseId::new(CauseKind::Configuration).of(&estate.resources[service].name)
}

/// Returns the failover cluster instance that has the primary replica of the group in a role.
pub(super) fn clustered_primary(estate: &Estate, role: GroupId) -> Option<ResourceId> {
    match estate.replicas[estate.availability_group_in_role(role)?.initial_primary].instance {
        ReplicaInstance::Clustered(instance) => Some(instance),
        ReplicaInstance::StandAlone(_) => None,
    }
}

/// Returns the role of the instance that a harmed group waits for, since no other replica takes over from one (`ag:AG-92`).
pub(super) fn awaited_role(estate: &Estate, harm: &Consequence) -> Option<HarmedObject> {
    let Some(OfflineCause::AvailabilityGroupDown(outage)) = &harm.cause else { return None };
    let instance = clustered_primary(estate, estate.resources[outage.availability_group].group)?;
    matches!(outage.cause, GroupOutageCause::NoFailoverTarget(_))
        .then_some(HarmedObject::Role(estate.resources[instance].group))
}

/// A symptom that states wrong facts, with what its comparison with many effects needs.
pub(crate) struct Suspect<'a> {
    pub(crate) symptom: &'a Symptom,
    pub(super) victim: Option<HarmedObject>,
    pub(super) effect: RuleEffect,
}

impl<'a> Suspect<'a> {
    pub(crate) fn among(
        estate: &Estate,
        symptoms: impl IntoIterator<Item = &'a Symptom>,
    ) -> Vec<Suspect<'a>> {
        let facts = symptoms.into_iter().filter(|one| !one.is_effect(estate));
        facts
            .map(|symptom| Suspect {
                symptom,
                victim: symptom.victim(estate),
                effect: symptom.finding().map_or(RuleEffect::None, Finding::effect),
            })
            .collect()
    }

    /// Returns whether it keeps its victim from running on some node.
    fn stops_failover(&self) -> bool {
        match self.symptom {
            Symptom::Setting(_) => true,
            Symptom::UnfitTarget(_) => self.symptom.unserved().is_none(),
            Symptom::Finding(finding) => {
                finding.implies(Implication::NoFailoverTarget) || self.has(CauseKind::NoService)
            }
            Symptom::Defect(_)
            | Symptom::Harm(..)
            | Symptom::BrokenPromise(_)
            | Symptom::Incomplete(_)
            | Symptom::Unsupported(..) => false,
        }
    }

    /// Returns whether its victim would not run or not work after a failover.
    pub(super) fn spoils_failover(&self) -> bool {
        self.stops_failover()
            || !self.symptom.gaps().is_empty()
            || matches!(self.effect, RuleEffect::NoStart | RuleEffect::OlderRelease)
    }

    fn has(&self, kind: CauseKind) -> bool {
        self.symptom
            .finding()
            .is_some_and(|finding| finding.stated_causes.iter().any(|cause| cause.kind == kind))
    }

    pub(crate) fn fit(&self, estate: &Estate, effect: &Symptom) -> Fit {
        if self.shares_service_with(estate, effect) {
            return Fit::Exact;
        }
        if self.is_about_other_client(estate, effect) {
            return Fit::Unrelated;
        }

        let fit = match effect {
            Symptom::Harm(_, harm) => self.fit_to_harm(estate, harm),
            Symptom::BrokenPromise(breach) => breach
                .consequences
                .iter()
                .map(|harm| self.fit_to_harm(estate, harm))
                .max()
                .unwrap_or(Fit::Unrelated),
            Symptom::UnfitTarget(target) => Fit::possible_if(
                self.victim == Some(HarmedObject::Role(target.role))
                    && match (&target.objection, target.failure) {
                        (Some(Objection::WrongConfiguration(_)), _) => {
                            self.effect == RuleEffect::WrongConfiguration
                        }
                        (Some(Objection::Unfit(..)), _) | (_, Some(_)) => {
                            self.effect == RuleEffect::NoStart || self.has(CauseKind::NoService)
                        }
                        (_, None) => {
                            matches!(self.effect, RuleEffect::Refusal | RuleEffect::WrongConfiguration)
                        }
                    },
            ),
            Symptom::Finding(finding) => {
                let can_cause = if finding.effect() == RuleEffect::Offline {
                    self.effect == RuleEffect::NoStart
                        && self.symptom.finding().is_some_and(|own| own.severity == Severity::Error)
                } else {
                    self.stops_failover()
                };
                Fit::possible_if(can_cause && self.victim == effect.victim(estate))
            }
            Symptom::Defect(_) | Symptom::Incomplete(_) | Symptom::Setting(_) | Symptom::Unsupported(..) => {
                Fit::Unrelated
            }
        };
        if fit == Fit::Possible
            && have_same_mechanism(estate, self.symptom, effect)
            && !self.is_behind_other_flaw(effect)
        {
            Fit::Exact
        } else {
            fit
        }
    }

    /// Of two resources for one SSIS service, the one that comes second fails, whichever the finding names.
    fn shares_service_with(&self, estate: &Estate, effect: &Symptom) -> bool {
        self.symptom.finding().is_some_and(|one| one.implies(Implication::SharedService))
            && failed_start(effect).is_some_and(|failure| estate.intended_config(failure.resource).is_some())
    }

    /// A mistake of one client does not explain why others are refused.
    fn is_about_other_client(&self, estate: &Estate, effect: &Symptom) -> bool {
        let Some(own) = self.symptom.finding().and_then(|one| one.name_of(Subject::Client)) else {
            return false;
        };
        let refused = refused_clients(estate, effect);
        !refused.is_empty() && !refused.iter().any(|client| same_name(&estate.clients[*client].name, own))
    }

    /// A start ends at its first flaw, which is then the one that the simulation ran into.
    fn is_behind_other_flaw(&self, effect: &Symptom) -> bool {
        let (Symptom::UnfitTarget(target), Symptom::Harm(..), Some(failure)) =
            (self.symptom, effect, failed_start(effect))
        else {
            return false;
        };
        target
            .objection
            .as_ref()
            .and_then(Objection::flaw)
            .is_some_and(|own| failure.reason != (Reason::CannotStart { flaw: own.kind }))
    }

    fn fit_to_harm(&self, estate: &Estate, harm: &Consequence) -> Fit {
        let has_same_victim = self.victim == Some(harm.victim);
        match harm.kind {
            HarmKind::ClientRefused
                if harm.unserved.zip(self.symptom.unserved()).is_some_and(|(a, b)| a.node == b.node) =>
            {
                Fit::Exact
            }
            HarmKind::ClientRefused if self.effect == RuleEffect::Refusal && harm.unserved.is_none() => {
                Fit::Exact
            }
            HarmKind::ClientRefused => {
                Fit::possible_if(matches!(self.effect, RuleEffect::Refusal | RuleEffect::WrongConfiguration))
            }
            // A finding about a file or a node does not say which of several SSIS roles it concerns.
            HarmKind::WrongConfiguration => Fit::possible_if(
                self.effect == RuleEffect::WrongConfiguration
                    && (has_same_victim
                        || self.symptom.finding().is_some_and(|one| role_of_finding(estate, one).is_none())),
            ),
            HarmKind::NotWorking => {
                Fit::possible_if(has_same_victim && self.symptom.gaps().first() == harm.gaps.first())
            }
            HarmKind::ClusterStops | HarmKind::RoleOffline
                if has_same_victim || self.victim.is_some() && self.victim == awaited_role(estate, harm) =>
            {
                if self.is_named_by(estate, harm.cause.as_ref()) {
                    Fit::Exact
                } else {
                    Fit::possible_if(self.stops_failover() || self.effect == RuleEffect::NoStart)
                }
            }
            _ => Fit::Unrelated,
        }
    }

    /// Covers the reasons for an outage that `attribution` has no mechanism of a fact for.
    fn is_named_by(&self, estate: &Estate, cause: Option<&OfflineCause>) -> bool {
        use WrongSetting::{DiskOnly, NoVote, NoWitness, RequiredSecondaries};
        match cause {
            None => matches!(self.symptom, Symptom::Setting(DiskOnly | NoVote(_) | NoWitness)),
            Some(OfflineCause::AvailabilityGroupDown(outage)) => match &outage.cause {
                GroupOutageCause::TooFewSynchronizedSecondaries { .. } => {
                    matches!(self.symptom, Symptom::Setting(RequiredSecondaries(..)))
                }
                GroupOutageCause::FailoverThresholdReached { .. } => {
                    self.effect == RuleEffect::FailoverThreshold
                }
                GroupOutageCause::NoFailoverTarget(unfit) => {
                    self.effect == RuleEffect::OlderRelease
                        && unfit.iter().any(|one| one.obstacle == FailoverObstacle::OlderRelease)
                }
                GroupOutageCause::NoQuorum | GroupOutageCause::ForcedQuorum => false,
            },
            Some(
                OfflineCause::ResourcesFailed { failure, .. }
                | OfflineCause::KeepsFailing { failure, .. }
                | OfflineCause::FailoverThresholdReached { failure, .. },
            ) => {
                let resource = &estate.resources[failure.resource];
                let lacking =
                    Objection::NoService(failure.resource).causes(estate, resource.group, failure.node);
                self.symptom.finding().is_some_and(|finding| {
                    lacking.iter().any(|cause| finding.stated_causes.contains(cause))
                        || self.effect == RuleEffect::NoStart && finding.object == resource.name
                })
            }
            Some(OfflineCause::NoAddressInSubnet(_)) => self.has(CauseKind::NoAddress),
            Some(OfflineCause::OutOfReach(_)) => self.effect == RuleEffect::OutOfReach,
            Some(
                OfflineCause::NoQuorum
                | OfflineCause::NoPossibleOwner(_)
                | OfflineCause::CandidateNodesPaused(_)
                | OfflineCause::BlockedByAntiAffinity
                | OfflineCause::ResourceHung(_)
                | OfflineCause::StoppedByPropertyChange(..)
                | OfflineCause::DerivedFromFinalState(_),
            ) => false,
        }
    }
}

/// Lists the clients that an effect locks out.
fn refused_clients(estate: &Estate, effect: &Symptom) -> Vec<ClientId> {
    if let Symptom::UnfitTarget(target) = effect
        && target.objection == Some(Objection::ClientsRefused)
    {
        Vec::from_iter(Grid::new(estate).clients_refused_after_move(target.role, target.node))
    } else if let Some(HarmedObject::Client(client)) = effect.victim(estate) {
        vec![client]
    } else {
        Vec::new()
    }
}

/// Returns the failure of a resource that a simulation ran into.
fn failed_start(effect: &Symptom) -> Option<&ResourceFailure> {
    use OfflineCause::{FailoverThresholdReached, KeepsFailing, ResourcesFailed};
    if let Symptom::Harm(_, Consequence { cause: Some(cause), .. }) = effect
        && let ResourcesFailed { failure, .. }
        | KeepsFailing { failure, .. }
        | FailoverThresholdReached { failure, .. } = cause
    {
        Some(failure)
    } else if let Symptom::UnfitTarget(target) = effect {
        target.failure.as_ref()
    } else {
        None
    }
}

/// Returns how well the best of some facts explains an effect.
pub(super) fn best_fit(estate: &Estate, suspects: &[Suspect<'_>], effect: &Symptom) -> Fit {
    suspects.iter().map(|one| one.fit(estate, effect)).max().unwrap_or(Fit::Unrelated)
}
