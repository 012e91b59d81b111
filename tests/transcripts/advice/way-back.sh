# An export from an outage leads to the way back.

## A node without quorum gets the steps that need no other node, and none that takes the others for down
printf '%s\t' replica_server_name availability_mode_desc failover_mode_desc role_desc database_name synchronization_state_desc > dr.txt
printf 'name\nN3\tASYNCHRONOUS_COMMIT\tMANUAL\tRESOLVING\tOrders\tNOT SYNCHRONIZING\tSales\n' >> dr.txt
callboard import dr.txt --windows-server 2019 -o dr > /dev/null
callboard report dr -o dr.html | grep -v ^Wrote

#> BROKEN NOW  "estate" has 1 active problem; there is no quorum on N3
#>
#> Try      follow these steps, which lose no data (not simulated):
#>          1 read the present state, which may differ from your files; if a node lists the roles, the cluster runs there: stop here, and collect on that node; run on every other node that answers:
#>              Get-ClusterNode | Format-Table Name, State; Get-ClusterGroup | Format-Table Name, State, OwnerNode
#>          2 manual step: bring the other nodes and the witness back, and repair their network to N3
#>          3 start the Cluster service on N3, unless it runs; run on N3:
#>              Start-ClusterNode -Name 'N3'
#>          4 check that the roles are Online; if not, run the collector again; run on N3:
#>              Get-ClusterGroup
#>          for simulated steps, put an export from before the outage into the same folder
#> Or       as a last resort, follow these steps; committed data can be lost (not simulated):
#>          1 manual step: prevent split brain: make sure every other node is down and clients cannot reach it; if one runs, collect there too, since it may have more data
#>          2 force quorum on N3; run on N3:
#>              Stop-Service ClusSvc; Start-ClusterNode -Name 'N3' -FixQuorum
#>          3 force a failover of Sales; run on N3:
#>              ALTER AVAILABILITY GROUP [Sales] FORCE_FAILOVER_ALLOW_DATA_LOSS
#>          4 check that the roles are Online; if not, run the collector again; run on N3:
#>              Get-ClusterGroup
#>          at risk: the commits in Orders that had not reached N3; only the old primary can tell how many
#>          afterwards, start the other nodes with -PreventQuorum, and save the commits on each replica before you resume it
#> Problem  broken now: N3 has no quorum, and Sales has no primary there (RESOLVING); the other nodes are not known
#>
#> Simulated from dr/estate.toml; your cluster was not touched. More: -v
## A failed disk is repaired by a person before its role is promised
# Tier: thorough
cat > failed.toml <<'END'
windows-server = "2019"
sql-server = "2019"
cluster = { name = "FINCLU" }
quorum = { quorum-resource = "Witness" }
node = [{ name = "FIN1" }, { name = "FIN2" }]
group = [{ name = "Cluster Group", owner-node = "FIN1" }, { name = "Finance", owner-node = "FIN1" }]
resource = [
  { name = "Witness", type = "Cloud Witness", group = "Cluster Group" },
  { name = "Data disk", type = "Physical Disk", group = "Finance", volumes = ["D:"] },
  { name = "Log disk", type = "Physical Disk", group = "Finance", volumes = ["L:"], state = "Failed" },
  { name = "Finance IP", type = "IP Address", group = "Finance", address = "192.0.2.70" },
  { name = "FINSQL", type = "Network Name", group = "Finance", depends-on = ["Finance IP"] },
  { name = "SQL Server", type = "SQL Server", group = "Finance", depends-on = ["FINSQL", "Data disk", "Log disk"], system-folders = ['D:\System'], tempdb-folders = ['D:\TempDB'], data-folders = ['D:\Data', 'L:\Logs'], state = "Offline", persistent-state = 1 },
]
END
callboard report failed.toml -o failed.html 2>/dev/null | labelled Recover
callboard what-if failed.toml lose FIN1 FIN2 | labelled Recover

