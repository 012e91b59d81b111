# The laws and the cases of suites/changes/way_out.rs. It needs harness.ps1, trips.ps1 and safeguards.ps1.

function Get-Role { $group = Get-Group | Select-Object -First 1; Get-ClusterGroup $(if ($group) { $group.OwnerGroup.Name } else { 'SQLG' }) }

function Stop-Node([string] $Node) {
    $env:COMPUTERNAME = (Get-Role).OwnerNode.Name
    Stop-Computer $Node -Force; Start-Sleep 300
}

function Start-Node([string] $Node) { $null = Start-ClusterNode $Node; Start-Sleep 900 }

function Update-Node([string] $Node) { Invoke-Command $Node { wusa KB5040001.msu }; Restart-Computer $Node -Wait; Start-Sleep 600 }

function Move-Role([string] $Node) {
    $group = Get-Group | Select-Object -First 1
    $null = if ($group) { Invoke-Sqlcmd -ServerInstance $Node "ALTER AVAILABILITY GROUP [$group] FAILOVER" } else { Get-Role | Move-ClusterGroup -Node $Node }
    Start-Sleep 300
}

# The modes of the replicas, such as "N1 FAILOVER_MODE AUTOMATIC", read without any function of the script.
function Get-Mode {
    if (-not (Get-Group)) { return }
    $query = 'SELECT replica_server_name AS name, availability_mode_desc AS commits, failover_mode_desc AS fails FROM sys.availability_replicas'
    Invoke-Sqlcmd -ServerInstance (Get-Role).OwnerNode.Name $query | ForEach-Object { "$($_.name) AVAILABILITY_MODE $($_.commits)"; "$($_.name) FAILOVER_MODE $($_.fails)" }
}

function Get-Automatic { "$(@(Get-Mode) -like '* AUTOMATIC' -replace ' .*' | Sort-Object)" }

# Runs the call of the script that a message prints after a label, exactly as it is printed.
function Invoke-Printed($Result, [string] $Label) {
    if ($Result.message -notmatch "(?m)^${Label}:.*?(\.\\apply\.ps1.* -RunSql.*)$") { throw "No complete command after '$Label': $($Result.message)" }
    Invoke-Expression "$($Matches[1]) -Json" | ConvertFrom-Json
}

# Each mode and pause that is still changed must be named with its command. Automatic failover to a node in maintenance has none.
function Assert-Named($Result, [string[]] $OriginalModes, [string[]] $InMaintenance) {
    $patterns = @(Get-ClusterNode | Where-Object State -EQ Paused | ForEach-Object { "Changed: +Node $_ is Paused"; "Resume-ClusterNode -Name '$_'" })
    # A node that went down while it was paused comes back paused.
    $patterns += @($InMaintenance | Where-Object { $_ } | ForEach-Object { "Resume-ClusterNode -Name '$_'" })
    $modes = @(Get-Mode)
    foreach ($lost in $OriginalModes | Where-Object { $modes -notcontains $_ }) {
        $server, $option, $value = -split $lost
        $patterns += "Changed: +$option of the replica $server "
        $patterns += if ($value -eq 'AUTOMATIC' -and $InMaintenance -contains $server) { "(?s)^(?!.*N'$server' WITH \($option).*$server keeps manual failover" }
        else { "N'$server' WITH \($option = $value\)" }
    }
    if ($patterns) { $patterns += '^(STOPPED|NOT FULLY)' }
    foreach ($pattern in $patterns | Where-Object { $Result.message -cnotmatch $_ }) { throw "Expected '$pattern': $($Result.message)" }
}

# Brings about the event of a trial. False if the cluster offers no such event at this stage.
function Invoke-Event([string] $Name, $NextStep) {
    $owner = (Get-Role).OwnerNode.Name
    $others = Get-ClusterNode | Where-Object { $_.Name -ne $owner }
    $node = switch ($Name) {
        'bystander' { $others | Where-Object { $_.State -eq 'Up' -and $NextStep.title -notmatch $_.Name } | Select-Object -Last 1 }
        'paused node' { $others | Where-Object State -EQ Paused }
        'failback' { $others | Where-Object { $_.Name -eq 'N1' -and $_.State -eq 'Up' } }
    }
    if ($Name -eq 'witness') { $null = Stop-ClusterResource Witness }
    elseif (-not $node) { return $false }
    elseif ($Name -eq 'failback') { Move-Role N1 }
    else { Stop-Node $node.Name }
    $true
}

