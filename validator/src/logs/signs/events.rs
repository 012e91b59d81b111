//! Signs in the System log, which cluster.log repeats in its sections `[System]` and `[Operational]`.

use super::Evidence::*;
use super::{Sign, sign};
use crate::logs::cause::Cause::*;

#[rustfmt::skip]
pub(super) const SIGNS: &[Sign] = &[
    sign(Proof(NetworkLost), "a network interface of {node} fails",
        &["Cluster network interface {} for cluster node {node} on network {} failed. Run the Validate"]).events(&[1127]),
    sign(Proof(NetworkLost), "a cluster network is down", &["Cluster network {} is down. None of the available"]).events(&[1130]),
    sign(Suspicion(NetworkLost), "an IP address fails its health check", &["Health check for IP interface {} failed"]).events(&[1077]),
    sign(Forewarning(NetworkLost), "a network adapter loses its link", &["Network link is disconnected", "The network link is down"]),

    sign(Proof(HeartbeatsLost), "{node} is removed from the cluster",
        &["Cluster node {node} was removed from the active"]).events(&[1135]),
    sign(Proof(HeartbeatsLost), "the connection to {peer} is lost",
        &["lost the UDP connection {} remote endpoint {peer}", "Cluster has lost the UDP connection"]),
    sign(Proof(HeartbeatsLost), "the Cluster service stops because it can't reach all nodes",
        &["halted due to incomplete connectivity"]).events(&[1006]),
    sign(Forewarning(HeartbeatsLost), "heartbeats are missing", &["has missed more than {} percent of consecutive heartbeats"]),
    sign(Forewarning(HeartbeatsLost), "some nodes can't reach each other on one network",
        &["is unreachable by at least one other cluster node", "Cluster network {} is partitioned"]).events(&[1126, 1129]),
    sign(Forewarning(HeartbeatsLost), "the connection between two nodes was interrupted",
        &["lost communication with cluster node"]).events(&[1592]),

    sign(Proof(StorageLost), "this node loses {resource}",
        &["Ownership of cluster disk {resource} has been unexpectedly lost"]).events(&[1038]),
    sign(Proof(StorageLost), "{resource} can't be brought online",
        &["Cluster physical disk resource {resource} cannot be brought online", "While disk resource {resource} was being brought online"])
        .events(&[1034, 1035]),
    sign(Proof(StorageLost), "a disk fails its health check", &["physical disk resource failed periodic health check"]).events(&[1792]),
    sign(Proof(StorageLost), "a Cluster Shared Volume is no longer accessible",
        &["Cluster Shared Volume {} is no longer accessible"]).events(&[5142]),
    sign(Suspicion(StorageLost), "a Cluster Shared Volume pauses its I/O",
        &["Cluster Shared Volume {} has entered a paused state", "Cluster Shared Volume {} is no longer available on this node"]).events(&[5120]),
    sign(Forewarning(StorageLost), "Windows reports a storage error",
        &["Reset to device {} was issued", "The IO operation at logical block address", "has been surprise removed", "All paths have failed"]),

    sign(Proof(WitnessLost), "the witness fails its health check",
        &["File share witness resource {resource} failed a periodic"]).events(&[1562]),
    sign(Proof(WitnessLost), "this node can't get the witness",
        &["File share witness resource {resource} failed to", "Cloud witness resource could not reach", "Cloud witness resource failed to"])
        .events(&[1563, 1564, 1658, 1659]),
    sign(Proof(WitnessLost), "the witness is not accessible",
        &["detected a problem with the witness resource", "because the witness was not accessible"]).events(&[1558, 1573]),

    sign(Proof(QuorumLost), "quorum is lost; the Cluster service stops",
        &["shutting down because quorum was lost", "A quorum of cluster nodes was not present"]).events(&[1177]),

    sign(Proof(RhsDeadlock), "a call to {resource} times out",
        &["caused the cluster resource {resource} (resource type", "Cluster resource {resource} (resource type {} either crashed or deadlocked",
          "A component on the server did not respond"]).events(&[1230]),

    sign(Proof(SqlStopped), "the SQL Server service ends unexpectedly",
        &["service terminated unexpectedly", "service terminated with"]).events(&[7024, 7031, 7034]).about("SQL Server ("),
    sign(Context, "the SQL Server service has stopped", &["service entered the stopped state"]).about("SQL Server ("),

    sign(Proof(AddressConflict), "another computer has the address of {resource}",
        &["Cluster IP address resource {resource} cannot be brought online because a duplicate"]).events(&[1049]),
    sign(Suspicion(AddressConflict), "Windows detects an address conflict", &["detected an address conflict for IP address"]),

    sign(Proof(NameFailed), "the computer object of {resource} can't be created",
        &["Cluster network name resource {resource} failed to create its associated"]).events(&[1193, 1194]),
    sign(Proof(NameFailed), "{resource} can't be brought online",
        &["Cluster network name resource {resource} cannot be brought online", "Cluster network name resource {resource} encountered an error enabling"])
        .events(&[1050, 1051, 1052, 1211, 1212, 1228]),
    sign(Proof(NameFailed), "{resource} fails its health check",
        &["Cluster network name resource {resource} failed a health check"]).events(&[1215]),
    sign(Suspicion(NameFailed), "the computer object of {resource} can't be updated",
        &["associated with the cluster network name resource {resource} could not be updated"]).events(&[1206, 1207]),
    sign(Forewarning(NameFailed), "{resource} can't register in DNS",
        &["Cluster network name resource {resource} failed registration"]).events(&[1196, 1257]),

    sign(Proof(ThresholdUsedUp), "{role} has reached its failover threshold and stays failed",
        &["Clustered role {role} has exceeded its failover threshold"]).events(&[1254]),

    sign(Failure, "{resource} fails",
        &["Cluster resource {resource} of type {} in clustered role {role} failed", "Cluster resource {resource} in clustered role {role} failed",
          "Cluster resource {resource} in clustered service or application {role} failed"]).events(&[1069]),
    sign(Failure, "{role} does not come online completely",
        &["failed to bring clustered role {role} completely", "failed to bring clustered service or application {role} completely"]).events(&[1205]),
    sign(Failure, "the Cluster service ends unexpectedly",
        &["The Cluster Service service terminated", "Cluster service suffered an unexpected fatal error", "was halted to prevent an inconsistency"])
        .events(&[1000, 1073]),
    sign(Failure, "the cluster fails {role} over", &["attempting to fail over the clustered role {role}"]).events(&[1153]),

    sign(Forewarning(Unknown), "Windows has started after a crash or a loss of power",
        &["The previous system shutdown at {} was unexpected", "has rebooted without cleanly shutting down", "has rebooted from a bugcheck"]),
    sign(Forewarning(Unknown), "the cluster ends a resource host process (RHS)",
        &["Resource Hosting Subsystem (RHS) process was terminated", "(RHS) stopped unexpectedly"]).events(&[1146]),
    sign(Forewarning(Unknown), "a node is quarantined", &["cluster node has been quarantined"]).events(&[1676]),
    sign(Forewarning(Unknown), "{node} can't join the cluster", &["Cluster node {node} failed to join the cluster"]).events(&[1653]),
    sign(Forewarning(NodeStopped), "a user or a program shuts Windows down or restarts it",
        &["has initiated the {} of computer {} on behalf of user"]),
    sign(Context, "{role} moves to {peer}",
        &["Clustered role {role} is moving from cluster node {} to cluster node {peer}", "Clustered role {role} is moving to cluster node {peer}"]),
    sign(Context, "{role} is online", &["successfully brought the clustered role {role} online"]),
];
