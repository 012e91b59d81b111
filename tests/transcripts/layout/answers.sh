## A fault that the cluster survives has its outage, the risk that stays, and one next step
# Tier: thorough
callboard what-if shipped:k2d lose N2
#> YES, BUT  the cluster survives when N2 loses power only if nothing else fails
#>
#> Outage   ISG is offline for about 30 s, N2 -> N1; SQLG stays online
#> Impact   SSIS runs on N1 with P:\SSIS\MsDtsSrvr.ini.xml, as intended
#>          packages in msdb from C1: denied (double hop), as before
#> Risk     until N2 is back, the whole cluster would stop if N1 or the witness failed
#>
#> Next     bring N2 back; this failure needs no other manual recovery
#> Simulated from shipped:ssis-own-role; your cluster was not touched. Assumed: 1 default value. More: -v

## A patch has the steps around it, and the statement of its failover on a line of its own
# Tier: thorough
callboard what-if shipped:two-data-centers patch
#> YES, BUT  you can start a rolling patch of N3, N2 and N1 only if nothing else fails
#>
#> Data         no committed data is lost
#> Outage       Orders is offline for about 10 s, N1 -> N2
#> Risk         while N2 is unavailable, a forced failover could lose data if N1 failed
#>              while N1 is unavailable, a forced failover could lose data if N2 failed
#>              automatic failover is off during patching: if the primary fails, Orders stays offline until you act
#> Steps        1 set N1 and N2 to manual failover
#>              2 drain, patch, restart and resume N3, then N2
#>              3 when N2 is SYNCHRONIZED, fail over; run on N2:
#>                  ALTER AVAILABILITY GROUP [Orders AG] FAILOVER
#>              4 drain, patch, restart and resume N1
#>              5 finally, set N1 and N2 back to automatic failover
#> Assumed      a restart takes 60 s, not counting updates and resynchronization
#> Not checked  whether logins, jobs and other server objects match on all replicas (run the replica query: `callboard import --query`)
#>
#> Next         plan the rolling patch of all nodes:
#>                callboard plan shipped:two-data-centers --change patch
#> Simulated from shipped:two-data-centers; your cluster was not touched. Assumed: 11 default values. More: -v

## A forced failover has its warning about data, and its steps in order
# Tier: thorough
callboard what-if shipped:two-data-centers lose Main
#> NO  the cluster does not survive if site Main loses power (N1 and N2 together)
#>
#> Problem  the whole cluster stops: role Orders stays offline until you act
#> Cause    the cluster has no quorum
#> Data     a failover to N3 can lose data in Billing and Orders: it is asynchronous, and was about 4 s behind when measured
#> Recover  bring N1 back; Orders is then online with no data loss (simulated)
#> Or       as a last resort, follow these steps; Orders is then online, but committed data can be lost (simulated):
#>          1 prevent split brain: make sure N1 and N2 are down and clients cannot reach them (not simulated)
#>          2 force quorum on N3; run on N3:
#>              Stop-Service ClusSvc; Start-ClusterNode -Name 'N3' -FixQuorum
#>          3 force a failover of Orders to N3; run on N3:
#>              ALTER AVAILABILITY GROUP [Orders AG] FORCE_FAILOVER_ALLOW_DATA_LOSS
#>          4 remove the vote from N1 and N2 (not simulated); run on N3:
#>              (Get-ClusterNode -Name 'N1').NodeWeight = 0; (Get-ClusterNode -Name 'N2').NodeWeight = 0
#>          for the failback steps, add --show recovery
#>
#> Simulated from shipped:two-data-centers; your cluster was not touched. Assumed: 3 default values. More: -v

