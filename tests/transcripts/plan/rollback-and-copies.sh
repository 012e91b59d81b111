# What a rollback restores, what is copied before it is lost, and which stored plans are refused for that.

## A replaced object is named as lost, and a copied or enabled one is not
with() {
    { group_estate 2022; echo "server-object = [{ availability-group = 'Sales', name = 'app', needed = true, $1 = ['N2'] }]"; } > now.toml
    callboard plan now.toml --change fix | labelled Verdict Rollback 'To do' Try Table
}
with "kind = 'login', differs-on"
#> READY  1 step, no outage, no full rollback
#> To do    Before you start, save what a rollback cannot restore: the old login app on N2, with its SID, password and permissions, and the databases and jobs that it owns. Script the object in Management Studio, or export it with dbatools.
#> Rollback step 1 can be rolled back only in part
#> #  STEP                                         HOW     INTERRUPTS  ROLLBACK
#> 1  Drop login "app" on N2, and copy it from N1  manual  -           only from what you saved
with "kind = 'linked-server', differs-on"
#> READY  1 step, no outage, no full rollback
#> To do    Before you start, save what a rollback cannot restore: the old linked server app on N2, with its target and passwords. Script the object in Management Studio, or export it with dbatools.
#> Rollback step 1 can be rolled back only in part
#> #  STEP                                                 HOW     INTERRUPTS  ROLLBACK
#> 1  Drop linked server "app" on N2, and copy it from N1  manual  -           only from what you saved
with "kind = 'login', missing-on"
#> READY  1 step, no outage, can be rolled back
#> #  STEP                            HOW           INTERRUPTS  ROLLBACK
#> 1  Copy login "app" from N1 to N2  manual on N2  -           it stays
with "kind = 'login', disabled-on"
#> READY  1 step, no outage, can be rolled back
#> To do    First check that login "app" on N2 is not off on purpose.
#> #  STEP                      HOW          INTERRUPTS  ROLLBACK
#> 1  Enable login "app" on N2  T-SQL on N2  -           disable it
callboard plan now.toml --change fix --format json | grep -oE -m 1 'ALTER LOGIN .app. DISABLE'
#> ALTER LOGIN [app] DISABLE

## A copy command trusts the default certificate, and names its module
callboard what-if shipped:other-side lose N1 | grep Copy-Dba
#>            Copy-DbaLogin -Source (Connect-DbaInstance 'N1' -TrustServerCertificate) -Destination (Connect-DbaInstance 'N2' -TrustServerCertificate) -Login 'shop_app' -Force # requires the dbatools module

## A job of change data capture is created on the primary, so only after a failover
# Tier: thorough
with() { group_estate 2022; echo "server-object = [{ availability-group = 'Sales', kind = 'job', name = '$1', needed = true, missing-on = ['$2'] }]"; }
for name in cdc.Orders_capture CDC.Old_Orders_cleanup.A1ACBDED-13FC-428C-8302-10100EF74F52 cdc.Orders_export; do
    with $name N2 > now.toml
    callboard what-if now.toml lose N1 | grep -oE 'USE .*|Copy-Dba[A-Za-z]*'
done
#> USE [Orders]; EXEC sys.sp_cdc_add_job @job_type = N'capture'
#> USE [Old_Orders]; EXEC sys.sp_cdc_add_job @job_type = N'cleanup'
#> Copy-DbaAgentJob
with cdc.Orders_capture N2 > now.toml
callboard plan now.toml --change fix | labelled Verdict 'To do' Try Next
#> NO STEPS  nothing to change by script; the rest is manual work
#> Next     After a failover, create job "cdc.Orders_capture" with sp_cdc_add_job while N2 is the primary: USE [Orders]; EXEC sys.sp_cdc_add_job @job_type = N'capture'
sed 's/owner-node = "N1"/owner-node = "N2"/' now.toml > moved.toml
callboard plan now.toml moved.toml | labelled Verdict Problem Cause Next
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  From step 1 on, Sales is Online on N2, but not working fully
#> Cause    job "cdc.Orders_capture" is missing there, so its work is not done. That can be fixed only after the failover, on N2: USE [Orders]; EXEC sys.sp_cdc_add_job @job_type = N'capture'
#> Next     plan the fix:
#>            callboard plan now.toml --change fix

