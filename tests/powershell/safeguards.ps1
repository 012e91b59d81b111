# The law and the cases of suites/changes/safeguards.rs. It needs harness.ps1 and trips.ps1.
$ProgressPreference = 'SilentlyContinue'
$People['^Copy the packages|packages.* back|^It stays on|^The cluster is in the middle'] = { }
$People["Copy-DbaLogin .* -Destination \(Connect-DbaInstance '(.+?)'.* -Login '(.+?)'"] = {
    param([string] $Server, [string] $Login) Invoke-Sqlcmd -ServerInstance $Server "CREATE LOGIN [$Login] FROM WINDOWS"
}
$SsisKey = 'SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile'

function Invoke-Once([switch] $Undo, [switch] $Step, [switch] $Done, [switch] $WhatIf) { ./apply.ps1 -Json -RunSql @PSBoundParameters | ConvertFrom-Json }

function Get-Group { Get-ClusterResource | Where-Object { $_.ResourceType.Name -eq 'SQL Server Availability Group' } }

function Unregister-SsisConfiguration([string] $Node) {
    Remove-ClusterCheckpoint -ResourceName SSIS -RegistryCheckpoint -CheckpointName $SsisKey -Force
    Invoke-Command $Node { Set-ItemProperty "HKLM:\$using:SsisKey" '(default)' 'C:\other.xml' }
}

# All that works now, read without any function of the script.
function Get-Working {
    Get-ClusterResource | Where-Object { $_.State -eq 'Online' } | ForEach-Object { "resource $_" }
    foreach ($group in Get-Group | Where-Object State -EQ Online) {
        $query = "SELECT name FROM sys.server_principals WHERE is_disabled = 0 AND type = 'S' UNION SELECT name FROM msdb.dbo.sysjobs"
        Invoke-Sqlcmd -ServerInstance $group.OwnerNode.Name $query | ForEach-Object { "$($_.name) on the primary of $group" }
    }
    foreach ($role in Get-ClusterGroup | Where-Object Name -EQ SQLG) {
        Invoke-Command $role.OwnerNode.Name {
            if ((Get-Service MsDtsServer130).Status -eq 'Running' -and (Test-Path (Get-ItemProperty "HKLM:\$using:SsisKey").'(default)')) { 'SSIS' }
        }
    }
}

# Replays what has happened so far on another estate, which adds its fault or takes it away.
function Open-Replay([string] $Estate, [string[]] $Journal) {
    $env:CALLBOARD_CLUSTER = $Estate
    $state = "trial-$([guid]::NewGuid()).state"
    $null = '' | & $env:CALLBOARD_PROGRAM serve $Estate --state $state 2>&1
    Add-Content $state @($Journal | Select-Object -Skip 1)
    Open-Cluster $state
}

# Runs the plan undisturbed. Gives the cluster and the progress file at its start, and after each step.
function Get-Stage([int] $Count) {
    Open-Trip undisturbed.state
    foreach ($done in 0..$Count) {
        while ($done -and (Invoke-Once -WhatIf).steps[$done - 1].outcome -ne 'already') {
            $result = Invoke-Once -Step -Done
            if ($result.exit -ne 3010) { Assert-End $result 0 '^(DONE|Done up to)'; break }
            $null = Invoke-Person $result
            Start-Sleep 600
        }
        @{ Journal = Get-Content undisturbed.state; Progress = Get-Item progress-*.txt | Get-Content }
    }
}

# Moves the first role for clients to the first other node that takes it.
function Invoke-Failover {
    $group = Get-Group | Select-Object -First 1
    $role = if ($group) { $group.OwnerGroup.Name } else { 'SQLG' }
    $owner = (Get-ClusterGroup $role).OwnerNode.Name
    $node = (Get-ClusterNode | Where-Object { $_.State -eq 'Up' -and $_.Name -ne $owner } | Select-Object -First 1).Name
    $null = if ($group) { Invoke-Sqlcmd -ServerInstance $node "ALTER AVAILABILITY GROUP [$group] FAILOVER" } else { Move-ClusterGroup $role -Node $node }
    Start-Sleep 300
    Assert-Same (Get-ClusterGroup $role).OwnerNode $node
}

# Runs the commands in a message, and gives their number.
function Invoke-Advice([string] $Message) {
    $commands = @($Message -split "`n" -cmatch '^  (On \S+:  |[A-Z]\w+-[A-Z]\w+ )')
    foreach ($line in $commands) {
        $null = if ($line -match '^  On (\S+):  (.*)') { Invoke-Sqlcmd -ServerInstance $Matches[1] $Matches[2] } else { Invoke-Expression $line }
    }
    Start-Sleep 300
    $commands.Count
}

# Runs the script until it asks for nothing more. Gives its last result, with the messages of all runs in Said.
function Invoke-Watched([bool] $Undo, [string[]] $AtStart) {
    $working = @(Get-Working | Where-Object { $AtStart -contains $_ })
    $said = foreach ($turn in 1..20) {
        $result = Invoke-Once -Undo:$Undo -Done
        $result.message
        $now = @(Get-Working)
        $lost = @($working | Where-Object { $now -notcontains $_ })
        if ($lost) { throw "It has taken down $($lost -join ', '): $($result.message)" }
        if ($result.exit -ne 3010) { break }
        $null = Invoke-Person $result
    }
    $result | Add-Member Said ($said -join "`n") -PassThru
}

