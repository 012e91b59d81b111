//! The description and advice for each cause of an incident that is found in logs.

use callboard_validator::logs::Cause;
use callboard_validator::logs::LogSource::{self, ClusterLog, ErrorLog, SystemLog};

/// A step that needs a kind of log.
pub(super) type Lookup = (LogSource, &'static str);

/// The description of one cause of an incident in a log, and the advice for it.
pub(super) struct IncidentAdvice {
    /// The cause as a noun phrase, for line 1.
    pub(super) title: &'static str,
    /// The description of the cause, as a clause in the past tense. `{node}`, `{role}` and `{resource}` stand
    /// for names, `{local}` for the node that wrote the log, and `{on}` for " on " and that node if it is known.
    pub(super) description: &'static str,
    /// The fact that the log does not reveal, worded to complete the sentence "This log can't tell ...".
    pub(super) open_question: &'static str,
    pub(super) lookups: &'static [Lookup],
    /// The next step once the logs of all lookups are given.
    pub(super) recommended_action: &'static str,
    /// The arguments of a `callboard` command that simulates the same kind of fault.
    pub(super) simulation_arguments: Option<&'static str>,
}

impl IncidentAdvice {
    pub(super) fn for_cause(cause: Cause) -> &'static IncidentAdvice {
        ADVICE_BY_CAUSE
            .iter()
            .find(|(known, _)| *known == cause)
            .map_or(&UNKNOWN_CAUSE_ADVICE, |(_, advice)| advice)
    }
}

const UNKNOWN_CAUSE_ADVICE: IncidentAdvice = IncidentAdvice {
    title: "failure of unknown cause",
    description: "{role} failed or moved to another node, and these lines do not say why",
    open_question: "the cause; it may be in earlier lines, or in the logs of another node",
    lookups: &[(
        ClusterLog,
        "collect cluster.log on any node, and run `callboard explain` on the logs of all nodes",
    )],
    recommended_action: "these logs have no cause that callboard knows; check what the failed service logged itself, and what changed on that node",
    simulation_arguments: None,
};

/// The description of [`Cause::NodeStopped`] where a log says that Windows itself shut down.
pub(super) const WINDOWS_SHUTDOWN: &str = "Windows was shut down or restarted{on}";

/// The description of [`Cause::Unknown`] where the role stayed down.
pub(super) const UNEXPLAINED_OUTAGE: &str = "{role} went down for a reason that these lines do not show";

/// The description of [`Cause::AdminMove`] where the next sentence names the roles.
pub(super) const ORDERED_MOVE: &str = "a person or a tool requested a failover";

/// The description of [`Cause::SqlStopped`] where the log says that the stop was requested.
pub(super) const REQUESTED_STOP: &str = "the SQL Server service was stopped on request{on}";

/// The next steps after such a stop.
pub(super) const FIND_UPDATE: Lookup =
    (SystemLog, "if nobody planned the stop, check the System log of that node for updates at that time");
pub(super) const FIND_HEALTH_CHECK: Lookup =
    (ClusterLog, "to rule out a failed health check, also give cluster.log to `callboard explain`");
pub(super) const FIND_REQUESTER: &str =
    "if nobody planned the stop, check who was logged on, and the schedules of patch tools";

/// The descriptions and next steps where the System log has decided.
pub(super) const WINDOWS_CRASH: &str = "Windows went down{on} without a clean shutdown";
pub(super) const FIND_WINDOWS_CRASH: &str = "look for MEMORY.DMP in the Windows folder of that node; if there is none, check its power supply, its hardware log or its host";
pub(super) const SERVICE_CRASH: &str =
    "only the SQL Server process ended unexpectedly{on}, while Windows kept running";
pub(super) const FIND_PROCESS_CRASH: &str = "look for a SQLDump file of that time on that node; if there is none, check whether a person or a program ended the process";
pub(super) const CHECK_SHUTDOWN: &str = "if nobody planned the shutdown, check the schedule of that user or program; drain a node before you stop it";

/// The next step after an outage that waited for a person, if no log says why.
pub(super) const FIND_OBSTACLE: &str = "check why the role could not leave its node";

pub(super) const CHECK_HOST: &str =
    "check its host for a snapshot, a live migration or throttling in that minute";

/// The description of [`Cause::Crashed`] after a fatal exception.
pub(super) const PROCESS_CRASH: &str =
    "SQL Server ended{on} right after a fatal exception, so probably only its process crashed";

/// The next step after such a crash.
pub(super) const READ_DUMP: &str = "open the newest SQLDump*.txt of that time in the LOG folder of that node: it names the statement and the module that failed; keep the .mdmp file beside it for support";

/// The next step after [`Cause::HeartbeatsLost`], if the lost node has logged that too.
pub(super) const CHECK_NETWORK: &str = "the log of {node} continues, so it did not crash; check its network, its load and its snapshots for that minute";

/// The next step where the error log of the old primary has the cause, and was not read.
pub(super) const BRING_ERROR_LOGS: &str = "copy the ERRORLOG files of each replica into a folder of its own, and give these folders to `callboard explain`";

