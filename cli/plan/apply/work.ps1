#==============================================================================
# WORK THAT NO CMDLET DOES: T-SQL, and steps that only you can confirm.
# This part is the same in every script that has it, and knows nothing of any plan.
# What can be read is read. For the rest, a file beside the script keeps marks:
# which changes were begun or asked for ("open") or are done, and which question came last.
# T-SQL that changes anything is sent only by Invoke-Statement, and only with -RunSql.
#==============================================================================

# ---- Questions ---------------------------------------------------------------

function Get-Age([string]$Stamp) {
    # In seconds. Negative if the clock was set back, and nothing if the stamp is no time.
    try { ((Get-Date).ToUniversalTime() - ([datetime]$Stamp).ToUniversalTime()).TotalSeconds } catch { $null }
}

function Request-Confirmation([string]$Id, [string]$Task) {
    # Returns only if the last run has asked this very question, and -Done answers it.
    if ($Done -and $Progress.Asked -eq $Id) {
        Write-Log "Confirmed with -Done: $Id"
        $Progress.Asked = $null; $Run.Details = @(); $Result.statements = @()
        return
    }
    $Progress.Marks.asked = $Id
    Save-Mark -Needed
    Request-Person "$Task The script cannot check this. Afterwards run the same command with -Done."
}

function Request-Signoff {
    # Adds the question to the request for a manual step, so that one more run is enough.
    if ($Progress.Marks.asked) { return }
    $Progress.Marks.Remove("signoff $($Run.Current.Id)")
    $Progress.Marks.asked = "signoff $($Run.Current.Id)"
    Save-Mark
    ' Then confirm that by running the same command with -Done.'
}

function Assert-Signoff([int]$Made) {
    # For steps of which the cluster shows only a part, such as the restart after an update.
    foreach ($s in $Steps | Where-Object { $_.Signoff -and $_.Changes[-1].Number -le $Made }) {
        $id = "signoff $($s.Id)"
        $Result.unverified += "step $($s.Id)"
        if ($Preview -or $Progress.Marks[$id]) { continue }
        $current = $Run.Current; $Run.Current = $s
        $advice = if ($s.Changes[-1].Number -lt $Made) { ' If they are not, make a new plan, because this one is already past that step.' }
        Request-Confirmation $id "$($s.Signoff)$advice"
        $Run.Current = $current
        $Progress.Marks[$id] = 'done'
        Save-Mark
    }
}

# ---- How far has the work got? -----------------------------------------------

function Update-Position($Changes, [int]$Made, [int[]]$Fitting) {
    # Marks what was read, for a run that cannot read it. Returns the number of changes to count as made:
    # $Made, or more for an undo, which also rolls back what may have been begun.
    $furthest = $Made
    foreach ($change in $Changes | Where-Object { $_.IsWork }) {
        $isComing = $change.Number -eq $Made + 1
        if (Test-Readable $change) {
            if ($change.Number -le $Made) { $change.Mark = 'done' }
            elseif (-not $isComing -or $change.Mark -ne 'open') { $change.Mark = $null }
        }
        # Without the file, somebody may have done it from the checklist.
        elseif ($Undo -and -not $Progress.HadFile -and $Fitting -contains $change.Number) { $change.Mark = 'open' }
        $mayBeBegun = $isComing -or ($change.Mark -eq 'open' -and $Fitting -contains ($change.Number - 1))
        if ($Undo -and $change.Number -gt $Made -and $mayBeBegun -and (Test-Partly $change)) { $furthest = $change.Number }
    }
    Save-Mark
    $furthest
}

function Get-StepList($List) { @($Steps | Where-Object { $_.Changes | Where-Object { $List -contains $_ } } | ForEach-Object { $_.Id }) -join ', ' }

function Assert-Work([int]$Made, [bool]$IsStart) {
    if ($Made -lt $Changes.Count) { Assert-SqlAccess -IsStart:$IsStart }
    Assert-Signoff $Made
    Assert-Confirmed $Changes $Made
}

function Assert-Confirmed($Changes, [int]$Made) {
    # The cluster may show a later step than you have confirmed, if somebody has followed the checklist.
    $unseen = @($Changes | Where-Object { $_.IsWork -and ($_.Do -or $_.Work) -and $_.Number -le $Made -and $_.Mark -ne 'done' })
    if (-not $unseen -or $Preview) { return }
    $needed = @($unseen | Where-Object { Test-Needed $_.Work })
    if ($needed) { Request-Confirmation "earlier $Made" "The cluster is already past step $(Get-StepList $needed), which you have not confirmed. Check that this was done as checklist.md describes." }
    foreach ($change in $unseen) { $change.Mark = 'done' }
    Save-Mark
}

