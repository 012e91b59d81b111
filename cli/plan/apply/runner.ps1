[CmdletBinding(SupportsShouldProcess = $true)]
param(
    # Run only the next step, then stop. With -Undo: roll back only the last one.
    [switch]$Step,
    # Roll back what was changed, as far as that is possible.
    [switch]$Undo,
    # Confirm the manual step or check that the last run asked for.
    [switch]$Done,
    # Print the result as JSON (apply/1) instead of text.
    [switch]$Json,
    # Run the T-SQL statements of the plan too. Without this, they are manual steps.
    [switch]$RunSql,
    # The longest wait for a replica that is catching up.
    [ValidateRange(0, 10000)][int]$WaitMinutes = 120,
    # Repeat a DR test that has finished. The script prints the number to give.
    [int]$TestRun,
    # Start none of these steps, such as 3,5.
    [string[]]$StopBefore,
    # Set by callboard apply --unchecked. It is only logged.
    [switch]$Unchecked
)

function Text([string]$Escaped) {
    # This file is pure ASCII. In (Text 'M\u00FCller') the letter after M is written as its number.
    [regex]::Unescape($Escaped)
}

#==============================================================================
# THE PLAN. Everything specific to this change is in this section.
# Each change has a command that reads the setting, one that makes the change (Do),
# and one that rolls it back (Undo). Work and UndoWork are T-SQL, or manual tasks.
# Without From, the step has just made the object. Without To, the step removes it.
# Also and Effects: what else changes with it, in Windows and in SQL Server.
# Requires must be true right before a step, and Results after it.
#==============================================================================
#PLAN#
# END OF THE PLAN

#OPTIONAL#
#==============================================================================
# THE RUNNER. It knows nothing of any plan. Start with Invoke-Plan.
# It reads a setting, changes it, and reads it again. Each time it starts, it asks
# the cluster how far the plan has got. So after a kill, even within a step, the same
# command continues with the first change that is not made.
#==============================================================================
$ErrorActionPreference = 'Stop'
Set-StrictMode -Off      # whatever your own session uses
if ($Json) { $WarningPreference = 'SilentlyContinue' }
# -WhatIf and -Confirm are for the changes of the plan, not for a module that loads.
$Preview = $WhatIfPreference; $WhatIfPreference = $false
$Confirmation = $ConfirmPreference; $ConfirmPreference = 'None'
$File = ".\$($MyInvocation.MyCommand.Name)"
$Folder = $PSScriptRoot
if ($Folder -and $Folder -ne $PWD.ProviderPath) { $File = $PSCommandPath }
if ($File -match '[^\w.:\\/-]') { $File = "& '$($File -replace '[''\u2018-\u201B]', '$0$0')'" }
$Switches = $PSBoundParameters.Keys | ForEach-Object { "-${_}:$($PSBoundParameters[$_] -join ',')" -replace ':True$' }
$Changes = @($Steps | ForEach-Object { $_.Changes })

# A run changes only this, $Result, and the readings and marks of the changes.
$Run = @{
    Began       = $false        # true as soon as a command may have changed something
    Current     = $Steps[-1]    # the step that runs now, or ran last
    Standing    = 0             # so many steps are done, counted from the first
    Earliest    = 0             # so many changes are known to have been made
    Position    = 0             # so many changes are made
    Nearest     = 0             # the same as a guess, if the cluster fits no point of the plan
    IsWithin    = $false        # true while a change may be partly made
    Sent        = @()           # the steps for which this run has sent a command or statement
    SilentNodes = @()           # nodes that do not answer
    Details     = @()           # lines that follow the reason in the last message
    Readings    = @{}           # shared by the targets that are checked together
    Advised     = @{}           # the values that the printed commands leave
    Kept        = @()           # lines about the changes that -Undo leaves in place
    Faults      = @()           # lines about faults that do not stop this run
    Notes       = @()           # lines at its end
    IsRead      = $false        # true once the settings were read
    HasHistory  = $false        # true if the log shows changes that were not rolled back
    Ended       = ''            # when an earlier run finished the plan
    Caveat      = ''            # the clause after DONE, if the cluster cannot fail over
    Exit        = 0             # the exit code of a run that reaches its end
}

