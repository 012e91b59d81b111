//! The views of databases and their copies.

use std::collections::BTreeMap;

use callboard_sim::model::availability_group::SynchronizationState;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::replica_health::SUSPENDED_BY_FORCED_FAILOVER;
use callboard_sim::model::replica_health::UnusableState;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_sim::model::time::Millis;
use callboard_sim::world::replicas::ReplicaSessionState;
use callboard_validator::change::Key;
use callboard_validator::tsql::{Table, Value};
use callboard_validator::words::names::{folded, same_name};

use super::{Viewer, code};
use crate::installations::texts;
use crate::sql::databases::SYSTEM_DATABASES;
use crate::sql::state::{CopyState, Member, SeedingAttempt};

pub(super) const HEALTH: [&str; 3] = ["NOT_HEALTHY", "PARTIALLY_HEALTHY", "HEALTHY"];
const STATES: [&str; 5] = ["ONLINE", "RESTORING", "RECOVERING", "RECOVERY_PENDING", "SUSPECT"];
const SYNCHRONIZATION: [&str; 5] =
    ["NOT SYNCHRONIZING", "SYNCHRONIZING", "SYNCHRONIZED", "REVERTING", "INITIALIZING"];

const SUSPEND_REASONS: [&str; 5] = [
    "SUSPEND_FROM_USER",
    "SUSPEND_FROM_PARTNER",
    "SUSPEND_FROM_REDO",
    "SUSPEND_FROM_CAPTURE",
    "SUSPEND_FROM_APPLY",
];

/// A database of an instance.
pub(in crate::sql) struct Listed<'a> {
    pub(in crate::sql) name: String,
    /// The local replica of the group that it has joined.
    pub(in crate::sql) replica: Option<Member<'a>>,
    pub(in crate::sql) is_restoring: bool,
    has_full_recovery: bool,
}

impl Listed<'_> {
    fn state(&self, viewer: Viewer<'_>) -> &'static str {
        match self.replica {
            Some(local) => state_of_copy(local, &self.name, viewer),
            None if self.is_restoring => "RESTORING",
            None => "ONLINE",
        }
    }
}

fn unusable_state(member: Member<'_>, database: &str) -> Option<UnusableState> {
    // The simulation does not keep which database was lost.
    if member.view.world.replica(member.id).has_lost_database && member.databases().first() == Some(&database)
    {
        return Some(UnusableState::Suspect);
    }

    let mut all = member.view.estate.replicas[member.id].health.unusable_databases.iter();
    all.find(|(name, _)| same_name(name, database)).map(|(_, state)| *state)
}

fn synchronization(member: Member<'_>, database: &str) -> &'static str {
    let stated = unusable_state(member, database).filter(|state| *state != UnusableState::Suspect);
    stated.map_or(member.synchronization(database).name(), UnusableState::name)
}

fn state_of_copy(local: Member<'_>, database: &str, viewer: Viewer<'_>) -> &'static str {
    if unusable_state(local, database) == Some(UnusableState::Suspect) {
        return UnusableState::Suspect.name();
    }

    if local.is_recovering(viewer.settings.delay) { "RECOVERING" } else { "ONLINE" }
}

impl<'a> Viewer<'a> {
    /// Returns the databases of the instance, in the order of their ids.
    pub(in crate::sql) fn databases(self) -> Vec<Listed<'a>> {
        let listed = |name: &str, replica, is_restoring, has_full_recovery| Listed {
            name: name.to_owned(),
            replica,
            is_restoring,
            has_full_recovery,
        };
        let system = SYSTEM_DATABASES.map(|name| listed(name, None, false, name == "model"));
        let joined = copies(self.locals()).filter(|(local, name)| local.copy(name).is_joined());
        let loose = self.state.instance(self.instance).into_iter().flat_map(|state| state.databases.values());
        let stated = self.objects(ServerObjectKind::Database).into_iter();
        let stated = stated.filter(|one| self.state.database(self.instance, one.name).is_none());
        (system.into_iter())
            .chain(joined.map(|(local, name)| listed(name, Some(local), false, true)))
            .chain(loose.map(|one| listed(&one.name, None, one.is_restoring, one.has_full_recovery)))
            .chain(stated.map(|one| listed(one.name, None, false, true)))
            .collect()
    }
}

/// Pairs each replica with each database of its group.
fn copies<'a>(replicas: impl Iterator<Item = Member<'a>>) -> impl Iterator<Item = (Member<'a>, &'a str)> {
    replicas.flat_map(|member| member.databases().into_iter().map(move |name| (member, name)))
}

