# The advice after a failure is simulated before it is shown.

## A replica whose network is down is not the one to go on with
# Tier: thorough
callboard what-if shipped:contoso network-cut "Head office LAN" | labelled Data
#> Data     a failover to SQL3 can lose data in Orders: it is asynchronous, and is about 25 s behind, including the time the primary ran without it

## After the loss of a site with the witness, two votes must come back; the forced way goes on to the way back
# Tier: thorough
two_sites
to_do what-if sites.toml lose Main
callboard what-if sites.toml lose Main --show recovery | sed -n '/^recovery 1/,$p'
#> Recover  bring A1 and A2 back; AG1 is then online with no data loss (simulated)
#> Or       as a last resort, follow these steps; AG1 is then online, but committed data can be lost (simulated):
#>          1 prevent split brain: make sure A1 and A2 are down and clients cannot reach them (not simulated)
#>          2 force quorum on DR1; run on DR1:
#>              Stop-Service ClusSvc; Start-ClusterNode -Name 'DR1' -FixQuorum
#>          3 force a failover of AG1 to DR1; run on DR1:
#>              ALTER AVAILABILITY GROUP [AG1] FORCE_FAILOVER_ALLOW_DATA_LOSS
#>          4 give DR1 a vote (not simulated); run on DR1:
#>              (Get-ClusterNode -Name 'DR1').NodeWeight = 1
#>          5 remove the vote from A1 and A2 (not simulated); run on DR1:
#>              (Get-ClusterNode -Name 'A1').NodeWeight = 0; (Get-ClusterNode -Name 'A2').NodeWeight = 0
#>          for the failback steps, add --show recovery
#> recovery 1
#>    1. Bring A1 back.
#>    2. Bring A2 back.
#>   To replay it, add: --then node-start A1 A2
#>
#> recovery 2 (can lose committed data)
#>    1. Prevent split brain: make sure A1 and A2 are down and clients cannot reach them. Not simulated.
#>    2. Force quorum on DR1.
#>       on DR1: Stop-Service ClusSvc; Start-ClusterNode -Name 'DR1' -FixQuorum
#>    3. Force a failover of "AG1" to DR1.
#>       on DR1: ALTER AVAILABILITY GROUP [AG1] FORCE_FAILOVER_ALLOW_DATA_LOSS
#>    4. Give DR1 a vote. Not simulated.
#>       on DR1: (Get-ClusterNode -Name 'DR1').NodeWeight = 1
#>    5. Remove the vote from A1 and A2. Not simulated.
#>       on DR1: (Get-ClusterNode -Name 'A1').NodeWeight = 0; (Get-ClusterNode -Name 'A2').NodeWeight = 0
#>   To replay it, add: --then node-start DR1 how=force-quorum --then failover AG1 to=DR1 allow-data-loss=true
#>
#> failback after recovery 2
#>    1. Bring the witness back.
#>    2. Bring A1 back, to join the running cluster only.
#>       on A1: Stop-Service ClusSvc; Start-ClusterNode -Name 'A1' -PreventQuorum
#>    3. Bring A2 back, to join the running cluster only.
#>       on A2: Stop-Service ClusSvc; Start-ClusterNode -Name 'A2' -PreventQuorum
#>    4. Save the commits on A1 that the new primary lacks, because resuming rolls them back; fill in a name and a path for each data file. Not simulated.
#>       on A1: CREATE DATABASE [Shop_lost] ON (NAME = [DATA FILE], FILENAME = N'PATH.ss') AS SNAPSHOT OF [Shop]
#>    5. Resume data movement of "AG1" to A1.
#>       on A1: ALTER DATABASE [Shop] SET HADR RESUME
#>    6. Save the commits on A2 that the new primary lacks, because resuming rolls them back; fill in a name and a path for each data file. Not simulated.
#>       on A2: CREATE DATABASE [Shop_lost] ON (NAME = [DATA FILE], FILENAME = N'PATH.ss') AS SNAPSHOT OF [Shop]
#>    7. Resume data movement of "AG1" to A2.
#>       on A2: ALTER DATABASE [Shop] SET HADR RESUME
#>    8. Make the replica of "AG1" on DR1 synchronous.
#>       on DR1: ALTER AVAILABILITY GROUP [AG1] MODIFY REPLICA ON N'DR1' WITH (AVAILABILITY_MODE = SYNCHRONOUS_COMMIT)
#>    9. Wait until each database is SYNCHRONIZED on A1.
#>       on DR1: SELECT r.replica_server_name, s.is_local, s.role_desc, s.connected_state_desc, a.database_name, r.availability_mode_desc, c.is_database_joined, c.is_failover_ready, d.synchronization_state_desc, d.is_suspended, s.recovery_health_desc, d.database_state_desc, d.redo_queue_size, d.redo_rate FROM sys.availability_groups g JOIN sys.availability_replicas r ON r.group_id = g.group_id LEFT JOIN sys.availability_databases_cluster a ON a.group_id = g.group_id LEFT JOIN sys.dm_hadr_availability_replica_states s ON s.replica_id = r.replica_id LEFT JOIN sys.dm_hadr_database_replica_cluster_states c ON c.replica_id = r.replica_id AND c.group_database_id = a.group_database_id LEFT JOIN sys.dm_hadr_database_replica_states d ON d.replica_id = r.replica_id AND d.group_database_id = a.group_database_id WHERE g.name = N'AG1'
#>   10. Fail over "AG1" to A1.
#>       on A1: ALTER AVAILABILITY GROUP [AG1] FAILOVER
#>   11. Make the replica of "AG1" on DR1 asynchronous again.
#>       on A1: ALTER AVAILABILITY GROUP [AG1] MODIFY REPLICA ON N'DR1' WITH (AVAILABILITY_MODE = ASYNCHRONOUS_COMMIT)
#>   12. Give A1 and A2 a vote. Not simulated.
#>       on DR1: (Get-ClusterNode -Name 'A1').NodeWeight = 1; (Get-ClusterNode -Name 'A2').NodeWeight = 1
#>   13. Remove the vote from DR1. Not simulated.
#>       on DR1: (Get-ClusterNode -Name 'DR1').NodeWeight = 0
#>   To replay it, add: --then witness-return --then node-start A1 A2 how=prevent-quorum --then resume AG1 node=A1 --then resume AG1 node=A2 --then set AG1 node=DR1 property=availability-mode value=SYNCHRONOUS_COMMIT --then failover AG1 to=A1 --then set AG1 node=DR1 property=availability-mode value=ASYNCHRONOUS_COMMIT