$Result = [ordered]@{
    schema = 'apply/1'; plan = $Plan.Id; lineage = [ordered]@{ cluster = $Plan.Cluster; id = $Plan.ClusterId }
    exit = 0; message = ''; changed = $false; restart_required = $false; override = $Plan.Override; differences = @(); steps = @()
    statements = @(); unverified = @()
}
foreach ($s in $Steps) {
    $Result.steps += [ordered]@{
        id = $s.Id; outcome = 'not-reached'; before = @(); after = @(); seconds = 0; predicted_seconds = $s.Seconds
    }
}

# ---- The run -----------------------------------------------------------------

function Invoke-Plan {
    Write-Log "Started: $File $Switches (callboard $($Plan.Release), plan $($Plan.Id))"
    if ($Unchecked) { Say "callboard started this run with --unchecked, without having checked today's cluster." }
    if ($Plan.Refusal) { throw $Plan.Refusal }
    Read-Log
    if ($ExecutionContext.SessionState.LanguageMode -ne 'FullLanguage') {
        Stop-Run 2 'This server restricts scripts (Constrained Language Mode). Sign this file with a certificate that the server trusts.'
    }
    $settings = $Run.Settings = @((New-SettingTable $Changes).Values)
    if ($Plan.HasWayOut) { Open-Record } elseif ($Plan.IsFix) { Read-Mark $Changes }
    if ($Plan.Handover) { Assert-Member }
    Assert-Place

    if ($Plan.IsFix) { Skip-Repaired $settings; $settings = $Run.Settings = @((New-SettingTable $Changes).Values) }
    $made = $Run.Position = $Result.changes_made = Find-Position $settings
    if ($Changes | Where-Object { $_.Number -gt $made -and -not $_.IsRepaired }) { $Run.Ended = '' }
    if ($Plan.HasWayOut -and -not (Enter-Plan $made)) { return }
    $Run.Standing = @($Steps | Where-Object { $_.Changes[-1].Number -le $made }).Count
    $Run.Current = $Steps[[Math]::Min($Run.Standing, $Steps.Count - 1)]

    if ($Plan.HasStages -and $Undo) { Assert-Rollback $made }
    if ($Plan.HasWayOut) { Assert-Course $made }
    if ($Plan.HasHazards -and -not $Plan.HasWayOut -and -not $Undo -and -not $Run.Standing) { Assert-Placement $Steps }
    if (-not $Undo) { Assert-Ready $made }
    Say "$($Plan.Title)$(Format-Ended '.')"
    if ($Preview -and -not $Undo) { foreach ($line in $Plan.Summary) { Say $line } }
    $checked = if ($Plan.Cluster) { 'as the plan expects it' } else { 'and its objects match the plan, which names no cluster' }
    Say "Checked: this is the cluster $((Get-Cluster).Name), $checked. $(Get-Standing)"

    $order = $Steps
    $Run.Standing = $Steps.Count
    if ($Undo) {
        $order = $Steps | Sort-Object -Property { $_.Id } -Descending
        $Run.Standing = 0
    }
    foreach ($s in $order) {
        if ($Undo) { $due = @($s.Changes | Where-Object { $_.Number -le $made } | Sort-Object -Property { $_.Number } -Descending) }
        else { $due = @($s.Changes | Where-Object { $_.Number -gt $made }) }
        if (($due | Where-Object { -not $_.IsRepaired }) -and -not ($Plan.HasWayOut -and (Skip-Step $s))) {
            Invoke-Step $s $due
            if ($Step) { break }
        }
        else {
            if (-not $Undo) { $Result.steps[$s.Id - 1].outcome = 'already' }
            if ($due -and -not $Preview) { $Run.Position, $Run.Standing = $due[-1].Number, $s.Id | ForEach-Object { $_ - [int][bool]$Undo } }
            if ($Plan.HasWayOut -and $due) { Save-Position }
        }
    }
    if ($Preview) { Write-End "This was a preview. Nothing was changed.$(Format-Ended)" } else { Complete-Plan $settings }
}