## A service that comes back wrong is the problem, although it shows Online
callboard what-if shipped:contoso patch SQL1
#> NO  do not patch SQL1 yet
#>
#> Problem  "Import service" starts on SQL2 with the wrong configuration, yet shows Online
#> Cause    "Import service" has no registry checkpoint for its configuration path, so each node can load a different file (SSIS010)
#>          the configuration path on SQL2 is "C:\Program Files\Microsoft SQL Server\150\DTS\Binn\MsDtsSrvr.ini.xml", but on SQL1 it is "S:\SSIS\MsDtsSrvr.ini.xml" (SSIS018)
#> Fix      add a registry checkpoint to Import service for `SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile`
#>          with this fix, the service comes back correctly in about 30 s (simulated)
#> Outage   Finance is offline for about 30 s, SQL1 -> SQL2; 2 roles stay online
#> Risk     while SQL1 is unavailable, Documents and Finance would stay offline and a forced failover could lose data if SQL2 failed
#>          automatic failover is off during patching: if the primary fails, Orders stays offline until you act
#> Assumed  a restart takes 60 s, not counting updates and resynchronization
#>
#> Next     plan the fix:
#>            callboard plan shipped:contoso --change fix
#> Simulated from shipped:contoso; your cluster was not touched. Assumed: 13 default values. More: -v

## A report has each problem once with its cause and its fix, the data at risk, and what else was tried
# Tier: thorough
callboard report shipped:contoso
#> FIX NEEDED  Contoso does not survive the loss of SQL1
#>
#> Problem  "Import service" comes back on SQL2 with the wrong configuration if SQL1 fails; it misses a recovery objective
#> Cause    "Import service" has no registry checkpoint for its configuration path, so each node can load a different file (SSIS010)
#>          the configuration path on SQL2 is "C:\Program Files\Microsoft SQL Server\150\DTS\Binn\MsDtsSrvr.ini.xml", but on SQL1 it is "S:\SSIS\MsDtsSrvr.ini.xml" (SSIS018)
#> Fix      add a registry checkpoint to Import service for `SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile`
#>          with this fix, the service comes back correctly in about 50 s (simulated)
#> Data     if site "Head office" loses power (SQL1 and SQL2 together): a failover to SQL3 can lose about 4 s of data in Orders
#> Accepted 2 warnings about "Import service" (-v)
#>
#> FAILURE                          RECOVERY                                                     DOWNTIME (RTO)  DATA LOSS (RPO)
#> SQL1 is lost                     Online, but not working                                      until you act   none
#> site "Head office" is lost       forced failover to SQL3; Documents and Finance stay offline  until you act   about 4 s
#> network "Head office LAN" fails  forced failover to SQL3; Documents and Finance stay offline  until you act   about 25 s
#> one of 4 disks fails             manual                                                       until you act   since last backup
#> "Import service" hangs           manual                                                       until you act   none
#> ... and 4 more rows (-v)
#>
#> Next     plan the fix:
#>            callboard plan shipped:contoso --change fix
#> Simulated from shipped:contoso; your cluster was not touched. More: -v
#> Wrote contoso.html; open it in a browser.

## A healthy cluster has nothing to fix
# Tier: thorough
callboard report shipped:replica-pair
#> NOTHING TO FIX  "Replica pair" survives the loss of any one server or the witness
#>
#> Note         the primary's log grows while a replica is down; free space was not checked
#> Not checked  whether logins, jobs and other server objects match on all replicas (run the replica query: `callboard import --query`)
#>
#> FAILURE                            RECOVERY   DOWNTIME (RTO)    DATA LOSS (RPO)
#> N1 is lost                         automatic  about 30 s        none
#> N2 or the witness is lost          automatic  none              none
#> network "Cluster Network 1" fails  manual     until you act     none
#> any other component fails          automatic  up to about 80 s  none
#>
#> Next         nothing to fix now; the HTML report has the steps for each manual recovery
#> Simulated from shipped:replica-pair; your cluster was not touched. More: -v
#> Wrote replica-pair.html; open it in a browser.

