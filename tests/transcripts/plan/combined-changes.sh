## New servers with a newer version join with manual failover, and the listener's SPN follows the failover
# Tier: thorough
pair > now.toml
pair -e 's/N1/N3/g; s/N2/N4/g; s/svc-old/svc-new/; /^sql-server/s/2019/2022/' > desired.toml
plan_titles 'Start the script'
#> READY  14 steps, with an outage, no full rollback
#> To do    Start the script on N2. That node leaves the cluster, so the script stops before step 13: copy its whole folder to N3, and continue there. You may switch as soon as N3 has joined. At the end, a weekly job needs `retire N2` in servers.txt, because it knows a cluster by its nodes.
#>   Create the account svc-new in Active Directory
#>   Add the node N3
#>   Add the node N4
#>   Move the role Cluster Group to N3
#>   Add the replica N3 to Ord
#>   Add the replica N4 to Ord
#>   Fail Ord over to N3
#>   Move the SPNs of ORDLSN from svc-old to svc-new
#>   Remove the replica N1 from Ord
#>   Remove the replica N2 from Ord
#>   Set replica N3 of Ord to automatic failover
#>   Set replica N4 of Ord to automatic failover
#>   Evict the node N1
#>   Evict the node N2

## A migration asks for a last backup and a quick SPN move, and old replicas cannot return
pair > now.toml
pair -e 's/N1/N3/g; s/N2/N4/g; s/svc-old/svc-new/; s/2019/2022/' > desired.toml
callboard plan now.toml desired.toml --format checklist | grep -E '^# |Right before step|Have somebody|[|] Remove the replica N1'

#> # Change the cluster (adds N3 and N4; removes N1 and N2; changes 11 settings)
#> | 9 | Remove the replica N1 from Ord | T-SQL on N3 | nothing | none: its version cannot open the upgraded databases |
#> - [ ] Right before step 7, back up the databases of Ord. Afterwards only these backups lead back to SQL Server 2019, without the later commits.
#> - [ ] Have somebody ready to do step 8 at once: Windows logons to ORDLSN fail until its SPNs have moved.
## Where four synchronous replicas are too many, the new primary joins before the only secondary leaves
# Tier: thorough
pair -e '/^sql-server/s/2019/2016/' > now.toml
pair -e 's/N1/N3/g; s/N2/N4/g' > desired.toml
plan_titles | grep -E 'READY|the replica|Fail'

#> READY  14 steps, with an outage, no full rollback
#>   Add the replica N3 to Ord
#>   Remove the replica N2 from Ord
#>   Add the replica N4 to Ord
#>   Fail Ord over to N3
#>   Remove the replica N1 from Ord
## A pair that requires its secondary can migrate, but not to an older version
# Tier: thorough
pair -e 's/databases = /required-synchronized-secondaries-to-commit = 1, &/' > now.toml
for version in 2022 2017; do
    sed "s/N1/N3/g; s/N2/N4/g; /^sql-server/s/2019/$version/" now.toml > desired.toml
    callboard plan now.toml desired.toml | labelled Verdict Problem
done

#> READY  14 steps, with an outage, no full rollback
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  SQL Server 2017 cannot follow 2019: an older version cannot open the databases (error 948).
## Nobody is told to register an SPN that the next step registers
# Tier: thorough
pair > now.toml
pair -e 's/N1/N3/g; s/N2/N4/g; s/svc-old/svc-new/; s/ORDLSN/APPDB/g' > desired.toml
plan_titles NTLM | grep -E 'READY|SPN'

#> READY  14 steps, with an outage, no full rollback
#>   Register the SPNs of APPDB on svc-new
## A listener gets its new name before the failover to another account, and its SPN after it
pair > now.toml
pair -e 's/N1/N3/g; s/svc-old/svc-new/; s/ORDLSN/APPDB/' > desired.toml
plan_titles
#> READY  12 steps, with an outage, no full rollback
#>   Create the account svc-new in Active Directory
#>   Add the node N3
#>   Move the role Cluster Group to N3
#>   Add the replica N3 to Ord
#>   Remove the listener ORDLSN from Ord
#>   Add the listener APPDB to Ord
#>   Fail Ord over to N3
#>   Register the SPNs of APPDB on svc-new
#>   Remove the replica N1 from Ord
#>   Restart N2 under the account CORP\\svc-new
#>   Move the SPNs of N2 from svc-old to svc-new
#>   Evict the node N1

