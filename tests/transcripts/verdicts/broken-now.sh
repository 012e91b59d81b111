## A log is a problem from 95% if a backup will not free it, and an outage when it is full
# Tier: thorough
for case in '940 REPLICATION' '950 REPLICATION' '990 LOG_BACKUP' '1002 LOG_BACKUP'; do
    sales_with_log $case
    callboard report sales.toml | labelled Verdict Problem Cause Fix Try Risk
done
#> NOTHING TO FIX  CLU1 survives the loss of any one server; review 1 warning
#> Risk         in Orders, the log waits for REPLICATION now; if that lasts, writes stop after about 36 min
#> BROKEN NOW  CLU1 has 1 active problem
#> Problem      broken now: the log of Orders on N1 is nearly full and cannot be truncated (50 MB left, or about 30 min of writes)
#> Cause        the log waits for REPLICATION (CLU086)
#> Try          start the Log Reader Agent or the CDC capture job, or remove leftover replication; then take a log backup; to gain time, enlarge the log of Orders
#> NOTHING TO FIX  CLU1 survives the loss of any one server; review 1 warning
#> BROKEN NOW  CLU1 has 1 active problem
#> Problem      broken now: the log of Orders on N1 is full and cannot grow, so writes fail (error 9002)
#> Cause        the log waits for LOG_BACKUP (CLU086)
#> Try          take a log backup; to allow writes at once, enlarge the log of Orders

## A sweep and a placement name a present outage
sales_with_log 1000 LOG_BACKUP
callboard sweep sales.toml | labelled Verdict Warning
callboard explain placement sales.toml Sales | labelled Warning
#> WEAK POINTS  1 of 32 single faults would leave a role offline; other outages end within about 75 s; however, the log of Orders is already full
#> Warning  already broken: the log of Orders on N1 is full and cannot grow, so writes fail (error 9002), because the log waits for LOG_BACKUP
#> Warning  broken now: the log of Orders on N1 is full and cannot grow, so writes fail (error 9002), because the log waits for LOG_BACKUP

## A job whose name lacks the user's word is a possibility
sales_with_log 10 LOG_BACKUP
echo 'server-object = [{ kind = "job", name = "Load warehouse", availability-group = "Sales", missing-on = ["N1"], needed = true }]' >> sales.toml
callboard explain 'the monthly job does not run after failover' sales.toml | labelled Verdict Unknown
#> NO CAUSE FOUND  your files do not show why jobs or features fail on the other replica
#> Unknown      job "Load warehouse" is missing on N1; that may be the job you mean

## A quarantined node is not a server that is down, and keeps its key
# Tier: thorough
sales_with_log 10 LOG_BACKUP
sed -i 's/{ name = "N3" }/{ name = "N3", state = "Down" }/' sales.toml
echo 'import-warning = [{ source = "now.json", text = "N3 is Quarantined", kind = "quarantined", object = "N3" }]' >> sales.toml
callboard report sales.toml | labelled Problem Fix Try
callboard report sales.toml --format json | grep '"key": "node-'
#> Problem      broken now: server N3 is quarantined
#> Try          find out in cluster.log why N3 kept leaving the cluster, then end its quarantine with Start-ClusterNode -ClearQuarantine
#>           "key": "node-down/n3",

## SSIS that waits for a failed disk is not blamed on a missing start, and explain names it before general advice
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i -E '/^name = "Disk S"/a state = "Failed"
/^name = "(SSIS|SQL Server|SQL Server Agent)"/a state = "Offline"' ssis-same-role.toml
callboard explain ssis-no-connection ssis-same-role.toml | labelled Cause
callboard explain slow-failover ssis-same-role.toml | head -n 3
#> Cause        "SQL Server" and SSIS of role SQLG are offline; "Disk S" has failed
#> NO CAUSE FOUND  your files do not show why a failover or a recovery takes long
#>
#> Recover      follow these steps; SQLG is then online (simulated); this works only once "Disk S" is repaired:

## A role with an outage is not said to stay online
sales_with_log 1000 LOG_BACKUP
sed -i 's/^group = ./&{ name = "Files", owner-node = "N3" }, /; s/^resource = ./&{ name = "F", type = "Physical Disk", group = "Files" }, /' sales.toml
callboard what-if sales.toml lose N3 | labelled Outage
#> Outage   Files is offline for about 30 s, N3 -> N1
## A stopped instance gets no data, whatever state its replica had
# Tier: thorough
take tests/fixtures/way-back/two-primaries.toml
sed -i '/name = "N2", subnet/s/"MSSQLSERVER"/&, stopped = true/; s/"Crm", owner-node = "N2"/"Crm", owner-node = "N1"/' two-primaries.toml
callboard report two-primaries.toml -o page.html | labelled Verdict Cause

