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

/// Handles a member that has come up or was resumed: stranded groups may start on it, and others fail back to
/// it.
pub(crate) fn on_node_up(cx: &mut StepContext<'_>, node: NodeId) {
    failover::start_stranded_groups(cx);
    failback::on_node_up(cx, node);
}

/// Continues whatever this step has unblocked: waiting groups, drains and failbacks. Returns whether anything
/// progressed.
pub(crate) fn follow_up(cx: &mut StepContext<'_>) -> bool {
    let requested = availability::follow_up(cx);
    group_sets::observe(cx);
    let started = start_order::advance_waiting_groups(cx);
    let drained = drain::advance_all(cx);
    let freed = anti_affinity::retry(cx);
    requested || started || drained || freed || failback::begin_due(cx)
}