function Assert-Ready([int]$Made) {
    $isStart = -not ($Changes | Where-Object { $_.Number -le $Made -and -not $_.IsRepaired })
    if ($Plan.HasWork) { Assert-Work $Made $isStart }
    if ($Made -lt $Changes.Count -and ($isStart -or -not $Run.IsDeferred)) { Assert-Need $Made -IsStart:($isStart -and -not $Run.IsWithin) }
    if ($Made -gt 0 -and $Changes[$Made - 1].Resumable) { Resume-Change $Changes[$Made - 1] }

    # The last run may have been killed between the last change of a step and the check of its results.
    $last = $Steps | Where-Object { $_.Changes[-1].Number -eq $Made }
    if (-not $last -or $Run.IsWithin -or ($Plan.HasWork -and (Test-CommitModeReset))) { return }
    $Run.Current = $last
    Assert-Fact $last.Results 3 "Step $($last.Id) did not have the expected result." "after step $($last.Id)" -IsResult
}

function Assert-Need([int]$Made, [switch]$IsStart) {
    $unknown = @($Run.Settings | Where-Object { $_.Problem -and -not $_.IsSql -and $_.Course[-1].Number -gt $Made })
    if ($unknown.Count -gt 0) { Stop-Run 2 $unknown[0].Problem }
    Assert-Fact @($Plan.Needs | Where-Object { $IsStart -or -not $_.OnlyAtStart }) 3 'The cluster is not ready for this plan.' 'start' -IsStart
}

function Invoke-Step($s, $Due) {
    $Run.Current = $s
    $Run.Standing = if ($Undo) { $s.Id } else { $s.Id - 1 }
    $report = $Result.steps[$s.Id - 1]
    $start = (Get-Date).ToUniversalTime()
    $about = if ($Undo -or $s.ByPerson) { '' } else { " (about $($s.Seconds) s)" }
    Say "$(Get-Date -Format 'HH:mm:ss')  $(Get-Title)$about"

    if ($Plan.HasStages) { Assert-Reversible $s }
    if ($Plan.HasWayOut) { Enter-Step $s }
    # A step that has begun no longer meets its conditions. A preview makes none of the changes that later ones rely on.
    $isBegun = $false
    if ($Plan.HasStages) { $isBegun = Test-Begun $s $Due }
    $isCurrent = -not ($Preview -and $Result.changed)
    if ($Plan.HasHazards -and $isCurrent) { Assert-Placement $s }
    if (-not $isBegun -and $isCurrent) {
        $facts = if ($Undo) { $s.UndoRequires } else { $s.Requires }
        Assert-Fact $facts 3 "The cluster does not meet the conditions for step $($s.Id)." "for step $($s.Id)"
    }
    if ($Plan.HasPartners -and $isCurrent -and -not $Undo) { Assert-Partner $s }
    if ($Plan.HasMoves -and $isCurrent) { Assert-Target $s }      # last, because the conditions may wait for hours
    if (-not $isBegun -and $StopBefore -split ',' -contains $s.Id) { $Result.stopped_before = $s.Id; Stop-Run 3 'This step was held back.' }
    if ($Plan.PausesNodes -and $isCurrent) { Show-ResumedNode $s }
    if ($Plan.HasWork) { Start-WorkStep $s }
    if (-not $Preview) { $report.outcome = 'failed' }      # until all of it is done
    foreach ($change in $Due) {
        if ($Undo) { $way = @{ Command = $change.Undo; Work = $change.UndoWork; From = $change.To; To = $change.From; Shows = $change.UndoShows } }
        else { $way = @{ Command = $change.Do; Work = $change.Work; From = $change.From; To = $change.To; Shows = $change.Shows } }
        # A change with neither goes away together with the object that it belongs to.
        if ($way.Command -or $way.Work) { Invoke-Change $change $way $report }
        if (-not $Preview) { $Run.Position = $change.Number - [int][bool]$Undo; $Run.IsWithin = $false }
        if ($Plan.HasWayOut) { Save-Position }
    }
    if ($s.IsMove) { Stop-Timer $s }
    if ($Plan.HasWayOut -and $s.Kind -eq 'Move') { Register-Version $s.Role; Save-Mark }
    if (-not $Preview -and -not $Undo) {
        if ($s.Signoff) { Assert-Signoff $Run.Position }
        Assert-Fact $s.Results 1 'The commands succeeded, but the result is not as planned.' "after step $($s.Id)" -IsResult
    }
    if (-not $Preview) { $report.outcome = if ($Undo) { 'undone' } else { 'done' } }
    $report.seconds = [Math]::Max(0, [int]((Get-Date).ToUniversalTime() - $start).TotalSeconds)      # The clock may have been set back.
    $Run.Standing = if ($Undo) { $s.Id - 1 } else { $s.Id }
}

