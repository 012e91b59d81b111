[CmdletBinding(SupportsShouldProcess = $true)]
param(
    # Run only the next step, then stop. With -Undo: take back only the last one.
    [switch]$Step,
    # Take back what was changed, from any point.
    [switch]$Undo,
    # You have done what the last run asked for and cannot check.
    [switch]$Done,
    # Print the result as JSON (apply/1) instead of text.
    [switch]$Json,
    # Run the T-SQL statements of the plan too. Without this, they are your steps.
    [switch]$RunSql,
    # The longest wait for a replica that is catching up.
    [ValidateRange(0, 10000)][int]$WaitMinutes = 120
)

function Text([string]$Escaped) {
    # This file is pure ASCII. In (Text 'M\u00FCller') the letter after M is written as its number.
    [regex]::Unescape($Escaped)
}

#==============================================================================
# THE PLAN. Each later part of this file is the same for every plan, byte for byte.
# Each change has a command that reads the setting, one that makes the change,
# and one that takes it back. Without From, the step has just made the object.
# Without To, the step removes it. Also: what else changes with it.
# Requires must be true right before a step, and Results after it.
#==============================================================================
#PLAN#

#WORK#
#==============================================================================
# THE RUNNER (version 3). It knows nothing of any plan.
# It reads a setting, changes it, and reads it again. It keeps no log: each time
# it starts, it asks the cluster how far the plan has come.
#==============================================================================
$ErrorActionPreference = 'Stop'
Set-StrictMode -Off      # whatever your own session uses
if ($Json) { $WarningPreference = 'SilentlyContinue' }
# -WhatIf and -Confirm are for the changes of the plan, not for a module that loads.
$Preview = $WhatIfPreference; $WhatIfPreference = $false
$Confirmation = $ConfirmPreference; $ConfirmPreference = 'None'
$File = ".\$($MyInvocation.MyCommand.Name)"
$Folder = $PSScriptRoot
$Began = $false          # true as soon as a command may have changed something
$Current = $Steps[-1]    # the step that runs now, or ran last
$Standing = 0            # so many steps are done, counted from the first
$Silent = @()            # nodes that do not answer
$Details = @()           # lines that follow the reason in the last message
$Notes = @()             # lines at its end
$Final = $false          # true in the last comparison, where nothing may be half done

$Changes = @($Steps | ForEach-Object { $_.Changes })
$Settings = $null        # each setting once, with the changes that it goes through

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
    Assert-Place
    Initialize-Setting
    if ($Plan.HasWork) { Read-Mark }
    $made = Find-Position
    if ($made -lt 0) { Stop-Run 3 'The cluster is not as this plan expects it.' }
    if ($Plan.HasWork) { $made = Update-Position $made }
    $script:Standing = @($Steps | Where-Object { $_.Changes[-1].Number -le $made }).Count
    $script:Current = $Steps[[Math]::Min($Standing, $Steps.Count - 1)]
    if ($Undo) { Assert-WayBack $made } else { Assert-Ready $made }
    Say $Plan.Title
    Say "Checked: this is the cluster $((Get-Cluster).Name), as the plan expects it. $made of $($Changes.Count) changes are made."

    $order = $Steps
    $script:Standing = $Steps.Count
    if ($Undo) {
        $order = $Steps | Sort-Object -Property { $_.Id } -Descending
        $script:Standing = 0
    }
    foreach ($s in $order) {
        # Forwards: the changes that are not made yet. Backwards: those that are.
        $part = @($s.Changes | Where-Object { ($_.Number -le $made) -eq [bool]$Undo })
        if ($part.Count -gt 0) {
            Invoke-Step $s $part
            if ($Step) { break }
        }
        elseif (-not $Undo) { $Result.steps[$s.Id - 1].outcome = 'already' }
    }
    if ($Preview) { Write-End 'This was a preview. Nothing was changed.' } else { Complete-Plan }
}

