# ---- Taking new servers out again, after an old one was lost ---------------------
# A step with OnPrimary can be rolled back on any old replica that has become the primary. Its Server is the replica that it adds.

function Get-OldPrimary([hashtable]$Work) {
    # Nothing if a new replica has taken over, because the rollback must remove that one.
    $server = (Find-Installation $Work.Role (Find-Role $Work.Role).OwnerNode.Name | Select-Object -First 1).Server
    $isNew = $Steps.OnPrimary | Where-Object { $_.Group -eq $Work.Group -and $_.Server -eq $server }
    if (-not $isNew -and -not (Test-Offline $Work.Role)) { $server }
}

function Use-OldPrimary([int]$Made) {
    # Directs the open rollback steps to the present primary, unless the rollback fails over first.
    $failbacks = @()
    foreach ($s in Get-DueStep $Made) {
        if ($s.Kind -eq 'Move') { $failbacks += $s.Role }
        $work = $s.OnPrimary
        $primary = if ($work -and $failbacks -notcontains $work.Role) { Get-OldPrimary $work }
        if (-not $primary -or $primary -eq $work.Primary) { continue }

        foreach ($way in $s.Changes.UndoWork | Where-Object { $_ }) {
            $way.IsShortened = $true
            $way.Sql | Where-Object { $_.Server -eq $work.Primary } | ForEach-Object { $_.Server = $primary }
        }
        $s.UndoRequires = @(Get-Condition $s | Where-Object { $_.What -ne "Owner node of $($work.Role)" })
        $s.UndoHazards = @($s.UndoHazards | Where-Object { $_ -and ($_.On -or $Plan.Targets[$_.Target].Role -ne $work.Role) })
        $Deviations.MovedGroups += $work.Group
        Register-Away $work.Role (Find-Role $work.Role).OwnerNode.Name
    }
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

function Skip-LostNode {
    # The new nodes leave although an old one is down, if the other old nodes and the witness have most of the votes.
    $old = @(Get-ClusterNode | Where-Object { $Plan.NewNodes -notcontains $_.Name })
    $lost = @($old | Where-Object { [string]$_.State -eq 'Down' } | ForEach-Object { "Node $($_.Name)" })
    $votes = @($old | Where-Object { $_.NodeWeight } | ForEach-Object { [string]$_.State -ne 'Down' })
    if ($Plan.Witness) { $votes += (Read-State $Plan.Witness) -eq 'Online' }
    if (2 * @($votes -eq $true).Count -le $votes.Count) { return }

    foreach ($s in $Steps | Where-Object { $_.Changes[0].What -like 'Node *' -and $_.Changes[0].From -eq 'none' }) {
        $s.UndoRequires = @(Get-Condition $s | Where-Object { $lost -notcontains $_.What })
    }
}
