//! The views of availability groups and their replicas.

use callboard_sim::model::availability_group::{ReplicaInstance, ReplicaRole};
use callboard_sim::world::ResourceState;
use callboard_validator::change::{Key, Kind, SqlOption};
use callboard_validator::tsql::{Table, Value};
use callboard_validator::words::names::same_name;

use super::databases::{HEALTH, health};
use super::{Viewer, code, id};
use crate::objects::object_guid;
use crate::sql::instance::Address;
use crate::sql::state::Member;

const PREFERENCES: [&str; 4] = ["PRIMARY", "SECONDARY_ONLY", "SECONDARY", "NONE"];
const ROLES: [&str; 3] = ["RESOLVING", "PRIMARY", "SECONDARY"];
const OPERATIONAL_STATES: [&str; 6] =
    ["PENDING_FAILOVER", "PENDING", "ONLINE", "OFFLINE", "FAILED", "FAILED_NO_QUORUM"];
const RECOVERY: [&str; 2] = ["ONLINE_IN_PROGRESS", "ONLINE"];
const JOIN_STATES: [&str; 3] = ["NOT_JOINED", "JOINED_STANDALONE", "JOINED_FCI"];

impl Member<'_> {
    /// Returns an option of the group or of the replica in capitals, or its default.
    fn option(self, key: Key) -> String {
        let is_of_group = SqlOption::of_group().any(|option| option.key == key);
        let stated =
            if is_of_group { self.cluster.description().value(self.group(), key) } else { self.stated(key) };
        SqlOption::of(key).and_then(|option| option.value(stated)).unwrap_or_default().to_uppercase()
    }

    /// Whether the preference and the priorities of its group choose it for backups.
    pub(in crate::sql) fn is_preferred_for_backups(self, viewer: Viewer<'_>) -> bool {
        let is_connected = |id| {
            viewer
                .state
                .members_of(viewer.cluster, self.group())
                .any(|one| one.id == id && one.is_connected())
        };
        self.view.backup_replica(is_connected) == Some(self.id)
    }

    fn number(self, key: Key) -> Option<i64> {
        self.option(key).parse().ok()
    }

    fn flag(self, key: Key) -> bool {
        key.to_windows_number(self.cluster.description().value(self.group(), key)) == Some(1)
    }

    fn resource_ids(self) -> [String; 2] {
        let role = self.cluster.description().role_of(self.group());
        [object_guid(self.cluster, Kind::Resource, self.group()), object_guid(self.cluster, Kind::Role, role)]
    }

    fn endpoint_url(self) -> String {
        let stated = self.stated(Key::EndpointUrl).as_str();
        stated.map_or_else(|| format!("TCP://{}:5022", self.instance().host()), str::to_owned)
    }

    /// Returns its role, as it shows it itself or as the primary does.
    fn role(self, is_local: bool) -> ReplicaRole {
        if is_local {
            self.view.replica_role(self.id).unwrap_or(ReplicaRole::Resolving)
        } else {
            ReplicaRole::Secondary
        }
    }

    fn operational_state(self, viewer: Viewer<'_>) -> &'static str {
        match self.view.world.resources[self.view.group.resource].state {
            _ if self.role(true) != ReplicaRole::Resolving => "ONLINE",
            _ if !viewer.has_quorum() => "FAILED_NO_QUORUM",
            ResourceState::Failed => "FAILED",
            state if state.is_pending() => "PENDING_FAILOVER",
            _ => "OFFLINE",
        }
    }

    fn recovery_health(self, viewer: Viewer<'_>) -> &'static str {
        let is_done = self.role(true) != ReplicaRole::Resolving && !self.is_recovering(viewer.settings.delay);
        RECOVERY[usize::from(is_done)]
    }

    /// Returns the health of its worst database. Those that have not joined do not count.
    fn health(self) -> usize {
        let joined = self.databases().into_iter().filter(|name| self.copy(name).is_joined());
        joined.map(|name| health(self, name)).min().unwrap_or(0)
    }

    fn join_state(self) -> usize {
        match self.view.estate.replicas[self.id].instance {
            _ if self.state.awaits_join => 0,
            ReplicaInstance::StandAlone(_) => 1,
            ReplicaInstance::Clustered(_) => 2,
        }
    }
}

/// Returns the id of the contained group through whose listener the session came in.
pub(super) fn contained_group_id(viewer: Viewer<'_>) -> Value {
    let host = Address::parse(viewer.address, "").host;
    let is_entered = |local: &Member<'_>| {
        viewer.cluster.listeners(local.group()).iter().any(|one| {
            same_name(&one.spec.name, host) || one.spec.addresses.iter().any(|own| own.address == host)
        })
    };
    let mut contained = viewer.locals().filter(|local| local.flag(Key::ContainedGroup));
    contained.find(is_entered).map_or(Value::Null, Member::group_id)
}