function Assert-Ready([int]$Made) {
    $unknown = @($Settings.Values | Where-Object { $_.Problem -and -not $_.IsSql -and $_.Course[-1].Number -gt $Made })
    if ($unknown.Count -gt 0) { Stop-Run 2 $unknown[0].Problem }
    if ($Plan.HasWork) { if ($Made -eq 0) { Assert-Connection } else { Assert-Confirmed $Made } }
    $isNew = $Made -eq 0 -and -not ($Plan.HasWork -and (Test-Partly $Changes[0]))
    $needs = @($Plan.Needs | Where-Object { $isNew -or -not $_.OnlyAtStart })
    if ($Made -lt $Changes.Count) { Assert-Fact $needs 3 'The cluster is not ready for this plan.' 'start' }
    if ($Made -gt 0) { Resume-Change $Changes[$Made - 1] }
    $last = $Steps | Where-Object { $_.Changes[-1].Number -eq $Made }
    if (-not $last -or ($Plan.HasWork -and (Test-Partly $Changes[$Made]))) { return }
    $script:Current = $last
    Assert-Fact $last.Results 3 "Step $($last.Id) does not have the result that was rehearsed." "after step $($last.Id)"
}

function Assert-WayBack([int]$Made) {
    $passed = $Steps | Where-Object { $_.NoReturn -and $_.Changes[0].Number -le $Made } | Select-Object -Last 1
    if (-not $passed) { return }
    $script:Current = $passed
    Stop-Run 1 "This step was the point of no return, so nothing is taken back: $($passed.NoWayBack)."
}

function Invoke-Step($s, $Part) {
    $script:Current = $s
    $script:Standing = if ($Undo) { $s.Id } else { $s.Id - 1 }
    $report = $Result.steps[$s.Id - 1]
    $start = Get-Date
    $about = if ($Undo -or $s.ByPerson) { '' } else { " (about $($s.Seconds) s)" }
    Say "$(Get-Date -Format 'HH:mm:ss')  $(Get-Title)$about"

    if ($Undo -and $s.NoWayBack) { Stop-Run 1 "There is no way back from this step: $($s.NoWayBack)." }
    if ($s.NoReturn) { Say "          This step is the point of no return: $($s.NoWayBack)." }
    $isBegun = $Part.Count -lt $s.Changes.Count -or ($Plan.HasWork -and (Test-Doubtful $Part[-[int][bool]$Undo]))
    # A preview can check only its first step: the others rely on changes that it does not make.
    if (-not $isBegun -and -not ($Preview -and $Result.changed)) {
        $facts = if ($Undo) { $s.UndoRequires } else { $s.Requires }
        Assert-Fact $facts 3 "The cluster is not as it was rehearsed for step $($s.Id)." "for step $($s.Id)"
    }
    if (-not $Preview) { $report.outcome = 'failed' }      # until all of it is done
    if ($Undo) { $Part = $Part | Sort-Object -Property { $_.Number } -Descending }
    foreach ($c in $Part) {
        # A change without Do or Undo goes away together with the object that it belongs to.
        if ($Undo -and $c.Undo) { Invoke-Change $c $c.Undo $c.To $c.From $report }
        if (-not $Undo -and $c.Do) { Invoke-Change $c $c.Do $c.From $c.To $report }
    }
    if (-not $Preview -and -not $Undo) { Assert-Fact $s.Results 1 'The commands worked, but the result is not as planned.' "after step $($s.Id)" }
    if (-not $Preview) { $report.outcome = if ($Undo) { 'undone' } else { 'done' } }
    $report.seconds = [int]((Get-Date) - $start).TotalSeconds
    $script:Standing = if ($Undo) { $s.Id - 1 } else { $s.Id }
}

