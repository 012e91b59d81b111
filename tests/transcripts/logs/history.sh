## A patch night is told in order, and the restart of a secondary does not lead
file a/ERRORLOG.1; start 01:00:00 N1; primary 01:00:09; leaves 22:30:00; secondary 22:30:04; no_quorum 22:34:00; shutdown 22:34:08
file a/ERRORLOG; start 22:36:00 N1; secondary 22:36:05; waits 22:50:00 'of a user initiated failover'; primary 22:50:03
file b/ERRORLOG.1; start 01:00:00 N2; secondary 01:00:12; waits 22:30:00; primary 22:30:03; leaves 22:50:01; secondary 22:50:05; no_quorum 23:20:00; shutdown 23:20:07
file b/ERRORLOG; start 23:22:00 N2; secondary 23:22:05; stop 23:50:00
callboard explain .
#> 2 FAILOVERS  1 planned, 1 probably planned; 2 other incidents (2 planned); shown below: manual failover at 2026-03-10 22:50:03
#>
#> WHEN                 ROLE   FROM  TO  DOWNTIME  CAUSE
#> 2026-03-10 22:30:03  Sales  N1    N2  3 s       moved by an administrator (probable), then node shut down
#> 2026-03-10 22:50:03  Sales  N2    N1  3 s       moved by an administrator
#>
#> Cause    a person or a tool requested a failover
#> Impact   role Sales failed over from N2 to N1 and was down for 3 s
#> Unknown  who requested the failover, a person or a patch tool
#> Note     to simulate it on a sample cluster:
#>            callboard what-if shipped:replica-pair move Sales
#> Time     2026-03-10, in local time of N1, UTC+01:00
#>
#> TIME      EVIDENCE             WHAT THE LOG SHOWS
#> 22:50:00  a/ERRORLOG line 6    a user fails role Sales over to N1
#> 22:50:01  b/ERRORLOG.1 line 8  N2 stops being the primary of role Sales: the cluster takes it offline
#> 22:50:03  a/ERRORLOG line 7    N1 is the primary of role Sales
#> 22:50:05  b/ERRORLOG.1 line 9  N2 is a secondary of role Sales
#>
#> WHEN                 LOG                   CAUSE         INCIDENT WITHOUT A FAILOVER
#> 2026-03-10 23:20:07  b/ERRORLOG.1 line 11  node-stopped  Windows was shut down or restarted on N2. It was a secondary replica at the time.
#> 2026-03-10 23:50:00  b/ERRORLOG line 6     sql-stopped   The SQL Server service was stopped on request on N2. It was a secondary replica at the time.
#>
#> Next     if nobody planned it, check who was logged on, and the schedules of Cluster-Aware Updating and other patch tools
#> Read 33 lines; your cluster was not touched. More: -v
callboard explain . -v | grep -A 9 '^admin-move: Prob' | tail -n 9 | grep -v '^2026\|tell'
#> 22:30:00  a/ERRORLOG.1 line 6  N1 stops being the primary of role "Sales": the cluster takes it offline
#> 22:30:00  b/ERRORLOG.1 line 6  N2 stops being a secondary of role "Sales"
#> 22:30:03  b/ERRORLOG.1 line 7  N2 is the primary of role "Sales"
#> 22:30:04  a/ERRORLOG.1 line 7  N1 is a secondary of role "Sales"
#> 22:34:00  a/ERRORLOG.1 line 8  SQL Server reports that N1 has lost quorum
#> 22:34:08  a/ERRORLOG.1 line 9  Windows shuts down on N1, and stops SQL Server
#> 22:36:00  a/ERRORLOG line 1    SQL Server starts on N1

## A restart that moves several groups is one incident
# Tier: thorough
file a/ERRORLOG; start 01:00:00 N1; for group in Sales HR; do primary 01:00:09; done; for group in Sales HR; do leaves 03:00:00; done; no_quorum 03:00:01; shutdown 03:00:09
file b/ERRORLOG; start 01:00:00 N2; group=Sales; waits 03:00:00; primary 03:00:02; group=HR; waits 03:00:02; primary 03:00:05
told
#> 1 FAILOVER  Windows was shut down or restarted on N1
#> WHEN                 ROLE       FROM  TO  DOWNTIME  CAUSE
#> 2026-03-10 03:00:05  Sales, HR  N1    N2  5 s       node shut down
#> Impact   roles Sales and HR failed over from N1 to N2 and were down for 5 s
#> Unknown  who requested the stop
#> Time     2026-03-10, in local time of N1, UTC+01:00

