# The disturbed runs of suites/changes/any_change.rs. Each follows only what the script prints.
. $env:TESTS/migration.ps1

$Pair = Get-Content -Raw "$env:TESTS/../fixtures/migration/pair.toml"
$NewPair = $Pair -replace 'N1', 'N3' -replace 'N2', 'N4'
$NewerPair = $NewPair -replace 'svc-old', 'svc-new' -replace '(?m)^sql-server = .*', 'sql-server = "2022"'
$Trio = $Pair -replace '(?m)^(.*name = )"N2"(.*\n)', '$0$1"N3"$2' -replace '"N1", "N2"', '$0, "N3"'

# Plans a change in a folder of its own, and starts the cluster.
function New-Change([string] $Name, [string] $Current, [string] $Desired, [string] $Node) {
    Open-Folder (New-Item -ItemType Directory "$PSScriptFolder/$Name").FullName
    Set-Content current.toml $Current
    Set-Content desired.toml $Desired
    Invoke-Callboard plan current.toml desired.toml -o plan.json --override test
    Invoke-Callboard apply plan.json --backend script
    $env:CALLBOARD_CLUSTER, $env:CALLBOARD_SPARE, $env:COMPUTERNAME = 'current.toml', 'desired.toml', $Node
    Open-Cluster start.state
}
$PSScriptFolder = $PWD.Path

# Runs the plan up to the first step with this title, and keeps the cluster and the progress file.
function Save-Stage([string] $Title) {
    $step = @((Get-Content -Raw plan.json | ConvertFrom-Json).steps | Where-Object title -Match $Title)[0]
    Invoke-Migration 'held back' @{ StopBefore = $step.id }
    @{ Journal = Get-Content $env:CALLBOARD_STATE; File = (Get-Item progress-*.txt).Name; Progress = Get-Content progress-*.txt }
}

function Open-Stage([hashtable] $Stage, [string] $Node) {
    $state = "$([guid]::NewGuid()).state"
    Set-Content $state $Stage.Journal
    Set-Content $Stage.File $Stage.Progress
    $env:COMPUTERNAME = $Node
    Open-Cluster $state
}

function Stop-Server([string[]] $Nodes) { foreach ($node in $Nodes) { Stop-Computer $node -Force; Start-Sleep 300 } }

function Move-Group([string] $Node) { Invoke-Sqlcmd -ServerInstance $Node 'ALTER AVAILABILITY GROUP [Ord] FAILOVER'; Start-Sleep 300 }

function Assert-Cluster([string] $Expected, [string] $Role = 'Ord') {
    $group = Get-ClusterGroup $Role
    Assert-Same "$(Get-ClusterNode): $($group.State) on $($group.OwnerNode)" $Expected
}

$Undo = @{ Undo = $true }
$Undone = '(?s)^UNDONE(?!.*\] FAILOVER)'

function Test-LossAfterFailover {
    New-Change upgraded $Pair $NewerPair N2
    $stage = Save-Stage '^Move the SPNs'

    Stop-Server N1
    Invoke-Migration '(?s)^DONE\..*N1 was down at its eviction'
    Assert-Cluster 'N3 N4: Online on N3'

    # The progress file is lost with the node that had it.
    Open-Stage $stage N3
    Remove-Item progress-*.txt
    Stop-Server N2, N1
    Assert-Said '^YOUR TURN'
    Invoke-Migration '^DONE\.'
    Assert-Cluster 'N3 N4: Online on N3'
}

function Test-LossBeforeFailover {
    New-Change seeding $Pair $NewerPair N2
    $stage = Save-Stage '^Add the replica N4'

    Stop-Server N1
    Assert-Said '(?s)^STOPPED.*N1 is down.*Or: +to go on.* -Done\n.*To roll back: +\.\\apply'
    Assert-Said '^YOUR TURN. Step 7' @{ Done = $true }
    Invoke-Migration '^DONE\.'
    Assert-Cluster 'N3 N4: Online on N3'

    Open-Stage $stage N2
    Stop-Server N3
    Assert-Said '(?s)^STOPPED.*To roll back: +\.\\apply'
    Invoke-Migration $Undone $Undo
    Assert-Cluster 'N1 N2: Online on N1'
}

