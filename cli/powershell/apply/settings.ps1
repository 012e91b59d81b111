# ---- Settings of the cluster -------------------------------------------------
# The cmdlets take * ? [ ] in -Name as wildcards. So these functions look through the whole list.
# A reader that finds nothing answers nothing, which counts as "none".

filter Select-Name([string]$Name) { if ([string]::Equals($_.Name, $Name, 'OrdinalIgnoreCase')) { $_ } }

function Find-Resource([string]$Name) { Get-ClusterResource | Select-Name $Name }

function Find-Node([string]$Name) { Get-ClusterNode | Select-Name $Name }

function Find-Network([string]$Name) { Get-ClusterNetwork | Select-Name $Name }

function Find-Role([string]$Name) { Get-ClusterGroup | Where-Object { Test-Same (Get-RoleName $_) $Name } }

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

function Read-Resource([string]$Name) { Find-Resource $Name | ForEach-Object { "$($_.ResourceType.Name) in $(Get-RoleName $_.OwnerGroup)" } }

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

filter Set-Address([string]$Value) {
    $all = @{ Address = $Value }
    if ([string]($_ | Read-Parameter 'SubnetMask') -in '', '0.0.0.0') {
        # A new address has the mask of the cluster network that it is in.
        foreach ($network in Get-ClusterNetwork | Where-Object { $_.AddressMask }) {
            if ((([ipaddress]$Value).Address -band ([ipaddress]$network.AddressMask).Address) -eq ([ipaddress]$network.Address).Address) {
                $all.Network = $network.Name; $all.SubnetMask = $network.AddressMask
            }
        }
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
    $witness = (Set-ClusterQuorum -NodeAndFileShareMajority $Path).QuorumResource
    if (-not (Test-Same $witness.Name $Name)) { $witness.Name = $Name }
}

# ---- Settings of a node ------------------------------------------------------

function Invoke-OnNode([string]$Node, [scriptblock]$Command, [object[]]$Values) {
    # On this computer directly, on another node through PowerShell remoting.
    if (-not $Node) { return }
    if (Test-Same $Node $env:COMPUTERNAME) { return & $Command @Values }
    if ($Silent -contains $Node) { throw "$Node does not answer." }       # Do not wait for it again.
    try { Invoke-Command -ComputerName $Node -ScriptBlock $Command -ArgumentList $Values }
    catch [System.Management.Automation.Remoting.PSRemotingTransportException] {
        $script:Silent += $Node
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

function Read-StartType([string]$Node, [string]$Service) { (Find-Service $Node $Service).StartMode -replace '^Auto$', 'Automatic' }

function Read-Account([string]$Node, [string]$Service) { (Find-Service $Node $Service).StartName }

function Set-StartType([string]$Node, [string]$Service, [string]$To) {
    Invoke-OnNode $Node { param($Service, $To) Set-Service -Name $Service -StartupType $To } $Service, $To
}

function Read-Service([string]$Node, [string]$Service, [string[]]$Resources) {
    # Does the service run on its own? Not if the cluster runs it on this node, as a resource.
    foreach ($resource in $Resources) { if (Test-Same (Find-Host $resource) $Node) { return 'stopped' } }
    if ((Wait-Settled $Service { (Find-Service $Node $Service).State }) -in '', 'Stopped') { 'stopped' } else { 'running' }
}

function Set-ServiceState([string]$Node, [string]$Service, [string]$To) {
    Invoke-OnNode $Node {
        param($Service, $To)
        $found = Get-Service | Where-Object { [string]::Equals($_.Name, $Service, 'OrdinalIgnoreCase') }
        if ($To -eq 'running') { $found | Start-Service } else { $found | Stop-Service }
    } $Service, $To
}

function Read-Registry([string]$Node, [string]$Key, [string]$Name) {
    Invoke-OnNode $Node {
        param($Path, $Name)
        if (-not (Test-Path -LiteralPath $Path)) { return }
        $value = (Get-Item -LiteralPath $Path).GetValue($Name, $null, 'DoNotExpandEnvironmentNames')
        if ($value -is [long]) { $value = [BitConverter]::GetBytes($value) }
        if ($value -is [int]) { $value -band 4294967295 }
        elseif ($value -is [byte[]]) { [BitConverter]::ToString($value) -replace '-' }
        else { $value -join "`n" }
    } "HKLM:\$Key", $Name
}

function Set-Registry([string]$Node, [string]$Key, [string]$Name, [string]$Type, [string]$To) {
    # Changes the value only. A key that is deleted and made again is no longer saved by the cluster.
    Invoke-OnNode $Node {
        param($Key, $Name, $Type, $To)
        $path = 'HKLM:'
        foreach ($part in $Key -split '\\') { $path += "\$part"; if (-not (Test-Path -LiteralPath $path)) { New-Item -Path $path } }
        if ($Type -in 'Binary', 'QWord') { $To = [byte[]]($To -split '(..)' -ne '' -replace '^', '0x') }
        if ($Type -eq 'QWord') { $To = [BitConverter]::ToInt64($To, 0) }
        if ($Type -eq 'DWord') { $To = [int]('0x{0:X8}' -f [long]$To) }
        if ($Type -eq 'MultiString') { $To = $To -split "`n" }
        New-ItemProperty -LiteralPath $path -Name $(if ($Name) { $Name } else { '(default)' }) -PropertyType $Type -Value $To -Force
    } $Key, $Name, $Type, $To
}

function Remove-Registry([string]$Node, [string]$Key, [string]$Name) {
    # Remove-ItemProperty takes wildcards, and cannot remove the default value.
    Invoke-OnNode $Node { param($Path, $Name) (Get-Item -LiteralPath $Path).OpenSubKey('', $true).DeleteValue($Name) } "HKLM:\$Key", $Name
}

function Read-Update([string]$Node, [string]$Id) {
    Invoke-OnNode $Node { param($Id) if (Get-HotFix | Where-Object { $_.HotFixID -eq $Id }) { 'done' } } $Id
}

function Read-Restart([string]$Node, [string]$Since) {
    Invoke-OnNode $Node { param($Since) if ((Get-CimInstance -ClassName Win32_OperatingSystem).LastBootUpTime -gt [datetime]$Since) { 'done' } } $Since
}

# ---- Files and folders -------------------------------------------------------

function Read-Folder([string]$Node, [string]$Path) { Invoke-OnNode $Node { param($Path) if (Test-Path -LiteralPath $Path) { 'present' } } $Path }

function New-Folder([string]$Node, [string]$Path) { Invoke-OnNode $Node { param($Path) New-Item -ItemType Directory -Path $Path } $Path }

function Remove-TextFile([string]$Node, [string]$Path) { Invoke-OnNode $Node { param($Path) Remove-Item -LiteralPath $Path } $Path }

function Remove-EmptyFolder([string]$Node, [string]$Path) {
    Invoke-OnNode $Node {
        param($Path)
        if (Get-ChildItem -LiteralPath $Path -Force) { throw "The folder $Path is not empty. Move its files away, or keep the folder." }
        Remove-Item -LiteralPath $Path
    } $Path
}

function Read-TextFile([string]$Node, [string]$Path) {
    # The beginning of the SHA-256 of its lines.
    if (-not (Read-Folder $Node $Path)) { return }
    $text = Invoke-OnNode $Node { param($Path) @(Get-Content -LiteralPath $Path -Encoding UTF8) -join "`n" } $Path
    $hash = [Security.Cryptography.SHA256]::Create().ComputeHash([Text.Encoding]::UTF8.GetBytes([string]$text))
    "content $([BitConverter]::ToString($hash, 0, 6) -replace '-')"
}

function Set-TextFile([string]$Node, [string]$Path, [string]$Encoding, [string[]]$Lines) {
    $parent = $Path -replace '\\[^\\]*$', '\'
    if (-not (Read-Folder $Node $parent)) { New-Folder $Node $parent }
    Invoke-OnNode $Node { param($Path, $Encoding, $Lines) Set-Content -LiteralPath $Path -Encoding $Encoding -Value $Lines } $Path, $Encoding, $Lines
}

function Read-Right([string]$Node, [string]$Path, [string]$Account) {
    # What is granted here and not inherited, in the letters of icacls.
    if (-not (Read-Folder $Node $Path)) { return }
    $bits = Invoke-OnNode $Node {
        param($Path, $Account)
        $bits = 0
        foreach ($rule in (Get-Acl -LiteralPath $Path).Access | Where-Object { -not $_.IsInherited -and [string]$_.AccessControlType -eq 'Allow' }) {
            if ("\$($rule.IdentityReference)".EndsWith("\$Account", 'OrdinalIgnoreCase')) { $bits = $bits -bor [int]$rule.FileSystemRights }
        }
        $bits
    } $Path, $Account
    $masks = [ordered]@{ F = 0xF01FF; M = 0x301BF; 'RX,W' = 0x201BF; RX = 0x200A9; 'R,W' = 0x2019F; R = 0x20089; 'RD,W' = 0x117; RD = 0x1; W = 0x116 }
    $masks.Keys | Where-Object { ($bits -band $masks[$_]) -eq $masks[$_] } | Select-Object -First 1
}

function Set-Right([string]$Node, [string]$Path, [string]$Account, [string]$Letters) {
    if ("$Path$Account" -match '["*?]') { throw 'icacls cannot take a name with a quotation mark or a wildcard.' }
    Invoke-OnNode $Node {
        param($Path, $Account, $Letters)
        # (OI)(CI): the right also holds for the files and folders inside.
        $answer = if ($Letters) { icacls.exe $Path /grant:r "${Account}:(OI)(CI)($Letters)" } else { icacls.exe $Path /remove:g $Account }
        if ($LASTEXITCODE -ne 0) { throw "icacls: $answer" }
    } $Path, $Account, $Letters
}

# ---- Proofs ------------------------------------------------------------------

function Read-SsisWarning([string]$Name) {
    # SSIS starts even if it cannot use its configuration file. It only logs event 272, 273 or 274
    # after event 256 (starting).
    Invoke-OnNode (Find-Host $Name) {
        $last = Get-WinEvent -FilterHashtable @{ LogName = 'Application'; Id = 256, 272, 273, 274 } -ErrorAction SilentlyContinue |
            Where-Object { $_.ProviderName -like 'SQLISService*' } | Select-Object -First 1
        if ($last -and $last.Id -ne 256) { "event $($last.Id)" }
    }
}
