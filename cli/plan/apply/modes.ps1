# ---- Failover and commit modes ---------------------------------------------------
# The script and the commands that it prints ask the same functions whether a mode is safe to restore.

function Get-Primary([string]$Group) {
    # Nothing if no instance can tell.
    $query = "SELECT s.primary_replica FROM sys.dm_hadr_availability_group_states s JOIN sys.availability_groups g ON g.group_id = s.group_id
        WHERE g.name = $(Format-SqlText $Group)"
    try { Read-Sql $Plan.Instances.Name $query } catch { $null }
}

function Get-AdvisedPrimary([hashtable]$s) {
    # The primary of a step's group, once the commands that are printed so far have run.
    $node = $Run.Advised["Owner node of $($s.Role)"]
    if ($node) { return (Find-Installation $s.Role $node | Select-Object -First 1).Server }
    if (-not (Test-Offline $s.Role)) { Get-Primary $s.Group }
}

function Read-ReplicaWithMode([string]$Group, [string]$Primary, [string]$Mode) {
    $query = "SELECT r.replica_server_name FROM sys.availability_replicas r JOIN sys.availability_groups g ON g.group_id = r.group_id
        WHERE g.name = $(Format-SqlText $Group) AND r.failover_mode_desc = $(Format-SqlText $Mode)"
    "$(Read-Sql $Primary $query)" -split ', ' | Where-Object { $_ }
}

function Test-ManualFailover([string]$Group, [string]$Server) {
    # False if that cannot be read.
    $primary = Get-Primary $Group
    $manual = try { if ($primary) { Read-ReplicaWithMode $Group $primary 'MANUAL' } } catch { $null }
    $manual -and ($manual -contains $Server -or $manual -contains $primary)
}

function Get-PartnerNode([hashtable]$s) {
    # The nodes to which a step opens automatic failover. On the primary, that mode opens the way to all automatic secondaries.
    $primary = Get-AdvisedPrimary $s
    if (-not (Test-Same $primary $s.Server)) { return $s.Node }
    Read-ReplicaWithMode $s.Group $primary 'AUTOMATIC' | Where-Object { -not (Test-Same $_ $primary) } | ForEach-Object { $_.Split('\')[0] }
}

function Find-FailoverRisk([hashtable]$s, [switch]$IsAdvice) {
    # Why the replica of a step must not get automatic failover now. A pending restart is only named.
    $Run.Readings = @{}
    foreach ($node in Get-PartnerNode $s) {
        # The plan has rehearsed the maintenance around a mode that is new.
        $isRehearsed = -not $IsAdvice -and -not (Test-Restoring $s)
        $fault = Find-VersionFault $s.Role $node
        $isUnplanned = $fault.IsNewer -and -not $s.AcceptsNewer -and -not ($fault.IsGuess -and $isRehearsed)

        if ($fault -and ($IsAdvice -or $isUnplanned)) { $fault }
        elseif (-not $isRehearsed -and (Test-InMaintenance $node)) { Find-Maintenance $node }
        else { Show-PendingRestart $node }
    }
}

function Find-CommitRisk([hashtable]$s) {
    # Why commits would fail if the replica of a step became asynchronous now.
    $rows = @(try { Get-ReplicaRow $s.Group } catch { $null })
    $primary = ($rows | Where-Object { $_.role_desc -eq 'PRIMARY' } | Select-Object -First 1).replica_server_name
    if (-not $primary) { return }
    $group = Get-SqlRow $primary 'SELECT * FROM sys.availability_groups' | ForEach-Object { $_ } | Select-Name $s.Group
    $required = [int]"0$($group.required_synchronized_secondaries_to_commit)"

    $secondaries = @($rows | Where-Object { $_.role_desc -ne 'PRIMARY' -and $_.connected_state_desc -eq 'CONNECTED' } | Group-Object -Property { $_.replica_server_name })
    $others = @($secondaries | Where-Object { -not (Test-Same $_.Name $s.Server) -and (Get-SecondaryState $_.Group 'SYNCHRONIZED').State -eq 'SYNCHRONIZED' })
    if ($others.Count -ge $required -or $secondaries.Name -notcontains $s.Server) { return }
    $fix = "bring the other synchronous replicas back, or lower REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT to $($others.Count)"
    New-Fault "$($s.Group) would have too few synchronized secondaries without $($s.Server), so its commits would fail" $fix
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
    if ($Deviations.MovedGroups -contains $s.Group) {
        Use-Primary $work $s.Group
        if ($Undo) { Skip-LostReplica $s.UndoRequires }
    }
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
