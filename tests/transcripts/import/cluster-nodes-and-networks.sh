# What `import` writes of the cluster itself: its release, its quorum, its nodes and its networks.

## A list of nodes alone makes an estate, which says what nobody has read
# Tier: thorough
cat > nodes.txt <<'END'
Name ID State
---- -- -----
N1   1  Up
N2   2  Down
END
callboard import nodes.txt | labelled Verdict Warning Unknown Next
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
#> Warning  nodes.txt:4: node `N2` is Down
#> Unknown  the settings that only the collector reads
#>          to collect it, run the collector on any node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1
#> Next     no file names the version of Windows Server; import again with it, as in --windows-server 2019
cat imported/estate.toml
#> # Written by `callboard import`. Correct it and add to it: the next import into this folder keeps your changes.
#> unknown = ["checkpoint", "directory", "network", "resource", "windows-server"]
#>
#> [cluster]
#> unknown = ["cross-subnet-threshold", "same-subnet-threshold"]
#>
#> [quorum]
#> unknown = ["quorum-resource"]
#>
#> [[node]]
#> name = "N1"
#> node-id = 1
#> unknown = ["node-weight", "service"]
#>
#> [[node]]
#> name = "N2"
#> node-id = 2
#> state = "Down"
#> unknown = ["node-weight", "service"]

## The settings of a cluster alone make an estate, and a key at its usual value is left out
# Tier: thorough
cat > cluster.txt <<'END'
Name                      : PROD
Domain                    : corp.example
SameSubnetThreshold       : 20
LowerQuorumPriorityNodeId : 0
ResiliencyLevel           : AlwaysIsolate
END
callboard import cluster.txt --windows-server 2019 | labelled Verdict Next
#> IMPORTED, WITH GAPS  cluster PROD
#> Next     no file names a node; import the output of this into the same folder:
#>            Get-ClusterNode | Format-List *
sed 1d imported/estate.toml
#> name = "PROD"
#> windows-server = "2019"
#> unknown = ["checkpoint", "directory", "network", "node", "resource"]
#>
#> [cluster]
#> name = "PROD"
#> resiliency-level = 2
#> same-subnet-threshold = 20
#> unknown = ["cross-subnet-threshold"]
#>
#> [quorum]
#> unknown = ["quorum-resource"]
#>
#> [directory]
#> domain = "corp.example"

## The registry of a cluster leaves out defaults, so what it lacks is not unknown
cat > hive.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\Cluster]
"ClusterName"="PROD"

[HKEY_LOCAL_MACHINE\Cluster\Nodes\1]
"NodeName"="N1"
END
callboard import hive.reg | head -1
#> IMPORTED, WITH GAPS  cluster PROD: 1 node
sed -n '/^\[cluster/,$p' imported/estate.toml
#> [cluster]
#> name = "PROD"
#>
#> [quorum]
#> unknown = ["quorum-resource"]
#>
#> [[node]]
#> name = "N1"
#> node-id = 1
#> unknown = ["service", "state"]

## During an upgrade the estate has the release of its functional level, and newer nodes have their own
# Tier: thorough
release() {
    printf 'Name,Id,State,BuildNumber\nN1,1,Up,%s\nN2,2,Up,%s\n' "$1" "$2" > nodes.csv
    printf 'Name : PROD\nClusterFunctionalLevel : %s\n' "$3" > cluster.txt
    callboard import nodes.csv cluster.txt -o "$1-$2-$3" | grep upgrade
    grep '^windows-server' "$1-$2-$3/estate.toml"
}
release 20348 17763 10
#> Note     an upgrade from Windows Server 2019 to 2022 is not finished
#> windows-server = "2019"
#> windows-server = "2022"
# Both nodes are done, but nobody has run Update-ClusterFunctionalLevel.
release 17763 17763 9
#> Note     an upgrade from Windows Server 2016 to 2019 is not finished
#> windows-server = "2016"
#> windows-server = "2019"
#> windows-server = "2019"
release 17763 17763 10
#> windows-server = "2019"
# A level above that of the oldest node does not hide that node.
release 14393 17763 10
#> Note     an upgrade from Windows Server 2016 to 2019 is not finished
#> windows-server = "2016"
#> windows-server = "2019"

## A build that nobody knows names no release, and neither does the functional level
# Tier: thorough
printf 'Name,Id,State,BuildNumber\nN1,1,Up,99999\n' > nodes.csv
printf 'Name : PROD\nClusterFunctionalLevel : 10\n' > cluster.txt
callboard import nodes.csv cluster.txt --show not-understood | grep -i -e release -e upgrade
#>   nodes.csv:2: the build 99999, which is no known release of Windows Server