## A closed gate has its reason as the problem, apart from the warnings
# Tier: thorough
callboard plan shipped:contoso --change patch | sed '/^# /,/^$/d'
#> NOT READY  blocked by a safety check; do not run this plan
#>
#> Problem  In step 6, Import service comes online on SQL2 with a wrong configuration.
#> Cause    "Import service" has no registry checkpoint for its configuration path, so each node can load a different file (SSIS010)
#>          the configuration path on SQL2 is "C:\Program Files\Microsoft SQL Server\150\DTS\Binn\MsDtsSrvr.ini.xml", but on SQL1 it is "S:\SSIS\MsDtsSrvr.ini.xml" (SSIS018)
#> Fix      add a registry checkpoint to Import service for `SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile`
#>          with this fix, the service comes back correctly in about 50 s (simulated)
#> Outage   "Import service" is offline twice, for about 60 s in total
#>          "Finance SQL Server" is offline twice, for about 50 s in total
#>          "Documents file server" is offline for about 15 s
#>          "Orders availability group" is offline for about 10 s
#> Risk     While SQL1 is paused or down, Documents, Finance and Orders could stop working if SQL2 fails, and a forced failover could lose data. Likewise for SQL2 in place of SQL1.
#> Warning  From step 1 to step 14, Orders availability group has no automatic failover.
#>          A recovery objective is missed, with or without this change: DBA can list packages in msdb within 180s after losing a node.
#> Note     a failure right after steps 1 to 13 would miss a recovery objective
#> Rollback steps 4, 6, 7 and 11 cannot be rolled back
#>
#> Next     plan the fix:
#>            callboard plan shipped:contoso --change fix
#> Simulated: each step, its failures and its rollback; your cluster was not touched. 2 recovery objectives met, 1 missed. Assumed: 5 default values. More: -v
#> [exit 1]

## An import names its gaps in the user's words, and the facts of one collector are one thing to fetch
callboard import "$PROJECT/tests/fixtures/exports/alma.collected.json" -o prod
#> IMPORTED, WITH GAPS  cluster ALMA: 3 nodes, 5 roles, 28 resources and 3 accounts
#>
#> Unknown  the possible owners, the services and the SSIS settings, at least in part
#>          to collect it, run the collector on any node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1
#> Note     the replicas of the availability group `Orders` are not known, and its owners are left out because SQL Server sets them at each failover; add the result of `callboard import --query`
#> Wrote    prod/estate.toml and 3 more files
#>
#> Next     see whether it would survive a failure:
#>            callboard report prod/estate.toml
#> Only files were read; your cluster was not touched. More: -v
callboard what-if prod lose ALMA1
#> UNKNOWN  whether the cluster survives if ALMA1 loses power
#>
#> Unknown      where Orders can fail over to, and whether that loses data; the state of the replicas of Orders
#> Caution      this answer assumes Windows defaults for what was not collected
#>              the replicas of role Orders were not collected; this answer assumes a synchronized replica with automatic failover on every node
#>              the collector skipped ALMA1, ALMA3 and SQL Server; run the script of `callboard import --collector` again, without -ThisNode
#> Outage       3 roles come back automatically, the last within about 45 s; 2 roles stay online
#> Risk         until ALMA1 is back, the whole cluster would stop if ALMA2 or the witness failed
#> To do        bring ALMA1 back
#> Not checked  SQL Server's account, tempdb folders and certificate on ALMA2
#>
#> ROLE                        DOWNTIME    NODE
#> "SQL Server (MSSQLSERVER)"  about 45 s  ALMA1 -> ALMA2
#> ALMADTC                     about 35 s  ALMA1 -> ALMA2
#> Orders                      about 30 s  ALMA1 -> ALMA2
#>
#> Next         to collect it, run the replica query on the primary and import the result:
#>                callboard import --query -o replicas.sql
#> Simulated from prod/estate.toml, read on 2026-03-14; your cluster was not touched. Assumed: 14 default values. More: -v

