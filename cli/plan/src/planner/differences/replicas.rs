//! Compares the availability group replicas of two estates.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::availability_group::{Replica, SynchronizationState};
use callboard_sim::model::ids::ReplicaId;
use callboard_validator::change::{Key, LiveCluster, ReplicaOperation, Setting, SqlOption};
use serde_json::Value as Json;

pub(crate) use crate::planner::services::{availability_group_name, availability_groups};

pub(crate) fn group_role_name(group: AvailabilityGroupView<'_>) -> &str {
    &group.estate.groups[group.estate.resources[group.group.resource].group].name
}

/// Finds the replica in `other` that has the same group name and server name.
pub(crate) fn matching_replica(
    group: AvailabilityGroupView<'_>,
    replica: ReplicaId,
    other: &LiveCluster,
) -> Option<ReplicaId> {
    other
        .find_replica(availability_group_name(group), &group.estate.replicas[replica].server_name)
        .ok()
        .map(|(_, id)| id)
}

/// Returns true if a setting is the replica list or is derived from it. Such settings are not compared
/// directly.
pub(crate) fn is_derived_from_replicas(setting: &Setting, both: [&LiveCluster; 2]) -> bool {
    match setting {
        Setting::PossibleOwners(name) => both.iter().any(|one| one.availability_group(name).is_some()),
        Setting::PreferredOwners(role) => {
            both.iter().any(|one| one.availability_group_in_role(role).is_some())
        }
        // A listener has a different default than other network names.
        Setting::Property(name, property) if property.estate_key() == Key::RegisterAllProvidersIp => {
            both.iter().all(|one| !one.description().has_explicit_value(name, property.estate_key()))
                && both
                    .iter()
                    .any(|one| one.availability_group_in_role(one.description().role_of(name)).is_some())
        }
        Setting::Other { .. } => setting.key() == Some(Key::Replicas),
        _ => false,
    }
}

pub(crate) fn is_data_movement_suspended(replica: &Replica) -> bool {
    replica.synchronization_state == SynchronizationState::NotSynchronizing
}

/// Returns the operations that change a replica's options, permissions and data movement, given the replica and
/// its table in each estate. Modes and the account have tasks of their own.
pub(crate) fn replica_key_changes(
    [old, new]: [&Replica; 2],
    [from, to]: [&Json; 2],
) -> Vec<ReplicaOperation> {
    let missing = |replica: &Replica| replica.missing_permissions.clone().unwrap_or_default();
    let changes_movement = !new.synchronization_state_is_unknown
        && is_data_movement_suspended(old) != is_data_movement_suspended(new);
    let options = SqlOption::of_replica().filter(|option| match option.key {
        Key::AvailabilityMode | Key::FailoverMode => false,
        // A list names other replicas, so it has its own place among the steps.
        Key::RoutingList => false,
        key if to[key].is_null() && option.stays_if_left_out() => false,
        key => !option.is_same(&from[key], &to[key]),
    });
    let others =
        [(Key::SynchronizationState, changes_movement), (Key::GrantedToSystem, missing(old) != missing(new))];
    options
        .map(|option| option.key)
        .chain(others.into_iter().filter_map(|(key, differs)| differs.then_some(key)))
        .map(|key| ReplicaOperation::SetEstateKey { key, from: from[key].clone(), to: to[key].clone() })
        .collect()
}

/// Returns whether a replica gets no data for a reason that SUSPEND does not cause, and RESUME does not end.
pub(crate) fn is_more_than_suspended(cluster: &LiveCluster, group: &str, replica: &str) -> bool {
    cluster.find_replica(group, replica).is_ok_and(|(view, id)| {
        view.needs_more_than_resume(id)
            || view.has_unusable_copy(id)
            || view.estate.replicas[id].health.is_instance_stopped
    })
}

/// Returns a sentence for each difference between availability groups that no step removes.
pub(crate) fn unplanned_replica_changes(current: &LiveCluster, desired: &LiveCluster) -> Vec<String> {
    let mut notes = Vec::new();
    for old in
        availability_groups(current).filter(|old| desired.resource(availability_group_name(*old)).is_ok())
    {
        let group = availability_group_name(old);
        let Some(new) = desired.availability_group(group) else {
            notes.push(format!("The desired estate lists no replicas of {group}, so they stay as they are."));
            continue;
        };
        let pairs: Vec<(Option<ReplicaId>, ReplicaId)> =
            new.group.replicas.iter().map(|id| (matching_replica(new, *id, current), *id)).collect();
        // SQL Server appends new replicas, so they must come last.
        if !pairs.is_sorted_by_key(|(from, _)| (from.is_none(), *from)) {
            notes.push(format!(
                "No step changes the order of the replicas of {group}: it is the order in which they were \
                 added."
            ));
        }
    }
    notes
}