## With the witness elsewhere, one node is enough
# Tier: thorough
two_sites
sed -i '/^share/s/"Main"/"DR"/' sites.toml
callboard what-if sites.toml lose Main | labelled Recover Try
#> Recover  bring A1 back; AG1 is then online with no data loss (simulated)

## If only a node with all data is back, quorum is forced there and nothing is lost
# Tier: thorough
two_sites
to_do what-if sites.toml lose Main then start A2
#> Recover  bring A1 back; AG1 is then online with no data loss (simulated)
#> Or       as a last resort, follow these steps; AG1 is then online with no data loss (simulated):
#>          1 prevent split brain: make sure A1 is down and clients cannot reach it (not simulated)
#>          2 force quorum on A2; run on A2:
#>              Stop-Service ClusSvc; Start-ClusterNode -Name 'A2' -FixQuorum
#>          3 force a failover of AG1 to A2; run on A2:
#>              ALTER AVAILABILITY GROUP [AG1] FORCE_FAILOVER_ALLOW_DATA_LOSS
#>          4 resume data movement of AG1 to DR1; run on DR1:
#>              ALTER DATABASE [Shop] SET HADR RESUME
#>          5 give DR1 a vote (not simulated); run on A2:
#>              (Get-ClusterNode -Name 'DR1').NodeWeight = 1
#>          6 remove the vote from A1 (not simulated); run on A2:
#>              (Get-ClusterNode -Name 'A1').NodeWeight = 0
#>          for the failback steps, add --show recovery

## A lone replica can commit only after the required secondaries are given up
two_sites
sed -i 's/databases =/required-synchronized-secondaries-to-commit = 1, &/' sites.toml
to_do what-if sites.toml lose Main
#> Recover  bring A1 and A2 back; AG1 is then online with no data loss (simulated)
#> Or       as a last resort, follow these steps; AG1 is then online, but committed data can be lost (simulated):
#>          1 prevent split brain: make sure A1 and A2 are down and clients cannot reach them (not simulated)
#>          2 force quorum on DR1; run on DR1:
#>              Stop-Service ClusSvc; Start-ClusterNode -Name 'DR1' -FixQuorum
#>          3 force a failover of AG1 to DR1; run on DR1:
#>              ALTER AVAILABILITY GROUP [AG1] FORCE_FAILOVER_ALLOW_DATA_LOSS
#>          4 set REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT of AG1 to 0; run on DR1:
#>              ALTER AVAILABILITY GROUP [AG1] SET (REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT = 0)
#>          5 give DR1 a vote (not simulated); run on DR1:
#>              (Get-ClusterNode -Name 'DR1').NodeWeight = 1
#>          6 remove the vote from A1 and A2 (not simulated); run on DR1:
#>              (Get-ClusterNode -Name 'A1').NodeWeight = 0; (Get-ClusterNode -Name 'A2').NodeWeight = 0
#>          for the failback steps, add --show recovery

