//! Drops from a desired estate the observations that its own edits outdate. People copy them with the imported file.

use callboard_check::document::keys::Key;
use callboard_check::words::keywords::same_word;
use callboard_check::words::names::same_name;
use callboard_sim::model::availability_group::SynchronizationState;
use serde_json::Value as Json;

use super::cluster::{LiveCluster, Refusal};
use super::description::ClusterDescription;
use super::object::{list_items, text_or_empty};

impl LiveCluster {
    #[doc(hidden)]
    pub fn without_outdated_observations(self, current: &LiveCluster) -> Result<LiveCluster, Refusal> {
        let mut outdated = Vec::new();
        for table in list_items(self.description().value("", Key::Replicas)) {
            let group = text_or_empty(&table[Key::ReplicaGroup]);
            let server = text_or_empty(&table[Key::ReplicaServerName]);
            let state = text_or_empty(&table[Key::SynchronizationState]);

            let catches_up = same_word(state, SynchronizationState::Synchronizing.name())
                && !is_synchronous(current, group, server)
                && is_synchronous(&self, group, server);
            if catches_up {
                outdated.push((group, server, Key::SynchronizationState, Json::Null));
            }

            // The table of a new server is often a copy of the primary's, which lists the databases that join.
            let mut others = list_items(&table[Key::OtherDatabases]).to_vec();
            if !others.is_empty() && current.groups_on(server).next().is_none() {
                others.retain(|database| !is_seeded_to(server, text_or_empty(database), [current, &self]));
                outdated.push((group, server, Key::OtherDatabases, others.into()));
            }
        }
        if outdated.is_empty() {
            return Ok(self);
        }

        let mut desired = self.description().clone();
        for (group, server, key, value) in outdated {
            desired.set_replica_value(group, server, key.name(), value);
        }
        LiveCluster::new(desired, ClusterDescription::default())
    }
}

fn is_synchronous(cluster: &LiveCluster, group: &str, server: &str) -> bool {
    cluster.find_replica(group, server).is_ok_and(|(view, id)| view.is_synchronous(id))
}

/// Returns whether a database that is in no group today joins one that has a replica on the server.
fn is_seeded_to(server: &str, database: &str, [current, desired]: [&LiveCluster; 2]) -> bool {
    let mut databases =
        desired.groups_on(server).flat_map(|group| desired.description().text_values(group, Key::Databases));
    !current.servers_with_own_copy(database).is_empty() && databases.any(|name| same_name(&name, database))
}
