//! Plan tasks for availability groups with replicas: their settings, modes and accounts, and failovers.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::delegation::spn::SpnParts;
use callboard_sim::model::availability_group::{
    AvailabilityMode, FailoverMode, ModeChange, ReplicaInstance, ReplicaLimits, ReplicaModes,
};
use callboard_sim::model::ids::ReplicaId;
use callboard_text::like_groups::describe_mode;
use callboard_text::phrases::{join_list, to_sentence};
use callboard_text::side_effects::Cure;
use callboard_validator::change::directory::DirectoryTask;
use callboard_validator::change::{
    Key, LiveCluster, ReplicaOperation, ReplicaTask, Setting, SqlOption, Value,
};
use callboard_validator::words::accounts::same_account;
use callboard_validator::words::names::{folded, same_name};
use serde_json::json;

use super::Milestone::*;
use super::Task;
use super::routing::RoutingTasks;
use super::server_objects::supply_tasks;
use crate::planner::databases::{is_newer_than_primary, newer_automatic_partners};
use crate::planner::differences::Differences;
use crate::planner::differences::replicas::{
    availability_group_name, availability_groups, group_role_name, is_data_movement_suspended,
    is_more_than_suspended, matching_replica, replica_key_changes,
};
use crate::planner::protection::Protection;
use crate::planner::services::host_of;

pub(super) const TO_SYNCHRONOUS_COMMIT: ModeChange =
    ModeChange::Availability(AvailabilityMode::SynchronousCommit);
pub(super) const TO_ASYNCHRONOUS_COMMIT: ModeChange =
    ModeChange::Availability(AvailabilityMode::AsynchronousCommit);
const TO_AUTOMATIC_FAILOVER: ModeChange = ModeChange::Failover(FailoverMode::Automatic);
pub(super) const TO_MANUAL_FAILOVER: ModeChange = ModeChange::Failover(FailoverMode::Manual);

pub(super) fn replica_task(
    group: AvailabilityGroupView<'_>,
    replica: ReplicaId,
    operation: ReplicaOperation,
) -> Task {
    let is_suspended = is_data_movement_suspended(&group.estate.replicas[replica]);
    let (replica, group) =
        (group.estate.replicas[replica].server_name.clone(), availability_group_name(group).to_owned());
    let title = match &operation {
        ReplicaOperation::SetMode { to, .. } => {
            format!("Set replica {replica} of {group} to {}", describe_mode(*to))
        }
        ReplicaOperation::Synchronize(_) => {
            format!("Wait until the replica {replica} of {group} is synchronized")
        }
        ReplicaOperation::SetEstateKey { key, to, .. } => {
            match (key, SqlOption::of(*key).and_then(|one| one.value(to))) {
                (_, Some(value)) => format!("Set {key} of the replica {replica} of {group} to {value}"),
                (Key::SynchronizationState, _) if is_suspended => {
                    format!("Resume data movement of {group} to {replica}")
                }
                (Key::SynchronizationState, _) => format!("Suspend data movement of {group} to {replica}"),
                (Key::ReplicaAccount, _) => {
                    format!("Restart {replica} under the account {}", to.as_str().unwrap_or_default())
                }
                _ => format!("Change the permissions of SYSTEM on {replica}"),
            }
        }
        ReplicaOperation::Add(_) => format!("Add the replica {replica} to {group}"),
        ReplicaOperation::Remove(_) => format!("Remove the replica {replica} from {group}"),
        ReplicaOperation::Supply(gap) => to_sentence(&Cure::of(gap).step).trim_end_matches('.').to_owned(),
    };
    Task::new(title).with_write(
        Setting::ReplicaTaskDone(Box::new(ReplicaTask { availability_group: group, replica, operation })),
        Value::DONE,
    )
}

pub(super) fn opposite_mode(mode: ModeChange) -> ModeChange {
    match mode {
        TO_SYNCHRONOUS_COMMIT => TO_ASYNCHRONOUS_COMMIT,
        TO_ASYNCHRONOUS_COMMIT => TO_SYNCHRONOUS_COMMIT,
        TO_AUTOMATIC_FAILOVER => TO_MANUAL_FAILOVER,
        TO_MANUAL_FAILOVER => TO_AUTOMATIC_FAILOVER,
    }
}

pub(super) fn set_mode_task(group: AvailabilityGroupView<'_>, replica: ReplicaId, to: ModeChange) -> Task {
    replica_task(group, replica, ReplicaOperation::SetMode { from: opposite_mode(to), to })
}

