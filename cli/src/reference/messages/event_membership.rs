//! Events of the Cluster service about nodes: joining, leaving, quarantine, isolation, hangs.

use callboard_validator::finding::Grade::Documented;

use super::{Entry, blocks, cluster};

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        id: "event 1135",
        title: "a node was removed from cluster membership",
        texts: &["was removed from the active failover cluster membership"],
        codes: &[cluster(1135)],
        cause: "The other nodes lost contact with it. It crashed, froze or lost its network, or its Cluster service stopped. Its roles fail over if the remaining nodes have quorum.",
        rules: &["CLU003", "CLU007"],
        fix: "Read the System log of the removed node first. If it kept running, check the network (events 1126 to 1130), its load, and snapshots or backups of its virtual machine. Raise heartbeat thresholds only after that.",
        powershell: blocks! {
            "To see the nodes and the heartbeat settings", on "a node that is still in the cluster": [
                "Get-ClusterNode | Format-Table Name, State",
                "Get-Cluster | Format-List *Subnet*",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-NODE-04", "wsfc:W-HB-02"])
    },
    Entry {
        id: "event 1006",
        title: "the Cluster service stopped because it could not reach every other node",
        texts: &["halted due to incomplete connectivity with other cluster nodes"],
        codes: &[cluster(1006)],
        cause: "All members must reach each other. If some cannot, the cluster removes nodes until the rest can, and it removed this one.",
        rules: &["CLU007"],
        fix: "Repair the network between this node and those that it cannot reach. The node then joins again by itself.",
        powershell: blocks! {
            "To see the interfaces", on "a node that is still in the cluster": [
                "Get-ClusterNetworkInterface | Format-Table Node, Network, State",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-RG-04"])
    },
    Entry {
        id: "event 1061",
        title: "a cluster was formed",
        codes: &[cluster(1061)],
        cause: "Information: this node found no running cluster, and had enough votes to form one.",
        fix: "Nothing to do after a planned start. Otherwise find out why the cluster had stopped.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-NODE-03"])
    },
    Entry {
        id: "event 1062",
        title: "a node joined the cluster",
        codes: &[cluster(1062)],
        cause: "Information: the node found the running cluster and copied its database.",
        rules: &["CLU006"],
        fix: "Nothing to do. Roles that prefer this node may fail back now.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-NODE-03", "wsfc:W-FB-02"])
    },
    Entry {
        id: "event 1063",
        title: "the Cluster service was stopped",
        codes: &[cluster(1063)],
        cause: "Information: an administrator or a shutdown stopped it cleanly.",
        fix: "Nothing to do if it was planned. Otherwise find out who stopped it, and start it again.",
        powershell: blocks! {
            "To start it", on "that node itself": [
                "Start-ClusterNode -Name $env:COMPUTERNAME",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-NODE-07"])
    },
    Entry {
        id: "event 1070",
        title: "a node could not join the cluster",
        codes: &[cluster(1070)],
        cause: "The error code in the event gives the reason.",
        fix: "Look up that code. Check the network, name resolution and the Windows version of the node. Then start the Cluster service again.",
        powershell: blocks! {
            "To copy the last hour of N1's cluster log to the current folder", on "a node that is still in the cluster": [
                "Get-ClusterLog -Node 'N1' -TimeSpan 60 -UseLocalTime -Destination .",
            ]
            "To start the service after the fix", on "the node that could not join": [
                "Start-ClusterNode -Name $env:COMPUTERNAME",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-NODE-03"])
    },
    Entry {
        id: "event 1653",
        title: "a node cannot reach any other node",
        texts: &["failed to join the cluster because it could not communicate over the network"],
        codes: &[cluster(1653)],
        cause: "The node could not join the cluster, because no other node answered on any network.",
        rules: &["CLU007"],
        fix: "Check that the other nodes run, and that firewalls allow port 3343 for both UDP and TCP.",
        powershell: blocks! {
            "To ping another node", on "the node that logged the event": [
                "Test-Connection -ComputerName 'N2' -Count 1",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-NODE-03", "wsfc:W-HB-01"])
    },
    Entry {
        id: "event 1553",
        title: "a node has no network connection",
        texts: &["cluster node has no network connectivity"],
        codes: &[cluster(1553), cluster(1554)],
        cause: "All its network adapters are down or have no address. With 1553 the node cannot join. With 1554 it lost them while running, and its Cluster service stops.",
        rules: &["CLU003"],
        fix: "Check the cables, switch, team and driver. The node can join when an adapter works again.",
        powershell: blocks! {
            "To see the adapters", on "the node that logged the event": [
                "Get-NetAdapter",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-NODE-14"])
    },
    Entry {
        id: "event 1672",
        title: "a node is quarantined",
        texts: &["has been quarantined"],
        codes: &[cluster(1672), cluster(1675), cluster(1676)],
        cause: "By default, a node that leaves the cluster three times in an hour cannot join for 2 hours (Windows Server 2016 and later). The other nodes log 1672, and the node itself 1676. Event 1675 is a refused join.",
        rules: &["CLU003"],
        fix: "Find out why the node keeps leaving (event 1135). Then end the quarantine, or wait until it ends.",
        powershell: blocks! {
            "To end it, on Windows Server 2016 and later", on "the quarantined node itself": [
                "Start-ClusterNode -Name $env:COMPUTERNAME -ClearQuarantine",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-NODE-10"])
    },
    Entry {
        id: "event 1673",
        title: "a node entered or left the isolated state",
        codes: &[cluster(1673), cluster(1680), cluster(1681), cluster(1682)],
        cause: "The node lost contact (1673) or left isolation (1680), on Windows Server 2016 and later. Its virtual machines run unmonitored (1681) for up to 4 minutes by default, until it returns or they fail over (1682). Other roles fail over at once.",
        fix: "Check the network between this node and the others, as for event 1135.",
        powershell: blocks! {
            "To see the nodes, on Windows Server 2016 and later", on "a node that is still in the cluster": [
                "Get-ClusterNode | Format-Table Name, State, StatusInformation",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-NODE-09"])
    },
    Entry {
        id: "event 4869",
        title: "a cluster process does not respond",
        codes: &[cluster(4869), cluster(4870)],
        cause: "The kernel lost contact with the process in the event, usually because the whole node barely responds. 4869 reports it. With 4870, Windows applies HangRecoveryAction, which can end the process or stop the node (0x9E).",
        rules: &["CLU003"],
        fix: "Check that node for low memory, full CPU load, and storage that does not respond.",
        powershell: blocks! {
            "To see the settings", on "a node that is still in the cluster": [
                "Get-Cluster | Format-List ClusSvcHangTimeout, HangRecoveryAction",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-NODE-12"])
    },
    Entry {
        id: "event 5377",
        title: "the Cluster service restarts because an internal operation took too long",
        codes: &[cluster(5377)],
        cause: "The service was ended to recover. Windows starts it again, and the node rejoins by itself.",
        fix: "Check that node for high load, slow storage or a virus scan at that time.",
        powershell: blocks! {
            "To copy the last hour of N1's cluster log to the current folder", on "a node that is still in the cluster": [
                "Get-ClusterLog -Node 'N1' -TimeSpan 60 -UseLocalTime -Destination .",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14"])
    },
];
