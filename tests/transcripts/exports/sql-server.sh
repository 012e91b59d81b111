## The result of the query alone gives nodes, votes, witness, subnets, roles, listeners and replicas
# Tier: thorough
take tests/fixtures/replicas/all-results.txt
import all-results.txt
#>   all-results.txt: the query for replicas
#>   name = "CLU1"  windows-server = "2019"  only-availability-groups = 1  sql-server = "2019"
#> [cluster]  name = "CLU1"
#> [quorum]  quorum-resource = "File Share Witness"
#> [[network]]  name = "192.0.2.0/24"  address = "192.0.2.0"  address-mask = "255.255.255.0"  nodes = ["N1", "N2"]  role = 3
#> [[network]]  name = "198.51.100.0/24"  address = "198.51.100.0"  address-mask = "255.255.255.0"  nodes = ["N3", "N4"]  role = 3
#> [[node]]  name = "N1"  node-weight = 1  subnet = "192.0.2.0/24"
#> [[node]]  name = "N2"  node-weight = 1  subnet = "192.0.2.0/24"
#> [[node]]  name = "N3"  node-weight = 0  subnet = "198.51.100.0/24"
#> [[node]]  name = "N4"  node-weight = 0  subnet = "198.51.100.0/24"
#> [[group]]  name = "Cluster Group"
#> [[group]]  name = "Sales EU"  owner-node = "N1"
#> [[group]]  name = "SQL Server (DR)"  owner-node = "N4"
#> [[resource]]  name = "File Share Witness"  type = "File Share Witness"  group = "Cluster Group"
#> [[resource]]  name = "Sales EU"  type = "SQL Server Availability Group"  group = "Sales EU"  depends-on = "[Sales EU_saleslsn]"  databases = ["Old bills", "Orders"]  db-failover = 1  failure-condition-level = 3  health-check-timeout = 30000  required-synchronized-secondaries-to-commit = 0
#> [[resource]]  name = "Sales EU_192.0.2.40"  type = "IP Address"  group = "Sales EU"  address = "192.0.2.40"  network = "192.0.2.0/24"  subnet-mask = "255.255.255.0"
#> [[resource]]  name = "Sales EU_198.51.100.40"  type = "IP Address"  group = "Sales EU"  address = "198.51.100.40"  network = "198.51.100.0/24"  persistent-state = 1  state = "Offline"  subnet-mask = "255.255.255.0"
#> [[resource]]  name = "Sales EU_saleslsn"  type = "Network Name"  group = "Sales EU"  depends-on = "[Sales EU_192.0.2.40] or [Sales EU_198.51.100.40]"  dns-name = "saleslsn"
#> [[resource]]  name = "SQL Network Name (FCI1)"  type = "Network Name"  group = "SQL Server (DR)"  dns-name = "FCI1"  possible-owners = ["N3", "N4"]
#> [[resource]]  name = "SQL Server (DR)"  type = "SQL Server"  group = "SQL Server (DR)"  instance-name = "DR"  possible-owners = ["N3", "N4"]  virtual-server-name = "FCI1"
#> [[replica]]  availability-group = "Sales EU"  replica-server-name = 'FCI1\DR'  availability-mode = "ASYNCHRONOUS_COMMIT"  failover-mode = "MANUAL"  endpoint-url = "TCP://fci1.alma.example:5022"  estimated-data-loss = 4  seeding-mode = "AUTOMATIC"  session-timeout = 10  synchronization-state = "SYNCHRONIZING"
#> [[replica]]  availability-group = "Sales EU"  replica-server-name = "N1"  availability-mode = "SYNCHRONOUS_COMMIT"  failover-mode = "AUTOMATIC"  endpoint-url = "TCP://n1.alma.example:5022"  product-version = "15.0.4355.3"  seeding-mode = "AUTOMATIC"  session-timeout = 10  synchronization-state = "SYNCHRONIZED"
#> [[replica]]  availability-group = "Sales EU"  replica-server-name = "N2"  availability-mode = "SYNCHRONOUS_COMMIT"  failover-mode = "AUTOMATIC"  endpoint-url = "TCP://n2.alma.example:5022"  seeding-mode = "AUTOMATIC"  session-timeout = 10  synchronization-state = "SYNCHRONIZED"
callboard what-if imported/estate.toml lose N1 | labelled Verdict Data Outage Caution Note
#> YES, BUT  the cluster survives when N1 loses power only if nothing else fails
#> Data         no committed data is lost: N2 was synchronized
#> Outage       "Sales EU" is offline for about 35 s, N1 -> N2; "SQL Server (DR)" stays online
#> Note         the transaction logs of N2 keep growing at least until N1 is back or removed from "Sales EU"
callboard report imported/estate.toml -o report.html | labelled Verdict Caution Unknown Note Table
#> UNKNOWN  no problem found in CLU1, but some facts are missing
#> Unknown      whether the cluster survives the loss of subnet "198.51.100.0/24": `callboard what-if` shows what is missing
#> Note         the primary's log grows while a replica is down; free space was not checked
#> FAILURE                                         RECOVERY                                                DOWNTIME (RTO)  DATA LOSS (RPO)
#> subnet "198.51.100.0/24" is lost                manual: bring it back; "SQL Server (DR)" stays offline  until you act   none
#> subnet "192.0.2.0/24" is lost                   forced failover to N3                                   until you act   about 4 s
#> network "192.0.2.0/24" fails                    forced failover to N3                                   until you act   about 25 s
#> network "198.51.100.0/24" fails                 manual                                                  until you act   none
#> the resource DLL of "File Share Witness" hangs  unknown                                                 unknown         unknown
#> ... and 3 more rows (-v)

