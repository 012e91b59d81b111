## A migration to a newer release keeps the backups on the primary, and asks for SSISDB and TRUSTWORTHY before the failover
# Tier: thorough
pair -e 's/"Archive"/"SSISDB"/' > now.toml
sed 's/N\([12]\)/NEW\1/g; s/^sql-server = .*/sql-server = "2022"/' now.toml > desired.toml
callboard plan now.toml desired.toml -o plan.json | grep '^READY\|BACKUP_PREFERENCE\|may take over'
#> READY  14 steps, with an outage, no full rollback
#>          Before you start, set AUTOMATED_BACKUP_PREFERENCE = PRIMARY for Ord, and set it back after the failover: a newer secondary cannot take backups.
#>          Before a new replica of Ord may take over, note which databases are TRUSTWORTHY, their owners and the passwords of their master keys, and enable CLR there if they use it. A new copy lacks these settings, so set them right after its failover.
#>          Before a new replica of Ord may take over, install Integration Services there, and run Enable Always On Support for SSISDB. That needs the password of its master key.
callboard apply plan.json --backend script > /dev/null
grep -o 'Before this failover, [a-z]* [A-Za-z]* [A-Za-z]*' apply.ps1
#> Before this failover, note which databases
#> Before this failover, install Integration Services

## A person adds the first node with a newer Windows, on that node
# Tier: thorough
pair > now.toml
pair -e 's/N\([12]\)/NEW\1/g; s/^windows-server = .*/windows-server = "2022"/' > desired.toml
callboard plan now.toml desired.toml -v | grep -E '^[0-9]+ +Add (the node )?NEW[12]( to the cluster)?  ' | tr -s ' '
#> 2 Add the node NEW1 manual - evict it
#> 3 Add the node NEW2 script - evict it

## A newer secondary in recovery is not damaged, even beside a suspended database
upgraded() {
    gunzip < "$PROJECT/tests/tables/lived-in/erp.json.gz" | sed -e 's/": "/":"/g' \
        -e '/"server_name":"ERP2"\|"Node":"ERP2"/s/15\.0\.[0-9.]*/16.0.4135.4/' \
        -e 's/"failover_mode_desc":"AUTOMATIC"/"failover_mode_desc":"MANUAL"/' \
        -e '/"replica_server_name":"ERP2".*"ErpDocs"/{s/ready":"True/ready":"False/; s/"SYNCHRONIZED/"NOT SYNCHRONIZING/; s/suspended":"False/suspended":"True/}' \
        -e '/"read_on":"ERP2", "fact":"HAS_LOG_WAIT".*"ErpMain"/i {"read_on":"ERP2","fact":"HAS_DATABASE_STATE","fact_state":"'"$1"'","fact_detail":"-","fact_name":"ErpMain"},' > erp.json
    callboard report erp.json -v -o page.html | grep -q 'ErpMain is '"$1" && echo damaged || echo sound
}
upgraded RECOVERING
#> sound
upgraded SUSPECT
#> damaged

## Gate names the unfinished step of a migration, and does not wait for an old node that is down
# Tier: thorough
export CALLBOARD_NOW=2027-01-05T12:00Z
for name in before seeding; do gunzip < "$PROJECT/tests/fixtures/migration/$name.json.gz" > $name.json; done
callboard import before.json -o prod > /dev/null
sed '/^node-id/d; s/OLD/NEW/g; s/svc-old/svc-new/g; s/15\.0\.2000/16.0.1000/; s/^sql-server = .*/sql-server = "2022"/' prod/estate.toml > prod/desired.toml
hash=$(callboard plan prod/estate.toml prod/desired.toml -o plan.json | sed -n 's/^Approve  *//p')
callboard gate plan.json --approved "$hash" --current seeding.json | without_basis
#> No go. Step 7 is unfinished: Add the replica NEW1 to Sales.
#>
#> Problem  NEW1 has not joined Orders and Stock
#> Next     finish step 7 as checklist.md says, and export again
#> [exit 2]
sed '/"Name":"OLD2","Id"/s/"Up"/"Down"/; /"member_name":"OLD2"/s/"1","member_state_desc":"UP/"0","member_state_desc":"DOWN/' seeding.json |
    sed '/"replica_server_name":"NEW1"/{s/joined":"False/joined":"True/; s/ready":"False/ready":"True/; s/role_desc":""/role_desc":"SECONDARY"/
        s/\(synchronization_state_desc":"\)/\1SYNCHRONIZED/; s/\(connected_state_desc":"\)[A-Z]*/\1CONNECTED/}' > down.json
callboard gate plan.json --approved "$hash" --current down.json | labelled Verdict Problem Exit
#> GO  the export matches the plan; next is step 8 of 16: Add the replica NEW2 to Sales

