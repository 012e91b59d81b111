## Two faults of a role each get their own fix, and the result is that of both
take scenarios/estates/second-node.toml
sed 's/^name = "Data Disk"/&\npossible-owners = ["SQL1"]/' second-node.toml > both.toml
callboard report both.toml | labelled Problem Cause Fix Try
callboard diff both.toml second-node.toml | labelled Verdict Caution
#> Problem  Ledger stays offline if SQL1 fails
#> Cause    the possible owners of "Data Disk" are limited to SQL1
#> Fix      add SQL2 as a possible owner of "Data Disk":
#>            Get-ClusterResource -Name 'Data Disk' | Set-ClusterOwnerNode -Owners 'SQL1', 'SQL2'
#>          together with the other fixes, Ledger recovers automatically in about 60 s (simulated)
#>          side effect: the storage must be attached to SQL2
#> Problem  "SQL Server" would not start: the tempdb folder "T:\TempDB" is missing on SQL2 (CLU064)
#> Fix      create the folder "T:\TempDB" on SQL2, with full control for the SQL Server service:
#>            Invoke-Command -ComputerName 'SQL2' { New-Item -ItemType Directory -Path 'T:\TempDB'; icacls.exe 'T:\TempDB' /grant:r 'NT SERVICE\MSSQLSERVER:(OI)(CI)(F)' }
#>          this resolves it; a failover needs the other fixes too (simulated)
#> BETTER  fixed in second-node.toml: Ledger on SQL2 had a problem: the node is not a possible owner of every resource

## A fix claims no failover while a fault without a simulated fix remains
# Tier: thorough
take scenarios/estates/replica-pair.toml
sed -i 's/^name = "N2"/&\nsubnet = "198.51.100.0\/24"/; $a granted-to-system = []' replica-pair.toml
callboard report replica-pair.toml | labelled Problem Cause Fix Try
#> Problem      Sales stays offline if N1 fails
#> Cause        NT AUTHORITY\SYSTEM lacks permissions on N2
#> Fix          grant NT AUTHORITY\SYSTEM its permissions on N2:
#>                GRANT ALTER ANY AVAILABILITY GROUP, CONNECT SQL, VIEW SERVER STATE TO [NT AUTHORITY\SYSTEM] -- If Windows is not English, use the name that SUSER_SNAME(0x010100000000000512000000) gives.
#>              this removes the cause; a failover needs the other fixes too (simulated)
#> Problem      N2 cannot take over Sales, even by a forced failover
#> Cause        its listener has no address in the subnet of N2
#> Try          give the listener an address in the subnet of N2

## A login that the primary lacks is broken now, is new after a failover, and has a plan
take scenarios/estates/replica-pair.toml
printf "[[server-object]]\nkind = 'login'\nname = 'shop_app'\navailability-group = 'Sales AG'\nmissing-on = ['N2']\n" >> replica-pair.toml
sed 's/owner-node = "N1"/owner-node = "N2"/' replica-pair.toml > moved.toml
callboard report replica-pair.toml -o week1.json > /dev/null
callboard report moved.toml --since week1.json --fail-on new | labelled Verdict Problem Cause Exit
callboard plan moved.toml --change fix | labelled Verdict
#> WORSE  since week1.json: of 1 cluster, 1 has a new problem
#> Problem  new in Replica pair: Sales is Online on N2, but not working
#> Cause    login "shop_app" is missing on N2
#> [exit 1]
#> READY  1 step, no outage, can be rolled back; it ends an outage: login "shop_app" is already locked out

## A planned failover makes no fault new or fixed
# Tier: thorough
take scenarios/estates/replica-pair.toml
sed -i 's/AUTOMATIC/MANUAL/; s/^replica-server.*/&\nlog-backups = []/; $a endpoint-certificate = "expired"' replica-pair.toml
sed 's/owner-node = "N1"/owner-node = "N2"/' replica-pair.toml > moved.toml
callboard report replica-pair.toml -o week1.json > /dev/null
callboard report moved.toml --since week1.json --format json | grep -E '"state": "(new|same|fixed)"' | uniq -c
#>       4           "state": "same",

