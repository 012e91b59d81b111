## An instance that cannot start on the other node has not failed over
file ERRORLOG.2 && clustered 08:00:00 N1 && stop 09:00:00
file ERRORLOG.1 && clustered 09:00:10 N2 && no_tempdb 09:00:12
callboard explain . | without_basis
file ERRORLOG && clustered 09:03:00 N1
callboard explain . | labelled Verdict Impact
#>

## Retries within seconds are one incident, and no crash
file ERRORLOG.3 && clustered 08:00:00 N1 && stop 09:00:00
file ERRORLOG.2 && clustered 09:00:10 N2 && no_tempdb 09:00:11
file ERRORLOG.1 && clustered 09:00:13 N2 && no_tempdb 09:00:14
file ERRORLOG && clustered 09:01:00 N3
callboard explain . | labelled Verdict Impact
#>

## A failed upgrade script on a replica is the cause, not the stop before it
file ERRORLOG.1 && start 08:00:00 N2 && secondary 08:00:09 && stop 09:00:00
file ERRORLOG && start 09:00:30 N2
error 09:00:50 9002 "The transaction log for database 'msdb' is full due to 'ACTIVE_TRANSACTION'."
error 09:00:50 912 "Script level upgrade for database 'master' failed because upgrade step 'msdb110_upgrade.sql' encountered error 3602, state 251, severity 25."
error 09:00:50 3417 'Cannot recover the master database. SQL Server is unable to run.'
callboard explain . | labelled Verdict Fix
#>

## A start that ends with an unknown error quotes it
file ERRORLOG && start 09:00:30 N2
error 09:00:31 9003 "The log scan number (20:1:1) passed to log scan in database 'model' is not valid."
callboard explain . | labelled Verdict Fix
#>

## A failed start after a crash is an incident of its own
file ERRORLOG.1 && clustered 08:00:00 N1
file ERRORLOG && clustered 09:00:10 N2 && no_tempdb 09:00:12
callboard explain . | labelled Verdict Cause
#>

## A known error in a long log is not headed NO INCIDENT
file ERRORLOG && start 08:00:00 N1 && line 08:00:05 'Recovery is complete.'
for n in $(seq 400); do line 09:00:00 "Log was backed up. Database: D$n."; done
callboard explain . | labelled Verdict
error 10:00:00 18204 "BackupDiskFile::CreateMedia: Backup device 'B:\a.trn' failed to create. Operating system error 112(There is not enough space on the disk.)."
callboard explain . | labelled Verdict Note
#>

## Requested stops are planned, and line 1 counts the failovers
file a/ERRORLOG && start 08:00:00 N1 && primary 08:00:09 && leaves 12:00:00 && secondary 12:00:04
file b/ERRORLOG.1 && start 08:00:00 N2 && secondary 08:00:09 && stop 09:00:00
file b/ERRORLOG && start 09:05:00 N2 && secondary 09:05:09 && waits 12:00:00 && primary 12:00:03
callboard explain . | labelled Verdict
#>

## A clock that is behind, or is set back at a restart, makes no crash
file fci/ERRORLOG.1 && clustered 08:00:00 N1 && stop 09:00:00
file fci/ERRORLOG && clustered 08:59:50 N2
callboard explain fci | labelled Verdict Impact Unknown
file one/ERRORLOG.1 && start 08:00:00 N1 && shutdown 08:10:00
file one/ERRORLOG && start 07:11:00 N1
callboard explain one | labelled Verdict
#>

## A saved answer and notes beside the logs add no incident
file logs/ERRORLOG && start 08:00:00 N1 && primary 08:00:09 && stop 09:00:00
callboard explain shipped:logs > logs/answer.txt
echo '2026-03-10 14:00:00 Anna asks whether we saw Lease timeout detected' > logs/notes.txt
callboard explain logs | grep -e INCIDENT -e answer.txt -e notes.txt
callboard explain logs -o logs/answer.txt 2>&1 | tail -n 1
#>

## No result replaces a log, a saved query result or somebody's page
file logs/failover.txt && start 08:00:00 N1 && stop 09:00:00
take tests/tests/replicas/all-results.txt
echo '<html>mine</html>' > mine.html
callboard explain logs -o logs/failover.txt 2>&1 | grep '^callboard:'
callboard rules -o logs/failover.txt 2>&1 | grep '^callboard:'
callboard import --query -o all-results.txt 2>&1 | grep '^callboard:'
callboard explain logs -o mine.html 2>&1 | grep '^callboard:'
cat mine.html
#>
