## A date that can be read in two ways is named, until another log or the option settles it
printf 'Critical,10/03/2026 14:00:01,FailoverClustering,1135,None,Cluster node N1 was removed from the active failover cluster.\n' > System.csv
callboard explain . | grep -e ^Time -e date-order; callboard explain . --date-order day-first | grep -e ^Time -e date-order
#>          the dates in "./System.csv" were read with the month first; if that is wrong, add `--date-order day-first`
#> Time     2026-10-03, in local time
#> Time     2026-03-10, in local time
file a/ERRORLOG; start 01:00:00 N1; callboard explain . | grep -e ^Time -e date-order
#> Time     2026-03-10, in local time of N1, UTC+01:00

## A piece of cluster.log that fits two failovers is left out, until the option settles it
file a/ERRORLOG; start 01:00:00 N1; primary 01:00:09; leaves 10:00:00; secondary 10:00:05; waits 10:20:00; primary 10:20:02; leaves 11:00:00
file b/ERRORLOG; start 01:00:00 N2; waits 10:00:00; primary 10:00:02; leaves 10:20:00; secondary 10:20:05; waits 11:00:00; primary 11:00:02
file cluster.log; trace 10:00:01 '[RCM] move of group Sales from N1(1) to N2(2) of type MoveType::Manual is about to succeed'
callboard explain . | grep '  Sales\|utc-offset'; callboard explain . --utc-offset cluster.log=0 | grep '  Sales'
#> 2026-03-10 10:00:02  Sales  N1    N2  2 s       moved by an administrator (probable)
#> 2026-03-10 10:20:02  Sales  N2    N1  2 s       moved by an administrator (probable)
#> 2026-03-10 11:00:02  Sales  N1    N2  2 s       moved by an administrator (probable)
#>          the events in "./cluster.log" fit the other logs at two times, so they were left out; add `--utc-offset './cluster.log=+HH:MM'`
#> 2026-03-10 10:00:02  Sales  N1    N2  2 s       moved by an administrator (probable)
#> 2026-03-10 10:20:02  Sales  N2    N1  2 s       moved by an administrator (probable)
#> 2026-03-10 11:00:02  Sales  N1    N2  2 s       moved by an administrator
callboard explain . --utc-offset other.log=-7
#> error: invalid `--utc-offset`: no log or folder named `other.log` was read
#> [exit 2]

## A log in UTC meets local time on both sides of the start of summer time
file a/ERRORLOG; start 01:00:00 N1; primary 01:00:09; leaves 10:00:00; secondary 10:00:05; day=2026-04-10; waits 10:00:00; primary 10:00:02
file b/ERRORLOG; day=2026-03-10; start 01:00:00 N2; waits 10:00:00; primary 10:00:02; day=2026-04-10; leaves 10:00:00
printf 'timestamp (UTC),replica,previous_state,current_state\n2026-03-10 09:00:02,N2,PRIMARY_PENDING,PRIMARY_NORMAL\n2026-04-10 08:00:00,N2,PRIMARY_NORMAL,RESOLVING_NORMAL\n' > health.csv
callboard explain . | grep -e ^2026 -e ^Time
#> 2026-03-10 10:00:02  Sales  N1    N2  2 s       moved by an administrator (probable)
#> 2026-04-10 10:00:02  Sales  N2    N1  2 s       moved by an administrator (probable)
#> Time     2026-04-10, in local time of N1

## cluster.log tells where and when the role of a stalled primary went
# Tier: thorough
file a/ERRORLOG; start 01:00:00 N1; primary 01:00:09; leaves 14:06:00 'the lease has expired'; secondary 14:06:05
file cluster.log; trace 13:00:01 '[RCM] move of group Sales from N1(1) to N2(2) of type MoveType::Failover is about to succeed'
callboard explain . | without_next
#> 1 FAILOVER  the lease between SQL Server and the cluster expired on N1
#> Impact   role Sales failed over from N1 to N2
#> Unknown  why SQL Server, the Cluster service or the whole node was frozen
#> Note     the old primary, N1, did not log the failover until 5 min 59 s later, which suggests that it was frozen
#>          to simulate it on a sample cluster:
#>            callboard what-if shipped:replica-pair service-hang "Sales AG"
#>          the times in "./cluster.log" are 1 h behind this clock, and were converted; that is inferred from events in both logs
#> Time     2026-03-10, in local time of N1, UTC+01:00
#> TIME      EVIDENCE            WHAT THE LOG SHOWS
#> 14:00:01  cluster.log line 1  role Sales moves from N1 to N2
#> 14:06:00  a/ERRORLOG line 6   N1 stops being the primary of role Sales: its lease has expired
#> 14:06:05  a/ERRORLOG line 7   N1 is a secondary of role Sales

