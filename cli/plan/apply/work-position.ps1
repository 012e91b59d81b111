# ---- Where a run resumes within T-SQL and manual work --------------------------
# Work may have a Mark from an earlier run: "open" (begun or asked for) or "done".

function Test-Tolerated($Changes, $Setting, $Last, $Next, [int]$Point, [switch]$AllowHalfDone) {
    # May a setting differ from the point? Only work has such cases: it can stop between two statements.
    $coming = $Changes[$Point]
    $isHalfDone = $AllowHalfDone -and (Test-Partly $coming)
    # 1. What only a change or only its undo brings about, such as a joined database, counts only right next to it.
    $own = if ($Last) { $Last } else { $Next }
    if ($Setting.IsSql -and -not ($own.From -and $own.To)) {
        $isNear = if ($Last) { $Last.To -and $Last.Number -eq $Point -and -not $isHalfDone } else { $Next.From -and $Next.Number -eq $Point + 1 }
        if (-not $isNear) { return $true }
    }
    # 2. The coming change is half done: the setting has its new value, or is between two statements.
    if ($isHalfDone -and $Next.Number -eq $Point + 1) {
        $hasSeveral = @($coming.Work.Sql).Count -gt 1 -or @($coming.UndoWork.Sql).Count -gt 1
        if ($hasSeveral -or (Test-Same $Setting.Now $Next.To)) { return $true }
    }
    # 3. An option has no value before its replica or group is added, and after that is removed.
    if (-not $Setting.IsSql -or $Setting.Now -ne 'none') { return $false }
    $values = foreach ($change in $Changes) {
        if ($Last -and $change.Number -gt $Last.Number -and $change.Number -le $Point) { $change.Effects | ForEach-Object { $_.To } }
        if (-not $Last -and $change.Number -gt $Point -and $change.Number -lt $Next.Number) { $change.Effects | ForEach-Object { $_.From } }
    }
    @($values) -contains 'none'
}

function Select-Position($Changes, [int[]]$Points) {
    # Of the points that fit the readings, keeps those that agree best with the marks.
    $work = @($Changes | Where-Object { $_.IsWork })
    $doubts = @{}
    foreach ($point in $Points) {
        $coming = $Changes[$point]
        if ($Points -contains ($point + 1) -and $coming.IsWork -and (Get-Progress $coming) -eq 'made') { continue }
        $doubts[$point] = @($work | Where-Object { ($_.Mark -eq 'done') -ne ($_.Number -le $point) }).Count
    }
    $least = ($doubts.Values | Measure-Object -Minimum).Minimum
    $Points | Where-Object { $doubts[$_] -eq $least }
}

function Get-Progress($Change) {
    # "made", "partly" (which includes perhaps) or "not". It holds only for a change next to the present point.
    $parts = @(@($Change) + @($Change.Effects) | Where-Object { $_.Read -and $null -ne $_.Setting.Now })
    $missing = $parts | Where-Object { $_.To -and -not (Test-Same $_.Setting.Now $_.To) }
    $moved = $parts | Where-Object { $_.From -and -not (Test-Same $_.Setting.Now $_.From) }
    # A role that has moved outside the plan is no sign of the planned failover.
    if ($Change.Setting.IsExcused) { $moved = $null }
    # A mark counts only where the result cannot be read.
    $isReadable = Test-Readable $Change
    if (-not $missing -and ($isReadable -or $Change.Mark -eq 'done')) { return 'made' }
    if ($moved -or (-not $isReadable -and $Change.Mark -eq 'open')) { 'partly' } else { 'not' }
}

function Test-Readable($Change) {
    $hasResult = $Change.Read -or @($Change.Work.Sql)[-1].What
    $hasResult -and -not ($Change.Effects | Where-Object { $_ -and $null -eq $_.Setting.Now })
}

function Test-Partly($Change) { $Change.IsWork -and (Get-Progress $Change) -eq 'partly' }

function Test-Doubtful($Change) { $Change.Mark -eq 'open' -and -not (Test-Readable $Change) }
