# The weekly job as the manual of 0.2.1 printed it. People have saved it, so it must keep working.
$ErrorActionPreference = 'Stop'
Set-Location $PSScriptRoot
$today = Get-Date -Format 'yyyy-MM-dd'
New-Item -ItemType Directory -Force $today | Out-Null
.\callboard.exe import --query -o replicas.sql

foreach ($line in Get-Content servers.txt) {
    $server = $line.Trim()
    if (-not $server) { continue }
    $file = Join-Path $today (($server -replace '[\\,:]', '_') + '.txt')
    sqlcmd -S $server -E -u -W -i replicas.sql -o $file
}

$options = @('--fail-on', 'new')
$earlier = Get-ChildItem '????-??-??.json' | Where-Object BaseName -lt $today | Sort-Object Name | Select-Object -Last 1
if ($earlier) { $options += '--since', $earlier.Name }
.\callboard.exe report $today @options
exit $LASTEXITCODE
