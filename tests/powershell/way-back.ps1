# The law and the cases of suites/changes/way_back.rs. It needs harness.ps1, trips.ps1, safeguards.ps1 and way-out.ps1.
$People['^Install the updates on (\w+)'] = { param($Node) Update-Node $Node }
$Instance = 'SQL Server (MSSQLSERVER)'

function Get-Placement { Get-ClusterGroup | Where-Object { -not $_.IsCoreGroup } | ForEach-Object { "$_ $($_.State) on $($_.OwnerNode)" } | Sort-Object }

function Get-Protection {
    # All that decides whether the cluster can fail over, read without any function of the script.
    Get-ClusterNode | ForEach-Object { "$_ $($_.State)" }
    Get-Mode
}

function Start-Update([string] $Node) { Invoke-Command $Node { wusa KB5040001.msu } }

# Calls -Undo and runs all that it prints, until it prints nothing more.
function Test-WayBack([string[]] $Protection, [string[]] $Homes, [string] $Pending) {
    $working = @(Get-Working)
    $before = @(Get-Placement)
    $restartsNode = $false
    for ($calls = $turns = 0; $calls -lt 3 -and $turns -lt 8; $turns++) {
        $result = Invoke-Once -Undo
        $count = if ($result.exit -ne 3010) { try { Invoke-Advice $result.message } catch { throw "$_`n$($result.message)" } }
        $now = @(Get-Working)
        foreach ($lost in $working | Where-Object { $now -notcontains $_ }) { throw "It has taken down ${lost}: $($result.message)" }
        if (@(Get-Placement) -like "* on $Pending") { throw "A role runs on $Pending, which awaits its restart: $($result.message)" }
        if ($result.message -match 'Cannot read the') { throw $result.message }

        if ($result.exit -eq 3010) { $null = Invoke-Person $result; $restartsNode = $true; $Pending = ''; continue }
        foreach ($place in $before | Where-Object { -not $restartsNode -and $Homes -contains $_ }) {
            if (@(Get-Placement) -notcontains $place) { throw "No longer ${place}: $($result.message)" }
        }
        if ($Pending -and -not $calls -and $result.message -notmatch "$Pending has a pending restart") { throw "The restart is not named: $($result.message)" }
        $calls++
        if (-not $count) { break }
    }
    if ($count -or "$(Get-Protection)" -ne "$Protection") { throw "It leaves $((Get-Protection) -join ', '): $($result.message)" }
}

# Stops the plan before each step and after the last. Before an update, it also tries a node that has installed it but not restarted.
function Test-WayBackLaw([int] $Stride = 1) {
    $plan = Get-Content -Raw plan.json | ConvertFrom-Json
    Open-Trip
    $protection = @(Get-Protection)
    $homes = @(Get-Placement)
    $stages = @(Get-Stage $plan.steps.Count)

    $failures = foreach ($done in 1..$plan.steps.Count | Where-Object { $_ % $Stride -eq 0 }) {
        foreach ($pending in @('') + @(if ("$($plan.steps[$done].title)" -match '^(Update|Install KB).* (N\d)') { $Matches[2] })) {
            Remove-Item apply-*.log
            Set-Content "progress-$($plan.hash.Substring(0, 12)).txt" $stages[$done].Progress
            Open-Replay current.toml $stages[$done].Journal
            if ($pending) { Start-Update $pending }
            try { Test-WayBack $protection $homes $pending } catch { "After step $done $pending`n$_`n" }
        }
    }
    if ($failures) { $failures | Write-Host; throw "$(@($failures).Count) trials failed." }
}

function Step-Patch { $null = Invoke-Person (Invoke-Once); Start-Sleep 600; Assert-End (Invoke-Once -Done) 3010 '^YOUR TURN' }

# ---- Cases for two primaries, patched without --update: first N1, then N2 ----

