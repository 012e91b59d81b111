# ---- Moves, and where the roles run --------------------------------------------
# A target is a role on a node. Its Checks read again what the plan relied on there.
# A step lists the targets of its Moves, and its Hazards: the harm that it does if a role
# has left the target on which it was rehearsed. IsMinor: the role itself would work.

function New-Fault([string]$Problem, [string]$Fix, [string]$Command, [switch]$IsMinor) {
    @{ Problem = $Problem; Fix = $Fix; Command = $Command; IsMinor = [bool]$IsMinor }
}

function Format-Fault([hashtable]$Fault) {
    "Problem:          $($Fault.Problem)."
    "Fix:              $($Fault.Fix)."
    if ($Fault.Command) { "  $($Fault.Command)" }
}

function Format-Literal([string]$Text) { "'$($Text -replace '[''\u2018-\u201B]', '$0$0')'" }

function Format-OnNode([string]$Node, [string]$Command) { "Invoke-Command -ComputerName $(Format-Literal $Node) { $Command }" }

function Add-Warning([string]$Text) {
    $note = "Warning:          $Text"
    if ($Run.Notes -notcontains $note) { Say "          $note"; $Run.Notes += $note }
}

function Get-Peer([string]$Node) {
    Get-ClusterNode | Where-Object { [string]$_.State -ne 'Down' -and -not (Test-Same $_.Name $Node) } | ForEach-Object { $_.Name }
}

function Find-Fault([hashtable]$Target, [switch]$IsReadAgain) {
    if ([string](Find-Node $Target.Node).State -eq 'Down') { return New-Fault "$($Target.Node) is down" "start $($Target.Node)" }
    foreach ($check in $Target.Checks) {
        try { & $check.Find | ForEach-Object { $_.IsMinor = $_.IsMinor -or $check.IsMinor; $_ } }
        catch {
            if ($IsReadAgain) { continue }
            # A read that is refused shows no fault, and rules none out.
            if ($Result.unverified -notcontains $check.What) { $Result.unverified += $check.What }
            $Run.Notes += "Not verified:     $($check.What). $($_.Exception.Message)"
        }
    }
}

function Select-Target([hashtable]$Move, [hashtable]$Arrivals) {
    # The targets that count. $Arrivals has the node to which an earlier step takes a role, or nothing if Windows picks it.
    foreach ($target in $Plan.Targets[$Move.Targets]) {
        $owner = if ($Arrivals.ContainsKey($target.Role)) { $Arrivals[$target.Role] } else { (Find-Role $target.Role).OwnerNode.Name }
        $isDue = if ($Move.Drained) { Test-Same $owner $Move.Drained } else { (Test-Same $owner $target.Node) -eq [bool]$Move.IsRestart }
        if (-not $isDue) { continue }
        # A drain passes over a node that is down.
        if (-not $Move.Drained -or [string](Find-Node $target.Node).State -ne 'Down') { $target }
    }
}

function Assert-Target([hashtable[]]$Due, [switch]$IsEarly) {
    # With -IsEarly, the steps are still to come. Each then reads its targets once more when it runs.
    $Run.Readings = @{}
    $arrivals = @{}
    foreach ($s in $Due) {
        foreach ($move in $(if ($Undo) { $s.UndoMoves } else { $s.Moves })) {
            $targets = @(Select-Target $move $arrivals)
            $lines = @($targets | ForEach-Object { Find-Refusal $_ ($Undo -or $move.IsFailback) -IsReadAgain:($IsEarly -and $Undo -and -not $Preview) })
            foreach ($role in $targets | Group-Object -Property { $_.Role }) { $arrivals[$role.Name] = if ($role.Count -eq 1) { $role.Group[0].Node } }
            if (-not $lines) { continue }
            $Run.Details = $lines + 'Then run the same command again.'
            if ($move.Drained -and @($targets.Node | Select-Object -Unique).Count -gt 1) {
                $Run.Details += 'A drain may pick any of the other nodes. You can also move the role yourself, to one that is ready.'
            }
            if ($Undo) { $Run.Details += @(Get-SafeStep $Run.Position) }
            $subject = if ($Undo) { 'The rollback of step' } elseif ($move.IsFailback) { 'The failback in step' } else { 'Step' }
            Stop-Run 3 "$subject $($s.Id) would start a role on a node that is not ready for it, so the role is left as it is."
        }
        if ($s.ChangesTargets) { return }
    }
}

function Find-Refusal([hashtable]$Target, [bool]$IsWayBack, [switch]$IsReadAgain) {
    # Lists why the role must not go there. The way back is closed only to a role that works now and would not there.
    $lines = foreach ($fault in Find-Fault $Target -IsReadAgain:$IsReadAgain) {
        $isDown = [string](Find-Role $Target.Role).State -in 'Failed', 'Offline'
        if ($IsWayBack -and ($fault.IsMinor -or $isDown)) { Add-Warning "$($fault.Problem). To fix it, $($fault.Fix)." }
        else { Format-Fault $fault }
    }
    if ($lines) { "$($Target.Node) is not ready for $($Target.Role):"; $lines }
}

