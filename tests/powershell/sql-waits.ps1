# What the script checks and waits for where SQL Server is slow, or the account has only some rights.
function Open-Faulty([string] $Faults) { $env:CALLBOARD_SQL_FAULTS = $Faults; Open-Trip }
function Get-ReplicaCount { (Invoke-Sqlcmd -ServerInstance N1 -Query 'SELECT COUNT(*) AS n FROM sys.availability_replicas').n }

# N3 becomes the third replica, by automatic seeding.
function Test-NewReplica {
    Open-Faulty 'N3=no-create-any-database'
    Assert-End (Invoke-Trip -RunSql) 2 '(?s)^NOT STARTED.*needs CREATE ANY DATABASE on N3'
    Open-Faulty 'N3=no-login'
    Assert-End (Invoke-Trip -RunSql) 2 '(?s)^NOT STARTED.*connection to N3.*error 18456'
    Assert-Same (Get-ReplicaCount) 2

    # The documented rights are enough, and a slow query is waited for.
    Open-Faulty '*=no-sysadmin,*=slow'
    Assert-End (Invoke-Trip -RunSql) 0 '(?s)^DONE(?!.*(Not verified|Cannot read))'

    Open-Faulty 'N3=seeding-fails'
    $start = (Invoke-Sqlcmd 'SELECT GETDATE() AS now').now
    Assert-End (Invoke-Trip -RunSql) 1 '(?s)^STOPPED.*seeding of Sales has failed'
    Assert-Same (((Invoke-Sqlcmd 'SELECT GETDATE() AS now').now - $start).TotalMinutes -lt 15) True
    $env:CALLBOARD_SQL_FAULTS = ''
    Assert-End (Invoke-Trip -RunSql) 0 '^DONE'
}

# Nobody is asked to upgrade the old primary while the databases of the new one recover.
function Test-Recovery {
    $env:CALLBOARD_SQL_DELAY = 3 * 3600
    Open-Faulty ''
    Assert-End (Invoke-Trip -RunSql) 1 '(?s)^STOPPED.*over to N2.*Sales is RECOVERING'
    Assert-Same (Invoke-Sqlcmd -ServerInstance N1 "SELECT SERVERPROPERTY('ProductMajorVersion') AS v").v 15
    $env:CALLBOARD_SQL_DELAY = ''
    Assert-End (Invoke-Trip -RunSql) 0 '^DONE'
}

# Sales once failed to seed to N2, and was then restored and joined by hand. Now Stock is seeded, for 20 minutes.
function Test-OldSeedingFailure {
    Open-Faulty 'N2=seeding-fails'
    Invoke-Sqlcmd -ServerInstance N1 'ALTER AVAILABILITY GROUP [Sales AG] REMOVE DATABASE Sales'
    Invoke-Sqlcmd -ServerInstance N2 'ALTER AVAILABILITY GROUP [Sales AG] GRANT CREATE ANY DATABASE'
    Invoke-Sqlcmd -ServerInstance N1 'ALTER AVAILABILITY GROUP [Sales AG] ADD DATABASE Sales'
    Invoke-Sqlcmd -ServerInstance N2 'ALTER DATABASE Sales SET HADR AVAILABILITY GROUP = [Sales AG]'
    Start-Sleep 900
    $env:CALLBOARD_SQL_FAULTS = ''; $env:CALLBOARD_CATCH_UP = 1200
    Assert-End (Invoke-Trip -RunSql) 0 '^DONE'
    Assert-Same (Invoke-Sqlcmd -ServerInstance N1 'SELECT current_state FROM sys.dm_hadr_automatic_seeding ORDER BY start_time').current_state 'FAILED COMPLETED'
    $env:CALLBOARD_CATCH_UP = ''
}

# The rollback of a removal joins a copy, in which no right can be checked beforehand.
function Test-JoinRights {
    Open-Faulty '*=no-sysadmin'
    Assert-End (Invoke-Trip -RunSql) 0 '(?s)^DONE.*Not checked in advance: whether this account has the role db_owner in Sales on N3'
    $env:CALLBOARD_SQL_FAULTS = '*=no-db-owner'
    Assert-End (Invoke-Trip -RunSql -Undo) 1 '(?s)^STOPPED.*error 15151.*began to roll back step'
    $env:CALLBOARD_SQL_FAULTS = '*=no-sysadmin'
    Assert-End (Invoke-Trip -RunSql -Undo) 0 '^UNDONE'
    $env:CALLBOARD_SQL_FAULTS = ''
}
