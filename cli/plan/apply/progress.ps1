# ---- The progress file -------------------------------------------------------

$Progress = @{
    Marks     = @{}        # the lines of the file, except those of changes, which have their own Mark
    HadFile   = $false     # false if the script has not yet run in this folder
}

function Get-Stamp { (Get-Date).ToUniversalTime().ToString('u') }

function Get-MarkFile { Join-Path $Folder "progress-$($Plan.Id.Substring(0, 12)).txt" }

function Read-Mark($Changes) {
    $marks = $Progress.Marks
    $Progress.HadFile = $Folder -and (Test-Path -LiteralPath (Get-MarkFile))
    if ($Progress.HadFile) {
        Get-Content -LiteralPath (Get-MarkFile) | ForEach-Object { $key, $value = $_ -split '='; if ($value) { $marks[$key] = $value } }
    }
    $direction = if ($Undo) { 'back' } else { 'on' }
    if ($Plan.HasWork) { Read-WorkMark $Changes $direction }
    $marks.way = $direction
}

function Read-WorkMark([hashtable[]]$Changes, [string]$Direction) {
    $marks = $Progress.Marks
    foreach ($change in $Changes) {
        $change.Mark = $marks["change $($change.Number)"]
        $marks.Remove("change $($change.Number)")
    }
    $Progress.Confirmed = @{}           # conditions that you have confirmed in this run, each with the time
    $Progress.Asked = $marks.asked      # the question of the last run, which is the only one that -Done answers
    $marks.Remove('asked')
    # A condition that you confirmed for a step says nothing about its rollback.
    if ($marks.way -ne $Direction) {
        @($marks.Keys) -like 'check *' | ForEach-Object { $marks.Remove($_) }
        $Progress.Asked = $null
    }
}

function Get-RecordedPosition {
    # In a file without a position, the last change that is done stands for it.
    $made = "$($Progress.Marks.made)" -replace '^$', 'none' -as [int]
    if ($null -eq $made) { $made = ($Changes | Where-Object { $_.Mark -eq 'done' } | Select-Object -Last 1).Number }
    [Math]::Min([int]$made, $Changes.Count)
}

function Save-Mark([switch]$Needed) {
    if ($Preview) { return }
    $lines = @($Changes | Where-Object { $_.Mark } | ForEach-Object { "change $($_.Number)=$($_.Mark)" })
    $lines += @($Progress.Marks.Keys | Sort-Object | ForEach-Object { "$_=$($Progress.Marks[$_])" })
    try { Set-Content -LiteralPath (Get-MarkFile) -Value $lines -Confirm:$false }
    catch { if ($Needed) { throw "The script must record its progress. Run it as a file, in a folder that you can write to. $($_.Exception.Message)" } }
}