## What a report without facts shows, even as a warning, is not new, and a second database is
take scenarios/estates/replica-pair.toml
take tests/fixtures/report-without-facts.json
sed '$s/AUTOMATIC/MANUAL/; s/^databases.*/databases = ["Orders", "Stock"]/; s/^replica-server.*/&\nlog-backups = ["Orders"]/' replica-pair.toml > week.toml
printf "[[server-object]]\nkind = 'login'\nname = 'shop_app'\navailability-group = 'Sales AG'\nmissing-on = ['N2']\n" >> week.toml
callboard report week.toml --since report-without-facts.json --fail-on new | labelled Verdict Exit
sed -i 's/^log-backups.*/log-backups = []/' week.toml
callboard report week.toml --since report-without-facts.json --fail-on new | labelled Verdict Problem Exit
#> SAME  since report-without-facts.json: of 1 cluster, none has a new problem; 1 still needs a fix
#> WORSE  since report-without-facts.json: of 1 cluster, 1 has a new problem; 1 still needs a fix
#> Problem  new in Replica pair: no replica has backed up the log of Orders in the last 24 hours (CLU076)
#>          this may be older: another problem could have masked it in the earlier report
#> [exit 1]

## A user whose SID no replica has is named
take scenarios/estates/replica-pair.toml
printf "[[server-object]]\nkind = 'login'\nname = 'shop_app'\navailability-group = 'Sales AG'\ndiffers-on = ['N1', 'N2']\n" >> replica-pair.toml
callboard report replica-pair.toml | labelled Warning
callboard explain 'users cannot log in after the failover' replica-pair.toml | labelled Cause Fix Try
#> Warning      user "shop_app" in a database of "Sales AG" is orphaned: the login of that name has its SID on no replica (CLU060)
#> Cause        database user "shop_app" is orphaned: the login of that name has its SID on no replica
#> Try          if that login should have access, map the user to it with ALTER USER ... WITH LOGIN on the primary

## A replica with two faults gets both, and capture waits for it
take scenarios/estates/replica-pair.toml
sed -i 's/^databases.*/databases = ["Orders", "Stock"]\nreplicated-databases = ["Stock"]/' replica-pair.toml
printf "missing-databases = ['Stock']\nsuspended-databases = ['Orders']\nsuspend-reason = 'SUSPEND_FROM_USER'\n" >> replica-pair.toml
callboard report replica-pair.toml | labelled Problem Cause Fix Try Risk
#> Problem      broken now: replica N2 of Sales has not joined Stock
#>              data movement is suspended (SUSPEND_FROM_USER) for Orders
#> Try          seed or restore Stock on N2, and join the AG there; then resume data movement of Orders on N2
#> Risk         until what is broken now is repaired, the loss of N1 needs manual recovery
#>              replication or CDC waits for replica N2 of Sales, and reads no changes of Stock until it synchronizes

## A node whose own SSIS service lists other stores is a problem
# Tier: thorough
take scenarios/estates/ssis-before.toml scenarios/estates/k2
sed -i '0,/shipped-default/s//relative-store/' ssis-before.toml
callboard report ssis-before.toml | labelled Verdict Problem Cause Fix Try
#> FIX NEEDED  "K2 before" does not survive the loss of N1
#> Problem  if N1 fails, SSIS on N2 does not serve the packages in msdb of SQLV1
#> Cause    SSIS on N2 has another ServerName, from C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml
#>          SSIS cannot reach msdb: in its configuration file, ServerName "." points to N2, which has no stand-alone instance MSSQLSERVER (SSIS015)
#> Fix      correct SSIS in this order
#>          1. stop the SSIS service on N2
#>          2. change ServerName from "." to SQLV1 in C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml on N2
#>          3. start the SSIS service on N2
#>          this resolves it (simulated)

## Wrong possible owners hide neither the startup type of SSIS nor its DCOM access
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i 's/^name = "SSIS"/&\npossible-owners = ["N1"]/; /^name = "N2"/,$ { s/"Manual"/"Automatic"/; s/^dcom-access.*/dcom-access = []/ }' ssis-same-role.toml
callboard report ssis-same-role.toml | labelled Problem Cause Fix Try
#> Problem  SQLG stays offline if N1 fails
#> Cause    the possible owners of SSIS are limited to N1
#>          also: the startup type of MsDtsServer130 on N2 is Automatic, so SSIS starts at boot without its configuration file (SSIS035)
#> Fix      set the possible owners of SSIS to N1, N2; then set the startup type of MsDtsServer130 on N2 to Manual, then stop the SSIS service on N2
#>          this removes the cause; a failover needs the other fixes too (simulated)
#> Problem  client C1 loses access to packages if N1 fails
#> Cause    while N2 owns SSIS, CONTOSO\dba cannot connect from another computer (DCOM: "Access is denied") (SSIS020)
#> Try      on every node, add the users to Distributed COM Users and grant launch, activation and access for SSIS in dcomcnfg

