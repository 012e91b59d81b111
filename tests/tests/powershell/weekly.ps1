# The weekly script against the mock. current.toml is sound, and desired.toml has a fault on N2.
function Invoke-Week([int] $Week, [string] $Estate, [string] $Faults) {
    $env:CALLBOARD_CLUSTER = "$Estate.toml"; $env:CALLBOARD_SQL_FAULTS = $Faults
    Open-Cluster
    Start-Sleep (7 * 86400 * $Week)
    $said = ./weekly.ps1 -Program $env:CALLBOARD_PROGRAM @args 6>&1
    "$LASTEXITCODE $said" -replace '\s+', ' '
}

function Assert-Said([string] $Said, [string] $Pattern) { if ($Said -cnotmatch $Pattern) { throw "expected '$Pattern', found: $Said" } }

function Assert-LikeCollector([string] $Folder) {
    $weekly = Get-Item 2*.json | Select-Object -Last 1 | Get-Content -Raw | ConvertFrom-Json
    $null = ./collect.ps1 -All -Folder (New-Item -ItemType Directory $Folder).Name
    $collected = & $env:CALLBOARD_PROGRAM report $Folder --format json 2>$null | ConvertFrom-Json
    Assert-Same "$($weekly.clusters.word) $($weekly.clusters.causes.key)" "$($collected.clusters.word) $($collected.clusters.causes.key)"
}

Set-Content servers.txt '# Sales', ' N1 ', ''
Assert-Said (Invoke-Week 0 current '') '^0 Read: N1 Read: N2 Read: N3 .*NOTHING TO FIX'
Assert-LikeCollector first
Assert-Said (Invoke-Week 1 desired 'N3=unreachable') '^1 .*WORSE.*lacks permissions on replica N2.*No result from N3\.'
Assert-LikeCollector second
Assert-Said (Invoke-Week 2 current 'N3=unreachable') '^1 .*No result from N3\.'
Assert-Said (Invoke-Week 3 current 'N1=unreachable') '^1 Not read: N1.*Read: N2 Read: N3'
Assert-Said (Invoke-Week 3 current '' -Server N1, N2, 1433) '^0 Read: N1 Read: N2,1433 Read: N3 (?!Read)'
Assert-Said (Invoke-Week 4 current '' -Server 'N1;Database=x', '$(New-Item made)', '..\up') '^2 Not read: N1;Database=x. That is not the name'
Assert-Same (Test-Path made, up*) 'False False'
Set-Content alone.toml "windows-server = '2022'", "sql-server = '2022'", "node = [{ name = 'N1' }]"
Assert-Said (Invoke-Week 5 alone '') '^2 .*It answered, but it has no availability group'

. "$env:TESTS/checker/compat.ps1"
Assert-Same (Find-Incompatible ([IO.File]::ReadAllText("$PWD/weekly.ps1"))).What ''
# This one runs on a current Windows Server, and calls the scripts that it has written.
$found = (Find-Incompatible ([IO.File]::ReadAllText("$env:TESTS/../../../.ci/real-cluster.ps1"))).What
Assert-Same ($found -notmatch '^New-Cluster has no .* 2012$|^\.\\\w+\.ps1 ') ''