## Notes are only counted beside errors, and the reason of an accepted finding is said once
# Tier: thorough
callboard validate shipped:contoso | cut -c 1-100
#> 2 ERRORS  in shipped:contoso; -v adds 6 notes
#>
#> Problem  "Import service" comes back on SQL2 with the wrong configuration if SQL1 fails; it misses a
#> Error    SSIS010 shipped:contoso:169: `Import service` has no registry checkpoint for its configurat
#>          SSIS018 shipped:estates/contoso/default.reg:6: the configuration path on `SQL2` is `C:\Prog
#> Fix      add a registry checkpoint to Import service for `SOFTWARE\Microsoft\Microsoft SQL Server\15
#>
#> Next     plan the fix:
#>            callboard plan shipped:contoso --change fix
#> Only files were checked, not your cluster. More: -v
#> [exit 1]
callboard validate shipped:contoso --ignore SSIS | without_next | grep -A 1 CLU007
#> Note     CLU007 shipped:contoso:14: the cluster can stop if it loses site `Head office`
#> Accepted the branch is for disasters only, and quorum is forced there by hand

## A chain that fails has its path, its cause, and its fix as numbered steps
# Tier: thorough
callboard example iis-to-sql-server -o my.toml > /dev/null
callboard hop my.toml
#> FAILS AT HOP 2  WEB1 cannot pass the user's credentials to DB1 (double hop), so Anna reaches Orders as NT AUTHORITY\ANONYMOUS LOGON
#>
#> Path     Anna (WS1) --Kerberos--> Shop (WEB1) --NTLM, anonymous--> Orders (DB1)
#> Cause    the computer account WEB1$ is not trusted for delegation (assumed)
#> Message  Login failed for user 'NT AUTHORITY\ANONYMOUS LOGON'.
#> Fix      after these steps, Anna connects as CONTOSO\anna (simulated):
#>          1 check that Shop runs as WEB1$; if not, set `account` in your file and run hop again:
#>              $account = Read-Host -Prompt 'Account, without its domain'
#>          2 in AD, allow WEB1$ to delegate to MSSQLSvc/DB1.contoso.example:1433 (constrained delegation), using the ActiveDirectory module:
#>              Set-ADComputer -Identity $account -Add @{ 'msDS-AllowedToDelegateTo' = 'MSSQLSvc/DB1.contoso.example:1433' }
#>          3 purge the Kerberos tickets on WEB1:
#>              klist purge -li 0x3e7
#>          4 restart the application pool of Shop on WEB1 (this interrupts its users)
#>          5 purge the Kerberos tickets on WS1:
#>              klist purge
#> Or       4 more options (--show fixes)
#> Unknown  the fix rests on unread facts: the intranet zone, service accounts, the way of logging on, SPNs, aliases, enabled protocols, ports (1433 is assumed)
#>
#> Next     verify the assumptions first; this writes a read-only script that collects the settings:
#>            callboard hop my.toml --collector -o collect-chain.ps1
#> Simulated from my.toml; nothing was changed. Assumed: 19 default values. More: -v

## Logs have every change in a table, and then one incident
callboard explain shipped:logs
#> 3 FAILOVERS  2 planned, 1 unplanned: lease timeout on N1 at 2026-03-10 14:02:10
#>
#> WHEN                 ROLE   FROM  TO  DOWNTIME      CAUSE
#> 2026-03-10 02:10:04  Sales  N1    N2  4 s           node shut down
#> 2026-03-10 02:30:02  Sales  N2    N1  2 s           moved by an administrator
#> 2026-03-10 14:02:19  Sales  N1    N2  at least 9 s  lease-expired
#>
#> Cause    the lease between SQL Server and the cluster expired on N1
#> Outage   first logged at 14:02:10; ended at 14:02:19, when the cluster completed the failover
#> Impact   role Sales failed over from N1 to N2 and was down for at least 9 s
#> Unknown  why SQL Server, the Cluster service or the whole node was frozen
#> Note     the old primary, N1, did not log the failover until 6 min 11 s later, which suggests that it was frozen
#>          to simulate it on a sample cluster:
#>            callboard what-if shipped:replica-pair service-hang "Sales AG"
#> Time     2026-03-10, in local time of N1, UTC+01:00
#>
#> TIME      EVIDENCE             WHAT THE LOG SHOWS
#> 14:02:10  N2/ERRORLOG line 10  N2 stops being a secondary of role Sales
#> 14:02:19  N2/ERRORLOG line 11  N2 is the primary of role Sales
#> 14:08:30  N1/ERRORLOG line 8   N1 stops being the primary of role Sales: its lease has expired
#> 14:08:33  N1/ERRORLOG line 9   N1 is a secondary of role Sales
#>
#> Next     for the reason, also give the .xel files and cluster.log of N1 to `callboard explain`
#> Read 28 lines; your cluster was not touched. More: -v