## A fault soon after a move is another incident, also beside error logs
file a/ERRORLOG; start 01:00:00 N1; primary 01:00:09; leaves 10:00:00; secondary 10:00:05
file b/ERRORLOG; start 01:00:00 N2; waits 10:00:00 'of a user initiated failover'; primary 10:00:02
file cluster.log; trace 09:00:50 '[IM] got event: Remote endpoint 192.0.2.12:~3343~ unreachable from 192.0.2.11:~3343~'
callboard explain . | labelled Verdict Table
#> 1 FAILOVER  1 planned; 1 other incident (1 unplanned); shown below: lost heartbeats from a node at 2026-03-10 10:00:50
#> WHEN                 ROLE   FROM  TO  DOWNTIME  CAUSE
#> 2026-03-10 10:00:02  Sales  N1    N2  2 s       moved by an administrator
#> TIME      EVIDENCE            WHAT THE LOG SHOWS
#> 10:00:50  cluster.log line 1  192.0.2.12 is unreachable
#> WHEN                 LOG                 CAUSE            INCIDENT WITHOUT A FAILOVER
#> 2026-03-10 10:00:50  cluster.log line 1  heartbeats-lost  The cluster lost contact with a node.

## The move of a clustered instance counts once, although cluster.log has another name for it
fci() { file "$1"; start "$2" 'SQLV1\A'; line "$2" "The NETBIOS name of the local node that is running the server is '$3'."; }
fci LOG/ERRORLOG.1 01:00:00 N1; stop 08:00:00; fci LOG/ERRORLOG 08:00:20 N2
file cluster.log; trace 07:00:05 '[RCM] move of group SQL Server (A) from N1(1) to N2(2) of type MoveType::Manual is about to succeed'
told
#> 1 FAILOVER  a person or a tool requested a failover
#> Impact   role "SQLV1\A" failed over from N1 to N2 and was down for at least 20 s
#> Unknown  who requested the failover, a person or a patch tool
#>          the times in "./cluster.log" are 1 h behind this clock, and were converted; that is inferred from events in both logs
#> Time     2026-03-10, in local time of "SQLV1\A", UTC+01:00

## A translated restart is neither a crash nor "nothing"
# Tier: thorough
file a/ERRORLOG.1; head_at 01:00:00; line 02:00:00 'SQL Server wird beendet, weil das System heruntergefahren wird.'
file a/ERRORLOG; head_at 02:05:00; line 02:05:01 "Starting up database 'master'."
told
#> UNKNOWN  whether a role failed over: not all of these logs were understood
#> Unknown  the language of "./a/ERRORLOG.1" is not English, so only states and error numbers were read, and no stop or crash; add cluster.log or the Application log for those

## Nor is a table that cuts its lines, or a file of an unknown form
echo '3/20/2026 2:02:11 PM spid31s The state of the local availability replica in avail...' > table.txt
echo '2026-03-20 14:02:11 monitor: the group has moved' > monitor.log
told
#> UNKNOWN  whether a role failed over: not all of these logs were understood
#> Unknown  some replica states in "./table.txt" are cut off or have no time, first in line 1; use the ERRORLOG files themselves, or `Export-Csv`
#>          most lines of "./monitor.log" are in a format that callboard does not know

## A folder without logs, a missing folder and the keyword of a cause are told apart
# Tier: thorough
mkdir logs; callboard explain logs; callboard explain oldlogs; callboard explain admin-move | head -1
#> error: cannot read `logs`: it is a folder without logs; put ERRORLOG, cluster.log or an export of the event log into it
#> [exit 4]
#> error: cannot read `oldlogs`: there is no such file or folder
#> [exit 4]
#> KNOWN  admin-move · a person or a tool moved a role

## The page has a lane for each server, and the line that proves a cause
callboard explain shipped:logs -o history.html; grep -o 'scope="row">N.\|data-hold="[a-z]*">' history.html | tr -d '\n' | sed 's/data-hold=\|scope="row"\|"//g; s/>/ /g'; echo
#> 3 FAILOVERS  2 planned, 1 unplanned: lease timeout on N1 at 2026-03-10 14:02:10
#> Wrote history.html; open it in a browser.
#>  N1yes no yes no  N2no yes no yes
grep -o '<samp>SQL Server is term[^<]*' history.html
#> <samp>SQL Server is terminating because of a system shutdown.

## The answer about a busy day fits a console
file a/ERRORLOG; start 00:00:00 N1; primary 00:00:09; for hour in $(seq 10 19); do leaves $hour:00:00; secondary $hour:00:05; no_quorum $hour:10:00; waits $hour:30:00; primary $hour:30:02; done
callboard explain . | fold -w 120 | wc -l
#> 29