function Format-Value($Change, [string]$Value) {
    if ($Plan.HasSecrets) { return Hide-Value $Change.What $Value }
    $Value
}

function Invoke-Change($Change, $Way, $Report) {
    $from, $to = (Format-Value $Change $Way.From), (Format-Value $Change $Way.To)
    $text = Format-Plain $(if ($Way.Shows) { $Way.Shows } elseif ($from) { "$($Change.What): $from -> $to" } else { "$($Change.What): $to" })
    $how = Format-Command $Change $Way.Command $Way.Work
    if ($Preview) {
        Say "  What if: $text"
        Say "          $how"
        $back = if ($Run.Current.NoWayBack) { 'none' } else { Format-Command $Change $Change.Undo $Change.UndoWork }
        if ($back -and -not $Undo) { Say "          Rollback: $back" }
    }
    elseif (-not (Confirm-Change $text $how 'Make this change?')) { throw "You answered No to this change: $text" }
    else {
        if ($Plan.IsFix -and -not $Undo) { Register-Own $Change }
        if ($Way.Work) { Invoke-Work $Change $Way } else { Set-Setting $Change $Way }
        Write-Log "Done: $text"
    }
    $Result.changed = $true         # with -WhatIf: would change
    $Report.before += "$($Change.What): $from"
    $Report.after += "$($Change.What): $to"
}

function Register-Command {
    # Call this before any change, so that the last lines can list it.
    $Run.Began = $Run.IsWithin = $true
    if ($Run.Sent -notcontains $Run.Current) { $Run.Sent += $Run.Current }
}

function Confirm-Change([string]$What, [string]$How, [string]$Question) {
    $ConfirmPreference = $Confirmation
    $PSCmdlet.ShouldProcess($What, "$What`n$How", $Question)
}

function Set-Setting($Change, $Way) {
    $now = Read-Setting $Change
    if ((Test-Same $now $Way.To) -and -not $Change.Pins) { return }
    if ($Way.From -and -not (Test-Same $now $Way.From) -and -not (Test-DrainFailed $now)) {
        throw "$($Change.What) was $(Format-Value $Change $Way.From), but has just changed to $(Format-Value $Change $now)."
    }
    $sent = $Run.Sent
    Register-Command
    Say "          $(Format-Command $Change $Way.Command)"
    $answer = 'The command reported no error.'
    try { & $Way.Command | Out-Null }
    catch {
        # With this code, it only asked for a manual step.
        if ($Result.exit -eq 3010) { $Run.Sent = $sent; $Run.IsWithin = $false; $Result.restart_required = [bool]$Change.Restarts }
        if ($Result.exit) { throw }
        $answer = $_.Exception.Message
        if ($Plan.HasSecrets -and $Change.IsSecret) { $answer = Hide-Quote $answer }
        $answer = "The command reported: $answer"
    }
    Write-Log $answer
    # The cluster decides whether it worked: an answer can get lost after the change was made.
    $now = Read-Setting $Change
    if (-not (Test-Same $now $Way.To)) { throw "$($Change.What) should be $(Format-Value $Change $Way.To), but it is $(Format-Value $Change $now). $answer" }
    if ($Plan.HasStages) { Assert-SideEffect $Change $answer }
}

# ---- Is this the right place, and how far has the plan got? ------------------

# These identifiers mean High and System integrity, in every language of Windows.
function Test-Administrator { (whoami.exe /groups) -match 'S-1-16-(12288|16384)' }

