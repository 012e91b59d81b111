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