## In another subnet that takes two plans, or an override
# Tier: thorough
pair > now.toml
pair -e 's/N1/N3/g; s/N2/N4/g; s/svc-old/svc-new/; s/ORDLSN/APPDB/; s/192.0.2/198.51.100/g; s/"Net"/"New"/' > desired.toml
callboard plan now.toml desired.toml | labelled Verdict Problem
callboard plan now.toml desired.toml --override 'no Windows logons' | labelled Verdict
pair -e 's/svc-old/svc-new/' > first.toml
callboard plan now.toml first.toml | labelled Verdict
callboard plan first.toml desired.toml | labelled Verdict
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  After step 8, ORDLSN answers under svc-new while its SPNs are on svc-old, so Windows logons fail until they move. First change the account and its SPNs on today's servers, and leave the rest for a second plan.
#> UNKNOWN  whether the plan is safe: 14 steps, with an outage, no full rollback
#> READY  8 steps, with an outage, can be rolled back
#> READY  15 steps, with an outage, no full rollback

## SPNs that the new account does not get leave the old one with the restart
pair > now.toml
pair -e '/subnet/s/svc-old/svc-new/; s/\["MSSQLSvc.*\]/[]/' > desired.toml
plan_titles
#> READY  7 steps, with an outage, can be rolled back
#>   Restart N2 under the account CORP\\svc-new
#>   Remove the SPNs of N2 from svc-old
#>   Fail Ord over to N2
#>   Remove the SPNs of ORDLSN from svc-old
#>   Restart N1 under the account CORP\\svc-new
#>   Remove the SPNs of N1 from svc-old
#>   Fail Ord over to N1

## Instances whose ports cannot be told apart restart together
# Tier: thorough
gzip -dc "$PROJECT/tests/tables/lived-in/dwh.json.gz" > dwh.json
callboard import dwh.json -o . > /dev/null && mv estate.toml now.toml
sed 's/svc-sql/svc-new/' now.toml > desired.toml
plan_titles
#> READY  11 steps, with an outage, can be rolled back
#>   Create the account svc-new in Active Directory
#>   Fail Etl over to DW2
#>   Restart DW1\\OLTP and DW1\\ETL under CORP\\svc-new
#>   Move the SPNs of DW1 from svc-sql to svc-new
#>   Fail Etl over to DW1
#>   Move the SPNs of ETLLSN from svc-sql to svc-new
#>   Fail Oltp over to DW1
#>   Move the SPNs of OLTPLSN from svc-sql to svc-new
#>   Restart DW2\\ETL and DW2\\OLTP under CORP\\svc-new
#>   Move the SPNs of DW2 from svc-sql to svc-new
#>   Fail Oltp over to DW2

## The build gives a new server its version, and a contradiction is named
pair > now.toml
with_n3() { pair -e 's/N2/N3/g' -e "/replica-server-name = \"N3\"/s/ }/, $1 }/" -e "${2:-}" > desired.toml; }
with_n3 'product-version = "16.0.4165.4"' && callboard plan now.toml desired.toml | grep -E 'READY|upgrade'
with_n3 'product-version = "16.0.4165.4", sql-server = "2019"' && callboard plan now.toml desired.toml | grep 'takes N3'
with_n3 'product-version = "15.0.4385.2"' '/^sql-server/s/2019/2022/' && callboard plan now.toml desired.toml | grep 'takes N3'
#> READY  6 steps, no outage, no full rollback
#> Risk     From step 3 on, an automatic failover of Ord can upgrade its databases for good. To prevent that, give the newer replicas `failover-mode = "MANUAL"`.
#>          Replica `N3` of `Ord` runs SQL Server 2022 and the primary 2019, so a failover to it upgrades the databases for good. (CLU049)
#> Warning  a problem afterwards: replica N3 of Ord runs SQL Server 2022 and the primary 2019, so a failover to it upgrades the databases for good (CLU049)
#> Warning  The plan takes N3 to run SQL Server 2019, as its `sql-server` says, but its `product-version` 16.0.4165.4 contradicts that. Correct `sql-server` or `product-version`, and plan again.
#> Warning  The plan takes N3 to run SQL Server 2019, as its build says, but that is older than `sql-server` at the top of the file. Correct `sql-server` or `product-version`, and plan again.

## A newer replica cannot be the primary of a group that requires an older one
pair -e 's/databases = /required-synchronized-secondaries-to-commit = 1, &/' > now.toml
sed '/^  { name = "N2"/{p;s/"N2"/"N3", sql-server = "2022"/}; /server-name = "N2"/{p;s/N2/N3/}; s/"N1", "N2"/&, "N3"/' now.toml > desired.toml
callboard plan now.toml desired.toml | labelled Verdict Problem
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  When the role Ord is on N3, Ord commits nothing, because its required secondaries have an older version.