## A cycled log is no crash, and belongs to the server of its neighbors
# Tier: thorough
file a/ERRORLOG.1; start 01:00:00 N1; primary 01:00:09
file a/ERRORLOG; cycled 12:00:00; leaves 14:00:00; secondary 14:00:05
file b/ERRORLOG; start 01:00:00 N2; waits 14:00:00; primary 14:00:02
told
#> 1 FAILOVER  probable cause: a person or a tool requested a failover
#> Impact   role Sales failed over from N1 to N2 and was down for 2 s
#> Unknown  whether a failed health check took the role offline instead, which looks the same here; cluster.log shows that
#> Time     2026-03-10, in local time of N1, UTC+01:00

## A missing file is no crash
# Tier: thorough
file a/ERRORLOG.2; start 01:00:00 N1; primary 01:00:09
file a/ERRORLOG; start 14:05:00 N1; secondary 14:05:05
file b/ERRORLOG; start 01:00:00 N2; waits 14:00:00; primary 14:00:02
told
#> 1 FAILOVER  role Sales failed over from N1 to N2 and was down for at least 2 s; these lines do not say why
#> Outage   first logged at 14:00:00; ended at 14:00:02, when the cluster completed the failover
#> Unknown  what happened on N1, whose log has nothing for that time; it may have crashed or frozen, or a file is missing
#> Note     the error log before "./a/ERRORLOG" is missing, so the history has a gap there
#> Time     2026-03-10, in local time of N1, UTC+01:00

## A primary that is stopped long after the takeover was not the cause by its stop
# Tier: thorough
file a/ERRORLOG; start 01:00:00 N1; primary 01:00:09; stop 14:20:00
file b/ERRORLOG; start 01:00:00 N2; waits 14:00:00; primary 14:00:02
told
#> 1 FAILOVER  1 of unknown cause; 1 other incident (1 planned); shown below: failure of unknown cause at 2026-03-10 14:00:00
#> WHEN                 ROLE   FROM  TO  DOWNTIME      CAUSE
#> 2026-03-10 14:00:02  Sales  N1    N2  at least 2 s  unknown
#> Cause    role Sales failed over from N1 to N2 and was down for at least 2 s; these lines do not say why
#> Outage   first logged at 14:00:00; ended at 14:00:02, when the cluster completed the failover
#> Unknown  what happened on N1, whose log has nothing for that time; it may have crashed or frozen, or a file is missing
#> Time     2026-03-10, in local time of N1, UTC+01:00
#> WHEN                 LOG                CAUSE        INCIDENT WITHOUT A FAILOVER
#> 2026-03-10 14:20:00  a/ERRORLOG line 6  sql-stopped  The SQL Server service was stopped on request on N1.

## A stalled primary that is first heard of after the takeover is the old primary
file a/ERRORLOG; cycled 12:00:00; leaves 14:06:00 'the lease has expired'; secondary 14:06:05
file b/ERRORLOG; start 01:00:00 N2; waits 14:00:00; primary 14:00:02
told
#> 1 FAILOVER  the lease between SQL Server and the cluster expired
#> Outage   first logged at 14:00:00; ended at 14:00:02, when the cluster completed the failover
#> Impact   role Sales failed over from the server of "./a/ERRORLOG" to N2 and was down for at least 2 s
#> Unknown  why SQL Server, the Cluster service or the whole node was frozen
#> Note     the old primary, the server of "./a/ERRORLOG", did not log the failover until 5 min 58 s later, which suggests that it was frozen
#> Time     2026-03-10, in local time of "./a/ERRORLOG", UTC+01:00