const BRING_LOG_FOLDER: &str =
    "for the reason, give the whole LOG folder and cluster.log of that node to `callboard explain`";

#[rustfmt::skip]
const ADVICE_BY_CAUSE: &[(Cause, IncidentAdvice)] = &[
    (Cause::AdminMove, IncidentAdvice {
        title: "manual failover",
        description: "a person or a tool moved {role}",
        open_question: "who requested the failover, a person or a patch tool",
        lookups: &[],
        recommended_action: "if nobody planned it, check who was logged on, and the schedules of Cluster-Aware Updating and other patch tools",
        simulation_arguments: Some("what-if shipped:replica-pair move Sales"),
    }),
    (Cause::NodeStopped, IncidentAdvice {
        title: "shutdown{on}",
        description: "Windows or the Cluster service was stopped on {node}",
        open_question: "who requested the stop",
        lookups: &[(SystemLog, "event 1074 in the System log of that node names the user or program that restarted it; drain a node before you stop it")],
        recommended_action: "if nobody planned it, check who was logged on, and the schedules of patch tools; drain a node before you stop it",
        simulation_arguments: Some("what-if shipped:replica-pair node-stop N1"),
    }),
    (Cause::NetworkLost, IncidentAdvice {
        title: "network failure{on}",
        description: "a network interface failed on {node}",
        open_question: "whether the adapter, its driver or the switch failed",
        lookups: &[(SystemLog, "read the System log of that node for events of the adapter in that minute, and ask what changed on the switch or the host")],
        recommended_action: "check the adapter and its driver, and ask what changed on the switch or the host",
        simulation_arguments: Some("what-if shipped:replica-pair network-cut N1"),
    }),
    (Cause::HeartbeatsLost, IncidentAdvice {
        title: "lost heartbeats from {node}",
        description: "the cluster lost contact with {node}",
        open_question: "whether that node crashed, froze or was cut off; each side blames the other",
        lookups: &[(SystemLog, "read the System log of the lost node for that minute; if it kept running, check the network, its load and snapshots")],
        recommended_action: "Windows logged no crash on the lost node; check its network, its load and its snapshots for that minute",
        simulation_arguments: Some("what-if shipped:replica-pair network-cut N1"),
    }),
    (Cause::StorageLost, IncidentAdvice {
        title: "storage failure{on}",
        description: "access to a disk was lost on {local}",
        open_question: "whether the path, the storage or a reservation by another node is at fault",
        lookups: &[(SystemLog, "read the System log for events of disk, MPIO and the storage adapter in that minute, and the log of the storage itself")],
        recommended_action: "check the paths to the disk, and ask for the log of the storage itself for that minute",
        simulation_arguments: Some("what-if shipped:ssis-own-role disk-path-loss \"Disk S\" node=N1"),
    }),
    (Cause::WitnessLost, IncidentAdvice {
        title: "witness failure",
        description: "the witness failed",
        open_question: "whether the witness was down, unreachable or held by another node",
        lookups: &[],
        recommended_action: "check that the witness was up at that time, that each node reaches it, and that the cluster's computer account may write to it",
        simulation_arguments: Some("what-if shipped:replica-pair witness-loss"),
    }),
    (Cause::QuorumLost, IncidentAdvice {
        title: "quorum loss{on}",
        description: "quorum was lost on {local}",
        open_question: "which votes were lost, and why",
        lookups: &[(ClusterLog, "read cluster.log of each node for the minute before, for lost nodes (event 1135) and a failed witness")],
        recommended_action: "check whether that node could reach the other nodes and the witness in that minute",
        simulation_arguments: Some("what-if shipped:replica-pair node-power-off N2 --then witness-loss"),
    }),
    (Cause::RhsDeadlock, IncidentAdvice {
        title: "resource timeout{on}",
        description: "{resource} did not answer the cluster in time",
        open_question: "what the resource was waiting for",
        lookups: &[],
        recommended_action: "check the storage and the service behind that resource; the cluster ends the host process (RHS), which also restarts the other resources in it",
        simulation_arguments: Some("what-if shipped:ssis-own-role dll-hang \"SQL Server\""),
    }),
    (Cause::SqlStopped, IncidentAdvice {
        title: "SQL Server stop{on}",
        description: "the SQL Server service stopped{on}",
        open_question: "who or what stopped it",
        lookups: &[(ErrorLog, "read the last lines of the error log that ends then"), (SystemLog, "look for events 7031, 7034 and 7036 in the System log of that node")],
        recommended_action: "check who was logged on to that node, and look for a memory dump of that time",
        simulation_arguments: Some("what-if shipped:replica-pair service-kill \"Sales AG\""),
    }),
    (Cause::HealthCheckTimeout, IncidentAdvice {
        title: "health check timeout{on}",
        description: "SQL Server did not answer the cluster's health check in time",
        open_question: "why SQL Server froze",
        lookups: &[(ErrorLog, BRING_LOG_FOLDER)],
        recommended_action: CHECK_HOST,
        simulation_arguments: Some("what-if shipped:replica-pair service-hang \"Sales AG\""),
    }),
    (Cause::SqlUnhealthy, IncidentAdvice {
        title: "failed health check{on}",
        description: "SQL Server reported an internal error to the cluster{on}",
        open_question: "what went wrong inside SQL Server",
        lookups: &[(ErrorLog, "read the errors just before it in the error log of that node; FailureConditionLevel and DB_FAILOVER decide which errors count")],
        recommended_action: "look for a memory dump of that time, and check the state of each database; FailureConditionLevel and DB_FAILOVER decide which errors count",
        simulation_arguments: Some("what-if shipped:ssis-own-role set \"SQL Server\" property=system-state value=error"),
    }),
    (Cause::LeaseExpired, IncidentAdvice {
        title: "lease timeout{on}",
        description: "the lease between SQL Server and the cluster expired{on}",
        open_question: "why SQL Server, the Cluster service or the whole node was frozen",
        lookups: &[(ErrorLog, BRING_LOG_FOLDER)],
        recommended_action: CHECK_HOST,
        simulation_arguments: Some("what-if shipped:replica-pair node-hang N1 lasts=15s"),
    }),
    (Cause::AddressConflict, IncidentAdvice {
        title: "IP address conflict",
        description: "another computer was using a clustered IP address",
        open_question: "which computer has the address",
        lookups: &[],
        recommended_action: "while the resource is offline, ping the address and read `arp -a`; exclude the address from DHCP",
        simulation_arguments: Some("what-if shipped:ssis-own-role ip-conflict \"SQL IP\" --then move SQLG"),
    }),
    (Cause::NetworkNameFailed, IncidentAdvice {
        title: "network name failure",
        description: "a network name failed",
        open_question: "the state of its computer object and its DNS record",
        lookups: &[],
        recommended_action: "check that a writable domain controller answers, that the computer object is enabled, and that the cluster's own computer account has full control of it",
        simulation_arguments: Some("what-if shipped:ssis-own-role ad-loss --then restart SQLV1"),
    }),
    (Cause::SystemPermissionsMissing, IncidentAdvice {
        title: "refused health check login{on}",
        description: "{role} stayed offline because the cluster's login is missing or lacks permissions in SQL Server",
        open_question: "why the role had to move; that is in the logs of its previous owner",
        lookups: &[],
        recommended_action: "on each instance, grant CONNECT SQL, VIEW SERVER STATE and ALTER ANY AVAILABILITY GROUP to NT AUTHORITY\\SYSTEM",
        simulation_arguments: Some("run shipped:ag-90-system-lacks-permissions"),
    }),
    (Cause::ReplicaNotSynchronized, IncidentAdvice {
        title: "unsynchronized replica{on}",
        description: "{role} did not fail over because the replica was not synchronized",
        open_question: "why the role had to move; that is in the logs of its previous owner",
        lookups: &[],
        recommended_action: "check is_failover_ready in sys.dm_hadr_database_replica_cluster_states, and find out why the replica was behind",
        simulation_arguments: Some("what-if shipped:two-data-centers failover \"Orders AG\" to=N3"),
    }),
    (Cause::FailoverThresholdReached, IncidentAdvice {
        title: "failover threshold reached",
        description: "{role} did not fail over because it had reached its failover threshold",
        open_question: "why the role kept failing; that is in earlier lines",
        lookups: &[],
        recommended_action: "fix the cause of the failures, then bring the role online; to allow more failovers, raise \"Maximum failures in the specified period\" of the role",
        simulation_arguments: Some("what-if shipped:ssis-own-role fail \"SQL Server\" --then fail \"SQL Server\" --then fail \"SQL Server\" --then fail \"SQL Server\""),
    }),
    (Cause::Crashed, IncidentAdvice {
        title: "crash{on}",
        description: "SQL Server ended{on} without a clean shutdown",
        open_question: "whether only the process crashed, or the whole node failed or lost power",
        lookups: &[(SystemLog, "read the System log of that node: events 41, 1001 and 6008 mean that Windows went down, 7031 and 7034 that only SQL Server did; look for a memory dump in the LOG folder")],
        recommended_action: "Windows logged no crash for that time; look for a memory dump of SQL Server, and check whether the host reset or restored the machine",
        simulation_arguments: Some("what-if shipped:replica-pair service-kill \"Sales AG\""),
    }),
    (Cause::StartFailed, IncidentAdvice {
        title: "failed start{on}",
        description: "SQL Server failed to start{on}",
        open_question: "whether the other nodes have the same problem",
        lookups: &[],
        recommended_action: "fix the error, then check that SQL Server can start on every node",
        simulation_arguments: None,
    }),
    (Cause::Quarantined, IncidentAdvice {
        title: "quarantine of {node}",
        description: "the cluster quarantined {node}",
        open_question: "why that node kept leaving the cluster; that is in the hour before",
        lookups: &[],
        recommended_action: "a quarantined node stays out for 2 hours by default; fix why it left the cluster, then start it with the ClearQuarantine switch of `Start-ClusterNode`",
        simulation_arguments: Some("what-if shipped:replica-pair network-cut N1 lasts=40s --then network-cut N1 lasts=40s --then network-cut N1 lasts=40s"),
    }),
];