function Test-WayOut([hashtable] $Trial, $NextStep, [string[]] $OriginalModes) {
    $paused = @(Get-ClusterNode | Where-Object State -EQ Paused).Name
    if (-not (Invoke-Event $Trial.event $NextStep)) { return $false }
    $working = @(Get-Working) -notmatch '^resource .*IP'

    # Manual work is progress, so only the calls that stop count towards the limit of three.
    $result = Invoke-Once -Undo:([bool] $Trial.undo)
    for ($stops = $turns = 0; ; $turns++) {
        if ($stops -ge 3 -or $turns -ge 12) { throw "The advice goes in a circle: $($result.message)" }
        $now = @(Get-Working)
        foreach ($lost in $working | Where-Object { $now -notcontains $_ }) { throw "It has taken down ${lost}: $($result.message)" }
        $isUnfinished = $result.message -cmatch '^NOT FULLY'
        if ($isUnfinished) { Assert-Same $result.exit 3010 }
        elseif ($result.exit -eq 3010) { $null = Invoke-Person $result; $result = Invoke-Printed $result 'To continue'; continue }

        $inMaintenance = @(Get-ClusterNode | Where-Object { $_.State -eq 'Paused' -or ($_.State -eq 'Down' -and $paused -contains $_.Name) }).Name
        # The commands that follow a printed resume are written for a node that is up.
        $inMaintenance = @($inMaintenance | Where-Object { $result.message -notmatch "(?m)^  Resume-ClusterNode -Name '$_'" })
        Assert-Named $result $OriginalModes $inMaintenance
        if (-not $result.exit -or $isUnfinished -or $result.message -notmatch '(?m)^(To roll back|To go forward): +\.') { break }
        $stops++
        $result = Invoke-Printed $result $Matches[1]
    }
    if ($Trial.event -ne 'failback' -and $result.message -cmatch '^(UN)?DONE\.') { throw "The result hides the loss: $($result.message)" }
    if ($Trial.ends -and $result.message -cnotmatch $Trial.ends) { throw "Expected '$($Trial.ends)': $($result.message)" }

    # The commands that are called safe must work, and bring automatic failover back wherever a node can have it.
    if ($result.message -match 'Until then') { $null = Invoke-Advice $result.message }
    $now = @(Get-Working)
    Assert-Same ($working | Where-Object { $now -notcontains $_ }) ''
    $expected = @($OriginalModes) -like '* AUTOMATIC' -replace ' .*' | Where-Object { $inMaintenance -notcontains $_ } | Sort-Object
    Assert-Same (Get-Automatic) "$expected"
    $true
}

# Makes each trial of trials.json, and fails at the end with all that went wrong.
function Test-WayOutLaw {
    $plan = Get-Content -Raw plan.json | ConvertFrom-Json
    $trials = @(Get-Content -Raw trials.json | ConvertFrom-Json -AsHashtable)
    Open-Trip
    $modes = @(Get-Mode)
    $stages = @(Get-Stage ($trials.done | Measure-Object -Maximum).Maximum)
    $made = 0
    $failures = foreach ($trial in $trials) {
        Remove-Item progress-*.txt, apply-*.log
        if ($stages[$trial.done].Progress) { Set-Content "progress-$($plan.hash.Substring(0, 12)).txt" $stages[$trial.done].Progress }
        $env:COMPUTERNAME = 'N1'
        Open-Replay current.toml $stages[$trial.done].Journal
        try { if (Test-WayOut $trial $plan.steps[$trial.done] $modes) { $made++ } elseif ($trial.ends) { throw 'The event is not possible.' } }
        catch { "$($trial | ConvertTo-Json -Compress)`n$_`n" }
    }
    if ($failures -or 3 * $made -lt $trials.Count) { $failures | Write-Host; throw "$(@($failures).Count) trials failed, and $made passed." }
}