## One log names the other server if it knows only one partner
file a/ERRORLOG; start 01:00:00 'N1\A'; primary 01:00:09
line 01:00:12 "A connection for availability group 'Sales' from availability replica 'N1\\A' with id  [1F] to 'N2\\A' with id [2E] has been successfully established."
leaves 10:00:00; secondary 10:00:05; waits 14:00:00; primary 14:00:02
told
#> 2 FAILOVERS  1 probably planned, 1 of unknown cause; shown below: failure of unknown cause at 2026-03-10 14:00:00
#> WHEN                 ROLE   FROM  TO    DOWNTIME      CAUSE
#> 2026-03-10 10:00:00  Sales  N1\A  N2\A  unknown       moved by an administrator (probable)
#> 2026-03-10 14:00:02  Sales  N2\A  N1\A  at least 2 s  unknown
#> Cause    role Sales failed over from "N2\A" to "N1\A" and was down for at least 2 s; these lines do not say why
#> Outage   first logged at 14:00:00; ended at 14:00:02, when the cluster completed the failover
#> Unknown  why the role left "N2\A"; that is in the error log of that server for that time
#> Time     2026-03-10, in local time of "N1\A", UTC+01:00

## A third replica whose log is missing is not skipped
# Tier: thorough
file a/ERRORLOG; start 01:00:00 N1; primary 01:00:09; leaves 10:00:00; secondary 10:00:05
file b/ERRORLOG; start 01:00:00 N2; waits 10:00:00; secondary 10:00:05; waits 14:00:00; primary 14:00:02
told
#> 2 FAILOVERS  1 probably planned, 1 of unknown cause; shown below: failure of unknown cause at 2026-03-10 14:00:00
#> WHEN                 ROLE   FROM     TO       DOWNTIME      CAUSE
#> 2026-03-10 10:00:00  Sales  N1       unknown  unknown       moved by an administrator (probable)
#> 2026-03-10 14:00:02  Sales  unknown  N2       at least 2 s  unknown
#> Cause    role Sales failed over from another server to N2 and was down for at least 2 s; these lines do not say why
#> Outage   first logged at 14:00:00; ended at 14:00:02, when the cluster completed the failover
#> Unknown  which server was the primary before, and why it lost the role; that is in its error log
#> Time     2026-03-10, in local time of N1, UTC+01:00

## A start in summer time does not put one server an hour ahead of the other
# Tier: thorough
file a/ERRORLOG; start 01:00:00 N1 1:00; primary 01:00:09; day=2026-04-10; leaves 10:00:00; secondary 10:00:05
file b/ERRORLOG; day=2026-04-01; start 01:00:00 N2 2:00; day=2026-04-10; waits 10:00:00; primary 10:00:02
told
#> 1 FAILOVER  probable cause: a person or a tool requested a failover
#> Impact   role Sales failed over from N1 to N2 and was down for 2 s
#> Unknown  whether a failed health check took the role offline instead, which looks the same here; cluster.log shows that
#>          the offset of "./b/ERRORLOG" is based on one event that another log has too; if those are two events, add `--utc-offset './b/ERRORLOG=+HH:MM'`
#> Time     2026-04-10, in local time of N1

## Servers in different time zones are put in order
# Tier: thorough
file a/ERRORLOG; start 01:00:00 N1 1:00; primary 01:00:09; stop 10:00:00
file b/ERRORLOG; start 01:00:00 N2 -5:00; waits 04:00:00; primary 04:00:02
told
#> 1 FAILOVER  the SQL Server service was stopped on request on N1
#> Impact   role Sales failed over from N1 to N2 and was down for 2 s
#> Unknown  who or what stopped it
#>          the rehearsal uses a crash instead of a clean stop; the result is the same, but the times differ
#>          the times in "./b/ERRORLOG" are 6 h behind this clock, and were converted
#> Time     2026-03-10, in local time of N1, UTC+01:00

