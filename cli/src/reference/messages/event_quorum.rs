//! Events of the Cluster service about quorum and the witness.

use callboard_validator::finding::Grade::Documented;

use super::{Entry, blocks, cluster};

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        id: "event 1177",
        title: "the Cluster service stopped because quorum was lost",
        texts: &["is shutting down because quorum was lost"],
        codes: &[cluster(1177)],
        cause: "This node and those that it can reach no longer have a majority of the votes. All roles on them go offline. The node rejoins by itself when it can reach a majority again.",
        rules: &["CLU007", "CLU009"],
        fix: "Bring back the missing nodes, the network or the witness. Force quorum only as a last resort, when you are sure that the cluster runs nowhere else.",
        powershell: blocks! {
            "To see the votes, if the cluster still runs on N2", on "any node": [
                "Get-ClusterNode -Cluster 'N2' | Format-Table Name, State, NodeWeight, DynamicWeight",
            ]
            "As a last resort, to force quorum", on "the one node that must run the cluster": [
                "Stop-ClusterNode -Name $env:COMPUTERNAME",
                "Start-ClusterNode -Name $env:COMPUTERNAME -FixQuorum",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-NODE-05", "wsfc:W-Q-01", "wsfc:W-RG-07"])
    },
    Entry {
        id: "event 1092",
        title: "the node could not form a cluster",
        codes: &[cluster(1092)],
        cause: "The node found no cluster to join, and failed to form one. The error code in the event gives the reason.",
        rules: &["CLU007"],
        fix: "Look up that code. If votes are missing, start the node that stopped last, and then the others.",
        powershell: blocks! {
            "To start the Cluster service", on "the node that stopped last": [
                "Start-ClusterNode -Name $env:COMPUTERNAME",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-Q-19"])
    },
    Entry {
        id: "event 1561",
        title: "the node's copy of the cluster database is out of date",
        texts: &["does not have the latest copy of cluster configuration data"],
        codes: &[cluster(1561)],
        cause: "The cluster changed while this node was not a member. A file share or cloud witness has no copy of the database, so this node cannot form the cluster.",
        rules: &["CLU007"],
        fix: "Start the node that stopped last. Only if it is permanently lost, force quorum here (see event 1177), which loses the newer changes.",
        powershell: blocks! {
            "To start the Cluster service", on "the node that stopped last": [
                "Start-ClusterNode -Name $env:COMPUTERNAME",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-Q-18"])
    },
    Entry {
        id: "event 1573",
        title: "the node could not form a cluster because the witness is unreachable",
        texts: &["failed to form a cluster. This was because the witness was not accessible"],
        codes: &[cluster(1573)],
        cause: "The node needs the vote of the witness for a majority.",
        rules: &["CLU007", "CLU017"],
        fix: "Bring the witness back, or start more nodes.",
        powershell: blocks! {
            "To test a file share witness with your own permissions", on "the node that logged the event": [
                r"Test-Path -Path '\\FS1\witness'",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-Q-19"])
    },
    Entry {
        id: "event 5398",
        title: "the cluster did not start: not enough votes",
        texts: &["latest copy of cluster configuration data was not available"],
        codes: &[cluster(5398)],
        cause: "The running nodes lack the latest cluster configuration, and a majority of the votes that counted when the cluster stopped. The event lists the nodes with votes.",
        rules: &["CLU007"],
        fix: "Start those nodes, beginning with the one that stopped last.",
        powershell: blocks! {
            "To start the Cluster service", on "each of those nodes itself": [
                "Start-ClusterNode -Name $env:COMPUTERNAME",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-Q-19"])
    },
    Entry {
        id: "event 5396",
        title: "the Cluster service stopped because other nodes were started with forced quorum",
        codes: &[cluster(5396)],
        cause: "Both sides had quorum, and the forced side wins (Windows Server 2012 R2 and later). This node restarts its Cluster service and joins it. The cluster database of the forced side replaces its own.",
        rules: &["CLU007"],
        fix: "Check that this node rejoined, that all roles are online, and whether recent changes are lost.",
        powershell: blocks! {
            "To see the nodes and roles", on "the node that was forced": [
                "Get-ClusterNode | Format-Table Name, State",
                "Get-ClusterGroup | Format-Table Name, State, OwnerNode",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-Q-23", "wsfc:W-Q-21"])
    },
    Entry {
        id: "event 1557",
        title: "the witness could not be updated",
        texts: &["failed to update the cluster configuration data on the witness resource"],
        codes: &[cluster(1557)],
        cause: "The cluster could not write its configuration data to the witness. The witness's vote may be missing at the next failure.",
        rules: &["CLU007", "CLU017"],
        fix: "Check that the witness is online, and that the cluster can write to it.",
        powershell: blocks! {
            "To see the state of the witness", on "a node that is still in the cluster": [
                "(Get-ClusterQuorum).QuorumResource | Format-Table Name, State, OwnerNode",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-Q-20", "wsfc:W-Q-26"])
    },
    Entry {
        id: "event 1558",
        title: "the witness is failing over to another node",
        texts: &["detected a problem with the witness resource"],
        codes: &[cluster(1558)],
        cause: "Warning: the cluster found a problem with the witness, and tries it from another node. The cluster keeps running if it has quorum without the witness.",
        rules: &["CLU007"],
        fix: "Check that the witness is Online again. For the cause, see events 1034 to 1038 for a disk, or 1562 to 1564 for a file share.",
        powershell: blocks! {
            "To see the state of the witness", on "a node that is still in the cluster": [
                "(Get-ClusterQuorum).QuorumResource | Format-Table Name, State, OwnerNode",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-Q-20"])
    },
    Entry {
        id: "event 1559",
        title: "the file share witness is on a node of the cluster",
        codes: &[cluster(1559)],
        cause: "The server with the witness share was just added as a node. If it fails, the cluster loses two votes at once.",
        rules: &["CLU007", "CLU017"],
        fix: "Use a share on a server outside the cluster. If the nodes are in two sites, use a third site.",
        powershell: blocks! {
            "To use a share on which the cluster's computer account has Full Control", on "any node": [
                r"Set-ClusterQuorum -NodeAndFileShareMajority '\\FS1\witness'",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-Q-26"])
    },
    Entry {
        id: "event 1562",
        title: "the file share witness failed",
        texts: &[
            "witness resource %1 failed a periodic health check on file share",
            "failed to arbitrate for the file share",
            "File share witness resource %1 failed to come online",
        ],
        codes: &[cluster(1562), cluster(1563), cluster(1564)],
        cause: "The share failed a health check (1562), did not come online (1563) or failed arbitration (1564). The cluster keeps running if it has quorum without it, but the next failure may stop it. By default it tries the share again every 15 minutes.",
        rules: &["CLU007", "CLU017"],
        fix: "Check that the share is reachable and has free space. The cluster's computer account needs Full Control on the share and its folder. Then bring the witness online.",
        powershell: blocks! {
            "To bring it online", on "a node that is still in the cluster": [
                "Start-ClusterResource -Name (Get-ClusterQuorum).QuorumResource.Name",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-Q-20", "wsfc:W-Q-26"])
    },
    Entry {
        id: "event 1658",
        title: "the cloud witness is unreachable, or rejects the access key",
        codes: &[cluster(1658), cluster(1659)],
        cause: "With 1658, this node cannot reach Azure storage. With 1659, access was denied, usually because the key changed. Microsoft's list of events shows them as 1568 and 1569.",
        rules: &["CLU007", "CLU017"],
        fix: "For 1658, allow port 443 from every node to the storage account, and check the proxy. For 1659, configure the witness with the current key.",
        powershell: blocks! {
            "To set the key, on Windows Server 2016 and later", on "any node": [
                "Set-ClusterQuorum -CloudWitness -AccountName 'contosowitness' -AccessKey (Read-Host -Prompt 'Access key')",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-Q-26"])
    },
];
