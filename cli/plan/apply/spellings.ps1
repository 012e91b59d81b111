# ---- Values with several spellings -------------------------------------------

function Select-Planned([string[]]$Planned, [string[]]$Spellings) {
    # Windows has several spellings for some values. A reader answers with the plan's, or else with the first.
    foreach ($spelling in $Spellings) { if ($Planned | Where-Object { Test-Same $_ $spelling }) { return $spelling } }
    $Spellings | Select-Object -First 1
}