## Trouble before an orderly handover makes its cause unknown, and an error of the disk explains it
file a/ERRORLOG; start 01:00:00 N1; primary 01:00:09; line 09:59:30 'Worker 0x1 appears to be non-yielding on Scheduler 3.'; leaves 10:00:00; secondary 10:00:05; waits 14:00:00; primary 14:00:02
file b/ERRORLOG; start 01:00:00 N2; waits 10:00:00; primary 10:00:02; line 13:59:50 'LogWriter: Operating system error 21 encountered.'; leaves 14:00:00
told
#> 2 FAILOVERS  1 of unknown cause, 1 unplanned: storage failure on N2 at 2026-03-10 14:00:00
#> WHEN                 ROLE   FROM  TO  DOWNTIME      CAUSE
#> 2026-03-10 10:00:02  Sales  N1    N2  at least 2 s  unknown
#> 2026-03-10 14:00:02  Sales  N2    N1  at least 2 s  storage-lost (probable)
#> Cause    probable cause: access to a disk was lost on N2
#> Outage   first logged at 14:00:00; ended at 14:00:02, when the cluster completed the failover
#> Impact   role Sales failed over from N2 to N1 and was down for at least 2 s
#> Unknown  whether the path, the storage or a reservation by another node is at fault
#>          whether this came first or only came with the failure; read the minutes before it
#>          the rehearsal fails the AG instead of its disk, as the loss of a database does with DB_FAILOVER
#> Time     2026-03-10, in local time of N1, UTC+01:00

## A user who forces a failover after the primary has stopped did not cause it
file a/ERRORLOG; start 01:00:00 N1; primary 01:00:09; stop 10:00:00
file b/ERRORLOG; start 01:00:00 N2; waits 10:00:01; state 10:20:00 RESOLVING_NORMAL RESOLVING_PENDING_FAILOVER 'of a user initiated failover'; primary 10:20:03
told
#> 1 OUTAGE  the SQL Server service was stopped on request on N1; no automatic failover followed, and the outage lasted 20 min 3 s
#> Outage   first logged at 10:00:00; ended at 10:20:03, when a user failed the role over to N2 manually
#> Impact   role Sales failed over from N1 to N2 and was down for 20 min 3 s
#> Unknown  who or what stopped it
#>          why no other replica took over; it may have been down, not synchronized or set to manual failover
#> Note     to learn why nothing took over, add your export or estate file to this command
#> Time     2026-03-10, in local time of N1, UTC+01:00

## A clustered instance changes its node when its next log is of another
fci() { file "$1"; start "$2" SQLV1; line "$2" "The NETBIOS name of the local node that is running the server is '$3'."; }
fci LOG/ERRORLOG.3 01:00:00 N1; stop 08:00:00
fci LOG/ERRORLOG.2 08:00:20 N2
fci LOG/ERRORLOG.1 12:01:00 N1; line 12:01:00 'This instance of SQL Server last reported using a process ID of 90 at 10/03/2026 12:00:10 (local).'; stop 15:00:00
fci LOG/ERRORLOG 15:00:15 N1
told
#> 2 FAILOVERS  1 probably planned, 1 unplanned; 1 other incident (1 of unknown cause); shown below: crash on N2 at 2026-03-10 12:01:00
#> WHEN                 ROLE   FROM  TO  DOWNTIME       CAUSE
#> 2026-03-10 08:00:20  SQLV1  N1    N2  at least 20 s  moved by an administrator (probable)
#> 2026-03-10 12:01:00  SQLV1  N2    N1  at most 50 s   crashed
#> 2026-03-10 15:00:15  SQLV1  N1    N1  at least 15 s  sql-stopped
#> Cause    SQL Server ended on N2 without a clean shutdown
#> Impact   role SQLV1 failed over from N2 to N1 and was down for at most 50 s
#> Unknown  whether only the process crashed, or the whole node failed or lost power
#> Time     2026-03-10, in local time of SQLV1, UTC+01:00