## No step restarts an instance on a server that is down
# Tier: thorough
group_estate 2019 '' "account = 'CORP\\svc-old'" | sed 's/{ name = "N2"/&, state = "Down"/' > now.toml
sed 's/svc-old/svc-new/' now.toml > desired.toml
callboard plan now.toml desired.toml | labelled Verdict Problem Exit
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  The step "Restart N2 under the account CORP\svc-new" cannot be done: N2 does not answer.
#> [exit 1]

## A listener does not get the address of a node
pair -e '/name = "N2"/s/subnet/addresses = ["192.0.2.12"], subnet/' > now.toml
sed 's/192\.0\.2\.50/192.0.2.12/' now.toml > desired.toml
callboard plan now.toml desired.toml | labelled Verdict Problem Exit
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  The plan introduces the error CLU032: `Ord IP` cannot come online, because node `N2` has the address `192.0.2.12`.
#>          When the role Ord is on N2, Ord does not come online.
#>          If N1 is lost in step 2, Ord would stay offline until that is repaired. Make sure first that another node can take over.
#> [exit 1]

## A new server does not get the address of the one that it replaces
# Tier: thorough
pair -e '/name = "N2"/s/subnet/addresses = ["192.0.2.12"], subnet/' > now.toml
sed 's/N2/NEW2/g' now.toml > desired.toml
callboard plan now.toml desired.toml | grep -o 'give NEW2 another.*'
#> give NEW2 another address than 192.0.2.12, which N2 has.

## A subnet move says that a lower HostRecordTTL needs a new plan, and that plan passes the gate
# Tier: thorough
pair -e 's/dns-name = "ORDLSN"/&, host-record-ttl = 1200/' > now.toml
sed 's/192\.0\.2\./10.20.30./g' now.toml > desired.toml
callboard plan now.toml desired.toml -v | grep -m1 -o 'If clients must follow.*'
sed -i 's/ttl = 1200/ttl = 60/' now.toml desired.toml
hash=$(callboard plan now.toml desired.toml -o plan.json | sed -n 's/^Approve  *//p')
callboard gate plan.json --approved "$hash" --current now.toml | labelled Verdict Problem Exit

#> If clients must follow quickly, lower HostRecordTTL, export again, and make a new plan.
#> GO  the export matches the plan; next is step 1 of 10: Rename the network Net to Net (old)
## A subnet move beside a new node takes two plans
# Tier: thorough
pair > now.toml
sed 's/N2/N3/g' now.toml > first.toml
sed 's/192\.0\.2\./10.20.30./g' first.toml > desired.toml
callboard plan now.toml desired.toml -v | grep -m1 -o 'Net gets another subnet.*'
callboard plan now.toml first.toml | labelled Verdict
callboard plan first.toml desired.toml | labelled Verdict

#> Net gets another subnet and other nodes. Make two plans: one for the nodes, and one for the subnet.
#> READY  6 steps, no outage, no full rollback
#> READY  10 steps, with an outage, no full rollback
## So does one beside another change that replaces the listener
pair > now.toml
sed 's/ORDLSN/APPDB/g' now.toml > first.toml
sed 's/192\.0\.2\./10.20.30./g' first.toml > desired.toml
callboard plan now.toml desired.toml | labelled Verdict Problem Exit
callboard plan now.toml first.toml | labelled Verdict
callboard plan first.toml desired.toml | labelled Verdict

#> error: the listener ORDLSN would be replaced twice; make two plans: one for the other changes, and then one for the subnet
#> [exit 2]
#> READY  4 steps, with an outage, no full rollback
#> READY  10 steps, with an outage, no full rollback
## A subnet with two groups can move
pair -e '/"Ord/{p; s/Ord/Stock/g; s/ORD/STOCK/; s/2\.50/2.51/; s/"Sales", "Archive"/"Items"/}' -e '/^group/d; /^\[directory/,$d' | grep -v '^group' > now.toml
echo 'group = [{ name = "Cluster Group" }, { name = "Ord", owner-node = "N1" }, { name = "Stock", owner-node = "N1" }]' >> now.toml
sed 's/192\.0\.2\./10.20.30./g' now.toml > desired.toml
plan_titles
#> READY  15 steps, with an outage, no full rollback
#>   Rename the network Net to Net (old)
#>   Give N2 an address in 10.20.30.0/24
#>   Give the listeners their addresses in 10.20.30.0/24
#>   Move the role Cluster Group to N2
#>   Fail Ord over to N2
#>   Fail Stock over to N2
#>   Give N1 an address in 10.20.30.0/24
#>   Remove the listener ORDLSN from Ord
#>   Add the listener ORDLSN to Ord
#>   Remove the listener STOCKLSN from Stock
#>   Add the listener STOCKLSN to Stock
#>   Rename the resource Ord_10.20.30.50 to Ord IP
#>   Rename the resource Stock_10.20.30.51 to Stock IP
#>   Fail Ord over to N1
#>   Fail Stock over to N1

