# ---- Moves and dependencies of resources -------------------------------------

function Read-DriveLetter([string]$Name) {
    $volumes = Get-CimInstance -Namespace root/MSCluster -ClassName MSCluster_Resource | Select-Name $Name |
        Get-CimAssociatedInstance -ResultClassName MSCluster_DiskPartition
    Join-Sorted @($volumes | ForEach-Object { $_.Path; $_.MountPoints } | ForEach-Object { "$_".TrimEnd('\') } | Where-Object { $_ -match '^\w:' } | Select-Object -Unique)
}

function Move-Resource([string]$Name, [string]$Role) {
    $from = (Find-Resource $Name).OwnerGroup; $to = Find-Role $Role
    # Both roles must be on one node. Nobody uses Available Storage, so its move is no step of its own.
    if ($to -and $from.OwnerNode.Name -ne $to.OwnerNode.Name) {
        if ([string]$from.GroupType -eq 'AvailableStorage') { $from | Move-ClusterGroup -Node $to.OwnerNode.Name }
        if ([string]$to.GroupType -eq 'AvailableStorage') { $to | Move-ClusterGroup -Node $from.OwnerNode.Name }
    }
    Find-Resource $Name | Move-ClusterResource -Group $(if ($to) { $to.Name } else { $Role })
}

function Join-Resource([object[]]$All) {
    # A dependency expression: ([IP 1] or [IP 2]) and ([Disk S]). For a name with a bracket in it, its identifier.
    $parts = foreach ($any in $All) {
        $names = foreach ($name in $any) { if ($name -match '[\[\]]') { (Find-Resource $name).Id } else { $name } }
        "([$($names -join '] or [')])"
    }
    $parts -join ' and '
}

function Read-Dependency([string]$Name) {
    # By identifiers, because a name may hold brackets and the word "and".
    $names = @{}
    Get-ClusterResource | ForEach-Object { $names[[string]$_.Id] = $_.Name }
    $expression = [string](Find-Resource $Name | Get-ClusterResourceDependency -Guid).DependencyExpression
    $parts = foreach ($part in $expression -split '\band\b') {
        $any = @([regex]::Matches($part, '[0-9a-fA-F-]{36}') | ForEach-Object { $names[$_.Value] })
        if ($any.Count -gt 1) { "($(Join-Sorted $any ' or '))" } else { $any }
    }
    Join-Sorted $parts ' and '
}