## cluster.log decides what an error log leaves open
# Tier: thorough
file a/ERRORLOG; start 01:00:00 N1; primary 01:00:09; leaves 10:00:00; secondary 10:00:05; waits 14:00:00; primary 14:00:02
file b/ERRORLOG; start 01:00:00 N2; waits 10:00:00; primary 10:00:02; leaves 14:00:00
file cluster.log; echo 'The logs were generated using Coordinated Universal Time (UTC).' > cluster.log
trace 08:59:59 '[RES] SQL Server Availability Group: [hadrag] Failure detected, diagnostics heartbeat is lost'
trace 09:00:01 '[RCM] move of group Sales from N1(1) to N2(2) of type MoveType::Failover is about to succeed'
trace 13:00:01 '[RCM] move of group Sales from N2(2) to N1(1) of type MoveType::Manual is about to succeed'
told
#> 2 FAILOVERS  1 planned, 1 unplanned: health check timeout on N1 at 2026-03-10 09:59:59
#> WHEN                 ROLE   FROM  TO  DOWNTIME      CAUSE
#> 2026-03-10 10:00:02  Sales  N1    N2  at least 3 s  health-check-timeout
#> 2026-03-10 14:00:02  Sales  N2    N1  2 s           moved by an administrator
#> Cause    SQL Server did not answer the cluster's health check in time
#> Outage   first logged at 09:59:59; ended at 10:00:02, when the cluster completed the failover
#> Impact   role Sales failed over from N1 to N2 and was down for at least 3 s
#> Unknown  why SQL Server froze
#>          the times in "./cluster.log" are 1 h behind this clock, and were converted
#> Time     2026-03-10, in local time of N1, UTC+01:00

## In cluster.log, a takeover and the move back are two incidents
file N2_cluster.log
trace 10:00:00 "[NETWORK] Missed 40% of the heart beats with node 'N1' (1) on route 192.0.2.12:~3343~->192.0.2.11:~3343~"
trace 10:00:12 '[NETWORK] Lost connection to node N1'
trace 10:00:13 '[RCM] move of group Sales from N2(2) to N2(2) of type MoveType::NodeDown is about to succeed'
trace 10:01:30 '[RCM] move of group Sales from N2(2) to N1(1) of type MoveType::Manual is about to succeed'
cp N2_cluster.log N3_cluster.log
told
#> 2 FAILOVERS  1 planned, 1 unplanned: lost heartbeats from N1 at 2026-03-10 10:00:13
#> WHEN                 ROLE   FROM  TO  DOWNTIME  CAUSE
#> 2026-03-10 10:00:13  Sales  N1    N2  unknown   heartbeats-lost
#> 2026-03-10 10:01:30  Sales  N2    N1  unknown   moved by an administrator
#> Cause    the cluster lost contact with N1
#> Impact   role Sales failed over from N1 to N2
#> Unknown  whether that node crashed, froze or was cut off; each side blames the other
#> Time     2026-03-10, in UTC, unless the log was made with local times

## A connection that is lost without missed heartbeats is a stop
# Tier: thorough
file cluster.log; trace 10:00:12 '[NETWORK] Lost connection to node N1'
told
#> 1 INCIDENT  probable cause: Windows or the Cluster service was stopped on N1
#> Unknown  who requested the stop
#>          whether this came first or only came with the failure; read the minutes before it
#> Time     2026-03-10, in UTC, unless the log was made with local times

## Quarantine is named where the cluster logs it, and suspected at the third loss of quorum
# Tier: thorough
file cluster.log
trace 10:00:00 "Cluster node 'N1' was removed from the active failover cluster membership."
trace 10:00:01 "Cluster node 'N1' has been quarantined. The node experienced '3' consecutive failures within an hour."
callboard explain cluster.log | sed -n '1p; /^Next/p; /what-if/p'
#> 1 INCIDENT  the cluster lost contact with N1, and then the cluster quarantined N1
#>            callboard what-if shipped:replica-pair network-cut N1 lasts=40s --then network-cut N1 lasts=40s --then network-cut N1 lasts=40s
#> Next     read the System log of the lost node for that minute; if it kept running, check the network, its load and snapshots; a quarantined node stays out for 2 hours by default; fix why it left the cluster, then start it with the ClearQuarantine switch of `Start-ClusterNode`
rm cluster.log; file a/ERRORLOG; start 01:00:00 N1; secondary 01:00:09
for at in 10:00 10:05; do no_quorum $at:00; secondary $at:50; done; no_quorum 10:58:00
callboard explain . | grep quarantine
#>          whether the cluster has quarantined that node, which lost quorum 3 times within an hour; event 1672 shows that

