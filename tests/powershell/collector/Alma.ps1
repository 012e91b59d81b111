# Dot-source this file to stand on a node of the made-up cluster ALMA (tests/fixtures/exports) without Windows:
#   . ./Alma.ps1; Start-Alma ALMA2; & collect.ps1
# The stand-in for the FailoverClusters module answers the cluster cmdlets, WMI and the registry. This file adds what it lacks:
# settings that the exports leave out, disks, services, rights, the domain.
$standIn = Join-Path $PSScriptRoot 'mock/FailoverClusters'
$exports = Join-Path $PSScriptRoot '../../fixtures/exports'

$Alma = @{
    Disk     = Join-Path ([IO.Path]::GetTempPath()) "alma-$PID"     # what S: holds
    Volumes  = @{ 'Cluster Disk 1' = 'R:'; 'Cluster Disk 2' = 'S:'; 'Cluster Disk 3' = 'F:'; 'Cluster Disk 4' = 'M:' }
    Xml      = @'
<?xml version="1.0" encoding="utf-8"?>
<DtsServiceConfiguration xmlns:xsd="http://www.w3.org/2001/XMLSchema" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
  <StopExecutingPackagesOnShutdown>true</StopExecutingPackagesOnShutdown>
  <TopLevelFolders>
    <Folder xsi:type="SqlServerFolder">
      <Name>MSDB</Name>
      <ServerName>SQLB\SALES</ServerName>
    </Folder>
    <Folder xsi:type="FileSystemFolder">
      <Name>File System</Name>
      <StorePath>S:\Packages</StorePath>
    </Folder>
  </TopLevelFolders>
</DtsServiceConfiguration>
'@ -replace "`r?`n", "`r`n"
    Services = @'
Name,State,StartMode,StartName
ClusSvc,Running,Auto,LocalSystem
MsDtsServer150,Running,Manual,ALMA\svc-ssis
MSSQL$ORD,Running,Auto,ALMA\svc-sql
MSSQL$SALES,Running,Manual,ALMA\svc-sql
MSSQLSERVER,Stopped,Manual,ALMA\svc-sql
Spooler,Running,Auto,LocalSystem
SQLAgent$ORD,Running,Auto,ALMA\svc-sql
SQLAgent$SALES,Running,Manual,ALMA\svc-sql
SQLBrowser,Running,Auto,NT AUTHORITY\LOCALSERVICE
SQLSERVERAGENT,Stopped,Manual,ALMA\svc-sql
SQLTELEMETRY,Stopped,Manual,NT Service\SQLTELEMETRY
'@ | ConvertFrom-Csv
    # LaunchPermission of SSIS: full for Administrators and for the group with the last part 1301.
    Launch   = [Convert]::FromHexString('01000480580000006800000000000000140000000200440002000000000018001F000000010200000000000520000000200200000000' +
        '24001F000000010500000000000515000000C7353A428E6B748455A1AEC61505000001020000000000052000000020020000010200000000000520000000200200' + '00')
    # As tests/fixtures/exports/accounts.ldf has them, and the node itself.
    Accounts = @{
        'svc-sql'  = @{
            objectsid = 'AQUAAAAAAAUVAAAAxzU6Qo5rdIRVoa7GTwQAAA=='; useraccountcontrol = 512
            serviceprincipalname = 'MSSQLSvc/SQLA.alma.example', 'MSSQLSvc/SQLA.alma.example:1433', 'MSSQLSvc/SQLB.alma.example:SALES',
                'MSSQLSvc/SQLB.alma.example:50123', 'MSSQLSvc/ORDLSN.alma.example:1433'
            'msds-allowedtoactonbehalfofotheridentity' = 'AQAEgBQAAAAAAAAAAAAAACQAAAABAgAAAAAABSAAAAAgAgAABAAsAAEAAAAAACQA/wEPAAEFAAAAAAAFFQAAAMc1OkKOa3SEVaGuxlEEAAA='
        }
        'svc-ssis' = @{
            objectsid = 'AQUAAAAAAAUVAAAAxzU6Qo5rdIRVoa7GUAQAAA=='; useraccountcontrol = 16777728; serviceprincipalname = 'RPCSS/SQLB.alma.example'
            'msds-allowedtodelegateto' = 'MSSQLSvc/SQLB.alma.example:SALES', 'MSSQLSvc/SQLB.alma.example:50123'
        }
        'ALMA2$'   = @{ objectsid = 'AQUAAAAAAAUVAAAAxzU6Qo5rdIRVoa7GsgQAAA=='; useraccountcontrol = 4096; serviceprincipalname = 'HOST/ALMA2', 'HOST/ALMA2.alma.example' }
    }
}

function Set-Registry([string]$Key, [string]$Name, $Value) {
    if (-not (Test-Path $Key)) { $null = New-Item -Path $Key -Force }
    Set-ItemProperty -Path $Key -Name $Name -Value $Value
}

