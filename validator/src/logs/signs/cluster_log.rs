//! The known messages in the trace of cluster.log, from Windows Server 2008 on.

use super::Evidence::*;
use super::{LogSignature, signature};
use crate::logs::cause::Cause::*;

#[rustfmt::skip]
pub(super) const CLUSTER_LOG_SIGNATURES: &[LogSignature] = &[
    signature(ProvenCause(AdminMove), "{role} moves from {node} to {peer}, as ordered",
        &["move of group {role} from {node} to {peer} of type MoveType::Manual", "move of group {role} from {node} to {peer} of type MoveType::Drain"])
        .with_required_pattern("of type MoveType"),
    signature(ProvenCause(AdminMove), "a node is drained", &["MoveType::Drain"]),
    signature(ProvenCause(AdminMove), "a move of {role} is ordered", &["MoveGroup: (Group:{role} Dest: {} MoveType::Manual"]),
    signature(ProvenCause(AdminMove), "a move is ordered", &["MoveType::Manual"]),
    signature(UnexplainedFailure, "{role} moves from {node} to {peer}", &["move of group {role} from {node} to {peer} of type MoveType"]).with_required_pattern("of type MoveType"),
    signature(HarmlessMessage, "", &["RcmApi::MoveGroup {} MoveType"]),
    // Windows Server 2008 R2 logs no type of move.
    signature(ProvenCause(AdminMove), "a move is ordered", &["RcmApi::MoveGroup"]),

    signature(ProvenCause(NodeStopped), "{node} stops its Cluster service in an orderly way",
        &["Graceful shutdown reported by node {node}", "Graceful shutdown reported"]),
    signature(ProvenCause(NodeStopped), "the Cluster service is told to stop", &["[CS] Service Stopping", "[CS] PreShutdown notification"]),

    signature(ProvenCause(NetworkLost), "the network interface of {resource} fails", &["NetInterface {} has failed"]),
    signature(ProvenCause(NetworkLost), "a network interface reaches no other subnet and is marked as failed", &["no up cross-subnet routes"]),
    signature(PossibleCause(NetworkLost), "{resource} fails its health check", &["IP Interface {} failed LooksAlive check", "IP Interface {} failed IsAlive check"]),
    signature(EarlyWarning(NetworkLost), "a network adapter is disconnected", &["got event: Local endpoint {} disconnected"]),

    signature(ProvenCause(HeartbeatsLost), "{peer} is unreachable", &["Remote endpoint {peer} unreachable from"]),
    signature(ProvenCause(HeartbeatsLost), "a node is unreachable", &["3343~ unreachable from", "NetftRemoteUnreachable"]),
    signature(ProvenCause(HeartbeatsLost), "all routes to a node are down", &["All routes for route {} are down"]),
    signature(ProvenCause(HeartbeatsLost), "the route to {peer} is down", &["Marking Route from {} to {peer} as down"]),
    signature(EarlyWarning(HeartbeatsLost), "heartbeats from {peer} are missing", &["consecutive heartbeats from {peer}"]),

    signature(ProvenCause(QuorumLost), "quorum is lost; the Cluster service stops", &["Lost quorum", "status = 5925"]),

    signature(ProvenCause(RhsDeadlock), "a call to {resource} times out",
        &["DeadlockMonitor {} for resource {resource}", "DeadlockMonitor", "Resource {resource} handling deadlock"]),

    signature(ProvenCause(WitnessLost), "the witness can't be brought online", &["Failed to bring quorum resource"]),
    signature(ProvenCause(WitnessLost), "the witness reports an error", &["[RES] File Share Witness", "[RES] Cloud Witness"]).at_error_level(),

    signature(ProvenCause(StorageLost), "this node can't reserve {resource}", &["Failed to preempt reservation", "Unable to arbitrate for the disk"]),
    signature(ProvenCause(StorageLost), "{resource} fails its health check or loses its reservation",
        &["sanity check failed", "health check failed", "reservation lost", "lost reservation", "PR reserve failed"]).with_required_pattern("[RES] Physical Disk"),
    // Healthy disks write these for their reserved partition, and when they are opened on a node that does
    // not own them.
    signature(EarlyWarning(StorageLost), "{resource} can't open a partition",
        &["Failed to open device", "VolumeIsNtfs", "Failed to get volume", "Unable to get disk identifier"]).with_required_pattern("[RES] Physical Disk").at_error_level(),
    signature(PossibleCause(StorageLost), "{resource} reports a disk error", &["[RES] Physical Disk"]).at_error_level(),

    signature(ProvenCause(SqlStopped), "the SQL Server service is not running",
        &["SQL Server service is not alive", "[hadrag] {} service is not alive", "[sqsrvres] {} service is not alive",
          "[sqsrvres] CheckServiceAlive: Service is dead", "QueryServiceStatusEx returned a process id 0"]),
    signature(ProvenCause(HealthCheckTimeout), "SQL Server sends no health data within HealthCheckTimeout", &["diagnostics heartbeat is lost"]),
    signature(ProvenCause(SqlUnhealthy), "SQL Server reports an error in one of its components", &["the state of {} component is error"]),
    signature(EarlyWarning(SqlUnhealthy), "a component of SQL Server reports trouble",
        &["health state has been changed from 'clean' to", "health state has been changed from 'warning' to 'error'"]),
    signature(ProvenCause(LeaseExpired), "the lease expires", &["lease is no longer valid", "Lease timeout detected", "Lease renewal failed"]),
    signature(ProvenCause(SystemPermissionsMissing), "SQL Server refuses the health check of the cluster",
        &["[hadrag] {} not have permission", "[hadrag] {} Login failed", "[sqsrvres] {} not have permission", "[sqsrvres] {} Login failed"]),

    signature(ProvenCause(AddressConflict), "another computer has the address of {resource}",
        &["duplicate", "already in use", "status 5057"]).with_required_pattern("[RES] IP Address").at_error_level(),

    signature(ProvenCause(NetworkNameFailed), "{resource} can't use its computer object", &["computer account failed"]).with_required_pattern("[RES] Network Name"),
    // A name stays online when only its registration in DNS fails.
    signature(EarlyWarning(NetworkNameFailed), "{resource} can't register in DNS",
        &["DNS registration", "register DNS", "DNS PTR", "DNS records"]).with_required_pattern("[RES] Network Name").at_error_level(),
    signature(PossibleCause(NetworkNameFailed), "{resource} reports an error", &["[RES] Network Name"]).at_error_level(),

    signature(ProvenCause(FailoverThresholdReached), "{role} has reached its failover threshold and stays failed", &["Not failing over group {role}, failoverCount"]),

    signature(UnexplainedFailure, "{resource} fails",
        &["[RHS] Resource {resource} IsAlive has indicated failure", "IsAlive has indicated failure", "FAILURENOTIFICATION for {resource}, gen(",
          "Online for resource {resource} failed"]),
    signature(UnexplainedFailure, "the availability group fails its health check", &["not healthy with given HealthCheckTimeout", "[hadrag] Resource Alive result 0"]),
    signature(TimelineContext, "somebody simulates a failure", &["RcmApi::FailResource"]),
    signature(TimelineContext, "somebody takes a role or a resource offline", &["RcmApi::OfflineResource", "RcmApi::OfflineGroup"]),
    signature(TimelineContext, "the connection to another node is closed", &["Connection to Node {} is broken"]),
];
