# ---- A role that has gone offline during the plan ------------------------------
# The plan may have turned automatic failover off, or paused the only other node. So the outage comes first
# in the last message, with the commands that end it.
# A workload is a Resource that clients use. IsInterrupted: a step takes it offline on purpose.

function Find-Outage([string]$Role) {
    # Lists the workloads that are offline, of one role or of all.
    $states = @{}
    foreach ($resource in Get-ClusterResource) { $states[$resource.Name] = [string]$resource.State }
    $Plan.Workloads | Where-Object { $_ -and (-not $Role -or $_.Role -eq $Role) -and $states[$_.Resource] -in 'Failed', 'Offline' }
}

function Test-Offline([string]$Role) {
    # Windows calls a role Failed even if only its Agent is.
    $all = @($Plan.Workloads | Where-Object { $_.Role -eq $Role })
    if (-not $all) { return [string](Find-Role $Role).State -in 'Failed', 'Offline' }
    $offline = @(Find-Outage $Role)
    $offline.Count -eq $all.Count -or $offline.HasDatabases -contains $true
}

function Test-NodeLost { [bool]($Plan.Nodes | Where-Object { $_ -and [string](Find-Node $_).State -eq 'Down' }) }

function Test-Intended([hashtable]$Workload) { $Workload.IsInterrupted -and -not (Test-NodeLost) }

function Assert-Primary {
    # Windows can give an offline role to any node, so its owner would be mistaken for a planned failover.
    $lost = if ($Run.Nearest) { Find-Outage | Where-Object { $Steps.Group -contains $_.Resource } }
    # Unless a node is down, the cause may be a changed setting, which the rollback must be free to restore.
    $isRoutine = -not ($Steps | Where-Object { -not $_.Kind -and -not $_.IsPause })
    if ($lost -and ($isRoutine -or (Test-NodeLost))) { Stop-Run 3 'The plan cannot continue or be rolled back without a primary.' }
    # Setup moves an instance too, so its new owner would be mistaken for the point of no return.
    if ($Run.Nearest -and $Steps.UpgradesSql -contains $true -and (Test-NodeLost) -and @(Find-Outage).HasDatabases -contains $true) {
        Stop-Run 3 'The upgrade cannot continue or be rolled back until the node that is down is back.'
    }
}

function Get-Candidate([hashtable]$Workload) {
    # Lists a target for each running node that could host the workload, whether or not the plan goes there.
    $role = $Workload.Role
    $owners = (Find-Resource $Workload.Resource | Get-ClusterOwnerNode).OwnerNodes.Name
    $primary = $null
    if ($Plan.HasWork -and $Workload.IsGroup) { $primary = Get-Primary $Workload.Resource }

    foreach ($node in Get-Peer) {
        $known = $Plan.Targets | Where-Object { $_.Role -eq $role -and $_.Node -eq $node } | Select-Object -First 1
        $target = @{ Role = $role; Node = $node; Checks = $known.Checks }
        if (-not $Workload.IsGroup) { if (-not $owners -or $owners -contains $node) { $target }; continue }

        $replica = Find-Installation $role $node | Where-Object { $_.Server -and $_.Server -ne $primary } | Select-Object -First 1
        $isPassive = $replica.HostRole -and (Find-Role $replica.HostRole).OwnerNode.Name -ne $node
        if ($replica -and -not $isPassive) { $target + @{ Group = $Workload.Resource; Server = $replica.Server } }
    }
}