function Assert-Place {
    if (-not (Get-Service -Name 'ClusSvc' -ErrorAction SilentlyContinue | Where-Object { [string]$_.Status -eq 'Running' })) {
        Stop-Run 2 "The Cluster service is not running on ${env:COMPUTERNAME}. Run this file on a node of the cluster $($Plan.Cluster)."
    }
    if (-not (Test-Administrator)) {
        Stop-Run 2 'Administrator rights are required. Start Windows PowerShell with "Run as administrator".'
    }
    if ($Plan.NoRunSql) { Assert-NoRunSql }
    $cluster = Get-Cluster
    if ($cluster.PSObject.TypeNames[0] -like 'Deserialized.*') {
        Stop-Run 2 'This is PowerShell 7, which changes only copies of the cluster objects. Use Windows PowerShell (powershell.exe).'
    }
    if (($Plan.Cluster -and -not (Test-Same $cluster.Name $Plan.Cluster)) -or ($Plan.ClusterId -and -not (Test-Same $cluster.Id $Plan.ClusterId))) {
        Stop-Run 3 "This is the cluster $($cluster.Name), $($cluster.Id). The plan is for $($Plan.Cluster), $($Plan.ClusterId)."
    }
    if ($Plan.HasStages) { Assert-Staying }
}

function Read-All($Settings) {
    # On a node that is down, a setting stays unknown.
    foreach ($setting in $Settings) {
        $setting.Now = $null; $setting.Problem = $null
        try { $setting.Now = Read-Setting $setting } catch { if ($Result.exit) { throw }; $setting.Problem = $_.Exception.Message }
    }
}

function Find-Position($Settings) {
    # Returns how many changes are made. Ends the run if the cluster fits no point of the plan.
    Read-All $Settings
    $Run.IsRead = $true
    if ($Plan.HasWayOut) { Register-Reading }
    if ($Plan.IsOneMove -and $Undo) { Use-PresentNode }
    $fitting = @()
    $least = $null
    foreach ($point in $Run.Earliest..$Changes.Count) {
        $wrong = @(Compare-Point $Changes $Settings $point -AllowHalfDone -AllowFailedDrain)
        $distance = if ($wrong) { Measure-Distance $wrong $Settings } else { $fitting += $point; 0 }
        if ($null -eq $least -or $distance -lt $least) { $Result.differences = $wrong; $least = $distance; $Run.Nearest = $point }
    }
    if ($Plan.HasWayOut -and $fitting.Count -eq 0) { $fitting = @(Resolve-Position $Settings) }
    if ($fitting.Count -eq 0) { Stop-Run 3 'The cluster does not match any stage of this plan.' }
    $Result.differences = @()

    $unknown = @($Settings | Where-Object { $_.Problem -and -not $_.IsSql })
    if ($Plan.IsDrTest) { $fitting = @(Select-TestPoint $fitting) }
    $best = @(if ($Plan.HasWayOut) { Select-RecordedPoint $fitting $unknown } else { $fitting })
    if ($best.Count -gt 1 -and $unknown.Count -gt 0) { Stop-Run 2 $unknown[0].Problem }
    if ($Plan.IsFix) { $best = @(Select-PastRepair $best) }
    # If several still fit, as after a failed drain, the changes in doubt are made again, or rolled back.
    $made = if ($Undo) { $best[-1] } else { $best[0] }
    if ($Plan.HasWork) { return Update-Position $Changes $made $fitting }
    if ($Plan.IsFix) { Save-Mark }
    $made
}

function Compare-Fact($Facts) {
    foreach ($fact in $Facts | Where-Object { $_ -and -not $_.Ask }) {
        $now = Read-Setting $fact
        if ($now -eq 'Up' -and $Plan.MayBeUp -ccontains $fact.What) { continue }
        if ($fact.Is -eq 'Up' -and (Test-DrainFailed $now) -and $Changes.What -ccontains $fact.What) { continue }
        if (-not (Test-Same $now $fact.Is)) { [ordered]@{ setting = $fact.What; expected = $fact.Is; found = $now } }
    }
}

function Assert-Fact($Facts, [int]$Exit, [string]$Why, [string]$When, [switch]$IsStart, [switch]$IsResult) {
    $Result.differences = @(Compare-Fact $Facts)
    if ($Result.differences.Count -gt 0) { Stop-Run $Exit $Why }
    $inSql = @($Facts | Where-Object { $_.Ask })
    if ($inSql) { Assert-SqlFact $inSql $When -IsStart:$IsStart -IsResult:$IsResult }
}

