//! The reasons for state changes. Each is one table row with its message, the ids of the rules behind it, and
//! the Windows events that report it.

use std::fmt;

use crate::model::cluster::WitnessKind;
use crate::model::flaw::FlawKind;
use crate::model::time::{Millis, TypicalDuration};

/// The situation in which Windows logs an event that explains why a state changed. The `windows_events`
/// module adds the events that report the change itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum EventTrigger {
    /// A resource failed.
    ResourceFailed,
    /// A witness of this kind failed to come online.
    WitnessNotStarted(WitnessKind),
    /// A command was refused.
    CommandRefused,
    /// A node joined the cluster.
    NodeJoined,
    /// A node was removed from the cluster.
    NodeRemoved,
    /// Nodes could not form the cluster.
    ClusterNotFormed,
    /// Quorum was lost, because arbitration for the file share witness failed.
    WitnessArbitrationLost,
    /// A service stopped.
    ServiceStopped,
    /// A service read its built-in defaults.
    DefaultConfigUsed,
    /// An SSIS package was aborted while it was running.
    PackageLost,
    /// SQL Server reported an error, or wrote a message to its log.
    SqlServerMessage,
}

/// Defines [`Reason`] from rows of the form `Name { fields } (message) rules, events;`.
macro_rules! reasons {
    (@events) => { &[] };
    (@events $events:expr) => { $events };
    ($($name:ident $({ $($field:ident: $type:ty),* })? ($($sentence:tt)*) $rules:expr $(, $events:expr)?;)*) => {
        /// The reason for a state change in the simulation's log. `Display` gives the message for users.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        #[allow(missing_docs, reason = "the sentence of each says what it means")]
        pub enum Reason {
            $($name $({ $($field: $type),* })?,)*
        }

        #[allow(unused_variables, reason = "a row names every field")]
        impl Reason {
            /// The ids of the documented behaviors that cause this state change, such as `wsfc:W-HB-01`.
            pub fn rules(self) -> &'static [&'static str] {
                match self {
                    $(Reason::$name $({ $($field),* })? => $rules,)*
                }
            }

            /// The ids of the Windows events that are logged for this reason, for each situation in which it
            /// can occur.
            fn events(self) -> &'static [(EventTrigger, &'static [u16])] {
                use EventTrigger::*;
                match self {
                    $(Reason::$name $({ $($field),* })? => reasons!(@events $($events)?),)*
                }
            }
        }

        #[allow(unused_variables, reason = "a row names every field")]
        impl fmt::Display for Reason {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                match *self {
                    $(Reason::$name $({ $($field),* })? => write!(f, $($sentence)*),)*
                }
            }
        }
    };
}