## Of the types of quorum only "disk only" is written, and no witness is a fact too
# Tier: thorough
quorum() {
    printf 'Cluster : PROD\nQuorumResource : %s\nQuorumType : %s\n' "$1" "$2" > quorum.txt
    printf 'Name,State,OwnerGroup,ResourceType\nDisk Q,Online,Cluster Group,Physical Disk\n' > resources.csv
    callboard import quorum.txt resources.csv -o "$2" | head -1
    grep quorum- "$2/estate.toml"
}
quorum 'Disk Q' DiskOnly
#> IMPORTED, WITH GAPS  cluster PROD: 1 resource
#> quorum-resource = "Disk Q"
#> quorum-type = "DiskOnly"
quorum 'Disk Q' NodeAndDiskMajority
#> IMPORTED, WITH GAPS  cluster PROD: 1 resource
#> quorum-resource = "Disk Q"
quorum '' Majority
#> IMPORTED, WITH GAPS  cluster PROD: 1 resource

## A type of quorum that is a number contradicts no other file, because the numbers differ between releases
# Tier: thorough
echo '{ "Cluster": "PROD", "QuorumResource": "Disk Q", "QuorumType": 3 }' > quorum.json
printf 'Cluster,QuorumResource,QuorumType\nPROD,Disk Q,DiskOnly\n' > quorum.csv
printf 'Name,State,OwnerGroup,ResourceType\nDisk Q,Online,Cluster Group,Physical Disk\n' > resources.csv
callboard import quorum.json quorum.csv resources.csv | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  cluster PROD: 1 resource
grep '^quorum' imported/estate.toml
#> quorum-resource = "Disk Q"
#> quorum-type = "DiskOnly"

## Nodes are written in the order of their ids, which may have gaps
# Tier: thorough
printf 'Name,Id,State\nEAST,4,Up\nWEST,2,Up\n' > nodes.csv
callboard import nodes.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
grep -E '^(name|node-id) ' imported/estate.toml
#> name = "WEST"
#> node-id = 2
#> name = "EAST"
#> node-id = 4

## Where some ids are in no file, the others stay only if they are the positions of their nodes
# Tier: thorough
printf 'Name,State,OwnerNode\nSales,Online,N3\n' > roles.csv
printf 'Name,Id,State\nN1,1,Up\nN2,2,Up\n' > first-two.csv
callboard import first-two.csv roles.csv -o kept | head -1
#> IMPORTED, WITH GAPS  a cluster: 3 nodes and 1 role
grep -E '^(name = "N|node-id)' kept/estate.toml
#> name = "N1"
#> node-id = 1
#> name = "N2"
#> node-id = 2
#> name = "N3"
# N3 would get the id 3 by its position.
printf 'Name,Id,State\nN1,1,Up\nN2,3,Up\n' > with-gap.csv
callboard import with-gap.csv roles.csv -o dropped --show not-understood | grep '^  [^ ]'
#>   with-gap.csv:2: the id of `N1`, because those of other nodes are in no file
#>   with-gap.csv:3: the id of `N2`, because those of other nodes are in no file
grep -E '^(name = "N|node-id)' dropped/estate.toml
#> name = "N1"
#> name = "N2"
#> name = "N3"

## The state of a node that is joining is unknown, and a vote that dynamic quorum has taken is mentioned
cat > nodes.csv <<'END'
Name,Id,State,NodeWeight,DynamicWeight
N1,1,Up,1,1
N2,2,Up,1,0
N3,3,Joining,1,0
N4,4,Up,0,0
END
callboard import nodes.csv | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 4 nodes
#> Warning  nodes.csv:4: node `N3` is Joining
#> Note     dynamic quorum had taken the vote of `N2`; answers start from that, but the vote can move
sed -n '/"N3"/,/^$/p' imported/estate.toml
#> name = "N3"
#> node-id = 3
#> node-weight = 1
#> unknown = ["service", "state"]
#>

## A node that waits for a restart is a finding
cat > n1.json <<'END'
{ "schema": "collected/1",
  "nodes": [{ "Name": "N1", "Id": "1", "State": "Up" }],
  "computer": [{ "Name": "N1", "RestartPending": "WindowsUpdate" }] }
END
callboard import n1.json | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 node
#> Warning  n1.json:3: node `N1` waits for a restart

