# Reads each progress file that a released script has left, and saves it again in $Folder. It needs no cluster.
param([Parameter(Mandatory)][string] $Folder)

$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/../../cli/plan/apply/progress.ps1"

# The position that each file records, by the hash of its plan.
$positions = @{
    '6f0b7176d4f4' = 5; '947098aef47e' = 0; '2094bb4da4b7' = 0; '8a0ca4afed25' = 16; 'f81c16b5a1ab' = 16; 'e5502448eb67' = 1
    '9671a140e3b8' = 3; '5f0f906341c3' = 0; 'db674ed24c13' = 8; '619fb96c7033' = 5; 'b83917b41176' = 3; 'e51e61f62436' = 3
}
$files = @(Get-ChildItem "$PSScriptRoot/../released/files" -Recurse -Filter 'progress-*.txt')
if ($files.Count -ne $positions.Count) { throw "There are $($files.Count) files, but $($positions.Count) positions." }

foreach ($file in $files) {
    $Plan = @{ Id = $file.BaseName -replace '^progress-'; HasWork = $true }
    $Changes = @(1..20 | ForEach-Object { @{ Number = $_ } })
    $Progress.Marks = @{}
    Copy-Item $file.FullName (Get-MarkFile)

    Read-Mark $Changes
    $position = Get-RecordedPosition
    if ($position -ne $positions[$Plan.Id]) { throw "$($file.Name) gives the position $position." }

    # The open question is handed to the run, and not saved again.
    if ($Progress.Asked) { $Progress.Marks.asked = $Progress.Asked }
    Remove-Item (Get-MarkFile)
    Save-Mark -Needed
    $changed = Compare-Object @(Get-Content $file.FullName) @(Get-Content (Get-MarkFile)) -CaseSensitive
    if ($changed) { throw "$($file.Name) has changed: $($changed.InputObject -join '; ')" }
}
