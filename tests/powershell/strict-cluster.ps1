# The cluster's API refuses these orders (MS-CMRP). Whether the cmdlets pass that on is not known, so the mock accepts
# them. The change script must be safe either way, so it must never give one.
$Refused = [Collections.ArrayList]::new()
$Pending = { "$($args[0].State)" -match 'Pending$' }
$Refusals = @{
    'Start-ClusterResource' = $Pending; 'Stop-ClusterResource' = $Pending; 'Set-ClusterResourceDependency' = $Pending
    'Move-ClusterGroup' = { $args[1] -notcontains '-Node' }
    'Resume-ClusterNode' = { "$($args[0].State)" -ne 'Paused' }
    'Move-ClusterResource' = { $args[0].OwnerGroup.Name -eq $args[1][-1] }
    'Remove-ClusterCheckpoint' = { $args[0].Name -notin (Get-ClusterCheckpoint -RegistryCheckpoint).Name }
}
$Seen = [Collections.Generic.SortedSet[string]]::new()
foreach ($name in $Refusals.Keys) {
    Set-Item "function:$name" {
        $name = $MyInvocation.MyCommand.Name
        foreach ($object in $input) {
            $null = $Seen.Add($name)
            if (& $Refusals[$name] $object $args) { $null = $Refused.Add("$name $object"); throw 'Refused.' }
            $object | & "FailoverClusters\$name" @args
        }
    }
}

# Each direction twice, the first time while a resource is still starting.
function Test-Strictly {
    Open-Cluster
    foreach ($undo in $false, $true) {
        $starting = Get-ClusterResource | Where-Object { $_.State -eq 'Online' -and $_.ResourceType.Name -eq 'Generic Service' }
        $starting | FailoverClusters\Stop-ClusterResource | FailoverClusters\Start-ClusterResource -Wait 0
        foreach ($run in 1, 2) { Invoke-Apply 0 'DONE' -Undo:$undo }
    }
    Assert-Same $Refused ''
}
