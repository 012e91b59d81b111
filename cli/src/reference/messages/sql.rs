//! Errors of SQL Server and its clients.

use callboard_validator::finding::Grade::{Derived, Documented};

use super::source::AUDITING;
use super::{Code, Entry, blocks};

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        id: "M-3",
        title: "double hop: SQL Server sees an anonymous logon instead of the user",
        texts: &[
            "Login failed for user 'NT AUTHORITY\\ANONYMOUS LOGON'",
            "Login failed for user '(null)'",
            "Login failed for user '(null)'. Not associated with a trusted SQL Server connection",
        ],
        codes: &[Code::Sql(18456)],
        cause: "A service between the user and SQL Server (report server, linked server, web site, remoting, SSIS) could not pass on the user's credentials. With SSIS, this happens from a client computer when SSIS and SQL Server are in different roles or on different servers.",
        rules: &["DEL001", "SSIS003", "DEL002"],
        fix: "Register the SPN of that service and let its account delegate to SQL Server, or store credentials in it. Microsoft does not support delegation for SSIS: run Management Studio on the node that owns SSIS, or put SSIS in the role of SQL Server.",
        powershell: blocks! {
            "To see the roles and owner nodes", on "any node": [
                "Get-ClusterResource | Format-Table Name, ResourceType, OwnerGroup, OwnerNode",
            ]
        },
        ..Entry::of(
            Documented,
            &["ssis:M-3", "ssis:S-21", "delegation:D-41", "delegation:D-71", "delegation:10"],
        )
    },
    Entry {
        id: "M-2",
        title: "SSIS cannot reach the SQL Server in its configuration file",
        texts: &[
            "Failed to retrieve data for this request. (Microsoft.SqlServer.SmoEnum)",
            "The SQL Server specified in Integration Services service configuration is not present or is not available. This might occur when there is no default instance of SQL Server on the computer",
            "The SQL Server specified in Integration Services service configuration is not present or is not available",
            "The SQL server specified in SSIS service configuration is not present or is not available",
            "Login Timeout Expired",
            "SQL Server does not exist or access denied",
            "Named Pipes Provider: Could not open a connection to SQL Server [2]. (MsDtsSvr).",
        ],
        codes: &[Code::Win32(2)],
        cause: "SQL Server is offline, or ServerName is wrong. A dot or a node name does not reach a failover cluster instance. After event 272 or 273, SSIS uses the default, which is a dot. If another program times out only now and then, its listener may have an offline address in a second subnet: see `callboard explain MultiSubnetFailover`.",
        rules: &["SSIS015", "SSIS017", "SSIS021", "SSIS006", "SSIS013"],
        fix: "Check that SQL Server is online. In the configuration file, set ServerName to its network name, or to NAME\\INSTANCE for a named instance. Then restart the SSIS resource.",
        powershell: blocks! {
            "To see the path of the file", on "the node that owns SSIS": [
                r"Get-ItemProperty -Path 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile'",
            ]
            "To edit that file, and restart SSIS when you close the editor", on "the node that owns SSIS": [
                r"notepad 'S:\SSIS\MsDtsSrvr.ini.xml' | Out-Null",
                "Stop-ClusterResource -Name 'SSIS'",
                "Start-ClusterResource -Name 'SSIS'",
            ]
        },
        ..Entry::of(Documented, &["ssis:M-2", "ssis:S-15", "ssis:D-15", "delegation:10"])
    },
    Entry {
        id: "multi-subnet timeout",
        title: "some connections to a listener with addresses in several subnets time out",
        texts: &["Connection Timeout Expired"],
        codes: &[Code::Name("MultiSubnetFailover"), Code::Name("RegisterAllProvidersIP")],
        cause: "DNS holds every address of the name, and only one is online. A program that tries them in turn waits for an offline one.",
        fix: "Set MultiSubnetFailover=True in the connection string. Otherwise set RegisterAllProvidersIP to 0 and lower HostRecordTTL, then restart the whole role.",
        powershell: blocks! {
            "To see both settings", on "any node": [
                "Get-ClusterResource -Name 'SQLV1' | Get-ClusterParameter -Name RegisterAllProvidersIP, HostRecordTTL",
            ]
        },
        ..Entry::of(Derived, &["wsfc:W-DEP-06"])
    },
    Entry {
        id: "delegation:D-43",
        title: "SQL Server received the account name, and refused the login",
        texts: &["Login failed for user '%1'"],
        codes: &[Code::Sql(18456)],
        cause: "This is not a double hop. The login is missing, lacks a permission or a database, or has a wrong password. A name such as DOMAIN\\NODE$ means that a service connected under its own account, not as the user.",
        fix: "Read the reason in the SQL Server error log, because clients always see state 1. For SSIS, the user needs a login and one of the SSIS roles in msdb.",
        powershell: blocks! {
            "To see the reasons", on "a computer with sqlcmd, with a sysadmin login": [
                r#"sqlcmd -S 'SQLV1' -E -C -Q "EXEC xp_readerrorlog 0, 1, N'Login failed'""#,
            ]
        },
        ..Entry::of(Derived, &["delegation:D-43", "delegation:D-42", "ssis:D-13"])
    },
    Entry {
        id: "delegation:D-61",
        title: "a Windows logon failed, possibly because of the loopback check",
        texts: &[
            "The login is from an untrusted domain and cannot be used with Integrated authentication.",
            "The login is from an untrusted domain and cannot be used with Windows authentication.",
        ],
        codes: &[Code::Sql(18452), Code::Event(AUDITING, 4625), Code::Name("401.1")],
        cause: "If it fails only from the server itself, Windows refuses NTLM under an alias or network name (loopback check). A wrong password or a missing domain trust gives the same error. Event 4625 is logged for every failed logon.",
        fix: "Check the account and its password first. For the loopback check, register the SPN so that Kerberos works, or add the names to BackConnectionHostNames. The node may need a restart.",
        powershell: blocks! {
            "To add the names and keep the existing ones", on "each node": [
                r"$lsa = 'HKLM:\SYSTEM\CurrentControlSet\Control\Lsa\MSV1_0'",
                "$names = @((Get-ItemProperty $lsa).BackConnectionHostNames) + 'SQLV1', 'SQLV1.contoso.com' | Where-Object { $_ }",
                "Set-ItemProperty $lsa BackConnectionHostNames $names -Type MultiString",
            ]
        },
        ..Entry::of(Documented, &["delegation:D-61", "delegation:D-03", "delegation:10"])
    },
];
