# ---- SQL Server --------------------------------------------------------------
# With the SQL client that comes with Windows, as the account that runs this script.
# Queries are sent in every run, also with -WhatIf. They change nothing.

$Sql = @{
    IsSysadmin = @{}       # for each instance that has answered, whether the account is
    Problems   = @{}       # for each other one, its error
    Silent     = @()       # instances that are not tried again until time has passed
    Hints      = @()       # queries for you, where the script could not run them
    IsEnding   = $false    # true during the final checks
    Unhealthy  = [ordered]@{}      # the faults of replicas for which no step had to wait
}
$QuerySeconds = 600        # the views of replicas are slow where there are many databases
$ConfirmationMinutes = 15  # how long a check of a replica stays valid
$StuckMinutes = if ($WaitMinutes -lt 5) { $WaitMinutes } else { 5 }    # the longest wait for something that makes no progress

function Invoke-Sql([string]$Server, [string]$Text, [switch]$IsStatement) {
    $builder = New-Object System.Data.SqlClient.SqlConnectionStringBuilder
    $builder['Data Source'] = $Server
    $builder['Initial Catalog'] = 'master'      # A statement about an availability group runs nowhere else.
    $builder['Integrated Security'] = $true
    $builder['Encrypt'] = $true
    $builder['TrustServerCertificate'] = $true  # An instance has a self-signed certificate by default.
    $builder['Pooling'] = $false                # A failover would break a kept connection.
    $builder['Application Name'] = 'callboard apply.ps1'
    if ($Plan.Instances | Where-Object { $_.Clustered -and (Test-Same $_.Name $Server) }) { $builder['MultiSubnetFailover'] = $true }
    $connection = New-Object System.Data.SqlClient.SqlConnection $builder.ToString()
    try {
        if ($env:CALLBOARD_CLUSTER -and $connection.GetType().Assembly.FullName -like 'System.Data*') {
            throw 'The cluster is a mock (CALLBOARD_CLUSTER), but the SQL client is real, so it is not used. Write the module again.'
        }
        $connection.Open()
        $command = $connection.CreateCommand()
        $command.CommandText = $Text
        if ($IsStatement) { $command.CommandTimeout = 0; $null = $command.ExecuteNonQuery(); return }
        $command.CommandTimeout = $QuerySeconds
        $table = New-Object System.Data.DataTable
        $null = (New-Object System.Data.SqlClient.SqlDataAdapter $command).Fill($table)
        $table.Rows
    }
    finally { $connection.Dispose() }
}

function Get-SqlError([Exception]$Exception) {
    # PowerShell wraps the SqlException, and that may wrap an error of Windows which says little.
    for ($inner = $Exception; $inner; $inner = $inner.InnerException) {
        if ($inner.GetType().Name -eq 'SqlException') { return @{ Number = $inner.Number; Text = "error $($inner.Number): $($inner.Message)" } }
    }
    @{ Text = $Exception.GetBaseException().Message }
}

function Test-Instance([string]$Server) {
    # Without the right to view definitions, SQL Server answers with no rows and no error. So that is asked first.
    if ($Sql.IsSysadmin.ContainsKey($Server)) { return $true }
    if ($Sql.Silent -contains $Server) { return $false }
    try {
        $has = Invoke-Sql $Server "SELECT HAS_PERMS_BY_NAME(NULL, NULL, 'VIEW ANY DEFINITION') AS definitions, HAS_PERMS_BY_NAME(NULL, NULL, 'VIEW SERVER STATE') AS states, IS_SRVROLEMEMBER('sysadmin') AS administers"
        if ("$($has.definitions)$($has.states)" -eq '11') {
            $Sql.IsSysadmin[$Server] = "$($has.administers)" -eq '1'
            $Sql.Problems.Remove($Server)
            return $true
        }
        $problem = @{ IsRefusal = $true; Text = 'This account needs VIEW ANY DEFINITION and VIEW SERVER STATE.' }
    }
    catch {
        $problem = Get-SqlError $_.Exception
        $problem.IsRefusal = $problem.Number -eq 18456      # Login failed.
    }
    $Sql.Problems[$Server] = $problem
    $Sql.Silent += $Server
    $false
}