## The disk with the SSIS file can be swapped, or get another letter without a copy of its packages
# Tier: thorough
cat > ssis.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile]
@="P:\\SSIS\\MsDtsSrvr.ini.xml"
END
cat > shared.xml <<'END'
<DtsServiceConfiguration xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
  <TopLevelFolders>
    <Folder xsi:type="FileSystemFolder"><Name>File System</Name><StorePath>P:\Packages</StorePath></Folder>
  </TopLevelFolders>
</DtsServiceConfiguration>
END
cat > now.toml <<'END'
windows-server = "2019"
sql-server = "2019"
quorum = { quorum-resource = "Witness" }
node = [
    { name = "N1", registry = "ssis.reg", service = [{ name = "MsDtsServer150", start-type = "Manual" }] },
    { name = "N2", registry = "ssis.reg", service = [{ name = "MsDtsServer150", start-type = "Manual" }] },
]
group = [{ name = "Cluster Group", owner-node = "N1" }, { name = "Sales", owner-node = "N1" }]
resource = [
    { name = "Witness", type = "Physical Disk", group = "Cluster Group", volumes = ["Q:"] },
    { name = "Disk", type = "Physical Disk", group = "Sales", volumes = ["P:"], file = [{ path = 'P:\SSIS\MsDtsSrvr.ini.xml', from = "shared.xml" }], folder = [{ path = 'P:\SSIS' }, { path = 'P:\Packages', packages = ["Load"] }] },
    { name = "Address", type = "IP Address", group = "Sales", address = "192.0.2.30" },
    { name = "SALESSQL", type = "Network Name", group = "Sales", depends-on = ["Address"] },
    { name = "SQL Server", type = "SQL Server", group = "Sales", depends-on = ["SALESSQL", "Disk"] },
    { name = "SSIS", type = "Generic Service", group = "Sales", service-name = "MsDtsServer150", restart-action = 1, depends-on = ["SQL Server", "Disk"] },
]
checkpoint = [{ resource = "SSIS", key = 'SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile' }]
END
sed 's/"Disk"/"Disk 2"/g' now.toml > desired.toml
plan_titles
#> READY  12 steps, with an outage, can be rolled back
#>   Create the resource Disk 2 in the role Sales, offline
#>   Bring Disk 2 online
#>   Take SSIS offline
#>   Set the dependencies of SSIS to Disk 2 and SQL Server
#>   Take SQL Server offline
#>   Set the dependencies of SQL Server to Disk 2 and SALESSQL
#>   Move the files and packages from Disk to Disk 2
#>   Take Disk offline
#>   Remove the resource Disk
#>   Give Disk 2 the drive letter P:
#>   Bring SQL Server online
#>   Bring SSIS online
for file in ssis.reg shared.xml; do sed 's/P:/R:/' $file > new-$file; done
sed 's/P:/R:/g; s/"ssis.reg/"new-ssis.reg/; s/"shared.xml/"new-shared.xml/' now.toml > desired.toml
callboard plan now.toml desired.toml -o plan.json | labelled Verdict 'To do'
#> READY  11 steps, with an outage, can be rolled back
#> To do    Back up the databases of SQL Server. If master or the error log is on the old drive letter, change the startup parameters and the log path of Agent just before SQL Server goes offline, and again before a rollback. The cluster reverts later changes.
#>          First pause the SSIS jobs, and let running packages finish. SSIS stops in step 1, which cancels them.
#>          At the end, resume the SSIS jobs.
callboard apply plan.json --backend script > /dev/null
grep -o "[A-Za-z]*Check = 'Before SQL Server goes offline.* drive letter" apply.ps1
#> FinalCheck = 'Before SQL Server goes offline, give master and the error log their new drive letter
#> UndoCheck = 'Before SQL Server goes offline, give master and the error log their old drive letter

## The rollback of a removed replica begins with the start of its server, if that is down
# Tier: thorough
group_estate 2019 | sed 's/{ name = "N2"/&, state = "Down"/' > now.toml
grep -v 'server-name = "N2"' now.toml > desired.toml
callboard plan now.toml desired.toml --override test -o plan.json > /dev/null
grep -o -m 1 'First start [^.]*' plan.json
#> First start N2, which is down

## So does the rollback of a removed database
group_estate 2019 'databases = ["Orders", "Stock"]' | sed 's/{ name = "N2"/&, state = "Down"/' > now.toml
sed 's/, "Stock"//' now.toml > desired.toml
callboard plan now.toml desired.toml --override test -o plan.json > /dev/null
grep -o -m 1 'First start [^.]*' plan.json
#> First start N2, which is down
