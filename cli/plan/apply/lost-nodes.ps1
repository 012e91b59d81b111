# ---- Nodes that are lost while a plan adds or evicts nodes -------------------------
# A begun run goes on without a node that it would evict anyway: an old one, or in a rollback a new one.
# A rollback also goes on without an old node that the plan has not yet evicted.
# A step with OnNode changes nothing but that node.

function Get-LeavingNode([bool]$IsUndo = $Undo) { $(if ($IsUndo) { $Plan.NewNodes } else { $Plan.OldNodes }) | Where-Object { $_ } }

function Test-Eviction([hashtable]$s) {
    [bool]($s.Changes | Where-Object { $_.What -like 'Node *' -and $(if ($Undo) { $_.From } else { $_.To }) -eq 'none' })
}

function Register-Cutover {
    # Finds out whether the point of no return has passed. A failover to any new replica with the new version passes it.
    foreach ($s in $Steps | Where-Object { $_.NoReturn }) {
        $change = $s.Changes[0]
        $owner = $change.Setting
        if ($s.Group -and $Plan.NewNodes -contains $owner.Now -and $owner.Course.Count -eq 1 -and $owner.Now -ne $change.To) {
            $old, $new = $change.From, $change.To | ForEach-Object { Get-Version @(Find-Installation $s.Role $_)[0] }
            $present = Get-DatabaseVersion $s.Role
            if ($present -and (($old -and $present -gt $old) -or $present -eq $new -or $change.Number -le (Get-RecordedPosition))) {
                $change.To = $owner.Now
                $Deviations.AwayOwners += $owner
            }
        }
        if ($change.Number -le (Get-RecordedPosition) -or ($s.Group -and $owner.Now -eq $change.To)) { $Deviations.IsFinal = $s.IsPassed = $true }
    }
}

function Skip-LostNode {
    # Fits the steps to the nodes that are down, so that the readings fit a point again.
    $hasBegun = (Get-RecordedPosition) -or ($Plan.NewNodes | Where-Object { $_ -and (Find-Node $_) })
    if (-not $hasBegun -and -not $Undo) { return }
    Register-Cutover

    foreach ($change in $Changes | Where-Object { $_.What -like 'Node *' -and $_.Setting.Now -eq 'Down' }) {
        if ($change.To -eq 'none') { $change.From = 'Down' }
        elseif ($change.From -eq 'none' -and ($Undo -or $Deviations.IsFinal)) {
            # After the point of no return, the steps that need no such node must not wait for it.
            $change.To = 'Down'
            Remove-ReplicaCondition ($change.What -replace '^Node ') 'Results'
        }
    }

    $Deviations.LostNodes = @(Get-LeavingNode | Where-Object { Test-NodeDown $_ })
    Remove-ReplicaCondition $Deviations.LostNodes

    # The eviction takes the place of the work on such a node, also for the runs after it.
    $gone = $Deviations.LostNodes + @(Get-LeavingNode | Where-Object { -not (Find-Node $_) })
    foreach ($change in ($Steps | Where-Object { $gone -contains $_.OnNode }).Changes | Where-Object { $_ }) {
        $change.IsRepaired = $change.Setting.IsExcused = $change.Setting.IsPassedOver = $true
        $change.Setting.Read = { }
        $change.Setting.Problem = $null
    }
}

function Remove-ReplicaCondition([string[]]$Nodes, [string[]]$Lists = @('Requires', 'UndoRequires', 'Results')) {
    # No step waits for a replica on these nodes any more.
    $replicas = $Plan.Installations | Where-Object { $_.Server -and -not $_.HostRole -and $Nodes -contains $_.Node }
    $labels = @($replicas | ForEach-Object { "State of the replica $($_.Server) of $($_.Resource)" })
    foreach ($s in $Steps) {
        foreach ($list in $Lists) { $s[$list] = @($s[$list] | Where-Object { $_ -and $labels -notcontains $_.What }) }
    }
}