#> Recover      follow these steps; Finance is then online (simulated); this works only once "Log disk" is repaired:
#>              1 read the present state; in your files, every node is Up; if that differs or an adapter has failed, run the collector again; run on FIN1:
#>                  Get-ClusterNode | Format-Table Name, State; Get-ClusterGroup | Format-Table Name, State, OwnerNode; Get-ClusterNetworkInterface | Format-Table Node, Network, State
#>              2 manual step: find out why "Log disk" has failed, and repair it; `callboard explain` reads the cluster log (not simulated)
#>              3 bring Finance online; run on FIN1:
#>                  Start-ClusterGroup -Name 'Finance'
#>              4 check that Finance is Online; if not, run the collector again; run on FIN1:
#>                  Get-ClusterGroup
#> Recover  follow these steps; Finance is then online (simulated); this works only once "Log disk" is repaired:
#>          1 read the present state, which may differ from your files; if a node lists the roles, the cluster runs there: stop here, and collect on that node; run on every node that answers:
#>              Get-ClusterNode | Format-Table Name, State; Get-ClusterGroup | Format-Table Name, State, OwnerNode
#>          2 manual step: bring FIN1 back
#>          3 manual step: find out why "Log disk" has failed, and repair it; `callboard explain` reads the cluster log (not simulated)
#>          4 bring Finance online; run on FIN1:
#>              Start-ClusterGroup -Name 'Finance'
#>          5 check that Finance is Online and no node is Paused; if not, run the collector again; run on FIN1:
#>              Get-ClusterNode | Format-Table Name, State; Get-ClusterGroup | Format-Table Name, State, OwnerNode
## A stopped instance is started before the failover to it
# Tier: thorough
cat > stopped.toml <<'END'
windows-server = "2019"
sql-server = "2019"
cluster = { name = "ERPCLU" }
quorum = { quorum-resource = "Witness" }
network = [
  { name = "Main", address = "192.0.2.0", address-mask = "255.255.255.0", nodes = ["ERP1", "ERP2"] },
  { name = "Remote", address = "198.51.100.0", address-mask = "255.255.255.0", nodes = ["ERPDR"] },
]
node = [
  { name = "ERP1", subnet = "192.0.2.0/24", service = [{ name = "MSSQLSERVER", account = 'CORP\svc-erp' }] },
  { name = "ERP2", subnet = "192.0.2.0/24", service = [{ name = "MSSQLSERVER", account = 'CORP\svc-erp' }] },
  { name = "ERPDR", subnet = "198.51.100.0/24", node-weight = 0, service = [{ name = "MSSQLSERVER", account = 'CORP\svc-erp', stopped = 1 }] },
]
group = [{ name = "Cluster Group", owner-node = "ERP1" }, { name = "ErpAG", owner-node = "ERP1" }]
resource = [
  { name = "Witness", type = "File Share Witness", group = "Cluster Group", share-path = '\\FS1\witness' },
  { name = "ErpAG IP 1", type = "IP Address", group = "ErpAG", network = "Main", address = "192.0.2.50" },
  { name = "ErpAG IP 2", type = "IP Address", group = "ErpAG", network = "Remote", address = "198.51.100.50" },
  { name = "ERPLSN", type = "Network Name", group = "ErpAG", depends-on = "[ErpAG IP 1] or [ErpAG IP 2]" },
  { name = "ErpAG", type = "SQL Server Availability Group", group = "ErpAG", depends-on = ["ERPLSN"], databases = ["Ledger", "Stock"] },
]

[[replica]]
availability-group = "ErpAG"
replica-server-name = 'ERP1'
availability-mode = "SYNCHRONOUS_COMMIT"
failover-mode = "AUTOMATIC"

[[replica]]
availability-group = "ErpAG"
replica-server-name = 'ERP2'
availability-mode = "SYNCHRONOUS_COMMIT"
failover-mode = "AUTOMATIC"

[[replica]]
availability-group = "ErpAG"
replica-server-name = 'ERPDR'
availability-mode = "ASYNCHRONOUS_COMMIT"
failover-mode = "MANUAL"

[directory]
domain = "corp.example"

[[directory.account]]
name = "svc-erp"
END
callboard what-if stopped.toml lose ERP1 ERP2 | labelled Or

