# ---- SQL Server --------------------------------------------------------------
# With the client that Windows has on board, as the account that runs this script.

$SqlRights = @{}         # for each instance that has answered, what the account may do there
$SqlProblems = @{}       # for each other one, why not
$SqlSilent = @()         # instances that are not tried again until time has passed
$SqlHints = @()          # queries for you, where the script could not run them

function Invoke-Sql([string]$Server, [string]$Text, [switch]$IsStatement) {
    $builder = New-Object System.Data.SqlClient.SqlConnectionStringBuilder
    $builder['Data Source'] = $Server
    $builder['Initial Catalog'] = 'master'      # A statement about an availability group runs nowhere else.
    $builder['Integrated Security'] = $true
    $builder['Pooling'] = $false                # A failover would break a kept connection.
    $builder['Application Name'] = 'callboard apply.ps1'
    if ($Plan.Instances | Where-Object { $_.Clustered -and (Test-Same $_.Name $Server) }) { $builder['MultiSubnetFailover'] = $true }
    $connection = New-Object System.Data.SqlClient.SqlConnection $builder.ToString()
    try {
        if ($env:CALLBOARD_CLUSTER -and $connection.GetType().Assembly.FullName -like 'System.Data*') {
            throw 'The cluster is simulated (CALLBOARD_CLUSTER), but the SQL client is real, so it is not used. Write the module again.'
        }
        $connection.Open()
        $command = $connection.CreateCommand()
        $command.CommandText = $Text
        if ($IsStatement) { $command.CommandTimeout = 0; $null = $command.ExecuteNonQuery(); return }
        $table = New-Object System.Data.DataTable
        $null = (New-Object System.Data.SqlClient.SqlDataAdapter $command).Fill($table)
        $table.Rows
    }
    finally { $connection.Dispose() }
}

function Test-Instance([string]$Server) {
    # Without the right to view definitions, SQL Server answers with no rows and no error. So that is asked first.
    if ($SqlRights[$Server]) { return $true }
    if ($SqlSilent -contains $Server) { return $false }
    try {
        $rights = Invoke-Sql $Server "SELECT HAS_PERMS_BY_NAME(NULL, NULL, 'VIEW ANY DEFINITION') AS definitions, HAS_PERMS_BY_NAME(NULL, NULL, 'VIEW SERVER STATE') AS states, HAS_PERMS_BY_NAME(NULL, NULL, 'ALTER ANY AVAILABILITY GROUP') AS alters, IS_SRVROLEMEMBER('sysadmin') AS administers"
        if ("$($rights.definitions)$($rights.states)" -ne '11') { throw 'This account needs VIEW ANY DEFINITION and VIEW SERVER STATE.' }
        $SqlRights[$Server] = $rights
        $SqlProblems.Remove($Server)
    }
    catch { $script:SqlSilent += $Server; $SqlProblems[$Server] = $_.Exception.GetBaseException().Message }
    [bool]$SqlRights[$Server]
}

function Get-SqlRow([string]$Server, [string]$Query) {
    # Nothing if the instance does not answer, else a list, which may be empty.
    if (-not (Test-Instance $Server)) { return }
    try { , @(Invoke-Sql $Server $Query) }
    catch { $SqlRights.Remove($Server); $SqlProblems[$Server] = $_.Exception.GetBaseException().Message }
}

function Find-MissingRight($Action) {
    $rights = $SqlRights[$Action.Server]
    if ("$($rights.administers)" -eq '1') { return }
    if ($Action.Statement -match '^(CREATE|GRANT|REVOKE) |\] ADD LISTENER ') { 'the role sysadmin' }
    elseif ("$($rights.alters)" -ne '1') { 'ALTER ANY AVAILABILITY GROUP' }
}

function Assert-Connection {
    # Before the first change. Without -RunSql, the last message names the instances that do not answer.
    $expected = @($Plan.Instances | Where-Object { $_.RunsAtStart } | ForEach-Object { $_.Name })
    $answering = @($Plan.Instances | ForEach-Object { $_.Name } | Where-Object { Test-Instance $_ })
    if (-not $RunSql) { return }
    $advice = 'Correct that, or run this file without -RunSql: then it asks you for what it cannot do.'
    $silent = @($expected | Where-Object { $answering -notcontains $_ })
    if ($silent) { Stop-Run 2 "-RunSql needs a connection to $($silent -join ', '). $advice" }
    foreach ($action in $Changes | ForEach-Object { $_.Sql; $_.UndoSql } | Where-Object { $_.Statement -and $answering -contains $_.Server }) {
        $right = Find-MissingRight $action
        if ($right) { Stop-Run 2 "For -RunSql, this account needs $right on $($action.Server). $advice" }
    }
}