# Previews the plan of each folder in plans.json on its unchanged cluster, and takes some of them to the end and back.
function Test-AcceptedFaultLaw {
    $failures = foreach ($one in Get-Content -Raw plans.json | ConvertFrom-Json) {
        Open-Folder $one.folder
        Open-Trip
        $env:COMPUTERNAME = @(Get-ClusterNode | Where-Object State -NE Down)[0].Name
        try {
            $result = Invoke-Once -WhatIf
            if ($one.announced) { Assert-End $result 3 $one.announced; continue }
            Assert-End $result 0 '^This was a preview'
            if (-not $one.travels) { continue }
            Assert-End (Invoke-Trip -RunSql) 0 '^DONE'
            Assert-End (Invoke-Trip -RunSql -Undo) 0 '^UNDONE'
        }
        catch { "$($one.name)`n$_`n" }
    }
    if ($failures) { $failures | Write-Host; throw "$(@($failures).Count) plans were refused." }
}

# ---- Cases for the patch of N3 (asynchronous), N2 and N1 (the primary) ----

function Test-NodeReturns {
    Open-Trip
    Assert-End (Invoke-Once) 3010 '(?s)Install KB5040001 on N3.*Changed: +FAILOVER_MODE of the replica N1'
    Assert-End (./apply.ps1 -RunSql -Done -Json | ConvertFrom-Json) 3010 '-Done is not enough: N3'
    $env:CALLBOARD_SESSION = 'not-elevated'
    Assert-End (Invoke-Once) 2 '(?s)^STOPPED.*Administrator rights.*N2 of Orders AG was last set to MANUAL'
    $env:CALLBOARD_SESSION = ''

    Stop-Node N3
    $result = Invoke-Printed (Invoke-Once) 'To roll back'
    Assert-End $result 3010 '^NOT FULLY ROLLED BACK'
    Assert-Same (Get-Automatic) 'N1 N2'
    Start-Node N3
    Assert-End (Invoke-Printed $result 'To finish') 0 '^UNDONE\.'
    Assert-Same (Get-ClusterNode).State 'Up Up Up'

    # The operator makes the cluster safe by hand, and continues on another night.
    Assert-End (Invoke-Once) 3010 'on N3'
    Stop-Node N3
    Assert-Same (Invoke-Advice (Invoke-Once).message) 2
    $result = Invoke-Once
    Assert-Same "$($result.exit) $(Get-Automatic)" '3 N1 N2'
    Start-Node N3
    Assert-End (Invoke-Printed $result 'To continue') 3010 'on N3'
    Assert-Same (Get-Automatic) ''
    Assert-End (Invoke-Trip -RunSql) 0 '^DONE\. All 14 steps'

    Move-Role N1
    Assert-End (Invoke-Once) 0 '(?s)^DONE\. This plan had already finished at \d{4}-.*changed nothing'
}

function Test-NewerVersion {
    Open-Trip
    Assert-End (Invoke-Once) 3010 'on N3'
    Install-SqlServer N2 2025; Start-Sleep 3600
    $result = Invoke-Once -Undo
    Assert-End $result 3 '(?s)^STOPPED.*N2 runs a newer version'
    $null = Invoke-Advice $result.message
    Assert-Same (Get-Automatic) N1
}

function Test-UpdatedNode {
    Open-Trip; Update-Node N2
    $result = Invoke-Trip -RunSql
    Assert-End $result 0 '(?s)^DONE\..*Passed over: +N2'
    Assert-End (Invoke-Trip -RunSql -Undo) 0 '(?s)^UNDONE\..*Passed over: +N2'
    Assert-Same ('N1', 'N2', 'N3' | Where-Object { Invoke-Command $_ { Get-HotFix | Where-Object HotFixID -EQ KB5040001 } }) N2

    Update-Node N3; Move-Role N2; Update-Node N1; Move-Role N1
    $result = Invoke-Once
    Assert-End $result 0 '^DONE\. Every node already has the update'
    Assert-Same $result.changed False
}

