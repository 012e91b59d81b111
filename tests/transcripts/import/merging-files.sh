# How `import` tells what an object is, reads its values, and makes one cluster of several files.

## A value on which files disagree is unknown, and the difference is told once
# Tier: thorough
printf 'Name,State,OwnerNode\nSales,Online,N1\n' > roles.csv
cat > resources.csv <<'END'
Name,State,OwnerGroup,OwnerNode,ResourceType
Data,Online,Sales,N2,Physical Disk
Logs,Online,Sales,N2,Physical Disk
END
callboard import roles.csv resources.csv | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 2 nodes, 1 role and 2 resources
#> Warning  resources.csv:2: `owner-node` of `Sales` is "N2" here, but "N1" at roles.csv:2, and it is not known which is newer; import only the newer file
grep '^[a-z].*owner-node' imported/estate.toml
#> unknown = ["anti-affinity-class-names", "owner-node", "preferred-owners"]
#> text = "`owner-node` of `Sales` is \"N2\" here, but \"N1\" at roles.csv:2, and it is not known which is newer; import only the newer file"

## The newest file of collect.ps1 wins, whatever its time zone and its place on the command line
# Tier: thorough
collected() {
    printf '{ "schema": "collected/1", "computer": [{ "Name": "%s", "Time": "%s" }],\n' "$1" "$2"
    printf '  "groups": [{ "Name": "Sales", "OwnerNode": "%s" }] }\n' "$1"
}
collected N1 2026-03-14T15:00:00.0000000+01:00 > older.json
collected N2 2026-03-14T10:00:00.0000000-05:00 > newer.json
callboard import older.json newer.json | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 2 nodes and 1 role
#> Warning  older.json:2: `owner-node` of `Sales` is "N1" here, but "N2" at newer.json:2, which the estate has

## Files agree whatever their case, their order of a set, and their way to write a name or a list
# Tier: thorough
cat > first.json <<'END'
[{ "Name": "Sales", "OwnerNode": "N1", "PreferredSite": ["Paris"], "AntiAffinityClassNames": ["Big SQL", "ETL", "ETL"],
   "PreferredOwners": ["N2.corp.example, N1"] }]
END
cat > second.txt <<'END'
Name                   : SALES
OwnerNode              : n1.corp.example
PreferredSite          : paris
AntiAffinityClassNames : {etl, Big SQL}
PreferredOwners        : {N2, N1}
END
printf 'Name,Id,State\nN1,1,Up\nN2,2,Up\n' > nodes.csv
callboard import first.json second.txt nodes.csv | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 2 nodes and 1 role
sed -n '/^\[\[group/,$p' imported/estate.toml
#> [[group]]
#> name = "Sales"
#> owner-node = "N1"
#> anti-affinity-class-names = ["Big SQL", "ETL"]
#> preferred-owners = ["N2", "N1"]
#> preferred-site = "Paris"

## Where a property has one value, an empty list is none and a longer list is not understood
cat > roles.json <<'END'
[{ "Name": "A", "OwnerNode": "N1", "PreferredSite": [] },
 { "Name": "B", "OwnerNode": "N1", "PreferredSite": "{}" },
 { "Name": "C", "OwnerNode": "N1", "PreferredSite": ["Paris", "Lyon"] }]
END
callboard import roles.json --show not-understood | grep '^  [^ ]'
#>   roles.json:3: `PreferredSite`, whose value is not one that it can have
grep -E '^(name|preferred-site) ' imported/estate.toml
#> name = "N1"
#> name = "A"
#> name = "B"
#> name = "C"

## Numbers are read as spreadsheets and cluster.exe write them, and a fraction is not taken for thousands
cat > resources.csv <<'END'
Name;OwnerGroup;RestartPeriod;PendingTimeout;RestartThreshold;SeparateMonitor;IsAlivePollInterval
A;Sales;900.000;0x2bf20;3,0;WAHR;-1
B;Sales;3'600'000;1.5;1.000.5;FALSCH;0xFFFFFFFF
END
callboard import resources.csv --show not-understood | grep '^  [^ ]'
#>   resources.csv:3: `PendingTimeout`, whose value is not one that it can have
#>   resources.csv:3: `RestartThreshold`, whose value is not one that it can have
sed -n '/^\[\[resource/,$p' imported/estate.toml | grep -v ^unknown
#> [[resource]]
#> name = "A"
#> group = "Sales"
#> pending-timeout = 180000
#> restart-period = 900000
#> restart-threshold = 3
#> separate-monitor = 1
#>
#> [[resource]]
#> name = "B"
#> group = "Sales"
#> restart-period = 3600000