pub(super) fn groups(viewer: Viewer<'_>) -> Table {
    table!(viewer.locals(), |it| {
        group_id: it.group_id(),
        name: it.group(),
        resource_id: &*it.resource_ids()[0],
        resource_group_id: &*it.resource_ids()[1],
        failure_condition_level: it.number(Key::FailureConditionLevel),
        health_check_timeout: it.number(Key::HealthCheckTimeout),
        automated_backup_preference: code(&*it.option(Key::BackupPreference), &PREFERENCES),
        automated_backup_preference_desc: it.option(Key::BackupPreference).to_lowercase(),
        basic_features: it.flag(Key::BasicGroup),
        dtc_support: it.option(Key::DtcSupport) == "PER_DB",
        db_failover: it.view.group.db_failover,
        is_distributed: false,
        cluster_type: 0_i64,
        cluster_type_desc: "wsfc",
        required_synchronized_secondaries_to_commit: i64::from(it.view.group.required_synchronized_secondaries),
        is_contained: it.flag(Key::ContainedGroup),
    })
}

/// Every instance in the cluster sees every group here, also those of which it has no replica.
pub(super) fn groups_in_cluster(viewer: Viewer<'_>) -> Table {
    let has_quorum = viewer.has_quorum();
    table!(viewer.state.members(viewer.cluster).filter(|member| has_quorum && member.is_primary()), |it| {
        group_id: it.group_id(),
        name: it.group(),
        resource_id: &*it.resource_ids()[0],
        resource_group_id: &*it.resource_ids()[1],
        failure_condition_level: it.number(Key::FailureConditionLevel),
        health_check_timeout: it.number(Key::HealthCheckTimeout),
        automated_backup_preference: code(&*it.option(Key::BackupPreference), &PREFERENCES),
        automated_backup_preference_desc: it.option(Key::BackupPreference).to_lowercase(),
    })
}

pub(super) fn replicas(viewer: Viewer<'_>) -> Table {
    let rows: Vec<_> =
        if viewer.has_quorum() { viewer.replicas_in_cluster().collect() } else { viewer.locals().collect() };
    let modes = |it: Member<'_>| it.view.world.replica(it.id).modes;
    let connections = |it: Member<'_>| it.option(Key::PrimaryAllowConnections);
    table!(rows, |it| {
        replica_id: it.replica_id(),
        group_id: it.group_id(),
        replica_server_name: it.server(),
        endpoint_url: it.endpoint_url(),
        availability_mode: i64::from(modes(it).is_synchronous()),
        availability_mode_desc: modes(it).availability_mode.name(),
        failover_mode: i64::from(!modes(it).is_automatic()),
        failover_mode_desc: modes(it).failover_mode.name(),
        session_timeout: it.number(Key::SessionTimeout),
        primary_role_allow_connections: code(&*connections(it), &["", "", "ALL", "READ_WRITE"]),
        primary_role_allow_connections_desc: connections(it),
        secondary_role_allow_connections: code(&*it.option(Key::AllowConnections), &["NO", "READ_ONLY", "ALL"]),
        secondary_role_allow_connections_desc: it.option(Key::AllowConnections),
        backup_priority: it.number(Key::BackupPriority),
        read_only_routing_url: it.stated(Key::RoutingUrl).as_str().filter(|url| !url.is_empty()),
        seeding_mode: code(&*it.option(Key::SeedingMode), &["AUTOMATIC", "MANUAL"]),
        seeding_mode_desc: it.option(Key::SeedingMode),
    })
}