#> Or       as a last resort, follow these steps; ErpAG is then online, but committed data can be lost (simulated):
#>          1 prevent split brain: make sure ERP1 and ERP2 are down and clients cannot reach them (not simulated)
#>          2 start SQL Server on ERPDR; run on ERPDR:
#>              Start-Service -Name 'MSSQLSERVER'
#>          3 force quorum on ERPDR; run on ERPDR:
#>              Stop-Service ClusSvc; Start-ClusterNode -Name 'ERPDR' -FixQuorum
#>          4 force a failover of ErpAG to ERPDR; run on ERPDR:
#>              ALTER AVAILABILITY GROUP [ErpAG] FORCE_FAILOVER_ALLOW_DATA_LOSS
#>          5 give ERPDR a vote (not simulated); run on ERPDR:
#>              (Get-ClusterNode -Name 'ERPDR').NodeWeight = 1
#>          6 remove the vote from ERP1 and ERP2 (not simulated); run on ERPDR:
#>              (Get-ClusterNode -Name 'ERP1').NodeWeight = 0; (Get-ClusterNode -Name 'ERP2').NodeWeight = 0
#>          for the failback steps, add --show recovery
## A server whose database is lost is no way back, and needs a restore
cat > lost.toml <<'END'
windows-server = "2019"
sql-server = "2019"
quorum = { quorum-resource = "Witness" }
node = [{ name = "N1" }, { name = "N2" }]
group = [{ name = "Cluster Group", owner-node = "N2" }, { name = "Sales", owner-node = "N1" }]
resource = [
    { name = "Witness", type = "File Share Witness", group = "Cluster Group", share-path = '\\FS1\witness' },
    { name = "Sales AG", type = "SQL Server Availability Group", group = "Sales", databases = ["Orders"] },
]
replica = [
    { availability-group = "Sales AG", replica-server-name = "N1", availability-mode = "ASYNCHRONOUS_COMMIT", failover-mode = "MANUAL" },
    { availability-group = "Sales AG", replica-server-name = "N2", availability-mode = "ASYNCHRONOUS_COMMIT", failover-mode = "MANUAL" },
]
END
callboard what-if lost.toml database-loss Orders then lose N1 | labelled Recover
sed -e 's/ASYNCHRONOUS/SYNCHRONOUS/' -e 's/MANUAL/AUTOMATIC/' -e 's/"SYNCHRONIZING"/"SYNCHRONIZED"/' lost.toml > pair.toml
callboard what-if pair.toml database-loss Orders then lose N1 | grep -i reseed

#> Recover  follow these steps; Sales is then online, but committed data can be lost (simulated):
#>          1 prevent split brain: make sure N1 is down and clients cannot reach it (not simulated)
#>          2 force a failover of Sales to N2; run on N2:
#>              ALTER AVAILABILITY GROUP [Sales AG] FORCE_FAILOVER_ALLOW_DATA_LOSS
#>          a database on N1 is damaged: a restore there, with all log backups, can lose less; otherwise reseed it afterwards
#>          for the failback steps, add --show recovery
#> Next         bring N1 back, and restore or reseed the lost database on N1
## A synchronous secondary of the old primary is saved before it is resumed
two_sites
callboard what-if sites.toml lose Main --show recovery | grep -E '[0-9]\. (Save|Resume)' | cut -c1-60
#>    4. Save the commits on A1 that the new primary lacks, bec
#>    5. Resume data movement of "AG1" to A1.
#>    6. Save the commits on A2 that the new primary lacks, bec
#>    7. Resume data movement of "AG1" to A2.

