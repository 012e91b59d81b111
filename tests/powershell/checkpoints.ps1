Open-Cluster
function Read-Intent($node) { Invoke-Command $node { (Get-ItemProperty HKLM:\SOFTWARE\Probe -ErrorAction Ignore).Intent } }
function Write-Intent($node, $value) {
    Invoke-Command $node {
        if (-not (Test-Path HKLM:\SOFTWARE\Probe)) { New-Item HKLM:\SOFTWARE\Probe }
        Set-ItemProperty HKLM:\SOFTWARE\Probe Intent $using:value
    }
}
function Get-Ping($node) { Get-CimInstance Win32_Process -Filter "Name='PING.EXE'" -ComputerName $node }
function Stop-Ping($node) { Invoke-Command $node { Stop-Process -Id $args[0] -Force } -ArgumentList (Get-Ping $node).ProcessId }

$role = Add-ClusterGroup Probe
$app = $role | Add-ClusterResource Ping -ResourceType 'Generic Application'
$app | Set-ClusterParameter -Multiple @{ CommandLine = 'C:\Windows\System32\PING.EXE -t 127.0.0.1'; CurrentDirectory = 'C:\Windows\Temp' }
Assert-Same ($app.RestartAction, $app.RestartThreshold, $app.RestartPeriod, $app.RestartDelay, $app.PendingTimeout) '2 1 600000 500 180000'
Write-Intent N1 v0
Add-ClusterCheckpoint Ping -RegistryCheckpoint SOFTWARE\Probe
Start-ClusterGroup Probe

# 1. Nothing is copied ahead.
Assert-Same (Invoke-Command N2 { Test-Path HKLM:\SOFTWARE\Probe }) False
# 2. What the owner writes arrives.
Write-Intent N1 v1; Move-ClusterGroup Probe N2
Assert-Same (Read-Intent N2) v1
# 3. What another node wrote is overwritten.
Write-Intent N3 stale; Move-ClusterGroup Probe N3
Assert-Same (Read-Intent N3) v1
# 4. What is written while the resource is offline is lost.
Stop-ClusterResource Ping; Write-Intent N3 lost; Start-ClusterResource Ping
Assert-Same (Read-Intent N3) v1
# 5. Killed once, it is restarted in place within a second.
$first = (Get-Ping N3).ProcessId
Stop-Ping N3; Start-Sleep 1
Assert-Same ($app.State, $app.OwnerNode, (Read-Intent N3), ((Get-Ping N3).ProcessId -eq $first)) 'Online N3 v1 False'
# 6. Killed again, the role fails over. A change in between does not make the cluster forget the first time.
Write-Intent N3 v2; Add-ClusterGroup Another | Add-ClusterResource Ahead -ResourceType 'Generic Application'
Stop-Ping N3; Start-Sleep 5
$owner = $app.OwnerNode.Name
Assert-Same ($app.State, ($owner -eq 'N3'), (Read-Intent $owner)) 'Online False v2'
# 7. A key that is made again is no longer saved, until the next start.
Invoke-Command $owner { New-Item HKLM:\SOFTWARE\Probe -Force }; Write-Intent $owner v3; Move-ClusterGroup Probe N3
Assert-Same (Read-Intent N3) v2
Write-Intent N3 v4; Move-ClusterGroup Probe N1
Assert-Same (Read-Intent N1) v4
