//! Events of the Cluster service about networks, addresses and names.

use callboard_validator::finding::Grade::Documented;

use super::{Code, Entry, blocks, cluster};

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        id: "event 1125",
        title: "a network interface of a node is up",
        codes: &[cluster(1125)],
        cause: "Information: the interface works. Microsoft's list of events wrongly shows the text of 1126 (unreachable) under this number.",
        fix: "Nothing to do. If it repeats, check the adapter, cable and switch.",
        powershell: blocks! {
            "To see the interfaces", on "a node that is still in the cluster": [
                "Get-ClusterNetworkInterface | Format-Table Node, Network, State",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14"])
    },
    Entry {
        id: "event 1126",
        title: "a network interface of a node is unreachable or has failed",
        texts: &[
            "is unreachable by at least one other cluster node",
            "Cluster network interface %1 on network %2 failed",
        ],
        codes: &[cluster(1126), cluster(1127)],
        cause: "With 1126, at least one other node cannot reach the interface. With 1127, the interface itself failed, and clustered IP addresses on it fail too. The node stays a member while another cluster network works.",
        rules: &["CLU003"],
        fix: "Check the adapter, cable, switch port and firewall of the node in the event.",
        powershell: blocks! {
            "To see the interfaces", on "a node that is still in the cluster": [
                "Get-ClusterNetworkInterface | Format-Table Node, Network, State",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-IP-02", "wsfc:W-HB-01"])
    },
    Entry {
        id: "event 1128",
        title: "a cluster network is up",
        codes: &[cluster(1128)],
        cause: "Information: all available nodes on this network can reach each other.",
        fix: "Nothing to do.",
        ..Entry::of(Documented, &["wsfc:14"])
    },
    Entry {
        id: "event 1129",
        title: "a cluster network is partitioned or down",
        texts: &[
            "Cluster network %1 is partitioned",
            "None of the available nodes can communicate using this network",
        ],
        codes: &[cluster(1129), cluster(1130)],
        cause: "With 1129, some nodes cannot reach each other on this network. With 1130, none can. Without a second cluster network, nodes that lack quorum stop.",
        rules: &["CLU007"],
        fix: "Repair the switch or VLAN. Make sure that the nodes have a second network between them.",
        powershell: blocks! {
            "To see the networks", on "a node that is still in the cluster": [
                "Get-ClusterNetwork | Format-Table Name, State, Role, Address",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-HB-01", "wsfc:W-Q-14"])
    },
    Entry {
        id: "event 1569",
        title: "a node reaches the others only on a network that the cluster must not use",
        codes: &[cluster(1569)],
        cause: "The only working network is disabled for cluster use, so the node can lose its membership.",
        rules: &["CLU003"],
        fix: "Repair the cluster networks, or allow cluster communication on this one.",
        powershell: blocks! {
            "To see the networks", on "a node that is still in the cluster": [
                "Get-ClusterNetwork | Format-Table Name, State, Role, Address",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-HB-01"])
    },
    Entry {
        id: "event 1650",
        title: "a connection between two nodes changed, or heartbeats were missed",
        codes: &[cluster(1650)],
        cause: "Information: the text says whether a connection was established, was lost, or missed 40 % of the allowed heartbeats. Event 1135 follows if all connections stay down.",
        fix: "Nothing to do for an established connection. Otherwise check the network and the load of both nodes.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-HB-04"])
    },
    Entry {
        id: "event 1651",
        title: "the state of a network adapter changed",
        codes: &[cluster(1651)],
        cause: "Information: an adapter of the node was connected or disconnected.",
        fix: "Nothing to do, unless events 1126, 1127, 1129 or 1130 appear at the same time.",
        ..Entry::of(Documented, &["wsfc:14"])
    },
    Entry {
        id: "event 1045",
        title: "an IP address has no matching network interface on the node",
        texts: &["No matching network interface found for resource"],
        codes: &[cluster(1045)],
        cause: "Warning: no adapter of this node is in the subnet of the address. In a multi-subnet cluster, this is normal for the address of the other subnet.",
        rules: &["CLU003"],
        fix: "Nothing to do if the network name is Online. Otherwise check the node's network, and that the name depends on its addresses with OR.",
        powershell: blocks! {
            "To list the addresses and their networks", on "any node": [
                "Get-ClusterResource | Where-Object ResourceType -EQ 'IP Address' | Get-ClusterParameter -Name Address, Network",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-IP-01", "wsfc:W-DEP-06"])
    },
    Entry {
        id: "event 1047",
        title: "an IP address or its subnet mask is invalid",
        texts: &[
            "cannot be brought online because the address value is invalid",
            "cannot be brought online because the subnet mask value is invalid",
        ],
        codes: &[cluster(1046), cluster(1047)],
        cause: "1046: the subnet mask of an IP Address resource is invalid. 1047: its address is.",
        rules: &["CLU031"],
        fix: "Give the resource a free host address of its network, and the mask of that network.",
        powershell: blocks! {
            "To see the address and the mask", on "any node": [
                "Get-ClusterResource -Name 'SQL IP' | Get-ClusterParameter -Name Address, SubnetMask, Network",
            ]
        },
        ..Entry::of(Documented, &["wsfc:W-IP-01"])
    },
    Entry {
        id: "event 1049",
        title: "an IP address is already in use",
        texts: &["cannot be brought online because a duplicate IP address"],
        codes: &[cluster(1049)],
        cause: "Another computer has the same address, so the resource cannot come online.",
        rules: &["CLU032"],
        fix: "Find that computer and free the address, or give the resource another one.",
        powershell: blocks! {
            "To see the MAC address of that computer", on "a node in the same subnet": [
                "Test-Connection -ComputerName '192.0.2.20' -Count 1 -Quiet",
                "Get-NetNeighbor -IPAddress '192.0.2.20'",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-IP-01"])
    },
    Entry {
        id: "event 1077",
        title: "the health check of an IP address failed",
        texts: &["Health check for IP interface %1 failed"],
        codes: &[cluster(1077)],
        cause: "The adapter or its network failed. The cluster restarts the address, and may fail over its role.",
        rules: &["CLU004"],
        fix: "Check the adapter of the node that logged it, and look for events 1126 and 1127.",
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-IP-02"])
    },
    Entry {
        id: "event 1223",
        title: "an IP address has no cluster network that clients can use",
        texts: &["is not configured to allow client access"],
        codes: &[cluster(1223), cluster(1360)],
        cause: "With 1223, the network does not allow client access. With 1360, no cluster network matches the Network or Address property of the resource.",
        fix: "For 1223, allow clients on that network. For 1360, correct the network, address or mask of the resource. Then bring the role online.",
        powershell: blocks! {
            "To see the networks", on "a node that is still in the cluster": [
                "Get-ClusterNetwork | Format-Table Name, State, Role, Address",
            ]
            "To allow clients on a network and start the role", on "any node": [
                "(Get-ClusterNetwork -Name 'Cluster Network 1').Role = 3",
                "Start-ClusterGroup -Name 'SQL Server (MSSQLSERVER)'",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-IP-01"])
    },
    Entry {
        id: "event 1196",
        title: "a network name could not be registered in DNS",
        texts: &["failed registration of one or more associated DNS", "failed to register DNS name"],
        codes: &[cluster(1196), cluster(1119)],
        cause: "The DNS server is unreachable or refused the update. The name normally stays Online, but clients may get an old address or none. 1196 is logged as an error, and 1119 as a warning.",
        fix: "Check the DNS servers of the adapter, and that the cluster's computer objects can update the record. Then register the name again.",
        powershell: blocks! {
            "To register it without an outage, and look it up", on "any node": [
                "Get-ClusterResource -Name 'SQL Network Name (SQLV1)' | Update-ClusterNetworkNameResource",
                "Resolve-DnsName -Name 'SQLV1'",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-NN-01"])
    },
    Entry {
        id: "event 1211",
        title: "a network name found no writable domain controller",
        texts: &["Attempt to locate a writeable domain controller"],
        codes: &[cluster(1211), cluster(1212)],
        cause: "The cluster must create or update the computer object of the name. The name stays offline, and so does everything that depends on it.",
        fix: "Make a writable domain controller reachable from this node. Then bring the role online.",
        powershell: blocks! {
            "To look for one", on "the node that logged the event": [
                "nltest '/dsgetdc:contoso.com' /writable",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-NN-01"])
    },
    Entry {
        id: "event 1193",
        title: "the cluster could not create the computer object of a network name",
        texts: &[
            "failed to create its associated computer object",
            "The WSFC cluster could not bring the Network Name resource with DNS name",
        ],
        codes: &[cluster(1193), cluster(1194), Code::Sql(19471)],
        cause: "Usually the cluster name object (CNO) lacks permission in its organizational unit. The object may also exist already, or the quota for computer objects may be reached.",
        fix: "Grant the CNO the permission Create Computer Objects there. Or create the object yourself, disable it, and grant the CNO Full Control on it. Then bring the name online.",
        ..Entry::of(Documented, &["wsfc:W-NN-01"])
    },
    Entry {
        id: "event 1050",
        title: "a network name has an error",
        codes: &[cluster(1050), cluster(1051), cluster(1052), cluster(1207), cluster(1228)],
        cause: "1050: a node has the same name. 1051: its IP addresses have neither a DNS server nor NetBIOS. 1052: Windows could not add the name. 1207: its computer object could not be updated. 1228: the name could not be enabled on this node.",
        rules: &["CLU001", "CLU034"],
        fix: "For 1050, choose another name. For 1051, check the DNS servers of the adapter. Otherwise read the error code, and check that the computer object is enabled and that the cluster has Full Control on it.",
        powershell: blocks! {
            "To see the computer object", on "a computer with the ActiveDirectory module": [
                "Get-ADComputer -Identity 'SQLV1' -Properties whenChanged, PasswordLastSet",
            ]
        },
        ..Entry::of(Documented, &["wsfc:14", "wsfc:W-NN-01"])
    },
];