## A replica that a forced failover has left behind is not taken for the primary, although it has the role
cat > stale.toml <<'END'
windows-server = "2019"
quorum = { quorum-resource = "Witness" }
node = [{ name = "N1" }, { name = "N2", state = "Down" }]
group = [{ name = "Cluster Group", owner-node = "N1" }, { name = "Sales", owner-node = "N2", persistent-state = 1 }]
resource = [
    { name = "Witness", type = "File Share Witness", group = "Cluster Group", share-path = '\\FS1\wit' },
    { name = "Sales", type = "SQL Server Availability Group", group = "Sales", databases = ["Orders"], state = "Offline", persistent-state = 1 },
]
[[replica]]
availability-group = "Sales"
replica-server-name = "N1"
availability-mode = "SYNCHRONOUS_COMMIT"
failover-mode = "AUTOMATIC"
synchronization-state = "NOT SYNCHRONIZING"
reported-role = "RESOLVING"
suspend-reason = "SUSPEND_FROM_PARTNER"
suspended-databases = ["Orders"]
[[replica]]
availability-group = "Sales"
replica-server-name = "N2"
availability-mode = "SYNCHRONOUS_COMMIT"
failover-mode = "AUTOMATIC"
END
callboard report stale.toml -o stale.html | labelled Recover Or
callboard explain "nobody can connect to the databases" stale.toml | sed -n 1,3p
#> Recover      follow these steps; Sales is then online with no data loss (simulated):
#>              1 read the present state; in your files, N2 is Down and no node is Paused; if that differs or an adapter has failed, run the collector again; run on N1:
#>                  Get-ClusterNode | Format-Table Name, State; Get-ClusterGroup | Format-Table Name, State, OwnerNode; Get-ClusterNetworkInterface | Format-Table Node, Network, State
#>              2 manual step: bring N2 back
#>              3 check that Sales is Online and no node is Paused; if not, run the collector again (after error 41125, which follows forced quorum, only a forced failover helps); run on N1:
#>                  Get-ClusterNode | Format-Table Name, State; Get-ClusterGroup | Format-Table Name, State, OwnerNode
#>              this assumes that the databases on N2 are intact
#> Or           as a last resort, follow these steps; Sales is then online, but committed data can be lost (simulated):
#>              1 manual step: prevent split brain: make sure N2 is down and clients cannot reach it (not simulated)
#>              2 force a failover of Sales to N1; run on N1:
#>                  ALTER AVAILABILITY GROUP [Sales] FORCE_FAILOVER_ALLOW_DATA_LOSS
#>              3 check that Sales is Online; if not, run the collector again; run on N1:
#>                  Get-ClusterGroup
#>              at risk: the commits in Orders that had not reached N1, where Orders is suspended and may be far behind; only the old primary can tell how many
#>              afterwards, save the commits on N2, then resume data movement, then fail back; for these steps, add --show recovery
#> CHOOSE  your words can mean several symptoms
#>
#> Recover  follow these steps; Sales is then online with no data loss (simulated):
sed 's/owner-node = "N2", persistent-state = 1/owner-node = "N1", persistent-state = 0/' stale.toml > stopped.toml
callboard report stopped.toml -o stale.html | labelled Try Fix | head -n 2
#> Try          find out why Sales is offline, and bring it online once that is repaired; `callboard explain` reads the cluster log
#> Try          find out why N2 is down, and start it
## The repair of a failed disk is a step, also if the role has another defect
finance -e '/name = "Data Disk"/s/ },$/, state = "Failed" },/'
sed -i 's/E:\\\\SSIS/E:\\\\Gone/' ssis.reg
callboard report estate.toml -o page.html | labelled Recover | grep -v Get-Cluster

#> Recover      follow these steps; Finance is then online (simulated); this works only once "Data Disk" is repaired; SSIS would have the wrong configuration:
#>              1 read the present state; in your files, every node is Up; if that differs or an adapter has failed, run the collector again; run on N1:
#>              2 manual step: find out why "Data Disk" has failed, and repair it; `callboard explain` reads the cluster log (not simulated)
#>              3 bring Finance online; run on N1:
#>                  Start-ClusterGroup -Name 'Finance'
#>              4 check that Finance is Online; if not, run the collector again; run on N1:
## A failed adapter is repaired first, by report as by what-if
finance -e '/name = "SQL IP"/s/ },$/, network = "LAN", state = "Failed" },/'
sed -i '1i network = [{ name = "LAN", nodes = ["N1", "N2"], failed-adapters = ["N1", "N2"] }, { name = "Private", role = 1, nodes = ["N1", "N2"] }]' estate.toml
callboard report estate.toml -o page.html | labelled Recover | tee report.txt | grep -v Get-Cluster
callboard what-if estate.toml clock time-of-day=12:00 | labelled Recover | diff -w report.txt -

