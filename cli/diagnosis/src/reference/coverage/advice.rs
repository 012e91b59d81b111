//! Recommendations from other Microsoft pages on SSIS (ids `D-`) and from practice (ids `F-`). A validation
//! rule or an entry of `callboard explain` covers each.

use super::Advice;

pub(super) const SSIS_RECOMMENDATIONS: &[Advice] = &[
    Advice {
        id: "ssis:D-01",
        says: "The service is neither clustered nor cluster-aware, and can run stand-alone on each node",
    },
    Advice { id: "ssis:D-02", says: "Running packages do not restart after a failover" },
    Advice {
        id: "ssis:D-03",
        says: "If two roles with SSIS run on one node, the second SSIS resource fails",
    },
    Advice {
        id: "ssis:D-04",
        says: "A resource added to the SQL Server role needs its own network name and IP address",
    },
    Advice {
        id: "ssis:D-05",
        says: "An added resource should depend on SQL Server Agent, and Agent should not fail over the role",
    },
    Advice {
        id: "ssis:D-06",
        says: "A registry checkpoint overwrites changes made while its resource is offline",
    },
    Advice { id: "ssis:D-07", says: "The disks of SQL Server should not hold other files or shares" },
    Advice {
        id: "ssis:D-08",
        says: "With UseNetworkName 0, a dot means the node. UseNetworkName 1 needs a dependency on a Network Name",
    },
    Advice { id: "ssis:D-09", says: "Clients must connect to SSIS by a server name without an instance" },
    Advice { id: "ssis:D-10", says: "Management Studio must match the release of the SSIS service" },
    Advice {
        id: "ssis:D-11",
        says: "The firewall must allow TCP 135 and MsDtsSrvr.exe on every node and at the IP address of the role",
    },
    Advice { id: "ssis:D-12", says: "A local account must exist with the same password on every node" },
    Advice { id: "ssis:D-13", says: "Database roles in msdb control who can read and write packages" },
    Advice { id: "ssis:D-14", says: "SSIS can save packages only in an msdb of its own release" },
    Advice { id: "ssis:D-15", says: "A clustered named instance always needs an edited configuration" },
    Advice {
        id: "ssis:D-16",
        says: "Outside the cluster, SSIS should list the same instances on every node",
    },
    Advice { id: "ssis:D-17", says: "Each node that runs SSIS needs a SQL Server license" },
    Advice { id: "ssis:D-18", says: "In SQL Server 2025 the service is deprecated" },
    Advice {
        id: "ssis:F-01",
        says: "A clustered SSIS service should have the startup type Manual on every node",
    },
    Advice { id: "ssis:F-02", says: "Slow certificate checks can make the start of SSIS time out" },
    Advice { id: "ssis:F-03", says: "A new service account needs its permissions on every node" },
    Advice { id: "ssis:F-04", says: "The SQL Server Agent account needs Local Activation for SSIS in DCOM" },
    Advice { id: "ssis:F-05", says: "Some clients turn a remote connection into a local one" },
    Advice { id: "ssis:F-06", says: "One configuration file on a share is a known practice" },
    Advice {
        id: "ssis:F-07",
        says: "Configuration files often contain stray text or pasted HTML, or lack backslashes",
    },
];
