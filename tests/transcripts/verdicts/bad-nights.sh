## Forced quorum beside a running cluster is a NO, and the recovery says which side gives way
callboard what-if shipped:two-data-centers $split | without_basis
#> NO  you have two clusters (N1 and N2; N3) if the network from N1 and N2 to N3 fails and you force quorum on N3
#>
#> Problem  split brain: quorum was forced on N3, but the cluster also runs on N1 and N2
#> Recover  when the link returns, N1 and N2 give way to N3 (event 5396); to prevent that, follow these steps; there is then one cluster (simulated):
#>          1 stop the Cluster service on N3; run on N3:
#>              Stop-Service ClusSvc
#>          2 repair the network from N1 and N2 to N3
#>          3 bring N3 back, to join the running cluster only; run on N3:
#>              Stop-Service ClusSvc; Start-ClusterNode -Name 'N3' -PreventQuorum
#> Or       to let N1 and N2 give way, follow these steps; there is then one cluster, and Orders is online with no data loss (simulated); this interrupts "Orders AG":
#>          1 save the commits of N1 first: stop its applications, and back up each database; fill in the folder (not simulated); run on N1:
#>              BACKUP DATABASE [Billing] TO DISK = N'FOLDER\Billing.bak' WITH COPY_ONLY; BACKUP DATABASE [Orders] TO DISK = N'FOLDER\Orders.bak' WITH COPY_ONLY
#>          2 repair the network from N1 and N2 to N3
#>          3 force a failover of Orders to N1; run on N1:
#>              ALTER AVAILABILITY GROUP [Orders AG] FORCE_FAILOVER_ALLOW_DATA_LOSS
#>          4 resume data movement of "Orders AG" to N2; run on N2:
#>              ALTER DATABASE [Billing] SET HADR RESUME; ALTER DATABASE [Orders] SET HADR RESUME
#>          5 resume data movement of "Orders AG" to N3; run on N3:
#>              ALTER DATABASE [Billing] SET HADR RESUME; ALTER DATABASE [Orders] SET HADR RESUME
#> Note     the transaction logs of N1 keep growing at least until N3 is back or removed from Orders
#>
#> Simulated from shipped:two-data-centers; your cluster was not touched. Assumed: 4 default values. More: -v

## Line 1 names two primaries, and their loss has no figure while both run
callboard what-if shipped:two-data-centers $split $force | labelled Verdict Problem Data Recover Try Unknown
data_loss shipped:two-data-centers $split $force
#> NO  you have two clusters (N1 and N2; N3) and two primaries of Orders (N1 and N3), and can lose committed data, if the network from N1 and N2 to N3 fails, you force quorum on N3 and you force a failover of Orders to N3
#> Problem  split brain: quorum was forced on N3, but the cluster also runs on N1 and N2
#> Data     committed data in Billing and Orders can be lost: N3 lacks all that N1 goes on committing, until you stop one side
#> Recover  when the link returns, N1 and N2 give way to N3 (event 5396), so follow these steps; there is then one cluster, and Orders is online, but committed data can be lost (simulated); this interrupts "Orders AG":
#>          1 save the commits of N1 first: stop its applications, and back up each database; fill in the folder (not simulated); run on N1:
#>              BACKUP DATABASE [Billing] TO DISK = N'FOLDER\Billing.bak' WITH COPY_ONLY; BACKUP DATABASE [Orders] TO DISK = N'FOLDER\Orders.bak' WITH COPY_ONLY
#>          2 repair the network from N1 and N2 to N3
#>          3 save the commits on N1 that the new primary lacks, because resuming rolls them back; fill in a name and a path for each data file (not simulated); run on N1:
#>              CREATE DATABASE [Billing_lost] ON (NAME = [DATA FILE], FILENAME = N'PATH.ss') AS SNAPSHOT OF [Billing]; CREATE DATABASE [Orders_lost] ON (NAME = [DATA FILE], FILENAME = N'PATH.ss') AS SNAPSHOT OF [Orders]
#>          4 resume data movement of "Orders AG" to N1; run on N1:
#>              ALTER DATABASE [Billing] SET HADR RESUME; ALTER DATABASE [Orders] SET HADR RESUME
#>          5 save the commits on N2 that the new primary lacks, because resuming rolls them back; fill in a name and a path for each data file (not simulated); run on N2:
#>              CREATE DATABASE [Billing_lost] ON (NAME = [DATA FILE], FILENAME = N'PATH.ss') AS SNAPSHOT OF [Billing]; CREATE DATABASE [Orders_lost] ON (NAME = [DATA FILE], FILENAME = N'PATH.ss') AS SNAPSHOT OF [Orders]
#>          6 resume data movement of "Orders AG" to N2; run on N2:
#>              ALTER DATABASE [Billing] SET HADR RESUME; ALTER DATABASE [Orders] SET HADR RESUME
#>          for the failback steps, add --show recovery
#> done: true, loss: possible, estimate_ms: null,