## A sweep gives the same ways
# Tier: thorough
two_sites
callboard sweep sites.toml --show groups | grep -A 4 '^  If site'
#>   If site "Main" loses power (A1, A2 and the witness together):
#>     "AG1" is down until manual recovery: the cluster has no quorum.
#>     A failover to DR1 can lose data.
#>     To do: Bring A1 and A2 back; "AG1" is then online with no data loss (simulated).
#>            Or: as a last resort, follow these steps; "AG1" is then online, but committed data can be lost (simulated). For the failback steps, add --show recovery. (1) Prevent split brain: make sure A1 and A2 are down and clients cannot reach them (not simulated). (2) Force quorum on DR1; run on DR1: `Stop-Service ClusSvc; Start-ClusterNode -Name 'DR1' -FixQuorum`. (3) Force a failover of "AG1" to DR1; run on DR1: `ALTER AVAILABILITY GROUP [AG1] FORCE_FAILOVER_ALLOW_DATA_LOSS`. (4) Give DR1 a vote (not simulated); run on DR1: `(Get-ClusterNode -Name 'DR1').NodeWeight = 1`. (5) Remove the vote from A1 and A2 (not simulated); run on DR1: `(Get-ClusterNode -Name 'A1').NodeWeight = 0; (Get-ClusterNode -Name 'A2').NodeWeight = 0`.

## Forced quorum alone brings nothing of Contoso back, and two roles can't run in the branch
# Tier: thorough
callboard what-if shipped:contoso lose "Head office" | labelled Recover Try Or
#> Recover  bring SQL1 back; Documents, Finance and Orders are then online with no data loss (simulated)
#> Or       as a last resort, follow these steps; Orders is then online, but committed data can be lost (simulated); Documents and Finance stay offline:
#>          1 prevent split brain: make sure SQL1 and SQL2 are down and clients cannot reach them (not simulated)
#>          2 force quorum on SQL3; run on SQL3:
#>              Stop-Service ClusSvc; Start-ClusterNode -Name 'SQL3' -FixQuorum
#>          3 force a failover of Orders to SQL3; run on SQL3\SHOP:
#>              ALTER AVAILABILITY GROUP [Orders availability group] FORCE_FAILOVER_ALLOW_DATA_LOSS
#>          4 remove the vote from SQL1 and SQL2 (not simulated); run on SQL3:
#>              (Get-ClusterNode -Name 'SQL1').NodeWeight = 0; (Get-ClusterNode -Name 'SQL2').NodeWeight = 0
#>          for the failback steps, add --show recovery

## A repair names what failed
# Tier: thorough
to_do what-if shipped:k2 network-cut "Cluster Network 1"
to_do what-if shipped:k2 disk-path-loss "Disk S"
to_do what-if shipped:k2 ad-loss then restart SQLV1
#> Recover  follow these steps; SQLG is then online (simulated):
#>          1 repair network "Cluster Network 1"
#>          2 bring SQLG online; run on N2:
#>              Start-ClusterGroup -Name 'SQLG'
#> Recover  follow these steps; SQLG is then online (simulated):
#>          1 reconnect disk "Disk S"
#>          2 bring SQLG online; run on N2:
#>              Start-ClusterGroup -Name 'SQLG'
#> Recover  follow these steps; SQLG is then online (simulated):
#>          1 bring a domain controller back
#>          2 bring SQLG online; run on N2:
#>              Start-ClusterGroup -Name 'SQLG'

