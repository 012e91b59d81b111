# ---- The rollback by hand ------------------------------------------------------

function Get-UndoCommand([hashtable]$Change, [string[]]$Parts) {
    # The lines that reverse a change, or only some of its parts.
    $actions = @($Change.UndoWork.Sql | Where-Object { $_.Statement -and (-not $Parts -or $Parts -ccontains $_.What) })
    if ($actions) { return $actions | ForEach-Object { "  On $($_.Server):  $(Get-Statement $_);" } }
    $ways = $Change.Removal, $Change.UndoByHand, $Change.UndoWork.Task, 'See the rollback steps in checklist.md.'
    "  $($ways | Where-Object { $_ } | Select-Object -First 1)"
}

function Add-Kept([hashtable]$Change, [string[]]$Parts) {
    # The later change comes first, as in a rollback.
    $s = $Steps | Where-Object { $_.Changes -contains $Change }
    $caution = if ($s.UndoHazards -or -not $s.StandsAlone) { ", after the checks of step $($s.Id) under Rollback steps in checklist.md" }
    $Run.Kept = @("Stays:            $($Parts -join '; '). To reverse it${caution}:") + (Get-UndoCommand $Change $Parts) + $Run.Kept
}