## The loss includes all that the old primary went on committing
callboard what-if shipped:two-data-centers $split $force then network-heal at=2h | labelled Verdict Problem Data
data_loss shipped:two-data-centers $split $force then network-heal at=2h
#> NO  you can lose committed data if the network from N1 and N2 to N3 fails, you force quorum on N3, you force a failover of Orders to N3 and the network is back; for about 2 h you have two clusters (N1 and N2; N3) and two primaries of Orders (N1 and N3)
#> Data         committed data in Billing and Orders can be lost: N3 and N1 differ by about 2 h of commits, because N1 went on as a primary
#>              data movement of Orders to N1 and N2 is suspended, so no replica can take over and the primary's log grows
#> done: true, loss: possible, estimate_ms: 7204000,

## The same holds if the old primary returns unaware of the forced start
data_loss shipped:two-data-centers lose Main then node-start N3 how=force-quorum $force \
    then network-cut between=Main,Recovery then start N1 N2 then network-heal at=2h
#> done: true, loss: possible, estimate_ms: 6975100,

## Two clusters for a while are no plain YES
callboard what-if shipped:two-data-centers $split then stop N3 at=1h | labelled Verdict Next
#> YES, BUT  the cluster survives when the network from N1 and N2 to N3 fails, you force quorum on N3 and you stop the Cluster service on N3 only if nothing else fails; for about 59 min 30 s you have two clusters (N1 and N2; N3)
#> Next     bring N3 back with Start-ClusterNode -PreventQuorum, so that no second cluster forms again

## Before Windows Server 2012 R2, somebody must stop the side that is to give way
two_sites
sed -i 's/2019/2012/' estate.toml
callboard what-if estate.toml network-cut between=Near,Far then node-start B1 how=force-quorum | labelled Recover Try Or
#> Recover  when the link returns, neither side gives way on this version of Windows, and both clusters go on; to prevent that, follow these steps; there is then one cluster (simulated):
#>          1 stop the Cluster service on B1; run on B1:
#>              Stop-Service ClusSvc
#>          2 stop the Cluster service on B2; run on B2:
#>              Stop-Service ClusSvc
#>          3 repair the network from A1, A2 and A3 to B1 and B2
#>          4 bring B1 back, to join the running cluster only; run on B1:
#>              Stop-Service ClusSvc; Start-ClusterNode -Name 'B1' -PreventQuorum
#>          5 bring B2 back, to join the running cluster only; run on B2:
#>              Stop-Service ClusSvc; Start-ClusterNode -Name 'B2' -PreventQuorum
#> Or       to let A1, A2 and A3 give way, follow these steps; there is then one cluster, and Mail is online (simulated); this interrupts "Mail Service":
#>          1 first stop the applications on A1, A2 and A3, and back up what they wrote there (not simulated)
#>          2 shut down A1
#>          3 shut down A2
#>          4 shut down A3
#>          5 repair the network from A1, A2 and A3 to B1 and B2
#>          6 2 more steps (--show recovery)

