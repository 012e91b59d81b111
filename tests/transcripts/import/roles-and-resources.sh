# What `import` writes of roles, their resources, and what refers to them.

## Resources are written role by role, and a type that callboard does not know is named
# Tier: thorough
cat > resources.csv <<'END'
Name,State,OwnerGroup,ResourceType
Archive,Online,Sales,Acme Archiver
Disk,Online,Billing,Physical Disk
Queue,Failed,Sales,Acme Queue
END
callboard import resources.csv | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 2 roles and 3 resources
#> Warning  resources.csv:4: resource `Queue` is Failed
#> Note     these types are simulated as plain resources, with their dependencies, times and policies: Acme Archiver, Acme Queue
sed -n '/^\[\[group/,$p' imported/estate.toml
#> [[group]]
#> name = "Billing"
#> unknown = ["anti-affinity-class-names", "owner-node", "preferred-owners"]
#>
#> [[group]]
#> name = "Sales"
#> unknown = ["anti-affinity-class-names", "owner-node", "preferred-owners"]
#>
#> [[resource]]
#> name = "Disk"
#> type = "Physical Disk"
#> group = "Billing"
#> unknown = ["depends-on", "possible-owners", "restart-action", "volumes"]
#>
#> [[resource]]
#> name = "Archive"
#> type = "Acme Archiver"
#> group = "Sales"
#> unknown = ["depends-on", "possible-owners", "restart-action"]
#>
#> [[resource]]
#> name = "Queue"
#> type = "Acme Queue"
#> group = "Sales"
#> state = "Failed"
#> unknown = ["depends-on", "possible-owners", "restart-action"]

## What is said of a resource whose role is in no file is listed, and the list of resources stays open
# Tier: thorough
cat > cluster.csv <<'END'
Name,State,OwnerGroup,ResourceType
Disk,Online,Sales,Physical Disk
Logs,Online,Sales,Physical Disk

Resource,DependencyExpression
Loader,([Disk])

Resource,Name
Loader,SOFTWARE\Acme\Loader
Disk,SOFTWARE\Acme\Disk
END
callboard import cluster.csv --show not-understood | grep -e ^IMPORTED -e '^  [^ ]'
#> IMPORTED, WITH GAPS  a cluster: 1 role and 2 resources
#>   cluster.csv:6: the resource `Loader`, whose role is in no file; add the output of Get-ClusterResource
#>   cluster.csv:6: `depends-on = "([Disk])"` of the resource `Loader`, whose role is in no file; add the output of Get-ClusterResource
#>   cluster.csv:9: a checkpoint of `Loader`, which is not in the estate
grep -m1 ^unknown imported/estate.toml
#> unknown = ["checkpoint", "directory", "network", "node", "resource", "windows-server"]
sed -n '/^\[\[checkpoint/,$p' imported/estate.toml
#> [[checkpoint]]
#> resource = "Disk"
#> key = 'SOFTWARE\Acme\Disk'

## A part of the registry that has a resource without its role lists only what it says
cat > part.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\Cluster\Resources\5d1c]
"Name"="Loader"
"RestartThreshold"=dword:00000003
END
callboard import part.reg --show not-understood | grep Loader
#>   part.reg:3: the resource `Loader`, whose role is in no file; add the output of Get-ClusterResource
#>   part.reg:5: `restart-threshold = 3` of the resource `Loader`, whose role is in no file; add the output of Get-ClusterResource

## The core group of a German server is found by its type, or by its witness, and keeps its real name
# Tier: thorough
printf 'Name,State,GroupType\nAblage,Online,FileServer\nClustergruppe,Online,Cluster\n' > roles.csv
callboard import roles.csv -o by-type | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 role
grep name\ = by-type/estate.toml
#> name = "Ablage"
#> name = "Cluster Group"
#> real-name = "Clustergruppe"
cat > witness.csv <<'END'
Name,State,OwnerGroup,ResourceType
Daten,Online,Ablage,Physical Disk
Zeuge,Online,Clustergruppe,Physical Disk

