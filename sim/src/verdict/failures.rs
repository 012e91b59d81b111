//! The failures of commands and resources in a run.

use super::completed_run::CompletedRun;
use crate::history::record::{Record, RecordKind};
use crate::model::ids::{GroupId, NodeId, ResourceId};
use crate::model::object::Object;
use crate::model::time::SimTime;
use crate::model::verb::Verb;
use crate::world::ResourceState;
use crate::world::reason::Reason;

/// The way in which a command fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CommandFailure {
    /// The cluster or SQL Server refuses the operator's command, given by its verb and its target.
    Refused(Verb, Object),
    /// Draining a node fails to move this role off it.
    DrainFailed(GroupId),
    /// The role moves to this node, and does not come online there.
    NotOnlineOnTarget(GroupId, NodeId),
    /// A command moves the role to this node, but the role ends up on another.
    RoleLeavesTarget(GroupId, NodeId),
    /// A command brings the role online, but it is not online at the end of the run.
    RoleNotOnline(GroupId),
    /// A command brings the resource online, but it is not online at the end of the run.
    ResourceNotOnline(ResourceId),
    /// A command starts or restarts the node, but it is not a member of the cluster at the end of the run.
    NodeDoesNotJoin(NodeId),
}

/// The failure of a resource on a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ResourceFailure {
    /// The resource that failed.
    pub resource: ResourceId,
    /// The node that owned the resource when it failed.
    pub node: NodeId,
    /// The reason for the failure, as recorded in the trace.
    pub reason: Reason,
    /// Whether the resource failed while it was coming online.
    pub is_start_failure: bool,
}

impl ResourceFailure {
    pub(super) fn from_record(record: &Record) -> Option<ResourceFailure> {
        let RecordKind::ResourceStateChanged { resource, from, to: ResourceState::Failed } = record.what
        else {
            return None;
        };
        let at_start = from != ResourceState::Online;
        Some(ResourceFailure {
            resource,
            node: record.node?,
            reason: record.reason,
            is_start_failure: at_start,
        })
    }
}

/// Returns the latest failure of a resource of the role, before the time `before` if that is given.
pub(super) fn last_resource_failure(
    run: &CompletedRun<'_>,
    role: GroupId,
    before: Option<SimTime>,
) -> Option<ResourceFailure> {
    resource_failures(run, role, before).next()
}

/// Iterates over the failures of a role's resources, the latest first.
pub(super) fn resource_failures(
    run: &CompletedRun<'_>,
    role: GroupId,
    before: Option<SimTime>,
) -> impl Iterator<Item = ResourceFailure> {
    let estate = run.estate();
    let earlier = run.trace().iter().rev().filter(move |record| before.is_none_or(|end| record.at < end));
    earlier
        .filter_map(ResourceFailure::from_record)
        .filter(move |failure| estate.resources[failure.resource].group == role)
}

/// Returns the failover threshold that refused the latest attempt to fail the role over; `None` if that
/// attempt was not refused.
pub(super) fn exceeded_failover_threshold(run: &CompletedRun<'_>, role: GroupId) -> Option<u32> {
    run.trace().iter().rev().find_map(|record| match record.what {
        RecordKind::FailoverRefused { group, limit, .. } if group == role => Some(Some(limit)),
        RecordKind::GroupMoved { group, .. } if group == role => Some(None),
        _ => None,
    })?
}