function Enter-End {
    # Prepares the final checks of a run.
    Add-Unverified $Changes
    $Sql.IsEnding = $true
    if ($Undo) { Skip-LostReplica $Plan.UndoProofs }
}

function Add-Unverified($Changes) {
    # For the last message: what rests on your word.
    $unread = @($Changes | Where-Object { $_.IsWork -and -not ($_.Do -and $_.Work.IfAny) -and -not (Test-Readable $_) -and ($Run.Standing -eq 0 -or $_.Mark -eq 'done') -and (Test-Needed $_.Work) })
    if ($unread) { $Result.unverified += "step $(Get-StepList $unread)" }
}

function Get-ConfirmedWork {
    # For the last message of a run that has stopped: the changes that no setting shows.
    $made = $Changes | Where-Object { $_.Mark -eq 'done' -and $_.Number -le $Run.Position -and -not ($_.Read -or $_.Step.IsPause) }
    $made | Where-Object { -not ($_.Effects | Where-Object { $_.From }) } | ForEach-Object { "Changed:          $($_.What)." }
}

function Add-Copy {
    # For the last message of a rollback: the logins, jobs and other objects that you have copied.
    foreach ($s in $Steps) {
        foreach ($change in $s.Changes | Where-Object { $_.Removal -and -not $_.IsRepaired }) {
            $now = $change.Effects.Setting.Now
            $isThere = if ($now) { $now -ne 'none' } else { $Result.steps[$s.Id - 1].outcome -eq 'undone' }
            if ($isThere) { Add-Kept $change $change.What }
        }
    }
}

# ---- Doing the work ----------------------------------------------------------
# $Way is the change or its undo. Its Work has a Task in words, and the same as a list of actions (Sql).
# An action has a Statement for a Server, or is left to you. It has had its effect when the setting What is Is.

function Start-WorkStep([hashtable]$s) {
    # Called once the step has passed all of its checks.
    $id, $other, $task = if ($Undo) { "back $($s.Id)", 'ready', $s.UndoCheck } else { "ready $($s.Id)", 'back', $s.FinalCheck }
    if ($task -and -not $Preview -and -not $Progress.Marks["check $id"]) {
        Request-Confirmation $id $task
        @($Progress.Marks.Keys) -like "check $other *" | ForEach-Object { $Progress.Marks.Remove($_) }
        $Progress.Marks["check $id"] = Get-Stamp
    }
    if (-not $s.IsPause -and -not (Test-Restoring $s)) { Set-ModeAgain $s }
    if ($s.IsMove) { Start-Timer $s }
}

function Test-Needed($Work) {
    # Work is skipped only if all its tests ran, and none was true.
    try { -not $Work.IfAny -or @(& $Work.IfAny) -contains $true } catch { if ($Result.exit) { throw }; $true }
}

function Invoke-Work($Change, $Way) {
    # Returns when the change is made, or ends the run with a request.
    $Run.Began = $true
    $all = @($Way.Work.Sql | Where-Object { $_ })
    $open = @(Find-OpenAction $Change $Way)
    $wasAsked = $Change.Mark -eq 'open'
    $remark = if ($Undo -and (Test-Doubtful $Change)) { ' Skip this if the step was never done.' }
    $Change.Mark = 'open'
    Save-Mark
    if ($Way.Command -and $open) {
        Register-Command
        Say "          $(Format-Command $Change $Way.Command)"
        & $Way.Command | Out-Null
        if ((Test-Effect $Change $all[-1]) -eq $false) { throw "The command reported no error, but $($all[-1].What) is not $($all[-1].Is)." }
        $open = @()
    }
    $hasRun = $false
    while ($RunSql -and $open -and (Invoke-Statement $Change $Way $open[0])) { $hasRun = $true; $open = @($open | Select-Object -Skip 1) }
    if ($hasRun -and -not $open -and $Change.Read) {
        # A failover returns before it is done.
        for ($waited = 0; $waited -lt 180 -and -not (Test-Shown $Change $Way); $waited += Wait-Moment $waited $Change.What) { }
    }
    elseif ($wasAsked -and $open -and -not ($open | Where-Object { -not ($_.StartsSeeding -and $_.What) })) {
        # You have run the other statements, and most likely these too. Their effect takes its time.
        $null = Wait-Effect $Change $open[0] 300
        $open = @(Find-OpenAction $Change $Way)
        $remark += ' If you already have, the seeding is still in progress.'
    }
    $isShown = if ($Change.Read) { Test-Shown $Change $Way } else { [bool]$all }
    if ($Change.Read -and $all) { $remark += " If that takes you more than $ConfirmationMinutes min, first run this script again, so that it repeats its checks." }
    if ($Way.Command -and -not $all) {
        Register-Command
        Say "          $((Format-Command $Change $Way.Command) -replace '\r?\n *', ' ')"
        & $Way.Command | Out-Null
    }
    elseif (-not (Test-Needed $Way.Work)) { Say '          Skipped: there are no packages to copy.' }
    elseif ($open -or -not $isShown) { Request-Work $Change $Way.Work $open $remark }
    $Change.Mark = if (-not $Undo) { 'done' }
    Save-Mark
}

