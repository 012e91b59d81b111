# The cases of suites/changes/any_change.rs.
. $env:TESTS/edits.ps1

# Plans the migration of an exported SQL Server 2019 pair to two new 2022 servers with a new account.
function New-Migration {
    $desired = (Import-LivedIn erp) -creplace 'ERP([12])', 'NEW$1' -replace 'svc-sql', 'svc-new' -replace '15\.0\.4385\.2', '16.0.4165.4'
    Set-Content estate/desired.toml ($desired -replace 'sql-server = "2019"', 'sql-server = "2022"' -replace '(?m)^node-id.*')
    Invoke-Callboard plan estate/estate.toml estate/desired.toml -o plan.json
    Invoke-Callboard apply plan.json --backend script
    $env:CALLBOARD_SPARE = 'estate/desired.toml'
}

function Start-Migration([string] $Name) {
    Remove-Item progress-*.txt, apply-*.log
    $env:COMPUTERNAME = [regex]::Match((Get-Content -Raw checklist.md), 'Start the script on (\w+)').Groups[1].Value
    Open-Cluster "$Name.state"
}

# Confirms each manual step, and goes to the node that the script names.
function Invoke-Migration([string] $Expected, [hashtable] $Options = @{}) {
    $result, $task = (./apply.ps1 -Json -RunSql @Options | ConvertFrom-Json), ''
    while ($result.exit -eq 3010 -and $result.message -ne $task) {
        $task = $result.message
        if ($task -match 'Continue on (\w+)') { $env:COMPUTERNAME = $Matches[1] }
        if ($task -match 'On (\w+), run SQL Server Setup.*(/ACTION=\w+).*SQL Server \((\w+)\)') {
            Invoke-Command $Matches[1] ([scriptblock]::Create("setup.exe $($Matches[2]) /INSTANCENAME=$($Matches[3])"))
        }
        # The mock has no server outside the cluster, so the command runs on a member.
        if ($task -match 'whose tools know its newer Windows, run:\s+(.*)') { $null = & ([scriptblock]::Create($Matches[1])) }
        $result = ./apply.ps1 -Json -RunSql @Options -Done:($task -match ' -Done') | ConvertFrom-Json
    }
    if ($result.message -cnotmatch $Expected) { throw "expected '$Expected': $($result.message)" }
}

function Test-WholeMigration {
    Start-Migration whole
    Invoke-Migration 'held back' @{ StopBefore = 8 }
    Export-Cluster seeding
    Assert-Go seeding

    Invoke-Migration '^DONE\.'
    Assert-Same (Get-ClusterNode) 'NEW1 NEW2'

    Export-Cluster after
    Assert-Go after
    $steps = (& $env:CALLBOARD_PROGRAM plan after estate/desired.toml --format json 2>$null | ConvertFrom-Json).steps
    Assert-Same $LASTEXITCODE 0
    Assert-Same (@($steps.title) -notmatch 'the account|SPNs') ''
}

function Test-ClusteredMigration {
    Set-Content estate/desired.toml ((Import-LivedIn fci) -creplace 'NODE([12])', 'NEW$1' -replace '(?m)^node-id.*')
    Invoke-Callboard plan estate/estate.toml estate/desired.toml -o plan.json
    Invoke-Callboard apply plan.json --backend script
    $env:CALLBOARD_SPARE = 'estate/desired.toml'

    Start-Migration clustered
    Invoke-Migration '^DONE\.'
    Assert-Same (Get-ClusterNode) 'NEW1 NEW2'
}

# Loses the old primary so many steps before the point of no return, and rolls back from a node.
function Test-LostPrimary([int] $StepsLeft, [string] $Node) {
    Start-Migration "lost-$StepsLeft"
    $final = (Get-Content -Raw plan.json | ConvertFrom-Json).steps | Where-Object point_of_no_return
    Invoke-Migration 'held back' @{ StopBefore = $final.id - $StepsLeft }
    Stop-Computer ERP1 -Force
    Start-Sleep 300

    $env:COMPUTERNAME = $Node
    $undone = '(?s)^UNDONE(?!.*FAILOVER)'
    Invoke-Migration $undone @{ Undo = $true }
    Assert-Same "$(Get-ClusterNode) $((Get-ClusterGroup Erp).State) $((Get-ClusterGroup Erp).OwnerNode)" 'ERP1 ERP2 Online ERP2'

    $null = Start-ClusterNode ERP1
    Start-Sleep 900
    Invoke-Migration $undone @{ Undo = $true }
}

function Assert-Said([string] $Expected, [hashtable] $Options = @{}) {
    $message = (./apply.ps1 -Json -RunSql @Options | ConvertFrom-Json).message
    if ($message -cnotmatch $Expected) { throw "expected '$Expected': $message" }
}

