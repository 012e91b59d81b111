//! The SSIS service: connecting to it, its configuration, its own events, its start.

use callboard_validator::finding::Grade::{Derived, Documented, Observed};

use super::source::{SCM, SSIS};
use super::{Code, Entry, blocks};

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        id: "M-1",
        title: "Management Studio could not connect to the SSIS service",
        texts: &[
            "Connecting to the Integration Services service on the computer \"%1\" failed with the following error: \"%2\"",
            "Connecting to the Integration Services service on the computer \"%1\" failed: \"%2\"",
        ],
        codes: &[Code::Name("DTS_E_CONNECTTOSERVERFAILED")],
        cause: "The cause is the quoted text at the end of this message.",
        rules: &["SSIS020", "SSIS009", "SSIS030", "SSIS031"],
        fix: "Give the whole message, or only the quoted text, to `callboard explain`.",
        wraps: true,
        ..Entry::of(Documented, &["ssis:M-1"])
    },
    Entry {
        id: "M-7",
        title: "the computer has no service with this name",
        texts: &["The specified service does not exist as an installed service."],
        codes: &[Code::Win32(1060)],
        cause: "SSIS is not installed on the node, or the resource has the wrong ServiceName. MsDtsServer exists only in SQL Server 2005, and later releases add a number. In Management Studio, the message can also mean that its version does not match SSIS.",
        rules: &["SSIS009", "SSIS002", "SSIS005", "CLU021"],
        fix: "Install SSIS on every possible owner. Set ServiceName to the name of the installed service, not its display name. On a client, use the matching Management Studio.",
        powershell: blocks! {
            "To see the SSIS services of each node", on "any node": [
                "Invoke-Command -ComputerName 'N1', 'N2' { Get-Service -Name 'MsDtsServer*' }",
            ]
            "To set that name and start SSIS", on "any node": [
                "Stop-ClusterResource -Name 'SSIS'",
                "Get-ClusterResource -Name 'SSIS' | Set-ClusterParameter -Name ServiceName -Value 'MsDtsServer130'",
                "Start-ClusterResource -Name 'SSIS'",
            ]
        },
        ..Entry::of(Observed, &["ssis:M-7", "ssis:S-05", "ssis:S-02", "ssis:D-10", "ssis:F-05"])
    },
    Entry {
        id: "M-8",
        title: "the server name for SSIS contains an instance name",
        texts: &[
            "Invalid server name '%1'. SSIS service does not support multi-instance, use just server name instead of \"server name\\instance\"",
        ],
        codes: &[Code::Hresult(0xC000_60AB)],
        cause: "SSIS has no instances. SERVER\\INSTANCE is the name of a Database Engine instance.",
        rules: &["SSIS030"],
        fix: "In Management Studio, choose Integration Services and type only the computer name or network name. The instance belongs in ServerName of the SSIS configuration file.",
        ..Entry::of(Documented, &["ssis:M-8", "ssis:D-09"])
    },
    Entry {
        id: "M-9",
        title: "a service did not start, or not in time",
        texts: &["did not respond to the start or control request in a timely fashion"],
        codes: &[Code::Event(SCM, 7000), Code::Event(SCM, 7009), Code::Win32(1053)],
        cause: "Event 7000 gives the reason for any failed start. Event 7009 and error 1053 mean a timeout, after 30 s by default. SSIS can hit it when a firewall drops its certificate revocation checks, which take 15 s each.",
        fix: "Let the firewall reject these requests instead of dropping them, or raise ServicesPipeTimeout. Only in SQL Server 2005 to 2008 R2, <generatePublisherEvidence enabled=\"false\"/> under <runtime> in MsDtsSrvr.exe.config helps too.",
        powershell: blocks! {
            "To give all services 60 s from the next restart of Windows", on "each node": [
                r"reg add 'HKLM\SYSTEM\CurrentControlSet\Control' /v ServicesPipeTimeout /t REG_DWORD /d 60000 /f",
            ]
        },
        ..Entry::of(Observed, &["ssis:M-9", "ssis:F-02"])
    },
    Entry {
        id: "M-13",
        title: "the SSIS service account lacks permissions",
        texts: &[
            "Unable to load DLL 'msdtssrvrutil': Access is denied.",
            "Could not read key from registry",
            "Configuration system failed to initialize",
        ],
        codes: &[Code::Hresult(0x8004_0150), Code::Hresult(0x8007_0005)],
        cause: "The service account was probably changed. The new one needs permissions on the SSIS files, the registry, machine.config and DCOM, on every node.",
        rules: &["SSIS020", "SSIS036"],
        fix: "Set the same account on every node with SQL Server Configuration Manager. Then grant it the missing permissions.",
        powershell: blocks! {
            "To see the account on each node", on "any node": [
                r#"Get-CimInstance Win32_Service -ComputerName 'N1', 'N2' -Filter "Name LIKE 'MsDtsServer%'" | Format-Table SystemName, Name, StartName"#,
            ]
        },
        ..Entry::of(Observed, &["ssis:M-13", "ssis:F-03"])
    },
    Entry {
        id: "event 272",
        title: "SSIS did not find its configuration file, and uses default settings",
        texts: &[
            "Microsoft SSIS Service configuration file does not exist.",
            "Loading with default settings.",
        ],
        codes: &[Code::Event(SSIS, 272)],
        cause: "The path in the registry is wrong, or the disk was not online on this node when SSIS started. The resource is Online, but SSIS looks for a local SQL Server and the node's own package folder.",
        rules: &["SSIS007", "SSIS012", "SSIS017", "SSIS035"],
        fix: "Check the path in the registry entry ServiceConfigFile, and let SSIS depend on the disk with the file. Then restart the resource, because SSIS reads the file only when it starts.",
        powershell: blocks! {
            "To see the path of the file", on "the node that owns SSIS": [
                r"Get-ItemProperty -Path 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile'",
            ]
            "To add a missing dependency on a disk of the same role, and restart SSIS", on "any node": [
                "Stop-ClusterResource -Name 'SSIS'",
                "Add-ClusterResourceDependency -Resource 'SSIS' -Provider 'Cluster Disk 3'",
                "Start-ClusterResource -Name 'SSIS'",
            ]
        },
        ..Entry::of(Documented, &["ssis:M-10", "ssis:S-09", "ssis:S-11"])
    },
    Entry {
        id: "event 273",
        title: "the SSIS configuration file is invalid, so SSIS uses default settings",
        texts: &[
            "Microsoft SSIS Service configuration file is incorrect.",
            "Error reading config file: %1",
            "Loading server with default settings.",
        ],
        codes: &[Code::Event(SSIS, 273)],
        cause: "The file is unreadable, is not well-formed XML, or has an invalid value. Text copied from a web page often causes this. The resource is Online, but SSIS does not show your packages.",
        rules: &["SSIS021"],
        fix: "Find the mistake with `callboard validate MsDtsSrvr.ini.xml`. Correct it, then restart the SSIS resource.",
        powershell: blocks! {
            "To test the XML, which prints nothing if it is well-formed", on "the node that owns SSIS": [
                r"(New-Object Xml.XmlDocument).Load('S:\SSIS\MsDtsSrvr.ini.xml')",
            ]
            "To restart SSIS after the fix", on "any node": [
                "Stop-ClusterResource -Name 'SSIS'",
                "Start-ClusterResource -Name 'SSIS'",
            ]
        },
        ..Entry::of(Documented, &["ssis:M-10", "ssis:F-07"])
    },
    Entry {
        id: "event 274",
        title: "the registry names no configuration file, so SSIS uses its local default file",
        texts: &[
            "Registry setting specifying configuration file does not exist.",
            "Attempting to load default config file.",
        ],
        codes: &[Code::Event(SSIS, 274)],
        cause: "The entry ServiceConfigFile is missing or empty on this node. That is normal on many unchanged installations. It is a problem only if SSIS should read another file, such as one on a shared disk.",
        rules: &["SSIS017", "SSIS010", "SSIS018"],
        fix: "Nothing to do if you use the default file. For clustered SSIS, set the entry on every node, add the registry checkpoint, and restart SSIS. If the checkpoint already exists, follow `callboard explain SSIS018`.",
        powershell: blocks! {
            "To list the checkpoints", on "any node": [
                "Get-ClusterCheckpoint -ResourceName 'SSIS' -RegistryCheckpoint",
            ]
            "To set the entry, add the missing checkpoint and restart SSIS", on "any node": [
                r"$key = 'SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile'",
                "Invoke-Command -ComputerName (Get-ClusterNode).Name -ScriptBlock {",
                r#"    $path = "HKLM:\$using:key""#,
                "    if (-not (Test-Path -Path $path)) { New-Item -Path $path }",
                r"    Set-ItemProperty -Path $path -Name '(default)' -Value 'S:\SSIS\MsDtsSrvr.ini.xml'",
                "}",
                "Add-ClusterCheckpoint -ResourceName 'SSIS' -RegistryCheckpoint $key",
                "Stop-ClusterResource -Name 'SSIS'",
                "Start-ClusterResource -Name 'SSIS'",
            ]
        },
        ..Entry::of(Documented, &["ssis:M-10", "ssis:S-17", "ssis:S-10"])
    },
    Entry {
        id: "event 256",
        title: "the SSIS service is starting",
        codes: &[Code::Event(SSIS, 256)],
        cause: "Information: event 257 follows when it runs. Event 272 or 273 means that it uses default settings, and 274 that it uses its default file.",
        rules: &["SSIS019", "SSIS035"],
        fix: "Nothing to do. If SSIS is clustered and this node does not own it, check that the startup type is Manual.",
        powershell: blocks! {
            "To see the latest SSIS events", on "the node that logged the event": [
                "Get-WinEvent -FilterHashtable @{ LogName = 'Application'; ProviderName = 'SQLISService*' } -MaxEvents 20",
            ]
        },
        ..Entry::of(Documented, &["ssis:3"])
    },
    Entry {
        id: "event 257",
        title: "the SSIS service has started",
        codes: &[Code::Event(SSIS, 257)],
        cause: "Information: the service runs. This does not show that it loaded the intended configuration.",
        rules: &["SSIS017", "SSIS025"],
        fix: "Look for events 272, 273 and 274 at the same time. If there are none, SSIS loaded the file that the registry names.",
        ..Entry::of(Documented, &["ssis:3"])
    },
    Entry {
        id: "event 258",
        title: "the SSIS service is stopping",
        texts: &["Stop all running packages on exit: %1"],
        codes: &[Code::Event(SSIS, 258)],
        cause: "Information: the event says whether SSIS asks running packages to stop. It does not wait for them.",
        fix: "Check which packages were running, because nothing restarts them.",
        ..Entry::of(Documented, &["ssis:3", "ssis:D-02"])
    },
    Entry {
        id: "event 259",
        title: "the SSIS service has stopped",
        codes: &[Code::Event(SSIS, 259)],
        cause: "Information: the service stopped normally.",
        fix: "Nothing to do after a planned stop or a move. Otherwise read the System log at that time.",
        ..Entry::of(Documented, &["ssis:3"])
    },
    Entry {
        id: "event 260",
        title: "the SSIS service failed to start",
        codes: &[Code::Event(SSIS, 260)],
        cause: "The installation is damaged, or the service account is not suitable. A bad configuration file does not cause this.",
        rules: &["SSIS002", "SSIS005", "SSIS036"],
        fix: "Check the account in SQL Server Configuration Manager. If it is right, repair Integration Services on this node with SQL Server setup.",
        ..Entry::of(Documented, &["ssis:3", "ssis:F-03"])
    },
    Entry {
        id: "event 336",
        title: "the SSIS service is stopping a running package",
        codes: &[Code::Event(SSIS, 336)],
        cause: "Somebody stopped the package in Management Studio, or the service is stopping and StopExecutingPackagesOnShutdown is true (the default).",
        fix: "Run the package again if you need it. With checkpoint files, a package can continue where it stopped.",
        ..Entry::of(Documented, &["ssis:3", "ssis:D-02"])
    },
    Entry {
        id: "event 7034",
        title: "a service ended unexpectedly, or changed its state",
        codes: &[Code::Event(SCM, 7034), Code::Event(SCM, 7031), Code::Event(SCM, 7036)],
        cause: "7034 and 7031 mean a crash; with 7031, Windows takes the recovery action of the service. The Cluster service also ends that way when it loses quorum (1177). 7036 is only information, logged when a service starts or stops. The cluster notices a stopped Generic Service at its next health check, within 5 s by default, and logs event 1069.",
        rules: &["CLU004"],
        fix: "After a crash, read the Application log. Stop and start clustered services only through the cluster, not with services.msc or `net stop`.",
        powershell: blocks! {
            "To see the state and restart policy", on "any node": [
                "Get-ClusterResource -Name 'SSIS' | Format-List State, OwnerNode, RestartAction, RestartThreshold, RestartPeriod",
            ]
        },
        ..Entry::of(Derived, &["wsfc:W-GS-04", "wsfc:W-HP-01"])
    },
];