## A database joins, and fewer secondaries are required, before an upgrade moves the primary
pair -e 's/databases = /required-synchronized-secondaries-to-commit = 1, &/' > now.toml
sed 's/commit = 1/commit = 0/; s/"Archive"/&, "Billing"/; /^sql-server/s/2019/2022/' now.toml > desired.toml
plan_titles
#> READY  10 steps, with an outage, no full rollback
#>   Set required-synchronized-secondaries-to-commit of Ord to 0
#>   Add the database Billing to Ord
#>   Set replica N1 of Ord to manual failover
#>   Set replica N2 of Ord to manual failover
#>   Install SQL Server 2022 on N2
#>   Fail Ord over to N2
#>   Install SQL Server 2022 on N1
#>   Fail Ord over to N1
#>   Set replica N1 of Ord to automatic failover
#>   Set replica N2 of Ord to automatic failover

## A database leaves its group on the server that stays
# Tier: thorough
pair > now.toml
pair -e 's/N1/N3/g; s/, "Archive"//' > desired.toml
plan_titles Archive.stays
#> READY  9 steps, with an outage, no full rollback
#> Warning  Afterwards Archive stays writable on N3 alone: no secondary gets new data, and no failover helps.
#>   Add SPNs to the account svc-old
#>   Add the node N3
#>   Move the role Cluster Group to N3
#>   Add the replica N3 to Ord
#>   Fail Ord over to N3
#>   Remove the replica N1 from Ord
#>   Remove the database Archive from Ord
#>   Evict the node N1
#>   Remove old SPNs from the account svc-old

## A plan says so if it evicts the last writable copy
# Tier: thorough
pair -e '/server-name = "N1"/s/ }/, other-databases = ["Tools"] }/' > now.toml
pair -e 's/N1/N3/g' > desired.toml
callboard plan now.toml desired.toml | grep -E 'READY|last writable'
#> READY  8 steps, with an outage, no full rollback
#> Warning  Step 7 evicts N1 with the last writable copy of Tools. No step moves it, so restore it on another server if you still need it.

## A new group gets its database on the new primary, and its failovers are outages
pair > now.toml
pair -e 's/, "Archive"//; s/^group = \[/&{ name = "Arc", owner-node = "N1" }, /; /availability-group = /{p;s/"Ord"/"Arc"/}' \
    -e '/^resource = /a { name = "Arc", type = "SQL Server Availability Group", group = "Arc", databases = ["Archive"] },' > split.toml
sed 's/N1/N3/g' split.toml > desired.toml
plan_titles
sed 's/svc-old/svc-new/' split.toml > desired.toml
callboard plan now.toml desired.toml | labelled Outage
sed 's/"Arc", owner-node = "N1"/"Arc", owner-node = "N2"/' split.toml > desired.toml
callboard plan now.toml desired.toml | labelled Problem
#> READY  10 steps, with an outage, no full rollback
#>   Add SPNs to the account svc-old
#>   Add the node N3
#>   Move the role Cluster Group to N3
#>   Add the replica N3 to Ord
#>   Fail Ord over to N3
#>   Remove the replica N1 from Ord
#>   Remove the database Archive from Ord
#>   Create the availability group Arc on N3
#>   Evict the node N1
#>   Remove old SPNs from the account svc-old
#> Outage   Ord is offline twice, for about 20 s in total
#>          Arc is offline twice, for about 4 s in total
#> Problem  Step 2 adds Archive to Arc on N2, but Archive is RESTORING on N2, and writable only on N1. First move it with N1 as the primary of both groups, and leave the rest for a second plan.

## SYNCHRONIZING blocks nothing if the plan makes the replica synchronous
pair -e '/server-name = "N2"/s/ }/, synchronization-state = "SYNCHRONIZING" }/' > copy.toml
sed '/server-name = "N2"/{s/"SYNCHRONOUS/"ASYNCHRONOUS/;s/AUTOMATIC/MANUAL/}' copy.toml > now.toml
sed 's/databases = /required-synchronized-secondaries-to-commit = 1, &/' copy.toml > desired.toml
plan_titles
#> READY  3 steps, no outage, can be rolled back
#>   Set replica N2 of Ord to synchronous commit
#>   Set replica N2 of Ord to automatic failover
#>   Set required-synchronized-secondaries-to-commit of Ord to 1

