#==============================================================================
# WORK THAT NO CMDLET DOES: T-SQL, and steps that only you can confirm.
# This part is the same in every script that has it, and knows nothing of any plan.
# What can be read is read. For the rest, a file beside the script keeps marks:
# which changes were asked for ("open") or are done, and which question came last.
#==============================================================================
$Marks = @{}
$HadMarks = $false       # false if the script has not yet run in this folder
$Asked = $null           # the question of the last run, which is the only one that -Done answers
$Confirmed = @()         # conditions that you have confirmed in this run

# ---- Marks and questions -----------------------------------------------------

function Get-MarkFile { Join-Path $Folder "progress-$($Plan.Id.Substring(0, 12)).txt" }

function Read-Mark {
    $script:HadMarks = $Folder -and (Test-Path -LiteralPath (Get-MarkFile))
    if ($HadMarks) { Get-Content -LiteralPath (Get-MarkFile) | ForEach-Object { $key, $value = $_ -split '='; if ($value) { $Marks[$key] = $value } } }
    $script:Asked = $Marks.asked
    $Marks.Remove('asked')
    # A condition that you confirmed on the way there says nothing about the way back.
    $way = if ($Undo) { 'back' } else { 'on' }
    if ($Marks.way -ne $way) {
        @($Marks.Keys) -like 'check *' | ForEach-Object { $Marks.Remove($_) }
        $script:Asked = $null
    }
    $Marks.way = $way
}

function Save-Mark([switch]$Needed) {
    if ($Preview) { return }
    try { Set-Content -LiteralPath (Get-MarkFile) -Value @($Marks.Keys | Sort-Object | Where-Object { $Marks[$_] } | ForEach-Object { "$_=$($Marks[$_])" }) -Confirm:$false }
    catch { if ($Needed) { throw "You must confirm this step. Run the script as a file, in a folder that you may write to. $($_.Exception.Message)" } }
}

function Get-Mark($Change) { $Marks["change $($Change.Number)"] }

function Set-Mark($Change, [string]$Value) { $Marks["change $($Change.Number)"] = $Value }

function Request-Confirmation([string]$Id, [string]$Task) {
    # Returns only if the last run has asked this very question, and -Done answers it.
    if ($Done -and $Asked -eq $Id) {
        $script:Asked = $null; $script:Details = @(); $Result.statements = @()
        return
    }
    $Marks.asked = $Id
    Save-Mark -Needed
    Request-Person "$Task The script cannot check this. Afterwards run the same command with -Done."
}

# ---- How far has the work come? ----------------------------------------------

function Test-Readable($Change) {
    ($Change.Read -or ($Change.Sql -and @($Change.Sql)[-1].What)) -and -not ($Change.Effects | Where-Object { $_ -and $null -eq $Settings[$_.What].Now })
}

function Get-Progress($Change) {
    # "made", "partly" (which includes perhaps) or "not". It holds only for the changes next to where the plan stands.
    $parts = @(@($Change) + @($Change.Effects) | Where-Object { $_.Read -and $null -ne $Settings[$_.What].Now })
    $missing = $parts | Where-Object { $_.To -and -not (Test-Same $Settings[$_.What].Now $_.To) }
    $moved = $parts | Where-Object { $_.From -and -not (Test-Same $Settings[$_.What].Now $_.From) }
    $mark = if (Test-Readable $Change) { 'read' } else { Get-Mark $Change }
    if (-not $missing -and $mark -in 'read', 'done') { 'made' } elseif ($moved -or $mark -eq 'open') { 'partly' } else { 'not' }
}

function Test-Partly($Change) { $Change.IsWork -and (Get-Progress $Change) -eq 'partly' }

function Test-Doubtful($Change) { $Change.IsWork -and (Get-Mark $Change) -eq 'open' -and -not (Test-Readable $Change) }

