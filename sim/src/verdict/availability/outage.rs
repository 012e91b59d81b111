//! The reason why an availability group with replicas is down at the end of a run, and the ways to bring it back.

use super::obstacles::{self, FailoverInitiator, Obstacle, UnfitReplica};
use crate::decisions::availability::GroupView;
use crate::decisions::availability::recovery::Recovery;
use crate::model::ids::{GroupId, NodeId, ResourceId};
use crate::model::time::Millis;
use crate::verdict::causes::{last_failure, refused_failover};
use crate::verdict::effects::CompletedRun;
use crate::world::ResourceState;

/// An availability group that clients can't use at the end of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GroupOutage {
    /// The resource of the availability group.
    pub availability_group: ResourceId,
    /// The reason why the group is down.
    pub cause: GroupCause,
    /// The node of its last primary.
    pub primary: NodeId,
    /// The reason why that primary cannot continue, if any.
    pub primary_obstacle: Option<Obstacle>,
    /// The unavailable replicas that have every committed transaction. Bringing any of them back loses no
    /// data.
    pub absent: Vec<UnfitReplica>,
    /// The way to recover with the instances that still run, and the node to do it on.
    pub recovery: Option<(Recovery, NodeId)>,
}

/// The reason why an availability group stays down.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum GroupCause {
    /// The cluster has stopped (`ag:AG-60`).
    NoQuorum,
    /// Quorum was forced, and no forced failover has followed (`ag:AG-62`).
    ForcedQuorum,
    /// It is Online, and too few secondaries are synchronized for a commit (`ag:AG-09`).
    TooFewSecondaries {
        /// The number of secondaries that must confirm each commit.
        required: u8,
        /// The secondaries that confirm no commit.
        unfit: Vec<UnfitReplica>,
    },
    /// A partner is ready, but the role has reached its failover threshold (`ag:AG-32`).
    FailoverThreshold {
        /// The role's `FailoverThreshold`: the maximum failovers per period.
        limit: u32,
        /// The role's `FailoverPeriod`, in which failovers are counted.
        period: Millis,
    },
    /// No secondary can take over (`ag:AG-13`). The one that is easiest to fix comes first.
    NoTarget(Vec<UnfitReplica>),
}

impl GroupOutage {
    /// Explains why a role's availability group is down; `None` if it has no replicas, or is offline for a
    /// reason that any role can have.
    pub(in crate::verdict) fn of(run: &CompletedRun<'_>, role: GroupId) -> Option<GroupOutage> {
        let (estate, world) = (run.estate(), run.last());
        let group =
            estate.availability_group_in(role).filter(|group| !world.serving(estate, group.resource))?;
        let view = GroupView { estate, world, group };
        let primary_obstacle =
            obstacles::of(view, view.primary(), FailoverInitiator::Cluster).map(|one| one.obstacle);
        let cause = cause(run, view, role, primary_obstacle)?;
        let complete = std::iter::once(view.primary())
            .chain(view.secondaries())
            .filter(|one| view.has_all_commits(*one));
        let is_absent = |one: &UnfitReplica| {
            one.obstacle.is_absence()
                && (one.obstacle != Obstacle::NotInCluster || cause != GroupCause::NoQuorum)
        };
        Some(GroupOutage {
            availability_group: group.resource,
            primary: view.node_of(view.primary()),
            primary_obstacle,
            absent: complete
                .filter_map(|one| obstacles::of(view, one, FailoverInitiator::SqlServer))
                .filter(is_absent)
                .collect(),
            recovery: view.recovery().map(|recovery| (recovery, view.node_of(recovery.replica))),
            cause,
        })
    }

    /// The name of the cause in output.
    pub fn name(&self) -> &'static str {
        match &self.cause {
            GroupCause::NoQuorum => "no-quorum",
            GroupCause::ForcedQuorum => "forced-quorum",
            GroupCause::TooFewSecondaries { .. } => "too-few-secondaries",
            GroupCause::FailoverThreshold { .. } => "failover-threshold",
            GroupCause::NoTarget(unfit) => unfit.first().map_or("no-secondary", |one| one.obstacle.name()),
        }
    }
}

fn cause(
    run: &CompletedRun<'_>,
    view: GroupView<'_>,
    role: GroupId,
    primary: Option<Obstacle>,
) -> Option<GroupCause> {
    let (world, resource) = (view.world, view.group.resource);
    if world.working_members().is_empty() {
        return Some(GroupCause::NoQuorum);
    }
    if world.availability_group(resource).needs_forced_failover {
        return Some(GroupCause::ForcedQuorum);
    }
    if view.has_active_primary() && view.blocks_commits() {
        let is_unfit = |one: &UnfitReplica| one.obstacle >= Obstacle::NotSynchronized;
        let unfit = view
            .secondaries()
            .filter_map(|one| obstacles::of(view, one, FailoverInitiator::SqlServer))
            .filter(is_unfit);
        let required = view.group.required_synchronized_secondaries;
        return Some(GroupCause::TooFewSecondaries { required, unfit: unfit.collect() });
    }
    let state = &world.resources[resource];
    let is_elsewhere = view.owner() != view.node_of(view.primary());
    let has_failed = primary.is_some() || is_elsewhere || state.state == ResourceState::Failed;
    if state.state == ResourceState::Online || !state.wanted || !has_failed {
        return None;
    }
    match obstacles::of_all_secondaries(view, FailoverInitiator::Cluster) {
        Some(unfit) => Some(GroupCause::NoTarget(unfit)),
        // A failover does not help where the listener is what fails.
        None if last_failure(run, role, None).is_some_and(|failure| failure.resource != resource) => None,
        None => refused_failover(run, role).map(|limit| GroupCause::FailoverThreshold {
            limit,
            period: view.estate.groups[role].failover_period,
        }),
    }
}