#> Recover      follow these steps; Finance is then online (simulated):
#>              1 read the present state; in your files, every node is Up; if that differs, run the collector again; run on N1:
#>              2 manual step: repair network LAN
#>              3 bring Finance online; run on N1:
#>                  Start-ClusterGroup -Name 'Finance'
#>              4 check that Finance is Online; if not, run the collector again; run on N1:
## A group without its replicas is promised only once every server that may be its primary is back
cat > unlisted.toml <<'END'
windows-server = "2019"
quorum = { quorum-resource = "Witness" }
node = [{ name = "N1" }, { name = "N2", state = "Down" }]
group = [{ name = "Cluster Group", owner-node = "N1" }, { name = "Sales", owner-node = "N1", persistent-state = 1 }]
resource = [
    { name = "Witness", type = "File Share Witness", group = "Cluster Group", share-path = '\\FS1\wit' },
    { name = "Sales", type = "SQL Server Availability Group", group = "Sales", state = "Offline", persistent-state = 1 },
]
END
callboard report unlisted.toml -o page.html | labelled Recover Or | grep -v Get-Cluster
sed 's/state = "Down"/state = "Paused"/' unlisted.toml > paused.toml
callboard report paused.toml -o page.html | labelled Recover | grep ' [23] '
sed '1a cluster.fix-quorum = 1' unlisted.toml > forced.toml
callboard report forced.toml -o page.html | labelled Recover Next

#> Recover  follow these steps; Sales is then online (simulated):
#>          1 read the present state; in your files, N2 is Down and no node is Paused; if that differs or an adapter has failed, run the collector again; run on N1:
#>          2 manual step: bring N2 back
#>          3 bring Sales online; run on N1:
#>              Start-ClusterGroup -Name 'Sales'
#>          4 check that Sales is Online and no node is Paused; if not, run the collector again; run on N1:
#>          the replicas of Sales were not collected, so these steps wait for every server that may be the primary; for a failover, add the result of `callboard import --query` from an instance that runs
#>          2 resume node N2; run on N2:
#>          3 bring Sales online; run on N1:
#> Next     start SQL Server on the replicas of Sales, and collect again: none has answered, so no recovery is known
## A stopped instance is started too, because it may have been the primary
cat > both.toml <<'END'
windows-server = "2019"
quorum = { quorum-resource = "Witness" }
node = [{ name = "N1", service = [{ name = "MSSQLSERVER", stopped = 1 }] }, { name = "N2", state = "Down" }]
group = [{ name = "Cluster Group", owner-node = "N1" }, { name = "Sales", owner-node = "N2", persistent-state = 1 }]
resource = [
    { name = "Witness", type = "File Share Witness", group = "Cluster Group", share-path = '\\FS1\wit' },
    { name = "Sales", type = "SQL Server Availability Group", group = "Sales", databases = ["Orders"], state = "Offline", persistent-state = 1 },
]
replica = [
    { availability-group = "Sales", replica-server-name = "N1", availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "AUTOMATIC", synchronization-state = "NOT SYNCHRONIZING" },
    { availability-group = "Sales", replica-server-name = "N2", availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "AUTOMATIC" },
]
END
callboard report both.toml -o page.html | labelled Recover | grep -v Get-Cluster

#> Recover      follow these steps; Sales is then online with no data loss (simulated):
#>              1 read the present state; in your files, N2 is Down and no node is Paused; if that differs or an adapter has failed, run the collector again; run on N1:
#>              2 manual step: bring N2 back
#>              3 start SQL Server on N1; run on N1:
#>                  Start-Service -Name 'MSSQLSERVER'
#>              4 bring Sales online; run on N2:
#>                  Start-ClusterGroup -Name 'Sales'
#>              5 check that Sales is Online and no node is Paused; if not, run the collector again (after error 41125, which follows forced quorum, only a forced failover helps); run on N1:
#>              this assumes that the databases on N2 are intact
## The query of a RESOLVING secondary gives the steps; after forced quorum, a replica that is called ready can lack commits
sed -e '/^N2\tSYNC/s/SECONDARY/RESOLVING/' -e 's/\tSYNCHRONIZED/\tNOT SYNCHRONIZING/' -e '/^N1\t0\tCLUSTER_NODE/s/1\tUP/0\tDOWN/' \
    -e '/^Sales\tN1/{s/N1/NULL/; s/ONLINE/OFFLINE/}' "$PROJECT/tests/fixtures/replicas/pair-n2.txt" > normal.txt
