# Of nodes and roles that differ only in their names, `sweep` tries the first. Anything else tells them apart.

## Spare nodes are interchangeable until something sets one of them apart
# Tier: thorough
# What both spare nodes state, what N3 states besides, and further keys of the estate. Each node has two faults.
skipped() {
  cat > estate.toml <<END
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' $1 }, { name = 'N3' $1 $2 }]
group = [{ name = 'Web', owner-node = 'N1' }]
$3
END
  callboard sweep estate.toml --only nodes --show search | grep -o '[0-9]* equivalent faults skipped'
}
skipped
#> 2 equivalent faults skipped
skipped '' ", state = 'Paused'"
#> 0 equivalent faults skipped
skipped '' ", dcom-access = ['Operators']" "client = [{ name = 'Admin' }]"
#> 0 equivalent faults skipped
skipped '' ", service = [{ name = 'Spooler' }]"
#> 0 equivalent faults skipped
skipped ", service = [{ name = 'Spooler' }]"
#> 2 equivalent faults skipped
skipped ", service = [{ name = 'MSSQLSERVER' }]"
#> 0 equivalent faults skipped
skipped ", folder = [{ path = 'C:\\Packages', packages = ['Load'] }]"
#> 0 equivalent faults skipped
skipped '' '' "client = [{ name = 'Admin', computer = 'N3' }]"
#> 0 equivalent faults skipped
skipped '' '' "client = [{ name = 'Admin', connects-to = 'N3' }]"
#> 0 equivalent faults skipped
skipped '' '' "client = [{ name = 'Admin', connects-to = 'N1' }]"
#> 2 equivalent faults skipped

## The configuration of SSIS on another node does not tell spare nodes apart, even if it is damaged
# Tier: thorough
take scenarios/estates/k2/server-is-dot.ini.xml
cat > estate.toml <<'END'
windows-server = '2019'
node = [
  { name = 'N1', service = [{ name = 'MsDtsServer130' }], file = [{ path = 'C:\SSIS\MsDtsSrvr.ini.xml', from = 'server-is-dot.ini.xml' }] },
  { name = 'N2' },
  { name = 'N3' },
]
END
skipped() { callboard sweep estate.toml --only nodes --show search | grep -o '[0-9]* equivalent faults skipped'; }
skipped
#> 2 equivalent faults skipped
echo '<DtsServiceConfiguration>' > server-is-dot.ini.xml
skipped
#> 2 equivalent faults skipped

## Roles are interchangeable until something sets one of them apart
# Tier: thorough
# The type of the resource of both roles, and further tables of the estate.
skipped() {
  cat > estate.toml <<END
windows-server = '2022'
node = [{ name = 'N1' }]
group = [{ name = 'Blue' }, { name = 'Green' }, { name = 'Web' }]
[[resource]]
name = 'Blue1'
type = '$1'
group = 'Blue'
[[resource]]
name = 'Green1'
type = '$1'
group = 'Green'
$2
END
  callboard sweep estate.toml --only resources --show search | grep -o '[0-9]* equivalent faults skipped'
}
skipped 'Network Name'
#> 1 equivalent faults skipped
skipped 'Virtual Machine'
#> 0 equivalent faults skipped
skipped 'Generic Application' "[[affinity-rule]]
name = 'Together'
type = 'SameNode'
groups = ['Green', 'Web']"
#> 0 equivalent faults skipped
skipped 'Generic Application' "[[checkpoint]]
resource = 'Blue1'
key = 'SOFTWARE\\Contoso'
[[checkpoint]]
resource = 'Green1'
key = 'SOFTWARE\\Contoso'"
#> 0 equivalent faults skipped
skipped 'Generic Application' "[[resource]]
name = 'Green2'
type = 'Generic Application'
group = 'Green'"
#> 0 equivalent faults skipped