Cluster,QuorumResource
PROD,Zeuge
END
callboard import witness.csv -o by-witness | head -1
#> IMPORTED, WITH GAPS  cluster PROD: 2 roles and 2 resources
sed -n '/^\[\[group/,$p' by-witness/estate.toml | grep -E '^(name|real-name|group) '
#> name = "Ablage"
#> name = "Cluster Group"
#> real-name = "Clustergruppe"
#> name = "Daten"
#> group = "Ablage"
#> name = "Zeuge"
#> group = "Cluster Group"

## No role is renamed where one is called Cluster Group already
# Tier: thorough
cat > resources.csv <<'END'
Name,State,OwnerGroup,ResourceType
Cluster Name,Online,Cluster Group,Network Name
Old Witness,Offline,Leftovers,File Share Witness
END
callboard import resources.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 role and 2 resources
grep -E '^(name|real-name|group) ' imported/estate.toml
#> name = "Cluster Group"
#> name = "Leftovers"
#> name = "Cluster Name"
#> group = "Cluster Group"
#> name = "Old Witness"
#> group = "Leftovers"

## An offline role is meant to stay so, unless its file says otherwise
# Tier: thorough
cat > roles.csv <<'END'
Name,State,OwnerNode,PersistentState
Retired,Offline,N1,
Running,Online,N1,
Waiting,Offline,N1,1
END
callboard import roles.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node and 3 roles
grep -E '^(name|persistent-state) ' imported/estate.toml
#> name = "N1"
#> name = "Retired"
#> persistent-state = 0
#> name = "Running"
#> name = "Waiting"
#> persistent-state = 1

## Without its state, a resource is offline only if it is meant to be
# Tier: thorough
cat > resources.csv <<'END'
Name,OwnerGroup,ResourceType,PersistentState
Retired,Sales,Generic Application,0
Wanted,Sales,Generic Application,1
END
callboard import resources.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 role and 2 resources
sed -n '/^\[\[resource/,$p' imported/estate.toml
#> [[resource]]
#> name = "Retired"
#> type = "Generic Application"
#> group = "Sales"
#> persistent-state = 0
#> state = "Offline"
#> unknown = ["depends-on", "possible-owners", "restart-action"]
#>
#> [[resource]]
#> name = "Wanted"
#> type = "Generic Application"
#> group = "Sales"
#> persistent-state = 1
#> unknown = ["depends-on", "possible-owners", "restart-action", "state"]

## An offline address is meant to run if a name that is online may depend on it
# Tier: thorough
cat > cluster.csv <<'END'
Name,State,OwnerGroup,ResourceType,PersistentState
Listener,Online,Sales,Network Name,
Alias,Online,Sales,Network Name,
East,Online,Sales,IP Address,
West,Offline,Sales,IP Address,
Stopped,Offline,Sales,IP Address,0
Unused,Offline,Sales,IP Address,
Dark Name,Offline,Test,Network Name,
Dark Address,Offline,Test,IP Address,
Web Name,Online,Web,Network Name,
Web Address,Offline,Web,IP Address,

Resource,DependencyExpression
Listener,([East] or [West] or [Stopped])
Alias,([East])
END
callboard import cluster.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 3 roles and 10 resources
sed -n '/^\[\[resource/,$p' imported/estate.toml | grep -E '^(name|persistent-state) '
#> name = "Alias"
#> name = "East"
#> name = "Listener"
#> name = "Stopped"
#> persistent-state = 0
#> name = "Unused"
#> name = "West"
#> persistent-state = 1
#> name = "Dark Address"
#> name = "Dark Name"
#> name = "Web Address"
#> persistent-state = 1
#> name = "Web Name"

## Possible owners are left out where they are all nodes, but only if a file lists the nodes
# Tier: thorough
cat > owners.txt <<'END'
PS C:\> Get-ClusterResource | ConvertTo-Csv
Name,State,OwnerGroup,ResourceType
Disk,Online,Sales,Physical Disk
PS C:\> Get-ClusterResource | Get-ClusterOwnerNode
ClusterObject OwnerNodes
------------- ----------
Disk          {N2, N1}
END
callboard import owners.txt -o alone | head -1
#> IMPORTED, WITH GAPS  a cluster: 2 nodes, 1 role and 1 resource
sed -n '/^\[\[resource/,$p' alone/estate.toml
#> [[resource]]
#> name = "Disk"
#> type = "Physical Disk"
#> group = "Sales"
#> possible-owners = ["N1", "N2"]
#> unknown = ["depends-on", "restart-action", "volumes"]
printf 'Name,Id,State\nN1,1,Up\nN2,2,Up\n' > nodes.csv
callboard import owners.txt nodes.csv -o both | head -1
#> IMPORTED, WITH GAPS  a cluster: 2 nodes, 1 role and 1 resource
sed -n '/^\[\[resource/,$p' both/estate.toml
#> [[resource]]
#> name = "Disk"
#> type = "Physical Disk"
#> group = "Sales"
#> unknown = ["depends-on", "restart-action", "volumes"]

