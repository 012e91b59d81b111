<#
.SYNOPSIS
Reads every instance that has a replica in your clusters, and each failover cluster instance that you list, and lets callboard report on them.

.DESCRIPTION
To check a cluster once:    powershell -ExecutionPolicy RemoteSigned -File .\weekly.ps1 -Server SQL1
For a weekly job, list one instance or listener of each cluster in servers.txt beside this script. It finds the others.
    SQL1
    SQL2.corp.example,14330     # an instance that needs a domain or a port
    exclude SQL1\HR             # another team's instance: it is not asked, and stands under "Not checked"
    retire CLU7                 # a cluster that is gone: it leaves the history

It needs Windows PowerShell 5.1, an execution policy that allows scripts, and callboard.exe beside it or on the PATH.
It does not run in Constrained Language Mode, and cannot reach an instance that forces strict encryption. There, run
the query of "callboard import --query" with sqlcmd.

PERMISSIONS       It logs on to each instance as the account that runs it, and only reads. An Agent job runs as its
                  proxy or as the Agent's service account; a virtual account arrives elsewhere as DOMAIN\COMPUTER$.
                  Required: a login with VIEW SERVER STATE and VIEW ANY DEFINITION.
                  Optional: SELECT on sysjobs, sysjobsteps and backupset in msdb, VIEW ANY DATABASE, access to the
                  groups' databases, and ALTER ANY LINKED SERVER. A run names what is missing, with the statements.
                  For a failover cluster instance: PowerShell remoting and administrator rights on each of its nodes.
                  The job then writes collect.ps1 beside itself, and runs it. Its header says what that copies.
WHAT IT COPIES    Availability groups, databases, server settings, logins and their SIDs, server roles, permissions,
                  database users, names of jobs, linked servers, the identities of credentials, and the logins and hosts
                  that are connected. The results are confidential. The connection is encrypted, with any certificate.
                  It also copies the sizes of files and log backups, log counters, and volumes with their free space.
WHAT IT WRITES    Beside itself: DATE.html, DATE.json, the folder DATE with the results, replicas.csv and history.txt.
                  If those belong to another list of servers, a run with -Server writes to checks\SERVER instead.
EXIT CODE         1: something is new, BROKEN NOW and not accepted, or not read.  2: no report.  0: none of these.
RELEASE           callboard #RELEASE#
#>
param(
    # In place of the servers in servers.txt.
    [string[]]$Server,
    # As in callboard report --fail-on: new, broken, problem, unread, unknown.
    [string[]]$FailOn = ('new', 'broken', 'unread'),
    # The path of callboard.exe.
    [string]$Program
)

# Settings of your own session must not break the script.
Set-StrictMode -Off
$ErrorActionPreference = 'Stop'

#SHARED#

# Who has answered whom. The lack of these two permissions gives no error, only fewer rows.
$SessionQuery = @'
SELECT SUSER_SNAME() AS login_name, (SELECT COUNT(*) FROM sys.server_principals WHERE name = SUSER_SNAME()) AS own_logins,
 HAS_PERMS_BY_NAME(NULL, NULL, 'VIEW ANY DEFINITION') AS sees_definitions,
 HAS_PERMS_BY_NAME(NULL, NULL, 'CONNECT ANY DATABASE') AS opens_databases,
 CONVERT(nvarchar(128), SERVERPROPERTY('ServerName')) AS instance, CONVERT(int, SERVERPROPERTY('IsClustered')) AS is_clustered,
 CONVERT(nvarchar(128), SERVERPROPERTY('ComputerNamePhysicalNetBIOS')) AS node;
'@

$OwnResult = '\.(result\.txt|collected\.json)$'

function Write-Line([string]$Text) { Write-Host ($Text -replace '[\s\p{C}]+', ' ') }

function Find-Program {
    if ($Program) { return (Get-Command -Name $Program | Select-Object -First 1).Path }
    $beside = Join-Path -Path $PSScriptRoot -ChildPath callboard.exe
    if (Test-Path -LiteralPath $beside) { return $beside }
    (Get-Command -Name callboard -ErrorAction SilentlyContinue | Select-Object -First 1).Path
}

#---- The lists of servers -----------------------------------------------------------------------------------
# PowerShell makes two arguments of SQL2,14330, and with -File one argument of SQL1,SQL2.
function Split-ServerList([string[]]$Lines) {
    $Lines -join ',' -split ',(?!\s*\d+\s*(?:,|\z))' | ForEach-Object { $_.Trim() } | Where-Object { $_ }
}

