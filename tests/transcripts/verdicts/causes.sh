## A job that the DR replica lacks is not the cause of lost quorum, or of a refused failover
# Tier: thorough
take tests/fixtures/job-missing-in-dr.toml
callboard what-if job-missing-in-dr.toml lose N1 N2 | labelled Cause Fix Try Warning
#> Cause    the cluster has no quorum
#> Warning  another problem: Shop would be Online on DR1, but not working fully, because job "Nightly purge" is missing
callboard what-if job-missing-in-dr.toml failover Shop to=DR1 | labelled Problem Cause Fix Try Warning
#> Problem  SQL Server refuses (41142): DR1 is asynchronous, so it is never synchronized; Shop stays online on N1
#> Try      fail over to N2 instead, or set replica DR1 of Shop to synchronous commit, and wait until DR1 is synchronized
#> Warning  another problem: Shop would be Online on DR1, but not working fully, because job "Nightly purge" is missing

## A lost backup disk does not hide the restart of SQL Server, and does not come back by itself
# Tier: thorough
take tests/fixtures/backup-disk.toml
callboard what-if backup-disk.toml lose Backups | labelled Problem Outage
#> Problem      Backups in ERP stays offline until you act
#> Outage       "SQL Server" in ERP is offline for about 25 s, N1 -> N2
callboard report backup-disk.toml | labelled Table | grep disk
#> disk Data or Backups is lost                                   manual     until you act     since last backup
