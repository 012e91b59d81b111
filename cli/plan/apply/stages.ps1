# ---- A plan that can stop halfway ----------------------------------------------
# A plan HasStages unless it is a single change that can be fully rolled back, and removes no node.

function Assert-Rollback([int]$Made) {
    $passed = $Steps | Where-Object { $_.NoReturn -and $_.Changes[0].Number -le $Made } | Select-Object -Last 1
    if ($passed) {
        $Run.Current = $passed
        Stop-Run 1 "This step was the point of no return, so nothing is rolled back: $($passed.NoWayBack)."
    }
    if ($Plan.HasWork -and $Made -gt 0) { Assert-SqlAccess }

    # A rollback must not stop a working service if a silent node would then keep it from being finished.
    $stop = $Changes | Where-Object { $_.Number -le $Made -and $_.To -in 'Online', 'Running' -and $_.Setting.Now -eq $_.To } | Select-Object -Last 1
    $stuck = $Changes | Where-Object { $_.Number -lt $stop.Number -and $_.Undo -and $_.Setting.Problem -and -not $_.Step.Kind } | Select-Object -Last 1
    if ($stuck -and $Run.SilentNodes -and -not $Step) {
        Stop-Run 3 "The rollback would begin an outage that it cannot end. Bring back $($Run.SilentNodes -join ' and ') first. $($stuck.Setting.Problem)"
    }
}

function Find-Changed([switch]$AsPlanned) {
    # The settings of the plan that no longer have their original value. With -AsPlanned, none is read again.
    foreach ($setting in $Run.Settings | Where-Object { $_ -and $_.Course[0].From -and -not $_.IsPassedOver }) {
        $position = if ($setting.IsLeftOut) { Get-FurthestPosition } else { $Run.Position }
        $setting.Planned = ($setting.Course | Where-Object { $_.Number -le $position } | Select-Object -Last 1).To
        $isAhead = $setting.Course[0].Number -gt $position + [int][bool]$Run.IsWithin
        if ($isAhead -and ($AsPlanned -or $setting.Course.To -notcontains $setting.Now)) { continue }
        if (-not $AsPlanned) { $setting.Now = if ($Run.IsRead) { try { Read-Setting $setting } catch { $null } } }
        elseif ($setting.Now -and -not $setting.IsExcused) { $setting.Now = $setting.Planned }
        # A node that is down does not show whether it is paused.
        if ($setting.Now -eq 'Down' -and $setting.Planned -ne 'Down') { $setting.Now = $null }
        $value = if ($setting.Now) { $setting.Now } else { $setting.Planned }
        if ($value -and -not (Test-Same $value $setting.Course[0].From)) { $setting }
    }
}

function Format-Changed([hashtable[]]$Changed, [int]$Most = $Changed.Count) {
    if ($Changed.Count -eq $Most + 1) { $Most++ }
    foreach ($setting in $Changed | Select-Object -First $Most) {
        $first = $setting.Course[0]
        $now = if ($setting.Now) { "is $($setting.Now)" } else { "was last set to $($setting.Planned)" }
        "Changed:          $(if ($first.Shows) { $first.Shows } elseif ($first.IsSecret) { $first.What } else { "$($first.What) $now, and was $($first.From)" })."
    }
    if ($Changed.Count -gt $Most) { "Changed:          $($Changed.Count - $Most) more settings." }
    if ($Plan.HasWork) { Get-ConfirmedWork }
}

function Get-OtherWay([bool]$IsLocated, [bool]$IsTurn) {
    # The command for the opposite direction, with what it needs first.
    $cause = 'fix the cause above'
    if ($Plan.ChangesNodes -and (Test-OtherWayOpen)) { $cause = '' }
    # A rollback leaves a role where something else has moved it.
    if ($Plan.HasWayOut -and -not $Undo -and $Result.differences -and -not (@($Result.differences.setting) -notlike 'Owner node of *')) { $cause = '' }
    if (-not $Undo) { return Get-StagedRollback $(if (-not $IsLocated -and -not $IsTurn) { $cause } elseif ($Plan.HasWayOut) { Get-RollbackLimit }) }
    $isFree = $IsTurn -or -not $cause -or ($IsLocated -and $Run.Current.NoWayBack -and -not ($Plan.HasWayOut -and (Find-LostVoter)))
    if ($Run.Position -lt $Changes.Count) { "To go forward:    $(if (-not $isFree) { "$cause, then run: " })$(Format-Call)" }
}

function Get-StagedRollback([string]$First) {
    $begun = @($Steps | Where-Object { $_.Changes[0].Number -le $Run.Position })
    $passed = $Steps | Where-Object { $_.IsPassed -or ($_.NoReturn -and $begun -contains $_) } | Select-Object -Last 1
    if ($passed) { return "No rollback:      step $($passed.Id) was the point of no return." }
    $last = $begun | Where-Object { $_.NoWayBack } | Select-Object -Last 1
    if ($last -and $last -eq $begun[-1] -and -not $Run.IsWithin) { return "No rollback:      step $($last.Id) cannot be rolled back." }
    # After the application test of a DR test, the remaining steps are the rollback.
    if ($begun.IsPause -contains $true) { return }
    "To roll back:     $(if ($First) { "$First, then run: " })$(Format-Call -IsUndo)"
    if ($last) { "                  It stops at step $($last.Id), which cannot be rolled back." }
}