function Invoke-Change($Change, [scriptblock]$Command, [string]$From, [string]$To, $Report) {
    $text = Format-Plain $(if ($From) { "$($Change.What): $From -> $To" } else { "$($Change.What): $To" })
    $ConfirmPreference = $Confirmation
    if ($Preview) {
        Say "  What if: $text"
        Say "          $Command"
    }
    elseif ($PSCmdlet.ShouldProcess($text, "$text`n$Command", 'Make this change?')) { Set-Setting $Change $Command $From $To }
    else { throw "You answered No to this change: $text" }
    $Result.changed = $true         # with -WhatIf: would change
    $Report.before += "$($Change.What): $From"
    $Report.after += "$($Change.What): $To"
}

function Resume-Change($Change) {
    # A run can be killed between the commands of one change. If it is Resumable, its Do skips what is done.
    if ($Preview -or -not $Change.Resumable) { return }
    $s = $Steps | Where-Object { $_.Changes[-1].Number -ge $Change.Number } | Select-Object -First 1
    if (-not (Compare-Fact $s.Results)) { return }
    $ConfirmPreference = $Confirmation
    if (-not $PSCmdlet.ShouldProcess($Change.What, "$($Change.What)`n$($Change.Do)", 'Finish this change?')) { return }
    $ConfirmPreference = 'None'
    if (& $Change.Do) { $script:Began = $true; $script:Current = $s; $Result.changed = $true }
}

function Set-Setting($Change, [scriptblock]$Command, [string]$From, [string]$To) {
    $ConfirmPreference = 'None'     # The question was asked above.
    if ("$Command" -match '^ Invoke-Work ') { $script:Began = $true; return & $Command }      # It reads for itself.
    $now = Read-Setting $Change
    if (Test-Same $now $To) { return }
    if ($From -and -not (Test-Same $now $From) -and -not (Test-DrainFailed $now)) { throw "$($Change.What) was $From. Somebody has just made it $now." }

    $script:Began = $true
    $answer = 'The command reported no error.'
    try { & $Command | Out-Null }
    catch {
        if ($Result.exit) { throw } # The command itself ended the run.
        $answer = "The command answered: $($_.Exception.Message)"
    }
    # The cluster decides whether it worked: an answer can get lost after the change was made.
    $now = Read-Setting $Change
    if (-not (Test-Same $now $To)) { throw "$($Change.What) should be $To, but it is $now. $answer" }
    foreach ($also in $Change.Also | Where-Object { $_ -and -not $Undo }) {
        $now = Read-Setting $Settings[$also.What]
        if (-not (Test-Same $now $also.To)) { throw "$($also.What) should be $($also.To), but it is $now. $answer" }
    }
}

# ---- Is this the right place, and how far has the plan come? ------------------

function Assert-Place {
    if ($ExecutionContext.SessionState.LanguageMode -ne 'FullLanguage') {
        Stop-Run 2 'This server restricts scripts (Constrained Language Mode). Sign this file with a certificate that the server trusts.'
    }
    if (-not (Get-Service -Name 'ClusSvc' -ErrorAction SilentlyContinue | Where-Object { [string]$_.Status -eq 'Running' })) {
        Stop-Run 2 "The Cluster service does not run on ${env:COMPUTERNAME}. Run this file on a node of the cluster $($Plan.Cluster)."
    }
    # These identifiers mean High and System integrity, in every language of Windows.
    if (-not (whoami.exe /groups | Where-Object { $_ -match 'S-1-16-(12288|16384)' })) {
        Stop-Run 2 'Administrator rights are missing. Start Windows PowerShell with "Run as administrator".'
    }
    if ($RunSql -and $Plan.NoRunSql) {
        Stop-Run 2 'This plan was approved when the script could not yet run T-SQL. Run it without -RunSql, or make the plan again.'
    }
    $cluster = Get-Cluster
    if ($cluster.PSObject.TypeNames[0] -like 'Deserialized.*') {
        Stop-Run 2 'This is PowerShell 7. It changes only copies of the cluster objects. Use Windows PowerShell (powershell.exe).'
    }
    if (($Plan.Cluster -and -not (Test-Same $cluster.Name $Plan.Cluster)) -or ($Plan.ClusterId -and -not (Test-Same $cluster.Id $Plan.ClusterId))) {
        Stop-Run 3 "This is the cluster $($cluster.Name), $($cluster.Id). The plan is for $($Plan.Cluster), $($Plan.ClusterId)."
    }
    if ($Plan.NotOn | Where-Object { Test-Same $_ $env:COMPUTERNAME }) {
        Stop-Run 2 "${env:COMPUTERNAME} leaves the cluster in this plan. Run this file on another node."
    }
}

