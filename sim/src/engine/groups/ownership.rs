//! Queries about groups and their owners that the other handlers share.

use crate::decisions::placement;
use crate::engine::context::StepContext;
use crate::engine::resources::online;
use crate::model::assumptions::Assumption;
use crate::model::ids::*;
use crate::world::choices::ChoicePoint;
use crate::world::reason::Reason;
use crate::world::{ClusterService, GroupState, MoveCause, ResourceState};

/// Chooses a group's next owner: at random where Windows does, and otherwise the best candidate.
pub(crate) fn choose_next_owner(
    cx: &mut StepContext<'_>,
    group: GroupId,
    cause: MoveCause,
) -> Option<NodeId> {
    let placement = placement::choose(cx.estate, cx.world, group, cause);
    if cx.estate.groups[group].core && placement.candidates.len() > 1 {
        cx.note_assumption(Assumption::CoreGroupNext);
    }
    let drawn = cx.pick_random_index_for_role(group, ChoicePoint::Placement, placement.draw);
    placement.candidates.get(drawn).copied()
}

/// Returns whether enforced anti-affinity is all that keeps a group from other nodes.
pub(super) fn is_blocked_by_anti_affinity(cx: &StepContext<'_>, group: GroupId, cause: MoveCause) -> bool {
    placement::choose(cx.estate, cx.world, group, cause).blocked
}

/// Chooses the target node when an administrator moves a group without naming one (`wsfc:W-PLC-08`).
pub(crate) fn choose_best_possible_node(cx: &mut StepContext<'_>, group: GroupId) -> Option<NodeId> {
    choose_next_owner(cx, group, MoveCause::Operator)
}

/// Sorts groups into start order: the core group, then by priority, by owner and by name (`wsfc:W-START-01`,
/// `W-START-04`).
pub(super) fn sort_in_start_order(cx: &mut StepContext<'_>, groups: Vec<GroupId>) -> Vec<GroupId> {
    let mut ordered = groups;
    if ordered.len() < 2 {
        return ordered;
    }
    let class = |group: &GroupId| {
        let info = &cx.estate.groups[*group];
        (!info.core, std::cmp::Reverse(info.priority))
    };
    ordered.sort_by_key(|group| (class(group), cx.world.groups[*group].owner, *group));
    if ordered.windows(2).any(|pair| class(&pair[0]) == class(&pair[1])) {
        cx.note_assumption(Assumption::StartTie);
    }
    ordered
}

/// Returns whether a group's owner is a running cluster member. If not, nothing can be done with the group.
pub(crate) fn is_owner_running(cx: &StepContext<'_>, group: GroupId) -> bool {
    let owner = cx.world.groups[group].owner;
    cx.world.view.contains(owner) && cx.world.nodes[owner].cluster == ClusterService::Member
}

/// Returns whether a resource of the group refuses a move that is not a failover (`wsfc:W-MOVE-03`).
pub(crate) fn has_move_veto(cx: &StepContext<'_>, group: GroupId) -> bool {
    let refuses = |resource: &ResourceId| {
        cx.estate.resources[*resource].vetoes_moves
            && cx.world.resources[*resource].state == ResourceState::Online
    };
    cx.estate.groups[group].resources.iter().any(refuses)
}

/// Returns whether a drain cannot move a group, because one of its resources is locked or vetoes the move
/// (`wsfc:W-RES-13`, `W-MOVE-03`).
pub(super) fn is_move_locked_or_vetoed(cx: &StepContext<'_>, group: GroupId) -> bool {
    let locked = |resource: &ResourceId| cx.estate.resources[*resource].locked;
    has_move_veto(cx, group) || cx.estate.groups[group].resources.iter().any(locked)
}

/// Starts the resources that could not come online while a node was paused (`wsfc:W-NODE-06`).
pub(super) fn start_resources_after_resume(cx: &mut StepContext<'_>, node: NodeId) {
    for group in cx.world.groups_of(NodeSet::of(node)) {
        if has_group_settled(cx, group) {
            online::start_group_resources(cx, group, Reason::ProvidersOnline);
        }
    }
}

/// Returns whether a group is not moving, starting or stopping.
pub(crate) fn has_group_settled(cx: &StepContext<'_>, group: GroupId) -> bool {
    let state = &cx.world.groups[group];
    let going_down =
        cx.estate.groups[group].resources.iter().any(|resource| cx.world.resources[*resource].going_down);
    state.moving.is_none()
        && !state.arriving
        && !going_down
        && cx.world.group_state(cx.estate, group) != GroupState::Pending
}
