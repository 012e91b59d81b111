# Changes that Windows or SQL Server refuses block the plan, and their harmless neighbors do not.

## The cluster's own name is never removed, but can be renamed, and a second name in its role can go
# Tier: thorough
core_estate > now.toml
sed '/"Cluster Name", type/d' now.toml > without.toml
callboard plan now.toml without.toml --override 'in a hurry' | labelled Verdict Problem
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  Cluster Name is a core resource, which Windows does not remove (error 5026). Keep it in the desired estate. To rename it, add --rename 'Cluster Name=NEW'.
sed 's/"Cluster Name"/"CLU2"/; s/"CLU1"/"CLU2"/' now.toml > renamed.toml
callboard plan now.toml renamed.toml | labelled Verdict
#> NOT READY  blocked by a safety check; do not run this plan
callboard plan now.toml renamed.toml --rename 'Cluster Name=CLU2' | labelled Verdict
#> READY  4 steps, with an outage, takes about 10 s, can be rolled back
sed '/^resource/a { name = "Alias", type = "Network Name", group = "Cluster Group", depends-on = ["Cluster IP Address"] },' now.toml > two.toml
callboard plan two.toml now.toml | labelled Verdict
#> READY  2 steps, with an outage, takes about 3 s, can be rolled back
echo '{"do":"remove-resource","name":"Cluster Name"}' | callboard serve now.toml | grep -oE '"error":.*[^}]'
#> "error":"Cluster Name is the cluster's own name, a core resource that Windows does not remove (error 5026)."

## No dependency leads to or from the witness, or names a resource twice
# Tier: thorough
core_estate > now.toml
with() { sed "$1" now.toml > new.toml; callboard plan now.toml new.toml | labelled Verdict Problem; }
monitor='/^resource/a { name = "Monitor", type = "Generic Application", command-line = "m.exe", group = "Cluster Group", depends-on ='
with "$monitor [\"Cluster Name\"] },"
#> READY  2 steps, no outage, takes about 5 s, can be rolled back
with "$monitor [\"Witness\"] },"
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  Windows allows no dependency on or of the witness (error 5069). Remove the dependency between Monitor and Witness from the desired estate.
with 's/"Physical Disk"/&, depends-on = ["Cluster Name"]/'
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  Windows allows no dependency on or of the witness (error 5069). Remove the dependency between Cluster Name and Witness from the desired estate.
with "$monitor \"[Cluster Name] and ([Cluster Name] or [Cluster IP Address])\" },"
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  The step "Create the resource Monitor in the role Cluster Group, offline" cannot be done: a dependency expression can name each resource only once (error 5003).

## The new witness can have the name of the old one, whatever their types
core_estate > disk.toml
sed "s/\"Physical Disk\"/\"File Share Witness\", share-path = '\\\\\\\\FS1\\\\witness'/" disk.toml > share.toml
sed 's/"Physical Disk"/"Cloud Witness"/' disk.toml > cloud.toml
callboard plan disk.toml share.toml | labelled Verdict Table
#> READY  4 steps, no outage, takes about 5 s, can be rolled back
#> #  STEP                                          HOW     INTERRUPTS  ROLLBACK
#> 1  Rename the resource Witness to Witness (old)  script  -           back to Witness
#> 2  Make the share \\FS1\witness the witness      script  -           back to the disk Witness (old)
#> 3  Take Witness (old) offline                    script  -           start it
#> 4  Remove the resource Witness (old)             script  -           add it again, by hand
callboard plan share.toml disk.toml | labelled Verdict
#> READY  4 steps, no outage, can be rolled back
callboard plan disk.toml cloud.toml | labelled Verdict
#> READY  4 steps, no outage, can be rolled back

## A disk in maintenance mode does not become the witness
callboard serve shipped:k2 <<'END' | grep -oE '"(error|result)":.*[^}]'
{"do":"set","of":"ClusterResource","name":"Disk S","property":"MaintenanceMode","value":true}
{"do":"witness","how":"disk","name":"Disk S"}
END
#> "result":null
#> "error":"The disk Disk S is in maintenance mode (error 5023)."