## The services of a clustered instance are not those of a node, and give the instance its account
# Tier: thorough
cat > n1.json <<'END'
{ "schema": "collected/1",
  "computer": [{ "Name": "N1" }],
  "resources": [
    { "Name": "Default", "OwnerGroup": "A", "ResourceType": "SQL Server" },
    { "Name": "Named", "OwnerGroup": "B", "ResourceType": "SQL Server" },
    { "Name": "Other Agent", "OwnerGroup": "C", "ResourceType": "SQL Server Agent" }],
  "parameters": [
    { "ClusterObject": "Default", "Name": "InstanceName", "Value": "MSSQLSERVER" },
    { "ClusterObject": "Named", "Name": "InstanceName", "Value": "SALES" },
    { "ClusterObject": "Other Agent", "Name": "InstanceName", "Value": "LOCAL" }],
  "services": [
    { "Name": "MSSQLSERVER", "StartMode": "Manual", "StartName": "CORP\\svc-default" },
    { "Name": "SQLSERVERAGENT", "StartMode": "Manual", "StartName": "CORP\\svc-agent" },
    { "Name": "MSSQL$SALES", "StartMode": "Manual", "StartName": "CORP\\svc-sales" },
    { "Name": "SQLAgent$SALES", "StartMode": "Manual", "StartName": "CORP\\svc-agent" },
    { "Name": "MSSQL$LOCAL", "StartMode": "Auto", "StartName": "CORP\\svc-local" }] }
END
callboard import n1.json | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node, 3 roles and 3 resources
sed -n '/^\[\[node.service/,/^$/p' imported/estate.toml
#> [[node.service]]
#> name = "MSSQL$LOCAL"
#> account = 'CORP\svc-local'
#> start-type = "Automatic"
#>
grep -E '^(instance-name|service-account) ' imported/estate.toml
#> instance-name = "MSSQLSERVER"
#> service-account = 'CORP\svc-default'
#> instance-name = "SALES"
#> service-account = 'CORP\svc-sales'
#> instance-name = "LOCAL"

## The owners that SQL Server has set for an availability group are left out, and those of other roles stay
cat > cluster.txt <<'END'
PS C:\> Get-ClusterResource | ConvertTo-Csv
Name,State,OwnerGroup,ResourceType
Orders,Online,Orders,SQL Server Availability Group
Disk,Online,Files,Physical Disk
PS C:\> Get-ClusterGroup | Get-ClusterOwnerNode
ClusterObject OwnerNodes
------------- ----------
Orders        {N1, N2}
Files         {N2, N1}
PS C:\> Get-ClusterResource | Get-ClusterOwnerNode
ClusterObject OwnerNodes
------------- ----------
Orders        {N1}
END
callboard import cluster.txt | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 2 nodes, 2 roles and 2 resources
#> Note     the replicas of the availability group `Orders` are not known, and its owners are left out because SQL Server sets them at each failover; add the result of `callboard import --query`
sed -n '/^\[\[group/,$p' imported/estate.toml
#> [[group]]
#> name = "Files"
#> preferred-owners = ["N2", "N1"]
#> unknown = ["anti-affinity-class-names", "owner-node"]
#>
#> [[group]]
#> name = "Orders"
#> unknown = ["anti-affinity-class-names", "owner-node"]
#>
#> [[resource]]
#> name = "Disk"
#> type = "Physical Disk"
#> group = "Files"
#> unknown = ["depends-on", "possible-owners", "restart-action", "volumes"]
#>
#> [[resource]]
#> name = "Orders"
#> type = "SQL Server Availability Group"
#> group = "Orders"
#> unknown = ["depends-on", "lease-timeout", "possible-owners", "restart-action"]