pub(super) fn routing_lists(viewer: Viewer<'_>) -> Table {
    let mut rows = Vec::new();
    for member in viewer.replicas_in_cluster() {
        let routes = &member.view.estate.replicas[member.id].routing_list;
        for (priority, servers) in (1_i64..).zip(routes) {
            rows.extend(
                servers.iter().map(|id| (member, priority, &member.view.estate.replicas[*id].server_name)),
            );
        }
    }
    table!(rows, |(it, priority, server)| {
        replica_id: it.replica_id(),
        routing_priority: priority,
        read_only_replica_id: id(&["replica", it.group(), server]),
    })
}

pub(super) fn group_states(viewer: Viewer<'_>) -> Table {
    let recovery = |it: Member<'_>, role| (it.role(true) == role).then(|| it.recovery_health(viewer));
    let group_health = |local: Member<'_>| {
        let all = viewer.replicas_in_sight().filter(|(one, _)| same_name(one.group(), local.group()));
        let all: Vec<usize> = all.map(|(one, _)| one.health()).collect();
        if all.iter().all(|one| *one == 2) { 2 } else { usize::from(all.iter().any(|one| *one > 0)) }
    };
    table!(viewer.locals(), |it| {
        group_id: it.group_id(),
        primary_replica: (it.view.has_active_primary() && viewer.has_quorum())
            .then_some(&*it.view.estate.replicas[it.view.primary()].server_name),
        primary_recovery_health: code(recovery(it, ReplicaRole::Primary), &RECOVERY),
        primary_recovery_health_desc: recovery(it, ReplicaRole::Primary),
        secondary_recovery_health: code(recovery(it, ReplicaRole::Secondary), &RECOVERY),
        secondary_recovery_health_desc: recovery(it, ReplicaRole::Secondary),
        synchronization_health: group_health(it),
        synchronization_health_desc: HEALTH[group_health(it)],
    })
}

pub(super) fn replica_states(viewer: Viewer<'_>) -> Table {
    let rows = viewer.replicas_in_sight().map(|(it, is_local)| {
        let recovery = it.recovery_health(viewer);
        (it, is_local, is_local.then(|| it.operational_state(viewer)), is_local.then_some(recovery))
    });
    table!(rows, |(it, is_local, operational, recovery)| {
        replica_id: it.replica_id(),
        group_id: it.group_id(),
        is_local: is_local,
        role: code(it.role(is_local).name(), &ROLES),
        role_desc: it.role(is_local).name(),
        operational_state: code(operational, &OPERATIONAL_STATES),
        operational_state_desc: operational,
        connected_state: i64::from(it.is_connected()),
        last_connect_error_description: it.connect_error(),
        connected_state_desc: if it.is_connected() { "CONNECTED" } else { "DISCONNECTED" },
        recovery_health: code(recovery, &RECOVERY),
        recovery_health_desc: recovery,
        synchronization_health: it.health(),
        synchronization_health_desc: HEALTH[it.health()],
    })
}

pub(super) fn join_states(viewer: Viewer<'_>) -> Table {
    table!(viewer.replicas_of_all_groups(), |it| {
        replica_id: it.replica_id(),
        replica_server_name: it.server(),
        group_id: it.group_id(),
        join_state: it.join_state(),
        join_state_desc: JOIN_STATES[it.join_state()],
    })
}