function Test-Shown($Change, $Way) { $Change.Read -and (Test-Same (Read-Setting $Change) $Way.To) }

function Test-Effect($Change, $Action) {
    # True, false, or nothing if it cannot be read.
    $setting = ($Change.Effects | Where-Object { $_.What -ceq $Action.What }).Setting
    $setting.Now = Read-IfPossible $setting
    if ($setting.Now) { Test-Same $setting.Now $Action.Is }
}

function Read-IfPossible($Fact) { try { Read-Setting $Fact } catch { if ($Result.exit) { throw } } }

function Find-OpenAction($Change, $Way) {
    # The actions that have not had their effect. One without an effect of its own is done if all that follows it is.
    $actions = @($Way.Work.Sql | Where-Object { $_ })
    $open = @()
    $isRestDone = if ($Change.Read) { Test-Shown $Change $Way }      # nothing, if nothing follows the last
    for ($i = $actions.Count - 1; $i -ge 0; $i--) {
        $isDone = if ($actions[$i].What) { [bool](Test-Effect $Change $actions[$i]) } else { [bool]$isRestDone }
        $isRestDone = $isDone -and $isRestDone -ne $false
        if (-not $isDone) { $open = @($actions[$i]) + $open }
    }
    $open
}

function Request-Work($Change, $Work, $Open, [string]$Remark) {
    $all = @($Work.Sql | Where-Object { $_ })
    $canCheck = (Test-Readable $Change) -and ($Change.Read -or ($all -and $all[-1].What))
    # What can be run now: up to work of yours, or up to a statement that must wait for those before it.
    $next = @()
    foreach ($action in $Open) {
        if (-not $action.Statement) { break }
        if ($canCheck -and $action.Awaits -and $next -and (Read-IfPossible $action.Awaits) -ne $action.Awaits.Is) { break }
        if ($canCheck -and -not $next) { Wait-Prerequisite $action }
        $next += $action
    }
    # A confirmation covers the whole change, so there is no later.
    $due = if ($canCheck) { $next } else { $Open | Where-Object { $_.Statement } }
    $Result.statements = @(foreach ($action in $due) {
            $one = [ordered]@{ server = $action.Server; statement = Get-Statement $action }
            if ($action.Awaits -and -not $canCheck) { $one.awaits = "$($action.Awaits.What) is $($action.Awaits.Is)" }
            $one
        })
    $task = $Work.Task
    $isList = $all.Count -gt 1 -or $all.Login -or $Work.IsShortened
    if ($isList -and $due) {
        $n = 0
        $how = if (@($due).Count -eq 1) { 'Run this statement in master.' } else { 'Run each of these statements by itself, in master, in this order.' }
        $task = "$($Work.Notes) $how".Trim()
        $Run.Details = foreach ($one in $Result.statements) {
            if ($one.awaits) { "  Wait for this: $($one.awaits)." }
            "  $((++$n)). On $($one.server):  $($one.statement);"
        }
    }
    elseif ($Open.Count -lt $all.Count -and $Open) { $task += " The first item still missing: $($Open[0].What)." }
    if ($canCheck) { Request-Person "$task$Remark" } else { Request-Confirmation "change $($Change.Number)" "$task$Remark" }
}
