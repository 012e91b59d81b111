# ---- Where a run resumes -------------------------------------------------------
# The changes of all steps are numbered from 1. "Point N" is the cluster after the first N changes.
# A run reads every setting once, and resumes at the point whose values fit what it has read.
# These functions read nothing and use only their parameters.
#   A setting has Now (its reading; $null if it cannot be read) and Course (the parts that change it).
#   A part is a change, or one of its Also or Effects. It has From, To, Number and Setting.
#   Work may have a Mark from an earlier run: "open" (begun or asked for) or "done".

function New-SettingTable($Changes) {
    $table = New-Object System.Collections.Specialized.OrderedDictionary ([StringComparer]::Ordinal)
    foreach ($change in $Changes) {
        foreach ($part in @($change) + @($change.Effects) | Where-Object { $_.Read }) {
            $table[$part.What] = @{ What = $part.What; Read = $part.Read; IsSql = $part -ne $change; Course = @() }
        }
    }
    $number = 0
    foreach ($change in $Changes) {
        $number++
        foreach ($part in @($change) + @($change.Also) + @($change.Effects) | Where-Object { $_ }) {
            $part.Number = $number
            $part.Setting = $table[$part.What]
            if ($part.Setting) { $part.Setting.Course += $part }
        }
    }
    $table
}

function Compare-Point($Changes, $Settings, [int]$Point, [switch]$AllowHalfDone, [switch]$AllowFailedDrain) {
    # Lists the readings that do not fit the point.
    foreach ($setting in $Settings) {
        if ($null -eq $setting.Now) { continue }
        $last = $next = $null
        foreach ($part in $setting.Course) { if ($part.Number -le $Point) { $last = $part } elseif (-not $next) { $next = $part } }
        # The last change that is made decides, unless there is none, or the next one makes the object anew.
        $isMadeAnew = $next -and -not $next.From -and -not $setting.IsSql
        if ($last -and -not $isMadeAnew) { $should = $last.To; $not = $last.From }
        else { $should = $next.From; $not = $next.To }
        # Before an object is made and after it is removed, any value fits except the planned one.
        $fits = if ($should) { Test-Same $setting.Now $should } else { -not (Test-Same $setting.Now $not) }
        if ($fits -or (Test-Tolerated $Changes $setting $last $next $Point -AllowHalfDone:$AllowHalfDone)) { continue }
        $isAtDrain = ($last.Number -eq $Point -and $last.To -eq 'Paused') -or ($next.Number -eq $Point + 1 -and $next.To -eq 'Paused') -or (-not $last -and $next.From -eq 'Paused')
        if ($AllowFailedDrain -and $isAtDrain -and (Test-DrainFailed $setting.Now)) { continue }
        if (-not $should) { $should = "anything but $not" }
        [ordered]@{ setting = $setting.What; expected = $should; found = $setting.Now }
    }
}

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

# Half-way between Up and Paused. The script can go on from there, and back.
function Test-DrainFailed([string]$Now) { $Now -ceq 'Paused, drain Failed' }

# Not -eq: it ignores invisible characters, so another name could pass for this one.
function Test-Same([string]$One, [string]$Other) { [string]::Equals($One, $Other, 'OrdinalIgnoreCase') }
