# How `import` reads ConvertTo-Json, and what scripts make of it.

## JSON may stand between prompts, and all lines keep their numbers
# Tier: thorough
cat > session.txt <<'END'
PS> Get-ClusterGroup Sales | ConvertTo-Json
{
    "Name": "Sales",
    "OwnerNode": "N1"
}
PS> Get-ClusterGroup Orders | ConvertTo-Json -Compress
{"Name":"Orders","OwnerNode":"N1","State":2}
PS> Get-ClusterNode | ft Name, State
Name State
---- -----
N1   Paused
END
import session.txt
#>   session.txt: JSON
#> findings
#>   session.txt:11: node `N1` is Paused
#>   session.txt:7: role `Orders` is Failed
#> [[node]]  name = "N1"  state = "Paused"
#> [[group]]  name = "Orders"  owner-node = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"
#> [[import-warning]]  source = "session.txt:7"  text = "role `Orders` is Failed"

## Damaged JSON is refused with the line of the damage
# Tier: thorough
cat > session.txt <<'END'
PS> Get-ClusterGroup Sales | ConvertTo-Json
{
    "Name": "Sales"
    "OwnerNode": "N1"
}
END
notes_of session.txt
#> error: cannot read `session.txt`: the JSON is damaged or cut off at line 4
#> [exit 2]

## Each line may hold a value, but not two
# Tier: thorough
printf '%s\n' '{"Name":"N1","NodeWeight":1}' '{"Name":"N2","NodeWeight":0}' > lines.json
import lines.json
#>   lines.json: JSON
#> [[node]]  name = "N1"  node-weight = 1
#> [[node]]  name = "N2"  node-weight = 0
tr -d '\n' < lines.json > joined.json
notes_of joined.json
#> error: cannot read `joined.json`: line 1 has more than one JSON value
#> [exit 2]

## The keys of a script say what its lists hold, also where PowerShell 5.1 has wrapped them
cat > report.json <<'END'
{
  "schema": "contoso/2",
  "Nodes": {"value": [{"Name": "N1"}, {"Name": "N2"}], "Count": 2},
  "Resources": [{"Name": "Sales", "OwnerGroup": "Sales", "ResourceType": "IP Address"}],
  "PreferredOwners": [{"ClusterObject": "Sales", "OwnerNodes": ["N2", "N1"]}],
  "PossibleOwners": [{"ClusterObject": "Sales", "OwnerNodes": ["N1"]}],
  "Networks": [{"Name": "Public"}],
  "Parameters": [{"ClusterObject": "Sales", "Name": "Network", "Value": {"Name": "Public"}}]
}
END
import report.json
#>   report.json: JSON
#> not understood
#>   report.json:2: a value outside any known object
#>   report.json:3: a value outside any known object
#> [[network]]  name = "Public"
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Sales"  preferred-owners = ["N2", "N1"]
#> [[resource]]  name = "Sales"  type = "IP Address"  group = "Sales"  network = "Public"  possible-owners = ["N1"]

## An object inside another tells about itself if it has a name, and not about the others of its kind
# Tier: thorough
cat > resource.json <<'END'
{
  "Name": "Disk 1",
  "OwnerNode": {"Name": "N2", "State": 2},
  "OwnerGroup": {"Name": "Sales", "Priority": 3000},
  "Cluster": {"SameSubnetDelay": 2000}
}
END
import resource.json
#>   resource.json: JSON
#> findings
#>   resource.json:3: node `N2` is Paused
#> [[node]]  name = "N2"  state = "Paused"
#> [[group]]  name = "Sales"  owner-node = "N2"  priority = 3000
#> [[resource]]  name = "Disk 1"  group = "Sales"
unknown
#> unknown = ["checkpoint", "directory", "network", "node", "windows-server"]

## Only a list in the cluster's own object holds all of a kind
echo '{"Name": "EAST", "SameSubnetDelay": 1000, "Nodes": [{"Name": "N1"}], "Network": {"Name": "Public"},
       "Tags": ["prod"], "Watched": [{"Name": "Disk 1", "OwnerGroup": "Sales"}]}' > cluster.json
notes_of cluster.json | grep -v '`Nodes`' && tables
#>   cluster.json: JSON
#> not understood
#>   cluster.json:2: `Tags`, which has no key in an estate (here and further down)
#>   cluster.json:2: `Watched`, which has no key in an estate (here and further down)
#>   name = "EAST"
#> [cluster]  name = "EAST"  same-subnet-delay = 1000
#> [[network]]  name = "Public"
#> [[node]]  name = "N1"
#> [[group]]  name = "Sales"
#> [[resource]]  name = "Disk 1"  group = "Sales"
unknown
#> unknown = ["checkpoint", "directory", "network", "resource", "windows-server"]
echo '{"Name": "Sales", "GroupType": 9999, "Nodes": [{"Name": "N1"}]}' > role.json
notes_of role.json > /dev/null
unknown
#> unknown = ["checkpoint", "directory", "network", "node", "resource", "windows-server"]

## The private properties that WMI puts into a resource are read
cat > resource.json <<'END'
{"Name": "Sales IP", "OwnerGroup": "Sales", "Type": "IP Address",
 "PrivateProperties": {"Address": "192.0.2.40", "ProbePort": 59999}}
END
import resource.json
#>   resource.json: JSON
#> [[group]]  name = "Sales"
#> [[resource]]  name = "Sales IP"  type = "IP Address"  group = "Sales"  address = "192.0.2.40"  probe-port = 59999
