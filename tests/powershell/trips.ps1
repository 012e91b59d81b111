# Round trips of changes that go through SQL Server: the script, and a person who does what it asks for at once.
# Each function leaves on-*.state, which should be the desired estate, and back-*.state, which should be the current one.

# What the person does for the task that fits a pattern, with its groups. Statements need no entry.
$People = @{
    '^Install (KB\d+) on (\w+)' = { param($Update, $Node) Invoke-Command $Node { wusa "$using:Update.msu" }; Restart-Computer $Node -Wait }
    '^Remove KB(\d+) on (\w+)' = { param($Number, $Node) Invoke-Command $Node { wusa /uninstall "/kb:$using:Number" }; Restart-Computer $Node -Wait }
    '^Upgrade (\w+) in place to Windows Server (\d+)' = { param($Node, $To) Invoke-Command $Node { setup.exe /auto upgrade "/RELEASE=$using:To" } }
    '^Put Windows Server (\d+) back on (\w+)' = { param($To, $Node) Invoke-Command $Node { setup.exe /auto upgrade "/RELEASE=$using:To" } }
    '^On (\w+), run the Setup of SQL Server (\d+)' = { param($Node, $To) Install-SqlServer $Node $To }
    '^Put SQL Server (\d+) back on (\w+)' = { param($To, $Node) Install-SqlServer $Node $To }
    '^At the console of (\w+), give its adapter in (.*)' = { param($Node, $Task) Move-Adapter $Node $Task }
    '^(Wait until \S+ is CONNECTED|Wait until redo_queue_size|Check that \S+ (is the primary|runs))' = { Start-Sleep 3600 }
    '^Pause the log backup jobs.*?(Connect to .*)' = {
        param($Work)
        foreach ($one in [regex]::Matches($Work, 'Connect to (\S+), and run in master: ((BACKUP|RESTORE) [^;]+; [^;]+;)')) {
            Invoke-Sqlcmd -ServerInstance $one.Groups[1].Value -Query $one.Groups[2].Value
        }
    }
    'load balancer|security groups|secondary private address' = { }
    '^The cluster is already past step' = { }
    '^Test the applications' = { }
    '^The routing address of \S+ stays' = { }
}

function Install-SqlServer($Node, $To) { Invoke-Command $Node { setup.exe /ACTION=Upgrade /INSTANCENAME=MSSQLSERVER "/RELEASE=$using:To" } }

# For subnets of 256 addresses.
function Move-Adapter($Node, $Task) {
    $from, $to = [regex]::Matches($Task, '[\d.]+(?=/24)').Value
    $adapter, $address = (Get-ClusterNetwork | Where-Object Address -EQ $from).Name, ($to -replace '0$', '11')
    Invoke-Command $Node { netsh.exe interface ipv4 set address $using:adapter static $using:address 255.255.255.0 }
    if ($Task -match 'that appears (.*)\.') { (Get-ClusterNetwork | Where-Object Address -EQ $to).Name = $Matches[1] }
}

# A cluster, and a folder in which the script has not run yet.
function Open-Trip([string] $State) {
    Remove-Item progress-*.txt
    Open-Cluster $State
}

function Invoke-Person($Result) {
    foreach ($one in $Result.statements) {
        if ($one.awaits) { Start-Sleep 60 }
        if ($Result.message -match 'use the name that (SUSER_SNAME\(\w+\))') {
            $login = Invoke-Sqlcmd -ServerInstance $one.server -Query "SELECT $($Matches[1]) AS name"
            $one.statement = $one.statement.Replace('NT AUTHORITY\SYSTEM', $login.name)
        }
        Invoke-Sqlcmd -ServerInstance $one.server -Database master -Query $one.statement
    }
    if ($Result.statements) { return }
    $task = $Result.message.Split("`n")[1]
    $patterns = @($People.Keys | Where-Object { $task -match $_ })
    if ($patterns.Count -ne 1) { throw "$($patterns.Count) people for: $($Result.message)" }
    $null = $task -match $patterns[0]
    & $People[$patterns[0]] $Matches[1] $Matches[2]
}

