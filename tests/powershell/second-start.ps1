# Another process starts the script, forwards and back, while the first run is in the middle of the plan.
Open-Cluster shared.state
function Get-Trace { Get-Item apply-*.log, progress-*.txt, shared.state | Get-FileHash | ForEach-Object Hash }

$seen = [Collections.Generic.List[string]]::new()
function Add-ClusterCheckpoint {
    if (-not $seen.Count) {
        $before = "$(Get-Trace)"
        foreach ($switch in '-Step', '-Undo') {
            $second = & $env:PWSH -NoProfile -File apply.ps1 -Json $switch | ConvertFrom-Json
            $seen.Add("$LASTEXITCODE $($second.exit) $($second.changed) $($second.message -match '^NOT STARTED.*Another run')")
        }
        $seen.Add("$("$(Get-Trace)" -eq $before)")
    }
    $input | FailoverClusters\Add-ClusterCheckpoint @args
}
Invoke-Apply 0 '^DONE'
Assert-Same $seen '2 2 False True 2 2 False True True'

# The lock ends with its run, even if the session lives on or the run has failed.
Assert-Same (Test-Path apply.lock) False
$env:CALLBOARD_SESSION = 'not-elevated'; Invoke-Apply 2 'Administrator rights'; $env:CALLBOARD_SESSION = ''
Assert-Same (Test-Path apply.lock) False

# A power failure leaves the file, which nobody has open.
Set-Content apply.lock ''
Invoke-Apply 0 '^UNDONE' -Undo
