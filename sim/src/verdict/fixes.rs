//! The fixes of the causes that a run shows.

use super::availability::{FailoverObstacle, GroupOutageCause, IneligibleReplica};
use super::causes::OfflineCause;
use crate::impact::fix::{Fix, Need};
use crate::model::estate::Estate;
use crate::model::ids::GroupId;
use crate::model::resource::RestartAction;

impl OfflineCause {
    /// Returns the change that would have spared a role this outage, if the cause alone tells it.
    pub fn fix(&self, estate: &Estate, role: GroupId) -> Option<Fix> {
        let is_group =
            estate.groups[role].resources.iter().any(|one| estate.resources[*one].is_availability_group());
        Some(match self {
            Self::NoPossibleOwner(_) if is_group => Fix::Provide(Need::AutomaticPartner(role)),
            Self::NoPossibleOwner(_) => Fix::Provide(Need::SecondOwner(role)),
            Self::NoAddressInSubnet(node) => Fix::Provide(Need::Address(role, *node)),
            Self::OutOfReach(_) => Fix::Provide(Need::Routing),
            Self::KeepsFailing { failure, fails_over: false } => {
                Fix::Provide(Need::RestartLimit(failure.resource))
            }
            Self::FailoverThresholdReached { limit, .. } => Fix::raise_threshold(estate, role, *limit),
            Self::BlockedByAntiAffinity => Fix::RelaxAntiAffinity,
            Self::ResourcesFailed { failure, .. }
                if estate.resources[failure.resource].restart_action != RestartAction::RestartNotify =>
            {
                Fix::RestartAndFailOver(failure.resource)
            }
            Self::AvailabilityGroupDown(outage) => match &outage.cause {
                GroupOutageCause::FailoverThresholdReached { limit, .. } => {
                    Fix::raise_threshold(estate, role, *limit)
                }
                GroupOutageCause::TooFewSynchronizedSecondaries { required, .. } => {
                    Fix::RequiredSecondaries(outage.availability_group, required.saturating_sub(1))
                }
                GroupOutageCause::NoFailoverTarget(unfit) => {
                    let nearest = unfit.first().and_then(|one| one.fix(estate));
                    nearest.unwrap_or(Fix::Provide(Need::AutomaticPartner(role)))
                }
                GroupOutageCause::NoQuorum | GroupOutageCause::ForcedQuorum => return None,
            },
            Self::NoQuorum
            | Self::CandidateNodesPaused(_)
            | Self::ResourceHung(_)
            | Self::ResourcesFailed { .. }
            | Self::StoppedByPropertyChange(..)
            | Self::DerivedFromFinalState(_)
            | Self::KeepsFailing { .. } => return None,
        })
    }
}

impl IneligibleReplica {
    /// Returns the fix of its obstacle; `None` if that is a state of the run, or a mode that may be meant so.
    pub fn fix(&self, estate: &Estate) -> Option<Fix> {
        use FailoverObstacle::*;
        let role = estate.resources[estate.replicas[self.replica].availability_group].group;
        match self.obstacle {
            SystemAccountLacksPermissions => Some(Fix::grant_system(estate, self.replica)),
            NoListenerAddress => Some(Fix::Provide(Need::Address(role, self.node))),
            NodePaused => Some(Fix::resume_node(estate, self.node)),
            OlderRelease => Some(Fix::Provide(Need::Upgrade(self.replica))),
            NotAPossibleOwner
            | ManualFailoverMode
            | ManualFailoverModeOnPrimary
            | AsynchronousCommit
            | AsynchronousCommitOnPrimary
            | NotSynchronized
            | DatabaseLost
            | DataMovementSuspended
            | InstanceStopped
            | InstanceHangs
            | NotInCluster
            | NodeDown => None,
        }
    }
}