function Get-Offer([hashtable]$Workload) {
    # Lists the targets that can take the workload without data loss, the best one first.
    $role = Find-Role $Workload.Role
    $original = ($Changes | Where-Object { $_.What -eq "Owner node of $($Workload.Role)" } | Select-Object -First 1).From
    $notes = $Run.Notes

    $offers = foreach ($target in Get-Candidate $Workload) {
        # Only the offer that is printed brings its notes along.
        $Run.Notes = @()
        $faults = @(Find-Obstacle $target)
        if ($faults.IsUnfit -contains $true) { continue }
        $isOwner = -not $Workload.IsGroup -and $role.OwnerNode.Name -eq $target.Node
        $target + @{
            Upgrade   = $faults | Where-Object { $_.IsNewer }
            Restart   = $faults | Where-Object { $_.IsRestart }
            Repairs   = @($faults | Where-Object { -not ($_.IsNewer -or $_.IsRestart -or $_.IsPause -or $_.IsBusy) })
            IsPaused  = $faults.IsPause -contains $true
            IsBusy    = [bool]($faults | Where-Object { $_.IsPause -or $_.IsBusy })
            Notes     = $Run.Notes
            IsOwner   = $isOwner
            HasFailed = $isOwner -and [string]$role.State -eq 'Failed'
        }
    }
    $Run.Notes = $notes

    $offers | Sort-Object -Property { [bool]$_.Upgrade }, { [bool]$_.Repairs }, { $_.HasFailed }, { $_.IsBusy }, { [bool]$_.Restart },
        { -not $_.IsOwner }, { $_.Node -ne $original }, { $_.Node }
}

function Get-OfferCommand([hashtable]$Offer) {
    if ($Offer.IsPaused) { Format-Resume $Offer.Node }
    if ($Plan.HasWork -and $Offer.Server) { return "On $($Offer.Server):  ALTER AVAILABILITY GROUP $(Format-SqlName $Offer.Group) FAILOVER;" }

    # Windows finds a new owner by itself for a role whose node is down.
    $name = Format-Literal $Offer.Role
    $owner = (Find-Role $Offer.Role).OwnerNode.Name
    if (@(Get-Peer $Offer.Node) -contains $owner) { "Move-ClusterGroup -Name $name -Node $(Format-Literal $Offer.Node)" }
    "Start-ClusterGroup -Name $name"
}

function Format-Offer([hashtable]$Offer) {
    # Only the operator knows whether a node in maintenance is about to restart.
    $node = $Offer.Node
    $unless = if ($Offer.IsBusy) { "unless $node is installing an update, " }
    if ($Offer.Server) { "To end it:        start the last primary, or$(if ($unless) { ',' }) ${unless}fail over. SQL Server refuses this if it would lose data:" }
    else { "To end it:        ${unless}bring it online on ${node}$(if ($Offer.HasFailed) { '. It has failed there, so first look for the cause in its log' }):" }
    $Offer.Repairs | ForEach-Object { Format-Fault $_ }
    $Run.Notes += $Offer.Notes

    if ($Offer.Repairs | Where-Object { -not $_.Command }) { "After that fix:   $((Get-OfferCommand $Offer) -join '; ')" }
    else {
        Get-OfferCommand $Offer | ForEach-Object { "  $_" }
        $Run.Advised["Node $node"] = 'Used'      # its update may still be open
        $Run.Advised["Owner node of $($Offer.Role)"] = $node
    }
    if ($Offer.Restart) { "Warning:          $($Offer.Restart.Problem), which will interrupt $($Offer.Role) again." }
}

function Format-Recovery([hashtable]$Workload) {
    $hostRole = (Find-Installation $Workload.Role (Find-Role $Workload.Role).OwnerNode.Name | Select-Object -First 1).HostRole
    if ($hostRole -and $Run.Advised["Owner node of $hostRole"]) { return "To end it:        bring $hostRole online as above, and run this script again." }

    $offers = @(Get-Offer $Workload)
    $best = $offers | Where-Object { -not $_.Upgrade } | Select-Object -First 1
    if ($best) { Format-Offer $best }
    elseif (-not $Workload.IsGroup) { 'To end it:        start the node that is down. No other node can run it.' }
    elseif ($offers) { 'To end it:        start the last primary.' }
    else { 'To end it:        start the last primary. No other replica is known to be ready, so a forced failover could lose data.' }

    # This command never stands on a line of its own, where it would pass for safe.
    $last = $offers | Where-Object { $_.Upgrade } | Select-Object -First 1
    if ($last -and (-not $best -or $best.IsBusy -or $best.Repairs -or $best.HasFailed)) {
        $problems = @($last.Upgrade; $last.Restart; $last.Repairs).Problem | Where-Object { $_ }
        "Last resort:      this is irreversible. $($problems -join '; '): $((Get-OfferCommand $last) -join '; ')"
    }
}

