# Makes this computer a one-node cluster, and runs the collector, the weekly script and a change with its rollback on it.
# Only for a disposable runner that has the clustering feature and SQL Server Express. The files stay in -Folder.
param([Parameter(Mandatory)][string]$Program, [Parameter(Mandatory)][string]$Folder)

function Assert-Exit([string]$What) { if ($LASTEXITCODE -ne 0) { throw "$What ended with $LASTEXITCODE" } }
function Invoke-Callboard { & $Program @args; Assert-Exit "callboard $args" }
function Assert-Period([int]$Hours) { if ((Get-ClusterGroup -Name Work).FailoverPeriod -ne $Hours) { throw "FailoverPeriod is not $Hours" } }

if ($env:RUNNER_ENVIRONMENT -ne 'github-hosted') { throw 'This script creates a cluster, so it runs only on a hosted runner.' }
$Program = (Resolve-Path -Path $Program -ErrorAction Stop).Path
Set-Location -Path (New-Item -ItemType Directory -Path $Folder -ErrorAction Stop).FullName
New-Cluster -Name CALLBOARD -Node $env:COMPUTERNAME -NoStorage -AdministrativeAccessPoint None -Force -ErrorAction Stop
Add-ClusterGroup -Name Work -ErrorAction Stop
Set-Service -Name SNMPTRAP -StartupType Manual -ErrorAction Stop
Add-ClusterResource -Name Worker -Group Work -ResourceType 'Generic Service' -ErrorAction Stop |
    Set-ClusterParameter -Name ServiceName -Value SNMPTRAP -ErrorAction Stop
Start-ClusterGroup -Name Work -ErrorAction Stop

Invoke-Callboard import --collector -o collect.ps1
.\collect.ps1 -Folder .
$export = (Get-Item -Path callboard-*.json -ErrorAction Stop).Name
$collected = Get-Content -Raw -Path $export | ConvertFrom-Json
# The runner is in no domain.
$unread = @($collected.not_read | Where-Object { $_.Part -ne 'accounts' }) + @($collected.sql_server | Where-Object { $_.fact -eq 'NOT_READ' })
if ($unread -or -not $collected.sql_server) { throw "Not everything was read: $($unread | Out-String)" }
Invoke-Callboard import $export -o prod
Invoke-Callboard report prod

Invoke-Callboard import --weekly -o weekly.ps1
$said = .\weekly.ps1 -Server '.\SQLEXPRESS' -Program $Program
if ("$said" -notmatch 'no availability group') { throw "The weekly script says: $said" }

(Get-Content -Raw -Path prod\estate.toml) -replace 'failover-period = 6', 'failover-period = 5' | Set-Content -Path prod\desired.toml
Invoke-Callboard plan prod\estate.toml prod\desired.toml -o plan.json
Invoke-Callboard apply plan.json --backend script
.\apply.ps1; Assert-Exit 'apply.ps1'; Assert-Period 5
.\apply.ps1 -Undo; Assert-Exit 'apply.ps1 -Undo'; Assert-Period 6