function Test-EarlyFailover {
    New-Change early $Pair $NewerPair N2
    $seeded = Save-Stage '^Fail Ord'
    Assert-Said '^YOUR TURN. Step 7.*\nBefore this failover, note.*TRUSTWORTHY.*Right before this failover, back up.*do step 8 at once'
    Assert-Cluster 'N1 N2 N3 N4: Online on N1'

    # Any new replica upgrades the databases, so a second failover would only be another outage.
    Move-Group N4
    Assert-Said '(?s)^STOPPED(?!.*\] FAILOVER).*Windows logons to ORDLSN fail.*was the point of no return' $Undo
    Assert-Said '(?s)^YOUR TURN. Step 8.*No rollback'
    Invoke-Migration '(?s)^DONE\..*Ord was moved to N4 outside this script'
    Assert-Cluster 'N3 N4: Online on N4'

    Open-Stage $seeded N2
    Move-Group N2
    Assert-Said '(?s)^STOPPED.*Ord runs on N2.*Or: +to go on'
    Assert-Said '^YOUR TURN. Step 7' @{ Done = $true }
    $null = Move-ClusterGroup 'Cluster Group' -Node N4
    Invoke-Migration '^DONE\.'
    Assert-Cluster 'N3 N4: Online on N3'
}

function Test-LostNewPrimary {
    New-Change primary $Pair $NewerPair N2
    $null = Save-Stage '^Move the SPNs'
    Stop-Server N3
    Assert-Said '(?s)^STOPPED.*Ord is offline.*On N4:  ALTER.*Windows logons to ORDLSN fail'

    Move-Group N4
    Assert-Said '^YOUR TURN. Step 8'
    Invoke-Migration '(?s)^STOPPED. Step 13.*start N3'
    $null = Start-ClusterNode N3
    Start-Sleep 900
    Invoke-Migration '^DONE\.'
    Assert-Cluster 'N3 N4: Online on N4'
}

function Test-SameVersion {
    New-Change same $Pair $NewPair N2
    $seeded = Save-Stage '^Fail Ord'
    $moved = Save-Stage '^Remove the replica N2'

    Stop-Server N1
    Invoke-Migration '^DONE\.'
    Assert-Cluster 'N3 N4: Online on N3'

    Open-Stage $moved N3
    Stop-Server N2
    Invoke-Migration '^DONE\.'

    # A replica that is the primary cannot be removed, so this failover is needed, but any old replica will do.
    Open-Stage $seeded N2
    Move-Group N4
    Stop-Server N1
    Assert-Said '(?s)cannot be rolled back while Ord runs on N4.*On N2:  ALTER AVAILABILITY GROUP \[Ord\] FAILOVER' $Undo
    Move-Group N2
    Invoke-Migration $Undone $Undo
    Assert-Cluster 'N1 N2: Online on N2'
}

function Test-LostInstanceNode {
    $current = Import-LivedIn fci
    Set-Content estate/desired.toml ($current -creplace 'NODE([12])', 'NEW$1' -replace '(?m)^node-id.*')
    Invoke-Callboard plan estate/estate.toml estate/desired.toml -o plan.json
    Invoke-Callboard apply plan.json --backend script
    $env:CALLBOARD_SPARE = 'estate/desired.toml'
    Start-Migration instance
    $added = Save-Stage '^Set the preferred owners'
    $null = Save-Stage '^Remove NODE1'

    $env:COMPUTERNAME = 'NEW1'
    Stop-Server NODE1
    Invoke-Migration '^DONE\.'
    Assert-Cluster 'NEW1 NEW2: Online on NEW1' 'SQL Server (FIN)'

    Open-Stage $added NODE1
    Stop-Server NEW2
    Invoke-Migration '^UNDONE' $Undo
    Assert-Cluster 'NODE1 NODE2: Online on NODE1' 'SQL Server (FIN)'
}

function Read-Replica([string] $Server, [string] $Column) {
    (Invoke-Sqlcmd -ServerInstance $Server "SELECT $Column AS value FROM sys.availability_replicas ORDER BY replica_server_name").value
}