## A length of time does not depend on when its fault begins
# Tier: thorough
callboard what-if shipped:replica-pair lose N2 then lose N1 lasts=45s at=3h | labelled Problem
callboard what-if shipped:replica-pair lose N1 N2 lasts=45s then lose N1 N2 lasts=45s at=3h | labelled Problem
callboard what-if shipped:replica-pair service-hang ClusSvc node=N1 at=3h | labelled Impact
callboard what-if shipped:replica-pair reboot N2 then service-hang ClusSvc node=N1 at=3h | labelled Impact
pair
callboard what-if estate.toml disk-path-loss Data lasts=5min at=3h | labelled Problem
#> Problem  the whole cluster stops for lack of quorum, and is back after 105.9 s
#> Problem  the whole cluster stops for lack of quorum, and is back after 3 min 32 s in total (2 stops)
#> Impact       after 60 s, Windows ends the Cluster service on N1
#> Impact       60 s after the Cluster service hangs on N1, Windows ends the Cluster service on N1
#> Problem      role Sales ("SQL Server") stays offline until the cluster brings it back after 1 h

## The failover that is still needed counts, also to a replica that is stopped or down
# Tier: thorough
data_loss shipped:replica-pair service-kill 'Sales AG'
data_loss shipped:replica-pair service-kill 'Sales AG' then lose N2 at=2h
data_loss shipped:replica-pair lose N1 then lose N2 at=2h
#> done: true, loss: none, estimate_ms: null,
#> done: false, loss: possible, estimate_ms: 7190500,
#> done: false, loss: possible, estimate_ms: 7172400,

## A small loss that has happened hides no greater one ahead
# Tier: thorough
night="lose Main then node-start N3 how=force-quorum $force then start N1 N2 then lose N3 at=3h"
callboard what-if shipped:two-data-centers $night | labelled Data
data_loss shipped:two-data-centers $night
#> Data     committed data in Billing and Orders can be lost: N3 is asynchronous, and was about 4 s behind when measured
#>          a failover to N1 can lose data in Billing and Orders: it is not synchronized, and is about 2 h 57 min behind, including the time the primary ran without it
#> done: true, loss: possible, estimate_ms: 10634000,

## Each failure in a risk line has its own consequence
# Tier: thorough
callboard what-if shipped:clustered-replica lose N1 | labelled Risk
#> Risk         until N1 is back, the whole cluster would stop if N3 failed; Instance and Sales would stay offline if N2 did

## A node that the night has paused must be resumed
# Tier: thorough
callboard what-if shipped:replica-pair pause N2 then lose N2 | labelled Next
#> Next     bring N2 back, and resume N2

## The result of a fix is that of the night that was asked
# Tier: thorough
take scenarios/estates/replica-pair.toml
sed -i 's/"AUTOMATIC"/"MANUAL"/' replica-pair.toml
callboard what-if replica-pair.toml lose N1 | labelled Fix Try
callboard what-if replica-pair.toml service-kill 'Sales AG' | labelled Fix Try
callboard what-if replica-pair.toml set cluster SameSubnetThreshold=15 then lose N1 | labelled Fix Try
callboard what-if shipped:contoso lose SQL1 then lose SQL2 | labelled Fix Try
#> Fix      set replica N1 of Sales to automatic failover; then set replica N2 of Sales to automatic failover
#>          with this fix, Sales recovers automatically in about 30 s (simulated)
#> Fix      set replica N1 of Sales to automatic failover; then set replica N2 of Sales to automatic failover
#>          with this fix, Sales recovers automatically in about 10 s (simulated)
#> Fix      set replica N1 of Sales to automatic failover; then set replica N2 of Sales to automatic failover
#>          your steps were not repeated with it, but it removes the cause (simulated)
#> Fix      add a registry checkpoint to Import service for `SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile`
#>          this removes the cause, but is not enough for what you asked about (simulated)
#> Try      prepare another node, and make it a possible owner of every resource in Documents

## A recovery moves a role rather than let it fail again, and names what that interrupts
# Tier: thorough
pair
sed -i 's/{ name = "N1" }/{ name = "N1", service = [{ name = "Feed", start-type = "Manual" }] }/' estate.toml
add resource '{ name = "Feed", type = "Generic Service", group = "Sales", service-name = "Feed" }'
callboard what-if estate.toml lose N1 | labelled Recover Try
#> Recover      follow these steps; Sales is then online (simulated); this interrupts "SQL Server":
#>              1 bring N1 back
#>              2 move Sales to N1; run on N2:
#>                  Move-ClusterGroup -Name 'Sales' -Node 'N1'