function Test-PendingRestart {
    Open-Trip; Step-Patch; Start-Update N2
    $result = Invoke-Once -Undo
    Assert-End $result 3 'Fix: +restart N2 first'
    Assert-Same (Invoke-Advice $result.message) 4
    Assert-Same (Get-Placement) 'Crm Online on N1 Hr Online on N1'

    # The operator goes on without the restart.
    $null = $result.message -match '(?m)^Or: .* (On N2:  .*)'
    Assert-Same (Invoke-Advice "  $($Matches[1])") 1
    $result = Invoke-Once -Undo
    Assert-End $result 1 'cannot be rolled back'
    Assert-Same "$(Invoke-Advice $result.message) $(Get-Placement)" '0 Crm Online on N2 Hr Online on N1'

    # On another night, the patch continues without moving Hr.
    $result = Invoke-Once
    Assert-End $result 3010 '^YOUR TURN.*Update and restart N2'
    Assert-Same (@($result.steps.after) -like 'Owner node of *') 'Owner node of Crm: N1'
}

function Test-OutageOfTwoGroups {
    Open-Trip
    Assert-End (Invoke-Once) 3010 'on N1'
    Start-Update N1; Stop-Primary N1
    $result = Invoke-Once
    Assert-End $result 3 '(?s)^STOPPED[^\n]*\nOutage: +Crm.*Warning: +N1 has a pending restart.*Outage: +Hr'
    $null = Invoke-Advice $result.message
    Assert-Same (Get-Placement) 'Crm Online on N1 Hr Online on N1'
}

# The plan upgrades N1 first. Setup may be running there, so the group that works must not be sent to it.
function Test-OutageWhileSetupIsDue {
    Open-Trip
    Assert-End (Invoke-Once) 3010 'On N1, run the Setup'
    $null = Stop-ClusterGroup Crm
    $result = Invoke-Once
    Assert-End $result 3 'Hr cannot move back to N1 now: N1 is in the middle of its update'
    $null = Invoke-Advice $result.message
    Assert-Same (Get-Placement) 'Crm Online on N2 Hr Online on N2'
}

# N1 must take the group that is offline, but its update is still open.
function Test-OutageBesideWorkingGroup {
    Open-Trip
    Assert-End (Invoke-Once) 3010 'on N1'
    Start-Update N1
    Invoke-Command N2 { Stop-Service 'MSSQL$HR' -Force }; Start-Sleep 120
    $result = Invoke-Once
    Assert-End $result 3 'N1 keeps manual failover in Crm, because N1 is in the middle of its update'
    $null = Invoke-Advice $result.message
    Assert-Same (Get-Placement) 'Crm Online on N2 Hr Online on N1'
    Assert-End (Invoke-Once) 1 'N1 has a pending restart. Restart it first, once its roles run on another node'
}

function Test-HalfInstalledUpdate {
    Open-Trip
    Assert-End (Invoke-Once) 3010 'on N1'
    Invoke-Command N1 {
        $key = 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Uninstall\KB5040001'
        $null = New-Item $key -Force
        Set-ItemProperty $key DisplayVersion 15.0.9000.1
    }
    Assert-End (Invoke-Once) 3010 'MSSQLSERVER has the older build'
    Assert-End (Invoke-Once -Undo) 3010 'Remove KB5040001 on N1'
}

function Test-LostQuorum {
    Open-Trip
    Assert-End (Invoke-Once) 3010 'on N1'
    $null = Stop-ClusterResource Witness
    Get-ClusterNode | Where-Object Name -NE $env:COMPUTERNAME | ForEach-Object { Stop-Computer $_.Name -Force }
    Start-Sleep 120
    Assert-End (Invoke-Once) 2 '(?s)^STOPPED[^\n]*\nOutage: +possible.*start the nodes that are down'
}

# ---- Cases for three replicas ----