## Each form in which the results are saved gives the same estate
# Tier: thorough
take tests/fixtures/replicas/all-results.txt
callboard import all-results.txt -o plain > /dev/null
cells() { sed "s/Sales EU/Sales~EU/; s/Old bills/Old~bills/; s/File Share Witness/File~Share~Witness/; s/ /$1/g; s/~/ /g"; }
same() { callboard import "$1" -o "as-$1" | labelled Warning; diff plain/estate.toml "as-$1/estate.toml" && echo same; }
cells , < all-results.txt | as_powershell_saves > commas.txt && same commas.txt
#> same
grep -v '^---' all-results.txt | cells '\t' | sed '1i Friday, before the patch\n' > tabs.txt && same tabs.txt
#> same
grep -v '^---' all-results.txt | cells ';' | sed 's/^N2.*/;;;\n&/' > empty-rows.csv && same empty-rows.csv
#> same
cells '     ' < all-results.txt | sed 's/^[a-z]*_name /\n(2 Zeilen betroffen)\n\n&/' > padded.rpt && same padded.rpt
#> same

## Rows without their headings are read too; only those of the instances have nothing to know them by
take tests/fixtures/replicas/all-results.txt
grep -v '^---\|_name \|FCI1' all-results.txt > bare.txt
callboard import bare.txt | head -1
#> IMPORTED, WITH GAPS  cluster CLU1: 4 nodes, 1 role and 5 resources
tables | grep -e quorum -e dns-name -e '^name'
#> [quorum]  quorum-resource = "File Share Witness"
#> [[resource]]  name = "Sales EU_saleslsn"  type = "Network Name"  group = "Sales EU"  depends-on = "[Sales EU_192.0.2.40] or [Sales EU_198.51.100.40]"  dns-name = "saleslsn"

## A listener without an address in the subnet of the partner does not fail over
# Tier: thorough
take tests/fixtures/replicas/all-results.txt
sed -i 's/^N2 192.0.2.0/N2 203.0.113.0/' all-results.txt
callboard what-if all-results.txt lose N1 | labelled Verdict Unknown Caution Problem Cause Outage
#> NO  if N1 loses power, "Sales EU" stays offline
#> Problem  role "Sales EU" stays offline until you act
#> Cause    its listener has no address in the subnet of N2

## Without the result for the listeners, a failover is unknown
# Tier: thorough
take tests/fixtures/replicas/all-results.txt
sed -i '/^group_name/,/OFFLINE$/d' all-results.txt
callboard what-if all-results.txt lose N1 | labelled Verdict Unknown Caution Problem Cause Outage
#> UNKNOWN  whether the cluster survives if N1 loses power
#> Unknown      the resources
#> Caution      this answer assumes Windows defaults for what was not collected
#> Outage       "Sales EU" is offline for about 30 s, N1 -> N2; "SQL Server (DR)" stays online

