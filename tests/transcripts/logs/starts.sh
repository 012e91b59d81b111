## An instance that cannot start on the other node has not failed over
# Tier: thorough
file ERRORLOG.2 && clustered 08:00:00 N1 && stop 09:00:00
file ERRORLOG.1 && clustered 09:00:10 N2 && no_tempdb 09:00:12
callboard explain . | without_basis
file ERRORLOG && clustered 09:03:00 N1
callboard explain . | labelled Verdict Impact
#> 1 INCIDENT  SQL Server failed to start on N2: the folder of tempdb does not exist on this node
#>
#> Cause    SQL Server creates the files of tempdb at each start, but not their folder. A local folder must exist on every node, and a temporary disk in the cloud comes back empty.
#> Impact   role SQLV1 went offline on N1
#> Try      Create the folder on every possible owner, and grant the service account Full Control on it. If the drive is gone, start with -f and move tempdb with ALTER DATABASE.
#> Unknown  whether the other nodes have the same problem
#>          whether SQL Server has started since
#> Time     2026-03-10, in local time of SQLV1, UTC+01:00
#>
#> TIME      EVIDENCE           WHAT THE LOG SHOWS
#> 09:00:00  ERRORLOG.2 line 6  SQL Server is told to stop on N1
#> 09:00:10  ERRORLOG.1 line 1  SQL Server starts on N2
#> 09:00:12  ERRORLOG.1 line 7  SQL Server fails to start on N2
#>
#> LAST LOGGED          EVIDENCE           COUNT  KNOWN ERROR
#> 2026-03-10 09:00:12  ERRORLOG.1 line 8  1      tempdb · SQL Server can't create tempdb, and does not start
#>
#> Next     fix the error, then check that SQL Server can start on every node:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1
#>            callboard report callboard-NODE-TIME.json
#> 1 INCIDENT  SQL Server failed to start on N2: the folder of tempdb does not exist on this node
#> Impact   role SQLV1 came back on N1 and was down for at least 3 min

## Retries within seconds are one incident, and no crash
file ERRORLOG.3 && clustered 08:00:00 N1 && stop 09:00:00
file ERRORLOG.2 && clustered 09:00:10 N2 && no_tempdb 09:00:11
file ERRORLOG.1 && clustered 09:00:13 N2 && no_tempdb 09:00:14
file ERRORLOG && clustered 09:01:00 N3
callboard explain . | labelled Verdict Impact
#> 1 FAILOVER  SQL Server failed to start on N2: the folder of tempdb does not exist on this node
#> Impact   role SQLV1 failed over from N1 to N3 and was down for at least 60 s

## A failed upgrade script on a replica is the cause, not the stop before it
file ERRORLOG.1 && start 08:00:00 N2 && secondary 08:00:09 && stop 09:00:00
file ERRORLOG && start 09:00:30 N2
error 09:00:50 9002 "The transaction log for database 'msdb' is full due to 'ACTIVE_TRANSACTION'."
error 09:00:50 912 "Script level upgrade for database 'master' failed because upgrade step 'msdb110_upgrade.sql' encountered error 3602, state 251, severity 25."
error 09:00:50 3417 'Cannot recover the master database. SQL Server is unable to run.'
callboard explain . | labelled Verdict Fix Try
#> 1 INCIDENT  SQL Server failed to start on N2: an upgrade script failed because a transaction log is full
#> Try      Start with trace flag 902, give that log room to grow, and restart without the flag.

## A start that ends with an unknown error quotes it
file ERRORLOG && start 09:00:30 N2
error 09:00:31 9003 "The log scan number (20:1:1) passed to log scan in database 'model' is not valid."
callboard explain . | labelled Verdict Fix Try
#> 1 INCIDENT  SQL Server failed to start on N2: The log scan number (20:1:1) passed to log scan in database 'model' is not valid.

## A failed start after a crash is an incident of its own
file ERRORLOG.1 && clustered 08:00:00 N1
file ERRORLOG && clustered 09:00:10 N2 && no_tempdb 09:00:12
callboard explain . | labelled Verdict Cause
#> 2 INCIDENTS  2 unplanned; shown below: failed start on N2 at 2026-03-10 09:00:12
#> Cause    SQL Server failed to start on N2: the folder of tempdb does not exist on this node
#>          SQL Server creates the files of tempdb at each start, but not their folder. A local folder must exist on every node, and a temporary disk in the cloud comes back empty.