function Read-Sql([string[]]$Servers, [string]$Query) {
    # An instance that is not yet in the group, or no longer, has no rows. So the others are asked too.
    $hasAnswer = $false
    foreach ($server in $Servers) {
        $rows = Get-SqlRow $server $Query
        if ($null -eq $rows) { continue }
        $hasAnswer = $true
        $text = Join-Sorted @($rows | ForEach-Object { if ($_[0] -is [bool]) { [int]$_[0] } else { "$($_[0])" } } | Select-Object -Unique)
        if ($text) { return $text }
    }
    if (-not $hasAnswer) { throw 'SQL Server does not answer.' }
}

function Invoke-Statement($Action) {
    # True once the statement has had its effect. False if it is left to you.
    $holds = if ($Action.What) { Test-Effect $Action } else { $false }
    if ($holds -ne $false) { return [bool]$holds }
    if (-not $Action.Statement -or -not (Test-Instance $Action.Server)) { return $false }
    Say "          On $($Action.Server): $($Action.Statement)"
    for ($waited = 0; ; $waited += Wait-Moment $waited "$($Action.Server) is not ready") {
        $failure = $null
        try { Invoke-Sql $Action.Server $Action.Statement -IsStatement } catch { $failure = $_.Exception.GetBaseException() }
        # Another action is running, or a replica or its node is not ready yet.
        if ($failure.Number -notin 35220, 41138, 41142, 41165 -or $waited -ge 120) { break }
    }
    if ($failure) {
        # SQL Server decides whether it worked: an answer can get lost after the change was made.
        $worked = if ($Action.What) { Test-Effect $Action } else { $Change.Read -and (Test-Same (Read-Setting $Change) $To) }
        if ($worked) { return $true }
        Stop-Run 1 "$($Action.Server) refuses the statement with error $($failure.Number): $($failure.Message) The statement: $($Action.Statement);"
    }
    for ($waited = 0; $Action.What -and -not (Test-Effect $Action); $waited += Wait-Moment $waited $Action.What) {
        if ($waited -ge 60 * $WaitMinutes) { Stop-Run 1 "The statement ran, but $($Action.What) is not $($Action.Is) after $WaitMinutes min." }
    }
    $true
}

function Wait-Moment([int]$Waited, [string]$Subject) {
    # Sleeps the longer the longer it has waited, and returns the seconds.
    $seconds = [Math]::Min(60, [Math]::Max(2, $Waited))
    if ($Waited -eq 0 -or $Waited % 300 + $seconds -ge 300) { Say "          $(Get-Date -Format 'HH:mm:ss')  Waiting: $Subject. Ctrl-C is safe." }
    Start-Sleep -Seconds $seconds
    $script:SqlSilent = @()
    $seconds
}

# ---- The health of replicas --------------------------------------------------

function Get-ReplicaRow([string]$Name) {
    # Only the primary knows the state of the others. No rows: every instance answers, and none is the primary.
    $group = $Plan.Groups | Where-Object { Test-Same $_.Name $Name }
    $isSilent = $false
    foreach ($server in @($group.Primary) + $group.Servers | Where-Object { $_ } | Select-Object -Unique) {
        $rows = Get-SqlRow $server $group.Query
        if ($null -eq $rows) { $isSilent = $true }
        elseif ($rows | Where-Object { "$($_.is_local) $($_.role_desc)" -eq 'True PRIMARY' }) { $group.Primary = $server; return $rows }
    }
    if (-not $isSilent) { return }
    $script:SqlHints += "  On the primary of $($group.Name), every row must be joined and not suspended:  $($group.Query);"
    throw 'The primary does not answer.'
}

