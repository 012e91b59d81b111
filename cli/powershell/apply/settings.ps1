# ---- Settings of the cluster -------------------------------------------------
# The cmdlets take * ? [ ] in -Name as wildcards. So these functions look through the whole list.
# A reader that finds nothing answers nothing, which counts as "none".

filter Select-Name([string]$Name) { if ([string]::Equals($_.Name, $Name, 'OrdinalIgnoreCase')) { $_ } }

function Find-Resource([string]$Name) { Get-ClusterResource | Select-Name $Name }

function Find-Node([string]$Name) { Get-ClusterNode | Select-Name $Name }

function Find-Network([string]$Name) { Get-ClusterNetwork | Select-Name $Name }

function Find-Role([string]$Name) { Get-ClusterGroup | Where-Object { (Test-Same $_.Name $Name) -or (Test-Same (Get-RoleName $_) $Name) } }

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

function Read-Role([string]$Name) { if (Find-Role $Name) { 'present' } }

function Read-Resource([string]$Name, [string[]]$Planned) {
    Find-Resource $Name | ForEach-Object { $type = $_.ResourceType.Name; Select-Planned $Planned "$type in $(Get-RoleName $_.OwnerGroup)", "$type in $($_.OwnerGroup.Name)" }
}

function Read-Name([string]$Kind, [string[]]$Names) { Join-Sorted @($Names | ForEach-Object { (& "Find-$Kind" $_).Name } | Select-Object -Unique) }

function Read-NodeRole([string]$Node, [string[]]$Except) {
    # Without the core role and Available Storage, which move by themselves.
    $all = Get-ClusterGroup | Where-Object { [string]$_.GroupType -notin 'Cluster', 'AvailableStorage' -and (Test-Same $_.OwnerNode.Name $Node) }
    foreach ($name in $Except) { $all = $all | Where-Object { -not (Test-Same $_.Name $name) } }
    Join-Sorted $all.Name
}