function Test-NewerReplicaComesLast {
    Open-Trip
    Assert-End (Invoke-Once) 3010 'on N2'
    Stop-Primary N2
    Assert-End (Invoke-Once) 3 '(?s)\n  On N2: [^\n]* FAILOVER;.*irreversible. N3 runs a newer version'

    # The progress file of an earlier version has no version of the primary.
    $file = Get-Item progress-*.txt
    Set-Content $file (@(Get-Content $file) -notlike 'version *')
    $result = Invoke-Once
    Assert-End $result 3 'irreversible. N3 may run a newer version'
    $null = Invoke-Advice $result.message
    Assert-Same (Get-Placement) 'Ord Online on N2'
}

function Test-OutageInUpgrade {
    Open-Trip
    foreach ($turn in 1, 2) { $null = Invoke-Person (Invoke-Once); Start-Sleep 600 }
    Assert-End (Invoke-Once) 3010 'On N1, run the Setup'
    Assert-End (Invoke-Once -Undo) 1 'N1 keeps manual failover in Ord, because N1 runs an older version'
    Stop-Primary N1
    $result = Invoke-Once
    Assert-End $result 3 '(?s)^STOPPED(?!.*irreversible)'
    $null = Invoke-Advice $result.message
    Assert-Same (Get-Placement) 'Ord Online on N3'
}

function Test-RemovedReplica {
    Open-Trip
    $null = Invoke-Person (Invoke-Once); Start-Sleep 600
    Invoke-Sqlcmd -ServerInstance N1 "ALTER AVAILABILITY GROUP Ord REMOVE REPLICA ON 'N2'"
    $result = Invoke-Once -Undo
    Assert-End $result 3 'N2 is no longer a replica'
    $null = Invoke-Advice $result.message
}

function Test-NodeResumedByHand {
    Open-Trip
    Assert-End (Invoke-Once) 3010 'on N2'
    Update-Node N2
    $null = Resume-ClusterNode N2
    Invoke-Sqlcmd -ServerInstance N1 "ALTER AVAILABILITY GROUP Ord MODIFY REPLICA ON 'N1' WITH (FAILOVER_MODE = AUTOMATIC)"
    Assert-End (Invoke-Once -Undo) 3010 'Remove KB5040001 on N2'
}

function Test-UpgradedPartner {
    Open-Trip
    Assert-End (Invoke-Once -WhatIf) 0 '^This was a preview'
    Install-SqlServer N2 2022; Start-Sleep 600
    Assert-End (Invoke-Once) 3 '(?s)^NOT STARTED.*N2 runs a newer version.*manual failover'
}

function Test-UpgradedManualReplica {
    Open-Trip
    Install-SqlServer N3 2022; Start-Sleep 600
    Assert-End (Invoke-Once) 0 '^DONE'
}

function Test-PartnerMadeManual {
    Invoke-Sqlcmd -ServerInstance N1 "ALTER AVAILABILITY GROUP Ord MODIFY REPLICA ON 'N2' WITH (FAILOVER_MODE = MANUAL)"
    Assert-End (Invoke-Once) 0 '^DONE'
}

function Test-ExportOfStoppedInstance {
    Open-Trip stopped.state
    Invoke-Command N2 { Stop-Service MSSQLSERVER -Force }; Start-Sleep 60
    $null = & $env:CALLBOARD_PROGRAM serve current.toml --state stopped.state --export stopped 2>&1
    Assert-Same (& $env:CALLBOARD_PROGRAM report stopped/estate.toml -o stopped.html 2>&1 | Select-String -Quiet 'SQL Server is stopped on N2') True
    Open-Replay stopped/estate.toml
    Assert-Same (Invoke-Command N1, N2 { "$((Get-Service MSSQLSERVER).Status)" }) 'Running Stopped'
    $env:CALLBOARD_CLUSTER = 'current.toml'
}

# ---- Cases for a clustered instance ----