function Initialize-Setting {
    $script:Settings = New-Object System.Collections.Specialized.OrderedDictionary ([StringComparer]::Ordinal)
    foreach ($change in $Changes) {
        foreach ($c in @($change) + @($change.Effects) | Where-Object { $_.Read }) {
            $Settings[$c.What] = @{ What = $c.What; Read = $c.Read; IsSql = $c -ne $change; Course = @(); Texts = @() }
        }
    }
    for ($i = 0; $i -lt $Changes.Count; $i++) {
        foreach ($c in @($Changes[$i]) + @($Changes[$i].Also) + @($Changes[$i].Effects) | Where-Object { $_ }) {
            $c.Number = $i + 1
            if (-not $Settings[$c.What]) { continue }
            $Settings[$c.What].Course += $c
            $Settings[$c.What].Texts += $c.From, $c.To
        }
    }
}

function Read-All {
    # Reads every setting of the plan. On a node that is down, a setting stays unknown.
    foreach ($c in $Settings.Values) {
        $c.Now = $null; $c.Problem = $null
        try { $c.Now = Read-Setting $c } catch { if ($Result.exit) { throw }; $c.Problem = $_.Exception.Message }
    }
}

function Find-Position {
    # Returns how many changes are made, or -1 if the cluster fits no point of the plan.
    Read-All
    $fits = @()
    $nearest = $null
    for ($made = 0; $made -le $Changes.Count; $made++) {
        $wrong = @(Compare-Point $made)
        if ($wrong.Count -eq 0) { $fits += $made }
        elseif ($null -eq $nearest -or $wrong.Count -lt $nearest.Count) { $nearest = $wrong }
    }
    if ($Plan.HasWork) { $fits = @(Select-Position $fits) }
    if ($fits.Count -eq 1) { return $fits[0] }
    if ($fits.Count -gt 1) {
        # Too much is unknown, or a drain has failed: then it is tried again, or taken back.
        $unknown = @($Settings.Values | Where-Object { $_.Problem -and -not $_.IsSql })
        if ($unknown.Count -eq 0) { return $fits[-[int][bool]$Undo] }
        Stop-Run 2 $unknown[0].Problem
    }
    $Result.differences = $nearest
    return -1
}

function Compare-Point([int]$Made) {
    # What differs from the rehearsal after this many changes?
    # For each setting the last change that is made decides. If none is made, the first one to come.
    foreach ($setting in $Settings.Values) {
        if ($null -eq $setting.Now) { continue }
        $last = $next = $null
        foreach ($c in $setting.Course) { if ($c.Number -le $Made) { $last = $c } elseif (-not $next) { $next = $c } }
        if ($last -and ($setting.IsSql -or -not ($next -and -not $next.From))) { $should = $last.To; $not = $last.From }
        else { $should = $next.From; $not = $next.To }
        # Around the birth and the end of its object any value is good, except the planned one.
        $good = if ($should) { [string]::Equals($setting.Now, $should, 'OrdinalIgnoreCase') } else { -not (Test-Same $setting.Now $not) }
        if ($good -or ($Plan.HasWork -and (Test-Tolerated $setting $last $next $Made))) { continue }
        if (-not $Began -and (($last.Number -eq $Made -and $last.To -eq 'Paused') -or ($next.Number -eq $Made + 1 -and $next.To -eq 'Paused'))) {
            if (Test-DrainFailed $setting.Now) { continue }
        }
        if (-not $should) { $should = "anything but $not" }
        [ordered]@{ setting = $setting.What; expected = $should; found = $setting.Now }
    }
}