## Without a domain controller or DNS, new connections can fail
# Tier: thorough
callboard what-if shipped:replica-pair ad-loss lasts=2h | labelled Verdict Impact
callboard what-if shipped:replica-pair dns-loss | labelled Verdict Impact
#> YES, BUT  the cluster survives when no domain controller answers for 2 h only if nothing else fails
#> Impact   while no domain controller answers, new connections with Windows logins can fail (0x80090311), even to a role that is online
#> YES  the cluster survives if DNS fails
#> Impact   while no DNS server answers, new connections can fail once a client's cached address expires, even to a role that is online

## The replay draws a role as not working if it lacks a login or a database
for night in 'shipped:other-side lose N1' 'shipped:two-data-centers database-loss Billing'; do
    callboard what-if $night --format html | grep -o 'data-state="not-working"[^]]\|shown as Online, but is not working' | sort -u
done
#> data-state="not-working"
#> shown as Online, but is not working
#> data-state="not-working"
#> shown as Online, but is not working

## A stopped primary serves nobody until its instance is started
with_stopped_primary
callboard what-if stopped.toml lose witness --horizon 1d --save-scenario saved.toml | labelled Verdict Assumed Note
grep -v '^#' saved.toml | grep .
callboard what-if stopped.toml service-start 'Sales AG' | labelled Verdict
sed 's/, stopped = true//' stopped.toml > started.toml
callboard plan stopped.toml started.toml | labelled Verdict Table
#> YES, BUT  the cluster survives when the witness fails only if nothing else fails; however, "Sales AG" of role Sales is already offline
#> Note     saved as the test saved.toml, which passes
#> title = "The cluster survives if the witness fails"
#> estate = "stopped.toml"
#> horizon = "1d"
#> [[script]]
#> do = "lose"
#> target = "witness"
#> [expect]
#> verdict = "yes"  # the answer of `what-if`
#> works = ["SALESLSN"]
#> data-loss = "none"
#> YES  you can start the SQL Server of "Sales AG"; however, "Sales AG" of role Sales is already offline
#> READY  leaves out 1 setting; 1 step, no outage from the steps, takes about 6 s, can be rolled back; however, "Sales AG" of role Sales is already offline
#> #  STEP                           HOW           INTERRUPTS  ROLLBACK
#> 1  Start MSSQLSERVER on N1        script on N1  -           stop it
#>    wait until N2 is SYNCHRONIZED

## The outage of a stopped primary is no news to the gate
# Tier: thorough
with_stopped_primary
sed '/^name = "SALESLSN"$/a host-record-ttl = 300' stopped.toml > desired.toml
callboard plan stopped.toml desired.toml -o plan.json > /dev/null
callboard gate plan.json --current stopped.toml --approved "$(sed -n 's/^  "hash": "\(.*\)".*/\1/p' plan.json)" | labelled Verdict Exit
#> GO  the export matches the plan; next is step 1 of 3: Take SALESLSN offline; however, "Sales AG" of role Sales is already offline

## explain names the cause of a refused failover that what-if names
# Tier: thorough
for question in 'Msg 41142' 'the planned failover of Orders to N3 fails' 'unable to manually fail over' 'cannot fail over to N3'; do
    callboard explain "$question" shipped:two-data-centers | labelled Cause Fix Try
done
callboard explain 'the failover failed' shipped:two-data-centers | labelled Verdict
callboard explain 'Msg 41142' shipped:replica-pair | labelled Verdict
#> Cause    a failover of Orders to N3 fails: N3 is asynchronous
#> Try      set replica N3 of Orders to synchronous commit, and wait until N3 is synchronized
#> Cause        a failover of Orders to N3 fails: N3 is asynchronous
#> Try          set replica N3 of Orders to synchronous commit, and wait until N3 is synchronized
#> Cause        a failover of Orders to N3 fails: N3 is asynchronous
#> Try          set replica N3 of Orders to synchronous commit, and wait until N3 is synchronized
#> Cause        replica N3 of Orders is set to manual failover, and is asynchronous
#> Try          make both replicas synchronous, and wait for SYNCHRONIZED; then fail over yourself, or make them automatic too
#> NO CAUSE FOUND  your files do not show why the role did not fail over
#> KNOWN  SQL error 41142 · the replica is not synchronized, so it can't become the primary