## The subnet of a node is that of its network for clients, or the name of that network
cat > networks.csv <<'END'
Name,Role,Address,AddressMask
Backup,None,203.0.113.0,255.255.255.0
East,ClusterAndClient,192.0.2.0,255.255.255.128
West,ClusterAndClient,,

Node,Network
N1,Backup
N1,East
N2,Backup
N2,West
END
callboard import networks.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
grep -E '^(name|nodes|role|subnet) ' imported/estate.toml
#> name = "Backup"
#> nodes = ["N1", "N2"]
#> role = 0
#> name = "East"
#> nodes = ["N1"]
#> role = 3
#> name = "West"
#> nodes = ["N2"]
#> role = 3
#> name = "N1"
#> subnet = "192.0.2.0/25"
#> name = "N2"
#> subnet = "West"

## The members of a network are unknown while a node has no adapter in any file, or the network has none
# Tier: thorough
printf 'Name,Id,State\nN1,1,Up\nN2,2,Up\n' > nodes.csv
printf 'Name,State,Metric,Role\nLAN,Up,70000,3\nSpare,Up,30000,1\n' > networks.csv
printf 'Node,Network\nN1,LAN\n' > first.csv
printf 'Node,Network\nN2,LAN\n' > second.csv
callboard import nodes.csv networks.csv first.csv -o some | head -1
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
sed -n '/^\[\[network/,/^$/p' some/estate.toml
#> [[network]]
#> name = "LAN"
#> role = 3
#> unknown = ["nodes"]
#>
#> [[network]]
#> name = "Spare"
#> role = 1
#> unknown = ["nodes"]
#>
callboard import nodes.csv networks.csv first.csv second.csv -o all | head -1
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
sed -n '/^\[\[network/,/^$/p' all/estate.toml
#> [[network]]
#> name = "LAN"
#> nodes = ["N1", "N2"]
#> role = 3
#>
#> [[network]]
#> name = "Spare"
#> role = 1
#> unknown = ["nodes"]
#>

## A list of adapters, or one of networks, tells which networks there are
# Tier: thorough
printf 'Node,Network\nN1,LAN\n' > adapters.csv
callboard import adapters.csv -o adapters | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node
grep -e '^name' -e '^unknown.*windows-server' adapters/estate.toml
#> unknown = ["checkpoint", "directory", "node", "resource", "windows-server"]
#> name = "LAN"
#> name = "N1"
printf 'Name,State,Metric,Role\nLAN,Up,70000,3\n' > networks.csv
callboard import networks.csv -o networks | head -1
#> IMPORTED, WITH GAPS  a cluster
grep -e '^name' -e '^unknown.*windows-server' networks/estate.toml
#> unknown = ["checkpoint", "directory", "node", "resource", "windows-server"]
#> name = "LAN"

## A node may list its own networks and its site
# Tier: thorough
cat > nodes.txt <<'END'
Name        : N1
NodeWeight  : 1
Networks    : {LAN, Heartbeat}
FaultDomain : {Site:Paris, Rack:R7, Chassis:}

Name        : N2
NodeWeight  : 1
Networks    : {LAN}
FaultDomain : {Site:, Rack:, Chassis:}
END
callboard import nodes.txt | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
grep -E '^(name|nodes|site) ' imported/estate.toml
#> name = "Heartbeat"
#> nodes = ["N1"]
#> name = "LAN"
#> nodes = ["N1", "N2"]
#> name = "N1"
#> site = "Paris"
#> name = "N2"

## The site of a node is found above its chassis and its rack, and a rack is no site
# Tier: thorough
cat > domains.csv <<'END'
Name,Id,State
N1,1,Up
N2,2,Up

Name,Type,ParentName
N1,Node,Blades
Blades,Chassis,R1
R1,Rack,Paris
Paris,Site,
N2,Node,R2
R2,Rack,
END
callboard import domains.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
grep -E '^(name|site) ' imported/estate.toml
#> name = "N1"
#> site = "Paris"
#> name = "N2"

## A cluster may have 256 nodes and no more
# Tier: thorough
nodes() { echo Name,State,NodeWeight; seq -f 'N%g,Up,1' "$1"; }
nodes 256 > most.csv
callboard import most.csv -o most | head -1
#> IMPORTED, WITH GAPS  a cluster: 256 nodes
nodes 257 > more.csv
callboard import more.csv -o more
#> error: nothing was imported: the files have more than 256 nodes
#> [exit 2]
