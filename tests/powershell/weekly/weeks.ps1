# The weekly script against the mock. current.toml is sound, desired.toml has a fault on N2, and in broken.toml N2 gets no data.
function Invoke-Week([int] $Week, [string] $Estate, [string] $Faults) {
    Open-Week $Week $Estate
    $env:CALLBOARD_SQL_FAULTS = $Faults
    Invoke-Job . @args
}

function Assert-LikeCollector([string] $Folder) {
    $weekly = Get-LastReport .
    $collected = Get-CollectedReport $Folder
    Assert-Same "$($weekly.clusters.word) $($weekly.clusters.causes.key)" "$($collected.clusters.word) $($collected.clusters.causes.key)"
}

Set-Content servers.txt '# Sales', ' N1 ', ''
Assert-Said (Invoke-Week 0 current '') '^0 Read: N1 Read: N2 Read: N3 .*NOTHING TO FIX'
Assert-LikeCollector first
Assert-Said (Invoke-Week 1 desired 'N3=unreachable') '^1 .*WORSE.*lacks permissions on N2.*No result from N3\.'
Assert-LikeCollector second
Assert-Said (Invoke-Week 2 current 'N3=unreachable') '^1 .*No result from N3\.'
Assert-Said (Invoke-Week 3 current 'N1=unreachable') '^1 Not read: N1.*Read: N2 Read: N3'
Assert-Said (Invoke-Week 3 current '' -Server N1, N2, 1433) '^0 Read: N1 Read: N2,1433 Read: N3 (?!Read)'
Assert-Said (Invoke-Week 4 current '' -Server 'N1;Database=x', '$(New-Item made)', '..\up') '^2 Not read: N1;Database=x. That is not the name'
Assert-Same (Test-Path made, up*) 'False False'

# What is broken fails the job every week, and not only while it is new.
Remove-Item 2* -Recurse
Assert-Said (Invoke-Week 1 broken '') '^1 .*BROKEN NOW'
Assert-Said (Invoke-Week 2 broken '') '^1 .*SAME.*BROKEN NOW'
Assert-Said (Invoke-Week 2 broken '' -FailOn new) '^0 .*SAME.*BROKEN NOW'

# A listed server that has lost quorum lists only itself.
Open-Week 4
$null = Stop-ClusterNode N1; Start-Sleep 60
Assert-Said (Invoke-Job .) '^1 Read: N1 Read: N2 Read: N3 .*BROKEN NOW'

# A timeout among the logins leaves the states of the replicas.
Open-Week 4
& {
    $real = Get-Command New-Object
    function New-Object {
        $made = & $real @args
        if ($made.SelectCommand.CommandText -match 'HAS_LOGIN' -and $made.SelectCommand.Connection.DataSource -eq 'N1') { throw 'Timeout expired.' }
        , $made
    }
    Assert-Said (Invoke-Job . -Server N1) '^1 Partly read: N1. Timeout expired. Read: N2 .*UNKNOWN' 'NAME,PORT'
}

$env:CALLBOARD_CLUSTER = 'shipped:k2'
Open-Cluster
Assert-Said (Invoke-Job . -Server SQLV1) '^0 Read: SQLV1, with its cluster' 'NAME,PORT'
Set-Content alone.toml "windows-server = '2022'", "sql-server = '2022'", "node = [{ name = 'N1' }]"
Assert-Said (Invoke-Week 5 alone '') '^2 .*It answered, but it has no availability group'

. "$env:TESTS/checker/compat.ps1"
Assert-Same (Find-Incompatible ([IO.File]::ReadAllText("$PWD/weekly.ps1"))).What ''
# This one runs on a current Windows Server, and calls the scripts that it has written.
$found = (Find-Incompatible ([IO.File]::ReadAllText("$env:TESTS/../../.ci/real-cluster.ps1"))).What
Assert-Same ($found -notmatch '^New-Cluster has no .* 2012$|^\.\\\w+\.ps1 ') ''