function Read-ServerFile {
    $list = @{ Servers = @(); Excluded = @(); Retired = @() }
    if (-not (Test-Path -LiteralPath servers.txt)) { return $list }
    foreach ($line in @(Get-Content -LiteralPath servers.txt -Encoding UTF8) -replace '(^|\s)#.*') {
        if ($line -match '^\s*exclude\s+(.*)') { $list.Excluded += @(Split-ServerList $Matches[1] | ConvertTo-InstanceName) }
        elseif ($line -match '^\s*retire\s+(.*)') { $list.Retired += @(Split-ServerList $Matches[1]) }
        else { $list.Servers += @(Split-ServerList $line) }
    }
    $list
}

# A port without an instance name stays, because it can lead to any instance of the computer.
filter ConvertTo-InstanceName { $_ -replace '^tcp:' -replace '\.[^\\,]*' -replace '(\\[^,\s]*)\s*,.*', '$1' -replace '\\MSSQLSERVER$' }

filter ConvertTo-FileName { $_ -replace '[^\w-]', '_' -replace '^(.{100}).+', '$1' }

# replicas.csv only helps when a listed server fails, so no run depends on it.
function Read-KnownReplica {
    try { if (Test-Path -LiteralPath replicas.csv) { Import-Csv -LiteralPath replicas.csv -Encoding UTF8 | Where-Object { $_.Server -and $_.Replica } } }
    catch { Write-Line "Warning: replicas.csv was not read. $_" }
}

function Save-KnownReplica($Known, $Visits) {
    foreach ($visit in $Visits) {
        # Only an instance with quorum lists all the others.
        $Known = @($Known | Where-Object { $_.Server -ne $visit.Address -or -not ($visit.ListsAll -or $visit.Others -contains $_.Replica) }) +
            @($visit.Others | Select-Object -Property @{ n = 'Server'; e = { $visit.Address } }, @{ n = 'Replica'; e = { $_ } })
    }
    try { if ($Known) { $Known | Export-Csv -LiteralPath replicas.csv -NoTypeInformation -Encoding UTF8 } }
    catch { Write-Line "Warning: replicas.csv was not written. $_" }
}

#---- Each list of servers has its own history ---------------------------------------------------------------
function Get-DatedItem { Get-ChildItem | Where-Object { $_.Name -match '^\d{4}-\d\d-\d\d(\.json|\.html)?$' } | Sort-Object -Property Name }

function Get-ListKey([string[]]$Listed) { @($Listed | ForEach-Object { $_.ToUpperInvariant() } | Sort-Object -Unique) -join ', ' }

function Get-CheckFolder([string]$Key) {
    $name = $Key | ConvertTo-FileName
    if ($name -ne $Key -or $name.Length -gt 40) {
        $sum = 0
        foreach ($letter in $Key.ToCharArray()) { $sum = ($sum * 131 + [int]$letter) % 999983 }
        $name = "$($name -replace '^(.{40}).+', '$1')-$sum"
    }
    Join-Path -Path checks -ChildPath $name
}

# Whether these servers wrote a history that does not name its owner. Its results show who was asked.
function Test-OwnHistory([string[]]$Listed, [string[]]$InFile) {
    if (-not (Get-DatedItem)) { return -not $InFile }
    $known = @(Read-KnownReplica)
    $runs = @(foreach ($folder in Get-DatedItem | Where-Object { $_.PSIsContainer }) {
        $files = @(Get-ChildItem -LiteralPath $folder.FullName | Where-Object { $_.Name -match $OwnResult } | Sort-Object -Property LastWriteTime)
        if ($files) { , @($files | ForEach-Object { $_.Name -replace $OwnResult }) }
    })
    $remembered = @($known | ForEach-Object { $_.Server } | ConvertTo-FileName)
    $everAsked = @($runs | ForEach-Object { $_ })
    if ($InFile | ConvertTo-FileName | Where-Object { -not $runs -or $everAsked -contains $_ }) { return $false }
    $own = @($Listed | ConvertTo-FileName)
    if (-not $runs) { return -not $known -or $remembered -contains $own[0] }

    $reached = @($Listed)
    while ($more = $known | Where-Object { $reached -contains $_.Server -and $reached -notcontains $_.Replica }) { $reached += @($more.Replica) }
    $reached = @($reached | ConvertTo-FileName)
    # The last run may have been a check by hand.
    foreach ($asked in $runs | Select-Object -Last 2) {
        # A listed server was asked first. Copying can change the order of the files, and a failure that of replicas.csv.
        $first = @($asked[0]) + @($remembered | Where-Object { $asked -contains $_ } | Select-Object -First 1)
        $fits = -not $known -or (($first | Where-Object { $own -contains $_ }) -and -not ($asked | Where-Object { $reached -notcontains $_ }))
        if ($fits -and -not ($own | Where-Object { $asked -notcontains $_ })) { return $true }
    }
    $false
}

