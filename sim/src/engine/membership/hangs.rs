//! A hung Cluster service, which the kernel driver (NetFT) detects but the other nodes do not
//! (`wsfc:W-NODE-12`, `W-NODE-13`).

use super::cluster_service;
use super::nodes;
use crate::engine::context::StepContext;
use crate::history::record::{Object, RecordKind};
use crate::model::cluster::HangRecoveryAction;
use crate::model::ids::*;
use crate::model::verb::Verb;
use crate::world::ClusterService;
use crate::world::event::Event;
use crate::world::reason::Reason;

/// Makes the Cluster service stop responding to the kernel and its peers. Heartbeats continue, because the
/// kernel sends them.
pub(crate) fn hang_cluster_service(cx: &mut StepContext<'_>, node: NodeId) {
    if cx.world.nodes[node].cluster != ClusterService::Member || cx.world.nodes[node].hung {
        let what = RecordKind::Refused { verb: Verb::ServiceHang, object: Object::Node(node) };
        return cx.record(Some(node), what, Reason::NotAMember);
    }
    cx.world.nodes[node].hung = true;
    let cluster = &cx.estate.cluster;
    cx.schedule_after(cluster.clus_svc_hang_timeout, Event::ClusterServiceHangSeen(node));
    cx.schedule_after(cluster.request_reply_timeout, Event::RepliesTimedOut(node));
}

/// Takes the HangRecoveryAction after the Cluster service has not responded to the kernel for
/// ClusSvcHangTimeout.
pub(crate) fn on_hang_detected(cx: &mut StepContext<'_>, node: NodeId) {
    if !cx.world.nodes[node].hung {
        return;
    }
    let cluster = &cx.estate.cluster;
    let (action, after) = (cluster.hang_recovery_action, cluster.clus_svc_hang_timeout);
    cx.record(Some(node), RecordKind::ClusterServiceHung { node, action }, Reason::HungFor { after });
    match action {
        HangRecoveryAction::Nothing | HangRecoveryAction::Log => {}
        HangRecoveryAction::EndProcess => {
            cluster_service::terminate_cluster_service(
                cx,
                node,
                Reason::HangRecovery,
                Reason::ConnectionClosed,
            );
        }
        HangRecoveryAction::Bugcheck => nodes::bugcheck_and_reboot(cx, node),
    }
}

/// Removes a member that answered no cluster database update for RequestReplyTimeout, even though its
/// heartbeats arrive.
pub(crate) fn on_request_reply_timeout(cx: &mut StepContext<'_>, node: NodeId) {
    if !cx.world.nodes[node].hung {
        return;
    }
    let after = cx.estate.cluster.request_reply_timeout;
    cluster_service::terminate_cluster_service(cx, node, Reason::HangRecovery, Reason::NoReplies { after });
}

/// Ends the hang of a Cluster service, and cancels its timeouts.
pub(crate) fn end_cluster_service_hang(cx: &mut StepContext<'_>, node: NodeId) {
    if std::mem::take(&mut cx.world.nodes[node].hung) {
        let waits = |event| matches!(event, Event::ClusterServiceHangSeen(of) | Event::RepliesTimedOut(of) if of == node);
        cx.world.queue.cancel_all(waits);
    }
}
