//! Error codes of Windows and the cluster API.

use callboard_validator::finding::Grade;
use callboard_validator::finding::Grade::Documented;

use super::{Code, Entry, blocks};

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        id: "error 87",
        title: "a parameter is invalid, such as a dependency on another role",
        texts: &["The parameter is incorrect."],
        codes: &[Code::Win32(87), Code::Name("ERROR_INVALID_PARAMETER")],
        cause: "If you were adding a dependency, the two resources are in different roles. A resource can depend only on resources in its own role.",
        rules: &["CLU001", "SSIS008", "SSIS003"],
        fix: "Do without the dependency, or move the resource into the other role. One node must own both roles. Everything that is connected by dependencies moves too, so first remove those that you do not want to move.",
        powershell: blocks! {
            "To move SSIS out of the role ISG, which can interrupt that role", on "any node": [
                "Move-ClusterGroup -Name 'ISG' -Node (Get-ClusterGroup -Name 'SQL Server (MSSQLSERVER)').OwnerNode.Name",
                "Move-ClusterResource -Name 'SSIS' -Group 'SQL Server (MSSQLSERVER)'",
            ]
        },
        ..Entry::of(Documented, &["tension:T1", "wsfc:W-DEP-02", "wsfc:W-GRP-02", "wsfc:W-GRP-06"])
    },
    Entry {
        id: "error 183",
        title: "something already exists, such as a registry checkpoint",
        codes: &[Code::Win32(183), Code::Name("ERROR_ALREADY_EXISTS")],
        cause: "If you were adding a checkpoint, the resource already has one for this key. If you were moving a resource, it is already in that role.",
        rules: &["SSIS018", "SSIS011", "CLU019"],
        fix: "To change a value in a checkpoint, edit it on the owner node while the resource is online. Or remove the checkpoint, set the value on every node, and add the checkpoint again (SSIS018).",
        powershell: blocks! {
            "To list the checkpoints", on "any node": [
                "Get-ClusterCheckpoint -ResourceName 'SSIS' -RegistryCheckpoint",
            ]
        },
        ..Entry::of(Documented, &["wsfc:W-CHK-01", "wsfc:W-CHK-02", "wsfc:W-CHK-04", "ssis:D-06"])
    },
    Entry {
        id: "error 5925",
        title: "this node has no quorum",
        codes: &[Code::Win32(5925)],
        cause: "Too few voting nodes are reachable, or the other side won the arbitration for the witness. The Cluster service stops (event 1177) or cannot form a cluster. The node itself may be healthy.",
        rules: &["CLU007"],
        fix: "Repair the network, or start the missing nodes. This node then rejoins by itself. Do not force quorum while the cluster runs on other nodes.",
        powershell: blocks! {
            "To see the votes, if the cluster still runs on N2", on "any node": [
                "Get-ClusterNode -Cluster 'N2' | Format-Table Name, State, NodeWeight, DynamicWeight",
            ]
        },
        ..Entry::of(Documented, &["wsfc:W-Q-14", "wsfc:W-Q-16", "wsfc:W-NODE-05"])
    },
    Entry {
        id: "stop 0x9E",
        title: "Windows stopped because a cluster process hung",
        codes: &[Code::Bugcheck(0x9E)],
        cause: "The Cluster service or a resource host process did not respond in time, and HangRecoveryAction (3 or 4) stopped the node. 3 is the default up to Windows Server 2016. The other nodes see a crash.",
        rules: &["CLU003"],
        fix: "Look for events 4869, 4870 and 1230, low memory or slow storage before the stop. Have the memory dump analyzed: it shows what the process waited for.",
        powershell: blocks! {
            "To see the settings", on "a node that is still in the cluster": [
                "Get-Cluster | Format-List ClusSvcHangTimeout, HangRecoveryAction",
            ]
        },
        ..Entry::of(Documented, &["wsfc:W-NODE-12"])
    },
    Entry {
        id: "validation: storage",
        title: "cluster validation refuses a disk",
        texts: &[
            "does not support Persistent Reservations",
            "does not support SCSI-3 Persistent Reservations",
            "Disk bus type does not support clustering",
        ],
        cause: "The cluster owns a disk through a SCSI-3 reservation. The storage, its driver, the kind of connection or the virtual machine does not pass reservations on.",
        fix: "Use Fibre Channel, iSCSI or SAS, with reservations enabled and the maker's driver. In Azure, choose a machine size with premium storage.",
        ..Entry::of(Grade::Derived, &["wsfc:W-DISK-01"])
    },
    Entry {
        id: "validation: rights",
        title: "cluster validation cannot administer a node",
        texts: &["You do not have administrative privileges on the server"],
        cause: "Your account is not an administrator there, or the node was not restarted after it joined the domain.",
        fix: "Use a domain account in the local Administrators group of every node, and restart a node that has just joined.",
        ..Entry::of(Grade::Secondary, &["wsfc:W-NODE-03"])
    },
];
