# ---- A role that has gone offline during the plan ------------------------------
# The plan may have turned automatic failover off, or paused the only other node. So the outage comes first
# in the last message, with the command that ends it.

function Find-OfflineGroup {
    # Returns one step for each availability group of the plan that has lost its primary.
    $isRoutine = -not ($Steps | Where-Object { -not $_.Kind -and -not $_.IsPause })
    if (-not $isRoutine -and -not ($Plan.Nodes | Where-Object { Test-NodeDown $_ })) { return }

    $Steps | Where-Object { $_.Group } | Group-Object -Property { $_.Group } | ForEach-Object { $_.Group[0] } |
        Where-Object { [string](Find-Resource $_.Group).State -in 'Failed', 'Offline' }
}

function Assert-Primary {
    # Windows can give an offline role to any node, so its owner would be mistaken for a planned failover.
    if ($Run.Nearest -and (Find-OfflineGroup)) { Stop-Run 3 'The plan cannot continue or be rolled back without a primary.' }
}

function Find-ReadyReplica([string]$Group, [string]$Preferred, [switch]$InMaintenance) {
    # Returns a secondary that can become the primary without data loss, and without an upgrade of its databases.
    $primary = Get-Primary $Group
    $servers = ($Plan.Groups | Where-Object { Test-Same $_.Name $Group }).Servers
    foreach ($server in $servers | Sort-Object -Property { -not (Test-Same $_.Split('\')[0] $Preferred) }, { $_ }) {
        $node = $server.Split('\')[0]
        $state = [string](Find-Node $node).State
        if ((Test-Same $server $primary) -or $state -eq 'Down') { continue }
        if (-not $InMaintenance -and ($state -eq 'Paused' -or (Test-InMaintenance $node))) { continue }
        if (-not (Test-MayBeUpgraded $node) -and -not (Find-SyncFault $Group $server)) { return $server }
    }
}

function Format-Failover([string]$Group, [string]$Server) { "On ${Server}:  ALTER AVAILABILITY GROUP $(Format-SqlName $Group) FAILOVER;" }

function Format-LastResort([string]$Group, [string]$Preferred) {
    # Only the operator knows whether a node in maintenance is about to restart.
    $server = Find-ReadyReplica $Group $Preferred -InMaintenance
    if (-not $server) { return 'To end it:        start the last primary. No other replica is ready, so a forced failover could lose data or upgrade the databases.' }

    $node = $server.Split('\')[0]
    "To end it:        start the last primary. Or, unless $node is installing an update, fail over. SQL Server refuses this if it would lose data:"
    if ([string](Find-Node $node).State -eq 'Paused') { "  Resume-ClusterNode -Name $(Format-Literal $node)" }
    "  $(Format-Failover $Group $server)"
}

function Format-Outage {
    foreach ($s in Find-OfflineGroup) {
        "Outage:           $($s.Role) is offline, because $($s.Group) has no primary."
        $original = ($Changes | Where-Object { $_.What -eq "Owner node of $($s.Role)" } | Select-Object -First 1).From
        $server = Find-ReadyReplica $s.Group $original
        if ($server) { 'To end it:        start the last primary, or fail over. SQL Server refuses this if it would lose data:'; "  $(Format-Failover $s.Group $server)" }
        else { Format-LastResort $s.Group $original }
    }

    $down = @($Plan.Nodes | Where-Object { Test-NodeDown $_ })
    foreach ($role in $Plan.Targets | Where-Object { $down -and $_ -and -not $_.Group } | Group-Object -Property { $_.Role }) {
        if ([string](Find-Role $role.Name).State -notin 'Failed', 'Offline') { continue }
        "Outage:           $($role.Name) is offline."
        $paused = $role.Group.Node | Where-Object { [string](Find-Node $_).State -eq 'Paused' } | Select-Object -First 1
        if (-not $paused) { continue }
        $command = "Resume-ClusterNode -Name $(Format-Literal $paused); Start-ClusterGroup -Name $(Format-Literal $role.Name)"
        "To end it:        start $($down -join ' or '). Or, unless $paused is installing an update or has been upgraded: $command"
    }
}

function Add-Outage([string[]]$Lines) {
    # Puts the outages before the reason for a stop, and the lost voters after it.
    $Run.Outage = @(if ($Run.IsRead) { try { Format-Outage } catch { "Cannot read the roles: $_" } })
    $Run.Outage + $Lines + @(Format-LostVoter $Lines)
}