## A stated value is written if the new functional level has another default
pair > now.toml
pair -e '/^windows-server/s/2019/2022/; s/name = "Ord IP"/&, restart-period = 900000/' > desired.toml
plan_titles | grep -E 'READY|Restart|Raise'
#> READY  14 steps, with an outage, no full rollback
#>   Set RestartPeriod of Ord IP to 900000
#>   Raise the functional level of the cluster to Windows Server 2022

## A clustered instance is upgraded on its old nodes, before a new one joins
gzip -dc "$PROJECT/tests/tables/lived-in/fci.json.gz" > fci.json
callboard import fci.json -o . > /dev/null && mv estate.toml now.toml
sed '/^sql-server/s/2016/2017/; s/NODE2/NODE3/g; /^node-id/d; s/13.3.6300.2/14.0.3465.1/' now.toml > desired.toml
plan_titles
sed -i 's/NODE1/NODE4/g' desired.toml
callboard plan now.toml desired.toml | grep 'second plan'
#> READY  13 steps, with an outage, no full rollback
#>   Check the account NODE3$ in Active Directory
#>   Move the role SQL Server (FIN) to NODE2
#>   Install SQL Server 2017 on NODE1
#>   Install SQL Server 2017 on NODE2
#>   Add the node NODE3
#>   Add NODE3 to SQL Server (FIN) with SQL Server Setup
#>   Add NODE3 to SQL Server (SAP) with SQL Server Setup
#>   Set the preferred owners of SQL Server (SAP) to NODE3
#>   Move the role Cluster Group to NODE3
#>   Move the role SQL Server (SAP) to NODE3
#>   Remove NODE2 from SQL Server (FIN) with SQL Server Setup
#>   Remove NODE2 from SQL Server (SAP) with SQL Server Setup
#>   Evict the node NODE2
#> Problem  A node joins a failover cluster instance only with its version. First replace the nodes with SQL Server 2016, and leave the upgrade to 2017 for a second plan.

## Stored migrations with a harmful order are stale, and can be planned again
# Tier: thorough
for name in automatic build last-copy spns; do
    gzip -dc "$PROJECT/tests/fixtures/migration/plan-$name.json.gz" > $name.json
    callboard apply $name.json | labelled Verdict Problem Exit | grep -v '^           '
    callboard plan $name.json | labelled Verdict Exit
done
#> STALE  this plan is from version 0.2.6, and callboard 0.4.0 would run other commands
#> Problem  at the first difference, the plan has step 4 (Add the replica NEW1 to Ord):
#>          this version has step 4 (Add the replica NEW1 to Ord):
#> [exit 3]
#> READY  12 steps, with an outage, no full rollback
#> STALE  this plan is from version 0.2.6, and callboard 0.4.0 would run other commands
#> Problem  at the first difference, the plan has step 2 (Add the replica N3 to Ord):
#>          this version has step 2 (Add the replica N3 to Ord):
#> [exit 3]
#> READY  4 steps, with an outage, no full rollback
#> STALE  this plan is from version 0.2.6, and callboard 0.4.0 would run other commands
#> Problem  at the first difference, the plan has step 3 (Remove the database Archive from Ord):
#>          this version has step 3 (Add the replica N3 to Ord):
#> [exit 3]
#> READY  8 steps, with an outage, no full rollback
#> STALE  this plan is from version 0.2.6, and callboard 0.4.0 would run other commands
#> Problem  at the first difference, the plan has step 8 (Remove the replica N1 from Ord):
#>          this version has step 8 (Move the SPNs of ORDLSN from svc-old to svc-new):
#> [exit 3]
#> READY  13 steps, with an outage, no full rollback

## A setting that is left out is also in not_included, and is printed once
# Tier: thorough
pair > now.toml
pair -e 's/name = "Ord IP"/&, persistent-state = 0/' > desired.toml
callboard plan now.toml desired.toml --format json | grep -A 1 '"not_included"'
callboard plan now.toml desired.toml | grep -c persistent-state
#>   "not_included": [
#>     "Left out, and not rehearsed: change persistent-state of resource Ord IP to 0; to stop or start a resource, change its `state`."
#> 1

