# ---- What the addresses of a role need on a target ---------------------------------

function Find-AdapterFault([string]$Node, [string]$Role) {
    foreach ($adapter in Get-ClusterNetworkInterface | Where-Object { [string]$_.State -eq 'Failed' -and (Test-Same $_.Node $Node) }) {
        $addresses = Find-Role $Role | Get-ClusterResource | Where-Object { $_.ResourceType.Name -eq 'IP Address' }
        if (@($addresses | Read-Parameter 'Network') -notcontains $adapter.Network.Name) { continue }
        New-Fault "the adapter of $Node in the network $($adapter.Network.Name) has failed" 'repair that connection'
    }
}

function Find-OwnerFault([string]$Node, [string]$Role, [string[]]$Resources) {
    foreach ($resource in Find-Role $Role | Get-ClusterResource | Where-Object { $Resources -contains $_.Name }) {
        $owners = @(($resource | Get-ClusterOwnerNode).OwnerNodes | ForEach-Object { $_.Name })
        if (-not $owners -or $owners -contains $Node) { continue }
        $list = @($owners + $Node | ForEach-Object { Format-Literal $_ }) -join ', '
        New-Fault "$Node is not a possible owner of $($resource.Name)" 'add it' "Set-ClusterOwnerNode -Resource $(Format-Literal $resource.Name) -Owners $list"
    }
}