function Get-SqlRow([string]$Server, [string]$Query) {
    # Nothing if the instance does not answer, else a list, which may be empty.
    if (-not (Test-Instance $Server)) { return }
    try { , @(Invoke-Sql $Server $Query) }
    catch { $Sql.IsSysadmin.Remove($Server); $Sql.Problems[$Server] = Get-SqlError $_.Exception }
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

function Get-TargetRow([string]$Server, [string]$Query) {
    # For the checks of a target, which share their readings. Throws if the query is refused.
    $key = "$Server $Query"
    if (-not $Run.Readings.ContainsKey($key)) {
        if (-not (Test-Instance $Server)) { throw "SQL Server on $Server cannot be read." }
        try { $Run.Readings[$key] = @(Invoke-Sql $Server $Query) } catch { throw "On ${Server}: $((Get-SqlError $_.Exception).Text)" }
    }
    $Run.Readings[$key]
}

function Format-SqlName([string]$Name) { "[$($Name.Replace(']', ']]'))]" }

function Format-SqlText([string]$Text) { "N'$($Text.Replace("'", "''"))'" }

function Assert-NoRunSql {
    if (-not $RunSql) { return }
    $script:Switches = @($Switches) -ne '-RunSql'      # for the command in the last message
    Stop-Run 2 'This plan was approved without its T-SQL statements. Run it without -RunSql, or make a new plan.'
}

function Assert-SqlAccess([switch]$IsStart) {
    # Before the first change of a run, -RunSql checks the rights for all steps and for their rollback.
    # Without -RunSql, the last message only names the instances that do not answer.
    if (-not $RunSql -and -not $IsStart) { return }
    $answering = @($Plan.Instances | Where-Object { $_ -and (Test-Instance $_.Name) })
    if (-not $RunSql) { return }
    $advice = 'Correct that, or run this file without -RunSql: it then prints the statements for you to run.'
    # An instance may be down later in the plan, or until the plan starts it. One that refuses the account stays so.
    $missing = @($Plan.Instances | Where-Object { $_ -and $answering -notcontains $_ -and ($_.RunsAtStart -or $Sql.Problems[$_.Name].IsRefusal) })
    if ($IsStart -and $missing) { Stop-Run 2 "-RunSql needs a connection to $($missing.Name -join ', '). $advice" }
    $lacks = foreach ($instance in $answering | Where-Object { -not $Sql.IsSysadmin[$_.Name] }) {
        $needed = $instance.Rights | Where-Object { $_ -and ($_.ForUndo -or -not $Undo) }
        $names = foreach ($right in $needed) {
            # A right in a database has no answer while the database is missing, restoring or not readable.
            $answer = Read-Sql $instance.Name $right.Query
            if (-not $answer) { $Run.Notes += "Not checked in advance: whether this account has $($right.Name) on $($instance.Name)." }
            elseif ($answer -ne '1') { $right.Name }
        }
        if ($names) { "$($names -join ' and ') on $($instance.Name)" }
    }
    if ($lacks) { Stop-Run 2 "For -RunSql and its rollback, this account needs $($lacks -join '; '). $advice" }
}

# ---- Statements --------------------------------------------------------------

function Get-Statement($Action) {
    # A plan names a built-in login in English, and an endpoint as Management Studio does. The instance may not.
    $name = if ($Action.Login) { Read-IfPossible $Action.Login }
    if (-not $name -or $name -eq 'none') { return $Action.Statement }
    $Action.Statement.Replace("[$($Action.Login.Is)]", (Format-SqlName $name))
}

function Invoke-Statement($Change, $Way, $Action) {
    # True once the action has had its effect. False if it is left to you: it has no statement, or cannot be checked.
    if ($Action.What) {
        $hasEffect = Test-Effect $Change $Action
        if ($null -eq $hasEffect) { return $false }
        if ($hasEffect) { return $true }
    }
    if (-not $Action.Statement -or -not (Test-Instance $Action.Server)) { return $false }
    Wait-Prerequisite $Action
    $statement = Get-Statement $Action
    Say "          On $($Action.Server): $statement"
    Register-Command
    # The node is not in the cluster yet, the primary is not connected, another action runs, or the replica is not ready.
    $passingErrors = 35220, 35250, 41138, 41165, 41142
    for ($waited = 0; ; $waited += Wait-Moment $waited "$($Action.Server) is not ready") {
        $failure = $null
        try { Invoke-Sql $Action.Server $statement -IsStatement } catch { $failure = Get-SqlError $_.Exception }
        Write-Log "SQL Server answered: $(if ($failure) { $failure.Text } else { 'no error' })"
        if ($failure.Number -notin $passingErrors -or $waited -ge 120) { break }
    }
    if ($failure) {
        # SQL Server decides whether it worked: an answer can get lost after the change was made.
        $hasWorked = if ($Action.What) { Test-Effect $Change $Action } else { Test-Shown $Change $Way }
        if (-not $hasWorked) { Stop-Run 1 "The statement failed on $($Action.Server) with $($failure.Text) The statement: $statement;" }
    }
    $Result.changed = $true
    if ($Action.What -and -not (Wait-Effect $Change $Action (60 * $WaitMinutes))) {
        Stop-Run 1 "The statement ran, but $($Action.What) is not $($Action.Is) after $WaitMinutes min."
    }
    $true
}

function Wait-Prerequisite($Action) {
    $fact = $Action.Awaits
    if (-not $fact) { return }
    for ($waited = 0; ; $waited += Wait-Moment $waited $fact.What) {
        $now = Read-IfPossible $fact
        if (-not $now -or $now -eq $fact.Is) { return }
        if ($waited -ge 60 * $StuckMinutes) {
            Stop-Run 1 "$($fact.What) is not $($fact.Is) after $StuckMinutes min. Check the endpoints, CONNECT on them, and the firewall."
        }
    }
}

function Wait-Effect($Change, $Action, [int]$Seconds) {
    # False if the time is up. Seeding is tried again by itself at first, so only a failure that lasts ends the run.
    for ($waited = 0; -not (Test-Effect $Change $Action); $waited += Wait-Moment $waited $Action.What) {
        $failure = if ($Action.StartsSeeding -and $waited -ge 60 * $StuckMinutes) { Read-SeedingFailure $Action.StartsSeeding $Action.Server }
        if ($failure) { Stop-Run 1 "The databases do not reach $($Action.Server): $failure." }
        if ($waited -ge $Seconds) { return $false }
    }
    $true
}

function Wait-Moment([int]$Waited, [string]$Subject) {
    # Sleeps the longer the longer it has waited, and returns the seconds. It speaks every 5 minutes.
    $seconds = [Math]::Min(60, [Math]::Max(2, $Waited))
    if ($Waited -eq 0 -or $Waited % 300 + $seconds -ge 300) { Say "          $(Get-Date -Format 'HH:mm:ss')  Waiting: $Subject. Ctrl-C is safe." }
    Start-Sleep -Seconds $seconds
    $Sql.Silent = @()
    $seconds
}

# ---- The health of replicas --------------------------------------------------
# These readers answer with a State in words, with IsMoving if time alone will change it, and with IsFinal if it never will.
# IsStuck: only a person can change it, as Fix and Command say.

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
    $Sql.Hints += "  On the primary of $($group.Name), every row must be joined and not suspended:  $($group.Query);"
    throw 'The primary does not answer.'
}

function Read-Replica([string]$Group, [string]$Replica, [string]$Expected, [string]$Node, [string]$Service, [string]$Resource, [switch]$AnyPrimary) {
    # Windows is asked first: it needs no login, and the primary notices a stopped instance only after a timeout.
    if ($Node -and (Test-NodeDown $Node)) { return @{ State = "stopped: $Node is down"; IsDown = $true } }
    if ($Deviations.MovedGroups -contains $Group) { $AnyPrimary = $true }
    $engine = if (-not $Resource) { try { Find-Service $Node $Service } catch { $null } }
    if ($engine.State -eq 'Stopped' -or ($Resource -and (Read-State $Resource) -ne 'Online')) {
        $isDisabled = $engine.StartMode -eq 'Disabled'
        $fix = if ($isDisabled) { "set the startup type of $Service on $Node to Automatic, and start it" } else { "start SQL Server on $Replica. If that fails, its error log says why" }
        return @{ State = "stopped: SQL Server is not running ($Resource$Service)"; IsStuck = $isDisabled; Fix = $fix }
    }
    $all = @(Get-ReplicaRow $Group)
    if (-not $all) { return @{ State = 'without a primary' } }
    $rows = @($all | Where-Object { Test-Same $_.replica_server_name $Replica })
    if (-not $rows) { return @{ State = 'none' } }
    $copies = @($rows | Where-Object { "$($_.database_name)" })
    if ("$($rows[0].role_desc)" -eq 'PRIMARY') {
        $now = Get-PrimaryState $copies
        if ($AnyPrimary -and $now.State -eq 'PRIMARY') { $now.State = $Expected }
        return $now
    }
    $originals = @($all | Where-Object { "$($_.role_desc)" -eq 'PRIMARY' })
    $primary = $originals[0].replica_server_name
    if ("$($rows[0].connected_state_desc)" -ne 'CONNECTED') { return Get-Disconnection $Replica, $primary }
    if ($Expected -eq 'PRIMARY' -and -not $AnyPrimary) { return @{ State = 'a secondary' } }
    $unjoined = @($copies | Where-Object { "$($_.is_database_joined)" -ne 'True' })
    $failure = if ($unjoined) { Read-SeedingFailure $Group $Replica }
    if ($failure) { return @{ State = $failure } }
    $asynchronous = @($rows[0], $originals[0] | Where-Object { $_.availability_mode_desc -eq 'ASYNCHRONOUS_COMMIT' } | ForEach-Object { $_.replica_server_name })
    # After a failover, the modes of the new primary decide how far a secondary can get.
    $goal = if ($Expected -eq 'PRIMARY' -or ($AnyPrimary -and $asynchronous -contains $primary)) { 'SYNCHRONIZING' } else { $Expected }
    $now = Get-SecondaryState $copies $goal
    if ($now.State -eq $goal) { return @{ State = $Expected } }
    $cause = Find-Standstill $Group $primary ($originals + $copies) $(if ($goal -eq 'SYNCHRONIZED') { $asynchronous })
    if ($cause) { $cause + @{ State = $now.State; IsStuck = $true } } else { $now }
}

function Get-Disconnection([string[]]$Servers) {
    foreach ($server in $Servers) {
        $endpoint = try { Invoke-Sql $server "SELECT name FROM sys.database_mirroring_endpoints WHERE state_desc <> 'STARTED'" } catch { $null }
        if ($null -eq $endpoint) { continue }
        $command = "On ${server}:  ALTER ENDPOINT $(Format-SqlName $endpoint.name) STATE = STARTED;"
        return @{ State = 'DISCONNECTED'; IsStuck = $true; Fix = "start the endpoint of $server"; Command = $command }
    }
    @{ State = 'DISCONNECTED'; Fix = "check that $($Servers -join ' and ') run, and have CONNECT on each other's endpoint, valid certificates and an open port" }
}

function Find-Standstill([string]$Group, [string]$Primary, [object[]]$Copies, [string[]]$Asynchronous) {
    # The fix for a secondary that would never catch up by itself.
    foreach ($copy in $Copies) {
        $server, $database = $copy.replica_server_name, "$($copy.database_name)"
        $alter = "On ${server}:  ALTER DATABASE $(Format-SqlName $database) SET HADR"
        if ("$($copy.is_suspended)" -eq 'True') {
            return @{ Fix = "find out why $database is suspended on $server, and resume it"; Command = "$alter RESUME;" }
        }
        if ("$($copy.is_database_joined)" -ne 'True' -and $server -ne $Primary -and -not (Test-Seeding $Group $Primary $database)) {
            $fix = "join $database on $server. If its copy there is missing or too old, first restore it WITH NORECOVERY"
            return @{ Fix = $fix; Command = "$alter AVAILABILITY GROUP = $(Format-SqlName $Group);" }
        }
    }
    foreach ($server in $Asynchronous | Where-Object { $_ }) {
        $statement = "ALTER AVAILABILITY GROUP $(Format-SqlName $Group) MODIFY REPLICA ON $(Format-SqlText $server) WITH (AVAILABILITY_MODE = SYNCHRONOUS_COMMIT)"
        return @{ Fix = "set $server to synchronous commit"; Command = "On ${Primary}:  $statement;" }
    }
}

function Test-Seeding([string]$Group, [string]$Primary, [string]$Database) {
    # The seeding that this plan starts may not be listed yet. Before SQL Server 2016, there is no such view.
    if (($Plan.Groups | Where-Object { Test-Same $_.Name $Group }).SeedingQuery) { return $true }
    $query = "SELECT s.current_state FROM sys.dm_hadr_automatic_seeding s JOIN sys.availability_databases_cluster a ON a.group_database_id = s.ag_db_id
        WHERE a.database_name = $(Format-SqlText $Database) AND s.current_state NOT IN ('COMPLETED', 'FAILED')"
    try { @(Invoke-Sql $Primary $query).Count -gt 0 } catch { $false }
}

function Find-SyncFault([string]$Group, [string]$Server) {
    # Why a planned failover to this replica would be refused.
    $query = "SELECT c.database_name FROM sys.dm_hadr_database_replica_cluster_states c JOIN sys.availability_replicas r ON r.replica_id = c.replica_id
        JOIN sys.availability_groups g ON g.group_id = r.group_id
        WHERE g.name = $(Format-SqlText $Group) AND r.replica_server_name = $(Format-SqlText $Server) AND c.is_failover_ready = 0"
    $rows = Get-SqlRow $Server $query
    if ($null -eq $rows -and -not $Sql.Problems[$Server].IsRefusal) { @{ Problem = "SQL Server on $Server does not answer"; Fix = 'start it'; IsUnfit = $true } }
    if ($rows.Count -eq 0) { return }
    $fix = 'resume what is suspended, use synchronous commit there and on the primary, and wait until it is SYNCHRONIZED'
    @{ Problem = "$Server is not synchronized in $($rows.database_name -join ', ')"; Fix = $fix; IsUnfit = $true }
}

function Get-PrimaryState($Copies) {
    # A failover ends before the databases have recovered. A newer version also upgrades them only then.
    foreach ($copy in $Copies) {
        $state = "$($copy.database_state_desc)" -replace '^$', 'RECOVERING'
        if ($state -ne 'ONLINE') { return @{ State = "PRIMARY, but $($copy.database_name) is $state"; IsMoving = $state -eq 'RECOVERING' } }
    }
    if ($Copies | Where-Object { "$($_.recovery_health_desc)" -eq 'ONLINE_IN_PROGRESS' }) { return @{ State = 'PRIMARY, but still recovering'; IsMoving = $true } }
    @{ State = 'PRIMARY' }
}

function Get-SecondaryState($Copies, [string]$Expected) {
    foreach ($copy in $Copies) { if ("$($copy.is_suspended)" -eq 'True') { return @{ State = "suspended in $($copy.database_name)" } } }
    foreach ($copy in $Copies) {
        $state = "$($copy.synchronization_state_desc)" -replace '^$', 'NOT SYNCHRONIZING'
        if ($state -eq 'SYNCHRONIZED' -and "$($copy.is_failover_ready)" -ne 'True') { $state = 'SYNCHRONIZING' }
        if ("$($copy.is_database_joined)" -ne 'True') { $state = 'not joined' }
        if ($state -notin 'SYNCHRONIZED', $Expected) { return @{ State = "$state in $($copy.database_name)"; IsMoving = $true } }
    }
    @{ State = $Expected }
}

function Read-SeedingFailure([string]$Name, [string]$Replica) {
    $group = $Plan.Groups | Where-Object { Test-Same $_.Name $Name }
    if (-not $group.SeedingQuery) { return }
    foreach ($server in @($group.Primary) + $group.Servers | Where-Object { $_ } | Select-Object -Unique) {
        foreach ($row in Get-SqlRow $server $group.SeedingQuery | ForEach-Object { $_ } | Where-Object { Test-Same $_.replica_server_name $Replica }) {
            return "seeding of $($row.database_name) has failed ($($row.failure_state_desc)); see the error log of $Replica, and set its SEEDING_MODE = AUTOMATIC to try again"
        }
    }
}

function Show-LongTransaction([string]$Group) {
    # A failover rolls it back, and can leave the old primary REVERTING for a long time.
    $query = 'SELECT DISTINCT g.name AS group_name, d.name FROM sys.dm_tran_active_transactions a
        JOIN sys.dm_tran_database_transactions t ON t.transaction_id = a.transaction_id
        JOIN sys.databases d ON d.database_id = t.database_id JOIN sys.availability_replicas r ON r.replica_id = d.replica_id
        JOIN sys.availability_groups g ON g.group_id = r.group_id
        WHERE t.database_transaction_state = 4 AND DATEDIFF(minute, a.transaction_begin_time, GETDATE()) >= 10'
    $primary = Get-ReplicaRow $Group | Where-Object { $_.role_desc -eq 'PRIMARY' } | Select-Object -First 1
    if (-not $primary) { return }
    $rows = Get-SqlRow $primary.replica_server_name $query
    foreach ($row in $rows | Where-Object { Test-Same $_.group_name $Group }) {
        $note = "A transaction in $($row.name) has been open for 10 min or more. A failover rolls it back, and delays the way back."
        if ($Run.Notes -notcontains $note) { Say "          $note"; $Run.Notes += $note }
    }
}

function Read-RedoQueue([string]$Group, [string]$Replica, [long]$MaxSeconds) {
    Show-LongTransaction $Group
    $fix = "let $Replica work off its redo queue. A real run waits up to $WaitMinutes min for that"
    foreach ($row in Get-ReplicaRow $Group | Where-Object { Test-Same $_.replica_server_name $Replica }) {
        # Both are in kilobytes, and may be NULL. The rate is 0 until something has been redone.
        $seconds = [long]"0$($row.redo_queue_size)" / [Math]::Max(1024, [long]"0$($row.redo_rate)")
        if ($seconds -gt $MaxSeconds) { return @{ State = "more than $MaxSeconds s in $($row.database_name)"; IsMoving = $true; Fix = $fix } }
    }
    @{ State = 'short' }
}

function Read-CommitBlock([string]$Server, [string[]]$Groups, [int[]]$Limits) {
    # The groups that require more synchronized secondaries than a restart leaves. Before SQL Server 2017 there is no such column.
    $rows = Get-SqlRow $Server 'SELECT * FROM sys.availability_groups'
    if ($null -eq $rows) { $Result.unverified += "Required secondaries on $Server"; return }
    $required = @{}
    foreach ($row in $rows) { $required[$row.name] = [int]"0$($row.required_synchronized_secondaries_to_commit)" }
    $blocked = @(0..($Groups.Count - 1) | Where-Object { $required[$Groups[$_]] -gt $Limits[$_] })
    foreach ($at in $blocked) {
        $statement = "ALTER AVAILABILITY GROUP $(Format-SqlName $Groups[$at]) SET (REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT = $($Limits[$at]))"
        $Run.Details = @($Run.Details) + "Fix:              on its primary, run $statement; or make a new plan."
    }
    Join-Sorted $Groups[$blocked]
}

function Read-Build([string]$Server) { Read-Sql $Server "SELECT CONVERT(nvarchar(128), SERVERPROPERTY('ProductVersion'))" }

function Get-RunningBuild([string]$Server) { try { if ($Server) { Read-Build $Server } } catch { $null } }

function Get-RunningVersion([string]$Server) { [int]"$(Get-RunningBuild $Server)".Split('.')[0] }

function Read-TargetVersion([string]$Replica, [string]$Primary, [string]$Expected) {
    $years = @{ '11' = '2012'; '12' = '2014'; '13' = '2016'; '14' = '2017'; '15' = '2019'; '16' = '2022'; '17' = '2025' }
    $target, $current = foreach ($server in $Replica, $Primary) {
        $major = "$(Read-Build $server)".Split('.')[0]
        if ($years[$major]) { $years[$major] } else { "version $major" }
    }
    @{ State = Compare-Version $target $current $Primary $Expected; IsFinal = $true }
}

function Read-Health($Fact) { try { & $Fact.Read } catch { if ($Result.exit) { throw } } }

function Get-GracePeriod([hashtable]$Now, [bool]$IsResult) {
    # The seconds before a replica that takes no part gets its warning. It needs a moment to follow a new primary.
    if ($Now.IsDown -or $Now.IsStuck) { 0 }
    elseif ($Sql.IsEnding) { 60 * $(if ($Now.IsMoving) { $WaitMinutes } else { $StuckMinutes }) }
    elseif ($IsResult -and -not $Now.IsMoving) { 30 }
    else { 0 }
}

function Register-Health([hashtable]$Fact, [hashtable]$Now) {
    # Keeps the warning about a replica that takes no part, until a later reading shows that it is well.
    $isWell = (Test-Same $Now.State $Fact.Is) -or ($Now.IsMoving -and -not $Sql.IsEnding)
    if ($isWell -or -not $Fact.WarnsOnly) { return $Sql.Unhealthy.Remove($Fact.What) }

    $problem = "$($Fact.What -replace '^State of ') is $($Now.State)"
    if (-not $Sql.Unhealthy.Contains($Fact.What)) { Say "          Warning: $problem. The script does not wait for it." }
    $fix = if ($Now.Fix) { $Now.Fix } else { "find out why it is not $($Fact.Is)" }
    $Sql.Unhealthy[$Fact.What] = (New-Fault $problem $fix $Now.Command) + @{ Name = $Fact.Node }
}

function Assert-SqlFact($Facts, [string]$When, [switch]$IsStart, [switch]$IsResult) {
    # Waits for conditions in SQL Server, and asks for those that it cannot read.
    $waited = 0
    $stuckAt = $null
    while ($true) {
        $readings = @($Facts | ForEach-Object { @{ Fact = $_; Now = Read-Health $_ } })
        $wrong = @($readings | Where-Object { $_.Now -and -not (Test-Same $_.Now.State $_.Fact.Is) })
        $wrong = @($wrong | Where-Object { -not $_.Fact.WarnsOnly -or $waited -lt (Get-GracePeriod $_.Now $IsResult) })
        # A replica that is catching up gets time. An instance that does not start needs a person.
        $minutes = if ($wrong | Where-Object { -not $_.Now.IsMoving }) { $StuckMinutes } else { $WaitMinutes }
        # The primary can take a moment to notice a fix.
        $isStuck = [bool]($wrong | Where-Object { $_.Now.IsStuck })
        if (-not $isStuck) { $stuckAt = $null } elseif ($null -eq $stuckAt) { $stuckAt = $waited }
        if ($isStuck) { $minutes = [Math]::Min(($stuckAt + 15) / 60.0, [double]$minutes) }
        $isFinal = [bool]($wrong | Where-Object { $_.Now.IsFinal })
        if (-not $wrong -or $isFinal -or $Preview -or $waited -ge 60 * $minutes) { break }
        # The queries are costly, so one condition is watched. All are read again when it changes, or after 5 minutes.
        $watched = $wrong[-1]
        $until = [Math]::Min(60 * $minutes, $waited + 300)
        if ($watched.Fact.WarnsOnly) { $until = [Math]::Min($until, (Get-GracePeriod $watched.Now $IsResult)) }
        do { $waited += Wait-Moment $waited "$($watched.Fact.What) is $($watched.Now.State)" }
        while ($waited -lt $until -and (Read-Health $watched.Fact).State -eq $watched.Now.State)
    }

    $readings | Where-Object { $_.Now } | ForEach-Object { Register-Health $_.Fact $_.Now }
    $wrong = @($wrong | Where-Object { -not $_.Fact.WarnsOnly })
    $Result.differences = @($wrong | ForEach-Object { [ordered]@{ setting = $_.Fact.What; expected = $_.Fact.Is; found = $_.Now.State } })
    $fixes = @($wrong | Where-Object { $_.Now.Fix } | ForEach-Object { "Fix:              $($_.Now.Fix)."; if ($_.Now.Command) { "  $($_.Now.Command)" } })
    if ($fixes) { $Run.Details = @($Run.Details) + @($fixes | Select-Object -Unique) }
    if ($wrong -and ($isFinal -or $Preview -or $IsStart)) { Stop-Run 3 'SQL Server is not in the state that the plan expects.' }
    if ($isStuck) { Stop-Run 1 "SQL Server is not in the state that the plan expects $When, and waiting will not change that." }
    if ($wrong) { Stop-Run 1 "SQL Server is not in the state that the plan expects $When, even after waiting $minutes min." }
    $unread = @($readings | Where-Object { -not $_.Now } | ForEach-Object { $_.Fact })
    if ($unread -and -not $IsStart) { Confirm-Fact $unread $When -IsResult:$IsResult }
}

function Test-Recent([string]$Stamp) { $age = Get-Age $Stamp; $null -ne $age -and [Math]::Abs($age) -le 60 * $ConfirmationMinutes }

function Format-Question([hashtable]$Fact) { "$($Fact.Ask)$(if ($Fact.WarnsOnly) { ' If it has failed, go on, unless commits need it.' })" }

function Confirm-Fact($Facts, [string]$When, [switch]$IsResult) {
    $Result.unverified += $Facts | ForEach-Object { $_.What }
    $id = "check $When"
    $stamp = $Progress.Marks[$id]
    # An old result is not asked for again while you answer a later question, or a slow check could never be completed.
    $isAnsweringLater = $IsResult -and $stamp -and $Done -and $Progress.Asked -and $Progress.Asked -ne $id
    if ($Preview -or $isAnsweringLater -or (Test-Recent $stamp)) { return }
    # What you confirmed in this run holds until it expires, or until a step disturbs the replicas again.
    $asks = @($Facts | Where-Object { -not (Test-Recent $Progress.Confirmed[$_.Ask]) -or $Undo -or $IsResult } | ForEach-Object { Format-Question $_ })
    if ($asks) {
        $Run.Details = @($Sql.Hints | Select-Object -Unique)
        if ($stamp) { $Run.Details += "Your earlier confirmation has expired: it is valid for $ConfirmationMinutes min." }
        Request-Confirmation $id ($asks -join ' ')
        foreach ($ask in $asks) { $Progress.Confirmed[$ask] = Get-Stamp }
    }
    $Progress.Marks[$id] = $Facts | ForEach-Object { $Progress.Confirmed[$_.Ask, (Format-Question $_)] } | Where-Object { $_ } | Sort-Object | Select-Object -First 1
    Save-Mark
}

function Get-SqlNote {
    $Sql.Unhealthy.Values | ForEach-Object { "Warning:          $($_.Problem)." }
    $Result.unverified = @($Result.unverified | Select-Object -Unique)
    if ($Result.unverified -and $Result.exit -eq 0) { "Not verified by the script: $($Result.unverified -join '; ')." }
    $Sql.Problems.Keys | Sort-Object | ForEach-Object { "Cannot read SQL Server on ${_}: $($Sql.Problems[$_].Text)" }
}