function Format-LostListener {
    $names = @(Get-ClusterResource | Where-Object { "$($_.ResourceType)" -like '*Network Name' -and [string]$_.State -eq 'Online' })
    foreach ($role in $Plan.Listeners | Where-Object { $names.OwnerGroup.Name -notcontains $_ -and -not (Test-Offline $_) }) {
        "Outage:           $role has no listener, so its clients cannot connect."
        'To end it:        continue or roll back. Either adds a listener.'
    }
}

function Format-MisplacedSpn {
    # A role that is not where the plan has it may run under the old account again.
    $next = $Changes[$Run.Position].Step
    $owners = $Run.Settings | Where-Object { $_.What -like 'Owner node of *' -and $_.What -ne 'Owner node of Cluster Group' }
    $moved = $owners | Where-Object { $_.IsExcused -or $Result.differences.setting -contains $_.What }
    if (-not $next.SpnHosts -or ($moved | Where-Object { $Plan.NewNodes -notcontains (Read-Setting $_) })) { return }
    "Outage:           Windows logons to $($next.SpnHosts -join ' and ') fail until step $($next.Id) is done: $($next.Title)"
    'To end it:        do that step now, as checklist.md describes, whatever else has to wait.'
}

function Format-Outage([bool]$IsStop) {
    if ($Plan.Listeners) { Format-LostListener }
    # An instance comes before the groups that it hosts.
    $offline = @(Find-Outage | Where-Object { $IsStop -or -not (Test-Intended $_) })
    foreach ($role in $offline | Group-Object -Property { $_.Role } | Sort-Object -Property { $_.Group.IsGroup -contains $true }, Name) {
        $main = $role.Group | Sort-Object -Property { -not $_.HasDatabases } | Select-Object -First 1
        $isWhole = Test-Offline $main.Role
        if ($isWhole) { "Outage:           $($main.Role) is offline$(if ($main.IsGroup) { ", because $($main.Resource) has no primary" })." }
        else { "Outage:           part of $($main.Role) is offline: $($role.Group.Resource -join ', ')." }

        if (Test-Intended $main) { 'To end it:        if a step has taken it offline, continue or roll back, as below. Otherwise bring it online.' }
        elseif ($isWhole) { Format-Recovery $main }
        else { 'To end it:        fix the cause, and run: ' + (@($role.Group.Resource | ForEach-Object { "Start-ClusterResource -Name $(Format-Literal $_)" }) -join '; ') }
    }
    if ($Plan.MovesSpns -and $IsStop) { Format-MisplacedSpn }
}

function Read-Outage([bool]$IsStop) {
    # Runs before any other advice is written, because that must allow for these commands.
    $Run.Readings = @{}
    $Run.Outage = @(if ($Run.IsRead) { try { Format-Outage $IsStop } catch { "Cannot read the roles: $_" } })
    if ($Plan.HasWayOut) { $Run.Outage = @(Format-SilentCluster) + $Run.Outage }
}

function Add-Outage([string[]]$Lines) {
    # Puts the outages right below the first line of a message.
    if ($null -eq $Run.Outage) { Read-Outage $false }
    if ($Result.exit -eq 3010 -and $Run.Advised.Count) {
        $Run.Outage += 'Caution:          after these commands, the task below may no longer be safe. Run this script again first.'
    }
    @($Lines[0]) + $Run.Outage + @($Lines | Select-Object -Skip 1)
}
