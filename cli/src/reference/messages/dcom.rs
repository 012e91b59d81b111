//! Connecting to the SSIS service: DCOM and RPC.

use callboard_validator::finding::Grade::{Documented, Observed};

use super::source::DCOM;
use super::{Code, Entry, blocks};

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        id: "M-4",
        title: "the user has no DCOM access to the SSIS service",
        texts: &["Access is denied."],
        codes: &[Code::Hresult(0x8007_0005), Code::Name("DTS_E_CONNECTTOSERVERFAILED_ACCESSDENIED")],
        cause: "If it appears when you connect to SSIS, the user lacks DCOM permissions on the owner node. It is not a double hop. If it appears when you list or save packages, the user lacks permissions on the package folder (SSIS014).",
        rules: &["SSIS020", "SSIS013", "SSIS014", "SSIS031"],
        fix: "Do both on every node: add the users to the group Distributed COM Users, and grant them launch, activation and access permissions for SSIS in dcomcnfg. Then restart SSIS. `callboard explain SSIS020` has the steps.",
        powershell: blocks! {
            "To add them to the group", on "any node": [
                r"Invoke-Command -ComputerName 'N1', 'N2' { net localgroup 'Distributed COM Users' 'CONTOSO\OPS' /add }",
            ]
            "To restart SSIS after you grant the permissions in dcomcnfg", on "any node": [
                "Stop-ClusterResource -Name 'SSIS'",
                "Start-ClusterResource -Name 'SSIS'",
            ]
        },
        ..Entry::of(Documented, &["ssis:M-4", "ssis:S-20", "ssis:S-14", "delegation:D-54", "delegation:10"])
    },
    Entry {
        id: "M-5",
        title: "no server answers at this name",
        texts: &["The RPC server is unavailable."],
        codes: &[Code::Hresult(0x8007_06BA)],
        cause: "The name is mistyped, the node or the network name is offline, or a firewall blocks the connection. DCOM needs TCP port 135 and a dynamic RPC port.",
        rules: &["CLU003", "SSIS019", "SSIS026"],
        fix: "Check the name, and that the role is Online. In the firewall of every node, open TCP 135 and allow MsDtsSrvr.exe.",
        powershell: blocks! {
            "To see the roles", on "any node": [
                "Get-ClusterGroup | Format-Table Name, State, OwnerNode",
            ]
            "To test the port, in Windows 8.1 or Windows Server 2012 R2 and later", on "the client computer": [
                "Test-NetConnection -ComputerName 'SSISV' -Port 135",
            ]
        },
        ..Entry::of(Documented, &["ssis:M-5", "ssis:D-11", "delegation:10"])
    },
    Entry {
        id: "M-6",
        title: "Management Studio does not match the release of the SSIS service",
        texts: &["Class not registered"],
        codes: &[Code::Hresult(0x8004_0154)],
        cause: "Each SSIS release has its own DCOM class, and Management Studio asks for one that is not installed. If a running package reports this instead, an OLE DB provider is usually missing on that node.",
        rules: &["SSIS022"],
        fix: "Use the version of Management Studio that matches the SQL Server release of the SSIS service.",
        powershell: blocks! {
            "To see the SSIS services of each node", on "any node": [
                "Invoke-Command -ComputerName 'N1', 'N2' { Get-Service -Name 'MsDtsServer*' }",
            ]
        },
        ..Entry::of(Documented, &["ssis:M-6", "ssis:D-10"])
    },
    Entry {
        id: "M-12",
        title: "an account cannot activate a DCOM application, such as SSIS",
        texts: &[
            "CLSID {46063B1E-BE4A-4014-8755-5B377CD462FC}",
            "APPID {FAAFC69C-F4ED-4CCA-8849-7B882279EDBE}",
            "CLSID {FDC3723D-1588-4BA3-92D4-42C430735D7D}",
            "APPID {83B33982-693D-4824-B42E-7196AE61BB05}",
        ],
        codes: &[Code::Event(DCOM, 10016)],
        cause: "Event 10016 is often harmless. If it names SSIS, the SQL Server Agent account usually lacks Local Activation. The first CLSID and APPID below are SSIS 2008 and 2008 R2, and the second pair is SSIS 2012.",
        rules: &["SSIS020"],
        fix: "Ignore it unless something fails at the same time. For SSIS, open dcomcnfg > DCOM Config > the application > Security on each node. Allow Local Launch and Local Activation for the account, then restart SSIS.",
        ..Entry::of(Observed, &["ssis:M-12", "ssis:F-04", "ssis:2"])
    },
];
