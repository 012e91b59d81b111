//! Facts about clustered SSIS that an estate does not describe, so no rule checks them.

use callboard_validator::finding::Grade::{Documented, Observed};

use super::{Code, Entry, blocks};

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        id: "ssis:D-01",
        title: "the SSIS service is not cluster-aware, and does not need to be clustered",
        cause: "SSIS does not fail over by itself. As a Generic Service, the cluster only starts it, stops it and checks that it runs.",
        rules: &["SSIS001", "SSIS032"],
        fix: "Run SSIS on each node outside the cluster, and list all instances in each configuration file. Packages started by dtexec or Agent jobs do not need the service.",
        ..Entry::of(Documented, &["ssis:D-01", "ssis:S-01"])
    },
    Entry {
        id: "ssis:D-02",
        title: "running packages do not restart after a failover",
        cause: "A failover ends running packages, and nothing starts them again. This is also true for the SSISDB catalog in an availability group.",
        rules: &["SSIS001"],
        fix: "Run the packages again. Let long packages write checkpoint files to a place that every node can reach, so that they can continue where they stopped.",
        ..Entry::of(Documented, &["ssis:D-02"])
    },
    Entry {
        id: "ssis:D-10",
        title: "Management Studio must match the release of the SSIS service",
        cause: "Another version of Management Studio looks for a service that is not installed. It fails with \"Class not registered\" or error 1060.",
        rules: &["SSIS022"],
        fix: "Use the version of Management Studio that matches the SQL Server release of the SSIS service.",
        ..Entry::of(Documented, &["ssis:D-10"])
    },
    Entry {
        id: "ssis:D-11",
        title: "the firewall of every node must allow connections to SSIS",
        cause: "DCOM uses TCP port 135 and then a dynamic port. Clients must reach both on every possible owner, and at the IP address of the role.",
        rules: &["SSIS026"],
        fix: "On each node, open TCP 135 and allow MsDtsSrvr.exe. Its path depends on the release.",
        powershell: blocks! {
            "To allow both on domain networks", on "each node": [
                "New-NetFirewallRule -DisplayName 'RPC endpoint mapper' -Profile Domain -Protocol TCP -LocalPort 135 -Action Allow",
                r"$program = 'C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.exe'",
                "New-NetFirewallRule -DisplayName 'SSIS service' -Profile Domain -Program $program -Action Allow",
            ]
        },
        ..Entry::of(Documented, &["ssis:D-11"])
    },
    Entry {
        id: "ssis:D-13",
        title: "database roles control access to the packages in msdb",
        cause: "db_ssisoperator can read and run packages, db_ssisltduser can write its own, and db_ssisadmin can write all. In SQL Server 2005 the names start with db_dts. Only Windows administrators see and stop the running packages of other users.",
        fix: "Add the user or group to one of these roles in msdb.",
        powershell: blocks! {
            "To let a group that has a login read and run packages", on "a computer with sqlcmd, with a sysadmin login": [
                r#"sqlcmd -S 'SQLV1' -E -C -d msdb -Q "EXEC sp_addrolemember N'db_ssisoperator', N'CONTOSO\OPS'""#,
            ]
        },
        ..Entry::of(Documented, &["ssis:D-13"])
    },
    Entry {
        id: "ssis:D-14",
        title: "SSIS can save packages only in an msdb of its own release",
        codes: &[Code::Name("DTS_E_SQLPERSISTENCEVERSION")],
        cause: "The SSIS service and the instance in ServerName belong to different SQL Server releases, so saving a package fails.",
        rules: &["SSIS022", "SSIS015"],
        fix: "Set ServerName to an instance of the same release, or upgrade the older one.",
        ..Entry::of(Documented, &["ssis:D-14"])
    },
    Entry {
        id: "ssis:F-02",
        title: "SSIS starts too slowly when a firewall drops certificate revocation checks",
        cause: "Each dropped check takes 15 s, and Windows waits only 30 s for a service. The resource fails with events 7000 and 7009, and error 1053. A rejected request or a missing route causes no delay.",
        fix: "Let the firewall reject these requests instead of dropping them, or raise ServicesPipeTimeout. Turning off generatePublisherEvidence helps only in SQL Server 2005 to 2008 R2. `callboard explain M-9` has the steps.",
        ..Entry::of(Observed, &["ssis:F-02"])
    },
    Entry {
        id: "ssis:F-04",
        title: "the SQL Server Agent account needs Local Activation for SSIS in DCOM",
        cause: "Without this permission, jobs cause DistributedCOM event 10016. Each node has its own DCOM permissions.",
        rules: &["SSIS020"],
        fix: "On each node, open dcomcnfg > DCOM Config > the SSIS application > Security. Under Launch and Activation Permissions, allow Local Activation for the Agent account.",
        ..Entry::of(Observed, &["ssis:F-04"])
    },
    Entry {
        id: "ssis:F-05",
        title: "a client can connect to itself instead of the remote SSIS service",
        cause: "Some installers around Management Studio 18 registered SSIS COM classes on the client. Since a DCOM change in 2020, Windows then connects locally. The server is not at fault.",
        fix: "Try another client computer. If that works, repair or replace Management Studio on the first one.",
        ..Entry::of(Observed, &["ssis:F-05"])
    },
];