sed 's/NORMAL_QUORUM/FORCED_QUORUM/' normal.txt > forced.txt
for result in normal.txt forced.txt; do callboard report $result -o page.html | grep -E '^(Recover|Or) '; done

#> Recover      follow these steps; Sales is then online with no data loss (simulated):
#> Recover      follow these steps; Sales is then online with no data loss (simulated):
#> Or           as a last resort, follow these steps; Sales is then online, but committed data can be lost (simulated):
## A DISCONNECTED secondary may be stopped, so it is started before a failover to it
cat > silent.toml <<'END'
windows-server = "2019"
node = [{ name = "N1" }, { name = "N2" }]
group = [{ name = "Sales", owner-node = "N1" }]
resource = [{ name = "Sales", type = "SQL Server Availability Group", group = "Sales", databases = ["Orders"] }]
replica = [
    { availability-group = "Sales", replica-server-name = "N1", availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "MANUAL", suspect-databases = ["Orders"] },
    { availability-group = "Sales", replica-server-name = "N2", availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "MANUAL", synchronization-state = "NOT SYNCHRONIZING" },
]
import-warning = [{ source = "n1.txt:3", text = "N2 is DISCONNECTED", could-decide = 0, kind = "disconnected", object = "N2", availability-group = "Sales" }]
END
callboard report silent.toml -o page.html | labelled Recover | grep -v Get-Cluster

#> Recover      follow these steps; Sales is then online, but committed data can be lost (simulated); this interrupts Sales:
#>              1 read the present state; in your files, every node is Up; if that differs or an adapter has failed, run the collector again; run on N1:
#>              2 start SQL Server on N2, unless it runs; it is DISCONNECTED (not simulated); run on N2:
#>                  Start-Service -Name 'MSSQLSERVER'
#>              3 force a failover of Sales to N2; run on N2:
#>                  ALTER AVAILABILITY GROUP [Sales] FORCE_FAILOVER_ALLOW_DATA_LOSS
#>              4 check that Sales is Online; if not, run the collector again; run on N1:
#>              at risk: the commits in Orders that had not reached N2; only the old primary can tell how many
#>              a database on N1 is damaged: a restore there, with all log backups, can lose less; otherwise reseed it afterwards
## The failed address of a listener in two subnets is named, and repaired before its group is started
cat > subnets.toml <<'END'
windows-server = "2019"
node = [{ name = "N1", subnet = "192.0.2.0/24" }, { name = "N2", subnet = "198.51.100.0/24" }]
group = [{ name = "Sales", owner-node = "N1" }]
resource = [
    { name = "Near", type = "IP Address", group = "Sales", address = "192.0.2.22", state = "Failed" },
    { name = "Far", type = "IP Address", group = "Sales", address = "198.51.100.22", state = "Offline", persistent-state = 1 },
    { name = "LSN", type = "Network Name", group = "Sales", depends-on = "[Near] or [Far]", state = "Offline", persistent-state = 1 },
    { name = "Sales", type = "SQL Server Availability Group", group = "Sales", depends-on = ["LSN"], databases = ["Orders"], state = "Offline", persistent-state = 1 },
]
replica = [
    { availability-group = "Sales", replica-server-name = "N1", availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "MANUAL" },
    { availability-group = "Sales", replica-server-name = "N2", availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "MANUAL", reported-role = "RESOLVING" },
]
END
callboard report subnets.toml -o page.html | grep 'Near'