## A drain needs another node that is Up, and a pending resource can be failed
callboard serve shipped:k2 <<'END' | grep -oE '"(error|result)":.*[^}]'
{"do":"drain","name":"N1","to":"N1"}
{"do":"drain","name":"N1"}
{"do":"drain","name":"N1"}
{"do":"drain","name":"N2","how":"force"}
{"do":"resume","name":"N1","wait":-1}
{"do":"stop-resource","name":"SSIS","wait":-1}
{"do":"start-resource","name":"SSIS"}
{"do":"fail","name":"SSIS"}
END
#> "error":"The target of a drain must be another node that is Up."
#> "result":null
#> "error":"The node is already being drained (error 5962)."
#> "error":"No other node is Up to take its roles (error 5050)."
#> "result":null
#> "result":null
#> "result":null
#> "result":null
callboard what-if shipped:k2 drain N2 --then drain N1 | labelled Verdict Problem Cause
#> NO  if you drain N2 and you drain N1, a step is refused or fails
#> Problem  the cluster refuses `drain`, because no other node is Up to take its roles (error 5050)

## A load-balanced routing list needs SQL Server 2016, also in a new AG
routes="s/\"N1\", avail/\"N1\", read-only-routing-list = [[\"N1\", \"N2\"]], avail/"
for version in 2014 2016; do
    group_estate $version '' 'read-only-routing-url = "TCP://n:1433", allow-connections = "ALL"' > now.toml
    sed "$routes" now.toml > new.toml
    without_group < now.toml > none.toml
    callboard plan now.toml new.toml | labelled Verdict Problem
    callboard plan none.toml new.toml | labelled Verdict Problem
done
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  The step "Set read-only-routing-list of the replica N1 of Sales to (N1, N2)" cannot be done: SQL Server 2014 has no load-balanced routing lists, which came with 2016; list the replicas one by one.
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  The step "Create the availability group Sales on N1" cannot be done: SQL Server 2014 has no load-balanced routing lists, which came with 2016; list the replicas one by one.
#> READY  1 step, no outage, can be rolled back
#> READY  1 step, no outage, can be rolled back

## A contained AG is created with automatic seeding before 2025, and keeps its system databases
contained='contained = true, databases = ["Orders", "Sales_master", "Sales_msdb"]'
group_estate 2022 "$contained" 'seeding-mode = "MANUAL"' > manual.toml
without_group < manual.toml > none.toml
callboard plan none.toml manual.toml | labelled Verdict Problem
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  Sales cannot be created: N1 has manual seeding, but before SQL Server 2025 a contained AG must be created with automatic seeding. Set `seeding-mode = "AUTOMATIC"`, and change it in a second plan.
sed 's/seeding-mode = "MANUAL"/seeding-mode = "AUTOMATIC"/' manual.toml > automatic.toml
callboard plan none.toml automatic.toml --format json | grep -oE -m 1 'CREATE AVAIL.*REPLICA ON'
#> CREATE AVAILABILITY GROUP [Sales] WITH (CONTAINED) FOR DATABASE [Orders] REPLICA ON
sed 's/, "Sales_master", "Sales_msdb"//' manual.toml > unlisted.toml
callboard plan manual.toml unlisted.toml | labelled Verdict Problem
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  The step "Remove the database Sales_master from Sales" cannot be done: Sales_master holds the logins or jobs of the contained AG Sales, and must stay among its databases.
callboard plan unlisted.toml manual.toml | labelled Verdict
#> NO STEPS  the cluster is already in the desired state
sed -i '/^sql-server/s/2022/2025/' none.toml unlisted.toml
callboard plan none.toml unlisted.toml --format json | grep -oE -m 1 'give N2 a copy of [^,]*'
#> give N2 a copy of Sales_master and Sales_msdb