function Test-Trial([hashtable] $Trial, [hashtable] $Stage, [string] $ProgressFile, [string[]] $AtStart) {
    Remove-Item progress-*.txt
    if ($Stage.Progress) { Set-Content $ProgressFile $Stage.Progress }
    Open-Replay ($Trial.estate ?? 'current.toml') $Stage.Journal
    # The sound estate has no table for a login or job that all replicas have.
    if ($Trial.estate) { $AtStart += @(Get-Working) }
    elseif ($Trial.command) { $null = Invoke-Expression $Trial.command }
    else { Invoke-Failover }
    $isUndo = [bool] $Trial.undo
    $result = Invoke-Watched $isUndo $AtStart
    if ($Trial.says -and ($result.Said -notmatch "(?s)$($Trial.says)" -or ($result.exit -eq 0) -ne [bool] $Trial.warns)) {
        throw "Expected '$($Trial.says)': $($result.Said)"
    }
    if ($result.exit) {
        $count = Invoke-Advice ($result.message -replace 'Until then.*(\n  .*)*')
        if (-not $count -and -not $Trial.estate) { throw "It names no command: $($result.message)" }
        # The fix is work that the mock has no command for, such as the import of a certificate.
        if (-not $count) { Open-Replay current.toml (Get-Content $env:CALLBOARD_STATE) }
        $result = Invoke-Watched $isUndo $AtStart
    }
    Assert-End $result 0 $(if ($isUndo) { '^UNDONE' } else { '^DONE' })
}

# Makes each trial of trials.json, and fails at the end with all that went wrong.
function Test-Law {
    $plan = Get-Content -Raw plan.json | ConvertFrom-Json
    $trials = @(Get-Content -Raw trials.json | ConvertFrom-Json -AsHashtable)
    foreach ($trial in $trials | Where-Object says) {
        $trial.done = if ($trial.before) { @($plan.steps | Where-Object title -Match $trial.before)[0].id - 1 } else { $plan.steps.Count }
    }
    Open-Trip
    $atStart = @(Get-Working)
    $stages = @(Get-Stage ($trials.done | Measure-Object -Maximum).Maximum)
    $failures = foreach ($trial in $trials) {
        try { Test-Trial $trial $stages[$trial.done] "progress-$($plan.hash.Substring(0, 12)).txt" $atStart }
        catch { "$($trial | ConvertTo-Json -Compress)`n$_`n" }
    }
    if ($failures) { $failures | Write-Host; throw "$(@($failures).Count) of $($trials.Count) trials failed." }
}

# ---- Cases. The first two plans move Orders to N2, the third restarts SQL Server, and the others repair N2. ----

function Test-RefusedRead {
    $env:CALLBOARD_SQL_FAULTS = '*=no-msdb'; Open-Trip
    $result = Invoke-Once
    Assert-End $result 0 '^DONE'
    Assert-Same $result.unverified 'Needed jobs on N2'

    $env:CALLBOARD_SQL_FAULTS = 'N2=no-view-any-definition'; Open-Trip
    $null = Invoke-Apply 3010 'same major version'
    $result = Invoke-Apply 3010 'Not verified: +Needed logins on N2, such as app' -Done
    Assert-Same $result.statements.server N2
    $env:CALLBOARD_SQL_FAULTS = ''
}

function Test-ApprovedFault {
    Open-Trip
    Invoke-Sqlcmd -ServerInstance N2 'ALTER LOGIN app DISABLE'
    $result = Invoke-Once
    Assert-End $result 3 '(?s)^NOT STARTED(?!.*(shop_app|Agent)).*login app is disabled on N2'
    Assert-Same (Invoke-Advice $result.message) 1
    Assert-End (Invoke-Once) 0 '^DONE'
}

function Test-Restart {
    Open-Trip
    Invoke-Command N1 { Remove-Item T:\TempDB }
    $result = Invoke-Once
    Assert-End $result 3 '(?s)^NOT STARTED.*TempDB is missing on N1'
    Assert-Same (Get-ClusterResource 'SQL Server').State Online
    Assert-Same (Invoke-Advice $result.message) 1
    Assert-End (Invoke-Once) 0 '^DONE'
}

function Test-Stranded {
    $env:COMPUTERNAME = 'N2'; Open-Trip
    Assert-End (Invoke-Once) 0 '^DONE'
    Stop-Computer N1 -Force; Start-Sleep 300
    $result = Invoke-Once -Undo
    Assert-End $result 3 '(?s)^STOPPED(?!.*DISABLE).*web_app.*N1 is down.*changed nothing.*safe to reverse.*Suspend-ClusterNode'

    Open-Trip
    Invoke-Sqlcmd -ServerInstance N2 'ALTER LOGIN web_app ENABLE'
    Assert-End (Invoke-Once) 0 '^DONE'
    # The step that would do harm is not the script's to reverse.
    Invoke-Failover
    Assert-End (Invoke-Once -Undo) 0 '(?s)^NOT FULLY ROLLED BACK.*Stays: .*On N2:  ALTER LOGIN \[web_app\] DISABLE'
    Assert-Same (Get-ClusterNode N2).State Paused
}

function Test-HarmlessRollback {
    $env:COMPUTERNAME = 'N2'; Open-Trip
    Assert-End (Invoke-Trip -RunSql) 0 '^DONE'
    Stop-Computer N1 -Force; Start-Sleep 300
    $result = Invoke-Watched $true (Get-Working)
    Assert-End $result 0 '(?s)^NOT FULLY ROLLED BACK.*DROP LOGIN \[CORP\\etl\]'
    Assert-Same ($result.Said -match 'Warning: .*Agent is (stopped|disabled) on N2') True
}
