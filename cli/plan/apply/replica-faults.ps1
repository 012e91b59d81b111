# ---- What an availability group needs on a target ----------------------------------

function Find-Source([string]$Group, [string]$Server) {
    # The primary, and the replica from which the group comes. They differ where a way home is checked before the group has left.
    $rows = Get-TargetRow $Server 'SELECT g.name, s.primary_replica FROM sys.dm_hadr_availability_group_states s JOIN sys.availability_groups g ON g.group_id = s.group_id'
    $source = $primary = "$(($rows | Select-Name $Group).primary_replica)"
    if (Test-Same $primary $Server) {
        $source = ($Plan.Targets | Where-Object { $_.Group -eq $Group -and $_.Server -ne $Server } | Select-Object -First 1).Server
    }
    if (-not $source) { throw "$Group has no primary to compare with." }
    $primary, $source
}

function Get-NetworkAccount([string]$Server) {
    # The account under which an instance arrives at another computer.
    $account = "$((Get-TargetRow $Server "SELECT service_account FROM sys.dm_server_services WHERE LOWER(filename) LIKE '%sqlservr.exe%'").service_account)"
    if (-not $account) { throw "$Server does not show its service account." }
    if ($account -match '^(NT[ -].*\\|LocalSystem$)') { "$($Server.Split('\')[0])`$" } else { $account }
}

# A service may name a managed account without its final $.
function Get-ShortAccount([string]$Account) { $Account -replace '^.*\\|@.*$' -replace '\$$' }