pub(super) fn failover_task(group: AvailabilityGroupView<'_>, node: &str) -> Task {
    Task::new(format!("Fail {} over to {node}", availability_group_name(group)))
        .with_write(Setting::Owner(group_role_name(group).to_owned()), Value::Text(node.to_owned()))
}

/// The tasks for the replicas of a group that stays.
pub(super) struct ReplicaTasks {
    /// What a new database needs first: options and data movement of the secondaries, and no dead ones.
    pub(super) preparations: Vec<Task>,
    pub(super) changes: Vec<Task>,
    /// Whether the group gets a replica or another primary.
    pub(super) may_reach_new_subnet: bool,
}

impl ReplicaTasks {
    pub(super) fn of(differences: &Differences, group: &str) -> Option<ReplicaTasks> {
        Some(
            AvailabilityGroupChange::new(differences, differences.current.availability_group(group)?)
                .build_tasks(),
        )
    }
}

/// The tasks that restart one instance under another account.
struct Restart<'a> {
    server: &'a str,
    /// The number of groups whose primary it is.
    primaries: usize,
    away: Vec<Task>,
    restart: Task,
    back: Vec<Task>,
    account: &'a str,
}

/// Builds the tasks that restart instances under other accounts, as the last ones: secondaries first. A
/// primary hands its groups to a synchronous secondary for that time, if it has one.
pub(super) fn account_tasks(differences: &Differences) -> Vec<Task> {
    let groups = || availability_groups(&differences.desired);
    let mut restarts: Vec<Restart<'_>> = Vec::new();
    for (group, id) in groups().flat_map(|group| group.group.replicas.iter().map(move |id| (group, *id))) {
        let (new, old) = (&group.estate.replicas[id], matching_replica(group, id, &differences.current));
        let Some((old, to)) =
            old.map(|old| &differences.current.estate().replicas[old]).zip(new.account.as_ref())
        else {
            continue;
        };
        // The resource of a failover cluster instance has a task of its own for the account that it states.
        let has_own_task = matches!(new.instance, ReplicaInstance::Clustered(_))
            && replica_settings(&differences.desired, group, id)[Key::ReplicaAccount].is_null();
        let is_listed = restarts.iter().any(|one| same_name(one.server, &new.server_name));
        if has_own_task || is_listed || old.account.as_ref().is_some_and(|from| same_account(from, to)) {
            continue;
        }
        let operation = ReplicaOperation::SetEstateKey {
            key: Key::ReplicaAccount,
            from: json!(old.account),
            to: json!(to),
        };
        let (mut away, mut back) = (Vec::new(), Vec::new());
        let hosted = || groups().filter(|one| one.estate.replicas[one.primary()].instance == new.instance);
        for hosted in hosted() {
            let partners = hosted.secondaries().filter(|one| hosted.has_all_commits(*one));
            // No failover leads back from a newer version.
            let partners = partners.filter(|partner| !is_newer_than_primary(hosted, *partner));
            let Some(partner) = partners.min_by_key(|one| partner_rank(hosted, *one)) else { continue };
            for (tasks, target) in [(&mut away, partner), (&mut back, hosted.primary())] {
                let node = &hosted.estate.cluster.nodes[hosted.replica_node(target)].name;
                tasks.push(failover_task(hosted, node));
            }
        }
        restarts.push(Restart {
            server: &new.server_name,
            primaries: hosted().count(),
            away,
            restart: replica_task(group, id, operation),
            back,
            account: to,
        });
    }
    restarts.sort_by_key(|one| (one.primaries, folded(one.server)));

    let mut tasks = Vec::new();
    while let Some(first) = restarts.first().map(|restart| restart.server) {
        let is_whole_node = shares_port_spns(differences, host_of(first));
        let together = restarts.extract_if(.., |restart| {
            restart.server == first || is_whole_node && same_name(host_of(restart.server), host_of(first))
        });
        tasks.extend(restart_together(&Vec::from_iter(together)));
    }
    tasks
}

/// Returns whether a node has an SPN for a port that may belong to any of several instances. Such an SPN can move in
/// time only if these restart together.
fn shares_port_spns(differences: &Differences, node: &str) -> bool {
    let spns = differences.directory.tasks.iter().flat_map(DirectoryTask::spns);
    let own =
        spns.filter(|spn| SpnParts::parse(spn).is_some_and(|parts| same_name(parts.short_host(), node)));
    own.filter_map(|spn| differences.current.server_of_spn(&spn)).any(|server| server.accounts.len() > 1)
}