#> Recover      follow these steps; Sales is then online with no data loss (simulated); this works only once Near is repaired:
#>              3 manual step: find out why Near has failed, and repair it; `callboard explain` reads the cluster log (not simulated)
#>              Near has failed
## A secondary alone gives no all-clear, nor beside the results of an earlier round
# Tier: thorough
# dated FILE TIME: a result of the pair, as if it had been read then.
dated() { sed "s/\(WAS_READ\t-\t\)-/\12026-05-04T$2:00Z/" "$PROJECT/tests/fixtures/replicas/$1"; }
ask() { callboard report "$1" -o page.html | labelled Verdict Caution | cut -c1-180; }
mkdir alone slow again
dated pair-n2.txt 10:00 > alone/n2.txt
ask alone
dated pair-n1.txt 10:00 | tee slow/n1.txt > again/n1.txt
dated pair-n2.txt 15:00 | tee slow/n2.txt > again/n2-now.txt
ask slow
cp alone/n2.txt again
ask again

#> UNKNOWN  no problem found in CLU1, but some facts are missing
#> Caution      import warning at alone/n2.txt:3: `N1` has no current result here, and no secondary shows whether its databases are online; run the query on the primary, `N1`
#> FIX NEEDED  CLU1 does not survive the loss of N1
#> FIX NEEDED  CLU1 does not survive the loss of N1
#> Caution      import warning at again/n1.txt:3: `N1` has no current result here, and no secondary shows whether its databases are online; run the query on the primary, `N1`

## A suspension for a reason that was not read may follow a forced failover
# Tier: thorough
two_sites
sed -i 's/"MANUAL"/&, synchronization-state = "NOT SYNCHRONIZING", suspended-databases = ["Shop"]/' sites.toml
callboard report sites.toml -o page.html | labelled Try | grep RESUME
#> Try          look in its error log for why it was suspended, save any changes that a forced failover has left behind, then run `ALTER DATABASE [Shop] SET HADR RESUME` on DR1

## After a forced recovery, the nodes get their votes back before anybody buys a server
two_sites
sed -i 's/, node-weight = 0//; s/{ name = "A[12]", site = "Main"/&, node-weight = 0/g; s/owner-node = "A1"/owner-node = "DR1"/g' sites.toml
callboard report sites.toml -o page.html | labelled Try Fix | grep vote
#> Try          give A1 and A2 a vote (NodeWeight = 1); if that site is only for recovery, add a server, so that quorum survives any single failure

## A resume says what it can cost, by the cause of the suspension
# Tier: thorough
for cause in USER PARTNER REDO ''; do
    two_sites
    sed -i "/\"A2\", avail/s/ }/, suspended-databases = ['Shop']${cause:+, suspend-reason = 'SUSPEND_FROM_$cause'} }/" sites.toml
    callboard what-if sites.toml resume AG1 node=A2 | labelled Verdict Data Caution 'To do'
done

#> YES  you can resume data movement of AG1 to A2
#> YES  you can resume data movement of AG1 to A2
#> Data     resuming rolls back the commits in AG1 that only A2 has
#> To do    first save them from a database snapshot on A2
#> YES  you can resume data movement of AG1 to A2
#> Caution  an error has suspended AG1 on A2, and does so again while its cause remains
#> To do    first correct the cause in the error log of A2, such as a full disk
#> YES  you can resume data movement of AG1 to A2
#> Data     if a forced failover has caused the suspension, resuming rolls back the commits in AG1 that only A2 has
#> To do    first look in the error log of A2 for why it was suspended
## A suspended database stops the replica, or those of its primary, unless they state otherwise
# Tier: thorough
for server in A2 A1; do
    two_sites
    sed -i "/\"$server\", avail/s/ }/, suspended-databases = ['Shop'] }/" sites.toml
    callboard report sites.toml -o page.html | labelled Verdict Problem
done
#> BROKEN NOW  "sites" has 1 active problem
#> Problem      broken now: replica A2 of AG1 is not synchronizing
#> BROKEN NOW  "sites" has 2 active problems
#> Problem      broken now: replica A2 of AG1 is not synchronizing
#> Problem      broken now: replica DR1 of AG1 is not synchronizing