## A secondary leaves its role before Windows shuts down, and the group stays online if the primary's log shows it
file b/ERRORLOG; start 01:00:00 N2; secondary 01:00:12; no_quorum 10:00:00; waits 10:00:00; shutdown 10:00:07
told
#> 1 INCIDENT  Windows was shut down or restarted on N2
#> Impact   it was a secondary replica at the time
#> Unknown  who requested the stop
#> Time     2026-03-10, in local time of N2, UTC+01:00
file a/ERRORLOG; start 01:00:00 N1; primary 01:00:09; line 10:00:11 "A connection timeout has occurred on a previously established connection to availability replica 'N2'."
told
#> 1 INCIDENT  Windows was shut down or restarted on N2
#> Impact   it was a secondary replica at the time, and role Sales stayed online on N1
#> Unknown  who requested the stop
#> Time     2026-03-10, in local time of N1, UTC+01:00

## A shutdown long after a move did not cause the move
# Tier: thorough
file a/ERRORLOG; start 01:00:00 N1; primary 01:00:09; leaves 10:00:00; secondary 10:00:05; no_quorum 10:01:16; shutdown 10:01:24
file b/ERRORLOG; start 01:00:00 N2; waits 10:00:00; primary 10:00:03
told
#> 1 FAILOVER  probable cause: a person or a tool requested a failover, and then Windows was shut down or restarted on N1
#> Impact   role Sales failed over from N1 to N2 and was down for 3 s
#> Unknown  whether a failed health check took the role offline instead, which looks the same here; cluster.log shows that
#> Time     2026-03-10, in local time of N1, UTC+01:00

## The first replica to start takes over from nobody, unless its partner ran in the meantime
file a/ERRORLOG; start 09:10:04 N1; secondary 09:10:11; waits 09:10:20; primary 09:10:22; knows 09:10:49 N1 N2
file b/ERRORLOG; start 09:10:40 N2; alive 09:10:40 09:08:00; secondary 09:10:47
told
#> NO INCIDENT  these lines show no failover and no failed role
#> Caution  that says nothing about other times or nodes
rm b/ERRORLOG; start 09:10:40 N2; alive 09:10:40 09:10:15; secondary 09:10:47
told
#> 1 FAILOVER  role Sales failed over from N2 to N1 and was down for at least 2 s; these lines do not say why
#> Outage   first logged at 09:10:20; ended at 09:10:22, when the cluster completed the failover
#> Unknown  why the role left N2
#> Time     2026-03-10, in local time of N1, UTC+01:00

## A partner that was a secondary or stopped all the time is not the old primary
# Tier: thorough
file a/ERRORLOG; start 01:00:00 N1; secondary 01:00:11; knows 01:00:12 N1 N2; waits 10:00:00; primary 10:00:02
file b/ERRORLOG; start 01:00:00 N2; secondary 01:00:11; waits 10:00:00; secondary 10:00:04
told
#> 1 FAILOVER  role Sales failed over from another server to N1 and was down for at least 2 s; these lines do not say why
#> Outage   first logged at 10:00:00; ended at 10:00:02, when the cluster completed the failover
#> Unknown  which server was the primary before, and why it lost the role; that is in its error log
#> Time     2026-03-10, in local time of N1, UTC+01:00
rm b/ERRORLOG; file b/ERRORLOG.1; start 01:00:00 N2; secondary 01:00:11; stop 08:00:00
file b/ERRORLOG; start 12:00:00 N2; alive 12:00:00 08:00:00; secondary 12:00:05
told
#> 1 FAILOVER  1 of unknown cause; 1 other incident (1 planned); shown below: failure of unknown cause at 2026-03-10 10:00:00
#> WHEN                 ROLE   FROM     TO  DOWNTIME      CAUSE
#> 2026-03-10 10:00:02  Sales  unknown  N1  at least 2 s  unknown
#> Cause    role Sales failed over from another server to N1 and was down for at least 2 s; these lines do not say why
#> Outage   first logged at 10:00:00; ended at 10:00:02, when the cluster completed the failover
#> Unknown  which server was the primary before, and why it lost the role; that is in its error log
#> Time     2026-03-10, in local time of N1, UTC+01:00
#> WHEN                 LOG                  CAUSE        INCIDENT WITHOUT A FAILOVER
#> 2026-03-10 08:00:00  b/ERRORLOG.1 line 6  sql-stopped  The SQL Server service was stopped on request on N2. It was a secondary replica at the time.

