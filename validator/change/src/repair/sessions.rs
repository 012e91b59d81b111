//! What a repair, or its rollback, does to the data movement between replicas.

use callboard_check::words::keywords::same_word;
use callboard_check::words::names::same_name;
use callboard_sim::impact::fix::has_running_node;
use callboard_sim::model::availability_group::SynchronizationState;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{Id, ReplicaId};
use callboard_sim::model::stall::{Excess, Stall};
use serde_json::Value as Json;

use crate::object::{list_items, text_or_empty};
use crate::{ClusterDescription, Key};

const UNUSABLE_DATABASES: [Key; 4] =
    [Key::MissingDatabases, Key::RevertingDatabases, Key::InitializingDatabases, Key::SuspectDatabases];

/// The stated reasons why a secondary gets no data from its primary.
#[derive(Clone, Copy, PartialEq)]
struct Obstacles {
    is_endpoint_stopped: bool,
    /// A new connection is refused. An open one stays.
    is_refused: bool,
    is_suspended: bool,
}

impl Obstacles {
    fn prevent_connection(self) -> bool {
        self.is_endpoint_stopped || self.is_refused
    }
}

impl ClusterDescription {
    fn table_of_replica(&self, estate: &Estate, id: ReplicaId) -> &Json {
        let replica = &estate.replicas[id];
        self.replica_table_near(
            id.index(),
            &estate.resources[replica.availability_group].name,
            &replica.server_name,
        )
    }

    /// Returns `None` for a primary.
    fn obstacles(&self, estate: &Estate, id: ReplicaId) -> Option<Obstacles> {
        let primary = estate.availability_group(estate.replicas[id].availability_group)?.initial_primary;
        let pair = [id, primary].map(|one| self.table_of_replica(estate, one));
        let refuses = |host: &Json, guest: &Json| {
            let guest = text_or_empty(&guest[Key::ReplicaServerName]);
            same_name(text_or_empty(&host[Key::EndpointCertificate]), "expired")
                || list_items(&host[Key::LacksConnect])
                    .iter()
                    .any(|name| same_name(text_or_empty(name), guest))
        };
        (id != primary).then(|| Obstacles {
            is_endpoint_stopped: pair
                .iter()
                .any(|one| Key::EndpointStopped.to_windows_number(&one[Key::EndpointStopped]) == Some(1)),
            is_refused: refuses(pair[0], pair[1]) || refuses(pair[1], pair[0]),
            is_suspended: pair.iter().any(|one| {
                !one[Key::SuspendReason].is_null() || !list_items(&one[Key::SuspendedDatabases]).is_empty()
            }),
        })
    }

    /// Returns whether a replica of `estate` is NOT SYNCHRONIZING here.
    #[doc(hidden)]
    pub fn gets_no_data(&self, estate: &Estate, id: ReplicaId) -> bool {
        let table = self.table_of_replica(estate, id);
        same_word(
            text_or_empty(&table[Key::SynchronizationState]),
            SynchronizationState::NotSynchronizing.name(),
        ) || UNUSABLE_DATABASES.iter().any(|key| !list_items(&table[*key]).is_empty())
    }

    /// Returns whether an endpoint is a reason why a secondary gets no data. A refusal leaves an open connection alone,
    /// so it counts only if the stalls of the replica name it, or name nothing.
    #[doc(hidden)]
    pub fn is_cut_off(&self, estate: &Estate, id: ReplicaId) -> bool {
        if !self.gets_no_data(estate, id) {
            return false;
        }
        let Some(obstacles) = self.obstacles(estate, id) else { return false };

        let stalls = estate.stalls(id);
        let is_disconnected = stalls.is_empty() || stalls.iter().any(|stall| stall.is_disconnection());
        obstacles.is_endpoint_stopped || obstacles.is_refused && is_disconnected
    }

    /// Lets the secondaries synchronize whose last obstacle is gone since `before`, and stops those with a new one.
    pub(super) fn update_sessions(&mut self, estate: &Estate, before: &ClusterDescription) {
        for (id, replica) in estate.replicas.pairs() {
            let Some((old, new)) = before.obstacles(estate, id).zip(self.obstacles(estate, id)) else {
                continue;
            };
            if old == new || !has_running_node(estate, id) {
                continue;
            }
            let group = &estate.resources[replica.availability_group].name;
            let set = |next: &mut Self, key: Key, value: Json| {
                next.set_replica_value(group, &replica.server_name, key.name(), value);
            };
            if old.prevent_connection() && !new.prevent_connection() {
                set(self, Key::ConnectError, Json::Null);
            }
            let has_no_repair = |stall: &Stall<'_>| {
                matches!(
                    stall,
                    Stall::SecondPrimary
                        | Stall::InstanceStopped
                        | Stall::UnfitEndpoint(..)
                        | Stall::NoPrimary
                        | Stall::Resolving
                        | Stall::Unexplained
                )
            };
            let is_connected = !new.prevent_connection()
                && !estate.stalls(id).iter().any(has_no_repair)
                && self.table_of_replica(estate, id)[Key::ConnectError].is_null();
            if new.is_suspended && !old.is_suspended || new.is_endpoint_stopped && !old.is_endpoint_stopped {
                set(self, Key::SynchronizationState, SynchronizationState::NotSynchronizing.name().into());
            } else if is_connected && !new.is_suspended && self.gets_no_data(estate, id) {
                // A resume does not end the lag of the databases that were moving all along.
                let table = self.table_of_replica(estate, id);
                let (lag, redo_time) = match estate.excess_backlog(id) {
                    Some(Excess::Lag(_)) => (table[Key::MovingLag].clone(), Json::Null),
                    Some(Excess::RedoLag(_)) => (Json::Null, table[Key::RedoTime].clone()),
                    Some(Excess::SendQueue(_) | Excess::RedoTime(_)) | None => (Json::Null, Json::Null),
                };
                set(self, Key::EstimatedDataLoss, lag);
                set(self, Key::RedoTime, redo_time);
                for key in [Key::SynchronizationState, Key::SendQueue] {
                    set(self, key, Json::Null);
                }
                // SQL Server puts a partner back among the possible owners when it is ready (`ag:AG-42`).
                self.set_value(group, Key::PossibleOwners, Json::Null);
            }
        }
    }
}
