# ---- Failover and commit modes ---------------------------------------------------
# The script and the commands that it prints ask the same functions whether a mode is safe to restore.

function Get-Primary([string]$Group) {
    # Nothing if no instance can tell.
    $query = "SELECT s.primary_replica FROM sys.dm_hadr_availability_group_states s JOIN sys.availability_groups g ON g.group_id = s.group_id
        WHERE g.name = $(Format-SqlText $Group)"
    try { Read-Sql $Plan.Instances.Name $query } catch { $null }
}

function Get-MajorVersion([string]$Server) {
    # 0 if the instance does not answer.
    try { [int](Read-MajorVersion $Server) } catch { 0 }
}

function Find-NewerVersion([string]$Server, [string]$Primary) {
    $current = if ($Primary) { Get-MajorVersion $Primary }
    if ($current -and (Get-MajorVersion $Server) -gt $current) {
        $problem = "$Server runs a newer version of SQL Server than the primary $Primary, so a failover would upgrade the databases for good"
        New-Fault $problem "finish the upgrade, or put the old version back on $Server"
    }
}

function Find-FailoverRisk([hashtable]$s, [switch]$IsAdvice) {
    # Why the replica of a step must not get automatic failover now. On the primary, that mode opens the way to all automatic secondaries.
    $primary = Get-Primary $s.Group
    $partners = @($s.Server)
    if (Test-Same $primary $s.Server) {
        $query = "SELECT r.replica_server_name FROM sys.availability_replicas r JOIN sys.availability_groups g ON g.group_id = r.group_id
            WHERE g.name = $(Format-SqlText $s.Group) AND r.failover_mode_desc = 'AUTOMATIC'"
        $partners = @("$(Read-Sql $primary $query)" -split ', ' | Where-Object { $_ -and -not (Test-Same $_ $primary) })
    }

    foreach ($server in $partners) {
        $node = if (Test-Same $server $s.Server) { $s.Node } else { $server.Split('\')[0] }
        if ($IsAdvice -or -not $s.AcceptsNewer) { Find-NewerVersion $server $primary }
        # The plan has rehearsed the maintenance around a mode that is new.
        if (-not $IsAdvice -and -not (Test-Restoring $s)) { continue }
        if (Test-InMaintenance $node) { New-Fault "$node is in the middle of its update" "finish the work on $node, and resume it" }
        elseif (($IsAdvice -or (Test-NodeDown $node)) -and (Test-MayBeUpgraded $node) -and -not ($primary -and (Get-MajorVersion $server))) {
            New-Fault "$server may run a newer version of SQL Server, and does not answer" "start $server"
        }
    }
}

function Test-MayBeUpgraded([string]$Node) {
    # Once the last upgrade is done, all replicas have the same version again.
    $upgrades = @($Steps | Where-Object { $_.Kind -eq 'Update' -and -not $_.Changes[0].Restarts })
    $reached = Get-FurthestPosition
    $upgrades -and $reached -lt $upgrades[-1].Changes[0].Number -and ($upgrades | Where-Object { (Test-Same $_.Node $Node) -and $_.Changes[0].Number -le $reached + 1 })
}

function Find-CommitRisk([hashtable]$s) {
    # Why commits would wait if the replica of a step became asynchronous now.
    $rows = @(try { Get-ReplicaRow $s.Group } catch { $null })
    $primary = ($rows | Where-Object { $_.role_desc -eq 'PRIMARY' } | Select-Object -First 1).replica_server_name
    if (-not $primary) { return }
    $group = Get-SqlRow $primary 'SELECT * FROM sys.availability_groups' | ForEach-Object { $_ } | Select-Name $s.Group
    $required = [int]"0$($group.required_synchronized_secondaries_to_commit)"

    $secondaries = @($rows | Where-Object { $_.role_desc -ne 'PRIMARY' -and $_.connected_state_desc -eq 'CONNECTED' } | Group-Object -Property { $_.replica_server_name })
    $others = @($secondaries | Where-Object { -not (Test-Same $_.Name $s.Server) -and (Get-SecondaryState $_.Group 'SYNCHRONIZED').State -eq 'SYNCHRONIZED' })
    if ($others.Count -ge $required -or $secondaries.Name -notcontains $s.Server) { return }
    $fix = "bring the other synchronous replicas back, or lower REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT to $($others.Count)"
    New-Fault "$($s.Group) would have too few synchronized secondaries without $($s.Server), so its commits would wait" $fix
}

function Use-Primary([hashtable]$Work, [string]$Group) {
    # Directs the statement of a mode to the replica that is the primary now.
    $primary = Get-Primary $Group
    if (-not $primary) { Stop-Run 3 "The primary of $Group cannot be read, so the script cannot tell where to set the mode." }
    @($Work.Sql)[0].Server = $primary
    $Work.IsShortened = $true
}

function Enter-ModeStep([hashtable]$s, [bool]$IsCurrent) {
    $work = if ($Undo) { $s.Changes[0].UndoWork } else { $s.Changes[0].Work }
    if ($Deviations.MovedGroups -contains $s.Group) { Use-Primary $work $s.Group }
    if (-not $IsCurrent) { return }

    $action = @($work.Sql)[0]
    if ($action.Is -eq 'AUTOMATIC') {
        $Run.Details = @(Find-FailoverRisk $s | ForEach-Object { Format-Fault $_ })
        if ($Run.Details) { Stop-Run 3 "Automatic failover is not safe yet, so $($s.Server) keeps manual failover." }
    }
    if ($action.Is -eq 'ASYNCHRONOUS_COMMIT' -and (Test-Restoring $s)) {
        $Run.Details = @(Find-CommitRisk $s | ForEach-Object { Format-Fault $_ })
        if (-not $Run.Details) { return }
        # The other replicas take part after all, so the step waits for them.
        foreach ($fact in Get-Condition $s) { $fact.WarnsOnly = $false }
        Assert-Fact (Get-Condition $s) 3 "The cluster does not meet the conditions for step $($s.Id)." "for step $($s.Id)"
        $Run.Details = @()
    }
}

function Test-CommitModeReset { @($Deviations.ResetModes | ForEach-Object { (Get-MainPart $_).To }) -like '*_COMMIT' }

function Set-ModeAgain([hashtable]$Next) {
    # Repeats the steps whose modes were set back while the plan was stopped, because the next step relies on them.
    if ($StopBefore -split ',' -contains $Next.Id) { return }
    foreach ($s in $Deviations.ResetModes) {
        $change = $s.Changes[0]
        $Run.Current = $s
        Say "          Step $($s.Id) was reversed outside this script, and is repeated first: $($s.Title)"
        Use-Primary $change.Work $s.Group
        Invoke-Change $change @{ Work = $change.Work; From = $change.From; To = $change.To; Shows = $change.Shows } $Result.steps[$s.Id - 1]
        (Get-MainPart $s).Setting.IsExcused = $Run.IsWithin = $false
        $Run.Sent = @($Run.Sent | Where-Object { -not $Undo -or $_ -ne $s })
    }
    $Deviations.ResetModes = @()
    $Run.Current = $Next
}
