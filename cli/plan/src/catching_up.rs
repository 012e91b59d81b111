//! An export as it will be once the script has waited for synchronization and redo.

use std::collections::BTreeSet;

use callboard_sim::model::availability_group::SynchronizationState;
use callboard_sim::model::time::Millis;
use callboard_validator::change::{ClusterDescription, Key, LiveCluster};
use callboard_validator::words::names::same_name;

/// Returns the export with its replicas as far along as in `planned`, and the servers that are behind, if any.
pub fn caught_up(export: &LiveCluster, planned: &LiveCluster) -> Option<(LiveCluster, BTreeSet<String>)> {
    let mut replicas = export.description().value("", Key::Replicas).clone();
    let mut behind = BTreeSet::new();
    for (at, replica) in replicas.as_array_mut()?.iter_mut().enumerate() {
        let [group, server, state] = [Key::ReplicaGroup, Key::ReplicaServerName, Key::SynchronizationState]
            .map(|key| replica[key].as_str().unwrap_or_default().to_owned());
        let earlier = planned.description().replica_table_near(at, &group, &server);
        if same_name(&state, SynchronizationState::Synchronizing.name())
            && earlier[Key::SynchronizationState] != replica[Key::SynchronizationState]
        {
            replica.as_object_mut()?.remove(Key::SynchronizationState.name());
            behind.insert(server.clone());
        }
        let [now, then] = [export, planned].map(|cluster| redo_time(cluster, &group, &server));
        if now > then {
            replica[Key::RedoTime] = format!("{}ms", then.0).into();
            behind.insert(server);
        }
    }
    let description =
        export.description().with_value("", Key::Replicas, replicas).filter(|_| !behind.is_empty())?;
    Some((LiveCluster::new(description, ClusterDescription::default()).ok()?, behind))
}

fn redo_time(cluster: &LiveCluster, group: &str, server: &str) -> Millis {
    let found = cluster.find_replica(group, server).ok();
    found.and_then(|(view, id)| view.estate.replicas[id].redo_time).unwrap_or(Millis::ZERO)
}