# Makes room for the job of servers.txt. That job continues the history if it lists the same servers.
function Move-History([string]$Key, [string[]]$InFile) {
    $folder = (New-Item -ItemType Directory -Path (Get-CheckFolder $Key) -Force).FullName
    $items = @(Get-DatedItem)
    $items + @(Get-ChildItem -Filter replicas.csv) | ForEach-Object { Copy-Item -LiteralPath $_.FullName -Destination $folder -Recurse -Force }
    if (Split-ServerList $Key | Where-Object { $InFile -notcontains $_ }) { $items | ForEach-Object { Remove-Item -LiteralPath $_.FullName -Recurse } }
    Write-Line "The earlier results of -Server $Key are now in $folder"
}

# Returns the subfolder for this run, or nothing for the script's own folder. history.txt names the owner of that.
function Select-HistoryFolder([string[]]$Listed, [string[]]$InFile) {
    $owner = if (Test-Path -LiteralPath history.txt) { Get-Content -LiteralPath history.txt -Encoding UTF8 | Select-Object -First 1 }
    $ownerKey = if ("$owner" -match '^-Server (.+)') { Get-ListKey (Split-ServerList $Matches[1]) }
    if ($Server) {
        $key = Get-ListKey $Listed
        if ($ownerKey -eq $key) { return }
        $folder = Get-CheckFolder $key
        $isTaken = $ownerKey -or ($owner -and $InFile)
        if ($isTaken -or (Test-Path -LiteralPath $folder) -or -not (Test-OwnHistory $Listed $InFile)) { return $folder }
    }
    elseif ($ownerKey) { Move-History $ownerKey $InFile }
    elseif ($owner) { return }
    $owner = if ($Server) { "-Server $key" } else { 'servers.txt' }
    Set-Content -LiteralPath history.txt -Value $owner, '# The dated files in this folder are from the runs with these servers. If the job changes its list, change it here too.' -Encoding UTF8
}

#---- Asking the instances -----------------------------------------------------------------------------------
function Get-Column($Rows, [string]$Name) { $Rows | ForEach-Object { $_.$Name } | Where-Object { $_ } | Select-Object -Unique }

function Get-ClientError($Record) {
    $cause = if ($Record.Exception.InnerException) { $Record.Exception.InnerException } else { $Record.Exception }
    @{ Text = $cause.Message -replace '[\s\p{C}]+', ' '; Number = $cause.Number }
}

# Returns a visit: the rows of one server, or the Failure in their place.
function Read-Server([string]$Address) {
    $visit = @{ Address = $Address; Rows = @(); Names = @(); Others = @() }
    $start = Get-Date
    try {
        # Any other character could change the meaning of the connection string.
        if ($Address -notmatch '^[\w$#\\.,:() -]+\z') { throw 'That is not the name of a server.' }
        $visit.Session = Read-Result $Address $SessionQuery
        # With Stop, an error among the logins and jobs would also cost the states of the replicas.
        $ErrorActionPreference = 'Continue'
        $output = @(Read-Instance $Address 2>&1)
    }
    catch { $visit.Failure = Get-ClientError $_; return $visit }
    $visit.Seconds = [int]((Get-Date) - $start).TotalSeconds
    $visit.Rows = @(foreach ($item in $output) {
        if ($item -is [Management.Automation.ErrorRecord]) { $visit.Interruption = (Get-ClientError $item.TargetObject).Text } else { $item }
    })
    Add-Coverage $visit
    $visit
}

