# ---- A cluster that has left the planned path ----------------------------------
# Four deviations do not keep a plan from being finished or rolled back: a node is down, a node already
# has the update, a replica has its original mode again, or a role has moved and no open step depends on that.
# The readings then fit no point, so the position in the progress file decides.
# A routine step has a Kind (Drain, Update, Resume, Mode or Move), and a single change.

$Deviations = @{
    MovedRoles  = @()       # roles that stay on another node than planned
    MovedGroups = @()       # their availability groups
    AwayOwners  = @()       # the owners of moved roles, until it is decided whether a step moves them again
    LostNodes   = @()       # nodes that are down, and that this run evicts
    IsFinal     = $false    # true if a plan that changes nodes has passed its point of no return
    IsAway      = $false    # true if a moved role is not on its original node
    ResetModes  = @()       # steps whose mode somebody has set back, although later steps may need it
    HasLeftOut  = $false    # true once a rollback has left out a step, because its node is down
    IsFirstRun  = $false    # true if the progress file records no change
}

function Open-Record {
    Read-Mark $Changes
    if ($Plan.IsDrTest) { Open-Test }
    foreach ($s in $Steps) { foreach ($change in $s.Changes) { $change.Step = $s } }
    $marks = $Progress.Marks
    # Without a recorded position, only the log tells whether and when the plan has ended.
    if ($marks.made -or $Plan.IsDrTest) { $Run.Ended = "$($marks.finished)$($marks.ended)"; $Run.HasHistory = $false }
    $Run.Nearest = if ($marks.finished) { 0 } else { Get-RecordedPosition }
    $Deviations.IsFirstRun = -not $Run.Nearest
}

function Save-Position {
    if ($Run.Position -lt $Changes.Count) { $Progress.Marks.Remove('ended') }
    # The next rollback must start at the step that this one has left out.
    if (-not $Deviations.HasLeftOut) { $Progress.Marks.made = "$($Run.Position)" }
    Save-Mark
}

function Save-End {
    if ($Plan.IsDrTest) { return }
    $Progress.Marks.ended = if ($Run.Ended) { $Run.Ended } else { Get-Stamp }
    Save-Mark
}

function Get-StepOfSetting([hashtable]$Setting) { $Changes[$Setting.Course[0].Number - 1].Step }

function Get-MainPart([hashtable]$s) { if ($s.Kind -eq 'Mode') { @($s.Changes[0].Effects)[0] } else { $s.Changes[0] } }

function Test-NodeDown([string]$Node) { $Plan.Nodes -contains $Node -and [string](Find-Node $Node).State -eq 'Down' }

function Register-Reading {
    # Allows for what has happened between two runs, before the position is looked for.
    Register-Version $Plan.Installations.Role
    Assert-Primary
    Skip-UpdatedNode
    if ($Plan.ChangesNodes) { Skip-LostNode }
}

function Select-RecordedPoint([int[]]$Points, [hashtable[]]$Unknown) {
    if ($Plan.HasWork) { $Points = @(Select-Position $Changes $Points) }
    # Where only the updates of some nodes cannot be read, the progress file tells the points apart.
    $recorded = Get-RecordedPosition
    $others = @($Unknown | Where-Object { (Get-StepOfSetting $_).Kind -ne 'Update' })
    if ($Unknown -and -not $others -and $recorded -and $Points -contains $recorded) { $recorded } else { $Points }
}

function Get-Deviation([hashtable]$Setting, [int]$Point, [int]$Recorded, [bool]$IsWindingUp) {
    # Names the deviation that explains why a setting does not fit the point, if there is one.
    $first = $Setting.Course[0]
    $s = Get-StepOfSetting $Setting
    $isRestored = (Test-Same $Setting.Now $first.From) -and ($Undo -or (Test-Same $Setting.Course[-1].To $first.From))
    $wasReached = $first.Number -le $Recorded

    if ($Setting.What -like 'Owner node of *') {
        if ($wasReached -and $isRestored -and ($IsWindingUp -or (Test-MayStayHome $Setting $Point))) { return 'moved' }
        if (Test-MayStayAway $Setting $Point $Recorded) { return 'away' }
        # A patch moves a role only to free a node, so the role may end anywhere.
        $openMoves = @($Setting.Course | Where-Object { ($_.Number -le $Point) -eq [bool]$Undo })
        if ($Recorded -and $IsWindingUp -and -not $openMoves -and $Changes.Restarts -contains $true) { 'moved' }
    }
    elseif ($s.Kind -in 'Drain', 'Resume') { if ($Setting.Now -eq 'Down' -and $Plan.Nodes -contains $s.Node) { 'down' } }
    elseif ($s.Kind -eq 'Mode') { if ($wasReached -and $isRestored) { 'reset' } }
    # An update that is the very next change is ordinary progress: its node is drained, and must be resumed.
    elseif ($first.Restarts -and -not $wasReached -and $first.Number -gt [Math]::Max($Point, $Recorded) + 1) { 'updated' }
}

