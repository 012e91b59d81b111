# ---- A plan that replaces every node ---------------------------------------------
# The script must not evict the node that it runs on. So it begins on an old node, and ends on a new one.
# A rollback goes the other way.

function Assert-Member {
    if (Get-Service -Name 'ClusSvc' -ErrorAction SilentlyContinue | Where-Object { [string]$_.Status -eq 'Running' }) { return }
    $way = $Plan.Handover
    Stop-Run 2 "The Cluster service is not running on ${env:COMPUTERNAME}. Run this file on $($way.First), and from step $($way.Step) on $($way.Second)."
}

function Request-Handover([hashtable]$s) {
    $isOld = $Plan.NotOn -contains $env:COMPUTERNAME
    $isDue = if ($Undo) { -not $isOld -and ($s.Changes | Where-Object { $_.What -like 'Node *' -and $_.From -in 'none', 'Down' }) } else { $isOld -and $s.Id -ge $Plan.Handover.Step }
    if (-not $isDue) { return }

    $node = if ($Undo) { $Plan.Handover.First } else { $Plan.Handover.Second }
    $running = @(Get-ClusterNode | Where-Object { [string]$_.State -ne 'Down' -and ($Plan.NotOn -contains $_.Name) -ne $isOld } | ForEach-Object { $_.Name })
    if ($running -and $running -notcontains $node) { $node = $running[0] }

    if ($Preview) { return Say "          This step runs on $node." }
    $Result.steps[$s.Id - 1].outcome = 'waiting'
    Stop-Run 3010 "Continue on $node, because ${env:COMPUTERNAME} leaves the cluster. Copy the whole folder of this script there, and log on to $node."
}