## The current votes decide which loss stops two nodes without a witness
# Tier: thorough
members() { echo member_name,member_type_desc,member_state_desc,number_of_quorum_votes,number_of_current_votes; printf '%s\n' "$@"; }
votes() { members "$@" > members.csv && import members.csv | grep -e dynamic -e members.csv:; }
votes N1,CLUSTER_NODE,UP,1,0 N2,CLUSTER_NODE,UP,1,1
#>   members.csv: the query for replicas
#> [cluster]  dynamic-quorum = 1
#> [[node]]  name = "N1"  dynamic-weight = 0  node-weight = 1
for node in N1 N2; do callboard what-if members.csv --windows-server 2019 lose $node | labelled Verdict Problem; done
#> UNKNOWN  whether the cluster survives if N1 loses power
#> NO  the cluster does not survive if N2 loses power
#> Problem  the whole cluster stops
# An even total shows that dynamic quorum is off.
votes N1,CLUSTER_NODE,UP,1,1 N2,CLUSTER_NODE,UP,1,1
#>   members.csv: the query for replicas
#> [cluster]  dynamic-quorum = 0
# The cluster does not count on this witness.
votes N1,CLUSTER_NODE,UP,1,0 N2,CLUSTER_NODE,UP,1,1 'Cloud Witness,CLOUD_WITNESS,UP,1,0'
#>   members.csv: the query for replicas
#>   members.csv:2: the witness `Cloud Witness` is Online but has no vote, although the nodes need it; check that every node reaches it
#> [cluster]  dynamic-quorum = 1
#> [[node]]  name = "N1"  dynamic-weight = 0  node-weight = 1
#> [[import-warning]]  source = "members.csv:2"  text = "the witness `Cloud Witness` is Online but has no vote, although the nodes need it; check that every node reaches it"

## A later export of the cluster replaces the names that were only implied
# Tier: thorough
take tests/fixtures/replicas/all-results.txt
grep -v FCI1 all-results.txt > results.txt
callboard import results.txt > /dev/null
cat > resources.csv <<'END'
Name,State,OwnerGroup,ResourceType
Sales EU,Online,Sales EU,SQL Server Availability Group
Listener,Online,Sales EU,Network Name
File Share Witness,Online,Cluster Group,File Share Witness
END
callboard import resources.csv | head -1
#> IMPORTED, WITH GAPS  cluster CLU1: 4 nodes, 1 role and 3 resources
tables | grep -c -e saleslsn -e only-availability
#> 0

## SQL Server shows a paused node as UP, which does not resume it
take tests/fixtures/replicas/all-results.txt
printf '%s\n' Name,State,Id N1,Up,1 N2,Paused,2 N3,Up,3 N4,Up,4 > nodes.csv
callboard import nodes.csv all-results.txt | labelled Warning
#> Warning  nodes.csv:3: node `N2` is Paused
callboard import all-results.txt > /dev/null && grep -c Paused imported/estate.toml
#> 1