function Test-ThirdNode {
    $changed = $Trio -replace 'server-name = "N2",', '$0 backup-priority = 70,'
    New-Change option $Trio $changed N2
    Invoke-Migration '^DONE\.'
    Move-Group N3
    foreach ($run in 1, 2) { Assert-Said $Undone $Undo }
    Assert-Cluster 'N1 N2 N3: Online on N3'
    Assert-Same (Read-Replica N3 backup_priority) '50 50 50'

    # The plan's own failover is reversed from where the group is now, unless its original node is down.
    New-Change failover $Trio ($changed -replace 'owner-node = "N1"', 'owner-node = "N2"') N2
    Invoke-Migration '^DONE\.'
    Move-Group N3
    $stage = @{ Journal = Get-Content start.state; File = (Get-Item progress-*.txt).Name; Progress = Get-Content progress-*.txt }
    Assert-Said '^UNDONE\. Every setting' $Undo
    Assert-Cluster 'N1 N2 N3: Online on N1'

    Open-Stage $stage N2
    Stop-Server N1
    Assert-Said '(?s)^UNDONE, but N1(?!.*\] FAILOVER)' $Undo
    Assert-Cluster 'N1 N2 N3: Online on N3'
    Assert-Same (Read-Replica N3 backup_priority) '50 50 50'
}

function Test-SingleMove {
    $files = "windows-server = '2019'`nnode = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]`n" +
    "group = [{ name = 'Cluster Group' }, { name = 'Ord', owner-node = 'N1' }]`n" +
    "resource = [{ name = 'App', type = 'Generic Application', group = 'Ord', command-line = 'app.exe' }]"
    New-Change move $files ($files -replace "owner-node = 'N1'", "owner-node = 'N2'") N1
    Assert-Said '^DONE\.'
    $null = Move-ClusterGroup Ord -Node N3
    Assert-Said '^UNDONE\.' $Undo
    Assert-Cluster 'N1 N2 N3: Online on N1'
}

function Test-RoutingLists {
    $routed = $Pair -replace 'server-name = "N1",', '$0 read-only-routing-list = ["N2"],' -replace 'server-name = "N2",', '$0 read-only-routing-list = ["N1"],'
    $routed = $routed -replace 'server-name = "(N.)",', '$0 allow-connections = "ALL", read-only-routing-url = "TCP://$1:1433",'
    $query = 'SELECT p.replica_server_name AS name, r.replica_server_name AS reader FROM sys.availability_read_only_routing_lists l
        JOIN sys.availability_replicas p ON p.replica_id = l.replica_id JOIN sys.availability_replicas r ON r.replica_id = l.read_only_replica_id'

    New-Change routing $routed ($routed -replace 'N1', 'N3' -replace 'N2', 'N4') N2
    $null = Save-Stage '^Evict'
    Invoke-Migration '^UNDONE' $Undo
    Assert-Cluster 'N1 N2: Online on N1'
    Assert-Same (Invoke-Sqlcmd -ServerInstance N1 $query | ForEach-Object { "$($_.name)>$($_.reader)" } | Sort-Object) 'N1>N2 N2>N1'
}

function Test-BasicGroup {
    $basic = $Pair -replace 'databases = \[.*?\]', 'basic = true, databases = ["Sales"]'
    New-Change basic $basic ($basic -replace 'N1', 'N3' -replace 'N2', 'N4' -replace '(?m)^sql-server = .*', 'sql-server = "2022"') N2
    Invoke-Migration '^DONE\.'
    Assert-Cluster 'N3 N4: Online on N3'
}

function Test-MixedMode {
    New-Change mixed $Pair ($NewPair -replace '(?m)^windows-server = .*', 'windows-server = "2022"') N2
    Assert-Said '^YOUR TURN. Step 1'
    Assert-Said '^YOUR TURN. Step 2.*\nOn N3, whose tools know its newer Windows, run:\s+Add-ClusterNode' @{ Done = $true }
    Invoke-Migration '^DONE\.'
}
