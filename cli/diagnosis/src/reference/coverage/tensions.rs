//! The conflicts in Microsoft's page on clustering SSIS, and how callboard resolves them.

use super::PageConflict;

pub(super) const SSIS_PAGE_CONTRADICTIONS: &[PageConflict] = &[
    PageConflict {
        id: "tension:T1",
        says: "Step B7 needs SQL Server online before SSIS, but Windows rejects a dependency between roles (error 87)",
        decided: "SSIS008 reports such a dependency as an error, and separate roles as a warning",
    },
    PageConflict {
        id: "tension:T2",
        says: "Step C3 names the SQL Server in the same role, but a separate role has none",
        decided: "callboard uses the SQL Server of the estate, and SSIS015 reports that assumption",
    },
    PageConflict {
        id: "tension:T3",
        says: "The page is tagged SQL Server 2016, but uses the names of 2008 (100) and 2005 (MsDtsServer)",
        decided: "each release has a profile, and seed-strict has the names of the page; SSIS022 says which one fits",
    },
    PageConflict {
        id: "tension:T4",
        says: "The procedure adds the checkpoint first, then changes the value while the resource is offline",
        decided: "SSIS018 reports that the change is lost; you can still simulate that order",
    },
    PageConflict {
        id: "tension:T5",
        says: "Row 2 of the table assumes that the roles stay on different nodes",
        decided: "CLU008 and `compare` say which failure puts them on one node",
    },
    PageConflict {
        id: "tension:T6",
        says: "Row 4 of the table is true only with the right dependencies and restart policy",
        decided: "CLU004 and SSIS006 check these conditions, and `compare` shows which are met",
    },
    PageConflict {
        id: "tension:T7",
        says: "The overview asks for changes on each node, but the steps change one file and one value",
        decided: "SSIS018 compares the value of every node with the checkpoint",
    },
    PageConflict {
        id: "tension:T8",
        says: "Row 1 of the table says that clients can manage packages, but DCOM can block them",
        decided: "callboard checks the connection and the access to packages separately",
    },
    PageConflict {
        id: "tension:T9",
        says: "List Folders and Write do not include reading a package",
        decided: "SSIS014 reports a missing Read as a warning",
    },
    PageConflict {
        id: "tension:T10",
        says: "Two roles count as two servers, even while one node owns both",
        decided: "callboard reports a double hop, and notes that the roles share a node",
    },
    PageConflict {
        id: "tension:T11",
        says: "A node runs only one SSIS service of a release, so two roles with SSIS can conflict",
        decided: "SSIS023 reports two SSIS resources that share a possible owner",
    },
    PageConflict {
        id: "tension:T12",
        says: "Running packages do not restart after a failover",
        decided: "every run lists the packages that were interrupted",
    },
    PageConflict {
        id: "tension:T13",
        says: "SSIS starts with default settings if it cannot read its configuration file",
        decided: "SSIS021 checks the file, and a run shows the state Online (wrong configuration)",
    },
    PageConflict {
        id: "tension:T14",
        says: "SSIS reads its configuration file and its registry entry only when it starts",
        decided: "SSIS025 reports a change without a restart",
    },
    PageConflict {
        id: "tension:T15",
        says: "The page does not make clear whether ServiceConfigFile is a registry key or a value",
        decided: "callboard reads both, and SSIS011 reports a checkpoint that names a value",
    },
    PageConflict {
        id: "tension:T16",
        says: "Another Microsoft page asks for a network name, an IP address and a dependency on Agent, which the procedure omits",
        decided: "SSIS027 and SSIS028 give this as advice",
    },
];