#> BROKEN NOW  CLU has 2 active problems
#> Cause        SQL Server is stopped on N2
## A stopped primary serves nobody, and no plan takes the stop for a suspension
# Tier: thorough
take tests/fixtures/way-back/two-primaries.toml
sed '/name = "N2", subnet/s/"MSSQLSERVER"/&, stopped = true/' two-primaries.toml >stopped.toml
callboard report stopped.toml -o page.html | labelled Problem Cause
callboard plan two-primaries.toml stopped.toml | labelled Verdict
callboard plan stopped.toml two-primaries.toml | labelled Verdict
#> Problem      broken now: role Crm is offline
#> Cause        SQL Server is stopped on N2
#> Problem      broken now: replica N2 of Hr is not synchronizing
#> Cause        SQL Server is stopped on N2
#> NOT READY  blocked by a safety check; do not run this plan
#> READY  leaves out 1 setting; 1 step, no outage from the steps, takes about 6 s, can be rolled back; however, role Crm is already offline

## The time until a log is full counts from the reading of its primary
sales_with_log 950 REPLICATION
sed -i 's/log-reuse-waits/read-at = "2027-01-01T06:00:00Z", &/' sales.toml
callboard report sales.toml | labelled Problem
#> Problem      broken now: the log of Orders on N1 is nearly full and cannot be truncated (50 MB left, or about 30 min of writes, counted from 2027-01-01T06:00:00Z)

## A stopped instance is named although the state of its replica was not read
# Tier: thorough
take tests/fixtures/way-back/two-primaries.toml
sed -i '/name = "N2", subnet/s/"MSSQLSERVER"/&, stopped = true/; s/"Crm", owner-node = "N2"/"Crm", owner-node = "N1"/' two-primaries.toml
sed -i 's/replica-server-name = "N2"/&, unknown = ["synchronization-state"]/' two-primaries.toml
callboard report two-primaries.toml -o page.html | labelled Verdict Cause
#> BROKEN NOW  CLU has 2 active problems
#> Cause        SQL Server is stopped on N2

## Builds of different major versions get no automatic failover, whichever of them `sql-server` states
take tests/fixtures/way-back/two-primaries.toml
sed -i 's/"Crm", owner-node = "N2"/"Crm", owner-node = "N1"/; /availability-group = "Hr"/s/AUTOMATIC/MANUAL/' two-primaries.toml
for builds in '15.0.4385.2 16.0.4165.4' '14.0.3465.1 15.0.4385.2'; do
    set -- $builds
    sed "/\"Hr\", replica/s/\"N1\"/&, product-version = '$1'/; /\"Hr\", replica/s/\"N2\"/&, product-version = '$2'/" two-primaries.toml > mixed.toml
    callboard plan mixed.toml --change fix | labelled Verdict Problem Fix | grep -v '^  '
done
#> NO STEPS  nothing can be scripted: the problems need a manual fix or a decision
#> Problem  needs a manual fix: Hr stays offline if N1 fails
#> Fix      manual step: keep manual failover until all replicas are upgraded; then set replica N1 of Hr to automatic failover; then set replica N2 of Hr to automatic failover
#> Problem  needs a manual fix: replica N2 of Crm runs SQL Server 2022 and the primary 2019, so a failover to it upgrades the databases for good (CLU049); likewise for Hr
#> NO STEPS  nothing can be scripted: the problems need a manual fix or a decision
#> Problem  needs a manual fix: Hr stays offline if N1 fails
#> Fix      manual step: keep manual failover until all replicas are upgraded; then set replica N1 of Hr to automatic failover; then set replica N2 of Hr to automatic failover
#> Problem  needs a manual fix: replica N2 of Crm runs SQL Server 2019 and the primary 2017, so a failover to it upgrades the databases for good (CLU049); likewise for Hr

## An older build beside a newer one gives a patch its point of no return, and a desired estate outdates it
take scenarios/estates/clustered-replica.toml
for older in SQLV1 N3; do
    sed "s/^replica-server-name = .*/&\nproduct-version = '16.0.4165.4'/" clustered-replica.toml |
        sed "/^replica-server-name = \"$older\"/{n; s/16.0.4165.4/15.0.4385.2/}" > 2019.toml
    sed 's/^sql-server = "2019"/sql-server = "2022"/' 2019.toml > 2022.toml
    sed 's/15.0.4385.2/16.0.4165.4/' 2022.toml > upgraded.toml
    callboard validate 2022.toml | labelled Problem | grep -v '^  '
    callboard plan 2019.toml 2022.toml | labelled Verdict Change
    callboard plan 2022.toml upgraded.toml | labelled Verdict Change
    callboard plan upgraded.toml 2022.toml | labelled Verdict
