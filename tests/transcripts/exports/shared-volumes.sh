# Cluster Shared Volumes, which Get-ClusterResource does not list.

## Each is a disk in a role of its own, and an answer says what is not simulated
# Tier: thorough
cat > paste.txt <<'END'
Name,Id,State,NodeWeight,BuildNumber
N1,1,Up,1,17763
N2,2,Up,1,17763
N3,3,Up,1,17763
PS> Get-ClusterSharedVolume
Name           State  Node
----           -----  ----
Cluster Disk 1 Online N2
Cluster Disk 2 Failed N1
PS> Get-ClusterSharedVolume | Format-List *
Name             : Cluster Disk 3
OwnerNode        : N1
SharedVolumeInfo : {C:\ClusterStorage\Volume3}
State            : Online
END
import paste.txt | grep -v '^\[\[node'
callboard validate imported/estate.toml | head -1
callboard what-if imported/estate.toml lose N2 | grep 'Shared Volume'
callboard what-if imported/estate.toml lose N3 | grep -c 'Shared Volume'

#>   paste.txt: CSV
#> findings
#>   paste.txt:9: resource `Cluster Disk 2` is Failed
#>   windows-server = "2019"
#> [[group]]  name = "Cluster Disk 1"  owner-node = "N2"
#> [[resource]]  name = "Cluster Disk 1"  type = "Physical Disk"  group = "Cluster Disk 1"  volumes = ['C:\ClusterStorage']
#> [[group]]  name = "Cluster Disk 2"  owner-node = "N1"
#> [[resource]]  name = "Cluster Disk 2"  type = "Physical Disk"  group = "Cluster Disk 2"  state = "Failed"  volumes = ['C:\ClusterStorage']
#> [[group]]  name = "Cluster Disk 3"  owner-node = "N1"
#> [[resource]]  name = "Cluster Disk 3"  type = "Physical Disk"  group = "Cluster Disk 3"  volumes = ['C:\ClusterStorage\Volume3']
#> BROKEN NOW  1 problem in imported/estate.toml
#> Note     the paused or redirected I/O of the roles that use Cluster Shared Volume "Cluster Disk 1" is not simulated
#> 0
## A disk leaves Available Storage when a transcript makes it a shared volume
cat > transcript.txt <<'END'
Name           State  OwnerGroup        ResourceType
Cluster Disk 1 Online Available Storage Physical Disk
PS> Add-ClusterSharedVolume 'Cluster Disk 1'
Name           State  Node
Cluster Disk 1 Online N2
END
import transcript.txt | grep resource

#> [[resource]]  name = "Cluster Disk 1"  type = "Physical Disk"  group = "Cluster Disk 1"  volumes = ['C:\ClusterStorage']
## A file of collect.ps1 removes one only if it lists the shared volumes
# Tier: thorough
collected() { printf '{"schema": "collected/1", "nodes": [{"Name": "N1"}], "resources": []%s}' "$1" > n1.json; callboard import n1.json | head -1; }
collected ', "shared_volumes": [{"Name": "VMs", "OwnerNode": "N1", "FriendlyVolumeName": "C:\\ClusterStorage\\VMs"}]'
grep ^volumes imported/estate.toml
collected ''
collected ', "shared_volumes": []'
#> IMPORTED, WITH GAPS  a cluster: 1 node and 1 resource
#> volumes = ['C:\ClusterStorage\VMs']
#> IMPORTED, WITH GAPS  a cluster: 1 node and 1 resource
#> IMPORTED, WITH GAPS  a cluster: 1 node
## A recovery names the volume, because Windows hides its role
take tests/fixtures/shared-volume.toml
for step in lose offline; do callboard what-if shared-volume.toml $step Volume1 | grep -o "[A-Za-z]*-Cluster.*Volume1.*"; done
#> Get-ClusterSharedVolume -Name 'Volume1' | Start-ClusterResource
#> Get-ClusterSharedVolume -Name 'Volume1' | Start-ClusterResource