function Read-Replica([string]$Group, [string]$Replica, [string]$Node, [string]$Service, [string]$Resource) {
    # Windows is asked first: it needs no login, and the primary notices a stopped instance only after a timeout.
    $isStopped = if ($Resource) { (Read-State $Resource) -ne 'Online' } else { try { (Find-Service $Node $Service).State -eq 'Stopped' } catch { $false } }
    if ($isStopped) { return "stopped: SQL Server does not run ($Resource$Service)" }
    $all = @(Get-ReplicaRow $Group)
    if (-not $all) { return 'without a primary' }
    $rows = @($all | Where-Object { Test-Same $_.replica_server_name $Replica })
    if (-not $rows) { return }
    if ("$($rows[0].role_desc)" -eq 'PRIMARY') { return 'PRIMARY' }
    if ("$($rows[0].connected_state_desc)" -ne 'CONNECTED') { return 'DISCONNECTED' }
    if ($Planned -contains 'PRIMARY') { return 'a secondary' }
    $suspended = @($rows | Where-Object { "$($_.is_suspended)" -eq 'True' })
    if ($suspended) { return "suspended in $($suspended[0].database_name)" }
    $behind = @(foreach ($row in $rows | Where-Object { "$($_.database_name)" }) {
            $state = "$($row.synchronization_state_desc)" -replace '^$', 'NOT SYNCHRONIZING'
            if ($state -eq 'SYNCHRONIZED' -and "$($row.is_failover_ready)" -ne 'True') { $state = 'SYNCHRONIZING' }
            if ("$($row.is_database_joined)" -ne 'True') { "not joined in $($row.database_name)" }
            elseif ($state -ne 'SYNCHRONIZED' -and $Planned -notcontains $state) { "$state in $($row.database_name)" }
        })
    if ($behind) { $behind[0] } else { $Planned }
}

function Read-Fact($Fact) { try { Read-Setting $Fact } catch { if ($Result.exit) { throw } } }

function Assert-SqlFact($Facts, [string]$When) {
    # Waits for conditions in SQL Server, and asks for those that it cannot read.
    $waited = 0
    do {
        $unread = @(); $wrong = @(); $awaited = $null
        foreach ($fact in $Facts) {
            $now = Read-Fact $fact
            if (-not $now) { $unread += $fact }
            elseif (-not (Test-Same $now $fact.Is)) { $wrong += [ordered]@{ setting = $fact.What; expected = $fact.Is; found = $now }; $awaited = $fact; $was = $now }
        }
        # A replica that is catching up gets time. An instance that does not start needs a person.
        $isStuck = $wrong | Where-Object { $_.found -cnotmatch '^(not joined|[A-Z ]+) in ' }
        $minutes = if ($isStuck) { [Math]::Min(5, $WaitMinutes) } else { $WaitMinutes }
        $goesOn = $wrong -and -not $Preview -and $waited -lt 60 * $minutes
        # One is watched until it changes, and then all are read again.
        while ($goesOn -and $waited -lt 60 * $minutes) {
            $waited += Wait-Moment $waited "$($awaited.What) is $was"
            if ((Read-Fact $awaited) -ne $was) { break }
        }
    } while ($goesOn)
    $Result.differences = $wrong
    if ($wrong -and ($Preview -or $When -eq 'start')) { Stop-Run 3 'SQL Server is not as it was rehearsed.' }
    if ($wrong) { Stop-Run 1 "SQL Server is not as it was rehearsed $When, and $minutes min of waiting did not change that." }
    if ($unread -and $When -ne 'start') { Confirm-Fact $unread $When }
}

function Confirm-Fact($Facts, [string]$When) {
    $Result.unverified += $Facts | ForEach-Object { $_.What }
    # Your word holds until a step disturbs the replicas again.
    $new = @($Facts | Where-Object { $Undo -or $When -like 'after *' -or $Confirmed -notcontains $_.Ask })
    if ($new -and -not $Preview -and -not $Marks["check $When"]) {
        $script:Details = $SqlHints | Select-Object -Unique
        Request-Confirmation "check $When" (@($new | ForEach-Object { $_.Ask }) -join ' ')
        $script:Confirmed += $new | ForEach-Object { $_.Ask }
    }
    $Marks["check $When"] = 'done'
    Save-Mark
}

function Get-SqlNote {
    $Result.unverified = @($Result.unverified | Select-Object -Unique)
    if ($Result.unverified -and $Result.exit -eq 0) { "Not verified by the script: $($Result.unverified -join '; ')." }
    $SqlProblems.Keys | Sort-Object | ForEach-Object { "Cannot read SQL Server on ${_}: $($SqlProblems[$_])" }
}

