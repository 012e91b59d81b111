# ---- Major versions of SQL Server ------------------------------------------------
# A newer version upgrades the databases for good, and an older one cannot open them. A version of 0 is unknown.

function Read-InstalledVersion([string]$Node, [string]$Service, [switch]$IfRunning) {
    # From the folder of the program, such as MSSQL16.SALES, so the instance need not run.
    $found = try { if ([string](Find-Node $Node).State -in 'Up', 'Paused') { Find-Service $Node $Service } } catch { $null }
    if ($IfRunning -and $found.State -ne 'Running') { return 0 }
    if ($found.PathName -match '\\MSSQL(\d+)[_.][^\\]*\\MSSQL\\Binn\\') { [int]$Matches[1] } else { 0 }
}

function Assert-Partner([hashtable]$s) {
    # A repair must not open automatic failover to an instance that was upgraded after the plan was made.
    foreach ($partner in $s.Partners) {
        $node = $partner.Node
        $version = Read-InstalledVersion $node $partner.Service
        if ($Plan.HasWork -and -not $version) { $version = Get-RunningVersion $partner.Server }
        if (-not $version) { $Run.Notes += "Not checked: the version of SQL Server on $node." }
        if ($version -le $partner.Version) { continue }

        foreach ($name in $partner.Resources) {
            $owner = (Find-Resource $name).OwnerNode.Name
            $current = Read-InstalledVersion $owner $partner.Service
            if ($Plan.HasWork -and -not $current) { $current = Get-RunningVersion (Get-Primary $name) }
            if ($version -le $current) { continue }
            if ($Plan.HasWork -and $partner.Server -and (Test-ManualFailover $name $partner.Server)) { continue }

            $fix = if ($partner.Server) { 'set its replica to manual failover' } else { 'remove it from the possible owners' }
            $Run.Details = "Fix:              put the old version back on $node. Or $fix, and make a new plan."
            Stop-Run 3 "$node runs a newer version of SQL Server than planned, so an automatic failover of $name would upgrade its databases for good."
        }
    }
}

function Find-Installation([string]$Role, [string]$Node) { $Plan.Installations | Where-Object { $_.Role -eq $Role -and $_.Node -eq $Node } }

function Get-Version([hashtable]$Installation) {
    $node, $server = $Installation.Node, $Installation.Server
    $key = "version of $node $($Installation.Service)"
    if ($Run.Readings.ContainsKey($key)) { return $Run.Readings[$key] }

    $version = 0
    if ($Plan.HasWork -and -not (Test-NodeDown $node)) { $version = Get-RunningVersion $server }
    # While Setup has stopped an instance, its folder may still be the old one.
    if (-not $version) { $version = Read-InstalledVersion $node $Installation.Service -IfRunning:($server -and (Test-MayBeUpgraded $node)) }
    $Run.Readings[$key] = $version
    $version
}

function Get-DatabaseVersion([string]$Role) {
    # The version that runs the role. The progress file keeps it for the time when the role is offline.
    $marks = if ($Plan.HasWayOut) { $Progress.Marks } else { @{} }
    $key = "version $([uri]::EscapeDataString($Role))"
    foreach ($owner in Find-Installation $Role (Find-Role $Role).OwnerNode.Name) {
        $version = if ([string](Find-Resource $owner.Resource).State -eq 'Online') { Get-Version $owner }
        if ($version) { $marks[$key] = $version }
    }
    $marks[$key] -as [int]
}

function Register-Version([string[]]$Roles) {
    $Run.Readings = @{}
    foreach ($role in $Roles | Where-Object { $_ } | Select-Object -Unique) { $null = Get-DatabaseVersion $role }
}

function Test-MayBeUpgraded([string]$Node) {
    # Once the last upgrade is done, all instances have the same version again.
    $upgrades = @($Steps | Where-Object { $_.UpgradesSql })
    $reached = $Run.Position
    if ($Plan.HasWayOut) { $reached = Get-FurthestPosition }
    $upgrades -and $reached -lt $upgrades[-1].Changes[0].Number -and ($upgrades | Where-Object { (Test-Same $_.Node $Node) -and $_.Changes[0].Number -le $reached + 1 })
}

function Find-VersionFault([string]$Role, [string]$Node) {
    # Why the version on a node does not suit the databases of a role. IsGuess: one of the two versions is unknown.
    $installation = Find-Installation $Role $Node | Select-Object -First 1
    if (-not $installation) { return }
    $name = if ($installation.Server) { $installation.Server } else { $Node }
    $version = Get-Version $installation
    $current = Get-DatabaseVersion $Role

    if ($version -and $current) {
        if ($version -lt $current) { return (New-Fault "$name runs an older version of SQL Server, which cannot open the databases of $Role" "upgrade $name") + @{ IsUnfit = $true } }
        if ($version -eq $current) { return }
        $problem = "$name runs a newer version of SQL Server, so a failover would upgrade the databases of $Role for good"
        return (New-Fault $problem "finish the upgrade, or put the old version back on $name") + @{ IsNewer = $true }
    }

    $isAhead = $Plan.Installations | Where-Object { $_.Role -eq $Role } | ForEach-Object { Get-Version $_ } | Where-Object { $_ -and $_ -lt $version }
    if ($installation.WasNewer -or $isAhead -or (Test-MayBeUpgraded $Node)) {
        $problem = "$name may run a newer version of SQL Server, so a failover could upgrade the databases of $Role for good"
        (New-Fault $problem 'start both instances, so that their versions can be read') + @{ IsNewer = $true; IsGuess = $true }
    }
}
