# ---- Roles, resources and their owners ---------------------------------------

function Read-Role([string]$Name) { if (Find-Role $Name) { 'present' } }

function Read-Resource([string]$Name, [string[]]$Planned) {
    Find-Resource $Name | ForEach-Object { $type = $_.ResourceType.Name; Select-Planned $Planned "$type in $(Get-RoleName $_.OwnerGroup)", "$type in $($_.OwnerGroup.Name)" }
}

function Read-Name([string]$Kind, [string[]]$Names) {
    $find = @{ Role = 'Find-Role'; Network = 'Find-Network'; Resource = 'Find-Resource' }[$Kind]
    Join-Sorted @($Names | ForEach-Object { (& $find $_).Name } | Select-Object -Unique)
}

function Read-NodeRole([string]$Node, [string[]]$Except) {
    # Without the core role and Available Storage, which move by themselves.
    $all = Get-ClusterGroup | Where-Object { [string]$_.GroupType -notin 'Cluster', 'AvailableStorage' -and (Test-Same $_.OwnerNode.Name $Node) }
    foreach ($name in $Except) { $all = $all | Where-Object { -not (Test-Same $_.Name $name) } }
    Join-Sorted $all.Name
}

function Read-PreferredOwner([string]$Name) { (Find-Role $Name | Get-ClusterOwnerNode).OwnerNodes.Name -join ', ' }

function Read-PossibleOwner([string]$Name) { Join-Sorted (Find-Resource $Name | Get-ClusterOwnerNode).OwnerNodes.Name }
