//! The reason why an availability group with replicas is down at the end of a run, and the ways to bring it
//! back.

use super::obstacles::{self, FailoverInitiator, FailoverObstacle, IneligibleReplica};
use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::availability::recovery::RecoveryProcedure;
use crate::model::ids::{GroupId, NodeId, ResourceId};
use crate::model::time::Millis;
use crate::verdict::completed_run::CompletedRun;
use crate::verdict::failures::{exceeded_failover_threshold, last_resource_failure};
use crate::world::ResourceState;

/// An availability group that clients can't use at the end of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AvailabilityGroupOutage {
    /// The resource of the availability group.
    pub availability_group: ResourceId,
    /// The reason why the availability group is down.
    pub cause: GroupOutageCause,
    /// The node of the availability group's last primary replica.
    pub primary_node: NodeId,
    /// The reason why the last primary replica cannot continue, if any.
    pub primary_replica_obstacle: Option<FailoverObstacle>,
    /// The unavailable replicas that have every committed transaction. Bringing any of them back loses no
    /// data.
    pub unavailable_replicas: Vec<IneligibleReplica>,
    /// The procedure that brings the availability group back with the SQL Server instances that still run,
    /// and the node on which to carry it out.
    pub recovery_procedure: Option<(RecoveryProcedure, NodeId)>,
}

/// The reason why an availability group stays down.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum GroupOutageCause {
    /// The cluster has stopped (`ag:AG-60`).
    NoQuorum,
    /// Quorum was forced, and no forced failover has followed (`ag:AG-62`).
    ForcedQuorum,
    /// The availability group is Online, but too few secondaries are synchronized for a commit (`ag:AG-09`).
    TooFewSynchronizedSecondaries {
        /// The number of secondaries that must confirm each commit.
        required: u8,
        /// The secondary replicas that cannot confirm commits, each with the reason.
        unfit: Vec<IneligibleReplica>,
    },
    /// An automatic failover partner is ready, but the role has reached its failover threshold (`ag:AG-32`).
    FailoverThresholdReached {
        /// The role's `FailoverThreshold`: the maximum failovers per period.
        limit: u32,
        /// The role's `FailoverPeriod`, in which failovers are counted.
        period: Millis,
    },
    /// No secondary replica can take over (`ag:AG-13`). Each is listed with its reason, the easiest to fix
    /// first.
    NoFailoverTarget(Vec<IneligibleReplica>),
}

impl AvailabilityGroupOutage {
    /// Explains why a role's availability group is down; `None` if it has no replicas, or is offline for a
    /// reason that any role can have.
    pub(in crate::verdict) fn for_role(
        run: &CompletedRun<'_>,
        role: GroupId,
    ) -> Option<AvailabilityGroupOutage> {
        let (estate, world) = (run.estate(), run.final_world());
        let group =
            estate.availability_group_in_role(role).filter(|group| !world.serving(estate, group.resource))?;
        let view = AvailabilityGroupView { estate, world, group };
        let primary_obstacle = obstacles::find_obstacle(view, view.primary(), FailoverInitiator::Cluster)
            .map(|one| one.obstacle);
        let cause = find_outage_cause(run, view, role, primary_obstacle)?;
        let complete = std::iter::once(view.primary())
            .chain(view.secondaries())
            .filter(|one| view.has_all_commits(*one));
        let is_absent = |one: &IneligibleReplica| {
            one.obstacle.is_replica_unavailable()
                && (one.obstacle != FailoverObstacle::NotInCluster || cause != GroupOutageCause::NoQuorum)
        };
        Some(AvailabilityGroupOutage {
            availability_group: group.resource,
            primary_node: view.replica_node(view.primary()),
            primary_replica_obstacle: primary_obstacle,
            unavailable_replicas: complete
                .filter_map(|one| obstacles::find_obstacle(view, one, FailoverInitiator::SqlServer))
                .filter(is_absent)
                .collect(),
            recovery_procedure: view
                .recovery_procedure()
                .map(|recovery| (recovery, view.replica_node(recovery.replica))),
            cause,
        })
    }

    /// Returns the kebab-case name of the reason why the availability group is down, for output.
    pub fn cause_name(&self) -> &'static str {
        match &self.cause {
            GroupOutageCause::NoQuorum => "no-quorum",
            GroupOutageCause::ForcedQuorum => "forced-quorum",
            GroupOutageCause::TooFewSynchronizedSecondaries { .. } => "too-few-secondaries",
            GroupOutageCause::FailoverThresholdReached { .. } => "failover-threshold",
            GroupOutageCause::NoFailoverTarget(unfit) => {
                unfit.first().map_or("no-secondary", |one| one.obstacle.name())
            }
        }
    }
}

fn find_outage_cause(
    run: &CompletedRun<'_>,
    view: AvailabilityGroupView<'_>,
    role: GroupId,
    primary: Option<FailoverObstacle>,
) -> Option<GroupOutageCause> {
    let (world, resource) = (view.world, view.group.resource);
    if world.working_members().is_empty() {
        return Some(GroupOutageCause::NoQuorum);
    }
    if world.availability_group(resource).needs_forced_failover {
        return Some(GroupOutageCause::ForcedQuorum);
    }
    if view.has_active_primary() && view.blocks_commits() {
        let is_unfit = |one: &IneligibleReplica| one.obstacle >= FailoverObstacle::NotSynchronized;
        let unfit = view
            .secondaries()
            .filter_map(|one| obstacles::find_obstacle(view, one, FailoverInitiator::SqlServer))
            .filter(is_unfit);
        let required = view.group.required_synchronized_secondaries;
        return Some(GroupOutageCause::TooFewSynchronizedSecondaries { required, unfit: unfit.collect() });
    }
    let state = &world.resources[resource];
    let is_elsewhere = view.owner_node() != view.replica_node(view.primary());
    let has_failed = primary.is_some() || is_elsewhere || state.state == ResourceState::Failed;
    if state.state == ResourceState::Online || !state.wanted || !has_failed {
        return None;
    }
    match obstacles::obstacles_of_all_secondaries(view, FailoverInitiator::Cluster) {
        Some(unfit) => Some(GroupOutageCause::NoFailoverTarget(unfit)),
        // A failover does not help where the listener is what fails.
        None if last_resource_failure(run, role, None)
            .is_some_and(|failure| failure.resource != resource) =>
        {
            None
        }
        None => {
            exceeded_failover_threshold(run, role).map(|limit| GroupOutageCause::FailoverThresholdReached {
                limit,
                period: view.estate.groups[role].failover_period,
            })
        }
    }
}
