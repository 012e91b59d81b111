//! Quarantines a node that repeatedly loses cluster membership (`wsfc:W-NODE-10`, `W-NODE-11`).

use super::joining;
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::ids::*;
use crate::model::states::NodeStatus;
use crate::model::time::Millis;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{ClusterService, Machine};

/// The window within which membership losses count toward the quarantine threshold.
pub(crate) const QUARANTINE_WINDOW: Millis = Millis::hours(1);

/// Records an unclean membership loss for each removed node, and quarantines those that reach the threshold.
pub(super) fn record_membership_losses(cx: &mut StepContext<'_>, removed: NodeSet) {
    let Some(threshold) = cx.estate.cluster.quarantine_threshold else { return };
    cx.note_dependence_on_past_failures(removed.iter().any(|node| !cx.world.nodes[node].losses.is_empty()));
    let now = cx.world.now;
    for node in removed.iter() {
        let losses = &mut cx.world.nodes[node].losses;
        losses.retain(|at| now.since(*at) < QUARANTINE_WINDOW);
        losses.push(now);
        let count = u32::try_from(losses.len()).unwrap_or(u32::MAX);
        if count >= threshold && cx.world.nodes[node].quarantined_until.is_none() && may_quarantine(cx) {
            let until = now + cx.estate.cluster.quarantine_duration;
            cx.world.nodes[node].quarantined_until = Some(until);
            cx.record(
                Some(node),
                RecordKind::NodeQuarantined { node, until },
                Reason::LostTooOften { count },
            );
            cx.set_node_status(node, NodeStatus::Quarantined, Reason::LostTooOften { count });
            cx.schedule_after(cx.estate.cluster.quarantine_duration, Event::QuarantineEnded(node));
        }
    }
}

/// Returns whether another node may be quarantined. The limit is a quarter of the nodes, but at least one.
fn may_quarantine(cx: &StepContext<'_>) -> bool {
    let nodes = cx.world.nodes.len();
    let quarantined = cx.world.nodes.iter().filter(|node| node.quarantined_until.is_some()).count();
    quarantined < (nodes / 4).max(1)
}

/// Refuses the join of a quarantined node and records that. Returns whether it did.
pub(super) fn refuse_join_if_quarantined(cx: &mut StepContext<'_>, node: NodeId) -> bool {
    let Some(until) = cx.world.nodes[node].quarantined_until else { return false };
    cx.world.set_cluster_service(node, ClusterService::Stopped);
    cx.record(Some(node), RecordKind::JoinRefused { node, until }, Reason::Quarantined);
    true
}

/// Ends a node's quarantine, after which it rejoins automatically.
pub(crate) fn on_quarantine_ended(cx: &mut StepContext<'_>, node: NodeId) {
    clear_quarantine(cx, node, Reason::QuarantineIsOver);
    if cx.world.nodes[node].machine == Machine::On && cx.world.nodes[node].cluster == ClusterService::Stopped
    {
        cx.world.queue.cancel_all(|event| event == Event::ClusterServiceRestartDue(node));
        cx.world.set_cluster_service(node, ClusterService::Joining);
        joining::begin_join(cx, node);
    }
}

/// Ends a node's quarantine, after its duration or through `Start-ClusterNode -ClearQuarantine`.
pub(crate) fn clear_quarantine(cx: &mut StepContext<'_>, node: NodeId, reason: Reason) {
    if cx.world.nodes[node].quarantined_until.take().is_some() {
        cx.world.nodes[node].losses.clear();
        cx.world.queue.cancel_all(|event| event == Event::QuarantineEnded(node));
        cx.set_node_status(node, NodeStatus::Normal, reason);
        cx.record(Some(node), RecordKind::QuarantineEnded { node }, reason);
    }
}
