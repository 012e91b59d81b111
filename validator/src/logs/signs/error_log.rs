//! The known messages in SQL Server's error log, which the Application log repeats.

use super::CauseEvidence::*;
use super::{LogSignature, log_signature};
use crate::logs::cause::Cause::*;

#[rustfmt::skip]
pub(super) const ERROR_LOG_SIGNATURES: &[LogSignature] = &[
    log_signature(ProvenCause(AdminMove), "a user fails {role} over to this replica",
        &["replica in availability group {role} has changed {} because of a user initiated failover", "because of a user initiated failover"]),

    log_signature(LikelyCause(QuorumLost), "SQL Server reports that its node has lost quorum", &["(WSFC) node has lost quorum", "WSFC node has lost quorum"]),
    log_signature(EarlyWarning(QuorumLost), "SQL Server reports that its node has left the cluster", &["Failover Clustering node is no longer online"]),

    log_signature(ProvenCause(SqlStopped), "SQL Server stops because Windows shuts down", &["SQL Server is terminating because of a system shutdown"]),
    log_signature(ProvenCause(SqlStopped), "SQL Server is told to stop", &["SQL Server is terminating in response to", "Server shut down by request"])
        .with_event_ids(&[17148]),
    // The same words begin a message about a single session.
    log_signature(HarmlessMessage, "", &["SQL Server is terminating this process"]),
    log_signature(ProvenCause(SqlStopped), "SQL Server ends", &["SQL Server is terminating"]).with_event_ids(&[17147, 17311]),
    log_signature(EarlyWarning(SqlStopped), "SQL Server begins to shut down", &["going offline because SQL Server is shutting down"]),

    log_signature(ProvenCause(LeaseExpired), "the lease of {role} expires",
        &["The lease between availability group {role} and the Windows Server Failover Cluster has expired",
          "replica of availability group {role} is going offline because either the lease expired",
          "SQL Server hosting availability group {role} did not receive a process event signal",
          "did not receive a process event signal from SQL Server hosting availability group {role}",
          "The renewal of the lease between availability group {role} and the Windows"]).with_event_ids(&[19407, 19419, 19421, 19422]),
    log_signature(ProvenCause(LeaseExpired), "the lease expires (error 19407)", &["Error: 19407, Severity"]),

    log_signature(ProvenCause(ReplicaNotSynchronized), "this replica of {role} is not synchronized and can't become the primary",
        &["availability replica for availability group {role} on this instance of SQL Server cannot become the primary"]).with_event_ids(&[41142]),
    log_signature(ProvenCause(ReplicaNotSynchronized), "this replica can't become the primary (error 41142)", &["Error: 41142, Severity"]),

    log_signature(PossibleCause(StorageLost), "SQL Server can't read or write a database file",
        &["The operating system returned error {} to SQL Server during a", "LogWriter: Operating system error"]),
    log_signature(EarlyWarning(StorageLost), "SQL Server reports I/O that takes longer than 15 s", &["I/O requests taking longer than"]),
    log_signature(EarlyWarning(Unknown), "a scheduler of SQL Server is stuck",
        &["appears to be non-yielding on Scheduler", "have not been picked up by a worker thread", "appear deadlocked due to a large number"]),
    log_signature(EarlyWarning(Unknown), "SQL Server writes a memory dump", &["BEGIN STACK DUMP", "Stack Dump being sent to"]),
    log_signature(EarlyWarning(Unknown), "Windows has paged out memory of SQL Server", &["process memory has been paged out"]),
    log_signature(EarlyWarning(Unknown), "the connection to the replica on {peer} times out",
        &["previously established connection to availability replica {peer}"]),
    log_signature(TimelineContext, "a snapshot backup freezes I/O", &["I/O is frozen on database"]),

    log_signature(UnexplainedFailure, "this replica of {role} stops being the primary", &["replica in availability group {role} has changed from 'PRIMARY_NORMAL' to 'RESOLVING"]),
    log_signature(UnexplainedFailure, "this replica of {role} stops being a secondary", &["replica in availability group {role} has changed from 'SECONDARY_NORMAL' to 'RESOLVING"]),
    log_signature(UnexplainedFailure, "databases change their role", &["is changing roles from PRIMARY to RESOLVING", "is changing roles from SECONDARY to RESOLVING"]),
    log_signature(UnexplainedFailure, "{role} can't be brought online", &["Failed to bring availability group {role} online"]).with_event_ids(&[41131]),
    log_signature(TimelineContext, "this replica of {role} is the primary", &["replica in availability group {role} has changed from 'PRIMARY_PENDING' to 'PRIMARY_NORMAL'"]),
    log_signature(TimelineContext, "this replica of {role} is a secondary", &["replica in availability group {role} has changed from 'RESOLVING_NORMAL' to 'SECONDARY_NORMAL'"]),
];