function Assert-Consent([int]$Made) {
    # Until the roles have moved, a rollback may be the better way out. So only the operator decides to go on.
    $events = @($Deviations.LostNodes | ForEach-Object { "$_ is down" })
    $events += @($Deviations.AwayOwners | Where-Object { $_.What -ne 'Owner node of Cluster Group' } | ForEach-Object { "$($_.What -replace '^Owner node of ') runs on $($_.Now)" })
    $moves = Get-DueStep $Made | Where-Object { $_.Kind -eq 'Move' -and $_.Role -ne 'Cluster Group' }
    if (-not $events -or -not $moves -or $Deviations.IsFinal) { return }

    $marks = $Progress.Marks
    $key = "nodes $($Deviations.LostNodes)".Trim()
    if ($Done -and $marks.offered -eq $key) { $marks.accepted = $key; Save-Mark }
    if ($marks.accepted -eq $key) { return }

    $marks.offered = $key
    Save-Mark
    $without = if ($Deviations.LostNodes) { ", and evict $($Deviations.LostNodes -join ' and ') as planned" }
    $Run.Details = "Or:               to go on from here$without, run: $(Format-Call -IsRepeat) -Done"
    Stop-Run 3 "The cluster is not as planned: $($events -join ', and ')."
}

function Test-Majority([string]$Without) {
    $voters = Get-ClusterNode | Where-Object { $_.NodeWeight -and -not (Test-Same $_.Name $Without) }
    $votes = @($voters | ForEach-Object { [string]$_.State -ne 'Down' })
    if ($Plan.Witness) { $votes += (Read-State $Plan.Witness) -eq 'Online' }
    2 * @($votes -eq $true).Count -gt $votes.Count
}

function Enter-NodeStep([hashtable]$s) {
    # A node leaves although another one is lost, if those that remain have most of the votes.
    if (Test-Eviction $s) {
        $node = @(@($s.Changes.What) -like 'Node *')[0] -replace '^Node '
        $isDown = Test-NodeDown $node
        if ($isDown) { $Run.Notes += "Later:            $node was down at its eviction. If it ever starts again, run Clear-ClusterNode there." }
        if (-not $isDown -and -not (Test-Majority $node)) { return }
    }
    elseif (-not $s.OnNode) { return }

    $lost = if ($Undo) { $Plan.Nodes | Where-Object { Test-NodeDown $_ } } else { $Deviations.LostNodes }
    $labels = @($lost | ForEach-Object { "Node $_" })
    Set-Condition $s @(Get-Condition $s | Where-Object { $labels -notcontains $_.What })
}

function Enter-ReplicaRemoval([hashtable]$s) {
    # A new replica leaves although an old one is lost, unless commits need it.
    $Run.Details = @(Find-CommitRisk $s.OnPrimary | ForEach-Object { Format-Fault $_ })
    if (-not $Run.Details) { Skip-LostReplica $s.UndoRequires }
    elseif (Test-NodeLost) { Stop-Run 3 "$($s.OnPrimary.Server) cannot be removed yet." }
    $Run.Details = @()
}

function Use-OtherOldNode {
    # The cluster's own role serves no clients, so any old node will do if its original one is down.
    $node = Get-ClusterNode | Where-Object { [string]$_.State -eq 'Up' -and $Plan.NewNodes -notcontains $_.Name } | Select-Object -First 1
    foreach ($s in $Steps | Where-Object { $node -and $_.Role -eq 'Cluster Group' -and (Test-NodeDown $_.Changes[0].From) }) {
        $change = $s.Changes[0]
        $change.From = $node.Name
        $change.Undo = [scriptblock]::Create("Find-Role 'Cluster Group' | Move-ClusterGroup -Node $(Format-Literal $node.Name)")
        $change.UndoShows = $s.UndoMoves = $null
        $change.Setting.IsExcused = $Deviations.IsAway = $true
    }
}

function Test-OtherWayOpen {
    # True if what has stopped this run does not hold back a run in the opposite direction.
    if (-not $Run.IsRead -or (Find-Outage)) { return $false }
    if ($Undo -and ($Result.differences | Where-Object { $_.setting -like 'Owner node of *' -and $Plan.NewNodes -contains $_.found })) { return $true }
    $lost = @(Find-LostVoter | ForEach-Object { $_.Name })
    $leaving = @(Get-LeavingNode (-not $Undo))
    $lost -and -not ($lost | Where-Object { $leaving -notcontains $_ })
}
