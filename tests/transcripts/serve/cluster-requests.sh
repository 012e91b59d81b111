# What the simulated cluster does with requests about nodes, roles, resources and the witness, and what it refuses.

## Requests that Windows would refuse get a reason
callboard serve shipped:k2 <<'END' | grep -oE '"(error|result)":.*[^}]'
{"do":"add-node","name":"n2"}
{"do":"add-role","name":"sqlg"}
{"do":"add-resource","name":"Disk S","type":"Physical Disk","role":"Cluster Group"}
{"do":"remove-role","name":"SQLG"}
{"do":"remove-resource","name":"witness"}
{"do":"possible-owners","name":"SSIS","nodes":[""]}
{"do":"preferred-owners","name":"Sales","nodes":["N1"]}
{"do":"add-checkpoint","name":"SSIS","key":"\\SOFTWARE\\Contoso"}
{"do":"witness","how":"disk","name":"SQL IP"}
{"do":"stop-resource","name":"Disk S","wait":-1}
{"do":"witness","how":"disk","name":"Disk S"}
{"do":"set","of":"ClusterGroup","name":"Sales","property":"Description","value":"new"}
{"do":"set","of":"ClusterGroup","name":"SQLG","property":"OwnerNode","value":"N2"}
{"do":"set","of":"ClusterResource","name":"SSIS","property":"Name","value":"disk s"}
END
#> "error":"The computer n2 is already a node of the cluster."
#> "error":"The role sqlg already exists."
#> "error":"The resource Disk S already exists."
#> "error":"The role SQLG still has resources."
#> "error":"Witness is the witness."
#> "error":"A resource needs at least one possible owner."
#> "error":"There is no role Sales."
#> "error":"The key begins with a backslash."
#> "error":"The resource SQL IP is no Physical Disk."
#> "result":null
#> "error":"The disk Disk S is not online."
#> "error":"There is no role Sales."
#> "error":"The property OwnerNode is read-only."
#> "error":"The resource disk s already exists."

## Evicting a node that is no member does not add it
# Tier: thorough
echo '{"do":"remove-node","name":"N9"}' | callboard serve shipped:ag2 | grep -oE '"ClusterNode/[0-9]*"'
#> "ClusterNode/1"
#> "ClusterNode/2"

## An evicted node leaves every list, and the others keep their ids
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
cluster = { lower-quorum-priority-node-id = 2 }
node = [{ name = 'N1' }, { name = 'N2', state = 'Down' }, { name = 'N3' }]
network = [{ name = 'LAN', nodes = ['N1', 'N2', 'N3'] }]
group = [{ name = 'G', owner-node = 'N1', preferred-owners = ['N2', 'N1'], default-owner = 'N2' }]
resource = [{ name = 'Disk', type = 'Physical Disk', group = 'G', possible-owners = ['N1', 'N2'] }]
END
echo '{"do":"remove-node","name":"n2"}' | callboard serve estate.toml --state state | grep -oE '"(error|result)":.*[^}]'
#> "result":null
callboard serve estate.toml --state state --export now > /dev/null
grep . now/estate.toml
#> windows-server = "2019"
#> [cluster]
#> [quorum]
#> [[network]]
#> name = "LAN"
#> nodes = ["N1", "N3"]
#> [[node]]
#> name = "N1"
#> [[node]]
#> name = "N3"
#> node-id = 3
#> [[group]]
#> name = "G"
#> owner-node = "N1"
#> preferred-owners = ["N1"]
#> [[resource]]
#> name = "Disk"
#> group = "G"
#> possible-owners = ["N1"]
#> type = "Physical Disk"

## A new node joins the networks of its spare, or of the first node, and one that returns those that it had
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
network = [{ name = 'LAN' }, { name = 'East', nodes = ['N1'] }, { name = 'West', nodes = ['N2'] }, { name = 'Backup' }]
END
cat > spare.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N4', site = 'Remote' }]
network = [
    { name = 'LAN' },
    { name = 'East', nodes = ['N1'] },
    { name = 'West', nodes = ['N2', 'N4'] },
    { name = 'Backup', nodes = ['N1', 'N2'] },
]
END
callboard serve estate.toml --spare spare.toml <<'END' | grep -oE '"ClusterNetworkInterface/N[2-4][^"]*":(\{|null)|"error":.*'
{"do":"add-node","name":"N3"}
{"do":"add-node","name":"N4"}
{"do":"remove-node","name":"N2"}
{"do":"add-node","name":"N2"}
END
#> "ClusterNetworkInterface/N2 - Backup":{
#> "ClusterNetworkInterface/N2 - LAN":{
#> "ClusterNetworkInterface/N2 - West":{
#> "ClusterNetworkInterface/N3 - Backup":{
#> "ClusterNetworkInterface/N3 - East":{
#> "ClusterNetworkInterface/N3 - LAN":{
#> "ClusterNetworkInterface/N4 - LAN":{
#> "ClusterNetworkInterface/N4 - West":{
#> "ClusterNetworkInterface/N2 - Backup":null
#> "ClusterNetworkInterface/N2 - LAN":null
#> "ClusterNetworkInterface/N2 - West":null
#> "ClusterNetworkInterface/N2 - Backup":{
#> "ClusterNetworkInterface/N2 - LAN":{
#> "ClusterNetworkInterface/N2 - West":{

