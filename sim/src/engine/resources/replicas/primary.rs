//! Changes which replica is the primary (`ag:AG-15`, `AG-40`, `AG-42`, `AG-50` to `AG-52`, `AG-62` to
//! `AG-64`).

use super::{availability_group_view, sessions};
use crate::engine::context::StepContext;
use crate::history::record::RecordKind;
use crate::model::availability_group::{AvailabilityGroup, FailoverKind};
use crate::model::ids::ReplicaId;
use crate::world::ResourceState;
use crate::world::reason::Reason;
use crate::world::replicas::{AvailabilityGroupWorld, ReplicaSessionState, ReplicaWorld};

/// Handles a newly formed cluster. After a forced start, every availability group waits for a forced
/// failover.
pub(crate) fn on_cluster_formed(cx: &mut StepContext<'_>, by_force: bool) {
    for state in cx.world.replication.availability_groups.values_mut() {
        state.needs_forced_failover = by_force;
    }
}

/// Promotes the replica on whose node the availability group has just come online.
pub(super) fn promote_replica_if_group_online(cx: &mut StepContext<'_>, group: &AvailabilityGroup) {
    let (view, resource) = (availability_group_view(cx, group), &cx.world.resources[group.resource]);
    if resource.state != ResourceState::Online || resource.since != cx.world.now || resource.broken {
        return;
    }
    let Some(replica) = view.replica_on_node(view.owner_node()) else { return };
    if let Some(kind) = view.failover_kind(replica) {
        promote_to_primary(cx, group, replica, kind);
    }
}

fn promote_to_primary(
    cx: &mut StepContext<'_>,
    group: &AvailabilityGroup,
    to: ReplicaId,
    kind: FailoverKind,
) {
    let before = availability_group_view(cx, group);
    let (from, can_lose_data) = (before.primary(), !before.has_all_commits(to));
    let was_lost = !cx.world.view.contains(before.replica_node(from));
    let was_forced = cx.world.availability_group(group.resource).needs_forced_failover;
    let may_lack_commits =
        can_lose_data || kind == FailoverKind::Forced && cx.world.replica(to).sync_state_is_unknown;
    let suspends = kind == FailoverKind::Forced && (may_lack_commits || was_forced || from == to);
    let ahead = Vec::from_iter(
        group.replicas.iter().copied().filter(|one| may_lack_commits && before.may_be_ahead(*one, to)),
    );
    record_primary_change(cx, group, to, kind);
    *cx.world.availability_group_mut(group.resource) = AvailabilityGroupWorld {
        primary: to,
        keeps_stated_possible_owners: false,
        keeps_stated_preferred_owners: false,
        needs_forced_failover: false,
        failover_request: None,
        primary_was_available: true,
        is_move_to_primary_pending: false,
    };
    cx.world.replica_mut(from).is_excluded_from_owners = was_lost;
    for replica in ahead {
        cx.world.replica_mut(replica).has_diverged = true;
    }
    sessions::cancel_session_timers(cx, to);
    let new = cx.world.replica_mut(to);
    *new = ReplicaWorld {
        session: ReplicaSessionState::Connected,
        is_failover_ready: false,
        is_suspended: false,
        never_synchronizes: false,
        sync_state_is_unknown: false,
        has_diverged: false,
        is_excluded_from_owners: false,
        stopped_since_last_session: false,
        ..*new
    };
    for replica in availability_group_view(cx, group).secondaries().collect::<Vec<_>>() {
        if suspends {
            sessions::suspend_data_movement(cx, group, replica);
        } else if !availability_group_view(cx, group).reaches_primary(replica) {
            sessions::disconnect_session(cx, replica);
        }
    }
}

/// Records the failover of an availability group. Call it before the replica states change, because it reads
/// them.
pub(crate) fn record_primary_change(
    cx: &mut StepContext<'_>,
    group: &AvailabilityGroup,
    to: ReplicaId,
    kind: FailoverKind,
) {
    let view = availability_group_view(cx, group);
    let (from, can_lose_data, node) = (view.primary(), !view.has_all_commits(to), view.replica_node(to));
    let reason = match kind {
        _ if view.is_in_second_cluster(to) => Reason::SecondPrimary,
        FailoverKind::Automatic => Reason::AutomaticFailover,
        FailoverKind::Planned => Reason::PlannedFailover,
        FailoverKind::Forced if can_lose_data => Reason::ForcedFailover,
        FailoverKind::Forced => Reason::ForcedFailoverWithoutLoss,
    };
    let state_is_unknown = cx.world.replica(to).sync_state_is_unknown;
    cx.record(
        Some(node),
        RecordKind::PrimaryChanged { from, to, kind, can_lose_data, state_is_unknown },
        reason,
    );
}
