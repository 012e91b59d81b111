# The life of an acceptance in the weekly job. In current.toml Archive fails over by hand, and in desired.toml Sales too.
Set-Content servers.txt N1

# The account may not read linked servers.
function Invoke-Week([int] $Week, [string] $Estate) {
    Open-Week $Week $Estate
    $env:CALLBOARD_SQL_FAULTS = '*=no-alter-any-linked-server'
    Invoke-Job .
}

Assert-Said (Invoke-Week 0 current) '^1 .*FIX NEEDED.*Archive'

$page = [Net.WebUtility]::HtmlDecode((Get-Item 2*.html | Get-Content -Raw))
$entry = [regex]::Match($page, '\[\[accept\]\][^<]*').Value
$entry -replace 'reason = .*', 'reason = "change 4711"' | Set-Content callboard-accepted.toml -Encoding Unicode

Assert-Said (Invoke-Week 1 current) '^0 .*SAME.*1 accepted.*change 4711.*NOTHING TO FIX.*linked servers were not' 'logins and jobs'
Assert-Said (Invoke-Week 2 desired) '^1 .*WORSE.*new in CLU.*Sales'
Assert-Said (Invoke-Week 27 desired) '^1 .*WORSE.*new in CLU.*Archive.*callboard-accepted.toml:1: this entry expired'