## A replica is as healthy as its worst database, which is named
# Tier: thorough
take tests/fixtures/replicas/all-results.txt
second() { sed "/^N2 .*Old bills/ $1" all-results.txt > changed.txt && import changed.txt | grep -e changed.txt: -e '"N2"  avail' | sed 's/availability-group.*5022"//; s/  se[a-z-]* = [^ ]*//g'; }
second 's/CONNECTED 0 1/CONNECTED NULL 0/'
#>   changed.txt: the query for replicas
#>   changed.txt:6: replica `N2` of `Sales EU` has not joined database `Old bills`
#> [[replica]]    estimated-data-loss = 0  missing-databases = ["Old bills"]  moving-state = "SYNCHRONIZED"  synchronization-state = "NOT SYNCHRONIZING"
callboard validate imported/estate.toml | without_next | grep -A 1 CLU040
#> Problem  broken now: replica N2 of "Sales EU" has not joined "Old bills" (CLU042 imported/estate.toml:145, CLU040 imported/estate.toml:159)
#> Try      seed or restore "Old bills" on N2, and join the AG there
second 's/CONNECTED 0 1/CONNECTED 1 1/'
#>   changed.txt: the query for replicas
#>   changed.txt:6: on replica `N2` of `Sales EU`, data movement is suspended for database `Old bills`
#> [[replica]]    estimated-data-loss = 0  moving-state = "SYNCHRONIZED"  suspended-databases = ["Old bills"]  synchronization-state = "NOT SYNCHRONIZING"
second 's/ CONNECTED/ DISCONNECTED/'
#>   changed.txt: the query for replicas
#>   changed.txt:6: replica `N2` of `Sales EU` is DISCONNECTED
#> [[replica]]    estimated-data-loss = 0  synchronization-state = "NOT SYNCHRONIZING"
#> [[import-warning]]  kind = "disconnected"  availability-group = "Sales EU"  could-decide = false  object = "N2"  source = "changed.txt:6"  text = "replica `N2` of `Sales EU` is DISCONNECTED, for a reason that was not read"
second 's/bills 1 SYNCHRONIZED/bills 0 SYNCHRONIZED/'
#>   changed.txt: the query for replicas
#> [[replica]]    estimated-data-loss = 0  synchronization-state = "SYNCHRONIZING"
second d
#>   changed.txt: the query for replicas
#>   changed.txt:5: replica `N2` of `Sales EU` has no state for database `Old bills`, which it has probably not joined
#> [[replica]]    missing-databases = ["Old bills"]  moving-state = "SYNCHRONIZED"  synchronization-state = "NOT SYNCHRONIZING"
#> [[import-warning]]  kind = "stalled"  availability-group = "Sales EU"  object = "N2"  source = "changed.txt:5"  text = "replica `N2` of `Sales EU` has no state for database `Old bills`, which it has probably not joined"

## A query that failed, or came back empty, is told with its cause
failed() { printf '%s\n' "$@" > result.txt && callboard import result.txt | labelled Warning Exit; }
failed 'Meldung 300, Ebene 14, Status 1, Server N1, Zeile 3' 'Die Berechtigung wurde verweigert.'
#> Warning  result.txt:1: the query failed: the login lacks a permission; it needs VIEW SERVER STATE and VIEW ANY DEFINITION
#> [exit 2]
failed 'Sqlcmd: Error: Microsoft ODBC Driver 18 for SQL Server : SSL Provider: The certificate chain was issued by an authority that is not trusted.'
#> Warning  result.txt:1: the query failed: the client does not trust the certificate of the server; if you trust the server, add -C to sqlcmd, or -TrustServerCertificate to Invoke-Sqlcmd
#> [exit 2]
failed "Invoke-Sqlcmd : Login failed for user 'ALMA\\ann'." 'At line:1 char:1'
#> Warning  result.txt:1: the query failed: SQL Server refused the login of ALMA\ann; create one for it, with VIEW SERVER STATE and VIEW ANY DEFINITION
#> [exit 2]
failed 'Sqlcmd: Error: Microsoft ODBC Driver 17 for SQL Server : Login timeout expired.'
#> Warning  result.txt:1: the query failed: the client got no answer from SQL Server in time; `callboard explain` with its message has the fix
#> [exit 2]
failed 'member_name member_type_desc' '----------- ----------------' '' '(0 rows affected)'
#> Warning  result.txt:1: the query returned no rows for the cluster: the node has no quorum or is in no cluster, or Always On is not enabled; run it on the primary
#> [exit 2]
callboard import --query -o replicas.sql && callboard import replicas.sql | labelled Warning
#> Next: run it on each replica, and save the results in one folder. Then: callboard report FOLDER
#> Warning  replicas.sql:1: nothing was taken from it: it is a copy of the query itself; run it, and import its result

## A script gives the group as its statements leave it, without states
cat > create.sql <<'END'
:Connect N1,51433
create availability group Sales with (basic, db_failover = on) for database [Orders]
replica on 'n1' with (endpoint_url = 'TCP://n1:5022', failover_mode = automatic, availability_mode = synchronous_commit);
GO
ALTER AVAILABILITY GROUP [Sales] ADD REPLICA ON N'N2\B' WITH (ENDPOINT_URL = N'TCP://n2:5022',
    FAILOVER_MODE = MANUAL, AVAILABILITY_MODE = SYNCHRONOUS_COMMIT, SESSION_TIMEOUT = 20);
