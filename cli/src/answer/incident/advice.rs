//! The sentences for each cause of an incident.

use callboard_validator::logs::Cause;

/// The description of a cause, and the advice for it.
pub(super) struct Advice {
    /// A clause in the past tense. `{node}`, `{role}` and `{resource}` stand for names, and `{local}` for the
    /// node that wrote the log.
    pub(super) happened: &'static str,
    /// Continues "This log can't tell".
    pub(super) cannot_tell: &'static str,
    pub(super) to_do: &'static str,
    /// The arguments of a command that simulates the fault.
    pub(super) rehearsal: Option<&'static str>,
}

impl Advice {
    pub(super) fn of(cause: Cause) -> &'static Advice {
        ADVICE.iter().find(|(known, _)| *known == cause).map_or(&UNKNOWN, |(_, advice)| advice)
    }
}

const UNKNOWN: Advice = Advice {
    happened: "{role} failed or changed its node, and these lines do not say why",
    cannot_tell: "the cause; it may be in earlier lines, or in the logs of another node",
    to_do: "Run `Get-ClusterLog -UseLocalTime -Destination .` on a node, and give the logs of all nodes to `callboard explain`.",
    rehearsal: None,
};

#[rustfmt::skip]
const ADVICE: &[(Cause, Advice)] = &[
    (Cause::AdminMove, Advice {
        happened: "a person or a tool moved {role}",
        cannot_tell: "who ordered the move: a person or a patch tool",
        to_do: "If nobody planned it, check who was logged on, and the schedules of Cluster-Aware Updating and other patch tools.",
        rehearsal: Some("what-if shipped:replica-pair move Sales"),
    }),
    (Cause::NodeStopped, Advice {
        happened: "{node} was shut down, or its Cluster service was stopped",
        cannot_tell: "who ordered the stop",
        to_do: "Event 1074 in the System log of that node names the user or program that restarted it. Drain a node before you stop it.",
        rehearsal: Some("what-if shipped:replica-pair node-stop N1"),
    }),
    (Cause::NetworkLost, Advice {
        happened: "a network interface failed on {node}",
        cannot_tell: "whether the adapter, its driver or the switch failed",
        to_do: "Read the System log of that node for events of the adapter in that minute, and ask what changed on the switch or the host.",
        rehearsal: Some("what-if shipped:replica-pair network-cut N1"),
    }),
    (Cause::HeartbeatsLost, Advice {
        happened: "the cluster lost contact with {node}",
        cannot_tell: "whether that node crashed, froze or was cut off; each side blames the other",
        to_do: "Read the logs of the other node for that minute. If it kept running, check the network, its load and snapshots.",
        rehearsal: Some("what-if shipped:replica-pair network-cut N1"),
    }),
    (Cause::StorageLost, Advice {
        happened: "{local} lost access to a disk",
        cannot_tell: "whether the path, the storage or a reservation by another node is at fault",
        to_do: "Read the System log for events of disk, MPIO and the storage adapter in that minute, and the log of the storage itself.",
        rehearsal: Some("what-if shipped:k2d disk-path-loss \"Disk S\" node=N1"),
    }),
    (Cause::WitnessLost, Advice {
        happened: "the witness failed",
        cannot_tell: "whether the witness was down, unreachable or held by another node",
        to_do: "Check that the witness was up at that time, that each node reaches it, and that the cluster's computer account may write to it.",
        rehearsal: Some("what-if shipped:replica-pair witness-loss --then node-power-off N1"),
    }),
    (Cause::QuorumLost, Advice {
        happened: "{local} stopped because it had no quorum",
        cannot_tell: "which votes were lost, and why",
        to_do: "Read cluster.log of each node for the minute before, for lost nodes (event 1135) and a failed witness.",
        rehearsal: Some("what-if shipped:replica-pair witness-loss --then node-power-off N2"),
    }),
    (Cause::RhsDeadlock, Advice {
        happened: "{resource} did not answer the cluster in time",
        cannot_tell: "what the resource was waiting for",
        to_do: "Check the storage and the service behind that resource. The cluster ends the host process (RHS), which also restarts the other resources in it.",
        rehearsal: Some("what-if shipped:k2d dll-hang \"SQL Server\""),
    }),
    (Cause::SqlStopped, Advice {
        happened: "the SQL Server service stopped",
        cannot_tell: "who or what stopped it",
        to_do: "Read the end of the previous error log (ERRORLOG.1), and events 1074, 7031 and 7034 in the System log.",
        rehearsal: Some("what-if shipped:replica-pair service-kill \"Sales AG\""),
    }),
    (Cause::HealthCheckTimeout, Advice {
        happened: "SQL Server did not answer the cluster's health check in time",
        cannot_tell: "why SQL Server froze",
        to_do: "Search SQL Server's error log for memory dumps, stuck schedulers (17883, 17884) and slow I/O (833) in the minute before.",
        rehearsal: Some("what-if shipped:replica-pair service-hang \"Sales AG\""),
    }),
    (Cause::SqlUnhealthy, Advice {
        happened: "SQL Server reported an internal error to the cluster",
        cannot_tell: "what went wrong inside SQL Server",
        to_do: "Open the SQLDIAG .xel file and any memory dump in SQL Server's LOG folder. FailureConditionLevel decides which errors count.",
        rehearsal: Some("what-if shipped:k2d set \"SQL Server\" property=system-state value=error"),
    }),
    (Cause::LeaseExpired, Advice {
        happened: "the lease between SQL Server and the cluster expired",
        cannot_tell: "why SQL Server, the Cluster service or the whole node stood still",
        to_do: "Check that node for full CPU, paging, a memory dump or a snapshot. cluster.log lists its counters after \"Lease timeout detected\".",
        rehearsal: Some("what-if shipped:replica-pair node-hang N1 lasts=15s"),
    }),
    (Cause::AddressConflict, Advice {
        happened: "another computer was using a clustered IP address",
        cannot_tell: "which computer has the address",
        to_do: "While the resource is offline, ping the address and read `arp -a`. Exclude the address from DHCP.",
        rehearsal: Some("what-if shipped:k2d ip-conflict \"SQL IP\" --then move SQLG"),
    }),
    (Cause::NameFailed, Advice {
        happened: "a network name failed",
        cannot_tell: "the state of its computer object and its DNS record",
        to_do: "Check that a writable domain controller answers, that the computer object is enabled, and that the cluster's own computer account has full control of it.",
        rehearsal: Some("what-if shipped:k2d ad-loss --then restart SQLV1"),
    }),
    (Cause::SystemRightsMissing, Advice {
        happened: "{role} stayed offline because SQL Server refused the cluster's login",
        cannot_tell: "why the role had to move; that is in the logs of its previous owner",
        to_do: "On each instance, grant CONNECT SQL, VIEW SERVER STATE and ALTER ANY AVAILABILITY GROUP to NT AUTHORITY\\SYSTEM.",
        rehearsal: Some("run shipped:ag-90-system-lacks-permissions"),
    }),
    (Cause::NotSynchronized, Advice {
        happened: "{role} did not fail over because the replica was not synchronized",
        cannot_tell: "why the role had to move; that is in the logs of its previous owner",
        to_do: "Bring the old primary back if you can: a forced failover can lose data. Check is_failover_ready in sys.dm_hadr_database_replica_cluster_states.",
        rehearsal: Some("what-if shipped:two-data-centers failover \"Orders AG\" to=N3"),
    }),
    (Cause::ThresholdUsedUp, Advice {
        happened: "{role} did not fail over because it had reached its failover threshold",
        cannot_tell: "why the role kept failing; that is in earlier lines",
        to_do: "Fix the cause of the failures, then bring the role online. To allow more failovers, raise \"Maximum failures in the specified period\" of the role.",
        rehearsal: Some("what-if shipped:k2d fail \"SQL Server\" --then fail \"SQL Server\" --then fail \"SQL Server\" --then fail \"SQL Server\""),
    }),
];
