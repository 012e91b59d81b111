//! Which node runs a group, and when: failover, moves, drains, start order, failback.

pub(crate) mod anti_affinity;
pub(crate) mod attempts;
pub(crate) mod availability;
pub(crate) mod cold_start;
pub(crate) mod drain;
pub(crate) mod failback;
pub(crate) mod failover;
pub(crate) mod group_sets;
pub(crate) mod moves;
pub(crate) mod ownership;
pub(crate) mod start_order;

use crate::engine::context::StepContext;
use crate::model::ids::NodeId;

/// Handles a node that has joined the cluster or was resumed: groups that had no eligible node may start on
/// it, and others fail back to it.
pub(crate) fn on_node_up(cx: &mut StepContext<'_>, node: NodeId) {
    failover::start_groups_awaiting_eligible_node(cx);
    failback::on_node_up(cx, node);
}

/// Continues whatever the current simulation step has unblocked: waiting groups, drains and failbacks.
/// Returns whether anything progressed.
pub(crate) fn continue_pending_group_actions(cx: &mut StepContext<'_>) -> bool {
    let requested = availability::advance_availability_groups(cx);
    group_sets::update_group_set_readiness(cx);
    let started = start_order::advance_waiting_groups(cx);
    let drained = drain::advance_all_drains(cx);
    let freed = anti_affinity::retry_blocked_groups(cx);
    requested || started || drained || freed || failback::begin_queued_failbacks(cx)
}