## The four columns of release 0.1.0 give replicas, whose modes decide whether the group fails over
# Tier: thorough
cat > replicas.csv <<'END'
name,replica_server_name,availability_mode_desc,failover_mode_desc
Orders,N1\SQL,SYNCHRONOUS_COMMIT,AUTOMATIC
Orders,N2\SQL,SYNCHRONOUS_COMMIT,AUTOMATIC
Orders,N3\SQL,SYNCHRONOUS_COMMIT,MANUAL
END
printf 'Name,Id,State\nN1,1,Up\nN2,2,Up\nN3,3,Up\n' > nodes.csv
with_primary() {
    echo Name,State,OwnerGroup,OwnerNode,ResourceType > group.csv
    echo "Orders,Online,Orders,$1,SQL Server Availability Group" >> group.csv
    callboard import nodes.csv group.csv replicas.csv --windows-server 2019 -o "$1" | labelled Verdict Warning Note Assumed Skipped
    grep -c -e possible-owners -e '^failover-mode' "$1/estate.toml"
    callboard validate "$1/estate.toml" --show skipped | without_next | grep CLU042
}
with_primary N2
#> IMPORTED, WITH GAPS  a cluster: 3 nodes, 1 role and 1 resource
#> 3
#>   CLU042   unknown          Orders: `synchronization-state` was not read
with_primary N3
#> IMPORTED, WITH GAPS  a cluster: 3 nodes, 1 role and 1 resource
#> 3
#> Cause    its primary replica is set to manual failover (CLU042 N3/estate.toml:55)

## The owners of an availability group stay unknown while a mode of any replica is missing
cat > cluster.csv <<'END'
Name,State,OwnerGroup,OwnerNode,ResourceType
Orders,Online,Orders,N1,SQL Server Availability Group
Stock,Online,Stock,N2,SQL Server Availability Group

name,replica_server_name,availability_mode_desc,failover_mode_desc
Orders,N1,SYNCHRONOUS_COMMIT,AUTOMATIC
Orders,N2,SYNCHRONOUS_COMMIT,
Stock,N1,,AUTOMATIC
Stock,N2,SYNCHRONOUS_COMMIT,AUTOMATIC
END
callboard import cluster.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 2 nodes, 2 roles and 2 resources
grep possible-owners imported/estate.toml
#> unknown = ["depends-on", "lease-timeout", "possible-owners", "restart-action"]
#> unknown = ["depends-on", "lease-timeout", "possible-owners", "restart-action"]

## A resource type is written only if it is in use and has an unusual value
# Tier: thorough
cat > n1.json <<'END'
{ "schema": "collected/1",
  "resources": [
    { "Name": "Disk", "OwnerGroup": "Sales", "ResourceType": "Physical Disk" },
    { "Name": "Loader", "OwnerGroup": "Sales", "ResourceType": "Generic Service" }],
  "resource_types": [
    { "Name": "Physical Disk", "LooksAlivePollInterval": "5000", "IsAlivePollInterval": "60000" },
    { "Name": "Generic Service", "LooksAlivePollInterval": "5000", "IsAlivePollInterval": "30000" },
    { "Name": "Generic Script", "LooksAlivePollInterval": "1000", "IsAlivePollInterval": "60000" }] }
END
callboard import n1.json | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 role and 2 resources
sed -n '/^\[\[resource-type/,$p' imported/estate.toml
#> [[resource-type]]
#> name = "Generic Service"
#> is-alive-poll-interval = 30000

## Group sets and affinity rules are recognized without the command above them
cat > cluster.txt <<'END'
Name      : Sales DB
OwnerNode : N1

Name      : Web
OwnerNode : N1

Name                : Databases
GroupNames          : {Sales DB}
ProviderNames       : {}
StartupDelayTrigger : Online
StartupCount        : 4294967295

