# ---- Manual steps ------------------------------------------------------------

function Request-Person([string]$Task) {
    # For what this script cannot do, such as restarting the node that it runs on.
    if ($Run.Current.Signoff -and -not $Undo) { $Task += Request-Signoff }
    if ($Done -and -not $Undo -and -not $Result.changed -and $Run.Current.Kind -eq 'Update' -and -not $BuildGaps.Count) {
        $Run.Details += "-Done is not enough: $($Run.Current.Node) does not show this work as finished, or still needs a restart."
    }
    $Result.steps[$Run.Current.Id - 1].outcome = 'waiting'
    Stop-Run 3010 $Task
}