# Notes which instance has answered (Names), which it lists (Others), and why its result is incomplete (Gap).
function Add-Coverage($Visit) {
    $tables = @($Visit.Rows | Where-Object { -not $_.fact })
    $unread = @($Visit.Rows | Where-Object { $_.fact -eq 'NOT_READ' })
    $nodes = @(Get-Column $tables member_name)
    # The replicas of a distributed group are groups, not servers.
    $replicas = @(Get-Column ($tables | Where-Object { $_.is_distributed -notin 'True', '1' }) replica_server_name)
    $instances = @(Get-Column ($tables | Where-Object { $nodes -contains $_.possible_node }) instance_name)
    $Visit.Others = @($replicas + $instances | Select-Object -Unique)
    $Visit.ListsAll = $instances.Count -gt 0
    $Visit.Cluster = "$(Get-Column $tables cluster_name)"
    $Visit.IsIsolated = -not $nodes -and $replicas.Count -eq 1
    # The listener of a contained group leads to that group's own logins and jobs.
    if (-not ($unread | Where-Object { $_.fact_name -eq 'instance' })) {
        $Visit.Names = @($Visit.Session.instance)
        # A renamed computer can keep its old name as a replica. A clone has the @@SERVERNAME of another one.
        if ($Visit.Others -notcontains $Visit.Session.instance) { $Visit.Names += @(Get-Column $tables server_name) }
    }

    # Error 1222 is a lock timeout. No verdict needs the free space or the rate of log.
    $unread = @($unread | Where-Object { $_.fact_name -notmatch '^(space|log-rate):' })
    $failed = $unread | Where-Object { $_.fact_name -match '^(replica|cluster|member|node):' -or $_.fact_state -like '1222:*' } | Select-Object -First 1
    if ($failed) { $Visit.Gap = "The query failed there. $($failed.fact_name -replace '^.*?: ')" }
    elseif ($replicas) { $Visit.Gap = $Visit.Interruption }
    elseif ($Visit.Session.sees_definitions -eq '0') { $Visit.Failure = @{ Text = 'It answered, but the account lacks VIEW ANY DEFINITION.' } }
    elseif ($Visit.Session.is_clustered -ne '1') { $Visit.Failure = @{ Text = 'It answered, but it has no availability group. List an instance that has one.' } }
    $Visit.HasReplicas = $replicas.Count -gt 0
}

# Reads the cluster of a failover cluster instance with the collector, which visits each node from here, in one hop.
function Add-Collection($Visit, [string]$node) {
    if (-not $Collected.ContainsKey($node)) {
        $collector = Join-Path -Path $PSScriptRoot -ChildPath collect.ps1
        if (-not (Test-Path -LiteralPath $collector) -or -not (Select-String -LiteralPath $collector -SimpleMatch -Pattern 'callboard #RELEASE#' -Quiet)) {
            $null = Invoke-Callboard $callboard ('import', '--collector', '-o', $collector)
        }
        $said = try { @(& $collector -Folder (Resolve-Path -LiteralPath $today).ProviderPath -ComputerName $node -Instance $Visit.Address 2>&1) } catch { $_ }
        $file = Get-ChildItem -LiteralPath $today -Filter "callboard-$node-*.json" | Sort-Object -Property LastWriteTime | Select-Object -Last 1
        $Collected[$node] = if ($file) { '' } else { "$said" }
        if ($file) {
            (Get-Content -LiteralPath $file.FullName -Raw -Encoding UTF8 | ConvertFrom-Json).nodes | ForEach-Object { $Collected["$($_.Name)"] = '' }
            Rename-Item -LiteralPath $file.FullName -NewName "$($Visit.Address | ConvertTo-FileName).collected.json"
        }
    }
    $Visit.IsCollected = -not $Collected[$node]
    # The query alone covers the availability groups of an instance.
    if (-not $Visit.IsCollected -and -not $Visit.HasReplicas -and -not $Visit.Failure) { $Visit.Failure = @{ Text = "It is a failover cluster instance. $($Collected[$node])" } }
}

# An instance that is offline names no node, so the nodes come from its last collection.
function Get-EarlierNode([string]$Address) {
    $files = Get-DatedItem | ForEach-Object { Join-Path -Path $_.FullName -ChildPath "$($Address | ConvertTo-FileName).collected.json" }
    $file = $files | Where-Object { Test-Path -LiteralPath $_ } | Select-Object -Last 1
    try { if ($file) { (Get-Content -LiteralPath $file -Raw -Encoding UTF8 | ConvertFrom-Json).nodes.Name } }
    catch { Write-Line "Warning: $file was not read. $_" }
}