function Find-Hazard([hashtable]$s, [hashtable]$Owners) {
    foreach ($hazard in $(if ($Undo) { $s.UndoHazards } else { $s.Hazards })) {
        $target = $Plan.Targets[$hazard.Target]
        if (-not $Owners.ContainsKey($target.Role)) { $Owners[$target.Role] = Read-Owner $target.Role }
        $owner = $Owners[$target.Role]
        $applies = if ($hazard.On) { Test-Same $owner $hazard.On } else { $owner -and -not (Test-Same $owner $target.Node) }
        if ($applies) { @{ Target = $target; Owner = $owner; Harm = $hazard.Harm; IsMinor = $hazard.IsMinor -and $Undo } }
    }
}

function Assert-Placement([hashtable[]]$Due, [switch]$IsEarly) {
    $owners = @{}
    $misplaced = [ordered]@{}
    $subject = if ($Undo) { 'the rollback of step' } else { 'step' }
    $lines = foreach ($s in $Due) {
        foreach ($found in Find-Hazard $s $owners) {
            $role = $found.Target.Role
            $text = "$role runs on $($found.Owner), which matters for $subject $($s.Id): $($found.Harm)."
            if (-not $found.IsMinor) {
                "  $text"
                $misplaced[$role] = [ordered]@{ setting = "Owner node of $role"; expected = $found.Target.Node; found = $found.Owner }
            }
            elseif ($Preview -or -not $IsEarly) { Add-Warning $text }
        }
        # Where a role runs after a move shows only then.
        foreach ($move in $(if ($Undo) { $s.UndoMoves } else { $s.Moves })) {
            if ($move.IsRestart) { continue }
            foreach ($target in $Plan.Targets[$move.Targets]) { $owners[$target.Role] = $null }
        }
    }
    if (-not $lines) { return }
    $Run.Details = $lines
    $Result.differences = @($misplaced.Values)
    Stop-Run 3 'A role has moved, and this is not safe where it runs now.'
}

function Get-DueStep([int]$Made) {
    $due = @($Steps | Where-Object { $_.Changes | Where-Object { -not $_.IsRepaired -and ($_.Number -le $Made) -eq [bool]$Undo } })
    if ($Undo) { [array]::Reverse($due) }
    foreach ($s in $due) { if ($Undo -and $s.NoWayBack) { return }; $s }
}

function Assert-Course([int]$Made) {
    # Before the first change of a run, checks all steps that it will make.
    $due = @(Get-DueStep $Made)
    if (-not $due) { return }
    $current = $Run.Current
    $Run.Current = $due[0]
    # A step that does not stand alone may take something offline that only a later one brings back.
    Assert-Placement $(if ($Step -and $due[0].StandsAlone) { $due[0] } else { $due }) -IsEarly
    if (($Undo -and -not $Step) -or ($Plan.IsDrTest -and $Made -eq 0)) { Assert-Target $due -IsEarly }
    # A restart begins with what depends on the instance. Other targets may yet be put right by the steps before them.
    elseif (-not $Undo -and -not ($due.Moves | Where-Object { $_ -and -not $_.IsRestart })) { Assert-Target $due -IsEarly }
    $Run.Current = $current
}

function Get-WayBack {
    # For the last message: how each role that is in the wrong place gets back, or why it cannot.
    $Run.Readings = @{}
    $isStranded = $false
    foreach ($d in $Result.differences) {
        $target = $Plan.Targets | Where-Object { $d.setting -eq "Owner node of $($_.Role)" -and $d.expected -eq $_.Node } | Select-Object -First 1
        if (-not $target) { continue }
        $faults = @(Find-Fault $target | Where-Object { -not $_.IsMinor })
        if ([string](Find-Node $target.Node).State -eq 'Paused') {
            $faults += New-Fault "$($target.Node) is paused" 'resume it' "Resume-ClusterNode -Name $(Format-Literal $target.Node)"
        }
        if (-not $faults -and $target.Server) { $faults = @(Find-SyncFault $target.Group $target.Server) }
        if (-not $faults) { "To move $($target.Role) back to $($target.Node):"; "  $($target.Command)"; continue }
        $isStranded = $true
        "$($target.Role) cannot move back to $($target.Node) now:"
        $faults | ForEach-Object { Format-Fault $_ }
    }
    if ($isStranded -and $Undo) { Get-SafeStep ([Math]::Max($Run.Position, $Run.Nearest)) }
}

function Get-SafeStep([int]$Made) {
    $owners = @{}
    $lines = foreach ($s in Get-DueStep $Made | Where-Object { $_.StandsAlone -and -not ($_.UndoRequires | Where-Object { $_.Ask }) }) {
        if ((Find-Hazard $s $owners) -or (Compare-Fact $s.UndoRequires)) { continue }
        $own = $s.Changes | Where-Object { $_.Number -le $Made -and -not $_.IsRepaired -and -not $_.Removal }
        $commands = @($own | Sort-Object -Property { $_.Number } -Descending | ForEach-Object { Get-UndoCommand $_ })
        if ($commands) { "Step $($s.Id): $($s.Title)"; $commands }
    }
    if ($lines) { 'Until then, these steps are safe to reverse by hand, in this order:'; $lines }
    else { 'Until then, no step is known to be safe to reverse by itself.' }
}