ALTER AVAILABILITY GROUP [Sales] MODIFY REPLICA ON N'N2\B' WITH (FAILOVER_MODE = AUTOMATIC);
ALTER AVAILABILITY GROUP [Sales] ADD LISTENER N'saleslsn' (WITH IP ((N'192.0.2.40', N'255.255.255.0')), PORT = 1444);
END
import create.sql
#>   create.sql: T-SQL script
#>   only-availability-groups = 1
#> [[node]]  name = "n1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Sales"
#> [[resource]]  name = "Sales"  type = "SQL Server Availability Group"  group = "Sales"  depends-on = "[Sales_saleslsn]"  basic = 1  databases = ["Orders"]  db-failover = 1
#> [[resource]]  name = "Sales_192.0.2.40"  type = "IP Address"  group = "Sales"  address = "192.0.2.40"  subnet-mask = "255.255.255.0"
#> [[resource]]  name = "Sales_saleslsn"  type = "Network Name"  group = "Sales"  depends-on = "[Sales_192.0.2.40]"  dns-name = "saleslsn"  port = 1444
#> [[replica]]  availability-group = "Sales"  replica-server-name = "n1"  availability-mode = "SYNCHRONOUS_COMMIT"  failover-mode = "AUTOMATIC"  endpoint-url = "TCP://n1:5022"
#> [[replica]]  availability-group = "Sales"  replica-server-name = 'N2\B'  availability-mode = "SYNCHRONOUS_COMMIT"  failover-mode = "AUTOMATIC"  endpoint-url = "TCP://n2:5022"  session-timeout = 20
unknown
#> unknown = ["checkpoint", "directory", "network", "node", "resource", "windows-server"]
sed 's/(basic, /(cluster_type = none, /' create.sql > none.sql && notes_of none.sql | grep none.sql:
#>   none.sql: T-SQL script
#>   none.sql:2: the replicas of `Sales` are not imported from here: it is not managed by a Windows failover cluster
sed "s/'n1'/'<node1>'/" create.sql > template.sql && notes_of template.sql | grep template.sql:
#>   template.sql: T-SQL script
#>   template.sql:3: CREATE AVAILABILITY GROUP was not read: `<node1>` is a placeholder, not a name
sed 1,4d create.sql > add.sql && notes_of add.sql | grep add.sql:
#>   add.sql: T-SQL script
#>   add.sql:1: the script adds replicas to `Sales`, and no file has the others; add its CREATE AVAILABILITY GROUP
#>   add.sql:3: a change of a group that this script does not create

## The result of the query wins over the script that made the group
take tests/fixtures/replicas/all-results.txt
echo "CREATE AVAILABILITY GROUP [Sales EU] FOR REPLICA ON 'N3' WITH (ENDPOINT_URL = 'TCP://n3:5022', FAILOVER_MODE = MANUAL,
AVAILABILITY_MODE = ASYNCHRONOUS_COMMIT) LISTENER 'old' (WITH IP (('192.0.2.9', '255.255.255.0')))" > create.sql
callboard import all-results.txt -o alone > /dev/null && callboard import create.sql all-results.txt -o both | labelled Warning
diff alone/estate.toml both/estate.toml && echo same
#> same

