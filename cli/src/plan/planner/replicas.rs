//! Compares the availability group replicas of two estates, and adds a change plan's safety checks for them.

use callboard_sim::decisions::availability::{AvailabilityGroupView, catalog};
use callboard_sim::model::availability_group::{Replica, SynchronizationState};
use callboard_sim::model::ids::ReplicaId;
use callboard_validator::change::{Key, LiveCluster, Setting, Value};
use callboard_validator::words::accounts::same_account;

use super::gate::SafetyGate;
use super::position::SettingMismatch;
use super::reasons::PlanWarning;
use super::step::PlanStep;

pub(super) fn availability_groups(cluster: &LiveCluster) -> impl Iterator<Item = AvailabilityGroupView<'_>> {
    AvailabilityGroupView::all(cluster.estate(), cluster.simulation().world())
}

pub(super) fn availability_group_name(group: AvailabilityGroupView<'_>) -> &str {
    &group.estate.resources[group.group.resource].name
}

pub(super) fn group_role_name(group: AvailabilityGroupView<'_>) -> &str {
    &group.estate.groups[group.estate.resources[group.group.resource].group].name
}

/// Finds the replica in `other` that has the same group name and server name.
pub(super) fn matching_replica(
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
pub(super) fn is_derived_from_replicas(setting: &Setting, both: [&LiveCluster; 2]) -> bool {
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

fn is_data_movement_suspended(replica: &Replica) -> bool {
    replica.synchronization_state == SynchronizationState::NotSynchronizing
}

/// Returns the differing keys of a replica, other than its modes, that must be changed manually.
pub(super) fn manually_changed_replica_keys(old: &Replica, new: &Replica) -> Vec<Key> {
    let missing = |replica: &Replica| replica.missing_permissions.clone().unwrap_or_default();
    let has_other_account = new
        .account
        .as_ref()
        .is_some_and(|new| old.account.as_ref().is_none_or(|old| !same_account(old, new)));
    let all = [
        (Key::SessionTimeout, old.session_timeout != new.session_timeout),
        (
            Key::SynchronizationState,
            !new.synchronization_state_is_unknown
                && is_data_movement_suspended(old) != is_data_movement_suspended(new),
        ),
        (Key::GrantedToSystem, missing(old) != missing(new)),
        (Key::ReplicaAccount, has_other_account),
    ];
    all.into_iter().filter_map(|(key, differs)| differs.then_some(key)).collect()
}

/// Returns the estate keys that differ between two versions of a replica, and that describe its observed
/// state, which no command can set.
fn differing_read_only_keys(old: &Replica, new: &Replica) -> Vec<Key> {
    let has_other_state = old.modes.availability_mode == new.modes.availability_mode
        && !is_data_movement_suspended(old)
        && !is_data_movement_suspended(new)
        && old.synchronization_state != new.synchronization_state;
    let all = [
        (Key::SynchronizationState, has_other_state),
        (Key::CatchUpTime, old.catch_up_time != new.catch_up_time),
        (Key::EstimatedDataLoss, old.estimated_data_loss != new.estimated_data_loss),
    ];
    all.into_iter().filter_map(|(key, differs)| differs.then_some(key)).collect()
}

/// Returns a sentence for each difference between availability groups that no step removes.
pub(super) fn unplanned_replica_changes(current: &LiveCluster, desired: &LiveCluster) -> Vec<String> {
    let mut notes = Vec::new();
    for old in
        availability_groups(current).filter(|old| desired.resource(availability_group_name(*old)).is_ok())
    {
        let group = availability_group_name(old);
        for (name, key) in [(group, Key::PossibleOwners), (group_role_name(old), Key::PreferredOwners)] {
            let [from, to] = [current, desired].map(|one| one.description().value(name, key));
            if !to.is_null() && from != to {
                notes.push(format!(
                    "No step sets `{}` of {name}: SQL Server derives them from the failover modes of the \
                     replicas.",
                    key.name()
                ));
            }
        }
        let Some(new) = desired.availability_group(group) else {
            notes.push(format!("The desired estate lists no replicas of {group}, so they stay as they are."));
            continue;
        };
        let pairs: Vec<(Option<ReplicaId>, ReplicaId)> =
            new.group.replicas.iter().map(|id| (matching_replica(new, *id, current), *id)).collect();
        for (from, to) in pairs.iter().filter_map(|(from, to)| Some(((*from)?, *to))) {
            let (from, to) = (&old.estate.replicas[from], &new.estate.replicas[to]);
            notes.extend(differing_read_only_keys(from, to).into_iter().map(|key| {
                format!(
                    "No step changes `{}` of the replica {} of {group}: it is measured, not set.",
                    key.name(),
                    from.server_name
                )
            }));
        }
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

/// Finds the replicas that were added, removed or given other modes, in the groups whose replicas both
/// clusters list.
pub(super) fn find_replica_drift(planned_state: &LiveCluster, export: &LiveCluster) -> Vec<SettingMismatch> {
    let describe = |group: AvailabilityGroupView<'_>, replica: Option<ReplicaId>| {
        replica.map_or(Value::None, |replica| {
            let (name, modes) =
                (&group.estate.replicas[replica].server_name, group.world.replica(replica).modes);
            let (availability, failover) = (modes.availability_mode.name(), modes.failover_mode.name());
            Value::Text(format!(
                "{name} of {} with {availability} and {failover}",
                availability_group_name(group)
            ))
        })
    };
    let mut mismatches = Vec::new();
    for planned in availability_groups(planned_state) {
        let Some(exported) = export.availability_group(availability_group_name(planned)) else { continue };
        let known =
            planned.group.replicas.iter().map(|id| (Some(*id), matching_replica(planned, *id, export)));
        let added = exported
            .group
            .replicas
            .iter()
            .filter(|id| matching_replica(exported, **id, planned_state).is_none());
        for (one, other) in known.chain(added.map(|id| (None, Some(*id)))) {
            let (expected, found) = (describe(planned, one), describe(exported, other));
            if !expected.is_equivalent_to(&found) {
                mismatches.push(SettingMismatch {
                    setting: Setting::from_key("", Key::Replicas),
                    expected,
                    actual: found,
                });
            }
        }
    }
    mismatches
}

fn has_automatic_failover_partner(group: AvailabilityGroupView<'_>) -> bool {
    group.secondaries().any(|replica| group.is_automatic_failover_partner(replica))
}

impl SafetyGate {
    pub(super) fn check_replicas(
        &mut self,
        current: &LiveCluster,
        desired: &LiveCluster,
        steps: &[PlanStep],
    ) {
        let is_unread = |name| current.resource(name).is_ok() && current.availability_group(name).is_none();
        if availability_groups(desired).map(availability_group_name).any(is_unread) {
            self.settings_with_unknown_value.push(Setting::from_key("", Key::Replicas));
        }
        let updates = steps.iter().any(|step| matches!(step.last_change().setting, Setting::Update(_)));
        for group in availability_groups(current) {
            let name = availability_group_name(group);
            if updates && catalog::task_before_sql_update(group.group).is_some() {
                self.plan_warnings.push(PlanWarning::SsisdbInAvailabilityGroup(name.to_owned()));
            }
            let is_manual = |step: &PlanStep| {
                step.cluster_after()
                    .availability_group(name)
                    .is_none_or(|then| !has_automatic_failover_partner(then))
            };
            // If the group ends without an automatic partner, the check of the final state warns instead.
            if let Some((first, last)) =
                steps.iter().position(is_manual).zip(steps.iter().rposition(is_manual))
                && has_automatic_failover_partner(group)
                && last + 1 < steps.len()
            {
                let (step, until) = (first + 1, last + 2);
                self.plan_warnings.push(PlanWarning::NoAutomaticFailover {
                    step,
                    until,
                    group: name.to_owned(),
                });
            }
        }
    }
}