# Runs the script until it asks for nothing more. Gives its last result.
# -Done is there in every run, as when the same command is repeated: it must confirm nothing that was not asked for.
function Invoke-Trip([switch] $RunSql, [switch] $Undo) {
    foreach ($turn in 1..60) {
        $result = ./apply.ps1 -Json -RunSql:$RunSql -Undo:$Undo -Done | ConvertFrom-Json
        if ($result.exit -ne 3010) { return $result }
        if ($RunSql -and $result.statements) { throw "$env:CALLBOARD_STATE leaves a statement to a person: $($result.message)" }
        $null = Invoke-Person $result
    }
    throw "$env:CALLBOARD_STATE does not end: $($result.message)"
}

function Assert-End($Result, [int] $Exit, [string] $Says) {
    if ($Result.exit -ne $Exit -or $Result.message -cnotmatch $Says) {
        throw "$env:CALLBOARD_STATE`: expected $Exit and '$Says', found $($Result.exit): $($Result.message)"
    }
}

# The number of steps before the point of no return; all of them if there is none.
function Get-ReversibleCount {
    $steps = (Get-Content -Raw plan.json | ConvertFrom-Json).steps
    @($steps | Where-Object point_of_no_return | ForEach-Object { $_.id - 1 }) + $steps.Count | Select-Object -First 1
    $steps.Count
}

# There and back. With a point of no return: up to it and back, and then there, from where -Undo changes nothing.
function Test-Trip([string] $Name, [switch] $RunSql, [string] $Done = '(?s)^DONE(?!.*Not verified)') {
    $reversible, $all = Get-ReversibleCount
    Open-Trip "on-$Name.state"
    Assert-End (Invoke-Trip -RunSql:$RunSql) 0 $Done
    if ($reversible -eq $all) {
        Copy-Item "on-$Name.state" "back-$Name.state"
        Open-Cluster "back-$Name.state"
    }
    else {
        Assert-End (Invoke-Trip -RunSql:$RunSql -Undo) 1 'point of no return'
        Open-Trip "back-$Name.state"
        while ((./apply.ps1 -Json -WhatIf | ConvertFrom-Json).steps[$reversible - 1].outcome -ne 'already') {
            $result = ./apply.ps1 -Json -RunSql:$RunSql -Step -Done | ConvertFrom-Json
            if ($result.exit -eq 3010) { $null = Invoke-Person $result } else { Assert-End $result 0 '^Done up to' }
            Start-Sleep 3600
        }
    }
    Assert-End (Invoke-Trip -RunSql:$RunSql -Undo) 0 '^UNDONE'
}

# The same where the script cannot connect, though the person can.
function Test-TripWithoutConnection {
    function New-Object {
        if ($args[0] -eq 'System.Data.SqlClient.SqlConnection') { throw 'Login failed.' }
        Microsoft.PowerShell.Utility\New-Object @args
    }
    Test-Trip unconnected -Done '(?s)^DONE.*Not verified.*Login failed'
}

# A kill leaves a beginning of the state file of a whole trip. The marks of the script count as lost too.
function Test-TripKills([string] $Name) {
    $reversible, $all = Get-ReversibleCount
    $trips = @("back-$Name.state") + @(if ($reversible -lt $all) { "on-$Name.state" })
    foreach ($trip in $trips) {
        $lines = Get-Content $trip
        foreach ($kill in Find-Command $trip) {
            # Every other one goes on with the statements left to a person.
            $runSql = -not $runSql
            foreach ($way in @('on') + @(if ($trip -like 'back-*') { 'back' })) {
                $state = "$way-killed-$kill-$trip"
                Set-Content $state $lines[0..$kill]
                Open-Trip $state
                Assert-End (Invoke-Trip -RunSql:$runSql -Undo:($way -eq 'back')) 0 $(if ($way -eq 'on') { '^DONE' } else { '^UNDONE' })
            }
        }
    }
}
