# ---- The way out of a run that has stopped ---------------------------------------
# A command on a line of its own is safe to run now. Any other change is listed with the reason why it must wait.
# The commands of a message run from top to bottom, so $Run.Advised keeps the values that the earlier ones leave.
# $Run.IsStranded is true if the run has stopped because a role cannot go where the plan needs it.

function Get-FurthestPosition { [Math]::Max($Run.Position, (Get-RecordedPosition)) }

function Test-InMaintenance([string]$Node) {
    # True from the drain of a node to its resume, and while the script waits for an upgrade there.
    $reached = Get-FurthestPosition
    if ($Run.Advised["Node $Node"] -eq 'Up') { return $false }
    if (-not $Undo -and (Test-UpdateDue $Node)) { return $true }
    $own = @($Steps | Where-Object { (Test-Same $_.Node $Node) -and -not $_.Changes[0].IsRepaired })
    $last = $own | Where-Object { $_.Kind -in 'Drain', 'Resume' -and $_.Changes[0].Number -le $reached } | Select-Object -Last 1
    $own.Kind -contains 'Update' -and $last.Kind -eq 'Drain' -and (-not $Run.IsRead -or [string](Find-Node $Node).State -ne 'Up')
}

function Find-Maintenance([string]$Node) {
    if (Test-InMaintenance $Node) { (New-Fault "$Node is in the middle of its update" "finish the work on $Node, and resume it") + @{ IsBusy = $true } }
}

function Test-UpdateDue([string]$Node) {
    # True if the next thing to do is the work on this node, which may have begun.
    $next = if ($Undo -and $Run.Position) { $Changes[$Run.Position - 1].Step } else { $Changes[$Run.Position].Step }
    $next.Kind -eq 'Update' -and (Test-Same $next.Node $Node) -and -not ($Undo -and $next.NoWayBack)
}

function Get-RollbackLimit {
    # Says what to repair before a rollback can finish.
    $Undo = $true
    $blocked = if ($Run.IsRead) { Find-BlockedStep @(Get-DueStep $Run.Position) }
    if ($blocked) { "bring back $($blocked.Voters.Name -join ' and ') (needed for step $($blocked.Step.Id))" }
}

function Get-WayOut([hashtable[]]$Changed) {
    # Lists how to reverse each routine change that is still in effect, last one first.
    # A failover returns before the new primary takes statements, so the failbacks come at the end.
    $safe = @()
    $failbacks = @()
    $held = @()
    $awayGroups = @($Steps | Where-Object { $Result.differences.setting -contains "Owner node of $($_.Role)" } | ForEach-Object { $_.Group })
    foreach ($setting in $Changed | Sort-Object -Property { $_.Course[0].Number } -Descending) {
        $s = Get-StepOfSetting $setting
        if (-not $s.UndoRestores -or (Get-MainPart $s).What -cne $setting.What) { continue }
        $isTemporary = Test-Same $setting.Course[-1].To $setting.Course[0].From
        if (-not $isTemporary -and -not $Undo -and $s.Kind -ne 'Move') { continue }

        $way = switch ($s.Kind) {
            'Drain' { Get-ResumeAdvice $s }
            'Mode' { Get-ModeAdvice $s ($awayGroups -contains $s.Group) }
            'Move' { Get-FailbackAdvice $s $isTemporary }
        }
        if ($s.Kind -eq 'Move' -and ($isTemporary -or $Undo)) { $awayGroups += $s.Group }
        if ($way.Command -and $s.Kind -eq 'Move') { $failbacks += "  $($way.Command)" }
        elseif ($way.Command) { $safe += "  $($way.Command)" }
        if ($way.Remark) { $held += $way.Remark }
    }

    if ($Undo -and $Run.IsStranded) { $safe += @(Get-SafeStep $Run.Position) }
    $safe += $failbacks
    if ($safe) { 'Until then, these changes are safe to reverse by hand, in this order:'; $safe }
    elseif ($Undo -and $Run.IsStranded -and -not $held) { 'Until then, no step is known to be safe to reverse by itself.' }
    $held
}