function Read-Setting($Setting) {
    try { $text = [string](& $Setting.Read) }
    catch { if ($Result.exit) { throw }; throw "Cannot read: $($Setting.What). $($_.Exception.Message)" }
    if ($text) { $text } else { 'none' }
}

#POSITION#
# ---- The end -----------------------------------------------------------------

function Complete-Plan($Settings) {
    # Reads everything once more: a later command can spoil an earlier setting.
    Read-All $Settings
    $standing = $Run.Standing
    $made = @($Steps | Where-Object { $_.Id -le $standing } | ForEach-Object { $_.Changes }).Count
    $Result.differences = @(Compare-Point $Changes $Settings $made -AllowFailedDrain:(-not $Run.Began))
    if ($Result.differences.Count -gt 0) { Stop-Run 1 'All commands succeeded, but the cluster is not as planned.' }

    if ($Plan.HasWork) { Enter-End }
    $unchecked = @($Settings | Where-Object { $_.Problem -and -not $_.IsSql } | ForEach-Object { "Not checked. $($_.Problem)" })
    if ($standing -eq 0) {
        Assert-Fact $Plan.UndoProofs 1 'All steps are rolled back, but the cluster is not in its original state.' 'at the end'
        if ($Plan.HasStages) { Add-NotRestored }
        if ($Plan.IsFix) { Clear-Own }
        if ($Plan.HasWayOut -and (Complete-Rollback)) { return }
        $head = if (-not $Run.Kept) { "UNDONE$($Run.Caveat). Every setting of the plan has its original value." }
        else { 'NOT FULLY ROLLED BACK. What a person has changed stays. Every other setting has its original value.' }
        return Write-End (@($head) + $Run.Kept + (Get-Summary) + $unchecked)
    }
    if ($Plan.HasStages -and $standing -lt $Steps.Count) { return Write-Stage $standing }
    Assert-Fact $Plan.Proofs 1 'All steps are done, but the result is not as planned.' 'at the end'
    if ($Plan.HasWayOut) { Add-Readiness; Save-End }
    if ($Plan.IsDrTest) { return Write-End (@(Complete-Test) + $unchecked) }
    $lines = @("DONE$($Run.Caveat).$(Format-Ended) $(if ($standing -eq 1) { 'The step is' } else { "All $standing steps are" }) complete.") + (Get-Summary)
    if (-not $Steps[-1].NoWayBack) { $lines += Get-Rollback }
    Write-End ($lines + $unchecked)
}

function Stop-Run([int]$Exit, [string]$Why) {
    # Ends the run from any place. The last lines of this file report it.
    $Result.exit = $Exit
    throw $Why
}

function Test-OldFault($Difference) {
    # True if the expected value is a fault that the cluster had when it was planned. Nobody should put that back.
    $first = @($Changes) + @($Changes.Effects) | Where-Object { $_.What -ceq $Difference.setting } | Select-Object -First 1
    $isFault = $Difference.expected -in 'Paused', 'Down' -or ($Plan.IsFix -and $first)
    $Result.exit -eq 3 -and $isFault -and (-not $first -or $first.From -eq $Difference.expected)
}

