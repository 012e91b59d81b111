<#
.SYNOPSIS
Checks the rows about files, volumes and log in the results that containers.sh has kept.

.DESCRIPTION
n1 wrote about 40 MB of log to Orders, and backed it up with compression. n2 is an unreadable secondary, and in
"failed-over" the primary.
#>
param([Parameter(Mandatory)] [string] $Folder)

$ErrorActionPreference = 'Stop'
[long] $Written = 30MB

# Returns the numbers in the state and the detail of the last such row.
function Get-Number([string] $Run, [string] $Server, [string] $Fact, [int] $Count, [string] $State = '*') {
    $rows = Get-ChildItem -LiteralPath "$Folder/$Run/results" | ForEach-Object { Get-Content -LiteralPath $_.FullName -Raw | ConvertFrom-Json }
    $row = $rows | Where-Object { $_.read_on -eq $Server -and $_.fact -eq $Fact -and $_.fact_state -like $State } | Select-Object -Last 1
    [string] $cells = "$($row.fact_state)$($row.fact_detail)"
    if ($cells -notmatch "^(-?\d+:){$Count}$") { throw "${Run}: $Fact of $Server should have $Count numbers, but has '$cells'" }
    [long[]] $cells.TrimEnd(':').Split(':')
}

function Assert-True([bool] $Holds, [string] $Claim) {
    if (-not $Holds) { throw "not true: $Claim" }
    "PASS  $Claim"
}

foreach ($server in 'n1', 'n2') {
    $log = Get-Number reader $server HAS_FILE 7 '2:1:*'
    $null, $total, $free = Get-Number reader $server HAS_VOLUME 3 "$($log[6]):"
    Assert-True ($free -gt 0 -and $free -le $total) "two rights show the free space for the log on $server"
}
$pages = (Get-Number reader n1 HAS_FILE 7 '2:1:*')[2]
$used, $flushed, $null = Get-Number reader n1 HAS_LOG_USE 3
Assert-True ($used -gt 0 -and $used -le 8 * $pages) 'the used part of the log is within its size'
Assert-True ($flushed -ge $Written) 'the counter is a running total'
Assert-True ((Get-Number sa n1 HAS_LOG_RATE 4)[2] -ge $Written) 'the size of a log backup is that before compression'
Assert-True ((Get-Number failed-over n2 HAS_LOG_USE 3)[0] -gt 0) 'a new primary shows the use of its log'

# Either result is allowed: a time that rests on the counter alone is given as an upper bound.
foreach ($server in 'n1', 'n2') {
    $before, $after = 'reader', 'failed-over' | ForEach-Object { (Get-Number $_ $server HAS_LOG_USE 3)[1] }
    "NOTE  the failover $(if ($after -lt $before) { 'reset' } else { 'did not reset' }) the counter of ${server}: $before, then $after bytes"
}