## The rollback of a dropped contained AG reuses its system databases
group_estate 2022 'contained = true, databases = ["Orders", "Sales_master", "Sales_msdb"]' 'seeding-mode = "MANUAL"' > now.toml
without_group < now.toml > gone.toml
callboard plan now.toml gone.toml -o plan.json | labelled Verdict
#> READY  1 step, with an outage, no full rollback
callboard apply plan.json --backend script > /dev/null
sed -n '/^### Roll back/,$p' checklist.md | grep -oE 'On [^ ]*, in master:$|^(DROP|CREATE|ALTER).*'
#> On N2, in master:
#> DROP DATABASE IF EXISTS [Sales_master];
#> DROP DATABASE IF EXISTS [Sales_msdb];
#> On N1, in master:
#> CREATE AVAILABILITY GROUP [Sales] WITH (CONTAINED, REUSE_SYSTEM_DATABASES) FOR DATABASE [Orders] REPLICA ON N'N1' WITH (ENDPOINT_URL = N'TCP://N1:5022', AVAILABILITY_MODE = SYNCHRONOUS_COMMIT, FAILOVER_MODE = AUTOMATIC, SEEDING_MODE = AUTOMATIC), N'N2' WITH (ENDPOINT_URL = N'TCP://N2:5022', AVAILABILITY_MODE = SYNCHRONOUS_COMMIT, FAILOVER_MODE = AUTOMATIC, SEEDING_MODE = AUTOMATIC);
#> On N2, in master:
#> ALTER AVAILABILITY GROUP [Sales] JOIN;
#> On N2, in master:
#> ALTER DATABASE [Orders] SET HADR AVAILABILITY GROUP = [Sales];
#> On N2, in master:
#> ALTER AVAILABILITY GROUP [Sales] GRANT CREATE ANY DATABASE;
#> On N1, in master:
#> ALTER AVAILABILITY GROUP [Sales] MODIFY REPLICA ON N'N1' WITH (SEEDING_MODE = MANUAL);
#> ALTER AVAILABILITY GROUP [Sales] MODIFY REPLICA ON N'N2' WITH (SEEDING_MODE = MANUAL);

## Packages are moved while SSIS is stopped, and before their disk goes offline
# Tier: thorough
callboard plan shipped:k2d shipped:k2 -o plan.json | grep -E '^ ?[0-9]+ .*(Disk P|SSIS (off|on)line|Packages)' | sed -E 's/^ ?[0-9]+ +//; s/  .*//'
#> Create the folder S:\Packages, and set its permissions
#> Take SSIS offline
#> Set the dependencies of SSIS to none
#> Move the files and packages from Disk P to Disk S
#> Bring SSIS online
#> Take Disk P offline
#> Remove the resource Disk P
grep -oE -m 1 'Move all files from[^"]*' plan.json
#> Move all files from Disk P (P:) to Disk S (S:), with their rights: copy them (robocopy /E /COPYALL), compare, and rename the originals. The packages in P:\\Packages belong in S:\\Packages. Do not overwrite S:\\SSIS\\MsDtsSrvr.ini.xml, which the plan writes. Disk P is online on N2, and the other disk on N1, so copy over the network. A disk without a drive letter gets a free one meanwhile. Change the shares, mount points and settings that name a path which goes away.

## A resource that leaves one stopped provider for another is restarted
# Tier: thorough
take scenarios/estates/k2a.toml scenarios/estates/k2
sed -i 's/"Disk S", "ISV1"\]/"Disk S"]/' k2a.toml
callboard plan shipped:k2 k2a.toml | grep -E '^[A-Z ]+  [0-9a-z]|^ ?[0-9]+ .*SSIS' | sed -E '1!s/^ ?[0-9]+ +//; 1!s/  .*//' | sed -n '1p; /SSIS/p'
#> READY  17 steps, with an outage, can be rolled back
#> Take SSIS offline
#> Set the dependencies of SSIS to Disk S and SQL Server Agent
#> Bring SSIS online