## A value that the console has cut, or has replaced by its type, is not taken
cat > roles.txt <<'END'
Name                   : A
OwnerNode              : N1
PreferredOwners        : {N1, N2, N3, N4...}
PreferredSite          : ...ris
AntiAffinityClassNames : System.Collections.Specialized.StringCollection

Name                   : B
OwnerNode              : N1
PreferredOwners        : {N1, N2
Description            : Sales
PSComputerName         : N1
END
callboard import roles.txt --show not-understood | grep '^  [^ ]'
#>   roles.txt:3: `PreferredOwners`, whose value the export has cut or lost
#>   roles.txt:4: `PreferredSite`, whose value the export has cut or lost
#>   roles.txt:5: `AntiAffinityClassNames`, whose value the export has cut or lost
#>   roles.txt:9: `PreferredOwners`, whose value the export has cut or lost
#>   roles.txt:10: `Description`, which has no key in an estate (here and further down)
sed -n '/^\[\[group/,$p' imported/estate.toml
#> [[group]]
#> name = "A"
#> owner-node = "N1"
#> unknown = ["anti-affinity-class-names", "preferred-owners"]
#>
#> [[group]]
#> name = "B"
#> owner-node = "N1"
#> unknown = ["anti-affinity-class-names", "preferred-owners"]

## A table with a cut name does not list all resources
# Tier: thorough
cat > resources.txt <<'END'
Name          State  OwnerGroup ResourceType
----          -----  ---------- ------------
Disk          Online Sales      Physical Disk
SQL Networ... Online Sales      Network Name
END
callboard import resources.txt --show not-understood | grep -e ^Warning -e '^  [^ ]'
#> Warning  resources.txt:4: a name is cut; export with `| Format-Table -AutoSize | Out-String -Width 999`, or as CSV
#>   resources.txt:4: a row whose name is cut
grep -m1 ^unknown imported/estate.toml
#> unknown = ["checkpoint", "directory", "network", "node", "resource", "windows-server"]

## A question mark in a name may be a letter that the export has lost
# Tier: thorough
printf 'Name,State,OwnerNode\nB?ro,Online,N1\nK?che,Online,N1\n' > roles.csv
callboard import roles.csv | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 node and 2 roles
#> Warning  roles.csv:2: a name has `?`: the export may have lost a letter; export with -Encoding UTF8

## A private property that is called like a common one does not replace it
# Tier: thorough
cat > cluster.csv <<'END'
Name,OwnerGroup,ResourceType
Loader,Sales,Generic Service

Object,Name,Value
Loader,State,3
Loader,Type,16
Loader,ServiceName,AcmeLoader
END
callboard import cluster.csv --show not-understood | grep -e ^Warning -e '^  [^ ]'
#>   cluster.csv:5: `State`, which has no key in an estate (here and further down)
#>   cluster.csv:6: `Type`, which has no key in an estate (here and further down)
sed -n '/^\[\[resource/,$p' imported/estate.toml
#> [[resource]]
#> name = "Loader"
#> type = "Generic Service"
#> group = "Sales"
#> service-name = "AcmeLoader"
#> unknown = ["depends-on", "possible-owners", "restart-action", "state"]

## Objects are told apart by their properties, where no command stands above them
cat > N1.txt <<'END'
Name  : N1
Id    : 1
State : Up

Name  : N2
State : Paused
Type  : Node

Name        : LAN
AddressMask : 255.255.255.0

Name              : Sales
FailoverThreshold : 2

Name      : MsDtsServer150
StartType : Manual

Name             : Cluster Disk 9
OwnerNode        : N1
SharedVolumeInfo : {C:\ClusterStorage\Volume1}

Name  : Heartbeat
Id    : 5d1c07aa-0000-4000-8000-000000000001
State : Up

Name  : Job
Id    : 7
State : Running
END
callboard import N1.txt --show not-understood | grep '^  [^ ]'
#>   N1.txt:7: `Type`, which has no key in an estate (here and further down)
#>   N1.txt:22: an object of no kind that an estate has; if it is one, keep its command above it
#>   N1.txt:26: an object of no kind that an estate has; if it is one, keep its command above it
grep -A1 '^\[\[' imported/estate.toml | grep -v '^--' | paste - -
#> [[network]]	name = "LAN"
#> [[node]]	name = "N1"
#> [[node.service]]	name = "MsDtsServer150"
#> [[node]]	name = "N2"
#> [[group]]	name = "Sales"
#> [[group]]	name = "Cluster Disk 9"
#> [[resource]]	name = "Cluster Disk 9"

## An object for which an estate has no place is listed with the reason
cat > cluster.txt <<'END'
PS C:\> Get-ClusterSharedVolumeState
Name           Node StateInfo
----           ---- ---------
Cluster Disk 9 N1   Direct
PS C:\> Get-ClusterNode | Format-List State, NodeWeight
State      : Up
NodeWeight : 1
PS C:\> Get-ClusterResource SSIS | Get-ClusterCheckpoint | Format-List
Resource : SSIS
Name     : Microsoft Enhanced Cryptographic Provider v1.0
Key      : Container
PS C:\> Get-ClusterGroup | Format-List Name, OwnerNode
Name      : Sales
OwnerNode : N1
END
callboard import cluster.txt --show not-understood | grep -e ^IMPORTED -e '^  [^ ]'
#> IMPORTED, WITH GAPS  a cluster: 1 node and 1 role
#>   cluster.txt:4: an object of no kind that an estate has
#>   cluster.txt:6: an object without its name; export it with `| Format-List *`
#>   cluster.txt:9: a checkpoint that is not of the registry

## Owners without their command are a role's or a resource's by their name, or else by the nearest row that is sure
cat > cluster.txt <<'END'
Name   OwnerGroup OwnerNode
----   ---------- ---------
Disk   Files      N1
Orders Orders     N1

ClusterObject OwnerNodes
------------- ----------
Orders        {N2, N1}
Files         {N1, N2}

ClusterObject OwnerNodes
------------- ----------
Disk          {N1, N3}
Orders        {N2, N1, N3}
END
callboard import cluster.txt | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 3 nodes, 2 roles and 2 resources
sed -n '/^\[\[group/,$p' imported/estate.toml | grep -E '^(name|p.*-owners) '
#> name = "Files"
#> preferred-owners = ["N1", "N2"]
#> name = "Orders"
#> preferred-owners = ["N2", "N1"]
#> name = "Disk"
#> possible-owners = ["N1", "N3"]
#> name = "Orders"
#> possible-owners = ["N1", "N2", "N3"]

## Owners of a name that a role and a resource share are not guessed
cat > cluster.txt <<'END'
Name   OwnerGroup OwnerNode
----   ---------- ---------
Orders Orders     N1
Alias  Orders     N1

Object Name    Value
------ ----    -----
Alias  DnsName ORDERS

ClusterObject OwnerNodes
------------- ----------
Orders        {N2, N1}
END
callboard import cluster.txt --show not-understood | grep '^  [^ ]'
#>   cluster.txt:12: owners that may be a role's or a resource's; keep the command above them

## A row is no heading, even if its names are those of columns
# Tier: thorough
cat > cluster.csv <<'END'
Name,OwnerGroup,State
Network,Cluster,Online
Disk,Cluster,Online

Name,OwnerGroup,RestartThreshold
Node,Cluster,3

Object,Name,Value,Type
Network,Path,Local,String
Network,Address,192.0.2.10,String
END
callboard import cluster.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 role and 3 resources
grep -E '^(name|address|restart-threshold) ' imported/estate.toml
#> name = "Cluster"
#> name = "Disk"
#> name = "Network"
#> address = "192.0.2.10"
#> name = "Node"
#> restart-threshold = 3

## Of several clusters one must be chosen, and files that name none add to it
cat > both.txt <<'END'
PS C:\> Get-ClusterGroup -Cluster PROD
Name  OwnerNode State
----  --------- -----
Sales P1        Online
PS C:\> Get-ClusterGroup -Cluster TEST
Name OwnerNode State
---- --------- -----
PROD T1        Online
END
printf 'SamAccountName,ServicePrincipalName\nsvc-sql,MSSQLSvc/sales:1433\n' > accounts.csv
callboard import both.txt accounts.csv
#> error: nothing was imported: the files describe PROD and TEST; choose one cluster with `callboard import --cluster NAME`
#> [exit 2]
callboard import both.txt accounts.csv --cluster DEV
#> error: nothing was imported: the files describe PROD and TEST; choose one cluster with `callboard import --cluster NAME`
#> [exit 2]
callboard import both.txt accounts.csv --cluster prod.corp.example | head -1
#> IMPORTED, WITH GAPS  cluster PROD: 1 node, 1 role and 1 account
grep ^name imported/estate.toml
#> name = "PROD"
#> name = "PROD"
#> name = "P1"
#> name = "Sales"
#> name = "svc-sql"

## A file that cannot be read stops the import if it was typed, and is a finding if it only lay in a folder
# Tier: thorough
mkdir exports
printf 'Name,Id,State\nN1,1,Up\n' > exports/nodes.csv
echo '[{ "Name": "Sales", "OwnerNode":' > exports/roles.json
callboard import exports/nodes.csv exports/roles.json
#> error: cannot read `exports/roles.json`: the JSON is damaged or cut off at line 2
#> [exit 2]
callboard import exports | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 node
#> Warning  exports/roles.json: it was not read: the JSON is damaged or cut off at line 2

## One known file is enough for the exit code 0
# Tier: thorough
printf 'Name,Id,State\nN1,1,Up\n' > nodes.csv
echo 'Ask Jo about the second node.' > notes.txt
callboard import nodes.csv notes.txt | labelled Verdict Warning Exit
#> IMPORTED, WITH GAPS  a cluster: 1 node
#> Warning  notes.txt:1: nothing was taken from it: it is no known export
callboard import notes.txt -o other | labelled Verdict Warning Exit
#> NOT IMPORTED  the files describe no cluster
#> Warning  notes.txt:1: nothing was taken from it: it is no known export
#> [exit 2]

## Of one file, 50,000 lines that are not understood are listed and the rest is counted
# Tier: thorough
{ printf 'Name : N1\nNodeWeight : 1\n\n'; yes . | head -50002; } > noisy.txt
callboard import noisy.txt --show not-understood | grep '^  noisy' | tail -2
#>   noisy.txt:50003: a line outside any table or list
#>   noisy.txt: further lines: 2

## In the JSON of a script, the key above an object tells what it is
# Tier: thorough
cat > inventory.json <<'END'
{ "Clusters": [{ "Name": "PROD" }],
  "ClusterGroups": [{ "Name": "Sales", "OwnerNode": "N1" }],
  "ClusterVM": { "Name": "Guest", "OwnerNode": "N1" } }
END
callboard import inventory.json --show not-understood | grep -e ^IMPORTED -e '^  [^ ]'
#> IMPORTED, WITH GAPS  cluster PROD: 1 node and 1 role
#>   inventory.json:3: an object of no kind that an estate has

## A name after -Cluster that only a role has is that of a cluster, and one that a node has is not
# Tier: thorough
cat > cluster.txt <<'END'
PS C:\> Get-ClusterNode -Cluster N1
Name ID State
---- -- -----
N1   1  Up
PS C:\> Get-ClusterGroup -Cluster SALES
Name  OwnerNode State
----  --------- -----
Sales N1        Online
END
callboard import cluster.txt | head -1
#> IMPORTED, WITH GAPS  cluster SALES: 1 node and 1 role

## An empty dependency expression says that there is none, but an empty name names nothing
# Tier: thorough
cat > cluster.csv <<'END'
Name,State,OwnerGroup,ResourceType
Loader,Online,Sales,Generic Application
,Online,Sales,Generic Application

Resource,DependencyExpression
Loader,
END
callboard import cluster.csv --show not-understood | grep -e ^IMPORTED -e '^  [^ ]'
#> IMPORTED, WITH GAPS  a cluster: 1 role and 1 resource
#>   cluster.csv:3: an object without its name
tail -1 imported/estate.toml
#> unknown = ["possible-owners", "restart-action"]

## The node on which collect.ps1 ran is no list of the nodes
# Tier: thorough
echo '{ "schema": "collected/1", "computer": [{ "Name": "N1" }], "groups": [{ "Name": "Sales" }] }' > n1.json
callboard import n1.json | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node and 1 role
grep -m1 ^unknown imported/estate.toml
#> unknown = ["checkpoint", "directory", "network", "node", "resource", "windows-server"]

## A node that is only named as an owner gives its name to a file
# Tier: thorough
printf 'Name,State,OwnerNode\nSales,Online,N1\n' > roles.csv
printf 'Name : Spooler\nStartType : Manual\n' > N1.txt
callboard import roles.csv N1.txt | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 node and 1 role
grep -A2 node.service imported/estate.toml
#> [[node.service]]
#> name = "Spooler"
#> start-type = "Manual"

## No plan is applied while the fresh exports disagree
# Tier: thorough
mkdir exports
printf 'Name,Id,State,BuildNumber\nN1,1,Up,17763\nN2,2,Up,17763\n' > exports/nodes.csv
printf 'Name,State,OwnerNode,Priority\nSales,Online,N1,2000\n' > exports/monday.csv
callboard import exports -o prod | head -1
#> IMPORTED, WITH GAPS  a cluster: 2 nodes and 1 role
sed 's/^priority.*/priority = 3000/' prod/estate.toml > wanted.toml
callboard plan prod/estate.toml wanted.toml -o plan.json > /dev/null
sed 's/N1/N2/' exports/monday.csv > exports/tuesday.csv
callboard apply plan.json --current exports
#> STALE  the exports leave the state of the cluster unclear
#>
#> Problem  exports/tuesday.csv:2: `owner-node` of `Sales` is "N2" here, but "N1" at exports/monday.csv:2, and it is not known which is newer; import only the newer file
#>
#> Next     export again, into an empty folder
#> The plan was simulated again; your cluster was not touched.
#> [exit 3]
