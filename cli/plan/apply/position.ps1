# ---- Where a run resumes -------------------------------------------------------
# The changes of all steps are numbered from 1. "Point N" is the cluster after the first N changes.
# A run reads every setting once, and resumes at the point whose values fit what it has read.
# These functions read nothing and use only their parameters.
#   A setting has Now (its reading; $null if it cannot be read) and Course (the parts that change it).
#   A part is a change, or one of its Also or Effects. It has From, To, Number and Setting.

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
    $hasWork = $Changes.IsWork -contains $true
    foreach ($setting in $Settings) {
        if ($null -eq $setting.Now -or $setting.IsExcused) { continue }
        $last = $next = $null
        foreach ($part in $setting.Course) { if ($part.Number -le $Point) { $last = $part } elseif (-not $next) { $next = $part } }
        # The last change that is made decides, unless there is none, or the next one makes the object anew.
        $isMadeAnew = $next -and -not $next.From -and -not $setting.IsSql
        if ($last -and -not $isMadeAnew) { $should = $last.To; $not = $last.From }
        else { $should = $next.From; $not = $next.To }
        # Before an object is made and after it is removed, any value fits except the planned one.
        $fits = if ($should) { Test-Same $setting.Now $should } else { -not (Test-Same $setting.Now $not) }
        if ($fits -or ($hasWork -and (Test-Tolerated $Changes $setting $last $next $Point -AllowHalfDone:$AllowHalfDone))) { continue }
        $isAtDrain = ($last.Number -eq $Point -and $last.To -eq 'Paused') -or ($next.Number -eq $Point + 1 -and $next.To -eq 'Paused') -or (-not $last -and $next.From -eq 'Paused')
        if ($AllowFailedDrain -and $isAtDrain -and (Test-DrainFailed $setting.Now)) { continue }
        if (-not $should) { $should = "anything but $not" }
        [ordered]@{ setting = $setting.What; expected = $should; found = $setting.Now }
    }
}

# A failover is likelier than any other difference.
function Measure-Distance([object[]]$Wrong, [object[]]$Settings) { $Wrong.Count + $Settings.Count * @(@($Wrong.setting) -notlike 'Owner node of *').Count }

# Half-way between Up and Paused. The script can go on from there, and back.
function Test-DrainFailed([string]$Now) { $Now -ceq 'Paused, drain Failed' }

# Not -eq: it ignores invisible characters, so another name could pass for this one.
function Test-Same([string]$One, [string]$Other) { [string]::Equals($One, $Other, 'OrdinalIgnoreCase') }
