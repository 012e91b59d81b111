//! Edits of the tables that name replicas: `[[server-object]]`, `[[direct-client]]` and routing lists.

use serde_json::Value as Json;

use super::description::{ClusterDescription, Kind};
use super::object::text_or_empty;
use super::routing::RoutingList;
use crate::document::keys::Key;
use crate::words::names::same_name;

/// The keys that list the replicas with a difference, in the order of `Difference::ALL`.
const DIFFERENCE_KEYS: [Key; 3] = [Key::MissingOn, Key::DiffersOn, Key::DisabledOn];

fn has_name(table: &Json, key: Key, name: &str) -> bool {
    same_name(text_or_empty(&table[key]), name)
}

/// Takes a replica off the lists of a server object.
fn clear_differences(object: &mut Json, replica: &str) {
    for key in DIFFERENCE_KEYS {
        if let Some(Json::Array(names)) = object.get_mut(key.name()) {
            names.retain(|name| !same_name(text_or_empty(name), replica));
        }
    }
}

impl ClusterDescription {
    /// Edits the tables under a top-level key, and drops those for which `edit` returns false.
    fn retain_tables(&mut self, key: Key, edit: impl FnMut(&mut Json) -> bool) {
        if let Some(Json::Array(tables)) = self.table_mut(Kind::Estate, "").get_mut(key.name()) {
            tables.retain_mut(edit);
        }
    }

    /// Removes a replica, and all that names it.
    pub(super) fn remove_replica(&mut self, group: &str, replica: &str) {
        self.retain_tables(Key::Replicas, |table| {
            if !has_name(table, Key::ReplicaGroup, group) {
                return true;
            }
            if !table[Key::RoutingList].is_null() {
                let list = RoutingList::read(&table[Key::RoutingList]);
                table[Key::RoutingList] = list.filtered(|name| !same_name(name, replica)).to_json();
            }
            !has_name(table, Key::ReplicaServerName, replica)
        });
        self.retain_tables(Key::ServerObjects, |object| {
            if has_name(object, Key::ServerObjectGroup, group) {
                clear_differences(object, replica);
            }
            true
        });
        self.retain_tables(Key::DirectClients, |client| {
            !(has_name(client, Key::DirectClientGroup, group)
                && has_name(client, Key::DirectClientTarget, replica))
        });
    }

    /// Removes all replicas of a group, and all that names them.
    pub(super) fn remove_replicas(&mut self, group: &str) {
        self.retain_tables(Key::Replicas, |table| !has_name(table, Key::ReplicaGroup, group));
        self.retain_tables(Key::ServerObjects, |table| !has_name(table, Key::ServerObjectGroup, group));
        self.retain_tables(Key::DirectClients, |table| !has_name(table, Key::DirectClientGroup, group));
    }
}