# The drive S: is there only where the role SQL Server (SALES) runs: on ALMA2.
function Start-Alma([string]$Node = 'ALMA2') {
    Remove-Module FailoverClusters -ErrorAction Ignore
    $env:CALLBOARD_CLUSTER = $exports
    $env:COMPUTERNAME = $Node
    $env:USERDOMAIN = 'ALMA'
    Import-Module $standIn -Force -Global -DisableNameChecking -WarningAction SilentlyContinue

    # What a cluster of Windows Server 2019 has, and the exports leave out.
    $cluster = Get-Cluster
    $more = @{
        CrossSiteDelay = 1000; CrossSiteThreshold = 20; ClusSvcRegroupTickInMilliseconds = 300; ClusSvcRegroupStageTimeout = 5; ClusSvcHangTimeout = 60
        HangRecoveryAction = 6; RequestReplyTimeout = 60; QuorumArbitrationTimeMax = 20; WitnessRestartInterval = 15; WitnessDynamicWeight = 1; ResiliencyLevel = 2
        ResiliencyDefaultPeriod = 240; QuarantineThreshold = 3; QuarantineDuration = 7200; DrainOnShutdown = 1; ShutdownTimeoutInMinutes = 20
        ClusterGroupWaitDelay = 120; GroupDependencyTimeout = 600
    }
    foreach ($name in $more.Keys) { $cluster.$name = $more[$name] }
    foreach ($group in Get-ClusterGroup) { $group.DefaultOwner = [uint32]::MaxValue; $group.ResiliencyPeriod = 240 }
    foreach ($resource in Get-ClusterResource) { $resource.EmbeddedFailureAction = 2 }
    foreach ($type in Get-ClusterResourceType) { $type.LooksAlivePollInterval = 5000; $type.IsAlivePollInterval = 60000; $type.DeadlockTimeout = 300000 }

    Set-Registry 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile' '(default)' 'S:\SSIS\MsDtsSrvr.ini.xml'
    Set-Registry 'HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion' CurrentBuildNumber '17763'
    Set-Registry 'HKLM:\SOFTWARE\Wow6432Node\Microsoft\Windows' Version '6.3'
    Set-Registry 'HKLM:\SOFTWARE\Classes\AppID\{A1A00000-0000-4000-8000-000000000001}' '(default)' 'Another application'
    $ssis = 'HKLM:\SOFTWARE\Classes\AppID\{A1A00000-0000-4000-8000-000000000002}'
    Set-Registry $ssis '(default)' 'Microsoft SQL Server Integration Services 15.0'
    Set-Registry $ssis LaunchPermission $Alma.Launch

    Remove-PSDrive S -ErrorAction Ignore
    if ($Node -eq 'ALMA2') {
        $null = New-Item -ItemType Directory -Force "$($Alma.Disk)/SSIS", "$($Alma.Disk)/Packages"
        [IO.File]::WriteAllText("$($Alma.Disk)/SSIS/MsDtsSrvr.ini.xml", $Alma.Xml)
        $null = New-PSDrive -Name S -PSProvider FileSystem -Root $Alma.Disk -Scope Global
    }
}

# ---- commands that PowerShell on Linux lacks, or has in another form than Windows PowerShell ----
function Get-CimInstance([string]$Namespace, [string]$ClassName) {
    if ($ClassName -eq 'Win32_Service') { $Alma.Services }
    elseif ($ClassName -notin 'Win32_SystemEnclosure', 'Win32_BIOS') { CimCmdlets\Get-CimInstance @PSBoundParameters }
}
function Get-CimAssociatedInstance($InputObject, [string]$ResultClassName) {
    if ($Alma.Volumes[$InputObject.Name]) { [pscustomobject]@{ Path = $Alma.Volumes[$InputObject.Name]; MountPoints = @(); FileSystem = 'NTFS'; TotalSize = 102272 } }
}
function Get-ClusterFaultDomain { Get-ClusterNode | ForEach-Object { [pscustomobject]@{ Name = $_.Name; Type = 'Node'; ParentName = '' } } }
function Get-ClusterGroupSet { }
function Get-Content([string[]]$Path, [string]$LiteralPath, [string]$Encoding, [long]$ReadCount, [switch]$Raw) {
    if ($Encoding -ne 'Byte') { return Microsoft.PowerShell.Management\Get-Content @PSBoundParameters }
    , [IO.File]::ReadAllBytes((Convert-Path -LiteralPath $LiteralPath))
}
function Get-Acl([string]$LiteralPath) {
    $rules = @{ IdentityReference = 'BUILTIN\Administrators'; FileSystemRights = 'FullControl' }, @{ IdentityReference = 'ALMA\SSIS Operators'; FileSystemRights = 'Write, ReadAndExecute, Synchronize' }
    [pscustomobject]@{ Access = $rules | ForEach-Object { [pscustomobject]($_ + @{ AccessControlType = 'Allow' }) } }
}
function New-Object([string]$TypeName, [object[]]$ArgumentList, $Property) {
    if ($TypeName -ne 'System.DirectoryServices.DirectorySearcher') { return Microsoft.PowerShell.Utility\New-Object @PSBoundParameters }
    # A search in the domain. Values come in collections, binary ones as bytes, and only those that were asked for.
    if ($ArgumentList.Count -ne 2 -or $ArgumentList[1] -isnot [string[]]) { throw 'Only named attributes may be asked for.' }
    $name = $ArgumentList[0] -replace '^\(sAMAccountName=|\)$'
    $result = $null
    if ($Alma.Accounts[$name]) {
        $kind = if ($name -like '*$') { 'computer' }
        $all = @{ samaccountname = $name; objectclass = @('top', 'person', 'organizationalPerson', 'user') + $kind } + $Alma.Accounts[$name]
        $values = @{}
        foreach ($attribute in $ArgumentList[1] | Where-Object { $all[$_] }) {
            $values[$attribute] = [Collections.ArrayList]@()
            foreach ($value in $all[$attribute]) {
                if ($attribute -in 'objectsid', 'msds-allowedtoactonbehalfofotheridentity') { $value = [Convert]::FromBase64String($value) }
                $null = $values[$attribute].Add($value)
            }
        }
        $result = [pscustomobject]@{ Properties = $values }
    }
    [pscustomobject]@{ Result = $result } | Add-Member -MemberType ScriptMethod -Name FindOne -Value { $this.Result } -PassThru
}
