# `explain` says FOUND only for what the evidence shows.

## A failover without an error is a failover
# Tier: thorough
for words in 'the AG failed over without any error in the log' 'the AG failed over, it was not a manual failover' 'the failover failed'; do
  callboard explain "$words" | head -1
done

#> LIKELY  symptom · a failover happened that nobody asked for
#> LIKELY  symptom · a failover happened that nobody asked for
#> LIKELY  symptom · the role did not fail over
## A normal state is called normal, unless the words tell of a fault
# Tier: thorough
for words in 'the second IP address of the multi-subnet listener shows offline' 'SQL Server service is stopped on the passive node' \
  'our async replica is always synchronizing' 'the async replica is not synchronizing' 'after the failover the IP address in the other subnet is offline'; do
  callboard explain "$words" | head -1
done

#> LIKELY NORMAL  a name in several subnets has only the address in its owner's subnet online, and the others are Offline
#> LIKELY NORMAL  a clustered instance or service runs only on the node that owns its role, and is stopped on the others
#> LIKELY NORMAL  an asynchronous replica is always SYNCHRONIZING, and never becomes SYNCHRONIZED
#> LIKELY  symptom · a replica gets no data
#> CHOOSE  your words can mean several symptoms
## The words for an outage lead to the way back before the causes
callboard explain cluster-down | labelled Caution

#> Caution  if it is still down, collect on any node that runs; `callboard report` then gives the recovery steps
## A failed start after an update leads to the error log, and not to the other nodes
# Tier: thorough
callboard explain 'SQL Server does not start on N2 after a cumulative update' | labelled Try

#> Try      for cause 1: read the last errors in the error log of that node; if it has error 912, do not update the other nodes until that is fixed
## A missing file of the installation is no matter of BULK INSERT
# Tier: thorough
callboard explain 'Cannot bulk load. The file "C:\Program Files\Microsoft SQL Server\MSSQL15.MSSQLSERVER\MSSQL\Install\SqlTraceCollect.dtsx" does not exist.' | head -1

#> KNOWN  SQL error 4860, installation file · a file of SQL Server's own installation is missing, so an upgrade script fails
## A wait for the cluster that never ends is unresolved
cat > stuck.txt <<'END'
2026-03-10 09:00:01.10 Server      Microsoft SQL Server 2019 (RTM-CU22) (KB5027702) - 15.0.4322.2 (X64)
2026-03-10 09:00:01.10 Server      UTC adjustment: 0:00
2026-03-10 09:00:03.00 spid7s      Server name is 'N1'. This is an informational message only. No user action is required.
2026-03-10 09:00:03.20 spid7s      Always On: The availability replica manager is starting. This is an informational message only. No user action is required.
2026-03-10 09:00:03.50 spid14s     SQL Server is now ready for client connections. This is an informational message; no user action is required.
2026-03-10 09:00:03.60 spid20s     Skipping the default startup of database 'Orders' because the database belongs to an availability group (Group ID:  65536). The database will be started by the availability group. This is an informational message only. No user action is required.
2026-03-10 09:00:03.70 spid21s     Always On Availability Groups: Waiting for local Windows Server Failover Clustering node to come online. This is an informational message only. No user action is required.
2026-03-10 12:00:00.00 Backup      Database backed up. Database: master, creation date(time): 2026/03/10(09:00:01), pages dumped: 490, first LSN: 1:2:1, last LSN: 1:3:1, number of dump devices: 1. This is an informational message only. No user action is required.
END
callboard explain stuck.txt | head -6
echo '2026-03-10 12:00:01.00 spid21s     Always On Availability Groups: Local Windows Server Failover Clustering node is online.' >> stuck.txt
callboard explain stuck.txt | head -1

#> UNRESOLVED  SQL Server on N1 is waiting for its cluster, so no replica has started there
#>
#> Problem  the log shows no end of the wait after 2026-03-10 09:00:03
#> Cause    the Cluster service there is stopped, or has no quorum
#> Try      check the Cluster service on that node and the others; `callboard report` gives the way back from an export:
#>            Get-Service ClusSvc; Get-ClusterNode
#> NO INCIDENT  these lines show no failover and no failed role
## The log decides why SSISDB could not be upgraded
# Tier: thorough
cat > file.txt <<'END'
2026-03-10 09:00:01.10 Server      Microsoft SQL Server 2019 (RTM-CU22) (KB5027702) - 15.0.4322.2 (X64) 
2026-03-10 09:00:03.00 spid7s      Server name is 'SQLV1'. This is an informational message only. No user action is required.
2026-03-10 09:00:03.00 spid7s      The NETBIOS name of the local node that is running the server is 'N2'. This is an informational message only. No user action is required.
2026-03-10 09:00:04.00 spid22s     Starting up database 'SSISDB'.
2026-03-10 09:00:04.10 spid22s     Error: 17204, Severity: 16, State: 1.
2026-03-10 09:00:04.10 spid22s     FCB::Open failed: Could not open file F:\Data\SSISDB.mdf for file number 1.  OS error: 3(The system cannot find the path specified.).
2026-03-10 09:00:04.10 spid22s     Error: 5120, Severity: 16, State: 101.
2026-03-10 09:00:04.10 spid22s     Unable to open the physical file "F:\Data\SSISDB.mdf". Operating system error 3: "3(The system cannot find the path specified.)".
2026-03-10 09:00:20.00 spid7s      Database 'master' is upgrading script 'SSIS_hotfix_install.sql' from level 251662540 to level 251662562.
2026-03-10 09:00:20.10 spid7s      Error: 945, Severity: 14, State: 2.
2026-03-10 09:00:20.10 spid7s      Database 'SSISDB' cannot be opened due to inaccessible files or insufficient memory or disk space.  See the SQL Server errorlog for details.
2026-03-10 09:00:20.20 spid7s      Error: 912, Severity: 21, State: 2.
2026-03-10 09:00:20.20 spid7s      Script level upgrade for database 'master' failed because upgrade step 'SSIS_hotfix_install.sql' encountered error 945, state 2, severity 25. This is a serious error condition which might interfere with regular operation and the database will be taken offline.
2026-03-10 09:00:20.20 spid7s      Error: 3417, Severity: 21, State: 3.
2026-03-10 09:00:20.20 spid7s      Cannot recover the master database. SQL Server is unable to run. Restore master from a full backup, repair it, or rebuild it. For more information about how to rebuild the master database, see SQL Server Books Online.
2026-03-10 09:00:20.30 spid7s      SQL Server shutdown has been initiated
END
grep -v spid22s file.txt > neither.txt
sed "s/Starting up database 'SSISDB'./Skipping the default startup of database 'SSISDB' because the database belongs to an availability group./" file.txt | grep -vE '17204|5120|mdf' > group.txt
for log in file group neither; do callboard explain $log.txt | head -1; done
#> 1 INCIDENT  SQL Server failed to start on N2: a file of SSISDB could not be opened, so its upgrade script failed
#> 1 INCIDENT  SQL Server failed to start on N2: SSISDB in an availability group could not be upgraded
#> 1 INCIDENT  SQL Server failed to start on N2: SSISDB could not be opened, so its upgrade script failed