/// Returns the health of a copy, as a position in [`HEALTH`].
pub(super) fn health(member: Member<'_>, database: &str) -> usize {
    match member.synchronization(database) {
        SynchronizationState::NotSynchronizing => 0,
        SynchronizationState::Synchronizing if member.view.is_synchronous(member.id) => 1,
        _ => 2,
    }
}

/// Returns how far a copy is behind the primary; `None` if the estate does not say.
fn lag(member: Member<'_>, database: &str) -> Option<i64> {
    let is_catching_up = member.view.world.replica(member.id).session == ReplicaSessionState::CatchingUp;
    let replica = &member.view.estate.replicas[member.id];
    let lag = match member.synchronization(database) {
        SynchronizationState::Synchronized => Some(Millis::ZERO),
        _ if is_catching_up => None,
        SynchronizationState::Synchronizing => {
            replica.moving_lag().or(replica.estimated_data_loss.map(|_| Millis::ZERO))
        }
        SynchronizationState::NotSynchronizing => replica.estimated_data_loss,
    };
    lag?.0.try_into().ok()
}

/// The redo rate in KB/s. With it, the size of a queue in KB is its time in milliseconds.
const REDO_RATE: i64 = 1000;

fn redo_queue(member: Member<'_>) -> Option<i64> {
    if member.is_primary() {
        return None;
    }
    member.view.estate.replicas[member.id].redo_time?.0.try_into().ok()
}

pub(super) fn of_instance(viewer: Viewer<'_>) -> Table {
    table!(viewer.databases().into_iter().zip(1_i64..), |(it, id)| {
        name: &*it.name,
        database_id: id,
        state: code(it.state(viewer), &STATES),
        state_desc: it.state(viewer),
        recovery_model: if it.has_full_recovery { 1_i64 } else { 3 },
        recovery_model_desc: if it.has_full_recovery { "FULL" } else { "SIMPLE" },
        user_access_desc: "MULTI_USER",
        is_read_only: false,
        is_auto_close_on: false,
        replica_id: it.replica.map(Member::replica_id),
        group_database_id: it.replica.map(|local| local.database_id(&it.name)),
        owner_sid: it.replica.map(|local| local.owner_sid(&it.name)),
        is_trustworthy_on: it.replica.is_some_and(|local| local.is_trustworthy(&it.name)),
        is_master_key_encrypted_by_server: it.replica.is_some_and(|local| local.needs(FlawKind::MasterKeyClosed, &it.name)),
        is_published: it.replica.is_some_and(|local| local.is_replicated(&it.name)),
        is_cdc_enabled: false,
        log_reuse_wait_desc: it.replica.and_then(|local| log_reuse_wait(local, &it.name)).unwrap_or("NOTHING"),
    })
}

pub(super) fn of_groups(viewer: Viewer<'_>) -> Table {
    table!(copies(viewer.locals_with_quorum()), |(it, name)| {
        group_id: it.group_id(),
        group_database_id: it.database_id(name),
        database_name: name,
    })
}

pub(super) fn states_in_cluster(viewer: Viewer<'_>) -> Table {
    table!(copies(viewer.replicas_in_cluster()), |(it, name)| {
        replica_id: it.replica_id(),
        group_database_id: it.database_id(name),
        database_name: name,
        is_failover_ready: it.is_failover_ready(name),
        is_pending_secondary_suspend: false,
        is_database_joined: it.copy(name).is_joined() && !it.state.awaits_join,
    })
}

pub(super) fn states(viewer: Viewer<'_>) -> Table {
    let ids: BTreeMap<String, i64> =
        viewer.databases().iter().map(|one| folded(&one.name)).zip(1..).collect();
    let rows =
        viewer.replicas_in_sight().filter(|(it, _)| !it.state.awaits_join).flat_map(|(it, is_local)| {
            let joined = it.databases().into_iter().filter(move |name| it.copy(name).is_joined());
            joined.map(move |name| (it, is_local, name, it.copy(name) == CopyState::Suspended, lag(it, name)))
        });
    table!(rows, |(it, is_local, name, is_suspended, lag)| {
        database_id: ids.get(&folded(name)).copied(),
        group_id: it.group_id(),
        replica_id: it.replica_id(),
        group_database_id: it.database_id(name),
        is_local: is_local,
        is_primary_replica: it.is_primary() && it.view.has_active_primary(),
        synchronization_state: code(synchronization(it, name), &SYNCHRONIZATION),
        synchronization_state_desc: synchronization(it, name),
        is_commit_participant: it.synchronization(name) == SynchronizationState::Synchronized,
        synchronization_health: health(it, name),
        synchronization_health_desc: HEALTH[health(it, name)],
        database_state: code(is_local.then(|| state_of_copy(it, name, viewer)), &STATES),
        database_state_desc: is_local.then(|| state_of_copy(it, name, viewer)),
        is_suspended: is_suspended,
        suspend_reason: code(is_suspended.then(|| suspend_reason(it)), &SUSPEND_REASONS),
        suspend_reason_desc: is_suspended.then(|| suspend_reason(it)),
        // No log is simulated, so a queue is known only when it is empty.
        log_send_queue_size: send_queue(it, name).or(lag.filter(|lag| *lag == 0 && !it.is_primary())),
        redo_queue_size: redo_queue(it).or(lag.filter(|lag| *lag == 0 && !it.is_primary())),
        redo_rate: redo_queue(it).map(|_| REDO_RATE),
        last_commit_time: lag.map(|lag| Value::Time(viewer.now() - lag)),
        secondary_lag_seconds: lag.filter(|_| !it.is_primary()).map(|lag| lag / 1000),
    })
}

