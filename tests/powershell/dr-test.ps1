# A DR test against the mock. Each test checks that the roles went there and back exactly as often as intended.
function Invoke-Once { ./apply.ps1 -Json @args | ConvertFrom-Json }

# The owners, and the role and the modes of each replica as SQL Server shows them.
function Get-Configuration {
    Get-ClusterGroup | ForEach-Object { "$($_.Name) $($_.OwnerNode) $($_.State)" }
    $query = 'SELECT r.replica_server_name, r.availability_mode_desc, r.failover_mode_desc, g.primary_replica FROM sys.availability_replicas r ' +
        'JOIN sys.dm_hadr_availability_group_states g ON g.group_id = r.group_id ORDER BY r.replica_server_name'
    if (Get-ClusterResource | Where-Object { "$($_.ResourceType)" -like '*Availability Group' }) { (Invoke-Sqlcmd -ServerInstance N3 $query).ItemArray }
}

function Get-MoveCount { @(Get-Content $env:CALLBOARD_STATE | Where-Object { $_ -cmatch '\] FAILOVER|"do":"move"' }).Count }

function Open-Test([string] $State) { Open-Trip $State; $script:Original = "$(Get-Configuration)" }

function Assert-Home([int] $Moves) { Assert-Same "$env:CALLBOARD_STATE $(Get-MoveCount) $(Get-Configuration)" "$env:CALLBOARD_STATE $Moves $Original" }

function Test-Repeat {
    Open-Test repeat.state
    Assert-End (Invoke-Once -RunSql -WhatIf) 0 preview
    Assert-End (Invoke-Once -RunSql -Undo) 0 '(?s)^UNDONE.*changed nothing'
    foreach ($run in 1, 2) { Assert-End (Invoke-Once -RunSql) 3010 'Test the applications' }
    Assert-Same (Get-ClusterGroup Orders).OwnerNode N3
    Assert-End (Invoke-Once -RunSql -Done) 0 '(?s)^DONE. DR test 1 finished.*Failover: +[1-9]\d s, from.*Failback: +[1-9]\d s, from.*-TestRun 2 -RunSql'
    Assert-End (Invoke-Once -RunSql -Done) 0 '(?s)^DONE.*did not run again.*changed nothing.*Failback: +\d+ s'
    Assert-End (Invoke-Once -RunSql -Undo) 0 '(?s)^UNDONE.*changed nothing'
    Assert-Home 2

    # The same stored plan. Writing its script again starts nothing, and neither does repeating the command.
    $null = & $env:CALLBOARD_PROGRAM apply plan.json --backend script 2>&1
    Assert-End (Invoke-Once -RunSql) 0 'did not run again'
    Assert-End (Invoke-Once -RunSql -TestRun 2 -Done) 3010 'Test the applications'
    foreach ($run in 1, 2) { Assert-End (Invoke-Once -RunSql -TestRun 2 -Done) 0 '(?s)^DONE. DR test 2.*-TestRun 3' }
    Assert-Home 4

    # New plans in the same folder: one with the same hash, and one with another.
    foreach ($options in @(), @('--to', 'N3')) {
        $null = & $env:CALLBOARD_PROGRAM plan current.toml --change dr-test @options -o plan.json 2>&1
        Assert-Same ("$(& $env:CALLBOARD_PROGRAM apply plan.json --backend script 2>&1)" -match 'starts a new DR test') True
        Assert-End (Invoke-Trip -RunSql) 0 '^DONE. DR test 1 finished'
    }
    Assert-Home 8
    Assert-Same (Get-Item checklist.md.*.old).Count 2

    # A later real failover is not taken for the rest of the finished test.
    Invoke-Sqlcmd -ServerInstance N1 "ALTER AVAILABILITY GROUP [Orders AG] MODIFY REPLICA ON N'N3' WITH (AVAILABILITY_MODE = SYNCHRONOUS_COMMIT)"
    Start-Sleep 600; Invoke-Sqlcmd -ServerInstance N3 'ALTER AVAILABILITY GROUP [Orders AG] FAILOVER'; Start-Sleep 600
    Assert-End (Invoke-Once -RunSql) 3 '^NOT STARTED'
}

function Test-ByHand {
    Open-Test by-hand.state
    Assert-End (Invoke-Trip) 0 '(?s)^DONE.*Failover: +(at most )?\d+ s.*Failback: +(at most )?\d+ s'
    Assert-Home 2
}

function Test-Abandon {
    Open-Test abandoned.state
    Assert-End (Invoke-Once -RunSql) 3010 'Test the applications'
    Assert-End (Invoke-Once -RunSql -Undo) 0 '^UNDONE'
    Assert-Home 2

    # The operator fails back during the check, without the script.
    Assert-End (Invoke-Once -RunSql) 3010 'Test the applications'
    $change = ((Get-Content -Raw plan.json | ConvertFrom-Json).steps | Where-Object title -Match ' back to ').changes[0]
    if ($change.sql) { Invoke-Sqlcmd -ServerInstance $change.sql[0].server $change.sql[0].statement } else { Invoke-Expression $change.by_hand.command }
    Start-Sleep 600
    Assert-End (Invoke-Trip -RunSql) 0 '^DONE'
    Assert-Home 4
}

# A kill leaves a beginning of the state file, and the progress file as it was last written.
function Test-DrKills {
    Open-Test whole.state
    $moments = [Collections.ArrayList]::new()
    function Set-Content($LiteralPath, $Value, [switch] $Confirm) {
        $length = @(Get-Content whole.state).Count
        # Just before the file is written, the cluster may be ahead of it.
        $null = $moments.Add(@{ Length = $length; Progress = @(Get-Item progress-*.txt | Get-Content) })
        Microsoft.PowerShell.Management\Set-Content -LiteralPath $LiteralPath -Value $Value
    }
    Assert-End (Invoke-Trip -RunSql) 0 '^DONE'
    Remove-Item function:Set-Content
    $lines, $file, $commands = (Get-Content whole.state), (Get-Item progress-*.txt).Name, @(Find-Command whole.state)
    $seen = @{}
    foreach ($moment in $moments) {
        $last = @($commands -lt $moment.Length)[-1]
        $marks = "$last $($moment.Progress -like 'change *')"
        if ($seen[$marks] -or $null -eq $last) { continue }
        # The first moment after a command is taken right at that command, while its effect is still under way.
        $isFirst = -not $seen["$last"]
        $seen[$marks] = $seen["$last"] = $true
        $end = if ($isFirst) { $last } else { $moment.Length - 1 }
        foreach ($way in @('on') + @(if ($isFirst) { 'back', 'lost' })) {
            $state = "killed-$($seen.Count)-$way.state"
            Set-Content $state $lines[0..$end]
            Open-Trip $state
            if ($way -ne 'lost') { Set-Content $file $moment.Progress }
            $moves = Get-MoveCount
            if ($way -eq 'on') { Assert-End (Invoke-Trip -RunSql) 0 '^DONE'; Assert-Home 2; continue }
            # Without the file the script must ask, unless the cluster is as it was.
            if ($way -eq 'lost' -and $last -ne $commands[-1]) { Assert-End (Invoke-Once -RunSql -Done) 3010 'has no record' }
            Assert-End (Invoke-Trip -RunSql -Undo) 0 '^UNDONE'
            Assert-Home $(if ($moves) { 2 } else { 0 })
        }
    }
    Write-Host "$(@(Get-Item killed-*-on.state).Count) kills, $(@(Get-Item killed-*.state).Count) resumed runs"
}