## A new system drive names the log of Agent and the default folders, also in the rollback
cp "$PROJECT/tests/fixtures/migration/instance.toml" now.toml
paths() {
    callboard plan now.toml desired.toml --format checklist | grep -oE '^## Rollback steps|log path of Agent|(Once|While) SQL Server is online.* each node'
}
sed 's/E:/K:/g' now.toml > desired.toml && paths
#> log path of Agent
#> Once SQL Server is online again, give these their new path if they still have the old one: the error log of Agent (sp_set_sqlagent_properties @errorlog_file), without which Agent does not start; the default folders (DefaultData, DefaultLog and BackupDirectory); and SQLDataRoot in the registry of each node
#> ## Rollback steps
#> Once SQL Server is online again, give these their old path if they still have the new one: the error log of Agent (sp_set_sqlagent_properties @errorlog_file), without which Agent does not start; the default folders (DefaultData, DefaultLog and BackupDirectory); and SQLDataRoot in the registry of each node
echo 'A new disk:' && sed 's/E:/K:/g; s/"Root"/"New root"/' now.toml > desired.toml && paths
#> A new disk:
#> While SQL Server is online, give these their new path if they still have the old one: the error log of Agent (sp_set_sqlagent_properties @errorlog_file), without which Agent does not start; the default folders (DefaultData, DefaultLog and BackupDirectory); and SQLDataRoot in the registry of each node
#> ## Rollback steps
#> While SQL Server is online, give these their old path if they still have the new one: the error log of Agent (sp_set_sqlagent_properties @errorlog_file), without which Agent does not start; the default folders (DefaultData, DefaultLog and BackupDirectory); and SQLDataRoot in the registry of each node
echo 'Only the user databases:' && sed 's/F:/K:/g' now.toml > desired.toml && paths
#> Only the user databases:
#> ## Rollback steps

## A basic group cannot keep a secondary while its servers are replaced, and the refusal says so once
pair -e 's/databases = .*"Archive"\]/basic = true, databases = ["Sales"]/' > now.toml
sed 's/N1/N3/g; s/N2/N4/g' now.toml > desired.toml
callboard plan now.toml desired.toml | labelled Verdict Problem
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  Ord has no secondary while a new one is seeded, in any order of steps, because a basic AG has at most two replicas. If the primary is lost meanwhile, only backups remain. Take backups before each removal, and accept this with `--override`. To keep a standby throughout, use log shipping to the new servers instead.

## Replicas that name each other in their routing lists can all be added again
# Tier: thorough
gzip -dc "$PROJECT/tests/tables/lived-in/shop.json.gz" > shop.json
callboard import shop.json -o . > /dev/null && mv estate.toml now.toml
sed -E 's/SHOP([12]|RPT)/NEW\1/g; /^node-id/d' now.toml > desired.toml
callboard plan now.toml desired.toml | labelled Rollback
callboard plan now.toml desired.toml --format checklist | sed -n '/^## Rollback steps/,$p' | grep -oE "(ADD|MODIFY) REPLICA ON N'SHOP[^;]*LIST = \([^)]*\)" | sed 's/ WITH.*LIST//'
#> Rollback steps 15 to 17 can be rolled back only in part
#> ADD REPLICA ON N'SHOP2' = (N'SHOPRPT')
#> ADD REPLICA ON N'SHOP1' = (N'SHOPRPT', N'SHOP2')
#> MODIFY REPLICA ON N'SHOP2' = (N'SHOPRPT', N'SHOP1')

## An account that leaves the file loses the SPNs of a name that stays, or of its old port
# Tier: thorough
pair > now.toml
migration='s/N1/N3/g; s/N2/N4/g; s/svc-old/svc-new/'
pair -e "$migration" -e 's/, "MSSQLSvc.ORDLSN[^"]*"//' > desired.toml
plan_titles | grep -E 'READY|Fail|SPN'
pair -e "$migration" -e 's/dns-name = "ORDLSN"/&, port = 1500/; s/ORDLSN.corp.example:1433/ORDLSN.corp.example:1500/' > desired.toml
plan_titles DEL005 | grep -E 'READY|Fail|SPN'
#> READY  12 steps, with an outage, no full rollback
#>   Fail Ord over to N3
#>   Remove the SPNs of ORDLSN from svc-old
#> READY  14 steps, with an outage, no full rollback
#>   Fail Ord over to N3
#>   Register the SPNs of ORDLSN on svc-new
#>   Remove old SPNs from the account svc-old