function Get-StepSummary {
    $did, $began = if ($Undo) { 'rolled back', 'began to roll back' } else { 'ran', 'began' }
    $ids = @($Run.Sent.Id)
    $isRange = $ids.Count -gt 9 -and "$ids" -eq "$($ids[0]..$ids[-1])"
    if ($isRange -and -not $Result.exit) { return "This run:         $did steps $($ids[0]) to $($ids[-1])." }
    if (-not $Result.exit) { return "This run:         $did step $($Run.Sent.Id -join ', ')." }
    foreach ($s in $Run.Sent) {
        $isWhole = if ($Undo) { $Run.Position -lt $s.Changes[0].Number } else { $Run.Position -ge $s.Changes[-1].Number }
        "This run:         $(if ($isWhole) { $did } else { $began }) step $($s.Id): $($s.Title)"
    }
}

function Get-StagedStanding {
    $count = @($Steps | Where-Object { $_.Changes[-1].Number -le $Run.Position }).Count
    $text = "$($count + $Run.LeftOut) of $($Steps.Count) steps are done."
    if ($Run.IsWithin -and $Undo) { return "$text One may be partly rolled back." }
    $isPartial = $Run.IsWithin -or ($count -lt $Steps.Count -and $Steps[$count].Changes[0].Number -le $Run.Position)
    if ($isPartial) { "$text One more may be partly done." } else { $text }
}

function Add-Interruption([string[]]$Lines) {
    # Names what the steps that were read as done have stopped, and only a later one starts.
    $last = $Steps | Where-Object { $null -ne $Result.changes_made -and $_.Changes[-1].Number -le $Run.Position } | Select-Object -Last 1
    $names = @($last.Offline | Where-Object { $_ -and -not ($Run.Outage -and $Plan.Workloads.Resource -contains $_) })
    $names = try { $names | Where-Object { [string](Find-Resource $_).State -ne 'Online' } } catch { $names }
    $outages = @($names | Where-Object { $_ } | ForEach-Object { "Outage:           $_ is offline, because this plan has stopped it. To end that, continue or roll back." })

    # A manual task stays first, because it is the way to end the outage.
    if ($Result.exit -eq 3010) { $Lines + $outages } else { @($Lines[0]) + $outages + @($Lines | Select-Object -Skip 1) }
}

function Write-Stage([int]$Standing) {
    $next = if ($Undo) { $Steps[$Standing - 1] } else { $Steps[$Standing] }
    $lines = @("Done up to step $Standing of $($Steps.Count).") + (Get-Summary) + @(Format-Changed @(Find-Changed -AsPlanned) 10)
    Write-End ($lines + "The same command continues with step $($next.Id): $($next.Title)")
}

function Get-StagedAdvice([string[]]$Next, [bool]$IsLocated, [bool]$IsTurn) {
    if ($Run.Current.NoReturn -and $IsLocated -and $Run.Standing -lt $Run.Current.Id) { "This step is the point of no return: $($Run.Current.NoWayBack)." }
    $changed = @(Find-Changed -AsPlanned:$IsTurn)
    Format-Changed $changed $(if ($IsTurn) { 10 } else { $changed.Count })

    if (-not ($Undo -and $IsLocated -and $Run.Current.NoWayBack)) { $Next }
    try {
        Get-OtherWay $IsLocated $IsTurn
        if ($Plan.HasWayOut -and -not $IsTurn) { Get-WayOut $changed }
    }
    catch { "Cannot read the way back: $_" }
}

function Assert-Reversible([hashtable]$s) {
    if ($Undo -and $s.NoWayBack) { Stop-Run 1 "This step cannot be rolled back: $($s.NoWayBack)." }
    if ($Plan.Handover) { Request-Handover $s }
    if ($s.NoReturn) { Say "          This step is the point of no return: $($s.NoWayBack)." }
}

function Assert-SideEffect([hashtable]$Change, [string]$Answer) {
    foreach ($also in $Change.Also | Where-Object { $_ -and -not $Undo }) {
        $now = Read-Setting $also.Setting
        if (-not (Test-Same $now $also.To)) { throw "$($also.What) should be $(Format-Value $also $also.To), but it is $(Format-Value $also $now). $Answer" }
    }
}

function Add-NotRestored { $Run.Notes += @($Steps.NotRestored | Where-Object { $_ } | ForEach-Object { "Not restored, if its step ran: $_." }) }

function Test-Begun([hashtable]$s, [hashtable[]]$Due) {
    ($s.Changes | Where-Object { -not $_.IsRepaired -and $Due -notcontains $_ }) -or ($Plan.HasWork -and (Test-Doubtful $Due[0]))
}

function Assert-Staying {
    if ($Plan.NotOn -contains $env:COMPUTERNAME -and -not $Plan.Handover) {
        Stop-Run 2 "${env:COMPUTERNAME} leaves the cluster in this plan. Run this file on another node."
    }
}