function Test-EarlyCheck {
    Open-Trip
    $disable = { Invoke-Sqlcmd -ServerInstance N2 'ALTER LOGIN [NT AUTHORITY\SYSTEM] DISABLE' }
    & $disable
    foreach ($isPreview in $true, $false) { Assert-End (Invoke-Once -WhatIf:$isPreview) 3 '(?s)^NOT STARTED.*Step 9 .*SYSTEM is disabled on N2' }

    # Later, the same fault must not keep N3 paused.
    Open-Trip
    Assert-End (Invoke-Once) 3010 'on N3'
    Update-Node N3; & $disable
    Assert-End (Invoke-Once -WhatIf) 0 '(?s)would stop at step 9.*SYSTEM is disabled on N2'
    Assert-End (Invoke-Once -Step) 0 '^Done up to step 5'
}

# ---- Cases for the DR test from N1 to N3 ----

function Test-RequiredSecondary {
    Open-Trip
    Assert-End (Invoke-Once) 3010 'Test the applications'
    Invoke-Sqlcmd -ServerInstance N3 'ALTER AVAILABILITY GROUP [Orders AG] SET (REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT = 1)'
    Stop-Node N2
    $result = Invoke-Once -Done
    Assert-End $result 1 '(?s)^STOPPED(?!.*-Undo).*commits would fail'
    Assert-Same "$((Get-Role).OwnerNode) $(Invoke-Advice $result.message)" 'N1 0'
    Start-Node N2
    Assert-End (Invoke-Printed $result 'To continue') 0 '^DONE\.'
}

function Test-ClockSetBack {
    Open-Trip
    $clock = @{ Now = [datetime]'2030-01-01' }
    function Get-Date([string] $Format) { $clock.Now = $clock.Now.AddSeconds(-5); if ($Format) { $clock.Now.ToString($Format) } else { $clock.Now } }
    $result = Invoke-Trip -RunSql
    Assert-End $result 0 '(?s)^DONE\..*Failover: +at least \d+ s.*Failback: +at least \d+ s'
    Assert-Same ($result.steps.seconds -lt 0) ''
}

# The cluster (desired.toml) has logins and jobs that differ harmlessly, and that the plan may not know.
function Test-HarmlessDifference {
    $env:CALLBOARD_CLUSTER = 'desired.toml'; Open-Trip
    Assert-End (Invoke-Trip -RunSql) 0 '^DONE\.'
    $env:CALLBOARD_CLUSTER = 'current.toml'
}

# ---- Cases for a clustered instance ----

function Test-FaultAfterLastRestart {
    Open-Trip
    foreach ($turn in 1..3) { $null = Invoke-Person (Invoke-Once) }
    Invoke-Command N1 { Remove-Item T:\TempDB }
    $result = Invoke-Once
    Assert-End $result 0 '^DONE, but N1 is not ready for a failover'
    Assert-Same $result.problems 'the tempdb folder T:\TempDB is missing on N1'
    Assert-Same (Invoke-Advice $result.message) 1
    Assert-End (Invoke-Once) 0 '^DONE\. This plan had already finished at \d{4}-'
}

function Test-OfflineAtTheEnd {
    Open-Trip
    Assert-End (Invoke-Once) 3010 '^YOUR TURN'
    $null = Stop-ClusterResource SSIS
    Assert-End (Invoke-Once -Undo) 1 '^UNDONE, but SSIS is offline'
    Assert-Same "$LASTEXITCODE $((Get-Content apply-*.log)[-1] -replace '.* ')" '1 1.'
}

function Test-FinishedWithoutProgressFile {
    Open-Trip
    Assert-End (Invoke-Once) 0 '^DONE\. The step is complete'
    $first = (Invoke-Once).message
    Start-Sleep 3600
    Assert-End (Invoke-Once) 0 '^DONE\. This plan had already finished at \d{4}-'
    Assert-Same (Invoke-Once).message $first
    Assert-End (Invoke-Once -Undo) 0 '^UNDONE'
    Assert-End (Invoke-Once) 0 '^DONE\. The step is complete'
}

# ---- Spellings and sessions that the mock cannot show, as rows of SQL Server ----