function Test-FailedInstance {
    Open-Trip; Step-Patch
    Invoke-Command N2 { Remove-Item D:\TempDB -Recurse -Force; Stop-Service MSSQLSERVER -Force }; Start-Sleep 300
    $result = Invoke-Once
    Assert-End $result 3 '(?s)^STOPPED[^\n]*\nOutage: (?!.*Nothing is offline)'
    Assert-Same (Invoke-Advice $result.message) 3
    Assert-Same (Get-Placement) "$Instance Online on N1"
}

# The instance waits on the upgraded N2, which cannot run it. That is not the move which Setup would make.
function Test-LostNodeInUpgrade {
    Open-Trip
    $null = Invoke-Person (Invoke-Once); Start-Sleep 600
    Assert-End (Invoke-Once) 3010 'on N1'
    $env:COMPUTERNAME = 'N2'
    Stop-Computer N1 -Force; Start-Sleep 300
    Assert-End (Invoke-Once -Undo) 3 '(?s)^STOPPED[^\n]*\nOutage: (?!.*point of no return)'
}

function Test-ResumeAfterPause {
    Open-Trip
    Assert-End (Invoke-Once) 0 '^DONE'
    Start-Update N2
    Assert-End (Invoke-Once -Undo) 0 '(?s)^UNDONE.*Warning: +N2 has a pending restart'
}

function Test-MoveBack {
    Open-Trip
    Assert-End (Invoke-Once) 0 '^DONE\. The step is complete\.\n'
    Start-Update N1
    Assert-End (Invoke-Once -Undo) 3 'restart N1 first'

    $null = Stop-ClusterGroup $Instance
    Assert-End (Invoke-Once -Undo -WhatIf) 0 '(?s)^[^\n]*\nOutage: .*Warning: +N1 has a pending restart'
}

function Add-SqlUpdate([string] $Build) {
    Remove-Item progress-*.txt
    Invoke-Command N1, N2 {
        $key = 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Uninstall\KB5040001'
        $null = New-Item $key -Force
        Set-ItemProperty $key DisplayVersion $using:Build
    }
}

# The instances run SQL Server 2019, with the build $Build.
function Test-SqlUpdate([string] $Build) {
    Open-Trip
    foreach ($harmless in $Build, '16.0.9000.1') { Add-SqlUpdate $harmless; Assert-End (Invoke-Once) 0 '(?s)^DONE\..*(nothing was changed|changed nothing)' }

    Add-SqlUpdate 15.0.9000.1
    Assert-End (Invoke-Once -Done) 3010 "Problem: +N\d lists KB5040001 .* older build $Build"
    Assert-End (Invoke-Once -Undo) 0 '^UNDONE'
    $first = (Invoke-Once).message.Split("`n")[0]
    Assert-End (Invoke-Once) 3010 "^$first"
    Assert-End (Invoke-Once -Done) 3010 "^(?!$first)"
    $result = Invoke-Once -Done
    Assert-End $result 0 "(?s)^DONE.*Warning: .* older build $Build"
    Assert-Same $result.unverified.Count 2
}

function Test-AnsibleCheckMode {
    $task = (Get-Content -Raw ansible.yml) -replace '(?s)^.*?script: \|\r?\n'
    $probe = '[CmdletBinding(SupportsShouldProcess)] param([switch]$Json, $RunSql, $Done, $Undo) @{ message = "$WhatIfPreference $global:WhatIfPreference" } | ConvertTo-Json'
    $parameters = @{ Content = [Convert]::ToBase64String([Text.Encoding]::ASCII.GetBytes($probe)); Folder = "$PWD/node"; WhatIf = $true }

    # Ansible starts its script in this way, which sets the global preference.
    $shell = [powershell]::Create().AddScript('$Ansible = @{}').AddStatement().AddScript($task).AddParameters($parameters)
    Assert-Same $shell.AddStatement().AddScript('$Ansible.Result.message').Invoke() 'True False'
}