function Get-ResumeAdvice([hashtable]$s) {
    if ($Run.Advised["Node $($s.Node)"]) { return }
    $command = Format-Resume $s.Node
    $isReady = $Run.IsRead -and [string](Find-Node $s.Node).State -eq 'Paused' -and -not (Read-PendingRestart $s.Node) -and -not (Test-UpdateDue $s.Node)
    if ($isReady) { $Run.Advised["Node $($s.Node)"] = 'Up'; @{ Command = $command } }
    else { @{ Remark = "Later:            once $($s.Node) is running, with no update in progress and no restart pending: $command" } }
}

function Get-ModeAdvice([hashtable]$s, [bool]$IsAway) {
    $action = @($s.Changes[0].UndoWork.Sql)[0]
    if ((Get-MainPart $s).Setting.Now -eq 'none') { return @{ Remark = "By hand:          $($s.Server) is no longer a replica of $($s.Group). Add it again first." } }
    $risk = if ($action.Is -eq 'AUTOMATIC') { @(Find-FailoverRisk $s -IsAdvice)[0] }
    if ($risk) { return @{ Remark = "Later:            $($s.Server) keeps manual failover in $($s.Group), because $($risk.Problem). The script restores it afterwards." } }

    # A failback without data loss needs the commit modes as they are, and only a synchronous replica can be automatic.
    $needsCommitMode = $Steps | Where-Object { $_.Kind -eq 'Mode' -and $_.Group -eq $s.Group -and $_.Server -eq $s.Server -and (Get-MainPart $_).To -like '*_COMMIT' }
    $risk = if ($action.Is -eq 'ASYNCHRONOUS_COMMIT') { Find-CommitRisk $s }
    $primary = Get-AdvisedPrimary $s
    $original = ($Changes | Where-Object { $_.What -eq "Owner node of $($s.Role)" } | Select-Object -First 1).From
    $takesPart = -not $primary -or $primary -eq $s.Server -or @($original; $Result.differences.expected) -contains $s.Node

    if ($IsAway -and $needsCommitMode -and $takesPart) { @{ Remark = "Later:            once $($s.Group) has failed back, run on its primary: $($action.Statement);" } }
    elseif ($risk) { @{ Remark = "Later:            $($risk.Fix). Then run on the primary: $($action.Statement);" } }
    elseif ($Run.Advised["Owner node of $($s.Role)"]) { @{ Remark = "Later:            once $($s.Group) is online again, run on its primary: $($action.Statement);" } }
    elseif ($primary) { @{ Command = "On ${primary}:  $($action.Statement);" } }
    else { @{ Remark = "By hand:          the script finds no primary of $($s.Group). If it has one, run there: $($action.Statement);" } }
}

function Get-FailbackAdvice([hashtable]$s, [bool]$IsTemporary) {
    $isFinal = $Steps | Where-Object { $_.NoReturn -and $_.Changes[0].Number -le $Run.Position }
    $isAdvised = @($Result.differences.setting) -contains $s.Changes[0].What
    if ($isFinal -or $isAdvised -or -not $s.UndoMoves -or -not $Run.IsRead -or (Test-Offline $s.Role)) { return }

    $target = $Plan.Targets[@($s.UndoMoves)[0].Targets[0]]
    $reasons = @(Find-Obstacle $target | ForEach-Object { $_.Problem })
    foreach ($fact in $s.UndoRequires | Where-Object { $_ -and -not $_.WarnsOnly -and -not $reasons }) {
        $now = if ($fact.Ask) { (Read-Health $fact).State } else { Read-Setting $fact }
        if (-not (Test-Same $now $fact.Is)) { $reasons += "$($fact.What) is $(if ($now) { $now } else { 'unknown' })" }
    }

    if ($reasons) {
        $offer = if (($Plan.IsDrTest -or $Plan.AddsReplicas -and $Undo) -and $s.Group -and (Test-NodeDown $target.Node)) { Format-OtherHome $s }
        @{ Remark = @("Later:            $($s.Role) cannot move back to $($target.Node) now: $($reasons[0])."; $offer) }
    }
    elseif ($IsTemporary -and (-not $Undo -or (Test-MayStayHome $s.Changes[0].Setting $Run.Position))) { @{ Command = $target.Command } }
    else { @{ Remark = "Optional:         $($s.Role) can stay where it is. Moving it back interrupts it: $($target.Command)" } }
}