## A known error in a long log is not headed NO INCIDENT
# Tier: thorough
file ERRORLOG && start 08:00:00 N1 && line 08:00:05 'Recovery is complete.'
for n in $(seq 400); do line 09:00:00 "Log was backed up. Database: D$n."; done
callboard explain . | labelled Verdict
error 10:00:00 18204 "BackupDiskFile::CreateMedia: Backup device 'B:\a.trn' failed to create. Operating system error 112(There is not enough space on the disk.)."
callboard explain . | labelled Verdict Note
#> NO INCIDENT  these lines show no failover and no failed role
#> KNOWN ERROR  SQL error 18204 · SQL Server can't open the backup file: the disk is full
#> Note     these lines show no failover and no failed role

## Requested stops are planned, and line 1 counts the failovers
# Tier: thorough
file a/ERRORLOG && start 08:00:00 N1 && primary 08:00:09 && leaves 12:00:00 && secondary 12:00:04
file b/ERRORLOG.1 && start 08:00:00 N2 && secondary 08:00:09 && stop 09:00:00
file b/ERRORLOG && start 09:05:00 N2 && secondary 09:05:09 && waits 12:00:00 && primary 12:00:03
callboard explain . | labelled Verdict
#> 1 FAILOVER  1 probably planned; 1 other incident (1 planned); shown below: manual failover at 2026-03-10 12:00:03

## A clock that is behind, or is set back at a restart, makes no crash
# Tier: thorough
file fci/ERRORLOG.1 && clustered 08:00:00 N1 && stop 09:00:00
file fci/ERRORLOG && clustered 08:59:50 N2
callboard explain fci | labelled Verdict Impact Unknown
file one/ERRORLOG.1 && start 08:00:00 N1 && shutdown 08:10:00
file one/ERRORLOG && start 07:11:00 N1
callboard explain one | labelled Verdict
#> 1 FAILOVER  probable cause: a person or a tool requested a failover
#> Impact   role SQLV1 failed over from N1 to N2
#> Unknown  whether a failed health check took the role offline instead, which looks the same here; cluster.log shows that
#>          the start in "fci/ERRORLOG" is logged before the end of the previous log, so a clock was wrong; the downtime can be longer than shown
#> 1 INCIDENT  Windows was shut down or restarted on N1

## A saved answer and notes beside the logs add no incident
# Tier: thorough
file logs/ERRORLOG && start 08:00:00 N1 && primary 08:00:09 && stop 09:00:00
callboard explain shipped:logs > logs/answer.txt
echo '2026-03-10 14:00:00 Anna asks whether we saw Lease timeout detected' > logs/notes.txt
callboard explain logs | grep -e INCIDENT -e answer.txt -e notes.txt
callboard explain logs -o logs/answer.txt 2>&1 | tail -n 1
#> 1 INCIDENT  the SQL Server service was stopped on request on N1
#>          most lines of "logs/notes.txt" are in a format that callboard does not know
#>          "logs/answer.txt" was not read: it is an answer of callboard, not a log
#> Wrote logs/answer.txt.

## No result replaces a log or a saved query result, and somebody's page is kept
file logs/failover.txt && start 08:00:00 N1 && stop 09:00:00
take tests/fixtures/replicas/all-results.txt
echo '<html>mine</html>' > mine.html
callboard explain logs -o logs/failover.txt 2>&1 | grep '^error:'
callboard rules -o logs/failover.txt 2>&1 | grep '^error:'
callboard import --query -o all-results.txt 2>&1 | grep '^error:'
callboard explain logs -o mine.html 2>&1 | grep '^Kept'
cat mine.html.old
#> error: cannot write `logs/failover.txt`: it is a log, and a result never replaces that: name another file
#> error: cannot write `logs/failover.txt`: it is a log, and a result never replaces that: name another file
#> error: cannot write `all-results.txt`: it is one of the exports, and a result never replaces that: name another file
#> Kept the earlier mine.html as mine.html.old.
#> <html>mine</html>
