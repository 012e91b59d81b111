# ---- A role that has moved outside the plan --------------------------------------
# A rollback never sends such a role to the node where the plan had it. It reverses a move of the plan from wherever
# the role runs, and otherwise leaves it there. A begun run that adds nodes also starts its open moves from there.
# An Owner is the setting "Owner node of ROLE". A step with OnPrimary can run on any primary except its Server.

function Get-PresentPrimary([hashtable]$Work) {
    # Nothing if the step cannot run there. A database that joins a group is writable only on the planned primary.
    $server = (Find-Installation $Work.Role (Find-Role $Work.Role).OwnerNode.Name | Select-Object -First 1).Server
    if ($server -ne $Work.Server -and ($Undo -or -not $Work.Database) -and -not (Test-Offline $Work.Role)) { $server }
}

function Test-OwnMove([hashtable]$s, [hashtable]$Owner) { $s.Kind -eq 'Move' -and $s.Changes[0].What -ceq $Owner.What }

function Test-Dependent([hashtable]$s, [hashtable]$Owner) {
    # True if a step cannot run, or be rolled back, while the role stays where it is.
    $role = $Owner.What -replace '^Owner node of '
    if ($role -eq 'Cluster Group') { return $false }
    if ($Plan.HasPrimaryWork -and $s.OnPrimary.Role -eq $role) { return -not (Get-PresentPrimary $s.OnPrimary) }
    if ($s.Kind -in 'Mode', 'Move') { return $false }
    if (@($s.Changes; $s.Changes.Also) | Where-Object { $_.What -ceq $Owner.What -and $_.From }) { return $true }
    if ($s.Kind) { return -not (Test-Restoring $s) -and (Test-Same $s.Node $Owner.Now) }

    $needs = @((Get-Condition $s).What) -replace ' other than .*'
    $needs -contains $Owner.What -or $needs -contains "Roles on $($Owner.Now)"
}

function Find-DependentStep([hashtable]$Owner, [int]$Point, [switch]$ToEnd) {
    # The first open step that needs the role elsewhere, before a step moves it.
    foreach ($s in Get-DueStep $Point) {
        if (-not $ToEnd -and (Test-OwnMove $s $Owner)) { return }
        if (Test-Dependent $s $Owner) { return $s }
    }
}

function Test-MayStayAway([hashtable]$Owner, [int]$Point, [int]$Recorded) {
    # True if the run can go on with the role where it is. Only the progress file shows which of its moves were made.
    $reached = [Math]::Max($Point, $Recorded)
    $isCore = $Owner.What -eq 'Owner node of Cluster Group'
    if ($Undo) {
        $unrecorded = $Owner.Course | Where-Object { $_.Number -gt $Recorded -and $_.Number -le $Point }
        $mayFollow = $isCore -or ($Progress.Marks.made -and -not $unrecorded)
    }
    else {
        $move = Get-DueStep $reached | Where-Object { Test-OwnMove $_ $Owner }
        $mayFollow = $Plan.NewNodes -and $reached -and ($move -or $isCore)
    }
    $mayFollow -and $Owner.Now -ne 'none' -and -not (Find-DependentStep $Owner $reached)
}

function Test-SafeFailback([hashtable]$Move) {
    $Run.Readings = @{}
    -not ($Move.UndoMoves | Where-Object { $_ } | ForEach-Object { Find-Obstacle $Plan.Targets[$_.Targets[0]] })
}

function Use-PresentOwner([int]$Made) {
    # Lets the next move of each such role start where the role runs. A rollback drops a move that is neither safe nor needed.
    foreach ($owner in $Deviations.AwayOwners) {
        $moves = @(Get-DueStep $Made | Where-Object { Test-OwnMove $_ $owner })
        $mayStay = $Undo -and -not (Find-DependentStep $owner $Made -ToEnd)
        $isHome = Test-Same $owner.Now $owner.Course[0].From
        if (-not $moves -or ($mayStay -and ($isHome -or -not (Test-SafeFailback $moves[-1])))) {
            foreach ($s in $moves) { $s.IsNeedless = $true }
            Register-Deviation $owner 'moved'
            continue
        }

        $s = $moves[0]
        $s.Changes[0][$(if ($Undo) { 'To' } else { 'From' })] = $owner.Now
        $Deviations.MovedGroups += $s.Group
        if ($Undo) { Skip-LostReplica $s.UndoRequires }
        # The old replicas may be too old for this primary.
        if ($Plan.ChangesNodes -and -not $Undo -and $s.Group -and $Plan.NewNodes -contains $owner.Now) { Remove-ReplicaCondition $Plan.OldNodes }
    }
}

function Use-PresentPrimary([int]$Made) {
    # Directs the open steps to the present primary, up to the next failover of their group.
    $failovers = @()
    foreach ($s in Get-DueStep $Made) {
        if ($s.Kind -eq 'Move') { $failovers += $s.Role }
        $work = $s.OnPrimary
        if ($Undo -and $work.IsOption) { Skip-LostReplica $s.UndoRequires }
        $label = "Owner node of $($work.Role)"
        $isAway = $Deviations.AwayOwners.What -contains $label
        $primary = if ($work -and ($Undo -or $isAway) -and $failovers -notcontains $work.Role) { Get-PresentPrimary $work }
        if (-not $primary -or $primary -eq $work.Primary) { continue }

        foreach ($way in $(if ($Undo) { $s.Changes.UndoWork } else { $s.Changes.Work }) | Where-Object { $_ }) {
            $way.IsShortened = $true
            $way.Task = "$($way.Task)".Replace("Connect to $($work.Primary),", "Connect to $primary,")
            $way.Sql | Where-Object { $_.Server -eq $work.Primary } | ForEach-Object { $_.Server = $primary }
        }
        Set-Condition $s @(Get-Condition $s | Where-Object { $_.What -ne $label })
        $s.UndoHazards = @($s.UndoHazards | Where-Object { $_ -and ($_.On -or $Plan.Targets[$_.Target].Role -ne $work.Role) })
        $Deviations.MovedGroups += $work.Group
        if ($work.Database) { $Run.Notes += "$($work.Database) stays writable on $primary, and not on $($work.Primary)." }
        if (-not $isAway) { Register-Away $work.Role (Find-Role $work.Role).OwnerNode.Name }
    }
}

function Format-DependentStep([hashtable[]]$Settings, [int]$Point) {
    # Says why a rollback needs a role on another node after all.
    foreach ($owner in $Settings | Where-Object { $_.What -like 'Owner node of *' -and $Result.differences.setting -ccontains $_.What }) {
        $s = Find-DependentStep $owner $Point
        if ($s) { "Step $($s.Id) ($($s.Title)) cannot be rolled back while $($owner.What -replace '^Owner node of ') runs on $($owner.Now)." }
    }
}