function Format-OtherHome([hashtable]$s) {
    $workload = @{ Role = $s.Role; Resource = $s.Group; IsGroup = $true }
    $offers = Get-Offer $workload | Where-Object { $Plan.NewNodes -notcontains $_.Node }
    $other = $offers | Where-Object { -not ($_.Upgrade -or $_.Restart -or $_.Repairs -or $_.IsBusy) } | Select-Object -First 1
    if ($other) { "Optional:         if $($other.Server) has the logins and jobs, it can take $($s.Role) until then. $(Get-OfferCommand $other)" }
}

function Remove-RepeatedCommand([string[]]$Lines) {
    # Two roles may need the same fix, which would fail the second time.
    $seen = @()
    foreach ($line in $Lines) {
        if ($seen -cnotcontains $line) { $line }
        if ($line -cmatch '^  (On \S+:  |[A-Z]\w+-[A-Z]\w+ )') { $seen += $line }
    }
}

function Get-SafeStep([int]$Made) {
    # The rollback of the other steps that depend neither on a later one nor on where the roles run.
    $owners = @{}
    foreach ($what in @($Run.Advised.Keys) -like 'Owner node of *') { $owners[$what -replace '^Owner node of '] = $Run.Advised[$what] }
    foreach ($s in Get-DueStep $Made | Where-Object { $_.StandsAlone -and -not $_.Kind -and -not ($_.UndoRequires | Where-Object { $_.Ask }) }) {
        if ((Find-Hazard $s $owners) -or (Compare-Fact $s.UndoRequires)) { continue }
        $own = $s.Changes | Where-Object { $_.Number -le $Made -and -not $_.IsRepaired -and -not $_.Removal }
        $own | Sort-Object -Property { $_.Number } -Descending | ForEach-Object { Get-UndoCommand $_ }
    }
}

function Format-SilentCluster {
    # A cluster without quorum lists at most its nodes, so its outage cannot be read from the roles.
    $hasBegun = $Run.Nearest -or $Run.HasHistory -or $Run.Began
    if (-not $hasBegun -or $Plan.Nodes -notcontains $env:COMPUTERNAME -or -not (Test-Administrator)) { return }
    $membership = $Changes | Where-Object { $_.What -eq "Node $env:COMPUTERNAME" }
    $reached = Get-FurthestPosition
    $hasLeft = $Plan.NotOn -contains $env:COMPUTERNAME -and $reached -ge $Steps[$Plan.Handover.Step - 1].Changes[0].Number - 1
    if ($hasLeft -or ($membership | Where-Object { $_.From -eq 'none' -and $_.Number -gt $reached })) { return }

    try { $null = Get-ClusterGroup; return } catch { "Outage:           possible, because the cluster does not answer on ${env:COMPUTERNAME}. Without quorum, every role is offline." }
    'To end it:        start the nodes that are down, or bring back the witness. If another node still runs the cluster, continue there.'
}

function Format-LostVoter([string[]]$Said) {
    if (-not $Run.IsRead) { return }
    try { Find-LostVoter | Where-Object { $Deviations.LostNodes -notcontains $_.Name -and -not ($Said -like "*$($_.Problem).") } | ForEach-Object { Format-Fault $_ } }
    catch { "Cannot read the nodes and the witness: $_" }
}

function Complete-Rollback {
    # Gathers the last lines of a rollback. Ends the run, and returns true, if a deviation keeps a setting from its original value.
    if ($Plan.HasWork) { Add-Copy }
    Add-Readiness
    if (-not $Deviations.HasLeftOut) {
        if ($Deviations.IsAway) { Write-End "UNDONE$($Run.Caveat). Every change of this script is reversed, but a role has moved meanwhile.", (Get-Summary) }
        return $Deviations.IsAway
    }

    $Run.Position = Get-RecordedPosition
    Read-Outage $false
    $changed = @(Find-Changed | Where-Object { $_.IsLeftOut })
    $lines = @('NOT FULLY ROLLED BACK. The steps of a node that is down were left out.') + (Get-Summary) + @(Format-Changed $changed)
    $Run.Exit = 3010
    $lines += "To finish:        once that node is back, run: $(Format-Call -IsUndo)"
    Write-End ($lines + @(Get-WayOut $changed) + $Run.Kept)
    $true
}
