#==============================================================================
# A DR TEST. It ends where it began, so the cluster alone cannot show how far it has got.
# The application check separates the failover from the failback, and the progress file
# records it. The file also keeps the number of the test, its times, and when it finished.
#==============================================================================
$Test = @{
    Pause      = $null      # the change that is the application check
    IsAborted  = $false     # true if -Undo was given after that check
    HasRunOnce = $false     # true if an earlier run has finished this test
}

function Open-Test {
    # Sets the earliest point at which the test can be.
    $marks = $Progress.Marks
    $pause = $Test.Pause = ($Steps | Where-Object { $_.IsPause }).Changes[-1]
    # The number makes the command that starts a test useless for starting another one.
    if ($marks.finished -and $TestRun -gt [int]$marks.test -and -not $Undo) {
        @($marks.Keys) -ne 'way' | ForEach-Object { $marks.Remove($_) }
        foreach ($change in $Changes) { $change.Mark = $null }
        $Progress.Asked = $null
    }
    if ($Undo -and $pause.Mark -eq 'open') { $pause.Mark = $null }      # A check leaves nothing to roll back.
    $Test.HasRunOnce = [bool]$marks.finished
    # Once the check was asked for, roles that are back at home were failed back, and must not fail over again.
    $Run.Earliest = if ($marks.finished) { $Changes.Count } elseif ($pause.Mark -eq 'done') { $pause.Number } elseif ($pause.Mark) { $pause.Number - 1 } else { 0 }
}

function Select-TestPoint([int[]]$Points) {
    $outward = @($Points | Where-Object { $_ -lt $Test.Pause.Number })
    if ($outward.Count -eq 0) {
        # From here the remaining steps are the rollback. Reversing the earlier ones would fail over twice more.
        $Test.IsAborted = [bool]$Undo
        $script:Undo = $false
        return $Points
    }
    if ($outward[0] -gt 0 -and -not $Progress.Marks.test -and -not $Undo -and -not $Preview) {
        $Run.Position = $outward[0]
        $Run.Current = $Steps | Where-Object { $_.Changes[-1].Number -gt $Run.Position } | Select-Object -First 1
        Request-Confirmation 'start' ("The cluster is in the middle of this DR test, and $(Get-MarkFile) has no record of that. " +
            'If the test ran elsewhere, copy its progress file here. To restore the original state only, use -Undo. Otherwise check that the test should continue with this step.')
    }
    $outward
}

function Register-Test([int]$Made) {
    $marks = $Progress.Marks
    if (-not $marks.test) { $marks.test = [Math]::Max(1, $TestRun) }
    foreach ($s in $Steps | Where-Object { $_.IsMove -and $_.Changes[-1].Number -le $Made }) {
        if ($marks["began $($s.Id)"] -and -not $marks["took $($s.Id)"]) { Save-Time $s 'at most {0} s, up to the next run of this script' }
    }
    Save-Mark -Needed
}

function Start-Timer($s) {
    if ($Undo -or $Preview) { return }
    $Progress.Marks["began $($s.Id)"] = Get-Stamp
    $Progress.Marks.Remove("took $($s.Id)")
    Save-Mark
}

function Stop-Timer($s) {
    if ($Undo -or $Preview) { return }
    # Clients wait until the databases are online on the new primary, but not until the secondaries have caught up.
    $primaries = @($s.Results | Where-Object { $_.Is -eq 'PRIMARY' })
    for ($waited = 0; $waited -lt 60 * $StuckMinutes; $waited += 2) {
        $states = @($primaries | ForEach-Object { "$((Read-Health $_).State)" })
        if ($states -contains '') { return Save-Time $s '{0} s, without the recovery of the databases' $waited }
        if (-not ($states -ne 'PRIMARY')) { return Save-Time $s '{0} s' $waited }
        Start-Sleep -Seconds 2
    }
    Save-Time $s 'more than {0} s' $waited
}

function Save-Time($s, [string]$Format, [int]$Waited) {
    $seconds = Get-Age $Progress.Marks["began $($s.Id)"]
    $time = if ($seconds -ge 0) { $Format -f [int]$seconds } else { "at least $Waited s (the clock was set back)" }
    $Progress.Marks["took $($s.Id)"] = $time
    Save-Mark
}

function Complete-Test {
    # Returns the last lines.
    $marks = $Progress.Marks
    if (-not $marks.finished) { $marks.finished = Get-Stamp; Save-Mark -Needed }
    $head = if ($Test.IsAborted) { 'UNDONE' } else { 'DONE' }
    $head += $Run.Caveat
    if ($Test.HasRunOnce) { "$head. DR test $($marks.test) had already finished at $($marks.finished), so it did not run again." }
    else { "$head. DR test $($marks.test) finished at $($marks.finished). Every setting of the plan has its original value." }
    Get-Summary
    foreach ($s in $Steps | Where-Object { $_.IsMove }) {
        $label = if ($s.Changes[0].Number -lt $Test.Pause.Number) { 'Failover:' } else { 'Failback:' }
        $time = if ($marks["took $($s.Id)"]) { "$($marks["took $($s.Id)"]), from $($marks["began $($s.Id)"])" } else { 'not measured' }
        "$label         $time. Step $($s.Id): $($s.Title)"
    }
    "To test again:    $File -TestRun $([int]$marks.test + 1)$(if ($RunSql) { ' -RunSql' })"
}