## A promise about a client does not tell roles apart, and the fault that stands for others says how many
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Blue' }, { name = 'Green' }, { name = 'Red' }]
resource = [
  { name = 'Blue site', type = 'Generic Application', group = 'Blue' },
  { name = 'Green site', type = 'Generic Application', group = 'Green' },
  { name = 'Red site', type = 'Generic Application', group = 'Red' },
]
client = [{ name = 'C1' }]
promise = [{ client = 'C1', can = 'list-msdb', after = 'any-one-loss' }]
END
callboard sweep estate.toml --only resources --show outages | tail -3
#> outages by fault, longest first
#>   1.5 s                    Blue site        after fail Blue site, and 2 like it [wsfc:W-HP-05]
#> [exit 1]

## A role that has been hit no longer stands for one that has not
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Blue' }, { name = 'Green' }]
resource = [
  { name = 'Blue site', type = 'Generic Application', group = 'Blue' },
  { name = 'Green site', type = 'Generic Application', group = 'Green' },
  { name = 'Blue disk', type = 'Physical Disk', group = 'Blue' },
  { name = 'Green disk', type = 'Physical Disk', group = 'Green' },
]
END
tried() { callboard sweep estate.toml --mode settled --textbook --show search "$@" | grep '^  tried\|^  states' | sed 's/ in [0-9]* kB//'; }
tried --only resources --faults 4
#>   tried     158 sequences, 158 runs
#>   states    40 visited, 3 repeated, 2 equivalent faults skipped
tried --only nodes,resources,disks --faults 2
#>   tried     266 sequences, 266 runs
#>   states    13 visited, 1 repeated, 92 equivalent faults skipped

## Spare nodes stand for each other only while the same has happened to both
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }, { name = 'N4' }, { name = 'N5' }]
group = [{ name = 'Files' }]
resource = [{ name = 'Disk F', type = 'Physical Disk', group = 'Files' }]
END
tried() { callboard sweep estate.toml --mode settled --textbook --show search "$@" | grep '^  tried\|^  states' | sed 's/ in [0-9]* kB//'; }
tried --only disks --faults 2
#>   tried     57 sequences, 57 runs
#>   states    7 visited, 1 repeated, 34 equivalent faults skipped
tried --only networks --faults 2
#>   tried     64 sequences, 64 runs
#>   states    7 visited, 0 repeated, 20 equivalent faults skipped
# A node that is lost once is in quarantine, which ends later.
echo '[cluster]
quarantine-threshold = 1' >> estate.toml
tried --only nodes --faults 3
#>   tried     140 sequences, 140 runs
#>   states    25 visited, 0 repeated, 70 equivalent faults skipped

## Roles that are switched off are told apart once they have gone to different nodes
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Blue' }, { name = 'Green' }]
resource = [
  { name = 'Blue disk', type = 'Physical Disk', group = 'Blue', state = 'Offline' },
  { name = 'Green disk', type = 'Physical Disk', group = 'Green', state = 'Offline' },
]
END
callboard sweep estate.toml --mode settled --only nodes,resources --faults 2 --show search | grep '^  states' | sed 's/ in [0-9]* kB//'
#>   states    16 visited, 0 repeated, 12 equivalent faults skipped

## Roles whose disks hold files are not interchangeable
# Tier: thorough
take scenarios/estates/k2/MsDtsSrvr.ini.xml
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Blue' }, { name = 'Green' }]
resource = [
  { name = 'Blue disk', type = 'Physical Disk', group = 'Blue', volumes = ['B:'] },
  { name = 'Green disk', type = 'Physical Disk', group = 'Green', volumes = ['G:'] },
]
END
skipped() { callboard sweep estate.toml --only resources --show search | grep -o '[0-9]* equivalent faults skipped'; }
skipped
#> 1 equivalent faults skipped
sed -i "s|\['G:'\]|&, file = [{ path = 'G:\\\\MsDtsSrvr.ini.xml', from = 'MsDtsSrvr.ini.xml' }]|" estate.toml
skipped
#> 0 equivalent faults skipped