## A stored plan with a harmful step is stale, and is planned again without that step, or blocked with the reason
# Tier: thorough
for stored in removes-cluster-name depends-on-witness loses-packages empty-contained-group nested-routing copies-cdc-job; do
    take tests/fixtures/stored-plans/$stored.json
    callboard apply $stored.json | labelled Problem Exit | grep -vE 'first difference|this version has|^           '
    callboard plan $stored.json | labelled Verdict
done
#>          Cluster Name is a core resource, which Windows does not remove (error 5026). Keep it in the desired estate. To rename it, add --rename 'Cluster Name=NEW'.
#> [exit 3]
#> NOT READY  blocked by a safety check; do not run this plan
#>          Windows allows no dependency on or of the witness (error 5069). Remove the dependency between Monitor and Witness from the desired estate.
#> [exit 3]
#> NOT READY  blocked by a safety check; do not run this plan
#> [exit 3]
#> READY  20 steps, with an outage, can be rolled back
#> [exit 3]
#> READY  1 step, with an outage, no full rollback
#>          The step "Set read-only-routing-list of the replica N1 of Sales to (N1, N2)" cannot be done: SQL Server 2014 has no load-balanced routing lists, which came with 2016; list the replicas one by one.
#> [exit 3]
#> NOT READY  blocked by a safety check; do not run this plan
#> [exit 3]
#> NO STEPS  nothing to change by script; the rest is manual work
## No packages are copied to the local folder of a node whose registry is stale.
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2 scenarios/estates/ssis-own-role.toml scenarios/estates/k2d
sed -i 's|"k2d\?/n2.reg"|"k2/default.reg"|' ssis-same-role.toml ssis-own-role.toml
callboard plan ssis-same-role.toml ssis-own-role.toml --format json | grep -c '"title": "Copy.* to C:'
#> 0
## The script repeats that a client is cut off, for as long as it is.
# Tier: thorough
gzip -dc "$PROJECT/tests/tables/lived-in/erp.json.gz" > erp.json
callboard plan erp.json --change patch --format json | grep '"now"' | uniq
#>   "now": "No step is done.",
#>       "now": "Nothing is offline. The cluster has 3 of 3 votes, and needs 2.",
#>       "now": "Nothing is offline. ERP2 is paused. The cluster has 3 of 3 votes, and needs 2.",
#>       "now": "Nothing is offline. The cluster has 3 of 3 votes, and needs 2.",
#>       "now": "Nothing is offline. MON01 still connects to ERP1 by its server name, and so does not reach Erp. The cluster has 3 of 3 votes, and needs 2.",
#>       "now": "Nothing is offline. ERP1 is paused. MON01 still connects to ERP1 by its server name, and so does not reach Erp. The cluster has 3 of 3 votes, and needs 2.",
#>       "now": "Nothing is offline. MON01 still connects to ERP1 by its server name, and so does not reach Erp. The cluster has 3 of 3 votes, and needs 2.",
## Of four groups whose clients are cut off, a step names two and counts the others, as each one fails over.
group_estate 2019 'databases = ["Sales"]' | sed '/Sales/{h;p;s/Sales/Stock/g;p;g;s/Sales/Staff/g;p;g;s/Sales/Shop/g;}' > e.toml
callboard plan e.toml --change patch --format json | grep '"now"' | grep -o 'listener for [A-Za-z]*\|[0-9] more warnings* about clients' | sort -u
#> 1 more warning about clients
#> 2 more warnings about clients
#> listener for Sales
#> listener for Shop
## A blocked patch states its cause and its fix once.
callboard plan shipped:second-node --change patch | labelled Problem Cause
#> Problem  Ledger would not start again on SQL2 (step 4).
#>          The plan leaves SQL Server offline.
#> Cause    "SQL Server" does not start on SQL2: the tempdb folder "T:\TempDB" is missing on SQL2
