//! What the replicas of a group do besides standing by: they take the log, backups and readers (`ag:AG-132`
//! to `AG-134`).

use std::cmp::Reverse;

use super::AvailabilityGroupView;
use crate::model::availability_group::{BackupPreference, PrimaryConnections, SecondaryConnections};
use crate::model::ids::ReplicaId;

/// Where a client with `ApplicationIntent=ReadOnly` ends up if it connects to the listener.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReadRoute {
    /// A secondary serves it.
    Secondary,
    /// The primary serves it.
    Primary,
    /// No replica takes it (979, 982).
    Refused,
}

impl AvailabilityGroupView<'_> {
    /// Returns whether a secondary receives the log of every database.
    pub fn gets_data(self, replica: ReplicaId) -> bool {
        self.reaches_primary(replica) && !self.world.replica(replica).is_suspended
    }

    /// Returns whether a replica is the primary, or a secondary that receives its log.
    pub fn takes_part(self, replica: ReplicaId) -> bool {
        replica == self.primary() || self.gets_data(replica)
    }

    /// Returns the replica that backup jobs are told to run on, among those that `is_available`.
    pub fn backup_replica(self, is_available: impl Fn(ReplicaId) -> bool) -> Option<ReplicaId> {
        let preference = self.group.backup_preference;
        let candidates = self.group.replicas.iter().copied().filter(|id| {
            is_available(*id)
                && preference.admits(*id == self.primary(), self.estate.replicas[*id].backup_priority)
        });
        candidates.min_by_key(|id| {
            let replica = &self.estate.replicas[*id];
            let is_last_resort = preference == BackupPreference::Secondary && *id == self.primary();
            (is_last_resort, Reverse(replica.backup_priority), replica.server_name.to_lowercase())
        })
    }

    /// Returns whether a replica is a secondary on which clients can read. One that was upgraded before its
    /// primary cannot open the databases (`ag:AG-134`).
    pub fn is_readable_secondary(self, replica: ReplicaId) -> bool {
        let is_newer = self.release(self.primary()).is_some_and(|own| Some(own) < self.release(replica));
        replica != self.primary()
            && self.estate.replicas[replica].secondary_connections != SecondaryConnections::No
            && self.gets_data(replica)
            && !is_newer
    }

    /// Returns whether the primary accepts clients with `ApplicationIntent=ReadOnly`.
    pub(crate) fn takes_readers_as_primary(self) -> bool {
        self.estate.replicas[self.primary()].primary_connections == PrimaryConnections::All
    }

    /// Returns where read-only clients go; `None` if no replica has a routing list.
    pub fn read_route(self) -> Option<ReadRoute> {
        let list_of = |replica: ReplicaId| &self.estate.replicas[replica].routing_list;
        if self.group.replicas.iter().all(|replica| list_of(*replica).is_empty()) {
            return None;
        }
        let primary = self.primary();
        let takes_readers = self.takes_readers_as_primary();
        if list_of(primary).is_empty() && takes_readers {
            return Some(ReadRoute::Primary);
        }
        for balanced in list_of(primary) {
            if balanced.iter().any(|replica| self.is_readable_secondary(*replica)) {
                return Some(ReadRoute::Secondary);
            }
            if balanced.contains(&primary) && takes_readers {
                return Some(ReadRoute::Primary);
            }
        }
        Some(ReadRoute::Refused)
    }
}