function Test-MissingListener {
    Set-Content estate/desired.toml ((Import-LivedIn erp) -replace 'address = "192.0.2.50"', 'address = "192.0.2.77"')
    Invoke-Callboard plan estate/estate.toml estate/desired.toml -o plan.json
    Invoke-Callboard apply plan.json --backend script

    Assert-Said '^STOPPED.*\nOutage: +Erp has no listener' @{ StopBefore = 2 }
    Assert-Said '(?s)^DONE(?!.*Outage)'
}

function New-Patch {
    Invoke-Callboard plan estate/estate.toml --change patch --update KB5050001 -o patch.json
    Remove-Item apply.ps1, checklist.md, *.yml, progress-*.txt, apply-*.log
    Invoke-Callboard apply patch.json --backend script
}

# Leaves the patch waiting for the update of ERP2.
function Start-Patch([string] $Name, [string] $Node) {
    Remove-Item progress-*.txt, apply-*.log
    $env:COMPUTERNAME = $Node
    Open-Cluster "$Name.state"
    Assert-Said '^YOUR TURN.*on ERP2'
}

function Set-PendingRename([string[]] $Entries) {
    Invoke-Command ERP2 -ArgumentList (, $Entries) {
        $key = 'HKLM:\SYSTEM\CurrentControlSet\Control\Session Manager'
        if (-not (Test-Path $key)) { $null = New-Item $key -Force }
        $null = New-ItemProperty $key -Name PendingFileRenameOperations -PropertyType MultiString -Value $args[0] -Force
    }
}

function Test-CollectedRestart([string] $Name) {
    Export-Cluster $Name
    [bool]((& $env:CALLBOARD_PROGRAM validate $Name -v 2>&1) -match 'CLU074')
}

function Test-PendingRename {
    Start-Patch renames ERP1
    Invoke-Command ERP2 { wusa KB5050001.msu }
    Restart-Computer ERP2 -Wait
    Start-Sleep 600

    $binn = '\??\C:\Program Files\Microsoft SQL Server\MSSQL15.MSSQLSERVER\MSSQL\Binn'
    $harmless = "$binn\old.tmp", '', '\??\C:\Temp\new.dll', '!\??\C:\Program Files\Printer\driver.dll'
    Set-PendingRename ($harmless + "$binn\new.tmp" + "!$binn\sqlos.dll")
    Assert-Said '(?s)^YOUR TURN[^\n]*on ERP2.*pending restart'
    Assert-Same (Test-CollectedRestart waiting) True

    Restart-Computer ERP2 -Wait
    Start-Sleep 600
    Assert-Same (Test-CollectedRestart restarted) False

    Set-PendingRename $harmless
    Assert-Same (Test-CollectedRestart untidy) False
    Assert-Said '^YOUR TURN.*on ERP1'
}

function Test-FinishedRollback {
    Start-Patch moved ERP2
    Stop-Computer ERP1 -Force
    Start-Sleep 120
    $null = Resume-ClusterNode -Name ERP2 -Failback NoFailback
    Invoke-Sqlcmd -ServerInstance ERP2 'ALTER AVAILABILITY GROUP [Erp] FAILOVER'
    Start-Sleep 60
    Assert-Said '(?s)^UNDONE, but ERP1 is not ready(?!.*\] FAILOVER)' @{ Undo = $true }

    $null = Start-ClusterNode ERP1
    Start-Sleep 900
    Assert-Said '(?s)^UNDONE\.(?!.*\] FAILOVER)' @{ Undo = $true }
}

# A node that waits for votes lists the nodes, and nothing else.
function Test-WaitingNode {
    Start-Patch votes ERP1
    function Get-ClusterGroup { throw 'The remote server has been paused or is in the process of being started.' }
    function Get-ClusterResource { Get-ClusterGroup }
    Assert-Said '^STOPPED.*\nOutage: .*quorum'
}

# This script fits Configuration Manager only without the lines for other kinds of plan.
function Test-ShortenedScript {
    Set-Content estate/desired.toml ((Import-LivedIn fci) -replace '(?m)^name = "SQL Server \(FIN\)"\r?\ntype = .*', "`$0`npossible-owners = ['NODE1']")
    Invoke-Callboard plan estate/estate.toml estate/desired.toml -o plan.json
    Invoke-Callboard apply plan.json --backend script

    $script = Get-Content -Raw apply.ps1
    Assert-Same "$($script.Length -lt 50000) $($script -match 'Assert-Work')" 'True False'
    Assert-Said '^DONE\.'
    Assert-Said '^UNDONE\.' @{ Undo = $true }
}