## explain advises no mode that SQL Server would reject
callboard explain 'the AG did not fail over' shipped:clustered-replica | labelled Cause Fix Try
take scenarios/estates/two-data-centers.toml
sed -i 's/^sql-server = .*/sql-server = "2014"/' two-data-centers.toml
callboard explain 'no automatic failover to N3' two-data-centers.toml | labelled Cause Fix Try
#> Cause        replica SQLV1 of Sales is set to manual failover
#>              replica N3 of Sales is set to manual failover
#> Try          fail over to a synchronized secondary yourself; this cannot be automatic, because a failover cluster instance can have only manual failover
#> Cause        replica N3 of Orders is set to manual failover, and is asynchronous
#> Try          fail over to a synchronized secondary yourself; this cannot be automatic, because this release of SQL Server allows no more replicas in that mode

## explain knows that the local node is not part of quorum
# Tier: thorough
callboard explain 'The local node is not part of quorum and is therefore unable to process this operation.' | labelled Verdict Fix Try
#> KNOWN  not part of quorum · SQL Server does not see its node as a member of a cluster with quorum
#> Try      Check the Cluster service and quorum. If they are fine, disable and enable Always On on this instance, and restart the instance each time.

## A primary that cannot commit leaves its synchronous secondary no further behind
take scenarios/estates/two-data-centers.toml
sed -i '/^name = "Orders AG"$/a required-synchronized-secondaries-to-commit = 1' two-data-centers.toml
callboard what-if two-data-centers.toml lose N2 then lose N1 at=2h then start N2 at=3h | labelled Data
#> Data     a failover to N2 can lose data in Billing and Orders: it is not synchronized

## A risk that has passed is told apart from one that lasts
# Tier: thorough
callboard what-if shipped:replica-pair lose witness lasts=20min then service-kill MSSQLSERVER node=N2 at=2h | labelled Risk
#> Risk     until that is repaired, Sales would stay offline if N1 failed
#>          meanwhile, the whole cluster would stop if N2 failed

## A log that is held for suspended replicas needs a resume, and its time counts from the failure
sales_with_log 100 LOG_BACKUP
callboard what-if sales.toml lose N3 N1 \
    then start N2 how=force-quorum then failover Sales to N2 allow-data-loss=true then start N1 N3 | grep 'log\b\|counted'
#>              data movement of Sales to N1 is suspended, so no replica can take over and the primary's log grows
#>              while N1 gets no data, writes on N2 stop after about 9 h, when the log of Orders is full at its fixed size of 1000 MB (estimate)
#>              counted from when data movement stopped, not from the last step
#> To do        before the log is full, resume data movement to N1, enlarge the log of Orders, or remove N1 from Sales (its databases must then be reseeded)
#> Not checked  some log sizes, rates or free space on N1 and N2

## A primary that stops after the approval is a new outage, and no finished step
with_stopped_primary
sed 's/, stopped = true//' stopped.toml > started.toml
sed '/^name = "SALESLSN"$/a host-record-ttl = 300' started.toml > desired.toml
callboard plan started.toml desired.toml -o plan.json > /dev/null
callboard gate plan.json --current stopped.toml --approved "$(sed -n 's/^  "hash": "\(.*\)".*/\1/p' plan.json)" | head -n 1
#> No go. Step 1 would disrupt a role that has a new outage: "Sales AG" of role Sales is already offline.

## A plan of 0.2.6 that counts on a stopped primary is stale
callboard apply "$PROJECT/tests/fixtures/plan-with-stopped-primary.json" | labelled Verdict Exit
#> STALE  this plan is from version 0.2.6, and callboard 0.4.0 would run other commands
#> [exit 3]
