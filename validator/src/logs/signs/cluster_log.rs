//! Signs in the trace of cluster.log, from Windows Server 2008 on.

use super::Evidence::*;
use super::{Sign, sign};
use crate::logs::cause::Cause::*;

#[rustfmt::skip]
pub(super) const SIGNS: &[Sign] = &[
    sign(Proof(AdminMove), "{role} moves from {node} to {peer}, as ordered",
        &["move of group {role} from {node} to {peer} of type MoveType::Manual", "move of group {role} from {node} to {peer} of type MoveType::Drain"])
        .about("of type MoveType"),
    sign(Proof(AdminMove), "a node is drained", &["MoveType::Drain"]),
    sign(Proof(AdminMove), "a move of {role} is ordered", &["MoveGroup: (Group:{role} Dest: {} MoveType::Manual"]),
    sign(Proof(AdminMove), "a move is ordered", &["MoveType::Manual"]),
    sign(Failure, "{role} moves from {node} to {peer}", &["move of group {role} from {node} to {peer} of type MoveType"]).about("of type MoveType"),
    sign(Noise, "", &["RcmApi::MoveGroup {} MoveType"]),
    // Windows Server 2008 R2 logs no type of move.
    sign(Proof(AdminMove), "a move is ordered", &["RcmApi::MoveGroup"]),

    sign(Proof(NodeStopped), "{node} stops its Cluster service in an orderly way",
        &["Graceful shutdown reported by node {node}", "Graceful shutdown reported"]),
    sign(Proof(NodeStopped), "the Cluster service is told to stop", &["[CS] Service Stopping", "[CS] PreShutdown notification"]),

    sign(Proof(NetworkLost), "the network interface of {resource} fails", &["NetInterface {} has failed"]),
    sign(Proof(NetworkLost), "a network interface reaches no other subnet and is marked as failed", &["no up cross-subnet routes"]),
    sign(Suspicion(NetworkLost), "{resource} fails its health check", &["IP Interface {} failed LooksAlive check", "IP Interface {} failed IsAlive check"]),
    sign(Forewarning(NetworkLost), "a network adapter is disconnected", &["got event: Local endpoint {} disconnected"]),

    sign(Proof(HeartbeatsLost), "{peer} is unreachable", &["Remote endpoint {peer} unreachable from"]),
    sign(Proof(HeartbeatsLost), "a node is unreachable", &["3343~ unreachable from", "NetftRemoteUnreachable"]),
    sign(Proof(HeartbeatsLost), "all routes to a node are down", &["All routes for route {} are down"]),
    sign(Proof(HeartbeatsLost), "the route to {peer} is down", &["Marking Route from {} to {peer} as down"]),
    sign(Forewarning(HeartbeatsLost), "heartbeats from {peer} are missing", &["consecutive heartbeats from {peer}"]),

    sign(Proof(QuorumLost), "quorum is lost; the Cluster service stops", &["Lost quorum", "status = 5925"]),

    sign(Proof(RhsDeadlock), "a call to {resource} times out",
        &["DeadlockMonitor {} for resource {resource}", "DeadlockMonitor", "Resource {resource} handling deadlock"]),

    sign(Proof(WitnessLost), "the witness can't be brought online", &["Failed to bring quorum resource"]),
    sign(Proof(WitnessLost), "the witness reports an error", &["[RES] File Share Witness", "[RES] Cloud Witness"]).at_error_level(),

    sign(Proof(StorageLost), "this node can't reserve {resource}", &["Failed to preempt reservation", "Unable to arbitrate for the disk"]),
    sign(Proof(StorageLost), "{resource} fails its health check or loses its reservation",
        &["sanity check failed", "health check failed", "reservation lost", "lost reservation", "PR reserve failed"]).about("[RES] Physical Disk"),
    // Healthy disks write these for their reserved partition, and when they are opened on a node that does not own them.
    sign(Forewarning(StorageLost), "{resource} can't open a partition",
        &["Failed to open device", "VolumeIsNtfs", "Failed to get volume", "Unable to get disk identifier"]).about("[RES] Physical Disk").at_error_level(),
    sign(Suspicion(StorageLost), "{resource} reports a disk error", &["[RES] Physical Disk"]).at_error_level(),

    sign(Proof(SqlStopped), "the SQL Server service is not running",
        &["SQL Server service is not alive", "[hadrag] {} service is not alive", "[sqsrvres] {} service is not alive",
          "[sqsrvres] CheckServiceAlive: Service is dead", "QueryServiceStatusEx returned a process id 0"]),
    sign(Proof(HealthCheckTimeout), "SQL Server sends no health data within HealthCheckTimeout", &["diagnostics heartbeat is lost"]),
    sign(Proof(SqlUnhealthy), "SQL Server reports an error in one of its components", &["the state of {} component is error"]),
    sign(Forewarning(SqlUnhealthy), "a component of SQL Server reports trouble",
        &["health state has been changed from 'clean' to", "health state has been changed from 'warning' to 'error'"]),
    sign(Proof(LeaseExpired), "the lease expires", &["lease is no longer valid", "Lease timeout detected", "Lease renewal failed"]),
    sign(Proof(SystemRightsMissing), "SQL Server refuses the health check of the cluster",
        &["[hadrag] {} not have permission", "[hadrag] {} Login failed", "[sqsrvres] {} not have permission", "[sqsrvres] {} Login failed"]),

    sign(Proof(AddressConflict), "another computer has the address of {resource}",
        &["duplicate", "already in use", "status 5057"]).about("[RES] IP Address").at_error_level(),

    sign(Proof(NameFailed), "{resource} can't use its computer object", &["computer account failed"]).about("[RES] Network Name"),
    // A name stays online when only its registration in DNS fails.
    sign(Forewarning(NameFailed), "{resource} can't register in DNS",
        &["DNS registration", "register DNS", "DNS PTR", "DNS records"]).about("[RES] Network Name").at_error_level(),
    sign(Suspicion(NameFailed), "{resource} reports an error", &["[RES] Network Name"]).at_error_level(),

    sign(Proof(ThresholdUsedUp), "{role} has reached its failover threshold and stays failed", &["Not failing over group {role}, failoverCount"]),

    sign(Failure, "{resource} fails",
        &["[RHS] Resource {resource} IsAlive has indicated failure", "IsAlive has indicated failure", "FAILURENOTIFICATION for {resource}, gen(",
          "Online for resource {resource} failed"]),
    sign(Failure, "the availability group fails its health check", &["not healthy with given HealthCheckTimeout", "[hadrag] Resource Alive result 0"]),
    sign(Context, "somebody simulates a failure", &["RcmApi::FailResource"]),
    sign(Context, "somebody takes a role or a resource offline", &["RcmApi::OfflineResource", "RcmApi::OfflineGroup"]),
    sign(Context, "the connection to another node is closed", &["Connection to Node {} is broken"]),
];