## A fatal exception speaks for a crash of the process only if the log ends with it
# Tier: thorough
file a/ERRORLOG.1; start 01:00:00 N1; primary 01:00:09; exception 11:20:31
file a/ERRORLOG; start 11:40:00 N1; secondary 11:40:05
file b/ERRORLOG; start 01:00:00 N2; waits 11:20:36; primary 11:20:43
callboard explain . | labelled Verdict Impact Unknown Next
#> 1 FAILOVER  SQL Server ended on N1 right after a fatal exception, so probably only its process crashed
#> Impact   role Sales failed over from N1 to N2 and was down for at least 7 s
#> Unknown  what raised the exception; the memory dump shows that
#> Next     open the newest SQLDump*.txt of that time in the LOG folder of that node: it names the statement and the module that failed; keep the .mdmp file beside it for support
rm a/ERRORLOG.1; file a/ERRORLOG.1; start 01:00:00 N1; primary 01:00:09; exception 08:00:00
told
#> 1 FAILOVER  SQL Server ended on N1 without a clean shutdown
#> Outage   first logged at 11:20:36; ended at 11:20:43, when the cluster completed the failover
#> Impact   role Sales failed over from N1 to N2 and was down for at least 7 s
#> Unknown  whether only the process crashed, or the whole node failed or lost power
#> Time     2026-03-10, in local time of N1, UTC+01:00

## A session that ends with an exception is no stop of SQL Server
# Tier: thorough
file a/ERRORLOG; start 01:00:00 N1; primary 01:00:09
line 08:00:00 'A user request from the session with SPID 61 generated a fatal exception. SQL Server is terminating this session.'
told
#> NO INCIDENT  these lines show no failover and no failed role
#> Caution  that says nothing about other times or nodes
#> Warning  the lines report other trouble; the table shows the first of each kind
#> Time     local time of N1, UTC+01:00
#> 2026-03-10 08:00:00  line 6  a session of SQL Server has a fatal exception on N1

## The log of a stalled primary alone does not date the takeover
# Tier: thorough
file a/ERRORLOG; start 01:00:00 N1; primary 01:00:09; leaves 03:07:42 'the lease has expired'; secondary 03:07:51; waits 06:00:00; primary 06:00:02
told
#> 2 FAILOVERS  1 of unknown cause, 1 unplanned: lease timeout on N1 at 2026-03-10 03:07:42
#> WHEN                 ROLE   FROM     TO       DOWNTIME      CAUSE
#> 2026-03-10 03:07:42  Sales  N1       unknown  unknown       lease-expired; the takeover can be earlier
#> 2026-03-10 06:00:02  Sales  unknown  N1       at least 2 s  unknown
#> Cause    the lease between SQL Server and the cluster expired on N1
#> Impact   role Sales failed over from N1 to another server
#> Unknown  why SQL Server, the Cluster service or the whole node was frozen
#>          when the other server took over, which can be minutes earlier: a frozen server writes its log late
#> Note     the longest outage on record (2 s): failure of unknown cause at 2026-03-10 06:00:00
#> Time     2026-03-10, in local time of N1, UTC+01:00

## A replica is rehearsed as a replica, and a verb that only stands in is named as that
file a/ERRORLOG; start 01:00:00 N1; primary 01:00:09; line 09:59:50 'LogWriter: Operating system error 21 encountered.'; leaves 10:00:00; secondary 10:00:05; waits 14:00:00; primary 14:00:02
file b/ERRORLOG; start 01:00:00 N2; waits 10:00:00; primary 10:00:02; stop 14:00:00
callboard explain . -v | grep -A 1 '^ *callboard what-if'
#>            callboard what-if shipped:replica-pair fail "Sales AG" --then fail "Sales AG"
#>          the rehearsal fails the AG instead of its disk, as the loss of a database does with DB_FAILOVER
#> --
#>     callboard what-if shipped:replica-pair service-kill "Sales AG"
#> The rehearsal uses a crash instead of a clean stop; the result is the same, but the times differ.