done
sed 's/^replica-server-name = "N3"/&\nsql-server = "2022"/' 2022.toml > stated.toml
callboard plan 2022.toml stated.toml | labelled Verdict Change
take tests/fixtures/way-back/two-primaries.toml
sed -i 's/"Crm", owner-node = "N2"/"Crm", owner-node = "N1"/; s/^sql-server = .*/sql-server = "2022"/' two-primaries.toml
sed -i "/, replica-server/s/\"N1\"/&, product-version = '15.0.4385.2'/; /, replica-server/s/\"N2\"/&, product-version = '16.0.4165.4'/" two-primaries.toml
callboard plan two-primaries.toml --change patch | labelled Verdict Rollback
#> Problem  replica N3 of "Sales AG" runs SQL Server 2022 and the primary 2019, so a failover to it upgrades the databases for good (CLU049)
#> READY  3 steps, with an outage, no full rollback
#> Change   Go to SQL Server 2022, node by node
#> READY  3 steps, with an outage, no full rollback
#> Change   Go to SQL Server 2022, node by node
#> NOTHING TO DO  the cluster has all that the desired estate states
#> Problem  replica N3 of "Sales AG" runs SQL Server 2019 and the primary 2022, so it receives nothing (CLU049)
#> READY  1 step, no outage, no full rollback
#> READY  1 step, no outage, no full rollback
#> NOTHING TO DO  the cluster has all that the desired estate states
#> READY  1 step, no outage, no full rollback
#> READY  rolling patch in 16 steps, with an outage, no full rollback
#> Rollback     step 8 is the point of no return: SQL Server 2019 cannot open the upgraded databases of Crm
#>              step 6 cannot be rolled back

## A replica on a node that is down does not lag
# Tier: thorough
take scenarios/estates/replica-pair.toml
sed '/^replica-server-name = "N2"$/a synchronization-state = "SYNCHRONIZING"' replica-pair.toml > up.toml
sed 's/^owner-node = "N2"/owner-node = "N1"/; /^name = "N2"$/a state = "Down"' up.toml > down.toml
for file in up.toml down.toml; do callboard report "$file" | labelled Verdict Problem; done
#> BROKEN NOW  "Replica pair" has 1 active problem
#> Problem      broken now: replica N2 of Sales has not caught up
#> BROKEN NOW  "Replica pair" has 1 active problem
#> Problem      broken now: server N2 is down (CLU042)

## While the only replica of the other site is down, the loss of the main site puts data at risk
# Tier: thorough
take scenarios/estates/two-data-centers.toml
sed '/^name = "N3"$/a state = "Down"' two-data-centers.toml > down.toml
callboard report down.toml | grep -e '^Data' -e '^site Main'
#> Data         if site Main loses power (N1 and N2 together), no remaining replica can take over Orders, so its data is unavailable
#> site Main is lost             manual: bring it back; Orders stays offline  until you act     since last backup
callboard sweep down.toml | labelled Data
#> Data     if site Main loses power (N1 and N2 together), Orders is down until manual recovery; no remaining replica can take over, so all data since the last backup is at risk
#>          if network "Main network" fails, Orders is down until manual recovery; no data is at risk

## The loss of a site with all replicas puts their data at risk
# Tier: thorough
take scenarios/estates/two-data-centers.toml
head -n -7 two-data-centers.toml > one-site.toml
callboard report one-site.toml | grep -e '^Data' -e '^site Main' -e '^network'
#> Data         if site Main loses power (N1 and N2 together), no remaining replica can take over Orders, so its data is unavailable
#> site Main is lost                             manual: bring it back; Orders stays offline  until you act     since last backup
#> network "Main network" fails                  manual                                       until you act     none

## An instance that is offline is not known to start on its owner
# Tier: thorough
take scenarios/estates/second-node.toml
sed '/^missing-folders/d; /^type = "SQL Server"$/a state = "Failed"' second-node.toml | sed '0,/"Manual"/s//"Disabled"/' > failed.toml
callboard report failed.toml | labelled 'Not checked'
#> Not checked  SQL Server's account, tempdb folders and certificate on SQL1 and SQL2