function Write-Visit($Visit) {
    $name = $Visit.Address
    if ($Visit.Failure) { Write-Line "Not read: $name. $($Visit.Failure.Text)" }
    elseif ($Visit.IsCollected) { Write-Line "Read: $name, with its cluster" }
    elseif (-not $Visit.HasReplicas) { Write-Line "Not read: $name. $($Visit.Gap)" }
    elseif ($Visit.Gap) { Write-Line "Partly read: $name. $($Visit.Gap)" }
    elseif ($Visit.Seconds -ge 60) { Write-Line "Read: $name, in $($Visit.Seconds) s" }
    else { Write-Line "Read: $name" }
    if ($Visit.HasReplicas -and $Visit.Session.is_clustered -eq '1' -and -not $Visit.IsCollected) {
        Write-Line "Note: $name is a failover cluster instance. To check its nodes and disks too, list it, and give the account PowerShell remoting and administrator rights on each node."
    }
}

# Asks the listed servers, and then each instance that they list. Returns the visits, and the names of what is missing.
function Read-AllServer([string[]]$Listed, [string[]]$Excluded, $Known) {
    $waiting = @($Listed | ForEach-Object { @{ Address = $_; IsListed = $true } })
    $visits = @(); $missing = @()
    $byAddress = @{}; $byInstance = @{}; $queued = @{}
    for ($at = 0; $at -lt $waiting.Count; $at++) {
        $next = $waiting[$at]
        $name = $next.Address
        # Clusters in different domains can have instances of the same name.
        $isOwn = { -not $_.Cluster -or -not $next.Cluster -or $_.Cluster -eq $next.Cluster }
        if (-not $next.IsListed) {
            if ($byInstance[$name] | Where-Object $isOwn) { continue }
            if ($Excluded -contains $name) { Write-Line "Not checked: $name. servers.txt excludes it."; continue }
        }
        if (-not $byAddress[$name]) {
            $visit = Read-Server $name
            if ($next.IsListed -and $visit.Session.is_clustered -eq '1' -and -not ($visit.Failure -or $visit.Gap)) { Add-Collection $visit $visit.Session.node }
            elseif ($next.IsListed -and -not $visit.Session) {
                foreach ($node in Get-EarlierNode $name) { if (-not $visit.IsCollected) { Add-Collection $visit $node } }
            }
            Write-Visit $visit
            $visits += $visit
            $byAddress[$name] = $visit
            if ($visit.HasReplicas -and $visit.Gap) { $missing += "a part of the query on $name" }
            elseif ($visit.Failure -or $visit.Gap) { $missing += $name }
            $names = if ($visit.Rows) { $visit.Names } else { $name | ConvertTo-InstanceName }
            foreach ($instance in $names) { $byInstance[$instance] += @($visit) }
            $others = $visit.Others
            if ($next.IsListed -and -not $visit.ListsAll) { $others += @(Get-Column ($Known | Where-Object { $_.Server -eq $name }) Replica) }
            foreach ($other in $others | Where-Object { -not $queued["$($visit.Cluster)/$_"] }) {
                $queued["$($visit.Cluster)/$other"] = $true
                $waiting += @{ Address = $other; Cluster = $visit.Cluster }
            }
        }
        if (-not $next.IsListed -and $missing -notcontains $name -and -not ($byInstance[$name] | Where-Object $isOwn)) {
            Write-Line "Not read: $name of the cluster $($next.Cluster). That name leads to another instance, so list this one with its full address."
            $missing += $name
        }
    }
    $inClusters = @($visits | Where-Object { $_.ListsAll } | ForEach-Object { $_.Others })
    foreach ($visit in $visits | Where-Object { $_.IsIsolated -and $inClusters -notcontains $_.Others[0] }) {
        Write-Line "Not read: the cluster of $($visit.Address). Its node has no quorum, so it lists only itself. Check the Cluster service there, and list a second instance."
        $missing += "the cluster of $($visit.Address)"
    }
    @{ Visits = $visits; Missing = $missing }
}

# Saves the rows of one server, or its error. The last row tells callboard how they were read.
function Save-Visit($Visit, [string[]]$Excluded, [string]$Folder) {
    $name = $Visit.Address | ConvertTo-FileName
    while (Test-Path -LiteralPath "$Folder/$name.result.txt") { $name += '_' }
    $last = [ordered]@{
        weekly_address = $Visit.Address
        seconds = "$($Visit.Seconds)"
        error_number = "$($Visit.Failure.Number)"
        interruption = "$($Visit.Interruption)"
        excluded = @($Visit.Others | Where-Object { $Excluded -contains $_ }) -join ' '
    }
    foreach ($column in 'login_name', 'own_logins', 'sees_definitions', 'opens_databases') { $last[$column] = "$($Visit.Session.$column)" }
    if ($Visit.Failure) { $lines = "weekly.ps1: $($Visit.Failure.Text)", '', (ConvertTo-Json -InputObject $last -Compress) }
    else { $lines = '[', (($Visit.Rows + $last | ForEach-Object { ConvertTo-Json -InputObject $_ -Compress }) -join ",`r`n"), ']' }
    Set-Content -LiteralPath "$Folder/$name.result.txt" -Value $lines -Encoding UTF8
}

