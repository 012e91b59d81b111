//! Events of the Cluster service about roles: online, failover, failback, moves, drains.

use callboard_validator::finding::Grade::Documented;

use super::{Entry, blocks, cluster};

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        id: "M-11",
        title: "a role did not come completely online or offline",
        texts: &["The Cluster service failed to bring clustered role '%1' completely online or offline."],
        codes: &[cluster(1205)],
        cause: "At least one resource of the role failed. If it is SSIS, the service name may be wrong, SSIS may be missing on this node, or a second SSIS resource may already run here.",
        rules: &["SSIS023", "SSIS002", "SSIS009", "SSIS004", "CLU021"],
        fix: "Find the failed resource in the event 1069 just before this one. Fix its cause, then bring the role online.",
        powershell: blocks! {
            "To list the resources of the role", on "any node": [
                "Get-ClusterGroup -Name 'SQL Server (MSSQLSERVER)' | Get-ClusterResource | Format-Table Name, State, OwnerNode",
            ]
        },
        wraps: true,
        ..Entry::of(
            Documented,
            &["ssis:M-11", "ssis:D-03", "ssis:S-02", "ssis:S-05", "wsfc:14", "wsfc:W-GRP-04"],
        )
    },
    Entry {
        id: "event 1633",
        title: "a role did not come completely online or offline (the same as 1205, logged as information)",
        codes: &[cluster(1633)],
        cause: "Information: at least one resource of the role is failed or offline.",
        fix: "Look for event 1069 just before this one. It names a failed resource.",
        wraps: true,
        ..Entry::of(Documented, &["wsfc:14"])
    },
    Entry {
        id: "event 1200",
        title: "the cluster is bringing a role online",
        codes: &[cluster(1200)],
        cause: "Information: event 1201 follows if it succeeds, and 1205 if it fails.",
        fix: "Nothing to do. The time until 1201 is how long the role takes to start.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-GRP-04"])
    },
    Entry {
        id: "event 1201",
        title: "a role is online",
        codes: &[cluster(1201)],
        cause: "Information: the cluster brought the role online. It does not check that services loaded the intended configuration.",
        rules: &["SSIS017", "SSIS018"],
        fix: "After a failover of SSIS, look for events 272, 273 and 274 in the Application log of the new owner node. Their source has the release number, such as SQLISService130.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-GRP-04"])
    },
    Entry {
        id: "event 1203",
        title: "the cluster is taking a role offline, or has done so",
        codes: &[cluster(1203), cluster(1204)],
        cause: "Information: 1203 marks the start, and 1204 the successful end.",
        fix: "Nothing to do after a planned move. If the two are far apart, find the resource that stops slowly (event 1637).",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-GRP-04", "wsfc:W-DEP-07"])
    },
    Entry {
        id: "event 1254",
        title: "a role exceeded its failover threshold and stays failed",
        texts: &["has exceeded its failover threshold"],
        codes: &[cluster(1254), cluster(1634)],
        cause: "The role failed too often within FailoverPeriod (6 hours by default), so the cluster no longer fails it over. The default threshold is the number of nodes minus one. Event 1634 is the same, logged as information.",
        rules: &["CLU005", "CLU004", "SSIS023"],
        fix: "Find the resource in the first event 1069 of the series, and fix its cause. Then bring the role online yourself, which works at any time.",
        powershell: blocks! {
            "To see the settings, where 4294967295 means the default", on "any node": [
                "Get-ClusterGroup -Name 'SQL Server (MSSQLSERVER)' | Format-List FailoverThreshold, FailoverPeriod",
            ]
            "To bring the whole role online after the fix", on "any node": [
                "Start-ClusterGroup -Name 'SQL Server (MSSQLSERVER)'",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-FO-05", "wsfc:W-FO-06"])
    },
    Entry {
        id: "event 1153",
        title: "a role is failing over",
        codes: &[cluster(1153)],
        cause: "Information: the cluster moves the role to another node after a failure. Running packages are not restarted.",
        rules: &["CLU003", "CLU004"],
        fix: "Find the cause just before it: event 1069 for a failed resource, or 1135 for a lost node. Then check that the role came online with the intended configuration.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-FO-02", "ssis:D-02"])
    },
    Entry {
        id: "event 1154",
        title: "a role is failing back to a preferred owner",
        codes: &[cluster(1154)],
        cause: "Information: the role allows failback, and a node higher in its preferred owners is up again. The move causes a short outage.",
        rules: &["CLU006"],
        fix: "If the time was bad, set a failback window or prevent failback.",
        powershell: blocks! {
            "To prevent failback", on "any node": [
                "(Get-ClusterGroup -Name 'SQL Server (MSSQLSERVER)').AutoFailbackType = 0",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-FB-01", "wsfc:W-FB-02"])
    },
    Entry {
        id: "event 1155",
        title: "a pending move did not complete",
        codes: &[cluster(1155)],
        cause: "Warning: a role was waiting to move, and did not move.",
        rules: &["SSIS019"],
        fix: "Check the state and owner node of the role. Move it again, or bring it online where it is.",
        powershell: blocks! {
            "To see the roles", on "any node": [
                "Get-ClusterGroup | Format-Table Name, State, OwnerNode",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14"])
    },
    Entry {
        id: "event 1641",
        title: "a role is moving to another node",
        codes: &[cluster(1641)],
        cause: "Information: the event names the target node. It appears for planned moves, failovers (1153) and failbacks (1154).",
        fix: "Nothing to do. Event 1201 on the target node confirms that the role is online.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-FO-02"])
    },
    Entry {
        id: "event 1674",
        title: "a role changed its state",
        codes: &[cluster(1674)],
        cause: "Information: the state of a role follows its resources. One failed resource makes the role Failed.",
        fix: "Nothing to do.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-GRP-01"])
    },
    Entry {
        id: "event 1251",
        title: "a role was taken offline for one with a higher priority",
        codes: &[cluster(1251)],
        cause: "Warning: the node was short of capacity, usually memory for virtual machines. The cluster tries to start the role again when capacity is free.",
        fix: "Add memory to the nodes, or give the role the priority High.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-START-11"])
    },
    Entry {
        id: "event 1252",
        title: "a resource refused a move",
        codes: &[cluster(1252), cluster(1253)],
        cause: "Warning: the resource is busy, or cannot move in its current state. 1252 is for a move to a named node, which the cluster may retry. 1253 is for a move without a target.",
        fix: "Check the resource and the error code in the event. Then move the role again.",
        powershell: blocks! {
            "To move it to N2, with a short outage", on "any node": [
                "Move-ClusterGroup -Name 'SQL Server (MSSQLSERVER)' -Node 'N2'",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-MOVE-03"])
    },
    Entry {
        id: "event 1639",
        title: "a role stays offline because of anti-affinity",
        codes: &[cluster(1639)],
        cause: "Warning: anti-affinity is enforced, and the node already runs a role of the same class. This often follows the loss of a node.",
        rules: &["CLU003"],
        fix: "Bring another node back, or stop enforcing anti-affinity. Then bring the role online.",
        powershell: blocks! {
            "To stop enforcing it for all roles, and start this one", on "any node": [
                "(Get-Cluster).ClusterEnforcedAntiAffinity = 0",
                "Start-ClusterGroup -Name 'SQL Server (MSSQLSERVER)'",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-PLC-10"])
    },
    Entry {
        id: "event 1640",
        title: "roles with a lower priority are waiting",
        codes: &[cluster(1640)],
        cause: "Information: roles start in order of priority (Windows Server 2012 and later), and those with a higher one are still starting.",
        fix: "Wait. If it takes long, look for a role with a higher priority that stays Pending.",
        powershell: blocks! {
            "To list the roles by priority", on "any node": [
                "Get-ClusterGroup | Sort-Object Priority -Descending | Format-Table Name, Priority, State",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-START-01"])
    },
    Entry {
        id: "event 1648",
        title: "a role waits for the witness",
        codes: &[cluster(1648)],
        cause: "Information: when the cluster starts, the witness comes online before the roles.",
        fix: "If it takes long, find out why the witness is not online. See events 1562 to 1564 for a file share, 1034 to 1038 for a disk, and 1658 or 1659 for a cloud witness.",
        powershell: blocks! {
            "To see the state of the witness", on "a node that is still in the cluster": [
                "(Get-ClusterQuorum).QuorumResource | Format-Table Name, State, OwnerNode",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-START-05"])
    },
    Entry {
        id: "event 1137",
        title: "a drain could not move a role",
        codes: &[cluster(1137), cluster(1677)],
        cause: "The role is still on the node. No other node is a possible owner or has capacity, or a resource refused the move. Event 1137 names the role, and 1677 reports that the drain failed.",
        rules: &["CLU003", "CLU002"],
        fix: "Do not restart the node yet. Give the role a second possible owner, or take it offline on purpose. Fail an availability group over in SQL Server instead. Then drain the node again.",
        powershell: blocks! {
            "To list the possible owners of the resources on N1", on "any node": [
                "Get-ClusterNode -Name 'N1' | Get-ClusterGroup | Get-ClusterResource | Get-ClusterOwnerNode",
            ]
            "To drain again after the fix", on "any node": [
                "if ((Get-ClusterNode -Name 'N1').State -eq 'Paused') { Resume-ClusterNode -Name 'N1' -Failback NoFailback }",
                "Suspend-ClusterNode -Name 'N1' -Drain -Wait",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-DRAIN-02"])
    },
];