## A recovery begins with the permission without which the role cannot start
# Tier: thorough
two_sites
sed -i 's/failover-mode = "[A-Z]*"/&, granted-to-system = []/' sites.toml
to_do what-if sites.toml restart AG1
#> Fix      grant NT AUTHORITY\SYSTEM its permissions on A2
#>          with this fix, AG1 recovers automatically in about 3 s (simulated)
#> Recover  follow these steps; AG1 is then online with no data loss (simulated):
#>          1 grant NT AUTHORITY\SYSTEM its permissions on A2; run on A2:
#>              GRANT ALTER ANY AVAILABILITY GROUP, CONNECT SQL, VIEW SERVER STATE TO [NT AUTHORITY\SYSTEM] -- If Windows is not English, use the name that SUSER_SNAME(0x010100000000000512000000) gives.
#>          2 fail over AG1 to A2; run on A2:
#>              ALTER AVAILABILITY GROUP [AG1] FAILOVER
#> Fix      grant NT AUTHORITY\SYSTEM its permissions on DR1:
#>            GRANT ALTER ANY AVAILABILITY GROUP, CONNECT SQL, VIEW SERVER STATE TO [NT AUTHORITY\SYSTEM] -- If Windows is not English, use the name that SUSER_SNAME(0x010100000000000512000000) gives.
#>          together with the other fixes, DR1 can then run AG1 (simulated)

## A repair takes only what its fault takes
callboard what-if shipped:k2 repair N1 fault=node-power-off
callboard what-if shipped:k2 repair "Disk S" fault=disk-corrupt node=N1
#> error: `repair` does not end `node-power-off`; it ends disk-path-loss, disk-corrupt, ip-conflict, dns-loss, ad-loss, node-hang, service-hang, dll-hang; for other faults use `node-start`, `network-heal` or `witness-return`
#> [exit 2]
#> error: `disk-corrupt` has no `node`; remove it
#> [exit 2]

## A group whose primary is a clustered instance moves with that instance
clustered_primary
callboard what-if hr.toml drain N1 | labelled Verdict Problem Cause 'To do' Try Next
callboard what-if hr.toml move AG1 to=N2 | labelled Verdict Problem Cause 'To do' Try Next
callboard explain placement hr.toml AG1 | labelled Verdict Table
#> NO  you can't drain N1
#> Problem      the drain fails: role AG1 can't move, because AG1 moves only with its instance "HR SQL"
#> Next         first move role HR: AG1 follows its instance
#> NO  you can't move role AG1 to N2
#> Problem  the cluster refuses `move`, because AG1 moves only with its instance "HR SQL"
#> Next     move role HR to N2: AG1 follows its instance
#> PLACEMENT  if its owner is lost, role AG1 moves with its instance "HR SQL" to N2
#> NODE  CHOICE   WHY
#> N2    skipped  it gets the role only with the instance HR SQL
#> DR1   skipped  its replica is asynchronous
#> N1    skipped  it owns the role already

## Without both nodes of that instance, the far replica can be forced
# Tier: thorough
clustered_primary
to_do what-if hr.toml lose N1 N2
#> Recover  bring N1 back; AG1 and HR are then online with no data loss (simulated)
#> Or       as a last resort, follow these steps; AG1 is then online, but committed data can be lost (simulated); HR stays offline:
#>          1 prevent split brain: make sure N1 and N2 are down and clients cannot reach them (not simulated)
#>          2 force quorum on DR1; run on DR1:
#>              Stop-Service ClusSvc; Start-ClusterNode -Name 'DR1' -FixQuorum
#>          3 force a failover of AG1 to DR1; run on DR1:
#>              ALTER AVAILABILITY GROUP [AG1] FORCE_FAILOVER_ALLOW_DATA_LOSS
#>          4 remove the vote from N1 and N2 (not simulated); run on DR1:
#>              (Get-ClusterNode -Name 'N1').NodeWeight = 0; (Get-ClusterNode -Name 'N2').NodeWeight = 0
#>          for the failback steps, add --show recovery

## Placement names the mode of a replica, not the list of owners that SQL Server keeps
two_sites
sed -i '/"A2"/s/AUTOMATIC/MANUAL/' sites.toml
callboard explain placement sites.toml AG1 | labelled Verdict Table
#> PLACEMENT  if its owner is lost, role AG1 has no failover target
#> NODE  CHOICE   WHY
#> A2    skipped  its replica has manual failover
#> DR1   skipped  its replica is asynchronous
#> A1    skipped  it owns the role already

## In a sweep, the recovery of such a group starts its instance too
clustered_primary
callboard sweep hr.toml --show groups | grep 'To do.*online' | sort -u
#>     To do: Repair network "Cluster Network 1"; "AG1" and "HR" are then online with no data loss (simulated).