#---- The report ---------------------------------------------------------------------------------------------
function Invoke-Callboard([string]$Path, [string[]]$Arguments) {
    # With Stop, Windows PowerShell takes a program's notes on standard error for a failure.
    $ErrorActionPreference = 'Continue'
    # PowerShell decodes the output in the code page of the console. Without a console, that cannot be set.
    $encoding = [Console]::OutputEncoding
    try { [Console]::OutputEncoding = New-Object -TypeName Text.UTF8Encoding } catch { $encoding = $null }
    try { $lines = @(& $Path @Arguments 2>&1 | ForEach-Object { "$_" }) }
    finally { if ($encoding) { [Console]::OutputEncoding = $encoding } }
    @{ Lines = $lines; Exit = $LASTEXITCODE }
}

# Compares with the newest earlier report that can be read.
function Invoke-Report([string]$Path, [string]$Results, [string]$Today, [string[]]$Retired) {
    $arguments = 'report', $Results, '--fail-on', ($FailOn -join ',')
    $reports = Get-DatedItem | Where-Object { $_.Extension -eq '.json' -and $_.BaseName -lt $Today } | Sort-Object -Property Name -Descending
    foreach ($earlier in $reports) {
        $run = Invoke-Callboard $Path ($arguments + '--since' + $earlier.Name + @($Retired | ForEach-Object { "--retire=$_" }))
        if ($run.Exit -ne 2 -or -not ($run.Lines -like "error: *$($earlier.Name)*")) { return $run }
        Write-Line "Warning: $($earlier.Name) is damaged or cannot be opened, so this run is not compared with it."
    }
    Invoke-Callboard $Path $arguments
}

$exit = 2
Push-Location
try {
    if ($ExecutionContext.SessionState.LanguageMode -ne 'FullLanguage') {
        throw 'Constrained Language Mode forbids connections to SQL Server. Sign this script, or run the query of "callboard import --query" with sqlcmd.'
    }
    $callboard = Find-Program
    if (-not $callboard) { throw 'Put callboard.exe beside this script, or name it with -Program.' }
    Set-Location -LiteralPath $PSScriptRoot
    $file = Read-ServerFile
    $listed = @(if ($Server) { Split-ServerList $Server } else { $file.Servers | Where-Object { $file.Excluded -notcontains ($_ | ConvertTo-InstanceName) } })
    if (-not $listed) { throw 'Name an instance with -Server, or list one of each cluster in servers.txt.' }
    # This format is the same in every calendar.
    $today = (Get-Date -Format s) -replace 'T.*'
    $results = $today
    $subfolder = Select-HistoryFolder $listed $file.Servers
    if ($subfolder) {
        Set-Location -LiteralPath (New-Item -ItemType Directory -Path $subfolder -Force).FullName
        # The commands that the report prints must work from anywhere.
        $results = Join-Path -Path $PWD.ProviderPath -ChildPath $today
    }

    $known = @(Read-KnownReplica)
    $null = New-Item -ItemType Directory -Path $today -Force
    Get-ChildItem -LiteralPath $today | Where-Object { $_.Name -match $OwnResult } | Remove-Item
    # For each node that the collector has tried: why it failed, or nothing.
    $Collected = @{}
    $found = Read-AllServer $listed $file.Excluded $known
    foreach ($visit in $found.Visits | Where-Object { -not $_.IsCollected }) { Save-Visit $visit $file.Excluded $today }
    Save-KnownReplica $known $found.Visits

    $report = Invoke-Report $callboard $results $today $file.Retired
    $report.Lines
    if ($report.Exit -in 0, 1) { $exit = $report.Exit }
    if ($subfolder) { "The files of this run are in $($PWD.ProviderPath)" }
    if ($found.Missing) {
        "No result from $($found.Missing -join '; ' -replace '\p{C}', '?')."
        if ($exit -ne 2) { 'To leave out an instance of another team, add "exclude NAME" to servers.txt.' }
        if ($exit -eq 0) { $exit = 1 }
    }
}
catch { "No report. $_" }
finally { Pop-Location }
exit $exit