function Test-AccountRow {
    'sql', 'safeguards', 'replica-faults' | ForEach-Object { . "$env:TESTS/../../cli/plan/apply/$_.ps1" }
    function Find-Source { 'N1', 'N1' }
    function Test-Hidden { $false }
    function Test-ReportingLogin { $false }
    function Get-NetworkAccount([string] $Server) { if ($Server -eq 'N1') { 'CORP\one' } else { $second } }
    function Get-TargetRow([string] $Server, [string] $Query) {
        switch -Regex ($Query) {
            'CONTROL SERVER' { @{ name = 'CORP\one'; type = 'U' }, @{ name = 'CORP\gmsa$'; type = 'U' } }
            'connection_auth_desc' { @{ name = 'Hadr'; connection_auth_desc = 'NEGOTIATE' } }
            'is_disabled' { @{ name = 'monitor'; id = "sid of $Server" } }
            'HAS_DBACCESS' { @{ name = 'Orders'; is_open = 1 } }
            'dm_exec_sessions' { @{ id = 'sid of N1' } }
            'database_principals' { @{ name = 'dbo'; id = $owner } }
        }
    }

    $second = 'CORP\gmsa'; Assert-Same @(Find-ConnectFault Orders N2).Count 0
    $second = 'CORP\other'; Assert-Same @(Find-ConnectFault Orders N2).Count 1
    $second = 'sql.two@corp.example'; Assert-Refused { Find-ConnectFault Orders N2 } 'may have another name'

    # The SID of a connected login without a user counts only if that login owns a database.
    $owner = '0x01'; Assert-Same @(Find-ObjectFault Orders N2 login).Count 0
    $owner = 'sid of N1'; Assert-Same (Find-ObjectFault Orders N2 login).Problem 'the login monitor has a different SID on N2, and Orders needs it'
}

function Stop-Primary([string] $Survivor) {
    $primary = (Get-Role).OwnerNode.Name
    $env:COMPUTERNAME = $Survivor
    Stop-Computer $primary -Force; Start-Sleep 300
}

function Test-LostPrimary([string] $Successor) {
    Open-Trip
    Assert-End (Invoke-Once) 3010 '^YOUR TURN'
    Stop-Primary $Successor

    $result = Invoke-Once
    Assert-End $result 3 "(?s)^STOPPED[^\n]*\nOutage: +$((Get-Role).Name) is offline(?!.*Nothing is offline).*On ${Successor}: "
    $null = Invoke-Advice $result.message; Start-Sleep 300
    Assert-Same ((Get-Role).OwnerNode.Name, (Get-Role).State) "$Successor Online"
}

function Test-LostActiveNode {
    Open-Trip
    Assert-End (Invoke-Once) 3010 '^YOUR TURN'
    $paused = (Get-ClusterNode | Where-Object State -EQ Paused).Name
    Stop-Primary $paused

    $result = Invoke-Once
    Assert-End $result 3 '^STOPPED.*\nOutage: +SQLG is offline'
    $null = Invoke-Advice $result.message
    Assert-Same ((Get-Role).OwnerNode.Name, (Get-Role).State) "$paused Online"
}

function Test-MovedOutsidePlan {
    Open-Trip
    Assert-End (Invoke-Once) 3010 'Install KB5040001 on N3'
    Move-Role N2

    Assert-End (Invoke-Once) 3 '(?m)^To roll back: +\.\\apply'
    Assert-End (Invoke-Once -Undo) 0 '(?s)^UNDONE(?!.*\] FAILOVER)'
}

function Test-OtherHomeNode {
    Open-Trip
    Assert-End (Invoke-Once) 3010 'Test the applications'
    Stop-Node N1
    Assert-End (Invoke-Once -Undo) 3 'Optional: .*On N2: '

    # Commits need not wait for the DR site while N1 is down.
    Move-Role N2
    Assert-End (Invoke-Once -Undo) 0 '^UNDONE, but N1'
    Assert-Same (@(Get-Mode) -like 'N3 AVAIL*') 'N3 AVAILABILITY_MODE ASYNCHRONOUS_COMMIT'

    Start-Node N1
    Assert-End (Invoke-Once -Undo) 0 '(?s)^UNDONE\.(?!.*\] FAILOVER)'
    $result = Invoke-Once
    Assert-End $result 3 'To move Orders back to N1'
    $null = Invoke-Advice $result.message
    Assert-End (Invoke-Trip -RunSql) 0 '^DONE\.'
}

function Test-UpgradeAfterFixPlan {
    Open-Trip
    Install-SqlServer N2 2025; Start-Sleep 3600
    Assert-End (Invoke-Once) 3 'N2 runs a newer version'
    Assert-Same (Get-Automatic) N1
}
