//! The commands that a DBA runs in SQL Server: failing over, changing modes and resuming data movement
//! (`ag:AG-04`, `AG-50`, `AG-51`).

use crate::engine::context::StepContext;
use crate::engine::resources::replicas::{availability_group_view, group_of_replica, primary, sessions};
use crate::history::record::{Object, RecordKind};
use crate::model::availability_group::{AvailabilityGroup, FailoverKind, ModeChange};
use crate::model::effect::RuntimeProperty;
use crate::model::estate::Estate;
use crate::model::ids::{NodeId, ReplicaId, ResourceId};
use crate::model::scenario::SettingTarget;
use crate::model::verb::Verb;
use crate::world::reason::Reason;
use crate::world::replicas::FailoverRequest;

fn record_refused_replica_command(
    cx: &mut StepContext<'_>,
    verb: Verb,
    resource: ResourceId,
    node: NodeId,
    reason: Reason,
) {
    cx.record(Some(node), RecordKind::Refused { verb, object: Object::Resource(resource) }, reason);
}

fn expect_availability_group<'a>(cx: &StepContext<'a>, resource: ResourceId) -> &'a AvailabilityGroup {
    cx.estate.availability_group(resource).expect("these verbs are read only for a group with replicas")
}

/// Returns the replica that a command names by its node: the one that is there, or else a failover cluster
/// instance that can run there.
fn replica_for_node(
    cx: &StepContext<'_>,
    group: &AvailabilityGroup,
    node: NodeId,
) -> Result<ReplicaId, Reason> {
    availability_group_view(cx, group)
        .replica_on_node(node)
        .or_else(|| cx.estate.replica_able_to_run_on(group, node))
        .ok_or(Reason::NoReplica)
}

/// Runs `ALTER AVAILABILITY GROUP ... FAILOVER`, or `FORCE_FAILOVER_ALLOW_DATA_LOSS` if `is_forced`.
pub(crate) fn fail_over_manually(
    cx: &mut StepContext<'_>,
    resource: ResourceId,
    to: Option<NodeId>,
    is_forced: bool,
) {
    let (group, role) = (expect_availability_group(cx, resource), cx.estate.resources[resource].group);
    let view = availability_group_view(cx, group);
    let target = match to {
        Some(node) => replica_for_node(cx, group, node)
            .and_then(|replica| view.check_manual_failover(replica, is_forced).map(|()| replica)),
        None if cx.world.availability_group(resource).needs_forced_failover => Err(Reason::QuorumWasForced),
        None => view.default_failover_target().ok_or(Reason::NoReadySecondary),
    };
    let is_locked = cx.estate.groups[role].resources.iter().any(|one| cx.estate.resources[*one].locked);
    let to = match target {
        Ok(replica) if !is_locked => replica,
        _ => {
            return record_refused_replica_command(
                cx,
                Verb::Failover,
                resource,
                to.unwrap_or(view.owner_node()),
                target.err().unwrap_or(Reason::Locked),
            );
        }
    };
    if view.is_in_second_cluster(to) {
        // Both sides accept writes until they reconnect. Then the forced side wins, and the request is
        // carried out.
        let node = view.replica_node(to);
        primary::record_primary_change(cx, group, to, FailoverKind::Forced);
        if !cx.world.nodes[node].stale_roles.contains(&role) {
            cx.world.nodes[node].stale_roles.push(role);
        }
    }
    cx.world.availability_group_mut(resource).failover_request =
        Some(FailoverRequest { target_replica: to, is_forced, has_begun: false });
}

/// Runs `ALTER DATABASE ... SET HADR RESUME` for every database of a replica.
pub(crate) fn resume_data_movement(cx: &mut StepContext<'_>, resource: ResourceId, node: NodeId) {
    let group = expect_availability_group(cx, resource);
    let checked =
        replica_for_node(cx, group, node).and_then(|replica| match availability_group_view(cx, group) {
            view if !view.is_instance_responding(replica) => Err(Reason::InstanceDoesNotRun),
            view if !view.is_replica_up(replica) => Err(Reason::ReplicaLacksQuorum),
            _ if !cx.world.replica(replica).is_suspended => Err(Reason::AlreadyInThatState),
            view if view.needs_more_than_resume(replica) => Err(Reason::ResumeIsNotEnough),
            _ => Ok(replica),
        });
    let replica = match checked {
        Ok(replica) => replica,
        Err(reason) => return record_refused_replica_command(cx, Verb::Resume, resource, node, reason),
    };
    sessions::resume(cx, replica, node);
}

/// Runs `ALTER AVAILABILITY GROUP ... MODIFY REPLICA` on the primary, to change a replica's mode.
pub(crate) fn modify_replica(
    cx: &mut StepContext<'_>,
    resource: ResourceId,
    node: NodeId,
    change: ModeChange,
) {
    let group = expect_availability_group(cx, resource);
    let replica = match replica_for_node(cx, group, node)
        .and_then(|replica| check_mode_change(cx, group, replica, change))
    {
        Ok(replica) => replica,
        Err(reason) => return record_refused_replica_command(cx, Verb::Set, resource, node, reason),
    };
    let (property, value) = change.key_and_value();
    let property = format!("{property} of {}", cx.estate.replicas[replica].server_name);
    let what =
        RecordKind::PropertySet { object: Object::Resource(resource), property, value: value.to_owned() };
    cx.record(Some(node), what, Reason::SqlServerSetsOwners);
    apply_mode_change(cx, replica, change);
}

fn check_mode_change(
    cx: &StepContext<'_>,
    group: &AvailabilityGroup,
    replica: ReplicaId,
    change: ModeChange,
) -> Result<ReplicaId, Reason> {
    let view = availability_group_view(cx, group);
    if !view.has_active_primary() {
        return Err(Reason::NoPrimary);
    }
    view.check_mode_changes(&[replica], &[change]).map(|()| replica)
}

/// Changes a mode of a replica. Secondaries that become synchronous with the primary have to catch up
/// (`ag:AG-07`).
pub(crate) fn apply_mode_change(cx: &mut StepContext<'_>, replica: ReplicaId, change: ModeChange) {
    let group = group_of_replica(cx, replica);
    let before = availability_group_view(cx, group);
    let asynchronous: Vec<ReplicaId> =
        before.secondaries().filter(|one| !before.is_synchronous(*one)).collect();
    let state = cx.world.replica_mut(replica);
    state.modes = change.apply_to(state.modes);
    for secondary in asynchronous {
        if availability_group_view(cx, group).is_synchronous(secondary) {
            sessions::disconnect_session(cx, secondary);
        }
    }
    let state = cx.world.availability_group_mut(group.resource);
    (state.keeps_stated_possible_owners, state.keeps_stated_preferred_owners) = (false, false);
}

/// Makes the owner lists that an administrator has set apply until SQL Server overwrites them again
/// (`ag:AG-41`).
pub(super) fn on_owner_list_set(cx: &mut StepContext<'_>, object: SettingTarget, property: RuntimeProperty) {
    let estate: &Estate = cx.estate;
    match (object, property) {
        (SettingTarget::Resource(resource), RuntimeProperty::PossibleOwners)
            if estate.availability_group(resource).is_some() =>
        {
            cx.world.availability_group_mut(resource).keeps_stated_possible_owners = true;
        }
        (SettingTarget::Group(role), RuntimeProperty::PreferredOwners) => {
            if let Some(group) = estate.availability_group_in_role(role) {
                let is_stated = !estate.groups[role].preferred_owners.is_empty();
                cx.world.availability_group_mut(group.resource).keeps_stated_preferred_owners = is_stated;
            }
        }
        _ => {}
    }
}