function Write-Stop([string]$Why) {
    $isLocated = $null -ne $Result.changes_made
    if (-not $isLocated -and -not $Run.Position) { $Run.Position = $Run.Nearest }
    $isTurn = $Result.exit -eq 3010
    $isStarted = $Result.exit -notin 2, 3 -or $Run.Began -or $Run.Position -or $Run.IsWithin

    $lines = @($Why) + @($Run.Details | Where-Object { $_ })
    $first = if ($isTurn) { 'do this' } elseif ($Result.stopped_before) { 'make sure that the step may run' } else { 'fix the cause above' }
    $next = @("To continue:      $first, then run: $(Format-Call -IsUndo:$Undo -IsRepeat)")
    if ($Plan.HasSecrets) { Hide-Difference }
    foreach ($d in $Result.differences) {
        $expected = "should be '$($d.expected)'"
        if (Test-OldFault $d) { $expected = "was '$($d.expected)' when the plan was made"; $next = @('Make a new plan.') }
        $lines += "  $($d.setting): $expected, is '$($d.found)'"
    }
    if ($Result.differences -and $Result.exit -eq 3 -and $next -like 'To *') {
        $next += "                  Or make a new plan$(if ($isStarted) { ', which will not restore what this one has changed' })."
    }
    if ($Result.exit -eq 1 -and $Run.IsWithin) { $lines += "Usual cause:      $($Run.Current.Risk)" }
    $summary = @(Get-Summary)

    # The readers take an exit code as the order to stop. One that fails here must not hide the reason for the stop.
    $exit, $Result.exit = $Result.exit, 0
    if ($Plan.Workloads) { Read-Outage (-not $isTurn) }
    if ($Plan.ChecksBuilds) { $lines += @(Request-Build) }
    if ($Plan.Targets) { try { $lines += @(Get-WayBack) } catch { $lines += "Cannot read the way back: $_" } }
    if ($Plan.HasWayOut) { $lines += @(Format-LostVoter $lines) }
    if ($isStarted) {
        $lines += $summary + "Now:              $(Get-Standing)"
        if ($Run.IsRead -and (-not $isTurn -or $Plan.IsDrTest)) { $lines += Get-Placement }
        $next = @(Get-Advice $next $isLocated $isTurn)
    }
    $Result.exit = $exit

    $head = if ($isTurn) { "YOUR TURN. $(Get-Title)" }
    elseif ($isStarted -and $isLocated) { "STOPPED. $(Get-Title)" }
    elseif ($isStarted -or ($Run.HasHistory -and -not $Run.IsRead)) { 'STOPPED. Earlier changes of this plan are still in effect.' }
    else { 'NOT STARTED. Nothing was changed in this run.' }
    if ($exit -in 2, 3) { $next += 'checklist.md has the same steps and their rollback as a manual procedure.' }
    Write-End (@("$head$(Format-Ended)") + $lines + $next)
}

function Get-Advice([string[]]$Next, [bool]$IsLocated, [bool]$IsTurn) {
    if ($Plan.HasStages) { return Get-StagedAdvice $Next $IsLocated $IsTurn }
    if ($Run.Position) { "Changed:          $($Changes[0].What)." }
    $Next
    if ($IsLocated -and -not $Undo) { Get-Rollback }
}

function Format-Ended([string]$Before) { if ($Run.Ended -and -not $Undo) { "$Before This plan had already finished at $($Run.Ended)." } }

function Format-Call([switch]$IsUndo, [switch]$IsRepeat) {
    # A complete command for this script. With -IsRepeat, it continues this run.
    $kept = if ($IsRepeat) { 'RunSql|Step|WhatIf|WaitMinutes|TestRun' } else { 'RunSql' }
    if ($IsRepeat -and -not $Result.stopped_before) { $kept += '|StopBefore' }
    $words = @($File; if ($IsUndo) { '-Undo' }; @($Switches) -match "^-($kept)(:[\d,]+)?$" -replace ':', ' ')
    if ($Plan.HasWork -and $IsRepeat -and $Progress.Marks.asked) { $words += '-Done' }
    $words -join ' '
}

function Get-Placement {
    # Read now, because whatever stopped the run may have moved a role.
    try {
        Get-ClusterGroup | Where-Object { [string]$_.GroupType -ne 'AvailableStorage' } | Group-Object -Property { "$($_.State) on $($_.OwnerNode)" } |
            ForEach-Object { "Roles:            $($_.Name): $($_.Group.Name -join ', ')" }
    }
    catch { 'Roles:            the cluster does not answer.' }
}

function Get-Summary {
    if (-not $Run.Sent) { return 'This run:         changed nothing.' }
    if ($Plan.HasStages) { return Get-StepSummary }
    "This run:         $(if ($Run.IsWithin) { 'did not finish' } elseif ($Undo) { 'rolled back' } else { 'ran' }) step 1."
}

function Get-Rollback {
    if ($Plan.HasStages) { return Get-StagedRollback }
    "To roll back:     $(Format-Call -IsUndo)"
}