## A group that waits for its clustered instance has the problem of that instance
# Tier: thorough
take scenarios/estates/clustered-replica.toml
sed -i '0,/^possible-owners.*/s//possible-owners = ["N1"]/' clustered-replica.toml
callboard report clustered-replica.toml | labelled Problem Cause Fix Try
callboard what-if clustered-replica.toml lose N1 | labelled Cause
#> Problem      Instance stays offline if N1 fails, and with it Sales
#> Cause        the possible owners of Data are limited to N1
#> Fix          add N2 as a possible owner of Data:
#>                Get-ClusterResource -Name 'Data' | Set-ClusterOwnerNode -Owners 'N1', 'N2'
#>              with this fix, Instance recovers automatically in about 50 s (simulated)
#>              side effect: the storage must be attached to N2
#> Cause    the possible owners of Data are limited to N1

## A second wrong folder in the file of SSIS is new, and a malformed file fixes neither
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed 's/<\/TopLevelFolders>/<Folder xsi:type="SqlServerFolder"><Name>Old<\/Name><ServerName>N1<\/ServerName><\/Folder>&/' k2/server-is-dot.ini.xml > k2/two.ini.xml
for name in server-is-dot two unclosed; do sed "s/k2\/MsDtsSrvr/k2\/$name/" ssis-same-role.toml > $name.toml; done
changes server-is-dot.toml two.toml
changes two.toml unclosed.toml
changes unclosed.toml two.toml
#> WORSE  since week.json: of 1 cluster, 1 has a new problem; 1 is still broken
#> Problem  new in K2: SSIS runs with the wrong configuration: its configuration file points to a different server or folder
#> Cause    ServerName N1 is the node N1, which does not move with SQL Server; expected SQLV1 (SSIS015)
#> [exit 1]
#> WORSE  since week.json: of 1 cluster, 1 has a new problem
#> Problem  new in K2: SSIS runs with the wrong configuration: it can't read its configuration file and uses defaults
#> Cause    "<ServerName>" is not closed (SSIS021)
#> [exit 1]
#> BETTER  since week.json: of 1 cluster, 1 has improved; 1 is still broken

## A restart policy is no fix for two resources of one service
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
printf '[[resource]]\nname = "SSIS 2"\ntype = "Generic Service"\ngroup = "SQLG"\nservice-name = "MsDtsServer130"\ndepends-on = ["SQL Server", "Disk S"]\n' >> ssis-same-role.toml
callboard report ssis-same-role.toml | labelled Problem Cause Fix Try | grep -A 1 SSIS023
#>          SSIS and "SSIS 2" use the same service and can both run on N1, N2, where the second one would fail (SSIS023)
#> Try      keep one SSIS resource, and list the folders of both in its configuration file

## A second hop that fails is new, with a cluster or without one
# Tier: thorough
cat > calls.toml <<'END'
name = "Shop"
client = [{ name = "Anna", computer = "WS1", user = 'CONTOSO\anna' }]
service = [
    { name = "Front", kind = "sql-server", computer = "SQL1" },
    { name = "Stock", kind = "sql-server", computer = "SQL2" },
    { name = "Billing", kind = "sql-server", computer = "SQL3" },
]
call = [
    { from = "Anna", to = "Front" },
    { from = "Front", to = "Stock" },
    { from = "Front", to = "Billing" },
]
END
pair
cat calls.toml >> e.toml
for two in calls.toml e.toml; do grep -v Billing $two > one.toml; changes one.toml $two; changes $two one.toml; done
#> WORSE  since week.json: of 1 cluster, 1 has a new problem; 1 is still broken
#> Problem  new in Shop: authentication fails at the hop from Front to Billing
#> [exit 1]
#> BETTER  since week.json: of 1 cluster, 1 has improved; 1 is still broken
#> WORSE  since week.json: of 1 cluster, 1 has a new problem; 1 is still broken
#> Problem  new in Shop: 2 authentication paths fail
#> Cause    authentication fails at the hop from Front to Billing
#> [exit 1]
#> BETTER  since week.json: of 1 cluster, 1 has improved; 1 is still broken