## A removed resource leaves the dependencies of others, and takes its checkpoints along
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [
    { name = 'A', type = 'IP Address', group = 'G' },
    { name = 'B', type = 'IP Address', group = 'G' },
    { name = 'Old', type = 'Generic Application', group = 'G' },
    { name = 'App', type = 'Generic Application', group = 'G', depends-on = '([A] or [B]) and [Old]' },
]
checkpoint = [{ resource = 'Old', key = 'SOFTWARE\Old' }, { resource = 'App', key = 'SOFTWARE\App' }]
END
callboard serve estate.toml --state state <<'END' | grep -oE '"(error|result)":.*[^}]'
{"do":"remove-resource","name":"old"}
{"do":"remove-resource","name":"A"}
END
#> "result":null
#> "result":null
callboard serve estate.toml --state state --export now > /dev/null
grep -E '^(depends-on|key)' now/estate.toml
#> depends-on = ["B"]
#> key = 'SOFTWARE\App'

## A dependency may name a resource by its id, in capitals too
# Tier: thorough
id=$(echo '{"do":"sync"}' | callboard serve shipped:k2 | sed -E 's/.*"Id":"([^"]*)"[^{}]*"Name":"SQLV1".*/\U\1/')
printf '%s\n' '{"do":"sync"}' '{"do":"dependencies","name":"SSIS","expression":"[disk s] and ['$id']"}' |
    callboard serve shipped:k2 | sed 1d | grep -oE '"Dependencies":[^"]*("[^"]*"[][,]*)*\]\]|"error":.*'
#> "Dependencies":[["Disk S"],["SQLV1"]]

## A renamed network name keeps its name in DNS, and a name may change only its capitals
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'web' }]
resource = [
    { name = 'IP', type = 'IP Address', group = 'web' },
    { name = 'WEB1', type = 'Network Name', group = 'web', depends-on = 'IP' },
    { name = 'Alias', type = 'Network Name', group = 'web', depends-on = 'IP', dns-name = 'SHOP' },
]
END
callboard serve estate.toml --state state > /dev/null <<'END'
{"do":"set","of":"ClusterGroup","name":"web","property":"Name","value":"Web"}
{"do":"set","of":"ClusterResource","name":"WEB1","property":"Name","value":"First name"}
{"do":"set","of":"ClusterResource","name":"Alias","property":"Name","value":"Second name"}
END
callboard serve estate.toml --state state --export now > /dev/null
grep -E '^(name|dns-name)' now/estate.toml
#> name = "N1"
#> name = "Web"
#> name = "First name"
#> dns-name = "WEB1"
#> name = "IP"
#> name = "Second name"
#> dns-name = "SHOP"

## A disk can be made the only vote of a cluster whose estate names no type of quorum
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Available Storage' }]
resource = [{ name = 'Q', type = 'Physical Disk', group = 'Available Storage' }]
END
echo '{"do":"witness","how":"disk-only","name":"Q"}' | callboard serve estate.toml | grep -o '"QuorumResource[^}]*'
#> "QuorumResource":"Q","QuorumType":"DiskOnly"

## SharePath moves the witness, and on any other resource is only stored
cat > estate.toml <<'END'
windows-server = '2019'
quorum = { quorum-resource = 'FSW' }
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Cluster Group' }, { name = 'G' }]
resource = [
    { name = 'FSW', type = 'File Share Witness', group = 'Cluster Group', share-path = '\\FS1\old' },
    { name = 'Data', type = 'File Share', group = 'G' },
]
END
callboard serve estate.toml --state state <<'END' | grep -oE '"(SharePath|error)":"[^"]*"'
{"do":"set","of":"ClusterResource","name":"FSW","property":"SharePath","private":true,"value":"\\\\FS2\\new"}
{"do":"set","of":"ClusterResource","name":"Data","property":"SharePath","private":true,"value":"D:\\Data"}
END
#> "SharePath":"\\\\FS2\\new"
#> "SharePath":"D:\\Data"
callboard serve estate.toml --state state --export now > /dev/null
grep -E '^(quorum-resource|share-path)' now/estate.toml
#> quorum-resource = "FSW"
#> share-path = '\\FS2\new'