function Test-WindingUp([int]$Point) {
    # True if all steps that are open at the point only restore something. After its application test, a DR test only goes forward.
    $isBack = $Undo -and -not ($Plan.IsDrTest -and $Point -ge $Test.Pause.Number)
    foreach ($change in $Changes) {
        if (($change.Number -le $Point) -ne $isBack -or $change.IsRepaired -or $change.Step.IsPause) { continue }
        if (-not $(if ($isBack) { $change.Step.UndoRestores } else { $change.Step.Restores })) { return $false }
    }
    $true
}

function Test-MayStayHome([hashtable]$Owner, [int]$Point) {
    # True if no step that is open at the point needs the role away from its original node, before it would return there anyway.
    if ($Plan.IsDrTest) { return Test-WindingUp $Point }
    foreach ($s in Get-DueStep $Point) {
        if (-not $s.Kind -or ($s.Kind -ne 'Mode' -and (Test-Same $s.Node $Owner.Course[0].From) -and -not (Test-Restoring $s))) { return $false }
        if ($s.Changes[0].What -cne $Owner.What) { continue }
        if (Test-Restoring $s) { return $true }
        if (-not $Undo) { return $false }
    }
    $true
}

function Skip-NeedlessMove([int]$Made) {
    # A rollback takes a role off its original node only if it must still work on that node.
    foreach ($s in Get-DueStep $Made | Where-Object { $_.Kind -eq 'Move' -and -not $_.UndoRestores }) {
        $owner = $s.Changes[0].Setting
        $s.IsNeedless = (Test-Same $owner.Now $owner.Course[0].From) -and (Test-MayStayHome $owner $s.Changes[0].Number)
    }
}

function Resolve-Position([hashtable[]]$Settings) {
    # Returns the point nearest to the recorded one that fits except for deviations. Without one, it lists what is really wrong.
    $recorded = Get-RecordedPosition
    $byName = New-Object System.Collections.Hashtable ([StringComparer]::Ordinal)
    foreach ($setting in $Settings) { $byName[$setting.What] = $setting }
    # Without a recorded position, a node that is down right before its drain has most likely been drained.
    $next = $Changes[$recorded].Step
    if ($recorded -and -not $Progress.Marks.made -and $next.Kind -eq 'Drain' -and (Test-NodeDown $next.Node)) { $recorded++ }

    $least = $null
    foreach ($point in $Run.Earliest..$Changes.Count | Sort-Object -Property { [Math]::Abs($_ - $recorded) }, { $_ }) {
        $isWindingUp = Test-WindingUp $point
        $found = @()
        $wrong = @(foreach ($d in Compare-Point $Changes $Settings $point -AllowHalfDone -AllowFailedDrain) {
                $kind = Get-Deviation $byName[$d.setting] $point $recorded $isWindingUp
                if ($kind) { $found += @{ Setting = $byName[$d.setting]; Kind = $kind } } else { $d }
            })
        if ($wrong.Count -eq 0) {
            foreach ($one in $found) { Register-Deviation $one.Setting $one.Kind }
            $next = $Changes[$point].Step
            return $point + [int]($point -and -not $recorded -and $next.Kind -eq 'Drain' -and (Test-NodeDown $next.Node))
        }

        $distance = Measure-Distance $wrong $Settings
        if ($null -eq $least -or $distance -lt $least) { $least = $distance; $Result.differences = $wrong; $Run.Nearest = $point }
    }
    # A role that has left the DR site belongs at home, and must not be sent there again.
    $wasAtDrSite = $Plan.IsDrTest -and ($Test.Pause.Mark -or $recorded -ge $Test.Pause.Number - 1)
    foreach ($d in $Result.differences | Where-Object { $wasAtDrSite -and $_.setting -like 'Owner node of *' }) {
        $d.expected = $byName[$d.setting].Course[0].From
    }
    if ($Progress.Marks.finished) { $Run.Nearest = 0 } elseif ($recorded) { $Run.Nearest = $recorded }
    if ($Undo) { $Run.Details = @(Format-DependentStep $Settings $Run.Nearest) }
}