function Test-Tolerated($Setting, $Last, $Next, [int]$Made) {
    # Is a value in order that is not the one of this point?
    $coming = $Changes[$Made]
    $isHalfWay = -not $Final -and (Test-Partly $coming)
    # What only a change or only its undo brings about, such as a joined database, counts only right next to it.
    $own = if ($Last) { $Last } else { $Next }
    if ($Setting.IsSql -and -not ($own.From -and $own.To)) {
        $isNear = if ($Last) { $Last.To -and $Last.Number -eq $Made -and -not $isHalfWay } else { $Next.From -and $Next.Number -eq $Made + 1 }
        if (-not $isNear) { return $true }
    }
    if ($Next.Number -eq $Made + 1 -and $isHalfWay) {
        if ((Test-Same $Setting.Now $Next.To) -or @($coming.Sql).Count -gt 1 -or @($coming.UndoSql).Count -gt 1) { return $true }
    }
    # The option of a replica or group has no value before that is added, and after it is removed.
    if (-not $Setting.IsSql -or $Setting.Now -ne 'none') { return $false }
    foreach ($c in $Changes) {
        $values = if ($Last -and $c.Number -gt $Last.Number -and $c.Number -le $Made) { $c.Effects | ForEach-Object { $_.To } }
        elseif (-not $Last -and $c.Number -gt $Made -and $c.Number -lt $Next.Number) { $c.Effects | ForEach-Object { $_.From } }
        if ($values -contains 'none') { return $true }
    }
    $false
}

function Select-Position([int[]]$Fits) {
    # Of the points that fit what was read, keeps those that agree best with the marks.
    $script:Possible = $Fits
    $work = @($Changes | Where-Object { $_.IsWork })
    $Fits = @($Fits | Where-Object { -not ($Fits -contains ($_ + 1) -and $Changes[$_].IsWork -and (Get-Progress $Changes[$_]) -eq 'made') })
    $doubts = @{}
    foreach ($made in $Fits) { $doubts[$made] = @($work | Where-Object { ((Get-Mark $_) -eq 'done') -ne ($_.Number -le $made) }).Count }
    $least = ($doubts.Values | Measure-Object -Minimum).Minimum
    $Fits | Where-Object { $doubts[$_] -eq $least }
}

function Update-Position([int]$Made) {
    # Marks what was read, for a run that cannot read it. An undo also takes back what may have been begun.
    $furthest = $Made
    foreach ($c in $Changes | Where-Object { $_.IsWork }) {
        if (Test-Readable $c) { Set-Mark $c $(if ($c.Number -le $Made) { 'done' } elseif ($c.Number -eq $Made + 1 -and (Get-Mark $c) -eq 'open') { 'open' }) }
        elseif ($Undo -and -not $HadMarks -and $Possible -contains $c.Number) { Set-Mark $c 'open' }
        $isNext = $c.Number -eq $Made + 1 -or ((Get-Mark $c) -eq 'open' -and $Possible -contains ($c.Number - 1))
        if ($Undo -and $c.Number -gt $Made -and $isNext -and (Test-Partly $c)) { $furthest = $c.Number }
    }
    Save-Mark
    $furthest
}

function Get-StepList($List) { @($Steps | Where-Object { $_.Changes | Where-Object { $List -contains $_ } } | ForEach-Object { $_.Id }) -join ', ' }

function Assert-Confirmed([int]$Made) {
    # The cluster may show a later step than you have confirmed, if somebody has followed the check list.
    $unseen = @($Changes | Where-Object { $_.IsWork -and $_.Do -and $_.Number -le $Made -and (Get-Mark $_) -ne 'done' })
    if (-not $unseen -or $Preview) { return }
    Request-Confirmation "earlier $Made" "The cluster shows that the plan has come further than step $(Get-StepList $unseen). See that this was done as checklist.md has it."
    $unseen | ForEach-Object { Set-Mark $_ 'done' }
    Save-Mark
}

function Add-Unverified {
    # For the last message: what rests on your word.
    $unread = @($Changes | Where-Object { $_.IsWork -and -not (Test-Readable $_) -and ($Standing -eq 0 -or (Get-Mark $_) -eq 'done') })
    if ($unread) { $Result.unverified += "step $(Get-StepList $unread)" }
}

# ---- Doing the work ----------------------------------------------------------