function Read-DriveLetter([string]$Name) {
    $volumes = Get-CimInstance -Namespace root/MSCluster -ClassName MSCluster_Resource | Select-Name $Name |
        Get-CimAssociatedInstance -ResultClassName MSCluster_DiskPartition
    Join-Sorted @($volumes | ForEach-Object { $_.Path; $_.MountPoints } | ForEach-Object { "$_".TrimEnd('\') } | Where-Object { $_ -match '^\w:' } | Select-Object -Unique)
}

function Read-PreferredOwner([string]$Name) { (Find-Role $Name | Get-ClusterOwnerNode).OwnerNodes.Name -join ', ' }

function Read-PossibleOwner([string]$Name) { Join-Sorted (Find-Resource $Name | Get-ClusterOwnerNode).OwnerNodes.Name }

function Move-Resource([string]$Name, [string]$Role) {
    $from = (Find-Resource $Name).OwnerGroup; $to = Find-Role $Role
    # Both roles must be on one node. Nobody uses Available Storage, so its move is no step of its own.
    if ($to -and $from.OwnerNode.Name -ne $to.OwnerNode.Name) {
        if ([string]$from.GroupType -eq 'AvailableStorage') { $from | Move-ClusterGroup -Node $to.OwnerNode.Name }
        if ([string]$to.GroupType -eq 'AvailableStorage') { $to | Move-ClusterGroup -Node $from.OwnerNode.Name }
    }
    Find-Resource $Name | Move-ClusterResource -Group $(if ($to) { $to.Name } else { $Role })
}

filter Read-Property([string]$Name) { if ($_.$Name -is [ValueType]) { [long]$_.$Name } else { Join-Sorted @($_.$Name) } }

filter Read-Parameter([string]$Name) { ($_ | Get-ClusterParameter | Select-Name $Name).Value }

filter Set-Property([string]$Name, $Value) {
    if ($Value -is [array]) { $_.$Name = [System.Collections.Specialized.StringCollection]$Value } else { $_.$Name = $Value }
}

filter Set-DnsName([string]$Value) { $_ | Set-ClusterParameter -Multiple @{ DnsName = $Value; Name = $Value -replace '(?<=.{15}).+' } }

function Test-Subnet($Network, [string]$Address) {
    $Address -and $Network.AddressMask -and
        (([ipaddress]$Address).Address -band ([ipaddress]$Network.AddressMask).Address) -eq ([ipaddress]$Network.Address).Address
}

filter Set-Address([string]$Value, [string]$Network, [string]$Mask) {
    # Address, network and mask go into one call: between two calls they would contradict each other.
    $all = @{ Address = $Value; SubnetMask = [string]($_ | Read-Parameter 'SubnetMask') }
    $found = if ($Network) { Find-Network $Network } else { Get-ClusterNetwork | Where-Object { Test-Subnet $_ $Value } | Select-Object -First 1 }
    if ($found) { $all.Network = $found.Name }
    # The mask stays within one subnet. So does the full mask of an address behind a load balancer.
    $stays = $all.SubnetMask -eq '255.255.255.255' -or ($all.SubnetMask -notin '', '0.0.0.0' -and (Test-Subnet $found ($_ | Read-Parameter 'Address')))
    if ($Mask) { $all.SubnetMask = $Mask } elseif ($found.AddressMask -and -not $stays) { $all.SubnetMask = $found.AddressMask }
    if (-not $all.SubnetMask) { $all.Remove('SubnetMask') }
    if (($_ | Read-Parameter 'EnableDhcp') -eq 1) {
        $all.EnableDhcp = 0
        $Run.Notes += "$($_.Name) no longer uses DHCP. -Undo does not enable it again."
    }
    $_ | Set-ClusterParameter -Multiple $all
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

function Find-Checkpoint([string]$Name, [string]$Key) {
    Find-Resource $Name | Get-ClusterCheckpoint -RegistryCheckpoint -ErrorAction SilentlyContinue | Select-Name $Key
}

function Read-Checkpoint([string]$Name, [string]$Key) { if (Find-Checkpoint $Name $Key) { 'present' } }

function Read-Witness {
    $quorum = Get-ClusterQuorum; $witness = $quorum.QuorumResource
    if ([string]$quorum.QuorumType -eq 'DiskOnly') { "only the disk $($witness.Name)" }
    elseif ($witness.ResourceType.Name -eq 'File Share Witness') { "the share $($witness | Read-Parameter 'SharePath')" }
    elseif ($witness.ResourceType.Name -eq 'Cloud Witness') { 'a cloud witness' }
    elseif ($witness) { "the disk $($witness.Name)" }
}

function Set-ShareWitness([string]$Path, [string]$Name) {
    # Windows chooses the name of the new resource. Returns something only if it has changed something.
    if (-not (Test-Same (Read-Witness) "the share $Path")) { Set-ClusterQuorum -NodeAndFileShareMajority $Path }
    $witness = (Get-ClusterQuorum).QuorumResource
    if ($witness -and -not (Test-Same $witness.Name $Name)) { $witness.Name = $Name; $witness }
}

# ---- Settings of a node ------------------------------------------------------

function Invoke-OnNode([string]$Node, [scriptblock]$Command, [object[]]$Values) {
    # On this computer directly, on another node through PowerShell remoting.
    if (-not $Node) { return }
    if (Test-Same $Node $env:COMPUTERNAME) { return & $Command @Values }
    if ($Run.SilentNodes -contains $Node) { throw "$Node does not answer." }       # Do not wait for it again.
    try { Invoke-Command -ComputerName $Node -ScriptBlock $Command -ArgumentList $Values }
    catch [System.Management.Automation.Remoting.PSRemotingTransportException] {
        $Run.SilentNodes += $Node
        throw "$Node does not answer PowerShell remoting. If it is up, log on to this node itself, not through another computer. $($_.Exception.Message)"
    }
}

function Find-Host([string]$Name) {
    # The node on which a resource is online. A disk that is not has no files.
    if ((Read-State $Name) -eq 'Online') { (Find-Resource $Name).OwnerNode.Name } else { '' }
}

function Find-Service([string]$Node, [string]$Service) {
    # Not Get-Service: in PowerShell 4.0 it does not know the start type.
    Invoke-OnNode $Node { Get-CimInstance -ClassName Win32_Service | Select-Object Name, StartMode, StartName, State } | Select-Name $Service
}

function Get-BuiltInSid([string]$Account) {
    # A plan has the English names, which a server of another language does not know.
    $sids = @{
        Everyone = '1-0'; AuthenticatedUsers = '5-11'; LocalSystem = '5-18'; System = '5-18'; LocalService = '5-19'
        NetworkService = '5-20'; Administrators = '5-32-544'; Users = '5-32-545'; DistributedCOMUsers = '5-32-562'
    }
    $name = $Account -replace '^(BUILTIN|NT AUTHORITY|\.)\\| '
    if ($Account -match '^S-1-[\d-]+$') { $Account } elseif ($sids[$name]) { "S-1-$($sids[$name])" }
}

function Get-Sid([string]$Node, [string]$Account) {
    # Gives the name back if Windows does not know it.
    if (Get-BuiltInSid $Account) { return Get-BuiltInSid $Account }
    Invoke-OnNode $Node {
        param($Name)
        try { ([System.Security.Principal.NTAccount]$Name).Translate([System.Security.Principal.SecurityIdentifier]).Value } catch { $Name }
    } ($Account -replace '^\.(?=\\)', $Node)
}

function Read-Folder([string]$Node, [string]$Path) { Invoke-OnNode $Node { param($Path) if (Test-Path -LiteralPath $Path) { 'present' } } $Path }

function Read-PendingRestart([string]$Node) {
    $keys = 'Component Based Servicing\RebootPending', 'WindowsUpdate\Auto Update\RebootRequired'
    try { $found = $keys | Where-Object { Read-Folder $Node "HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\$_" } }
    catch { $Run.Notes += "Not checked: whether $Node has a pending restart. It does not answer PowerShell remoting." }
    if ($found) { $Run.Notes += "$Node has a pending restart."; 'pending' }
}

# ---- Checks ------------------------------------------------------------------

function Compare-Version([string]$Target, [string]$Current, [string]$Source, [string]$Expected) {
    # The target of a failover must run the version that has the databases now, or the one that the plan upgrades them to.
    if ($Target -in $Current, $Expected) { return $Expected }
    $Run.Details = 'A failover to a newer version upgrades the databases, which cannot be rolled back. An older version cannot open them.'
    "$Target, while $Source runs $Current"
}

function Read-SsisWarning([string]$Name) {
    # SSIS starts even if it cannot use its configuration file. It only logs event 272, 273 or 274
    # after event 256 (starting).
    Invoke-OnNode (Find-Host $Name) {
        $last = Get-WinEvent -FilterHashtable @{ LogName = 'Application'; Id = 256, 272, 273, 274 } -ErrorAction SilentlyContinue |
            Where-Object { $_.ProviderName -like 'SQLISService*' } | Select-Object -First 1
        if ($last -and $last.Id -ne 256) { "event $($last.Id)" }
    }
}