function Register-Deviation([hashtable]$Setting, [string]$Kind) {
    $Setting.IsExcused = $true
    $s = Get-StepOfSetting $Setting
    if ($Kind -eq 'away' -and $Deviations.AwayOwners -notcontains $Setting) { $Deviations.AwayOwners += $Setting }
    if ($Kind -eq 'reset') { $Deviations.ResetModes += $s }
    # A restart alone shows no update, so a step with a Signoff still runs, and asks.
    if ($Kind -eq 'updated' -and -not $s.Signoff) { Skip-Node $s }
    if ($Kind -eq 'moved') {
        $role = $Setting.What -replace '^Owner node of '
        $Deviations.MovedRoles += $role
        $Deviations.MovedGroups += $Steps | Where-Object { $_.Group -and (Test-Same $_.Role $role) } | ForEach-Object { $_.Group }
        if (Test-Same $Setting.Now $Setting.Course[0].From) { $Run.Notes += "$role was already on its original node $($Setting.Now)."; return }
        Register-Away $role $Setting.Now
    }
}

function Register-Away([string]$Role, [string]$Node) {
    $Run.Notes += "$Role was moved to $Node outside this script, and stays there."
    $Deviations.IsAway = $true
}

function Skip-LostReplica([hashtable[]]$Facts) {
    # A rollback only warns about a replica whose node is down, and about a primary that another replica has replaced.
    foreach ($replica in $Plan.Installations | Where-Object { $_.Server -and -not $_.HostRole }) {
        foreach ($fact in $Facts | Where-Object { $_.What -eq "State of the replica $($replica.Server) of $($replica.Resource)" }) {
            $isReplaced = $fact.Is -eq 'PRIMARY' -and (Find-Role $replica.Role).OwnerNode.Name -ne $replica.Node
            if ($isReplaced -or (Test-NodeDown $replica.Node)) { $fact.WarnsOnly = $true; $fact.Node = $replica.Node }
        }
    }
}

function Skip-UpdatedNode {
    # Passes over the nodes that an earlier run has passed over, unless their update is gone.
    foreach ($s in $Steps | Where-Object { $Progress.Marks["passed $($_.Id)"] }) {
        if ($s.Changes[0].Setting.Now -eq 'none') { $Progress.Marks.Remove("passed $($s.Id)") } else { Skip-Node $s }
    }
}

function Skip-Node([hashtable]$Update) {
    # Takes the drain, the update and the resume of a node out of the plan, in both directions.
    $Progress.Marks["passed $($Update.Id)"] = 'yes'
    $own = @($Steps | Where-Object { $_.Kind -in 'Drain', 'Update', 'Resume' -and (Test-Same $_.Node $Update.Node) })
    # Later steps rely on a drain that moves a role of the plan.
    if ($own.Changes | Where-Object { $_.Also }) { $own = @($Update) }
    foreach ($s in $own) {
        $change = $s.Changes[0]
        $change.IsRepaired = $change.Setting.IsPassedOver = $true
        if ($s -eq $Update) { $change.Setting.IsExcused = $true } else { $change.From = $change.To = 'Up' }
        $change.Setting.Problem = $s.Results = $null
    }
    $Run.Notes += "Passed over:      $($Update.Node) already had the update, so this script neither installs nor removes it there."
}

function Enter-Plan([int]$Made) {
    # Records the position that was found. Ends the run, and returns false, if every node already has the update.
    Save-Position
    if ($Undo) { Skip-NeedlessMove $Made }
    if ($Plan.NewNodes -and $Undo) { Use-OtherOldNode }
    Use-PresentOwner $Made
    if ($Plan.HasPrimaryWork) { Use-PresentPrimary $Made }
    if ($Plan.IsDrTest) { Register-Test $Made }
    if ($Plan.HasWork) { $Run.IsWithin = Test-Partly $Changes[$Made] }
    $updates = @($Changes | Where-Object { $_.Restarts })
    if ($Made -or $Undo -or -not $updates -or ($updates | Where-Object { -not $_.IsRepaired })) { return $true }

    foreach ($report in $Result.steps) { $report.outcome = 'already' }
    Add-Readiness
    Write-End "DONE$($Run.Caveat). Every node already has the update, so nothing was changed."
    $false
}
