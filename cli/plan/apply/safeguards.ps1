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

function Format-Resume([string]$Node) { "Resume-ClusterNode -Name $(Format-Literal $Node) -Failback NoFailback" }

function Add-Warning([string]$Text) {
    $note = "Warning:          $Text"
    if ($Run.Notes -notcontains $note) { Say "          $note"; $Run.Notes += $note }
}

function Get-Peer([string]$Node) {
    Get-ClusterNode | Where-Object { [string]$_.State -ne 'Down' -and -not (Test-Same $_.Name $Node) } | ForEach-Object { $_.Name }
}

function Find-Fault([hashtable]$Target, [hashtable[]]$Checks = $Target.Checks, [switch]$IsReadAgain) {
    # Decides whether a node may take a role, for every step, rollback and printed command.
    $node = $Target.Node
    if ([string](Find-Node $node).State -eq 'Down') { return New-Fault "$node is down" "start $node" }
    Find-RestartFault $Target
    foreach ($check in $Checks) {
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

function Assert-Target([hashtable]$s) {
    $Run.Readings = @{}
    $lines = @(Find-MoveRefusal $s @{ Arrivals = @{} })
    if ($lines) { Stop-Move $s $lines }
}

function Find-MoveRefusal([hashtable]$s, [hashtable]$Outlook) {
    # The $Outlook says what the steps before a move will have done. IsLate: one of them makes a check pass.
    foreach ($move in $(if ($Undo) { $s.UndoMoves } else { $s.Moves })) {
        $targets = @(Select-Target $move $Outlook.Arrivals)
        $lines = @($targets | ForEach-Object { Find-Refusal $_ $move $Outlook })
        foreach ($role in $targets | Group-Object -Property { $_.Role }) { $Outlook.Arrivals[$role.Name] = if ($role.Count -eq 1) { $role.Group[0].Node } }
        $lines
        if ($lines -and $move.Drained -and @($targets.Node | Select-Object -Unique).Count -gt 1) {
            'A drain may pick any of the other nodes. You can also move the role yourself, to one that is ready.'
        }
    }
}

function Stop-Move([hashtable]$s, [string[]]$Lines) {
    $Run.Details = $Lines
    $Run.IsStranded = $true
    $subject = if ($Undo) { 'The rollback of step' } elseif ($s.Moves.IsFailback -contains $true) { 'The failback in step' } else { 'Step' }
    Stop-Run 3 "$subject $($s.Id) would start a role on a node that is not ready for it, so the role is left as it is."
}

function Find-Refusal([hashtable]$Target, [hashtable]$Move, [hashtable]$Outlook) {
    # Lists why the role must not go there. The way back is closed only to a role that works now and would not there.
    if ($Outlook.IsAfterStep -and [string](Find-Node $Target.Node).State -eq 'Down') { return }
    $checks = @($Target.Checks | Where-Object { $_ -and -not ($_.IsLate -and $Outlook.IsAfterStep) })
    $isReadAgain = $Outlook.IsEarly -and -not $Preview -and ($Undo -or -not $Plan.IsDrTest)

    $lines = foreach ($fault in Find-Fault $Target $checks -IsReadAgain:$isReadAgain) {
        if ($fault.EndsWithRestart -and $Outlook.Restarted -contains $Target.Node) { continue }
        $isDown = [string](Find-Role $Target.Role).State -in 'Failed', 'Offline'
        if ($Plan.Workloads) { $isDown = Test-Offline $Target.Role }
        $mayPass = ($Undo -or $Move.IsFailback) -and ($fault.IsMinor -or $isDown)
        if ($fault.IsRestart) { $mayPass = $isDown -or $Move.IsRestart -or ($Move.Drained -and $Target.AcceptsRestart -and -not $Undo) }
        if ($mayPass) { Add-Warning "$($fault.Problem). To fix it, $($fault.Fix)."; continue }
        Format-Fault $fault
        if (-not $fault.IsRestart) { continue }

        $Result.differences = @([ordered]@{ setting = "Pending restart of $($Target.Node)"; expected = 'none'; found = 'pending' })
        if (-not $Outlook.IsLater) { if (@(Find-Obstacle $Target).Count -eq 1) { $fault.Bypass } }
        elseif ($Undo) { 'Or:               to go on without that restart, roll back with -Step up to that step, which then prints its move.' }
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

function Clear-MovedOwner([hashtable]$s, [hashtable]$Owners) {
    # Where a role runs after a move shows only then.
    foreach ($move in $(if ($Undo) { $s.UndoMoves } else { $s.Moves })) {
        if ($move.IsRestart) { continue }
        foreach ($target in $Plan.Targets[$move.Targets]) { $Owners[$target.Role] = $null }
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
        if ($Plan.HasMoves) { Clear-MovedOwner $s $owners }
    }
    if (-not $lines) { return }
    $Run.Details = $lines
    $Result.differences = @($misplaced.Values)
    Stop-Run 3 'A role has moved, and this is not safe where it runs now.'
}

function Use-PresentNode {
    # The only step is a move. If it has run, its rollback starts wherever the role is now.
    $move = $Changes[0]
    if ($Run.HasHistory -and $move.Setting.Now -notin $move.From, 'none', $null) { $move.To = $move.Setting.Now }
}

function Find-Obstacle([hashtable]$Target) {
    # Why a person must not move the role to the target now.
    $node = $Target.Node
    Find-Fault $Target | Where-Object { -not $_.IsMinor }
    $state = [string](Find-Node $node).State
    if ($state -eq 'Down') { return }
    if ($state -eq 'Paused' -and -not $Run.Advised["Node $node"]) {
        $command = Format-Resume $node
        if ($Plan.HasWayOut -and (Test-UpdateDue $node)) { $command = '' }
        (New-Fault "$node is paused" 'finish any update there, and resume it' $command) + @{ IsPause = $true }
    }
    else {
        if ($Plan.HasWayOut) { Find-Maintenance $node }
    }
    if ($Plan.Installations) { Find-VersionFault $Target.Role $node }
    if ($Target.Server) { Find-SyncFault $Target.Group $Target.Server }
}

function Get-WayBack {
    # For the last message: how each role that is in the wrong place gets back, or why it cannot.
    $Run.Readings = @{}
    foreach ($d in $Result.differences) {
        $target = $Plan.Targets | Where-Object { $d.setting -eq "Owner node of $($_.Role)" -and $d.expected -eq $_.Node } | Select-Object -First 1
        if (-not $target) { continue }
        if ($Plan.Workloads -and $Run.Outage -and (Test-Offline $target.Role)) { continue }
        $faults = @(Find-Obstacle $target)
        # The move ends the message, because the other commands are for the present owner.
        if (-not $faults) { $Run.Faults += "To move $($target.Role) back to $($target.Node):", "  $($target.Command)"; continue }
        $Run.IsStranded = $true
        "$($target.Role) cannot move back to $($target.Node) now:"
        $faults | ForEach-Object { Format-Fault $_ }
        if ($Plan.AddsReplicas -and $Undo -and $target.Group) { Format-OtherHome $target }
        if ($faults.Count -eq 1 -and $faults[0].Bypass) { $faults[0].Bypass }
    }
}