function Test-DrainFailed([string]$Now) {
    # Half-way between Up and Paused. The script can go on from there, and back.
    $Now -ceq 'Paused, drain Failed'
}

function Compare-Fact($Facts) {
    foreach ($fact in $Facts | Where-Object { $_ -and -not $_.Ask }) {
        $now = Read-Setting $fact
        if ($fact.Is -eq 'Up' -and $Settings[$fact.What] -and (Test-DrainFailed $now)) { continue }
        if (-not (Test-Same $now $fact.Is)) { [ordered]@{ setting = $fact.What; expected = $fact.Is; found = $now } }
    }
}

function Assert-Fact($Facts, [int]$Exit, [string]$Why, [string]$When) {
    $Result.differences = @(Compare-Fact $Facts)
    if ($Result.differences.Count -gt 0) { Stop-Run $Exit $Why }
    $inSql = @($Facts | Where-Object { $_.Ask })
    if ($inSql) { Assert-SqlFact $inSql $When }
}

function Read-Setting($Setting) {
    # Windows has several spellings for some values. A reader answers with the one in $Planned.
    $Planned = @($Settings[$Setting.What].Texts) + $Setting.Is | Where-Object { $_ }
    try { $text = [string](& $Setting.Read) }
    catch { if ($Result.exit) { throw }; throw "Cannot read: $($Setting.What). $($_.Exception.Message)" }
    if ($text) { $text } else { 'none' }
}

# ---- The end -----------------------------------------------------------------

function Complete-Plan {
    # Reads everything once more: a later command can spoil an earlier setting.
    Read-All
    $script:Final = $true
    $made = @($Steps | Where-Object { $_.Id -le $Standing } | ForEach-Object { $_.Changes }).Count
    $Result.differences = @(Compare-Point $made)
    if ($Result.differences.Count -gt 0) { Stop-Run 1 'All commands worked, but the cluster is not as planned.' }

    if ($Plan.HasWork) { Add-Unverified }
    $unchecked = @($Settings.Values | Where-Object { $_.Problem -and -not $_.IsSql } | ForEach-Object { "Not checked. $($_.Problem)" })
    if ($Standing -eq 0) {
        Assert-Fact $Plan.UndoProofs 1 'All steps are taken back, but the cluster is not as it was.' 'at the end'
        return Write-End (@('UNDONE. The cluster is as it was before step 1.') + $unchecked)
    }
    if ($Standing -lt $Steps.Count) {
        $next = if ($Undo) { $Steps[$Standing - 1] } else { $Steps[$Standing] }
        return Write-End "Done up to step $Standing of $($Steps.Count). $(Get-Standing)", "The same command goes on with step $($next.Id): $($next.Title)"
    }
    Assert-Fact $Plan.Proofs 1 'All steps are done, but the result is not as planned.' 'at the end'
    $lines = @("DONE. $(Get-Standing)")
    if (-not $Steps[-1].NoWayBack) { $lines += Get-WayBack }
    Write-End ($lines + $unchecked)
}

function Stop-Run([int]$Exit, [string]$Why) {
    # Ends the run from any place. The last lines of this file report it.
    $Result.exit = $Exit
    throw $Why
}

function Request-Person([string]$Task) {
    # For what this script cannot do, such as restarting the node that it runs on.
    $Result.restart_required = $true
    $Result.steps[$Current.Id - 1].outcome = 'waiting'
    Stop-Run 3010 $Task
}

