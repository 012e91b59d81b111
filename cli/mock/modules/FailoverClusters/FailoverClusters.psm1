# The cmdlets of a failover cluster, answered by `callboard serve`. Importing the module again starts the cluster again.
#   CALLBOARD_CLUSTER   an estate, or the exports of a cluster
#   CALLBOARD_STATE     a file that keeps what happens, for other processes
#   CALLBOARD_SPARE     an estate whose further nodes and disks can be added
#   CALLBOARD_SESSION   "deserialized" as in PowerShell 7 on a real node, or "not-elevated"
#   CALLBOARD_PROGRAM   callboard, if it is neither on the PATH nor where it was when it wrote this module
#   CALLBOARD_CATCH_UP  the seconds in which a replica catches up
#   CALLBOARD_SQL_DELAY  the seconds in which a replica connects after JOIN, and a database recovers after a failover
#   CALLBOARD_SQL_ENCRYPTION  "required" refuses a SqlConnection without Encrypt and TrustServerCertificate
#   CALLBOARD_SQL_FAULTS  faults of instances, such as "N2=stays-stopped,N3=no-login"
#   COMPUTERNAME        the node on which scripts run
$assembly = & "$PSScriptRoot/Build.ps1"
if (-not $env:CALLBOARD_CLUSTER) { throw 'Name the cluster first: $env:CALLBOARD_CLUSTER = "estate.toml"' }
Import-Module $assembly
$Session = [Microsoft.FailoverClusters.PowerShell.Session]
$Machine = [Microsoft.FailoverClusters.PowerShell.Machine]

$writer = if ([IO.File]::Exists("$PSScriptRoot/callboard.path")) { [IO.File]::ReadAllText("$PSScriptRoot/callboard.path") }
$program = if ($env:CALLBOARD_PROGRAM) { $env:CALLBOARD_PROGRAM } elseif ([IO.File]::Exists($writer)) { $writer } else { 'callboard' }
$arguments = @(
    'serve'
    if ($env:CALLBOARD_STATE) { "--state=$env:CALLBOARD_STATE" }
    if ($env:CALLBOARD_SPARE) { "--spare=$env:CALLBOARD_SPARE" }
    '--', $env:CALLBOARD_CLUSTER
)
try { $Session::Open($program, $arguments, $ExecutionContext.SessionState.Path.CurrentFileSystemLocation.ProviderPath) }
catch [ComponentModel.Win32Exception] { throw "'$program' does not start. Put callboard on the PATH, or name it in `$env:CALLBOARD_PROGRAM." }
catch { throw $_.Exception.GetBaseException().Message }
$ExecutionContext.SessionState.Module.OnRemove = { $Session::Close() }

[Microsoft.FailoverClusters.PowerShell.TypeNames]::Replace()
Import-Module "$PSScriptRoot/../CimCmdlets" -Global
. "$PSScriptRoot/Node.ps1"
. "$PSScriptRoot/Remoting.ps1"

# Linux lacks these aliases of Windows PowerShell; without them `Get-ClusterGroup | sort Name` calls the program sort.
$aliases = @{ sort = 'Sort-Object'; compare = 'Compare-Object'; diff = 'Compare-Object'; tee = 'Tee-Object'; sleep = 'Start-Sleep'; cat = 'Get-Content'; ls = 'Get-ChildItem'; cp = 'Copy-Item'; mv = 'Move-Item'; rm = 'Remove-Item'; rmdir = 'Remove-Item'
    ps = 'Get-Process'; kill = 'Stop-Process'; start = 'Start-Process'; write = 'Write-Output'; clear = 'Clear-Host'; gsv = 'Get-Service'; sasv = 'Start-Service'; spsv = 'Stop-Service'
    icacls = 'icacls.exe'; netsh = 'netsh.exe'; whoami = 'whoami.exe'; wusa = 'wusa.exe' }
foreach ($alias in $aliases.GetEnumerator()) { if (-not (Get-Alias $alias.Key -ErrorAction Ignore)) { Set-Alias $alias.Key $alias.Value } }

Export-ModuleMember -Cmdlet * -Alias * -Function *
