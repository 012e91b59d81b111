//! The known messages in the trace of cluster.log, from Windows Server 2008 on.

use super::CauseEvidence::*;
use super::{LogSignature, Mark, log_signature};
use crate::cause::Cause::*;
use crate::history::Step;
use crate::reasons::Clue;

/// The line in which the cluster moves a role, for any reason.
pub(super) const MOVE: &str = "move of group {role} from {node} to {peer} of type";

#[rustfmt::skip]
pub(super) const CLUSTER_LOG_SIGNATURES: &[LogSignature] = &[
    log_signature(ProvenCause(AdminMove), "{role} moves from {node} to {peer}, as ordered", &[MOVE]).with_required_pattern("of type MoveType::Manual").with_step(Step::Moves),
    log_signature(ProvenCause(AdminMove), "{role} moves from {node} to {peer}, as ordered", &[MOVE]).with_required_pattern("of type MoveType::Drain").with_step(Step::Moves),
    log_signature(ProvenCause(AdminMove), "a node is drained", &["MoveType::Drain"]),
    log_signature(ProvenCause(AdminMove), "a move of {role} is ordered", &["MoveGroup: (Group:{role} Dest: {} MoveType::Manual"]),
    log_signature(ProvenCause(AdminMove), "a move is ordered", &["MoveType::Manual"]),
    log_signature(UnexplainedFailure, "{role} moves from {node} to {peer}", &[MOVE]).with_required_pattern("of type MoveType").with_step(Step::Moves),
    log_signature(HarmlessMessage, "", &["RcmApi::MoveGroup {} MoveType"]),
    // Windows Server 2008 R2 logs no type of move.
    log_signature(ProvenCause(AdminMove), "a move is ordered", &["RcmApi::MoveGroup"]),

    log_signature(ProvenCause(NodeStopped), "{node} stops its Cluster service in an orderly way",
        &["Graceful shutdown reported by node {node}", "Graceful shutdown reported"]),
    log_signature(ProvenCause(NodeStopped), "the Cluster service is told to stop{on}", &["[CS] Service Stopping", "[CS] PreShutdown notification", "[NETWORK] Local node is shutting down"]),

    log_signature(ProvenCause(NetworkLost), "the network interface of {resource} fails", &["NetInterface {} has failed"]),
    log_signature(ProvenCause(NetworkLost), "a network interface reaches no other subnet and is marked as failed", &["no up cross-subnet routes"]),
    log_signature(PossibleCause(NetworkLost), "{resource} fails its health check", &["IP Interface {} failed LooksAlive check", "IP Interface {} failed IsAlive check"]),
    log_signature(EarlyWarning(NetworkLost), "a network adapter is disconnected", &["got event: Local endpoint {} disconnected"]),

    log_signature(ProvenCause(HeartbeatsLost), "{peer} is unreachable", &["Remote endpoint {peer} unreachable from"]),
    log_signature(ProvenCause(HeartbeatsLost), "a node is unreachable", &["3343~ unreachable from", "NetftRemoteUnreachable"]),
    log_signature(ProvenCause(HeartbeatsLost), "all routes to a node are down", &["All routes for route {} are down"]),
    log_signature(ProvenCause(HeartbeatsLost), "the route to {peer} is down", &["Marking Route from {} to {peer} as down"]),
    log_signature(EarlyWarning(HeartbeatsLost), "heartbeats from {peer} are missing", &["consecutive heartbeats from {peer}"]),
    log_signature(EarlyWarning(HeartbeatsLost), "heartbeats from {node} are missing", &["[NETWORK] Missed {} of the heart beats with node {node}"]),
    // After a clean shutdown this line comes alone. `history` corrects its meaning if heartbeats were missed.
    log_signature(LikelyCause(NodeStopped), "the connection to {node} is lost", &["[NETWORK] Lost connection to node {node}"]).with_step(Step::Disconnects),
    log_signature(ProvenCause(Quarantined), "a node is quarantined", &["node is quarantined", "quarantined until"]),

    log_signature(ProvenCause(QuorumLost), "quorum is lost; the Cluster service stops{on}", &["Lost quorum", "status = 5925"]),

    log_signature(ProvenCause(RhsDeadlock), "a call to {resource} times out",
        &["DeadlockMonitor {} for resource {resource}", "DeadlockMonitor", "Resource {resource} handling deadlock"]),

    log_signature(ProvenCause(WitnessLost), "the witness can't be brought online", &["Failed to bring quorum resource"]),
    log_signature(ProvenCause(WitnessLost), "the witness reports an error", &["[RES] File Share Witness", "[RES] Cloud Witness"]).requiring_error_level(),

    log_signature(ProvenCause(StorageLost), "{local} can't reserve {resource}", &["Failed to preempt reservation", "Unable to arbitrate for the disk"]),
    log_signature(ProvenCause(StorageLost), "{resource} fails its health check or loses its reservation",
        &["sanity check failed", "health check failed", "reservation lost", "lost reservation", "PR reserve failed"]).with_required_pattern("[RES] Physical Disk"),
    // Healthy disks write these for their reserved partition, and when they are opened on a node that does
    // not own them.
    log_signature(EarlyWarning(StorageLost), "{resource} can't open a partition",
        &["Failed to open device", "VolumeIsNtfs", "Failed to get volume", "Unable to get disk identifier"]).with_required_pattern("[RES] Physical Disk").requiring_error_level(),
    log_signature(PossibleCause(StorageLost), "{resource} reports a disk error", &["[RES] Physical Disk"]).requiring_error_level(),

    log_signature(ProvenCause(SqlStopped), "the SQL Server service is not running",
        &["SQL Server service is not alive", "[hadrag] {} service is not alive", "[sqsrvres] {} service is not alive",
          "[sqsrvres] CheckServiceAlive: Service is dead", "QueryServiceStatusEx returned a process id 0"]),
    log_signature(ProvenCause(HealthCheckTimeout), "SQL Server sends no health data within HealthCheckTimeout", &["diagnostics heartbeat is lost"]),
    log_signature(ProvenCause(SqlUnhealthy), "SQL Server reports an error in its system component", &["the state of system component is error"]).with_clue(Clue::SystemError),
    log_signature(ProvenCause(SqlUnhealthy), "SQL Server reports an error in its resource component", &["the state of resource component is error"]).with_clue(Clue::ResourceError),
    log_signature(ProvenCause(SqlUnhealthy), "SQL Server reports an error in its query_processing component", &["the state of query_processing component is error"])
        .with_clue(Clue::QueryProcessingError),
    log_signature(ProvenCause(SqlUnhealthy), "SQL Server reports an error in one of its components", &["the state of {} component is error"]),
    // Healthy servers change to 'warning' all day.
    log_signature(EarlyWarning(SqlUnhealthy), "a component of SQL Server reports an error", &["health state has been changed from {} to 'error'"]),
    log_signature(ProvenCause(LeaseExpired), "the lease expires", &["lease is no longer valid", "Lease timeout detected", "Lease renewal failed"]),
    // A server that is stopping or starting refuses every login.
    log_signature(Bookkeeping, "SQL Server accepts no logins{on}", &["ODBC Error {} Only administrator", "ODBC Error {} Only one administrator"]).with_mark(Mark::ConnectionError),
    log_signature(ProvenCause(SystemPermissionsMissing), "SQL Server refuses the health check of the cluster",
        &["[hadrag] {} not have permission", "[hadrag] {} Login failed", "[sqsrvres] {} not have permission", "[sqsrvres] {} Login failed"]),
    // These follow another error, or the end of a role, when its health check is stopped.
    log_signature(HarmlessMessage, "", &["ODBC Error: [HY008]", "ODBC Error: [01", "ODBC Error: [08003]", "ODBC Error: [24000]"]),
    log_signature(Bookkeeping, "the cluster's login to SQL Server times out{on}", &["ODBC Error: [HYT00] {} Login timeout"]).with_mark(Mark::LoginTimeout),
    log_signature(HarmlessMessage, "", &["ODBC Error: [HYT00]"]),
    log_signature(Bookkeeping, "the cluster can't connect to SQL Server{on}",
        &["[hadrag] ODBC Error", "[sqsrvres] ODBC Error", "[sqsrvres] checkODBCConnectError"]).with_mark(Mark::ConnectionError),

    log_signature(ProvenCause(AddressConflict), "another computer has the address of {resource}",
        &["duplicate", "already in use", "status 5057"]).with_required_pattern("[RES] IP Address").requiring_error_level(),

    log_signature(ProvenCause(NetworkNameFailed), "{resource} can't use its computer object", &["computer account failed"]).with_required_pattern("[RES] Network Name"),
    // A name stays online when only its registration in DNS fails.
    log_signature(EarlyWarning(NetworkNameFailed), "{resource} can't register in DNS",
        &["DNS registration", "register DNS", "DNS PTR", "DNS records"]).with_required_pattern("[RES] Network Name").requiring_error_level(),
    log_signature(PossibleCause(NetworkNameFailed), "{resource} reports an error", &["[RES] Network Name"]).requiring_error_level(),

    log_signature(ProvenCause(FailoverThresholdReached), "{role} has reached its failover threshold and stays failed", &["Not failing over group {role}, failoverCount"]),

    log_signature(UnexplainedFailure, "{resource} fails",
        &["[RHS] Resource {resource} IsAlive has indicated failure", "IsAlive has indicated failure", "FAILURENOTIFICATION for {resource}, gen(",
          "RcmResource::HandleFailure: {resource}"]),
    log_signature(UnexplainedFailure, "{resource} fails", &["Online for resource {resource} failed"]).with_mark(Mark::OnlineFailure),
    log_signature(Bookkeeping, "{resource} does not come online",
        &["TransitionToState({resource}) OnlinePending-->ProcessingFailure", "TransitionToState({resource}) OnlineCallIssued-->ProcessingFailure"]).with_mark(Mark::OnlineFailure),
    log_signature(Bookkeeping, "{role} does not come online", &["UpdateStateIfChanged: ({role}, Pending --> Failed"]).with_mark(Mark::OnlineFailure),
    log_signature(UnexplainedFailure, "the availability group fails its health check", &["not healthy with given HealthCheckTimeout", "[hadrag] Resource Alive result 0"]),
    log_signature(TimelineContext, "somebody simulates a failure", &["RcmApi::FailResource"]),
    log_signature(TimelineContext, "somebody takes a role or a resource offline", &["RcmApi::OfflineResource", "RcmApi::OfflineGroup"]),
    log_signature(Bookkeeping, "somebody brings the role online", &["RcmApi::OnlineGroup: {resource}", "RcmApi::OnlineResource: {resource}"]).with_mark(Mark::OnlineRequest),
    log_signature(TimelineContext, "the connection to another node is closed", &["Connection to Node {} is broken"]),
    // The resource of an availability group has the name of its role.
    log_signature(Bookkeeping, "{resource} is online",
        &["TransitionToState({resource}) OnlinePending-->Online", "UpdateStateIfChanged: ({resource}, Pending --> Online"]).with_step(Step::Settles),
];