fn restart_together(restarts: &[Restart<'_>]) -> Vec<Task> {
    let mut joint = restarts[0].restart.clone();
    if restarts.len() > 1 {
        let servers = join_list(restarts.iter().map(|restart| restart.server.to_owned()), "and");
        let mut accounts = Vec::from_iter(restarts.iter().map(|restart| restart.account.to_owned()));
        accounts.dedup();
        joint.title = format!("Restart {servers} under {}", accounts.join(" and "));
        joint.writes = restarts.iter().flat_map(|restart| restart.restart.writes.clone()).collect();
    }

    let away = restarts.iter().flat_map(|restart| restart.away.clone());
    away.chain([joint]).chain(restarts.iter().flat_map(|restart| restart.back.clone())).collect()
}

/// Ranks a secondary as the primary for a while: one that can take over, near the primary, comes first.
fn partner_rank(group: AvailabilityGroupView<'_>, replica: ReplicaId) -> impl Ord {
    let protection = Protection::of(group);
    let name = &group.estate.replicas[replica].server_name;
    (!protection.lossless.contains(name), protection.remote.contains(name), folded(name))
}

fn replica_settings(
    cluster: &LiveCluster,
    group: AvailabilityGroupView<'_>,
    replica: ReplicaId,
) -> serde_json::Value {
    cluster
        .description()
        .replica_table(availability_group_name(group), &group.estate.replicas[replica].server_name)
        .clone()
}

fn add_replica_task(differences: &Differences, change: &ReplicaChange<'_>) -> Task {
    let mut table = replica_settings(&differences.desired, change.group, change.id);
    if change.old_modes.failover_mode != change.new_modes.failover_mode {
        table[Key::FailoverMode.name()] = json!("MANUAL");
    }
    // The list can name replicas that are added later, so it has a task of its own.
    table.as_object_mut().and_then(|keys| keys.remove(Key::RoutingList.name()));
    replica_task(change.group, change.id, ReplicaOperation::Add(table)).requires(NodesAdded, "")
}

/// The planned change of one replica, which may also be new or removed.
#[derive(Clone, Copy)]
struct ReplicaChange<'a> {
    /// The availability group in which this replica's `id` is valid: the group in the current estate, or in
    /// the desired estate if the replica is new.
    group: AvailabilityGroupView<'a>,
    id: ReplicaId,
    is_new: bool,
    is_removed: bool,
    /// For a new replica, the modes with which it joins.
    old_modes: ReplicaModes,
    new_modes: ReplicaModes,
    /// Whether the replica is the primary at some time, in a plan with a failover.
    is_in_failover: bool,
}

impl ReplicaChange<'_> {
    fn stays(&self) -> bool {
        !self.is_new && !self.is_removed
    }

    /// Returns true if the replica is synchronous at any point of the plan.
    fn is_ever_synchronous(&self) -> bool {
        self.old_modes.is_synchronous() || self.new_modes.is_synchronous() || self.is_in_failover
    }
}

/// The planned changes of an availability group that exists in both estates.
struct AvailabilityGroupChange<'a> {
    differences: &'a Differences,
    current_group: AvailabilityGroupView<'a>,
    replicas: Vec<ReplicaChange<'a>>,
    /// The new owner node of the availability group's role; `None` if it does not change.
    new_owner: Option<String>,
    /// The node that has the primary while the old one makes room for the new one, if the group is that full.
    interim_owner: Option<String>,
}

