# ---- Versions ----------------------------------------------------------------

function Read-WindowsRelease([string]$Node) {
    $build = [string](Find-Node $Node).BuildNumber
    $names = @{ '9600' = '2012 R2'; '14393' = '2016'; '17763' = '2019'; '20348' = '2022'; '26100' = '2025' }
    if ($names[$build]) { $names[$build] } elseif ($build) { "build $build" }
}

function Read-FunctionalLevel {
    # Windows Server 2012 R2 does not have the property.
    $level = [string](Get-Cluster).ClusterFunctionalLevel
    $names = @{ '' = '2012 R2'; '8' = '2012 R2'; '9' = '2016'; '10' = '2019'; '11' = '2022'; '12' = '2025' }
    if ($names[$level]) { $names[$level] } else { "level $level" }
}

function Read-SqlRelease([string]$Node, [string[]]$Services) {
    # From the folder of the program, such as MSSQL16.SALES, because a passive node has no instance to ask.
    # Of several instances the oldest counts, so the step stays open until Setup has upgraded them all.
    $names = @{ '10' = '2008'; '10_50' = '2008 R2'; '11' = '2012'; '12' = '2014'; '13' = '2016'; '14' = '2017'; '15' = '2019'; '16' = '2022'; '17' = '2025' }
    $all = Invoke-OnNode $Node { Get-CimInstance -ClassName Win32_Service | Select-Object Name, PathName }
    $found = foreach ($service in $Services) {
        $path = [string]($all | Select-Name $service).PathName
        if ($path -match '\\MSSQL(\d+(?:_50)?)\.[^\\]*\\MSSQL\\Binn\\') { $names[$Matches[1]] }
        elseif ($path -match '\\MSSQL\.\d+\\') { '2005' }
        else { return }
    }
    $found | Sort-Object | Select-Object -First 1
}

function Read-TargetRelease([string]$Resource, [string]$Node, [string]$Service, [string]$Expected) {
    # For the move of a failover cluster instance.
    $owner = (Find-Resource $Resource).OwnerNode.Name
    $target, $current = $Node, $owner | ForEach-Object { try { [string](Read-SqlRelease $_ $Service) } catch { '' } }
    if ($target -and $current) { return Compare-Version $target $current $owner $Expected }
    $Run.Notes += "Not checked: whether $Node has the right SQL Server version for $Resource. The path of the service $Service could not be read on both nodes."
    $Expected
}

# ---- Subnets -----------------------------------------------------------------

function Read-Adapter([string]$Node, [string[]]$Subnets, [string[]]$Names) {
    # In which of the two subnets is the node? Windows numbers a new network, and later steps need its name.
    $goal = [int](-not $Undo)
    $own = Get-ClusterNetworkInterface | Where-Object { Test-Same $_.Node $Node } | ForEach-Object { $_.Network }
    foreach ($network in $own | Where-Object { $_.AddressMask }) {
        $bits = -join (([ipaddress]$network.AddressMask).GetAddressBytes() | ForEach-Object { [Convert]::ToString($_, 2) })
        $at = [array]::IndexOf($Subnets, "$($network.Address)/$(($bits -replace '0').Length)")
        if ($at -eq $goal -and $Names -notcontains $network.Name) { return $Subnets[1 - $goal] }
        if ($at -ge 0) { return $Subnets[$at] }
    }
}