function Find-ConnectFault([string]$Group, [string]$Server) {
    # An open connection stays without the permission, so the state of a replica shows this only after a restart.
    $servers = $Server, (Find-Source $Group $Server)[1]
    $accounts = @($servers | ForEach-Object { Get-NetworkAccount $_ })
    if ((Get-ShortAccount $accounts[0]) -eq (Get-ShortAccount $accounts[1])) { return }
    foreach ($at in 0, 1) {
        $own, $guest = $servers[$at], $accounts[1 - $at]
        $admitted = @(Get-TargetRow $own "SELECT l.name, l.type FROM sys.server_principals l
            LEFT JOIN sys.server_permissions p ON p.grantee_principal_id = l.principal_id AND p.state <> 'D'
            LEFT JOIN sys.server_role_members m ON m.member_principal_id = l.principal_id AND m.role_principal_id = 3
            LEFT JOIN sys.database_mirroring_endpoints e ON e.principal_id = l.principal_id OR p.class = 105 AND e.endpoint_id = p.major_id
            WHERE e.name IS NOT NULL OR m.role_principal_id IS NOT NULL OR p.permission_name = 'CONTROL SERVER'")
        if (@($admitted | ForEach-Object { Get-ShortAccount $_.name }) -contains (Get-ShortAccount $guest)) { continue }
        $endpoint = Get-TargetRow $own 'SELECT name, connection_auth_desc FROM sys.database_mirroring_endpoints'
        if ($endpoint.connection_auth_desc -match 'CERTIFICATE') { continue }
        if (@($admitted.type) -match '[GR]' -or (Test-Hidden $own 'login')) { throw "A server role or a Windows group may give it to $guest." }
        if ($accounts -like '*@*') { throw "The login of $(@($accounts -like '*@*')[0]) may have another name." }
        $login = Format-SqlName $guest
        $create = if (-not (Get-ServerObject $own 'login')[$guest]) { " CREATE LOGIN $login FROM WINDOWS;" }
        $command = if ($guest -match '^[^.]+\\') { "On ${own}: $create GRANT CONNECT ON ENDPOINT::$(Format-SqlName $endpoint.name) TO $login;" }
        New-Fault "$guest lacks CONNECT on the endpoint of $own, so the replicas cannot reconnect" 'give it a login there, and grant that' $command
    }
}

function Find-EndpointFault([string]$Server) {
    $query = 'SELECT e.name, e.state_desc, CASE WHEN c.expiry_date < GETUTCDATE() THEN 1 ELSE 0 END AS has_expired
        FROM sys.database_mirroring_endpoints e LEFT JOIN master.sys.certificates c ON c.certificate_id = e.certificate_id'
    foreach ($row in Get-TargetRow $Server $query) {
        if ($row.state_desc -ne 'STARTED') {
            New-Fault "the endpoint of $Server is not started" 'start it' "On ${Server}:  ALTER ENDPOINT $(Format-SqlName $row.name) STATE = STARTED;"
        }
        if ($row.has_expired -eq 1) {
            New-Fault "the endpoint certificate of $Server has expired" 'create a new one, import it on the other replicas, and set it with ALTER ENDPOINT'
        }
    }
}

function Find-SystemFault([string]$Server) {
    # The cluster connects as SYSTEM to bring a group online.
    $sid = '0x010100000000000512000000'
    $rows = @(Get-TargetRow $Server "SELECT l.name, l.is_disabled, p.permission_name, p.state FROM sys.server_principals l
        LEFT JOIN sys.server_permissions p ON p.grantee_principal_id = l.principal_id AND p.class = 100 WHERE l.sid = $sid")
    $granted = @($rows | Where-Object { "$($_.state)" -in 'G', 'W' } | ForEach-Object { $_.permission_name })
    $missing = 'ALTER ANY AVAILABILITY GROUP', 'CONNECT SQL', 'VIEW SERVER STATE' | Where-Object { $granted -notcontains $_ }
    $isDisabled = $rows.Count -gt 0 -and "$($rows[0].is_disabled)" -eq 'True'
    if (-not $isDisabled -and (-not $missing -or $granted -contains 'CONTROL SERVER')) { return }
    $login = Format-SqlName (Get-TargetRow $Server "SELECT SUSER_SNAME($sid) AS name").name
    $grant = if ($missing) { " GRANT $($missing -join ', ') TO $login;" }
    if ($isDisabled) { return New-Fault "the login of SYSTEM is disabled on $Server" 'enable it' "On ${Server}:  ALTER LOGIN $login ENABLE;$grant" }
    $roles = @(Get-TargetRow $Server "SELECT m.role_principal_id FROM sys.server_role_members m
        JOIN sys.server_principals l ON l.principal_id = m.member_principal_id WHERE l.sid = $sid" | ForEach-Object { $_.role_principal_id })
    if ($roles -contains 3) { return }      # sysadmin
    $others = @(Get-TargetRow $Server "SELECT l.name FROM sys.server_principals l
        LEFT JOIN sys.server_permissions p ON p.grantee_principal_id = l.principal_id
        WHERE l.name LIKE N'%\ClusSvc' OR l.type = 'G' AND CONVERT(varchar(172), l.sid, 1) NOT LIKE '0x0105%'
        OR l.name = N'public' AND p.permission_name IN ('$($missing -join "', '")')")
    if ($roles.Count + $others.Count -gt 0) { throw 'A server role or a Windows group may give them.' }
    $create = if ($rows.Count -eq 0) { " CREATE LOGIN $login FROM WINDOWS;" }
    New-Fault "SYSTEM lacks permissions on $Server, so the cluster cannot bring a group online there" 'grant them' "On ${Server}: $create$grant"
}

function Get-ServerObject([string]$Server, [string]$Kind) {
    # By name. A job that is disabled on a secondary is usual, so only a login counts as disabled.
    $queries = @{
        'login'         = "SELECT name, CONVERT(varchar(172), sid, 1) AS id, is_disabled FROM sys.server_principals WHERE type IN ('S', 'U', 'G', 'E', 'X')"
        'job'           = 'SELECT name FROM msdb.dbo.sysjobs'
        'linked server' = 'SELECT name FROM sys.servers WHERE is_linked = 1'
        'credential'    = 'SELECT name FROM sys.credentials'
        'database'      = 'SELECT name FROM sys.databases'
    }
    $all = @{}
    foreach ($row in Get-TargetRow $Server $queries[$Kind]) {
        $all[$row.name] = @{ Name = $row.name; Id = "$($row.id)"; IsDisabled = "$($row.is_disabled)" -eq 'True' }
    }
    $all
}

function Test-OwnLogin([hashtable]$Login) {
    # sa, and the accounts of Windows and of the nodes, differ between instances by nature.
    $domain, $account = $Login.Name -split '\\', 2
    $isLocal = $account -and ($domain -match '^(NT[ -]|BUILTIN$)' -or (Find-Node $domain) -or ($account.EndsWith('$') -and (Find-Node $account.TrimEnd('$'))))
    $isLocal -or $Login.Name.StartsWith('##') -or $Login.Id -eq '0x01'
}

function Get-Usage([string]$Primary, [string]$Group, [string]$Kind) {
    # Used: the names of the enabled jobs that have a step in the group's databases, or the SIDs of their users and sessions.
    # Mapped: the SIDs of their users and owners.
    $ofGroup = "JOIN sys.availability_replicas r ON r.replica_id = d.replica_id
        JOIN sys.availability_groups g ON g.group_id = r.group_id WHERE g.name = $(Format-SqlText $Group)"
    $databases = @(Get-TargetRow $Primary "SELECT d.name, HAS_DBACCESS(d.name) AS is_open FROM sys.databases d $ofGroup")
    $open = @($databases | Where-Object { $Kind -eq 'job' -or "$($_.is_open)" -eq '1' })
    $isComplete = $open.Count -gt 0 -and $open.Count -eq $databases.Count
    if ($Kind -eq 'job') {
        $jobs = Get-TargetRow $Primary "SELECT j.name FROM msdb.dbo.sysjobs j JOIN msdb.dbo.sysjobsteps s ON s.job_id = j.job_id AND s.subsystem = 'TSQL'
            JOIN sys.databases d ON d.name = s.database_name COLLATE DATABASE_DEFAULT $ofGroup AND j.enabled = 1"
        return @{ Used = @($jobs | ForEach-Object { $_.name }); IsComplete = $isComplete }
    }

    $sessions = @(Get-TargetRow $Primary "SELECT CONVERT(varchar(172), s.original_security_id, 1) AS id FROM sys.dm_exec_sessions s
        JOIN sys.databases d ON d.database_id = s.database_id $ofGroup AND s.is_user_process = 1 AND ISNULL(s.program_name, '') NOT LIKE '%Management Studio%'
        AND ISNULL(s.program_name, '') NOT LIKE 'SQLAgent%' AND ISNULL(s.program_name, '') NOT LIKE 'azdata%'")
    $users = @(foreach ($database in $open) {
            Get-TargetRow $Primary "SELECT name, CONVERT(varchar(172), sid, 1) AS id FROM $(Format-SqlName $database.name).sys.database_principals WHERE authentication_type NOT IN (0, 2)"
        })
    $used = $sessions + @($users | Where-Object { $_.name -ne 'dbo' })
    @{ Used = @($used | ForEach-Object { "$($_.id)" }); Mapped = @($users | ForEach-Object { "$($_.id)" }); IsComplete = $isComplete }
}

function Compare-ServerObject([hashtable]$Wanted, [hashtable]$Found, [string]$Kind) {
    # The objects that are not as wanted, each with its Difference. A login that was renamed keeps its SID.
    $byId = @{}
    foreach ($object in $Found.Values) { if ($object.Id) { $byId[$object.Id] = $object } }
    foreach ($object in $Wanted.Values) {
        $copy = $Found[$object.Name]
        if (-not $copy) { $copy = $byId[$object.Id] }
        $object.Difference = if (-not $copy) { 'is missing' } elseif ($copy.Id -ne $object.Id) { 'has a different SID' } elseif ($copy.IsDisabled) { 'is disabled' }
        if ($object.Difference -and -not $object.IsDisabled -and -not ($Kind -eq 'login' -and (Test-OwnLogin $object))) { $object }
    }
}

function Test-HarmlessSid([hashtable]$Login, [hashtable]$Copy, [hashtable]$Usage) {
    # The right SID is that of the database user. A SQL login without one, such as a sysadmin, logs on by its name.
    $Usage.Mapped -contains $Copy.Id -or ($Usage.IsComplete -and $Usage.Mapped -notcontains $Login.Id -and -not $Login.Name.Contains('\'))
}

function Test-ReportingLogin([string]$Group, [string]$Source, [string]$Name, [bool]$IsAtHome) {
    # True for a login that only a readable asynchronous replica had before the group moved there. The failback does not need it.
    $key = "reporting $([uri]::EscapeDataString("$Group $Name"))"
    if ($IsAtHome -and @(Get-TargetRow $Source "SELECT r.replica_id FROM sys.availability_replicas r JOIN sys.availability_groups g ON g.group_id = r.group_id
            WHERE g.name = $(Format-SqlText $Group) AND r.replica_server_name = $(Format-SqlText $Source)
            AND r.availability_mode_desc = 'ASYNCHRONOUS_COMMIT' AND r.secondary_role_allow_connections_desc <> 'NO'").Count -gt 0) {
        $Progress.Marks[$key] = $Source
    }
    Test-Same $Progress.Marks[$key] $Source
}

function Find-ObjectFault([string]$Group, [string]$Server, [string]$Kind, [string[]]$Needed, [string[]]$Approved, [string[]]$RightSid) {
    # The plan has decided on the objects that it names. For a login in $RightSid, another replica is the one with the wrong SID.
    $found = Get-ServerObject $Server $Kind
    $primary, $source = Find-Source $Group $Server
    $wanted = Get-ServerObject $source $Kind
    $unseen = @($Needed | Where-Object { $_ -and -not $wanted[$_] -and -not $found[$_] })
    $usage = $null
    foreach ($object in Compare-ServerObject $wanted $found $Kind | Where-Object { $Approved -notcontains $_.Name } | Sort-Object -Property { $_.Name }) {
        $name = $object.Name
        $isOpen = $Needed -notcontains $name
        if ($isOpen -and $Kind -notin 'login', 'job') { continue }
        $hasOtherSid = $object.Difference -eq 'has a different SID'
        if (-not $usage -and ($isOpen -or $hasOtherSid)) { $usage = Get-Usage $primary $Group $Kind }

        if ($hasOtherSid -and ((Test-HarmlessSid $object $found[$name] $usage) -or ($RightSid -contains $name -and $usage.Mapped -notcontains $object.Id))) {
            if (-not $found[$name].IsDisabled) { continue }
            $object.Difference = 'is disabled'
        }
        if ($isOpen) {
            $isUsed = if ($Kind -eq 'job') { $usage.Used -contains $name } else { $usage.Used -contains $object.Id -or $usage.Used -contains $found[$name].Id }
            if (-not $isUsed -and -not $usage.IsComplete) { $unseen += $name }
            if (-not $isUsed -or ($Kind -eq 'login' -and (Test-ReportingLogin $Group $source $name ($primary -ne $source)))) { continue }
        }

        $problem = "the $Kind $name $($object.Difference) on $Server, and $Group needs it"
        if ($object.Difference -eq 'is disabled') { New-Fault $problem 'enable it' "On ${Server}:  ALTER LOGIN $(Format-SqlName $name) ENABLE;" }
        elseif (Test-Hidden $Server $Kind) { $unseen += $name }
        else { New-Fault $problem "copy it from $source$(if ($object.Id) { ', with the same SID' })" }
    }
    if ($unseen) { throw "This account cannot see $($unseen -join ', '), or whether $Group needs that." }
}

function Test-Hidden([string]$Server, [string]$Kind) {
    # Without a right, or with a DENY on one login, a view leaves rows out and gives no error.
    $right = @{ 'linked server' = 'ALTER ANY LINKED SERVER'; 'database' = 'VIEW ANY DATABASE' }[$Kind]
    if ($right) { return "$((Get-TargetRow $Server "SELECT HAS_PERMS_BY_NAME(NULL, NULL, '$right') AS has_right").has_right)" -ne '1' }
    if ($Kind -ne 'login' -or $Sql.IsSysadmin[$Server]) { return $false }
    @(Get-TargetRow $Server "SELECT p.major_id FROM sys.server_permissions p LEFT JOIN sys.server_principals l ON l.principal_id = p.major_id
        WHERE p.class = 101 AND p.state = 'D' AND l.name IS NULL").Count -gt 0
}