## The listings of dbatools give nodes, roles, replicas, their databases and the listener
list() { printf '%s\n' "$@" '' | sed 's/=/ : /'; }
wsfc() { list ClusterName=CLU1 ClusterFqdn=CLU1.alma.example "$@"; }
replica() { list SqlInstance=N1 AvailabilityGroup=Sales "Name=$1" "Role=$2" ConnectionState=Connected RollupSynchronizationState=Synchronized AvailabilityMode=SynchronousCommit FailoverMode=Automatic; }
{
    wsfc Name=N1 PrimaryOwnerName= NodeHighestVersion=655363 && wsfc Name=N2 PrimaryOwnerName= NodeHighestVersion=655363
    wsfc Name=Sales OwnerNode=N1 State=
    list SqlInstance=N1 AvailabilityGroup=Sales PrimaryReplica=N1 ClusterType= 'AvailabilityReplicas={N1, N2}' 'AvailabilityDatabases={Audit, Orders}'
    replica N1 Primary && replica N2 Secondary
    list SqlInstance=N2 AvailabilityGroup=Sales Name=Audit SynchronizationState=NotSynchronizing IsFailoverReady=False IsJoined=False IsSuspended=False
    list SqlInstance=N1 AvailabilityGroup=Sales Name=saleslsn PortNumber=1433 "ClusterIPConfiguration=('IP Address: 192.0.2.40')"
} > dbatools.txt
import dbatools.txt | grep -v 'has no key'
#>   dbatools.txt: console output
#> findings
#>   dbatools.txt:44: replica `N2` of `Sales` has not joined database `Audit`
#> not understood
#>   name = "CLU1"
#> [cluster]  name = "CLU1"
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Sales"  owner-node = "N1"
#> [[resource]]  name = "Sales"  type = "SQL Server Availability Group"  group = "Sales"  depends-on = "[Sales_saleslsn]"  databases = ["Audit", "Orders"]
#> [[resource]]  name = "Sales_192.0.2.40"  type = "IP Address"  group = "Sales"  address = "192.0.2.40"
#> [[resource]]  name = "Sales_saleslsn"  type = "Network Name"  group = "Sales"  depends-on = "[Sales_192.0.2.40]"  dns-name = "saleslsn"
#> [[replica]]  availability-group = "Sales"  replica-server-name = "N1"  availability-mode = "SYNCHRONOUS_COMMIT"  failover-mode = "AUTOMATIC"  synchronization-state = "SYNCHRONIZED"
#> [[replica]]  availability-group = "Sales"  replica-server-name = "N2"  availability-mode = "SYNCHRONOUS_COMMIT"  failover-mode = "AUTOMATIC"  missing-databases = ["Audit"]  synchronization-state = "NOT SYNCHRONIZING"

## A witness that only Get-ClusterQuorum names is in the estate, with the type that is shown or assumed
# Tier: thorough
quorum() { { nodes; printf '\nQuorumResource : %s\nQuorumType     : %s\n' "$1" "$2"; } > paste.txt && rm -rf imported && callboard import paste.txt | grep -i assumed:; tables | grep type; }
quorum Q NodeAndDiskMajority
#> [[resource]]  name = "Q"  type = "Physical Disk"  group = "Cluster Group"
quorum 'Cloud Witness' Majority
#> [[resource]]  name = "Cloud Witness"  type = "Cloud Witness"  group = "Cluster Group"
quorum Arbiter Majority
#> Note     assumed: the witness `Arbiter` is a file share; the output of Get-ClusterResource tells
#> [[resource]]  name = "Arbiter"  type = "File Share Witness"  group = "Cluster Group"

## A result that does not state its encoding is refused with a command that converts it
take tests/fixtures/replicas/all-results.txt
mkdir results
for encoding in CP1252 UTF-16LE UTF-16BE; do
    sed 's/Old bills/Škoda/' all-results.txt | iconv -f UTF-8 -t $encoding > "results/N1's.txt"
    callboard report results | tee refusal | head -3
    sh -c "$(grep -om 1 'iconv [^`]*' refusal)"
    import results | grep -o 'databases = [^]]*]'
done
#> error: cannot read `results/N1's.txt`: byte 0x8a in line 4 is not UTF-8; convert it with `iconv -f CP1252 -t UTF-8 'results/N1'\''s.txt' > 'results/N1'\''s.txt'.utf8 && mv 'results/N1'\''s.txt'.utf8 'results/N1'\''s.txt'`; replace 1252 for another code page, such as 850 of sqlcmd without -u
#> [exit 2]
#> databases = ["Orders", "Škoda"]
#> error: cannot read `results/N1's.txt`: line 1 is UTF-16 without a byte order mark; convert it with `iconv -f UTF-16LE -t UTF-8 'results/N1'\''s.txt' > 'results/N1'\''s.txt'.utf8 && mv 'results/N1'\''s.txt'.utf8 'results/N1'\''s.txt'`
#> [exit 2]
#> databases = ["Orders", "Škoda"]
#> error: cannot read `results/N1's.txt`: line 1 is UTF-16 without a byte order mark; convert it with `iconv -f UTF-16BE -t UTF-8 'results/N1'\''s.txt' > 'results/N1'\''s.txt'.utf8 && mv 'results/N1'\''s.txt'.utf8 'results/N1'\''s.txt'`
#> [exit 2]
#> databases = ["Orders", "Škoda"]