impl<'a> AvailabilityGroupChange<'a> {
    fn new(differences: &'a Differences, old: AvailabilityGroupView<'a>) -> Self {
        let new = differences.desired.availability_group(availability_group_name(old));
        let unchanged = |group: AvailabilityGroupView<'a>, id: ReplicaId| {
            let modes = group.estate.replicas[id].modes;
            ReplicaChange {
                group,
                id,
                is_new: false,
                is_removed: false,
                old_modes: modes,
                new_modes: modes,
                is_in_failover: false,
            }
        };
        let mut replicas: Vec<_> = old.group.replicas.iter().map(|id| unchanged(old, *id)).collect();
        if let Some(new) = new {
            for one in &mut replicas {
                match matching_replica(old, one.id, &differences.desired) {
                    Some(id) => one.new_modes = new.estate.replicas[id].modes,
                    None => one.is_removed = true,
                }
            }
            let added = new
                .group
                .replicas
                .iter()
                .filter(|id| matching_replica(new, **id, &differences.current).is_none());
            replicas.extend(added.map(|id| ReplicaChange { is_new: true, ..unchanged(new, *id) }));
        }
        let owner =
            differences.desired_value(&Setting::Owner(group_role_name(old).to_owned())).map(Value::to_string);
        let is_primary = |one: &ReplicaChange<'_>| !one.is_new && one.id == old.primary();
        let is_desired_primary = |one: &ReplicaChange<'_>, node: &str| match new {
            Some(new) => matching_replica(one.group, one.id, &differences.desired) == Some(new.primary()),
            None => {
                differences
                    .current
                    .node(node)
                    .ok()
                    .and_then(|node| old.estate.replica_able_to_run_on(old.group, node))
                    == Some(one.id)
            }
        };
        let target = owner.as_ref().and_then(|node| {
            replicas.iter().position(|replica| is_desired_primary(replica, node) && !is_primary(replica))
        });
        for (at, one) in replicas.iter_mut().enumerate() {
            one.is_in_failover = target.is_some_and(|target| at == target || is_primary(one));
        }
        let mut change = AvailabilityGroupChange {
            differences,
            current_group: old,
            replicas,
            new_owner: owner,
            interim_owner: None,
        };
        change.choose_interim_owner();
        change.hold_back_newer_replicas();
        change
    }

    /// Lets a replica with a newer version join with manual failover, so that no crash upgrades the databases before the
    /// planned failover does. The exception is one that the desired estate leaves as the partner of an older primary.
    fn hold_back_newer_replicas(&mut self) {
        let Some(release) = self.current_group.release(self.current_group.primary()) else { return };
        let is_full = self.is_full_at_failover();

        for replica in self.replicas.iter_mut().filter(|replica| replica.is_new) {
            let joins_before_failover = !is_full || replica.is_in_failover;
            let is_desired = newer_automatic_partners(replica.group).any(|partner| partner == replica.id)
                && replica.group.release(replica.group.primary()) == Some(release);
            if replica.group.release(replica.id) > Some(release) && joins_before_failover && !is_desired {
                replica.old_modes.failover_mode = FailoverMode::Manual;
            }
        }
    }

    fn limits(&self) -> ReplicaLimits {
        self.differences.current.replica_limits(availability_group_name(self.current_group))
    }

    /// Lets a replica that stays take over, if the new primary finds no room beside the old one.
    fn choose_interim_owner(&mut self) {
        let group = self.current_group;
        let at_failover = self.replicas.iter().filter(|one| one.is_in_failover || one.stays());
        if at_failover.count() <= self.limits().max_replicas {
            return;
        }
        let staying = self.replicas.iter_mut().filter(|one| one.stays() && one.id != group.primary());
        if let Some(interim) = staying.min_by_key(|one| partner_rank(group, one.id)) {
            interim.is_in_failover = true;
            self.interim_owner =
                Some(group.estate.cluster.nodes[group.replica_node(interim.id)].name.clone());
        }
    }

    /// Returns true if the old and the new replicas together are more than SQL Server accepts (`ag:AG-02`).
    fn exceeds_replica_limits(&self) -> bool {
        let limits = self.limits();
        let count = |counts: fn(&&ReplicaChange<'_>) -> bool| self.replicas.iter().filter(counts).count();
        self.replicas.len() > limits.max_replicas
            || count(|one| one.is_ever_synchronous()) > limits.max_synchronous_replicas
            || count(|one| one.new_modes.is_automatic()) > limits.max_automatic_failover_replicas
    }

    /// Orders the group's tasks. Only a synchronous replica can be AUTOMATIC (`ag:AG-04`), so MANUAL is set
    /// first and AUTOMATIC last. An old synchronous replica is dropped after the new ones are added, unless
    /// the replica limits forbid having both.
    fn build_tasks(&self) -> ReplicaTasks {
        let is_full = self.exceeds_replica_limits();
        let is_dead = |one: &ReplicaChange<'_>| {
            one.is_removed && !one.group.is_replica_up(one.id) && !one.is_in_failover
        };
        let goes_first =
            |one: &ReplicaChange<'_>| (is_full || self.is_in_the_way(one)) && !one.is_in_failover;
        let (last, mut preparations): (Vec<_>, Vec<_>) = self
            .current_group
            .group
            .replicas
            .iter()
            .flat_map(|id| self.replica_setting_tasks(*id))
            .partition(|(is_last, _)| *is_last);
        let supplies = supply_tasks(self.differences, self.current_group);
        preparations.extend(supplies.into_iter().map(|task| (false, task)));
        let routing = RoutingTasks::of(self.differences, self.current_group);
        preparations.extend(routing.before_removals.into_iter().map(|task| (false, task)));
        let dead = self.replicas.iter().filter(|one| is_dead(one));
        preparations.extend(dead.map(|one| (false, self.removal_task(one))));
        let set = |to: ModeChange, is_due: &dyn Fn(&ReplicaChange<'_>) -> bool| -> Vec<Task> {
            let due = self.replicas.iter().filter(|one| is_due(one));
            due.map(|one| set_mode_task(one.group, one.id, to)).collect()
        };
        let add = |is_due: &dyn Fn(&ReplicaChange<'_>) -> bool| -> Vec<Task> {
            let due = self.replicas.iter().filter(|one| one.is_new && is_due(one));
            due.map(|one| add_replica_task(self.differences, one)).collect()
        };
        let demote_or_remove = |is_due: &dyn Fn(&ReplicaChange<'_>) -> bool| -> Vec<Task> {
            let due = self.replicas.iter().filter(|one| is_due(one) && !is_dead(one));
            due.filter_map(|one| self.demotion_or_removal_task(one)).collect()
        };
        let becomes_synchronous =
            |one: &ReplicaChange<'_>| one.is_ever_synchronous() && !one.old_modes.is_synchronous();
        // In a full group, the old primary holds a place until it has failed over.
        let waits_for_room = |one: &ReplicaChange<'_>| self.is_full_at_failover() && !one.is_in_failover;
        let joins_first = |replica: &ReplicaChange<'_>| is_full && self.can_join_before_removals(replica);
        let has_interim = self.interim_owner.is_some();
        let leaves_meanwhile = |one: &ReplicaChange<'_>| has_interim && one.is_removed && one.is_in_failover;
        let takes_over_meanwhile = |one: &ReplicaChange<'_>| has_interim && one.is_in_failover && !one.is_new;
        let (early_routing, late_routing) = match self.is_full_at_failover() {
            true => (Vec::new(), routing.after_additions),
            false => (routing.after_additions, Vec::new()),
        };
        let changes = [
            set(TO_MANUAL_FAILOVER, &|one| one.old_modes.is_automatic() && !one.new_modes.is_automatic()),
            add(&joins_first),
            demote_or_remove(&goes_first),
            set(TO_SYNCHRONOUS_COMMIT, &|one| becomes_synchronous(one) && takes_over_meanwhile(one)),
            self.interim_owner.iter().map(|node| failover_task(self.current_group, node)).collect(),
            demote_or_remove(&leaves_meanwhile),
            add(&|one| !waits_for_room(one) && !joins_first(one)),
            early_routing,
            set(TO_SYNCHRONOUS_COMMIT, &|one| {
                becomes_synchronous(one) && !takes_over_meanwhile(one) && !waits_for_room(one)
            }),
            self.failover_tasks(),
            demote_or_remove(&|one| !goes_first(one) && !leaves_meanwhile(one)),
            add(&waits_for_room),
            late_routing,
            set(TO_SYNCHRONOUS_COMMIT, &|one| becomes_synchronous(one) && waits_for_room(one)),
            set(TO_AUTOMATIC_FAILOVER, &|one| !one.old_modes.is_automatic() && one.new_modes.is_automatic()),
            last.into_iter().map(|(_, task)| task).collect(),
        ];
        ReplicaTasks {
            preparations: preparations.into_iter().map(|(_, task)| task).collect(),
            changes: changes.concat(),
            may_reach_new_subnet: self.new_owner.is_some() || self.replicas.iter().any(|one| one.is_new),
        }
    }

    /// Returns whether a replica is the new primary, and fits beside all old replicas. The group then has a secondary
    /// while those make room for the other new ones.
    fn can_join_before_removals(&self, new: &ReplicaChange<'_>) -> bool {
        let limits = self.limits();
        let old = || self.replicas.iter().filter(|replica| !replica.is_new);
        let modes = || old().map(|replica| replica.old_modes).chain([new.old_modes]);

        new.is_in_failover
            && !old().any(|replica| self.is_in_the_way(replica))
            && modes().count() <= limits.max_replicas
            && modes().filter(|modes| modes.is_synchronous()).count() <= limits.max_synchronous_replicas
            && modes().filter(|modes| modes.is_automatic()).count() <= limits.max_automatic_failover_replicas
    }

    /// Returns true if the desired replicas are too many beside those that the failover needs.
    fn is_full_at_failover(&self) -> bool {
        let limits = self.limits();
        let present = || self.replicas.iter().filter(|one| one.is_in_failover || !one.is_removed);
        let synchronous = present().filter(|one| one.is_in_failover || one.new_modes.is_synchronous());
        let automatic = present().filter(|one| one.new_modes.is_automatic());
        present().count() > limits.max_replicas
            || synchronous.count() > limits.max_synchronous_replicas
            || automatic.count() > limits.max_automatic_failover_replicas
    }

    /// The task holds the replica as it is by then, because the undo adds it so.
    fn removal_task(&self, one: &ReplicaChange<'_>) -> Task {
        let mut table = replica_settings(&self.differences.current, one.group, one.id);
        if one.is_in_failover && !one.old_modes.is_synchronous() {
            table[Key::AvailabilityMode.name()] = json!("SYNCHRONOUS_COMMIT");
        }
        replica_task(one.group, one.id, ReplicaOperation::Remove(table))
            .provides(NodesReadyForDrainOrEviction, "")
    }

    fn demotion_or_removal_task(&self, one: &ReplicaChange<'_>) -> Option<Task> {
        if one.is_removed {
            return Some(self.removal_task(one));
        }
        (one.is_ever_synchronous() && !one.new_modes.is_synchronous())
            .then(|| set_mode_task(one.group, one.id, TO_ASYNCHRONOUS_COMMIT))
    }

    /// Returns true if a new replica takes the node of one that is removed. A node has only one (`ag:AG-01`).
    fn is_in_the_way(&self, old: &ReplicaChange<'_>) -> bool {
        let node = |one: &ReplicaChange<'_>| {
            one.group.estate.cluster.nodes[one.group.replica_node(one.id)].name.clone()
        };
        old.is_removed && self.replicas.iter().any(|new| new.is_new && same_name(&node(new), &node(old)))
    }

    /// Builds the tasks for the keys of a replica, each with whether it comes last: it suspends data
    /// movement, or takes away an address that a routing list may still need.
    fn replica_setting_tasks(&self, replica: ReplicaId) -> Vec<(bool, Task)> {
        let (group, Differences { current, desired, .. }) = (self.current_group, self.differences);
        let Some(id) = matching_replica(group, replica, desired) else { return Vec::new() };
        let [old, new] = [&group.estate.replicas[replica], &desired.estate().replicas[id]];
        let tables = [current, desired].map(|one| replica_settings(one, group, replica));
        let is_movement = |operation: &ReplicaOperation| {
            matches!(operation, ReplicaOperation::SetEstateKey { key: Key::SynchronizationState, .. })
        };

        let mut operations = replica_key_changes([old, new], tables.each_ref());
        let is_stalled = |cluster: &&LiveCluster| {
            is_more_than_suspended(cluster, availability_group_name(group), &old.server_name)
        };
        if current.description().has_user_edits() && [current, desired].iter().any(is_stalled) {
            operations.retain(|operation| !is_movement(operation));
        }

        let task = |operation: ReplicaOperation| {
            let clears_address = matches!(&operation, ReplicaOperation::SetEstateKey { key: Key::RoutingUrl, to, .. } if to == "");
            (
                is_movement(&operation) && is_data_movement_suspended(new) || clears_address,
                replica_task(group, replica, operation),
            )
        };
        operations.into_iter().map(task).collect()
    }

    /// Builds the failover tasks. They wait for the moves of failover cluster instances, because the group
    /// follows its instance automatically (`ag:AG-92`).
    fn failover_tasks(&self) -> Vec<Task> {
        let Some(node) = &self.new_owner else { return Vec::new() };
        let (estate, role) = (self.current_group.estate, group_role_name(self.current_group));
        let role_of_instance = |id: &ReplicaId| match estate.replicas[*id].instance {
            ReplicaInstance::Clustered(sql) => Some(estate.groups[estate.resources[sql].group].name.clone()),
            ReplicaInstance::StandAlone(_) => None,
        };
        let instances: Vec<String> =
            self.current_group.group.replicas.iter().filter_map(role_of_instance).collect();
        vec![
            failover_task(self.current_group, node)
                .provides(RoleOnFinalNode, role)
                .provides(NodesReadyForDrainOrEviction, "")
                .requires_each(RoleOnFinalNode, &instances),
        ]
    }
}
