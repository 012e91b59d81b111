# ---- Checks across several steps -------------------------------------------------
# A step Restores if it resumes a node, or gives a replica its original mode or a role its original node.
# Such a step never waits for the checks of later steps: $Run.IsDeferred is true while those are still to be made.
# A condition with WarnsOnly does not hold its step back.

function Test-Restoring([hashtable]$s) { if ($Undo) { $s.UndoRestores } else { $s.Restores } }

function Get-Condition([hashtable]$s) { $(if ($Undo) { $s.UndoRequires } else { $s.Requires }) | Where-Object { $_ } }

function Set-Condition([hashtable]$s, [hashtable[]]$Facts) { if ($Undo) { $s.UndoRequires = $Facts } else { $s.Requires = $Facts } }

function Test-LeftOut([hashtable]$s) { $Undo -and $s.Kind -in 'Drain', 'Update', 'Resume' -and (Test-NodeDown $s.Node) }

function Get-DueStep([int]$Made) {
    $due = @($Steps | Where-Object { $_.Changes | Where-Object { -not $_.IsRepaired -and ($_.Number -le $Made) -eq [bool]$Undo } })
    if ($Undo) { [array]::Reverse($due) }
    foreach ($s in $due | Where-Object { -not $_.IsNeedless -and -not (Test-LeftOut $_) }) { if ($Undo -and $s.NoWayBack) { return }; $s }
}

function Assert-Course([int]$Made) {
    # Checks all open steps, before the first change of a run that does not merely restore something.
    $due = @(Get-DueStep $Made)
    if (-not $due) { return }
    $Run.Current = $due[0]
    if ($Plan.ChangesNodes -and -not $Undo) { Assert-Consent $Made }
    $Run.IsDeferred = Test-Restoring $due[0]
    $isBinding = -not $Run.IsDeferred
    if ($isBinding) {
        # Any other step may take something offline that only a later one brings back.
        if ($due[0].Kind) { Assert-Voter $due }
        if ($Plan.HasHazards) { Assert-Placement $(if ($Step -and $due[0].StandsAlone) { $due[0] } else { $due }) -IsEarly }
        # A restart begins with what depends on the instance, so its target is checked in every run.
        $onlyRestarts = -not ($due.Moves | Where-Object { $_ -and -not $_.IsRestart })
        $isFirstChange = $Made -eq 0 -or ($Deviations.IsFirstRun -and $due[0].Kind -in 'Drain', 'Mode', 'Move')
        $isBinding = if ($Undo) { -not $Step } else { $isFirstChange -or $onlyRestarts }
    }
    if ($isBinding -or $Preview) {
        if ($Plan.HasMoves) { Assert-LaterTarget $due -WarnsOnly:(-not $isBinding) }
    }
}

function Assert-LaterTarget([hashtable[]]$Due, [switch]$WarnsOnly) {
    # Finds now what would stop a later move. Each step reads its targets once more when it runs.
    $Run.Readings = @{}
    $outlook = @{ Arrivals = @{}; Restarted = @(); IsEarly = $true }
    foreach ($s in $Due) {
        $lines = @(Find-MoveRefusal $s $outlook)
        if ($lines -and -not $WarnsOnly) { Stop-Move $s $lines }
        if ($lines) { $Run.Faults += @("Warning:          the script would stop at step $($s.Id): $($s.Title)") + $lines }

        if ($Undo -and $s.ChangesTargets) { return }
        if ($s.Kind -eq 'Update') { $outlook.Restarted += $s.Node }
        $outlook.IsAfterStep = -not $Undo
        $outlook.IsLater = $true
    }
}

function Find-LostVoter {
    # Lists the nodes and the witness that work throughout the plan, but do not work now.
    foreach ($node in $Plan.Nodes | Where-Object { Test-NodeDown $_ }) {
        (New-Fault "$node is down" "start $node. If it is restarting, wait until it is back") + @{ Name = $node; What = "Node $node"; Is = 'Up'; Now = 'Down' }
    }
    $witness = $Plan.Witness
    if ($witness -and (Read-State $witness) -ne 'Online') {
        $fault = New-Fault "the witness ($witness) is not online, so the loss of a node may cost quorum" 'repair the witness, and bring it online'
        $fault + @{ Name = 'the witness'; What = "State of $witness"; Is = 'Online'; Now = 'Offline' }
    }
}

function Find-BlockedStep([hashtable[]]$Due) {
    # The first step that needs a node or witness that is lost, and those voters.
    $lost = @(Find-LostVoter)
    foreach ($s in $Due | Where-Object { $lost }) {
        # These steps decide for themselves which nodes they can do without.
        if ($Plan.ChangesNodes -and ((Test-Eviction $s) -or $s.OnNode)) { continue }
        if ($Plan.NewNodes -and $Undo -and $s.Role -eq 'Cluster Group') { continue }
        $needed = @((Get-Condition $s).What)
        if ($s.Kind -eq 'Move') { $needed += "Node $(if ($Undo) { $s.Changes[0].From } else { $s.Changes[0].To })" }
        elseif ($s.Kind -ne 'Mode') { $needed += "Node $($s.Node)" }
        $missed = @($lost | Where-Object { $needed -contains $_.What })
        if ($missed) { return @{ Step = $s; Voters = $missed } }
    }
}