## The brief format has the verdict, the reason, the warning about data and the next step
# Tier: thorough
callboard what-if shipped:two-data-centers lose Main --format brief
#> no: the cluster does not survive if site Main loses power (N1 and N2 together)
#> Problem  the whole cluster stops: role Orders stays offline until you act
#> Cause    the cluster has no quorum
#> Data     a failover to N3 can lose data in Billing and Orders: it is asynchronous, and was about 4 s behind when measured
#> Recover  bring N1 back; Orders is then online with no data loss (simulated)
callboard what-if shipped:k2d lose N2 --format brief
#> yes-if: the cluster survives when N2 loses power only if nothing else fails
#> Risk     until N2 is back, the whole cluster would stop if N1 or the witness failed
#> Outage   ISG is offline for about 30 s, N2 -> N1; SQLG stays online
#> Impact   SSIS runs on N1 with P:\SSIS\MsDtsSrvr.ini.xml, as intended
#>          packages in msdb from C1: denied (double hop), as before
#> Next     bring N2 back; this failure needs no other manual recovery

## A command that writes its result to a file says the verdict on standard error
"$PROGRAM" validate shipped:contoso --format junit -o findings.xml 2>&1 > /dev/null
#> 2 ERRORS  in shipped:contoso; -v adds 6 notes
#> Wrote findings.xml.
"$PROGRAM" plan shipped:contoso --change patch -o plan.html 2>&1 > /dev/null
#> NOT READY  blocked by a safety check; do not run this plan
#> Wrote plan.html; open it in a browser.
"$PROGRAM" what-if shipped:k2d lose N2 -o lose.html 2>&1 > /dev/null
#> YES, BUT  the cluster survives when N2 loses power only if nothing else fails
#> Wrote lose.html; open it in a browser.

## The commands of the next step of a plan lead to its script, and the stored plan has no unhashed lines
# Tier: thorough
callboard plan shipped:k2-before shipped:k2 | sed -n '/^Next/,$s/^ *callboard /callboard /p' > next.sh
. ./next.sh | grep -e '^READY' -e '^WRITTEN'
#> READY  10 steps, with an outage, can be rolled back
#> WRITTEN  the script is apply.ps1, with checklist.md and ansible.yml beside it
grep -c '"parts"' plan.json
#> 0

## Renaming the servers changes only their names
# Tier: thorough
take scenarios/estates/two-data-centers.toml
sed 's/N1/ALPHA/g; s/N2/BRAVO/g; s/N3/CHARLIE/g' two-data-centers.toml > named.toml
callboard plan two-data-centers.toml --change patch | labelled Risk
#> Risk     While N2 is paused or down, Orders could stop working if N1 fails, and a forced failover could lose data. Likewise for N1 in place of N2.
callboard plan named.toml --change patch | labelled Risk
#> Risk     While BRAVO is paused or down, Orders could stop working if ALPHA fails, and a forced failover could lose data. Likewise for ALPHA in place of BRAVO.

## A service that starts at boot on every node is one cause
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2 scenarios/estates/k2d
sed -i 's/start-type = "Manual"/start-type = "Automatic"/' ssis-own-role.toml
callboard validate ssis-own-role.toml | labelled Verdict Cause
#> FIX NEEDED  1 problem in ssis-own-role.toml
#> Cause    the startup type of MsDtsServer130 on N1 is Automatic, so SSIS starts at boot without its configuration file (SSIS035); likewise on N2
#>          see ssis-own-role.toml:21