## The SPNs of another service move when that service gets its account
with_web() {
    pair -e "/name = \"N[12]\", subnet/s/service = \[/&{ name = 'Web', start-type = 'Automatic', account = 'CORP\\\\$1' }, /" \
        -e "/^account = /a { name = '$1', service-principal-name = ['HTTP/N1.corp.example', 'HTTP/N2.corp.example'] },"
}
with_web web-old > now.toml
with_web web-new > desired.toml
plan_titles
#> UNKNOWN  whether the plan is safe: 5 steps, outage unknown, can be rolled back
#>   Create the account web-new in Active Directory
#>   Run Web on N1 as CORP\\web-new
#>   Move the SPNs of N1 from web-old to web-new
#>   Run Web on N2 as CORP\\web-new
#>   Move the SPNs of N2 from web-old to web-new

## In mixed mode, the script goes on from the first node with the newer Windows
# Tier: thorough
pair > now.toml
pair -e 's/N1/N3/g; s/N2/N4/g; /^windows-server/s/2019/2022/' > desired.toml
plan_titles 'Start the script' | head -n 5
#> READY  13 steps, with an outage, no full rollback
#> To do    Start the script on N2. That node leaves the cluster, so the script stops before step 3: copy its whole folder to N3, and continue there. You may switch as soon as N3 has joined. At the end, a weekly job needs `retire N2` in servers.txt, because it knows a cluster by its nodes.
#>   Add SPNs to the account svc-old
#>   Add the node N3
#>   Add the node N4

## A listener restarts for its new TTL after the failover, which needs a primary
# Tier: thorough
pair > now.toml
pair -e 's/N1/N3/g; s/N2/N4/g; s/svc-old/svc-new/; s/dns-name = "ORDLSN"/&, host-record-ttl = 300/' > desired.toml
plan_titles | grep -E 'READY|Fail|SPN|line$'
sed -i 's/host-record-ttl = 300/&, port = 1500/; s/ORDLSN.corp.example:1433/ORDLSN.corp.example:1500/' desired.toml
plan_titles | grep -E 'READY|Fail|SPN|port'
#> READY  17 steps, with an outage, no full rollback
#>   Fail Ord over to N3
#>   Move the SPNs of ORDLSN from svc-old to svc-new
#>   Take Ord offline
#>   Take Ord name offline
#>   Bring Ord name online
#>   Bring Ord online
#> READY  18 steps, with an outage, no full rollback
#>   Fail Ord over to N3
#>   Remove the SPNs of ORDLSN from svc-old
#>   Set the port of the listener ORDLSN to 1500

## SPNs that fail today move first
# Tier: thorough
pair -e '/subnet/s/svc-old/svc-new/' > now.toml
pair -e 's/N2/N4/g; s/svc-old/svc-new/' > desired.toml
plan_titles | head -n 4
#> READY  6 steps, no outage, no full rollback
#>   Check the account svc-new in Active Directory
#>   Move the SPNs of N1 and ORDLSN
#>   Add the node N4

## The SSIS catalog needs work of its own on servers with a newer version
# Tier: thorough
pair -e 's/"Archive"/"SSISDB"/' > now.toml
sed 's/N1/N3/g; s/N2/N4/g; /^sql-server/s/2019/2022/' now.toml > desired.toml
callboard plan now.toml desired.toml -v | grep SSISDB | sed 's/^[A-Za-z ]\{9\}//' | sort -u
#> Before a new replica of Ord may take over, install Integration Services there, and run Enable Always On Support for SSISDB. That needs the password of its master key.
#> Step 7 does not upgrade the SSIS catalog in Ord, so its packages may not run afterwards. Then take SSISDB out of the group, drop its copies, run the SSISDB Upgrade Wizard on the primary, and add it again.

## In Azure, the new primary is reached once a step has given it the address
gzip -dc "$PROJECT/tests/tables/lived-in/az.json.gz" > az.json
callboard import az.json -o . > /dev/null && mv estate.toml now.toml
sed -E 's/AZ([12])/NEW\1/g; /^node-id/d' now.toml > desired.toml
plan_titles | grep -E '^[A-Z]|Switch|Fail'
#> UNKNOWN  whether the plan is safe: 18 steps, with an outage, no full rollback
#>   Switch the network in Azure to the address 192.0.2.50 on NEW1
#>   Fail Crm over to NEW1
#>   Switch the network in Azure to the address 198.51.100.50 on NEW2

## A node leaves only after the failovers for a new account, which need its vote
# Tier: thorough
pair > now.toml
pair -e 's/N2/N4/g; s/svc-old/svc-new/; s/{ name = "N4",/& node-weight = 0,/' > desired.toml
plan_titles | grep -E 'READY|Problem|Fail|Evict'
#> READY  10 steps, with an outage, no full rollback
#>   Fail Ord over to N4
#>   Fail Ord over to N1
#>   Evict the node N2