pub(super) fn seeding(viewer: Viewer<'_>) -> Table {
    let rows = viewer.replicas_in_sight().flat_map(|(it, is_local)| {
        it.state.seeding_attempts.iter().filter_map(move |attempt| {
            let name = it.databases().into_iter().find(|name| folded(name) == attempt.database)?;
            Some((it, is_local, name, attempt))
        })
    });
    let source = |it: Member<'_>| {
        viewer
            .state
            .members_of(viewer.cluster, it.group())
            .find(|one| one.is_primary())
            .map(Member::replica_id)
    };
    let age = |attempt: &SeedingAttempt| {
        viewer.cluster.simulation().world().now.0.cast_signed() - attempt.began_at.0.cast_signed()
    };
    table!(rows, |(it, is_local, name, attempt)| {
        start_time: Value::Time(viewer.now() - age(attempt)),
        ag_id: it.group_id(),
        ag_db_id: it.database_id(name),
        ag_remote_replica_id: if is_local { source(it) } else { Some(it.replica_id()) },
        is_source: !is_local,
        current_state: match it.copy(name) {
            _ if attempt.has_failed => "FAILED",
            CopyState::Seeding => "SEEDING",
            _ => "COMPLETED",
        },
        failure_state_desc: attempt.has_failed.then_some("SQL Error"),
        performed_seeding: true,
        number_of_attempts: 1_i64,
    })
}

fn suspend_reason(member: Member<'_>) -> &str {
    let has_diverged = member.view.world.replica(member.id).has_diverged;
    member.stated(Key::SuspendReason).as_str().unwrap_or(if has_diverged {
        SUSPENDED_BY_FORCED_FAILOVER
    } else {
        SUSPEND_REASONS[0]
    })
}

/// The stated queue of a replica is shown as that of its first database.
fn send_queue(member: Member<'_>, database: &str) -> Option<i64> {
    member.stated(Key::SendQueue).as_i64().filter(|_| member.databases().first() == Some(&database))
}

/// Returns the ids of the databases with a long transaction, which also serve as those of the transactions.
fn with_long_transaction(viewer: Viewer<'_>) -> Vec<i64> {
    let mut ids = Vec::new();
    for (database, id) in viewer.databases().into_iter().zip(1..) {
        if let Some(local) = database.replica.filter(|local| local.is_primary())
            && texts(local.stated(Key::LongTransactions)).any(|name| same_name(name, &database.name))
        {
            ids.push(id);
        }
    }
    ids
}

pub(super) fn transactions(viewer: Viewer<'_>) -> Table {
    const AGE_MS: i64 = 3_600_000;
    table!(with_long_transaction(viewer), |id| {
        transaction_id: id,
        transaction_begin_time: Value::Time(viewer.now() - AGE_MS),
    })
}

pub(super) fn transactions_by_database(viewer: Viewer<'_>) -> Table {
    const HAS_WRITTEN_LOG: i64 = 4;
    table!(with_long_transaction(viewer), |id| {
        transaction_id: id,
        database_id: id,
        database_transaction_state: HAS_WRITTEN_LOG,
    })
}

fn log_reuse_wait<'a>(local: Member<'a>, database: &str) -> Option<&'a str> {
    let held = Vec::from_iter(texts(local.stated(Key::HeldLogs)));
    let is_held = held.iter().any(|name| same_name(name, database));
    texts(local.stated(Key::LogReuseWaits))
        .find(|wait| held.is_empty() || is_held != same_name(wait, "LOG_BACKUP"))
}
