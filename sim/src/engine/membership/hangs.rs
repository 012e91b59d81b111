//! A Cluster service that runs and does nothing: NetFT sees it, its peers do not (`wsfc:W-NODE-12`, `W-NODE-13`).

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

/// The service stops answering the kernel and its peers; heartbeats, which the kernel sends, continue.
pub(crate) fn hang(cx: &mut StepContext<'_>, node: NodeId) {
    if cx.world.nodes[node].cluster != ClusterService::Member || cx.world.nodes[node].hung {
        let what = RecordKind::Refused { verb: Verb::ServiceHang, object: Object::Node(node) };
        return cx.record(Some(node), what, Reason::NotAMember);
    }
    cx.world.nodes[node].hung = true;
    let cluster = &cx.estate.cluster;
    cx.after(cluster.clus_svc_hang_timeout, Event::ClusterServiceHangSeen(node));
    cx.after(cluster.request_reply_timeout, Event::RepliesTimedOut(node));
}

/// ClusSvcHangTimeout has passed without a heartbeat from the service to the kernel.
pub(crate) fn on_hang_seen(cx: &mut StepContext<'_>, node: NodeId) {
    if !cx.world.nodes[node].hung {
        return;
    }
    let cluster = &cx.estate.cluster;
    let (action, after) = (cluster.hang_recovery_action, cluster.clus_svc_hang_timeout);
    cx.record(Some(node), RecordKind::ClusterServiceHung { node, action }, Reason::HungFor { after });
    match action {
        HangRecoveryAction::Nothing | HangRecoveryAction::Log => {}
        HangRecoveryAction::EndProcess => {
            cluster_service::end(cx, node, Reason::HangRecovery, Reason::ConnectionClosed);
        }
        HangRecoveryAction::Bugcheck => nodes::bugcheck(cx, node),
    }
}

/// A member that answered no update of the cluster database for RequestReplyTimeout is removed by the others, whatever
/// its heartbeats say.
pub(crate) fn on_replies_timed_out(cx: &mut StepContext<'_>, node: NodeId) {
    if !cx.world.nodes[node].hung {
        return;
    }
    let after = cx.estate.cluster.request_reply_timeout;
    cluster_service::end(cx, node, Reason::HangRecovery, Reason::NoReplies { after });
}

/// The service that hung is no more.
pub(crate) fn forget(cx: &mut StepContext<'_>, node: NodeId) {
    if std::mem::take(&mut cx.world.nodes[node].hung) {
        let waits = |event| matches!(event, Event::ClusterServiceHangSeen(of) | Event::RepliesTimedOut(of) if of == node);
        cx.world.queue.cancel_all(waits);
    }
}
