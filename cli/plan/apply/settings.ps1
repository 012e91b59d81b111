# ---- Settings of the cluster -------------------------------------------------
# The cmdlets take * ? [ ] in -Name as wildcards. So these functions look through the whole list.
# A reader that finds nothing answers nothing, which counts as "none".

filter Select-Name([string]$Name) { if ([string]::Equals($_.Name, $Name, 'OrdinalIgnoreCase')) { $_ } }

function Find-Resource([string]$Name) { @(Get-ClusterResource; Get-ClusterSharedVolume) | Select-Name $Name }

function Find-Node([string]$Name) { Get-ClusterNode | Select-Name $Name }

function Find-Network([string]$Name) { Get-ClusterNetwork | Select-Name $Name }

function Find-Role([string]$Name) {
    if ($Name -notin 'Cluster Group', 'Available Storage') { return Get-ClusterGroup | Select-Name $Name }
    Get-ClusterGroup | Where-Object { (Test-Same $_.Name $Name) -or (Test-Same (Get-RoleName $_) $Name) }
}

function Get-RoleName($Role) {
    # Each language of Windows has its own names for these two.
    switch ([string]$Role.GroupType) { 'Cluster' { 'Cluster Group' } 'AvailableStorage' { 'Available Storage' } default { $Role.Name } }
}

function Join-Sorted([string[]]$Names, [string]$Glue = ', ') {
    $list = New-Object System.Collections.ArrayList
    foreach ($name in $Names) { if ($name) { $null = $list.Add($name) } }
    $list.Sort([StringComparer]::OrdinalIgnoreCase)
    $list -join $Glue
}

function Wait-Settled([string]$Subject, [scriptblock]$Look) {
    # Starting, stopping and moving take time. Wait for the end, but not longer than 3 minutes.
    for ($second = 0; $second -lt 180; $second++) {
        $state = [string](& $Look)
        if ($state -notmatch 'Pending$|InProgress$|^Joining') { break }
        if ($second -eq 0) { Say "          $Subject is $state. Waiting for it..." }
        Start-Sleep -Seconds 1
    }
    $state
}

function Read-Node([string]$Name) {
    Wait-Settled $Name {
        $node = Find-Node $Name
        # A paused node may still run a role that could not move.
        if ([string]$node.State -eq 'Paused' -and [string]$node.DrainStatus -in 'InProgress', 'Failed') { "Paused, drain $($node.DrainStatus)" }
        else { $node.State }
    }
}

function Read-State([string]$Name) {
    $state = Wait-Settled $Name { (Find-Resource $Name).State }
    # Failed or absent counts as Offline, because the next step is the same.
    if ($state -match '^Online|Pending$') { $state } else { 'Offline' }
}

function Read-Owner([string]$Name) {
    $null = Wait-Settled $Name { (Find-Role $Name).State }
    (Find-Role $Name).OwnerNode.Name
}