function Write-End([string[]]$Lines) {
    if ($Plan.HasDowntime) { $Lines = Add-Interruption $Lines }
    if ($Plan.Workloads) { $Lines = Add-Outage $Lines }
    $Lines += $Run.Faults + @($Run.Notes | Select-Object -Unique)
    if ($Plan.HasWork) { $Lines += @(Get-SqlNote) }
    if ($Plan.HasWayOut -and -not $Result.statements) { $Lines = Remove-RepeatedCommand $Lines }
    if ($Plan.Override) { $Lines += "The plan was blocked, and that was overridden: $($Plan.Override)" }
    @('') + $Lines | ForEach-Object { Say $_ }
    if (-not $Result.exit) { $Result.exit = $Run.Exit }
    Write-Log "Ended with exit code $($Result.exit)."
    $Result.message = $Lines -join "`n"
}

function Get-Title {
    $word = if ($Undo) { 'Roll back step' } else { 'Step' }
    "$word $($Run.Current.Id) of $($Steps.Count): $($Run.Current.Title)"
}

function Get-Standing {
    if ($Plan.HasStages -and $Changes.Count -gt 1) { return Get-StagedStanding }
    "The step $(if ($Run.IsWithin) { 'may be partly' } elseif ($Run.Position) { 'is' } else { 'is not' }) in effect."
}

# ---- The console and the log -------------------------------------------------

function Format-Plain([string]$Line) {
    # A name may hold characters that command the console. They are shown as "?".
    ($Line -replace '[\r\n\t]+', ' ') -replace '[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]|#(?=#\w*\[)|(?<=^\s*):(?=:)', '?'
}

function Format-Command($Change, $Command, $Work) {
    if ($Change.IsSecret) { return 'The command is not shown, because it may hold a password.' }
    if (-not $Command) { return $Work.Task }
    "$Command".Trim() -replace '(?s)^(Set-Text\w+ .*? -Lines ).*', '$1(see the plan)' -replace '^Request-\w+ -Task', 'By hand:'
}

function Say([string]$Line, [switch]$NoLog) {
    if (-not $Json) { Write-Host (Format-Plain $Line) }
    if ($Line -and -not $NoLog) { Write-Log $Line.Trim() }
}

function Get-LogFile { Join-Path $Folder "apply-$($Plan.Id.Substring(0, 12)).log" }

function Read-Log {
    # Learns from the last change or result in the log whether the plan has begun, and when it finished.
    try {
        $last = @(Get-Content -LiteralPath (Get-LogFile)) -cmatch '  (DONE(?!.*already finished)|UNDONE|NOT FULLY|YOUR TURN|Done: )' | Select-Object -Last 1
        $Run.HasHistory = $last -and $last -cnotmatch '  (UNDONE|NOT FULLY)'
        if ($last -cmatch '^(\S+).*  DONE') { $Run.Ended = ([datetime]$Matches[1]).ToUniversalTime().ToString('u') }
    }
    catch { $Run.HasHistory = $false }
}

function Write-Log([string]$Line) {
    try {
        $entry = "$(Get-Date -Format o)  $([Environment]::UserDomainName)\$([Environment]::UserName)  $env:COMPUTERNAME  $(Format-Plain $Line)"
        # In Windows PowerShell, Add-Content fails while a viewer has the file open.
        $entry | Out-File -LiteralPath (Get-LogFile) -Append -Encoding UTF8 -Confirm:$false
    }
    catch { $Run.Notes += 'The log beside this script could not be written.' }
}

#SETTINGS#
try { if (Lock-Folder) { Invoke-Plan } else { Write-Busy } }
catch {
    if ($Result.exit -eq 0) { $Result.exit = if ($Run.Began) { 1 } else { 2 } }
    Write-Stop $_.Exception.Message
}
finally { if ($Run.Lock) { $Run.Lock.Dispose() } }
if ($Json) {
    # In ASCII, which no code page changes.
    -join (($Result | ConvertTo-Json -Depth 4 -Compress) -csplit '([^ -"$-~])' | ForEach-Object {
            if ($_ -cmatch '^[^ -"$-~]$') { '\u{0:x4}' -f [int][char]$_ } else { $_ }
        })
}
exit $Result.exit