reasons! {
    Script ("a step of the script") &[];
    InitialVotes ("initial state") &["wsfc:W-Q-01"];
    MembershipChanged ("cluster membership changed") &["wsfc:W-Q-05"];
    WitnessChanged ("the witness changed") &["wsfc:W-Q-11", "wsfc:W-Q-20"];
    HeartbeatsMissed { delay: Millis, threshold: u64 } ("{threshold} heartbeats missed, one every {}", delay.human_readable())
        &["wsfc:W-HB-01", "wsfc:W-HB-02"];
    HeartbeatsLate { missed: u64, threshold: u64 } ("{missed} missed in a row, and the threshold is {threshold}")
        &["wsfc:W-HB-04"];
    CoreGroupFailed ("the core cluster resources did not come online") &["wsfc:W-GRP-05"];
    KeyInUse ("a process on the node has the key open") &["wsfc:W-CHK-07"];
    Vetoed { targeted: bool } ("one of its resources vetoes the move")
        &["wsfc:W-MOVE-03"], if targeted { &[(CommandRefused, &[1252])] } else { &[(CommandRefused, &[1253])] };
    RemovedFromView ("the other nodes removed it from cluster membership")
        &["wsfc:W-NODE-04", "wsfc:W-RG-01", "wsfc:W-RG-06"], &[(NodeRemoved, &[1135])];
    LeftCleanly ("it stopped cleanly, so the other nodes do not wait for heartbeats") &["wsfc:W-NODE-07", "wsfc:W-HB-07"];
    Joined ("it joined the cluster") &["wsfc:W-NODE-03", "wsfc:W-RG-06"], &[(NodeJoined, &[1062])];
    OneVoteShort ("it is one vote short of a majority, so the witness decides") &["wsfc:W-RG-07", "wsfc:W-Q-15"];
    ArbitrationWon { wait: Millis } ("the owner of the witness did not respond within {}", wait.human_readable())
        &["wsfc:W-RG-07", "wsfc:W-Q-15", "wsfc:W-Q-17m"];
    NoMajority ("the remaining nodes have no majority of the votes") &["wsfc:W-Q-01", "wsfc:W-NODE-05"];
    QuorumReached ("the waiting nodes have a majority of the votes as last assigned")
        &["wsfc:W-NODE-03", "wsfc:W-Q-19"];
    IncompleteConnectivity ("it cannot reach all other nodes") &["wsfc:W-RG-04", "wsfc:W-RG-05"];
    NoAdapter ("none of its network adapters works") &["wsfc:W-NODE-14"];
    RoutesChanged ("heartbeats on this network stopped or resumed") &["wsfc:W-HB-01"];
    LostTooOften { count: u32 } ("it lost cluster membership {count} times within an hour")
        &["wsfc:W-NODE-10", "wsfc:W-NODE-11"];
    HungFor { after: Millis } ("it did not respond to Windows for {}", after.human_readable()) &["wsfc:W-NODE-12"];
    HangRecovery ("its Cluster service hung and restarts") &["wsfc:W-NODE-12"];
    HasVirtualMachines ("the node lost cluster membership, but its virtual machines may still be running") &["wsfc:W-NODE-09"];
    ResiliencyPeriod { period: Millis } ("it fails over unless its node is back within {}", period.human_readable())
        &["wsfc:W-NODE-09"];
    NothingUnmonitored ("it has no more unmonitored roles") &["wsfc:W-NODE-09"];
    NoReplies { after: Millis } ("it did not answer cluster database updates for {}", after.human_readable())
        &["wsfc:W-NODE-13"];
    NetworkNotForClients ("its network does not allow client connections (Role is not 3)")
        &["wsfc:W-IP-01"], &[(ResourceFailed, &[1223])];
    NoInterface ("its node has no network adapter for this address")
        &["wsfc:W-IP-01", "wsfc:W-DEP-06"], &[(ResourceFailed, &[1045])];
    InterfaceFailed ("the network interface for this address has failed")
        &["wsfc:W-IP-02"], &[(ResourceFailed, &[1127, 1077])];
    WitnessMoved ("the witness failed, so another node tries to bring it online")
        &["wsfc:W-Q-20", "wsfc:W-Q-25"];
    Quarantined ("it is quarantined") &["wsfc:W-NODE-10"];
    QuarantineIsOver ("QuarantineDuration has passed") &["wsfc:W-NODE-10"];
    ClearedByOperator ("an administrator cleared its quarantine") &["wsfc:W-NODE-10"];
    TooFewVotesToForm ("the waiting nodes have no majority of the votes as last assigned")
        &["wsfc:W-Q-19"], &[(ClusterNotFormed, &[5398])];
    MayOnlyJoin ("it was started with -PreventQuorum, so it can only join a running cluster") &["wsfc:W-Q-22"];
    WitnessDefended ("the other side won arbitration for the witness")
        &["wsfc:W-Q-14", "wsfc:W-Q-15", "wsfc:W-Q-16"], &[(WitnessArbitrationLost, &[1564])];
    ArbitrationTooSlow ("arbitration for the witness took longer than QuorumArbitrationTimeMax")
        &["wsfc:W-RG-07"], &[(WitnessArbitrationLost, &[1564])];
    Forced ("an administrator forced quorum (-FixQuorum)") &["wsfc:W-Q-21"];
    EnoughVotesBack ("a majority of all configured votes is back") &["wsfc:W-Q-21"];
    ForcedPartitionWins ("it met nodes started with forced quorum, and their cluster database replaces its own")
        &["wsfc:W-Q-23"];
    NodeLost ("its owner node is down") &["wsfc:W-RES-02", "wsfc:W-NODE-04"];
    NotCovered ("the failover did not work and needs an administrator (`coverage` in `[rates]`)") &[];
    ProvidersOnline ("its dependencies are online") &["wsfc:W-DEP-03"];
    GroupComesOnline ("its role is coming online") &["wsfc:W-DEP-03"];
    NothingToWaitFor ("it has no dependencies") &["wsfc:W-DEP-03"];
    OperatorOnline ("an administrator brings it online") &["wsfc:W-RES-08", "wsfc:W-RES-11"];
    OperatorOffline ("an administrator takes it offline") &["wsfc:W-RES-10", "wsfc:W-RES-11"];
    OnlineTook { challenge: Millis, time: TypicalDuration } ("{}", describe_online_time(challenge, time))
        match challenge {
            Millis::ZERO => &["wsfc:W-RES-02"],
            _ => &["wsfc:W-RES-02", "wsfc:W-DISK-04", "wsfc:W-Q-17m"],
        };
    OfflineTook { time: TypicalDuration } ("{}", describe_duration(time)) &["wsfc:W-RES-02"];
    DependentsOffline ("nothing that depends on it is online") &["wsfc:W-DEP-07"];
    ProviderLost ("a resource that it depends on is no longer online") &["wsfc:W-DEP-05"];
    HealthCheck { interval: Millis } ("a health check (every {}) found it stopped", interval.human_readable())
        &["wsfc:W-HP-01", "wsfc:W-HP-05", "wsfc:W-GS-04"];
    FailedByScript ("simulated failure") &["wsfc:W-HP-05"];
    FileSystemCheck { interval: Millis } ("the IsAlive health check (every {}) found its file system damaged", interval.human_readable())
        &["wsfc:W-HP-01", "wsfc:W-HP-05", "wsfc:W-DISK-03"];
    Unresponsive { limit: Millis } ("a health check found no response from sp_server_diagnostics for more than {}", limit.human_readable())
        &["wsfc:W-SQL-01", "wsfc:W-SQL-02", "wsfc:W-SQL-03"];
    ComponentError { component: &'static str, level: u8 } ("sp_server_diagnostics reports a `{component}` error, which is a failure at FailureConditionLevel {level} and above")
        &["wsfc:W-SQL-02"];
    ReservationLost { interval: Millis } ("the node lost its disk reservation (renewed every {})", interval.human_readable())
        &["wsfc:W-DISK-01", "wsfc:W-DISK-02"], &[(ResourceFailed, &[1038])];
    ToldAtOnce ("its resource DLL reported the failure immediately") &["wsfc:W-HP-03", "wsfc:W-HP-05"];
    PendingTimeout { limit: Millis } ("the cluster terminated it after {} without progress", limit.human_readable())
        &["wsfc:W-RES-04", "wsfc:W-RES-05", "wsfc:W-RES-06", "wsfc:W-RES-07"];
    Deadlock { limit: Millis } ("a call did not return within {}", limit.human_readable()) &["wsfc:W-HP-06"];
    DeadlockEndsMonitor ("a call to a resource DLL hangs") &["wsfc:W-HP-06"];
    MonitorEnded ("the cluster ended its Resource Hosting Subsystem (RHS) process")
        &["wsfc:W-HP-06", "wsfc:W-HP-07", "wsfc:W-HP-08"];
    DiskMissing ("the node has no path to the disk") &["wsfc:W-DISK-03"], &[(ResourceFailed, &[1034])];
    FileSystemCorrupt ("the file system on the disk is damaged") &["wsfc:W-DISK-03"], &[(ResourceFailed, &[1037])];
    AddressInUse ("another computer uses the same IP address") &["wsfc:W-IP-01"], &[(ResourceFailed, &[1049])];
    NoDomainController ("no writable domain controller answers")
        &["wsfc:W-NN-01"], &[(ResourceFailed, &[1211, 1212])];
    NoDnsServer ("no DNS server answers") &["wsfc:W-NN-01"];
    OperatorMaintenance ("MaintenanceMode was changed") &["wsfc:W-RES-14"];
    Locked ("it is locked (ERROR_CLUSTER_RESOURCE_LOCKED_STATUS)") &["wsfc:W-RES-13"], &[(CommandRefused, &[1071])];
    WrongType ("this fault does not apply to this resource type") &[];
    ServiceNotInstalled ("the specified service does not exist as an installed service (1060)")
        &["wsfc:W-GS-02", "ssis:S-02", "ssis:S-05"], &[(ResourceFailed, &[1040])];
    ServiceDisabled ("the service is disabled") &["wsfc:W-GS-02"], &[(ResourceFailed, &[1041])];
    ServiceRunsForAnother ("the service can run only once per node, and another resource already uses it")
        &["ssis:D-03", "tension:T11"], &[(ResourceFailed, &[1041])];
    ServiceRunsOutsideCluster ("the service already runs on this node outside the cluster")
        &["wsfc:W-GS-02", "ssis:F-01"], &[(ResourceFailed, &[1041])];
    ServiceEndedWhileStarting ("the service stopped during startup")
        &["wsfc:W-GS-02"], &[(ResourceFailed, &[1042])];
    Restart { number: u32, threshold: u32 } ("restart {number} of {threshold} allowed on this node")
        &["wsfc:W-RST-02", "wsfc:W-RST-03"];
    Retry { period: Millis } ("RetryPeriodOnFailure ({}) has passed", period.human_readable())
        &["wsfc:W-RST-09", "wsfc:W-RST-10"];
    RestartsExhausted { threshold: u32 } ("it reached its restart threshold ({threshold}) on this node")
        &["wsfc:W-RST-05"];
    RestartActionForbids ("it is set not to restart (RestartAction 0)") &["wsfc:W-RST-01"];
    BudgetSpent { limit: u32 } ("the role reached its failover threshold ({limit})")
        &["wsfc:W-FO-04", "wsfc:W-FO-05", "wsfc:W-FO-06"];
    OthersGoOffline ("its role cannot fail over") &["wsfc:W-FO-07"];
    GroupFailsWithService ("its role failed because another role already runs the same service on this node")
        &["ssis:D-03", "tension:T11"];
    OwnerLeft ("its owner node left the cluster") &["wsfc:W-FO-01", "wsfc:W-FO-03"];
    RetryUsedUp ("its only retry failed") &["wsfc:W-RST-10"];
    PackageDiesWithProcess ("its process stopped, and packages do not restart automatically")
        &["ssis:D-02", "tension:T12"];
    Terminated ("its resource failed or lost a dependency") &["wsfc:W-RST-02"];
    KeyBeginsWithBackslash ("the key begins with a backslash") &["wsfc:W-CHK-01"];
    NewerDatabaseElsewhere ("its cluster database is out of date, and no disk witness has the current one")
        &["wsfc:W-Q-18", "wsfc:W-Q-19"];
    OwnerDoesNotWork ("the Cluster service on its owner node is stopping or not responding") &["wsfc:W-NODE-03"];
    AlreadyMoving ("the role is moving to another node") &[];
    AlreadyStopping ("the node is already stopping") &["wsfc:W-NODE-07"];
    OwnedOffline ("another node owns it now") &["wsfc:W-PLC-07"];
    WitnessRetry ("the retry interval for the witness has passed") &["wsfc:W-Q-20"];
    WitnessUnreachable ("no node can reach the witness")
        &["wsfc:W-Q-20"],
        &[(WitnessNotStarted(WitnessKind::FileShare), &[1563]), (WitnessNotStarted(WitnessKind::Cloud), &[1658]), (ClusterNotFormed, &[1573])];
    ResourceGaveUp ("a resource reached its restart threshold on this node")
        &["wsfc:W-FO-01", "wsfc:W-FO-02", "wsfc:W-RST-06"];
    NoEligibleNode ("no other node that is up is a possible owner of all its resources")
        &["wsfc:W-PLC-02", "wsfc:W-PLC-07"];
    EligibleNodeJoined ("a possible owner joined or was resumed") &["wsfc:W-PLC-02"];
    OperatorMove ("an administrator moves it") &["wsfc:W-MOVE-01"];
    NodeShutsDown ("its node is stopping") &["wsfc:W-NODE-07"];
    OfflineWithGroup ("its role is going offline") &["wsfc:W-FO-02", "wsfc:W-RES-09"];
    TargetGone ("the destination node can no longer own it") &["wsfc:W-MOVE-03"];
    Settled ("it follows the state of its resources") &["wsfc:W-GRP-01"];
    CheckpointBeforeOnline ("the cluster restores the registry checkpoint before the resource comes online")
        &["wsfc:W-CHK-03", "wsfc:W-CHK-04"];
    SavedWhileOnline ("the resource is online, so the cluster saves the change to the checkpoint") &["wsfc:W-CHK-02"];
    NotSavedWhileOffline ("the resource is not online on this node, so the checkpoint will overwrite this change")
        &["wsfc:W-CHK-03"];
    NotCheckpointed ("no registry checkpoint covers the key, so the change stays on this node") &["wsfc:W-CHK-05"];
    TakenFromOwner ("it starts with the values on the owner node")
        &["wsfc:W-CHK-06", "ssis:D-06"];
    Deregistered ("the cluster no longer copies the key to other nodes") &["wsfc:W-CHK-09"];
    ReadAtStart ("the registry points to this file, which the service reads only at startup")
        &["wsfc:W-GS-02", "tension:T14"];
    NoRegistryEntry ("the registry entry is missing or empty")
        &["tension:T13", "tension:T14"], &[(DefaultConfigUsed, &[274])];
    ConfigurationFileMissing ("the registry points to a file that the service cannot find")
        &["tension:T13", "tension:T14"];
    ConfigurationFileInvalid ("the registry points to an invalid file")
        &["tension:T13", "tension:T14"];
    StartedByResource ("its resource comes online") &["wsfc:W-GS-02", "tension:T14"];
    StartedAtBoot ("its startup type is Automatic, so Windows starts it outside the cluster") &["ssis:F-01"];
    RestartedByScm ("the Service Control Manager restarted it") &["wsfc:W-GS-08"];
    AdoptedRunning ("it was already running outside the cluster and keeps the configuration that it loaded then")
        &["wsfc:W-GS-02", "ssis:F-01"];
    StoppedByResource ("its resource goes offline") &["wsfc:W-GS-05"];
    ProcessEnded ("the process stopped unexpectedly") &["wsfc:W-GS-04"], &[(ServiceStopped, &[7034])];
    MachineStopped ("the machine stopped") &["wsfc:W-NODE-04"];
    ServiceStopsPackages ("the service stopped, and packages do not restart automatically")
        &["ssis:D-02", "tension:T12"], &[(PackageLost, &[336])];
    RanToItsEnd ("it completed") &[];
    AlreadyInThatState ("it is already in that state") &[];
    NotAMember ("the node is not a member of the cluster") &[];
    MachineIsOff ("the machine is not running") &[];
    WouldLoseQuorum ("the cluster would lose quorum") &["wsfc:W-NODE-08"];
    ClusterIsDown ("the cluster is down") &[];
    TargetNotEligible ("that node cannot bring the role online") &["wsfc:W-MOVE-02"];
    KeyAlreadyRegistered ("the key already has a checkpoint (ERROR_ALREADY_EXISTS, 183)") &["wsfc:W-CHK-01"];
    KeyNotRegistered ("the key has no checkpoint") &["wsfc:W-CHK-01"];
    ServiceDoesNotRun ("the service is not running") &[];
    NothingRuns ("the resource is not online") &[];
    NoWitness ("no witness is configured") &[];
    AskedByClient ("a client request") &[];
    TakesEffectAtOnce ("it takes effect immediately") &["wsfc:W-HB-05"];
    SettingChanged ("a setting changed") &["wsfc:W-Q-01"];
    NotWhileOnline ("an online resource cannot get a dependency that is not online, or lose an OR alternative that is online")
        &["wsfc:W-DEP-10"];
    OwnerExcluded ("the resource runs on a node that would no longer be a possible owner") &[];
    GroupAttempt ("the Cluster service requests it") &["wsfc:W-GRP-04"];
    WaitsForCoreGroup ("the core cluster resources start first") &["wsfc:W-START-05"];
    WaitsForOwner { wait: Millis } ("its default or preferred owner is not up, and has {} to join", wait.human_readable())
        &["wsfc:W-START-07"];
    WaitsForSets { wait: Millis } ("the group sets that it depends on are not ready (timeout {})", wait.human_readable())
        &["wsfc:W-START-09", "wsfc:W-START-10"];
    WaitsForPriority ("roles with a higher priority are still starting") &["wsfc:W-START-01", "wsfc:W-START-02"];
    StartDelay { wait: Millis } ("GroupStartDelay is {}", wait.human_readable()) &["wsfc:W-START-08"];
    PlacedAtColdStart ("the cluster has just started and assigns it to this node") &["wsfc:W-START-07"];
    AutoStartOff ("an administrator must bring it online (Priority 0, No Auto Start)") &["wsfc:W-START-03"];
    ColdStartForbidden ("it does not start with the cluster (ColdStartSetting 1)") &["wsfc:W-START-06"];
    PersistentStateIgnored ("it does not start with the cluster (IgnorePersistentStateOnStartup)")
        &["wsfc:W-START-06"];
    NotPersistent ("it was not online before (PersistentState 0)") &["wsfc:W-START-06"];
    AntiAffinity ("anti-affinity with another role on that node") &["wsfc:W-PLC-10"];
    NodeIsFree ("the anti-affinity conflict has ended") &["wsfc:W-PLC-10"];
    AlternativeNotNeeded ("another resource meets the OR dependency, so the role does not fail over") &["wsfc:W-DEP-06"];
    OperatorPauses ("an administrator pauses it") &["wsfc:W-NODE-06"];
    OperatorResumes ("an administrator resumes it") &["wsfc:W-NODE-06"];
    OperatorDrains ("an administrator drains the node") &["wsfc:W-DRAIN-01"];
    DrainEnds ("the cluster has tried to move every role") &["wsfc:W-DRAIN-01", "wsfc:W-DRAIN-02"];
    DrainBrokenOff ("the node left the cluster before the drain finished") &["wsfc:W-DRAIN-02"];
    ForcedOff ("no node can bring it online, and the drain is forced") &["wsfc:W-DRAIN-02"];
    FailsBack ("a preferred owner, or the node that it was drained from, is available again") &["wsfc:W-FB-02"];
    NodeIsPaused ("its node is paused, so nothing can come online there") &["wsfc:W-NODE-06"];
    NotPaused ("the node is not paused") &[];
    NotInThisRelease ("this release of Windows Server does not support it") &[];
    OwnAdaptersLost ("this node has lost its last network adapter") &["wsfc:W-NODE-14", "observed:O-004"];
    ConnectionClosed ("its Cluster service ended, which closed the connection") &["wsfc:W-NODE-12", "observed:O-014"];
    ClusterServiceEnded ("the Cluster service crashed") &["wsfc:W-NODE-12", "observed:O-014"];
    ClusterServiceDisabled ("its Cluster service is disabled") &["wsfc:W-NODE-03"];
    OtherSideHasQuorum ("the other side has quorum without it") &["wsfc:W-Q-14", "wsfc:W-Q-15"];
    NoAnswerInRegroup ("no answer in the regroup") &["wsfc:W-NODE-04", "observed:O-001"];
    LeaseExpired ("SQL Server did not renew its lease in time") &["observed:O-026"], &[(SqlServerMessage, &[19407])];
    DiskIsOffline ("no node has the disk online") &[];
    AddressOfAnotherResource ("another resource is online with the same IP address") &["wsfc:W-IP-01"], &[(ResourceFailed, &[1049])];
    AddressInvalid ("its IP address is invalid") &["wsfc:W-IP-01"], &[(ResourceFailed, &[1047])];
    SubnetMaskInvalid ("its subnet mask is invalid") &["wsfc:W-IP-01"], &[(ResourceFailed, &[1046])];
    AddressOutsideNetwork ("its IP address is not a host address of its network") &["wsfc:W-IP-01"], &[(ResourceFailed, &[1360])];
    DependencyMissing { kind: &'static str } ("it depends on no {kind}, which its type requires") &["wsfc:W-DEP-08"];
    NameOfNode ("its DNS name is the name of a node") &["wsfc:W-NN-01"], &[(ResourceFailed, &[1050])];
    NameInUse ("its DNS name is already in use in the cluster") &["wsfc:W-NN-01"], &[(ResourceFailed, &[1052])];
    VolumeInUse ("another disk on this node has the same drive letter or mount point") &["wsfc:W-DISK-03"], &[(ResourceFailed, &[1035])];
    HasLockedResource ("one of its resources is locked") &["wsfc:W-RES-13"];
    ShareHostDown ("the node or role that hosts the witness share is down")
        &["wsfc:W-Q-20", "wsfc:W-Q-26"], &[(WitnessNotStarted(WitnessKind::FileShare), &[1563]), (ClusterNotFormed, &[1573])];
    OtherOwnersPaused ("every other possible owner that is up is paused") &["wsfc:W-PLC-02", "wsfc:W-NODE-06"];
    AntiAffinityElsewhere ("enforced anti-affinity keeps it off every other node that could own it") &["wsfc:W-PLC-10"];
    ClusterServiceManual ("its Cluster service has the startup type Manual, so Windows does not start it at boot") &["wsfc:W-NODE-03"];
    InstanceDoesNotRun ("SQL Server is not running there, and the cluster does not start it") &["ag:AG-31"];
    NoReplica ("the availability group has no replica there") &["ag:AG-01"];
    SystemLacksPermissions ("NT AUTHORITY\\SYSTEM lacks permissions on the instance (41131)")
        &["ag:AG-90"], &[(SqlServerMessage, &[41131])];
    FailoverModeIsManual ("the replica or the primary has manual failover (41134)")
        &["ag:AG-04", "ag:AG-10"], &[(SqlServerMessage, &[41134])];
    QuorumWasForced ("quorum was forced, so only a forced failover brings it online (41125)")
        &["ag:AG-62"], &[(SqlServerMessage, &[41125])];
    ReplicaIsAsynchronous ("the replica or the primary is asynchronous, so the replica is never synchronized (41142)")
        &["ag:AG-03", "ag:AG-05"], &[(SqlServerMessage, &[41142])];
    ReplicaIsSuspended ("data movement to the replica is suspended (41142)")
        &["ag:AG-05", "ag:AG-07"], &[(SqlServerMessage, &[41142])];
    ReplicaIsNotSynchronized ("the replica is not synchronized (41142)")
        &["ag:AG-05", "ag:AG-12"], &[(SqlServerMessage, &[41142])];
    NoReadySecondary ("no secondary replica is synchronized and can take over (41142)")
        &["ag:AG-50"], &[(SqlServerMessage, &[41142])];
    ReplicaLacksQuorum ("the node of the replica has no quorum (41005)") &["ag:AG-60"], &[(SqlServerMessage, &[41005])];
    NoListenerAddress ("the listener has no address for the subnet of that node (19456)")
        &["ag:AG-80"], &[(SqlServerMessage, &[19456])];
    AlreadyPrimary ("that replica is the primary already") &["ag:AG-50"];
    NoPrimary ("it must be run on the primary replica, and there is none") &["ag:AG-72"];
    AutomaticNeedsSynchronous ("automatic failover needs synchronous commit") &["ag:AG-04"];
    ClusteredInstanceIsManual ("a failover cluster instance can have only manual failover") &["ag:AG-91"];
    TooManyReplicasInMode ("this release of SQL Server allows no more replicas in that mode") &["ag:AG-02"];
    SqlServerSetsOwners ("SQL Server sets the owners of the role again") &["ag:AG-40"];
    ManualFailover ("a DBA fails the availability group over") &["ag:AG-50", "ag:AG-51"];
    PrimaryIsBack ("its primary replica is available") &["ag:AG-13", "ag:AG-92"];
    AutomaticFailover ("it is a synchronized partner with automatic failover") &["ag:AG-10", "ag:AG-14"];
    PlannedFailover ("a planned failover loses no data") &["ag:AG-50"];
    ForcedFailover ("a forced failover loses what it had not received") &["ag:AG-51"];
    ForcedFailoverWithoutLoss ("the failover is forced, but it has every committed transaction") &["ag:AG-52", "ag:AG-63"];
    SecondPrimary ("the old primary goes on in the other cluster, and what it commits will be lost") &["ag:AG-51", "ag:AG-65"];
    SuspendedByForcedFailover ("the failover was forced") &["ag:AG-51", "ag:AG-64"], &[(SqlServerMessage, &[35264])];
    DbaResumes ("a DBA resumes it") &["ag:AG-51"];
    ResumeRollsBack ("a DBA resumes it, which rolls back what only this replica had") &["ag:AG-64"];
    SessionTimeout { after: Millis } ("it was silent for its session timeout ({})", after.human_readable())
        &["ag:AG-06"], &[(SqlServerMessage, &[35206])];
    CatchesUp { time: Millis } ("it needs {} to catch up", time.human_readable()) &["ag:AG-08"];
    HasCaughtUp ("it is synchronous and has caught up") &["ag:AG-05", "ag:AG-08"];
    PrimaryGoesOnAlone ("the primary commits without it") &["ag:AG-06", "ag:AG-11"];
    CommitsAreAsynchronous ("commits do not wait for it") &["ag:AG-03", "ag:AG-07"];
    RequiredSecondaries { required: u8 } ("REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT is {required}") &["ag:AG-09"];
    CatalogWentOffline ("SSISDB went offline with its availability group, and packages do not restart automatically")
        &["ag:AG-110"];
    ReplicaIsOlder ("the replica has an older release of SQL Server, and cannot read the upgraded databases (41142)")
        &["ag:AG-101"], &[(SqlServerMessage, &[41142])];
    DatabaseNotOnline ("one of its databases is not online, and DB_FAILOVER is ON (41653)") &["ag:AG-17"];
    RestartsWithoutEnd ("the cluster restarts it there without end, because it never reaches its restart threshold")
        &["wsfc:W-RST-03"];
    FailsOverWithoutEnd ("its role fails over without end, because it never reaches its failover threshold")
        &["wsfc:W-FO-04"];
    InstanceEnded ("SQL Server has ended") &["ag:AG-20", "observed:O-048"];
    CannotStart { flaw: FlawKind } ("{}", flaw.info().summary) flaw.info().sources;
    WitnessDependency ("the witness cannot have a dependency, and nothing can depend on it (error 5069)") &["wsfc:W-Q-26"];
    RepeatedDependency ("a dependency expression can name each resource only once (error 5003)") &["wsfc:W-DEP-01"];
    NoOtherNodeUp ("no other node is Up to take its roles (error 5050)") &["wsfc:W-DRAIN-01"];
    DrainTargetNotUp ("the target of a drain must be another node that is Up") &["wsfc:W-DRAIN-01"];
    DrainInProgress ("the node is already being drained (error 5962)") &["wsfc:W-DRAIN-01"];
    DatabaseWouldNotStart ("a database there is reverting, initializing or suspect, and would not start") &["ag:AG-51"];
    ResumeIsNotEnough ("a resume there does not end the fault that keeps data from that replica") &["ag:AG-05"];
    ConfigurationFileDenied ("the service account may not read the file") &["tension:T13"];
    SharedVolumeLost ("the Cluster Shared Volume with its databases is not online") &["wsfc:W-DISK-03"];
}

/// Describes how long a resource took to come online, including any disk arbitration.
fn describe_online_time(challenge: Millis, time: TypicalDuration) -> String {
    match challenge {
        Millis::ZERO => describe_duration(time),
        _ => format!("took {} for disk arbitration, then {time}", challenge.human_readable()),
    }
}

fn describe_duration(time: TypicalDuration) -> String {
    format!("{} {time}", if time.varies { "takes" } else { "took" })
}

impl Reason {
    /// Whether this reason leaves a resource Failed only because of its restart policy (`wsfc:W-RST-05`).
    pub fn is_due_to_restart_policy(self) -> bool {
        matches!(self, Reason::RestartsExhausted { .. } | Reason::RetryUsedUp | Reason::AlternativeNotNeeded)
    }

    /// The ids of the Windows events that report this reason for a state change in the situation `trigger`,
    /// such as a failed resource.
    pub(crate) fn events_for_trigger(self, trigger: EventTrigger) -> &'static [u16] {
        self.events().iter().find(|(when, _)| *when == trigger).map_or(&[], |(_, events)| events)
    }

    /// The number of SQL Server's error or message for this reason.
    pub fn sql_error(self) -> Option<u16> {
        self.events_for_trigger(EventTrigger::SqlServerMessage).first().copied()
    }

    /// The type-specific Windows events that say why a resource failed. Event 1069 follows them
    /// (`wsfc:W-GS-02`, `W-DISK-03`).
    pub fn failure_events(self) -> &'static [u16] {
        self.events_for_trigger(EventTrigger::ResourceFailed)
    }
}