function Write-Stop([string]$Why) {
    $lines = @($Why) + @($Details | Where-Object { $_ })
    foreach ($d in $Result.differences) { $lines += "  $($d.setting): should be '$($d.expected)', is '$($d.found)'" }
    if ($Result.exit -in 2, 3) {
        if ($Result.differences.Count -gt 0) { $lines += 'Put this back and run the same command again, or make a new plan.' }
        $head = if ($Began -or $Standing) { "STOPPED. $(Get-Title)", "Now:              $(Get-Standing)" } else { 'NOT STARTED. Nothing was changed.' }
        return Write-End (@($head) + $lines + 'checklist.md has the same steps by hand.')
    }
    if ($Undo -and $Current.NoWayBack) {
        return Write-End (@("STOPPED. $(Get-Title)") + $lines + "Now:              $(Get-Standing)" + "To go forward:    $File")
    }
    if ($Current.NoReturn -and $Standing -lt $Current.Id) { $lines += "This step is the point of no return: $($Current.NoWayBack)." }
    if ($Result.exit -eq 3010) { $head = 'YOUR TURN'; $first = 'do this' }
    else {
        $head = 'STOPPED'; $first = 'remove the cause'
        $lines += "Often the cause:  $($Current.Risk)"
    }
    $other = if ($Undo) { "To go forward:    $File" } else { Get-WayBack }
    Write-End (@("$head. $(Get-Title)") + $lines + @(
            "Now:              $(Get-Standing)"
            "To go on:         $first, then run the same command again. It continues where it stopped."
            $other
        ))
}

function Get-WayBack {
    $passed = $Steps | Where-Object { $_.NoReturn -and $_.Id -le $Standing } | Select-Object -Last 1
    if ($passed) { return "No way back:      step $($passed.Id) was the point of no return." }
    $last = $Steps | Where-Object { $_.NoWayBack -and $_.Id -le $Standing } | Select-Object -Last 1
    "To go back:       $File -Undo$(if ($last) { ". It stops at step $($last.Id), which has no way back." })"
}

function Write-End([string[]]$Lines) {
    $Lines += @($Notes | Select-Object -Unique)
    if ($Plan.HasWork) { $Lines += @(Get-SqlNote) }
    if ($Plan.Override) { $Lines += "The gate is overridden: $($Plan.Override)" }
    Say ''
    foreach ($line in $Lines) { Say $line }
    $Result.message = $Lines -join "`n"
}

function Get-Title {
    $word = if ($Undo) { 'Take back step' } else { 'Step' }
    "$word $($Current.Id) of $($Steps.Count): $($Current.Title)"
}

function Get-Standing {
    # Whatever stopped the step may have done more, so this must not pass for a reading.
    $rehearsed = if ($Standing) { $Steps[$Standing - 1].Now } else { $Plan.Now }
    "$rehearsed (As rehearsed. Get-ClusterResource shows the real state.)"
}

# ---- Names -------------------------------------------------------------------

function Test-Same([string]$One, [string]$Other) {
    # Not -eq: it ignores invisible characters, so another name could pass for this one.
    [string]::Equals($One, $Other, 'OrdinalIgnoreCase')
}

function Select-Planned([string[]]$Spellings) {
    @($Spellings | Where-Object { $one = $_; $Planned | Where-Object { Test-Same $_ $one } }) + $Spellings | Select-Object -First 1
}

function Format-Plain([string]$Line) {
    # A name may hold characters that command the console. They are shown as "?".
    ($Line -replace '[\r\n\t]+', ' ') -replace '[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]|#(?=#\w*\[)|(?<=^\s*):(?=:)', '?'
}

function Say([string]$Line) { if (-not $Json) { Write-Host (Format-Plain $Line) } }

#SETTINGS#
try { Invoke-Plan }
catch {
    if ($Result.exit -eq 0) { $Result.exit = if ($Began) { 1 } else { 2 } }
    Write-Stop $_.Exception.Message
}
if ($Json) {
    # In ASCII, which no code page changes.
    -join (($Result | ConvertTo-Json -Depth 4 -Compress) -csplit '([^ -"$-~])' | ForEach-Object {
            if ($_ -cmatch '^[^ -"$-~]$') { '\u{0:x4}' -f [int][char]$_ } else { $_ }
        })
}
exit $Result.exit