function Test-Effect($Action) {
    # True, false, or nothing if it cannot be read.
    $setting = $Settings[$Action.What]
    try { $setting.Now = Read-Setting $setting } catch { if ($Result.exit) { throw }; $setting.Now = $null; return }
    Test-Same $setting.Now $Action.Is
}

function Find-OpenAction($Actions) {
    # A statement without an effect of its own is done if all that follows it is.
    $open = @()
    $rest = if ($Change.Read) { Test-Same (Read-Setting $Change) $To }
    for ($i = $Actions.Count - 1; $i -ge 0; $i--) {
        $holds = if ($Actions[$i].What) { [bool](Test-Effect $Actions[$i]) } else { [bool]$rest }
        $rest = $holds -and $rest -ne $false
        if (-not $holds) { $open = @($Actions[$i]) + $open }
    }
    $open
}

function Invoke-Work([string]$Task, [scriptblock]$Cmdlet) {
    # The command of $Change, which is to become $To. Returns when that is so, or ends the run with a request.
    $all = @($(if ($Undo) { $Change.UndoSql } else { $Change.Sql }) | Where-Object { $_ })
    $open = @(Find-OpenAction $all)
    $wasAsked = (Get-Mark $Change) -eq 'open'
    $remark = if ($Undo -and (Test-Doubtful $Change)) { ' Leave that out if the step was never done.' }
    Set-Mark $Change 'open'
    Save-Mark
    if ($Cmdlet -and $open) {
        & $Cmdlet | Out-Null
        if ((Test-Effect $all[-1]) -eq $false) { throw "The command reported no error, but $($all[-1].What) is not $($all[-1].Is)." }
        $open = @()
    }
    $ran = $false
    while ($RunSql -and $open -and (Invoke-Statement $open[0])) { $ran = $true; $open = @($open | Select-Object -Skip 1) }
    if ($ran -and -not $open -and $Change.Read) {
        # A failover returns before it is done.
        for ($waited = 0; $waited -lt 180 -and -not (Test-Same (Read-Setting $Change) $To); $waited += Wait-Moment $waited $Change.What) { }
    }
    elseif ($wasAsked -and $open -and -not ($open | Where-Object { -not $_.What -or $_.Statement -notlike '* GRANT CREATE ANY DATABASE' })) {
        # You have run the others, and most likely these too. Their effect is the seeding, which takes its time.
        for ($waited = 0; $waited -lt 300 -and (Test-Effect $open[0]) -eq $false; $waited += Wait-Moment $waited $open[0].What) { }
        $open = @(Find-OpenAction $all)
        $remark += ' If you have, the seeding is still under way.'
    }
    $isShown = if ($Change.Read) { Test-Same (Read-Setting $Change) $To } else { [bool]$all }
    if ($open -or -not $isShown) { Request-Work $Task $remark $all $open }
    Set-Mark $Change $(if (-not $Undo) { 'done' })
    Save-Mark
}

function Request-Work([string]$Task, [string]$Remark, $All, $Open) {
    # Statements that must wait for other work of yours are asked for later.
    $next = @(foreach ($action in $Open) { if (-not $action.Statement) { break }; $action })
    $canCheck = (Test-Readable $Change) -and ($Change.Read -or ($All -and $All[-1].What))
    # A confirmation covers the whole change, so there is no later.
    $due = if ($canCheck) { $next } else { $Open | Where-Object { $_.Statement } }
    $Result.statements = @($due | Where-Object { $_ } | ForEach-Object { [ordered]@{ server = $_.Server; statement = $_.Statement } })
    if ($All.Count -gt 1 -and $next -and ($canCheck -or $next.Count -eq $Open.Count)) {
        $Task = ($Task -replace 'Connect to .*') + $(if ($next.Count -eq 1) { 'Run this statement in master.' } else { 'Run each of these statements by itself, in master, in this order.' })
        $script:Details = $next | ForEach-Object { "  On $($_.Server):  $($_.Statement);" }
    }
    elseif ($Open.Count -lt $All.Count -and $Open) { $Task += " The first thing that is missing: $($Open[0].What)." }
    if ($canCheck) { Request-Person "$Task$Remark" } else { Request-Confirmation "change $($Change.Number)" "$Task$Remark" }
}

