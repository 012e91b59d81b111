# ---- Manual steps ------------------------------------------------------------

function Request-Person([string]$Task) {
    # For what this script cannot do, such as restarting the node that it runs on.
    if ($Run.Current.Signoff -and -not $Undo) { $Task += Request-Signoff }
    $Result.steps[$Run.Current.Id - 1].outcome = 'waiting'
    Stop-Run 3010 $Task
}
