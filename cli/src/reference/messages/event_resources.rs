//! Events of the Cluster service about resources.

use callboard_validator::finding::Grade::Documented;

use super::{Entry, blocks, cluster};

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        id: "event 1069",
        title: "a resource failed",
        texts: &[
            "Cluster resource %1 in clustered role %2 failed",
            "Cluster resource %1 in clustered service or application %2 failed",
        ],
        codes: &[cluster(1069)],
        cause: "The resource in the event failed a health check, or did not come online. Depending on its policies, the cluster restarts it, fails over its role, or leaves it Failed.",
        rules: &["CLU004", "CLU005"],
        fix: "Find the cause in the events just before it: 1040 to 1042 for a service, 1034 to 1038 for a disk, 1049 or 1077 for an IP address, 1230 for a hang. For SQL Server, read its error log.",
        powershell: blocks! {
            "To see the state and restart policy", on "any node": [
                "Get-ClusterResource -Name 'SSIS' | Format-List State, OwnerNode, RestartAction, RestartThreshold, RestartPeriod",
            ]
        },
        wraps: true,
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-HP-05", "wsfc:W-RST-04"])
    },
    Entry {
        id: "event 1635",
        title: "a resource failed (the same as 1069, logged as information)",
        codes: &[cluster(1635)],
        cause: "Information: the resource in the event failed.",
        rules: &["CLU004"],
        fix: "Look for the cause in the events just before it, as for event 1069.",
        wraps: true,
        ..Entry::of(Documented, &["wsfc:14"])
    },
    Entry {
        id: "event 1040",
        title: "a generic service was not found on the node",
        texts: &["could not be brought online %1 during an attempt to open the service"],
        codes: &[cluster(1040)],
        cause: "The service is not installed on this node, or ServiceName of the resource is wrong. It may be the display name, or the name of another release.",
        rules: &["SSIS009", "SSIS002", "SSIS005", "SSIS004", "CLU021"],
        fix: "Correct the service name (SSIS009), install the service (SSIS002), or remove the node from the possible owners (SSIS005). Then bring the resource online.",
        powershell: blocks! {
            "To see the name that the resource uses", on "any node": [
                "Get-ClusterResource -Name 'SSIS' | Get-ClusterParameter -Name ServiceName",
            ]
            "To see the SSIS services of each node", on "any node": [
                "Invoke-Command -ComputerName 'N1', 'N2' { Get-Service -Name 'MsDtsServer*' }",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-GS-02"])
    },
    Entry {
        id: "event 1041",
        title: "a generic service could not be started",
        texts: &["could not be brought online %1 during an attempt to start the service"],
        codes: &[cluster(1041)],
        cause: "The service is installed, but did not start. It may be disabled, or have a wrong password or invalid startup parameters.",
        rules: &["SSIS023", "SSIS035", "SSIS036"],
        fix: "Look for events 7000, 7009 and 7038 in the System log at the same time. Check the account and the startup type of the service on this node.",
        powershell: blocks! {
            "To see both", on "the node that logged the event": [
                r#"Get-CimInstance Win32_Service -Filter "Name LIKE 'MsDtsServer%'" | Format-List Name, StartMode, StartName, State"#,
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-GS-02"])
    },
    Entry {
        id: "event 1042",
        title: "a generic service failed after it had started",
        codes: &[cluster(1042)],
        cause: "The service crashed, or somebody stopped it outside the cluster. A bad configuration file does not cause this in SSIS, which then runs with default settings.",
        fix: "Read the Application log at that time, and events 7031, 7034 and 7036 in the System log. Stop clustered services only through the cluster.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-GS-02", "ssis:3"])
    },
    Entry {
        id: "event 1181",
        title: "the Windows service of a resource failed to start or restart",
        codes: &[cluster(1181), cluster(1182)],
        cause: "The resource cannot come online, because its service did not start (1181), or failed during a restart that applies new parameters (1182).",
        fix: "Read the events of that service in the System log of this node. Fix the cause, then bring the resource online.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-GS-02"])
    },
    Entry {
        id: "event 1024",
        title: "a registry checkpoint could not be restored on this node",
        texts: &["The registry checkpoint for cluster resource %1 could not be restored"],
        codes: &[cluster(1024)],
        cause: "Usually another program has the registry key open. The resource still starts with the node's own values, so SSIS may load the wrong configuration file.",
        rules: &["SSIS018", "SSIS010"],
        fix: "Close that program, such as Registry Editor or a monitoring agent. Then restart the resource and check the values.",
        powershell: blocks! {
            "To list the checkpoints", on "any node": [
                "Get-ClusterCheckpoint -ResourceName 'SSIS' -RegistryCheckpoint",
            ]
            "To restart the resource", on "any node": [
                "Stop-ClusterResource -Name 'SSIS'",
                "Start-ClusterResource -Name 'SSIS'",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-CHK-07"])
    },
    Entry {
        id: "event 1121",
        title: "a crypto checkpoint could not be restored on this node",
        codes: &[cluster(1121)],
        cause: "The cluster could not apply the encrypted settings of the resource to their key container.",
        fix: "Check that the service can use its keys on this node. Then take the resource offline and bring it online.",
        powershell: blocks! {
            "To list the crypto checkpoints", on "any node": [
                "Get-ClusterCheckpoint -CryptoCheckpoint",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-CHK-07"])
    },
    Entry {
        id: "event 1034",
        title: "a clustered disk is missing",
        texts: &["because the associated disk could not be found"],
        codes: &[cluster(1034)],
        cause: "This node cannot see the disk, or the disk was replaced or restored. Everything that depends on it stays offline.",
        rules: &["SSIS007", "SSIS012", "CLU003"],
        fix: "Check zoning, masking and paths for this node, or move the role to a node that sees the disk. For a replaced disk, use Repair on the disk resource in Failover Cluster Manager.",
        powershell: blocks! {
            "To compare the node's disks with the cluster's", on "the node that logged the event": [
                "Get-Disk | Format-Table",
                "Get-ClusterResource | Where-Object ResourceType -EQ 'Physical Disk' | Format-Table Name, State, OwnerNode",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-DISK-03"])
    },
    Entry {
        id: "event 1035",
        title: "a clustered disk could not be mounted",
        codes: &[cluster(1035)],
        cause: "The node sees the disk, but cannot access at least one volume on it. The file system may be damaged.",
        fix: "Read the disk and NTFS errors in the System log, and fix their cause. Then bring the role online.",
        powershell: blocks! {
            "To bring the whole role online after the fix", on "any node": [
                "Start-ClusterGroup -Name 'SQL Server (MSSQLSERVER)'",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-DISK-03"])
    },
    Entry {
        id: "event 1037",
        title: "the file system of a clustered disk may be corrupt",
        codes: &[cluster(1037)],
        cause: "The cluster found signs of damage on the disk. A failover does not help, because the other node gets the same disk.",
        fix: "Check your backups first. Take the resources that use the disk offline, and run chkdsk with the disk in maintenance mode. If the disk does not come online, repair or restore it outside the cluster.",
        powershell: blocks! {
            "To repair a disk that is Online and no longer in use", on "the node that owns it": [
                "Suspend-ClusterResource -Name 'Cluster Disk 3'",
                "chkdsk 'S:' /f",
            ]
            "To end maintenance mode and start the role afterward", on "any node": [
                "Resume-ClusterResource -Name 'Cluster Disk 3'",
                "Start-ClusterGroup -Name 'SQL Server (MSSQLSERVER)'",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-DISK-03", "wsfc:W-RES-14"])
    },
    Entry {
        id: "event 1038",
        title: "the node lost its reservation of a disk",
        texts: &["Ownership of cluster disk %1 has been unexpectedly lost"],
        codes: &[cluster(1038)],
        cause: "The node lost its path to the disk, or another computer took the reservation. The disk resource fails.",
        fix: "Check the storage paths. Check that no other cluster or backup server has access to this LUN.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-DISK-02"])
    },
    Entry {
        id: "event 1066",
        title: "chkdsk is repairing a clustered disk",
        codes: &[cluster(1066)],
        cause: "Warning: a volume is marked as corrupt. The disk, and everything that depends on it, is unavailable until chkdsk ends.",
        fix: "Wait, and do not move the role. Then read the chkdsk log that the event names.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-DISK-03"])
    },
    Entry {
        id: "event 1665",
        title: "a disk is coming online or going offline",
        codes: &[cluster(1665), cluster(1666), cluster(1667), cluster(1668), cluster(1670)],
        cause: "Information: 1665 and 1666 mark the start and the end of coming online, and 1667 and 1668 those of going offline. 1670 reports success, with the time taken.",
        fix: "Nothing to do, unless 1666 or 1668 has an error status or the steps are slow. Then check the storage.",
        powershell: blocks! {
            "To see these events", on "the node that owns the disk": [
                "Get-WinEvent -FilterHashtable @{ LogName = 'Microsoft-Windows-FailoverClustering/Operational'; Id = 1665..1670 } -MaxEvents 50",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-DISK-03"])
    },
    Entry {
        id: "event 1671",
        title: "a clustered disk comes online late, or not at all",
        codes: &[cluster(1669), cluster(1671)],
        cause: "With 1669, the disk took longer than expected. 1671 is a warning that it cannot be brought online, with an error code.",
        rules: &["SSIS007", "SSIS012"],
        fix: "Check the storage, and the disk errors in the System log. Then bring the role online.",
        powershell: blocks! {
            "To bring the whole role online after the fix", on "any node": [
                "Start-ClusterGroup -Name 'SQL Server (MSSQLSERVER)'",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-DISK-03"])
    },
    Entry {
        id: "event 1568",
        title: "the cluster corrected the stale identifier of a disk",
        codes: &[cluster(1568)],
        cause: "The disk has another identifier than the cluster had stored. This is normal after a restore, or with replicated storage.",
        fix: "Nothing to do in those cases. Otherwise check that the resource uses the right disk.",
        powershell: blocks! {
            "To see the identifiers", on "any node": [
                "Get-ClusterResource -Name 'Cluster Disk 3' | Get-ClusterParameter -Name DiskIdGuid, DiskSignature",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-DISK-03"])
    },
    Entry {
        id: "event 1146",
        title: "a resource host process (RHS) ended and is restarted",
        texts: &[
            "Resource Hosting Subsystem (RHS) process was terminated",
            "Resource Hosting Subsystem (RHS) stopped unexpectedly",
            "resource host subsystem (RHS) stopped unexpectedly",
        ],
        codes: &[cluster(1146)],
        cause: "The process crashed, or the cluster ended it because a resource hung (event 1230). Every resource in that process fails with it.",
        rules: &["CLU004"],
        fix: "Find the resource in event 1230 or in the crash report, and fix its cause. If it happens again, give that resource a separate process.",
        powershell: blocks! {
            "To do that, with a restart of the resource and its dependents", on "any node": [
                "(Get-ClusterResource -Name 'SSIS').SeparateMonitor = 1",
                "Stop-ClusterResource -Name 'SSIS'",
                "Start-ClusterResource -Name 'SSIS'",
                "Start-ClusterGroup -Name (Get-ClusterResource -Name 'SSIS').OwnerGroup.Name",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-HP-06", "wsfc:W-HP-07"])
    },
    Entry {
        id: "event 1230",
        title: "a resource or a resource type did not respond in time",
        texts: &[
            "A component on the server did not respond in a timely fashion",
            "either crashed or deadlocked",
        ],
        codes: &[cluster(1230), cluster(1265)],
        cause: "A resource (1230) or a resource type (1265) exceeded DeadlockTimeout, 5 minutes by default. The cluster ends its host process, and every resource in that process fails (1146).",
        rules: &["CLU004"],
        fix: "Find out what it waited for, such as storage, the network or a hung service. Raise DeadlockTimeout only if such a long wait is normal.",
        powershell: blocks! {
            "To see the timeouts in milliseconds", on "any node": [
                "Get-ClusterResource -Name 'SSIS' | Format-List DeadlockTimeout, PendingTimeout, SeparateMonitor",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-HP-06"])
    },
    Entry {
        id: "event 1649",
        title: "a resource took more than a minute to respond to a control code",
        codes: &[cluster(1649)],
        cause: "Information: the resource is very slow, which can be the start of a hang.",
        fix: "Check that resource, especially if event 1230 follows.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-HP-09"])
    },
    Entry {
        id: "event 1237",
        title: "a resource entered or left maintenance mode",
        codes: &[cluster(1237), cluster(1238)],
        cause: "Information: 1237 means on, and 1238 off. In maintenance mode the cluster ignores the health checks of a disk.",
        fix: "Turn maintenance mode off when the work is done.",
        powershell: blocks! {
            "To turn it off", on "any node": [
                "Resume-ClusterResource -Name 'Cluster Disk 3'",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-RES-14"])
    },
    Entry {
        id: "event 1250",
        title: "a virtual machine reports a critical state",
        codes: &[cluster(1250), cluster(1255)],
        cause: "With 1250, a monitored service in the virtual machine is unhealthy, and EmbeddedFailureAction decides what the cluster does. With 1255, a critical network of the virtual machine is unhealthy.",
        fix: "For 1250, check that service in the virtual machine. For 1255, check its virtual switch and the adapters of the node.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-HP-10"])
    },
    Entry {
        id: "event 1637",
        title: "a resource changed its state",
        codes: &[cluster(1637)],
        cause: "Information: the event gives the old and the new state. Read these events in order to see what happened before a failure.",
        fix: "Nothing to do.",
        powershell: blocks! {
            "To see the latest ones", on "the node that owns the resource": [
                "Get-WinEvent -FilterHashtable @{ LogName = 'Microsoft-Windows-FailoverClustering/Operational'; Id = 1637 } -MaxEvents 50",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-RES-02"])
    },
    Entry {
        id: "event 1638",
        title: "a resource reached its restart threshold and stays failed",
        codes: &[cluster(1638)],
        cause: "The resource failed too often within RestartPeriod. Resources that depend on it are offline too. The cluster tries again only after RetryPeriodOnFailure.",
        rules: &["CLU004"],
        fix: "Fix the cause of the failures (see the events 1069 before it). Then bring the role online.",
        powershell: blocks! {
            "To bring the whole role online after the fix", on "any node": [
                "Start-ClusterGroup -Name 'SQL Server (MSSQLSERVER)'",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-RST-05", "wsfc:W-RST-09"])
    },
    Entry {
        id: "event 1071",
        title: "a locked resource refused an operation",
        codes: &[cluster(1071)],
        cause: "Warning: the resource, or one that it depends on, is locked. The cluster refuses to bring it online, take it offline or move it.",
        fix: "Wait until the operation that holds the lock ends, such as a backup. Then try again.",
        powershell: blocks! {
            "To find locked resources, which have an odd StatusInformation", on "any node": [
                "Get-ClusterResource | Format-Table Name, State, StatusInformation",
            ]
        },
        ..Entry::of(Documented, &["wsfc:W-RES-13", "wsfc:W-RES-12"])
    },
];