function Assert-Voter([hashtable[]]$Due) {
    $blocked = Find-BlockedStep $Due
    if (-not $blocked) { return }
    $Result.differences = @($blocked.Voters | ForEach-Object { [ordered]@{ setting = $_.What; expected = $_.Is; found = $_.Now } })
    Stop-Run 3 "$(if ($Undo) { 'The rollback of step' } else { 'Step' }) $($blocked.Step.Id) cannot run without $($blocked.Voters.Name -join ' and ')."
}

function Skip-Step([hashtable]$s) {
    # True for a step whose result is there already, and for one that a rollback leaves out because its node is down.
    if (-not $s.Kind) { return $false }
    $part = Get-MainPart $s
    if ($s.IsNeedless) { Register-Deviation $part.Setting 'moved'; return $true }
    $goal = if ($Undo) { $part.From } else { $part.To }
    if ($part.Setting.IsExcused -and (Test-Restoring $s) -and (Test-Same $part.Setting.Now $goal)) {
        $Deviations.ResetModes = @($Deviations.ResetModes | Where-Object { (Get-MainPart $_).What -cne $part.What })
        return $true
    }
    # Without a connection, only the missing mark shows that an earlier run has rolled the mode back.
    if ($Deviations.HasLeftOut -and $s.Kind -eq 'Mode' -and -not $part.Setting.Now -and -not $s.Changes[0].Mark) { return $true }

    $staysManual = $Undo -and $goal -eq 'AUTOMATIC' -and (Test-NodeDown $s.Node) -and (Find-FailoverRisk $s)
    if (-not $staysManual -and -not (Test-LeftOut $s)) { return $false }
    $Deviations.HasLeftOut = $part.Setting.IsExcused = $part.Setting.IsLeftOut = $true
    $Run.LeftOut += @($s.Changes | Where-Object { $_.Number -le $Run.Position }).Count
    $Run.Faults += "Left out:         the rollback of step $($s.Id) ($($s.Title)), because $($s.Node) is down."
    $true
}

function Enter-Step([hashtable]$s) {
    # Makes the checks that were deferred, and fits the conditions of the step to the deviations.
    $isCurrent = -not ($Preview -and $Result.changed)
    if ($Run.IsDeferred -and $isCurrent -and -not (Test-Restoring $s)) {
        Assert-Course $Run.Position
        $Run.Current = $s
        if (-not $Undo) { Assert-Need $Run.Position }
    }
    if ($Plan.AddsReplicas -and $Undo -and $s.OnPrimary.IsNew) { Enter-ReplicaRemoval $s }
    if ($Plan.ChangesNodes -and $isCurrent) { Enter-NodeStep $s }
    if (-not $s.Kind) { return }
    if ($isCurrent) { Assert-Voter $s }

    $moved = @($Deviations.MovedRoles | ForEach-Object { "Owner node of $_" })
    Set-Condition $s @(Get-Condition $s | Where-Object { $moved -notcontains $_.What })

    if ($s.Kind -eq 'Mode') { Enter-ModeStep $s $isCurrent }
    # The conditions wait for SYNCHRONIZED, which needs synchronous commit.
    if ($Deviations.ResetModes -and (Test-CommitModeReset) -and ($s.Kind -eq 'Move' -or -not (Test-Restoring $s))) { Set-ModeAgain $s }
}

function Add-Readiness {
    # For the last message of a finished plan or rollback: reads whether the cluster can fail over again.
    $Run.Readings = @{}
    $faults = @(Find-LostVoter)
    $lostNames = @($faults.Name)
    if ($Plan.HasWork) { $faults += @($Sql.Unhealthy.Values | Where-Object { $lostNames -notcontains $_.Name }); $Sql.Unhealthy.Clear() }
    foreach ($at in $Plan.Restarted) {
        $target = $Plan.Targets[$at]
        if ($lostNames -contains $target.Node -or (Test-Same (Find-Role $target.Role).OwnerNode.Name $target.Node)) { continue }
        $faults += @(Find-Fault $target | ForEach-Object { $_ + @{ Name = $target.Node } })
    }
    $outages = @(Find-Outage | ForEach-Object { "$($_.Resource) is offline" })
    if (-not $faults -and -not $outages) { return }

    $names = @($faults.Name | Select-Object -Unique)
    $Run.Caveat = ", but $($names -join ' and ') $(if ($names.Count -eq 1) { 'is' } else { 'are' }) not ready for a failover"
    if ($outages) { $Run.Caveat = ", but $($outages -join ' and ')"; $Run.Exit = 1 }
    $Result.problems = $outages
    foreach ($fault in $faults) {
        if ($Result.problems -contains $fault.Problem) { continue }
        $Result.problems += $fault.Problem
        $Run.Faults += Format-Fault $fault
    }
}
