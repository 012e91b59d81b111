//! The known messages in SQL Server's error log, which the Application log repeats.
//!
//! The number of an error is its event id too. `replica_state` has the changes of a replica's state.

use super::CauseEvidence::*;
use super::{LogSignature, Mark, log_signature};
use crate::cause::Cause::*;
use crate::history::Step;
use crate::reasons::Clue;

pub(crate) const STOP_REQUEST: &str = "SQL Server is told to stop{on}";
pub(super) const FAILED_START: &str = "SQL Server fails to start{on}";

#[rustfmt::skip]
pub(super) const ERROR_LOG_SIGNATURES: &[LogSignature] = &[
    log_signature(ProvenCause(AdminMove), "a user fails {role} over to {local}", &["because of a user initiated failover"]).with_step(Step::Waits),

    log_signature(LikelyCause(QuorumLost), "SQL Server reports that {local} has lost quorum", &["(WSFC) node has lost quorum", "WSFC node has lost quorum"]),
    log_signature(EarlyWarning(QuorumLost), "SQL Server reports that {local} has left the cluster", &["Failover Clustering node is no longer online"]),

    log_signature(ProvenCause(NodeStopped), "Windows shuts down{on}, and stops SQL Server", &["SQL Server is terminating because of a system shutdown"])
        .with_event_ids(&[17147]).with_step(Step::Stops),
    log_signature(ProvenCause(SqlStopped), STOP_REQUEST, &["SQL Server is terminating in response to", "Server shut down by request"])
        .with_event_ids(&[17148]).with_step(Step::Stops),
    log_signature(ProvenCause(StartFailed), FAILED_START,
        &["Could not create tempdb", "Script level upgrade for database 'master' failed", "Cannot recover the master database",
          "Could not start the network library", "to obtain configuration information at startup", "initerrlog: Could not open error log file",
          "SQL Server could not spawn FRun", "SQL Server evaluation period has expired"])
        .with_event_ids(&[912, 1814, 3417, 17051, 17058, 17113, 17120, 17826]).with_step(Step::Stops),
    // The same words end the messages about a single session, which SQL Server may survive.
    log_signature(EarlyWarning(Crashed), "a session of SQL Server has a fatal exception{on}", &["generated fatal exception", "generated a fatal exception"]),
    log_signature(HarmlessMessage, "", &["SQL Server is terminating this process", "SQL Server is terminating this session"]),
    log_signature(ProvenCause(Crashed), "SQL Server ends{on} after a fatal exception", &["SQL Server is terminating because of fatal exception"])
        .with_event_ids(&[17311]).with_step(Step::Stops),
    log_signature(HarmlessMessage, "", &["SQL Server is terminating a system or background task"]),
    log_signature(ProvenCause(SqlStopped), "SQL Server ends{on}", &["SQL Server is terminating"]).with_step(Step::Stops),
    log_signature(EarlyWarning(SqlStopped), "SQL Server begins to shut down{on}", &["going offline because SQL Server is shutting down"]),

    log_signature(ProvenCause(LeaseExpired), "the lease of {role} expires{on}",
        &["The lease between availability group {role} and the Windows Server Failover Cluster has expired",
          "replica of availability group {role} is going offline because either the lease expired",
          "SQL Server hosting availability group {role} did not receive a process event signal",
          "did not receive a process event signal from SQL Server hosting availability group {role}",
          "The renewal of the lease between availability group {role} and the Windows",
          "availability_group_lease_expired availability_group_name={role}", "availability_group_lease_expired"]).with_event_ids(&[19407, 19419, 19421, 19422, 41091]),

    log_signature(ProvenCause(ReplicaNotSynchronized), "{local} is not synchronized and can't become the primary of {role}",
        &["availability replica for availability group {role} on this instance of SQL Server cannot become the primary"]).with_event_ids(&[41142]).with_mark(Mark::OnlineFailure),

    log_signature(ProvenCause(SqlUnhealthy), "an error of a database{on} fails {role}", &["encountered an error {} causing failure of the availability group {role}"])
        .with_event_ids(&[41653]),
    log_signature(PossibleCause(StorageLost), "SQL Server can't read or write a database file{on}",
        &["The operating system returned error {} to SQL Server during a", "LogWriter: Operating system error"]).with_event_ids(&[823]),
    log_signature(EarlyWarning(StorageLost), "SQL Server reports I/O that takes longer than 15 s{on}", &["I/O requests taking longer than"]).with_event_ids(&[833]).with_clue(Clue::LongIo),
    log_signature(EarlyWarning(Unknown), "a scheduler of SQL Server is stuck{on}",
        &["appears to be non-yielding", "appear deadlocked due to a large number"]).with_event_ids(&[17883, 17887, 17888]).with_clue(Clue::StuckScheduler),
    log_signature(EarlyWarning(Unknown), "SQL Server has no free worker thread{on}", &["have not been picked up by a worker thread"]).with_event_ids(&[17884]).with_clue(Clue::NoFreeWorker),
    log_signature(EarlyWarning(Unknown), "SQL Server writes a memory dump{on}", &["BEGIN STACK DUMP", "Stack Dump being sent to"]).with_clue(Clue::Dump),
    log_signature(Bookkeeping, "the memory dump ends{on}", &["External dump process return"]).with_mark(Mark::End(Clue::Dump)),
    log_signature(Bookkeeping, "a memory dump states its reason",
        &["* Deadlocked Schedulers", "* Non-yielding", "* Stalled Dispatcher", "* Stalled IOCP", "* Latch timeout", "* Access Violation occurred", "* DBCC database corruption"])
        .with_mark(Mark::DumpTitle),
    log_signature(TimelineContext, "SQL Server runs out of memory{on}", &["There is insufficient system memory", "insufficient memory available in the buffer pool"])
        .with_event_ids(&[701, 802]).with_clue(Clue::FailedAllocation),
    log_signature(EarlyWarning(Unknown), "Windows has paged out memory of SQL Server{on}", &["process memory has been paged out"]).with_event_ids(&[17890]).with_clue(Clue::PagedOut),
    log_signature(EarlyWarning(Unknown), "the connection from {local} to {peer} times out",
        &["previously established connection to availability replica {peer}"]).with_event_ids(&[35206]),
    log_signature(TimelineContext, "a snapshot backup freezes I/O{on}", &["I/O is frozen on database"]).with_clue(Clue::Snapshot),
    log_signature(Bookkeeping, "I/O is resumed{on}", &["I/O was resumed on database"]).with_mark(Mark::End(Clue::Snapshot)),

    log_signature(UnexplainedFailure, "databases change their role{on}", &["is changing roles from PRIMARY to RESOLVING", "is changing roles from SECONDARY to RESOLVING"]),
    log_signature(UnexplainedFailure, "{role} can't be brought online{on}", &["Failed to bring availability group {role} online"]).with_event_ids(&[41131]).with_mark(Mark::OnlineFailure),

    log_signature(Bookkeeping, "{local} connects to {peer}",
        &["A connection for availability group {role} from availability replica {node} with id {} to {peer}"]).with_step(Step::Connects),
    log_signature(Bookkeeping, "a new error log begins{on}", &["Microsoft SQL Server 20{}("]).with_step(Step::Head),
    log_signature(Bookkeeping, "the last activity of SQL Server{on}, as its next log says", &["last reported using a process ID of"])
        .with_step(Step::LastAlive { silence_ms: None }),
    log_signature(Bookkeeping, "SQL Server is starting{on}",
        &["SQL Server is starting at", "Starting up database 'master'", "SQL Server is now ready for client connections"]).with_step(Step::Boots),
    log_signature(Bookkeeping, "the error log is closed{on}", &["Attempting to cycle error log"]).with_step(Step::Cycles),
    log_signature(Bookkeeping, "the error log goes on{on}", &["error log has been reinitialized"]).with_step(Step::Cycled),
    log_signature(Bookkeeping, "SQL Server has shut down{on}", &["SQL Server shutdown has been initiated", "SQL Trace was stopped due to server shutdown"])
        .with_step(Step::Exits),
];
