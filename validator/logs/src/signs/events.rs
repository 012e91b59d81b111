//! The known events in the System log, which cluster.log repeats in its sections `[System]` and
//! `[Operational]`.

use super::CauseEvidence::*;
use super::{LogSignature, Mark, log_signature};
use crate::cause::Cause::*;
use crate::history::Step;
use crate::reasons::Clue;

#[rustfmt::skip]
pub(super) const EVENT_SIGNATURES: &[LogSignature] = &[
    log_signature(ProvenCause(NetworkLost), "a network interface of {node} fails",
        &["Cluster network interface {} for cluster node {node} on network {} failed. Run the Validate"]).with_event_ids(&[1127]),
    log_signature(ProvenCause(NetworkLost), "a cluster network is down", &["Cluster network {} is down. None of the available"]).with_event_ids(&[1130]),
    log_signature(PossibleCause(NetworkLost), "an IP address fails its health check", &["Health check for IP interface {} failed"]).with_event_ids(&[1077]),
    log_signature(EarlyWarning(NetworkLost), "a network adapter loses its link", &["Network link is disconnected", "The network link is down"]),

    log_signature(ProvenCause(HeartbeatsLost), "{node} is removed from the cluster",
        &["Cluster node {node} was removed from the active"]).with_event_ids(&[1135]),
    log_signature(ProvenCause(HeartbeatsLost), "the connection to {peer} is lost",
        &["lost the UDP connection {} remote endpoint {peer}", "Cluster has lost the UDP connection"]),
    log_signature(ProvenCause(HeartbeatsLost), "the Cluster service stops because it can't reach all nodes",
        &["halted due to incomplete connectivity"]).with_event_ids(&[1006]),
    log_signature(EarlyWarning(HeartbeatsLost), "heartbeats are missing", &["has missed more than {} percent of consecutive heartbeats"]),
    log_signature(EarlyWarning(HeartbeatsLost), "some nodes can't reach each other on one network",
        &["is unreachable by at least one other cluster node", "Cluster network {} is partitioned"]).with_event_ids(&[1126, 1129]),
    log_signature(EarlyWarning(HeartbeatsLost), "the connection between two nodes was interrupted",
        &["lost communication with cluster node"]).with_event_ids(&[1592]),

    log_signature(ProvenCause(StorageLost), "{local} loses {resource}",
        &["Ownership of cluster disk {resource} has been unexpectedly lost"]).with_event_ids(&[1038]),
    log_signature(ProvenCause(StorageLost), "{resource} can't be brought online",
        &["Cluster physical disk resource {resource} cannot be brought online", "While disk resource {resource} was being brought online"])
        .with_event_ids(&[1034, 1035]),
    log_signature(ProvenCause(StorageLost), "a disk fails its health check", &["physical disk resource failed periodic health check"]).with_event_ids(&[1792]),
    log_signature(ProvenCause(StorageLost), "a Cluster Shared Volume is no longer accessible",
        &["Cluster Shared Volume {} is no longer accessible"]).with_event_ids(&[5142]),
    log_signature(PossibleCause(StorageLost), "a Cluster Shared Volume pauses its I/O",
        &["Cluster Shared Volume {} has entered a paused state", "Cluster Shared Volume {} is no longer available on this node"]).with_event_ids(&[5120]),
    log_signature(EarlyWarning(StorageLost), "Windows reports a storage error",
        &["Reset to device {} was issued", "The IO operation at logical block address"]).with_clue(Clue::StorageReset),
    log_signature(EarlyWarning(StorageLost), "Windows reports a storage error", &["has been surprise removed", "All paths have failed"]),

    log_signature(ProvenCause(WitnessLost), "the witness fails its health check",
        &["File share witness resource {resource} failed a periodic"]).with_event_ids(&[1562]),
    log_signature(ProvenCause(WitnessLost), "{local} can't get the witness",
        &["File share witness resource {resource} failed to", "Cloud witness resource could not reach", "Cloud witness resource failed to"])
        .with_event_ids(&[1563, 1564, 1658, 1659]),
    log_signature(ProvenCause(WitnessLost), "the witness is not accessible",
        &["detected a problem with the witness resource", "because the witness was not accessible"]).with_event_ids(&[1558, 1573]),

    log_signature(ProvenCause(QuorumLost), "quorum is lost; the Cluster service stops{on}",
        &["shutting down because quorum was lost", "A quorum of cluster nodes was not present"]).with_event_ids(&[1177]),

    log_signature(ProvenCause(Quarantined), "{local} is quarantined", &["local cluster node has been quarantined"]).with_event_ids(&[1676]),
    log_signature(ProvenCause(Quarantined), "{node} is quarantined", &["Cluster node {node} has been quarantined"]).with_event_ids(&[1672]),

    log_signature(ProvenCause(RhsDeadlock), "a call to {resource} times out",
        &["caused the cluster resource {resource} (resource type", "Cluster resource {resource} (resource type {} either crashed or deadlocked",
          "A component on the server did not respond"]).with_event_ids(&[1230]),

    log_signature(ProvenCause(SqlStopped), "the SQL Server service ends unexpectedly{on}",
        &["service terminated unexpectedly"]).with_event_ids(&[7031, 7034]).with_required_pattern("SQL Server (").with_mark(Mark::ServiceCrash),
    log_signature(ProvenCause(SqlStopped), "the SQL Server service ends unexpectedly{on}",
        &["service terminated with"]).with_event_ids(&[7024]).with_required_pattern("SQL Server ("),
    log_signature(ProvenCause(StartFailed), "the SQL Server service fails to start{on}", &["SQL Server ({} service failed to start"]),
    log_signature(TimelineContext, "the SQL Server service has stopped", &["service entered the stopped state"]).with_required_pattern("SQL Server ("),

    log_signature(ProvenCause(AddressConflict), "another computer has the address of {resource}",
        &["Cluster IP address resource {resource} cannot be brought online because a duplicate"]).with_event_ids(&[1049]),
    log_signature(PossibleCause(AddressConflict), "Windows detects an address conflict", &["detected an address conflict for IP address"]),

    log_signature(ProvenCause(NetworkNameFailed), "the computer object of {resource} can't be created",
        &["Cluster network name resource {resource} failed to create its associated"]).with_event_ids(&[1193, 1194]),
    log_signature(ProvenCause(NetworkNameFailed), "{resource} can't be brought online",
        &["Cluster network name resource {resource} cannot be brought online", "Cluster network name resource {resource} encountered an error enabling"])
        .with_event_ids(&[1050, 1051, 1052, 1211, 1212, 1228]),
    log_signature(ProvenCause(NetworkNameFailed), "{resource} fails its health check",
        &["Cluster network name resource {resource} failed a health check"]).with_event_ids(&[1215]),
    log_signature(PossibleCause(NetworkNameFailed), "the computer object of {resource} can't be updated",
        &["associated with the cluster network name resource {resource} could not be updated"]).with_event_ids(&[1206, 1207]),
    log_signature(EarlyWarning(NetworkNameFailed), "{resource} can't register in DNS",
        &["Cluster network name resource {resource} failed registration"]).with_event_ids(&[1196, 1257]),

    log_signature(ProvenCause(FailoverThresholdReached), "{role} has reached its failover threshold and stays failed",
        &["Clustered role {role} has exceeded its failover threshold"]).with_event_ids(&[1254]),

    log_signature(UnexplainedFailure, "{resource} fails",
        &["Cluster resource {resource} of type {} in clustered role {role} failed", "Cluster resource {resource} in clustered role {role} failed",
          "Cluster resource {resource} in clustered service or application {role} failed"]).with_event_ids(&[1069]),
    log_signature(UnexplainedFailure, "{role} does not come online completely",
        &["failed to bring clustered role {role} completely", "failed to bring clustered service or application {role} completely"]).with_event_ids(&[1205]).with_mark(Mark::OnlineFailure),
    log_signature(UnexplainedFailure, "the Cluster service ends unexpectedly{on}",
        &["The Cluster Service service terminated", "Cluster service suffered an unexpected fatal error", "was halted to prevent an inconsistency"])
        .with_event_ids(&[1000, 1073]),
    log_signature(UnexplainedFailure, "the cluster fails {role} over", &["attempting to fail over the clustered role {role}"]).with_event_ids(&[1153]),

    log_signature(EarlyWarning(Unknown), "Windows has started after a crash or a loss of power",
        &["The previous system shutdown at {} was unexpected", "has rebooted without cleanly shutting down", "has rebooted from a bugcheck"]).with_system_event_ids(&[41, 6008])
        .with_mark(Mark::WindowsCrash),
    log_signature(EarlyWarning(Unknown), "the cluster ends a resource host process (RHS)",
        &["Resource Hosting Subsystem (RHS) process was terminated", "(RHS) stopped unexpectedly"]).with_event_ids(&[1146]),
    log_signature(EarlyWarning(Unknown), "{node} can't join the cluster", &["Cluster node {node} failed to join the cluster"]).with_event_ids(&[1653]),
    log_signature(EarlyWarning(NodeStopped), "a user or a program shuts Windows down or restarts it",
        &["has initiated the {} of computer {} on behalf of user"]).with_system_event_ids(&[1074]).with_mark(Mark::ShutdownRequest),
    log_signature(TimelineContext, "{role} moves to {peer}",
        &["Clustered role {role} is moving from cluster node {node} to cluster node {peer}", "Clustered role {role} is moving to cluster node {peer}"]).with_event_ids(&[1641])
        .with_step(Step::Moves),
    log_signature(TimelineContext, "{role} is online{on}", &["successfully brought the clustered role {role} online"]).with_event_ids(&[1201]).with_step(Step::Online),

    // The SQLDIAG files have the view of the cluster too, as extended events.
    log_signature(LikelyCause(AdminMove), "the cluster takes {role} offline without a failure",
        &["availability_group_state_change availability_group_name={role} target_state=OfflinePending"]),
    log_signature(UnexplainedFailure, "{role} fails{on}",
        &["availability_group_state_change availability_group_name={role} target_state=Failed"]).with_mark(Mark::OnlineFailure),
    log_signature(ProvenCause(LeaseExpired), "the lease of {role} expires{on}", &["availability_group_is_alive_failure availability_group_name={role} reason=LEASEEXPIRED"]),
    log_signature(ProvenCause(SqlStopped), "the SQL Server service is not running", &["availability_group_is_alive_failure {} reason=SERVERDIED"]),
    log_signature(UnexplainedFailure, "{role} fails{on}", &["availability_group_is_alive_failure availability_group_name={role}"]),
    log_signature(HarmlessMessage, "", &["availability_group_state_change {} target_state=OnlinePending"]),
    log_signature(TimelineContext, "{role} is online{on}",
        &["availability_group_state_change availability_group_name={role} target_state=Online"]).with_step(Step::Online),
];
