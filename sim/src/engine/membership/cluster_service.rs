//! Starts, crashes and restarts the Cluster service process on a running machine.

use super::{forced, heartbeats, joining, nodes, regroup};
use crate::decisions::status;
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::ids::{NodeId, NodeSet};
use crate::model::object::Object;
use crate::model::service::StartType;
use crate::model::verb::{StartKind, Verb};
use crate::world::ClusterService;
use crate::world::event::Event;
use crate::world::reason::Reason;

/// Starts the Cluster service at boot, unless its startup type is Manual. A start with options was requested
/// explicitly, so it always happens.
pub(super) fn start_at_boot(cx: &mut StepContext<'_>, node: NodeId) {
    if cx.world.nodes[node].start == StartKind::Normal && status::has_manual_cluster_service(cx.estate, node)
    {
        let what = RecordKind::ClusterServiceNotStarted { node };
        return cx.record(Some(node), what, Reason::ClusterServiceManual);
    }
    start_cluster_service(cx, node);
}

/// Schedules the Service Control Manager's restart of a Cluster service that has ended unexpectedly
/// (`observed:O-015`).
pub(super) fn schedule_restart(cx: &mut StepContext<'_>, node: NodeId) {
    let wait = status::find_cluster_service(cx.estate, node)
        .and_then(|service| service.recovery)
        .unwrap_or_else(|| cx.assumed_duration(Assumption::ClusterServiceRestart));
    cx.schedule_after(wait, Event::ClusterServiceRestartDue(node));
}

/// Restarts the Cluster service. A node that reaches no cluster waits, and stays Down for the others.
pub(crate) fn on_cluster_service_restart_due(cx: &mut StepContext<'_>, node: NodeId) {
    start_cluster_service(cx, node);
    if cx.world.nodes[node].cluster == ClusterService::Joining
        && joining::joinable_partition(cx, node).is_none()
    {
        cx.world.set_cluster_service(node, ClusterService::Waiting);
    }
}

/// Starts the Cluster service. A node that can reach a cluster with forced quorum may only join it
/// (`wsfc:W-Q-22`).
pub(crate) fn start_cluster_service(cx: &mut StepContext<'_>, node: NodeId) {
    cx.world.queue.cancel_all(|event| event == Event::ClusterServiceRestartDue(node));
    let how = std::mem::take(&mut cx.world.nodes[node].start);
    if status::find_cluster_service(cx.estate, node)
        .is_some_and(|service| service.start_type == StartType::Disabled)
    {
        let what = RecordKind::Refused { verb: Verb::NodeStart, object: Object::Node(node) };
        return cx.record(Some(node), what, Reason::ClusterServiceDisabled);
    }
    let reaches_forced_cluster =
        joining::joinable_partition(cx, node).is_some_and(|partition| partition.forced);
    cx.world.nodes[node].prevent_quorum = how == StartKind::PreventQuorum || reaches_forced_cluster;
    cx.world.set_cluster_service(node, ClusterService::Joining);
    match how {
        StartKind::ForceQuorum => forced::start_with_forced_quorum(cx, node),
        _ => joining::begin_join(cx, node),
    }
}

pub(crate) fn kill_cluster_service(cx: &mut StepContext<'_>, node: NodeId) {
    if cx.world.nodes[node].cluster == ClusterService::Stopped {
        let what = RecordKind::Refused { verb: Verb::ServiceKill, object: Object::Node(node) };
        return cx.record(Some(node), what, Reason::ServiceDoesNotRun);
    }
    cx.record(Some(node), RecordKind::ClusterServiceStopped { node }, Reason::ClusterServiceEnded);
    terminate_cluster_service(cx, node, Reason::ClusterServiceEnded, Reason::ConnectionClosed);
}

/// Ends the Cluster service process and schedules its restart. Its connections close, so reachable members
/// notice without waiting for heartbeats (`observed:O-014`, `O-015`).
pub(super) fn terminate_cluster_service(
    cx: &mut StepContext<'_>,
    node: NodeId,
    cause: Reason,
    reason_for_peers: Reason,
) {
    let (was_member, heard_by) = (cx.world.is_alive(node), heartbeats::connected_peers(cx, node));
    nodes::cancel_timers_on(cx, node);
    regroup::end_membership(cx, node, cause);
    for observer in heard_by.iter() {
        heartbeats::mark_stopped_peer_unreachable(cx, observer, node, reason_for_peers);
    }
    if was_member {
        heartbeats::on_node_silent(cx, node, NodeSet::EMPTY);
    }
    schedule_restart(cx, node);
}