## A node that is back is only better, unless a setting has become worse too
pair 's/{ name = "N2" }/{ name = "N2", state = "Down" }, { name = "N3" }/'
sed 's/, state = "Down"//' e.toml > up.toml
sed 's/name = "Disk",/& online-time = "90s",/' up.toml > slow.toml
for files in 'e.toml up.toml' 'up.toml e.toml' 'e.toml slow.toml'; do callboard diff $files | labelled Verdict; done
#> BETTER  fixed in up.toml: N2 is no longer down
#> WORSE  new in e.toml: N2 is down, so no role can move to it
#> PARTLY WORSE  Disk would be offline for 94.5 s instead of 7.5 s if N1 loses its path to Disk

## A failover threshold of 0 is worse in diff, although the group did not fail over before
# Tier: thorough
pair 's/AUTOMATIC/MANUAL/'
sed 's/name = "Sales",/& failover-threshold = 0,/' e.toml > both.toml
callboard diff e.toml both.toml | labelled Verdict
#> WORSE  new in both.toml: role Sales does not fail over when AG fails, because its failover threshold is 0 (CLU005)

## A database that the DR replica has not joined is lost whole, however short the lag of another group
callboard example two-data-centers -o e.toml > log
cat >> e.toml <<'END'
missing-databases = ['Billing']
[[group]]
name = 'HR'
owner-node = 'N1'
[[resource]]
name = 'HR'
type = 'SQL Server Availability Group'
group = 'HR'
END
replica() { printf '[[replica]]\navailability-group = "HR"\nreplica-server-name = "%s"\navailability-mode = "%s_COMMIT"\nfailover-mode = "%s"\n' "$@"; }
{ replica N1 SYNCHRONOUS AUTOMATIC N2 SYNCHRONOUS AUTOMATIC N3 ASYNCHRONOUS MANUAL; echo 'estimated-data-loss = 9'; } >> e.toml
callboard report e.toml -o page.html > answer
labelled Data < answer | grep -o 'a failover .*'
#> a failover to N3 can lose recent commits and each unjoined database in Orders
sed -n 's/.*is lost *forced failover to N3 *until you act *//p' answer
#> 1 whole database

## In a weekly report, the fix of a lost job stands below its own problem
pair 's/, failover-mode = "AUTOMATIC" },$/, failover-mode = "AUTOMATIC", log-backup-jobs = ["Log backup"] },/'
cp e.toml now.toml
echo 'server-object = [{ availability-group = "AG", kind = "job", name = "Nightly load", missing-on = ["N2"] }]' >> e.toml
callboard report e.toml -o before.json > /dev/null
sed -i 's/name = "Sales", owner-node = "N1"/name = "Sales", owner-node = "N2"/; s/replica-server-name = "N2"/&, lacks-disabled-jobs = ["Nightly load"]/' now.toml
cp now.toml e.toml; callboard report e.toml --since before.json | labelled Problem Cause Try
#> Problem  new in e.toml: job "Nightly load" is missing on N2, and no longer runs for AG
#> Try      copy job "Nightly load" from N1 to N2, and enable it on the primary:
#>            Copy-DbaAgentJob -Source (Connect-DbaInstance 'N1' -TrustServerCertificate) -Destination (Connect-DbaInstance 'N2' -TrustServerCertificate) -Job 'Nightly load' -DisableOnDestination # requires the dbatools module
#>            EXEC msdb.dbo.sp_update_job @job_name = N'Nightly load', @enabled = 1
#>          if the job is retired, delete it on every replica
sed 's/name = "Disk", /&state = "Failed", /' now.toml > e.toml; callboard report e.toml --since before.json | labelled Problem Cause Try
#> Problem  new in e.toml: Disk of role Files is offline, and 1 more
#>          in e.toml, job "Nightly load" is missing on N2, and no longer runs for AG
#> Try      copy job "Nightly load" from N1 to N2, and enable it on the primary:
#>            Copy-DbaAgentJob -Source (Connect-DbaInstance 'N1' -TrustServerCertificate) -Destination (Connect-DbaInstance 'N2' -TrustServerCertificate) -Job 'Nightly load' -DisableOnDestination # requires the dbatools module
#>            EXEC msdb.dbo.sp_update_job @job_name = N'Nightly load', @enabled = 1
#>          if the job is retired, delete it on every replica

## Line 1 of a fix plan counts the problems that it leaves
pair 's/name = "Disk", /&possible-owners = ["N1"], /' 's/name = "Witness", /&state = "Failed", /'
callboard plan e.toml --change fix | labelled Verdict Fixes Problem
#> READY  1 step, no outage, takes about 1 s, can be rolled back; 1 problem remains
#> Problem  broken now: the witness Witness is not online, so it has no vote
#> Fixes    Files stays offline if N1 fails
#>          side effect: the storage must be attached to N2
