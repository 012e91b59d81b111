# ---- Faults that somebody has repaired already ---------------------------------
# A fix plan passes over them, in both directions. The progress file tells them from
# this script's own work: "own N" lists the parts of change N that it has taken on.

function Get-Part([hashtable]$Change) { @($Change) + @($Change.Effects) | Where-Object { $_.Read } }

function Get-Own([int]$Number) { $Progress.Marks["own $Number"] }

function Register-Own([hashtable]$Change) {
    $Progress.Marks["own $($Change.Number)"] = @('begun') + @(Get-Part $Change | ForEach-Object { $_.Index }) -join ','
    Save-Mark
}

function Clear-Own {
    @($Progress.Marks.Keys) -like 'own *' | ForEach-Object { $Progress.Marks.Remove($_) }
    Save-Mark
}

function Test-Repaired([hashtable]$Part) {
    $now = $Part.Setting.Now
    $course = $Part.Setting.Course
    # A restart is no repair, but an undo has no reason to repeat one that this script never began.
    if (@($course.To | Select-Object -Unique).Count -gt 1) { return $Undo -and -not ($course | Where-Object { Get-Own $_.Number }) }
    if ($null -eq $now -or -not $Part.To -or $Part.Also -or -not ($Part.From -or $Part.Setting.IsSql)) { return $false }
    if ($Part.AtLeast) { return ($now -as [long]) -ge $Part.AtLeast }
    if ($Part.MoreNames) { return -not ($Part.To -split ', ' | Where-Object { $now -split ', ' -notcontains $_ }) }
    Test-Same $now $Part.To
}

function Skip-Part([hashtable]$Change, [string[]]$Names) {
    $Change.Effects = @($Change.Effects | Where-Object { $Names -cnotcontains $_.What })
    foreach ($work in $Change.Work, $Change.UndoWork | Where-Object { $_.Sql }) {
        $work.Sql = @($work.Sql | Where-Object { $Names -cnotcontains $_.What })
        $work.IsShortened = $true
    }
}

function Skip-Repaired([hashtable[]]$Settings) {
    # Takes the repaired parts out of the changes, which keep their numbers.
    if ($Undo -and $Plan.MayLackRecord -and -not (@($Progress.Marks.Keys) -like 'own *')) { return }
    Read-All $Settings
    foreach ($change in $Changes) {
        $parts = @(Get-Part $change)
        for ($i = 0; $i -lt $parts.Count; $i++) { $parts[$i].Index = "$i" }
        $own = "$(Get-Own $change.Number)" -split ','
        $found = @($parts | Where-Object { $own -notcontains $_.Index -and (Test-Repaired $_) })
        if (-not $found) { continue }
        $repairs = @($found | Where-Object { $_.Setting.Course.Count -eq 1 -and ($_.From -or $parts.Count -eq 1) })
        if ($repairs -and $Undo -and -not $Progress.HadFile) {
            Stop-Run 2 'Without its progress file, this script cannot tell its own changes from other repairs. Run it in the folder in which it ran before.'
        }
        $Run.Notes += @($repairs | ForEach-Object { "Repaired outside this script, and left as it is: $($_.What)." })
        if ($repairs -and $Undo) { Add-Kept $change $repairs.What }
        if ($Plan.HasWork -and $found.Count -lt $parts.Count) { Skip-Part $change $found.What; continue }
        'Read', 'Do', 'Undo', 'Work', 'UndoWork', 'Effects', 'Also', 'IsWork', 'Mark', 'Resumable' | ForEach-Object { $change.Remove($_) }
        $change.IsRepaired = $true
    }
}

function Select-PastRepair([int[]]$Points) {
    # Of the points that fit, keeps those with the fewest repairs ahead, so that nothing is restarted for them.
    # A checkpoint would revert a repair.
    if (-not $Undo -and $Points[-1] -lt $Changes.Count -and $Changes.What -like 'Registry check*') { return $Points }
    $last = $Changes | Where-Object { $_.IsRepaired -and $_.Number -le $Points[-1] } | Select-Object -Last 1
    $Points | Where-Object { $_ -ge [int]$last.Number }
}
