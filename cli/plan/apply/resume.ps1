# ---- A change of several commands --------------------------------------------

function Resume-Change($Change) {
    # A run can be killed between the commands of one change. If it is Resumable, its Do skips what is done.
    if ($Preview) { return }
    $s = $Steps | Where-Object { $_.Changes[-1].Number -ge $Change.Number } | Select-Object -First 1
    if (-not (Compare-Fact $s.Results) -or -not (Confirm-Change $Change.What $Change.Do 'Finish this change?')) { return }
    Say "          $(Format-Command $Change $Change.Do)"
    if (& $Change.Do) { $Run.Began = $true; $Run.Current = $s; $Run.Sent += $s; $Result.changed = $true }
}