Name     : Apart
RuleType : DifferentNode
Groups   : {Web, Sales DB}
Enabled  : 1
END
callboard import cluster.txt --windows-server 2022 | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 node and 2 roles
sed -n '/^\[\[group-set/,$p' imported/estate.toml
#> [[group-set]]
#> name = "Databases"
#> groups = ["Sales DB"]
#> startup-setting = "Online"
#>
#> [[affinity-rule]]
#> name = "Apart"
#> type = "DifferentNode"
#> enabled = 1
#> groups = ["Sales DB", "Web"]

## The volumes of a disk are its letters and mount points, and never the path of a volume without a letter
# Tier: thorough
cat > disks.csv <<'END'
Name,State,OwnerGroup,ResourceType
Data,Online,Sales,Physical Disk
Logs,Online,Sales,Physical Disk

Resource,Path,MountPoints,FileSystem
Data,S:,,NTFS
Data,T:,,ReFS
Logs,\\?\Volume{5d1c}\,S:\Logs\,NTFS
END
callboard import disks.csv | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 role and 2 resources
grep -E '^(name|volumes|file-system) ' imported/estate.toml
#> name = "Sales"
#> name = "Data"
#> volumes = ["S:", "T:"]
#> name = "Logs"
#> file-system = "NTFS"
#> volumes = ['S:\Logs']

## A value that an estate cannot have is listed, and is unknown where the table can say so
cat > n1.json <<'END'
{ "schema": "collected/1",
  "cluster": [{ "Name": "PROD", "SameSubnetDelay": "5", "CrossSiteDelay": "1000" }],
  "nodes": [{ "Name": "N1", "Id": "1", "BuildNumber": "9600" }],
  "groups": [{ "Name": "Web", "OwnerNode": "N1" }],
  "resources": [{ "Name": "Site", "OwnerGroup": "Web", "ResourceType": "Generic Application", "RestartAction": "7" }],
  "dependencies": [{ "Resource": "Site", "DependencyExpression": "([Filtered Out])" }],
  "resource_types": [{ "Name": "Generic Application", "IsAlivePollInterval": "0", "DeadlockTimeout": "200000" }] }
END
callboard import n1.json --show not-understood | grep '^  [^ ]'
#>   n1.json:6: `depends-on = "([Filtered Out])"` of "Site": `Site` depends on `Filtered Out`, but no resource has that name
#>   n1.json:2: `cross-site-delay = 1000` of "PROD": `cross-site-delay` has no effect on Windows Server 2012 R2
#>   n1.json:2: `same-subnet-delay = 5` of "PROD": `5` is outside the range of `same-subnet-delay`
#>   n1.json:5: `restart-action = 7` of "Site": `7` is not a valid value for `restart-action`
#>   n1.json:7: `is-alive-poll-interval = 0` of "Generic Application": `0` is outside the range of `is-alive-poll-interval`
sed -n -e '/^\[cluster/,/^$/p' -e '/^\[\[resource/,$p' imported/estate.toml
#> [cluster]
#> name = "PROD"
#> unknown = ["cross-subnet-threshold", "same-subnet-delay", "same-subnet-threshold"]
#>
#> [[resource]]
#> name = "Site"
#> type = "Generic Application"
#> group = "Web"
#> unknown = ["depends-on", "possible-owners", "restart-action", "state"]
#>
#> [[resource-type]]
#> name = "Generic Application"
#> deadlock-timeout = 200000
#>
#> [[import-warning]]
#> could-decide = false
#> source = "n1.json"
#> text = "the parts that the collector did not run: quorum, networks, network_interfaces, possible_owners, checkpoints, parameters, shared_volumes, volumes, computer, services, accounts; `callboard import --collector` writes the whole script"

## A mistake of the cluster itself stays in the estate, where validate finds it
# Tier: thorough
cat > cluster.csv <<'END'
Name,Id,State,BuildNumber
N1,1,Up,17763

Name,State,OwnerGroup,OwnerNode,ResourceType
Disk,Online,Sales,N1,Physical Disk
Sales Name,Offline,Sales,N1,Network Name

Resource,DependencyExpression
Sales Name,([Disk])
END
callboard import cluster.csv | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 node, 1 role and 2 resources
callboard validate imported/estate.toml | labelled Error Exit
#> Error    CLU016 imported/estate.toml:31: Network Name `Sales Name` cannot come online, because it depends on no IP Address
#> [exit 1]