## A property that is only stored can be taken away, and an emptied one leaves the estate
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', site = 'East' }]
group = [{ name = 'G', preferred-site = 'East' }]
END
callboard serve estate.toml --state state <<'END' | grep -oE '"Description":[^,]*|"(error|result)":.*[^}]'
{"do":"set","of":"ClusterGroup","name":"G","property":"Description","value":"Sales"}
{"do":"set","of":"ClusterGroup","name":"G","property":"Description","value":null}
{"do":"set","of":"ClusterGroup","name":"G","property":"PreferredSite","value":""}
END
#> "Description":"Sales"
#> "result":null
#> "result":null
#> "result":null
callboard serve estate.toml --state state --export now > /dev/null
sed -n '/^\[\[group/,$p' now/estate.toml
#> [[group]]
#> name = "G"
#> owner-node = "N1"

## A key that was not read is known once it is set, even to its default
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'G', unknown = ['preferred-owners', 'priority'] }]
END
echo '{"do":"preferred-owners","name":"G","nodes":[]}' | callboard serve estate.toml --state state > /dev/null
callboard serve estate.toml --state state --export now > /dev/null
grep unknown now/estate.toml
#> unknown = ["priority"]

## Only a spare disk that is not in the cluster is offered
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
[[resource]]
name = 'Data'
type = 'Physical Disk'
group = 'G'
END
{ cat estate.toml; tail -n 4 estate.toml | sed s/Data/Logs/; } > spare.toml
echo '{"do":"sync"}' | callboard serve estate.toml --spare spare.toml | grep -o '"ClusterDiskInfo[^}]*}'
#> "ClusterDiskInfo/Logs":{"Id":"Logs","Name":"Logs","Number":2}

## A new address is in no network until it has a value
# Tier: thorough
callboard serve shipped:ag2 <<'END' | grep -oE '"Parameters":\{"Address[^}]*}'
{"do":"add-resource","name":"IP","type":"IP Address","role":"Role"}
{"do":"set","of":"ClusterResource","name":"IP","property":"Address","private":true,"value":"192.0.2.7"}
END
#> "Parameters":{"Address":"","EnableDhcp":0,"EnableNetBIOS":0,"Network":"","OverrideAddressMatch":0,"ProbePort":0,"SubnetMask":""}
#> "Parameters":{"Address":"192.0.2.7","EnableDhcp":0,"EnableNetBIOS":0,"Network":"Cluster Network 1","OverrideAddressMatch":0,"ProbePort":0,"SubnetMask":""}

## The only network is exported if it has a key of its own
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
network = [{ name = 'Cluster Network 1', role = 1 }]
END
callboard serve estate.toml --state state
callboard serve estate.toml --state state --export now > /dev/null
grep . now/estate.toml
#> windows-server = "2019"
#> [cluster]
#> [quorum]
#> [[network]]
#> name = "Cluster Network 1"
#> role = 1
#> [[node]]
#> name = "N1"

## An estate without a table for the cluster has the defaults of its release
# Tier: thorough
echo '{"do":"sync"}' | callboard serve shipped:ag2 | grep -oE '"SameSubnet[^,]*'
#> "SameSubnetDelay":1000
#> "SameSubnetThreshold":10

## A promise about a role that is gone is left out of an export
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Old' }, { name = 'Kept' }]
promise = [{ group = 'Old', is = 'Online', after = 'any-one-loss' }, { group = 'Kept', is = 'Online', after = 'any-one-loss' }]
END
echo '{"do":"remove-role","name":"Old"}' | callboard serve estate.toml --state state > /dev/null
callboard serve estate.toml --state state --export now > /dev/null
sed -n '/^\[\[promise/,$p' now/estate.toml
#> [[promise]]
#> after = "any-one-loss"
#> group = "Kept"
#> is = "Online"

## A cluster whose last member is frozen answers no cmdlet
# Tier: thorough
callboard serve shipped:k2 <<'END' | grep -o '"Runs":[a-z]*,"SameSubnet'
{"do":"step","words":["node-power-off","N2"],"wait":-1}
{"do":"step","words":["node-hang","N1"],"wait":-1}
END
#> "Runs":true,"SameSubnet
#> "Runs":false,"SameSubnet
